#include "portal/api/closed_banner.h"

#include "proto/words/words.h"

#include <stdio.h>
#include <string.h>

/* Whether a browser window opens the first page: only a window asks for text/html. The service
 * worker caches the page for a whole release, so it gets no banner: the school may be reopened. */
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
