/* Persons, roles, posts, pupils and guardians: who may be what, and when it ends. */
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

enum { NEW = 5000, STRANGER = 999, DECEMBER = 20261201 };

static struct school_draft *as_head(struct rules_fixture *f)
{
    return rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
}

static struct school_draft *as_secretary(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, SECRETARY, ROLE(SECRETARY), day);
}

static Zhurnal__V1__RoleGranted *grant(
    struct school_draft *draft, uint64_t person, Zhurnal__V1__Role role)
{
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(draft, role_granted, ROLE_GRANTED);
    granted->person = person;
    granted->role = role;
    return granted;
}

/* ---- roles ---- */

/* R29: the founder appoints heads, and a head the office; all other roles follow from events. */
static void each_role_has_one_who_gives_it(void **state)
{
    struct rules_fixture *f = *state;
    enum rule follows = f->ledger.level < LEVEL_OF_PROMISES ? RULE_ROLE_FOLLOWS : 0;
    const struct {
        Zhurnal__V1__Role role;
        enum rule by_founder, by_head;
        uint64_t follows_from; /* The kind that the refusal names. */
    } cases[] = {
        {ROLE(HEAD), 0, RULE_FOUNDER_ONLY, 0},
        {ROLE(DEPUTY), RULE_ROLE_MAY_NOT, 0, 0},
        {ROLE(SECRETARY), RULE_ROLE_MAY_NOT, 0, 0},
        {ROLE(TECH), RULE_ROLE_MAY_NOT, 0, 0},
        {ROLE(SUBJECT_TEACHER), follows, follows, 111},
        {ROLE(CLASS_TEACHER), follows, follows, 112},
        {ROLE(SUBSTITUTE), follows, follows, 125},
        {ROLE(PUPIL), follows, follows, 118},
        {ROLE(GUARDIAN), follows, follows, 121},
        {ROLE(AUDITOR), RULE_VALUE_MISSING, RULE_VALUE_MISSING, 0},
        {ROLE(SYSTEM), RULE_VALUE_MISSING, RULE_VALUE_MISSING, 0},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        /* A role may be granted before the person is registered. */
        grant(ledger_begin(&f->ledger, MONDAY), NEW + i, cases[i].role);
        assert_int_equal(rules_end_as(f, &ledger_founder), cases[i].by_founder);
        grant(as_head(f), NEW + i, cases[i].role);
        assert_int_equal(rules_end(f), cases[i].by_head);
        assert_int_equal(f->verdict.about, follows != 0 ? cases[i].follows_from : 0);
    }
}

static void a_role_ends_with_its_last_day(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__RoleRevoked *revoked = DRAFT_ADD(as_head(f), role_revoked, ROLE_REVOKED);
    revoked->person = SECRETARY;
    revoked->role = ROLE(DEPUTY);
    revoked->last_day = MONDAY;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), RULE_NOTHING_TO_END);
    revoked = DRAFT_ADD(as_head(f), role_revoked, ROLE_REVOKED);
    revoked->person = SECRETARY;
    revoked->role = ROLE(SECRETARY);
    revoked->last_day = MONDAY;
    assert_int_equal(rules_end(f), 0);
    DRAFT_ADD(as_secretary(f, MONDAY), person_updated, PERSON_UPDATED);
    f->ledger.draft->events[0]->person_updated->person = ANNA;
    assert_int_equal(rules_end_at(f, MONDAY, AT(24, 0) - 1), 0);
    DRAFT_ADD(as_secretary(f, MONDAY), person_updated, PERSON_UPDATED);
    f->ledger.draft->events[0]->person_updated->person = ANNA;
    assert_int_equal(rules_end_at(f, TUESDAY, 0), RULE_ROLE_NOT_HELD);
}

static void a_person_acts_in_a_role(void **state)
{
    struct rules_fixture *f = *state;
    for (int role = 0; role <= ROLE(SYSTEM) + 1; role += ROLE(SYSTEM) + 1) {
        DRAFT_ADD(
            rules_begin(f, HEAD, (Zhurnal__V1__Role)role, MONDAY), person_updated, PERSON_UPDATED);
        f->ledger.draft->events[0]->person_updated->person = ANNA;
        assert_int_equal(rules_end(f), RULE_ACTOR_MISSING);
    }
}

