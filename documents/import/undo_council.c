#include "documents/import/undo_council.h"

#include <inttypes.h>

#define DECISION(name) ZHURNAL__V1__YEAR_DECISION__YEAR_DECISION_##name

enum { GRADE_BEFORE_TENTH = 9 };

static void note(struct lists *l, struct undo_council *council, enum council_step step,
    uint64_t year, uint64_t pupil, const char *order)
{
    const struct lookup_key key = LOOKUP_KEY(0, pupil, 0);
    if (lookup_first(&council->seen, key) == NULL) {
        lookup_add(l, &council->seen, key, council);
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
    case DECISION(ADMITTED):
    case DECISION(NOT_ADMITTED):
        return COUNCIL_ADMISSION;
    case DECISION(GRADUATED):
        return decided->next_class[0] != '\0' ? COUNCIL_TENTH : COUNCIL_GRADUATION;
    case DECISION(EXAMS_IN_SEPTEMBER):
        return COUNCIL_GRADUATION;
    default:
        return COUNCIL_PROMOTION;
    }
}

static void add_move(
    struct lists *l, struct undo_council *council, const Zhurnal__V1__PupilMoved *e)
{
    const Zhurnal__V1__ClassFormed *from = holdings_class(l, e->from_class);
    const Zhurnal__V1__ClassFormed *to = holdings_class(l, e->to_class);
    if (from != NULL && to != NULL && from->year != to->year) {
        note(l, council, COUNCIL_MOVES, from->year, e->pupil, e->order_number);
    }
}

/* Of all loads only a table of decisions says why a pupil leaves, and only from level 11 on. */
static void add_leaving(
    struct lists *l, struct undo_council *council, const Zhurnal__V1__PupilLeft *e)
{
    const Zhurnal__V1__ClassFormed *from = holdings_class(l, e->class_id);
    if (from != NULL && (e->leaving_reason != 0 || !holdings_is_of_level_11(l))) {
        note(l, council, from->grade == GRADE_BEFORE_TENTH ? COUNCIL_TENTH : COUNCIL_MOVES,
            from->year, e->pupil, e->order_number);
    }
}

void undo_council_add(struct lists *l, struct undo_council *council, const held_fact *fact)
{
    const Zhurnal__V1__Event *e = held_event(fact);
    switch ((int)e->kind_case) {
    case EVENT_KIND(YEAR_DECIDED):
        note(l, council, step_of(e->year_decided), e->year_decided->year, e->year_decided->pupil,
            e->year_decided->order_number);
        council->protocol = e->year_decided->protocol_number;
        break;
    case EVENT_KIND(PUPIL_MOVED):
        add_move(l, council, e->pupil_moved);
        break;
    case EVENT_KIND(PUPIL_LEFT):
        add_leaving(l, council, e->pupil_left);
        break;
    case EVENT_KIND(PUPIL_ENROLLED):
    case EVENT_KIND(CLASS_FORMED):
    case EVENT_KIND(ENTRY_VOIDED):
        break;
    default:
        council->has_other_facts = true;
    }
}

static const char *step_name(const struct lists *l, enum council_step step)
{
    switch ((int)step) {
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

json_t *undo_council_json(struct lists *l, const struct undo_council *council)
{
    if (council->step == COUNCIL_NONE || (council->has_other_facts && council->protocol == NULL)) {
        return NULL;
    }
    const char *year = job_format(l, "%" PRIu64, council->year);
    const char *name = holdings_person_name(l, council->pupil);
    json_t *object = json_pack("{s:s, s:s, s:s, s:s, s:I, s:s}", "year", year, "step",
        step_name(l, council->step), "protocol", council->protocol != NULL ? council->protocol : "",
        "order", council->order != NULL ? council->order : "", "pupils",
        (json_int_t)council->pupils, "name", name);
    if (object == NULL) {
        longjmp(l->escape, 1);
    }
    return object;
}
