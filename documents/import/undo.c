#include "documents/import/undo.h"

#include "documents/import/marks/marks.h"
#include "documents/import/model/holdings.h"
#include "documents/import/model/import_id.h"
#include "documents/import/model/plan.h"
#include "proto/codec/values.h"
#include "proto/words/promotion.h"

#include <inttypes.h>
#include <stdlib.h>

/* ---- the council's work ---- */

/* Describes an import of the teachers' council's decisions, so that a deputy can tell such imports
 * apart. The journal does not know which table was imported, so that is derived from the facts. */

/* The stages of the council's work, by which an import is named. If its facts suggest several, the
 * last is used, unless that stage's table cannot have all the facts. */
enum council_step {
    COUNCIL_NONE,
    COUNCIL_MOVES,
    COUNCIL_PROMOTION,
    COUNCIL_ADMISSION,
    COUNCIL_GRADUATION,
    COUNCIL_TENTH,
};

/* What an import's facts say of the council's work. Initialise this struct with zeros. */
struct undo_council {
    enum council_step step;
    unsigned ruled_out; /* Bits, 1 << council_step: the stages that one of the facts contradicts. */
    bool has_other_facts; /* Some facts cannot come from a table of decisions. */
    uint64_t year, pupil;
    const char *protocol, *order;
    struct lookup seen;
    size_t pupils;
};

#define STEP(name) (1U << COUNCIL_##name)

static void note(struct lists *l, struct undo_council *council, enum council_step step,
    uint64_t year, uint64_t pupil, const char *order)
{
    if (lookup_claim(l, &council->seen, LOOKUP_KEY(0, pupil, 0), council) == NULL) {
        council->pupils++;
    }
    if (step > council->step) {
        council->step = step;
        council->year = year;
        council->pupil = pupil;
    }
    council->order = order[0] != '\0' ? order : council->order;
}

static enum council_step step_of(const Zhurnal__V1__YearDecided *decided)
{
    switch ((int)decided->decision) {
    case YEAR_DECISION(ADMITTED):
    case YEAR_DECISION(NOT_ADMITTED):
        return COUNCIL_ADMISSION;
    case YEAR_DECISION(GRADUATED):
        return decided->next_class[0] != '\0' ? COUNCIL_TENTH : COUNCIL_GRADUATION;
    case YEAR_DECISION(EXAMS_IN_SEPTEMBER):
        return COUNCIL_GRADUATION;
    default:
        return COUNCIL_PROMOTION;
    }
}

/* Returns the council's steps, as bits, whose tables cannot have this decision. Repeating the year
 * fits any grade, but only the results of the year promote a pupil. */
static unsigned steps_without(const Zhurnal__V1__YearDecided *decided)
{
    if (promotion_is_admission(decided->decision)) {
        return ~STEP(ADMISSION);
    }
    return decided->decision == YEAR_DECISION(PROMOTED) ||
            decided->decision == YEAR_DECISION(CONDITIONAL)
        ? ~STEP(PROMOTION)
        : STEP(ADMISSION);
}

static unsigned steps_without_move(const Zhurnal__V1__ClassFormed *from)
{
    return from->grade == PROMOTION_BASIC ? STEP(ADMISSION) : STEP(ADMISSION) | STEP(TENTH);
}

static void add_move(
    struct lists *l, struct undo_council *council, const Zhurnal__V1__PupilMoved *e)
{
    const Zhurnal__V1__ClassFormed *from = holdings_class(l, e->from_class);
    const Zhurnal__V1__ClassFormed *to = holdings_class(l, e->to_class);
    if (from != NULL && to != NULL && from->year != to->year) {
        note(l, council, COUNCIL_MOVES, from->year, e->pupil, e->order_number);
        council->ruled_out |= steps_without_move(from);
    }
}

/* Notes a leaving. From feature level 11 on it needs a reason, which only the council's have. */
static void add_leaving(
    struct lists *l, struct undo_council *council, const Zhurnal__V1__PupilLeft *e)
{
    const Zhurnal__V1__ClassFormed *from = holdings_class(l, e->class_id);
    if (from != NULL && (e->leaving_reason != 0 || !holdings_is_of_level(l, 11))) {
        note(l, council, from->grade == PROMOTION_BASIC ? COUNCIL_TENTH : COUNCIL_MOVES, from->year,
            e->pupil, e->order_number);
        council->ruled_out |= steps_without_move(from);
    }
}

static void undo_council_add(struct lists *l, struct undo_council *council, const held_fact *fact)
{
    const Zhurnal__V1__Event *e = held_event(fact);
    switch ((int)e->kind_case) {
    case KIND(YEAR_DECIDED):
        note(l, council, step_of(e->year_decided), e->year_decided->year, e->year_decided->pupil,
            e->year_decided->order_number);
        council->ruled_out |= steps_without(e->year_decided);
        council->protocol = e->year_decided->protocol_number;
        break;
    case KIND(PUPIL_MOVED):
        add_move(l, council, e->pupil_moved);
        break;
    case KIND(PUPIL_LEFT):
        add_leaving(l, council, e->pupil_left);
        break;
    case KIND(PUPIL_ENROLLED):
    case KIND(CLASS_FORMED):
    case KIND(ENTRY_VOIDED):
        break;
    default:
        council->has_other_facts = true;
    }
}

