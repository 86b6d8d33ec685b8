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

void school_form_timetable(struct school *school)
{
    for (int i = 0; i < school->teacher_count; i++) {
        memset(school->teachers[i].busy, 0, sizeof(school->teachers[i].busy));
    }
    for (unsigned number = 0; number < school->class_count; number++) {
        lay_out(school, number);
    }
}
