/* The report `access`, and the notes for those concerned. The name of a forgery's case says who
 * notices it. test_rules_protection.c has what the protection refuses. */
#include "proto/short_names.h"
#include "tests/lib/access_fixture.h"
#include "tests/lib/person_fixture.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdio.h>

#define BY_THE_HEAD      ACCESS_AS(HEAD, HEAD)
#define BY_THE_SECRETARY ACCESS_AS(SECRETARY, SECRETARY)
#define BY_THE_TEACHER   ACCESS_AS(TEACHER, SUBJECT_TEACHER)
#define BY_THE_MOTHER    ACCESS_AS(GUARDIAN, GUARDIAN)

enum { NEWCOMER = 51, LAST_DAY = 20271231, NOTES_SIZE = 2048 };

/* It is MONDAY. ANNA and BORIS have marks, and TEACHER and GUARDIAN have passwords. */
static int set_up(void **state)
{
    int status = rules_set_up(state);
    access_give_marks(*state);
    assert_int_equal(access_set_password(*state, BY_THE_TEACHER), 0);
    assert_int_equal(access_set_password(*state, BY_THE_MOTHER), 0);
    return status;
}

static int set_up_protected(void **state)
{
    int status = set_up(state);
    access_protect(*state);
    return status;
}

static const char *register_of(struct rules_fixture *f, uint32_t from, uint32_t to)
{
    return report_run(f,
        &(struct report_call){.name = "access",
            .person = HEAD,
            .role = ROLE(HEAD),
            .arguments = {{"from", from}, {"to", to}}});
}

#define HEAD_SEES(f, row) PERSON_HAS(register_of((f), MONDAY, LAST_DAY), (row))

/* A line for each note: "OWN_LINK person/other/author". Valid until the next call. */
static const char *notes_read_by(struct rules_fixture *f, uint64_t reader, uint64_t person)
{
    static char text[NOTES_SIZE];
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.person = person;
    const Zhurnal__V1__GetPersonResponse *reply =
        views_read_as(f, reader, 0, VIEWS_CALL(get_person, reads_get_person), &request);
    text[0] = '\0';
    for (size_t i = 0; i < reply->n_access_notes; i++) {
        const Zhurnal__V1__AccessNote *note = reply->access_notes[i];
        const char *act =
            protobuf_c_enum_descriptor_get_value(&zhurnal__v1__unusual_act__descriptor, note->act)
                ->name;
        const size_t used = strlen(text);
        (void)snprintf(text + used, sizeof text - used, "%s %s/%s/%s\n",
            act + strlen("UNUSUAL_ACT_"), note->person_name, note->other_name, note->author_name);
    }
    return text;
}

static const char *notes_of(struct rules_fixture *f, uint64_t person)
{
    return notes_read_by(f, person, person);
}

static void pass_to(struct rules_fixture *f, uint32_t day)
{
    rules_wait_until(f, day, AT(8, 0));
    assert_int_equal(access_register(f, LESSON + f->ledger.last, "Прохожий"), 0);
}

/* ---- without the protection ---- */

static void head_and_teacher_notice_a_secretary_who_takes_the_teachers_account(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_give_code(f, BY_THE_SECRETARY, TEACHER), 0);
    assert_int_equal(access_set_password(f, BY_THE_TEACHER), 0);
    HEAD_SEES(f, "| заменён действовавший пароль | код входа | Магомадов |  | Иванова |");
    assert_string_equal(notes_of(f, TEACHER), "PASSWORD_REPLACED Магомадов//Иванова\n");
    assert_string_equal(notes_read_by(f, SECRETARY, TEACHER), "");
    pass_to(f, 20261223);
    assert_string_not_equal(notes_of(f, TEACHER), "");
    pass_to(f, 20261224);
    assert_string_equal(notes_of(f, TEACHER), "");
}

static void the_rules_stop_a_secretarys_code_for_tomorrows_acting_head(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_give_code(f, BY_THE_SECRETARY, OTHER_TEACHER), 0);
    assert_int_equal(access_appoint(f, OTHER_TEACHER, TUESDAY), 0);
    assert_int_not_equal(access_credential(f, OTHER_TEACHER, 0)->expires_ms, 0);
    assert_int_equal(access_give_code(f, BY_THE_SECRETARY, OTHER_TEACHER), RULE_ROLE_MAY_NOT);
}