static const char *step_name(const struct lists *l, const struct undo_council *council)
{
    if ((council->ruled_out & 1U << council->step) != 0) {
        return SAY(l, "decisions of the council", "Решения педсовета");
    }
    switch ((int)council->step) {
    case COUNCIL_PROMOTION:
        return SAY(l, "results of the year", "Итоги года");
    case COUNCIL_ADMISSION:
        return SAY(l, "admission to exams", "Допуск к экзаменам");
    case COUNCIL_GRADUATION:
        return SAY(l, "graduation", "Выпуск");
    case COUNCIL_TENTH:
        return SAY(l, "admission to grade 10", "Приём в 10-й класс");
    default:
        return SAY(l, "moves and leaving", "Переводы и выбытие");
    }
}

/* Returns new JSON for the import's member `council`. NULL: it is no import of decisions. */
static json_t *undo_council_json(struct lists *l, const struct undo_council *council)
{
    if (council->step == COUNCIL_NONE || (council->has_other_facts && council->protocol == NULL)) {
        return NULL;
    }
    const char *year = job_format(l, "%" PRIu64, council->year);
    const char *name = holdings_person_name(l, council->pupil);
    json_t *object = json_pack("{s:s, s:s, s:s, s:s, s:I, s:s}", "year", year, "step",
        step_name(l, council), "protocol", council->protocol != NULL ? council->protocol : "",
        "order", council->order != NULL ? council->order : "", "pupils",
        (json_int_t)council->pupils, "name", name);
    if (object == NULL) {
        longjmp(l->escape, 1);
    }
    return object;
}

/* ---- voided moves and groups ---- */

/* An import may have voided pupils' moves or group memberships. A void cannot be undone, so the
 * undo of such an import records the voided facts, which are of these kinds, again. */

static const uint32_t kinds[] = {KIND(PUPIL_ENROLLED), KIND(GROUP_JOINED)};
enum { KINDS = sizeof kinds / sizeof *kinds };

/* Returns the import that voided the fact, or 0. An import never corrects facts of these kinds. */
static uint64_t voided_by(const held_fact *fact)
{
    return held_is_in_force(fact) || fact->follows ? 0 : import_id_read(fact->gone_by).import;
}

static bool has_its_place(struct lists *l, const Zhurnal__V1__Event *e)
{
    const struct lookup_key key = holdings_key(l, e);
    if (key.kind == KIND(GROUP_JOINED)) {
        return holdings_group(l, key.b) != NULL;
    }
    return e->kind_case == KIND(PUPIL_LEFT) || holdings_class(l, holdings_class_in(e)) != NULL;
}

/* Whether the pupil's moves that the import voided can be restored: their classes still exist. */
static bool undo_voids_can(struct lists *l, uint64_t import, uint64_t pupil)
{
    LOOKUP_EACH (at, holdings_all(l, kinds[0], pupil, 0)) {
        if (voided_by(at->thing) == import && !has_its_place(l, held_event(at->thing))) {
            return false;
        }
    }
    return true;
}

static void plan_anew(struct lists *l, const held_fact *fact, uint64_t pupil)
{
    const Zhurnal__V1__Event *e = held_event(fact);
    const ProtobufCMessage *said = &e->mark_set->base; /* Through the union: any kind of event. */
    const bool is_group = holdings_key(l, e).kind == KIND(GROUP_JOINED);
    struct planned *item = plan_make(
        l, is_group ? THING_GROUPS : THING_PUPILS, NOWHERE, e->day, (uint32_t)e->kind_case);
    const char *text = is_group
        ? SAY(l, "the membership of the group is restored", "Возвращается в свою группу")
        : SAY(l, "the former enrolment is restored", "Возвращается прежнее зачисление");
    item->event->mark_set = job_copy(l, said);
    if (e->kind_case == KIND(PUPIL_LEFT)) {
        item->event->pupil_left->destination_part =
            plan_part(l, item, e->pupil_left->pupil, holdings_destination(fact));
        text = SAY(l, "the former leaving is restored", "Возвращается прежнее выбытие");
    } else if (e->kind_case == KIND(PUPIL_MOVED)) {
        text = job_format(l, SAY(l, "the move to %s is restored", "Возвращается перевод в %s"),
            holdings_class_name(l, e->pupil_moved->to_class));
    }
    if (plan_add(l, item) && e->kind_case != KIND(GROUP_LEFT)) {
        struct job_note *note = job_note(l, SECTION_CHANGED, NOWHERE, "%s", text);
        note->person = pupil;
        note->name = holdings_person_name(l, pupil);
    }
}

/* Plans to record again the moves that the import voided, and memberships of existing groups. */
static void undo_voids_plan(struct lists *l, uint64_t import, uint64_t pupil)
{
    for (size_t i = 0; i < KINDS; i++) {
        LOOKUP_EACH (at, holdings_all(l, kinds[i], pupil, 0)) {
            if (voided_by(at->thing) == import && has_its_place(l, held_event(at->thing))) {
                plan_anew(l, at->thing, pupil);
            }
        }
    }
}

