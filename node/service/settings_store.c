#include "node/service/settings_store.h"

#include "base/file.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "node/common/logline.h"
#include "rpc/cluster/signed_settings/settings_file.h"

#include <stdio.h>
#include <sys/stat.h>

enum {
    RETRY_MS = 10000,
    CALLERS_EVERY_MS = 3600 * 1000, /* The greatest age of the times in the file `callers`. */
    CALLERS_FILE_MAX = 4 << 20,
};

/* ---- reading ---- */

static int load(
    struct settings_store *settings_store, const char *path, size_t *bad_lines, struct error *err)
{
    struct settings_loading loading = {0};
    int status = signed_settings_load(settings_store->settings, path, &loading, err);
    *bad_lines = loading.bad_lines;
    if (loading.bad_lines > 0) {
        log_warn("some signed settings are damaged or forged, and are ignored. Those that the log "
                 "or the other nodes have are restored from there: file=%s lines=%zu",
            path, loading.bad_lines);
    }
    return status;
}

void settings_store_import(struct settings_store *settings_store, const char *authority)
{
    char path[DIRECTORY_PATH_SIZE];
    struct error err;
    size_t bad_lines;
    const char *slash = strrchr(authority, '/');
    int size = slash != NULL ? (int)(slash - authority) + 1 : 0;
    if (snprintf(path, sizeof path, "%.*s" SIGNED_SETTINGS_FILE, size, authority) <
            (int)sizeof path &&
        load(settings_store, path, &bad_lines, &err) != STATUS_OK) {
        log_warn("the signed settings beside the CA's certificate cannot be read: %s", err.text);
    }
}

/* The portals report again within seconds, so a lost file costs little. */
static void load_callers(struct settings_store *settings_store)
{
    struct buffer text = {0};
    if (file_read(settings_store->callers_path, CALLERS_FILE_MAX, &text, NULL) == STATUS_OK &&
        text.size > 0) {
        callers_decode(&settings_store->callers, buffer_bytes(&text));
    }
    buffer_deinit(&text);
}

