#include "journal/evolve.h"

#include "base/civil_day.h"
#include "journal/authored.h"
#include "journal/entry/costs.h"
#include "journal/facts/derive.h"
#include "journal/facts/entries.h"
#include "journal/facts/homework.h"
#include "journal/facts/people.h"
#include "journal/facts/questions.h"
#include "journal/files/file_rows.h"
#include "journal/rules/import_turns.h"
#include "journal/rules/validator.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"

#include <assert.h>

enum { DRAFT_EVENTS = 4 };

/* ---- the entry ---- */

/* Finds each event's offset in the payload, for later readers. A submission that is only checked
 * has no payload, so its draft is used instead. */
static void find_offsets(struct evolution *e)
{
    const uint8_t *start = e->entry->payload.data;
    size_t k = 0;
    struct wire_reader reader = wire_reader_of(e->entry->slice);
    struct wire_field field;
    size_t count = e->entry->draft->n_events;
    e->offsets = arena_alloc_as(e->arena, count * sizeof *e->offsets, count * COST_EVENT_OFFSET);
    if (e->offsets == NULL) {
        txn_fail(e->txn, e->arena->status);
        return;
    }
    while (wire_next(&reader, &field)) {
        if (field.number == DRAFT_EVENTS) {
            assert(k < count);
            e->offsets[k++] = (uint32_t)(field.whole.data - start);
        }
    }
}

void evolve_begin(struct evolution *e, struct facts *facts, const struct evolve_at *at,
    const struct entry *entry, struct arena *arena)
{
    *e = (struct evolution){.facts = facts,
        .txn = facts->txn,
        .entries = at->entries,
        .verdicts = at->verdicts,
        .arena = arena,
        .entry = entry,
        .index = at->index,
        .level = at->level};
    facts->until_level_8 = at->level < LEVEL_OF_PRESENCE;
    facts->until_level_9 = at->level < LEVEL_OF_PROMISES;
    facts->until_level_10 = at->level < LEVEL_OF_SECOND_YEAR;
    facts->until_level_11 = at->level < LEVEL_OF_SIGNATURES;
    facts->until_level_12 = at->level < LEVEL_OF_FAMILIES;
    facts->counts_reads = at->level >= LEVEL_OF_PROMISES;
    find_offsets(e);
}

static void note_place(struct evolution *e, uint16_t event, const struct fact_row *row)
{
    assert(e->place_count == 0 || e->places != NULL);

    struct verdicts_place *last = e->place_count > 0 ? &e->places[e->place_count - 1] : NULL;
    if (last != NULL && event - last->last <= 1 && last->row.kind == row->kind &&
        last->row.a == row->a && last->row.b == row->b) {
        last->last = event;
        return;
    }
    struct verdicts_place *places = arena_grow_as(
        e->arena, e->places, e->place_count, sizeof *places, COST_PLACE, &e->place_room);
    if (places == NULL) {
        txn_fail(e->txn, e->arena->status);
        return;
    }
    e->places = places;
    e->places[e->place_count++] =
        (struct verdicts_place){.first = event, .last = event, .row = *row};
}

/* Writes the rows that are not facts. They do not count against the entry's memory limit. */
static void write_other_rows(struct evolution *e)
{
    const Zhurnal__V1__Draft *draft = e->entry->draft;
    for (size_t i = 0; i < draft->n_events && e->txn->status == STATUS_OK; i++) {
        const Zhurnal__V1__Event *event = draft->events[i];
        if (event->kind_case == KIND(HOMEWORK_SET) && event->homework_set->n_pupils > 0) {
            homework_put_pupils(e->facts, e->index, e->offsets[i], event->homework_set);
        }
        if (event->kind_case == KIND(MESSAGE_SENT) && event->message_sent->n_choices > 0) {
            questions_put_places(e->facts, e->index, (uint32_t)i + 1, event->message_sent);
        }
        const struct file_event noted = {.event = event,
            .index = e->index,
            .number = (uint32_t)i + 1,
            .offset = e->offsets[i],
            .recorded_at_ms = e->entry->recorded_at_ms,
            .by_person = draft->actor != NULL,
            .author = draft->actor != NULL ? draft->actor->person : 0};
        file_rows_note(e->facts, &noted);
    }
    if (e->level >= LEVEL_OF_SECOND_YEAR && e->txn->status == STATUS_OK) {
        authored_note(e->facts, e->entry, e->index);
    }
}

