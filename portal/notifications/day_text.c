#include "portal/notifications/day_text.h"

#include "base/civil_day.h"
#include "portal/notifications/day_words.h"
#include "portal/notifications/digest.h"
#include "portal/notifications/push_crypto.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <string.h>

enum { SUNDAY = 7, LESSON_CHANGES_MAX = 3 }; /* More changed lessons count as a new timetable. */

#define STATE(name) ZHURNAL__V1__DAY_STATE__DAY_STATE_##name

typedef Zhurnal__V1__Notice Notice;
typedef Zhurnal__V1__DayChange Change;
typedef Zhurnal__V1__PupilDay Day;

/* ---- days that have changed alike ---- */

/* Consecutive days that have changed in the same way. */
struct run {
    Change change; /* The change of the first day. */
    uint32_t from, to;
    size_t end; /* The index of the first change after this run. */
};

static bool follows(uint32_t day, uint32_t before)
{
    const int64_t days = civil_day_number(day) - civil_day_number(before);
    return days == 1 || (days == 2 && civil_day_weekday(before) + 1 == SUNDAY);
}

static struct run run_from(const Notice *notification, size_t first)
{
    char own[NOTIFICATION_TEXT_SIZE] = "";
    struct run run = {.change = *notification->day_changes[first], .end = first + 1};
    run.from = run.to = run.change.after->day;
    run.change.has_begun = false; /* Ignore that today has begun, so that later days can match. */
    day_words_add_frame(&run.change, own);
    for (; run.end < notification->n_day_changes; run.end++) {
        char next[NOTIFICATION_TEXT_SIZE] = "";
        const Change *change = notification->day_changes[run.end];
        day_words_add_frame(change, next);
        /* End the range before a new timetable, or the text would give that timetable an end. */
        const bool lasts = notification->lasting_from_day != 0 &&
            change->after->day >= notification->lasting_from_day;
        if (own[0] == '\0' || lasts || strcmp(own, next) != 0 ||
            !follows(change->after->day, run.to)) {
            break;
        }
        run.to = change->after->day;
    }
    /* For a range of days, do not speak of the rest of today: that would hide the other days. */
    run.change.has_begun = run.to == run.from && notification->day_changes[first]->has_begun;
    return run;
}

enum date_form { SHORT, DATE, WITH_WEEKDAY };

/* Adds the dates: «ср 16.12», «16 декабря», «в среду, 16 декабря,» or «с 16.12 по 18.12». */
static void add_dates(struct run run, enum date_form form, char out[NOTIFICATION_TEXT_SIZE])
{
    char from[NOTIFICATION_DATE_SIZE];
    char to[NOTIFICATION_DATE_SIZE];
    const struct words_row *weekday = words_of(WORDS_WEEKDAY, civil_day_weekday(run.from));
    (void)notification_date(run.from, form == SHORT, from);
    if (run.to != run.from) {
        if (form != SHORT && run.from / NOTIFICATION_MONTH == run.to / NOTIFICATION_MONTH) {
            from[strcspn(from, " ")] = '\0';
        }
        notification_add(out, "%s %s по %s", notification_with(run.from % NOTIFICATION_MONTH), from,
            notification_date(run.to, form == SHORT, to));
    } else if (form == WITH_WEEKDAY) {
        notification_add(out, "%s, %s,", weekday->notification, from);
    } else {
        notification_add(out, "%s%s%s", form == SHORT ? weekday->screen_short : "",
            form == SHORT ? " " : "", from);
    }
}

/* Adds the start of a new timetable, such as «с 26 ноября новое расписание». */
static void add_lasting(const Notice *notification, bool is_short, char out[NOTIFICATION_TEXT_SIZE])
{
    char date[NOTIFICATION_DATE_SIZE];
    notification_add(out, "%s %s новое расписание",
        notification_with(notification->lasting_from_day % NOTIFICATION_MONTH),
        notification_date(notification->lasting_from_day, is_short, date));
}

static bool begins_lasting(const Notice *notification)
{
    return notification->lasting_from_day == notification->day_changes[0]->after->day;
}

static bool has_more(const Notice *notification, struct run first)
{
    return first.end < notification->n_day_changes || notification->lasting_from_day != 0;
}

static const Notice *first_notification(const struct summary *summary)
{
    size_t i = 0;
    while (summary->notifications[i]->n_day_changes == 0) {
        i++;
    }
    return summary->notifications[i];
}

/* ---- SMS and push ---- */

