# What all recipes share: compiles SOURCES with coverage into objects/, and links them with our runtime as bin/$(NAME).
#
# `setup` runs a recipe in a folder that holds the unpacked crates, the unpacked Debian packages (debian/) and runtime.o.
# It names the compiler in CXX, which compiles C too: the notes of one build are of one version.
# A recipe sets NAME, SOURCES, FLAGS, LIBRARIES (static ones, by name) and GENERATED (files that sources include).

COVERAGE := -O1 --coverage -g0 -fno-pie -DNDEBUG -w
INCLUDES := $(addprefix -isystem ,debian/usr/include $(wildcard debian/usr/include/*-linux-gnu)) -Igenerated
OBJECTS := $(SOURCES:%=objects/%.o)
ARCHIVES := $(foreach name,$(LIBRARIES),$(wildcard debian/usr/lib/*/lib$(name).a))

.DEFAULT_GOAL := bin/$(NAME)
.DELETE_ON_ERROR:
.SILENT:

bin/$(NAME): $(OBJECTS) runtime.o
	mkdir -p $(@D)
	$(CXX) -no-pie -o $@.new $^ $(ARCHIVES) -lpthread --coverage
	mv $@.new $@

# An object gets its name only when it is complete, so a build that was killed can continue.
objects/%.o: % | $(GENERATED)
	echo compiling $<
	mkdir -p $(@D)
	$(CXX) $(if $(filter %.c,$<),-x c -std=gnu17) $(COVERAGE) $(INCLUDES) $(FLAGS) -c $< -o $(@:.o=.new)
	mv $(@:.o=.new) $@
