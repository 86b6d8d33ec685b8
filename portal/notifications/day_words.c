#include "portal/notifications/day_words.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "proto/words/words.h"

#include <stdio.h>
#include <string.h>

#define STATE(name) ZHURNAL__V1__DAY_STATE__DAY_STATE_##name

typedef Zhurnal__V1__DayChange Change;
typedef Zhurnal__V1__PupilDay Day;
typedef Zhurnal__V1__DayLesson Lesson;

/* ---- times ---- */

struct phrase {
    char text[2 * NOTIFICATION_DATE_SIZE];
};

static struct phrase at_minute(const char *preposition, uint32_t minute)
{
    struct phrase phrase;
    snprintf(phrase.text, sizeof phrase.text, "%s%u:%02u", preposition,
        (unsigned)minute / MINUTES_IN_HOUR, (unsigned)minute % MINUTES_IN_HOUR);
    return phrase;
}

static struct phrase at_slot(const char *preposition, uint32_t slot, const char *ending)
{
    struct phrase phrase;
    snprintf(phrase.text, sizeof phrase.text, "%s %u-%s", preposition, (unsigned)slot, ending);
    return phrase;
}

static struct phrase come(const Day *day)
{
    return day->come_minute != 0
        ? at_minute("к ", day->come_minute)
        : at_slot(day->come_slot == 2 ? "ко" : "к", day->come_slot, "му уроку");
}

static struct phrase begin(const Day *day)
{
    return day->begin_minute != 0
        ? at_minute("с ", day->begin_minute)
        : at_slot(notification_with(day->begin_slot), day->begin_slot, "го урока");
}

static struct phrase leave(const Day *day)
{
    return day->leave_minute != 0 ? at_minute("в ", day->leave_minute)
                                  : at_slot("после", day->leave_slot, "го урока");
}

/* ---- what has changed most ---- */

enum kind {
    CLOSED,
    CLOSED_EARLY,
    ONLY_CLUB,
    DISTANT,
    DISTANT_START,
    PARTLY_DISTANT,
    AT_SCHOOL_AGAIN,
    LESSONS_AGAIN,
    NEW_LESSONS,
    START,
    START_AGAIN,
    END,
    OTHER_LESSONS,
};

static bool changes_end(const Change *change)
{
    return strcmp(leave(change->before).text, leave(change->after).text) != 0;
}

static enum kind kind_of(const Change *change)
{
    const Day *before = change->before, *after = change->after;
    if (after->state == STATE(OFF) && before->state == STATE(OFF) &&
        before->come_slot + after->come_slot == 0) {
        return OTHER_LESSONS; /* Still a day off, so only a remote club can have changed. */
    }
    if (after->state == STATE(OFF)) {
        return after->come_slot != 0 ? ONLY_CLUB : change->has_begun ? CLOSED_EARLY : CLOSED;
    }
    if (before->state != after->state) {
        const bool was_planned = before->is_day_off || before->usual_slot != 0;
        return after->state == STATE(DISTANT) ? DISTANT
            : after->state == STATE(MIXED)    ? PARTLY_DISTANT
            : before->state != STATE(OFF)     ? AT_SCHOOL_AGAIN
            : was_planned                     ? LESSONS_AGAIN
                                              : NEW_LESSONS;
    }
    if (after->state != STATE(AT_SCHOOL) && (change->changes_start || changes_end(change))) {
        return after->state == STATE(MIXED) ? PARTLY_DISTANT : DISTANT_START;
    }
    if (change->changes_start) {
        const bool is_usual_again =
            before->begin_slot != before->usual_slot && after->begin_slot == after->usual_slot;
        return is_usual_again ? START_AGAIN : START;
    }
    return changes_end(change) ? END : OTHER_LESSONS;
}

const char *day_words_reason(const Change *change)
{
    const enum kind kind = kind_of(change);
    return kind == CLOSED || kind == CLOSED_EARLY || kind == DISTANT ? change->after->reason : "";
}

/* ---- single lessons ---- */

