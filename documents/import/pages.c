/* Plans the journal's pages, with the groups and the pupils' individual plans that own them. */
#include "documents/import/steps.h"

#define OWNER(name) ZHURNAL__V1__PAGE_OPENED__OWNER_##name

/* Returns the page's row of `courses`. If another system gives none, makes one from the title. */
static const struct roster_row *course_of(struct lists *l, const struct list_class *page)
{
    const struct roster_row *row = page->row;
    if (!l->roster->is_foreign ||
        roster_find(l, ROSTER_COURSES, row->fields[COLUMN_COURSE]) != NULL) {
        return field_row(l, row, COLUMN_COURSE, ROSTER_COURSES);
    }
    const char *id = job_format(l, "title %s", page->name);
    struct roster_row *course = roster_find(l, ROSTER_COURSES, id);
    if (course == NULL) {
        course = roster_add(l, ROSTER_COURSES, row->place);
        course->fields[COLUMN_TITLE] = page->name;
        course->id = roster_id(lists_school(l), ROSTER_COURSES, id);
        lookup_add(l, &l->roster->by_id, LOOKUP_KEY(ROSTER_COURSES, lookup_text(id), 0), course);
        subjects_plan_row(l, course);
    }
    return course;
}

static const held_fact *held_page_of(
    const struct lists *l, const struct list_class *page, uint64_t owner)
{
    LOOKUP_EACH (at, holdings_pages_of(l, owner, page->subject)) {
        if (held_event(at->thing)->page_opened->year == page->year->id) {
            return at->thing;
        }
    }
    return NULL;
}

/* ---- owners ---- */

/* Finds a group that was formed in the portal by its name, if it has a page in this subject. */
static uint64_t group_by_name(struct lists *l, const struct list_class *page, uint64_t otherwise)
{
    MODEL_EACH (at, l, MODEL_HELD_GROUP, page->year->id, lookup_name(page->name)) {
        const uint64_t group = held_event(at->thing)->group_formed->group;
        const held_fact *held = held_page_of(l, page, group);
        if (held != NULL &&
            MODEL_FIRST(l, MODEL_PAGE_BY_ID, held_event(held)->page_opened->page, 0) == NULL) {
            return group;
        }
    }
    return otherwise;
}

static bool form_group(struct lists *l, struct list_class *page, const held_fact *opened)
{
    const struct roster_row *row = page->row;
    const char *shared = row->fields[COLUMN_GROUP];
    page->group = shared[0] != '\0' ? roster_id(lists_school(l), ROSTER_CLASSES, shared) : page->id;
    if (opened != NULL && held_event(opened)->page_opened->owner_case == OWNER(GROUP)) {
        page->group = held_event(opened)->page_opened->group;
    } else if (holdings_group(l, page->group) == NULL) {
        page->group = group_by_name(l, page, page->group);
    }
    const struct list_class *first =
        lookup_claim(l, &l->school->lookup, LOOKUP_KEY(MODEL_GROUP, page->group, 0), page);
    if (first != NULL) {
        return classes_check_year(l, row->place, first->year->id, page->year->id) &&
            !first->is_missing;
    }
    const held_fact *held = holdings_find(l, KIND(GROUP_FORMED), page->group, 0);
    const Zhurnal__V1__GroupFormed *old = held != NULL ? held_event(held)->group_formed : NULL;
    struct planned *item = PLAN_MAKE(l, GROUPS, row->place, page->year->first_day, GROUP_FORMED);
    if (old != NULL) {
        *item->event->group_formed = *old; /* Keeps the division, which a roster lacks. */
    }
    item->event->group_formed->group = page->group;
    item->event->group_formed->year = page->year->id;
    item->event->group_formed->name =
        plan_text(l->roster->is_foreign ? page->name : field_text(l, row, COLUMN_TITLE));
    if ((old != NULL && !classes_check_year(l, row->place, old->year, page->year->id)) ||
        !classes_claim_id(l, KIND(GROUP_FORMED), page->group, &page->place)) {
        return false;
    }
    return plan_define(l, item, held,
               job_format(l, SAY(l, "the group %s", "группа «%s»"), page->name),
               old != NULL ? job_format(l, SAY(l, "the group %s", "группа «%s»"), old->name)
                           : "") ||
        old != NULL;
}

bool pages_has_class(struct lists *l, const struct list_person *pupil, struct place place)
{
    if (pupil->enrolments.count == 0 && (pupil->homeroom == NULL || !pupil->homeroom->is_missing) &&
        !l->options.founds) {
        notes_add(&l->notes, l->roster->is_foreign ? NOTE_NOT_READ : NOTE_FAULT, place,
            SAY(l, "%s is in no class, and so cannot be in a group or have a page",
                "%s не числится в классе, поэтому не может быть в группе или иметь страницу"),
            pupil->text);
    }
    return pupil->enrolments.count > 0;
}

