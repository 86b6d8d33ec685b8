#include "portal/notices/notice_text.h"

#include "base/time_units.h"
#include "proto/words/words.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

#define TOPIC(name) ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name
#define CODE(name)  ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name

void notice_add(char out[NOTICE_TEXT_SIZE], const char *format, ...)
{
    va_list values;
    size_t used = strlen(out);
    va_start(values, format);
    int size = vsnprintf(out + used, NOTICE_TEXT_SIZE - used, format, values);
    va_end(values);
    if (size < 0 || (size_t)size < NOTICE_TEXT_SIZE - used) {
        return;
    }
    size_t end = NOTICE_TEXT_SIZE - 2; /* The last letter may be cut, so it goes. */
    while (end > used && ((unsigned char)out[end] & 0xC0) == 0x80) {
        end--;
    }
    out[end > used ? end : used] = '\0';
}

void notice_add_as(const char *text, enum notice_case letters, char out[NOTICE_TEXT_SIZE])
{
    const uint8_t *at = (const uint8_t *)text;
    int32_t letter = 0, next = 0;
    utf8proc_ssize_t size;
    while (*at != '\0' && (size = utf8proc_iterate(at, -1, &letter)) > 0) {
        uint8_t changed[sizeof letter + 1] = {0};
        at += size;
        if (letters != NOTICE_SMALL) {
            letter = utf8proc_toupper(letter);
        } else if (utf8proc_iterate(at, -1, &next) > 0 && utf8proc_tolower(next) == next) {
            letter = utf8proc_tolower(letter);
        }
        (void)utf8proc_encode_char(letter, changed);
        notice_add(out, "%s", (const char *)changed);
        if (letters != NOTICE_ALL_CAPITALS) {
            break;
        }
    }
    notice_add(out, "%s", (const char *)at);
}

/* What this byte of UTF-8 adds to the letters of an SMS. */
static size_t letters_of_byte(char byte)
{
    enum { FIRST_OF_FOUR = 0xF0 };
    const unsigned char value = (unsigned char)byte;
    return (value & 0xC0) == 0x80 ? 0 : value >= FIRST_OF_FOUR ? 2 : 1;
}

size_t notice_letters(const char *text)
{
    size_t letters = 0;
    for (const char *at = text; *at != '\0'; at++) {
        letters += letters_of_byte(*at);
    }
    return letters;
}

void notice_add_cut(const char *text, size_t room, char out[NOTICE_TEXT_SIZE])
{
    if (notice_letters(text) <= room) {
        notice_add(out, "%s", text);
    } else if (room > 0) {
        int size = 0;
        for (size_t letters = 0; (letters += letters_of_byte(text[size])) < room;) {
            size++;
        }
        notice_add(out, "%.*s…", size, text);
    }
}

const char *notice_with(uint32_t number)
{
    return number == 2 ? "со" : "с";
}

const char *notice_date(uint32_t day, bool is_short, char out[NOTICE_DATE_SIZE])
{
    const unsigned month = day / NOTICE_MONTH % NOTICE_MONTH;
    if (is_short) {
        snprintf(out, NOTICE_DATE_SIZE, "%u.%02u", (unsigned)(day % NOTICE_MONTH), month);
    } else {
        snprintf(out, NOTICE_DATE_SIZE, "%u %s", (unsigned)(day % NOTICE_MONTH),
            words_of(WORDS_MONTH_IN_DATE, month)->notice);
    }
    return out;
}

bool notice_is_letter(const Zhurnal__V1__Notice *notice)
{
    return notice->topic == TOPIC(MESSAGE) && !notice->is_comment;
}

const char *notice_lesson(const Zhurnal__V1__Notice *notice)
{
    return notice->topic == TOPIC(SUBSTITUTION) && notice->subject_name[0] == '\0'
        ? "Уроки коллеги"
        : notice->subject_name;
}

void notice_add_mark(const char *before, const Zhurnal__V1__Mark *mark, char out[NOTICE_TEXT_SIZE])
{
    if (mark != NULL && mark->number != 0) {
        notice_add(out, "%s%u", before, (unsigned)mark->number);
    } else if (mark != NULL) {
        notice_add(out, "%s%s", before, words_of(WORDS_MARK_KIND, mark->mark_kind)->notice);
    }
}

/* «отменена» stands first, because an SMS may lose its end. */
static void add_mark(const Zhurnal__V1__Notice *notice, char out[NOTICE_TEXT_SIZE])
{
    notice_add(out, "%s%sотметка", notice->taken_back ? "отменена " : "",
        notice->for_period ? "итоговая " : "");
    notice_add_mark(
        notice->corrected && !notice->taken_back ? " исправлена: " : " ", notice->mark, out);
}

void notice_add_work(Zhurnal__V1__WorkKind kind, const char *title, char out[NOTICE_TEXT_SIZE])
{
    const char *name = words_of(WORDS_WORK_KIND, kind)->screen;
    notice_add_as(name[0] != '\0' ? name : "работа", NOTICE_SMALL, out);
    if (title[0] != '\0') {
        notice_add(out, " (%s)", title);
    }
}