/* For a PupilLeft, compares only the reason: the number of its text differs in each entry. */
static bool is_same(struct lists *l, const Zhurnal__V1__Event *a, const Zhurnal__V1__Event *b)
{
    return a->day == b->day && a->kind_case == b->kind_case &&
        (a->kind_case == KIND(PUPIL_LEFT)
                ? a->pupil_left->leaving_reason == b->pupil_left->leaving_reason
                : plan_says_same(l, a, b));
}

/* If an undo recorded `fact` to restore a voided one, returns that original; otherwise NULL. Of
 * several equal facts it chooses the one that the undone import had voided. An undo by release
 * 0.4.0 does not name that import, and then the newest fact is taken. */
static const held_fact *restored_as(struct lists *l, const held_fact *fact)
{
    const uint16_t undone = import_id_read(fact->fact->ref).input;
    const struct lookup_key key = holdings_key(l, held_event(fact));
    const bool is_restored = key.kind == kinds[0] || key.kind == kinds[1] ||
        key.kind == KIND(TEACHING_ASSIGNED) || key.kind == KIND(PAGE_OPENED);
    const held_fact *named = NULL;
    const held_fact *newest = NULL;
    LOOKUP_EACH (at, is_restored ? holdings_all(l, key.kind, key.a, key.b) : NULL) {
        const held_fact *other = at->thing;
        if (voided_by(other) != 0 && held_is_after(fact, other) &&
            is_same(l, held_event(other), held_event(fact))) {
            named = (uint16_t)voided_by(other) == undone ? other : named;
            newest = other;
        }
    }
    return named != NULL ? named : newest;
}

/* If an undo recorded the fact to restore another, or a page's former hours, returns the original;
 * otherwise the fact itself. So a restored fact keeps its first import, and its position. */
static const held_fact *undo_voids_origin(struct lists *l, const held_fact *fact)
{
    const held_fact *origin = fact;
    while (origin != NULL && import_id_read(origin->fact->ref).takes_back) {
        origin = restored_as(l, origin);
    }
    return origin != NULL ? origin : fact;
}

/* ---- imports ---- */

struct import {
    struct import_id id;
    uint64_t author, last_index;
    size_t events, persons, marks, timetables, decisions, teaching, members;
    struct undo_council council;
};

struct imports {
    struct import **at; /* The newest first. */
    size_t count, room;
};

static uint64_t import_of(struct lists *l, const held_fact *fact)
{
    const struct import_id id = import_id_read(undo_voids_origin(l, fact)->fact->ref);
    return held_is_in_force(fact) && !fact->follows && !id.takes_back ? id.import : 0;
}

static int by_age(const void *left, const void *right)
{
    const struct import *a = *(struct import *const *)left;
    const struct import *b = *(struct import *const *)right;
    return (a->last_index < b->last_index) - (a->last_index > b->last_index);
}

static struct imports find_imports(struct lists *l)
{
    struct imports imports = {0};
    struct lookup by_number = {0};
    for (size_t i = 0; i < l->holdings->fact_count; i++) {
        const held_fact *fact = l->holdings->facts[i];
        const struct lookup_key key = LOOKUP_KEY(0, import_of(l, fact), 0);
        if (key.a == 0) {
            continue;
        }
        fact = undo_voids_origin(l, fact);
        struct import *import = lookup_first(&by_number, key);
        if (import == NULL) {
            import = job_array(l, 1, sizeof *import);
            lookup_add(l, &by_number, key, import);
            imports.at = job_grow(l, imports.at, imports.count, sizeof *imports.at, &imports.room);
            imports.at[imports.count++] = import;
        }
        if (fact->index > import->last_index) {
            import->id = import_id_read(fact->fact->ref);
            import->id.is_last = import->id.is_last || holdings_was_finished(l, import->id.import);
            import->author = fact->author;
            import->last_index = fact->index;
        }
        import->events++;
        const int kind = (int)held_event(fact)->kind_case;
        import->persons += kind == KIND(PERSON_REGISTERED) ? 1 : 0;
        import->marks += kind == KIND(MARK_SET) || kind == KIND(FINAL_MARK_SET) ? 1 : 0;
        import->timetables += kind == KIND(TIMETABLE_SET) ? 1 : 0;
        import->decisions += kind == KIND(YEAR_DECIDED) ? 1 : 0;
        import->teaching += kind == KIND(TEACHING_ASSIGNED) || kind == KIND(PAGE_OPENED) ? 1 : 0;
        import->members += kind == KIND(GROUP_JOINED) || kind == KIND(GROUP_LEFT) ? 1 : 0;
        undo_council_add(l, &import->council, fact);
    }
    if (imports.count > 1) {
        qsort(imports.at, imports.count, sizeof *imports.at, by_age);
    }
    return imports;
}

