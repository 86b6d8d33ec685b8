#include "tests/lib/seeded/model.h"

#include <assert.h>
#include <stddef.h>

enum { CHAIN_MAX = 32, BELLS_OF_ONE_SHIFT = 8 };

/* ---- the school on a day ---- */

unsigned model_first(unsigned set)
{
    assert(set != 0);
    return (unsigned)__builtin_ctz(set);
}

unsigned model_classes_of(unsigned pupils)
{
    unsigned classes = 0;
    for (unsigned pupil = 0; pupil < MODEL_PUPILS; pupil++) {
        classes |= MODEL_HAS(pupils, pupil) ? MODEL_BIT(pupil / MODEL_CLASS_SIZE) : 0;
    }
    return classes;
}

enum model_kind model_kind_of(const struct model *m, unsigned page)
{
    return m->has_kinds ? m->pages[page].kind : MODEL_LESSON;
}

bool model_must_attend(const struct model *m, const struct model_lesson *lesson)
{
    const enum model_kind kind = model_kind_of(m, lesson->page);
    return kind == MODEL_LESSON || kind == MODEL_EXTRACURRICULAR;
}

static bool lasts_on(const struct model_change *c, unsigned day)
{
    return c->day <= day && day <= c->last_day;
}

unsigned model_away(const struct model *m, unsigned day)
{
    unsigned away = 0;
    MODEL_EACH_CHANGE (c, m) {
        away |= c->kind == MODEL_AWAY && lasts_on(c, day) ? MODEL_BIT(c->person) : 0;
    }
    return away;
}

/* Whether a applies from a later day than b, or from the same day and was recorded later. */
static bool is_later(const struct model_change *a, const struct model_change *b)
{
    return b == NULL || a->day > b->day || (a->day == b->day && a > b);
}

/* What holds for all lessons of a page on one day. */
struct page_day {
    unsigned pupils, classes;
    const struct model_change *timetable, *calendar;
    const struct model_change *shift_sets[MODEL_CLASSES];
};

static struct page_day page_on(const struct model *m, unsigned page, unsigned day)
{
    struct page_day p = {.pupils = m->pages[page].pupils};
    MODEL_EACH_CHANGE (c, m) {
        if (c->day > day) {
            continue;
        }
        if (c->kind == MODEL_JOIN && c->page == page) {
            p.pupils |= MODEL_BIT(c->person);
        } else if (c->kind == MODEL_TIMETABLE && c->page == page && is_later(c, p.timetable)) {
            p.timetable = c;
        } else if (c->kind == MODEL_SHIFT && is_later(c, p.shift_sets[model_first(c->classes)])) {
            p.shift_sets[model_first(c->classes)] = c;
        }
    }
    p.classes = model_classes_of(p.pupils);
    MODEL_EACH_CHANGE (c, m) {
        if ((c->kind == MODEL_DISTANCE || c->kind == MODEL_DAY_OFF) && c->day == day &&
            (c->classes == 0 || (p.classes & ~c->classes) == 0)) {
            p.calendar = c;
        }
    }
    return p;
}

/* ---- shifts and bells ---- */

static unsigned shift_of_class(const struct model *m, const struct page_day *p, unsigned class)
{
    return p->shift_sets[class] != NULL ? p->shift_sets[class]->shift : m->shifts[class];
}

static unsigned earliest_shift(const struct model *m, const struct page_day *p)
{
    unsigned shift = ~0U;
    for (unsigned class = 0; class < m->n_classes; class ++) {
        if (MODEL_HAS(p->classes, class) && shift_of_class(m, p, class) < shift) {
            shift = shift_of_class(m, p, class);
        }
    }
    return shift;
}

/* A change of shift ends the own bells that a class had before. */
static unsigned classes_that_hear(
    const struct model *m, const struct page_day *p, const struct model_change *bells)
{
    unsigned classes = 0;
    for (unsigned class = 0; class < m->n_classes; class ++) {
        const bool hears = bells->classes != 0
            ? MODEL_HAS(bells->classes, class) && is_later(bells, p->shift_sets[class])
            : bells->shift == 0 || bells->shift == shift_of_class(m, p, class);
        classes |= hears ? MODEL_BIT(class) : 0;
    }
    return classes;
}

/* Bells of classes come before those of a shift, and these before the school's. */
static const struct model_change *bells_on(
    const struct model *m, const struct page_day *p, unsigned day)
{
    const struct model_change *of_classes = NULL;
    const struct model_change *of_shift = NULL;
    const struct model_change *of_school = NULL;
    MODEL_EACH_CHANGE (c, m) {
        if (c->kind == MODEL_BELLS && c->day <= day &&
            MODEL_HAS(c->bells.weekdays, day % MODEL_WEEK + 1) &&
            (p->classes & ~classes_that_hear(m, p, c)) == 0) {
            const struct model_change **newest = c->classes != 0 ? &of_classes
                : c->shift != 0                                  ? &of_shift
                                                                 : &of_school;
            *newest = is_later(c, *newest) ? c : *newest;
        }
    }
    return of_classes != NULL ? of_classes : of_shift != NULL ? of_shift : of_school;
}

