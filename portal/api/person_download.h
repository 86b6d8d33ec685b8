/* POST /api/export/person: all that the journal holds about one person, as one HTML file
 * (documents/paper/person_file.h). The body is that of ExportPerson, and the node checks the
 * rights.
 *
 * The file is made on the pool, and never touches a disk. Threads: the loop's. */
#ifndef PORTAL_API_PERSON_DOWNLOAD_H
#define PORTAL_API_PERSON_DOWNLOAD_H

#include "portal/api/context.h"

void person_download_take(struct portal *portal, struct http_request *request);

#endif
