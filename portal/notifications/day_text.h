/* What a family reads when a child's day has changed. A text gives the date and never says
 * «завтра», because it may be read after midnight. Pure; any thread.
 *
 * The summary is of changed days, and has at least one. That of an SMS or a push is of one child.
 * Each function returns out. */
#ifndef PORTAL_NOTIFICATIONS_DAY_TEXT_H
#define PORTAL_NOTIFICATIONS_DAY_TEXT_H

#include "portal/notifications/summary.h"

/* Writes a subject such as «Тимур. 16 декабря уроков нет». */
const char *day_text_subject(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE]);
const char *day_text_email(const struct summary *summary, char out[SUMMARY_TEXT_SIZE]);
/* Writes an SMS such as «Тимур: ср 16.12 уроков нет, в школу не идти. Мороз». The reason («Мороз»)
 * is added only if that leaves room for `kept` more letters. */
const char *day_text_sms(
    const struct summary *summary, size_t kept, char out[NOTIFICATION_TEXT_SIZE]);
/* Writes three lines: the title, the text, and the tag by which a later push replaces this one. A
 * push passes a foreign server, so it has no child's name and no reason that somebody typed. */
const char *day_text_push(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE]);

#endif
