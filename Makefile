# make            builds the three programs                 make demo     shows a cluster that survives kill -9
# make test       runs the quick tier of the tests          make run      runs three nodes and a portal to play with
# make test-system, make test-long   run the later tiers    make test-all runs every tier
# make test T=NAME [CASE=PATTERN]   runs one test           make test-X   runs the tests of the folder tests/X
# make lint       checks format, style and layers           make format   formats the C files
# make compile_commands.json   is for editors               make install [DESTDIR=] [PREFIX=/usr/local]
# make deb        makes the package for Debian              make bundle   makes a tarball for other systems
# make clients    makes the packages for front ends         make docs     builds the manual as a site
#
# tests/tests.mk has the targets for tests, campaigns and benchmarks, .ci/lint.mk those for lint, deploy/install.mk
# those that install, and deploy/packages.mk those for packages.
#
# Options: VARIANT=debug|release|asan|tsan|coverage, O=DIR for the output, V=1 to print each command, -j1 for one core.
# Missing Debian packages are installed first, by deploy/deps. DEPS=none turns this off.
#
VARIANT ?= debug
CC      ?= cc
O       ?= build
B       := $(O)/$(VARIANT)
GEN     := $(O)/gen

# A make that another one has started shares its jobs. `make clean all` and `make format lint` must keep their order.
ifeq ($(MAKELEVEL)$(filter clean format,$(MAKECMDGOALS)),0)
MAKEFLAGS += -j$(shell nproc)
endif
MAKEFLAGS += --no-builtin-rules

# Each layer is an archive of the sources in its folder and below. USES_x lists the layers that x is linked with.
LAYERS       := base proto storage rpc journal documents node portal cli
below         = $(sort $(shell find $(1) -name '*.$(2)'))
SOURCES      := $(call below,$(LAYERS),c)
USES_base    := base
USES_proto   := proto base
USES_storage := storage proto base
USES_rpc     := rpc proto base
USES_journal := journal storage proto base
USES_documents := documents proto base
USES_node    := node journal storage rpc proto base
USES_portal  := portal documents rpc proto base
USES_cli     := cli documents journal storage rpc proto base
# Tests in tests/x are linked like the layer x. All other tests are linked with everything.
USES_lib     := $(USES_node)

PACKAGES   := lmdb libnghttp2 libprotobuf-c libuv jansson sqlite3 libmicrohttpd libsodium nettle zlib libcurl \
              libzip expat freexl xlsxwriter libutf8proc libidn2 gnutls libqrencode libdeflate
RAFT       := 0.22.1
PKG_CONFIG ?= pkg-config
# Runs pkg-config once, and only when a recipe needs the result: `deps` has installed the libraries by then.
once        = $(eval $(1) := $(2))$($(1))
# -isystem hides warnings from the headers of libraries. In Debian 13 they name minizip, whose zip.h would hide libzip's.
PKG_CFLAGS  = $(call once,PKG_CFLAGS,$(patsubst -I%,-isystem %,$(filter-out %/minizip, \
                  $(shell $(PKG_CONFIG) --cflags $(PACKAGES)))))
PKG_LIBS    = $(call once,PKG_LIBS,$(shell $(PKG_CONFIG) --libs $(PACKAGES)))
# mbedTLS and zxcvbn have no pkg-config file in Debian 12. libraft is linked statically, because only then can the
# program check its version. --as-needed leaves out libraries that a program does not use.
LIBS        = -Wl,--as-needed -l:libraft.a $(PKG_LIBS) -lmbedtls -lmbedx509 -lmbedcrypto -lzxcvbn
TEST_LIBS   = -lcmocka

W := -Wall -Wextra -Wpedantic -Werror \
     -Wshadow -Wconversion -Wstrict-prototypes -Wmissing-prototypes -Wold-style-definition \
     -Wvla -Wundef -Wformat=2 -Wwrite-strings -Wpointer-arith -Wnull-dereference \
     -Wdouble-promotion -Wimplicit-fallthrough -Wswitch-enum -Wdate-time
# Error texts may be cut at the end of their buffer.
W += -Wno-format-truncation

