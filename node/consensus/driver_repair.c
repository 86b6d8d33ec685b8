/* A disk may damage old records: a bit flips, or a sector is not read any more. The other members
 * have the same records. So the node fetches those from one of them, and the log stores them once
 * more. It keeps its log and its vote all the time, and nobody has to wait: all nodes may have
 * damaged records, as long as each record is whole somewhere.
 *
 * Damage is found by whoever reads the log (node/upkeep/log_check.c reads all of it), one record at
 * a time. A sector has several, so those that follow are fetched too. The log keeps what it can
 * read. */
#include "node/consensus/driver_private.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum { RECORDS_AT_ONCE = 64 };

static bool is_alone(const struct driver *d)
{
    const struct raft_configuration *c = &d->raft.configuration;
    return c->n == 0 || (c->n == 1 && c->servers[0].id == d->options.node);
}

/* Repairs only committed records, because only those are certain to be equal on other members. */
bool driver_repair(struct driver *d, uint64_t index)
{
    bool busy = d->failed || d->loss != 0 || d->install.active || d->repair.next != 0;
    if (is_alone(d)) {
        return false;
    }
    if (!busy && index <= d->marker) {
        uint64_t last = index + RECORDS_AT_ONCE - 1;
        d->repair.next = index;
        d->repair.last = last < d->marker ? last : d->marker;
        d->hooks->pull(d->arg, index, d->repair.last, 0);
    }
    return true;
}

void driver_stop_repairing(struct driver *d)
{
    d->repair.last = 0;
    if (!d->repair.writing) {
        d->repair.next = 0;
    }
}

void driver_repaired_written(struct driver *d, const struct driver_write *write)
{
    uint64_t next = write->repaired[write->repaired_count - 1].index + 1;
    d->repair.writing = false;
    d->repair.next = next <= d->repair.last ? next : 0;
}

static struct record *copy_block(const struct record *records, size_t count)
{
    size_t size = count * sizeof *records;
    for (size_t i = 0; i < count; i++) {
        size += records[i].payload.size;
    }
    struct record *block = malloc(size);
    uint8_t *out = (uint8_t *)(block + count);
    for (size_t i = 0; block != NULL && i < count; i++) {
        block[i] = records[i];
        block[i].payload.data = out;
        if (records[i].payload.size > 0) {
            memcpy(out, records[i].payload.data, records[i].payload.size);
        }
        out += records[i].payload.size;
    }
    return block;
}

int driver_take_repaired(struct driver *d, const struct record *records, size_t count)
{
    assert(count > 0);

    for (size_t i = 0; i < count; i++) {
        if (records[i].index != d->repair.next + i || records[i].index > d->repair.last ||
            records[i].term > d->raft.current_term || !driver_is_whole(&records[i])) {
            return STATUS_MALFORMED;
        }
    }
    struct driver_write *write = driver_make_write(0);
    struct record *repaired = copy_block(records, count);
    if (write == NULL || repaired == NULL) {
        free(repaired);
        if (write != NULL) {
            driver_free_write(write);
        }
        return STATUS_NO_MEMORY;
    }
    write->first = tail_last(&d->tail) + 1;
    write->last = tail_last(&d->tail);
    write->repaired = repaired;
    write->repaired_count = count;
    d->repair.writing = true;
    driver_give_write(d, write);
    return STATUS_OK;
}
