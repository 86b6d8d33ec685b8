/* What queries can do beyond SQLite's own functions:
 *
 *     name(person)       «Абдулаев Ислам Русланович», read from the log
 *     text(id, part)     the text of a part that the event of row id names, read from the log
 *     lesson_text(id)    its topic, homework or note. Never show their columns, because the head
 *                        may have blocked these texts
 *     mark_text(mark_kind, number)  5, «зач», «.», «н/а» …
 *     attendance_text(code)         «Н», «ОП»
 *     correction_text(reason)       «описка» …
 *     leaving_text(reason)          «в колледж» …
 *     decision_text(decision)       «переведён условно» …
 *     list_day(period)   the day whose pupils count in its results
 *     period_text(period_kind, number)  «2 четверть», «год» …
 *     period_title(period_kind, number) «II четверть», as screens and printouts write it
 *     date_text(moment)  20261123 → «23.11.2026», 20261123140511 → «23.11.2026 14:05»
 *     days_between(a, b) how many days day b is after day a
 *     COLLATE ru         the order of a class list
 *
 * A report never computes a time limit itself. These ask rules/deadlines.h:
 *
 *     marks_minimum(day), next_day_minutes(day)     of the school's policy on that day
 *     last_checking_day(page, day, is_composition)  of a written work of that day
 *     lesson_is_overdue(page, day, teacher, at_ms)  whether the lesson's limit has passed by then,
 *                                                   with its extensions
 *
 * Whether a later extension covers an event, model/extensions.c says:
 *
 *     is_extended(kind, is_of_written_work, is_late, page, actor, day, recorded, due)
 *
 * Whether a written work is checked, model/work_checking.h says:
 *
 *     checked_day(lesson, work)  the day on which the checking ended; NULL: it has not
 *
 * Which works are announced, model/planned_works.h says:
 *
 *     planned_works(page, from, to)  in JSON: [[day, slot, "Диктант", title], …]
 *
 * What the timetable plans before any change, model/schedule.h says:
 *
 *     timetable_days(page, from, to)  in JSON, the day of each lesson. A day off of single classes
 *                                     keeps its lessons here
 *
 * When a lesson takes place, schedule.h says too. The number of its bell does not say that:
 *
 *     lesson_time(page, day, slot)  a number that orders the lessons of a day by the clock. Those
 *                                   without a bell come last. It is fast if asked page by page
 *     from_minute(time), to_minute(time)  of such a number; NULL: the lesson has no bell
 *     slot_of(time), shift_of(time)
 *     is_hour(time, is_new) OVER (… ROWS UNBOUNDED PRECEDING)  whether the lesson is together with
 *                                   no earlier hour of the window, as lesson_time.h says. is_new:
 *                                   it was recorded at feature level 13 or later. A lesson
 *                                   whose time is NULL is together with nothing
 *     level_of_families()           LEVEL_OF_FAMILIES, to compare with entry.level
 *
 * The terms for keeping texts are those of rules/retention.h, and a term is named as there:
 *
 *     retention_due(term, day), retention_text(term)  the first day after the term; its words
 *     last_day_in_school(person, day)  `day` if the person has not left by then; 0: he never came
 *     open_texts(entry)  the texts that no block covers, in JSON: [[person, "NOTE"], …]
 *
 * What is unusual about access, reads/unusual_actions.h says:
 *
 *     unusual_act(id, person)  the zhurnal.v1.UnusualAct of this event about the person, or NULL
 *     name_at(person, entry)   the name as it was at that index
 *
 * What a signature is about, model/signed_page.h says:
 *
 *     is_in_period(page, period)         whether the page is to be signed for the period
 *     changes_page(entry, page, period)  whether the entry has changed what the page says then
 *     differs_from_signed(page, period)  whether it says something else than was signed last
 *     pages_around(entry, pupil)         the pupil's pages before and after the entry, in JSON
 *     is_result_signed(entry, pupil, subject, period)  before the entry, as rules/locks.h says
 *
 * Nor does a report compute a mean itself:
 *
 *     mean(pupil, subject, period)  in hundredths, as pages and diaries have it; NULL: no marks.
 *                                   It is fast if it is asked class by class, and pupil by pupil
 *     mark_of_mean(mean)            the mark of the five-point scale that this mean leads to
 *     is_mark_due(period, grade, subject)  false where rules/half_years.h skips the quarter
 *
 * Names and texts are only in the log. For one that is blocked or erased, name() and text() give
 * a placeholder (model/source.h). */
#ifndef JOURNAL_REPORTS_FUNCTIONS_H
#define JOURNAL_REPORTS_FUNCTIONS_H

#include "journal/model/bells.h"
#include "journal/reports/pupil_means.h"
#include "journal/reports/time_functions.h"

#include <sqlite3.h>

enum { FUNCTIONS_NAMES = 1024 };

struct functions {
    struct source *source;
    /* A cache of names, because reports name the same persons again and again. */
    struct {
        uint64_t person;
        const char *name;
    } names[FUNCTIONS_NAMES];
    struct pupil_means means;
    struct time_functions times;
    struct bells bells; /* The bells are read when timetable_days() is first called. */
};

/* functions outlives the connection. Returns an SQLite result code. */
int functions_add(sqlite3 *db, struct functions *functions, struct source *source);
/* It is safe to call this on a struct that is still all zeros. */
void functions_deinit(struct functions *functions);

#endif
