/* The order of the calls, and what stands around the documents. */
#include "base/hex.h"
#include "documents/paper/job.h"
#include "proto/codec/api_method.h"
#include "proto/codec/guard.h"
#include "proto/codec/values.h"
#include "proto/feature_levels.h"
#include "proto/proof/checkpoint.h"
#include "proto/words/words.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define ROLE(name)     ZHURNAL__V1__ROLE__ROLE_##name
#define PRINTOUT(name) ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_##name
#define OF(name)       ZHURNAL__V1__PRINTOUT_ISSUED__OF_##name

enum {
    LASTING_MAX = 64 << 20,
    REPLIES_MAX = 256 << 20, /* A page of a year comes in some answers of at most 4 MiB. */
    REVISIONS_MAX = 1000,
    CHECKPOINT_MAX = 512, /* Bytes. The QR code of a longer one would be too fine to read. */
};

/* The file paper.css. */
__asm__(".pushsection .rodata\n"
        ".globl paper_css\n"
        "paper_css: .incbin \"documents/paper/paper.css\"\n"
        ".byte 0\n"
        ".popsection\n");
extern const char paper_css[];

bool paper_is_of_class(enum paper_kind kind)
{
    return kind == PAPER_DIARIES || kind == PAPER_LIST || kind == PAPER_SHEET ||
        kind == PAPER_JOURNAL || kind == PAPER_CARDS;
}

bool paper_may_register(enum paper_kind kind, Zhurnal__V1__Role role)
{
    if (kind == PAPER_FOUNDER) {
        return role == ROLE(HEAD);
    }
    bool is_office = role == ROLE(HEAD) || role == ROLE(DEPUTY);
    return is_office ||
        (kind != PAPER_SHEET && kind != PAPER_COUNCIL &&
            (role == ROLE(SECRETARY) || role == ROLE(CLASS_TEACHER)));
}

/* ---- calls ---- */

ProtobufCMessage *job_new(struct paper *paper, const ProtobufCMessageDescriptor *type)
{
    ProtobufCMessage *message = arena_alloc(&paper->lasting, type->sizeof_message);
    if (message != NULL) {
        type->message_init(message);
    }
    return message;
}

int job_call(struct paper *paper, void *request, job_take take)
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
        *school = paper->options.school;
        *actor = paper->options.person != 0 ? &paper->actor : NULL;
        if (as_of != NULL && *as_of == 0) {
            *as_of = paper->as_of;
        }
        if (min_index != NULL && *min_index < paper->options.min_index) {
            *min_index = paper->options.min_index;
        }
    }
    paper->calls.next = (struct document_call){.request = request};
    paper->take = take;
    paper->without = NULL;
    return STATUS_OK;
}

/* ---- the end ---- */

/* The footer of a document, on each of its sheets. Its text is the program's own. */
static void write_footer(const struct paper *paper, size_t i, FILE *out)
{
    char hash[2 * SHA256_SIZE + 1];
    char moment[WORDS_SIZE];
    (void)fprintf(out, ".n%zu { page: n%zu; }\n@page n%zu { @bottom-left { content: \"", i, i, i);
    if (paper->index != 0) {
        (void)fprintf(out, "Запись %" PRIu64 " от %s", paper->index,
            words_moment(
                paper->recorded_at_ms, paper_school_offset(paper, paper->recorded_at_ms), moment));
    } else {
        (void)fputs("Рабочая копия", out);
    }
    (void)fprintf(out, "\"; } @bottom-center { content: \"SHA-256 %s\"; } }\n",
        hex_encode(paper->documents[i].sha256, SHA256_SIZE, hash));
}

/* Over each document, and at the top of each sheet. It is no part of the text that is hashed. */
static void write_old(const struct paper *paper, FILE *out)
{
    char moment[WORDS_SIZE];
    char line[WORDS_NAME_SIZE];
    snprintf(line, sizeof line, "Нет связи с журналом. Данные на %s",
        words_moment(paper->calls.old_ms, paper_school_offset(paper, paper->calls.old_ms), moment));
    (void)fprintf(out,
        "article::before { content: \"%s\"; }\n@page { @top-right { content: \"%s\"; } }\n", line,
        line);
}

