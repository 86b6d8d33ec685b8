#include "journal/reads/diary_works.h"

#include <string.h>

static void move_last(void *list, size_t count, size_t position)
{
    void **at = list;
    void *last = at[count - 1];
    memmove(&at[position + 1], &at[position], (count - 1 - position) * sizeof *at);
    at[position] = last;
}

/* Lines are sorted by day, slot and page, and one without a lesson has the slot 0. */
static bool is_before(const struct diary_line *line, const Zhurnal__V1__PlannedWork *work)
{
    return line->day != work->day
        ? line->day < work->day
        : line->slot == 0 && line->enrolment->opened->page.page < work->page;
}

static Zhurnal__V1__DiaryLesson *insert_line(struct source *source,
    const Zhurnal__V1__PlannedWork *work, struct diary_lines *lines,
    Zhurnal__V1__GetDiaryResponse *reply)
{
    struct page_enrolment *enrolment = arena_alloc(source->arena, sizeof *enrolment);
    struct diary_line *line = arena_alloc(source->arena, sizeof *line);
    const struct fact *opened = pages_find(source, work->page);
    if (enrolment == NULL || line == NULL || opened == NULL) {
        return NULL;
    }
    *enrolment = (struct page_enrolment){.opened = opened, .days = {work->day, work->day}};
    const struct diary_line empty = {.enrolment = enrolment, .day = work->day};
    Zhurnal__V1__DiaryLesson *lesson = diary_line_read(source, &empty, 0);
    *line = empty;
    line->has_due = true; /* Set only now, or the read would add other pupils' homework. */
    size_t position = 0;
    while (position < lines->n_at && is_before(lines->at[position], work)) {
        position++;
    }
    if (!SOURCE_ADD(source, lines, at, line) || !SOURCE_ADD(source, reply, lessons, lesson)) {
        return NULL;
    }
    move_last(lines->at, lines->n_at, position);
    move_last(reply->lessons, reply->n_lessons, position);
    return lesson;
}

bool diary_works_add_as_homework(struct source *source, const struct planned_works *works,
    struct diary_lines *lines, Zhurnal__V1__GetDiaryResponse *reply)
{
    /* A cached line's homework is encoded already, so works can only be put before it. All lines do
     * the same, and the loop runs backwards to keep the works in order. */
    for (size_t i = works->n_at; i > 0; i--) {
        const Zhurnal__V1__PlannedWork *work = works->at[i - 1];
        if (work->is_from_homework) {
            continue;
        }
        const size_t number = diary_line_number_of_due(lines, work->page, work->day);
        Zhurnal__V1__DiaryLesson *lesson =
            number != 0 ? reply->lessons[number - 1] : insert_line(source, work, lines, reply);
        Zhurnal__V1__PageHomework *homework = planned_works_as_homework(source, work);
        if (lesson == NULL || !SOURCE_ADD(source, lesson, due, homework)) {
            return false;
        }
        move_last(lesson->due, lesson->n_due, 0);
    }
    return true;
}
