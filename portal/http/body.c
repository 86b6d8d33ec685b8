#include "portal/http/body.h"

#include <jansson.h>

#include <string.h>

json_t *body_read(const struct http_request *request)
{
    return json_loadb((const char *)request->body.data, request->body.size, 0, NULL);
}

const char *body_text(const json_t *body, const char *name, size_t most)
{
    const char *text = json_string_value(json_object_get(body, name));
    size_t size = text != NULL ? strlen(text) : 0;
    return size > 0 && size <= most ? text : NULL;
}
