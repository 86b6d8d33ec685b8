/* What one message says of its notifications: of a single one, of a day's digest, or of a backlog.
 * In Russian and without a surname. Pure; any thread. */
#ifndef PORTAL_NOTIFICATIONS_SUMMARY_H
#define PORTAL_NOTIFICATIONS_SUMMARY_H

#include "portal/notifications/notification_text.h"

enum {
    SUMMARY_TEXT_SIZE = 24000,
    /* The letters that fit into one Cyrillic SMS. An emoji counts as two. */
    SUMMARY_SMS_LETTERS = 70,
    SUMMARY_SMS_NAME_MAX = 16,
};

/* The notifications of one subscriber, in the order of the journal. There is at least one. */
struct summary {
    const Zhurnal__V1__Notice *const *notifications;
    size_t count;
    uint32_t digest_day; /* The day of the daily digest. 0: this message is no digest. */
    uint32_t today;      /* By the school's clocks. 0: it is not known. */
    bool is_of_days; /* All are about changed school days. Some may have no days left to report. */
};

/* Each of the next four functions writes a text into out, and returns out. */

/* An example of a subject: «Записи за 1–12 октября. Майя и Лев: 3 отметки, 4 задания». */
const char *summary_subject(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE]);
const char *summary_text(const struct summary *summary, char out[SUMMARY_TEXT_SIZE]);
/* Example: «Школа 38. Майя: за 1-12.10 отметок 14, пропусков 2. См. дневник». school may be "". */
const char *summary_sms(
    const struct summary *summary, const char *school, char out[NOTIFICATION_TEXT_SIZE]);
const char *summary_push(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE]);
bool summary_has_news(const struct summary *summary);

/* ---- pieces, for digest.h and day_text.h ---- */

/* The text of an e-mail, built in a buffer of SUMMARY_TEXT_SIZE bytes. */
struct summary_body {
    char *text;
    size_t size;
    bool is_full;
};
/* Appends `before` (except at the start) and the line. If full, ends with "see the diary". */
void summary_add_to_body(struct summary_body *body, const char *before, const char *line);
/* How many letters an SMS has left beside this text and `kept` more. */
size_t summary_sms_room(const char *text, size_t kept);

/* Whether notification i is the first one about its pupil, or the first one about none. */
bool summary_begins_pupil(const struct summary *summary, size_t i);
/* Adds the names and the counts, such as «Майя и Лев: 3 отметки, 4 задания». */
void summary_add_counts(
    const struct summary *summary, bool with_homework, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds the number of messages for the reader, if there are any, such as «Вам 2 сообщения.» */
void summary_add_letters(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE]);

#endif
