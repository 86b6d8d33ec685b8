/* No stored text can close a list. The ledger of these tests makes the texts that it records huge.
 */
#include "journal/model/long_texts.h"
#include "journal/reports/catalogue.h"
#include "proto/codec/encode.h"
#include "proto/codec/guard.h"
#include "proto/codec/values.h"
#include "proto/short_names.h"
#include "tests/lib/environment.h"
#include "tests/lib/random_school.h"
#include "tests/lib/read_calls.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <stdio.h>

enum { LETTER_SIZE = 1900000, ENTRY_SIZE = 700000 };

/* ---- huge texts ---- */

/* Copies the message, and lets each text end with so many more letters. Counts the texts. */
static uint8_t *put_longer(uint8_t *at, const ProtobufCMessageDescriptor *type,
    struct bytes message, size_t more, unsigned *texts)
{
    struct wire_reader reader = wire_reader_of(message);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        const ProtobufCFieldDescriptor *known =
            protobuf_c_message_descriptor_get_field(type, field.number);
        uint8_t *value = at + WIRE_HEAD_MAX;
        struct bytes kept = field.whole;
        if (known->type == PROTOBUF_C_TYPE_MESSAGE &&
            known->descriptor != &zhurnal__v1__actor__descriptor) {
            const uint8_t *end = put_longer(value, known->descriptor, field.bytes, more, texts);
            kept = bytes_of(value, (size_t)(end - value));
            at = wire_put_head(at, field.number, kept.size);
        } else if (known->type == PROTOBUF_C_TYPE_STRING) {
            memcpy(value, field.bytes.data, field.bytes.size);
            memset(value + field.bytes.size, 'x', more);
            kept = bytes_of(value, field.bytes.size + more);
            at = wire_put_head(at, field.number, kept.size);
            ++*texts;
        }
        memmove(at, kept.data, kept.size);
        at += kept.size;
    }
    return at;
}

/* The texts of the request share so many more bytes. */
static struct bytes make_longer(struct bytes request, size_t more)
{
    static uint8_t room[SUBMISSION_REQUEST_MAX];
    const ProtobufCMessageDescriptor *type = &zhurnal__v1__append_request__descriptor;
    unsigned texts = 0;
    (void)put_longer(room, type, request, 0, &texts);
    const uint8_t *end = put_longer(room, type, request, texts > 0 ? more / texts : 0, &texts);
    return bytes_of(room, (size_t)(end - room));
}

static struct bytes make_huge_letter(struct bytes request)
{
    return make_longer(request, LETTER_SIZE);
}

static unsigned tried[KINDS_MAX];

/* The log has room for only a few huge entries of each kind. */
static struct bytes make_some_huge(struct bytes request)
{
    enum { APPEND_DRAFT = 1, DRAFT_EVENTS = 4, TRIES = 6, ACCEPTED = 3 };
    struct bytes draft;
    struct bytes encoded;
    struct arena arena;
    assert_true(wire_first(request, APPEND_DRAFT, &draft));
    assert_true(wire_first(draft, DRAFT_EVENTS, &encoded));
    arena_init(&arena, READING_ARENA_LIMIT);
    const Zhurnal__V1__Event *event =
        (void *)guard_decode(&zhurnal__v1__event__descriptor, encoded, &arena, NULL);
    const unsigned kind = event->kind_case;
    arena_reset(&arena);
    const bool has_room = tried[kind] < TRIES && random_school_accepted[kind] < ACCEPTED;
    const struct bytes longer = has_room ? make_longer(request, ENTRY_SIZE) : request;
    tried[kind] += longer.size > request.size;
    return longer;
}

/* ---- lists with a continuation ---- */

