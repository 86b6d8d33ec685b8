/* ListPersons and GetPerson: the persons of the school, with their roles. */
#include "journal/facts/accounts.h"
#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/model/contacts.h"
#include "journal/model/pages.h"
#include "journal/model/quote.h"
#include "journal/model/spans.h"
#include "journal/reads/access_notes.h"
#include "journal/reads/calls.h"
#include "journal/reads/card_answers.h"
#include "journal/reads/renamed.h"
#include "proto/short_names.h"
#include "proto/words/collate.h"
#include "proto/words/fold.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))

enum { LIMIT_USUAL = 100, LIMIT_MAX = 1000, TOKEN_SIZE = 21, NAME_SIZE = 1024 };

/* ---- one person ---- */

static Zhurnal__V1__Person *read_names(struct source *source, uint64_t id)
{
    Zhurnal__V1__Person *person = source_new(source, &zhurnal__v1__person__descriptor);
    struct source_name name;
    if (person == NULL) {
        return NULL;
    }
    source_name_of(source, id, &name);
    person->person = id;
    person->name_state = name.state;
    person->surname = source_text(source, name.surname);
    person->given_name = source_text(source, name.given_name);
    person->patronymic = source_text(source, name.patronymic);
    return person->surname != NULL && person->given_name != NULL && person->patronymic != NULL
        ? person
        : NULL;
}

/* Adds the person's grants. A guardian's children are shown only if the actor may know them. */
static bool read_grants(struct reading *reading, Zhurnal__V1__Person *person, uint32_t day)
{
    struct read_rights theirs;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    bool ok = true;
    actor.person = person->person;
    read_rights_init(&theirs, &reading->source.facts, &actor, false, day);
    for (size_t i = 0; ok && i < theirs.count; i++) {
        uint64_t pupil = theirs.grants[i]->pupil;
        ok = (pupil != 0 && !read_rights_to_person(&reading->access, READ_RIGHTS_ROSTER, pupil)) ||
            SOURCE_ADD(&reading->source, person, grants, theirs.grants[i]);
    }
    return ok;
}

static bool add_merged(struct source *source, uint64_t id, Zhurnal__V1__Person *person)
{
    Zhurnal__V1__MergedPerson *merged = source_new(source, &zhurnal__v1__merged_person__descriptor);
    struct source_name name;
    if (!SOURCE_ADD(source, person, merged, merged)) {
        return false;
    }
    source_name_of(source, id, &name);
    merged->person = id;
    merged->name_state = name.state;
    merged->surname = source_text(source, name.surname);
    merged->given_name = source_text(source, name.given_name);
    merged->patronymic = source_text(source, name.patronymic);
    merged->birth_date = source_text(source, name.birth_date);
    merged->merge = quote_fact(source, merges_dropping(&source->facts, id), false);
    return merged->surname != NULL && merged->given_name != NULL && merged->patronymic != NULL &&
        merged->birth_date != NULL && merged->merge != NULL;
}

static bool had_post(struct facts *facts, uint64_t person)
{
    FOR_EACH_FACT (fact, facts, ROW_PERSON, person, ANY_KIND) {
        if (dismissals_holder(fact) == person) {
            return true;
        }
    }
    return false;
}

static bool read_employment(struct source *source, Zhurnal__V1__Person *person)
{
    const struct fact *dismissal =
        facts_newest(&source->facts, ROW_PERSON, person->person, KIND(STAFF_DISMISSED));
    person->had_post = had_post(&source->facts, person->person);
    person->dismissal = dismissal != NULL ? quote_fact(source, dismissal, false) : NULL;
    return dismissal == NULL || person->dismissal != NULL;
}

