#include "portal/notifications/digest.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "proto/words/words.h"

#include <string.h>

#define TOPIC(name) ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name

typedef Zhurnal__V1__Notice Notice;
typedef Zhurnal__V1__OutlookDay Day;
typedef Zhurnal__V1__OutlookLine Line;

/* ---- one child ---- */

struct child {
    const struct summary *summary;
    uint64_t pupil; /* 0: the subscriber himself, with his substitutions. */
    const char *name;
    Zhurnal__V1__Outlook outlook; /* What is due next: the newest version, without past days. */
    uint32_t day; /* The day of the notification that has `outlook`. 0: there is no outlook. */
};

/* False: notification i is not the first one about its child. */
static bool find_child(const struct summary *summary, size_t i, struct child *child)
{
    if (!summary_begins_pupil(summary, i)) {
        return false;
    }
    *child = (struct child){.summary = summary,
        .pupil = summary->notifications[i]->ref->pupil,
        .name = summary->notifications[i]->given_name,
        .outlook = ZHURNAL__V1__OUTLOOK__INIT};
    for (; i < summary->count; i++) {
        const Notice *notification = summary->notifications[i];
        if (notification->ref->pupil == child->pupil && notification->outlook != NULL &&
            notification->day >= child->day) {
            child->outlook = *notification->outlook;
            child->day = notification->day;
        }
    }
    while (child->outlook.n_days > 0 && child->outlook.days[0]->day < summary->today) {
        child->outlook.days++;
        child->outlook.n_days--;
    }
    return true;
}

static int64_t days_until(const struct summary *summary, uint32_t day)
{
    return civil_day_exists(day) && summary->today != 0
        ? civil_day_number(day) - civil_day_number(summary->today)
        : INT64_MAX;
}

/* Returns the day as a word if it is near, such as «завтра», or else as «21 декабря». */
static const char *day_name(
    const struct summary *summary, uint32_t day, char out[NOTIFICATION_DATE_SIZE])
{
    static const char *const near[] = {"вчера", "сегодня", "завтра"};
    const int64_t days = days_until(summary, day);
    return days >= -1 && days <= 1 ? near[days + 1] : notification_date(day, false, out);
}

static bool has_task(const Line *line)
{
    return line->homework[0] != '\0' || line->files != 0;
}

/* Whether the notification is an absence on the outlook's day. Those absences share one line. */
static bool is_missed(const struct child *child, const Notice *notification)
{
    return notification->ref->pupil == child->pupil && notification->day == child->day &&
        !notification->taken_back &&
        notification->absence == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
}

static size_t count_missed(const struct child *child)
{
    size_t count = 0;
    for (size_t i = 0; i < child->summary->count; i++) {
        count += is_missed(child, child->summary->notifications[i]);
    }
    return count;
}

static bool has_news(const struct child *child)
{
    const struct summary *summary = child->summary;
    uint32_t last_day = UINT32_MAX; /* Homework for a later day is left to a later digest. */
    bool has = false;
    for (size_t i = 0; i < child->outlook.n_days; i++) {
        const Day *day = child->outlook.days[i];
        last_day = day->day;
        has = has ||
            ((day->remote || day->has_lost_lessons || day->n_changes > 0) &&
                days_until(summary, day->day) == 1);
        for (size_t k = 0; !has && k < day->n_lines && days_until(summary, day->day) <= 1; k++) {
            has = has_task(day->lines[k]) || day->lines[k]->work_kind != 0;
        }
    }
    for (size_t i = 0; !has && i < summary->count; i++) {
        const Notice *notification = summary->notifications[i];
        has = notification->ref->pupil == child->pupil && notification->outlook == NULL &&
            (notification->due_day <= last_day || notification->work_kind != 0);
    }
    return has;
}

bool digest_has_news(const struct summary *summary)
{
    struct child child;
    bool has = false;
    for (size_t i = 0; i < summary->count && !has; i++) {
        has = find_child(summary, i, &child) && has_news(&child);
    }
    return has;
}

/* ---- the subject ---- */

static const char *full_stop(const char *text)
{
    return text[0] != '\0' ? ". " : "";
}

