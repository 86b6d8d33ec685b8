/* A limited certificate gets a message only in a role that it names. The head here also teaches,
 * leads a class and is a mother. Each read call is made with a key for each of these roles. */
#include "journal/reads/watch_changes.h"
#include "proto/codec/encode.h"
#include "proto/short_names.h"
#include "tests/lib/every_request.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>

#define KEY(name)   (1U << ROLE(name))
#define AT_WORK     (KEY(HEAD) | KEY(SUBJECT_TEACHER) | KEY(CLASS_TEACHER))
#define COUNT(list) (sizeof(list) / sizeof *(list))

/* Whether `reader` learns of one entry through a key with these roles. */
struct probe {
    struct rules_fixture *f;
    uint64_t reader, index;
    struct rules_event event;
    uint32_t key;
    bool is_shown, is_heard;
};

static struct rules_event record(
    struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role, const char *event)
{
    (void)rules_begin(f, person, role, MONDAY);
    assert_int_equal(story_end_as(f, &ledger_front_end, MONDAY, event), 0);
    return rules_event(f, 1);
}

static struct rules_event send_letter(
    struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role, const char *to)
{
    char event[256];
    (void)snprintf(event, sizeof event, "{'message_sent': {'text_part': 1, %s}}", to);
    return record(f, person, role, event);
}

static struct rules_event act_on(struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role,
    const char *kind, struct rules_event letter)
{
    char event[256];
    (void)snprintf(event, sizeof event, "{'%s': {'ref': %s}}", kind, story_ref(letter));
    return record(f, person, role, event);
}

static struct rules_event answer(
    struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role, struct rules_event letter)
{
    char to[128];
    (void)snprintf(to, sizeof to, "'reply_to': %s", story_ref(letter));
    return send_letter(f, person, role, to);
}

/* Each answer that tells of an event has its reference. */
static void find_reference(void *arg, const struct answered *answered)
{
    struct probe *p = arg;
    struct bytes bytes;
    assert_true(encode_message(answered->reply, answered->arena, &bytes));
    p->is_shown |= bytes.size > 0 &&
        memmem(bytes.data, bytes.size, p->event.entry_id, sizeof p->event.entry_id) != NULL;
}

static bool is_open_to_limited(const struct read_call *call)
{
    static const char open[] = " "
#define LIMITED(service, Method) #Method " "
#include "journal/reads/calls.def"
        ;
    char spaced[128];
    (void)snprintf(spaced, sizeof spaced, " %s ", call->name);
    return strstr(open, spaced) != NULL;
}

static struct probe *watched;

/* A reading_cb. It watches the one entry with the key. */
static int watch_with_key(struct reading *reading, const void *request, void *reply)
{
    struct journal_reader reader = *reading->source.reader;
    struct reading limited;
    reader.caller_roles = watched->key;
    reading_begin(&limited, &reader, request, reading->source.arena, reading->err);
    return reads_watch_changes(&limited, request, watched->index, reply);
}

static void ask(struct probe *p)
{
    Zhurnal__V1__WatchChangesRequest request = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    every_request_ask(&(struct every_request){.f = p->f,
        .actor = p->reader,
        .caller_roles = p->key,
        .persons = {ANNA, VERA, p->reader},
        .pages = {PAGE},
        .classes = {CLASS},
        .refs = {p->event},
        .is_asked = is_open_to_limited,
        .check = find_reference,
        .arg = p});
    watched = p;
    const Zhurnal__V1__WatchChangesResponse *news =
        views_read_as(p->f, p->reader, 0, VIEWS_CALL(watch_changes, watch_with_key), &request);
    watched = NULL;
    p->is_heard = news->n_changes > 0;
}

/* The newest entry reaches the reader with exactly those keys that have all the needed roles. */
static void expect_roles(struct rules_fixture *f, uint64_t reader, uint32_t needed, int line)
{
    static const uint32_t keys[] = {0, KEY(HEAD), KEY(DEPUTY), KEY(SUBJECT_TEACHER),
        KEY(CLASS_TEACHER), KEY(GUARDIAN), KEY(SUBJECT_TEACHER) | KEY(CLASS_TEACHER),
        KEY(SUBJECT_TEACHER) | KEY(DEPUTY), AT_WORK, UINT32_MAX};
    const struct rules_event event = rules_event(f, 1);
    bool is_readable = false;
    for (size_t i = 0; i < COUNT(keys); i++) {
        struct probe p = {
            .f = f, .reader = reader, .index = f->ledger.last, .event = event, .key = keys[i]};
        const bool may = p.key == 0 || (p.key & needed) == needed;
        ask(&p);
        /* No answer has the reference of another person's MessageRead, whatever the key is. */
        is_readable |= p.key == 0 && p.is_shown;
        if (p.is_heard != may || (may ? is_readable && !p.is_shown : p.is_shown)) {
            fail_msg("line %d, key %#x: heard %d, shown %d", line, p.key, p.is_heard, p.is_shown);
        }
    }
}
#define EXPECT_ROLES(f, reader, needed) expect_roles((f), (reader), (needed), __LINE__)

