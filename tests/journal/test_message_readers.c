/* Each text is read by exactly those whom its form named. Random schools write, answer and
 * withdraw, while cards are merged, guardians restricted, pupils moved and teachers dismissed. They
 * begin at level 11, with its forms, and rise through the levels. A model that shares no code with
 * the journal says who reads what.
 *
 * ZHURNAL_SEED=n ZHURNAL_SCHOOLS=1 repeats a school. */
#include "base/civil_day.h"
#include "journal/model/addressees.h"
#include "journal/model/recorded.h"
#include "journal/reads/watch_changes.h"
#include "proto/short_names.h"
#include "tests/lib/environment.h"
#include "tests/lib/every_request.h"
#include "tests/lib/random.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define COUNT(list)   (sizeof(list) / sizeof *(list))
#define PICK(s, list) ((list)[random_below(&(s)->random, COUNT(list))])

enum { FATHER = 32, FATHER_AGAIN = 33, AUNT = 34, VERA_AGAIN = 44, IDS = 45 };
enum { STEPS = 90, OLD_STEPS = 15, LEVEL_12_STEPS = 40, SCHOOLS = 9, TEXT_SIZE = 32 };

static const int staff[] = {HEAD, TEACHER, OTHER_TEACHER, CLASS_TEACHER};
static const int pupils[] = {ANNA, BORIS, VERA, VERA_AGAIN};
static const int everybody[] = {HEAD, DEPUTY, TEACHER, OTHER_TEACHER, CLASS_TEACHER, GUARDIAN,
    FATHER, FATHER_AGAIN, AUNT, ANNA, BORIS, VERA, VERA_AGAIN};
static const struct link {
    int guardian, pupil;
} links[] = {{GUARDIAN, ANNA}, {FATHER, ANNA}, {TEACHER, BORIS}, {FATHER_AGAIN, BORIS},
    {GUARDIAN, VERA}, {AUNT, VERA_AGAIN}};
enum { LINKS_WITH_BANS = 3 };

/* ---- the model ---- */

enum side { AT_WORK, AS_GUARDIAN, AS_PUPIL };
struct party {
    int person;
    enum side side;
};

struct letter {
    struct party from, to;
    int class_id, pupils[2];
    bool for_pupils, for_class_teacher, is_withdrawn;
    int about; /* The child that it names, or that follows from it. */
    bool names_child;
    /* When it was sent. */
    uint32_t day;
    int classes[IDS];
    bool was_banned[COUNT(links)];
    struct rules_event ref;
    uint64_t index;
    int64_t sent_ms;
};

struct school {
    struct rules_fixture *f;
    struct random_stream random;
    uint64_t seed;
    uint32_t day;
    bool is_old;
    int classes[IDS], merged_into[IDS];
    bool is_dismissed[IDS], is_banned[COUNT(links)];
    struct rules_event settings[IDS]; /* The person's merge or dismissal. */
    uint32_t order_days[IDS];
    struct letter letters[STEPS];
    size_t count;
};

static int kept(const struct school *s, int person)
{
    return s->merged_into[person] != 0 ? s->merged_into[person] : person;
}

static bool is_party(const struct school *s, const struct letter *l, int person, enum side side)
{
    return (kept(s, l->from.person) == person && l->from.side == side) ||
        (kept(s, l->to.person) == person && l->to.side == side);
}

static bool is_for_family(const struct school *s, const struct letter *l, int pupil)
{
    return kept(s, l->pupils[0]) == pupil || kept(s, l->pupils[1]) == pupil ||
        (l->class_id != 0 && l->classes[pupil] == l->class_id);
}

static bool pupil_reads(const struct school *s, const struct letter *l, int pupil)
{
    return is_party(s, l, pupil, AS_PUPIL) || (l->for_pupils && is_for_family(s, l, pupil));
}

static bool teaches(const struct school *s, int person, int class_id, uint32_t day)
{
    return class_id == CLASS && person != HEAD && person < GUARDIAN &&
        !(s->is_dismissed[person] && day > s->order_days[person]);
}