/* Plans the pupil's IndividualPlanSet for the page. Each school year needs one of its own. */
static void set_plan(struct lists *l, const struct list_class *page)
{
    const struct list_person *pupil = page->pupil;
    const uint32_t begin = field_date(l, page->row, COLUMN_BEGIN_DATE);
    const uint32_t end = field_last_day(l, page->row);
    HOLDINGS_EACH (at, l, INDIVIDUAL_PLAN_SET, pupil->id, page->subject) {
        const uint32_t from = held_event(at->thing)->individual_plan_set->from_day;
        if (from >= page->year->first_day || from == begin) {
            plan_count_stored(l, THING_GROUPS);
            return;
        }
    }
    struct planned *item =
        PLAN_MAKE(l, GROUPS, page->place, page->year->first_day, INDIVIDUAL_PLAN_SET);
    Zhurnal__V1__IndividualPlanSet *set = item->event->individual_plan_set;
    const bool has_begun = pupil->homeroom != NULL && holdings_has_lessons(l, pupil->homeroom->id);
    set->pupil = pupil->id;
    set->subject = page->subject;
    set->from_day = begin != 0 ? begin : enrolments_usual_day(l, page->year, has_begun);
    set->to_day = end != 0 || l->roster->is_export ? end : page->year->last_day;
    if (set->to_day != 0 && set->to_day < set->from_day) {
        job_fault(l, page->place, "%s",
            SAY(l, "the pupil's individual plan would end before it begins",
                "Учебный план ученика кончается раньше, чем начинается"));
    }
    (void)plan_add(l, item);
}

static bool find_pupil(struct lists *l, struct list_class *page)
{
    const struct roster_row *user = field_row(l, page->row, COLUMN_USER, ROSTER_USERS);
    page->pupil = user != NULL && user->thing != NULL ? people_first(user->thing) : NULL;
    return page->pupil != NULL && persons_counts(page->pupil) &&
        pages_has_class(l, page->pupil, page->place);
}

/* ---- pages ---- */

/* Returns the owner's id, or 0 if the page cannot be opened. */
static uint64_t find_owner(struct lists *l, struct list_class *page,
    Zhurnal__V1__PageOpened *opened, const held_fact *held)
{
    if (page->homeroom != NULL) {
        opened->owner_case = OWNER(CLASS_ID);
        page->name = page->homeroom->name;
        return page->homeroom->id;
    }
    if (page->row->fields[COLUMN_USER][0] != '\0') {
        opened->owner_case = OWNER(PUPIL);
        page->name = find_pupil(l, page) ? page->pupil->text : NULL;
        return page->name != NULL ? page->pupil->id : 0;
    }
    opened->owner_case = OWNER(GROUP);
    return form_group(l, page, held) ? page->group : 0;
}

static bool is_first_page(struct lists *l, const struct list_class *page, uint64_t owner)
{
    const struct lookup_key key = LOOKUP_KEY(MODEL_PAGE, owner, page->subject);
    LOOKUP_EACH (at, lookup_all(&l->school->lookup, key)) {
        const struct list_class *other = at->thing;
        if (other->year == page->year) {
            job_fault(l, page->place,
                SAY(l,
                    "the class has a page in this subject already, and a study group has no "
                    "classSourcedId: see %s",
                    "У класса уже есть страница по этому предмету, а у группы класс не "
                    "указывают: см. %s"),
                notes_place(&l->notes, other->place));
            return false;
        }
    }
    lookup_add(l, &l->school->lookup, key, page);
    return true;
}

/* Plans the page, and returns whether the journal will have it. */
static bool plan_page(struct lists *l, struct list_class *page)
{
    const struct roster_row *course = course_of(l, page);
    const held_fact *held = holdings_find(l, KIND(PAGE_OPENED), page->id, 0);
    struct planned *item = PLAN_MAKE(l, PAGES, page->place, page->year->first_day, PAGE_OPENED);
    Zhurnal__V1__PageOpened *opened = item->event->page_opened;
    if (course == NULL ||
        (held != NULL &&
            !classes_check_year(
                l, page->place, held_event(held)->page_opened->year, page->year->id))) {
        return false;
    }
    opened->subject = page->subject = course->id;
    opened->year = page->year->id;
    opened->class_id = find_owner(l, page, opened, held); /* A union: class, group or pupil. */
    if (opened->class_id == 0 || !is_first_page(l, page, opened->class_id)) {
        return false;
    }
    page->name = job_format(l, "%s, %s", page->name, course->fields[COLUMN_TITLE]);
    held = held != NULL ? held : held_page_of(l, page, opened->class_id);
    opened->page = page->id = held != NULL ? held_event(held)->page_opened->page : page->id;
    opened->two_week_hours = held != NULL ? held_event(held)->page_opened->two_week_hours : 0;
    if (held != NULL && !plan_says_same(l, held_event(held), item->event)) {
        (void)job_note(l, SECTION_KEPT, page->place,
            SAY(l,
                "the file has the page %s under the sourcedId of %s. A page keeps its class and "
                "subject: give the row a new sourcedId",
                "В файле страница «%s» имеет код страницы «%s». Класс и предмет страницы не "
                "меняются: дайте строке новый код"),
            page->name, holdings_page_name(l, page->id));
        return false;
    }
    if (page->pupil != NULL) {
        set_plan(l, page);
    }
    if (held != NULL) {
        plan_count_stored(l, THING_PAGES);
    }
    return held != NULL || plan_add(l, item);
}

void pages_plan(struct lists *l)
{
    IN_FORCE_EACH (at, l, GROUP_FORMED, 0, 0) {
        const Zhurnal__V1__GroupFormed *e = held_event(at->thing)->group_formed;
        MODEL_ADD(l, MODEL_HELD_GROUP, e->year, lookup_name(e->name), at->thing);
    }
    for (const struct list_class *page = l->school->classes; page != NULL; page = page->next) {
        if (!page->is_homeroom) {
            MODEL_ADD(l, MODEL_PAGE_BY_ID, page->id, 0, page);
        }
    }
    for (struct list_class *page = l->school->classes; page != NULL; page = page->next) {
        if (!page->is_homeroom) {
            page->is_missing = !plan_page(l, page);
        }
    }
}
