#include "storage/backup_cipher.h"

#include "base/file.h"
#include "base/hex.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LINE_SIZE = 2 * BACKUP_CIPHER_KEY_SIZE + 1 };

#define TAG(last)                                             \
    ((last) ? crypto_secretstream_xchacha20poly1305_TAG_FINAL \
            : crypto_secretstream_xchacha20poly1305_TAG_MESSAGE)

static int begin(struct error *err)
{
    return sodium_init() >= 0
        ? STATUS_OK
        : error_set(err, STATUS_INTERNAL, "the cryptographic library cannot be initialized");
}

/* ---- keys ---- */

int backup_cipher_key_create(
    const char *path, uint8_t public_key[BACKUP_CIPHER_KEY_SIZE], struct error *err)
{
    uint8_t private_key[BACKUP_CIPHER_KEY_SIZE];
    char line[LINE_SIZE];
    if (begin(err) != STATUS_OK) {
        return STATUS_INTERNAL;
    }
    (void)crypto_box_keypair(public_key, private_key);
    (void)hex_encode(private_key, sizeof private_key, line);
    line[sizeof line - 1] = '\n';
    int status = file_create(path, bytes_of(line, sizeof line), FILE_PRIVATE, err);
    sodium_memzero(private_key, sizeof private_key);
    sodium_memzero(line, sizeof line);
    return status;
}

int backup_cipher_key_read(
    const char *path, uint8_t private_key[BACKUP_CIPHER_KEY_SIZE], struct error *err)
{
    char line[LINE_SIZE + 1];
    if (begin(err) != STATUS_OK) {
        return STATUS_INTERNAL;
    }
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        return error_set(err, STATUS_NOT_FOUND, "cannot open the private key %s: %s", path,
            strerrordesc_np(errno));
    }
    bool read_all = read(file, line, sizeof line) == LINE_SIZE && line[LINE_SIZE - 1] == '\n';
    (void)close(file);
    line[LINE_SIZE - 1] = '\0';
    bool good = read_all && hex_decode(line, private_key, BACKUP_CIPHER_KEY_SIZE);
    sodium_memzero(line, sizeof line);
    return good ? STATUS_OK
                : error_set(err, STATUS_INVALID, "%s: this is not a private key for backups", path);
}

int backup_cipher_key_public(
    const char *path, uint8_t public_key[BACKUP_CIPHER_KEY_SIZE], struct error *err)
{
    uint8_t private_key[BACKUP_CIPHER_KEY_SIZE];
    int status = backup_cipher_key_read(path, private_key, err);
    if (status == STATUS_OK && crypto_scalarmult_base(public_key, private_key) != 0) {
        status = error_set(err, STATUS_INVALID, "%s: this is not a private key for backups", path);
    }
    sodium_memzero(private_key, sizeof private_key);
    return status;
}

bool backup_cipher_is_example(const uint8_t key[BACKUP_CIPHER_KEY_SIZE])
{
    char text[LINE_SIZE];
    return strcmp(hex_encode(key, BACKUP_CIPHER_KEY_SIZE, text),
               "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef") == 0;
}

bool backup_cipher_is_recipient(const uint8_t key[BACKUP_CIPHER_KEY_SIZE])
{
    const uint8_t message = 0;
    uint8_t sealed[crypto_box_SEALBYTES + sizeof message];
    return !backup_cipher_is_example(key) && begin(NULL) == STATUS_OK &&
        crypto_box_seal(sealed, &message, sizeof message, key) == 0;
}

/* ---- the key of one backup ---- */

int backup_cipher_begin(struct backup_cipher *seal, const uint8_t recipient[BACKUP_CIPHER_KEY_SIZE],
    uint8_t sealed_key[BACKUP_CIPHER_SEALED_KEY_SIZE], uint8_t header[BACKUP_CIPHER_HEADER_SIZE],
    struct error *err)
{
    uint8_t key[crypto_secretstream_xchacha20poly1305_KEYBYTES];
    if (begin(err) != STATUS_OK) {
        return STATUS_INTERNAL;
    }
    crypto_secretstream_xchacha20poly1305_keygen(key);
    bool sealed = crypto_box_seal(sealed_key, key, sizeof key, recipient) == 0 &&
        crypto_secretstream_xchacha20poly1305_init_push(&seal->stream, header, key) == 0;
    sodium_memzero(key, sizeof key);
    return sealed
        ? STATUS_OK
        : error_set(err, STATUS_INVALID, "nothing can be encrypted for this recipient's key");
}

int backup_cipher_open(struct backup_cipher *seal,
    const uint8_t private_key[BACKUP_CIPHER_KEY_SIZE],
    const uint8_t sealed_key[BACKUP_CIPHER_SEALED_KEY_SIZE],
    const uint8_t header[BACKUP_CIPHER_HEADER_SIZE], struct error *err)
{
    uint8_t public_key[BACKUP_CIPHER_KEY_SIZE];
    uint8_t key[crypto_secretstream_xchacha20poly1305_KEYBYTES];
    if (begin(err) != STATUS_OK) {
        return STATUS_INTERNAL;
    }
    bool opened = crypto_scalarmult_base(public_key, private_key) == 0 &&
        crypto_box_seal_open(
            key, sealed_key, BACKUP_CIPHER_SEALED_KEY_SIZE, public_key, private_key) == 0 &&
        crypto_secretstream_xchacha20poly1305_init_pull(&seal->stream, header, key) == 0;
    sodium_memzero(key, sizeof key);
    return opened ? STATUS_OK
                  : error_set(err, STATUS_DENIED, "it is encrypted for another private key");
}

/* ---- blocks ---- */

void backup_cipher_push(
    struct backup_cipher *seal, struct bytes block, struct bytes with, bool last, uint8_t *out)
{
    (void)crypto_secretstream_xchacha20poly1305_push(
        &seal->stream, out, NULL, block.data, block.size, with.data, with.size, TAG(last));
}

bool backup_cipher_pull(
    struct backup_cipher *seal, struct bytes block, struct bytes with, bool last, uint8_t *out)
{
    unsigned char tag;
    return block.size >= BACKUP_CIPHER_MORE &&
        crypto_secretstream_xchacha20poly1305_pull(
            &seal->stream, out, NULL, &tag, block.data, block.size, with.data, with.size) == 0 &&
        tag == TAG(last);
}
