/* Merges of pupils with random histories: classes, groups, leaving and returning, marks and
 * absences. What each id had before is the model for what the merged pupil has. */
#include "base/civil_day.h"
#include "journal/facts/people.h"
#include "tests/lib/environment.h"
#include "tests/lib/random.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    SEEDS = 15,
    IDS = 3,
    FIRST_ID = 51,
    FIRST_DAY = 20261109,
    DAYS = 15,
    GROUP = 140,
    PAGES = 3
};

static const int pages[PAGES] = {PAGE, 132, 133}; /* Of CLASS, of OTHER_CLASS, and of GROUP. */

static uint32_t day_of(int n)
{
    return civil_day_add(FIRST_DAY, n);
}

/* ---- a history ---- */

/* The rules refuse what does not fit. */
static void move_somehow(
    struct rules_fixture *f, struct random_stream *random, int id, uint32_t day)
{
    int here = CLASS + (int)random_below(random, 2);
    switch (random_below(random, 8)) {
    case 0:
    case 1:
    case 2:
        (void)story_try(f, DEPUTY, day, STORY_ENROL, id, here);
        break;
    case 3:
        (void)story_try(f, DEPUTY, day, "{'pupil_left': {'pupil': %d, 'class_id': %d}}", id, here);
        break;
    case 4:
        (void)story_try(f, DEPUTY, day,
            "{'pupil_moved': {'pupil': %d, 'from_class': %d, 'to_class': %d}}", id, here,
            CLASS + OTHER_CLASS - here);
        break;
    case 5:
        (void)story_try(f, DEPUTY, day, "{'group_joined': {'pupil': %d, 'group': 140}}", id);
        break;
    case 6:
        (void)story_try(f, DEPUTY, day, "{'group_left': {'pupil': %d, 'group': 140}}", id);
        break;
    default:
        break;
    }
}

/* Returns the mean of all marks that were given, in hundredths. */
static uint32_t live(struct rules_fixture *f, struct random_stream *random)
{
    uint32_t sum = 0;
    uint32_t count = 0;
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, DEPUTY, SET_UP_DAY,
        STORY_PERSON "," STORY_PERSON "," STORY_PERSON
                     ", {'group_formed': {'group': 140, 'year': 100}},"
                     "{'page_opened': {'page': 132, 'class_id': 111, 'subject': 120, 'year': 100}},"
                     "{'page_opened': {'page': 133, 'group': 140, 'subject': 120, 'year': 100}},"
                     "{'teaching_assigned': {'teacher': 21, 'page': 132}}, {'teaching_assigned': "
                     "{'teacher': 21, 'page': 133}}",
        FIRST_ID, FIRST_ID + 1, FIRST_ID + 2);
    for (int n = 0; n < DAYS; n++) {
        int lesson = LESSON + n;
        STORY(f, TEACHER, day_of(n), STORY_LESSON, lesson, pages[random_below(random, PAGES)], 1);
        for (int id = FIRST_ID; id < FIRST_ID + IDS; id++) {
            int number = 2 + (int)random_below(random, 4);
            move_somehow(f, random, id, day_of(n));
            if (story_try(f, TEACHER, day_of(n), STORY_MARK, id, lesson, number) == 0) {
                sum += (uint32_t)number;
                count++;
            }
        }
    }
    return count > 0 ? (100 * sum + count / 2) / count : 0;
}

/* ---- where somebody is ---- */

struct places {
    uint64_t class_id[DAYS + 1];
    bool in_group[DAYS + 1];
};

static struct places places_of(struct rules_fixture *f, uint64_t pupil)
{
    struct places places;
    struct txn txn;
    struct facts facts;
    memset(&places, 0, sizeof places);
    arena_reset(&f->arena);
    txn_begin_read(&txn, &f->journal.views.env);
    facts_init(&facts, &txn, f->journal.facts, &f->arena, LEDGER_SCHOOL);
    for (int n = 0; n <= DAYS; n++) {
        const struct fact *enrolled = people_enrolment(&facts, pupil, day_of(n));
        places.class_id[n] = enrolled != NULL ? enrolled->move.to : 0;
        places.in_group[n] = people_in_group(&facts, GROUP, pupil, day_of(n)) != NULL;
    }
    txn_abort(&txn);
    return places;
}

