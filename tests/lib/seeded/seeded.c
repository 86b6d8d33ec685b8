#include "tests/lib/seeded/seeded.h"

#include "base/civil_day.h"
#include "proto/feature_levels.h"
#include "tests/lib/seeded/record.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

enum { FIRST_MONDAY = 20261026, DAWN = 6 * 60, EVENING = SEEDED_DIGEST_HOUR * 60 };

/* No name is a part of another one. */
const char *const seeded_teachers[MODEL_TEACHERS] = {
    "Азиева", "Белова", "Гусев", "Джабраилов", "Ершова", "Закаева"};
const char *const seeded_pupils[MODEL_PUPILS] = {
    "Ильин", "Кадиев", "Лосева", "Мусаева", "Носов", "Орлова", "Петров", "Рогова"};
const char *const seeded_subjects[MODEL_PAGES] = {"Алгебра", "Биология", "География", "Информатика",
    "Литература", "Музыка", "Обществознание", "Право", "Рисование", "Труд", "Физика", "Химия",
    "Черчение", "Шахматы", "Экология", "Этика"};

uint32_t seeded_date(unsigned day)
{
    return civil_day_add(FIRST_MONDAY, day);
}

unsigned seeded_day(uint32_t date)
{
    return (unsigned)(civil_day_number(date) - civil_day_number(FIRST_MONDAY));
}

/* ---- changes ---- */

/* The model forgets the own times that level 12 has not looked at. */
static void record_from(struct seeded *s, unsigned first)
{
    struct model *m = &s->model;
    seeded_record_changes(s, first, m->n_changes - first);
    for (struct model_change *c = m->changes + first; c < m->changes + m->n_changes; c++) {
        c->is_new = m->is_new;
        for (unsigned i = 0; !s->model.is_new && i < c->n_hours; i++) {
            c->hours[i].own_time = (struct model_time){0};
        }
    }
    model_update(m);
}

/* A page has one lesson at a bell. So a substitute cannot bring a subject that is taught then. */
static bool can_be_recorded(struct model *m)
{
    model_update(m);
    for (unsigned day = 0; day < MODEL_DAYS; day++) {
        MODEL_EACH_LESSON (l, m, day) {
            const struct model_lesson *other = model_find(m, day, l->taught_page, l->slot);
            if (other != NULL && other != l && model_takes_place(l) && model_takes_place(other)) {
                return false;
            }
        }
    }
    return true;
}

/* Level 13 also applies it to earlier moves, so it is noted as that level sees it. */
static void note_moved_hour(struct model *m, struct model_change *c)
{
    const struct model_lesson *l = model_find(m, c->day, c->page, c->slot);
    c->moved_hour = l->is_at_own_hour ? *l->hour : l->moved_from->moved_hour;
}

static void try_step(struct seeded *s, const struct draw_step *step)
{
    struct model *m = &s->model;
    const unsigned first = m->n_changes;
    assert_true(first + step->count <= MODEL_CHANGES);
    for (unsigned i = 0; i < step->count; i++) {
        struct model_change *c = &m->changes[m->n_changes++];
        *c = step->changes[i];
        c->is_new = m->is_new;
        if (c->kind == MODEL_MOVE) {
            note_moved_hour(m, c);
        }
    }
    if (step->count > 0 && can_be_recorded(m)) {
        record_from(s, first);
    } else if (step->count > 0) {
        m->n_changes = first;
        model_update(m);
    }
}

/* ---- undoing ---- */

static bool touches(const struct model_change *c, unsigned day, unsigned slot)
{
    return (c->day == day && c->slot == slot) ||
        (c->kind == MODEL_MOVE && c->to_day == day && c->to_slot == slot);
}

static bool takes_lesson_away(const struct model_change *c)
{
    return c->kind == MODEL_CANCEL || c->kind == MODEL_MOVE;
}

/* Moves and cancellations at one bell are taken back from the last one. */
static bool is_followed(const struct model *m, const struct model_change *c)
{
    bool is = false;
    MODEL_EACH_CHANGE (later, m) {
        is = is ||
            (later > c && takes_lesson_away(c) && takes_lesson_away(later) &&
                later->page == c->page &&
                (touches(later, c->day, c->slot) ||
                    (c->kind == MODEL_MOVE && touches(later, c->to_day, c->to_slot))));
    }
    return is;
}

static bool is_to_come(const struct model_change *c, unsigned today)
{
    return c->day >= today && (c->kind != MODEL_MOVE || c->to_day >= today);
}

static bool goes_on(const struct model_change *c, unsigned today)
{
    return (c->kind == MODEL_AWAY || c->kind == MODEL_SUBSTITUTE) && c->last_day >= today;
}

