#include "portal/https_texts.h"

#include "base/file.h"
#include "portal/http/http.h"

#include <stdlib.h>
#include <string.h>

static char *read_pem(const char *path, struct error *err)
{
    enum { PEM_MAX = 64 << 10 };
    struct buffer file = {0};
    const bool is_read =
        file_read_part(path, 0, PEM_MAX - 1, &file, NULL) == STATUS_OK && file.size > 0;
    char *text = is_read ? strndup((const char *)buffer_bytes(&file).data, file.size) : NULL;
    buffer_wipe(&file);
    if (text == NULL) {
        (void)error_set(err, STATUS_INVALID, "cannot read %s", path);
    }
    return text;
}

void https_texts_release(struct https_texts *texts)
{
    if (texts->key != NULL) {
        explicit_bzero(texts->key, strlen(texts->key));
    }
    free(texts->certificate);
    free(texts->key);
}

int https_texts_read(
    const struct portal_config *config, struct https_texts *texts, struct error *err)
{
    *texts = (struct https_texts){0};
    if (config->https_key[0] == '\0') {
        return STATUS_OK;
    }
    texts->certificate = read_pem(config->https_certificate, err);
    texts->key = texts->certificate != NULL ? read_pem(config->https_key, err) : NULL;
    if (texts->key == NULL) {
        return STATUS_INVALID;
    }
    return http_takes_certificate(texts->certificate, texts->key)
        ? STATUS_OK
        : error_set(err, STATUS_INVALID, "%s and %s are not a certificate and its key in PEM",
              config->https_certificate, config->https_key);
}

int https_texts_try(const struct portal_config *config, struct error *err)
{
    struct https_texts texts;
    int status = https_texts_read(config, &texts, err);
    https_texts_release(&texts);
    return status;
}
