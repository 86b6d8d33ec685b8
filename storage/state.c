#include "storage/state.h"

#include "base/directory.h"
#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include "storage/disk/damage.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    FORMAT = 1,
    FORMAT_WITH_LOSS = 2,
    FORMAT_UNCERTAIN = 3,
    AT_MAGIC = 0,
    AT_FORMAT = 8,
    AT_GROUP = 12,
    AT_SEQUENCE = 16,
    AT_CLUSTER = 24,
    AT_EPOCH = 40,
    AT_DIRECTORY = 48,
    AT_NODE = 64,
    AT_TERM = 72,
    AT_VOTE = 80,
    AT_LOSS = 88,
    AT_CRC = STATE_SLOT_SIZE - 4,
};

static const uint8_t magic[8] = "zhurnal";

/* ---- a slot ---- */

static uint64_t slot_of(uint64_t sequence)
{
    assert(sequence > 0);
    return (sequence - 1) % STATE_SLOTS;
}

/* Returns the oldest format that can hold the state, so that older versions read it if they can. */
static uint32_t format_of(const struct state *state)
{
    if (state->is_uncertain) {
        return FORMAT_UNCERTAIN;
    }
    return state->loss == STATE_WHOLE ? FORMAT : FORMAT_WITH_LOSS;
}

static void encode_slot(const struct state *state, uint8_t slot[STATE_SLOT_SIZE])
{
    memset(slot, 0, STATE_SLOT_SIZE);
    memcpy(slot + AT_MAGIC, magic, sizeof magic);
    put_u32_le(slot + AT_FORMAT, format_of(state));
    put_u32_le(slot + AT_GROUP, state->identity.group);
    put_u64_le(slot + AT_SEQUENCE, state->sequence);
    memcpy(slot + AT_CLUSTER, state->identity.cluster, UUID_SIZE);
    put_u64_le(slot + AT_EPOCH, state->identity.epoch);
    memcpy(slot + AT_DIRECTORY, state->identity.directory, UUID_SIZE);
    put_u64_le(slot + AT_NODE, state->identity.node);
    put_u64_le(slot + AT_TERM, state->term);
    put_u64_le(slot + AT_VOTE, state->vote);
    put_u32_le(slot + AT_LOSS, state->loss);
    put_u32_le(slot + AT_CRC, crc32c(0, slot, AT_CRC));
}

/* STATUS_CORRUPT: the slot does not verify, or is in the place of the other one.
 * STATUS_UNIMPLEMENTED: the checksum is right, but only a newer version knows the format. */
static int decode_slot(const uint8_t slot[STATE_SLOT_SIZE], uint64_t number, struct state *state)
{
    uint64_t sequence = get_u64_le(slot + AT_SEQUENCE);
    if (get_u32_le(slot + AT_CRC) != crc32c(0, slot, AT_CRC) ||
        memcmp(slot + AT_MAGIC, magic, sizeof magic) != 0) {
        return STATUS_CORRUPT;
    }
    uint32_t format = get_u32_le(slot + AT_FORMAT);
    if (format < FORMAT || format > FORMAT_UNCERTAIN) {
        return STATUS_UNIMPLEMENTED;
    }
    if (sequence == 0 || slot_of(sequence) != number) {
        return STATUS_CORRUPT;
    }
    state->sequence = sequence;
    state->identity.group = get_u32_le(slot + AT_GROUP);
    memcpy(state->identity.cluster, slot + AT_CLUSTER, UUID_SIZE);
    state->identity.epoch = get_u64_le(slot + AT_EPOCH);
    memcpy(state->identity.directory, slot + AT_DIRECTORY, UUID_SIZE);
    state->identity.node = get_u64_le(slot + AT_NODE);
    state->term = get_u64_le(slot + AT_TERM);
    state->vote = get_u64_le(slot + AT_VOTE);
    state->loss = get_u32_le(slot + AT_LOSS);
    state->is_uncertain = format == FORMAT_UNCERTAIN;
    return STATUS_OK;
}

/* The first write goes to the slot with the older sequence, or the one that does not verify, so
 * that at any moment one slot is whole and holds the last promise that the node acted on. */
