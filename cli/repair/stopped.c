#include "cli/repair/stopped.h"

#include "base/directory.h"
#include "cli/common/command.h"
#include "storage/founding.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

int stopped_open(struct stopped *stopped, const char *data, struct error *err)
{
    char state_path[CLI_PATH_SIZE];
    char log_path[CLI_PATH_SIZE];
    const struct log_options options = {.must_exist = true, .ahead = RESERVE_AHEAD};
    *stopped = (struct stopped){.state.fd = -1};
    if (!founding_stands(data)) {
        return error_set(err, STATUS_NOT_FOUND, "%s is not the data directory of a node", data);
    }
    if (directory_join(state_path, data, "state") != STATUS_OK ||
        directory_join(log_path, data, "log") != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", data);
    }
    int status = lock_take(&stopped->lock, data, err);
    if (status == STATUS_OK) {
        status = state_open(&stopped->state, state_path, err);
    }
    if (status == STATUS_OK && (stopped->state.loss & STATE_LOG_LOST)) {
        status = error_set(err, STATUS_CORRUPT,
            "this node has lost its log, and has not finished copying it from the others. "
            "%s/log.damaged-1 has what is left of the first log that it discarded",
            data);
    }
    if (status == STATUS_OK) {
        status = log_files_open(&stopped->files, log_path, &options, err);
    }
    return status == STATUS_OK
        ? log_open(&stopped->log, &stopped->files, stopped->state.identity.group, err)
        : status;
}

bool stopped_uncertain(const struct stopped *stopped)
{
    return stopped->state.is_uncertain || log_is_uncertain(&stopped->log);
}

/* Removes the views' file `stamp`, so that the next start rebuilds them (storage/views.h). */
static int drop_views(const char *data, uint32_t group)
{
    char name[sizeof "views/4294967295/stamp"];
    char path[DIRECTORY_PATH_SIZE];
    (void)snprintf(name, sizeof name, "views/%" PRIu32 "/stamp", group);
    int status = directory_join(path, data, name);
    if (status == STATUS_OK && unlink(path) != 0) {
        return errno == ENOENT ? STATUS_OK : STATUS_IO;
    }
    return status == STATUS_OK ? directory_sync_parent(path) : status;
}

int stopped_accept_end(struct stopped *stopped, const char *data, struct error *err)
{
    int status = drop_views(data, stopped->state.identity.group);
    if (status == STATUS_OK) {
        status = log_resume(&stopped->log, &stopped->state);
    }
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "cannot write in %s: %s", data, status_text(status));
}

void stopped_close(struct stopped *stopped)
{
    log_files_close(&stopped->files);
    state_close(&stopped->state);
    lock_release(&stopped->lock);
}
