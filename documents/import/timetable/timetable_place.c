/* Finds the page of the journal to which each lesson of a timetable belongs. */
#include "documents/import/timetable/timetable.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static const struct lookup_item *pages_for(
    const struct timetable_import *import, const struct timetable_lesson *lesson)
{
    return lookup_all(&import->lookup,
        LOOKUP_KEY(TIMETABLE_PAGES_OF_CLASS, lesson->class->id, lesson->subject->id));
}

/* A new group joins the division of the class's other groups in the subject. A new division has the
 * id of its subject, so that all classes, imports and years share it. */
static void form_group(struct timetable_import *import, const struct timetable_lesson *lesson,
    struct timetable_page *page)
{
    page->group = plan_new_id(import->l);
    page->group_name = job_format(
        import->l, "%s, %s, группа %s", lesson->class->name, lesson->subject->name, lesson->label);
    page->division = lesson->subject->id;
    page->division_name = lesson->subject->name;
    LOOKUP_EACH (at, pages_for(import, lesson)) {
        const struct timetable_page *other = at->thing;
        if (other->group != 0) {
            page->division = other->division;
            page->division_name = other->division_name;
        }
    }
}

static struct timetable_page *open_page(
    struct timetable_import *import, const struct timetable_lesson *lesson)
{
    struct lists *l = import->l;
    const char *owner = lesson->label[0] == '\0'
        ? lesson->class->name
        : job_format(l, "%s группа %s", lesson->class->name, lesson->label);
    struct timetable_page *page = timetable_add_page(import,
        (struct timetable_page){.id = plan_new_id(l),
            .subject = lesson->subject->id,
            .name = job_format(l, "%s, %s", owner, lesson->subject->name),
            .group_name = "",
            .is_new = true});
    if (lesson->label[0] != '\0') {
        form_group(import, lesson, page);
    }
    timetable_give_page(import, page, lesson->class);
    return page;
}

/* Returns the end of the group's name, with its number. The classes before it have digits too. */
static const char *label_of(const struct timetable_page *page)
{
    const char *comma = page->division != 0 ? strrchr(page->group_name, ',') : NULL;
    return comma != NULL ? comma : page->group_name + strcspn(page->group_name, " ,-");
}

/* If a page has no teachers in the journal, those that the file names for it are used. */
static bool is_taught_by(const struct timetable_page *page, const struct timetable_teacher *teacher)
{
    return timetable_has_teacher(
        page->teachers.count == 0 ? &page->named : &page->teachers, teacher);
}

struct candidates {
    struct timetable_page *of_class, *of_group, *by_label, *by_teacher;
    size_t groups, taught;
    size_t unlabelled; /* The journal's groups that have no number to match with the file. */
};

static struct candidates find_candidates(
    const struct timetable_import *import, const struct timetable_lesson *lesson)
{
    struct candidates found = {0};
    LOOKUP_EACH (at, pages_for(import, lesson)) {
        struct timetable_page *page = at->thing;
        const char *rest = label_of(page);
        if (page->group == 0) {
            found.of_class = page;
            continue;
        }
        found.groups++;
        found.of_group = page;
        found.unlabelled += !page->is_new && strpbrk(rest, "0123456789") == NULL;
        if (lesson->label[0] != '\0' && value_has(rest, lesson->label)) {
            found.by_label = page;
        }
        if (is_taught_by(page, lesson->teacher)) {
            found.by_teacher = page;
            found.taught++;
        }
    }
    found.by_teacher = found.taught == 1 ? found.by_teacher : NULL;
    return found;
}

