/* A hash table from a key to a list of things, in the order in which they were added. It keeps the
 * comparison of a list with the journal linear. Memory and threads: see job.h. */
#ifndef DOCUMENTS_IMPORT_MODEL_LOOKUP_H
#define DOCUMENTS_IMPORT_MODEL_LOOKUP_H

#include <stddef.h>
#include <stdint.h>

struct lists;

struct lookup_key {
    uint32_t kind; /* Each user of a table numbers its own kinds of keys. */
    uint64_t a, b;
};

struct lookup_item {
    void *thing;
    struct lookup_item *next;
};

/* A zeroed struct is an empty table. */
struct lookup {
    struct lookup_slot *slots;
    size_t count, room;
};

#define LOOKUP_KEY(kind, a, b) ((struct lookup_key){(uint32_t)(kind), (uint64_t)(a), (uint64_t)(b)})

void lookup_add(struct lists *l, struct lookup *table, struct lookup_key key, const void *thing);
/* Returns the first thing that has this key. If none has, it adds `thing` and returns NULL. */
void *lookup_claim(struct lists *l, struct lookup *table, struct lookup_key key, const void *thing);
/* These two return NULL if nothing has this key. */
const struct lookup_item *lookup_all(const struct lookup *table, struct lookup_key key);
void *lookup_first(const struct lookup *table, struct lookup_key key);

/* Hashes a text for use in a key. Returns the beginning of its SHA-256. */
uint64_t lookup_text(const char *text);
/* Like lookup_text(), for a name, whose letters are folded first. */
uint64_t lookup_name(const char *name);

#define LOOKUP_EACH(at, items) \
    for (const struct lookup_item *(at) = (items); (at) != NULL; (at) = (at)->next)

#endif