uint64_t undo_import_to_resume(struct lists *l)
{
    const struct imports imports = find_imports(l);
    for (size_t i = 0; i < imports.count; i++) {
        if (!imports.at[i]->id.is_last && imports.at[i]->id.input == l->input_mark) {
            return imports.at[i]->id.import;
        }
    }
    return (uint64_t)l->options.now_ms;
}

void undo_list_imports(struct lists *l)
{
    const struct imports imports = find_imports(l);
    l->json = json_array();
    for (size_t i = 0; i < imports.count; i++) {
        const struct import *import = imports.at[i];
        const char *number = job_format(l, "%" PRIu64, import->id.import);
        const char *author = holdings_person_name(l, import->author);
        if (json_array_append_new(l->json,
                json_pack("{s:s, s:s, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:b, s:o*}", "load",
                    number, "author", author, "events", (json_int_t)import->events, "persons",
                    (json_int_t)import->persons, "marks", (json_int_t)import->marks, "timetables",
                    (json_int_t)import->timetables, "decisions", (json_int_t)import->decisions,
                    "teaching", (json_int_t)import->teaching, "members",
                    (json_int_t)import->members, "finished", import->id.is_last, "council",
                    undo_council_json(l, &import->council))) != 0) {
            longjmp(l->escape, 1);
        }
    }
}

/* ---- what refers to what ---- */

/* Kinds of keys besides those of events. undo.needs uses a creating event's kind, and its id. */
enum { UNDONE = 1 << 16, NAMED, OF_PUPIL };

struct undo {
    struct lookup needs; /* For each class, page and so on: the facts in force that refer to it. */
    struct lookup marks, replaced;
    const held_fact **facts; /* The import's facts, the newest first. */
    size_t count, room;
    uint64_t last_index;
    bool has_decisions;
};

/* An event needs the things that its fields name. tests/cli/test_import_undo.c compares this with
 * the journal's rules. */
static const struct {
    const char *field;
    uint32_t kind;
} needed[] = {
    {"year", KIND(SCHOOL_YEAR_OPENED)},
    {"subject", KIND(SUBJECT_DEFINED)},
    {"subjects", KIND(SUBJECT_DEFINED)},
    {"class_id", KIND(CLASS_FORMED)},
    {"to_class", KIND(CLASS_FORMED)},
    {"group", KIND(GROUP_FORMED)},
    {"page", KIND(PAGE_OPENED)},
    {"pages", KIND(PAGE_OPENED)},
    {"person", KIND(PERSON_REGISTERED)},
    {"dropped", KIND(PERSON_REGISTERED)},
    {"teacher", KIND(PERSON_REGISTERED)},
    {"guardian", KIND(PERSON_REGISTERED)},
    {"pupil", KIND(PERSON_REGISTERED)},
    {"pupil", KIND(PUPIL_ENROLLED)},
};

static void note_needs(struct lists *l, struct undo *u, const held_fact *fact)
{
    const Zhurnal__V1__Event *e = held_event(fact);
    const ProtobufCMessage *said = &e->mark_set->base; /* Through the union: any kind of event. */
    if (e->kind_case == KIND(FINAL_MARK_SET)) { /* why_page_stays() needs a page's final marks. */
        lookup_add(l, &u->needs, LOOKUP_KEY(e->kind_case, e->final_mark_set->page, 0), fact);
    }
    if (said == NULL || marks_has_kind(e)) {
        return;
    }
    /* A guardian's link does not need the child's enrolment. */
    const bool is_link = holdings_key(l, e).kind == KIND(GUARDIAN_LINKED);
    for (size_t i = 0; i < sizeof needed / sizeof *needed; i++) {
        const bool is_enrolment = needed[i].kind == KIND(PUPIL_ENROLLED);
        const ProtobufCFieldDescriptor *field =
            protobuf_c_message_descriptor_get_field_by_name(said->descriptor, needed[i].field);
        const struct values ids = field != NULL && !(is_enrolment && is_link)
            ? values_of(said, field)
            : (struct values){0};
        for (size_t k = 0; k < ids.count; k++) {
            const uint64_t id = values_number(ids, k);
            lookup_add(l, &u->needs,
                LOOKUP_KEY(needed[i].kind, is_enrolment ? holdings_kept_id(l, id) : id, 0), fact);
        }
    }
}

/* Whether one of the facts in `at` was recorded after `fact`, and is not undone. */
static bool has_later(
    struct lists *l, const struct undo *u, const struct lookup_item *at, const held_fact *fact)
{
    for (; at != NULL; at = at->next) {
        const held_fact *other = at->thing;
        if (held_is_in_force(other) && !other->follows &&
            held_is_after(undo_voids_origin(l, other), undo_voids_origin(l, fact)) &&
            lookup_first(&u->marks, LOOKUP_KEY(UNDONE, (uintptr_t)other, 0)) == NULL) {
            return true;
        }
    }
    return false;
}

/* ---- what stays ---- */

static const char *why_person_stays(struct lists *l, uint64_t id)
{
    return holdings_had_role(l, id)
        ? SAY(l, "a person who has had a role in the school office cannot be removed",
              "у человека была должность")
        : holdings_last_record(l, id) != 0
        ? SAY(l, "there are marks or absences", "уже есть отметки или пропуски")
        : holdings_has_acted(l, id) ? SAY(l, "the person has a password or other records",
                                          "у человека уже есть пароль или другие записи")
                                    : NULL;
}

