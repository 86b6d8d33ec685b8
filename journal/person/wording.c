#include "journal/person/wording.h"

#include "proto/short_names.h"
#include "proto/words/words.h"

#include <string.h>

#define COUNT(array)  (sizeof(array) / sizeof *(array))
#define SECTION(name) ZHURNAL__V1__PERSON_SECTION__PERSON_SECTION_##name

/* ---- kinds ---- */

enum { SECTION_KINDS_MAX = 24 };

static const struct {
    Zhurnal__V1__PersonSection section;
    uint16_t kinds[SECTION_KINDS_MAX];
} SECTIONS[] = {
    {SECTION(IDENTITY),
        {KIND(PERSON_REGISTERED), KIND(PERSON_UPDATED), KIND(PERSON_REMOVED), KIND(PERSONS_MERGED),
            KIND(GUARDIAN_LINKED), KIND(GUARDIAN_UNLINKED)}},
    {SECTION(SCHOOLING),
        {KIND(PUPIL_ENROLLED), KIND(PUPIL_MOVED), KIND(PUPIL_LEFT), KIND(GROUP_JOINED),
            KIND(GROUP_LEFT), KIND(INDIVIDUAL_PLAN_SET), KIND(EXEMPTION_SET), KIND(YEAR_DECIDED),
            KIND(PAGE_OPENED)}},
    {SECTION(FINAL_MARKS), {KIND(FINAL_MARK_SET), KIND(MARKS_BROUGHT), KIND(EARLIER_MARKS_COPIED)}},
    {SECTION(MARKS), {KIND(MARK_SET)}},
    {SECTION(ABSENCES), {KIND(ATTENDANCE_TAKEN), KIND(ABSENCE_EXCUSED), KIND(ABSENCE_REPORTED)}},
    {SECTION(LESSONS),
        {KIND(COMMENT_ADDED), KIND(HOMEWORK_SET), KIND(LESSON_HELD), KIND(WORK_PLANNED),
            KIND(NOTE_ADDED), KIND(WORK_SET), KIND(PLAN_SET), KIND(HOMEWORK_HANDED_IN)}},
    {SECTION(MESSAGES),
        {KIND(MESSAGE_SENT), KIND(MESSAGE_READ), KIND(MESSAGE_WITHDRAWN), KIND(REMINDER_SENT),
            KIND(CHOICE_MADE), KIND(DIARY_ACKNOWLEDGED)}},
    {SECTION(WORK),
        {KIND(ROLE_GRANTED), KIND(ROLE_REVOKED), KIND(ACTING_HEAD_APPOINTED),
            KIND(TEACHING_ASSIGNED), KIND(TEACHING_ENDED), KIND(CLASS_TEACHER_ASSIGNED),
            KIND(CLASS_TEACHER_ENDED), KIND(SUBSTITUTION_SET), KIND(STAFF_AWAY),
            KIND(STAFF_DISMISSED), KIND(LESSON_CANCELLED), KIND(LESSON_MOVED),
            KIND(LESSON_ROOM_SET), KIND(INSPECTION_RECORDED), KIND(REMARK_ANSWERED),
            KIND(UNLOCK_GRANTED), KIND(DEADLINE_EXTENDED), KIND(FILE_STORED)}},
    {SECTION(SERVICES),
        {KIND(CREDENTIAL_SET), KIND(SESSION_BEGUN), KIND(SESSION_CONFIRMED), KIND(SESSION_ENDED),
            KIND(ENTRIES_DISOWNED), KIND(SUBSCRIPTION_SET), KIND(SUBSCRIPTION_ENDED),
            KIND(PUSH_ENDED), KIND(NOTICE_DELIVERED), KIND(NOTICE_FAILED), KIND(ADDRESS_RESTED),
            KIND(CALENDAR_ADDRESS_SET), KIND(PRINTOUT_REQUESTED), KIND(PRINTOUT_ENDED),
            KIND(PRINTOUT_ISSUED), KIND(CARD_ISSUED)}},
    {SECTION(REQUESTS),
        {KIND(DATA_REQUESTED), KIND(REQUEST_ANSWERED), KIND(TEXTS_BLOCKED), KIND(TEXTS_ERASED)}},
};

