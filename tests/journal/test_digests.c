/* ListNotices: daily digests, changes of the timetable, comments, and what is no news. */
#include "journal/reads/overdue_notifications.h"
#include "tests/lib/clock_reset.h"
#include "tests/lib/random.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { THURSDAY = 20261126, NEXT_MONDAY = 20261130, TEXT_SIZE = 1000 };

#define SUBSCRIBE(wishes) "{'subscription_set': {'channel': 1, 'address_part': 1, " wishes "}}"
#define DIGEST            SUBSCRIBE("'digest_topics': [1, 2, 3, 4, 5], 'digest_hour': %d")
#define AT_ONCE           SUBSCRIBE("'topics': [1, 2, 3, 4, 5]")
#define BY_SMS(list)      "{'subscription_set': {'channel': 2, 'address_part': 1, 'topics': [" list "]}}"
#define CORRECTED(event)  "{" event ", 'replaces': %s, 'correction_reason': 1}"
#define MARK(number) \
    "'mark_set': {'pupil': 41, 'lesson': 1000, 'mark': {'mark_kind': 1, 'number': " #number "}}"
#define ROLL_CALL(exceptions) "'attendance_taken': {'lesson': 1000, 'exceptions': [" exceptions "]}"
#define ANNA_IS(code)         "{'pupil': 41, 'code': " #code "}"
#define HOMEWORK              "{'homework_set': {'lesson': 1000, 'text': '§ 14', 'due_day': %d}}"
#define CANCEL                "{'lesson_cancelled': {'page': 130, 'slot': %d}}"

static int set_up(void **state)
{
    int status = rules_set_up(state);
    rules_hold_lesson(*state, LESSON, MONDAY, 2);
    return status;
}

static const Zhurnal__V1__ListNoticesResponse *list(
    struct rules_fixture *f, Zhurnal__V1__ListNoticesRequest *request)
{
    return views_read_as(f, 0, 0, VIEWS_CALL(list_notices, reads_list_notices), request);
}

/* As "mark 5 corrected; homework; ". Valid until the next call. */
static const char *describe(const Zhurnal__V1__ListNoticesResponse *reply)
{
    static const char *const topics[] = {
        "", "mark", "absence", "homework", "message", "change", "substitution"};
    static char text[TEXT_SIZE];
    text[0] = '\0';
    for (size_t i = 0; i < reply->n_notices; i++) {
        const Zhurnal__V1__Notice *notification = reply->notices[i];
        char mark[TEXT_SIZE / 100] = "";
        if (notification->mark != NULL) {
            (void)snprintf(mark, sizeof mark, " %c", '0' + (int)notification->mark->number);
        }
        (void)snprintf(text + strlen(text), sizeof text - strlen(text), "%s%s%s%s; ",
            notification->is_comment ? "comment" : topics[notification->topic], mark,
            notification->corrected ? " corrected" : "",
            notification->taken_back ? " taken back" : "");
    }
    return text;
}

static const Zhurnal__V1__ListNoticesResponse *list_after(
    struct rules_fixture *f, uint64_t index, bool with_all_topics)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.after_index = index;
    request.with_all_topics = request.with_works_and_substitutions = with_all_topics;
    return list(f, &request);
}

static const char *newest(struct rules_fixture *f)
{
    return describe(list_after(f, f->ledger.last - 1, true));
}

/* Reads happen at the time of the newest entry. */
static void go_to(struct rules_fixture *f, uint32_t day, int64_t ms)
{
    rules_wait_until(f, day, ms);
    STORY(f, GUARDIAN, MONDAY, "{'calendar_address_set': {'pupil': 41}}");
}

static enum rule take_over(
    struct rules_fixture *f, const Zhurnal__V1__DigestProgress *digests, uint32_t day)
{
    struct school_draft *draft = rules_begin(f, 0, ZHURNAL__V1__ROLE__ROLE_SYSTEM, day);
    Zhurnal__V1__DigestProgress *progress = DRAFT_ADD(draft, digest_progress, DIGEST_PROGRESS);
    *progress = *digests;
    return rules_end(f);
}

/* Does at that time what a front end does. "none": no digest is due. */
static const char *digest_at(struct rules_fixture *f, uint32_t day, int64_t ms)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    go_to(f, day, ms);
    request.with_all_topics = request.with_works_and_substitutions = request.with_due_digest = true;
    const Zhurnal__V1__ListNoticesResponse *reply = list(f, &request);
    if (reply->due_digest == NULL) {
        return "none";
    }
    Zhurnal__V1__DigestProgress digests = *reply->due_digest;
    const uint32_t due_day = reply->due_digest_day;
    assert_int_equal(take_over(f, &digests, due_day), 0);
    assert_int_equal(take_over(f, &digests, due_day), RULE_TAKEN_OVER);
    request.digest = &digests;
    reply = list(f, &request);
    assert_int_equal(reply->through_index, digests.through_index);
    return describe(reply);
}

/* ---- digests ---- */

static void a_digest_is_due_once_at_its_hour_of_the_school(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    assert_string_equal(newest(f), "");
    assert_string_equal(digest_at(f, MONDAY, AT(17, 59)), "none");
    assert_string_equal(digest_at(f, MONDAY, AT(18, 0)), "mark 4; ");
    assert_string_equal(digest_at(f, MONDAY, AT(23, 0)), "none");
    assert_string_equal(digest_at(f, TUESDAY, AT(17, 0)), "none");
    assert_string_equal(digest_at(f, TUESDAY, AT(18, 0)), "");
}

