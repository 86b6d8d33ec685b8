/* Writes the folder journal/: the printouts of each class's journal and summary sheet, and of each
 * page that is in no class's journal. */
#include "documents/archive/archive_job.h"
#include "proto/codec/encode.h"
#include "proto/short_names.h"
#include "proto/words/collate.h"

#include <inttypes.h>
#include <stdlib.h>

#define WHOLE_YEAR ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR

/* ---- which printouts ---- */

static void add_printout(struct year_archive *a, struct archive_printout printout)
{
    struct archive_printout *printouts = arena_grow(
        &a->lasting, a->printouts, a->printout_count, sizeof printout, &a->printout_room);
    if (printouts != NULL) {
        a->printouts = printouts;
        a->printouts[a->printout_count++] = printout;
    }
}

/* Plans one printout for the whole year or, if there is no such period, one for each term. */
static void plan(struct year_archive *a, struct archive_printout printout)
{
    const uint32_t grade = printout.formed != NULL ? printout.formed->grade : 0;
    const size_t before = a->printout_count;
    const Zhurnal__V1__Event *event;
    for (size_t at = 0; (event = archive_next_event(a, KIND(PERIOD_DEFINED), &at)) != NULL;) {
        const Zhurnal__V1__PeriodDefined *period = event->period_defined;
        if (period->period_kind > WHOLE_YEAR || !printout_school_has_period(period, grade)) {
            continue;
        }
        printout.period = period->period;
        if (period->period_kind == WHOLE_YEAR) {
            a->printout_count = before;
            add_printout(a, printout);
            return;
        }
        add_printout(a, printout);
    }
}

static int by_class(const void *left, const void *right)
{
    const Zhurnal__V1__ClassFormed *a = *(const Zhurnal__V1__ClassFormed *const *)left;
    const Zhurnal__V1__ClassFormed *b = *(const Zhurnal__V1__ClassFormed *const *)right;
    const int order = (a->grade > b->grade) - (a->grade < b->grade);
    return order != 0 ? order : collate(a->letter, b->letter);
}

static void plan_classes(struct year_archive *a)
{
    const Zhurnal__V1__ClassFormed **classes =
        arena_alloc(&a->lasting, (a->school->n_facts + 1) * sizeof(void *));
    const Zhurnal__V1__Event *event;
    size_t count = 0;
    if (classes == NULL) {
        return;
    }
    for (size_t at = 0; (event = archive_next_event(a, KIND(CLASS_FORMED), &at)) != NULL;) {
        classes[count++] = event->class_formed;
    }
    qsort((void *)classes, count, sizeof(void *), by_class);
    for (size_t i = 0; i < count; i++) {
        plan(a,
            (struct archive_printout){
                PRINTOUT_JOURNAL, classes[i]->class_id, .formed = classes[i]});
    }
    for (size_t i = 0; i < count; i++) {
        plan(a,
            (struct archive_printout){PRINTOUT_SHEET, classes[i]->class_id, .formed = classes[i]});
    }
}

static void plan_pages(struct year_archive *a)
{
    a->has_planned_pages = true;
    for (size_t i = 0; i < a->page_count; i++) {
        if (!a->pages[i].is_printed) {
            plan(a, (struct archive_printout){.kind = PRINTOUT_PAGE, .id = a->pages[i].page});
        }
    }
}

/* ---- their files ---- */

/* File names are ASCII, because file systems and zip tools encode other letters differently. */
static const char *latin_letter(const char *letter)
{
    static const char *const letters[][2] = {{"а", "a"}, {"б", "b"}, {"в", "v"}, {"г", "g"},
        {"д", "d"}, {"е", "e"}, {"ж", "zh"}, {"з", "z"}, {"и", "i"}, {"к", "k"}, {"л", "l"},
        {"м", "m"}};
    for (size_t i = 0; i < sizeof letters / sizeof *letters; i++) {
        if (collate_begins(letter, letters[i][0])) {
            return letters[i][1];
        }
    }
    return "";
}

static const char *period_name(const struct year_archive *a, uint64_t id, char out[WORDS_SIZE])
{
    const Zhurnal__V1__Event *event;
    for (size_t at = 0; (event = archive_next_event(a, KIND(PERIOD_DEFINED), &at)) != NULL;) {
        if (event->period_defined->period == id &&
            event->period_defined->period_kind != WHOLE_YEAR) {
            return words_period(event->period_defined, out);
        }
    }
    return "";
}

