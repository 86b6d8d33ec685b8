#include "cli/audit/inspection/past.h"

#include "base/array.h"
#include "base/time_units.h"
#include "cli/audit/inspection/sheets.h"
#include "proto/proof/proof_text.h"
#include "proto/proof/witness_times.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#define AUDITED "audited"
#define LISTED  "listed"
#define ZONE    "zone"

enum { NUMBER_SIZE = 24, LINE_SIZE = 3 * NUMBER_SIZE };

struct inspected_school *past_find_school(const struct inspection *inspection, uint64_t id)
{
    for (size_t i = 0; i < inspection->school_count; i++) {
        if (inspection->schools[i].school == id) {
            return &inspection->schools[i];
        }
    }
    return NULL;
}

struct inspected_school *past_add_school(struct inspection *inspection, uint64_t id)
{
    struct inspected_school *known = past_find_school(inspection, id);
    if (known != NULL) {
        return known;
    }
    struct inspected_school *grown = array_grow(
        inspection->schools, inspection->school_count + 1, sizeof *grown, &inspection->school_room);
    if (grown == NULL) {
        return NULL;
    }
    inspection->schools = grown;
    grown[inspection->school_count] = (struct inspected_school){.school = id};
    return &grown[inspection->school_count++];
}

void past_free(struct inspection *inspection)
{
    for (size_t i = 0; i < inspection->school_count; i++) {
        witness_copy_free(&inspection->schools[i].shown);
        buffer_deinit(&inspection->schools[i].payload);
        buffer_deinit(&inspection->schools[i].changes);
    }
    free(inspection->schools);
    buffer_deinit(&inspection->earlier);
}

/* ---- reading ---- */

/* Returns the time of the last run. Without the file AUDITED, when the last entry was saved. */
static int64_t read_last_time(const struct witness_school *kept)
{
    struct buffer text = {0};
    uint64_t time = 0;
    (void)witness_file_read(kept->path, AUDITED, NUMBER_SIZE, &text, NULL);
    struct bytes rest = buffer_bytes(&text);
    const bool is_known = proof_take_number(&rest, '\n', &time) && time <= INT64_MAX;
    buffer_deinit(&text);
    return is_known ? (int64_t)time : witness_times_seen(kept, kept->held.checkpoint.size);
}

/* Reads where the last list of changes ended. Release 0.4.0 wrote no such file, so the default is
 * the end of the last run. */
static struct witness_time read_listed(const struct witness_school *kept, int64_t last_s)
{
    struct buffer text = {0};
    struct witness_time listed = {0};
    uint64_t time = 0;
    const struct checkpoint *held = &kept->held.checkpoint;
    (void)witness_file_read(kept->path, LISTED, LINE_SIZE, &text, NULL);
    struct bytes rest = buffer_bytes(&text);
    const bool is_known = proof_take_number(&rest, ' ', &time) && time <= INT64_MAX &&
        proof_take_number(&rest, ' ', &listed.size) &&
        proof_take_number(&rest, '\n', &listed.epoch);
    buffer_deinit(&text);
    listed.time = (int64_t)time;
    return is_known
        ? listed
        : (struct witness_time){.time = last_s, .size = held->size, .epoch = held->epoch};
}

static int take_kept(const char *dir, struct witness_school *kept, struct evidence_list *evidence,
    struct inspection *inspection, struct error *err)
{
    struct inspected_school *school = past_add_school(inspection, kept->held.checkpoint.school);
    if (school == NULL) {
        return error_no_memory(err);
    }
    inspection->has_other_cluster |=
        memcmp(kept->held.checkpoint.cluster, inspection->cluster, UUID_SIZE) != 0;
    school->held = kept->held.checkpoint.size;
    school->held_epoch = kept->held.checkpoint.epoch;
    school->first_s = witness_times_seen(kept, 1);
    school->last_s = read_last_time(kept);
    school->accepted_s = kept->case_count > 0 ? kept->cases[kept->case_count - 1].alarm.raised : 0;
    school->listed = read_listed(kept, school->last_s);
    return evidence_add_held(evidence, dir, kept, school->last_s, err);
}

int past_read(const char *dir, struct evidence_list *evidence, struct inspection *inspection,
    struct error *err)
{
    uint64_t *ids = NULL;
    size_t count = 0;
    int status = witness_dir_schools(dir, &ids, &count, err);
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        struct witness_school kept;
        status = witness_school_read(&kept, dir, ids[i], err);
        if (status == STATUS_OK && kept.held.note.size > 0) {
            status = take_kept(dir, &kept, evidence, inspection, err);
        }
        witness_school_free(&kept);
    }
    free(ids);
    return status;
}

/* ---- what a verification has seen ---- */

