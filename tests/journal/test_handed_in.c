/* Homework that is handed in as photos, and files in messages: who records and who reads them,
 * what becomes of a work, how long its photos are kept, and the quota. */
#include "journal/facts/handed_in.h"
#include "journal/files/file_quota.h"
#include "journal/model/attachments.h"
#include "journal/model/file_keeping.h"
#include "journal/person/export_person.h"
#include "journal/reads/calls.h"
#include "journal/reads/read_objects.h"
#include "proto/codec/json.h"
#include "proto/short_names.h"
#include "tests/lib/every_request.h"
#include "tests/lib/photos_fixture.h"
#include "tests/lib/random.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/file.pb-c.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DAY_MS (24 * AT(1, 0))

enum { FATHER = 32, BORIS_MOTHER = 33, AUDITOR = 0, THURSDAY = WEDNESDAY + 1 };

#define MARK(kind) "{'mark_set': {'pupil': %d, 'work': 1150, 'mark': {'mark_kind': " kind "}}}"
#define FIVE       MARK("1, 'number': 5")
#define DEBT       MARK("4")
#define ACCEPT     "{'comment_added': {'pupil': %d, 'lesson': 1000, 'answers': %s}}"
#define RETURN                                                                                    \
    "{'comment_added': {'pupil': %d, 'lesson': 1000, 'answers': %s, 'again': true, 'text_part': " \
    "1}}"
#define BLOCK      "{'texts_blocked': {'person': %d, 'categories': ['TEXT_CATEGORY_NOTE'], 'reason': 1}}"
#define ERASE      "{'texts_erased': {'blocked': %s, 'act_number': '1'}}"
#define TO_TEACHER "{'message_sent': {'staff': [23], %s 'attachments': [%s]}}"

static struct rules_event work_set, homework;

static int set_up_without_homework(void **state)
{
    const int status = rules_set_up(state);
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, SET_UP_DAY, STORY_PERSON "," STORY_LINK, FATHER, FATHER, ANNA, "false");
    STORY(f, SECRETARY, SET_UP_DAY, STORY_PERSON "," STORY_LINK, BORIS_MOTHER, BORIS_MOTHER, BORIS,
        "false");
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    return status;
}

static int set_up(void **state)
{
    const int status = set_up_without_homework(state);
    photos_want(*state, 0);
    work_set = rules_event(*state, 1);
    homework = rules_event(*state, 2);
    return status;
}

/* ---- recording ---- */

static void upload(struct rules_fixture *f, uint64_t person, unsigned file)
{
    const struct photos_upload sent = {
        .file = file, .uploader = person, .of_family = person >= GUARDIAN};
    assert_int_equal(photos_try_upload(f, sent), 0);
}

/* An Attachment in JSON. Valid until the next call. */
static const char *named(unsigned file)
{
    static char text[200];
    char *json;
    Zhurnal__V1__Attachment attachment = ZHURNAL__V1__ATTACHMENT__INIT;
    attachment.sha256 = photos_hash(file);
    attachment.size = PHOTOS_SIZE;
    attachment.name_part = 1;
    assert_int_equal(json_encode(&attachment.base, &json, NULL), STATUS_OK);
    (void)snprintf(text, sizeof text, "%s", json);
    free(json);
    return text;
}

static enum rule name_files(struct rules_fixture *f, uint64_t person, int pupil, const char *files)
{
    return story_try(f, person, MONDAY,
        "{'homework_handed_in': {'pupil': %d, 'work': 1150, 'attachments': [%s]}}", pupil, files);
}

/* file 0: the work is taken back. */
static enum rule hand_in(struct rules_fixture *f, uint64_t person, int pupil, unsigned file)
{
    if (file != 0) {
        upload(f, person, file);
    }
    return name_files(f, person, pupil, file != 0 ? named(file) : "");
}
#define HAND_IN(f, ...) story_accepted((f), hand_in((f), __VA_ARGS__), __LINE__)

static struct rules_event send_note(struct rules_fixture *f, unsigned file)
{
    upload(f, GUARDIAN, file);
    return STORY(f, GUARDIAN, MONDAY, TO_TEACHER, "'about': 41,", named(file));
}

static void erase(struct rules_fixture *f, struct rules_event block)
{
    rules_wait_until(f, MONDAY + 4, AT(12, 0));
    STORY(f, HEAD, MONDAY + 4, ERASE, story_ref(block));
}

/* ---- asking ---- */

static const Zhurnal__V1__GetPageResponse *page_at(struct rules_fixture *f, uint64_t as_of)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = PAGE;
    request.handed_in_work = PHOTOS_WORK;
    request.as_of_index = as_of;
    return views_read_as(f, TEACHER, 0, VIEWS_CALL(get_page, reads_get_page), &request);
}

/* Of the first pupil who has handed in. NULL: nobody has. */
static const Zhurnal__V1__HandedInWork *on_page(struct rules_fixture *f)
{
    const Zhurnal__V1__WorkToHandIn *work = page_at(f, 0)->work_to_hand_in;
    return work->n_handed_in > 0 ? work->handed_in[0] : NULL;
}

static const Zhurnal__V1__GetDiaryResponse *diary_of(
    struct rules_fixture *f, uint64_t reader, uint64_t pupil, uint32_t day)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = pupil;
    request.from_day = request.to_day = day;
    request.with_handed_in = request.with_hours = true;
    return views_read_as(f, reader, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
}

