/* The form of a request: whether it says all that its events need, before it is recorded.
 *
 * - An event of a school has a day.
 * - An id is not 0, except where the contract gives 0 a meaning (a table in form.c).
 * - A message that an event needs is there, and one alternative of a oneof. A mark has a value.
 * - An event names each part that travels beside the draft. The part is about a person whom the
 *   event names, or about the actor where the event names nobody or several. The texts of a lesson
 *   may also be about the pupil whose page it is.
 *
 * The checks read the descriptors of the contract, so they also apply to events that are added
 * later. Entries that are recorded already are not checked: their verdicts do not change. Any
 * thread. */
#ifndef JOURNAL_ENTRY_FORM_H
#define JOURNAL_ENTRY_FORM_H

#include "journal/entry/submission.h"

/* Returns STATUS_OK, STATUS_INVALID with the field's path in submission->field, or the status of
 * the arena. */
int form_check(struct submission *submission, struct arena *arena, struct error *err);

/* Whether this field of an event holds the id of a person, or a list of them. */
bool form_names_a_person(const ProtobufCFieldDescriptor *field);
/* Whether this field of the type uint32 holds the number of a part. */
bool form_names_a_part(const ProtobufCFieldDescriptor *field);
/* Whether the field names a phone number. It is recorded beside names, but counts as a contact. */
bool form_names_a_phone(const ProtobufCFieldDescriptor *field);

/* Calls each() for every part that the message names, at any depth, with the naming field. */
typedef void (*form_part_cb)(void *arg, const ProtobufCMessage *message,
    const ProtobufCFieldDescriptor *field, uint32_t part);
void form_each_part(const ProtobufCMessage *message, form_part_cb each, void *arg);

#endif
