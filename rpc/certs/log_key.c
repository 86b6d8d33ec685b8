#include "rpc/certs/log_key.h"

#include "base/file.h"
#include "proto/proof/checkpoint.h"
#include "rpc/certs/pem_file.h"

#include <limits.h>
#include <stdio.h>
#include <unistd.h>

size_t log_key_place(const struct note_keys *keys, const struct note_key *key)
{
    size_t place = 0;
    while (place < keys->count && !note_key_equal(&keys->keys[place], key)) {
        place++;
    }
    return place;
}

void log_key_wipe(struct log_keys *key)
{
    note_signer_wipe(&key->signer);
    key->keys.count = 0;
}

static int read_file(const char *dir, const char *file, struct buffer *text, struct error *err)
{
    char path[PATH_MAX];
    int status = pem_file_path(path, dir, file, err);
    return status == STATUS_OK ? pem_file_read(path, text, err) : status;
}

int log_key_read_public(const char *dir, struct note_keys *keys, struct error *err)
{
    struct buffer text = {0};
    keys->count = 0;
    int status = read_file(dir, LOG_KEY_PUBLIC_FILE, &text, err);
    if (status == STATUS_OK && note_keys_parse(buffer_bytes(&text), keys, err) != STATUS_OK) {
        keys->count = 0;
        status = error_wrap(err, STATUS_INVALID, "%s/" LOG_KEY_PUBLIC_FILE, dir);
    }
    buffer_deinit(&text);
    return status;
}

static int check_cluster(
    const struct note_key *key, const uint8_t cluster[UUID_SIZE], struct error *err)
{
    char name[CHECKPOINT_KEY_NAME_SIZE];
    return key->type == NOTE_KEY_LOG && strcmp(key->name, checkpoint_key_name(cluster, name)) == 0
        ? STATUS_OK
        : error_set(err, STATUS_INVALID, "the key %s does not sign for this cluster, which is %s",
              key->name, name);
}

int log_key_list(struct note_keys *keys, const struct note_key *key,
    const uint8_t cluster[UUID_SIZE], struct error *err)
{
    int status = check_cluster(key, cluster, err);
    if (status != STATUS_OK || log_key_place(keys, key) < keys->count) {
        return status;
    }
    if (keys->count == NOTE_KEYS_MAX) {
        return error_set(err, STATUS_INVALID,
            LOG_KEY_PUBLIC_FILE " holds at most %d keys: remove its oldest line", NOTE_KEYS_MAX);
    }
    keys->keys[keys->count++] = *key;
    return STATUS_OK;
}

int log_key_parse(struct bytes private_text, struct bytes public_text,
    const uint8_t cluster[UUID_SIZE], struct log_keys *key, struct error *err)
{
    int status = note_signer_parse(private_text, &key->signer, err);
    if (status != STATUS_OK || check_cluster(&key->signer.key, cluster, err) != STATUS_OK) {
        log_key_wipe(key);
        return error_wrap(err, STATUS_INVALID, LOG_KEY_FILE);
    }
    key->keys.count = 0;
    status = public_text.size > 0 ? note_keys_parse(public_text, &key->keys, err) : STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < key->keys.count; i++) {
        status = check_cluster(&key->keys.keys[i], cluster, err);
    }
    status = status == STATUS_OK ? log_key_list(&key->keys, &key->signer.key, cluster, err)
                                 : error_wrap(err, STATUS_INVALID, LOG_KEY_PUBLIC_FILE);
    if (status != STATUS_OK) {
        log_key_wipe(key);
    }
    return status;
}