static struct rules_event merge_and_check(
    struct rules_fixture *f, int person, int dropped, unsigned seed)
{
    const struct places own = places_of(f, (uint64_t)person);
    const struct places other = places_of(f, (uint64_t)dropped);
    const struct rules_event merge = STORY(f, SECRETARY, MONDAY, STORY_MERGE, person, dropped);
    const struct places both = places_of(f, (uint64_t)person);
    for (int n = 0; n <= DAYS; n++) {
        uint64_t class_id = own.class_id[n] != 0 ? own.class_id[n] : other.class_id[n];
        bool in_group = own.in_group[n] || (other.in_group[n] && other.class_id[n] == class_id);
        if (both.class_id[n] != class_id || (class_id != 0 && both.in_group[n] != in_group)) {
            fail_msg("seed %u: %d and %d are elsewhere on day %d", seed, person, dropped, n);
        }
    }
    return merge;
}

/* All pages, and a report. The caller frees it. */
static char *read_all(struct rules_fixture *f)
{
    const struct report_call marks = {
        .name = "marks", .arguments = {{"from", FIRST_DAY}, {"to", MONDAY}}};
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    assert_non_null(out);
    for (size_t i = 0; i < PAGES; i++) {
        (void)fprintf(out, "%s\n", story_page(f, (uint64_t)pages[i], 0));
    }
    (void)fputs(report_run(f, &marks), out);
    assert_int_equal(fclose(out), 0);
    return text;
}

/* A node that applies the log in other batches has other rows in memory, and the same verdicts. */
static void check_rebuild(struct rules_fixture *f)
{
    enum { BATCH = 37 };
    struct journal again;
    (void)ledger_open_journal(&f->ledger, &again, "again");
    assert_int_equal(ledger_apply(&f->ledger, &again, f->ledger.last, BATCH), STATUS_OK);
    assert_memory_equal(again.now.digest, f->journal.now.digest, sizeof again.now.digest);
    journal_close(&again, false);
}

static void check_seed(struct rules_fixture *f, unsigned seed)
{
    struct random_stream random = {seed};
    uint32_t mean = live(f, &random);
    char *before = read_all(f);
    bool is_chain = random_below(&random, 2) == 0;
    const struct rules_event first = merge_and_check(f, FIRST_ID + is_chain, FIRST_ID + 2, seed);
    const struct rules_event second = merge_and_check(f, FIRST_ID, FIRST_ID + 1, seed);
    const char *shown = mean != 0 ? strchr(story_diary(f, HEAD, FIRST_ID), '=') : "= 0";
    if (shown == NULL || strtoul(shown + 1, NULL, 10) != mean) {
        fail_msg("seed %u: the mean is not %u", seed, (unsigned)mean);
    }
    free(read_all(f)); /* The tables of reports see the merges too. */
    assert_int_equal(story_void(f, HEAD, MONDAY, seed % 2 == 0 ? first : second), 0);
    assert_int_equal(story_void(f, HEAD, MONDAY, seed % 2 == 0 ? second : first), 0);
    char *after = read_all(f);
    assert_string_equal(after, before);
    free(after);
    free(before);
    check_rebuild(f);
}

/* ZHURNAL_SEEDS asks for more histories. */
static void a_merge_keeps_all_days_and_marks_and_its_void_undoes_it(void **state)
{
    unsigned seeds = (unsigned)from_environment("ZHURNAL_SEEDS", SEEDS);
    for (unsigned seed = 1; seed <= seeds; seed++) {
        assert_int_equal(rules_set_up(state), 0);
        check_seed(*state, seed);
        assert_int_equal(rules_tear_down(state), 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_merge_keeps_all_days_and_marks_and_its_void_undoes_it),
    };
    return cmocka_run_group_tests_name("journal/merge/random", tests, NULL, NULL);
}
