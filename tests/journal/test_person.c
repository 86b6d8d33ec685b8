/* R28: the export about one person has all that is about him, and nothing about other children or
 * other guardians. test_person_schema.c asks the same of every kind of event. */
#include "proto/short_names.h"
#include "tests/lib/person_fixture.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

/* FATHER is ANNA's second guardian. SISTER is GUARDIAN's other child, where a test adds her. */
enum { FATHER = 32, SISTER = 44, TWIN = 45, OWN_PAGE = 140 };

#define ROLL(list) "'attendance_taken': {'lesson': 1000, 'exceptions': [" list "]}"
#define ANNA_AWAY  "{'pupil': 41, 'code': 1}"
#define BORIS_LATE "{'pupil': 42, 'code': 2, 'late_minutes': 17}"
#define REPLY      "{'message_sent': {'reply_to': %s, 'text_part': 1}}"
#define ASK        "{'data_requested': {'person': %d, 'request_kind': %d, 'text_part': 1}}"
#define ANSWER     "{'request_answered': {'request': %s, 'outcome': %d, 'text_part': 1}}"

static int set_up(void **state)
{
    int status = rules_set_up(state);
    struct rules_fixture *f = *state;
    PERSON_SAYS(f, SECRETARY, SECRETARY, "32:Отцов", STORY_PERSON "," STORY_LINK, FATHER, FATHER,
        ANNA, "false");
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    return status;
}

static int tear_down(void **state)
{
    return rules_tear_down(state);
}

static const char *about(struct rules_fixture *f, uint64_t person, uint64_t guardian)
{
    return person_text(f, (struct person_asked){HEAD, person, guardian, 0});
}

static const char *asked_by(struct rules_fixture *f, uint64_t actor, uint64_t person)
{
    return person_text(f, (struct person_asked){.actor = actor, .person = person});
}

/* ---- a pupil ---- */

static void the_heading_states_what_article_14_asks(void **state)
{
    const char *text = about(*state, ANNA, GUARDIAN);
    PERSON_HAS(text, "about Алиева, for Алиева\n");
    PERSON_HAS(text, "(оператор): СОШ № 1; Зачем: ");
    PERSON_HAS(text, "На каком основании: ");
    PERSON_HAS(text, "У кого есть доступ: ");
    PERSON_HAS(text, "25 лет после");
    PERSON_HAS(text, "PersonRegistered: Фамилия: Алиева (Иванова, секретарь)\n");
    PERSON_HAS(text, "PupilEnrolled: Класс: 5А");
    PERSON_LACKS(text, "Бакаев");
}

static void a_date_of_birth_is_written_like_the_other_dates(void **state)
{
    struct rules_fixture *f = *state;
    PERSON_SAYS(f, SECRETARY, SECRETARY, "44:Алиева|44:Зара|44:2015-05-14",
        "{'person_registered': {'person': %d, 'surname_part': 1, 'given_name_part': 2, "
        "'birth_date_part': 3}}",
        SISTER);
    PERSON_HAS(about(f, SISTER, 0), "Дата рождения: 14.05.2015");
}

static void corrected_and_voided_marks_are_there_and_marked(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event first =
        STORY(f, TEACHER, MONDAY, STORY_MARK "," STORY_MARK, ANNA, LESSON, 3, BORIS, LESSON, 2);
    const struct rules_event of_boris = rules_event(f, 2);
    const struct rules_event second = PERSON_SAYS(f, TEACHER, SUBJECT_TEACHER, "21:Пересчитал",
        "{'entry_corrected': {'ref': %s, 'reason': 4, 'reason_part': 1, 'mark': {'mark_kind': 1, "
        "'number': 4}}}",
        story_ref(first));
    PERSON_SAYS(f, TEACHER, SUBJECT_TEACHER, "21:Не та строка|21:Борис списал",
        "{'entry_voided': {'ref': %s, 'reason': 4, 'reason_part': 1}},"
        "{'entry_voided': {'ref': %s, 'reason': 4, 'reason_part': 2}}",
        story_ref(second), story_ref(of_boris));
    const char *text = about(f, ANNA, 0);
    PERSON_HAS(text, "MarkSet [corrected] Математика: 3; Когда исправлена: 23.11.2026 09:00");
    PERSON_HAS(text, "MarkSet [voided] Математика: 4;");
    PERSON_HAS(text, "Пояснение: Пересчитал");
    PERSON_HAS(text, "EntryVoided Математика: ");
    PERSON_HAS(text, "Пояснение: Не та строка");
    PERSON_LACKS(text, "Борис");
    assert_int_equal(report_count(text, "MarkSet"), 2);
    assert_int_equal(report_count(text, "EntryVoided"), 1);
}

