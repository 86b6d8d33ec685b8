/* Finds the persons in an answer of any type, for the access log (read_objects.h). It goes by the
 * names and types of the fields. Threads: the source's. */
#ifndef JOURNAL_READS_ANSWER_PERSONS_H
#define JOURNAL_READS_ANSWER_PERSONS_H

#include "journal/reads/read_objects.h"

/* Adds the pupils of each field `pupil` or `pupils`, at any depth, for the access log. For staff a
 * page is logged instead of its pupils, so a teacher who is sent many marks does not count as a
 * reader of the whole school. Likewise a class is logged for the receipts of a message to it. For a
 * family only its own child is logged, because it does not read the classmates' data. asker 0: the
 * call has no actor. */
void answer_persons_add_pupils(struct source *source, uint64_t asker,
    const ProtobufCMessage *message, struct read_objects *objects);

/* Adds each adult of an answer, because in the access log a page or a class covers only pupils. A
 * staff member's mere name is not logged, because every timetable shows it. */
void answer_persons_add_adults(
    struct source *source, const ProtobufCMessage *reply, struct read_objects *objects);

/* Returns the pupil whose own page this is, or 0 for any other page. */
uint64_t answer_persons_of_own_page(struct source *source, uint64_t page);
/* Returns the addressee or author under whom this fact of a personal message is stored, or 0. */
uint64_t answer_persons_of_letter(const struct fact *fact);
/* Returns a fact of the event that an answer or a request refers to, or NULL if it has none. */
const struct fact *answer_persons_find_event(
    struct source *source, const Zhurnal__V1__EventRef *ref);

#endif
