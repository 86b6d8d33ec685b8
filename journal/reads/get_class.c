/* GetClass: a table of a class's pupils and subjects in one period. For the summary sheet of a
 * year, the pupils have the results of all periods, also of those before they joined the class. */
#include "journal/model/results.h"
#include "journal/model/signed_page.h"
#include "journal/reads/calls.h"
#include "proto/short_names.h"
#include "proto/words/name_order.h"

#include <inttypes.h>

struct response {
    struct reading *reading;
    struct source *source;
    uint64_t class_id;
    struct day_span days; /* The days of the requested period. */
    struct period_list periods;
    Zhurnal__V1__GetClassResponse *reply;
    struct result_list results;
};

static struct day_span days_of(const struct fact *period)
{
    return (struct day_span){period->period.first_day, period->period.last_day};
}

/* An id of 0 means today's period. During exams, which have no means, that is the last quarter. */
static int find_periods(struct response *r, uint64_t id, uint8_t grade, bool all_of_year)
{
    const struct day_span always = {0, READING_LAST_DAY};
    struct period_list all = {0};
    const struct fact *found = NULL;
    if (!results_periods(r->source, always, 0, id != 0 ? 0 : grade, &all)) {
        return reading_no_memory(r->reading);
    }
    for (size_t i = 0; i < all.n_at; i++) {
        const struct fact *period = all.at[i];
        bool has_means = period->period.period_kind <= ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
        bool is_wanted = id != 0 ? period->period.period == id
                                 : has_means &&
                (found == NULL || reading_is_nearer(r->reading, days_of(period), days_of(found)));
        found = is_wanted ? period : found;
    }
    if (found == NULL) {
        return error_set(r->reading->err, STATUS_NOT_FOUND,
            "there is no such period: GetSchool lists those of the year");
    }
    r->days = days_of(found);
    bool ok = all_of_year
        ? results_periods(r->source, always, found->period.year, grade, &r->periods)
        : SOURCE_ADD(r->source, &r->periods, at, found);
    return ok ? STATUS_OK : reading_no_memory(r->reading);
}

static bool add_pupil(struct response *r, uint64_t id)
{
    const struct day_span days = r->days;
    struct page_list pages = {0};
    struct day_span enrolment;
    if (!pages_enrolment_in(r->source, id, r->class_id, days, &enrolment)) {
        return true;
    }
    Zhurnal__V1__PagePupil *pupil = source_new(r->source, &zhurnal__v1__page_pupil__descriptor);
    if (!SOURCE_ADD(r->source, r->reply, pupils, pupil)) {
        return false;
    }
    pupil->person = id;
    pupil->name = source_stated_name(r->source, id, &pupil->name_state);
    pupil->from_day = enrolment.from > days.from ? enrolment.from : 0;
    pupil->to_day = enrolment.to < days.to ? enrolment.to : 0;
    return pupil->name != NULL && pages_of_marks(r->source, id, days, &pages) &&
        results_add(r->source, id, 0, &pages, &r->periods, &r->results);
}

static bool read_class(struct response *r)
{
    struct pupil_ids ids;
    struct page_list pages = {0};
    bool ok = pages_pupils_of_row(r->source,
                  facts_with_history(&r->source->facts, ROW_CLASS, r->class_id, 0), &ids) &&
        pages_of_class(r->source, r->class_id, r->days, &pages);
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = add_pupil(r, ids.at[i]);
    }
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        const struct fact *opened = pages.at[i]->opened;
        if (r->periods.n_at != 1 || signed_page_is_in_period(r->source, opened, r->periods.at[0])) {
            Zhurnal__V1__PageSummary *page = pages_summary(r->source, opened, r->days);
            ok = SOURCE_ADD(r->source, r->reply, pages, page);
        }
    }
    name_order_sort_pupils(r->reply->pupils, r->reply->n_pupils);
    pages_sort(r->reply->pages, r->reply->n_pages);
    r->reply->results = r->results.at;
    r->reply->n_results = r->results.n_at;
    return ok;
}

int reads_get_class(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetClassRequest *asked = request;
    struct response r = {.reading = reading,
        .source = &reading->source,
        .class_id = asked->class_id,
        .reply = reply};
    if (!read_rights_to_class(&reading->access, r.class_id)) {
        return reading_refuse(reading);
    }
    const struct fact *formed =
        facts_newest(&r.source->facts, ROW_CLASS, r.class_id, KIND(CLASS_FORMED));
    if (formed == NULL) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "no class %" PRIu64 " in school %" PRIu64
            ": check both ids, or ask again with min_index if it was formed just now",
            r.class_id, r.source->facts.school);
    }
    int status = find_periods(&r, asked->period, formed->class_formed.grade, asked->all_periods);
    if (status != STATUS_OK) {
        return status;
    }
    return read_class(&r) ? STATUS_OK : reading_no_memory(reading);
}