static void a_mark_goes_with_its_lesson(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event lesson = rules_event(f, 1);
    STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 5);
    assert_int_equal(story_void(f, TEACHER, MONDAY, lesson), 0);
    PERSON_HAS(about(f, ANNA, 0), "MarkSet [voided] Математика: 5;");
}

static void a_roll_call_gives_only_this_pupils_part(void **state)
{
    struct rules_fixture *f = *state;
    struct rules_event roll = STORY(f, TEACHER, MONDAY, "{" ROLL(ANNA_AWAY "," BORIS_LATE) "}");
    roll = PERSON_SAYS(f, TEACHER, SUBJECT_TEACHER, "21:Борис был у врача",
        "{'replaces': %s, 'correction_reason': 4, 'correction_reason_part': 1, " ROLL(
            ANNA_AWAY) "}",
        story_ref(roll));
    PERSON_SAYS(f, CLASS_TEACHER, CLASS_TEACHER, "41:Справка № 7",
        "{'absence_excused': {'pupil': 41, 'from_day': %d, 'to_day': %d, 'absence_reason': 2, "
        "'document_part': 1}}",
        MONDAY, MONDAY);
    const char *text = about(f, ANNA, 0);
    PERSON_HAS(text, "AttendanceTaken Математика: не был на уроке; Причина: болезнь (");
    PERSON_HAS(text, "Документ: Справка № 7");
    PERSON_LACKS(text, "опоздание");
    PERSON_LACKS(text, "Борис");
    assert_int_equal(report_count(text, "AttendanceTaken"), 1);

    STORY(f, TEACHER, MONDAY,
        "{'entry_corrected': {'ref': %s, 'reason': 3, 'attendance': {'pupil': 41}}}",
        story_ref(roll));
    text = about(f, ANNA, 0);
    PERSON_HAS(text, "AttendanceTaken [corrected] Математика: не был на уроке");
    PERSON_HAS(text, "AttendanceTaken Математика: был на уроке; Причина исправления: пришёл позже");
    text = about(f, BORIS, 0);
    PERSON_HAS(text, "AttendanceTaken [corrected] Математика: опоздание; Минут: 17");
    assert_int_equal(report_count(text, "AttendanceTaken"), 2);
    PERSON_LACKS(about(f, VERA, 0), "AttendanceTaken");
}

static void homework_is_there_if_it_names_the_pupil(void **state)
{
    struct rules_fixture *f = *state;
#define HOMEWORK "{'homework_set': {'lesson': 1000, 'due_day': 20261125, "
    PERSON_SAYS(f, TEACHER, SUBJECT_TEACHER, "41:Повторить дроби|21:Доклад вдвоём|42:Борису легче",
        HOMEWORK "'pupils': [41], 'text_part': 1, 'attachments': [{'name': 'дроби.pdf', 'size': 9, "
                 "'sha256': 'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA='}]}}," HOMEWORK
                 "'pupils': [41, 42], 'text_part': 2}}," HOMEWORK
                 "'pupils': [41, 42], 'text_part': 3}}," HOMEWORK "'text': 'Всем номер 5'}}");
    const char *text = about(f, ANNA, 0);
    PERSON_HAS(text, "Файл: дроби.pdf; Повторить дроби");
    PERSON_HAS(text, "Доклад вдвоём");
    PERSON_HAS(text, "может касаться другого человека");
    PERSON_LACKS(text, "Борис");
    PERSON_LACKS(text, "Бакаев");
    PERSON_LACKS(text, "Всем");
    PERSON_LACKS(about(f, VERA, 0), "HomeworkSet");
    STORY(f, HEAD, MONDAY, "{'texts_blocked': {'person': 41, 'categories': [3], 'reason': 3}}");
    PERSON_LACKS(about(f, ANNA, 0), "дроби");
}

