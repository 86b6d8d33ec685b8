/* Removes erased texts from the log (a "scrub") while the node starts, if the log still has some
 * that an erasure record covers. The node starts even if the scrub fails. */
#include "base/steady_clock.h"
#include "base/systemd.h"
#include "journal/erasure/scrub.h"
#include "node/common/logline.h"
#include "node/common/store.h"
#include "node/threads/apply.h"
#include "storage/bad_page.h"
#include "storage/log_scrub.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

enum { TELL_EACH_MS = 2000, PERCENT = 100 };

struct stage {
    const char *what;
    uint64_t told_ms; /* When the progress was last reported. 0: never. */
};

/* Reports progress. The packaged unit sets no time limit for a start, but an operator may. */
static void tell(void *arg, uint64_t done, uint64_t total)
{
    struct stage *stage = arg;
    char state[256];
    if (stage->told_ms != 0 && steady_clock_ms() - stage->told_ms < TELL_EACH_MS) {
        return;
    }
    stage->told_ms = steady_clock_ms();
    const uint64_t percent = done * PERCENT / total;
    log_info("%s: percent=%" PRIu64 " records=%" PRIu64 " of=%" PRIu64, stage->what, percent, done,
        total);
    (void)snprintf(state, sizeof state, "STATUS=%s: %" PRIu64 "%%\nEXTEND_TIMEOUT_USEC=300000000",
        stage->what, percent);
    systemd_notify(state);
}

/* Only the views know whether an erasure record was accepted. After a power cut or a restore they
 * are empty, so they are updated first, or the scrub would need a second start. If apply pauses or
 * the log is damaged, the running node meets the same problem and reports it. */
static int catch_up(struct store *store, struct error *err)
{
    struct stage stage = {.what = "the views are being updated before a scrub"};
    struct log_bounds bounds;
    int status = log_flushed(&store->log, &bounds);
    while (status == STATUS_OK && store->applied < bounds.committed) {
        struct apply_piece piece;
        tell(&stage, store->applied, bounds.committed);
        status =
            apply_run(&store->journal, &store->log, store->applied + 1, bounds.committed, &piece);
        const bool goes_on = status == STATUS_OK || apply_parks(status) || piece.log_failed;
        store->applied = piece.upto;
        apply_piece_deinit(&piece);
        if (!goes_on) {
            journal_distrust(&store->journal);
            return error_set(err, STATUS_VIEWS_DAMAGED,
                "the views fail after index %" PRIu64 ", and the next start rebuilds them: %s",
                store->applied, status_text(status));
        }
    }
    return STATUS_OK;
}

/* Removes an unfinished copy of the log. Fails if LMDB crashed in it, to avoid a crash loop. */
static int clear(const char *path, struct error *why)
{
    char bad_page[DIRECTORY_PATH_SIZE];
    const bool has_crashed =
        directory_join(bad_page, path, LOG_SCRUB_FOLDER "/" BAD_PAGE_FILE) == STATUS_OK &&
        access(bad_page, F_OK) == 0;
    int status = log_scrub_clear(path, why);
    return status != STATUS_OK || !has_crashed
        ? status
        : error_set(why, STATUS_IO,
              "the node crashed during its last attempt to copy the log. Check the disk of %s",
              path);
}

static void note_failure(struct store *store, uint64_t erasure_record, const struct error *why)
{
    store->scrub_failure = *why;
    log_warn("the log is not scrubbed: act=%" PRIu64 " reason=\"%s\"", erasure_record, why->text);
}

/* Fails only if the log does not open again. */
static int scrub_log(
    struct store *store, const char *path, uint64_t erasure_record, struct error *err)
{
    const uint64_t began_ms = steady_clock_ms();
    struct stage stage = {.what = "the log is being scrubbed"};
    struct scrub scrub = {.log = &store->log,
        .journal = &store->journal,
        .erasure_record = erasure_record,
        .progress = tell,
        .arg = &stage};
    struct error why = {0};
    log_info("erased texts are scrubbed from the log before the node takes part in the cluster: "
             "act=%" PRIu64 " mark=%" PRIu64 " bytes=%" PRIu64,
        erasure_record, log_scrubbed(&store->log), log_size(&store->log));
    if (scrub_copy(&scrub, &why) != STATUS_OK) {
        note_failure(store, erasure_record, &why);
        return STATUS_OK;
    }
    log_files_close(&store->log_files);
    if (log_scrub_install(path, &why) != STATUS_OK) {
        note_failure(store, erasure_record, &why);
    }
    int status = store_reopen_log(store, err);
    if (status == STATUS_OK && log_scrubbed(&store->log) == erasure_record) {
        log_info("the log is scrubbed: act=%" PRIu64 " records=%" PRIu64 " parts=%" PRIu64
                 " ms=%" PRIu64,
            erasure_record, scrub.records, scrub.parts, steady_clock_ms() - began_ms);
    }
    return status;
}

int store_scrub(struct store *store, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    struct error why = {0};
    uint64_t erasure_record = 0;
    if (directory_join(path, store->path, "log") != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", store->path);
    }
    const int cleared = clear(path, &why);
    if (store->state.loss != STATE_WHOLE) {
        return STATUS_OK; /* No scrub: an incomplete log may lack what the views have applied. */
    }
    const bool catches_up = scrub_may_become_due(&store->log, store->applied);
    int status = catches_up ? catch_up(store, err) : STATUS_OK;
    if (status == STATUS_OK) {
        /* A failure is ignored: damaged views fail this start later, and the next rebuilds them. */
        (void)scrub_due(&store->log, &store->journal, &erasure_record);
    }
    if (erasure_record > 0 && cleared != STATUS_OK) {
        note_failure(store, erasure_record, &why);
    } else if (erasure_record > 0) {
        status = scrub_log(store, path, erasure_record, err);
    }
    if (catches_up || erasure_record > 0) {
        systemd_notify("STATUS=");
    }
    return status;
}
