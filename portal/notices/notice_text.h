/* What a notice says to a family, in Russian and without a surname. Pure; any thread. */
#ifndef PORTAL_NOTICES_NOTICE_TEXT_H
#define PORTAL_NOTICES_NOTICE_TEXT_H

#include <zhurnal/v1/notice.pb-c.h>

#include <stdbool.h>

enum { NOTICE_TEXT_SIZE = 1600, NOTICE_DATE_SIZE = 32 };
enum { NOTICE_MONTH = 100 }; /* A day, as 20261123, has its month above so much. */

#define NOTICE_REMINDER   "Школа напоминает о своём сообщении. Оно в дневнике."
#define NOTICE_NEW_ANSWER "Записан новый ответ вашей семьи. Он в дневнике."

/* «Марьям. Алгебра, 23 ноября: отметка 4» Returns out. */
const char *notice_text(const Zhurnal__V1__Notice *notice, char out[NOTICE_TEXT_SIZE]);
/* The subject of an e-mail: «Марьям. Алгебра: отметка 4» Returns out. */
const char *notice_subject(const Zhurnal__V1__Notice *notice, char out[NOTICE_TEXT_SIZE]);
/* What ends an e-mail: the link to the portal, who sends it, and the link that ends the
 * subscription. Each may be "". Returns out. */
const char *notice_footer(const char *portal, bool is_for_staff, const char *school,
    const char *link, char out[NOTICE_TEXT_SIZE]);

/* ---- pieces, for summaries and SMS. Each adds to the text in out. ---- */

/* What does not fit is left out, by whole letters. */
__attribute__((format(printf, 2, 3))) void notice_add(
    char out[NOTICE_TEXT_SIZE], const char *format, ...);
/* The first two change only the first letter. «ОБЖ» does not become small. */
enum notice_case { NOTICE_SMALL, NOTICE_CAPITAL, NOTICE_ALL_CAPITALS };
void notice_add_as(const char *text, enum notice_case letters, char out[NOTICE_TEXT_SIZE]);
/* Adds at most `room` letters. A text that is cut ends with «…». */
void notice_add_cut(const char *text, size_t room, char out[NOTICE_TEXT_SIZE]);
/* «4» or «зачёт», behind `before`. */
void notice_add_mark(const char *before, const Zhurnal__V1__Mark *mark, char out[NOTICE_TEXT_SIZE]);
/* «контрольная работа (Дроби)» The title may be "". */
void notice_add_work(Zhurnal__V1__WorkKind kind, const char *title, char out[NOTICE_TEXT_SIZE]);
/* «Алгебра, 23 ноября: отметка 4», with the text of homework. It leaves out the day `known_day`. */
void notice_add_line(
    const Zhurnal__V1__Notice *notice, uint32_t known_day, char out[NOTICE_TEXT_SIZE]);
/* «отметка 4», without the text of homework. */
void notice_add_fact(const Zhurnal__V1__Notice *notice, bool is_short, char out[NOTICE_TEXT_SIZE]);
/* «, приходить к 8:50», if the notice changes when the pupil comes. */
void notice_add_start(const Zhurnal__V1__Notice *notice, char out[NOTICE_TEXT_SIZE]);

/* As an SMS counts them. */
size_t notice_letters(const char *text);
/* «с» or «со», before this number as an ordinal. */
const char *notice_with(uint32_t number);
/* «23 ноября», or if it is short «23.11». Returns out. */
const char *notice_date(uint32_t day, bool is_short, char out[NOTICE_DATE_SIZE]);
/* The name of its subject. A substitution may be for all subjects of a colleague. */
const char *notice_lesson(const Zhurnal__V1__Notice *notice);
/* Whether it tells of a message. A comment has that topic too, but is about a pupil's lesson. */
bool notice_is_letter(const Zhurnal__V1__Notice *notice);

#endif
