/* zhurnalctl cert: the cluster's certificate authority (CA), and the certificates that it signs. */
#include "cli/setup/cert/cert.h"

#include "base/bytes.h"
#include "base/directory.h"
#include "base/file.h"
#include "base/hex.h"
#include "base/uuid.h"
#include "cli/common/options.h"
#include "cli/setup/cert/cert_limits.h"
#include "rpc/certs/authority.h"
#include "rpc/certs/log_key.h"
#include "rpc/certs/pem_file.h"
#include "rpc/cluster/signed_settings/settings_file.h"

#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { DAYS_MAX = 3650 };

static struct issue {
    struct certificate_request request;
    const char *hosts[CERTIFICATE_HOSTS_MAX];
    uint64_t schools[IDENTITY_SCHOOLS_MAX];
    uint64_t days;
    const char *out, *name;
} issue;

static struct cert_revoking revoking;
static bool is_new_key;
static const char *cluster_id;

/* ---- cert init ---- */

static bool has_file(const char *dir, const char *name)
{
    char path[DIRECTORY_PATH_SIZE];
    return directory_join(path, dir, name) == STATUS_OK && access(path, F_OK) == 0;
}

/* On failure the new CA is removed, so that the command can be repeated. It has signed nothing. */
static int create_log_key_or_undo(
    const char *dir, const uint8_t cluster[UUID_SIZE], struct error *err)
{
    const bool had_key = has_file(dir, LOG_KEY_FILE) || has_file(dir, LOG_KEY_PUBLIC_FILE);
    int status = log_key_create(dir, cluster, err);
    if (status != STATUS_OK) {
        authority_remove(dir);
        if (!had_key) {
            log_key_remove(dir);
        }
    }
    return status;
}

static int init(const struct context *context)
{
    uint8_t cluster[UUID_SIZE];
    char hex[2 * UUID_SIZE + 1];
    struct authority *authority;
    struct error err;
    random_bytes(cluster, sizeof cluster);
    int status = authority_create(&authority, cluster, (int64_t)time(NULL), &err);
    if (status == STATUS_OK) {
        status = authority_save(authority, context->tls, &err);
    }
    if (status == STATUS_OK) {
        status = create_log_key_or_undo(context->tls, cluster, &err);
    }
    authority_destroy(authority);
    if (status != STATUS_OK) {
        return say_error(&err);
    }
    printf("cluster %s: its authority is in %s\n", hex_encode(cluster, sizeof cluster, hex),
        context->tls);
    return EXIT_OK;
}

/* ---- cert issue ---- */

struct files {
    char authority[CLI_PATH_SIZE], certificate[CLI_PATH_SIZE], key[CLI_PATH_SIZE];
};

static bool name_files(const char *out, struct files *files)
{
    const char *name = issue.name != NULL ? issue.name : identity_kind_text(issue.request.kind);
    int sizes[] = {snprintf(files->authority, CLI_PATH_SIZE, "%s/ca.pem", out),
        snprintf(files->certificate, CLI_PATH_SIZE, "%s/%s.pem", out, name),
        snprintf(files->key, CLI_PATH_SIZE, "%s/%s.key", out, name)};
    if (sizes[0] < CLI_PATH_SIZE && sizes[1] < CLI_PATH_SIZE && sizes[2] < CLI_PATH_SIZE) {
        return true;
    }
    say("the path is too long: %.60s…", out);
    return false;
}

static bool is_renewal_of(struct bytes newer, struct bytes older)
{
    struct certificate a;
    struct certificate b;
    return certificate_parse(newer, &a, NULL) == STATUS_OK &&
        certificate_parse(older, &b, NULL) == STATUS_OK && certificate_can_replace(&a, &b);
}

/* Writes the CA's certificate beside the new one, so that the directory can be given to --tls. */
static int put_authority(const struct authority *authority, const char *path, struct error *err)
{
    const struct bytes wanted = authority_certificate(authority);
    struct buffer there;
    int status = file_create(path, wanted, FILE_PRIVATE, err);
    if (status != STATUS_EXISTS) {
        return status;
    }
    buffer_init(&there);
    status = pem_file_read(path, &there, err);
    if (status == STATUS_OK && !bytes_equal(buffer_bytes(&there), wanted)) {
        status = is_renewal_of(wanted, buffer_bytes(&there))
            ? file_replace(path, wanted, FILE_OF_DIRECTORY_OWNER, err)
            : error_set(err, STATUS_INVALID, "%s belongs to another CA: give another --out", path);
    }
    buffer_deinit(&there);
    return status;
}

