/* The people in the OneRoster set: who they are, and where they learn or teach. */
#include "documents/export/export_job.h"

#include <inttypes.h>

/* Kinds of keys in the lookup table `seen`, which notes who teaches and who is a guardian. */
enum { TEACHES = 1, IS_GUARDIAN };

static const char *append(struct school_export *x, const char *list, const char *item)
{
    return job_format(x->lists, "%s%s%s", list, *list != '\0' ? "," : "", item);
}

/* ---- enrolments ---- */

void set_people_enrol(struct school_export *x, const char *class_id, uint64_t person,
    const char *role, struct held_span span)
{
    char id[WORDS_NAME_SIZE];
    if (span.to != 0 && span.to < span.from) {
        return; /* The period ends before it begins: a later event has cancelled all of it. */
    }
    snprintf(
        id, sizeof id, "%s-%" PRIu64 "-%" PRIu32 "-%" PRIu32, class_id, person, span.from, span.to);
    ONEROSTER_ROW(&x->set, ONEROSTER_ENROLLMENTS, {"sourcedId", .text = id},
        {"classSourcedId", .text = class_id}, {"schoolSourcedId", .number = x->options.school},
        {"userSourcedId", .number = person}, {"role", .text = role},
        {"beginDate", .day = span.from}, {"endDate", .day = oneroster_end(span.to)});
}

/* Returns the periods of the fact's assignment or membership; none if `seen` has it already. */
static struct held_spans spans_once(
    struct school_export *x, struct lookup *seen, const held_fact *fact)
{
    const struct lookup_key key = holdings_key(x->lists, held_event(fact));
    if (lookup_first(seen, key) != NULL) {
        return (struct held_spans){0};
    }
    lookup_add(x->lists, seen, key, fact);
    return holdings_spans(x->lists, key.kind, key.a, key.b);
}

static void write_assignment(
    struct school_export *x, struct lookup *seen, const held_fact *fact, const char *class_id)
{
    const uint64_t teacher = holdings_key(x->lists, held_event(fact)).b;
    const struct held_spans spans = spans_once(x, seen, fact);
    for (size_t i = 0; i < spans.count; i++) {
        set_people_enrol(x, class_id, teacher, "teacher", spans.at[i]);
    }
    lookup_add(x->lists, seen, LOOKUP_KEY(TEACHES, teacher, 0), fact);
}

static void write_assignments(struct school_export *x, struct lookup *seen)
{
    EXPORT_EACH (x, at, CLASS_TEACHER_ASSIGNED, 0, 0) {
        const uint64_t class_id = held_event(at->thing)->class_teacher_assigned->class_id;
        write_assignment(x, seen, at->thing, job_format(x->lists, "%" PRIu64, class_id));
    }
    EXPORT_EACH (x, at, TEACHING_ASSIGNED, 0, 0) {
        const held_fact *opened = holdings_find(
            x->lists, KIND(PAGE_OPENED), held_event(at->thing)->teaching_assigned->page, 0);
        if (opened != NULL) {
            write_assignment(
                x, seen, at->thing, export_page(x, held_event(opened)->page_opened)->sourced_id);
        }
    }
}

static void write_groups(struct school_export *x, struct lookup *seen)
{
    EXPORT_EACH (x, at, GROUP_JOINED, 0, 0) {
        const struct lookup_key key = holdings_key(x->lists, held_event(at->thing));
        const struct held_spans spans = spans_once(x, seen, at->thing);
        for (const struct lookup_item *of = holdings_pages_of(x->lists, key.b, 0); of != NULL;
             of = of->next) {
            const struct export_page *page = export_page(x, held_event(of->thing)->page_opened);
            for (size_t i = 0; i < spans.count; i++) {
                set_people_enrol(x, page->sourced_id, key.a, "student", spans.at[i]);
            }
        }
    }
}

/* ---- users ---- */

/* Returns our own roles, joined by commas. Sets *standard to the one that OneRoster allows. */
static const char *roles_of(struct school_export *x, const struct lookup *seen,
    const struct export_person *known, const char **standard)
{
    static const struct {
        Zhurnal__V1__Role role;
        const char *name;
    } office[] = {{ROLE(HEAD), "head"}, {ROLE(DEPUTY), "deputy"}, {ROLE(SECRETARY), "secretary"},
        {ROLE(TECH), "tech"}};
    const uint64_t id = known->person->person;
    const char *roles = "";
    *standard = "relative";
    if (lookup_first(seen, LOOKUP_KEY(IS_GUARDIAN, id, 0)) != NULL) {
        roles = *standard = "guardian";
    }
    for (size_t i = 0; i < sizeof office / sizeof *office; i++) {
        if (holdings_has_role(x->lists, id, office[i].role)) {
            roles = append(x, roles, office[i].name);
            *standard = "administrator";
        }
    }
    if (lookup_first(seen, LOOKUP_KEY(TEACHES, id, 0)) != NULL) {
        roles = append(x, roles, *standard = "teacher");
    }
    if (known->enrolments.count > 0) {
        roles = append(x, roles, *standard = "student");
    }
    return *roles != '\0' ? roles : "none";
}

