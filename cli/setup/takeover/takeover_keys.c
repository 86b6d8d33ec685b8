/* Fills the directory of a new CA. Everything is saved before the first machine changes, and each
 * step can be repeated. */
#include "base/directory.h"
#include "base/file.h"
#include "cli/common/set_aside.h"
#include "cli/setup/school/school.h"
#include "cli/setup/takeover/takeover.h"
#include "proto/codec/field_bytes.h"
#include "rpc/cluster/signed_settings/settings_file.h"

#include <inttypes.h>
#include <stdio.h>

#define FORMER_AUTHORITY       TAKEOVER_FORMER "/ca.pem"
#define FORMER_SIGNED_SETTINGS TAKEOVER_FORMER "/" SIGNED_SETTINGS_FILE

/* ---- what the former authority had signed ---- */

int takeover_read_former(struct takeover *t)
{
    char path[CLI_PATH_SIZE];
    struct error err;
    if (!district_has(t->district, FORMER_AUTHORITY)) {
        return EXIT_OK;
    }
    int status = signed_settings_create_for(
        &t->former, district_path(t->district, FORMER_AUTHORITY, path), &err);
    if (status == STATUS_OK) {
        status = signed_settings_load(
            t->former, district_path(t->district, FORMER_SIGNED_SETTINGS, path), NULL, &err);
    }
    return exit_code_of(status, &err);
}

int takeover_keep_former(struct takeover *t)
{
    char path[CLI_PATH_SIZE];
    struct error err;
    int status = directory_make_one(district_path(t->district, TAKEOVER_FORMER, path), &err);
    for (size_t i = 0; i < t->count && status == STATUS_OK; i++) {
        struct buffer pem = {0};
        if (t->holdings[i] != NULL && t->holdings[i]->former_authority.len > 0 &&
            !district_has(t->district, FORMER_AUTHORITY)) {
            status = certificate_to_pem(field_bytes(t->holdings[i]->former_authority), &pem, &err);
            status = status == STATUS_OK
                ? file_replace(district_path(t->district, FORMER_AUTHORITY, path),
                      buffer_bytes(&pem), FILE_PRIVATE, &err)
                : status;
        }
        buffer_deinit(&pem);
    }
    int code = status == STATUS_OK ? takeover_read_former(t) : say_error(&err);
    if (code != EXIT_OK || t->former == NULL) {
        return code;
    }
    /* Accept STATUS_FULL: a thief may have filled the former CA's settings, to block the new CA. */
    for (size_t i = 0; i < t->count && (status == STATUS_OK || status == STATUS_FULL); i++) {
        if (t->holdings[i] != NULL) {
            status = signed_settings_read_text(
                t->former, field_bytes(t->holdings[i]->orders), NULL, &err);
        }
    }
    if (status == STATUS_OK || status == STATUS_FULL) {
        status = signed_settings_save(
            t->former, district_path(t->district, FORMER_SIGNED_SETTINGS, path), &err);
    }
    return exit_code_of(status, &err);
}

/* ---- the schools ---- */

static bool is_named_portal(const struct takeover *t, const char *name)
{
    for (size_t i = 0; i < t->count; i++) {
        if (t->holdings[i] != NULL && t->holdings[i]->portal != NULL &&
            strcmp(t->machines[i].offer->portal, name) == 0) {
            return true;
        }
    }
    return false;
}

/* Returns the lowest school above `after` that the former directory had added, or that these
 * portals have served. Returns 0 if there is none. */
static uint64_t next_school(const struct takeover *t, uint64_t after)
{
    uint64_t next = 0;
    for (size_t i = 0; t->former != NULL && i < signed_settings_count(t->former); i++) {
        const struct identity *identity = &signed_settings_at(t->former, i)->certificate.identity;
        const bool counts = identity->kind == IDENTITY_FRONTEND &&
            (district_is_own_name(identity->name) || is_named_portal(t, identity->name));
        for (size_t k = 0; counts && k < identity->school_count; k++) {
            const uint64_t school = identity->schools[k];
            next = school > after && (next == 0 || school < next) ? school : next;
        }
    }
    return next;
}

/* Makes a front-end certificate for each school: pairing gives a portal only such schools. */
static int add_schools(const struct takeover *t)
{
    int code = EXIT_OK;
    for (uint64_t id = next_school(t, 0); id != 0 && code == EXIT_OK; id = next_school(t, id)) {
        code = school_make_caller(t->district, id);
    }
    return code;
}

