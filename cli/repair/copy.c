/* zhurnalctl copy: adds, lists and retires the off-site copies of the backups. */
#include "cli/repair/copy.h"

#include "base/directory.h"
#include "base/file.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "cli/client/settings_round.h"
#include "cli/common/json_out.h"
#include "cli/common/options.h"
#include "cli/common/table.h"
#include "cli/common/text.h"
#include "cli/setup/guard/slip_guard.h"
#include "cli/watch/own_node.h"
#include "rpc/certs/copy_identity.h"
#include "rpc/cluster/health/health_copies.h"
#include "rpc/cluster/signed_settings/settings_file.h"

#include <inttypes.h>
#include <time.h>
#include <unistd.h>

#define HOME "/var/lib/zhurnal-copy"

static const char *out;
static struct settings_round signed_round;

static void find_copies(struct health_copies *copies)
{
    static struct health health;
    struct health_node nodes[ENDPOINTS_MAX];
    const unsigned count = signed_round.context.endpoint_count;
    settings_round_ask_again(&signed_round);
    for (unsigned i = 0; i < count; i++) {
        nodes[i] = (struct health_node){.endpoint = signed_round.context.endpoints[i],
            .status = signed_round.status[i],
            .error = ""};
    }
    health_check(&health, nodes, count, 0, 0); /* Marks the nodes of an older epoch. */
    health_find_copies(copies, nodes, count);
}

/* ---- copy add ---- */

struct copy_paths {
    char authority[DIRECTORY_PATH_SIZE], certificate[DIRECTORY_PATH_SIZE];
    char key[DIRECTORY_PATH_SIZE], settings[DIRECTORY_PATH_SIZE];
};

/* Returns whether an earlier command has issued this certificate into the directory. */
static bool is_issued(const struct copy_paths *paths, const char *name)
{
    struct certificate there;
    struct buffer pem = {0};
    const bool is = certificate_describe(paths->certificate, &there, NULL) == STATUS_OK &&
        identity_is_copy(&there.identity) && strcmp(there.identity.name, name) == 0 &&
        file_read(paths->certificate, 2 * (size_t)IDENTITY_DER_MAX, &pem, NULL) == STATUS_OK &&
        signed_settings_add_pem(signed_round.district.settings, buffer_bytes(&pem), NULL) ==
            STATUS_OK;
    buffer_deinit(&pem);
    return is;
}

static unsigned count_copies(const struct signed_settings *settings)
{
    unsigned count = 0;
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        count += item->kind == SIGNED_CERTIFICATE &&
            identity_is_copy(&item->certificate.identity) &&
            !signed_settings_revoked(settings, &item->certificate.identity);
    }
    return count;
}

static int issue(const struct copy_paths *paths, const char *name, struct error *err)
{
    struct district_settings *district = &signed_round.district;
    const struct certificate_request request = {
        .kind = IDENTITY_WITNESS, .name = name, .days = AUTHORITY_DAYS};
    struct issued issued;
    /* If two machines had one name, the reports of one would hide those of the other. */
    if (signed_settings_certify(district->settings, IDENTITY_WITNESS, name)) {
        return error_set(err, STATUS_EXISTS,
            "there is a copy of this name: choose another name. If that copy is gone, or was never "
            "set up, remove it with zhurnalctl copy retire");
    }
    if (count_copies(district->settings) >= COPIES_MAX) {
        return error_set(
            err, STATUS_FULL, "a cluster has at most %d copies: retire one", COPIES_MAX);
    }
    if (access(paths->authority, F_OK) == 0 || access(paths->certificate, F_OK) == 0) {
        return error_set(err, STATUS_EXISTS, "%s has other certificates: give another --out", out);
    }
    int status = authority_issue(district->authority, &request, (int64_t)time(NULL), &issued, err);
    status = status == STATUS_OK ? directory_make_one(out, err) : status;
    status =
        status == STATUS_OK ? issued_save(&issued, paths->certificate, paths->key, err) : status;
    if (status == STATUS_OK) {
        status =
            signed_settings_add_pem(district->settings, buffer_bytes(&issued.certificate), err);
    }
    issued_deinit(&issued);
    return status;
}

