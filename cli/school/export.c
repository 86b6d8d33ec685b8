/* zhurnalctl export: writes a whole school as a zip of workbooks and OneRoster files, or its
 * journal as an SQLite file for an auditor. */
#include "base/file.h"
#include "base/wall_clock.h"
#include "cli/client/document_fetch.h"
#include "cli/client/records.h"
#include "cli/client/session.h"
#include "cli/common/copy_out.h"
#include "cli/common/options.h"
#include "cli/common/scratch.h"
#include "documents/export/school_export.h"
#include "journal/entry/entry.h"
#include "journal/reports/extract.h"
#include "journal/reports/fill.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* ---- --zip ---- */

/* --zip writes the same zip that the head gets from «Выгрузить школу» in the portal. */

static void show_progress(const void *export, struct progress *progress)
{
    const struct school_export_counts counts = school_export_counts(export);
    progress->what = "reading pages";
    progress->total = counts.pages_in_all;
    if (counts.pages > 0) {
        progress_at(progress, counts.pages);
    }
}

/* Writes the zip to `out`. Returns the exit code, after printing any error. */
static int export_zip_write(struct cli_session *session,
    const struct school_export_options *options, FILE *out, struct school_export_counts *counts)
{
    struct school_export *export = school_export_create(options);
    struct error err;
    FILE *zip;
    if (export == NULL) {
        say("out of memory");
        return EXIT_REFUSED;
    }
    int code = document_fetch(session, school_export_calls(export), show_progress, export);
    if (code == EXIT_OK && school_export_finish(export, &zip, &err) != STATUS_OK) {
        code = say_error(&err);
    } else if (code == EXIT_OK && !copy_out(zip, out)) {
        say("the zip cannot be written: %s", strerrordesc_np(errno));
        code = EXIT_REFUSED;
    }
    *counts = school_export_counts(export);
    school_export_free(export);
    return code;
}

/* ---- the command ---- */

static struct {
    struct cli_session session;
    struct fill fill;
    struct extract extract;
    uint64_t school, last;
    const char *file, *zip;
    struct school_export_options options;
    bool with_texts;
} export;

static void note_hidden(void *arg, const Zhurnal__V1__ReplayResponse *response)
{
    (void)arg;
    export.fill.hidden = response->hidden_events;
    export.fill.hidden_count = response->n_hidden_events;
}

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

static int take_registration(const Zhurnal__V1__Fact *fact, struct error *err)
{
    struct record record;
    struct arena arena;
    arena_init(&arena, ENTRY_ARENA_LIMIT);
    int status = extract_make_registration(fact->event, fact->ref->entry_id.data, &arena, &record)
        ? take(NULL, &record, &(struct verdict){.outcome = VERDICT_ACCEPTED}, err)
        : error_no_memory(err);
    arena_reset(&arena);
    return status;
}

/* Gets the school's registration by GetSchool, for an auditor who may not read school 0. */
static int ask_registration(struct error *err)
{
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    struct rpc_answer answer;
    request.school = export.school;
    int code = session_call(&export.session, &request.base, &answer) == GRPC_OK
        ? EXIT_OK
        : say_failure(answer.code, answer.sentence);
    const Zhurnal__V1__GetSchoolResponse *school = (const void *)answer.message;
    for (size_t i = 0; code == EXIT_OK && i < school->n_facts; i++) {
        const Zhurnal__V1__Fact *fact = school->facts[i];
        if (fact->event != NULL && fact->ref != NULL && fact->ref->entry_id.len == UUID_SIZE &&
            fact->event->kind_case == ZHURNAL__V1__EVENT__KIND_SCHOOL_REGISTERED) {
            code = take_registration(fact, err) == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
            break;
        }
    }
    rpc_answer_deinit(&answer);
    return code;
}

/* Reads the school's entries, and its registration from the cluster's own entries (school 0). */
static int read_school(struct error *err)
{
    uint64_t schools[] = {export.school, 0};
    Zhurnal__V1__ReplayRequest request = ZHURNAL__V1__REPLAY_REQUEST__INIT;
    const struct records_taker taker = {.take = take, .note = note_hidden};
    request.with_hidden_events = true;
    request.schools = schools;
    const bool audits_some = identity_audits_some(tls_context_identity(export.session.tls));
    request.n_schools = audits_some ? 1 : sizeof schools / sizeof *schools;
    session_find(&export.session);
    int code = audits_some ? ask_registration(err) : EXIT_OK;
    return code == EXIT_OK
        ? records_read(&export.session, export.session.current, &request, &taker, err)
        : code;
}

