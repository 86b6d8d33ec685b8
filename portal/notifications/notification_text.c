#include "portal/notifications/notification_text.h"

#include "base/time_units.h"
#include "proto/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

#define TOPIC(name) ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name
#define CODE(name)  ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name

void notification_add(char out[NOTIFICATION_TEXT_SIZE], const char *format, ...)
{
    va_list values;
    size_t used = strlen(out);
    va_start(values, format);
    int size = vsnprintf(out + used, NOTIFICATION_TEXT_SIZE - used, format, values);
    va_end(values);
    if (size < 0 || (size_t)size < NOTIFICATION_TEXT_SIZE - used) {
        return;
    }
    size_t end = NOTIFICATION_TEXT_SIZE - 2; /* Drop the last letter, which may be cut. */
    while (end > used && ((unsigned char)out[end] & 0xC0) == 0x80) {
        end--;
    }
    out[end > used ? end : used] = '\0';
}

void notification_add_as(
    const char *text, enum notification_case letters, char out[NOTIFICATION_TEXT_SIZE])
{
    const uint8_t *at = (const uint8_t *)text;
    int32_t letter = 0, next = 0;
    utf8proc_ssize_t size;
    while (*at != '\0' && (size = utf8proc_iterate(at, -1, &letter)) > 0) {
        uint8_t changed[sizeof letter + 1] = {0};
        at += size;
        if (letters != NOTIFICATION_SMALL) {
            letter = utf8proc_toupper(letter);
        } else if (utf8proc_iterate(at, -1, &next) > 0 && utf8proc_tolower(next) == next) {
            letter = utf8proc_tolower(letter);
        }
        (void)utf8proc_encode_char(letter, changed);
        notification_add(out, "%s", (const char *)changed);
        if (letters != NOTIFICATION_ALL_CAPITALS) {
            break;
        }
    }
    notification_add(out, "%s", (const char *)at);
}

/* Returns how many letters of an SMS this byte of UTF-8 counts for. */
static size_t letters_of_byte(char byte)
{
    enum { FIRST_OF_FOUR = 0xF0 };
    const unsigned char value = (unsigned char)byte;
    return (value & 0xC0) == 0x80 ? 0 : value >= FIRST_OF_FOUR ? 2 : 1;
}

size_t notification_letters(const char *text)
{
    size_t letters = 0;
    for (const char *at = text; *at != '\0'; at++) {
        letters += letters_of_byte(*at);
    }
    return letters;
}

void notification_add_cut(const char *text, size_t room, char out[NOTIFICATION_TEXT_SIZE])
{
    if (notification_letters(text) <= room) {
        notification_add(out, "%s", text);
    } else if (room > 0) {
        int size = 0;
        for (size_t letters = 0; (letters += letters_of_byte(text[size])) < room;) {
            size++;
        }
        notification_add(out, "%.*s…", size, text);
    }
}

const char *notification_with(uint32_t number)
{
    return number == 2 ? "со" : "с";
}

const char *notification_date(uint32_t day, bool is_short, char out[NOTIFICATION_DATE_SIZE])
{
    const unsigned month = day / NOTIFICATION_MONTH % NOTIFICATION_MONTH;
    if (is_short) {
        snprintf(
            out, NOTIFICATION_DATE_SIZE, "%u.%02u", (unsigned)(day % NOTIFICATION_MONTH), month);
    } else {
        snprintf(out, NOTIFICATION_DATE_SIZE, "%u %s", (unsigned)(day % NOTIFICATION_MONTH),
            words_of(WORDS_MONTH_IN_DATE, month)->notification);
    }
    return out;
}

bool notification_is_letter(const Zhurnal__V1__Notice *notification)
{
    return notification->topic == TOPIC(MESSAGE) && !notification->is_comment;
}

const char *notification_lesson(const Zhurnal__V1__Notice *notification)
{
    return notification->topic == TOPIC(SUBSTITUTION) && notification->subject_name[0] == '\0'
        ? "Уроки коллеги"
        : notification->subject_name;
}

void notification_add_mark(
    const char *before, const Zhurnal__V1__Mark *mark, char out[NOTIFICATION_TEXT_SIZE])
{
    if (mark != NULL && mark->number != 0) {
        notification_add(out, "%s%u", before, (unsigned)mark->number);
    } else if (mark != NULL) {
        notification_add(
            out, "%s%s", before, words_of(WORDS_MARK_KIND, mark->mark_kind)->notification);
    }
}

/* «отменена» comes first, because an SMS may lose its end. */
static void add_mark(const Zhurnal__V1__Notice *notification, char out[NOTIFICATION_TEXT_SIZE])
{
    notification_add(out, "%s%sотметка", notification->taken_back ? "отменена " : "",
        notification->for_period ? "итоговая " : "");
    notification_add_mark(
        notification->corrected && !notification->taken_back ? " исправлена: " : " ",
        notification->mark, out);
}

void notification_add_work(
    Zhurnal__V1__WorkKind kind, const char *title, char out[NOTIFICATION_TEXT_SIZE])
{
    const char *name = words_of(WORDS_WORK_KIND, kind)->screen;
    notification_add_as(name[0] != '\0' ? name : "работа", NOTIFICATION_SMALL, out);
    if (title[0] != '\0') {
        notification_add(out, " (%s)", title);
    }
}

