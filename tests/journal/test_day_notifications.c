/* What a family reads when a child's day changes: from the events to the texts. */
#include "base/civil_day.h"
#include "portal/notifications/summary.h"
#include "proto/feature_levels.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define CHANNEL(name) ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_##name

enum { THURSDAY = 20261126, FRIDAY = 20261127, FATHER = 32, SHARED_PAGE = 133, GROUP = 140 };

#define WEEK(slot)                                                                           \
    "[{'weekday':1,'slot':" slot "},{'weekday':2,'slot':" slot "},{'weekday':3,'slot':" slot \
    "},{'weekday':4,'slot':" slot "},{'weekday':5,'slot':" slot "}]"
#define SUBSCRIBE(channel, more) \
    "{'subscription_set':{'channel':" #channel ",'address_part':1," more "}}"
#define FROST         "{'calendar_day_set':{'no_lessons':true,'grades':[5],'reason':'мороз'}}"
#define DISTANCE      "{'calendar_day_set':{'as_weekday':2,'remote':true,'reason':'мороз'}}"
#define CANCEL_FIRST  "{'lesson_cancelled':{'page':130,'slot':1}}"
#define CANCEL_MIDDLE "{'lesson_cancelled':{'page':131,'slot':2}}"
#define CANCEL_LAST   "{'lesson_cancelled':{'page':133,'slot':3}}"
#define OTHER_SUBJECT_FIRST                                                        \
    "{'substitution_set':{'absent':21,'substitute':22,'page':130,'held_page':131," \
    "'from_day':20261124,'to_day':20261124}}"

typedef Zhurnal__V1__ListNoticesResponse Reply;

static uint64_t claimed; /* The through_index of the newest DaysProgress. */
static uint32_t today;

static void record_as_portal(struct rules_fixture *f, const char *event, enum rule expected)
{
    (void)rules_begin(f, 0, ZHURNAL__V1__ROLE__ROLE_SYSTEM, today);
    assert_int_equal(story_end_as(f, &ledger_front_end, today, event), expected);
}

static Zhurnal__V1__ChangedDaysQuery claim(struct rules_fixture *f)
{
    Zhurnal__V1__ChangedDaysQuery query = ZHURNAL__V1__CHANGED_DAYS_QUERY__INIT;
    char event[200];
    query.from_index = claimed;
    query.through_index = claimed = f->ledger.last;
    query.day = today;
    snprintf(event, sizeof event,
        "{'days_progress':{'deliverer':1,'from_index':%" PRIu64 ",'through_index':%" PRIu64 "}}",
        query.from_index, query.through_index);
    record_as_portal(f, event, 0);
    return query;
}

static void name_person(struct rules_fixture *f, uint64_t person, const char *name)
{
    struct school_draft *draft =
        rules_begin(f, SECRETARY, ZHURNAL__V1__ROLE__ROLE_SECRETARY, MONDAY);
    Zhurnal__V1__PersonUpdated *updated = DRAFT_ADD(draft, person_updated, PERSON_UPDATED);
    updated->person = person;
    updated->surname_part = draft_part(draft, person, ZHURNAL__V1__BASIS__BASIS_LAW, "Ёлкина");
    updated->given_name_part = draft_part(draft, person, ZHURNAL__V1__BASIS__BASIS_LAW, name);
    assert_int_equal(rules_end(f), 0);
}

/* Anna has three lessons a day. The third is in a group with Vera of 5Б. */
static void form_school(struct rules_fixture *f)
{
    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, SET_UP_DAY + 1);
    STORY(f, DEPUTY, SET_UP_DAY + 1,
        "{'subject_defined':{'subject':122,'name':'Английский','scale':1}},"
        "{'group_formed':{'group':140,'year':100,'name':'1'}},"
        "{'page_opened':{'page':133,'group':140,'subject':122,'year':100}},"
        "{'teaching_assigned':{'teacher':22,'page':133,'from_day':%d}},"
        "{'group_joined':{'group':140,'pupil':41}},{'group_joined':{'group':140,'pupil':43}},"
        "{'bell_schedule_set':{'weekdays':[1,2,3,4,5],'bells':["
        "{'slot':1,'from_minute':510,'to_minute':550},{'slot':2,'from_minute':560,'to_minute':600},"
        "{'slot':3,'from_minute':615,'to_minute':655},{'slot':4,'from_minute':670,'to_minute':710}]"
        "}}",
        SET_UP_DAY + 1);
    STORY(f, DEPUTY, SET_UP_DAY + 1,
        "{'timetable_set':{'page':130,'hours':" WEEK(
            "1") "}},"
                 "{'timetable_set':{'page':131,'hours':" WEEK(
                     "2") "}},"
                          "{'timetable_set':{'page':133,'hours':" WEEK("3") "}}");
    today = MONDAY;
    rules_wait_until(f, MONDAY, AT(15, 0));
    name_person(f, ANNA, "Анна");
    name_person(f, GUARDIAN, "Мария");
    STORY(f, GUARDIAN, MONDAY, SUBSCRIBE(1, "'topics':[2,3,5]") "," SUBSCRIBE(2, "'topics':[2,5]"));
}