static void read_account(struct reading *reading, Zhurnal__V1__Person *person)
{
    struct source *source = &reading->source;
    const struct fact *set = accounts_of_person(&source->facts, person->person);
    if (set == NULL || contacts_is_hidden(source, set)) {
        return;
    }
    if (!set->credential.one_time) {
        person->has_password = true;
        return;
    }
    const int64_t expires_ms = contacts_expiry(source, set, reading->access.today);
    if (expires_ms == 0 || expires_ms > source->reader->now_ms) {
        person->has_code = true;
        person->code_expires_ms = expires_ms;
    }
}

static bool read_contacts(struct reading *reading, Zhurnal__V1__Person *person)
{
    if (read_rights_to_all(&reading->access, READ_RIGHTS_ROSTER)) {
        read_account(reading, person);
    }
    return !reading_may_read_phone(reading, person->person) ||
        contacts_read_phone(&reading->source, person);
}

static bool read_own_facts(struct reading *reading, Zhurnal__V1__Person *person)
{
    struct source_name name;
    bool ok = true;
    if (reading_may_read_private(reading, person->person)) {
        const struct merges_ids ids = merges_ids_of(&reading->source.facts, person->person);
        source_name_of(&reading->source, person->person, &name);
        person->birth_date = source_text(&reading->source, name.birth_date);
        ok = read_employment(&reading->source, person);
        for (size_t i = 1; ok && i < ids.count; i++) {
            ok = add_merged(&reading->source, ids.at[i], person);
        }
    }
    return ok && person->birth_date != NULL && read_contacts(reading, person) &&
        card_answers_person(reading, person);
}

/* ---- a pupil's family ---- */

static bool is_shown_link(struct reading *reading, struct guardian_link link)
{
    return guardians_is_listed(link) && reading_may_read_private(reading, link.pupil) &&
        reading_may_read_person(reading, READ_RIGHTS_ROSTER, link.guardian);
}

static bool add_guardian(
    struct reading *reading, struct guardian_link link, Zhurnal__V1__Person *pupil)
{
    struct source *source = &reading->source;
    Zhurnal__V1__PupilGuardian *guardian =
        source_new(source, &zhurnal__v1__pupil_guardian__descriptor);
    Zhurnal__V1__Person own = ZHURNAL__V1__PERSON__INIT;
    own.person = link.guardian;
    if (!SOURCE_ADD(source, pupil, guardians, guardian) || !read_contacts(reading, &own)) {
        return false;
    }
    guardian->person = own.person;
    guardian->name = source_stated_name(source, own.person, &guardian->name_state);
    guardian->phone = own.phone;
    guardian->has_password = own.has_password;
    guardian->restricted = link.state == LINK_RESTRICTED;
    return guardian->name != NULL;
}

static bool read_enrolment(struct source *source, Zhurnal__V1__Person *pupil, uint32_t day)
{
    const struct fact_list row = facts_with_history(&source->facts, ROW_PUPIL, pupil->person, 0);
    struct span_list enrolments = {0};
    bool ok = true;
    FOR_EACH_FACT_IN (move, &source->facts, row, KIND(PUPIL_ENROLLED), KIND(PUPIL_MOVED)) {
        ok = ok && spans_add_enrolment(source, row, move, &enrolments);
    }
    for (size_t i = 0; ok && i < enrolments.n_at; i++) {
        Zhurnal__V1__Span *enrolment = enrolments.at[i];
        const uint32_t last_day = enrolment->to_day != 0 ? enrolment->to_day : UINT32_MAX;
        if (enrolment->from_day <= day && day <= last_day) {
            pupil->stay = enrolment;
            break;
        }
        if (enrolment->from_day <= last_day &&
            (pupil->stay == NULL || enrolment->from_day > pupil->stay->from_day)) {
            pupil->stay = enrolment;
        }
    }
    return ok;
}

static bool read_family(struct reading *reading, Zhurnal__V1__Person *pupil, uint32_t day)
{
    bool ok = !reading_may_read_private(reading, pupil->person) ||
        read_enrolment(&reading->source, pupil, day);
    FOR_EACH_GUARDIAN_EVER (link, &reading->source.facts, pupil->person, day) {
        ok = ok && (!is_shown_link(reading, link) || add_guardian(reading, link, pupil));
    }
    return ok;
}