/* Adds news of a planned work, such as a test. The Russian verbs fit any grammatical gender. */
static void add_plan(
    const Zhurnal__V1__Notice *notification, bool is_short, char out[NOTIFICATION_TEXT_SIZE])
{
    char day[NOTIFICATION_DATE_SIZE];
    notification_add(out, "%s ", words_of(WORDS_WORK_KIND, notification->work_kind)->report);
    if (notification->taken_back) {
        notification_add(
            out, "%s отменяется", notification_date(notification->due_day, is_short, day));
        return;
    }
    const bool is_moved = notification->corrected && notification->former_due_day != 0;
    if (is_moved) {
        notification_add(
            out, "%s ", notification_date(notification->former_due_day, is_short, day));
    }
    notification_add(out, "%s %s", is_moved ? "переносится на" : "будет",
        notification_date(notification->due_day, is_short, day));
}

static void add_substitution(
    const Zhurnal__V1__Notice *notification, bool is_short, char out[NOTIFICATION_TEXT_SIZE])
{
    char day[NOTIFICATION_DATE_SIZE];
    notification_add(out, "%s",
        notification->taken_back      ? "ваша замена отменена"
            : notification->corrected ? "ваша замена изменена"
                                      : "у вас замена");
    if (notification->last_day > notification->day) {
        notification_add(out, ", по %s", notification_date(notification->last_day, is_short, day));
    }
    if (notification->slot != 0) {
        notification_add(out, ", %u-й урок", (unsigned)notification->slot);
    }
    notification_add(
        out, "%s%s", notification->class_name[0] != '\0' ? ", " : "", notification->class_name);
}

static void add_absence(const Zhurnal__V1__Notice *notification, char out[NOTIFICATION_TEXT_SIZE])
{
    bool is_late = notification->absence == CODE(LATE);
    const char *what =
        words_of(WORDS_ATTENDANCE_CODE, is_late ? CODE(LATE) : CODE(ABSENT))->notification;
    if (notification->taken_back) {
        notification_add(out, "запись отменена (%s)", what);
        return;
    }
    notification_add(out, "%s%s", notification->corrected ? "запись исправлена: " : "", what);
    if (is_late && notification->late_minutes != 0) {
        notification_add(out, ", %u мин.", (unsigned)notification->late_minutes);
    }
    if (notification->reported_by[0] != '\0') {
        notification_add(out, ". Сообщил(а): %s", notification->reported_by);
    }
}

static void add_homework(
    const Zhurnal__V1__Notice *notification, bool is_short, char out[NOTIFICATION_TEXT_SIZE])
{
    char due[NOTIFICATION_DATE_SIZE];
    notification_add(out, "%sзадание", is_short ? "" : "домашнее ");
    if (notification->taken_back) {
        notification_add(out, " отменено");
        return;
    }
    notification_add(out, "%s", notification->corrected ? " исправлено" : "");
    if (notification->due_day != 0) {
        notification_add(out, " на %s", notification_date(notification->due_day, is_short, due));
    }
    if (notification->files != 0) {
        notification_add(out, ", с %s", notification->files == 1 ? "файлом" : "файлами");
    }
}

void notification_add_start(
    const Zhurnal__V1__Notice *notification, char out[NOTIFICATION_TEXT_SIZE])
{
    if (!notification->changes_start) {
        return;
    }
    if (notification->first_slot == 0) {
        notification_add(out, ", уроков нет");
    } else if (notification->first_minute == 0) {
        notification_add(out, ", приходить на %u-й", (unsigned)notification->first_slot);
    } else {
        notification_add(out, ", приходить к %u:%02u",
            (unsigned)notification->first_minute / MINUTES_IN_HOUR,
            (unsigned)notification->first_minute % MINUTES_IN_HOUR);
    }
}

/* The text has no lesson number, because that of a club means nothing to a family. */
static void add_change_of_club(
    const Zhurnal__V1__Notice *notification, bool is_short, char out[NOTIFICATION_TEXT_SIZE])
{
    char day[NOTIFICATION_DATE_SIZE];
    if (notification->taken_back || notification->moved_to_day == 0) {
        notification_add(out, "занятие %s", notification->taken_back ? "всё же будет" : "отменено");
    } else if (notification->moved_to_day == notification->day) {
        notification_add(out, "занятие будет в другое время");
    } else {
        notification_add(
            out, "занятие будет %s", notification_date(notification->moved_to_day, is_short, day));
    }
    notification_add_start(notification, out);
}

static void add_change(
    const Zhurnal__V1__Notice *notification, bool is_short, char out[NOTIFICATION_TEXT_SIZE])
{
    char day[NOTIFICATION_DATE_SIZE];
    notification_add(out, "%u-й урок ", (unsigned)notification->slot);
    if (notification->taken_back) {
        notification_add(out, "всё же будет");
    } else if (notification->moved_to_day == 0) {
        notification_add(out, "отменён");
    } else if (notification->moved_to_day == notification->day) {
        notification_add(out, "будет %u-м", (unsigned)notification->moved_to_slot);
    } else {
        notification_add(out, "будет %s %u-м",
            notification_date(notification->moved_to_day, is_short, day),
            (unsigned)notification->moved_to_slot);
    }
    notification_add_start(notification, out);
}