/* Returns why a page that `import` opened is kept, or NULL. It then also keeps what that import
 * gave it. That import's own final marks do not count, as they are undone first. */
static const char *why_page_stays(
    struct lists *l, const struct undo *u, uint64_t page, uint64_t import)
{
    uint64_t opened_by = 0; /* The import that opened it, whatever corrected its hours since. */
    HOLDINGS_EACH (at, l, PAGE_OPENED, page, 0) {
        const held_fact *fact = at->thing;
        opened_by =
            held_event(fact)->replaces == NULL ? import_id_read(fact->fact->ref).import : opened_by;
    }
    if (opened_by != import) {
        return NULL;
    }
    if (holdings_is_taught(l, page)) {
        return SAY(l, "lessons were held", "уже есть уроки");
    }
    LOOKUP_EACH (at, lookup_all(&u->needs, LOOKUP_KEY(KIND(FINAL_MARK_SET), page, 0))) {
        if (import_of(l, at->thing) != import) {
            return SAY(l, "there are final marks", "уже есть итоговые отметки");
        }
    }
    return NULL;
}

/* Whether a move that is not undone has ended this group membership, which then stays too. */
static bool is_ended_by_move(struct lists *l, const struct undo *u, const held_fact *joined)
{
    const struct lookup_key key = holdings_key(l, held_event(joined));
    LOOKUP_EACH (at, holdings_all(l, key.kind, key.a, key.b)) {
        const held_fact *end = at->thing;
        if (end->follows && held_is_in_force(end) && held_is_after(end, joined)) {
            return has_later(l, u, holdings_all(l, KIND(PUPIL_ENROLLED), key.a, 0), joined);
        }
    }
    return false;
}

/* Whether a later fact that is not undone depends on this one. A decision, move or leaving stays
 * with a later one of these, and a move into another year with the groups joined there. */
static bool is_built_on(struct lists *l, const struct undo *u, const held_fact *fact)
{
    const Zhurnal__V1__Event *e = held_event(fact);
    const struct lookup_key key = holdings_key(l, e);
    if (key.kind != KIND(YEAR_DECIDED) && key.kind != KIND(PUPIL_ENROLLED)) {
        return e->kind_case == KIND(GROUP_JOINED) && is_ended_by_move(l, u, fact);
    }
    const bool turns_year = e->kind_case == KIND(PUPIL_MOVED) &&
        holdings_year_begins(l, e->pupil_moved->from_class) !=
            holdings_year_begins(l, e->pupil_moved->to_class);
    return has_later(l, u, holdings_all(l, KIND(PUPIL_ENROLLED), key.a, 0), fact) ||
        has_later(l, u, holdings_all(l, KIND(YEAR_DECIDED), key.a, 0), fact) ||
        (turns_year && has_later(l, u, holdings_all(l, KIND(GROUP_JOINED), key.a, 0), fact)) ||
        !undo_voids_can(l, import_of(l, fact), key.a);
}

/* Returns why the fact is kept, or NULL if the journal allows the undo and nothing needs it. */
static const char *why_it_stays(struct lists *l, const struct undo *u, const held_fact *fact)
{
    const Zhurnal__V1__Event *e = held_event(undo_voids_origin(l, fact));
    const struct lookup_key key = holdings_key(l, e);
    const bool is_enrolment = key.kind == KIND(PUPIL_ENROLLED) || key.kind == KIND(GROUP_JOINED);
    const bool is_chain = is_enrolment || key.b != 0;
    if (e->kind_case == KIND(PERIOD_DEFINED)) {
        return e->replaces == NULL ? SAY(l, "a period can be corrected, but not removed",
                                         "период можно исправить, но не удалить")
            : holdings_all(l, KIND(PAGE_SIGNED_OFF), key.a, 0) != NULL
            ? SAY(l, "pages of it are signed off", "страницы уже подписаны")
            : NULL;
    }
    if (e->kind_case == KIND(GUARDIAN_UNLINKED)) {
        return SAY(l, "only the pupil's card in the portal can restore the access",
            "вернуть доступ можно в карточке ученика");
    }
    if (e->kind_case == KIND(JOURNAL_STARTED) || e->kind_case == KIND(HALF_YEAR_MARKS_SET)) {
        return SAY(l, "it can only be set again", "его можно только задать заново");
    }
    if (e->kind_case == KIND(CLASS_SHIFT_SET) && e->day < l->today) {
        return SAY(l, "the class has already changed its shift", "класс уже учится в этой смене");
    }
    if (e->replaces != NULL || e->kind_case == KIND(PERSON_UPDATED)) {
        return NULL;
    }
    if (is_enrolment && (e->day <= l->today || e->kind_case == KIND(PUPIL_ENROLLED)) &&
        holdings_last_record(l, key.a) > u->last_index) {
        return SAY(l, "there are marks or absences since", "уже есть отметки или пропуски");
    }
    if (e->kind_case == KIND(PERSON_REGISTERED) && why_person_stays(l, key.a) != NULL) {
        return why_person_stays(l, key.a);
    }
    const bool is_of_page = key.kind == KIND(PAGE_OPENED) || key.kind == KIND(TEACHING_ASSIGNED) ||
        key.kind == KIND(TIMETABLE_SET);
    const char *why = is_of_page ? why_page_stays(l, u, key.a, import_of(l, fact)) : NULL;
    if (why != NULL) {
        return why;
    }
    return is_built_on(l, u, fact) ||
            has_later(l, u, lookup_all(&u->needs, LOOKUP_KEY(e->kind_case, key.a, 0)), fact) ||
            (is_chain && has_later(l, u, holdings_all(l, key.kind, key.a, key.b), fact))
        ? SAY(l, "later records depend on it", "от этого зависят более поздние записи")
        : NULL;
}

