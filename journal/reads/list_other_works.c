/* ListOtherWorks: the tests and other works that are planned in other subjects for the pupils of a
 * page, so that their teacher can choose a free day. */
#include "journal/facts/people.h"
#include "journal/model/planned_works.h"
#include "journal/reads/calls.h"

#include <inttypes.h>

struct search {
    struct source *source;
    const struct fact *opened;
    struct pupil_ids pupils;
    struct planned_works works;
};

/* A pupil's own page is omitted, because it would reveal his individual plan. */
static bool find_works(struct search *s, struct day_span days)
{
    struct page_list pages = {0};
    bool ok = pages_pupils_ever(s->source, s->opened, &s->pupils);
    for (size_t i = 0; ok && i < s->pupils.count; i++) {
        ok = pages_of_pupil(s->source, s->pupils.at[i], days, &pages);
    }
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        const struct fact *other = pages.at[i]->opened;
        ok = other->page.page == s->opened->page.page || other->page.year != s->opened->page.year ||
            other->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL ||
            pages_is_again(&pages, i) || planned_works_add(s->source, other, days, &s->works);
    }
    return ok;
}

static bool shares_pupil(struct search *s, const Zhurnal__V1__PlannedWork *work)
{
    const struct fact *other = pages_find(s->source, work->page);
    for (size_t i = 0; other != NULL && i < s->pupils.count; i++) {
        if (people_on_page(&s->source->facts, s->opened, s->pupils.at[i], work->day) != NULL &&
            people_on_page(&s->source->facts, other, s->pupils.at[i], work->day) != NULL) {
            return true;
        }
    }
    return false;
}

int reads_list_other_works(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListOtherWorksRequest *asked = request;
    Zhurnal__V1__ListOtherWorksResponse *out = reply;
    struct search s = {
        .source = &reading->source, .opened = pages_find(&reading->source, asked->page)};
    struct day_span days = {asked->from_day, asked->to_day};
    if (!read_rights_to_page(&reading->access, s.opened)) {
        return reading_refuse(reading);
    }
    if (s.opened == NULL) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "no page %" PRIu64 " in school %" PRIu64 ": check both ids", asked->page,
            asked->school);
    }
    const int status = reading_check_days(reading, &days);
    if (status != STATUS_OK) {
        return status;
    }
    bool ok = find_works(&s, days);
    for (size_t i = 0; ok && i < s.works.n_at; i++) {
        Zhurnal__V1__PlannedWork *work = s.works.at[i];
        work->title = source_copy(s.source, "");
        work->ref = NULL;
        ok = work->title != NULL &&
            (!shares_pupil(&s, work) || SOURCE_ADD(s.source, out, works, work));
    }
    return ok ? STATUS_OK : reading_no_memory(reading);
}
