#include "journal/levels.h"

static const struct frozen_row rows[] = {
#define MESSAGE(name, level, size, ...) {#name, level, size, (const uint32_t[]){__VA_ARGS__, 0}},
#define OPTIONAL(name, field)
#include "journal/entry/messages.def"
#undef OPTIONAL
#undef MESSAGE
};

const struct frozen_list levels_messages = {rows, sizeof rows / sizeof *rows};

static bool adds_to_messages(struct frozen_list list, uint32_t level)
{
    for (size_t i = 0; i < list.count; i++) {
        if (list.rows[i].level == level) {
            return true;
        }
    }
    return false;
}

int levels_init(
    struct levels *levels, const ProtobufCMessageDescriptor *draft, struct frozen_list list)
{
    struct arena *arena = &levels->arena;
    struct entry_types types = {0};
    arena_init(arena, SIZE_MAX);
    for (uint32_t level = 1; level <= JOURNAL_LEVEL_MAX; level++) {
        if (adds_to_messages(list, level)) {
            types.draft = frozen_make(draft, list, level, arena);
            types.principal = frozen_make(&zhurnal__v1__principal__descriptor, list, level, arena);
        }
        levels->at[level] = types;
    }
    int status = arena->status;
    if (status != STATUS_OK) {
        levels_deinit(levels);
    }
    return status;
}

void levels_deinit(struct levels *levels)
{
    arena_reset(&levels->arena);
}