static int write_style(struct paper *paper)
{
    size_t size;
    FILE *out = open_memstream(&paper->style, &size);
    if (out == NULL) {
        return STATUS_NO_MEMORY;
    }
    (void)fputs(paper_css, out);
    (void)fputs(paper->options.kind == PAPER_FOUNDER ? founder_css : "", out);
    for (size_t i = 0; i < paper->document_count; i++) {
        write_footer(paper, i, out);
    }
    if (paper->calls.old_ms != 0) {
        write_old(paper, out);
    }
    paper->calls.next = (struct document_call){0};
    return fclose(out) == 0 && html_close(&paper->html) ? STATUS_OK : STATUS_NO_MEMORY;
}

static int take_checkpoint(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetProofResponse *proof = (const void *)reply;
    const struct bytes note = bytes_of(proof->checkpoint, strlen(proof->checkpoint));
    struct checkpoint checkpoint;
    struct error ignored;
    (void)err;
    if (proof->index >= paper->read_index && note.size <= CHECKPOINT_MAX &&
        checkpoint_parse(note, &checkpoint, &ignored) == STATUS_OK) {
        paper->checkpoint = proof->checkpoint;
        paper->epoch = checkpoint.epoch;
        paper->size = checkpoint.size;
    }
    return write_style(paper);
}

/* The checkpoint is asked for last, so that it covers all that was read, and the paper's own entry.
 */
static int finish(struct paper *paper)
{
    if (paper->options.named.id != 0 || paper->options.kind == PAPER_FOUNDER) {
        return write_style(paper);
    }
    Zhurnal__V1__GetProofRequest *request = JOB_NEW(paper, get_proof_request);
    if (request != NULL) {
        request->min_index = paper->read_index;
    }
    return job_call(paper, request, take_checkpoint);
}

/* ---- the register ---- */

static int register_paper(struct paper *paper);

static int take_registered(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__AppendResponse *answer = (const void *)reply;
    (void)err;
    if (answer->index == 0) { /* This revision is the next one. */
        paper->is_revision_known = true;
        return register_paper(paper);
    }
    paper->index = answer->index;
    paper->recorded_at_ms = answer->recorded_at_ms;
    return finish(paper);
}

static void fill_sheet(struct paper *paper, Zhurnal__V1__SummarySheetIssued *issued)
{
    issued->class_id = paper->options.id;
    issued->period = paper->period->period;
    issued->revision = paper->revision;
    issued->sha256 = (ProtobufCBinaryData){SHA256_SIZE, paper->documents[0].sha256};
}

static void fill_printout(
    const struct paper *paper, struct document *document, Zhurnal__V1__PrintoutIssued *issued)
{
    static const struct {
        int kind, of;
    } kinds[PAPER_KINDS] = {
        [PAPER_PAGE] = {PRINTOUT(PAGE), OF(PAGE)},
        [PAPER_DIARY] = {PRINTOUT(DIARY), OF(PUPIL)},
        [PAPER_DIARIES] = {PRINTOUT(DIARY), OF(PUPIL)},
        [PAPER_ASKED] = {PRINTOUT(DIARY), OF(PUPIL)},
        [PAPER_LIST] = {PRINTOUT(LIST), OF(CLASS_ID)},
        [PAPER_JOURNAL] = {PRINTOUT(JOURNAL), OF(CLASS_ID)},
        [PAPER_CARD] = {PRINTOUT(CARD), OF(PUPIL)},
        [PAPER_CARDS] = {PRINTOUT(CARD), OF(PUPIL)},
        [PAPER_LEAVER] = {PRINTOUT(LEAVER), OF(PUPIL)},
        [PAPER_COUNCIL] = {PRINTOUT(COUNCIL), OF(YEAR)},
        [PAPER_FOUNDER] = {PRINTOUT(FOUNDER), OF(YEAR)},
    };
    issued->printout_kind = (Zhurnal__V1__PrintoutKind)kinds[paper->options.kind].kind;
    issued->of_case = kinds[paper->options.kind].of;
    issued->page = document->of; /* All members of the oneof are ids, at the same place. */
    issued->from_day = document->from_day;
    issued->to_day = document->to_day;
    issued->sha256 = (ProtobufCBinaryData){SHA256_SIZE, document->sha256};
}

static Zhurnal__V1__Event *make_event(struct paper *paper, struct document *document)
{
    Zhurnal__V1__Event *event = JOB_NEW(paper, event);
    bool is_sheet = paper->options.kind == PAPER_SHEET;
    void *kind = is_sheet ? JOB_NEW(paper, summary_sheet_issued) : JOB_NEW(paper, printout_issued);
    if (event == NULL || kind == NULL) {
        return NULL;
    }
    event->day = paper->today;
    if (is_sheet) {
        event->kind_case = ZHURNAL__V1__EVENT__KIND_SUMMARY_SHEET_ISSUED;
        event->summary_sheet_issued = kind;
        fill_sheet(paper, kind);
    } else {
        event->kind_case = ZHURNAL__V1__EVENT__KIND_PRINTOUT_ISSUED;
        event->printout_issued = kind;
        fill_printout(paper, document, kind);
    }
    return event;
}

