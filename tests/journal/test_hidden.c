/* What a block or an act covers is in no answer and in no report, and an answer is the same before
 * and after the scrub. Two pupils, a mother and a teacher have left the school. */
#include "journal/erasure/coverage.h"
#include "journal/model/attachments.h"
#include "journal/model/file_keeping.h"
#include "journal/person/export_person.h"
#include "journal/reads/watch_changes.h"
#include "journal/reports/catalogue.h"
#include "proto/codec/json.h"
#include "proto/proof/erased.h"
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/file.pb-c.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))
#define WEEK         "'from_day': 20261123, 'to_day': 20261129"
#define LOGIN        "'login_hmac': 'bG9naW5sb2dpbmxvZ2lubG9naW5sb2dpbmxvZ2lubG8='"
/* The hash of a file: 32 times the byte 1. */
#define HASH      "'sha256': 'AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='"
#define WITH_FILE "'due_day': 20261125, 'attachments': [{'name': 'тайна-файла.pdf', " HASH "}]"

enum {
    TEXT_SIZE = 1024,
    EVENTS_MAX = 32,
    ARENA_LIMIT = 1 << 20,
    OWN_PAGE = 132,
    OWN_LESSON = 1001
};
enum { THURSDAY = 20261126, NEXT_MONDAY = 20261130 };

static const uint64_t GONE[] = {ANNA, BORIS, GUARDIAN, TEACHER};
static const char *const SECRETS[] = {"Алиева", "Бакаев", "Магомадов", "тайна-имени", "2015-03-07",
    "тайна-замечания", "тайна-поправки", "тайна-причины", "тайна-задания", "тайна-справки",
    "тайна-письма", "тайна-адреса", "тайна-пароля", "тайна-файла"};

static struct {
    struct rules_event events[EVENTS_MAX]; /* That GetHistory is asked about. */
    size_t count;
    uint64_t before; /* The last index before anybody left. */
    struct rules_event blocks[COUNT(GONE)];
} told;

/* ---- telling ---- */

/* Write ' for " in the JSON. */
static void *from_json(const ProtobufCMessageDescriptor *type, char *json, struct arena *arena)
{
    ProtobufCMessage *message;
    struct error err;
    for (char *quote = json; (quote = strchr(quote, '\'')) != NULL;) {
        *quote = '"';
    }
    if (json_decode(type, json, strlen(json), arena, &message, &err) != STATUS_OK) {
        fail_msg("%s: %s", json, err.text);
    }
    return message;
}

struct saying {
    uint64_t person;
    Zhurnal__V1__Role role;
    uint64_t subject;
    const char *texts[2]; /* The parts. */
};
#define BY(person, role, subject, ...) ((struct saying){person, ROLE(role), subject, {__VA_ARGS__}})

__attribute__((format(printf, 3, 4))) static struct rules_event say(
    struct rules_fixture *f, struct saying s, const char *format, ...)
{
    char json[TEXT_SIZE];
    struct arena arena;
    va_list arguments;
    va_start(arguments, format);
    assert_true(vsnprintf(json, sizeof json, format, arguments) < TEXT_SIZE);
    va_end(arguments);
    arena_init(&arena, ARENA_LIMIT);
    Zhurnal__V1__Event *event = from_json(&zhurnal__v1__event__descriptor, json, &arena);
    struct school_draft *draft = rules_begin(f, s.person, s.role, MONDAY);
    for (size_t i = 0; i < COUNT(s.texts) && s.texts[i] != NULL; i++) {
        (void)draft_part(draft, s.subject, ZHURNAL__V1__BASIS__BASIS_LAW, s.texts[i]);
    }
    event->day = MONDAY;
    draft->events[draft->draft.n_events++] = event;
    if (rules_end(f) != 0) {
        fail_msg("%s: %s", json, f->sentence);
    }
    arena_reset(&arena);
    assert_true(told.count < EVENTS_MAX);
    return told.events[told.count++] = rules_event(f, 1);
}

