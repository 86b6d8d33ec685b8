/* Carries out a decision: moves the pupil into next year's class, or records that the pupil leaves.
 *
 * A pupil may have been moved to another class before. Until that class has had a lesson, that move
 * is voided, so that the movements show no move there and back. After that, the move is kept. */
#include "base/numbers.h"
#include "documents/import/decisions.h"
#include "proto/words/words.h"

#include <string.h>

static bool is_later_class(const struct decisions *d, uint64_t class_id)
{
    return holdings_year_begins(d->l, class_id) > d->year->first_day;
}

const Zhurnal__V1__ClassFormed *decisions_later_class(struct decisions *d, uint64_t pupil)
{
    const uint64_t class_id = holdings_class_of(d->l, pupil);
    return is_later_class(d, class_id) ? holdings_class(d->l, class_id) : NULL;
}

/* ---- what the journal has ---- */

struct way {
    struct held_span own, last; /* The last enrolment in the year that ends, and the last of all. */
    const held_fact *left;      /* The PupilLeft that ends `last`, or NULL. */
    bool is_lived;              /* A later class of the pupil has had lessons. */
};

static struct way find_way(struct decisions *d, uint64_t pupil)
{
    struct lists *l = d->l;
    const struct held_spans enrolments = holdings_enrolments(l, pupil);
    struct way way = {0};
    for (size_t i = 0; i < enrolments.count; i++) {
        way.last = enrolments.at[i];
        if (!is_later_class(d, way.last.of)) {
            way.own = way.last;
        } else if (way.last.from <= l->today && holdings_has_lessons(l, way.last.of)) {
            way.is_lived = true;
        }
    }
    IN_FORCE_EACH (at, l, PUPIL_ENROLLED, pupil, 0) {
        if (way.last.has_left && held_event(at->thing)->day == way.last.to &&
            held_event(at->thing)->kind_case == KIND(PUPIL_LEFT)) {
            way.left = at->thing;
        }
    }
    return way;
}

/* Whether the fact is the pupil's leaving, or is about a class or group of a later year. */
static bool is_beyond(struct decisions *d, const struct way *way, const held_fact *fact)
{
    const Zhurnal__V1__Event *e = held_event(fact);
    const Zhurnal__V1__GroupFormed *group;
    switch (held_is_in_force(fact) && !fact->follows ? (int)e->kind_case : 0) {
    case KIND(PUPIL_ENROLLED):
    case KIND(PUPIL_MOVED):
        return is_later_class(d, holdings_class_in(e));
    case KIND(PUPIL_LEFT):
        return e->day >= way->own.from;
    case KIND(GROUP_JOINED):
    case KIND(GROUP_LEFT):
        group = holdings_group(d->l, holdings_key(d->l, e).b);
        return group != NULL && d->next_year != NULL && group->year == d->next_year->year;
    default:
        return false;
    }
}

/* The newest fact is voided first, because the journal voids nothing that a later fact ends. */
static void void_beyond(
    struct decisions *d, const struct decision_row *row, const struct way *way, uint32_t kind)
{
    struct lists *l = d->l;
    const held_fact **facts = NULL;
    size_t count = 0;
    size_t room = 0;
    LOOKUP_EACH (at, holdings_all(l, kind, row->pupil, 0)) {
        if (is_beyond(d, way, at->thing)) {
            facts = job_grow(l, facts, count, sizeof *facts, &room);
            facts[count++] = at->thing;
        }
    }
    const bool is_group = kind == KIND(GROUP_JOINED);
    if (count > 0) {
        (void)decisions_note(l, SECTION_CHANGED, row, "%s",
            is_group ? SAY(l, "is taken out of next year's groups: choose them again",
                           "Группы нового года отменяются: выберите их заново")
                : way->left != NULL
                ? SAY(l, "the former leaving is voided", "Прежнее выбытие отменяется")
                : job_format(l, SAY(l, "the move to %s is voided", "Перевод в %s отменяется"),
                      holdings_class_name(l, way->last.of)));
    }
    while (count > 0) {
        (void)plan_add(
            l, plan_void(l, is_group ? THING_GROUPS : THING_PUPILS, row->place, facts[--count]));
    }
}