struct model_time model_bell(const struct model_bells *bells, unsigned slot)
{
    if (slot < bells->first_slot || slot > bells->last_slot) {
        return (struct model_time){0};
    }
    const unsigned from =
        bells->start + (slot - bells->first_slot) * (bells->length + bells->pause);
    return (struct model_time){from, from + bells->length};
}

/* ---- lessons at one time ---- */

static unsigned shared_minutes(struct model_time a, struct model_time b)
{
    unsigned shared = 0;
    for (unsigned minute = a.from; minute < a.to; minute++) {
        shared += b.from <= minute && minute < b.to;
    }
    return shared;
}

bool model_are_together(
    const struct model *m, const struct model_lesson *a, const struct model_lesson *b)
{
    if (a->shift != b->shift ||
        model_kind_of(m, a->taught_page) != model_kind_of(m, b->taught_page)) {
        return false;
    }
    if (a->time.to == 0 || b->time.to == 0) {
        return a->slot == b->slot;
    }
    const unsigned shared = shared_minutes(a->time, b->time);
    return 2 * shared > a->time.to - a->time.from || 2 * shared > b->time.to - b->time.from;
}

bool model_overlap(const struct model_lesson *a, const struct model_lesson *b)
{
    if (!model_takes_place(a) || !model_takes_place(b)) {
        return false;
    }
    if (a->time.to == 0 || b->time.to == 0 || a->lacks_bells || b->lacks_bells) {
        return a->shift == b->shift && a->slot == b->slot;
    }
    return shared_minutes(a->time, b->time) > 0;
}

bool model_are_joined(
    const struct model *m, const struct model_lesson *a, const struct model_lesson *b)
{
    return a->page != b->page && model_takes_place(a) && model_takes_place(b) &&
        (a->holders & b->holders) != 0 && a->room != 0 && a->room == b->room &&
        model_are_together(m, a, b);
}

/* ---- which lessons there are ---- */

bool model_takes_place(const struct model_lesson *lesson)
{
    return lesson->is_planned && !lesson->is_cancelled;
}

const struct model_lesson *model_find(
    const struct model *m, unsigned day, unsigned page, unsigned slot)
{
    MODEL_EACH_LESSON (l, m, day) {
        if (l->page == page && l->slot == slot) {
            return l;
        }
    }
    return NULL;
}

/* It adds the lesson if there is none, and so moves the others of that day. */
static struct model_lesson *put(struct model *m, unsigned day, unsigned page, unsigned slot)
{
    struct model_day *d = &m->days[day];
    const struct model_lesson *found = model_find(m, day, page, slot);
    if (found != NULL) {
        return &d->at[found - d->at];
    }
    assert(d->count < MODEL_LESSONS);
    unsigned i = d->count++;
    for (; i > 0 && d->at[i - 1].slot > slot; i--) {
        d->at[i] = d->at[i - 1];
    }
    d->at[i] = (struct model_lesson){.day = day, .page = page, .slot = slot};
    return &d->at[i];
}

static void plan(struct model *m, unsigned day, unsigned page)
{
    const struct page_day p = page_on(m, page, day);
    if (p.timetable == NULL || (p.calendar != NULL && p.calendar->kind == MODEL_DAY_OFF)) {
        return;
    }
    for (unsigned i = 0; i < p.timetable->n_hours; i++) {
        const struct model_hour *hour = &p.timetable->hours[i];
        if (hour->weekday == day % MODEL_WEEK + 1 &&
            (hour->week == 0 || hour->week == day / MODEL_WEEK % 2 + 1)) {
            struct model_lesson *l = put(m, day, page, hour->slot);
            l->is_planned = l->is_at_own_hour = true;
            l->hour = hour;
        }
    }
}

/* A lesson takes its hour along, unless the timetable has one at its new bell. Level 12 gives it
 * the present hour of the first lesson that has been there. */
static void cancel_or_move(struct model *m, const struct model_change *c)
{
    struct model_lesson *l = put(m, c->day, c->page, c->slot);
    const struct model_hour *hour = l->hour;
    l->found_nothing = l->is_planned ? l->found_nothing : c;
    l->is_cancelled = true;
    l->moved_to = c->kind == MODEL_MOVE ? c : NULL;
    if (c->kind == MODEL_MOVE) {
        l = put(m, c->to_day, c->page, c->to_slot);
        if (m->is_new && !l->is_at_own_hour) {
            l->hour = &c->moved_hour;
        } else if (!l->is_planned && !l->is_cancelled) {
            l->hour = hour;
        }
        l->is_planned = true;
        l->is_cancelled = false;
        l->moved_from = c;
        l->moved_to = NULL;
    }
}