static void upload(struct rules_fixture *f)
{
    struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
    Zhurnal__V1__FileStored *stored = DRAFT_ADD(draft, file_stored, FILE_STORED);
    stored->sha256.len = SHA256_SIZE;
    stored->sha256.data = memset(draft_alloc(draft, SHA256_SIZE), 1, SHA256_SIZE);
    stored->size = stored->quota_bytes = 1;
    stored->uploader = TEACHER;
    assert_int_equal(rules_end_as(f, &ledger_node), 0);
}

static void tell_lesson(struct rules_fixture *f)
{
    say(f, BY(GUARDIAN, GUARDIAN, GUARDIAN, "тайна-пароля"),
        "{'credential_set': {'person': 31, " LOGIN ", 'secret_part': 1}}");
    say(f, BY(GUARDIAN, GUARDIAN, GUARDIAN, "тайна-адреса"),
        "{'subscription_set': {'channel': 1, 'topics': [1, 3], 'address_part': 1, 'code': '1', "
        "'digest_topics': [1, 3, 4], 'digest_hour': 18}}");
    say(f, BY(SECRETARY, SECRETARY, ANNA, "тайна-имени", "2015-03-07"),
        "{'person_updated': {'person': 41, 'given_name_part': 1, 'birth_date_part': 2}}");
    report_set_timetable(f, PAGE, MONDAY, 2);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    upload(f);
    say(f, BY(TEACHER, SUBJECT_TEACHER, ANNA, "тайна-задания"),
        "{'homework_set': {'lesson': 1000, 'pupils': [41], 'text_part': 1, " WITH_FILE "}}");
    struct rules_event first = say(f, BY(TEACHER, SUBJECT_TEACHER, ANNA, "тайна-замечания"),
        "{'comment_added': {'pupil': 41, 'lesson': 1000, 'text_part': 1}}");
    say(f, BY(TEACHER, SUBJECT_TEACHER, ANNA, "тайна-поправки", "тайна-причины"),
        "{'comment_added': {'pupil': 41, 'lesson': 1000, 'text_part': 1}, 'replaces': %s, "
        "'correction_reason': 1, 'correction_reason_part': 2}",
        story_ref(first));
    say(f, BY(TEACHER, SUBJECT_TEACHER, VERA, "остаётся"),
        "{'comment_added': {'pupil': 43, 'lesson': 1000, 'text_part': 1}}");
    STORY(f, TEACHER, MONDAY, STORY_MARK "," STORY_MARK, ANNA, LESSON, 5, BORIS, LESSON, 4);
    say(f, BY(CLASS_TEACHER, CLASS_TEACHER, ANNA, "тайна-справки"),
        "{'absence_excused': {'pupil': 41, 'from_day': 20261123, 'to_day': 20261123, "
        "'absence_reason': 1, 'document_part': 1}}");
    say(f, BY(GUARDIAN, GUARDIAN, ANNA, "тайна-болезни"),
        "{'absence_reported': {'pupil': 41, " WEEK ", 'absence_reason': 2, 'text_part': 1}}");
    say(f, BY(TEACHER, SUBJECT_TEACHER, TEACHER, "тайна-письма"),
        "{'message_sent': {'staff': [11], 'text_part': 1}}");
    STORY(f, GUARDIAN, MONDAY, "{'printout_requested': {'pupil': 41, 'weekly': true}}");
}

static int set_up(void **state)
{
    (void)rules_set_up(state);
    struct rules_fixture *f = *state;
    told.count = 0;
    rules_wait_until(f, MONDAY, AT(8, 0));
    tell_lesson(f);
    told.before = f->ledger.last;
    STORY(f, SECRETARY, TUESDAY,
        "{'pupil_left': {'pupil': 41, 'class_id': 110}}, {'pupil_left': {'pupil': 42, 'class_id': "
        "110}}, {'guardian_unlinked': {'guardian': 31, 'pupil': 41}}");
    STORY(f, DEPUTY, MONDAY,
        "{'teaching_ended': {'teacher': 21, 'page': 130, 'last_day': 20261124}}");
    rules_wait_until(f, THURSDAY, AT(8, 0));
    return 0;
}

