#include "journal/model/plan.h"

#include "journal/facts/days.h"
#include "proto/short_names.h"

/* Returns the position of the topic with this number, or n_topics if there is none. */
static size_t find_topic(const Zhurnal__V1__PlanSet *set, uint32_t number)
{
    size_t i = 0;
    while (i < set->n_topics && set->topics[i]->number != number) {
        i++;
    }
    return i;
}

static void count_lesson(struct plan *plan, uint32_t number)
{
    size_t topic = number != 0 ? find_topic(plan->set, number) : plan->set->n_topics;
    if (topic == plan->set->n_topics || topic < plan->at) {
        return;
    }
    plan->hours = topic == plan->at ? plan->hours + 1 : 1;
    plan->at = topic;
}

void plan_open(struct plan *plan, struct source *source, const struct fact *opened)
{
    struct days days;
    struct fact_list list;
    uint32_t first;
    uint32_t last;
    uint32_t day;
    const struct fact *set =
        source_latest(source, facts_with_history(&source->facts, ROW_PAGE, opened->page.page, 0),
            KIND(PLAN_SET), UINT32_MAX);
    const Zhurnal__V1__Event *event = set != NULL ? source_event(source, set) : NULL;
    *plan = (struct plan){0};
    if (event == NULL || event->kind_case != KIND(PLAN_SET)) {
        return;
    }
    plan->set = event->plan_set;
    days_of_year(&source->facts, opened->page.year, &first, &last);
    days_open(&days, &source->facts, opened->page.page, first, last);
    while (days_next(&days, &day, &list)) {
        FOR_EACH_FACT_IN (fact, &source->facts, list, KIND(LESSON_HELD)) {
            count_lesson(plan, fact->lesson.plan_number);
            plan->day = day;
        }
    }
    days_close(&days);
}

void plan_next(struct plan *plan, uint32_t day, uint32_t *number, char **topic)
{
    struct plan copy = *plan;
    plan = day < plan->day ? &copy : plan;
    if (plan->set == NULL || plan->at >= plan->set->n_topics) {
        return;
    }
    uint32_t hours = plan->set->topics[plan->at]->hours;
    if (plan->hours >= (hours != 0 ? hours : 1)) {
        plan->at++;
        plan->hours = 0;
    }
    if (plan->at < plan->set->n_topics) {
        plan->hours++;
        *number = plan->set->topics[plan->at]->number;
        *topic = plan->set->topics[plan->at]->topic;
    }
}