/* These verbs fit a work of any gender. */
static void add_plan(const Zhurnal__V1__Notice *notice, bool is_short, char out[NOTICE_TEXT_SIZE])
{
    char day[NOTICE_DATE_SIZE];
    notice_add(out, "%s ", words_of(WORDS_WORK_KIND, notice->work_kind)->report);
    if (notice->taken_back) {
        notice_add(out, "%s отменяется", notice_date(notice->due_day, is_short, day));
        return;
    }
    const bool is_moved = notice->corrected && notice->former_due_day != 0;
    if (is_moved) {
        notice_add(out, "%s ", notice_date(notice->former_due_day, is_short, day));
    }
    notice_add(out, "%s %s", is_moved ? "переносится на" : "будет",
        notice_date(notice->due_day, is_short, day));
}

static void add_substitution(
    const Zhurnal__V1__Notice *notice, bool is_short, char out[NOTICE_TEXT_SIZE])
{
    char day[NOTICE_DATE_SIZE];
    notice_add(out, "%s",
        notice->taken_back      ? "ваша замена отменена"
            : notice->corrected ? "ваша замена изменена"
                                : "у вас замена");
    if (notice->last_day > notice->day) {
        notice_add(out, ", по %s", notice_date(notice->last_day, is_short, day));
    }
    if (notice->slot != 0) {
        notice_add(out, ", %u-й урок", (unsigned)notice->slot);
    }
    notice_add(out, "%s%s", notice->class_name[0] != '\0' ? ", " : "", notice->class_name);
}

static void add_absence(const Zhurnal__V1__Notice *notice, char out[NOTICE_TEXT_SIZE])
{
    bool is_late = notice->absence == CODE(LATE);
    const char *what = words_of(WORDS_ATTENDANCE_CODE, is_late ? CODE(LATE) : CODE(ABSENT))->notice;
    if (notice->taken_back) {
        notice_add(out, "запись отменена (%s)", what);
        return;
    }
    notice_add(out, "%s%s", notice->corrected ? "запись исправлена: " : "", what);
    if (is_late && notice->late_minutes != 0) {
        notice_add(out, ", %u мин.", (unsigned)notice->late_minutes);
    }
    if (notice->reported_by[0] != '\0') {
        notice_add(out, ". Сообщил(а): %s", notice->reported_by);
    }
}

static void add_homework(
    const Zhurnal__V1__Notice *notice, bool is_short, char out[NOTICE_TEXT_SIZE])
{
    char due[NOTICE_DATE_SIZE];
    notice_add(out, "%sзадание", is_short ? "" : "домашнее ");
    if (notice->taken_back) {
        notice_add(out, " отменено");
        return;
    }
    notice_add(out, "%s", notice->corrected ? " исправлено" : "");
    if (notice->due_day != 0) {
        notice_add(out, " на %s", notice_date(notice->due_day, is_short, due));
    }
    if (notice->files != 0) {
        notice_add(out, ", с %s", notice->files == 1 ? "файлом" : "файлами");
    }
}

void notice_add_start(const Zhurnal__V1__Notice *notice, char out[NOTICE_TEXT_SIZE])
{
    if (!notice->changes_start) {
        return;
    }
    if (notice->first_slot == 0) {
        notice_add(out, ", уроков нет");
    } else if (notice->first_minute == 0) {
        notice_add(out, ", приходить на %u-й", (unsigned)notice->first_slot);
    } else {
        notice_add(out, ", приходить к %u:%02u", (unsigned)notice->first_minute / MINUTES_IN_HOUR,
            (unsigned)notice->first_minute % MINUTES_IN_HOUR);
    }
}

/* The slot of a club says nothing to a family. */
static void add_change_of_club(
    const Zhurnal__V1__Notice *notice, bool is_short, char out[NOTICE_TEXT_SIZE])
{
    char day[NOTICE_DATE_SIZE];
    if (notice->taken_back || notice->moved_to_day == 0) {
        notice_add(out, "занятие %s", notice->taken_back ? "всё же будет" : "отменено");
    } else if (notice->moved_to_day == notice->day) {
        notice_add(out, "занятие будет в другое время");
    } else {
        notice_add(out, "занятие будет %s", notice_date(notice->moved_to_day, is_short, day));
    }
    notice_add_start(notice, out);
}

static void add_change(const Zhurnal__V1__Notice *notice, bool is_short, char out[NOTICE_TEXT_SIZE])
{
    char day[NOTICE_DATE_SIZE];
    notice_add(out, "%u-й урок ", (unsigned)notice->slot);
    if (notice->taken_back) {
        notice_add(out, "всё же будет");
    } else if (notice->moved_to_day == 0) {
        notice_add(out, "отменён");
    } else if (notice->moved_to_day == notice->day) {
        notice_add(out, "будет %u-м", (unsigned)notice->moved_to_slot);
    } else {
        notice_add(out, "будет %s %u-м", notice_date(notice->moved_to_day, is_short, day),
            (unsigned)notice->moved_to_slot);
    }
    notice_add_start(notice, out);
}

