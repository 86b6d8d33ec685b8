/* On the page, «Запись журнала №» is always an index of the log, as in receipts and reports. The
 * position of an entry among the entries of its school is written like «13-я по счёту». */
#include "cli/audit/inspection/found.h"

#include "base/time_units.h"
#include "cli/audit/compare/stored.h"
#include "cli/audit/inspection/dates.h"
#include "cli/audit/inspection/entry_lines.h"
#include "cli/audit/inspection/lines.h"
#include "cli/audit/inspection/sheet_lines.h"
#include "journal/entry/entry.h"

#include <inttypes.h>

enum { DIFFERENCES_SHOWN = 10 };

/* ---- an entry that has changed ---- */

static void write_entry(
    const struct inspection *in, const struct inspected_school *school, FILE *out)
{
    char time[LOCAL_TIME_SIZE];
    struct entry_lines lines = {.inspection = in};
    const struct bytes payload = buffer_bytes(&school->payload);
    (void)fprintf(out,
        " " HANG "Теперь на её месте стоит запись журнала № %" PRIu64 ", помеченная %s:\n",
        school->index, lines_time(in, entry_recorded_at(payload) / MS_IN_S, time));
    entry_lines_write(&lines, payload, out);
    entry_lines_close(&lines);
}

static void write_other_past(
    const struct inspection *in, const struct inspected_school *school, FILE *out)
{
    static const char *const words[] = {[WITNESS_BEHIND] = "не найдена на проверенных серверах",
        [WITNESS_LOST] = "пропала или заменена при восстановлении",
        [WITNESS_CHANGED] = "изменена"};
    char seen[LOCAL_TIME_SIZE];
    lines_begin_school(in, school->school, out);
    (void)fprintf(out,
        ": %" PRIu64 "-я по счёту из %" PRIu64 " прежних записей %s. Впервые её видела проверка от "
        "%s. Записи до неё не изменились, а записи после неё не подтверждены.\n",
        school->entry, school->held, words[school->word], lines_time(in, school->seen_s, seen));
    if (school->index != 0) {
        write_entry(in, school, out);
    }
    (void)fputs(" " HANG "Что было в записи раньше, неизвестно: в папке есть только её отпечаток. "
                "Она могла быть о ком угодно. Прежнюю запись покажет резервная копия тех дней.\n",
        out);
}

/* ---- a log that is wrong in itself ---- */

static void write_copy(const struct inspection *in, const char *name, FILE *out)
{
    bool is_node = false;
    for (size_t i = 0; i < in->endpoint_count; i++) {
        is_node |= strcmp(in->endpoints[i].endpoint, name) == 0;
    }
    lines_text(is_node ? " на сервере " : " в копии ", name, out);
}

static void write_wrong_record(const struct inspection *in, FILE *out)
{
    const struct wrong_record *wrong = &in->wrong;
    if (wrong->copy == NULL) {
        return;
    }
    if (wrong->index != 0) {
        (void)fprintf(out, DASH "Запись журнала № %" PRIu64, wrong->index);
    } else {
        (void)fputs(DASH "Одна из записей", out);
    }
    write_copy(in, wrong->copy, out);
    if (wrong->other != NULL) {
        (void)fputs(" не такая, как", out);
        write_copy(in, wrong->other, out);
        (void)fputs(". Какая из них верна, выяснит специалист.\n", out);
    } else {
        (void)fputs(" подделана или повреждена.\n", out);
    }
}

/* ---- what the nodes serve ---- */

static const char *endpoint_of(const struct inspection *in, const struct compared_node *node)
{
    for (size_t i = 0; i < in->endpoint_count; i++) {
        if (in->endpoints[i].node == node->node) {
            return in->endpoints[i].endpoint;
        }
    }
    return "не из вашего списка";
}

static void write_nodes(const struct inspection *in, uint32_t nodes, FILE *out)
{
    const struct comparison_outcome *outcome = &in->comparison;
    const size_t count = (size_t)__builtin_popcount(nodes);
    const char *before = count == 1 ? "На сервере " : "На серверах ";
    if (count > 1 && count == outcome->node_count) {
        (void)fputs("На всех проверенных серверах", out);
        return;
    }
    for (size_t i = 0; i < outcome->node_count; i++) {
        if ((nodes >> i & 1) != 0) {
            lines_text(before, endpoint_of(in, &outcome->nodes[i]), out);
            before = ", ";
        }
    }
}

/* Describes a difference. Only marks are quoted, as other values mean nothing to an inspector. The
 * report of `verify` has those. */
