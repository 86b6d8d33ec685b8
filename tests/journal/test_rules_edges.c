/* Worked cases of a school's day, and schools at the edge of what there is. */
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#define IN_TIME(name) ZHURNAL__V1__TIMELINESS__TIMELINESS_##name
#define CODE(name)    ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name

enum {
    LAST_DAY = 20261230, /* Of QUARTER. */
    NEW_PUPIL = 5000,
    LARGE = 40,
};

static struct school_draft *begin(struct rules_fixture *f, uint32_t day)
{
    return rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), day);
}

static Zhurnal__V1__AttendanceTaken *add_roll_call(struct school_draft *draft, size_t room)
{
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    taken->lesson = LESSON;
    taken->exceptions = draft_alloc(draft, room * sizeof(void *));
    return taken;
}

static void add_exception(struct school_draft *draft, Zhurnal__V1__AttendanceTaken *taken,
    uint64_t pupil, Zhurnal__V1__AttendanceCode code)
{
    Zhurnal__V1__AttendanceException *exception =
        draft_message(draft, &zhurnal__v1__attendance_exception__descriptor);
    exception->pupil = pupil;
    exception->code = code;
    taken->exceptions[taken->n_exceptions++] = exception;
}

/* Worked case 1, R16, R17, R19 and R22: a saved page is one entry, and each event has its own
 * limit. */
static void a_saved_page_is_one_entry(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin(f, MONDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = PAGE;
    held->slot = 1;
    Zhurnal__V1__AttendanceTaken *taken = add_roll_call(draft, 2);
    add_exception(draft, taken, ANNA, CODE(ABSENT));
    add_exception(draft, taken, BORIS, CODE(LATE));
    Zhurnal__V1__HomeworkSet *homework = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    homework->lesson = LESSON;
    homework->text = draft_text(draft, "№ 412, № 415");
    Zhurnal__V1__CommentAdded *comment = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
    comment->lesson = LESSON;
    comment->pupil = BORIS;
    comment->text_part =
        draft_part(draft, BORIS, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Без учебника");
    rules_add_mark(draft, BORIS, 4);
    rules_add_mark(draft, VERA, 5);
    assert_int_equal(rules_end_at(f, TUESDAY, 0), 0);
    static const int expected[] = {IN_TIME(ON_TIME), IN_TIME(GRACE), IN_TIME(ON_TIME),
        IN_TIME(ON_TIME), IN_TIME(GRACE), IN_TIME(GRACE)};
    assert_int_equal(f->verdict.count, sizeof expected / sizeof *expected);
    for (size_t i = 0; i < f->verdict.count; i++) {
        assert_int_equal(f->verdict.events[i].timeliness, expected[i]);
    }
}

/* Worked case 8. */
static void who_keeps_the_accounts_sets_no_marks(void **state)
{
    enum { ADMINISTRATOR = 5100 };
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__RoleGranted *granted = DRAFT_ADD(draft, role_granted, ROLE_GRANTED);
    granted->person = ADMINISTRATOR;
    granted->role = ROLE(TECH);
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(rules_begin(f, ADMINISTRATOR, ROLE(TECH), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), RULE_ROLE_MAY_NOT);
    assert_int_equal(verdict_grpc_code(&f->verdict), 7); /* PERMISSION_DENIED */
    rules_add_mark(rules_begin(f, ADMINISTRATOR, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), RULE_ROLE_NOT_HELD);
}

/* R42: who teaches the class too writes as its subject teacher, on that page alone. */
static void a_class_teacher_writes_only_where_he_teaches(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__ClassTeacherAssigned *assigned =
        DRAFT_ADD(draft, class_teacher_assigned, CLASS_TEACHER_ASSIGNED);
    assigned->teacher = OTHER_TEACHER;
    assigned->class_id = CLASS;
    assigned->from_day = MONDAY;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    rules_add_mark(rules_begin(f, OTHER_TEACHER, ROLE(CLASS_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), RULE_ROLE_MAY_NOT);
    rules_add_mark(rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), ANNA, 5);
    assert_int_equal(rules_end(f), RULE_NOT_OWN_PAGE);
    draft = rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON + 1;
    held->page = OTHER_PAGE;
    held->slot = 1;
    assert_int_equal(rules_end(f), 0);
}

static void a_lesson_of_the_last_day_has_the_usual_limits(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, LAST_DAY, 1);
    rules_add_mark(begin(f, LAST_DAY), ANNA, 5);
    assert_int_equal(rules_end_at(f, LAST_DAY + 1, 0), 0);
    assert_int_equal(f->verdict.events[0].timeliness, IN_TIME(GRACE));
}

/* A class of forty, all ill, and each with a debt. */
static void a_class_of_forty_is_one_entry(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    for (uint64_t pupil = NEW_PUPIL; pupil < NEW_PUPIL + LARGE; pupil++) {
        Zhurnal__V1__PersonRegistered *person =
            DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
        person->person = pupil;
        person->surname_part =
            draft_part(draft, pupil, ZHURNAL__V1__BASIS__BASIS_LAW, "Магомадова");
        Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
        enrolled->pupil = pupil;
        enrolled->class_id = CLASS;
        enrolled->order_number = draft_text(draft, "34 от 20.11.2026");
    }
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    draft = begin(f, MONDAY);
    Zhurnal__V1__AttendanceTaken *taken = add_roll_call(draft, LARGE);
    for (uint64_t pupil = NEW_PUPIL; pupil < NEW_PUPIL + LARGE; pupil++) {
        add_exception(draft, taken, pupil, CODE(ABSENT));
        rules_add_mark(draft, pupil, 0)->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_DEBT;
    }
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(f->verdict.count, 1 + LARGE);
    assert_int_equal(f->verdict.events[LARGE].warnings, WARNING_MARK_THOUGH_ABSENT);
}

static void a_roll_call_names_pupils_of_the_page_once(void **state)
{
    static const struct {
        uint64_t pupil;
        Zhurnal__V1__AttendanceCode code;
        enum rule rule;
    } cases[] = {{ANNA, CODE(LATE), RULE_VALUE_MISSING},
        {BORIS, CODE(UNSPECIFIED), RULE_VALUE_MISSING},
        {GUARDIAN, CODE(ABSENT), RULE_PUPIL_NOT_ON_PAGE}, {BORIS, CODE(LATE), 0}};
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct school_draft *draft = begin(f, MONDAY);
        Zhurnal__V1__AttendanceTaken *taken = add_roll_call(draft, 2);
        add_exception(draft, taken, ANNA, CODE(ABSENT));
        add_exception(draft, taken, cases[i].pupil, cases[i].code);
        assert_int_equal(rules_end(f), cases[i].rule);
    }
}

