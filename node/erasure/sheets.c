#include "node/erasure/sheets.h"

#include "base/hex.h"
#include "base/uuid.h"
#include "base/zone_text.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    SHEETS = 2,
    ROWS_MAX = 16,
    LINES_MAX = ERASURE_MEMBERS_MAX + COPIES_MAX,
    SIGNERS = 2,
    DATE_SIZE = sizeof "17.12.2026" - 1,
};

static const char *const CATEGORIES[] = {
    [ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NAME] = "фамилия, имя, отчество, дата рождения",
    [ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_CONTACT] = "контактные данные и данные для входа",
    [ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE] =
        "комментарии, сообщения, сведения о документах и причинах",
};

static const char *const REASONS[] = {
    [ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_WITHDRAWN] =
        "отзыв согласия на обработку (часть 5 статьи 21 Федерального закона № 152-ФЗ)",
    [ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_EXPIRED] =
        ("достижение цели обработки или истечение срока хранения (часть 4 статьи 21 Федерального "
         "закона № 152-ФЗ)"),
    [ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_UNLAWFUL] =
        "неправомерная обработка (часть 3 статьи 21 Федерального закона № 152-ФЗ)",
};

static const char *const OBSTACLES[] = {
    [ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_SILENT] = "не отвечает",
    [ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_OLD_VERSION] = "программа не обновлена",
    [ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_LOG] = "журнал ещё не очищен",
    [ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_OWN_BACKUPS] = "остались прежние резервные копии",
    [ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_OTHER_COPIES] =
        "остались копии, которые должен проверить администратор",
    [ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_FILES] = "файлы заданий ещё не удалены",
};

#define WORD(table, value) word_of(table, sizeof(table) / sizeof *(table), (size_t)(value))

static const char *word_of(const char *const *table, size_t count, size_t value)
{
    return value < count && table[value] != NULL ? table[value] : "не указано";
}

/* ---- writing ---- */

/* Builds the sheets in the arena. After a failed allocation, nothing more is added. */
struct writer {
    const struct sheets_facts *facts;
    struct arena *arena;
    Zhurnal__V1__ActSheet *sheet;
    bool failed;
};

static void *take(struct writer *writer, size_t size)
{
    void *taken = writer->failed ? NULL : arena_alloc(writer->arena, size);
    writer->failed = taken == NULL;
    return taken;
}

__attribute__((format(printf, 2, 3))) static char *text_of(
    struct writer *writer, const char *format, ...)
{
    char *made = NULL;
    va_list arguments;
    va_start(arguments, format);
    int size = vasprintf(&made, format, arguments);
    va_end(arguments);
    char *kept = size >= 0 ? arena_copy(writer->arena, made, (size_t)size) : NULL;
    free(size >= 0 ? made : NULL);
    writer->failed |= kept == NULL;
    return kept != NULL ? kept : (char *)"";
}

static void begin_row(struct writer *writer, const char *label)
{
    Zhurnal__V1__ActRow *row = take(writer, sizeof *row);
    char **lines = take(writer, LINES_MAX * sizeof *lines);
    if (row != NULL && lines != NULL && writer->sheet->n_rows < ROWS_MAX) {
        zhurnal__v1__act_row__init(row);
        row->label = (char *)label;
        row->lines = lines;
        writer->sheet->rows[writer->sheet->n_rows++] = row;
    }
}

static void add_line(struct writer *writer, const char *line)
{
    Zhurnal__V1__ActRow *row =
        writer->failed ? NULL : writer->sheet->rows[writer->sheet->n_rows - 1];
    if (row != NULL && row->n_lines < LINES_MAX) {
        row->lines[row->n_lines++] = (char *)line;
    }
}

static void add_row(struct writer *writer, const char *label, const char *line)
{
    begin_row(writer, label);
    add_line(writer, line);
}

static const char *moment(struct writer *writer, int64_t at_ms)
{
    char text[WORDS_SIZE];
    return text_of(
        writer, "%s", words_moment(at_ms, writer->facts->erasure->utc_offset_minutes, text));
}

static const char *date(struct writer *writer, int64_t at_ms)
{
    return text_of(writer, "%.*s", DATE_SIZE, moment(writer, at_ms));
}

static const char *hex(struct writer *writer, const uint8_t *bytes, size_t size)
{
    char *text = take(writer, 2 * size + 1);
    if (text != NULL) {
        hex_encode(bytes, size, text);
    }
    return text != NULL ? text : "";
}

/* ---- the rows that both sheets have ---- */

