#include "storage/members_file.h"

#include "base/directory.h"
#include "base/file.h"
#include "base/integer.h"
#include "storage/disk/crc32c.h"

#include <stdlib.h>
#include <string.h>

enum { CRC_SIZE = 4, MEMBERS_FILE_MAX = 64 << 10 };

static const char NAME[] = "members";

bool members_file_write(const char *dir, const Zhurnal__Peer__V1__Membership *membership)
{
    char path[DIRECTORY_PATH_SIZE];
    size_t size = zhurnal__peer__v1__membership__get_packed_size(membership);
    uint8_t *data = malloc(CRC_SIZE + size);
    bool written = false;
    if (data != NULL && directory_join(path, dir, NAME) == STATUS_OK) {
        zhurnal__peer__v1__membership__pack(membership, data + CRC_SIZE);
        put_u32_le(data, crc32c(0, data + CRC_SIZE, size));
        written =
            file_replace(path, bytes_of(data, CRC_SIZE + size), FILE_PRIVATE, NULL) == STATUS_OK;
    }
    free(data);
    return written;
}

static uint8_t *payload_of(struct bytes file, size_t *size)
{
    if (file.size <= CRC_SIZE ||
        get_u32_le(file.data) != crc32c(0, file.data + CRC_SIZE, file.size - CRC_SIZE)) {
        return NULL;
    }
    *size = file.size - CRC_SIZE;
    uint8_t *payload = malloc(*size);
    if (payload != NULL) {
        memcpy(payload, file.data + CRC_SIZE, *size);
    }
    return payload;
}

uint8_t *members_file_read(const char *dir, size_t *size)
{
    char path[DIRECTORY_PATH_SIZE];
    struct buffer file = {0};
    const bool is_read = directory_join(path, dir, NAME) == STATUS_OK &&
        file_read(path, MEMBERS_FILE_MAX, &file, NULL) == STATUS_OK;
    uint8_t *payload = is_read ? payload_of(buffer_bytes(&file), size) : NULL;
    buffer_deinit(&file);
    return payload;
}
