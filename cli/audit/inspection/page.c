#include "cli/audit/inspection/page.h"

#include "cli/common/text.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>

enum { WIDTH = 80, ITEM_HANG = 2, LABEL_HANG = 11, SCHOOL_SIZE = 1024 };

#define TELL_THE_FOUNDER                                                                                                                                              \
    "Сообщите директору и учредителю. Потребуйте сохранить все резервные копии и ничего не " \
    "чинить на серверах, пока их не осмотрит специалист. Сохраните свою папку: это "                   \
    "доказательство."

static const struct {
    const char *sentence, *advice;
} conclusions[CONCLUSIONS] = {
    [CONCLUSION_SAME] = {"Расхождений нет: все записи, которые видела прошлая проверка, на месте и "
                         "не изменились.",
        "Приложите эту страницу к акту. В следующий раз запустите ту же команду с той же папкой."},
    [CONCLUSION_FIRST] = {"Сегодня расхождений нет, но это первая проверка: не доказано, что "
                          "журнал не переписали раньше.",
        "Приложите эту страницу к акту. В следующий раз запустите ту же команду с той же папкой: "
        "тогда она покажет, менялись ли записи, проверенные сегодня."},
    [CONCLUSION_INCOMPLETE] = {"Проверка неполная: расхождений не найдено, но сверить удалось не "
                               "всё.",
        "Спросите администратора о причине и повторите проверку. Если серверы сменились, возьмите "
        "у него новый файл endpoints. Если проверка снова неполная, сообщите учредителю: так можно "
        "скрывать подделку."},
    [CONCLUSION_FAILED] = {"Проверка не состоялась и ничего не доказывает.",
        "Покажите эту страницу администратору и повторите проверку. Если она снова не состоится, "
        "сообщите учредителю: так можно скрывать подделку."},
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

/* ---- lines ---- */

static void wrap(FILE *out, size_t hang, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
static void wrap(FILE *out, size_t hang, const char *format, ...)
{
    char *text = NULL;
    va_list arguments;
    va_start(arguments, format);
    const int size = vasprintf(&text, format, arguments);
    va_end(arguments);
    if (size < 0) {
        abort(); /* A page that lacks a line would mislead. */
    }
    text_wrap(text, (size_t)size, hang, WIDTH, out);
    free(text);
}

#define ITEM(out, ...) wrap(out, ITEM_HANG, "– " __VA_ARGS__)

static void wrap_lines(const char *lines, FILE *out)
{
    while (*lines != '\0') {
        const size_t size = strcspn(lines, "\n");
        text_wrap(lines, size, ITEM_HANG, WIDTH, out);
        lines += size + (lines[size] == '\n');
    }
}

static void heading(FILE *out, const char *title)
{
    (void)fprintf(out, "\n%s\n", title);
}

static const char *name_of(const struct inspection *in, uint64_t school, char text[SCHOOL_SIZE])
{
    text[0] = text[SCHOOL_SIZE - 1] = '\0';
    FILE *out = fmemopen(text, SCHOOL_SIZE - 1, "w");
    if (out != NULL) {
        school_names_write(&in->names, school, out);
        (void)fclose(out);
    }
    return text;
}

/* "Школа «Лицей» (77)" */
static const char *whose(const struct inspection *in, uint64_t school, char text[2 * SCHOOL_SIZE])
{
    char name[SCHOOL_SIZE];
    if (school == 0) {
        return "Служебные записи серверов";
    }
    (void)snprintf(text, 2 * (size_t)SCHOOL_SIZE, "Школа %s", name_of(in, school, name));
    return text;
}

static const char *when(const struct inspection *in, int64_t time_s, char text[LOCAL_TIME_SIZE])
{
    return time_s != 0 ? school_names_time(&in->names, time_s, text) : "(дата не сохранилась)";
}

/* ---- the head ---- */

static bool is_listed(const struct inspection *in, uint64_t school)
{
    for (size_t i = 0; i < in->names.count; i++) {
        if (in->names.at[i]->school == school) {
            return true;
        }
    }
    return false;
}

/* The whole log covers each listed school, also one without entries. A run that has verified no
 * school names those that it was meant for. */
static void write_head(const struct inspection *in, bool has_verified, FILE *out)
{
    char name[SCHOOL_SIZE];
    char now[LOCAL_TIME_SIZE];
    const bool names_all = in->is_of_whole_log || !has_verified;
    (void)fputs("ПРОВЕРКА ЭЛЕКТРОННОГО ЖУРНАЛА\n\n", out);
    for (size_t i = 0; names_all && i < in->names.count; i++) {
        wrap(out, LABEL_HANG, "Школа      %s", name_of(in, in->names.at[i]->school, name));
    }
    for (size_t i = 0; i < in->school_count; i++) {
        const uint64_t school = in->schools[i].school;
        if (in->schools[i].is_verified && school != 0 && !(names_all && is_listed(in, school))) {
            wrap(out, LABEL_HANG, "Школа      %s", name_of(in, school, name));
        }
    }
    wrap(out, LABEL_HANG, "Когда      %s", when(in, in->now_s, now));
    wrap(out, LABEL_HANG, "Кто        %s", in->by);
    heading(out, "ВЫВОД");
    wrap(out, 0, "%s", conclusions[in->conclusion].sentence);
}

/* ---- what was found ---- */

static void write_difference(
    const struct inspection *in, const struct inspected_school *school, FILE *out)
{
    static const char *const words[] = {[WITNESS_BEHIND] = "не найдена на проверенных серверах",
        [WITNESS_LOST] = "пропала или заменена при восстановлении",
        [WITNESS_CHANGED] = "изменена"};
    char name[2 * SCHOOL_SIZE];
    char seen[LOCAL_TIME_SIZE];
    ITEM(out,
        "%s: запись № %" PRIu64 " из %" PRIu64 " прежних %s. Впервые её видела проверка от %s. "
        "Записи до неё не изменились, а записи после неё не подтверждены.",
        whose(in, school->school, name), school->entry, school->held, words[school->word],
        when(in, school->seen_s, seen));
}

static void write_found(const struct inspection *in, FILE *out)
{
    heading(out, "ЧТО НАЙДЕНО");
    for (size_t i = 0; i < in->school_count; i++) {
        if (in->schools[i].word != WITNESS_SAME) {
            write_difference(in, &in->schools[i], out);
        }
    }
    if (in->other_word != WITNESS_SAME) {
        ITEM(out, "Журнал не совпадает с тем, что названо в --against.");
    }
    for (size_t i = 0; i < in->silent_count; i++) {
        ITEM(out, "Сервер %s не ответил и не проверен.", in->silent[i]);
    }
    if (in->heard + in->silent_count < in->members) {
        ITEM(out, "В списке адресов есть не все серверы журнала.");
    }
    if (in->cannot_keep) {
        ITEM(out, "Сохранить отпечатки в папке не удалось.");
    }
    if (in->comparison != NULL) {
        wrap_lines(in->comparison, out);
    }
    if (in->messages[0] != '\0') {
        ITEM(out, "Подробности – в конце страницы, в сообщениях программы.");
    }
}

/* ---- what was compared ---- */

/* Of the verified schools. */
struct totals {
    uint64_t entries;
    size_t schools, with_past;
    int64_t first_s, last_s, accepted_s;
    bool was_recovered;
};

static struct totals totals_of(const struct inspection *in)
{
    struct totals all = {0};
    for (size_t i = 0; i < in->school_count; i++) {
        const struct inspected_school *school = &in->schools[i];
        if (!school->is_verified) {
            continue;
        }
        all.entries += school->shown.checkpoint.size;
        all.schools++;
        all.with_past += school->held > 0;
        all.was_recovered |= school->was_recovered;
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
    ITEM(out, "Серверы: проверено %zu из %zu.", in->heard, in->members);
    ITEM(out, "Все записи (%" PRIu64 "): %s", all->entries,
        in->is_of_whole_log
            ? "каждая заново проверена по правилам журнала, и на проверенных "
              "серверах они одинаковы."
            : "они совпадают с отпечатками, которые подписали проверенные серверы.");
    if (in->has_compared_all) {
        ITEM(out,
            "С записями сверены все данные школы, которые хранят серверы, и таблицы итоговых "
            "отметок для отчётов.");
    }
}

/* Mostly all schools have one last run. The others get a line each. */
static void write_past(const struct inspection *in, const struct totals *all, FILE *out)
{
    char name[2 * SCHOOL_SIZE];
    char time[LOCAL_TIME_SIZE];
    uint64_t held = 0;
    for (size_t i = 0; i < in->school_count; i++) {
        const struct inspected_school *school = &in->schools[i];
        held += school->is_verified && school->last_s == all->last_s ? school->held : 0;
    }
    ITEM(out, "С прошлой проверкой от %s сверены все записи, которые она видела (%" PRIu64 ").",
        when(in, all->last_s, time), held);
    for (size_t i = 0; i < in->school_count; i++) {
        const struct inspected_school *school = &in->schools[i];
        if (school->is_verified && school->held == 0) {
            ITEM(out, "%s: первая проверка, с прошлым не сверялось.",
                whose(in, school->school, name));
        } else if (school->is_verified && school->last_s != all->last_s) {
            ITEM(out, "%s: сверено с проверкой от %s, записей %" PRIu64 ".",
                whose(in, school->school, name), when(in, school->last_s, time), school->held);
        }
    }
    ITEM(out, "Каждая проверка сверяет и всё, что сохранили прежние. Первая была %s.",
        when(in, all->first_s, time));
    if (all->accepted_s != 0) {
        ITEM(out,
            "Исключение – записи, потерю которых проверяющий принял. Последний раз это было %s.",
            when(in, all->accepted_s, time));
    }
}

static void write_compared(const struct inspection *in, const struct totals *all, FILE *out)
{
    heading(out, "ЧТО СВЕРЕНО");
    write_present(in, all, out);
    if (all->with_past > 0) {
        write_past(in, all, out);
    } else if (in->has_other_evidence) {
        ITEM(out, "Прошлых проверок в этой папке нет.");
    } else {
        ITEM(out, "С прошлым не сверялось: прошлых проверок в этой папке нет.");
    }
    if (in->has_other_evidence) {
        ITEM(out, "Журнал сверен и с тем, что названо в --against.");
    }
}

/* ---- what it cannot show ---- */

static void write_limits(const struct inspection *in, const struct totals *all, FILE *out)
{
    heading(out, "ЧЕГО ЭТА ПРОВЕРКА НЕ ПОКАЗЫВАЕТ");
    ITEM(out, "Меняли ли запись до того, как проверка впервые сохранила её отпечаток.");
    if (all->was_recovered) {
        ITEM(out,
            "Что пропало из записей, сделанных после прошлой проверки: с тех пор журнал "
            "восстанавливали после сбоя.");
    }
    if (!in->is_of_whole_log) {
        ITEM(out,
            "Соблюдены ли правила журнала и следуют ли из записей страницы, дневники и "
            "отчёты. Это видит только проверяющий всех школ.");
    } else if (!in->has_compared_all) {
        ITEM(out, "Всё ли на страницах, в дневниках и отчётах следует из записей: эта сверка %s.",
            in->comparison != NULL ? "прошла не полностью" : "не проводилась");
    }
    ITEM(out,
        "Заслужена ли отметка и кто её на самом деле поставил. Администратор или тот, кто "
        "знает пароль учителя, может добавить запись от чужого имени.");
    ITEM(out,
        "Были ли исправления. Исправление – это новая запись, а прежняя остаётся. Их "
        "перечисляет отчёт об исправлениях.");
    ITEM(out,
        "Что видят другие люди. Изменённая программа сервера может отвечать проверяющему "
        "правду, а родителю – нет.");
}

static void write_advice(const struct inspection *in, FILE *out)
{
    heading(out, "ЧТО ДЕЛАТЬ");
    if (in->conclusion == CONCLUSION_LOST && in->is_kept) {
        wrap(out, 0, "Вы приняли потерю. Повторите команду без --accept: она закончит проверку.");
    } else {
        wrap(out, 0, "%s", conclusions[in->conclusion].advice);
    }
    wrap(out, 0,
        "%s Не давайте папку администратору: кто может её менять, может подделать и вывод.",
        in->is_kept ? "Отпечатки проверенных записей сохранены в папке."
                    : "Новые отпечатки записей не сохранены, прежние остались в папке.");
}

void inspection_page_write(const struct inspection *inspection, FILE *out)
{
    const struct totals all = totals_of(inspection);
    write_head(inspection, all.schools > 0, out);
    if (inspection->conclusion > CONCLUSION_FIRST) {
        write_found(inspection, out);
    }
    if (all.schools > 0 && inspection->conclusion != CONCLUSION_FAILED &&
        inspection->conclusion != CONCLUSION_WRONG_LOG) {
        write_compared(inspection, &all, out);
        write_limits(inspection, &all, out);
    }
    write_advice(inspection, out);
    if (inspection->messages[0] != '\0') {
        heading(out, "СООБЩЕНИЯ ПРОГРАММЫ, ДЛЯ СПЕЦИАЛИСТА");
        wrap_lines(inspection->messages, out);
    }
}
