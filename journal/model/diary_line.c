#include "journal/model/diary_line.h"

#include "journal/facts/days.h"
#include "journal/model/lesson.h"
#include "proto/short_names.h"

/* ---- which lines ---- */

static bool add_line(
    struct source *source, const struct diary_line *line, struct diary_lines *lines)
{
    struct diary_line *copy = arena_alloc(source->arena, sizeof *copy);
    if (copy != NULL) {
        *copy = *line;
    }
    return SOURCE_ADD(source, lines, at, copy);
}

static bool add_day(struct source *source, struct diary_line line, struct fact_list facts,
    struct diary_lines *lines)
{
    bool has_homework = false;
    bool ok = true;
    line.has_due = true;
    FOR_EACH_FACT_IN (fact, &source->facts, facts, KIND(LESSON_HELD), KIND(HOMEWORK_SET)) {
        if (fact->kind == KIND(LESSON_HELD)) {
            line.lesson = fact->lesson.lesson;
            line.slot = fact->slot;
            ok = ok && add_line(source, &line, lines);
            line.has_due = false;
        }
        has_homework = has_homework || fact->kind == KIND(HOMEWORK_SET);
    }
    return ok && (!has_homework || !line.has_due || add_line(source, &line, lines));
}

bool diary_line_add_all(
    struct source *source, struct page_enrolment *enrolment, struct diary_lines *lines)
{
    struct days days;
    struct fact_list facts;
    struct diary_line line = {.enrolment = enrolment};
    bool ok = true;
    days_open(&days, &source->facts, enrolment->opened->page.page, enrolment->days.from,
        enrolment->days.to);
    while (ok && days_next(&days, &line.day, &facts)) {
        ok = add_day(source, line, facts, lines);
    }
    days_close(&days);
    return ok;
}

size_t diary_line_number_of_due(const struct diary_lines *lines, uint64_t page, uint32_t day)
{
    for (size_t i = 0; i < lines->n_at; i++) {
        const struct diary_line *line = lines->at[i];
        if (line->has_due && line->day == day && line->enrolment->opened->page.page == page) {
            return i + 1;
        }
    }
    return 0;
}

/* ---- the contents of a line ---- */

static bool add_due(
    struct source *source, struct fact_list day, uint64_t pupil, Zhurnal__V1__DiaryLesson *lesson)
{
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &source->facts, day, KIND(HOMEWORK_SET)) {
        Zhurnal__V1__PageHomework *homework = reading_homework(source, fact);
        ok = ok && homework != NULL &&
            (!reading_homework_narrow(homework, pupil) ||
                SOURCE_ADD(source, lesson, due, homework));
    }
    return ok;
}

static Zhurnal__V1__PageLesson *read_lesson(
    struct source *source, const struct diary_line *line, struct fact_list day, uint64_t pupil)
{
    FOR_EACH_FACT_IN (fact, &source->facts, day, KIND(LESSON_HELD)) {
        if (fact->lesson.lesson == line->lesson) {
            return reading_lesson(source, fact, line->enrolment->opened, pupil);
        }
    }
    Zhurnal__V1__PageLesson *lesson = source_new(source, &zhurnal__v1__page_lesson__descriptor);
    if (lesson != NULL) {
        lesson->day = line->day;
    }
    return lesson;
}

Zhurnal__V1__DiaryLesson *diary_line_read(
    struct source *source, const struct diary_line *line, uint64_t pupil)
{
    const struct fact *opened = line->enrolment->opened;
    const struct fact_list day = days_on(&source->facts, opened->page.page, line->day);
    Zhurnal__V1__DiaryLesson *lesson = source_new(source, &zhurnal__v1__diary_lesson__descriptor);
    if (lesson == NULL) {
        return NULL;
    }
    if (line->enrolment->subject_name == NULL) {
        line->enrolment->subject_name = source_subject_name(source, opened->page.subject);
    }
    lesson->page = opened->page.page;
    lesson->subject_name = line->enrolment->subject_name;
    lesson->lesson = read_lesson(source, line, day, pupil);
    bool ok = lesson->subject_name != NULL && lesson->lesson != NULL &&
        (!line->has_due || add_due(source, day, pupil, lesson));
    return ok ? lesson : NULL;
}
