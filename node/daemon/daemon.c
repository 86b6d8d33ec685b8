#include "base/systemd.h"
#include "base/version.h"
#include "node/daemon/daemon_private.h"
#include "node/erasure/get_act.h"
#include "node/members/join.h"
#include "node/members/single_node.h"
#include "node/service/limited.h"
#include "node/service/totals_service.h"
#include "rpc/reflection.h"
#include "storage/bad_page.h"
#include "storage/crash_note.h"

#include <assert.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

/* ---- the data directory ---- */

static void open_crash_notes(const struct daemon *d)
{
    struct crash_note note;
    if (crash_note_open(d->store.path) > 0) {
        log_info("another build has crashed here, and this one tries that work again");
    }
    for (size_t at = 0; crash_note_next(&at, &note);) {
        log_warn("this node has crashed: work=\"%s\" school=%" PRIu64 " index=%" PRIu64
                 " crashes=%" PRIu32,
            note.kind, note.school, note.index, note.crashes);
    }
}

static int open_store(struct daemon *d, struct error *err)
{
    const struct node_config *config = d->config;
    const struct store_options options = {
        .log_map = config->log_map, .views_map = config->views_map};
    if (join_is_due(config)) {
        daemon_preview_settings(d);
    }
    int status = join_is_due(config) ? join_take(&d->store, config, err)
                                     : single_node_take(&d->store, config, err);
    if (status == STATUS_OK) {
        /* The node flushes about twenty times before it can answer anybody. */
        log_info("opening the data, which may take minutes on a slow disk: data=%s", d->store.path);
        open_crash_notes(d);
        status = store_open(&d->store, &options, err);
    }
    if (status == STATUS_OK) {
        if (d->store.applied == 0) {
            crash_note_decide(CRASH_REBUILDS);
        }
        d->has_crashed = crash_note_index() != 0;
        status = store_scrub(&d->store, err);
    }
    const struct state_identity *own = &d->store.state.identity;
    known_members_open(&d->known, d->store.path);
    if (status == STATUS_OK) {
        status = admission_check(&d->store.journal, own->epoch, own->node, own->directory, err);
        /* After a failed scrub the files may hold erased texts, so they are no clean copy. */
        d->copied_log.is_pending =
            status == STATUS_NOT_FOUND && d->store.scrub_failure.text[0] == '\0';
        status = status == STATUS_NOT_FOUND ? STATUS_OK : status;
    }
    return status;
}

/* ---- file descriptors ---- */

static rlim_t raise_descriptor_limit(void)
{
    struct rlimit limit;
    if (getrlimit(RLIMIT_NOFILE, &limit) != 0) {
        return RLIM_INFINITY; /* A sandbox may forbid getrlimit(). */
    }
    const struct rlimit most = {.rlim_cur = limit.rlim_max, .rlim_max = limit.rlim_max};
    bool raised = limit.rlim_cur < limit.rlim_max && setrlimit(RLIMIT_NOFILE, &most) == 0;
    return raised ? most.rlim_cur : limit.rlim_cur;
}

unsigned daemon_connections_max(unsigned wanted)
{
    const rlim_t reserve = DAEMON_DESCRIPTORS_RESERVE;
    rlim_t limit = raise_descriptor_limit();
    rlim_t left = limit > 2 * reserve ? limit - reserve : limit / 2;
    return left < wanted ? (unsigned)left : wanted;
}

/* ---- signals ---- */

static void on_end(uv_signal_t *handle, int number)
{
    struct daemon *d = handle->data;
    if (d->stage != DAEMON_RUNNING) {
        log_warn("a second signal ends the node at once: signal=%d", number);
        _exit(DAEMON_REFUSED);
    }
    log_info("the node stops: signal=%d", number);
    daemon_stop(d);
}

static void on_hangup(uv_signal_t *handle, int number)
{
    struct daemon *d = handle->data;
    struct error err;
    (void)number;
    if (d->stage != DAEMON_RUNNING) {
        return;
    }
    uint8_t before[SHA256_SIZE];
    memcpy(before, d->service.certificate.signed_sha256, sizeof before);
    daemon_reload(d);
    signing_load(&d->service);
    if (daemon_load_certificates(d, &err) != STATUS_OK) {
        log_error("the node goes on with its old certificate: %s", err.text);
        return;
    }
    bool is_same = memcmp(before, d->service.certificate.signed_sha256, sizeof before) == 0;
    log_info(is_same ? "the node uses the new certificate file, which is the same as before"
                     : "the node uses the new certificate");
}