static void add_subject(struct writer *writer)
{
    const Zhurnal__V1__TextsBlocked *block = writer->facts->erasure->block;
    begin_row(writer, "Субъект персональных данных");
    if (block->person != 0) {
        add_line(
            writer, text_of(writer, "лицо с учётным номером %" PRIu64 " в журнале", block->person));
    } else {
        add_line(writer, "лица, к которым относятся указанные ниже записи школы");
    }
    if (writer->facts->placeholder != NULL) {
        add_line(
            writer, text_of(writer, "вместо имени в журнале: «%s»", writer->facts->placeholder));
    }
    if (block->entry_id.len > 0) {
        add_line(writer,
            text_of(writer, "только запись с идентификатором %s",
                hex(writer, block->entry_id.data, block->entry_id.len)));
    }
    if (block->before_index != 0) {
        add_line(writer, text_of(writer, "только записи до № %" PRIu64, block->before_index));
    }
    if (block->person != 0) {
        begin_row(writer, "Фамилия, имя, отчество субъекта");
    }
}

static bool is_of_lessons(const Zhurnal__V1__TextCount *count)
{
    static const char *const kinds[] = {
        "HomeworkSet", "LessonHeld", "WorkSet", "WorkPlanned", "NoteAdded", "PlanSet"};
    bool found = false;
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        found |= strcmp(count->kind, kinds[i]) == 0;
    }
    return found;
}

static void add_categories(struct writer *writer)
{
    const Zhurnal__V1__TextsBlocked *block = writer->facts->erasure->block;
    const Zhurnal__V1__CountTextsResponse *counts = writer->facts->counts;
    begin_row(writer, "Категории уничтоженных персональных данных");
    for (size_t i = 0; i < block->n_categories; i++) {
        uint64_t texts = 0, erased_before = 0;
        bool has_lessons = false;
        for (size_t j = 0; j < counts->n_counts; j++) {
            const Zhurnal__V1__TextCount *count = counts->counts[j];
            if (count->category == block->categories[i]) {
                texts += count->texts;
                erased_before += count->erased_before;
                has_lessons |= is_of_lessons(count);
            }
        }
        add_line(writer,
            text_of(writer, "%s%s (текстов: %" PRIu64 ")", WORD(CATEGORIES, block->categories[i]),
                has_lessons ? ", личные задания, темы и имена файлов" : "", texts));
        if (erased_before > 0) {
            add_line(writer,
                text_of(writer, "из них уничтожено по прежним актам: %" PRIu64, erased_before));
        }
    }
    if (counts->shared > 0 || counts->in_drafts > 0 || counts->missed > 0) {
        begin_row(writer, "Не уничтожено");
    }
    if (counts->shared > 0) {
        add_line(writer,
            text_of(writer,
                "текстов: %" PRIu32 "; они относятся также к другим лицам, остаются в журнале и "
                "могут быть видны его пользователям",
                counts->shared));
    }
    if (counts->in_drafts > 0) {
        add_line(writer,
            text_of(writer,
                "заданий, тем, заметок, названий работ и имён файлов: %" PRIu32 "; они внесены в "
                "неизменяемую часть записей. На страницах, в отчётах и распечатках они скрыты, но "
                "остаются на серверах, в резервных копиях и в исходных записях, которые входят в "
                "архивы и доступны аудитору",
                counts->in_drafts));
    }
    if (counts->missed > 0) {
        add_line(writer,
            text_of(writer,
                "замечаний и пояснений на личных страницах ученика: %" PRIu32 "; прежняя версия "
                "журнала их не находила. Чтобы уничтожить их, нужны новое блокирование и новый акт",
                counts->missed));
    }
}

static void add_system(struct writer *writer)
{
    add_row(writer, "Информационная система",
        text_of(writer, "электронный журнал zhurnal, идентификатор %s",
            hex(writer, writer->facts->cluster, UUID_SIZE)));
}

/* The time when the last copy was deleted is not recorded. It is only known to be after the
 * decision, and not later than today, when all members confirm the erasure. */
static void add_reason_and_date(struct writer *writer)
{
    const struct sheets_facts *facts = writer->facts;
    add_row(writer, "Причина уничтожения", WORD(REASONS, facts->erasure->block->reason));
    add_row(writer, "Дата уничтожения",
        facts->progress->is_complete
            ? text_of(writer,
                  "не позднее %s (в этот день все серверы подтвердили, что данных на них нет)",
                  date(writer, facts->now_ms))
            : "уничтожение не завершено");
    add_line(writer,
        text_of(writer, "решение об уничтожении принято %s",
            date(writer, facts->erasure->erased->recorded_at_ms)));
}

/* ---- the two sheets ---- */

static void begin_sheet(struct writer *writer, Zhurnal__V1__GetActResponse *out, const char *title)
{
    Zhurnal__V1__ActSheet *sheet = take(writer, sizeof *sheet);
    Zhurnal__V1__ActRow **rows = take(writer, ROWS_MAX * sizeof(void *));
    if (sheet == NULL || rows == NULL) {
        return;
    }
    zhurnal__v1__act_sheet__init(sheet);
    sheet->rows = rows;
    sheet->title = (char *)title;
    if (!writer->facts->progress->is_complete) {
        sheet->draft = (char *)"ПРОЕКТ. Уничтожение не завершено: не подписывайте этот документ.";
    }
    out->sheets[out->n_sheets++] = writer->sheet = sheet;
}

