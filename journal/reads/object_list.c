#include "journal/reads/object_list.h"

void object_list_add(struct read_objects *objects, struct read_object object)
{
    for (size_t i = 0; i < objects->count && i < READ_OBJECTS_MAX; i++) {
        const struct read_object *known = &objects->at[i];
        if (known->kind == object.kind && known->id == object.id &&
            known->reader == object.reader && known->role == object.role) {
            return;
        }
    }
    if (objects->count++ < READ_OBJECTS_MAX) {
        objects->at[objects->count - 1] = object;
    }
}

void object_list_add_id(struct read_objects *objects, enum read_object_kind kind, uint64_t id)
{
    if (id != 0) {
        object_list_add(objects, (struct read_object){.kind = kind, .id = id});
    }
}

void object_list_finish(struct read_objects *objects, enum read_object_kind otherwise)
{
    if (objects->count == 0 || objects->count > READ_OBJECTS_MAX) {
        objects->at[0] =
            (struct read_object){.kind = objects->count == 0 ? otherwise : READ_OBJECT_SCHOOL};
        objects->count = 1;
    }
}

struct read_objects *object_list_add_unbounded(
    struct source *source, struct read_objects *objects, struct read_object object)
{
    struct read_objects *next =
        objects->count == READ_OBJECTS_MAX ? arena_alloc(source->arena, sizeof *next) : NULL;
    if (next != NULL) {
        *next = (struct read_objects){.index = source_index(source)};
        objects = objects->next = next;
    }
    if (objects->count < READ_OBJECTS_MAX) {
        object_list_add(objects, object);
    } else { /* There is no memory. */
        objects->at[READ_OBJECTS_MAX - 1] = (struct read_object){.kind = READ_OBJECT_SCHOOL};
    }
    return objects;
}