/* ---- how each lesson will be ---- */

static bool concerns(const struct model_change *c, const struct model_lesson *l)
{
    return c->kind == MODEL_SUBSTITUTE && lasts_on(c, l->day) &&
        (c->slot == 0 || c->slot == l->slot) && (c->page == l->page || c->page == MODEL_ALL_PAGES);
}

/* Whether the substitution began in an absence, and the day has been taken from an absence since.
 */
static bool is_in_vain(const struct model *m, const struct model_change *set, unsigned day)
{
    bool has_begun_in_one = false;
    bool has_lost_day = false;
    for (const struct model_change *c = m->changes; c < m->changes + m->n_changes; c++) {
        if (c->kind == MODEL_AWAY && c->person == set->person) {
            const unsigned last_day = c->ended_at != 0 ? c->former_last_day : c->last_day;
            has_begun_in_one = has_begun_in_one || (c->day <= set->day && set->day <= last_day);
            has_lost_day = has_lost_day ||
                (set < m->changes + c->ended_at && c->day <= day && day <= last_day);
        }
    }
    return has_begun_in_one && has_lost_day && !MODEL_HAS(model_away(m, day), set->person);
}

/* The chain has the teacher, his substitute, that one's substitute, and so on. A substitution for
 * all pages of a person means only his own pages. */
static void add_holder(const struct model *m, struct model_lesson *l, unsigned teacher)
{
    unsigned chain[CHAIN_MAX] = {teacher};
    const struct model_change *calls[CHAIN_MAX] = {0};
    unsigned last = 0;
    MODEL_EACH_CHANGE (c, m) {
        const unsigned reach = c->page == MODEL_ALL_PAGES ? 0 : last;
        for (unsigned i = 0; concerns(c, l) && i <= reach; i++) {
            if (chain[i] == c->person) {
                last = i + 1;
                assert(last < CHAIN_MAX);
                chain[last] = c->substitute;
                calls[last] = c;
                break;
            }
        }
    }
    for (unsigned i = 0; i < last; i++) {
        l->replaced_in_vain |= is_in_vain(m, calls[i + 1], l->day) ? MODEL_BIT(chain[i]) : 0;
    }
    l->holders |= MODEL_BIT(chain[last]);
    if (chain[last] == teacher) {
        l->own_holders |= MODEL_BIT(teacher);
    } else if (l->substitute == 0) {
        l->substitute = MODEL_BIT(chain[last]);
        l->taught_page = calls[last]->brings_subject ? m->pages[l->page].sister : l->page;
    }
}

static struct model_time bell_for(
    const struct model *m, const struct page_day *p, const struct model_lesson *l)
{
    const struct model_change *bells = bells_on(m, p, l->day);
    return bells != NULL ? model_bell(&bells->bells, l->slot) : (struct model_time){0};
}

/* Its bells do not have its number, a second shift has got the bells of the morning, or a group
 * begins when none of its classes does. */
static bool lacks_bells(
    const struct model *m, const struct page_day *p, const struct model_lesson *l)
{
    const struct model_change *bells = bells_on(m, p, l->day);
    if (bells != NULL && l->time.to == 0) {
        return true;
    }
    if (l->shift > 1 && bells != NULL && bells->classes == 0 && bells->shift == 0 &&
        bells->bells.last_slot <= BELLS_OF_ONE_SHIFT) {
        return true;
    }
    bool has_bell = false;
    for (unsigned set = p->classes; set != 0; set &= set - 1) {
        struct page_day one = *p;
        one.classes = MODEL_BIT(model_first(set));
        const struct model_time bell = bell_for(m, &one, l);
        if (bell.to != 0 && bell.from == l->time.from) {
            return false;
        }
        has_bell = has_bell || bell.to != 0;
    }
    return has_bell;
}

/* A moved lesson keeps its own time only where no bell rings. */
static void find_time(const struct model *m, const struct page_day *p, struct model_lesson *l)
{
    l->time = bell_for(m, p, l);
    if (l->hour != NULL && l->hour->own_time.to != 0 && (l->is_at_own_hour || l->time.to == 0)) {
        l->time = l->hour->own_time;
    } else {
        l->lacks_bells = lacks_bells(m, p, l);
    }
}

