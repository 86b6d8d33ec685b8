/* Makes the first calls, which get the actor's rights, the checkpoint and the year. Then the steps
 * follow: tables, journals, entries. */
#include "documents/archive/archive_job.h"
#include "documents/export/zip_file.h"
#include "proto/codec/guard.h"
#include "proto/codec/wire.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"
#include "proto/words/school_history.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#define HEAD ZHURNAL__V1__ROLE__ROLE_HEAD

enum { LASTING_MAX = 256 << 20, REPLY_MAX = 4 << 20, YEAR = 10000, CENTURY = 100, LIST_SIZE = 300 };
enum { ATTEMPTS_MAX = 4 };
enum { ANSWER_INDEX = 1, ROSTER_TODAY = 6, ROSTER_KNOWN_LEVEL = 165 }; /* Protobuf fields. */

static int ask(struct year_archive *a, const ProtobufCMessage *request, archive_take take)
{
    a->calls.next = (struct document_call){.request = request};
    a->take = take;
    return STATUS_OK;
}

const Zhurnal__V1__Event *archive_next_event(const struct year_archive *a, int kind, size_t *at)
{
    while (*at < a->school->n_facts) {
        const Zhurnal__V1__Event *event = a->school->facts[(*at)++]->event;
        if (event != NULL && (int)event->kind_case == kind) {
            return event;
        }
    }
    return NULL;
}

/* ---- the year ---- */

enum naming { NAMES_NOT, NAMES_ITS_DAYS, NAMES_ITS_LABEL, NAMES_ITS_ID };

/* People write 2026/27, 2026-27, 2026/2027 or just 2026. */
static enum naming naming_of(const Zhurnal__V1__SchoolYearOpened *year, const char *text)
{
    const uint32_t first = year->first_day / YEAR;
    const uint32_t last = year->last_day / YEAR;
    char forms[3][WORDS_SIZE];
    (void)snprintf(forms[0], WORDS_SIZE, "%" PRIu64, year->year);
    if (strcmp(text, forms[0]) == 0 || strcmp(text, year->label) == 0) {
        return strcmp(text, forms[0]) == 0 ? NAMES_ITS_ID : NAMES_ITS_LABEL;
    }
    const size_t size = (size_t)snprintf(forms[0], WORDS_SIZE, "%" PRIu32, first);
    (void)snprintf(forms[1], WORDS_SIZE, "%" PRIu32, last);
    (void)snprintf(forms[2], WORDS_SIZE, "%02" PRIu32, last % CENTURY);
    if (strncmp(text, forms[0], size) != 0) {
        return NAMES_NOT;
    }
    const char *rest = text + size + strspn(text + size, "/-– ");
    return text[size] == '\0' ||
            (rest > text + size && (strcmp(rest, forms[1]) == 0 || strcmp(rest, forms[2]) == 0))
        ? NAMES_ITS_DAYS
        : NAMES_NOT;
}

static int choose_year(struct year_archive *a, struct error *err)
{
    char all[LIST_SIZE] = "";
    const Zhurnal__V1__Event *event;
    enum naming best = NAMES_NOT;
    unsigned equal = 0;
    for (size_t at = 0; (event = archive_next_event(a, KIND(SCHOOL_YEAR_OPENED), &at)) != NULL;) {
        const Zhurnal__V1__SchoolYearOpened *year = event->school_year_opened;
        const enum naming naming = naming_of(year, a->options.year);
        const size_t used = strlen(all);
        (void)snprintf(all + used, sizeof all - used, "%s%s (id %" PRIu64 ")", used > 0 ? ", " : "",
            year->label, year->year);
        equal = naming > best ? 1 : equal + (naming == best);
        a->year = naming > best ? year : a->year;
        best = naming > best ? naming : best;
    }
    if (*all == '\0') {
        return error_set(
            err, STATUS_NOT_FOUND, "school %" PRIu64 " has no school year", a->options.school);
    }
    return best != NAMES_NOT && equal == 1
        ? STATUS_OK
        : error_set(err, STATUS_NOT_FOUND, "'%.40s' names %s year of the school. It has %s",
              a->options.year, best == NAMES_NOT ? "no" : "more than one", all);
}

/* ---- the first calls ---- */

static int take_school(struct year_archive *a, struct bytes message, struct error *err)
{
    a->school = (const void *)guard_decode(
        &zhurnal__v1__get_school_response__descriptor, message, &a->lasting, err);
    if (a->school == NULL) {
        return err->status;
    }
    if (a->options.redraw == NULL && a->school->index_level < LEVEL_OF_FAMILIES) {
        a->drawn.format = a->school->index_level < LEVEL_OF_SIGNATURES
            ? ARCHIVE_FORMAT_FIRST
            : ARCHIVE_FORMAT_OF_SIGNATURES;
    }
    if (a->year != NULL) {
        return archive_tables_begin(a, err);
    }
    int status = choose_year(a, err);
    if (status == STATUS_OK && a->year != NULL) {
        a->get_school.year = a->year->year;
        (void)snprintf(a->name, sizeof a->name, "archive-%" PRIu64 "-%" PRIu32 "-%02" PRIu32,
            a->options.school, a->year->first_day / YEAR, a->year->last_day / YEAR % CENTURY);
    }
    return status;
}

