#include "tests/lib/story.h"

#include "proto/codec/json.h"
#include "proto/short_names.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_SIZE = 8 << 10, REF_SIZE = 80, LOGIN_SIZE = 32 };

/* ---- writing ---- */

static Zhurnal__V1__Role role_of(uint64_t person)
{
    switch (person) {
    case HEAD:
        return ROLE(HEAD);
    case DEPUTY:
        return ROLE(DEPUTY);
    case SECRETARY:
        return ROLE(SECRETARY);
    case TEACHER:
    case OTHER_TEACHER:
        return ROLE(SUBJECT_TEACHER);
    case CLASS_TEACHER:
        return ROLE(CLASS_TEACHER);
    case ANNA:
    case VERA:
        return ROLE(PUPIL);
    default:
        return ROLE(GUARDIAN);
    }
}

enum rule story_end_as(struct rules_fixture *f, const Zhurnal__V1__Principal *principal,
    uint32_t day, const char *events)
{
    char json[2 * TEXT_SIZE];
    struct arena arena;
    struct error err;
    ProtobufCMessage *message;
    snprintf(json, sizeof json, "{'events': [%s]}", events);
    for (char *quote = json; (quote = strchr(quote, '\'')) != NULL;) {
        *quote = '"';
    }
    arena_init(&arena, 1 << 20);
    if (json_decode(&zhurnal__v1__draft__descriptor, json, strlen(json), &arena, &message, &err) !=
        STATUS_OK) {
        fail_msg("%s: %s", events, err.text);
    }
    const Zhurnal__V1__Draft *said = (const Zhurnal__V1__Draft *)message;
    struct school_draft *draft = f->ledger.draft;
    (void)draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Текст");
    (void)draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, "");
    for (size_t i = 0; i < said->n_events; i++) {
        said->events[i]->day = said->events[i]->day != 0 ? said->events[i]->day : day;
        draft->events[draft->draft.n_events++] = said->events[i];
    }
    enum rule rule = rules_end_as(f, principal);
    arena_reset(&arena);
    return rule;
}

enum rule story_try(struct rules_fixture *f, uint64_t person, uint32_t day, const char *format, ...)
{
    char events[TEXT_SIZE];
    va_list arguments;
    va_start(arguments, format);
    assert_true(vsnprintf(events, sizeof events, format, arguments) < TEXT_SIZE);
    va_end(arguments);
    (void)rules_begin(f, person, role_of(person), day);
    return story_end_as(f, &ledger_front_end, day, events);
}

struct rules_event story_accepted(struct rules_fixture *f, enum rule rule, int line)
{
    if (rule != 0) {
        fail_msg("line %d: %s", line, f->sentence);
    }
    return rules_event(f, 1);
}

const char *story_ref(struct rules_event event)
{
    static char texts[4][REF_SIZE];
    static unsigned next;
    char *text = texts[next++ % 4];
    char *json;
    Zhurnal__V1__EventRef ref = ZHURNAL__V1__EVENT_REF__INIT;
    ref.entry_id = (ProtobufCBinaryData){.data = event.entry_id, .len = sizeof event.entry_id};
    ref.event = event.number;
    assert_int_equal(json_encode(&ref.base, &json, NULL), STATUS_OK);
    snprintf(text, REF_SIZE, "%s", json);
    free(json);
    return text;
}

enum rule story_void(
    struct rules_fixture *f, uint64_t person, uint32_t day, struct rules_event event)
{
    return story_try(
        f, person, day, "{'entry_voided': {'ref': %s, 'reason': 1}}", story_ref(event));
}

void story_sign_off(struct rules_fixture *f, uint64_t page, uint64_t period)
{
    STORY(f, DEPUTY, MONDAY,
        "{'page_signed_off': {'page': %" PRIu64 ", 'period': %" PRIu64 ", 'seen_index': %" PRIu64
        "}}",
        page, period, f->ledger.last);
}

void story_unlock(struct rules_fixture *f, uint64_t page, uint64_t period, uint32_t to_day)
{
    STORY(f, DEPUTY, MONDAY,
        "{'unlock_granted': {'page': %" PRIu64 ", 'period': %" PRIu64 ", 'to_day': %" PRIu32
        ", 'reason_part': 1}}",
        page, period, to_day);
}

void story_give_code(struct rules_fixture *f, uint64_t person, uint8_t login)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__CredentialSet *set = DRAFT_ADD(draft, credential_set, CREDENTIAL_SET);
    set->person = person;
    set->login_hmac.len = LOGIN_SIZE;
    set->login_hmac.data = memset(draft_alloc(draft, LOGIN_SIZE), login, LOGIN_SIZE);
    set->secret_part = draft_part(draft, person, ZHURNAL__V1__BASIS__BASIS_SERVICE, "hash");
    set->one_time = true;
    assert_int_equal(rules_end(f), 0);
}