void notification_add_fact(
    const Zhurnal__V1__Notice *notification, bool is_short, char out[NOTIFICATION_TEXT_SIZE])
{
    if (notification->topic == TOPIC(MARK)) {
        add_mark(notification, out);
    } else if (notification->topic == TOPIC(ABSENCE)) {
        add_absence(notification, out);
    } else if (notification->topic == TOPIC(SUBSTITUTION)) {
        add_substitution(notification, is_short, out);
    } else if (notification->work_kind != 0) {
        add_plan(notification, is_short, out);
    } else if (notification->topic == TOPIC(HOMEWORK)) {
        add_homework(notification, is_short, out);
    } else if (notification->topic == TOPIC(TIMETABLE) && notification->subject_kind != 0) {
        add_change_of_club(notification, is_short, out);
    } else if (notification->topic == TOPIC(TIMETABLE)) {
        add_change(notification, is_short, out);
    } else {
        notification_add(out, "комментарий учителя%s", notification->corrected ? " исправлен" : "");
    }
}

void notification_add_line(
    const Zhurnal__V1__Notice *notification, uint32_t known_day, char out[NOTIFICATION_TEXT_SIZE])
{
    char day[NOTIFICATION_DATE_SIZE];
    notification_add(out, "%s", notification_lesson(notification));
    const bool is_plan = notification->topic == TOPIC(HOMEWORK) && notification->work_kind != 0;
    if (notification->day != known_day && !is_plan) {
        notification_add(out, ", %s", notification_date(notification->day, false, day));
    }
    notification_add(out, ": ");
    notification_add_fact(notification, false, out);
    if (notification->is_comment) {
        notification_add(out, ". Прочитайте его в дневнике.");
    } else if (notification->topic == TOPIC(HOMEWORK) && !notification->taken_back &&
        (!is_plan || notification->homework[0] != '\0')) {
        notification_add(out, ": %s",
            notification->homework[0] != '\0' ? notification->homework : "смотрите в дневнике");
    }
}

static void begin_with_name(
    const Zhurnal__V1__Notice *notification, char out[NOTIFICATION_TEXT_SIZE])
{
    out[0] = '\0';
    if (notification->given_name[0] != '\0') {
        notification_add(out, "%s. ", notification->given_name);
    }
}

const char *notification_text(
    const Zhurnal__V1__Notice *notification, char out[NOTIFICATION_TEXT_SIZE])
{
    if (notification->is_reminder) {
        snprintf(out, NOTIFICATION_TEXT_SIZE, NOTIFICATION_REMINDER);
    } else if (notification->is_new_answer) {
        snprintf(out, NOTIFICATION_TEXT_SIZE, NOTIFICATION_NEW_ANSWER);
    } else if (notification_is_letter(notification)) {
        snprintf(out, NOTIFICATION_TEXT_SIZE, "%s",
            notification->is_for_staff ? "Вам сообщение. Прочитайте его в журнале."
                                       : "Вам сообщение из школы. Прочитайте его в дневнике.");
    } else {
        begin_with_name(notification, out);
        notification_add_line(notification, 0, out);
    }
    return out;
}

const char *notification_subject(
    const Zhurnal__V1__Notice *notification, char out[NOTIFICATION_TEXT_SIZE])
{
    char day[NOTIFICATION_DATE_SIZE];
    if (notification->is_new_answer) {
        snprintf(out, NOTIFICATION_TEXT_SIZE, "Новый ответ вашей семьи");
        return out;
    }
    if (notification_is_letter(notification)) {
        snprintf(out, NOTIFICATION_TEXT_SIZE, "%s %s",
            notification->is_reminder ? "Напоминание" : "Сообщение",
            notification->is_for_staff ? "в журнале" : "из школы");
        return out;
    }
    begin_with_name(notification, out);
    notification_add(out, "%s", notification_lesson(notification));
    if (notification->topic == TOPIC(TIMETABLE) || notification->topic == TOPIC(SUBSTITUTION)) {
        notification_add(out, ", %s", notification_date(notification->day, false, day));
    }
    notification_add(out, ": ");
    notification_add_fact(notification, false, out);
    return out;
}

const char *notification_footer(const char *portal, bool is_for_staff, const char *school,
    const char *link, char out[NOTIFICATION_TEXT_SIZE])
{
    out[0] = '\0';
    if (portal[0] != '\0') {
        notification_add(
            out, "\r\n\r\nОткрыть %s: %s", is_for_staff ? "журнал" : "дневник", portal);
    }
    notification_add(out, "\r\n\r\n-- \r\n%s. Отписаться: %s\r\n",
        school[0] != '\0' ? school : "Электронный дневник школы",
        link[0] != '\0' ? link : "раздел «Уведомления» в меню.");
    return out;
}
