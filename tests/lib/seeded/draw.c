#include "tests/lib/seeded/draw.h"

#include <stddef.h>

enum {
    SHIFT_SLOTS = 4,
    LATE_SLOT = 2 * SHIFT_SLOTS + 2, /* After the last bell. */
    MORNING = 8 * 60,
    AFTERNOON = 13 * 60,
    FIRST_ROOM = 11,
    ROOMS = 12,
    AHEAD = 8, /* A change begins within so many days. */
    ALL_WEEK = 0x7e,
    MONDAYS = 0x02,
};

static unsigned between(struct draw *d, unsigned low, unsigned high)
{
    return low + random_below(&d->random, high - low + 1);
}

bool draw_one_in(struct draw *d, unsigned count)
{
    return random_below(&d->random, count) == 0;
}

unsigned draw_member(struct draw *d, unsigned set)
{
    for (unsigned n = random_below(&d->random, (unsigned)__builtin_popcount(set)); n > 0; n--) {
        set &= set - 1;
    }
    return model_first(set);
}

static unsigned all_of(unsigned count)
{
    return MODEL_BIT(count) - 1;
}

static unsigned any_class(struct draw *d)
{
    return random_below(&d->random, d->model->n_classes);
}

static unsigned any_room(struct draw *d)
{
    return FIRST_ROOM + random_below(&d->random, ROOMS);
}

static unsigned pupils_of(unsigned class)
{
    return all_of(MODEL_CLASS_SIZE) << (class * MODEL_CLASS_SIZE);
}

/* ---- bells and timetables ---- */

static unsigned first_slot_of(const struct draw *d, unsigned shift)
{
    return shift > 1 && d->counts_on ? SHIFT_SLOTS + 1 : 1;
}

/* shift 0: for the whole school. */
static struct model_bells bells_of(struct draw *d, unsigned shift)
{
    const unsigned first = first_slot_of(d, shift);
    const unsigned last = (shift == 0 ? first_slot_of(d, 2) : first) + SHIFT_SLOTS - 1;
    return (struct model_bells){.weekdays = ALL_WEEK,
        .first_slot = first,
        .last_slot = last + between(d, 0, 1),
        .start = (shift > 1 ? AFTERNOON : MORNING) + 10 * between(d, 0, 8),
        .length = 5 * between(d, 7, 9),
        .pause = 5 * between(d, 1, 3)};
}

struct model_change draw_bells(struct draw *d, unsigned day)
{
    struct model_change c = {.kind = MODEL_BELLS, .day = day, .shift = between(d, 0, 2)};
    if (draw_one_in(d, 2)) {
        const unsigned class = any_class(d);
        c.shift = 0;
        c.classes = MODEL_BIT(class);
        c.classes |= draw_one_in(d, 3) ? MODEL_BIT(any_class(d)) : 0;
        c.bells = bells_of(d, d->model->shifts[class]);
    } else {
        c.bells = bells_of(d, c.shift);
    }
    c.bells.weekdays = draw_one_in(d, 4) ? MONDAYS : ALL_WEEK;
    return c;
}

static bool has_hour(const struct model_change *c, const struct model_hour *hour)
{
    bool has = false;
    for (unsigned i = 0; i < c->n_hours; i++) {
        has = has || (c->hours[i].weekday == hour->weekday && c->hours[i].slot == hour->slot);
    }
    return has;
}

static bool are_pupils_busy(const struct model *m, unsigned page, const struct model_hour *hour)
{
    bool are = false;
    MODEL_EACH_CHANGE (c, m) {
        are = are ||
            (c->kind == MODEL_TIMETABLE && c->page != page && has_hour(c, hour) &&
                (m->pages[c->page].pupils & m->pages[page].pupils) != 0);
    }
    return are;
}

/* Level 12 takes own times without looking at them, so they are drawn at any level. */
static struct model_hour hour_of(struct draw *d, const struct model_page *page)
{
    const unsigned shift = d->model->shifts[model_first(model_classes_of(page->pupils))];
    struct model_hour hour = {.weekday = between(d, 1, d->weekdays)};
    hour.slot = first_slot_of(d, shift) + random_below(&d->random, SHIFT_SLOTS);
    hour.week = draw_one_in(d, 6) ? between(d, 1, 2) : 0;
    if (page->kind != MODEL_LESSON && !draw_one_in(d, 4)) {
        hour.slot = draw_one_in(d, 4) ? hour.slot : LATE_SLOT;
        hour.own_time.from = MORNING - 40 + 20 * between(d, 0, 24);
        hour.own_time.to = hour.own_time.from + (page->kind == MODEL_AFTER_SCHOOL ? 180 : 40);
    }
    return hour;
}

