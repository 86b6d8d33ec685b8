/* Decides when this portal sends which e-mail to the administrator. README.md has the rules.
 *
 * Pure: now_ms is of a steady clock. Call alert_plan_see() and alert_plan_next() often. After a
 * step other than ALERT_NONE, call alert_plan_done() before the next alert_plan_next(). */
#ifndef PORTAL_NOTIFICATIONS_ALERT_PLAN_H
#define PORTAL_NOTIFICATIONS_ALERT_PLAN_H

#include "portal/notifications/alert_heard.h"

/* In units of `wait` of [alerts]. By default they are 30 minutes, 1 hour, 6 hours and a week. */
enum {
    ALERT_SETTLED_WAITS = 15,
    ALERT_TRY_WAITS = 30,
    ALERT_QUIET_WAITS = 180,
    ALERT_SIGN_WAITS = 5040
};
enum {
    /* After a fault has returned so often, "OK" needs ALERT_QUIET_WAITS without a fault. */
    ALERT_RELAPSES_MAX = 6,
    /* After so many e-mails of added faults, the next needs ALERT_QUIET_WAITS without e-mails. */
    ALERT_ADDITIONS_MAX = 6,
    ALERT_UNTOLD_SIZE = 4000,
};

enum alert_step {
    ALERT_NONE,
    ALERT_TRY_SERVER, /* Only connect to the mail server. */
    ALERT_FIRST,      /* The first e-mail to a new address. */
    ALERT_CHANGE,     /* An e-mail about a changed result of the check. */
    ALERT_SIGN,       /* The regular e-mail that shows that alerts work. */
};

struct alert_plan {
    /* The caller sets the next four fields, and may change them at any time. */
    int64_t wait_ms;
    uint64_t sender;
    uint64_t address_order; /* The number of the setting `admin`. 0: no address or mail server. */
    bool has_new_server;    /* The current settings of the mail server have not been tried yet. */

    /* The caller may read the fields from here to sign_place. */
    struct alert_record record;
    struct check_result result;
    /* An e-mail, or two test connections in a row, have failed. This ends when an e-mail is
     * accepted, or when the server can be reached and no e-mail is due. */
    bool is_failing;
    char untold[ALERT_UNTOLD_SIZE]; /* Faults that lasted for wait_ms, and were in no e-mail. */
    unsigned sign_place; /* How many portals are ahead of this one in sending ALERT_SIGN. */

    /* Private. A …_since_ms says since when a condition holds, and is far ahead if it does not. */
    unsigned rank, senders;
    bool has_failed;
    bool awaits_result; /* Nodes answer, but have not checked the cluster yet. */
    unsigned refusals;
    uint64_t seen_address_order;
    int64_t started_ms, seen_ms, not_before_ms, try_ms, untold_ms;
    int64_t at_least_since_ms[CHECK_LEVELS], good_since_ms, new_since_ms, repaired_since_ms;
    int64_t unnamed_since_ms;    /* Since when there is a fault that no known e-mail has named. */
    struct alert_record sending; /* The level, faults and recipients of the e-mail being sent. */
};

/* Resets the plan, but not wait_ms, sender and address_order. `saved` is from disk, or zeros. */
void alert_plan_start(struct alert_plan *plan, const struct alert_record *saved, int64_t now_ms);

void alert_plan_see(struct alert_plan *plan, const struct alert_heard *heard, int64_t now_ms);
enum alert_step alert_plan_next(struct alert_plan *plan, int64_t now_ms);
void alert_plan_done(
    struct alert_plan *plan, enum alert_step step, bool is_accepted, int64_t now_ms);

#endif
