/* The files of an archive while it is made. A finished file is mapped and closed, so that an
 * archive of any size needs few descriptors and little memory. */
#include "base/hex.h"
#include "documents/archive/archive_job.h"

#include <sys/mman.h>

struct archive_member *archive_begin(struct year_archive *a, const char *name)
{
    struct archive_member *member = arena_alloc(&a->lasting, sizeof *member);
    FILE *out = member != NULL ? tmpfile() : NULL;
    if (out == NULL) {
        a->has_failed = true;
        return NULL;
    }
    (void)snprintf(member->name, sizeof member->name, "%s", name);
    member->out = out;
    *a->members_end = member;
    a->members_end = &member->next;
    a->file_count++;
    return member;
}

void archive_end(struct year_archive *a, struct archive_member *member)
{
    if (member == NULL || member->out == NULL) {
        return;
    }
    const off_t size = fflush(member->out) == 0 && !ferror(member->out) ? ftello(member->out) : -1;
    const void *data =
        size > 0 ? mmap(NULL, (size_t)size, PROT_READ, MAP_SHARED, fileno(member->out), 0) : "";
    if (size < 0 || data == MAP_FAILED) {
        a->has_failed = true;
    } else {
        member->bytes = bytes_of(data, (size_t)size);
    }
    (void)fclose(member->out);
    member->out = NULL;
}

struct archive_member *archive_add(struct year_archive *a, const char *name, struct bytes bytes)
{
    struct archive_member *member = archive_begin(a, name);
    if (member != NULL && bytes.size > 0) {
        (void)fwrite(bytes.data, 1, bytes.size, member->out);
    }
    archive_end(a, member);
    return member;
}

int archive_status(const struct year_archive *a, struct error *err)
{
    return a->lasting.status != STATUS_OK ? error_no_memory(err)
        : a->has_failed
        ? error_set(err, STATUS_IO, "a temporary file cannot be written: is %s full?", P_tmpdir)
        : STATUS_OK;
}

void archive_seal(struct year_archive *a)
{
    uint8_t hash[SHA256_SIZE];
    char digits[2 * SHA256_SIZE + 1];
    struct archive_member *sums = a->options.redraw == NULL ? archive_begin(a, ARCHIVE_SUMS) : NULL;
    a->files = arena_alloc(&a->lasting, a->file_count * sizeof *a->files);
    if (a->has_failed || a->files == NULL) {
        return;
    }
    struct archive_file *file = a->files;
    for (struct archive_member *member = a->members; member != NULL; member = member->next) {
        archive_end(a, member);
        *file++ = (struct archive_file){member->name, member->bytes};
        if (sums != NULL && member != sums) {
            sha256_of(member->bytes, hash);
            (void)fprintf(
                sums->out, "%s  %s\n", hex_encode(hash, sizeof hash, digits), member->name);
        }
    }
}

void archive_free_members(struct year_archive *a)
{
    for (struct archive_member *member = a->members; member != NULL; member = member->next) {
        if (member->out != NULL) {
            (void)fclose(member->out);
        } else if (member->bytes.size > 0) {
            (void)munmap((void *)member->bytes.data, member->bytes.size);
        }
    }
}
