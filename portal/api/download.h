/* Files that a browser saves.
 *
 *   POST /api/export/school   the whole school as a zip, for the head. The body is {}.
 *   POST /api/export/report   a report as a workbook. The body is that of RunReport.
 *   POST /api/export/totals   the department's table as a workbook. The body is that of GetTotals.
 *   POST /api/export/person   all about one person, as HTML that never touches a disk. The body is
 *                             that of ExportPerson, and the node checks the rights.
 *
 * The files are written on the pool, so other people do not wait for them. Threads: the loop's. */
#ifndef PORTAL_API_DOWNLOAD_H
#define PORTAL_API_DOWNLOAD_H

#include "portal/api/context.h"

void download_take_school(struct portal *portal, struct http_request *request);
void download_take_report(struct portal *portal, struct http_request *request);
void download_take_person(struct portal *portal, struct http_request *request);
void download_take_totals(struct portal *portal, struct http_request *request);

#endif