static void nothing_waits_for_a_time_that_was_taken_back(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListSubscriptionsRequest request = ZHURNAL__V1__LIST_SUBSCRIPTIONS_REQUEST__INIT;
    go_to(f, 20270120, AT(9, 0));
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    struct school_draft *draft = rules_begin(f, 0, ZHURNAL__V1__ROLE__ROLE_SYSTEM, 20270120);
    Zhurnal__V1__AddressRested *rest = DRAFT_ADD(draft, address_rested, ADDRESS_RESTED);
    rest->person = request.person = GUARDIAN;
    rest->channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL;
    rest->subscription_index = f->ledger.last;
    assert_int_equal(rules_end(f), 0);
    assert_string_equal(digest_at(f, 20270120, AT(18, 0)), "");

    reset_clock_to(f, MONDAY, AT(10, 0));
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    assert_string_equal(digest_at(f, MONDAY, AT(17, 0)), "none");
    assert_string_equal(digest_at(f, MONDAY, AT(18, 0)), "mark 4; ");
    assert_string_equal(digest_at(f, MONDAY, AT(19, 0)), "none");
    const Zhurnal__V1__ListSubscriptionsResponse *reply =
        views_read_as(f, 0, 0, VIEWS_CALL(list_subscriptions, reads_list_subscriptions), &request);
    assert_int_equal(reply->subscriptions[0]->rests_until_day, NEXT_MONDAY);
}

static int list_after_a_jump(struct reading *reading, const void *request, void *reply)
{
    static struct journal_reader reader;
    reader = *reading->source.reader;
    reader.unsure_ms = 60 * AT(24, 0);
    reader.now_ms += reader.unsure_ms;
    reading->source.reader = &reader;
    return reads_list_notices(reading, request, reply);
}

static void a_jump_of_the_clocks_makes_no_news_old(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    Zhurnal__V1__DigestProgress digests = ZHURNAL__V1__DIGEST_PROGRESS__INIT;
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    STORY(f, TEACHER, MONDAY, HOMEWORK, WEDNESDAY);
    digests.hour = 18;
    digests.through_index = f->ledger.last;
    request.digest = &digests;
    assert_string_equal(
        describe(views_read_as(f, 0, 0, VIEWS_CALL(list_notices, list_after_a_jump), &request)),
        "mark 4; homework; ");
}

static void a_missed_hour_is_made_up_for(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    assert_string_equal(digest_at(f, TUESDAY, AT(7, 0)), "mark 4; ");
    assert_string_equal(digest_at(f, TUESDAY, AT(18, 0)), "");
}

static void a_subscription_without_a_digest_gets_none(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, AT_ONCE);
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    assert_string_equal(digest_at(f, MONDAY, AT(19, 0)), "none");
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    assert_string_equal(digest_at(f, MONDAY, AT(20, 0)), "none");
    assert_string_equal(digest_at(f, TUESDAY, AT(18, 0)), "");
}

static void a_digest_has_the_last_value(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    struct rules_event mark = STORY(f, TEACHER, MONDAY, "{" MARK(2) "}");
    mark = STORY(f, TEACHER, MONDAY, CORRECTED(MARK(3)), story_ref(mark));
    mark = STORY(f, TEACHER, MONDAY, CORRECTED(MARK(4)), story_ref(mark));
    const struct rules_event slip = STORY(f, TEACHER, MONDAY, HOMEWORK, WEDNESDAY);
    assert_int_equal(story_void(f, TEACHER, MONDAY, slip), 0);
    assert_string_equal(digest_at(f, MONDAY, AT(18, 0)), "mark 4; ");
    mark = STORY(f, TEACHER, MONDAY, CORRECTED(MARK(5)), story_ref(mark));
    assert_string_equal(digest_at(f, TUESDAY, AT(18, 0)), "mark 5 corrected; ");
    assert_int_equal(story_void(f, TEACHER, MONDAY, mark), 0);
    assert_string_equal(digest_at(f, WEDNESDAY, AT(18, 0)), "mark 5 taken back; ");
}

static void an_absence_outlasts_the_correction_of_another(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    const struct rules_event first = STORY(f, TEACHER, MONDAY, "{" ROLL_CALL(ANNA_IS(1)) "}");
    STORY(f, TEACHER, MONDAY, CORRECTED(ROLL_CALL(ANNA_IS(1) ", {'pupil': 42, 'code': 1}")),
        story_ref(first));
    assert_string_equal(digest_at(f, MONDAY, AT(18, 0)), "absence; ");
}

static void another_hour_loses_and_doubles_nothing(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    assert_string_equal(digest_at(f, MONDAY, AT(18, 0)), "mark 4; ");
    STORY(f, TEACHER, MONDAY, HOMEWORK, THURSDAY);
    STORY(f, GUARDIAN, MONDAY, DIGEST, 20);
    assert_string_equal(digest_at(f, MONDAY, AT(20, 0)), "homework; ");
    STORY(f, TEACHER, MONDAY, "{" ROLL_CALL(ANNA_IS(1)) "}");
    go_to(f, TUESDAY, AT(19, 0));
    STORY(f, GUARDIAN, TUESDAY, DIGEST, 18);
    assert_string_equal(digest_at(f, TUESDAY, AT(20, 0)), "none");
    assert_string_equal(digest_at(f, WEDNESDAY, AT(18, 0)), "absence; ");
}

