/* The notifications that are to be sent, as the journal has them: reading them, claiming them, and
 * recording what has become of them. The calls block. The thread of
 * portal/notifications/notifications.h makes them. */
#ifndef PORTAL_NOTIFICATIONS_UNSENT_H
#define PORTAL_NOTIFICATIONS_UNSENT_H

#include "portal/common/nodes_blocking.h"
#include "portal/notifications/pacing.h"
#include "portal/notifications/spool.h"
#include "proto/credentials/keys.h"
#include <zhurnal/v1/entry.pb-c.h>

#include <sys/queue.h>

enum { UNSENT_SCHOOL_NAME_SIZE = 800 };

struct unsent {
    struct nodes_blocking caller;
    const struct portal_config *config;
    const struct keys *keys;
    uint64_t min_index;      /* The index of our last NoticeProgress, which a node may lack. */
    uint64_t epoch;          /* The epoch of all indexes that are kept in memory. 0: unknown. */
    int64_t school_ahead_ms; /* How far the school's clocks are ahead of the steady clock. */
    int64_t uncertain_ms;    /* The part of school_ahead_ms due to a jump of the nodes' clocks. */
    bool knows_time;         /* An older node does not report the school's time. */
    int64_t digests_hour; /* The hour, by the school's clocks, in which no more digests are due. */
    uint64_t days_index;  /* The log index up to which changed school days are known as claimed. */
    char school_name[UNSENT_SCHOOL_NAME_SIZE]; /* "": not known. unsent_read() asks for it. */
};

struct item {
    const Zhurnal__V1__Notice *notification; /* In the arena of its batch. */
    struct batch *batch;
    bool is_done, is_under_way;
    bool has_failed;     /* Sending failed. In `result`, only a message's first item shows that. */
    bool has_checkpoint; /* The e-mail being sent includes the weekly checkpoint (weekly.h). */
    unsigned unclear;    /* Attempts after which it is unknown whether the message went out. */
    struct spool_line result; /* What is saved in the spool. Its id is set from the start. */
    struct pacing_key key;
    uint64_t tried_ms; /* When sending this item last failed. 0: never. */
};

/* A family that must be told that its child comes to school at another time, or not at all. */
struct family {
    uint64_t number;
    bool has_notification, is_reached;
};

struct batch {
    TAILQ_ENTRY(batch) next;
    struct spool_batch spool;
    struct arena arena;
    struct item *items;
    size_t count, room, open;
    uint64_t taken_ms;   /* When the batch was read from the journal, by the steady clock. */
    uint64_t earlier_ms; /* How long the batch had waited on disk before taken_ms. */
    /* The remaining fields are only for a batch about changes of pupils' school days. */
    struct family *families;
    size_t n_families, room_of_families;
    uint32_t changed_day;
    /* The number of unreached families last recorded. UINT32_MAX: unknown after a restart. */
    uint32_t reported_unreached;
    uint64_t reported_ms;
};
TAILQ_HEAD(batch_list, batch);

enum {
    UNSENT_ARENA_LIMIT = 64 << 20,
    UNSENT_BATCH_LIMIT = 512 << 20, /* Enough for a large school's digests, after a week of none. */
    UNSENT_PAUSE_MS = 1000,
};

/* True if the cluster was restored or recovered since sending began, or since unsent_renew(). */
bool unsent_is_outdated(struct unsent *unsent);
void unsent_renew(struct unsent *unsent);

/* Lists the notifications after the index `after`, or with 0 after the newest NoticeProgress.
 * *reply is a ListNoticesResponse in the arena. It also names the digests that are due. */
enum grpc_code unsent_list(
    struct unsent *unsent, uint64_t after, struct arena *arena, const void **reply);

/* Claims the batch for this portal by a NoticeProgress, DigestProgress or DaysProgress. is_again:
 * it may have been claimed before a restart. GRPC_ABORTED: another portal has claimed these
 * notifications. GRPC_CANCELLED: the thread was stopped, and the outcome is unknown. */
enum grpc_code unsent_take_over(
    struct unsent *unsent, const struct spool_batch *spool, bool is_again);

/* Fills in the items of a claimed batch, without those that the spool has as done. Returns false if
 * the caller was stopped, or unsent_is_outdated(). */
bool unsent_read(struct unsent *unsent, struct batch *batch);

/* Whether the notification is still to be sent: the subscription has this address, which is not
 * suspended, and the subscriber may read about the pupil, or the message. GRPC_NOT_FOUND: no. */
enum grpc_code unsent_check(struct unsent *unsent, const struct item *item);

/* Records an AddressRested, or a PushEnded for a device. Returns false if the journal has not
 * accepted the entry, which is the case below feature level 11. */
bool unsent_rest_address(
    struct unsent *unsent, const Zhurnal__V1__Notice *notification, unsigned code);

/* Records failures, and ids that providers gave. False: the caller was stopped. */
bool unsent_report(struct unsent *unsent, const struct batch *batch);

/* These functions are shared with unsent_days.c. */
enum grpc_code unsent_list_notifications(struct unsent *unsent,
    Zhurnal__V1__ListNoticesRequest *request, struct arena *arena, const void **reply);
enum grpc_code unsent_record_now(struct unsent *unsent, Zhurnal__V1__Event *event);
Zhurnal__V1__DigestProgress unsent_digests_of(const struct spool_batch *spool);
Zhurnal__V1__ChangedDaysQuery unsent_query_of(const struct spool_batch *spool);

/* Today's date in UTC. That is enough, because no rule checks the day of these events. */
uint32_t unsent_today(void);
/* Today's date by the school's clocks. 0: the nodes have not reported it. */
uint32_t unsent_school_day(const struct unsent *unsent);
/* The time by the school's clocks, in milliseconds since 1970. 0: not known. */
int64_t unsent_school_time_ms(const struct unsent *unsent);
/* Whether the notification is outdated: the homework was due, or the lesson is over. */
bool unsent_is_past(const struct unsent *unsent, const Zhurnal__V1__Notice *notification);

#endif