/* The records of a substitution and of a link name two persons, and give a role to one. */
static void a_role_is_one_persons(void **state)
{
    struct rules_fixture *f = *state;
    rules_substitute(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), TEACHER, OTHER_TEACHER, MONDAY);
    assert_int_equal(rules_end(f), 0);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBSTITUTE), MONDAY);
    DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    assert_int_equal(rules_end(f), RULE_ROLE_NOT_HELD);
    draft = rules_begin(f, ANNA, ROLE(GUARDIAN), MONDAY);
    DRAFT_ADD(draft, diary_acknowledged, DIARY_ACKNOWLEDGED);
    assert_int_equal(rules_end(f), RULE_ROLE_NOT_HELD);
}

static void a_founder_acts_in_nobodys_name(void **state)
{
    struct rules_fixture *f = *state;
    grant(as_head(f), NEW, ROLE(HEAD));
    assert_int_equal(rules_end_as(f, &ledger_founder), RULE_ACTOR_NOT_EXPECTED);
    DRAFT_ADD(ledger_begin(&f->ledger, MONDAY), person_updated, PERSON_UPDATED);
    f->ledger.draft->events[0]->person_updated->person = ANNA;
    assert_int_equal(rules_end_as(f, &ledger_founder), RULE_ROLE_MAY_NOT);
}

static void add_acting_head(struct school_draft *draft, uint64_t person, uint32_t to_day)
{
    Zhurnal__V1__ActingHeadAppointed *appointed =
        DRAFT_ADD(draft, acting_head_appointed, ACTING_HEAD_APPOINTED);
    appointed->person = person;
    appointed->from_day = MONDAY;
    appointed->to_day = to_day;
}

static enum rule appoint(struct rules_fixture *f, uint64_t by, uint64_t person, uint32_t to_day)
{
    add_acting_head(rules_begin(f, by, ROLE(HEAD), MONDAY), person, to_day);
    return rules_end(f);
}

static enum rule dismiss(struct rules_fixture *f)
{
    struct rules_event appointed = rules_event(f, 1);
    rules_void(as_head(f), &appointed, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    return rules_end(f);
}

/* The head dismisses whom he has appointed himself. */
static void the_founders_appointment_is_no_heads_to_take_back(void **state)
{
    struct rules_fixture *f = *state;
    grant(ledger_begin(&f->ledger, MONDAY), NEW, ROLE(HEAD));
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    assert_int_equal(dismiss(f), RULE_FOUNDER_ONLY);
    add_acting_head(ledger_begin(&f->ledger, MONDAY), DEPUTY, TUESDAY);
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    assert_int_equal(dismiss(f), RULE_FOUNDER_ONLY);
    assert_int_equal(appoint(f, HEAD, SECRETARY, TUESDAY), 0);
    assert_int_equal(dismiss(f), 0);
}

static void a_role_is_given_to_somebody(void **state)
{
    struct rules_fixture *f = *state;
    grant(as_head(f), 0, ROLE(DEPUTY));
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
    grant(as_head(f), NEW, ROLE(DEPUTY))->class_id = CLASS;
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
    Zhurnal__V1__RoleGranted *granted = grant(as_head(f), NEW, ROLE(DEPUTY));
    granted->from_day = TUESDAY;
    granted->to_day = MONDAY;
    assert_int_equal(rules_end(f), RULE_DAYS_REVERSED);
    grant(as_head(f), DEPUTY, ROLE(DEPUTY));
    assert_int_equal(rules_end(f), RULE_STANDS_ALREADY);
}

/* R12: otherwise his dates would mean nothing. */
static void an_acting_head_does_not_prolong_himself(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(appoint(f, HEAD, 0, TUESDAY), RULE_VALUE_MISSING);
    assert_int_equal(appoint(f, HEAD, DEPUTY, 0), RULE_DAY_MISSING);
    assert_int_equal(appoint(f, HEAD, DEPUTY, TUESDAY), 0);
    assert_int_equal(appoint(f, DEPUTY, DEPUTY, DECEMBER), RULE_FOUNDER_ONLY);
    assert_int_equal(appoint(f, HEAD, DEPUTY, DECEMBER), 0);
}

static void raise_level(struct rules_fixture *f)
{
    struct school_draft *draft = ledger_begin(&f->ledger, SET_UP_DAY);
    draft->draft.school = 0;
    Zhurnal__V1__FeatureLevelRaised *raised =
        DRAFT_ADD(draft, feature_level_raised, FEATURE_LEVEL_RAISED);
    raised->level = 2;
    assert_int_equal(rules_end_as(f, &ledger_operator), 0);
}

/* At level 1 any front end could grant any role. */
static void a_head_whom_the_founder_did_not_appoint_is_none(void **state)
{
    struct rules_fixture *f = *state;
    grant(ledger_begin(&f->ledger, SET_UP_DAY), STRANGER, ROLE(HEAD));
    assert_int_equal(rules_end(f), 0);
    grant(ledger_begin(&f->ledger, SET_UP_DAY), HEAD, ROLE(HEAD));
    assert_int_equal(rules_end_as(f, &ledger_founder), 0);
    raise_level(f);
    grant(rules_begin(f, STRANGER, ROLE(HEAD), SET_UP_DAY), NEW, ROLE(DEPUTY));
    assert_int_equal(rules_end(f), RULE_ROLE_NOT_HELD);
    grant(as_head(f), NEW, ROLE(DEPUTY));
    assert_int_equal(rules_end(f), 0);
}

/* ---- posts ---- */

static enum rule assign(struct rules_fixture *f, uint64_t teacher, uint64_t page, uint32_t to_day)
{
    Zhurnal__V1__TeachingAssigned *assigned = DRAFT_ADD(
        rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), teaching_assigned, TEACHING_ASSIGNED);
    assigned->teacher = teacher;
    assigned->page = page;
    assigned->from_day = MONDAY;
    assigned->to_day = to_day;
    return rules_end(f);
}

