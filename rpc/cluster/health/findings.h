/* Writes the texts of findings.def in each language, and merges equal findings. Pure. */
#ifndef RPC_CLUSTER_HEALTH_FINDINGS_H
#define RPC_CLUSTER_HEALTH_FINDINGS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum language { LANGUAGE_ENGLISH, LANGUAGE_RUSSIAN, LANGUAGES };

enum finding_key {
#define FINDING(key, ...) FINDING_##key,
#define PHRASE(key, ...)  PHRASE_##key,
#define SENT(...)
#include "rpc/cluster/health/findings.def"
#undef FINDING
#undef PHRASE
#undef SENT
    FINDING_KEYS
};

/* The two sizes are in bytes. They allow for Russian texts, in which a letter takes two bytes. */
enum { FINDING_ARGUMENTS_MAX = 5, DETAIL_SIZE = 700, FINDING_LINE_SIZE = 1400 };

/* Parses "en" or "ru", as in the setting `language`. Anything else is English. */
enum language language_of(const char *value);

/* One argument of a finding, in each language. */
struct detail {
    char in[LANGUAGES][DETAIL_SIZE];
    unsigned more;     /* For a list: the number of items after the first. */
    unsigned left_out; /* How many of these items did not fit. */
};

struct finding {
    enum finding_key key;
    struct detail arguments[FINDING_ARGUMENTS_MAX + 1]; /* FINDING_OF() adds one empty argument. */
};

/* FINDING_OF(key, arguments...) points to a finding that lives until the end of the block. */
#define FINDING_OF(...)        FINDING_WITH(__VA_ARGS__, {.more = 0})
#define FINDING_WITH(key, ...) (&(const struct finding){key, {__VA_ARGS__}})

/* Writes the cause and the action as one line. Returns line. */
const char *finding_text(
    const struct finding *finding, enum language language, char line[FINDING_LINE_SIZE]);

/* Merges `other` into `into` and returns true, if both have the same key, and the same arguments
 * except for one list. */
bool finding_merge(struct finding *into, const struct finding *other);
bool finding_has_list(enum finding_key key);
/* Adds the items of each list argument of `other` to `into`, even if other arguments differ. */
void finding_join_lists(struct finding *into, const struct finding *other);

/* Makes an argument that is the same in each language, such as a name, an address or a command. */
struct detail detail_plain(const char *text);
struct detail detail_number(uint64_t number);
struct detail detail_duration(int64_t ms);
struct detail detail_date(int64_t ms);
struct detail detail_time(int64_t ms); /* To the minute, in UTC. */
/* Makes an argument of an English text from a node or portal. findings.def may translate it. */
struct detail detail_sent(const char *text);
/* Makes an argument from a PHRASE row. Use it as detail_phrase(PHRASE_X, arguments...). */
#define detail_phrase(...) detail_of(FINDING_OF(__VA_ARGS__))
struct detail detail_of(const struct finding *phrase);
/* Adds an item to a list, unless it is there. A list is zeroed at first. */
void detail_add(struct detail *list, struct detail item);

/* A row of findings.def. Rows of the kind SENT, which only translate a text, have no key. */
struct finding_row {
    const char *key;
    const char *cause[LANGUAGES];
    const char *action[LANGUAGES]; /* What to do about it. NULL in PHRASE and SENT rows. */
};
extern const struct finding_row finding_rows[FINDING_KEYS];

#endif