/* Some hours clash on purpose. */
static struct model_change timetable_of(struct draw *d, unsigned page, unsigned day)
{
    struct model_change c = {.kind = MODEL_TIMETABLE, .day = day, .page = page};
    const unsigned room = draw_one_in(d, 8) ? 0 : any_room(d);
    const unsigned count = between(d, 3, MODEL_HOURS);
    while (c.n_hours < count) {
        struct model_hour hour = hour_of(d, &d->model->pages[page]);
        hour.room = draw_one_in(d, 5) ? any_room(d) : room;
        if (!has_hour(&c, &hour) &&
            (!are_pupils_busy(d->model, page, &hour) || draw_one_in(d, 6))) {
            c.hours[c.n_hours++] = hour;
        }
    }
    return c;
}

/* ---- the shape of a school ---- */

/* The first pages go to each teacher in turn, so that nobody is without one. */
static void add_page(struct draw *d, struct model *m, struct model_page page)
{
    const unsigned number = m->n_pages++;
    const unsigned staff = all_of(m->n_teachers);
    page.teachers = MODEL_BIT(number < m->n_teachers ? number : draw_member(d, staff));
    page.sister = number;
    m->pages[number] = page;
}

static unsigned pupils_of_two_classes(struct draw *d)
{
    const unsigned class = any_class(d);
    const unsigned first = draw_member(d, pupils_of(class));
    return MODEL_BIT(first) |
        MODEL_BIT(draw_member(d, pupils_of((class + 1) % d->model->n_classes)));
}

static void add_pages(struct draw *d, struct model *m)
{
    for (unsigned class = 0; class < m->n_classes; class ++) {
        add_page(d, m, (struct model_page){.pupils = pupils_of(class)});
        add_page(d, m, (struct model_page){.pupils = pupils_of(class)});
        m->pages[m->n_pages - 2].sister = m->n_pages - 1;
        m->pages[m->n_pages - 1].sister = m->n_pages - 2;
    }
    const unsigned divided = any_class(d);
    for (unsigned i = 0; i < MODEL_CLASS_SIZE; i++) {
        const unsigned pupil = divided * MODEL_CLASS_SIZE + i;
        add_page(d, m, (struct model_page){.pupils = MODEL_BIT(pupil), .is_group = true});
    }
    if (!draw_one_in(d, 3)) {
        add_page(d, m, (struct model_page){.pupils = pupils_of_two_classes(d), .is_group = true});
    }
    for (unsigned count = between(d, 0, 4); count > 0; count--) {
        struct model_page page = {.kind = between(d, MODEL_EXTRACURRICULAR, MODEL_AFTER_SCHOOL)};
        page.is_group = page.is_optional = draw_one_in(d, 2);
        page.pupils = page.is_group ? pupils_of_two_classes(d) : pupils_of(any_class(d));
        add_page(d, m, page);
    }
    if (!draw_one_in(d, 3)) {
        const unsigned page = between(d, 2 * m->n_classes, m->n_pages - 1);
        m->pages[page].teachers |= MODEL_BIT(draw_member(d, all_of(m->n_teachers)));
    }
}

static void add_bells(struct draw *d, struct model *m)
{
    for (unsigned shift = 0; shift <= 2; shift++) {
        if (shift == 1 ? draw_one_in(d, 5) : !draw_one_in(d, 5)) {
            m->changes[m->n_changes++] = (struct model_change){
                .kind = MODEL_BELLS, .shift = shift, .bells = bells_of(d, shift)};
        }
    }
    for (unsigned count = between(d, 0, 2); count > 0; count--) {
        m->changes[m->n_changes++] = draw_bells(d, 0);
    }
}

