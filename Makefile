# make            builds zhurnald and zhurnalctl            make demo     shows a cluster that survives kill -9
# make test       runs all tests                            make run      runs three nodes to play with
# make test-X     runs the tests of the folder tests/X      make bench    measures rates and latencies
# make lint       checks format, style and layers           make campaign runs the long random tests
# make format     formats the C files                       make install [DESTDIR=] [PREFIX=/usr/local]
# make test-upgrade   upgrades clusters of the releases     make bench-release   measures beside the last release
#
# Options: VARIANT=debug|release|asan|tsan|coverage, O=DIR for the output, V=1 to print each command.
# Missing Debian packages are installed first, by deploy/deps. DEPS=none turns this off.
#
VARIANT ?= debug
CC      ?= cc
O       ?= build
B       := $(O)/$(VARIANT)
GEN     := $(O)/gen

# Each layer is an archive of the sources in its folder and below. USES_x lists the layers that x is linked with.
LAYERS       := proto storage rpc journal node paper portal cli
below         = $(sort $(shell find $(1) -name '*.$(2)'))
SOURCES      := $(call below,proto storage rpc node portal cli,c)
IN_journal   := node/journal/%
IN_paper     := portal/paper/%
OUT_node     := $(IN_journal)
OUT_portal   := $(IN_paper)
sources_of    = $(filter-out $(OUT_$(1)),$(filter $(or $(IN_$(1)),$(1)/%),$(SOURCES)))
USES_proto   := proto
USES_storage := storage proto
USES_rpc     := rpc proto
USES_journal := journal storage proto
USES_node    := node journal storage rpc proto
USES_paper   := paper proto
USES_portal  := portal paper rpc proto
USES_cli     := cli paper journal storage rpc proto
# Tests in tests/x are linked like the layer x. All other tests are linked with everything.
USES_lib     := $(USES_node)

PACKAGES   := lmdb libnghttp2 libprotobuf-c libuv jansson inih sqlite3 libmicrohttpd libsodium nettle zlib libcurl
RAFT       := 0.22.1
PKG_CONFIG ?= pkg-config
# Runs pkg-config once, and only when a recipe needs the result: `deps` has installed the libraries by then.
once        = $(eval $(1) := $(2))$($(1))
# -isystem hides warnings from the headers of libraries.
PKG_CFLAGS  = $(call once,PKG_CFLAGS,$(patsubst -I%,-isystem %,$(shell $(PKG_CONFIG) --cflags $(PACKAGES))))
PKG_LIBS    = $(call once,PKG_LIBS,$(shell $(PKG_CONFIG) --libs $(PACKAGES)))
# mbedTLS has no pkg-config file in Debian 12. libraft is linked statically, because only then can the
# program check its version. --as-needed leaves out libraries that a program does not use.
LIBS        = -Wl,--as-needed -l:libraft.a $(PKG_LIBS) -lmbedtls -lmbedx509 -lmbedcrypto
TEST_LIBS   = -lcmocka

W := -Wall -Wextra -Wpedantic -Werror \
     -Wshadow -Wconversion -Wstrict-prototypes -Wmissing-prototypes -Wold-style-definition \
     -Wvla -Wundef -Wformat=2 -Wwrite-strings -Wpointer-arith -Wnull-dereference \
     -Wdouble-promotion -Wimplicit-fallthrough -Wswitch-enum -Wdate-time
# Error texts may be cut at the end of their buffer.
W += -Wno-format-truncation

# Assertions are on in every variant: never define NDEBUG.
FLAGS_debug    := -Og -g3
# Messages are filled through their descriptors, with other pointer types than they are read with: no strict aliasing.
FLAGS_release  := -O3 -flto=auto -fno-strict-aliasing -fno-plt -g -D_FORTIFY_SOURCE=3 \
                  -fstack-protector-strong -fstack-clash-protection -fcf-protection -fPIE
FLAGS_asan     := -O1 -g3 -fsanitize=address,undefined -fno-sanitize-recover=all \
                  -fno-omit-frame-pointer
FLAGS_tsan     := -O1 -g3 -fsanitize=thread -fno-omit-frame-pointer
FLAGS_coverage := -O0 -g3 --coverage
LDFLAGS_release  := $(FLAGS_release) -pie -Wl,-z,relro,-z,now
LDFLAGS_asan     := $(FLAGS_asan)
LDFLAGS_tsan     := $(FLAGS_tsan)
LDFLAGS_coverage := --coverage
FLAGS_fuzz     := -O1 -g -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=all \
                  -fno-omit-frame-pointer
