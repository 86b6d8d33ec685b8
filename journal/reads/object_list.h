/* Fills a struct read_objects, without an object twice. Threads: any. */
#ifndef JOURNAL_READS_OBJECT_LIST_H
#define JOURNAL_READS_OBJECT_LIST_H

#include "journal/reads/read_objects.h"

/* Beyond READ_OBJECTS_MAX objects only the count grows, until object_list_finish(). */
void object_list_add(struct read_objects *objects, struct read_object object);
/* It adds nothing if the id is 0. */
void object_list_add_id(struct read_objects *objects, enum read_object_kind kind, uint64_t id);
/* Leaves from 1 to READ_OBJECTS_MAX objects. */
void object_list_finish(struct read_objects *objects, enum read_object_kind otherwise);
/* For lines that a line about the school must not replace, however many they are. Returns the
 * objects to which the next one is added, which may be new ones in the source's arena. */
struct read_objects *object_list_add_unbounded(
    struct source *source, struct read_objects *objects, struct read_object object);

#endif
