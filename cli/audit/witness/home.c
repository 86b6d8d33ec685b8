#include "cli/audit/witness/home.h"

#include "base/directory.h"
#include "base/file.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "cli/common/owner.h"
#include "cli/common/text_buffer.h"
#include "proto/proof/proof_text.h"
#include "proto/proof/witness_files.h"

#include <inttypes.h>
#include <sys/stat.h>

#define SIGNING_KEY "signing.key"
#define LOG_KEYS    "log.pub"

enum {
    FILE_MAX = 64 << 10,
    /* A last check dated further in the future had a wrong clock, and no node accepted it. */
    AHEAD_SECONDS = 600,
};

static int write_text(const char *dir, const char *name, struct buffer *text,
    enum file_access access, struct error *err)
{
    char path[WITNESS_PATH_SIZE];
    int status = witness_file_path(path, dir, name, err);
    status = status != STATUS_OK ? status
                                 : file_replace_if_changed(path, buffer_bytes(text), access, err);
    buffer_wipe(text);
    return status;
}

static int make_key(struct witness_home *home, const char *name, struct error *err)
{
    char line[NOTE_KEY_TEXT_SIZE];
    struct buffer text = {0};
    int status = note_signer_make(&home->signer, name, NOTE_KEY_WITNESS, err);
    if (status != STATUS_OK) {
        return status;
    }
    text_buffer_add(&text, "%s\n", note_signer_text(&home->signer, line));
    explicit_bzero(line, sizeof line);
    home->is_new = true;
    return write_text(home->dir, SIGNING_KEY, &text, FILE_PRIVATE, err);
}

static int open_key(struct witness_home *home, const char *name, struct error *err)
{
    const struct note_key *key = &home->signer.key;
    char line[NOTE_KEY_TEXT_SIZE];
    struct buffer text = {0};
    int status = witness_file_read(home->dir, SIGNING_KEY, FILE_MAX, &text, err);
    if (status == STATUS_OK &&
        (note_signer_parse(buffer_bytes(&text), &home->signer, NULL) != STATUS_OK ||
            key->type != NOTE_KEY_WITNESS)) {
        status = error_set(err, STATUS_CORRUPT,
            "%s/" SIGNING_KEY " is damaged. Restore it from a copy. Or delete it, and let the head "
            "record the new key",
            home->dir);
    }
    buffer_wipe(&text);
    status = status == STATUS_NOT_FOUND ? make_key(home, name, err) : status;
    if (status != STATUS_OK) {
        return status;
    }
    if (strcmp(key->name, name) != 0) {
        return error_set(err, STATUS_INVALID,
            "%s/" SIGNING_KEY
            " belongs to the witness %s, but the certificate to %s. Use the right certificate. Or "
            "delete the key, and let the head record the new one",
            home->dir, key->name, name);
    }
    text_buffer_add(&text, "%s\n", note_key_text(key, line));
    return write_text(home->dir, "witness.pub", &text, FILE_PUBLIC, err);
}

int witness_home_read_log_keys(const char *folder, struct note_keys *keys, struct error *err)
{
    struct buffer text = {0};
    keys->count = 0;
    int status = witness_file_read(folder, LOG_KEYS, FILE_MAX, &text, err);
    if (status == STATUS_OK && note_keys_parse(buffer_bytes(&text), keys, err) != STATUS_OK) {
        status = error_wrap(err, STATUS_INVALID, "%s/" LOG_KEYS, folder);
    }
    buffer_deinit(&text);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

int witness_home_add_log_key(
    struct witness_home *home, const struct note_key *key, struct error *err)
{
    struct note_keys *keys = &home->log_keys;
    for (size_t i = 0; i < keys->count; i++) {
        if (note_key_equal(&keys->keys[i], key)) {
            return STATUS_EXISTS;
        }
    }
    if (keys->count == NOTE_KEYS_MAX) {
        return error_set(err, STATUS_FULL, "%s/" LOG_KEYS " has %d keys, and cannot hold more",
            home->dir, NOTE_KEYS_MAX);
    }
    keys->keys[keys->count++] = *key;
    struct buffer text = {0};
    for (size_t i = 0; i < keys->count; i++) {
        char line[NOTE_KEY_TEXT_SIZE];
        text_buffer_add(&text, "%s\n", note_key_text(&keys->keys[i], line));
    }
    return write_text(home->dir, LOG_KEYS, &text, FILE_PUBLIC, err);
}

static int set_time(struct witness_home *home, struct error *err)
{
    struct buffer text = {0};
    uint64_t last = 0;
    home->now = wall_clock_ms() / MS_IN_S;
    (void)witness_file_read(home->dir, "last", FILE_MAX, &text, NULL);
    struct bytes rest = buffer_bytes(&text);
    if (proof_take_number(&rest, '\n', &last) && last >= (uint64_t)home->now &&
        last - (uint64_t)home->now < AHEAD_SECONDS) {
        home->now = (int64_t)last + 1;
    }
    buffer_clear(&text);
    text_buffer_add(&text, "%" PRId64 "\n", home->now);
    return write_text(home->dir, "last", &text, FILE_PUBLIC, err);
}

int witness_home_open(struct witness_home *home, const char *dir, const char *name, const char *tls,
    struct error *err)
{
    struct note_keys given = {0};
    *home = (struct witness_home){.dir = dir};
    int status = tls != NULL ? witness_home_read_log_keys(tls, &given, err) : STATUS_OK;
    status = status != STATUS_OK ? status : directory_make_by_umask(dir, err);
    status = status != STATUS_OK ? status : owner_become(dir, err);
    status = status != STATUS_OK ? status : lock_take(&home->lock, dir, err);
    if (status == STATUS_LOCKED) {
        return error_set(
            err, status, "another witness check is running in %s: try again after it", dir);
    }
    status = status != STATUS_OK ? status : witness_home_read_log_keys(dir, &home->log_keys, err);
    for (size_t i = 0; i < given.count && status == STATUS_OK; i++) {
        status = witness_home_add_log_key(home, &given.keys[i], err);
        status = status == STATUS_EXISTS ? STATUS_OK : status;
    }
    status = status != STATUS_OK ? status : set_time(home, err);
    return status != STATUS_OK ? status : open_key(home, name, err);
}

void witness_home_close(struct witness_home *home)
{
    note_signer_wipe(&home->signer);
    lock_release(&home->lock);
}