/* ---- the loop's handles ---- */

static int open_loop(struct daemon *d, struct error *err)
{
    if (uv_loop_init(&d->loop) != 0) {
        return error_set(err, STATUS_NO_MEMORY, "cannot create an event loop");
    }
    (void)uv_prepare_init(&d->loop, &d->turn);
    (void)uv_timer_init(&d->loop, &d->timer);
    (void)uv_timer_init(&d->loop, &d->stop_timer);
    memory_init(&d->memory, &d->loop);
    backup_schedule_init(&d->backups, &d->loop);
    d->turn.data = d->timer.data = d->stop_timer.data = d;
    d->terminate.data = d->interrupt.data = d->hangup.data = d;
    bool failed = uv_signal_init(&d->loop, &d->terminate) != 0 ||
        uv_signal_init(&d->loop, &d->interrupt) != 0 || uv_signal_init(&d->loop, &d->hangup) != 0 ||
        uv_signal_start(&d->terminate, on_end, SIGTERM) != 0 ||
        uv_signal_start(&d->interrupt, on_end, SIGINT) != 0 ||
        uv_signal_start(&d->hangup, on_hangup, SIGHUP) != 0;
    d->loop_open = !failed;
    return failed ? error_set(err, STATUS_INTERNAL, "cannot install the signal handlers")
                  : STATUS_OK;
}

/* ---- server, services, peers ---- */

static void on_connection(
    void *context, const char *peer, const struct identity *identity, const char *why)
{
    struct daemon *d = context;
    if (identity == NULL && why != NULL) {
        d->metrics.refused_connections++;
        log_warn("connection refused: peer=%s reason=\"%s\"", peer, why);
    } else if (identity != NULL && why != NULL && daemon_refusal(d, identity) != NULL) {
        d->metrics.refused_connections++;
        log_warn("a caller was refused, %s: peer=%s kind=%s name=%s", daemon_refusal(d, identity),
            peer, identity_kind_text(identity->kind), identity->name);
    } else if (identity != NULL) {
        log_debug("connection %s: peer=%s kind=%s reason=\"%s\"", why == NULL ? "opened" : "closed",
            peer, identity_kind_text(identity->kind), why == NULL ? "" : why);
    }
}

static void on_limit(
    void *context, const char *peer, const struct identity *identity, const char *why)
{
    struct daemon *d = context;
    d->metrics.limits_reached++;
    log_warn("a caller has reached a limit: peer=%s kind=%s name=%s reason=\"%s\"", peer,
        identity_kind_text(identity->kind), identity->name, why);
}

static void on_call(void *context, const char *path, enum grpc_code code)
{
    struct daemon *d = context;
    metrics_count_call(&d->metrics, path, code);
}

static void on_answer(
    void *context, struct rpc_call *call, const ProtobufCMessage *request, enum grpc_code code)
{
    struct daemon *d = context;
    readers_note(d->service.readers, call, request, code);
}

static bool is_member(void *context, uint64_t node)
{
    const struct daemon *d = context;
    return d->peers != NULL && peers_is_member(d->peers, node);
}

static bool is_refused(void *context, const struct identity *identity)
{
    const struct daemon *d = context;
    return daemon_refusal(d, identity) != NULL;
}

static int check_limits(void *context, struct rpc_call *call, const ProtobufCMessage *message,
    const struct bytes *encoded, struct error *err)
{
    const struct daemon *d = context;
    return limited_check(&d->service, call, message, encoded, err);
}

static void on_caller(void *context, struct bytes certificate, bool present)
{
    struct daemon *d = context;
    settings_store_note_caller(&d->settings_store, certificate, present);
}

static void on_expired(void *context, const char *peer, const struct identity *identity)
{
    struct daemon *d = context;
    d->metrics.refused_connections++;
    settings_store_note_expired(&d->settings_store, identity);
    log_warn("connection refused: peer=%s kind=%s name=%s reason=\"" TLS_PEER_EXPIRED "\"", peer,
        identity_kind_text(identity->kind), identity->name);
}

