#include "tests/lib/random_school.h"

#include "base/civil_day.h"
#include "journal/entry/submission.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"
#include "proto/codec/values.h"
#include "proto/short_names.h"
#include "tests/lib/environment.h"
#include "tests/lib/photos_fixture.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/time.h>

enum {
    ATTEMPTS = 6, /* For one event, until the rules accept it. */
    ARENA_LIMIT = 64 << 20,
    STEP_CPU_S = 20, /* A step takes milliseconds. This only ends one that runs away. */
};

static Zhurnal__V1__Event *examples[KINDS_MAX];
static unsigned example_count;
unsigned random_school_accepted[KINDS_MAX];
unsigned random_school_corrections;

void random_school_begin_step(const char *name, const ProtobufCMessage *message)
{
    char *text = NULL;
    assert_int_equal(
        setitimer(ITIMER_PROF, &(struct itimerval){.it_value.tv_sec = STEP_CPU_S}, NULL), 0);
    if (from_environment("ZHURNAL_TRACE", 0) != 0) {
        bool has_text = message != NULL && json_encode(message, &text, NULL) == STATUS_OK;
        (void)fprintf(stderr, "%ld ms: %s %s\n", clock() / (CLOCKS_PER_SEC / 1000), name,
            has_text ? text : "");
        free(text);
    }
}

static unsigned below(struct random_school *s, unsigned bound)
{
    return random_below(&s->fields.random, bound);
}

/* ---- entries ---- */

static Zhurnal__V1__Event *copy_event(struct random_school *s, const Zhurnal__V1__Event *event)
{
    uint8_t *packed = arena_alloc(&s->arena, protobuf_c_message_get_packed_size(&event->base) + 1);
    const size_t size = protobuf_c_message_pack(&event->base, packed);
    void *copy = guard_decode(event->base.descriptor, bytes_of(packed, size), &s->arena, NULL);
    assert_non_null(copy);
    return copy;
}

const struct recorded *random_school_choose(struct random_school *s, int kind)
{
    const unsigned first = below(s, s->count + 1);
    for (unsigned i = below(s, 8) == 0 ? s->count : 0; i < s->count; i++) {
        const struct recorded *one = &s->accepted[(first + i) % s->count];
        if ((int)one->event->kind_case == kind) {
            return one;
        }
    }
    return &s->accepted[first > 0 ? first - 1 : 0];
}

static void choose_actor(struct random_school *s, struct recorded *next)
{
    static const uint64_t usual[16] = {
        0, HEAD, DEPUTY, TEACHER, CLASS_TEACHER, TEACHER, SECRETARY, 0, ANNA, GUARDIAN};
    const struct event_row *row = event_table_find((uint32_t)next->event->kind_case);
    const uint32_t allowed = row->by | ((row->flags & EVENT_IS_IMPORTED) != 0 ? BY_DEPUTY : 0);
    do {
        next->by = below(s, 16);
    } while ((allowed >> next->by & 1) == 0);
    next->person = below(s, 8) == 0 ? random_fields_id(&s->fields, "teacher") : usual[next->by];
}

/* Chance alone would spoil most messages, and seldom makes a whole question. */
static void choose_question(struct random_school *s, Zhurnal__V1__MessageSent *sent)
{
    enum { CHOICES = 2 };
    if (below(s, 8) == 0) {
        return;
    }
    const bool asks = sent->class_id != 0 && sent->reply_to == NULL && below(s, 2) == 0;
    sent->n_choices = asks ? CHOICES : 0;
    sent->answer_by_day = asks ? civil_day_add(s->fields.today, 30) : 0;
    sent->choices = arena_alloc(&s->arena, CHOICES * sizeof(void *));
    for (uint32_t i = 0; i < sent->n_choices; i++) {
        sent->choices[i] = arena_alloc(&s->arena, sizeof **sent->choices);
        zhurnal__v1__choice__init(sent->choices[i]);
        sent->choices[i]->text_part = sent->text_part;
        sent->choices[i]->places = i;
    }
}

