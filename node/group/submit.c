/* The way of a write from the client's bytes to the log. */
#include "base/trusted_time.h"
#include "journal/facts/blocks.h"
#include "node/group/group_private.h"
#include "storage/crash_note.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { SENTENCE_SIZE = 160 };

struct call {
    struct group *group;
    const struct group_request *request;
    struct submission submission;
    struct arena arena;
};

static void answer_error(const struct call *call, int status, const char *sentence)
{
    const struct group_answer answer = {.status = status, .sentence = sentence};
    call->request->answer(call->request->arg, &answer);
}

/* ---- what is recorded already ---- */

struct found {
    uint64_t index;
    bool same;
    int64_t recorded_at_ms;
    struct verdict verdict; /* Its events are in the call's arena. */
};

/* Reads what is recorded at found->index. The entry there must be applied. */
static int read_recorded(struct call *call, struct txn *views, struct found *found)
{
    struct group *g = call->group;
    struct log_reader reader;
    struct record record;
    if (!journal_verdict(views, g->options.journal, found->index, &call->arena, &found->verdict)) {
        return views->status;
    }
    log_reader_open(&reader, g->options.log);
    bool is = log_read(&reader, found->index, &record);
    if (is) {
        found->same =
            !record_is_entry(record.kind) || entry_same(&call->submission, record.payload);
        found->recorded_at_ms = entry_recorded_at(record.payload);
    }
    int status = log_reader_close(&reader);
    if (status == STATUS_CORRUPT && driver_repair(g->driver, found->index)) {
        return STATUS_OUTCOME_UNKNOWN; /* The record will be there when the client retries. */
    }
    return status == STATUS_OK && !is ? STATUS_CORRUPT : status;
}

static bool has_hash(struct bytes draft, const uint8_t hash[SHA256_SIZE])
{
    uint8_t own[SHA256_SIZE];
    entry_hash_draft(draft, own);
    return memcmp(own, hash, SHA256_SIZE) == 0;
}

/* STATUS_NOT_FOUND: no applied entry has this id. */
static int find_recorded(struct call *call, struct found *found)
{
    struct group *g = call->group;
    const struct submission *submission = &call->submission;
    struct txn views;
    uint8_t hash[SHA256_SIZE];
    txn_begin_read(&views, &g->options.journal->views.env);
    bool is = journal_find(&views, g->options.journal, submission->draft->school,
        submission->entry_id, &found->index, hash);
    int status = is ? STATUS_OK : views.status != STATUS_OK ? views.status : STATUS_NOT_FOUND;
    if (is && has_hash(submission->slice, hash)) {
        status = read_recorded(call, &views, found);
    }
    txn_abort(&views);
    return status;
}

/* Builds the answer to a write whose id is recorded. The answer may point into `sentence`. */
static struct group_answer answer_of(const struct found *found, char sentence[SENTENCE_SIZE])
{
    if (found->same) {
        return (struct group_answer){.index = found->index,
            .recorded_at_ms = found->recorded_at_ms,
            .verdict = &found->verdict};
    }
    snprintf(sentence, SENTENCE_SIZE,
        "the entry id belongs to another entry, at index %" PRIu64 ": send this one under a new id",
        found->index);
    return (struct group_answer){
        .status = STATUS_ENTRY_ID_TAKEN, .sentence = sentence, .taken_index = found->index};
}

/* Returns true if the entry was recorded before. The caller then has its answer. */
static bool answer_from_journal(struct call *call)
{
    struct found found = {0};
    int status = find_recorded(call, &found);
    if (status == STATUS_NOT_FOUND) {
        return false;
    }
    if (status != STATUS_OK) {
        answer_error(call, status, status_text(status));
        return true;
    }
    char sentence[SENTENCE_SIZE];
    struct group_answer answer = answer_of(&found, sentence);
    if (call->submission.check_only) {
        answer.index = 0;
        answer.recorded_at_ms = 0;
    }
    call->request->answer(call->request->arg, &answer);
    return true;
}

/* ---- a new entry ---- */

/* A new feature level changes how later entries are validated. It is refused before it reaches the
 * log if some member does not know it. */
static bool admit_level(const struct call *call)
{
    const Zhurnal__V1__Draft *draft = call->submission.draft;
    for (size_t i = 0; i < draft->n_events; i++) {
        const Zhurnal__V1__Event *event = draft->events[i];
        if (event->kind_case == ZHURNAL__V1__EVENT__KIND_FEATURE_LEVEL_RAISED &&
            event->feature_level_raised->level > call->group->level_max) {
            answer_error(call, STATUS_PRECONDITION,
                "not every member is known to support this feature level: start all nodes with "
                "software that does, and send again");
            return false;
        }
    }
    return true;
}

