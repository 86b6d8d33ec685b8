#include "cli/audit/verify_school.h"

#include "cli/audit/against_show.h"
#include "cli/audit/log_keys.h"
#include "cli/audit/verify_report.h"
#include "cli/common/progress.h"
#include "journal/entry/entry.h"
#include "proto/codec/field_bytes.h"
#include "storage/founding.h"

#include <inttypes.h>
#include <stdlib.h>
#include <time.h>

struct job {
    const struct verify_school *wanted;
    struct evidence_list trees; /* The tree that each endpoint has signed, in endpoint order. */
    struct evidence_list kept;  /* The caller's evidence about this school. It is borrowed. */
    struct against signed_trees, against_kept;
    bool is_longest; /* The node that is read now has the largest tree. */
    struct verifier_counts counts;
    struct erased_findings erased; /* The findings of the node that is read now. */
    struct erased_findings most_erased;
    struct progress progress;
};

static int no_memory(void)
{
    say("out of memory");
    return EXIT_REFUSED;
}

static int log_is_wrong(const struct job *job, struct wrong_record wrong)
{
    job->wanted->observer->wrong = wrong;
    job->wanted->observer->is_log_wrong = true;
    return EXIT_REFUSED;
}

/* ---- what the nodes have signed ---- */

static int take_proof(
    const struct job *job, const Zhurnal__V1__GetProofResponse *answer, struct evidence *tree)
{
    int code = log_keys_open(job->wanted->keys, answer, job->wanted->school, &tree->checkpoint);
    buffer_clear(&tree->note);
    buffer_clear(&tree->recoveries);
    int status = buffer_append(&tree->note, answer->checkpoint, strlen(answer->checkpoint));
    if (status == STATUS_OK && answer->leaves.len > 0) {
        status = buffer_append(&tree->leaves, answer->leaves.data, answer->leaves.len);
    }
    for (size_t i = 0; status == STATUS_OK && i < answer->n_recoveries; i++) {
        const struct proof_recovery one = {
            answer->recoveries[i]->epoch, answer->recoveries[i]->kept};
        status = buffer_append(&tree->recoveries, &one, sizeof one);
    }
    return status == STATUS_OK ? code : no_memory();
}

/* Fetches all leaves. The tree may grow between calls, so the last answer's checkpoint counts. */
static int fetch_leaves(const struct job *job, unsigned endpoint, struct evidence *tree)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    int code = EXIT_OK;
    request.school = job->wanted->school;
    do {
        struct rpc_answer answer;
        request.leaves_from = tree->leaves.size / SHA256_SIZE + 1;
        if (session_call_at(job->wanted->session, endpoint, &request.base, 0, &answer) != GRPC_OK) {
            say("%s cannot be verified", tree->file);
            code = say_failure(answer.code, answer.sentence);
        } else {
            code = take_proof(job, (const void *)answer.message, tree);
        }
        rpc_answer_deinit(&answer);
    } while (code == EXIT_OK && tree->leaves.size / SHA256_SIZE >= request.leaves_from &&
        tree->leaves.size / SHA256_SIZE < tree->checkpoint.size);
    return code;
}

static int fetch_tree(struct job *job, unsigned endpoint)
{
    uint8_t root[SHA256_SIZE];
    struct error err;
    struct evidence empty = {
        .kind = EVIDENCE_LEAVES, .file = job->wanted->session->context->endpoints[endpoint]};
    if (evidence_add(&job->trees, &empty, &err) != STATUS_OK) {
        return say_error(&err);
    }
    struct evidence *tree = &job->trees.pieces[endpoint];
    int code = fetch_leaves(job, endpoint, tree);
    if (code != EXIT_OK) {
        return code;
    }
    const bool fits = tree->leaves.size % SHA256_SIZE == 0 &&
        tree->leaves.size / SHA256_SIZE == tree->checkpoint.size;
    merkle_root_of(bytes_of(tree->leaves.bytes, fits ? tree->leaves.size : 0), root);
    if (!fits || memcmp(root, tree->checkpoint.root, SHA256_SIZE) != 0) {
        say("%s: its leaf hashes do not match the root hash that it has signed", tree->file);
        return log_is_wrong(job, (struct wrong_record){.copy = tree->file});
    }
    return EXIT_OK;
}

