/* What a family sees: the diary, its calendar feed and its printout. */
#include "portal/calendar/ical.h"
#include "tests/lib/archive_fixture.h"
#include "tests/lib/seeded/checks.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { UTC_OFFSET = 180, TEXT_SIZE = 200 };

static unsigned monday_of(const struct seeded *s)
{
    return s->draw.today - s->draw.today % MODEL_WEEK;
}

static unsigned count_pupils(const struct seeded *s)
{
    return s->model.n_classes * MODEL_CLASS_SIZE;
}

#define EACH_LESSON_OF_WEEK(lesson, s, pupil)                                 \
    for (unsigned day = monday_of(s); day < monday_of(s) + MODEL_WEEK; day++) \
        MODEL_EACH_LESSON (lesson, &(s)->model, day)                          \
            if (model_is_of_pupil(lesson, pupil))

static const char *subject_of(const struct model_lesson *l)
{
    return seeded_subjects[l->is_cancelled ? l->page : l->taught_page];
}

static const char *substitute_of(const struct model_lesson *l)
{
    return l->substitute != 0 && !l->is_cancelled ? seeded_teachers[model_first(l->substitute)]
                                                  : "";
}

/* The name that stands first in the text, or "". */
static const char *find_name(const char *text, const char *const *names, size_t count)
{
    const char *name = "";
    const char *place = NULL;
    for (size_t i = 0; i < count; i++) {
        const char *found = strstr(text, names[i]);
        if (found != NULL && (place == NULL || found < place)) {
            name = names[i];
            place = found;
        }
    }
    return name;
}

/* ---- the diary ---- */

#define HOUR                                                                                     \
    "day %u slot %u page %u: %s, kind %u, %u-%u, room %.0u for %.0u, remote %d, by %s, off %d, " \
    "held "                                                                                      \
    "%d"

static const Zhurnal__V1__GetDiaryResponse *read_diary(const struct seeded *s, unsigned pupil)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = SEEDED_PUPIL + pupil;
    request.from_day = seeded_date(monday_of(s));
    request.to_day = seeded_date(monday_of(s) + MODEL_WEEK - 1);
    request.with_hours = true;
    return views_read_as(
        s->f, SEEDED_GUARDIAN + pupil, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
}

static void show_hour(struct seeded_comparison *c, const Zhurnal__V1__DiaryHour *h)
{
    SEEDED_SHOWN(c, HOUR, seeded_day(h->day), h->slot,
        (unsigned)(h->replaced_page != 0 ? h->replaced_page : h->page) - SEEDED_PAGE,
        h->subject_name, h->subject_kind, h->from_minute, h->to_minute,
        (unsigned)strtoul(h->room, NULL, 10),
        (unsigned)strtoul(h->room_changed ? h->usual_room : h->room, NULL, 10), h->remote != NULL,
        h->substitute_name, h->cancelled, h->line != 0);
}

void seeded_check_diaries(const struct seeded *s, struct seeded_comparison *c)
{
    for (unsigned pupil = 0; pupil < count_pupils(s); pupil++) {
        const Zhurnal__V1__GetDiaryResponse *diary = read_diary(s, pupil);
        seeded_set_whose(c, "pupil", pupil);
        for (size_t i = 0; i < diary->n_hours; i++) {
            const Zhurnal__V1__DiaryHour *h = diary->hours[i];
            const Zhurnal__V1__DiaryHour *before = diary->hours[i > 0 ? i - 1 : 0];
            show_hour(c, h);
            if (s->model.is_new && h->day == before->day && h->to_minute != 0 &&
                h->from_minute < before->from_minute) {
                SEEDED_SHOWN(c, "day %u: not in the order of the clock", seeded_day(h->day));
            }
        }
        EACH_LESSON_OF_WEEK (l, s, pupil) {
            SEEDED_EXPECT(c, HOUR, l->day, l->slot, l->page, subject_of(l),
                model_kind_of(&s->model, l->page), l->time.from, l->time.to, l->room, l->usual_room,
                model_is_remote_for(l, pupil), substitute_of(l), l->is_cancelled,
                l->record.number != 0);
        }
    }
}

/* ---- the calendar feed ---- */

#define EVENT "%s to %s: %s, room %.0u, substitute %d, remote %d, off %d"

/* What follows the name up to the end of its line, or "". */
static const char *property(const char *event, const char *name, char out[TEXT_SIZE])
{
    const char *found = strstr(event, name);
    const char *value = found != NULL ? strchr(found, ':') + 1 : "";
    snprintf(out, TEXT_SIZE, "%.*s", (int)strcspn(value, "\r"), value);
    return out;
}

static void unfold(char *text)
{
    for (char *fold = text; (fold = strstr(fold, "\r\n ")) != NULL;) {
        memmove(fold, fold + 3, strlen(fold + 3) + 1);
    }
}

static void show_event(struct seeded_comparison *c, const char *event)
{
    char start[TEXT_SIZE];
    char end[TEXT_SIZE];
    char title[TEXT_SIZE];
    char place[TEXT_SIZE];
    (void)property(event, "\nSUMMARY", title);
    (void)property(event, "\nLOCATION", place);
    SEEDED_SHOWN(c, EVENT, property(event, "\nDTSTART", start), property(event, "\nDTEND", end),
        find_name(title, seeded_subjects, MODEL_PAGES),
        (unsigned)strtoul(place + strcspn(place, "0123456789"), NULL, 10),
        strstr(title, "замена") != NULL, strstr(title, "дистанционно") != NULL,
        strstr(event, "STATUS:CANCELLED") != NULL);
}