static void write_user(
    struct school_export *x, const struct lookup *seen, const struct export_person *known)
{
    const Zhurnal__V1__Person *person = known->person;
    const char *agents = "";
    const char *restricted = "";
    const char *trustees = "";
    const char *standard;
    const char *roles = roles_of(x, seen, known, &standard);
    EXPORT_EACH (x, at, GUARDIAN_LINKED, person->person, 0) {
        const Zhurnal__V1__GuardianLinked *link = export_link(x, at);
        if (link != NULL) {
            const char *id =
                job_format(x->lists, "%" PRIu64, holdings_kept_id(x->lists, link->guardian));
            const bool is_trustee =
                link->guardian_kind == ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_TRUSTEE;
            /* Keep restricted guardians out of `agents`: other programs show agents the diary. */
            agents = link->restricted ? agents : append(x, agents, id);
            restricted = link->restricted ? append(x, restricted, id) : restricted;
            trustees = is_trustee ? append(x, trustees, id) : trustees;
        }
    }
    ONEROSTER_ROW(&x->set, ONEROSTER_USERS, {"sourcedId", .number = person->person},
        {"enabledUser", .text = "true"}, {"orgSourcedIds", .number = x->options.school},
        {"role", .text = standard}, {"username", .number = person->person},
        {"givenName", .text = person->given_name}, {"familyName", .text = person->surname},
        {"middleName", .text = person->patronymic}, {"agentSourcedIds", .text = agents},
        {"role", .text = roles}, {"restrictedSourcedIds", .text = restricted},
        {"trusteeSourcedIds", .text = trustees});
    if (holdings_born(person) != 0) {
        ONEROSTER_ROW(&x->set, ONEROSTER_DEMOGRAPHICS, {"sourcedId", .number = person->person},
            {"birthDate", .day = holdings_born(person)});
    }
    for (size_t i = 0; i < known->enrolments.count; i++) {
        const struct held_span enrolment = known->enrolments.at[i];
        set_people_enrol(x, job_format(x->lists, "%" PRIu64, enrolment.of), person->person,
            "student", enrolment);
    }
}

void set_people_write(struct school_export *x)
{
    struct lookup seen = {0};
    write_assignments(x, &seen);
    write_groups(x, &seen);
    EXPORT_EACH (x, at, GUARDIAN_LINKED, 0, 0) {
        if (export_link(x, at) != NULL) {
            const uint64_t guardian = holdings_key(x->lists, held_event(at->thing)).b;
            lookup_add(x->lists, &seen, LOOKUP_KEY(IS_GUARDIAN, guardian, 0), at->thing);
        }
    }
    for (size_t i = 0; i < x->counts.persons; i++) {
        write_user(x, &seen, x->persons[i]);
    }
}

/* ---- documents ---- */

static const Zhurnal__V1__Event *keep(struct school_export *x, const Zhurnal__V1__Event *event)
{
    const Zhurnal__V1__Event *copy = job_copy(x->lists, &event->base);
    lookup_add(x->lists, &x->documents, LOOKUP_KEY(event->kind_case, 0, 0), copy);
    return copy;
}

void set_people_take_documents(
    struct school_export *x, uint64_t pupil, const Zhurnal__V1__GetPersonResponse *answer)
{
    for (size_t i = 0; i < answer->n_facts; i++) {
        const Zhurnal__V1__Event *event = answer->facts[i]->event;
        if (event != NULL && event->kind_case == KIND(MARKS_BROUGHT)) {
            lookup_add(x->lists, &x->documents,
                LOOKUP_KEY(event->kind_case, pupil, event->marks_brought->subject), keep(x, event));
        } else if (event != NULL && event->kind_case == KIND(ABSENCE_EXCUSED)) {
            const Zhurnal__V1__AbsenceExcused *excused = keep(x, event)->absence_excused;
            ONEROSTER_ROW(&x->set, ONEROSTER_EXCUSES, {"studentSourcedId", .number = pupil},
                {"startDate", .day = excused->from_day},
                {"endDate", .day = oneroster_end(excused->to_day)},
                {"reason",
                    .text = export_enum_name(WORDS_ABSENCE_REASON, (int)excused->absence_reason)});
        }
    }
}