/* From level 13 on, the day of a pupil's class also holds in a group with other classes. */
static void note_own_days(const struct model *m, const struct page_day *p, struct model_lesson *l)
{
    const bool is_off = p->calendar != NULL && p->calendar->kind == MODEL_DAY_OFF;
    MODEL_EACH_CHANGE (c, m) {
        const bool is_of_day = c->kind == MODEL_DISTANCE || c->kind == MODEL_DAY_OFF;
        for (unsigned pupil = 0; is_of_day && c->day == l->day && pupil < MODEL_PUPILS; pupil++) {
            const unsigned bit = MODEL_BIT(pupil) & l->pupils;
            if (c->classes == 0 || MODEL_HAS(c->classes, pupil / MODEL_CLASS_SIZE)) {
                l->off_pupils &= ~bit;
                l->remote_pupils &= ~bit;
                l->off_pupils |= c->is_new && c->kind == MODEL_DAY_OFF && !is_off ? bit : 0;
                l->remote_pupils |= c->is_new && c->kind == MODEL_DISTANCE ? bit : 0;
            }
        }
    }
}

bool model_is_of_pupil(const struct model_lesson *l, unsigned pupil)
{
    return l->is_planned && MODEL_HAS(l->pupils & ~l->off_pupils, pupil);
}

bool model_is_remote_for(const struct model_lesson *l, unsigned pupil)
{
    return l->is_remote || MODEL_HAS(l->remote_pupils, pupil);
}

/* From level 13 on, a day off ends a lesson that had been moved to it before. */
static void drop_moved_to_day_off(const struct model *m, struct model_day *day)
{
    unsigned kept = 0;
    for (struct model_lesson *l = day->at; l < day->at + day->count; l++) {
        const struct model_change *set = page_on(m, l->page, l->day).calendar;
        if (set != NULL && set->is_new && set->kind == MODEL_DAY_OFF && l->moved_from != NULL &&
            l->moved_from < set) {
            l->is_planned = false;
        }
        if (l->is_planned || l->is_cancelled || l->record.number != 0) {
            day->at[kept++] = *l;
        }
    }
    day->count = kept;
}

static void resolve(const struct model *m, struct model_lesson *l)
{
    const struct page_day p = page_on(m, l->page, l->day);
    l->pupils = p.pupils;
    note_own_days(m, &p, l);
    l->shift = earliest_shift(m, &p);
    find_time(m, &p, l);
    l->is_remote = p.calendar != NULL && p.calendar->kind == MODEL_DISTANCE;
    l->room = l->usual_room = l->hour != NULL ? l->hour->room : 0;
    MODEL_EACH_CHANGE (c, m) {
        if (c->kind == MODEL_ROOM && c->day == l->day && c->page == l->page && c->slot == l->slot) {
            l->room = c->room;
        }
    }
    l->taught_page = l->page;
    for (unsigned teacher = 0; teacher < m->n_teachers; teacher++) {
        if (MODEL_HAS(m->pages[l->page].teachers, teacher)) {
            add_holder(m, l, teacher);
        }
    }
}

/* The lessons from the page's last recorded day on get the next topics of its plan. One that was
 * skipped before that day uses none up. */
static void offer_topics(struct model *m, unsigned page)
{
    unsigned last_day = 0;
    unsigned topic = 0;
    bool has_record = false;
    for (const struct model_record *r = m->records; r < m->records + m->n_records; r++) {
        if (r->taught_page == page) {
            has_record = true;
            last_day = r->day;
            topic = r->topic > topic ? r->topic : topic;
        }
    }
    for (unsigned day = 0; day < MODEL_DAYS; day++) {
        for (unsigned i = 0; i < m->days[day].count; i++) {
            struct model_lesson *l = &m->days[day].at[i];
            l->has_sure_topic = l->page == page ? has_record : l->has_sure_topic;
            if (l->page == page && l->taught_page == page && model_takes_place(l) &&
                l->record.number == 0) {
                l->topic = day < last_day ? topic + 1 : ++topic;
            }
        }
    }
}

void model_update(struct model *m)
{
    for (unsigned day = 0; day < MODEL_DAYS; day++) {
        m->days[day].count = 0;
        for (unsigned page = 0; page < m->n_pages; page++) {
            plan(m, day, page);
        }
    }
    MODEL_EACH_CHANGE (c, m) {
        if (c->kind == MODEL_CANCEL || c->kind == MODEL_MOVE) {
            cancel_or_move(m, c);
        }
    }
    for (const struct model_record *r = m->records; r < m->records + m->n_records; r++) {
        put(m, r->day, r->page, r->slot)->record = *r;
    }
    for (unsigned day = 0; day < MODEL_DAYS; day++) {
        drop_moved_to_day_off(m, &m->days[day]);
        for (unsigned i = 0; i < m->days[day].count; i++) {
            resolve(m, &m->days[day].at[i]);
        }
    }
    for (unsigned page = 0; page < m->n_pages; page++) {
        offer_topics(m, page);
    }
}
