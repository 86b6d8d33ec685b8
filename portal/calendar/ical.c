#include "portal/calendar/ical.h"

#include "base/civil_day.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "proto/feature_levels.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum { LINE_OCTETS = 75, TEXT_SIZE = 160 };

struct ical {
    FILE *out;
    size_t column;     /* The octets of the present line. */
    size_t paragraphs; /* How many paragraphs the current event's DESCRIPTION has so far. */
    bool has_works; /* The diary lists planned works (tests). Otherwise they appear as homework. */
};

/* ---- content lines ---- */

/* A long line is folded before the piece: some programs cannot read a letter that was split. */
static void put_piece(struct ical *ical, const char *piece, size_t size)
{
    if (ical->column + size > LINE_OCTETS) {
        (void)fputs("\r\n ", ical->out);
        ical->column = 1;
    }
    (void)fwrite(piece, 1, size, ical->out);
    ical->column += size;
}

/* `name` is a constant of the program, in ASCII. */
static void begin(struct ical *ical, const char *name)
{
    put_piece(ical, name, strlen(name));
    put_piece(ical, ":", 1);
}

static void end(struct ical *ical)
{
    (void)fputs("\r\n", ical->out);
    ical->column = 0;
}

static size_t letter_size(const char *text, size_t left)
{
    size_t size = 1;
    while (size < left && size < 4 && ((unsigned char)text[size] & 0xc0) == 0x80) {
        size++;
    }
    return size;
}

/* Writes a value of iCalendar's type TEXT, which allows no control character except the tab. */
static void put_text(struct ical *ical, const char *text)
{
    for (size_t size, left = strlen(text); left > 0; text += size, left -= size) {
        const unsigned char first = (unsigned char)*text;
        size = letter_size(text, left);
        if (first == '\\' || first == ';' || first == ',') {
            put_piece(ical, (const char[]){'\\', *text}, 2);
        } else if (first == '\n' || (first == '\r' && text[1] != '\n')) {
            put_piece(ical, "\\n", 2);
        } else if ((first >= ' ' && first != 0x7f) || first == '\t') {
            put_piece(ical, text, size);
        }
    }
}

static void put_line(struct ical *ical, const char *name, const char *text)
{
    begin(ical, name);
    put_text(ical, text);
    end(ical);
}

/* Times are in UTC, so a calendar needs no table of the school's time zone. */
static void put_moment(struct ical *ical, const char *name, int64_t ms)
{
    char text[TIME_TEXT_SIZE];
    put_line(ical, name, time_text(ms, TIME_AS_ISO_BASIC, text));
}

static void put_day(struct ical *ical, const char *name, uint32_t day)
{
    char text[TEXT_SIZE];
    snprintf(text, sizeof text, "%08" PRIu32, day);
    put_line(ical, name, text);
}

/* ---- one lesson ---- */

static void put_paragraph(struct ical *ical, const char *title, const char *text)
{
    if (ical->paragraphs++ == 0) {
        begin(ical, "DESCRIPTION");
    } else {
        put_text(ical, "\n");
    }
    put_text(ical, title);
    put_text(ical, text);
}

static void put_move(struct ical *ical, const char *title, uint32_t day, uint32_t slot)
{
    char date[WORDS_SIZE];
    char text[TEXT_SIZE];
    if (day != 0) {
        snprintf(text, sizeof text, "%s, %" PRIu32 "-й урок.", words_day(day, date), slot);
        put_paragraph(ical, title, text);
    }
}

static void put_homework(
    struct ical *ical, const char *title, const Zhurnal__V1__PageHomework *homework)
{
    if (ical->has_works && homework->is_announcement) {
        return;
    }
    put_paragraph(ical, title, homework->text);
    if (homework->n_attachments > 0) {
        put_paragraph(ical, "", "К заданию есть файлы. Они открываются в дневнике.");
    }
}

static void put_works(struct ical *ical, const Zhurnal__V1__GetDiaryResponse *diary,
    const Zhurnal__V1__DiaryHour *hour)
{
    for (size_t i = 0; ical->has_works && i < diary->n_planned_works; i++) {
        const Zhurnal__V1__PlannedWork *work = diary->planned_works[i];
        if (work->page == hour->page && work->day == hour->day && work->slot == hour->slot) {
            put_paragraph(ical, "По плану: ", words_of(WORDS_WORK_KIND, work->work_kind)->screen);
            put_text(ical, work->title[0] != '\0' ? ". " : "");
            put_text(ical, work->title);
        }
    }
}

