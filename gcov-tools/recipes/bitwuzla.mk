# Bitwuzla from the crate bitwuzla-sys, with Debian's CaDiCaL, SymFPU and GMP. Its own build would download those.

NAME := bitwuzla
ROOT := bitwuzla-sys/bitwuzla
SOURCES := $(sort $(shell find $(ROOT)/src -name '*.cpp' -not -path '*/api/python/*' -not -path '*/api/c/*'))
PLAIN := -std=c++17 -DHAVE_RUSAGE -I$(ROOT)/src -I$(ROOT)/src/lib -I$(ROOT)/include
FLAGS := $(PLAIN) -include generated/standard.h
LIBRARIES := cadical gmp
GENERATED := generated/config.h generated/standard.h.gch

include rules.mk

generated/config.h: $(ROOT)/src/config.h.in
	mkdir -p $(@D)
	sed -E 's/@is_[a-z_]+@/false/g; s/@version@/$(VERSION)/g; s/@[a-z_]+@//g' $< >$@

# The standard headers that most sources include are compiled once.
generated/standard.h.gch:
	mkdir -p $(@D)
	printf '#include <%s>\n' algorithm chrono functional iostream map memory optional random sstream unordered_map \
		unordered_set variant vector >$(basename $@)
	g++ $(COVERAGE) $(PLAIN) -x c++-header $(basename $@) -o $@.new
	mv $@.new $@