static int set_up(void **state)
{
    const int status = rules_set_up(state);
    form_school(*state);
    claimed = 0;
    (void)claim(*state);
    return status;
}

static const Reply *ask(struct rules_fixture *f, Zhurnal__V1__ListNoticesRequest request)
{
    request.base.descriptor = &zhurnal__v1__list_notices_request__descriptor;
    request.with_all_topics = request.with_push = true;
    return views_read_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request);
}

static const Reply *told(struct rules_fixture *f)
{
    Zhurnal__V1__ChangedDaysQuery query = claim(f);
    return ask(f, (Zhurnal__V1__ListNoticesRequest){.changed_days = &query});
}

/* Its count is 0 if the person gets nothing there. */
static struct summary message_to(const Reply *reply, uint64_t person, unsigned channel)
{
    static const Zhurnal__V1__Notice *found[4];
    struct summary summary = {.notifications = found, .today = today};
    for (size_t i = 0; i < reply->n_notices; i++) {
        const Zhurnal__V1__Notice *notification = reply->notices[i];
        if (notification->ref->person == person && notification->ref->channel == channel) {
            found[summary.count++] = notification;
            summary.is_of_days = notification->n_day_changes > 0;
        }
    }
    return summary;
}

static char text[SUMMARY_TEXT_SIZE];

static const char *sms_to(const Reply *reply, uint64_t person)
{
    const struct summary summary = message_to(reply, person, CHANNEL(SMS));
    return summary.count > 0 ? summary_sms(&summary, "Школа № 12", text) : "";
}

static const char *sms(const Reply *reply)
{
    return sms_to(reply, GUARDIAN);
}

static const char *word(const Reply *reply, const char *(*how)(const struct summary *, char *))
{
    const struct summary summary = message_to(reply, GUARDIAN, CHANNEL(EMAIL));
    return summary.count > 0 ? how(&summary, text) : "";
}

static void give_homework(struct rules_fixture *f, uint32_t due_day)
{
    STORY(f, TEACHER, MONDAY,
        STORY_LESSON ",{'homework_set':{'lesson':%d,'text':'№ 412','due_day':%u}}", LESSON, PAGE, 1,
        LESSON, due_day);
}

/* ---- the texts ---- */

static void a_closed_school_is_told_and_taken_back(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event frost = STORY(f, DEPUTY, TUESDAY, FROST);
    const Reply *reply = told(f);
    assert_string_equal(sms(reply), "Школа 12. Анна: вт 24.11 уроков нет, в школу не идти. Мороз");
    assert_string_equal(word(reply, summary_push),
        "5А: во вторник, 24 ноября, уроков нет\nВ школу идти не нужно.\n202611245А");
    assert_string_equal(word(reply, summary_subject), "Анна. 24 ноября уроков нет");
    assert_string_equal(word(reply, summary_text),
        "Анна, 5А\r\nВо вторник, 24 ноября, уроков нет. В школу идти не нужно.\r\nПричина: "
        "мороз.\r\n\r\n"
        "Следующий учебный день: среда, 25 ноября, к 8:30.\r\n"
        "Если к отменённым урокам были задания, они перенесены на следующие уроки.");
    assert_int_equal(reply->n_families, 3);
    assert_int_equal(reply->changed_day, TUESDAY);
    assert_int_equal(story_void(f, DEPUTY, TUESDAY, frost), 0);
    assert_string_equal(
        sms(told(f)), "Школа 12. Анна: вт 24.11 уроки всё же будут, приходить к 8:30");
}

static void each_kind_of_change_has_its_words(void **state)
{
    static const struct {
        const char *event, *sms, *subject, *push, *taken_back;
    } cases[] = {
        {DISTANCE, "Школа 12. Анна: вт 24.11 в школу не идти, уроки дистанционно с 8:30",
            "Анна. 24 ноября уроки дистанционно", "В школу идти не нужно. Уроки с 8:30.",
            "Школа 12. Анна: вт 24.11 уроки всё же в школе, приходить к 8:30"},
        {CANCEL_FIRST, "Школа 12. Анна: вт 24.11 приходить к 9:20, а не к 8:30",
            "Анна. 24 ноября в школу к 9:20", "А не к 8:30. 1-й урок (математика) отменён.",
            "Школа 12. Анна: вт 24.11 всё же приходить к 8:30"},
        {CANCEL_LAST, "Школа 12. Анна: вт 24.11 домой в 10:00, а не в 10:55",
            "Анна. 24 ноября домой в 10:00", "А не в 10:55. 3-й урок (английский) отменён.",
            "Школа 12. Анна: вт 24.11 домой в 10:55, а не в 10:00"},
        {CANCEL_FIRST "," CANCEL_LAST, "Школа 12. Анна: вт 24.11 приходить к 9:20, домой в 10:00",
            "Анна. 24 ноября в школу к 9:20", "А не к 8:30.", NULL},
    };
    struct rules_fixture *f = *state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct rules_event event = STORY(f, DEPUTY, TUESDAY, "%s", cases[i].event);
        const Reply *reply = told(f);
        assert_string_equal(sms(reply), cases[i].sms);
        assert_string_equal(word(reply, summary_subject), cases[i].subject);
        assert_non_null(strstr(word(reply, summary_push), cases[i].push));
        assert_null(strstr(text, "Анна"));
        assert_null(strstr(text, "ороз"));
        if (cases[i].taken_back != NULL) {
            assert_int_equal(story_void(f, DEPUTY, TUESDAY, event), 0);
            assert_string_equal(sms(told(f)), cases[i].taken_back);
        }
    }
}

