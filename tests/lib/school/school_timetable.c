#include "tests/lib/school/school_model.h"

#include <assert.h>
#include <string.h>

enum { CLASS_PAGES_MAX = SUBJECT_COUNT + 3 };

/* The timetable of a class while it is being made: the hours still missing, and the subjects of
 * each weekday. */
struct layout {
    struct school *school;
    struct school_class *class;
    unsigned first_page;
    unsigned pages;
    unsigned left[CLASS_PAGES_MAX];
    unsigned on_day[CALENDAR_WEEK_DAYS_MAX][CLASS_PAGES_MAX];
};

/* Prefers the subject with most hours left, not twice on the same day, and only if its teacher is
 * free. */
static int score(struct layout *l, unsigned page, unsigned weekday, unsigned slot)
{
    const struct school_page *p = &l->school->pages[l->first_page + page];
    bool busy = l->school->teachers[p->teacher].busy[weekday] & 1U << slot;
    return (int)l->left[page] * 16 - (int)l->on_day[weekday][page] * 200 - (busy ? 5000 : 0) +
        (int)draw_below(&l->school->people, 24);
}

static void fill_slot(struct layout *l, unsigned weekday, unsigned slot)
{
    int best = NOBODY;
    int best_score = 0;
    for (unsigned page = 0; page < l->pages; page++) {
        if (l->left[page] == 0) {
            continue;
        }
        int page_score = score(l, page, weekday, slot);
        if (best == NOBODY || page_score > best_score) {
            best = (int)page;
            best_score = page_score;
        }
    }
    if (best == NOBODY) {
        return;
    }
    unsigned chosen = l->first_page + (unsigned)best;
    l->left[best]--;
    l->on_day[weekday][best]++;
    l->class->timetable[weekday][slot] = (unsigned short)(chosen + 1);
    l->school->teachers[l->school->pages[chosen].teacher].busy[weekday] |= 1U << slot;
    if (l->school->pages[chosen].half == 1) {
        l->school->teachers[l->school->pages[chosen + 1].teacher].busy[weekday] |= 1U << slot;
    }
}

static void lay_out(struct school *school, unsigned number)
{
    struct layout l = {.school = school, .class = &school->classes[number]};
    while (school->pages[l.first_page].class_number != number) {
        l.first_page++;
    }
    for (unsigned p = l.first_page; p < school->page_count; p++) {
        const struct school_page *page = &school->pages[p];
        if (page->class_number == number && page->pupil == NOBODY) {
            assert(l.pages < CLASS_PAGES_MAX);
            l.left[l.pages++] = page->half == 2 ? 0 : page->hours;
        }
    }
    memset(l.class->timetable, 0, sizeof(l.class->timetable));
    for (unsigned slot = 0; slot < CALENDAR_SLOTS; slot++) {
        for (unsigned weekday = 0; weekday < school->options.week_days; weekday++) {
            fill_slot(&l, weekday, slot);
        }
    }
}

/* ---- teachers who have two lessons at once ---- */

struct repairing {
    struct school *school;
    uint8_t lessons[TEACHERS_MAX][CALENDAR_WEEK_DAYS_MAX][CALENDAR_SLOTS];
    int clashes;
};

struct cell {
    unsigned weekday, slot;
};

/* step: 1 adds a lesson of the teacher, and -1 takes one away. */
static void count_lesson(struct repairing *m, int teacher, struct cell at, int step)
{
    uint8_t *lessons = &m->lessons[teacher][at.weekday][at.slot];
    m->clashes += *lessons > (step < 0) ? step : 0;
    *lessons = (uint8_t)(*lessons + step);
}

static void count_cell(
    struct repairing *m, const struct school_class *class, struct cell at, int step)
{
    unsigned number = class->timetable[at.weekday][at.slot];
    if (number != 0) {
        const struct school_page *page = &m->school->pages[number - 1];
        count_lesson(m, page->teacher, at, step);
        if (page->half == 1) {
            count_lesson(m, page[1].teacher, at, step);
        }
    }
}

