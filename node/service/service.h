/* What the public services share:
 *
 *     JournalService   journal.c   Append (append.h) and the calls of a front end that read
 *                      watch.c     WatchChanges
 *                      proof.c     GetProof
 *     WatchService     watch.c     WatchSchool, ListChanges
 *     LogService       log.c       Replay
 *     ClusterService   cluster.c   Status
 *                      member.c    ChangeMember
 *                      exchange_signed_settings.c   ExchangeOrders
 *                      signing.c   SetLogKey
 *     ReportService    report.c    ListReports, RunReport, ExportPerson
 *                      totals_service.c   GetTotals
 *     ViewsService     views_service.c   HashRows, ListRows
 *     AccountService   journal.c   GetCredential, SampleCredentials,
 *                                  and ListSchools of ClusterService
 *     NoticeService    journal.c   ListNotices, ListSubscriptions
 *     BackupService    backup.c    SaveBackup
 *     WitnessService   witness.c   PutStatement
 *     for Prometheus   metrics.c
 *
 * Threads: the loop. Functions that read the disk run on the pool. */
#ifndef NODE_SERVICE_SERVICE_H
#define NODE_SERVICE_SERVICE_H

#include "node/common/config.h"
#include "node/common/disk_crypt.h"
#include "node/common/disk_space.h"
#include "node/common/log_differs.h"
#include "node/common/store.h"
#include "node/consensus/outbox.h"
#include "node/group/group.h"
#include "node/peers/peers.h"
#include "node/service/failures.h"
#include "node/service/rate_limit.h"
#include "node/service/settings_store.h"
#include "node/service/signing.h"
#include "node/service/statements.h"
#include "node/service/write_queue.h"
#include "node/threads/pool.h"
#include "rpc/cluster/signed_settings/alert_board.h"
#include "rpc/server.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <assert.h>
#include <sys/queue.h>

