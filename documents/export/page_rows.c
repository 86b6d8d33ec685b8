/* The lessons of a page with their marks and absences, for the workbook and the OneRoster set. */
#include "documents/export/export_job.h"

#include <inttypes.h>

struct lesson_rows {
    struct school_export *x;
    const struct export_page *page;
    const Zhurnal__V1__PageLesson *lesson;
    char id[WORDS_SIZE];
};

static const char *text_or(const char *text, const char *otherwise)
{
    return *text != '\0' ? text : otherwise;
}

static const char *work_id(uint64_t work, char out[WORDS_SIZE])
{
    snprintf(out, WORDS_SIZE, "work-%" PRIu64, work);
    return out;
}

static const char *work_title(const Zhurnal__V1__PageWork *work)
{
    return text_or(work->title,
        text_or(words_of(WORDS_WORK_KIND, (uint32_t)work->work_kind)->screen, "Работа"));
}

/* ---- the lesson ---- */

static void write_homework(const struct lesson_rows *r, const Zhurnal__V1__PageHomework *homework)
{
    struct school_export *x = r->x;
    const char *ids = "";
    const char *names = "";
    for (size_t i = 0; i < homework->n_pupils; i++) {
        ids = job_format(x->lists, "%s%s%" PRIu64, ids, i > 0 ? "," : "", homework->pupils[i]);
        names = job_format(x->lists, "%s%s%s", names, i > 0 ? ", " : "",
            export_person(x, homework->pupils[i])->name);
    }
    ONEROSTER_ROW(&x->set, ONEROSTER_HOMEWORK, {"lineItemSourcedId", .text = r->id},
        {"dueDate", .day = homework->due_day}, {"text", .text = homework->text},
        {"studentSourcedIds", .text = ids});
    EXPORT_ROW(x->tabs[TAB_HOMEWORK], spreadsheet_day(r->lesson->day),
        spreadsheet_text(r->page->owner), spreadsheet_text(r->page->subject),
        spreadsheet_day(homework->due_day), spreadsheet_text(homework->text),
        spreadsheet_text(names));
}

static void write_lesson(const struct lesson_rows *r)
{
    struct school_export *x = r->x;
    const Zhurnal__V1__PageLesson *lesson = r->lesson;
    char id[WORDS_SIZE];
    ONEROSTER_ROW(&x->set, ONEROSTER_LINE_ITEMS, {"sourcedId", .text = r->id},
        {"title", .text = text_or(lesson->topic, "Урок")}, {"assignDate", .day = lesson->day},
        {"dueDate", .day = lesson->day}, {"classSourcedId", .text = r->page->sourced_id},
        {"categorySourcedId", .text = "lesson"},
        {"gradingPeriodSourcedId", .number = r->page->opened->year},
        {"resultValueMin", .text = r->page->least}, {"resultValueMax", .text = r->page->most},
        {"type", .text = "lesson"}, {"topic", .text = lesson->topic},
        {"slot", .number = lesson->slot},
        {"rollCall", .text = lesson->attendance_taken ? "true" : "false"});
    for (size_t i = 0; i < lesson->n_works; i++) {
        const Zhurnal__V1__PageWork *work = lesson->works[i];
        ONEROSTER_ROW(&x->set, ONEROSTER_LINE_ITEMS, {"sourcedId", .text = work_id(work->work, id)},
            {"title", .text = work_title(work)}, {"assignDate", .day = lesson->day},
            {"dueDate", .day = lesson->day}, {"classSourcedId", .text = r->page->sourced_id},
            {"categorySourcedId", .text = "work"},
            {"gradingPeriodSourcedId", .number = r->page->opened->year},
            {"resultValueMin", .text = r->page->least}, {"resultValueMax", .text = r->page->most},
            {"type", .text = "work"}, {"topic", .text = work->title},
            {"lessonSourcedId", .text = r->id},
            {"workKind", .text = export_enum_name(WORDS_WORK_KIND, (int)work->work_kind)},
            {"weight", .number = work->weight}, {"marks", .number = work->marks});
    }
    EXPORT_ROW(x->tabs[TAB_LESSONS], spreadsheet_day(lesson->day), spreadsheet_number(lesson->slot),
        spreadsheet_text(r->page->owner), spreadsheet_text(r->page->subject),
        spreadsheet_number(lesson->number), spreadsheet_text(lesson->topic),
        spreadsheet_text(lesson->author != 0 ? export_person(x, lesson->author)->name : ""));
    for (size_t i = 0; i < lesson->n_homework; i++) {
        write_homework(r, lesson->homework[i]);
    }
    x->counts.lessons++;
}

/* ---- its pupils ---- */

