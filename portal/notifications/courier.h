/* Hands one message over: an e-mail to the school's mail server, by SMTP; an SMS or a message for
 * an app to a provider, by an HTTP request that docs/operating/notices.md describes. An e-mail goes
 * only if config->mailbox allows it.
 *
 * courier_send() blocks for up to a minute: call it on a thread of its own, or on the pool.
 * Threads: one at a time. */
#ifndef PORTAL_NOTIFICATIONS_COURIER_H
#define PORTAL_NOTIFICATIONS_COURIER_H

#include "base/mail_address.h"
#include "portal/common/config.h"
#include "portal/notifications/mailbox.h"

#include <stdatomic.h>

enum {
    COURIER_ADDRESS_SIZE = MAIL_ADDRESS_SIZE,
    COURIER_ID_SIZE = 33, /* 16 bytes in hex, with the NUL. */
    COURIER_SENTENCE_SIZE = 400,
    COURIER_PROVIDER_ID_SIZE = 64,
    COURIER_SERVICE_SIZE = 160,
    COURIER_CODE_SIZE = 24,
    /* The most notifications of a school that may be under way to one server. E-mails and SMS never
     * reach this limit: the first one times out before so many have begun. */
    COURIER_AT_ONCE_MAX = 64,
};

/* The values are those of zhurnal.v1.NoticeChannel. */
enum courier_channel {
    COURIER_EMAIL = 1,
    COURIER_SMS = 2,
    COURIER_APP = 3,
    COURIER_PUSH = 4, /* Browser pushes. courier_push.h checks their addresses and sends them. */
    COURIER_CHANNELS
};

struct courier_message {
    enum courier_channel channel;
    const char *address;
    const char *subject; /* Only for e-mails. It is cut after 300 bytes. */
    const char *text;
    /* These two are only for e-mails: the name in From, and the link that ends the subscription.
     * NULL or "": there is none. */
    const char *sender_name, *unsubscribe;
    enum mailbox_use use;
    char id[COURIER_ID_SIZE]; /* The same each time that this message is sent. */
    bool only_connects;       /* For e-mails: test the server, and send nothing. */
};

/* The cause of a server's answer, on any channel. Only pacing.c decides what to do about it. */
enum courier_outcome {
    COURIER_SENT,
    COURIER_WRONG_ADDRESS, /* The address does not exist. */
    COURIER_REFUSED,      /* The district's own SMS or app gateway refuses this message for good. */
    COURIER_ADDRESS_BUSY, /* The address accepts nothing now, as with a full mailbox. */
    COURIER_DENIED, /* The server blames the recipient, but wrong settings may be the real cause. */
    COURIER_LATER,  /* Not sent; try again later. Neither address nor server is blamed. */
    COURIER_UNCLEAR, /* The SMS may have gone out. */
    COURIER_FAILED,  /* The server fails, though perhaps only for some addresses. */
    COURIER_DOWN,    /* No address can be the cause: no connection, a wrong password. */
    COURIER_HELD,    /* The sender's mailbox is blocked or at its limit. */
    COURIER_OUTCOMES
};

struct courier_answer {
    enum courier_outcome outcome;
    uint64_t wait_ms; /* The pause that the server asks for. */
    unsigned code;    /* The server's last answer: 550. 0: there was none. */
    char provider_id[COURIER_PROVIDER_ID_SIZE]; /* "": it gave none. */
    /* What went wrong, for a person who tests. It may quote the address, so it is not logged. */
    char sentence[COURIER_SENTENCE_SIZE];
    const char *reason; /* The cause of a failure, for the log. It quotes nothing. Or NULL. */
    const char *russian;
    /* A failed push's service, never its device: "web.push.apple.com (answer 403: BadJwtToken)". */
    char service[COURIER_SERVICE_SIZE];
};

struct courier;

/* Call once, before any thread begins. */
void courier_library_init(void);

/* Reports the settings of [notices] that cannot be used. */
void courier_check(const struct portal_config *config, struct config_file *file);
/* stop may be NULL. Once it is true, the message that is being handed over has five seconds left.
 * NULL: out of memory. */
struct courier *courier_open(const struct portal_config *config, const atomic_bool *stop);
void courier_close(struct courier *courier);

/* Returns the channel's name for the log and /health, such as "e-mail". */
const char *courier_channel_name(enum courier_channel channel);
/* Returns text, which is then " (answer 550)", or "" if the server has not answered. */
const char *courier_code_text(const struct courier_answer *answer, char text[COURIER_CODE_SIZE]);
bool courier_has(const struct portal_config *config, enum courier_channel channel);
/* Whether the district has switched the channel off, so that its notifications need not wait. */
bool courier_is_off(const struct portal_config *config, enum courier_channel channel);
/* Returns the channel's quiet hours in the form of quiet_hours.h, or "" if it has none. */
const char *courier_quiet_hours(const struct portal_config *config, enum courier_channel channel);
/* Whether the address has the channel's form, such as parent@example.org or +79281234567. */
bool courier_address_is_valid(enum courier_channel channel, const char *address);

/* Returns the wait that the header Retry-After of libcurl's last answer asks for, up to a day. */
uint64_t courier_asked_wait_ms(void *curl);

void courier_send(
    struct courier *courier, const struct courier_message *message, struct courier_answer *answer);

#endif
