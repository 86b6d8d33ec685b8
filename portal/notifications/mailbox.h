/* Tracks how many e-mails the sender's mailbox may still send, by its daily limit and a provider's
 * block. All schools of a portal share one mailbox, and so do the portals, which exchange their
 * counts through the nodes. README.md says how.
 *
 * now_ms is since 1970 UTC. Threads: any. Those functions that write the file wait for the disk. */
#ifndef PORTAL_NOTIFICATIONS_MAILBOX_H
#define PORTAL_NOTIFICATIONS_MAILBOX_H

#include "portal/common/config.h"
#include <zhurnal/v1/order.pb-c.h>

enum {
    MAILBOX_PERIOD_MS = 10 * 60 * 1000,
    MAILBOX_PERIODS = 145, /* Any 24 hours lie within this many periods. */
    MAILBOX_BLOCK_MAX_MS = 25 * 60 * 60 * 1000,
    /* How much of the daily limit notifications may use; and notifications with sign-in codes. */
    MAILBOX_NOTIFICATIONS_PERCENT = 90,
    MAILBOX_CODES_PERCENT = 98,
};

enum mailbox_use { MAILBOX_CODE, MAILBOX_NOTIFICATION, MAILBOX_ALERT };

enum mailbox_state {
    MAILBOX_OPEN,
    MAILBOX_ASKING, /* The other portals must first hear what this one is about to send. */
    MAILBOX_FULL,
    MAILBOX_BLOCKED,
};

/* A report, with the memory that it points to. */
struct mailbox_report {
    Zhurnal__V1__MailboxReport message;
    uint32_t counts[MAILBOX_PERIODS];
};

/* NULL: out of memory. */
struct mailbox *mailbox_create(void);
/* Applies the configured mail server, sender and limit, and reads what an earlier run has saved.
 * Sets config->mailbox. */
void mailbox_configure(struct mailbox *mailbox, struct portal_config *config, int64_t now_ms);
/* Saves the count of the e-mails that were really sent. Call it after the last. Accepts NULL. */
void mailbox_close(struct mailbox *mailbox, int64_t now_ms);
void mailbox_destroy(struct mailbox *mailbox);

/* Counts one e-mail if it returns MAILBOX_OPEN. Otherwise the server must not be tried. */
enum mailbox_state mailbox_take(struct mailbox *mailbox, enum mailbox_use use, int64_t now_ms);
/* Stops counting the e-mail of taken_ms. Call this only if the server certainly did not take it. */
void mailbox_give_back(struct mailbox *mailbox, int64_t taken_ms);
/* Returns what mailbox_take() would for a notification. It may begin to reserve room. */
enum mailbox_state mailbox_ask(struct mailbox *mailbox, int64_t now_ms);

void mailbox_block(struct mailbox *mailbox, int64_t for_ms, int64_t now_ms);
/* Returns when the provider's block ends, or 0 if the mailbox is not blocked. */
int64_t mailbox_blocked_until_ms(struct mailbox *mailbox, int64_t now_ms);

/* Whether the nodes should get a report soon. */
bool mailbox_has_news(struct mailbox *mailbox, int64_t now_ms);
/* Saves the file, and returns the report for the nodes. NULL: there is nothing to report. */
Zhurnal__V1__MailboxReport *mailbox_report(
    struct mailbox *mailbox, struct mailbox_report *room, int64_t now_ms);
void mailbox_hear(struct mailbox *mailbox, const Zhurnal__V1__MailboxReport *other, int64_t now_ms);
/* Call this when each reachable node has answered the report with this number or a later one, and
 * their answers were passed to mailbox_hear(). */
void mailbox_confirm(struct mailbox *mailbox, uint64_t number, int64_t now_ms);

#endif
