/* GetDiary: what a pupil and the family read. */
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <stdio.h>

#define DIARY VIEWS_CALL(get_diary, reads_get_diary)

static Zhurnal__V1__GetDiaryRequest diary_of(uint64_t pupil)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = pupil;
    request.from_day = MONDAY;
    request.to_day = MONDAY + 6;
    return request;
}

static const Zhurnal__V1__GetDiaryResponse *read_diary(struct rules_fixture *f, uint64_t pupil)
{
    Zhurnal__V1__GetDiaryRequest request = diary_of(pupil);
    return views_read_as(f, HEAD, ROLE(HEAD), DIARY, &request);
}

static struct school_draft *begin_lesson(struct rules_fixture *f)
{
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

/* R02, R17, R19: marks, absences and comments of this pupil alone, under their subject. */
static void test_shows_this_pupil_alone(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin_lesson(f);
    rules_add_mark(draft, ANNA, 5);
    rules_add_mark(draft, VERA, 3);
    views_call_roll(draft, BORIS);
    Zhurnal__V1__CommentAdded *comment = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
    comment->pupil = ANNA;
    comment->lesson = LESSON;
    comment->text_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Молодец");
    assert_int_equal(rules_end(f), 0);

    const Zhurnal__V1__GetDiaryResponse *anna = read_diary(f, ANNA);
    assert_string_equal(anna->name, "Алиева");
    assert_string_equal(anna->class_name, "5А");
    assert_int_equal(anna->n_lessons, 1);
    assert_string_equal(anna->lessons[0]->subject_name, "Математика");
    const Zhurnal__V1__PageLesson *lesson = anna->lessons[0]->lesson;
    assert_string_equal(lesson->topic, "Проценты");
    assert_int_equal(lesson->n_marks, 1);
    assert_int_equal(lesson->marks[0]->mark->number, 5);
    assert_true(lesson->attendance_taken);
    assert_int_equal(lesson->n_attendance, 0);
    assert_string_equal(lesson->comments[0]->text, "Молодец");

    lesson = read_diary(f, BORIS)->lessons[0]->lesson;
    assert_int_equal(lesson->n_marks, 0);
    assert_int_equal(lesson->n_attendance, 1);
    assert_int_equal(lesson->n_comments, 0);
}

/* R16: homework stands where it was given and on the day for which it is due, whether or not a
 * lesson is recorded there yet; and only with those for whom it is. */
static void test_shows_homework_where_it_is_due(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin_lesson(f);
    rules_set_homework(draft, "№ 412", 0);
    rules_set_homework(draft, "№ 420", VERA);
    assert_int_equal(rules_end(f), 0);

    const Zhurnal__V1__GetDiaryResponse *diary = read_diary(f, ANNA);
    assert_int_equal(diary->n_lessons, 2);
    assert_int_equal(diary->lessons[0]->lesson->n_homework, 1);
    assert_int_equal(diary->lessons[0]->n_due, 0);
    assert_int_equal(diary->lessons[1]->lesson->day, WEDNESDAY);
    assert_int_equal(diary->lessons[1]->lesson->lesson, 0);
    assert_int_equal(diary->lessons[1]->n_due, 1);
    assert_string_equal(diary->lessons[1]->due[0]->text, "№ 412");
    assert_int_equal(read_diary(f, VERA)->lessons[1]->n_due, 2);

    rules_hold_lesson(f, LESSON + 1, WEDNESDAY, 1);
    diary = read_diary(f, ANNA);
    assert_int_equal(diary->n_lessons, 2);
    assert_int_equal(diary->lessons[1]->lesson->lesson, LESSON + 1);
    assert_int_equal(diary->lessons[1]->n_due, 1);
}

/* R43: a pupil whose enrolment is dated back was not called at roll calls recorded before it, until
 * the roll call is said anew. */
static void test_does_not_claim_that_a_latecomer_was_there(void **state)
{
    struct rules_fixture *f = *state;
    enum { NEW_PUPIL = 44 };
    struct school_draft *draft = begin_lesson(f);
    views_call_roll(draft, BORIS);
    assert_int_equal(rules_end(f), 0);
    const struct rules_event roll_call = rules_event(f, draft_last_event(draft));
    draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = NEW_PUPIL;
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = NEW_PUPIL;
    enrolled->class_id = CLASS;
    enrolled->order_number = draft_text(draft, "80 от 23.11.2026");
    assert_int_equal(rules_end_at(f, TUESDAY, AT(9, 0)), 0);

    assert_true(read_diary(f, ANNA)->lessons[0]->lesson->attendance_taken);
    assert_false(read_diary(f, NEW_PUPIL)->lessons[0]->lesson->attendance_taken);
    draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    views_call_roll(draft, BORIS);
    rules_replace(draft, &roll_call, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_OTHER);
    assert_int_equal(rules_end(f), 0);
    assert_true(read_diary(f, NEW_PUPIL)->lessons[0]->lesson->attendance_taken);
}

static void test_says_when_a_week_was_signed(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), TUESDAY);
    Zhurnal__V1__DiaryAcknowledged *signed_by_guardian =
        DRAFT_ADD(draft, diary_acknowledged, DIARY_ACKNOWLEDGED);
    signed_by_guardian->pupil = ANNA;
    assert_int_equal(rules_end_at(f, TUESDAY, AT(19, 5)), 0);

    const Zhurnal__V1__GetDiaryResponse *diary = read_diary(f, ANNA);
    assert_int_equal(diary->n_acknowledged_weeks, 1);
    assert_int_equal(diary->acknowledged_weeks[0], MONDAY);
    assert_int_equal(diary->n_acknowledged_at_ms, 1);
    assert_int_equal(diary->acknowledged_at_ms[0], f->ledger.clock_ms);
}

