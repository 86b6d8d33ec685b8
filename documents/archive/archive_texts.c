/* The files that explain an archive to somebody who has never heard of this program. */
#include "documents/archive/archive_job.h"
#include "documents/printout/html.h"

#include <inttypes.h>

/* Embeds README.txt, verify.py and the .proto files. The Makefile joins them as name, NUL, text,
 * NUL, and so on. An empty name marks the end. */
__asm__(".pushsection .rodata\n"
        ".globl archive_fixed_files\n"
        "archive_fixed_files: .incbin \"" ZHURNAL_ARCHIVE_FILES "\"\n"
        ".byte 0\n"
        ".popsection\n");
extern const char archive_fixed_files[];

static const char STYLE[] =
    "body { max-width: 50em; margin: 2em auto; padding: 0 1em; font: 16px/1.5 sans-serif; }\n"
    "h1 { margin: 0 0 .5em; line-height: 1.2; } h2 { margin: 1.5em 0 .3em; font-size: 1.15em; }\n"
    "ul { margin: 0; padding: 0; } li { display: inline-block; margin: 0 1.5em .3em 0; }\n"
    "pre { white-space: pre-wrap; overflow-wrap: anywhere; font-size: 13px; }\n"
    ".alarm { padding: .5em 1em; border: 2px solid; font-weight: bold; }\n";

static void write_head(const struct year_archive *a, FILE *out)
{
    char first[WORDS_SIZE];
    char last[WORDS_SIZE];
    char made[WORDS_SIZE];
    (void)fprintf(out,
        "<!doctype html>\n<html lang=\"ru\">\n<head>\n<meta charset=\"utf-8\">\n"
        "<meta name=\"viewport\" content=\"width=device-width\">\n"
        "<title>Архив электронного "
        "журнала</title>\n<style>\n%s</style>\n</head>\n<body>\n<main>\n<p>",
        STYLE);
    html_escape(out, year_archive_school_name(a));
    (void)fputs("</p>\n<h1>Архив электронного журнала за ", out);
    html_escape(out, a->year->label);
    (void)fprintf(out,
        " учебный год</h1>\n<p>Учебный год длится с %s по %s. Архив составлен %s UTC.<br>\n"
        "Уроков: %zu. Отметок, включая итоговые: %zu. Пропусков и опозданий: %zu.</p>\n",
        words_date(a->year->first_day, first), words_date(a->year->last_day, last),
        words_moment(a->options.now_ms, 0, made), a->counts.lessons, a->counts.marks,
        a->counts.absences);
    if (a->drawn.dispute[0] != '\0') {
        (void)fputs("<p class=\"alarm\">Свидетель ", out);
        html_escape(out, a->drawn.dispute);
        (void)fputs(" видел в этом журнале другие записи. Когда архив составляли, причина не была "
                    "выяснена.</p>\n",
            out);
    }
}

static void write_list(const struct year_archive *a, const char *heading, FILE *out)
{
    bool has_begun = false;
    for (const struct archive_member *member = a->members; member != NULL; member = member->next) {
        if (member->title == NULL || strcmp(member->heading, heading) != 0) {
            continue;
        }
        if (!has_begun) {
            (void)fprintf(out, "<h2>%s</h2>\n<ul>\n", heading);
        }
        has_begun = true;
        (void)fprintf(out, "<li><a href=\"%s\">", member->name);
        html_escape(out, member->title);
        (void)fputs("</a></li>\n", out);
    }
    (void)fputs(has_begun ? "</ul>\n" : "", out);
}

static void write_index(const struct year_archive *a, FILE *out)
{
    write_head(a, out);
    write_list(a, ARCHIVE_JOURNALS, out);
    write_list(a, ARCHIVE_SHEETS, out);
    write_list(a, ARCHIVE_PAGES, out);
    write_list(a, ARCHIVE_TABLES, out);
    (void)fprintf(out,
        "<h2>Подлинность</h2>\n<p>Журналы и таблицы сделаны из записей, которые лежат в этом же "
        "архиве. Журнал показан так, как он выглядел после записи с индексом "
        "%" PRIu64 ". Файл <a href=\"README.txt\">README.txt</a> объясняет, как проверить архив. "
        "Записи заверяет эта контрольная точка:</p>\n<pre>",
        a->drawn.index);
    html_escape(out, a->note);
    (void)fputs(
        "</pre>\n<p>В архиве персональные данные детей и родителей. Храните его так же, как "
        "личные дела.</p>\n</main>\n</body>\n</html>\n",
        out);
}

void archive_texts_write(struct year_archive *a)
{
    for (const char *name = archive_fixed_files; *name != '\0';) {
        const char *text = name + strlen(name) + 1;
        if (a->options.redraw == NULL || strcmp(name, "README.txt") == 0) {
            (void)archive_add(a, name, bytes_of_text(text));
        }
        name = text + strlen(text) + 1;
    }
    struct archive_member *index = archive_begin(a, "index.html");
    if (index != NULL) {
        write_index(a, index->out);
    }
}
