#include "journal/model/read_rights.h"

#include "journal/facts/days.h"
#include "journal/facts/guardians.h"
#include "journal/facts/messages.h"
#include "journal/facts/notifications.h"
#include "journal/facts/people.h"
#include "proto/short_names.h"

/* No person has this id. 0 cannot be used, because in facts it means "none". */
#define NOBODY UINT64_MAX

enum { GRANTS_FIRST = 8 };

enum {
    NONE = READ_RIGHTS_NONE,
    ASKED = READ_RIGHTS_ASKED,
    OWN = READ_RIGHTS_OWN,
    ALL = READ_RIGHTS_ALL
};

/* Columns: school, roster, staff, page, diary, class. */
const uint8_t access_table[READ_RIGHTS_ROLES][READ_RIGHTS_THINGS] = {
    [ROLE(HEAD)] = {ALL, ALL, ALL, ALL, ALL, ALL},
    [ROLE(DEPUTY)] = {ALL, ALL, ALL, ALL, ALL, ALL},
    [ROLE(SUBJECT_TEACHER)] = {ALL, OWN, ALL, OWN, NONE, NONE},
    [ROLE(CLASS_TEACHER)] = {ALL, OWN, ALL, OWN, OWN, OWN},
    [ROLE(SUBSTITUTE)] = {ALL, OWN, ALL, OWN, NONE, NONE},
    [ROLE(SECRETARY)] = {ALL, ALL, ALL, NONE, ASKED, NONE},
    [ROLE(PUPIL)] = {ALL, OWN, NONE, NONE, OWN, NONE},
    [ROLE(GUARDIAN)] = {ALL, OWN, NONE, NONE, OWN, NONE},
};

/* ---- grants ---- */

static Zhurnal__V1__Grant *add_grant(
    struct read_rights *access, uint32_t role, uint32_t from_day, uint32_t to_day)
{
    size_t count = access->count;
    Zhurnal__V1__Grant *grant = arena_alloc(access->facts->arena, sizeof *grant);
    if (count == 0 || (count >= GRANTS_FIRST && (count & (count - 1)) == 0)) {
        size_t room = count == 0 ? GRANTS_FIRST : 2 * count;
        void *grown = arena_alloc(access->facts->arena, room * sizeof *access->grants);
        if (grown != NULL && count > 0) {
            memcpy(grown, access->grants, count * sizeof *access->grants);
        }
        access->grants = grown;
    }
    if (grant == NULL || access->grants == NULL) {
        txn_fail(access->facts->txn, STATUS_NO_MEMORY);
        access->count = 0;
        return NULL;
    }
    zhurnal__v1__grant__init(grant);
    grant->role = (Zhurnal__V1__Role)role;
    grant->from_day = from_day;
    grant->to_day = to_day;
    access->grants[access->count++] = grant;
    return grant;
}

static void grant_roles(struct read_rights *access)
{
    static const uint32_t roles[] = {ROLE(HEAD), ROLE(DEPUTY), ROLE(SECRETARY), ROLE(TECH)};
    for (size_t i = 0; i < sizeof roles / sizeof *roles; i++) {
        const struct fact *fact =
            people_role(access->facts, access->person, roles[i], access->today);
        if (fact != NULL) {
            Zhurnal__V1__Grant *grant = add_grant(access, roles[i], fact->role.from_day,
                dismissals_cut(access->facts, fact, fact->role.to_day));
            if (grant != NULL) {
                grant->class_id = fact->role.class_id;
            }
        }
    }
}

static void grant_page(
    struct read_rights *access, uint32_t role, uint64_t page, uint32_t from_day, uint32_t to_day)
{
    if (people_assignment_is_near(from_day, to_day, access->today) ||
        (role == ROLE(SUBJECT_TEACHER) &&
            people_keeps_page(access->facts, access->person, page, access->today))) {
        Zhurnal__V1__Grant *grant = add_grant(access, role, from_day, to_day);
        if (grant != NULL) {
            grant->page = page;
        }
    }
}

static void grant_assignment(
    struct read_rights *access, struct fact_list list, const struct fact *fact)
{
    uint32_t to_day = people_assignment_end(access->facts, list, fact);
    if (fact->kind == KIND(TEACHING_ASSIGNED)) {
        grant_page(
            access, ROLE(SUBJECT_TEACHER), fact->assignment.of, fact->assignment.from_day, to_day);
    } else if (people_assignment_is_near(fact->assignment.from_day, to_day, access->today)) {
        Zhurnal__V1__Grant *grant =
            add_grant(access, ROLE(CLASS_TEACHER), fact->assignment.from_day, to_day);
        if (grant != NULL) {
            grant->class_id = fact->assignment.of;
        }
    }
}