/* Two guardians, one of them restricted by a court. */
static void a_restricted_guardian_reads_and_signs_nothing(void **state)
{
    enum { RESTRICTED = 5200 };
    struct rules_fixture *f = *state;
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = RESTRICTED;
    person->surname_part = draft_part(draft, RESTRICTED, ZHURNAL__V1__BASIS__BASIS_LAW, "Алиев");
    Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(draft, guardian_linked, GUARDIAN_LINKED);
    linked->guardian = RESTRICTED;
    linked->pupil = ANNA;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    linked->restricted = true;
    assert_int_equal(rules_end_at(f, MONDAY, AT(8, 0)), 0);
    draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY);
    Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
    sent->class_id = CLASS;
    sent->text_part = draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Собрание");
    assert_int_equal(rules_end(f), 0);
    struct rules_event message = rules_event(f, 1);
    const uint64_t guardians[] = {RESTRICTED, GUARDIAN};
    for (size_t i = 0; i < 2; i++) {
        draft = rules_begin(f, guardians[i], ROLE(GUARDIAN), MONDAY);
        Zhurnal__V1__MessageRead *read = DRAFT_ADD(draft, message_read, MESSAGE_READ);
        read->ref = rules_ref(draft, &message);
        assert_int_equal(rules_end(f), i == 0 ? RULE_NO_RECIPIENT : 0);
        draft = rules_begin(f, guardians[i], ROLE(GUARDIAN), MONDAY);
        Zhurnal__V1__DiaryAcknowledged *acknowledged =
            DRAFT_ADD(draft, diary_acknowledged, DIARY_ACKNOWLEDGED);
        acknowledged->pupil = ANNA;
        assert_int_equal(rules_end(f), i == 0 ? RULE_NOT_OWN_PUPIL : 0);
    }
}

static void a_lesson_and_a_work_have_ids(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin(f, MONDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->page = PAGE;
    held->slot = 1;
    assert_int_equal(rules_end_at(f, MONDAY, AT(9, 0)), RULE_VALUE_MISSING);
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    draft = begin(f, MONDAY);
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
    work->lesson = LESSON;
    assert_int_equal(rules_end(f), RULE_VALUE_MISSING);
}

static void a_lesson_lies_in_the_pages_year(void **state)
{
    struct rules_fixture *f = *state;
    struct school_draft *draft = begin(f, 20260831);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = LESSON;
    held->page = PAGE;
    held->slot = 1;
    assert_int_equal(rules_end(f), RULE_OUTSIDE_YEAR);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_saved_page_is_one_entry),
        TEST(who_keeps_the_accounts_sets_no_marks),
        TEST(a_class_teacher_writes_only_where_he_teaches),
        TEST(a_lesson_of_the_last_day_has_the_usual_limits),
        TEST(a_class_of_forty_is_one_entry),
        TEST(a_roll_call_names_pupils_of_the_page_once),
        TEST(a_restricted_guardian_reads_and_signs_nothing),
        TEST(a_lesson_and_a_work_have_ids),
        TEST(a_lesson_lies_in_the_pages_year),
    };
    return cmocka_run_group_tests_name("journal/rules/edges", tests, NULL, NULL);
}
