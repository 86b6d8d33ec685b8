/* zhurnalctl report person: the export about one person, as a report's table or as the file that
 * the portal gives to a parent. */
#ifndef CLI_SCHOOL_REPORT_PERSON_H
#define CLI_SCHOOL_REPORT_PERSON_H

#include "cli/client/session.h"
#include "cli/school/report_format.h"

/* Asks until all is there, and writes it to standard output. With is_html, `format` is not read.
 * Returns the exit code, after it has said what is wrong. */
int report_person(struct cli_session *session, Zhurnal__V1__ExportPersonRequest *request,
    enum report_format format, bool is_html);

#endif
