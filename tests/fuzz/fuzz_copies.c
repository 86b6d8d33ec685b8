/* What lies beside a backup: the list of its files, and an encrypted copy of a file.
 *
 * The first byte says what follows: a list, a copy, or a change and a file to encrypt. With FRAMED,
 * a list or a copy gets its magic and a right checksum here, which a fuzzer would never find. */
#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include "storage/files/backup_copies.h"
#include "tests/fuzz/input.h"
#include "tests/lib/tmpdir.h"

enum { LIST, COPY, CHANGED, KIND_BITS = 3, FRAMED = 4 };
enum { MAGIC_SIZE = 16, CRC_SIZE = 4, ROW_SIZE = 48, SCHOOL = 77 };

struct place {
    struct backup_head head;
    struct backup_copies copies;
    uint8_t private_key[BACKUP_CIPHER_KEY_SIZE];
};

static void put_crc(uint8_t *data, size_t size)
{
    put_u32_le(data + size - CRC_SIZE, crc32c(0, data, size - CRC_SIZE));
}

static void read_list(const struct place *place, struct bytes list)
{
    struct stored_files files = {0};
    expect(blob_write(place->copies.list, list, 0, NULL) == STATUS_OK);
    int status = backup_copies_read_list(&place->copies, &files);
    expect(status == STATUS_CORRUPT ||
        (status == STATUS_OK && list.size == MAGIC_SIZE + files.count * ROW_SIZE + CRC_SIZE));
    for (size_t i = 0; i < files.count; i++) {
        expect(files.at[i].size > 0 && files.at[i].size <= STORED_FILE_MAX);
    }
    free(files.at);
}

/* Returns whether the copy opens with the key. Then it must be the file. */
static bool opens(const struct place *place, const struct stored_file *file, struct bytes copy)
{
    uint8_t *data = NULL;
    expect(backup_copies_write(&place->copies, file, copy, 0, NULL) == STATUS_OK);
    bool is_whole = backup_copies_read(&place->copies, file, NULL, NULL) == COPY_GOOD;
    bool is_good = backup_copies_read(&place->copies, file, place->private_key, &data) == COPY_GOOD;
    expect(is_whole == backup_copy_is_whole(true, file, copy));
    expect(is_good ? is_whole && stored_file_is(file, bytes_of(data, file->size)) : data == NULL);
    free(data);
    return is_good;
}

static void read_copy(const struct place *place, struct bytes copy)
{
    size_t more = backup_copy_size(true, 0);
    const struct stored_file file = {
        .school = SCHOOL, .size = copy.size > more ? copy.size - more : 1};
    expect(!opens(place, &file, copy));
}

/* A changed byte shows with the key, also if the checksum was made to fit. */
static void change_copy(const struct place *place, struct input *input)
{
    size_t at = input_byte(input);
    uint8_t change = input_byte(input);
    const struct bytes data = bytes_of(input->at, (size_t)(input->end - input->at));
    struct stored_file file = {.school = SCHOOL, .size = data.size};
    size_t size = backup_copy_size(true, data.size);
    uint8_t *copy = data.size > 0 ? malloc(size) : NULL;
    if (copy == NULL) {
        return;
    }
    sha256_of(data, file.sha256);
    expect(backup_copy_seal(&file, data, place->head.recipient, copy, NULL) == STATUS_OK);
    copy[at % (size - CRC_SIZE)] ^= change;
    put_crc(copy, size);
    expect(opens(place, &file, bytes_of(copy, size)) == (change == 0));
    free(copy);
}

static void read_stored(const struct place *place, uint8_t what, struct bytes rest)
{
    bool is_list = (what & KIND_BITS) == LIST;
    size_t size = MAGIC_SIZE + rest.size + CRC_SIZE;
    uint8_t *framed = malloc(size);
    expect(framed != NULL);
    memcpy(framed, is_list ? "zhurnal listed 1" : "zhurnal sealed 1", MAGIC_SIZE);
    memcpy(framed + MAGIC_SIZE, rest.data, rest.size);
    put_crc(framed, size);
    (is_list ? read_list : read_copy)(place, (what & FRAMED) != 0 ? bytes_of(framed, size) : rest);
    free(framed);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct place place = {.head.sealed = true};
    struct tmpdir dir;
    if (size == 0) {
        return 0;
    }
    tmpdir_make(&dir);
    const char *key = tmpdir_path(&dir, "key");
    expect(backup_cipher_key_create(key, place.head.recipient, NULL) == STATUS_OK);
    expect(backup_cipher_key_read(key, place.private_key, NULL) == STATUS_OK);
    expect(backup_copies_init(&place.copies, tmpdir_path(&dir, "backup"), &place.head, NULL) ==
        STATUS_OK);
    if ((data[0] & KIND_BITS) >= CHANGED) {
        struct input input = input_of(data + 1, size - 1);
        change_copy(&place, &input);
    } else {
        read_stored(&place, data[0], bytes_of(data + 1, size - 1));
    }
    tmpdir_remove(&dir);
    return 0;
}
