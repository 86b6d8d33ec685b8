#include "node/common/logline.h"

#include "base/time_text.h"
#include "base/time_units.h"
#include "base/wall_clock.h"

#include <stdarg.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

static const char *const names[] = {
    [LOGLINE_DEBUG] = "debug",
    [LOGLINE_INFO] = "info",
    [LOGLINE_WARN] = "warn",
    [LOGLINE_ERROR] = "error",
};

static _Atomic enum logline_level threshold = LOGLINE_INFO;

/* Counts the lines of the present second. It has no lock, so no thread waits for another's line. */
static struct {
    _Atomic int64_t second;
    atomic_uint written, left_out;
} burst;

/* The prefixes by which journald learns the priority of a line: see sd-daemon(3). */
static const char *const priorities[] = {
    [LOGLINE_DEBUG] = "<7>",
    [LOGLINE_INFO] = "<6>",
    [LOGLINE_WARN] = "<4>",
    [LOGLINE_ERROR] = "<3>",
};

/* JOURNAL_STREAM names journald's socket, but standard error may have been redirected since. */
static bool is_read_by_journald(void)
{
    // NOLINTNEXTLINE(concurrency-mt-unsafe): nothing sets the environment
    const char *stream = getenv("JOURNAL_STREAM");
    char own[64];
    struct stat at;
    if (stream == NULL || fstat(STDERR_FILENO, &at) != 0) {
        return false;
    }
    (void)snprintf(own, sizeof own, "%ju:%ju", (uintmax_t)at.st_dev, (uintmax_t)at.st_ino);
    return strcmp(stream, own) == 0;
}

void logline_set_level(enum logline_level level)
{
    threshold = level;
}

bool logline_parse_level(const char *text, enum logline_level *level)
{
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if (strcmp(text, names[i]) == 0) {
            *level = (enum logline_level)i;
            return true;
        }
    }
    return false;
}

static void defuse(char *line, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        if ((unsigned char)line[i] < ' ' || line[i] == '\x7f') {
            line[i] = '?';
        }
    }
}

/* If the line cannot be written, the node goes on without it. */
static void put_line(enum logline_level level, int64_t now_ms, const char *sentence)
{
    char line[LOGLINE_SIZE + 64];
    char time[TIME_TEXT_SIZE];
    size_t size = 0;
    if (is_read_by_journald()) {
        size = strlen(priorities[level]);
        memcpy(line, priorities[level], size);
    }
    int n = snprintf(line + size, sizeof line - size - 1, "%s %-5s %s",
        time_text(now_ms, TIME_AS_ISO, time), names[level], sentence);
    size_t room = sizeof line - size - 2;
    size += n < 0 ? 0 : (size_t)n > room ? room : (size_t)n;
    defuse(line, size);
    line[size++] = '\n';
    ssize_t written = write(STDERR_FILENO, line, size);
    (void)written;
}

static bool may_write(enum logline_level level, int64_t now_ms)
{
    if (atomic_exchange(&burst.second, now_ms / MS_IN_S) != now_ms / MS_IN_S) {
        char sentence[64];
        const unsigned left_out = atomic_exchange(&burst.left_out, 0);
        burst.written = 0;
        if (left_out > 0) {
            snprintf(sentence, sizeof sentence, "log lines were skipped: count=%u", left_out);
            put_line(LOGLINE_WARN, now_ms, sentence);
        }
    }
    if (level < LOGLINE_ERROR && burst.written >= LOGLINE_BURST) {
        burst.left_out++;
        return false;
    }
    burst.written++;
    return true;
}

static void say(enum logline_level level, const char *format, va_list arguments)
{
    char sentence[LOGLINE_SIZE];
    if (level < threshold) {
        return;
    }
    const int64_t now_ms = wall_clock_ms();
    if (may_write(level, now_ms)) {
        (void)vsnprintf(sentence, sizeof sentence, format, arguments);
        put_line(level, now_ms, sentence);
    }
}

#define LOGLINE_FUNCTION(name, level)  \
    void name(const char *format, ...) \
    {                                  \
        va_list arguments;             \
        va_start(arguments, format);   \
        say(level, format, arguments); \
        va_end(arguments);             \
    }

LOGLINE_FUNCTION(log_debug, LOGLINE_DEBUG)
LOGLINE_FUNCTION(log_info, LOGLINE_INFO)
LOGLINE_FUNCTION(log_warn, LOGLINE_WARN)
LOGLINE_FUNCTION(log_error, LOGLINE_ERROR)
