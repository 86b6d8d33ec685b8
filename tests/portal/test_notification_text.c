/* What families read, the e-mail around it, and settings that would be unsafe. */
#include "portal/notifications/email.h"
#include "portal/notifications/notification_text.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

#define TOPIC(name) ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name
#define CODE(name)  ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name
#define MARK(name)  ZHURNAL__V1__MARK_KIND__MARK_KIND_##name

static char text[NOTIFICATION_TEXT_SIZE];
static char name[] = "Марьям";
static char subject[] = "Алгебра";

static Zhurnal__V1__Notice notification_of(Zhurnal__V1__NoticeTopic topic)
{
    Zhurnal__V1__Notice notification = ZHURNAL__V1__NOTICE__INIT;
    notification.topic = topic;
    notification.day = 20261123;
    notification.given_name = name;
    notification.subject_name = subject;
    return notification;
}

static void a_mark_is_a_sentence(void **state)
{
    Zhurnal__V1__Mark mark = ZHURNAL__V1__MARK__INIT;
    Zhurnal__V1__Notice notification = notification_of(TOPIC(MARK));
    (void)state;
    notification.mark = &mark;
    mark.mark_kind = MARK(NUMBER);
    mark.number = 4;
    assert_string_equal(
        notification_text(&notification, text), "Марьям. Алгебра, 23 ноября: отметка 4");
    notification.corrected = true;
    assert_string_equal(notification_text(&notification, text),
        "Марьям. Алгебра, 23 ноября: отметка исправлена: 4");
    notification.taken_back = true;
    assert_string_equal(
        notification_text(&notification, text), "Марьям. Алгебра, 23 ноября: отменена отметка 4");
    notification.corrected = notification.taken_back = false;
    notification.for_period = true;
    mark.mark_kind = MARK(PASSED);
    mark.number = 0;
    assert_string_equal(notification_text(&notification, text),
        "Марьям. Алгебра, 23 ноября: итоговая отметка зачёт");
}

static void an_absence_is_a_sentence(void **state)
{
    Zhurnal__V1__Notice notification = notification_of(TOPIC(ABSENCE));
    (void)state;
    notification.absence = CODE(ABSENT);
    assert_string_equal(
        notification_text(&notification, text), "Марьям. Алгебра, 23 ноября: отсутствие на уроке");
    notification.absence = CODE(LATE);
    notification.late_minutes = 10;
    assert_string_equal(
        notification_text(&notification, text), "Марьям. Алгебра, 23 ноября: опоздание, 10 мин.");
}

static void homework_has_its_day(void **state)
{
    static char homework[] = "§ 14";
    Zhurnal__V1__Notice notification = notification_of(TOPIC(HOMEWORK));
    (void)state;
    notification.homework = homework;
    notification.due_day = 20261201;
    assert_string_equal(notification_text(&notification, text),
        "Марьям. Алгебра, 23 ноября: домашнее задание на 1 декабря: § 14");
}

/* The text of a message may name anybody. */
static void a_message_stays_in_the_diary(void **state)
{
    Zhurnal__V1__Notice notification = notification_of(TOPIC(MESSAGE));
    (void)state;
    assert_string_equal(notification_text(&notification, text),
        "Вам сообщение из школы. Прочитайте его в дневнике.");
    notification.is_for_staff = true;
    assert_string_equal(
        notification_text(&notification, text), "Вам сообщение. Прочитайте его в журнале.");
}

/* RFC 5322: at most 998 bytes a line, and 78 are better. */
static void an_email_has_short_lines(void **state)
{
    static struct email email;
    static char long_text[EMAIL_TEXT_MAX + 100];
    struct courier_message message = {
        .channel = COURIER_EMAIL, .address = "a@b.example", .subject = "Сообщение из школы"};
    (void)state;
    memset(long_text, 'x', sizeof long_text - 1);
    message.text = long_text;
    message.sender_name =
        "МБОУ «Средняя общеобразовательная школа № 1 села Ахты»\r\nBcc: <a@b.example>";
    snprintf(message.id, sizeof message.id, "0a5b");
    email_write(&email, "journal@school.example", &message);
    assert_non_null(strstr(email.text, "\r\nMessage-ID: <0a5b@school.example>\r\n"));
    assert_true(email.size < sizeof email.text);
    for (const char *line = email.text; *line != '\0'; line = strstr(line, "\r\n") + 2) {
        assert_non_null(strstr(line, "\r\n"));
        assert_true(strcspn(line, "\r\n") <= 78);
    }
}

