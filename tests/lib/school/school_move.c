#include "tests/lib/school/school_model.h"

#include <stdio.h>

/* Pupils who change to the other class of their grade, or leave the school. Each happens to 1 % of
 * the pupils in a year. The secretary enters it before the first lesson of the day. */

enum {
    MOVE_PER_100000 = 6, /* On each of some 166 days. */
    HEALTHY_DAYS = 14,   /* The old class teacher has excused every illness by then. */
    MINUTE_MS = 60 * 1000,
};

static uint32_t day_before(const struct school *school, uint32_t day)
{
    int32_t yesterday = calendar_ordinal(day) - 1;
    return school_day_on_or_before(calendar_day(yesterday), school->options.week_days);
}

/* Pupils with their own page do not move: the log has no event for moving the page. */
static bool has_own_page(const struct school *school, unsigned pupil)
{
    for (unsigned p = 0; p < school->page_count; p++) {
        if (school->pages[p].pupil == (int)pupil) {
            return true;
        }
    }
    return false;
}

/* Chooses another class of the same grade. Returns NOBODY if there is none with room. */
static int draw_other_class(
    const struct school *school, unsigned number, struct random_stream *stream)
{
    unsigned parallels = school->options.parallels;
    unsigned letter = school->classes[number].letter;
    if (parallels == 1) {
        return NOBODY;
    }
    unsigned other = (letter + 1 + draw_below(stream, parallels - 1)) % parallels;
    unsigned found = number - letter + other;
    return school->classes[found].pupils < CLASS_PUPILS_MAX ? (int)found : NOBODY;
}

/* ---- groups ---- */

/* Of the groups of a class, those that a pupil with this number is in. */
static bool is_group_of(const struct school_page *page, unsigned class_number, unsigned number)
{
    return page->class_number == class_number && page->group != 0 &&
        page->half == (number % 2 == 0 ? 1 : 2);
}

static bool has_groups(const struct school *school, unsigned class_number)
{
    for (unsigned p = 0; p < school->page_count; p++) {
        if (is_group_of(&school->pages[p], class_number, 0)) {
            return true;
        }
    }
    return false;
}

/* The deputy does it when the secretary has recorded the move. */
static void plan_regroup(struct school *school, const struct school_action *move)
{
    if (has_groups(school, move->page) || has_groups(school, (unsigned)move->to_class)) {
        struct school_action next = *move;
        next.kind = ACTION_REGROUP;
        next.at_ms += 5L * MINUTE_MS;
        next.seed++;
        queue_add(&school->queue, &next);
    }
}

void school_write_regroup(struct school *school, const struct school_action *action, char *label)
{
    struct school_draft *draft = &school->draft;
    uint64_t pupil = school->pupils[action->pupil].id;
    draft_set_actor(draft, school->deputy, ZHURNAL__V1__ROLE__ROLE_DEPUTY);
    for (unsigned p = 0; p < school->page_count; p++) {
        const struct school_page *page = &school->pages[p];
        if (is_group_of(page, action->page, action->slot)) {
            draft->day = day_before(school, action->day);
            Zhurnal__V1__GroupLeft *e = DRAFT_ADD(draft, group_left, GROUP_LEFT);
            e->group = page->group;
            e->pupil = pupil;
        } else if (is_group_of(page, (unsigned)action->to_class, action->number)) {
            draft->day = action->day;
            Zhurnal__V1__GroupJoined *e = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
            e->group = page->group;
            e->pupil = pupil;
        }
    }
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "учебные группы переведённого ученика");
}

/* ---- moves ---- */

static void move(struct school *school, unsigned pupil, int to_class, struct random_stream *stream)
{
    struct school_pupil *moved = &school->pupils[pupil];
    unsigned from = (unsigned)moved->class_number;
    int64_t after_ms = draw_below(stream, 20 * MINUTE_MS);
    struct school_action action = {
        .kind = ACTION_MOVE,
        .at_ms = school_local_ms(school, school->today, 8 * 60) + after_ms,
        .day = school->today,
        .page = from,
        .to_class = to_class,
        .pupil = pupil,
        .slot = moved->number,
        .seed = random_next(stream),
    };
    school->classes[from].gone |= (uint64_t)1 << moved->number;
    moved->class_number = NOBODY;
    if (to_class != NOBODY) {
        school_join_class(school, (unsigned)to_class, pupil);
        action.number = moved->number;
        plan_regroup(school, &action);
    }
    queue_add(&school->queue, &action);
}

void school_move_pupils(struct school *school, struct random_stream *stream)
{
    if (school_gives_final_marks(school)) {
        return;
    }
    for (unsigned p = 0; p < school->pupil_count; p++) {
        unsigned chance = draw_below(stream, 100000);
        int number = school->pupils[p].class_number;
        if (chance >= 2 * MOVE_PER_100000 || number == NOBODY || has_own_page(school, p) ||
            school->pupils[p].ill_until + HEALTHY_DAYS > calendar_ordinal(school->today)) {
            continue;
        }
        bool leaves = chance < MOVE_PER_100000;
        int to_class = leaves ? NOBODY : draw_other_class(school, (unsigned)number, stream);
        if (leaves || to_class != NOBODY) {
            move(school, p, to_class, stream);
        }
    }
}

/* Event.day is the last day in the class. */
static void add_left(struct school *school, const struct school_action *action, const char *order)
{
    struct school_draft *draft = &school->draft;
    draft->day = day_before(school, action->day);
    Zhurnal__V1__PupilLeft *e = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    e->pupil = school->pupils[action->pupil].id;
    e->class_id = school->classes[action->page].id;
    e->order_number = draft_text(draft, order);
}

/* Event.day is the first day in the new class. */
static void add_moved(struct school *school, const struct school_action *action, const char *order)
{
    struct school_draft *draft = &school->draft;
    Zhurnal__V1__PupilMoved *e = DRAFT_ADD(draft, pupil_moved, PUPIL_MOVED);
    e->pupil = school->pupils[action->pupil].id;
    e->from_class = school->classes[action->page].id;
    e->to_class = school->classes[action->to_class].id;
    e->order_number = draft_text(draft, order);
}

void school_write_move(struct school *school, const struct school_action *action, char *label)
{
    struct random_stream stream = {.state = action->seed};
    char order[32];
    char from[8];
    char to[8];
    (void)snprintf(order, sizeof(order), "Приказ № %u-уч", draw_between(&stream, 120, 400));
    draft_set_actor(&school->draft, school->secretary, ZHURNAL__V1__ROLE__ROLE_SECRETARY);
    school_name_class(&school->classes[action->page], from);
    if (action->to_class == NOBODY) {
        add_left(school, action, order);
        (void)snprintf(label, SCHOOL_LABEL_SIZE, "%s: выбыл ученик", from);
        return;
    }
    add_moved(school, action, order);
    school_name_class(&school->classes[action->to_class], to);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "%s: переведён ученик из %s", to, from);
}