static void all_on_a_page_of_his_own_is_about_the_pupil(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY,
        "{'individual_plan_set': {'pupil': 43, 'subject': 121, 'from_day': %d}},"
        "{'page_opened': {'page': %d, 'pupil': 43, 'subject': 121, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 22, 'page': %d, 'from_day': %d}}",
        MONDAY, OWN_PAGE, OWN_PAGE, MONDAY);
    STORY(f, OTHER_TEACHER, MONDAY,
        "{'lesson_held': {'lesson': 1001, 'page': %d, 'slot': 2, 'topic': 'Египет'}},"
        "{'homework_set': {'lesson': 1001, 'due_day': 20261125, 'text': 'Параграф 3'}}",
        OWN_PAGE);
    PERSON_HAS(about(f, VERA, 0), "Тема: Египет");
    PERSON_HAS(about(f, VERA, 0), "HomeworkSet История: Срок: 25.11.2026; Параграф 3");
    PERSON_LACKS(about(f, ANNA, 0), "Параграф");
    PERSON_HAS(about(f, OTHER_TEACHER, 0), "индивидуальные занятия");
    PERSON_LACKS(about(f, OTHER_TEACHER, 0), "Висаитова");
}

static void the_reason_for_correcting_an_inspection_of_several_pages_is_withheld(void **state)
{
#define INSPECTION                                                                          \
    "'inspection_recorded': {'pages': [130, %d], 'remarks': [{'remark': 1201, 'page': %d, " \
    "'due_day': 20261125, 'text_part': 1}]}"
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY,
        "{'page_opened': {'page': %d, 'pupil': 43, 'subject': 121, 'year': 100}}", OWN_PAGE);
    const struct rules_event first =
        PERSON_SAYS(f, DEPUTY, DEPUTY, "22:Нет темы", "{" INSPECTION "}", OWN_PAGE, OWN_PAGE);
    PERSON_SAYS(f, DEPUTY, DEPUTY, "22:Нет задания|12:Спутала с Бакаевым",
        "{'replaces': %s, 'correction_reason': 1, 'correction_reason_part': 2, " INSPECTION "}",
        story_ref(first), OWN_PAGE, OWN_PAGE);
    PERSON_HAS(about(f, VERA, 0), "Нет задания");
    PERSON_LACKS(about(f, VERA, 0), "Бакаев");
}

static void a_refused_entry_is_there_as_far_as_it_is_about_him(void **state)
{
    struct rules_fixture *f = *state;
    const struct person_entry stranger = {
        OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY, "41:Шумела|42:Дрался"};
    assert_int_not_equal(person_try(f, stranger,
                             "{'comment_added': {'pupil': 41, 'lesson': 1000, 'text_part': 1}},"
                             "{'comment_added': {'pupil': 42, 'lesson': 1000, 'text_part': 2}}"),
        0);
    const char *text = about(f, ANNA, 0);
    PERSON_HAS(text,
        "CommentAdded [refused] Математика: Шумела; Почему не принята: страница журнала не ваша "
        "(учитель)\n");
    PERSON_LACKS(text, "Дрался");
}