/* ---- their entries ---- */

/* Counts erased texts. Which of them lack an erasure record is taken from the node on trust,
 * because only validating the whole log could show that. */
static void note_erased(void *arg, const Zhurnal__V1__ReplayResponse *response)
{
    struct erased_findings *found = &((struct job *)arg)->erased;
    const size_t lacking = entry_count_lacking(field_bytes(response->entry));
    if (lacking > response->n_withheld_parts) {
        found->records++;
        found->parts += lacking - response->n_withheld_parts;
    }
    if (response->n_uncovered_parts > 0 && found->uncovered == 0) {
        found->index = response->index;
        found->part = response->uncovered_parts[0];
    }
    found->uncovered += response->n_uncovered_parts;
}

static int check_erased(struct job *job, unsigned endpoint)
{
    const struct erased_findings found = job->erased;
    job->erased = (struct erased_findings){0};
    job->most_erased = found.parts > job->most_erased.parts ? found : job->most_erased;
    const char *name = job->trees.pieces[endpoint].file;
    if (found.uncovered == 0) {
        return EXIT_OK;
    }
    verify_report_say_uncovered(name, &found, false);
    return log_is_wrong(job, (struct wrong_record){name, NULL, found.index});
}

static int take_entry(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    struct job *job = arg;
    struct verifier_counts *counts = &job->counts;
    int status = said != NULL ? against_take(&job->signed_trees, record, said) : STATUS_CORRUPT;
    if (status == STATUS_OK && job->is_longest) {
        status = against_take(&job->against_kept, record, said);
        counts->records++;
        counts->accepted += said->outcome == VERDICT_ACCEPTED;
        counts->refused += said->outcome == VERDICT_REFUSED;
        counts->duplicates += said->outcome == VERDICT_DUPLICATE;
        counts->last_ms = entry_recorded_at(record->payload);
        counts->first_ms = counts->first_ms != 0 ? counts->first_ms : counts->last_ms;
    }
    progress_at(&job->progress, job->signed_trees.schools[0].tree.size);
    return status == STATUS_OK
        ? status
        : error_set(err, status, "index %" PRIu64 ": %s", record->index, status_text(status));
}

/* Compares a node's entries with each signed tree. It may lag behind others, but not its own. */
static int compare_with_trees(const struct job *job, unsigned endpoint)
{
    const char *name = job->trees.pieces[endpoint].file;
    for (size_t k = 0; k < job->signed_trees.count; k++) {
        const size_t i = (endpoint + k) % job->signed_trees.count;
        const struct against_result *result = &job->signed_trees.results[i];
        if (result->differs) {
            say("%s: entry %" PRIu64 " of school %" PRIu64 ", at index %" PRIu64
                ", is not the one that %s has signed",
                name, result->school_index, job->wanted->school, result->index,
                i == endpoint ? "this node" : result->evidence->file);
            say("%s has: %s", name, result->entry != NULL ? result->entry : "an entry");
            const char *other = i != endpoint ? result->evidence->file : NULL;
            return log_is_wrong(job, (struct wrong_record){name, other, result->index});
        }
        if (i == endpoint && result->word != WITNESS_SAME) {
            say("%s has signed %" PRIu64 " entries of the school, and sends only %" PRIu64, name,
                result->evidence->checkpoint.size, result->size);
            return log_is_wrong(job, (struct wrong_record){.copy = name});
        }
    }
    return EXIT_OK;
}

