#include "documents/import/undo_council.h"

#include "proto/words/promotion.h"

#include <inttypes.h>

#define STEP(name) (1U << COUNCIL_##name)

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

/* A pupil of any grade may be kept, but only the results of the year promote one. */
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

/* Of all loads only a table of decisions says why a pupil leaves, and only from level 11 on. */
static void add_leaving(
    struct lists *l, struct undo_council *council, const Zhurnal__V1__PupilLeft *e)
{
    const Zhurnal__V1__ClassFormed *from = holdings_class(l, e->class_id);
    if (from != NULL && (e->leaving_reason != 0 || !holdings_is_of_level_11(l))) {
        note(l, council, from->grade == PROMOTION_BASIC ? COUNCIL_TENTH : COUNCIL_MOVES, from->year,
            e->pupil, e->order_number);
        council->ruled_out |= steps_without_move(from);
    }
}

void undo_council_add(struct lists *l, struct undo_council *council, const held_fact *fact)
{
    const Zhurnal__V1__Event *e = held_event(fact);
    switch ((int)e->kind_case) {
    case EVENT_KIND(YEAR_DECIDED):
        note(l, council, step_of(e->year_decided), e->year_decided->year, e->year_decided->pupil,
            e->year_decided->order_number);
        council->ruled_out |= steps_without(e->year_decided);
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

json_t *undo_council_json(struct lists *l, const struct undo_council *council)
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
