/* What belongs in the export about a person. Only this module decides that, and
 * docs/api/reading.md states it for users.
 *
 * Threads: the source's. Failures are the source's. */
#ifndef JOURNAL_PERSON_CONCERN_H
#define JOURNAL_PERSON_CONCERN_H

#include "journal/person/said.h"
#include "journal/person/whom.h"

/* Whether the export has an item for the event. It may call said_find_fact(). */
bool concern_has_item(struct source *source, const struct whom *whom, struct said *said);

/* Whether the export shows a nested message of an event that has an item, such as one pupil of an
 * attendance record, or one remark of an inspection. */
bool concern_has_element(
    const struct whom *whom, const struct said *said, const ProtobufCMessage *element);

/* Whether the text of this part may be shown. It is hidden if it may be about somebody else. */
bool concern_has_text(struct source *source, const struct whom *whom, const struct said *said,
    uint32_t part, bool is_reason);

/* Whether this part of the event is about the pupil's own page. Part 0: whether any part is. */
bool concern_has_text_on_own_page(
    struct source *source, const struct whom *whom, const struct said *said, uint32_t part);

/* Returns the pupil's absence or lateness in an accepted attendance record, or else NULL. */
const struct fact *concern_absence(
    const struct whom *whom, struct fact_list lesson, uint64_t index, uint32_t event);
/* Whether two results of concern_absence() say the same. */
bool concern_is_same_absence(const struct fact *a, const struct fact *b);

#endif
