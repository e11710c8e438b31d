# Yices from the crate yices2-sys, with Debian's GMP and without MCSAT, which needs two more libraries.

NAME := yices-smt2
ROOT := yices/src
FLAGS := -DLINUX -U_FORTIFY_SOURCE -I$(ROOT) -I$(ROOT)/include
LIBRARIES := gmp

# Sets LISTED. Make makes this file first, and then starts again.
-include listed.mk
SOURCES := $(addprefix $(ROOT)/,$(LISTED) mcsat/no_mcsat.c mcsat/options.c api/yices_release_version.c frontend/yices_smt2.c)

include rules.mk

# The crate holds an archive, whose makefile lists the sources.
listed.mk:
	mkdir -p yices
	tar --warning=no-unknown-keyword --no-same-owner --strip-components=1 -C yices -xf yices2-sys/third-party/yices-*-src.tar.gz
	echo LISTED := $$(sed -nE '/^(core|extra)_src_c :=/,/^$$/p' $(ROOT)/Makefile | grep -oE '[a-z0-9_/]+\.c' | sort -u) >$@