static unsigned connections_max(const struct node_config *config)
{
    unsigned wanted = (unsigned)config->connections_max;
    unsigned most = daemon_connections_max(wanted);
    if (most < wanted) {
        log_warn("too few file descriptors for the configured connections, raise LimitNOFILE or "
                 "ulimit -n: connections=%u wanted=%u",
            most, wanted);
    }
    return most;
}

/* A read-only restore makes no backups: they would push the real ones out of their directory. */
static bool makes_backups(const struct daemon *d)
{
    return d->config->backup.directory[0] != '\0' && !d->is_read_only;
}

static int create_server(struct daemon *d, struct error *err)
{
    const struct rpc_server_options options = {.tls = d->certificates.server,
        .request_max = SERVICE_MESSAGE_MAX,
        .connections_max = connections_max(d->config),
        .on_connection = on_connection,
        .on_limit = on_limit,
        .on_call = on_call,
        .on_answer = on_answer,
        .is_member = is_member,
        .is_refused = is_refused,
        .check_limits = check_limits,
        .on_caller = on_caller,
        .on_expired = on_expired,
        .context = d};
    const struct peers_options peers = {.tls = d->certificates.client,
        .identity = d->store.state.identity,
        .level_max = JOURNAL_LEVEL_MAX,
        .version = zhurnal_version,
        .trusted = &d->time_file.time,
        .slow_links = d->config->slow_links,
        .log = &d->store.log};
    d->server = rpc_server_create(&d->loop, &options);
    d->health = d->server == NULL ? NULL : health_service_create(d->server);
    d->peers = d->health == NULL
        ? NULL
        : peers_create(&d->loop, d->server, &peers, &daemon_peers_hooks, d);
    if (d->peers != NULL) {
        peers_limit_pull(d->peers, d->config->copy_rate);
    }
    pool_init(&d->pool, &d->loop);
    d->service = (struct service){.loop = &d->loop,
        .pool = &d->pool,
        .store = &d->store,
        .log_differs = &d->log_differs,
        .peers = d->peers,
        .config = d->config,
        .backup_findings = &d->backups.findings,
        .backup_failure = d->backups.failure.text,
        .started_ms = uv_now(&d->loop),
        .backup_every_ms = makes_backups(d) ? d->config->backup.every_ms : 0,
        .settings_store = &d->settings_store,
        .is_read_only = d->is_read_only,
        .certificate = d->service.certificate,
        .authority = d->service.authority};
    d->patrol.service = &d->service;
    bool failed = d->peers == NULL ||
        service_journal_register(&d->service, d->server) != STATUS_OK ||
        service_log_register(&d->service, d->server) != STATUS_OK ||
        service_report_register(&d->service, d->server) != STATUS_OK ||
        service_views_register(&d->service, d->server) != STATUS_OK ||
        totals_service_register(&d->service, d->server) != STATUS_OK ||
        service_backup_register(&d->service, d->server) != STATUS_OK ||
        service_member_register(&d->service, d->server) != STATUS_OK ||
        service_proof_register(&d->service, d->server) != STATUS_OK ||
        service_signing_register(&d->service, d->server) != STATUS_OK ||
        service_witness_register(&d->service, d->server) != STATUS_OK ||
        get_act_register(&d->service, d->server) != STATUS_OK ||
        reflection_register(d->server) != STATUS_OK ||
        service_signed_settings_register(&d->service, d->server) != STATUS_OK ||
        service_cluster_register(&d->service, d->server) != STATUS_OK;
    int status = failed ? error_set(err, STATUS_NO_MEMORY, "out of memory for the server")
                        : files_create(&d->service, d->server, &d->backups, err);
    return status == STATUS_OK ? readers_create(&d->service, d->server, err) : status;
}

static int refuse_listen(const struct daemon *d, struct error *err)
{
    const struct error why = *err;
    return error_set(err, why.status, "%s. %s", why.text,
        why.status == STATUS_UNAVAILABLE
            ? "This machine does not have the address, or not yet: see `ip address`"
            : d->config->from_file
            ? "Another zhurnald may be running. To use another address, change listen under [node]"
            : "To use any free port: --listen 127.0.0.1:0");
}

