/* zhurnalctl cert: the cluster's authority, and the certificates that it signs. */
#include "cli/common/command.h"
#include "cli/common/options.h"
#include "proto/base/bytes.h"
#include "proto/base/hex.h"
#include "proto/base/uuid.h"
#include "rpc/certs/authority.h"
#include "rpc/certs/pem_file.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

enum { DAYS_MAX = 3650 };

static struct issue {
    struct certificate_request request;
    const char *hosts[CERTIFICATE_HOSTS_MAX];
    uint64_t schools[IDENTITY_SCHOOLS_MAX];
    uint64_t days;
    const char *out, *name;
} issue;

/* ---- cert init ---- */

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
    authority_destroy(authority);
    if (status != STATUS_OK) {
        return say_error(&err);
    }
    printf("cluster %s: its authority is in %s\n", hex_encode(cluster, sizeof cluster, hex),
        context->tls);
    return EXIT_OK;
}

/* ---- cert issue ---- */

/* Paths of what is written. */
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

/* The authority's certificate goes beside the new one, so that the directory serves as --tls. */
static int put_authority(const struct authority *authority, const char *path, struct error *err)
{
    const struct bytes wanted = authority_certificate(authority);
    struct buffer there;
    int status = pem_file_create(path, wanted, err);
    if (status != STATUS_EXISTS) {
        return status;
    }
    buffer_init(&there);
    status = pem_file_read(path, &there, err);
    if (status == STATUS_OK && !bytes_equal(buffer_bytes(&there), wanted)) {
        status =
            error_set(err, STATUS_INVALID, "%s is another authority's: give another --out", path);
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

static int sign(const struct authority *authority, const char *out)
{
    struct files files = {0};
    struct issued issued;
    struct error err;
    if (!name_files(out, &files)) {
        return EXIT_WRONG_USE;
    }
    int status = authority_issue(authority, &issue.request, (int64_t)time(NULL), &issued, &err);
    if (status == STATUS_OK) {
        status = pem_file_make_dir(out, &err);
    }
    if (status == STATUS_OK) {
        status = save(authority, &issued, &files, &err);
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
    return EXIT_OK;
}

static int issue_one(const struct context *context)
{
    struct authority *authority;
    struct error err;
    if (issue.request.kind == 0) {
        say("for whom? give --node, --frontend, --operator, --auditor or --founder");
        return EXIT_WRONG_USE;
    }
    if (issue.request.kind == IDENTITY_NODE && issue.request.host_count == 0) {
        say("at which addresses is the node called? give --address HOST for each: its callers "
            "accept no other");
        return EXIT_WRONG_USE;
    }
    if (issue.request.kind == IDENTITY_FRONTEND && issue.request.school_count == 0) {
        say("which schools does the front end serve? give --school ID for each");
        return EXIT_WRONG_USE;
    }
    issue.request.hosts = issue.hosts;
    issue.request.schools = issue.schools;
    issue.request.days = (int)issue.days;
    if (authority_load(&authority, context->tls, &err) != STATUS_OK) {
        say("%s: --tls names the directory that zhurnalctl cert init made", err.text);
        return EXIT_REFUSED;
    }
    int code = sign(authority, issue.out != NULL ? issue.out : context->tls);
    authority_destroy(authority);
    return code;
}

/* ---- options ---- */

/* arg is the kind of the certificate. */
static bool take_who(void *arg, const char *text)
{
    enum identity_kind kind = *(const enum identity_kind *)arg;
    if (issue.request.kind != 0) {
        say("a certificate is for one caller: give --node, --frontend, --operator, --auditor or "
            "--founder once");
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
        say("a certificate names at most %d addresses", CERTIFICATE_HOSTS_MAX);
        return false;
    }
    issue.hosts[issue.request.host_count++] = text;
    return true;
}

static bool take_school(void *arg, const char *text)
{
    (void)arg;
    if (issue.request.school_count == IDENTITY_SCHOOLS_MAX) {
        say("a certificate names at most %d schools", IDENTITY_SCHOOLS_MAX);
        return false;
    }
    return options_number(
        "school", text, 1, IDENTITY_SCHOOL_MAX, &issue.schools[issue.request.school_count++]);
}

static enum identity_kind kinds[] = {
    IDENTITY_NODE, IDENTITY_FRONTEND, IDENTITY_OPERATOR, IDENTITY_AUDITOR, IDENTITY_FOUNDER};

static const struct option_row options[] = {
    {"node", .take = take_who, .arg = &kinds[0]},
    {"frontend", .take = take_who, .arg = &kinds[1]},
    {"operator", .take = take_who, .arg = &kinds[2]},
    {"auditor", .take = take_who, .arg = &kinds[3]},
    {"founder", .take = take_who, .arg = &kinds[4]},
    {"address", .take = take_address},
    {"school", .take = take_school},
    {"out", .text = &issue.out},
    {"name", .text = &issue.name},
    {"days", .number = &issue.days, .low = 1, .high = DAYS_MAX},
    {0},
};

static int run(const struct context *context, int argc, char **argv)
{
    bool is_init = argc == 1 && strcmp(argv[0], "init") == 0;
    if (!is_init && (argc == 0 || strcmp(argv[0], "issue") != 0)) {
        say("cert init or cert issue? see 'zhurnalctl cert --help'");
        return EXIT_WRONG_USE;
    }
    if (context->tls == NULL) {
        say("where is the authority? give --tls DIR");
        return EXIT_WRONG_USE;
    }
    return is_init ? init(context) : issue_one(context);
}

const struct command cert_command = {
    .name = "cert",
    .summary = "makes the cluster's authority, and certificates",
    .help = "zhurnalctl cert init --tls DIR\n"
            "    Makes the cluster's id and its authority. DIR/ca.pem is for everybody.\n"
            "    DIR/ca.key signs certificates: keep it offline.\n"
            "zhurnalctl cert issue --tls DIR WHO [--out DIR] [--name FILE] [--days N]\n"
            "    Signs a certificate. Writes FILE.pem, FILE.key and ca.pem into the directory\n"
            "    of --out, or else of --tls. WHO is one of\n"
            "      --node ID --address HOST...     a node, and the addresses it is called by\n"
            "      --frontend NAME --school ID...  a front end of these schools\n"
            "      --operator NAME, --auditor NAME, --founder NAME\n"
            "    The ID of a node is 1 to 16 hexadecimal digits, that of a school is decimal.\n"
            "    FILE is node, frontend, operator, auditor or founder unless --name is given.\n"
            "    To renew a certificate, issue it into another --out. Then replace both\n"
            "    files.\n",
    .options = options,
    .operands_max = 1,
    .run = run,
};