/* ---- notes ---- */

static const char *describe_people(struct lists *l, const Zhurnal__V1__Event *e, uint64_t *person)
{
    const struct lookup_key key = holdings_key(l, e);
    *person = key.a;
    switch ((int)e->kind_case) {
    case KIND(PERSON_REGISTERED):
        return SAY(l, "the person's card", "карточка");
    case KIND(PERSON_UPDATED):
        return SAY(l, "the correction of the card", "исправление карточки");
    case KIND(ROLE_GRANTED):
        return SAY(l, "the role", "должность");
    case KIND(PUPIL_ENROLLED):
        return job_format(l, SAY(l, "the enrolment in %s", "зачисление в %s"),
            holdings_class_name(l, e->pupil_enrolled->class_id));
    case KIND(PUPIL_MOVED):
        return job_format(l, SAY(l, "the move from %s to %s", "перевод из %s в %s"),
            holdings_class_name(l, e->pupil_moved->from_class),
            holdings_class_name(l, e->pupil_moved->to_class));
    case KIND(PUPIL_LEFT):
        return SAY(l, "the leaving", "выбытие");
    case KIND(YEAR_DECIDED):
        return SAY(l, "the council's decision", "решение педсовета");
    case KIND(GUARDIAN_LINKED):
        *person = key.b;
        return job_format(l, SAY(l, "the link with the diary of %s", "связь с ребёнком (%s)"),
            holdings_person_name(l, key.a));
    case KIND(GUARDIAN_UNLINKED):
        *person = key.b;
        return job_format(l,
            SAY(l, "the end of access to the diary of %s", "закрытие доступа к дневнику (%s)"),
            holdings_person_name(l, key.a));
    case KIND(GROUP_JOINED):
    case KIND(GROUP_LEFT):
    case KIND(INDIVIDUAL_PLAN_SET):
        return SAY(l, "a group or an individual plan", "группа или учебный план");
    default:
        *person = 0;
        return SAY(l, "the year, its periods, days and bells", "год, периоды, каникулы и звонки");
    }
}

static const char *describe(struct lists *l, const Zhurnal__V1__Event *e, uint64_t *person)
{
    const struct lookup_key key = holdings_key(l, e);
    *person = key.b;
    switch (key.kind) {
    case KIND(SUBJECT_DEFINED):
        return job_format(l, SAY(l, "the subject %s", "предмет «%s»"), e->subject_defined->name);
    case KIND(CLASS_FORMED):
        return job_format(l, SAY(l, "the class %s", "класс %s"), holdings_class_name(l, key.a));
    case KIND(GROUP_FORMED):
        return job_format(l, SAY(l, "the group %s", "группа «%s»"), e->group_formed->name);
    case KIND(PAGE_OPENED):
        return job_format(l,
            e->replaces != NULL ? SAY(l, "the number of hours of %s", "число часов «%s»")
                                : SAY(l, "the page %s", "страница «%s»"),
            holdings_page_name(l, key.a));
    case KIND(TIMETABLE_SET):
        return job_format(
            l, SAY(l, "the timetable of %s", "расписание «%s»"), holdings_page_name(l, key.a));
    case KIND(TEACHING_ASSIGNED):
        return job_format(l, SAY(l, "teaching %s", "нагрузка «%s»"), holdings_page_name(l, key.a));
    case KIND(CLASS_TEACHER_ASSIGNED):
        return job_format(l, SAY(l, "leading the class %s", "классное руководство в %s"),
            holdings_class_name(l, key.a));
    case KIND(HALF_YEAR_MARKS_SET):
        *person = 0;
        return SAY(l, "marking by half-years", "оценивание по полугодиям");
    case KIND(JOURNAL_STARTED):
        return SAY(l, "the first day of the journal", "первый день журнала");
    default:
        return describe_people(l, e, person);
    }
}

