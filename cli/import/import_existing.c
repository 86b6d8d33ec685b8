#include "cli/import/import_existing.h"

#include "cli/client/records.h"
#include "cli/import/import_plan.h"
#include "node/journal/entry/entry.h"
#include "node/journal/entry/kind.h"
#include "node/journal/journal.h"
#include "proto/base/integer.h"
#include "proto/base/sha256.h"
#include "proto/base/uuid.h"

#include <stdlib.h>

enum { KEYS_AT_FIRST = 1024, MOVES_SIZE_MAX = 256 << 20, DAYS_OF_YEAR = 10000 };
/* With the kind: the key says in which year the thing is. */
enum { IN_YEAR = 1 << 16 };

/* ---- keys ---- */

static uint64_t hash_of(const ProtobufCMessage *message)
{
    uint8_t digest[SHA256_SIZE] = {0};
    size_t size = protobuf_c_message_get_packed_size(message);
    uint8_t *packed = malloc(size + 1);
    if (packed != NULL) {
        (void)protobuf_c_message_pack(message, packed);
        sha256_of(bytes_of(packed, size), digest);
        free(packed);
    }
    return get_u64_be(digest);
}

struct existing_key existing_key_of(const Zhurnal__V1__Event *e)
{
    const uint32_t kind = (uint32_t)e->kind_case;
    switch ((int)e->kind_case) {
    case KIND(PERSON_REGISTERED):
        return (struct existing_key){kind, e->person_registered->person, 0, 0};
    case KIND(ROLE_GRANTED):
        return (struct existing_key){
            kind, e->role_granted->person, (uint64_t)e->role_granted->role, 0};
    case KIND(SCHOOL_YEAR_OPENED):
        return (struct existing_key){kind, e->school_year_opened->year, 0, 0};
    case KIND(PERIOD_DEFINED):
        return (struct existing_key){kind, e->period_defined->period, 0, 0};
    case KIND(CALENDAR_DAY_SET):
        return (struct existing_key){kind, e->day, 0, 0};
    case KIND(BELL_SCHEDULE_SET):
        return (struct existing_key){kind, 0, hash_of(&e->bell_schedule_set->base), e->day};
    case KIND(SUBJECT_DEFINED):
        return (struct existing_key){kind, e->subject_defined->subject, 0, 0};
    case KIND(CLASS_FORMED):
        return (struct existing_key){kind, e->class_formed->class_id, 0, 0};
    case KIND(CLASS_TEACHER_ASSIGNED):
        return (struct existing_key){
            kind, e->class_teacher_assigned->teacher, e->class_teacher_assigned->class_id, 0};
    case KIND(CLASS_TEACHER_ENDED):
        return (struct existing_key){
            kind, e->class_teacher_ended->teacher, e->class_teacher_ended->class_id, 0};
    case KIND(PUPIL_ENROLLED):
        return (struct existing_key){
            kind, e->pupil_enrolled->pupil, e->pupil_enrolled->class_id, 0};
    case KIND(PUPIL_LEFT):
        return (struct existing_key){kind, e->pupil_left->pupil, e->pupil_left->class_id, 0};
    case KIND(GUARDIAN_LINKED):
        return (struct existing_key){
            kind, e->guardian_linked->guardian, e->guardian_linked->pupil, 0};
    case KIND(GROUP_FORMED):
        return (struct existing_key){kind, e->group_formed->group, 0, 0};
    case KIND(GROUP_JOINED):
        return (struct existing_key){kind, e->group_joined->group, e->group_joined->pupil, 0};
    case KIND(GROUP_LEFT):
        return (struct existing_key){kind, e->group_left->group, e->group_left->pupil, 0};
    case KIND(INDIVIDUAL_PLAN_SET): /* It is said anew in another school year. */
        return (struct existing_key){kind, e->individual_plan_set->pupil,
            e->individual_plan_set->subject, e->individual_plan_set->from_day};
    case KIND(PAGE_OPENED):
        return (struct existing_key){kind, e->page_opened->page, e->page_opened->page, 0};
    case KIND(TEACHING_ASSIGNED):
        return (struct existing_key){
            kind, e->teaching_assigned->teacher, e->teaching_assigned->page, 0};
    case KIND(TEACHING_ENDED):
        return (struct existing_key){kind, e->teaching_ended->teacher, e->teaching_ended->page, 0};
    case KIND(TIMETABLE_SET):
        return (struct existing_key){
            kind, e->timetable_set->page, hash_of(&e->timetable_set->base), 0};
    default:
        return (struct existing_key){0};
    }
}

