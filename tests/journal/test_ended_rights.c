/* After each way in which a right ends, every event and every read call is tried again. Each former
 * holder has talked with the family or the school before, and most of them have another role or
 * another child. The walks go through the tables, so they cover a new event or call by themselves.
 */
#include "proto/codec/encode.h"
#include "proto/short_names.h"
#include "tests/lib/environment.h"
#include "tests/lib/planted.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>

#define COUNT(list) (sizeof(list) / sizeof *(list))

enum { FIRST_HOLDER = 2000, TWIN = 1000, JSON_SIZE = 512, FAR_PAGE = 133 };

/* In these texts @ is the holder, + his second card, and # the pupil. The rights begin with the
 * year. They end in September, so that the days of grace are over on MONDAY. */
#define LINK(more) "{'guardian_linked': {'guardian': @, 'pupil': #, 'guardian_kind': 1" more "}"
#define LINKED     LINK("") "}"
#define TEACHES    "{'teaching_assigned': {'teacher': @, 'page': 130, 'from_day': 20260901}}"
#define LEADS      "{'class_teacher_assigned': {'teacher': @, 'class_id': 110, 'from_day': 20260901}}"
#define SUBSTITUTES(to) \
    "{'substitution_set': {'absent': 21, 'substitute': @, 'from_day': 20260901, 'to_day': " to "}"
#define GRANTED(role) "{'role_granted': {'person': @, 'role': '" role "', 'from_day': 20260901}}"
#define REVOKED(role) "{'role_revoked': {'person': @, 'role': '" role "', 'last_day': 20260930}}"
#define ACTS(to)      "{'acting_head_appointed': {'person': @, 'from_day': 20260901, 'to_day': " to "}"
#define DISMISSED     "{'staff_dismissed': {'person': @, 'last_day': 20260930}}"
#define VOIDED        "{'entry_voided': {'ref': $, 'reason': 1}}"
#define INSTEAD       ", 'replaces': $, 'correction_reason': 1, 'day': 20260901}"

static const struct ending {
    const char *name;
    Zhurnal__V1__Role role;
    const char *right, *end; /* $ is the event of the right. */
} endings[] = {
    {"a restriction", ROLE(GUARDIAN), LINKED, LINK(", 'restricted': true") "}"},
    {"a corrected link", ROLE(GUARDIAN), LINKED, LINK(", 'restricted': true") INSTEAD},
    {"an ended link", ROLE(GUARDIAN), LINKED, "{'guardian_unlinked': {'guardian': @, 'pupil': #}}"},
    {"a voided link", ROLE(GUARDIAN), LINKED, VOIDED},
    {"a merge with a restricted card", ROLE(GUARDIAN), LINKED,
        "{'person_registered': {'person': +}}, {'guardian_linked': {'guardian': +, 'pupil': #, "
        "'guardian_kind': 1, 'restricted': true}}, {'persons_merged': {'person': @, 'dropped': "
        "+}}"},
    {"an ended assignment", ROLE(SUBJECT_TEACHER), TEACHES,
        "{'teaching_ended': {'teacher': @, 'page': 130, 'last_day': 20260930}}"},
    {"a voided assignment", ROLE(SUBJECT_TEACHER), TEACHES, VOIDED},
    {"a teacher's dismissal", ROLE(SUBJECT_TEACHER), TEACHES, DISMISSED},
    {"the end of a class teacher", ROLE(CLASS_TEACHER), LEADS,
        "{'class_teacher_ended': {'teacher': @, 'class_id': 110, 'last_day': 20260930}}"},
    {"a voided class teacher", ROLE(CLASS_TEACHER), LEADS, VOIDED},
    {"a class teacher's dismissal", ROLE(CLASS_TEACHER), LEADS, DISMISSED},
    {"a substitution that is over", ROLE(SUBSTITUTE), SUBSTITUTES("20261130") "}",
        SUBSTITUTES("20260930") INSTEAD},
    {"a voided substitution", ROLE(SUBSTITUTE), SUBSTITUTES("20261130") "}", VOIDED},
    {"a substitute's dismissal", ROLE(SUBSTITUTE), SUBSTITUTES("20261130") "}", DISMISSED},
    {"a revoked deputy", ROLE(DEPUTY), GRANTED("ROLE_DEPUTY"), REVOKED("ROLE_DEPUTY")},
    {"a voided deputy", ROLE(DEPUTY), GRANTED("ROLE_DEPUTY"), VOIDED},
    {"a deputy's dismissal", ROLE(DEPUTY), GRANTED("ROLE_DEPUTY"), DISMISSED},
    {"a revoked secretary", ROLE(SECRETARY), GRANTED("ROLE_SECRETARY"), REVOKED("ROLE_SECRETARY")},
    {"an acting head's last day", ROLE(HEAD), ACTS("20261130") "}", ACTS("20260930") INSTEAD},
    {"a voided acting head", ROLE(HEAD), ACTS("20261130") "}", VOIDED},
};

