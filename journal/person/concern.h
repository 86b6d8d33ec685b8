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

/* Of a message inside an event that has an item, such as one pupil of an attendance record, or one
 * remark of an inspection. */
bool concern_has_element(
    const struct whom *whom, const struct said *said, const ProtobufCMessage *element);

/* Whether the text of this part may be shown. If not, it may speak of somebody else. */
bool concern_has_text(struct source *source, const struct whom *whom, const struct said *said,
    uint32_t part, bool is_reason);

/* Whether this part of the event is about a page of the pupil's own. With 0: whether any is. */
bool concern_has_text_on_own_page(
    struct source *source, const struct whom *whom, const struct said *said, uint32_t part);

/* What an accepted attendance record says of the pupil. NULL: he was there. */
const struct fact *concern_absence(
    const struct whom *whom, struct fact_list lesson, uint64_t index, uint32_t event);
/* Whether two such facts say the same. */
bool concern_is_same_absence(const struct fact *a, const struct fact *b);

#endif
