/* Schools of many shapes live three weeks, with random changes and undoing. All that shows a lesson
 * must agree with the model, and what was paid, printed or signed must stay as it was.
 *
 * ZHURNAL_SEED=n ZHURNAL_SCHOOLS=1 repeats a school. The quick tier asks for few schools by
 * ZHURNAL_SHAPES, because other tests read ZHURNAL_SCHOOLS too. The last lines say in how many
 * schools each check has failed. */
#include "tests/lib/environment.h"
#include "tests/lib/seeded/checks.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <inttypes.h>

enum { SCHOOLS = 200, CHANGES_A_DAY = 7, SUNDAY = MODEL_WEEK - 1 };

enum moment {
    MORNING = 1, /* The office has made its changes. */
    MIDDAY = 2,  /* Of one day in a week. */
    EVENING = 4,
    WEEKEND = 8,
    NEXT_WEEKEND = 16, /* With what was kept a week ago. */
    ANY_LATER = 32,    /* With what was kept after the first week. */
};

static const struct check {
    const char *name;
    unsigned moments;
    void (*of_model)(const struct seeded *, struct seeded_comparison *);
    void (*of_past)(const struct seeded *, const struct seeded_past *, struct seeded_comparison *);
} checks[] = {
    {"the school's timetable", MORNING, seeded_check_school, NULL},
    {"a class's timetable", MORNING, seeded_check_classes, NULL},
    {"a teacher's timetable", MORNING, seeded_check_teachers, NULL},
    {"the plans' topics", MORNING, seeded_check_topics, NULL},
    {"joined lessons", MORNING, seeded_check_joined, NULL},
    {"clashes and missing bells", MORNING, seeded_check_clashes, NULL},
    {"changes without a cause", MORNING, seeded_check_stale_changes, NULL},
    {"the diary", MORNING | WEEKEND, seeded_check_diaries, NULL},
    {"the calendar feed", MIDDAY, seeded_check_calendars, NULL},
    {"the printed diary", MIDDAY, seeded_check_printed_diaries, NULL},
    {"the digest's outlook", EVENING, seeded_check_outlooks, NULL},
    {"the digest's text", EVENING, seeded_check_digests, NULL},
    {"pay", WEEKEND, seeded_check_pay, NULL},
    {"substituted lessons", WEEKEND, seeded_check_substitutions, NULL},
    {"absences", WEEKEND, seeded_check_absences, NULL},
    {"gaps", MIDDAY, seeded_check_gaps, NULL},
    {"signatures", WEEKEND, seeded_check_signatures, NULL},
    {"past pay", NEXT_WEEKEND, NULL, seeded_check_past_pay},
    {"past weeks printed anew", NEXT_WEEKEND, NULL, seeded_check_printed_anew},
    {"old printouts", ANY_LATER, NULL, seeded_check_printed_as_then},
};

enum { CHECKS = sizeof checks / sizeof *checks };

struct life {
    struct seeded *school;
    struct seeded_past first_week, last_week;
    bool has_failed[CHECKS];
};

static void check_at(struct life *life, enum moment moment)
{
    const struct seeded *s = life->school;
    for (unsigned i = 0; i < CHECKS; i++) {
        struct seeded_comparison c = {0};
        if ((checks[i].moments & moment) == 0 || life->has_failed[i]) {
            continue;
        }
        if (checks[i].of_model != NULL) {
            checks[i].of_model(s, &c);
        } else {
            checks[i].of_past(s, moment == ANY_LATER ? &life->first_week : &life->last_week, &c);
        }
        life->has_failed[i] = !seeded_agree(&c);
        if (life->has_failed[i]) {
            print_message("ZHURNAL_SEED=%" PRIu64
                          ", day %u, minute %u: the lines above are of %s\n",
                s->seed, s->draw.today, s->minute, checks[i].name);
        }
    }
}

/* The past is rewritten only after it was compared, and before it is kept again. */
static void end_week(struct life *life)
{
    struct seeded *s = life->school;
    if (s->draw.today == SUNDAY) {
        seeded_sign(s);
        seeded_keep_past(s, &life->first_week);
    } else {
        check_at(life, NEXT_WEEKEND);
    }
    (void)seeded_rewrite_past(s);
    check_at(life, WEEKEND);
    if (s->draw.today < SEEDED_DAYS - 1) {
        seeded_keep_past(s, &life->last_week);
    } else {
        check_at(life, ANY_LATER);
    }
}

static void live_day(struct life *life, unsigned day)
{
    struct seeded *s = life->school;
    seeded_begin_day(s, day);
    for (unsigned i = 0; i < CHANGES_A_DAY; i++) {
        seeded_change(s);
    }
    if (draw_one_in(&s->draw, 3)) {
        struct seeded_comparison c = {0};
        seeded_end_conflict(s, &c);
        if (!seeded_agree(&c)) {
            fail_msg("ZHURNAL_SEED=%" PRIu64 ", day %u: a conflict has not ended", s->seed, day);
        }
    }
    check_at(life, MORNING);
    if (day % MODEL_WEEK == (s->seed + day / MODEL_WEEK) % s->draw.weekdays) {
        /* No bell rings at that minute, so the seconds that recording takes do not matter. */
        seeded_teach_until(s, 9 * 60 + 2 + 5 * random_below(&s->draw.random, 100));
        check_at(life, MIDDAY);
    }
    seeded_teach_until(s, SEEDED_DIGEST_HOUR * 60);
    check_at(life, EVENING);
    if (day % MODEL_WEEK == SUNDAY) {
        end_week(life);
    }
}

static void all_readers_agree_with_the_model(void **state)
{
    const uint64_t schools =
        from_environment("ZHURNAL_SCHOOLS", from_environment("ZHURNAL_SHAPES", SCHOOLS));
    unsigned failures[CHECKS] = {0};
    unsigned all = 0;
    (void)state;
    for (uint64_t i = 0; i < schools; i++) {
        struct life life = {.school = seeded_open(from_environment("ZHURNAL_SEED", 1) + i)};
        for (unsigned day = 0; day < SEEDED_DAYS; day++) {
            live_day(&life, day);
        }
        for (unsigned k = 0; k < CHECKS; k++) {
            failures[k] += life.has_failed[k];
        }
        seeded_free_past(&life.first_week);
        seeded_free_past(&life.last_week);
        seeded_close(life.school);
    }
    for (unsigned k = 0; k < CHECKS; k++) {
        all += failures[k];
        if (failures[k] > 0) {
            print_message("%u of %" PRIu64 " schools: %s\n", failures[k], schools, checks[k].name);
        }
    }
    assert_int_equal(all, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(all_readers_agree_with_the_model)};
    tmpdir_use_memory();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
