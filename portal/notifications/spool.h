/* Remembers on disk which notifications this portal has claimed and not yet handed over, so that it
 * can resume after it was killed. It stores only numbers, and nothing personal.
 *
 * A batch is the notifications of some entries. Its file's name says which entries, and the lines
 * say what has become of each notification. Everything is flushed. Threads: one. */
#ifndef PORTAL_NOTIFICATIONS_SPOOL_H
#define PORTAL_NOTIFICATIONS_SPOOL_H

#include "base/uuid.h"
#include "portal/notifications/courier.h"

#include <stdint.h>

enum { SPOOL_NAME_SIZE = 140 };

struct spool {
    int directory; /* The open directory. It is locked, or two portals would send all twice. */
};

struct spool_batch {
    uint64_t from_index, through_index; /* The entries after from_index, up to through_index. */
    uint8_t entry_id[UUID_SIZE]; /* The id of the entry by which this portal claims the batch. */
    uint32_t day;                /* The `day` of the event that claims the batch. */
    uint32_t digest_hour;        /* Not 0: the batch has this hour's digests (DigestProgress). */
    bool is_of_days;             /* The batch has changes of school days (DaysProgress). */
    uint64_t deliverer;
    char name[SPOOL_NAME_SIZE];
    /* The spool's directory. A batch's file is open only while in use: there may be thousands. */
    int directory;
};

/* What has become of a notification. */
struct spool_line {
    char id[COURIER_ID_SIZE];
    bool has_failed;
    unsigned code; /* The server's last answer. */
    char provider_id[COURIER_PROVIDER_ID_SIZE];
};

/* Creates the directory where it is missing. STATUS_BUSY: another portal uses it. */
int spool_open(struct spool *spool, const char *path, struct error *err);
void spool_close(struct spool *spool);

/* The caller has set the batch's numbers. Returns false if the file cannot be written. */
bool spool_create(struct spool *spool, struct spool_batch *batch);
/* Appends the results of one message in one write, so that no part of it is sent again. */
bool spool_add(
    const struct spool_batch *batch, const struct spool_line *const *lines, size_t count);
/* Call this if the batch is finished or was never claimed. Otherwise the next start finds it. */
void spool_remove(const struct spool_batch *batch);

/* Calls each() for every unfinished batch. Call this after a start. */
void spool_each(
    struct spool *spool, void (*each)(void *arg, const struct spool_batch *batch), void *arg);
void spool_read(const struct spool_batch *batch,
    void (*each)(void *arg, const struct spool_line *line), void *arg);

#endif