/* What the holder keeps: nothing, another child in the same class, or also a page of another class.
 */
enum rest { REST_NOTHING, REST_CHILD, REST_CHILD_AND_PAGE, RESTS };

struct holder {
    const struct ending *ending;
    enum rest rest;
    uint64_t person, pupil;
    struct rules_event right;
    /* His letter, its answer, and a letter to him. number 0: his role writes none. */
    struct rules_event letter, answer, to_him;
};

static unsigned faults;

static void fault(const struct holder *h, const char *what, const char *how)
{
    static const char *const rests[] = {"", ", with another child", ", with a child and a page"};
    print_error("after %s%s: %s %s\n", h->ending->name, rests[h->rest], what, how);
    faults++;
}

/* Here the pupil's own move ends a right. */
static const struct ending pupil_left = {"the pupil has left", ROLE(PUPIL), NULL,
    "{'pupil_left': {'pupil': #, 'class_id': 110}, 'day': 20260930}"};
static const struct ending pupil_moved = {"the pupil's move to another class", ROLE(CLASS_TEACHER),
    NULL, "{'pupil_moved': {'pupil': #, 'from_class': 110, 'to_class': 112}}"};

/* ---- the holders ---- */

static enum rule head_records(
    struct rules_fixture *f, const struct holder *h, uint32_t day, const char *pattern)
{
    char json[JSON_SIZE];
    size_t used = 0;
    for (const char *c = pattern; *c != 0; c++) {
        const uint64_t id = *c == '@' ? h->person
            : *c == '+'               ? h->person + TWIN
            : *c == '#'               ? h->pupil
                                      : 0;
        char *at = json + used;
        const size_t room = sizeof json - used;
        used += (size_t)(id != 0 ? snprintf(at, room, "%u", (unsigned)id)
                : *c == '$'      ? snprintf(at, room, "%s", story_ref(h->right))
                                 : snprintf(at, room, "%c", *c));
        assert_true(used < sizeof json);
    }
    return story_try(f, HEAD, day, "%s", json);
}

static struct rules_event must(struct rules_fixture *f, const struct holder *h, enum rule rule)
{
    if (rule != 0) {
        fail_msg("%s: %s", h->ending->name, f->sentence);
    }
    return rules_event(f, 1);
}

struct letter {
    uint64_t from;
    Zhurnal__V1__Role role;
    uint64_t to_staff, to_guardian, to_family;
    const struct rules_event *reply_to;
    const char *text;
};