static void a_merged_pupil_has_the_records_of_both_ids(void **state)
{
    struct rules_fixture *f = *state;
    PERSON_SAYS(f, SECRETARY, SECRETARY, "45:Алиева-Двойник", STORY_PERSON, TWIN);
    STORY(f, SECRETARY, SET_UP_DAY, STORY_ENROL, TWIN, CLASS);
    const struct rules_event mark = STORY(f, TEACHER, MONDAY, STORY_MARK, TWIN, LESSON, 2);
    const struct rules_event merged = STORY(f, SECRETARY, MONDAY, STORY_MERGE, ANNA, TWIN);
    STORY(f, TEACHER, MONDAY,
        "{'replaces': %s, 'correction_reason': 1, 'mark_set': {'pupil': 41, 'lesson': 1000, "
        "'mark': {'mark_kind': 1, 'number': 3}}}",
        story_ref(mark));
    for (uint64_t id = ANNA; id <= TWIN; id += TWIN - ANNA) {
        PERSON_HAS(about(f, id, 0), "Алиева-Двойник");
        assert_int_equal(report_count(about(f, id, 0), "MarkSet"), 2);
    }
    /* They were two children after all. The correction names ANNA, but belongs to TWIN. */
    assert_int_equal(story_void(f, HEAD, MONDAY, merged), 0);
    PERSON_LACKS(about(f, ANNA, 0), "Двойник");
    PERSON_LACKS(about(f, ANNA, 0), "MarkSet");
    PERSON_HAS(about(f, ANNA, 0), "PersonsMerged [voided]");
    PERSON_HAS(about(f, TWIN, 0), "MarkSet Математика: 3;");
}

/* ---- guardians ---- */

static void record_both_guardians(struct rules_fixture *f)
{
    const struct rules_event letter = PERSON_SAYS(f, CLASS_TEACHER, CLASS_TEACHER,
        "41:Анна молодец", "{'message_sent': {'pupils': [41], 'text_part': 1}}");
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:Спасибо от мамы", REPLY, story_ref(letter));
    const struct rules_event reply =
        PERSON_SAYS(f, FATHER, GUARDIAN, "41:Ответ отца", REPLY, story_ref(letter));
    PERSON_SAYS(f, CLASS_TEACHER, CLASS_TEACHER, "41:Лично отцу", REPLY, story_ref(reply));
    PERSON_SAYS(f, CLASS_TEACHER, CLASS_TEACHER, "41:Ещё отцу",
        "{'message_sent': {'guardians': [32], 'text_part': 1}}");
    PERSON_SAYS(f, FATHER, GUARDIAN, "32:father@example.org",
        "{'subscription_set': {'channel': 1, 'topics': [1], 'address_part': 1, 'code': '424242', "
        "'digest_topics': [5], 'digest_hour': 18}}");
    PERSON_SAYS(f, FATHER, GUARDIAN, "41:Жар, со слов отца",
        "{'absence_reported': {'pupil': 41, 'from_day': 20261123, 'to_day': 20261123, "
        "'absence_reason': 2, 'text_part': 1}}");
    STORY(f, FATHER, MONDAY, "{'diary_acknowledged': {'pupil': 41}}");
    STORY(f, FATHER, MONDAY, "{'calendar_address_set': {'pupil': 41}}");
    const struct rules_event asked =
        PERSON_SAYS(f, FATHER, GUARDIAN, "41:Просьба отца", ASK, ANNA, 1);
    PERSON_SAYS(f, HEAD, HEAD, "41:Отказ отцу", ANSWER, story_ref(asked), 2);
    PERSON_SAYS(f, HEAD, HEAD, "41:Бумага отца",
        "{'data_requested': {'person': 41, 'request_kind': 2, 'text_part': 1, 'requester': 32}}");
}

