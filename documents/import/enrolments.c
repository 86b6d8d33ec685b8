/* Plans a pupil's enrolment periods: enrolments, moves and leaving. The journal accepts them only
 * in the order of their days, so a file adds to the end, and never changes what is recorded. */
#include "documents/import/steps.h"

#include <string.h>

uint32_t enrolments_usual_day(const struct lists *l, const struct list_year *year, bool has_begun)
{
    return l->school->day != 0                    ? l->school->day
        : has_begun && l->today > year->first_day ? l->today
                                                  : year->first_day;
}

static char *order_number(struct lists *l)
{
    const char *order = job_answer(l, "order");
    return plan_text(order != NULL ? notes_excerpt(&l->notes, order) : "");
}

static const char *name_of(struct lists *l, uint64_t class_id)
{
    const struct list_class *class = MODEL_FIRST(l, MODEL_CLASS_BY_ID, class_id, 0);
    return class != NULL ? class->name : holdings_class_name(l, class_id);
}

/* The result is below 0 if the class's school year is before that of `e`, and above 0 if after. */
static int compare_years(const struct lists *l, uint64_t class_id, const struct list_enrolment *e)
{
    const struct list_class *class = MODEL_FIRST(l, MODEL_CLASS_BY_ID, class_id, 0);
    const held_fact *formed = holdings_find(l, KIND(CLASS_FORMED), class_id, 0);
    const uint32_t begins =
        class != NULL ? class->year->first_day : holdings_year_begins(l, class_id);
    if (formed != NULL && held_event(formed)->class_formed->year == e->where->year->id) {
        return 0;
    }
    return (begins > e->where->year->first_day) - (begins < e->where->year->first_day);
}

static struct held_span *last_enrolment(const struct list_person *pupil)
{
    return pupil->enrolments.count > 0 ? &pupil->enrolments.at[pupil->enrolments.count - 1] : NULL;
}

bool enrolments_is_open(struct lists *l, const struct list_enrolment *e, uint32_t day)
{
    const held_fact *closed = holdings_find(l, KIND(CLASS_CLOSED), e->where->id, 0);
    if (closed == NULL || held_event(closed)->day >= day) {
        return true;
    }
    (void)people_note_at(l, SECTION_KEPT, e->place, e->person,
        SAY(l, "the class %s was closed on %s", "Класс %s закрыт %s"), e->where->name,
        job_day(l, held_event(closed)->day));
    return false;
}

/* ---- events ---- */

void enrolments_leave(
    struct lists *l, struct place place, uint64_t pupil, uint64_t class_id, uint32_t day)
{
    struct planned *item = PLAN_MAKE(l, PUPILS, place, day, PUPIL_LEFT);
    item->event->pupil_left->pupil = pupil;
    item->event->pupil_left->class_id = class_id;
    item->event->pupil_left->order_number = order_number(l);
    (void)plan_add(l, item);
}

static void enrol(struct lists *l, const struct list_enrolment *e, uint32_t day)
{
    struct list_person *pupil = e->person;
    struct planned *item = PLAN_MAKE(l, PUPILS, e->place, day, PUPIL_ENROLLED);
    const char *text = job_format(l, SAY(l, "is enrolled in %s from %s", "Зачислим в %s с %s"),
        e->where->name, job_day(l, day));
    item->event->pupil_enrolled->pupil = pupil->id;
    item->event->pupil_enrolled->class_id = e->where->id;
    item->event->pupil_enrolled->order_number = order_number(l);
    (void)plan_add(l, item);
    if (pupil->news != NULL && pupil->enrolments.count == 0) {
        pupil->news->text = text;
    } else {
        (void)people_note_at(l, SECTION_CHANGED, e->place, e->person, "%s", text);
    }
}

static void move(struct lists *l, const struct list_enrolment *e, uint32_t day)
{
    struct held_span *last = last_enrolment(e->person);
    struct planned *item = PLAN_MAKE(l, PUPILS, e->place, day, PUPIL_MOVED);
    item->event->pupil_moved->pupil = e->person->id;
    item->event->pupil_moved->from_class = last->of;
    item->event->pupil_moved->to_class = e->where->id;
    item->event->pupil_moved->order_number = order_number(l);
    (void)plan_add(l, item);
    (void)people_note_at(l, SECTION_MOVED, e->place, e->person,
        SAY(l, "%s → %s from %s", "%s → %s с %s"), name_of(l, last->of), e->where->name,
        job_day(l, day));
    last->to = holdings_day_after(day, -1);
    e->person->is_moved = true;
}

/* Puts the pupil into the class on this day, or on the first day that the journal accepts. */
static bool begin_enrolment(struct lists *l, const struct list_enrolment *e, uint32_t day)
{
    const struct held_span *last = last_enrolment(e->person);
    const uint32_t earliest = last == NULL ? 0
        : last->to != 0                    ? holdings_day_after(last->to, 1)
                                           : last->from;
    day = day > earliest ? day : earliest;
    if (!enrolments_is_open(l, e, day)) {
        return false;
    }
    if (last != NULL && last->to == 0) {
        move(l, e, day);
    } else {
        enrol(l, e, day);
    }
    holdings_add_span(
        l, &e->person->enrolments, (struct held_span){.of = e->where->id, .from = day});
    e->person->is_touched = true;
    return true;
}