/* Whether the letter's conversation is closed today, or was closed when the letter was sent. */
static bool is_closed(const struct school *s, const struct letter *l, bool today)
{
    const bool is_to_guardian = l->to.side == AS_GUARDIAN;
    const int guardian = kept(s, is_to_guardian ? l->to.person : l->from.person);
    const int teacher = kept(s, is_to_guardian ? l->from.person : l->to.person);
    bool has[2][2] = {0}; /* By whether she teaches the child, and whether he is banned. */
    for (size_t i = 0; i < COUNT(links) && (is_to_guardian || l->from.side == AS_GUARDIAN); i++) {
        const int child = kept(s, links[i].pupil);
        if (kept(s, links[i].guardian) == guardian &&
            (l->about == 0 || kept(s, l->about) == child)) {
            const bool is_taught = teaches(s, teacher, l->classes[child], l->day) ||
                (today && teaches(s, teacher, s->classes[child], s->day));
            has[is_taught][today ? s->is_banned[i] : l->was_banned[i]] = true;
        }
    }
    return has[true][true] || (has[false][true] && !has[true][false]);
}

/* A list has a line without the text for the two in the middle. */
enum sight { SEES_NOTHING, SEES_CLOSED, SEES_WITHDRAWN, SEES_TEXT };

static enum sight sight_of(const struct school *s, const struct letter *l, int person, bool at_home)
{
    const bool is_for_class = l->class_id == CLASS || l->classes[l->pupils[0]] == CLASS ||
        l->classes[l->pupils[1]] == CLASS;
    bool reads = pupil_reads(s, l, person) || is_party(s, l, person, AS_GUARDIAN);
    if (!at_home && !s->is_dismissed[person]) {
        reads |= is_party(s, l, person, AT_WORK) ||
            (person == CLASS_TEACHER && l->for_class_teacher && is_for_class);
    }
    const bool is_addressee = kept(s, l->to.person) == person && kept(s, l->from.person) != person;
    const bool is_withheld = reads && is_addressee &&
        (is_closed(s, l, false) || (l->to.side == AS_GUARDIAN && is_closed(s, l, true)));
    reads = reads && !is_withheld;
    for (size_t i = 0; i < COUNT(links); i++) {
        const int child = kept(s, links[i].pupil);
        if (kept(s, links[i].guardian) != person || s->is_banned[i] || l->was_banned[i]) {
            continue;
        }
        if (pupil_reads(s, l, child) && l->from.side == AT_WORK) {
            return SEES_TEXT;
        }
        reads |= pupil_reads(s, l, child) || is_for_family(s, l, child);
    }
    if (!reads) {
        return is_withheld && l->to.side != AS_PUPIL ? SEES_CLOSED : SEES_NOTHING;
    }
    return l->is_withdrawn ? SEES_WITHDRAWN : SEES_TEXT;
}

static void expect(const struct school *s, bool holds, const char *what, int person, size_t letter)
{
    if (!holds) {
        fail_msg("ZHURNAL_SEED=%" PRIu64 ": %s, person %d, letter %zu of %zu; last verdict: %s",
            s->seed, what, person, letter, s->count, s->f->sentence);
    }
}

/* ---- what the journal gives ---- */

static void text_of(size_t letter, char text[TEXT_SIZE])
{
    snprintf(text, TEXT_SIZE, "letter-%zu.", letter);
}

static bool has_text(const ProtobufCMessage *reply, size_t letter)
{
    char text[TEXT_SIZE];
    uint8_t *bytes = malloc(protobuf_c_message_get_packed_size(reply) + 1);
    assert_non_null(bytes);
    text_of(letter, text);
    bool has = memmem(bytes, protobuf_c_message_pack(reply, bytes), text, strlen(text)) != NULL;
    free(bytes);
    return has;
}