# Each kind of processor has its own guard for jumps and returns. A cross build sets CPU.
CPU            := $(shell uname -m)
GUARD_x86_64   := -fcf-protection
GUARD_aarch64  := -mbranch-protection=standard
# Assertions are on in every variant: never define NDEBUG.
# Nobody starts a debugger in CI, and -g1 compiles and links faster than -g.
DEBUG_INFO     := $(if $(CI),-g1,-g)
FLAGS_debug    := -Og $(DEBUG_INFO)
# Messages are filled through their descriptors, with other pointer types than they are read with: no strict aliasing.
FLAGS_release  := -O3 -flto=auto -fno-strict-aliasing -fno-plt $(DEBUG_INFO) -D_FORTIFY_SOURCE=3 \
                  -fstack-protector-strong -fstack-clash-protection $(GUARD_$(CPU)) -fPIE
# Reports need only the numbers of lines, and -g1 compiles faster than -g.
FLAGS_asan     := -O1 -g1 -fsanitize=address,undefined -fno-sanitize-recover=all \
                  -fno-omit-frame-pointer
FLAGS_tsan     := -O1 -g -fsanitize=thread -fno-omit-frame-pointer
FLAGS_coverage := -O0 -g3 --coverage
LDFLAGS_release  := $(FLAGS_release) -pie -Wl,-z,relro,-z,now
LDFLAGS_asan     := $(FLAGS_asan)
LDFLAGS_tsan     := $(FLAGS_tsan)
LDFLAGS_coverage := --coverage
FLAGS_fuzz     := -O1 -g -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=all \
                  -fno-omit-frame-pointer
LDFLAGS_fuzz   := -fsanitize=fuzzer,address,undefined

SEEN_CFLAGS = -std=c11 -D_GNU_SOURCE -DZHURNAL_REPORTS='"$(REPORTS)"' -I. $(PKG_CFLAGS) -isystem $(GEN)
ALL_CFLAGS  = $(SEEN_CFLAGS) -include base/banned.h $(W) $(FLAGS_$(VARIANT)) $(CFLAGS)
ALL_LDFLAGS = -pthread $(LDFLAGS_$(VARIANT)) $(LDFLAGS)

