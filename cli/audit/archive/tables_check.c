#include "cli/audit/archive/tables_check.h"

#include "base/civil_day.h"
#include "base/hex.h"
#include "base/time_units.h"
#include "cli/audit/archive/redraw.h"
#include "cli/common/command.h"
#include "cli/common/text.h"
#include "documents/archive/archive_cells.h"
#include "documents/archive/archive_compare.h"
#include "journal/levels.h"
#include "proto/feature_levels.h"
#include "proto/words/words.h"

enum { PRINTED_MAX = 200 };

static const char *const KINDS[] = {[ARCHIVE_CELL_DIFFERS] = "cell",
    [ARCHIVE_ROW_MISSING] = "row_missing",
    [ARCHIVE_ROW_ADDED] = "row_added",
    [ARCHIVE_FILE_MISSING] = "file_missing",
    [ARCHIVE_FILE_ADDED] = "file_added",
    [ARCHIVE_MARKUP_DIFFERS] = "markup"};

/* The SHA-256 of each version of the files that tell how to verify an archive. The head signs them
 * too, and whoever checks the archive years later trusts them. */
enum { GUIDE_VERSIONS_MAX = 8 };
static const struct {
    const char *name;
    const char *hashes[GUIDE_VERSIONS_MAX];
} GUIDES[] = {
    {"verify.py",
        {
            "56c90c878f6ce2331b36ab6c898e306812d1f2a03fe8e2d943ff58a2cad91140", /* 0.2.0 */
            "d51b728f706187cad613c7185ba96d38facc13cfac43bd5ea6b18f4049cb145c", /* From 0.3.0 on. */
        }},
    {"README.txt",
        {
            "75e08a47dfff4636ef94c34970743c5ace860faf595b76eaaea74a9c74e22f3b", /* 0.2.0 */
            "7d9f709306d0e14946a45b07a12c10b0f8fadf0693f0565e49f890d1c9827253", /* 0.3.0 */
            "f7f535451be7f8f48cccbae57a4f1e4c51b70a9b56f85992cc06976bfd20bbf5", /* 0.4.0 */
            "06e9f1cf50b15839f7ad7b89d5eeef8b755f0fa7023103306cb88788e54cdc19", /* From 0.5.0 on. */
        }},
};

/* ---- deciding ---- */

static json_t *text_or_sign(const char *text)
{
    json_t *string = json_string(text);
    return string != NULL ? string : json_string("(no UTF-8)");
}

/* Lists a difference. The outcome is set apart from the list, which may run out of memory. */
static void note_difference(void *arg, const struct archive_difference *d)
{
    struct tables_check *check = arg;
    check->outcome = TABLES_DIFFER;
    (void)json_array_append_new(check->differences,
        json_pack("{ss so sI sI so so so so}", "kind", KINDS[d->kind], "file",
            text_or_sign(d->file), "line", (json_int_t)d->line, "column", (json_int_t)d->column,
            "row", text_or_sign(d->row), "heading", text_or_sign(d->heading), "shown",
            text_or_sign(d->shown), "true", text_or_sign(d->truth)));
}

static int read_drawn(
    struct bytes text, uint32_t level, struct archive_drawn *drawn, struct error *err)
{
    if (!archive_drawn_parse(text, drawn)) {
        return error_set(err, STATUS_CORRUPT, "the file " ARCHIVE_DRAWN " is damaged");
    }
    if (drawn->format > ARCHIVE_FORMAT) {
        return error_set(err, STATUS_UNIMPLEMENTED,
            "it says that a later release has made its tables. Verify it with that release. If "
            "there is none, it is forged");
    }
    /* Entries of this feature level exist only where the nodes know that level. From that level on,
     * nodes answer every read as of one index, and archives have the file `drawn`. */
    return drawn->nodes_level < LEVEL_OF_SECOND_YEAR && level >= LEVEL_OF_SECOND_YEAR
        ? error_set(err, STATUS_CORRUPT,
              "the file " ARCHIVE_DRAWN " was changed: it names a node that is too old for these "
              "entries")
        : STATUS_OK;
}

/* Whether the archive is dated before its last entry, which would hide later absences. One more day
 * is allowed for the time zone. */
static bool is_dated_early(const struct archive_drawn *drawn, int64_t last_ms)
{
    const int64_t day_ms = civil_day_number(drawn->day) * (int64_t)MS_IN_DAY;
    return (day_ms < drawn->made_ms ? day_ms : drawn->made_ms) + 2 * (int64_t)MS_IN_DAY < last_ms;
}

/* Rebuilds an archive of an earlier release. The school's name is read from below the title on the
 * first page. The school's first time zone is not stored, so UTC is used. */
