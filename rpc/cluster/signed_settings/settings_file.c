#include "rpc/cluster/signed_settings/settings_file.h"

#include "base/base64.h"
#include "base/directory.h"
#include "base/file.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    SIGNED_SETTING_LINE_MAX = BASE64_SIZE(SIGNED_SETTING_ENCODED_MAX),
    FILE_MAX = 128 << 20, /* A full set of the largest items is smaller than this. */
    REMARK_SIZE = 128,
};

static const char HEAD[] =
    "# The orders of a zhurnal cluster: see zhurnalctl cert list. Do not edit.\n";
/* Older versions treat this line as a comment. */
static const char LINEAGE[] = "# lineage: ";

/* Reads the comment line that lists the epochs and members. Skips other comments, and a damaged
 * list, which the next exchange with a node brings back. */
static int read_remark(struct signed_settings *settings, struct bytes line)
{
    const size_t skipped = sizeof LINEAGE - 1;
    uint8_t encoded[SIGNED_SETTING_LINE_MAX];
    size_t size;
    if (settings == NULL || signed_settings_lineage(settings) != NULL || line.size <= skipped ||
        line.size > SIGNED_SETTING_LINE_MAX || memcmp(line.data, LINEAGE, skipped) != 0 ||
        !base64_decode(bytes_of(line.data + skipped, line.size - skipped), encoded, &size)) {
        return STATUS_OK;
    }
    Zhurnal__V1__Lineage *lineage = zhurnal__v1__lineage__unpack(NULL, size, encoded);
    int status = lineage != NULL ? signed_settings_set_lineage(settings, lineage) : STATUS_OK;
    zhurnal__v1__lineage__free_unpacked(lineage, NULL);
    return status;
}

/* Returns STATUS_INVALID for a bad line. */
static int read_line(struct signed_settings *settings, struct bytes line,
    const struct settings_loading *loading, struct error *err)
{
    uint8_t encoded[SIGNED_SETTING_LINE_MAX];
    size_t size;
    struct signed_setting *item;
    /* The file may have passed through Windows, or through a mail. */
    while (line.size > 0 && (line.data[line.size - 1] == '\r' || line.data[line.size - 1] == ' ')) {
        line.size--;
    }
    if (line.size == 0 || line.data[0] == '#') {
        return read_remark(settings, line) == STATUS_OK
            ? STATUS_OK
            : error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
    }
    if (line.size > SIGNED_SETTING_LINE_MAX || !base64_decode(line, encoded, &size)) {
        return STATUS_INVALID;
    }
    int status = signed_setting_decode(&item, bytes_of(encoded, size), err);
    if (item == NULL) {
        return status;
    }
    if (loading->wants != NULL && !loading->wants(loading->arg, item)) {
        free(item);
        return STATUS_OK;
    }
    return signed_settings_take(settings, item, err);
}

int signed_settings_read_text(struct signed_settings *settings, struct bytes text,
    struct settings_loading *loading, struct error *err)
{
    struct settings_loading plain = {0};
    loading = loading != NULL ? loading : &plain;
    loading->bad_lines = 0;
    int full = STATUS_OK;
    while (text.size > 0) {
        const uint8_t *end = memchr(text.data, '\n', text.size);
        size_t size = end != NULL ? (size_t)(end - text.data) : text.size;
        struct error why;
        int status = read_line(settings, bytes_of(text.data, size), loading, &why);
        if (status == STATUS_INVALID) {
            loading->bad_lines++;
        } else if (status == STATUS_FULL) {
            /* Keep reading: a revocation may follow after too many certificates. */
            full = error_set(err, status, "%s", why.text);
        } else if (status != STATUS_OK) {
            return error_set(err, status, "%s", why.text);
        }
        size += end != NULL;
        text = bytes_of(text.data + size, text.size - size);
    }
    return full;
}

int signed_settings_load(struct signed_settings *settings, const char *path,
    struct settings_loading *loading, struct error *err)
{
    struct buffer text = {0};
    struct error why; /* Not err itself, because a missing file is no error. */
    int status = file_read(path, FILE_MAX, &text, &why);
    status = status == STATUS_OK || status == STATUS_NOT_FOUND
        ? signed_settings_read_text(settings, buffer_bytes(&text), loading, err)
        : error_set(err, status, "%s", why.text);
    buffer_deinit(&text);
    return status;
}

