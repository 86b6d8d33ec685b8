/* Substitutes, excused absences, and what passes between school and home. */
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

enum { SECOND_LESSON = LESSON + 1 };

/* ---- substitutes ---- */

static void hold_as_substitute(
    struct rules_fixture *f, uint64_t lesson, uint64_t page, uint32_t day, uint32_t slot)
{
    struct school_draft *draft = rules_begin(f, OTHER_TEACHER, ROLE(SUBSTITUTE), day);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = lesson;
    held->page = page;
    held->slot = slot;
}

static Zhurnal__V1__SubstitutionSet *substitute(struct rules_fixture *f, uint32_t day)
{
    return rules_substitute(rules_begin(f, DEPUTY, ROLE(DEPUTY), day), TEACHER, OTHER_TEACHER, day);
}

/* R39, and worked case 5 */
static void a_substitute_writes_to_that_lesson_alone(void **state)
{
    struct rules_fixture *f = *state;
    substitute(f, MONDAY)->slot = 2;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 25)), 0);
    hold_as_substitute(f, LESSON, PAGE, MONDAY, 1);
    assert_int_equal(rules_end(f), RULE_NOT_OWN_PAGE);
    hold_as_substitute(f, LESSON, PAGE, MONDAY, 2);
    assert_int_equal(rules_end(f), 0);
    hold_as_substitute(f, SECOND_LESSON, PAGE, TUESDAY, 2);
    assert_int_equal(rules_end_at(f, TUESDAY, AT(9, 0)), RULE_NOT_OWN_PAGE);
}

/* A historian replaces the mathematician, and holds a lesson of history. */
static void a_substitute_may_hold_another_subject(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__SubstitutionSet *set = substitute(f, MONDAY);
    set->page = PAGE;
    set->held_page = OTHER_PAGE;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 25)), 0);
    hold_as_substitute(f, LESSON, PAGE, MONDAY, 1);
    assert_int_equal(rules_end(f), RULE_NOT_OWN_PAGE);
    hold_as_substitute(f, LESSON, OTHER_PAGE, MONDAY, 1);
    assert_int_equal(rules_end(f), 0);
}

static enum rule cancel(struct rules_fixture *f, uint32_t day)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), day);
    Zhurnal__V1__LessonCancelled *cancelled = DRAFT_ADD(draft, lesson_cancelled, LESSON_CANCELLED);
    cancelled->page = PAGE;
    cancelled->slot = 1;
    return rules_end(f);
}

/* He holds another page in place of his own. The event concerns one person, not two. */
static void a_teacher_may_stand_in_for_himself_many_times(void **state)
{
    enum { DAYS = 30 };
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    for (uint32_t i = 0; i < DAYS; i++) {
        Zhurnal__V1__SubstitutionSet *set = rules_substitute(draft, TEACHER, TEACHER, MONDAY);
        set->page = PAGE;
        set->held_page = OTHER_PAGE;
    }
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
}

static void only_lessons_to_come_are_cancelled(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, TUESDAY, 1);
    assert_int_equal(cancel(f, MONDAY), RULE_IN_PAST);
    assert_int_equal(cancel(f, TUESDAY), RULE_STANDS_ALREADY);
    assert_int_equal(cancel(f, WEDNESDAY), 0);
    assert_int_equal(cancel(f, WEDNESDAY), RULE_STANDS_ALREADY);
}

static void a_lesson_is_moved_to_a_bell_to_come(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        uint64_t page;
        uint32_t slot, to_day, to_slot;
        enum rule rule;
    } cases[] = {{99, 1, WEDNESDAY, 1, RULE_PAGE_UNKNOWN},
        {PAGE, 0, WEDNESDAY, 1, RULE_SLOT_MISSING}, {PAGE, 256, WEDNESDAY, 1, RULE_SLOT_MISSING},
        {PAGE, 1, WEDNESDAY, 0, RULE_SLOT_MISSING}, {PAGE, 1, MONDAY, 1, RULE_IN_PAST},
        {PAGE, 1, 0, 1, RULE_DAY_MISSING}, {PAGE, 1, TUESDAY, 3, 0},
        {PAGE, 1, WEDNESDAY, 1, RULE_STANDS_ALREADY}};
    rules_wait_until(f, TUESDAY, 0);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Zhurnal__V1__LessonMoved *moved =
            DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), TUESDAY), lesson_moved, LESSON_MOVED);
        moved->page = cases[i].page;
        moved->slot = cases[i].slot;
        moved->to_day = cases[i].to_day;
        moved->to_slot = cases[i].to_slot;
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