static int listen_all(struct daemon *d, struct error *err)
{
    for (unsigned i = 0; i < d->config->listen_count; i++) {
        const struct config_listen *listen = &d->config->listen[i];
        int port = listen->port;
        int status = rpc_server_listen(d->server, listen->host, &port, err);
        if (status != STATUS_OK) {
            return refuse_listen(d, err);
        }
        log_info("listening: address=%s port=%d", listen->host, port);
        d->port = i == 0 ? port : d->port;
    }
    return STATUS_OK;
}

/* ---- the group ---- */

static int start_applier(struct daemon *d, enum pace pace, struct applier **applier)
{
    const struct applier_options options = {.pace = pace,
        .journal = &d->store.journal,
        .log = &d->store.log,
        .done = daemon_applied,
        .arg = d};
    return applier_start(applier, &d->loop, &options);
}

static int create_group(struct daemon *d, struct error *err)
{
    struct store *store = &d->store;
    const struct group_world world = daemon_world(d);
    const struct group_options options = {
        .driver = {.node = store->state.identity.node,
            .group = store->state.identity.group,
            .slow_links = d->config->slow_links,
            .prefer = d->config->prefer,
            .prefer_after_ms = (uint64_t)d->config->prefer_after_ms,
            .seed = (unsigned)random_id()},
        .log = &store->log,
        .journal = &store->journal,
        .applied = store->applied,
        .are_views_flushed = views_are_flushed(&store->journal.views),
        .term = store->state.term,
        .vote = store->state.vote,
        .loss = store->state.loss,
        .is_uncertain = store->state.is_uncertain,
        .members = bytes_of(store->members.payload, store->members.size),
        .settings = d->settings_store.settings,
        .trusted = &d->time_file.time,
        .validates_late = d->has_crashed,
        .is_read_only = d->is_read_only};
    int status = writer_start(&d->writer, &d->loop, &store->log, &daemon_writer_hooks, d);
    if (status == STATUS_OK) {
        status = start_applier(d, PACE_USUAL, &d->applier);
    }
    if (status == STATUS_OK) {
        status = start_applier(d, PACE_PATIENT, &d->patient_applier);
    }
    if (status != STATUS_OK) {
        return error_set(err, status, "cannot start a thread");
    }
    d->log_check = (struct log_check){
        .store = store, .differs = &d->log_differs, .damaged = daemon_log_damaged, .arg = d};
    d->views_check = (struct views_check){.journal = &store->journal};
    admission_init(&d->admission, &store->state.identity,
        tls_context_identity(d->certificates.server), daemon_denied, d);
    status = group_create(&d->group, &options, &world, err);
    if (status == STATUS_CORRUPT && store_lose(store, STATE_LOG_LOST | STATE_LOG_DAMAGED)) {
        d->starts_again = true;
    }
    if (status == STATUS_OK) {
        group_set_identity(d->group, tls_context_identity(d->certificates.server));
        files_set_identity(d->service.files, tls_context_identity(d->certificates.server));
        d->service.group = d->group;
        d->admission.group = d->group;
        d->woken = true;
        (void)uv_prepare_start(&d->turn, daemon_on_turn);
    }
    return status;
}

/* ---- monitoring ---- */

static char *on_scrape(void *arg, size_t *size)
{
    const struct daemon *d = arg;
    return metrics_text(&d->metrics, size);
}

/* The group must already exist. */
static int open_metrics(struct daemon *d, struct error *err)
{
    const struct config_listen *listen = &d->config->metrics;
    const struct metrics_http_options options = {
        .host = listen->host, .port = listen->port, .text = on_scrape, .arg = d};
    if (listen->host[0] == 0) {
        return STATUS_OK;
    }
    d->metrics.service = &d->service;
    d->metrics.server = d->server;
    d->metrics.writer = d->writer;
    int status = metrics_http_open(&d->scrape, &d->loop, &options, err);
    if (status == STATUS_OK) {
        log_info("metrics: address=%s port=%d", listen->host, metrics_http_port(d->scrape));
    }
    return status;
}

/* ---- start and end ---- */

static int open_certificates(struct daemon *d, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    d->is_read_only = directory_join(path, d->store.path, FOUNDING_READ_ONLY_FILE) == STATUS_OK &&
        access(path, F_OK) == 0;
    int status = settings_store_open(&d->settings_store, d->store.path, d->config->authority, err);
    return status == STATUS_OK ? daemon_load_certificates(d, err) : status;
}

