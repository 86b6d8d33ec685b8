/* Writes the QR code of each document, and regenerates a document from the name in its code. */
#include "documents/printout/job.h"
#include "documents/printout/qr_code.h"
#include "proto/proof/checkpoint.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { ADDRESS_MAX = 120 }; /* With a longer address the QR code would be too fine to read. */

/* ---- the QR code ---- */

static struct printout_name name_of(
    const struct printout *printout, const struct document *document)
{
    enum printout_kind kind = printout->options.kind;
    kind = kind == PRINTOUT_DIARIES || kind == PRINTOUT_ASKED ? PRINTOUT_DIARY
        : kind == PRINTOUT_CARDS                              ? PRINTOUT_CARD
                                                              : kind;
    return (struct printout_name){.kind = kind,
        .id = document->of,
        .when = printout_name_has_day(kind) ? document->from_day : document->period,
        .index = printout->as_of,
        .epoch = printout->epoch,
        .size = printout->size,
        .printed_day = printout_school_has_new_name(printout) ? printout->today : 0};
}

bool redraw_write_code(const struct printout *printout, size_t i, FILE *out)
{
    char id[WORDS_SIZE];
    char *text = NULL;
    size_t size;
    FILE *code = open_memstream(&text, &size);
    if (code == NULL) {
        return false;
    }
    const struct printout_name name = name_of(printout, &printout->documents[i]);
    const char *address = printout->options.address;
    if (name.kind != PRINTOUT_FOUNDER) { /* The founder's page cannot be regenerated. */
        printout_name_write(
            code, address != NULL && strlen(address) <= ADDRESS_MAX ? address : "", &name);
        (void)fputc('\n', code);
    }
    (void)fputs(printout->checkpoint, code);
    bool ok = fclose(code) == 0;
    if (ok) {
        snprintf(id, sizeof id, "code%zu", i);
        (void)fputs("<figure class=\"qr\"><figcaption>Код для сверки с журналом</figcaption>"
                    "<svg role=\"img\" aria-label=\"QR-код\"><desc>",
            out);
        html_escape(out, text);
        (void)fputs("</desc>", out);
        ok = qr_code_write(out, id, text);
        (void)fprintf(out, "<use href=\"#%s\"/></svg></figure>", id);
    }
    free(text);
    return ok;
}

/* ---- the printout that a code names ---- */

void printout_options_of_name(struct printout_options *options, const struct printout_name *name)
{
    const bool has_day = printout_name_has_day(name->kind);
    options->kind = name->kind;
    options->id = name->id;
    options->day = has_day ? (uint32_t)name->when : 0;
    options->period = has_day ? 0 : name->when;
    options->named = *name;
}

/* After a restore from a backup, the QR code's index may belong to a newer entry. If the restore
 * kept all the school's entries of the checkpoint, the printout ends at the last of them. */
static int take_proof(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetProofResponse *proof = (const void *)reply;
    const struct printout_name *name = &printout->options.named;
    struct checkpoint served;
    int status = checkpoint_parse(bytes_of_text(proof->checkpoint), &served, err);
    if (status != STATUS_OK) {
        return status;
    }
    for (size_t i = proof->n_recoveries; i > 0 && proof->recoveries[i - 1]->epoch != name->epoch;
         i--) {
        if (proof->recoveries[i - 1]->kept < name->size) {
            return error_set(err, STATUS_CORRUPT,
                "a restore has lost entries that this printout may show, so it cannot be made "
                "again: use a backup from before the restore");
        }
    }
    printout->as_of = name->index;
    if (served.epoch != name->epoch && proof->old_index < name->index) {
        printout->as_of = proof->old_index;
    }
    if (name->size > served.size || printout->as_of > proof->index) {
        return error_set(err, STATUS_NOT_FOUND,
            "the journal has not reached the moment that the code refers to: check the school, and "
            "compare the code by zhurnalctl verify --against");
    }
    return printout->as_of != 0 ? job_begin(printout) : redraw_refuse_old_node(err);
}

int redraw_begin(struct printout *printout)
{
    Zhurnal__V1__GetProofRequest *request = JOB_NEW(printout, get_proof_request);
    if (request != NULL) {
        request->old_size = printout->options.named.size;
    }
    return job_call(printout, request, take_proof);
}

int redraw_refuse_old_node(struct error *err)
{
    return error_set(err, STATUS_PRECONDITION,
        "a node of an earlier release cannot show this printout as it was then: upgrade all nodes");
}

/* ---- the description of a regenerated printout ---- */

void printout_describe(const struct printout *printout, struct printout_description *out)
{
    char from[WORDS_SIZE];
    char to[WORDS_SIZE];
    const struct document *document = &printout->documents[0];
    const enum printout_kind kind = printout->options.kind;
    (void)words_moment(printout->options.now_ms,
        printout_school_offset(printout, printout->options.now_ms), out->moment);
    out->index = printout->as_of;
    if (printout_name_has_day(kind)) {
        snprintf(out->period, sizeof out->period, "%s%s%s", words_date(document->from_day, from),
            kind == PRINTOUT_DIARY ? " – " : "",
            kind == PRINTOUT_DIARY ? words_date(document->to_day, to) : "");
    } else if (kind == PRINTOUT_CARD || kind == PRINTOUT_LEAVER || kind == PRINTOUT_COUNCIL) {
        snprintf(out->period, sizeof out->period, "%s учебный год", document->year_label);
    } else {
        snprintf(out->period, sizeof out->period, "%s, %s", words_period(printout->period, from),
            printout_school_year_label(printout));
    }
    (void)words_cut(out->period);
    out->has_hidden = strstr(printout->html.text, NAME_CHANGED) != NULL;
    for (int is_erased = 0; is_erased <= 1; is_erased++) {
        (void)words_hidden_name(is_erased, 0, from);
        from[strlen(from) - 1] = '\0'; /* Drop the placeholder's number, to match any of them. */
        out->has_hidden |= strstr(printout->html.text, from) != NULL ||
            strstr(printout->html.text, words_hidden_text(is_erased)) != NULL;
    }
}

struct printout_changes printout_compare(const struct printout *then, const struct printout *now)
{
    const size_t gone = html_count_marks_not_in(&then->html, &now->html);
    const size_t come = html_count_marks_not_in(&now->html, &then->html);
    return (struct printout_changes){
        .differs = !bytes_equal(printout_text(then), printout_text(now)),
        .changed_marks = gone,
        .added_marks = come > gone ? come - gone : 0};
}