/* Chance alone never names a file that was uploaded. */
static void choose_file(struct random_school *s, Zhurnal__V1__MessageSent *sent)
{
    for (size_t i = 0; i < sent->n_attachments && below(s, 8) != 0; i++) {
        zhurnal__v1__attachment__init(sent->attachments[i]);
        sent->attachments[i]->sha256 = photos_hash(PHOTOS_FILE);
        sent->attachments[i]->size = PHOTOS_SIZE;
        sent->attachments[i]->name_part = sent->text_part;
    }
}

/* Fills the reference of an event that names another one. */
static void choose_reference(struct random_school *s, struct recorded *next, ProtobufCMessage *body)
{
    static const struct {
        const char *field;
        int kind, named;
    } rows[] = {{"ref", KIND(MESSAGE_READ), KIND(MESSAGE_SENT)},
        {"ref", KIND(MESSAGE_WITHDRAWN), KIND(MESSAGE_SENT)},
        {"ref", KIND(REMINDER_SENT), KIND(MESSAGE_SENT)},
        {"ref", KIND(CHOICE_MADE), KIND(MESSAGE_SENT)},
        {"answers", KIND(COMMENT_ADDED), KIND(HOMEWORK_HANDED_IN)},
        {"reply_to", KIND(MESSAGE_SENT), KIND(MESSAGE_SENT)},
        {"request", KIND(REQUEST_ANSWERED), KIND(DATA_REQUESTED)},
        {"blocked", KIND(TEXTS_ERASED), KIND(TEXTS_BLOCKED)},
        {"ref", KIND(ENTRY_CORRECTED), KIND(HOMEWORK_SET)}, {"ref", KIND(ENTRY_VOIDED), 0}};
    const int kind = (int)next->event->kind_case;
    if (kind == KIND(MESSAGE_SENT)) {
        if (below(s, 2) == 0) {
            return;
        }
        next->event->message_sent->class_id = 0;
    }
    if (kind == KIND(COMMENT_ADDED)) {
        if (!s->has_kind[KIND(HOMEWORK_HANDED_IN)] || below(s, 2) == 0) {
            return;
        }
        next->event->day = MONDAY;
    }
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        if (rows[i].kind == kind) {
            const struct recorded *named = random_school_choose(s, rows[i].named);
            void **reference = values_place(body, rows[i].field);
            assert(reference != NULL);
            *reference = rules_ref(s->f->ledger.draft, &named->ref);
            next->named = (int)named->event->kind_case;
            if (s->looks_back && (kind == KIND(ENTRY_VOIDED) || kind == KIND(ENTRY_CORRECTED))) {
                const bool is_own = named->by <= ROLE(SYSTEM) && below(s, 4) != 0;
                next->event->day = named->event->day;
                next->by = is_own ? named->by : ROLE(HEAD);
                next->person = is_own ? named->person : HEAD;
            }
        }
    }
}

/* Chance alone seldom names what these events end or answer. */
static void follow_accepted(struct random_school *s, struct recorded *next)
{
    Zhurnal__V1__Event *event = next->event;
    static const int begins[KINDS_MAX] = {[KIND(GROUP_LEFT)] = KIND(GROUP_JOINED),
        [KIND(WRITTEN_WORK_CHECKED)] = KIND(WORK_SET),
        [KIND(WITNESS_ENDED)] = KIND(WITNESS_RECORDED),
        [KIND(REMARK_ANSWERED)] = KIND(INSPECTION_RECORDED),
        [KIND(ADDRESS_RESTED)] = KIND(SUBSCRIPTION_SET),
        [KIND(SUBSCRIPTION_ENDED)] = KIND(SUBSCRIPTION_SET),
        [KIND(PUSH_ENDED)] = KIND(SUBSCRIPTION_SET)};
    const struct recorded *recorded = random_school_choose(s, begins[event->kind_case]);
    const Zhurnal__V1__Event *begun = recorded->event;
    switch ((int)begun->kind_case == begins[event->kind_case] ? (int)event->kind_case : 0) {
    case KIND(GROUP_LEFT):
        event->group_left->group = begun->group_joined->group;
        event->group_left->pupil = begun->group_joined->pupil;
        break;
    case KIND(WRITTEN_WORK_CHECKED):
        event->day = begun->day;
        event->written_work_checked->work = begun->work_set->work;
        event->written_work_checked->finished_day = s->fields.today;
        break;
    case KIND(WITNESS_ENDED):
        event->witness_ended->key = begun->witness_recorded->key;
        break;
    case KIND(REMARK_ANSWERED):
        if (begun->inspection_recorded->n_remarks > 0) {
            event->remark_answered->remark = begun->inspection_recorded->remarks[0]->remark;
        }
        break;
    case KIND(SUBSCRIPTION_ENDED):
        next->person = recorded->person;
        next->by = recorded->by;
        event->subscription_ended->channel = begun->subscription_set->channel;
        event->subscription_ended->device = begun->subscription_set->device;
        break;
    case KIND(PUSH_ENDED):
        event->push_ended->person = recorded->person;
        event->push_ended->device = begun->subscription_set->device;
        break;
    case KIND(ADDRESS_RESTED):
        event->address_rested->person = recorded->person;
        event->address_rested->channel = begun->subscription_set->channel;
        event->address_rested->subscription_index = recorded->index;
        break;
    default:
        break;
    }
}