static void check_list(struct school *s, int person, bool at_home)
{
    Zhurnal__V1__ListMessagesRequest request = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    request.limit = STEPS;
    request.with_persons = true;
    const Zhurnal__V1__ListMessagesResponse *list = views_read_as(s->f, (uint64_t)person,
        at_home ? ROLE(GUARDIAN) : 0, VIEWS_CALL(list_messages, reads_list_messages), &request);
    size_t left = list->n_messages;
    for (size_t i = 0; i < s->count; i++) {
        const struct letter *l = &s->letters[i];
        enum sight sight = SEES_NOTHING;
        if (left > 0 && list->messages[left - 1]->recorded_at_ms == l->sent_ms) {
            const Zhurnal__V1__Message *message = list->messages[--left];
            sight = has_text(&message->base, i)                    ? SEES_TEXT
                : strcmp(message->text, MESSAGES_CLOSED_TEXT) == 0 ? SEES_CLOSED
                                                                   : SEES_WITHDRAWN;
            expect(s, (message->withdrawn_at_ms != 0) == l->is_withdrawn, "withdrawn", person, i);
        }
        expect(s, sight == sight_of(s, l, person, at_home), "ListMessages", person, i);
    }
    assert_int_equal(left, 0);
}

static void check_lists(struct school *s)
{
    for (size_t i = 0; i < COUNT(everybody); i++) {
        check_list(s, kept(s, everybody[i]), false);
    }
    check_list(s, TEACHER, true);
}

/* Who gets a notice of the entry at `index`. A reading_cb has no argument of its own. */
static struct {
    uint64_t index;
    bool is_told[IDS];
} news;

/* An addressees_cb. */
static bool note_told(void *arg, uint64_t person, uint64_t pupil, bool is_of_work)
{
    (void)arg, (void)pupil, (void)is_of_work;
    news.is_told[person] = true;
    return true;
}

/* A recorded_cb. */
static bool tell_of_fact(void *arg, uint32_t k, const struct fact *fact)
{
    (void)k;
    return addressees_each(arg, fact, note_told, NULL);
}

/* A reading_cb. */
static int read_news(struct reading *reading, const void *request, void *reply)
{
    memset(news.is_told, 0, sizeof news.is_told);
    assert_true(recorded_each(&reading->source, news.index, tell_of_fact, reading));
    return reads_watch_changes(reading, request, source_index(&reading->source), reply);
}

/* The last entry has sent this letter, or withdrawn it. */
static void check_news(struct school *s, size_t letter)
{
    const struct letter *l = &s->letters[letter];
    news.index = l->index;
    for (size_t i = 0; i < COUNT(everybody); i++) {
        const int person = kept(s, everybody[i]);
        const bool reads = sight_of(s, l, person, false) > SEES_CLOSED;
        Zhurnal__V1__WatchChangesRequest request = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
        const Zhurnal__V1__WatchChangesResponse *heard = views_read_as(
            s->f, (uint64_t)person, 0, VIEWS_CALL(watch_changes, read_news), &request);
        expect(s, (heard->n_changes > 0) == reads, "WatchChanges", person, letter);
        expect(s, news.is_told[person] == (reads && !l->is_withdrawn && person != l->from.person),
            "notice", person, letter);
    }
}

/* Both now, and as the journal stood when the letter was new. */
static void check_history(struct school *s, int person, size_t letter)
{
    const struct letter *l = &s->letters[letter];
    const struct reading_call *call = VIEWS_CALL(get_history, reads_get_history);
    Zhurnal__V1__GetHistoryRequest request = ZHURNAL__V1__GET_HISTORY_REQUEST__INIT;
    request.ref = rules_ref(rules_begin(s->f, HEAD, ROLE(HEAD), s->day), &l->ref);
    for (; request.as_of_index <= l->index; request.as_of_index += l->index) {
        expect(s,
            sight_of(s, l, person, false) == SEES_TEXT ||
                views_try_as(s->f, (uint64_t)person, 0, call, &request) == STATUS_DENIED ||
                !has_text(views_read_as(s->f, (uint64_t)person, 0, call, &request), letter),
            "GetHistory", person, letter);
    }
}

struct walk {
    const struct school *s;
    int person;
    const char *method;
};