static void nothing_of_another_guardian_is_there(void **state)
{
    struct rules_fixture *f = *state;
    record_both_guardians(f);
    const struct rules_event limit = STORY(f, SECRETARY, MONDAY, STORY_LINK, FATHER, ANNA, "true");
    PERSON_SAYS(f, SECRETARY, SECRETARY, "41:Суд отца оправдал",
        "{'entry_voided': {'ref': %s, 'reason': 4, 'reason_part': 1}}", story_ref(limit));
    /* The head records the letter of a restricted guardian without a requester. */
    const struct rules_event printout = PERSON_SAYS(f, HEAD, HEAD, "41:Письмо отца", ASK, ANNA, 1);
    PERSON_SAYS(f, HEAD, HEAD, "41:Нет, отцу нельзя", ANSWER, story_ref(printout), 2);
    for (uint64_t guardian = 0; guardian <= GUARDIAN; guardian += GUARDIAN) {
        static const char *const traces[] = {"Отцов", "отца", "отцу", "father@", "закрыт",
            "DiaryAcknowledged", "CalendarAddressSet", "Request", "EntryVoided"};
        const char *text = about(f, ANNA, guardian);
        for (size_t i = 0; i < sizeof traces / sizeof *traces; i++) {
            PERSON_LACKS(text, traces[i]);
        }
        PERSON_HAS(text, "Анна молодец");
        assert_int_equal(report_count(text, "Спасибо от мамы"), guardian != 0);
        assert_int_equal(report_count(text, "GuardianLinked"), guardian != 0);
    }
    const char *text = about(f, ANNA, FATHER);
    PERSON_HAS(text, "Ответ отца");
    PERSON_HAS(text, "Жар, со слов отца");
    PERSON_HAS(text, "Лично отцу");
    PERSON_HAS(text, "Ещё отцу");
    PERSON_HAS(text, "Отказ отцу");
    PERSON_HAS(text, "DiaryAcknowledged:  (Отцов, родитель)");
    PERSON_LACKS(text, "от мамы");
}

static void what_is_a_guardians_own_is_not_in_the_childs_export(void **state)
{
    struct rules_fixture *f = *state;
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:Просьба о дочери", ASK, ANNA, 1);
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:Просьба о себе", ASK, GUARDIAN, 1);
    PERSON_SAYS(f, HEAD, HEAD, "31:Вам ответили|11:Зайдите в школу",
        "{'message_sent': {'guardians': [31], 'text_part': 1}},"
        "{'message_sent': {'guardians': [31], 'text_part': 2}}");
    const char *text = about(f, ANNA, 0);
    PERSON_LACKS(text, "DataRequested");
    PERSON_LACKS(text, "MessageSent");
    text = about(f, ANNA, GUARDIAN);
    PERSON_HAS(text, "Просьба о дочери");
    PERSON_HAS(text, "Зайдите в школу");
    PERSON_LACKS(text, "Просьба о себе");
    PERSON_LACKS(text, "Вам ответили");
    PERSON_HAS(about(f, GUARDIAN, 0), "Вам ответили");
}

static void a_guardian_who_teaches_the_child_is_not_named(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_LINK, TEACHER, ANNA, "false");
    STORY(f, TEACHER, MONDAY, STORY_MARK, ANNA, LESSON, 5);
    PERSON_HAS(about(f, ANNA, GUARDIAN), "MarkSet Математика: 5 (учитель)");
    PERSON_LACKS(about(f, ANNA, GUARDIAN), "Магомадов");
    PERSON_HAS(about(f, ANNA, TEACHER), "MarkSet Математика: 5 (Магомадов, учитель)");
}

/* A refused entry may hold any event. This one's `reason` is a text, and that of others a number.
 */
static void a_refused_event_of_the_cluster_does_no_harm(void **state)
{
    struct rules_fixture *f = *state;
    const struct person_entry entry = {
        GUARDIAN, ZHURNAL__V1__ROLE__ROLE_GUARDIAN, MONDAY, "31:Текст"};
    assert_int_not_equal(person_try(f, entry, "{'clock_reset': {'time_ms': 5, 'reason': 'x'}}"), 0);
    PERSON_HAS(about(f, GUARDIAN, 0), "ClockReset");
}

