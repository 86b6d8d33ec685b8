#include "cli/school/import/show.h"

#include "base/time_text.h"
#include "cli/common/command.h"
#include "cli/common/table.h"
#include "cli/common/text.h"
#include "documents/import/model/sheet_view.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { FAULTS_SAID = 20, LINE_SIZE = 8192, COLUMNS_AT_ONCE = 8, PEOPLE_SAID = 8 };
/* A section with at most NOTES_FEW notes is printed in full. */
enum { NOTES_FEW = 5, NUMBER_SIZE = 20 };

static const char *text_of(const json_t *object, const char *key)
{
    const char *text = json_string_value(json_object_get(object, key));
    return text != NULL ? text : "";
}

static long long number_of(const json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

/* Formats a note as in «Белкин Артём (5А, 07.03.2015): is enrolled in 5А from 01.09.2026». */
static const char *line_of(const json_t *note, char line[LINE_SIZE])
{
    const char *name = text_of(note, "name");
    const char *class = text_of(note, "class");
    const char *born = text_of(note, "born");
    const bool has_more = name[0] != '\0' && (class[0] != '\0' || born[0] != '\0');
    (void)snprintf(line, LINE_SIZE, "%s%s%s%s%s%s%s%s", name, has_more ? " (" : "",
        has_more ? class : "", has_more && class[0] != '\0' && born[0] != '\0' ? ", " : "",
        has_more ? born : "", has_more ? ")" : "", name[0] != '\0' ? ": " : "",
        text_of(note, "text"));
    return line;
}

/* ---- standard error ---- */

/* `count` includes this note and the others of its kind that it represents. */
static void say_note(const json_t *note, const char *kind, long long count)
{
    char line[LINE_SIZE];
    char more[sizeof " (and  more like this: --all-notes lists them)" + NUMBER_SIZE] = "";
    const char *where = text_of(note, "where");
    /* A note that begins with "left out:" already says what becomes of its values. */
    kind = strncmp(line_of(note, line), "left out:", strlen("left out:")) == 0 ? "" : kind;
    if (count > 1) {
        (void)snprintf(
            more, sizeof more, " (and %lld more like this: --all-notes lists them)", count - 1);
    }
    say("%s%s%s%s%s", where, where[0] != '\0' ? ": " : "", kind, line, more);
}

static void say_section(const json_t *preview, const char *section, const char *kind, size_t most)
{
    const json_t *notes = json_object_get(preview, section);
    for (size_t i = 0; i < json_array_size(notes) && i < most; i++) {
        say_note(json_array_get(notes, i), kind, 1);
    }
}

/* Returns whether a word of the text begins like a word of the name. */
static bool is_like_name(const char *text, const char *name)
{
    char word[VALUE_WORD_SIZE];
    char beginning[sizeof "Ива*"];
    bool is_like = false;
    while (!is_like && value_next_word(&name, word)) {
        (void)snprintf(beginning, sizeof beginning, "%.*s*", (int)strlen("Ива"), word);
        is_like = strlen(word) > strlen("И") && value_has(text, beginning);
    }
    return is_like;
}

/* Quotes KEY=VALUE as one word for a shell. A value may be any text of the file or the journal. */
static const char *shell_word(const char *key, const char *value, char line[LINE_SIZE])
{
    if (strpbrk(value, " \t\n|&;<>()$`\\\"'*?[]{}!#~") == NULL) {
        (void)snprintf(line, LINE_SIZE, "%s=%-8s", key, value);
        return line;
    }
    char *end = line + snprintf(line, LINE_SIZE, "'%.*s=", LINE_SIZE / 2, key);
    for (; *value != '\0' && end < line + LINE_SIZE - sizeof "'\\'''"; value++) {
        if (*value == '\'') {
            end = stpcpy(end, "'\\'");
        }
        *end++ = *value;
    }
    (void)stpcpy(end, "'");
    return line;
}

static void say_with_choices(const json_t *note, const char *kind, long long count)
{
    const json_t *choices = json_object_get(note, "choices");
    const char *key = text_of(note, "key");
    const char *answer = text_of(note, "answer");
    say_note(
        note, key[0] != '\0' && answer[0] == '\0' ? "not recorded yet, question: " : kind, count);
    const bool is_lesson = strcmp(text_of(note, "input"), "lesson") == 0;
    size_t hidden = 0;
    for (size_t i = 0; i < json_array_size(choices); i++) {
        const json_t *choice = json_array_get(choices, i);
        const char *value = text_of(choice, "value");
        const char *name = text_of(note, "name");
        /* An unknown pupil's choices are the whole class, so show only the similar names. */
        if (json_array_size(choices) > PEOPLE_SAID && name[0] != '\0' &&
            isdigit((unsigned char)value[0]) && strcmp(value, answer) != 0 &&
            !is_like_name(text_of(choice, "text"), name)) {
            hidden++;
            continue;
        }
        char line[LINE_SIZE];
        say("    --answer %s %s%s", shell_word(key, value, line), text_of(choice, "text"),
            strcmp(value, answer) == 0 ? " (current answer)" : "");
    }
    if (hidden > 0) {
        say("    -o json lists %zu more, whose names are not like this one", hidden);
    }
    if (is_lesson) {
        say("    --answer '%s=SUBJECT|TEACHER|ROOM|GROUP', with ' / ' between groups", key);
    } else if (text_of(note, "input")[0] != '\0') {
        const bool is_class = strcmp(text_of(note, "input"), "class") == 0;
        const bool is_date = strcmp(text_of(note, "input"), "date") == 0;
        say("    --answer %s=%-8s the right %s%s%s", key,
            is_class      ? "CLASS"
                : is_date ? "DATE"
                          : "NAME",
            is_class      ? "class"
                : is_date ? "date"
                          : "name",
            answer[0] != '\0' ? "; given: " : "", answer);
    }
}

/* Whether to print the note. A saved markup answers many questions about texts, so an answered
 * question about a text is not printed. */
static bool is_said(const json_t *note)
{
    return text_of(note, "about")[0] == '\0' || !json_is_true(json_object_get(note, "answered"));
}

/* Returns the kind under which the note is summarized with others. NULL: it needs its own line, as
 * open questions and notes about a text do. */
static const char *kind_to_fold(const json_t *notes, const json_t *note)
{
    const bool is_own = json_array_size(notes) <= NOTES_FEW ||
        json_is_true(json_object_get(note, "open")) || text_of(note, "about")[0] != '\0';
    return is_own ? NULL : json_string_value(json_object_get(note, "kind"));
}

/* Prints a section. With `folds`, one note stands for all of its kind, unless memory runs out. */
static void say_kinds(const json_t *preview, const char *section, const char *prefix, bool folds)
{
    const json_t *notes = json_object_get(preview, section);
    json_t *counts = json_object();
    for (size_t i = 0; i < json_array_size(notes); i++) {
        const json_t *note = json_array_get(notes, i);
        const char *kind = kind_to_fold(notes, note);
        if (kind != NULL && folds) {
            (void)json_object_set_new(counts, kind, json_integer(number_of(counts, kind) + 1));
        }
    }
    for (size_t i = 0; i < json_array_size(notes); i++) {
        const json_t *note = json_array_get(notes, i);
        json_t *left = json_object_get(counts, kind_to_fold(notes, note));
        const long long count = left != NULL ? json_integer_value(left) : 1;
        if (count > 0 && is_said(note)) {
            say_with_choices(note, prefix, count);
            (void)json_integer_set(left, 0);
        }
    }
    json_decref(counts);
}

static void say_offers(const json_t *preview)
{
    const json_t *offers = json_object_get(json_object_get(preview, "markup"), "offers");
    for (size_t i = 0; i < json_array_size(offers); i++) {
        const json_t *offer = json_array_get(offers, i);
        say("the file looks like one with a saved markup (%s): --answer 'markup=%s' applies that "
            "markup",
            text_of(offer, "name"), text_of(offer, "key"));
    }
}

void import_show_questions(const json_t *preview, bool takes_back, bool folds)
{
    say_kinds(preview, "unread", "", folds);
    say_offers(preview);
    if (number_of(preview, "fault_count") > 0) {
        say_section(preview, "faults", "", FAULTS_SAID);
        say_section(preview, "questions", "doubtful: ", FAULTS_SAID);
        return;
    }
    say_kinds(preview, "warnings", "warning: ", folds);
    say_kinds(preview, "kept", takes_back ? "not undone: " : "not changed: ", folds);
    say_section(preview, "deputy", "not recorded: ", SIZE_MAX);
    say_section(preview, "missing", "missing: ", SIZE_MAX);
    say_kinds(preview, "families", "one family: ", folds);
    say_kinds(preview, "questions", "doubtful: ", folds);
}

void import_show_refusal(const json_t *preview, const char *path)
{
    const long long faults = number_of(preview, "fault_count");
    if (faults > 0) {
        say("%lld %s%s%s: nothing was recorded", faults, faults == 1 ? "fault" : "faults",
            path != NULL ? " in " : "", path != NULL ? path : "");
    } else {
        say("questions are open: nothing was recorded. Fix the file, or answer each by --answer");
    }
}

/* ---- standard output ---- */

static void print_section(const json_t *preview, const char *section, const char *title)
{
    const json_t *notes = json_object_get(preview, section);
    char line[LINE_SIZE];
    if (json_array_size(notes) == 0) {
        return;
    }
    printf("%s: %zu\n", title, json_array_size(notes));
    for (size_t i = 0; i < json_array_size(notes); i++) {
        (void)fputs("  ", stdout);
        (void)line_of(json_array_get(notes, i), line);
        text_write(line, strlen(line), stdout);
        (void)fputc('\n', stdout);
    }
    (void)fputc('\n', stdout);
}

static int print_counts(const json_t *preview)
{
    const json_t *counts = json_object_get(preview, "counts");
    struct cli_table table;
    if (json_array_size(counts) == 0) {
        return EXIT_OK;
    }
    table_init(&table, "WHAT\t>IN THE FILE\t>IN THE JOURNAL\t>TO RECORD");
    for (size_t i = 0; i < json_array_size(counts); i++) {
        const json_t *count = json_array_get(counts, i);
        table_add(&table, "%s\t%lld\t%lld\t%lld", text_of(count, "what"), number_of(count, "file"),
            number_of(count, "journal"), number_of(count, "record"));
    }
    const int status = table_write(&table, stdout);
    table_deinit(&table);
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static void print_text(const char *before, const char *text, const char *after)
{
    (void)fputs(before, stdout);
    text_write(text, strlen(text), stdout);
    (void)fputs(after, stdout);
}

static void print_setting(const json_t *preview, const json_t *setting)
{
    const json_t *choices =
        json_array_get(json_object_get(preview, "choices"), (size_t)number_of(setting, "choices"));
    const char *value = text_of(setting, "value");
    for (size_t i = 0; i < json_array_size(choices); i++) {
        if (strcmp(text_of(json_array_get(choices, i), "value"), text_of(setting, "value")) == 0) {
            value = text_of(json_array_get(choices, i), "text");
        }
    }
    printf("  %s: ", text_of(setting, "label"));
    print_text("", value[0] != '\0' ? value : "?", "");
    printf(" (%s; --answer %s=…)\n", text_of(setting, "state"), text_of(setting, "key"));
}

/* Returns a line with the label of the row, and its cells from `first` on. */
static const char *cells_of(const json_t *row, size_t first, char line[LINE_SIZE])
{
    size_t size =
        (size_t)snprintf(line, LINE_SIZE, "  %s", json_string_value(json_array_get(row, 0)));
    for (size_t i = first;
         i < first + COLUMNS_AT_ONCE && i < json_array_size(row) && size < LINE_SIZE; i++) {
        size += (size_t)snprintf(
            line + size, LINE_SIZE - size, "\t%s", json_string_value(json_array_get(row, i)));
    }
    return line;
}

static void print_cells(const json_t *shown)
{
    const json_t *head = json_object_get(shown, "head");
    const json_t *rows = json_object_get(shown, "rows");
    char line[LINE_SIZE];
    for (size_t first = 1; first < json_array_size(head); first += COLUMNS_AT_ONCE) {
        struct cli_table table;
        table_init(&table, cells_of(head, first, line));
        for (size_t i = 0; i < json_array_size(rows); i++) {
            table_add(&table, "%s", cells_of(json_array_get(rows, i), first, line));
        }
        (void)table_write(&table, stdout);
        table_deinit(&table);
    }
    if (number_of(shown, "row_count") > (long long)json_array_size(rows)) {
        printf("  … %lld rows in all: --answer show=%s\n", number_of(shown, "row_count"),
            text_of(shown, "key"));
    }
}

static void print_ranges(const json_t *sheet)
{
    const json_t *ranges = json_object_get(sheet, "ranges");
    printf("Sheet %lld", number_of(sheet, "number"));
    print_text(" (", text_of(sheet, "title"), "), as it is read. --answer corrects it:\n");
    for (size_t i = 0; i < json_array_size(ranges); i++) {
        const json_t *range = json_array_get(ranges, i);
        printf("  mark-%lld-%s=%s\n", number_of(sheet, "number"),
            json_string_value(json_array_get(range, 0)),
            json_string_value(json_array_get(range, 1)));
    }
    (void)puts(json_array_size(ranges) == 0 ? "  no cell is read\n"
            : json_array_size(ranges) == SHEET_VIEW_RANGES_MAX
            ? "  … further ranges are not shown\n"
            : "");
}

void import_show_tables(const json_t *preview)
{
    const json_t *sheets = json_object_get(json_object_get(preview, "markup"), "sheets");
    for (size_t i = 0; i < json_array_size(sheets); i++) {
        print_ranges(json_array_get(sheets, i));
    }
    const json_t *tables = json_object_get(preview, "tables");
    for (size_t i = 0; i < json_array_size(tables); i++) {
        const json_t *table = json_array_get(tables, i);
        const json_t *settings = json_object_get(table, "settings");
        printf("Table %zu, %s: ", i + 1, text_of(table, "kind"));
        print_text("", text_of(table, "where"), "");
        printf(", rows %lld-%lld\n", number_of(table, "first_row"), number_of(table, "last_row"));
        if (text_of(table, "heading")[0] != '\0') {
            print_text("  heading: ", text_of(table, "heading"), "\n");
        }
        if (json_is_true(json_object_get(table, "left_out"))) {
            (void)puts("  left out\n");
            continue;
        }
        for (size_t k = 0; k < json_array_size(settings); k++) {
            print_setting(preview, json_array_get(settings, k));
        }
        print_cells(table);
        const json_t *tally = json_object_get(table, "tally");
        printf("  in the file %lld, recorded %lld, left out %lld\n", number_of(tally, "file"),
            number_of(tally, "recorded"), number_of(tally, "left_out"));
        printf("  read: %s; --answer %s=skip leaves it out\n\n", text_of(table, "summary"),
            text_of(table, "key"));
    }
    (void)fflush(stdout);
}

int import_show_plan(const json_t *preview, bool takes_back)
{
    print_section(preview, "new", "New");
    print_section(preview, "changed", takes_back ? "Undone" : "Changed");
    print_section(preview, "moved", "Moved");
    print_section(preview, "access",
        takes_back ? "Who loses access to a diary" : "Who gains access to a diary");
    const int code = takes_back ? EXIT_OK : print_counts(preview);
    if (number_of(preview, "left_over") > 0) {
        printf("pupils of an earlier school year who are in no class of this one: %lld.\n"
               "Record in the portal that they have left, or add them to the file.\n",
            number_of(preview, "left_over"));
    }
    (void)fflush(stdout);
    return code;
}

int import_show_former(const json_t *imports)
{
    struct cli_table table;
    table_init(&table, "LOAD\tBEGUN (UTC)\tBY\t>NEW PERSONS\t>EVENTS\tSTATE");
    for (size_t i = 0; i < json_array_size(imports); i++) {
        const json_t *import = json_array_get(imports, i);
        char time[TIME_TEXT_SIZE];
        (void)time_text(strtoll(text_of(import, "load"), NULL, 10), TIME_AS_MINUTE, time);
        table_add(&table, "%s\t%s\t%s\t%lld\t%lld\t%s", text_of(import, "load"), time,
            text_of(import, "author"), number_of(import, "persons"), number_of(import, "events"),
            json_is_true(json_object_get(import, "finished")) ? "finished" : "interrupted");
    }
    const int status = table_write(&table, stdout);
    table_deinit(&table);
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

int import_show_json(const json_t *value)
{
    return json_dumpf(value, stdout, JSON_INDENT(2)) == 0 && fputc('\n', stdout) != EOF
        ? EXIT_OK
        : EXIT_REFUSED;
}