static struct rules_event block(struct rules_fixture *f, uint64_t person, const char *categories)
{
    return STORY(f, HEAD, THURSDAY,
        "{'texts_blocked': {'person': %" PRIu64 ", 'categories': [%s], 'reason': 2}}", person,
        categories);
}

static void block_all(struct rules_fixture *f)
{
    for (size_t i = 0; i < COUNT(GONE); i++) {
        told.blocks[i] = block(f, GONE[i], "1, 2, 3");
    }
}

static void erase(struct rules_fixture *f, const struct rules_event *blocks, size_t count)
{
    rules_wait_until(f, NEXT_MONDAY, AT(8, 0));
    for (size_t i = 0; i < count; i++) {
        STORY(f, HEAD, NEXT_MONDAY, "{'texts_erased': {'blocked': %s, 'act_number': '1'}}",
            story_ref(blocks[i]));
    }
}

/* ---- asking ---- */

struct question {
    reading_cb reading;
    const ProtobufCMessageDescriptor *request, *reply;
    const char *fields;
};
#define ASK(name, function, fields)                             \
    {                                                           \
        function, &zhurnal__v1__##name##_request__descriptor,   \
            &zhurnal__v1__##name##_response__descriptor, fields \
    }
#define HEAD_ASKS(name, fields) ASK(name, reads_##name, "'actor': {'person': 11}, " fields)

static const struct question QUESTIONS[] = {
    HEAD_ASKS(get_access, ""),
    HEAD_ASKS(get_school, ""),
    HEAD_ASKS(get_page, "'page': 130,"),
    HEAD_ASKS(get_diary, "'pupil': 41, " WEEK ","),
    HEAD_ASKS(get_diary, "'pupil': 41, 'with_hours': true, " WEEK ","),
    HEAD_ASKS(get_class, "'class_id': 110, 'period': 101,"),
    HEAD_ASKS(get_overall_marks, "'class_id': 110,"),
    HEAD_ASKS(get_report_card, "'pupil': 41, 'for_next_school': true,"),
    HEAD_ASKS(get_control, ""),
    HEAD_ASKS(get_person, "'person': 41,"),
    HEAD_ASKS(get_person, "'person': 31,"),
    HEAD_ASKS(get_roster, "'with_records': true, 'with_old_marks': true,"),
    HEAD_ASKS(get_timetable, "'class_id': 110, " WEEK ","),
    HEAD_ASKS(get_year_results, "'year': 100,"),
    HEAD_ASKS(list_absences, "'pupil': 41, 'from_day': 20261123,"),
    HEAD_ASKS(list_files, ""),
    HEAD_ASKS(list_messages, ""),
    HEAD_ASKS(list_other_works, "'page': 130,"),
    HEAD_ASKS(list_pages, "'class_id': 110, 'day': 20261123,"),
    HEAD_ASKS(list_persons, "'surname': 'Алиева',"),
    HEAD_ASKS(list_persons, "'surname': 'Данные',"),
    HEAD_ASKS(list_persons, ""),
    HEAD_ASKS(list_printouts, ""),
    HEAD_ASKS(list_sessions, "'session': 0,"),
    HEAD_ASKS(preview_merge, "'person': 43, 'dropped': 41,"),
    ASK(list_notices, reads_list_notices, "'after_index': 1,"),
    ASK(list_notices, reads_list_notices,
        "'with_all_topics': true, 'digest': {'hour': 18, 'through_index': 1000},"),
    ASK(list_subscriptions, reads_list_subscriptions, "'person': 31,"),
    ASK(get_credential, reads_get_credential, LOGIN ","),
    ASK(sample_credentials, reads_sample_credentials, ""),
};