static void move_lesson(struct rules_fixture *f, uint32_t day, uint32_t slot, uint32_t to_slot)
{
    Zhurnal__V1__LessonMoved *moved =
        DRAFT_ADD(rules_begin(f, DEPUTY, ROLE(DEPUTY), day), lesson_moved, LESSON_MOVED);
    moved->page = PAGE;
    moved->slot = slot;
    moved->to_day = WEDNESDAY;
    moved->to_slot = to_slot;
}

/* Monday's third lesson goes to Wednesday, which has a third lesson of its own. */
static void a_moved_lesson_takes_no_other_lessons_bell(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, 0);
    move_lesson(f, MONDAY, 3, 5);
    assert_int_equal(rules_end(f), 0);
    move_lesson(f, WEDNESDAY, 3, 6);
    assert_int_equal(rules_end(f), 0);
}

static void a_substitution_has_its_days(void **state)
{
    struct rules_fixture *f = *state;
    substitute(f, MONDAY)->from_day = 0;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), RULE_DAY_MISSING);
    substitute(f, MONDAY)->to_day = MONDAY - 1;
    assert_int_equal(rules_end(f), RULE_DAYS_REVERSED);
    substitute(f, MONDAY)->slot = 256;
    assert_int_equal(rules_end(f), RULE_SLOT_MISSING);
    substitute(f, MONDAY)->substitute = 99;
    assert_int_equal(rules_end(f), RULE_PERSON_UNKNOWN);
}

/* ---- absences ---- */

static enum rule excuse(struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role)
{
    rules_excuse(rules_begin(f, person, role, MONDAY), ANNA, MONDAY, WEDNESDAY);
    return rules_end(f);
}

/* R42, and worked case 7: the reason stands beside the roll call, which stays the teacher's. */
static void the_class_teacher_excuses_and_edits_nothing(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    Zhurnal__V1__AttendanceException *absent =
        draft_message(draft, &zhurnal__v1__attendance_exception__descriptor);
    absent->pupil = ANNA;
    absent->code = ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
    taken->lesson = LESSON;
    taken->exceptions = draft_alloc(draft, sizeof(void *));
    taken->exceptions[taken->n_exceptions++] = absent;
    assert_int_equal(rules_end(f), 0);
    struct rules_event roll_call = rules_event(f, 1);
    assert_int_equal(excuse(f, CLASS_TEACHER, ROLE(CLASS_TEACHER)), 0);
    rules_void(rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY), &roll_call,
        ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_OTHER);
    assert_int_equal(rules_end(f), RULE_ROLE_MAY_NOT);
    rules_add_mark(rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 2);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(f->verdict.events[0].warnings, WARNING_MARK_THOUGH_ABSENT);
}

static void a_class_teacher_excuses_own_pupils_alone(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__ClassTeacherAssigned *assigned =
        DRAFT_ADD(draft, class_teacher_assigned, CLASS_TEACHER_ASSIGNED);
    assigned->teacher = TEACHER;
    assigned->class_id = OTHER_CLASS;
    assigned->from_day = MONDAY;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    assert_int_equal(excuse(f, TEACHER, ROLE(CLASS_TEACHER)), RULE_NOT_OWN_PUPIL);
    assert_int_equal(excuse(f, SECRETARY, ROLE(SECRETARY)), 0);
    const struct rules_event excused = rules_event(f, 1);
    rules_void(rules_begin(f, TEACHER, ROLE(CLASS_TEACHER), MONDAY), &excused, 0);
    assert_int_equal(rules_end(f), RULE_NOT_OWN_PUPIL);
    rules_void(rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY), &excused, 0);
    assert_int_equal(rules_end(f), 0);
}

static void an_excuse_has_days_and_a_reason(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        uint32_t from_day, to_day;
        int reason;
        enum rule rule;
    } cases[] = {{0, MONDAY, 1, RULE_DAY_MISSING}, {TUESDAY, MONDAY, 1, RULE_DAYS_REVERSED},
        {MONDAY, MONDAY, 0, RULE_VALUE_MISSING}, {MONDAY, MONDAY, 4, RULE_VALUE_MISSING},
        {MONDAY, MONDAY, 1, 0}, {MONDAY, 0, 3, 0}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct school_draft *draft = rules_begin(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), MONDAY);
        rules_excuse(draft, ANNA, cases[i].from_day, cases[i].to_day)->absence_reason =
            (Zhurnal__V1__AbsenceReason)cases[i].reason;
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

