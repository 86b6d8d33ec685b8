/* What browsers get: JSON, and errors with a sentence in Russian. Threads: the loop's. */
#ifndef PORTAL_API_ANSWER_H
#define PORTAL_API_ANSWER_H

#include "base/grpc_code.h"
#include "portal/common/nodes.h"
#include "portal/http/http.h"

#include <stdio.h>

struct json_t; /* jansson's. */

/* Takes over the object; NULL: out of memory. */
void answer_json(struct http_request *request, struct json_t *object);
/* text is a JSON object. */
void answer_text(struct http_request *request, const char *text);

/* {"code": 5, "message": …, "ru": …}. code is gRPC's. message is for programmers, ru for people. */
struct answer_error {
    enum grpc_code code;
    const char *message; /* NULL: none. */
    const char *russian; /* NULL: what holds of the code. */
    unsigned retry_after_s;
};
void answer_error(struct http_request *request, const struct answer_error *error);
/* The same with a code and a sentence alone. */
void answer_code(struct http_request *request, enum grpc_code code, const char *russian);
/* The portal has too much to do, and has done nothing for this request. A browser repeats it. */
enum { ANSWER_OVERLOAD_S = 2 };
void answer_overload(struct http_request *request, unsigned retry_after_s);
/* The body was not read. too_large is the Russian sentence for the status 413. */
void answer_refused_body(struct http_request *request, unsigned status, const char *too_large);
/* The header Range names no byte of a file of this size. */
void answer_refused_range(struct http_request *request, uint64_t size);
/* The cluster refused. Adds the rule and the whole verdict, or the fields that are wrong. */
void answer_refusal(struct http_request *request, const struct nodes_answer *refusal);
/* The same for a person who has opened a document: the Russian sentence alone. */
void answer_sentence(struct http_request *request, const struct nodes_answer *refusal);
/* policy: its Content-Security-Policy. */
void answer_document(struct http_request *request, const char *html, const char *policy);
/* text is iCalendar. */
void answer_calendar(struct http_request *request, const char *text);
/* A file for the browser to save. It closes the file. */
void answer_file(struct http_request *request, FILE *file, const char *type);
/* The JSON of it. The caller releases it. */
struct json_t *answer_describe(const struct nodes_answer *refusal);

/* The HTTP status for a gRPC code. */
unsigned answer_status(enum grpc_code code);

#endif