/* Writes the answer as JSON, or the sentence of its refusal. */
static void ask(struct rules_fixture *f, const struct question *q, const char *more, FILE *out)
{
    char json[TEXT_SIZE];
    const ProtobufCMessage *reply;
    struct error err;
    char *text;
    arena_reset(&f->arena);
    (void)snprintf(json, sizeof json, "{%s %s 'school': 77}", q->fields, more);
    const struct ledger_call call = {.caller = &ledger_front_end,
        .reading = q->reading,
        .request = from_json(q->request, json, &f->arena),
        .reply = q->reply};
    int status = ledger_read(&f->ledger, &f->journal, &call, &f->arena, &reply, &err);
    if (status != STATUS_OK) {
        if (q->reading != reads_get_credential &&
            (q->reading != reads_get_history || status != STATUS_DENIED)) {
            fail_msg("%s: %s", json, err.text);
        }
        (void)fprintf(out, "%s\n", err.text);
        return;
    }
    assert_int_equal(json_encode(reply, &text, NULL), STATUS_OK);
    (void)fprintf(out, "%s\n", text);
    free(text);
}

static void run_reports(struct rules_fixture *f, FILE *out)
{
    struct report report;
    for (const char *at = NULL; catalogue_next(&at, &report);) {
        struct report_call call = {.name = report.name, .person = HEAD, .role = ROLE(HEAD)};
        for (size_t i = 0; i < report.parameter_count; i++) {
            const int64_t values[] = {0, MONDAY, CLASS, QUARTER, ANNA}; /* By ParameterKind. */
            call.arguments[i].name = report.parameters[i].name;
            call.arguments[i].value = strcmp(report.parameters[i].name, "to") == 0
                ? NEXT_MONDAY
                : values[report.parameters[i].kind];
        }
        if ((report.roles >> ROLE(HEAD) & 1) != 0) {
            (void)fputs(report_run(f, &call), out);
        }
    }
}

/* All answers, of now and of the past, and all reports. The caller frees the text. */
static char *read_all(struct rules_fixture *f)
{
    static const struct question history = HEAD_ASKS(get_history, "");
    char more[TEXT_SIZE];
    char *text;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    assert_non_null(out);
    (void)snprintf(more, sizeof more, "'as_of_index': %" PRIu64 ",", told.before);
    for (const struct question *q = QUESTIONS; q < QUESTIONS + COUNT(QUESTIONS); q++) {
        ask(f, q, "", out);
        if (protobuf_c_message_descriptor_get_field_by_name(q->request, "as_of_index") != NULL) {
            ask(f, q, more, out);
        }
    }
    for (size_t i = 0; i < told.count; i++) {
        (void)snprintf(more, sizeof more, "'ref': %s,", story_ref(told.events[i]));
        ask(f, &history, more, out);
    }
    run_reports(f, out);
    assert_int_equal(fclose(out), 0);
    assert_null(strstr(text, "тайна-болезни")); /* The head never reads it. */
    return text;
}

static void expect_in(const char *text, const char *wanted, bool is_there)
{
    const char *found = strstr(text, wanted);
    if ((found != NULL) != is_there) {
        fail_msg("%s is %s", wanted, is_there ? "missing" : found - (found > text + 200 ? 200 : 0));
    }
}

static void expect_secrets(struct rules_fixture *f, bool are_there, const char *also)
{
    char *text = read_all(f);
    for (size_t i = 0; i < COUNT(SECRETS); i++) {
        expect_in(text, SECRETS[i], are_there);
    }
    expect_in(text, "Висаитова", true);
    expect_in(text, "остаётся", true);
    expect_in(text, also, true);
    free(text);
}

/* ---- answers ---- */

static void a_block_hides_at_once_and_its_void_shows_again(void **state)
{
    struct rules_fixture *f = *state;
    expect_secrets(f, true, ""); /* It also fills the caches. */
    block_all(f);
    expect_secrets(f, false, "\"Текст скрыт\"");
    for (size_t i = 0; i < COUNT(GONE); i++) {
        assert_int_equal(story_void(f, HEAD, THURSDAY, told.blocks[i]), 0);
    }
    expect_secrets(f, true, "");
}

static const Zhurnal__V1__GetPageResponse *read_page(struct rules_fixture *f, uint64_t page)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = page;
    return views_read_as(f, HEAD, 0, VIEWS_CALL(get_page, reads_get_page), &request);
}