static uint32_t waiting_in_week(struct rules_fixture *f)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.from_day = request.to_day = MONDAY + 7;
    request.with_gaps = true;
    const Zhurnal__V1__GetTimetableResponse *week =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    return week->n_works_to_check > 0 ? week->works_to_check[0]->waiting : 0;
}

static struct {
    int open;
    struct file_need need;
    struct read_objects read;
    struct stored_files early, for_backup;
    uint64_t quota;
} seen;

/* A reading_cb. */
static int look(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetFileRequest *asked = request;
    struct source *source = &reading->source;
    struct stored_file file;
    const char *name;
    (void)reply;
    seen.open = attachments_open(reading, asked->sha256.data, &file, &name);
    const struct file_state state = file_rows_state(&source->facts, asked->sha256.data);
    seen.need = file_keeping_need(source, &state);
    seen.read = *read_objects_of_answer(source->reader, request, NULL, source->arena);
    seen.early.count = seen.for_backup.count = 0;
    file_keeping_choose_early(source->reader, LEDGER_SCHOOL, seen.quota, SIZE_MAX, &seen.early);
    file_rows_for_backup(&source->facts, UINT64_MAX, &seen.for_backup, NULL);
    return STATUS_OK;
}

/* Fills `seen`, and returns whether GetFile would give the file. */
static bool opens(struct rules_fixture *f, uint64_t person, unsigned file)
{
    Zhurnal__V1__GetFileRequest request = ZHURNAL__V1__GET_FILE_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    const ProtobufCMessage *reply;
    actor.person = person;
    request.actor = person != AUDITOR ? &actor : NULL;
    request.school = LEDGER_SCHOOL;
    request.sha256 = photos_hash(file);
    const struct ledger_call call = {
        .caller = person != AUDITOR ? &ledger_front_end : &ledger_auditor,
        .reading = look,
        .request = &request.base,
        .reply = &zhurnal__v1__get_file_response__descriptor};
    arena_reset(&f->arena);
    assert_int_equal(
        ledger_read(&f->ledger, &f->journal, &call, &f->arena, &reply, NULL), STATUS_OK);
    return seen.open == STATUS_OK;
}

/* Who gets the file, as "11 12 ". */
static const char *readers_of(struct rules_fixture *f, unsigned file)
{
    static const int all[] = {AUDITOR, HEAD, DEPUTY, SECRETARY, TEACHER, OTHER_TEACHER,
        CLASS_TEACHER, GUARDIAN, FATHER, BORIS_MOTHER, ANNA, BORIS, VERA};
    static char text[100];
    int at = 0;
    text[0] = '\0';
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        if (opens(f, (uint64_t)all[i], file)) {
            at += snprintf(text + at, sizeof text - (size_t)at, "%d ", all[i]);
        }
    }
    return text;
}

static bool opening_is_shown_to(uint64_t person)
{
    bool is = false;
    for (size_t i = 0; i < seen.read.count; i++) {
        is = is || (seen.read.at[i].kind == READ_OBJECT_PERSON && seen.read.at[i].id == person);
    }
    return is;
}

/* In whole days from now, rounded. */
static int days_kept(struct rules_fixture *f, unsigned file)
{
    (void)opens(f, HEAD, file);
    return (int)((seen.need.until_ms - f->ledger.clock_ms + DAY_MS / 2) / DAY_MS);
}

/* ---- who hands in ---- */

static void homework_wants_photos_only_for_its_own_work(void **state)
{
    struct rules_fixture *f = *state;
    static const char set[] = "{'homework_set': {'lesson': %d, 'text': '№ 1', 'work': %d}}";
    STORY(f, TEACHER, MONDAY,
        STORY_LESSON ",{'work_set': {'work': 7, 'lesson': 1000, 'work_kind': 2}}", LESSON + 1, PAGE,
        2);
    assert_int_equal(story_try(f, TEACHER, MONDAY, set, LESSON, 6), RULE_WORK_UNKNOWN);
    assert_int_equal(story_try(f, TEACHER, MONDAY, set, LESSON, 7), RULE_WORK_UNKNOWN);
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, set, LESSON + 1, PHOTOS_WORK), RULE_WORK_UNKNOWN);
    assert_int_not_equal(story_try(f, TEACHER, MONDAY, set, LESSON, PHOTOS_WORK), 0);
    STORY(f, TEACHER, MONDAY, "{'entry_corrected': {'ref': %s, 'homework': '№ 413'}}",
        story_ref(homework));
    assert_int_equal(page_at(f, 0)->lessons[0]->homework[0]->work, PHOTOS_WORK);
    assert_string_equal(page_at(f, 0)->work_to_hand_in->text, "№ 413");
    HAND_IN(f, ANNA, ANNA, 1);
}

