#include "storage/chain/backup_name.h"

#include "base/text_match.h"
#include "base/time_units.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#define PROGRAM     "zhurnal-"
#define TIME_FORMAT "%Y%m%dT%H%M%SZ"
#define FULL        ".backup"
#define INCREMENT   ".increment.backup"

static size_t put_prefix(uint64_t node, char name[BACKUP_NAME_SIZE])
{
    return (size_t)snprintf(name, BACKUP_NAME_SIZE, PROGRAM "%" PRIx64 "-", node);
}

static bool make(uint64_t node, int64_t at_ms, bool is_increment, char name[BACKUP_NAME_SIZE])
{
    struct tm tm;
    const time_t at = (time_t)(at_ms / MS_IN_S);
    size_t size = put_prefix(node, name);
    return gmtime_r(&at, &tm) != NULL &&
        strftime(name + size, BACKUP_NAME_SIZE - size,
            is_increment ? TIME_FORMAT INCREMENT : TIME_FORMAT FULL, &tm) > 0;
}

bool backup_name_make(uint64_t node, int64_t at_ms, char name[BACKUP_NAME_SIZE])
{
    return make(node, at_ms, false, name);
}

bool backup_name_make_increment(uint64_t node, int64_t at_ms, char name[BACKUP_NAME_SIZE])
{
    return make(node, at_ms, true, name);
}

int64_t backup_name_time(uint64_t node, const char *name)
{
    char prefix[BACKUP_NAME_SIZE];
    struct tm tm = {0};
    size_t size = put_prefix(node, prefix);
    if (strncmp(name, prefix, size) != 0) {
        return 0;
    }
    const char *end = strptime(name + size, TIME_FORMAT, &tm);
    return end != NULL && (strcmp(end, FULL) == 0 || strcmp(end, INCREMENT) == 0)
        ? (int64_t)timegm(&tm) * MS_IN_S
        : 0;
}

uint64_t backup_name_node(const char *name)
{
    enum { HEX = 16 };
    return text_begins_with(name, PROGRAM) ? strtoull(name + strlen(PROGRAM), NULL, HEX) : 0;
}

/* If the header has no sequence number, the time in the name must match that in the header. */
bool backup_name_is_automatic(const char *name, const struct backup_head *head)
{
    const int64_t at_ms = backup_name_time(head->node, name);
    return at_ms != 0 && (head->number != 0 || at_ms / MS_IN_S == head->made_at_ms / MS_IN_S);
}

static bool ends_with(const char *name, const char *ending)
{
    size_t size = strlen(name);
    return size > strlen(ending) && strcmp(name + size - strlen(ending), ending) == 0;
}

bool backup_name_is_increment(const char *name)
{
    return ends_with(name, INCREMENT);
}

bool backup_name_is_unfinished(uint64_t node, const char *name)
{
    char prefix[BACKUP_NAME_SIZE];
    size_t size = put_prefix(node, prefix);
    return strncmp(name, prefix, size) == 0 && ends_with(name, FULL ".new");
}
