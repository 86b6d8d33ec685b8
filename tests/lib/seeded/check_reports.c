/* The reports on pay, absences and gaps. */
#include "tests/lib/report_fixture.h"
#include "tests/lib/seeded/checks.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { CELLS_MAX = 12, ROW_SIZE = 400, DATE_SIZE = 16, STRANGER = 100000 };

#define EACH_LESSON_SO_FAR(lesson, s)                     \
    for (unsigned day = 0; day <= (s)->draw.today; day++) \
        MODEL_EACH_LESSON (lesson, &(s)->model, day)

/* ---- reading ---- */

struct rows {
    const char *rest;
    char row[ROW_SIZE];
    const char *cells[CELLS_MAX];
};

/* class_id 0: the report asks for none. */
static struct rows run(const struct seeded *s, const char *name, uint64_t class_id)
{
    const struct report_call call = {.name = name,
        .arguments = {{"from", seeded_date(0)}, {"to", seeded_date(s->draw.today)},
            {class_id != 0 ? "class" : NULL, (int64_t)class_id}}};
    return (struct rows){.rest = strchr(report_run(s->f, &call), '\n') + 1};
}

static bool next_row(struct rows *r)
{
    const size_t size = strcspn(r->rest, "\n");
    if (size == 0) {
        return false;
    }
    snprintf(r->row, sizeof r->row, "%.*s", (int)size, r->rest);
    r->rest += size + 1;
    char *cell = r->row;
    for (size_t i = 0; i < CELLS_MAX; i++) {
        char *end = strstr(cell, " | ");
        r->cells[i] = cell;
        cell = end != NULL ? end + 3 : cell + strlen(cell);
        if (end != NULL) {
            *end = '\0';
        }
    }
    return true;
}

static const char *date_text(unsigned day, char out[DATE_SIZE])
{
    const uint32_t date = seeded_date(day);
    snprintf(out, DATE_SIZE, "%02u.%02u.%u", date % 100, date / 100 % 100, date / 10000);
    return out;
}

/* ---- pay ---- */

static bool is_held_by(const struct model_lesson *l, unsigned teacher)
{
    return l->record.number != 0 && l->record.teacher == teacher;
}

/* His own lessons are paid first, and otherwise the earlier ones. One without a time is the last.
 */
static bool is_paid_before(const struct model_lesson *a, const struct model_lesson *b)
{
    return a->record.is_substitute != b->record.is_substitute ? b->record.is_substitute
        : (a->time.to == 0) != (b->time.to == 0)              ? b->time.to == 0
        : a->time.from != b->time.from                        ? a->time.from < b->time.from
        : a->slot != b->slot                                  ? a->slot < b->slot
        : a->time.to != b->time.to                            ? a->time.to < b->time.to
                                                              : a->record.number < b->record.number;
}

/* Below level 13 a lesson is an hour of its own, unless all its classes were formed in its shift.
 */
static bool is_alone(const struct model *m, const struct model_lesson *l)
{
    const unsigned classes = model_classes_of(m->pages[l->taught_page].pupils);
    bool differs = classes == 0;
    for (unsigned i = 0; i < m->n_classes; i++) {
        differs = differs || (MODEL_HAS(classes, i) && m->shifts[i] != l->shift);
    }
    return differs && !l->record.is_new;
}

/* What was recorded below level 13 is together only at one slot, as it was paid then. */
static bool is_paid(const struct model *m, const struct model_lesson *l)
{
    MODEL_EACH_LESSON (other, m, l->day) {
        if (is_held_by(other, l->record.teacher) && is_paid_before(other, l) &&
            model_are_together(m, l, other) && !is_alone(m, l) && !is_alone(m, other) &&
            (other->slot == l->slot || (other->record.is_new && l->record.is_new)) &&
            is_paid(m, other)) {
            return false;
        }
    }
    return true;
}

static unsigned minutes_after_school(const struct seeded *s, unsigned teacher)
{
    unsigned minutes = 0;
    for (unsigned day = 0; day <= s->draw.today; day++) {
        bool is_counted[24 * 60] = {0};
        MODEL_EACH_LESSON (l, &s->model, day) {
            const bool counts =
                is_held_by(l, teacher) && model_kind_of(&s->model, l->page) == MODEL_AFTER_SCHOOL;
            for (unsigned minute = l->time.from; counts && minute < l->time.to; minute++) {
                minutes += !is_counted[minute];
                is_counted[minute] = true;
            }
        }
    }
    return minutes;
}

static void expect_pay(const struct seeded *s, struct seeded_comparison *c, unsigned teacher)
{
    unsigned own = 0;
    unsigned other = 0;
    unsigned joint = 0;
    unsigned of_kind[MODEL_AFTER_SCHOOL + 1] = {0};
    EACH_LESSON_SO_FAR (l, s) {
        if (is_held_by(l, teacher) && is_paid(&s->model, l)) {
            own += !l->record.is_substitute;
            other += l->record.is_substitute;
            of_kind[model_kind_of(&s->model, l->taught_page)]++;
        } else {
            joint += is_held_by(l, teacher);
        }
    }
    if (own + other > 0) {
        SEEDED_EXPECT(c, "%s: own %u, other %u, joint %u; of kinds %u, %u, %u; minutes %u",
            seeded_teachers[teacher], own, other, joint, of_kind[MODEL_EXTRACURRICULAR],
            of_kind[MODEL_CLUB], of_kind[MODEL_AFTER_SCHOOL], minutes_after_school(s, teacher));
    }
}