static void say(struct lists *l, struct undo *u, enum job_section section, const held_fact *fact,
    const char *why)
{
    uint64_t person = 0;
    const char *what = describe(l, held_event(undo_voids_origin(l, fact)), &person);
    const char *text = why != NULL
        ? job_format(l, SAY(l, "%s stays: %s", "Останется: %s — %s"), what, why)
        : job_format(l, SAY(l, "%s is undone", "Отменяется: %s"), what);
    if (lookup_claim(l, &u->marks, LOOKUP_KEY(NAMED, person, lookup_text(text)), fact) != NULL) {
        return;
    }
    struct job_note *note = job_note(l, section, NOWHERE, "%s", text);
    note->pattern = why != NULL ? why : note->pattern;
    if (person != 0) {
        note->person = person;
        note->name = holdings_person_name(l, person);
        note->class_name = holdings_class_name(l, holdings_class_of(l, person));
    }
}

/* ---- events ---- */

/* Returns the line of the preview's counts for a fact that is listed under this kind. */
static enum plan_thing thing_of(uint32_t kind)
{
    static const uint32_t listed[THING_COUNT][3] = {[THING_PERSONS] = {KIND(PERSON_REGISTERED)},
        [THING_ROLES] = {KIND(ROLE_GRANTED)},
        [THING_PUPILS] = {KIND(PUPIL_ENROLLED), KIND(GUARDIAN_LINKED)},
        [THING_DECISIONS] = {KIND(YEAR_DECIDED)},
        [THING_SUBJECTS] = {KIND(SUBJECT_DEFINED)},
        [THING_CLASSES] = {KIND(CLASS_FORMED), KIND(CLASS_SHIFT_SET), KIND(CLASS_TEACHER_ASSIGNED)},
        [THING_GROUPS] = {KIND(GROUP_FORMED), KIND(GROUP_JOINED), KIND(INDIVIDUAL_PLAN_SET)},
        [THING_PAGES] = {KIND(PAGE_OPENED), KIND(TEACHING_ASSIGNED)},
        [THING_TIMETABLE] = {KIND(TIMETABLE_SET)}};
    for (unsigned thing = 0; thing < THING_COUNT; thing++) {
        if (listed[thing][0] == kind || listed[thing][1] == kind || listed[thing][2] == kind) {
            return (enum plan_thing)thing;
        }
    }
    return THING_YEAR;
}

static struct planned *opposite_of(struct lists *l, const struct undo *u, const held_fact *fact)
{
    const Zhurnal__V1__Event *e = held_event(undo_voids_origin(l, fact));
    const held_fact *former =
        e->replaces != NULL ? lookup_first(&u->replaced, holdings_key_of_ref(e->replaces)) : NULL;
    struct planned *item;
    if (former == NULL && e->kind_case == KIND(PERSON_REGISTERED)) {
        item = PLAN_MAKE(l, PERSONS, NOWHERE, l->today, PERSON_REMOVED);
        item->event->person_removed->person = e->person_registered->person;
    } else {
        item = plan_opposite(l, thing_of(holdings_key(l, e).kind), fact, former);
    }
    item->rank = holdings_is_left_to_head(l, e) ? RANK_HEAD_HERSELF
        : u->has_decisions                      ? RANK_DEPUTY
                                                : plan_rank_of((uint32_t)e->kind_case);
    return item;
}

/* If a timetable replaces a teacher who has not begun, it voids that assignment in the entry of
 * `successor`. This restores such assignments. */
static void restore_assignments(struct lists *l, struct undo *u, const held_fact *successor)
{
    HOLDINGS_EACH (at, l, TEACHING_ASSIGNED, held_event(successor)->teaching_assigned->page, 0) {
        const held_fact *fact = at->thing;
        const Zhurnal__V1__Event *e = held_event(fact);
        if (e->kind_case != KIND(TEACHING_ASSIGNED) || held_is_in_force(fact)) {
            continue;
        }
        const struct import_id by = import_id_read(fact->gone_by);
        const struct lookup_key key = holdings_key(l, e);
        const struct lookup_key mark = LOOKUP_KEY(UNDONE, (uintptr_t)fact, 0);
        if (by.import == import_of(l, successor) && !by.takes_back &&
            lookup_first(&u->marks, mark) == NULL &&
            !has_later(l, u, holdings_all(l, key.kind, key.a, key.b), fact) &&
            !has_later(l, u, holdings_all(l, KIND(STAFF_DISMISSED), key.b, 0), fact)) {
            struct planned *item = PLAN_MAKE(l, PAGES, NOWHERE, e->day, TEACHING_ASSIGNED);
            item->event->teaching_assigned = e->teaching_assigned;
            (void)plan_add(l, item);
            item->joins = true;
            lookup_add(l, &u->marks, mark, fact);
        }
    }
}

