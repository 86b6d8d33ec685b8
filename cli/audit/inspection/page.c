#include "cli/audit/inspection/page.h"

#include "base/memory_text.h"
#include "cli/audit/inspection/coverage.h"
#include "cli/audit/inspection/dates.h"
#include "cli/audit/inspection/found.h"
#include "cli/audit/inspection/lines.h"
#include "cli/audit/inspection/past.h"
#include "cli/audit/inspection/sheet_lines.h"
#include "cli/audit/inspection/signed_results.h"
#include "cli/common/text.h"

#include <inttypes.h>
#include <stdlib.h>

enum { FINDINGS_SHOWN = 10, ITEMS_SHOWN = 10 };

#define TELL_THE_FOUNDER                                                                                                                                              \
    "Сообщите директору и учредителю. Потребуйте сохранить все резервные копии и ничего не " \
    "чинить на серверах, пока их не осмотрит специалист. Сохраните свою папку: это "                   \
    "доказательство."

/* Each conclusion's texts. Later audit pages quote `sentence` up to its first colon or comma. */
static const struct {
    const char *sentence, *advice;
} conclusions[CONCLUSIONS] = {
    [CONCLUSION_SAME] = {"Расхождений нет: все записи, которые видела последняя успешная проверка, "
                         "на месте и не изменились.",
        "Приложите эту страницу к акту. В следующий раз запустите ту же команду с той же папкой."},
    [CONCLUSION_FIRST] = {"Сегодня расхождений нет, но в этой папке нет отпечатков от прошлых "
                          "проверок: не доказано, что журнал не переписали раньше.",
        "Если вы уже проверяли этот журнал с другой папкой, повторите команду с прежней папкой. "
        "Иначе приложите эту страницу к акту. В следующий раз запустите ту же команду с той же "
        "папкой: она покажет, менялись ли записи, проверенные сегодня."},
    [CONCLUSION_INCOMPLETE] = {"Проверка неполная: расхождений не найдено, но сверить удалось не "
                               "всё.",
        "Спросите администратора о причине и повторите проверку. Если серверы сменились, возьмите "
        "у него новый файл endpoints. Если проверка снова неполная, сообщите учредителю: так можно "
        "скрывать подделку."},
    [CONCLUSION_FAILED] = {"Проверка не состоялась и ничего не доказывает.",
        "Проверьте дату на своём компьютере. Покажите эту страницу администратору и повторите "
        "проверку. Если она снова не состоится, "
        "сообщите учредителю: так можно скрывать подделку."},
    [CONCLUSION_BACKDATED] = {"ЗАПИСИ ВНЕСЕНЫ ЗАДНИМ ЧИСЛОМ: они помечены временем, когда их в "
                              "журнале ещё не было.",
        "Дату записи ставят часы серверов. Они отставали, по ошибке или намеренно. Сообщите "
        "директору и учредителю. Потребуйте объяснений у администратора, а у учителей спросите, "
        "они ли сделали эти записи. Следующие проверки не будут перечислять их снова."},
    [CONCLUSION_LOST] = {"Часть прежних записей пропала или заменена, и журнал объясняет это "
                         "восстановлением после сбоя.",
        "Сбой можно и выдумать. Узнайте у директора, был ли он и когда. Сбой уносит только "
        "последние записи: если пропали давние, сообщите учредителю. Если объяснение вас "
        "устраивает, повторите команду, добавив в конце --accept."},
    [CONCLUSION_BEHIND] = {"ЗАПИСИ ПРОПАЛИ: в журнале нет последних записей, которые в нём уже "
                           "видели, и восстановление после сбоя этого не объясняет.",
        "Повторите проверку через час. Если вывод тот же, действуйте так. " TELL_THE_FOUNDER},
    [CONCLUSION_CHANGED] = {"ЖУРНАЛ ПЕРЕПИСАН: записи, которые в нём уже видели, изменены задним "
                            "числом.",
        TELL_THE_FOUNDER},
    [CONCLUSION_WRONG_LOG] = {"ЗАПИСИ ПОДДЕЛАНЫ ИЛИ ПОВРЕЖДЕНЫ: они не сходятся со своими "
                              "отпечатками или на разных серверах разные.",
        "Повторите проверку. Если вывод тот же, действуйте так. " TELL_THE_FOUNDER},
    [CONCLUSION_WRONG_VIEWS] = {"ДАННЫЕ ПОДМЕНЕНЫ: серверы хранят и показывают не то, что следует "
                                "из записей журнала.",
        TELL_THE_FOUNDER},
};

