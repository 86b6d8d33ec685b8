/* Whom an export is about, who gets it, and whose names it must not have.
 *
 * Lists live in the source's arena. Threads: the source's. */
#ifndef JOURNAL_PERSON_WHOM_H
#define JOURNAL_PERSON_WHOM_H

#include "journal/facts/merges.h"
#include "journal/facts/messages.h"
#include "journal/model/source.h"
#include "journal/person/said.h"

struct whom_ids {
    uint64_t *at;
    size_t count, room;
};

struct whom {
    /* `person` and `guardian` each list all ids merged into one person, the surviving id first. */
    struct merges_ids person;
    struct merges_ids guardian; /* The guardian who gets the export of a pupil. May be empty. */
    /* All others who were ever guardians of the person, or of a child of the person. */
    struct whom_ids other_guardians;
    struct whom_ids siblings;  /* The other pupils whose guardian `guardian` ever was. */
    struct whom_ids children;  /* The pupils whose data the person may read today, as a guardian. */
    struct whom_ids own_pages; /* The pages that were opened for this pupil alone. */
    /* The caller, as a reader of messages. The head gets withdrawn texts, as an auditor does. */
    struct message_reader reader;
};

/* Both ids must be results of merges_kept(), and guardian may be 0. False: no memory. */
bool whom_init(
    struct whom *whom, struct source *source, uint64_t person, uint64_t guardian, uint32_t today);

bool whom_is_person(const struct whom *whom, uint64_t id);
bool whom_is_guardian(const struct whom *whom, uint64_t id);
/* Whether the id is that of the person, or of the guardian who gets the export. */
bool whom_is_either(const struct whom *whom, uint64_t id);
bool whom_lists(const struct whom_ids *ids, uint64_t id);
/* Returns the placeholder that replaces this message's text, or NULL if the text is shown. */
const char *whom_withheld(const struct whom *whom, const struct said *message);

#endif