static void a_digest_needs_its_topics_and_an_hour(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__DigestProgress digests = ZHURNAL__V1__DIGEST_PROGRESS__INIT;
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, DIGEST, 0), RULE_VALUE_MISSING);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, DIGEST, 24), RULE_VALUE_MISSING);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, SUBSCRIBE("'topics': [1], 'digest_hour': 18")),
        RULE_VALUE_MISSING);
    digests.through_index = 1;
    assert_int_equal(take_over(f, &digests, MONDAY), RULE_VALUE_MISSING);
    digests.hour = 18;
    assert_int_equal(take_over(f, &digests, TUESDAY), RULE_IN_FUTURE);
    digests.through_index = f->ledger.last + 1;
    assert_int_equal(take_over(f, &digests, MONDAY), RULE_VALUE_MISSING);
}

static void level_10_knows_no_digest_and_no_new_topic(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 10);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, DIGEST, 18), RULE_VALUE_MISSING);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, AT_ONCE), RULE_VALUE_MISSING);
    STORY(f, GUARDIAN, MONDAY, SUBSCRIBE("'topics': [1, 2, 3, 4]"));
}

/* ---- what is news ---- */

static void a_cancelled_lesson_says_when_to_come(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, MONDAY, 3);
    STORY(f, DEPUTY, MONDAY,
        "{'bell_schedule_set': {'weekdays': [1], 'bells': [{'slot': 1, 'from_minute': 480, "
        "'to_minute': 520}, {'slot': 2, 'from_minute': 530, 'to_minute': 570}]}}");
    STORY(f, GUARDIAN, MONDAY, AT_ONCE);
    STORY(f, DEPUTY, NEXT_MONDAY,
        "{'lesson_moved': {'page': 130, 'slot': 3, 'to_day': 20261201, 'to_slot': 5}}");
    const Zhurnal__V1__Notice *notification = list_after(f, f->ledger.last - 1, true)->notices[0];
    assert_int_equal(notification->moved_to_slot, 5);
    assert_int_equal(notification->last_day, 20261201);
    assert_false(notification->changes_start);

    const struct rules_event cancelled = STORY(f, DEPUTY, NEXT_MONDAY, CANCEL, 1);
    notification = list_after(f, f->ledger.last - 1, true)->notices[0];
    assert_int_equal(notification->ref->pupil, ANNA);
    assert_int_equal(notification->slot, 1);
    assert_true(notification->changes_start);
    assert_int_equal(notification->first_slot, 2);
    assert_int_equal(notification->first_minute, 530);

    assert_int_equal(story_void(f, DEPUTY, NEXT_MONDAY, cancelled), 0);
    notification = list_after(f, f->ledger.last - 1, true)->notices[0];
    assert_true(notification->taken_back);
    assert_int_equal(notification->first_minute, 480);
}

/* Such an hour has a slot after the last bell, although it may begin the day. */
static void an_hour_with_its_own_times_begins_the_day_by_the_clock(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, MONDAY, 2);
    STORY(f, DEPUTY, MONDAY,
        "{'bell_schedule_set': {'weekdays': [1], 'bells': [{'slot': 1, 'from_minute': 840, "
        "'to_minute': 880}, {'slot': 2, 'from_minute': 890, 'to_minute': 930}]}},"
        "{'timetable_set': {'page': 131, 'hours': [{'weekday': 1, 'slot': 9, 'from_minute': 780, "
        "'to_minute': 820}]}}");
    STORY(f, GUARDIAN, MONDAY, AT_ONCE);
    STORY(f, DEPUTY, NEXT_MONDAY, CANCEL, 1);
    assert_false(list_after(f, f->ledger.last - 1, true)->notices[0]->changes_start);

    STORY(f, DEPUTY, NEXT_MONDAY, "{'lesson_cancelled': {'page': 131, 'slot': 9}}");
    const Zhurnal__V1__Notice *notification = list_after(f, f->ledger.last - 1, true)->notices[0];
    assert_true(notification->changes_start);
    assert_int_equal(notification->first_minute, 890);
}

static void an_old_front_end_gets_only_what_it_knows(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, MONDAY, 3);
    STORY(f, GUARDIAN, MONDAY, AT_ONCE);
    const uint64_t before = f->ledger.last;
    STORY(f, DEPUTY, NEXT_MONDAY, CANCEL, 1);
    STORY(f, TEACHER, MONDAY, "{'comment_added': {'pupil': 41, 'lesson': 1000, 'text_part': 1}}");
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    assert_string_equal(describe(list_after(f, before, true)), "change; comment; mark 4; ");
    assert_string_equal(describe(list_after(f, before, false)), "mark 4; ");
}

static void a_reported_absence_is_not_told_back(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, AT_ONCE);
    const struct rules_event report = STORY(f, GUARDIAN, 20261030,
        "{'absence_reported': {'pupil': 41, 'from_day': 20261123, 'to_day': 20261124, "
        "'absence_reason': 2}}");
    STORY(f, TEACHER, MONDAY, "{" ROLL_CALL(ANNA_IS(1)) "}");
    const uint64_t before = f->ledger.last - 1;
    assert_string_equal(newest(f), "");
    STORY(f, GUARDIAN, 20261030, CORRECTED("'absence_reported': {'pupil': 41}"), story_ref(report));
    assert_string_equal(describe(list_after(f, before, true)), "absence; ");
}

static void past_homework_is_no_news(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, SUBSCRIBE("'topics': [3], 'digest_topics': [3], 'digest_hour': 18"));
    const uint64_t before = f->ledger.last;
    assert_string_equal(digest_at(f, MONDAY, AT(18, 0)), "");
    STORY(f, TEACHER, MONDAY, HOMEWORK, TUESDAY);
    go_to(f, TUESDAY, AT(7, 0));
    assert_string_equal(describe(list_after(f, before, false)), "homework; ");
    assert_string_equal(digest_at(f, TUESDAY, AT(18, 0)), "");
    go_to(f, WEDNESDAY, AT(0, 0));
    assert_string_equal(describe(list_after(f, before, false)), "");
}

