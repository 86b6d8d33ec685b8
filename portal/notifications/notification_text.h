/* What a notification says to a family, in Russian and without a surname. Pure; any thread. */
#ifndef PORTAL_NOTIFICATIONS_NOTIFICATION_TEXT_H
#define PORTAL_NOTIFICATIONS_NOTIFICATION_TEXT_H

#include <zhurnal/v1/notice.pb-c.h>

#include <stdbool.h>

enum { NOTIFICATION_TEXT_SIZE = 1600, NOTIFICATION_DATE_SIZE = 32 };
enum { NOTIFICATION_MONTH = 100 }; /* Splits a day such as 20261123 into month and day of month. */

#define NOTIFICATION_REMINDER   "Школа напоминает о своём сообщении. Оно в дневнике."
#define NOTIFICATION_NEW_ANSWER "Записан новый ответ вашей семьи. Он в дневнике."

/* Writes a text such as «Марьям. Алгебра, 23 ноября: отметка 4». Returns out. */
const char *notification_text(
    const Zhurnal__V1__Notice *notification, char out[NOTIFICATION_TEXT_SIZE]);
/* The subject of an e-mail: «Марьям. Алгебра: отметка 4» Returns out. */
const char *notification_subject(
    const Zhurnal__V1__Notice *notification, char out[NOTIFICATION_TEXT_SIZE]);
/* Writes the footer of an e-mail: the link to the portal, the sender, and the link that ends the
 * subscription. Each may be "". Returns out. */
const char *notification_footer(const char *portal, bool is_for_staff, const char *school,
    const char *link, char out[NOTIFICATION_TEXT_SIZE]);

/* ---- pieces, for summaries and SMS. Each adds to the text in out. ---- */

/* Appends formatted text. Text that does not fit is cut between two letters. */
__attribute__((format(printf, 2, 3))) void notification_add(
    char out[NOTIFICATION_TEXT_SIZE], const char *format, ...);
/* SMALL and CAPITAL change only the first letter. An abbreviation like «ОБЖ» keeps its capital. */
enum notification_case { NOTIFICATION_SMALL, NOTIFICATION_CAPITAL, NOTIFICATION_ALL_CAPITALS };
void notification_add_as(
    const char *text, enum notification_case letters, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds at most `room` letters. A text that is cut ends with «…». */
void notification_add_cut(const char *text, size_t room, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds `before` and the mark, such as «4» or «зачёт». */
void notification_add_mark(
    const char *before, const Zhurnal__V1__Mark *mark, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds a work, such as «контрольная работа (Дроби)». The title may be "". */
void notification_add_work(
    Zhurnal__V1__WorkKind kind, const char *title, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds a line like «Алгебра, 23 ноября: отметка 4», with homework's text. Omits `known_day`. */
void notification_add_line(
    const Zhurnal__V1__Notice *notification, uint32_t known_day, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds only the fact, such as «отметка 4», without the text of homework. */
void notification_add_fact(
    const Zhurnal__V1__Notice *notification, bool is_short, char out[NOTIFICATION_TEXT_SIZE]);
/* Adds a text such as «, приходить к 8:50», if the notification changes when the pupil comes. */
void notification_add_start(
    const Zhurnal__V1__Notice *notification, char out[NOTIFICATION_TEXT_SIZE]);

/* Returns the number of letters, counted as for an SMS. */
size_t notification_letters(const char *text);
/* Returns the preposition «с» or «со», whichever fits before this number as an ordinal. */
const char *notification_with(uint32_t number);
/* Writes a date such as «23 ноября», or «23.11» if is_short. Returns out. */
const char *notification_date(uint32_t day, bool is_short, char out[NOTIFICATION_DATE_SIZE]);
/* Returns the name of the school subject. A substitution may cover all subjects of a colleague. */
const char *notification_lesson(const Zhurnal__V1__Notice *notification);
/* Whether it announces a message in the journal. False for a lesson comment, of the same topic. */
bool notification_is_letter(const Zhurnal__V1__Notice *notification);

#endif
