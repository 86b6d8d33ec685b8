#include "journal/rules/records.h"

#include "journal/facts/accounts.h"
#include "journal/facts/days.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/rules/locks.h"
#include "proto/short_names.h"

/* ---- pages ---- */

static void add_pages_of(struct facts *facts, uint64_t owner, struct merges_list *pages)
{
    for (size_t i = 0; i < pages->count; i++) {
        if (pages->at[i].page.owner == owner) {
            return;
        }
    }
    FOR_EACH_FACT (fact, facts, ROW_PAGES_OF, owner, ANY_KIND) {
        merges_append(facts, pages, fact);
    }
}

/* A pupil keeps the marks of an enrolment that was voided, so such moves count too. */
static void add_pages(struct facts *facts, uint64_t pupil, struct merges_list *pages)
{
    const struct fact_list moves = merges_moves_of(facts, pupil);
    FOR_EACH_FACT_WITH_HISTORY (fact, moves) {
        uint64_t owner = people_entered(fact);
        if (owner != 0) {
            add_pages_of(facts, owner, pages);
        }
    }
    add_pages_of(facts, pupil, pages);
}

/* The days of the pupil's first and last move. first is after last if there is none. */
struct span {
    uint32_t first, last;
};

static struct span span_of(struct fact_list moves)
{
    struct span span = {.first = UINT32_MAX};
    FOR_EACH_FACT_WITH_HISTORY (fact, moves) {
        if (fact_is_class_move(fact)) {
            span.first = fact->day < span.first ? fact->day : span.first;
            span.last = fact->day > span.last ? fact->day : span.last;
        }
    }
    return span;
}

/* ---- lessons ---- */

struct search {
    struct facts *facts;
    uint64_t person;
    facts_each_cb each;
    void *arg;
};

/* Calls each() for all facts of the page's lessons from that day on. Only lessons that were in
 * force at the index count. Index 0 means now. */
static bool scan_lessons(struct facts *facts, uint64_t page, uint32_t first_day, uint64_t index,
    facts_each_cb each, void *arg)
{
    struct days days;
    struct fact_list list;
    uint32_t day;
    bool goes_on = true;
    days_open(&days, facts, page, first_day, UINT32_MAX);
    while (goes_on && days_next(&days, &day, &list)) {
        for (size_t i = 0; goes_on && i < list.count; i++) {
            const struct fact *fact = &list.at[i];
            goes_on = fact->kind != KIND(LESSON_HELD) || !fact_stood_at(fact, index) ||
                facts_scan(facts, ROW_LESSON, fact->lesson.lesson, each, arg);
        }
    }
    days_close(&days);
    return goes_on;
}

static bool give_own(void *arg, const struct fact *fact)
{
    const struct search *s = arg;
    struct fact copy = *fact;
    uint64_t *fields[EVENT_PERSONS_MAX];
    return !facts_in_force(s->facts, fact) || event_table_persons(&copy, fields) == 0 ||
        *fields[0] != s->person || s->each(s->arg, fact);
}

bool records_of_lessons(struct facts *facts, uint64_t pupil, facts_each_cb each, void *arg)
{
    struct search search = {.facts = facts, .person = pupil, .each = each, .arg = arg};
    struct merges_list pages = {0};
    uint32_t first_day = span_of(merges_moves_of(facts, pupil)).first;
    bool goes_on = true;
    add_pages(facts, pupil, &pages);
    for (size_t i = 0; goes_on && i < pages.count; i++) {
        goes_on = scan_lessons(facts, pages.at[i].page.page, first_day, 0, give_own, &search);
    }
    return goes_on;
}

/* ---- final marks ---- */

bool records_of_periods(struct facts *facts, uint64_t pupil, facts_each_cb each, void *arg)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool goes_on = true;
    facts_walk_open(&walk, facts, ROW_FINALS, pupil, 0);
    while (goes_on && facts_walk_next(&walk, &row, &list)) {
        FOR_EACH_FACT_IN (fact, facts, list, ANY_KIND) {
            goes_on = goes_on && each(arg, fact);
        }
    }
    facts_walk_close(&walk);
    return goes_on;
}

static bool give_clashing(void *arg, const struct fact *fact)
{
    const struct search *s = arg;
    FOR_EACH_FACT_OF_PAIR (own, s->facts, ROW_FINALS, s->person, fact->final.subject, ANY_KIND) {
        if (fact_is_final_mark(fact) && fact_is_final_mark(own) &&
            own->final.period == fact->final.period) {
            return s->each(s->arg, fact);
        }
    }
    return true;
}

bool records_clashing(
    struct facts *facts, uint64_t person, uint64_t dropped, facts_each_cb each, void *arg)
{
    struct search search = {.facts = facts, .person = person, .each = each, .arg = arg};
    return records_of_periods(facts, dropped, give_clashing, &search);
}

/* ---- any mark ---- */

struct marks_search {
    uint64_t pupil, index;
};

