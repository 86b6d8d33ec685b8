/* Completes each row of a table of decisions from the journal, and plans its YearDecided. */
#include "documents/import/decisions.h"

#include "proto/words/words.h"

#include <string.h>

static const Zhurnal__V1__YearDecided undecided = ZHURNAL__V1__YEAR_DECIDED__INIT;

/* Returns the decision in force of the same kind as the row's: about the exams or the year. */
static const Zhurnal__V1__YearDecided *find_held(
    struct decisions *d, const struct decision_row *row)
{
    const Zhurnal__V1__Event *held =
        holdings_decision(d->l, row->pupil, d->year->year, promotion_is_admission(row->decision));
    return held != NULL ? held->year_decided : &undecided;
}

/* ---- what empty cells mean ---- */

static bool fits_grade(const struct decision_row *row, uint32_t grade)
{
    switch ((int)row->decision) {
    case YEAR_DECISION(PROMOTED):
    case YEAR_DECISION(CONDITIONAL):
    case YEAR_DECISION(GRADUATED):
        return grade > row->class->grade;
    case YEAR_DECISION(KEPT):
        return grade == row->class->grade;
    case YEAR_DECISION(UNSPECIFIED):
    case YEAR_DECISION(INDIVIDUAL_PLAN):
    case YEAR_DECISION(ADAPTED_PROGRAMME):
        return grade >= row->class->grade;
    default:
        return false;
    }
}

/* Proposes a next class, or leaving the school, for a row that names neither. Returns false if the
 * pupil is to stay as the journal has it: in the same class, or gone. */
static bool propose_place(
    struct decisions *d, struct decision_row *row, const Zhurnal__V1__YearDecided *held)
{
    const Zhurnal__V1__ClassFormed *later = decisions_later_class(d, row->pupil);
    const bool has_left = holdings_class_of(d->l, row->pupil) == 0;
    const bool is_last = promotion_ends_school(row->class->grade, d->top_grade);
    struct class_title chosen = {0};
    if (value_class(held->next_class, &chosen) && fits_grade(row, chosen.grade)) {
        row->next = chosen;
    }
    /* A graduate whose graduation is replaced by another decision is a pupil again. */
    const bool returns =
        held->decision == YEAR_DECISION(GRADUATED) && row->decision != held->decision;
    if (has_left
            ? !returns
            : later != NULL && (fits_grade(row, later->grade) || row->decision == held->decision)) {
        return false;
    }
    if (row->next.grade != 0) {
        return true;
    }
    const bool goes_up =
        row->decision == YEAR_DECISION(PROMOTED) || row->decision == YEAR_DECISION(CONDITIONAL);
    if (row->decision == YEAR_DECISION(KEPT) ||
        (goes_up && !promotion_has_exams(row->class->grade, d->top_grade))) {
        row->next = decisions_title(d->l, row->class);
        row->next.grade += goes_up ? 1 : 0;
    } else if (row->decision == YEAR_DECISION(GRADUATED) && is_last) {
        row->leaving = ZHURNAL__V1__LEAVING_REASON__LEAVING_REASON_GRADUATED;
    }
    return true;
}

static const char *word_of(struct lists *l, Zhurnal__V1__YearDecision decision)
{
    const struct words_row *word = words_of(WORDS_YEAR_DECISION, decision);
    return SAY(l, word->name, word->screen);
}

/* Checks the row. If nothing can be recorded for it, adds a note and returns false. */
static bool check(struct decisions *d, const struct decision_row *row)
{
    struct lists *l = d->l;
    if (row->decision == 0 && row->leaving == 0 &&
        (row->next.grade == 0 || holdings_is_of_level(l, 11))) {
        (void)decisions_note(l, SECTION_KEPT, row,
            SAY(l, "has no decision yet, so nothing changes",
                "Решения педсовета ещё нет, поэтому ничего не изменится"));
        return false;
    }
    if (row->next.grade != 0 && !fits_grade(row, row->next.grade)) {
        (void)decisions_note(l, SECTION_FAULTS, row,
            SAY(l, "the class %u%s does not fit the decision %s: change one of them",
                "Класс %u%s не подходит к решению «%s»: измените класс или решение"),
            row->next.grade, row->next.letter, word_of(l, row->decision));
        return false;
    }
    if (row->decision == YEAR_DECISION(CONDITIONAL) &&
        !promotion_may_be_conditional(row->class->grade, d->top_grade)) {
        (void)decisions_note(l, SECTION_WARNINGS, row,
            SAY(l,
                "a pupil cannot be promoted conditionally to the next stage of school: check the "
                "decision",
                "На следующую ступень условно не переводят: проверьте решение"));
    }
    return true;
}

/* ---- the event ---- */

static char *answer_or(struct lists *l, const char *key, const char *otherwise)
{
    const char *answer = job_answer(l, key);
    return plan_text(answer != NULL ? notes_excerpt(&l->notes, answer) : otherwise);
}

static const char *describe(struct decisions *d, const Zhurnal__V1__YearDecided *e)
{
    struct lists *l = d->l;
    const char *text = job_format(
        l, "%s%s%s", word_of(l, e->decision), e->next_class[0] != '\0' ? ", " : "", e->next_class);
    if (e->protocol_number[0] != '\0') {
        text =
            job_format(l, SAY(l, "%s, protocol %s", "%s, протокол № %s"), text, e->protocol_number);
    }
    if (e->retake_day != 0) {
        text = job_format(
            l, SAY(l, "%s, retake by %s", "%s, пересдача до %s"), text, job_day(l, e->retake_day));
    }
    if (e->commission_day != 0) {
        text = job_format(l, SAY(l, "%s, commission by %s", "%s, с комиссией до %s"), text,
            job_day(l, e->commission_day));
    }
    return text;
}