/* ---- GetPerson ---- */

/* Quotes the pupil's class teacher, to whom the family writes. */
static bool quote_class_teacher(struct reading *reading, uint64_t pupil, struct quote_list *facts)
{
    struct facts *known = &reading->source.facts;
    const struct fact *enrolled = people_enrolment(known, pupil, reading->access.today);
    uint64_t class_id = enrolled != NULL ? enrolled->move.to : 0;
    bool ok = true;
    FOR_EACH_FACT (fact, known, ROW_CLASS, class_id, KIND(CLASS_TEACHER_ASSIGNED)) {
        const struct fact *held =
            people_class_teacher(known, fact->assignment.person, class_id, reading->access.today);
        if (ok && held != NULL && held->index == fact->index && held->event == fact->event) {
            Zhurnal__V1__Fact *quote = quote_fact(&reading->source, fact, false);
            ok = SOURCE_ADD(&reading->source, facts, at, quote);
        }
    }
    return ok;
}

static bool quote_brought(struct source *source, uint64_t pupil, struct quote_list *facts)
{
    static const uint16_t kind = KIND(MARKS_BROUGHT);
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    facts_walk_open(&walk, &source->facts, ROW_FINALS, pupil, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) {
        ok = quote_kinds(source, list, &kind, 1, true, facts);
    }
    facts_walk_close(&walk);
    return ok;
}

static bool ends_groups(const Zhurnal__V1__Event *event)
{
    return event->kind_case == KIND(PUPIL_MOVED) || event->kind_case == KIND(PERSONS_MERGED);
}

/* A move also ends the groups of the former class, and a merge may. No event records that for each
 * group, so the answer makes up a GroupLeft, with the move or merge as its ref. */
static bool quote_left_groups(
    struct source *source, struct fact_list pupil, struct quote_list *facts)
{
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &source->facts, pupil, KIND(GROUP_LEFT)) {
        if (!ok || !ends_groups(source_event(source, fact))) {
            continue;
        }
        Zhurnal__V1__Fact *quote = source_new(source, &zhurnal__v1__fact__descriptor);
        Zhurnal__V1__Event *event = source_new(source, &zhurnal__v1__event__descriptor);
        Zhurnal__V1__GroupLeft *left = source_new(source, &zhurnal__v1__group_left__descriptor);
        if (quote == NULL || event == NULL || left == NULL) {
            return false;
        }
        left->group = fact->move.from;
        left->pupil = fact->move.pupil;
        event->day = fact->day;
        event->kind_case = KIND(GROUP_LEFT);
        event->group_left = left;
        quote->event = event;
        quote->ref = source_ref(source, fact);
        ok = quote->ref != NULL && SOURCE_ADD(source, facts, at, quote);
    }
    return ok;
}

static bool quote_person(struct reading *reading, uint64_t person, struct quote_list *facts)
{
    static const uint16_t kinds[] = {KIND(PUPIL_ENROLLED), KIND(PUPIL_MOVED), KIND(PUPIL_LEFT),
        KIND(GROUP_JOINED), KIND(GROUP_LEFT), KIND(GUARDIAN_LINKED), KIND(GUARDIAN_UNLINKED),
        KIND(INDIVIDUAL_PLAN_SET), KIND(EXEMPTION_SET), KIND(EARLIER_MARKS_COPIED),
        KIND(ABSENCE_EXCUSED), KIND(ROLE_GRANTED), KIND(ROLE_REVOKED), KIND(ACTING_HEAD_APPOINTED),
        KIND(TEACHING_ASSIGNED), KIND(CLASS_TEACHER_ASSIGNED), KIND(STAFF_DISMISSED)};
    struct source *source = &reading->source;
    const struct fact_list row = facts_with_history(&source->facts, ROW_PERSON, person, 0);
    const struct fact_list pupil = facts_with_history(&source->facts, ROW_PUPIL, person, 0);
    return !reading_may_read_private(reading, person) ||
        (quote_kinds(source, pupil, kinds, COUNT(kinds), true, facts) &&
            quote_left_groups(source, pupil, facts) &&
            quote_kinds(source, row, kinds, COUNT(kinds), true, facts) &&
            quote_brought(source, person, facts));
}