static void put_description(struct ical *ical, const Zhurnal__V1__GetDiaryResponse *diary,
    const Zhurnal__V1__DiaryHour *hour)
{
    const bool has_due = hour->due_line != 0 && hour->due_line <= diary->n_lessons;
    const Zhurnal__V1__DiaryLesson *line = has_due ? diary->lessons[hour->due_line - 1] : NULL;
    ical->paragraphs = 0;
    if (hour->subject_kind != 0) {
        put_paragraph(ical, "", words_of(WORDS_SUBJECT_KIND, hour->subject_kind)->printout);
    }
    put_move(ical, "Перенесён на ", hour->moved_to_day, hour->moved_to_slot);
    put_move(ical, "Перенесён с ", hour->moved_from_day, hour->moved_from_slot);
    if (hour->replaced_page != 0) {
        put_paragraph(ical, "Вместо урока: ", hour->replaced_subject_name);
    }
    put_works(ical, diary, hour);
    for (size_t i = 0; i < hour->n_carried; i++) {
        put_homework(ical, "С урока, которого не было: ", hour->carried[i]);
    }
    for (size_t i = 0; line != NULL && i < line->n_due; i++) {
        put_homework(ical, "", line->due[i]);
    }
    if (ical->paragraphs > 0) {
        end(ical);
    }
}

static bool is_remote(const Zhurnal__V1__DiaryHour *hour)
{
    return hour->remote != NULL && hour->slot != 0 && !hour->cancelled;
}

/* Some programs show a cancelled event like any other, so its title says it too. */
static void put_summary(struct ical *ical, const Zhurnal__V1__DiaryHour *hour)
{
    char number[TEXT_SIZE];
    begin(ical, "SUMMARY");
    if (hour->begins_at_ms == 0 && hour->slot != 0) {
        snprintf(number, sizeof number, "%" PRIu32 ". ", hour->slot);
        put_text(ical, number);
    }
    if (hour->cancelled) {
        put_text(ical, hour->moved_to_day != 0 ? "Перенесён: " : "Отменён: ");
    }
    put_text(ical, hour->slot == 0 ? "Задание: " : "");
    put_text(ical, hour->subject_name);
    put_text(ical, hour->substitute_name[0] != '\0' ? " (замена)" : "");
    put_text(ical, is_remote(hour) ? " (дистанционно)" : "");
    end(ical);
}

/* A lesson without bell times is an all-day event, which does not mark the day as busy. */
static void put_time(struct ical *ical, const Zhurnal__V1__DiaryHour *hour)
{
    if (hour->begins_at_ms != 0 && hour->to_minute > hour->from_minute) {
        put_moment(ical, "DTSTART", hour->begins_at_ms);
        put_moment(ical, "DTEND",
            hour->begins_at_ms + (int64_t)(hour->to_minute - hour->from_minute) * MS_IN_MINUTE);
    } else {
        put_day(ical, "DTSTART;VALUE=DATE", hour->day);
        put_day(ical, "DTEND;VALUE=DATE", civil_day_add(hour->day, 1));
        put_line(ical, "TRANSP", "TRANSPARENT");
    }
}

/* The UID names the place in the timetable. So it does not change when the lesson is cancelled,
 * substituted or recorded, or when the calendar's address changes. */
static void put_event(struct ical *ical, const Zhurnal__V1__GetDiaryResponse *diary,
    const Zhurnal__V1__DiaryHour *hour, const struct ical_of *of)
{
    char uid[TEXT_SIZE];
    snprintf(uid, sizeof uid, "%" PRIu32 "-%" PRIu32 "-%" PRIx64 "-%" PRIx64 "-%" PRIx64 "@zhurnal",
        hour->day, hour->slot, hour->replaced_page != 0 ? hour->replaced_page : hour->page,
        of->pupil, of->school);
    put_line(ical, "BEGIN", "VEVENT");
    put_line(ical, "UID", uid);
    put_moment(ical, "DTSTAMP", of->now_ms);
    put_time(ical, hour);
    put_summary(ical, hour);
    if (hour->room[0] != '\0' && !is_remote(hour)) {
        /* A calendar shows the location without a caption, so a bare number needs a word. */
        begin(ical, "LOCATION");
        put_text(ical, words_before_room(hour->room));
        put_text(ical, hour->room);
        end(ical);
    }
    put_description(ical, diary, hour);
    put_line(ical, "STATUS", hour->cancelled ? "CANCELLED" : "CONFIRMED");
    put_line(ical, "END", "VEVENT");
}