void evolve_end(struct evolution *e, struct bytes *places)
{
    /* The next two calls allocate, so they come first: if they fail, nothing is written. */
    import_turns_note_entry(e->facts, e->entry->draft, e->index);
    if (!verdicts_encode_places(e->places, e->place_count, e->arena, places)) {
        txn_fail(e->txn, e->arena->status);
    }
    facts_write(e->facts);
    write_other_rows(e);
}

/* ---- references ---- */

/* The event that a reference names. Index 0 means that there is no such event. */
struct target {
    uint64_t index;
    uint32_t event;
    struct bytes places; /* The encoded rows of the entry's facts. Set only for an earlier entry. */
};

static bool is_own_id(const struct evolution *e, const Zhurnal__V1__EventRef *ref)
{
    return memcmp(ref->entry_id.data, e->entry->draft->entry_id.data, ENTRY_ID_SIZE) == 0;
}

static struct target find_target(struct evolution *e, const Zhurnal__V1__EventRef *ref)
{
    struct verdicts_draft draft;
    if (ref == NULL || ref->entry_id.len != ENTRY_ID_SIZE) {
        return (struct target){0};
    }
    if (is_own_id(e, ref)) {
        return (struct target){.index = e->index, .event = ref->event};
    }
    uint64_t index = entries_find(e->txn, e->entries, e->entry->draft->school, ref->entry_id.data);
    if (index == 0 || !verdicts_get_draft(e->txn, e->verdicts, index, &draft)) {
        return (struct target){0};
    }
    return (struct target){.index = index, .event = ref->event, .places = draft.places};
}

/* Finds the next row that has facts of the target. *at must be 0 at the first call. */
static bool next_row(struct evolution *e, struct target *target, size_t *at, struct fact_row *row)
{
    if (target->index != e->index) {
        return verdicts_next_place(&target->places, e->facts->school, target->event, row);
    }
    while (*at < e->place_count) {
        const struct verdicts_place *own = &e->places[(*at)++];
        if (target->event >= own->first && target->event <= own->last) {
            *row = own->row;
            return true;
        }
    }
    return false;
}

/* Follows the corrections of a fact to its newest version. Returns NULL if it was voided. */
static const struct fact *latest(
    struct facts *facts, const struct fact_row *row, const struct fact *fact)
{
    while (fact != NULL && fact->gone_index != 0) {
        const struct fact *next = facts_find(facts, row, fact->gone_index, fact->gone_event);
        fact = next != NULL && next->kind == fact->kind ? next : NULL;
    }
    return fact;
}

const struct fact *evolve_target(struct evolution *e, const Zhurnal__V1__EventRef *ref)
{
    struct target target = find_target(e, ref);
    struct fact_row row;
    size_t at = 0;
    if (target.index == 0 || !next_row(e, &target, &at, &row)) {
        return NULL;
    }
    const struct fact *fact = facts_find(e->facts, &row, target.index, target.event);
    /* At level 1 a reference to a corrected event means the fact as it is now: of two simultaneous
     * corrections, the later one wins. From level 2 on the validator refuses the later one. */
    return e->level == 1 ? latest(e->facts, &row, fact) : fact;
}

/* ---- retiring ---- */

static struct fact_list stored(struct evolution *e, enum fact_row_kind kind, uint64_t id)
{
    return facts_stored(
        e->facts, &(struct fact_row){.school = e->facts->school, .kind = kind, .a = id});
}

