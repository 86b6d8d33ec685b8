/* Handles what OneRoster sets of other systems have beyond one school's own tables: several
 * schools, rows that are to be deleted, and tables with more data about the users. */
#include "documents/import/model/roster.h"

#include <string.h>

/* ---- the school ---- */

static bool is_deleted(const struct roster_row *row)
{
    return value_is(row->fields[COLUMN_STATUS], "tobedeleted|inactive|deleted");
}

static bool is_school(const struct roster_row *org)
{
    return !is_deleted(org) &&
        !value_is(org->fields[COLUMN_TYPE], "district|department|local|state|national");
}

static const struct roster_row *ask_for_school(struct lists *l, const struct roster_rows *orgs)
{
    struct job_note *note = job_note(l, SECTION_QUESTIONS, orgs->first->place, "%s",
        SAY(l, "the set has several schools: which one is this?",
            "В наборе несколько школ. Какая из них ваша?"));
    const char *numbered = NULL;
    bool has_school = false;
    ROSTER_EACH (org, l, ROSTER_ORGS) {
        has_school = has_school || is_school(org);
    }
    ROSTER_EACH (org, l, ROSTER_ORGS) {
        const char *id = org->fields[COLUMN_SOURCED_ID];
        if (is_school(org) || !has_school) {
            job_choice(l, note, id, org->fields[COLUMN_NAME]);
            numbered = roster_id(0, ROSTER_ORGS, id) == l->options.school ? id : numbered;
        }
    }
    const char *answer = job_ask(l, note, "org", numbered);
    ROSTER_EACH (org, l, ROSTER_ORGS) {
        if (!note->is_open && strcmp(org->fields[COLUMN_SOURCED_ID], answer) == 0) {
            return org;
        }
    }
    return NULL;
}

static const struct roster_row *choose_school(struct lists *l)
{
    const struct roster_rows *orgs = &l->roster->tables[ROSTER_ORGS];
    const struct roster_row *only = orgs->first;
    size_t schools = 0;
    ROSTER_EACH (org, l, ROSTER_ORGS) {
        if (is_school(org)) {
            only = org;
            schools++;
        }
    }
    return orgs->count <= 1 || schools == 1 ? only : ask_for_school(l, orgs);
}

static bool is_of_other_school(struct lists *l, const struct roster_row *row)
{
    const char *at = row->fields[COLUMN_ORGS];
    if (l->roster->tables[ROSTER_ORGS].count <= 1 || at[0] == '\0') {
        return false;
    }
    const char *ours = l->roster->org->fields[COLUMN_SOURCED_ID];
    return strcmp(at, ours) != 0 && !field_has_id(l, at, ours);
}

/* ---- rows that are left out ---- */

/* Includes a row that this school's rows refer to, such as a district's teacher or course. */
static void take_in(struct lists *l, enum roster_table table, const char *id)
{
    struct roster_row *row = roster_find(l, table, id);
    if (row != NULL && !is_deleted(row)) {
        row->is_left_out = false;
    }
}

/* Whether the row's role has ended. Such a row is skipped, or the role would apply from today.
 * Pupils and teachers are exempt, because their dates come from their enrolments. */
static bool is_former_assignment(struct lists *l, const struct roster_row *row)
{
    const uint32_t last = value_is(row->fields[COLUMN_ROLE], "student|teacher|parent|guardian")
        ? 0
        : field_last_day(l, row);
    if (last == 0 || last >= l->today) {
        return false;
    }
    notes_add(&l->notes, NOTE_NOT_READ, row->place,
        SAY(l, "not read: the role %s has ended", "Строка не прочитана: роль «%s» уже закончилась"),
        notes_excerpt(&l->notes, row->fields[COLUMN_ROLE]));
    return true;
}

/* OneRoster 1.2 has roles and schools of users in a table of their own. */
static void add_roles(struct lists *l)
{
    ROSTER_EACH (row, l, ROSTER_ROLES) {
        struct roster_row *user = roster_find(l, ROSTER_USERS, row->fields[COLUMN_USER]);
        if (user == NULL || is_deleted(row) || is_former_assignment(l, row)) {
            continue;
        }
        user->fields[COLUMN_ORGS] =
            job_format(l, "%s,%s", user->fields[COLUMN_ORGS], row->fields[COLUMN_ORGS]);
        if (!is_of_other_school(l, row) || value_is(row->fields[COLUMN_ROLE], "parent|guardian")) {
            user->fields[COLUMN_ROLE] =
                job_format(l, "%s,%s", user->fields[COLUMN_ROLE], row->fields[COLUMN_ROLE]);
        }
    }
}

