/* What a school's portal keeps for each open page or session stands in one of several lists, which
 * the person's id chooses. So a request walks only a few of them, however many there are. */
#ifndef PORTAL_COMMON_PERSON_LISTS_H
#define PORTAL_COMMON_PERSON_LISTS_H

#include <stddef.h>
#include <stdint.h>

enum { PERSON_LISTS = 1021 }; /* A prime, so that ids in regular steps are spread too. */

static inline size_t person_list_of(uint64_t person)
{
    return person % PERSON_LISTS;
}

#endif
