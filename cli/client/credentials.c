#include "cli/client/credentials.h"

#include "base/time_text.h"
#include "cli/common/say.h"
#include "rpc/cluster/signed_settings/settings.h"
#include "rpc/cluster/signed_settings/settings_file.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { NAME_SIZE = 256, NAMES_SIZE = 512, WARN_S = 30 * 24 * 60 * 60 };

static const char DEFAULT_NAME[] = "operator";

/* The certificates in a directory that have their key beside them. */
struct found {
    unsigned count;
    bool has_default;
    char one[NAME_SIZE];
    char all[NAMES_SIZE]; /* The names for a message, cut if there are many. */
};

/* Extracts "NAME" from "NAME.pem". Skips the CA's certificate, which is no caller's own. */
static bool name_of(const char *file, char name[NAME_SIZE])
{
    size_t size = strlen(file);
    if (size <= 4 || size - 4 >= NAME_SIZE || strcmp(file + size - 4, ".pem") != 0) {
        return false;
    }
    memcpy(name, file, size - 4);
    name[size - 4] = '\0';
    return strcmp(name, "ca") != 0;
}

static void add(struct found *found, const char *name)
{
    size_t used = strlen(found->all);
    snprintf(found->all + used, sizeof found->all - used, used > 0 ? ", %s" : "%s", name);
    snprintf(found->one, sizeof found->one, "%s", name);
    found->has_default = found->has_default || strcmp(name, DEFAULT_NAME) == 0;
    found->count++;
}

static bool list_certificates(const char *directory, struct found *found)
{
    char name[NAME_SIZE];
    char key[CLI_PATH_SIZE];
    struct dirent **entries;
    int count = scandir(directory, &entries, NULL, alphasort);
    if (count < 0) {
        say("%s cannot be read: %s", directory, strerrordesc_np(errno));
        return false;
    }
    for (int i = 0; i < count; i++) {
        if (name_of(entries[i]->d_name, name)) {
            snprintf(key, sizeof key, "%s/%s.key", directory, name);
            if (access(key, F_OK) == 0) {
                add(found, name);
            }
        }
        free(entries[i]);
    }
    free((void *)entries);
    return true;
}

/* Without --as the operator's certificate is used, or the only one that there is. */
static int choose(const char *directory, char name[NAME_SIZE])
{
    struct found found = {0};
    if (!list_certificates(directory, &found)) {
        return EXIT_REFUSED;
    }
    if (found.count == 0) {
        say("%s has no certificate with its key: zhurnalctl cert issues them", directory);
        return EXIT_REFUSED;
    }
    if (found.count > 1 && !found.has_default) {
        say("%s has the certificates %s: name one by --as NAME", directory, found.all);
        return EXIT_WRONG_USE;
    }
    snprintf(name, NAME_SIZE, "%s", found.has_default ? DEFAULT_NAME : found.one);
    return EXIT_OK;
}

/* Whether --tls names a directory made by setup that has the command's default certificate. */
static bool has_usual(const struct context *context)
{
    char path[CLI_PATH_SIZE];
    (void)snprintf(path, sizeof path, "%s/" ENDPOINTS_FILE, context->tls);
    if (context->usual == NULL || access(path, F_OK) != 0) {
        return false;
    }
    (void)snprintf(path, sizeof path, "%s/%s.pem", context->tls, context->usual);
    return access(path, F_OK) == 0;
}

/* Writes the path that was given, or else directory/name.suffix. */
static bool locate(char out[CLI_PATH_SIZE], const char *given, const char *directory,
    const char *name, const char *suffix)
{
    int size = given != NULL ? snprintf(out, CLI_PATH_SIZE, "%s", given)
                             : snprintf(out, CLI_PATH_SIZE, "%s/%s.%s", directory, name, suffix);
    return size > 0 && size < CLI_PATH_SIZE;
}

