#include "journal/reads/diary_missed.h"

#include "journal/model/excuses.h"

static bool read_hours(struct source *source, const struct diary_lines *lines,
    const Zhurnal__V1__GetDiaryResponse *reply, Zhurnal__V1__MissedDay *missed)
{
    /* One missed lesson is never a whole day: without a timetable, others may be unknown. */
    missed->whole_day = reply->n_hours > 0 && missed->lessons > 1;
    for (size_t i = 0; i < reply->n_hours; i++) {
        Zhurnal__V1__DiaryHour *hour = reply->hours[i];
        const struct diary_line *line = hour->line != 0 ? lines->at[hour->line - 1] : NULL;
        struct page_teachers teachers = {0};
        if (hour->day != missed->day || hour->subject_kind != 0 ||
            (line == NULL && (hour->cancelled || hour->slot == 0))) {
            continue;
        }
        if (line == NULL || !line->is_missed) {
            missed->whole_day = false;
        } else if (!pages_teachers(source, line->enrolment->opened,
                       (struct day_span){hour->day, hour->day}, &teachers)) {
            return false;
        } else if (teachers.n_at > 0) {
            hour->teacher_name = teachers.at[0]->name;
        }
    }
    return true;
}

bool diary_missed_read(struct source *source, uint64_t pupil, const struct diary_lines *lines,
    Zhurnal__V1__GetDiaryResponse *reply)
{
    Zhurnal__V1__MissedDay *missed = NULL;
    for (size_t i = 0; i < lines->n_at; i++) {
        const uint32_t day = lines->at[i]->day;
        if (!lines->at[i]->is_missed ||
            !pages_counts_absences(source, lines->at[i]->enrolment->opened)) {
            continue;
        }
        if (missed == NULL || missed->day != day) {
            missed = source_new(source, &zhurnal__v1__missed_day__descriptor);
            if (!SOURCE_ADD(source, reply, missed_days, missed)) {
                return false;
            }
            missed->day = day;
            missed->absence_reason = (Zhurnal__V1__AbsenceReason)excuses_reason(source, pupil, day);
            missed->reported = excuses_is_reported(source, pupil, day, 0);
        }
        missed->lessons++;
    }
    bool ok = true;
    for (size_t i = 0; ok && i < reply->n_missed_days; i++) {
        ok = read_hours(source, lines, reply, reply->missed_days[i]);
    }
    return ok;
}