/* Asks which group the lesson is for. Returns its page, or NULL while the question is open. */
static struct timetable_page *ask_group(
    struct timetable_import *import, const struct timetable_lesson *lesson)
{
    static struct timetable_page unanswered;
    struct lists *l = import->l;
    const char *name = job_format(l, SAY(l, "%s, %s, group %s", "%s, %s, группа %s"),
        lesson->class->name, lesson->subject->name, lesson->label);
    struct timetable_page *page =
        timetable_find(import, TIMETABLE_PAGE_BY_LABEL, lookup_name(name));
    if (page != NULL) {
        return page != &unanswered ? page : NULL;
    }
    struct job_note *note = job_note(l, SECTION_QUESTIONS, lesson->hour->place, "%s",
        SAY(l, "which group of the journal is this?", "Какая это группа в журнале?"));
    note->name = name;
    LOOKUP_EACH (at, pages_for(import, lesson)) {
        const struct timetable_page *other = at->thing;
        if (!other->is_new) {
            job_choice(l, note, job_format(l, "%" PRIu64, other->id), other->name);
        }
    }
    job_choice(l, note, "new", SAY(l, "a new group", "Новая группа"));
    const char *answer = job_ask(l, note, job_key(l, "group", NOWHERE, name), NULL);
    page = strcmp(answer, "new") == 0
        ? open_page(import, lesson)
        : timetable_find(import, TIMETABLE_PAGE_BY_ID, strtoull(answer, NULL, 0));
    lookup_add(l, &import->lookup, LOOKUP_KEY(TIMETABLE_PAGE_BY_LABEL, lookup_name(name), 0),
        page != NULL ? page : &unanswered);
    return page;
}

const struct timetable_lesson *timetable_lesson_on(const struct timetable_import *import,
    const struct timetable_page *page, const struct listed_hour *hour)
{
    LOOKUP_EACH (at,
        lookup_all(
            &import->lookup, timetable_time_key(TIMETABLE_LESSONS_OF_PAGE, page->id, hour))) {
        const struct timetable_lesson *other = at->thing;
        if (timetable_share_week(other->hour->week, hour->week)) {
            return other;
        }
    }
    return NULL;
}

/* Like timetable_lesson_on(), but only for a lesson of another group with another teacher. */
static const struct timetable_lesson *other_group_on(const struct timetable_import *import,
    const struct timetable_page *page, const struct timetable_lesson *lesson)
{
    const struct timetable_lesson *other = timetable_lesson_on(import, page, lesson->hour);
    return other != NULL && other->teacher != lesson->teacher &&
            strcmp(other->label, lesson->label) != 0
        ? other
        : NULL;
}

/* Whether to choose the page by the teacher rather than by the group's number. That number may be
 * just a position in a cell, or differ from the journal's. But one teacher may have both groups. */
static bool follows_teacher(const struct timetable_import *import,
    const struct timetable_lesson *lesson, const struct candidates *found)
{
    const struct timetable_page *labelled = found->by_label;
    if (found->by_teacher == NULL || other_group_on(import, found->by_teacher, lesson) != NULL) {
        return false;
    }
    if (labelled == NULL || lesson->is_parallel) {
        return found->unlabelled > 0 || lesson->is_parallel;
    }
    return lesson->hour->is_group_counted ? labelled->teachers.count + labelled->named.count > 0
                                          : labelled->teachers.count > 0 &&
            timetable_has_teacher(&found->by_teacher->teachers, lesson->teacher);
}

static struct timetable_page *page_of_group(struct timetable_import *import,
    const struct timetable_lesson *lesson, const struct candidates *found)
{
    if (follows_teacher(import, lesson, found)) {
        return found->by_teacher;
    }
    if (found->by_label != NULL) {
        /* If another lesson followed its teacher to this page, take the page that it left free. */
        const struct timetable_lesson *other = other_group_on(import, found->by_label, lesson);
        struct timetable_page *left =
            other != NULL ? find_candidates(import, other).by_label : NULL;
        return left != NULL ? left : found->by_label;
    }
    if (found->groups == 0 && found->of_class != NULL && !found->of_class->is_new) {
        return found->of_class;
    }
    return found->unlabelled > 0 ? ask_group(import, lesson) : open_page(import, lesson);
}

void timetable_list_hour(struct lists *l, struct timetable_page *page, struct place place,
    const struct listed_hour *hour)
{
    if (page->listed == NULL) {
        page->listed = JOB_MESSAGE(l, timetable_set);
        page->listed->page = page->id;
        page->place = place;
    }
    Zhurnal__V1__TimetableSet *set = page->listed;
    if (hour != NULL) {
        set->hours =
            job_grow(l, (void *)set->hours, set->n_hours, sizeof *set->hours, &page->listed_room);
        Zhurnal__V1__TimetableHour *added = set->hours[set->n_hours++] =
            JOB_MESSAGE(l, timetable_hour);
        added->weekday = hour->weekday;
        added->slot = hour->slot;
        added->week = hour->week;
        added->from_minute = hour->from_minute;
        added->to_minute = hour->to_minute;
        added->room = plan_text(hour->room);
    }
}

