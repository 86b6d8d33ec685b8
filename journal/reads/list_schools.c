/* ListSchools: the id and the name of each school, and whether it is closed. */
#include "base/numbers.h"
#include "journal/facts/department.h"
#include "journal/model/quote.h"
#include "journal/reads/calls.h"
#include "journal/rules/closing.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"
#include <zhurnal/v1/cluster.pb-c.h>

static void add_closing(struct source *source, Zhurnal__V1__ListedSchool *school)
{
    const struct fact *closed = closing_find(&source->facts);
    if (closed == NULL) {
        return;
    }
    const Zhurnal__V1__Event *event = source_event(source, closed);
    school->closed_day = closed->day;
    school->closed = closed->day <= school->today;
    if (event->kind_case == KIND(SCHOOL_CLOSED)) {
        school->closed_reason = event->school_closed->reason;
    }
}

/* Adds nothing for an id under which entries were only refused. False: out of memory. */
static bool add_school(struct source *all, uint64_t id, Zhurnal__V1__ListSchoolsResponse *out)
{
    struct source source;
    source_init(&source, all->reader, id, 0, all->arena);
    const struct fact *registered =
        facts_newest(&source.facts, ROW_SCHOOL, 0, KIND(SCHOOL_REGISTERED));
    if (registered == NULL) {
        return true;
    }
    Zhurnal__V1__ListedSchool *school = source_new(all, &zhurnal__v1__listed_school__descriptor);
    if (!SOURCE_ADD(all, out, schools, school)) {
        return false;
    }
    school->school = id;
    school->name = quote_school_name(&source, 0);
    school->today = deadlines_day_at(&source.facts, all->reader->now_ms);
    school->department = department_find_naming(&source.facts) != NULL;
    add_closing(&source, school);
    return school->name != NULL;
}

/* An auditor whose certificate names some schools is not shown any other school. */
static bool is_listed_for(const Zhurnal__V1__Principal *caller, uint64_t id)
{
    return caller->kind != ZHURNAL__V1__PRINCIPAL_KIND__PRINCIPAL_KIND_AUDITOR ||
        caller->n_schools == 0 || numbers_have(caller->schools, caller->n_schools, id);
}

int reads_list_schools(struct reading *reading, const void *request, void *reply)
{
    const struct journal_reader *reader = reading->source.reader;
    bool has_memory = true;
    (void)request;
    /* A portal asks this first, so do not wait for the damage scan of all schools' data. */
    const char *begun = checked_glance_begin(reader->views);
    for (uint64_t id = 0; has_memory && journal_next_school(reader->views, reader->journal, &id);) {
        has_memory = !is_listed_for(reader->caller, id) || add_school(&reading->source, id, reply);
    }
    checked_glance_end(reader->views, begun);
    return has_memory ? STATUS_OK : reading_no_memory(reading);
}