/* One entry for the whole paper. A sheet's revision is found first, by questions that record
 * nothing. */
static int register_paper(struct paper *paper)
{
    Zhurnal__V1__AppendRequest *request = JOB_NEW(paper, append_request);
    Zhurnal__V1__Draft *draft = JOB_NEW(paper, draft);
    Zhurnal__V1__Event **events =
        arena_alloc(&paper->lasting, paper->document_count * sizeof *events);
    if (request == NULL || draft == NULL || events == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t i = 0; i < paper->document_count; i++) {
        events[i] = make_event(paper, &paper->documents[i]);
        if (events[i] == NULL) {
            return STATUS_NO_MEMORY;
        }
    }
    draft->entry_id = (ProtobufCBinaryData){UUID_SIZE, paper->options.entry_id};
    draft->school = paper->options.school;
    draft->actor = &paper->actor;
    draft->events = events;
    draft->n_events = paper->document_count;
    request->draft = draft;
    request->session = paper->options.session;
    request->check_only = paper->options.kind == PAPER_SHEET && !paper->is_revision_known;
    return job_call(paper, request, take_registered);
}

/* ---- documents ---- */

static void begin_document(struct paper *paper)
{
    char class_name[WORDS_SIZE];
    (void)fflush(paper->html.text_file);
    paper->text_begin = paper->html.text_size;
    snprintf(class_name, sizeof class_name, "paper n%zu", paper->document_count);
    html_begin(&paper->html, "article", class_name);
    (void)fflush(paper->html.page_file);
    paper->page_begin = paper->html.page_size;
}

static int end_document(struct paper *paper, struct document document)
{
    html_end(&paper->html, "article");
    if (fflush(paper->html.text_file) != 0) {
        return STATUS_NO_MEMORY;
    }
    sha256_of(
        bytes_of(paper->html.text + paper->text_begin, paper->html.text_size - paper->text_begin),
        document.sha256);
    document.page_begin = paper->page_begin;
    if (document.period == 0 && paper->period != NULL) {
        document.period = paper->period->period;
    }
    paper->documents[paper->document_count++] = document;
    return STATUS_OK;
}

static int take_level(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    (void)err;
    paper->awaits_level = ((const Zhurnal__V1__GetAccessResponse *)reply)->level <
        (paper->options.kind == PAPER_FOUNDER ? LEVEL_OF_FAMILIES : LEVEL_OF_SECOND_YEAR);
    return paper->awaits_level ? finish(paper) : register_paper(paper);
}

static int end_paper(struct paper *paper)
{
    if (!paper->options.is_registered || paper->document_count == 0) {
        return finish(paper);
    }
    return paper->options.kind < PAPER_CARD
        ? register_paper(paper)
        : job_call(paper, JOB_NEW(paper, get_access_request), take_level);
}

/* Whether each pupil has a document of his own. */
static bool is_by_pupil(const struct paper *paper)
{
    return paper->options.kind == PAPER_DIARIES || paper->options.kind == PAPER_ASKED ||
        paper->options.kind == PAPER_CARDS;
}

static int next_pupil(struct paper *paper, struct error *err)
{
    if (paper->next_id == paper->id_count) {
        return end_paper(paper);
    }
    begin_document(paper);
    const uint64_t pupil = paper->ids[paper->next_id++];
    return paper->options.kind == PAPER_CARDS ? card_ask(paper, pupil)
                                              : diary_ask(paper, pupil, err);
}

/* As the archive wants it: sewn, numbered, signed and sealed. */
static void certify(struct paper *paper)
{
    struct html *html = &paper->html;
    html_begin(html, "section", "bound");
    html_put(html, "p", NULL,
        "В этом журнале прошито, пронумеровано и скреплено печатью ____________ листов.");
    job_sign(paper, "Директор", NULL);
    html_put(html, "p", "seal", "М. П.");
    html_end(html, "section");
}

void job_add_id(struct paper *paper, uint64_t id)
{
    if (paper->id_count < DOCUMENTS_MAX) {
        paper->ids[paper->id_count++] = id;
    }
}

