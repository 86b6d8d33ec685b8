# The part of the Makefile that builds and runs tests, campaigns, the demo and benchmarks.
# docs/CONTRIBUTING.md says when to run which.
.PHONY: try-npm test test-programs sanitize asan tsan coverage demo run bench

TEST_LIB := $(patsubst %.c,$(B)/%.o,$(filter-out %/choose_case.c,$(call below,tests/lib,c)))
SCHOOL   := $(patsubst %.c,$(B)/%.o,$(wildcard tests/lib/school/*.c))
LEDGER   := $(patsubst %,$(B)/tests/lib/%.o,ledger tmpdir)
TEST_DIRS := $(sort $(patsubst tests/%/,%,$(dir $(wildcard tests/*/test_*))))
TESTS    := $(patsubst %.c,$(B)/%,$(wildcard tests/*/test_*.c))
# A script that make starts finds the build as under tests/run.
WITH_BUILD = PATH="$(abspath $(B)):$$PATH" ZHURNAL_BUILD="$(abspath $(B))"

# Each start of school_day tries up to two million changes of a timetable.
$(B)/tests/lib/school/school_timetable.o: ALL_CFLAGS += -O3

$(B)/libtests.a: $(TEST_LIB)
	$(call say,AR,$@)
	@rm -f $@ && mkdir -p $(@D)
	$(Q)ar qcs $@ $^

# Tools for tests, the demo and benchmarks. school_day writes the entries of a realistic school; long_log
# makes a log of any length, and erasable_log one with erasure records; bench_load loads nodes with entries, and forge
# changes history in a node's files or a backup; district writes years of many schools into a log. They need no
# package that only tests need.
TOOLS := $(B)/school_day $(B)/long_log $(B)/erasable_log $(B)/bench_load $(B)/forge $(B)/district \
         $(B)/compare_views $(B)/backdate $(B)/mail_folder
$(B)/backdate: $(B)/tests/demo/backdate.o
$(B)/mail_folder: $(B)/tests/demo/mail_folder.o
$(B)/district: $(B)/tests/bench/district.o
$(B)/school_day: $(B)/tests/demo/school_day.o
$(B)/forge: $(B)/tests/demo/forge.o $(LEDGER)
$(B)/long_log: $(B)/tests/process/long_log.o
$(B)/compare_views: $(B)/tests/process/compare_views.o
$(B)/erasable_log: $(B)/tests/process/erasable_log.o
$(B)/bench_load: $(patsubst %,$(B)/tests/bench/%.o,load supply tally)
# Measure the replay of a school year, and what is read of it.
BENCH := $(B)/replay_year $(B)/bench_reads $(B)/bench_reports $(B)/bench_office $(B)/bench_proofs $(B)/bench_diaries \
    $(B)/bench_frost $(B)/counted_reads
$(B)/bench_diaries: $(B)/tests/bench/diaries.o
$(B)/bench_proofs: $(B)/tests/bench/proofs.o
$(B)/replay_year: $(B)/tests/bench/replay_year.o
$(B)/bench_reads: $(B)/tests/bench/reads.o
$(B)/bench_reports: $(patsubst %,$(B)/tests/bench/%.o,reports count_rows)
$(B)/bench_office: $(patsubst %,$(B)/tests/bench/%.o,office count_rows)
$(B)/bench_frost: $(patsubst %,$(B)/tests/bench/%.o,frost count_rows)
$(B)/counted_reads: $(patsubst %,$(B)/tests/bench/%.o,counted_reads count_rows)
$(B)/tests/journal/test_reports_large: $(B)/tests/bench/count_rows.o
$(BENCH): $(LEDGER) $(B)/tests/lib/year.o
$(TOOLS) $(BENCH): $(SCHOOL) $(call archives,$(USES_node))
	$(Q)$(CC) $(ALL_LDFLAGS) -o $@ $(filter %.o,$^) $(filter %.a,$^) $(LIBS)

# Loads PostgreSQL. Nothing else needs libpq, but lint checks this file too.
NEEDED += $(call goal,bench-here bench-small bench-programs lint lint-c,libpq)
$(B)/bench_insert: $(patsubst %,$(B)/tests/bench/%.o,insert supply tally) $(SCHOOL) $(call archives,$(USES_node))
	$(Q)$(CC) $(ALL_LDFLAGS) -o $@ $^ $(LIBS) -lpq

# The node as it would be without the schools' trees, to measure what they cost.
$(B)/zhurnald-without-tree: $(B)/node/main.o $(B)/tests/bench/no_tree.o $(call archives,$(USES_node))
	$(Q)$(CC) $(ALL_LDFLAGS) -o $@ $^ $(LIBS)

# The same without the record of reads.
$(B)/zhurnald-without-record: $(B)/node/main.o $(B)/tests/bench/no_record.o $(call archives,$(USES_node))
	$(Q)$(CC) $(ALL_LDFLAGS) -o $@ $^ $(LIBS)

# Loaded into the nodes of a test: a disk that forgets what was not flushed, a crash inside LMDB, and clocks that stand
# still. Loaded into zhurnalctl: a kill at a chosen step. Loaded with libfaketime: a clock that is shared with nobody.
# For `make run`: a clock in the past. For a long life: clocks that the test sets.
PRELOADS := $(patsubst %,$(B)/%.so,power_cut crash hang still_clock interrupt own_clock past_clock set_clock note_locks \
                slow_flush)
# tests/run loads this one into every script, if it is there. AddressSanitizer must be loaded first, and would refuse it.
PRELOADS += $(if $(filter asan,$(VARIANT)),,$(B)/cheap_hash.so)
$(PRELOADS): $(B)/%.so: tests/process/%.c Makefile tests/tests.mk | deps
	@mkdir -p $(@D)
	$(Q)$(CC) $(SEEN_CFLAGS) $(W) -O1 -g -shared -fPIC -o $@ $<

# ---- tests: every file tests/*/test_*.c, .sh or .py is a test ----
CHOOSER := $(B)/tests/lib/choose_case.o
$(filter-out $(SCHOOL) $(LEDGER),$(TEST_LIB)) $(CHOOSER) $(TESTS:%=%.o): | deps-test
NPM := $(O)/npm/installed
# There are hundreds of test programs, and mold links them much faster than the usual linker.
mold_if_it_works = $(shell $(CC) -fuse-ld=mold -Wl,--version >/dev/null 2>&1 && echo -fuse-ld=mold)
TEST_LINKER = $(call once,TEST_LINKER,$(if $(filter debug asan tsan,$(VARIANT)),$(mold_if_it_works)))

# Of some files of tests: what tests/run is given, and what must be built for them.
tests_in  = $(wildcard $(foreach ending,c sh py,tests/$(1).$(ending)))
runnable  = $(patsubst %.c,$(B)/%,$(1))
needed_by = $(call runnable,$(filter %.c,$(1))) deps-test $(if $(filter-out %.c,$(1)),all $(TOOLS) $(PRELOADS)) \
            $(if $(filter $(WITH_NPM),$(call later_scripts,$(1))),try-npm)
run_tests = ZHURNAL_CASE='$(CASE)' NODE_PATH=$(abspath $(O)/npm/node_modules) tests/run $(2) $(B) $(call runnable,$(1))

# The files of the tests in a tier. tests/runner/tiers.txt names those that are not in their usual tier.
listed_in   = $(wildcard $(shell awk '/^[a-z].* $(1)/ { print "tests/" $$1, "tests/" $$1 ".c" }' tests/runner/tiers.txt))
UNLISTED    := $(filter-out $(call listed_in,),$(call tests_in,*/test_*))
TIER_quick  := $(call listed_in,quick) $(filter %.c,$(UNLISTED))
TIER_system := $(call listed_in,system) $(filter-out %.c,$(UNLISTED))
TIER_long   := $(call listed_in,long)

# The groups of deploy/deps that some tests need beside the group test. The quick tier needs none.
WITH_NPM   := tests/browser/% tests/interop/% tests/runner/test_untyped_reads.py
WITH_NODE  := $(WITH_NPM) $(addprefix tests/portal/,test_browser_% test_queue.sh test_trend.py test_words.sh)
later_scripts = $(filter-out %.c $(TIER_quick),$(1))
groups_for  = $(if $(filter $(WITH_NODE),$(call later_scripts,$(1))),node) \
              $(if $(filter tests/browser/%,$(1)),browser) $(if $(filter %/test_sumdb.py,$(1)),go) \
              $(if $(filter %/test_clients.py %/test_client_sources.py,$(1)),clients) \
              $(if $(filter %/test_openid.py,$(1)),openid) $(if $(filter %/test_site.sh,$(1)),docs) \
              $(if $(filter %/test_other_browsers.py,$(1)),other-browsers)

define test_dir
$(call runnable,$(wildcard tests/$(1)/test_*.c)): $(B)/%: $(B)/%.o $(CHOOSER) $(B)/libtests.a \
    $(call archives,$(or $(USES_$(1)),$(USES_lib)))
	$(Q)$$(CC) $$(ALL_LDFLAGS) $$(TEST_LINKER) -o $$@ $$^ $$(LIBS) $$(TEST_LIBS)
.PHONY: test-$(1)
NEEDED += $(call goal,test-$(1),$(call groups_for,$(call tests_in,$(1)/test_*)))
test-$(1): $(call needed_by,$(call tests_in,$(1)/test_*))
	$(Q)V=$(or $(V),$(if $(filter browser,$(1)),,1)) $(call run_tests,$(call tests_in,$(1)/test_*))
endef
$(foreach d,$(TEST_DIRS),$(eval $(call test_dir,$(d))))
# They also read the journal through printouts, digests and calendars. The linker needs what they use once more after them.
WITH_PORTAL := $(addprefix $(B)/tests/journal/test_,timetable_random days_random day_notifications signed_pages)
$(WITH_PORTAL): $(call archives,$(USES_portal))
$(WITH_PORTAL): private TEST_LIBS += $(call archives,$(USES_portal)) $(LIBS)
# A browser computes more than it waits, and so does a node under a sanitizer. So fewer of these tests run at a time.
test-browser test-system test-long test-all test-release asan tsan: export JOBS ?= $(shell echo $$((2 * $$(nproc))))

# T names tests by their files, as journal/test_rules_finals. The folder and the ending may be left out, and tests/ may
# stand before it. Without T the tests of TIERS run, but not those that match LEFT_OUT.
TIERS  := quick
stem    = $(if $(findstring /,$(1)),,*/)$(patsubst tests/%,%,$(basename $(1)))
named   = $(or $(filter %$(suffix $(1)),$(call tests_in,$(call stem,$(1)))), \
              $(error There is no test $(1). T takes the name of a file tests/*/test_*, as in T=journal/test_rules_finals))
tier    = $(or $(TIER_$(1)),$(error There is no tier $(1). TIERS takes quick, system and long))
CHOSEN := $(sort $(if $(T),$(foreach name,$(T),$(call named,$(name))), \
              $(filter-out $(LEFT_OUT),$(foreach name,$(TIERS),$(call tier,$(name))))))
# ThreadSanitizer finds nothing in a program with one thread: the simulation, and those that link no call to start another.
THREAD_CALLS := pthread_create uv_thread_create uv_queue_work uv_loop_init
links       = $(filter $(2),$(or $(shell nm $(call runnable,$(1))),$(error nm cannot read $(call runnable,$(1)))))
has_threads = $(if $(call links,$(1),sim_open),,$(call links,$(1),$(THREAD_CALLS)))
ONE_THREAD  = $(if $(T)$(filter-out tsan,$(VARIANT)),, \
                  $(foreach source,$(filter %.c,$(CHOSEN)),$(if $(call has_threads,$(source)),,$(source))))
IS_QUICK := $(if $(T)$(filter-out quick,$(TIERS)),,yes)
NEEDED += $(call goal,test,$(call groups_for,$(CHOSEN)))
test: $(call needed_by,$(CHOSEN))
	$(if $(CASE),$(if $(T),,$(error CASE chooses among the cases of one test: add T=NAME)))
	$(Q)V=$(or $(V),$(if $(T),1)) $(if $(IS_QUICK),ZHURNAL_SIM_LIVES=$(or $(ZHURNAL_SIM_LIVES),25) ZHURNAL_WALK_REPORTS=0 \
	    ZHURNAL_SHAPES=6) \
	    $(call run_tests,$(filter-out $(ONE_THREAD),$(CHOSEN)),$(if $(IS_QUICK),--quick))

# The later tiers. Each step is one call of make. All packages are installed before the first step.
.PHONY: test-system test-long test-all
NEEDED += $(call goal,test-system test-long test-all test-release,node browser go clients) \
          $(call goal,test-long test-all test-release,libpq package machines docs openid other-browsers)
LONG_STEPS := 'test TIERS=long' bench-programs test-packages
ALL_STEPS  := test test-system sanitize $(LONG_STEPS)
test-system: deps
	$(Q)$(MAKE) --no-print-directory test TIERS=system
test-long: deps
	+$(Q)tests/run-steps $(LONG_STEPS)
test-all: deps
	+$(Q)tests/run-steps $(ALL_STEPS)

# The C test programs under AddressSanitizer and UndefinedBehaviorSanitizer, with fewer simulated lives.
# LEFT_OUT counts here too. `make asan` runs all tests so, but those in a browser.
test-programs: $(filter-out $(call runnable,$(LEFT_OUT)),$(TESTS))
sanitize:
	$(Q)ZHURNAL_SIM_LIVES=125 ZHURNAL_BACKUP_LIVES=2 ZHURNAL_LOG_LIVES=60 ZHURNAL_WALK_REPORTS=0 ZHURNAL_SHAPES=6 \
	    $(MAKE) --no-print-directory VARIANT=asan V=$(V) sanitize-here
.PHONY: sanitize-here
sanitize-here: $(filter-out $(call runnable,$(LEFT_OUT)),$(TESTS))
	$(Q)tests/run $(B) $^

# Builds each released commit from the git history, and upgrades a cluster of it.
.PHONY: test-upgrade
test-upgrade: all $(PRELOADS) deps-test
	$(Q)tests/releases/build.sh $(O)/releases
	$(Q)V=1 ZHURNAL_RELEASES=$(abspath $(O)/releases) tests/run $(B) tests/releases/upgrade.py \
	    tests/releases/mixed_portals.py

# What CI has no time for. It must pass before a release, and needs root.
.PHONY: test-release
NEEDED += $(call goal,test-release,lint fuzz)
test-release: deps
	+$(Q)CI=true tests/run-steps lint $(LONG_STEPS) 'VARIANT=release bench-small' test-upgrade test-district tsan \
	    'fuzz SECONDS=10' sim-plants

# Takes long: LIVES random runs of the simulated cluster, then KILLS kills and CUTS power cuts of real nodes. SEED=n
# sets the first seed; without it, each campaign uses new ones. Before them come
# FAULTS random faults in the views, and every bit of a list of free pages.
LIVES ?= 20000
KILLS ?= 100
READS ?= 100000
CUTS ?= 1000
FAULTS ?= 10000
.PHONY: campaign campaign-backups campaign-honest campaign-edits campaign-scrub campaign-views campaign-life
campaign: campaign-events campaign-backups campaign-honest campaign-edits campaign-scrub campaign-views campaign-life $(B)/tests/node/test_simulation $(B)/tests/journal/test_scan $(B)/tests/storage/test_free_list all $(TOOLS) $(PRELOADS)
	$(Q)ZHURNAL_FREE_STEP=1 $(B)/tests/storage/test_free_list
	$(Q)seed=$(or $(SEED),$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')); \
	    echo "make campaign SEED=$$seed LIVES=$(LIVES)"; \
	    ZHURNAL_VIEWS_SEED=$$seed ZHURNAL_VIEWS_FAULTS=$(FAULTS) $(B)/tests/journal/test_scan && \
	    ZHURNAL_SIM_FIRST=$$seed ZHURNAL_SIM_LIVES=$(LIVES) $(B)/tests/node/test_simulation
	$(Q)$(WITH_BUILD) ZHURNAL_KILLS=$(KILLS) tests/process/test_kills.sh
	$(Q)V=1 SECONDS_EACH=$$((600 + 10 * $(CUTS))) ZHURNAL_CUTS=$(CUTS) tests/run $(B) tests/process/test_power_cut.py
	$(Q)V=1 SECONDS_EACH=3600 ZHURNAL_READS=$(READS) ZHURNAL_SEED=$(or $(SEED),$$$$) tests/run $(B) tests/process/test_partitions.py

# LIVES honest lives with recoveries and restores, in which no witness may say "changed".
campaign-honest: $(B)/tests/cli/test_honest_lives
	$(Q)seed=$(or $(SEED),$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')); \
	    echo "make campaign-honest SEED=$$seed LIVES=$(LIVES)"; \
	    ZHURNAL_HONEST_FIRST=$$seed ZHURNAL_HONEST_LIVES=$(LIVES) $<

# Random lives of the backups of one machine.
$(B)/tests/node/test_backup_lives: | $(B)/zhurnalctl
campaign-backups: $(B)/tests/node/test_backup_lives
	$(Q)seed=$(or $(SEED),$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')); \
	    echo "make campaign-backups SEED=$$seed LIVES=$(LIVES)"; \
	    $(WITH_BUILD) ZHURNAL_BACKUP_FIRST=$$seed ZHURNAL_BACKUP_LIVES=$$(($(LIVES) / 10 + 1)) $<

# Lives with acts of erasure, and SCRUBS kills and power cuts of a real node while it scrubs its log.
SCRUBS ?= 200
campaign-scrub: $(B)/tests/node/test_erasure_lives all $(TOOLS) $(PRELOADS)
	$(Q)seed=$(or $(SEED),$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')); \
	    echo "make campaign-scrub SEED=$$seed LIVES=$(LIVES) SCRUBS=$(SCRUBS)"; \
	    ZHURNAL_SIM_FIRST=$$seed ZHURNAL_SIM_LIVES=$$(($(LIVES) / 10 + 40)) $< && \
	    V=1 SECONDS_EACH=$$((600 + 10 * $(SCRUBS))) ZHURNAL_SEED=$$seed ZHURNAL_CUTS=$(SCRUBS) \
	    tests/run $(B) tests/process/test_scrub_cuts.py

# Power cuts under flushed and unflushed views: on a simulated disk, and VIEW_CUTS of real nodes.
VIEW_CUTS ?= 500
campaign-views: $(B)/tests/storage/test_views_power all $(TOOLS) $(PRELOADS)
	$(Q)seed=$(or $(SEED),$$(od -An -N3 -tu4 /dev/urandom | tr -d ' ')); \
	    echo "make campaign-views SEED=$$seed VIEW_CUTS=$(VIEW_CUTS)"; \
	    ZHURNAL_VIEWS_SEED=$$seed ZHURNAL_VIEWS_LIVES=$$(($(VIEW_CUTS) / 5 + 20)) $< && \
	    V=1 SECONDS_EACH=$$((600 + 5 * $(VIEW_CUTS))) ZHURNAL_SEED=$$seed ZHURNAL_CUTS=$(VIEW_CUTS) \
	    tests/run $(B) tests/process/test_views_power.py

# A district of real processes lives through ROUNDS rounds. Each has every kind of step, and lasts up to three years.
ROUNDS ?= 10
campaign-life: all $(PRELOADS)
	$(Q)seed=$(or $(SEED),$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')); \
	    echo "make campaign-life SEED=$$seed ROUNDS=$(ROUNDS)"; \
	    V=1 SECONDS_EACH=$$((900 * $(ROUNDS))) ZHURNAL_SEED=$$seed ZHURNAL_ROUNDS=$(ROUNDS) \
	    tests/run $(B) tests/process/test_long_life.py

# Schools that record random events of all kinds, with absurd values; and others that do so after their pages were signed.
# Then schools of many shapes, whose lessons are compared with a model.
SCHOOLS ?= 1000
.PHONY: campaign-events
campaign-events: $(B)/tests/journal/test_random_events $(B)/tests/journal/test_signed_pages $(B)/tests/journal/test_reports_updates \
    $(B)/tests/journal/test_timetable_random $(B)/tests/journal/test_days_random
	$(Q)seed=$(or $(SEED),$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')); \
	    echo "make campaign-events SEED=$$seed SCHOOLS=$(SCHOOLS)"; \
	    for test in $^; do ZHURNAL_SEED=$$seed ZHURNAL_SCHOOLS=$(SCHOOLS) $$test || exit 1; done

# Random edits of a log, a backup and an archive: each must be found, or be harmless.
EDITS ?= 100000
campaign-edits: $(B)/tests/cli/test_edits
	$(Q)seed=$(or $(SEED),$$(od -An -N4 -tu4 /dev/urandom | tr -d ' ')); \
	    echo "make campaign-edits SEED=$$seed EDITS=$(EDITS)"; ZHURNAL_SEED=$$seed ZHURNAL_EDITS=$(EDITS) $<

# Puts known bugs back, one at a time, and counts the lives until the simulation finds each.
.PHONY: sim-plants
sim-plants: deps-test
	$(Q)tests/plants/run.py

# Removes the conditions of rights and locks from journal/events/, one at a time. OPTIONS=--help lists the options.
# The tests are those that name the reason of a refusal. Random tests, and those that compare recorded sizes or texts, are
# left out: they would notice a change, but not say which promise is broken. So are the slow walks through reads.
NOT_OF_RULES := %_random.c $(patsubst %,tests/journal/test_%.c,limit docs every_event ended_rights totals erased_log corrected)
RULE_SOURCES := $(filter-out $(NOT_OF_RULES),$(shell grep -l RULE_ $(wildcard tests/journal/test_*.c) /dev/null))
SWITCHED     := $(patsubst journal/events/%.c,$(B)/plants/%.o,$(wildcard journal/events/*.c))
RULE_TESTS   := $(RULE_SOURCES:tests/journal/%.c=$(B)/plants/%)
$(SWITCHED): $(B)/plants/%.o: $(B)/journal/events/%.o tests/plants/conditions.py tests/plants/switch.h
	@mkdir -p $(@D)
	$(Q)tests/plants/conditions.py journal/events/$*.c >$(@:.o=.c)
	$(Q)$(CC) $(ALL_CFLAGS) -w -c -o $@ $(@:.o=.c)
# These objects stand before the archive, so the linker takes no rule from there.
$(RULE_TESTS): $(B)/plants/%: $(B)/tests/journal/%.o $(SWITCHED) $(B)/tests/plants/switch.o $(CHOOSER) $(B)/libtests.a \
    $(call archives,$(USES_journal))
	$(Q)$(CC) $(ALL_LDFLAGS) $(TEST_LINKER) -Wl,--wrap=_cmocka_run_group_tests -o $@ $^ $(LIBS) $(TEST_LIBS)
$(B)/tests/plants/switch.o: | deps-test
.PHONY: rule-plants
rule-plants: $(RULE_TESTS)
	$(Q)python3 -B tests/plants/remove_conditions.py $(OPTIONS) $^

ifeq ($(VARIANT),tsan)
$(PROGRAMS) $(TESTS) $(TOOLS) $(BENCH): $(B)/tests/process/tsan_maps.o $(B)/tests/process/tsan_close.o
# These are not instrumented, for speed. The sanitizer sees the bytes of a checksum when they are copied or written, and
# the test school is made on one thread.
$(B)/storage/disk/crc32c.o $(SCHOOL): ALL_CFLAGS += -fno-sanitize=thread
LDFLAGS_tsan += -Wl,--wrap=mdb_env_open
endif
tsan: export ZHURNAL_BACKUP_LIVES ?= 2
tsan: export SECONDS_EACH ?= 3600
THREAD_SCRIPTS = $(shell sed -n 's|^[a-z]|tests/&|p' tests/runner/threads.txt)
tsan:
	$(Q)$(MAKE) --no-print-directory VARIANT=tsan test TIERS='quick system long' \
	    LEFT_OUT='$(filter-out %.c $(THREAD_SCRIPTS),$(call tests_in,*/test_*))'
asan coverage:
	$(Q)$(MAKE) --no-print-directory VARIANT=$@ test TIERS='quick system long' LEFT_OUT=tests/browser/%

# ---- fuzzing: clang's libFuzzer, so the project is built once more. Corpora are kept in $(O)/fuzz ----
FUZZERS := $(patsubst %.c,$(B)/%,$(wildcard tests/fuzz/fuzz_*.c))
SECONDS ?= 60
$(FUZZERS): $(B)/%: $(B)/%.o $(B)/libtests.a $(call archives,cli portal documents $(USES_node))
	$(Q)$(CC) $(ALL_LDFLAGS) $(LDFLAGS_$(@F)) -o $@ $^ $(LIBS) $(TEST_LIBS)
# A node without TLS: the target itself says who calls.
LDFLAGS_fuzz_server := -Wl,--wrap=rpc_server_create,--wrap=http2_connection_identity,--wrap=peers_is_member,--wrap=_exit
.PHONY: fuzz fuzzers
fuzzers: $(FUZZERS)
fuzz: deps-test deps-fuzz $(O)/fuzz/corpus
	$(Q)$(MAKE) --no-print-directory VARIANT=fuzz CC=clang W=-w DEPS=none fuzzers
	$(Q)tests/fuzz/run $(O)/fuzz $(SECONDS) $(FUZZERS:$(B)/%=$(O)/fuzz/%)
$(O)/fuzz/corpus: tests/fuzz/seeds.py | all $(TOOLS) deps-test
	$(Q)$(WITH_BUILD) /usr/bin/python3 $< $@
	@touch $@

# ---- npm packages: buf for lint, grpc-js for tests/interop; installed into $(O) in the locked versions ----
define install_npm
$(call say,NPM,$(@D))
@mkdir -p $(@D) && cp $^ $(@D)
$(Q)cd $(@D) && npm ci --ignore-scripts --no-audit --no-fund --loglevel=error
@touch $@
endef
$(NPM): tests/interop/package.json tests/interop/package-lock.json | deps-node
	$(install_npm)
# The tests that need these packages are skipped without them, and the others still run.
try-npm: | deps
	$(Q)$(MAKE) --no-print-directory $(NPM) || echo "npm could not install its packages, so the tests that need them are skipped" >&2

# ---- demo and benchmarks ----
demo: $(B)/forge
run: $(B)/backdate $(B)/mail_folder $(B)/past_clock.so
demo run: all $(B)/school_day
	$(Q)$(WITH_BUILD) exec tests/demo/$@.sh

# pictures: those in docs/ru/pictures, from the school of make run.
# first-pages: how long each role's first page takes in a browser; with VARIANT=release.
.PHONY: pictures first-pages
pictures first-pages: all $(TOOLS) $(PRELOADS) try-npm
	$(Q)$(WITH_BUILD) NODE_PATH=$(abspath $(O)/npm/node_modules) tests/browser/run.sh $@

# Measures the release build, and etcd and PostgreSQL beside it, in ROUNDS rounds. ONLY="PART..." measures parts of the
# report, which is in $(O)/bench/report.md.
ROUNDS ?= 10
.PHONY: bench-here
bench:
	$(Q)$(MAKE) --no-print-directory VARIANT=release bench-here
.PHONY: bench-programs
bench-programs: all $(TOOLS) $(BENCH) $(B)/bench_insert $(B)/zhurnald-without-tree $(B)/zhurnald-without-record \
                $(B)/own_clock.so
bench-here: bench-programs
	$(Q)$(WITH_BUILD) exec /usr/bin/python3 -B tests/bench/bench.py $(O)/bench $(ROUNDS) $(ONLY)
# All runs of the worst hour, and the nodes that lack a part. They are so small that they only show what still works.
.PHONY: bench-small
bench-small: bench-programs deps-test
	$(Q)$(WITH_BUILD) ZHURNAL_PEAK_SCHOOLS=2 ZHURNAL_PEAK_FIRST_DAY=20261221 ZHURNAL_PEAK_SECONDS=2 ZHURNAL_PEAK_TABS=200 \
	    ZHURNAL_PEAK_WATCHES=150 exec /usr/bin/python3 -B tests/bench/bench.py $(O)/bench-small 1 peak trees record

# Measures a year's instructions, writes, a rebuild and a catch-up beside the last release, which is built from the git history.
LAST_FORMAT := $(lastword $(sort $(patsubst tests/releases/format-%,%,$(wildcard tests/releases/format-*))))
LAST_RELEASE = $(O)/releases/$(file <tests/releases/format-$(LAST_FORMAT)/commit)
NEEDED += $(call goal,bench-release-here,callgrind)
# callgrind counts inside ledger_apply(), so the linker must not put that function into main().
COUNTABLE := %/replay_year.o: ALL_CFLAGS += -fno-lto
$(eval $(COUNTABLE))
.PHONY: bench-release bench-release-here
bench-release:
	$(Q)$(MAKE) --no-print-directory VARIANT=release bench-release-here
bench-release-here: all $(TOOLS) $(B)/replay_year
	$(Q)tests/releases/build.sh $(O)/releases release $(LAST_FORMAT)
	$(Q)MAKEFLAGS= make -C $(LAST_RELEASE) DEPS=none VARIANT=release O=build W=-w --eval='$(COUNTABLE)' \
	    build/release/replay_year >/dev/null
	$(Q)/usr/bin/python3 -B tests/bench/instructions.py $(B)/replay_year $(LAST_RELEASE)/build/release/replay_year
	$(Q)$(WITH_BUILD) exec /usr/bin/python3 -B tests/bench/against_release.py $(O)/bench $(ROUNDS) \
	    $(LAST_RELEASE)/build/release

# Counts the instructions of three reads, in this tree and at COMMIT. An earlier tree has no rule for counted_reads.c,
# so there the file takes the place of office.c, which is linked in the same way.
NEEDED += $(call goal,bench-reads,callgrind)
.PHONY: bench-reads
bench-reads: OTHER = $(O)/commits/$(or $(COMMIT),$(error Say with which commit to compare: add COMMIT=HASH))
bench-reads: $(B)/counted_reads
	$(Q)mkdir -p $(OTHER) && git archive $(COMMIT) | tar -x -C $(OTHER)
	$(Q)cp tests/bench/counted_reads.c $(OTHER)/tests/bench/office.c
	$(Q)MAKEFLAGS= make -C $(OTHER) DEPS=none VARIANT=$(VARIANT) O=build W=-w build/$(VARIANT)/bench_office >/dev/null
	$(Q)/usr/bin/python3 -B tests/bench/read_instructions.py $(B)/counted_reads $(OTHER)/build/$(VARIANT)/bench_office

# Counts needless elections beside the last release, or beside the programs in the directory BESIDE. Packets are lost
# for LOSS_SECONDS.
LOSS_SECONDS ?= 600
.PHONY: bench-elections bench-elections-here
bench-elections:
	$(Q)$(MAKE) --no-print-directory VARIANT=release bench-elections-here
bench-elections-here: all deps-test
	$(Q)$(if $(BESIDE),true,tests/releases/build.sh $(O)/releases release $(LAST_FORMAT))
	$(Q)exec /usr/bin/python3 -B tests/bench/elections.py $(LOSS_SECONDS) $(B) $(or $(BESIDE),$(LAST_RELEASE)/build/release)

# Failovers and saves on slow disks, beside the last release or the build in BESIDE.
.PHONY: bench-slow-disks bench-slow-disks-here
bench-slow-disks:
	$(Q)$(MAKE) --no-print-directory VARIANT=release bench-slow-disks-here
bench-slow-disks-here: all $(PRELOADS) deps-test
	$(Q)$(if $(BESIDE),true,tests/releases/build.sh $(O)/releases release $(LAST_FORMAT))
	$(Q)$(WITH_BUILD) exec /usr/bin/python3 -B tests/bench/slow_flushes.py $(ROUNDS) $(B) \
	    $(or $(BESIDE),$(LAST_RELEASE)/build/release)
