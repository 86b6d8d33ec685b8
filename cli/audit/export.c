/* zhurnalctl export: one school's journal as an SQLite file, for an auditor. */
#include "cli/client/records.h"
#include "cli/common/scratch.h"
#include "node/journal/reports/extract.h"
#include "node/journal/reports/fill.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static struct {
    struct cli_session session;
    struct fill fill;
    struct extract extract;
    uint64_t school, last;
    const char *file;
    bool with_texts;
} export;

static int take(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    (void)arg;
    export.last = record->index;
    if (said == NULL) {
        return STATUS_OK;
    }
    fill_add(&export.fill, record, said);
    return export.fill.status != STATUS_OK
        ? error_set(err, export.fill.status, "%s", export.fill.reason)
        : extract_add(&export.extract, record, said, err);
}

/* School 0 tells when the school was registered. */
static int read_school(struct error *err)
{
    uint64_t schools[] = {0, export.school};
    Zhurnal__V1__ReplayRequest request = ZHURNAL__V1__REPLAY_REQUEST__INIT;
    const struct records_taker taker = {.take = take};
    request.schools = schools;
    request.n_schools = sizeof schools / sizeof *schools;
    session_find(&export.session);
    return records_read(&export.session, export.session.current, &request, &taker, err);
}

/* Makes the file for its owner alone. Refuses one that exists: it may be another export. */
static bool make_file(void)
{
    int fd = open(export.file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
    if (fd < 0) {
        say("%s cannot be made: %s", export.file, strerrordesc_np(errno));
        return false;
    }
    (void)close(fd);
    return true;
}

static int write_file(void)
{
    struct error err = {0};
    const struct fill_options options = {
        .school = export.school, .is_export = true, .with_texts = export.with_texts};
    int status = fill_open(&export.fill, export.file, &options, &err);
    int code = status == STATUS_OK ? read_school(&err) : EXIT_REFUSED;
    const struct journal_reader *facts = NULL;
    if (code == EXIT_OK && extract_read(&export.extract, &facts, &err) != STATUS_OK) {
        code = EXIT_REFUSED;
    }
    int closed = fill_close(&export.fill, export.last, facts, code == EXIT_OK ? &err : NULL);
    if (err.status != STATUS_OK) {
        (void)say_error(&err);
    }
    if (code != EXIT_OK || closed != STATUS_OK) {
        (void)unlink(export.file);
        return code != EXIT_OK ? code : EXIT_REFUSED;
    }
    (void)printf("%s has the journal up to index %" PRIu64 "\n", export.file, export.last);
    return EXIT_OK;
}

/* The school's facts stand in a temporary directory meanwhile. */
static int export_school(void)
{
    char path[CLI_PATH_SIZE];
    struct error err;
    int code;
    if (!scratch_make(path)) {
        return EXIT_REFUSED;
    }
    if (extract_open(&export.extract, path, &err) != STATUS_OK) {
        code = say_error(&err);
    } else {
        code = make_file() ? write_file() : EXIT_REFUSED;
        extract_close(&export.extract);
    }
    scratch_remove(path);
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    (void)argc, (void)argv;
    if (export.school == 0 || export.file == NULL) {
        say("what, and where to? give --school ID and --sqlite FILE");
        return EXIT_WRONG_USE;
    }
    int code = session_open(&export.session, context);
    if (code == EXIT_OK) {
        code = export_school();
        session_close(&export.session);
    }
    return code;
}

static const struct option_row options[] = {
    {"school", .number = &export.school, .low = 1},
    {"sqlite", .text = &export.file},
    {"with-texts", .flag = &export.with_texts},
    {0},
};

const struct command export_command = {
    .name = "export",
    .summary = "writes a school's journal into an SQLite file",
    .help = "zhurnalctl export --school ID --sqlite FILE [--with-texts]\n"
            "    For auditors. The file has a table for each kind of event: docs/audit.md\n"
            "    shows queries to begin with. Only its owner can read it.\n"
            "  --with-texts  also writes names and other texts about persons\n",
    .options = options,
    .run = run,
};