/* Creates a private file. An existing file is refused, because it may be another export. */
static FILE *make_file(const char *path)
{
    int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
    FILE *file = fd >= 0 ? fdopen(fd, "w") : NULL;
    if (file == NULL) {
        say("%s cannot be made: %s", path, strerrordesc_np(errno));
    }
    if (file == NULL && fd >= 0) {
        (void)close(fd);
    }
    return file;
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

/* During the export, the school's facts are stored in a temporary directory. */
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
        FILE *file = make_file(export.file);
        code = file != NULL && fclose(file) == 0 ? write_file() : EXIT_REFUSED;
        extract_close(&export.extract);
    }
    scratch_remove(path);
    return code;
}

static int export_zip(void)
{
    struct school_export_counts counts;
    FILE *file = make_file(export.zip);
    if (file == NULL) {
        return EXIT_REFUSED;
    }
    export.options.school = export.school;
    export.options.now_ms = wall_clock_ms();
    int code = export_zip_write(&export.session, &export.options, file, &counts);
    bool is_stored = fflush(file) == 0 && file_flush_with_name(fileno(file), export.zip);
    if ((fclose(file) != 0 || !is_stored) && code == EXIT_OK) {
        say("%s cannot be written: %s", export.zip, strerrordesc_np(errno));
        code = EXIT_REFUSED;
    }
    if (code != EXIT_OK) {
        (void)unlink(export.zip);
        return code;
    }
    (void)printf("%s has the school up to index %" PRIu64
                 ": %zu persons, %zu classes, %zu lessons, %zu marks, %zu absences\n",
        export.zip, counts.index, counts.persons, counts.classes, counts.lessons, counts.marks,
        counts.absences);
    return EXIT_OK;
}

static int run(const struct context *context, int argc, char **argv)
{
    (void)argc, (void)argv;
    if (export.school == 0 || (export.file == NULL) == (export.zip == NULL)) {
        say("what, and where to? give --school ID, and --zip FILE or --sqlite FILE");
        return EXIT_WRONG_USE;
    }
    if (export.file != NULL && (export.options.person != 0 || export.options.role != 0)) {
        say("--person and --role go with --zip: --sqlite reads the log, which is for auditors");
        return EXIT_WRONG_USE;
    }
    int code = session_open(&export.session, context);
    if (code == EXIT_OK) {
        code = export.zip != NULL ? export_zip() : export_school();
        session_close(&export.session);
    }
    return code;
}

static const struct option_row options[] = {
    {"school", .number = &export.school, .low = 1},
    {"zip", .text = &export.zip},
    {"sqlite", .text = &export.file},
    {"with-texts", .flag = &export.with_texts},
    OPTIONS_ACTOR(export.options),
    {0},
};

const struct command export_command = {
    .name = "export",
    .summary = "writes a whole school into a zip file or an SQLite file",
    .help = "zhurnalctl export --school ID --zip FILE [--person ID --role ROLE]\n"
            "    Exports the people, classes, timetable, lessons, marks and absences of all\n"
            "    school years. The zip file contains an Excel workbook for each year, and a\n"
            "    OneRoster set that \"import\" can read. An auditor does not need --person.\n"
            "    With the certificate of a front end (a client application), --person must be\n"
            "    the head of the school.\n"
            "\n"
            "zhurnalctl export --school ID --sqlite FILE [--with-texts]\n"
            "    Exports a database with one table for each kind of journal event. It\n"
            "    requires an auditor's certificate. See docs/audit.md for example queries.\n"
            "  --with-texts  Also exports names and other texts about people.\n"
            "\n"
            "    With both --zip and --sqlite, only the owner can read FILE, and an existing\n"
            "    file is never overwritten.\n",
    .options = options,
    .usual_caller = "auditor",
    .run = run,
};