void draw_school(struct draw *d, struct model *m)
{
    d->model = m;
    d->weekdays = between(d, 5, 6);
    d->counts_on = draw_one_in(d, 2);
    m->n_classes = between(d, 2, MODEL_CLASSES);
    m->n_teachers = between(d, 4, MODEL_TEACHERS);
    const bool has_two_shifts = !draw_one_in(d, 4);
    for (unsigned class = 0; class < m->n_classes; class ++) {
        m->shifts[class] = has_two_shifts ? between(d, 1, 2) : 1;
    }
    add_pages(d, m);
    add_bells(d, m);
    const unsigned first = m->n_changes;
    for (unsigned page = 0; page < m->n_pages; page++) {
        const struct model_change timetable = timetable_of(d, page, 0);
        m->changes[m->n_changes++] = timetable;
    }
    /* A combined class (комплект): one teacher has the first two classes in one room. */
    if (draw_one_in(d, 2)) {
        m->shifts[1] = m->shifts[0];
        m->pages[m->n_pages - 1].teachers |= m->pages[2].teachers;
        m->pages[2].teachers = m->pages[0].teachers;
        m->changes[first + 2] = m->changes[first];
        m->changes[first + 2].page = 2;
    }
}

/* ---- what the office does ---- */

static unsigned coming_day(struct draw *d)
{
    return d->today + random_below(&d->random, draw_one_in(d, 2) ? 2 : AHEAD);
}

static unsigned coming_school_day(struct draw *d)
{
    unsigned day = coming_day(d);
    while (day % MODEL_WEEK >= d->weekdays) {
        day++;
    }
    return day;
}

/* One that takes place, of any of these pages. NULL: the day has none. */
static const struct model_lesson *lesson_on(struct draw *d, unsigned day, unsigned pages)
{
    const struct model_lesson *chosen = NULL;
    unsigned count = 0;
    MODEL_EACH_LESSON (l, d->model, day) {
        if (model_takes_place(l) && MODEL_HAS(pages, l->page) && draw_one_in(d, ++count)) {
            chosen = l;
        }
    }
    return chosen;
}

static struct model_change change_of(enum model_change_kind kind, const struct model_lesson *l)
{
    return (struct model_change){
        .kind = kind, .day = l->day, .last_day = l->day, .page = l->page, .slot = l->slot};
}

static struct draw_step step_of(struct model_change change)
{
    return (struct draw_step){.changes = {change}, .count = 1};
}

static bool is_free(const struct model *m, unsigned day, unsigned page, unsigned slot)
{
    const struct model_lesson *l = model_find(m, day, page, slot);
    return l == NULL || !model_takes_place(l);
}

static struct draw_step move(struct draw *d, const struct model_lesson *l)
{
    struct model_change c = change_of(MODEL_MOVE, l);
    c.to_day = draw_one_in(d, 2) ? l->day : coming_school_day(d);
    c.to_slot = draw_one_in(d, 2) ? l->slot : hour_of(d, &d->model->pages[l->page]).slot;
    return is_free(d->model, c.to_day, c.page, c.to_slot) ? step_of(c) : (struct draw_step){0};
}

/* The lesson takes the place of another one, which takes its place or is cancelled. */
static struct draw_step swap(struct draw *d, const struct model_lesson *l)
{
    const unsigned sister = d->model->pages[l->page].sister;
    const struct model_lesson *other = lesson_on(d, coming_school_day(d), MODEL_BIT(sister));
    if (other == NULL || !is_free(d->model, other->day, l->page, other->slot) ||
        !is_free(d->model, l->day, sister, l->slot)) {
        return (struct draw_step){0};
    }
    struct draw_step step = {
        {change_of(MODEL_MOVE, l), change_of(draw_one_in(d, 5) ? MODEL_CANCEL : MODEL_MOVE, other)},
        2};
    step.changes[0].to_day = other->day;
    step.changes[0].to_slot = other->slot;
    step.changes[1].to_day = l->day;
    step.changes[1].to_slot = l->slot;
    return step;
}

static struct draw_step change_room(struct draw *d, const struct model_lesson *l)
{
    struct model_change c = change_of(MODEL_ROOM, l);
    c.room = any_room(d);
    return d->model->is_new ? step_of(c) : (struct draw_step){0};
}

/* The absent one is the page's teacher, or a substitute who has fallen ill himself. */
static struct draw_step substitute(struct draw *d, const struct model_lesson *l)
{
    const struct model_page *page = &d->model->pages[l->page];
    const unsigned there = all_of(d->model->n_teachers) & ~model_away(d->model, l->day);
    if (there == 0) {
        return (struct draw_step){0};
    }
    struct model_change c = change_of(MODEL_SUBSTITUTE, l);
    c.person = draw_member(d, draw_one_in(d, 2) ? page->teachers : l->holders);
    c.substitute = draw_member(d, there);
    c.slot = draw_one_in(d, 4) ? 0 : l->slot;
    c.brings_subject = page->sister != l->page && draw_one_in(d, 2);
    return step_of(c);
}