void seeded_check_pay(const struct seeded *s, struct seeded_comparison *c)
{
    for (struct rows r = run(s, "workload", 0); next_row(&r);) {
        SEEDED_SHOWN(c, "%s: own %s, other %s, joint %s; of kinds %s, %s, %s; minutes %s",
            r.cells[0], r.cells[1], r.cells[2], r.cells[3], r.cells[4], r.cells[5], r.cells[6],
            r.cells[7]);
    }
    for (unsigned teacher = 0; teacher < s->model.n_teachers; teacher++) {
        expect_pay(s, c, teacher);
    }
}

void seeded_check_substitutions(const struct seeded *s, struct seeded_comparison *c)
{
    for (struct rows r = run(s, "substitutions", 0); next_row(&r);) {
        SEEDED_SHOWN(c, "%s, slot %s: %s by %s, paid %s", r.cells[1], r.cells[2], r.cells[4],
            r.cells[0], r.cells[6]);
    }
    EACH_LESSON_SO_FAR (l, s) {
        char date[DATE_SIZE];
        if (l->record.is_substitute) {
            SEEDED_EXPECT(c, "%s, slot %u: %s by %s, paid %d", date_text(day, date), l->slot,
                seeded_subjects[l->taught_page], seeded_teachers[l->record.teacher],
                is_paid(&s->model, l));
        }
    }
}

/* ---- absences ---- */

/* A group without marks is optional, also before its subject is labelled. */
static bool is_compulsory(const struct model *m, unsigned page)
{
    return model_kind_of(m, page) == MODEL_LESSON && !m->pages[page].is_optional;
}

void seeded_check_absences(const struct seeded *s, struct seeded_comparison *c)
{
    for (unsigned number = 0; number < s->model.n_classes; number++) {
        for (struct rows r = run(s, "absences", SEEDED_CLASS + number); next_row(&r);) {
            SEEDED_SHOWN(c, "%s: %s days, %s lessons", r.cells[0], r.cells[1], r.cells[2]);
        }
    }
    for (unsigned pupil = 0; pupil < s->model.n_classes * MODEL_CLASS_SIZE; pupil++) {
        unsigned days = 0;
        unsigned lessons = 0;
        EACH_LESSON_SO_FAR (l, s) {
            if (MODEL_HAS(l->record.absent, pupil) && is_compulsory(&s->model, l->taught_page)) {
                days |= MODEL_BIT(day);
                lessons++;
            }
        }
        SEEDED_EXPECT(
            c, "%s: %d days, %u lessons", seeded_pupils[pupil], __builtin_popcount(days), lessons);
    }
}

/* ---- gaps ---- */

/* Of two teachers one who is away is not missed. */
static void expect_gap(
    const struct seeded *s, struct seeded_comparison *c, const struct model_lesson *l)
{
    char date[DATE_SIZE];
    const char *subject = seeded_subjects[l->taught_page];
    const unsigned there = l->holders & ~model_away(&s->model, l->day);
    (void)date_text(l->day, date);
    if (there == 0) {
        SEEDED_EXPECT(c, "%s, slot %u, %s: не было ни учителя, ни замены ", date, l->slot, subject);
    }
    for (unsigned set = there; set != 0; set &= set - 1) {
        SEEDED_EXPECT(c, "%s, slot %u, %s: урок не записан %s", date, l->slot, subject,
            seeded_teachers[model_first(set)]);
    }
}

/* A lesson without a time has ended once its shift has recorded a later one. */
static bool has_ended(const struct seeded *s, const struct model_lesson *l)
{
    if (l->day < s->draw.today || l->time.to != 0) {
        return l->day < s->draw.today || l->time.to <= s->minute;
    }
    bool has = false;
    MODEL_EACH_LESSON (later, &s->model, l->day) {
        has =
            has || (later->record.number != 0 && later->shift == l->shift && later->slot > l->slot);
    }
    return has;
}

void seeded_check_gaps(const struct seeded *s, struct seeded_comparison *c)
{
    /* A report knows the time only from the last entry. */
    STORY(s->f, SECRETARY, seeded_date(s->draw.today), STORY_PERSON,
        STRANGER + (int)s->f->ledger.last);
    for (struct rows r = run(s, "gaps", 0); next_row(&r);) {
        if (strcmp(r.cells[5], "ученик не в группе") != 0) {
            SEEDED_SHOWN(c, "%s, slot %s, %s: %s %s", r.cells[0], r.cells[1], r.cells[3],
                r.cells[5], r.cells[4]);
        }
    }
    EACH_LESSON_SO_FAR (l, s) {
        if (model_takes_place(l) && l->record.number == 0 && has_ended(s, l)) {
            expect_gap(s, c, l);
        }
    }
}