/* ---- messages ---- */

static Zhurnal__V1__MessageSent *write_message(
    struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role)
{
    struct school_draft *draft = rules_begin(f, person, role, MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->text_part =
        draft_part(draft, person, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Собрание в среду в 18:00");
    return sent;
}

/* R18 */
static void teachers_write_to_their_own_classes(void **state)
{
    struct rules_fixture *f = *state;
    write_message(f, CLASS_TEACHER, ROLE(CLASS_TEACHER))->class_id = OTHER_CLASS;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), RULE_NO_RECIPIENT);
    write_message(f, CLASS_TEACHER, ROLE(CLASS_TEACHER))->class_id = CLASS;
    assert_int_equal(rules_end(f), 0);
    write_message(f, TEACHER, ROLE(SUBJECT_TEACHER))->class_id = OTHER_CLASS;
    assert_int_equal(rules_end(f), RULE_NO_RECIPIENT);
    write_message(f, DEPUTY, ROLE(DEPUTY))->class_id = OTHER_CLASS;
    assert_int_equal(rules_end(f), 0);
    write_message(f, DEPUTY, ROLE(DEPUTY));
    assert_int_equal(rules_end(f), RULE_NO_RECIPIENT);
}

/* GUARDIAN's child is in CLASS, whom TEACHER teaches, and another class teacher does not. */
static void messages_go_to_parents_of_own_pupils_and_to_staff(void **state)
{
    static uint64_t guardian = GUARDIAN;
    static uint64_t teacher = TEACHER;
    static uint64_t pupil = ANNA;
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__ClassTeacherAssigned *assigned =
        DRAFT_ADD(draft, class_teacher_assigned, CLASS_TEACHER_ASSIGNED);
    assigned->teacher = SECRETARY;
    assigned->class_id = OTHER_CLASS;
    assigned->from_day = MONDAY;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    const struct {
        uint64_t author;
        Zhurnal__V1__Role role;
        uint64_t *pupil, *guardian, *staff;
        enum rule rule;
    } cases[] = {{TEACHER, ROLE(SUBJECT_TEACHER), NULL, &guardian, NULL, 0},
        {TEACHER, ROLE(SUBJECT_TEACHER), &pupil, NULL, NULL, 0},
        {SECRETARY, ROLE(CLASS_TEACHER), NULL, &guardian, NULL, RULE_NO_RECIPIENT},
        {SECRETARY, ROLE(CLASS_TEACHER), &pupil, NULL, NULL, RULE_NO_RECIPIENT},
        {SECRETARY, ROLE(CLASS_TEACHER), NULL, NULL, &teacher, 0},
        {TEACHER, ROLE(SUBJECT_TEACHER), NULL, NULL, &guardian, RULE_NO_RECIPIENT}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        Zhurnal__V1__MessageSent *sent = write_message(f, cases[i].author, cases[i].role);
        sent->pupils = cases[i].pupil;
        sent->n_pupils = cases[i].pupil != NULL;
        sent->guardians = cases[i].guardian;
        sent->n_guardians = cases[i].guardian != NULL;
        sent->staff = cases[i].staff;
        sent->n_staff = cases[i].staff != NULL;
        assert_int_equal(rules_end(f), cases[i].rule);
    }
    write_message(f, DEPUTY, ROLE(DEPUTY))->class_id = CLASS;
    f->ledger.draft->events[0]->message_sent->text_part = 0;
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
}

/* CLASS_TEACHER holds the page of a group with ANNA, and no page of her class. */
static void a_groups_teacher_writes_about_its_pupils(void **state)
{
    enum { GROUP = 5000 };
    static uint64_t pupils[] = {ANNA, BORIS};
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__GroupFormed *formed = DRAFT_ADD(draft, group_formed, GROUP_FORMED);
    formed->group = GROUP;
    formed->year = YEAR;
    Zhurnal__V1__GroupJoined *joined = DRAFT_ADD(draft, group_joined, GROUP_JOINED);
    joined->group = GROUP;
    joined->pupil = ANNA;
    Zhurnal__V1__PageOpened *opened = rules_open_page(draft, GROUP, 0, SUBJECT);
    opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP;
    opened->group = GROUP;
    rules_assign(draft, CLASS_TEACHER, GROUP, MONDAY);
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    for (size_t i = 0; i < 2; i++) {
        Zhurnal__V1__MessageSent *sent = write_message(f, CLASS_TEACHER, ROLE(SUBJECT_TEACHER));
        sent->pupils = &pupils[i];
        sent->n_pupils = 1;
        assert_int_equal(rules_end(f), pupils[i] == ANNA ? 0 : RULE_NO_RECIPIENT);
    }
}