static int redraw_older(struct archive_files files, const struct archive_findings *found,
    struct year_archive **made, struct error *err)
{
    const struct archive_file *index = archive_files_find(files, "index.html");
    struct archive_cells page = {0};
    struct archive_drawn drawn = {.format = ARCHIVE_FORMAT_FIRST, .name = bytes_of("", 0)};
    drawn.made_ms = found->last_ms > 0 && found->last_ms < ARCHIVE_MADE_MS_MAX ? found->last_ms : 0;
    archive_cells_read_html(index != NULL ? index->bytes : drawn.name, &page);
    if (archive_cells_row_count(&page) > 1 && archive_cells_row(&page, 1)->count > 0) {
        drawn.name =
            archive_cells_text(&page, archive_cells_of(&page, archive_cells_row(&page, 1)));
    }
    const int status = redraw_archive(files, found, drawn, made, err);
    archive_cells_deinit(&page);
    return status;
}

static bool has_tables(struct archive_files files)
{
    for (size_t i = 0; i < files.count; i++) {
        if (strncmp(files.at[i].name, "tables/", strlen("tables/")) == 0) {
            return true;
        }
    }
    return false;
}

/* Checks an archive without the file `drawn`. That is normal only for an old release, which could
 * not read entries of LEVEL_OF_SECOND_YEAR. Missing tables are never normal. */
static void check_unlabelled(struct archive_files files, uint32_t level, struct tables_check *check)
{
    struct archive_difference missing = {
        .kind = ARCHIVE_FILE_MISSING, .row = "", .heading = "", .shown = "", .truth = ""};
    check->reason = "it looks like an archive of an earlier release";
    check->lacks_label = level >= LEVEL_OF_SECOND_YEAR;
    if (check->lacks_label || !has_tables(files)) {
        missing.file = check->lacks_label ? ARCHIVE_DRAWN : "tables/";
        note_difference(check, &missing);
    }
}

