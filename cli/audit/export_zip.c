#include "cli/audit/export_zip.h"

#include "cli/common/copy_out.h"
#include "cli/common/progress.h"

#include <errno.h>
#include <string.h>

static int take_next(
    struct cli_session *session, struct school_export *export, struct progress *progress)
{
    const struct school_export_call *call = school_export_next(export);
    const struct rpc_stream_options options = {.path = call->path};
    struct rpc_answer answer;
    struct error err;
    int code = EXIT_OK;
    enum grpc_code status = session_call(session, &options, call->request, &answer);
    if (status != GRPC_OK || school_export_take(export, answer.encoded, &err) != STATUS_OK) {
        progress_end(progress);
        code = status != GRPC_OK ? say_failure(status, answer.sentence) : say_error(&err);
    }
    rpc_answer_deinit(&answer);
    return code;
}

static int read_all(struct cli_session *session, struct school_export *export)
{
    struct progress progress;
    int code = EXIT_OK;
    progress_begin(&progress, "reading pages", 0);
    while (code == EXIT_OK && school_export_next(export) != NULL) {
        const struct school_export_counts counts = school_export_counts(export);
        progress.total = counts.pages_in_all;
        if (counts.pages > 0) {
            progress_at(&progress, counts.pages);
        }
        code = take_next(session, export, &progress);
    }
    progress_end(&progress);
    return code;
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
    int code = read_all(session, export);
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