static int set_up(void **state)
{
    const int status = rules_set_up(state);
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    STORY(f, HEAD, MONDAY,
        "{'teaching_assigned': {'teacher': %d, 'page': %d, 'from_day': %d}},"
        "{'class_teacher_assigned': {'teacher': %d, 'class_id': %d, 'from_day': %d}}," STORY_LINK,
        HEAD, PAGE, MONDAY, HEAD, CLASS, MONDAY, HEAD, VERA, "false");
    return status;
}

static void a_letter_and_its_answers_belong_to_the_role_in_which_it_was_written(void **state)
{
    static const Zhurnal__V1__Role roles[] = {
        ROLE(HEAD), ROLE(SUBJECT_TEACHER), ROLE(CLASS_TEACHER)};
    struct rules_fixture *f = *state;
    for (size_t i = 0; i < COUNT(roles); i++) {
        const uint32_t needed = 1U << roles[i];
        (void)send_letter(f, HEAD, roles[i], "'staff': [12]");
        EXPECT_ROLES(f, HEAD, needed);
        const struct rules_event letter = send_letter(f, HEAD, roles[i], "'pupils': [41]");
        EXPECT_ROLES(f, HEAD, needed);
        (void)act_on(f, HEAD, roles[i], "reminder_sent", letter);
        EXPECT_ROLES(f, HEAD, needed);
        (void)act_on(f, GUARDIAN, ROLE(GUARDIAN), "message_read", letter);
        EXPECT_ROLES(f, HEAD, needed);
        const struct rules_event complaint = answer(f, GUARDIAN, ROLE(GUARDIAN), letter);
        EXPECT_ROLES(f, HEAD, needed);
        (void)act_on(f, HEAD, roles[i], "message_read", complaint);
        EXPECT_ROLES(f, HEAD, needed);
        (void)act_on(f, HEAD, roles[i], "message_withdrawn", letter);
        EXPECT_ROLES(f, HEAD, needed);
    }
}

static void a_letter_to_her_person_needs_all_her_assignments(void **state)
{
    struct rules_fixture *f = *state;
    (void)send_letter(f, DEPUTY, ROLE(DEPUTY), "'staff': [11]");
    EXPECT_ROLES(f, HEAD, AT_WORK);
    (void)send_letter(f, GUARDIAN, ROLE(GUARDIAN), "'staff': [11]");
    EXPECT_ROLES(f, HEAD, AT_WORK);
    (void)send_letter(f, GUARDIAN, ROLE(GUARDIAN), "'staff': [21]");
    EXPECT_ROLES(f, TEACHER, KEY(SUBJECT_TEACHER));
}

static void the_letters_of_a_former_deputy_stay_those_of_a_deputy(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, HEAD, MONDAY,
        "{'teaching_assigned': {'teacher': %d, 'page': %d, 'from_day': %d}},"
        "{'role_revoked': {'person': %d, 'role': 'ROLE_DEPUTY', 'last_day': %d}}",
        DEPUTY, OTHER_PAGE, MONDAY, DEPUTY, MONDAY);
    (void)send_letter(f, HEAD, ROLE(HEAD), "'staff': [12]");
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    STORY(f, HEAD, WEDNESDAY, "{'message_sent': {'text_part': 1, 'staff': [12]}}");
    EXPECT_ROLES(f, DEPUTY, KEY(SUBJECT_TEACHER));
    struct probe p = {.f = f, .reader = DEPUTY, .index = f->ledger.last - 1};
    p.key = KEY(SUBJECT_TEACHER);
    ask(&p);
    assert_false(p.is_heard);
    p.key |= KEY(DEPUTY);
    ask(&p);
    assert_true(p.is_heard);
}

static void a_copy_belongs_to_the_role_that_gets_it(void **state)
{
    struct rules_fixture *f = *state;
    (void)send_letter(f, DEPUTY, ROLE(DEPUTY), "'pupils': [41], 'for_class_teacher': true");
    EXPECT_ROLES(f, HEAD, KEY(CLASS_TEACHER));
    (void)send_letter(f, TEACHER, ROLE(SUBJECT_TEACHER), "'pupils': [43]");
    EXPECT_ROLES(f, HEAD, KEY(GUARDIAN));
}

static void her_report_of_an_absence_is_that_of_a_mother(void **state)
{
    struct rules_fixture *f = *state;
    struct probe p = {.f = f, .reader = HEAD, .key = KEY(SUBJECT_TEACHER)};
    p.event = record(f, HEAD, ROLE(GUARDIAN),
        "{'absence_reported': {'pupil': 43, 'from_day': 20261123, 'to_day': 20261124,"
        "'absence_reason': 'ABSENCE_REASON_ILLNESS'}}");
    p.index = f->ledger.last;
    ask(&p);
    assert_false(p.is_shown);
    p.key = KEY(GUARDIAN);
    ask(&p);
    assert_true(p.is_shown);
}