static void three_huge_letters_are_read_whole_by_the_token(void **state)
{
    struct rules_fixture *f = *state;
    ledger_rewrite = make_huge_letter;
    for (unsigned i = 0; i < 3; i++) {
        struct school_draft *draft = rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY);
        Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
        sent->class_id = CLASS;
        sent->text_part = draft_part(draft, CLASS_TEACHER, ZHURNAL__V1__BASIS__BASIS_SERVICE, "x");
        assert_int_equal(rules_end_at(f, MONDAY, AT(9, i)), 0);
    }
    Zhurnal__V1__ListMessagesRequest request = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    char token[64] = "";
    request.token = token;
    for (unsigned i = 0; i < 3; i++) {
        const Zhurnal__V1__ListMessagesResponse *inbox =
            views_read_as(f, GUARDIAN, 0, VIEWS_CALL(list_messages, reads_list_messages), &request);
        assert_int_equal(inbox->n_messages, 1);
        assert_int_equal(strlen(inbox->messages[0]->text), LETTER_SIZE + 1);
        assert_int_equal(inbox->next_token[0] == '\0', i == 2);
        (void)snprintf(token, sizeof token, "%s", inbox->next_token);
    }
}

static void three_huge_names_are_read_whole_by_the_token(void **state)
{
    struct rules_fixture *f = *state;
    ledger_rewrite = make_huge_letter;
    for (uint64_t person = LESSON; person < LESSON + 3; person++) {
        struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
        Zhurnal__V1__PersonRegistered *e = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
        e->person = person;
        e->surname_part = draft_part(draft, person, ZHURNAL__V1__BASIS__BASIS_LAW, "x");
        assert_int_equal(rules_end(f), 0);
    }
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    char token[64] = "";
    unsigned whole = 0;
    request.staff = true;
    request.token = token;
    for (unsigned i = 0; i < 3; i++) {
        const Zhurnal__V1__ListPersonsResponse *list =
            views_read_as(f, HEAD, 0, VIEWS_CALL(list_persons, reads_list_persons), &request);
        for (size_t k = 0; k < list->n_persons; k++) {
            whole += strlen(list->persons[k]->surname) == LETTER_SIZE + 1;
        }
        (void)snprintf(token, sizeof token, "%s", list->next_token);
    }
    assert_int_equal(whole, 3);
    assert_string_equal(token, "");
}

static void a_text_is_shortened_between_letters(void **state)
{
    struct rules_fixture *f = *state;
    static const char whole[] = "Тема урока: проценты 25%";
    const struct bytes text = bytes_of(whole, strlen(whole));
    assert_string_equal(long_texts_shorten(&f->arena, text, text.size), whole);
    assert_string_equal(long_texts_shorten(&f->arena, text, 39), "Тем[текст сокращён]…");
    assert_string_equal(long_texts_shorten(&f->arena, text, 38), "Тем[текст сокращён]…");
}

/* ---- all calls ---- */

static unsigned answers[READ_CALLS];
static unsigned shortened[READ_CALLS];

static void expect_open(const char *name, int status, const struct error *err)
{
    if (status != STATUS_OK && status != STATUS_NOT_FOUND && status != STATUS_INVALID &&
        status != STATUS_DENIED && status != STATUS_PRECONDITION) {
        fail_msg("%s: %s", name, err->text);
    }
}

/* Most requests ask for much: they have no limit, and all days of a month. */
static ProtobufCMessage *make_request(struct random_school *s, unsigned k)
{
    struct school_draft *memory = ledger_begin(&s->f->ledger, 0);
    ProtobufCMessage *request = draft_message(memory, read_calls[k].request);
    random_fields_change(&s->fields, request, 1 + random_below(&s->fields.random, 3));
    if (values_place(request, "school") != NULL) {
        *(uint64_t *)values_place(request, "school") = LEDGER_SCHOOL;
    }
    if (values_place(request, "actor") != NULL) {
        draft_set_actor(memory, random_fields_once_in(&s->fields, 4) ? GUARDIAN : HEAD, 0);
        *(void **)values_place(request, "actor") = &memory->actor;
    }
    if (values_place(request, "ref") != NULL) {
        *(void **)values_place(request, "ref") =
            rules_ref(memory, &random_school_choose(s, 0)->ref);
    }
    if (values_place(request, "as_of_index") != NULL) {
        *(uint64_t *)values_place(request, "as_of_index") = 0;
    }
    if (values_place(request, "from_day") != NULL && values_place(request, "to_day") != NULL) {
        *(uint32_t *)values_place(request, "from_day") = 20261101;
        *(uint32_t *)values_place(request, "to_day") = 20261231;
    }
    return request;
}

