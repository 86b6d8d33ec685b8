/* The order of the calls, and the parts around the documents, such as the footers. */
#include "base/hex.h"
#include "documents/printout/job.h"
#include "proto/codec/api_method.h"
#include "proto/codec/guard.h"
#include "proto/codec/values.h"
#include "proto/feature_levels.h"
#include "proto/proof/checkpoint.h"
#include "proto/short_names.h"
#include "proto/words/words.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define PRINTOUT(name) ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_##name
#define OF(name)       ZHURNAL__V1__PRINTOUT_ISSUED__OF_##name

enum {
    LASTING_MAX = 64 << 20,
    REPLIES_MAX = 256 << 20, /* A page of a whole year needs several answers of up to 4 MiB. */
    REVISIONS_MAX = 1000,
    CHECKPOINT_MAX = 512, /* Bytes. The QR code of a longer checkpoint would be too fine. */
};

/* Embeds the file printout.css as the string printout_css. */
__asm__(".pushsection .rodata\n"
        ".globl printout_css\n"
        "printout_css: .incbin \"documents/printout/printout.css\"\n"
        ".byte 0\n"
        ".popsection\n");
extern const char printout_css[];

bool printout_is_of_class(enum printout_kind kind)
{
    return kind == PRINTOUT_DIARIES || kind == PRINTOUT_LIST || kind == PRINTOUT_SHEET ||
        kind == PRINTOUT_JOURNAL || kind == PRINTOUT_CARDS;
}

bool printout_may_register(enum printout_kind kind, Zhurnal__V1__Role role)
{
    if (kind == PRINTOUT_FOUNDER) {
        return role == ROLE(HEAD);
    }
    bool is_office = role == ROLE(HEAD) || role == ROLE(DEPUTY);
    return is_office ||
        (kind != PRINTOUT_SHEET && kind != PRINTOUT_COUNCIL &&
            (role == ROLE(SECRETARY) || role == ROLE(CLASS_TEACHER)));
}

/* ---- calls ---- */

ProtobufCMessage *job_new(struct printout *printout, const ProtobufCMessageDescriptor *type)
{
    ProtobufCMessage *message = arena_alloc(&printout->lasting, type->sizeof_message);
    if (message != NULL) {
        type->message_init(message);
    }
    return message;
}

int job_call(struct printout *printout, void *request, job_take take)
{
    const ProtobufCMessage *message = request;
    if (message == NULL) {
        return STATUS_NO_MEMORY;
    }
    if (message->descriptor != &zhurnal__v1__append_request__descriptor) {
        uint64_t *school = values_place(request, "school");
        uint64_t *as_of = values_place(request, "as_of_index");
        uint64_t *min_index = values_place(request, "min_index");
        Zhurnal__V1__Actor **actor = values_place(request, "actor");
        assert(school != NULL && actor != NULL); /* Every read request has them. */
        *school = printout->options.school;
        *actor = printout->options.person != 0 ? &printout->actor : NULL;
        if (as_of != NULL && *as_of == 0) {
            *as_of = printout->as_of;
        }
        if (min_index != NULL && *min_index < printout->options.min_index) {
            *min_index = printout->options.min_index;
        }
    }
    printout->calls.next = (struct document_call){.request = request};
    printout->take = take;
    printout->without = NULL;
    return STATUS_OK;
}

/* ---- the end ---- */

/* Writes the footer that each sheet of document i has. People have written none of its text. */
static void write_footer(const struct printout *printout, size_t i, FILE *out)
{
    char hash[2 * SHA256_SIZE + 1];
    char moment[WORDS_SIZE];
    (void)fprintf(out, ".n%zu { page: n%zu; }\n@page n%zu { @bottom-left { content: \"", i, i, i);
    if (printout->index != 0) {
        (void)fprintf(out, "Запись %" PRIu64 " от %s", printout->index,
            words_moment(printout->recorded_at_ms,
                printout_school_offset(printout, printout->recorded_at_ms), moment));
    } else {
        (void)fputs("Рабочая копия", out);
    }
    (void)fprintf(out, "\"; } @bottom-center { content: \"SHA-256 %s\"; } }\n",
        hex_encode(printout->documents[i].sha256, SHA256_SIZE, hash));
}