const char *day_text_sms(
    const struct summary *summary, size_t kept, char out[NOTIFICATION_TEXT_SIZE])
{
    const Notice *notification = first_notification(summary);
    const struct run run = run_from(notification, 0);
    const char *more = has_more(notification, run) ? ". См. дневник" : "";
    char name[NOTIFICATION_TEXT_SIZE] = "";
    char text[NOTIFICATION_TEXT_SIZE] = "";
    char reason[NOTIFICATION_TEXT_SIZE] = ". ";
    notification_add_cut(notification->given_name, SUMMARY_SMS_NAME_MAX, name);
    if (begins_lasting(notification)) {
        add_lasting(notification, true, text);
        notification_add(
            text, ": %s", words_of(WORDS_WEEKDAY, civil_day_weekday(run.from))->screen_short);
    } else {
        add_dates(run, SHORT, text);
    }
    notification_add(text, " ");
    const size_t begun = strlen(text);
    day_words_add_frame(&run.change, text);
    if (notification_letters(name) + notification_letters(text) + notification_letters(more) + 2 >
        SUMMARY_SMS_LETTERS) {
        text[begun] = '\0';
        day_words_add_headline(&run.change, text);
    }
    notification_add(text, "%s", more);
    out[0] = '\0';
    notification_add_cut(name, summary_sms_room(text, strlen(": ")), out);
    notification_add(out, "%s%s", out[0] != '\0' ? ": " : "", text);
    notification_add_as(day_words_reason(&run.change), NOTIFICATION_CAPITAL, reason);
    if (more[0] == '\0' && day_words_reason(&run.change)[0] != '\0' &&
        notification_letters(reason) <= summary_sms_room(out, kept)) {
        notification_add(out, "%s", reason);
    }
    return out;
}

const char *day_text_push(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE])
{
    enum { TITLE_MAX = 80, TEXT_MAX = 120, CLASS_MAX = 12 }; /* In letters of up to three bytes. */
    static_assert(3 * (TITLE_MAX + TEXT_MAX + CLASS_MAX) + NOTIFICATION_DATE_SIZE <= PUSH_TEXT_MAX,
        "the longest push fits");
    const Notice *notification = first_notification(summary);
    const struct run run = run_from(notification, 0);
    char title[NOTIFICATION_TEXT_SIZE] = "";
    char text[NOTIFICATION_TEXT_SIZE] = "";
    notification_add(title, "%s: ", notification->class_name);
    add_dates(run, WITH_WEEKDAY, title);
    notification_add(title, " ");
    day_words_add_headline(&run.change, title);
    day_words_add_advice(&run.change, text);
    if (day_words_count_lesson_changes(&run.change) == 1 && run.from == run.to) {
        day_words_add_lesson_changes(&run.change, text[0] != '\0' ? " " : "", text);
    }
    if (has_more(notification, run)) {
        notification_add(text, "%s%s", text[0] != '\0' ? " " : "",
            begins_lasting(notification) ? "Это новое расписание." : "Изменились и другие дни.");
    }
    out[0] = '\0';
    notification_add_cut(title, TITLE_MAX, out);
    notification_add(out, "\n");
    notification_add_cut(text[0] != '\0' ? text : "Смотрите в дневнике.", TEXT_MAX, out);
    notification_add(out, "\n%" PRIu32, run.from);
    notification_add_cut(notification->class_name, CLASS_MAX, out);
    return out;
}

/* ---- e-mail ---- */

/* Whether the first changes of all children are of the same days. */
static bool have_same_days(const struct summary *summary, struct run first)
{
    bool have = true;
    for (size_t i = 0; i < summary->count && have; i++) {
        if (summary->notifications[i]->n_day_changes > 0) {
            const struct run run = run_from(summary->notifications[i], 0);
            have = run.from == first.from && run.to == first.to &&
                !begins_lasting(summary->notifications[i]);
        }
    }
    return have;
}

