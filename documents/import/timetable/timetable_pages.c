/* Lists the pages of the journal for a timetable, each with its classes, hours and teachers. */
#include "documents/import/model/import_id.h"
#include "documents/import/timetable/timetable.h"
#include "proto/feature_levels.h"

#include <string.h>

void *timetable_find(const struct timetable_import *import, uint32_t kind, uint64_t a)
{
    return lookup_first(&import->lookup, LOOKUP_KEY(kind, a, 0));
}

const Zhurnal__V1__Event *timetable_event_in_force(const struct lists *l, size_t i, uint32_t kind)
{
    const held_fact *fact = l->holdings->facts[i];
    return held_is_in_force(fact) && held_event(fact)->kind_case == kind ? held_event(fact) : NULL;
}

bool timetable_has_teacher(
    const struct timetable_teachers *all, const struct timetable_teacher *one)
{
    for (size_t i = 0; i < all->count; i++) {
        if (all->at[i] == one) {
            return true;
        }
    }
    return false;
}

void timetable_add_teacher(
    struct lists *l, struct timetable_teachers *all, const struct timetable_teacher *one)
{
    if (one != NULL && !timetable_has_teacher(all, one)) {
        all->at = job_grow(l, (void *)all->at, all->count, sizeof *all->at, &all->room);
        all->at[all->count++] = one;
    }
}

/* ---- the pages of the journal ---- */

struct timetable_page *timetable_add_page(
    struct timetable_import *import, struct timetable_page model)
{
    struct timetable_page *page = job_array(import->l, 1, sizeof *page);
    *page = model;
    *(import->last_page != NULL ? &import->last_page->next : &import->pages) = page;
    import->last_page = page;
    lookup_add(
        import->l, &import->lookup, LOOKUP_KEY(TIMETABLE_PAGE_BY_ID, page->id, page->day), page);
    return page;
}

void timetable_give_page(struct timetable_import *import, struct timetable_page *page,
    const struct timetable_class *class)
{
    page->class = page->class != NULL ? page->class : class;
    page->is_shared |= !class->is_in_file;
    lookup_add(import->l, &import->lookup,
        LOOKUP_KEY(TIMETABLE_PAGES_OF_CLASS, class->id, page->subject), page);
}

static bool lasts(const struct timetable_import *import, struct held_spans spans)
{
    return spans.count > 0 &&
        (spans.at[spans.count - 1].to == 0 || spans.at[spans.count - 1].to >= import->day);
}

static void link_group(
    struct timetable_import *import, uint64_t group, const struct timetable_class *class)
{
    const struct lookup_key key = LOOKUP_KEY(TIMETABLE_CLASSES_OF_GROUP, group, 0);
    const struct lookup_item *at = lookup_all(&import->lookup, key);
    while (at != NULL && at->thing != class) {
        at = at->next;
    }
    if (class != NULL && at == NULL) {
        lookup_add(import->l, &import->lookup, key, class);
    }
}

/* A group belongs to the classes of its pupils, and to those that it names. If it names none, its
 * name may begin with one. */
static void learn_groups(struct timetable_import *import)
{
    struct lists *l = import->l;
    for (size_t i = 0; i < l->holdings->fact_count; i++) {
        const Zhurnal__V1__Event *event = timetable_event_in_force(l, i, KIND(GROUP_JOINED));
        const Zhurnal__V1__GroupJoined *joined = event != NULL ? event->group_joined : NULL;
        if (joined != NULL &&
            lasts(import, holdings_spans(l, KIND(GROUP_JOINED), joined->pupil, joined->group))) {
            link_group(import, joined->group,
                timetable_find(import, TIMETABLE_CLASS_BY_ID, holdings_class_of(l, joined->pupil)));
        }
        event = timetable_event_in_force(l, i, KIND(GROUP_FORMED));
        for (size_t k = 0; event != NULL && k < event->group_formed->n_class_ids; k++) {
            link_group(import, event->group_formed->group,
                timetable_find(import, TIMETABLE_CLASS_BY_ID, event->group_formed->class_ids[k]));
        }
        if (event != NULL && event->group_formed->n_class_ids == 0) {
            const char *name = event->group_formed->name;
            const char *first = job_format(l, "%.*s", (int)strcspn(name, " ,-"), name);
            link_group(import, event->group_formed->group,
                timetable_find(import, TIMETABLE_CLASS_BY_NAME, lookup_name(first)));
        }
    }
}

