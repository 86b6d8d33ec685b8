#include "node/members/known_members.h"

#include "base/directory.h"
#include "base/file.h"
#include "base/integer.h"
#include "storage/disk/crc32c.h"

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
    char path[DIRECTORY_PATH_SIZE];
    struct buffer file = {0};
    *known = (struct known_members){.directory = directory};
    if (directory_join(path, directory, KNOWN_MEMBERS_FILE) == STATUS_OK &&
        file_read(path, FILE_MAX, &file, NULL) == STATUS_OK && file.size > HEAD_SIZE) {
        const uint8_t *head = buffer_bytes(&file).data;
        const struct bytes payload = bytes_of(head + HEAD_SIZE, file.size - HEAD_SIZE);
        if (crc32c(0, payload.data, payload.size) == get_u32_le(head + AT_CRC)) {
            (void)adopt(known, get_u64_le(head), payload);
        }
    }
    buffer_deinit(&file);
}

/* A truncated file fails its checksum, and the members then send the membership again. */
static void write_file(const char *path, uint64_t index, struct bytes payload)
{
    uint8_t head[HEAD_SIZE];
    struct buffer file = {0};
    put_u64_le(head, index);
    put_u32_le(head + AT_CRC, crc32c(0, payload.data, payload.size));
    if (buffer_append(&file, head, sizeof head) == STATUS_OK &&
        buffer_append(&file, payload.data, payload.size) == STATUS_OK) {
        (void)file_write_unflushed(path, buffer_bytes(&file), NULL);
    }
    buffer_deinit(&file);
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