int log_key_read(
    const char *dir, const uint8_t cluster[UUID_SIZE], struct log_keys *key, struct error *err)
{
    struct buffer private_text = {0};
    struct buffer public_text = {0};
    int status = read_file(dir, LOG_KEY_FILE, &private_text, err);
    if (status == STATUS_OK) {
        status = read_file(dir, LOG_KEY_PUBLIC_FILE, &public_text, err);
        status = status == STATUS_NOT_FOUND ? STATUS_OK : status;
    }
    if (status == STATUS_OK &&
        log_key_parse(buffer_bytes(&private_text), buffer_bytes(&public_text), cluster, key, err) !=
            STATUS_OK) {
        status = error_wrap(err, STATUS_INVALID, "%s", dir);
    }
    buffer_wipe(&private_text);
    buffer_deinit(&public_text);
    return status;
}

int log_key_public_text(const struct note_keys *keys, struct buffer *out)
{
    char line[NOTE_KEY_TEXT_SIZE];
    int status = STATUS_OK;
    for (size_t i = 0; status == STATUS_OK && i < keys->count; i++) {
        size_t size = strlen(note_key_text(&keys->keys[i], line));
        line[size] = '\n';
        status = buffer_append(out, line, size + 1);
    }
    return status;
}

static int write_file(const char *dir, const char *file, struct bytes text, struct error *err)
{
    char path[PATH_MAX];
    int status = pem_file_path(path, dir, file, err);
    return status == STATUS_OK ? file_replace(path, text, FILE_PRIVATE, err) : status;
}

int log_key_save_public(const char *dir, const struct note_keys *keys, struct error *err)
{
    struct buffer text = {0};
    int status = log_key_public_text(keys, &text) == STATUS_OK
        ? write_file(dir, LOG_KEY_PUBLIC_FILE, buffer_bytes(&text), err)
        : error_set(err, STATUS_NO_MEMORY, "%s/" LOG_KEY_PUBLIC_FILE ": out of memory", dir);
    buffer_deinit(&text);
    return status;
}

int log_key_save(const char *dir, const struct log_keys *key, struct error *err)
{
    char line[NOTE_KEY_TEXT_SIZE];
    int status = log_key_save_public(dir, &key->keys, err);
    if (status == STATUS_OK) {
        size_t size = strlen(note_signer_text(&key->signer, line));
        line[size] = '\n';
        status = write_file(dir, LOG_KEY_FILE, bytes_of(line, size + 1), err);
        explicit_bzero(line, sizeof line);
    }
    return status;
}

static int create(
    const char *dir, const uint8_t cluster[UUID_SIZE], struct log_keys *key, struct error *err)
{
    char name[CHECKPOINT_KEY_NAME_SIZE];
    int status = log_key_read_public(dir, &key->keys, err);
    status = status == STATUS_NOT_FOUND ? STATUS_OK : status;
    for (size_t i = 0; status == STATUS_OK && i < key->keys.count; i++) {
        if (check_cluster(&key->keys.keys[i], cluster, err) != STATUS_OK) {
            status = error_wrap(err, STATUS_INVALID, "%s/" LOG_KEY_PUBLIC_FILE, dir);
        }
    }
    if (status == STATUS_OK) {
        status =
            note_signer_make(&key->signer, checkpoint_key_name(cluster, name), NOTE_KEY_LOG, err);
    }
    if (status == STATUS_OK) {
        status = log_key_list(&key->keys, &key->signer.key, cluster, err);
    }
    return status == STATUS_OK ? log_key_save(dir, key, err) : status;
}

int log_key_create(const char *dir, const uint8_t cluster[UUID_SIZE], struct error *err)
{
    struct log_keys key;
    int status = create(dir, cluster, &key, err);
    log_key_wipe(&key);
    return status;
}

void log_key_remove(const char *dir)
{
    static const char *const files[] = {
        LOG_KEY_FILE, LOG_KEY_FILE ".new", LOG_KEY_PUBLIC_FILE, LOG_KEY_PUBLIC_FILE ".new"};
    char path[PATH_MAX];
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        if (pem_file_path(path, dir, files[i], NULL) == STATUS_OK) {
            (void)unlink(path);
        }
    }
}