static void a_distance_day_never_says_come(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, TUESDAY, DISTANCE);
    (void)claim(f);
    STORY(f, DEPUTY, TUESDAY, CANCEL_FIRST);
    assert_string_equal(
        sms(told(f)), "Школа 12. Анна: вт 24.11 уроки дистанционно с 9:20, а не с 8:30");
}

static void nor_does_the_notice_of_a_far_lesson(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, 20261215, DISTANCE "," CANCEL_FIRST);
    const Reply *reply =
        ask(f, (Zhurnal__V1__ListNoticesRequest){.after_index = f->ledger.last - 1});
    assert_string_equal(sms(reply), "Школа 12. Анна: 15.12 Математика, 1-й урок отменён");
}

static void another_subject_costs_no_sms_and_names_the_homework(void **state)
{
    struct rules_fixture *f = *state;
    give_homework(f, TUESDAY);
    STORY(f, TEACHER, MONDAY, "{'work_planned':{'page':130,'due_day':%d,'work_kind':2}}", TUESDAY);
    STORY(f, DEPUTY, TUESDAY, OTHER_SUBJECT_FIRST);
    const Reply *reply = told(f);
    assert_string_equal(sms(reply), "");
    assert_non_null(strstr(word(reply, summary_subject), ", а не математика"));
    assert_non_null(
        strstr(word(reply, summary_text), "Математика: № 412 (перенесено на 25 ноября)"));
    assert_non_null(strstr(text, "Расписание: 8:30 "));
    assert_non_null(strstr(text, "Математика: контрольная работа в этот день не состоится"));
}

static void classmates_share_a_day_but_not_their_own_homework(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY, "{'group_joined':{'group':140,'pupil':42}}");
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_LINK, FATHER, FATHER, BORIS, "false");
    STORY(f, FATHER, MONDAY, SUBSCRIBE(1, "'topics':[3,5]"));
    STORY(f, TEACHER, MONDAY,
        STORY_LESSON ",{'homework_set':{'lesson':%d,'text_part':1,'pupils':[41],'due_day':%d}}",
        LESSON, PAGE, 1, LESSON, TUESDAY);
    (void)claim(f);
    STORY(f, DEPUTY, TUESDAY, CANCEL_MIDDLE);
    const Reply *reply = told(f);
    const Zhurnal__V1__OutlookLine *of_anna =
        message_to(reply, GUARDIAN, CHANNEL(EMAIL)).notifications[0]->day_changes[0]->tasks[0];
    const Zhurnal__V1__OutlookLine *of_boris =
        message_to(reply, FATHER, CHANNEL(EMAIL)).notifications[0]->day_changes[0]->tasks[0];
    assert_string_not_equal(of_anna->homework, "");
    assert_string_equal(of_boris->homework, "");
}

#define BELLS(first)                                                                           \
    "{'bell_schedule_set':{'weekdays':[1,2,3,4,5],'bells':[{'slot':1,'from_minute':" first "," \
    "'to_minute':550},{'slot':2,'from_minute':560,'to_minute':600},"                           \
    "{'slot':3,'from_minute':615,'to_minute':655}]}}"

static void a_new_timetable_is_not_told_as_a_change_of_some_days(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, TUESDAY, BELLS("520"));
    STORY(f, DEPUTY, WEDNESDAY, BELLS("510"));
    assert_string_equal(sms(told(f)), "Школа 12. Анна: вт 24.11 приходить к 8:40, а не к 8:30");
    STORY(f, DEPUTY, THURSDAY, BELLS("480"));
    const Reply *reply = told(f);
    assert_string_equal(
        sms(reply), "Анна: с 26.11 новое расписание: чт в школу к 8:00. См. дневник");
    assert_string_equal(word(reply, summary_subject), "Анна: с 26 ноября новое расписание");
    assert_non_null(strstr(word(reply, summary_text), "С 26 ноября новое расписание."));
    assert_non_null(strstr(word(reply, summary_push), "Это новое расписание."));
}

static void bells_of_one_day_are_no_new_timetable(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, 20261203, BELLS("520")); /* Its next week is beyond the 14 days. */
    STORY(f, DEPUTY, 20261204, BELLS("510"));
    assert_string_equal(sms(told(f)), "Школа 12. Анна: чт 3.12 приходить к 8:40, а не к 8:30");
    STORY(f, DEPUTY, 20261201, FROST);
    (void)claim(f);
    STORY(f, DEPUTY, TUESDAY, BELLS("520")); /* Its next week is off. */
    STORY(f, DEPUTY, WEDNESDAY, BELLS("510"));
    assert_string_equal(sms(told(f)), "Школа 12. Анна: вт 24.11 приходить к 8:40, а не к 8:30");
    STORY(f, DEPUTY, 20261204, BELLS("480"));
    assert_non_null(strstr(sms(told(f)), "с 4.12 новое расписание"));
}