static void only_the_family_of_a_pupil_who_has_the_homework_hands_in(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(hand_in(f, ANNA, ANNA, 1), RULE_PHOTOS_NOT_WANTED);
    photos_want(f, ANNA);
    assert_int_equal(hand_in(f, VERA, VERA, 1), RULE_PHOTOS_NOT_WANTED);
    assert_int_equal(diary_of(f, VERA, VERA, WEDNESDAY)->n_works_to_hand_in, 0);
    assert_int_equal(hand_in(f, VERA, ANNA, 1), RULE_NOT_OWN_PUPIL);
    assert_int_equal(hand_in(f, BORIS_MOTHER, ANNA, 1), RULE_NOT_OWN_PUPIL);
    HAND_IN(f, FATHER, ANNA, 1);
    assert_true(on_page(f)->by_guardian);
    STORY(f, HEAD, MONDAY, STORY_LINK, FATHER, ANNA, "true");
    assert_int_not_equal(name_files(f, FATHER, ANNA, named(1)), 0);
    assert_false(opens(f, FATHER, 1));
}

static void each_file_must_be_the_authors_own_upload(void **state)
{
    struct rules_fixture *f = *state;
    char five[1000];
    upload(f, GUARDIAN, 1);
    assert_int_equal(name_files(f, ANNA, ANNA, named(1)), RULE_FILE_NOT_UPLOADED);
    assert_int_equal(name_files(f, ANNA, ANNA, named(2)), RULE_FILE_NOT_UPLOADED);
    assert_int_equal(name_files(f, GUARDIAN, ANNA, "{'name_part': 1}"), RULE_BAD_FILES);
    const char *one = named(1);
    (void)snprintf(five, sizeof five, "%s,%s,%s,%s,%s", one, one, one, one, one);
    assert_int_equal(name_files(f, GUARDIAN, ANNA, five), RULE_BAD_FILES);
    assert_int_equal(name_files(f, GUARDIAN, ANNA, five + strlen(one) + 1), 0);

    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    ((Zhurnal__V1__FileDeleted *)DRAFT_ADD(draft, file_deleted, FILE_DELETED))->sha256 =
        photos_hash(1);
    assert_int_equal(rules_end(f), 0);
    upload(f, BORIS_MOTHER, 1);
    assert_int_equal(name_files(f, GUARDIAN, ANNA, named(1)), RULE_FILE_NOT_UPLOADED);
    assert_false(opens(f, TEACHER, 1));
    assert_int_equal(
        on_page(f)->files[0]->state, ZHURNAL__V1__ATTACHED_FILE_STATE__ATTACHED_FILE_STATE_DELETED);
}

/* ---- what becomes of a work ---- */

static void a_work_is_replaced_until_the_teacher_answers(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event first = HAND_IN(f, ANNA, ANNA, 1);
    const uint64_t first_index = f->ledger.last;
    const struct rules_event second = HAND_IN(f, GUARDIAN, ANNA, 2);
    assert_int_equal(waiting_in_week(f), 1);
    assert_int_equal(
        page_at(f, first_index)->work_to_hand_in->handed_in[0]->files[0]->sha256.data[0], 1);
    assert_false(opens(f, TEACHER, 1));
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, ACCEPT, ANNA, story_ref(first)), RULE_WORK_REPLACED);
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, ACCEPT, BORIS, story_ref(second)), RULE_EVENT_UNKNOWN);
    const struct rules_event accepted = STORY(f, TEACHER, MONDAY, ACCEPT, ANNA, story_ref(second));
    assert_int_equal(on_page(f)->state, HANDED_IN_STATE(ACCEPTED));
    assert_int_equal(page_at(f, 0)->lessons[0]->n_comments, 0);
    assert_int_equal(waiting_in_week(f), 0);
    assert_int_equal(hand_in(f, ANNA, ANNA, 3), RULE_WORK_CHECKED);
    assert_int_equal(hand_in(f, ANNA, ANNA, 0), RULE_WORK_CHECKED);
    assert_int_equal(story_try(f, TEACHER, MONDAY,
                         "{'entry_corrected': {'ref': %s, 'text_part': 1}}", story_ref(accepted)),
        RULE_NOT_REPLACED);
    assert_int_equal(story_void(f, TEACHER, MONDAY, accepted), 0);
    HAND_IN(f, ANNA, ANNA, 0);
    assert_null(on_page(f));
}

static void a_returned_work_waits_in_the_diary_and_is_not_late_again(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, THURSDAY, AT(0, 1));
    const struct rules_event work = HAND_IN(f, ANNA, ANNA, 1);
    assert_true(on_page(f)->late);
    assert_int_equal(diary_of(f, GUARDIAN, ANNA, THURSDAY)->n_works_to_hand_in, 0);
    assert_int_equal(
        story_try(f, TEACHER, MONDAY,
            "{'comment_added': {'pupil': 41, 'lesson': 1000, 'answers': %s, 'again': true}}",
            story_ref(work)),
        RULE_VALUE_MISSING);
    STORY(f, TEACHER, MONDAY, RETURN, ANNA, story_ref(work));
    assert_int_equal(f->verdict.events[0].timeliness, ZHURNAL__V1__TIMELINESS__TIMELINESS_NA);
    assert_int_equal(page_at(f, 0)->lessons[0]->n_comments, 1);
    assert_true(page_at(f, 0)->lessons[0]->comments[0]->is_answer);
    const Zhurnal__V1__HandedInWork *shown =
        diary_of(f, GUARDIAN, ANNA, THURSDAY)->works_to_hand_in[0]->handed_in[0];
    assert_int_equal(shown->state, HANDED_IN_STATE(RETURNED));
    assert_string_equal(shown->answer->text, "Текст");
    assert_int_equal(
        diary_of(f, BORIS_MOTHER, BORIS, WEDNESDAY)->works_to_hand_in[0]->n_handed_in, 0);
    HAND_IN(f, ANNA, ANNA, 2);
    assert_true(on_page(f)->again && !on_page(f)->late);
    assert_int_equal(diary_of(f, GUARDIAN, ANNA, THURSDAY)->n_works_to_hand_in, 0);
}