static void reply(struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role,
    const struct rules_event *message)
{
    write_message(f, person, role)->reply_to = rules_ref(f->ledger.draft, message);
}

static void an_answer_goes_to_those_who_wrote(void **state)
{
    struct rules_fixture *f = *state;
    write_message(f, DEPUTY, ROLE(DEPUTY))->class_id = OTHER_CLASS;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    struct rules_event to_others = rules_event(f, 1);
    write_message(f, CLASS_TEACHER, ROLE(CLASS_TEACHER))->class_id = CLASS;
    assert_int_equal(rules_end(f), 0);
    struct rules_event message = rules_event(f, 1);
    write_message(f, GUARDIAN, ROLE(GUARDIAN))->class_id = CLASS;
    assert_int_equal(rules_end(f), RULE_NO_RECIPIENT);
    reply(f, GUARDIAN, ROLE(GUARDIAN), &to_others);
    assert_int_equal(rules_end(f), RULE_NO_RECIPIENT);
    reply(f, GUARDIAN, ROLE(GUARDIAN), &message);
    assert_int_equal(rules_end(f), 0);
    struct rules_event answer = rules_event(f, 1);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct rules_event lesson = rules_event(f, 1);
    reply(f, GUARDIAN, ROLE(GUARDIAN), &lesson);
    assert_int_equal(rules_end(f), RULE_EVENT_UNKNOWN);
    reply(f, TEACHER, ROLE(SUBJECT_TEACHER), &answer);
    assert_int_equal(rules_end(f), RULE_NO_RECIPIENT);
    reply(f, CLASS_TEACHER, ROLE(CLASS_TEACHER), &answer);
    assert_int_equal(rules_end(f), 0);
}

static enum rule write_to(
    struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role, uint64_t to)
{
    Zhurnal__V1__MessageSent *sent = write_message(f, person, role);
    sent->staff = &to;
    sent->n_staff = 1;
    return rules_end(f);
}

static void a_guardian_writes_first_to_the_childs_teachers(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(write_to(f, GUARDIAN, ROLE(GUARDIAN), CLASS_TEACHER), 0);
    assert_int_equal(write_to(f, GUARDIAN, ROLE(GUARDIAN), TEACHER), 0);
    const struct rules_event letter = rules_event(f, 1);
    reply(f, TEACHER, ROLE(SUBJECT_TEACHER), &letter);
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(write_to(f, GUARDIAN, ROLE(GUARDIAN), DEPUTY), RULE_NO_RECIPIENT);
    assert_int_equal(write_to(f, ANNA, ROLE(PUPIL), CLASS_TEACHER), 0);
    write_message(f, GUARDIAN, ROLE(GUARDIAN))->class_id = CLASS;
    assert_int_equal(rules_end(f), RULE_NO_RECIPIENT);
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, TUESDAY);
    rules_wait_until(f, TUESDAY, AT(20, 0));
    assert_int_equal(write_to(f, GUARDIAN, ROLE(GUARDIAN), TEACHER), RULE_NO_RECIPIENT);
}

static void until_level_10_guardians_write_to_no_subject_teacher(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 9);
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(write_to(f, GUARDIAN, ROLE(GUARDIAN), CLASS_TEACHER), 0);
    assert_int_equal(write_to(f, GUARDIAN, ROLE(GUARDIAN), TEACHER), RULE_NO_RECIPIENT);
}

