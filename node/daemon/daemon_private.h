/* What the files daemon*.c share. */
#ifndef NODE_DAEMON_DAEMON_PRIVATE_H
#define NODE_DAEMON_DAEMON_PRIVATE_H

#include "node/access_log/readers.h"
#include "node/backup/backup_schedule.h"
#include "node/daemon/daemon.h"
#include "node/erasure/copied_log.h"
#include "node/erasure/erasure_progress.h"
#include "node/files/files.h"
#include "node/members/admission.h"
#include "node/members/known_members.h"
#include "node/service/append.h"
#include "node/service/metrics.h"
#include "node/service/service.h"
#include "node/threads/writer.h"
#include "node/upkeep/crash_check.h"
#include "node/upkeep/log_check.h"
#include "node/upkeep/memory.h"
#include "node/upkeep/metrics_http.h"
#include "node/upkeep/patrol.h"
#include "node/upkeep/reports_upkeep.h"
#include "node/upkeep/schools_check.h"
#include "node/upkeep/slow_flush.h"
#include "node/upkeep/time_file.h"
#include "node/upkeep/views_check.h"
#include "node/upkeep/views_flush.h"
#include "rpc/cluster/signed_settings/settings_tls.h"
#include "rpc/health_service.h"

enum {
    DAEMON_ADDRESS_SIZE = 256,
    DAEMON_RETIRE_MS = 500,      /* Time for a handover, in addition to two election time-outs. */
    DAEMON_GRACE_MS = 3000,      /* Time for running calls to finish. */
    DAEMON_DRAIN_MS = 5000,      /* Time for running reads and the last write to finish. */
    DAEMON_STOP_MAX_S = 20,      /* The limit for the whole stop, even if a disk hangs. */
    DAEMON_SLOW_STOP_MAX_S = 28, /* That limit with slow links. systemd waits 30 s. */
    DAEMON_STOP_TICK_MS = 20,
    DAEMON_ASK_ANEW_MS = 10000,
    /* File descriptors that clients may not use. They are for other nodes, storage, listeners and
     * the loop. */
    DAEMON_DESCRIPTORS_RESERVE = RPC_NODES_MAX + RPC_OPERATORS_MAX + 96,
};

/* The members as peers/ knows them. */
struct daemon_member {
    uint64_t node;
    char address[DAEMON_ADDRESS_SIZE];
    bool resyncs; /* The member has lost data, and this node has logged that. */
};

/* The state that was last logged, so that only changes are logged. */
struct daemon_logged {
    enum driver_role role;
    uint64_t term, leader;
    int parked;
    bool clock_behind, clock_untrusted, rebuilding, disk_low;
    bool hands_to_preferred, prefers_stranger;
    uint64_t slow_hand_overs;
    uint64_t newer_epoch;
    uint64_t damaged_index;
};

struct daemon_certificates {
    struct tls_context *server, *client;
    struct settings_choice choice; /* The PEM texts in use: from the files, or renewed ones. */
    uint64_t poll_ms;              /* When to check again whether the certificates expire soon. */
};

enum daemon_stage {
    DAEMON_RUNNING,
    DAEMON_RETIRING, /* Leadership is handed over. */
    DAEMON_CLOSING,  /* Calls finish, then the connections to members close. */
    DAEMON_DRAINING, /* Running reads and writes finish. */
    DAEMON_ENDING,   /* The threads end. */
    DAEMON_ENDED,
};

struct daemon {
    struct node_config *config; /* SIGHUP and the cluster's settings change parts of it. */
    uv_loop_t loop;
    bool loop_open;
    struct store store;
    struct daemon_certificates certificates;
    struct rpc_server *server;
    struct health_service *health;
    struct peers *peers;
    struct writer *writer;
    struct applier *applier, *patient_applier; /* Normal and low priority; one works at a time. */
    struct group *group;
    struct pool pool;
    struct service service;
    struct settings_store settings_store;
    struct patrol patrol;
    struct crash_check crash_check;
    size_t signed_settings_followed; /* The version of the signed settings last applied. */
    bool has_read_epochs; /* The signed settings were told all earlier epochs of the cluster. */
    uint64_t settings_poll_ms;
    bool is_read_only;
    bool has_crashed; /* The node crashed while it applied an entry, before this start. */
    struct metrics metrics;
    struct metrics_http *scrape; /* NULL: no metrics are configured. */
    int port;                    /* The port of the first listener. */
    struct admission admission;
    uv_prepare_t turn;
    uv_timer_t timer, stop_timer;
    struct memory memory;
    struct backup_schedule backups;
    struct erasure_progress erasure_progress;
    struct copied_log copied_log;
    uv_signal_t terminate, interrupt, hangup;
    bool gave_early; /* The applier got uncommitted entries in this turn, and must be woken. */
    bool woken;
    struct known_members known;
    uint64_t asked_anew_ms; /* When members were last asked who belongs to the cluster. */
    struct daemon_member members[DRIVER_MEMBERS_MAX];
    unsigned member_count;
    uint64_t noted_members; /* The index of the membership that the file `members` has. */
    struct daemon_logged logged;
    struct slow_flush flushes;
    struct log_check log_check;
    struct log_differs log_differs;
    struct views_check views_check;
    struct reports_upkeep reports_upkeep;
    struct schools_check schools_check;
    struct views_flush views_flush;
    struct time_file time_file;
    bool serving;
    enum daemon_stage stage;
    bool parted; /* The streams of other nodes are closed. */
    uint64_t stage_end_ms;
    bool starts_again; /* The log is damaged, and the next start fetches it from the others. */
    bool denied;       /* The node ended because the cluster does not accept it any more. */
};

