/* Reads the people from the tables users and enrollments, or from a secretary's plain lists. */
#include "documents/import/marks/marks.h"
#include "documents/import/model/shown.h"
#include "documents/import/steps.h"

#include <string.h>

#define BIT(role) (1U << ROLE(role))

static void put_in_class(struct list_enrolment *e, bool teaches)
{
    e->teaches = teaches;
    if (!teaches) {
        e->person->is_pupil = true;
        e->where->has_pupils = true;
    }
    struct list_class *before = e->person->homeroom;
    if (!teaches && e->where->is_homeroom &&
        (before == NULL || before->year->first_day <= e->where->year->first_day)) {
        e->person->homeroom = e->where;
    }
}

/* ---- users ---- */

/* Parses a role. In this source file, ROLE_AUDITOR stands for the roles that give no rights. */
static bool read_role(const char *text, Zhurnal__V1__Role *role)
{
    static const struct {
        const char *words;
        Zhurnal__V1__Role role;
    } roles[] = {{"student", ROLE(PUPIL)}, {"teacher", ROLE(SUBJECT_TEACHER)},
        {"guardian|parent", ROLE(GUARDIAN)}, {"head|principal", ROLE(HEAD)},
        {"deputy", ROLE(DEPUTY)}, {"secretary", ROLE(SECRETARY)}, {"tech", ROLE(TECH)},
        {"none", ROLE(UNSPECIFIED)},
        {"administrator|districtAdministrator|siteAdministrator|systemAdministrator|aide|proctor|"
         "counselor|relative|staff",
            ROLE(AUDITOR)}};
    for (size_t i = 0; i < sizeof roles / sizeof *roles; i++) {
        if (value_is(text, roles[i].words)) {
            *role = roles[i].role;
            return true;
        }
    }
    return value_role(text, role);
}

static void read_roles(struct lists *l, const struct roster_row *row, struct list_person *person)
{
    for (const char *at = row->fields[COLUMN_ROLE]; *(at += strspn(at, ",; ")) != '\0';) {
        const char *text = job_format(l, "%.*s", (int)strcspn(at, ",;"), at);
        Zhurnal__V1__Role role = ROLE(UNSPECIFIED);
        at += strlen(text);
        if (!read_role(text, &role) && !l->roster->is_foreign) {
            job_fault(l, row->place,
                SAY(l,
                    "role is none of student, teacher, guardian, head, deputy, secretary, tech: %s",
                    "Роль «%s» непонятна. Бывают: ученик, учитель, родитель, директор, завуч, "
                    "секретарь"),
                notes_excerpt(&l->notes, text));
        } else if (role == ROLE(AUDITOR) ||
            (role == ROLE(UNSPECIFIED) && !value_is(text, "none"))) {
            (void)people_note(l, SECTION_WARNINGS, person,
                SAY(l, "the role %s gives no rights here: the head grants roles in the portal",
                    "Роль «%s» не даёт здесь прав. Должности назначает директор"),
                notes_excerpt(&l->notes, text));
            role = ROLE(AUDITOR);
        }
        person->roles |= 1U << role;
    }
}

static void read_user(struct lists *l, struct roster_row *row)
{
    const char *const *f = row->fields;
    struct person_name name;
    const char *id = field_text(l, row, COLUMN_SOURCED_ID);
    if (field_text(l, row, COLUMN_FAMILY_NAME)[0] == '\0') {
        return;
    }
    const enum person_name_result result = person_name_join(
        &l->arena, f[COLUMN_FAMILY_NAME], f[COLUMN_GIVEN_NAME], f[COLUMN_MIDDLE_NAME], &name);
    job_check_memory(l);
    /* A name of one word is accepted, because the row's id identifies the person. */
    if (l->roster->is_export) {
        name = (struct person_name){
            f[COLUMN_FAMILY_NAME], f[COLUMN_GIVEN_NAME], f[COLUMN_MIDDLE_NAME]};
    } else if (result != PERSON_NAME_ONE_WORD &&
        !person_name_note(result, f[COLUMN_FAMILY_NAME], &name, row->place, &l->notes)) {
        return;
    }
    struct list_person *person = people_add(l, row->place, name);
    row->thing = person;
    person->row = row;
    person->sourced_id = id;
    person->id = row->id;
    person->born = field_date(l, row, COLUMN_BIRTH_DATE);
    read_roles(l, row, person);
    person->is_pupil = (person->roles & BIT(PUPIL)) != 0;
    if (!field_yes(l, row, COLUMN_ENABLED, true) && !person->is_pupil) {
        person->is_disabled = true;
        (void)people_note(l, SECTION_WARNINGS, person,
            SAY(l, "enabledUser is false, so the file gives this person no role, page or diary",
                "Доступ в файле отключён, поэтому человек не получит ни должности, ни страниц, ни "
                "дневника"));
    }
}

