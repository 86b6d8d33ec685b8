/* Diaries of a week take what pupils have in common from the cache. They must say the same as those
 * that are read without it: as_of_index reads so. */
#include "proto/short_names.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <stdlib.h>

#define DIARY VIEWS_CALL(get_diary, reads_get_diary)

static const Zhurnal__V1__GetDiaryResponse *read_diary(
    struct rules_fixture *f, uint64_t pupil, uint64_t as_of)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = pupil;
    request.from_day = MONDAY;
    request.to_day = MONDAY + 6;
    request.as_of_index = as_of;
    return views_read_as(f, HEAD, ROLE(HEAD), DIARY, &request);
}

/* Each of the three reads twice: the first of all makes the sheet. */
static void assert_all_are_right(struct rules_fixture *f)
{
    for (uint64_t i = 0; i < 6; i++) {
        uint64_t pupil = ANNA + i % 3;
        const Zhurnal__V1__GetDiaryResponse *diary = read_diary(f, pupil, f->ledger.last);
        size_t size = zhurnal__v1__get_diary_response__get_packed_size(diary);
        uint8_t *wanted = malloc(size);
        uint8_t *found = malloc(size);
        assert_true(wanted != NULL && found != NULL);
        zhurnal__v1__get_diary_response__pack(diary, wanted);
        diary = read_diary(f, pupil, 0);
        assert_int_equal(zhurnal__v1__get_diary_response__get_packed_size(diary), size);
        zhurnal__v1__get_diary_response__pack(diary, found);
        assert_memory_equal(wanted, found, size);
        free(wanted);
        free(found);
    }
}

static struct school_draft *begin(struct rules_fixture *f)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

static void comment_on(struct school_draft *draft, uint64_t pupil, const char *text)
{
    Zhurnal__V1__CommentAdded *comment = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
    comment->pupil = pupil;
    comment->lesson = LESSON;
    comment->text_part = draft_part(draft, pupil, ZHURNAL__V1__BASIS__BASIS_SERVICE, text);
}

static void each_change_shows_at_once(void **state)
{
    struct rules_fixture *f = *state;
    assert_all_are_right(f);
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    assert_int_equal(read_diary(f, ANNA, 0)->n_lessons, 1);
    assert_all_are_right(f);

    rules_add_mark(begin(f), ANNA, 5);
    assert_int_equal(rules_end(f), 0);
    const struct rules_event mark = rules_event(f, 1);
    assert_int_equal(read_diary(f, ANNA, 0)->lessons[0]->lesson->marks[0]->mark->number, 5);
    assert_int_equal(read_diary(f, VERA, 0)->lessons[0]->lesson->n_marks, 0);
    assert_all_are_right(f);

    struct school_draft *draft = begin(f);
    rules_add_mark(draft, ANNA, 4);
    rules_replace(draft, &mark, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_diary(f, ANNA, 0)->lessons[0]->lesson->marks[0]->mark->number, 4);
    assert_all_are_right(f);

    views_call_roll(begin(f), BORIS);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_diary(f, BORIS, 0)->lessons[0]->lesson->n_attendance, 1);
    assert_all_are_right(f);

    rules_set_homework(begin(f), "№ 412", 0);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_diary(f, BORIS, 0)->n_lessons, 2);
    assert_all_are_right(f);

    rules_hold_lesson(f, LESSON + 1, WEDNESDAY, 1);
    assert_int_equal(read_diary(f, BORIS, 0)->lessons[1]->lesson->lesson, LESSON + 1);
    assert_all_are_right(f);
}

/* What concerns one pupil alone is read for him. */
static void texts_for_one_pupil_reach_him_alone(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    struct school_draft *draft = begin(f);
    rules_add_mark(draft, ANNA, 5);
    comment_on(draft, ANNA, "Молодец");
    rules_set_homework(draft, "№ 412", 0);
    rules_set_homework(draft, "№ 420", VERA);
    assert_int_equal(rules_end(f), 0);
    assert_all_are_right(f);
    assert_string_equal(read_diary(f, ANNA, 0)->lessons[0]->lesson->comments[0]->text, "Молодец");
    assert_int_equal(read_diary(f, VERA, 0)->lessons[0]->lesson->n_comments, 0);
    assert_int_equal(read_diary(f, VERA, 0)->lessons[1]->n_due, 2);
    assert_int_equal(read_diary(f, ANNA, 0)->lessons[1]->n_due, 1);
}

static void homework_by_name_does_not_say_who_else_got_it(void **state)
{
    struct rules_fixture *f = *state;
    uint64_t pupils[] = {VERA, ANNA};
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    struct school_draft *draft = begin(f);
    rules_set_homework(draft, "№ 420", VERA);
    draft->events[0]->homework_set->n_pupils = sizeof pupils / sizeof *pupils;
    draft->events[0]->homework_set->pupils = pupils;
    assert_int_equal(rules_end(f), 0);
    assert_all_are_right(f);
    const Zhurnal__V1__GetDiaryResponse *diary = read_diary(f, ANNA, 0);
    assert_int_equal(diary->lessons[0]->lesson->homework[0]->n_pupils, 1);
    assert_int_equal(diary->lessons[0]->lesson->homework[0]->pupils[0], ANNA);
    assert_int_equal(diary->lessons[1]->due[0]->n_pupils, 1);
}

static void homework_with_a_text_about_a_person_reaches_all(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    struct school_draft *draft = begin(f);
    Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    set->lesson = LESSON;
    set->due_day = WEDNESDAY;
    set->text_part = draft_part(draft, VERA, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Помочь Вере");
    assert_int_equal(rules_end(f), 0);
    assert_all_are_right(f);
    assert_string_equal(
        read_diary(f, ANNA, 0)->lessons[0]->lesson->homework[0]->text, "Помочь Вере");
}

/* Who began to read before an entry does not see it, whatever others have read since. */
static void an_old_reader_does_not_see_the_future(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    assert_int_equal(read_diary(f, ANNA, 0)->lessons[0]->lesson->n_marks, 0);

    struct txn views;
    struct log_reader log;
    txn_begin_read(&views, &f->journal.views.env);
    rules_add_mark(begin(f), ANNA, 5);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_diary(f, ANNA, 0)->lessons[0]->lesson->n_marks, 1);

    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    const ProtobufCMessage *reply = NULL;
    struct error err;
    request.school = LEDGER_SCHOOL;
    request.pupil = ANNA;
    request.from_day = MONDAY;
    request.to_day = MONDAY + 6;
    log_reader_open(&log, &f->ledger.log);
    const struct journal_reader reader = {.views = &views,
        .journal = &f->journal,
        .log = &log,
        .caller = &ledger_auditor,
        .now_ms = f->ledger.clock_ms};
    assert_int_equal(
        reading_answer(&reader, DIARY, &request.base, &f->arena, &reply, &err), STATUS_OK);
    reply = ledger_as_received(reply, &f->arena);
    assert_int_equal(
        ((const Zhurnal__V1__GetDiaryResponse *)reply)->lessons[0]->lesson->n_marks, 0);
    (void)log_reader_close(&log);
    txn_abort(&views);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(each_change_shows_at_once, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            texts_for_one_pupil_reach_him_alone, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            homework_by_name_does_not_say_who_else_got_it, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            homework_with_a_text_about_a_person_reaches_all, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            an_old_reader_does_not_see_the_future, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