static void test_is_of_a_pupil(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    const struct reading_call *call = VIEWS_CALL(get_diary, reads_get_diary);
    request.pupil = 999;
    assert_int_equal(views_try_as(f, HEAD, 0, call, &request), STATUS_NOT_FOUND);
    request.pupil = GUARDIAN;
    assert_int_equal(views_try_as(f, HEAD, 0, call, &request), STATUS_NOT_FOUND);
}

/* ANNA's diary and the page, as a client gets them. */
static size_t pack_both(struct rules_fixture *f, uint8_t *out, size_t room)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = PAGE;
    request.from_day = MONDAY;
    request.to_day = WEDNESDAY;
    const ProtobufCMessage *diary = &read_diary(f, ANNA)->base;
    assert_true(protobuf_c_message_get_packed_size(diary) <= room);
    size_t size = protobuf_c_message_pack(diary, out);
    const ProtobufCMessage *page =
        views_read_as(f, HEAD, ROLE(HEAD), VIEWS_CALL(get_page, reads_get_page), &request);
    assert_true(protobuf_c_message_get_packed_size(page) <= room - size);
    return size + protobuf_c_message_pack(page, out + size);
}

/* R03: page and diary come from one log. With all tables made anew they are the same, byte for
 * byte. */
static void test_fresh_tables_give_the_same_page_and_diary(void **state)
{
    struct rules_fixture *f = *state;
    uint8_t first[4096];
    uint8_t second[sizeof first];
    struct school_draft *draft = begin_lesson(f);
    rules_add_mark(draft, ANNA, 5);
    views_call_roll(draft, BORIS);
    rules_set_homework(draft, "№ 412", 0);
    assert_int_equal(rules_end(f), 0);
    size_t size = pack_both(f, first, sizeof first);
    journal_close(&f->journal, false);
    assert_int_equal(ledger_open_journal(&f->ledger, &f->journal, "again"), 0);
    assert_int_equal(ledger_apply(&f->ledger, &f->journal, f->ledger.last, 1), STATUS_OK);
    assert_int_equal(pack_both(f, second, sizeof second), size);
    assert_memory_equal(first, second, size);
}

/* The printed diary takes its text by this level, so a paper of a release keeps its hash. */
static void test_says_the_level_of_its_index(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetDiaryRequest request = diary_of(ANNA);
    request.with_hours = true;
    rules_raise_level(f, 9);
    rules_hold_lesson(f, LESSON, MONDAY, 2);
    const uint64_t printed = read_diary(f, ANNA)->index;
    rules_raise_level(f, 10);
    rules_hold_lesson(f, LESSON + 1, MONDAY, 3);
    const struct {
        uint64_t as_of;
        uint32_t level, hours;
    } cases[] = {{printed, 9, 1}, {read_diary(f, ANNA)->index, 10, 2}, {0, 10, 2}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        request.as_of_index = cases[i].as_of;
        const Zhurnal__V1__GetDiaryResponse *diary =
            views_read_as(f, HEAD, ROLE(HEAD), DIARY, &request);
        assert_int_equal(diary->level, cases[i].level);
        assert_int_equal(diary->n_hours, cases[i].hours);
        assert_int_equal(diary->hours[0]->slot, 2);
        assert_int_equal(diary->hours[0]->line, 1);
    }
    assert_int_equal(read_diary(f, ANNA)->n_hours, 0);
}