static int write_slots(struct state *state)
{
    const struct file_io *io = &state->io;
    int status = STATUS_OK;
    for (unsigned i = 0; i < STATE_SLOTS && status == STATUS_OK; i++) {
        uint8_t slot[STATE_SLOT_SIZE];
        state->sequence++;
        encode_slot(state, slot);
        uint64_t offset = slot_of(state->sequence) * STATE_SLOT_SIZE;
        status = io->write(io->arg, offset, slot, sizeof slot);
        if (status == STATUS_OK) {
            status = io->flush(io->arg);
        }
    }
    return status;
}

/* ---- over any io ---- */

int state_format(struct state *state, const struct file_io *io,
    const struct state_identity *identity, uint64_t term)
{
    *state = (struct state){.io = *io,
        .fd = -1,
        .identity = *identity,
        .term = term > 0 ? term : 1, /* Term 1 is the lowest that a node can have. */
        .loss = term > 0 ? STATE_WHOLE : STATE_PROMISES_LOST};
    return write_slots(state);
}

int state_load(struct state *state, const struct file_io *io)
{
    *state = (struct state){.io = *io, .fd = -1};
    struct state newest = *state;
    for (uint64_t i = 0; i < STATE_SLOTS; i++) {
        uint8_t slot[STATE_SLOT_SIZE];
        int status = io->read(io->arg, i * STATE_SLOT_SIZE, slot, sizeof slot);
        if (status != STATUS_OK) {
            return status;
        }
        status = decode_slot(slot, i, state);
        if (status == STATUS_UNIMPLEMENTED) {
            return status; /* A newer version wrote it. The other slot may have an older vote. */
        }
        if (status == STATUS_OK && state->sequence > newest.sequence) {
            newest = *state;
        }
    }
    *state = newest;
    return state->sequence > 0 ? STATUS_OK : STATUS_CORRUPT;
}

int state_renew(struct state *state)
{
    assert(state->sequence > 0);

    return write_slots(state);
}

int state_save(struct state *state, uint64_t term, uint64_t vote)
{
    assert(state->sequence > 0);
    assert(term >= state->term);
    assert(term > state->term || state->vote == 0 || vote == state->vote);

    state->term = term;
    state->vote = vote;
    return write_slots(state);
}

int state_begin_epoch(struct state *state, uint64_t epoch, uint64_t term)
{
    assert(state->sequence > 0 && epoch != state->identity.epoch && term > state->term);

    state->identity.epoch = epoch;
    state->term = term;
    state->vote = 0;
    state->loss = STATE_WHOLE; /* No member of the new epoch could restore the lost data. */
    return write_slots(state);
}

int state_mark(struct state *state, unsigned loss)
{
    assert(state->sequence > 0);

    state->loss = loss;
    return write_slots(state);
}

int state_begin_uncertainty(struct state *state)
{
    assert(state->sequence > 0);

    state->is_uncertain = true;
    state->term++;
    state->vote = 0;
    return write_slots(state);
}

int state_end_uncertainty(struct state *state)
{
    assert(state->sequence > 0);

    state->is_uncertain = false;
    return write_slots(state);
}

/* ---- over a file ---- */