/* A substitution that names no page is for all pages of the absent teacher. */
static void grant_substitution(struct read_rights *access, const struct fact *fact)
{
    uint64_t page =
        fact->substitution.held_page != 0 ? fact->substitution.held_page : fact->substitution.page;
    uint32_t from_day = fact->substitution.from_day;
    uint32_t to_day = dismissals_cut(access->facts, fact, fact->substitution.to_day);
    if (page != 0) {
        grant_page(access, ROLE(SUBSTITUTE), page, from_day, to_day);
        return;
    }
    FOR_EACH_FACT (
        assignment, access->facts, ROW_PERSON, fact->substitution.absent, KIND(TEACHING_ASSIGNED)) {
        if (people_teaching(access->facts, assignment->assignment.person, assignment->assignment.of,
                from_day) != NULL) {
            grant_page(access, ROLE(SUBSTITUTE), assignment->assignment.of, from_day, to_day);
        }
    }
}

static void grant_child(struct read_rights *access, const struct fact *fact)
{
    const struct guardian_link link =
        guardians_link_by_fact(access->facts, fact, access->person, access->today);
    if (link.state == LINK_OPEN && link.fact->index == fact->index &&
        link.fact->event == fact->event) {
        Zhurnal__V1__Grant *grant = add_grant(access, ROLE(GUARDIAN), fact->day, 0);
        if (grant != NULL) {
            grant->pupil = link.pupil;
        }
    }
}

static void grant_own_diary(struct read_rights *access)
{
    const struct fact *enrolled = people_enrolment(access->facts, access->person, access->today);
    Zhurnal__V1__Grant *grant =
        enrolled != NULL ? add_grant(access, ROLE(PUPIL), enrolled->day, 0) : NULL;
    if (grant != NULL) {
        grant->class_id = enrolled->move.to;
        grant->pupil = access->person;
    }
}

void read_rights_init(struct read_rights *access, struct facts *facts,
    const Zhurnal__V1__Actor *actor, bool reads_all, uint32_t today)
{
    *access = (struct read_rights){.facts = facts,
        .person = actor != NULL ? actor->person : 0,
        .role = actor != NULL ? (uint32_t)actor->role : 0,
        .today = today,
        .reads_all = reads_all};
    if (access->person == 0) {
        return;
    }
    grant_roles(access);
    const struct fact_list list = facts_with_history(facts, ROW_PERSON, access->person, 0);
    FOR_EACH_FACT_IN (fact, facts, list, ANY_KIND) {
        if (!dismissals_allow(facts, fact, access->today)) {
            continue;
        }
        if (fact->kind == KIND(TEACHING_ASSIGNED) || fact->kind == KIND(CLASS_TEACHER_ASSIGNED)) {
            grant_assignment(access, list, fact);
        } else if (fact->kind == KIND(SUBSTITUTION_SET) &&
            fact->substitution.substitute == access->person) {
            grant_substitution(access, fact);
        } else if (fact->kind == KIND(GUARDIAN_LINKED)) {
            grant_child(access, fact);
        }
    }
    grant_own_diary(access);
}

void read_rights_limit(struct read_rights *access, uint32_t roles)
{
    if (roles == 0) {
        return;
    }
    const size_t count = access->count;
    access->count = 0;
    access->reads_all = false;
    access->barred_roles = UINT32_MAX;
    for (size_t i = 0; i < count; i++) {
        Zhurnal__V1__Grant *grant = access->grants[i];
        if ((roles >> grant->role & 1) != 0) {
            access->grants[access->count++] = grant;
            access->barred_roles &= ~(1U << grant->role);
        }
    }
    access->person = access->count > 0 ? access->person : NOBODY;
}

/* ---- questions ---- */

static enum read_rights_scope scope_of(
    const struct read_rights *access, const Zhurnal__V1__Grant *grant, enum read_rights_thing thing)
{
    uint32_t role = (uint32_t)grant->role;
    return access->role != 0 && access->role != role
        ? READ_RIGHTS_NONE
        : (enum read_rights_scope)access_table[role][thing];
}

