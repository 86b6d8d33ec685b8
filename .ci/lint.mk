# The part of the Makefile that checks the sources. C files are checked only if they or their headers have changed.
.PHONY: format lint lint-quick layers lint-format lint-c lint-cppcheck lint-proto lint-scripts lint-man lint-site

FORMATTED = $(call below,$(LAYERS) tests,[ch])
LINTED  = $(patsubst %.c,$(O)/lint/%.ok,$(filter %.c,$(FORMATTED)))

format: deps-lint
	$(Q)clang-format -i $(FORMATTED)

# -k: a failed check does not stop the others.
lint: deps deps-lint deps-test
	$(Q)$(MAKE) --no-print-directory -k lint-quick lint-cppcheck lint-c

# All that needs no compiler.
lint-quick: layers lint-format lint-proto lint-scripts lint-man lint-site

lint-format: deps-lint
	$(Q)clang-format --dry-run --Werror $(FORMATTED)

lint-c: deps-lint deps-test $(PB_C) $(REPORTS) $(KINDS)
	$(Q)$(MAKE) --no-print-directory -k --output-sync=target DEPS=none $(LINTED)

# It takes a pointer out of a struct that was passed by value (struct fact_list) for one into the struct. And
# SOURCE_ADD() compares each item with NULL, so in reads/ and model/ it believes that any item may be NULL.
lint-cppcheck: deps-lint
	$(Q)cppcheck --quiet --std=c11 --error-exitcode=1 --enable=warning,portability,performance \
	    --inline-suppr --suppress=missingIncludeSystem --suppress=returnDanglingLifetime -I. \
	    '--suppress=nullPointerRedundantCheck:journal/reads/*' '--suppress=nullPointerRedundantCheck:journal/model/*' \
	    --include=/usr/include/$$($(CC) -print-multiarch)/sys/queue.h $(filter-out tests/%,$(LINTED:$(O)/lint/%.ok=%.c))

# The contract of the newest release has all that the older ones had.
RELEASED = $(shell ls -v tests/releases/format-*/contract.binpb | tail -n 1)
lint-proto: $(NPM) deps-lint
	$(Q)$(O)/npm/node_modules/.bin/buf lint proto --path proto/zhurnal
	$(Q)$(O)/npm/node_modules/.bin/buf breaking proto --against $(RELEASED)

LINT_NPM := $(O)/lint/npm
$(LINT_NPM)/installed: .ci/package.json .ci/package-lock.json | deps-node
	$(install_npm)
# It is not in $(GEN)/web, whose files the portal serves.
API_TYPES := $(GEN)/contract.d.ts
$(API_TYPES): .ci/api-types.cjs $(wildcard proto/zhurnal/v1/*.proto) $(LINT_NPM)/installed
	@mkdir -p $(@D)
	$(Q)NODE_PATH=$(LINT_NPM)/node_modules node $< $(filter %.proto,$^) >$@
lint-scripts: $(LINT_NPM)/installed $(WEB_MADE) $(API_TYPES) deps-lint
	$(Q).ci/lint-scripts $(LINT_NPM) $(GEN)/web $(CLIENT_TYPES) $(API_TYPES)

lint-man: deps-lint
	$(Q)mandoc -Tlint -Wwarning $(call below,docs,[18])

lint-site: deps-docs
	$(Q)deploy/site/make-site $(O)/lint/site

# banned.h is left out here, because it could hide a missing include. gcc's analyzer finds most at -Og. Neither
# analyzer checks tests: they do not know that a failed cmocka assertion ends the function.
$(O)/lint/%.ok: %.c .clang-tidy Makefile .ci/lint.mk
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