Zhurnal__V1__PersonSection wording_section(uint32_t kind)
{
    for (size_t i = 0; i < COUNT(SECTIONS); i++) {
        for (size_t k = 0; k < SECTION_KINDS_MAX && SECTIONS[i].kinds[k] != 0; k++) {
            if (SECTIONS[i].kinds[k] == kind) {
                return SECTIONS[i].section;
            }
        }
    }
    return SECTION(UNSPECIFIED);
}

/* ---- fields ---- */

#define FIELD(field, how, text)          \
    {                                    \
        field, WORDING_##how, text, NULL \
    }
#define FIELD_OF(type, field, how, text) \
    {                                    \
        field, WORDING_##how, text, type \
    }

static const char SECRET[] = "it would help somebody to sign in, or to take over a subscription";
static const char TECHNICAL[] = "it is a number or a hash that tells a reader nothing";

/* The first row that fits is taken. */
static const struct wording_field FIELDS[] = {
    FIELD_OF("NoticeRef", "person", GUARDIAN, "Кому"),
    FIELD_OF("PersonsMerged", "person", PERSON, ""),
    FIELD("person", PERSON, "Ученик"),
    FIELD("dropped", PERSON, ""),
    FIELD("pupil", PERSON, "Ученик"),
    FIELD("pupils", PERSON, "Ученик"),
    FIELD("guardians", PERSON, "Кому"),
    FIELD("about", PERSON, "О ком"),
    FIELD("guardian", GUARDIAN, "Представитель"),
    FIELD("requester", GUARDIAN, "Заявитель"),
    FIELD("staff", STAFF, "Кому"),
    FIELD("teacher", STAFF, "Учитель"),
    FIELD("absent", STAFF, "Отсутствует"),
    FIELD("substitute", STAFF, "Заменяет"),
    FIELD("uploader", STAFF, "Загрузил(а)"),

    FIELD_OF("MessageSent", "class_id", CLASS, "Всем родителям класса"),
    FIELD("for_pupils", FLAG, "читают и ученики"),
    FIELD("for_class_teacher", FLAG, "читает и классный руководитель"),
    FIELD("class_id", CLASS, "Класс"),
    FIELD("from_class", CLASS, "Из класса"),
    FIELD("to_class", CLASS, "В класс"),
    FIELD("group", GROUP, "Группа"),
    FIELD("subject", SUBJECT, ""),
    FIELD("page", PAGE, "Класс или группа"),
    FIELD("held_page", PAGE, "Урок записан у"),
    FIELD("pages", LEFT_OUT, "they are the pages of all teachers whom the inspection looked at"),
    FIELD("lesson", LESSON, ""),
    FIELD_OF("WorkSet", "work", LEFT_OUT, TECHNICAL),
    FIELD("work", WORK, "Работа"),
    FIELD("period", PERIOD, "Период"),
    FIELD("year", LEFT_OUT, "the event's day tells it"),

    FIELD("surname_part", PART, "Фамилия"),
    FIELD("given_name_part", PART, "Имя"),
    FIELD("patronymic_part", PART, "Отчество"),
    FIELD("birth_date_part", PART, "Дата рождения"),
    FIELD("phone_part", PART, "Телефон"),
    FIELD("document_part", PART, "Документ"),
    FIELD("destination_part", PART, "Куда"),
    FIELD("address_part", PART, "Адрес"),
    FIELD_OF("Choice", "text_part", PART, "Вариант ответа"),
    FIELD("text_part", PART, ""),
    FIELD("homework_part", PART, ""),
    FIELD("topic_part", PART, "Тема"),
    FIELD("title_part", PART, "Название"),
    FIELD("name_part", PART, "Файл"),
    FIELD("reason_part", REASON_PART, "Пояснение"),
    FIELD("correction_reason_part", REASON_PART, "Пояснение"),
    FIELD("secret_part", LEFT_OUT, SECRET),
    FIELD("nonce", LEFT_OUT, TECHNICAL),
    FIELD("login_hmac", LEFT_OUT, SECRET),
    FIELD("session", LEFT_OUT, SECRET),
    FIELD("browser", LEFT_OUT, TECHNICAL),
    FIELD("draws_code", FLAG, "запрошен код с карточки"),
    FIELD_OF("EntriesDisowned", "from_index", NUMBER, "С записи"),
    FIELD_OF("EntriesDisowned", "to_index", NUMBER, "По запись"),
    FIELD_OF("SubscriptionSet", "code", LEFT_OUT, SECRET),

    FIELD("text", STRING, ""),
    FIELD("homework", STRING, ""),
    FIELD("topic", STRING, "Тема"),
    FIELD("title", STRING, "Название"),
    FIELD_OF("Attachment", "name", STRING, "Файл"),
    FIELD("order_number", STRING, "Приказ"),
    FIELD("protocol_number", STRING, "Протокол"),
    FIELD("next_class", STRING, "В класс"),
    FIELD("act_number", STRING, "Акт"),
    FIELD("provider_id", STRING, "Номер у службы доставки"),

    FIELD_OF("LessonMoved", "to_day", DAY, "На день"),
    FIELD_OF("PlanTopic", "day", DAY, "По плану"),
    FIELD("from_day", DAY, "С"),
    FIELD("to_day", DAY, "По"),
    FIELD("last_day", DAY, "Последний день"),
    FIELD("back_day", DAY, "Снова на работе с"),
    FIELD("due_day", DAY, "Срок"),
    FIELD("answer_by_day", DAY, "Ответить до"),
    FIELD("retake_day", DAY, "Пересдача до"),
    FIELD("commission_day", DAY, "Пересдача с комиссией до"),
    FIELD("expires_ms", MOMENT, "Действует до"),

    FIELD_OF("MarkSet", "slot", LEFT_OUT, "it only orders the two marks for one work"),
    FIELD_OF("SessionBegun", "device", STRING, "Устройство"),
    FIELD("device", NUMBER, "Номер устройства"),
    FIELD("slot", NUMBER, "Номер урока"),
    FIELD("to_slot", NUMBER, "На урок номер"),
    FIELD("room", STRING, "Кабинет"),
    FIELD("hours", NUMBER, "Часов"),
    FIELD("two_week_hours", NUMBER, "Уроков за две недели"),
    FIELD("digest_hour", NUMBER, "Час сводки"),
    FIELD("with_day_texts", FLAG, "уведомление называет класс и изменение дня"),
    FIELD("places", NUMBER, "Мест"),
    FIELD("choice", NUMBER, "Номер варианта"),
    FIELD("weight", NUMBER, "Вес"),
    FIELD("late_minutes", NUMBER, "Минут"),
    FIELD_OF("FileStored", "size", NUMBER, "Размер в байтах"),
    FIELD_OF("NoticeFailed", "code", NUMBER, "Код отказа"),
    FIELD_OF("AddressRested", "code", NUMBER, "Код отказа"),
    FIELD("subscription_index", NUMBER, "Номер записи о подписке"),
    FIELD_OF("WorkSet", "marks", NUMBER, "Отметок за работу"),
    FIELD("mean", MEAN, "Средний балл"),
    FIELD("mark", MARK, ""),
    FIELD("marks", MARK, "Текущие отметки"),
    FIELD("final_mark", MARK, "Итоговая отметка"),
    FIELD("period_marks", MARK, "За периоды"),
    FIELD("year_mark", MARK, "За год"),
    FIELD("grade", NUMBER, "Класс"),

    FIELD("restricted", FLAG, "доступ к данным ученика закрыт"),
    FIELD("one_time", FLAG, "одноразовый код"),
    FIELD("again", FLAG, "вернули на доработку"),
    FIELD("of_family", LEFT_OUT, "the uploader tells it"),
    FIELD("weekly", FLAG, "каждую неделю"),
    FIELD("ended", FLAG, "отключён"),

    FIELD("role", ENUM, ""),
    FIELD("guardian_kind", ENUM, ""),
    FIELD("code", ENUM, ""),
    FIELD("absence_reason", ENUM, ""),
    FIELD("work_kind", ENUM, ""),
    FIELD("printout_kind", ENUM, ""),
    FIELD("request_kind", ENUM, ""),
    FIELD("outcome", ENUM, ""),
    FIELD("decision", ENUM, ""),
    FIELD("leaving_reason", ENUM, "Причина"),
    FIELD("channel", ENUM, "Способ"),
    FIELD_OF("PlanSet", "topics", NESTED, ""),
    FIELD("topics", ENUM, "О чём"),
    FIELD("digest_topics", ENUM, "В сводке за день"),
    FIELD("categories", ENUM, "Какие тексты"),
    FIELD("reason", ENUM, "Причина"),
    FIELD("correction_reason", ENUM, "Причина исправления"),

    FIELD("exceptions", NESTED, ""),
    FIELD("attendance", NESTED, ""),
    FIELD("attachments", NESTED, ""),
    FIELD("choices", NESTED, ""),
    FIELD("remarks", NESTED, ""),
    FIELD("notice", NESTED, ""),

    FIELD("ref", REFERENCE, "К записи"),
    FIELD("replaces", REFERENCE, "Вместо записи"),
    FIELD("answers", REFERENCE, "Ответ на сданную работу"),
    FIELD("reply_to", REFERENCE, "Ответ на сообщение"),
    FIELD_OF("RequestAnswered", "request", REFERENCE, "На запрос"),
    FIELD_OF("TextsErased", "blocked", REFERENCE, "По записи"),
    FIELD("request", LEFT_OUT, "it may be the request of another guardian"),
    FIELD("blocked", LEFT_OUT, "the block has an item of its own"),

    FIELD("sha256", LEFT_OUT, TECHNICAL),
    FIELD("size", LEFT_OUT, TECHNICAL),
    FIELD("generation", LEFT_OUT, TECHNICAL),
    FIELD("quota_bytes", LEFT_OUT, TECHNICAL),
    FIELD("entry_id", LEFT_OUT, TECHNICAL),
    FIELD("before_index", LEFT_OUT, TECHNICAL),
    FIELD("due_lesson", LEFT_OUT, TECHNICAL),
    FIELD("plan_number", LEFT_OUT, TECHNICAL),
    FIELD("remark", LEFT_OUT, TECHNICAL),
    FIELD_OF("LessonHeld", "number", LEFT_OUT, TECHNICAL),
    FIELD_OF("PlanTopic", "number", LEFT_OUT, TECHNICAL),
    FIELD_OF("NoticeRef", "index", LEFT_OUT, TECHNICAL),
    FIELD_OF("NoticeRef", "event", LEFT_OUT, TECHNICAL),
};

