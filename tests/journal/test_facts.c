/* Rows that stay in memory between entries: nobody can tell whether they do. And the days of a
 * page, which stand in rows of ten. */
#include "journal/facts/days.h"
#include "journal/journal.h"
#include "journal/rules/event_table.h"
#include "proto/short_names.h"
#include "tests/lib/ledger.h"
#include "tests/lib/test.h"

#include <string.h>

enum { CHANGED = 200, PERSONS = 400, LIMIT = 1 << 20 };

struct fixture {
    struct ledger ledger;
    struct journal journal;
    struct txn txn;
    struct arena rows; /* Of all entries. */
    struct row_cache row_cache;
    struct arena entry; /* Of one. */
    struct facts facts;
};

static void open_facts(struct fixture *f)
{
    arena_reset(&f->rows);
    row_cache_deinit(&f->row_cache);
    arena_init(&f->rows, SIZE_MAX);
    row_cache_init(&f->row_cache);
    facts_init_validator(&f->facts, f->journal.facts, &f->rows, &f->row_cache);
}

static int set_up(void **state)
{
    static struct fixture f;
    ledger_open(&f.ledger);
    (void)ledger_open_journal(&f.ledger, &f.journal, "views");
    txn_begin_write(&f.txn, &f.journal.views.env);
    arena_init(&f.entry, LIMIT);
    open_facts(&f);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    txn_abort(&f->txn);
    row_cache_deinit(&f->row_cache);
    arena_reset(&f->rows);
    arena_reset(&f->entry);
    journal_close(&f->journal, false);
    ledger_close(&f->ledger);
    return 0;
}

static void next_entry(struct fixture *f)
{
    arena_reset(&f->entry);
    facts_next(&f->facts, &f->txn, &f->entry, LEDGER_SCHOOL);
}

static bool add(struct fixture *f, const struct fact *fact)
{
    struct fact_rows rows;
    event_table_rows(f->facts.school, fact, &rows);
    return facts_add(&f->facts, fact, &rows, false);
}

static void retire(struct fixture *f, const struct fact *fact)
{
    struct fact_rows rows;
    event_table_rows(f->facts.school, fact, &rows);
    facts_retire(&f->facts, fact, &rows, 100, 1);
}

static bool add_person(struct fixture *f, uint64_t person, uint64_t index)
{
    struct fact fact;
    memset(&fact, 0, sizeof fact);
    fact.kind = KIND(PERSON_REGISTERED);
    fact.index = index;
    fact.person.person = person;
    return add(f, &fact);
}

static size_t count_of(struct fixture *f, uint64_t person)
{
    return facts_with_history(&f->facts, ROW_PERSON, person, 0).count;
}

/* An entry like any other: reads some rows, and changes some. */
static size_t memory_of_entry(struct fixture *f)
{
    next_entry(f);
    for (uint64_t person = 1; person <= PERSONS; person++) {
        (void)count_of(f, person);
    }
    for (uint64_t person = 1; person <= CHANGED; person++) {
        assert_true(add_person(f, person, 2));
    }
    size_t used = f->entry.used;
    facts_undo(&f->facts);
    return used;
}

static void an_entry_takes_the_same_memory_whatever_is_there(void **state)
{
    struct fixture *f = *state;
    next_entry(f);
    for (uint64_t person = 1; person <= CHANGED; person++) {
        assert_true(add_person(f, person, 1));
    }
    facts_write(&f->facts);
    size_t all_there = memory_of_entry(f);
    size_t some_there = memory_of_entry(f);
    open_facts(f);
    size_t none_there = memory_of_entry(f);
    assert_true(none_there > PERSONS * sizeof(uint64_t));
    assert_int_equal(all_there, none_there);
    assert_int_equal(some_there, none_there);
}

static void an_entry_that_was_refused_leaves_nothing(void **state)
{
    struct fixture *f = *state;
    next_entry(f);
    assert_true(add_person(f, 1, 1));
    facts_write(&f->facts);
    next_entry(f);
    assert_true(add_person(f, 1, 2));
    assert_true(add_person(f, 2, 2));
    assert_int_equal(count_of(f, 1), 2);
    facts_undo(&f->facts);
    next_entry(f);
    assert_int_equal(count_of(f, 1), 1);
    assert_int_equal(count_of(f, 2), 0);
    facts_write(&f->facts);
    open_facts(f);
    next_entry(f);
    assert_int_equal(count_of(f, 1), 1);
    assert_int_equal(count_of(f, 2), 0);
}