static bool read_spans(struct source *source, uint64_t person, Zhurnal__V1__GetPersonResponse *out)
{
    const struct fact_list pupil = facts_with_history(&source->facts, ROW_PUPIL, person, 0);
    const struct fact_list row = facts_with_history(&source->facts, ROW_PERSON, person, 0);
    struct span_list enrolments = {0};
    struct span_list assignments = {0};
    bool ok = true;
    FOR_EACH_FACT_IN (fact, &source->facts, pupil, ANY_KIND) {
        ok = ok && spans_add_enrolment(source, pupil, fact, &enrolments);
    }
    FOR_EACH_FACT_IN (fact, &source->facts, row, ANY_KIND) {
        ok = ok && spans_add_assignment(source, row, fact, &assignments);
    }
    out->stays = enrolments.at;
    out->n_stays = enrolments.n_at;
    out->posts = assignments.at;
    out->n_posts = assignments.n_at;
    return ok;
}

static bool is_removed(struct fact_list row)
{
    return row.count > 0 && row.at[row.count - 1].kind == KIND(PERSON_REMOVED);
}

int reads_get_person(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetPersonRequest *asked = request;
    Zhurnal__V1__GetPersonResponse *out = reply;
    uint64_t id = merges_kept(&reading->source.facts, asked->person);
    struct quote_list facts = {0};
    if (!reading_may_read_person(reading, READ_RIGHTS_ROSTER, id)) {
        return reading_refuse(reading);
    }
    const struct fact_list row = facts_with_history(&reading->source.facts, ROW_PERSON, id, 0);
    const struct fact_list pupil = facts_with_history(&reading->source.facts, ROW_PUPIL, id, 0);
    if ((row.count == 0 && pupil.count == 0) || is_removed(row)) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "no person %" PRIu64 " in school %" PRIu64
            ": check both ids, or ask again with min_index if registered just now",
            id, reading->source.facts.school);
    }
    out->person = read_names(&reading->source, id);
    bool ok = out->person != NULL && read_own_facts(reading, out->person) &&
        read_grants(reading, out->person, reading->access.today) &&
        (!asked->with_family || read_family(reading, out->person, reading->access.today)) &&
        quote_person(reading, id, &facts) && access_notes_add(reading, out) &&
        (!reading_may_read_private(reading, id) ||
            (quote_class_teacher(reading, id, &facts) && read_spans(&reading->source, id, out)));
    if (read_rights_to_report(&reading->access, 1U << ZHURNAL__V1__ROLE__ROLE_HEAD, 0)) {
        out->renamed_index = renamed_last_index(&reading->source, id);
    }
    out->known_level = JOURNAL_LEVEL_MAX;
    out->facts = facts.at;
    out->n_facts = facts.n_at;
    return ok ? STATUS_OK : reading_no_memory(reading);
}

/* ---- ListPersons ---- */

struct listing {
    struct reading *reading;
    struct source *source;
    const Zhurnal__V1__ListPersonsRequest *asked;
    uint32_t day;
    Zhurnal__V1__Person **persons; /* All matching persons, before the cut to one answer. */
    size_t n_persons;
};

/* Whether the whole name, or the given name, begins with `asked`. */
static bool is_called(const Zhurnal__V1__Person *person, const char *asked)
{
    char name[NAME_SIZE];
    (void)snprintf(
        name, sizeof name, "%s %s %s", person->surname, person->given_name, person->patronymic);
    return fold_begins(name, asked) || fold_begins(person->given_name, asked);
}