bool seeded_take_back(struct seeded *s, unsigned change)
{
    struct model *m = &s->model;
    struct model_change *c = &m->changes[change];
    const struct model_change before = *c;
    const unsigned today = s->draw.today;
    if (!is_to_come(c, today) && !goes_on(c, today)) {
        return false;
    }
    if (is_followed(m, c)) {
        assert_int_equal(
            story_void(s->f, DEPUTY, seeded_date(c->day), s->events[change]), RULE_REFERRED_TO);
        return false;
    }
    c->former_last_day = c->last_day;
    c->ended_at = m->n_changes;
    c->is_undone = is_to_come(c, today);
    c->last_day = c->is_undone ? c->last_day : today - 1;
    if (!can_be_recorded(m)) {
        *c = before;
        model_update(m);
        return false;
    }
    if (c->is_undone) {
        assert_int_equal(story_void(s->f, DEPUTY, seeded_date(c->day), s->events[change]), 0);
    } else {
        seeded_record_correction(s, change);
    }
    return true;
}

static void undo_any(struct seeded *s)
{
    const struct model *m = &s->model;
    const unsigned today = s->draw.today;
    const struct model_change *chosen = NULL;
    unsigned count = 0;
    MODEL_EACH_CHANGE (c, m) {
        /* Teachers return early more often than other changes are taken back. */
        for (unsigned i = 0; i < (c->kind == MODEL_AWAY ? 3U : 1U); i++) {
            if (c->day > 0 && (is_to_come(c, today) || goes_on(c, today)) &&
                draw_one_in(&s->draw, ++count)) {
                chosen = c;
            }
        }
    }
    if (chosen != NULL) {
        (void)seeded_take_back(s, (unsigned)(chosen - m->changes));
    }
}

void seeded_change(struct seeded *s)
{
    assert_int_equal(s->minute, DAWN);
    if (draw_one_in(&s->draw, 4)) {
        undo_any(s);
    } else {
        const struct draw_step step = draw_step(&s->draw);
        try_step(s, &step);
    }
}

bool seeded_rewrite_past(struct seeded *s)
{
    if (s->model.is_new && !s->model.has_kinds) {
        s->model.has_kinds = true;
        seeded_record_kinds(s);
        return true;
    }
    if (draw_one_in(&s->draw, 3)) {
        const unsigned day = random_below(&s->draw.random, s->draw.today);
        try_step(s, &(struct draw_step){.changes = {draw_bells(&s->draw, day)}, .count = 1});
        return true;
    }
    return false;
}

/* ---- the days ---- */

static void teach(struct seeded *s, const struct model_lesson *l, unsigned there)
{
    struct model *m = &s->model;
    struct model_record *r = &m->records[m->n_records++];
    *r = (struct model_record){.number = m->n_records,
        .day = l->day,
        .page = l->page,
        .slot = l->slot,
        .teacher = draw_member(&s->draw, there),
        .is_new = s->model.is_new,
        .taught_page = l->taught_page,
        .topic = l->topic};
    r->is_substitute = !MODEL_HAS(l->own_holders, r->teacher);
    r->absent = draw_one_in(&s->draw, 4) ? MODEL_BIT(draw_member(&s->draw, l->pupils)) : 0;
    seeded_record_lesson(s, r);
}

void seeded_teach_until(struct seeded *s, unsigned minute)
{
    const unsigned today = s->draw.today;
    rules_wait_until(s->f, seeded_date(today), AT(0, minute));
    MODEL_EACH_LESSON (l, &s->model, today) {
        const unsigned end = l->time.to != 0 ? l->time.to : EVENING;
        const unsigned there = l->holders & ~model_away(&s->model, today);
        /* The model does not know how a diary shows a lesson that the pupil's class has missed. */
        if (model_takes_place(l) && l->off_pupils == 0 && s->minute < end && end <= minute &&
            there != 0 && !draw_one_in(&s->draw, 8)) {
            teach(s, l, there);
        }
    }
    s->minute = minute;
    model_update(&s->model);
}

void seeded_begin_day(struct seeded *s, unsigned day)
{
    s->draw.today = day;
    s->minute = DAWN;
    rules_wait_until(s->f, seeded_date(day), AT(0, DAWN));
    if (!s->model.is_new && day == s->raise_day) {
        rules_raise_level(s->f, LEVEL_OF_FAMILIES);
        s->model.is_new = true;
        model_update(&s->model);
    }
}

void seeded_sign(struct seeded *s)
{
    for (unsigned page = 0; page < s->model.n_pages; page++) {
        story_sign_off(s->f, SEEDED_PAGE + page, SEEDED_PERIOD);
    }
}

struct seeded *seeded_open(uint64_t seed)
{
    struct seeded *s = calloc(1, sizeof *s);
    void *fixture;
    assert_non_null(s);
    s->seed = s->draw.random.state = seed;
    s->model.is_new = s->model.has_kinds = draw_one_in(&s->draw, 3);
    s->raise_day = s->model.is_new ? 0 : 1 + random_below(&s->draw.random, 2 * MODEL_WEEK - 2);
    (void)rules_set_up_at(&fixture, s->model.is_new ? JOURNAL_LEVEL_MAX : LEVEL_OF_SIGNATURES);
    s->f = fixture;
    draw_school(&s->draw, &s->model);
    seeded_record_school(s);
    record_from(s, 0);
    return s;
}

void seeded_close(struct seeded *s)
{
    (void)rules_tear_down(&(void *){s->f});
    free(s);
}