static void the_limit_of_an_entry_counts_rows_that_are_there(void **state)
{
    struct fixture *f = *state;
    next_entry(f);
    assert_int_equal(count_of(f, 1), 0);
    next_entry(f);
    f->entry.limit = 1;
    assert_int_equal(count_of(f, 1), 0);
    assert_int_equal(f->txn.status, STATUS_TOO_LARGE);
    assert_int_equal(f->entry.status, STATUS_TOO_LARGE);
    f->entry.limit = LIMIT;
}

enum { TEACHER = 7, ASSIGNMENTS = 5 };

static void add_assignment(struct fixture *f, uint64_t page)
{
    struct fact fact;
    memset(&fact, 0, sizeof fact);
    fact.kind = KIND(TEACHING_ASSIGNED);
    fact.index = page;
    fact.assignment.person = TEACHER;
    fact.assignment.of = page;
    assert_true(add(f, &fact));
}

/* 0: there is none. */
static uint64_t first_assignment(struct fixture *f)
{
    const struct fact *assignment =
        facts_first(&f->facts, ROW_PERSON, TEACHER, KIND(TEACHING_ASSIGNED));
    return assignment != NULL ? assignment->assignment.of : 0;
}

/* Ends with his row kept, and a new entry. Returns what an entry took that did not find it so. */
static size_t keep_teacher(struct fixture *f)
{
    next_entry(f);
    assert_true(add_person(f, TEACHER, 1));
    for (uint64_t page = 1; page <= ASSIGNMENTS; page++) {
        add_assignment(f, page);
    }
    facts_write(&f->facts);
    next_entry(f);
    assert_int_equal(first_assignment(f), 1);
    assert_int_equal(f->row_cache.count, 1);
    size_t used = f->entry.used;
    next_entry(f);
    return used;
}

static void a_row_that_was_unpacked_in_part_is_whole_for_who_asks_next(void **state)
{
    struct fixture *f = *state;
    size_t used = keep_teacher(f);
    assert_int_equal(first_assignment(f), 1);
    assert_int_equal(f->entry.used, used);
    const struct fact_list list = facts_with_history(&f->facts, ROW_PERSON, TEACHER, 0);
    assert_int_equal(list.count, 1 + ASSIGNMENTS);
    for (uint64_t page = 1; page <= ASSIGNMENTS; page++) {
        assert_int_equal(list.at[page].assignment.of, page);
    }
    next_entry(f);
    assert_null(facts_first(&f->facts, ROW_PERSON, TEACHER, KIND(ROLE_GRANTED)));
    assert_int_equal(f->txn.status, STATUS_OK);
}

static void the_first_fact_follows_each_change(void **state)
{
    struct fixture *f = *state;
    (void)keep_teacher(f);
    for (uint64_t page = 1; page <= ASSIGNMENTS; page++) {
        const struct fact *assignment =
            facts_first(&f->facts, ROW_PERSON, TEACHER, KIND(TEACHING_ASSIGNED));
        assert_int_equal(assignment->assignment.of, page);
        retire(f, assignment);
        assert_int_equal(first_assignment(f), page < ASSIGNMENTS ? page + 1 : 0);
        facts_write(&f->facts);
        next_entry(f);
        assert_int_equal(first_assignment(f), page < ASSIGNMENTS ? page + 1 : 0);
        next_entry(f);
    }
}

static void add_lesson(struct fixture *f, uint64_t page, uint32_t day)
{
    struct fact fact;
    memset(&fact, 0, sizeof fact);
    fact.kind = KIND(LESSON_HELD);
    fact.day = day;
    fact.lesson.lesson = (page << 32) + day;
    fact.lesson.page = page;
    assert_true(add(f, &fact));
}

static void move_lesson(struct fixture *f, uint64_t page, uint32_t day, uint32_t to_day)
{
    struct fact fact;
    memset(&fact, 0, sizeof fact);
    fact.kind = KIND(LESSON_MOVED);
    fact.day = day;
    fact.change.page = page;
    fact.change.to_day = to_day;
    assert_true(add(f, &fact));
}