static void a_work_is_due_when_its_next_lesson_begins(void **state)
{
    struct rules_fixture *f = *state;
    const int64_t monday_ms = f->ledger.clock_ms - f->ledger.clock_ms % DAY_MS - AT(3, 0);
    assert_int_equal(page_at(f, 0)->work_to_hand_in->due_at_ms, monday_ms + 3 * DAY_MS);
    STORY(f, DEPUTY, SET_UP_DAY,
        "{'bell_schedule_set': {'weekdays': [3, 5], 'bells': [{'slot': 2, "
        "'from_minute': 560, 'to_minute': 600}]}},"
        "{'timetable_set': {'page': 130, 'hours': [{'weekday': 3, 'slot': 2}, {'weekday': 5, "
        "'slot': 2}]}}");
    assert_int_equal(page_at(f, 0)->work_to_hand_in->due_at_ms, monday_ms + 2 * DAY_MS + AT(9, 20));
    STORY(f, DEPUTY, WEDNESDAY, "{'lesson_cancelled': {'page': 130, 'slot': 2}}");
    assert_int_equal(page_at(f, 0)->work_to_hand_in->due_at_ms, monday_ms + 4 * DAY_MS + AT(9, 20));
    assert_int_equal(diary_of(f, ANNA, ANNA, MONDAY + 4)->n_works_to_hand_in, 1);
}

static void a_mark_for_a_missing_work_does_not_stop_a_late_one(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event mark = STORY(f, TEACHER, MONDAY, FIVE, ANNA);
    HAND_IN(f, ANNA, ANNA, 1);
    assert_true(on_page(f)->state == HANDED_IN_STATE(WAITING) && on_page(f)->mark->number == 5);
    STORY(f, TEACHER, MONDAY,
        "{'entry_corrected': {'ref': %s, 'mark': {'mark_kind': 1, 'number': 4}}}", story_ref(mark));
    assert_int_equal(on_page(f)->state, HANDED_IN_STATE(MARKED));
    HAND_IN(f, VERA, VERA, 2);
    STORY(f, TEACHER, MONDAY, DEBT, VERA);
    assert_int_equal(waiting_in_week(f), 1);
}

static void a_family_can_neither_fill_the_lesson_nor_delay_its_signing(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t seen_index = f->ledger.last;
    for (unsigned i = 1; i <= HANDED_IN_TIMES_MAX; i++) {
        HAND_IN(f, ANNA, ANNA, i);
    }
    assert_int_equal(hand_in(f, GUARDIAN, ANNA, 1), RULE_HANDED_IN_TOO_OFTEN);
    STORY(f, DEPUTY, MONDAY, "{'page_signed_off': {'page': 130, 'period': 101, 'seen_index': %d}}",
        (int)seen_index);
    assert_int_equal(hand_in(f, VERA, VERA, 1), RULE_HANDING_IN_CLOSED);
    story_unlock(f, PAGE, QUARTER, TUESDAY);
    assert_int_equal(hand_in(f, VERA, VERA, 1), RULE_HANDING_IN_CLOSED);
    assert_true(page_at(f, 0)->work_to_hand_in->closed);
    assert_int_equal(waiting_in_week(f), 0);
}

static void a_substitute_answers_for_as_long_as_he_may_mark(void **state)
{
    struct rules_fixture *f = *state;
    rules_substitute(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), TEACHER, OTHER_TEACHER, MONDAY);
    assert_int_equal(rules_end(f), 0);
    const struct rules_event work = HAND_IN(f, ANNA, ANNA, 1);
    char event[300];
    (void)snprintf(event, sizeof event, ACCEPT, ANNA, story_ref(work));
    for (uint32_t day = THURSDAY; day != 0; day = day == THURSDAY ? 20261221 : 0) {
        rules_wait_until(f, day, AT(9, 0));
        assert_true(day != THURSDAY || opens(f, OTHER_TEACHER, 1));
        (void)rules_begin(f, OTHER_TEACHER, ROLE(SUBSTITUTE), MONDAY);
        assert_int_equal(story_end_as(f, &ledger_front_end, MONDAY, event) == 0, day == THURSDAY);
    }
}

static void the_photos_go_with_a_voided_work_and_stay_without_their_homework(void **state)
{
    struct rules_fixture *f = *state;
    HAND_IN(f, ANNA, ANNA, 1);
    assert_int_equal(story_void(f, TEACHER, MONDAY, homework), 0);
    assert_int_equal(hand_in(f, VERA, VERA, 2), RULE_PHOTOS_NOT_WANTED);
    assert_true(page_at(f, 0)->work_to_hand_in->closed && on_page(f) != NULL);
    assert_string_equal(page_at(f, 0)->work_to_hand_in->text, "");
    assert_true(opens(f, TEACHER, 1));
    const Zhurnal__V1__GetDiaryResponse *diary = diary_of(f, GUARDIAN, ANNA, MONDAY);
    assert_int_equal(diary->n_works_to_hand_in, 1);
    assert_true(diary->works_to_hand_in[0]->closed && diary->works_to_hand_in[0]->n_handed_in == 1);
    assert_int_equal(diary_of(f, VERA, VERA, MONDAY)->n_works_to_hand_in, 0);
    assert_int_equal(story_void(f, TEACHER, MONDAY, work_set), 0);
    assert_int_equal(diary_of(f, GUARDIAN, ANNA, MONDAY)->n_works_to_hand_in, 0);
    assert_null(page_at(f, 0)->work_to_hand_in);
    assert_string_equal(readers_of(f, 1), "");
    assert_int_equal(days_kept(f, 1), FILE_KEEPING_FAMILY_UNUSED_DAYS);
    photos_want(f, 0);
    assert_null(on_page(f));
}