/* Adds what a parent must not overlook: missed lessons, and the next work. */
static void add_headlines(const struct child *child, char out[NOTIFICATION_TEXT_SIZE])
{
    char date[NOTIFICATION_DATE_SIZE];
    const Zhurnal__V1__Outlook *outlook = &child->outlook;
    const size_t missed = count_missed(child);
    const bool has_gender = outlook->is_boy || outlook->is_girl;
    if (missed > 0) {
        const bool is_one = outlook->missed_whole_day || missed == 1;
        const char *verb = outlook->is_boy ? " пропустил" : " пропустила";
        const char *neutral = is_one ? ": пропущен" : ": пропущены";
        notification_add(out, "%s%s%s %s%s", full_stop(out), child->name,
            has_gender ? verb : neutral, outlook->missed_whole_day ? "день" : "урок",
            is_one ? "" : "и");
    }
    if (outlook->n_days > 0 && outlook->days[0]->has_lost_lessons &&
        days_until(child->summary, outlook->days[0]->day) <= 1) {
        notification_add(out, "%s%s: %s уроков нет", full_stop(out), child->name,
            day_name(child->summary, outlook->days[0]->day, date));
    }
    const Day *day = outlook->n_days > 0 ? outlook->days[outlook->n_days - 1] : NULL;
    for (size_t i = 0; day != NULL && i < day->n_lines; i++) {
        if (day->lines[i]->work_kind == 0) {
            continue;
        }
        const char *when = day_name(child->summary, day->day, date);
        notification_add(out, "%s", full_stop(out));
        if (missed > 0 && has_gender) {
            notification_add_as(when, NOTIFICATION_CAPITAL, out);
            notification_add(out, " у %s", outlook->is_boy ? "него" : "неё");
        } else {
            notification_add(out, "%s: %s", child->name, when);
        }
        notification_add(out, " %s", words_of(WORDS_WORK_KIND, day->lines[i]->work_kind)->report);
        return;
    }
}

const char *digest_subject(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE])
{
    char date[NOTIFICATION_DATE_SIZE];
    struct child child;
    uint32_t next_day = UINT32_MAX;
    out[0] = '\0';
    for (size_t i = 0; i < summary->count; i++) {
        if (find_child(summary, i, &child)) {
            add_headlines(&child, out);
            if (child.outlook.n_days > 0 && child.outlook.days[0]->day < next_day) {
                next_day = child.outlook.days[0]->day;
            }
        }
    }
    if (out[0] == '\0') {
        summary_add_counts(summary, next_day == UINT32_MAX, out);
        if (next_day != UINT32_MAX) {
            notification_add(
                out, "%sЧто задано на %s", full_stop(out), day_name(summary, next_day, date));
        }
    }
    return out;
}

/* ---- what has happened ---- */

/* Whether the notification is left to the section on the next school day, or to a later digest. */
static bool is_left_to_outlook(const struct child *child, const Notice *notification)
{
    if (child->outlook.n_days == 0) {
        return false;
    }
    const uint32_t next_day = child->outlook.days[child->outlook.n_days - 1]->day;
    const bool is_new = !notification->taken_back && !notification->corrected;
    if (notification->topic == TOPIC(TIMETABLE)) {
        return is_new && notification->day == next_day && notification->moved_to_day == 0;
    }
    return notification->due_day != 0 &&
        (notification->work_kind == 0 || (is_new && notification->due_day == next_day));
}

static bool is_new_mark_for_work(const Notice *notification)
{
    return notification->work != 0 && !notification->corrected && !notification->taken_back;
}

static bool share_line(const struct child *child, const Notice *a, const Notice *b)
{
    return (is_missed(child, a) && is_missed(child, b)) ||
        (is_new_mark_for_work(a) && is_new_mark_for_work(b) && a->work == b->work &&
            a->ref->pupil == b->ref->pupil);
}

static bool begins_line(const struct child *child, size_t i)
{
    const Notice *notification = child->summary->notifications[i];
    bool begins = notification->ref->pupil == child->pupil && notification->outlook == NULL &&
        !notification_is_letter(notification) && !is_left_to_outlook(child, notification);
    for (size_t k = 0; begins && k < i; k++) {
        begins = !share_line(child, notification, child->summary->notifications[k]);
    }
    return begins;
}

/* Adds the absences, such as «пропущены уроки (алгебра, физика), причина неизвестна». */
static void add_missed(const struct child *child, char out[NOTIFICATION_TEXT_SIZE])
{
    const char *before = count_missed(child) == 1 ? "пропущен урок (" : "пропущены уроки (";
    const char *reported_by = "";
    for (size_t i = 0; i < child->summary->count; i++) {
        const Notice *notification = child->summary->notifications[i];
        reported_by = is_missed(child, notification) ? notification->reported_by : reported_by;
        if (is_missed(child, notification) && !child->outlook.missed_whole_day) {
            notification_add(out, "%s", before);
            notification_add_as(notification->subject_name, NOTIFICATION_SMALL, out);
            before = ", ";
        }
    }
    notification_add(out, "%s", child->outlook.missed_whole_day ? "пропущен весь день" : ")");
    if (reported_by[0] != '\0') {
        notification_add(out, ". Сообщил(а): %s", reported_by);
    } else if (child->outlook.lacks_reason) {
        notification_add(out, ", причина неизвестна");
    }
}

