/* The list of schools, at the root of a portal of all schools. Anybody may read it.
 * Threads: the loop's. */
#ifndef PORTAL_API_SCHOOL_LIST_H
#define PORTAL_API_SCHOOL_LIST_H

#include "portal/api/context.h"

enum school_list_form {
    SCHOOL_LIST_PAGE,
    SCHOOL_LIST_NOT_FOUND, /* The same page with 404, for an address that names no school. */
    SCHOOL_LIST_JSON,
};

void school_list_answer(struct http_request *request, enum school_list_form form,
    const struct portal *const *schools, size_t count);

/* Sends another page in the list's layout, without scripts. `heading` is plain text, or "". */
void school_list_answer_page(
    struct http_request *request, enum grpc_code code, const char *heading, const char *html);

/* ---- manifest.c ---- */

/* Answers with the manifest of the app, which has the school's name. Returns false, and does not
 * answer, if the request is for another file, or the name is not known yet. */
bool manifest_take(const struct portal *portal, struct http_request *request);

#endif