static int save(const struct authority *authority, const struct issued *issued,
    const struct files *files, struct error *err)
{
    int status = put_authority(authority, files->authority, err);
    if (status == STATUS_OK) {
        status = issued_save(issued, files->certificate, files->key, err);
    }
    return status;
}

/* Writes only the CA and revocations of nodes. Other items would reveal other schools' callers. */
static int hand_on_signed_settings_of_nodes(
    const struct signed_settings *settings, const char *path, struct error *err)
{
    struct buffer text = {0};
    int status = STATUS_OK;
    for (size_t i = 0; i < signed_settings_count(settings) && status == STATUS_OK; i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        if (item->kind == SIGNED_AUTHORITY ||
            (item->kind == SIGNED_REVOCATION && item->certificate.identity.kind == IDENTITY_NODE)) {
            status = error_set(err, signed_settings_append_text(item, &text), "out of memory");
        }
    }
    if (status == STATUS_OK && text.size > 0) {
        status = error_set(err, signed_settings_append_lineage(settings, &text), "out of memory");
    }
    if (status == STATUS_OK && text.size > 0 && access(path, F_OK) != 0) {
        status = file_replace(path, buffer_bytes(&text), FILE_OF_DIRECTORY_OWNER, err);
    }
    buffer_deinit(&text);
    return status;
}

/* Copies the signed settings to `out`: a certificate's holder must know who is revoked, and a new
 * node needs the key that encrypts backups. Settings with only certificates are not copied. */
static int hand_on_signed_settings(
    struct signed_settings *settings, const char *out, struct error *err)
{
    char path[CLI_PATH_SIZE];
    bool has_statements = false;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        has_statements =
            has_statements || signed_setting_der(signed_settings_at(settings, i)).size == 0;
    }
    (void)snprintf(path, sizeof path, "%s/" SIGNED_SETTINGS_FILE, out);
    if (issue.request.limits != NULL ||
        (issue.request.kind == IDENTITY_AUDITOR && issue.request.school_count > 0)) {
        return hand_on_signed_settings_of_nodes(settings, path, err);
    }
    return has_statements ? signed_settings_save(settings, path, err) : STATUS_OK;
}

/* Adds the certificate to the signed settings. If that fails, the first node to see it adds it. */
static void note(struct district_settings *district, const struct issued *issued, const char *out)
{
    struct error err;
    if (signed_settings_add_pem(district->settings, buffer_bytes(&issued->certificate), &err) !=
            STATUS_OK ||
        hand_on_signed_settings(district->settings, out, &err) != STATUS_OK) {
        (void)say_error(&err);
    }
    (void)district_settings_save(district);
}

static int sign(struct district_settings *district, const char *from, const char *out)
{
    const struct authority *authority = district->authority;
    struct files files = {0};
    struct issued issued;
    struct error err;
    if (!name_files(out, &files)) {
        return EXIT_WRONG_USE;
    }
    if (cert_limits_keep(&issue.request, district->settings) != EXIT_OK) {
        return EXIT_REFUSED;
    }
    int status = authority_issue(authority, &issue.request, (int64_t)time(NULL), &issued, &err);
    if (status == STATUS_OK) {
        status = directory_make_one(out, &err);
    }
    if (status == STATUS_OK) {
        status = save(authority, &issued, &files, &err);
    }
    if (status == STATUS_OK) {
        note(district, &issued, out);
        cert_hand_on_log_key(
            from, out, authority_cluster(authority), issue.request.kind == IDENTITY_NODE);
    }
    issued_deinit(&issued);
    if (status == STATUS_EXISTS) {
        say("%s: to renew it, give another --out or --name and then replace both files", err.text);
        return EXIT_REFUSED;
    }
    if (status != STATUS_OK) {
        return say_error(&err);
    }
    printf("%s, %s\n", files.certificate, files.key);
    if (issue.request.limits != NULL) {
        cert_limits_print(stdout, issue.request.name, issue.request.limits);
    }
    return EXIT_OK;
}