static bool has_guardian_so_called(struct listing *l, uint64_t pupil)
{
    FOR_EACH_GUARDIAN_EVER (link, &l->source->facts, pupil, l->day) {
        const Zhurnal__V1__Person *guardian =
            is_shown_link(l->reading, link) ? read_names(l->source, link.guardian) : NULL;
        if (guardian != NULL && is_called(guardian, l->asked->surname)) {
            return true;
        }
    }
    return false;
}

/* A search by surname also finds persons who have left, and so have no role on the day. */
static bool is_wanted(struct listing *l, const Zhurnal__V1__Person *person)
{
    bool has_role = false;
    for (size_t i = 0; i < person->n_grants && !has_role; i++) {
        has_role = l->asked->role == ZHURNAL__V1__ROLE__ROLE_UNSPECIFIED ||
            person->grants[i]->role == l->asked->role;
    }
    bool needs_role = l->asked->role != ZHURNAL__V1__ROLE__ROLE_UNSPECIFIED ||
        (l->asked->surname[0] == 0 && !l->asked->staff && !l->asked->not_enrolled);
    return (has_role || !needs_role) &&
        (is_called(person, l->asked->surname) ||
            (l->asked->with_family && has_guardian_so_called(l, person->person)));
}

static bool is_of_staff(struct facts *facts, uint64_t id)
{
    const struct fact_list row = facts_with_history(facts, ROW_PERSON, id, 0);
    return had_post(facts, id) || facts_newest_in(facts, row, KIND(STAFF_DISMISSED)) != NULL ||
        (facts_newest_in(facts, row, KIND(PERSON_REGISTERED)) != NULL &&
            facts_newest_in(facts, row, KIND(GUARDIAN_LINKED)) == NULL &&
            facts_with_history(facts, ROW_PUPIL, id, 0).count == 0);
}

static bool is_pupil_without_class(struct listing *l, uint64_t id)
{
    const struct fact_list row = facts_with_history(&l->source->facts, ROW_PUPIL, id, 0);
    return facts_newest_in(&l->source->facts, row, KIND(PUPIL_ENROLLED)) != NULL &&
        people_enrolment(&l->source->facts, id, l->day) == NULL;
}

static bool add_person(struct listing *l, uint64_t id)
{
    for (size_t i = 0; i < l->n_persons && l->asked->class_id != 0; i++) {
        if (l->persons[i]->person == id) {
            return true; /* A guardian of two children in the class is listed once. */
        }
    }
    if ((l->asked->staff && !is_of_staff(&l->source->facts, id)) ||
        (l->asked->not_enrolled && !is_pupil_without_class(l, id)) ||
        !read_rights_to_person(&l->reading->access, READ_RIGHTS_ROSTER, id)) {
        return true;
    }
    Zhurnal__V1__Person *person = read_names(l->source, id);
    if (person == NULL || !read_grants(l->reading, person, l->day)) {
        return false;
    }
    return !is_wanted(l, person) || SOURCE_ADD(l->source, l, persons, person);
}

static bool add_school(struct listing *l)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    facts_walk_open(&walk, &l->source->facts, ROW_PERSON, 0, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) {
        ok = merges_dropping(&l->source->facts, row.a) != NULL || add_person(l, row.a);
    }
    facts_walk_close(&walk);
    return ok;
}

static bool add_pupil(struct listing *l, uint64_t pupil)
{
    bool ok = add_person(l, pupil);
    FOR_EACH_GUARDIAN_EVER (link, &l->source->facts, pupil, l->day) {
        ok = ok && (!guardians_is_listed(link) || add_person(l, link.guardian));
    }
    return ok;
}