const char *day_text_subject(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE])
{
    const struct run first = run_from(first_notification(summary), 0);
    size_t children = 0;
    for (size_t i = 0; i < summary->count; i++) {
        children += summary->notifications[i]->n_day_changes > 0;
    }
    const bool shares_days = children > 1 && have_same_days(summary, first);
    char text[NOTIFICATION_TEXT_SIZE] = "";
    if (shares_days) {
        add_dates(first, DATE, text);
    }
    for (size_t i = 0; i < summary->count; i++) {
        const Notice *notification = summary->notifications[i];
        if (notification->n_day_changes == 0) {
            continue;
        }
        const struct run run = run_from(notification, 0);
        notification_add(text, "%s%s%s ", text[0] != '\0' ? ". " : "", notification->given_name,
            children > 1 || run.from != run.to || begins_lasting(notification) ? ":" : ".");
        if (begins_lasting(notification)) {
            add_lasting(notification, false, text);
            continue;
        }
        if (!shares_days) {
            add_dates(run, DATE, text);
            notification_add(text, " ");
        }
        day_words_add_headline(&run.change, text);
        notification_add(
            text, "%s", run.end < notification->n_day_changes ? ", и другие изменения" : "");
    }
    out[0] = '\0';
    notification_add_as(text, NOTIFICATION_CAPITAL, out);
    return out;
}

static void add_line(
    struct summary_body *body, const char *before, char line[NOTIFICATION_TEXT_SIZE])
{
    char capital[NOTIFICATION_TEXT_SIZE] = "";
    notification_add_as(line, NOTIFICATION_CAPITAL, capital);
    summary_add_to_body(body, line[0] != '\0' ? before : "", capital);
    line[0] = '\0';
}

static void add_run(struct run run, const char *before, struct summary_body *body)
{
    char line[NOTIFICATION_TEXT_SIZE] = "";
    const Change *change = &run.change;
    const char *reason = day_words_reason(change);
    add_dates(run, WITH_WEEKDAY, line);
    notification_add(line, " ");
    day_words_add_sentence(change, line);
    add_line(body, before, line);
    if (reason[0] != '\0') {
        notification_add(
            line, "Причина: %s%s", reason, strchr(".!", reason[strlen(reason) - 1]) ? "" : ".");
        add_line(body, "\r\n", line);
    }
    if (day_words_count_lesson_changes(change) <= LESSON_CHANGES_MAX) {
        day_words_add_lesson_changes(change, "\r\n", line);
        add_line(body, "", line);
    }
    day_words_add_lessons(change->after, line);
    add_line(body, "\r\n", line);
}

static size_t count_lessons(const Day *day)
{
    size_t count = 0;
    for (size_t i = 0; i < day->n_lessons; i++) {
        count += !day->lessons[i]->cancelled && day->lessons[i]->subject_kind == 0;
    }
    return count;
}

static void add_child(const Notice *notification, struct summary_body *body)
{
    char line[NOTIFICATION_TEXT_SIZE] = "";
    const Day *next = notification->next_school_day;
    bool has_lost_lessons = false;
    notification_add(line, "%s, %s", notification->given_name, notification->class_name);
    add_line(body, "\r\n\r\n", line);
    if (notification->lasting_from_day != 0) {
        add_lasting(notification, false, line);
        notification_add(line, ". Ниже названы ближайшие дни, остальные смотрите в дневнике.\r\n");
        add_line(body, "\r\n", line);
    }
    for (size_t i = 0; i < notification->n_day_changes;) {
        struct run run = run_from(notification, i);
        const Change *change = notification->day_changes[i];
        if (change->after->state != STATE(OFF) || change->after->come_slot != 0) {
            run.to = run.from; /* List a day with lessons separately: its lessons differ. */
            run.end = i + 1;
        }
        has_lost_lessons = has_lost_lessons ||
            (change->n_tasks == 0 && count_lessons(change->after) < count_lessons(change->before));
        add_run(run, i == 0 ? "\r\n" : "\r\n\r\n", body);
        if (change->n_tasks > 0) {
            summary_add_to_body(body, "\r\n", "");
            digest_add_tasks(change->tasks, change->n_tasks, body);
        }
        i = run.end;
    }
    if (next != NULL) {
        notification_add(line, "Следующий учебный день: ");
        day_words_add_next_day(next, line);
        add_line(body, "\r\n\r\n", line);
    }
    if (has_lost_lessons) {
        summary_add_to_body(body, next != NULL ? "\r\n" : "\r\n\r\n",
            "Если к отменённым урокам были задания, они перенесены на следующие уроки.");
    }
}

const char *day_text_email(const struct summary *summary, char out[SUMMARY_TEXT_SIZE])
{
    struct summary_body body = {.text = out};
    out[0] = '\0';
    for (size_t i = 0; i < summary->count; i++) {
        if (summary->notifications[i]->n_day_changes > 0) {
            add_child(summary->notifications[i], &body);
        }
    }
    return out;
}