/* The homework that the hour of this Monday has got from cancelled lessons, as "a;b;". */
static const char *carried_to(struct rules_fixture *f, uint64_t pupil, uint32_t day, size_t hour)
{
    static char text[128];
    const char *first = NULL;
    /* It makes no difference whether the cancelled lessons are among the days that are asked for.
     */
    const uint32_t starts[] = {day, MONDAY};
    for (size_t k = 0; k < 2; k++) {
        Zhurnal__V1__GetDiaryRequest request = diary_of(pupil);
        request.with_hours = true;
        request.from_day = starts[k];
        request.to_day = day;
        const Zhurnal__V1__GetDiaryResponse *diary = views_read_as(f, HEAD, 0, DIARY, &request);
        const Zhurnal__V1__DiaryHour *at = diary->hours[diary->n_hours - 2 + hour];
        char *out = text + k * sizeof text / 2;
        out[0] = '\0';
        for (size_t i = 0; i < at->n_carried; i++) {
            snprintf(out + strlen(out), sizeof text / 2 - strlen(out), "%s;", at->carried[i]->text);
        }
        assert_false(at->n_carried > 0 && at->homework_awaited);
        first = first != NULL ? first : out;
        assert_string_equal(first, out);
    }
    return first;
}

/* The page has two lessons each Monday. */
static void test_carries_homework_to_the_next_lesson_that_takes_place(void **state)
{
    enum { SECOND = 20261130, THIRD = 20261207, FOURTH = 20261214, FIFTH = 20261221 };
#define CANCEL   "{'lesson_cancelled': {'page': 130, 'slot': %d}}"
#define HOMEWORK "{'homework_set': {'lesson': 1000, 'text': '%s', 'due_day': %d}}"
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 2);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    STORY(f, TEACHER, MONDAY, HOMEWORK "," HOMEWORK, "a", SECOND, "b", THIRD);
    STORY(f, TEACHER, MONDAY,
        "{'homework_set': {'lesson': 1000, 'text_part': 1, 'pupils': [41], 'due_day': %d}}",
        SECOND);
    STORY(f, DEPUTY, SECOND, CANCEL, 1);
    assert_string_equal(carried_to(f, BORIS, THIRD, 0), "");
    STORY(f, DEPUTY, SECOND, CANCEL, 2);
    assert_string_equal(carried_to(f, BORIS, THIRD, 0), "a;");
    assert_string_equal(carried_to(f, ANNA, THIRD, 0), "a;Текст;");
    assert_string_equal(carried_to(f, BORIS, THIRD, 1), "");
    STORY(f, DEPUTY, THIRD, CANCEL, 1);
    assert_string_equal(carried_to(f, BORIS, THIRD, 0), "");
    assert_string_equal(carried_to(f, BORIS, THIRD, 1), "a;");
    STORY(f, DEPUTY, THIRD, CANCEL, 2);
    assert_string_equal(carried_to(f, BORIS, FOURTH, 0), "a;b;");
    assert_string_equal(carried_to(f, BORIS, FIFTH, 0), "");
}

static bool is_homework_awaited(struct rules_fixture *f, uint64_t pupil, uint32_t day)
{
    Zhurnal__V1__GetDiaryRequest request = diary_of(pupil);
    request.with_hours = true;
    request.from_day = request.to_day = day;
    const Zhurnal__V1__GetDiaryResponse *diary = views_read_as(f, HEAD, 0, DIARY, &request);
    return diary->hours[0]->homework_awaited;
}

static void test_homework_for_some_tells_the_others_nothing(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, SET_UP_DAY, 2);
    rules_set_homework(begin_lesson(f), "№ 420", VERA);
    assert_int_equal(rules_end(f), 0);
    assert_true(is_homework_awaited(f, ANNA, MONDAY + 7));

    rules_set_homework(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), "№ 412", 0);
    assert_int_equal(rules_end(f), 0);
    assert_false(is_homework_awaited(f, ANNA, MONDAY + 7));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(test_shows_this_pupil_alone, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            test_shows_homework_where_it_is_due, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            test_does_not_claim_that_a_latecomer_was_there, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            test_says_when_a_week_was_signed, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            test_says_the_level_of_its_index, rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(test_carries_homework_to_the_next_lesson_that_takes_place,
            rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            test_homework_for_some_tells_the_others_nothing, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(test_is_of_a_pupil, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            test_fresh_tables_give_the_same_page_and_diary, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