static void take_tree(struct inspected_school *school, struct against_school *from,
    const struct verify_report *report)
{
    witness_copy_free(&school->shown);
    school->is_verified = true;
    school->has_recoveries = from->recoveries.size > 0;
    school->shown = (struct witness_copy){.checkpoint = {.school = from->school,
                                              .epoch = report->against->epoch,
                                              .size = from->tree.size},
        .leaves = from->leaves,
        .recoveries = from->recoveries};
    memcpy(school->shown.checkpoint.cluster, report->cluster, UUID_SIZE);
    merkle_stream_root(&from->tree, school->shown.checkpoint.root);
    from->leaves = from->recoveries = (struct buffer){0};
}

static int64_t first_seen(const char *dir, const struct inspected_school *school)
{
    struct witness_school kept;
    const bool is_read = witness_school_read_end(&kept, dir, school->school, NULL) == STATUS_OK;
    const int64_t seen_s = is_read ? witness_times_seen(&kept, school->entry) : 0;
    witness_school_free(&kept);
    return seen_s;
}

static void take_result(
    const char *dir, struct inspected_school *school, struct against_result *result)
{
    school->word = result->word;
    if (result->word != WITNESS_SAME) {
        school->entry = result->school_index != 0 ? result->school_index : result->size + 1;
        school->seen_s = first_seen(dir, school);
        school->index = result->index;
        buffer_deinit(&school->payload);
        school->payload = result->payload;
        result->payload = (struct buffer){0};
    }
}

int past_note(const char *dir, const struct verify_report *report, struct inspection *inspection)
{
    struct against *against = report->against;
    for (size_t i = 0; i < against->school_count; i++) {
        struct inspected_school *school = past_add_school(inspection, against->schools[i].school);
        if (school == NULL) {
            return STATUS_NO_MEMORY;
        }
        take_tree(school, &against->schools[i], report);
    }
    for (size_t i = 0; i < against->count; i++) {
        struct against_result *result = &against->results[i];
        if (result->evidence->file == dir) {
            struct inspected_school *school =
                past_add_school(inspection, result->evidence->checkpoint.school);
            if (school == NULL) {
                return STATUS_NO_MEMORY;
            }
            take_result(dir, school, result);
        } else if (evidence_is_sheet(result->evidence)) {
            sheets_note(result, inspection);
        } else {
            inspection->has_other_evidence = true;
            inspection->other_word =
                result->word > inspection->other_word ? result->word : inspection->other_word;
        }
    }
    return STATUS_OK;
}

enum witness_word past_word(const struct inspection *inspection)
{
    enum witness_word word = inspection->other_word;
    for (size_t i = 0; i < inspection->school_count; i++) {
        word = inspection->schools[i].word > word ? inspection->schools[i].word : word;
    }
    return word;
}

bool past_has_a_school(const struct inspection *inspection)
{
    for (size_t i = 0; i < inspection->school_count; i++) {
        const struct inspected_school *school = &inspection->schools[i];
        if (school->is_verified && school->held > 0 && school->school != 0) {
            return true;
        }
    }
    return false;
}

bool past_knows(const struct inspection *inspection, const struct inspected_school *school)
{
    return school->held > 0 || sheets_match(inspection, school->school);
}

bool past_is_in_sheets(const struct inspection *inspection)
{
    size_t known = 0, unknown = 0;
    for (size_t i = 0; i < inspection->school_count; i++) {
        const struct inspected_school *school = &inspection->schools[i];
        if (school->is_verified && school->school != 0) {
            known += past_knows(inspection, school);
            unknown += !past_knows(inspection, school);
        }
    }
    return known > 0 && unknown == 0;
}

/* ---- keeping ---- */

/* The directory stores signed notes. This checkpoint was computed here, so it is signed with a key
 * that is then thrown away. The signature only says where the checkpoint comes from. */
static int make_note(struct witness_copy *copy, struct error *err)
{
    struct note_signer signer;
    int status = note_signer_make(&signer, EVIDENCE_AUDIT_SIGNER, NOTE_KEY_LOG, err);
    if (status == STATUS_OK &&
        checkpoint_sign(&copy->checkpoint, &signer, &copy->note) != STATUS_OK) {
        status = error_no_memory(err);
    }
    note_signer_wipe(&signer);
    return status;
}

/* Records a loss of entries as an alarm, after comparing the two histories once more. So only
 * entries that a recovery has dropped get replaced in the saved history. */