/* minute 0: the whole day. */
static const char *moment(unsigned day, unsigned minute, char out[TEXT_SIZE])
{
    const int used = snprintf(out, TEXT_SIZE, "%u", seeded_date(day));
    if (minute != 0) {
        snprintf(out + used, TEXT_SIZE - (size_t)used, "T%02u%02u00Z", (minute - UTC_OFFSET) / 60,
            minute % 60);
    }
    return out;
}

void seeded_check_calendars(const struct seeded *s, struct seeded_comparison *c)
{
    for (unsigned pupil = 0; pupil < count_pupils(s); pupil++) {
        char *feed = ical_write(read_diary(s, pupil), &(struct ical_of){0});
        assert_non_null(feed);
        unfold(feed);
        seeded_set_whose(c, "pupil", pupil);
        for (char *event = feed; (event = strstr(event, "BEGIN:VEVENT")) != NULL;) {
            char *end = strstr(event, "END:VEVENT");
            *end = '\0';
            if (strstr(event, "SUMMARY:Уроков нет") == NULL) {
                show_event(c, event);
            }
            event = end + 1;
        }
        free(feed);
        EACH_LESSON_OF_WEEK (l, s, pupil) {
            char start[TEXT_SIZE];
            char end[TEXT_SIZE];
            const bool is_remote = model_is_remote_for(l, pupil) && !l->is_cancelled;
            SEEDED_EXPECT(c, EVENT, moment(day, l->time.from, start),
                moment(day + (l->time.to == 0), l->time.to, end), subject_of(l),
                is_remote ? 0 : l->room, substitute_of(l)[0] != '\0', is_remote, l->is_cancelled);
        }
    }
}

/* ---- the printed diary ---- */

#define ROW "date %u, %s: %s, room %.0u, remote %d, by %s, absent %d"

char *seeded_print(const struct seeded *s, struct printout_options options)
{
    struct archive_fixture maker;
    options.school = LEDGER_SCHOOL;
    options.now_ms = s->f->ledger.clock_ms;
    options.person = HEAD;
    struct printout *printout = printout_create(&options);
    assert_non_null(printout);
    archive_fixture_init(&maker, s->f);
    maker.person = HEAD;
    if (archive_fixture_answer(&maker, printout_calls(printout)) != STATUS_OK) {
        fail_msg("the paper cannot be made: %s", maker.err.text);
    }
    char *text = strndup((const char *)printout_text(printout).data, printout_text(printout).size);
    assert_non_null(text);
    printout_free(printout);
    return text;
}

/* A row's cells end with tabs. A day's heading has its date after a comma. */
static void show_rows(struct seeded_comparison *c, char *text)
{
    unsigned date = 0;
    for (char *row; (row = strsep(&text, "\n")) != NULL;) {
        if (strstr(row, "\tОтм.") != NULL) {
            date = (unsigned)strtoul(strchr(row, ',') + 1, NULL, 10);
        } else if (date != 0 && find_name(row, seeded_subjects, MODEL_PAGES)[0] != '\0') {
            const char *at = strsep(&row, "\t");
            at += strspn(at, " ");
            const char *subject = strsep(&row, "\t");
            const char *room = strsep(&row, "\t");
            const char *changes = strsep(&row, "\t");
            SEEDED_SHOWN(c, ROW, date, at, find_name(subject, seeded_subjects, MODEL_PAGES),
                (unsigned)strtoul(room, NULL, 10), strstr(changes, "Дистанционно") != NULL,
                find_name(changes, seeded_teachers, MODEL_TEACHERS), strstr(row, "Н") != NULL);
        }
    }
}

/* Only lessons have a number, unless the hour has no time. */
static void expect_row(const struct model *m, struct seeded_comparison *c,
    const struct model_lesson *l, unsigned pupil)
{
    char at[TEXT_SIZE] = "";
    const bool is_on = !l->is_cancelled;
    const bool has_number = model_kind_of(m, l->page) == MODEL_LESSON || l->time.to == 0;
    const int used = has_number ? snprintf(at, sizeof at, "%u.", l->slot) : 0;
    if (is_on && l->time.to != 0) {
        snprintf(at + used, sizeof at - (size_t)used, "%s%u:%02u", has_number ? " " : "",
            l->time.from / 60, l->time.from % 60);
    }
    const bool is_remote = is_on && model_is_remote_for(l, pupil);
    const bool has_room = is_on && !(is_remote && m->is_new);
    SEEDED_EXPECT(c, ROW, seeded_date(l->day) % 100, at, subject_of(l), has_room ? l->room : 0,
        is_remote, substitute_of(l), MODEL_HAS(l->record.absent, pupil));
}

void seeded_check_printed_diaries(const struct seeded *s, struct seeded_comparison *c)
{
    for (unsigned pupil = 0; pupil < count_pupils(s); pupil++) {
        char *text = seeded_print(s,
            (struct printout_options){.kind = PRINTOUT_DIARY,
                .id = SEEDED_PUPIL + pupil,
                .day = seeded_date(monday_of(s))});
        seeded_set_whose(c, "pupil", pupil);
        show_rows(c, text);
        free(text);
        EACH_LESSON_OF_WEEK (l, s, pupil) {
            expect_row(&s->model, c, l, pupil);
        }
    }
}
