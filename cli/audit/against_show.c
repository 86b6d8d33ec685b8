#include "cli/audit/against_show.h"

#include "base/time_text.h"
#include "base/time_units.h"
#include "cli/common/command.h"
#include "cli/common/text.h"

#include <inttypes.h>
#include <stdlib.h>

enum { WHAT_SIZE = 128, BACKDATED_SAID = 20 };

static const char *const KINDS[] = {[EVIDENCE_REPORT] = "report",
    [EVIDENCE_CHECKPOINT] = "checkpoint",
    [EVIDENCE_RECEIPT] = "receipt",
    [EVIDENCE_LEAVES] = "leaves"};

static uint64_t covered_by(const struct evidence *piece)
{
    return piece->kind == EVIDENCE_REPORT ? piece->report.records
        : piece->kind == EVIDENCE_RECEIPT ? piece->school_index
                                          : piece->checkpoint.size;
}

/* ---- sentences ---- */

/* Returns how many records or entries other evidence of the same log or school confirms. */
static uint64_t confirmed_beside(const struct against *against, const struct evidence *piece)
{
    uint64_t most = 0;
    for (size_t i = 0; i < against->count; i++) {
        const struct evidence *other = against->results[i].evidence;
        if (against->results[i].word == WITNESS_SAME && covered_by(other) > most &&
            (other->kind == EVIDENCE_REPORT) == (piece->kind == EVIDENCE_REPORT) &&
            other->checkpoint.school == piece->checkpoint.school) {
            most = covered_by(other);
        }
    }
    return most;
}

static void say_entry(const struct against_result *result, const char *start)
{
    const struct evidence *piece = result->evidence;
    if (result->is_entry_intact) {
        say("%s: entry %" PRIu64 " of school %" PRIu64
            " has the bytes of the receipt, but an entry before it has changed",
            start, result->school_index, piece->checkpoint.school);
        return;
    }
    say("%s: entry %" PRIu64 " of school %" PRIu64 ", at index %" PRIu64 ", has changed%s", start,
        result->school_index, piece->checkpoint.school, result->index,
        piece->kind == EVIDENCE_LEAVES ? ". All entries before it are unchanged" : "");
    if (result->entry != NULL) {
        say("in its place the log has: %s", result->entry);
    }
}

static void say_difference(const struct against *against, const struct against_result *result)
{
    const struct evidence *piece = result->evidence;
    char start[CLI_PATH_SIZE];
    char what[WHAT_SIZE] = "records";
    char kept[WHAT_SIZE];
    char made[TIME_TEXT_SIZE];
    (void)snprintf(start, sizeof start, "%s: %s", piece->file, witness_word_text(result->word));
    (void)snprintf(kept, sizeof kept, "the %s",
        piece->kind == EVIDENCE_LEAVES ? "directory" : KINDS[piece->kind]);
    if (piece->kind != EVIDENCE_REPORT) {
        (void)snprintf(what, sizeof what, "entries of school %" PRIu64, piece->checkpoint.school);
    } else if (piece->report.made_s != 0) {
        (void)snprintf(kept, sizeof kept, "the report of %s",
            time_text(piece->report.made_s * MS_IN_S, TIME_AS_SECOND_UTC, made));
    }
    if (result->school_index != 0) {
        say_entry(result, start);
    } else if (result->other_tree != NULL) {
        say("%s: the first %" PRIu64 " entries of school %" PRIu64 " are not those of %s", start,
            result->other_tree->size, result->other_tree->school, kept);
        return;
    } else if (!result->differs) {
        say("%s: the log has %" PRIu64 " %s, and %s has %" PRIu64, start, result->size, what, kept,
            covered_by(piece));
    } else {
        say("%s: the first %" PRIu64 " %s are not those of %s", start, covered_by(piece), what,
            kept);
    }
    const uint64_t confirmed = confirmed_beside(against, piece);
    if (result->school_index == 0 && confirmed > 0 && confirmed < covered_by(piece)) {
        say("the first %" PRIu64 " %s are unchanged", confirmed, what);
    }
}

