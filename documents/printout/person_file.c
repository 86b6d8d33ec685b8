#include "documents/printout/person_file.h"

#include "base/memory_text.h"
#include "base/numbers.h"
#include "base/status.h"
#include "documents/printout/html.h"
#include "proto/words/collate.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define COUNT(array)  (sizeof(array) / sizeof *(array))
#define SECTION(name) ZHURNAL__V1__PERSON_SECTION__PERSON_SECTION_##name
#define STATE(name)   ZHURNAL__V1__PERSON_ITEM_STATE__PERSON_ITEM_STATE_##name

enum { ARENA_LIMIT = 256 << 20, YEAR = 10000, FIRST_OF_SEPTEMBER = 901, CENTURY = 100 };

enum grouping { AS_ONE, BY_YEAR, BY_YEAR_AND_SUBJECT };

/* The sections in the order of the file. The last row also takes unknown ones of a newer node. */
static const struct section {
    Zhurnal__V1__PersonSection value;
    enum grouping grouping;
    const char *title;
} SECTIONS[] = {
    {SECTION(IDENTITY), AS_ONE, "Личные данные"},
    {SECTION(SCHOOLING), AS_ONE, "Классы и группы"},
    {SECTION(FINAL_MARKS), BY_YEAR_AND_SUBJECT, "Итоговые отметки"},
    {SECTION(MARKS), BY_YEAR_AND_SUBJECT, "Текущие отметки"},
    {SECTION(ABSENCES), BY_YEAR, "Пропуски и опоздания"},
    {SECTION(LESSONS), BY_YEAR, "Замечания, личные задания и занятия"},
    {SECTION(MESSAGES), BY_YEAR, "Сообщения и подписи в дневнике"},
    {SECTION(WORK), BY_YEAR, "Работа в школе"},
    {SECTION(RECORDED), BY_YEAR, "Сколько записей внёс этот человек"},
    {SECTION(SERVICES), BY_YEAR, "Вход в журнал, уведомления и распечатки"},
    {SECTION(REQUESTS), AS_ONE, "Запросы о данных и удаление"},
    {SECTION(REFUSED), AS_ONE, "Записи, которые журнал не принял"},
    {SECTION(UNSPECIFIED), AS_ONE, "Прочее"},
};

static const char STYLE[] =
    "body{margin:0 auto;padding:16px;max-width:46em;background:#fff;color:#1b1f24;"
    "font:16px/1.4 system-ui,sans-serif;overflow-wrap:anywhere}"
    "h1{margin:0;font-size:1.5em;line-height:1.2}"
    "h2{margin:1.6em 0 .4em;padding-bottom:.2em;border-bottom:2px solid;font-size:1.25em}"
    "h3{margin:1.2em 0 .3em;font-size:1.1em}"
    "h4{margin:1em 0 0;padding:.2em .4em;background:#eef1f5}"
    "h2,h3,h4,dt{break-after:avoid}"
    "p{margin:.4em 0}dt{margin-top:.6em;font-weight:600}dd{margin:0}"
    "ul{padding-left:1.2em}li{margin:.4em 0}a{color:#1a56a8}"
    "nav small a{display:inline-block;padding:.3em .7em .3em 0}"
    "small,.about{color:#555e69}small{display:block;font-size:.8em}"
    "h2 a{float:right;font-size:.7em;font-weight:400;line-height:2}"
    ".item{padding:.35em 0;border-bottom:1px solid #dde1e6;break-inside:avoid}"
    "time{margin-right:.3em;font-variant-numeric:tabular-nums}"
    "bdi{white-space:pre-wrap}.long{display:block;font-weight:400}"
    ".gone b{text-decoration:line-through}.gone .long{text-decoration:none}"
    "mark{padding:0 .3em;border:1px solid;border-radius:3px;background:none;color:#9a2a14;"
    "font-size:.85em;white-space:nowrap}"
    "@page{size:A4;margin:15mm}"
    "@media print{body{padding:0;max-width:none;font-size:9.5pt}h2 a{display:none}"
    "a{color:inherit;text-decoration:none}.item{padding:.1em 0}"
    ".item small{display:inline;margin-left:.6em}}";