/* Writes the stale-data warning over each document and on each sheet. It is not hashed. */
static void write_old(const struct printout *printout, FILE *out)
{
    char moment[WORDS_SIZE];
    char line[WORDS_NAME_SIZE];
    snprintf(line, sizeof line, "Нет связи с журналом. Данные на %s",
        words_moment(printout->calls.old_ms,
            printout_school_offset(printout, printout->calls.old_ms), moment));
    (void)fprintf(out,
        "article::before { content: \"%s\"; }\n@page { @top-right { content: \"%s\"; } }\n", line,
        line);
}

static int write_style(struct printout *printout)
{
    size_t size;
    FILE *out = open_memstream(&printout->style, &size);
    if (out == NULL) {
        return STATUS_NO_MEMORY;
    }
    (void)fputs(printout_css, out);
    (void)fputs(printout->options.kind == PRINTOUT_FOUNDER ? founder_css : "", out);
    for (size_t i = 0; i < printout->document_count; i++) {
        write_footer(printout, i, out);
    }
    if (printout->calls.old_ms != 0) {
        write_old(printout, out);
    }
    printout->calls.next = (struct document_call){0};
    return fclose(out) == 0 && html_close(&printout->html) ? STATUS_OK : STATUS_NO_MEMORY;
}

static int take_checkpoint(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetProofResponse *proof = (const void *)reply;
    const struct bytes note = bytes_of_text(proof->checkpoint);
    struct checkpoint checkpoint;
    struct error ignored;
    (void)err;
    if (proof->index >= printout->read_index && note.size <= CHECKPOINT_MAX &&
        checkpoint_parse(note, &checkpoint, &ignored) == STATUS_OK) {
        printout->checkpoint = proof->checkpoint;
        printout->epoch = checkpoint.epoch;
        printout->size = checkpoint.size;
    }
    return write_style(printout);
}

/* The checkpoint is asked for last, so that it covers all that was read, and the printout's own
 * entry.
 */
static int finish(struct printout *printout)
{
    if (printout->options.named.id != 0 || printout->options.kind == PRINTOUT_FOUNDER) {
        return write_style(printout);
    }
    Zhurnal__V1__GetProofRequest *request = JOB_NEW(printout, get_proof_request);
    if (request != NULL) {
        request->min_index = printout->read_index;
    }
    return job_call(printout, request, take_checkpoint);
}

/* ---- the register ---- */

static int register_printout(struct printout *printout);

static int take_registered(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__AppendResponse *answer = (const void *)reply;
    (void)err;
    if (answer->index == 0) { /* A check_only call has shown that the sheet's revision is free. */
        printout->is_revision_known = true;
        return register_printout(printout);
    }
    printout->index = answer->index;
    printout->recorded_at_ms = answer->recorded_at_ms;
    return finish(printout);
}

static void fill_sheet(struct printout *printout, Zhurnal__V1__SummarySheetIssued *issued)
{
    issued->class_id = printout->options.id;
    issued->period = printout->period->period;
    issued->revision = printout->revision;
    issued->sha256 = (ProtobufCBinaryData){SHA256_SIZE, printout->documents[0].sha256};
}