static enum rule write_letter(struct rules_fixture *f, struct letter l)
{
    struct school_draft *draft = rules_begin(f, l.from, l.role, MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->text_part = draft_part(draft, l.from, ZHURNAL__V1__BASIS__BASIS_SERVICE, l.text);
    sent->staff = &l.to_staff;
    sent->n_staff = l.to_staff != 0;
    sent->guardians = &l.to_guardian;
    sent->n_guardians = l.to_guardian != 0;
    sent->pupils = &l.to_family;
    sent->n_pupils = l.to_family != 0;
    sent->reply_to = l.reply_to != NULL ? rules_ref(draft, l.reply_to) : NULL;
    return rules_end(f);
}

static bool is_guardian(const struct holder *h)
{
    return h->ending->role == ROLE(GUARDIAN);
}

/* The other side of his conversation: the class teacher, or Anna's mother. */
static struct letter letter_of_other(const struct holder *h, const struct rules_event *reply_to)
{
    return (struct letter){.from = is_guardian(h) ? CLASS_TEACHER : GUARDIAN,
        .role = is_guardian(h) ? ROLE(CLASS_TEACHER) : ROLE(GUARDIAN),
        .reply_to = reply_to,
        .text = PLANTED_PERSONAL};
}

/* Who still works at the school keeps the letters of his work, so he begins no conversation. */
static void talk(struct rules_fixture *f, struct holder *h)
{
    struct letter his = {.from = h->person, .role = h->ending->role, .text = PLANTED_OTHER};
    if (is_guardian(h)) {
        struct letter to_him = letter_of_other(h, NULL);
        to_him.to_guardian = h->person;
        h->to_him = must(f, h, write_letter(f, to_him));
        his.to_staff = CLASS_TEACHER;
    } else if (h->rest == REST_CHILD_AND_PAGE || his.role == ROLE(SECRETARY) ||
        his.role == ROLE(SUBSTITUTE)) {
        return;
    } else {
        his.to_guardian = GUARDIAN;
    }
    h->letter = must(f, h, write_letter(f, his));
    h->answer = must(f, h, write_letter(f, letter_of_other(h, &h->letter)));
}

static struct holder give_right(struct rules_fixture *f, size_t n, uint64_t pupil)
{
    struct holder h = {.ending = &endings[n / RESTS],
        .rest = (enum rest)(n % RESTS),
        .person = FIRST_HOLDER + n,
        .pupil = pupil};
    (void)must(f, &h, head_records(f, &h, SET_UP_DAY, "{'person_registered': {'person': @}}"));
    if (h.rest != REST_NOTHING) {
        STORY(f, HEAD, SET_UP_DAY, STORY_LINK, (int)h.person, VERA, "false");
    }
    h.right = must(f, &h, head_records(f, &h, SET_UP_DAY, h.ending->right));
    talk(f, &h);
    return h;
}

/* The other page comes afterwards, because a dismissal would end it too. */
static void end_right(struct rules_fixture *f, const struct holder *h)
{
    const bool is_void = strcmp(h->ending->end, VOIDED) == 0;
    (void)must(f, h, head_records(f, h, is_void ? SET_UP_DAY : MONDAY, h->ending->end));
    if (h->rest == REST_CHILD_AND_PAGE && strcmp(h->ending->end, DISMISSED) != 0) {
        STORY(f, HEAD, MONDAY, "{'teaching_assigned': {'teacher': %u, 'page': %d, 'from_day': %d}}",
            (unsigned)h->person, FAR_PAGE, SET_UP_DAY);
    }
}

/* ---- events ---- */

/* What a former holder may still record. He gets the example's letter to the class through his
 * other child. */
static bool is_own_affair(const struct holder *h, uint16_t kind, Zhurnal__V1__Role role)
{
    static const uint16_t own[] = {KIND(SUBSCRIPTION_SET), KIND(SUBSCRIPTION_ENDED),
        KIND(SESSION_BEGUN), KIND(SESSION_CONFIRMED), KIND(SESSION_ENDED), KIND(ENTRIES_DISOWNED)};
    for (size_t i = 0; i < COUNT(own); i++) {
        if (kind == own[i]) {
            return true;
        }
    }
    return h->rest != REST_NOTHING &&
        (kind == KIND(MESSAGE_READ) || (kind == KIND(MESSAGE_SENT) && role == ROLE(GUARDIAN)));
}

static unsigned try_events(struct planted *p, const struct holder *h, Zhurnal__V1__Role role)
{
    const size_t column = (size_t)role - 1;
    unsigned refused = 0;
    for (size_t i = 0; i < example_count; i++) {
        const struct event_row *row = event_table_find((uint32_t)examples[i]->kind_case);
        if ((row->by >> role & 1) == 0 || is_own_affair(h, row->kind, role)) {
            continue;
        }
        (void)examples_draft(&p->school,
            (void *)(uintptr_t)ledger_as_received(&examples[i]->base, &p->arena), column,
            h->person);
        if (rules_end(p->school.f) == 0) {
            fault(h, event_table_name(row->kind), "is accepted");
        }
        refused++;
    }
    return refused;
}

/* He answers in each role that he has had, and the other side answers him. */
static void try_replies(struct rules_fixture *f, const struct holder *h)
{
    const Zhurnal__V1__Role roles[] = {h->ending->role, ROLE(GUARDIAN), ROLE(SUBJECT_TEACHER)};
    const struct rules_event *letters[] = {&h->answer, &h->to_him};
    for (size_t i = 0; i < COUNT(roles) * COUNT(letters); i++) {
        const struct letter reply = {.from = h->person,
            .role = roles[i / COUNT(letters)],
            .reply_to = letters[i % COUNT(letters)],
            .text = PLANTED_OTHER};
        if (reply.reply_to->number != 0 && write_letter(f, reply) == 0) {
            fault(h, "his reply", "is accepted");
        }
    }
    struct letter to_him = letter_of_other(h, NULL);
    to_him.to_guardian = h->person;
    if (is_guardian(h) && write_letter(f, letter_of_other(h, &h->letter)) == 0) {
        fault(h, "the teacher's reply", "is accepted");
    }
    /* A voided link was a mistake, so a new letter is about his other child. */
    if (is_guardian(h) && strcmp(h->ending->end, VOIDED) != 0 && write_letter(f, to_him) == 0) {
        fault(h, "the teacher's letter", "is accepted");
    }
}

static unsigned met;

/* One school serves all holders, because their entries are refused. */
static void try_all_events(struct planted *p)
{
    if (p->row->kind != KIND(MESSAGE_WITHDRAWN)) {
        return;
    }
    for (size_t n = 0; n < COUNT(endings) * RESTS; n++) {
        const struct holder h = give_right(p->school.f, n, ANNA);
        end_right(p->school.f, &h);
        met += try_events(p, &h, h.ending->role);
        if (h.rest != REST_NOTHING && !is_guardian(&h)) {
            met += try_events(p, &h, ROLE(GUARDIAN));
        }
        if (h.rest == REST_CHILD_AND_PAGE && h.ending->role != ROLE(SUBJECT_TEACHER)) {
            met += try_events(p, &h, ROLE(SUBJECT_TEACHER));
        }
        try_replies(p->school.f, &h);
    }
    const struct holder anna = {.ending = &pupil_left, .person = ANNA, .pupil = ANNA};
    end_right(p->school.f, &anna);
    met += try_events(p, &anna, ROLE(PUPIL));
}

static void no_event_is_accepted_by_a_right_that_has_ended(void **state)
{
    (void)state;
    faults = met = 0;
    (void)planted_each(try_all_events);
    assert_int_equal(faults + planted_faults, 0);
    assert_in_range(met, 1000, UINT32_MAX);
}

/* ---- read calls ---- */

static bool shows_personal(const struct answered *answered)
{
    struct bytes bytes;
    assert_true(encode_message(answered->reply, answered->arena, &bytes));
    return bytes.size > 0 &&
        memmem(bytes.data, bytes.size, PLANTED_PERSONAL, strlen(PLANTED_PERSONAL)) != NULL;
}

struct asker {
    const struct planted *p;
    const struct holder *h;
};

static void count_shown(void *arg, const struct answered *answered)
{
    (void)arg;
    met += shows_personal(answered);
}

/* The staff reads all timetables, where a pupil's own page has her name. A pupil keeps her own
 * card, and the class teacher her letters to the other holders. */
static void check_not_shown(void *arg, const struct answered *answered)
{
    const struct asker *a = arg;
    const bool is_name = a->p->row->texts == TEXTS_OF_NAME && a->h->rest == REST_CHILD_AND_PAGE &&
        answered->call->reading == reads_get_timetable;
    const bool is_own =
        (a->h->ending == &pupil_left && answered->call->reading == reads_get_person) ||
        (a->h->ending == &pupil_moved && answered->call->reading == reads_list_messages);
    if (!is_name && !is_own && shows_personal(answered)) {
        fault(a->h, answered->call->name, event_table_name(a->p->row->kind));
    }
}

static bool is_for_persons(const struct read_call *call)
{
    return strcmp(call->callers, "front_ends") != 0;
}

static void ask(struct planted *p, const struct holder *h,
    void (*check)(void *arg, const struct answered *answered))
{
    struct asker asker = {p, h};
    struct every_request every = planted_requests(p, h->person);
    every.is_asked = is_for_persons;
    every.with_reports = check == check_not_shown;
    every.check = check;
    every.arg = &asker;
    every_request_ask(&every);
}

/* The class teacher keeps the pages of her class, so she is asked only about a private text. Some
 * examples have moved the pupil already. */
static void try_moves(struct planted *p)
{
    struct fact fact;
    fact_clear(&fact);
    fact.kind = p->row->kind;
    const bool is_private = p->row->scope != NULL && p->row->scope(&fact).is_private;
    const struct holder h = {.ending = is_private ? &pupil_moved : &pupil_left,
        .person = is_private ? CLASS_TEACHER : p->pupil,
        .pupil = p->pupil};
    if (head_records(p->school.f, &h, MONDAY, h.ending->end) == 0) {
        rules_wait_until(p->school.f, 20261221, AT(9, 0));
        ask(p, &h, check_not_shown);
    }
}

/* The text is recorded while all have their rights. In the quick tier each event gets every
 * seventh holder, beginning with another one each time. */
static void try_all_calls(struct planted *p)
{
    static size_t turn;
    struct holder holders[COUNT(endings) * RESTS];
    const size_t step = from_environment("ZHURNAL_WALK_REPORTS", 1) != 0 ? 1 : 7;
    size_t count = 0;
    if (!planted_take_step(p, PLANTED_RECORD) || p->personal_texts == 0) {
        return;
    }
    for (size_t n = turn++ % step; n < COUNT(holders); n += step) {
        holders[count++] = give_right(p->school.f, n, p->pupil);
    }
    ask(p, &holders[0], count_shown);
    for (size_t i = 0; i < count; i++) {
        end_right(p->school.f, &holders[i]);
        ask(p, &holders[i], check_not_shown);
    }
    try_moves(p);
}

static void no_call_shows_a_text_by_a_right_that_has_ended(void **state)
{
    (void)state;
    faults = met = 0;
    (void)planted_each(try_all_calls);
    assert_int_equal(faults + planted_faults, 0);
    assert_in_range(met, 100, UINT32_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_event_is_accepted_by_a_right_that_has_ended),
        cmocka_unit_test(no_call_shows_a_text_by_a_right_that_has_ended),
    };
    return cmocka_run_group_tests(tests, examples_read, examples_forget);
}