static int equip(const char *name, struct error *err)
{
    static struct copy_paths paths;
    const struct district_settings *district = &signed_round.district;
    if (signed_settings_revocation(district->settings, IDENTITY_WITNESS, name) != NULL) {
        return error_set(
            err, STATUS_EXISTS, "this name is permanently retired: choose another one");
    }
    if (directory_join(paths.authority, out, "ca.pem") != STATUS_OK ||
        directory_join(paths.certificate, out, COPY_CERTIFICATE) != STATUS_OK ||
        directory_join(paths.key, out, "copy.key") != STATUS_OK ||
        directory_join(paths.settings, out, SIGNED_SETTINGS_FILE) != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %.60s", out);
    }
    int status = is_issued(&paths, name) ? STATUS_OK : issue(&paths, name, err);
    if (status == STATUS_OK) {
        status = file_replace_if_changed(
            paths.authority, authority_certificate(district->authority), FILE_PRIVATE, err);
    }
    return status == STATUS_OK ? signed_settings_save(district->settings, paths.settings, err)
                               : status;
}

static int add(const char *name, const char *short_name)
{
    struct district_settings *district = &signed_round.district;
    struct error err;
    out = out != NULL ? out : short_name;
    if (signed_round.context.endpoint_count == 0) {
        say("which nodes does the copy call? give --endpoint HOST:PORT");
        return EXIT_WRONG_USE;
    }
    int code = equip(name, &err) == STATUS_OK ? options_save_endpoints(out, &signed_round.context)
                                              : say_error(&err);
    if (code != EXIT_OK) {
        return code;
    }
    /* A node that misses this exchange sees the certificate when the backup machine calls it. */
    code = signed_round.is_online ? district_settings_exchange(district, &signed_round.session)
                                  : district_settings_save(district);
    if (code != EXIT_OK) {
        return code;
    }
    if (signed_round.context.json) {
        return json_out_print(
            json_pack("{ss so}", "copy", short_name, "directory", json_out_text(out)));
    }
    printf("%s/" ENDPOINTS_FILE " lists the addresses of the nodes. Edit it only if the backup\n"
           "machine reaches the nodes at other addresses than this computer does.\n"
           "Move %s to the machine in the other building, and run there as root:\n\n"
           "    cp -rT %s " HOME "\n"
           "    chown -R zhurnal-copy: " HOME "\n"
           "    zhurnalctl copy pull " HOME "\n"
           "    systemctl enable --now zhurnal-copy.timer\n\n"
           "From now on an erasure is complete only when it has reached this copy.\n",
        out, out, out);
    return EXIT_OK;
}

/* ---- copy retire ---- */

/* An overdue report is a failure too: the last report of a destroyed machine shows no error. */
static bool has_failed(const struct health_copy *copy)
{
    return copy->report == NULL || copy->report->failure[0] != '\0' ||
        copy->silent_ms > (int64_t)COPY_OLD_HOURS * MS_IN_HOUR;
}

static void warn_before_retiring(const struct health_copies *copies, const char *name)
{
    for (const struct health_copy *copy = copies->at; copy < copies->at + copies->count; copy++) {
        if (strcmp(copy->name, name) != 0) {
            continue;
        }
        if (copy->report != NULL && copy->report->left[0] != '\0') {
            say("before you wipe the disk of %s: %s", name, copy->report->left);
        }
        for (unsigned i = 0; i < copies->count; i++) {
            if (!has_failed(copy) && has_failed(&copies->at[i])) {
                say("warning: %s is healthy, and %s fails or is silent. Did you mean %s?", name,
                    copies->at[i].name, copies->at[i].name);
            }
        }
    }
}

