#include "portal/notifications/summary.h"

#include "portal/notifications/day_text.h"
#include "portal/notifications/digest.h"

#include <stdio.h>
#include <string.h>

#define TOPIC(name) ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name

typedef Zhurnal__V1__Notice Notice;

/* ---- what the notifications have in common ---- */

/* A summary lists its headings in this order. */
enum heading {
    SUBSTITUTIONS,
    CHANGES,
    CHANGES_OF_CLUBS,
    MARKS,
    ABSENCES,
    DELAYS,
    HOMEWORK,
    COMMENTS,
    TAKEN_BACK,
    LETTERS,
    REMINDERS,
    ANSWERS,
    HEADINGS
};

static const struct {
    const char *one, *few, *many; /* The Russian forms after the numbers 1, 2 and 5. */
} words[HEADINGS] = {
    [SUBSTITUTIONS] = {"замена", "замены", "замен"},
    [CHANGES] = {"изменение уроков", "изменения уроков", "изменений уроков"},
    [CHANGES_OF_CLUBS] = {"изменение занятий", "изменения занятий", "изменений занятий"},
    [MARKS] = {"отметка", "отметки", "отметок"},
    [ABSENCES] = {"пропуск", "пропуска", "пропусков"},
    [DELAYS] = {"опоздание", "опоздания", "опозданий"},
    [HOMEWORK] = {"задание", "задания", "заданий"},
    [COMMENTS] = {"комментарий", "комментария", "комментариев"},
    [TAKEN_BACK] = {"исправление", "исправления", "исправлений"},
    [LETTERS] = {"сообщение", "сообщения", "сообщений"},
    [REMINDERS] = {"напоминание", "напоминания", "напоминаний"},
    [ANSWERS] = {"ответ семьи", "ответа семьи", "ответов семьи"},
};

static enum heading heading_of(const Notice *notification)
{
    if (notification->topic == TOPIC(TIMETABLE)) {
        return notification->subject_kind != 0 ? CHANGES_OF_CLUBS : CHANGES;
    }
    if (notification->is_reminder) {
        return REMINDERS;
    }
    if (notification->is_new_answer) {
        return ANSWERS;
    }
    if (notification->topic == TOPIC(MESSAGE)) {
        return notification->is_comment ? COMMENTS : LETTERS;
    }
    if (notification->taken_back) {
        return TAKEN_BACK;
    }
    if (notification->topic == TOPIC(SUBSTITUTION)) {
        return SUBSTITUTIONS;
    }
    if (notification->topic == TOPIC(ABSENCE)) {
        return notification->absence == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_LATE
            ? DELAYS
            : ABSENCES;
    }
    return notification->topic == TOPIC(MARK) ? MARKS : HOMEWORK;
}

static size_t count_under(const struct summary *summary, enum heading heading)
{
    size_t count = 0;
    for (size_t i = 0; i < summary->count; i++) {
        count += summary->notifications[i]->outlook == NULL &&
            heading_of(summary->notifications[i]) == heading;
    }
    return count;
}

static void add_count(size_t count, enum heading heading, char out[NOTIFICATION_TEXT_SIZE])
{
    enum { TEN = 10, HUNDRED = 100, LAST_OF_FEW = 4 };
    const size_t last = count % HUNDRED / TEN == 1 ? 0 : count % TEN;
    notification_add(out, "%zu %s", count,
        last == 1                              ? words[heading].one
            : last != 0 && last <= LAST_OF_FEW ? words[heading].few
                                               : words[heading].many);
}

bool summary_begins_pupil(const struct summary *summary, size_t i)
{
    const uint64_t pupil = summary->notifications[i]->ref->pupil;
    size_t first = 0;
    while (summary->notifications[first]->ref->pupil != pupil) {
        first++;
    }
    return first == i;
}

/* Returns the children's names, such as «Майя, Лев и Ян». */
static const char *names_of(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE])
{
    const char *last = "";
    out[0] = '\0';
    for (size_t i = 0; i < summary->count; i++) {
        const Notice *notification = summary->notifications[i];
        if (summary_begins_pupil(summary, i) && notification->given_name[0] != '\0' &&
            notification->outlook == NULL) {
            notification_add(out, "%s%s", out[0] != '\0' ? ", " : "", last);
            last = notification->given_name;
        }
    }
    notification_add(out, "%s%s", out[0] != '\0' ? " и " : "", last);
    return out;
}