/* Rare kinds come in round by round. Otherwise every school would soon have no teacher and no open
 * page, and its marks would all be refused. */
static Zhurnal__V1__Event *choose_example(struct random_school *s)
{
    static const int frequent[] = {KIND(ENTRY_VOIDED), KIND(LESSON_HELD), KIND(ATTENDANCE_TAKEN),
        KIND(HOMEWORK_SET), KIND(MARK_SET), KIND(MARK_SET), KIND(WORK_SET), KIND(FINAL_MARK_SET),
        KIND(PERSON_REGISTERED), KIND(PUPIL_ENROLLED), KIND(PERSONS_MERGED),
        KIND(INSPECTION_RECORDED)};
    const unsigned choice = below(s, 32);
    for (unsigned i = 0; choice < sizeof frequent / sizeof *frequent && i < example_count; i++) {
        if ((int)examples[i]->kind_case == frequent[choice]) {
            return examples[i];
        }
    }
    /* Kinds that this school has not accepted yet are tried more often. */
    unsigned i = below(s, example_count);
    while (s->first_rounds[i] > s->round ||
        (s->has_kind[examples[i]->kind_case] && below(s, 3) != 0)) {
        i = below(s, example_count);
    }
    return examples[i];
}

static bool is_harmless(const Zhurnal__V1__Event *event)
{
    return event_table_find((uint32_t)event->kind_case)->after_signing == SIGNED_HARMLESS;
}

/* What the next event is made from. One that was recorded has a reference. */
static struct recorded choose_model(struct random_school *s)
{
    Zhurnal__V1__Event *example = choose_example(s);
    if (s->looks_back && below(s, 2) == 0) {
        do {
            example = examples[below(s, example_count)];
        } while (is_harmless(example));
    }
    for (unsigned i = 0; s->wanted_kind != 0 && i < example_count; i++) {
        if ((int)examples[i]->kind_case == s->wanted_kind && below(s, 4) == 0) {
            example = examples[i];
        }
    }
    return below(s, 3) == 0 ? *random_school_choose(s, (int)example->kind_case)
                            : (struct recorded){.event = example};
}