static void days_in_a_row_share_one_sms_of_70_letters(void **state)
{
    struct rules_fixture *f = *state;
    for (uint32_t day = TUESDAY; day <= THURSDAY; day++) {
        STORY(f, DEPUTY, day, FROST);
    }
    assert_string_equal(
        sms(told(f)), "Школа 12. Анна: с 24.11 по 26.11 уроков нет, в школу не идти. Мороз");
    name_person(f, ANNA, "Александра-Виктория");
    STORY(f, DEPUTY, FRIDAY, FROST);
    STORY(f, DEPUTY, 20261201, DISTANCE);
    assert_string_equal(
        sms(told(f)), "Александра-Викт…: пт 27.11 уроков нет, в школу не идти. См. дневник");
}

/* ---- who hears of what ---- */

static void only_the_net_difference_is_told(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, TUESDAY,
        "{'substitution_set':{'absent':21,'substitute':22,'from_day':20261124,'to_day':20261124}}");
    for (int i = 0; i < 99; i++) {
        STORY(f, DEPUTY, TUESDAY, "{'timetable_set':{'page':130,'hours':" WEEK("4") "}}");
        STORY(f, DEPUTY, TUESDAY, "{'timetable_set':{'page':130,'hours':" WEEK("1") "}}");
    }
    assert_int_equal(told(f)->n_notices, 0);
    STORY(f, DEPUTY, TUESDAY, "{'timetable_set':{'page':130,'hours':" WEEK("2") "}}");
    STORY(f, DEPUTY, TUESDAY, "{'timetable_set':{'page':131,'hours':" WEEK("1") "}}");
    const Reply *reply = told(f);
    assert_int_equal(reply->n_notices, 1);
    assert_int_equal(reply->notices[0]->n_day_changes, 9);
}

static void a_day_off_holds_in_a_shared_group_and_for_a_moved_lesson(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, WEDNESDAY,
        "{'lesson_moved':{'page':130,'slot':1,'to_day':20261124,'to_slot':4}}");
    (void)claim(f);
    STORY(f, DEPUTY, TUESDAY, "{'calendar_day_set':{'no_lessons':true,'class_ids':[110]}}");
    assert_string_equal(sms(told(f)), "Школа 12. Анна: вт 24.11 уроков нет, в школу не идти");
    STORY(f, DEPUTY, THURSDAY,
        "{'lesson_moved':{'page':130,'slot':1,'to_day':20261124,'to_slot':2}}");
    assert_non_null(strstr(sms(told(f)), "вт 24.11 уроки всё же будут"));
}

static void a_new_pupil_is_told_and_one_who_has_left_is_not(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_ENROL "," STORY_LINK, 44, 44, CLASS,
        GUARDIAN, 44, "false");
    STORY(f, SECRETARY, MONDAY, "{'pupil_left':{'pupil':41,'class_id':110,'leaving_reason':1}}");
    STORY(f, DEPUTY, TUESDAY, FROST);
    const struct summary summary = message_to(told(f), GUARDIAN, CHANNEL(SMS));
    assert_int_equal(summary.count, 1);
    assert_int_equal(summary.notifications[0]->ref->pupil, 44);
    assert_int_equal(summary.notifications[0]->n_day_changes, 1);
}

static void a_parent_who_is_restricted_now_gets_nothing(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, TUESDAY, FROST);
    Zhurnal__V1__ChangedDaysQuery query = claim(f);
    STORY(f, SECRETARY, MONDAY, STORY_LINK, GUARDIAN, ANNA, "true");
    assert_int_equal(
        ask(f, (Zhurnal__V1__ListNoticesRequest){.changed_days = &query})->n_notices, 0);
}

static void a_digest_keeps_lessons_that_it_can_tell_in_time(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, SUBSCRIBE(1, "'digest_topics':[3,5],'digest_hour':18"));
    STORY(f, DEPUTY, TUESDAY, CANCEL_MIDDLE);
    assert_int_equal(told(f)->n_notices, 0);
    STORY(f, DEPUTY, WEDNESDAY, CANCEL_FIRST);
    assert_string_equal(word(told(f), summary_subject), "Анна. 25 ноября в школу к 9:20");
    rules_wait_until(f, MONDAY, AT(19, 0));
    STORY(f, DEPUTY, TUESDAY, OTHER_SUBJECT_FIRST);
    assert_int_equal(told(f)->n_notices, 1);
}

static void a_day_that_has_begun_counts_less(void **state)
{
    struct rules_fixture *f = *state;
    today = TUESDAY;
    rules_wait_until(f, TUESDAY, AT(8, 35));
    STORY(f, DEPUTY, TUESDAY, CANCEL_FIRST);
    assert_string_equal(sms(told(f)), "");
    STORY(f, DEPUTY, TUESDAY, CANCEL_LAST);
    assert_non_null(strstr(sms(told(f)), "домой в 10:00"));
    rules_wait_until(f, TUESDAY, AT(10, 0));
    STORY(f, DEPUTY, TUESDAY, CANCEL_MIDDLE);
    assert_int_equal(told(f)->n_notices, 0);
}

