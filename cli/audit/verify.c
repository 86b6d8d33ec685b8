/* zhurnalctl verify: validates the whole log again, compares the nodes' logs with each other, and
 * compares the data that the nodes serve with the result of the validation. */
#include "cli/audit/verify.h"

#include "base/hex.h"
#include "cli/audit/against_show.h"
#include "cli/audit/log_keys.h"
#include "cli/audit/verify_school.h"
#include "cli/client/present_nodes.h"
#include "cli/common/options.h"
#include "cli/common/progress.h"
#include "cli/common/scratch.h"
#include "rpc/tls/tls.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { COPIES_MAX = 2 * ENDPOINTS_MAX, SEED_MAX = 999999999 };

static struct {
    struct cli_session session;
    struct verifier verifier;
    struct verify_copy copies[COPIES_MAX];
    size_t count;
    const char *by, *backup_key, *keys_file;
    uint64_t schools[IDENTITY_SCHOOLS_MAX];
    size_t school_count;
    struct note_keys keys;
    struct evidence_list evidence;
    struct against against;
    struct served_comparison comparison;
    bool has_scope, must_compare;
    struct progress progress;      /* The progress of reading a node's log. */
    char *other_entry;             /* A copy's entry that differs from the longest copy. */
    struct erased_findings erased; /* Counts of erased texts, from the copy that lacks most. */
    uint64_t uncovered;            /* Erased parts of backups that no erasure record covers. */
    struct verify_observer *observer;
    struct school_names names; /* Empty if the observer has the names. */
} verify;

static const struct school_names *school_names(void)
{
    return verify.observer->schools != NULL ? verify.observer->schools : &verify.names;
}

/* Only the Russian report shows the names of schools. A failure to read them is ignored. */
static void read_school_names(const struct context *context)
{
    if (verify.observer->schools == NULL && !context->json && verify.session.tls != NULL) {
        (void)school_names_read(&verify.names, &verify.session);
    }
}

static int log_is_wrong(struct wrong_record wrong)
{
    verify.observer->wrong = wrong;
    verify.observer->is_log_wrong = true;
    return EXIT_REFUSED;
}

/* ---- copies ---- */