static void a_guardians_own_export_has_his_contacts_and_no_secret(void **state)
{
    struct rules_fixture *f = *state;
    record_both_guardians(f);
    PERSON_SAYS(f, FATHER, GUARDIAN, "32:token-of-the-app",
        "{'subscription_set': {'channel': 3, 'topics': [1], 'address_part': 1, 'code': '424242'}}");
    PERSON_SAYS(f, FATHER, GUARDIAN, "32:sealed-hash",
        "{'credential_set': {'person': 32, 'secret_part': 1, "
        "'login_hmac': 'AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='}}");
    const char *text = about(f, FATHER, 0);
    PERSON_HAS(text, "Способ: электронная почта; О чём: отметки; Адрес: father@example.org");
    PERSON_HAS(text, "В сводке за день: отмена и перенос уроков; Час сводки: 18");
    PERSON_HAS(text, "GuardianLinked: Ученик: Алиева; родитель");
    PERSON_HAS(text, "CredentialSet");
    PERSON_HAS(text, "Ещё отцу");
    PERSON_HAS(text, "DataRequested");
    PERSON_LACKS(text, "sealed-hash");
    PERSON_LACKS(text, "token-of");
    PERSON_LACKS(text, "424242");
    PERSON_LACKS(text, "от мамы");
    PERSON_LACKS(text, "Анна молодец");
    STORY(f, SECRETARY, MONDAY, STORY_LINK, FATHER, ANNA, "true");
    PERSON_LACKS(about(f, FATHER, 0), "Алиева");
}

static void messages_to_many_come_without_the_others(void **state)
{
    struct rules_fixture *f = *state;
    PERSON_SAYS(f, HEAD, HEAD, "11:Собрание|11:Карантин у соседей|11:Олимпиада|42:Про Бориса",
        "{'message_sent': {'class_id': 110, 'text_part': 1}},"
        "{'message_sent': {'class_id': 111, 'text_part': 2}},"
        "{'message_sent': {'pupils': [41, 42], 'text_part': 3}},"
        "{'message_sent': {'pupils': [42], 'text_part': 4}}");
    const char *text = about(f, ANNA, GUARDIAN);
    PERSON_HAS(text, "MessageSent: Всем родителям класса: 5А; Собрание");
    PERSON_HAS(text, "MessageSent: Олимпиада (Дадаева, директор)");
    assert_int_equal(report_count(text, "MessageSent"), 2);
}

static void a_letter_that_may_be_about_a_sibling_is_left_out(void **state)
{
    struct rules_fixture *f = *state;
#define LETTER "{'message_sent': {'staff': [%d], 'text_part': 1}}"
    PERSON_SAYS(f, SECRETARY, SECRETARY, "44:Сестрина", STORY_PERSON "," STORY_LINK, SISTER,
        GUARDIAN, SISTER, "false");
    STORY(f, SECRETARY, SET_UP_DAY, STORY_ENROL, SISTER, OTHER_CLASS);
    STORY(f, DEPUTY, MONDAY,
        "{'class_teacher_assigned': {'teacher': 22, 'class_id': 111, 'from_day': %d}}", MONDAY);
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:Старшая заболела", LETTER, CLASS_TEACHER);
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:Кто-то из двух", LETTER, OTHER_TEACHER);
    const char *text = about(f, ANNA, GUARDIAN);
    PERSON_HAS(text, "Старшая заболела; Кому: Попова");
    PERSON_LACKS(text, "из двух");
    PERSON_LACKS(text, "Сестрина");
    PERSON_LACKS(about(f, SISTER, GUARDIAN), "Старшая");
    PERSON_HAS(about(f, GUARDIAN, 0), "Кто-то из двух");
}

/* ---- the staff ---- */

static void a_teachers_export_counts_what_he_recorded_about_pupils(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event mark =
        STORY(f, TEACHER, MONDAY, STORY_MARK "," STORY_MARK, ANNA, LESSON, 3, BORIS, LESSON, 2);
    PERSON_SAYS(f, TEACHER, SUBJECT_TEACHER, "21:Анна списала|21:Анна шумит|21:Нужен мел",
        "{'entry_voided': {'ref': %s, 'reason': 4, 'reason_part': 1}},"
        "{'message_sent': {'pupils': [41], 'text_part': 2}},"
        "{'message_sent': {'staff': [12], 'text_part': 3}}",
        story_ref(mark));
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "31:Анна заболела", LETTER, TEACHER);
    PERSON_SAYS(f, DEPUTY, DEPUTY, "21:Нет тем|22:Замечание историку",
        "{'inspection_recorded': {'pages': [130, 131], 'remarks': ["
        "{'remark': 1, 'page': 130, 'due_day': 20261130, 'text_part': 1},"
        "{'remark': 2, 'page': 131, 'due_day': 20261130, 'text_part': 2}]}}");
    const char *text = about(f, TEACHER, 0);
    PERSON_HAS(text, "TeachingAssigned Математика: Учитель: Магомадов; Класс или группа: 5А");
    PERSON_HAS(text, ": Урок: 1; Отметка: 2; Отмена записи: 1; Сообщение: 1 (");
    PERSON_HAS(text, "Нужен мел; Кому: Юсупова");
    PERSON_HAS(text, "Нет тем");
    PERSON_LACKS(text, "историку");
    PERSON_LACKS(text, "Анна");
    PERSON_LACKS(text, "Алиева");
}