static void a_child_who_is_at_school_is_not_told_to_stay_at_home(void **state)
{
    struct rules_fixture *f = *state;
    today = TUESDAY;
    rules_wait_until(f, TUESDAY, AT(9, 0));
    STORY(f, DEPUTY, TUESDAY, FROST);
    const Reply *reply = told(f);
    assert_string_equal(sms(reply), "Школа 12. Анна: вт 24.11 занятий больше не будет. Мороз");
    assert_null(strstr(word(reply, summary_push), "идти"));
    assert_non_null(strstr(word(reply, summary_text), "занятий больше не будет.\r\nПричина"));
}

static void a_closing_at_noon_does_not_hide_tomorrow(void **state)
{
    struct rules_fixture *f = *state;
    today = TUESDAY;
    rules_wait_until(f, TUESDAY, AT(9, 0));
    STORY(f, DEPUTY, TUESDAY, FROST);
    STORY(f, DEPUTY, WEDNESDAY, FROST);
    assert_non_null(strstr(sms(told(f)), "с 24.11 по 25.11 уроков нет"));
}

static void what_is_left_of_a_day_is_named(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, TUESDAY,
        "{'subject_defined':{'subject':123,'name':'ГПД','scale':1,'subject_kind':2}},"
        "{'page_opened':{'page':134,'class_id':110,'subject':123,'year':100}},"
        "{'timetable_set':{'page':134,'hours':" WEEK("4") "}}");
    (void)claim(f);
    STORY(f, DEPUTY, TUESDAY, CANCEL_FIRST "," CANCEL_MIDDLE "," CANCEL_LAST);
    const Reply *reply = told(f);
    assert_string_equal(
        sms(reply), "Школа 12. Анна: вт 24.11 уроков нет, только ГПД, приходить к 11:10");
    assert_non_null(strstr(word(reply, summary_push), "ГПД: приходить к 11:10."));
}

static void an_sms_that_has_waited_keeps_only_what_no_later_one_says(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__NoticeRef ref = ZHURNAL__V1__NOTICE_REF__INIT;
    ref.pupil = ANNA;
    ref.person = GUARDIAN;
    ref.channel = CHANNEL(SMS);
    STORY(f, DEPUTY, TUESDAY, CANCEL_LAST);
    Zhurnal__V1__ChangedDaysQuery query = claim(f);
    const Zhurnal__V1__ListNoticesRequest again = {.changed_days = &query, .only = &ref};
    STORY(f, DEPUTY, TUESDAY, CANCEL_FIRST);
    (void)claim(f);
    assert_non_null(strstr(sms(ask(f, again)), "домой в 10:00"));
    STORY(f, DEPUTY, TUESDAY, FROST);
    assert_int_equal(ask(f, again)->n_notices, 1);
    (void)claim(f);
    assert_int_equal(ask(f, again)->n_notices, 0);
    STORY(f, DEPUTY, WEDNESDAY, CANCEL_FIRST);
    query = claim(f);
    STORY(f, DEPUTY, WEDNESDAY, CANCEL_LAST);
    (void)claim(f);
    assert_non_null(strstr(sms(ask(f, again)), "приходить к 9:20, домой в 10:00"));
}

/* ---- claims, and older portals ---- */

static size_t count_released(struct rules_fixture *f, bool with_days)
{
    return ask(f,
        (Zhurnal__V1__ListNoticesRequest){
            .after_index = f->ledger.last - 1, .with_days = with_days})
        ->n_notices;
}

static void a_cancellation_is_never_lost_between_old_and_new_portals(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, 20261204, CANCEL_FIRST);
    assert_int_equal(count_released(f, false), 2);
    assert_int_equal(count_released(f, true), 0);
    assert_int_equal(told(f)->n_notices, 2);
    STORY(f, DEPUTY, 20261207, CANCEL_FIRST); /* The fifteenth day. */
    assert_int_equal(count_released(f, true), 2);
    assert_int_equal(told(f)->n_notices, 0);
}

static void the_upgrade_sends_nothing(void **state)
{
    assert_int_equal(rules_set_up_at(state, LEVEL_OF_SIGNATURES), 0);
    struct rules_fixture *f = *state;
    form_school(f);
    /* The two levels give this moved lesson different rooms. */
    STORY(f, DEPUTY, WEDNESDAY,
        "{'lesson_moved':{'page':130,'slot':1,'to_day':20261124,'to_slot':4}}");
    STORY(f, DEPUTY, TUESDAY,
        "{'timetable_set':{'page':130,'hours':[{'weekday':3,'slot':1,'room':'7'}]}}");
    assert_null(ask(f, (Zhurnal__V1__ListNoticesRequest){.asks_pending_days = true})->pending_days);
    rules_raise_level(f, LEVEL_OF_FAMILIES);
    claimed = 0;
    Zhurnal__V1__ChangedDaysQuery first = claim(f);
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.changed_days = &first;
    assert_int_equal(views_try_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), &request),
        STATUS_INVALID);
    assert_int_equal(told(f)->n_notices, 0);
    record_as_portal(f, "{'days_progress':{'deliverer':2,'through_index':5}}", RULE_TAKEN_OVER);
}

