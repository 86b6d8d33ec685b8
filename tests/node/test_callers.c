/* Who may call what: every method of a node, and every kind of caller. The table is written by
 * hand, from docs/operating/security.md. */
#include "node/access_log/readers.h"
#include "node/erasure/get_act.h"
#include "node/files/files.h"
#include "node/peers/peers.h"
#include "node/service/append.h"
#include "node/service/limited.h"
#include "node/service/totals_service.h"
#include "proto/codec/values.h"
#include "rpc/client.h"
#include "rpc/health_service.h"
#include "storage/backup_cipher.h"
#include "tests/lib/certificates.h"
#include "tests/lib/contract.h"
#include "tests/lib/ledger.h"
#include "tests/lib/shortage.h"
#include "tests/lib/solo.h"
#include "tests/lib/steady_clock.h"
#include "tests/lib/test.h"
#include <grpc/health/v1/health.pb-c.h>
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/act.pb-c.h>
#include <zhurnal/v1/backup.pb-c.h>
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>
#include <zhurnal/v1/log.pb-c.h>
#include <zhurnal/v1/notice.pb-c.h>
#include <zhurnal/v1/proof.pb-c.h>
#include <zhurnal/v1/reads.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>
#include <zhurnal/v1/views.pb-c.h>
#include <zhurnal/v1/watch.pb-c.h>

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    CLUSTER = 0xc1,
    MEMBER = 0xa2,
    STRANGER = 0xa3, /* A node that was removed, or never added. */
    HEAD = 11,
    LATE_MS = 20000,
    OPEN_MS = 300, /* For calls that stay open. */
    AGE_DAYS = 30,
    REQUEST_SIZE = 256,
};

enum caller {
    NOBODY,  /* Without a certificate: without TLS here, and with TLS in tests/rpc/test_tls.c. */
    FOREIGN, /* The certificate of another authority. */
    EXPIRED,
    OURS,   /* The front end of the school. */
    THEIRS, /* That of another school. */
    OPERATOR,
    AUDITOR,
    FOUNDER,
    PEER,
    OUTSIDER,
    WITNESS,
    CALLERS,
    COPY, /* It has no column, but a test of its own. */
};

/* What a caller gets. The certificate is accepted where the answer is not OUT or NO. */
enum {
    OK = GRPC_OK,
    OUT = GRPC_UNAVAILABLE,      /* There is no connection. */
    NO = GRPC_PERMISSION_DENIED, /* This certificate may not call this. */
    NONE = GRPC_NOT_FOUND,       /* There is nothing of the name. */
    BAD = GRPC_INVALID_ARGUMENT, /* The test's request lacks what this method needs. */
    STAYS = GRPC_DEADLINE_EXCEEDED,
};

#define JOURNAL(name, message) \
    "/zhurnal.v1.JournalService/" name, &zhurnal__v1__##message##_request__descriptor
#define FILES(name, message) \
    "/zhurnal.v1.FileService/" name, &zhurnal__v1__##message##_request__descriptor
#define PEER_SERVICE(name, message) \
    "/zhurnal.peer.v1.PeerService/" name, &zhurnal__peer__v1__##message##_request__descriptor
#define HEALTH(name) \
    "/grpc.health.v1.Health/" name, &grpc__health__v1__health_check_request__descriptor

