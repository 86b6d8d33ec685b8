/* Classes, who is in them, the pages of the journal, and when their lessons are. */
#include "cli/import/import_plan.h"

#include <stdlib.h>
#include <string.h>

enum { GRADE_MAX = 12, WEEKDAYS = 7, SLOT_MAX = 20, SHIFTS = 3, WEEKS = 2 };
enum { TYPE_HOMEROOM, TYPE_SCHEDULED };
enum { ENROLLED_STUDENT, ENROLLED_TEACHER };

static const char *const class_types[] = {"homeroom", "scheduled", NULL};
static const char *const enrolled_roles[] = {"student", "teacher", NULL};

static bool is_homeroom(const struct roster_row *class)
{
    return strcmp(class->fields[COLUMN_CLASS_TYPE], class_types[TYPE_SCHEDULED]) != 0;
}

/* ---- classes ---- */

/* «5А» is grade 5 with the letter А. */
static void import_class(struct import_plan *plan, const struct roster_row *row)
{
    char *letter;
    const char *title = import_text(plan, row, COLUMN_TITLE);
    unsigned long grade = strtoul(title, &letter, 10);
    if (title[0] < '0' || title[0] > '9' || grade < 1 || grade > GRADE_MAX) {
        roster_fault(plan->roster, row, "title begins with no grade from 1 to 12: %s", title);
    }
    Zhurnal__V1__ClassFormed *formed =
        IMPORT_ADD(plan, row, CLASSES, HEAD, class_formed, CLASS_FORMED);
    formed->class_id = row->id;
    formed->year = plan->year != NULL ? plan->year->id : 0;
    formed->grade = (uint32_t)grade;
    formed->letter = letter;
    formed->shift = import_number(plan, row, COLUMN_SHIFT, SHIFTS, 1);
}

/* The enrolments of one kind, in the order of the file. */
static void import_enrolments(struct import_plan *plan, bool homeroom, unsigned role,
    void (*add)(struct import_plan *plan, const struct roster_row *row,
        const struct roster_row *class, const struct roster_row *user))
{
    const struct roster_rows *rows = &plan->roster->tables[ROSTER_ENROLLMENTS];
    for (size_t i = 0; i < rows->count; i++) {
        const struct roster_row *row = &rows->at[i];
        const struct roster_row *class =
            roster_find(plan->roster, ROSTER_CLASSES, row->fields[COLUMN_CLASS]);
        const struct roster_row *user =
            roster_find(plan->roster, ROSTER_USERS, row->fields[COLUMN_USER]);
        if (class != NULL && user != NULL && is_homeroom(class) == homeroom &&
            (strcmp(row->fields[COLUMN_ROLE], enrolled_roles[ENROLLED_TEACHER]) == 0) ==
                (role == ENROLLED_TEACHER)) {
            add(plan, row, class, user);
        }
    }
}

/* Sets the day from which the event added last holds. Returns the last day, or 0 if it ends with
 * the year. of: see struct import_item. */
static uint32_t import_days(
    struct import_plan *plan, const struct roster_row *row, uint32_t *since, uint64_t of)
{
    uint32_t begin = import_date(plan, row, COLUMN_BEGIN_DATE, 0);
    uint32_t end = import_date(plan, row, COLUMN_END_DATE, 0);
    *since = begin != 0 ? begin : plan->first_day;
    if (end != 0 && end < *since) {
        roster_fault(plan->roster, row, "endDate is before the first day");
    }
    if (begin == 0 && (end == 0 || end >= plan->today)) {
        import_undated(plan, since, of);
    }
    return end < plan->last_day ? end : 0;
}

static void add_class_teacher(struct import_plan *plan, const struct roster_row *row,
    const struct roster_row *class, const struct roster_row *user)
{
    Zhurnal__V1__ClassTeacherAssigned *assigned =
        IMPORT_ADD(plan, row, CLASSES, HEAD, class_teacher_assigned, CLASS_TEACHER_ASSIGNED);
    assigned->teacher = user->id;
    assigned->class_id = class->id;
    uint32_t last_day = import_days(plan, row, &assigned->from_day, class->id);
    if (last_day != 0) {
        Zhurnal__V1__ClassTeacherEnded *ended =
            IMPORT_ADD(plan, row, CLASSES, HEAD, class_teacher_ended, CLASS_TEACHER_ENDED);
        ended->teacher = user->id;
        ended->class_id = class->id;
        ended->last_day = last_day;
    }
}