static bool take_copy(struct verify_copy copy)
{
    if (verify.count == ENDPOINTS_MAX) {
        say("--data and --backup can be given at most %d times", ENDPOINTS_MAX);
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
        copy->comparison = &verify.comparison;
        copy->backup_key = verify.backup_key;
        code = verify_copy_describe(copy, &verify.session);
        if (code == EXIT_OK && memcmp(copy->cluster, verify.copies[0].cluster, UUID_SIZE) != 0) {
            say("%s and %s are from different clusters", verify.copies[0].name, copy->name);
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

/* ---- evidence ---- */

static bool take_evidence(void *arg, const char *text)
{
    struct error err;
    (void)arg;
    if (evidence_read(&verify.evidence, text, &err) != STATUS_OK) {
        say("%s", err.text);
        return false;
    }
    return true;
}

static int check_cluster_of_evidence(const uint8_t cluster[UUID_SIZE])
{
    char ours[2 * UUID_SIZE + 1];
    char theirs[2 * UUID_SIZE + 1];
    for (size_t i = 0; i < verify.evidence.count; i++) {
        const struct evidence *piece = &verify.evidence.pieces[i];
        if (memcmp(piece->checkpoint.cluster, cluster, UUID_SIZE) != 0) {
            say("%s is from another cluster: it specifies %s, and this journal belongs to %s",
                piece->file, hex_encode(piece->checkpoint.cluster, UUID_SIZE, theirs),
                hex_encode(cluster, UUID_SIZE, ours));
            return EXIT_WRONG_USE;
        }
    }
    return EXIT_OK;
}

static int take_validated(void *arg, const struct record *record, const struct verdict *verdict)
{
    return against_take(arg, record, verdict);
}

/* ---- verifying ---- */

static void note_record(void *arg, const Zhurnal__V1__ReplayResponse *response)
{
    progress_at(&verify.progress, response->index);
    rebuild_note_withheld(arg, response);
}

static int take_first(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    const int status = verifier_take(arg, record, said, err);
    if (status == STATUS_OK) {
        rebuild_keep(&verify.comparison.rebuild, record);
    }
    return status;
}

static int take_other(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    const int status = verifier_compare(arg, record, said, err);
    if (status != STATUS_OK && record_is_entry(record->kind)) {
        verify.other_entry = against_describe(record, said);
    }
    return status;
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

/* Checks that an erasure record permits each erased text. For a backup, a missing one is only a
 * warning: its node may have got erased records from another node before their erasure record. */
static int check_erased(const struct verify_copy *copy, struct error *err)
{
    struct erased_findings found;
    if (verifier_check_erased(&verify.verifier, &found, err) != STATUS_OK) {
        return EXIT_REFUSED;
    }
    verify.erased = found.parts > verify.erased.parts ? found : verify.erased;
    if (found.unblocked.count > 0) {
        say("%s: index %" PRIu64 ": part %" PRIu32
            " is withheld, and no processing block covers it",
            copy->name, found.unblocked.index, found.unblocked.part);
        say("this is a forgery, unless a head has recorded a processing block while verify ran: "
            "verify again");
        return log_is_wrong((struct wrong_record){copy->name, NULL, found.unblocked.index});
    }
    if (found.uncovered == 0) {
        return EXIT_OK;
    }
    verify.uncovered = found.uncovered > verify.uncovered ? found.uncovered : verify.uncovered;
    verify_report_say_uncovered(copy->name, &found, copy->backup != NULL);
    return copy->backup != NULL
        ? EXIT_OK
        : log_is_wrong((struct wrong_record){copy->name, NULL, found.index});
}

static int take_quietly(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    return verifier_compare(arg, record, said, err);
}

/* Locates the wrong record of copy i, which a wrong digest alone cannot do. For the first copy,
 * this reads the second one to compare. Only an observer needs that, so plain `verify` skips it. */
static struct wrong_record find_wrong_record(size_t i)
{
    const struct records_taker taker = {
        .take = take_quietly, .note = rebuild_note_withheld, .arg = &verify.verifier};
    struct error err = {0};
    if (verify.observer->take != NULL && i == 0 && verify.verifier.differing_index == 0 &&
        verify.count > 1 && verify.verifier.counts.records == verify.copies[0].last) {
        (void)verify_copy_read(&verify.copies[1], &verify.session, &taker, &err);
    }
    return (struct wrong_record){.copy = verify.copies[i].name,
        .other = verify.other_entry != NULL ? verify.copies[0].name : NULL,
        .index = verify.verifier.differing_index};
}

/* The longest copy is validated, and the others are compared with it. */
static int verify_copies(void)
{
    struct error err = {0};
    int code = EXIT_OK;
    qsort(verify.copies, verify.count, sizeof *verify.copies, by_length);
    for (size_t i = 0; i < verify.count && code == EXIT_OK; i++) {
        const struct verify_copy *copy = &verify.copies[i];
        const struct records_taker taker = {
            .take = i == 0 ? take_first : take_other, .note = note_record, .arg = &verify.verifier};
        progress_begin(&verify.progress, copy->name, copy->last);
        code = verify_copy_read(copy, &verify.session, &taker, &err);
        progress_end(&verify.progress);
        if (code == EXIT_OK && i == 0 && verifier_end(&verify.verifier, &err) != STATUS_OK) {
            code = EXIT_REFUSED;
        }
        if (code == EXIT_OK && check_digests(copy, &err) != STATUS_OK) {
            code = EXIT_REFUSED;
        }
        code = code == EXIT_OK ? check_erased(copy, &err) : code;
        if (err.status != STATUS_OK) {
            say("%s: %s", copy->name, err.text);
            code = err.status == STATUS_CORRUPT ? log_is_wrong(find_wrong_record(i)) : code;
        }
        if (copy->chain != NULL) {
            backup_find_advise(copy->chain);
        }
        if (verify.other_entry != NULL) {
            say("at that index %s has: %s", copy->name, verify.other_entry);
            say("it was compared with %s, and either may be the wrong one. Verify each alone, "
                "with --against",
                verify.copies[0].name);
            free(verify.other_entry);
            verify.other_entry = NULL;
        }
    }
    return code;
}

/* ---- the report ---- */

static const char *verified_by(void)
{
    return verify.by != NULL         ? verify.by
        : verify.session.tls != NULL ? tls_context_identity(verify.session.tls)->name
                                     : NULL;
}

/* The comparison advances the verifier to newer records. The report covers only the records by
 * which the copies were compared, so its figures are taken first. */
static int compare_and_report(const struct context *context)
{
    const struct verifier_counts counts = verify.verifier.counts;
    uint8_t digest[SHA256_SIZE];
    struct verify_report made = {.counts = &counts,
        .digest = digest,
        .copies = verify.copies,
        .copy_count = verify.count,
        .against = &verify.against,
        .schools = school_names(),
        .comparison = &verify.comparison.outcome,
        .erased = verify.erased,
        .by = verified_by(),
        .now_s = time(NULL)};
    made.erased.uncovered = verify.uncovered;
    memcpy(digest, verify.verifier.digest, SHA256_SIZE);
    memcpy(made.cluster, verify.copies[0].cluster, UUID_SIZE);
    verify.verifier.on_validated = NULL;
    const bool is_same = against_end(&verify.against) == WITNESS_SAME;
    against_show_differences(&verify.against, &verify.keys);
    struct error err;
    int code = EXIT_REFUSED;
    if (verifier_list_checkpoints(&verify.verifier, &made.checkpoints, &err) != STATUS_OK) {
        say("%s", err.text);
    } else if (!is_same) {
        (void)verify_report_deliver(&made, false, context->json, verify.observer);
    } else {
        const bool is_log_right = comparison_run(&verify.comparison) == EXIT_OK;
        comparison_say(made.comparison);
        if (!is_log_right) {
            code = log_is_wrong((struct wrong_record){0});
        } else if (verify_report_deliver(&made, true, context->json, verify.observer) &&
            comparison_count_differing(made.comparison) == 0) {
            code = EXIT_OK;
        }
    }
    buffer_deinit(&made.checkpoints);
    return code;
}

static void pass_tables(struct rebuilt_tables tables)
{
    verify.observer->use_tables(verify.observer->arg, &verify.against, tables);
}

static int verify_in(const char *path, const struct context *context)
{
    struct error err;
    const uint32_t group = verify.copies[0].group;
    if (verifier_open(&verify.verifier, path, group, &err) != STATUS_OK) {
        return say_error(&err);
    }
    int code = EXIT_OK;
    if (against_open(&verify.against, &verify.evidence, group) != STATUS_OK) {
        say("out of memory");
        code = EXIT_REFUSED;
    }
    verify.against.keeps_leaves = verify.observer->take != NULL;
    if (verify.evidence.count > 0 || verify.against.keeps_leaves) {
        verify.verifier.on_validated = take_validated;
        verify.verifier.arg = &verify.against;
    }
    verify.comparison.use_tables = verify.observer->use_tables != NULL ? pass_tables : NULL;
    comparison_begin(&verify.comparison, &verify.verifier, path);
    code = code == EXIT_OK ? verify_copies() : code;
    code = code == EXIT_OK ? compare_and_report(context) : code;
    comparison_close(&verify.comparison);
    against_close(&verify.against);
    verifier_close(&verify.verifier);
    return code;
}

static int verify_log(const struct context *context)
{
    char path[CLI_PATH_SIZE];
    int code = describe(context);
    code = code == EXIT_OK ? check_cluster_of_evidence(verify.copies[0].cluster) : code;
    if (code == EXIT_OK && !scratch_make(path)) {
        code = EXIT_REFUSED;
    } else if (code == EXIT_OK) {
        read_school_names(context);
        code = verify_in(path, context);
        scratch_remove(path);
    }
    return code;
}

/* ---- some schools ---- */

static bool take_school(void *arg, const char *text)
{
    (void)arg;
    if (verify.school_count == IDENTITY_SCHOOLS_MAX) {
        say("--school can be given at most %d times", IDENTITY_SCHOOLS_MAX);
        return false;
    }
    return options_number(
        "school", text, 1, IDENTITY_SCHOOL_MAX, &verify.schools[verify.school_count++]);
}

static bool is_about_the_schools(const char *file)
{
    for (size_t i = 0; i < verify.evidence.count; i++) {
        const struct evidence *piece = &verify.evidence.pieces[i];
        for (size_t k = 0; piece->file == file && k < verify.school_count; k++) {
            if (piece->checkpoint.school == verify.schools[k]) {
                return true;
            }
        }
    }
    return false;
}

/* Refuses evidence that would be compared with nothing, so that it does not look confirmed. */
static int check_schools_of_evidence(void)
{
    for (size_t i = 0; i < verify.evidence.count; i++) {
        const struct evidence *piece = &verify.evidence.pieces[i];
        if (piece->kind == EVIDENCE_REPORT) {
            say("%s is a report of the whole log. Only an auditor of all schools can compare it, "
                "without --school",
                piece->file);
            return EXIT_WRONG_USE;
        }
        const bool is_observers = piece->file == verify.observer->past || evidence_is_sheet(piece);
        if (!is_observers && !is_about_the_schools(piece->file)) {
            say("%s is about none of the schools that are verified", piece->file);
            return EXIT_WRONG_USE;
        }
    }
    return EXIT_OK;
}

/* A difference in one school does not prevent the reports of the other schools. */
static int verify_schools(void)
{
    if (verify.count > 0) {
        say("--data and --backup are always verified for all schools: they cannot be combined with "
            "--school, or with running nodes if the auditor's certificate is for some schools "
            "only");
        return EXIT_WRONG_USE;
    }
    if (verify.has_scope && verify.comparison.outcome.scope != COMPARE_NONE) {
        say("--compare needs the log of all schools: use the certificate of an auditor of all "
            "schools, without --school");
        return EXIT_WRONG_USE;
    }
    verify.comparison.outcome.choice = UNCOMPARED_SOME_SCHOOLS;
    int code = check_cluster_of_evidence(tls_context_identity(verify.session.tls)->cluster);
    code = code == EXIT_OK ? check_schools_of_evidence() : code;
    if (code == EXIT_OK) {
        read_school_names(verify.session.context);
    }
    for (size_t i = 0; i < verify.school_count && code <= EXIT_REFUSED; i++) {
        int ended = verify_school(&(struct verify_school){.session = &verify.session,
            .school = verify.schools[i],
            .evidence = &verify.evidence,
            .keys = &verify.keys,
            .by = verified_by(),
            .schools = school_names(),
            .observer = verify.observer});
        code = code == EXIT_OK ? ended : code;
    }
    return code;
}

/* ---- the command ---- */

static bool take_scope(void *arg, const char *text)
{
    (void)arg;
    for (enum comparison_scope scope = 0; scope < COMPARE_SCOPES; scope++) {
        if (strcmp(text, comparison_scope_names[scope]) == 0) {
            verify.comparison.outcome.scope = scope;
            verify.has_scope = true;
            return true;
        }
    }
    say("--compare is sample, all or none, not '%s'", text);
    return false;
}

static int verify_with_nodes(const struct context *given)
{
    static struct context present; /* Static, because the copies point to it. */
    const struct context *context = &present;
    present = *given;
    present_nodes_find(&present, true);
    int code = session_open(&verify.session, context);
    if (code != EXIT_OK) {
        return code;
    }
    const struct identity *caller = tls_context_identity(verify.session.tls);
    if (verify.school_count == 0 && caller->kind == IDENTITY_AUDITOR) {
        verify.school_count = caller->school_count;
        memcpy(verify.schools, caller->schools, sizeof verify.schools);
    }
    code = verify.school_count > 0 ? verify_schools() : verify_log(context);
    session_close(&verify.session);
    return code;
}

struct evidence_list *verify_evidence(void)
{
    return &verify.evidence;
}

const char *verify_named_by(void)
{
    return verify.by;
}

const char *verify_keys_file(void)
{
    return verify.keys_file;
}

bool verify_hides_names(void)
{
    return verify.comparison.hides_texts;
}

int verify_run(const struct context *context, struct verify_observer *observer)
{
    verify.observer = observer;
    /* The seed picks the sample to compare. It is random, so that a forger cannot know the sample
     * beforehand, and small, so that it is easy to type. */
    uint64_t *seed = &verify.comparison.outcome.seed;
    *seed = *seed != 0 ? *seed : 1 + random_id() % SEED_MAX;
    int code = log_keys_load(context, verify.keys_file, &verify.keys);
    if (code == EXIT_OK) {
        code = verify.count == 0 || context->own_endpoints ? verify_with_nodes(context)
            : verify.school_count > 0                      ? verify_schools()
                                                           : verify_log(context);
    }
    for (size_t i = 0; i < verify.count; i++) {
        verify_copy_close(&verify.copies[i]);
    }
    evidence_free(&verify.evidence);
    const struct comparison_outcome *outcome = &verify.comparison.outcome;
    school_names_free(&verify.names);
    observer->skips_comparison = outcome->scope == COMPARE_NONE;
    observer->lacks_answers = code == EXIT_OK && verify.must_compare &&
        !observer->skips_comparison && !comparison_covers_cluster(outcome);
    return observer->lacks_answers ? EXIT_UNREACHABLE : code;
}

/* Only `backup verify --against` passes operands. They are the paths of one backup. */
static int run(const struct context *context, int argc, char **argv)
{
    static struct verify_observer nobody;
    if (argc > 0) {
        (void)take_copy((struct verify_copy){.name = argv[0],
            .backup = argv[0],
            .paths = {.at = (const char *const *)argv, .count = (size_t)argc}});
    }
    return verify_run(context, &nobody);
}

const struct option_row verify_options[] = {
    {"data", .take = take_directory},
    {"backup", .take = take_backup},
    {"backup-key", .text = &verify.backup_key},
    {"against", .take = take_evidence},
    {"school", .take = take_school},
    {"keys", .text = &verify.keys_file},
    {"by", .text = &verify.by},
    {"compare", .take = take_scope},
    {"seed", .number = &verify.comparison.outcome.seed, .low = 1},
    {"must-compare", .flag = &verify.must_compare},
    {"no-names", .flag = &verify.comparison.hides_texts},
    {0},
};

const struct command verify_command = {
    .name = "verify",
    .summary = "validates the whole log again, and compares the nodes",
    .help = "zhurnalctl verify [--data DIR]... [--backup FILE]... [--against FILE]...\n"
            "    Reads the log of each endpoint, recomputes each hash, digest and verdict\n"
            "    (whether an entry was accepted), and prints a report for an inspector. At\n"
            "    the first mismatch it prints the log index and exits with code 1. A text\n"
            "    that was erased without a record of that erasure in the log counts as a\n"
            "    difference; in a backup it causes only a warning. Logs of different lengths\n"
            "    are compared up to the end of the shorter one. An auditor's certificate is\n"
            "    required.\n"
            "\n"
            "    Then the command rebuilds in TMPDIR the database tables that nodes compute\n"
            "    from the log, and compares them with those of each node. If a row differs,\n"
            "    it reports the pupil or journal page and exits with code 1. What it cannot\n"
            "    compare, such as a node of another release, causes only the warning\n"
            "    \"not compared\".\n"
            "\n"
            "    The command does not look for other nodes, so list all members as endpoints.\n"
            "    With --data or --backup it connects only to nodes that you give with\n"
            "    --endpoint, and ignores ZHURNAL_ENDPOINTS.\n"
            "  --compare sample|all|none\n"
            "                  Selects the database rows to compare. The default, sample,\n"
            "                  compares all rows, except that in the tables for reports it\n"
            "                  compares the lessons of only one or two months. It always\n"
            "                  compares what the register of corrections needs. No choice\n"
            "                  compares the uploaded files or the access log.\n"
            "  --seed N        Compares the same sample of rows as an earlier report with\n"
            "                  this seed.\n"
            "  --must-compare  Exits with code 3 if some database rows or a whole node were\n"
            "                  not compared. The option has no effect with \"--compare none\".\n"
            "  --no-names      Prints ids instead of people's names, and omits texts.\n"
            "  --data DIR      Verifies the data directory of a stopped node.\n"
            "  --backup FILE   Verifies a full backup, a chain of backups (give the last\n"
            "                  one), or a directory of backups.\n"
            "  --backup-key FILE\n"
            "                  The private key for encrypted backups (default: backup.key in\n"
            "                  the directory of --tls).\n"
            "  --against FILE  Also checks that the journal's entries still match earlier\n"
            "                  evidence. FILE contains reports of this command, checkpoints\n"
            "                  (signed hashes of the journal) or receipts, or is the\n"
            "                  directory of a witness or of a school year's archive. Use -\n"
            "                  for standard input. A difference is reported as \"changed\", as\n"
            "                  \"behind\" if the log is only shorter, or as \"lost\" if a\n"
            "                  recovery discarded those entries. After any difference, no\n"
            "                  report is printed, and the exit code is 1. It is 1 too if an\n"
            "                  entry is dated more than an hour before a time at which a\n"
            "                  witness or an audit has proven that it did not exist.\n"
            "  --keys FILE     The cluster's public keys (default: log.pub in the directory\n"
            "                  of --tls, or else the keys that the node sends).\n"
            "  --by NAME       The auditor's name for the report (default: the name in the\n"
            "                  certificate).\n"
            "\n"
            "zhurnalctl verify --school ID... [--against FILE]...\n"
            "    Compares a school's entries with the checkpoint (a hash of all those\n"
            "    entries) that each node has signed. It does not validate the entries again.\n"
            "    Verifying by school is the default for an auditor who may read only some\n"
            "    schools.\n",
    .options = verify_options,
    .usual_caller = "auditor",
    .run = run,
};
