#include "tests/plants/switch.h"

#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { NOTED_MAX = 1 << 14 };

static bool is_noting;
static uint32_t removed;
/* Two numbers may share a place. They are then printed more than once, which does no harm. */
static uint32_t noted[NOTED_MAX];
static const struct CMUnitTest *next_case;

/* The priority lets it run before the constructors of SWITCH_ROLES. */
__attribute__((constructor(101))) static void read_switch(void)
{
    const char *number = getenv("ZHURNAL_WITHOUT"); // NOLINT(concurrency-mt-unsafe): before main()
    is_noting = number == NULL;
    removed = is_noting ? 0 : (uint32_t)strtoul(number, NULL, 10);
}

bool switch_is_off(uint32_t number)
{
    return number == removed;
}

bool switch_note(uint32_t number, bool without, bool value)
{
    if (is_noting && value != without && noted[number % NOTED_MAX] != number) {
        noted[number % NOTED_MAX] = number;
        (void)dprintf(1, "\n@decides %u\n", number);
    }
    return value;
}

static bool is_wanted(uint32_t number, const struct facts *facts, const struct fact *fact,
    const uint16_t *kinds, size_t count)
{
    struct fact in_force = *fact;
    in_force.gone_index = 0;
    return facts_is_wanted(facts, &in_force, kinds, count) &&
        SWITCH(number, true, facts_in_force(facts, fact));
}

bool switch_step(uint32_t number, const struct facts *facts, const struct fact **at,
    const struct fact *end, const uint16_t *kinds, size_t count)
{
    while (*at != end && !is_wanted(number, facts, *at, kinds, count)) {
        (*at)++;
    }
    return *at != end;
}

bool switch_step_back(uint32_t number, const struct facts *facts, const struct fact **at,
    const struct fact *first, const uint16_t *kinds, size_t count)
{
    while (*at != first) {
        if (is_wanted(number, facts, --*at, kinds, count)) {
            return true;
        }
    }
    return false;
}

static void begin_notes(const char *name)
{
    memset(noted, 0, sizeof noted);
    (void)dprintf(1, "\n@case %ld %s\n", (long)clock(), name);
}

static int begin_case(void **state)
{
    const struct CMUnitTest *test = next_case++;
    begin_notes(test->name);
    return test->setup_func != NULL ? test->setup_func(state) : 0;
}

/* The linker's option --wrap gives these two functions their names. */
// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)
__typeof__(_cmocka_run_group_tests) __real__cmocka_run_group_tests, __wrap__cmocka_run_group_tests;

int __wrap__cmocka_run_group_tests(const char *group, const struct CMUnitTest *const tests,
    const size_t count, CMFixtureFunction set_up, CMFixtureFunction tear_down)
{
    if (!is_noting) {
        return __real__cmocka_run_group_tests(group, tests, count, set_up, tear_down);
    }
    struct CMUnitTest *noting = calloc(count, sizeof *noting);
    assert_non_null(noting);
    for (size_t i = 0; i < count; i++) {
        noting[i] = tests[i];
        noting[i].setup_func = begin_case;
    }
    next_case = tests;
    begin_notes("*");
    const int failed = __real__cmocka_run_group_tests(group, noting, count, set_up, tear_down);
    begin_notes("*");
    free(noting);
    return failed;
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp,readability-identifier-naming)