/* ---- blocks ---- */

static void a_blocked_text_is_shown_as_such(void **state)
{
    struct rules_fixture *f = *state;
    PERSON_SAYS(f, TEACHER, SUBJECT_TEACHER, "41:Шумела",
        "{'comment_added': {'pupil': 41, 'lesson': 1000, 'text_part': 1}}");
    const struct rules_event block =
        STORY(f, HEAD, MONDAY, "{'texts_blocked': {'person': 41, 'categories': [3], 'reason': 3}}");
    PERSON_HAS(about(f, ANNA, 0), "CommentAdded Математика: Текст скрыт");
    PERSON_HAS(about(f, ANNA, 0), "TextsBlocked: Какие тексты: замечания");
    rules_wait_until(f, MONDAY + 4, AT(9, 0));
    STORY(f, HEAD, MONDAY + 4, "{'texts_erased': {'blocked': %s, 'act_number': '3-У'}}",
        story_ref(block));
    PERSON_HAS(about(f, ANNA, 0), "CommentAdded Математика: Текст удалён");
    PERSON_HAS(about(f, ANNA, 0), "TextsErased: Акт: 3-У");
    PERSON_LACKS(about(f, ANNA, 0), "Шумела");
    PERSON_LACKS(about(f, BORIS, 0), "Texts");
}

static void the_text_of_an_illness_is_there_for_its_author_until_it_is_erased(void **state)
{
    struct rules_fixture *f = *state;
    PERSON_SAYS(f, GUARDIAN, GUARDIAN, "41:Высокий жар",
        "{'absence_reported': {'pupil': 41, 'from_day': 20261123, 'to_day': 20261125, "
        "'absence_reason': 2, 'text_part': 1}}");
    PERSON_HAS(about(f, ANNA, GUARDIAN), "Высокий жар");
    const struct rules_event block =
        STORY(f, HEAD, MONDAY, "{'texts_blocked': {'person': 41, 'categories': [3], 'reason': 3}}");
    rules_wait_until(f, MONDAY + 4, AT(9, 0));
    STORY(f, HEAD, MONDAY + 4, "{'texts_erased': {'blocked': %s, 'act_number': '3-У'}}",
        story_ref(block));
    PERSON_HAS(about(f, ANNA, GUARDIAN), "AbsenceReported");
    PERSON_HAS(about(f, ANNA, GUARDIAN), "Текст удалён");
    PERSON_LACKS(about(f, ANNA, GUARDIAN), "Высокий жар");
}

/* ---- who gets it ---- */

static void only_the_head_gets_it_without_a_request(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t others[] = {DEPUTY, SECRETARY, CLASS_TEACHER, TEACHER, GUARDIAN, ANNA, 999};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        assert_string_equal(asked_by(f, others[i], ANNA), status_text(STATUS_DENIED));
        assert_string_equal(asked_by(f, others[i], 998), status_text(STATUS_DENIED));
    }
    PERSON_HAS(asked_by(f, 0, ANNA), "about Алиева, for \n");
    assert_string_equal(about(f, 998, 0), status_text(STATUS_NOT_FOUND));
    assert_string_equal(about(f, BORIS, GUARDIAN), status_text(STATUS_PRECONDITION));
}