/* Events that set up somebody or something with pages and messages. */
static const uint32_t owners[] = {KIND(PERSON_REGISTERED), KIND(CLASS_FORMED), KIND(GROUP_FORMED)};
enum { OWNERS = sizeof owners / sizeof owners[0] };

uint64_t existing_owner_of(const Zhurnal__V1__Event *event)
{
    const struct existing_key key = existing_key_of(event);
    bool is_owner = false;
    for (size_t i = 0; i < OWNERS; i++) {
        is_owner = is_owner || key.kind == owners[i];
    }
    return is_owner ? key.a : 0;
}

/* Kind 0: it is in no year. */
static struct existing_key year_key_of(const Zhurnal__V1__Event *e)
{
    const uint32_t kind = (uint32_t)e->kind_case | IN_YEAR;
    switch ((int)e->kind_case) {
    case KIND(SCHOOL_YEAR_OPENED):
        return (struct existing_key){
            kind, e->school_year_opened->year, e->school_year_opened->first_day / DAYS_OF_YEAR, 0};
    case KIND(PERIOD_DEFINED):
        return (struct existing_key){kind, e->period_defined->period, e->period_defined->year, 0};
    case KIND(CLASS_FORMED):
        return (struct existing_key){kind, e->class_formed->class_id, e->class_formed->year, 0};
    case KIND(GROUP_FORMED):
        return (struct existing_key){kind, e->group_formed->group, e->group_formed->year, 0};
    case KIND(PAGE_OPENED):
        return (struct existing_key){kind, e->page_opened->page, e->page_opened->year, 0};
    default:
        return (struct existing_key){0};
    }
}

/* Of an event that was corrected or voided. The end of an entry's id is random. */
static struct existing_key key_of_gone(const ProtobufCBinaryData *entry_id, uint32_t event)
{
    uint64_t id =
        entry_id->len == UUID_SIZE ? get_u64_be(entry_id->data + UUID_SIZE - sizeof(uint64_t)) : 0;
    return (struct existing_key){KIND(ENTRY_VOIDED), id, event, 0};
}

static int compare_numbers(uint64_t a, uint64_t b)
{
    return a < b ? -1 : a > b ? 1 : 0;
}

int existing_compare(const struct existing_key *a, const struct existing_key *b)
{
    int order = compare_numbers(a->kind, b->kind);
    order = order != 0 ? order : compare_numbers(a->a, b->a);
    order = order != 0 ? order : compare_numbers(a->b, b->b);
    return order != 0 ? order : compare_numbers(a->day, b->day);
}

static int compare(const void *a, const void *b)
{
    return existing_compare(a, b);
}

/* One of a person's texts. field is that of import_names_of(). */
static struct existing_key key_of_name(uint64_t person, unsigned field, struct bytes text)
{
    uint8_t digest[SHA256_SIZE];
    sha256_of(text, digest);
    return (struct existing_key){KIND(PERSON_UPDATED), person, get_u64_be(digest) + field, 0};
}

static void add_key(struct existing *existing, struct existing_key key)
{
    if (key.kind == 0 || existing->no_memory) {
        return;
    }
    if (existing->count == existing->capacity) {
        size_t capacity = existing->capacity == 0 ? KEYS_AT_FIRST : 2 * existing->capacity;
        struct existing_key *grown = reallocarray(existing->keys, capacity, sizeof *grown);
        if (grown == NULL) {
            existing->no_memory = true;
            return;
        }
        existing->keys = grown;
        existing->capacity = capacity;
    }
    existing->keys[existing->count++] = key;
}