LDFLAGS_fuzz   := -fsanitize=fuzzer,address,undefined

SEEN_CFLAGS = -std=c11 -D_GNU_SOURCE -DZHURNAL_REPORTS='"$(REPORTS)"' -I. $(PKG_CFLAGS) -isystem $(GEN)
ALL_CFLAGS  = $(SEEN_CFLAGS) -include proto/base/banned.h $(W) $(FLAGS_$(VARIANT)) $(CFLAGS)
ALL_LDFLAGS = -pthread $(LDFLAGS_$(VARIANT)) $(LDFLAGS)

# ---- files ----
# google/rpc is there for clients: rpc/status_details.c encodes it by hand.
PROTOS   := $(patsubst proto/%,%,$(filter-out proto/google/%,$(wildcard proto/*/*/*.proto proto/*/*/*/*.proto)))
PB_C     := $(PROTOS:%.proto=$(GEN)/%.pb-c.c)
PB_O     := $(PROTOS:%.proto=$(B)/gen/%.pb-c.o)
REPORTS  := $(GEN)/reports
MAINS    := node/main.c cli/main.c portal/main.c
objects   = $(patsubst %.c,$(B)/%.o,$(filter-out $(MAINS),$(call sources_of,$(1))))
# A browser takes minutes: make test-browser.
SCRIPTS  := $(filter-out tests/browser/%,$(wildcard tests/*/test_*.sh tests/*/test_*.py))
TEST_LIB := $(patsubst %.c,$(B)/%.o,$(call below,tests/lib,c))
SCHOOL   := $(patsubst %.c,$(B)/%.o,$(wildcard tests/lib/school/*.c))
TEST_DIRS := $(sort $(patsubst tests/%/,%,$(dir $(wildcard tests/*/test_*))))
TESTS    := $(patsubst %.c,$(B)/%,$(wildcard tests/*/test_*.c))
FORMATTED = $(call below,proto storage rpc node portal cli tests,[ch])
PROGRAMS := $(patsubst %,$(B)/%,$(if $(wildcard node/main.c),zhurnald) $(if $(wildcard cli/main.c),zhurnalctl) \
    $(if $(wildcard portal/main.c),zhurnal-portal))

Q := $(if $(V),,@)
say = $(if $(V),,@printf '  %-7s %s\n' $(1) $(2))

.PHONY: FORCE all deps deps-test deps-lint deps-node deps-fuzz try-npm test asan tsan coverage format lint layers \
        lint-format lint-c lint-cppcheck lint-proto demo run bench install clean
.DELETE_ON_ERROR:
all: $(PROGRAMS)

# ---- packages ----
# One call of deploy/deps installs all that the goals need. Without root it names all of it at once.
goal   = $(if $(filter $(1),$(MAKECMDGOALS)),$(2))
NEEDED = build $(call goal,test test-% campaign lint lint-c,test) $(call goal,format lint lint-%,lint) \
          $(call goal,test-browser pictures first-pages,browser node) $(call goal,bench-here,bench)
LATER  = $(call goal,test test-interop lint lint-proto,node) $(call goal,fuzz,test fuzz)
deps:
ifneq ($(DEPS),none)
	$(Q)deploy/deps $(NEEDED) -- $(LATER)
endif
	$(Q)$(PKG_CONFIG) --exact-version=$(RAFT) raft || \
	    { echo "libraft must be exactly $(RAFT), this is $$($(PKG_CONFIG) --modversion raft): make deps" >&2; exit 1; }
deps-test deps-lint deps-node deps-fuzz: deps-%: $(if $(filter none,$(DEPS)),,deps)
ifneq ($(DEPS),none)
	$(Q)deploy/deps $*
endif

# ---- generated from proto/ ----
$(GEN)/%.pb-c.c $(GEN)/%.pb-c.h: proto/%.proto | deps
	$(call say,PROTO,$*)
	@mkdir -p $(GEN)
	$(Q)protoc -Iproto --c_out=$(GEN) $*.proto
# The programs hold all reports as one file: name, NUL, text, NUL, and so on.
$(REPORTS): $(wildcard node/journal/reports/sql/*.sql)
	@mkdir -p $(GEN)
	$(Q)for file in $^; do printf '%s\0' "$$(basename "$$file" .sql)"; cat "$$file"; printf '\0'; done >$@
# The generated files include each other, so the first one is compiled only after all are there.
$(B)/gen/%.o: $(GEN)/%.c | $(PB_C)
	@mkdir -p $(@D)
	$(Q)$(CC) -std=c11 -I$(GEN) -O2 -g $(FLAGS_$(VARIANT)) -MMD -MP -c -o $@ $<
$(B)/node/journal/reports/catalogue.o: $(REPORTS)
$(B)/portal/paper/paper.o: portal/paper/paper.css

# A release names its commit. There is none in a tarball.
commit_of = $(if $(filter release,$(1)),$(shell [ ! -e .git ] || git describe --always --dirty --exclude='*' | sed s/^/-g/))
COMMIT    = $(call once,COMMIT,$(call commit_of,$(VARIANT)))
$(B)/commit: FORCE | deps
	@mkdir -p $(@D)
	$(Q)echo '$(COMMIT)' | cmp -s - $@ || echo '$(COMMIT)' >$@
FORCE:
$(B)/proto/base/version.o: $(B)/commit
$(B)/proto/base/version.o: ALL_CFLAGS += -DZHURNAL_COMMIT='"$(COMMIT)"'

$(B)/%.o: %.c Makefile | $(PB_C) $(REPORTS)
	$(call say,CC,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) $(ALL_CFLAGS) -MD -MP -c -o $@ $<

# One archive for each layer.
define layer
$(B)/lib$(1).a: $(call objects,$(1)) $(if $(filter proto,$(1)),$(PB_O))
	@rm -f $$@ && mkdir -p $$(@D)
	$(Q)ar qcs $$@ $$^
endef
$(foreach l,$(LAYERS),$(eval $(call layer,$(l))))
$(B)/libtests.a: $(TEST_LIB)
	@rm -f $@ && mkdir -p $(@D)
	$(Q)ar qcs $@ $^
archives = $(patsubst %,$(B)/lib%.a,$(1))

$(B)/zhurnald: $(B)/node/main.o $(call archives,$(USES_node))
	$(call say,LD,$@)
	$(Q)$(CC) $(ALL_LDFLAGS) -o $@ $^ $(LIBS)
$(B)/zhurnalctl: $(B)/cli/main.o $(call archives,$(USES_cli))
	$(call say,LD,$@)
	$(Q)$(CC) $(ALL_LDFLAGS) -o $@ $^ $(LIBS)

# The portal holds all files of portal/web, and those that the build makes in $(GEN)/web.
WEB      := $(wildcard portal/web/*.* portal/web/*/*.*)
WEB_MADE := $(GEN)/web/help/index.html $(GEN)/web/lib/words.js
$(GEN)/web/lib/words.js: portal/http/words_js.sh $(wildcard proto/words/*.def) | deps
	@mkdir -p $(@D)
	$(Q)CC='$(CC)' $< >$@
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

# Tools for tests, the demo and benchmarks. school_day writes the entries of a realistic school; long_log
# makes a log of any length, bench_load loads nodes with entries. They need no package that only tests need.
TOOLS := $(B)/school_day $(B)/long_log $(B)/bench_load
$(B)/school_day: $(B)/tests/demo/school_day.o
$(B)/long_log: $(B)/tests/process/long_log.o
$(B)/bench_load: $(B)/tests/bench/load.o $(B)/tests/bench/supply.o
# Measure the replay of a school year, and what is read of it.
BENCH := $(B)/replay_year $(B)/bench_reads $(B)/bench_reports
$(B)/replay_year: $(B)/tests/bench/replay_year.o
$(B)/bench_reads: $(B)/tests/bench/reads.o
$(B)/bench_reports: $(B)/tests/bench/reports.o
$(BENCH): $(patsubst %,$(B)/tests/lib/%.o,ledger tmpdir year)
$(TOOLS) $(BENCH): $(SCHOOL) $(call archives,$(USES_node))
	$(call say,LD,$@)
	$(Q)$(CC) $(ALL_LDFLAGS) -o $@ $(filter %.o,$^) $(filter %.a,$^) $(LIBS)

# Loaded into the nodes of a test: a disk that forgets what was not flushed, and a crash inside LMDB.
PRELOADS := $(B)/power_cut.so $(B)/crash.so
$(PRELOADS): $(B)/%.so: tests/process/%.c Makefile
	$(call say,LD,$@)
	@mkdir -p $(@D)
	$(Q)$(CC) $(SEEN_CFLAGS) $(W) -O1 -g -shared -fPIC -o $@ $<

# ---- tests: every file tests/*/test_*.c, .sh or .py is a test ----
$(filter-out $(SCHOOL),$(TEST_LIB)) $(TESTS:%=%.o): | deps-test
NPM := $(O)/npm/installed
define test_dir
$(patsubst %.c,$(B)/%,$(wildcard tests/$(1)/test_*.c)): $(B)/%: $(B)/%.o $(B)/libtests.a \
    $(call archives,$(or $(USES_$(1)),$(USES_lib)))
	$$(call say,LD,$$@)
	$(Q)$$(CC) $$(ALL_LDFLAGS) -o $$@ $$^ $$(LIBS) $$(TEST_LIBS)
.PHONY: test-$(1)
test-$(1): $(patsubst %.c,$(B)/%,$(wildcard tests/$(1)/test_*.c)) $(if $(wildcard tests/$(1)/test_*.sh tests/$(1)/test_*.py),all $(TOOLS) $(PRELOADS) $(if $(filter interop browser,$(1)),try-npm))
	$(Q)V=1 NODE_PATH=$(abspath $(O)/npm/node_modules) tests/run $(B) $(patsubst %.c,$(B)/%,$(wildcard tests/$(1)/test_*.c)) $(wildcard tests/$(1)/test_*.sh tests/$(1)/test_*.py)
endef
$(foreach d,$(TEST_DIRS),$(eval $(call test_dir,$(d))))

test: $(TESTS) all $(TOOLS) $(PRELOADS) deps-test $(if $(wildcard tests/interop/test_*),try-npm)
	$(Q)V=$(V) NODE_PATH=$(abspath $(O)/npm/node_modules) tests/run $(B) $(TESTS) $(SCRIPTS)

# Builds each released commit from the git history, and upgrades a cluster of it.
.PHONY: test-upgrade
test-upgrade: all deps-test
	$(Q)tests/releases/build.sh $(O)/releases
	$(Q)V=1 ZHURNAL_RELEASES=$(abspath $(O)/releases) tests/run $(B) tests/releases/upgrade.py

# Takes long: LIVES random runs of the simulated cluster, then KILLS kills and CUTS power cuts of real nodes. SEED=n
# sets the first seed; without it, each campaign uses new ones. docs/CAMPAIGNS.md has the results so far. Before them come
# FAULTS random faults in the views, and every bit of a list of free pages.
LIVES ?= 20000
KILLS ?= 100
READS ?= 100000
CUTS ?= 1000
FAULTS ?= 10000
.PHONY: campaign
campaign: $(B)/tests/node/test_simulation $(B)/tests/journal/test_scan $(B)/tests/storage/test_free_list all $(TOOLS) $(PRELOADS)
	$(Q)ZHURNAL_FREE_STEP=1 $(B)/tests/storage/test_free_list
	$(Q)seed=$(or $(SEED),$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')); \
	    echo "make campaign SEED=$$seed LIVES=$(LIVES)"; \
	    ZHURNAL_VIEWS_SEED=$$seed ZHURNAL_VIEWS_FAULTS=$(FAULTS) $(B)/tests/journal/test_scan && \
	    ZHURNAL_SIM_FIRST=$$seed ZHURNAL_SIM_LIVES=$(LIVES) $<
	$(Q)PATH="$(abspath $(B)):$$PATH" ZHURNAL_KILLS=$(KILLS) tests/process/test_kills.sh
	$(Q)V=1 SECONDS_EACH=$$((600 + 10 * $(CUTS))) ZHURNAL_CUTS=$(CUTS) tests/run $(B) tests/process/test_power_cut.py
	$(Q)V=1 SECONDS_EACH=3600 ZHURNAL_READS=$(READS) ZHURNAL_SEED=$(or $(SEED),$$$$) tests/run $(B) tests/process/test_partitions.py

# Puts known bugs back, one at a time, and counts the lives until the simulation finds each.
.PHONY: sim-plants
sim-plants: deps-test
	$(Q)tests/plants/run.py

asan tsan coverage:
	$(Q)$(MAKE) --no-print-directory VARIANT=$@ test

# ---- fuzzing: clang's libFuzzer, so the project is built once more. Corpora are kept in $(O)/fuzz ----
FUZZERS := $(patsubst %.c,$(B)/%,$(wildcard tests/fuzz/fuzz_*.c))
SECONDS ?= 60
$(FUZZERS): $(B)/%: $(B)/%.o $(B)/libtests.a $(call archives,$(USES_node))
	$(call say,LD,$@)
	$(Q)$(CC) $(ALL_LDFLAGS) $(LDFLAGS_$(@F)) -o $@ $^ $(LIBS) $(TEST_LIBS)
# A node without TLS: the target itself says who calls.
LDFLAGS_fuzz_server := -Wl,--wrap=rpc_server_create,--wrap=http2_connection_identity,--wrap=peers_is_member,--wrap=_exit
.PHONY: fuzz fuzzers
fuzzers: $(FUZZERS)
fuzz: deps-test deps-fuzz $(O)/fuzz/corpus
	$(Q)$(MAKE) --no-print-directory VARIANT=fuzz CC=clang W=-w DEPS=none fuzzers
	$(Q)tests/fuzz/run $(O)/fuzz $(SECONDS) $(FUZZERS:$(B)/%=$(O)/fuzz/%)
$(O)/fuzz/corpus: tests/fuzz/seeds.py | all $(TOOLS) deps-test
	$(Q)PATH="$(abspath $(B)):$$PATH" /usr/bin/python3 $< $@
	@touch $@

# ---- npm packages: buf for lint, grpc-js for tests/interop; installed into $(O) in the locked versions ----
$(NPM): tests/interop/package.json tests/interop/package-lock.json | deps-node
	$(call say,NPM,$(@D))
	@mkdir -p $(O)/npm && cp $^ $(O)/npm
	$(Q)cd $(O)/npm && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
	@touch $@
# Without these packages only one test fails, so the others still run.
try-npm: | deps
	$(Q)$(MAKE) --no-print-directory $(NPM) || echo "npm brought nothing: what Node.js calls is not tested" >&2

# ---- lint: checks only files that changed, or whose headers changed ----
LINTED  = $(patsubst %.c,$(O)/lint/%.ok,$(filter %.c,$(FORMATTED)))

format: deps-lint
	$(Q)clang-format -i $(FORMATTED)

# -k: a failed check does not stop the others.
lint: deps deps-lint deps-test
	$(Q)$(MAKE) --no-print-directory -k layers lint-format lint-c lint-cppcheck lint-proto

lint-format: deps-lint
	$(Q)clang-format --dry-run --Werror $(FORMATTED)

lint-c: deps-lint deps-test $(PB_C) $(REPORTS)
	$(Q)$(MAKE) --no-print-directory -k -j$$(nproc) --output-sync=target DEPS=none $(LINTED)

# It takes a pointer out of a struct that was passed by value (struct fact_list) for one into the struct.
lint-cppcheck: deps-lint
	$(Q)cppcheck --quiet --std=c11 --error-exitcode=1 --enable=warning,portability,performance \
	    --inline-suppr --suppress=missingIncludeSystem --suppress=returnDanglingLifetime -I. \
	    --include=/usr/include/$$($(CC) -print-multiarch)/sys/queue.h proto storage rpc node portal cli

# The contract of the newest release has all that the older ones had.
RELEASED = $(shell ls -v tests/releases/format-*/contract.binpb | tail -n 1)
lint-proto: $(NPM) deps-lint
	$(Q)$(O)/npm/node_modules/.bin/buf lint proto --path proto/zhurnal
	$(Q)$(O)/npm/node_modules/.bin/buf breaking proto --against $(RELEASED)

# banned.h is left out here, because it could hide a missing include. gcc's analyzer finds most at -Og. Neither
# analyzer checks tests: they do not know that a failed cmocka assertion ends the function.
$(O)/lint/%.ok: %.c .clang-tidy Makefile
	$(call say,LINT,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) $(SEEN_CFLAGS) $(W) $(W_LINT) -Og -MMD -MP -MF $(@:.ok=.d) -MT $@ -c -o /dev/null $<
	$(Q)clang-tidy --quiet $(if $(filter tests/%,$<),--checks=-clang-analyzer-*) $< -- \
	    $(SEEN_CFLAGS) $(filter-out -Werror,$(W)) 2>/dev/null
	@touch $@
W_LINT = -Wlogical-op -Wduplicated-cond -Wduplicated-branches -Wjump-misses-init -Walloca \
         -Wcast-align=strict $(if $(filter tests/%,$<),,-fanalyzer)

layers:
	$(Q).ci/check

# ---- demo and benchmarks ----
demo run: all $(TOOLS)
	$(Q)PATH="$(abspath $(B)):$$PATH" exec tests/demo/$@.sh

# pictures: those in docs/ru/pictures. first-pages: how long each role's first page takes in a browser; with VARIANT=release.
.PHONY: pictures first-pages
pictures first-pages: all $(TOOLS) try-npm
	$(Q)PATH="$(abspath $(B)):$$PATH" NODE_PATH=$(abspath $(O)/npm/node_modules) tests/browser/run.sh $@

# Measures the release build, and etcd beside it, in ROUNDS rounds. ONLY="PART..." measures parts of the report, which
# is in $(O)/bench/report.md.
ROUNDS ?= 10
.PHONY: bench-here
bench:
	$(Q)$(MAKE) --no-print-directory VARIANT=release bench-here
bench-here: all $(TOOLS) $(BENCH)
	$(Q)PATH="$(abspath $(B)):$$PATH" exec /usr/bin/python3 -B tests/bench/bench.py $(O)/bench $(ROUNDS) $(ONLY)

# Measures writes and a rebuild beside the last release, which is built from the git history.
LAST_FORMAT := $(lastword $(sort $(patsubst tests/releases/format-%,%,$(wildcard tests/releases/format-*))))
.PHONY: bench-release bench-release-here
bench-release:
	$(Q)$(MAKE) --no-print-directory VARIANT=release bench-release-here
bench-release-here: all $(TOOLS)
	$(Q)tests/releases/build.sh $(O)/releases release $(LAST_FORMAT)
	$(Q)PATH="$(abspath $(B)):$$PATH" exec /usr/bin/python3 -B tests/bench/against_release.py $(O)/bench $(ROUNDS) \
	    $(O)/releases/$$(cat tests/releases/format-$(LAST_FORMAT)/commit)/build/release

# ---- installation ----
PREFIX  ?= /usr/local
# systemd reads units from /usr/lib and /usr/local/lib. With another PREFIX, set SYSTEMD to one of them.
SYSTEMD ?= $(PREFIX)/lib
INSTALL ?= install
CONF    := /etc/zhurnal/zhurnald.conf
install: install-docs
	$(Q)$(MAKE) --no-print-directory VARIANT=release all
	$(INSTALL) -D -t $(DESTDIR)$(PREFIX)/bin $(addprefix $(O)/release/,zhurnald zhurnalctl zhurnal-portal)
	$(INSTALL) -D -m 644 deploy/zhurnal.sysusers $(DESTDIR)$(SYSTEMD)/sysusers.d/zhurnal.conf
	for unit in zhurnald zhurnal-portal; do \
	    sed 's|/usr/bin/|$(PREFIX)/bin/|' deploy/$$unit.service | \
	        $(INSTALL) -D -m 644 /dev/stdin $(DESTDIR)$(SYSTEMD)/systemd/system/$$unit.service || exit 1; done
	[ -e $(DESTDIR)$(CONF) ] || $(INSTALL) -D -m 644 deploy/zhurnald.conf $(DESTDIR)$(CONF)

# The pages keep their paths, so that their links work. The examples also stand at the top, where other files name them.
# The first line removes pages that an older version has installed.
DOC      := $(DESTDIR)$(PREFIX)/share/doc/zhurnal
EXAMPLES := $(addprefix deploy/,zhurnald.conf zhurnal-portal.conf school.json alerts.yml)
.PHONY: install-docs
install-docs:
	rm -rf "$(DOC)"/*.md "$(DOC)/docs"
	$(Q)for file in README.md $(EXAMPLES) $$(find docs -type f ! -name '*.[18]') \
	    $$(find proto storage rpc node portal cli tests -name README.md); do \
	    $(INSTALL) -D -m 644 $$file "$(DOC)/$$file" || exit 1; done
	$(INSTALL) -m 644 -t "$(DOC)" $(EXAMPLES)
	$(INSTALL) -D -m 644 -t $(DESTDIR)$(PREFIX)/share/man/man1 $(call below,docs,1)
	$(INSTALL) -D -m 644 -t $(DESTDIR)$(PREFIX)/share/man/man8 $(call below,docs,8)

clean:
	$(Q)rm -rf $(O)

-include $(patsubst %.c,$(B)/%.d,$(SOURCES) $(call below,tests,c)) $(PB_O:.o=.d) $(LINTED:.ok=.d)