/* ---- the keys of the portals ---- */

/* Stores a portal's key that machine `from` has sent. School 0: the district's portal.key. */
static int take_key(const struct takeover *t, size_t from, uint64_t school, const uint8_t *key)
{
    char older[DISTRICT_FILE_NAME_SIZE];
    char path[CLI_PATH_SIZE];
    uint8_t known[KEYS_KEY_SIZE];
    struct error err;
    const char *name = school != 0 ? district_older_key(school, older) : "portal.key";
    const bool has_file = district_has(t->district, name);
    bool is_known = false;
    if (has_file || district_has(t->district, "portal.key")) {
        if (district_vault_key(t->district, school, known) != EXIT_OK) {
            return EXIT_REFUSED;
        }
        is_known = memcmp(known, key, sizeof known) == 0;
        explicit_bzero(known, sizeof known);
    }
    (void)district_path(t->district, name, path);
    if (!is_known && has_file) {
        say("the portal on %s has another key than %s, which is from another machine or was copied "
            "there. Move the wrong one of the two away, and repeat this command",
            t->machines[from].name, path);
        return EXIT_REFUSED;
    }
    char line[2 * KEYS_KEY_SIZE + 1];
    (void)hex_encode(key, KEYS_KEY_SIZE, line);
    line[sizeof line - 1] = '\n';
    int status =
        is_known ? STATUS_OK : file_replace(path, bytes_of(line, sizeof line), FILE_PRIVATE, &err);
    explicit_bzero(line, sizeof line);
    return exit_code_of(status, &err);
}

static int take_portal_keys(const struct takeover *t, bool is_of_schools)
{
    int code = EXIT_OK;
    for (size_t i = 0; i < t->count && code == EXIT_OK; i++) {
        const Zhurnal__Pairing__V1__Holdings *holdings = t->holdings[i];
        const Zhurnal__Pairing__V1__PortalAssignment *portal =
            holdings != NULL ? holdings->portal : NULL;
        if (portal != NULL && portal->key.len > 0 && (holdings->school != 0) == is_of_schools) {
            code = take_key(t, i, holdings->school, portal->key.data);
        }
        for (size_t k = 0;
             portal != NULL && is_of_schools && k < portal->n_school_keys && code == EXIT_OK; k++) {
            code = take_key(t, i, portal->school_keys[k]->school, portal->school_keys[k]->key.data);
        }
    }
    return code;
}

static int check_portal_keys(const struct takeover *t)
{
    char name[DISTRICT_FILE_NAME_SIZE];
    for (uint64_t id = next_school(t, 0); id != 0; id = next_school(t, id)) {
        if (!district_has(t->district, "portal.key") &&
            !district_has(t->district, district_older_key(id, name))) {
            say("no machine has sent back the key of the passwords of school %" PRIu64
                ". Name a machine with its portal too, or copy portal.key into %s. If that key is "
                "gone, give --new-portal-key: then everybody needs a new code",
                id, t->district->context.tls);
            return EXIT_REFUSED;
        }
    }
    return EXIT_OK;
}

static int drop_portal_keys(const struct takeover *t)
{
    char name[DISTRICT_FILE_NAME_SIZE];
    struct error err;
    int status = set_aside(t->district->context.tls, "portal.key", &err);
    for (uint64_t id = next_school(t, 0); id != 0 && status == STATUS_OK; id = next_school(t, id)) {
        status = set_aside(t->district->context.tls, district_older_key(id, name), &err);
    }
    return exit_code_of(status, &err);
}

/* ---- the key for checkpoints ---- */