/* R33 */
static void an_assignment_needs_a_person_and_a_page(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(assign(f, STRANGER, PAGE, 0), RULE_PERSON_UNKNOWN);
    assert_int_equal(f->verdict.about, STRANGER);
    assert_int_equal(assign(f, OTHER_TEACHER, NEW, 0), RULE_PAGE_UNKNOWN);
    assert_int_equal(assign(f, OTHER_TEACHER, PAGE, MONDAY - 1), RULE_DAYS_REVERSED);
    assert_int_equal(assign(f, TEACHER, PAGE, 0), RULE_STANDS_ALREADY);
    assert_int_equal(assign(f, OTHER_TEACHER, PAGE, 0), 0); /* Two may hold one page. */
}

static enum rule end_teaching(struct rules_fixture *f, uint64_t teacher, uint32_t last_day)
{
    Zhurnal__V1__TeachingEnded *ended =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), teaching_ended, TEACHING_ENDED);
    ended->teacher = teacher;
    ended->page = PAGE;
    ended->last_day = last_day;
    return rules_end(f);
}

static void only_an_assignment_that_stands_is_ended(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(end_teaching(f, OTHER_TEACHER, MONDAY), RULE_NOTHING_TO_END);
    assert_int_equal(end_teaching(f, TEACHER, 0), RULE_DAY_MISSING);
    assert_int_equal(end_teaching(f, TEACHER, MONDAY), 0);
    assert_int_equal(end_teaching(f, TEACHER, TUESDAY), RULE_NOTHING_TO_END);
}

/* ---- pupils ---- */

