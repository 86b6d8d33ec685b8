/* Maps the journal's ids to names. Each name is built only once, because a year has a million
 * marks. */
#include "base/numbers.h"
#include "documents/export/export_job.h"
#include "proto/words/collate.h"

#include <inttypes.h>
#include <stdlib.h>

enum { KNOWN_PERSON = 1, KNOWN_PAGE, KNOWN_CLASS };

const struct lookup_item *export_in_force(const struct lookup_item *at, uint32_t kind)
{
    while (at != NULL &&
        (!held_is_in_force(at->thing) || (uint32_t)held_event(at->thing)->kind_case != kind)) {
        at = at->next;
    }
    return at;
}

const char *export_enum_name(enum words_list list, int value)
{
    return words_of(list, (uint32_t)value)->name;
}

const char *export_grades(struct school_export *x, const Zhurnal__V1__PeriodDefined *period)
{
    enum { LAST_GRADE = 11 };
    return period->first_grade == 0 && period->last_grade == 0
        ? ""
        : job_format(x->lists, "%" PRIu32 "-%" PRIu32,
              period->first_grade != 0 ? period->first_grade : 1,
              period->last_grade != 0 ? period->last_grade : LAST_GRADE);
}

/* ---- persons ---- */

const struct export_person *export_person(struct school_export *x, uint64_t id)
{
    struct lists *l = x->lists;
    struct export_person *known = lookup_first(&x->known, LOOKUP_KEY(KNOWN_PERSON, id, 0));
    if (known != NULL) {
        return known;
    }
    known = job_array(l, 1, sizeof *known);
    known->person = holdings_person(l, id);
    known->name = holdings_person_name(l, id);
    known->enrolments =
        x->options.is_first_format ? first_format_enrolments(l, id) : holdings_enrolments(l, id);
    if (known->person == NULL) { /* Feature level 1 accepted marks for any id. */
        Zhurnal__V1__Person *unknown = JOB_MESSAGE(l, person);
        unknown->person = id;
        known->name = unknown->surname = job_format(l, "%" PRIu64, id);
        known->person = unknown;
    }
    lookup_add(l, &x->known, LOOKUP_KEY(KNOWN_PERSON, id, 0), known);
    return known;
}

static int by_name(const void *left, const void *right)
{
    const struct export_person *a = *(const struct export_person *const *)left;
    const struct export_person *b = *(const struct export_person *const *)right;
    int order = collate(a->name, b->name);
    return order != 0 ? order : numbers_compare(a->person->person, b->person->person);
}

const struct export_person **export_persons(struct school_export *x, size_t *count)
{
    const struct holdings *held = x->lists->holdings;
    const struct export_person **all =
        job_array(x->lists, held->person_count + 1, sizeof(struct export_person *));
    *count = 0;
    for (size_t i = 0; i < held->person_count; i++) {
        const uint64_t id = held->persons[i]->person;
        if (holdings_kept_id(x->lists, id) == id) {
            all[(*count)++] = export_person(x, id);
        }
    }
    qsort((void *)all, *count, sizeof(struct export_person *), by_name);
    return all;
}

const char *export_class_on(
    struct school_export *x, const struct export_person *pupil, uint32_t day)
{
    uint64_t class_id = 0;
    for (size_t i = 0; i < pupil->enrolments.count; i++) {
        class_id = pupil->enrolments.at[i].from <= day ? pupil->enrolments.at[i].of : class_id;
    }
    const char *name = lookup_first(&x->known, LOOKUP_KEY(KNOWN_CLASS, class_id, 0));
    if (name == NULL) {
        name = holdings_class_name(x->lists, class_id);
        lookup_add(x->lists, &x->known, LOOKUP_KEY(KNOWN_CLASS, class_id, 0), name);
    }
    return name;
}

const Zhurnal__V1__GuardianLinked *export_link(
    struct school_export *x, const struct lookup_item *at)
{
    const struct lookup_key key = holdings_key(x->lists, held_event(at->thing));
    const Zhurnal__V1__Event *newest = NULL;
    for (const struct lookup_item *of = holdings_all(x->lists, key.kind, key.a, key.b); of != NULL;
         of = of->next) {
        const Zhurnal__V1__Event *event = held_event(of->thing);
        if (held_is_in_force(of->thing) && (newest == NULL || event->day >= newest->day)) {
            newest = event;
        }
    }
    return newest == held_event(at->thing) && key.a != key.b
        ? held_event(at->thing)->guardian_linked
        : NULL;
}

