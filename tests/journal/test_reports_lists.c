/* The calls, the reports and the rules must agree who is on a page. Pupils come, leave, change
 * groups and get plans at random. The table on_page, which the code of the calls fills, is compared
 * with people_on_page() for each day. Every third school raises its feature level on the way, and
 * is exported. */
#include "journal/facts/people.h"
#include "proto/short_names.h"
#include "tests/lib/random.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <sqlite3.h>
#include <stdio.h>

enum {
    GROUP = 2000,
    GROUP_PAGE,
    OWN_PAGE,
    THIRD_PAGE,
    MONTH = 20261000,
    DAYS = 30,
    STEPS = 60,
    SEEDS = 60,
    RARE_SEED = 92, /* A pupil joins a group on his last day in school, and returns later. */
};

static const uint64_t pupils[] = {ANNA, BORIS, VERA};
static const uint64_t pages[] = {PAGE, OTHER_PAGE, GROUP_PAGE, OWN_PAGE, THIRD_PAGE};

/* The page of a group, one of a single pupil, and one of the other class. */
static void open_pages(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    rules_form_group(draft, GROUP, GROUP_PAGE);
    Zhurnal__V1__PageOpened *page = rules_open_page(draft, OWN_PAGE, 0, SUBJECT);
    page->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
    page->pupil = ANNA;
    (void)rules_open_page(draft, THIRD_PAGE, OTHER_CLASS, SUBJECT);
    assert_int_equal(rules_end(f), 0);
}

/* ---- what happens ---- */

static void add_movement(struct school_draft *draft, struct random_stream *random, uint64_t pupil)
{
    uint64_t from = CLASS + random_below(random, 2);
    if (random_below(random, 3) == 0) {
        Zhurnal__V1__PupilMoved *moved = DRAFT_ADD(draft, pupil_moved, PUPIL_MOVED);
        moved->pupil = pupil;
        moved->from_class = from;
        moved->to_class = CLASS + OTHER_CLASS - from;
    } else if (random_below(random, 2) == 0) {
        Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
        left->pupil = pupil;
        left->class_id = from;
    } else {
        Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
        enrolled->pupil = pupil;
        enrolled->class_id = from;
    }
}

static void add_change(struct school_draft *draft, struct random_stream *random, uint64_t pupil)
{
    unsigned kind = random_below(random, 7);
    if (kind < 2) {
        Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
        joined->group = GROUP;
        joined->pupil = pupil;
    } else if (kind == 2) {
        Zhurnal__V1__GroupLeft *left = DRAFT_ADD(draft, group_left, GROUP_LEFT);
        left->group = GROUP;
        left->pupil = pupil;
    } else if (kind == 3) {
        Zhurnal__V1__IndividualPlanSet *set =
            DRAFT_ADD(draft, individual_plan_set, INDIVIDUAL_PLAN_SET);
        set->pupil = pupil;
        set->subject = SUBJECT;
        set->from_day = MONTH + 1 + random_below(random, DAYS - 4);
        set->to_day = random_below(random, 4) == 0 ? 0 : set->from_day + random_below(random, 5);
    } else {
        add_movement(draft, random, pupil);
    }
}

/* An event that may be said again: the same random numbers make the same event. */
struct said {
    struct rules_event event;
    struct random_stream random;
    uint64_t pupil;
    uint32_t day;
};

static void correct(struct rules_fixture *f, struct said *said)
{
    struct random_stream random = said->random;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), said->day);
    add_change(draft, &random, said->pupil);
    rules_replace(draft, &said->event, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    if (rules_end(f) == 0) {
        said->event = rules_event(f, 1);
    }
}