static void the_head_notices_a_secretary_who_took_the_account_before_the_appointment(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_give_code(f, BY_THE_SECRETARY, TEACHER), 0);
    assert_int_equal(access_set_password(f, BY_THE_TEACHER), 0);
    assert_int_equal(access_appoint(f, TEACHER, TUESDAY), 0);
    pass_to(f, TUESDAY);
    assert_int_equal(access_grant(f, ACCESS_AS(TEACHER, HEAD), SECRETARY, ROLE(DEPUTY), 0), 0);
    HEAD_SEES(f, "| заменён действовавший пароль | код входа | Магомадов |");
}

static void head_and_family_notice_swapped_names_even_when_they_are_swapped_back(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, BORIS, "Алиева"), 0);
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, ANNA, "Бакаев"), 0);
    assert_int_equal(access_void(f, BY_THE_SECRETARY, rules_event(f, 1)), 0);
    HEAD_SEES(f, "с отметками | имя изменено | Алиева | Бакаев → Алиева | Иванова |");
    HEAD_SEES(f, "с отметками | имя изменено | Бакаев | Алиева → Бакаев | Иванова |");
    HEAD_SEES(f, "с отметками | изменение имени отменено | Алиева | Бакаев → Алиева | Иванова |");
    assert_string_equal(
        notes_of(f, GUARDIAN), "PUPIL_RENAMED Алиева//Иванова\nPUPIL_RENAMED Алиева//Иванова\n");
    assert_string_equal(notes_of(f, BORIS), "PUPIL_RENAMED Алиева//Иванова\n");
    assert_string_equal(notes_of(f, VERA), "");
}

static void the_head_notices_a_name_that_a_correction_takes_back(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_rename(f, BY_THE_HEAD, ANNA, "Орлова"), 0);
    const struct rules_event renamed = rules_event(f, 1);
    struct school_draft *draft = access_begin(f, BY_THE_SECRETARY);
    Zhurnal__V1__PersonUpdated *born = DRAFT_ADD(draft, person_updated, PERSON_UPDATED);
    born->person = ANNA;
    born->birth_date_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, "2015-03-07");
    rules_replace(draft, &renamed, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
    assert_int_equal(rules_end(f), 0);
    HEAD_SEES(f, "с отметками | имя изменено | Алиева | Орлова → Алиева | Иванова |");
}

static void head_and_family_notice_a_secretary_who_was_a_parent_for_a_minute(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_link(f, BY_THE_SECRETARY, SECRETARY, ANNA), 0);
    assert_int_equal(access_void(f, BY_THE_SECRETARY, rules_event(f, 1)), 0);
    HEAD_SEES(f, "| родителем записан сам автор | родитель записан | Алиева | Иванова | Иванова |");
    HEAD_SEES(f, "| отменена запись о родителе | запись о родителе отменена | Алиева | Иванова |");
    assert_string_equal(notes_of(f, GUARDIAN),
        "LINK_VOIDED Алиева/Иванова/Иванова\nOWN_LINK Алиева/Иванова/Иванова\n");
}

static void head_and_father_notice_a_mother_who_is_merged_into_the_secretary(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_link(f, BY_THE_HEAD, OTHER_TEACHER, ANNA), 0);
    assert_int_equal(access_merge(f, BY_THE_SECRETARY, SECRETARY, GUARDIAN), 0);
    const struct rules_event merge = rules_event(f, 1);
    PERSON_HAS(notes_of(f, OTHER_TEACHER), "OWN_MERGE Иванова/Алиева/Иванова\n");
    assert_int_equal(access_void(f, BY_THE_HEAD, merge), 0);
    HEAD_SEES(f, "| объединение с самим автором | карточки объединены | Иванова | Алиева |");
    HEAD_SEES(f, "|  | объединение отменено | Иванова | Алиева | Дадаева |");
    PERSON_HAS(notes_of(f, GUARDIAN), "OWN_MERGE Иванова/Алиева/Иванова\n");
}