static struct recorded add_event(struct random_school *s, struct recorded next)
{
    struct school_draft *draft = s->f->ledger.draft;
    const bool is_again = next.ref.number != 0;
    Zhurnal__V1__Event *event = next.event = copy_event(s, next.event);
    ProtobufCMessage *body = &event->lesson_held->base; /* All kinds share this place. */
    if (!is_again) {
        choose_actor(s, &next);
        event->day = below(s, 3) == 0 ? random_fields_day(&s->fields) : s->fields.today;
        if (s->looks_back && below(s, 2) == 0) {
            event->day = civil_day_of_number(civil_day_number(MONDAY) - 30 + (int)below(s, 70));
        }
        if (event->kind_case == KIND(WORK_PLANNED)) { /* The examples' days are soon over. */
            /* A signed quarter refuses a work of today. */
            event->work_planned->due_day = civil_day_add(s->fields.today, s->looks_back ? 60 : 0);
        } else if (event->kind_case == KIND(LESSON_MOVED)) {
            event->lesson_moved->to_day = s->fields.today;
        } else if (event->kind_case == KIND(HOMEWORK_HANDED_IN)) {
            event->day = MONDAY;
        }
        follow_accepted(s, &next);
    }
    /* Chance alone seldom gives a push all that it needs. */
    if (event->kind_case == KIND(SUBSCRIPTION_SET) && below(s, 2) == 0) {
        event->subscription_set->channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_PUSH;
        event->subscription_set->session = event->subscription_set->device = 1;
    }
    event->replaces = is_again && below(s, 2) == 0 ? rules_ref(draft, &next.ref) : NULL;
    event->correction_reason = (Zhurnal__V1__CorrectionReason)(event->replaces != NULL);
    if (event->kind_case == KIND(PAGE_SIGNED_OFF)) {
        event->page_signed_off->seen_index = s->f->ledger.last;
    }
    s->fields.subject = next.person;
    random_fields_change(&s->fields, body, 3 + below(s, 8));
    choose_reference(s, &next, body);
    if (event->kind_case == KIND(MESSAGE_SENT)) {
        choose_question(s, event->message_sent);
        choose_file(s, event->message_sent);
    }
    draft->events[draft->draft.n_events++] = event;
    return next;
}

/* The first release did not check the form of a request. */
static bool would_be_recorded(struct random_school *s)
{
    struct school_entry entry = {0};
    struct submission submission;
    struct error err;
    draft_end(s->f->ledger.draft, &entry);
    arena_reset(&s->f->arena);
    return (s->f->ledger.level == 1 ? submission_decode : submission_parse)(
               entry.request, &s->f->arena, &submission, &err) == STATUS_OK;
}

/* No accepted entry has anything of a lesson after the school's last day. */
static void follow_closing(struct random_school *s, const struct school_draft *draft)
{
    for (size_t i = 0; i < draft->draft.n_events; i++) {
        const Zhurnal__V1__Event *event = draft->events[i];
        const int kind = (int)event->kind_case;
        if (kind == KIND(SCHOOL_CLOSED) || kind == KIND(SCHOOL_REOPENED)) {
            s->closed_day = kind == KIND(SCHOOL_CLOSED) ? event->day : 0;
        } else if (s->closed_day != 0 &&
            (kind == KIND(LESSON_HELD) || kind == KIND(MARK_SET) || kind == KIND(WORK_SET) ||
                kind == KIND(ATTENDANCE_TAKEN) || kind == KIND(HOMEWORK_SET))) {
            assert_in_range(event->day, 0, s->closed_day);
        }
    }
}

static void record_entry(struct random_school *s, const struct recorded *model)
{
    static const Zhurnal__V1__Principal *const certificates[] = {
        &ledger_founder, &ledger_operator, &ledger_node};
    struct school_draft *draft = ledger_begin(&s->f->ledger, s->fields.today);
    struct recorded next = add_event(s, *model);
    while (!s->looks_back && below(s, 8) == 0) {
        (void)add_event(s, choose_model(s));
    }
    const bool is_person = next.by <= ROLE(SYSTEM);
    if (is_person) {
        draft_set_actor(draft, next.person, (Zhurnal__V1__Role)next.by);
    }
    if ((event_table_find((uint32_t)next.event->kind_case)->flags & EVENT_IS_OF_CLUSTER) != 0) {
        draft->draft.school = 0;
    }
    if (!would_be_recorded(s)) {
        return;
    }
    random_school_begin_step("entry", &draft->draft.base);
    if (rules_end_as(
            s->f, is_person ? &ledger_front_end : certificates[next.by - ROLE(SYSTEM) - 1]) == 0) {
        random_school_begin_step("accepted", NULL);
        follow_closing(s, draft);
        random_school_accepted[next.event->kind_case]++;
        s->has_kind[next.event->kind_case] = true;
        random_school_corrections += next.event->replaces != NULL;
        next.event = copy_event(s, next.event);
        next.ref = rules_event(s->f, 1);
        next.index = s->f->ledger.last;
        s->accepted[s->count++] = next;
    }
}

/* ---- a school ---- */

