/* zhurnalctl verify: judges the whole log anew and compares the nodes with each other. */
#include "cli/audit/verify_report.h"
#include "cli/common/scratch.h"
#include "rpc/tls/tls.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { COPIES_MAX = 2 * ENDPOINTS_MAX };

static struct {
    struct cli_session session;
    struct verifier verifier;
    struct verify_copy copies[COPIES_MAX];
    size_t count;
    const char *by, *backup_key;
} verify;

/* ---- copies ---- */

static bool take_copy(struct verify_copy copy)
{
    if (verify.count == ENDPOINTS_MAX) {
        say("--data and --backup can be given %d times", ENDPOINTS_MAX);
        return false;
    }
    verify.copies[verify.count++] = copy;
    return true;
}

static bool take_directory(void *arg, const char *text)
{
    (void)arg;
    return take_copy((struct verify_copy){.name = text, .directory = text});
}

static bool take_backup(void *arg, const char *text)
{
    (void)arg;
    return take_copy((struct verify_copy){.name = text, .backup = text});
}

static int describe(const struct context *context)
{
    int code = EXIT_OK;
    bool calls = verify.count == 0 || context->own_endpoints;
    for (unsigned i = 0; calls && i < context->endpoint_count; i++) {
        verify.copies[verify.count++] =
            (struct verify_copy){.name = context->endpoints[i], .endpoint = i};
    }
    for (size_t i = 0; i < verify.count && code == EXIT_OK; i++) {
        struct verify_copy *copy = &verify.copies[i];
        copy->context = context;
        copy->backup_key = verify.backup_key;
        code = verify_copy_describe(copy, &verify.session);
        if (code == EXIT_OK && memcmp(copy->cluster, verify.copies[0].cluster, UUID_SIZE) != 0) {
            say("%s and %s are of different clusters", verify.copies[0].name, copy->name);
            code = EXIT_WRONG_USE;
        }
    }
    return code;
}

static int by_length(const void *left, const void *right)
{
    const struct verify_copy *a = left;
    const struct verify_copy *b = right;
    return (a->last < b->last) - (a->last > b->last);
}

/* ---- verifying ---- */

static int take_first(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    return verifier_take(arg, record, said, err);
}

static int take_other(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    return verifier_compare(arg, record, said, err);
}

static int check_digests(const struct verify_copy *copy, struct error *err)
{
    int status = STATUS_OK;
    for (size_t i = 0; i < copy->digest_count && status == STATUS_OK; i++) {
        if (copy->digests[i].index <= verify.verifier.counts.records) {
            status = verifier_check_digest(
                &verify.verifier, copy->digests[i].index, copy->digests[i].digest, err);
        }
    }
    return status;
}

/* The longest copy is judged, and the others are compared with it. */
static int verify_copies(void)
{
    struct error err = {0};
    int code = EXIT_OK;
    qsort(verify.copies, verify.count, sizeof *verify.copies, by_length);
    for (size_t i = 0; i < verify.count && code == EXIT_OK; i++) {
        const struct verify_copy *copy = &verify.copies[i];
        const struct records_taker taker = {
            .take = i == 0 ? take_first : take_other, .arg = &verify.verifier};
        code = verify_copy_read(copy, &verify.session, &taker, &err);
        if (code == EXIT_OK && i == 0 && verifier_end(&verify.verifier, &err) != STATUS_OK) {
            code = EXIT_REFUSED;
        }
        if (code == EXIT_OK && check_digests(copy, &err) != STATUS_OK) {
            code = EXIT_REFUSED;
        }
        if (err.status != STATUS_OK) {
            say("%s: %s", copy->name, err.text);
        }
    }
    return code;
}

/* ---- the report ---- */

static int report(const struct context *context)
{
    const struct verify_report made = {.verifier = &verify.verifier,
        .copies = verify.copies,
        .copy_count = verify.count,
        .by = verify.by != NULL          ? verify.by
            : verify.session.tls != NULL ? tls_context_identity(verify.session.tls)->name
                                         : NULL,
        .now_s = time(NULL)};
    struct verify_report written = made;
    memcpy(written.cluster, verify.copies[0].cluster, UUID_SIZE);
    int status = verify_report_write(&written, context->json, stdout);
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static int verify_in(const char *path, const struct context *context)
{
    struct error err;
    if (verifier_open(&verify.verifier, path, verify.copies[0].group, &err) != STATUS_OK) {
        return say_error(&err);
    }
    int code = verify_copies();
    if (code == EXIT_OK) {
        code = report(context);
    }
    verifier_close(&verify.verifier);
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    char path[CLI_PATH_SIZE];
    (void)argc, (void)argv;
    bool calls = verify.count == 0 || context->own_endpoints;
    int code = calls ? session_open(&verify.session, context) : EXIT_OK;
    if (code != EXIT_OK) {
        return code;
    }
    code = describe(context);
    if (code == EXIT_OK && !scratch_make(path)) {
        code = EXIT_REFUSED;
    } else if (code == EXIT_OK) {
        code = verify_in(path, context);
        scratch_remove(path);
    }
    if (calls) {
        session_close(&verify.session);
    }
    return code;
}

static const struct option_row options[] = {
    {"data", .take = take_directory},
    {"backup", .take = take_backup},
    {"backup-key", .text = &verify.backup_key},
    {"by", .text = &verify.by},
    {0},
};

const struct command verify_command = {
    .name = "verify",
    .summary = "judges the whole log anew, and compares the nodes",
    .help = "zhurnalctl verify [--data DIR]... [--backup FILE]... [--by NAME]\n"
            "    Reads the log of every --endpoint, recomputes each hash, verdict and digest,\n"
            "    and prints a report that an inspector can file. At the first difference it\n"
            "    names the index and ends with exit code 1. Needs an auditor's certificate.\n"
            "  --data DIR  verifies the data directory of a stopped node, without a call\n"
            "  --backup FILE  verifies a backup. An encrypted one needs the private key: see\n"
            "              zhurnalctl backup --help\n"
            "  --by NAME   who verifies, for the report; else the certificate's name\n",
    .options = options,
    .run = run,
};