static void say_cause(const struct against_result *result)
{
    const bool is_report = result->evidence->kind == EVIDENCE_REPORT;
    if (result->word == WITNESS_BEHIND) {
        say("%s",
            result->evidence->kind == EVIDENCE_LEAVES
                ? "all that the log has is unchanged"
                : "this file cannot confirm a shorter log. The directory of a witness can, or an "
                  "archive");
        say("a shorter log is normal for an older backup. If these are the running nodes, the end "
            "of the log was cut: no recovery explains that");
    } else if (result->word == WITNESS_CHANGED) {
        say("no recovery explains that%s",
            result->school_index != 0 ? ""
                                      : ". To learn which entry it is, compare with the directory "
                                        "of a witness, with an archive, or with an older backup");
    } else if (result->limit == 0) {
        say("the journal was recovered or restored in between, and no part of it is certain to be "
            "the same. This is no proof of a forgery: ask the administrator for the reason");
    } else {
        say("the journal was recovered or restored since, and kept only its first %" PRIu64
            " %s for certain. This is no proof of a forgery: ask the administrator for the reason",
            result->limit, is_report ? "records" : "entries of this school");
    }
}

/* Warns if the piece's signature is not verified: an invented checkpoint proves no change. */
static void say_signature(const struct evidence *piece, const struct note_keys *keys)
{
    struct checkpoint checkpoint;
    struct error err;
    if (evidence_is_of_audit(piece)) {
        say("%s has no signature of the cluster, because zhurnalctl audit has computed its hashes. "
            "Trust it if only the auditor could write to it",
            piece->file);
    } else if (keys->count == 0) {
        say("its signature was not checked: name the cluster's log.pub by --keys");
    } else if (checkpoint_open(buffer_bytes(&piece->note), keys, &checkpoint, &err) != STATUS_OK) {
        say("but it has no valid signature of the cluster, so it may be damaged or made up: %s",
            err.text);
    }
}

void against_show_differences(const struct against *against, const struct note_keys *keys)
{
    for (size_t i = 0; i < against->count; i++) {
        const struct against_result *result = &against->results[i];
        /* A receipt is followed by its checkpoint. If both have one result, print it once. */
        const bool is_said = i > 0 && result[-1].evidence->kind == EVIDENCE_RECEIPT &&
            result[-1].word == result->word;
        if (result->word != WITNESS_SAME && !is_said) {
            say_difference(against, result);
            say_cause(result);
            if (result->evidence->kind != EVIDENCE_REPORT) {
                say_signature(result->evidence, keys);
            }
        }
    }
}

/* ---- times ---- */

static void say_backdated(const struct backdated *found, bool is_confirmed)
{
    char bears[TIME_TEXT_SIZE];
    char seen[TIME_TEXT_SIZE];
    size_t count = 0;
    for (size_t i = 0; i < found->count; i++) {
        const struct backdated_entry *entry = &found->entries[i];
        if (entry->bound.seen.is_confirmed != is_confirmed || count++ >= BACKDATED_SAID) {
            continue;
        }
        say("%s%s: the entry at index %" PRIu64 " is dated %s, but it was not %s yet at %s",
            is_confirmed ? "" : "warning: ", entry->bound.file, entry->index,
            time_text_of_s(entry->time_s, TIME_AS_SECOND_UTC, bears),
            is_confirmed ? "there" : "seen",
            time_text_of_s(entry->bound.seen.time, TIME_AS_SECOND_UTC, seen));
        const struct record record = {
            .index = entry->index, .payload = buffer_bytes(&entry->payload)};
        char *text = record.payload.size > 0 ? against_describe(&record, NULL) : NULL;
        if (text != NULL) {
            say("it is: %s", text);
        }
        free(text);
    }
    if (count > BACKDATED_SAID) {
        say("there are %zu such entries: -o json lists them all", count);
    }
    if (count > 0) {
        say("%s",
            is_confirmed
                ? "the clocks of the nodes were behind when that was recorded, by mistake or on "
                  "purpose: ask the administrator"
                : "this is no proof: that evidence may come from a node that was cut off, or from "
                  "a "
                  "machine whose clock was ahead. Check that clock");
    }
}