static void a_calendar_is_of_the_own_child(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        uint64_t person, pupil;
        Zhurnal__V1__Role role;
        enum rule rule;
    } cases[] = {{GUARDIAN, ANNA, ROLE(GUARDIAN), 0}, {ANNA, ANNA, ROLE(PUPIL), 0},
        {GUARDIAN, BORIS, ROLE(GUARDIAN), RULE_NOT_OWN_PUPIL},
        {BORIS, ANNA, ROLE(PUPIL), RULE_NOT_OWN_PUPIL}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct school_draft *draft = rules_begin(f, cases[i].person, cases[i].role, MONDAY);
        Zhurnal__V1__CalendarAddressSet *set =
            DRAFT_ADD(draft, calendar_address_set, CALENDAR_ADDRESS_SET);
        set->pupil = cases[i].pupil;
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

/* Verdicts of older logs stay as they were. */
static void until_level_6_guardians_only_answer(void **state)
{
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    assert_int_equal(write_to(f, GUARDIAN, ROLE(GUARDIAN), CLASS_TEACHER), RULE_NO_RECIPIENT);
}

static void only_a_recipient_has_read_a_message(void **state)
{
    struct rules_fixture *f = *state;
    write_message(f, CLASS_TEACHER, ROLE(CLASS_TEACHER))->class_id = CLASS;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    struct rules_event message = rules_event(f, 1);
    const struct {
        uint64_t person;
        Zhurnal__V1__Role role;
        enum rule rule;
    } cases[] = {{GUARDIAN, ROLE(GUARDIAN), 0}, {BORIS, ROLE(PUPIL), 0},
        {SECRETARY, ROLE(SECRETARY), RULE_NO_RECIPIENT}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct school_draft *draft = rules_begin(f, cases[i].person, cases[i].role, MONDAY);
        Zhurnal__V1__MessageRead *read = DRAFT_ADD(draft, message_read, MESSAGE_READ);
        read->ref = rules_ref(draft, &message);
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

/* The message lists show it to those who were in the class on its day. */
static void a_message_is_read_after_the_pupil_changed_class(void **state)
{
    struct rules_fixture *f = *state;
    write_message(f, CLASS_TEACHER, ROLE(CLASS_TEACHER))->class_id = CLASS;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), 0);
    struct rules_event message = rules_event(f, 1);
    rules_move_pupil(f, ANNA, CLASS, OTHER_CLASS, TUESDAY);
    struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), TUESDAY);
    Zhurnal__V1__MessageRead *read = DRAFT_ADD(draft, message_read, MESSAGE_READ);
    read->ref = rules_ref(draft, &message);
    assert_int_equal(rules_end(f), 0);
}

static void a_guardian_signs_the_own_childs_diary(void **state)
{
    struct rules_fixture *f = *state;
    const struct {
        uint64_t pupil;
        enum rule rule;
    } cases[] = {{BORIS, RULE_NOT_OWN_PUPIL}, {ANNA, 0}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), MONDAY);
        Zhurnal__V1__DiaryAcknowledged *acknowledged =
            DRAFT_ADD(draft, diary_acknowledged, DIARY_ACKNOWLEDGED);
        acknowledged->pupil = cases[i].pupil;
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_substitute_writes_to_that_lesson_alone),
        TEST(a_substitute_may_hold_another_subject),
        TEST(a_teacher_may_stand_in_for_himself_many_times),
        TEST(only_lessons_to_come_are_cancelled),
        TEST(a_lesson_is_moved_to_a_bell_to_come),
        TEST(a_moved_lesson_takes_no_other_lessons_bell),
        TEST(a_substitution_has_its_days),
        TEST(the_class_teacher_excuses_and_edits_nothing),
        TEST(a_class_teacher_excuses_own_pupils_alone),
        TEST(an_excuse_has_days_and_a_reason),
        TEST(messages_go_to_parents_of_own_pupils_and_to_staff),
        TEST(a_groups_teacher_writes_about_its_pupils),
        TEST(teachers_write_to_their_own_classes),
        TEST(an_answer_goes_to_those_who_wrote),
        TEST(a_guardian_writes_first_to_the_childs_teachers),
        cmocka_unit_test_setup_teardown(
            until_level_6_guardians_only_answer, rules_set_up_at_level_4, rules_tear_down),
        TEST(only_a_recipient_has_read_a_message),
        TEST(a_message_is_read_after_the_pupil_changed_class),
        TEST(a_calendar_is_of_the_own_child),
        cmocka_unit_test_setup_teardown(until_level_10_guardians_write_to_no_subject_teacher,
            rules_set_up_at_level_4, rules_tear_down),
        TEST(a_guardian_signs_the_own_childs_diary),
    };
    return cmocka_run_group_tests_name("journal/rules/families", tests, NULL, NULL);
}
