/* The result of a search in the access log: the newest lines, or a summary of all lines.
 * Lines come in any order, from files and from other members. A line that comes twice counts once,
 * so a copy of a file does no harm.
 *
 * Threads: one at a time. */
#ifndef NODE_ACCESS_LOG_FINDINGS_H
#define NODE_ACCESS_LOG_FINDINGS_H

#include "node/access_log/read_line.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

enum {
    FOUND_PAGE_MAX = 1000,
    FOUND_LIMIT_MAX = FOUND_PAGE_MAX + 1, /* The last line shows that another page follows. */
    FOUND_GROUPS_MAX = 4000,
    FOUND_DAYS = 2048, /* A summary lists at most this many days before its newest read. */
};

struct found_read {
    struct read_line line; /* In a summary: the newest line of the row. */
    uint64_t hash;         /* The hash of the line. */
    uint64_t group;        /* A hash of what the lines of a summary's row have in common. */
    int64_t last_day;      /* The newest day that is set in `days`, in days since 1970. */
    uint8_t days[FOUND_DAYS / 8];
};

struct found_reads {
    const Zhurnal__Peer__V1__ScanReadsRequest *filter; /* Borrowed. */
    struct found_read *at;
    size_t count;
    uint64_t lost;                      /* Reads of the period that were not recorded. */
    uint32_t first_day;                 /* The first day of the access log. */
    uint32_t damaged_days, damaged_day; /* The period's damaged days: count, and newest. */
    int status;  /* The search's failure: STATUS_NO_MEMORY, or STATUS_TOO_LARGE for a summary. */
    size_t room; /* The capacity of `at`. It and the hash table `places` are private. */
    uint16_t *places;
};

/* Returns false if a number of the filter is out of range. Pass only valid filters below. */
bool found_filter_is_valid(const Zhurnal__Peer__V1__ScanReadsRequest *filter);

void found_init(struct found_reads *found, const Zhurnal__Peer__V1__ScanReadsRequest *filter);
void found_deinit(struct found_reads *found);

/* Adds the line if it matches the filter. */
void found_add(struct found_reads *found, const struct read_line *line);
void found_add_answer(
    struct found_reads *found, const Zhurnal__Peer__V1__ScanReadsResponse *answer);

/* Sorts the lines, newest first, and keeps at most filter->limit of them. No line may be added to a
 * summary afterwards. */
void found_sort(struct found_reads *found);

/* The days of a summary's row in ascending order, in the arena. NULL: no memory. */
uint32_t *found_days(const struct found_read *read, struct arena *arena, size_t *count);
/* The answer for another member, in the arena. False: no memory. */
bool found_to_answer(const struct found_reads *found, struct arena *arena,
    Zhurnal__Peer__V1__ScanReadsResponse *answer);

#endif