# ---- files ----
PROTOS   := $(patsubst proto/%,%,$(wildcard proto/*/*/*.proto proto/*/*/*/*.proto))
PB_C     := $(PROTOS:%.proto=$(GEN)/%.pb-c.c)
PB_O     := $(PROTOS:%.proto=$(B)/gen/%.pb-c.o) $(B)/gen/descriptors.o
REPORTS  := $(GEN)/reports
KINDS    := $(GEN)/event_kinds.def
MAINS    := node/main.c cli/main.c portal/main.c
objects   = $(patsubst %.c,$(B)/%.o,$(filter-out $(MAINS),$(filter $(1)/%,$(SOURCES))))
PROGRAMS := $(addprefix $(B)/,zhurnald zhurnalctl zhurnal-portal)

Q := $(if $(V),,@)
say = $(if $(V),,@printf '  %-7s %s\n' $(1) $(2))

.PHONY: FORCE all deps deps-test deps-lint deps-node deps-fuzz deps-docs clean
.DELETE_ON_ERROR:
all: $(PROGRAMS)

# ---- packages ----
# One call of deploy/deps installs all that the goals need. Without root it names all of it at once.
goal   = $(if $(filter $(1),$(MAKECMDGOALS)),$(2))
NEEDED = build $(call goal,test test-% sanitize campaign lint lint-c,test) $(call goal,format lint lint-%,lint) \
          $(call goal,pictures first-pages,browser node) $(call goal,bench-here,bench)
LATER  = $(call goal,lint lint-quick lint-proto lint-scripts,node) $(call goal,fuzz,test fuzz) \
          $(call goal,docs lint lint-quick lint-site,docs)
deps:
ifneq ($(DEPS),none)
	$(Q)deploy/deps $(NEEDED) -- $(LATER)
endif
	$(Q)$(PKG_CONFIG) --exact-version=$(RAFT) raft || \
	    { echo "libraft must be exactly $(RAFT), this is $$($(PKG_CONFIG) --modversion raft): make deps" >&2; exit 1; }
deps-test deps-lint deps-node deps-fuzz deps-docs: deps-%: $(if $(filter none,$(DEPS)),,deps)
ifneq ($(DEPS),none)
	$(Q)deploy/deps $*
endif

# ---- generated from proto/ ----
$(GEN)/%.pb-c.c $(GEN)/%.pb-c.h: proto/%.proto | deps
	@mkdir -p $(GEN)
	$(Q)protoc -Iproto --c_out=$(GEN) $*.proto
# What rpc/reflection.c tells callers: all files as one FileDescriptorSet, with their comments.
$(GEN)/descriptors.c: $(addprefix proto/,$(PROTOS)) | deps
	@mkdir -p $(GEN)
	$(Q)protoc -Iproto --include_source_info --descriptor_set_out=$@.binpb $(PROTOS)
	$(Q){ echo 'const unsigned char proto_descriptors[] = {'; od -An -v -tu1 $@.binpb | sed 's/[0-9]\+/&,/g'; \
	    echo '}; const unsigned proto_descriptors_size = sizeof proto_descriptors;'; } >$@
# The programs hold all reports as one file: name, NUL, text, NUL, and so on.
$(REPORTS): journal/reports/join.sh $(wildcard journal/reports/sql/*.sql journal/reports/sql/parts/*.sql journal/reports/*.[ch])
	@mkdir -p $(GEN)
	$(Q)$< >$@
# The files that are the same in every archive of a school year, in that form too.
$(GEN)/archive_files: documents/archive/README.txt documents/archive/verify.py $(wildcard proto/zhurnal/v1/*.proto)
	@mkdir -p $(GEN)
	$(Q)for file in $^; do printf '%s\0' "$$(echo "$$file" | sed 's|^documents/archive/||; s|^proto/|schema/|')"; \
	    cat "$$file"; printf '\0'; done >$@
# The list of all kinds of events, from which journal/rules/event_table.c collects their rows.
$(KINDS): journal/events/list_kinds.sh proto/zhurnal/v1/entry.proto $(wildcard journal/events/*.c)
	@mkdir -p $(GEN)
	$(Q)$^ >$@
# The generated files include each other, so the first one is compiled only after all are there.
$(B)/gen/%.o: $(GEN)/%.c | $(PB_C)
	@mkdir -p $(@D)
	$(Q)$(CC) -std=c11 -I$(GEN) -O2 -g $(FLAGS_$(VARIANT)) -MMD -MP -c -o $@ $<
$(B)/journal/reports/catalogue.o: $(REPORTS)
# Its macros name strncpy(), so it must be read before banned.h.
$(B)/documents/export/spreadsheet.o: SEEN_CFLAGS += -include xlsxwriter.h
$(B)/documents/printout/printout.o: documents/printout/printout.css
$(B)/documents/import/model/markups.o: documents/import/model/ready_markups.json
ARCHIVE_TEXTS := $(B)/documents/archive/archive_texts.o $(O)/lint/documents/archive/archive_texts.ok
$(ARCHIVE_TEXTS): $(GEN)/archive_files
$(ARCHIVE_TEXTS): SEEN_CFLAGS += -DZHURNAL_ARCHIVE_FILES='"$(GEN)/archive_files"'

# A release names its commit. There is none in a tarball.
commit_of = $(if $(filter release,$(1)),$(shell [ ! -e .git ] || git describe --always --dirty --exclude='*' | sed s/^/-g/))
COMMIT    = $(call once,COMMIT,$(call commit_of,$(VARIANT)))
$(B)/commit: FORCE | deps
	@mkdir -p $(@D)
	$(Q)echo '$(COMMIT)' | cmp -s - $@ || echo '$(COMMIT)' >$@
FORCE:
$(B)/base/version.o: $(B)/commit
$(B)/base/version.o: ALL_CFLAGS += -DZHURNAL_COMMIT='"$(COMMIT)"'

$(B)/%.o: %.c Makefile | $(PB_C) $(REPORTS) $(KINDS)
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_CFLAGS) -MD -MP -c -o $@ $<

# One archive for each layer.
define layer
$(B)/lib$(1).a: $(call objects,$(1)) $(if $(filter proto,$(1)),$(PB_O))
	$$(call say,AR,$$@)
	@rm -f $$@ && mkdir -p $$(@D)
	$(Q)$(AR) qcs $$@ $$^
endef
$(foreach l,$(LAYERS),$(eval $(call layer,$(l))))
archives = $(patsubst %,$(B)/lib%.a,$(1))

$(B)/zhurnald: $(B)/node/main.o $(call archives,$(USES_node))
	$(call say,LD,$@)
	$(Q)$(CC) $(ALL_LDFLAGS) -o $@ $^ $(LIBS)
$(B)/zhurnalctl: $(B)/cli/main.o $(call archives,$(USES_cli))
	$(call say,LD,$@)
	$(Q)$(CC) $(ALL_LDFLAGS) -o $@ $^ $(LIBS)

# The portal holds all files of portal/web, and those that the build makes in $(GEN)/web.
WEB      := $(wildcard portal/web/*.* portal/web/*/*.*)
WEB_MADE := $(GEN)/web/help/index.html $(GEN)/web/lib/words.js $(GEN)/web/lib/rows.js $(GEN)/web/lib/levels.js
$(GEN)/web/lib/levels.js: portal/http/levels_js.sh proto/feature_levels.def | deps
	@mkdir -p $(@D)
	$(Q)CC='$(CC)' $< >$@
$(GEN)/web/lib/words.js: portal/http/words_js.sh $(wildcard proto/words/*.def) | deps
	@mkdir -p $(@D)
	$(Q)CC='$(CC)' $< >$@
$(GEN)/web/lib/rows.js: portal/http/rows_js.sh $(KINDS) journal/reads/calls.def | deps
	@mkdir -p $(@D)
	$(Q)CC='$(CC)' $< $(KINDS) >$@
$(GEN)/web/help/index.html: portal/http/help.sh $(wildcard docs/ru/*.md docs/ru/pictures/*.png) | deps
	$(Q)portal/http/help.sh docs/ru $(@D)
$(GEN)/portal_web.S: portal/http/embed.sh $(WEB) $(WEB_MADE) | deps
	$(Q)portal/http/embed.sh $@ portal/web $(GEN)/web
$(B)/gen/portal_web.o: $(GEN)/portal_web.S
	@mkdir -p $(@D)
	$(Q)$(CC) -c -o $@ $<
$(B)/zhurnal-portal: $(B)/portal/main.o $(B)/gen/portal_web.o $(call archives,$(USES_portal))
	$(call say,LD,$@)
	$(Q)$(CC) $(ALL_LDFLAGS) -o $@ $^ $(LIBS)

include tests/tests.mk .ci/lint.mk deploy/install.mk deploy/packages.mk

# These goals start a second make, which must not write into $(GEN) while this one does, as in `make all install`.
install programs-to-pack lint sanitize asan tsan coverage fuzz bench bench-release: | \
    $(PB_C) $(REPORTS) $(KINDS) $(addprefix $(GEN)/,descriptors.c archive_files portal_web.S)

# ---- for clangd and other tools of editors; it needs the generated headers too ----
compile_commands.json: FORCE | $(PB_C) $(REPORTS) $(KINDS)
	$(file >$@,[$(foreach c,$(SOURCES) $(call below,tests,c),$(call command_of,$(c)))])
	$(Q)sed -i 's/},]$$/}]/; s/}, /},\n /g' $@
command_of = {"directory": "$(CURDIR)", "file": "$(1)", "command": "$(subst ",\",$(CC) $(ALL_CFLAGS)) -c $(1)"},

clean:
	$(Q)rm -rf $(O) compile_commands.json

# The make that fetches npm's packages runs beside the compiler, and would read such a file while it is written.
ifneq ($(MAKECMDGOALS),$(NPM))
-include $(patsubst %.c,$(B)/%.d,$(SOURCES) $(call below,tests,c)) $(PB_O:.o=.d) $(LINTED:.ok=.d)
endif