/* The lesson of this subject (0: of any) that takes place in that slot, or NULL. */
static const Lesson *find_lesson(const Day *day, uint32_t slot, uint64_t subject)
{
    for (size_t i = 0; i < day->n_lessons; i++) {
        const Lesson *lesson = day->lessons[i];
        if (!lesson->cancelled && lesson->slot == slot &&
            (subject == 0 || lesson->subject == subject)) {
            return lesson;
        }
    }
    return NULL;
}

/* Adds the replacement of a subject, such as «геометрия, а не история». */
static void add_other_subject(
    const Lesson *before, const Lesson *after, char out[NOTIFICATION_TEXT_SIZE])
{
    const bool is_taken_back = before->is_replacement && !after->is_replacement;
    notification_add(out, "%s", is_taken_back ? "всё же " : "");
    notification_add_as(after->subject_name, NOTIFICATION_SMALL, out);
    if (!is_taken_back) {
        notification_add(out, ", а не ");
        notification_add_as(before->subject_name, NOTIFICATION_SMALL, out);
    }
}

/* A club is named by its subject, because its lesson number means nothing to a family. */
static void add_name(const Lesson *lesson, char out[NOTIFICATION_TEXT_SIZE])
{
    if (lesson->subject_kind != 0) {
        notification_add(out, "Занятие «%s»", lesson->subject_name);
        return;
    }
    notification_add(out, "%u-й урок (", (unsigned)lesson->slot);
    notification_add_as(lesson->subject_name, NOTIFICATION_SMALL, out);
    notification_add(out, ")");
}

static void add_gone(const Day *after, const Lesson *gone, char out[NOTIFICATION_TEXT_SIZE])
{
    char date[NOTIFICATION_DATE_SIZE];
    const bool is_lesson = gone->subject_kind == 0;
    const Lesson *cancelled = NULL;
    for (size_t i = 0; i < after->n_lessons; i++) {
        if (after->lessons[i]->slot == gone->slot && after->lessons[i]->subject == gone->subject) {
            cancelled = after->lessons[i];
        }
    }
    const uint32_t to_day = cancelled != NULL ? cancelled->moved_to_day : 0;
    add_name(gone, out);
    if (cancelled == NULL) {
        notification_add(out, " больше не стоит в расписании.");
    } else if (to_day == 0) {
        notification_add(out, " %s.", is_lesson ? "отменён" : "отменено");
    } else {
        notification_add(out, " %s на %s.", is_lesson ? "перенесён" : "перенесено",
            to_day == after->day ? "другое время" : notification_date(to_day, false, date));
    }
}

/* Adds what is new about a lesson that takes place, or nothing if only the bells have changed. */
static void add_new(const Day *before, const Lesson *lesson, char out[NOTIFICATION_TEXT_SIZE])
{
    const Lesson *same = find_lesson(before, lesson->slot, lesson->subject);
    const Lesson *other = find_lesson(before, lesson->slot, 0);
    const char *room = lesson->room;
    if (same == NULL && other != NULL) {
        notification_add(out, "%u-й урок: ", (unsigned)lesson->slot);
        add_other_subject(other, lesson, out);
        notification_add(out, ".");
    } else if (same == NULL) {
        add_name(lesson, out);
        notification_add(out, " будет%s%s.", lesson->to_minute != 0 ? " " : "",
            lesson->to_minute != 0 ? at_minute("в ", lesson->from_minute).text : "");
    } else if (strcmp(same->room, room) != 0 && room[0] != '\0') {
        add_name(lesson, out);
        notification_add(out, ": %s%s.", words_before_room(room), room);
    }
}

/* Adds the change of lesson i, if any. i counts the old lessons first, and then the new ones. */
static void add_lesson_change(const Change *change, size_t i, char out[NOTIFICATION_TEXT_SIZE])
{
    const Day *before = change->before, *after = change->after;
    const bool is_old = i < before->n_lessons;
    const Lesson *lesson = is_old ? before->lessons[i] : after->lessons[i - before->n_lessons];
    if (lesson->cancelled || before->state != after->state) {
        return;
    }
    const Lesson *in_place = find_lesson(after, lesson->slot, 0);
    if (!is_old) {
        add_new(before, lesson, out);
    } else if (find_lesson(after, lesson->slot, lesson->subject) == NULL &&
        (in_place == NULL || find_lesson(before, lesson->slot, in_place->subject) != NULL)) {
        add_gone(after, lesson, out);
    }
}