/* An every_value_cb. The head's export has all texts. */
static void check_value(
    void *arg, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    const struct walk *w = arg;
    const char *text =
        field->type == PROTOBUF_C_TYPE_STRING ? strstr(*(char **)place, "letter-") : NULL;
    (void)message;
    if (text != NULL && (w->person != HEAD || strcmp(w->method, "ExportPerson") != 0)) {
        size_t i = strtoul(text + strlen("letter-"), NULL, 10);
        expect(w->s, sight_of(w->s, &w->s->letters[i], w->person, false) == SEES_TEXT, w->method,
            w->person, i);
    }
}

static void check_answer(void *arg, const struct answered *answered)
{
    struct walk *w = arg;
    w->method = answered->call->name;
    every_value(answered->reply, check_value, w);
}

static void check_every_call(struct school *s, int person)
{
    struct walk walk = {.s = s, .person = person};
    every_request_ask(&(struct every_request){.f = s->f,
        .actor = (uint64_t)person,
        .persons = {ANNA, TEACHER},
        .pages = {PAGE},
        .classes = {CLASS},
        .with_reports = person == HEAD && s->seed % SCHOOLS == 0,
        .check = check_answer,
        .arg = &walk});
    for (size_t i = 0; i < s->count; i++) {
        check_history(s, person, i);
    }
}

/* ---- what people do ---- */

static bool once_in(struct school *s, unsigned times)
{
    return random_below(&s->random, times) == 0;
}

static struct party pick_party(struct school *s, enum side side)
{
    int person = side == AT_WORK ? PICK(s, staff)
        : side == AS_PUPIL       ? PICK(s, pupils)
                                 : PICK(s, links).guardian;
    return (struct party){kept(s, person), side};
}

static struct school_draft *begin_as(struct school *s, struct party party)
{
    const Zhurnal__V1__Role assignment = party.person == HEAD ? ROLE(HEAD)
        : party.person == CLASS_TEACHER                       ? ROLE(CLASS_TEACHER)
                                                              : ROLE(SUBJECT_TEACHER);
    const Zhurnal__V1__Role roles[] = {assignment, ROLE(GUARDIAN), ROLE(PUPIL)};
    return rules_begin(s->f, (uint64_t)kept(s, party.person), roles[party.side], s->day);
}

/* False: the journal has refused it. */
static bool send_letter(struct school *s, struct letter l, const struct letter *answered)
{
    char text[TEXT_SIZE];
    uint64_t named[] = {(uint64_t)l.pupils[0], (uint64_t)l.pupils[1]};
    uint64_t to = (uint64_t)l.to.person;
    struct school_draft *draft = begin_as(s, l.from);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    text_of(s->count, text);
    sent->text_part =
        draft_part(draft, (uint64_t)l.from.person, ZHURNAL__V1__BASIS__BASIS_SERVICE, text);
    sent->class_id = (uint64_t)l.class_id;
    sent->pupils = named;
    sent->n_pupils = named[1] != 0 ? 2 : named[0] != 0;
    sent->for_pupils = l.for_pupils;
    sent->for_class_teacher = l.for_class_teacher;
    sent->staff = sent->guardians = &to;
    if (answered != NULL) {
        sent->reply_to = rules_ref(draft, &answered->ref);
    } else if (to != 0) {
        *(l.to.side == AT_WORK ? &sent->n_staff : &sent->n_guardians) = 1;
    }
    sent->about = l.names_child ? (uint64_t)l.about : 0;
    l.day = s->day;
    memcpy(l.classes, s->classes, sizeof l.classes);
    memcpy(l.was_banned, s->is_banned, sizeof l.was_banned);
    if (rules_end(s->f) != 0) {
        return false;
    }
    expect(s,
        s->f->ledger.level < LEVEL_OF_FAMILIES || to == (uint64_t)l.from.person ||
            !is_closed(s, &l, true),
        "accepted", l.from.person, s->count);
    l.ref = rules_event(s->f, 1);
    l.index = s->f->ledger.last;
    l.sent_ms = s->f->ledger.clock_ms;
    s->letters[s->count++] = l;
    check_news(s, s->count - 1);
    return true;
}