/* Adds the marks that share a line, such as «Русский язык, диктант: 2/4». */
static void add_marks(
    const struct child *child, const Notice *notification, char out[NOTIFICATION_TEXT_SIZE])
{
    const Notice *first = notification, *last = notification;
    for (size_t i = 0; i < child->summary->count; i++) {
        const Notice *other = child->summary->notifications[i];
        if (share_line(child, notification, other)) {
            first = other->slot < first->slot ? other : first;
            last = other->slot > last->slot ? other : last;
        }
    }
    notification_add(out, "%s, ", notification->subject_name);
    notification_add_work(notification->work_kind, "", out);
    notification_add_mark(": ", first->mark, out);
    if (last != first) {
        notification_add_mark("/", last->mark, out);
    }
}

/* A single fact is written on the line of its day. Several facts are listed below the day. */
static void add_past_day(const struct child *child, uint32_t day, struct summary_body *body)
{
    const struct summary *summary = child->summary;
    char date[NOTIFICATION_DATE_SIZE];
    char line[NOTIFICATION_TEXT_SIZE] = "";
    size_t count = 0;
    bool has_only_works = true; /* If so, say «объявлено»: works were only announced that day. */
    for (size_t i = 0; i < summary->count; i++) {
        const Notice *notification = summary->notifications[i];
        if (notification->day == day && begins_line(child, i)) {
            count++;
            has_only_works =
                has_only_works && notification->due_day != 0 && notification->work_kind != 0;
        }
    }
    notification_add_as(day_name(summary, day, date), NOTIFICATION_CAPITAL, line);
    notification_add(line, "%s:", has_only_works ? " объявлено" : "");
    summary_add_to_body(body, "\r\n", line);
    for (size_t i = 0; i < summary->count; i++) {
        const Notice *notification = summary->notifications[i];
        if (notification->day != day || !begins_line(child, i)) {
            continue;
        }
        char fact[NOTIFICATION_TEXT_SIZE] = "";
        if (is_missed(child, notification)) {
            add_missed(child, fact);
        } else if (is_new_mark_for_work(notification)) {
            add_marks(child, notification, fact);
        } else {
            notification_add_line(notification, day, fact);
        }
        line[0] = '\0';
        notification_add_as(fact, count == 1 ? NOTIFICATION_SMALL : NOTIFICATION_CAPITAL, line);
        const char *stop = strrchr(line, '.');
        notification_add(line, "%s", count == 1 && (stop == NULL || stop[1] != '\0') ? "." : "");
        summary_add_to_body(body, count == 1 ? " " : "\r\n  ", line);
    }
}

/* Returns the first day after `after` that has a line in the digest, or 0 if none has. */
static uint32_t day_after(const struct child *child, uint32_t after)
{
    uint32_t next = 0;
    for (size_t i = 0; i < child->summary->count; i++) {
        const uint32_t day = child->summary->notifications[i]->day;
        next = day > after && (next == 0 || day < next) && begins_line(child, i) ? day : next;
    }
    return next;
}

/* ---- what is due ---- */

/* Adds how the day begins, such as «Завтра, в среду: школа с 9:15, 1-й урок отменён.» */
static void add_start(
    const struct summary *summary, const Day *day, char out[NOTIFICATION_TEXT_SIZE])
{
    char date[NOTIFICATION_DATE_SIZE];
    notification_add_as(day_name(summary, day->day, date), NOTIFICATION_CAPITAL, out);
    notification_add(
        out, ", %s:", words_of(WORDS_WEEKDAY, civil_day_weekday(day->day))->notification);
    if (day->first_slot == 0) {
        if (day->has_lost_lessons && day->reason[0] != '\0') {
            notification_add(out, " уроков нет (%s).", day->reason);
        } else if (day->has_lost_lessons || day->n_lines == 0 || day->lines[0]->cancelled) {
            notification_add(out, " уроков нет.");
        }
        return;
    }
    if (day->first_minute == 0) {
        notification_add(out,
            day->remote ? " уроки дистанционно, с %u-го" : " приходить на %u-й урок",
            (unsigned)day->first_slot);
    } else {
        notification_add(out, " %s с %u:%02u", day->remote ? "уроки дистанционно," : "школа",
            (unsigned)day->first_minute / MINUTES_IN_HOUR,
            (unsigned)day->first_minute % MINUTES_IN_HOUR);
    }
    bool is_free = true;
    for (size_t i = 0; i < day->n_lines; i++) {
        const Line *line = day->lines[i];
        is_free = is_free && line->cancelled;
        if (line->cancelled && line->subject_kind != 0) {
            notification_add(out, ", занятие «%s» %s", line->subject_name,
                line->moved ? "перенесено" : "отменено");
        } else if (line->cancelled) {
            notification_add(
                out, ", %u-й урок %s", (unsigned)line->slot, line->moved ? "перенесён" : "отменён");
        }
    }
    notification_add(out, ".%s", is_free ? " Ничего не задано." : "");
}

