#include "rpc/orders/orders_file.h"

#include "base/base64.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    ORDER_LINE_MAX = BASE64_SIZE(ORDER_ENCODED_MAX),
    FILE_MAX = 128 << 20, /* More than a full set of the largest orders takes. */
    READ_SIZE = 64 << 10,
    REMARK_SIZE = 128,
};

static const char HEAD[] =
    "# The orders of a zhurnal cluster: see zhurnalctl cert list. Do not edit.\n";

static int fail(struct error *err, const char *doing, const char *path)
{
    char why[64] = "";
    int status = errno == ENOSPC || errno == EDQUOT ? STATUS_FULL : STATUS_IO;
    /* The GNU strerror_r() may return text outside of why. */
    return error_set(err, status, "%s %s: %s", doing, path, strerror_r(errno, why, sizeof why));
}

/* ---- reading ---- */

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
        return STATUS_OK;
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

static int read_all(int fd, const char *path, struct buffer *text, struct error *err)
{
    while (text->size <= FILE_MAX) {
        uint8_t *room = buffer_reserve(text, READ_SIZE);
        if (room == NULL) {
            return error_set(err, STATUS_NO_MEMORY, "%s: out of memory", path);
        }
        ssize_t n = read(fd, room, READ_SIZE);
        if (n < 0 && errno != EINTR) {
            return fail(err, "cannot read", path);
        }
        buffer_commit(text, n > 0 ? (size_t)n : 0);
        if (n == 0) {
            return STATUS_OK;
        }
    }
    return error_set(err, STATUS_TOO_LARGE, "%s is too large for a file of orders", path);
}

int orders_load(
    struct orders *orders, const char *path, struct orders_loading *loading, struct error *err)
{
    struct buffer text = {0};
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    if (fd < 0 && errno != ENOENT) {
        return fail(err, "cannot open", path);
    }
    int status = STATUS_OK;
    if (fd >= 0) {
        status = read_all(fd, path, &text, err);
        (void)close(fd);
    }
    if (status == STATUS_OK) {
        status = orders_read_text(orders, buffer_bytes(&text), loading, err);
    }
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

int orders_text(const struct orders *orders, struct buffer *out)
{
    int status = buffer_append(out, HEAD, sizeof HEAD - 1);
    for (size_t i = 0; i < orders_count(orders) && status == STATUS_OK; i++) {
        status = orders_append_text(orders_at(orders, i), out);
    }
    return status;
}

static int open_directory_of(const char *path)
{
    char directory[PATH_MAX] = ".";
    const char *slash = strrchr(path, '/');
    if (slash != NULL) {
        (void)snprintf(directory, sizeof directory, "%.*s", (int)(slash - path) + 1, path);
    }
    return open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
}

static bool write_all(int fd, struct bytes text)
{
    for (size_t done = 0; done < text.size;) {
        errno = EIO; /* For the case that write() writes nothing and sets no error. */
        ssize_t n = write(fd, text.data + done, text.size - done);
        if (n <= 0 && errno != EINTR) {
            return false;
        }
        done += n > 0 ? (size_t)n : 0;
    }
    return fsync(fd) == 0;
}

static int replace_in(int directory, const char *path, struct bytes text, struct error *err)
{
    char draft[PATH_MAX];
    if (snprintf(draft, sizeof draft, "%s.new", path) >= (int)sizeof draft) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %.60s…", path);
    }
    (void)unlink(draft); /* A crash may have left one, even of another user. */
    int fd = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) {
        return fail(err, "cannot write", path);
    }
    /* If root saves in the directory of a service, that service must still be able to read. */
    struct stat owner;
    if (geteuid() == 0 && fstat(directory, &owner) == 0 &&
        fchown(fd, owner.st_uid, owner.st_gid) != 0) {
        errno = 0; /* A memory stick's file system may have no owners. */
    }
    bool done = write_all(fd, text) && rename(draft, path) == 0 && fsync(directory) == 0;
    int status = done ? STATUS_OK : fail(err, "cannot write", path);
    (void)close(fd);
    if (!done) {
        (void)unlink(draft);
    }
    return status;
}

int orders_file_replace(const char *path, struct bytes text, struct error *err)
{
    int directory = open_directory_of(path);
    if (directory < 0) {
        return fail(err, "cannot write", path);
    }
    int status = replace_in(directory, path, text, err);
    (void)close(directory);
    return status;
}

int orders_save(struct orders *orders, const char *path, struct error *err)
{
    struct buffer text = {0};
    int directory = open_directory_of(path);
    if (directory < 0) {
        return fail(err, "cannot write", path);
    }
    /* A memory stick's file system may have no locks. It has no second writer either. */
    (void)flock(directory, LOCK_EX);
    int status = orders_load(orders, path, NULL, err);
    if (status == STATUS_OK && orders_text(orders, &text) != STATUS_OK) {
        status = error_set(err, STATUS_NO_MEMORY, "%s: out of memory", path);
    }
    if (status == STATUS_OK) {
        status = replace_in(directory, path, buffer_bytes(&text), err);
    }
    buffer_deinit(&text);
    (void)close(directory);
    return status;
}