static void fill_printout(
    const struct printout *printout, struct document *document, Zhurnal__V1__PrintoutIssued *issued)
{
    static const struct {
        int kind, of;
    } kinds[PRINTOUT_KINDS] = {
        [PRINTOUT_PAGE] = {PRINTOUT(PAGE), OF(PAGE)},
        [PRINTOUT_DIARY] = {PRINTOUT(DIARY), OF(PUPIL)},
        [PRINTOUT_DIARIES] = {PRINTOUT(DIARY), OF(PUPIL)},
        [PRINTOUT_ASKED] = {PRINTOUT(DIARY), OF(PUPIL)},
        [PRINTOUT_LIST] = {PRINTOUT(LIST), OF(CLASS_ID)},
        [PRINTOUT_JOURNAL] = {PRINTOUT(JOURNAL), OF(CLASS_ID)},
        [PRINTOUT_CARD] = {PRINTOUT(CARD), OF(PUPIL)},
        [PRINTOUT_CARDS] = {PRINTOUT(CARD), OF(PUPIL)},
        [PRINTOUT_LEAVER] = {PRINTOUT(LEAVER), OF(PUPIL)},
        [PRINTOUT_COUNCIL] = {PRINTOUT(COUNCIL), OF(YEAR)},
        [PRINTOUT_FOUNDER] = {PRINTOUT(FOUNDER), OF(YEAR)},
    };
    issued->printout_kind = (Zhurnal__V1__PrintoutKind)kinds[printout->options.kind].kind;
    issued->of_case = kinds[printout->options.kind].of;
    issued->page = document->of; /* The oneof is a union of ids, so this sets any of them. */
    issued->from_day = document->from_day;
    issued->to_day = document->to_day;
    issued->sha256 = (ProtobufCBinaryData){SHA256_SIZE, document->sha256};
}

static Zhurnal__V1__Event *make_event(struct printout *printout, struct document *document)
{
    Zhurnal__V1__Event *event = JOB_NEW(printout, event);
    bool is_sheet = printout->options.kind == PRINTOUT_SHEET;
    void *kind =
        is_sheet ? JOB_NEW(printout, summary_sheet_issued) : JOB_NEW(printout, printout_issued);
    if (event == NULL || kind == NULL) {
        return NULL;
    }
    event->day = printout->today;
    if (is_sheet) {
        event->kind_case = ZHURNAL__V1__EVENT__KIND_SUMMARY_SHEET_ISSUED;
        event->summary_sheet_issued = kind;
        fill_sheet(printout, kind);
    } else {
        event->kind_case = ZHURNAL__V1__EVENT__KIND_PRINTOUT_ISSUED;
        event->printout_issued = kind;
        fill_printout(printout, document, kind);
    }
    return event;
}

/* Records the whole printout in one entry. A summary sheet first needs a free revision number,
 * which is found by check_only calls. These record nothing. */
static int register_printout(struct printout *printout)
{
    Zhurnal__V1__AppendRequest *request = JOB_NEW(printout, append_request);
    Zhurnal__V1__Draft *draft = JOB_NEW(printout, draft);
    Zhurnal__V1__Event **events =
        arena_alloc(&printout->lasting, printout->document_count * sizeof *events);
    if (request == NULL || draft == NULL || events == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t i = 0; i < printout->document_count; i++) {
        events[i] = make_event(printout, &printout->documents[i]);
        if (events[i] == NULL) {
            return STATUS_NO_MEMORY;
        }
    }
    draft->entry_id = (ProtobufCBinaryData){UUID_SIZE, printout->options.entry_id};
    draft->school = printout->options.school;
    draft->actor = &printout->actor;
    draft->events = events;
    draft->n_events = printout->document_count;
    request->draft = draft;
    request->session = printout->options.session;
    request->check_only = printout->options.kind == PRINTOUT_SHEET && !printout->is_revision_known;
    return job_call(printout, request, take_registered);
}

/* ---- documents ---- */

static void begin_document(struct printout *printout)
{
    char class_name[WORDS_SIZE];
    (void)fflush(printout->html.text_file);
    printout->text_begin = printout->html.text_size;
    snprintf(class_name, sizeof class_name, "paper n%zu", printout->document_count);
    html_begin(&printout->html, "article", class_name);
    (void)fflush(printout->html.page_file);
    printout->page_begin = printout->html.page_size;
}

static int end_document(struct printout *printout, struct document document)
{
    html_end(&printout->html, "article");
    if (fflush(printout->html.text_file) != 0) {
        return STATUS_NO_MEMORY;
    }
    sha256_of(bytes_of(printout->html.text + printout->text_begin,
                  printout->html.text_size - printout->text_begin),
        document.sha256);
    document.page_begin = printout->page_begin;
    if (document.period == 0 && printout->period != NULL) {
        document.period = printout->period->period;
    }
    printout->documents[printout->document_count++] = document;
    return STATUS_OK;
}