static void note_dropped_ids(struct evolution *e, struct fact fact)
{
    struct merges_ids *ids = &e->replaced_ids;
    uint64_t *fields[EVENT_PERSONS_MAX];
    for (size_t i = event_table_persons(&fact, fields); i > 0 && ids->count < MERGES_IDS_MAX; i--) {
        if (merges_dropping(e->facts, *fields[i - 1]) != NULL) {
            ids->at[ids->count++] = *fields[i - 1];
        }
    }
}

/* If two persons were merged, a correction gets the person's id from the fact that it corrects. So
 * all versions of a fact are in the same rows, and stay together if the merge is voided. */
static void keep_dropped_ids(struct evolution *e, struct fact *fact)
{
    uint64_t *fields[EVENT_PERSONS_MAX];
    for (size_t i = event_table_persons(fact, fields); i > 0; i--) {
        for (size_t k = 0; k < e->replaced_ids.count; k++) {
            if (merges_kept(e->facts, e->replaced_ids.at[k]) == *fields[i - 1]) {
                *fields[i - 1] = e->replaced_ids.at[k];
            }
        }
    }
}

/* Marks a stored fact as replaced or voided by event number k of this entry. */
static void retire(struct evolution *e, const struct fact *fact, size_t k)
{
    struct fact_rows rows;
    if (merges_exist(e->facts)) {
        note_dropped_ids(e, *fact);
    }
    event_table_rows(e->facts->school, fact, &rows);
    facts_retire(e->facts, fact, &rows, e->index, (uint32_t)k);
}

/* Level 1 corrected the pupils of an attendance record singly, each by an event of its own. */
static void retire_roll_call(struct evolution *e, uint64_t lesson, size_t k)
{
    FOR_EACH_FACT_IN (fact, e->facts, stored(e, ROW_LESSON, lesson), KIND(ATTENDANCE_TAKEN)) {
        retire(e, fact, k);
    }
}

/* Retires all facts in force of the event. Among equal facts facts_retire() takes the last, so the
 * loop runs backwards. Until feature level 8 it ran forwards, and left half of the equal marks that
 * a pupil brought. */
static void retire_event(struct evolution *e, const Zhurnal__V1__EventRef *ref, size_t k)
{
    struct target target = find_target(e, ref);
    const struct fact *first = evolve_target(e, ref);
    if (first != NULL && first->kind == KIND(ATTENDANCE_TAKEN)) {
        retire_roll_call(e, first->attendance.lesson, k);
        return;
    }
    struct fact_row row;
    size_t at = 0;
    while (next_row(e, &target, &at, &row)) {
        const struct fact_list list = facts_stored(e->facts, &row);
        for (size_t i = 0; i < list.count; i++) {
            const struct fact *fact =
                &list.at[e->level >= LEVEL_OF_LEAVERS ? list.count - 1 - i : i];
            if (fact->index == target.index && fact->event == target.event &&
                facts_in_force(e->facts, fact)) {
                retire(e, fact, k);
            }
        }
    }
}

static bool belongs_to(const struct fact *fact, const struct fact *voided)
{
    if (voided->kind == KIND(LESSON_HELD)) {
        return true;
    }
    return voided->kind == KIND(WORK_SET) &&
        ((fact->kind == KIND(MARK_SET) && fact->mark.work == voided->work.work) ||
            (fact->kind == KIND(HOMEWORK_HANDED_IN) && fact->handed_in.work == voided->work.work) ||
            (fact->kind == KIND(WRITTEN_WORK_CHECKED) && fact->work.work == voided->work.work));
}

/* Voiding a lesson or a work also retires all that was recorded for it. */
static void retire_along(struct evolution *e, const struct fact *voided, size_t k)
{
    bool is_lesson = voided->kind == KIND(LESSON_HELD);
    if (e->level == 1 || (!is_lesson && voided->kind != KIND(WORK_SET))) {
        return;
    }
    const struct fact gone = *voided;
    const struct fact_list list =
        stored(e, ROW_LESSON, is_lesson ? gone.lesson.lesson : gone.work.lesson);
    FOR_EACH_FACT_IN (fact, e->facts, list, ANY_KIND) {
        if (belongs_to(fact, &gone)) {
            retire(e, fact, k);
        }
    }
}

