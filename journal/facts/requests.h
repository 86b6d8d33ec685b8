/* Requests about personal data, and their answers. Both are in the row ROW_REQUESTS of the person
 * whom the request is about, under the id that it has named. Threads: those of the facts'
 * transaction. */
#ifndef JOURNAL_FACTS_REQUESTS_H
#define JOURNAL_FACTS_REQUESTS_H

#include "journal/facts/facts.h"
#include "proto/short_names.h"

/* The answer in force; NULL: the request is open. */
static inline const struct fact *requests_answer(struct facts *facts, const struct fact *request)
{
    FOR_EACH_FACT (fact, facts, ROW_REQUESTS, request->request.person, KIND(REQUEST_ANSWERED)) {
        if (fact->request.index == request->index && fact->request.event == request->event) {
            return fact;
        }
    }
    return NULL;
}

#endif
