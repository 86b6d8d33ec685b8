/* Which notices make one message, and what it says by e-mail and by SMS. */
#include "portal/notifications/backlog.h"
#include "portal/notifications/digest.h"
#include "portal/notifications/message.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

#define TOPIC(name) ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name

enum { MONDAY = 20261012, TUESDAY = 20261013, NOTIFICATIONS_MAX = 200 };

static const char SCHOOL[] = "МБОУ «СОШ № 38» г. Грозного";
static char maya[] = "Майя", lev[] = "Лев", algebra[] = "Алгебра", task[] = "§ 14";
static char text[SUMMARY_TEXT_SIZE];

static struct {
    Zhurnal__V1__Notice notification;
    Zhurnal__V1__NoticeRef ref;
    Zhurnal__V1__Mark mark;
} made[NOTIFICATIONS_MAX];
static const Zhurnal__V1__Notice *notifications[NOTIFICATIONS_MAX];
static struct summary summary;

static int set_up(void **state)
{
    (void)state;
    summary = (struct summary){.notifications = notifications};
    return 0;
}

/* Without a name it is a message. */
static Zhurnal__V1__Notice *add(char *name, Zhurnal__V1__NoticeTopic topic, uint32_t day)
{
    const size_t i = summary.count++;
    Zhurnal__V1__Notice *notification = &made[i].notification;
    zhurnal__v1__notice__init(notification);
    made[i].ref = (Zhurnal__V1__NoticeRef){.pupil = (uintptr_t)name, .person = 1};
    made[i].mark.number = 4;
    notification->ref = &made[i].ref;
    notification->mark = &made[i].mark;
    notification->given_name = name != NULL ? name : notification->given_name;
    notification->subject_name = algebra;
    notification->homework = task;
    notification->topic = topic;
    notification->day = day;
    notification->slot = 1;
    notifications[i] = notification;
    return notification;
}

static void cancel_first_lesson(void)
{
    Zhurnal__V1__Notice *notification = add(lev, TOPIC(TIMETABLE), TUESDAY);
    notification->changes_start = true;
    notification->first_slot = 2;
    notification->first_minute = 530;
}

/* ---- what it says ---- */

/* As it is from an older node, which has no outlooks. */
static void a_digest_has_all_children(void **state)
{
    (void)state;
    add(maya, TOPIC(HOMEWORK), MONDAY)->due_day = TUESDAY;
    made[0].notification.files = 1;
    add(lev, TOPIC(MARK), 20261009)->corrected = true;
    add(maya, TOPIC(MARK), MONDAY);
    add(NULL, TOPIC(MESSAGE), MONDAY);
    add(maya, TOPIC(MESSAGE), MONDAY)->is_comment = true;
    cancel_first_lesson();
    summary.digest_day = summary.today = MONDAY;
    assert_string_equal(summary_subject(&summary, text),
        "Майя и Лев: 1 изменение уроков, 2 отметки, 1 задание, 1 комментарий, 1 сообщение");
    assert_string_equal(summary_text(&summary, text),
        "МАЙЯ\r\nСегодня:\r\n"
        "  Алгебра: домашнее задание на 13 октября, с файлом: § 14\r\n"
        "  Алгебра: отметка 4\r\n"
        "  Алгебра: комментарий учителя. Прочитайте его в дневнике.\r\n\r\n"
        "ЛЕВ\r\n9 октября: алгебра: отметка исправлена: 4.\r\n"
        "Завтра: алгебра: 1-й урок отменён, приходить к 8:50.\r\n\r\n"
        "Вам 1 сообщение.");
}