int job_end_section(struct paper *paper, struct document document, struct error *err)
{
    bool has_more = paper->options.kind == PAPER_JOURNAL && paper->next_id < paper->id_count;
    if (document.year_label != NULL) { /* It may be a part of the signed school. */
        document.year_label =
            arena_copy(&paper->lasting, document.year_label, strlen(document.year_label));
        if (document.year_label == NULL) {
            return STATUS_NO_MEMORY;
        }
    }
    signed_state_leave(paper);
    arena_reset(&paper->replies);
    if (is_by_pupil(paper) && document.of == 0) { /* It was only asked whose they are. */
        return next_pupil(paper, err);
    }
    if (has_more) {
        return page_ask(paper, paper->ids[paper->next_id++], err);
    }
    if (paper->options.kind == PAPER_JOURNAL) {
        certify(paper);
        document.of = paper->options.id;
    }
    int status = end_document(paper, document);
    return status != STATUS_OK ? status
        : is_by_pupil(paper)   ? next_pupil(paper, err)
                               : end_paper(paper);
}

void job_set_title(struct paper *paper, const char *about, const char *more)
{
    if (paper->title[0] == '\0') {
        snprintf(paper->title, sizeof paper->title, "%s, %s", about, more);
        (void)words_cut(paper->title);
    }
}

/* Those ends of a stay that are within the period. */
static void put_stay(struct paper *paper, uint32_t from_day, uint32_t to_day)
{
    char day[WORDS_SIZE];
    if (from_day > paper->period->first_day) {
        html_format(&paper->html, " с %s", words_day(from_day, day));
    }
    /* Exams end after the year. A sheet must not change when its graduates leave in between. A page
     * keeps its form, because a registered one is printed again. */
    const bool has_stayed = paper->options.kind == PAPER_SHEET &&
        to_day >= paper_school_year(paper, paper->period->year)->last_day;
    if (to_day != 0 && to_day < paper->period->last_day && !has_stayed) {
        html_format(&paper->html, " по %s", words_day(to_day, day));
    }
}

/* The patronymic too, where two have surname and name in common. */
void job_put_name(
    struct paper *paper, Zhurnal__V1__PagePupil *const *pupils, size_t count, size_t i)
{
    struct html *html = &paper->html;
    char name[WORDS_NAME_SIZE];
    char other[WORDS_NAME_SIZE];
    unsigned same = 0;
    unsigned stays = 0;
    const struct named named = names_of_row(pupils[i]);
    words_first(named.name, 2, name);
    for (size_t k = 0; k < count; k++) {
        same += strcmp(words_first(names_of_row(pupils[k]).name, 2, other), name) == 0;
    }
    names_put(paper, named, same > 1 ? NAME_WHOLE : NAME_SHORT);
    html_begin(html, "small", NULL);
    for (size_t k = 0; paper->level >= LEVEL_OF_SIGNATURES && k < pupils[i]->n_stays; k++) {
        const Zhurnal__V1__Span *stay = pupils[i]->stays[k];
        if (job_stay_meets(stay, paper->period->first_day, paper->period->last_day)) {
            html_text(html, stays++ > 0 ? "," : "");
            put_stay(paper, stay->from_day, stay->to_day);
        }
    }
    if (stays == 0) {
        put_stay(paper, pupils[i]->from_day, pupils[i]->to_day);
    }
    for (size_t k = 0; paper->level >= LEVEL_OF_SIGNATURES && k < pupils[i]->n_plans; k++) {
        const Zhurnal__V1__Span *plan = pupils[i]->plans[k];
        if (job_stay_meets(plan, paper->period->first_day, paper->period->last_day)) {
            html_text(html, " (на дому");
            put_stay(paper, plan->from_day, plan->to_day);
            html_text(html, ")");
        }
    }
    html_end(html, "small");
}

bool job_stay_meets(const Zhurnal__V1__Span *stay, uint32_t from_day, uint32_t to_day)
{
    return stay->from_day <= to_day && (stay->to_day == 0 || stay->to_day >= from_day);
}

static void put_sign(struct paper *paper, const char *post, struct named named, enum name_form form)
{
    struct html *html = &paper->html;
    html_begin(html, "p", "sign");
    html_put(html, "span", "post", post);
    html_put(html, "span", "line", "");
    html_begin(html, "span", NULL);
    names_put(paper, named, form);
    html_end(html, "span");
    html_end(html, "p");
}

void job_sign(struct paper *paper, const char *post, const char *name)
{
    put_sign(paper, post, (struct named){.name = name != NULL ? name : ""}, NAME_WHOLE);
}