static int retire(const char *name, const char *short_name)
{
    struct district_settings *district = &signed_round.district;
    struct health_copies copies = {0};
    struct error err;
    bool is_known = signed_settings_certify(district->settings, IDENTITY_WITNESS, name) ||
        signed_settings_revocation(district->settings, IDENTITY_WITNESS, name) != NULL;
    if (signed_round.is_online) {
        find_copies(&copies);
    }
    for (unsigned i = 0; i < copies.count; i++) {
        is_known |= strcmp(copies.at[i].name, short_name) == 0;
    }
    if (!is_known) {
        say("there is no copy %s: zhurnalctl copy list shows the names", short_name);
        return EXIT_REFUSED;
    }
    warn_before_retiring(&copies, short_name);
    if (slip_guard_revoking(&signed_round, IDENTITY_WITNESS, name, NULL, false) != EXIT_OK) {
        return EXIT_REFUSED;
    }
    if (signed_settings_revoke(district_settings_signer(district, "the copy is retired"),
            IDENTITY_WITNESS, name, &err) != STATUS_OK) {
        return say_error(&err);
    }
    const int code = settings_round_spread(&signed_round);
    if (district->reached > 0 && !signed_round.context.json) {
        printf("The copy %s is retired. It gets no backups, and no erasure waits for it.\n"
               "Its disk still has the journal, with texts that are erased later. Run there\n\n"
               "    systemctl disable --now zhurnal-copy.timer\n\n"
               "and wipe or destroy the disk of " HOME "/" COPY_BACKUPS ",\n"
               "before a head signs the next erasure record.\n",
            short_name);
    }
    if (district->reached > 0) {
        settings_round_print(&signed_round);
    }
    return code;
}

/* ---- copy list ---- */

static int print_json(const struct health_copy *copy)
{
    return json_out_print(json_pack("{so sI so so so so}", "copy", json_out_text(copy->name),
        "saved_ms", (json_int_t)copy->saved_ms, "last_index", json_out_decimal(copy->last_index),
        "clean_index", json_out_decimal(copy->clean_index), "failure",
        json_out_text(copy->report != NULL ? copy->report->failure : ""), "left",
        json_out_text(copy->report != NULL ? copy->report->left : "")));
}

static void print_left(const struct health_copies *copies)
{
    bool has_left = false;
    for (const struct health_copy *copy = copies->at; copy < copies->at + copies->count; copy++) {
        if (copy->report != NULL && copy->report->left[0] != '\0') {
            has_left = true;
            text_write(copy->name, strlen(copy->name), stdout);
            (void)fputs(": ", stdout);
            text_write(copy->report->left, strlen(copy->report->left), stdout);
            (void)putchar('\n');
        }
    }
    if (has_left) {
        puts("The file is on the backup machine, usually in " HOME "/" COPY_BACKUPS ".\n"
             "If the journal is as you want it, move the file and its chain to another directory.\n"
             "After the next copy pull, check no longer names it.\n"
             "No erasure reaches the moved files.");
    }
}