static bool teaches_by_role(const struct list_person *person)
{
    return (person->roles & BIT(PUPIL)) == 0 &&
        (person->roles & (BIT(SUBJECT_TEACHER) | BIT(CLASS_TEACHER) | BIT(HEAD) | BIT(DEPUTY))) !=
        0;
}

/* The user's own row may name the class, by its id or by its name. */
static void read_class_of_user(struct lists *l, const struct roster_row *row)
{
    struct list_person *person = row->thing;
    const struct roster_row *named = roster_find(l, ROSTER_CLASSES, row->fields[COLUMN_CLASS]);
    struct class_title title;
    if (!teaches_by_role(person) && person->roles != 0 && !person->is_pupil) {
        notes_add(&l->notes, NOTE_NOT_READ, row->place, "%s",
            SAY(l, "not read: the class of a person who is neither pupil nor teacher",
                "Класс не прочитан: этот человек не ученик и не учитель"));
        return;
    }
    struct list_class *where = named != NULL ? named->thing : NULL;
    if (named == NULL && value_class(row->fields[COLUMN_CLASS], &title)) {
        where = classes_get(l, years_usual(l), &title, row->place);
    } else if (named == NULL) {
        (void)field_row(l, row, COLUMN_CLASS, ROSTER_CLASSES);
    }
    if (where != NULL) {
        struct list_enrolment *e = people_enrol(l, row->place, person, where);
        e->is_hint = true;
        put_in_class(e, teaches_by_role(person));
    }
}

/* ---- enrollments ---- */

/* Returns false if the row makes the person neither a pupil nor a teacher of the class. */
static bool read_role_in_class(
    struct lists *l, const struct roster_row *row, const struct list_person *person, bool *teaches)
{
    const char *text = row->fields[COLUMN_ROLE];
    Zhurnal__V1__Role role = teaches_by_role(person)              ? ROLE(SUBJECT_TEACHER)
        : person->roles == 0 || (person->roles & BIT(PUPIL)) != 0 ? ROLE(PUPIL)
                                                                  : ROLE(UNSPECIFIED);
    if (text[0] != '\0' && !read_role(text, &role)) {
        role = ROLE(UNSPECIFIED);
    }
    *teaches = role == ROLE(SUBJECT_TEACHER) || role == ROLE(CLASS_TEACHER);
    if (!*teaches && role != ROLE(PUPIL)) {
        const bool is_mild = l->roster->is_foreign || role == ROLE(AUDITOR);
        notes_add(&l->notes, is_mild ? NOTE_NOT_READ : NOTE_FAULT, row->place,
            SAY(l, "%srole is none of student, teacher: %s",
                "%sРоль «%s» — не ученик и не учитель"),
            is_mild ? SAY(l, "not read: ", "Строка не прочитана. ") : "",
            notes_excerpt(&l->notes, text));
        return false;
    }
    if (person->roles != 0 && *teaches == ((person->roles & BIT(PUPIL)) != 0)) {
        job_note(l, SECTION_WARNINGS, row->place, "%s",
            *teaches ? SAY(l, "this pupil is enrolled as a teacher", "Ученик записан учителем")
                     : SAY(l, "this person is enrolled as a pupil, but has another role in users",
                           "Человек записан учеником, хотя роль у него другая"))
            ->name = person->text;
    }
    return true;
}

