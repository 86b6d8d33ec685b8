#include "cli/repair/backup_until.h"

#include "journal/entry/entry.h"

static void add_place(struct backup_until *until)
{
    if (until->last_ms != 0 && until->last_ms <= until->time_ms &&
        until->count < UNTIL_PLACES_MAX) {
        until->places[until->count].index = until->last;
        until->places[until->count++].time_ms = until->last_ms;
    }
}

void backup_until_inspect(struct backup_until *until, const struct record *record)
{
    if (record_is_entry(record->kind)) {
        int64_t time_ms = entry_recorded_at(record->payload);
        if (time_ms > until->time_ms) {
            add_place(until);
        }
        until->last_ms = time_ms;
    }
    until->last = record->index;
}

void backup_until_end(struct backup_until *until)
{
    add_place(until);
}