static bool is_revoked(const struct signed_settings *settings)
{
    char id[HEX_ID_SIZE];
    enum identity_kind kind = issue.request.kind;
    const char *name = kind == IDENTITY_NODE ? hex_id(issue.request.node, id) : issue.request.name;
    if (signed_settings_revocation(settings, kind, name) == NULL) {
        return false;
    }
    say("%s %s is revoked permanently, and a new certificate would be refused too: choose another "
        "name",
        identity_kind_text(kind), name);
    return true;
}

/* Writes the nodes' addresses to `out`, so that a caller needs only that directory. An existing
 * file may have the addresses that work for that caller, so only a witness's is overwritten. */
static int hand_on_endpoints(const struct context *context, const char *out)
{
    const bool is_witness = issue.request.kind == IDENTITY_WITNESS;
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/" ENDPOINTS_FILE, out);
    int code = context->endpoint_count > 0 && (is_witness || access(path, F_OK) != 0)
        ? options_save_endpoints(out, context)
        : EXIT_OK;
    if (code == EXIT_OK && is_witness) {
        printf("%s must list each node as the witness reaches it, one HOST:PORT on each line.\n"
               "Then give the directory to the witness, who runs: zhurnalctl witness %s\n",
            path, out);
    }
    return code;
}

static int issue_one(const struct context *context)
{
    static struct district_settings district;
    struct authority *authority;
    struct error err;
    if (issue.request.kind == 0) {
        say("for whom? give --node, --frontend, --operator, --auditor, --founder or --witness");
        return EXIT_WRONG_USE;
    }
    if (issue.request.kind == IDENTITY_NODE && issue.request.host_count == 0) {
        say("at which addresses is the node reached? give --address HOST for each: its clients "
            "accept no other");
        return EXIT_WRONG_USE;
    }
    if (issue.request.kind == IDENTITY_FRONTEND && issue.request.school_count == 0) {
        say("which schools does the front end serve? give --school ID for each");
        return EXIT_WRONG_USE;
    }
    if (cert_limits_of_options(&issue.request) != EXIT_OK) {
        return EXIT_WRONG_USE;
    }
    issue.request.hosts = issue.hosts;
    issue.request.schools = issue.schools;
    /* A witness gets a long-lived certificate by default, because nobody in the district maintains
     * a witness, and its certificate gives no access to personal data. */
    bool lasts_long = issue.days == 0 && issue.request.kind == IDENTITY_WITNESS;
    issue.request.days = lasts_long ? DAYS_MAX : (int)issue.days;
    if (authority_load(&authority, context->tls, &err) != STATUS_OK) {
        say("%s: --tls names the directory that zhurnalctl cert init made", err.text);
        return EXIT_REFUSED;
    }
    authority_destroy(authority);
    int code = district_settings_open(&district, context, true);
    if (code == EXIT_OK) {
        /* A revoked node only gets a message, and no refusal: `member replace` revokes nodes, and a
         * script written for an earlier release may then issue that node's certificate again. */
        code = is_revoked(district.settings) && issue.request.kind != IDENTITY_NODE
            ? EXIT_REFUSED
            : sign(&district, context->tls, issue.out != NULL ? issue.out : context->tls);
    }
    district_settings_close(&district);
    bool equips_caller = issue.request.kind != IDENTITY_NODE && issue.out != NULL &&
        strcmp(issue.out, context->tls) != 0;
    return code == EXIT_OK && equips_caller ? hand_on_endpoints(context, issue.out) : code;
}

/* ---- options ---- */

/* `arg` points to the kind of the certificate. */
static bool take_who(void *arg, const char *text)
{
    enum identity_kind kind = *(const enum identity_kind *)arg;
    if (issue.request.kind != 0) {
        say("a certificate is for one caller: give --node, --frontend, --operator, --auditor, "
            "--founder or --witness once");
        return false;
    }
    issue.request.kind = kind;
    issue.request.name = kind == IDENTITY_NODE ? NULL : text;
    if (kind == IDENTITY_NODE && !hex_parse_id(text, &issue.request.node)) {
        say("a node's id is 1 to 16 hexadecimal digits, not '%s'", text);
        return false;
    }
    return true;
}