/* So that the school's year, classes and pages are corrected and voided too. */
void random_school_note_set_up(struct random_school *s)
{
    struct log_reader log;
    struct record record;
    s->count = 0;
    log_reader_open(&log, &s->f->ledger.log);
    for (uint64_t index = 2; index <= s->f->ledger.last; index++) {
        assert_true(log_read(&log, index, &record));
        const Zhurnal__V1__Entry *entry =
            (void *)guard_decode(&zhurnal__v1__entry__descriptor, record.payload, &s->arena, NULL);
        const Zhurnal__V1__Draft *draft = (void *)guard_decode(&zhurnal__v1__draft__descriptor,
            bytes_of(entry->draft.data, entry->draft.len), &s->arena, NULL);
        for (uint32_t k = 0; draft->actor != NULL && k < draft->n_events; k++) {
            assert_true(s->count < SET_UP_EVENTS_MAX);
            s->accepted[s->count] = (struct recorded){copy_event(s, draft->events[k]),
                {.number = k + 1}, index, draft->actor->person, draft->actor->role, 0};
            memcpy(
                s->accepted[s->count++].ref.entry_id, draft->entry_id.data, SCHOOL_ENTRY_ID_SIZE);
        }
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
}

static void read_examples(struct arena *arena)
{
    struct error err;
    ProtobufCMessage *message;
    struct json_source source = {.file = fopen("tests/journal/rights_events.json", "r")};
    assert_non_null(source.file);
    while (json_decode_next(&zhurnal__v1__event__descriptor, &source, arena, &message, &err) ==
        STATUS_OK) {
        examples[example_count] = (Zhurnal__V1__Event *)message;
        assert_in_range(examples[example_count]->kind_case, 1, KINDS_MAX - 1);
        /* run_school() raises the level, because the ledger must know it. */
        example_count += examples[example_count]->kind_case != KIND(FEATURE_LEVEL_RAISED);
    }
    (void)fclose(source.file);
}

void random_school_open(struct random_school *s, uint64_t seed)
{
    static int (*const set_ups[])(void **) = {
        rules_set_up, rules_set_up_at_level_4, rules_set_up, rules_set_up_whole_at_level_1};
    static struct arena of_examples;
    void *state;
    if (example_count == 0) {
        arena_init(&of_examples, ARENA_LIMIT);
        read_examples(&of_examples);
    }
    print_message("seed %" PRIu64 "\n", seed);
    assert_int_equal(set_ups[seed % 4](&state), 0);
    *s = (struct random_school){.f = state, .fields = {.random = {seed}, .today = MONDAY}};
    s->fields.ledger = &s->f->ledger;
    arena_init(&s->arena, ARENA_LIMIT);
    if (s->f->ledger.level > 1) {
        report_set_timetable(s->f, OTHER_PAGE, SET_UP_DAY, 8);
    }
    rules_hold_lesson(s->f, LESSON, MONDAY, 1);
    if (s->f->ledger.level >= LEVEL_OF_FAMILIES) {
        photos_prepare(s->f);
    }
    random_school_note_set_up(s);
    for (unsigned i = 1; i < example_count; i++) {
        s->first_rounds[i] = below(s, ROUNDS);
    }
    rules_wait_until(s->f, s->fields.today, AT(10, 0));
}

void random_school_close(struct random_school *s)
{
    void *state = s->f;
    arena_reset(&s->arena);
    (void)rules_tear_down(&state);
}

void random_school_record(struct random_school *s, unsigned entries)
{
    for (unsigned i = 0; i < entries; i++) {
        const struct recorded model = choose_model(s);
        const unsigned before = s->count;
        for (unsigned k = 0; k < ATTEMPTS && s->count == before; k++) {
            record_entry(s, &model);
        }
    }
}

void random_school_end_round(struct random_school *s)
{
    static const int pauses[] = {1, 1, 4, 4, 40, 300};
    const uint32_t level = s->f->ledger.level;
    s->fields.today = civil_day_of_number(civil_day_number(s->fields.today) + pauses[below(s, 6)]);
    rules_raise_level(s->f, level + below(s, JOURNAL_LEVEL_MAX + 1 - level));
    rules_wait_until(s->f, s->fields.today, AT(10, 0));
    s->round++;
}
