#include "cli/school/export_zip.h"

#include "cli/client/document_fetch.h"
#include "cli/common/copy_out.h"

#include <errno.h>
#include <string.h>

static void show_progress(const void *export, struct progress *progress)
{
    const struct school_export_counts counts = school_export_counts(export);
    progress->what = "reading pages";
    progress->total = counts.pages_in_all;
    if (counts.pages > 0) {
        progress_at(progress, counts.pages);
    }
}

int export_zip_write(struct cli_session *session, const struct school_export_options *options,
    FILE *out, struct school_export_counts *counts)
{
    struct school_export *export = school_export_create(options);
    struct error err;
    FILE *zip;
    if (export == NULL) {
        say("out of memory");
        return EXIT_REFUSED;
    }
    int code = document_fetch(session, school_export_calls(export), show_progress, export);
    if (code == EXIT_OK && school_export_finish(export, &zip, &err) != STATUS_OK) {
        code = say_error(&err);
    } else if (code == EXIT_OK && !copy_out(zip, out)) {
        say("the zip cannot be written: %s", strerrordesc_np(errno));
        code = EXIT_REFUSED;
    }
    *counts = school_export_counts(export);
    school_export_free(export);
    return code;
}