static void a_diary_has_each_work_once_and_only_with_its_column(void **state)
{
    struct rules_fixture *f = *state;
    static const char correct[] = "{'entry_corrected': {'ref': %s, 'homework': '№ %d'}}";
    HAND_IN(f, ANNA, ANNA, 1);
    const struct rules_event second = STORY(f, TEACHER, MONDAY, correct, story_ref(homework), 2);
    const Zhurnal__V1__GetDiaryResponse *diary = diary_of(f, GUARDIAN, ANNA, MONDAY);
    assert_int_equal(diary->n_works_to_hand_in, 1);
    assert_string_equal(diary->works_to_hand_in[0]->text, "№ 2");
    assert_int_equal(story_void(f, TEACHER, MONDAY, second), 0);
    assert_int_equal(diary_of(f, GUARDIAN, ANNA, MONDAY)->n_works_to_hand_in, 1);
    STORY(f, TEACHER, MONDAY, "{'homework_set': {'lesson': 1000, 'text': '№ 3', 'work': 1150}}");
    diary = diary_of(f, GUARDIAN, ANNA, MONDAY);
    assert_int_equal(diary->n_works_to_hand_in, 1);
    assert_string_equal(diary->works_to_hand_in[0]->text, "№ 3");
    assert_int_equal(story_void(f, TEACHER, MONDAY, work_set), 0);
    assert_int_equal(diary_of(f, GUARDIAN, ANNA, MONDAY)->n_works_to_hand_in, 0);
}

static void a_merge_does_not_hurry_the_end_of_an_unchecked_work(void **state)
{
    struct rules_fixture *f = *state;
    HAND_IN(f, ANNA, ANNA, 1);
    STORY(f, TEACHER, MONDAY, FIVE, VERA);
    STORY(f, HEAD, MONDAY, STORY_MERGE, ANNA, VERA);
    assert_int_equal(days_kept(f, 1), FILE_KEEPING_FAMILY_DAYS);
    assert_false(seen.need.is_checked);
}

static void two_merged_pupils_have_one_work(void **state)
{
    struct rules_fixture *f = *state;
    HAND_IN(f, ANNA, ANNA, 1);
    const struct rules_event work = HAND_IN(f, VERA, VERA, 2);
    const struct rules_event merge = STORY(f, HEAD, MONDAY, STORY_MERGE, ANNA, VERA);
    assert_true(page_at(f, 0)->work_to_hand_in->n_handed_in == 1 && on_page(f)->pupil == ANNA);
    assert_true(opens(f, GUARDIAN, 2) && opening_is_shown_to(ANNA));
    /* The merge may be a mistake, so the work that it hides is not counted as replaced. */
    assert_int_equal(days_kept(f, 1), FILE_KEEPING_FAMILY_DAYS);
    STORY(f, TEACHER, MONDAY, ACCEPT, VERA, story_ref(work));
    assert_int_equal(story_void(f, HEAD, MONDAY, merge), 0);
    assert_true(opens(f, GUARDIAN, 1) && !opens(f, GUARDIAN, 2));
    assert_int_equal(waiting_in_week(f), 1);
}

static void each_pupil_of_a_page_has_the_state_of_his_own_work(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event of_vera = HAND_IN(f, VERA, VERA, 1);
    HAND_IN(f, ANNA, ANNA, 2);
    HAND_IN(f, BORIS_MOTHER, BORIS, 3);
    HAND_IN(f, ANNA, ANNA, 4);
    assert_int_equal(waiting_in_week(f), 3);
    STORY(f, TEACHER, MONDAY, RETURN, VERA, story_ref(of_vera));
    STORY(f, TEACHER, MONDAY, FIVE, BORIS);
    assert_int_equal(waiting_in_week(f), 1);
    HAND_IN(f, ANNA, ANNA, 0);
    HAND_IN(f, VERA, VERA, 5);
    const Zhurnal__V1__WorkToHandIn *work = page_at(f, 0)->work_to_hand_in;
    assert_true(work->n_handed_in == 2 && work->waiting == 1);
    const Zhurnal__V1__HandedInWork *first = work->handed_in[0], *second = work->handed_in[1];
    assert_true(first->pupil == BORIS && first->state == HANDED_IN_STATE(MARKED));
    assert_true(second->pupil == VERA && second->state == HANDED_IN_STATE(WAITING));
    assert_true(second->again && !first->again);
}

