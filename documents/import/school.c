/* Plans the school itself, its head, and the roles of its office. */
#include "documents/import/steps.h"

#include <inttypes.h>
#include <string.h>

enum { MOSCOW = 180, HOUR = 60, QUARTER = 15, WEST_MAX = 12 * HOUR, EAST_MAX = 14 * HOUR };

static int32_t read_offset(struct lists *l, const struct roster_row *org)
{
    const char *text = org != NULL ? org->fields[COLUMN_UTC_OFFSET] : "";
    const bool is_west = text[0] == '-';
    unsigned minutes = 0;
    if (text[0] == '\0') {
        return MOSCOW;
    }
    if (!value_number(text + (is_west || text[0] == '+' ? 1 : 0), &minutes) ||
        minutes % QUARTER != 0 || (minutes > 0 && minutes < HOUR) ||
        minutes > (is_west ? WEST_MAX : EAST_MAX)) {
        job_fault(l, org->place,
            SAY(l,
                "utcOffsetMinutes is not a time zone: %s. Write it in minutes, such as 180 for "
                "Moscow",
                "«%s» — не часовой пояс. Он пишется в минутах: для Москвы 180"),
            notes_excerpt(&l->notes, text));
        return MOSCOW;
    }
    return is_west ? -(int32_t)minutes : (int32_t)minutes;
}

static bool has_role(const struct list_person *person, Zhurnal__V1__Role role)
{
    return (person->roles >> role & 1) != 0 && person->same_as == NULL && !person->is_skipped &&
        !person->is_disabled;
}

/* Returns the id to use for the head if the files give none. */
static uint64_t usual_head(const struct lists *l)
{
    return roster_id(lists_school(l), ROSTER_USERS, "the first head");
}

static struct planned *grant(
    struct lists *l, struct place place, uint64_t person, Zhurnal__V1__Role role)
{
    const uint32_t day = l->school->years != NULL ? l->school->years->first_day : l->today;
    struct planned *item = PLAN_MAKE(l, ROLES, place, day, ROLE_GRANTED);
    item->event->role_granted->person = person;
    item->event->role_granted->role = role;
    if (role == ROLE(HEAD)) {
        item->thing = THING_SCHOOL;
        item->rank = RANK_FOUNDER;
    }
    return item;
}

/* ---- the founder's part ---- */

static void appoint_implied_head(struct lists *l, struct place place)
{
    const char *answer = job_answer(l, "head");
    const struct roster_row *row = answer != NULL ? roster_find(l, ROSTER_USERS, answer) : NULL;
    if (answer != NULL && (row == NULL || row->thing == NULL)) {
        job_fault(l, place, "the answer for the head names nobody in users: %s",
            notes_excerpt(&l->notes, answer));
    }
    l->founding.names_head = row != NULL;
    l->founding.head = row != NULL ? row->id : usual_head(l);
    (void)plan_add(l, grant(l, place, l->founding.head, ROLE(HEAD)));
}

void school_found(struct lists *l)
{
    const struct roster_row *org = l->roster->org;
    const struct place place = org != NULL ? org->place : NOWHERE;
    const char *name = job_answer(l, "name");
    const uint32_t day = l->school->years != NULL ? l->school->years->first_day : l->today;
    struct planned *item = PLAN_MAKE(l, SCHOOL, place, day, SCHOOL_REGISTERED);
    Zhurnal__V1__SchoolRegistered *school = item->event->school_registered;
    l->founding.name = name == NULL && org != NULL ? field_text(l, org, COLUMN_NAME) : name;
    school->school = lists_school(l);
    school->name = l->founding.name != NULL ? plan_text(l->founding.name)
                                            : job_format(l, "Школа № %" PRIu64, school->school);
    school->country = plan_text("RU");
    school->utc_offset_minutes = read_offset(l, org);
    (void)plan_add(l, item);
    for (const struct list_person *p = l->school->persons; p != NULL; p = p->next) {
        if (has_role(p, ROLE(HEAD)) && p->sourced_id[0] != '\0') {
            l->founding.head = l->founding.names_head ? l->founding.head : p->id;
            l->founding.names_head = true;
            (void)plan_add(l, grant(l, p->place, p->id, ROLE(HEAD)));
        }
    }
    if (!l->founding.names_head) {
        appoint_implied_head(l, place);
    }
}

/* ---- the school's own part ---- */

static void compare_school(struct lists *l, const struct roster_row *org)
{
    const struct school_history history = holdings_history(l);
    const int32_t offset = read_offset(l, org);
    if (history.count == 0) {
        return;
    }
    const char *name = school_history_name(history, l->today);
    const int32_t old = school_history_offset(history, l->options.now_ms);
    if (strcmp(name, org->fields[COLUMN_NAME]) != 0) {
        (void)job_note(l, SECTION_KEPT, org->place,
            SAY(l,
                "the file calls the school %s. The journal keeps the name %s: zhurnalctl school "
                "change changes it",
                "В файле школа называется «%s». В журнале останется «%s»"),
            org->fields[COLUMN_NAME], name);
    }
    if (org->fields[COLUMN_UTC_OFFSET][0] != '\0' && offset != old) {
        (void)job_note(l, SECTION_KEPT, org->place,
            SAY(l,
                "utcOffsetMinutes is %" PRId32 " in the file. The journal keeps %" PRId32
                ": zhurnalctl school change changes it",
                "Часовой пояс в файле — %" PRId32 " минут. В журнале останется %" PRId32),
            offset, old);
    }
}