static enum rule enrol(struct rules_fixture *f, uint64_t pupil, uint64_t class_id, uint32_t day)
{
    Zhurnal__V1__PupilEnrolled *enrolled =
        DRAFT_ADD(as_secretary(f, day), pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = pupil;
    enrolled->class_id = class_id;
    return rules_end(f);
}

static enum rule leave(struct rules_fixture *f, uint64_t class_id, uint32_t day)
{
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(as_secretary(f, day), pupil_left, PUPIL_LEFT);
    left->pupil = ANNA;
    left->class_id = class_id;
    return rules_end(f);
}

static enum rule move(struct rules_fixture *f, uint64_t from, uint64_t to, uint32_t day)
{
    Zhurnal__V1__PupilMoved *moved = DRAFT_ADD(as_secretary(f, day), pupil_moved, PUPIL_MOVED);
    moved->pupil = ANNA;
    moved->from_class = from;
    moved->to_class = to;
    return rules_end(f);
}

static void a_pupil_is_in_one_class(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(enrol(f, STRANGER, CLASS, MONDAY), RULE_PERSON_UNKNOWN);
    assert_int_equal(enrol(f, ANNA, NEW, MONDAY), RULE_CLASS_UNKNOWN);
    assert_int_equal(enrol(f, ANNA, OTHER_CLASS, MONDAY), RULE_ENROLLED_ELSEWHERE);
    assert_int_equal(leave(f, OTHER_CLASS, MONDAY), RULE_NOT_IN_CLASS);
    assert_int_equal(leave(f, CLASS, MONDAY), 0);
    assert_int_equal(enrol(f, ANNA, OTHER_CLASS, MONDAY), RULE_ENROLLED_ELSEWHERE);
    assert_int_equal(enrol(f, ANNA, OTHER_CLASS, TUESDAY), 0);
}

static void a_move_follows_the_one_before(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(move(f, OTHER_CLASS, CLASS, DECEMBER), RULE_NOT_IN_CLASS);
    assert_int_equal(move(f, CLASS, CLASS, DECEMBER), RULE_VALUE_MISSING);
    assert_int_equal(move(f, CLASS, OTHER_CLASS, DECEMBER), 0);
    uint64_t moved = f->ledger.last;
    /* Dated back, another one would contradict it. */
    assert_int_equal(move(f, CLASS, OTHER_CLASS, MONDAY), RULE_STANDS_ALREADY);
    assert_int_equal(f->verdict.first_index, moved);
    assert_int_equal(leave(f, CLASS, DECEMBER), RULE_NOT_IN_CLASS);
    assert_int_equal(leave(f, OTHER_CLASS, DECEMBER), 0);
}

static void form_next_year(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__SchoolYearOpened *year = DRAFT_ADD(draft, school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = NEW;
    year->first_day = 20270901;
    year->last_day = 20280526;
    year->week_days = 5;
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = NEW;
    formed->year = NEW;
    formed->grade = 6;
    Zhurnal__V1__ClassClosed *closed = DRAFT_ADD(draft, class_closed, CLASS_CLOSED);
    closed->class_id = CLASS;
    draft->events[2]->day = 20270831;
    assert_int_equal(rules_end(f), 0);
}

/* The number of an order is corrected, also after the pupil has moved on. */
static void a_movement_is_corrected_where_it_stands(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(move(f, CLASS, OTHER_CLASS, MONDAY), 0);
    const struct rules_event moved = rules_event(f, 1);
    assert_int_equal(leave(f, OTHER_CLASS, DECEMBER), 0);
    const struct rules_event left = rules_event(f, 1);
    for (int i = 0; i < 2; i++) {
        struct school_draft *draft = as_secretary(f, i == 0 ? MONDAY : DECEMBER);
        if (i == 0) {
            Zhurnal__V1__PupilMoved *again = DRAFT_ADD(draft, pupil_moved, PUPIL_MOVED);
            again->pupil = ANNA;
            again->from_class = CLASS;
            again->to_class = OTHER_CLASS;
            again->order_number = draft_text(draft, "33 от 23.11.2026");
        } else {
            Zhurnal__V1__PupilLeft *again = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
            again->pupil = ANNA;
            again->class_id = OTHER_CLASS;
            again->order_number = draft_text(draft, "35 от 01.12.2026");
        }
        rules_replace(draft, i == 0 ? &moved : &left, 0);
        assert_int_equal(rules_end(f), 0);
    }
    rules_void(as_secretary(f, MONDAY), &moved, 0);
    assert_int_equal(rules_end(f), RULE_STALE); /* It was said anew. */
}

static void a_movement_with_a_later_one_is_not_voided(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(move(f, CLASS, OTHER_CLASS, MONDAY), 0);
    const struct rules_event moved = rules_event(f, 1);
    assert_int_equal(leave(f, OTHER_CLASS, DECEMBER), 0);
    const struct rules_event left = rules_event(f, 1);
    rules_void(as_secretary(f, MONDAY), &moved, 0);
    assert_int_equal(rules_end(f), RULE_REFERRED_TO);
    rules_void(as_secretary(f, DECEMBER), &left, 0);
    assert_int_equal(rules_end(f), 0);
    rules_void(as_secretary(f, MONDAY), &moved, 0);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(leave(f, CLASS, DECEMBER), 0); /* Where she was before. */
}

static void a_new_year_begins_with_a_move(void **state)
{
    struct rules_fixture *f = *state;
    form_next_year(f);
    assert_int_equal(enrol(f, ANNA, NEW, 20270901), RULE_ENROLLED_ELSEWHERE);
    assert_int_equal(move(f, CLASS, NEW, 20270901), 0);
    assert_int_equal(enrol(f, GUARDIAN, CLASS, 20270901), RULE_CLASS_UNKNOWN); /* It is closed. */
}

/* ---- groups and pages of their own ---- */

static void open_page_of(struct school_draft *draft, uint64_t page, uint64_t group, uint64_t pupil)
{
    Zhurnal__V1__PageOpened *opened = DRAFT_ADD(draft, page_opened, PAGE_OPENED);
    opened->page = page;
    opened->subject = SUBJECT;
    opened->year = YEAR;
    if (group != 0) {
        opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
        opened->group = group;
    } else {
        opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
        opened->pupil = pupil;
    }
    Zhurnal__V1__TeachingAssigned *assigned =
        DRAFT_ADD(draft, teaching_assigned, TEACHING_ASSIGNED);
    assigned->teacher = page % 2 == 0 ? TEACHER : OTHER_TEACHER;
    assigned->page = page;
}

static void add_group(struct school_draft *draft, uint64_t group, uint64_t pupil)
{
    Zhurnal__V1__GroupFormed *formed = DRAFT_ADD(draft, group_formed, GROUP_FORMED);
    formed->group = group;
    formed->year = YEAR;
    formed->name = draft_text(draft, "Английский");
    Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
    joined->group = group;
    joined->pupil = pupil;
}

static enum rule hold(struct rules_fixture *f, uint64_t teacher, uint64_t page, uint64_t pupil)
{
    struct school_draft *draft = rules_begin(f, teacher, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = f->ledger.last + LESSON;
    held->page = page;
    held->slot = (uint32_t)(f->ledger.last % 100) + 1;
    Zhurnal__V1__CommentAdded *added = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
    added->pupil = pupil;
    added->lesson = held->lesson;
    return rules_end(f);
}

/* R37 */
static void two_groups_of_a_class_have_their_own_pages(void **state)
{
    struct rules_fixture *f = *state;
    enum { FIRST = 5000, SECOND = 5001 };
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    add_group(draft, FIRST, ANNA);
    add_group(draft, SECOND, BORIS);
    open_page_of(draft, FIRST, FIRST, 0);
    open_page_of(draft, SECOND, SECOND, 0);
    assert_int_equal(rules_end(f), 0);
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(hold(f, TEACHER, FIRST, ANNA), 0);
    assert_int_equal(hold(f, TEACHER, SECOND, BORIS), RULE_NOT_OWN_PAGE);
    assert_int_equal(hold(f, OTHER_TEACHER, SECOND, ANNA), RULE_PUPIL_NOT_ON_PAGE);
}

/* R37 */
static void a_pupil_who_left_the_school_is_in_no_group(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    add_group(draft, NEW, ANNA);
    open_page_of(draft, NEW, NEW, 0);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(leave(f, CLASS, MONDAY - 1), 0);
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(hold(f, TEACHER, NEW, ANNA), RULE_PUPIL_NOT_ON_PAGE);
    /* Who returns joins his groups anew. */
    assert_int_equal(enrol(f, ANNA, CLASS, MONDAY), 0);
    assert_int_equal(hold(f, TEACHER, NEW, ANNA), RULE_PUPIL_NOT_ON_PAGE);
    assert_int_equal(hold(f, TEACHER, PAGE, ANNA), 0);
}

/* R38 */
static void a_pupil_with_an_own_plan_stands_on_no_other_page(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    Zhurnal__V1__IndividualPlanSet *plan =
        DRAFT_ADD(draft, individual_plan_set, INDIVIDUAL_PLAN_SET);
    plan->pupil = ANNA;
    plan->subject = SUBJECT;
    open_page_of(draft, NEW, 0, ANNA);
    assert_int_equal(rules_end(f), 0);
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(hold(f, TEACHER, NEW, ANNA), 0);
    assert_int_equal(hold(f, TEACHER, PAGE, ANNA), RULE_PUPIL_NOT_ON_PAGE);
    assert_int_equal(hold(f, TEACHER, NEW, BORIS), RULE_PUPIL_NOT_ON_PAGE);
}

static void a_group_is_left_by_those_in_it(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    add_group(draft, NEW, TEACHER);
    assert_int_equal(rules_end(f), RULE_NOT_IN_CLASS); /* A teacher is no pupil. */
    draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    add_group(draft, NEW, ANNA);
    assert_int_equal(rules_end(f), 0);
    draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__GroupLeft *left = DRAFT_ADD(draft, group_left, GROUP_LEFT);
    left->group = NEW;
    left->pupil = BORIS;
    assert_int_equal(rules_end(f), RULE_NOT_IN_CLASS);
}

/* ---- guardians ---- */

static enum rule link(struct rules_fixture *f, uint64_t guardian, Zhurnal__V1__GuardianKind kind)
{
    Zhurnal__V1__GuardianLinked *linked =
        DRAFT_ADD(as_secretary(f, MONDAY), guardian_linked, GUARDIAN_LINKED);
    linked->guardian = guardian;
    linked->pupil = ANNA;
    linked->guardian_kind = kind;
    linked->restricted = true;
    return rules_end(f);
}

static void a_link_is_said_again_to_change_it(void **state)
{
    struct rules_fixture *f = *state;
    const Zhurnal__V1__GuardianKind parent = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    const Zhurnal__V1__GuardianKind self = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_SELF;
    assert_int_equal(link(f, GUARDIAN, parent), 0);
    assert_int_equal(link(f, STRANGER, parent), RULE_PERSON_UNKNOWN);
    assert_int_equal(link(f, GUARDIAN, self), RULE_VALUE_MISSING);
    assert_int_equal(link(f, ANNA, self), 0);
    Zhurnal__V1__GuardianUnlinked *unlinked =
        DRAFT_ADD(as_secretary(f, MONDAY), guardian_unlinked, GUARDIAN_UNLINKED);
    unlinked->guardian = TEACHER;
    unlinked->pupil = ANNA;
    assert_int_equal(rules_end(f), RULE_NOTHING_TO_END);
}

/* ---- entries ---- */

static void movements_and_lessons_are_kept_apart(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    rules_excuse(draft, ANNA, MONDAY, MONDAY);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = ANNA;
    left->class_id = CLASS;
    assert_int_equal(rules_end(f), RULE_NOT_MIXED);
    assert_int_equal(f->verdict.event, 2);
}

#define RULES_TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        RULES_TEST(each_role_has_one_who_gives_it),
        cmocka_unit_test_setup_teardown(
            each_role_has_one_who_gives_it, rules_set_up_at_level_4, rules_tear_down),
        RULES_TEST(a_role_ends_with_its_last_day),
        RULES_TEST(a_role_is_given_to_somebody),
        RULES_TEST(a_person_acts_in_a_role),
        RULES_TEST(a_role_is_one_persons),
        RULES_TEST(a_founder_acts_in_nobodys_name),
        RULES_TEST(the_founders_appointment_is_no_heads_to_take_back),
        RULES_TEST(an_acting_head_does_not_prolong_himself),
        cmocka_unit_test_setup_teardown(a_head_whom_the_founder_did_not_appoint_is_none,
            rules_set_up_at_level_1, rules_tear_down),
        RULES_TEST(an_assignment_needs_a_person_and_a_page),
        RULES_TEST(only_an_assignment_that_stands_is_ended),
        RULES_TEST(a_pupil_is_in_one_class),
        RULES_TEST(a_move_follows_the_one_before),
        RULES_TEST(a_movement_is_corrected_where_it_stands),
        RULES_TEST(a_movement_with_a_later_one_is_not_voided),
        RULES_TEST(a_new_year_begins_with_a_move),
        RULES_TEST(two_groups_of_a_class_have_their_own_pages),
        RULES_TEST(a_pupil_who_left_the_school_is_in_no_group),
        RULES_TEST(a_pupil_with_an_own_plan_stands_on_no_other_page),
        RULES_TEST(a_group_is_left_by_those_in_it),
        RULES_TEST(a_link_is_said_again_to_change_it),
        RULES_TEST(movements_and_lessons_are_kept_apart),
    };
    return cmocka_run_group_tests_name("journal/rules/people", tests, NULL, NULL);
}