/* Adds the lesson to the page, once: a workbook may list it for both its class and its teacher. */
static void add_lesson(
    struct timetable_import *import, struct timetable_page *page, struct timetable_lesson *lesson)
{
    const struct listed_hour *hour = lesson->hour;
    struct timetable_placed *placed = job_array(import->l, 1, sizeof *placed);
    lookup_add(
        import->l, &import->lookup, LOOKUP_KEY(TIMETABLE_PLACED, (uintptr_t)lesson, 0), placed);
    placed->page = lesson->page = page;
    lesson->page_count++;
    if (hour->is_of_load) {
        page->place = page->is_in_load || page->listed != NULL ? page->place : hour->place;
        page->is_in_load = true;
        timetable_take_load_hours(import->l, page, hour);
        return;
    }
    for (size_t i = 0; page->listed != NULL && i < page->listed->n_hours; i++) {
        Zhurnal__V1__TimetableHour *other = page->listed->hours[i];
        if (other->weekday == hour->weekday && other->slot == hour->slot &&
            timetable_share_week(other->week, hour->week)) {
            other->week = other->week == hour->week ? other->week : 0;
            placed->hour = other;
            lesson->joined = timetable_lesson_on(import, page, hour);
            return;
        }
    }
    lookup_add(import->l, &import->lookup,
        timetable_time_key(TIMETABLE_LESSONS_OF_PAGE, page->id, hour), lesson);
    timetable_list_hour(import->l, page, hour->place, hour);
    placed->hour = page->listed->hours[page->listed->n_hours - 1];
}

/* A teaching load often names the teachers of a divided class without their groups. The answer is
 * the name of a group, "all" or "none". */
static const struct job_note *ask_assignment(
    struct timetable_import *import, const struct timetable_lesson *lesson)
{
    struct lists *l = import->l;
    const char *name = job_format(l, "%s, %s", lesson->class->name, lesson->subject->name);
    const char *key =
        job_key(l, "post", NOWHERE, job_format(l, "%s|%s", name, lesson->teacher->name));
    struct job_note *note = timetable_find(import, TIMETABLE_ASSIGNMENT_ANSWER, lookup_text(key));
    if (note != NULL) {
        return note;
    }
    note = job_note(l, SECTION_QUESTIONS, lesson->hour->place,
        SAY(l, "which group does %s teach?", "Какую группу ведёт %s?"), lesson->teacher->name);
    note->name = name;
    LOOKUP_EACH (at, pages_for(import, lesson)) {
        const struct timetable_page *page = at->thing;
        job_choice(l, note, page->group_name, page->group_name);
    }
    job_choice(l, note, "all", SAY(l, "all groups", "Все группы"));
    job_choice(l, note, "none", SAY(l, "assign nobody", "Учителя пока не назначать"));
    (void)job_ask(l, note, key, "none");
    lookup_add(
        l, &import->lookup, LOOKUP_KEY(TIMETABLE_ASSIGNMENT_ANSWER, lookup_text(key), 0), note);
    return note;
}

/* Places a lesson for which the file names no group, although the journal divides the class. */
static void add_to_groups(struct timetable_import *import, struct timetable_lesson *lesson,
    const struct candidates *found)
{
    const bool is_asked = lesson->hour->is_of_load && lesson->teacher != NULL &&
        lesson->teacher->id != 0 && found->taught == 0;
    const struct job_note *note = is_asked ? ask_assignment(import, lesson) : NULL;
    const char *answer = note != NULL && !note->is_open ? note->answer : "none";
    lesson->is_asked = note != NULL && !note->is_answered;
    LOOKUP_EACH (at, pages_for(import, lesson)) {
        struct timetable_page *page = at->thing;
        add_lesson(import, page, lesson);
        if (strcmp(answer, "all") == 0 || strcmp(answer, page->group_name) == 0) {
            timetable_add_teacher(import->l, &page->named, lesson->teacher);
        }
    }
}

/* The sheet of teachers may repeat that of classes without the groups. Returns the only page that
 * has this lesson already, in the same room, or NULL. */