void import_classes(struct import_plan *plan)
{
    const struct roster_rows *rows = &plan->roster->tables[ROSTER_CLASSES];
    for (size_t i = 0; i < rows->count; i++) {
        (void)import_text(plan, &rows->at[i], COLUMN_SOURCED_ID);
        if (import_word(plan, &rows->at[i], COLUMN_CLASS_TYPE, class_types) == TYPE_HOMEROOM) {
            import_class(plan, &rows->at[i]);
        }
    }
    rows = &plan->roster->tables[ROSTER_ENROLLMENTS];
    for (size_t i = 0; i < rows->count; i++) {
        (void)import_reference(plan, &rows->at[i], COLUMN_CLASS, ROSTER_CLASSES);
        (void)import_reference(plan, &rows->at[i], COLUMN_USER, ROSTER_USERS);
        (void)import_word(plan, &rows->at[i], COLUMN_ROLE, enrolled_roles);
    }
    import_enrolments(plan, true, ENROLLED_TEACHER, add_class_teacher);
}

/* ---- pupils ---- */

static void add_pupil(struct import_plan *plan, const struct roster_row *row,
    const struct roster_row *class, const struct roster_row *user)
{
    Zhurnal__V1__PupilEnrolled *enrolled =
        IMPORT_ADD(plan, row, PUPILS, SECRETARY, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = user->id;
    enrolled->class_id = class->id;
    uint32_t last_day = import_days(plan, row, import_day(plan), class->id);
    if (last_day != 0) {
        Zhurnal__V1__PupilLeft *left =
            IMPORT_ADD(plan, row, PUPILS, SECRETARY, pupil_left, PUPIL_LEFT);
        left->pupil = user->id;
        left->class_id = class->id;
        *import_day(plan) = last_day;
    }
}

/* agentSourcedIds has one id or several, with spaces or commas between them. */
static void link_guardians(struct import_plan *plan, const struct roster_row *pupil)
{
    static const char between[] = " ,;";
    const char *at = pupil->fields[COLUMN_AGENTS];
    for (at += strspn(at, between); *at != '\0'; at += strspn(at, between)) {
        size_t size = strcspn(at, between);
        const char *id = arena_copy(&plan->roster->arena, at, size);
        if (id == NULL) {
            plan->no_memory = true;
            return;
        }
        const struct roster_row *guardian = roster_find(plan->roster, ROSTER_USERS, id);
        at += size;
        if (guardian == NULL) {
            roster_fault(plan->roster, pupil, "agentSourcedIds names nobody in users: %s", id);
            continue;
        }
        Zhurnal__V1__GuardianLinked *linked =
            IMPORT_ADD(plan, pupil, PUPILS, SECRETARY, guardian_linked, GUARDIAN_LINKED);
        linked->guardian = guardian->id;
        linked->pupil = pupil->id;
        linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    }
}

void import_pupils(struct import_plan *plan)
{
    const struct roster_rows *users = &plan->roster->tables[ROSTER_USERS];
    import_enrolments(plan, true, ENROLLED_STUDENT, add_pupil);
    for (size_t i = 0; i < users->count; i++) {
        link_guardians(plan, &users->at[i]);
    }
}

/* ---- pages ---- */

static void add_to_group(struct import_plan *plan, const struct roster_row *row,
    const struct roster_row *class, const struct roster_row *user)
{
    Zhurnal__V1__GroupJoined *joined =
        IMPORT_ADD(plan, row, GROUPS, HEAD, group_joined, GROUP_JOINED);
    if (class->fields[COLUMN_CLASS][0] != '\0' || class->fields[COLUMN_USER][0] != '\0') {
        roster_fault(plan->roster, row, "%s is no study group: its pupils are those of its class",
            class->fields[COLUMN_SOURCED_ID]);
    }
    joined->group = class->id;
    joined->pupil = user->id;
    uint32_t last_day = import_days(plan, row, import_day(plan), class->id);
    if (last_day != 0) {
        Zhurnal__V1__GroupLeft *left = IMPORT_ADD(plan, row, GROUPS, HEAD, group_left, GROUP_LEFT);
        left->group = class->id;
        left->pupil = user->id;
        *import_day(plan) = last_day;
    }
}

static void add_teacher(struct import_plan *plan, const struct roster_row *row,
    const struct roster_row *class, const struct roster_row *user)
{
    Zhurnal__V1__TeachingAssigned *assigned =
        IMPORT_ADD(plan, row, PAGES, HEAD, teaching_assigned, TEACHING_ASSIGNED);
    assigned->teacher = user->id;
    assigned->page = class->id;
    uint32_t last_day = import_days(plan, row, &assigned->from_day, class->id);
    if (last_day != 0) {
        Zhurnal__V1__TeachingEnded *ended =
            IMPORT_ADD(plan, row, PAGES, HEAD, teaching_ended, TEACHING_ENDED);
        ended->teacher = user->id;
        ended->page = class->id;
        ended->last_day = last_day;
    }
}

/* The first class of a pupil; 0: he is in none. */
static uint64_t class_of(const struct import_plan *plan, const char *pupil)
{
    const struct roster_rows *rows = &plan->roster->tables[ROSTER_ENROLLMENTS];
    for (size_t i = 0; i < rows->count; i++) {
        const struct roster_row *class =
            roster_find(plan->roster, ROSTER_CLASSES, rows->at[i].fields[COLUMN_CLASS]);
        if (class != NULL && is_homeroom(class) &&
            strcmp(rows->at[i].fields[COLUMN_USER], pupil) == 0) {
            return class->id;
        }
    }
    return 0;
}

/* A scheduled class belongs to a homeroom class, to a single pupil, or is a study group. */
static void import_group(struct import_plan *plan, const struct roster_row *row)
{
    const struct roster_row *course = import_reference(plan, row, COLUMN_COURSE, ROSTER_COURSES);
    if (row->fields[COLUMN_CLASS][0] != '\0') {
        return;
    }
    if (row->fields[COLUMN_USER][0] != '\0') {
        const struct roster_row *pupil = import_reference(plan, row, COLUMN_USER, ROSTER_USERS);
        Zhurnal__V1__IndividualPlanSet *set =
            IMPORT_ADD(plan, row, GROUPS, HEAD, individual_plan_set, INDIVIDUAL_PLAN_SET);
        set->pupil = pupil != NULL ? pupil->id : 0;
        set->subject = course != NULL ? course->id : 0;
        set->from_day = plan->first_day;
        set->to_day = plan->last_day;
        import_undated(plan, &set->from_day, class_of(plan, row->fields[COLUMN_USER]));
        return;
    }
    Zhurnal__V1__GroupFormed *formed =
        IMPORT_ADD(plan, row, GROUPS, HEAD, group_formed, GROUP_FORMED);
    formed->group = row->id;
    formed->year = plan->year != NULL ? plan->year->id : 0;
    formed->name = (char *)(uintptr_t)import_text(plan, row, COLUMN_TITLE);
}

static void import_page(struct import_plan *plan, const struct roster_row *row)
{
    const struct roster_row *course =
        roster_find(plan->roster, ROSTER_COURSES, row->fields[COLUMN_COURSE]);
    Zhurnal__V1__PageOpened *opened = IMPORT_ADD(plan, row, PAGES, HEAD, page_opened, PAGE_OPENED);
    opened->page = row->id;
    opened->subject = course != NULL ? course->id : 0;
    opened->year = plan->year != NULL ? plan->year->id : 0;
    if (row->fields[COLUMN_CLASS][0] != '\0') {
        const struct roster_row *class = import_reference(plan, row, COLUMN_CLASS, ROSTER_CLASSES);
        opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID;
        opened->class_id = class != NULL ? class->id : 0;
        if (class != NULL && !is_homeroom(class)) {
            roster_fault(plan->roster, row, "classSourcedId names no homeroom class");
        }
    } else if (row->fields[COLUMN_USER][0] != '\0') {
        const struct roster_row *user =
            roster_find(plan->roster, ROSTER_USERS, row->fields[COLUMN_USER]);
        opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
        opened->pupil = user != NULL ? user->id : 0;
    } else {
        opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
        opened->group = row->id;
    }
}

void import_pages(struct import_plan *plan)
{
    const struct roster_rows *rows = &plan->roster->tables[ROSTER_CLASSES];
    for (size_t i = 0; i < rows->count; i++) {
        if (!is_homeroom(&rows->at[i])) {
            import_group(plan, &rows->at[i]);
        }
    }
    import_enrolments(plan, false, ENROLLED_STUDENT, add_to_group);
    for (size_t i = 0; i < rows->count; i++) {
        if (!is_homeroom(&rows->at[i])) {
            import_page(plan, &rows->at[i]);
        }
    }
    import_enrolments(plan, false, ENROLLED_TEACHER, add_teacher);
}

/* ---- the timetable ---- */

static int by_class(const void *a, const void *b)
{
    const struct roster_row *const *left = a;
    const struct roster_row *const *right = b;
    int order = strcmp((*left)->fields[COLUMN_CLASS], (*right)->fields[COLUMN_CLASS]);
    return order != 0 ? order : (*left < *right ? -1 : 1);
}

static Zhurnal__V1__TimetableHour *make_hour(struct import_plan *plan, const struct roster_row *row)
{
    Zhurnal__V1__TimetableHour *hour =
        import_message(plan, &zhurnal__v1__timetable_hour__descriptor);
    hour->weekday = import_number(plan, row, COLUMN_WEEKDAY, WEEKDAYS, 0);
    hour->slot = import_number(plan, row, COLUMN_SLOT, SLOT_MAX, 0);
    hour->week = import_number(plan, row, COLUMN_WEEK, WEEKS, 0);
    hour->room = (char *)(uintptr_t)row->fields[COLUMN_ROOM];
    if (hour->weekday == 0 || hour->slot == 0) {
        roster_fault(plan->roster, row, "weekday and slot begin at 1");
    }
    return hour;
}

/* The rows of one class follow each other here. */
static size_t import_hours(struct import_plan *plan, const struct roster_row **rows, size_t count)
{
    const struct roster_row *class = import_reference(plan, rows[0], COLUMN_CLASS, ROSTER_CLASSES);
    size_t end = 1;
    while (end < count &&
        strcmp(rows[end]->fields[COLUMN_CLASS], rows[0]->fields[COLUMN_CLASS]) == 0) {
        end++;
    }
    if (class == NULL) {
        return end;
    }
    if (is_homeroom(class)) {
        roster_fault(plan->roster, rows[0], "a lesson has a scheduled class, with a subject: %s",
            class->fields[COLUMN_SOURCED_ID]);
    }
    Zhurnal__V1__TimetableSet *set =
        IMPORT_ADD(plan, rows[0], TIMETABLE, HEAD, timetable_set, TIMETABLE_SET);
    import_undated(plan, import_day(plan), 0);
    set->page = class->id;
    set->hours = import_array(plan, end, sizeof *set->hours);
    for (size_t i = 0; i < end && !plan->no_memory; i++) {
        set->hours[set->n_hours++] = make_hour(plan, rows[i]);
    }
    return end;
}

void import_timetable(struct import_plan *plan)
{
    const struct roster_rows *rows = &plan->roster->tables[ROSTER_TIMETABLE];
    const struct roster_row **sorted = import_array(plan, rows->count + 1, sizeof *sorted);
    if (plan->no_memory) {
        return;
    }
    for (size_t i = 0; i < rows->count; i++) {
        sorted[i] = &rows->at[i];
    }
    qsort(sorted, rows->count, sizeof *sorted, by_class);
    for (size_t i = 0; i < rows->count;) {
        i += import_hours(plan, sorted + i, rows->count - i);
    }
}