static int take_level(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    (void)err;
    printout->awaits_level = ((const Zhurnal__V1__GetAccessResponse *)reply)->level <
        (printout->options.kind == PRINTOUT_FOUNDER ? LEVEL_OF_FAMILIES : LEVEL_OF_SECOND_YEAR);
    return printout->awaits_level ? finish(printout) : register_printout(printout);
}

static int end_printout(struct printout *printout)
{
    if (!printout->options.is_registered || printout->document_count == 0) {
        return finish(printout);
    }
    return printout->options.kind < PRINTOUT_CARD
        ? register_printout(printout)
        : job_call(printout, JOB_NEW(printout, get_access_request), take_level);
}

static bool is_by_pupil(const struct printout *printout)
{
    return printout->options.kind == PRINTOUT_DIARIES || printout->options.kind == PRINTOUT_ASKED ||
        printout->options.kind == PRINTOUT_CARDS;
}

static int next_pupil(struct printout *printout, struct error *err)
{
    if (printout->next_id == printout->id_count) {
        return end_printout(printout);
    }
    begin_document(printout);
    const uint64_t pupil = printout->ids[printout->next_id++];
    return printout->options.kind == PRINTOUT_CARDS ? card_ask(printout, pupil)
                                                    : diary_ask(printout, pupil, err);
}

/* Writes the form that archives require: the journal is sewn, numbered, signed and sealed. */
static void certify(struct printout *printout)
{
    struct html *html = &printout->html;
    html_begin(html, "section", "bound");
    html_put(html, "p", NULL,
        "В этом журнале прошито, пронумеровано и скреплено печатью ____________ листов.");
    job_sign(printout, "Директор", NULL);
    html_put(html, "p", "seal", "М. П.");
    html_end(html, "section");
}

void job_add_id(struct printout *printout, uint64_t id)
{
    if (printout->id_count < DOCUMENTS_MAX) {
        printout->ids[printout->id_count++] = id;
    }
}

int job_end_section(struct printout *printout, struct document document, struct error *err)
{
    bool has_more =
        printout->options.kind == PRINTOUT_JOURNAL && printout->next_id < printout->id_count;
    if (document.year_label != NULL) { /* It may point into memory that is freed below. */
        document.year_label =
            arena_copy(&printout->lasting, document.year_label, strlen(document.year_label));
        if (document.year_label == NULL) {
            return STATUS_NO_MEMORY;
        }
    }
    signed_state_leave(printout);
    arena_reset(&printout->replies);
    if (is_by_pupil(printout) && document.of == 0) { /* This step only listed the pupils. */
        return next_pupil(printout, err);
    }
    if (has_more) {
        return page_ask(printout, printout->ids[printout->next_id++], err);
    }
    if (printout->options.kind == PRINTOUT_JOURNAL) {
        certify(printout);
        document.of = printout->options.id;
    }
    int status = end_document(printout, document);
    return status != STATUS_OK  ? status
        : is_by_pupil(printout) ? next_pupil(printout, err)
                                : end_printout(printout);
}

void job_set_title(struct printout *printout, const char *about, const char *more)
{
    if (printout->title[0] == '\0') {
        snprintf(printout->title, sizeof printout->title, "%s, %s", about, more);
        (void)words_cut(printout->title);
    }
}

/* Writes the first and the last day of an enrolment, if they are within the printed period. */
static void put_enrolment(struct printout *printout, uint32_t from_day, uint32_t to_day)
{
    char day[WORDS_SIZE];
    if (from_day > printout->period->first_day) {
        html_format(&printout->html, " с %s", words_day(from_day, day));
    }
    /* Graduates may leave between the year's end and the exams. A summary sheet omits that day, so
     * that it does not change. A page shows it, as a registered page must reprint the same. */
    const bool has_stayed = printout->options.kind == PRINTOUT_SHEET &&
        to_day >= printout_school_year(printout, printout->period->year)->last_day;
    if (to_day != 0 && to_day < printout->period->last_day && !has_stayed) {
        html_format(&printout->html, " по %s", words_day(to_day, day));
    }
}