static void a_new_answer_is_not_called_a_message(void **state)
{
    (void)state;
    add(NULL, TOPIC(MESSAGE), MONDAY)->is_new_answer = true;
    assert_string_equal(summary_subject(&summary, text), "Новый ответ вашей семьи");
    summary.digest_day = summary.today = MONDAY;
    assert_string_equal(summary_text(&summary, text), NOTIFICATION_NEW_ANSWER);
    add(NULL, TOPIC(MESSAGE), MONDAY);
    assert_string_equal(summary_subject(&summary, text), "1 сообщение, 1 ответ семьи");
    assert_string_equal(summary_text(&summary, text), "Вам 1 сообщение. " NOTIFICATION_NEW_ANSWER);
}

static void a_digest_says_what_is_due_next(void **state)
{
    (void)state;
    Zhurnal__V1__OutlookLine line = ZHURNAL__V1__OUTLOOK_LINE__INIT, *lines[] = {&line};
    Zhurnal__V1__OutlookDay day = {.day = TUESDAY, .first_slot = 2, .n_lines = 1, .lines = lines};
    Zhurnal__V1__OutlookDay *days[] = {&day};
    Zhurnal__V1__Outlook outlook = ZHURNAL__V1__OUTLOOK__INIT;
    line.subject_name = algebra;
    line.homework = task;
    outlook.days = days;
    outlook.n_days = 1;
    Zhurnal__V1__Notice *notification = add(maya, TOPIC(UNSPECIFIED), MONDAY);
    notification->outlook = &outlook;
    for (summary.today = MONDAY - 1; summary.today <= TUESDAY + 1; summary.today++) {
        assert_int_equal(
            digest_has_news(&summary), summary.today == MONDAY || summary.today == TUESDAY);
    }
    summary.digest_day = summary.today = MONDAY;
    assert_string_equal(summary_subject(&summary, text), "Что задано на завтра");
    line.work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
    assert_string_equal(summary_subject(&summary, text), "Майя: завтра контрольная");

    add(maya, TOPIC(HOMEWORK), MONDAY)->due_day = TUESDAY + 1;
    day.n_lines = 0;
    assert_false(digest_has_news(&summary));
    day.n_lines = 1;
    add(maya, TOPIC(ABSENCE), MONDAY)->absence =
        ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
    assert_string_equal(summary_text(&summary, text),
        "МАЙЯ\r\nСегодня: пропущен урок (алгебра).\r\n"
        "Завтра, во вторник: приходить на 2-й урок.\r\n  Алгебра, контрольная работа: § 14");
    assert_string_equal(
        summary_subject(&summary, text), "Майя: пропущен урок. Майя: завтра контрольная");
    outlook.is_girl = outlook.missed_whole_day = true;
    assert_string_equal(
        summary_subject(&summary, text), "Майя пропустила день. Завтра у неё контрольная");
    notification->outlook = NULL;
}

static void a_digest_says_where_and_how_the_lessons_are_held(void **state)
{
    (void)state;
    static char russian[] = "Русский язык", room[] = "42";
    Zhurnal__V1__OutlookLine change = ZHURNAL__V1__OUTLOOK_LINE__INIT, *changes[] = {&change};
    Zhurnal__V1__OutlookDay day = {
        .day = TUESDAY, .first_slot = 1, .first_minute = 510, .n_changes = 1, .changes = changes};
    Zhurnal__V1__OutlookDay *days[] = {&day};
    Zhurnal__V1__Outlook outlook = ZHURNAL__V1__OUTLOOK__INIT;
    change.slot = 2;
    change.subject_name = russian;
    change.replaced_subject_name = algebra;
    change.new_room = room;
    outlook.days = days;
    outlook.n_days = 1;
    Zhurnal__V1__Notice *notification = add(maya, TOPIC(UNSPECIFIED), MONDAY);
    notification->outlook = &outlook;
    summary.digest_day = summary.today = MONDAY;
    assert_true(digest_has_news(&summary));
    assert_string_equal(summary_text(&summary, text),
        "МАЙЯ\r\nЗавтра, во вторник: школа с 8:30. Ничего не задано.\r\n"
        "  2-й урок: Русский язык вместо урока «Алгебра», каб. 42");
    day.n_changes = 0;
    day.remote = true;
    assert_true(digest_has_news(&summary));
    assert_string_equal(summary_text(&summary, text),
        "МАЙЯ\r\nЗавтра, во вторник: уроки дистанционно, с 8:30. Ничего не задано.");
    notification->outlook = NULL;
}