/* If the cluster has no key for checkpoints, the archive fails here, before the long work. */
static int take_proof(struct year_archive *a, struct bytes message, struct error *err)
{
    int status = archive_proof_open(a, message, err);
    a->drawn.index = status == STATUS_OK ? a->proof->index : 0;
    return status == STATUS_OK ? ask(a, &a->get_school.base, take_school) : status;
}

static int take_access(struct year_archive *a, struct bytes message, struct error *err)
{
    const Zhurnal__V1__GetAccessResponse *access = (const void *)guard_decode(
        &zhurnal__v1__get_access_response__descriptor, message, &a->reply, err);
    for (size_t i = 0; access != NULL && i < access->n_grants; i++) {
        if (access->grants[i]->role == HEAD) {
            return ask(a, &a->get_proof.base, take_proof);
        }
    }
    return access == NULL
        ? err->status
        : error_set(err, STATUS_DENIED, "only the head of the school may make its archive");
}

static void note_percent(struct year_archive_progress *progress)
{
    static const unsigned begins[] = {0, 35, 80, 100};
    const unsigned from = begins[progress->step];
    const uint64_t share = begins[progress->step + 1] - from;
    const unsigned percent = from +
        (progress->done < progress->total ? (unsigned)(share * progress->done / progress->total)
                                          : 0);
    progress->percent = percent > progress->percent ? percent : progress->percent;
}

/* ---- one index for all reads ---- */

static uint64_t *index_field(const ProtobufCMessage *request, const char *name)
{
    const ProtobufCFieldDescriptor *field = request != NULL
        ? protobuf_c_message_descriptor_get_field_by_name(request->descriptor, name)
        : NULL;
    return field != NULL ? (void *)((char *)(uintptr_t)request + field->offset) : NULL;
}

/* Makes the next call read at the archive's index. The archive owns all requests, also those of its
 * export and printouts, so it may change them. */
static void pin_next_call(struct year_archive *a)
{
    uint64_t *as_of = index_field(a->calls.next.request, "as_of_index");
    uint64_t *min_index = index_field(a->calls.next.request, "min_index");
    if (as_of != NULL && min_index != NULL) {
        *as_of = *min_index = a->drawn.index;
    }
}

/* Notes the answer's date and level. A node that ignores as_of_index is old, and gets level 0. */
static void note_answer(struct year_archive *a, struct bytes answer)
{
    const ProtobufCMessage *request = a->calls.next.request;
    if (index_field(request, "as_of_index") == NULL) {
        return;
    }
    if (wire_scalar(answer, ANSWER_INDEX, 0) != a->drawn.index) {
        a->drawn.nodes_level = 0;
    }
    if (request->descriptor == &zhurnal__v1__get_roster_request__descriptor) {
        const uint64_t level = wire_scalar(answer, ROSTER_KNOWN_LEVEL, 0);
        const uint32_t today = (uint32_t)wire_scalar(answer, ROSTER_TODAY, 0);
        a->drawn.nodes_level = level < a->drawn.nodes_level ? level : a->drawn.nodes_level;
        a->is_outdated |= a->drawn.day != 0 && a->drawn.day != today;
        a->drawn.day = today;
    }
    archive_shown_note(a, answer);
}

static int take_message(void *arg, struct bytes message, struct error *err)
{
    struct year_archive *a = arg;
    assert(a->calls.next.request != NULL);
    if (a->options.redraw == NULL && !a->calls.next.is_stream) {
        note_answer(a, message);
    }
    int status = a->take(a, message, err);
    if (status != STATUS_OK) {
        return status;
    }
    pin_next_call(a);
    note_percent(&a->progress);
    return archive_status(a, err);
}

/* ---- an attempt ---- */

static void begin_attempt(struct year_archive *a)
{
    const struct year_archive_options *options = &a->options;
    arena_init(&a->lasting, LASTING_MAX);
    arena_init(&a->reply, guard_arena_limit(REPLY_MAX));
    a->members_end = &a->members;
    a->calls = (struct document_calls){.take = take_message, .arg = a};
    a->drawn = (struct archive_drawn){
        .format = ARCHIVE_FORMAT, .made_ms = options->now_ms, .nodes_level = UINT64_MAX};
    zhurnal__v1__actor__init(&a->actor);
    zhurnal__v1__get_access_request__init(&a->get_access);
    zhurnal__v1__get_school_request__init(&a->get_school);
    zhurnal__v1__get_proof_request__init(&a->get_proof);
    a->get_access.school = a->get_school.school = a->get_proof.school = options->school;
    a->get_school.with_time = options->redraw == NULL;
    if (options->redraw != NULL) {
        a->drawn = *options->redraw;
        a->note = options->checkpoint;
        (void)ask(a, &a->get_school.base, take_school);
        pin_next_call(a);
    } else if (options->person == 0) {
        (void)ask(a, &a->get_proof.base, take_proof);
    } else {
        a->actor.person = options->person;
        a->actor.role = HEAD;
        a->get_access.actor = a->get_school.actor = a->get_proof.actor = &a->actor;
        (void)ask(a, &a->get_access.base, take_access);
    }
}