/* Adds the patronymic if two pupils have the same surname and given name. */
void job_put_name(
    struct printout *printout, Zhurnal__V1__PagePupil *const *pupils, size_t count, size_t i)
{
    struct html *html = &printout->html;
    char name[WORDS_NAME_SIZE];
    char other[WORDS_NAME_SIZE];
    unsigned same = 0;
    unsigned enrolments = 0;
    const struct named named = names_of_row(pupils[i]);
    words_first(named.name, 2, name);
    for (size_t k = 0; k < count; k++) {
        same += strcmp(words_first(names_of_row(pupils[k]).name, 2, other), name) == 0;
    }
    names_put(printout, named, same > 1 ? NAME_WHOLE : NAME_SHORT);
    html_begin(html, "small", NULL);
    for (size_t k = 0; printout->level >= LEVEL_OF_SIGNATURES && k < pupils[i]->n_stays; k++) {
        const Zhurnal__V1__Span *enrolment = pupils[i]->stays[k];
        if (job_enrolment_meets(
                enrolment, printout->period->first_day, printout->period->last_day)) {
            html_text(html, enrolments++ > 0 ? "," : "");
            put_enrolment(printout, enrolment->from_day, enrolment->to_day);
        }
    }
    if (enrolments == 0) {
        put_enrolment(printout, pupils[i]->from_day, pupils[i]->to_day);
    }
    for (size_t k = 0; printout->level >= LEVEL_OF_SIGNATURES && k < pupils[i]->n_plans; k++) {
        const Zhurnal__V1__Span *plan = pupils[i]->plans[k];
        if (job_enrolment_meets(plan, printout->period->first_day, printout->period->last_day)) {
            html_text(html, " (на дому");
            put_enrolment(printout, plan->from_day, plan->to_day);
            html_text(html, ")");
        }
    }
    html_end(html, "small");
}

bool job_enrolment_meets(const Zhurnal__V1__Span *enrolment, uint32_t from_day, uint32_t to_day)
{
    return enrolment->from_day <= to_day &&
        (enrolment->to_day == 0 || enrolment->to_day >= from_day);
}

static void put_sign(
    struct printout *printout, const char *position, struct named named, enum name_form form)
{
    struct html *html = &printout->html;
    html_begin(html, "p", "sign");
    html_put(html, "span", "post", position);
    html_put(html, "span", "line", "");
    html_begin(html, "span", NULL);
    names_put(printout, named, form);
    html_end(html, "span");
    html_end(html, "p");
}

void job_sign(struct printout *printout, const char *position, const char *name)
{
    put_sign(printout, position, (struct named){.name = name != NULL ? name : ""}, NAME_WHOLE);
}

void job_sign_person(
    struct printout *printout, const char *position, uint64_t person, const char *name)
{
    put_sign(printout, position, NAMED(PERSON, person, name), NAME_INITIALS);
}

/* ---- from the beginning ---- */

static int begin(struct printout *printout, struct error *err)
{
    if (!is_by_pupil(printout)) {
        begin_document(printout);
    } else if (printout->id_count > 0) {
        return next_pupil(printout, err);
    }
    switch (printout->options.kind) {
    case PRINTOUT_PAGE:
        return page_ask(printout, printout->options.id, err);
    case PRINTOUT_DIARY:
        return diary_ask(printout, printout->options.id, err);
    case PRINTOUT_ASKED:
        return diary_ask_whose(printout);
    case PRINTOUT_SHEET:
        return sheet_ask(printout, err);
    case PRINTOUT_CARD:
    case PRINTOUT_LEAVER:
        return card_ask(printout, printout->options.id);
    case PRINTOUT_CARDS:
        return card_ask_whose(printout, err);
    case PRINTOUT_COUNCIL:
        return council_ask(printout);
    case PRINTOUT_FOUNDER:
        return founder_ask(printout);
    case PRINTOUT_DIARIES:
    case PRINTOUT_LIST:
    case PRINTOUT_JOURNAL:
    case PRINTOUT_KINDS:
    default:
        return list_ask(printout, err);
    }
}

