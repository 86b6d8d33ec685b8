#include "node/members/known_members.h"

#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include "storage/disk/directory.h"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

enum { AT_CRC = 8, HEAD_SIZE = 12, FILE_MAX = 64 << 10 };

static bool adopt(struct known_members *known, uint64_t index, struct bytes payload)
{
    Zhurnal__Peer__V1__Membership *membership =
        zhurnal__peer__v1__membership__unpack(NULL, payload.size, payload.data);
    if (membership == NULL || membership->n_members == 0) {
        zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
        return false;
    }
    zhurnal__peer__v1__membership__free_unpacked(known->membership, NULL);
    known->membership = membership;
    known->index = index;
    return true;
}

void known_members_open(struct known_members *known, const char *directory)
{
    static uint8_t file[FILE_MAX];
    char path[DIRECTORY_PATH_SIZE];
    *known = (struct known_members){.directory = directory};
    if (directory_join(path, directory, KNOWN_MEMBERS_FILE) != STATUS_OK) {
        return;
    }
    int fd = open(path, O_RDONLY | O_CLOEXEC);
    ssize_t size = fd >= 0 ? read(fd, file, sizeof file) : 0;
    if (fd >= 0) {
        (void)close(fd);
    }
    if (size <= HEAD_SIZE) {
        return;
    }
    const struct bytes payload = bytes_of(file + HEAD_SIZE, (size_t)size - HEAD_SIZE);
    if (crc32c(0, payload.data, payload.size) == get_u32_le(file + AT_CRC)) {
        (void)adopt(known, get_u64_le(file), payload);
    }
}

/* A file that is cut short does not verify, and the members tell it again. */
static void write_file(const char *path, uint64_t index, struct bytes payload)
{
    uint8_t head[HEAD_SIZE];
    FILE *file = fopen(path, "we");
    if (file == NULL) {
        return;
    }
    put_u64_le(head, index);
    put_u32_le(head + AT_CRC, crc32c(0, payload.data, payload.size));
    (void)fwrite(head, sizeof head, 1, file);
    (void)fwrite(payload.data, payload.size, 1, file);
    (void)fclose(file);
}

bool known_members_take(struct known_members *known, uint64_t index, struct bytes payload)
{
    char path[DIRECTORY_PATH_SIZE];
    if (index <= known->index || payload.size > FILE_MAX - HEAD_SIZE ||
        !adopt(known, index, payload)) {
        return false;
    }
    if (directory_join(path, known->directory, KNOWN_MEMBERS_FILE) == STATUS_OK) {
        write_file(path, index, payload);
    }
    return true;
}

void known_members_forget(struct known_members *known)
{
    char path[DIRECTORY_PATH_SIZE];
    if (known->index > 0 &&
        directory_join(path, known->directory, KNOWN_MEMBERS_FILE) == STATUS_OK) {
        (void)unlink(path);
    }
    known_members_close(known);
}

void known_members_close(struct known_members *known)
{
    zhurnal__peer__v1__membership__free_unpacked(known->membership, NULL);
    known->membership = NULL;
    known->index = 0;
}