static void check_as_mother(void *count, const struct answered *answered)
{
    const Zhurnal__V1__ListMessagesResponse *list = (const void *)answered->reply;
    for (size_t i = 0; answered->call->reading == reads_list_messages && i < list->n_messages;
         i++) {
        assert_null(list->messages[i]->receipts);
        assert_int_equal(list->messages[i]->n_staff_names, 0);
        (*(unsigned *)count)++;
    }
}

static void as_a_mother_she_does_not_see_who_else_got_her_own_announcement(void **state)
{
    struct rules_fixture *f = *state;
    unsigned count = 0;
    (void)send_letter(f, HEAD, ROLE(HEAD), "'class_id': 110, 'staff': [12]");
    every_request_ask(&(struct every_request){.f = f,
        .actor = HEAD,
        .caller_roles = KEY(GUARDIAN),
        .is_asked = is_open_to_limited,
        .check = check_as_mother,
        .arg = &count});
    assert_true(count > 0);
}

/* The verdict on what the head does with a letter in this role, through a key with these roles. */
static enum rule act_with_key(struct rules_fixture *f, uint32_t key, Zhurnal__V1__Role role,
    const char *beginning, struct rules_event letter)
{
    char event[256];
    Zhurnal__V1__Principal limited = ledger_front_end;
    limited.limited_roles = key | KEY(UNSPECIFIED);
    (void)snprintf(event, sizeof event, "{%s: %s}}", beginning, story_ref(letter));
    (void)rules_begin(f, HEAD, role, MONDAY);
    return story_end_as(f, &limited, MONDAY, event);
}

#define ANSWER   "'message_sent': {'text_part': 1, 'reply_to'"
#define READ     "'message_read': {'ref'"
#define REMIND   "'reminder_sent': {'ref'"
#define WITHDRAW "'message_withdrawn': {'ref'"

static void a_key_cannot_act_on_a_letter_that_is_hidden_from_it(void **state)
{
    struct rules_fixture *f = *state;
    const Zhurnal__V1__Role role = ROLE(SUBJECT_TEACHER);
    const struct rules_event own = send_letter(f, HEAD, ROLE(HEAD), "'pupils': [41]");
    const struct rules_event complaint = answer(f, GUARDIAN, ROLE(GUARDIAN), own);
    const struct {
        const char *beginning;
        struct rules_event letter;
        enum rule refusal;
    } acts[] = {{ANSWER, complaint, RULE_NO_RECIPIENT}, {READ, complaint, RULE_NO_RECIPIENT},
        {REMIND, own, RULE_NOT_OWN_MESSAGE}, {WITHDRAW, own, RULE_NOT_OWN_MESSAGE}};
    for (size_t i = 0; i < COUNT(acts); i++) {
        const uint32_t key = KEY(SUBJECT_TEACHER);
        assert_int_equal(
            act_with_key(f, key, role, acts[i].beginning, acts[i].letter), acts[i].refusal);
        assert_int_equal(
            act_with_key(f, key | KEY(HEAD), role, acts[i].beginning, acts[i].letter), 0);
    }
}

static void a_key_keeps_her_work_and_her_family_apart(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event to_mother =
        send_letter(f, TEACHER, ROLE(SUBJECT_TEACHER), "'pupils': [43]");
    const struct rules_event to_head = send_letter(f, DEPUTY, ROLE(DEPUTY), "'staff': [11]");
    assert_int_equal(act_with_key(f, AT_WORK, ROLE(HEAD), READ, to_mother), RULE_NO_RECIPIENT);
    assert_int_equal(act_with_key(f, KEY(GUARDIAN), ROLE(GUARDIAN), READ, to_mother), 0);
    assert_int_equal(
        act_with_key(f, KEY(GUARDIAN), ROLE(GUARDIAN), READ, to_head), RULE_NO_RECIPIENT);
    assert_int_equal(act_with_key(f, AT_WORK, ROLE(HEAD), READ, to_head), 0);
}

/* An entry may be on its way while the level is raised. */
static void an_entry_of_level_12_has_no_roles_of_a_key(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event own = send_letter(f, HEAD, ROLE(HEAD), "'pupils': [41]");
    f->ledger.level = LEVEL_OF_SIGNATURES;
    assert_int_equal(act_with_key(f, KEY(GUARDIAN), ROLE(GUARDIAN), WITHDRAW, own), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_letter_and_its_answers_belong_to_the_role_in_which_it_was_written),
        TEST(a_letter_to_her_person_needs_all_her_assignments),
        TEST(the_letters_of_a_former_deputy_stay_those_of_a_deputy),
        TEST(a_copy_belongs_to_the_role_that_gets_it),
        TEST(her_report_of_an_absence_is_that_of_a_mother),
        TEST(as_a_mother_she_does_not_see_who_else_got_her_own_announcement),
        TEST(a_key_cannot_act_on_a_letter_that_is_hidden_from_it),
        TEST(a_key_keeps_her_work_and_her_family_apart),
        TEST(an_entry_of_level_12_has_no_roles_of_a_key),
    };
    return cmocka_run_group_tests_name("journal/limited_messages", tests, NULL, NULL);
}
