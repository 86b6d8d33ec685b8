/* Sends answers to browsers: JSON, and errors with a sentence in Russian. Threads: the loop's. */
#ifndef PORTAL_API_ANSWER_H
#define PORTAL_API_ANSWER_H

#include "base/grpc_code.h"
#include "portal/common/nodes.h"
#include "portal/http/http.h"

#include <stdio.h>

struct json_t; /* jansson's. */

/* Takes ownership of the object. Pass NULL to answer that there is no memory. */
void answer_json(struct http_request *request, struct json_t *object);
/* text is a JSON object. */
void answer_text(struct http_request *request, const char *text);

/* An error is sent as {"code": 5, "message": …, "ru": …}. `code` is a gRPC code. `message` is for
 * programmers, and `ru` is for users. */
struct answer_error {
    enum grpc_code code;
    const char *message; /* The text for programmers. NULL: none. */
    const char *russian; /* NULL: the default sentence for the code. */
    unsigned retry_after_s;
};
void answer_error(struct http_request *request, const struct answer_error *error);
void answer_code(struct http_request *request, enum grpc_code code, const char *russian);
/* Answers that the portal is overloaded and has done nothing. A browser retries the request. */
enum { ANSWER_OVERLOAD_S = 2 };
void answer_overload(struct http_request *request, unsigned retry_after_s);
/* Answers a request whose body was refused. too_large is the Russian sentence for status 413. */
void answer_refused_body(struct http_request *request, unsigned status, const char *too_large);
/* Answers that the header Range selects no byte of a file of this size. */
void answer_refused_range(struct http_request *request, uint64_t size);
/* Answers with the cluster's refusal: the rule and the whole verdict, or the invalid fields. */
void answer_refusal(struct http_request *request, const struct nodes_answer *refusal);
/* Like answer_refusal(), but sends only the Russian sentence: a person has opened a document. */
void answer_sentence(struct http_request *request, const struct nodes_answer *refusal);
/* Sends an HTML document. `policy` is its Content-Security-Policy. */
void answer_document(struct http_request *request, const char *html, const char *policy);
void answer_calendar(struct http_request *request, const char *text);
/* Sends a file for the browser to save, and closes the FILE. */
void answer_file(struct http_request *request, FILE *file, const char *type);
/* Returns the refusal as JSON. The caller releases the object. */
struct json_t *answer_describe(const struct nodes_answer *refusal);

unsigned answer_status(enum grpc_code code);

#endif
