#include "cli/repair/new_epoch.h"

#include "base/uuid.h"
#include "proto/codec/wire.h"
#include "storage/members.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* Field numbers of zhurnal.peer.v1.Membership. */
enum { MEMBERSHIP_EPOCH = 2, MEMBERSHIP_WHY = 5, MEMBERSHIP_CERTAIN_INDEX = 8 };
enum { DEFAULT_WHY_SIZE = 128 };

uint64_t new_epoch_number(uint64_t before, int64_t now_ms)
{
    enum { RANDOM_BITS = MEMBERS_EPOCH_RANDOM_BITS };
    uint64_t some = random_id();
    uint64_t epoch = (uint64_t)now_ms << RANDOM_BITS | some >> (64 - RANDOM_BITS);
    /* The epoch must grow, even if the clock is wrong or an old release chose it at random. */
    return epoch > before ? epoch : before + 1 + (some >> 32);
}

uint64_t new_epoch_number_in(const struct record *membership)
{
    return wire_scalar(membership->payload, MEMBERSHIP_EPOCH, 0);
}

uint64_t new_epoch_certain_in(const struct record *membership)
{
    return wire_scalar(membership->payload, MEMBERSHIP_CERTAIN_INDEX, 0);
}

static bool is_default_why(struct bytes why)
{
    char text[DEFAULT_WHY_SIZE] = "";
    if (why.size >= sizeof text) {
        return false;
    }
    memcpy(text, why.data, why.size);
    return strcmp(text, NEW_EPOCH_WHY_RECOVERED) == 0 ||
        fnmatch(NEW_EPOCH_WHY_RESTORED("+([-0-9: ])UTC", "+([0-9])"), text, FNM_EXTMATCH) == 0;
}

struct bytes new_epoch_typed_why_in(struct bytes payload)
{
    struct bytes why = {0};
    const bool has_why = payload.size > 0 && wire_first(payload, MEMBERSHIP_WHY, &why);
    return has_why && !is_default_why(why) ? why : (struct bytes){0};
}

/* ---- how much of the log is certain ---- */

/* The log is known to match the cluster's only up to its commit marker. Exception: a node that was
 * still copying the log of an earlier recovery has marked unconfirmed records as committed, and
 * does not know where they begin. Its membership then has another epoch, and the result is 0. */
uint64_t new_epoch_certain_of_log(
    const struct record *membership, uint64_t committed, uint64_t node_epoch)
{
    return new_epoch_number_in(membership) == node_epoch ? committed : 0;
}

struct new_epoch_restore new_epoch_restore_until(uint64_t until)
{
    return (struct new_epoch_restore){.until = until, .certain = until};
}

/* A recovery may have kept records that were never committed in their epoch. If the restore stops
 * before that recovery's record, nothing else shows this, so restore->certain is lowered. */
void new_epoch_restore_see(struct new_epoch_restore *restore, const struct record *record)
{
    if (record->kind != RECORD_MEMBERSHIP || new_epoch_number_in(record) == restore->epoch) {
        return;
    }
    uint64_t certain = new_epoch_certain_in(record);
    restore->epoch = new_epoch_number_in(record);
    if (record->index > restore->until && certain < restore->certain) {
        restore->certain = certain;
    }
}

/* Different epochs mean that the node's log had not reached its recovery: no record is certain. */
uint64_t new_epoch_certain_of_backup(const struct new_epoch_restore *restore, uint64_t node_epoch)
{
    return restore->epoch == node_epoch ? restore->certain : 0;
}

/* ---- the new epoch's first record ---- */

void new_epoch_explain(const struct new_epoch *new_epoch)
{
    printf("The new epoch is %" PRIu64
           ". Programs that follow the log have valid data up to index %" PRIu64 ".\n",
        new_epoch->epoch, new_epoch->certain_index);
}

/* Returns NULL if the node was not a member. */
static const char *address_of(const Zhurnal__Peer__V1__Membership *membership, uint64_t node)
{
    for (size_t i = 0; membership != NULL && i < membership->n_members; i++) {
        if (membership->members[i]->node == node) {
            return membership->members[i]->address;
        }
    }
    return NULL;
}

static const char *user_name(char name[NEW_EPOCH_WHO_SIZE])
{
    struct passwd entry;
    struct passwd *found = NULL;
    char buffer[4096];
    (void)snprintf(name, NEW_EPOCH_WHO_SIZE, "uid %u", (unsigned)geteuid());
    if (getpwuid_r(geteuid(), &entry, buffer, sizeof buffer, &found) == 0 && found != NULL) {
        (void)snprintf(name, NEW_EPOCH_WHO_SIZE, "%s", entry.pw_name);
    }
    return name;
}

static int make_payload(const struct record *present, const struct new_epoch *new_epoch,
    uint8_t **payload, size_t *size, struct error *err)
{
    char user[NEW_EPOCH_WHO_SIZE];
    Zhurnal__Peer__V1__Membership *membership =
        zhurnal__peer__v1__membership__unpack(NULL, present->payload.size, present->payload.data);
    const struct members_alone next = {.node = new_epoch->node,
        .address = new_epoch->address != NULL ? new_epoch->address
                                              : address_of(membership, new_epoch->node),
        .epoch = new_epoch->epoch,
        .certain_index = new_epoch->certain_index,
        .who = new_epoch->who != NULL ? new_epoch->who : user_name(user),
        .why = new_epoch->why};
    int status = next.address != NULL
        ? members_alone(present->payload, &next, payload, size, err)
        : error_set(err, STATUS_INVALID,
              "%" PRIx64
              " was not a member. At which address will it be reached? Give --address HOST:PORT",
              new_epoch->node);
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    return status;
}

static int append(const struct log *log, const struct new_epoch *new_epoch, uint64_t last,
    struct bytes payload, struct error *err)
{
    const struct record record = {
        .index = last + 1, .term = new_epoch->term, .kind = RECORD_MEMBERSHIP, .payload = payload};
    const struct log_write write = {.records = &record,
        .count = 1,
        .committed = record.index,
        .membership_index = record.index,
        .write_term = record.term};
    int status = log_write(log, &write);
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "the log cannot be written: %s", status_text(status));
}

int new_epoch_append(const struct log *log, const struct new_epoch *new_epoch, struct error *err)
{
    struct log_reader reader;
    struct record present;
    uint8_t *payload = NULL;
    size_t size = 0;
    log_reader_open(&reader, log);
    uint64_t last = log_bounds(&reader).last_index;
    int status = log_find_membership(&reader, &present)
        ? make_payload(&present, new_epoch, &payload, &size, err)
        : log_explain(log, 0, STATUS_CORRUPT, err);
    int closed = log_reader_close(&reader);
    if (status == STATUS_OK && closed != STATUS_OK) {
        status = log_explain(log, 0, closed, err);
    }
    if (status == STATUS_OK) {
        status = append(log, new_epoch, last, bytes_of(payload, size), err);
    }
    free(payload);
    return status;
}