static int print_table(const struct health_copies *copies)
{
    struct cli_table table;
    table_init(&table, "copy\tnewest backup\t>index\tlast run");
    for (unsigned i = 0; i < copies->count; i++) {
        const struct health_copy *copy = &copies->at[i];
        char time[TIME_TEXT_SIZE];
        table_add(&table, "%s\t%s\t%" PRIu64 "\t%s", copy->name,
            copy->saved_ms != 0 ? time_text(copy->saved_ms, TIME_AS_MINUTE_UTC, time) : "none",
            copy->last_index,
            copy->report == NULL                   ? "none"
                : copy->report->failure[0] != '\0' ? "failed: see zhurnalctl check"
                : copy->report->left[0] != '\0'    ? "saved, but see below"
                                                   : "good");
    }
    const int status = table_write(&table, stdout);
    table_deinit(&table);
    print_left(copies);
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static int list(void)
{
    struct health_copies copies;
    int code = EXIT_OK;
    bool is_told = signed_round.district.reached > 0;
    for (unsigned i = 0; i < signed_round.context.endpoint_count; i++) {
        is_told =
            is_told || (signed_round.status[i] != NULL && signed_round.status[i]->orders != NULL);
    }
    if (!is_told) {
        say("no node answers: give --tls DIR with an operator's certificate, and --endpoint");
        return EXIT_UNREACHABLE;
    }
    find_copies(&copies);
    if (!signed_round.context.json && copies.count == 0) {
        puts("There is no off-site copy: zhurnalctl copy add");
    } else if (!signed_round.context.json) {
        code = print_table(&copies);
    }
    for (unsigned i = 0; signed_round.context.json && code == EXIT_OK && i < copies.count; i++) {
        code = print_json(&copies.at[i]);
    }
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    char name[2 * IDENTITY_NAME_SIZE];
    const bool is_list = argc == 0 || (argc == 1 && strcmp(argv[0], "list") == 0);
    const bool is_add = argc == 2 && strcmp(argv[0], "add") == 0;
    if (out != NULL && !is_add) {
        say("--out goes with copy add NAME");
        return EXIT_WRONG_USE;
    }
    if (argc == 2 && strcmp(argv[0], "pull") == 0) {
        return copy_pull(context, argv[1]);
    }
    if (!is_list && !is_add && (argc != 2 || strcmp(argv[0], "retire") != 0)) {
        say("copy add NAME, pull DIR, list or retire NAME? see 'zhurnalctl copy --help'");
        return EXIT_WRONG_USE;
    }
    (void)snprintf(name, sizeof name, COPY_PREFIX "%.64s", is_list ? "" : argv[1]);
    if (!is_list && (argv[1][0] == '\0' || argv[1][0] == '.' || !identity_name_is_valid(name))) {
        say("the name of a copy has 1 to %zu Latin letters, digits, '.', '_' or '-', and begins "
            "with no dot",
            IDENTITY_NAME_SIZE - sizeof COPY_PREFIX);
        return EXIT_WRONG_USE;
    }
    struct context own = *context;
    if (is_list && !own_node_take(&own)) {
        return EXIT_REFUSED;
    }
    int code = settings_round_open(&signed_round, &own, !is_list);
    if (code == EXIT_OK) {
        code = is_list ? list() : is_add ? add(name, argv[1]) : retire(name, argv[1]);
    }
    settings_round_close(&signed_round);
    return code;
}

static const struct option_row options[] = {
    {"out", .text = &out},
    {0},
};

const struct command copy_command = {
    .name = "copy",
    .summary = "keeps an off-site copy of the backups",
    .help = "zhurnalctl copy add NAME --tls DIR [--out DIR]\n"
            "    Creates a directory for a backup machine in another building, and prints the\n"
            "    next steps. The backup machine's certificate allows downloading encrypted\n"
            "    backups, and is valid as long as that of the certificate authority (CA). The\n"
            "    directory of --tls must contain ca.key. The default for --out is NAME.\n"
            "\n"
            "zhurnalctl copy pull DIR\n"
            "    Downloads the entries and homework files that DIR/backups does not have yet,\n"
            "    and verifies them. Deletes old backups if newer ones are intact and the\n"
            "    cluster still has the same journal entries. Reports to the nodes whether the\n"
            "    copying succeeded, and updates the node addresses in DIR/endpoints.\n"
            "    zhurnal-copy.timer runs \"copy pull\" twice a day.\n"
            "\n"
            "zhurnalctl copy list\n"
            "    Lists each off-site copy with its newest backup.\n"
            "\n"
            "zhurnalctl copy retire NAME --tls DIR\n"
            "    Permanently revokes the certificate of an off-site copy. DIR must contain\n"
            "    ca.key. \"check\" and \"erasures\" no longer track this copy, so wipe its disk\n"
            "    yourself.\n",
    .options = options,
    .operands_max = 2,
    .run = run,
};
