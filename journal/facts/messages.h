/* Who reads a message. The rules, ListMessages, history, watches and notifications all ask here.
 *
 * A MessageSent has a fact for its author and one for each addressee. Each is in the row of a
 * person or a class, and its audience says who reads it there. The pupils of a class are those of
 * the message's day. Guardians, class teachers and members of the staff are those of today. A
 * closed conversation (conversations.h) gives the guardian only his own texts. What was written
 * while a link was closed stays closed for good.
 *
 * A person reads his work messages in any role of the staff. A certificate that is limited to some
 * roles gets such a message only if it names the role to which the message belongs.
 *
 * `sent` is any fact of the message. Give the facts of now, also for a reader of the past.
 * Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_MESSAGES_H
#define JOURNAL_FACTS_MESSAGES_H

#include "journal/facts/facts.h"

enum { MESSAGES_WITHDRAW_MS = 24 * 60 * 60 * 1000 };

/* The bits of message.audience in a fact. */
enum message_audience {
    AUDIENCE_PERSON = 1 << 0,    /* The person in `of` reads it. */
    AUDIENCE_GUARDIANS = 1 << 1, /* That person's guardians read it, unless they are restricted. */
    AUDIENCE_OF_CLASS = 1 << 2,  /* `of` is a class. The bits above apply to each of its pupils. */
    AUDIENCE_CLASS_TEACHER = 1 << 3,
};

/* The ways in which a person reads a message, as bits. */
enum message_way {
    WAY_IN_PERSON = 1 << 0,   /* The reader has written the message, or it is for him. */
    WAY_AS_GUARDIAN = 1 << 1, /* It is for the guardians of his child, and not for the child. */
    WAY_WITH_CHILD = 1 << 2,  /* The reader's child has written or received the message. */
    WAY_AS_CLASS_TEACHER = 1 << 3,
};

struct message_reader {
    struct facts *facts;
    uint64_t person;
    uint32_t role;         /* The reader's zhurnal.v1.Role. 0: he reads in any role. */
    uint32_t barred_roles; /* Bits 1 << role. He does not read in these, whatever `role` says. */
    uint32_t key_roles;    /* The roles that a limited certificate names. 0: it is not limited. */
    uint32_t today;
    bool reads_all;      /* An auditor asks: neither a dismissal nor a withdrawal hides a text. */
    bool is_of_level_12; /* Set by the validator up to level 12: no conversation is closed. */
};

/* Returns the enum message_way bits by which the reader gets the message. 0: he may not read it. */
unsigned messages_ways(const struct message_reader *reader, const struct fact *sent);
/* Returns the ways in which the reader gets the message through this one fact of it. */
unsigned messages_ways_by_fact(const struct message_reader *reader, const struct fact *fact);
/* Whether this fact would give the reader the message, but a closed link prevents that. */
bool messages_is_closed_by_fact(const struct message_reader *reader, const struct fact *fact);
/* Whether the reader does not get the message, and only a closed guardian link prevents it. */
bool messages_is_closed(const struct message_reader *reader, const struct fact *sent);
/* Whether the addressee of this fact never got the text, because the conversation was closed. */
bool messages_was_written_closed(struct facts *facts, const struct fact *fact);
/* Whether a withdrawal has taken the text from this reader. */
bool messages_is_withheld(const struct message_reader *reader, const struct fact *sent);
/* What the reader gets in place of a text that is withdrawn, or closed. */
#define MESSAGES_WITHDRAWN_TEXT "Сообщение отозвано"
#define MESSAGES_CLOSED_TEXT    "Текст скрыт"

/* Calls each() for every person and class in whose rows the reader may find messages, maybe twice.
 * False: each() has returned false. */
typedef bool (*messages_row_cb)(void *arg, uint64_t of);
bool messages_each_row(const struct message_reader *reader, messages_row_cb each, void *arg);

/* These return the message's MessageWithdrawn, and its newest ReminderSent, or NULL. */
const struct fact *messages_withdrawal(struct facts *facts, const struct fact *sent);
const struct fact *messages_reminder(struct facts *facts, const struct fact *sent);
/* Returns the message that a MessageWithdrawn, ReminderSent, MessageRead or ChoiceMade refers to.
 * Returns NULL if the transaction has failed. */
const struct fact *messages_of_action(struct facts *facts, const struct fact *action);

/* False: the reader has a limited certificate that does not name this zhurnal.v1.Role. */
bool messages_key_names_role(const struct message_reader *reader, uint64_t role);
/* Whether the reader's certificate, if limited to some roles, allows the message that `action`,
 * such as a MessageRead, refers to. */
bool messages_key_knows_action(const struct message_reader *reader, const struct fact *action);
/* Whether the reader gets the message, but would not get it through a certificate that is limited
 * to key_roles. `reader` itself must have no such limit. `role` is the role in which he acts. */
bool messages_key_hides(const struct message_reader *reader, const struct fact *sent,
    uint32_t key_roles, uint32_t role);

/* Whether the person has recorded a MessageRead for this message. */
bool messages_is_read_by(struct facts *facts, const struct fact *sent, uint64_t person);
/* Whether the pupil's family has read the message. The highest value among the guardians counts. */
enum message_receipt { RECEIPT_NEVER_SIGNED_IN, RECEIPT_UNREAD, RECEIPT_READ };
enum message_receipt messages_receipt(
    struct facts *facts, const struct fact *sent, uint64_t pupil, uint32_t today);

/* The pupil's class on the day of the message. 0: he had none. */
uint64_t messages_class_of(struct facts *facts, const struct fact *sent, uint64_t pupil);
/* Whether the role is of the staff, so that its messages count as work messages. */
bool messages_is_of_staff(uint32_t role);
/* Whether a reader with these two fields of struct message_reader reads in a role of the staff. */
bool messages_reads_as_staff(uint32_t role, uint32_t barred_roles);

#endif
