#include "rpc/orders/orders_file.h"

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
    ORDER_LINE_MAX = BASE64_SIZE(ORDER_ENCODED_MAX),
    FILE_MAX = 128 << 20, /* More than a full set of the largest orders takes. */
    REMARK_SIZE = 128,
};

static const char HEAD[] =
    "# The orders of a zhurnal cluster: see zhurnalctl cert list. Do not edit.\n";
/* Older versions take this line for a remark. */
static const char LINEAGE[] = "# lineage: ";

/* ---- reading ---- */

/* Other remarks are passed over, and so is a damaged lineage: the next exchange brings it back. */
static int read_remark(struct orders *orders, struct bytes line)
{
    const size_t skipped = sizeof LINEAGE - 1;
    uint8_t encoded[ORDER_LINE_MAX];
    size_t size;
    if (orders == NULL || orders_lineage(orders) != NULL || line.size <= skipped ||
        line.size > ORDER_LINE_MAX || memcmp(line.data, LINEAGE, skipped) != 0 ||
        !base64_decode(bytes_of(line.data + skipped, line.size - skipped), encoded, &size)) {
        return STATUS_OK;
    }
    Zhurnal__V1__Lineage *lineage = zhurnal__v1__lineage__unpack(NULL, size, encoded);
    int status = lineage != NULL ? orders_set_lineage(orders, lineage) : STATUS_OK;
    zhurnal__v1__lineage__free_unpacked(lineage, NULL);
    return status;
}

/* Returns STATUS_INVALID for a bad line. */
static int read_line(struct orders *orders, struct bytes line, const struct orders_loading *loading,
    struct error *err)
{
    uint8_t encoded[ORDER_LINE_MAX];
    size_t size;
    struct order *order;
    /* The file may have passed through Windows, or through a mail. */
    while (line.size > 0 && (line.data[line.size - 1] == '\r' || line.data[line.size - 1] == ' ')) {
        line.size--;
    }
    if (line.size == 0 || line.data[0] == '#') {
        return read_remark(orders, line) == STATUS_OK
            ? STATUS_OK
            : error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
    }
    if (line.size > ORDER_LINE_MAX || !base64_decode(line, encoded, &size)) {
        return STATUS_INVALID;
    }
    int status = order_decode(&order, bytes_of(encoded, size), err);
    if (order == NULL) {
        return status;
    }
    if (loading->wants != NULL && !loading->wants(loading->arg, order)) {
        free(order);
        return STATUS_OK;
    }
    return orders_take(orders, order, err);
}

int orders_read_text(
    struct orders *orders, struct bytes text, struct orders_loading *loading, struct error *err)
{
    struct orders_loading plain = {0};
    loading = loading != NULL ? loading : &plain;
    loading->bad_lines = 0;
    int full = STATUS_OK;
    while (text.size > 0) {
        const uint8_t *end = memchr(text.data, '\n', text.size);
        size_t size = end != NULL ? (size_t)(end - text.data) : text.size;
        struct error why;
        int status = read_line(orders, bytes_of(text.data, size), loading, &why);
        if (status == STATUS_INVALID) {
            loading->bad_lines++;
        } else if (status == STATUS_FULL) {
            /* A revocation may still follow behind too many certificates. */
            full = error_set(err, status, "%s", why.text);
        } else if (status != STATUS_OK) {
            return error_set(err, status, "%s", why.text);
        }
        size += end != NULL;
        text = bytes_of(text.data + size, text.size - size);
    }
    return full;
}

int orders_load(
    struct orders *orders, const char *path, struct orders_loading *loading, struct error *err)
{
    struct buffer text = {0};
    struct error why; /* A missing file must leave err as it is. */
    int status = file_read(path, FILE_MAX, &text, &why);
    status = status == STATUS_OK || status == STATUS_NOT_FOUND
        ? orders_read_text(orders, buffer_bytes(&text), loading, err)
        : error_set(err, status, "%s", why.text);
    buffer_deinit(&text);
    return status;
}

/* ---- writing ---- */

/* A line for people, which no program reads. */
static int append_remark(const struct order *order, struct buffer *out)
{
    static const char *const WORDS[] = {[ORDER_CERTIFICATE] = "certificate",
        [ORDER_AUTHORITY] = "authority",
        [ORDER_REVOCATION] = "revoked",
        [ORDER_RECIPIENT] = "recipient of backups",
        [ORDER_SETTING] = "setting",
        [ORDER_TAKEOVER] = "new authority",
        [ORDER_UNKNOWN] = "of a later version"};
    const struct identity *identity = &order->certificate.identity;
    char remark[REMARK_SIZE];
    if (order->kind == ORDER_CERTIFICATE || order->kind == ORDER_REVOCATION) {
        (void)snprintf(remark, sizeof remark, "# %s: %s %s\n", WORDS[order->kind],
            identity_kind_text(identity->kind), identity->name);
    } else {
        (void)snprintf(remark, sizeof remark, "# %s\n", WORDS[order->kind]);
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

int orders_append_text(const struct order *order, struct buffer *out)
{
    struct buffer encoded = {0};
    int status = order_encode(order, &encoded);
    if (status == STATUS_OK) {
        status = append_remark(order, out);
    }
    if (status == STATUS_OK) {
        status = append_line(buffer_bytes(&encoded), out);
    }
    buffer_deinit(&encoded);
    return status;
}

int orders_append_lineage(const struct orders *orders, struct buffer *out)
{
    const Zhurnal__V1__Lineage *lineage = orders_lineage(orders);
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

int orders_text(const struct orders *orders, struct buffer *out)
{
    int status = buffer_append(out, HEAD, sizeof HEAD - 1);
    status = status == STATUS_OK ? orders_append_lineage(orders, out) : status;
    for (size_t i = 0; i < orders_count(orders) && status == STATUS_OK; i++) {
        status = orders_append_text(orders_at(orders, i), out);
    }
    return status;
}

int orders_save(struct orders *orders, const char *path, struct error *err)
{
    struct buffer text = {0};
    char parent[DIRECTORY_PATH_SIZE];
    int directory = open(directory_parent(path, parent), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (directory < 0) {
        return file_error(err, "write", path);
    }
    /* A memory stick's file system may have no locks. It has no second writer either. */
    (void)flock(directory, LOCK_EX);
    int status = orders_load(orders, path, NULL, err);
    if (status == STATUS_OK && orders_text(orders, &text) != STATUS_OK) {
        status = error_set(err, STATUS_NO_MEMORY, "%s: out of memory", path);
    }
    if (status == STATUS_OK) {
        status = file_replace(path, buffer_bytes(&text), FILE_OF_DIRECTORY_OWNER, err);
    }
    buffer_deinit(&text);
    (void)close(directory);
    return status;
}