static const char *act_number(struct writer *writer)
{
    const char *number = writer->facts->erasure->act_number;
    return number[0] != '\0' ? text_of(writer, "№ %s", number) : "без номера";
}

static void write_erasure_record(struct writer *writer, Zhurnal__V1__GetActResponse *out)
{
    static char *signers[SIGNERS] = {
        (char *)"Принял решение об уничтожении", (char *)"Уничтожил данные на серверах"};
    const Zhurnal__V1__Erasure *erasure = writer->facts->erasure;
    begin_sheet(writer, out,
        text_of(writer, "Акт %s об уничтожении персональных данных", act_number(writer)));
    add_row(writer, "Оператор персональных данных", erasure->school_name);
    begin_row(writer, "Адрес оператора");
    begin_row(writer, "Лицо, обрабатывающее данные по поручению оператора, и его адрес");
    add_subject(writer);
    add_categories(writer);
    add_system(writer);
    add_row(writer, "Способ уничтожения",
        "журнал на каждом сервере переписан без этих данных; прежние файлы журнала и прежние "
        "резервные копии на серверах удалены");
    add_reason_and_date(writer);
    if (!writer->failed) {
        writer->sheet->preamble =
            (char *)"Составлен в соответствии с приказом Роскомнадзора от 28.10.2022 № 179.";
        writer->sheet->signers = signers;
        writer->sheet->n_signers = SIGNERS;
        writer->sheet->footer =
            (char *)"Акт не распространяется на копии вне серверов: распечатки, выгрузки, архивы, "
                    "отправленные письма, вынесенные резервные копии и диски выведенных из работы "
                    "серверов. Акт и выгрузка из журнала хранятся три года. В журнале остаются "
                    "отметки, пропуски, реквизиты приказов, данные других лиц, а также темы, "
                    "задания и файлы для класса, даже если в них назван субъект. На личных "
                    "устройствах без сети могут оставаться копии удалённых данных: они стираются, "
                    "когда журнал на устройстве выходит в сеть.";
    }
}

static void add_recording(
    struct writer *writer, const char *label, const Zhurnal__V1__Recording *recording)
{
    add_row(writer, label,
        text_of(writer, "%s, запись № %" PRIu64 ", директор с учётным номером %" PRIu64,
            moment(writer, recording->recorded_at_ms), recording->index, recording->author));
}

static void add_members(struct writer *writer)
{
    const struct cluster_erasure *progress = writer->facts->progress;
    begin_row(writer, text_of(writer, "Серверы на %s", moment(writer, writer->facts->now_ms)));
    for (unsigned i = 0; i < progress->count; i++) {
        const struct erasure_member *member = &progress->members[i];
        const char *line = text_of(writer, "%" PRIx64 ":%s", member->node,
            member->obstacle_count == 0 ? " журнал, резервные копии и файлы очищены" : "");
        for (unsigned j = 0; j < member->obstacle_count; j++) {
            line = text_of(
                writer, "%s%s %s", line, j > 0 ? ";" : "", WORD(OBSTACLES, member->obstacles[j]));
        }
        add_line(writer, line);
    }
    for (unsigned i = 0; i < progress->copies.count; i++) {
        add_line(writer,
            text_of(writer, "копия в другом здании %s: %s", progress->copies.at[i].name,
                progress->copy_obstacles[i] == 0 ? "резервные копии и файлы очищены"
                                                 : WORD(OBSTACLES, progress->copy_obstacles[i])));
    }
}

static void write_extract(struct writer *writer, Zhurnal__V1__GetActResponse *out)
{
    const Zhurnal__V1__Erasure *erasure = writer->facts->erasure;
    char zone[ZONE_TEXT_SIZE];
    begin_sheet(writer, out,
        "Выгрузка из журнала регистрации событий в информационной системе персональных данных");
    add_subject(writer);
    add_categories(writer);
    add_system(writer);
    add_reason_and_date(writer);
    add_recording(writer, "Данные заблокированы", erasure->blocked);
    add_recording(writer, "Принято решение об уничтожении", erasure->erased);
    add_members(writer);
    char *preamble =
        text_of(writer, "Приложение к акту %s. %s.", act_number(writer), erasure->school_name);
    char *footer = text_of(writer, "Время указано по часовому поясу школы, UTC%s.",
        zone_text(erasure->utc_offset_minutes, zone));
    if (!writer->failed) {
        writer->sheet->preamble = preamble;
        writer->sheet->footer = footer;
    }
}

bool sheets_make(
    const struct sheets_facts *facts, struct arena *arena, Zhurnal__V1__GetActResponse *out)
{
    struct writer writer = {.facts = facts, .arena = arena};
    out->n_sheets = 0;
    out->sheets = take(&writer, SHEETS * sizeof(void *));
    if (out->sheets == NULL) {
        return false;
    }
    write_erasure_record(&writer, out);
    write_extract(&writer, out);
    return !writer.failed;
}