/* Adds the range of days, such as «1-12 октября». For a digest, adds the digest's own day. */
static void add_days(const struct summary *summary, bool is_short, char out[NOTIFICATION_TEXT_SIZE])
{
    enum { MONTH = 100 };
    char date[NOTIFICATION_DATE_SIZE];
    uint32_t from = summary->digest_day != 0 ? summary->digest_day : summary->notifications[0]->day;
    uint32_t to = from;
    for (size_t i = 0; i < summary->count && summary->digest_day == 0; i++) {
        from = summary->notifications[i]->day < from ? summary->notifications[i]->day : from;
        to = summary->notifications[i]->day > to ? summary->notifications[i]->day : to;
    }
    if (from / MONTH != to / MONTH) {
        notification_add(
            out, "%s%s", notification_date(from, is_short, date), is_short ? "-" : " – ");
    } else if (from != to) {
        notification_add(out, "%u%s", (unsigned)(from % MONTH), is_short ? "-" : "–");
    }
    notification_add(out, "%s", notification_date(to, is_short, date));
}

static bool is_single(const struct summary *summary)
{
    return summary->count == 1 && summary->digest_day == 0;
}

static bool is_of_changes(const struct summary *summary)
{
    return summary->digest_day == 0 &&
        count_under(summary, CHANGES) + count_under(summary, CHANGES_OF_CLUBS) == summary->count;
}

/* ---- e-mail ---- */

void summary_add_to_body(struct summary_body *body, const char *before, const char *line)
{
    static const char rest[] = "\r\n\r\nОстальное смотрите в дневнике.";
    const size_t room = SUMMARY_TEXT_SIZE - body->size;
    before = body->size > 0 ? before : "";
    if (!body->is_full) {
        body->is_full = strlen(before) + strlen(line) + sizeof rest > room;
        body->size += (size_t)snprintf(body->text + body->size, room, "%s%s",
            body->is_full ? rest : before, body->is_full ? "" : line);
    }
}

void summary_add_counts(
    const struct summary *summary, bool with_homework, char out[NOTIFICATION_TEXT_SIZE])
{
    char names[NOTIFICATION_TEXT_SIZE];
    const char *before = names_of(summary, names)[0] != '\0' ? ": " : "";
    notification_add(out, "%s", names);
    for (enum heading heading = 0; heading < HEADINGS; heading++) {
        const size_t count = count_under(summary, heading);
        if (count > 0 && (with_homework || heading != HOMEWORK)) {
            notification_add(out, "%s", before);
            add_count(count, heading, out);
            before = ", ";
        }
    }
}

void summary_add_letters(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE])
{
    const size_t letters = count_under(summary, LETTERS);
    if (letters > 0) {
        notification_add(out, "Вам ");
        add_count(letters, LETTERS, out);
        notification_add(out, ".");
    }
    if (count_under(summary, REMINDERS) > 0) {
        notification_add(out, "%s" NOTIFICATION_REMINDER, letters > 0 ? " " : "");
    }
    if (count_under(summary, ANSWERS) > 0) {
        notification_add(out, "%s" NOTIFICATION_NEW_ANSWER, out[0] != '\0' ? " " : "");
    }
}

const char *summary_subject(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE])
{
    if (summary->is_of_days) {
        return day_text_subject(summary, out);
    }
    if (is_single(summary)) {
        return notification_subject(summary->notifications[0], out);
    }
    if (summary->digest_day != 0) {
        return digest_subject(summary, out);
    }
    snprintf(
        out, NOTIFICATION_TEXT_SIZE, "%s ", is_of_changes(summary) ? "Расписание на" : "Записи за");
    add_days(summary, false, out);
    notification_add(out, ". ");
    summary_add_counts(summary, true, out);
    return out;
}

const char *summary_text(const struct summary *summary, char out[SUMMARY_TEXT_SIZE])
{
    if (summary->is_of_days) {
        return day_text_email(summary, out);
    }
    return is_single(summary) ? notification_text(summary->notifications[0], out)
                              : digest_text(summary, out);
}

const char *summary_push(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE])
{
    return summary->is_of_days                    ? day_text_push(summary, out)
        : summary->notifications[0]->is_for_staff ? "В журнале есть новое"
                                                  : "В дневнике есть новое";
}

bool summary_has_news(const struct summary *summary)
{
    bool has_days = false;
    for (size_t i = 0; i < summary->count; i++) {
        has_days = has_days || summary->notifications[i]->n_day_changes > 0;
    }
    return summary->is_of_days ? has_days : digest_has_news(summary);
}

/* ---- SMS ---- */

size_t summary_sms_room(const char *text, size_t kept)
{
    const size_t used = notification_letters(text) + kept;
    return used < SUMMARY_SMS_LETTERS ? SUMMARY_SMS_LETTERS - used : 0;
}