/* Appends a comment line for people. No program reads it. */
static int append_remark(const struct signed_setting *item, struct buffer *out)
{
    static const char *const WORDS[] = {[SIGNED_CERTIFICATE] = "certificate",
        [SIGNED_AUTHORITY] = "authority",
        [SIGNED_REVOCATION] = "revoked",
        [SIGNED_RECIPIENT] = "recipient of backups",
        [SIGNED_VALUE] = "setting",
        [SIGNED_TAKEOVER] = "new authority",
        [SIGNED_UNKNOWN] = "of a later version"};
    const struct identity *identity = &item->certificate.identity;
    char remark[REMARK_SIZE];
    if (item->kind == SIGNED_CERTIFICATE || item->kind == SIGNED_REVOCATION) {
        (void)snprintf(remark, sizeof remark, "# %s: %s %s\n", WORDS[item->kind],
            identity_kind_text(identity->kind), identity->name);
    } else {
        (void)snprintf(remark, sizeof remark, "# %s\n", WORDS[item->kind]);
    }
    return buffer_append(out, remark, strlen(remark));
}

static int append_line(struct bytes encoded, struct buffer *out)
{
    char *room = (char *)buffer_reserve(out, BASE64_SIZE(encoded.size) + 1);
    if (room == NULL) {
        return STATUS_NO_MEMORY;
    }
    size_t size = base64_encode(encoded, room);
    room[size] = '\n';
    buffer_commit(out, size + 1);
    return STATUS_OK;
}

int signed_settings_append_text(const struct signed_setting *item, struct buffer *out)
{
    struct buffer encoded = {0};
    int status = signed_setting_encode(item, &encoded);
    if (status == STATUS_OK) {
        status = append_remark(item, out);
    }
    if (status == STATUS_OK) {
        status = append_line(buffer_bytes(&encoded), out);
    }
    buffer_deinit(&encoded);
    return status;
}

int signed_settings_append_lineage(const struct signed_settings *settings, struct buffer *out)
{
    const Zhurnal__V1__Lineage *lineage = signed_settings_lineage(settings);
    if (lineage == NULL) {
        return STATUS_OK;
    }
    uint8_t *encoded = malloc(zhurnal__v1__lineage__get_packed_size(lineage) + 1);
    int status =
        encoded != NULL ? buffer_append(out, LINEAGE, sizeof LINEAGE - 1) : STATUS_NO_MEMORY;
    if (status == STATUS_OK) {
        status = append_line(bytes_of(encoded, zhurnal__v1__lineage__pack(lineage, encoded)), out);
    }
    free(encoded);
    return status;
}

int signed_settings_text(const struct signed_settings *settings, struct buffer *out)
{
    int status = buffer_append(out, HEAD, sizeof HEAD - 1);
    status = status == STATUS_OK ? signed_settings_append_lineage(settings, out) : status;
    for (size_t i = 0; i < signed_settings_count(settings) && status == STATUS_OK; i++) {
        status = signed_settings_append_text(signed_settings_at(settings, i), out);
    }
    return status;
}

int signed_settings_save(struct signed_settings *settings, const char *path, struct error *err)
{
    struct buffer text = {0};
    char parent[DIRECTORY_PATH_SIZE];
    int directory = open(directory_parent(path, parent), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) {
        return file_error(err, "write", path);
    }
    /* A memory stick's file system may have no locks. It has no second writer either. */
    (void)flock(directory, LOCK_EX);
    int status = signed_settings_load(settings, path, NULL, err);
    if (status == STATUS_OK && signed_settings_text(settings, &text) != STATUS_OK) {
        status = error_set(err, STATUS_NO_MEMORY, "%s: out of memory", path);
    }
    if (status == STATUS_OK) {
        status = file_replace(path, buffer_bytes(&text), FILE_OF_DIRECTORY_OWNER, err);
    }
    buffer_deinit(&text);
    (void)close(directory);
    return status;
}
