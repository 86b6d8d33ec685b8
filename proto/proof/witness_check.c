#include "proto/proof/witness_check.h"

#include "proto/proof/witness_times.h"

#include <inttypes.h>

/* ---- fetching ---- */

/* Verifies the checkpoint of an answer, and copies it and the recoveries to `shown`. */
static int take_head(const struct witness_check *check, const struct witness_answer *answer,
    struct witness_copy *shown, struct error *err)
{
    struct signed_note note;
    int status = checkpoint_open(answer->checkpoint, check->log_keys, &shown->checkpoint, err);
    status = status != STATUS_OK ? status : signed_note_parse(answer->checkpoint, &note, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (shown->checkpoint.school != check->school ||
        memcmp(shown->checkpoint.cluster, check->cluster, UUID_SIZE) != 0) {
        return error_set(err, STATUS_INVALID, "the checkpoint is of another school or cluster");
    }
    if (shown->checkpoint.size > WITNESS_ENTRIES_MAX ||
        answer->history.recovery_count > WITNESS_RECOVERIES_MAX) {
        return error_set(err, STATUS_TOO_LARGE,
            "the school has more than %d entries or %d recoveries, which is too many for a witness",
            WITNESS_ENTRIES_MAX, WITNESS_RECOVERIES_MAX);
    }
    /* Keep only the log keys' signatures: a node could add a line that spoils the cosignature. */
    if (signed_note_keep(&note, check->log_keys, &shown->note) != STATUS_OK ||
        buffer_append(&shown->recoveries, answer->history.recoveries,
            answer->history.recovery_count * sizeof(struct proof_recovery)) != STATUS_OK) {
        return error_no_memory(err);
    }
    return STATUS_OK;
}

/* Fetches a checkpoint, and the leaves after those of `known`. *fits says whether all these leaves
 * give the checkpoint's root. If the tree grows meanwhile, the first answer's checkpoint is used.
 * If `known` has blocks, a history that is shorter than `known` never fits. */
static int fetch_after(const struct witness_check *check, const struct witness_copy *known,
    struct witness_copy *shown, bool *fits, struct error *err)
{
    struct witness_answer answer = {0};
    const uint64_t skipped = witness_copy_skipped(known);
    witness_copy_free(shown);
    int status = check->ask(check->context, known->checkpoint.size + 1, &answer, err);
    status = status != STATUS_OK ? status : take_head(check, &answer, shown, err);
    if (status != STATUS_OK || (skipped > 0 && shown->checkpoint.size < known->checkpoint.size)) {
        return status;
    }
    if (buffer_append(&shown->blocks, buffer_bytes(&known->blocks).data, known->blocks.size) !=
        STATUS_OK) {
        return error_no_memory(err);
    }
    size_t size = (size_t)(shown->checkpoint.size - skipped) * SHA256_SIZE;
    struct bytes more = buffer_bytes(&known->leaves);
    for (int round = 0; status == STATUS_OK; round++) {
        size_t missing = size - shown->leaves.size;
        if (buffer_append(&shown->leaves, more.data, more.size < missing ? more.size : missing) !=
            STATUS_OK) {
            return error_no_memory(err);
        }
        if (shown->leaves.size == size) {
            *fits = witness_copy_fits(shown);
            break;
        }
        const uint64_t count = skipped + shown->leaves.size / SHA256_SIZE;
        if (round > 0) {
            status = check->ask(check->context, count + 1, &answer, err);
        }
        more = answer.history.leaves;
        if (status == STATUS_OK && (more.size == 0 || more.size % SHA256_SIZE != 0)) {
            status = error_set(err, STATUS_UNAVAILABLE,
                "the node has signed %" PRIu64
                " entries, and sends the leaf hashes of only %" PRIu64,
                shown->checkpoint.size, count);
        }
    }
    return status;
}

/* Fetches the node's history. Unless it continues the stored one, all leaves of both are loaded. */
static int fetch(const struct witness_check *check, struct witness_school *kept,
    struct witness_copy *shown, struct error *err)
{
    bool fits = false;
    int status = fetch_after(check, &kept->held, shown, &fits, err);
    if (status == STATUS_OK && !fits && kept->held.blocks.size > 0) {
        status = witness_school_read_rest(kept, err);
        status = status != STATUS_OK ? status : fetch_after(check, &kept->held, shown, &fits, err);
    }
    if (status == STATUS_OK && !fits) {
        status = fetch_after(check, &(struct witness_copy){0}, shown, &fits, err);
    }
    if (status == STATUS_OK && !fits) {
        return error_set(err, STATUS_CORRUPT,
            "the node's leaf hashes do not match the root hash that it has signed. Its "
            "administrator must run `zhurnalctl verify`");
    }
    return status;
}

/* ---- comparing ---- */

/* Finds out whether an open alarm has reported this history already. The witness goes on watching
 * that history, so that an alarm cannot hide a second change. */
static int is_reported(const struct witness_check *check, const struct witness_school *kept,
    const struct witness_copy *shown, enum witness_word word, bool *reported, struct error *err)
{
    struct proof_history now = witness_copy_history(shown);
    int status = STATUS_OK;
    for (size_t i = kept->case_count; i > 0 && status == STATUS_OK && !*reported; i--) {
        const struct witness_case *one = &kept->cases[i - 1];
        if (one->accepted != 0 || one->alarm.word < word) {
            continue;
        }
        struct witness_copy earlier;
        status = witness_school_read_shown(kept, one->number, &earlier, err);
        if (status == STATUS_OK) {
            struct proof_history then = witness_copy_history(&earlier);
            uint64_t differs = comparison_of(&then, &now).entry;
            /* A shorter history may just lag. It needs its own alarm only to be accepted. */
            *reported = differs == 0 || (differs > shown->checkpoint.size && !check->accept);
            if (differs == 0 && now.leaves.size > then.leaves.size) {
                status =
                    witness_school_extend_shown(kept, one->number, shown, then.leaves.size, err);
            }
        }
        witness_copy_free(&earlier);
    }
    return status;
}

static int raise_alarm(const struct witness_check *check, struct witness_school *kept,
    const struct witness_copy *shown, struct witness_finding *finding, struct error *err)
{
    struct witness_alarm alarm = {.word = finding->comparison.word,
        .entry = finding->comparison.entry,
        .differing = finding->comparison.differing,
        .held = kept->held.checkpoint.size,
        .seen = witness_times_seen(kept, finding->comparison.entry),
        .raised = check->now,
        .shown = shown->checkpoint};
    int status = witness_school_open_case(kept, &alarm, shown, err);
    finding->raised = status == STATUS_OK;
    return status;
}

static int agree(const struct witness_check *check, struct witness_school *kept,
    struct witness_copy *shown, struct witness_finding *finding, struct error *err)
{
    bool in_alarm = witness_school_alarm(kept) != NULL;
    uint64_t differs = finding->comparison.entry;
    uint64_t same = differs != 0 ? differs - 1 : kept->held.checkpoint.size;
    const struct note_signer *signer = in_alarm && !check->accept ? NULL : check->signer;
    int status = witness_school_hold(kept, shown, signer, check->now, err);
    status = status != STATUS_OK ? status : witness_school_not_behind(kept, err);
    if (status == STATUS_OK && in_alarm && check->accept) {
        status = witness_school_accept(kept, check->now, err);
        finding->accepted = status == STATUS_OK;
    }
    finding->added = status == STATUS_OK ? finding->shown.size - same : 0;
    return status;
}

static int validate(const struct witness_check *check, struct witness_school *kept,
    struct witness_copy *shown, struct witness_finding *finding, struct error *err)
{
    struct proof_history held = witness_copy_history(&kept->held);
    struct proof_history now = witness_copy_history(shown);
    finding->shown = shown->checkpoint;
    finding->comparison = comparison_of(&held, &now);
    enum witness_word word = finding->comparison.word;
    if (word == WITNESS_SAME) {
        return agree(check, kept, shown, finding, err);
    }
    if (word == WITNESS_BEHIND) {
        int status = witness_school_behind(kept, check->now, &finding->behind_since, err);
        if (status != STATUS_OK || check->now - finding->behind_since < WITNESS_BEHIND_SECONDS) {
            return status;
        }
    }
    bool reported = false;
    int status = is_reported(check, kept, shown, word, &reported, err);
    if (status == STATUS_OK && !reported) {
        return raise_alarm(check, kept, shown, finding, err);
    }
    return status == STATUS_OK && check->accept ? agree(check, kept, shown, finding, err) : status;
}

int witness_check(const struct witness_check *check, struct witness_school *kept,
    struct witness_finding *finding, struct error *err)
{
    *finding = (struct witness_finding){0};
    if (kept->held.note.size > 0 &&
        memcmp(kept->held.checkpoint.cluster, check->cluster, UUID_SIZE) != 0) {
        return error_set(err, STATUS_INVALID,
            "%s holds a school of another cluster: each cluster needs a directory of its own",
            kept->path);
    }
    struct witness_copy shown = {0};
    int status = fetch(check, kept, &shown, err);
    status = status != STATUS_OK ? status : validate(check, kept, &shown, finding, err);
    witness_copy_free(&shown);
    return status;
}