static void works_and_substitutions_have_their_words(void **state)
{
    Zhurnal__V1__Notice *notification = add(maya, TOPIC(HOMEWORK), MONDAY);
    notification->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
    notification->due_day = 20261020;
    assert_string_equal(
        summary_text(&summary, text), "Майя. Алгебра: контрольная будет 20 октября: § 14");
    assert_string_equal(digest_text(&summary, text),
        "МАЙЯ\r\n12 октября объявлено: алгебра: контрольная будет 20 октября: § 14.");
    notification->corrected = true;
    notification->former_due_day = TUESDAY;
    assert_string_equal(summary_subject(&summary, text),
        "Майя. Алгебра: контрольная 13 октября переносится на 20 октября");
    notification->taken_back = true;
    assert_string_equal(
        summary_sms(&summary, "", text), "Майя: Алгебра, контрольная 20.10 отменяется");
    set_up(state);
    add(NULL, TOPIC(SUBSTITUTION), TUESDAY);
    assert_string_equal(
        summary_text(&summary, text), "Алгебра, 13 октября: у вас замена, 1-й урок");
}

static void a_single_notice_has_its_fact_in_the_subject(void **state)
{
    (void)state;
    add(maya, TOPIC(MARK), MONDAY);
    assert_string_equal(summary_subject(&summary, text), "Майя. Алгебра: отметка 4");
    assert_string_equal(summary_text(&summary, text), "Майя. Алгебра, 12 октября: отметка 4");
    assert_string_equal(
        summary_sms(&summary, SCHOOL, text), "Школа 38. Майя: 12.10 Алгебра, отметка 4");
    assert_string_equal(summary_sms(&summary, "Лицей", text), "Майя: 12.10 Алгебра, отметка 4");
}

static void a_club_is_not_called_a_lesson(void **state)
{
    static char choir[] = "Хор";
    (void)state;
    Zhurnal__V1__Notice *club = add(lev, TOPIC(TIMETABLE), TUESDAY);
    club->subject_name = choir;
    club->subject_kind = ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_CLUB;
    assert_string_equal(summary_text(&summary, text), "Лев. Хор, 13 октября: занятие отменено");
    club->moved_to_day = TUESDAY;
    assert_string_equal(
        summary_text(&summary, text), "Лев. Хор, 13 октября: занятие будет в другое время");
    club->moved_to_day = TUESDAY + 1;
    assert_string_equal(
        summary_text(&summary, text), "Лев. Хор, 13 октября: занятие будет 14 октября");
    club->taken_back = club->changes_start = true;
    club->first_slot = 1;
    club->first_minute = 510;
    assert_string_equal(summary_sms(&summary, SCHOOL, text),
        "Школа 38. Лев: 13.10 Хор, занятие всё же будет, приходить к 8:30");
    cancel_first_lesson();
    assert_string_equal(summary_subject(&summary, text),
        "Расписание на 13 октября. Лев: 1 изменение уроков, 1 изменение занятий");
}

static void an_sms_says_when_to_come(void **state)
{
    (void)state;
    cancel_first_lesson();
    assert_string_equal(summary_sms(&summary, SCHOOL, text),
        "Школа 38. Лев: 13.10 1-й урок отменён, приходить к 8:50");
    add(lev, TOPIC(TIMETABLE), TUESDAY);
    assert_string_equal(summary_sms(&summary, SCHOOL, text),
        "Школа 38. Лев: на 13.10 изменений уроков 2, приходить к 8:50");
}