static Zhurnal__V1__PendingDays pending(struct rules_fixture *f)
{
    Zhurnal__V1__ChangedDaysQuery query = ZHURNAL__V1__CHANGED_DAYS_QUERY__INIT;
    Zhurnal__V1__ListNoticesRequest request = {.asks_pending_days = true};
    query.through_index = ask(f, request)->pending_days->index;
    query.from_index = claimed;
    query.day = today;
    request.changed_days = query.through_index != 0 ? &query : NULL;
    Zhurnal__V1__PendingDays found = *ask(f, request)->pending_days;
    found.index = query.through_index;
    return found;
}

static void the_hashes_follow_the_difference(void **state)
{
    struct rules_fixture *f = *state;
    give_homework(f, TUESDAY);
    assert_int_equal(pending(f).index, 0);
    const struct rules_event frost = STORY(f, DEPUTY, TUESDAY, FROST);
    const Zhurnal__V1__PendingDays closed = pending(f);
    assert_true(closed.today_hash == 0 && closed.later_hash != 0 && closed.closing_hash != 0);
    const struct rules_event cancelled = STORY(f, DEPUTY, FRIDAY, CANCEL_MIDDLE);
    assert_int_not_equal(pending(f).later_hash, closed.later_hash);
    assert_int_equal(pending(f).closing_hash, closed.closing_hash);
    assert_int_equal(story_void(f, DEPUTY, TUESDAY, frost), 0);
    assert_int_equal(story_void(f, DEPUTY, FRIDAY, cancelled), 0);
    assert_true(pending(f).index == f->ledger.last && pending(f).later_hash == 0);
}

/* ---- no limit drops a notice ---- */

static void a_large_entry_is_read_in_parts(void **state)
{
    enum { FAMILIES = 30, LESSONS = 40 };
    struct rules_fixture *f = *state;
    char events[LESSONS * 80] = "";
    for (int pupil = 500; pupil < 500 + 2 * FAMILIES; pupil += 2) {
        STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_PERSON "," STORY_ENROL "," STORY_LINK,
            pupil, pupil + 1, pupil, CLASS, pupil + 1, pupil, "false");
        STORY(f, (unsigned)pupil + 1, MONDAY,
            SUBSCRIBE(1, "'topics':[5]") "," SUBSCRIBE(2, "'topics':[5]"));
    }
    for (int i = 0; i < LESSONS; i++) {
        snprintf(events + strlen(events), sizeof events - strlen(events),
            "%s{'day':%u,'lesson_cancelled':{'page':130,'slot':1}}", i > 0 ? "," : "",
            civil_day_of_number(civil_day_number(20261207) + (int64_t)i / 5 * 7 + i % 5));
    }
    STORY(f, DEPUTY, MONDAY, "%s", events);
    Zhurnal__V1__ListNoticesRequest request = {.after_index = f->ledger.last - 1};
    request.parts = ask(f, request)->parts;
    size_t count = 0;
    for (request.part = 1; request.part <= request.parts; request.part++) {
        count += ask(f, request)->n_notices;
    }
    assert_int_equal(count, (FAMILIES + 1) * 2 * LESSONS);
}

/* ---- each parent is a person ---- */

static const Reply *miss_lesson(struct rules_fixture *f)
{
    STORY(f, TEACHER, MONDAY,
        STORY_LESSON ",{'attendance_taken':{'lesson':%d,'exceptions':[{'pupil':41,'code':1}]}}",
        LESSON, PAGE, 1, LESSON);
    return ask(f, (Zhurnal__V1__ListNoticesRequest){.after_index = f->ledger.last - 1});
}

static void report_absence(struct rules_fixture *f)
{
    STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_LINK, FATHER, FATHER, ANNA, "false");
    STORY(f, FATHER, MONDAY, SUBSCRIBE(2, "'topics':[2]"));
    STORY(f, GUARDIAN, MONDAY,
        "{'absence_reported':{'pupil':41,'from_day':%d,'to_day':%d,'absence_reason':1}}", MONDAY,
        MONDAY);
}

static const char *reporter_shown_to(struct rules_fixture *f, uint64_t reader)
{
    Zhurnal__V1__ListAbsencesRequest request = ZHURNAL__V1__LIST_ABSENCES_REQUEST__INIT;
    request.of_case = reader == DEPUTY ? 0 : ZHURNAL__V1__LIST_ABSENCES_REQUEST__OF_PUPIL;
    request.pupil = reader == DEPUTY ? 0 : ANNA;
    request.from_day = MONDAY;
    const Zhurnal__V1__ListAbsencesResponse *reply =
        views_read_as(f, reader, 0, VIEWS_CALL(list_absences, reads_list_absences), &request);
    assert_int_equal(reply->n_reports, 1);
    return reply->reports[0]->author_name;
}

static void the_other_parent_hears_who_has_reported_an_absence(void **state)
{
    report_absence(*state);
    const Reply *reply = miss_lesson(*state);
    assert_int_equal(reply->n_notices, 1);
    assert_non_null(strstr(sms_to(reply, FATHER), ". Сообщил(а): Мария"));
    assert_non_null(strstr(reporter_shown_to(*state, FATHER), "Мария"));
}