static int start(struct daemon *d, struct error *err)
{
    char id[HEX_ID_SIZE];
    log_differs_open(&d->log_differs, d->store.path);
    time_file_open(&d->time_file, &d->store);
    int status = open_certificates(d, err);
    if (status == STATUS_OK) {
        daemon_follow_settings(d);
        status = open_loop(d, err);
    }
    if (status == STATUS_OK) {
        status = create_server(d, err);
    }
    if (status == STATUS_OK) {
        status = listen_all(d, err);
    }
    if (status == STATUS_OK) {
        status = create_group(d, err);
    }
    if (status == STATUS_OK) {
        status = open_metrics(d, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    if (d->store.state.loss != STATE_WHOLE) {
        log_warn("this node has lost data and takes no part in the cluster until it has copied the "
                 "data from the other members");
    }
    memory_start(&d->memory, &d->pool, d->server);
    daemon_follow_signed_settings(d, uv_now(&d->loop));
    daemon_warn_of_refusals(d);
    signing_load(&d->service);
    erasure_progress_init(&d->erasure_progress, &d->service);
    disk_crypt_of_path(d->store.path, d->service.disk_clear);
    if (makes_backups(d)) {
        backup_schedule_start(&d->backups, &d->service, &d->config->backup);
    }
    if (d->is_read_only) {
        log_info("this node is a read-only restore of an old state: it accepts no writes, and "
                 "saves no backups");
    }
    log_info("the node starts: version=%s node=%s data=%s applied=%" PRIu64 " committed=%" PRIu64,
        zhurnal_version, hex_id(d->store.state.identity.node, id), d->store.path, d->store.applied,
        d->store.rebuild_to);
    const char *why_dropped = d->store.journal.views.why_dropped;
    if (why_dropped != NULL) {
        log_info("the views are dropped, and are rebuilt from the log: reason=\"%s\"", why_dropped);
    }
    if (!d->config->from_file && single_node_is(&d->store)) {
        single_node_greet(&d->store, d->config->listen[0].host, d->port);
    }
    systemd_notify("READY=1");
    return STATUS_OK;
}

static void run_loop(struct daemon *d)
{
    (void)uv_run(&d->loop, UV_RUN_DEFAULT);
    int rc = uv_loop_close(&d->loop);
    assert(rc == 0);
    (void)rc;
}

/* If the disk is full or fails, the node is restarted: by then the disk may have space or work. It
 * is also restarted after a damaged row of the views, which the next start rebuilds, and if the
 * machine has no network yet. */
static int exit_code(int status)
{
    switch (status) {
    case STATUS_OK:
        return DAEMON_OK;
    case STATUS_FULL:
    case STATUS_IO:
    case STATUS_UNAVAILABLE:
    case STATUS_VIEWS_DAMAGED:
        return DAEMON_FATAL;
    default:
        return DAEMON_REFUSED;
    }
}

int daemon_run(struct node_config *config)
{
    struct error err;
    struct daemon *d = calloc(1, sizeof *d);
    if (d == NULL) {
        log_error("out of memory");
        return DAEMON_REFUSED;
    }
    d->config = config;
    (void)signal(SIGPIPE, SIG_IGN);
    bad_page_catch("zhurnald", true);
    logline_set_level(config->level);
    tls_library_init();
    int status = open_store(d, &err);
    if (status == STATUS_OK) {
        status = start(d, &err);
    }
    if (status != STATUS_OK) {
        log_error("the node does not start: %s", err.text);
    }
    if (d->loop_open) {
        if (status != STATUS_OK) {
            daemon_stop(d);
        }
        run_loop(d);
    }
    daemon_free_certificates(&d->certificates);
    settings_store_close(&d->settings_store);
    schools_check_deinit(&d->schools_check);
    statements_close(&d->service.statements);
    totals_service_close(&d->service);
    log_key_wipe(&d->service.signing.key);
    known_members_close(&d->known);
    store_close(&d->store, false);
    status = d->denied ? STATUS_DENIED : status;
    int code = d->starts_again ? DAEMON_FATAL : exit_code(status);
    free(d);
    if (status == STATUS_OK) {
        log_info("the node has stopped");
    }
    return code;
}
