/* /paper/KIND/ID/WHEN/ROLE: pages, diaries, lists and sheets, made for print
 * (documents/printout/printout.h). WHEN is the id of a period, or the day of a week. GET shows the
 * paper. POST to the same path with an entry's id behind it registers the paper, too: the button on
 * the paper does it, so a double click registers once.
 *
 * Threads: the loop's. */
#ifndef PORTAL_API_PRINT_H
#define PORTAL_API_PRINT_H

#include "portal/api/context.h"

void print_take(struct portal *portal, struct http_request *request);

#endif