static int read_entries(struct job *job, unsigned endpoint)
{
    uint64_t school = job->wanted->school;
    Zhurnal__V1__ReplayRequest request = ZHURNAL__V1__REPLAY_REQUEST__INIT;
    const struct records_taker taker = {.take = take_entry, .note = note_erased, .arg = job};
    struct error err = {0};
    request.schools = &school;
    request.n_schools = 1;
    request.limit = job->trees.pieces[endpoint].checkpoint.size;
    int code = against_open(&job->signed_trees, &job->trees, FOUNDING_GROUP) == STATUS_OK
        ? EXIT_OK
        : no_memory();
    if (code == EXIT_OK && request.limit > 0) {
        progress_begin(&job->progress, "verifying", request.limit);
        code = records_read(job->wanted->session, endpoint, &request, &taker, &err);
        progress_end(&job->progress);
    }
    if (err.status != STATUS_OK) {
        say("%s: %s", job->trees.pieces[endpoint].file, err.text);
        const struct wrong_record wrong = {.copy = job->trees.pieces[endpoint].file};
        code = err.status == STATUS_CORRUPT ? log_is_wrong(job, wrong) : code;
    }
    if (code == EXIT_OK) {
        session_warn_of_crash(job->wanted->session, endpoint);
        (void)against_end(&job->signed_trees);
        code = compare_with_trees(job, endpoint);
    }
    against_close(&job->signed_trees);
    return code == EXIT_OK ? check_erased(job, endpoint) : code;
}

/* ---- the whole ---- */

static int choose_evidence(struct job *job, const struct evidence *tree)
{
    const struct evidence_list *all = job->wanted->evidence;
    job->kept.pieces = calloc(all->count + 1, sizeof *job->kept.pieces);
    if (job->kept.pieces == NULL) {
        return no_memory();
    }
    for (size_t i = 0; i < all->count; i++) {
        if (all->pieces[i].checkpoint.school == job->wanted->school) {
            job->kept.pieces[job->kept.count++] = all->pieces[i];
        }
    }
    int status = against_open(&job->against_kept, &job->kept, FOUNDING_GROUP);
    job->against_kept.keeps_leaves = job->wanted->observer->take != NULL;
    if (status == STATUS_OK) {
        status = against_know_recoveries(&job->against_kept, &tree->checkpoint, &tree->recoveries);
    }
    return status == STATUS_OK ? EXIT_OK : no_memory();
}

static int compare_all(struct job *job)
{
    const struct context *context = job->wanted->session->context;
    const struct evidence *longest = &job->trees.pieces[0];
    for (size_t i = 1; i < job->trees.count; i++) {
        const struct evidence *tree = &job->trees.pieces[i];
        longest = tree->checkpoint.size > longest->checkpoint.size ? tree : longest;
    }
    int code = choose_evidence(job, longest);
    if (code == EXIT_OK && longest->checkpoint.size == 0 && job->kept.count == 0) {
        say("the journal has no entry of school %" PRIu64, job->wanted->school);
        return EXIT_REFUSED;
    }
    for (unsigned i = 0; code == EXIT_OK && i < job->trees.count; i++) {
        job->is_longest = &job->trees.pieces[i] == longest;
        code = read_entries(job, i);
    }
    if (code != EXIT_OK) {
        return code;
    }
    job->counts.recoveries = longest->recoveries.size / sizeof(struct proof_recovery);
    static const struct comparison_outcome uncompared = {.choice = UNCOMPARED_SOME_SCHOOLS};
    struct verify_report report = {.counts = &job->counts,
        .comparison = &uncompared,
        .trees = &job->trees,
        .tree = longest,
        .against = &job->against_kept,
        .schools = job->wanted->schools,
        .erased = job->most_erased,
        .by = job->wanted->by,
        .now_s = time(NULL)};
    memcpy(report.cluster, longest->checkpoint.cluster, UUID_SIZE);
    const bool is_same = against_end(&job->against_kept) == WITNESS_SAME;
    against_show_differences(&job->against_kept, job->wanted->keys);
    const bool has_passed =
        verify_report_deliver(&report, is_same, context->json, job->wanted->observer);
    return is_same && has_passed ? EXIT_OK : EXIT_REFUSED;
}

int verify_school(const struct verify_school *wanted)
{
    struct job job = {.wanted = wanted};
    int code = EXIT_OK;
    for (unsigned i = 0; code == EXIT_OK && i < wanted->session->context->endpoint_count; i++) {
        code = fetch_tree(&job, i);
    }
    if (code == EXIT_OK && job.trees.count > 0) {
        code = compare_all(&job);
    }
    against_close(&job.against_kept);
    free(job.kept.pieces);
    evidence_free(&job.trees);
    return code;
}