void day_words_add_lesson_changes(
    const Change *change, const char *before, char out[NOTIFICATION_TEXT_SIZE])
{
    for (size_t i = 0; i < change->before->n_lessons + change->after->n_lessons; i++) {
        char line[NOTIFICATION_TEXT_SIZE] = "";
        add_lesson_change(change, i, line);
        notification_add(out, "%s%s", line[0] != '\0' ? before : "", line);
    }
}

size_t day_words_count_lesson_changes(const Change *change)
{
    size_t count = 0;
    for (size_t i = 0; i < change->before->n_lessons + change->after->n_lessons; i++) {
        char line[NOTIFICATION_TEXT_SIZE] = "";
        add_lesson_change(change, i, line);
        count += line[0] != '\0';
    }
    return count;
}

void day_words_add_lessons(const Day *day, char out[NOTIFICATION_TEXT_SIZE])
{
    const char *before = "Расписание: ";
    for (size_t i = 0; i < day->n_lessons; i++) {
        const Lesson *lesson = day->lessons[i];
        if (lesson->cancelled) {
            continue;
        }
        if (lesson->to_minute != 0) {
            notification_add(out, "%s ", at_minute(before, lesson->from_minute).text);
        } else {
            notification_add(out, "%s%u-й ", before, (unsigned)lesson->slot);
        }
        notification_add_as(lesson->subject_name, NOTIFICATION_SMALL, out);
        if (lesson->room[0] != '\0') {
            notification_add(out, " (%s%s)", words_before_room(lesson->room), lesson->room);
        }
        notification_add(out, "%s",
            lesson->remote && (day->state != STATE(DISTANT) || lesson->subject_kind != 0)
                ? " (дистанционно)"
                : "");
        before = ", ";
    }
    notification_add(out, "%s", before[0] == ',' ? "." : "");
    if (day->leave_slot != 0) {
        notification_add(out, " Домой %s.", leave(day).text);
    }
}

/* ---- the whole day ---- */

static void add_other_lessons(const Change *change, char out[NOTIFICATION_TEXT_SIZE])
{
    const bool is_single = day_words_count_lesson_changes(change) == 1;
    for (size_t i = 0; is_single && i < change->after->n_lessons; i++) {
        const Lesson *lesson = change->after->lessons[i];
        const Lesson *before = find_lesson(change->before, lesson->slot, 0);
        if (!lesson->cancelled && before != NULL &&
            find_lesson(change->before, lesson->slot, lesson->subject) == NULL) {
            add_other_subject(before, lesson, out);
            return;
        }
    }
    notification_add(out, "%s", is_single ? "изменение в расписании" : "другое расписание");
}

void day_words_add_headline(const Change *change, char out[NOTIFICATION_TEXT_SIZE])
{
    static const char *const fixed[OTHER_LESSONS + 1] = {
        [CLOSED_EARLY] = "занятий больше не будет",
        [ONLY_CLUB] = "уроков нет, есть занятие",
        [DISTANT] = "уроки дистанционно",
        [PARTLY_DISTANT] = "часть уроков дистанционно",
        [AT_SCHOOL_AGAIN] = "уроки всё же в школе",
        [LESSONS_AGAIN] = "уроки всё же будут",
        [NEW_LESSONS] = "будут уроки",
    };
    const enum kind kind = kind_of(change);
    if (fixed[kind] != NULL) {
        notification_add(out, "%s", fixed[kind]);
    } else if (kind == CLOSED) {
        notification_add(out, "%s нет", change->before->state == STATE(OFF) ? "занятий" : "уроков");
    } else if (kind == DISTANT_START) {
        notification_add(out, "уроки дистанционно %s", begin(change->after).text);
    } else if (kind == END) {
        notification_add(out, "домой %s", leave(change->after).text);
    } else if (kind == OTHER_LESSONS) {
        add_other_lessons(change, out);
    } else {
        notification_add(out, "в школу %s", come(change->after).text);
    }
}

