#include "rpc/cluster/signed_settings/settings_tls.h"

#include "rpc/certs/pem_file.h"

#include <time.h>

/* Appends the longer-lasting certificate to out, if there is one, and describes the chosen one. */
static int choose(const struct signed_settings *settings, struct bytes given, int64_t now_s,
    struct certificate *chosen, struct buffer *out)
{
    const struct signed_setting *longer = NULL;
    /* tls_context_create() says what is wrong with a certificate that cannot be read. */
    if (certificate_parse(given, chosen, NULL) == STATUS_OK && settings != NULL) {
        longer = signed_settings_longest(settings, chosen, now_s);
    }
    if (longer == NULL) {
        return STATUS_OK;
    }
    *chosen = longer->certificate;
    return certificate_to_pem(signed_setting_der(longer), out, NULL);
}

int signed_settings_choose(const struct signed_settings *settings,
    const struct tls_credentials *given, int64_t now_s, struct settings_choice *choice,
    struct error *err)
{
    *choice = (struct settings_choice){0};
    int status =
        choose(settings, given->authority, now_s, &choice->of_authority, &choice->authority);
    /* Append the given ca.pem after the longer-lasting certificate: it may hold more CAs. */
    if (status == STATUS_OK) {
        status = buffer_append(&choice->authority, given->authority.data, given->authority.size);
    }
    if (status == STATUS_OK) {
        status = choose(
            settings, given->certificate, now_s, &choice->of_certificate, &choice->certificate);
    }
    if (status == STATUS_OK && choice->certificate.size == 0) {
        status =
            buffer_append(&choice->certificate, given->certificate.data, given->certificate.size);
    }
    return status == STATUS_OK ? status : error_set(err, status, "certificates: out of memory");
}

void settings_choice_deinit(struct settings_choice *choice)
{
    buffer_deinit(&choice->authority);
    buffer_deinit(&choice->certificate);
}

bool signed_settings_have_longer(
    const struct signed_settings *settings, const struct settings_choice *choice, int64_t now_s)
{
    return signed_settings_longest(settings, &choice->of_certificate, now_s) != NULL ||
        signed_settings_longest(settings, &choice->of_authority, now_s) != NULL;
}

int settings_tls_load(struct tls_context **context, enum tls_role role,
    const struct tls_files *files, const struct signed_settings *settings,
    struct settings_choice *choice, struct error *err)
{
    struct buffer authority = {0};
    struct buffer certificate = {0};
    *context = NULL;
    *choice = (struct settings_choice){0};
    int status = pem_file_read(files->authority, &authority, err);
    if (status == STATUS_OK) {
        status = pem_file_read(files->certificate, &certificate, err);
    }
    if (status == STATUS_OK) {
        const struct tls_credentials given = {
            .authority = buffer_bytes(&authority), .certificate = buffer_bytes(&certificate)};
        status = signed_settings_choose(settings, &given, (int64_t)time(NULL), choice, err);
    }
    if (status == STATUS_OK) {
        status = tls_context_load_key(context, role, files, buffer_bytes(&choice->authority),
            buffer_bytes(&choice->certificate), err);
    }
    buffer_deinit(&authority);
    buffer_deinit(&certificate);
    return status;
}