static int open_case_of_loss(struct witness_school *kept, const struct inspected_school *school,
    int64_t now_s, struct error *err)
{
    const struct proof_history held = witness_copy_history(&kept->held);
    const struct proof_history shown = witness_copy_history(&school->shown);
    const struct proof_comparison found = comparison_of(&held, &shown);
    if (found.word != school->word) {
        return error_set(err, STATUS_INVALID, "%s has changed during the run", kept->path);
    }
    const struct witness_alarm alarm = {.word = found.word,
        .entry = found.entry,
        .differing = found.differing,
        .held = kept->held.checkpoint.size,
        .seen = school->seen_s,
        .raised = now_s,
        .shown = school->shown.checkpoint};
    return found.word == WITNESS_SAME ? STATUS_OK
                                      : witness_school_open_case(kept, &alarm, &school->shown, err);
}

/* Saves where the next list of changes begins: before any entries that replaced lost ones. */
static int keep_listed(const struct witness_school *kept, const struct inspected_school *school,
    int64_t now_s, struct error *err)
{
    char line[LINE_SIZE];
    struct witness_time listed = school->listed;
    if (school->has_changes) {
        listed = (struct witness_time){.time = now_s,
            .size = school->shown.checkpoint.size,
            .epoch = school->shown.checkpoint.epoch};
    } else if (school->word == WITNESS_LOST && listed.size >= school->entry) {
        listed.size = school->entry - 1;
    }
    (void)snprintf(line, sizeof line, "%" PRId64 " %" PRIu64 " %" PRIu64 "\n", listed.time,
        listed.size, listed.epoch);
    return witness_file_replace(kept->path, LISTED, bytes_of_text(line), err);
}

static int keep_school(const char *dir, struct inspected_school *school,
    const struct inspection *inspection, struct error *err)
{
    struct witness_school kept;
    char time[NUMBER_SIZE];
    const int64_t now_s = inspection->now_s;
    const struct checkpoint checkpoint = school->shown.checkpoint;
    assert(school->word == WITNESS_SAME || school->word == WITNESS_LOST);
    (void)snprintf(time, sizeof time, "%" PRId64 "\n", now_s);
    int status = witness_school_read(&kept, dir, school->school, err);
    status = status == STATUS_OK ? make_note(&school->shown, err) : status;
    status = status == STATUS_OK ? open_case_of_loss(&kept, school, now_s, err) : status;
    if (status == STATUS_OK) {
        status = witness_school_hold(&kept, &school->shown, NULL, now_s, err);
        school->shown.checkpoint = checkpoint;
    }
    status = status == STATUS_OK ? witness_school_accept(&kept, now_s, err) : status;
    if (status == STATUS_OK) {
        status = witness_file_replace(kept.path, AUDITED, bytes_of_text(time), err);
    }
    if (status == STATUS_OK && inspection->current.own_s != 0) {
        const struct witness_time current = {.time = current_time_s(inspection->current),
            .size = checkpoint.size,
            .epoch = checkpoint.epoch,
            .is_confirmed = true};
        status = witness_times_add(&kept, current, err);
    }
    status = status == STATUS_OK ? keep_listed(&kept, school, now_s, err) : status;
    witness_school_free(&kept);
    return status;
}

int past_keep(const char *dir, struct inspection *inspection, struct error *err)
{
    int status = STATUS_OK;
    for (size_t i = 0; i < inspection->school_count && status == STATUS_OK; i++) {
        struct inspected_school *school = &inspection->schools[i];
        if (school->is_verified && (school->held > 0 || school->shown.checkpoint.size > 0)) {
            status = keep_school(dir, school, inspection, err);
        }
    }
    return status;
}

/* ---- beside the evidence ---- */

int past_read_findings(const char *folder, struct inspection *inspection, struct error *err)
{
    const int status =
        witness_file_read(folder, INSPECTION_FINDINGS, SIZE_MAX, &inspection->earlier, err);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

int past_add_finding(const char *folder, struct bytes line, struct error *err)
{
    return witness_file_extend(
        folder, INSPECTION_FINDINGS, witness_file_size(folder, INSPECTION_FINDINGS), line, err);
}

int past_keep_zone(const char *folder, int32_t minutes, struct error *err)
{
    char number[NUMBER_SIZE];
    (void)snprintf(number, sizeof number, "%" PRId32 "\n", minutes);
    return witness_file_replace(folder, ZONE, bytes_of_text(number), err);
}

void past_read_zone(const char *folder, struct school_names *names)
{
    struct buffer text = {0};
    uint64_t minutes = 0;
    (void)witness_file_read(folder, ZONE, NUMBER_SIZE, &text, NULL);
    struct bytes rest = buffer_bytes(&text);
    const int32_t sign = proof_take_word(&rest, "-") ? -1 : 1;
    names->has_zone = proof_take_number(&rest, '\n', &minutes) && minutes < MINUTES_IN_DAY;
    names->zone_minutes = names->has_zone ? sign * (int32_t)minutes : 0;
    buffer_deinit(&text);
}