/* ---- events ---- */

static struct lookup_key key_of_next(const struct decision_row *row)
{
    return LOOKUP_KEY(DECISIONS_NEXT_CLASS, row->next.grade, lookup_name(row->next.letter));
}

static const Zhurnal__V1__ClassFormed *form_class(
    struct decisions *d, const struct decision_row *row)
{
    struct lists *l = d->l;
    struct planned *item = PLAN_MAKE(l, CLASSES, row->place, d->next_year->first_day, CLASS_FORMED);
    Zhurnal__V1__ClassFormed *e = item->event->class_formed;
    e->class_id = plan_new_id(l);
    e->year = d->next_year->year;
    e->grade = row->next.grade;
    e->letter = job_format(l, "%s", row->next.letter);
    e->shift = holdings_shift(l, row->class, d->next_year->first_day);
    (void)plan_add(l, item);
    lookup_add(l, &d->lookup, key_of_next(row), e);
    (void)job_note(l, SECTION_NEW, row->place,
        SAY(l, "the class %u%s is formed in %s", "Создадим класс %u%s в %s году"), row->next.grade,
        e->letter, d->next_year->label);
    return e;
}

static void enter(
    struct decisions *d, const struct decision_row *row, struct held_span from, uint64_t class_id)
{
    struct lists *l = d->l;
    const held_fact *closed = holdings_find(l, KIND(CLASS_CLOSED), class_id, 0);
    const bool has_begun = is_later_class(d, from.of) || holdings_has_lessons(l, class_id);
    /* A repeated decision's move was ordered earlier, so the user's moving_day does not apply. */
    const uint32_t named = row->is_repeated ? 0 : d->moving_day;
    const uint32_t usual = has_begun ? l->today : 0;
    uint32_t day = max_u32(d->next_year->first_day, named != 0 ? named : usual);
    day = max_u32(day, from.has_left ? holdings_day_after(from.to, 1) : from.from);
    if (closed != NULL && held_event(closed)->day < day) {
        (void)decisions_note(l, SECTION_FAULTS, row,
            SAY(l, "the next class is closed: choose another one",
                "Новый класс закрыт: выберите другой"));
        return;
    }
    d->backdated += named == 0 && !row->is_repeated && day < l->today ? 1 : 0;
    struct planned *item;
    if (from.has_left) {
        item = PLAN_MAKE(l, PUPILS, row->place, day, PUPIL_ENROLLED);
        item->event->pupil_enrolled->pupil = row->pupil;
        item->event->pupil_enrolled->class_id = class_id;
        item->event->pupil_enrolled->order_number = plan_text(row->order);
    } else {
        item = PLAN_MAKE(l, PUPILS, row->place, day, PUPIL_MOVED);
        item->event->pupil_moved->pupil = row->pupil;
        item->event->pupil_moved->from_class = from.of;
        item->event->pupil_moved->to_class = class_id;
        item->event->pupil_moved->order_number = plan_text(row->order);
    }
    (void)plan_add(l, item);
    (void)decisions_note(l, SECTION_MOVED, row, SAY(l, "%s → %u%s from %s", "%s → %u%s с %s"),
        holdings_class_name(l, from.of), row->next.grade, row->next.letter, job_day(l, day));
}

/* Plans the leaving. It is never before the year's last day, so the results include the pupil. */
static void leave(struct decisions *d, const struct decision_row *row, const struct way *way)
{
    struct lists *l = d->l;
    const struct words_row *why = words_of(WORDS_LEAVING_REASON, row->leaving);
    const Zhurnal__V1__Event *former = way->left != NULL ? held_event(way->left) : NULL;
    uint32_t day = d->leaving_day != 0 ? d->leaving_day : former != NULL ? former->day : l->today;
    day = max_u32(max_u32(day, d->year->last_day), way->last.from);
    struct planned *item = PLAN_MAKE(l, PUPILS, row->place, day, PUPIL_LEFT);
    Zhurnal__V1__PupilLeft *e = item->event->pupil_left;
    e->pupil = row->pupil;
    e->class_id = way->last.of;
    e->order_number = former != NULL && job_answer(l, "order") == NULL
        ? former->pupil_left->order_number
        : plan_text(row->order);
    if (holdings_is_of_level(l, 11)) {
        e->leaving_reason = row->leaving;
        e->destination_part = plan_part(l, item, row->pupil, row->destination);
    }
    (void)plan_add(l, item);
    (void)decisions_note(l, SECTION_MOVED, row,
        SAY(l, "leaves on %s: %s%s%s", "Выбывает, последний день — %s. %s%s%s"), job_day(l, day),
        SAY(l, why->name, why->screen), row->destination[0] != '\0' ? ": " : "", row->destination);
}

