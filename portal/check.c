/* Empty paths are skipped: the configuration's parser has reported their missing or bad keys. */
#include "portal/check.h"

#include "portal/common/contacts.h"
#include "portal/common/trust.h"
#include "portal/https_texts.h"
#include "proto/credentials/keys.h"
#include "rpc/certs/certificate.h"
#include "rpc/tls/tls.h"

#include <errno.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

static bool can_read(
    struct config_file *file, const char *section, const char *name, const char *path)
{
    return path[0] != '\0' && config_check_readable(file, config_line(file, section, name), path);
}

/* Checks the certificate that would be used. The signed settings may have a better one. */
static void check_with_signed_settings(
    const struct portal_config *config, struct config_file *file, int line)
{
    struct error err;
    struct certificate chosen;
    struct trust *trust;
    struct contacts *contacts = contacts_create();
    if (trust_open(&trust, config, &err) != STATUS_OK || contacts == NULL ||
        trust_set_contacts(trust, config->school, &(struct node_addresses){0}, contacts, &chosen,
            &err) != STATUS_OK) {
        config_fault(file, config_line(file, "cluster", "orders"), "%s",
            contacts != NULL ? err.text : "out of memory");
    } else if (config->school != 0 && !identity_serves(&chosen.identity, config->school)) {
        config_fault(file, line,
            "%s is not the certificate of a front end of school %" PRIu64
            ": correct school under [portal], or issue one by zhurnalctl cert issue --frontend",
            config->certificate, config->school);
    } else if (chosen.identity.kind != IDENTITY_FRONTEND) {
        config_fault(file, line,
            "%s is not the certificate of a front end: issue one by zhurnalctl portal add",
            config->certificate);
    } else if (signed_settings_revoked(trust_settings(trust), &chosen.identity)) {
        config_fault(file, line, "%s is revoked: add the portal again by zhurnalctl portal add",
            config->certificate);
    } else {
        config_check_expiry(file, line, config->certificate, chosen.not_after_s);
    }
    contacts_destroy(contacts);
    trust_close(trust);
}

/* The directory must be writable: the portal replaces the file, and keeps others beside it. */
static void check_signed_settings_place(
    const struct portal_config *config, struct config_file *file)
{
    char directory[CONFIG_TEXT_SIZE];
    char *slash = strrchr(memcpy(directory, config->settings, sizeof directory), '/');
    if (slash != NULL) {
        slash[slash == directory] = '\0';
    }
    if (config->settings[0] != '\0') {
        config_check_directory(
            file, config_line(file, "cluster", "orders"), slash != NULL ? directory : ".");
    }
}

static void check_cluster(const struct portal_config *config, struct config_file *file)
{
    const struct tls_files files = {.authority = config->authority,
        .certificate = config->certificate,
        .key = config->certificate_key};
    bool can_load = can_read(file, "cluster", "authority", files.authority);
    can_load &= can_read(file, "cluster", "certificate", files.certificate);
    can_load &= can_read(file, "cluster", "key", files.key);
    if (!can_load) {
        return;
    }
    struct error err;
    struct certificate certificate;
    struct tls_context *context;
    int line = config_line(file, "cluster", "certificate");
    if (tls_context_load(&context, TLS_CLIENT, &files, &err) != STATUS_OK ||
        certificate_describe(files.certificate, &certificate, &err) != STATUS_OK) {
        bool is_key = strstr(err.text, TLS_WRONG_KEY) != NULL;
        config_fault(file, is_key ? config_line(file, "cluster", "key") : line, "%s", err.text);
    } else {
        check_with_signed_settings(config, file, line);
    }
    tls_context_destroy(context);
}

static void check_https(const struct portal_config *config, struct config_file *file)
{
    struct error err;
    bool can_load = can_read(file, "https", "certificate", config->https_certificate);
    can_load &= can_read(file, "https", "key", config->https_key);
    if (can_load && https_texts_try(config, &err) != STATUS_OK) {
        config_fault(file, config_line(file, "https", "certificate"), "%s", err.text);
    }
}

/* No host has a name that ends in .example (RFC 2606). */
static void check_example(struct config_file *file, const char *name, const char *value)
{
    static const char ending[] = ".example";
    const char *at = strstr(value, ending);
    if (at != NULL && strcspn(at + strlen(ending), ":/") == 0) {
        config_warn(file, config_line(file, "notices", name),
            "the address in %s is only an example: write your own, or remove the line", name);
    }
}

void portal_check(const struct portal_config *config, struct config_file *file)
{
    struct error err;
    struct keys keys;
    tls_library_init();
    if (config->key[0] != '\0' && keys_open(&keys, config->key, &err) != STATUS_OK) {
        config_fault(file, config_line(file, "portal", "key"), "%s", err.text);
    }
    if (config->web[0] != '\0' && access(config->web, R_OK | X_OK) != 0) {
        config_fault(file, config_line(file, "portal", "web"), "cannot read the directory %s: %s",
            config->web, strerrordesc_np(errno));
    }
    for (unsigned i = 0; i < config->school_key_count; i++) {
        if (keys_open(&keys, config->school_keys[i].path, &err) != STATUS_OK) {
            config_fault(
                file, 0, "[school %" PRIu64 "]: %s", config->school_keys[i].school, err.text);
        }
    }
    check_cluster(config, file);
    check_signed_settings_place(config, file);
    check_https(config, file);
    check_example(file, "smtp", config->smtp);
    check_example(file, "sender", config->sender);
    check_example(file, "sms", config->sms);
    check_example(file, "app", config->app);
    check_example(file, "app_hint", config->of_app.hint);
    check_example(file, "push", config->push);
    (void)can_read(file, "notices", "netrc", config->netrc);
    if (config->spool[0] != '\0') {
        config_check_directory(file, config_line(file, "notices", "spool"), config->spool);
    }
}