static void each_hidden_person_has_a_number_and_a_state(void **state)
{
    struct rules_fixture *f = *state;
    block_all(f);
    erase(f, told.blocks, 1);
    const Zhurnal__V1__GetPageResponse *page = read_page(f, PAGE);
    assert_int_equal(page->n_pupils, 3);
    assert_string_equal(page->pupils[0]->name, "Висаитова");
    assert_int_equal(page->pupils[0]->name_state, 0);
    assert_string_equal(page->pupils[1]->name, "Данные\u00a0скрыты,\u00a0№\u00a02");
    assert_int_equal(page->pupils[1]->name_state, ZHURNAL__V1__TEXT_STATE__TEXT_STATE_BLOCKED);
    assert_string_equal(page->pupils[2]->name, "Данные\u00a0удалены,\u00a0№\u00a01");
    assert_int_equal(page->pupils[2]->name_state, ZHURNAL__V1__TEXT_STATE__TEXT_STATE_ERASED);
    assert_string_equal(page->teachers[0]->name, "Данные\u00a0скрыты,\u00a0№\u00a04");
    const Zhurnal__V1__PageLesson *lesson = page->lessons[0];
    assert_int_equal(lesson->n_marks, 2);
    assert_string_equal(lesson->comments[0]->text, "Текст удалён");
    assert_int_equal(lesson->comments[0]->text_state, ZHURNAL__V1__TEXT_STATE__TEXT_STATE_ERASED);
}

static void a_name_that_is_written_after_the_act_is_shown(void **state)
{
    struct rules_fixture *f = *state;
    block_all(f);
    erase(f, told.blocks, 1);
    say(f, BY(SECRETARY, SECRETARY, ANNA, "Азиева"),
        "{'person_updated': {'person': 41, 'surname_part': 1}}");
    assert_string_equal(read_page(f, PAGE)->pupils[0]->name, "Азиева");
}

static int watch_last(struct reading *reading, const void *request, void *reply)
{
    return reads_watch_changes(reading, request, source_index(&reading->source), reply);
}

static void an_open_page_and_a_device_learn_of_a_block(void **state)
{
    struct rules_fixture *f = *state;
    uint64_t page = OTHER_PAGE;
    Zhurnal__V1__WatchChangesRequest watch = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    Zhurnal__V1__GetAccessRequest access = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    watch.pages = &page;
    watch.n_pages = 1;
    const struct rules_event blocked = block(f, ANNA, "1");
    const uint64_t index = f->ledger.last;
    for (unsigned is_voided = 0; is_voided < 2; is_voided++) {
        assert_true(!is_voided || story_void(f, HEAD, THURSDAY, blocked) == 0);
        const Zhurnal__V1__WatchChangesResponse *seen =
            views_read_as(f, OTHER_TEACHER, 0, VIEWS_CALL(watch_changes, watch_last), &watch);
        assert_int_equal(seen->n_changes, 1);
        assert_int_equal(seen->changes[0]->pupil, 0);
        const Zhurnal__V1__GetAccessResponse *told_access =
            views_read_as(f, OTHER_TEACHER, 0, VIEWS_CALL(get_access, reads_get_access), &access);
        assert_int_equal(told_access->blocked_index, index);
    }
}

/* ---- the scrub ---- */

static bool is_erased(void *parts, size_t part)
{
    return coverage_of_part(parts, part) == COVERAGE_ERASED;
}