/* Warns here, because a node refuses an expired certificate but cannot say whose it is. */
static void warn_of_expiry(
    const char *path, const struct certificate *certificate, char warning[CREDENTIALS_WARNING_SIZE])
{
    char date[TIME_TEXT_SIZE];
    const time_t now = time(NULL);
    if (certificate->not_after_s - now > WARN_S) {
        return;
    }
    const time_t ends = (time_t)certificate->not_after_s;
    (void)snprintf(warning, CREDENTIALS_WARNING_SIZE,
        "your certificate %s %s on %s: issue a new one by zhurnalctl cert issue", path,
        ends > now ? "expires" : "expired", time_text_of_s(ends, TIME_AS_DAY, date));
    say("%s", warning);
}

/* Each signed item costs a signature check, so a command loads only the items that it needs. */
static bool is_needed(void *arg, const struct signed_setting *item)
{
    const struct certificate *own = arg;
    return item->kind == SIGNED_AUTHORITY ||
        (item->kind == SIGNED_VALUE &&
            strcmp(item->key, setting_table[SETTING_LANGUAGE].key) == 0) ||
        (item->kind == SIGNED_REVOCATION && item->certificate.identity.kind == IDENTITY_NODE) ||
        (item->kind == SIGNED_CERTIFICATE && item->certificate.not_after_s > own->not_after_s &&
            certificate_can_replace(&item->certificate, own));
}

/* Errors in the certificates themselves are reported later, when the certificates are loaded. */
static int load_signed_settings(
    const struct context *context, const struct tls_files *files, struct signed_settings **settings)
{
    char path[CLI_PATH_SIZE];
    struct certificate own;
    struct settings_loading loading = {.wants = is_needed, .arg = &own};
    struct error err;
    if ((context->settings == NULL && context->tls == NULL) ||
        certificate_describe(files->certificate, &own, NULL) != STATUS_OK ||
        signed_settings_create_for(settings, files->authority, NULL) != STATUS_OK) {
        return EXIT_OK;
    }
    (void)snprintf(
        path, sizeof path, "%s/" SIGNED_SETTINGS_FILE, context->tls != NULL ? context->tls : "");
    const char *file = context->settings != NULL ? context->settings : path;
    return signed_settings_load(*settings, file, &loading, &err) == STATUS_OK ? EXIT_OK
                                                                              : say_error(&err);
}

int credentials_load(const struct context *context, struct tls_context **tls,
    struct signed_settings **settings, char warning[CREDENTIALS_WARNING_SIZE])
{
    static char ca[CLI_PATH_SIZE], cert[CLI_PATH_SIZE], key[CLI_PATH_SIZE];
    char name[NAME_SIZE] = "";
    struct error err;
    bool own = context->cert != NULL && context->key != NULL;
    if (context->tls == NULL && (!own || context->ca == NULL)) {
        say("which client certificate? give --ca, --cert and --key, or --tls DIR and --as NAME; "
            "zhurnalctl cert issues certificates");
        return EXIT_WRONG_USE;
    }
    if (context->as != NULL) {
        snprintf(name, sizeof name, "%s", context->as);
    } else if (!own && has_usual(context)) {
        snprintf(name, sizeof name, "%s", context->usual);
    } else if (!own) {
        int code = choose(context->tls, name);
        if (code != EXIT_OK) {
            return code;
        }
    }
    if (!locate(ca, context->ca, context->tls, "ca", "pem") ||
        !locate(cert, context->cert, context->tls, name, "pem") ||
        !locate(key, context->key, context->tls, name, "key")) {
        say("the paths of the certificates are too long");
        return EXIT_WRONG_USE;
    }
    const struct tls_files files = {.authority = ca, .certificate = cert, .key = key};
    if (load_signed_settings(context, &files, settings) != EXIT_OK) {
        return EXIT_REFUSED;
    }
    struct settings_choice choice;
    int status = settings_tls_load(tls, TLS_CLIENT, &files, *settings, &choice, &err);
    settings_choice_deinit(&choice);
    if (status != STATUS_OK) {
        say("%s: name another certificate by --as NAME, or by --ca, --cert and --key; zhurnalctl "
            "cert issues them",
            err.text);
        return EXIT_REFUSED;
    }
    warn_of_expiry(cert, &choice.of_certificate, warning);
    return EXIT_OK;
}