struct person_file_line {
    size_t section; /* The position in SECTIONS. */
    uint32_t year;  /* The year in which the school year begins. 0: not grouped by year. */
    const char *subject;
    uint32_t day;
    size_t order;
    const char *html;
};

static size_t find_section(Zhurnal__V1__PersonSection value)
{
    size_t i = 0;
    while (i + 1 < COUNT(SECTIONS) && SECTIONS[i].value != value) {
        i++;
    }
    return i;
}

const char *person_file_section(Zhurnal__V1__PersonSection section)
{
    return SECTIONS[find_section(section)].title;
}

const char *person_file_state(Zhurnal__V1__PersonItemState state)
{
    return state == STATE(CORRECTED) ? "исправлена"
        : state == STATE(VOIDED)     ? "отменена"
        : state == STATE(REFUSED)    ? "не принята"
                                     : "";
}

void person_file_init(struct person_file *file)
{
    *file = (struct person_file){0};
    arena_init(&file->arena, ARENA_LIMIT);
}

void person_file_deinit(struct person_file *file)
{
    arena_reset(&file->arena);
}

bool person_file_ask_on(
    Zhurnal__V1__ExportPersonRequest *request, const Zhurnal__V1__ExportPersonResponse *answer)
{
    request->after_index = answer->next_after_index;
    request->as_of_index = request->min_index = answer->index;
    return answer->next_after_index != 0;
}

/* ---- pieces of HTML ---- */

/* Writes the program's own HTML before and after a text that is escaped. */
static void put(FILE *out, const char *before, const char *text, const char *after)
{
    (void)fputs(before, out);
    html_escape(out, text);
    (void)fputs(after, out);
}

static void write_title(FILE *out, const void *arg)
{
    const Zhurnal__V1__PersonHeading *heading = arg;
    put(out, "<title>Выписка: ", heading->name, "</title>\n");
    (void)fprintf(out, "<style>%s</style>\n", STYLE);
    (void)fputs("<p class=\"about\">Выписка о персональных данных</p>\n", out);
    put(out, "<h1>", heading->name, "</h1>\n");
    put(out, "<p>", heading->school_name, ". ");
    put(out, "Составлена ", heading->made_at, " по электронному журналу.</p>\n");
    if (heading->guardian_name[0] != '\0') {
        put(out, "<p>Получатель: ", heading->guardian_name, ".</p>\n");
    }
}

static void write_statements(FILE *out, const void *arg)
{
    const Zhurnal__V1__PersonHeading *heading = arg;
    for (size_t i = 0; i < heading->n_statements; i++) {
        put(out, "<dt>", heading->statements[i]->label, "</dt>");
        put(out, "<dd>", heading->statements[i]->text, "</dd>\n");
    }
}

static void write_omissions(FILE *out, const void *arg)
{
    const Zhurnal__V1__PersonHeading *heading = arg;
    for (size_t i = 0; i < heading->n_omissions; i++) {
        put(out, "<li>", heading->omissions[i], "</li>\n");
    }
}

/* A short value, such as a mark, is written bold in the line. A longer one gets its own line. */
static void write_values(FILE *out, const Zhurnal__V1__PersonItem *item)
{
    enum { SHORT_BYTES = 56 };
    bool is_first = true;
    for (size_t i = 0; i < item->n_details; i++) {
        const Zhurnal__V1__PersonDetail *detail = item->details[i];
        if (detail->label[0] == '\0') {
            bool is_long = strlen(detail->text) > SHORT_BYTES;
            (void)fputs(is_first ? ": " : is_long ? " " : ", ", out);
            put(out, is_long ? "<b class=\"long\"><bdi>" : "<b><bdi>", detail->text, "</bdi></b>");
            is_first = false;
        }
    }
}

