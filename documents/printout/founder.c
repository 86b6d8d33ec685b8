/* The page for the school's founder (учредитель): a signed checkpoint, without names or marks. It
 * is kept outside the school, so an inspector's first audit can compare with that checkpoint. */
#include "documents/printout/job.h"

#include <string.h>

/* These styles are not in printout.css, because the archive checker knows that file by its hash. */
const char founder_css[] =
    ".qr svg { width: 235px; height: 235px; }\n"
    ".founder p { margin-top: 4mm; font-size: 11pt; }\n"
    ".founder .checkpoint { clear: right; font: 9pt/1.4 \"Liberation Mono\", monospace;\n"
    "  white-space: pre-wrap; overflow-wrap: anywhere; }\n";

static void write_page(struct printout *printout)
{
    struct html *html = &printout->html;
    char date[WORDS_SIZE];
    char period[WORDS_SIZE];
    job_set_title(printout, "Лист для учредителя", words_date(printout->today, date));
    html_begin(html, "section", "founder");
    html_put(html, "p", "school", printout_school_name(printout, 0));
    html_put(html, "h1", NULL, "Лист для учредителя");
    if (printout->period != NULL) {
        html_begin(html, "p", NULL);
        html_format(html, "%s, ", words_period(printout->period, period));
        html_text(html, printout_school_year_label(printout));
        html_end(html, "p");
    }
    html_begin(html, "p", NULL);
    html_format(html, "Это отпечаток электронного журнала на %s. Имён и отметок в нём нет.", date);
    html_end(html, "p");
    html_put(html, "p", NULL,
        "Запишите день, когда вы получили этот лист, и храните его у себя. При проверке школы "
        "передайте его проверяющему: по нему видно, не менялись ли прежние записи. Проверяющий "
        "добавит лист командой");
    html_put(html, "p", "checkpoint", "zhurnalctl audit ПАПКА --sheet ФАЙЛ --received ДД.ММ.ГГГГ");
    job_sign(printout, "День получения", NULL);
    html_put(html, "h2", NULL, "Текст QR-кода");
    html_put(html, "p", "checkpoint", printout->checkpoint);
    html_end(html, "section");
}

/* Other printouts ask for their checkpoint last. Here the checkpoint is a part of the text, so the
 * hash in the register of documents identifies the checkpoint that the school has sent. */
static int take_proof(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const char *note = ((const Zhurnal__V1__GetProofResponse *)reply)->checkpoint;
    const Zhurnal__V1__PeriodDefined *period = printout->period;
    char *kept = arena_alloc(&printout->lasting, strlen(note) + 1);
    if (kept == NULL) {
        return STATUS_NO_MEMORY;
    }
    printout->checkpoint = memcpy(kept, note, strlen(note) + 1);
    write_page(printout);
    /* Without a period, the document is registered for today, so it covers no later signing. */
    return job_end_section(printout,
        (struct document){
            .of = period != NULL ? period->year : printout_school_year(printout, 0)->year,
            .from_day = period != NULL ? period->first_day : printout->today,
            .to_day = period != NULL ? period->last_day : printout->today},
        err);
}

int founder_ask(struct printout *printout)
{
    Zhurnal__V1__GetProofRequest *request = JOB_NEW(printout, get_proof_request);
    if (request != NULL) {
        request->min_index = printout->read_index;
    }
    return job_call(printout, request, take_proof);
}