/* Plans the row's YearDecided. is_said: the row states it, so it gets the minutes' number. */
static void decide(struct decisions *d, struct decision_row *row,
    const Zhurnal__V1__YearDecided *held, bool is_said)
{
    struct lists *l = d->l;
    struct planned *item = PLAN_MAKE(l, DECISIONS, row->place, l->today, YEAR_DECIDED);
    Zhurnal__V1__YearDecided *e = item->event->year_decided;
    *e = held->decision == row->decision ? *held : undecided;
    e->pupil = row->pupil;
    e->year = d->year->year;
    e->decision = row->decision;
    e->next_class = row->next.grade != 0 ? job_format(l, "%u%s", row->next.grade, row->next.letter)
                                         : plan_text("");
    const bool keeps_class = strcmp(e->next_class, held->next_class) == 0;
    e->order_number = answer_or(l, "order", keeps_class ? held->order_number : "");
    if (is_said) {
        e->protocol_number = answer_or(l, "protocol", e->protocol_number);
    }
    if (e->decision == YEAR_DECISION(CONDITIONAL) && d->retake_day + d->commission_day != 0) {
        e->retake_day = d->retake_day;
        e->commission_day = d->commission_day;
    }
    row->order = e->order_number;
    row->is_first = held == &undecided;
    row->is_repeated = held != &undecided && held->decision == e->decision && keeps_class;
    if (e->decision == 0 || !holdings_is_of_level(l, 11)) {
        return;
    }
    const char *is = describe(d, e);
    const char *was = describe(d, held);
    /* The next year is not open, so no move is recorded: only the decision can keep the order. */
    if (d->next_year == NULL && row->next.grade != 0 &&
        strcmp(e->order_number, held->order_number) != 0 && e->order_number[0] != '\0') {
        is = job_format(l, SAY(l, "%s, order %s", "%s, приказ № %s"), is, e->order_number);
    }
    if (strcmp(is, was) == 0) {
        plan_count_stored(l, THING_DECISIONS);
        return;
    }
    (void)plan_add(l, item);
    (void)decisions_note(l, held == &undecided ? SECTION_NEW : SECTION_CHANGED, row, "%s",
        held == &undecided ? is : job_format(l, "%s → %s", was, is));
}

static void plan_row(struct decisions *d, struct decision_row *row)
{
    struct lists *l = d->l;
    const Zhurnal__V1__YearDecided *held = find_held(d, row);
    const bool is_said = row->decision != 0;
    const size_t before = l->plan->count;
    row->decision = is_said ? row->decision : held->decision;
    if (!check(d, row)) {
        return;
    }
    const bool moves = row->next.grade != 0 || row->leaving != 0 ||
        (!promotion_is_admission(row->decision) && propose_place(d, row, held));
    decide(d, row, held, is_said);
    if (moves) {
        decisions_move(d, row);
    }
    if (l->plan->count == before) {
        (void)decisions_note(l, SECTION_UNCHANGED, row, SAY(l, "unchanged", "Без изменений"));
    }
}

void decisions_plan(struct lists *l)
{
    struct decisions d = {.l = l};
    if (l->options.founds) {
        return; /* No row can be checked without the journal. */
    }
    if (!plan_may(l, RANK_DEPUTY)) {
        job_fault(l, NOWHERE, "%s",
            SAY(l, "only the head or a deputy records the council's decisions",
                "Решения педсовета записывает завуч или директор"));
        return;
    }
    if (!holdings_is_of_level(l, 11)) {
        job_warn(l, NOWHERE, "%s",
            SAY(l,
                "only moves and leavings are recorded. Decisions and reasons need feature level "
                "11: ask the operator for 'zhurnalctl level raise'",
                "Запишутся только переводы и выбытия. Для решений педсовета и причин выбытия нужен "
                "уровень возможностей 11: попросите администратора поднять его"));
    }
    (void)job_answer(l, "protocol"); /* Marks the key as known, even if no row needs it. */
    decisions_read(&d);
    for (size_t i = 0; i < d.count; i++) {
        struct planned *last = l->plan->last;
        plan_join(l, true); /* A decision and its move are in one entry. */
        plan_row(&d, &d.rows[i]);
        if (last != NULL && i > 0 && d.rows[i].class != d.rows[i - 1].class) {
            last->ends_entry = true;
        }
    }
    plan_join(l, false);
    if (d.backdated > 0) {
        job_warn(l, NOWHERE,
            SAY(l,
                "pupils who move from a day in the past: %zu. The answer 'from' sets another day",
                "Новый год уже идёт, и перевод запишется задним числом: %zu чел. Другой день можно "
                "указать в «Итогах года»"),
            d.backdated);
    }
    if (d.waiting > 0) {
        (void)job_note(l, SECTION_KEPT, NOWHERE,
            SAY(l, "pupils who wait for their move: %zu. Open the next year, and import this again",
                "Ждут перевода: %zu. Его можно будет записать, когда откроете новый учебный год"),
            d.waiting);
    }
}