/* Writes the log anew as a scrub does, and builds the views from it. */
static void copy_scrubbed(struct rules_fixture *f, struct rules_fixture *copy)
{
    struct log_reader log;
    struct txn txn;
    size_t all = 0;
    txn_begin_read(&txn, &f->journal.views.env);
    log_reader_open(&log, &f->ledger.log);
    for (uint64_t i = 1; i <= f->ledger.last; i++) {
        struct record record;
        struct coverage_parts parts;
        struct buffer out = {0};
        size_t count;
        arena_reset(&f->arena);
        assert_true(log_read(&log, i, &record));
        assert_int_equal(coverage_of_record(&txn, &f->journal, &record, &f->arena, &parts), 0);
        const struct erased_plan order = {
            .payload = record.payload, .covers = is_erased, .context = &parts};
        assert_int_equal(erased_make(&order, &out, &count), STATUS_OK);
        const struct bytes kept = count > 0 ? buffer_bytes(&out) : record.payload;
        (void)ledger_append_record(&copy->ledger, count > 0 ? RECORD_ERASED : record.kind, kept);
        /* The head never reads the text of an illness, so only the log shows that it is gone. */
        assert_null(memmem(kept.data, kept.size, "тайна-болезни", strlen("тайна-болезни")));
        buffer_deinit(&out);
        all += count;
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    txn_abort(&txn);
    assert_true(all >= COUNT(SECRETS) - 1); /* The name of a file is no part. */
    copy->ledger.clock_ms = f->ledger.clock_ms;
    (void)ledger_open_journal(&copy->ledger, &copy->journal, "views");
    assert_int_equal(ledger_apply(&copy->ledger, &copy->journal, copy->ledger.last, 1000), 0);
}

static void answers_are_the_same_before_and_after_the_scrub(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_fixture *copy = calloc(1, sizeof *copy);
    assert_non_null(copy);
    block_all(f);
    erase(f, told.blocks, COUNT(GONE));
    expect_secrets(f, false, "\"Текст удалён\"");
    ledger_open(&copy->ledger);
    arena_init(&copy->arena, JOURNAL_ARENA_LIMIT);
    copy_scrubbed(f, copy);
    char *before = read_all(f);
    char *after = read_all(copy);
    assert_string_equal(before, after);
    free(before);
    free(after);
    (void)rules_tear_down((void **)&copy);
}

/* ---- files ---- */

static struct {
    int open;
    struct file_need need;
} seen;

static int look(struct reading *reading, const void *request, void *reply)
{
    uint8_t hash[SHA256_SIZE];
    struct stored_file file;
    const char *name;
    (void)request, (void)reply;
    memset(hash, 1, sizeof hash);
    seen.open = attachments_open(reading, hash, &file, &name);
    const struct file_state state = file_rows_state(&reading->source.facts, hash);
    seen.need = file_keeping_need(&reading->source, &state);
    return STATUS_OK;
}

static void expect_file(struct rules_fixture *f, int open, bool is_taken)
{
    Zhurnal__V1__ListFilesRequest request = ZHURNAL__V1__LIST_FILES_REQUEST__INIT;
    (void)views_read_as(f, HEAD, 0, VIEWS_CALL(list_files, look), &request);
    assert_int_equal(seen.open, open);
    assert_int_equal(seen.need.is_erased, is_taken);
    assert_int_equal(seen.need.until_ms <= f->ledger.clock_ms, is_taken);
}

static void a_block_of_notes_hides_the_pupils_file_and_the_act_takes_it(void **state)
{
    struct rules_fixture *f = *state;
    (void)block(f, ANNA, "1, 2");
    (void)block(f, TEACHER, "3");
    expect_file(f, STATUS_OK, false);
    const struct rules_event notes = block(f, ANNA, "3");
    expect_file(f, STATUS_NOT_FOUND, false);
    erase(f, &notes, 1);
    expect_file(f, STATUS_NOT_FOUND, true);
}

/* The teacher gives the same file again, in the past of set_up(). */
static int set_up_with(void **state, const char *opening, const char *homework)
{
    (void)rules_set_up(state);
    struct rules_fixture *f = *state;
    told.count = 0;
    rules_wait_until(f, MONDAY, AT(8, 0));
    tell_lesson(f);
    if (opening != NULL) {
        STORY(f, DEPUTY, MONDAY, "%s", opening);
    }
    STORY(f, TEACHER, MONDAY, STORY_LESSON ", {'homework_set': {'lesson': 1001, %s " WITH_FILE "}}",
        OWN_LESSON, opening != NULL ? OWN_PAGE : PAGE, 2, homework);
    rules_wait_until(f, THURSDAY, AT(8, 0));
    return 0;
}

static void a_file_stays_while_other_homework_needs_it(void **state)
{
    static const char *const others[] = {"", "'pupils': [41, 43],"};
    for (size_t i = 0; i < COUNT(others); i++) {
        (void)set_up_with(state, NULL, others[i]);
        const struct rules_event notes = block(*state, ANNA, "3");
        erase(*state, &notes, 1);
        expect_file(*state, STATUS_OK, false);
        (void)rules_tear_down(state);
    }
}

static void a_later_merge_takes_no_file(void **state)
{
    (void)set_up_with(state, NULL, "'pupils': [43],");
    struct rules_fixture *f = *state;
    const struct rules_event notes = block(f, ANNA, "3");
    erase(f, &notes, 1);
    STORY(f, HEAD, NEXT_MONDAY, STORY_MERGE, ANNA, VERA);
    expect_file(f, STATUS_OK, false);
    (void)rules_tear_down(state);
}

/* ---- a pupil's own page ---- */

static const char OPEN_OWN_PAGE[] =
    "{'subject_defined': {'subject': 122, 'name': 'ОРКСЭ', 'scale': 1, 'homework': true}},"
    "{'individual_plan_set': {'pupil': 41, 'subject': 122, 'from_day': 20260901}},"
    "{'page_opened': {'page': 132, 'pupil': 41, 'subject': 122, 'year': 100}},"
    "{'teaching_assigned': {'teacher': 21, 'page': 132, 'from_day': 20260901}}";

/* Such homework names no pupil, so diaries take it from the cache. */
static void homework_on_a_pupils_own_page_is_for_that_pupil(void **state)
{
    static const struct question diary = HEAD_ASKS(get_diary, "'pupil': 41, " WEEK ",");
    (void)set_up_with(state, OPEN_OWN_PAGE, "");
    struct rules_fixture *f = *state;
    struct rules_event notes;
    for (unsigned is_blocked = 0; is_blocked < 2; is_blocked++) {
        char *text;
        size_t size;
        FILE *out = open_memstream(&text, &size);
        assert_non_null(out);
        if (is_blocked) {
            notes = block(f, ANNA, "3");
        }
        ask(f, &diary, "", out);
        assert_int_equal(fclose(out), 0);
        expect_in(text, "ОРКСЭ", true);
        expect_in(text, "тайна-файла", !is_blocked);
        free(text);
    }
    erase(f, &notes, 1);
    expect_file(f, STATUS_NOT_FOUND, true);
    (void)rules_tear_down(state);
}

/* Each text of a page: what stands before it in its event, its field, and what follows. */
static const char *const OWN_TEXTS[][3] = {
    {"'lesson_held': {'lesson': 1002, 'page': 132, 'slot': 3,", "topic", "}"},
    {"'homework_set': {'lesson': 1002, 'due_day': 20261125,", "text", "}"},
    {"'homework_set': {'lesson': 1000, 'pupils': [41], 'attachments': [{" HASH ",", "name", "}]}"},
    {"'work_set': {'work': 7, 'lesson': 1002, 'work_kind': 1, 'weight': 1, 'marks': 1,", "title",
        "}"},
    {"'note_added': {'lesson': 1002,", "text", "}"},
    {"'work_planned': {'page': 132, 'due_day': 20261127, 'work_kind': 2,", "title", "}"},
    {"'plan_set': {'page': 132, 'topics': [{'number': 1,", "topic", "}]}"},
    {"'plan_set': {'page': 132, 'topics': [{'number': 1, 'topic': 'Сила',", "homework", "}]}"},
};
enum { OWN_CORRECTED = 3 }; /* The first ones are corrected too. */

static void tell_own_texts(struct rules_fixture *f, bool in_parts)
{
    for (size_t i = 0; i < COUNT(OWN_TEXTS); i++) {
        const char *const *of = OWN_TEXTS[i];
        char text[TEXT_SIZE];
        (void)snprintf(text, sizeof text, "личное-%zu", i);
        /* The subject is the teacher: the page alone makes it a text about the pupil. */
        const struct saying s =
            BY(TEACHER, SUBJECT_TEACHER, i == 2 ? ANNA : TEACHER, in_parts ? text : NULL);
        const struct rules_event said = in_parts
            ? say(f, s, "{%s '%s_part': 1 %s}", of[0], of[1], of[2])
            : say(f, s, "{%s '%s': '%s' %s}", of[0], of[1], text, of[2]);
        if (i < OWN_CORRECTED) {
            say(f, BY(TEACHER, SUBJECT_TEACHER, 0, NULL),
                "{'entry_corrected': {'ref': %s, 'reason': 1, '%s': 'личное-%zu'}}",
                story_ref(said), i == 0 ? "topic" : "homework", COUNT(OWN_TEXTS) + i);
        }
    }
}

static void expect_own_texts(struct rules_fixture *f, bool are_there)
{
    static const struct question own[] = {HEAD_ASKS(get_page, "'page': 132,"),
        HEAD_ASKS(get_diary, "'pupil': 41, " WEEK ","), HEAD_ASKS(export_person, "'person': 41,")};
    char *text = read_all(f);
    size_t size;
    expect_in(text, "личное", are_there);
    expect_in(text, "для класса", true);
    for (size_t k = 0; k < COUNT(own); k++) {
        free(text);
        FILE *out = open_memstream(&text, &size);
        assert_non_null(out);
        ask(f, &own[k], "", out);
        assert_int_equal(fclose(out), 0);
        expect_in(text, are_there ? "личное-2" : "личное", are_there && k > 0);
        expect_in(text, "личное-3", are_there);
    }
    for (size_t i = 0; i < COUNT(OWN_TEXTS) + OWN_CORRECTED; i++) { /* The export has them all. */
        char wanted[TEXT_SIZE];
        (void)snprintf(wanted, sizeof wanted, "личное-%zu", i);
        expect_in(text, wanted, are_there);
    }
    free(text);
}

static void texts_for_one_pupil_are_hidden_in_drafts_and_in_parts(void **state)
{
    for (unsigned in_parts = 0; in_parts < 2; in_parts++) {
        (void)set_up_with(state, OPEN_OWN_PAGE, "");
        struct rules_fixture *f = *state;
        tell_own_texts(f, in_parts);
        const struct rules_event note =
            STORY(f, TEACHER, MONDAY, "{'note_added': {'lesson': 1002, 'text': 'нет'}}");
        say(f, BY(TEACHER, SUBJECT_TEACHER, TEACHER, "личное: причина"),
            "{'entry_voided': {'ref': %s, 'reason': 1, 'reason_part': 1}}", story_ref(note));
        STORY(f, TEACHER, MONDAY, "{'homework_set': {'lesson': 1000, 'text': 'для класса'}}");
        told.before = f->ledger.last;
        (void)block(f, BORIS, "3");
        expect_own_texts(f, true);
        const struct rules_event notes = block(f, ANNA, "3");
        expect_own_texts(f, false);
        assert_int_equal(story_void(f, HEAD, THURSDAY, notes), 0);
        expect_own_texts(f, true);
        (void)rules_tear_down(state);
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_block_hides_at_once_and_its_void_shows_again),
        TEST(each_hidden_person_has_a_number_and_a_state),
        TEST(a_name_that_is_written_after_the_act_is_shown),
        TEST(an_open_page_and_a_device_learn_of_a_block),
        TEST(answers_are_the_same_before_and_after_the_scrub),
        TEST(a_block_of_notes_hides_the_pupils_file_and_the_act_takes_it),
        cmocka_unit_test(a_file_stays_while_other_homework_needs_it),
        cmocka_unit_test(texts_for_one_pupil_are_hidden_in_drafts_and_in_parts),
        cmocka_unit_test(a_later_merge_takes_no_file),
        cmocka_unit_test(homework_on_a_pupils_own_page_is_for_that_pupil),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
