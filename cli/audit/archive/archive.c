/* zhurnalctl archive: makes the archive of a school year, and verifies one. */
#include "base/hex.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "cli/audit/archive/archive_directory.h"
#include "cli/audit/archive/tables_check.h"
#include "cli/audit/log_keys.h"
#include "cli/client/document_fetch.h"
#include "cli/common/json_out.h"
#include "cli/common/text.h"
#include "documents/archive/year_archive.h"
#include "proto/codec/draft_builder.h"
#include "rpc/certs/log_key.h"

#include <jansson.h>

#include <inttypes.h>

static struct {
    struct cli_session session;
    struct year_archive_options options;
    const char *keys_file, *fingerprint, *redraw;
    bool is_registered;
    struct note_keys keys;
    struct year_archive *archive;
} job;

/* ---- printing the findings. verify.py prints the same, except the line about the tables ---- */

static void print_text(const struct archive_findings *found, const struct tables_check *tables)
{
    char digits[2 * SHA256_SIZE + 1];
    char key[NOTE_KEY_TEXT_SIZE];
    char moment[TIME_TEXT_SIZE];
    printf("Cluster         %s\nSchool          %" PRIu64 "\nYear            ",
        hex_encode(found->checkpoint.cluster, UUID_SIZE, digits), found->checkpoint.school);
    text_write(found->label, strlen(found->label), stdout);
    printf("\nEntries         %" PRIu64 "; the year begins with entry %" PRIu64 "; %" PRIu64
           " before it are omitted\nLast recorded   %s\n",
        found->checkpoint.size, found->first_of_year, found->omitted,
        time_text(found->last_ms, TIME_AS_SECOND_UTC, moment));
    for (size_t i = 0; i < found->signer_count; i++) {
        const struct archive_signer *signer = &found->signers[i];
        if (signer->key.type == NOTE_KEY_WITNESS) {
            printf("Witnessed       %" PRIu64 " entries on %s, by\n", signer->size,
                time_text(signer->time_s < INT64_MAX / MS_IN_S ? signer->time_s * MS_IN_S : 0,
                    TIME_AS_SECOND_UTC, moment));
        }
        printf("%-16s%s\n", signer->key.type == NOTE_KEY_LOG ? "Signed by" : "",
            note_key_text(&signer->key, key));
    }
    printf("Files           %zu\nFingerprint     %s\n", found->file_count,
        hex_encode(found->sums_sha256, SHA256_SIZE, digits));
    if (tables != NULL) {
        tables_check_print(tables);
    }
    if (tables == NULL || tables->outcome != TABLES_DIFFER) {
        printf("The archive is whole.\n");
    }
}

static int print_json(const struct archive_findings *found, const struct tables_check *tables)
{
    char cluster[2 * UUID_SIZE + 1];
    char fingerprint[2 * SHA256_SIZE + 1];
    char key[NOTE_KEY_TEXT_SIZE];
    json_t *signers = json_array();
    for (size_t i = 0; i < found->signer_count; i++) {
        const struct archive_signer *signer = &found->signers[i];
        const bool is_witness = signer->key.type == NOTE_KEY_WITNESS;
        (void)json_array_append_new(signers,
            json_pack("{ss sb sI so*}", "key", note_key_text(&signer->key, key), "witness",
                is_witness, "entries", (json_int_t)signer->size, "time_s",
                is_witness ? json_integer(signer->time_s) : NULL));
    }
    json_t *object = json_pack("{ss sI so* sI sI sI sI so sI ss}", "cluster",
        hex_encode(found->checkpoint.cluster, UUID_SIZE, cluster), "school",
        (json_int_t)found->checkpoint.school, "year", json_string(found->label), "entries",
        (json_int_t)found->checkpoint.size, "first_of_year", (json_int_t)found->first_of_year,
        "omitted", (json_int_t)found->omitted, "last_recorded_ms", (json_int_t)found->last_ms,
        "signers", signers, "files", (json_int_t)found->file_count, "fingerprint",
        hex_encode(found->sums_sha256, SHA256_SIZE, fingerprint));
    if (tables != NULL) {
        tables_check_add_json(tables, object);
    }
    return json_out_print(object);
}

/* Prints the result of checking an archive. `tables` is NULL if the archive was just made. */
static int print_findings(const struct context *context, const struct archive_findings *found,
    const struct tables_check *tables)
{
    if (context->json) {
        return print_json(found, tables);
    }
    print_text(found, tables);
    return EXIT_OK;
}

/* ---- verifying ---- */