static void add_birth_dates(struct lists *l)
{
    ROSTER_EACH (row, l, ROSTER_DEMOGRAPHICS) {
        const char *id = row->fields[COLUMN_USER][0] != '\0' ? row->fields[COLUMN_USER]
                                                             : row->fields[COLUMN_SOURCED_ID];
        struct roster_row *user = roster_find(l, ROSTER_USERS, id);
        if (user == NULL) {
            notes_add(&l->notes, NOTE_NOT_READ, row->place,
                SAY(l, "not read: users has nobody with the id %s",
                    "Строка не прочитана: в users нет кода «%s»"),
                id);
        } else if (!user->is_left_out && !is_deleted(row) &&
            user->fields[COLUMN_BIRTH_DATE][0] == '\0') {
            const uint32_t born = field_date(l, row, COLUMN_BIRTH_DATE);
            user->fields[COLUMN_BIRTH_DATE] = born != 0 ? job_day(l, born) : "";
        }
    }
}

static void take_in_named(struct lists *l)
{
    ROSTER_EACH_TAKEN (class, l, ROSTER_CLASSES) {
        take_in(l, ROSTER_COURSES, class->fields[COLUMN_COURSE]);
    }
    ROSTER_EACH_TAKEN (row, l, ROSTER_ENROLLMENTS) {
        const struct roster_row *where = roster_find(l, ROSTER_CLASSES, row->fields[COLUMN_CLASS]);
        if (where != NULL && !where->is_left_out) {
            take_in(l, ROSTER_USERS, row->fields[COLUMN_USER]);
        }
    }
    ROSTER_EACH_TAKEN (user, l, ROSTER_USERS) {
        const char *at = user->fields[COLUMN_AGENTS];
        const bool is_pupil = value_has(user->fields[COLUMN_ROLE], "student");
        for (const char *id; is_pupil && (id = field_next_id(l, &at)) != NULL;) {
            take_in(l, ROSTER_USERS, id);
        }
    }
}

static void report_left_out(struct lists *l, enum roster_table table)
{
    size_t others = 0;
    ROSTER_EACH (row, l, table) {
        if (is_deleted(row)) {
            notes_add(&l->notes, NOTE_NOT_READ, row->place,
                SAY(l, "not read: its status is %s. If the journal has it, end it in the portal",
                    "Строка не прочитана: у неё статус %s. Если это уже есть в журнале, "
                    "завершите запись вручную"),
                row->fields[COLUMN_STATUS]);
        } else if (row->is_left_out && is_of_other_school(l, row)) {
            others++;
        }
    }
    if (others > 0) {
        (void)job_note(l, SECTION_UNREAD,
            (struct place){.file = l->roster->tables[table].first->place.file},
            SAY(l, "not read: %zu rows of other schools", "Не прочитаны строки других школ: %zu"),
            others);
    }
}

/* Gives a class a new id if a user has the same. Other systems allow that, but not the journal. */
static void part_class_ids(struct lists *l)
{
    ROSTER_EACH (row, l, ROSTER_CLASSES) {
        const char *id = row->fields[COLUMN_SOURCED_ID];
        const struct roster_row *user = roster_find(l, ROSTER_USERS, id);
        if (user != NULL && user->id == row->id) {
            row->id = roster_id(l->roster->school, ROSTER_CLASSES, job_format(l, "class %s", id));
        }
    }
}

void roster_prepare(struct lists *l)
{
    struct roster *roster = l->roster;
    roster->org = choose_school(l);
    if (roster->school == 0 && roster->org != NULL) {
        roster->school = roster_id(0, ROSTER_ORGS, roster->org->fields[COLUMN_SOURCED_ID]);
    }
    if (l->open_count > 0) {
        return;
    }
    roster_index(l);
    if (roster->is_oneroster && !roster->is_export) {
        part_class_ids(l);
    }
    add_roles(l);
    for (unsigned table = ROSTER_ORGS + 1; table < ROSTER_TABLE_COUNT; table++) {
        ROSTER_EACH_TAKEN (row, l, table) {
            row->is_left_out = is_deleted(row) || is_of_other_school(l, row);
        }
    }
    take_in_named(l);
    add_birth_dates(l);
    for (unsigned table = ROSTER_ORGS + 1; table < ROSTER_TABLE_COUNT; table++) {
        report_left_out(l, (enum roster_table)table);
    }
}