static bool lacks_reason(struct rules_fixture *f, bool with_days)
{
    Zhurnal__V1__DigestProgress digests = ZHURNAL__V1__DIGEST_PROGRESS__INIT;
    digests.hour = 18;
    digests.through_index = f->ledger.last;
    const Zhurnal__V1__ListNoticesRequest request = {
        .digest = &digests, .outlooks_from_person = 1, .with_days = with_days};
    return ask(f, request)->notices[0]->outlook->lacks_reason;
}

static void a_report_is_a_reason_only_for_a_caller_that_knows_days(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, SUBSCRIBE(1, "'digest_topics':[2],'digest_hour':18"));
    report_absence(f);
    (void)miss_lesson(f);
    assert_true(lacks_reason(f, false));
    assert_false(lacks_reason(f, true));
}

static void a_restricted_parent_is_neither_named_nor_reached(void **state)
{
    struct rules_fixture *f = *state;
    report_absence(f);
    STORY(f, SECRETARY, MONDAY, STORY_LINK, GUARDIAN, ANNA, "true");
    const Reply *reply = miss_lesson(f);
    assert_int_equal(reply->n_notices, 1);
    assert_int_equal(reply->notices[0]->ref->person, FATHER);
    assert_string_equal(reply->notices[0]->reported_by, "");
    assert_int_equal(reply->notices[0]->reporter, 0);
    assert_string_equal(reporter_shown_to(f, FATHER), "");
    assert_non_null(strstr(reporter_shown_to(f, DEPUTY), "Мария"));
}

/* ---- homework and works ---- */

static const Zhurnal__V1__GetDiaryResponse *read_week(struct rules_fixture *f, uint32_t from)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = ANNA;
    request.from_day = from;
    request.to_day = FRIDAY;
    request.with_hours = request.with_planned_works = true;
    return views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
}

/* 0: it has not moved on. It must not matter on which day the read begins. */
static uint32_t day_of_carried(struct rules_fixture *f)
{
    uint32_t days[2] = {0};
    for (int k = 0; k < 2; k++) {
        const Zhurnal__V1__GetDiaryResponse *diary = read_week(f, k == 0 ? MONDAY : WEDNESDAY);
        for (size_t i = 0; i < diary->n_hours; i++) {
            days[k] = diary->hours[i]->n_carried > 0 ? diary->hours[i]->day : days[k];
        }
    }
    assert_int_equal(days[0], days[1]);
    return days[0];
}

static const char *digest_subject_of(struct rules_fixture *f)
{
    Zhurnal__V1__DigestProgress digests = ZHURNAL__V1__DIGEST_PROGRESS__INIT;
    digests.hour = 18;
    digests.through_index = f->ledger.last;
    struct summary summary =
        message_to(ask(f,
                       (Zhurnal__V1__ListNoticesRequest){
                           .digest = &digests, .outlooks_from_person = 1, .with_days = true}),
            GUARDIAN, CHANNEL(EMAIL));
    summary.digest_day = MONDAY;
    return summary_subject(&summary, text);
}

static void homework_moves_on_and_a_test_is_not_announced_without_their_lesson(void **state)
{
    static const char *const losses[] = {FROST, CANCEL_FIRST, OTHER_SUBJECT_FIRST,
        "{'timetable_set':{'page':130,'hours':[{'weekday':3,'slot':1}]}}"};
    struct rules_fixture *f = *state;
    give_homework(f, TUESDAY);
    STORY(f, GUARDIAN, MONDAY, SUBSCRIBE(1, "'digest_topics':[3,5],'digest_hour':18"));
    STORY(f, TEACHER, MONDAY, "{'work_planned':{'page':130,'due_day':%d,'work_kind':2}}", TUESDAY);
    for (size_t i = 0; i < sizeof losses / sizeof *losses; i++) {
        assert_int_equal(day_of_carried(f), 0);
        assert_non_null(strstr(digest_subject_of(f), "завтра контрольная"));
        const struct rules_event event = STORY(f, DEPUTY, TUESDAY, "%s", losses[i]);
        assert_int_equal(day_of_carried(f), WEDNESDAY);
        assert_true(read_week(f, MONDAY)->planned_works[0]->lesson_is_off);
        assert_null(strstr(digest_subject_of(f), "контрольная"));
        assert_int_equal(strstr(text, "Анна: завтра уроков нет") != NULL, i == 0);
        assert_int_equal(story_void(f, DEPUTY, TUESDAY, event), 0);
    }
}

static void a_day_that_has_only_a_club_is_no_headline(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, SUBSCRIBE(1, "'digest_topics':[3,5],'digest_hour':18"));
    STORY(f, DEPUTY, TUESDAY,
        "{'timetable_set':{'page':130}},{'timetable_set':{'page':131}},{'timetable_set':{'page':"
        "133}},"
        "{'subject_defined':{'subject':123,'name':'Шахматы','scale':1,'subject_kind':2}},"
        "{'page_opened':{'page':134,'class_id':110,'subject':123,'year':100}},"
        "{'timetable_set':{'page':134,'hours':" WEEK("4") "}}");
    assert_null(strstr(digest_subject_of(f), "уроков нет"));
}

