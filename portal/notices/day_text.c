#include "portal/notices/day_text.h"

#include "base/civil_day.h"
#include "portal/notices/day_words.h"
#include "portal/notices/digest.h"
#include "portal/notices/push_crypto.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <string.h>

enum { SUNDAY = 7, LESSON_CHANGES_MAX = 3 }; /* More changes are a new timetable. */

#define STATE(name) ZHURNAL__V1__DAY_STATE__DAY_STATE_##name

typedef Zhurnal__V1__Notice Notice;
typedef Zhurnal__V1__DayChange Change;
typedef Zhurnal__V1__PupilDay Day;

/* ---- days that have changed alike ---- */

/* Days in a row. */
struct run {
    Change change; /* The first. */
    uint32_t from, to;
    size_t end; /* The notice's next change after them. */
};

static bool follows(uint32_t day, uint32_t before)
{
    const int64_t days = civil_day_number(day) - civil_day_number(before);
    return days == 1 || (days == 2 && civil_day_weekday(before) + 1 == SUNDAY);
}

static struct run run_from(const Notice *notice, size_t first)
{
    char own[NOTICE_TEXT_SIZE] = "";
    struct run run = {.change = *notice->day_changes[first], .end = first + 1};
    run.from = run.to = run.change.after->day;
    run.change.has_begun = false; /* Otherwise no later day would have the same words. */
    day_words_add_frame(&run.change, own);
    for (; run.end < notice->n_day_changes; run.end++) {
        char next[NOTICE_TEXT_SIZE] = "";
        const Change *change = notice->day_changes[run.end];
        day_words_add_frame(change, next);
        /* A last day would say that a new timetable ends there. */
        const bool lasts =
            notice->lasting_from_day != 0 && change->after->day >= notice->lasting_from_day;
        if (own[0] == '\0' || lasts || strcmp(own, next) != 0 ||
            !follows(change->after->day, run.to)) {
            break;
        }
        run.to = change->after->day;
    }
    /* Words about the rest of today would hide that the next days are off too. */
    run.change.has_begun = run.to == run.from && notice->day_changes[first]->has_begun;
    return run;
}

enum date_form { SHORT, DATE, WITH_WEEKDAY };

/* «ср 16.12», «16 декабря», «в среду, 16 декабря,» or «с 16.12 по 18.12» */
static void add_dates(struct run run, enum date_form form, char out[NOTICE_TEXT_SIZE])
{
    char from[NOTICE_DATE_SIZE];
    char to[NOTICE_DATE_SIZE];
    const struct words_row *weekday = words_of(WORDS_WEEKDAY, civil_day_weekday(run.from));
    (void)notice_date(run.from, form == SHORT, from);
    if (run.to != run.from) {
        if (form != SHORT && run.from / NOTICE_MONTH == run.to / NOTICE_MONTH) {
            from[strcspn(from, " ")] = '\0';
        }
        notice_add(out, "%s %s по %s", notice_with(run.from % NOTICE_MONTH), from,
            notice_date(run.to, form == SHORT, to));
    } else if (form == WITH_WEEKDAY) {
        notice_add(out, "%s, %s,", weekday->notice, from);
    } else {
        notice_add(out, "%s%s%s", form == SHORT ? weekday->screen_short : "",
            form == SHORT ? " " : "", from);
    }
}

/* «с 26 ноября новое расписание» */
static void add_lasting(const Notice *notice, bool is_short, char out[NOTICE_TEXT_SIZE])
{
    char date[NOTICE_DATE_SIZE];
    notice_add(out, "%s %s новое расписание", notice_with(notice->lasting_from_day % NOTICE_MONTH),
        notice_date(notice->lasting_from_day, is_short, date));
}

static bool begins_lasting(const Notice *notice)
{
    return notice->lasting_from_day == notice->day_changes[0]->after->day;
}

static bool has_more(const Notice *notice, struct run first)
{
    return first.end < notice->n_day_changes || notice->lasting_from_day != 0;
}

static const Notice *first_notice(const struct summary *summary)
{
    size_t i = 0;
    while (summary->notices[i]->n_day_changes == 0) {
        i++;
    }
    return summary->notices[i];
}

/* ---- SMS and push ---- */

const char *day_text_sms(const struct summary *summary, size_t kept, char out[NOTICE_TEXT_SIZE])
{
    const Notice *notice = first_notice(summary);
    const struct run run = run_from(notice, 0);
    const char *more = has_more(notice, run) ? ". См. дневник" : "";
    char name[NOTICE_TEXT_SIZE] = "";
    char text[NOTICE_TEXT_SIZE] = "";
    char reason[NOTICE_TEXT_SIZE] = ". ";
    notice_add_cut(notice->given_name, SUMMARY_SMS_NAME_MAX, name);
    if (begins_lasting(notice)) {
        add_lasting(notice, true, text);
        notice_add(
            text, ": %s", words_of(WORDS_WEEKDAY, civil_day_weekday(run.from))->screen_short);
    } else {
        add_dates(run, SHORT, text);
    }
    notice_add(text, " ");
    const size_t begun = strlen(text);
    day_words_add_frame(&run.change, text);
    if (notice_letters(name) + notice_letters(text) + notice_letters(more) + 2 >
        SUMMARY_SMS_LETTERS) {
        text[begun] = '\0';
        day_words_add_headline(&run.change, text);
    }
    notice_add(text, "%s", more);
    out[0] = '\0';
    notice_add_cut(name, summary_sms_room(text, strlen(": ")), out);
    notice_add(out, "%s%s", out[0] != '\0' ? ": " : "", text);
    notice_add_as(day_words_reason(&run.change), NOTICE_CAPITAL, reason);
    if (more[0] == '\0' && day_words_reason(&run.change)[0] != '\0' &&
        notice_letters(reason) <= summary_sms_room(out, kept)) {
        notice_add(out, "%s", reason);
    }
    return out;
}

