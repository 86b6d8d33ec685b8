#include "portal/http/sent_files.h"

#include "base/file.h"
#include "base/free_space.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static bool fits_on_disk(const struct sent_files *files, size_t size)
{
    return files->disk_bytes + size <= SENT_FILES_DISK_MAX &&
        free_space_at_path(P_tmpdir) >= size + SENT_FILES_LEAVE;
}

static int fill(int fd, struct bytes contents)
{
    if (fd >= 0 && !file_write_all(fd, contents)) {
        (void)close(fd);
        return -1;
    }
    return fd;
}

struct sent_file *sent_files_hold(
    struct sent_files *files, const uint8_t sha256[SHA256_SIZE], struct bytes contents)
{
    struct sent_file *file;
    LIST_FOREACH(file, &files->all, link)
    {
        if (memcmp(file->sha256, sha256, SHA256_SIZE) == 0) {
            file->readers++;
            return file;
        }
    }
    file = malloc(sizeof *file);
    if (file == NULL) {
        return NULL;
    }
    *file = (struct sent_file){
        .fd = -1, .size = contents.size, .counted_in = &files->disk_bytes, .readers = 1};
    if (fits_on_disk(files, contents.size)) {
        file->fd = fill(open(P_tmpdir, O_TMPFILE | O_EXCL | O_RDWR | O_CLOEXEC, S_IRUSR), contents);
    }
    if (file->fd < 0) {
        file->fd = fill(memfd_create("sent", MFD_CLOEXEC), contents);
        file->counted_in = &files->memory_bytes;
    }
    if (file->fd < 0) {
        free(file);
        return NULL;
    }
    memcpy(file->sha256, sha256, SHA256_SIZE);
    *file->counted_in += file->size;
    LIST_INSERT_HEAD(&files->all, file, link);
    return file;
}

void sent_file_release(struct sent_file *file)
{
    if (file != NULL && --file->readers == 0) {
        *file->counted_in -= file->size;
        LIST_REMOVE(file, link);
        (void)close(file->fd);
        free(file);
    }
}