static int check_tables(struct archive_files files, const struct archive_findings *found,
    bool needs_truth, struct tables_check *check, struct error *err)
{
    const struct archive_file *label = archive_files_find(files, ARCHIVE_DRAWN);
    const uint32_t level = redraw_entries_level(files);
    if (label == NULL) {
        check_unlabelled(files, level, check);
        return needs_truth ? redraw_older(files, found, &check->truth, err) : STATUS_OK;
    }
    int status = read_drawn(label->bytes, level, &check->drawn, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (redraw_archive(files, found, check->drawn, &check->truth, err) != STATUS_OK) {
        return error_wrap(err, err->status, "its tables cannot be recomputed");
    }
    check->outcome = TABLES_AGREE;
    check->is_dated_early = is_dated_early(&check->drawn, found->last_ms);
    if (archive_compare(files, year_archive_files(check->truth), note_difference, check) !=
        STATUS_OK) {
        return error_no_memory(err);
    }
    if (check->outcome == TABLES_DIFFER && check->drawn.nodes_level < LEVEL_OF_SECOND_YEAR) {
        check->outcome = TABLES_NOT_COMPARED;
        check->reason = "it says that a node of an earlier release produced them";
    }
    return STATUS_OK;
}

static void check_guide(struct archive_files files, size_t i, struct tables_check *check)
{
    const struct archive_file *file = archive_files_find(files, GUIDES[i].name);
    uint8_t hash[SHA256_SIZE];
    char digits[2 * SHA256_SIZE + 1];
    char text[sizeof "no release writes this file ()" + sizeof digits] = "";
    if (file != NULL) {
        sha256_of(file->bytes, hash);
        (void)hex_encode(hash, SHA256_SIZE, digits);
        for (size_t k = 0; k < GUIDE_VERSIONS_MAX && GUIDES[i].hashes[k] != NULL; k++) {
            if (strcmp(digits, GUIDES[i].hashes[k]) == 0) {
                return;
            }
        }
        (void)snprintf(text, sizeof text, "no release writes this file (%s)", digits);
    }
    check->has_other_guide = true;
    note_difference(check,
        &(struct archive_difference){
            .kind = file != NULL ? ARCHIVE_MARKUP_DIFFERS : ARCHIVE_FILE_MISSING,
            .file = GUIDES[i].name,
            .row = "",
            .heading = "",
            .shown = text,
            .truth = ""});
}

int tables_check_run(struct archive_files files, const struct archive_findings *found,
    bool needs_truth, struct tables_check *check, struct error *err)
{
    *check = (struct tables_check){.outcome = TABLES_NOT_COMPARED, .differences = json_array()};
    const int status = check_tables(files, found, needs_truth, check, err);
    for (size_t i = 0; status == STATUS_OK && i < sizeof GUIDES / sizeof *GUIDES; i++) {
        check_guide(files, i, check);
    }
    return status;
}

void tables_check_deinit(struct tables_check *check)
{
    json_decref(check->differences);
    year_archive_free(check->truth);
}

/* ---- printing ---- */

/* Prints nothing for an empty text, unless the text is shown in quotes. */
static void print_part(
    const json_t *difference, const char *before, const char *key, const char *after)
{
    const char *text = json_string_value(json_object_get(difference, key));
    if (*text != '\0' || strstr(after, "»") != NULL) {
        (void)fputs(before, stdout);
        text_write(text, strlen(text), stdout);
        (void)fputs(after, stdout);
    }
}

static void print_number(const json_t *difference, const char *key)
{
    const json_int_t number = json_integer_value(json_object_get(difference, key));
    if (number > 0) {
        printf(", %s %" JSON_INTEGER_FORMAT, key, number);
    }
}

static bool is_of_kind(const json_t *difference, enum archive_difference_kind kind)
{
    return strcmp(json_string_value(json_object_get(difference, "kind")), KINDS[kind]) == 0;
}

static void print_difference(const json_t *d)
{
    print_part(d, "", "file", "");
    print_number(d, "line");
    print_part(d, " (", "row", ")");
    print_number(d, "column");
    print_part(d, " (", "heading", ")");
    if (is_of_kind(d, ARCHIVE_CELL_DIFFERS)) {
        print_part(d, ": shown «", "shown", "»");
        print_part(d, ", true «", "true", "»");
    } else if (is_of_kind(d, ARCHIVE_ROW_MISSING)) {
        print_part(d, ": a row is missing: «", "true", "»");
    } else if (is_of_kind(d, ARCHIVE_ROW_ADDED)) {
        print_part(d, ": a row was added: «", "shown", "»");
    } else if (is_of_kind(d, ARCHIVE_MARKUP_DIFFERS)) {
        print_part(d, ": ", "shown", "");
    } else {
        printf(": the file %s", is_of_kind(d, ARCHIVE_FILE_ADDED) ? "was added" : "is missing");
    }
    printf("\n");
}

void tables_check_print(const struct tables_check *check)
{
    const size_t count = json_array_size(check->differences);
    char day[WORDS_SIZE];
    for (size_t i = 0; i < count && i < PRINTED_MAX; i++) {
        print_difference(json_array_get(check->differences, i));
    }
    if (count > PRINTED_MAX) {
        printf("… and %zu more, which -o json lists\n", count - PRINTED_MAX);
    }
    if (check->outcome == TABLES_AGREE) {
        printf("Tables agree with the entries. Their day is %s, and their school «",
            words_date(check->drawn.day, day));
        const char *name = year_archive_school_name(check->truth);
        const struct bytes first = check->drawn.name;
        text_write(name, strlen(name), stdout);
        if (!bytes_equal(first, bytes_of_text(name))) { /* Shown, because no entry proves it. */
            printf("», registered as «");
            text_write((const char *)first.data, first.size, stdout);
        }
        printf("».\n");
    } else if (check->outcome == TABLES_NOT_COMPARED) {
        printf("Tables not compared: %s.\n", check->reason);
    }
}

void tables_check_add_json(const struct tables_check *check, json_t *object)
{
    static const char *const outcomes[] = {[TABLES_AGREE] = "agree",
        [TABLES_DIFFER] = "differ",
        [TABLES_NOT_COMPARED] = "not_compared"};
    (void)json_object_set_new(object, "tables", json_string(outcomes[check->outcome]));
    (void)json_object_set(object, "differences", check->differences);
}

void tables_check_warn(const struct tables_check *check)
{
    if (check->has_other_guide) {
        say("the archive does not verify: its verify.py or README.txt is not that of any release "
            "that this program knows. Do not sign it, and do not run its verify.py. If a later "
            "release has made it, verify it with that release");
    } else if (check->lacks_label) {
        say("the archive does not verify: its entries are too new for an archive without the "
            "file " ARCHIVE_DRAWN
            ", so its tables may be forged. Do not sign it. If a program of 0.2.0 has "
            "made it, make it again with this one. --redraw DIR writes the true tables");
    } else if (check->outcome == TABLES_DIFFER) {
        say("the archive does not verify: its tables do not match its entries. Do not sign it. "
            "--redraw DIR writes the true tables. If nobody has edited the files, run zhurnalctl "
            "verify on the cluster");
        if (check->drawn.nodes_level > JOURNAL_LEVEL_MAX) {
            say("it says that nodes of a later release produced its tables: verify it with that "
                "one too");
        }
    } else if (check->outcome == TABLES_NOT_COMPARED) {
        say("WARNING: the marks in journal/ and tables/ were NOT verified. A forger can make any "
            "archive of such old entries look like this one. Read the tables that --redraw DIR "
            "writes, or make the "
            "archive again when all nodes and programs are upgraded");
    } else if (check->is_dated_early) {
        say("WARNING: the tables are dated before the last entry, so they may lack later absences "
            "and staff assignments. Either a clock was wrong, or the file " ARCHIVE_DRAWN
            " was changed");
    }
}