/* The judge refuses some of it. What it accepts is voided or corrected now and then. */
static unsigned change(struct rules_fixture *f, struct random_stream *random)
{
    struct rules_event last = {.number = 0};
    struct said said = {.day = 0};
    unsigned accepted = 0;
    for (unsigned i = 0; i < STEPS; i++) {
        uint32_t day = MONTH + 1 + (i * DAYS / STEPS + random_below(random, 6)) % DAYS;
        if (said.day != 0 && random_below(random, 6) == 0) {
            correct(f, &said);
            continue;
        }
        struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
        if (last.number != 0 && random_below(random, 6) == 0) {
            rules_void(draft, &last, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
            last.number = 0;
            (void)rules_end(f);
            continue;
        }
        uint64_t pupil = pupils[random_below(random, 3)];
        const struct random_stream before = *random;
        add_change(draft, random, pupil);
        if (rules_end(f) == 0) {
            last = rules_event(f, 1);
            accepted++;
            if (random_below(random, 3) == 0) {
                said = (struct said){.event = last, .random = before, .pupil = pupil, .day = day};
            }
        }
    }
    return accepted;
}

/* ---- comparing ---- */

static int64_t ask(sqlite3_stmt *statement, uint64_t page, uint64_t pupil, uint32_t day)
{
    (void)sqlite3_bind_int64(statement, 1, (int64_t)page);
    (void)sqlite3_bind_int64(statement, 2, (int64_t)pupil);
    (void)sqlite3_bind_int64(statement, 3, day);
    assert_int_equal(sqlite3_step(statement), SQLITE_ROW);
    int64_t count = sqlite3_column_int64(statement, 0);
    (void)sqlite3_reset(statement);
    return count;
}

static void print_facts(struct facts *facts, uint64_t pupil)
{
    const struct fact_list list = facts_with_history(facts, ROW_PUPIL, pupil, 0);
    for (const struct fact *fact = list.at; fact < list.at + list.count; fact++) {
        if (fact->gone_index == 0 && fact->kind != KIND(INDIVIDUAL_PLAN_SET)) {
            print_message("index %" PRIu64 ": kind %u, day %u, from %" PRIu64 " to %" PRIu64 "%s\n",
                fact->index, fact->kind, fact->day, fact->move.from, fact->move.to,
                fact->move.for_good ? ", for good" : "");
        }
    }
}

static void compare_days(
    struct facts *facts, sqlite3_stmt *statement, uint64_t page, uint64_t pupil)
{
    const struct fact *opened = facts_newest(facts, ROW_PAGE, page, KIND(PAGE_OPENED));
    for (uint32_t day = MONTH + 1; day <= MONTH + DAYS; day++) {
        bool is_there = people_on_page(facts, opened, pupil, day) != NULL;
        int64_t rows = ask(statement, page, pupil, day);
        if (rows != is_there) {
            print_facts(facts, pupil);
            fail_msg("page %" PRIu64 ", pupil %" PRIu64 ", %u: %" PRId64
                     " rows, and the rules say %d",
                page, pupil, day, rows, is_there);
        }
    }
}

static void compare(struct rules_fixture *f, sqlite3_stmt *statement)
{
    struct txn txn;
    struct facts facts;
    txn_begin_read(&txn, &f->journal.views.env);
    facts_init(&facts, &txn, f->journal.facts, &f->arena, LEDGER_SCHOOL);
    for (size_t i = 0; i < sizeof pages / sizeof *pages; i++) {
        for (size_t k = 0; k < sizeof pupils / sizeof *pupils; k++) {
            compare_days(&facts, statement, pages[i], pupils[k]);
        }
    }
    txn_abort(&txn);
}

static void reports_and_rules_agree_who_is_on_a_page(void **state)
{
    const struct report_call call = {
        .name = "movements", .arguments = {{"from", SET_UP_DAY}, {"to", MONDAY}}};
    (void)state;
    for (unsigned i = 0; i <= SEEDS; i++) {
        unsigned seed = i > 0 ? i : RARE_SEED;
        struct random_stream random = {.state = seed};
        print_message("seed %u\n", seed);
        void *school = NULL;
        char path[DIRECTORY_PATH_SIZE];
        sqlite3 *db;
        sqlite3_stmt *statement;
        (void)(seed % 3 == 0 ? rules_set_up_at_level_4 : rules_set_up)(&school);
        struct rules_fixture *f = school;
        open_pages(f);
        rules_wait_until(f, MONDAY, AT(9, 0));
        assert_in_range(change(f, &random), STEPS / 8, STEPS);
        if (seed % 3 == 0) {
            (void)report_run(f, &call); /* The next report finds its tables stale. */
            rules_raise_level(f, JOURNAL_LEVEL_MAX);
            (void)change(f, &random);
            report_check_export(f);
        }
        (void)report_run(f, &call); /* Fills the tables. */
        (void)snprintf(
            path, sizeof path, "%s/reports-%d", f->journal.views.path, (int)LEDGER_SCHOOL);
        assert_int_equal(sqlite3_open(path, &db), SQLITE_OK);
        assert_int_equal(
            sqlite3_prepare_v2(db,
                "SELECT count(*) FROM on_page WHERE page = ?1 AND pupil = ?2 AND ?3 >= from_day "
                "AND ?3 < until",
                -1, &statement, NULL),
            SQLITE_OK);
        compare(f, statement);
        (void)sqlite3_finalize(statement);
        (void)sqlite3_close(db);
        (void)rules_tear_down(&school);
    }
}

/* The move was on its way while level 9 was raised, so its leader stamped level 8. Level 9 has
 * judged it, and ends the groups of the former class. */
static void an_export_follows_the_level_that_has_validated_an_entry(void **state)
{
    struct rules_fixture *f = *state;
    open_pages(f);
    Zhurnal__V1__GroupJoined *joined =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY), group_joined, GROUP_JOINED);
    joined->group = GROUP;
    joined->pupil = ANNA;
    assert_int_equal(rules_end(f), 0);
    rules_raise_level(f, LEVEL_OF_PRESENCE);
    f->ledger.level = LEVEL_OF_LEAVERS;
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, MONDAY);
    report_check_export(f);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(reports_and_rules_agree_who_is_on_a_page),
        cmocka_unit_test_setup_teardown(an_export_follows_the_level_that_has_validated_an_entry,
            rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests_name("journal/reports/lists", tests, NULL, NULL);
}
