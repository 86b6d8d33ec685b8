#include "node/members/admission.h"

#include "base/wall_clock.h"
#include "node/common/logline.h"
#include "node/service/access.h"
#include "proto/codec/draft_builder.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <inttypes.h>
#include <stdlib.h>

void admission_init(struct admission *admission, const struct state_identity *own,
    const struct identity *self, void (*denied)(void *arg, uint64_t node, const char *why),
    void *arg)
{
    *admission =
        (struct admission){.self = self, .epoch = own->epoch, .denied = denied, .arg = arg};
    for (size_t i = 0; i < DRIVER_MEMBERS_MAX; i++) {
        admission->seen[i].owner = admission;
    }
    admission->seen[0].node = own->node;
    memcpy(admission->seen[0].directory, own->directory, UUID_SIZE);
}

int admission_check(struct journal *journal, uint64_t epoch, uint64_t node,
    const uint8_t directory[UUID_SIZE], struct error *err)
{
    struct txn txn;
    uint8_t known[UUID_SIZE];
    txn_begin_read(&txn, &journal->views.env);
    bool recorded =
        journal_progress(&txn, journal).epoch == epoch && journal_node(&txn, journal, node, known);
    int status = txn.status;
    txn_abort(&txn);
    if (status != STATUS_OK) {
        return error_set(err, status, "the views cannot be read: %s", status_text(status));
    }
    if (recorded && memcmp(known, directory, UUID_SIZE) != 0) {
        return error_set(err, STATUS_DENIED,
            "its data directory was replaced, and with it the votes and entries that it had "
            "confirmed. Its id cannot be used again");
    }
    return recorded ? STATUS_OK : STATUS_NOT_FOUND;
}

static bool is_member(struct group *group, uint64_t node)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    unsigned count = driver_members(group_driver(group), members);
    for (unsigned i = 0; i < count; i++) {
        if (members[i].node == node) {
            return true;
        }
    }
    return false;
}

/* Returns the slot of the node, or a free one, or that of a former member. Returns NULL if there
 * are more nodes than a cluster can have members. */
static struct directory_seen *place_of(struct admission *admission, uint64_t node)
{
    struct directory_seen *left = NULL;
    for (size_t i = 0; i < DRIVER_MEMBERS_MAX; i++) {
        struct directory_seen *seen = &admission->seen[i];
        if (seen->node == node) {
            return seen;
        }
        if (left == NULL && !seen->asked &&
            (seen->node == 0 || !is_member(admission->group, seen->node))) {
            left = seen;
        }
    }
    return left;
}

int admission_hello(struct admission *admission, uint64_t node, const uint8_t directory[UUID_SIZE],
    struct error *err)
{
    int status =
        admission_check(group_journal(admission->group), admission->epoch, node, directory, err);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        return status;
    }
    struct directory_seen *seen = place_of(admission, node);
    if (seen != NULL &&
        (seen->node != node || memcmp(seen->directory, directory, UUID_SIZE) != 0)) {
        seen->node = node;
        seen->settled = false;
        memcpy(seen->directory, directory, UUID_SIZE);
    }
    return STATUS_OK;
}

bool admission_is_journal_new(const struct admission *admission)
{
    const struct directory_seen *own = &admission->seen[0];
    struct journal *journal = group_journal(admission->group);
    struct txn txn;
    txn_begin_read(&txn, &journal->views.env);
    bool is_empty = !journal_has_school(&txn, journal) && txn.status == STATUS_OK;
    txn_abort(&txn);
    return is_empty || own->node != admission->self->node || !own->settled;
}

/* ---- checking ---- */

static int check_directory(struct directory_seen *seen)
{
    struct admission *admission = seen->owner;
    struct error err = {0};
    int status = admission_check(
        group_journal(admission->group), admission->epoch, seen->node, seen->directory, &err);
    seen->settled = status == STATUS_OK || status == STATUS_DENIED;
    if (status == STATUS_DENIED) {
        admission->denied(admission->arg, seen->node, err.text);
    }
    return status;
}