/* ---- the head ---- */

static const char *sentence_of(const struct inspection *in)
{
    if (in->conclusion == CONCLUSION_SAME && !past_has_a_school(in)) {
        return "Расхождений нет: записи, сделанные до печати вашей ведомости, на месте и не "
               "изменились.";
    }
    if (in->conclusion == CONCLUSION_FIRST && sheet_lines_has_match(in)) {
        return "Сегодня расхождений нет, но ведомости у вас есть не для всех школ: не доказано, "
               "что журнал остальных не переписали раньше.";
    }
    return conclusions[in->conclusion].sentence;
}

static void write_school(const struct inspection *in, uint64_t school, FILE *out)
{
    (void)fputs("Школа     " HANG, out);
    school_names_write(&in->names, school, out);
    (void)fputc('\n', out);
}

/* A run over the whole log names each listed school, even one without entries. A run that has
 * verified no school names the schools that it should have verified. */
static void write_head(const struct inspection *in, bool has_verified, FILE *out)
{
    char now[LOCAL_TIME_SIZE];
    const bool names_all = in->is_of_whole_log || !has_verified;
    (void)fputs("ПРОВЕРКА ЭЛЕКТРОННОГО ЖУРНАЛА\n\n", out);
    for (size_t i = 0; names_all && i < in->names.count; i++) {
        write_school(in, in->names.at[i]->school, out);
    }
    for (size_t i = 0; i < in->school_count; i++) {
        const uint64_t school = in->schools[i].school;
        if (in->schools[i].is_verified && school != 0 &&
            !(names_all && lines_is_listed(in, school))) {
            write_school(in, school, out);
        }
    }
    (void)fprintf(out, "Когда     " HANG "%s\n", lines_time(in, in->now_s, now));
    lines_text("Кто       " HANG, in->by, out);
    (void)fprintf(out, "\n\nВЫВОД\n%s\n", sentence_of(in));
}

/* ---- what earlier runs have found ---- */

void inspection_page_write_finding(const struct inspection *inspection, FILE *out)
{
    char now[LOCAL_TIME_SIZE];
    const char *sentence = conclusions[inspection->conclusion].sentence;
    (void)fprintf(out, "%s, файл %s" INSPECTION_PAGE ": «%.*s»\n",
        lines_time(inspection, inspection->now_s, now), inspection->name,
        (int)strcspn(sentence, ":,"), sentence);
}

/* Lists the findings of earlier runs. Weekly runs repeat a finding, so a long list is cut to its
 * first and last lines, which show when the finding began and ended. */
static void write_earlier(struct bytes findings, FILE *out)
{
    const size_t count = lines_count(findings), half = FINDINGS_SHOWN / 2;
    (void)fputs("\nЧТО НАШЛИ ПРЕЖНИЕ ПРОВЕРКИ\nРаньше проверки находили расхождения. Сегодняшний "
                "вывод их не отменяет: подделку могли убрать. Приложите к акту и эти страницы из "
                "подпапки audit.\n",
        out);
    for (size_t i = 0; i < count; i++) {
        const struct bytes line = lines_take(&findings);
        if (i < half || i + half >= count) {
            (void)fputs(DASH, out);
            text_write((const char *)line.data, line.size, out);
            (void)fputs(".\n", out);
        } else if (i == half) {
            lines_item(out,
                "Здесь пропущено проверок с расхождениями: %zu. Полный список – в текстовом "
                "файле " INSPECTION_FINDINGS " в той же подпапке.",
                count - 2 * half);
        }
    }
}

/* ---- what was compared ---- */

struct totals {
    uint64_t entries;
    size_t schools, with_past;
    size_t left_out; /* Other schools, which only earlier runs have verified. */
    int64_t first_s, last_s, accepted_s;
};

static struct totals totals_of(const struct inspection *in)
{
    struct totals all = {0};
    for (size_t i = 0; i < in->school_count; i++) {
        const struct inspected_school *school = &in->schools[i];
        if (!school->is_verified) {
            all.left_out += school->held > 0 && school->school != 0;
            continue;
        }
        all.entries += school->shown.checkpoint.size;
        all.schools++;
        all.with_past += school->held > 0;
        all.last_s = school->last_s > all.last_s ? school->last_s : all.last_s;
        all.accepted_s = school->accepted_s > all.accepted_s ? school->accepted_s : all.accepted_s;
        if (school->first_s != 0 && (all.first_s == 0 || school->first_s < all.first_s)) {
            all.first_s = school->first_s;
        }
    }
    return all;
}