/* Plans the end of `e`, unless the file's `next` enrolment ends it by a move on the next day. */
static void end_enrolment(
    struct lists *l, const struct list_enrolment *e, const struct list_enrolment *next)
{
    struct held_span *last = last_enrolment(e->person);
    if (e->end == 0 ||
        (next != NULL && next->where != e->where && next->begin == holdings_day_after(e->end, 1))) {
        return;
    }
    if (e->end < last->from) {
        (void)people_note_at(l, SECTION_KEPT, e->place, e->person,
            SAY(l, "cannot leave on %s, because the journal has the pupil in %s only from %s",
                "Выбытие %s не записать: в журнале ученик в %s только с %s"),
            job_day(l, e->end), e->where->name, job_day(l, last->from));
        return;
    }
    enrolments_leave(l, e->place, e->person->id, last->of, e->end);
    (void)people_note_at(l, SECTION_CHANGED, e->place, e->person,
        SAY(l, "leaves %s on %s", "Выбывает из %s, последний день — %s"), e->where->name,
        job_day(l, e->end));
    last->to = e->end;
    last->has_left = true;
    e->person->leaves_on = e->person->leaves_on != 0 ? e->person->leaves_on : e->end;
    e->person->is_touched = true;
}

/* ---- the file has another class than the journal ---- */

/* A move is usual within one grade. Another grade, or a grade without its letter, more probably
 * means that the list is of another year, or that its letters were not read. */
static bool is_usual_move(struct lists *l, uint64_t from_class, const struct list_class *to_class)
{
    struct class_title from;
    struct class_title to;
    return !value_class(name_of(l, from_class), &from) || !value_class(to_class->name, &to) ||
        (from.grade == to.grade && to.letter[0] != '\0');
}

/* Moves the pupil, or asks first. is_old: the pupil was in that class, so the file may be old. */
static bool offer(struct lists *l, const struct list_enrolment *e, bool is_old)
{
    const struct held_span *last = last_enrolment(e->person);
    const bool has_left = last->to != 0;
    const uint32_t day = e->begin > last->from && !is_old ? e->begin
        : e->end != 0                                     ? last->from
                      : enrolments_usual_day(l, e->where->year, true);
    if (!l->roster->is_set && !is_old && is_usual_move(l, last->of, e->where)) {
        return begin_enrolment(
            l, e, day); /* No question: a plain list gives the pupil's current class. */
    }
    struct job_note *note = people_note_at(l, SECTION_QUESTIONS, e->place, e->person, "%s",
        has_left
            ? job_format(l,
                  SAY(l, "the file has this pupil in %s, who left the school on %s. Enrol again?",
                      "В файле ученик в %s, а по журналу выбыл %s. Зачислить снова?"),
                  e->where->name, job_day(l, last->to))
            : job_format(l,
                  SAY(l, "the file has this pupil in %s, and the journal in %s. Record the move?",
                      "В файле ученик в %s, а в журнале — в %s. Перевести?"),
                  e->where->name, name_of(l, last->of)));
    job_choice(l, note, "yes",
        job_format(l, SAY(l, "in %s from %s", "В %s с %s"), e->where->name, job_day(l, day)));
    job_choice(l, note, "no", SAY(l, "as in the journal", "Оставить как в журнале"));
    const char *otherwise = job_answer_is(l, "moves", "yes") && !has_left  ? "yes"
        : (is_old && l->roster->is_set) || job_answer_is(l, "moves", "no") ? "no"
                                                                           : NULL;
    const char *answer = job_ask(l, note, job_key(l, "move", e->place, e->person->text), otherwise);
    e->person->is_touched = e->person->is_touched || note->is_open;
    return strcmp(answer, "yes") == 0 && begin_enrolment(l, e, day);
}

static bool was_voided(const struct lists *l, const struct list_enrolment *e)
{
    HOLDINGS_EACH (at, l, PUPIL_ENROLLED, e->person->id, 0) {
        const Zhurnal__V1__Event *event = held_event(at->thing);
        if (!held_is_in_force(at->thing) && event->kind_case != KIND(PUPIL_LEFT) &&
            holdings_class_in(event) == e->where->id) {
            return true;
        }
    }
    return false;
}

/* Returns false, after a note, if the enrolment cannot follow the last one of the journal. */
static bool fits_after(
    struct lists *l, const struct list_enrolment *e, const struct held_span *last)
{
    const uint32_t first_free = last->to != 0 ? holdings_day_after(last->to, 1) : last->from;
    if ((e->end == 0 || e->end >= first_free) &&
        (last->to != 0 ? e->begin == 0 || e->begin >= first_free : last->of != e->where->id)) {
        return true;
    }
    (void)people_note_at(l, SECTION_KEPT, e->place, e->person,
        SAY(l, "these days in %s are not recorded, because the journal has the pupil in %s, %s–%s",
            "Эти дни в %s не записать: в журнале ученик в %s, %s–%s"),
        e->where->name, name_of(l, last->of), job_day(l, last->from),
        last->to != 0 ? job_day(l, last->to) : "…");
    return false;
}

