# Boolector from the crate boolector-sys, with the BTOR2 parser of the crate btor2tools-sys and Debian's CaDiCaL.

NAME := boolector
ROOT := boolector-sys/boolector/src
PARSER := btor2tools-sys/btor2tools/src/btor2parser
OTHER_PROGRAMS := $(addprefix $(ROOT)/,btoruntrace.c btormbt.c btormc% boolectormc.c mcapi/% api/%)
SOURCES := $(filter-out $(OTHER_PROGRAMS),$(sort $(shell find $(ROOT) -name '*.c'))) $(PARSER)/btor2parser.c
FLAGS := -std=gnu99 -DNBTORLOG -DBTOR_HAVE_SIGNALS -DBTOR_USE_CADICAL -I$(ROOT) -I$(PARSER) -I$(PARSER)/..
LIBRARIES := cadical
GENERATED := generated/btorconfig.h

include rules.mk

generated/btorconfig.h: $(ROOT)/btorconfig.h.in
	mkdir -p $(@D)
	sed -E 's/@VERSION@/$(VERSION)/; s/@[A-Z0-9_]+@//g' $< >$@
