#include "node/journal/rules/event_table.h"

#include "node/journal/entry/kind.h"
#include "node/journal/rules/rules.h"

#include <assert.h>
#include <stdatomic.h>

enum { KINDS_MAX = 512 };

enum {
    BY_STAFF = BY_OFFICE | BY_SUBJECT_TEACHER | BY_CLASS_TEACHER,
    BY_REGISTRY = BY_OFFICE | BY_SECRETARY, /* Rosters and orders are a part of the set-up. */
    BY_FAMILY = BY_PUPIL | BY_GUARDIAN,
    BY_ALL_WHO_RECORD = BY_STAFF | BY_SUBSTITUTE | BY_SECRETARY,
    ACT = EVENT_IS_ACT,
    KEPT = EVENT_IS_KEPT,
    OFFICE = EVENT_IS_OF_OFFICE,
    CLUSTER = EVENT_IS_OF_CLUSTER,
    LASTING = EVENT_IS_LASTING,
    LESSON = EVENT_IS_OF_LESSON,
};

/* In the order of the catalogue. What the columns mean is said at struct event_row. */
const struct event_row events_table[] = {
    /* School and year */
    {KIND(SCHOOL_REGISTERED), 1, 0, BY_FOUNDER, LIMIT_NONE, ACT | KEPT | CLUSTER,
        rule_school_registered, "", "a school (школа) joins; recorded in school 0",
        "Регистрация школы"},
    {KIND(POLICY_ADOPTED), 2, 0, BY_HEAD, LIMIT_NONE, OFFICE, rule_policy_adopted, "",
        "the school's own time limits (локальный акт), from `day` on; what is 0 is as the "
        "regulation has it",
        "Локальный акт"},
    {KIND(SCHOOL_YEAR_OPENED), 1, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_school_year_opened, "",
        "a school year (учебный год), of 5- or 6-day weeks", "Учебный год"},
    {KIND(PERIOD_DEFINED), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE | KEPT, rule_period_defined,
        "the year", "a quarter, half-year or year (учебный период) for some grades",
        "Учебный период"},
    {KIND(CALENDAR_DAY_SET), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_calendar_day_set, "",
        "a day without lessons (выходной, карантин), or with those of another weekday",
        "День календаря"},
    {KIND(BELL_SCHEDULE_SET), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_bell_schedule_set, "",
        "the times of lessons (расписание звонков), from `day` on", "Расписание звонков"},
    {KIND(CLASS_FORMED), 1, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_class_formed, "the year",
        "a class (класс): «5А», first or second shift (смена)", "Класс"},
    {KIND(CLASS_CLOSED), 1, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_class_closed, "the class",
        "the class ends; `day` is its last", "Закрытие класса"},
    {KIND(SUBJECT_DEFINED), 1, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_subject_defined, "",
        "a subject (предмет) and its scale: 2–5, or зачёт and незачёт", "Предмет"},
    {KIND(GROUP_FORMED), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_group_formed, "the year",
        "a study group (учебная группа), within a class or across classes", "Учебная группа"},
    {KIND(GROUP_JOINED), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_group_joined,
        "the group and the pupil", "a pupil is in the group from `day` on", "Зачисление в группу"},
    {KIND(GROUP_LEFT), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_group_left,
        "the group and the pupil in it", "`day` is the pupil's last in the group",
        "Выход из группы"},
    {KIND(PAGE_OPENED), 1, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_page_opened,
        "the class, group or pupil, the subject and the year",
        "a page (страница журнала): one class, group or pupil in one subject", "Страница журнала"},
    {KIND(TEACHING_ASSIGNED), 1, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_teaching_assigned,
        "the person and the page",
        "who keeps the page (нагрузка); gives the role SUBJECT_TEACHER; to_day 0 is open",
        "Нагрузка"},
    {KIND(TEACHING_ENDED), 1, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_teaching_ended,
        "the assignment", "the last day of it", "Конец нагрузки"},
    {KIND(CLASS_TEACHER_ASSIGNED), 1, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_class_teacher_assigned,
        "the person and the class",
        "the class teacher (классный руководитель); gives the role CLASS_TEACHER",
        "Классное руководство"},
    {KIND(CLASS_TEACHER_ENDED), 1, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_class_teacher_ended,
        "the assignment", "the last day of it", "Конец классного руководства"},
    {KIND(PLAN_SET), 2, 0, BY_SUBJECT_TEACHER, LIMIT_NONE, OFFICE, rule_plan_set, "the page",
        "the page's topics in their order (календарно-тематический план)", "Тематический план"},
    {KIND(TIMETABLE_SET), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_timetable_set, "the page",
        "the page's lessons in the week (расписание), from `day` on", "Расписание уроков"},
    /* People */
    {KIND(PERSON_REGISTERED), 1, 0, BY_REGISTRY, LIMIT_NONE, OFFICE, rule_person_registered, "",
        "a person: pupil, parent or member of the staff", "Личная карточка"},
    {KIND(PERSON_UPDATED), 1, 0, BY_REGISTRY, LIMIT_NONE, OFFICE, rule_person_updated, "the person",
        "new names; parts left at 0 stay as they were", "Изменение личной карточки"},
    {KIND(ROLE_GRANTED), 1, 0, BY_HEAD | BY_FOUNDER, LIMIT_NONE, OFFICE, rule_role_granted, "",
        "a role (роль): HEAD by the founder; DEPUTY, SECRETARY and TECH by the head; all others "
        "follow from events, and granting them changes nothing",
        "Роль"},
    {KIND(ROLE_REVOKED), 1, 0, BY_HEAD | BY_FOUNDER, LIMIT_NONE, OFFICE, rule_role_revoked,
        "the role", "its last day; a role that begins later stays", "Снятие роли"},
    {KIND(ACTING_HEAD_APPOINTED), 2, 0, BY_HEAD | BY_FOUNDER, LIMIT_NONE, OFFICE,
        rule_acting_head_appointed, "", "an acting head (исполняющий обязанности) for some days",
        "Исполнение обязанностей директора"},
    {KIND(PUPIL_ENROLLED), 1, 0, BY_REGISTRY, LIMIT_NONE, OFFICE | LASTING, rule_pupil_enrolled,
        "the person and the class; the pupil is in no other class",
        "enrolled (зачислен) on `day`, by order (приказ); gives the role PUPIL", "Зачисление"},
    {KIND(PUPIL_LEFT), 1, 0, BY_REGISTRY, LIMIT_NONE, OFFICE | LASTING, rule_pupil_left,
        "the pupil in the class",
        "left (выбыл); `day` is the last in the class. A move that was recorded for later has no "
        "effect then",
        "Выбытие"},
    {KIND(PUPIL_MOVED), 2, 0, BY_REGISTRY, LIMIT_NONE, OFFICE | LASTING, rule_pupil_moved,
        "the pupil in the first class, and the second class",
        "moved (переведён) to another class, also to that of the next year; `day` is the first "
        "there. Ends the groups of the former class, but not those across classes",
        "Перевод"},
    {KIND(INDIVIDUAL_PLAN_SET), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_individual_plan_set,
        "the pupil and the subject",
        "an individual plan (индивидуальный учебный план): the pupil has a page of his own in the "
        "subject; to_day 0 is the end of the school year",
        "Индивидуальный план"},
    {KIND(EXEMPTION_SET), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_exemption_set,
        "the pupil and the subject", "exempt (освобождён): no marks are due", "Освобождение"},
    {KIND(GUARDIAN_LINKED), 1, 0, BY_REGISTRY, LIMIT_NONE, OFFICE, rule_guardian_linked,
        "both persons",
        "a parent or trustee (законный представитель); gives the role GUARDIAN; restricted: may "
        "not read",
        "Законный представитель"},
    {KIND(GUARDIAN_UNLINKED), 1, 0, BY_REGISTRY, LIMIT_NONE, OFFICE, rule_guardian_unlinked,
        "the link", "`day` is the first without it", "Снятие законного представителя"},
    /* Lessons */
    {KIND(LESSON_HELD), 1, 0, BY_TEACHER, LIMIT_NEXT_DAY, LESSON, rule_lesson_held,
        "the page, and its teacher of that day",
        "a lesson (урок) was held on `day`, at bell `slot`, with its topic (тема)", "Урок"},
    {KIND(LESSON_CANCELLED), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE | LESSON, rule_lesson_cancelled,
        "the page", "the planned lesson of `day` does not take place", "Отмена урока"},
    {KIND(LESSON_MOVED), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE | LESSON, rule_lesson_moved,
        "the page", "the planned lesson of `day` takes place at another time", "Перенос урока"},
    {KIND(SUBSTITUTION_SET), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE | LESSON, rule_substitution_set,
        "both persons", "a substitution (замена); gives the role SUBSTITUTE for those lessons",
        "Замена"},
    {KIND(STAFF_AWAY), 9, 0, BY_REGISTRY, LIMIT_NONE, OFFICE | LESSON, rule_staff_away,
        "the person", "a teacher is away for some days (отсутствие учителя), and needs substitutes",
        "Отсутствие учителя"},
    {KIND(ATTENDANCE_TAKEN), 1, 0, BY_TEACHER, LIMIT_LESSON_DAY, LESSON, rule_attendance_taken,
        "the lesson", "the roll call (посещаемость): all were there but these: Н absent, ОП late",
        "Посещаемость"},
    {KIND(ABSENCE_EXCUSED), 2, 0, BY_CLASS_TEACHER | BY_SECRETARY, LIMIT_NONE, OFFICE | LESSON,
        rule_absence_excused, "the pupil",
        "the reason of an absence: УП, Б or НП; stands beside the roll call and changes nothing in "
        "it",
        "Причина отсутствия"},
    /* Entries */
    {KIND(HOMEWORK_SET), 1, 0, BY_TEACHER, LIMIT_NEXT_DAY, LESSON, rule_homework_set, "the lesson",
        "homework (домашнее задание) given at a lesson; no pupils: for all", "Домашнее задание"},
    {KIND(WORK_SET), 1, 0, BY_TEACHER, LIMIT_NEXT_DAY, LESSON, rule_work_set, "the lesson",
        "a piece of work (работа): answer, test, dictation, essay …", "Работа"},
    {KIND(WRITTEN_WORK_CHECKED), 2, 0, BY_TEACHER, LIMIT_NONE, LESSON, rule_written_work_checked,
        "the work",
        "checking of a written work ended on finished_day: its marks are judged by that day",
        "Проверка работ"},
    {KIND(MARK_SET), 1, 0, BY_TEACHER, LIMIT_MARK, LESSON, rule_mark_set,
        "the lesson or work, and the pupil on its page",
        "a mark (отметка): a number, зачёт, незачёт, or «.» owed", "Отметка"},
    {KIND(MARKS_BROUGHT), 2, 0, BY_SECRETARY, LIMIT_NONE, OFFICE | LASTING, rule_marks_brought,
        "the pupil, the subject and the period",
        "marks of another school, a hospital or a sanatorium, as its sheet has them",
        "Отметки из другой школы"},
    {KIND(COMMENT_ADDED), 1, 0, BY_TEACHER, LIMIT_NEXT_DAY, LESSON, rule_comment_added,
        "the lesson, and the pupil on its page", "a comment (замечание) on a pupil", "Замечание"},
    {KIND(NOTE_ADDED), 2, 0, BY_TEACHER, LIMIT_NEXT_DAY, LESSON, rule_note_added, "the lesson",
        "a note on the lesson; names nobody", "Заметка к уроку"},
    {KIND(MESSAGE_SENT), 1, 0, BY_STAFF | BY_FAMILY, LIMIT_NONE, ACT | KEPT, rule_message_sent,
        "whom it is for",
        "a message (сообщение) to guardians or staff; guardians write to the class teacher of "
        "their child, and pupils only answer",
        "Сообщение"},
    {KIND(MESSAGE_READ), 2, 0, BY_ALL_WHO_RECORD | BY_FAMILY, LIMIT_NONE, ACT | KEPT,
        rule_message_read, "the message", "its reader has seen it", "Прочтение сообщения"},
    {KIND(DIARY_ACKNOWLEDGED), 2, 0, BY_GUARDIAN, LIMIT_NONE, ACT | KEPT, rule_diary_acknowledged,
        "the pupil", "the parent's signature under the week that `day` is in",
        "Подпись в дневнике"},
    {KIND(ENTRY_CORRECTED), 1, 9, BY_TEACHER, LIMIT_NONE, ACT | KEPT | LESSON, rule_entry_corrected,
        "the event, in force",
        "a correction (исправление) that gives only the new value; judged as the same one by "
        "Event.replaces",
        "Исправление"},
    {KIND(ENTRY_VOIDED), 1, 0, BY_ALL_WHO_RECORD, LIMIT_NONE, ACT | KEPT, rule_entry_voided,
        "the event, in force and no longer referred to",
        "an event is taken back (аннулирование); to undo that, set the fact anew", "Отмена записи"},
    /* Periods and control */
    {KIND(FINAL_MARK_SET), 2, 0, BY_SUBJECT_TEACHER, LIMIT_PERIOD, LASTING, rule_final_mark_set,
        "the page, the period, and the pupil on the page",
        "a final mark (итоговая отметка) of a period; н/а and осв. are possible",
        "Итоговая отметка"},
    {KIND(INSPECTION_RECORDED), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE | KEPT,
        rule_inspection_recorded, "the pages", "an inspection (проверка журнала) with its remarks",
        "Проверка журнала"},
    {KIND(REMARK_ANSWERED), 2, 0, BY_SUBJECT_TEACHER, LIMIT_REMARK, ACT, rule_remark_answered,
        "the remark, open", "the teacher's answer to a remark", "Ответ на замечание"},
    {KIND(REMARK_CLOSED), 2, 0, BY_OFFICE, LIMIT_NONE, ACT | OFFICE, rule_remark_closed,
        "the remark, open", "the remark is settled", "Снятие замечания"},
    {KIND(PAGE_SIGNED_OFF), 2, 0, BY_OFFICE, LIMIT_NONE, ACT | KEPT, rule_page_signed_off,
        "the page and the period",
        "the page is signed off for the period, and locked; a year's by the head",
        "Сдача страницы"},
    {KIND(UNLOCK_GRANTED), 2, 0, BY_OFFICE, LIMIT_NONE, ACT | OFFICE, rule_unlock_granted,
        "the page and the period", "opens what is signed off, for three days at most",
        "Открытие страницы"},
    {KIND(DEADLINE_EXTENDED), 2, 0, BY_OFFICE, LIMIT_NONE, OFFICE, rule_deadline_extended, "",
        "time limits that fall on some days are moved, after an outage or an illness",
        "Продление срока"},
    {KIND(SUMMARY_SHEET_ISSUED), 2, 0, BY_OFFICE, LIMIT_NONE, ACT | KEPT | LASTING,
        rule_summary_sheet_issued, "the class and the period",
        "the summary sheet (сводная ведомость) was issued, with its hash", "Сводная ведомость"},
    {KIND(YEAR_CLOSED), 2, 0, BY_HEAD, LIMIT_NONE, ACT | KEPT, rule_year_closed,
        "the year, all its pages signed off",
        "the year is closed: only the head unlocks from then on", "Закрытие года"},
    {KIND(PRINTOUT_ISSUED), 4, 0, BY_OFFICE | BY_CLASS_TEACHER | BY_SECRETARY, LIMIT_NONE,
        ACT | KEPT, rule_printout_issued, "the page, the pupil or the class",
        "a page, a diary, a class list or a whole class journal was printed (распечатка), with the "
        "hash of its text",
        "Распечатка"},
    /* The cluster */
    {KIND(NODE_ADDED), 1, 0, BY_NODE | BY_FOUNDER | BY_OPERATOR, LIMIT_NONE, ACT | KEPT | CLUSTER,
        NULL, "", "a node and its data directory; school 0", "Узел кластера"},
    {KIND(NODE_REMOVED), 1, 0, BY_FOUNDER | BY_OPERATOR, LIMIT_NONE, ACT | KEPT | CLUSTER, NULL, "",
        "the node is a member no more; school 0", "Удаление узла"},
    {KIND(CLOCK_SKEW_SEEN), 1, 0, BY_NODE | BY_FOUNDER | BY_OPERATOR, LIMIT_NONE,
        ACT | KEPT | CLUSTER, NULL, "", "a node's clock was off; school 0", "Расхождение часов"},
    {KIND(UTC_OFFSET_SET), 1, 0, BY_HEAD | BY_FOUNDER, LIMIT_NONE, ACT | KEPT, rule_utc_offset_set,
        "", "the school's offset from UTC, from a moment on (часовой пояс)", "Часовой пояс"},
    {KIND(FEATURE_LEVEL_RAISED), 1, 0, BY_OPERATOR, LIMIT_NONE, ACT | KEPT | CLUSTER, NULL, "",
        "the next feature level is in force; alone in its entry, school 0", "Уровень журнала"},
    {KIND(CLOCK_RESET), 1, 0, BY_OPERATOR, LIMIT_NONE, ACT | KEPT | CLUSTER, NULL, "",
        "opens the next clock epoch; alone in its entry, school 0", "Перевод часов"},
    /* Accounts */
    {KIND(CREDENTIAL_SET), 3, 0, BY_ALL_WHO_RECORD | BY_TECH | BY_FAMILY, LIMIT_NONE, ACT | KEPT,
        rule_credential_set, "",
        "a person's password or one-time code (учётная запись) for front ends; the newest holds",
        "Пароль или код"},
    /* Notices and printouts */
    {KIND(SUBSCRIPTION_SET), 4, 0, BY_FAMILY, LIMIT_NONE, ACT | KEPT, rule_subscription_set, "",
        "a subscription (подписка) to e-mail, SMS or app: one notice for each fact of its topics",
        "Подписка"},
    {KIND(SUBSCRIPTION_ENDED), 4, 0, BY_FAMILY, LIMIT_NONE, ACT | KEPT, rule_subscription_ended,
        "the subscription", "nothing more is sent there", "Отказ от подписки"},
    {KIND(NOTICE_PROGRESS), 4, 0, BY_SYSTEM, LIMIT_NONE, ACT | KEPT, rule_notice_progress,
        "the NoticeProgress that it goes on from",
        "a front end takes over the notices of some entries, before it sends them",
        "Рассылка уведомлений"},
    {KIND(NOTICE_DELIVERED), 4, 0, BY_SYSTEM, LIMIT_NONE, ACT | KEPT, rule_notice_delivered, "",
        "a provider took a notice (уведомление) over, under an id of its own",
        "Уведомление доставлено"},
    {KIND(NOTICE_FAILED), 4, 0, BY_SYSTEM, LIMIT_NONE, ACT | KEPT, rule_notice_failed, "",
        "a notice could not be handed over, and is not tried again", "Уведомление не доставлено"},
    {KIND(PRINTOUT_REQUESTED), 4, 0, BY_GUARDIAN | BY_SECRETARY, LIMIT_NONE, ACT | KEPT,
        rule_printout_requested, "the pupil",
        "the diary on paper (распечатка), each week or once, as the parent asked",
        "Просьба о распечатке"},
    {KIND(PRINTOUT_ENDED), 4, 0, BY_GUARDIAN | BY_SECRETARY, LIMIT_NONE, ACT | KEPT,
        rule_printout_ended, "the request", "no more of them", "Отказ от распечатки"},
};