/* What else an event says, besides its own key. */
static void add_implied(struct existing *existing, const Zhurnal__V1__Event *e)
{
    const uint32_t kind = (uint32_t)e->kind_case;
    switch ((int)e->kind_case) {
    case KIND(TIMETABLE_SET):
        add_key(existing, (struct existing_key){kind, e->timetable_set->page, 0, 0});
        break;
    case KIND(BELL_SCHEDULE_SET):
        for (size_t i = 0; i < e->bell_schedule_set->n_weekdays; i++) {
            add_key(existing,
                (struct existing_key){kind, e->bell_schedule_set->weekdays[i], 0, e->day});
        }
        break;
    case KIND(PAGE_OPENED): /* Groups and pupils have their id in the same place. */
        add_key(existing,
            (struct existing_key){kind, e->page_opened->class_id, e->page_opened->page, 0});
        break;
    case KIND(LESSON_HELD):
        add_key(existing, (struct existing_key){kind, e->lesson_held->page, 0, 0});
        break;
    case KIND(PUPIL_LEFT): /* With the school he leaves all groups: see existing_has(). */
        add_key(existing, (struct existing_key){KIND(GROUP_LEFT), 0, e->pupil_left->pupil, 0});
        break;
    case KIND(PUPIL_MOVED):
        add_key(existing,
            (struct existing_key){
                KIND(PUPIL_LEFT), e->pupil_moved->pupil, e->pupil_moved->from_class, 0});
        add_key(existing,
            (struct existing_key){
                KIND(PUPIL_ENROLLED), e->pupil_moved->pupil, e->pupil_moved->to_class, 0});
        break;
    case KIND(TEACHING_ASSIGNED):
        if (e->teaching_assigned->to_day != 0) {
            add_key(existing,
                (struct existing_key){KIND(TEACHING_ENDED), e->teaching_assigned->teacher,
                    e->teaching_assigned->page, 0});
        }
        break;
    case KIND(CLASS_TEACHER_ASSIGNED):
        if (e->class_teacher_assigned->to_day != 0) {
            add_key(existing,
                (struct existing_key){KIND(CLASS_TEACHER_ENDED), e->class_teacher_assigned->teacher,
                    e->class_teacher_assigned->class_id, 0});
        }
        break;
    default:
        break;
    }
}

static void add_move(struct existing *existing, const struct existing_move *move)
{
    struct existing_move *grown = arena_grow(&existing->arena, existing->moves,
        existing->move_count, sizeof *grown, &existing->move_room);
    if (grown == NULL) {
        existing->no_memory = true;
        return;
    }
    existing->moves = grown;
    grown[existing->move_count] = *move;
    grown[existing->move_count].number = existing->move_count;
    existing->move_count++;
}

/* self: the key that says whether the event is gone. */
static void add_if_move(
    struct existing *existing, const Zhurnal__V1__Event *e, struct existing_key self)
{
    struct existing_move move = {.day = e->day, .event = self};
    switch ((int)e->kind_case) {
    case KIND(PUPIL_ENROLLED):
        move.pupil = e->pupil_enrolled->pupil;
        move.class_id = e->pupil_enrolled->class_id;
        break;
    case KIND(PUPIL_MOVED):
        move.pupil = e->pupil_moved->pupil;
        move.class_id = e->pupil_moved->to_class;
        move.is_transfer = true;
        break;
    case KIND(PUPIL_LEFT):
        move.pupil = e->pupil_left->pupil;
        break;
    default:
        return;
    }
    add_move(existing, &move);
}

/* number: of the event in the draft, from 1. */
static void add_event(struct existing *existing, const Zhurnal__V1__Draft *draft, uint32_t number)
{
    const Zhurnal__V1__Event *event = draft->events[number - 1];
    const Zhurnal__V1__EventRef *gone =
        event->kind_case == KIND(ENTRY_VOIDED) ? event->entry_voided->ref : event->replaces;
    add_key(existing, existing_key_of(event));
    add_key(existing, year_key_of(event));
    add_implied(existing, event);
    add_if_move(existing, event, key_of_gone(&draft->entry_id, number));
    if (gone != NULL) {
        add_key(existing, key_of_gone(&gone->entry_id, gone->event));
    }
}

static void add_names(struct existing *existing, const Zhurnal__V1__Event *event,
    const struct bytes *texts, size_t count)
{
    uint32_t *names[IMPORT_NAMES];
    if (!import_names_of(event, names)) {
        return;
    }
    uint64_t person = event->kind_case == KIND(PERSON_REGISTERED) ? event->person_registered->person
                                                                  : event->person_updated->person;
    for (unsigned i = 0; i < IMPORT_NAMES; i++) {
        if (*names[i] != 0 && *names[i] <= count) {
            add_key(existing, key_of_name(person, i, texts[*names[i] - 1]));
        }
    }
}