void notice_add_fact(const Zhurnal__V1__Notice *notice, bool is_short, char out[NOTICE_TEXT_SIZE])
{
    if (notice->topic == TOPIC(MARK)) {
        add_mark(notice, out);
    } else if (notice->topic == TOPIC(ABSENCE)) {
        add_absence(notice, out);
    } else if (notice->topic == TOPIC(SUBSTITUTION)) {
        add_substitution(notice, is_short, out);
    } else if (notice->work_kind != 0) {
        add_plan(notice, is_short, out);
    } else if (notice->topic == TOPIC(HOMEWORK)) {
        add_homework(notice, is_short, out);
    } else if (notice->topic == TOPIC(TIMETABLE) && notice->subject_kind != 0) {
        add_change_of_club(notice, is_short, out);
    } else if (notice->topic == TOPIC(TIMETABLE)) {
        add_change(notice, is_short, out);
    } else {
        notice_add(out, "комментарий учителя%s", notice->corrected ? " исправлен" : "");
    }
}

void notice_add_line(
    const Zhurnal__V1__Notice *notice, uint32_t known_day, char out[NOTICE_TEXT_SIZE])
{
    char day[NOTICE_DATE_SIZE];
    notice_add(out, "%s", notice_lesson(notice));
    const bool is_plan = notice->topic == TOPIC(HOMEWORK) && notice->work_kind != 0;
    if (notice->day != known_day && !is_plan) {
        notice_add(out, ", %s", notice_date(notice->day, false, day));
    }
    notice_add(out, ": ");
    notice_add_fact(notice, false, out);
    if (notice->is_comment) {
        notice_add(out, ". Прочитайте его в дневнике.");
    } else if (notice->topic == TOPIC(HOMEWORK) && !notice->taken_back &&
        (!is_plan || notice->homework[0] != '\0')) {
        notice_add(
            out, ": %s", notice->homework[0] != '\0' ? notice->homework : "смотрите в дневнике");
    }
}

static void begin_with_name(const Zhurnal__V1__Notice *notice, char out[NOTICE_TEXT_SIZE])
{
    out[0] = '\0';
    if (notice->given_name[0] != '\0') {
        notice_add(out, "%s. ", notice->given_name);
    }
}

const char *notice_text(const Zhurnal__V1__Notice *notice, char out[NOTICE_TEXT_SIZE])
{
    if (notice->is_reminder) {
        snprintf(out, NOTICE_TEXT_SIZE, NOTICE_REMINDER);
    } else if (notice->is_new_answer) {
        snprintf(out, NOTICE_TEXT_SIZE, NOTICE_NEW_ANSWER);
    } else if (notice_is_letter(notice)) {
        snprintf(out, NOTICE_TEXT_SIZE, "%s",
            notice->is_for_staff ? "Вам сообщение. Прочитайте его в журнале."
                                 : "Вам сообщение из школы. Прочитайте его в дневнике.");
    } else {
        begin_with_name(notice, out);
        notice_add_line(notice, 0, out);
    }
    return out;
}

const char *notice_subject(const Zhurnal__V1__Notice *notice, char out[NOTICE_TEXT_SIZE])
{
    char day[NOTICE_DATE_SIZE];
    if (notice->is_new_answer) {
        snprintf(out, NOTICE_TEXT_SIZE, "Новый ответ вашей семьи");
        return out;
    }
    if (notice_is_letter(notice)) {
        snprintf(out, NOTICE_TEXT_SIZE, "%s %s", notice->is_reminder ? "Напоминание" : "Сообщение",
            notice->is_for_staff ? "в журнале" : "из школы");
        return out;
    }
    begin_with_name(notice, out);
    notice_add(out, "%s", notice_lesson(notice));
    if (notice->topic == TOPIC(TIMETABLE) || notice->topic == TOPIC(SUBSTITUTION)) {
        notice_add(out, ", %s", notice_date(notice->day, false, day));
    }
    notice_add(out, ": ");
    notice_add_fact(notice, false, out);
    return out;
}

const char *notice_footer(const char *portal, bool is_for_staff, const char *school,
    const char *link, char out[NOTICE_TEXT_SIZE])
{
    out[0] = '\0';
    if (portal[0] != '\0') {
        notice_add(out, "\r\n\r\nОткрыть %s: %s", is_for_staff ? "журнал" : "дневник", portal);
    }
    notice_add(out, "\r\n\r\n-- \r\n%s. Отписаться: %s\r\n",
        school[0] != '\0' ? school : "Электронный дневник школы",
        link[0] != '\0' ? link : "раздел «Уведомления» в меню.");
    return out;
}
