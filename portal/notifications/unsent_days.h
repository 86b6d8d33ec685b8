/* The part of unsent.h that is about changed days: what is pending, whether a message that has
 * waited is still true, and which families were not reached. Calls block. */
#ifndef PORTAL_NOTIFICATIONS_UNSENT_DAYS_H
#define PORTAL_NOTIFICATIONS_UNSENT_DAYS_H

#include "portal/notifications/days_wait.h"
#include "portal/notifications/message.h"

/* Minutes between the reports that tell the deputy head how many families were not reached. */
enum { UNSENT_DAYS_REPORT_MINUTES = 5 };

/* Returns the unit of the waits for changed days: a minute, or `retry` of [notices] if less. */
int64_t unsent_days_minute_ms(const struct unsent *unsent);

/* Reads the journal to its end, and notes the unsent changes of school days in `wait`. seen_index
 * stays 0 if the nodes do not support such changes. False: the nodes have not answered. */
bool unsent_days_poll(struct unsent *unsent, struct days_wait *wait);

/* Reads the days of the message anew, in place of those that may be out of date. A notification may
 * lose all its days. Call it after unsent_check(). */
enum grpc_code unsent_days_renew(struct unsent *unsent, struct message *message);

/* For a batch of changed school days, records how many families were not reached
 * (FamiliesUnreached), if that number has changed. False: the thread was stopped. */
bool unsent_days_report(struct unsent *unsent, struct batch *batch, bool is_mailbox_closed);

#endif
