/* The node's own log: one line for each event, on standard error.
 *
 *     2026-11-24T08:15:00.123Z info  role=follower term=3 leader=a2
 *
 * A line is a sentence, or key=value, or both. It never contains names, texts or other data of
 * persons, and no payloads or keys. Control characters from outside are replaced.
 *
 * If journald reads standard error, each line begins with its priority, such as <4> for a warning.
 *
 * Strangers must not be able to fill the disk: above LOGLINE_BURST lines a second, lines below
 * error are skipped and counted.
 *
 * Threads: any. */
#ifndef NODE_COMMON_LOGLINE_H
#define NODE_COMMON_LOGLINE_H

#include <stdbool.h>

enum logline_level { LOGLINE_DEBUG, LOGLINE_INFO, LOGLINE_WARN, LOGLINE_ERROR };

enum { LOGLINE_SIZE = 1024, LOGLINE_BURST = 100 };

/* Lines below this level are not written. LOGLINE_INFO at first. */
void logline_set_level(enum logline_level level);
/* Takes debug, info, warn and error. Returns false for any other word. */
bool logline_parse_level(const char *text, enum logline_level *level);

void log_debug(const char *format, ...) __attribute__((format(printf, 1, 2)));
void log_info(const char *format, ...) __attribute__((format(printf, 1, 2)));
void log_warn(const char *format, ...) __attribute__((format(printf, 1, 2)));
void log_error(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