/* Ends the facts in a removed person's own rows. The rule has checked that they hold no records. */
static void retire_person(struct evolution *e, uint64_t person, size_t k)
{
    static const enum fact_row_kind kinds[] = {ROW_PERSON, ROW_PUPIL, ROW_ACCOUNT, ROW_CARDS};
    /* Levels without cards skip ROW_CARDS: one more read could change an old entry's verdict. */
    const size_t count = sizeof kinds / sizeof *kinds - (e->level < LEVEL_OF_SECOND_YEAR);
    for (size_t r = 0; r < count; r++) {
        FOR_EACH_FACT_BACKWARDS_IN (fact, e->facts, stored(e, kinds[r], person), ANY_KIND) {
            retire(e, fact, k);
        }
    }
}

static void retire_clashing(struct evolution *e, const struct fact *fact)
{
    FOR_EACH_FACT_IN (other, e->facts, event_table_first_row(e->facts, fact), ANY_KIND) {
        if (fact_clashes(other, fact)) {
            retire(e, other, fact->event);
        }
    }
}

/* ---- events ---- */

static void make_head(
    struct evolution *e, size_t k, const struct event_verdict *verdict, struct fact *head)
{
    const Zhurnal__V1__Draft *draft = e->entry->draft;
    fact_clear(head);
    head->index = e->index;
    head->recorded_at_ms = e->entry->recorded_at_ms;
    head->author = draft->actor != NULL ? draft->actor->person : 0;
    head->offset = e->offsets[k - 1];
    head->day = e->event->day;
    head->kind = (uint16_t)e->event->kind_case;
    head->event = (uint16_t)k;
    head->timeliness = verdict->timeliness;
}

/* Stores one new fact in its rows. A derive_cb. */
static void add_fact(void *arg, const struct fact *fact)
{
    struct evolution *e = arg;
    struct fact_rows rows;
    struct fact correction;
    if (e->is_full || e->txn->status != STATUS_OK) {
        return;
    }
    if (e->replaced_ids.count > 0) {
        memcpy(&correction, fact, sizeof correction);
        keep_dropped_ids(e, &correction);
        fact = &correction;
    }
    /* At feature level 1 the later of two conflicting facts wins. From level 2 on it is refused. */
    if (e->level == 1) {
        retire_clashing(e, fact);
    }
    event_table_rows(e->facts->school, fact, &rows);
    if (rows.count == 0) {
        return;
    }
    if (!facts_add(
            e->facts, fact, &rows, e->event->replaces != NULL && e->level >= LEVEL_OF_PLACES)) {
        e->is_full = true;
        return;
    }
    note_place(e, fact->event, &rows.at[0]);
}

/* Stores the end of an assignment. From level 8 on it affects only those begun by its day. */
static void add_end(void *arg, const struct fact *fact)
{
    struct fact end = *fact;
    end.assignment.from_day = end.assignment.to_day;
    add_fact(arg, &end);
}

/* Returns false if the value does not fit the fact's kind. Level 1 accepts and ignores that. */
static bool correct_value(struct fact *fact, const Zhurnal__V1__EntryCorrected *corrected)
{
    switch ((int)corrected->value_case) {
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_MARK:
        fact->mark.mark_kind = (uint8_t)corrected->mark->mark_kind;
        fact->mark.number = (uint8_t)corrected->mark->number;
        return fact->kind == KIND(MARK_SET);
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_TOPIC:
        return fact->kind == KIND(LESSON_HELD);
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_HOMEWORK:
        return fact->kind == KIND(HOMEWORK_SET);
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_TEXT_PART:
        return fact->kind == KIND(COMMENT_ADDED);
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_ATTENDANCE:
        return fact->kind == KIND(ATTENDANCE_TAKEN);
    default:
        return false;
    }
}