/* A model of one pupil's work. */
static void the_state_follows_from_what_was_recorded_last(void **state)
{
    enum { SEEDS = 12, STEPS = 30 };
    (void)state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        void *school;
        struct random_stream random = {seed};
        struct rules_event work = {0}, mark = {0};
        unsigned wanted = HANDED_IN_STATE(UNSPECIFIED), times = 0;
        assert_int_equal(set_up(&school), 0);
        struct rules_fixture *f = school;
        for (unsigned step = 1; step <= STEPS; step++) {
            const unsigned act = random_below(&random, 6);
            const bool is_checked = wanted >= HANDED_IN_STATE(ACCEPTED);
            if (act < 3) {
                const bool may = !is_checked && times < HANDED_IN_TIMES_MAX;
                assert_int_equal(
                    hand_in(f, act == 1 ? ANNA : FATHER, ANNA, act == 0 ? 0 : step) == 0, may);
                work = may ? rules_event(f, 1) : work;
                times += may;
                wanted = !may ? wanted : act == 0 ? 0 : HANDED_IN_STATE(WAITING);
            } else if (act < 5 && wanted != 0) {
                STORY(f, TEACHER, MONDAY, act == 3 ? ACCEPT : RETURN, ANNA, story_ref(work));
                wanted = act == 3 ? HANDED_IN_STATE(ACCEPTED) : HANDED_IN_STATE(RETURNED);
            } else if (act == 5) {
                mark = mark.number == 0
                    ? STORY(f, TEACHER, MONDAY, FIVE, ANNA)
                    : STORY(f, TEACHER, MONDAY,
                          "{'entry_corrected': {'ref': %s, 'mark': {'mark_kind': 1, 'number': 4}}}",
                          story_ref(mark));
                wanted = wanted != 0 ? HANDED_IN_STATE(MARKED) : 0;
            }
            assert_int_equal(on_page(f) != NULL ? on_page(f)->state : 0, wanted);
        }
        (void)rules_tear_down(&school);
    }
}

/* ---- who reads ---- */

static void photos_are_for_the_family_and_for_those_who_read_the_page(void **state)
{
    struct rules_fixture *f = *state;
    upload(f, ANNA, 1);
    assert_string_equal(readers_of(f, 1), "");
    HAND_IN(f, ANNA, ANNA, 1);
    STORY(f, GUARDIAN, MONDAY, "{'printout_requested': {'pupil': 41}}");
    assert_string_equal(readers_of(f, 1), "11 12 21 23 31 32 41 ");
    assert_true(opens(f, TEACHER, 1) && opening_is_shown_to(ANNA));
    HAND_IN(f, VERA, VERA, 1);
    assert_true(opens(f, VERA, 1) && opening_is_shown_to(VERA) && !opening_is_shown_to(ANNA));
}

static void a_file_in_a_message_is_for_whoever_reads_its_text(void **state)
{
    struct rules_fixture *f = *state;
    upload(f, GUARDIAN, 1);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, TO_TEACHER, "", named(1)), RULE_BAD_FILES);
    assert_int_equal(
        story_try(f, FATHER, MONDAY, TO_TEACHER, "'about': 41,", named(1)), RULE_FILE_NOT_UPLOADED);
    const struct rules_event note = send_note(f, 1);
    assert_string_equal(readers_of(f, 1), "23 31 ");
    assert_true(opens(f, CLASS_TEACHER, 1) && opening_is_shown_to(ANNA));
    const Zhurnal__V1__Message *got = story_messages(f, CLASS_TEACHER, false)->messages[0];
    assert_true(got->only_files && got->text[0] != '\0' && got->n_files == 1);
    assert_string_equal(got->files[0]->name, "Текст");
    assert_int_equal(got->files[0]->kept_to_day, 20261223);
    STORY(f, GUARDIAN, MONDAY, "{'message_withdrawn': {'ref': %s}}", story_ref(note));
    assert_false(opens(f, CLASS_TEACHER, 1));
    assert_int_equal(story_messages(f, CLASS_TEACHER, false)->messages[0]->n_files, 0);

    upload(f, CLASS_TEACHER, 2);
    STORY(f, CLASS_TEACHER, MONDAY, "{'message_sent': {'pupils': [41], 'attachments': [%s]}}",
        named(2));
    assert_string_equal(readers_of(f, 2), "23 31 32 ");
    STORY(f, HEAD, MONDAY, STORY_LINK, FATHER, ANNA, "true");
    assert_string_equal(readers_of(f, 2), "23 31 ");
}

static void a_block_hides_the_childs_files_and_the_erasure_takes_them(void **state)
{
    struct rules_fixture *f = *state;
    HAND_IN(f, GUARDIAN, ANNA, 1);
    const struct rules_event note = send_note(f, 2);
    upload(f, CLASS_TEACHER, 3);
    /* The reply names no child, and the name of its file is a text of the teacher. */
    (void)draft_part(rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY), CLASS_TEACHER,
        ZHURNAL__V1__BASIS__BASIS_SERVICE, "справка.pdf");
    char reply[400];
    (void)snprintf(reply, sizeof reply, "{'message_sent': {'reply_to': %s, 'attachments': [%s]}}",
        story_ref(note), named(3));
    assert_int_equal(story_end_as(f, &ledger_front_end, MONDAY, reply), 0);
    const struct rules_event block = STORY(f, HEAD, MONDAY, BLOCK, ANNA);
    for (unsigned file = 1; file <= 3; file++) {
        assert_string_equal(readers_of(f, file), "");
        assert_false(seen.need.is_erased);
    }
    assert_int_equal(on_page(f)->files[0]->sha256.len, 0);
    assert_int_equal(story_messages(f, GUARDIAN, false)->messages[0]->files[0]->sha256.len, 0);
    erase(f, block);
    for (unsigned file = 1; file <= 3; file++) {
        assert_true(!opens(f, HEAD, file) && seen.need.is_erased);
    }
}