/* The directory's own keys stay last in the file, because the newest key must be last. */
static int take_log_keys(const struct takeover *t, bool makes_key)
{
    const char *dir = t->district->context.tls;
    const uint8_t *cluster = t->authority.identity.cluster;
    struct note_keys own = {0};
    struct note_keys all = {0};
    struct error err;
    int status = log_key_read_public(dir, &own, &err);
    status = status == STATUS_NOT_FOUND ? STATUS_OK : status;
    for (size_t i = 0; i < t->count; i++) {
        const size_t count = t->holdings[i] != NULL ? t->holdings[i]->n_log_public_keys : 0;
        for (size_t k = 0; k < count && status == STATUS_OK; k++) {
            const char *text = t->holdings[i]->log_public_keys[k];
            struct note_key key;
            status = note_key_parse(bytes_of_text(text), &key, &err);
            if (status == STATUS_OK && log_key_place(&own, &key) == own.count) {
                status = log_key_list(&all, &key, cluster, &err);
            }
        }
    }
    for (size_t k = 0; k < own.count && status == STATUS_OK; k++) {
        status = log_key_list(&all, &own.keys[k], cluster, &err);
    }
    if (status == STATUS_OK && all.count > own.count) {
        status = log_key_save_public(dir, &all, &err);
    }
    if (status == STATUS_OK && all.count == 0) {
        say("no machine has log.pub. To keep old proofs valid, put the lines of any copy of that "
            "file at the top of %s/log.pub later, and run zhurnalctl cert log-key",
            dir);
    }
    return exit_code_of(
        status == STATUS_OK && makes_key ? log_key_create(dir, cluster, &err) : status, &err);
}

/* ---- the signed settings ---- */

static int sign_takeovers(const struct takeover *t)
{
    struct district_settings *settings = &t->district->settings;
    const struct signed_setting *before = signed_settings_takeover(settings->settings);
    const struct settings_signer *signer = district_settings_signer(settings, "zhurnalctl setup");
    Zhurnal__V1__Takeover takeover = ZHURNAL__V1__TAKEOVER__INIT;
    struct certificate former;
    struct error err;
    takeover.stolen = before != NULL ? before->is_stolen : t->is_stolen;
    takeover.new_portal_key = before != NULL ? before->has_new_portal_key : t->has_new_portal_key;
    int status = STATUS_OK;
    for (size_t i = 0; i < t->count && status == STATUS_OK; i++) {
        if (t->holdings[i] != NULL && t->holdings[i]->former_authority.len > 0) {
            status =
                certificate_parse_der(field_bytes(t->holdings[i]->former_authority), &former, &err);
            takeover.former_key_sha256 =
                (ProtobufCBinaryData){.data = former.key_sha256, .len = SHA256_SIZE};
            status =
                status == STATUS_OK ? signed_settings_take_over(signer, &takeover, &err) : status;
        }
    }
    takeover.former_key_sha256 = (ProtobufCBinaryData){0};
    return exit_code_of(
        status == STATUS_OK ? signed_settings_take_over(signer, &takeover, &err) : status, &err);
}

/* Makes a new key for backups. The former backup.key, copied here for a restore, is set aside. */
static int name_recipient(const struct takeover *t)
{
    struct error err;
    if (signed_settings_recipient(t->district->settings.settings) != NULL) {
        return EXIT_OK;
    }
    if (district_has(t->district, "backup.key")) {
        say("the backups get a new key. The one that was in %s is kept there as backup.key.old*",
            t->district->context.tls);
    }
    return set_aside(t->district->context.tls, "backup.key", &err) == STATUS_OK
        ? district_encrypt(t->district, true)
        : say_error(&err);
}

int takeover_fill_directory(struct takeover *t)
{
    struct district_directory *district = t->district;
    const struct signed_setting *before = signed_settings_takeover(district->settings.settings);
    char path[CLI_PATH_SIZE];
    struct error err;
    int code = EXIT_OK;
    if (!(before != NULL ? before->has_new_portal_key : t->has_new_portal_key)) {
        /* The key of a school needs a file only if it is not derived from the district's. */
        code = take_portal_keys(t, false);
        code = code == EXIT_OK ? take_portal_keys(t, true) : code;
        code = code == EXIT_OK ? check_portal_keys(t) : code;
    } else if (before == NULL) {
        code = drop_portal_keys(t);
    }
    code = code == EXIT_OK ? take_log_keys(t, before == NULL) : code;
    code = code == EXIT_OK ? name_recipient(t) : code;
    code = code == EXIT_OK ? sign_takeovers(t) : code;
    code = code == EXIT_OK ? district_save(district) : code;
    if (code == EXIT_OK) {
        code =
            exit_code_of(file_remove(district_path(district, FINGERPRINT_FILE, path), &err), &err);
    }
    code = code == EXIT_OK ? district_complete(district) : code;
    code = code == EXIT_OK ? add_schools(t) : code;
    return code == EXIT_OK ? district_save(district) : code;
}