static void end_attempt(struct year_archive *a)
{
    struct buffer *buffers[] = {
        &a->leaves, &a->payload, &a->verdict, &a->record, &a->shown, &a->blocks};
    school_export_free(a->export);
    printout_free(a->printout);
    archive_free_members(a);
    for (size_t i = 0; i < sizeof buffers / sizeof(struct buffer *); i++) {
        buffer_deinit(buffers[i]);
    }
    arena_reset(&a->lasting);
    arena_reset(&a->reply);
}

int archive_begin_again(struct year_archive *a, struct error *err)
{
    if (++a->attempts == ATTEMPTS_MAX) {
        return error_set(err, STATUS_UNAVAILABLE,
            "texts are being blocked or erased in this school: make the archive when that is done");
    }
    const unsigned percent = a->progress.percent;
    end_attempt(a);
    memset(&a->drawn, 0, sizeof *a - offsetof(struct year_archive, drawn));
    a->progress.percent = percent;
    begin_attempt(a);
    return STATUS_OK;
}

struct year_archive *year_archive_create(const struct year_archive_options *options)
{
    struct year_archive *a = calloc(1, sizeof *a);
    if (a == NULL) {
        return NULL;
    }
    arena_init(&a->given, LASTING_MAX);
    a->options = *options;
    a->options.year = arena_copy(&a->given, options->year, strlen(options->year));
    if (options->keys.size > 0) {
        a->options.keys.data =
            (uint8_t *)arena_copy(&a->given, options->keys.data, options->keys.size);
    }
    begin_attempt(a);
    if (a->given.status != STATUS_OK) {
        year_archive_free(a);
        return NULL;
    }
    return a;
}

void year_archive_free(struct year_archive *a)
{
    if (a != NULL) {
        end_attempt(a);
        arena_reset(&a->given);
        free(a);
    }
}

struct document_calls *year_archive_calls(struct year_archive *a)
{
    return &a->calls;
}

struct year_archive_progress year_archive_progress(const struct year_archive *a)
{
    return a->progress;
}

/* ---- the end ---- */

int year_archive_finish(struct year_archive *a, struct error *err)
{
    assert(a->calls.next.request == NULL);
    const bool is_new = a->options.redraw == NULL;
    int status = is_new ? archive_proof_write(a, err) : STATUS_OK;
    if (status == STATUS_OK) {
        archive_texts_write(a);
        archive_seal(a);
        status = archive_status(a, err);
    }
    return status == STATUS_OK && is_new
        ? archive_check(year_archive_files(a), &(struct archive_trust){0}, &a->findings, err)
        : status;
}

struct archive_files year_archive_files(const struct year_archive *a)
{
    return (struct archive_files){a->files, a->file_count};
}

const struct archive_findings *year_archive_findings(const struct year_archive *a)
{
    return &a->findings;
}

const char *year_archive_school_name(const struct year_archive *a)
{
    return school_history_name(
        school_history_of(a->school), school_history_document_day(a->year->last_day, a->drawn.day));
}

const char *year_archive_dispute(const struct year_archive *a)
{
    return a->drawn.dispute[0] != '\0' ? a->drawn.dispute : NULL;
}

void year_archive_fill_event(
    struct year_archive *a, Zhurnal__V1__Event *event, Zhurnal__V1__PrintoutIssued *issued)
{
    zhurnal__v1__printout_issued__init(issued);
    issued->printout_kind = ZHURNAL__V1__PRINTOUT_KIND__PRINTOUT_KIND_ARCHIVE;
    issued->of_case = ZHURNAL__V1__PRINTOUT_ISSUED__OF_YEAR;
    issued->year = a->year->year;
    issued->from_day = a->year->first_day;
    issued->to_day = a->year->last_day;
    issued->sha256 = (ProtobufCBinaryData){SHA256_SIZE, a->findings.sums_sha256};
    event->day = a->counts.today;
    event->kind_case = ZHURNAL__V1__EVENT__KIND_PRINTOUT_ISSUED;
    event->printout_issued = issued;
}

const char *year_archive_name(const struct year_archive *a)
{
    return a->name;
}

int year_archive_zip(const struct year_archive *a, FILE **zip, struct error *err)
{
    enum { PATH_SIZE = 2 * ARCHIVE_NAME_SIZE };
    struct zip_member *members = calloc(a->file_count, sizeof *members);
    char *paths = calloc(a->file_count, PATH_SIZE);
    const bool has_memory = members != NULL && paths != NULL;
    for (size_t i = 0; has_memory && i < a->file_count; i++) {
        (void)snprintf(paths + i * PATH_SIZE, PATH_SIZE, "%s/%s", a->name, a->files[i].name);
        members[i] = (struct zip_member){.name = paths + i * PATH_SIZE, .bytes = a->files[i].bytes};
    }
    int status =
        has_memory ? zip_file_pack(members, a->file_count, zip, err) : error_no_memory(err);
    free(members);
    free(paths);
    return status;
}