static int write_new_file(const char *path, const struct state_identity *identity, uint64_t term)
{
    int fd = open(path, O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    if (fd < 0) {
        return errno == ENOSPC || errno == EDQUOT ? STATUS_FULL : STATUS_IO;
    }
    struct file_io io = file_io_of(&fd);
    struct state state;
    int status = state_format(&state, &io, identity, term);
    if (status == STATUS_OK && fsync(fd) != 0) {
        status = STATUS_IO;
    }
    (void)close(fd);
    return status;
}

static int fresh_path(char fresh[DIRECTORY_PATH_SIZE], const char *path, struct error *err)
{
    int n = snprintf(fresh, DIRECTORY_PATH_SIZE, "%s.new", path);
    return n >= 0 && n < DIRECTORY_PATH_SIZE
        ? STATUS_OK
        : error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", path);
}

int state_prepare(
    const char *path, const struct state_identity *identity, uint64_t term, struct error *err)
{
    char fresh[DIRECTORY_PATH_SIZE];
    int status = fresh_path(fresh, path, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = write_new_file(fresh, identity, term);
    if (status == STATUS_OK) {
        status = directory_sync_parent(fresh);
    }
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "cannot make %s: %s", fresh, strerrordesc_np(errno));
}

int state_install(const char *path, struct error *err)
{
    char fresh[DIRECTORY_PATH_SIZE];
    struct stat st;
    int status = fresh_path(fresh, path, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (lstat(path, &st) == 0) {
        return error_set(err, STATUS_EXISTS, "%s is there already", path);
    }
    if (rename(fresh, path) != 0) {
        return error_set(err, STATUS_IO, "cannot make %s: %s", path, strerrordesc_np(errno));
    }
    status = directory_sync_parent(path);
    if (status != STATUS_OK) {
        error_set(err, status, "cannot flush %s: %s", path, strerrordesc_np(errno));
        (void)rename(path, fresh);
    }
    return status;
}

static void refuse(const char *path, int status, struct error *err)
{
    switch (status) {
    case STATUS_CORRUPT:
        error_set(err, status, "%s does not verify: the votes that this node gave are lost. %s",
            path, DAMAGE_ADVICE);
        break;
    case STATUS_UNIMPLEMENTED:
        error_set(err, status, "%s was written by a newer zhurnald: install that", path);
        break;
    default:
        error_set(err, status, "cannot read %s: %s. Restart the node when the disk works", path,
            status_text(status));
        break;
    }
}

int state_open(struct state *state, const char *path, struct error *err)
{
    int fd = open(path, O_RDWR | O_CLOEXEC);
    if (fd < 0) {
        *state = (struct state){.fd = -1};
        int status = errno == ENOENT ? STATUS_NOT_FOUND : STATUS_IO;
        return error_set(err, status, "cannot open %s: %s", path, strerrordesc_np(errno));
    }
    struct file_io io = file_io_of(&fd);
    int status = state_load(state, &io);
    if (status == STATUS_OK) {
        /* Flush the directory: the last process may have been killed before it did so. */
        status = directory_sync_parent(path);
    }
    state->fd = fd;
    state->io = file_io_of(&state->fd);
    if (status != STATUS_OK) {
        state_close(state);
        refuse(path, status, err);
    }
    return status;
}

void state_close(struct state *state)
{
    if (state->fd >= 0) {
        (void)close(state->fd);
        state->fd = -1;
    }
}

int state_identify(const char *path, struct state_identity *identity)
{
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return errno == ENOENT ? STATUS_NOT_FOUND : STATUS_IO;
    }
    struct file_io io = file_io_of(&fd);
    struct state state;
    int status = state_load(&state, &io);
    *identity = state.identity;
    (void)close(fd);
    return status;
}

/* ---- the file `identity` ---- */

static bool same_identity(const struct state_identity *a, const struct state_identity *b)
{
    return memcmp(a->cluster, b->cluster, UUID_SIZE) == 0 && a->epoch == b->epoch &&
        memcmp(a->directory, b->directory, UUID_SIZE) == 0 && a->node == b->node &&
        a->group == b->group;
}

int state_note_identity(const char *path, const struct state_identity *identity)
{
    char fresh[DIRECTORY_PATH_SIZE];
    struct state_identity known;
    if (state_identify(path, &known) == STATUS_OK && same_identity(&known, identity)) {
        return STATUS_OK;
    }
    int status = fresh_path(fresh, path, NULL);
    if (status == STATUS_OK) {
        status = write_new_file(fresh, identity, 0);
    }
    if (status == STATUS_OK && rename(fresh, path) != 0) {
        status = STATUS_IO;
    }
    return status == STATUS_OK ? directory_sync_parent(path) : status;
}

int state_replace(const char *path, const char *identity_path)
{
    char damaged[DIRECTORY_PATH_SIZE];
    struct state_identity identity;
    int n = snprintf(damaged, sizeof damaged, "%s.damaged", path);
    int status = state_identify(identity_path, &identity);
    if (status != STATUS_OK || n < 0 || (size_t)n >= sizeof damaged) {
        return status == STATUS_OK ? STATUS_TOO_LARGE : status;
    }
    if (rename(path, damaged) != 0 && errno != ENOENT) {
        return STATUS_IO;
    }
    return rename(identity_path, path) == 0 ? directory_sync_parent(path) : STATUS_IO;
}