/* An expired file of the staff stays beside the backups that list it. */
static void an_erasure_finds_the_file_of_a_message_after_it_has_expired(void **state)
{
    struct rules_fixture *f = *state;
    upload(f, CLASS_TEACHER, 1);
    STORY(f, CLASS_TEACHER, MONDAY, "{'message_sent': {'pupils': [41], 'attachments': [%s]}}",
        named(1));
    Zhurnal__V1__FileDeleted *expired =
        DRAFT_ADD(ledger_begin(&f->ledger, MONDAY), file_deleted, FILE_DELETED);
    expired->sha256 = photos_hash(1);
    assert_int_equal(rules_end_as(f, &ledger_node), 0);
    assert_true(!opens(f, GUARDIAN, 1) && !seen.need.is_erased);
    erase(f, STORY(f, HEAD, MONDAY, BLOCK, ANNA));
    assert_true(!opens(f, GUARDIAN, 1) && seen.need.is_erased);
}

static void a_block_of_one_entry_takes_a_wrong_photo(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event wrong = HAND_IN(f, ANNA, ANNA, 1);
    (void)send_note(f, 2);
    static Zhurnal__V1__TextCategory notes = ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE;
    Zhurnal__V1__TextsBlocked *blocked =
        DRAFT_ADD(rules_begin(f, HEAD, ROLE(HEAD), MONDAY), texts_blocked, TEXTS_BLOCKED);
    blocked->entry_id = (ProtobufCBinaryData){sizeof wrong.entry_id, wrong.entry_id};
    blocked->categories = &notes;
    blocked->n_categories = 1;
    blocked->reason = ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_UNLAWFUL;
    assert_int_equal(rules_end(f), 0);
    erase(f, rules_event(f, 1));
    assert_true(!opens(f, TEACHER, 1) && seen.need.is_erased);
    assert_true(opens(f, GUARDIAN, 2));
}

/* An every_value_cb. */
static void count_name(
    void *arg, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    (void)message;
    *(int *)arg += field->type == PROTOBUF_C_TYPE_STRING && strcmp(*(char **)place, "Файл") == 0;
}

static void the_childs_export_names_the_work_whoever_has_sent_it(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ExportPersonRequest request = ZHURNAL__V1__EXPORT_PERSON_REQUEST__INIT;
    int count = 0;
    HAND_IN(f, FATHER, ANNA, 1);
    HAND_IN(f, VERA, VERA, 2);
    (void)send_note(f, 3);
    request.person = ANNA;
    request.guardian = GUARDIAN;
    every_value(views_read_as(f, HEAD, 0, VIEWS_CALL(export_person, reads_export_person), &request),
        count_name, &count);
    assert_int_equal(count, 2);
}

/* ---- keeping ---- */

static void the_files_of_families_are_kept_briefly_and_beside_no_backup(void **state)
{
    struct rules_fixture *f = *state;
    upload(f, ANNA, 1);
    assert_int_equal(days_kept(f, 1), 2);
    HAND_IN(f, ANNA, ANNA, 1);
    (void)send_note(f, 2);
    assert_true(days_kept(f, 1) == 30 && days_kept(f, 2) == 30);
    rules_wait_until(f, THURSDAY, AT(9, 0));
    HAND_IN(f, ANNA, ANNA, 3);
    assert_int_equal(days_kept(f, 1), 2);
    rules_wait_until(f, THURSDAY + 1, AT(9, 0));
    STORY(f, TEACHER, MONDAY, FIVE, ANNA);
    assert_int_equal(days_kept(f, 3), 14);
    assert_int_equal(seen.for_backup.count, 0);

    upload(f, CLASS_TEACHER, 4);
    STORY(f, CLASS_TEACHER, MONDAY, "{'message_sent': {'class_id': 110, 'attachments': [%s]}}",
        named(4));
    assert_true(days_kept(f, 4) > FILE_KEEPING_YEAR_DAYS + 180);
    assert_int_equal(seen.for_backup.count, 1);
}

static void near_the_quota_checked_works_go_first_and_unchecked_ones_never(void **state)
{
    struct rules_fixture *f = *state;
    HAND_IN(f, ANNA, ANNA, 1);
    HAND_IN(f, VERA, VERA, 2);
    HAND_IN(f, BORIS_MOTHER, BORIS, 3);
    (void)send_note(f, 4);
    STORY(f, TEACHER, MONDAY, FIVE, VERA);
    STORY(f, TEACHER, MONDAY, FIVE, ANNA);
    static const struct {
        uint64_t quota;
        size_t count;
    } cases[] = {{4500, 0}, {4400, 1}, {3000, 2}, {100, 2}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        seen.quota = cases[i].quota;
        (void)opens(f, HEAD, 1);
        assert_int_equal(seen.early.count, cases[i].count);
        assert_true(cases[i].count == 0 || seen.early.at[0].sha256[0] == 2);
    }
    /* Boris sends the same bytes as Vera, first only as an upload. */
    upload(f, BORIS_MOTHER, 2);
    assert_true(opens(f, HEAD, 1) && seen.early.count == 1);
    HAND_IN(f, BORIS_MOTHER, BORIS, 2);
    assert_true(opens(f, HEAD, 1) && seen.early.count == 1);
}

