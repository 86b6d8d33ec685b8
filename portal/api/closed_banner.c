#include "portal/api/closed_banner.h"

#include "proto/words/words.h"

#include <stdio.h>
#include <string.h>

/* The service worker also fetches the page, and caches it for a whole release. Its copy must have
 * no banner, because the school may be reopened. Only a window asks for text/html. */
static bool opens_page(const struct http_request *request)
{
    const char *accepted = http_header(request, "Accept");
    return (strcmp(request->path, "/") == 0 || strcmp(request->path, "/index.html") == 0) &&
        accepted != NULL && strstr(accepted, "text/html") != NULL;
}

const char *closed_banner_for(const struct portal *portal, const struct http_request *request,
    char banner[CLOSED_BANNER_SIZE])
{
    char date[WORDS_SIZE];
    if (portal->closed_day == 0 || !opens_page(request)) {
        return "";
    }
    (void)snprintf(banner, CLOSED_BANNER_SIZE,
        "<aside class=\"due\" aria-label=\"Школа закрыта\"><b>Школа закрыта %s.</b> "
        "После этого дня уроков нет. Прежние записи можно читать и печатать.</aside>\n",
        words_date(portal->closed_day, date));
    return banner;
}