static void homework_counts_its_files(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, AT_ONCE);
    STORY(f, TEACHER, MONDAY,
        "{'homework_set': {'lesson': 1000, 'due_day': 20261125, 'attachments': [{'name': 'a.pdf', "
        "'size': 5, 'sha256': 'AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE='}]}}");
    assert_int_equal(list_after(f, f->ledger.last - 1, true)->notices[0]->files, 1);
}

/* ---- what a digest would tell too late ---- */

#define PLAN "'work_planned': {'page': 130, 'work_kind': 2, 'due_day': %d}"

static void what_the_next_digest_would_tell_too_late_is_told_at_once(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, MONDAY, 3);
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    STORY(f, ANNA, MONDAY, SUBSCRIBE("'digest_topics': [1], 'digest_hour': 18"));
    STORY(f, VERA, MONDAY, DIGEST, 7);
    const struct rules_event task = STORY(f, TEACHER, MONDAY, HOMEWORK, TUESDAY);
    assert_string_equal(newest(f), "");
    go_to(f, MONDAY, AT(18, 0));
    assert_int_equal(story_void(f, TEACHER, MONDAY, task), 0);
    assert_string_equal(newest(f), "homework taken back; ");
    STORY(f, TEACHER, MONDAY, HOMEWORK, TUESDAY);
    assert_string_equal(newest(f), "homework; ");
    struct rules_event work = STORY(f, TEACHER, MONDAY, "{" PLAN "}", NEXT_MONDAY);
    assert_string_equal(newest(f), "");
    go_to(f, NEXT_MONDAY - 1, AT(19, 0));
    work = STORY(f, TEACHER, MONDAY, CORRECTED(PLAN), 20261207, story_ref(work));
    assert_string_equal(newest(f), "homework corrected; ");
    assert_int_equal(story_void(f, TEACHER, MONDAY, work), 0);
    assert_string_equal(newest(f), "");
    STORY(f, DEPUTY, NEXT_MONDAY, CANCEL, 1);
    assert_string_equal(newest(f), "change; ");
}

static void a_planned_work_is_homework_to_an_older_front_end(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, MONDAY, 3);
    STORY(f, GUARDIAN, MONDAY, AT_ONCE);
    const struct rules_event work = STORY(f, TEACHER, MONDAY, "{" PLAN "}", NEXT_MONDAY);
    assert_int_equal(list_after(f, f->ledger.last - 1, true)->notices[0]->work_kind, 2);
    assert_string_equal(
        list_after(f, f->ledger.last - 1, false)->notices[0]->homework, "Контрольная работа");
    assert_int_equal(story_void(f, TEACHER, MONDAY, work), 0);
    assert_string_equal(newest(f), "homework taken back; ");
}

/* ---- outlooks ---- */

static const Zhurnal__V1__ListNoticesResponse *outlooks(
    struct rules_fixture *f, uint32_t hour, uint64_t from)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    Zhurnal__V1__DigestProgress digests = ZHURNAL__V1__DIGEST_PROGRESS__INIT;
    digests.hour = hour;
    digests.through_index = request.after_index = f->ledger.last;
    request.digest = &digests;
    request.outlooks_from_person = from;
    return list(f, &request);
}

static void an_outlook_has_the_next_school_day_and_only_its_topics(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, MONDAY, 2);
    STORY(f, TEACHER, MONDAY, HOMEWORK, NEXT_MONDAY);
    STORY(f, TEACHER, MONDAY,
        "{'homework_set': {'lesson': 1000, 'text_part': 1, 'pupils': [42], 'due_day': 20261130}}");
    STORY(f, TEACHER, MONDAY, "{" PLAN "}", NEXT_MONDAY);
    STORY(f, TEACHER, MONDAY, "{" ROLL_CALL(ANNA_IS(1)) "}");
    STORY(f, DEPUTY, NEXT_MONDAY, CANCEL, 1);
    go_to(f, MONDAY, AT(18, 0));
    for (int topic = 1; topic <= 5; topic++) {
        STORY(f, GUARDIAN, MONDAY, SUBSCRIBE("'digest_topics': [%d], 'digest_hour': 18"), topic);
        const Zhurnal__V1__Outlook *outlook = outlooks(f, 18, 1)->notices[0]->outlook;
        assert_int_equal(outlook->lacks_reason, topic == 2);
        assert_int_equal(outlook->n_days, topic == 3);
        assert_true(topic != 3 || outlook->days[0]->n_lines == 1);
    }
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    go_to(f, NEXT_MONDAY, AT(7, 0));
    const Zhurnal__V1__OutlookDay *day = outlooks(f, 18, 1)->notices[0]->outlook->days[0];
    assert_int_equal(day->day, NEXT_MONDAY);
    assert_int_equal(day->first_slot, 2);
    assert_int_equal(day->n_lines, 2);
    assert_true(day->lines[0]->cancelled);
    assert_int_equal(day->lines[1]->work_kind, 2);
    assert_string_equal(day->lines[1]->homework, "§ 14");
    STORY(f, SECRETARY, NEXT_MONDAY, STORY_LINK, GUARDIAN, ANNA, "true");
    assert_int_equal(outlooks(f, 18, 1)->n_notices, 0);
}

/* Anna's Mondays have a club at 7:30, and two lessons. */
static void open_club(struct rules_fixture *f)
{
    report_set_timetable(f, PAGE, MONDAY, 2);
    STORY(f, DEPUTY, MONDAY,
        "{'subject_defined': {'subject': 125, 'name': 'Хор', 'subject_kind': 2}},"
        "{'page_opened': {'page': 135, 'class_id': 110, 'subject': 125, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': 135, 'from_day': 20261123}},"
        "{'timetable_set': {'page': 135, 'hours': [{'weekday': 1, 'slot': 9, 'from_minute': 450, "
        "'to_minute': 470}]}}");
}