/* Adds a line for each change, such as «2-й урок: Русский язык вместо урока «Алгебра», каб. 42». */
static void add_changes(const Day *day, struct summary_body *body)
{
    for (size_t i = 0; i < day->n_changes; i++) {
        const Line *change = day->changes[i];
        const char *room = change->new_room;
        char text[NOTIFICATION_TEXT_SIZE] = "";
        if (change->subject_kind == 0) {
            notification_add(text, "%u-й урок: ", (unsigned)change->slot);
        }
        notification_add(text, "%s", change->subject_name);
        if (change->replaced_subject_name[0] != '\0') {
            notification_add(text, " вместо урока «%s»", change->replaced_subject_name);
        }
        if (room[0] != '\0') {
            notification_add(text, ", %s%s", words_before_room(room), room);
        }
        summary_add_to_body(body, "\r\n  ", text);
    }
}

static void add_tasks(Line *const *lines, size_t count, bool are_awaited, struct summary_body *body)
{
    char date[NOTIFICATION_DATE_SIZE];
    for (size_t i = 0; i < count; i++) {
        const Line *line = lines[i];
        if ((line->cancelled && line->work_kind == 0) ||
            (bool)line->homework_awaited != are_awaited) {
            continue;
        }
        char text[NOTIFICATION_TEXT_SIZE] = "";
        notification_add(text, "%s", line->subject_name);
        if (line->work_kind != 0) {
            notification_add(text, "%s", has_task(line) ? ", " : ": ");
            notification_add_work(line->work_kind, line->work_title, text);
            notification_add(text, "%s", line->cancelled ? " в этот день не состоится" : "");
        }
        if (are_awaited) {
            notification_add(text, ": задание ещё не записано");
        } else if (has_task(line)) {
            notification_add(text, ": %s", line->homework[0] != '\0' ? line->homework : "задание");
        }
        if (line->files != 0) {
            notification_add(text, " (%s в дневнике)", line->files == 1 ? "файл" : "файлы");
        }
        if (line->carried_to_day != 0) {
            notification_add(
                text, " (перенесено на %s)", notification_date(line->carried_to_day, false, date));
        }
        summary_add_to_body(body, "\r\n  ", text);
    }
}

void digest_add_tasks(Line *const *lines, size_t count, struct summary_body *body)
{
    add_tasks(lines, count, false, body);
    add_tasks(lines, count, true, body);
}

static void add_child(const struct child *child, struct summary_body *body)
{
    const Zhurnal__V1__Outlook *outlook = &child->outlook;
    char line[NOTIFICATION_TEXT_SIZE] = "";
    uint32_t day = day_after(child, 0);
    if (day == 0 && outlook->n_days == 0) {
        return;
    }
    notification_add_as(
        child->pupil != 0 ? child->name : "Ваши замены", NOTIFICATION_ALL_CAPITALS, line);
    notification_add(line, "%s%s", line[0] != '\0' && outlook->class_name[0] != '\0' ? ", " : "",
        outlook->class_name);
    summary_add_to_body(body, "\r\n\r\n", line);
    for (; day != 0; day = day_after(child, day)) {
        add_past_day(child, day, body);
    }
    for (size_t i = 0; i < outlook->n_days; i++) {
        line[0] = '\0';
        add_start(child->summary, outlook->days[i], line);
        summary_add_to_body(body, "\r\n", line);
        add_changes(outlook->days[i], body);
        digest_add_tasks(outlook->days[i]->lines, outlook->days[i]->n_lines, body);
    }
}

const char *digest_text(const struct summary *summary, char out[SUMMARY_TEXT_SIZE])
{
    char letters[NOTIFICATION_TEXT_SIZE] = "";
    struct summary_body body = {.text = out};
    struct child child;
    out[0] = '\0';
    for (size_t i = 0; i < summary->count; i++) {
        if (find_child(summary, i, &child)) {
            add_child(&child, &body);
        }
    }
    summary_add_letters(summary, letters);
    summary_add_to_body(&body, letters[0] != '\0' ? "\r\n\r\n" : "", letters);
    return out;
}
