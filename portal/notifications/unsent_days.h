/* The part of unsent.h that is about changed days: what is pending, whether a message that has
 * waited is still true, and which families were not reached. Calls block. */
#ifndef PORTAL_NOTIFICATIONS_UNSENT_DAYS_H
#define PORTAL_NOTIFICATIONS_UNSENT_DAYS_H

#include "portal/notifications/days_wait.h"
#include "portal/notifications/message.h"

/* The deputy is told who is unreached this many minutes after a claim, and after each report. */
enum { UNSENT_DAYS_REPORT_MINUTES = 5 };

/* Returns the unit of the waits for changed days: a minute, or `retry` of [notices] if less. */
int64_t unsent_days_minute_ms(const struct unsent *unsent);

/* Reads the journal to its end, and hashes what differs. wait->seen_index stays 0 if the nodes know
 * no changed days. False: they have not answered. */
bool unsent_days_poll(struct unsent *unsent, struct days_wait *wait);

/* Reads the days of the message anew, in place of those that may be out of date. A notification may
 * lose all its days. Call it after unsent_check(). */
enum grpc_code unsent_days_renew(struct unsent *unsent, struct message *message);

/* Records a FamiliesUnreached if the batch is of changed days, and the number has changed. False:
 * the caller was stopped. */
bool unsent_days_report(struct unsent *unsent, struct batch *batch, bool is_mailbox_closed);

#endif
