/* Remembers on disk which notices this portal has taken over and not handed over yet, so that it
 * goes on where it was killed. Holds numbers alone, and nothing personal.
 *
 * A batch is the notices of some entries. It is a file whose name says which, and whose lines say
 * what has become of each notice. Everything is flushed. Threads: one. */
#ifndef PORTAL_NOTIFICATIONS_SPOOL_H
#define PORTAL_NOTIFICATIONS_SPOOL_H

#include "base/uuid.h"
#include "portal/notifications/courier.h"

#include <stdint.h>

enum { SPOOL_NAME_SIZE = 140 };

struct spool {
    int directory; /* Locked: two portals would send everything twice. */
};

struct spool_batch {
    uint64_t from_index, through_index; /* The entries after the first, up to the second. */
    uint8_t entry_id[UUID_SIZE];        /* Of the NoticeProgress that takes them over. */
    uint32_t day;                       /* Of its event. */
    uint32_t digest_hour;               /* If it is not 0, that event is a DigestProgress. */
    bool is_of_days;                    /* That event is a DaysProgress. */
    uint64_t deliverer;
    char name[SPOOL_NAME_SIZE];
    int directory; /* The spool's. The file is open only while it is used: there may be thousands.
                    */
};

/* What has become of a notice. */
struct spool_line {
    char id[COURIER_ID_SIZE];
    bool has_failed;
    unsigned code; /* The server's last answer. */
    char provider_id[COURIER_PROVIDER_ID_SIZE];
};

/* Creates the directory where it is missing. STATUS_BUSY: another portal uses it. */
int spool_open(struct spool *spool, const char *path, struct error *err);
void spool_close(struct spool *spool);

/* The numbers are filled in. False: the disk does not take it. */
bool spool_create(struct spool *spool, struct spool_batch *batch);
/* The lines of one message are written at once, so that no part of it is sent again. */
bool spool_add(
    const struct spool_batch *batch, const struct spool_line *const *lines, size_t count);
/* The batch is finished, or was never taken over. Without this it stays for the next start. */
void spool_remove(const struct spool_batch *batch);

/* After a start: calls each() for all that is unfinished. */
void spool_each(
    struct spool *spool, void (*each)(void *arg, const struct spool_batch *batch), void *arg);
/* Calls each() for the lines of a batch. */
void spool_read(const struct spool_batch *batch,
    void (*each)(void *arg, const struct spool_line *line), void *arg);

#endif