enum {
    /* Calls that may stay open for hours. One certificate has a quarter of each kind. */
    SERVICE_REPLAYS_MAX = 256,
    SERVICE_WATCHES_MAX = 400,
    SERVICE_SHARE = 4,
    /* The largest message between nodes. An entry is larger than the client's request, because the
     * leader adds fields such as the time and the principal, and salts. */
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

/* What Status and the metrics say about the files of homework. node/files/ counts them. */
struct file_counts {
    /* The copies were compared with the log. zhurnal.v1.FilesStatus explains this field, and those
     * up to backup_failure. */
    bool compared;
    size_t missing, unfetched, backup_missing;
    struct error failure, backup_failure;
    uint64_t uploads, repaired, removed; /* Counts of files since the node started. */
    /* No file that was erased up to this index is left here, or beside the backups. */
    uint64_t erased_index;
};

/* What Status and the metrics say about the access log. node/access_log/ counts them. */
struct read_counts {
    uint64_t lost;             /* Reads since the start that could not be recorded. */
    struct error failure;      /* Why the access log cannot be written now. */
    struct error keep_failure; /* Why the access log could not be copied or indexed last time. */
};

/* Writes that wait until the views of their school are checked after a start (append.c). */
struct unchecked_writes {
    struct pool_job job;
    uint64_t school; /* The school whose views `job` checks. */
    bool is_checking;
    struct append *first; /* The writes, in the order in which they came. */
};

struct backup_findings;
struct files;
struct read;
struct readers;
LIST_HEAD(read_list, read);

/* All pointers are borrowed, and are set before the server listens. */
struct service {
    uv_loop_t *loop;
    struct pool *pool;
    const struct store *store;
    struct log_differs *log_differs;
    struct group *group;
    struct peers *peers; /* NULL when the node stops. */
    const struct node_config *config;
    uint64_t started_ms; /* The time of uv_now() at the start. */
    struct settings_store *settings_store;
    struct certificate certificate, authority; /* The certificates that the node uses now. */
    bool is_read_only; /* The node is a read-only restore of an old state, and takes no writes. */
    uint64_t portal_asked_ms; /* The time of uv_now() when a portal last reported. 0: never. */
    bool needs_restart;       /* The setting `links` has changed since the start of the node. */
    bool needs_attention;     /* zhurnalctl check would not say OK. */
    struct alert_board alerts;
    uint64_t slowest_flush_ms; /* In the last 5 to 10 minutes. */
    struct pool_stuck stuck;   /* Work that hangs: a job of the pool, or applying entries. */
    struct disk_space disk;
    char disk_clear[DISK_CRYPT_TEXT_SIZE]; /* Why the disk does not seem encrypted. Empty: it is. */
    uint64_t damaged_index;                /* This record of the log cannot be read. 0: all can. */
    uint64_t repaired;   /* How often damaged records were copied from another member. */
    int64_t compared_ms; /* When the last complete check of the log's hashes began. 0: never. */
    uint64_t repaired_records;  /* Repaired records in the log, also from before the start. */
    int64_t backup_every_ms;    /* 0: the node makes no backups by itself. */
    int64_t backup_ms;          /* When the node made its newest backup. 0: there is none. */
    const char *backup_failure; /* Why the last attempt failed. Empty or NULL: it did not. */
    /* Backups are encrypted for this key. NULL: for nobody. It may change, so other threads need a
     * copy. */
    const uint8_t *backup_recipient;
    const struct backup_findings *backup_findings; /* May be NULL. */
    unsigned clear_backups; /* How many backups in the backup directory are not encrypted. */
    size_t forwards;        /* Writes that were passed to the leader and have no answer yet. */
    struct read_list replays, watches;
    uint64_t watched_index, watched_ms;    /* Index and time of the last check of the watches. */
    LIST_HEAD(, report_fill) report_fills; /* Fills without a waiting caller (report_fill.h). */
    int32_t zone_minutes;                  /* The schools' time zone (night.h), if has_zone. */
    bool has_zone;
    struct read_list waiting; /* Reads for which the data is too old yet (read_age.c). */
    uint64_t started_stamp;   /* driver_stamp() in the first turn of the loop. */
    struct files *files;
    struct file_counts file_counts;
    struct readers *readers;
    struct totals_service *totals;
    struct read_counts read_counts;
    /* node/erasure/erasure_progress.h keeps it up to date. NULL: nobody does. */
    const Zhurnal__V1__ErasureStatus *erasure;
    Zhurnal__V1__SchoolsStatus *schools; /* From node/upkeep/schools_check.h. NULL: unknown. */
    struct failure failed_report, failed_upload;
    struct rate_limits rate_limits;
    struct write_queue writes;
    struct unchecked_writes unchecked;
    struct statements statements;
    struct signing signing;
};

/* These functions register the calls, and return the status of rpc_server_register(). */
int service_journal_register(struct service *service, struct rpc_server *server);
int service_watch_register(struct service *service, struct rpc_server *server);
int service_log_register(struct service *service, struct rpc_server *server);
int service_cluster_register(struct service *service, struct rpc_server *server);
int service_member_register(struct service *service, struct rpc_server *server);
int service_signed_settings_register(struct service *service, struct rpc_server *server);
int service_report_register(struct service *service, struct rpc_server *server);
int service_views_register(struct service *service, struct rpc_server *server);
int service_backup_register(struct service *service, struct rpc_server *server);
int service_proof_register(struct service *service, struct rpc_server *server);
int service_signing_register(struct service *service, struct rpc_server *server);
/* It also opens service->statements. Close them when no job of the pool runs. */
int service_witness_register(struct service *service, struct rpc_server *server);

/* For calls that every certificate may make. Returns false and ends the call if the caller is a
 * node that is neither a member nor this one. */
bool service_admits(const struct service *service, struct rpc_call *call);
/* An on_start for calls between members. Refuses other callers before a message takes memory. */
void service_refuse_non_member(struct rpc_call *call);

/* Appends the encoded answer to Status. whole: with signed settings and callers. Returns STATUS_OK
 * or STATUS_NO_MEMORY. */
int service_status(const struct service *service, bool whole, struct buffer *out);

/* Wakes the watches of schools with new entries, and sends signs of life. Call it in each turn of
 * the loop, after the group's turn. */
void service_watch_turn(struct service *service);

/* These two end the open calls when the node stops, so that clients continue at another node. */
void service_log_stop(struct service *service);
void service_watch_stop(struct service *service);

#endif