static void write_item(FILE *out, const void *arg)
{
    const Zhurnal__V1__PersonItem *item = arg;
    const char *state = person_file_state(item->state);
    char day[WORDS_SIZE];
    (void)fprintf(out, "<div class=\"item%s\"><time>%s</time> ", state[0] != '\0' ? " gone" : "",
        words_date(item->day, day));
    if (state[0] != '\0') {
        put(out, "<mark>", state, "</mark> ");
    }
    if (SECTIONS[find_section(item->section)].grouping != BY_YEAR_AND_SUBJECT &&
        item->subject_name[0] != '\0') {
        put(out, "", item->subject_name, ". ");
    }
    html_escape(out, item->title);
    write_values(out, item);
    size_t labelled = 0;
    for (size_t i = 0; i < item->n_details; i++) {
        if (item->details[i]->label[0] != '\0') {
            put(out, labelled++ == 0 ? "<div class=\"about\">" : " · ", item->details[i]->label,
                ": ");
            put(out, "<bdi>", item->details[i]->text, "</bdi>");
        }
    }
    (void)fputs(labelled > 0 ? "</div>" : "", out);
    if (item->event != 0) {
        put(out, "<small>", item->author, item->author[0] != '\0' ? " · " : "");
        put(out, "", item->recorded_at, "");
        (void)fprintf(out, " · №&nbsp;%" PRIu64 "</small>", item->index);
    }
    (void)fputs("</div>\n", out);
}

/* Returns the output of `write` for arg, in the file's arena. NULL: no memory. */
static const char *keep(
    struct person_file *file, void (*write)(FILE *out, const void *arg), const void *arg)
{
    struct memory_text memory;
    if (memory_text_open(&memory)) {
        write(memory.out, arg);
    }
    char *html = memory_text_close(&memory);
    const char *kept = html != NULL ? arena_copy(&file->arena, html, memory.size) : NULL;
    free(html);
    return kept;
}

/* ---- adding ---- */

static bool add_item(struct person_file *file, const Zhurnal__V1__PersonItem *item)
{
    struct person_file_line line = {
        .section = find_section(item->section), .day = item->day, .order = file->count};
    enum grouping grouping = SECTIONS[line.section].grouping;
    const char *subject = grouping == BY_YEAR_AND_SUBJECT ? item->subject_name : "";
    if (grouping != AS_ONE) {
        line.year = item->day / YEAR - (item->day % YEAR < FIRST_OF_SEPTEMBER);
    }
    line.subject = arena_copy(&file->arena, subject, strlen(subject));
    line.html = keep(file, write_item, item);
    struct person_file_line *lines =
        arena_grow(&file->arena, file->lines, file->count, sizeof line, &file->room);
    if (lines == NULL || line.subject == NULL || line.html == NULL) {
        return false;
    }
    file->lines = lines;
    file->lines[file->count++] = line;
    return true;
}

int person_file_add(struct person_file *file, const Zhurnal__V1__ExportPersonResponse *answer)
{
    bool ok = true;
    file->index = answer->index;
    if (answer->heading != NULL) {
        file->title = keep(file, write_title, answer->heading);
        file->statements = keep(file, write_statements, answer->heading);
        file->omissions = keep(file, write_omissions, answer->heading);
        ok = file->title != NULL && file->statements != NULL && file->omissions != NULL;
    }
    for (size_t i = 0; ok && i < answer->n_items; i++) {
        ok = add_item(file, answer->items[i]);
    }
    return ok ? STATUS_OK : file->arena.status != STATUS_OK ? file->arena.status : STATUS_NO_MEMORY;
}

/* ---- writing ---- */

static int by_place(const void *left, const void *right)
{
    const struct person_file_line *a = left;
    const struct person_file_line *b = right;
    int order = numbers_compare(a->section, b->section);
    order = order != 0 ? order : numbers_compare(a->year, b->year);
    order = order != 0 ? order : collate(a->subject, b->subject);
    order = order != 0 ? order : numbers_compare(a->day, b->day);
    return order != 0 ? order : numbers_compare(a->order, b->order);
}