void job_sign_person(struct paper *paper, const char *post, uint64_t person, const char *name)
{
    put_sign(paper, post, NAMED(PERSON, person, name), NAME_INITIALS);
}

/* ---- from the beginning ---- */

static int begin(struct paper *paper, struct error *err)
{
    if (!is_by_pupil(paper)) {
        begin_document(paper);
    } else if (paper->id_count > 0) {
        return next_pupil(paper, err);
    }
    switch (paper->options.kind) {
    case PAPER_PAGE:
        return page_ask(paper, paper->options.id, err);
    case PAPER_DIARY:
        return diary_ask(paper, paper->options.id, err);
    case PAPER_ASKED:
        return diary_ask_whose(paper);
    case PAPER_SHEET:
        return sheet_ask(paper, err);
    case PAPER_CARD:
    case PAPER_LEAVER:
        return card_ask(paper, paper->options.id);
    case PAPER_CARDS:
        return card_ask_whose(paper, err);
    case PAPER_COUNCIL:
        return council_ask(paper);
    case PAPER_FOUNDER:
        return founder_ask(paper);
    case PAPER_DIARIES:
    case PAPER_LIST:
    case PAPER_JOURNAL:
    case PAPER_KINDS:
    default:
        return list_ask(paper, err);
    }
}

int job_begin(struct paper *paper)
{
    return paper_school_ask(paper, begin);
}

/* ---- the same paper once more ----
 *
 * A page is loaded again where the answer was lost, or the paper has jammed. By then the journal
 * may have changed, and nobody waits for these diaries any more. So the paper is made as it was at
 * its entry. The last call then records the same bytes, and gets the first answer. */

static int take_former(struct paper *paper, const ProtobufCMessage *reply, struct error *err);

/* Whether the entry is there already, and what it has registered. */
static int ask_former(struct paper *paper)
{
    Zhurnal__V1__GetHistoryRequest *request = JOB_NEW(paper, get_history_request);
    Zhurnal__V1__EventRef *ref = JOB_NEW(paper, event_ref);
    if (request == NULL || ref == NULL) {
        return STATUS_NO_MEMORY;
    }
    ref->entry_id = (ProtobufCBinaryData){UUID_SIZE, paper->options.entry_id};
    ref->event = (uint32_t)paper->id_count + 1;
    request->ref = ref;
    return job_call(paper, request, take_former);
}

static int take_former(struct paper *paper, const ProtobufCMessage *reply, struct error *err)
{
    const Zhurnal__V1__GetHistoryResponse *history = (const void *)reply;
    const Zhurnal__V1__Version *former = history->versions[0];
    const Zhurnal__V1__Event *event = former->fact->event;
    (void)err;
    paper->is_again = true;
    if (event->kind_case == ZHURNAL__V1__EVENT__KIND_SUMMARY_SHEET_ISSUED) {
        paper->revision = event->summary_sheet_issued->revision;
        paper->is_revision_known = true;
    } else if (paper->options.kind == PAPER_PAGE || paper->options.kind == PAPER_DIARY ||
        is_by_pupil(paper)) { /* Of the others the journal does not show the past. */
        paper->as_of = former->index;
        paper->options.now_ms = former->recorded_at_ms;
    }
    if (event->kind_case == ZHURNAL__V1__EVENT__KIND_PRINTOUT_ISSUED && is_by_pupil(paper)) {
        job_add_id(paper, event->printout_issued->pupil);
        return ask_former(paper);
    }
    return job_begin(paper);
}

static int take_reply(void *arg, struct bytes reply, struct error *err)
{
    struct paper *paper = arg;
    const ProtobufCMessageDescriptor *type = api_method_of(paper->calls.next.request).response;
    /* The school of a signing lasts only as long as its section. */
    bool is_school =
        type == &zhurnal__v1__get_school_response__descriptor && paper->signed_state.index == 0;
    const bool lasts = is_school ||
        (type == &zhurnal__v1__get_control_response__descriptor &&
            paper->options.kind == PAPER_JOURNAL && paper->level >= LEVEL_OF_FAMILIES);
    ProtobufCMessage *message =
        guard_decode(type, reply, lasts ? &paper->lasting : &paper->replies, err);
    if (message == NULL) {
        return err->status;
    }
    const uint64_t *index = values_place(message, "index");
    if (index != NULL && *index > paper->read_index) {
        paper->read_index = *index;
    }
    if (is_school && paper->as_of == 0) { /* So the QR code can name one index for all. */
        paper->as_of = paper->options.min_index = paper->read_index;
    }
    const uint64_t *as_of = values_place(paper->calls.next.request, "as_of_index");
    if (paper->options.named.index != 0 && index != NULL && as_of != NULL && *index != *as_of) {
        return redraw_refuse_old_node(err);
    }
    err->status = STATUS_OK;
    int status = paper->take(paper, message, err);
    return status == STATUS_OK || err->status == status ? status
                                                        : error_set(err, status, "out of memory");
}

