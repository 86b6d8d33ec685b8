#include "portal/cross_origin.h"

#include "portal/api/answer.h"
#include "portal/common/sub_names.h"

#include <string.h>

enum { HTTP_NO_CONTENT = 204, HTTP_SEE_OTHER = 303 };

static bool is_at_sub_name(const struct portal_config *config, const struct http_request *request)
{
    return sub_names_kind(config, http_header(request, "Host")) == NAME_BELOW;
}

/* Browsers name an origin in each request whose answer a page could read, and in each that is no
 * GET. A paper hides its origin when it sends its form to its own host. */
static bool is_of_other_page(const struct portal_config *config, const struct http_request *request)
{
    const char *origin = http_header(request, "Origin");
    const char *site = http_header(request, "Sec-Fetch-Site");
    return origin != NULL && !sub_names_is_main_origin(config, origin) &&
        (site == NULL || strcmp(site, "same-origin") != 0);
}

static bool begins_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

static bool is_served_at_sub_name(const char *path)
{
    if (begins_with(path, "/s/")) {
        path += strlen("/s/");
        path += strspn(path, "0123456789");
    }
    return begins_with(path, "/api/") || begins_with(path, "/paper/") ||
        strcmp(path, "/print.js") == 0 || strcmp(path, "/health") == 0;
}

bool cross_origin_take(const struct portal_config *config, struct http_request *request)
{
    if (!is_at_sub_name(config, request)) {
        return false;
    }
    if (is_of_other_page(config, request)) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_PERMISSION_DENIED,
                .message = "only pages of the portal's own address may call this name"});
    } else if (!is_served_at_sub_name(request->whole_path)) {
        http_answer(request,
            &(struct http_answer){
                .status = HTTP_SEE_OTHER, .headers = {{"Location", config->address}}});
    } else if (strcmp(request->method, "OPTIONS") == 0) {
        http_answer(request,
            &(struct http_answer){.status = HTTP_NO_CONTENT,
                .headers = {{"Access-Control-Allow-Methods", "GET, POST, DELETE"},
                    {"Access-Control-Allow-Headers",
                        "Content-Type, Person, Epoch, Background, Range, If-Range"},
                    {"Access-Control-Max-Age", "7200"}}}); /* Chromium keeps none for longer. */
    } else {
        return false;
    }
    return true;
}

void cross_origin_headers(const struct portal_config *config, const struct http_request *request,
    struct http_field out[HTTP_HEADERS_MAX])
{
    const char *origin = http_header(request, "Origin");
    if (!is_at_sub_name(config, request)) {
        return;
    }
    out[0] = (struct http_field){"Vary", "Origin"};
    if (sub_names_is_main_origin(config, origin)) {
        out[1] = (struct http_field){"Access-Control-Allow-Origin", origin};
        out[2] = (struct http_field){"Access-Control-Allow-Credentials", "true"};
        out[3] = (struct http_field){"Access-Control-Expose-Headers",
            "Date, Epoch, Data-As-Of, Retry-After, ETag, Content-Range, Content-Disposition, "
            "Archive-Name, Archive-Sums"};
    }
}