static void assert_days(struct fixture *f, uint64_t page, uint32_t first, uint32_t last,
    const uint32_t *wanted, size_t count)
{
    struct days days;
    struct fact_list list;
    uint32_t day;
    size_t found = 0;
    days_open(&days, &f->facts, page, first, last);
    while (days_next(&days, &day, &list)) {
        assert_true(found < count);
        assert_int_equal(day, wanted[found++]);
        assert_int_equal(list.count, days_on(&f->facts, page, day).count);
    }
    days_close(&days);
    assert_int_equal(found, count);
}

#define ASSERT_DAYS(f, page, first, last, ...)                                     \
    do {                                                                           \
        static const uint32_t wanted[] = {__VA_ARGS__};                            \
        assert_days(f, page, first, last, wanted, sizeof wanted / sizeof *wanted); \
    } while (0)

static void a_page_is_read_day_by_day(void **state)
{
    enum { BEFORE = 1, PAGE = 2, AFTER = 3, NONE = 4 };
    struct fixture *f = *state;
    next_entry(f);
    add_lesson(f, PAGE, 20261119);
    add_lesson(f, PAGE, 20261110);
    add_lesson(f, PAGE, 20270111);
    add_lesson(f, PAGE, 20270111);
    move_lesson(f, PAGE, 20261113, 20261112); /* Within ten days, */
    move_lesson(f, PAGE, 20261119, 20261124); /* and from one row to another. */
    add_lesson(f, PAGE, 20261122);
    add_lesson(f, BEFORE, 20261116);
    add_lesson(f, BEFORE, 20261201);
    add_lesson(f, BEFORE, 20270112);
    add_lesson(f, AFTER, 20260901);
    add_lesson(f, AFTER, 20261202);
    facts_write(&f->facts);

    next_entry(f);
    assert_int_equal(days_on(&f->facts, PAGE, 20261119).count, 2);
    assert_int_equal(days_on(&f->facts, PAGE, 20270111).count, 2);
    assert_int_equal(days_on(&f->facts, PAGE, 20261111).count, 0);
    ASSERT_DAYS(f, PAGE, 0, UINT32_MAX, 20261110, 20261112, 20261113, 20261119, 20261122, 20261124,
        20270111);
    ASSERT_DAYS(f, PAGE, 20261112, 20261119, 20261112, 20261113, 20261119);
    ASSERT_DAYS(f, PAGE, 20261119, 20261123, 20261119, 20261122);
    ASSERT_DAYS(f, PAGE, 20261120, 20270110, 20261122, 20261124);
    ASSERT_DAYS(f, BEFORE, 20261101, 20270131, 20261116, 20261201, 20270112);
    ASSERT_DAYS(f, AFTER, 20260902, 20270131, 20261202);
    assert_days(f, NONE, 0, UINT32_MAX, NULL, 0);
    assert_days(f, PAGE, 20261125, 20270110, NULL, 0);
}

static bool count_result(void *arg, const struct fact *fact)
{
    assert_int_equal(fact->mark.pupil, 5);
    ++*(size_t *)arg;
    return true;
}

static size_t results_on(struct fixture *f, uint64_t page, uint32_t day)
{
    size_t count = 0;
    assert_true(days_results(&f->facts, page, day, day, count_result, &count));
    return count;
}

static struct fact mark_of(uint64_t page, uint32_t day)
{
    struct fact mark;
    memset(&mark, 0, sizeof mark);
    mark.kind = KIND(MARK_SET);
    mark.day = day;
    mark.mark.pupil = 5;
    mark.mark.page = page;
    mark.mark.lesson = (page << 32) + day;
    return mark;
}

/* A final mark is judged by the marks before its entry. */
static void marks_count_when_their_entry_is_written(void **state)
{
    enum { PAGE = 2, OTHER = 3, DAY = 20261119 };
    struct fixture *f = *state;
    const struct fact mark = mark_of(PAGE, DAY);
    next_entry(f);
    add_lesson(f, PAGE, DAY);
    add_lesson(f, PAGE, DAY); /* Corrected: the same lesson. */
    facts_write(&f->facts);
    next_entry(f);
    assert_true(add(f, &mark));
    assert_int_equal(results_on(f, PAGE, DAY), 0);
    facts_write(&f->facts);
    assert_int_equal(results_on(f, PAGE, DAY), 1);
    assert_int_equal(results_on(f, PAGE, DAY + 1), 0);
    assert_int_equal(results_on(f, OTHER, DAY), 0);
}