int settings_store_open(struct settings_store *settings_store, const char *data,
    const char *authority, struct error *err)
{
    size_t bad_lines = 0;
    LIST_INIT(&settings_store->waiting);
    if (directory_join(settings_store->signed_settings_path, data, SIGNED_SETTINGS_FILE) !=
            STATUS_OK ||
        directory_join(settings_store->callers_path, data, "callers") != STATUS_OK) {
        return error_set(err, STATUS_INVALID, "the path of the data directory is too long");
    }
    int status = signed_settings_create_for(&settings_store->settings, authority, err);
    if (status == STATUS_OK) {
        status = load(settings_store, settings_store->signed_settings_path, &bad_lines, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    settings_store->saved_count =
        bad_lines > 0 ? SIZE_MAX : signed_settings_version(settings_store->settings);
    settings_store_import(settings_store, authority);
    load_callers(settings_store);
    return STATUS_OK;
}

void settings_store_close(struct settings_store *settings_store)
{
    signed_settings_destroy(settings_store->settings);
    settings_store->settings = NULL;
    callers_deinit(&settings_store->callers);
}

/* ---- saving ---- */

static struct settings_store *settings_store_of(struct pool_job *job)
{
    return (void *)((char *)job - offsetof(struct settings_store, job));
}

static void save(struct pool_job *job)
{
    struct settings_store *settings_store = settings_store_of(job);
    settings_store->result = (struct error){0};
    if (settings_store->signed_settings_text.size > 0) {
        (void)file_replace(settings_store->signed_settings_path,
            buffer_bytes(&settings_store->signed_settings_text), FILE_OF_DIRECTORY_OWNER,
            &settings_store->result);
    }
    if (settings_store->callers_text.size > 0) {
        (void)file_replace(settings_store->callers_path,
            buffer_bytes(&settings_store->callers_text), FILE_OF_DIRECTORY_OWNER, NULL);
    }
}

static void end_waits(struct settings_store *settings_store)
{
    struct settings_store_wait *wait = LIST_FIRST(&settings_store->waiting);
    while (wait != NULL) {
        struct settings_store_wait *next = LIST_NEXT(wait, link);
        if (settings_store->failure.status != STATUS_OK ||
            wait->count <= settings_store->saving_count) {
            settings_store_unwait(wait);
            wait->done(wait);
        }
        wait = next;
    }
}

static void on_saved(struct pool_job *job)
{
    struct settings_store *settings_store = settings_store_of(job);
    bool had_signed_settings = settings_store->signed_settings_text.size > 0;
    settings_store->is_saving = false;
    buffer_deinit(&settings_store->signed_settings_text);
    buffer_deinit(&settings_store->callers_text);
    if (!had_signed_settings) {
        return;
    }
    if (settings_store->result.status == STATUS_OK) {
        settings_store->saved_count = settings_store->saving_count;
    } else if (settings_store->failure.status == STATUS_OK) {
        log_warn("the signed settings are in effect, but their file is not up to date: %s",
            settings_store->result.text);
    }
    settings_store->failure = settings_store->result;
    settings_store->retry_ms =
        settings_store->result.status == STATUS_OK ? 0 : uv_now(job->pool->loop) + RETRY_MS;
    end_waits(settings_store);
}

void settings_store_turn(struct settings_store *settings_store, struct pool *pool, uint64_t now_ms)
{
    if (settings_store->is_saving) {
        return;
    }
    if (settings_store->saved_count != signed_settings_version(settings_store->settings) &&
        now_ms >= settings_store->retry_ms) {
        settings_store->saving_count = signed_settings_version(settings_store->settings);
        if (signed_settings_text(settings_store->settings, &settings_store->signed_settings_text) !=
            STATUS_OK) {
            buffer_deinit(&settings_store->signed_settings_text);
        }
    }
    if (settings_store->callers.has_news || now_ms >= settings_store->callers_due_ms) {
        settings_store->callers.has_news = false;
        settings_store->callers_due_ms = now_ms + CALLERS_EVERY_MS;
        callers_refresh(&settings_store->callers, wall_clock_ms());
        if (callers_encode(&settings_store->callers, &settings_store->callers_text) != STATUS_OK ||
            settings_store->callers_text.size == 0) {
            buffer_deinit(&settings_store->callers_text);
        }
    }
    if (settings_store->signed_settings_text.size > 0 || settings_store->callers_text.size > 0) {
        settings_store->is_saving = true;
        settings_store->job =
            (struct pool_job){.run = save, .done = on_saved, .kind = "saving the settings"};
        pool_give(pool, &settings_store->job);
    }
}

bool settings_store_wait(struct settings_store *settings_store, struct settings_store_wait *wait)
{
    wait->count = signed_settings_version(settings_store->settings);
    if (settings_store->saved_count == wait->count || settings_store->failure.status != STATUS_OK) {
        return false;
    }
    LIST_INSERT_HEAD(&settings_store->waiting, wait, link);
    return true;
}

void settings_store_unwait(struct settings_store_wait *wait)
{
    LIST_REMOVE(wait, link);
}

/* ---- callers ---- */

void settings_store_note_caller(
    struct settings_store *settings_store, struct bytes certificate, bool present)
{
    struct certificate shown;
    if (certificate_parse_der(certificate, &shown, NULL) != STATUS_OK) {
        return;
    }
    if (present &&
        signed_settings_find(
            settings_store->settings, bytes_of(shown.signed_sha256, SHA256_SIZE)) == NULL) {
        (void)signed_settings_add_der(
            settings_store->settings, certificate, NULL); /* A full set is no reason to refuse. */
    }
    if (shown.identity.kind != IDENTITY_NODE) {
        callers_note(&settings_store->callers, &shown, present, wall_clock_ms());
    }
}

void settings_store_note_expired(
    struct settings_store *settings_store, const struct identity *identity)
{
    int64_t now_ms = wall_clock_ms();
    /* If the certificate is unknown here, so is its expiry date. The present time stands for it. */
    struct certificate shown = {.identity = *identity, .not_after_s = now_ms / MS_IN_S};
    memcpy(shown.signed_sha256, identity->certificate_sha256, SHA256_SIZE);
    for (size_t i = 0; i < signed_settings_count(settings_store->settings); i++) {
        const struct certificate *known =
            &signed_settings_at(settings_store->settings, i)->certificate;
        if (memcmp(known->identity.certificate_sha256, identity->certificate_sha256, SHA256_SIZE) ==
            0) {
            shown = *known;
        }
    }
    if (identity->kind != IDENTITY_NODE) {
        callers_note_expired(&settings_store->callers, &shown, now_ms);
    }
}