/* «Объединить группы»: who teaches at that bell anyway takes this lesson into his room. */
static struct draw_step join_lessons(struct draw *d, const struct model_lesson *l)
{
    MODEL_EACH_LESSON (other, d->model, l->day) {
        const unsigned there = other->holders & ~l->holders & ~model_away(d->model, l->day);
        if (other->slot == l->slot && model_takes_place(other) && there != 0) {
            struct draw_step step = {{change_of(MODEL_SUBSTITUTE, l), change_of(MODEL_ROOM, l)},
                d->model->is_new && other->room != 0 ? 2 : 1};
            step.changes[0].person = draw_member(d, d->model->pages[l->page].teachers);
            step.changes[0].substitute = draw_member(d, there);
            step.changes[1].room = other->room;
            return step;
        }
    }
    return (struct draw_step){0};
}

/* Mostly one colleague gets all his lessons. */
static struct draw_step fall_ill(struct draw *d, const struct model_lesson *l)
{
    struct model_change away = change_of(MODEL_AWAY, l);
    away.person = draw_member(d, l->holders);
    away.last_day += between(d, 0, MODEL_WEEK);
    away.last_day = away.last_day < MODEL_DAYS ? away.last_day : MODEL_DAYS - 1;
    struct draw_step step = {{away, away}, 1};
    const unsigned there =
        all_of(d->model->n_teachers) & ~model_away(d->model, l->day) & ~MODEL_BIT(away.person);
    if (there != 0 && !draw_one_in(d, 4)) {
        struct model_change *c = &step.changes[step.count++];
        c->kind = MODEL_SUBSTITUTE;
        c->page = draw_one_in(d, 2) ? MODEL_ALL_PAGES : l->page;
        c->slot = 0;
        c->substitute = draw_member(d, there);
    }
    return step;
}

static struct draw_step cancel(struct draw *d, const struct model_lesson *l)
{
    (void)d;
    return step_of(change_of(MODEL_CANCEL, l));
}

static struct draw_step set_timetable(struct draw *d, const struct model_lesson *l)
{
    return step_of(timetable_of(d, l->page, l->day));
}

static struct draw_step set_bells(struct draw *d, const struct model_lesson *l)
{
    return step_of(draw_bells(d, l->day));
}

static struct draw_step set_shift(struct draw *d, const struct model_lesson *l)
{
    struct model_change c = {.kind = MODEL_SHIFT, .day = l->day, .shift = between(d, 1, 2)};
    c.classes = MODEL_BIT(any_class(d));
    return d->model->is_new ? step_of(c) : (struct draw_step){0};
}

static struct draw_step set_day(struct draw *d, const struct model_lesson *l)
{
    struct model_change c = {.kind = draw_one_in(d, 4) ? MODEL_DAY_OFF : MODEL_DISTANCE};
    c.day = l->day;
    c.classes = draw_one_in(d, 4) ? 0 : model_classes_of(l->pupils);
    return step_of(c);
}

/* Below level 13 a new pupil changes the group's bells of past days too. */
static struct draw_step join_group(struct draw *d, const struct model_lesson *l)
{
    struct model_change c = change_of(MODEL_JOIN, l);
    c.person = draw_member(d, pupils_of(any_class(d)));
    bool is_in = MODEL_HAS(l->pupils, c.person);
    MODEL_EACH_CHANGE (other, d->model) {
        is_in = is_in ||
            (other->kind == MODEL_JOIN && other->page == c.page && other->person == c.person);
    }
    return d->model->is_new && d->model->pages[l->page].is_group && !is_in ? step_of(c)
                                                                           : (struct draw_step){0};
}

struct draw_step draw_step(struct draw *d)
{
    static struct draw_step (*const ways[])(struct draw *, const struct model_lesson *) = {
        substitute, substitute, substitute, substitute, join_lessons, fall_ill, move, move, move,
        swap, swap, cancel, change_room, change_room, set_timetable, set_timetable, set_bells,
        set_shift, set_day, join_group};
    const struct model_lesson *l = lesson_on(d, coming_school_day(d), ~0U);
    return l != NULL ? ways[random_below(&d->random, sizeof ways / sizeof *ways)](d, l)
                     : (struct draw_step){0};
}