static bool take_address(void *arg, const char *text)
{
    (void)arg;
    if (issue.request.host_count == CERTIFICATE_HOSTS_MAX) {
        say("a certificate can list at most %d addresses", CERTIFICATE_HOSTS_MAX);
        return false;
    }
    issue.hosts[issue.request.host_count++] = text;
    return true;
}

static bool take_school(void *arg, const char *text)
{
    (void)arg;
    if (issue.request.school_count == IDENTITY_SCHOOLS_MAX) {
        say("a certificate can list at most %d schools", IDENTITY_SCHOOLS_MAX);
        return false;
    }
    return options_number(
        "school", text, 1, IDENTITY_SCHOOL_MAX, &issue.schools[issue.request.school_count++]);
}

static enum identity_kind kinds[] = {IDENTITY_NODE, IDENTITY_FRONTEND, IDENTITY_OPERATOR,
    IDENTITY_AUDITOR, IDENTITY_FOUNDER, IDENTITY_WITNESS};

static const struct option_row options[] = {
    {"node", .take = take_who, .arg = &kinds[0]},
    {"frontend", .take = take_who, .arg = &kinds[1]},
    {"operator", .take = take_who, .arg = &kinds[2]},
    {"auditor", .take = take_who, .arg = &kinds[3]},
    {"founder", .take = take_who, .arg = &kinds[4]},
    {"witness", .take = take_who, .arg = &kinds[5]},
    {"address", .take = take_address},
    {"school", .take = take_school},
    {"role", .take = cert_limits_take_role},
    {"call", .take = cert_limits_take_call},
    {"event", .take = cert_limits_take_event},
    {"out", .text = &issue.out},
    {"name", .text = &issue.name},
    {"days", .number = &issue.days, .low = 1, .high = DAYS_MAX},
    {"why", .text = &revoking.why},
    {"anyway", .flag = &revoking.anyway},
    {"cluster", .text = &cluster_id},
    {"new", .flag = &is_new_key},
    {0},
};

static int run(const struct context *context, int argc, char **argv)
{
    const char *what = argc > 0 ? argv[0] : "";
    bool is_init = argc == 1 && strcmp(what, "init") == 0;
    bool is_log_key = strcmp(what, "log-key") == 0;
    if (argc == 1 && strcmp(what, "list") == 0) {
        return cert_list(context);
    }
    if (argc == 1 && strcmp(what, "renew") == 0) {
        return cert_renew(context);
    }
    if (argc == 3 && strcmp(what, "revoke") == 0) {
        revoking.kind = argv[1];
        revoking.name = argv[2];
        return cert_revoke(context, &revoking);
    }
    if (strcmp(what, "revoke") == 0) {
        say("whom? give a kind and a name, as in: zhurnalctl cert revoke operator duty");
        return EXIT_WRONG_USE;
    }
    if (argc > 1) {
        say("'%s' is not expected here: see 'zhurnalctl cert --help'", argv[1]);
        return EXIT_WRONG_USE;
    }
    if (!is_init && !is_log_key && strcmp(what, "issue") != 0) {
        say("cert init or cert issue, or cert list, renew, revoke or log-key? see 'zhurnalctl cert "
            "--help'");
        return EXIT_WRONG_USE;
    }
    if (context->tls == NULL) {
        say("where is the CA's directory? give --tls DIR");
        return EXIT_WRONG_USE;
    }
    if (is_log_key) {
        return cert_log_key(context, is_new_key);
    }
    if (is_init && cluster_id != NULL) {
        return cert_init_successor(context, cluster_id);
    }
    return is_init ? init(context) : issue_one(context);
}