/* How often the class has the subject of this cell on that day. */
static int repeats(const struct school_class *class, struct cell at)
{
    int count = 0;
    for (unsigned slot = 0; slot < CALENDAR_SLOTS; slot++) {
        count += class->timetable[at.weekday][slot] == class->timetable[at.weekday][at.slot];
    }
    return count;
}

static void swap(struct repairing *m, struct school_class *class, struct cell a, struct cell b)
{
    unsigned short number = class->timetable[a.weekday][a.slot];
    count_cell(m, class, a, -1);
    count_cell(m, class, b, -1);
    class->timetable[a.weekday][a.slot] = class->timetable[b.weekday][b.slot];
    class->timetable[b.weekday][b.slot] = number;
    count_cell(m, class, a, 1);
    count_cell(m, class, b, 1);
}

static struct cell draw_cell(const struct school *school, struct random_stream *stream)
{
    unsigned weekday = draw_below(stream, school->options.week_days);
    return (struct cell){weekday, draw_below(stream, CALENDAR_SLOTS)};
}

/* Two lessons of a class change places if that ends a clash. So its days keep their lengths and get
 * no gaps. is_stuck: a change that makes nothing worse is taken too. */
static void try_swap(struct repairing *m, struct random_stream *stream, bool is_stuck)
{
    struct school_class *class = &m->school->classes[draw_below(stream, m->school->class_count)];
    const struct cell a = draw_cell(m->school, stream);
    const struct cell b = draw_cell(m->school, stream);
    if (class->timetable[a.weekday][a.slot] == 0 || class->timetable[b.weekday][b.slot] == 0) {
        return;
    }
    int clashes = m->clashes;
    int repeated = repeats(class, a) + repeats(class, b);
    swap(m, class, a, b);
    if (m->clashes > clashes - !is_stuck || repeats(class, a) + repeats(class, b) > repeated) {
        swap(m, class, a, b);
    }
}

static void repair_clashes(struct school *school)
{
    /* The salt decides whose page the demo shows, and the browser tests know that page. */
    enum { TRIES = 2000000, SALT = 13 };
    struct repairing m = {.school = school};
    struct random_stream stream = draw_stream(school->options.seed + SALT, STREAM_CLASHES);
    for (unsigned number = 0; number < school->class_count; number++) {
        for (unsigned i = 0; i < school->options.week_days * CALENDAR_SLOTS; i++) {
            const struct cell at = {i / CALENDAR_SLOTS, i % CALENDAR_SLOTS};
            count_cell(&m, &school->classes[number], at, 1);
        }
    }
    for (unsigned p = 0; p < school->page_count; p++) {
        const struct school_page *page = &school->pages[p];
        if (page->pupil != NOBODY) {
            count_lesson(&m, page->teacher, (struct cell){page->weekday, CALENDAR_SLOTS - 1}, 1);
        }
    }
    for (unsigned i = 0; i < TRIES && m.clashes > 0; i++) {
        try_swap(&m, &stream, i >= TRIES / 4);
    }
    for (int t = 0; t < school->teacher_count; t++) {
        for (unsigned weekday = 0; weekday < CALENDAR_WEEK_DAYS_MAX; weekday++) {
            school->teachers[t].busy[weekday] = 0;
            for (unsigned slot = 0; slot < CALENDAR_SLOTS; slot++) {
                school->teachers[t].busy[weekday] |= (m.lessons[t][weekday][slot] > 0 ? 1U : 0)
                    << slot;
            }
        }
    }
}

void school_form_timetable(struct school *school)
{
    for (int i = 0; i < school->teacher_count; i++) {
        memset(school->teachers[i].busy, 0, sizeof(school->teachers[i].busy));
    }
    for (unsigned number = 0; number < school->class_count; number++) {
        lay_out(school, number);
    }
    if (school->options.without_clashes) {
        repair_clashes(school);
    }
}
