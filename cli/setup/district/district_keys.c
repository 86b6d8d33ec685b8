/* The keys and certificates of the district's directory. Each file is written atomically, and a key
 * before its certificate, so an interrupted command can be repeated. */
#include "base/directory.h"
#include "base/file.h"
#include "cli/common/fingerprint.h"
#include "cli/setup/district/district.h"
#include "proto/codec/field_bytes.h"
#include "rpc/certs/key_pair.h"
#include "rpc/certs/log_key.h"
#include "rpc/certs/pem_file.h"
#include "storage/backup_cipher.h"

#include <inttypes.h>
#include <stdio.h>
#include <time.h>
#include <unistd.h>

int exit_code_of(int status, const struct error *err)
{
    return status == STATUS_OK ? EXIT_OK : say_error(err);
}

/* ---- the authority ---- */

static int make_authority(struct district_directory *district, struct error *err)
{
    char path[CLI_PATH_SIZE];
    uint8_t cluster[UUID_SIZE];
    struct authority *authority;
    random_bytes(cluster, sizeof cluster);
    /* There is no ca.pem, so a leftover ca.key has never signed anything. */
    (void)unlink(district_path(district, "ca.key", path));
    int status = authority_create(&authority, cluster, (int64_t)time(NULL), err);
    if (status == STATUS_OK) {
        status = authority_save(authority, district->context.tls, err);
    }
    authority_destroy(authority);
    return status;
}

int district_make(struct district_directory *district)
{
    struct error err;
    const struct context context = district->context;
    if (district->settings.settings != NULL) {
        return EXIT_OK;
    }
    bool is_begun = district->inventory.may_found && district->inventory.machine_count == 0;
    if (!is_begun && (district->has_inventory || district_has(district, "ca.key"))) {
        say("%s has lost its file ca.pem: copy it back, from any node or from a copy of the "
            "directory",
            context.tls);
        return EXIT_REFUSED;
    }
    district->inventory.may_found = true;
    int code = exit_code_of(directory_make_one(context.tls, &err), &err);
    if (code == EXIT_OK) {
        code = district_save(district);
    }
    if (code == EXIT_OK) {
        code = exit_code_of(make_authority(district, &err), &err);
    }
    if (code != EXIT_OK) {
        return code;
    }
    district_leave(district);
    return district_enter(district, &context, false);
}

/* ---- certificates ---- */

static int sign(struct district_directory *district, const struct certificate_request *request,
    struct bytes public_key, struct buffer *pem, struct error *err)
{
    struct certificate_request lasting = *request;
    lasting.days = AUTHORITY_DAYS;
    int status = authority_certify(
        district->settings.authority, &lasting, public_key, (int64_t)time(NULL), pem, err);
    return status == STATUS_OK
        ? signed_settings_add_pem(district->settings.settings, buffer_bytes(pem), err)
        : status;
}

int district_certify(struct district_directory *district, const struct certificate_request *request,
    struct bytes public_key, struct buffer *der)
{
    struct buffer pem = {0};
    struct error err;
    int status = sign(district, request, public_key, &pem, &err);
    if (status == STATUS_OK && der != NULL) {
        status = certificate_to_der(buffer_bytes(&pem), der, &err);
    }
    buffer_deinit(&pem);
    return exit_code_of(status, &err);
}

int district_certify_portal(
    struct district_directory *district, const char *name, struct bytes public_key, uint64_t school)
{
    const struct certificate_request request = {
        .kind = IDENTITY_FRONTEND, .name = name, .schools = &school, .school_count = 1};
    return district_certify(district, &request, public_key, NULL);
}

static int put(const struct district_directory *district, const char *name, const char *ending,
    const struct buffer *contents, struct error *err)
{
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/%s.%s", district->context.tls, name, ending);
    return file_replace_if_changed(path, buffer_bytes(contents), FILE_PRIVATE, err);
}

