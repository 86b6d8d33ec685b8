/* Finds whose data a call returns, for the access log (node/access_log/).
 *
 * A request names its object by its fields `pupil`, `person`, `page` and `class_id`. Without them
 * its row in calls.def says whether it reads the whole school. Some calls choose the people
 * themselves, and then the answer says who they are.
 *
 * Threads: any. */
#ifndef JOURNAL_READS_READ_OBJECTS_H
#define JOURNAL_READS_READ_OBJECTS_H

#include "journal/model/source.h"

/* The numbers of zhurnal.v1.ReadObject. */
enum read_object_kind {
    READ_OBJECT_NONE = 0,
    READ_OBJECT_PERSON = 1,
    READ_OBJECT_PAGE = 2,
    READ_OBJECT_CLASS = 3,
    READ_OBJECT_SCHOOL = 4,
    READ_OBJECT_FILE = 5,
};

/* An answer with more objects than this is logged as a read of the whole school. */
enum { READ_OBJECTS_MAX = 64 };

struct read_object {
    enum read_object_kind kind;
    uint64_t id;
    uint64_t reader; /* The person for whom a front end reads, if the request has no actor. */
    uint32_t role;   /* The reader's role. */
    /* The access log notes a read once an hour, but again if this version differs. For a page or a
     * class it changes when a pupil joins. For a file's owner, it is the id of the file. */
    uint64_t version;
};

struct read_objects {
    uint64_t index; /* The answer is as of this index. 0: the node's applied index. */
    size_t count;   /* The number of items in `at`. At least 1. */
    struct read_object at[READ_OBJECTS_MAX];
    struct read_objects *next; /* More objects: adults, notifications and changes have no limit. */
};

/* Finds the objects that the request names. request may be NULL. */
void read_objects_of_request(const ProtobufCMessage *request, struct read_objects *objects);

/* Returns whose data the answer has, in the arena. reply is NULL for a stream. Returns NULL if the
 * request alone names all those objects, and also if there is no memory. */
const struct read_objects *read_objects_of_answer(const struct journal_reader *reader,
    const ProtobufCMessage *request, const ProtobufCMessage *reply, struct arena *arena);

#endif
