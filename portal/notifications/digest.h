/* The e-mail with several notifications: for each child what has happened, and what is due next
 * (the "outlook"). An e-mail of delayed notifications has no outlook. Pure; any thread. */
#ifndef PORTAL_NOTIFICATIONS_DIGEST_H
#define PORTAL_NOTIFICATIONS_DIGEST_H

#include "portal/notifications/summary.h"

/* False: nothing has happened, and nothing is due by tomorrow. So holidays bring no e-mails. */
bool digest_has_news(const struct summary *summary);

/* Writes a subject such as «Саид пропустил день. Завтра у него контрольная». Returns out. */
const char *digest_subject(const struct summary *summary, char out[NOTIFICATION_TEXT_SIZE]);
/* Writes the e-mail's text. If it is too long, it refers to the diary for the rest. Returns out. */
const char *digest_text(const struct summary *summary, char out[SUMMARY_TEXT_SIZE]);
/* Adds a line for each homework and each planned work. */
void digest_add_tasks(
    Zhurnal__V1__OutlookLine *const *lines, size_t count, struct summary_body *body);

#endif
