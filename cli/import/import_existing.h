/* What a school's journal holds already: a key for each event that was ever accepted there. An
 * event that the import would record again has the same key. What was ended since, such as a pupil
 * who has left, counts as held: the import does not undo it. A pupil whose enrolment was voided can
 * be enrolled again. */
#ifndef CLI_IMPORT_IMPORT_EXISTING_H
#define CLI_IMPORT_IMPORT_EXISTING_H

#include "cli/client/session.h"
#include "proto/base/arena.h"
#include <zhurnal/v1/entry.pb-c.h>

struct existing_key {
    uint32_t kind;
    uint64_t a, b; /* The ids that the event is about, or a hash of what it says. */
    uint32_t day;  /* Of bells, which are said anew in another school year. */
};

/* Kind 0: an import records no such event. */
struct existing_key existing_key_of(const Zhurnal__V1__Event *event);
/* Of the person, class or group that the event sets up: pages and messages stand under its id, so
 * no two of them may share one. 0: it sets up none. */
uint64_t existing_owner_of(const Zhurnal__V1__Event *event);
int existing_compare(const struct existing_key *a, const struct existing_key *b);

/* A pupil came into a class, or left the school: then class_id is 0. */
struct existing_move {
    uint64_t pupil, class_id;
    uint32_t day;
    bool is_transfer; /* From another class. */
    size_t number;    /* In the order of the log. */
    struct existing_key event;
};

struct existing {
    struct existing_key *keys;
    size_t count, capacity;
    struct existing_move *moves; /* Sorted by pupil and day. In the arena. */
    size_t move_count, move_room;
    struct arena arena;
    bool no_memory;
};

/* Reads the school's log, on behalf of a person. Returns an exit code, after it has said what is
 * wrong. Call existing_deinit() in every case. */
int existing_read(
    struct existing *existing, struct cli_session *session, uint64_t school, uint64_t person);
void existing_deinit(struct existing *existing);

bool existing_has(const struct existing *existing, const Zhurnal__V1__Event *event);
/* Whether the event changes a timetable, or bells of this year, that the journal has. */
bool existing_is_change(const struct existing *existing, const Zhurnal__V1__Event *event);
/* Whether the journal has what the event sets up, but in another school year: then the file has an
 * old sourcedId for something new. */
bool existing_is_of_other_year(const struct existing *existing, const Zhurnal__V1__Event *event);
/* Whether the journal has a person, class or group of this id, and the event sets up another. */
bool existing_has_other_owner(const struct existing *existing, const Zhurnal__V1__Event *event);
/* The class in which the pupil is, if its school year began in a calendar year before this day's;
 * otherwise 0. */
uint64_t existing_old_class(const struct existing *existing, uint64_t pupil, uint32_t day);
/* How many pupils are in such a class. */
size_t existing_count_in_old_classes(const struct existing *existing, uint32_t day);
bool existing_has_page(const struct existing *existing, uint64_t page);
/* Whether a lesson was held on this page, or on a page of this class or group. */
bool existing_has_lessons(const struct existing *existing, uint64_t of);
/* Whether this text has ever stood in this field of the person (import_names_of()). One that was
 * changed in the journal since does not come back from an old file. */
bool existing_has_name(
    const struct existing *existing, uint64_t person, unsigned field, struct bytes text);

#endif