static struct timetable_page *page_of_original(
    const struct timetable_import *import, const struct timetable_lesson *lesson)
{
    struct timetable_page *page = NULL;
    size_t count = 0;
    LOOKUP_EACH (at, pages_for(import, lesson)) {
        const struct timetable_lesson *other = timetable_lesson_on(import, at->thing, lesson->hour);
        if (other != NULL && other->hour->room[0] != '\0' &&
            strcmp(other->hour->room, lesson->hour->room) == 0 && lesson->teacher != NULL &&
            (other->teacher == NULL || other->teacher == lesson->teacher)) {
            page = at->thing;
            count++;
        }
    }
    return count == 1 ? page : NULL;
}

/* Finds the lesson's page. Returns false if it must wait until the file has formed all groups. */
static bool place_lesson(
    struct timetable_import *import, struct timetable_lesson *lesson, bool may_wait)
{
    const struct candidates found = find_candidates(import, lesson);
    struct timetable_page *original =
        lesson->label[0] == '\0' ? page_of_original(import, lesson) : NULL;
    struct timetable_page *page = found.of_class;
    if (lesson->label[0] != '\0') {
        page = page_of_group(import, lesson, &found);
    } else if (original != NULL) {
        page = original;
    } else if (page == NULL && found.groups == 0) {
        page = open_page(import, lesson);
    } else if (found.by_teacher != NULL && (page == NULL || !is_taught_by(page, lesson->teacher))) {
        page = found.by_teacher;
    } else if (page == NULL && found.groups == 1 && !found.of_group->is_new) {
        page = found.of_group;
    } else if (page == NULL && may_wait) {
        return false;
    } else if (page == NULL && found.groups == 1) {
        page = open_page(import, lesson); /* The only group does not cover the class. */
    } else if (page == NULL) {
        add_to_groups(import, lesson, &found);
    }
    if (page != NULL) {
        add_lesson(import, page, lesson);
        timetable_add_teacher(import->l, &page->named, lesson->teacher);
    }
    return true;
}

/* Finds the lesson's class and subject. Returns false if one is left out, or awaits an answer. */
static bool name_lesson(
    struct timetable_import *import, struct listed_hour *hour, struct timetable_lesson *lesson)
{
    *lesson = (struct timetable_lesson){.hour = hour, .class = timetable_class_of(import, hour)};
    lesson->subject = lesson->class->id != 0 ? timetable_subject_of(import, hour) : NULL;
    if (lesson->subject == NULL || lesson->subject->id == 0) {
        return false;
    }
    const char *digits = strpbrk(hour->group, "0123456789");
    lesson->label = digits == NULL || hour->has_own_group
        ? hour->group
        : job_format(import->l, "%.*s", (int)strspn(digits, "0123456789"), digits);
    lesson->teacher = timetable_teacher_of(import, hour, lesson->subject);
    lookup_add(import->l, &import->lookup,
        timetable_time_key(TIMETABLE_LESSONS_OF_CLASS, lesson->class->id, hour), lesson);
    return true;
}

/* Whether another teacher has the same class and subject at that time, in another room, and the
 * file names no groups. This is how a timetable of teachers shows groups. */
static bool is_parallel(
    const struct timetable_import *import, const struct timetable_lesson *lesson)
{
    const struct listed_hour *hour = lesson->hour;
    const struct lookup_item *at = lookup_all(
        &import->lookup, timetable_time_key(TIMETABLE_LESSONS_OF_CLASS, lesson->class->id, hour));
    bool is = false;
    for (unsigned i = 0; at != NULL && i < TIMETABLE_COMPARED_MAX; i++, at = at->next) {
        const struct timetable_lesson *other = at->thing;
        if (other->subject != lesson->subject ||
            !timetable_share_week(other->hour->week, hour->week)) {
            continue;
        }
        if (other->hour->group[0] != '\0' || other->teacher == NULL) {
            return false;
        }
        is |= other->teacher != lesson->teacher && strcmp(other->hour->room, hour->room) != 0;
    }
    return is && lesson->teacher != NULL;
}

/* The groups of parallel lessons are numbered by their teachers, in the order of the file. */
static void label_by_teacher(struct timetable_import *import, struct timetable_lesson *lesson)
{
    const struct lookup_key key =
        LOOKUP_KEY(TIMETABLE_PARALLEL_TEACHERS, lesson->class->id, lesson->subject->id);
    struct timetable_teachers *all = lookup_first(&import->lookup, key);
    if (all == NULL) {
        all = job_array(import->l, 1, sizeof *all);
        lookup_add(import->l, &import->lookup, key, all);
    }
    timetable_add_teacher(import->l, all, lesson->teacher);
    size_t number = 1;
    while (all->at[number - 1] != lesson->teacher) {
        number++;
    }
    lesson->label = job_format(import->l, "%zu", number);
    lesson->is_parallel = true;
}

