#include "node/access_log/findings.h"

#include "base/array.h"
#include "base/civil_day.h"
#include "base/numbers.h"
#include "base/time_units.h"
#include "proto/codec/field_bytes.h"

#include <stdlib.h>

enum { PLACES = 8192, FIRST_ROOM = 64, OFFSET_MAX_MINUTES = 24 * 60 };
static_assert(PLACES >= 2 * FOUND_GROUPS_MAX, "the hash table is at most half full");

typedef Zhurnal__Peer__V1__ScanReadsRequest scan_filter;

bool found_filter_is_valid(const scan_filter *filter)
{
    return filter->limit >= 1 && filter->limit <= FOUND_LIMIT_MAX && filter->from_ms >= 0 &&
        filter->from_ms <= READ_LINE_TIME_MAX && filter->to_ms >= 0 &&
        filter->to_ms <= READ_LINE_TIME_MAX && filter->before_ms >= 0 &&
        filter->utc_offset_minutes >= -OFFSET_MAX_MINUTES &&
        filter->utc_offset_minutes <= OFFSET_MAX_MINUTES;
}

void found_init(struct found_reads *found, const scan_filter *filter)
{
    assert(found_filter_is_valid(filter));
    *found = (struct found_reads){.filter = filter};
}

void found_deinit(struct found_reads *found)
{
    free(found->at);
    free(found->places);
    *found = (struct found_reads){0};
}

/* ---- the filter ---- */

static bool is_of_object(const scan_filter *filter, const struct read_line *line)
{
    for (size_t i = 0; i < filter->n_objects; i++) {
        const Zhurnal__Peer__V1__ScannedObject *object = filter->objects[i];
        if (object->id == line->object && object->kind == (uint32_t)line->kind &&
            line->index >= object->from_index && line->time_ms >= object->from_ms &&
            (object->gone_index == 0 || line->index < object->gone_index)) {
            return true;
        }
    }
    return filter->n_objects == 0;
}

static bool is_wanted(const scan_filter *filter, const struct read_line *line)
{
    /* A backup, or a replay of the whole log, is a read of every school. */
    bool is_of_school = filter->n_schools == 0 ||
        (line->school == 0 && line->kind == READ_OBJECT_SCHOOL) ||
        numbers_have(filter->schools, filter->n_schools, line->school);
    const char *name = strchr(filter->certificate, '/') != NULL ? line->certificate
                                                                : read_line_name(line->certificate);
    return is_of_school && line->time_ms >= filter->from_ms && line->time_ms <= filter->to_ms &&
        (filter->n_readers == 0 ||
            numbers_have(filter->readers, filter->n_readers, line->person)) &&
        (filter->certificate[0] == '\0' || strcmp(filter->certificate, name) == 0) &&
        (filter->call[0] == '\0' || strcmp(filter->call, line->call) == 0) &&
        is_of_object(filter, line);
}

/* ---- rows ---- */

static int newest_first(const void *left, const void *right)
{
    const struct found_read *a = left;
    const struct found_read *b = right;
    if (a->line.time_ms != b->line.time_ms) {
        return a->line.time_ms > b->line.time_ms ? -1 : 1;
    }
    return (a->hash < b->hash) - (a->hash > b->hash);
}

void found_sort(struct found_reads *found)
{
    if (found->count > 1) {
        qsort(found->at, found->count, sizeof *found->at, newest_first);
    }
    size_t kept = 0;
    for (size_t i = 0; !found->filter->summary && i < found->count; i++) {
        if (kept < found->filter->limit &&
            (kept == 0 || newest_first(&found->at[kept - 1], &found->at[i]) != 0)) {
            found->at[kept++] = found->at[i];
        }
    }
    found->count = found->filter->summary ? found->count : kept;
}

static struct found_read *new_row(struct found_reads *found, const struct read_line *line)
{
    struct found_read *grown = array_grow(found->at, found->count + 1, sizeof *grown, &found->room);
    if (grown == NULL) {
        found->status = STATUS_NO_MEMORY;
        return NULL;
    }
    found->at = grown;
    found->at[found->count] = (struct found_read){.line = *line, .hash = read_line_hash(line)};
    return &found->at[found->count++];
}

static void add_to_list(struct found_reads *found, const struct read_line *line)
{
    const scan_filter *filter = found->filter;
    bool was_shown = filter->before_ms != 0 && line->time_ms >= filter->before_ms &&
        (line->time_ms > filter->before_ms || read_line_hash(line) >= filter->before_hash);
    if (found->count >= 2 * (size_t)filter->limit + FIRST_ROOM) {
        found_sort(found);
    }
    if (!was_shown) {
        (void)new_row(found, line);
    }
}

/* ---- summaries ---- */

static size_t bit_of(int64_t day)
{
    return (size_t)((uint64_t)day % FOUND_DAYS);
}

static void note_day(struct found_read *row, int64_t day)
{
    row->days[bit_of(day) / 8] |= (uint8_t)(1U << bit_of(day) % 8);
    row->last_day = day > row->last_day ? day : row->last_day;
}

