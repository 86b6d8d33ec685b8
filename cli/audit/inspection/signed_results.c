#include "cli/audit/inspection/signed_results.h"

#include "base/memory_text.h"
#include "cli/audit/inspection/lines.h"
#include "journal/model/reading.h"

#include <inttypes.h>
#include <stdlib.h>

/* ---- the register ---- */

/* The columns of the register, in the order in which the page prints them. */
static const struct {
    const char *column, *before;
    bool may_name_a_person;
} parts[] = {
    {"corrected_at", "", false},
    {"class", ", ", false},
    {"subject", ", ", false},
    {"pupil", ", ", true},
    {"what", ": ", false},
    {"lesson_day", " от ", false},
    {"before", ". Было: ", true},
    {"after", ". Стало: ", true},
    {"author", ". Кто: ", true},
    {"reason", ". Причина: ", true},
    {"remark", ". Замечание: ", false},
};

/* Returns a cell as text. A mark is stored as a number, and is formatted into `number`. */
static const char *cell_of(const struct report *report, const Zhurnal__V1__Row *row,
    const char *name, char number[WORDS_SIZE])
{
    for (size_t i = 0; i < report->column_count && i < row->n_values; i++) {
        const Zhurnal__V1__Value *value = row->values[i];
        if (strcmp(report->columns[i], name) != 0) {
            continue;
        }
        if (value->value_case == ZHURNAL__V1__VALUE__VALUE_NUMBER) {
            (void)snprintf(number, WORDS_SIZE, "%" PRId64, value->number);
            return number;
        }
        return value->value_case == ZHURNAL__V1__VALUE__VALUE_TEXT ? value->text : "";
    }
    return "";
}

static void write_row(
    const struct report *report, const Zhurnal__V1__Row *row, bool hides_names, FILE *out)
{
    char number[WORDS_SIZE];
    (void)fputs("  " DASH, out);
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        if (!hides_names || !parts[i].may_name_a_person) {
            lines_text(parts[i].before, cell_of(report, row, parts[i].column, number), out);
        }
    }
    (void)fputs(".\n", out);
}

static bool keep_rows(const struct report *report, const struct query_answer *answer,
    bool hides_names, struct buffer *lines)
{
    struct memory_text text;
    if (!memory_text_open(&text)) {
        return false;
    }
    for (size_t i = 0; i < answer->count; i++) {
        for (size_t k = 0; k < answer->parts[i].n_rows; k++) {
            write_row(report, answer->parts[i].rows[k], hides_names, text.out);
        }
    }
    const bool is_kept = memory_text_flush(&text) &&
        (text.size == 0 || buffer_append(lines, text.text, text.size) == STATUS_OK);
    free(memory_text_close(&text));
    return is_kept;
}

void signed_results_find(const struct against *against, struct rebuilt_tables tables,
    bool hides_names, struct inspected_school *school)
{
    struct report report;
    struct arena arena;
    struct query_answer answer;
    struct error err = {.text = "out of memory"};
    const uint64_t index = against_index_of(against, school->school, school->listed.size);
    const struct query query = {
        .report = &report, .arguments = {0, READING_LAST_DAY, (int64_t)index}};
    arena_init(&arena, READING_ARENA_LIMIT);
    if (catalogue_find("corrections", &report)) {
        report.parameters[report.parameter_count++] =
            (struct report_parameter){.name = "signed_after"};
        school->has_changes =
            rebuild_run_report(tables, &query, &arena, &answer, &err) == STATUS_OK &&
            keep_rows(&report, &answer, hides_names, &school->changes);
    }
    if (!school->has_changes) {
        say("warning: the changes of signed results in school %" PRIu64 " are not listed: %s",
            school->school, err.text);
    }
    arena_reset(&arena);
}

/* ---- the page ---- */

static void write_since(const struct inspection *in, int64_t since_s, FILE *out)
{
    char time[LOCAL_TIME_SIZE];
    if (since_s == 0) {
        (void)fputs("за всё время", out);
    } else {
        (void)fprintf(out, "после проверки от %s", lines_time(in, since_s, time));
    }
}

/* Shows the newest changes, because they matter most at an inspector's first visit. */
static bool write_school(
    const struct inspection *in, const struct inspected_school *school, size_t most, FILE *out)
{
    struct bytes rest = buffer_bytes(&school->changes);
    const size_t count = lines_count(rest);
    lines_begin_school(in, school->school, out);
    (void)fputs(", ", out);
    write_since(in, school->listed.time, out);
    (void)fprintf(out, ": изменений %zu. Их время указано по часам школы.%s\n", count,
        count > most ? " Вот последние:" : "");
    for (size_t left = count; left > 0; left--) {
        const struct bytes line = lines_take(&rest);
        if (left <= most) {
            (void)fprintf(out, "%.*s\n", (int)line.size, (const char *)line.data);
        }
    }
    return lines_more(in, count, most, out);
}

bool signed_results_write(const struct inspection *inspection, size_t most, FILE *out)
{
    size_t listed = 0, without = 0, unknown = 0;
    int64_t since_s = 0;
    bool has_more = false, was_recovered = false;
    (void)fputs("\nЧТО ИЗМЕНИЛИ ПОСЛЕ ПОДПИСИ\n", out);
    for (size_t i = 0; i < inspection->school_count; i++) {
        const struct inspected_school *school = &inspection->schools[i];
        was_recovered |= school->has_changes && school->has_recoveries &&
            school->listed.epoch != school->shown.checkpoint.epoch;
        if (school->changes.size > 0) {
            listed++;
            has_more |= write_school(inspection, school, most, out);
        } else if (school->has_changes) {
            without++;
            since_s = school->listed.time > since_s ? school->listed.time : since_s;
        } else {
            unknown += school->is_verified && lines_is_listed(inspection, school->school);
        }
    }
    if (without > 0) {
        (void)fputs(listed + unknown > 0 ? DASH "В других сверенных школах они не менялись "
                                         : DASH "Подписанные результаты не менялись ",
            out);
        write_since(inspection, since_s, out);
        (void)fputs(".\n", out);
    }
    if (was_recovered) {
        lines_item(out,
            "Это сказано только об уцелевших записях: журнал восстанавливали. Если при этом "
            "пропала "
            "подпись, результаты могли выставить и подписать заново. Сравните их с бумагой.");
    }
    if (unknown > 0 || listed + without == 0) {
        lines_item(out,
            "%s: %s. Попросите у директора «Реестр исправлений», но помните, что его составляет "
            "сам сервер.",
            listed + without > 0 ? "Для части школ список не составлен" : "Список не составлен",
            inspection->is_of_whole_log ? "данные серверов не сверялись с записями"
                                        : "для этого нужен сертификат на все школы");
    }
    return has_more;
}
