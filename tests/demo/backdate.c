/* Gives `make run` its past. It reads a front end's requests from standard input, as school_day
 * writes them. It adds them to the log of a stopped node, each with the time of its first event.
 *
 *     backdate LOG_DIRECTORY...
 *
 * Name the logs of all three nodes. It writes to the newest one, and prints its name. Start that
 * node with only one other: then it must win the election, and the others copy its log.
 *
 * Exit: 0 done, 1 failed, 2 wrong use. */
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "journal/entry/entry.h"
#include "proto/short_names.h"
#include "storage/founding.h"
#include "tests/lib/school/school_draft.h"
#include "tests/lib/school/school_log.h"

#include <stdio.h>

enum { SESSIONS_MAX = 256, SESSIONS_LISTED_DAYS = 30 };

struct past {
    struct log_files files;
    struct log log;
    struct school_log writer;
    struct arena arena;
    struct {
        uint64_t person, id;
    } sessions[SESSIONS_MAX];
    size_t session_count;
};

static int open_log(struct past *past, const char *path)
{
    const struct log_options options = {.must_exist = true};
    struct error err;
    int status = log_files_open(&past->files, path, &options, &err);
    if (status == STATUS_OK) {
        status = log_open(&past->log, &past->files, FOUNDING_GROUP, &err);
    }
    if (status != STATUS_OK) {
        (void)fprintf(stderr, "backdate: %s\n", err.text);
    }
    return status;
}

/* Compares logs as an election does. NULL: one of them cannot be read. */
static const char *newest_of(struct past *past, char **paths)
{
    const char *newest = NULL;
    struct log_bounds best = {0};
    for (; *paths != NULL; paths++) {
        struct log_bounds bounds = {0};
        bool is_read =
            open_log(past, *paths) == STATUS_OK && log_flushed(&past->log, &bounds) == STATUS_OK;
        log_files_close(&past->files);
        if (!is_read) {
            return NULL;
        }
        if (bounds.last_term > best.last_term ||
            (bounds.last_term == best.last_term && bounds.last_index > best.last_index)) {
            newest = *paths;
            best = bounds;
        }
    }
    return newest;
}

/* ---- sessions ---- */

/* Once a teacher has signed in, the portal warns her of entries that come from anywhere else. So
 * the days between two runs are recorded in her last session, for as long as the portal lists that.
 */
static size_t place_of(const struct past *past, uint64_t person)
{
    size_t i = 0;
    while (i < past->session_count && past->sessions[i].person != person) {
        i++;
    }
    return i;
}

static void note_session(struct past *past, const Zhurnal__V1__Event *event)
{
    if (event->kind_case != KIND(SESSION_BEGUN)) {
        return;
    }
    size_t i = place_of(past, event->session_begun->person);
    if (i < SESSIONS_MAX) {
        past->sessions[i].person = event->session_begun->person;
        past->sessions[i].id = event->session_begun->session;
        past->session_count += i == past->session_count;
    }
}

/* Also takes the feature level from the log, because an older build may have founded it. */
static int read_sessions(struct past *past)
{
    const int64_t since_ms = wall_clock_ms() - (int64_t)SESSIONS_LISTED_DAYS * MS_IN_DAY;
    struct log_reader reader;
    struct record record;
    struct entry entry;
    log_reader_open(&reader, &past->log);
    for (uint64_t index = 1; log_read(&reader, index, &record); index++) {
        if (record.kind != RECORD_COMMAND) {
            continue;
        }
        past->writer.level = entry_stamped_level(record.payload);
        if (entry_recorded_at(record.payload) >= since_ms &&
            entry_decode(record.payload, &past->arena, &entry) == STATUS_OK) {
            for (size_t i = 0; i < entry.draft->n_events; i++) {
                note_session(past, entry.draft->events[i]);
            }
        }
        arena_reuse(&past->arena);
    }
    return log_reader_close(&reader);
}

/* ---- requests ---- */

/* STATUS_NOT_FOUND: the input has ended. */
static int read_request(struct bytes *request)
{
    static uint8_t data[DRAFT_REQUEST_SIZE];
    size_t size = 0;
    int byte = 0x80;
    for (unsigned shift = 0; (byte & 0x80) != 0 && shift < 32; shift += 7) {
        byte = getchar();
        if (byte == EOF) {
            return shift == 0 ? STATUS_NOT_FOUND : STATUS_MALFORMED;
        }
        size |= (size_t)(byte & 0x7f) << shift;
    }
    *request = bytes_of(data, size);
    return size <= sizeof data && fread(data, 1, size, stdin) == size ? STATUS_OK
                                                                      : STATUS_MALFORMED;
}

static int add_request(struct past *past, struct bytes request)
{
    struct submission submission;
    struct error err;
    arena_reuse(&past->arena);
    int status = submission_decode(request, &past->arena, &submission, &err);
    if (status != STATUS_OK) {
        return status;
    }
    const Zhurnal__V1__Draft *draft = submission.draft;
    if (draft->n_events == 0 || draft->actor == NULL) {
        return STATUS_INVALID;
    }
    const struct school_entry entry = {.request = request,
        .sender = SCHOOL_SENDER_FRONTEND,
        .school = draft->school,
        .at_ms = draft->events[0]->occurred_at_ms};
    size_t i = place_of(past, draft->actor->person);
    return school_log_add(
        &past->writer, &entry, i < past->session_count ? past->sessions[i].id : 0);
}

static int add_requests(struct past *past)
{
    struct bytes request;
    int status = school_log_begin(&past->writer, &past->log);
    if (status == STATUS_OK) {
        status = read_sessions(past);
    }
    while (status == STATUS_OK && (status = read_request(&request)) == STATUS_OK) {
        status = add_request(past, request);
    }
    return school_log_end(&past->writer, status == STATUS_NOT_FOUND ? STATUS_OK : status);
}

int main(int argc, char **argv)
{
    static struct past past;
    if (argc < 2) {
        (void)fputs("usage: backdate LOG_DIRECTORY...\n", stderr);
        return 2;
    }
    const char *path = newest_of(&past, argv + 1);
    if (path == NULL) {
        return 1;
    }
    arena_init(&past.arena, ENTRY_ARENA_LIMIT);
    int status = open_log(&past, path);
    if (status == STATUS_OK) {
        status = add_requests(&past);
    }
    log_files_close(&past.files);
    arena_reset(&past.arena);
    if (status != STATUS_OK) {
        (void)fprintf(stderr, "backdate: %s: %s\n", path, status_text(status));
        return 1;
    }
    return puts(path) == EOF;
}