static void the_head_notices_an_invented_parent_whom_a_merge_has_hidden(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_register(f, NEWCOMER, "Новиков"), 0);
    assert_int_equal(access_link(f, BY_THE_SECRETARY, NEWCOMER, ANNA), 0);
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, BORIS, "Орлов"), 0);
    assert_int_equal(access_merge(f, BY_THE_SECRETARY, GUARDIAN, NEWCOMER), 0);
    assert_int_equal(access_merge(f, BY_THE_SECRETARY, VERA, BORIS), 0);
    HEAD_SEES(f, "| родитель добавлен позже | родитель записан | Алиева | Новиков | Иванова |");
    PERSON_HAS(notes_of(f, GUARDIAN), "PARENT_ADDED Алиева/Новиков/Иванова\n");
    PERSON_HAS(notes_of(f, VERA), "PUPIL_RENAMED Орлов//Иванова\n");
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, ANNA, "Орлова"), 0);
    PERSON_HAS(notes_of(f, GUARDIAN), "PARENT_ADDED Орлова/Новиков/Иванова\n");
}

static void the_rules_stop_a_dismissed_teacher(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    Zhurnal__V1__GetPageRequest page = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    page.page = PAGE;
    page.from_day = page.to_day = MONDAY;
    assert_int_equal(access_dismiss(f, TEACHER, MONDAY), 0);
    pass_to(f, TUESDAY);
    const Zhurnal__V1__GetAccessResponse *access =
        views_read_as(f, TEACHER, 0, VIEWS_CALL(get_access, reads_get_access), &request);
    assert_int_equal(access->n_grants, 0);
    assert_int_equal(
        views_try_as(f, TEACHER, 0, VIEWS_CALL(get_page, reads_get_page), &page), STATUS_DENIED);
    assert_int_equal(
        story_try(f, TEACHER, TUESDAY, "{'message_sent': {'guardians': [31], 'text_part': 1}}"),
        RULE_ACTOR_DISMISSED);
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, STORY_MARK, VERA, LESSON, 5), RULE_ACTOR_DISMISSED);
}

/* ---- what the protection does not prevent either ---- */

static void head_and_mother_notice_a_secretary_who_takes_the_mothers_account(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_give_code(f, BY_THE_SECRETARY, GUARDIAN), 0);
    HEAD_SEES(f, "| заменён действовавший пароль | код входа | Алиева |  | Иванова |");
    assert_string_equal(notes_of(f, GUARDIAN), "PASSWORD_REPLACED Алиева//Иванова\n");
    assert_string_equal(notes_of(f, ANNA), "");
}

static void head_and_family_notice_an_invented_parent(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_register(f, NEWCOMER, "Новиков"), 0);
    assert_int_equal(access_link(f, BY_THE_SECRETARY, NEWCOMER, ANNA), 0);
    assert_int_equal(access_give_code(f, BY_THE_SECRETARY, NEWCOMER), 0);
    HEAD_SEES(f, "| родитель добавлен позже | родитель записан | Алиева | Новиков | Иванова |");
    HEAD_SEES(f, "|  | код входа | Новиков |  | Иванова |");
    assert_string_equal(notes_of(f, GUARDIAN), "PARENT_ADDED Алиева/Новиков/Иванова\n");
    assert_int_equal(access_unlink(f, BY_THE_SECRETARY, NEWCOMER, ANNA), 0);
    assert_int_equal(access_void(f, BY_THE_SECRETARY, rules_event(f, 1)), 0);
    HEAD_SEES(f, "|  | родитель снят | Алиева | Новиков |");
    HEAD_SEES(f, "| родитель добавлен позже | снятие родителя отменено | Алиева | Новиков |");
}

static void the_colleague_notices_a_head_who_takes_her_password_and_card(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_appoint(f, DEPUTY, MONDAY), 0);
    assert_int_equal(access_give_code(f, ACCESS_AS(DEPUTY, HEAD), TEACHER), 0);
    assert_int_equal(access_give_card(f, ACCESS_AS(DEPUTY, HEAD), TEACHER), 0);
    assert_string_equal(notes_of(f, TEACHER),
        "CARD_REPLACED Магомадов//Юсупова\nPASSWORD_REPLACED Магомадов//Юсупова\n");
    HEAD_SEES(
        f, "| заменена действовавшая карточка | карточка с кодами | Магомадов |  | Юсупова |");
}