static void a_missed_club_is_no_absence(void **state)
{
    struct rules_fixture *f = *state;
    open_club(f);
    STORY(f, GUARDIAN, MONDAY, BY_SMS("2"));
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON + 1, 135, 9);
    STORY(f, TEACHER, MONDAY,
        "{'attendance_taken': {'lesson': 1001, 'exceptions': [{'pupil': 41, 'code': 1}]}}");
    assert_string_equal(newest(f), "");
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    go_to(f, MONDAY, AT(18, 0));
    assert_false(outlooks(f, 18, 1)->notices[0]->outlook->lacks_reason);
    STORY(f, TEACHER, MONDAY, "{" ROLL_CALL(ANNA_IS(1)) "}");
    assert_string_equal(newest(f), "absence; ");
}

static void a_cancelled_club_has_its_kind(void **state)
{
    struct rules_fixture *f = *state;
    open_club(f);
    STORY(f, GUARDIAN, MONDAY, AT_ONCE);
    STORY(f, DEPUTY, NEXT_MONDAY, "{'lesson_cancelled': {'page': 135, 'slot': 9}}");
    assert_int_equal(list_after(f, f->ledger.last - 1, true)->notices[0]->subject_kind,
        ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_CLUB);
    STORY(f, DEPUTY, NEXT_MONDAY, CANCEL, 1);
    assert_int_equal(list_after(f, f->ledger.last - 1, true)->notices[0]->subject_kind, 0);
}

static void an_outlook_has_the_lessons_as_they_will_be(void **state)
{
    struct rules_fixture *f = *state;
    open_club(f);
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    STORY(f, DEPUTY, NEXT_MONDAY,
        "{'substitution_set': {'absent': 21, 'substitute': 22, 'page': 130, 'held_page': 131, "
        "'slot': 2, 'from_day': 20261130, 'to_day': 20261130}},"
        "{'lesson_room_set': {'page': 130, 'slot': 2, 'room': '42'}}");
    go_to(f, MONDAY, AT(18, 0));
    const Zhurnal__V1__OutlookDay *day = outlooks(f, 18, 1)->notices[0]->outlook->days[0];
    assert_int_equal(day->first_slot, 1);
    assert_false(day->remote);
    assert_int_equal(day->n_changes, 1);
    assert_string_not_equal(day->changes[0]->replaced_subject_name, "");
    assert_string_equal(day->changes[0]->new_room, "42");
    STORY(f, DEPUTY, NEXT_MONDAY, "{'calendar_day_set': {'as_weekday': 1, 'remote': true}}");
    day = outlooks(f, 18, 1)->notices[0]->outlook->days[0];
    assert_true(day->remote);
    assert_string_equal(day->changes[0]->new_room, "");
}

static void a_digest_during_lessons_is_too_late_for_its_own_day(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, MONDAY, 3);
    go_to(f, NEXT_MONDAY - 1, AT(19, 0));
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    const uint64_t before = f->ledger.last;
    STORY(f, DEPUTY, NEXT_MONDAY, CANCEL, 1);
    STORY(f, TEACHER, MONDAY, HOMEWORK, NEXT_MONDAY);
    for (int hour = 7; hour <= 12; hour++) {
        STORY(f, GUARDIAN, MONDAY, DIGEST, hour);
        go_to(f, NEXT_MONDAY, AT(hour, 0));
        assert_string_equal(
            describe(list_after(f, before, true)), hour == 7 ? "" : "change; homework; ");
        assert_int_equal(outlooks(f, (uint32_t)hour, 1)->notices[0]->outlook->days[0]->day,
            hour == 7 ? NEXT_MONDAY : 20261207);
    }
}

static void outlooks_come_in_pages_and_each_once(void **state)
{
    enum { FIRST = 500, GUARDIANS = 25 };
    struct rules_fixture *f = *state;
    uint64_t expected = FIRST, from = 1;
    for (int person = FIRST; person < FIRST + GUARDIANS; person++) {
        STORY(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_LINK, person, person, ANNA + person % 3,
            "false");
        STORY(f, (uint64_t)person, MONDAY, DIGEST, 18);
    }
    for (int page = 0; page < 2; page++) {
        const Zhurnal__V1__ListNoticesResponse *reply = outlooks(f, 18, from);
        for (size_t i = 0; i < reply->n_notices; i++) {
            assert_int_equal(reply->notices[i]->ref->person, expected++);
        }
        from = reply->next_person;
    }
    assert_int_equal(from, 0);
    assert_int_equal(expected, FIRST + GUARDIANS);
}

/* ---- a missed day ---- */

#define CALL_AT "'attendance_taken': {'lesson': %d, 'exceptions': [%s]}"

/* Roll calls of three lessons come and are corrected in any order. A front end reads each entry at
 * once, and another one all since the day was last without an absence. */
