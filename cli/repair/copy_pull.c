/* zhurnalctl copy pull: saves an off-site backup from the best member, and reports to them all. */
#include "base/directory.h"
#include "cli/client/settings_round.h"
#include "cli/common/json_out.h"
#include "cli/common/options.h"
#include "cli/common/owner.h"
#include "cli/repair/copy.h"
#include "rpc/certs/copy_identity.h"
#include "storage/chain/backup_disk.h"
#include <zhurnal/v1/backup.pb-c.h>

#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

typedef Zhurnal__V1__StatusResponse node_status;

static struct {
    struct context context;
    struct cli_session session;
    struct rpc_answer answers[ENDPOINTS_MAX];
    const node_status *status[ENDPOINTS_MAX]; /* NULL: that node is unusable as a source. */
    unsigned reported;                        /* How many nodes accepted the last report. */
    char directory[DIRECTORY_PATH_SIZE];
    struct signed_settings *settings;
    struct copy_run run;
} own;

/* ---- the members ---- */

/* Fetches the revocations before the run's session opens, so that it refuses revoked nodes. */
static int learn_signed_settings(void)
{
    static struct settings_round round;
    const int code = settings_round_open(&round, &own.context, false);
    const bool is_online = round.is_online;
    own.context = round.context;
    own.run.settings = own.settings = round.district.settings;
    round.district.settings = NULL;
    settings_round_close(&round);
    if (code != EXIT_OK) {
        (void)copy_run_fail(&own.run, code);
    }
    return is_online ? EXIT_OK : EXIT_REFUSED;
}

/* Asks each node for its status. Nodes from before a recovery are left out. */
static void ask_nodes(void)
{
    uint64_t epoch = 0;
    for (unsigned i = 0; i < own.context.endpoint_count; i++) {
        const node_status *status = session_status(&own.session, i, &own.answers[i]);
        if (status != NULL && status->n_groups > 0 && !status->look_only) {
            own.status[i] = status;
            epoch = status->epoch > epoch ? status->epoch : epoch;
        }
    }
    for (unsigned i = 0; i < own.context.endpoint_count; i++) {
        own.status[i] =
            own.status[i] != NULL && own.status[i]->epoch == epoch ? own.status[i] : NULL;
    }
}

static uint64_t scrubbed_of(const node_status *status)
{
    return status->erasure != NULL ? status->erasure->log_index : 0;
}

/* Whether `a` is the better source of a backup. The node scrubbed furthest is preferred: members
 * scrub one by one, and each switch between scrubbed and unscrubbed would begin a new chain. */
static bool is_better(const node_status *a, const node_status *b)
{
    if ((a->groups[0]->leader != 0) != (b->groups[0]->leader != 0)) {
        return a->groups[0]->leader != 0;
    }
    return scrubbed_of(a) != scrubbed_of(b)
        ? scrubbed_of(a) > scrubbed_of(b)
        : a->groups[0]->applied_index > b->groups[0]->applied_index;
}

static bool choose_node(bool tried[ENDPOINTS_MAX])
{
    const node_status *best = NULL;
    for (unsigned i = 0; i < own.context.endpoint_count; i++) {
        if (own.status[i] != NULL && !tried[i] &&
            (best == NULL || is_better(own.status[i], best))) {
            best = own.run.node = own.status[i];
            own.run.endpoint = i;
        }
    }
    tried[own.run.endpoint] |= best != NULL;
    return best != NULL;
}

static bool is_member(const Zhurnal__V1__GroupStatus *group, const node_status *status)
{
    for (size_t i = 0; status != NULL && i < group->n_members; i++) {
        if (group->members[i]->node == status->node) {
            return true;
        }
    }
    return false;
}

static bool has_answered(uint64_t node)
{
    for (unsigned i = 0; i < own.context.endpoint_count; i++) {
        if (own.status[i] != NULL && own.status[i]->node == node) {
            return true;
        }
    }
    return false;
}

/* This machine may reach a member by another address than the members do. So an address that does
 * not answer is removed only when all members have answered at other addresses. */
static int follow_members(const char *home, const Zhurnal__V1__GroupStatus *group)
{
    static struct context kept;
    bool all_answer = group->leader != 0;
    for (size_t i = 0; i < group->n_members; i++) {
        all_answer = all_answer && has_answered(group->members[i]->node);
    }
    for (unsigned i = 0; i < own.context.endpoint_count; i++) {
        if (!all_answer || is_member(group, own.status[i])) {
            memcpy(kept.endpoints[kept.endpoint_count++], own.context.endpoints[i], ENDPOINT_SIZE);
        }
    }
    return kept.endpoint_count > 0 ? options_save_endpoints(home, &kept) : EXIT_OK;
}

/* ---- the run ---- */

static void report(struct copy_run *run)
{
    Zhurnal__V1__ReportCopyRequest request = ZHURNAL__V1__REPORT_COPY_REQUEST__INIT;
    request.report = &run->report;
    own.reported = 0;
    for (unsigned i = 0; i < own.context.endpoint_count; i++) {
        struct rpc_answer answer;
        own.reported += session_call_at(&own.session, i, &request.base, 0, &answer) == GRPC_OK;
        rpc_answer_deinit(&answer);
    }
}

