/* Fills a struct read_objects, and skips the objects that it has already. Threads: any. */
#ifndef JOURNAL_READS_OBJECT_LIST_H
#define JOURNAL_READS_OBJECT_LIST_H

#include "journal/reads/read_objects.h"

/* Beyond READ_OBJECTS_MAX objects only the count grows, until object_list_finish(). */
void object_list_add(struct read_objects *objects, struct read_object object);
/* Adds the object with this id, unless the id is 0. */
void object_list_add_id(struct read_objects *objects, enum read_object_kind kind, uint64_t id);
/* An empty list gets the object `otherwise`. A too long one is replaced by READ_OBJECT_SCHOOL. */
void object_list_finish(struct read_objects *objects, enum read_object_kind otherwise);
/* Adds an object that must be logged by itself, and not as "the whole school", however many there
 * are. Returns the list for the next object, which may be a new list in the source's arena. */
struct read_objects *object_list_add_unbounded(
    struct source *source, struct read_objects *objects, struct read_object object);

#endif