static void write_values(const struct difference *d, FILE *out)
{
    const bool is_mark = difference_is_of_mark(d);
    const bool is_missing = d->served.kind == CELL_NOTHING;
    const bool is_added = d->rebuilt.kind == CELL_NOTHING;
    if (d->shown_in == SHOWN_IN_REPORT || d->shown_in == SHOWN_IN_SHEET) {
        (void)fputs(" в таблицах для отчётов", out);
    }
    if (is_mark && d->served.kind == CELL_PLAIN) {
        lines_text(" стоит ", d->served.text, out);
    } else {
        (void)fputs(is_missing ? " этого нет" : is_added ? " это есть" : " хранится одно", out);
    }
    (void)fputs(
        is_added ? ", а по записям этого быть не должно" : ", а по записям должно быть", out);
    if (is_mark && d->rebuilt.kind == CELL_PLAIN) {
        lines_text(" ", d->rebuilt.text, out);
    } else if (!is_missing && !is_added) {
        (void)fputs(" другое", out);
    }
}

static void write_difference(const struct inspection *in, const struct difference *d, FILE *out)
{
    char day[WORDS_SIZE];
    const struct cell_place *place = &d->place;
    lines_begin_school(in, place->school, out);
    lines_text(", класс ", d->class_name, out);
    lines_text(", ", d->subject_name, out);
    lines_text(", ", d->period_name, out);
    lines_text(", ", place->day != 0 && place->period == 0 ? words_date(place->day, day) : "", out);
    entry_lines_write_person(", ", d->pupil_name, place->pupil, out);
    (void)fprintf(out, ". %s", entry_lines_event_name(place->event_kind));
    const char *topic = place->event_kind == 0 ? stored_name_views_table(place->table) : NULL;
    if (topic != NULL) {
        (void)fprintf(out, " (%s)", topic);
    }
    if (place->entry != 0) {
        (void)fprintf(out, ", запись журнала № %" PRIu64, place->entry);
    }
    (void)fputs(". ", out);
    write_nodes(in, d->nodes, out);
    write_values(d, out);
    (void)fputs(".\n", out);
}

static void write_comparison(const struct inspection *in, FILE *out)
{
    const struct comparison_outcome *outcome = &in->comparison;
    const struct difference *all = (const void *)outcome->differences.bytes;
    const size_t count = outcome->differences.size / sizeof *all;
    for (size_t i = 0; i < count && i < DIFFERENCES_SHOWN; i++) {
        write_difference(in, &all[i], out);
    }
    if (count > 0) {
        lines_item(out,
            "Расхождений может быть больше, чем здесь названо. Подробный список для специалиста – "
            "в файле %s" INSPECTION_REPORT ".",
            in->name);
    }
    for (size_t i = 0; i < outcome->node_count; i++) {
        const struct compared_node *node = &outcome->nodes[i];
        if (!compared_node_is_complete(node)) {
            lines_text(DASH "Данные сервера ", endpoint_of(in, node), out);
            (void)fprintf(out, " сверены с записями не полностью%s.\n",
                node->uncompared[UNCOMPARED_RELEASE].holds ? ": на нём другая версия программы"
                                                           : "");
        }
    }
}

/* ---- the whole ---- */

bool found_write(const struct inspection *inspection, size_t most, FILE *out)
{
    (void)fputs("\nЧТО НАЙДЕНО\n", out);
    const long begin = ftell(out);
    for (size_t i = 0; i < inspection->school_count; i++) {
        if (inspection->schools[i].word != WITNESS_SAME) {
            write_other_past(inspection, &inspection->schools[i], out);
        }
    }
    sheet_lines_found(inspection, out);
    const bool has_more = dates_write_found(inspection, most, out);
    if (inspection->other_word != WITNESS_SAME) {
        lines_item(out, "Журнал не совпадает с тем, что названо в --against.");
    }
    write_wrong_record(inspection, out);
    write_comparison(inspection, out);
    for (size_t i = 0; i < inspection->endpoint_count; i++) {
        if (inspection->endpoints[i].node == 0) {
            lines_text(DASH "Сервер ", inspection->endpoints[i].endpoint, out);
            (void)fputs(" не ответил и не проверен.\n", out);
        }
    }
    if (inspection->heard.count + inspection->silent_count < inspection->heard.members) {
        lines_item(out, "В списке адресов есть не все серверы журнала.");
    }
    if (inspection->has_other_cluster) {
        lines_item(out,
            "Отпечатки в вашей папке сняты с другого журнала. Если вы проверяли с ней эти же "
            "школы, "
            "журнал заменили целиком: сообщите учредителю и сохраните папку.");
    }
    if (inspection->cannot_keep) {
        lines_item(out, "Сохранить отпечатки в папке не удалось.");
    }
    if (ftell(out) == begin) {
        lines_item(out, "Что именно случилось, скажет специалист по сообщениям программы.");
    }
    return has_more;
}