static void write_mark(const struct lesson_rows *r, size_t number)
{
    struct school_export *x = r->x;
    const Zhurnal__V1__PageLesson *lesson = r->lesson;
    const Zhurnal__V1__PageMark *mark = lesson->marks[number];
    const struct export_person *pupil = export_person(x, mark->pupil);
    const char *given_for = "";
    char id[WORDS_SIZE];
    struct export_score score = {.line_item = mark->work != 0 ? work_id(mark->work, id) : r->id,
        .pupil = mark->pupil,
        .mark = mark->mark,
        .day = lesson->day,
        .position = mark->slot,
        .weight = mark->weight};
    for (size_t i = 0; i < number; i++) {
        const Zhurnal__V1__PageMark *other = lesson->marks[i];
        score.repeat +=
            other->pupil == mark->pupil && other->work == mark->work && other->slot == mark->slot;
    }
    for (size_t i = 0; i < lesson->n_works; i++) {
        given_for = lesson->works[i]->work == mark->work ? work_title(lesson->works[i]) : given_for;
    }
    export_score_write(x, &score);
    EXPORT_ROW(x->tabs[TAB_MARKS], spreadsheet_day(lesson->day),
        spreadsheet_text(export_class_on(x, pupil, lesson->day)),
        spreadsheet_text(r->page->subject), spreadsheet_text(pupil->name),
        export_mark_value(mark->mark), spreadsheet_number(mark->weight != 0 ? mark->weight : 1),
        spreadsheet_text(given_for),
        spreadsheet_text(mark->author != 0 ? export_person(x, mark->author)->name : ""));
}

static void write_absence(
    const struct lesson_rows *r, const Zhurnal__V1__AttendanceException *absence)
{
    struct school_export *x = r->x;
    const struct export_person *pupil = export_person(x, absence->pupil);
    const struct words_row *words = words_of(WORDS_ATTENDANCE_CODE, (uint32_t)absence->code);
    ONEROSTER_ROW(&x->set, ONEROSTER_ATTENDANCE, {"lineItemSourcedId", .text = r->id},
        {"studentSourcedId", .number = absence->pupil}, {"code", .text = words->name},
        {"lateMinutes", .number = absence->late_minutes});
    EXPORT_ROW(x->tabs[TAB_ABSENCES], spreadsheet_day(r->lesson->day),
        spreadsheet_number(r->lesson->slot),
        spreadsheet_text(export_class_on(x, pupil, r->lesson->day)),
        spreadsheet_text(r->page->subject), spreadsheet_text(pupil->name),
        spreadsheet_text(words->report),
        absence->late_minutes != 0 ? spreadsheet_number(absence->late_minutes)
                                   : spreadsheet_text(""));
    x->counts.absences++;
}

static void write_comment(const struct lesson_rows *r, const Zhurnal__V1__PageComment *comment)
{
    const struct export_person *pupil = export_person(r->x, comment->pupil);
    EXPORT_ROW(r->x->tabs[TAB_COMMENTS], spreadsheet_day(r->lesson->day),
        spreadsheet_text(export_class_on(r->x, pupil, r->lesson->day)),
        spreadsheet_text(r->page->subject), spreadsheet_text(pupil->name),
        spreadsheet_text(comment->text));
}

void page_rows_write(struct school_export *x, const struct export_page *page,
    const Zhurnal__V1__GetPageResponse *answer)
{
    struct lesson_rows r = {.x = x, .page = page};
    /* OneRoster lists the pupils of each page. The pupils of a group are written with the group. */
    const bool needs_pupils = x->get_page.from_day == 0 &&
        page->opened->owner_case != ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
    for (size_t i = 0; needs_pupils && i < answer->n_pupils; i++) {
        const Zhurnal__V1__PagePupil *pupil = answer->pupils[i];
        for (size_t k = 0; k < pupil->n_stays; k++) {
            const Zhurnal__V1__Span *enrolment = pupil->stays[k];
            set_people_enrol(x, page->sourced_id, pupil->person, "student",
                (struct held_span){.from = enrolment->from_day, .to = enrolment->to_day});
        }
    }
    for (size_t i = 0; i < answer->n_lessons; i++) {
        r.lesson = answer->lessons[i];
        snprintf(r.id, sizeof r.id, "%" PRIu64, r.lesson->lesson);
        write_lesson(&r);
        for (size_t k = 0; k < r.lesson->n_marks; k++) {
            if (r.lesson->marks[k]->mark != NULL) {
                write_mark(&r, k);
            }
        }
        for (size_t k = 0; k < r.lesson->n_attendance; k++) {
            write_absence(&r, r.lesson->attendance[k]);
        }
        for (size_t k = 0; k < r.lesson->n_comments; k++) {
            write_comment(&r, r.lesson->comments[k]);
        }
    }
}