static void a_missed_day_is_one_sms(void **state)
{
    struct rules_fixture *f = *state;
    struct random_stream random = {.state = 1};
    struct rules_event calls[3] = {0};
    unsigned missed = 0;
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON + 1, PAGE, 1);
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON + 2, PAGE, 3);
    STORY(f, GUARDIAN, MONDAY, BY_SMS("2"));
    uint64_t clean_index = f->ledger.last;
    for (int step = 0; step < 80; step++) {
        const int i = (int)random_below(&random, 3);
        const bool is_absent = random_below(&random, 2) == 0, was_missed = missed != 0;
        const char *who = is_absent ? ANNA_IS(1) : "";
        if (calls[i].number == 0) {
            calls[i] = STORY(f, TEACHER, MONDAY, "{" CALL_AT "}", LESSON + i, who);
        } else if (is_absent || step % 2 == 0) {
            calls[i] =
                STORY(f, TEACHER, MONDAY, CORRECTED(CALL_AT), LESSON + i, who, story_ref(calls[i]));
        } else {
            assert_int_equal(story_void(f, TEACHER, MONDAY, calls[i]), 0);
            calls[i].number = 0;
        }
        missed = is_absent ? missed | 1U << i : missed & ~(1U << i);
        const char *change = was_missed ? "absence taken back; " : "absence; ";
        assert_string_equal(newest(f), was_missed == (missed != 0) ? "" : change);
        clean_index = missed == 0 ? f->ledger.last : clean_index;
        assert_string_equal(
            describe(list_after(f, clean_index, false)), missed != 0 ? "absence; " : "");
    }
}

static void an_sms_corrects_only_what_an_sms_has_told(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event old = STORY(f, TEACHER, MONDAY, "{" ROLL_CALL(ANNA_IS(1)) "}");
    STORY(f, GUARDIAN, MONDAY, BY_SMS("2"));
    STORY(f, TEACHER, MONDAY, CORRECTED(ROLL_CALL(ANNA_IS(1) ", {'pupil': 42, 'code': 1}")),
        story_ref(old));
    assert_string_equal(newest(f), "");
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON + 1, PAGE, 3);
    STORY(f, OTHER_TEACHER, MONDAY, STORY_LESSON, LESSON + 2, OTHER_PAGE, 4);
    const struct rules_event told =
        STORY(f, TEACHER, MONDAY, "{" CALL_AT "}", LESSON + 1, ANNA_IS(1));
    assert_string_equal(newest(f), "absence; ");
    const struct rules_event silent =
        STORY(f, OTHER_TEACHER, MONDAY, "{" CALL_AT "}", LESSON + 2, ANNA_IS(1));
    STORY(f, TEACHER, MONDAY, CORRECTED(CALL_AT), LESSON + 1, ANNA_IS(2), story_ref(told));
    assert_string_equal(newest(f), "");
    assert_int_equal(story_void(f, OTHER_TEACHER, MONDAY, silent), 0);
    assert_string_equal(newest(f), "absence taken back; ");
    assert_string_equal(
        list_after(f, f->ledger.last - 1, true)->notices[0]->subject_name, "Математика");
}

static void a_family_that_turns_absences_on_hears_of_the_next_one(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON + 1, PAGE, 3);
    STORY(f, TEACHER, MONDAY, STORY_LESSON, LESSON + 2, PAGE, 4);
    STORY(f, GUARDIAN, MONDAY, BY_SMS("1"));
    STORY(f, TEACHER, MONDAY, "{" ROLL_CALL(ANNA_IS(1)) "}");
    assert_string_equal(newest(f), "");
    STORY(f, GUARDIAN, MONDAY, BY_SMS("1, 2"));
    STORY(f, TEACHER, MONDAY, "{" CALL_AT "}", LESSON + 1, ANNA_IS(1));
    assert_string_equal(newest(f), "absence; ");
    STORY(f, TEACHER, MONDAY, "{" CALL_AT "}", LESSON + 2, ANNA_IS(1));
    assert_string_equal(newest(f), "");
}

static void a_changed_subscription_loses_no_sms_and_no_correction(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, BY_SMS("2"));
    const uint64_t before = f->ledger.last;
    struct rules_event call = STORY(f, TEACHER, MONDAY, "{" ROLL_CALL(ANNA_IS(1)) "}");
    STORY(f, GUARDIAN, MONDAY, BY_SMS("1, 2"));
    call = STORY(f, TEACHER, MONDAY, CORRECTED(ROLL_CALL(ANNA_IS(1))), story_ref(call));
    assert_string_equal(describe(list_after(f, before, true)), "absence; ");
    assert_int_equal(story_void(f, TEACHER, MONDAY, call), 0);
    assert_string_equal(newest(f), "absence taken back; ");
}

static void a_digest_does_not_repeat_what_could_not_wait_for_it(void **state)
{
    struct rules_fixture *f = *state;
    report_set_timetable(f, PAGE, MONDAY, 3);
    go_to(f, NEXT_MONDAY, AT(7, 0));
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    STORY(f, DEPUTY, NEXT_MONDAY,
        "{'lesson_moved': {'page': 130, 'slot': 3, 'to_day': 20261203, 'to_slot': 5}}");
    assert_string_equal(newest(f), "change; ");
    Zhurnal__V1__NoticeRef ref = *list_after(f, f->ledger.last - 1, true)->notices[0]->ref;
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    request.after_index = ref.index - 1;
    request.with_all_topics = true;
    request.only = &ref;
    assert_string_equal(describe(list(f, &request)), "change; ");
    assert_string_equal(digest_at(f, NEXT_MONDAY, AT(18, 0)), "");
}

/* ---- messages, and the staff ---- */

#define OF_WORK SUBSCRIBE("'topics': [4, 6]")
#define SUBSTITUTE                                                                             \
    "'substitution_set': {'absent': 21, 'substitute': %d, 'page': 130, 'from_day': 20261130, " \
    "'to_day': 20261130}"