bool against_show_backdated(const struct against *against)
{
    char time[TIME_TEXT_SIZE];
    const struct backdated *found = &against->backdated;
    say_backdated(found, true);
    say_backdated(found, false);
    if (found->future.file != NULL) {
        say("warning: %s has the time %s, which is in the future, so no entry's time is compared "
            "with it. Check the clock of this machine, and of the one that has made that evidence",
            found->future.file, time_text_of_s(found->future.seen.time, TIME_AS_SECOND_UTC, time));
    }
    return backdated_count(found, true) == 0;
}

json_t *against_show_backdated_json(const struct backdated *found)
{
    json_t *all = json_array();
    for (size_t i = 0; i < found->count && all != NULL; i++) {
        const struct backdated_entry *entry = &found->entries[i];
        json_t *one = json_pack("{sI sI sI sI sb so*}", "school", (json_int_t)entry->school,
            "index", (json_int_t)entry->index, "recorded_at_s", (json_int_t)entry->time_s,
            "absent_at_s", (json_int_t)entry->bound.seen.time, "confirmed",
            entry->bound.seen.is_confirmed, "file", json_string(entry->bound.file));
        if (json_array_append_new(all, one) != 0) {
            json_decref(all);
            all = NULL;
        }
    }
    return all;
}

/* ---- in a report ---- */

void against_show_file(const struct against *against, size_t *next, FILE *out)
{
    static const char *const kinds[] = {[EVIDENCE_CHECKPOINT] = "контрольная точка",
        [EVIDENCE_RECEIPT] = "квитанция",
        [EVIDENCE_LEAVES] = "все записи"};
    const char *file = against->results[*next].evidence->file;
    text_write(file, strlen(file), out);
    for (const char *before = ":";
         *next < against->count && against->results[*next].evidence->file == file; before = ";") {
        const struct against_result *result = &against->results[(*next)++];
        const struct evidence *piece = result->evidence;
        if (piece->kind == EVIDENCE_REPORT) {
            (void)fprintf(out, "%s отчёт до записи %" PRIu64, before, covered_by(piece));
            if (result->unvouched > 0) {
                (void)fprintf(
                    out, ", кроме записей без части текстов (%" PRIu64 ")", result->unvouched);
            }
        } else {
            (void)fprintf(out, "%s %s школы %" PRIu64 " %s № %" PRIu64, before, kinds[piece->kind],
                piece->checkpoint.school, piece->kind == EVIDENCE_RECEIPT ? "на запись" : "до",
                covered_by(piece));
        }
    }
}

static json_t *number_if(bool is_known, uint64_t number)
{
    return is_known ? json_integer((json_int_t)number) : NULL;
}

json_t *against_show_json(const struct against *against)
{
    json_t *all = json_array();
    for (size_t i = 0; i < against->count && all != NULL; i++) {
        const struct against_result *result = &against->results[i];
        const struct evidence *piece = result->evidence;
        /* A file name that is not valid UTF-8 is left out. */
        json_t *one = json_pack("{so* ss so* sI ss so* so* so* so* so*}", "file",
            json_string(piece->file), "kind", KINDS[piece->kind], "school",
            number_if(piece->kind != EVIDENCE_REPORT, piece->checkpoint.school), "size",
            (json_int_t)covered_by(piece), "result", witness_word_text(result->word), "kept",
            number_if(result->limit != COMPARISON_NO_LIMIT, result->limit), "school_index",
            number_if(result->school_index != 0, result->school_index), "index",
            number_if(result->index != 0, result->index), "entry", json_string(result->entry),
            "unvouched", number_if(result->unvouched != 0, result->unvouched));
        if (json_array_append_new(all, one) != 0) {
            json_decref(all);
            all = NULL;
        }
    }
    return all;
}
