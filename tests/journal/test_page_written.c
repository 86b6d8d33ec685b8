/* GetPage shows all that was written at a lesson. */
#include "proto/short_names.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

enum { WORK = LESSON + 1, NEW_PUPIL = 5000 };

static const Zhurnal__V1__GetPageResponse *read_page(struct rules_fixture *f)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = PAGE;
    request.from_day = request.to_day = MONDAY;
    return views_read_as(f, TEACHER, 0, VIEWS_CALL(get_page, reads_get_page), &request);
}

static struct school_draft *begin(struct rules_fixture *f)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
}

static void add_homework(struct school_draft *draft)
{
    Zhurnal__V1__HomeworkSet *set = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    Zhurnal__V1__Attachment *sheet = draft_message(draft, &zhurnal__v1__attachment__descriptor);
    set->lesson = LESSON;
    set->text = draft_text(draft, "№ 412");
    set->due_day = WEDNESDAY;
    sheet->name = draft_text(draft, "sheet.pdf");
    sheet->sha256 = (ProtobufCBinaryData){SHA256_SIZE, draft_alloc(draft, SHA256_SIZE)};
    set->attachments = draft_alloc(draft, sizeof(void *));
    set->attachments[set->n_attachments++] = sheet;
}

static void add_plan(struct school_draft *draft)
{
    Zhurnal__V1__PlanSet *plan = DRAFT_ADD(draft, plan_set, PLAN_SET);
    Zhurnal__V1__PlanTopic *topic = draft_message(draft, &zhurnal__v1__plan_topic__descriptor);
    plan->page = PAGE;
    topic->number = 1;
    topic->topic = draft_text(draft, "Проценты");
    plan->topics = draft_alloc(draft, sizeof(void *));
    plan->topics[plan->n_topics++] = topic;
}

static void write_lesson(struct rules_fixture *f)
{
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft = begin(f);
    add_plan(draft);
    add_homework(draft);
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
    work->work = WORK;
    work->lesson = LESSON;
    work->marks = 2;
    Zhurnal__V1__WrittenWorkChecked *checked =
        DRAFT_ADD(draft, written_work_checked, WRITTEN_WORK_CHECKED);
    checked->work = WORK;
    checked->finished_day = MONDAY;
    Zhurnal__V1__NoteAdded *note = DRAFT_ADD(draft, note_added, NOTE_ADDED);
    note->lesson = LESSON;
    note->text = draft_text(draft, "Дистанционно");
    rules_add_mark(draft, ANNA, 5);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(12, 0)), 0);
}

static void a_page_has_all_that_was_written(void **state)
{
    struct rules_fixture *f = *state;
    write_lesson(f);
    const Zhurnal__V1__GetPageResponse *page = read_page(f);
    assert_int_equal(page->n_plan, 1);
    assert_string_equal(page->plan[0]->topic, "Проценты");
    assert_int_equal(page->n_lessons, 1);
    const Zhurnal__V1__PageLesson *lesson = page->lessons[0];
    assert_int_equal(lesson->n_homework, 1);
    assert_int_equal(lesson->homework[0]->due_day, WEDNESDAY);
    assert_string_equal(lesson->homework[0]->attachments[0]->name, "sheet.pdf");
    assert_int_equal(lesson->n_works, 1);
    assert_int_equal(lesson->works[0]->marks, 2);
    assert_int_equal(lesson->works[0]->checked_day, MONDAY);
    assert_int_equal(lesson->n_notes, 1);
    assert_string_equal(lesson->notes[0]->text, "Дистанционно");
    assert_int_equal(lesson->n_marks, 1);
    assert_int_equal(lesson->marks[0]->author, TEACHER);
    assert_int_equal(lesson->marks[0]->recorded_at_ms, f->ledger.clock_ms);
    assert_int_equal(lesson->marks[0]->timeliness, ZHURNAL__V1__TIMELINESS__TIMELINESS_LATE);
}

/* R43: the roll call says nothing about a pupil whose order came later, until it is said anew. */
static void who_came_after_the_roll_call_was_not_called(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    views_call_roll(begin(f), BORIS);
    assert_int_equal(rules_end(f), 0);
    struct rules_event called = rules_event(f, 1);
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = NEW_PUPIL;
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = NEW_PUPIL;
    enrolled->class_id = CLASS;
    assert_int_equal(rules_end(f), 0);
    const Zhurnal__V1__PageLesson *lesson = read_page(f)->lessons[0];
    assert_int_equal(lesson->n_not_called, 1);
    assert_int_equal(lesson->not_called[0], NEW_PUPIL);
    views_call_roll(begin(f), BORIS);
    rules_replace(f->ledger.draft, &called, 0);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_page(f)->lessons[0]->n_not_called, 0);
}

/* BORIS is in the class only by the enrolment of his second id, and then a plan takes him off the
 * page. Whatever becomes of that enrolment or of the merge, his absence must not come back. */
static void a_merged_pupil_stays_called(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, JOURNAL_LEVEL_MAX);
    STORY(f, SECRETARY, SET_UP_DAY, STORY_PERSON ", " STORY_ENROL, NEW_PUPIL, NEW_PUPIL, CLASS);
    struct rules_event enrolled = rules_event(f, 2);
    STORY(f, SECRETARY, SET_UP_DAY, "{'pupil_left': {'pupil': %d, 'class_id': %d}}", BORIS, CLASS);
    STORY(f, HEAD, MONDAY, STORY_MERGE, BORIS, NEW_PUPIL);
    struct rules_event merged = rules_event(f, 1);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    views_call_roll(begin(f), BORIS);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_page(f)->lessons[0]->n_attendance, 1);
    STORY(f, DEPUTY, MONDAY,
        "{'individual_plan_set': {'pupil': %d, 'subject': %d, 'from_day': %d, 'document_part': 1}}",
        BORIS, SUBJECT, MONDAY);
    assert_int_equal(read_page(f)->lessons[0]->n_attendance, 0);

    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    Zhurnal__V1__PupilEnrolled *again = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    again->pupil = NEW_PUPIL;
    again->class_id = CLASS;
    rules_replace(draft, &enrolled, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(read_page(f)->lessons[0]->n_attendance, 0);
    assert_int_equal(story_void(f, HEAD, MONDAY, merged), 0);
    assert_int_equal(read_page(f)->lessons[0]->n_attendance, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            a_page_has_all_that_was_written, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            who_came_after_the_roll_call_was_not_called, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(a_merged_pupil_stays_called, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