static const struct {
    const char *path;
    const ProtobufCMessageDescriptor *request;
    int expected[CALLERS];
} table[] = {
    /* In the order of enum caller. */
    {JOURNAL("Append", append), {OUT, OUT, OUT, OK, NO, NO, NO, OK, NO, NO, NO}},
    {JOURNAL("GetPage", get_page), {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {JOURNAL("ListOtherWorks", list_other_works),
        {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {JOURNAL("GetAccess", get_access), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("GetSchool", get_school), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("ListPersons", list_persons), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("GetPerson", get_person), {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {JOURNAL("GetRoster", get_roster), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("PreviewMerge", preview_merge), {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {JOURNAL("ListPages", list_pages), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("GetDiary", get_diary), {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {JOURNAL("GetClass", get_class), {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {JOURNAL("GetOverallMarks", get_overall_marks),
        {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {JOURNAL("GetReportCard", get_report_card),
        {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {JOURNAL("GetControl", get_control), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("GetYearResults", get_year_results),
        {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {JOURNAL("GetTimetable", get_timetable), {OUT, OUT, OUT, BAD, NO, NO, BAD, NO, NO, NO, NO}},
    {JOURNAL("GetHistory", get_history), {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {JOURNAL("ListAbsences", list_absences), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("ListSessions", list_sessions), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("ListMessages", list_messages), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("ListReaders", list_readers), {OUT, OUT, OUT, BAD, NO, NO, BAD, NO, NO, NO, NO}},
    {JOURNAL("ListPrintouts", list_printouts), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("ListWitnesses", list_witnesses), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("ListRequests", list_requests), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {JOURNAL("ListErasures", list_erasures), {OUT, OUT, OUT, OK, NO, OK, OK, NO, NO, NO, NO}},
    {"/zhurnal.v1.ActService/GetAct", &zhurnal__v1__get_act_request__descriptor,
        {OUT, OUT, OUT, NONE, NO, NONE, NONE, NO, NO, NO, NO}},
    {JOURNAL("CountTexts", count_texts), {OUT, OUT, OUT, BAD, NO, BAD, BAD, NO, NO, NO, NO}},
    {JOURNAL("GetProof", get_proof), {OUT, OUT, OUT, OK, NO, OK, OK, NO, NO, NO, OK}},
    {JOURNAL("WatchChanges", watch_changes), {OUT, OUT, OUT, STAYS, NO, NO, STAYS, NO, NO, NO, NO}},
    {"/zhurnal.v1.WatchService/WatchSchool", &zhurnal__v1__watch_school_request__descriptor,
        {OUT, OUT, OUT, STAYS, NO, NO, STAYS, NO, NO, NO, NO}},
    {"/zhurnal.v1.WatchService/ListChanges", &zhurnal__v1__list_changes_request__descriptor,
        {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {"/zhurnal.v1.LogService/Replay", &zhurnal__v1__replay_request__descriptor,
        {OUT, OUT, OUT, OK, NO, OK, OK, NO, NO, NO, NO}},
    {"/zhurnal.v1.ReportService/ListReports", &zhurnal__v1__list_reports_request__descriptor,
        {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {"/zhurnal.v1.ReportService/ExportPerson", &zhurnal__v1__export_person_request__descriptor,
        {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {"/zhurnal.v1.ReportService/RunReport", &zhurnal__v1__run_report_request__descriptor,
        {OUT, OUT, OUT, NONE, NO, NO, NONE, NO, NO, NO, NO}},
    {"/zhurnal.v1.ReportService/GetTotals", &zhurnal__v1__get_totals_request__descriptor,
        {OUT, OUT, OUT, NO, NO, NO, OK, NO, NO, NO, NO}},
    {"/zhurnal.v1.ViewsService/HashRows", &zhurnal__v1__hash_rows_request__descriptor,
        {OUT, OUT, OUT, NO, NO, NO, OK, NO, NO, NO, NO}},
    {"/zhurnal.v1.ViewsService/ListRows", &zhurnal__v1__list_rows_request__descriptor,
        {OUT, OUT, OUT, NO, NO, NO, OK, NO, NO, NO, NO}},
    {"/zhurnal.v1.AccountService/GetCredential", &zhurnal__v1__get_credential_request__descriptor,
        {OUT, OUT, OUT, BAD, NO, NO, NO, NO, NO, NO, NO}},
    {"/zhurnal.v1.AccountService/SampleCredentials",
        &zhurnal__v1__sample_credentials_request__descriptor,
        {OUT, OUT, OUT, OK, NO, NO, NO, NO, NO, NO, NO}},
    {"/zhurnal.v1.ClusterService/ListSchools", &zhurnal__v1__list_schools_request__descriptor,
        {OUT, OUT, OUT, OK, OK, OK, OK, OK, OK, NO, NO}},
    {"/zhurnal.v1.NoticeService/ListNotices", &zhurnal__v1__list_notices_request__descriptor,
        {OUT, OUT, OUT, OK, NO, NO, NO, NO, NO, NO, NO}},
    {"/zhurnal.v1.NoticeService/ListSubscriptions",
        &zhurnal__v1__list_subscriptions_request__descriptor,
        {OUT, OUT, OUT, OK, NO, NO, NO, NO, NO, NO, NO}},
    {"/zhurnal.v1.BackupService/SaveBackup", &zhurnal__v1__save_backup_request__descriptor,
        {OUT, OUT, OUT, NO, NO, OK, OK, NO, NO, NO, NO}},
    {"/zhurnal.v1.BackupService/ListBackupFiles",
        &zhurnal__v1__list_backup_files_request__descriptor,
        {OUT, OUT, OUT, NO, NO, OK, OK, NO, NO, NO, NO}},
    {"/zhurnal.v1.BackupService/SaveBackupFile", &zhurnal__v1__save_backup_file_request__descriptor,
        {OUT, OUT, OUT, NO, NO, NO, BAD, NO, NO, NO, NO}},
    {"/zhurnal.v1.BackupService/CompareBackup", &zhurnal__v1__compare_backup_request__descriptor,
        {OUT, OUT, OUT, NO, NO, BAD, BAD, NO, NO, NO, NO}},
    {"/zhurnal.v1.BackupService/ReportCopy", &zhurnal__v1__report_copy_request__descriptor,
        {OUT, OUT, OUT, NO, NO, NO, NO, NO, NO, NO, NO}},
    {FILES("PutFile", put_file), {OUT, OUT, OUT, BAD, NO, NO, NO, NO, NO, NO, NO}},
    {FILES("GetFile", get_file), {OUT, OUT, OUT, BAD, NO, NO, BAD, NO, NO, NO, NO}},
    {FILES("ListFiles", list_files), {OUT, OUT, OUT, OK, NO, NO, OK, NO, NO, NO, NO}},
    {FILES("GetFileUse", get_file_use), {OUT, OUT, OUT, NO, NO, OK, OK, NO, OK, NO, NO}},
    {"/zhurnal.v1.ReadsService/ListReads", &zhurnal__v1__list_reads_request__descriptor,
        {OUT, OUT, OUT, OK, NO, OK, OK, NO, NO, NO, NO}},
    {"/zhurnal.v1.ClusterService/Status", &zhurnal__v1__status_request__descriptor,
        {OUT, OUT, OUT, OK, OK, OK, OK, OK, OK, NO, NO}},
    {"/zhurnal.v1.ClusterService/ChangeMember", &zhurnal__v1__change_member_request__descriptor,
        {OUT, OUT, OUT, NO, NO, BAD, NO, NO, NO, NO, NO}},
    {"/zhurnal.v1.ClusterService/SetLogKey", &zhurnal__v1__set_log_key_request__descriptor,
        {OUT, OUT, OUT, NO, NO, BAD, NO, NO, NO, NO, NO}},
    {"/zhurnal.v1.ClusterService/ExchangeOrders", &zhurnal__v1__exchange_orders_request__descriptor,
        {OUT, OUT, OUT, OK, OK, OK, OK, OK, OK, NO, NO}},
    {"/zhurnal.v1.WitnessService/PutStatement", &zhurnal__v1__put_statement_request__descriptor,
        {OUT, OUT, OUT, NO, NO, NO, NO, NO, NO, NO, BAD}},
    {HEALTH("Check"), {OUT, OUT, OUT, OK, OK, OK, OK, OK, OK, OK, NO}},
    {HEALTH("Watch"), {OUT, OUT, OUT, STAYS, STAYS, STAYS, STAYS, STAYS, STAYS, STAYS, NO}},
    {PEER_SERVICE("Raft", raft), {OUT, OUT, OUT, NO, NO, NO, NO, NO, BAD, NO, NO}},
    {PEER_SERVICE("Pull", pull), {OUT, OUT, OUT, NO, NO, NO, NO, NO, BAD, NO, NO}},
    {PEER_SERVICE("Forward", forward), {OUT, OUT, OUT, NO, NO, NO, NO, NO, NONE, NO, NO}},
    {PEER_SERVICE("Identify", identify), {OUT, OUT, OUT, NO, NO, NO, NO, NO, OK, NO, NO}},
    {PEER_SERVICE("KeepFile", keep_file), {OUT, OUT, OUT, NO, NO, NO, NO, NO, BAD, NO, NO}},
    {PEER_SERVICE("ReadFile", read_file), {OUT, OUT, OUT, NO, NO, NO, NO, NO, BAD, NO, NO}},
    {PEER_SERVICE("ScanReads", scan_reads), {OUT, OUT, OUT, NO, NO, NO, NO, NO, BAD, NO, NO}},
};

static const uint8_t recipient[BACKUP_CIPHER_KEY_SIZE] = {9}; /* The base point is a public key. */

enum { ROWS = sizeof table / sizeof *table };

struct fixture {
    struct solo solo;
    uv_loop_t loop;
    struct authority *authority, *foreign;
    struct tls_context *server_tls, *peers_tls;
    struct rpc_server *server;
    struct health_service *health;
    struct peers *peers;
    struct pool pool;
    struct store store;
    struct log_differs log_differs;
    struct settings_store settings_store;
    struct service service;
    int port;
    bool stopped, closed, parted;
    uint8_t mark; /* The entry that Append records. 0: it only checks one. */
};

/* ---- a node ---- */

static void on_connected(void *arg, uint64_t node, bool connected)
{
    (void)arg;
    (void)node;
    (void)connected;
}

static void on_forwarded(
    void *arg, struct rpc_call *call, const Zhurnal__Peer__V1__ForwardRequest *request)
{
    struct fixture *f = arg;
    append_take_forwarded(&f->service, call, request);
}

static int check_limits(void *context, struct rpc_call *call, const ProtobufCMessage *message,
    const struct bytes *encoded, struct error *err)
{
    return limited_check(context, call, message, encoded, err);
}

static const struct peers_hooks hooks = {.connected = on_connected, .forwarded = on_forwarded};

/* The head may read everything in the school. */
static void appoint_head(struct fixture *f)
{
    struct school_entry entry = {0};
    draft_begin(f->solo.draft, SOLO_SCHOOL, f->solo.clock.wall_ms, 1);
    f->solo.draft->day = 20260901;
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(f->solo.draft, role_granted, ROLE_GRANTED);
    granted->person = HEAD;
    granted->role = ZHURNAL__V1__ROLE__ROLE_HEAD;
    granted->from_day = 20260901;
    draft_end(f->solo.draft, &entry);
    f->solo.caller = &ledger_founder;
    assert_int_equal(solo_append(&f->solo, entry.request).verdict.outcome, VERDICT_ACCEPTED);
}

static void give_log_key(struct signing *signing)
{
    assert_int_equal(note_signer_make(&signing->key.signer, "log", NOTE_KEY_LOG, NULL), STATUS_OK);
    signing->key.keys = (struct note_keys){.count = 1, .keys = {signing->key.signer.key}};
    signing->has_key = true;
}

static void open_server(struct fixture *f)
{
    const struct certificate_request node = certificates_node(SOLO_NODE);
    const struct peers_member member = {.node = MEMBER, .address = "127.0.0.1:1"};
    f->server_tls = certificates_context(f->authority, f->authority, TLS_SERVER, &node);
    f->peers_tls = certificates_context(f->authority, f->authority, TLS_CLIENT, &node);
    const struct rpc_server_options options = {
        .tls = f->server_tls, .check_limits = check_limits, .context = &f->service};
    f->server = rpc_server_create(&f->loop, &options);
    f->health = health_service_create(f->server);
    assert_non_null(f->health);
    const struct peers_options peers = {.tls = f->peers_tls,
        .identity = f->store.state.identity,
        .version = "test",
        .log = &f->solo.log};
    f->peers = peers_create(&f->loop, f->server, &peers, &hooks, f);
    assert_non_null(f->peers);
    peers_set_members(f->peers, &member, 1);
    static const struct node_config config; /* Refuses nobody. */
    f->service = (struct service){.loop = &f->loop,
        .pool = &f->pool,
        .store = &f->store,
        .log_differs = &f->log_differs,
        .group = f->solo.group,
        .peers = f->peers,
        .config = &config,
        .settings_store = &f->settings_store,
        .backup_recipient = recipient};
    assert_int_equal(service_journal_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(service_log_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(service_report_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(service_views_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(totals_service_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(service_backup_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(service_cluster_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(service_signed_settings_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(service_member_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(service_proof_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(service_signing_register(&f->service, f->server), STATUS_OK);
    give_log_key(&f->service.signing);
    assert_int_equal(service_witness_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(get_act_register(&f->service, f->server), STATUS_OK);
    assert_int_equal(files_create(&f->service, f->server, NULL, NULL), STATUS_OK);
    assert_int_equal(readers_create(&f->service, f->server, NULL), STATUS_OK);
    assert_int_equal(rpc_server_listen(f->server, "127.0.0.1", &f->port, NULL), STATUS_OK);
}

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    tls_library_init();
    solo_open(&f->solo, 1);
    solo_run(&f->solo, LATE_MS);
    appoint_head(f);
    assert_int_equal(uv_loop_init(&f->loop), 0);
    pool_init(&f->pool, &f->loop);
    f->authority = certificates_authority(CLUSTER);
    f->foreign = certificates_authority(CLUSTER);
    (void)snprintf(f->store.path, sizeof f->store.path, "%s", tmpdir_path(&f->solo.dir, "data"));
    f->store.state.identity =
        (struct state_identity){.epoch = 1, .node = SOLO_NODE, .group = f->solo.log.group};
    memset(f->store.state.identity.cluster, CLUSTER, UUID_SIZE);
    assert_int_equal(signed_settings_create(
                         &f->settings_store.settings, authority_certificate(f->authority), NULL),
        STATUS_OK);
    open_server(f);
    *state = f;
    return 0;
}

static void raise_flag(void *arg)
{
    *(bool *)arg = true;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    rpc_server_stop(f->server, 0, raise_flag, &f->stopped);
    peers_stop(f->peers, raise_flag, &f->parted);
    (void)uv_run(&f->loop, UV_RUN_DEFAULT);
    assert_true(f->stopped && f->parted);
    files_destroy(f->service.files);
    readers_destroy(f->service.readers);
    totals_service_close(&f->service);
    rpc_server_destroy(f->server);
    health_service_destroy(f->health);
    assert_int_equal(uv_loop_close(&f->loop), 0);
    tls_context_destroy(f->server_tls);
    tls_context_destroy(f->peers_tls);
    settings_store_close(&f->settings_store);
    authority_destroy(f->authority);
    authority_destroy(f->foreign);
    solo_close(&f->solo);
    free(f);
    return 0;
}

/* ---- callers ---- */

static struct certificate_request request_of(enum caller caller)
{
    static const uint64_t ours = SOLO_SCHOOL;
    static const uint64_t theirs = SOLO_SCHOOL + 1;
    struct certificate_request request = certificates_client(IDENTITY_FRONTEND, "portal");
    request.schools = caller == THEIRS ? &theirs : &ours;
    request.school_count = 1;
    switch ((int)caller) {
    case OPERATOR:
        return certificates_client(IDENTITY_OPERATOR, "duty");
    case AUDITOR:
        return certificates_client(IDENTITY_AUDITOR, "archive");
    case FOUNDER:
        return certificates_client(IDENTITY_FOUNDER, "district");
    case WITNESS:
        return certificates_client(IDENTITY_WITNESS, "region");
    case COPY:
        return certificates_client(IDENTITY_WITNESS, "backup-copy.town");
    case PEER:
        return certificates_node(MEMBER);
    case OUTSIDER:
        return certificates_node(STRANGER);
    default:
        return request;
    }
}

static struct tls_context *expired(struct fixture *f, struct certificate_request request)
{
    struct tls_context *context;
    request.days = 1;
    struct issued issued = certificates_issue(f->authority, &request, AGE_DAYS);
    const struct tls_credentials credentials = {.authority = authority_certificate(f->authority),
        .certificate = buffer_bytes(&issued.certificate),
        .key = buffer_bytes(&issued.key)};
    assert_int_equal(tls_context_create(&context, TLS_CLIENT, &credentials, NULL), STATUS_OK);
    issued_deinit(&issued);
    return context;
}

static struct tls_context *context_of(struct fixture *f, enum caller caller)
{
    const struct certificate_request request = request_of(caller);
    const struct authority *issuer = caller == FOREIGN ? f->foreign : f->authority;
    return caller == NOBODY ? NULL
        : caller == EXPIRED ? expired(f, request)
                            : certificates_context(f->authority, issuer, TLS_CLIENT, &request);
}

/* ---- requests ---- */

/* Names the school and the head where the request has fields for them. */
static void fill(ProtobufCMessage *message)
{
    static Zhurnal__V1__Actor head = ZHURNAL__V1__ACTOR__INIT;
    static uint64_t school = SOLO_SCHOOL;
    Zhurnal__V1__Actor **actor = values_place(message, "actor");
    uint64_t *its_school = values_place(message, "school");
    head.person = HEAD;
    head.role = ZHURNAL__V1__ROLE__ROLE_HEAD;
    if (actor != NULL) {
        *actor = &head;
    }
    if (its_school != NULL) {
        *its_school = school;
    }
    if (message->descriptor == &zhurnal__v1__list_reads_request__descriptor) {
        ((Zhurnal__V1__ListReadsRequest *)message)->reader = HEAD;
    }
    if (message->descriptor == &zhurnal__v1__replay_request__descriptor) {
        Zhurnal__V1__ReplayRequest *replay = (Zhurnal__V1__ReplayRequest *)message;
        replay->schools = &school;
        replay->n_schools = 1;
    }
}

/* stays: the call is not refused, and stays open. Then it is given up soon. */
static enum grpc_code call(
    struct fixture *f, struct rpc_channel *channel, size_t row, bool enrolments)
{
    _Alignas(max_align_t) char buffer[REQUEST_SIZE];
    ProtobufCMessage *message = (ProtobufCMessage *)(void *)buffer;
    Zhurnal__V1__AppendRequest *append = NULL;
    struct rpc_answer answer;
    assert_true(table[row].request->sizeof_message <= sizeof buffer);
    protobuf_c_message_init(table[row].request, message);
    fill(message);
    if (table[row].request == &zhurnal__v1__append_request__descriptor) {
        struct bytes mark = solo_mark(&f->solo, f->mark, 5);
        append = zhurnal__v1__append_request__unpack(NULL, mark.size, mark.data);
        assert_non_null(append);
        append->check_only = f->mark == 0;
        message = &append->base;
    }
    const struct rpc_stream_options options = {
        .path = table[row].path, .timeout_ms = enrolments ? OPEN_MS : LATE_MS};
    enum grpc_code code = rpc_unary_sync(channel, &options, message, &answer);
    rpc_answer_deinit(&answer);
    if (append != NULL) {
        zhurnal__v1__append_request__free_unpacked(append, NULL);
    }
    return code;
}

/* ---- the tests ---- */

static struct rpc_channel *open_channel(struct fixture *f, struct tls_context *tls)
{
    struct rpc_channel *channel;
    const struct rpc_channel_options options = {.host = "127.0.0.1", .port = f->port, .tls = tls};
    assert_int_equal(rpc_channel_open(&channel, &f->loop, &options, NULL), STATUS_OK);
    return channel;
}

static void close_channel(struct fixture *f, struct rpc_channel *channel, struct tls_context *tls)
{
    f->closed = false;
    rpc_channel_close(channel, raise_flag, &f->closed);
    while (!f->closed) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    tls_context_destroy(tls);
}

static void every_caller_gets_what_the_table_says(void **state)
{
    struct fixture *f = *state;
    unsigned wrong = 0;
    for (enum caller caller = 0; caller < CALLERS; caller++) {
        struct tls_context *tls = context_of(f, caller);
        struct rpc_channel *channel = open_channel(f, tls);
        for (size_t row = 0; row < ROWS; row++) {
            bool enrolments = table[row].expected[caller] == STAYS;
            enum grpc_code code = call(f, channel, row, enrolments);
            if ((int)code != table[row].expected[caller]) {
                print_error("%s, caller %d: %s, not %s\n", table[row].path, (int)caller,
                    grpc_code_name((int)code), grpc_code_name(table[row].expected[caller]));
                wrong++;
            }
        }
        close_channel(f, channel, tls);
    }
    assert_int_equal(wrong, 0);
}

static bool is_listed(const char *list, size_t row)
{
    char method[REQUEST_SIZE];
    (void)snprintf(method, sizeof method, "%s/", strrchr(table[row].path, '/'));
    return strstr(list, method) != NULL;
}

/* The request for a file names no recipient, so it asks for clear text. */
static void a_copy_gets_encrypted_backups_and_nothing_else(void **state)
{
    static const char open[] =
        "/SaveBackup/ListBackupFiles/CompareBackup/ReportCopy/Status/ExchangeOrders/";
    struct fixture *f = *state;
    struct tls_context *tls = context_of(f, COPY);
    struct rpc_channel *channel = open_channel(f, tls);
    for (size_t row = 0; row < ROWS; row++) {
        const enum grpc_code code = call(f, channel, row, false);
        assert_int_equal(code == GRPC_OK || code == GRPC_INVALID_ARGUMENT, is_listed(open, row));
        assert_int_equal(code == GRPC_PERMISSION_DENIED, !is_listed(open, row));
    }
    close_channel(f, channel, tls);
}

/* ---- limited certificates ---- */

/* A call that is in neither list must be refused, and so must a new one. */
static const char ALWAYS_OPEN[] = "/Status/Check/Watch/";
static const char OPEN_TO_LIMITED[] =
    "/Append/GetAccess/GetSchool/ListPersons/GetPerson/GetRoster/PreviewMerge/ListPages/GetPage"
    "/GetDiary/GetClass/GetOverallMarks/ListOtherWorks/GetReportCard/GetTimetable/GetHistory"
    "/ListMessages/ListReaders/ListAbsences/GetControl/GetYearResults/ListPrintouts/ListWitnesses/"
    "ListRequests"
    "/ListErasures/WatchChanges/GetProof/WatchSchool/ListChanges/ListReports/RunReport/PutFile"
    "/GetFile/ListFiles/ListSchools/";

/* The calls of `open` get what the school's own front end gets, and all others are refused. */
static void walk_with_limits(struct fixture *f, struct identity_limits limits, const char *open)
{
    /* There are many such walks, and each would wait for the watch of the health. */
    const bool names_calls = limits.lists[IDENTITY_CALLS][0] != '\0';
    struct certificate_request request = request_of(OURS);
    request.limits = &limits;
    struct tls_context *tls =
        certificates_context(f->authority, f->authority, TLS_CLIENT, &request);
    struct rpc_channel *channel = open_channel(f, tls);
    unsigned wrong = 0;
    for (size_t row = 0; row < ROWS; row++) {
        const bool is_open = is_listed(open, row) || is_listed(ALWAYS_OPEN, row);
        /* This node is at level 1, where an entry that is within the limits must wait. */
        const int expected = !is_open    ? NO
            : is_listed("/Append/", row) ? GRPC_UNAVAILABLE
                                         : table[row].expected[OURS];
        if (expected == STAYS && is_listed(ALWAYS_OPEN, row) && names_calls) {
            continue;
        }
        const enum grpc_code code = call(f, channel, row, expected == STAYS);
        if ((int)code != expected) {
            print_error("%s, roles '%s', calls '%s': %s, not %s\n", table[row].path,
                limits.lists[IDENTITY_ROLES], limits.lists[IDENTITY_CALLS],
                grpc_code_name((int)code), grpc_code_name(expected));
            wrong++;
        }
    }
    close_channel(f, channel, tls);
    assert_int_equal(wrong, 0);
}

/* The head reads, and a teacher records a mark. */
static void a_limited_key_makes_only_the_open_calls_that_it_names(void **state)
{
    walk_with_limits(*state, (struct identity_limits){{"head,subject_teacher"}}, OPEN_TO_LIMITED);
    for (size_t row = 0; row < ROWS; row++) {
        struct identity_limits limits = {0};
        char open[REQUEST_SIZE];
        const char *method = strrchr(table[row].path, '/');
        (void)snprintf(limits.lists[IDENTITY_CALLS], IDENTITY_LIST_SIZE, "%s", method + 1);
        (void)snprintf(open, sizeof open, "%s/", is_listed(OPEN_TO_LIMITED, row) ? method : "");
        walk_with_limits(*state, limits, open);
    }
}

/* The requests that remain have no actor. An unknown role is one of a later version. */
static void a_limited_key_acts_in_no_other_role(void **state)
{
    static const char open[] = "/Append/WatchSchool/ListChanges/ListSchools/";
    walk_with_limits(*state, (struct identity_limits){{"guardian,pupil"}}, open);
    walk_with_limits(*state, (struct identity_limits){{"librarian"}}, open);
}

/* Returns false if there was enough memory. */
static bool call_without_memory(
    struct fixture *f, struct rpc_channel *channel, size_t row, unsigned pass)
{
    while (rpc_channel_state(channel) != RPC_CHANNEL_READY) {
        rpc_channel_hurry(channel);
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    shortage_begin(pass, 1);
    enum grpc_code code = call(f, channel, row, table[row].expected[OURS] == STAYS);
    bool failed = shortage_end();
    assert_true(code != GRPC_DEADLINE_EXCEEDED || table[row].expected[OURS] == STAYS);
    return failed;
}

/* Each allocation of a call fails once: on the client, on the loop and on the pool. The call gets
 * an answer, and the node goes on. */
static void every_call_ends_without_memory(void **state)
{
    struct fixture *f = *state;
    static const enum caller callers[] = {AUDITOR, OPERATOR, PEER};
    for (size_t i = 0; i < sizeof callers / sizeof *callers; i++) {
        struct tls_context *tls = context_of(f, callers[i]);
        struct rpc_channel *channel = open_channel(f, tls);
        for (size_t row = 0; row < ROWS; row++) {
            int expected = table[row].expected[callers[i]];
            unsigned pass = 0;
            while ((expected == OK || expected == STAYS) &&
                call_without_memory(f, channel, row, pass)) {
                pass++;
            }
        }
        close_channel(f, channel, tls);
    }
}

static void let_time_pass(uv_timer_t *timer)
{
    solo_run(timer->data, 1);
}

/* Calls Append, the first method of the table, and records an entry. */
static enum grpc_code record(struct fixture *f, struct rpc_channel *channel)
{
    f->mark++;
    return call(f, channel, 0, false);
}

static void who_writes_without_end_is_held_up(void **state)
{
    struct fixture *f = *state;
    struct rate_limit *limit = f->service.rate_limits.each;
    struct tls_context *greedy_tls = context_of(f, OURS);
    struct tls_context *other_tls = context_of(f, OURS);
    struct rpc_channel *greedy = open_channel(f, greedy_tls);
    struct rpc_channel *other = open_channel(f, other_tls);
    uv_timer_t timer = {.data = &f->solo};
    assert_int_equal(uv_timer_init(&f->loop, &timer), 0);
    assert_int_equal(uv_timer_start(&timer, let_time_pass, 1, 1), 0);
    assert_int_equal(record(f, greedy), GRPC_OK);
    while (limit->caller == 0) {
        limit++;
    }
    limit->bytes = 2UL * RATE_LIMIT_BYTES;
    /* "Nothing was recorded" must be true, so an entry that is sent again gets its first answer. */
    assert_int_equal(call(f, greedy, 0, false), GRPC_OK);
    assert_int_equal(record(f, greedy), GRPC_RESOURCE_EXHAUSTED);
    assert_int_equal(record(f, other), GRPC_OK);
    limit->bytes = RATE_LIMIT_BYTES - 1;
    assert_int_equal(record(f, greedy), GRPC_OK);
    uv_close((uv_handle_t *)&timer, NULL);
    close_channel(f, greedy, greedy_tls);
    close_channel(f, other, other_tls);
}

static void on_answered(struct rpc_stream *stream, const struct rpc_result *result)
{
    unsigned *open = rpc_stream_user(stream);
    (void)result;
    --*open;
}

/* Each takes a while to read, and is then refused at once. */
static void writes_that_have_waited_do_not_hold_up_the_loop(void **state)
{
    enum { MANY = 50, SIZE = 900 << 10 };
    static char text[SIZE + 1];
    struct fixture *f = *state;
    struct write_queue *writes = &f->service.writes;
    struct tls_context *tls = context_of(f, OURS);
    struct rpc_channel *channel = open_channel(f, tls);
    unsigned open = MANY;
    Zhurnal__V1__AppendRequest request = ZHURNAL__V1__APPEND_REQUEST__INIT;
    Zhurnal__V1__Draft draft = ZHURNAL__V1__DRAFT__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    const struct rpc_stream_options options = {
        .path = table[0].path, .on_status = on_answered, .user = &open};
    request.draft = &draft;
    draft.actor = &actor;
    actor.session = text;
    for (size_t i = 0; i < SIZE; i++) {
        text[i] = "№"[i % 3]; /* Such letters are checked one by one. */
    }
    for (size_t i = 0; i < QUEUE_CALLERS; i++) {
        writes->each[i].bytes = QUEUE_ALONE_BYTES;
    }
    for (unsigned i = 0; i < MANY; i++) {
        assert_non_null(rpc_unary_start(channel, &options, &request.base));
    }
    while (writes->waiting < MANY) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    for (size_t i = 0; i < QUEUE_CALLERS; i++) {
        writes->each[i].bytes = 0;
    }
    assert_true(append_go_on(&f->service));
    assert_in_range(writes->waiting, 1, MANY - 1);
    while (append_go_on(&f->service)) {
    }
    while (open > 0) {
        (void)uv_run(&f->loop, UV_RUN_ONCE);
    }
    close_channel(f, channel, tls);
}

static void assert_in_table(const char *service, const char *method)
{
    char path[128];
    (void)snprintf(path, sizeof path, "/%s/%s", service, method);
    for (size_t row = 0; row < ROWS; row++) {
        if (strcmp(table[row].path, path) == 0) {
            return;
        }
    }
    fail_msg("%s is missing in the table", path);
}

static void every_method_of_the_contract_is_in_the_table(void **state)
{
    const ProtobufCServiceDescriptor *service;
    const ProtobufCMethodDescriptor *method;
    (void)state;
    for (unsigned i = 0; (method = contract_method(i, &service)) != NULL; i++) {
        assert_in_table(service->name, method->name);
    }
}

int main(void)
{
    /* As every program that has sockets of libuv must. */
    (void)signal(SIGPIPE, SIG_IGN);
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(every_caller_gets_what_the_table_says),
        TEST_WITH_FIXTURE(a_copy_gets_encrypted_backups_and_nothing_else),
        TEST_WITH_FIXTURE(a_limited_key_makes_only_the_open_calls_that_it_names),
        TEST_WITH_FIXTURE(a_limited_key_acts_in_no_other_role),
        TEST_WITH_FIXTURE(every_call_ends_without_memory),
        TEST_WITH_FIXTURE(who_writes_without_end_is_held_up),
        TEST_WITH_FIXTURE(writes_that_have_waited_do_not_hold_up_the_loop),
        cmocka_unit_test(every_method_of_the_contract_is_in_the_table),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