const size_t events_count = sizeof events_table / sizeof *events_table;
static_assert(sizeof events_table / sizeof *events_table < UINT8_MAX, "a place has 8 bits");

/* Where each kind was found, from 1; 0: nobody has looked for it. Whichever thread is first, it
 * finds the same. */
static _Atomic uint8_t places[KINDS_MAX];

const struct event_row *event_table_find(uint32_t kind)
{
    size_t place = kind < KINDS_MAX ? atomic_load_explicit(&places[kind], memory_order_relaxed) : 0;
    if (place != 0) {
        return &events_table[place - 1];
    }
    for (size_t i = 1; place == 0 && i <= events_count; i++) {
        place = events_table[i - 1].kind == kind ? i : 0;
    }
    if (place != 0 && kind < KINDS_MAX) {
        atomic_store_explicit(&places[kind], (uint8_t)place, memory_order_relaxed);
    }
    return place != 0 ? &events_table[place - 1] : NULL;
}

bool event_table_known(uint32_t kind, uint32_t level)
{
    const struct event_row *row = event_table_find(kind);
    return row != NULL && row->level <= level && (level > row->gap_until || level == row->level);
}

uint16_t event_table_giving(uint32_t role)
{
    switch (role) {
    case ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER:
        return KIND(TEACHING_ASSIGNED);
    case ZHURNAL__V1__ROLE__ROLE_CLASS_TEACHER:
        return KIND(CLASS_TEACHER_ASSIGNED);
    case ZHURNAL__V1__ROLE__ROLE_SUBSTITUTE:
        return KIND(SUBSTITUTION_SET);
    case ZHURNAL__V1__ROLE__ROLE_PUPIL:
        return KIND(PUPIL_ENROLLED);
    case ZHURNAL__V1__ROLE__ROLE_GUARDIAN:
        return KIND(GUARDIAN_LINKED);
    default:
        return 0;
    }
}

bool event_table_is_idle(const Zhurnal__V1__Event *event)
{
    return event->kind_case == KIND(ROLE_GRANTED) &&
        event_table_giving((uint32_t)event->role_granted->role) != 0;
}

const char *event_table_name(uint32_t kind)
{
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field(&zhurnal__v1__event__descriptor, kind);
    const ProtobufCMessageDescriptor *type = field != NULL ? field->descriptor : NULL;
    return type != NULL ? type->short_name : "unknown";
}
