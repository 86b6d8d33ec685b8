/* zhurnalctl export --zip: the same zip that «Выгрузить школу» gives the head. Threads: one. */
#ifndef CLI_SCHOOL_EXPORT_ZIP_H
#define CLI_SCHOOL_EXPORT_ZIP_H

#include "cli/client/session.h"
#include "documents/export/school_export.h"

/* Writes the zip to `out`. Returns the exit code, after it has said what is wrong. */
int export_zip_write(struct cli_session *session, const struct school_export_options *options,
    FILE *out, struct school_export_counts *counts);

#endif
