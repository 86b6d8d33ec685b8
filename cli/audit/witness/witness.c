/* zhurnalctl witness: keeps the history of each school outside the district, and says if it
 * changes. */
#include "cli/audit/witness/round.h"
#include "cli/common/options.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* ---- --compare ---- */

/* Compares the histories that two witnesses have saved. It calls no node, and changes nothing. */

struct pair {
    const char *dirs[2];
    struct note_keys log_keys; /* Read from dirs[0], because dirs[1] may come from anybody. */
    struct findings *findings;
};

static void report(const struct pair *pair, uint64_t school, const struct witness_copy *mine,
    const struct witness_copy *theirs)
{
    const struct proof_history a = witness_copy_history(mine);
    const struct proof_history b = witness_copy_history(theirs);
    bool is_shorter = a.leaves.size <= b.leaves.size;
    /* One witness may have checked later, so the shorter history must only be a prefix. */
    const struct proof_comparison found = comparison_of(is_shorter ? &a : &b, is_shorter ? &b : &a);
    uint64_t common = is_shorter ? mine->checkpoint.size : theirs->checkpoint.size;
    if (found.word == WITNESS_SAME) {
        findings_add(pair->findings, FINDING_OK,
            "school %" PRIu64 ": the first %" PRIu64 " entries agree. %s has %" PRIu64
            ", %s has %" PRIu64,
            school, common, pair->dirs[0], mine->checkpoint.size, pair->dirs[1],
            theirs->checkpoint.size);
    } else {
        findings_add(pair->findings, FINDING_CRITICAL,
            "school %" PRIu64 ": entry %" PRIu64 " is not the same for the two witnesses.\n%s\n"
            "All entries before it agree. An auditor sees the current entry with\n"
            "    zhurnalctl replay --school %" PRIu64 " --limit %" PRIu64 " | tail -n 1",
            school, found.entry,
            found.word == WITNESS_LOST
                ? "Only one of them knows a recovery that would explain it. Run both witnesses "
                  "again."
                : "The cluster has signed two histories, and no recovery explains that.",
            school, found.entry);
    }
    (void)json_array_append_new(pair->findings->schools,
        json_pack("{sI ss so sI sI}", "school", (json_int_t)school, "word",
            witness_word_text(found.word), "entry",
            found.entry != 0 ? json_integer((json_int_t)found.entry) : json_null(), "held",
            (json_int_t)mine->checkpoint.size, "other", (json_int_t)theirs->checkpoint.size));
}

/* Compares one school's two saved histories. Returns false if a witness has never seen it. */
static bool compare_school(const struct pair *pair, uint64_t school)
{
    static struct witness_school kept[2];
    struct checkpoint checkpoint;
    struct error err;
    int status = STATUS_OK;
    bool both = true;
    for (size_t i = 0; i < 2 && status == STATUS_OK && both; i++) {
        status = witness_school_read(&kept[i], pair->dirs[i], school, &err);
        both = status != STATUS_OK || kept[i].held.note.size > 0;
        if (status == STATUS_OK && both &&
            checkpoint_open(buffer_bytes(&kept[i].held.note), &pair->log_keys, &checkpoint, &err) !=
                STATUS_OK) {
            status = error_wrap(&err, STATUS_INVALID, "%s", kept[i].path);
        }
    }
    if (status != STATUS_OK) {
        findings_add(pair->findings, FINDING_UNKNOWN, "school %" PRIu64 " is not compared: %s",
            school, err.text);
    } else if (both) {
        report(pair, school, &kept[0].held, &kept[1].held);
    }
    witness_school_free(&kept[0]);
    witness_school_free(&kept[1]);
    return both;
}

static void witness_compare(
    const char *dir, const char *other, const struct witness_wish *wish, struct findings *findings)
{
    struct pair pair = {.dirs = {dir, other}, .findings = findings};
    uint64_t *theirs = NULL;
    size_t count = 0;
    struct error err;
    if (witness_dir_schools(other, &theirs, &count, &err) != STATUS_OK ||
        witness_home_read_log_keys(dir, &pair.log_keys, &err) != STATUS_OK) {
        findings_add(findings, FINDING_UNKNOWN, "%s", err.text);
        free(theirs);
        return;
    }
    bool any = false;
    for (size_t i = 0; i < wish->school_count; i++) {
        if (!compare_school(&pair, wish->schools[i])) {
            findings_add(findings, FINDING_UNKNOWN,
                "school %" PRIu64 " is not compared: one of the witnesses has never checked it",
                wish->schools[i]);
        }
    }
    for (size_t i = 0; wish->school_count == 0 && i < count; i++) {
        any = compare_school(&pair, theirs[i]) || any;
    }
    if (wish->school_count == 0 && !any) {
        findings_add(findings, FINDING_UNKNOWN,
            "%s and %s have no school in common: give the directories of two witnesses", dir,
            other);
    }
    free(theirs);
}

/* ---- the command ---- */

static struct witness_wish wish;
static const char *other;

static void explain_key(const struct witness_home *home, const char *key, FILE *out)
{
    (void)fprintf(out,
        "\nThis witness has made its key. The public key is in %s/witness.pub:\n"
        "\n    %s\n\n"
        "Give this line to the head of each school, and not through the district's\n"
        "administrator. The head records it in the portal, under «Подлинность».\n"
        "Until then the portal does not count this witness.\n",
        home->dir, key);
}