static bool is_no_mark(void *arg, const struct fact *fact)
{
    const struct marks_search *s = arg;
    const bool is_mark = (fact->kind == KIND(MARK_SET) && fact->mark.pupil == s->pupil) ||
        fact->kind == KIND(FINAL_MARK_SET) || fact->kind == KIND(MARKS_BROUGHT) ||
        fact->kind == KIND(EARLIER_MARKS_COPIED);
    return !is_mark || !fact_stood_at(fact, s->index);
}

/* The loop includes replaced facts: is_no_mark() tests which were in force at the given index. */
static bool has_mark_in(struct fact_list list, struct marks_search *search)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (!is_no_mark(search, fact)) {
            return true;
        }
    }
    return false;
}

bool records_has_marks(struct facts *facts, uint64_t pupil, uint64_t index)
{
    struct marks_search search = {.pupil = pupil, .index = index};
    struct merges_list pages = {0};
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool has = has_mark_in(facts_with_history(facts, ROW_PERSON, pupil, 0), &search);
    facts_walk_open(&walk, facts, ROW_FINALS, pupil, 0);
    while (!has && facts_walk_next(&walk, &row, &list)) {
        has = has_mark_in(list, &search);
    }
    facts_walk_close(&walk);
    if (!has) {
        add_pages(facts, pupil, &pages);
    }
    const uint32_t first_day = span_of(merges_moves_of(facts, pupil)).first;
    for (size_t i = 0; !has && i < pages.count; i++) {
        has = !scan_lessons(facts, pages.at[i].page.page, first_day, index, is_no_mark, &search);
    }
    return has;
}

/* ---- the person ---- */

/* Whether another id was ever merged into this one. This id may have marks on the other's pages. */
static bool was_ever_kept(struct facts *facts, uint64_t person)
{
    const struct fact_list list = facts_with_history(facts, ROW_PUPIL, person, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->kind == KIND(PERSONS_MERGED)) {
            return true;
        }
    }
    return false;
}

static bool has_own_records(struct facts *facts, uint64_t person)
{
    FOR_EACH_FACT (fact, facts, ROW_PERSON, person, ANY_KIND) {
        if (event_table_tie(fact) == PERSONS_RECORD) {
            return true;
        }
    }
    return false;
}

/* A password keeps a person too: with it he may have signed a diary or made a subscription. */
bool records_keep_person(struct facts *facts, uint64_t person)
{
    return merges_name(facts, person) || was_ever_kept(facts, person) ||
        accounts_has_signed_in(facts, person) || has_own_records(facts, person) ||
        facts_newest(facts, ROW_PAGES_OF, person, KIND(PAGE_OPENED)) != NULL;
}

/* ---- what a teacher has written ---- */

static bool is_by_another(void *arg, const struct fact *fact)
{
    return fact->author != *(const uint64_t *)arg;
}

/* A fact that was voided or corrected still names its author, so it counts too. */
static bool has_author(struct fact_list list, uint64_t person)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (fact->author == person) {
            return true;
        }
    }
    return false;
}

/* Former and voided members are searched too: a pupil keeps the marks of a voided enrolment. */
static bool has_given_final_mark(struct facts *facts, uint64_t person, const struct fact *opened)
{
    uint64_t subject = opened->page.subject;
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return has_author(
            facts_with_history(facts, ROW_FINALS, opened->page.owner, subject), person);
    }
    bool is_group = opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
    const struct fact_list members =
        facts_with_history(facts, is_group ? ROW_GROUP : ROW_CLASS, opened->page.owner, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, members) {
        if (people_entered(fact) != 0 &&
            has_author(facts_with_history(facts, ROW_FINALS, fact->move.pupil, subject), person)) {
            return true;
        }
    }
    return false;
}

bool records_has_written(struct facts *facts, uint64_t person, uint64_t page)
{
    const struct fact_list list = facts_with_history(facts, ROW_PAGE, page, 0);
    const struct fact *opened = facts_newest_in(facts, list, KIND(PAGE_OPENED));
    return has_author(list, person) || !scan_lessons(facts, page, 0, 0, is_by_another, &person) ||
        (opened != NULL && has_given_final_mark(facts, person, opened));
}

/* ---- locks ---- */

bool records_locked(
    struct validation *j, uint64_t person, uint64_t dropped, records_locked_cb each, void *arg)
{
    const struct fact_list moves = merges_moves_of(j->facts, dropped);
    const struct fact_list years = facts_with_history(j->facts, ROW_YEARS, 0, 0);
    struct span span = span_of(moves);
    struct merges_list pages = {0};

    if (people_enrolment_in(j->facts, moves, UINT32_MAX) != NULL) {
        span.last = UINT32_MAX;
    }
    add_pages(j->facts, person, &pages);
    add_pages(j->facts, dropped, &pages);
    for (size_t i = 0; i < pages.count; i++) {
        const struct fact *opened = &pages.at[i];
        FOR_EACH_FACT_IN (period, j->facts, years, KIND(PERIOD_DEFINED)) {
            bool concerns = period->period.year == opened->page.year &&
                period->period.last_day >= span.first && period->period.first_day <= span.last;
            if (concerns &&
                locks_of_period(j, opened->page.page, period->period.period) == LOCK_SHUT &&
                !each(arg, opened, period)) {
                return false;
            }
        }
    }
    return true;
}