static void read_once(struct random_school *s, unsigned k)
{
    const struct ledger_call call = {
        &ledger_front_end, read_calls[k].reading, make_request(s, k), read_calls[k].reply};
    const ProtobufCMessage *reply;
    struct bytes encoded;
    struct arena arena;
    struct error err = {0};
    random_school_begin_step(call.reply->short_name, call.request);
    arena_init(&arena, READING_ARENA_LIMIT);
    const int status = ledger_read(&s->f->ledger, &s->f->journal, &call, &arena, &reply, &err);
    expect_open(call.reply->short_name, status, &err);
    if (status == STATUS_OK) {
        arena.limit = SIZE_MAX; /* The ledger has made a copy of the answer. */
        assert_true(encode_message(reply, &arena, &encoded));
        assert_in_range(encoded.size, 0, READING_MESSAGE_MAX);
        answers[k]++;
        shortened[k] += memmem(encoded.data, encoded.size, "x[текст", strlen("x[текст")) != NULL;
    }
    arena_reset(&arena);
}

static void run_reports(struct random_school *s)
{
    struct report report;
    for (const char *at = NULL; catalogue_next(&at, &report);) {
        struct report_call call = {.name = report.name};
        struct error err = {0};
        for (size_t i = 0; i < report.parameter_count; i++) {
            const char *name = call.arguments[i].name = report.parameters[i].name;
            const bool is_day =
                report.parameters[i].kind == ZHURNAL__V1__PARAMETER_KIND__PARAMETER_KIND_DAY;
            call.arguments[i].value = !is_day ? (int64_t)random_fields_id(&s->fields, name)
                : strcmp(name, "from") == 0   ? SET_UP_DAY
                                              : 20261231;
        }
        random_school_begin_step(report.name, NULL);
        expect_open(report.name, report_try(s->f, &call, &err), &err);
    }
}

/* Returns how many calls have shortened a text, in this school or an earlier one. */
static unsigned read_school(uint64_t seed)
{
    enum { ANSWERS = 3, REQUESTS_MAX = 60 };
    static struct random_school s;
    unsigned with_shortened = 0;
    memset(answers, 0, sizeof answers);
    memset(tried, 0, sizeof tried);
    memset(random_school_accepted, 0, sizeof random_school_accepted);
    random_school_open(&s, seed);
    for (unsigned i = 0; i < s.count; i++) { /* Later events are made from these. */
        const ProtobufCMessage *event = &s.accepted[i].event->base;
        struct bytes encoded;
        assert_true(encode_message(event, &s.arena, &encoded));
        s.accepted[i].event = (void *)long_texts_decode(event->descriptor, encoded, 100, &s.arena);
    }
    for (; s.round < ROUNDS; s.round++) {
        random_school_record(&s, ENTRIES_IN_ROUND);
    }
    for (unsigned k = 0; k < READ_CALLS; k++) {
        for (unsigned i = 0; i < REQUESTS_MAX && answers[k] < ANSWERS; i++) {
            read_once(&s, k);
        }
        with_shortened += shortened[k] > 0;
    }
    run_reports(&s);
    random_school_close(&s);
    return with_shortened;
}

/* A new field changes what a seed gives. So more schools follow while they show too little. */
static void no_call_fails_in_a_school_with_huge_texts(void **state)
{
    enum { SCHOOLS_MAX = 10 };
    const uint64_t first = from_environment("ZHURNAL_SEED", 5);
    (void)state;
    ledger_rewrite = make_some_huge;
    for (uint64_t seed = first; read_school(seed) < READ_CALLS / 3; seed++) {
        assert_true(seed < first + SCHOOLS_MAX);
    }
}

static int set_up(void **state)
{
    ledger_rewrite = NULL;
    return rules_set_up(state);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(three_huge_letters_are_read_whole_by_the_token),
        TEST(three_huge_names_are_read_whole_by_the_token),
        TEST(a_text_is_shortened_between_letters),
        cmocka_unit_test(no_call_fails_in_a_school_with_huge_texts),
    };
    ledger_ahead_size = 32 << 20;
    return cmocka_run_group_tests(tests, NULL, NULL);
}
