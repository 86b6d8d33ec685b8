#include "cli/audit/witness/compare.h"

#include <inttypes.h>
#include <stdlib.h>

struct pair {
    const char *dirs[2];
    struct note_keys log_keys; /* Of the first. The second directory may come from anybody. */
    struct findings *findings;
};

static void report(const struct pair *pair, uint64_t school, const struct witness_copy *mine,
    const struct witness_copy *theirs)
{
    const struct proof_history a = witness_copy_history(mine);
    const struct proof_history b = witness_copy_history(theirs);
    bool is_shorter = a.leaves.size <= b.leaves.size;
    /* One witness may have looked later, so only the shorter history must be in the longer. */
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
            "All entries before it agree. An auditor sees what stands there now by\n"
            "    zhurnalctl replay --school %" PRIu64 " --limit %" PRIu64 " | tail -n 1",
            school, found.entry,
            found.word == WITNESS_LOST
                ? "Only one of them knows a recovery that would explain it. Let both look again."
                : "The cluster has signed two histories, and no recovery explains that.",
            school, found.entry);
    }
    (void)json_array_append_new(pair->findings->schools,
        json_pack("{sI ss so sI sI}", "school", (json_int_t)school, "word",
            witness_word_text(found.word), "entry",
            found.entry != 0 ? json_integer((json_int_t)found.entry) : json_null(), "held",
            (json_int_t)mine->checkpoint.size, "other", (json_int_t)theirs->checkpoint.size));
}

/* Returns false if one of the two has never seen the school. */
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

void witness_compare(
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
                "school %" PRIu64 " is not compared: one of the witnesses has never looked at it",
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