/* daemon.c */
/* Raises the limit of file descriptors as far as the system allows. Returns the number of
 * connections that clients may then have, at most wanted. */
unsigned daemon_connections_max(unsigned wanted);

/* daemon_certificates.c */
/* Returns STATUS_INVALID if other users can read the key. */
int daemon_check_key(const char *path, struct error *err);
/* Reads the files of [tls], and takes certificates that are valid longer from `settings`, which may
 * be NULL. They must belong to the node `own`, if given. Free them even after a failure. */
int daemon_read_certificates(const struct node_config *config, const struct state_identity *own,
    const struct signed_settings *settings, struct daemon_certificates *certificates,
    struct error *err);
/* Reads the certificate, at the start or after its renewal. On failure the old one stays in use. */
int daemon_load_certificates(struct daemon *daemon, struct error *err);
void daemon_free_certificates(struct daemon_certificates *certificates);
/* Logs once a day that the certificate has expired or will within 30 days. */
void daemon_warn_of_expiry(struct daemon *daemon, uint64_t now_ms);

/* daemon_signed_settings.c */
/* Returns why this caller is refused, as the end of a sentence. NULL: it is not refused. */
const char *daemon_refusal(const struct daemon *daemon, const struct identity *identity);
/* Call it first in each turn of the loop. So the connections of a revoked caller end before the
 * group applies what was recorded after the revocation. */
void daemon_follow_signed_settings(struct daemon *daemon, uint64_t now_ms);
/* Copies the cluster's settings into the configuration, unless its file sets them. Before the group
 * is created it takes all of them, and later only those that need no restart. */
void daemon_follow_settings(struct daemon *daemon);
/* daemon_follow_settings() for a new node without data: uses the items received in pairing. */
void daemon_preview_settings(struct daemon *daemon);
/* Logs each `refuse` of the configuration that matches no known certificate. */
void daemon_warn_of_refusals(const struct daemon *daemon);
/* For SIGHUP: rereads `refuse`, `recipient`, and the signed settings beside the CA certificate. */
void daemon_reload(struct daemon *daemon);

/* daemon_world.c */
extern const struct driver_hooks daemon_hooks;
struct group_world daemon_world(struct daemon *daemon);
extern const struct writer_hooks daemon_writer_hooks;
void daemon_applied(void *arg, const struct apply_piece *piece, int status);
/* Ends the process if a read has found a damaged row, so that the next start rebuilds the views. */
void daemon_check_views(struct daemon *daemon);
/* Ends the process, because most voters have computed another digest up to this index. */
void daemon_differs(struct daemon *daemon, uint64_t index) __attribute__((noreturn));
/* Called if a record cannot be read. The record is copied from another member. */
void daemon_log_damaged(void *arg, uint64_t index, int status);
/* Ends the process. status and why are those of struct driver_hooks. */
void daemon_fatal(void *arg, int status, const char *why) __attribute__((noreturn));

/* daemon_turn.c */
void daemon_on_turn(uv_prepare_t *prepare);
void daemon_on_timer(uv_timer_t *timer);
void daemon_note_flush(struct daemon *daemon, uint64_t took_ms);

/* daemon_peers.c */
extern const struct peers_hooks daemon_peers_hooks;
/* Gives the members to peers/ if they have changed. */
void daemon_follow_members(struct daemon *daemon);

/* The cluster knows the node by another data directory. If it is this node, the daemon ends. */
void daemon_denied(void *arg, uint64_t node, const char *why);

/* daemon_stop.c */
void daemon_stop(struct daemon *daemon);

#endif