static int open_directory(const char *home)
{
    const struct backup_disk disk = {
        .directory = own.directory, .data = home, .fstab = "/etc/fstab"};
    struct error err;
    if (directory_join(own.directory, home, COPY_BACKUPS) != STATUS_OK) {
        say("the path is too long: %s", home);
        return EXIT_WRONG_USE;
    }
    return backup_disk_check(&disk, &err) == STATUS_OK &&
            directory_make_one(own.directory, &err) == STATUS_OK
        ? EXIT_OK
        : say_error(&err);
}

static int say_silence(void)
{
    bool is_old = false;
    for (unsigned i = 0; i < own.context.endpoint_count; i++) {
        say("%s: %s", own.context.endpoints[i],
            own.answers[i].code == GRPC_OK ? "it is not a member of a cluster"
                                           : own.answers[i].sentence);
        is_old |= own.answers[i].code == GRPC_PERMISSION_DENIED;
    }
    say("no node gives a backup, so nothing is saved or deleted%s",
        is_old ? ". Nodes of 0.2.0 mistake a copy for a witness: upgrade them"
               : ". If the nodes have new addresses, correct the file " ENDPOINTS_FILE
                 ". If the cluster has a new CA, repeat zhurnalctl copy add");
    return EXIT_UNREACHABLE;
}

static int pull(const char *home)
{
    bool tried[ENDPOINTS_MAX] = {0};
    ask_nodes();
    if (!choose_node(tried)) {
        return copy_run_fail(&own.run, say_silence());
    }
    if (!own.context.own_endpoints && follow_members(home, own.run.node->groups[0]) != EXIT_OK) {
        (void)copy_run_fail(&own.run, EXIT_REFUSED);
    }
    int code = open_directory(home);
    if (code == EXIT_OK) {
        do {
            code = copy_run(&own.run);
        } while (code != EXIT_OK && !own.run.has_new_link && choose_node(tried));
    }
    if (code != EXIT_OK) {
        (void)copy_run_fail(&own.run, code);
    }
    report(&own.run);
    if (own.run.left[0] != '\0') {
        say("%s", own.run.left);
    }
    if (own.reported == 0) {
        say("no node has accepted the report of this run");
        code = code == EXIT_OK ? copy_run_fail(&own.run, EXIT_UNREACHABLE) : code;
    }
    return code == EXIT_OK && own.run.failure[0] != '\0' ? EXIT_REFUSED : code;
}

static int connect_and_pull(const char *home)
{
    if (!options_from_directory(&own.context)) {
        return EXIT_REFUSED;
    }
    if (own.context.endpoint_count == 0) {
        say("%s/" ENDPOINTS_FILE " lists no node. zhurnalctl copy add makes such a directory",
            home);
        return EXIT_REFUSED;
    }
    int code = learn_signed_settings();
    code = code == EXIT_OK ? session_open(&own.session, &own.context) : code;
    if (code != EXIT_OK) {
        return code;
    }
    const struct identity *identity = tls_context_identity(own.session.tls);
    if (identity_is_copy(identity)) {
        code = pull(home);
        for (unsigned i = 0; i < own.context.endpoint_count; i++) {
            rpc_answer_deinit(&own.answers[i]);
        }
    } else {
        say("this is the certificate of the %s %s. A copy needs its own: zhurnalctl copy add",
            identity_kind_text(identity->kind), identity->name);
        code = EXIT_REFUSED;
    }
    session_close(&own.session);
    return code;
}

static int print_json(void)
{
    const Zhurnal__V1__CopyReport *said = &own.run.report;
    return json_out_print(
        json_pack("{sI so so so so}", "saved_ms", (json_int_t)said->saved_ms, "last_index",
            json_out_decimal(said->last_index), "clean_index", json_out_decimal(said->clean_index),
            "failure", json_out_text(said->failure), "left", json_out_text(said->left)));
}

int copy_pull(const struct context *context, const char *home)
{
    struct error err;
    own.context = *context;
    own.context.tls = home;
    own.context.as = "copy";
    if (!context->own_endpoints) {
        own.context.endpoint_count = 0;
    }
    own.run = (struct copy_run){.directory = own.directory,
        .session = &own.session,
        .report_now = report,
        .report = ZHURNAL__V1__COPY_REPORT__INIT};
    own.run.report.failure = own.run.failure;
    own.run.report.left = own.run.left;
    if (owner_become(home, &err) != STATUS_OK) {
        return say_error(&err);
    }
    /* Lock a file against a second run. Saving the signed settings locks the directory itself. */
    char path[DIRECTORY_PATH_SIZE];
    const int lock = directory_join(path, home, COPY_CERTIFICATE) == STATUS_OK
        ? open(path, O_RDONLY | O_CLOEXEC)
        : -1;
    if (lock < 0) {
        say("cannot open %s/" COPY_CERTIFICATE
            ": %s. zhurnalctl copy add makes the directory of a copy",
            home, strerrordesc_np(errno));
        return EXIT_REFUSED;
    }
    int code = EXIT_REFUSED;
    if (flock(lock, LOCK_EX | LOCK_NB) == 0) {
        code = connect_and_pull(home);
        signed_settings_destroy(own.settings);
    } else if (errno == EWOULDBLOCK) {
        say("another run is using %s: wait until it has ended", home);
    } else {
        say("cannot lock %s: %s", home, strerrordesc_np(errno));
    }
    (void)close(lock);
    if (code != EXIT_OK) {
        (void)copy_run_fail(&own.run, code);
    }
    const int printed = context->json ? print_json() : EXIT_OK;
    return code != EXIT_OK ? code : printed;
}