int job_begin(struct printout *printout)
{
    return printout_school_ask(printout, begin);
}

/* ---- the same printout once more ----
 *
 * A user reloads a printout if the answer was lost, or the paper has jammed. By then the journal
 * may have changed, and nobody waits for these diaries any more. So the printout is made as of its
 * entry. The last call then records the same bytes, and gets the first answer. */

static int take_former(struct printout *printout, const ProtobufCMessage *reply, struct error *err);

/* Asks whether the registering entry exists already, and what it has registered. */
static int ask_former(struct printout *printout)
{
    Zhurnal__V1__GetHistoryRequest *request = JOB_NEW(printout, get_history_request);
    Zhurnal__V1__EventRef *ref = JOB_NEW(printout, event_ref);
    if (request == NULL || ref == NULL) {
        return STATUS_NO_MEMORY;
    }
    ref->entry_id = (ProtobufCBinaryData){UUID_SIZE, printout->options.entry_id};
    ref->event = (uint32_t)printout->id_count + 1;
    request->ref = ref;
    return job_call(printout, request, take_former);
}

static int take_former(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetHistoryResponse *history = (const void *)reply;
    const Zhurnal__V1__Version *former = history->versions[0];
    const Zhurnal__V1__Event *event = former->fact->event;
    (void)err;
    printout->is_again = true;
    if (event->kind_case == ZHURNAL__V1__EVENT__KIND_SUMMARY_SHEET_ISSUED) {
        printout->revision = event->summary_sheet_issued->revision;
        printout->is_revision_known = true;
    } else if (printout->options.kind == PRINTOUT_PAGE ||
        printout->options.kind == PRINTOUT_DIARY ||
        is_by_pupil(printout)) { /* Only these kinds can be read as of a past log index. */
        printout->as_of = former->index;
        printout->options.now_ms = former->recorded_at_ms;
    }
    if (event->kind_case == ZHURNAL__V1__EVENT__KIND_PRINTOUT_ISSUED && is_by_pupil(printout)) {
        job_add_id(printout, event->printout_issued->pupil);
        return ask_former(printout);
    }
    return job_begin(printout);
}

static int take_reply(void *arg, struct bytes reply, struct error *err)
{
    struct printout *printout = arg;
    const ProtobufCMessageDescriptor *type = api_method_of(printout->calls.next.request).response;
    /* Only the current GetSchool answer is kept to the end, not one as of a past signing. */
    bool is_school =
        type == &zhurnal__v1__get_school_response__descriptor && printout->signed_state.index == 0;
    const bool lasts = is_school ||
        (type == &zhurnal__v1__get_control_response__descriptor &&
            printout->options.kind == PRINTOUT_JOURNAL && printout->level >= LEVEL_OF_FAMILIES);
    ProtobufCMessage *message =
        guard_decode(type, reply, lasts ? &printout->lasting : &printout->replies, err);
    if (message == NULL) {
        return err->status;
    }
    const uint64_t *index = values_place(message, "index");
    if (index != NULL && *index > printout->read_index) {
        printout->read_index = *index;
    }
    if (is_school && printout->as_of == 0) { /* All later calls read as of this log index. */
        printout->as_of = printout->options.min_index = printout->read_index;
    }
    const uint64_t *as_of = values_place(printout->calls.next.request, "as_of_index");
    if (printout->options.named.index != 0 && index != NULL && as_of != NULL && *index != *as_of) {
        return redraw_refuse_old_node(err);
    }
    err->status = STATUS_OK;
    int status = printout->take(printout, message, err);
    return status == STATUS_OK || err->status == status ? status
                                                        : error_set(err, status, "out of memory");
}