static void homework_stays_at_a_lesson_that_is_only_not_recorded(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, SET_UP_DAY + 2,
        "{'timetable_set':{'page':130,'hours':[{'weekday':3,'slot':1}]}}");
    STORY(f, DEPUTY, TUESDAY,
        "{'substitution_set':{'absent':22,'substitute':21,'page':131,'held_page':130,"
        "'from_day':20261124,'to_day':20261124}}");
    give_homework(f, TUESDAY);
    assert_int_equal(day_of_carried(f), 0);
}

static void a_diary_below_level_13_keeps_its_hours(void **state)
{
    assert_int_equal(rules_set_up_at(state, LEVEL_OF_SIGNATURES), 0);
    struct rules_fixture *f = *state;
    form_school(f);
    give_homework(f, TUESDAY);
    STORY(f, DEPUTY, TUESDAY, "{'calendar_day_set':{'no_lessons':true,'class_ids':[110]}}");
    assert_int_equal(day_of_carried(f), 0);
    assert_int_equal(read_week(f, TUESDAY)->hours[0]->page, SHARED_PAGE);
    rules_raise_level(f, LEVEL_OF_FAMILIES);
    assert_int_equal(day_of_carried(f), WEDNESDAY);
    assert_int_equal(read_week(f, TUESDAY)->hours[0]->page, SHARED_PAGE);
    assert_true(read_week(f, TUESDAY)->hours[1]->lesson_is_off);
}

static void a_lesson_that_the_group_has_held_leaves_the_day_off(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, TUESDAY, "{'calendar_day_set':{'no_lessons':true,'class_ids':[110]}}");
    rules_wait_until(f, TUESDAY, AT(11, 0));
    STORY(f, OTHER_TEACHER, TUESDAY, STORY_LESSON, LESSON, SHARED_PAGE, 3);
    const Zhurnal__V1__PupilDay *day = read_week(f, TUESDAY)->days[0];
    assert_true(day->day == TUESDAY && day->is_day_off && day->come_slot == 0);
}

static void a_day_off_at_short_notice_is_no_holiday(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, TUESDAY, "{'calendar_day_set':{'no_lessons':true}}");
    STORY(f, DEPUTY, 20261207, "{'calendar_day_set':{'no_lessons':true}}"); /* The fifteenth day. */
    const Zhurnal__V1__PupilDay *day = read_week(f, TUESDAY)->days[0];
    assert_true(day->is_day_off && !day->is_holiday);
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = ANNA;
    request.from_day = request.to_day = 20261207;
    request.with_hours = true;
    const Zhurnal__V1__GetDiaryResponse *diary =
        views_read_as(f, GUARDIAN, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
    assert_true(diary->days[0]->is_holiday);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_closed_school_is_told_and_taken_back),
        TEST(each_kind_of_change_has_its_words),
        TEST(a_distance_day_never_says_come),
        TEST(nor_does_the_notice_of_a_far_lesson),
        TEST(a_day_that_has_only_a_club_is_no_headline),
        TEST(another_subject_costs_no_sms_and_names_the_homework),
        TEST(classmates_share_a_day_but_not_their_own_homework),
        TEST(a_new_timetable_is_not_told_as_a_change_of_some_days),
        TEST(bells_of_one_day_are_no_new_timetable),
        TEST(days_in_a_row_share_one_sms_of_70_letters),
        TEST(only_the_net_difference_is_told),
        TEST(a_day_off_holds_in_a_shared_group_and_for_a_moved_lesson),
        TEST(a_new_pupil_is_told_and_one_who_has_left_is_not),
        TEST(a_parent_who_is_restricted_now_gets_nothing),
        TEST(a_digest_keeps_lessons_that_it_can_tell_in_time),
        TEST(a_day_that_has_begun_counts_less),
        TEST(a_child_who_is_at_school_is_not_told_to_stay_at_home),
        TEST(a_closing_at_noon_does_not_hide_tomorrow),
        TEST(what_is_left_of_a_day_is_named),
        TEST(an_sms_that_has_waited_keeps_only_what_no_later_one_says),
        TEST(a_cancellation_is_never_lost_between_old_and_new_portals),
        cmocka_unit_test_teardown(the_upgrade_sends_nothing, rules_tear_down),
        TEST(the_hashes_follow_the_difference),
        TEST(a_large_entry_is_read_in_parts),
        TEST(the_other_parent_hears_who_has_reported_an_absence),
        TEST(a_report_is_a_reason_only_for_a_caller_that_knows_days),
        TEST(a_restricted_parent_is_neither_named_nor_reached),
        TEST(homework_moves_on_and_a_test_is_not_announced_without_their_lesson),
        TEST(homework_stays_at_a_lesson_that_is_only_not_recorded),
        cmocka_unit_test_teardown(a_diary_below_level_13_keeps_its_hours, rules_tear_down),
        TEST(a_lesson_that_the_group_has_held_leaves_the_day_off),
        TEST(a_day_off_at_short_notice_is_no_holiday),
    };
    tmpdir_use_memory();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