static void an_sms_says_when_to_come_if_that_holds_for_all_children(void **state)
{
    (void)state;
    cancel_first_lesson();
    Zhurnal__V1__Notice *other = add(maya, TOPIC(TIMETABLE), TUESDAY);
    assert_non_null(strstr(summary_sms(&summary, SCHOOL, text), "См. дневник"));
    other->changes_start = true;
    other->first_slot = 2;
    other->first_minute = 540;
    assert_non_null(strstr(summary_sms(&summary, SCHOOL, text), "См. дневник"));
    other->first_minute = 530;
    assert_string_equal(summary_sms(&summary, SCHOOL, text),
        "Школа 38. Лев и Майя: на 13.10 изменений уроков 2, приходить к 8:50");
}

static void a_backlog_is_counted(void **state)
{
    (void)state;
    for (int i = 0; i < 14; i++) {
        add(maya, TOPIC(MARK), 20261001);
    }
    add(maya, TOPIC(ABSENCE), MONDAY);
    add(maya, TOPIC(ABSENCE), MONDAY);
    assert_string_equal(summary_sms(&summary, SCHOOL, text),
        "Школа 38. Майя: за 1-12.10 отметок 14, пропусков 2. См. дневник");
    assert_string_equal(
        summary_subject(&summary, text), "Записи за 1–12 октября. Майя: 14 отметок, 2 пропуска");
}

static char *random_text(struct random_stream *random, unsigned most, char *out)
{
    static const char *const letters[] = {"ж", "a", " ", "№", "😀"};
    size_t size = 0;
    for (size_t left = random_below(random, most + 1); left > 0; left--) {
        size += (size_t)snprintf(out + size, sizeof "😀", "%s", letters[random_below(random, 5)]);
    }
    out[size] = '\0';
    return out;
}

/* As a provider counts them. Each letter must be whole. */
static size_t count_letters(const char *said)
{
    size_t letters = 0;
    for (const unsigned char *at = (const unsigned char *)said; *at != '\0';) {
        const int size = *at < 0x80 ? 1 : *at < 0xE0 ? 2 : *at < 0xF0 ? 3 : 4;
        assert_true((*at++ & 0xC0) != 0x80);
        for (int i = 1; i < size; i++) {
            assert_true((*at++ & 0xC0) == 0x80);
        }
        letters += size == 4 ? 2 : 1;
    }
    return letters;
}

static void any_sms_has_at_most_70_letters(void **state)
{
    static char names[2][200], subject[400], homework[2400];
    struct random_stream random;
    for (uint64_t seed = 1; seed <= 2000; seed++) {
        random.state = seed;
        set_up(state);
        random_text(&random, 30, names[0]);
        random_text(&random, 30, names[1]);
        random_text(&random, 60, subject);
        random_text(&random, 590, homework);
        for (size_t left = seed % 2 != 0 ? 1 : 1 + random_below(&random, seed % 50 == 0 ? 200 : 20);
             left > 0; left--) {
            Zhurnal__V1__Notice *notification = add(names[random_below(&random, 2)],
                (Zhurnal__V1__NoticeTopic)(1 + random_below(&random, 6)),
                random_below(&random, 2) != 0 ? 20260928 : MONDAY);
            notification->subject_name = subject;
            notification->homework = homework;
            notification->corrected = random_below(&random, 2) != 0;
            notification->taken_back = random_below(&random, 4) == 0;
            notification->is_comment =
                notification->topic == TOPIC(MESSAGE) && notification->corrected;
            notification->changes_start =
                notification->topic == TOPIC(TIMETABLE) && notification->corrected;
            notification->due_day = notification->moved_to_day = TUESDAY;
            notification->first_slot = notification->files = random_below(&random, 3);
        }
        assert_in_range(count_letters(summary_sms(&summary, SCHOOL, text)), 1, 70);
        assert_true(count_letters(summary_subject(&summary, text)) > 0);
        assert_true(count_letters(summary_text(&summary, text)) > 0);
    }
}

/* ---- which notices go together ---- */