static int watch(struct cli_session *session, const char *dir)
{
    static struct witness_home home;
    const struct context *context = session->context;
    const struct identity *own = tls_context_identity(session->tls);
    char text[NOTE_KEY_TEXT_SIZE];
    const char *key = NULL;
    struct findings findings;
    struct error err;
    findings_init(&findings);
    if (own->kind != IDENTITY_WITNESS) {
        findings_add(&findings, FINDING_UNKNOWN,
            "this is the certificate of the %s %s. A witness needs its own:\n"
            "    zhurnalctl cert issue --tls DISTRICT --witness NAME --out DIR",
            identity_kind_text(own->kind), own->name);
    } else if (witness_home_open(&home, dir, own->name, context->tls, &err) != STATUS_OK) {
        findings_add(&findings, FINDING_UNKNOWN, "%s", err.text);
    } else {
        key = note_key_text(&home.signer.key, text);
        witness_round(session, &home, &wish, &findings);
    }
    if (session->warning[0] != '\0') {
        findings_add(&findings, FINDING_WARNING, "%s", session->warning);
    }
    int code = findings_end(&findings, context->json, key);
    if (key != NULL && home.is_new) {
        explain_key(&home, key, context->json ? stderr : stdout);
    }
    witness_home_close(&home);
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct cli_session session;
    if (argc == 0 || argv[0][0] == '\0') {
        say("where does the witness keep what it has seen? give a directory: see 'zhurnalctl "
            "witness --help'");
        return FINDING_UNKNOWN;
    }
    if (other != NULL && wish.accept) {
        say("--compare changes nothing, so it cannot be given with --accept");
        return FINDING_UNKNOWN;
    }
    if (other != NULL) {
        struct findings findings;
        findings_init(&findings);
        witness_compare(argv[0], other, &wish, &findings);
        return findings_end(&findings, context->json, NULL);
    }
    if (context->endpoint_count == 0 && context->tls != NULL) {
        say("which nodes? write each HOST:PORT on a line of %s/" ENDPOINTS_FILE
            ", or give --endpoint",
            context->tls);
        return FINDING_UNKNOWN;
    }
    if (session_open(&session, context) != EXIT_OK) {
        return FINDING_UNKNOWN;
    }
    int code = watch(&session, argv[0]);
    session_close(&session);
    return code;
}

static bool take_school(void *arg, const char *text)
{
    (void)arg;
    if (wish.school_count == WITNESS_SCHOOLS_MAX) {
        say("a witness checks at most %d schools", WITNESS_SCHOOLS_MAX);
        return false;
    }
    return options_number(
        "school", text, 0, IDENTITY_SCHOOL_MAX, &wish.schools[wish.school_count++]);
}

static const struct option_row options[] = {
    {"school", .take = take_school},
    {"accept", .flag = &wish.accept},
    {"compare", .text = &other},
    {0},
};

const struct command witness_command = {
    .name = "witness",
    .summary = "checks from an independent machine that no old entry has changed",
    .help = "zhurnalctl witness DIR [--school ID]... [--accept]\n"
            "    Compares the journal entries of each school with the hashes that earlier\n"
            "    runs saved in DIR. Then it sends each node its own signature of those\n"
            "    entries, or an alarm. Run it every hour, as zhurnal-witness.timer does, on a\n"
            "    machine that the district does not administer. Create DIR with:\n"
            "      zhurnalctl cert issue --witness NAME --out DIR\n"
            "\n"
            "    The certificate in DIR is used unless you give --tls; it overrides\n"
            "    ZHURNAL_TLS. If root runs the command, it runs as the owner of DIR. The\n"
            "    first run creates the witness's key and prints the public key, which the\n"
            "    head of each school must record in the journal.\n"
            "\n"
            "    The command prints one line for each school, the most serious problem first.\n"
            "    The exit code is 0 for OK, 1 for WARNING, 2 for CRITICAL, and 3 for UNKNOWN\n"
            "    (a school was not checked). CRITICAL is an alarm: entries were changed, lost\n"
            "    or are missing. The alarm shows the first affected entry, and stays until\n"
            "    you close it with --accept.\n"
            "  --school ID  Checks only this school. 0 means the cluster's own entries.\n"
            "  --accept     Closes the alarms that earlier runs printed, and accepts the\n"
            "               journal's entries as the cluster has them now. DIR keeps the\n"
            "               hashes of both the old and the new entries, and every later run\n"
            "               mentions the incident. If this run finds another change to old\n"
            "               entries, it raises a new alarm and closes none.\n"
            "\n"
            "zhurnalctl witness DIR --compare OTHER [--school ID]...\n"
            "    Checks that the cluster has shown the same journal entries to two witnesses.\n"
            "    OTHER is a copy of the other witness's directory; its key files are not\n"
            "    needed. The comparison does not connect to a node.\n",
    .options = options,
    .has_home = true,
    .operands_max = 1,
    .wrong_use = FINDING_UNKNOWN,
    .usual_caller = "witness",
    .run = run,
};
