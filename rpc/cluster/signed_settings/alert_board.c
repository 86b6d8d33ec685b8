#include "rpc/cluster/signed_settings/alert_board.h"

#include "base/time_units.h"

#include <stdio.h>

/* A portal that is silent this long loses its rank among the senders of alerts, before the alert
 * about it is due. It should report every ten seconds, and counts as a sender for a day. */
enum { RANK_MS = 60000 };

static bool counts(
    const struct alert_sender *sender, const struct signed_settings *settings, int64_t now_ms)
{
    return sender->name[0] != '\0' && now_ms - sender->reported_ms < (int64_t)MS_IN_DAY &&
        signed_settings_revocation(settings, IDENTITY_FRONTEND, sender->name) == NULL;
}

static int compare(const struct alert_sender *a, const struct alert_sender *b)
{
    const int order = strcmp(a->name, b->name);
    return order != 0 ? order : (a->id > b->id) - (a->id < b->id);
}

/* Returns the sender's own slot, or else the slot of the sender that has been silent longest. */
static struct alert_sender *place_of(struct alert_board *board, const struct alert_sender *sender)
{
    struct alert_sender *oldest = board->senders;
    for (size_t i = 0; i < ALERT_BOARD_SENDERS_MAX; i++) {
        if (compare(&board->senders[i], sender) == 0) {
            return &board->senders[i];
        }
        oldest = board->senders[i].reported_ms < oldest->reported_ms ? &board->senders[i] : oldest;
    }
    return oldest;
}

unsigned alert_board_senders(
    const struct alert_board *board, const struct signed_settings *settings, int64_t now_ms)
{
    unsigned count = 0;
    for (size_t i = 0; i < ALERT_BOARD_SENDERS_MAX; i++) {
        count += counts(&board->senders[i], settings, now_ms);
    }
    return count;
}

void alert_board_exchange(struct alert_board *board, const struct signed_settings *settings,
    const char *name, const Zhurnal__V1__AlertReport *report, int64_t now_ms,
    struct alert_board_answer *answer)
{
    struct alert_sender sender = {.id = report->sender, .reported_ms = now_ms};
    (void)snprintf(sender.name, sizeof sender.name, "%s", name);
    struct alert_sender *place = place_of(board, &sender);
    if (report->can_send) {
        *place = sender;
    } else if (compare(place, &sender) == 0) {
        *place = (struct alert_sender){0};
    }
    const struct alert_record record = alert_record_read(report->record, now_ms);
    if (alert_record_is_newer(&record, &board->record)) {
        board->record = record;
    }

    Zhurnal__V1__AlertAnswer *message = &answer->message;
    zhurnal__v1__alert_answer__init(message);
    message->level = (Zhurnal__V1__CheckLevel)board->result.level;
    message->has_leader = board->result.has_leader;
    check_result_copy_english(&board->result, answer->lines);
    message->lines = (ProtobufCBinaryData){strlen(answer->lines), (uint8_t *)answer->lines};
    message->translated_lines.len = strlen(board->result.lines);
    message->translated_lines.data =
        memcpy(answer->translated_lines, board->result.lines, message->translated_lines.len);
    message->record = alert_record_write(&board->record, now_ms, &answer->record);
    message->senders = alert_board_senders(board, settings, now_ms);
    for (size_t i = 0; i < ALERT_BOARD_SENDERS_MAX; i++) {
        message->rank += now_ms - board->senders[i].reported_ms <= RANK_MS &&
            counts(&board->senders[i], settings, now_ms) &&
            compare(&board->senders[i], &sender) < 0;
    }
}