static void a_message_is_told_to_its_readers_until_it_is_withdrawn(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, GUARDIAN, MONDAY, SUBSCRIBE("'topics': [4], 'digest_topics': [4], 'digest_hour': 18"));
    STORY(f, ANNA, MONDAY, AT_ONCE);
    STORY(f, TEACHER, MONDAY, OF_WORK);
    STORY(f, TEACHER, MONDAY, "{'message_sent': {'class_id': 110, 'text_part': 1}}");
    assert_string_equal(newest(f), "message; ");
    const uint64_t before = f->ledger.last;
    const struct rules_event sent = STORY(f, TEACHER, MONDAY,
        "{'message_sent': {'class_id': 110, 'text_part': 1, 'for_pupils': true}}");
    assert_string_equal(newest(f), "message; message; ");
    STORY(f, TEACHER, MONDAY, "{'reminder_sent': {'ref': %s}}", story_ref(sent));
    assert_string_equal(newest(f), "message; ");
    assert_true(list_after(f, f->ledger.last - 1, true)->notices[0]->is_reminder);
    STORY(f, TEACHER, MONDAY, "{'message_withdrawn': {'ref': %s}}", story_ref(sent));
    assert_string_equal(describe(list_after(f, before, true)), "");
    assert_string_equal(digest_at(f, MONDAY, AT(18, 0)), "message; ");
}

static void a_waiting_notice_outlasts_another_hour_but_not_its_topic(void **state)
{
    struct rules_fixture *f = *state;
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    STORY(f, GUARDIAN, MONDAY, AT_ONCE);
    STORY(f, GUARDIAN, MONDAY, BY_SMS("4"));
    request.after_index = f->ledger.last;
    STORY(f, TEACHER, MONDAY, "{'message_sent': {'class_id': 110, 'text_part': 1}}");
    Zhurnal__V1__NoticeRef ref = *list(f, &request)->notices[0]->ref;
    request.only = &ref;
    STORY(f, GUARDIAN, MONDAY, DIGEST, 20);
    assert_string_equal(describe(list(f, &request)), "message; ");
    STORY(f, GUARDIAN, MONDAY, SUBSCRIBE("'topics': [1]"));
    assert_string_equal(describe(list(f, &request)), "");
    assert_int_equal(list(f, &request)->through_index, ref.index);
}

static void a_substitution_that_has_begun_waits_for_no_digest(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, OTHER_TEACHER, MONDAY, SUBSCRIBE("'digest_topics': [6], 'digest_hour': 18"));
    const struct rules_event set = STORY(f, DEPUTY, MONDAY,
        "{'substitution_set': {'absent': 21, 'substitute': 22, 'from_day': %d, 'to_day': %d}}",
        TUESDAY, THURSDAY);
    assert_string_equal(newest(f), "");
    assert_string_equal(digest_at(f, MONDAY, AT(18, 0)), "substitution; ");
    go_to(f, WEDNESDAY, AT(19, 0));
    assert_int_equal(story_void(f, DEPUTY, MONDAY, set), 0);
    assert_string_equal(newest(f), "substitution taken back; ");
}

static void a_dismissed_teacher_hears_only_of_her_child(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, SECRETARY, MONDAY, STORY_LINK, OTHER_TEACHER, ANNA, "false");
    STORY(f, OTHER_TEACHER, MONDAY, SUBSCRIBE("'topics': [1, 4, 6]"));
    const uint64_t before = f->ledger.last;
    STORY(f, DEPUTY, MONDAY, "{" SUBSTITUTE "}", OTHER_TEACHER);
    STORY(f, DEPUTY, MONDAY, "{'message_sent': {'staff': [22], 'text_part': 1}}");
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    STORY(f, TEACHER, MONDAY, "{'message_sent': {'class_id': 110, 'text_part': 1}}");
    assert_string_equal(
        describe(list_after(f, before, true)), "substitution; message; mark 4; message; ");
    assert_string_equal(describe(list_after(f, before, false)), "message; mark 4; message; ");
    STORY(f, HEAD, MONDAY, "{'staff_dismissed': {'person': 22, 'last_day': 20261123}}");
    go_to(f, TUESDAY, AT(9, 0));
    assert_string_equal(describe(list_after(f, before, true)), "mark 4; message; ");
}

static void the_staff_subscribe_from_level_12_on(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 11);
    assert_int_equal(story_try(f, OTHER_TEACHER, MONDAY, AT_ONCE), RULE_ROLE_MAY_NOT);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, OF_WORK), RULE_VALUE_MISSING);
    rules_raise_level(f, 12);
    STORY(f, OTHER_TEACHER, MONDAY, OF_WORK);
    const struct rules_event set = STORY(f, DEPUTY, MONDAY, "{" SUBSTITUTE "}", OTHER_TEACHER);
    assert_string_equal(list_after(f, f->ledger.last - 1, true)->notices[0]->class_name, "5А");
    assert_int_equal(story_void(f, DEPUTY, MONDAY, set), 0);
    assert_string_equal(newest(f), "substitution taken back; ");
}

/* ---- what is overdue ---- */

/* The answer must not depend on whether the node has looked before. */
static bool is_overdue(struct rules_fixture *f, uint64_t *settled, uint32_t day, int64_t ms)
{
    struct txn views;
    struct log_reader log;
    struct source source;
    struct arena arena;
    uint64_t school = 0, anew = 0;
    go_to(f, day, ms);
    txn_begin_read(&views, &f->journal.views.env);
    log_reader_open(&log, &f->ledger.log);
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    const struct journal_reader reader = {
        .views = &views, .journal = &f->journal, .log = &log, .now_ms = f->ledger.clock_ms};
    assert_true(journal_next_school(&views, &f->journal, &school));
    source_init(&source, &reader, school, 0, &arena);
    const int64_t due_ms = overdue_notifications_find(&source, settled);
    assert_int_equal(overdue_notifications_find(&source, &anew), due_ms);
    arena_reset(&arena);
    (void)log_reader_close(&log);
    txn_abort(&views);
    return due_ms != 0;
}