/* A corrected homework points to its last full HomeworkSet: an EntryCorrected has only the text. */
static void lead_to_whole(struct fact *fact, const struct fact *old)
{
    if (old->kind == KIND(HOMEWORK_SET)) {
        bool is_whole = old->text.whole_index == 0;
        fact->text.whole_index = is_whole ? old->index : old->text.whole_index;
        fact->text.whole_offset = (is_whole ? old->offset : old->text.whole_offset) & INT32_MAX;
    }
}

/* Applies an EntryCorrected at feature level 1: copies the old fact, and gives it the new value. */
static void correct(struct evolution *e, size_t k, const struct event_verdict *verdict)
{
    const Zhurnal__V1__EntryCorrected *corrected = e->event->entry_corrected;
    const struct fact *found = evolve_target(e, corrected->ref);
    if (found == NULL) {
        return;
    }
    const struct fact old = *found;
    struct fact fact = old;
    struct fact head;
    make_head(e, k, verdict, &head);
    head.kind = old.kind;
    head.day = old.day;
    head.slot = old.slot;
    memcpy(&fact, &head, offsetof(struct fact, school));
    if (!correct_value(&fact, corrected)) {
        return;
    }
    lead_to_whole(&fact, &old);
    retire(e, &old, k);
    add_fact(e, &fact);
    if (fact.kind == KIND(ATTENDANCE_TAKEN)) {
        fact.attendance.pupil = corrected->attendance->pupil;
        fact.attendance.code = (uint8_t)corrected->attendance->code;
        fact.attendance.late_minutes = (uint16_t)corrected->attendance->late_minutes;
        add_fact(e, &fact);
    }
}

static void void_event(struct evolution *e, size_t k)
{
    const Zhurnal__V1__EntryVoided *voided = e->event->entry_voided;
    const struct fact *found = evolve_target(e, voided->ref);
    if (found == NULL) {
        return;
    }
    const struct fact fact = *found;
    retire_along(e, &fact, k);
    retire_event(e, voided->ref, k);
    retire(e, &fact, k);
}

/* Level 1 let anybody appoint a head. Only the founder's grants count, so others store no fact. */
static bool makes_no_head(const struct evolution *e, const Zhurnal__V1__Event *event)
{
    bool is_head = (event->kind_case == KIND(ROLE_GRANTED) &&
                       event->role_granted->role == ZHURNAL__V1__ROLE__ROLE_HEAD) ||
        (event->kind_case == KIND(ROLE_REVOKED) &&
            event->role_revoked->role == ZHURNAL__V1__ROLE__ROLE_HEAD);
    return is_head &&
        (int)e->entry->principal->kind != ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_FOUNDER;
}

static bool changes_nothing(const struct evolution *e, const Zhurnal__V1__Event *event)
{
    return makes_no_head(e, event) || (e->level >= LEVEL_OF_PROMISES && event_table_is_idle(event));
}

/* Stores a lesson, with the number that level 1 recorded. Corrections keep it. A derive_cb. */
static void add_lesson(void *arg, const struct fact *fact)
{
    struct evolution *e = arg;
    struct fact lesson = *fact;
    if (e->level == 1) {
        lesson.lesson.number = e->event->lesson_held->number;
    } else {
        const struct fact *old = evolve_target(e, e->event->replaces);
        lesson.lesson.number = old != NULL ? old->lesson.number : 0;
    }
    add_fact(e, &lesson);
}

/* A derive_cb for homework whose text comes from an EntryCorrected. */
static void add_restated_homework(void *arg, const struct fact *fact)
{
    struct evolution *e = arg;
    struct fact homework = *fact;
    const struct fact *old = evolve_target(e, e->event->replaces);
    if (old != NULL) {
        lead_to_whole(&homework, old);
    }
    add_fact(e, &homework);
}

