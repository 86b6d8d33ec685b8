/* What the public services share:
 *
 *     JournalService   journal.c   Append (append.h) and the calls of a front end that read
 *                      watch.c     WatchChanges
 *     LogService       log.c       Replay
 *     ClusterService   cluster.c   Status
 *                      member.c    ChangeMember
 *     ReportService    report.c    ListReports, RunReport
 *     AccountService   account.c   GetCredential
 *     NoticeService    account.c   ListNotices, ListSubscriptions
 *     BackupService    backup.c    SaveBackup
 *     for Prometheus   metrics.c
 *
 * Threads: the loop. Functions that read the disk run on the pool. */
#ifndef NODE_SERVICE_SERVICE_H
#define NODE_SERVICE_SERVICE_H

#include "node/common/config.h"
#include "node/common/disk_space.h"
#include "node/common/store.h"
#include "node/consensus/outbox.h"
#include "node/group/group.h"
#include "node/peers/peers.h"
#include "node/service/quota.h"
#include "node/service/write_queue.h"
#include "node/threads/pool.h"
#include "rpc/server.h"

#include <assert.h>
#include <sys/queue.h>

enum {
    /* Calls that may stay open for hours. One certificate has a quarter of each kind. */
    SERVICE_REPLAYS_MAX = 256,
    SERVICE_WATCHES_MAX = 400, /* Each looks at every entry. A portal has up to a hundred. */
    SERVICE_SHARE = 4,
    /* The largest message between nodes. An entry is larger than the client's request, because the
     * leader adds its stamp and salts. */
    SERVICE_MESSAGE_MAX = 3 << 20,
    /* The largest request of a call that reads: ids, numbers and short lists. */
    SERVICE_QUERY_MAX = 64 << 10,
    SERVICE_PART_OVERHEAD = 64,
    SERVICE_STAMP_OVERHEAD = 64 << 10,
};
static_assert(SUBMISSION_REQUEST_MAX + SUBMISSION_PARTS_MAX * SERVICE_PART_OVERHEAD +
            SERVICE_STAMP_OVERHEAD + OUTBOX_CHUNK_BYTES <=
        SERVICE_MESSAGE_MAX,
    "any entry must fit into a message between nodes");

struct read;
LIST_HEAD(read_list, read);

/* All pointers are borrowed, and are set before the server listens. */
struct service {
    uv_loop_t *loop;
    struct pool *pool;
    const struct store *store;
    struct group *group;
    struct peers *peers; /* NULL when the node stops. */
    const struct node_config *config;
    uint64_t started_ms; /* The time of uv_now() at the start. */
    int64_t certificate_ends_ms;
    uint64_t slowest_flush_ms; /* In the last 5 to 10 minutes. */
    struct disk_space disk;
    uint64_t damaged_index;          /* This record of the log cannot be read. 0: all can. */
    uint64_t mended;                 /* So often damaged records were copied from another member. */
    uint64_t mended_records;         /* So many the log has, also from before the start. */
    int64_t backup_every_ms;         /* 0: the node makes no backups by itself. */
    int64_t backup_ms;               /* When it made the newest one. 0: there is none. */
    const char *backup_failure;      /* Why the last attempt failed. Empty or NULL: it did not. */
    const uint8_t *backup_recipient; /* Backups are encrypted for this key. NULL: for nobody. */
    size_t forwards; /* Writes that were passed to the leader and have no answer yet. */
    struct read_list replays, watches;
    struct read_list waiting; /* Reads for which the data is too old yet (read_age.c). */
    uint64_t started_stamp;   /* Of driver_stamp(): the first turn of the loop. */
    uint64_t asked_stamp;     /* The last question for these reads. */
    struct quotas quotas;
    struct write_queue writes;
};

/* They return the status of rpc_server_register(). */
int service_journal_register(struct service *service, struct rpc_server *server);
int service_log_register(struct service *service, struct rpc_server *server);
int service_cluster_register(struct service *service, struct rpc_server *server);
int service_member_register(struct service *service, struct rpc_server *server);
int service_report_register(struct service *service, struct rpc_server *server);
int service_account_register(struct service *service, struct rpc_server *server);
int service_backup_register(struct service *service, struct rpc_server *server);

/* The node stops: calls that follow the log end, so that their clients go on at another node. */
void service_log_stop(struct service *service);
void service_watch_stop(struct service *service);

#endif