/* A day off gets an event, because lessons that simply vanish would look like a fault. */
static void put_day_off(
    struct ical *ical, const Zhurnal__V1__PupilDay *day, const struct ical_of *of)
{
    const Zhurnal__V1__DiaryHour whole_day = {.day = day->day};
    char uid[TEXT_SIZE];
    snprintf(uid, sizeof uid, "%" PRIu32 "-off-%" PRIx64 "-%" PRIx64 "@zhurnal", day->day,
        of->pupil, of->school);
    put_line(ical, "BEGIN", "VEVENT");
    put_line(ical, "UID", uid);
    put_moment(ical, "DTSTAMP", of->now_ms);
    put_time(ical, &whole_day);
    begin(ical, "SUMMARY");
    put_text(ical, day->reason[0] != '\0' ? "Уроков нет: " : "Уроков нет");
    put_text(ical, day->reason);
    end(ical);
    put_line(ical, "END", "VEVENT");
}

/* ---- the calendar ---- */

static void put_name(struct ical *ical, const char *property, const char *class_name)
{
    begin(ical, property);
    put_text(ical, class_name[0] != '\0' ? "Уроки " : "Уроки");
    put_text(ical, class_name);
    end(ical);
}

/* RFC 5545 requires at least one component, also in the holidays. A time zone is not displayed. */
static void put_utc(struct ical *ical)
{
    (void)fputs("BEGIN:VTIMEZONE\r\nTZID:UTC\r\nBEGIN:STANDARD\r\nDTSTART:19700101T000000\r\n"
                "TZOFFSETFROM:+0000\r\nTZOFFSETTO:+0000\r\nEND:STANDARD\r\nEND:VTIMEZONE\r\n",
        ical->out);
}

char *ical_write(const Zhurnal__V1__GetDiaryResponse *diary, const struct ical_of *of)
{
    char *text = NULL;
    size_t size;
    size_t events = 0;
    struct ical ical = {
        .out = open_memstream(&text, &size), .has_works = diary->level >= LEVEL_OF_SIGNATURES};
    if (ical.out == NULL) {
        return NULL;
    }
    put_line(&ical, "BEGIN", "VCALENDAR");
    put_line(&ical, "VERSION", "2.0");
    put_line(&ical, "PRODID", "-//zhurnal//portal//RU");
    put_line(&ical, "METHOD", "PUBLISH");
    put_name(&ical, "NAME", diary->class_name);
    put_name(&ical, "X-WR-CALNAME", diary->class_name);
    put_line(&ical, "REFRESH-INTERVAL;VALUE=DURATION", "PT1H");
    put_line(&ical, "X-PUBLISHED-TTL", "PT1H");
    for (size_t i = 0; i < diary->n_hours; i++) {
        /* Skip invalid days, which feature level 1 accepted. Also skip homework whose lesson does
         * not take place: it is listed at the next lesson. */
        if (civil_day_exists(diary->hours[i]->day) && !diary->hours[i]->lesson_is_off) {
            put_event(&ical, diary, diary->hours[i], of);
            events++;
        }
    }
    for (size_t i = 0; i < diary->n_days; i++) {
        if (diary->days[i]->is_day_off && !diary->days[i]->is_holiday &&
            diary->days[i]->come_slot == 0) {
            put_day_off(&ical, diary->days[i], of);
            events++;
        }
    }
    if (events == 0) {
        put_utc(&ical);
    }
    put_line(&ical, "END", "VCALENDAR");
    bool is_whole = ferror(ical.out) == 0;
    if (fclose(ical.out) != 0 || !is_whole) {
        free(text);
        return NULL;
    }
    return text;
}
