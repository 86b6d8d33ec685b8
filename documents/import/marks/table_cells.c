/* Shows a table of marks in the preview: pupils in rows, and days or periods in columns. */
#include "base/civil_day.h"
#include "documents/import/marks/class_tables.h"
#include "documents/import/model/cell_results.h"
#include "proto/words/fold.h"
#include "proto/words/words.h"

#include <string.h>

struct shown_mark {
    const struct shown_table *table;
    const struct listed_mark *mark;
    const struct shown_cell *cell;
};

static const char *mark_text(struct lists *l, const struct listed_mark *mark)
{
    char text[WORDS_SIZE];
    Zhurnal__V1__Mark value = ZHURNAL__V1__MARK__INIT;
    value.mark_kind = mark->kind;
    value.number = mark->number;
    return mark->reason != 0    ? words_of(WORDS_ABSENCE_REASON, mark->reason)->screen_short
        : mark->attendance != 0 ? words_of(WORDS_ATTENDANCE_CODE, mark->attendance)->screen_short
                                : job_format(l, "%s", words_mark(&value, text));
}

static const char *weight_text(struct lists *l, const struct listed_mark *mark)
{
    return mark->weight > 1 ? job_format(l, SAY(l, ", weight %u", ", вес %u"), mark->weight) : "";
}

/* Returns the mark's day or period as a text, such as «чт 30.09.2027, вес 2» or «I четверть». */
static const char *time_text(struct lists *l, const struct listed_mark *mark)
{
    char text[WORDS_SIZE];
    if (mark->day != 0) {
        return job_format(l, "%s %s%s",
            words_of(WORDS_WEEKDAY, civil_day_weekday(mark->day))->screen_short,
            job_day(l, mark->day), weight_text(l, mark));
    }
    if (mark->period.kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_UNSPECIFIED) {
        return mark->period.number != 0
            ? job_format(l, SAY(l, "period %u", "%u-й период"), mark->period.number)
            : SAY(l, "for the period", "За период");
    }
    Zhurnal__V1__PeriodDefined period = ZHURNAL__V1__PERIOD_DEFINED__INIT;
    period.period_kind = mark->period.kind;
    period.number = mark->period.number;
    return job_format(l, "%s", words_period(&period, text));
}

static const char *subject_text(struct lists *l, const struct listed_mark *mark, uint64_t subject)
{
    return subject != 0 ? holdings_subject_name(l, subject)
                        : job_format(l, "«%s»?",
                              notes_excerpt(&l->notes, mark->subject != NULL ? mark->subject : ""));
}

static const char *pupil_text(struct tables *t)
{
    struct lists *l = t->l;
    const char *written = t->row != NULL ? person_name_text(&l->notes, &t->row->name) : "";
    if (t->pupil == 0) {
        const char *above = t->table.found->facts.person;
        return job_format(l, "«%s»?", t->row == NULL && above != NULL ? above : written);
    }
    const char *name = holdings_person_name(l, t->pupil);
    name = t->class != t->table_class
        ? job_format(l, "%s, %s", name, holdings_class_name(l, t->class->class_id))
        : name;
    return strncmp(name, written, strlen(written)) == 0
        ? name
        : job_format(l, SAY(l, "%s (in the file: %s)", "%s (в файле «%s»)"), name, written);
}

struct shown_cell *table_cells_show(
    struct tables *t, const struct listed_mark *mark, uint64_t subject)
{
    enum { COLUMN_BIT = 48, TIME_BIT = 8, PERIODS = 100000000, KIND = 100 };
    struct lists *l = t->l;
    const bool is_in_row = t->table.has_subjects_in_rows;
    const uint64_t time =
        mark->day != 0 ? mark->day : PERIODS + mark->period.kind * KIND + mark->period.number;
    struct shown_line *column = shown_column(
        l, t->shown, (uint64_t)mark->place.column << COLUMN_BIT | time << TIME_BIT | mark->weight);
    struct shown_line *row = shown_row(l, t->shown,
        (t->pupil != 0 ? t->pupil : (uintptr_t)t->row) ^
            (is_in_row && mark->subject != NULL ? lookup_text(mark->subject) : 0));
    if (column->label == NULL) {
        column->label = is_in_row || mark->subject == NULL
            ? time_text(l, mark)
            : job_format(l, "%s, %s", subject_text(l, mark, subject), time_text(l, mark));
    }
    if (row->label == NULL) {
        row->label = is_in_row
            ? job_format(l, "%s, %s", pupil_text(t), subject_text(l, mark, subject))
            : pupil_text(t);
    }
    struct shown_cell *cell = shown_put(l, row, column, mark_text(l, mark));
    cell->place = mark->place;
    if (job_answer(l, "view") != NULL) {
        struct shown_mark *shown = job_array(l, 1, sizeof *shown);
        *shown = (struct shown_mark){t->shown, mark, cell};
        lookup_add(l, &t->m->lookup, LOOKUP_KEY(OLD_SHOWN, 0, 0), shown);
    }
    return cell;
}

static void name_lesson(struct lists *l, const struct old_lesson *lesson)
{
    for (const struct old_item *old = lesson->first; old != NULL; old = old->next) {
        if (old->shown != NULL && !old->shown->is_left_out) {
            old->shown->text = job_format(
                l, SAY(l, "%s, lesson %u", "%s, %u-й урок"), old->shown->text, lesson->slot);
        }
    }
}

/* A value that is recorded exactly as it is written gets no line below its cell. */
void table_cells_draw(struct old_marks *m)
{
    struct lists *l = m->l;
    char written[FOLD_SIZE];
    char read[FOLD_SIZE];
    for (const struct old_lesson *lesson = m->lessons; lesson != NULL; lesson = lesson->next) {
        if (lesson->may_be_double) {
            name_lesson(l, lesson);
        }
    }
    LOOKUP_EACH (at, lookup_all(&m->lookup, LOOKUP_KEY(OLD_SHOWN, 0, 0))) {
        const struct shown_mark *shown = at->thing;
        const struct listed_mark *mark = shown->mark;
        const char *text = shown->cell->text;
        const bool differs = strcmp(fold_name(mark->text, written), fold_name(text, read)) != 0;
        if (shown->cell->is_left_out) {
            text = differs ? job_format(l, SAY(l, "%s (left out)", "%s (не запишем)"), text)
                           : SAY(l, "left out", "не запишем");
            cell_results_add(l, shown->table, mark->place, text);
        } else if (differs) {
            cell_results_add(l, shown->table, mark->place,
                job_format(l, "%s%s", text, mark->attendance == 0 ? weight_text(l, mark) : ""));
        }
    }
}