/* Like field_row(), but skips another system's row that refers to something it did not export. */
static struct roster_row *named_by(struct lists *l, const struct roster_row *row,
    enum roster_column column, enum roster_table table)
{
    if (l->roster->is_foreign && roster_find(l, table, row->fields[column]) == NULL) {
        notes_add(&l->notes, NOTE_NOT_READ, row->place,
            SAY(l, "not read: %s has no row %s", "Строка не прочитана: в %s нет кода «%s»"),
            roster_table_name(table), notes_excerpt(&l->notes, row->fields[column]));
        return NULL;
    }
    return field_row(l, row, column, table);
}

static void read_enrolment(struct lists *l, const struct roster_row *row)
{
    const struct roster_row *class = named_by(l, row, COLUMN_CLASS, ROSTER_CLASSES);
    const struct roster_row *user = named_by(l, row, COLUMN_USER, ROSTER_USERS);
    const uint32_t begin = field_date(l, row, COLUMN_BEGIN_DATE);
    const uint32_t end = field_last_day(l, row);
    bool teaches = false;
    if (class == NULL || user == NULL || class->thing == NULL || user->thing == NULL ||
        !read_role_in_class(l, row, user->thing, &teaches)) {
        return;
    }
    struct list_class *where = class->thing;
    if (end != 0 && end < (begin != 0 ? begin : where->year->first_day)) {
        notes_add(&l->notes, l->roster->is_foreign ? NOTE_NOT_READ : NOTE_FAULT, row->place, "%s%s",
            l->roster->is_foreign ? SAY(l, "not read: ", "Строка не прочитана. ") : "",
            SAY(l, "endDate is before the first day", "Конец раньше первого дня"));
        return;
    }
    if (!teaches && !where->is_homeroom &&
        (class->fields[COLUMN_CLASS][0] != '\0' || class->fields[COLUMN_USER][0] != '\0')) {
        if (!l->roster->is_foreign) {
            job_fault(l, row->place,
                SAY(l, "%s is not a study group: its pupils are those of its class",
                    "«%s» — не группа: на этой странице ученики её класса"),
                class->fields[COLUMN_SOURCED_ID]);
        }
        return;
    }
    struct list_enrolment *e = people_enrol(l, row->place, user->thing, where);
    e->begin = begin;
    e->end = end < where->year->last_day ? end : 0;
    put_in_class(e, teaches);
}

/* ---- guardians ---- */

/* Links a pupil and a guardian. Either row may name the other, or both may. */
static void read_agent(struct lists *l, struct list_person *person, struct list_person *agent)
{
    const bool is_reversed = agent->is_pupil && !person->is_pupil;
    struct list_person *pupil = is_reversed ? agent : person;
    struct list_person *adult = is_reversed ? person : agent;
    const bool is_relative = (adult->roles & ~BIT(UNSPECIFIED)) == BIT(AUDITOR);
    if (adult == pupil && pupil->is_pupil) { /* An adult pupil is his or her own guardian. */
        (void)people_link(l, person->place, pupil, pupil);
    } else if (adult->is_pupil || (!pupil->is_pupil && pupil->roles != 0) || adult == pupil ||
        is_relative) {
        (void)people_note(l, SECTION_UNREAD, person,
            SAY(l, "not read: the link with %s, because these are not a guardian and a pupil",
                "Связь не прочитана: этот человек и %s — не родитель и ученик"),
            agent->text);
    } else {
        struct list_link *link = people_link(l, person->place, adult, pupil);
        link->is_restricted =
            field_has_id(l, pupil->row->fields[COLUMN_RESTRICTED], adult->sourced_id);
        link->is_trustee = field_has_id(l, pupil->row->fields[COLUMN_TRUSTEES], adult->sourced_id);
    }
}