static derive_cb adder_of(const struct evolution *e, size_t k)
{
    switch ((int)e->event->kind_case) {
    case KIND(TEACHING_ENDED):
    case KIND(CLASS_TEACHER_ENDED):
        return e->level >= LEVEL_OF_LEAVERS ? add_end : add_fact;
    case KIND(LESSON_HELD):
        return e->level == 1 || e->event->replaces != NULL ? add_lesson : add_fact;
    case KIND(HOMEWORK_SET):
        return e->event != e->entry->draft->events[k - 1] ? add_restated_homework : add_fact;
    default:
        return add_fact;
    }
}

/* From feature level 9 on, a pupil who changes class also leaves the groups of his former class. */
static void leave_groups(
    struct evolution *e, const struct fact *head, const Zhurnal__V1__PupilMoved *moved)
{
    const struct fact_list list = facts_with_history(e->facts, ROW_PUPIL, moved->pupil, 0);
    struct fact *left = arena_alloc_as(e->arena, list.count * sizeof *left, list.count * COST_FACT);
    size_t count = 0;
    if (left == NULL) {
        txn_fail(e->txn, e->arena->status);
        return;
    }
    FOR_EACH_FACT_IN (fact, e->facts, list, KIND(GROUP_JOINED)) {
        if (fact->day < head->day &&
            people_group_is_of_class(e->facts, fact->move.to, moved->from_class, head->day)) {
            left[count] = *head;
            left[count].kind = KIND(GROUP_LEFT);
            left[count].day = civil_day_add(head->day, -1);
            left[count].move.pupil = moved->pupil;
            left[count++].move.from = fact->move.to;
        }
    }
    for (size_t i = 0; i < count; i++) { /* Each add_fact() changes the list above. */
        add_fact(e, &left[i]);
    }
}

static struct derive_target find_referred(struct evolution *e, const Zhurnal__V1__EventRef *ref)
{
    const struct target target = find_target(e, ref);
    const struct fact *fact = evolve_target(e, ref);
    return (struct derive_target){.index = target.index,
        .event = target.event,
        .author = fact != NULL ? fact->author : 0,
        .fact = fact};
}

static void set_event(struct evolution *e, size_t k, const struct event_verdict *verdict)
{
    const Zhurnal__V1__Event *event = e->event;
    if (changes_nothing(e, event)) {
        return;
    }
    const struct event_row *row = event_table_find((uint32_t)event->kind_case);
    const Zhurnal__V1__EventRef *refers_to = row->refers_to != NULL ? row->refers_to(event) : NULL;
    const Zhurnal__V1__Actor *actor = e->entry->draft->actor;
    struct derive_target target =
        refers_to != NULL ? find_referred(e, refers_to) : (struct derive_target){0};
    struct fact head;
    target.role = actor != NULL ? (uint32_t)actor->role : 0;
    make_head(e, k, verdict, &head);
    if (e->level > 1 && event->replaces != NULL) {
        retire_event(e, event->replaces, k);
    }
    if (head.kind == KIND(PERSON_REMOVED)) {
        retire_person(e, event->person_removed->person, k);
    }
    event_table_derive(e->facts, &head, event, target, adder_of(e, k), e);
    if (head.kind == KIND(PUPIL_MOVED) && e->level >= LEVEL_OF_PRESENCE) {
        leave_groups(e, &head, event->pupil_moved);
    }
}

bool evolve_event(struct evolution *e, size_t k, const Zhurnal__V1__Event *event,
    const struct event_verdict *verdict)
{
    assert(k >= 1 && k <= e->entry->draft->n_events);

    if (e->txn->status != STATUS_OK) {
        return true;
    }
    e->event = event;
    e->replaced_ids.count = 0;
    switch ((int)event->kind_case) {
    case KIND(ENTRY_CORRECTED):
        correct(e, k, verdict);
        break;
    case KIND(ENTRY_VOIDED):
        void_event(e, k);
        break;
    default:
        set_event(e, k, verdict);
    }
    return !e->is_full;
}