static const char *club_name(const Day *day)
{
    const Lesson *club = find_lesson(day, day->come_slot, 0);
    return club != NULL ? club->subject_name : "занятие";
}

static bool stays_at_home(const Change *change)
{
    return change->after->come_slot == 0 && kind_of(change) != CLOSED_EARLY;
}

void day_words_add_advice(const Change *change, char out[NOTIFICATION_TEXT_SIZE])
{
    const Day *after = change->after;
    const enum kind kind = kind_of(change);
    if (stays_at_home(change) && kind != OTHER_LESSONS) {
        notification_add(out, "В школу идти не нужно.");
    } else if (kind == START || kind == END) {
        notification_add(out, "А не %s.", (kind == START ? come : leave)(change->before).text);
    } else if (kind == ONLY_CLUB) {
        notification_add(out, "%s: приходить %s.", club_name(after), come(after).text);
    } else if (after->come_slot != 0 && kind != START_AGAIN && kind != OTHER_LESSONS) {
        notification_add(out, "Приходить %s.", come(after).text);
    }
    if (kind == DISTANT) {
        notification_add(out, " Уроки %s.", begin(after).text);
    }
}

void day_words_add_frame(const Change *change, char out[NOTIFICATION_TEXT_SIZE])
{
    const Day *before = change->before, *after = change->after;
    const enum kind kind = kind_of(change);
    if (kind == DISTANT) {
        notification_add(out, "в школу не идти, уроки дистанционно %s", begin(after).text);
    } else if (kind == START || kind == START_AGAIN) {
        notification_add(out, "%sприходить %s", kind == START ? "" : "всё же ", come(after).text);
        if (changes_end(change)) {
            notification_add(out, ", домой %s", leave(after).text);
        } else if (kind == START) {
            notification_add(out, ", а не %s", come(before).text);
        }
    } else if (kind == END || kind == DISTANT_START) {
        day_words_add_headline(change, out);
        notification_add(out, ", а не %s", (kind == END ? leave : begin)(before).text);
    } else if (kind == CLOSED || kind == CLOSED_EARLY) {
        day_words_add_headline(change, out);
        notification_add(out, "%s", kind == CLOSED ? ", в школу не идти" : "");
    } else if (kind == ONLY_CLUB) {
        notification_add(
            out, "уроков нет, только %s, приходить %s", club_name(after), come(after).text);
    } else if (kind != OTHER_LESSONS) {
        day_words_add_headline(change, out);
        notification_add(out, ", приходить %s", come(after).text);
    }
}

void day_words_add_sentence(const Change *change, char out[NOTIFICATION_TEXT_SIZE])
{
    const Day *after = change->after;
    const enum kind kind = kind_of(change);
    if (kind == DISTANT) {
        notification_add(out, "уроки пройдут дистанционно, %s%s", begin(after).text,
            after->end_minute != 0 ? at_minute(" до ", after->end_minute).text : "");
    } else if (kind == CLOSED) {
        day_words_add_headline(change, out);
    } else if (kind == OTHER_LESSONS) {
        notification_add(out, "расписание изменилось");
    } else {
        day_words_add_frame(change, out);
    }
    notification_add(out, ".%s", stays_at_home(change) ? " В школу идти не нужно." : "");
}

void day_words_add_next_day(const Day *day, char out[NOTIFICATION_TEXT_SIZE])
{
    char date[NOTIFICATION_DATE_SIZE];
    notification_add_as(
        words_of(WORDS_WEEKDAY, civil_day_weekday(day->day))->printout, NOTIFICATION_SMALL, out);
    notification_add(out, ", %s, %s%s.", notification_date(day->day, false, date),
        day->state == STATE(DISTANT) ? "дистанционно " : "",
        (day->state == STATE(DISTANT) ? begin : come)(day).text);
}