static void learn_page(struct timetable_import *import, const Zhurnal__V1__PageOpened *opened)
{
    struct lists *l = import->l;
    struct timetable_page *page = timetable_add_page(import,
        (struct timetable_page){.id = opened->page,
            .subject = opened->subject,
            .name = holdings_page_name(l, opened->page),
            .group_name = ""});
    const struct timetable_class *class =
        timetable_find(import, TIMETABLE_CLASS_BY_ID, opened->class_id);
    if (opened->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID && class != NULL) {
        timetable_give_page(import, page, class);
    } else if (opened->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP) {
        const Zhurnal__V1__GroupFormed *group = holdings_group(l, opened->group);
        const struct lookup_key key = LOOKUP_KEY(TIMETABLE_CLASSES_OF_GROUP, opened->group, 0);
        page->group = opened->group;
        if (group != NULL) {
            page->group_name = group->name;
            page->division = group->division;
            page->division_name = group->division_name;
            page->is_shared = group->is_optional;
        }
        LOOKUP_EACH (at, lookup_all(&import->lookup, key)) {
            timetable_give_page(import, page, at->thing);
        }
    }
    uint32_t held_day = 0;
    IN_FORCE_EACH (at, l, TIMETABLE_SET, page->id, 0) {
        const Zhurnal__V1__Event *event = held_event(at->thing);
        if (event->day > import->day) {
            const bool is_first = page->later_day == 0 || event->day < page->later_day;
            page->later_day = is_first ? event->day : page->later_day;
        } else if (event->day >= held_day) {
            held_day = event->day;
            page->held = page->result = event->timetable_set;
        }
    }
}

void timetable_learn_pages(struct timetable_import *import)
{
    struct lists *l = import->l;
    learn_groups(import);
    IN_FORCE_EACH (at, l, PAGE_OPENED, 0, 0) {
        if (held_event(at->thing)->page_opened->year == import->year->year) {
            learn_page(import, held_event(at->thing)->page_opened);
        }
    }
    IN_FORCE_EACH (at, l, TEACHING_ASSIGNED, 0, 0) {
        const struct lookup_key assignment = holdings_key(l, held_event(at->thing));
        struct timetable_page *page = timetable_find(import, TIMETABLE_PAGE_BY_ID, assignment.a);
        if (held_event(at->thing)->kind_case == KIND(TEACHING_ASSIGNED) && page != NULL &&
            lasts(import, holdings_spans(l, assignment.kind, assignment.a, assignment.b))) {
            timetable_add_teacher(l, &page->teachers,
                timetable_find(import, TIMETABLE_TEACHER_BY_ID, holdings_kept_id(l, assignment.b)));
        }
    }
}

/* ---- the hours of a teaching load ---- */

void timetable_take_load_hours(
    struct lists *l, struct timetable_page *page, const struct listed_hour *assignment)
{
    if (assignment->two_week_hours == 0 || assignment->two_week_hours == page->two_week_hours) {
        return;
    }
    if (page->two_week_hours != 0) {
        job_note(l, SECTION_WARNINGS, assignment->place,
            SAY(l, "the file gives this page different hours. The first are taken: %s",
                "В файле у этой страницы разные часы. Возьмём первые: %s"),
            teaching_load_hours_text(page->two_week_hours, &l->notes))
            ->name = page->name;
    } else if (plan_can_keep(l, LEVEL_OF_SECOND_YEAR, assignment->place,
                   SAY(l, "the number of hours", "Число часов"))) {
        page->two_week_hours = assignment->two_week_hours;
    }
}

const char *timetable_plan_load_hours(struct lists *l, struct timetable_page *page)
{
    const held_fact *held = holdings_find(l, KIND(PAGE_OPENED), page->id, 0);
    const unsigned old = held != NULL ? held_event(held)->page_opened->two_week_hours : 0;
    if (page->two_week_hours == 0 || page->two_week_hours == old) {
        return "";
    }
    const char *is = teaching_load_hours_text(page->two_week_hours, &l->notes);
    const char *was = teaching_load_hours_text(old, &l->notes);
    if (old != 0 && import_id_read(held->fact->ref).import == 0) {
        job_note(l, SECTION_KEPT, page->place,
            SAY(l, "the file has %s, but %s were entered in the journal",
                "В файле %s, но в журнале уже вписано %s. Часы можно изменить в «Нагрузке»"),
            is, was)
            ->name = page->name;
        page->two_week_hours = old;
        return "";
    }
    if (held != NULL) {
        struct planned *item = PLAN_MAKE(l, PAGES, page->place, 0, PAGE_OPENED);
        *item->event->page_opened = *held_event(held)->page_opened;
        item->event->page_opened->two_week_hours = page->two_week_hours;
        plan_replace(item, held);
        (void)plan_add(l, item);
    }
    return old != 0 ? job_format(l, "%s → %s", was, is) : is;
}