static bool begins_section(const struct person_file *file, size_t i)
{
    return i == 0 || i == file->count || file->lines[i - 1].section != file->lines[i].section;
}

static bool begins_year(const struct person_file *file, size_t i)
{
    return file->lines[i].year != 0 &&
        (begins_section(file, i) || file->lines[i - 1].year != file->lines[i].year);
}

static void write_contents(const struct person_file *file, FILE *out)
{
    (void)fputs("<nav id=\"contents\"><h2>Что есть в выписке</h2>\n<ul>\n", out);
    for (size_t first = 0, end = 1; first < file->count; first = end++) {
        size_t section = file->lines[first].section;
        while (!begins_section(file, end)) {
            end++;
        }
        (void)fprintf(out, "<li><a href=\"#s%zu\">%s</a> <span class=\"about\">%zu</span><small>",
            section, SECTIONS[section].title, end - first);
        bool has_years = file->lines[first].year != file->lines[end - 1].year;
        for (size_t i = first; has_years && i < end; i++) {
            uint32_t year = file->lines[i].year;
            if (begins_year(file, i)) {
                (void)fprintf(out, "<a href=\"#s%zu-%" PRIu32 "\">%" PRIu32 "/%02" PRIu32 "</a> ",
                    section, year, year, (year + 1) % CENTURY);
            }
        }
        (void)fputs("</small></li>\n", out);
    }
    (void)fputs("</ul>\n<p>Журнал хранит и прежние значения. Такие записи помечены словами "
                "«исправлена» или «отменена», и они больше не действуют. Под каждой записью "
                "указано, кто и когда её внёс, и её номер в журнале.</p></nav>\n",
        out);
}

static void write_lines(const struct person_file *file, FILE *out)
{
    for (size_t i = 0; i < file->count; i++) {
        const struct person_file_line *line = &file->lines[i];
        if (begins_section(file, i)) {
            (void)fprintf(out, "<h2 id=\"s%zu\"><a href=\"#contents\">к разделам</a>%s</h2>\n",
                line->section, SECTIONS[line->section].title);
        }
        if (begins_year(file, i)) {
            (void)fprintf(out,
                "<h3 id=\"s%zu-%" PRIu32 "\">%" PRIu32 "/%02" PRIu32 " учебный год</h3>\n",
                line->section, line->year, line->year, (line->year + 1) % CENTURY);
        }
        if (line->subject[0] != '\0' &&
            (i == 0 || begins_year(file, i) || strcmp(line[-1].subject, line->subject) != 0)) {
            put(out, "<h4>", line->subject, "</h4>\n");
        }
        (void)fputs(line->html, out);
    }
}

int person_file_write(struct person_file *file, FILE *out)
{
    if (file->title == NULL) {
        return STATUS_MALFORMED;
    }
    if (file->count > 1) {
        qsort(file->lines, file->count, sizeof *file->lines, by_place);
    }
    (void)fprintf(out,
        "<!doctype html>\n<html lang=\"ru\">\n<meta charset=\"utf-8\">\n"
        "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
        "<meta http-equiv=\"Content-Security-Policy\" "
        "content=\"default-src 'none'; style-src 'unsafe-inline'\">\n"
        "%s<p>Школа обрабатывает персональные данные этого человека. Ниже – сведения по статье 14 "
        "закона № 152-ФЗ «О персональных данных», а за ними <a href=\"#contents\">сами "
        "данные</a>.</p>\n<h2>Кто хранит эти данные и зачем</h2>\n<dl>\n%s</dl>\n"
        "<h2>Чего в выписке нет</h2>\n<ul>\n%s</ul>\n",
        file->title, file->statements, file->omissions);
    write_contents(file, out);
    write_lines(file, out);
    (void)fprintf(out,
        "<p class=\"about\">Конец выписки. Записей в ней: %zu. Журнал прочитан до записи "
        "№&nbsp;%" PRIu64 ".</p>\n</html>\n",
        file->count, file->index);
    return fflush(out) == 0 && ferror(out) == 0 ? STATUS_OK : STATUS_IO;
}
