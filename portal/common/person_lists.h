/* A school's portal keeps its open pages and sessions in many lists, and the person's id selects
 * the list. So a request searches only a few items, however many there are in total. */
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