static int write_printout(struct year_archive *a, struct error *err)
{
    const struct archive_printout *planned = &a->printouts[a->printout_at++];
    const Zhurnal__V1__ClassFormed *formed = planned->formed;
    char name[ARCHIVE_NAME_SIZE];
    char title[WORDS_NAME_SIZE];
    char text[WORDS_SIZE];
    const char *period = period_name(a, planned->period, text);
    if (formed != NULL) {
        (void)snprintf(name, sizeof name, "journal/%03zu-%s-%" PRIu32 "%s.html", a->printout_at,
            printout_kind_name(planned->kind), formed->grade, latin_letter(formed->letter));
        (void)snprintf(title, sizeof title, "%" PRIu32 "%s%s%s", formed->grade, formed->letter,
            *period != '\0' ? ", " : "", period);
    } else {
        (void)snprintf(name, sizeof name, "journal/%03zu-page.html", a->printout_at);
        (void)snprintf(title, sizeof title, "%s%s%s", printout_title(a->printout),
            *period != '\0' ? ", " : "", period);
    }
    char *html = printout_html(a->printout, NULL);
    if (html == NULL) {
        return error_no_memory(err);
    }
    struct archive_member *member = archive_add(a, name, bytes_of_text(html));
    free(html);
    if (member != NULL) {
        member->heading = planned->kind == PRINTOUT_JOURNAL ? ARCHIVE_JOURNALS
            : planned->kind == PRINTOUT_SHEET               ? ARCHIVE_SHEETS
                                                            : ARCHIVE_PAGES;
        member->title = arena_copy(&a->lasting, title, strlen(words_cut(title)));
    }
    printout_free(a->printout);
    a->printout = NULL;
    return STATUS_OK;
}

/* ---- calls ---- */

static void note_printed(struct year_archive *a, const ProtobufCMessage *request)
{
    const bool is_page = request->descriptor == &zhurnal__v1__get_page_request__descriptor;
    for (size_t i = 0; is_page && i < a->page_count; i++) {
        a->pages[i].is_printed |=
            a->pages[i].page == ((const Zhurnal__V1__GetPageRequest *)request)->page;
    }
}

/* The printouts show the journal at the same moment as the tables. */
static int begin_printout(struct year_archive *a, struct error *err)
{
    const struct archive_printout *planned = &a->printouts[a->printout_at];
    a->printout = printout_create(&(struct printout_options){.kind = planned->kind,
        .id = planned->id,
        .period = planned->period,
        .day = a->year->last_day,
        .now_ms = a->options.now_ms,
        .school = a->options.school,
        .person = a->options.person,
        .role = a->actor.role,
        .level = archive_drawn_level(&a->drawn),
        .as_of = a->drawn.index});
    return a->printout != NULL ? STATUS_OK : error_no_memory(err);
}

/* Whether the printout asks for a checkpoint for its QR code, and can get the archive's own. It
 * cannot if a node of an older release has answered, which may have shown newer data. */
static bool asks_for_checkpoint(struct year_archive *a)
{
    return printout_calls(a->printout)->next.request->descriptor ==
        &zhurnal__v1__get_proof_request__descriptor &&
        (a->drawn.nodes_level != 0 || a->options.redraw != NULL);
}

static int give_checkpoint(struct year_archive *a, struct error *err)
{
    const struct document_calls *calls = printout_calls(a->printout);
    Zhurnal__V1__GetProofResponse proof = ZHURNAL__V1__GET_PROOF_RESPONSE__INIT;
    struct bytes encoded;
    proof.index = UINT64_MAX; /* Pass the printout's index check: all shown data is covered. */
    proof.checkpoint = (char *)(uintptr_t)a->note;
    return encode_message(&proof.base, &a->lasting, &encoded)
        ? calls->take(calls->arg, encoded, err)
        : error_no_memory(err);
}

static int ask_next(struct year_archive *a, struct error *err)
{
    int status = STATUS_OK;
    while (status == STATUS_OK &&
        (a->printout == NULL || printout_calls(a->printout)->next.request == NULL ||
            asks_for_checkpoint(a))) {
        if (a->printout != NULL) {
            status = printout_calls(a->printout)->next.request == NULL ? write_printout(a, err)
                                                                       : give_checkpoint(a, err);
        } else if (a->printout_at < a->printout_count) {
            status = begin_printout(a, err);
        } else if (!a->has_planned_pages) {
            plan_pages(a);
        } else {
            return archive_proof_begin(a);
        }
    }
    if (status == STATUS_OK) {
        a->calls.next = printout_calls(a->printout)->next;
        note_printed(a, a->calls.next.request);
        a->progress.done = a->printout_at;
        a->progress.total = a->printout_count;
    }
    return status;
}

static int take(struct year_archive *a, struct bytes message, struct error *err)
{
    const struct document_calls *calls = printout_calls(a->printout);
    int status = calls->take(calls->arg, message, err);
    return status == STATUS_OK ? ask_next(a, err) : status;
}

int archive_printouts_begin(struct year_archive *a, struct error *err)
{
    a->progress.step = YEAR_ARCHIVE_JOURNALS;
    a->take = take;
    plan_classes(a);
    return ask_next(a, err);
}