/* A head, deputy or secretary whose grant is for one class may not read the whole school. */
static bool is_for_school(const Zhurnal__V1__Grant *grant)
{
    return grant->class_id == 0 || grant->role == (int)ROLE(PUPIL) ||
        grant->role == (int)ROLE(CLASS_TEACHER);
}

bool read_rights_to_all(const struct read_rights *access, enum read_rights_thing thing)
{
    bool may = access->reads_all;
    for (size_t i = 0; i < access->count && !may; i++) {
        may = scope_of(access, access->grants[i], thing) == READ_RIGHTS_ALL &&
            is_for_school(access->grants[i]);
    }
    return may;
}

bool read_rights_to_anything(const struct read_rights *access, enum read_rights_thing thing)
{
    bool may = access->reads_all;
    for (size_t i = 0; i < access->count && !may; i++) {
        may = scope_of(access, access->grants[i], thing) != READ_RIGHTS_NONE;
    }
    return may;
}

bool read_rights_to_school(const struct read_rights *access)
{
    return read_rights_to_all(access, READ_RIGHTS_SCHOOL);
}

static bool is_in_class_on(struct facts *facts, uint64_t pupil, uint64_t class_id, uint32_t day)
{
    const struct fact *enrolled = people_enrolment(facts, pupil, day);
    return enrolled != NULL && enrolled->move.to == class_id;
}

static bool is_in_class(const struct read_rights *access, uint64_t pupil, uint64_t class_id)
{
    return is_in_class_on(access->facts, pupil, class_id, access->today);
}

/* Whether the pupil is in the class today, or on the nearest day of the page's school year. Today
 * alone is not enough, because last year's classes are empty in autumn. */
static bool is_in_class_for(
    const struct read_rights *access, const struct fact *opened, uint64_t pupil, uint64_t class_id)
{
    const struct fact *year = days_find_year(access->facts, opened->page.year);
    uint32_t day = access->today;
    if (year != NULL) {
        day = day < year->year.first_day ? year->year.first_day : day;
        day = day > year->year.last_day ? year->year.last_day : day;
    }
    return is_in_class(access, pupil, class_id) ||
        (day != access->today && is_in_class_on(access->facts, pupil, class_id, day));
}

/* A class's pages are its own, those of groups with one of its pupils, and its pupils' own. */
static bool is_page_of_class(
    const struct read_rights *access, const struct fact *opened, uint64_t class_id)
{
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID) {
        return opened->page.owner == class_id;
    }
    if (opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL) {
        return is_in_class_for(access, opened, opened->page.owner, class_id);
    }
    FOR_EACH_FACT (joined, access->facts, ROW_GROUP, opened->page.owner, KIND(GROUP_JOINED)) {
        if (is_in_class_for(access, opened, joined->move.pupil, class_id)) {
            return true;
        }
    }
    return false;
}

bool read_rights_to_page(const struct read_rights *access, const struct fact *opened)
{
    bool may = read_rights_to_all(access, READ_RIGHTS_PAGE);
    for (size_t i = 0; i < access->count && !may && opened != NULL; i++) {
        const Zhurnal__V1__Grant *grant = access->grants[i];
        may = scope_of(access, grant, READ_RIGHTS_PAGE) != READ_RIGHTS_NONE &&
            (grant->page != 0 ? grant->page == opened->page.page
                              : is_page_of_class(access, opened, grant->class_id));
    }
    return may;
}

bool read_rights_to_class(const struct read_rights *access, uint64_t class_id)
{
    bool may = read_rights_to_all(access, READ_RIGHTS_CLASS);
    for (size_t i = 0; i < access->count && !may; i++) {
        may = scope_of(access, access->grants[i], READ_RIGHTS_CLASS) != READ_RIGHTS_NONE &&
            access->grants[i]->class_id == class_id;
    }
    return may;
}

/* A guardian link that begins on a later day counts already. */
static bool is_guardian_in_class(
    const struct read_rights *access, uint64_t person, uint64_t class_id)
{
    FOR_EACH_CHILD_EVER (link, access->facts, person, access->today) {
        if (link.state != LINK_ENDED && link.state != LINK_VOIDED &&
            is_in_class(access, link.pupil, class_id)) {
            return true;
        }
    }
    return false;
}