static void a_digest_is_overdue_a_day_after_its_hour_until_it_is_taken(void **state)
{
    struct rules_fixture *f = *state;
    uint64_t settled = 0;
    assert_false(is_overdue(f, &settled, MONDAY, AT(17, 0)));
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    assert_false(is_overdue(f, &settled, TUESDAY, AT(17, 59)));
    assert_true(is_overdue(f, &settled, TUESDAY, AT(18, 1)));
    assert_true(is_overdue(f, &settled, 20261220, AT(18, 1)));
    (void)digest_at(f, 20261220, AT(18, 2));
    assert_false(is_overdue(f, &settled, 20261225, AT(18, 3)));
}

static void a_notice_is_overdue_a_day_after_its_entry_until_it_is_taken(void **state)
{
    struct rules_fixture *f = *state;
    uint64_t settled = 0;
    go_to(f, MONDAY, AT(17, 0));
    STORY(f, GUARDIAN, MONDAY, AT_ONCE);
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    assert_false(is_overdue(f, &settled, TUESDAY, AT(16, 59)));
    assert_true(is_overdue(f, &settled, TUESDAY, AT(17, 1)));
    struct school_draft *draft = rules_begin(f, 0, ZHURNAL__V1__ROLE__ROLE_SYSTEM, TUESDAY);
    Zhurnal__V1__NoticeProgress *progress = DRAFT_ADD(draft, notice_progress, NOTICE_PROGRESS);
    progress->through_index = f->ledger.last;
    assert_int_equal(rules_end(f), 0);
    assert_false(is_overdue(f, &settled, TUESDAY, AT(17, 2)));
}

static void a_new_subscription_and_holidays_owe_nothing(void **state)
{
    struct rules_fixture *f = *state;
    uint64_t settled = 0;
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    go_to(f, THURSDAY, AT(9, 0));
    STORY(
        f, GUARDIAN, THURSDAY, SUBSCRIBE("'topics': [1], 'digest_topics': [1], 'digest_hour': 8"));
    assert_false(is_overdue(f, &settled, THURSDAY, AT(10, 0)));
    assert_false(is_overdue(f, &settled, NEXT_MONDAY, AT(10, 0)));
}

static void another_hour_puts_the_digest_off(void **state)
{
    struct rules_fixture *f = *state;
    uint64_t settled = 0;
    STORY(f, GUARDIAN, MONDAY, DIGEST, 20);
    STORY(f, TEACHER, MONDAY, "{" MARK(4) "}");
    go_to(f, MONDAY, AT(19, 0));
    STORY(f, GUARDIAN, MONDAY, DIGEST, 18);
    assert_false(is_overdue(f, &settled, WEDNESDAY, AT(17, 59)));
    assert_true(is_overdue(f, &settled, WEDNESDAY, AT(18, 1)));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_digest_is_due_once_at_its_hour_of_the_school),
        TEST(nothing_waits_for_a_time_that_was_taken_back),
        TEST(a_digest_is_overdue_a_day_after_its_hour_until_it_is_taken),
        TEST(a_notice_is_overdue_a_day_after_its_entry_until_it_is_taken),
        TEST(a_new_subscription_and_holidays_owe_nothing),
        TEST(another_hour_puts_the_digest_off),
        TEST(a_jump_of_the_clocks_makes_no_news_old),
        TEST(a_missed_hour_is_made_up_for),
        TEST(a_subscription_without_a_digest_gets_none),
        TEST(a_digest_has_the_last_value),
        TEST(an_absence_outlasts_the_correction_of_another),
        TEST(another_hour_loses_and_doubles_nothing),
        TEST(a_digest_needs_its_topics_and_an_hour),
        cmocka_unit_test_setup_teardown(
            level_10_knows_no_digest_and_no_new_topic, rules_set_up_at_level_4, rules_tear_down),
        TEST(a_cancelled_lesson_says_when_to_come),
        TEST(an_hour_with_its_own_times_begins_the_day_by_the_clock),
        TEST(an_old_front_end_gets_only_what_it_knows),
        TEST(a_reported_absence_is_not_told_back),
        TEST(past_homework_is_no_news),
        TEST(homework_counts_its_files),
        TEST(what_the_next_digest_would_tell_too_late_is_told_at_once),
        TEST(a_planned_work_is_homework_to_an_older_front_end),
        TEST(an_outlook_has_the_next_school_day_and_only_its_topics),
        TEST(a_missed_club_is_no_absence),
        TEST(a_cancelled_club_has_its_kind),
        TEST(an_outlook_has_the_lessons_as_they_will_be),
        TEST(a_digest_during_lessons_is_too_late_for_its_own_day),
        TEST(outlooks_come_in_pages_and_each_once),
        TEST(a_missed_day_is_one_sms),
        TEST(an_sms_corrects_only_what_an_sms_has_told),
        TEST(a_family_that_turns_absences_on_hears_of_the_next_one),
        TEST(a_changed_subscription_loses_no_sms_and_no_correction),
        TEST(a_digest_does_not_repeat_what_could_not_wait_for_it),
        TEST(a_message_is_told_to_its_readers_until_it_is_withdrawn),
        TEST(a_waiting_notice_outlasts_another_hour_but_not_its_topic),
        TEST(a_substitution_that_has_begun_waits_for_no_digest),
        TEST(a_dismissed_teacher_hears_only_of_her_child),
        cmocka_unit_test_setup_teardown(
            the_staff_subscribe_from_level_12_on, rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
