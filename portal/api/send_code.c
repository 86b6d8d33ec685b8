#include "portal/api/send_code.h"

#include "base/hex.h"
#include "base/uuid.h"
#include "portal/notifications/courier_push.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_SIZE = 4096 };

struct sending {
    uv_work_t work;
    struct portal *portal;
    struct portal_config config; /* A copy, because a reload may change the original. */
    struct courier_message message;
    uint8_t push_key[KEYS_KEY_SIZE];
    char address[PUSH_ADDRESS_SIZE]; /* Addresses of other channels are shorter. */
    char text[TEXT_SIZE], school_name[PORTAL_NAME_SIZE];
    struct courier_answer answer;
    send_code_cb done;
    void *arg;
    TAILQ_ENTRY(sending) link;
};

static const struct courier_answer unsent = {.outcome = COURIER_DOWN, .reason = "out of memory"};

static void end(struct sending *sending)
{
    sending->done(sending->arg, &sending->answer);
    explicit_bzero(sending->text, sizeof sending->text);
    explicit_bzero(sending->push_key, sizeof sending->push_key);
    free(sending);
}

/* Runs on the pool. */
static void on_send(uv_work_t *work)
{
    struct sending *sending = work->data;
    if (sending->message.channel == COURIER_PUSH) {
        courier_push_send(&sending->config, sending->push_key, &sending->message, &sending->answer);
        return;
    }
    struct courier *courier = courier_open(&sending->config, NULL);
    if (courier != NULL) {
        courier_send(courier, &sending->message, &sending->answer);
        courier_close(courier);
    }
}

static void start_next(struct portal_shared *shared);

static void on_sent(uv_work_t *work, int status)
{
    struct sending *sending = work->data;
    struct portal_shared *shared = sending->portal->shared;
    (void)status; /* Nobody cancels the work. */
    if (sending->answer.outcome != COURIER_SENT) {
        char code[COURIER_CODE_SIZE];
        (void)fprintf(stderr,
            "zhurnal-portal: school %" PRIu64 ": a code was not sent by %s: %s%s%s%s\n",
            sending->config.school, courier_channel_name(sending->message.channel),
            sending->answer.reason, courier_code_text(&sending->answer, code),
            sending->answer.service[0] != '\0' ? ": " : "", sending->answer.service);
    }
    shared->sendings--;
    end(sending);
    start_next(shared);
}

static void start_next(struct portal_shared *shared)
{
    struct sending *sending = TAILQ_FIRST(&shared->unsent);
    if (sending != NULL && shared->sendings < SEND_CODE_MAX) {
        TAILQ_REMOVE(&shared->unsent, sending, link);
        shared->sendings++;
        /* This call fails only if the work function is NULL. */
        (void)uv_queue_work(sending->portal->loop, &sending->work, on_send, on_sent);
    }
}

void send_code_begin(
    struct portal *portal, const struct courier_message *message, send_code_cb done, void *arg)
{
    uint8_t id[UUID_SIZE];
    struct sending *sending = calloc(1, sizeof *sending);
    if (sending == NULL) {
        done(arg, &unsent);
        return;
    }
    sending->work.data = sending;
    sending->portal = portal;
    sending->config = portal->config;
    sending->message = *message;
    sending->message.address = sending->address;
    sending->message.text = sending->text;
    sending->message.sender_name = memcpy(sending->school_name, portal->name, PORTAL_NAME_SIZE);
    sending->message.use = MAILBOX_CODE;
    memcpy(sending->push_key, portal->keys.push_key, sizeof sending->push_key);
    sending->answer = unsent;
    sending->done = done;
    sending->arg = arg;
    (void)snprintf(sending->address, sizeof sending->address, "%s", message->address);
    (void)snprintf(sending->text, sizeof sending->text, "%s", message->text);
    random_bytes(id, sizeof id);
    (void)hex_encode(id, sizeof id, sending->message.id);
    TAILQ_INSERT_TAIL(&portal->shared->unsent, sending, link);
    start_next(portal->shared);
}

void send_code_cancel(struct portal_shared *shared)
{
    struct sending *next;
    for (struct sending *sending = TAILQ_FIRST(&shared->unsent); sending != NULL; sending = next) {
        next = TAILQ_NEXT(sending, link);
        end(sending);
    }
    TAILQ_INIT(&shared->unsent);
}
