/* The certificates that callers have shown to this node, and what portals have reported with them.
 * `zhurnalctl check` uses this to check the certificates in use, and to find silent portals.
 *
 * Times are milliseconds since 1970 UTC, by this machine's clock.
 * Threads: the loop's. Without memory a caller is not noted. */
#ifndef NODE_SERVICE_CALLERS_H
#define NODE_SERVICE_CALLERS_H

#include "rpc/cluster/signed_settings/signed_setting.h"

enum {
    CALLERS_MAX = 512, /* Beyond this, the caller that was away longest is forgotten. */
    CALLERS_REPORT_SCHOOLS_MAX = 256,
    CALLERS_REPORT_VERSION_MAX = 64,
    CALLERS_REPORT_PROBES_MAX = 16,
    CALLERS_REPORT_COUNTS_MAX = 145, /* The most counts in the report of one mailbox. */
    CALLERS_MAILBOXES_MAX = 32,
    CALLERS_REPORT_TEXT_SIZE = 300,  /* The limit for an address, and for each text of a probe. */
    CALLERS_REPORT_FRESH_MS = 30000, /* A report counts this long. Portals report every 10 s. */
};

/* The list of known callers. Zeroed at first. */
struct callers {
    Zhurnal__V1__CallerStatus *list[CALLERS_MAX]; /* Owned. */
    size_t count;
    bool has_news; /* A front end or a node has changed in more than its times. */
    unsigned connections[CALLERS_MAX];
};

void callers_deinit(struct callers *callers);

/* Notes that a connection with this certificate has begun (`present`) or ended. */
void callers_note(
    struct callers *callers, const struct certificate *certificate, bool present, int64_t now_ms);
void callers_note_expired(
    struct callers *callers, const struct certificate *certificate, int64_t now_ms);
/* Returns STATUS_INVALID with a sentence for a report above the limits. */
int callers_note_report(struct callers *callers, const struct identity *portal,
    const Zhurnal__V1__PortalReport *report, int64_t now_ms, struct error *err);

/* Stores the report of an off-site backup copy, like callers_note_report(). report may be NULL. */
int callers_note_copy(struct callers *callers, const struct identity *copy,
    const Zhurnal__V1__CopyReport *report, int64_t now_ms, struct error *err);

/* Whether a portal other than `portal` has just reported that it sends the school's notifications,
 * on all channels of `wanted` and without a pause. */
bool callers_have_other_sender(const struct callers *callers, const struct identity *portal,
    const Zhurnal__V1__PortalSchool *wanted, int64_t now_ms);

/* What the other portals have last reported of this mailbox, also those that are silent now. The
 * messages are borrowed until the next report. Returns their number. */
size_t callers_list_mailboxes(const struct callers *callers,
    const Zhurnal__V1__MailboxReport *wanted,
    Zhurnal__V1__MailboxReport *out[CALLERS_MAILBOXES_MAX]);

/* Sets last_ms of all that are connected. Call it before reading the list. */
void callers_refresh(struct callers *callers, int64_t now_ms);

/* Stores which keys the configuration file of a node or a portal sets. NULL: its version does not
 * report them. Returns STATUS_INVALID with a sentence if the list is too long. */
int callers_note_configured(struct callers *callers, const struct identity *identity,
    const Zhurnal__V1__Configured *configured, int64_t now_ms, struct error *err);

/* These two save and load the front ends, the backup copies and the other nodes. Undecodable data
 * is skipped. callers_encode() appends to out, and returns STATUS_OK or STATUS_NO_MEMORY. */
int callers_encode(const struct callers *callers, struct buffer *out);
void callers_decode(struct callers *callers, struct bytes encoded);

/* Fills both messages. They point into the certificate, which must outlive them. */
void callers_describe(const struct certificate *certificate, Zhurnal__V1__CallerStatus *status,
    Zhurnal__V1__Principal *principal);

#endif