/* Level 1 accepts it. It counts for its own day. */
static void a_mark_may_have_another_day_than_its_lesson(void **state)
{
    enum { PAGE = 2, DAY = 20261119 };
    struct fixture *f = *state;
    struct fact mark = mark_of(PAGE, DAY);
    mark.day = DAY + 1;
    mark.mark.other_day = true;
    next_entry(f);
    add_lesson(f, PAGE, DAY);
    assert_true(add(f, &mark));
    facts_write(&f->facts);
    assert_int_equal(results_on(f, PAGE, DAY), 0);
    assert_int_equal(results_on(f, PAGE, DAY + 1), 1);
    add_lesson(f, PAGE, DAY + 1);
    facts_write(&f->facts);
    assert_int_equal(results_on(f, PAGE, DAY + 1), 1);
}

/* Rows of classes stay in memory. Otherwise a node that starts anew would judge differently. */
static void an_entry_that_could_not_be_written_leaves_nothing(void **state)
{
    enum { CLASS = 7 };
    struct fixture *f = *state;
    struct fact formed;
    memset(&formed, 0, sizeof formed);
    formed.kind = KIND(CLASS_FORMED);
    formed.class_formed.class_id = CLASS;
    next_entry(f);
    assert_true(add(f, &formed));
    txn_fail(&f->txn, STATUS_TOO_LARGE);
    facts_write(&f->facts);
    facts_undo(&f->facts);
    f->txn.status = STATUS_OK; /* It is refused, and the transaction goes on. */
    next_entry(f);
    assert_int_equal(facts_with_history(&f->facts, ROW_CLASS, CLASS, 0).count, 0);
}

/* What is made from the marks of a page hears of each, also where the lesson was held elsewhere
 * first. */
static void a_kept_part_hears_of_each_mark(void **state)
{
    enum { BEFORE = 1, PAGE = 2, DAY = 20261119 };
    static const struct cache_key key = {.kind = CACHE_TALLIES, .id = PAGE};
    struct fixture *f = *state;
    struct cache_rows rows = {0};
    struct fact held;
    struct fact mark = mark_of(PAGE, DAY);
    memset(&held, 0, sizeof held);
    held.kind = KIND(LESSON_HELD);
    held.day = DAY;
    held.lesson.lesson = mark.mark.lesson;
    held.lesson.page = BEFORE;
    next_entry(f);
    assert_true(add(f, &held));
    held.lesson.page = PAGE;
    assert_true(add(f, &held));
    facts_write(&f->facts);

    assert_int_equal(txn_commit(&f->txn), STATUS_OK);
    txn_begin_write(&f->txn, &f->journal.views.env);
    next_entry(f);
    f->facts.table.rows = &rows;
    assert_int_equal(results_on(f, PAGE, DAY), 0);
    f->facts.table.rows = NULL;
    struct cache_reader reader = {.arena = &f->entry, .txn = txn_number(&f->txn) - 1};
    struct bytes part;
    cache_put(f->journal.cache, &key, reader.txn, &rows, bytes_of("none", 4));
    assert_true(cache_find(f->journal.cache, &key, &reader, &part));
    assert_true(add(f, &mark));
    facts_write(&f->facts);
    reader.txn++; /* Who begins to read after the commit. */
    assert_false(cache_find(f->journal.cache, &key, &reader, &part));
}

/* The limit of the entry is reached at the last moment, when its rows are packed. */
static void an_entry_without_memory_to_be_written_leaves_nothing(void **state)
{
    struct fixture *f = *state;
    next_entry(f);
    assert_true(add_person(f, 1, 1));
    f->entry.limit = f->entry.used;
    facts_write(&f->facts);
    assert_int_equal(f->txn.status, STATUS_TOO_LARGE);
    facts_undo(&f->facts);
    f->txn.status = STATUS_OK;
    f->entry.limit = LIMIT;
    next_entry(f);
    assert_int_equal(count_of(f, 1), 0);
}

