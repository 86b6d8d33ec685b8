/* What a node tells the portals that e-mail alerts to the administrator (portal/notifications/):
 * its check result, the order of these portals, and the newest record of what was sent. It needs no
 * leader. It is only in memory: each portal repeats its data with each exchange of signed items.
 *
 * now_ms comes from a steady clock. Threads: the loop's. */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_ALERT_BOARD_H
#define RPC_CLUSTER_SIGNED_SETTINGS_ALERT_BOARD_H

#include "rpc/cluster/signed_settings/alert_record.h"
#include "rpc/cluster/signed_settings/check_result.h"
#include "rpc/cluster/signed_settings/signed_settings.h"

enum { ALERT_BOARD_SENDERS_MAX = 16 };

struct alert_sender {
    char name[IDENTITY_NAME_SIZE]; /* Empty if this slot is free. */
    uint64_t id;
    int64_t reported_ms;
};

/* What a node knows about alerts to the administrator. Initialize it with zeros. */
struct alert_board {
    struct check_result result; /* The node's last health check. node/upkeep/patrol.c sets it. */

    /* The following fields are private. */
    struct alert_record record;
    struct alert_sender senders[ALERT_BOARD_SENDERS_MAX];
};

/* An answer, with the memory that it points to. */
struct alert_board_answer {
    Zhurnal__V1__AlertAnswer message;
    struct alert_record_message record;
    char lines[CHECK_LINES_SIZE], translated_lines[CHECK_LINES_SIZE];
};

/* Stores the alert report of the portal with this name, and fills *answer for that portal. */
void alert_board_exchange(struct alert_board *board, const struct signed_settings *settings,
    const char *name, const Zhurnal__V1__AlertReport *report, int64_t now_ms,
    struct alert_board_answer *answer);

/* Returns how many portals can send alerts. */
unsigned alert_board_senders(
    const struct alert_board *board, const struct signed_settings *settings, int64_t now_ms);

#endif