static void the_mother_notices_a_head_who_merges_her_or_renames_her_child(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_register(f, NEWCOMER, "Новиков"), 0);
    assert_int_equal(access_merge(f, BY_THE_HEAD, GUARDIAN, NEWCOMER), 0);
    assert_int_equal(access_rename(f, BY_THE_HEAD, ANNA, "Орлова"), 0);
    assert_string_equal(notes_of(f, GUARDIAN),
        "PUPIL_RENAMED Орлова//Дадаева\nRECORDS_MERGED Алиева/Новиков/Дадаева\n");
}

static void the_head_notices_a_disowning_and_the_end_of_the_protection(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, TEACHER, MONDAY, "{'entries_disowned': {'session': 5}}");
    assert_int_equal(access_switch(f, BY_THE_HEAD, false, WEDNESDAY), 0);
    HEAD_SEES(f, "| чужой вход | «Это не я» | Магомадов |  | Магомадов |");
    HEAD_SEES(f, "|  | защита входа включена |  | с 23.11.2026 | Дадаева |");
    HEAD_SEES(f, "| защита снята | защита входа выключена |  | с 25.11.2026 | Дадаева |");
    HEAD_SEES(f, "|  | карточка с кодами | Магомадов |  | Дадаева |");
}

/* ---- the register itself ---- */

static void only_the_head_and_auditors_read_it(void **state)
{
    struct report_call call = {.name = "access", .arguments = {{"from", MONDAY}, {"to", MONDAY}}};
    (void)report_run(*state, &call);
    call.person = DEPUTY;
    assert_int_equal(report_refusal(*state, &call), STATUS_DENIED);
    call.person = SECRETARY;
    assert_int_equal(report_refusal(*state, &call), STATUS_DENIED);
}

static void the_work_of_september_is_a_few_usual_rows(void **state)
{
    enum { FAMILIES = 12, FIRST = 2000, DAY = 20260903 };
    struct rules_fixture *f = *state;
    rules_wait_until(f, DAY, 0);
    for (uint64_t pupil = FIRST; pupil < FIRST + FAMILIES; pupil++) {
        assert_int_equal(access_register(f, pupil, "Ученик"), 0);
        assert_int_equal(access_register(f, pupil + FIRST, "Родитель"), 0);
        assert_int_equal(access_link(f, BY_THE_SECRETARY, pupil + FIRST, pupil), 0);
        assert_int_equal(access_give_code(f, BY_THE_SECRETARY, pupil + FIRST), 0);
        assert_int_equal(access_give_code(f, BY_THE_SECRETARY, pupil + FIRST), 0);
    }
    assert_int_equal(access_link(f, BY_THE_SECRETARY, TEACHER, ANNA), 0);
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, ANNA, "Орлова"), 0);
    assert_int_equal(access_merge(f, BY_THE_SECRETARY, FIRST + FIRST, FIRST + FIRST + 1), 0);
    access_give_marks(f);
    assert_int_equal(access_link(f, BY_THE_SECRETARY, GUARDIAN, ANNA), 0);  /* She is linked. */
    assert_int_equal(access_link(f, BY_THE_SECRETARY, GUARDIAN, BORIS), 0); /* His first parent. */
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, BORIS, "Бакаев"), 0);
    const char *rows = register_of(f, DAY, MONDAY);
    assert_int_equal(report_count(rows, " | "), 7);
    PERSON_HAS(rows, "Запись\n23.11.2026 09:00 |  | "); /* An unusual row would be the first. */
    PERSON_HAS(rows, "| код входа | записей: 24 | чтобы увидеть каждую");
    assert_int_equal(report_count(register_of(f, DAY, DAY), "| код входа | Родитель |"), 24);
}

static void a_restricted_parent_gets_no_notes_about_the_child(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_LINK, TEACHER, BORIS, "true");
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, BORIS, "Орлов"), 0);
    assert_string_equal(notes_of(f, TEACHER), "");
    HEAD_SEES(f, "|  | родитель записан | Бакаев | Магомадов, без доступа к дневнику |");
}