/* True while this node is still the leader but hands leadership over. Writes wait meanwhile: the
 * successor gets them, or this node records them if there is no successor. */
static bool is_handing_over(struct group *g)
{
    return g->led_term != 0 && !driver_status(g->driver).accepts;
}

/* Returns true if the write may be queued. Otherwise the caller has got its answer. */
static bool admit(const struct call *call)
{
    struct group *g = call->group;
    if (g->options.is_read_only) {
        answer_error(call, STATUS_PRECONDITION, GROUP_READ_ONLY);
        return false;
    }
    if (g->led_term == 0 || (g->retiring && !is_handing_over(g))) {
        answer_error(call, STATUS_NOT_LEADER, status_text(STATUS_NOT_LEADER));
        return false;
    }
    if (g->parked == STATUS_CORRUPT) {
        answer_error(call, STATUS_UNAVAILABLE,
            "a damaged entry is being copied from another node: try again; nothing was recorded");
        return false;
    }
    int why = g->parked != STATUS_OK ? g->parked : g->full;
    if (why != STATUS_OK) {
        answer_error(call, why, status_text(why));
        return false;
    }
    if (call->request->over_quota) {
        answer_error(call, STATUS_BUSY,
            "too much was recorded for this certificate lately: try again later; nothing was "
            "recorded");
        return false;
    }
    if (g->pending.bytes + g->held_bytes + call->request->raw.size > GROUP_UNCOMMITTED_MAX) {
        answer_error(call, STATUS_BUSY, status_text(STATUS_BUSY));
        return false;
    }
    return admit_level(call);
}

/* Returns true if an entry with this id is already queued. The call then waits for the same answer,
 * or has got a refusal. */
static bool join(struct call *call)
{
    struct group *g = call->group;
    struct pending *pending =
        pending_find(&g->pending, call->submission.draft->school, call->submission.entry_id);
    if (pending == NULL) {
        return false;
    }
    if (!entry_same(&call->submission, payload_bytes(pending->payload))) {
        answer_error(call, STATUS_UNAVAILABLE,
            "another entry with this id is being recorded: send this one under a new id");
    } else if (pending_join(pending, call->request->answer, call->request->arg) != STATUS_OK) {
        answer_error(call, STATUS_NO_MEMORY, status_text(STATUS_NO_MEMORY));
    }
    return true;
}

/* A ClockReset delays all other writes, so only an operator's is treated as one. The validator
 * refuses that of anybody else, like any other event without the right. */
static bool names_clock_reset(const struct call *call)
{
    const Zhurnal__V1__Draft *draft = call->submission.draft;
    return (int)call->request->principal->kind ==
        ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_OPERATOR &&
        draft->n_events == 1 && draft->events[0]->kind_case == ZHURNAL__V1__EVENT__KIND_CLOCK_RESET;
}

static bool is_block_young(struct group *g, uint64_t school, const Zhurnal__V1__EventRef *block)
{
    struct txn views;
    struct log_reader log;
    struct record record;
    uint8_t hash[SHA256_SIZE];
    uint64_t index = 0;
    if (g->options.trusted == NULL || block == NULL || block->entry_id.len != ENTRY_ID_SIZE) {
        return false;
    }
    txn_begin_read(&views, &g->options.journal->views.env);
    const bool is_found =
        journal_find(&views, g->options.journal, school, block->entry_id.data, &index, hash);
    txn_abort(&views);
    if (!is_found) {
        return false;
    }
    log_reader_open(&log, g->options.log);
    const int64_t blocked_ms =
        log_read(&log, index, &record) ? entry_recorded_at(record.payload) : 0;
    const int64_t age_ms = trusted_time_age_ms(
        g->options.trusted, index, blocked_ms, g->world.clock(g->world.arg).boot_ms);
    return log_reader_close(&log) != STATUS_OK || age_ms < BLOCKS_WAIT_MS - TRUSTED_TIME_JUMP_MS;
}

/* Texts may be erased only 72 hours after they were blocked. The validator knows only the times of
 * entries, so a jump of the clocks would shorten that wait. Returns the number (from 1) of a
 * TextsErased event that really comes too early, or 0. */
static uint32_t find_early_erasure(const struct call *call)
{
    const Zhurnal__V1__Draft *draft = call->submission.draft;
    for (size_t i = 0; i < draft->n_events; i++) {
        const Zhurnal__V1__Event *event = draft->events[i];
        if (event->kind_case == ZHURNAL__V1__EVENT__KIND_TEXTS_ERASED &&
            is_block_young(call->group, draft->school, event->texts_erased->blocked)) {
            return (uint32_t)i + 1;
        }
    }
    return 0;
}

