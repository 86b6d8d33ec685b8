/* Decides which changes of access are unusual, both for the report `access` and for the notes of
 * GetPerson. An action is assessed by the state of the journal just before it, so nothing that is
 * recorded later hides it. No verdict depends on this.
 *
 * Threads: any one, over read transactions. */
#ifndef JOURNAL_READS_UNUSUAL_ACTIONS_H
#define JOURNAL_READS_UNUSUAL_ACTIONS_H

#include "journal/model/source.h"
#include <zhurnal/v1/account.pb-c.h>

#define UNUSUAL(name) ZHURNAL__V1__UNUSUAL_ACT__UNUSUAL_ACT_##name

/* The parents of a new pupil are often recorded on several days. */
enum { UNUSUAL_LINK_AFTER_DAYS = 14 };

struct unusual_action {
    Zhurnal__V1__UnusualAct action;
    uint64_t index;
    uint32_t event;
    int64_t recorded_at_ms;
    uint64_t author;
    /* Whose account or name it is; of a link, the pupil; of a merge, the kept id. 0: the school. */
    uint64_t person;
    uint64_t other; /* The parent of a link, or the dropped id. 0: none. */
};

struct unusual_search {
    struct source *source;
    uint32_t since_day;
    uint64_t index; /* If not 0, only the entry at this index is searched. */
    void (*each)(void *arg, const struct unusual_action *action);
    void *arg;
};

/* Finds the actions about the person's account, cards and name, his parents, and his merges. With
 * person 0, finds those about two-factor sign-in. */
void unusual_actions_find(const struct unusual_search *search, uint64_t person);
/* Finds only the person's merges. */
void unusual_actions_find_merges(const struct unusual_search *search, uint64_t person);

/* Returns the name as of this index, or a placeholder if it is hidden now. A person who was not
 * registered yet gets today's name. NULL: no memory. */
char *unusual_actions_name_at(struct source *source, uint64_t person, uint64_t index);

#endif