static void write_present(const struct inspection *in, const struct totals *all, FILE *out)
{
    lines_item(out, "Серверы: проверено %zu из %zu.", in->heard.count, in->heard.members);
    lines_item(out, "Все записи (%" PRIu64 "): %s", all->entries,
        in->is_of_whole_log
            ? "каждая заново проверена по правилам журнала, и на проверенных "
              "серверах они одинаковы."
            : "они совпадают с отпечатками, которые подписали проверенные серверы.");
    coverage_write_compared(in, out);
}

/* Usually all schools were last verified by the same run. Each other school gets its own line. */
static void write_past(const struct inspection *in, const struct totals *all, FILE *out)
{
    char time[LOCAL_TIME_SIZE];
    uint64_t held = 0;
    for (size_t i = 0; i < in->school_count; i++) {
        const struct inspected_school *school = &in->schools[i];
        held += school->is_verified && school->last_s == all->last_s ? school->held : 0;
    }
    lines_item(out, "С проверкой от %s сверены все записи, которые она видела (%" PRIu64 ").",
        lines_time(in, all->last_s, time), held);
    for (size_t i = 0; i < in->school_count; i++) {
        const struct inspected_school *school = &in->schools[i];
        if (school->is_verified && school->held > 0 && school->last_s != all->last_s) {
            lines_begin_school(in, school->school, out);
            (void)fprintf(out, ": сверено с проверкой от %s, записей %" PRIu64 ".\n",
                lines_time(in, school->last_s, time), school->held);
        }
    }
    lines_item(out,
        "Сверено и то, что видели более ранние проверки: отпечатки хранятся в этой папке с %s.",
        lines_time(in, all->first_s, time));
    if (all->accepted_s != 0) {
        lines_item(out,
            "Исключение – записи, потерю которых проверяющий принял. Последний раз это было %s.",
            lines_time(in, all->accepted_s, time));
    }
}

static void write_without_past(const struct inspection *in, FILE *out)
{
    for (size_t i = 0; i < in->school_count; i++) {
        const struct inspected_school *school = &in->schools[i];
        if (school->is_verified && school->school != 0 && !past_knows(in, school)) {
            lines_begin_school(in, school->school, out);
            (void)fputs(": с прошлым не сверялось, прежних отпечатков нет.\n", out);
        }
    }
}

static void write_compared(const struct inspection *in, const struct totals *all, FILE *out)
{
    (void)fputs("\nЧТО СВЕРЕНО\n", out);
    write_present(in, all, out);
    if (all->with_past > 0) {
        write_past(in, all, out);
    }
    sheet_lines_compared(in, out);
    if (all->with_past > 0 || sheet_lines_has_match(in)) {
        write_without_past(in, out);
    } else if (!in->has_other_evidence) {
        lines_item(out, "С прошлым не сверялось: в этой папке нет отпечатков от прошлых проверок.");
    }
    if (in->has_other_evidence) {
        lines_item(out, "Журнал сверен и с тем, что названо в --against.");
    }
}

/* ---- what the audit cannot show ---- */

static void write_limits(const struct inspection *in, const struct totals *all, FILE *out)
{
    (void)fputs("\nЧЕГО ЭТА ПРОВЕРКА НЕ ПОКАЗЫВАЕТ\n", out);
    lines_item(out, "Меняли ли запись до того, как проверка впервые сохранила её отпечаток%s.",
        sheet_lines_has_match(in) ? " или её подтвердил код ведомости" : "");
    lines_item(out, "Верны ли даты записей в промежутке между двумя проверками.");
    if (in->current.own_s == 0) {
        lines_item(out,
            "Все ли записи есть на проверенных серверах: большинство серверов этого не "
            "подтвердило. Поэтому сегодняшняя проверка не поможет найти записи задним числом.");
    }
    if (all->left_out > 0) {
        lines_item(out,
            "Целы ли записи других школ, отпечатки которых есть в папке. Таких школ: %zu. Сегодня "
            "они не проверены, и сказанное выше к ним не относится.",
            all->left_out);
    }
    coverage_write_limits(in, out);
    lines_item(out,
        "Заслужена ли отметка и кто её на самом деле поставил. Администратор или тот, кто "
        "знает пароль учителя, может добавить запись от чужого имени.");
    lines_item(out, "Исправлений до подписи директора. Их перечисляет «Реестр исправлений».");
    lines_item(out,
        "Что видят другие люди. Изменённая программа сервера может отвечать проверяющему "
        "правду, а родителю – нет.");
}