static int check(struct call *call, struct verdict *verdict)
{
    struct group *g = call->group;
    struct txn views;
    txn_begin_read(&views, &g->options.journal->views.env);
    const struct journal_check as = {
        .principal = call->request->principal, .recorded_at_ms = group_now(g).ms};
    call->arena.limit = call->arena.used + JOURNAL_CHECK_LIMIT;
    int status =
        journal_check(&views, g->options.journal, &call->submission, &as, &call->arena, verdict);
    txn_abort(&views);
    return status;
}

/* True: it has refused an erasure as too early. Invalid entries are left to the validator. */
static bool refuse_early_erasure(struct call *call)
{
    struct verdict verdict;
    const uint32_t event = find_early_erasure(call);
    if (event == 0 ||
        (check(call, &verdict) == STATUS_OK && verdict.outcome != VERDICT_ACCEPTED &&
            verdict.rule != RULE_TOO_MUCH)) {
        return false;
    }
    verdict = (struct verdict){.outcome = VERDICT_REFUSED,
        .rule = RULE_BLOCK_TOO_YOUNG,
        .event = event,
        .kind = ZHURNAL__V1__EVENT__KIND_TEXTS_ERASED,
        .school = call->submission.draft->school};
    call->request->answer(call->request->arg, &(struct group_answer){.verdict = &verdict});
    return true;
}

static void answer_check(struct call *call)
{
    struct verdict verdict;
    if (refuse_early_erasure(call)) {
        return;
    }
    int status = check(call, &verdict);
    if (status == STATUS_OK && verdict.rule == RULE_TOO_MUCH) {
        answer_error(call, STATUS_TOO_LARGE,
            "the entry concerns too many persons and lessons to be checked in advance: check its "
            "events in several entries, or send it to be recorded");
        return;
    }
    const struct group_answer answer = {
        .status = status, .sentence = status_text(status), .verdict = &verdict};
    call->request->answer(call->request->arg, &answer);
}

/* A ClockReset that is refused changes nothing, so it gets its time as any other write. No write is
 * pending now, so this check gives the verdict that the entry will get. */
static int stamp_time(struct call *call, struct entry_stamp *stamp, struct error *err)
{
    struct verdict verdict;
    if (!names_clock_reset(call)) {
        return group_stamp(call->group, stamp, err);
    }
    int status = check(call, &verdict);
    if (status != STATUS_OK) {
        return error_set(err, status, "%s", status_text(status));
    }
    return verdict.outcome == VERDICT_ACCEPTED ? group_stamp_reset(call->group, stamp, err)
                                               : group_stamp(call->group, stamp, err);
}

/* Encodes the entry with what the leader adds, such as time and principal. NULL: failure. */
static struct payload *stamp(struct call *call, struct error *err)
{
    struct group *g = call->group;
    uint8_t *encoded;
    size_t size;
    struct entry_stamp stamp = {.principal = call->request->principal,
        .received_by = call->request->received_by,
        .leader = g->options.driver.node,
        .level = g->applied.level};
    if (stamp_time(call, &stamp, err) != STATUS_OK) {
        return NULL;
    }
    if (call->submission.personal_count > 0) {
        g->world.random(g->world.arg, stamp.salt_key, sizeof stamp.salt_key);
    }
    int status = entry_encode(&call->submission, &stamp, &encoded, &size);
    if (status != STATUS_OK) {
        error_set(err, status, "%s", status_text(status));
        return NULL;
    }
    struct payload *payload = payload_create(encoded, size);
    if (payload == NULL) {
        error_no_memory(err);
    }
    free(encoded);
    return payload;
}

static void queue(struct call *call)
{
    struct group *g = call->group;
    struct error err;
    if (refuse_early_erasure(call)) {
        return;
    }
    struct payload *payload = stamp(call, &err);
    if (payload == NULL) {
        answer_error(call, err.status, err.text);
        return;
    }
    struct pending *pending = pending_add(
        &g->pending, call->submission.draft->school, call->submission.entry_id, payload);
    if (pending == NULL) {
        payload_unref(payload);
        answer_error(call, STATUS_NO_MEMORY, status_text(STATUS_NO_MEMORY));
        return;
    }
    pending->since_ms = g->hooks.now_ms(g->world.arg);
    /* If this fails, the entry is recorded without a waiting caller. The client finds it when it
     * sends the same bytes again. */
    if (pending_join(pending, call->request->answer, call->request->arg) != STATUS_OK) {
        answer_error(call, STATUS_OUTCOME_UNKNOWN, status_text(STATUS_OUTCOME_UNKNOWN));
    }
    g->world.wake(g->world.arg);
}

/* Queues the write, or keeps it until the leader can give it its time. */
static void queue_or_hold(struct call *call)
{
    bool resets = names_clock_reset(call);
    if (!group_must_hold(call->group, resets)) {
        queue(call);
    } else if (group_hold(call->group, call->request, resets) != STATUS_OK) {
        answer_error(call, STATUS_NO_MEMORY, status_text(STATUS_NO_MEMORY));
    }
}