static void a_guardian_gets_it_after_a_granted_request_until_he_is_restricted(void **state)
{
    struct rules_fixture *f = *state;
    const char *denied = status_text(STATUS_DENIED);
    struct rules_event asked = STORY(f, FATHER, MONDAY, ASK, ANNA, 2);
    STORY(f, HEAD, MONDAY, ANSWER, story_ref(asked), 1);
    assert_string_equal(asked_by(f, FATHER, ANNA), denied); /* That was a request to erase. */
    asked = STORY(f, FATHER, MONDAY, ASK, ANNA, 1);
    assert_string_equal(asked_by(f, FATHER, ANNA), denied);
    const struct rules_event refusal = STORY(f, HEAD, MONDAY, ANSWER, story_ref(asked), 2);
    assert_string_equal(asked_by(f, FATHER, ANNA), denied);
    assert_int_equal(story_void(f, HEAD, MONDAY, refusal), 0);
    STORY(f, HEAD, MONDAY, ANSWER, story_ref(asked), 1);
    PERSON_HAS(asked_by(f, FATHER, ANNA), "about Алиева, for Отцов\n");

    assert_string_equal(asked_by(f, GUARDIAN, ANNA), denied);
    assert_string_equal(asked_by(f, FATHER, BORIS), denied);
    assert_string_equal(asked_by(f, FATHER, GUARDIAN), denied);
    assert_string_equal(person_text(f, (struct person_asked){FATHER, ANNA, GUARDIAN, 0}), denied);

    STORY(f, SECRETARY, MONDAY, "{'pupil_left': {'pupil': 41, 'class_id': 110}}");
    rules_wait_until(f, WEDNESDAY, AT(9, 0));
    PERSON_HAS(asked_by(f, FATHER, ANNA), "PupilLeft");
    STORY(f, SECRETARY, TUESDAY, STORY_LINK, FATHER, ANNA, "true");
    assert_string_equal(asked_by(f, FATHER, ANNA), denied);
    assert_string_equal(about(f, ANNA, FATHER), status_text(STATUS_PRECONDITION));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(the_heading_states_what_article_14_asks),
        TEST_WITH_FIXTURE(a_date_of_birth_is_written_like_the_other_dates),
        TEST_WITH_FIXTURE(corrected_and_voided_marks_are_there_and_marked),
        TEST_WITH_FIXTURE(a_mark_goes_with_its_lesson),
        TEST_WITH_FIXTURE(a_roll_call_gives_only_this_pupils_part),
        TEST_WITH_FIXTURE(homework_is_there_if_it_names_the_pupil),
        TEST_WITH_FIXTURE(all_on_a_page_of_his_own_is_about_the_pupil),
        TEST_WITH_FIXTURE(the_reason_for_correcting_an_inspection_of_several_pages_is_withheld),
        TEST_WITH_FIXTURE(a_refused_entry_is_there_as_far_as_it_is_about_him),
        TEST_WITH_FIXTURE(a_merged_pupil_has_the_records_of_both_ids),
        TEST_WITH_FIXTURE(nothing_of_another_guardian_is_there),
        TEST_WITH_FIXTURE(what_is_a_guardians_own_is_not_in_the_childs_export),
        TEST_WITH_FIXTURE(a_guardian_who_teaches_the_child_is_not_named),
        TEST_WITH_FIXTURE(a_guardians_own_export_has_his_contacts_and_no_secret),
        TEST_WITH_FIXTURE(a_refused_event_of_the_cluster_does_no_harm),
        TEST_WITH_FIXTURE(messages_to_many_come_without_the_others),
        TEST_WITH_FIXTURE(a_letter_that_may_be_about_a_sibling_is_left_out),
        TEST_WITH_FIXTURE(a_teachers_export_counts_what_he_recorded_about_pupils),
        TEST_WITH_FIXTURE(a_blocked_text_is_shown_as_such),
        TEST_WITH_FIXTURE(the_text_of_an_illness_is_there_for_its_author_until_it_is_erased),
        TEST_WITH_FIXTURE(only_the_head_gets_it_without_a_request),
        TEST_WITH_FIXTURE(a_guardian_gets_it_after_a_granted_request_until_he_is_restricted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