static const char *advice_of(const struct inspection *in)
{
    if (in->conclusion != CONCLUSION_LOST || !in->is_kept) {
        return conclusions[in->conclusion].advice;
    }
    return past_word(in) == WITNESS_LOST
        ? "Вы приняли потерю. Повторите команду без --accept: она закончит проверку."
        : "Сбой можно и выдумать. Узнайте у директора, был ли он и когда. Сбой уносит только "
          "последние записи: если ведомость напечатана задолго до него, сообщите учредителю. Затем "
          "повторите команду: она закончит проверку.";
}

static void write_advice(const struct inspection *in, bool has_uncertainties, FILE *out)
{
    (void)fprintf(out, "\nЧТО ДЕЛАТЬ\n%s%s\n",
        has_uncertainties && in->conclusion <= CONCLUSION_FIRST
            ? "Сначала выясните то, что названо под заголовком «ЧТО УТОЧНИТЬ». "
            : "",
        advice_of(in));
    (void)fprintf(out,
        "%s Не давайте папку администратору: кто может её менять, может подделать и вывод.\n",
        in->is_kept ? "Отпечатки проверенных записей сохранены в папке."
                    : "Новые отпечатки записей не сохранены, прежние остались в папке.");
    if (in->has_messages) {
        (void)fprintf(out,
            "Специалисту передайте файл %s" INSPECTION_MESSAGES " из подпапки audit: в нём "
            "сообщения программы по-английски. Вам читать их не нужно.\n",
            in->name);
    }
}

/* ---- the whole ---- */

/* Writes the section «ЧТО УТОЧНИТЬ», which most pages lack. Returns false if memory runs out. */
static bool write_uncertainties(const struct inspection *in, size_t most, bool *has_more, FILE *out)
{
    struct memory_text items;
    if (!memory_text_open(&items)) {
        return false;
    }
    sheet_lines_uncertainties(in, items.out);
    *has_more |= dates_write_uncertainties(in, most, items.out);
    const bool is_whole = memory_text_flush(&items);
    if (is_whole && items.size > 0) {
        (void)fprintf(out, "\nЧТО УТОЧНИТЬ\n%s", items.text);
    }
    free(memory_text_close(&items));
    return is_whole;
}

static bool write_lines(const struct inspection *in, size_t most, bool *has_more, FILE *out)
{
    const struct totals all = totals_of(in);
    write_head(in, all.schools > 0, out);
    if (in->conclusion > CONCLUSION_FIRST) {
        *has_more |= found_write(in, most, out);
    }
    const long before_uncertainties = ftell(out);
    const bool is_whole = write_uncertainties(in, most, has_more, out);
    const bool has_uncertainties = ftell(out) > before_uncertainties;
    if (in->earlier.size > 0) {
        write_earlier(buffer_bytes(&in->earlier), out);
    }
    if (all.schools > 0 && in->conclusion != CONCLUSION_FAILED &&
        in->conclusion != CONCLUSION_WRONG_LOG) {
        if (in->has_compared || in->conclusion <= CONCLUSION_BACKDATED) {
            *has_more |= signed_results_write(in, most, out);
        }
        write_compared(in, &all, out);
        write_limits(in, &all, out);
    }
    write_advice(in, has_uncertainties, out);
    return is_whole;
}

static bool write_page(const struct inspection *in, size_t most, bool *has_more, FILE *out)
{
    struct memory_text lines;
    if (!memory_text_open(&lines)) {
        return false;
    }
    bool is_whole = write_lines(in, most, has_more, lines.out);
    is_whole = memory_text_flush(&lines) && is_whole;
    lines_wrap(lines.text, lines.size, out);
    free(memory_text_close(&lines));
    return is_whole;
}

bool inspection_page_write(const struct inspection *inspection, FILE *out, FILE *full)
{
    bool has_more = false;
    return write_page(inspection, ITEMS_SHOWN, &has_more, out) &&
        (!has_more || write_page(inspection, SIZE_MAX, &has_more, full));
}