/* Refuses a caller whose certificate may never write this, and returns true if so. The caller adds
 * nothing to the log of a school that is not its own, and does not learn whether the id exists. */
static bool turn_away(const struct call *call)
{
    struct verdict verdict = {.school = call->submission.draft->school};
    if (decide_may_write(call->submission.draft, call->request->principal, &verdict)) {
        return false;
    }
    const struct group_answer answer = {.verdict = &verdict, .turned_away = true};
    call->request->answer(call->request->arg, &answer);
    return true;
}

/* Refuses a revoked caller, and returns true if so. The node that the caller is connected to may
 * not know of the revocation yet, and a held write may be older than the revocation. */
static bool refuse_revoked(const struct call *call)
{
    const struct signed_settings *settings = call->group->options.settings;
    const Zhurnal__V1__Principal *principal = call->request->principal;
    enum identity_kind kind = (enum identity_kind)principal->kind;
    if (settings == NULL || kind == IDENTITY_NODE ||
        signed_settings_revocation(settings, kind, principal->name) == NULL) {
        return false;
    }
    answer_error(call, STATUS_UNAUTHENTICATED, "your certificate is revoked; nothing was recorded");
    return true;
}

static void check_unless_refused(struct call *call)
{
    struct crash_work work;
    struct error err;
    if (crash_note_begin(&work, "check_only", call->submission.draft->school, &err) == STATUS_OK) {
        answer_check(call);
    } else {
        answer_error(call, err.status, err.text);
    }
    crash_note_end(&work);
}

static void take(struct call *call)
{
    if (refuse_revoked(call)) {
        return;
    }
    if (turn_away(call) || answer_from_journal(call)) {
        return;
    }
    if (call->group->parked == APPLY_CRASHED) { /* Even a dry run could crash the node again. */
        answer_error(call, STATUS_UNAVAILABLE, group_parked_text(APPLY_CRASHED));
    } else if (call->submission.check_only) {
        check_unless_refused(call);
    } else if (!join(call) && admit(call)) {
        queue_or_hold(call);
    }
}

void group_submit(struct group *g, const struct group_request *request)
{
    struct error err = {0};
    struct call call = {.group = g, .request = request};
    struct arena_start start;
    arena_init_in(&call.arena, SUBMISSION_ARENA_LIMIT, &start);
    int status = submission_parse(request->raw, &call.arena, &call.submission, &err);
    if (status == STATUS_OK) {
        /* The arena also needs room for the verdict, or for the recorded entry. */
        call.arena.limit += JOURNAL_CHECK_LIMIT;
        take(&call);
    } else {
        const struct group_answer answer = {.status = status,
            .sentence = err.text,
            .field = call.submission.field[0] != 0 ? call.submission.field : NULL};
        request->answer(request->arg, &answer);
    }
    arena_reset(&call.arena);
}

/* ---- submitting the queued entries, or giving them up ---- */

static size_t gather(const struct group *g, struct driver_entry *entries)
{
    size_t count = 0;
    size_t bytes = 0;
    const struct pending *pending = g->pending.unsent;
    while (pending != NULL && count < GROUP_BATCH_ENTRIES && bytes < GROUP_BATCH_BYTES) {
        entries[count++] =
            (struct driver_entry){.kind = RECORD_COMMAND, .payload = pending->payload};
        bytes += pending->payload->size;
        pending = TAILQ_NEXT(pending, order);
    }
    return count;
}

static void answer_unsent(struct group *g, int status)
{
    const struct group_answer answer = {.status = status, .sentence = status_text(status)};
    while (g->pending.unsent != NULL) {
        pending_answer(&g->pending, g->pending.unsent, &answer);
    }
}

void group_send_queued(struct group *g)
{
    struct driver_entry entries[GROUP_BATCH_ENTRIES];
    while (g->pending.unsent != NULL && !is_handing_over(g)) {
        uint64_t first;
        size_t count = gather(g, entries);
        int status = driver_submit(g->driver, entries, count, &first);
        if (status != STATUS_OK) {
            answer_unsent(g, status);
            return;
        }
        for (size_t i = 0; i < count; i++) {
            pending_sent(&g->pending, first + i);
        }
    }
}

void group_give_up(struct group *g)
{
    group_drop_held(g);
    answer_unsent(g, STATUS_NOT_LEADER);
    const struct group_answer answer = {
        .status = STATUS_OUTCOME_UNKNOWN, .sentence = status_text(STATUS_OUTCOME_UNKNOWN)};
    while (!TAILQ_EMPTY(&g->pending.order)) {
        pending_answer(&g->pending, TAILQ_FIRST(&g->pending.order), &answer);
    }
}