static void an_erased_name_stays_erased_and_its_rows_stay(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_register(f, NEWCOMER, "Новиков"), 0);
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, NEWCOMER, "Стариков"), 0);
    assert_int_equal(access_link(f, BY_THE_SECRETARY, NEWCOMER, ANNA), 0);
    assert_int_equal(access_void(f, BY_THE_SECRETARY, rules_event(f, 1)), 0);
    HEAD_SEES(f, "Новиков → Стариков");
    PERSON_SAYS(f, HEAD, HEAD, NULL,
        "{'texts_blocked': {'person': %d, 'categories': [%d], 'before_index': %" PRIu64
        ", 'reason': 2}}",
        NEWCOMER, ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NAME, f->ledger.last + 1);
    const char *rows = register_of(f, MONDAY, MONDAY);
    assert_int_equal(report_count(rows, "иков"), 0);
    assert_int_equal(report_count(rows, "скрыты"), 3);
    PERSON_LACKS(notes_of(f, GUARDIAN), "иков");
    PERSON_HAS(notes_of(f, GUARDIAN), "LINK_VOIDED Алиева/");
}

static void the_family_is_not_told_of_a_new_name_once_the_former_one_is_hidden(void **state)
{
    struct rules_fixture *f = *state;
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, ANNA, "Орлова"), 0);
    PERSON_SAYS(f, HEAD, HEAD, "41:Тайнова|41:Мария|41:Олеговна|41:2015-03-07",
        "{'person_updated': {'person': %d, 'surname_part': 1, 'given_name_part': 2, "
        "'patronymic_part': 3, 'birth_date_part': 4}}",
        ANNA);
    PERSON_HAS(notes_of(f, ANNA), "PUPIL_RENAMED");
    PERSON_SAYS(f, HEAD, HEAD, NULL,
        "{'texts_blocked': {'person': %d, 'categories': [%d], 'before_index': %" PRIu64
        ", 'reason': 2}}",
        ANNA, ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NAME, f->ledger.last);
    assert_string_equal(notes_of(f, ANNA), "");
    assert_string_equal(notes_of(f, GUARDIAN), "");
    assert_int_equal(report_count(register_of(f, MONDAY, MONDAY), "новое имя у ученика"), 2);
    assert_int_equal(access_rename(f, BY_THE_SECRETARY, ANNA, "Новикова"), 0);
    PERSON_HAS(notes_of(f, GUARDIAN), "PUPIL_RENAMED Новикова");
}

int main(void)
{
#define TEST(name)      cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)
#define PROTECTED(name) cmocka_unit_test_setup_teardown(name, set_up_protected, rules_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(head_and_teacher_notice_a_secretary_who_takes_the_teachers_account),
        PROTECTED(head_and_teacher_notice_a_secretary_who_takes_the_teachers_account),
        TEST(the_rules_stop_a_secretarys_code_for_tomorrows_acting_head),
        TEST(the_head_notices_a_secretary_who_took_the_account_before_the_appointment),
        TEST(head_and_family_notice_swapped_names_even_when_they_are_swapped_back),
        TEST(the_head_notices_a_name_that_a_correction_takes_back),
        TEST(head_and_family_notice_a_secretary_who_was_a_parent_for_a_minute),
        TEST(head_and_father_notice_a_mother_who_is_merged_into_the_secretary),
        TEST(the_head_notices_an_invented_parent_whom_a_merge_has_hidden),
        TEST(the_rules_stop_a_dismissed_teacher),
        PROTECTED(the_rules_stop_a_dismissed_teacher),
        PROTECTED(head_and_mother_notice_a_secretary_who_takes_the_mothers_account),
        PROTECTED(head_and_family_notice_an_invented_parent),
        PROTECTED(the_colleague_notices_a_head_who_takes_her_password_and_card),
        PROTECTED(the_mother_notices_a_head_who_merges_her_or_renames_her_child),
        PROTECTED(the_head_notices_a_disowning_and_the_end_of_the_protection),
        TEST(only_the_head_and_auditors_read_it),
        cmocka_unit_test_setup_teardown(
            the_work_of_september_is_a_few_usual_rows, rules_set_up, rules_tear_down),
        TEST(a_restricted_parent_gets_no_notes_about_the_child),
        TEST(an_erased_name_stays_erased_and_its_rows_stay),
        TEST(the_family_is_not_told_of_a_new_name_once_the_former_one_is_hidden),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