/* ---- whether anything changes ---- */

static bool has_left_so(struct lists *l, const struct decision_row *row, const struct way *way)
{
    return way->left != NULL &&
        (way->is_lived || !holdings_is_of_level(l, 11) ||
            (held_event(way->left)->pupil_left->leaving_reason == row->leaving &&
                (row->destination[0] == '\0' ||
                    strcmp(holdings_destination(way->left), row->destination) == 0)));
}

/* Asks, so that an old table does not bring back a pupil who has since moved or left the school. */
static bool keeps_journal(struct lists *l, const struct decision_row *row, const struct way *way)
{
    struct job_note *note = decisions_note(l, SECTION_QUESTIONS, row, "%s",
        way->left != NULL ? SAY(l, "has left the school already", "Ученик уже выбыл из школы")
                          : job_format(l,
                                SAY(l, "has come to %s since this decision",
                                    "После этого решения ученика перевели в %s"),
                                holdings_class_name(l, way->last.of)));
    job_choice(l, note, "journal", SAY(l, "as in the journal", "Оставить как в журнале"));
    job_choice(l, note, "file", SAY(l, "as in the table", "Записать как в таблице"));
    return strcmp(job_ask(l, note, job_key(l, "old", row->place, note->name), "journal"), "file") !=
        0;
}

static bool enrolments(
    struct decisions *d, const struct decision_row *row, const struct way *way, uint64_t class_id)
{
    struct lists *l = d->l;
    const bool is_moved = way->left == NULL && way->last.of != way->own.of;
    if (row->leaving != 0 ? has_left_so(l, row, way) : is_moved && way->last.of == class_id) {
        plan_count_stored(l, THING_PUPILS);
        return true;
    }
    if ((d->next_year != NULL && holdings_year_begins(l, way->last.of) > d->next_year->first_day) ||
        (way->is_lived && row->leaving == 0 && row->next.grade == 0)) {
        (void)decisions_note(l, SECTION_KEPT, row,
            SAY(l, "has come to %s already: change the class in the pupil's card",
                "Ученик уже перешёл в %s. Изменить класс можно в его карточке"),
            holdings_class_name(l, way->last.of));
        return true;
    }
    const bool returns = way->left != NULL && row->leaving == 0;
    return (returns ? row->is_repeated || row->is_first : is_moved && row->is_repeated) &&
        keeps_journal(l, row, way);
}

void decisions_move(struct decisions *d, const struct decision_row *row)
{
    struct lists *l = d->l;
    struct way way = find_way(d, row->pupil);
    const Zhurnal__V1__ClassFormed *next = lookup_first(&d->lookup, key_of_next(row));
    if (enrolments(d, row, &way, next != NULL ? next->class_id : 0)) {
        return;
    }
    /* A pupil who returns after lessons have begun was really away, so the leaving is kept. */
    const bool returns =
        way.left != NULL && next != NULL && holdings_has_lessons(l, next->class_id);
    if (!way.is_lived && !returns && (way.left != NULL || way.last.of != way.own.of)) {
        void_beyond(d, row, &way, KIND(GROUP_JOINED));
        void_beyond(d, row, &way, KIND(PUPIL_ENROLLED));
        way.last = (struct held_span){.of = way.own.of, .from = way.own.from};
    }
    if (row->leaving != 0) {
        leave(d, row, &way);
    } else if (row->next.grade != 0 && d->next_year != NULL) {
        enter(d, row, way.last, (next != NULL ? next : form_class(d, row))->class_id);
    } else if (row->next.grade != 0) {
        d->waiting++;
    }
}