static bool take_refusal(void *arg, enum grpc_code code)
{
    struct paper *paper = arg;
    if (paper->without != NULL && code == GRPC_PERMISSION_DENIED) {
        struct error err;
        return paper->without(paper, &err) == STATUS_OK;
    }
    if (paper->take == take_checkpoint) { /* The cluster may have no key to sign with. */
        return write_style(paper) == STATUS_OK;
    }
    if (paper->take == take_former) { /* The journal tells only some roles that there is none. */
        return (code == GRPC_NOT_FOUND || code == GRPC_PERMISSION_DENIED) &&
            job_begin(paper) == STATUS_OK;
    }
    if (paper->take != take_registered || code != GRPC_ALREADY_EXISTS) {
        return false;
    }
    if (paper->is_again) { /* It is another paper now, and is not registered. */
        return finish(paper) == STATUS_OK;
    }
    return paper->options.kind == PAPER_SHEET && !paper->is_revision_known &&
        ++paper->revision < REVISIONS_MAX && register_paper(paper) == STATUS_OK;
}

struct paper *paper_create(const struct paper_options *options)
{
    struct paper *paper = calloc(1, sizeof *paper);
    if (paper == NULL) {
        return NULL;
    }
    paper->options = *options;
    paper->calls =
        (struct document_calls){.take = take_reply, .take_refusal = take_refusal, .arg = paper};
    paper->revision = 1;
    paper->as_of = options->as_of;
    zhurnal__v1__actor__init(&paper->actor);
    paper->actor.person = options->person;
    paper->actor.role = options->role;
    arena_init(&paper->lasting, LASTING_MAX);
    arena_init(&paper->replies, REPLIES_MAX);
    html_open(&paper->html);
    const int status = options->named.index != 0 ? redraw_begin(paper)
        : options->is_registered                 ? ask_former(paper)
                                                 : job_begin(paper);
    if (status != STATUS_OK) {
        paper_free(paper);
        return NULL;
    }
    return paper;
}

void paper_free(struct paper *paper)
{
    if (paper != NULL) {
        html_free(&paper->html);
        free(paper->style);
        arena_reset(&paper->lasting);
        arena_reset(&paper->replies);
        free(paper);
    }
}

struct document_calls *paper_calls(struct paper *paper)
{
    return &paper->calls;
}

/* ---- a finished paper ---- */

/* Each document begins with the QR code. It is put in here, so it is no part of the text that is
 * hashed. False: out of memory. */
static bool write_documents(const struct paper *paper, FILE *out)
{
    size_t written = 0;
    bool ok = true;
    for (size_t i = 0; paper->checkpoint != NULL && i < paper->document_count; i++) {
        size_t begin = paper->documents[i].page_begin;
        (void)fwrite(paper->html.page + written, 1, begin - written, out);
        written = begin;
        ok = ok && redraw_write_code(paper, i, out);
    }
    (void)fputs(paper->html.page + written, out);
    return ok;
}

char *paper_html(const struct paper *paper, const char *before)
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
    html_escape(out, paper->title);
    (void)fprintf(out, "</title>\n<style>%s</style>\n</head>\n<body>\n%s<main>\n", paper->style,
        before != NULL ? before : "");
    bool good = write_documents(paper, out);
    (void)fputs("</main>\n</body>\n</html>\n", out);
    good = good && ferror(out) == 0;
    if (fclose(out) != 0 || !good) {
        free(text);
        return NULL;
    }
    return text;
}

const char *paper_markup(const struct paper *paper)
{
    return paper->html.page;
}

const char *paper_style(const struct paper *paper)
{
    return paper->style;
}

const char *paper_title(const struct paper *paper)
{
    return paper->title;
}

struct bytes paper_text(const struct paper *paper)
{
    return bytes_of(paper->html.text, paper->html.text_size);
}

uint64_t paper_index(const struct paper *paper)
{
    return paper->index;
}

bool paper_awaits_level(const struct paper *paper)
{
    return paper->awaits_level;
}