static int verify_files(
    const struct context *context, struct archive_files files, const struct archive_trust *trust)
{
    struct archive_findings found;
    struct tables_check tables = {0};
    struct error err;
    int code = EXIT_REFUSED;
    if (archive_check(files, trust, &found, &err) != STATUS_OK ||
        tables_check_run(files, &found, job.redraw != NULL, &tables, &err) != STATUS_OK) {
        say("the archive does not verify: %s", err.text);
    } else {
        code = print_findings(context, &found, &tables);
        code = tables.outcome == TABLES_DIFFER ? EXIT_REFUSED : code;
        (void)fflush(stdout);
        tables_check_warn(&tables);
        if (job.redraw != NULL &&
            archive_directory_write(job.redraw, year_archive_files(tables.truth), &err) !=
                STATUS_OK) {
            code = say_error(&err);
        } else if (job.redraw != NULL) {
            say("the tables computed from the entries are in %s", job.redraw);
        }
    }
    tables_check_deinit(&tables);
    return code;
}

/* Trusts only --keys, not log.pub of --tls: in 25 years that may belong to another cluster. */
static int verify(const struct context *context, const char *directory)
{
    uint8_t fingerprint[SHA256_SIZE];
    struct archive_files files;
    struct error err;
    if (job.fingerprint != NULL && !hex_decode(job.fingerprint, fingerprint, SHA256_SIZE)) {
        say("--fingerprint takes the SHA-256 of " ARCHIVE_SUMS ": 64 digits and letters");
        return EXIT_WRONG_USE;
    }
    if (job.redraw != NULL && archive_directory_check_free(job.redraw, &err) != STATUS_OK) {
        return say_error(&err);
    }
    int code = job.keys_file != NULL ? log_keys_load(context, job.keys_file, &job.keys) : EXIT_OK;
    if (code != EXIT_OK) {
        return code;
    }
    const struct archive_trust trust = {
        .keys = &job.keys, .sums_sha256 = job.fingerprint != NULL ? fingerprint : NULL};
    if (archive_directory_read(directory, &files, &err) == STATUS_OK) {
        code = verify_files(context, files, &trust);
    } else {
        say("the archive does not verify: %s", err.text);
        code = EXIT_REFUSED;
    }
    archive_directory_free(&files);
    return code;
}

/* ---- making ---- */

static void show_progress(const void *archive, struct progress *progress)
{
    static const char *const steps[][2] = {{"step 1 of 3, tables", "pages"},
        {"step 2 of 3, journals", "documents"}, {"step 3 of 3, entries", "entries"}};
    const struct year_archive_progress at = year_archive_progress(archive);
    progress->what = steps[at.step][0];
    progress->unit = steps[at.step][1];
    progress->total = at.total;
    progress_at(progress, at.done);
}

static int register_archive(const struct context *context)
{
    Zhurnal__V1__PrintoutIssued issued;
    struct draft_builder builder;
    struct rpc_answer answer;
    int code = EXIT_OK;
    draft_builder_init(&builder, job.options.school);
    draft_builder_set_actor(&builder, job.options.person, ZHURNAL__V1__ROLE__ROLE_HEAD);
    uuid7(wall_clock_ms(), builder.id);
    year_archive_fill_event(job.archive, &builder.event, &issued);
    if (session_call(&job.session, &builder.request.base, &answer) != GRPC_OK) {
        say("the archive is intact, but the journal has not confirmed its registration");
        code = say_failure(answer.code, answer.sentence);
    } else if (!context->json) {
        const Zhurnal__V1__AppendResponse *recorded = (const void *)answer.message;
        printf("It is registered at index %" PRIu64 ".\n", recorded->index);
    }
    rpc_answer_deinit(&answer);
    return code;
}

static int make_with(const struct context *context, const char *directory)
{
    struct error err;
    int code =
        document_fetch(&job.session, year_archive_calls(job.archive), show_progress, job.archive);
    if (code != EXIT_OK) {
        return code;
    }
    if (year_archive_finish(job.archive, &err) != STATUS_OK ||
        archive_directory_write(directory, year_archive_files(job.archive), &err) != STATUS_OK) {
        return say_error(&err);
    }
    const char *witness = year_archive_dispute(job.archive);
    if (witness != NULL) {
        say("the witness %s has seen other entries in this journal, and the archive says so. Find "
            "the reason before the head signs it",
            witness);
    }
    code = print_findings(context, year_archive_findings(job.archive), NULL);
    if (!context->json) {
        printf(
            "\nOpen %s/index.html. Have 'zhurnalctl archive verify' compare its tables, outside\n"
            "the district. Then let the head sign " ARCHIVE_SUMS
            ", or store the fingerprint separately.\n",
            directory);
    }
    return code == EXIT_OK && job.is_registered ? register_archive(context) : code;
}