static void take_back(struct lists *l, struct undo *u, const held_fact *fact)
{
    const Zhurnal__V1__Event *e = held_event(fact);
    const char *why = why_it_stays(l, u, fact);
    if (why == NULL && e->kind_case == KIND(GUARDIAN_LINKED) && e->guardian_linked->restricted &&
        holdings_all(
            l, KIND(GUARDIAN_LINKED), e->guardian_linked->pupil, e->guardian_linked->guardian)
                ->thing != fact) {
        why = SAY(l, "undoing it would lift a restriction", "отмена сняла бы ограничение доступа");
    }
    if (why == NULL && e->kind_case == KIND(PERSON_REGISTERED) && !holdings_is_of_level(l, 10)) {
        why = SAY(l, "the cluster's feature level is too low to remove a person",
            "на этом уровне возможностей людей не удаляют");
    }
    if (why != NULL) {
        say(l, u, SECTION_KEPT, fact, why);
    } else if (!plan_add(l, opposite_of(l, u, fact))) {
        say(l, u, SECTION_DEPUTY, fact,
            holdings_is_left_to_head(l, e)
                ? SAY(l, "with two-factor sign-in, only the head can undo it",
                      "при защите входа это отменяет только директор")
                : SAY(l, "your role may not undo it", "нужен завуч или директор"));
    } else {
        lookup_add(l, &u->marks, LOOKUP_KEY(UNDONE, (uintptr_t)fact, 0), fact);
        if (e->kind_case == KIND(TEACHING_ASSIGNED) && e->replaces == NULL) {
            restore_assignments(l, u, fact);
        }
        say(l, u, e->kind_case == KIND(GUARDIAN_LINKED) ? SECTION_ACCESS : SECTION_CHANGED, fact,
            NULL);
    }
}

/* Returns the key of the pupil's moves and decisions, or of the pupil's groups. Otherwise a = 0. */
static struct lookup_key key_of_pupil(struct lists *l, const held_fact *fact)
{
    const struct lookup_key key = holdings_key(l, held_event(fact));
    const bool is_group = key.kind == KIND(GROUP_JOINED) && !fact->follows;
    const bool is_move = key.kind == KIND(YEAR_DECIDED) || key.kind == KIND(PUPIL_ENROLLED);
    return LOOKUP_KEY(OF_PUPIL, is_group || is_move ? key.a : 0, is_group);
}

/* A pupil's moves and decision are undone in one entry, which also restores what they have
 * replaced. The same is true of the groups. */
static void take_back_all(struct lists *l, struct undo *u, uint64_t import)
{
    for (size_t i = 0; i < u->count; i++) {
        if (key_of_pupil(l, u->facts[i]).a != 0) {
            lookup_add(l, &u->marks, key_of_pupil(l, u->facts[i]), u->facts[i]);
        }
    }
    for (size_t i = 0; i < u->count; i++) {
        const uint64_t pupil = key_of_pupil(l, u->facts[i]).a;
        const struct lookup_item *at = lookup_all(&u->marks, key_of_pupil(l, u->facts[i]));
        if (at == NULL && !marks_has_kind(held_event(u->facts[i]))) {
            take_back(l, u, u->facts[i]);
        } else if (at != NULL && at->thing == u->facts[i]) {
            size_t planned = l->plan->count;
            plan_join(l, true);
            for (; at != NULL; at = at->next, planned++) {
                take_back(l, u, at->thing);
            }
            if (l->plan->count == planned) {
                undo_voids_plan(l, import, pupil);
            }
            plan_join(l, false);
        }
    }
}

static int newest_first(const void *left, const void *right, void *l)
{
    const held_fact *a = undo_voids_origin(l, *(const held_fact *const *)left);
    const held_fact *b = undo_voids_origin(l, *(const held_fact *const *)right);
    return (int)held_is_after(b, a) - (int)held_is_after(a, b);
}

void undo_plan(struct lists *l, uint64_t import)
{
    const struct imports imports = find_imports(l);
    struct undo u = {0};
    import = import == 0 && imports.count > 0 ? imports.at[0]->id.import : import;
    l->input_mark = (uint16_t)import; /* Goes into the entry ids, for restored_as(). */
    for (size_t i = 0; i < l->holdings->fact_count; i++) {
        const held_fact *fact = l->holdings->facts[i];
        if (held_is_in_force(fact)) {
            note_needs(l, &u, fact);
        } else {
            lookup_add(l, &u.replaced, holdings_key_of_ref(fact->fact->ref), fact);
        }
        if (import != 0 && import_of(l, fact) == import) {
            u.facts = job_grow(l, u.facts, u.count, sizeof *u.facts, &u.room);
            u.facts[u.count++] = fact;
            const uint64_t index = undo_voids_origin(l, fact)->index;
            u.last_index = index > u.last_index ? index : u.last_index;
            u.has_decisions = u.has_decisions || held_event(fact)->kind_case == KIND(YEAR_DECIDED);
        }
    }
    if (u.count == 0) {
        job_fault(l, NOWHERE, "%s",
            SAY(l, "the journal has no such import, or it was already undone",
                "Такой загрузки в журнале нет, или она уже отменена"));
        return;
    }
    qsort_r(u.facts, u.count, sizeof *u.facts, newest_first, l);
    marks_take_back(l, u.facts, u.count);
    take_back_all(l, &u, import);
    /* Warn: later imports did not record what they repeated, so this undo removes that too. */
    if (l->plan->count > 0 && imports.count > 0 && import != imports.at[0]->id.import) {
        job_warn(l, NOWHERE, "%s",
            SAY(l,
                "other imports followed this one, and what their files repeated is undone with it: "
                "after the undo, import those files again",
                "После этой загрузки были другие. То, что повторялось в их файлах, отменяется "
                "вместе с ней: после отмены загрузите те файлы ещё раз"));
    }
}
