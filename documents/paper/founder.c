/* The page for the school's founder (учредитель): a signed checkpoint, without names or marks. It
 * is kept outside the school, so that an inspector's first audit has a past to compare with. */
#include "documents/paper/job.h"

#include <string.h>

/* This is not in paper.css, because the checker of archives knows that file by its hash. */
const char founder_css[] =
    ".qr svg { width: 235px; height: 235px; }\n"
    ".founder p { margin-top: 4mm; font-size: 11pt; }\n"
    ".founder .checkpoint { clear: right; font: 9pt/1.4 \"Liberation Mono\", monospace;\n"
    "  white-space: pre-wrap; overflow-wrap: anywhere; }\n";

static void write_page(struct paper *paper)
{
    struct html *html = &paper->html;
    char date[WORDS_SIZE];
    char period[WORDS_SIZE];
    job_set_title(paper, "Лист для учредителя", words_date(paper->today, date));
    html_begin(html, "section", "founder");
    html_put(html, "p", "school", paper_school_name(paper, 0));
    html_put(html, "h1", NULL, "Лист для учредителя");
    if (paper->period != NULL) {
        html_begin(html, "p", NULL);
        html_format(html, "%s, ", words_period(paper->period, period));
        html_text(html, paper_school_year_label(paper));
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
    job_sign(paper, "День получения", NULL);
    html_put(html, "h2", NULL, "Текст QR-кода");
    html_put(html, "p", "checkpoint", paper->checkpoint);
    html_end(html, "section");
}

/* Other printouts ask for their checkpoint last. Here it is a part of the text, so the hash in the
 * register of documents says which one the school has sent. */
static int take_proof(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    const char *note = ((const Zhurnal__V1__GetProofResponse *)reply)->checkpoint;
    const Zhurnal__V1__PeriodDefined *period = paper->period;
    char *kept = arena_alloc(&paper->lasting, strlen(note) + 1);
    if (kept == NULL) {
        return STATUS_NO_MEMORY;
    }
    paper->checkpoint = memcpy(kept, note, strlen(note) + 1);
    write_page(paper);
    /* A page without a period is registered for its own day, so it answers for no later signing. */
    return job_end_section(paper,
        (struct document){.of = period != NULL ? period->year : paper_school_year(paper, 0)->year,
            .from_day = period != NULL ? period->first_day : paper->today,
            .to_day = period != NULL ? period->last_day : paper->today},
        err);
}

int founder_ask(struct paper *paper)
{
    Zhurnal__V1__GetProofRequest *request = JOB_NEW(paper, get_proof_request);
    if (request != NULL) {
        request->min_index = paper->read_index;
    }
    return job_call(paper, request, take_proof);
}
