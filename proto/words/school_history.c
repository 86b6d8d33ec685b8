#include "proto/words/school_history.h"

#include "proto/short_names.h"

struct school_history school_history_of(const Zhurnal__V1__GetSchoolResponse *school)
{
    return (struct school_history){.facts = school->facts, .count = school->n_facts};
}

const char *school_history_name(struct school_history history, uint32_t day)
{
    const char *name = "";
    for (size_t i = 0; i < history.count; i++) {
        const Zhurnal__V1__Event *event = history.facts[i]->event;
        if (event->kind_case == KIND(SCHOOL_REGISTERED)) {
            name = event->school_registered->name;
        } else if (event->kind_case == KIND(SCHOOL_RENAMED) && event->day <= day) {
            name = event->school_renamed->name;
        }
    }
    return name;
}

uint32_t school_history_document_day(uint32_t last_day, uint32_t today)
{
    return last_day != 0 && last_day < today ? last_day : today;
}

int32_t school_history_offset(struct school_history history, int64_t at_ms)
{
    int32_t minutes = 0;
    int64_t since_ms = INT64_MIN;
    for (size_t i = 0; i < history.count; i++) {
        const Zhurnal__V1__Event *event = history.facts[i]->event;
        if (event->kind_case == KIND(SCHOOL_REGISTERED) && since_ms == INT64_MIN) {
            minutes = event->school_registered->utc_offset_minutes;
        } else if (event->kind_case == KIND(UTC_OFFSET_SET) &&
            event->utc_offset_set->from_ms <= at_ms && event->utc_offset_set->from_ms >= since_ms) {
            since_ms = event->utc_offset_set->from_ms;
            minutes = event->utc_offset_set->minutes;
        }
    }
    return minutes;
}