static bool take_refusal(void *arg, enum grpc_code code)
{
    struct printout *printout = arg;
    if (printout->without != NULL && code == GRPC_PERMISSION_DENIED) {
        struct error err;
        return printout->without(printout, &err) == STATUS_OK;
    }
    /* Go on without a checkpoint: the cluster may have no key to sign one with. */
    if (printout->take == take_checkpoint) {
        return write_style(printout) == STATUS_OK;
    }
    /* The entry does not exist yet. Only some roles get NOT_FOUND for that. */
    if (printout->take == take_former) {
        return (code == GRPC_NOT_FOUND || code == GRPC_PERMISSION_DENIED) &&
            job_begin(printout) == STATUS_OK;
    }
    if (printout->take != take_registered || code != GRPC_ALREADY_EXISTS) {
        return false;
    }
    if (printout->is_again) { /* The entry exists with another text: finish without registering. */
        return finish(printout) == STATUS_OK;
    }
    return printout->options.kind == PRINTOUT_SHEET && !printout->is_revision_known &&
        ++printout->revision < REVISIONS_MAX && register_printout(printout) == STATUS_OK;
}

struct printout *printout_create(const struct printout_options *options)
{
    struct printout *printout = calloc(1, sizeof *printout);
    if (printout == NULL) {
        return NULL;
    }
    printout->options = *options;
    printout->calls =
        (struct document_calls){.take = take_reply, .take_refusal = take_refusal, .arg = printout};
    printout->revision = 1;
    printout->as_of = options->as_of;
    zhurnal__v1__actor__init(&printout->actor);
    printout->actor.person = options->person;
    printout->actor.role = options->role;
    arena_init(&printout->lasting, LASTING_MAX);
    arena_init(&printout->replies, REPLIES_MAX);
    html_open(&printout->html);
    const int status = options->named.index != 0 ? redraw_begin(printout)
        : options->is_registered                 ? ask_former(printout)
                                                 : job_begin(printout);
    if (status != STATUS_OK) {
        printout_free(printout);
        return NULL;
    }
    return printout;
}

void printout_free(struct printout *printout)
{
    if (printout != NULL) {
        html_free(&printout->html);
        free(printout->style);
        arena_reset(&printout->lasting);
        arena_reset(&printout->replies);
        free(printout);
    }
}

struct document_calls *printout_calls(struct printout *printout)
{
    return &printout->calls;
}

/* ---- a finished printout ---- */

/* Writes each document with its QR code at the beginning. The code is inserted only here, so it is
 * not a part of the hashed text. Returns false if memory ran out. */
static bool write_documents(const struct printout *printout, FILE *out)
{
    size_t written = 0;
    bool ok = true;
    for (size_t i = 0; printout->checkpoint != NULL && i < printout->document_count; i++) {
        size_t begin = printout->documents[i].page_begin;
        (void)fwrite(printout->html.page + written, 1, begin - written, out);
        written = begin;
        ok = ok && redraw_write_code(printout, i, out);
    }
    (void)fputs(printout->html.page + written, out);
    return ok;
}

char *printout_html(const struct printout *printout, const char *before)
{
    char *text = NULL;
    size_t size;
    FILE *out = open_memstream(&text, &size);
    if (out == NULL) {
        return NULL;
    }
    (void)fputs("<!doctype html>\n<html lang=\"ru\">\n<head>\n<meta charset=\"utf-8\">\n"
                "<meta name=\"viewport\" content=\"width=900\">\n<title>",
        out);
    html_escape(out, printout->title);
    (void)fprintf(out, "</title>\n<style>%s</style>\n</head>\n<body>\n%s<main>\n", printout->style,
        before != NULL ? before : "");
    bool good = write_documents(printout, out);
    (void)fputs("</main>\n</body>\n</html>\n", out);
    good = good && ferror(out) == 0;
    if (fclose(out) != 0 || !good) {
        free(text);
        return NULL;
    }
    return text;
}

const char *printout_markup(const struct printout *printout)
{
    return printout->html.page;
}

const char *printout_style(const struct printout *printout)
{
    return printout->style;
}

const char *printout_title(const struct printout *printout)
{
    return printout->title;
}

struct bytes printout_text(const struct printout *printout)
{
    return bytes_of(printout->html.text, printout->html.text_size);
}

uint64_t printout_index(const struct printout *printout)
{
    return printout->index;
}

bool printout_awaits_level(const struct printout *printout)
{
    return printout->awaits_level;
}