/* ---- pages ---- */

const struct scale *export_scale(const Zhurnal__V1__SubjectDefined *subject)
{
    const struct scale *scale = scales_find((uint32_t)subject->scale, UINT32_MAX);
    return scale != NULL ? scale : &scales[0];
}

static const char *owner_name(struct school_export *x, const Zhurnal__V1__PageOpened *opened)
{
    const held_fact *group = holdings_find(x->lists, KIND(GROUP_FORMED), opened->group, 0);
    switch ((int)opened->owner_case) {
    case ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL:
        return export_person(x, holdings_kept_id(x->lists, opened->pupil))->name;
    case ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP:
        return group != NULL ? held_event(group)->group_formed->name : "";
    default:
        return holdings_class_name(x->lists, opened->class_id);
    }
}

const struct export_page *export_page(
    struct school_export *x, const Zhurnal__V1__PageOpened *opened)
{
    struct lists *l = x->lists;
    struct export_page *page = lookup_first(&x->known, LOOKUP_KEY(KNOWN_PAGE, opened->page, 0));
    if (page != NULL) {
        return page;
    }
    const held_fact *subject = holdings_find(l, KIND(SUBJECT_DEFINED), opened->subject, 0);
    /* OneRoster has classes and pages in one file, so a page with a class's id gets a prefix. */
    const bool is_taken = holdings_find(l, KIND(CLASS_FORMED), opened->page, 0) != NULL;
    const struct scale *scale =
        subject != NULL ? export_scale(held_event(subject)->subject_defined) : &scales[0];
    page = job_array(l, 1, sizeof *page);
    *page = (struct export_page){.opened = opened,
        .sourced_id = job_format(l, "%s%" PRIu64, is_taken ? "page-" : "", opened->page),
        .owner = owner_name(x, opened),
        .least = job_format(l, "%" PRIu32, scale->lowest),
        .most = job_format(l, "%" PRIu32, scale->highest != 0 ? scale->highest : 1),
        .subject = subject != NULL ? held_event(subject)->subject_defined->name : ""};
    lookup_add(l, &x->known, LOOKUP_KEY(KNOWN_PAGE, opened->page, 0), page);
    return page;
}

static int by_class_and_subject(const void *left, const void *right)
{
    enum { DECIMAL = 10 };
    const struct export_page *a = *(const struct export_page *const *)left;
    const struct export_page *b = *(const struct export_page *const *)right;
    /* An owner without a grade wraps around in "- 1", and so sorts last. */
    const unsigned long grade_a = strtoul(a->owner, NULL, DECIMAL) - 1;
    const unsigned long grade_b = strtoul(b->owner, NULL, DECIMAL) - 1;
    int order = numbers_compare(grade_a, grade_b);
    order = order != 0 ? order : collate(a->owner, b->owner);
    order = order != 0 ? order : collate(a->subject, b->subject);
    return order != 0 ? order : numbers_compare(a->opened->page, b->opened->page);
}

const struct export_page **export_pages_of_year(
    struct school_export *x, uint64_t year, size_t *count)
{
    size_t room = 0;
    const struct export_page **pages = job_grow(x->lists, NULL, 0, sizeof(void *), &room);
    *count = 0;
    EXPORT_EACH (x, at, PAGE_OPENED, 0, 0) {
        const Zhurnal__V1__PageOpened *opened = held_event(at->thing)->page_opened;
        if (opened->year == year) {
            pages = job_grow(x->lists, (void *)pages, *count, sizeof(void *), &room);
            pages[(*count)++] = export_page(x, opened);
        }
    }
    qsort((void *)pages, *count, sizeof(void *), by_class_and_subject);
    return pages;
}

const Zhurnal__V1__Event *export_timetable(struct school_export *x, uint64_t page)
{
    const Zhurnal__V1__Event *newest = NULL;
    EXPORT_EACH (x, at, TIMETABLE_SET, page, 0) {
        const Zhurnal__V1__Event *event = held_event(at->thing);
        newest = newest == NULL || event->day >= newest->day ? event : newest;
    }
    return newest;
}