/* ---- reading ---- */

uint64_t story_login(struct rules_fixture *f, uint8_t login)
{
    const struct reading_call *call = VIEWS_CALL(get_credential, reads_get_credential);
    uint8_t hmac[LOGIN_SIZE];
    Zhurnal__V1__GetCredentialRequest request = ZHURNAL__V1__GET_CREDENTIAL_REQUEST__INIT;
    memset(hmac, login, sizeof hmac);
    request.login_hmac = (ProtobufCBinaryData){.data = hmac, .len = sizeof hmac};
    if (views_try_as(f, 0, 0, call, &request) == STATUS_NOT_FOUND) {
        return 0;
    }
    const Zhurnal__V1__GetCredentialResponse *reply = views_read_as(f, 0, 0, call, &request);
    return reply->person;
}

static char text[TEXT_SIZE];

static void put_lesson(FILE *out, const Zhurnal__V1__PageLesson *lesson, uint64_t pupil)
{
    for (size_t i = 0; i < lesson->n_marks; i++) {
        if (lesson->marks[i]->pupil == pupil) {
            (void)fprintf(out, " %" PRIu32, lesson->marks[i]->mark->number);
        }
    }
    for (size_t i = 0; i < lesson->n_attendance; i++) {
        if (lesson->attendance[i]->pupil == pupil) {
            bool is_late =
                lesson->attendance[i]->code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_LATE;
            (void)fputs(is_late ? " ОП" : " Н", out);
        }
    }
}

static void put_mean(FILE *out, Zhurnal__V1__SubjectResult **results, size_t count, uint64_t pupil)
{
    for (size_t i = 0; i < count; i++) {
        const Zhurnal__V1__SubjectResult *result = results[i];
        if (result->pupil != pupil || result->period != QUARTER || result->subject != SUBJECT) {
            continue;
        }
        if (result->mean != 0) {
            (void)fprintf(out, " = %" PRIu32, result->mean);
        }
        if (result->final_mark != NULL) {
            (void)fprintf(out, " final %" PRIu32, result->final_mark->number);
        }
    }
}

static int by_id(const void *left, const void *right)
{
    uint64_t a = (*(Zhurnal__V1__PagePupil *const *)left)->person;
    uint64_t b = (*(Zhurnal__V1__PagePupil *const *)right)->person;
    return (a > b) - (a < b);
}

static FILE *open_text(void)
{
    text[0] = '\0';
    FILE *out = fmemopen(text, sizeof text, "w");
    assert_non_null(out);
    return out;
}

const char *story_page(struct rules_fixture *f, uint64_t page, uint64_t as_of)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.page = page;
    request.as_of_index = as_of;
    const Zhurnal__V1__GetPageResponse *reply =
        views_read_as(f, HEAD, 0, VIEWS_CALL(get_page, reads_get_page), &request);
    FILE *out = open_text();
    if (reply->n_pupils > 1) {
        qsort(reply->pupils, reply->n_pupils, sizeof *reply->pupils, by_id);
    }
    for (size_t i = 0; i < reply->n_pupils; i++) {
        uint64_t pupil = reply->pupils[i]->person;
        (void)fprintf(out, "%s%" PRIu64 ":", i > 0 ? " " : "", pupil);
        for (size_t k = 0; k < reply->n_lessons; k++) {
            put_lesson(out, reply->lessons[k], pupil);
        }
        put_mean(out, reply->results, reply->n_results, pupil);
        (void)fputc(';', out);
    }
    assert_int_equal(fclose(out), 0);
    return text;
}

const char *story_diary(struct rules_fixture *f, uint64_t reader, uint64_t pupil)
{
    const struct reading_call *call = VIEWS_CALL(get_diary, reads_get_diary);
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = pupil;
    request.from_day = MONDAY - 14;
    request.to_day = MONDAY + 6;
    if (views_try_as(f, reader, 0, call, &request) == STATUS_DENIED) {
        return "denied";
    }
    const Zhurnal__V1__GetDiaryResponse *reply = views_read_as(f, reader, 0, call, &request);
    uint64_t shown = reply->n_results > 0 ? reply->results[0]->pupil : pupil;
    FILE *out = open_text();
    for (size_t k = 0; k < reply->n_lessons; k++) {
        put_lesson(out, reply->lessons[k]->lesson, shown);
    }
    put_mean(out, reply->results, reply->n_results, shown);
    assert_int_equal(fclose(out), 0);
    return text;
}

const Zhurnal__V1__ListMessagesResponse *story_messages(
    struct rules_fixture *f, uint64_t person, bool unread_only)
{
    Zhurnal__V1__ListMessagesRequest request = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    request.with_persons = true;
    request.unread_only = unread_only;
    return views_read_as(f, person, 0, VIEWS_CALL(list_messages, reads_list_messages), &request);
}
