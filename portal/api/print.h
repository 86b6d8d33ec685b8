/* /paper/KIND/ID/WHEN/ROLE: pages, diaries, lists and sheets, made for print
 * (documents/printout/printout.h). WHEN is the id of a period, or the day of a week. GET shows the
 * printout. POST to the same path followed by an entry's id also registers the printout. The
 * printout's button contains that id, so a double click registers only once.
 *
 * Threads: the loop's. */
#ifndef PORTAL_API_PRINT_H
#define PORTAL_API_PRINT_H

#include "portal/api/context.h"

void print_take(struct portal *portal, struct http_request *request);

#endif