/* Adds the class's pupils, their guardians, and its class teachers. */
static bool add_class(struct listing *l)
{
    const struct day_span day = {l->day, l->day};
    const struct fact_list list =
        facts_with_history(&l->source->facts, ROW_CLASS, l->asked->class_id, 0);
    struct pupil_ids ids;
    struct day_span enrolment;
    bool ok = pages_pupils_of_row(l->source, list, &ids);
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = !pages_enrolment_in(l->source, ids.at[i], l->asked->class_id, day, &enrolment) ||
            add_pupil(l, ids.at[i]);
    }
    FOR_EACH_FACT_IN (fact, &l->source->facts, list, KIND(CLASS_TEACHER_ASSIGNED)) {
        ok = ok && add_person(l, fact->assignment.person);
    }
    return ok;
}

static int by_name(const void *left, const void *right)
{
    const Zhurnal__V1__Person *a = *(Zhurnal__V1__Person *const *)left;
    const Zhurnal__V1__Person *b = *(Zhurnal__V1__Person *const *)right;
    int order = collate(a->surname, b->surname);
    order = order != 0 ? order : collate(a->given_name, b->given_name);
    order = order != 0 ? order : collate(a->patronymic, b->patronymic);
    return order != 0 ? order : (a->person > b->person) - (a->person < b->person);
}

/* The token is the id of the last person of the previous answer. */
static int find_start(struct listing *l, size_t *start)
{
    *start = 0;
    if (l->asked->token[0] == 0) {
        return STATUS_OK;
    }
    uint64_t last = strtoull(l->asked->token, NULL, 10);
    for (size_t i = 0; i < l->n_persons; i++) {
        if (l->persons[i]->person == last) {
            *start = i + 1;
            return STATUS_OK;
        }
    }
    return error_set(l->reading->err, STATUS_INVALID,
        "the list has changed since this token was given: begin again without one");
}

static int put_answer(struct listing *l, Zhurnal__V1__ListPersonsResponse *out)
{
    size_t start;
    size_t limit = l->asked->limit != 0 ? l->asked->limit : LIMIT_USUAL;
    limit = limit < LIMIT_MAX ? limit : LIMIT_MAX;
    int status = find_start(l, &start);
    if (status != STATUS_OK) {
        return status;
    }
    bool ok = true;
    size_t end = l->n_persons - start > limit ? start + limit : l->n_persons;
    for (size_t i = start; ok && i < end; i++) {
        ok = read_own_facts(l->reading, l->persons[i]) &&
            (!l->asked->with_family || read_family(l->reading, l->persons[i], l->day));
        end = ok && !reading_has_room(l->reading, &l->persons[i]->base) ? i : end;
    }
    out->persons = end > start ? l->persons + start : NULL;
    out->n_persons = end - start;
    if (ok && end < l->n_persons) {
        out->next_token = arena_alloc(l->source->arena, TOKEN_SIZE);
        ok = out->next_token != NULL;
        if (ok) {
            (void)snprintf(out->next_token, TOKEN_SIZE, "%" PRIu64, l->persons[end - 1]->person);
        }
    }
    return ok ? STATUS_OK : reading_no_memory(l->reading);
}

int reads_list_persons(struct reading *reading, const void *request, void *reply)
{
    struct listing l = {.reading = reading, .source = &reading->source, .asked = request};
    if (!read_rights_to_anything(&reading->access, READ_RIGHTS_ROSTER) ||
        (l.asked->staff && !read_rights_to_all(&reading->access, READ_RIGHTS_ROSTER))) {
        return reading_refuse(reading);
    }
    l.day = l.asked->day != 0 ? l.asked->day : reading->access.today;
    int status = reading_check_days(reading, &(struct day_span){l.day, l.day});
    if (status != STATUS_OK) {
        return status;
    }
    if (!(l.asked->class_id != 0 ? add_class(&l) : add_school(&l)) ||
        l.source->arena->status != STATUS_OK) {
        return reading_no_memory(reading);
    }
    if (l.n_persons > 1) {
        qsort(l.persons, l.n_persons, sizeof *l.persons, by_name);
    }
    return put_answer(&l, reply);
}