static void read_agents(struct lists *l, const struct roster_row *row)
{
    /* Our export lists restricted guardians apart, as other systems show all `agents` the diary. */
    const char *at =
        job_format(l, "%s,%s", row->fields[COLUMN_AGENTS], row->fields[COLUMN_RESTRICTED]);
    for (const char *id; (id = field_next_id(l, &at)) != NULL;) {
        const struct roster_row *agent = roster_find(l, ROSTER_USERS, id);
        if (agent == NULL) {
            notes_add(&l->notes, l->roster->is_foreign ? NOTE_NOT_READ : NOTE_FAULT, row->place,
                SAY(l, "agentSourcedIds names nobody in users: %s",
                    "Родители: в таблице users нет кода «%s»"),
                notes_excerpt(&l->notes, id));
        } else if (agent->thing != NULL) {
            read_agent(l, row->thing, agent->thing);
        }
    }
}

void people_read_roster(struct lists *l)
{
    ROSTER_EACH_TAKEN (row, l, ROSTER_USERS) {
        read_user(l, row);
    }
    ROSTER_EACH (row, l, ROSTER_USERS) {
        if (row->thing != NULL && !value_is_none(row->fields[COLUMN_CLASS])) {
            read_class_of_user(l, row);
        }
    }
    ROSTER_EACH_TAKEN (row, l, ROSTER_ENROLLMENTS) {
        read_enrolment(l, row);
    }
    ROSTER_EACH (row, l, ROSTER_USERS) {
        if (row->thing != NULL) {
            read_agents(l, row);
        }
    }
}

/* ---- plain lists ---- */

static void add_listed(struct lists *l, const struct listed_person *listed)
{
    struct list_person *person = people_add(l, listed->place, listed->name);
    person->sourced_id = listed->id;
    person->id = listed->id[0] != '\0' ? roster_id(lists_school(l), ROSTER_USERS, listed->id) : 0;
    person->born = listed->born;
    person->listed = listed;
    person->roles = listed->roles;
    person->is_pupil = (listed->roles & BIT(PUPIL)) != 0;
    if (listed->class_title.grade != 0 && (person->is_pupil || teaches_by_role(person))) {
        struct list_class *where =
            classes_get(l, years_usual(l), &listed->class_title, listed->place);
        put_in_class(people_enrol(l, listed->place, person, where), !person->is_pupil);
    }
    for (size_t i = 0; i < listed->parent_count; i++) {
        struct list_person *parent =
            people_add(l, listed->parents[i].place, listed->parents[i].name);
        parent->roles = BIT(GUARDIAN);
        parent->child = person;
        parent->uncertainty = listed->parents[i].uncertainty;
        parent->phone = listed->parents[i].phone;
        struct list_link *link = people_link(l, parent->place, parent, person);
        link->remark = listed->remark;
        parent->is_skipped = parent->is_skipped || person->is_skipped ||
            (listed->parents[i].is_barred && !guardians_ask_barred(l, link));
    }
}

void people_read_sheets(struct lists *l)
{
    const char *role = job_answer(l, "role");
    const struct class_title class_title = people_usual_class(l);
    l->people_options = (struct people_options){.today = l->today,
        .has_groups = job_answer_is(l, "kind", "groups"),
        .finder = shown_finder_options(l)};
    l->people_options.finder.class_title = class_title;
    l->people_options.finder.skips_file_name = class_title.grade != 0;
    if (role != NULL && !read_role(role, &l->people_options.role)) {
        job_fault(l, NOWHERE, SAY(l, "%s is not a role", "«%s» — не роль"),
            notes_excerpt(&l->notes, role));
    }
    people_tables_read(l);
    if (l->people.count == 0 && !job_has_faults(l) && !marks_are_in_files(l)) {
        job_fault(l, NOWHERE, "%s",
            SAY(l, "no list of people was found: a list needs a column of names",
                "Список людей не найден. В нём нужен столбец с фамилиями и именами"));
    }
}

void people_read_lists(struct lists *l)
{
    people_read_sheets(l);
    for (size_t i = 0; i < l->people.count; i++) {
        add_listed(l, &l->people.at[i]);
    }
}