static void an_address_holds_no_command(void **state)
{
    (void)state;
    assert_true(courier_address_is_valid(COURIER_EMAIL, "parent.one+school@mail.example.org"));
    assert_true(courier_address_is_valid(COURIER_SMS, "+79281234567"));
    static const char *const bad[] = {"", "@", "a@", "a@b", "@b.c", "a b@c.d", "a@b.c>\r\nDATA",
        "a@b.c,d@e.f", "<a@b.c>", "89281234567", "+7928"};
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        assert_false(courier_address_is_valid(COURIER_EMAIL, bad[i]));
        assert_false(courier_address_is_valid(COURIER_SMS, bad[i]));
    }
}

static void a_cyrillic_domain_goes_out_in_ascii(void **state)
{
    (void)state;
    char ascii[MAIL_LINK_SIZE];
    assert_true(mail_address_to_ascii("Parent@Почта.РФ", ascii));
    assert_string_equal(ascii, "Parent@xn--80a1acny.xn--p1ai");
    assert_true(mail_link_to_ascii("https://почта.рф:8443/s/77/#/notices", ascii));
    assert_string_equal(ascii, "https://xn--80a1acny.xn--p1ai:8443/s/77/#/notices");
    static const char *const bad[] = {"мама@почта.рф", "a@почта", "a@почта.рф\r\nDATA",
        "a@почта .рф", "a@почта\uFF1E.рф", "a@почта\uFF20b.рф", "a@\xd0.рф"};
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        assert_false(mail_address_to_ascii(bad[i], ascii));
    }
    assert_false(mail_link_to_ascii("", ascii));
    assert_false(mail_link_to_ascii("https://a.example/\r\nBcc:a", ascii));
}

/* Most of these are answers of Postfix. test_mail_server.py has those of a real Exim. */
static void only_a_wrong_address_is_final(void **state)
{
    (void)state;
    static const char *const final[] = {"550 5.1.1 <a@b.example>: Recipient address rejected: User "
                                        "unknown in local recipient table",
        "550 Message was not accepted -- invalid mailbox.  Local mailbox a@mail.ru is unavailable",
        "501 5.1.3 Bad recipient address syntax",
        "556 5.1.10 <a@b.example>: Domain does not accept mail"};
    static const char *const passing[] = {"550 relay not permitted",
        "504 5.5.2 <vm>: Helo command rejected: need fully-qualified hostname",
        "550 5.1.0 <j@b.example>: Sender address rejected: User unknown in local recipient table",
        "550 5.1.1 <j@b.example>: Sender address rejected",
        "554 5.7.1 <a@b.example>: Relay access denied",
        "450 4.1.1 <a@b.example>: Recipient address rejected", "550 5.1.11 other", "550 see 5.1.1",
        "550", ""};
    for (size_t i = 0; i < sizeof final / sizeof *final; i++) {
        assert_true(email_is_wrong_address(final[i]));
    }
    for (size_t i = 0; i < sizeof passing / sizeof *passing; i++) {
        assert_false(email_is_wrong_address(passing[i]));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_mark_is_a_sentence),
        cmocka_unit_test(an_absence_is_a_sentence),
        cmocka_unit_test(homework_has_its_day),
        cmocka_unit_test(a_message_stays_in_the_diary),
        cmocka_unit_test(an_email_has_short_lines),
        cmocka_unit_test(a_cyrillic_domain_goes_out_in_ascii),
        cmocka_unit_test(only_a_wrong_address_is_final),
        cmocka_unit_test(an_address_holds_no_command),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
