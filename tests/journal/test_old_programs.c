/* Programs and data of feature level 1 at the later levels. test_corrected.c has the verdicts of
 * their corrections. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <sqlite3.h>

#define REASON_SLIP ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP

static struct school_draft *begin(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), day);
}

static Zhurnal__V1__LessonHeld *add_lesson(struct school_draft *draft, uint64_t id, uint32_t slot)
{
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = id;
    held->page = PAGE;
    held->slot = slot;
    return held;
}

static Zhurnal__V1__EntryCorrected *correct_topic(
    struct school_draft *draft, const struct rules_event *lesson)
{
    Zhurnal__V1__EntryCorrected *corrected = DRAFT_ADD(draft, entry_corrected, ENTRY_CORRECTED);
    corrected->ref = rules_ref(draft, lesson);
    corrected->reason = REASON_SLIP;
    corrected->value_case = ZHURNAL__V1__ENTRY_CORRECTED__VALUE_TOPIC;
    corrected->topic = draft_text(draft, "Доли");
    return corrected;
}

static const Zhurnal__V1__GetPageResponse *read_page(struct rules_fixture *f, uint32_t from_day)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = PAGE;
    request.from_day = from_day;
    return views_read_as(f, DEPUTY, 0, VIEWS_CALL(get_page, reads_get_page), &request);
}

/* ---- EntryCorrected ---- */

/* The refusal says to have the level raised. */
static void a_correction_of_level_1_is_accepted_again_at_level_10(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    const struct rules_event lesson = rules_event(f, 1);
    for (uint32_t level = 2; level < LEVEL_OF_PROMISES; level++) {
        rules_raise_level(f, level);
        correct_topic(begin(f, MONDAY), &lesson);
        assert_int_equal(rules_end(f), RULE_KIND_UNKNOWN);
    }
    rules_raise_level(f, LEVEL_OF_PROMISES);
    correct_topic(begin(f, TUESDAY), &lesson); /* As at level 1, its own day does not matter. */
    assert_int_equal(rules_end(f), 0);
    assert_string_equal(read_page(f, 0)->lessons[0]->topic, "Доли");
    assert_int_equal(read_page(f, 0)->lessons[0]->day, MONDAY);
}

static void a_correction_needs_a_reference_and_a_value_and_stands_apart(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_PROMISES);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    const struct rules_event lesson = rules_event(f, 1);
    correct_topic(begin(f, MONDAY), &lesson)->ref = NULL;
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
    correct_topic(begin(f, MONDAY), &lesson)->value_case = 0;
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
    struct school_draft *draft = begin(f, MONDAY);
    correct_topic(draft, &lesson);
    rules_replace(draft, &lesson, REASON_SLIP);
    assert_int_equal(rules_end(f), RULE_NOT_REPLACED);
    draft = begin(f, MONDAY);
    correct_topic(draft, &lesson);
    rules_add_final(draft, ANNA, 4);
    assert_int_equal(rules_end(f), RULE_NOT_MIXED);
}

/* Level 1 left a roll call in pieces, one for each pupil that it corrected. */
static void a_roll_call_of_level_1_keeps_its_other_pupils(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    views_call_roll(begin(f, MONDAY), ANNA);
    assert_int_equal(rules_end(f), 0);
    for (uint64_t pupil = BORIS; pupil <= VERA; pupil++) {
        const struct rules_event roll = rules_event(f, 1);
        rules_raise_level(f, pupil == BORIS ? 1 : LEVEL_OF_PROMISES);
        struct school_draft *draft = begin(f, MONDAY);
        Zhurnal__V1__EntryCorrected *corrected = correct_topic(draft, &roll);
        corrected->value_case = ZHURNAL__V1__ENTRY_CORRECTED__VALUE_ATTENDANCE;
        corrected->attendance =
            draft_message(draft, &zhurnal__v1__attendance_exception__descriptor);
        corrected->attendance->pupil = pupil;
        corrected->attendance->code = ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
        assert_int_equal(rules_end(f), 0);
    }
    assert_int_equal(read_page(f, 0)->lessons[0]->n_attendance, 3);
}

/* ---- roles ---- */

static void grant(
    struct rules_fixture *f, uint64_t by, Zhurnal__V1__Role as, Zhurnal__V1__Role role)
{
    Zhurnal__V1__RoleGranted *granted =
        DRAFT_ADD(rules_begin(f, by, as, MONDAY), role_granted, ROLE_GRANTED);
    granted->person = GUARDIAN;
    granted->role = role;
    granted->class_id = role == ROLE(CLASS_TEACHER) ? CLASS : 0;
}