/* Whether a field of this type can be shown in this form. The name alone does not say that: fields
 * of one name may have different types, and a refused entry can hold any event. */
static bool fits_type(enum wording_form form, ProtobufCType type)
{
    const bool is_message =
        form == WORDING_MARK || form == WORDING_NESTED || form == WORDING_REFERENCE;
    return form == WORDING_LEFT_OUT ||
        (type != PROTOBUF_C_TYPE_BYTES && is_message == (type == PROTOBUF_C_TYPE_MESSAGE) &&
            (form == WORDING_STRING) == (type == PROTOBUF_C_TYPE_STRING) &&
            (form == WORDING_ENUM) == (type == PROTOBUF_C_TYPE_ENUM));
}

const struct wording_field *wording_of_field(
    const ProtobufCMessageDescriptor *type, const ProtobufCFieldDescriptor *field)
{
    for (size_t i = 0; i < COUNT(FIELDS); i++) {
        const struct wording_field *row = &FIELDS[i];
        if (row->name[0] == field->name[0] && strcmp(row->name, field->name) == 0 &&
            (row->message == NULL || strcmp(row->message, type->short_name) == 0) &&
            fits_type(row->form, field->type)) {
            return row;
        }
    }
    return NULL;
}

/* ---- values of enums ---- */

