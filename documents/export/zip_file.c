#include "documents/export/zip_file.h"

#include <errno.h>
#include <limits.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zip.h>

enum { USUAL_PACKING = 6 }; /* libzip's default is 9, which is much slower. */

static zip_source_t *source_of(zip_t *zip, const struct zip_member *member)
{
    if (member->file == NULL) {
        return zip_source_buffer(zip, member->bytes.data, member->bytes.size, 0);
    }
    /* Pass a duplicate of the descriptor, because libzip closes the stream that it is given. */
    int copy = fflush(member->file) == 0 && !ferror(member->file) ? dup(fileno(member->file)) : -1;
    FILE *stream = copy >= 0 && lseek(copy, 0, SEEK_SET) == 0 ? fdopen(copy, "r") : NULL;
    zip_source_t *source = stream != NULL ? zip_source_filep(zip, stream, 0, -1) : NULL;
    if (source == NULL && stream != NULL) {
        (void)fclose(stream);
    } else if (source == NULL && copy >= 0) {
        (void)close(copy);
    }
    return source;
}

static bool add_member(zip_t *zip, const struct zip_member *member)
{
    zip_source_t *source = source_of(zip, member);
    if (source == NULL) {
        return false;
    }
    zip_int64_t at = zip_file_add(zip, member->name, source, ZIP_FL_ENC_UTF_8);
    if (at < 0) {
        zip_source_free(source);
        return false;
    }
    const zip_uint32_t mode = S_IFREG | S_IRUSR | S_IWUSR;
    return zip_set_file_compression(zip, (zip_uint64_t)at, ZIP_CM_DEFLATE, USUAL_PACKING) == 0 &&
        zip_file_set_external_attributes(zip, (zip_uint64_t)at, 0, ZIP_OPSYS_UNIX, mode << 16) == 0;
}

static int write_zip(
    const char *path, const struct zip_member *members, size_t count, struct error *err)
{
    zip_t *zip = zip_open(path, ZIP_CREATE | ZIP_EXCL, NULL);
    bool ok = zip != NULL;
    for (size_t i = 0; ok && i < count; i++) {
        ok = add_member(zip, &members[i]);
    }
    if (ok && zip_close(zip) == 0) {
        return STATUS_OK;
    }
    int status = error_set(err, STATUS_IO, "the zip cannot be written (is %s full?): %s", P_tmpdir,
        zip != NULL ? zip_strerror(zip) : "it cannot be made");
    if (zip != NULL) {
        zip_discard(zip);
    }
    return status;
}

/* libzip writes under another name and renames, so it needs a directory. */
int zip_file_pack(const struct zip_member *members, size_t count, FILE **zip, struct error *err)
{
    char directory[] = P_tmpdir "/zhurnal-export-XXXXXX";
    char path[PATH_MAX];
    if (mkdtemp(directory) == NULL) {
        return error_set(
            err, STATUS_IO, "no directory can be made in %s: %s", P_tmpdir, strerrordesc_np(errno));
    }
    snprintf(path, sizeof path, "%s/school.zip", directory);
    int status = write_zip(path, members, count, err);
    *zip = status == STATUS_OK ? fopen(path, "re") : NULL;
    if (status == STATUS_OK && *zip == NULL) {
        status = error_set(err, STATUS_IO, "the zip cannot be read: %s", strerrordesc_np(errno));
    }
    (void)unlink(path);
    (void)rmdir(directory);
    return status;
}