const struct command cert_command = {
    .name = "cert",
    .summary = "creates the certificate authority (CA), and manages certificates",
    .help = "zhurnalctl cert init --tls DIR [--cluster ID]\n"
            "    Creates the id and the certificate authority (CA) of a new cluster.\n"
            "    DIR/ca.pem is the public CA certificate. DIR/ca.key signs certificates, so\n"
            "    keep it offline. DIR/log.key signs checkpoints (hashes of the journal's\n"
            "    history), and DIR/log.pub is its public key.\n"
            "  --cluster ID    Creates a new CA for an existing cluster whose key directory\n"
            "                  was lost or stolen. Prints the CA's fingerprint for \"join\".\n"
            "\n"
            "zhurnalctl cert issue --tls DIR WHO [--out DIR] [--name FILE] [--days N]\n"
            "    Issues a certificate. Writes FILE.pem, FILE.key, ca.pem and log.pub. A node\n"
            "    also gets log.key; for other kinds of certificate, the --out directory also\n"
            "    gets the file \"endpoints\". A key is never overwritten: to renew a\n"
            "    certificate, issue it with another --out or --name, and then replace\n"
            "    FILE.pem and FILE.key.\n"
            "  --out DIR       The output directory (default: that of --tls). The\n"
            "                  certificate's owner can then pass this directory to --tls.\n"
            "  --name FILE     The file name (default: the kind, such as node or witness).\n"
            "  --days N        The days of validity (default: 730, for a witness 3650).\n"
            "\n"
            "    WHO is one of the following:\n"
            "  --node ID --address HOST...\n"
            "                  A node, and the addresses at which others connect to it. ID\n"
            "                  has 1 to 16 hexadecimal digits.\n"
            "  --frontend NAME --school ID...\n"
            "                  A front end (a client application) of these schools.\n"
            "  --auditor NAME [--school ID]...\n"
            "                  An auditor, who may read these schools (default: all).\n"
            "  --operator NAME\n"
            "                  An administrator of the cluster.\n"
            "  --founder NAME  A client that registers schools and their heads.\n"
            "  --witness NAME  A witness, which checks that no old journal entry has changed,\n"
            "                  and may read only the proofs of that.\n"
            "\n"
            "    The next options restrict a front end, and each may be repeated. A\n"
            "    restricted front end cannot replay the log, access accounts or run a portal,\n"
            "    and nodes older than 0.4.0 refuse it. Later certificates with the same name\n"
            "    inherit the restrictions; other restrictions or schools are refused.\n"
            "  --role ROLE     Allows only this role, such as guardian.\n"
            "  --call CALL     Allows only this API call, such as ListAbsences.\n"
            "  --event EVENT   Allows recording only this event, such as AbsenceReported.\n"
            "\n"
            "zhurnalctl cert list\n"
            "    Synchronizes the signed cluster settings (DIR/orders) with all nodes. Prints\n"
            "    each certificate with its expiry date, state and restrictions, the names of\n"
            "    revoked certificates, and the public key that encrypts backups.\n"
            "\n"
            "zhurnalctl cert renew --tls DIR\n"
            "    Issues certificates valid for 30 years for the CA, for the clients that\n"
            "    \"setup\" created in DIR, and for the current keys of nodes and portals. Nodes\n"
            "    and portals fetch their new certificates automatically. If a certificate\n"
            "    cannot be renewed, the command prints the reason and exits with code 1.\n"
            "\n"
            "zhurnalctl cert revoke KIND NAME --tls DIR [--why TEXT] [--anyway]\n"
            "    Permanently revokes all certificates with this name, and closes their\n"
            "    connections. KIND is node, frontend, operator, auditor, founder or witness.\n"
            "    Name a node by its id or host. Its portal is revoked too, but the node stays\n"
            "    a member until you remove it. Exits with code 3 if no node received the\n"
            "    revocation, and 1 if a node's version is too old for it.\n"
            "  --why TEXT      The reason. Everyone who has a certificate can read it.\n"
            "  --anyway        Revokes even a name without a known certificate, a name that\n"
            "                  front ends of several schools use now, or a node that is still\n"
            "                  a member.\n"
            "\n"
            "zhurnalctl cert log-key --tls DIR [--new]\n"
            "    Sends DIR/log.key, which signs checkpoints (hashes of the journal), to all\n"
            "    running nodes. If the cluster never had such a key, the command creates it\n"
            "    first. It is safe to repeat. Exits with code 1 if a node did not get the\n"
            "    key, and 3 if no node answers.\n"
            "  --new           Replaces a lost or stolen log.key. The old public key stays in\n"
            "                  log.pub.\n",
    .options = options,
    .operands_max = 3,
    .run = run,
};