/* Makes a caller's key and certificate. If its name is revoked, it gets district-2, and so on. */
static int issue_caller(struct district_directory *district, const char *file,
    enum identity_kind kind, uint64_t school, struct error *err)
{
    char name[IDENTITY_NAME_SIZE] = DISTRICT_NAME;
    const struct certificate_request request = {
        .kind = kind, .name = name, .schools = &school, .school_count = school != 0 ? 1 : 0};
    struct key_pair pair;
    struct buffer pem = {0};
    for (unsigned next = 2;
         signed_settings_revocation(district->settings.settings, kind, name) != NULL; next++) {
        (void)snprintf(name, sizeof name, DISTRICT_NAME "-%u", next);
    }
    int status = key_pair_make(&pair, err);
    if (status == STATUS_OK) {
        status = sign(district, &request, buffer_bytes(&pair.public_key), &pem, err);
    }
    status = status == STATUS_OK ? put(district, file, "key", &pair.key, err) : status;
    status = status == STATUS_OK ? put(district, file, "pem", &pem, err) : status;
    key_pair_deinit(&pair);
    buffer_deinit(&pem);
    return status;
}

int district_make_caller(
    struct district_directory *district, const char *name, enum identity_kind kind, uint64_t school)
{
    char path[CLI_PATH_SIZE];
    struct certificate own;
    struct buffer pem = {0};
    struct error err;
    (void)snprintf(path, sizeof path, "%s/%s.pem", district->context.tls, name);
    int status = pem_file_read(path, &pem, &err);
    status = status == STATUS_OK ? certificate_parse(buffer_bytes(&pem), &own, &err) : status;
    if (status == STATUS_OK &&
        !signed_settings_revoked(district->settings.settings, &own.identity)) {
        status = signed_settings_add_pem(district->settings.settings, buffer_bytes(&pem), &err);
    } else if (status == STATUS_OK || status == STATUS_NOT_FOUND) {
        status = issue_caller(district, name, kind, school, &err);
    }
    buffer_deinit(&pem);
    return exit_code_of(status == STATUS_OK ? status : error_wrap(&err, status, "%s", path), &err);
}

uint64_t district_next_school(const struct district_directory *district, uint64_t after)
{
    uint64_t next = 0;
    for (size_t i = 0; i < signed_settings_count(district->settings.settings); i++) {
        const struct signed_setting *item = signed_settings_at(district->settings.settings, i);
        const struct identity *identity = &item->certificate.identity;
        if (item->kind == SIGNED_CERTIFICATE && identity->school_count == 1 &&
            district_is_own_name(identity->name) && identity->schools[0] > after &&
            (next == 0 || identity->schools[0] < next)) {
            next = identity->schools[0];
        }
    }
    return next;
}

bool district_has_school(const struct district_directory *district, uint64_t school)
{
    return district_next_school(district, school - 1) == school;
}

static bool is_item(ProtobufCBinaryData id, const struct signed_setting *item)
{
    return bytes_equal(field_bytes(id), bytes_of(item->id, SIGNED_SETTING_ID_SIZE));
}

struct cert_use cert_use_of(
    const struct settings_round *round, const struct signed_setting *certificate)
{
    struct cert_use use = {0};
    for (unsigned i = 0; i < ENDPOINTS_MAX; i++) {
        const Zhurnal__V1__StatusResponse *status = round->status[i];
        if (status == NULL || status->look_only) {
            continue;
        }
        use.is_shown = use.is_shown || is_item(status->certificate_order, certificate);
        for (size_t j = 0; j < status->n_callers; j++) {
            const Zhurnal__V1__CallerStatus *caller = status->callers[j];
            if (is_item(caller->order, certificate)) {
                use.is_shown = use.is_shown || caller->connected;
                use.is_reported = use.is_reported || caller->portal != NULL;
                use.last_ms = caller->last_ms > use.last_ms ? caller->last_ms : use.last_ms;
            }
        }
    }
    return use;
}

/* ---- other keys ---- */

/* Both backup.key and portal.key are 32 random bytes, in hexadecimal digits. */
static int make_secret(const struct district_directory *district, const char *name)
{
    char path[CLI_PATH_SIZE];
    uint8_t key[KEYS_KEY_SIZE];
    char line[2 * KEYS_KEY_SIZE + 1];
    struct error err;
    static_assert((int)KEYS_KEY_SIZE == (int)BACKUP_CIPHER_KEY_SIZE, "the files have one form");
    random_bytes(key, sizeof key);
    (void)hex_encode(key, sizeof key, line);
    line[sizeof line - 1] = '\n';
    int status = file_replace_if_changed(
        district_path(district, name, path), bytes_of(line, sizeof line), FILE_PRIVATE, &err);
    sodium_memzero(key, sizeof key);
    sodium_memzero(line, sizeof line);
    return exit_code_of(status, &err);
}