/* Whether the grant covers the person: as its pupil, or as a member of its class or page. */
static bool is_own_person(
    const struct read_rights *access, const Zhurnal__V1__Grant *grant, uint64_t person)
{
    if (grant->pupil != 0) {
        return grant->pupil == person;
    }
    if (grant->page == 0) {
        return is_in_class(access, person, grant->class_id) ||
            is_guardian_in_class(access, person, grant->class_id);
    }
    const struct fact *opened =
        facts_newest(access->facts, ROW_PAGE, grant->page, KIND(PAGE_OPENED));
    return opened != NULL && people_on_page(access->facts, opened, person, access->today) != NULL;
}

/* Whether the person has, or had, an assignment or a role in the school. */
static bool is_staff(const struct read_rights *access, uint64_t person)
{
    FOR_EACH_FACT (assignment, access->facts, ROW_PERSON, person, KIND(TEACHING_ASSIGNED),
        KIND(CLASS_TEACHER_ASSIGNED), KIND(ROLE_GRANTED), KIND(ACTING_HEAD_APPOINTED)) {
        return true;
    }
    return false;
}

static bool has_grant_to(
    const struct read_rights *access, enum read_rights_thing thing, uint64_t person)
{
    bool may = read_rights_to_all(access, thing);
    for (size_t i = 0; i < access->count && !may; i++) {
        const Zhurnal__V1__Grant *grant = access->grants[i];
        enum read_rights_scope scope = scope_of(access, grant, thing);
        may = scope == READ_RIGHTS_ASKED
            ? is_for_school(grant) && notifications_may_print(access->facts, person, access->today)
            : scope != READ_RIGHTS_NONE && is_own_person(access, grant, person);
    }
    return may;
}

bool read_rights_to_person(
    const struct read_rights *access, enum read_rights_thing thing, uint64_t person)
{
    return has_grant_to(access, thing, person) ||
        (thing == READ_RIGHTS_ROSTER &&
            ((person == access->person && person != 0) ||
                (read_rights_to_all(access, READ_RIGHTS_STAFF) && is_staff(access, person))));
}

bool read_rights_to_pupil(const struct read_rights *access, uint64_t pupil)
{
    return has_grant_to(access, READ_RIGHTS_ROSTER, pupil);
}

bool read_rights_to_private(const struct read_rights *access, uint64_t person)
{
    return read_rights_to_all(access, READ_RIGHTS_ROSTER) || person == access->person ||
        read_rights_to_person(access, READ_RIGHTS_DIARY, person);
}

bool read_rights_to_phone(const struct read_rights *access, uint64_t person)
{
    if (read_rights_to_all(access, READ_RIGHTS_ROSTER) || person == access->person) {
        return true;
    }
    FOR_EACH_CHILD_EVER (link, access->facts, person, access->today) {
        const struct fact *enrolled = people_enrolment(access->facts, link.pupil, access->today);
        if (guardians_is_listed(link) && enrolled != NULL &&
            read_rights_as_class_teacher(access, enrolled->move.to)) {
            return true;
        }
    }
    return false;
}

bool read_rights_as_family(const struct read_rights *access, uint64_t pupil)
{
    bool is = false;
    for (size_t i = 0; i < access->count && !is && pupil != 0; i++) {
        is = access->grants[i]->pupil == pupil &&
            scope_of(access, access->grants[i], READ_RIGHTS_DIARY) != READ_RIGHTS_NONE;
    }
    return is;
}

bool read_rights_as_class_teacher(const struct read_rights *access, uint64_t class_id)
{
    return access->reads_all ||
        (read_rights_to_report(access, 1U << ROLE(CLASS_TEACHER), class_id) &&
            people_class_teacher(access->facts, access->person, class_id, access->today) != NULL);
}

uint64_t read_rights_own_teacher(const struct read_rights *access)
{
    return messages_reads_as_staff(0, access->barred_roles) ? access->person : NOBODY;
}

bool read_rights_to_work_letters(const struct read_rights *access)
{
    return messages_reads_as_staff(access->role, access->barred_roles) &&
        (access->reads_all || people_is_at_work(access->facts, access->person, access->today));
}

bool read_rights_to_report(const struct read_rights *access, uint32_t roles, uint64_t class_id)
{
    bool may = access->reads_all;
    for (size_t i = 0; i < access->count && !may; i++) {
        const Zhurnal__V1__Grant *grant = access->grants[i];
        bool is_asked = access->role == 0 || access->role == (uint32_t)grant->role;
        may = is_asked && (roles >> grant->role & 1) != 0 && grant->page == 0 &&
            grant->pupil == 0 && (grant->class_id == 0 || grant->class_id == class_id);
    }
    return may;
}