static int count_in_reports(struct rules_fixture *f, const char *sql)
{
    sqlite3 *db;
    sqlite3_stmt *statement;
    (void)report_run(f,
        &(struct report_call){
            .name = "corrections", .arguments = {{"from", MONDAY}, {"to", MONDAY}}});
    assert_int_equal(sqlite3_open(tmpdir_path(&f->ledger.dir, "views/reports-77"), &db), SQLITE_OK);
    assert_int_equal(sqlite3_prepare_v2(db, sql, -1, &statement, NULL), SQLITE_OK);
    assert_int_equal(sqlite3_step(statement), SQLITE_ROW);
    int count = sqlite3_column_int(statement, 0);
    sqlite3_finalize(statement);
    sqlite3_close(db);
    return count;
}

static void a_role_that_follows_from_events_is_granted_without_effect(void **state)
{
    static const Zhurnal__V1__Role roles[] = {
        ROLE(SUBJECT_TEACHER), ROLE(CLASS_TEACHER), ROLE(SUBSTITUTE), ROLE(PUPIL), ROLE(GUARDIAN)};
    struct rules_fixture *f = *state;
    rules_raise_level(f, LEVEL_OF_PROMISES - 1);
    grant(f, HEAD, ROLE(HEAD), ROLE(SUBJECT_TEACHER));
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), RULE_ROLE_FOLLOWS);
    rules_raise_level(f, LEVEL_OF_PROMISES);
    grant(f, DEPUTY, ROLE(DEPUTY), ROLE(SUBJECT_TEACHER));
    assert_int_equal(rules_end(f), RULE_ROLE_MAY_NOT);
    for (size_t i = 0; i < sizeof roles / sizeof *roles; i++) {
        grant(f, HEAD, ROLE(HEAD), roles[i]);
        assert_int_equal(rules_end(f), 0);
    }
    const struct rules_event granted = rules_event(f, 1);
    rules_void(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), &granted, REASON_SLIP);
    assert_int_equal(rules_end(f), RULE_EVENT_UNKNOWN); /* It left no fact. */
    add_lesson(rules_begin(f, GUARDIAN, ROLE(SUBJECT_TEACHER), MONDAY), LESSON, 1);
    assert_int_equal(rules_end(f), RULE_ROLE_NOT_HELD);
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    const Zhurnal__V1__GetAccessResponse *access =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_access, reads_get_access), &request);
    assert_int_equal(access->n_grants, 1);
    assert_int_equal(access->grants[0]->pupil, ANNA);
    assert_int_equal(count_in_reports(f, "SELECT count(*) FROM role_granted_all"), 3);
}

/* ---- numbers of lessons ---- */

static void assert_numbers(const Zhurnal__V1__GetPageResponse *page, uint32_t first, size_t count)
{
    assert_int_equal(page->n_lessons, count);
    for (size_t i = 0; i < count; i++) {
        assert_int_equal(page->lessons[i]->number, first + i);
    }
}

static void a_lesson_of_level_1_keeps_its_number(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin(f, MONDAY);
    add_lesson(draft, LESSON + 1, 3)->number = 77;
    add_lesson(draft, LESSON, 1)->number = 76;
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(9, 0)), 0);
    struct rules_event lesson = rules_event(f, 2);
    assert_numbers(read_page(f, 0), 76, 2);
    correct_topic(begin(f, MONDAY), &lesson);
    assert_int_equal(rules_end(f), 0);
    lesson = rules_event(f, 1);
    assert_numbers(read_page(f, 0), 76, 2);

    rules_raise_level(f, LEVEL_OF_PROMISES);
    draft = begin(f, MONDAY);
    add_lesson(draft, LESSON, 1);
    rules_replace(draft, &lesson, REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    lesson = rules_event(f, 1);
    correct_topic(begin(f, MONDAY), &lesson);
    assert_int_equal(rules_end(f), 0);
    add_lesson(begin(f, TUESDAY), LESSON + 2, 1)->number = 5; /* The page counts on. */
    assert_int_equal(rules_end(f), 0);
    assert_numbers(read_page(f, 0), 76, 3);
    assert_numbers(read_page(f, TUESDAY), 78, 1);

    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = ANNA;
    request.from_day = request.to_day = MONDAY;
    const Zhurnal__V1__GetDiaryResponse *diary =
        views_read_as(f, ANNA, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
    assert_int_equal(diary->lessons[0]->lesson->number, 76);
}

#define TEST(name) \
    cmocka_unit_test_setup_teardown(name, rules_set_up_whole_at_level_1, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_correction_of_level_1_is_accepted_again_at_level_10),
        TEST(a_correction_needs_a_reference_and_a_value_and_stands_apart),
        TEST(a_roll_call_of_level_1_keeps_its_other_pupils),
        TEST(a_role_that_follows_from_events_is_granted_without_effect),
        TEST(a_lesson_of_level_1_keeps_its_number),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