static uint64_t group_of(const scan_filter *filter, const struct read_line *line)
{
    const uint64_t numbers[] = {line->school, line->person, line->role, line->kind,
        filter->n_objects == 0 ? line->object : 0, line->status};
    uint64_t hash = read_line_mix_word(read_line_mix_word(0, line->certificate), line->call);
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        hash = read_line_mix(hash, numbers[i]);
    }
    return hash;
}

/* Returns the line's row of the summary. If it returns NULL, found->status has the reason. */
static struct found_read *add_to_summary(struct found_reads *found, const struct read_line *line)
{
    const uint64_t group = group_of(found->filter, line);
    found->places = found->places != NULL ? found->places : calloc(PLACES, sizeof *found->places);
    if (found->places == NULL) {
        found->status = STATUS_NO_MEMORY;
        return NULL;
    }
    size_t place = group % PLACES;
    while (found->places[place] != 0 && found->at[found->places[place] - 1].group != group) {
        place = (place + 1) % PLACES;
    }
    if (found->places[place] == 0 && found->count == FOUND_GROUPS_MAX) {
        found->status = STATUS_TOO_LARGE;
        return NULL;
    }
    struct found_read *row =
        found->places[place] != 0 ? &found->at[found->places[place] - 1] : new_row(found, line);
    if (row == NULL) {
        return NULL;
    }
    found->places[place] = (uint16_t)(row - found->at + 1);
    row->group = group;
    if (line->time_ms > row->line.time_ms) {
        row->line = *line;
        row->hash = read_line_hash(line);
    }
    int64_t local_ms = line->time_ms + (int64_t)found->filter->utc_offset_minutes * MS_IN_MINUTE;
    note_day(row, local_ms > 0 ? local_ms / MS_IN_DAY : 0);
    return row;
}

uint32_t *found_days(const struct found_read *read, struct arena *arena, size_t *count)
{
    size_t most = 1;
    for (size_t i = 0; i < sizeof read->days; i++) {
        most += (size_t)__builtin_popcount(read->days[i]);
    }
    uint32_t *days = arena_alloc(arena, most * sizeof *days);
    *count = 0;
    for (int64_t day = read->last_day - FOUND_DAYS + 1; days != NULL && day <= read->last_day;
         day++) {
        if ((read->days[bit_of(day) / 8] >> bit_of(day) % 8 & 1) != 0) {
            days[(*count)++] = civil_day_of_number(day);
        }
    }
    return days;
}

/* ---- lines and answers ---- */

void found_add(struct found_reads *found, const struct read_line *line)
{
    const scan_filter *filter = found->filter;
    if (read_line_is_gap(line)) {
        bool is_inside = line->time_ms <= filter->to_ms && line->index >= (uint64_t)filter->from_ms;
        found->lost += is_inside ? line->session : 0;
    } else if (is_wanted(filter, line) && filter->summary) {
        (void)add_to_summary(found, line);
    } else if (is_wanted(filter, line)) {
        add_to_list(found, line);
    }
}

void found_add_answer(struct found_reads *found, const Zhurnal__Peer__V1__ScanReadsResponse *answer)
{
    for (size_t i = 0; i < answer->n_reads; i++) {
        const Zhurnal__Peer__V1__ScannedRead *read = answer->reads[i];
        struct read_line line;
        if (!read_line_parse(field_bytes(read->line), &line)) {
            found->lost++;
            continue;
        }
        struct found_read *row = found->filter->summary ? add_to_summary(found, &line) : NULL;
        for (size_t k = 0; row != NULL && k < read->n_days; k++) {
            if (civil_day_exists(read->days[k])) {
                note_day(row, civil_day_number(read->days[k]));
            }
        }
        if (!found->filter->summary) {
            add_to_list(found, &line);
        }
    }
}

bool found_to_answer(const struct found_reads *found, struct arena *arena,
    Zhurnal__Peer__V1__ScanReadsResponse *answer)
{
    zhurnal__peer__v1__scan_reads_response__init(answer);
    answer->lost = found->lost;
    answer->damaged_days = found->damaged_days;
    answer->damaged_day = found->damaged_day;
    answer->first_day = found->first_day;
    answer->reads = arena_alloc(arena, (found->count + 1) * sizeof *answer->reads);
    for (size_t i = 0; answer->reads != NULL && i < found->count; i++) {
        char text[READ_LINE_SIZE];
        Zhurnal__Peer__V1__ScannedRead *read = arena_alloc(arena, sizeof *read);
        if (read == NULL) {
            return false;
        }
        zhurnal__peer__v1__scanned_read__init(read);
        read->line.len = read_line_format(&found->at[i].line, text) - 1;
        read->line.data = (uint8_t *)arena_copy(arena, text, read->line.len);
        read->days = found_days(&found->at[i], arena, &read->n_days);
        if (read->line.data == NULL || read->days == NULL) {
            return false;
        }
        answer->reads[answer->n_reads++] = read;
    }
    return answer->reads != NULL;
}