/* The words for enum values that proto/words/words.def does not have. */
static const struct {
    const char *name, *word;
} VALUES[] = {
    {"ROLE_HEAD", "директор"},
    {"ROLE_DEPUTY", "завуч"},
    {"ROLE_SUBJECT_TEACHER", "учитель"},
    {"ROLE_CLASS_TEACHER", "классный руководитель"},
    {"ROLE_SUBSTITUTE", "учитель на замене"},
    {"ROLE_SECRETARY", "секретарь"},
    {"ROLE_TECH", "техник"},
    {"ROLE_PUPIL", "ученик"},
    {"ROLE_GUARDIAN", "родитель"},
    {"ROLE_AUDITOR", "проверяющий"},
    {"ROLE_SYSTEM", "программа"},
    {"GUARDIAN_KIND_PARENT", "родитель"},
    {"GUARDIAN_KIND_TRUSTEE", "опекун или попечитель"},
    {"GUARDIAN_KIND_SELF", "сам совершеннолетний ученик"},
    {"NOTICE_CHANNEL_EMAIL", "электронная почта"},
    {"NOTICE_CHANNEL_SMS", "СМС"},
    {"NOTICE_CHANNEL_APP", "приложение"},
    {"NOTICE_CHANNEL_PUSH", "уведомления на устройстве"},
    {"NOTICE_TOPIC_MARK", "отметки"},
    {"NOTICE_TOPIC_ABSENCE", "пропуски"},
    {"NOTICE_TOPIC_HOMEWORK", "домашние задания"},
    {"NOTICE_TOPIC_MESSAGE", "сообщения"},
    {"NOTICE_TOPIC_SUBSTITUTION", "замены"},
    {"NOTICE_TOPIC_TIMETABLE", "отмена и перенос уроков"},
    {"PRINTOUT_KIND_PAGE", "страница журнала"},
    {"PRINTOUT_KIND_DIARY", "дневник"},
    {"PRINTOUT_KIND_LIST", "список класса"},
    {"PRINTOUT_KIND_JOURNAL", "журнал класса"},
    {"PRINTOUT_KIND_CARD", "табель"},
    {"PRINTOUT_KIND_LEAVER", "справка об отметках"},
    {"PRINTOUT_KIND_COUNCIL", "списки к протоколу педсовета"},
    {"PRINTOUT_KIND_ARCHIVE", "архив года"},
    {"PRINTOUT_KIND_FOUNDER", "лист для учредителя"},
    {"REQUEST_KIND_SEE", "показать данные"},
    {"REQUEST_KIND_ERASE", "удалить данные"},
    {"REQUEST_OUTCOME_DONE", "выполнен"},
    {"REQUEST_OUTCOME_REFUSED", "отказано"},
    {"TEXT_CATEGORY_NAME", "имя и дата рождения"},
    {"TEXT_CATEGORY_CONTACT", "телефон, адреса и пароли"},
    {"TEXT_CATEGORY_NOTE", "замечания, сообщения и пояснения"},
    {"ERASURE_REASON_WITHDRAWN", "согласие отозвано"},
    {"ERASURE_REASON_EXPIRED", "срок хранения истёк"},
    {"ERASURE_REASON_UNLAWFUL", "данные записаны без основания"},
};

const char *wording_of_enum(const ProtobufCEnumDescriptor *type, int value)
{
    const enum words_list list = type == &zhurnal__v1__attendance_code__descriptor
        ? WORDS_ATTENDANCE_CODE
        : type == &zhurnal__v1__absence_reason__descriptor    ? WORDS_ABSENCE_REASON
        : type == &zhurnal__v1__correction_reason__descriptor ? WORDS_CORRECTION_REASON
        : type == &zhurnal__v1__work_kind__descriptor         ? WORDS_WORK_KIND
        : type == &zhurnal__v1__year_decision__descriptor     ? WORDS_YEAR_DECISION
        : type == &zhurnal__v1__leaving_reason__descriptor    ? WORDS_LEAVING_REASON
                                                              : WORDS_LISTS;
    if (list != WORDS_LISTS) {
        return words_of(list, (uint32_t)value)->screen;
    }
    const ProtobufCEnumValue *named = protobuf_c_enum_descriptor_get_value(type, value);
    for (size_t i = 0; named != NULL && i < COUNT(VALUES); i++) {
        if (strcmp(VALUES[i].name, named->name) == 0) {
            return VALUES[i].word;
        }
    }
    return "";
}