/* Adds an enrolment that the journal lacks. before: the pupil's previous enrolment in the file. */
static bool add_enrolment(
    struct lists *l, const struct list_enrolment *e, const struct list_enrolment *before)
{
    const struct held_span *last = last_enrolment(e->person);
    const int order = last != NULL ? compare_years(l, last->of, e) : -1;
    const bool has_begun =
        holdings_has_lessons(l, e->where->id) && (e->end == 0 || e->end >= l->today);
    if (e->where->is_missing) {
        (void)people_note_at(l, SECTION_DEPUTY, e->place, e->person,
            SAY(l, "waits for the class %s", "Ждёт класса %s"), e->where->name);
        return false;
    }
    if (order > 0) {
        job_note(l, SECTION_FAULTS, e->place,
            SAY(l, "the pupil %s is in a class of a later school year, %s",
                "Ученик %s уже числится в классе следующего года: %s"),
            e->person->sourced_id[0] != '\0' ? e->person->sourced_id : e->person->text,
            name_of(l, last->of))
            ->name = NULL;
        return false;
    }
    if (last != NULL && !fits_after(l, e, last)) {
        return false;
    }
    if (last != NULL && last->to == 0 && order == 0 &&
        (before == NULL || before->where->id != last->of || e->begin < last->from)) {
        return offer(l, e, was_voided(l, e));
    }
    return begin_enrolment(
        l, e, e->begin != 0 ? e->begin : enrolments_usual_day(l, e->where->year, has_begun));
}

/* ---- the journal has the enrolment ---- */

/* Returns the index, from `from` on, of the journal's enrolment that matches `e`, or SIZE_MAX. */
static size_t find_enrolment(const struct list_enrolment *e, size_t from)
{
    const struct held_spans *enrolments = &e->person->enrolments;
    size_t found = SIZE_MAX;
    for (size_t i = from; i < enrolments->count; i++) {
        const struct held_span *enrolment = &enrolments->at[i];
        if (enrolment->of != e->where->id || (e->end != 0 && enrolment->from > e->end) ||
            (enrolment->to != 0 && e->begin > enrolment->to && e->begin != enrolment->from)) {
            continue;
        }
        if (enrolment->from == e->begin || (e->end != 0 && enrolment->to == e->end)) {
            return i;
        }
        found = i;
    }
    return found;
}

/* Returns whether the enrolment is open, so that the file may end it. */
static bool compare_enrolment(
    struct lists *l, const struct list_enrolment *e, struct held_span enrolment)
{
    const struct held_span *last = last_enrolment(e->person);
    plan_count_stored(l, THING_PUPILS);
    if ((e->begin != 0 && e->begin != enrolment.from) ||
        (e->end != 0 && enrolment.to != 0 && e->end != enrolment.to)) {
        (void)people_note_at(l, SECTION_KEPT, e->place, e->person,
            SAY(l, "the journal keeps its days in %s, %s–%s: correct them in the portal",
                "В журнале останутся прежние дни в %s: %s–%s. Исправить можно в карточке"),
            e->where->name, job_day(l, enrolment.from),
            enrolment.to != 0 ? job_day(l, enrolment.to) : "…");
    }
    if (enrolment.to != 0 && e->end == 0 && enrolment.to < e->where->year->last_day &&
        compare_years(l, last->of, e) == 0 && (last->of != e->where->id || last->to != 0)) {
        (void)offer(l, e, true);
    }
    return enrolment.to == 0;
}

static const struct lookup_item *next_enrolment(const struct lookup_item *at)
{
    while (at != NULL &&
        (((const struct list_enrolment *)at->thing)->teaches ||
            !((const struct list_enrolment *)at->thing)->where->is_homeroom)) {
        at = at->next;
    }
    return at;
}

void enrolments_plan(struct lists *l, struct list_person *pupil)
{
    const struct list_enrolment *before = NULL;
    size_t from = 0;
    pupil->enrolments = holdings_enrolments(l, pupil->id);
    for (const struct lookup_item *at =
             next_enrolment(MODEL_ALL(l, MODEL_ENROLMENTS, (uintptr_t)pupil, 0));
         at != NULL;) {
        const struct list_enrolment *e = at->thing;
        const size_t found = find_enrolment(e, from);
        at = next_enrolment(at->next);
        if (found != SIZE_MAX ? compare_enrolment(l, e, pupil->enrolments.at[found])
                              : add_enrolment(l, e, before)) {
            end_enrolment(l, e, at != NULL ? at->thing : NULL);
            from = pupil->enrolments.count;
        } else if (found != SIZE_MAX) {
            from = found + 1;
        }
        before = e;
    }
}