static void write_to_families(struct school *s)
{
    struct letter l = {.from = pick_party(s, AT_WORK)};
    l.for_pupils = !s->is_old && once_in(s, 2);
    l.for_class_teacher = !s->is_old && once_in(s, 2);
    if (once_in(s, 2)) {
        l.class_id = l.from.person == HEAD && once_in(s, 2) ? OTHER_CLASS : CLASS;
    } else {
        l.pupils[0] = pick_party(s, AS_PUPIL).person;
        l.pupils[1] = once_in(s, 2) ? pick_party(s, AS_PUPIL).person : 0;
        l.about = l.pupils[1] == 0 ? l.pupils[0] : 0;
    }
    (void)send_letter(s, l, NULL);
}

static void write_to_one(struct school *s)
{
    struct letter l = {.from = pick_party(s, (enum side)random_below(&s->random, 3))};
    l.to = pick_party(s, l.from.side == AT_WORK && once_in(s, 2) ? AS_GUARDIAN : AT_WORK);
    l.names_child = s->f->ledger.level >= LEVEL_OF_FAMILIES && once_in(s, 2) &&
        (l.from.side == AS_GUARDIAN || l.to.side == AS_GUARDIAN);
    l.about = l.names_child       ? pick_party(s, AS_PUPIL).person
        : l.from.side == AS_PUPIL ? l.from.person
                                  : 0;
    (void)send_letter(s, l, NULL);
}

/* One of the newest. */
static size_t pick_letter(struct school *s)
{
    return s->count - 1 - random_below(&s->random, s->count < 3 ? (unsigned)s->count : 3);
}

/* People try it until the journal takes the answer of one. */
static void answer(struct school *s)
{
    const size_t i = pick_letter(s);
    const struct letter *answered = &s->letters[i];
    for (int tries = 0; tries < 4; tries++) {
        const enum side side = answered->from.side != AT_WORK ? AT_WORK
            : once_in(s, 2)                                   ? AS_PUPIL
                                                              : AS_GUARDIAN;
        struct letter l = {.from = pick_party(s, side), .to = answered->from};
        l.about = side == AS_PUPIL ? l.from.person : answered->about;
        if (l.from.person != l.to.person && send_letter(s, l, answered)) {
            expect(s,
                is_for_family(s, answered, l.from.person) ||
                    sight_of(s, answered, l.from.person, false) != SEES_NOTHING,
                "answer", l.from.person, i);
            return;
        }
    }
}

static void withdraw(struct school *s)
{
    const size_t i = pick_letter(s);
    struct letter *l = &s->letters[i];
    const struct party by = once_in(s, 5) ? pick_party(s, l->from.side) : l->from;
    struct school_draft *draft = begin_as(s, by);
    Zhurnal__V1__MessageWithdrawn *event = DRAFT_ADD(draft, message_withdrawn, MESSAGE_WITHDRAWN);
    event->ref = rules_ref(draft, &l->ref);
    const bool is_accepted = rules_end(s->f) == 0;
    const bool may = !s->is_old && !l->is_withdrawn &&
        kept(s, by.person) == kept(s, l->from.person) &&
        s->f->ledger.clock_ms - l->sent_ms <= AT(24, 0) &&
        !(by.side == AT_WORK && s->is_dismissed[by.person]);
    expect(s, is_accepted == may, "withdrawal", by.person, i);
    if (is_accepted) {
        l->is_withdrawn = true;
        check_news(s, i);
    }
}

static void next_day(struct school *s)
{
    s->day = civil_day_add(s->day, 1);
    rules_wait_until(s->f, s->day, AT(9, random_below(&s->random, 600)));
}

static void move(struct school *s)
{
    const int pupil = once_in(s, 2) ? ANNA : BORIS;
    const int to = s->classes[pupil] == CLASS ? OTHER_CLASS : CLASS;
    next_day(s);
    rules_move_pupil(s->f, (uint64_t)pupil, (uint64_t)s->classes[pupil], (uint64_t)to, s->day);
    s->classes[pupil] = to;
}