static int compare_moves(const void *left, const void *right)
{
    const struct existing_move *a = left;
    const struct existing_move *b = right;
    int order = compare_numbers(a->pupil, b->pupil);
    order = order != 0 ? order : compare_numbers(a->day, b->day);
    return order != 0 ? order : compare_numbers(a->number, b->number);
}

static void sort(struct existing *existing)
{
    if (existing->count > 0) {
        qsort(existing->keys, existing->count, sizeof *existing->keys, compare);
    }
    if (existing->move_count > 0) {
        qsort(existing->moves, existing->move_count, sizeof *existing->moves, compare_moves);
    }
}

/* The number of the first key that is not before this one. */
static size_t find(const struct existing *existing, const struct existing_key *key)
{
    size_t low = 0;
    size_t high = existing->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (existing_compare(&existing->keys[middle], key) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

/* The same day or a later one will do. */
static bool has_key(const struct existing *existing, struct existing_key key)
{
    size_t at = find(existing, &key);
    const struct existing_key *found = at < existing->count ? &existing->keys[at] : NULL;
    return found != NULL && found->kind == key.kind && found->a == key.a && found->b == key.b;
}

/* 0: the journal does not have it. */
static uint64_t year_of(const struct existing *existing, uint32_t kind, uint64_t id)
{
    const struct existing_key first = {kind | IN_YEAR, id, 0, 0};
    size_t at = find(existing, &first);
    const struct existing_key *found = at < existing->count ? &existing->keys[at] : NULL;
    return found != NULL && found->kind == first.kind && found->a == id ? found->b : 0;
}

/* What an enrolment says stands no more where it was voided, unless the pupil has another class of
 * that school year. */
static bool is_enrolled(const struct existing *existing, const Zhurnal__V1__PupilEnrolled *enrolled)
{
    uint64_t year = year_of(existing, KIND(CLASS_FORMED), enrolled->class_id);
    uint64_t class_id = 0;
    bool was_there = false;
    for (size_t i = 0; i < existing->move_count; i++) {
        const struct existing_move *move = &existing->moves[i];
        if (move->pupil == enrolled->pupil && !has_key(existing, move->event)) {
            class_id = move->class_id;
            was_there = was_there || class_id == enrolled->class_id;
        }
    }
    return was_there || (class_id != 0 && year_of(existing, KIND(CLASS_FORMED), class_id) == year);
}

bool existing_has(const struct existing *existing, const Zhurnal__V1__Event *event)
{
    if (event->kind_case == KIND(PUPIL_ENROLLED)) {
        return has_key(existing, existing_key_of(event)) &&
            is_enrolled(existing, event->pupil_enrolled);
    }
    return has_key(existing, existing_key_of(event)) ||
        (event->kind_case == KIND(GROUP_LEFT) &&
            has_key(
                existing, (struct existing_key){KIND(GROUP_LEFT), 0, event->group_left->pupil, 0}));
}

bool existing_is_change(const struct existing *existing, const Zhurnal__V1__Event *e)
{
    const uint32_t kind = (uint32_t)e->kind_case;
    if (kind == KIND(TIMETABLE_SET)) {
        return has_key(existing, (struct existing_key){kind, e->timetable_set->page, 0, 0});
    }
    const Zhurnal__V1__BellScheduleSet *set = e->bell_schedule_set;
    bool is_change = false;
    for (size_t i = 0; kind == KIND(BELL_SCHEDULE_SET) && i < set->n_weekdays; i++) {
        is_change = is_change ||
            has_key(existing, (struct existing_key){kind, set->weekdays[i], 0, e->day});
    }
    return is_change;
}

bool existing_is_of_other_year(const struct existing *existing, const Zhurnal__V1__Event *event)
{
    const struct existing_key key = year_key_of(event);
    return key.kind != 0 && existing_has(existing, event) && !has_key(existing, key);
}

bool existing_has_other_owner(const struct existing *existing, const Zhurnal__V1__Event *event)
{
    const uint64_t id = existing_owner_of(event);
    bool has_other = false;
    for (size_t i = 0; i < OWNERS; i++) {
        has_other = has_other || has_key(existing, (struct existing_key){owners[i], id, 0, 0});
    }
    return has_other && !existing_has(existing, event);
}

/* The moves of one pupil begin at `from`. */
static uint64_t old_class_from(const struct existing *existing, size_t from, uint32_t day)
{
    const struct existing_move *left = NULL;
    uint64_t class_id = 0;
    for (size_t i = from;
         i < existing->move_count && existing->moves[i].pupil == existing->moves[from].pupil; i++) {
        const struct existing_move *move = &existing->moves[i];
        /* Who leaves before the day for which he was moved does not come to that class. */
        bool is_forestalled = left != NULL && move->is_transfer && move->number < left->number;
        if (!is_forestalled && !has_key(existing, move->event)) {
            class_id = move->class_id;
            left = class_id == 0 ? move : left;
        }
    }
    uint64_t year = year_of(existing, KIND(CLASS_FORMED), class_id);
    return year_of(existing, KIND(SCHOOL_YEAR_OPENED), year) < day / DAYS_OF_YEAR ? class_id : 0;
}

static bool is_first_move(const struct existing *existing, size_t number)
{
    return number == 0 || existing->moves[number - 1].pupil != existing->moves[number].pupil;
}

uint64_t existing_old_class(const struct existing *existing, uint64_t pupil, uint32_t day)
{
    for (size_t i = 0; i < existing->move_count; i++) {
        if (existing->moves[i].pupil == pupil) {
            return old_class_from(existing, i, day);
        }
    }
    return 0;
}

size_t existing_count_in_old_classes(const struct existing *existing, uint32_t day)
{
    size_t count = 0;
    for (size_t i = 0; i < existing->move_count; i++) {
        count += is_first_move(existing, i) && old_class_from(existing, i, day) != 0 ? 1 : 0;
    }
    return count;
}

bool existing_has_page(const struct existing *existing, uint64_t page)
{
    return has_key(existing, (struct existing_key){KIND(PAGE_OPENED), page, page, 0});
}

bool existing_has_lessons(const struct existing *existing, uint64_t of)
{
    const struct existing_key first = {KIND(PAGE_OPENED), of, 0, 0};
    bool has = false;
    for (size_t i = find(existing, &first); !has && i < existing->count &&
         existing->keys[i].kind == first.kind && existing->keys[i].a == of;
         i++) {
        has =
            has_key(existing, (struct existing_key){KIND(LESSON_HELD), existing->keys[i].b, 0, 0});
    }
    return has;
}

bool existing_has_name(
    const struct existing *existing, uint64_t person, unsigned field, struct bytes text)
{
    return has_key(existing, key_of_name(person, field, text));
}

void existing_deinit(struct existing *existing)
{
    free(existing->keys);
    existing->keys = NULL;
    arena_reset(&existing->arena);
}

/* ---- reading ---- */

static int take(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    struct existing *existing = arg;
    struct arena arena;
    struct entry entry;
    if (said == NULL || said->outcome != VERDICT_ACCEPTED) {
        return STATUS_OK;
    }
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    int status = entry_decode(record->payload, &arena, &entry);
    size_t count = 0;
    const struct bytes *texts = entry_parts(record->payload, &arena, &count);
    existing->no_memory = existing->no_memory || texts == NULL;
    for (size_t i = 0; status == STATUS_OK && texts != NULL && i < entry.draft->n_events; i++) {
        add_event(existing, entry.draft, (uint32_t)i + 1);
        add_names(existing, entry.draft->events[i], texts, count);
    }
    arena_reset(&arena);
    return existing->no_memory ? error_set(err, STATUS_NO_MEMORY, "out of memory") : STATUS_OK;
}

int existing_read(
    struct existing *existing, struct cli_session *session, uint64_t school, uint64_t person)
{
    const struct records_taker taker = {.take = take, .arg = existing};
    Zhurnal__V1__ReplayRequest request = ZHURNAL__V1__REPLAY_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    struct error err;
    arena_init(&existing->arena, MOVES_SIZE_MAX);
    actor.person = person;
    request.actor = &actor;
    request.schools = &school;
    request.n_schools = 1;
    session_find(session);
    int code = records_read(session, session->current, &request, &taker, &err);
    if (code == EXIT_REFUSED && err.status != STATUS_OK) {
        return say_error(&err);
    }
    sort(existing);
    return code;
}