/* There are so many that some share a bucket. */
static void a_kept_row_follows_each_change(void **state)
{
    enum { PUPILS = 2000, MOVES = 3 };
    struct fixture *f = *state;
    struct fact moved;
    fact_clear(&moved);
    moved.kind = KIND(PUPIL_MOVED);
    for (size_t i = 0; i < (size_t)PUPILS * MOVES; i++) {
        moved.move.pupil = 1 + i % PUPILS;
        next_entry(f);
        assert_true(add(f, &moved));
        facts_write(&f->facts);
        next_entry(f);
        assert_int_equal(
            facts_with_history(&f->facts, ROW_PUPIL, moved.move.pupil, 0).count, 1 + i / PUPILS);
    }
}

/* The indexes of what the loop gives, as digits. It gives the same backwards. */
static uint64_t given(struct fact_list list, uint64_t as_of, uint16_t kind, uint16_t other)
{
    const struct facts facts = {.as_of = as_of};
    uint64_t digits = 0, backwards = 0, place = 1;
    FOR_EACH_FACT_IN (fact, &facts, list, kind, other) {
        digits = digits * 10 + fact->index;
    }
    FOR_EACH_FACT_BACKWARDS_IN (fact, &facts, list, kind, other) {
        backwards += fact->index * place;
        place *= 10;
    }
    assert_int_equal(backwards, digits);
    return digits;
}

static void a_loop_gives_the_facts_in_force_and_the_blocks_of_now(void **state)
{
    static const struct fact row[] = {{.index = 1, .kind = KIND(MARK_SET), .gone_index = 3},
        {.index = 2, .kind = KIND(NOTE_ADDED)}, {.index = 3, .kind = KIND(MARK_SET)},
        {.index = 4, .kind = KIND(TEXTS_BLOCKED), .gone_index = 8},
        {.index = 5, .kind = KIND(TEXTS_BLOCKED)}, {.index = 6, .kind = KIND(SUBSCRIPTION_SET)},
        {.index = 7, .kind = KIND(SUBSCRIPTION_ENDED)}};
    const struct fact_list list = {row, sizeof row / sizeof *row};
    (void)state;
    assert_int_equal(given(list, 0, KIND(MARK_SET), KIND(WORK_SET)), 3);
    assert_int_equal(given(list, 0, KIND(MARK_SET), KIND(NOTE_ADDED)), 23);
    assert_int_equal(given(list, 2, KIND(MARK_SET), KIND(NOTE_ADDED)), 12);
    assert_int_equal(given(list, 0, ANY_KIND, ANY_KIND), 23567);
    assert_int_equal(given(list, 1, ANY_KIND, ANY_KIND), 1567);
    assert_int_equal(given(list, 4, ANY_KIND, ANY_KIND), 23567);
    assert_int_equal(given((struct fact_list){0}, 0, ANY_KIND, ANY_KIND), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(an_entry_takes_the_same_memory_whatever_is_there),
        TEST_WITH_FIXTURE(an_entry_that_was_refused_leaves_nothing),
        TEST_WITH_FIXTURE(the_limit_of_an_entry_counts_rows_that_are_there),
        TEST_WITH_FIXTURE(a_row_that_was_unpacked_in_part_is_whole_for_who_asks_next),
        TEST_WITH_FIXTURE(the_first_fact_follows_each_change),
        TEST_WITH_FIXTURE(a_page_is_read_day_by_day),
        TEST_WITH_FIXTURE(marks_count_when_their_entry_is_written),
        TEST_WITH_FIXTURE(a_mark_may_have_another_day_than_its_lesson),
        TEST_WITH_FIXTURE(an_entry_that_could_not_be_written_leaves_nothing),
        TEST_WITH_FIXTURE(a_kept_part_hears_of_each_mark),
        TEST_WITH_FIXTURE(an_entry_without_memory_to_be_written_leaves_nothing),
        TEST_WITH_FIXTURE(a_kept_row_follows_each_change),
        cmocka_unit_test(a_loop_gives_the_facts_in_force_and_the_blocks_of_now),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