/* The next three undo their order if it stands. */
static void ban(struct school *s)
{
    const size_t i = random_below(&s->random, LINKS_WITH_BANS);
    s->is_banned[i] = !s->is_banned[i];
    STORY(s->f, SECRETARY, s->day, STORY_LINK, links[i].guardian, links[i].pupil,
        s->is_banned[i] ? "true" : "false");
}

static void merge(struct school *s)
{
    const int dropped = once_in(s, 2) ? FATHER_AGAIN : VERA_AGAIN;
    if (s->merged_into[dropped] != 0) {
        assert_int_equal(story_void(s->f, HEAD, s->order_days[dropped], s->settings[dropped]), 0);
        s->merged_into[dropped] = 0;
    } else {
        s->merged_into[dropped] = dropped == VERA_AGAIN ? VERA : FATHER;
        s->order_days[dropped] = s->day;
        s->settings[dropped] = STORY(s->f, HEAD, s->day, STORY_MERGE, kept(s, dropped), dropped);
    }
}

static void dismiss(struct school *s)
{
    const int person = once_in(s, 2) ? TEACHER : CLASS_TEACHER;
    if (s->is_dismissed[person]) {
        assert_int_equal(story_void(s->f, HEAD, s->order_days[person], s->settings[person]), 0);
    } else {
        s->order_days[person] = s->day;
        s->settings[person] = STORY(s->f, HEAD, s->day,
            "{'staff_dismissed': {'person': %d, 'last_day': %u}}", person, s->day);
        next_day(s);
    }
    s->is_dismissed[person] = !s->is_dismissed[person];
}

static void give_order(struct school *s)
{
    static void (*const settings[])(struct school *) = {move, ban, merge, dismiss};
    PICK(s, settings)(s);
    check_lists(s);
}

static void open_school(struct school *s, uint64_t seed)
{
    void *state;
    assert_int_equal(rules_set_up_at_level_4(&state), 0);
    *s = (struct school){.f = state,
        .random = {seed},
        .seed = seed,
        .day = MONDAY,
        .is_old = true,
        .classes = {[ANNA] = CLASS, [BORIS] = CLASS, [VERA] = CLASS, [VERA_AGAIN] = OTHER_CLASS}};
    rules_raise_level(s->f, LEVEL_OF_SECOND_YEAR);
    STORY(s->f, SECRETARY, SET_UP_DAY,
        STORY_PERSON "," STORY_PERSON "," STORY_PERSON "," STORY_PERSON "," STORY_ENROL, FATHER,
        FATHER_AGAIN, AUNT, VERA_AGAIN, VERA_AGAIN, OTHER_CLASS);
    for (size_t i = 1; i < COUNT(links); i++) {
        STORY(s->f, SECRETARY, SET_UP_DAY, STORY_LINK, links[i].guardian, links[i].pupil, "false");
    }
    next_day(s);
    assert_true(send_letter(s, (struct letter){.from = {HEAD, AT_WORK}, .class_id = CLASS}, NULL));
}

static void each_text_is_read_by_those_whom_its_form_named(void **state)
{
    static void (*const steps[])(struct school *) = {
        write_to_families, write_to_one, answer, withdraw, give_order};
    static struct school s;
    (void)state;
    for (uint64_t i = 0; i < from_environment("ZHURNAL_SCHOOLS", SCHOOLS); i++) {
        open_school(&s, from_environment("ZHURNAL_SEED", 1) + i);
        for (int step = 1; step < STEPS; step++) {
            if (step == OLD_STEPS) {
                rules_raise_level(s.f, LEVEL_OF_SIGNATURES);
                s.is_old = false;
            } else if (step == LEVEL_12_STEPS) {
                rules_raise_level(s.f, JOURNAL_LEVEL_MAX);
            }
            PICK(&s, steps)(&s);
        }
        assert_in_range(s.count, STEPS / 10, STEPS);
        check_lists(&s);
        for (size_t k = 0; k < COUNT(everybody); k++) {
            check_every_call(&s, kept(&s, everybody[k]));
        }
        void *fixture = s.f;
        (void)rules_tear_down(&fixture);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_text_is_read_by_those_whom_its_form_named),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
