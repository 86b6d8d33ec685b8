#include "cli/audit/inspection/sheet_lines.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "cli/audit/inspection/lines.h"
#include "cli/audit/inspection/sheets.h"
#include "proto/words/words.h"

#include <inttypes.h>

bool sheet_lines_has_match(const struct inspection *inspection)
{
    bool found = false;
    for (size_t i = 0; i < inspection->sheet_count && !found; i++) {
        found = sheets_is_same(&inspection->sheets[i]);
    }
    return found;
}

/* Returns the school's previous (step -1) or next (step 1) printout that agrees with the journal,
 * or NULL. The printouts are sorted by school and size. */
static const struct inspected_sheet *next_match(const struct inspection *in, size_t from, int step)
{
    const uint64_t school = in->sheets[from].checkpoint.school;
    for (size_t i = from + (size_t)step;
         i < in->sheet_count && in->sheets[i].checkpoint.school == school; i += (size_t)step) {
        if (sheets_is_same(&in->sheets[i])) {
            return &in->sheets[i];
        }
    }
    return NULL;
}

/* Whether the printout has entries from after its day of receipt, plus one day for time zones. */
static bool is_newer_than_its_day(const struct inspected_sheet *sheet)
{
    return sheet->last_s / S_IN_DAY > civil_day_number(sheet->received_day) + 1;
}

/* Of a school's matching printouts, lists the new ones and the largest, which covers the rest. */
void sheet_lines_compared(const struct inspection *inspection, FILE *out)
{
    char day[WORDS_SIZE];
    char time[LOCAL_TIME_SIZE];
    for (size_t i = 0; i < inspection->sheet_count; i++) {
        const struct inspected_sheet *sheet = &inspection->sheets[i];
        if (!sheets_is_same(sheet) || (!sheet->is_new && next_match(inspection, i, 1) != NULL)) {
            continue;
        }
        lines_begin_school(inspection, sheet->checkpoint.school, out);
        (void)fputs(": журнал совпадает с ведомостью, ", out);
        if (is_newer_than_its_day(sheet)) {
            (void)fputs("день получения которой нужно уточнить.", out);
        } else {
            (void)fprintf(out, "полученной %s.", words_date(sheet->received_day, day));
        }
        (void)fprintf(out, " Подтверждены записи школы с первой по %" PRIu64 "-ю, сделанную %s.",
            sheet->checkpoint.size, lines_time(inspection, sheet->last_s, time));
        if (!sheet->is_new) {
            (void)fprintf(out, " Её добавили при проверке от %s.",
                lines_time(inspection, sheet->added_s, time));
        }
        (void)fputc('\n', out);
    }
}

static void write_changed(const struct inspection *in, size_t i, FILE *out)
{
    char day[WORDS_SIZE];
    char time[LOCAL_TIME_SIZE];
    const struct inspected_sheet *sheet = &in->sheets[i];
    const struct inspected_sheet *before = next_match(in, i, -1);
    (void)fprintf(out,
        "Изменена хотя бы одна запись из тех, которые подтверждает её код: это записи с %" PRIu64
        "-й по %" PRIu64 "-ю, по %s.",
        before != NULL ? before->checkpoint.size + 1 : 1, sheet->checkpoint.size,
        lines_time(in, sheet->last_s, time));
    (void)fputs(" Какая именно, по коду не узнать: сравните с журналом распечатки и резервную "
                "копию тех дней.",
        out);
    if (before != NULL) {
        (void)fprintf(out, " Более ранние записи подтверждает ведомость, полученная %s.",
            words_date(before->received_day, day));
    }
    (void)fputc('\n', out);
}

void sheet_lines_found(const struct inspection *inspection, FILE *out)
{
    char day[WORDS_SIZE];
    for (size_t i = 0; i < inspection->sheet_count; i++) {
        const struct inspected_sheet *sheet = &inspection->sheets[i];
        if (sheet->word == WITNESS_SAME) {
            continue;
        }
        lines_begin_school(inspection, sheet->checkpoint.school, out);
        (void)fprintf(out, ": журнал расходится с ведомостью, полученной %s. ",
            words_date(sheet->received_day, day));
        if (sheet->word == WITNESS_CHANGED) {
            write_changed(inspection, i, out);
        } else if (sheet->word == WITNESS_BEHIND) {
            (void)fprintf(out,
                "Когда её печатали, записей было %" PRIu64 ", а теперь их %" PRIu64 ".\n",
                sheet->checkpoint.size, sheet->shown_size);
        } else {
            (void)fputs("После её печати журнал восстанавливали, и часть записей, сделанных до "
                        "печати, пропала. Поэтому по этой ведомости больше ничего нельзя "
                        "проверить. Следующие проверки её сверять не будут.\n",
                out);
        }
    }
}

void sheet_lines_uncertainties(const struct inspection *inspection, FILE *out)
{
    char day[WORDS_SIZE];
    char time[LOCAL_TIME_SIZE];
    for (size_t i = 0; i < inspection->sheet_count; i++) {
        const struct inspected_sheet *sheet = &inspection->sheets[i];
        (void)words_date(sheet->received_day, day);
        if (sheets_is_same(sheet) && is_newer_than_its_day(sheet)) {
            lines_item(out,
                "Ведомость, полученная %s, напечатана позже этого дня: её код подтверждает запись "
                "от %s. Проверьте день и добавьте её заново. Если день верен, спросите "
                "администратора, спешили ли часы серверов.",
                day, lines_time(inspection, sheet->last_s, time));
        } else if (sheet->is_new && sheet->was_cut) {
            lines_item(out,
                "Ведомость, полученная %s, не сверялась: её записи пропали при восстановлении "
                "журнала. Об этом уже сообщила одна из прежних проверок.",
                day);
        } else if (sheet->is_new && !sheet->is_compared) {
            lines_item(out,
                "Ведомость, полученная %s, не сверена и не сохранена: её школа (%" PRIu64
                ") сегодня не проверена.",
                day, sheet->checkpoint.school);
        }
    }
}