/* Registers the head whom the founder has appointed, if no row with an id describes that person. */
static void register_usual_head(struct lists *l)
{
    const uint64_t id = usual_head(l);
    if (holdings_person(l, id) != NULL || !holdings_has_role(l, id, ROLE(HEAD))) {
        return;
    }
    struct list_person *head = l->school->persons;
    while (head != NULL &&
        !(has_role(head, ROLE(HEAD)) && head->sourced_id[0] == '\0' && head->held == NULL)) {
        head = head->next;
    }
    if (head == NULL) {
        head = people_add(l, NOWHERE, (struct person_name){"Директор", "", ""});
        head->roles = 1U << ROLE(HEAD);
        (void)people_note(l, SECTION_WARNINGS, head,
            SAY(l, "the file names no head: correct this name in the portal",
                "В файле нет директора. Исправьте это имя в разделе «Люди»"));
    }
    head->id = id;
}

static void plan_role(struct lists *l, struct list_person *person, Zhurnal__V1__Role role)
{
    static const char *const names[][2] = {[ROLE(HEAD)] = {"head", "директор"},
        [ROLE(DEPUTY)] = {"deputy", "завуч"},
        [ROLE(SECRETARY)] = {"secretary", "секретарь"},
        [ROLE(TECH)] = {"technician", "технический специалист"}};
    const char *name = names[role][l->options.is_russian];
    if (holdings_has_role(l, person->id, role)) {
        l->plan->stored[THING_ROLES] += role != ROLE(HEAD) ? 1 : 0;
    } else if (role == ROLE(HEAD)) {
        (void)people_note(l, SECTION_KEPT, person,
            SAY(l, "only the founder appoints a head, by 'import --found'",
                "Директора назначает только учредитель"));
    } else if (holdings_all(l, KIND(ROLE_GRANTED), person->id, (uint64_t)role) != NULL) {
        plan_count_stored(l, THING_ROLES);
        (void)people_note(l, SECTION_KEPT, person,
            SAY(l, "the role %s was ended in the journal, and an import does not restore it",
                "Должность «%s» в журнале снята, и список её не возвращает"),
            name);
    } else if (plan_add(l, grant(l, person->place, person->id, role))) {
        person->is_touched = true;
        (void)people_note(l, role == ROLE(DEPUTY) ? SECTION_ACCESS : SECTION_CHANGED, person,
            SAY(l, "becomes %s%s", "Новая должность: %s%s"), name,
            role == ROLE(DEPUTY) ? SAY(l, ", and reads all diaries", ". Увидит все дневники") : "");
        l->plan->secretary =
            role == ROLE(SECRETARY) && l->plan->secretary == 0 ? person->id : l->plan->secretary;
    } else {
        (void)people_note(l, SECTION_DEPUTY, person,
            SAY(l, "only the head grants the role %s", "Должность «%s» назначает директор"), name);
    }
}

static uint64_t first_holder(const struct lists *l, Zhurnal__V1__Role role)
{
    for (const struct list_person *p = l->school->persons; p != NULL; p = p->next) {
        if (has_role(p, role) && holdings_holder(l, role, p->id) == p->id) {
            return p->id;
        }
    }
    return holdings_holder(l, role, 0);
}

/* Registers a head, deputy or secretary. The head records it: there may be no secretary yet. */
static void register_officer(struct lists *l, struct list_person *person)
{
    const struct planned *before = l->plan->last;
    persons_register(l, person);
    if (l->options.person == 0 && !l->options.founds && l->plan->last != before &&
        l->plan->last->rank < RANK_HEAD) {
        l->plan->last->rank = RANK_HEAD;
    }
}

void school_plan(struct lists *l)
{
    static const Zhurnal__V1__Role office[] = {
        ROLE(HEAD), ROLE(DEPUTY), ROLE(SECRETARY), ROLE(TECH)};
    if (l->roster->org != NULL && !l->options.founds) {
        compare_school(l, l->roster->org);
    }
    register_usual_head(l);
    l->plan->head = first_holder(l, ROLE(HEAD));
    l->plan->secretary = first_holder(l, ROLE(SECRETARY));
    for (struct list_person *p = l->school->persons; p != NULL; p = p->next) {
        plan_join(l, true);
        for (size_t i = 0; i < sizeof office / sizeof *office && !p->is_uncertain; i++) {
            if (has_role(p, office[i])) {
                register_officer(l, p);
                plan_role(l, p, office[i]);
            }
        }
    }
    plan_join(l, false);
}
