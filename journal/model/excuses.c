#include "journal/model/excuses.h"

#include "base/civil_day.h"
#include "journal/facts/merges.h"
#include "journal/rules/lessons.h"
#include "proto/short_names.h"

uint8_t excuses_reason(struct source *source, uint64_t pupil, uint32_t day)
{
    const struct fact *newest = NULL;
    FOR_EACH_FACT (fact, &source->facts, ROW_PERSON, pupil, KIND(ABSENCE_EXCUSED)) {
        if (fact->excuse.from_day <= day &&
            (fact->excuse.to_day == 0 || day <= fact->excuse.to_day) &&
            (newest == NULL || fact->index >= newest->index)) {
            newest = fact;
        }
    }
    return newest != NULL ? newest->excuse.reason : 0;
}

bool excuses_is_reported(struct source *source, uint64_t pupil, uint32_t day, uint64_t author)
{
    if (!civil_day_exists(day)) { /* Feature level 1 accepted lessons on invalid dates too. */
        return false;
    }
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool is_found = false;
    facts_walk_open(&walk, &source->facts, ROW_MESSAGES, pupil,
        fact_month(civil_day_add(day, -ABSENCES_AHEAD_DAYS)));
    while (!is_found && facts_walk_next(&walk, &row, &list)) {
        FOR_EACH_FACT_IN (report, &source->facts, list, KIND(ABSENCE_REPORTED)) {
            is_found = is_found ||
                (report->excuse.from_day <= day && day <= report->excuse.to_day &&
                    (author == 0 || merges_kept(&source->facts, report->author) == author));
        }
    }
    facts_walk_close(&walk);
    return is_found;
}