/* How many go with the first one, if each waits in a batch of its own. */
static size_t gather(uint32_t digest_hour, int64_t now_ms)
{
    static struct message message;
    static struct batch batches[NOTIFICATIONS_MAX];
    static struct item items[NOTIFICATIONS_MAX];
    struct batch_list list = TAILQ_HEAD_INITIALIZER(list);
    for (size_t i = 0; i < summary.count; i++) {
        items[i] = (struct item){.notification = notifications[i], .batch = &batches[i]};
        batches[i] =
            (struct batch){.spool.digest_hour = digest_hour, .items = &items[i], .count = 1};
        TAILQ_INSERT_TAIL(&list, &batches[i], next);
    }
    message_gather(&message, &list, &items[0], now_ms);
    return message.summary.count;
}

static void only_a_digest_or_a_backlog_goes_together(void **state)
{
    (void)state;
    for (int i = 0; i < MESSAGE_BACKLOG_MIN; i++) {
        add(i == 0 ? lev : maya, TOPIC(MARK), MONDAY)->recorded_at_ms = 1;
    }
    add(maya, TOPIC(MARK), MONDAY)->ref->person = 2;
    add(maya, TOPIC(MARK), MONDAY)->ref->channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_SMS;
    add(maya, TOPIC(MARK), MONDAY)->address = task;
    cancel_first_lesson();
    assert_int_equal(gather(0, MESSAGE_BACKLOG_AGE_MS), 1);
    assert_int_equal(gather(0, MESSAGE_BACKLOG_AGE_MS + 1), MESSAGE_BACKLOG_MIN);
    assert_int_equal(gather(18, 1), MESSAGE_BACKLOG_MIN + 1);
    made[1].notification.day = 20261009;
    assert_int_equal(gather(0, 1), MESSAGE_BACKLOG_MIN);
}

static void the_rest_of_a_backlog_is_waited_for_but_not_for_ever(void **state)
{
    (void)state;
    Zhurnal__V1__Notice *notification = add(maya, TOPIC(MARK), MONDAY);
    const Zhurnal__V1__ListNoticesResponse reply = {.n_notices = 1, .notices = &notification};
    struct backlog backlog = {0};
    uint64_t now = 1;
    assert_false(backlog_is_whole(&backlog, false, now, UINT64_MAX));
    backlog_note(&backlog, &reply, MONDAY, now);
    assert_true(backlog_is_whole(&backlog, false, now, UINT64_MAX));
    assert_false(backlog_is_whole(&backlog, true, now, UINT64_MAX));
    for (; now <= BACKLOG_WAIT_MAX_MS; now += BACKLOG_QUIET_MS / 2) {
        backlog_note(&backlog, &reply, TUESDAY, now);
        assert_false(backlog_is_whole(&backlog, false, now, UINT64_MAX));
        assert_true(backlog_is_whole(&backlog, false, now + BACKLOG_QUIET_MS, UINT64_MAX));
    }
    backlog_note(&backlog, &reply, TUESDAY, now);
    assert_true(backlog_is_whole(&backlog, false, now, UINT64_MAX));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup(name, set_up)
    const struct CMUnitTest tests[] = {
        TEST(a_digest_has_all_children),
        TEST(a_new_answer_is_not_called_a_message),
        TEST(a_digest_says_what_is_due_next),
        TEST(a_digest_says_where_and_how_the_lessons_are_held),
        TEST(works_and_substitutions_have_their_words),
        TEST(a_single_notice_has_its_fact_in_the_subject),
        TEST(a_club_is_not_called_a_lesson),
        TEST(an_sms_says_when_to_come),
        TEST(an_sms_says_when_to_come_if_that_holds_for_all_children),
        TEST(a_backlog_is_counted),
        TEST(any_sms_has_at_most_70_letters),
        TEST(only_a_digest_or_a_backlog_goes_together),
        TEST(the_rest_of_a_backlog_is_waited_for_but_not_for_ever),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