static void check_directories(struct admission *admission)
{
    uint64_t applied = group_status(admission->group).applied.index;
    if (admission->checked_at == applied) {
        return;
    }
    admission->checked_at = applied;
    for (size_t i = 0; i < DRIVER_MEMBERS_MAX; i++) {
        struct directory_seen *seen = &admission->seen[i];
        if (seen->node != 0 && !seen->settled) {
            (void)check_directory(seen);
        }
    }
}

/* ---- recording ---- */

static void on_recorded(void *arg, const struct group_answer *answer)
{
    struct directory_seen *seen = arg;
    char sentence[VERDICT_SENTENCE_SIZE];
    seen->asked = false;
    seen->retry_ms = seen->owner->now_ms + DIRECTORIES_RETRY_MS;
    if (answer->status != STATUS_OK) {
        return; /* The leader tries to record the directory's id again after a pause. */
    }
    if (check_directory(seen) == STATUS_OK) {
        log_info("the data directory of %" PRIx64 " is recorded", seen->node);
    } else if (answer->verdict->outcome != VERDICT_ACCEPTED) {
        seen->settled = true;
        log_warn("the data directory of %" PRIx64 " was not recorded: %s", seen->node,
            verdict_sentence(answer->verdict, VERDICT_ENGLISH, sentence));
    }
}

static void submit(struct directory_seen *seen, const Zhurnal__V1__AppendRequest *request)
{
    size_t size = zhurnal__v1__append_request__get_packed_size(request);
    uint8_t *raw = malloc(size);
    if (raw == NULL) {
        seen->retry_ms = seen->owner->now_ms + DIRECTORIES_RETRY_MS;
        return;
    }
    zhurnal__v1__append_request__pack(request, raw);
    const Zhurnal__V1__Principal principal = access_principal(seen->owner->self);
    const struct group_request submitted = {.raw = bytes_of(raw, size),
        .principal = &principal,
        .received_by = seen->owner->self->node,
        .answer = on_recorded,
        .arg = seen};
    seen->asked = true;
    group_submit(seen->owner->group, &submitted);
    free(raw);
}

static void record(struct directory_seen *seen)
{
    Zhurnal__V1__NodeAdded added = ZHURNAL__V1__NODE_ADDED__INIT;
    struct draft_builder builder;
    added.node = seen->node;
    added.directory.data = seen->directory;
    added.directory.len = sizeof seen->directory;
    draft_builder_init(&builder, 0);
    builder.event.occurred_at_ms = wall_clock_ms();
    builder.event.kind_case = ZHURNAL__V1__EVENT__KIND_NODE_ADDED;
    builder.event.node_added = &added;
    uuid7(builder.event.occurred_at_ms, builder.id);
    submit(seen, &builder.request);
}

static bool is_due(const struct directory_seen *seen, uint64_t now_ms)
{
    return seen->node != 0 && !seen->settled && !seen->asked && now_ms >= seen->retry_ms;
}

/* True if this node is the leader and has applied what earlier leaders recorded. */
static bool may_record(struct admission *admission)
{
    const struct group_status status = group_status(admission->group);
    if (!status.driver.accepts) {
        return false;
    }
    if (admission->term != status.driver.term) {
        admission->term = status.driver.term;
        admission->known_from = status.driver.last_index;
    }
    return status.applied.index >= admission->known_from;
}

void admission_turn(struct admission *admission, uint64_t now_ms)
{
    admission->now_ms = now_ms;
    check_directories(admission);
    for (size_t i = 0; i < DRIVER_MEMBERS_MAX; i++) {
        struct directory_seen *seen = &admission->seen[i];
        if (is_due(seen, now_ms) && may_record(admission) &&
            is_member(admission->group, seen->node) && check_directory(seen) == STATUS_NOT_FOUND) {
            record(seen);
        }
    }
}