const char *day_text_push(const struct summary *summary, char out[NOTICE_TEXT_SIZE])
{
    enum { TITLE_MAX = 80, TEXT_MAX = 120, CLASS_MAX = 12 }; /* In letters of up to three bytes. */
    static_assert(3 * (TITLE_MAX + TEXT_MAX + CLASS_MAX) + NOTICE_DATE_SIZE <= PUSH_TEXT_MAX,
        "the longest push fits");
    const Notice *notice = first_notice(summary);
    const struct run run = run_from(notice, 0);
    char title[NOTICE_TEXT_SIZE] = "";
    char text[NOTICE_TEXT_SIZE] = "";
    notice_add(title, "%s: ", notice->class_name);
    add_dates(run, WITH_WEEKDAY, title);
    notice_add(title, " ");
    day_words_add_headline(&run.change, title);
    day_words_add_advice(&run.change, text);
    if (day_words_count_lesson_changes(&run.change) == 1 && run.from == run.to) {
        day_words_add_lesson_changes(&run.change, text[0] != '\0' ? " " : "", text);
    }
    if (has_more(notice, run)) {
        notice_add(text, "%s%s", text[0] != '\0' ? " " : "",
            begins_lasting(notice) ? "Это новое расписание." : "Изменились и другие дни.");
    }
    out[0] = '\0';
    notice_add_cut(title, TITLE_MAX, out);
    notice_add(out, "\n");
    notice_add_cut(text[0] != '\0' ? text : "Смотрите в дневнике.", TEXT_MAX, out);
    notice_add(out, "\n%" PRIu32, run.from);
    notice_add_cut(notice->class_name, CLASS_MAX, out);
    return out;
}

/* ---- e-mail ---- */

/* Whether the first changes of all children are of the same days. */
static bool have_same_days(const struct summary *summary, struct run first)
{
    bool have = true;
    for (size_t i = 0; i < summary->count && have; i++) {
        if (summary->notices[i]->n_day_changes > 0) {
            const struct run run = run_from(summary->notices[i], 0);
            have = run.from == first.from && run.to == first.to &&
                !begins_lasting(summary->notices[i]);
        }
    }
    return have;
}

const char *day_text_subject(const struct summary *summary, char out[NOTICE_TEXT_SIZE])
{
    const struct run first = run_from(first_notice(summary), 0);
    size_t children = 0;
    for (size_t i = 0; i < summary->count; i++) {
        children += summary->notices[i]->n_day_changes > 0;
    }
    const bool shares_days = children > 1 && have_same_days(summary, first);
    char text[NOTICE_TEXT_SIZE] = "";
    if (shares_days) {
        add_dates(first, DATE, text);
    }
    for (size_t i = 0; i < summary->count; i++) {
        const Notice *notice = summary->notices[i];
        if (notice->n_day_changes == 0) {
            continue;
        }
        const struct run run = run_from(notice, 0);
        notice_add(text, "%s%s%s ", text[0] != '\0' ? ". " : "", notice->given_name,
            children > 1 || run.from != run.to || begins_lasting(notice) ? ":" : ".");
        if (begins_lasting(notice)) {
            add_lasting(notice, false, text);
            continue;
        }
        if (!shares_days) {
            add_dates(run, DATE, text);
            notice_add(text, " ");
        }
        day_words_add_headline(&run.change, text);
        notice_add(text, "%s", run.end < notice->n_day_changes ? ", и другие изменения" : "");
    }
    out[0] = '\0';
    notice_add_as(text, NOTICE_CAPITAL, out);
    return out;
}

static void add_line(struct summary_body *body, const char *before, char line[NOTICE_TEXT_SIZE])
{
    char capital[NOTICE_TEXT_SIZE] = "";
    notice_add_as(line, NOTICE_CAPITAL, capital);
    summary_add_to_body(body, line[0] != '\0' ? before : "", capital);
    line[0] = '\0';
}

static void add_run(struct run run, const char *before, struct summary_body *body)
{
    char line[NOTICE_TEXT_SIZE] = "";
    const Change *change = &run.change;
    const char *reason = day_words_reason(change);
    add_dates(run, WITH_WEEKDAY, line);
    notice_add(line, " ");
    day_words_add_sentence(change, line);
    add_line(body, before, line);
    if (reason[0] != '\0') {
        notice_add(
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

static void add_child(const Notice *notice, struct summary_body *body)
{
    char line[NOTICE_TEXT_SIZE] = "";
    const Day *next = notice->next_school_day;
    bool has_lost_lessons = false;
    notice_add(line, "%s, %s", notice->given_name, notice->class_name);
    add_line(body, "\r\n\r\n", line);
    if (notice->lasting_from_day != 0) {
        add_lasting(notice, false, line);
        notice_add(line, ". Ниже названы ближайшие дни, остальные смотрите в дневнике.\r\n");
        add_line(body, "\r\n", line);
    }
    for (size_t i = 0; i < notice->n_day_changes;) {
        struct run run = run_from(notice, i);
        const Change *change = notice->day_changes[i];
        if (change->after->state != STATE(OFF) || change->after->come_slot != 0) {
            run.to = run.from; /* Each such day has lessons of its own. */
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
        notice_add(line, "Следующий учебный день: ");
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
        if (summary->notices[i]->n_day_changes > 0) {
            add_child(summary->notices[i], &body);
        }
    }
    return out;
}