/* Counting the matches is enough, because no page has two hours at one time. */
static bool has_same_times(const Zhurnal__V1__TimetableSet *a, const Zhurnal__V1__TimetableSet *b)
{
    size_t same = 0;
    for (size_t i = 0; i < a->n_hours && a->n_hours == b->n_hours; i++) {
        for (size_t k = 0; k < b->n_hours; k++) {
            same += a->hours[i]->weekday == b->hours[k]->weekday &&
                a->hours[i]->slot == b->hours[k]->slot && a->hours[i]->week == b->hours[k]->week;
        }
    }
    return same == a->n_hours;
}

/* Whether all pages of this class and subject are new groups' with the lesson times of `first`. */
static bool runs_beside(const struct timetable_import *import, const struct timetable_page *page,
    const struct timetable_page *first)
{
    LOOKUP_EACH (at,
        lookup_all(&import->lookup,
            LOOKUP_KEY(TIMETABLE_PAGES_OF_CLASS, page->class->id, page->subject))) {
        const struct timetable_page *own = at->thing;
        if (!own->is_new || own->group == 0 || own->listed == NULL ||
            !has_same_times(own->listed, first->listed) ||
            (own != first && strcmp(label_of(own), label_of(first)) == 0)) {
            return false;
        }
    }
    return true;
}

/* Puts groups into one division if they always have their lessons at once, as English and German
 * may: no pupil can be in both. Classes with the same subjects share that division. */
static void join_divisions(struct timetable_import *import, const struct timetable_lesson *lesson)
{
    const struct timetable_page *first = lesson->page;
    if (first->division != first->subject || first->listed == NULL ||
        !runs_beside(import, first, first)) {
        return;
    }
    struct timetable_page *pages[TIMETABLE_COMPARED_MAX];
    size_t count = 0;
    const char *name = first->division_name;
    const struct lookup_item *at = lookup_all(&import->lookup,
        timetable_time_key(TIMETABLE_LESSONS_OF_CLASS, lesson->class->id, lesson->hour));
    for (unsigned i = 0; at != NULL && i < TIMETABLE_COMPARED_MAX; i++, at = at->next) {
        const struct timetable_lesson *other = at->thing;
        if (other->page == NULL || !runs_beside(import, other->page, first)) {
            continue;
        }
        bool is_named = other->page->subject == first->subject;
        for (size_t k = 0; k < count; k++) {
            is_named |= pages[k]->subject == other->page->subject;
        }
        name = is_named ? name : job_format(import->l, "%s / %s", name, other->subject->name);
        pages[count++] = timetable_find(import, TIMETABLE_PAGE_BY_ID, other->page->id);
    }
    if (name == first->division_name) {
        return;
    }
    const struct timetable_page *known = import->pages;
    while (known != NULL && (known->division == 0 || strcmp(known->division_name, name) != 0)) {
        known = known->next;
    }
    const uint64_t division = known != NULL ? known->division : plan_new_id(import->l);
    for (size_t i = 0; i < count; i++) {
        pages[i]->division = division;
        pages[i]->division_name = name;
    }
}

void timetable_place_lessons(struct timetable_import *import)
{
    const size_t count = import->list.count;
    struct timetable_lesson *lessons = job_array(import->l, count, sizeof *lessons);
    bool *waits = job_array(import->l, count, sizeof *waits);
    for (size_t i = 0; i < count; i++) {
        waits[i] = name_lesson(import, &import->list.at[i], &lessons[i]);
    }
    for (size_t i = 0; i < count; i++) {
        if (waits[i] && is_parallel(import, &lessons[i])) {
            label_by_teacher(import, &lessons[i]);
        }
        waits[i] = waits[i] && !place_lesson(import, &lessons[i], true);
    }
    for (size_t i = 0; i < count; i++) {
        if (waits[i]) {
            (void)place_lesson(import, &lessons[i], false);
        }
    }
    for (size_t i = 0; i < count; i++) {
        if (lessons[i].page != NULL) {
            join_divisions(import, &lessons[i]);
        }
    }
    import->lessons = lessons;
    timetable_check_lessons(import, lessons);
}