/* The fact matters most, so the subject's name is shortened to make room for it. */
static void add_single_sms(const Notice *notification, char out[NOTIFICATION_TEXT_SIZE])
{
    enum { SUBJECT_MIN = 6, BEFORE_HOMEWORK = 16, HOMEWORK_MIN = 8 };
    char date[NOTIFICATION_DATE_SIZE];
    char fact[NOTIFICATION_TEXT_SIZE] = "";
    const bool is_homework = notification->topic == TOPIC(HOMEWORK);
    notification_add_fact(notification, true, fact);
    if (!is_homework || (notification->taken_back && notification->work_kind == 0)) {
        notification_add(out, "%s ", notification_date(notification->day, true, date));
    }
    size_t room = summary_sms_room(out, notification_letters(fact) + strlen(", "));
    room = is_homework && room > BEFORE_HOMEWORK ? BEFORE_HOMEWORK : room;
    if ((!notification->changes_start || notification->subject_kind != 0) && room >= SUBJECT_MIN) {
        notification_add_cut(notification_lesson(notification), room, out);
        notification_add(out, ", ");
    }
    notification_add_cut(fact, summary_sms_room(out, 0), out);
    if (is_homework && !notification->taken_back && notification->homework[0] != '\0' &&
        summary_sms_room(out, 0) >= HOMEWORK_MIN) {
        notification_add(out, ": ");
        notification_add_cut(notification->homework, summary_sms_room(out, 0), out);
    }
}

/* The last change that says when this pupil is to come. NULL: none does. */
static const Notice *find_start_of_pupil(const struct summary *summary, uint64_t pupil)
{
    const Notice *found = NULL;
    for (size_t i = 0; i < summary->count; i++) {
        const Notice *notification = summary->notifications[i];
        found =
            notification->changes_start && notification->ref->pupil == pupil ? notification : found;
    }
    return found;
}

/* NULL: the changes are not all of one day, or do not give all pupils the same time to come. */
static const Notice *find_start(const struct summary *summary)
{
    const Notice *found = find_start_of_pupil(summary, summary->notifications[0]->ref->pupil);
    for (size_t i = 1; i < summary->count && found != NULL; i++) {
        const Notice *own = find_start_of_pupil(summary, summary->notifications[i]->ref->pupil);
        if (own == NULL || summary->notifications[i]->day != summary->notifications[0]->day ||
            own->first_slot != found->first_slot || own->first_minute != found->first_minute) {
            return NULL;
        }
    }
    return found;
}

static void add_counts_sms(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE])
{
    static const char end[] = ". См. дневник";
    char more[NOTIFICATION_TEXT_SIZE];
    const char *before = " ";
    const Notice *start = is_of_changes(summary) ? find_start(summary) : NULL;
    notification_add(out, is_of_changes(summary) ? "на " : "за ");
    add_days(summary, true, out);
    for (enum heading heading = 0; heading < HEADINGS; heading++) {
        const size_t count = count_under(summary, heading);
        snprintf(more, sizeof more, "%s%s %zu", before, words[heading].many, count);
        if (count > 0 &&
            notification_letters(more) <= summary_sms_room(out, notification_letters(end))) {
            notification_add(out, "%s", more);
            before = ", ";
        }
    }
    more[0] = '\0';
    if (start != NULL) {
        notification_add_start(start, more);
    }
    notification_add(out, "%s",
        start != NULL && notification_letters(more) <= summary_sms_room(out, 0) ? more : end);
}

const char *summary_sms(
    const struct summary *summary, const char *school, char out[NOTIFICATION_TEXT_SIZE])
{
    char names[NOTIFICATION_TEXT_SIZE];
    char text[NOTIFICATION_TEXT_SIZE] = "";
    /* Use only the school's number, which families know: the whole name is longer than an SMS. */
    const char *number = school + strcspn(school, "0123456789");
    out[0] = '\0';
    if (number[0] != '\0') {
        notification_add(out, "Школа %.*s. ", (int)strspn(number, "0123456789"), number);
    }
    notification_add_cut(names_of(summary, names), SUMMARY_SMS_NAME_MAX, text);
    notification_add(text, "%s", text[0] != '\0' ? ": " : "");
    if (summary->is_of_days) {
        day_text_sms(summary, notification_letters(out), text);
    } else if (summary->count > 1) {
        add_counts_sms(summary, text);
    } else if (notification_is_letter(summary->notifications[0])) {
        notification_text(summary->notifications[0], text);
    } else {
        add_single_sms(summary->notifications[0], text);
    }
    if (notification_letters(out) > summary_sms_room(text, 0)) {
        out[0] = '\0';
    }
    notification_add(out, "%s", text);
    return out;
}