/* No node has this key before the cluster is created, so any remains of an interrupted setup are
 * removed. A running cluster gets its key by `cert log-key`, which asks the nodes first. */
static int make_log_key(const struct district_directory *district)
{
    struct error err;
    if (!district->inventory.may_found || district_has(district, LOG_KEY_FILE)) {
        return EXIT_OK;
    }
    log_key_remove(district->context.tls);
    return exit_code_of(log_key_create(district->context.tls,
                            authority_cluster(district->settings.authority), &err),
        &err);
}

int district_complete(struct district_directory *district)
{
    static const enum identity_kind kinds[] = {
        IDENTITY_OPERATOR, IDENTITY_FOUNDER, IDENTITY_AUDITOR};
    int code = EXIT_OK;
    if (district_has(district, FINGERPRINT_FILE)) {
        say("%s is a new CA, and has no machines yet: run zhurnalctl setup first",
            district->context.tls);
        return EXIT_REFUSED;
    }
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds && code == EXIT_OK; i++) {
        code = district_make_caller(district, identity_kind_text(kinds[i]), kinds[i], 0);
    }
    /* A lost portal.key is not replaced if there are schools: all passwords would become wrong. */
    if (code == EXIT_OK && !district_has(district, "portal.key") &&
        district_next_school(district, 0) == 0) {
        code = make_secret(district, "portal.key");
    }
    code = code == EXIT_OK ? make_log_key(district) : code;
    return code == EXIT_OK ? district_save(district) : code;
}

static int read_recipient(const struct district_directory *district,
    uint8_t public_key[BACKUP_CIPHER_KEY_SIZE], struct error *err)
{
    char path[CLI_PATH_SIZE];
    uint8_t private_key[BACKUP_CIPHER_KEY_SIZE];
    int status =
        backup_cipher_key_read(district_path(district, "backup.key", path), private_key, err);
    if (status == STATUS_OK) {
        (void)crypto_scalarmult_base(public_key, private_key);
    }
    sodium_memzero(private_key, sizeof private_key);
    return status;
}

bool district_opens_backups(const struct district_directory *district, struct bytes recipient)
{
    uint8_t own[BACKUP_CIPHER_KEY_SIZE];
    return read_recipient(district, own, NULL) == STATUS_OK &&
        (recipient.size == 0 || bytes_equal(recipient, bytes_of(own, sizeof own)));
}

int district_encrypt(struct district_directory *district, bool may_create)
{
    uint8_t public_key[BACKUP_CIPHER_KEY_SIZE];
    struct error err;
    bool has_key = district_has(district, "backup.key");
    if (signed_settings_recipient(district->settings.settings) != NULL ||
        (!has_key && !may_create)) {
        return EXIT_OK;
    }
    if (!has_key && make_secret(district, "backup.key") != EXIT_OK) {
        return EXIT_REFUSED;
    }
    int status = read_recipient(district, public_key, &err);
    if (status == STATUS_OK) {
        status = signed_settings_set_recipient(
            district_settings_signer(&district->settings, "zhurnalctl setup"), public_key, &err);
    }
    return exit_code_of(status, &err);
}

const char *district_older_key(uint64_t school, char name[DISTRICT_FILE_NAME_SIZE])
{
    (void)snprintf(name, DISTRICT_FILE_NAME_SIZE, "portal-%" PRIu64 ".key", school);
    return name;
}

int district_vault_key(
    const struct district_directory *district, uint64_t school, uint8_t key[KEYS_KEY_SIZE])
{
    char name[DISTRICT_FILE_NAME_SIZE];
    char path[CLI_PATH_SIZE];
    uint8_t read[KEYS_KEY_SIZE];
    struct error err;
    bool is_older = school != 0 && district_has(district, district_older_key(school, name));
    if (!is_older && !district_has(district, "portal.key")) {
        say("%s has lost its file portal.key: copy it back, from a copy of the directory or from "
            "/etc/zhurnal/portal on a portal for all schools",
            district->context.tls);
        return EXIT_REFUSED;
    }
    say_if_key_is_open(district_path(district, is_older ? name : "portal.key", path));
    int status = keys_read_any_mode(path, read, &err);
    if (status == STATUS_OK && school != 0 && !is_older) {
        keys_of_school(read, school, key);
    } else if (status == STATUS_OK) {
        memcpy(key, read, sizeof read);
    }
    sodium_memzero(read, sizeof read);
    return exit_code_of(status, &err);
}