static void families_cannot_fill_the_quota_against_the_staff(void **state)
{
    struct rules_fixture *f = *state;
    struct photos_upload sent = {
        .uploader = ANNA, .of_family = true, .quota = UINT64_C(2) * PHOTOS_SIZE};
    for (sent.file = 1; sent.file <= 3; sent.file++) {
        assert_int_equal(photos_try_upload(f, sent), sent.file <= 2 ? 0 : RULE_FILES_FULL);
    }
    sent = (struct photos_upload){.uploader = TEACHER, .quota = sent.quota};
    for (sent.file = 4; sent.file >= 2; sent.file--) {
        assert_int_equal(photos_try_upload(f, sent), sent.file > 2 ? 0 : RULE_FILES_FULL);
    }
    Zhurnal__V1__ListFilesRequest request = ZHURNAL__V1__LIST_FILES_REQUEST__INIT;
    const Zhurnal__V1__ListFilesResponse *all =
        views_read_as(f, HEAD, 0, VIEWS_CALL(list_files, reads_list_files), &request);
    assert_true(all->count == 4 && all->family_count == 2 && all->n_files == 2);
    assert_true(all->family_bytes == UINT64_C(2) * PHOTOS_SIZE && all->full_for_families);

    /* The list never names a family, and counts a file that both have sent as the staff's. */
    upload(f, ANNA, 3);
    upload(f, TEACHER, 1);
    all = views_read_as(f, HEAD, 0, VIEWS_CALL(list_files, reads_list_files), &request);
    assert_true(all->count == 4 && all->family_bytes == PHOTOS_SIZE && all->n_files == 3);
    for (size_t i = 0; i < all->n_files; i++) {
        assert_int_equal(all->files[i]->uploader, TEACHER);
    }
}

static void a_family_member_sends_only_so_much_a_day(void **state)
{
    struct rules_fixture *f = *state;
    struct photos_upload sent = {
        .uploader = ANNA, .of_family = true, .size = STORED_FILE_FAMILY_MAX};
    for (sent.file = 1; sent.file <= FILE_QUOTA_FAMILY_DAY / STORED_FILE_FAMILY_MAX; sent.file++) {
        assert_int_equal(photos_try_upload(f, sent), 0);
    }
    sent.size = 1;
    assert_int_equal(photos_try_upload(f, sent), RULE_TOO_MANY_FILES_TODAY);
    upload(f, GUARDIAN, sent.file);
    sent.day = TUESDAY;
    sent.size = STORED_FILE_FAMILY_MAX;
    sent.file++;
    for (int attempt = 0; attempt < 2 * FILE_QUOTA_FAMILY_DAY / STORED_FILE_FAMILY_MAX; attempt++) {
        assert_int_equal(photos_try_upload(f, sent), 0);
    }
}

static int forget(void **state)
{
    (void)state;
    free(seen.early.at);
    free(seen.for_backup.at);
    return 0;
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(homework_wants_photos_only_for_its_own_work),
        cmocka_unit_test_setup_teardown(only_the_family_of_a_pupil_who_has_the_homework_hands_in,
            set_up_without_homework, rules_tear_down),
        CASE(each_file_must_be_the_authors_own_upload),
        CASE(a_work_is_replaced_until_the_teacher_answers),
        CASE(a_returned_work_waits_in_the_diary_and_is_not_late_again),
        CASE(a_work_is_due_when_its_next_lesson_begins),
        CASE(a_mark_for_a_missing_work_does_not_stop_a_late_one),
        CASE(a_family_can_neither_fill_the_lesson_nor_delay_its_signing),
        CASE(a_substitute_answers_for_as_long_as_he_may_mark),
        CASE(the_photos_go_with_a_voided_work_and_stay_without_their_homework),
        CASE(a_diary_has_each_work_once_and_only_with_its_column),
        CASE(each_pupil_of_a_page_has_the_state_of_his_own_work),
        CASE(a_merge_does_not_hurry_the_end_of_an_unchecked_work),
        CASE(two_merged_pupils_have_one_work),
        cmocka_unit_test(the_state_follows_from_what_was_recorded_last),
        CASE(photos_are_for_the_family_and_for_those_who_read_the_page),
        CASE(a_file_in_a_message_is_for_whoever_reads_its_text),
        CASE(a_block_hides_the_childs_files_and_the_erasure_takes_them),
        CASE(an_erasure_finds_the_file_of_a_message_after_it_has_expired),
        CASE(a_block_of_one_entry_takes_a_wrong_photo),
        CASE(the_childs_export_names_the_work_whoever_has_sent_it),
        CASE(the_files_of_families_are_kept_briefly_and_beside_no_backup),
        CASE(near_the_quota_checked_works_go_first_and_unchecked_ones_never),
        CASE(families_cannot_fill_the_quota_against_the_staff),
        CASE(a_family_member_sends_only_so_much_a_day),
    };
    return cmocka_run_group_tests(tests, NULL, forget);
}