static int make(const struct context *context, const char *directory)
{
    struct buffer keys = {0};
    struct error err;
    if (archive_directory_check_free(directory, &err) != STATUS_OK) {
        return say_error(&err);
    }
    int code = log_keys_load(context, job.keys_file, &job.keys);
    code = code == EXIT_OK ? session_open(&job.session, context) : code;
    if (code != EXIT_OK) {
        return code;
    }
    if (job.keys.count == 0 || log_key_public_text(&job.keys, &keys) == STATUS_OK) {
        job.options.keys = buffer_bytes(&keys);
        job.options.now_ms = wall_clock_ms();
        job.archive = year_archive_create(&job.options);
    }
    buffer_deinit(&keys);
    if (job.archive == NULL) {
        say("out of memory");
        code = EXIT_REFUSED;
    } else {
        session_find(&job.session);
        code = make_with(context, directory);
    }
    session_close(&job.session);
    year_archive_free(job.archive);
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    const bool names_a_year = job.options.school != 0 && job.options.year != NULL;
    if (job.is_registered && job.options.person == 0) {
        say("only the head registers an archive: give --person, and a front end's certificate");
        return EXIT_WRONG_USE;
    }
    if (argc == 2 && strcmp(argv[0], "verify") == 0 && job.options.school == 0 &&
        job.options.year == NULL) {
        return verify(context, argv[1]);
    }
    if (argc == 1 && names_a_year && job.fingerprint == NULL && job.redraw == NULL) {
        return make(context, argv[0]);
    }
    say("archive --school ID --year YEAR DIR, or archive verify DIR? see 'zhurnalctl archive "
        "--help'");
    return EXIT_WRONG_USE;
}

static const struct option_row options[] = {
    {"school", .number = &job.options.school, .low = 1},
    {"year", .text = &job.options.year},
    {"person", .number = &job.options.person, .low = 1},
    {"register", .flag = &job.is_registered},
    {"keys", .text = &job.keys_file},
    {"fingerprint", .text = &job.fingerprint},
    {"redraw", .text = &job.redraw},
    {0},
};

const struct command archive_command = {
    .name = "archive",
    .summary = "creates or verifies the archive of a school year",
    .help = "zhurnalctl archive --school ID --year YEAR DIR\n"
            "    Writes the archive of a school year into the new directory DIR: the journals\n"
            "    as HTML, the tables as CSV, the entries, a signed checkpoint (a hash of the\n"
            "    school's entries), and the script verify.py. The archive can be read and\n"
            "    verified without zhurnal. The command requires an auditor's certificate, or\n"
            "    --person.\n"
            "  --year YEAR   The school year, as 2026/27 or 2026, or its id.\n"
            "  --person ID   The head of the school, if you use the certificate of a front\n"
            "                end (a client application).\n"
            "  --register    Adds the archive to the school's register of documents. Requires\n"
            "                --person.\n"
            "  --keys FILE   The cluster's public keys (default: log.pub in the directory of\n"
            "                --tls).\n"
            "\n"
            "zhurnalctl archive verify DIR [--keys FILE] [--fingerprint SHA256]\n"
            "    Verifies a school year's archive offline, as the script verify.py in it\n"
            "    does. The command also rebuilds the tables and journals from the entries. If\n"
            "    a cell, row or file differs, it reports the difference and exits with\n"
            "    code 1. It does so too if verify.py or README.txt is not that of a release.\n"
            "\n"
            "    For an archive made by an earlier release of zhurnal, the command warns\n"
            "    \"Tables not compared\", and exits with code 0. The exit code is 1 if such an\n"
            "    older archive has no tables, or has entries that are too new for that\n"
            "    release.\n"
            "  --keys FILE   Public keys that you obtained separately, and that must have\n"
            "                signed the archive: the lines of log.pub and witness.pub.\n"
            "  --fingerprint SHA256\n"
            "                The expected hash of the archive's file SHA256SUMS. The hash was\n"
            "                printed when the archive was created.\n"
            "  --redraw DIR  Writes the rebuilt tables and journals into this new directory,\n"
            "                even for an archive of an earlier release.\n",
    .options = options,
    .operands_max = 2,
    .usual_caller = "auditor",
    .run = run,
};
