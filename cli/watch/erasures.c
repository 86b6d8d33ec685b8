/* zhurnalctl erasures: lists processing blocks, erasure records, and the members that have not
 * finished erasing. It also prints an erasure record. */
#include "base/hex.h"
#include "base/node_name.h"
#include "base/time_text.h"
#include "cli/client/session.h"
#include "cli/common/command.h"
#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "cli/common/text.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"
#include "rpc/cluster/health/erasure.h"
#include "rpc/cluster/health/machine_name.h"
#include <zhurnal/v1/erasure_lists.pb-c.h>

#include <jansson.h>

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- printing: each function returns an exit code ---- */

struct erasures {
    const Zhurnal__V1__Erasure **at; /* The oldest block is first. */
    size_t count;
    struct health_node *nodes; /* The members' answers to Status. */
    unsigned node_count;
};

enum { LINE_SIZE = 2048, CELL_SIZE = 128, PRINTOUT_WIDTH = 80, INDENT = 4 };

static const int64_t DUE_MS = (int64_t)ERASURE_DUE_DAYS * 24 * 60 * 60 * 1000;

/* Prints a line without control characters, which paths and a school's texts may contain. */
__attribute__((format(printf, 1, 2))) static void print_line(const char *format, ...)
{
    char line[LINE_SIZE];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(line, sizeof line, format, arguments);
    va_end(arguments);
    text_write(line, strlen(line), stdout);
    (void)putchar('\n');
}

static bool is_erasure_record(const Zhurnal__V1__Erasure *erasure)
{
    return erasure->erased != NULL && erasure->erased->index > 0;
}

static void check(const struct erasures *erasures, const Zhurnal__V1__Erasure *erasure_record,
    struct cluster_erasure *progress)
{
    erasure_assess(progress, erasures->nodes, erasures->node_count, erasure_record->erased->index);
}

/* ---- why a member is missing ---- */

/* `take` gets each reason as a sentence. path is NULL unless the reason is about a file. */
struct reasons {
    void (*take)(void *arg, const char *kind, const char *path, const char *text);
    void *arg;
    int64_t due_ms; /* When the erasure must be complete. */
};

static const char *own_advice(
    const Zhurnal__V1__KeptCopy *copy, int64_t due_ms, char text[LINE_SIZE])
{
    char time[TIME_TEXT_SIZE];
    if (copy->goes_ms == 0) {
        return "an unfinished backup of the node. The node finishes or deletes it by itself";
    }
    (void)snprintf(text, LINE_SIZE, "an older backup. The node deletes it about %.10s%s",
        time_text(copy->goes_ms, TIME_AS_SECOND_UTC, time),
        copy->goes_ms > due_ms ? ", which is too late: delete it when there is a newer one, or "
                                 "lower keep under [backup]"
                               : "");
    return text;
}

static void explain_copy(const Zhurnal__V1__KeptCopy *copy, const struct reasons *reasons)
{
    char text[LINE_SIZE];
    const char *kind = "unknown-file";
    const char *advice =
        "the node cannot tell what this holds. Move it elsewhere if it is not a "
        "copy of the journal. Delete a copy only if the journal has all its entries";
    switch ((int)copy->kind) {
    case ZHURNAL__V1__COPY_KIND__COPY_KIND_OWN_BACKUP:
        kind = "own-backup";
        advice = own_advice(copy, reasons->due_ms, text);
        break;
    case ZHURNAL__V1__COPY_KIND__COPY_KIND_OTHER_BACKUP:
        kind = "other-backup";
        advice = "an older backup that the node does not delete. Delete it";
        break;
    case ZHURNAL__V1__COPY_KIND__COPY_KIND_OTHER_EPOCH:
        kind = "other-epoch";
        advice = "a backup from before a recovery or restore, or of another cluster. It may have "
                 "entries that exist nowhere else. Keep it until the schools have entered them "
                 "again: backup restore --look shows them";
        break;
    case ZHURNAL__V1__COPY_KIND__COPY_KIND_ASIDE:
        kind = "aside";
        advice = "it may be a log that was put aside. If so, delete it when the node has all its "
                 "entries again. If not, move it away";
        break;
    case ZHURNAL__V1__COPY_KIND__COPY_KIND_UNSEEN:
        kind = "unseen";
        (void)snprintf(text, sizeof text, "the node cannot inspect it: %s", copy->failure);
        advice = text;
        break;
    default:
        break;
    }
    reasons->take(reasons->arg, kind, copy->path, advice);
}

static void explain_copies(
    const Zhurnal__V1__ErasureStatus *erasure, uint64_t act_index, const struct reasons *reasons)
{
    char text[LINE_SIZE];
    size_t named = 0;
    for (size_t i = 0; i < erasure->n_copies; i++) {
        if (erasure->copies[i]->mark < act_index) {
            explain_copy(erasure->copies[i], reasons);
            named++;
        }
    }
    if (named == erasure->n_copies && erasure->more_copies > 0) {
        (void)snprintf(text, sizeof text,
            "it has up to %" PRIu32 " more such files, which are listed when these are gone",
            erasure->more_copies);
        reasons->take(reasons->arg, "more-copies", NULL, text);
    } else if (named == 0) {
        reasons->take(reasons->arg, "copies", NULL,
            erasure->act_index < act_index
                ? "it has not checked its backups since this erasure. Ask again in a moment"
                : "it has older backups or other copies. Use an operator's certificate to list "
                  "them");
    }
}

static void explain_log(const Zhurnal__V1__ErasureStatus *erasure, const struct reasons *reasons)
{
    char text[LINE_SIZE];
    if (erasure->scrub_failure[0] != '\0') {
        (void)snprintf(text, sizeof text, "its last start could not scrub the log: %s",
            erasure->scrub_failure);
        reasons->take(reasons->arg, "scrub-failed", NULL, text);
        return;
    }
    reasons->take(reasons->arg, "log", NULL,
        "its log is not scrubbed yet. Wait for its timer, or run zhurnalctl scrub on its machine");
}

static void explain(
    const struct erasure_member *member, uint64_t act_index, const struct reasons *reasons)
{
    bool has_named_copies = false;
    for (unsigned i = 0; i < member->obstacle_count; i++) {
        switch ((int)member->obstacles[i]) {
        case ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_SILENT:
            reasons->take(reasons->arg, "silent", NULL,
                "it does not answer. Start it. If it is gone for good, replace it by zhurnalctl "
                "member, and wipe its disks");
            break;
        case ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_OLD_VERSION:
            reasons->take(
                reasons->arg, "old-version", NULL, "its version cannot erase. Upgrade it");
            break;
        case ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_LOG:
            explain_log(member->status->erasure, reasons);
            break;
        case ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_FILES:
            reasons->take(reasons->arg, "files", NULL,
                "it has not deleted the homework files yet. If this lasts, its log says why");
            break;
        default:
            if (!has_named_copies) {
                explain_copies(member->status->erasure, act_index, reasons);
            }
            has_named_copies = true;
        }
    }
}

static void explain_far_copy(
    const struct cluster_erasure *progress, unsigned place, const struct reasons *reasons)
{
    char text[LINE_SIZE];
    char time[TIME_TEXT_SIZE];
    const struct health_copy *copy = &progress->copies.at[place];
    const char *kind = "own-backup";
    if (progress->copy_obstacles[place] == 0) {
        return;
    }
    if (progress->copy_obstacles[place] == ZHURNAL__V1__ACT_OBSTACLE__ACT_OBSTACLE_SILENT) {
        kind = "silent";
        (void)snprintf(text, sizeof text,
            "it does not report. Start zhurnal-copy on its machine. If it is gone for good: "
            "zhurnalctl copy retire %s",
            copy->name);
    } else if (copy->report->failure[0] != '\0') {
        kind = "unseen";
        (void)snprintf(text, sizeof text, "its last run failed: %s", copy->report->failure);
    } else if (copy->report->left[0] != '\0') {
        kind = "other-backup";
        (void)snprintf(text, sizeof text, "%s", copy->report->left);
    } else if (copy->report->goes_ms != 0) {
        (void)snprintf(text, sizeof text, "it has older backups, and deletes them about %s",
            time_text(copy->report->goes_ms, TIME_AS_DAY, time));
    } else {
        (void)snprintf(text, sizeof text,
            "it has no backup of a scrubbed log yet. Wait for the scrub, and then for its timer");
    }
    reasons->take(reasons->arg, kind, NULL, text);
}

/* ---- for people ---- */

static const char *scope_text(const Zhurnal__V1__TextsBlocked *block, char text[CELL_SIZE])
{
    static const char *const names[] = {"?", "names", "contacts", "notes"};
    FILE *out = fmemopen(text, CELL_SIZE, "w");
    if (out == NULL) {
        return "?";
    }
    for (size_t i = 0; i < block->n_categories; i++) {
        size_t category = (size_t)block->categories[i];
        (void)fprintf(out, "%s%s", i > 0 ? ", " : "",
            names[category < sizeof names / sizeof *names ? category : 0]);
    }
    if (block->person != 0) {
        (void)fprintf(out, " of person %" PRIu64, block->person);
    }
    if (block->entry_id.len > 0) {
        (void)fputs(" in one entry", out);
    }
    if (block->before_index != 0) {
        (void)fprintf(out, " before index %" PRIu64, block->before_index);
    }
    (void)fclose(out);
    text[CELL_SIZE - 1] = '\0';
    return text;
}

static const char *state_text(
    const struct erasures *erasures, const Zhurnal__V1__Erasure *erasure, char text[CELL_SIZE])
{
    char time[TIME_TEXT_SIZE];
    struct cluster_erasure progress;
    if (erasure->state == ZHURNAL__V1__ERASURE_STATE__ERASURE_STATE_LIFTED) {
        return "lifted";
    }
    if (!is_erasure_record(erasure)) {
        (void)snprintf(text, CELL_SIZE, "blocked; may be erased from %.16s UTC",
            time_text(erasure->erasable_at_ms, TIME_AS_SECOND_UTC, time));
        return text;
    }
    check(erasures, erasure, &progress);
    if (progress.is_complete) {
        return "complete";
    }
    (void)snprintf(text, CELL_SIZE, "not complete; erased %.10s",
        time_text(erasure->erased->recorded_at_ms, TIME_AS_SECOND_UTC, time));
    return text;
}

static int show_table(const struct erasures *erasures)
{
    struct cli_table table;
    table_init(&table, ">school\t>block\tblocked\ttexts\t>act\tstate");
    for (size_t i = 0; i < erasures->count; i++) {
        const Zhurnal__V1__Erasure *erasure = erasures->at[i];
        char time[TIME_TEXT_SIZE];
        char scope[CELL_SIZE];
        char state[CELL_SIZE];
        char erasure_record[CELL_SIZE] = "-";
        if (is_erasure_record(erasure)) {
            (void)snprintf(
                erasure_record, sizeof erasure_record, "%" PRIu64, erasure->erased->index);
        }
        table_add(&table, "%" PRIu64 "\t%" PRIu64 "\t%.10s\t%s\t%s\t%s", erasure->school,
            erasure->blocked->index,
            time_text(erasure->blocked->recorded_at_ms, TIME_AS_SECOND_UTC, time),
            scope_text(erasure->block, scope), erasure_record,
            state_text(erasures, erasure, state));
    }
    int status = table_write(&table, stdout);
    table_deinit(&table);
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static void print_reason(void *arg, const char *kind, const char *path, const char *text)
{
    (void)arg, (void)kind;
    print_line("  %s%s%s", path != NULL ? path : "", path != NULL ? ": " : "", text);
}

/* Whatever delays an older erasure also delays the newest one, so each reason is printed once. */
static void show_missing(const struct erasures *erasures, const Zhurnal__V1__Erasure *newest,
    const Zhurnal__V1__Erasure *oldest)
{
    struct cluster_erasure progress;
    const struct reasons reasons = {
        .take = print_reason, .due_ms = oldest->erased->recorded_at_ms + DUE_MS};
    check(erasures, newest, &progress);
    (void)putchar('\n');
    for (unsigned i = 0; i < progress.count; i++) {
        const struct erasure_member *member = &progress.members[i];
        char id[NODE_NAME_SIZE], name[MACHINE_NAME_SIZE];
        unsigned on_host = 0;
        for (unsigned k = 0; k < progress.count; k++) {
            on_host += machine_has_same_host(member->address, progress.members[k].address);
        }
        print_line("%s %s",
            machine_name(member->address, node_name(member->node, id), on_host > 1, name),
            member->obstacle_count == 0 ? "is done." : "is not done:");
        explain(member, newest->erased->index, &reasons);
    }
    for (unsigned i = 0; i < progress.copies.count; i++) {
        print_line("The off-site copy %s %s", progress.copies.at[i].name,
            progress.copy_obstacles[i] == 0 ? "is done." : "is not done:");
        explain_far_copy(&progress, i, &reasons);
    }
    if (progress.count == 0) {
        puts("No member answers.");
    }
}

static int erasures_show(const struct erasures *erasures)
{
    const Zhurnal__V1__Erasure *newest = NULL;
    const Zhurnal__V1__Erasure *oldest = NULL;
    bool has_erasure_record = false;
    if (erasures->count == 0) {
        puts("Nothing was blocked or erased.");
        return EXIT_OK;
    }
    int code = show_table(erasures);
    for (size_t i = 0; i < erasures->count; i++) {
        const Zhurnal__V1__Erasure *erasure = erasures->at[i];
        struct cluster_erasure progress = {.is_complete = true};
        if (is_erasure_record(erasure)) {
            has_erasure_record = true;
            check(erasures, erasure, &progress);
        }
        if (!progress.is_complete) {
            uint64_t index = erasure->erased->index;
            newest = newest == NULL || index > newest->erased->index ? erasure : newest;
            oldest = oldest == NULL || index < oldest->erased->index ? erasure : oldest;
        }
    }
    if (newest != NULL && oldest != NULL) {
        show_missing(erasures, newest, oldest);
    } else if (has_erasure_record) {
        puts("\nAll erasures are complete. To print an erasure record: zhurnalctl erasures --act "
             "INDEX");
    }
    return code;
}

/* ---- for programs ---- */

static void append_reason(void *arg, const char *kind, const char *path, const char *text)
{
    (void)json_array_append_new(
        arg, json_pack("{ss ss* so}", "kind", kind, "path", path, "text", json_out_text(text)));
}

static json_t *missing_to_json(
    const struct cluster_erasure *progress, const Zhurnal__V1__Recording *erasure_record)
{
    json_t *missing = json_array();
    for (unsigned i = 0; missing != NULL && i < progress->count; i++) {
        const struct erasure_member *member = &progress->members[i];
        char name[HEX_ID_SIZE];
        if (member->obstacle_count == 0) {
            continue;
        }
        const struct reasons reasons = {.take = append_reason,
            .arg = json_array(),
            .due_ms = erasure_record->recorded_at_ms + DUE_MS};
        explain(member, erasure_record->index, &reasons);
        (void)snprintf(name, sizeof name, "%" PRIx64, member->node);
        if (json_array_append_new(missing,
                json_pack("{ss ss so}", "node", name, "address", member->address, "reasons",
                    reasons.arg)) != 0) {
            json_decref(missing);
            return NULL;
        }
    }
    return missing;
}

static json_t *missing_copies_to_json(const struct cluster_erasure *progress)
{
    json_t *missing = json_array();
    for (unsigned i = 0; missing != NULL && i < progress->copies.count; i++) {
        if (progress->copy_obstacles[i] == 0) {
            continue;
        }
        const struct reasons reasons = {.take = append_reason, .arg = json_array()};
        explain_far_copy(progress, i, &reasons);
        if (json_array_append_new(missing,
                json_pack(
                    "{ss so}", "copy", progress->copies.at[i].name, "reasons", reasons.arg)) != 0) {
            json_decref(missing);
            return NULL;
        }
    }
    return missing;
}

static int erasures_show_json(const struct erasures *erasures)
{
    for (size_t i = 0; i < erasures->count; i++) {
        const Zhurnal__V1__Erasure *erasure = erasures->at[i];
        struct cluster_erasure progress = {0};
        if (is_erasure_record(erasure)) {
            check(erasures, erasure, &progress);
        }
        json_t *line = json_pack("{so sb so so}", "erasure", json_of(&erasure->base), "complete",
            progress.is_complete, "missing", missing_to_json(&progress, erasure->erased),
            "missing_copies", missing_copies_to_json(&progress));
        if (json_out_print(line) != EXIT_OK) {
            return EXIT_REFUSED;
        }
    }
    return EXIT_OK;
}

/* ---- the erasure record ---- */

static void print_wrapped(int indent, const char *text, const char *end)
{
    char line[LINE_SIZE];
    (void)snprintf(line, sizeof line, "%*s%s%s", indent, "", text, end);
    text_wrap(line, strlen(line), (size_t)indent, PRINTOUT_WIDTH, stdout);
}

static void print_paragraph(const char *text)
{
    if (text[0] != '\0') {
        print_wrapped(0, text, "");
        (void)putchar('\n');
    }
}

static void print_sheet(const Zhurnal__V1__ActSheet *sheet)
{
    print_paragraph(sheet->draft);
    print_paragraph(sheet->title);
    print_paragraph(sheet->preamble);
    for (size_t i = 0; i < sheet->n_rows; i++) {
        const Zhurnal__V1__ActRow *row = sheet->rows[i];
        print_wrapped(0, row->label, ":");
        for (size_t j = 0; j < row->n_lines; j++) {
            print_wrapped(INDENT, row->lines[j], "");
        }
        if (row->n_lines == 0) {
            puts("    ________________________________________________________________________");
        }
    }
    (void)putchar('\n');
    for (size_t i = 0; i < sheet->n_signers; i++) {
        print_wrapped(0, sheet->signers[i], ":");
        puts("    ____________________  __________________________________  ______________\n"
             "    должность             фамилия, имя, отчество              подпись\n");
    }
    print_wrapped(0, sheet->footer, "");
}

static int erasures_show_record(const Zhurnal__V1__GetActResponse *erasure_record)
{
    for (size_t i = 0; i < erasure_record->n_sheets; i++) {
        if (i > 0) {
            puts("\f"); /* The form feed makes a printer begin a new sheet. */
        }
        print_sheet(erasure_record->sheets[i]);
    }
    return EXIT_OK;
}

/* ---- the options ---- */

enum { ARENA_LIMIT = 256 << 20 };

static struct {
    uint64_t school, erasure_record;
    struct context context; /* A copy, which gets the addresses of all members. */
    struct cli_session session;
    struct rpc_answer answers[ENDPOINTS_MAX];
    struct health_node nodes[ENDPOINTS_MAX];
    struct erasures found;
    size_t room;
    struct arena arena;
    bool has_draft;
} own;

static int out_of_memory(void)
{
    say("out of memory: name one school by --school ID");
    return EXIT_REFUSED;
}

static int call(const ProtobufCMessage *request, const void **reply)
{
    struct rpc_answer answer;
    enum grpc_code code = session_call(&own.session, request, &answer);
    /* Reword the error for a front end's certificate: it needs a person, which no option gives. */
    const bool is_frontend =
        code == GRPC_INVALID_ARGUMENT && strstr(answer.sentence, "actor.person") != NULL;
    const char *sentence = is_frontend
        ? "this command needs the certificate of an operator or an auditor"
        : answer.sentence;
    int result = code == GRPC_OK ? EXIT_OK : say_failure(code, sentence);
    *reply = NULL;
    if (result == EXIT_OK) {
        const char *copy = arena_copy(&own.arena, answer.encoded.data, answer.encoded.size);
        *reply = copy != NULL ? guard_decode(answer.message->descriptor,
                                    bytes_of(copy, answer.encoded.size), &own.arena, NULL)
                              : NULL;
        result = *reply != NULL ? EXIT_OK : out_of_memory();
    }
    rpc_answer_deinit(&answer);
    return result;
}

/* ---- the blocks ---- */

static int by_block(const void *a, const void *b)
{
    const Zhurnal__V1__Recording *first = (*(const Zhurnal__V1__Erasure *const *)a)->blocked;
    const Zhurnal__V1__Recording *second = (*(const Zhurnal__V1__Erasure *const *)b)->blocked;
    if (first->index == second->index && first->ref != NULL && second->ref != NULL) {
        return (first->ref->event > second->ref->event) - (first->ref->event < second->ref->event);
    }
    return (first->index > second->index) - (first->index < second->index);
}

static bool keep(const Zhurnal__V1__Erasure *erasure)
{
    struct erasures *found = &own.found;
    if (erasure->block == NULL || erasure->blocked == NULL) {
        return true;
    }
    found->at = arena_grow(&own.arena, found->at, found->count, sizeof(void *), &own.room);
    if (found->at != NULL) {
        found->at[found->count++] = erasure;
    }
    return found->at != NULL;
}

static int list_blocks(void)
{
    Zhurnal__V1__ListErasuresRequest request = ZHURNAL__V1__LIST_ERASURES_REQUEST__INIT;
    request.school = own.school;
    do {
        const void *reply;
        int code = call(&request.base, &reply);
        const Zhurnal__V1__ListErasuresResponse *page = reply;
        if (page == NULL) {
            return code;
        }
        for (size_t i = 0; i < page->n_erasures; i++) {
            if (!keep(page->erasures[i])) {
                return out_of_memory();
            }
        }
        request.before_index = page->next_before_index;
    } while (request.before_index != 0);
    if (own.found.count > 0) {
        qsort(own.found.at, own.found.count, sizeof(void *), by_block);
    }
    return EXIT_OK;
}

/* ---- the members ---- */

/* Asks every member for its status, also one that is not among the endpoints. */
static void ask_members(void)
{
    const Zhurnal__V1__StatusResponse *statuses[ENDPOINTS_MAX];
    unsigned asked = 0;
    while (asked < own.context.endpoint_count) {
        for (; asked < own.context.endpoint_count; asked++) {
            statuses[asked] = session_status(&own.session, asked, &own.answers[asked]);
            own.nodes[asked] = (struct health_node){
                .endpoint = own.context.endpoints[asked], .status = statuses[asked]};
        }
        session_add_members(&own.context, statuses, asked);
    }
    own.found.nodes = own.nodes;
    own.found.node_count = asked;
}

/* Chooses the node with the newest epoch and index for reading the list. The members report how far
 * they have erased as an index, which says nothing about records of an older epoch. */
static void choose_endpoint(void)
{
    const Zhurnal__V1__StatusResponse *best = NULL;
    for (unsigned i = 0; i < own.found.node_count; i++) {
        const Zhurnal__V1__StatusResponse *status = own.nodes[i].status;
        if (status != NULL && status->n_groups > 0 && !status->look_only &&
            (best == NULL || status->epoch > best->epoch ||
                (status->epoch == best->epoch &&
                    status->groups[0]->applied_index > best->groups[0]->applied_index))) {
            best = status;
            own.session.current = i;
        }
    }
}

/* ---- the erasure record ---- */

static int print_record(const Zhurnal__V1__Erasure *erasure)
{
    Zhurnal__V1__GetActRequest request = ZHURNAL__V1__GET_ACT_REQUEST__INIT;
    const void *reply;
    request.school = erasure->school;
    request.act = erasure->erased->ref;
    request.min_index = erasure->erased->index;
    int code = call(&request.base, &reply);
    const Zhurnal__V1__GetActResponse *erasure_record = reply;
    if (erasure_record == NULL) {
        return code;
    }
    own.has_draft |= !erasure_record->complete;
    if (!own.context.json) {
        return erasures_show_record(erasure_record);
    }
    char *text;
    if (json_encode(&erasure_record->base, &text, NULL) != STATUS_OK) {
        return out_of_memory();
    }
    (void)puts(text);
    free(text);
    return EXIT_OK;
}

/* One entry may contain several erasure records. */
static int print_records(void)
{
    unsigned printed = 0;
    int code = EXIT_OK;
    for (size_t i = 0; i < own.found.count && code == EXIT_OK; i++) {
        const Zhurnal__V1__Erasure *erasure = own.found.at[i];
        if (erasure->erased != NULL && erasure->erased->index == own.erasure_record) {
            if (printed++ > 0 && !own.context.json) {
                puts("\f");
            }
            code = print_record(erasure);
        }
    }
    if (printed == 0) {
        say("there is no erasure record at index %" PRIu64
            ": zhurnalctl erasures lists them in the column act",
            own.erasure_record);
        return EXIT_REFUSED;
    }
    if (own.has_draft) {
        (void)fflush(stdout); /* The warning must not appear inside a sheet. */
        say("this is a draft, because the erasure is not complete: zhurnalctl erasures shows which "
            "machines are not done");
    }
    return code;
}

/* ---- the command ---- */

static int run(const struct context *context, int argc, char **argv)
{
    (void)argc, (void)argv;
    own.context = *context;
    int code = session_open(&own.session, &own.context);
    if (code != EXIT_OK) {
        return code;
    }
    arena_init(&own.arena, ARENA_LIMIT);
    ask_members();
    choose_endpoint();
    code = list_blocks();
    if (code == EXIT_OK && own.erasure_record != 0) {
        code = print_records();
    } else if (code == EXIT_OK) {
        code = context->json ? erasures_show_json(&own.found) : erasures_show(&own.found);
    }
    for (unsigned i = 0; i < own.found.node_count; i++) {
        rpc_answer_deinit(&own.answers[i]);
    }
    arena_reset(&own.arena);
    session_close(&own.session);
    return code;
}

static const struct option_row options[] = {
    {"school", .number = &own.school, .low = 1, .high = UINT64_MAX},
    {"act", .number = &own.erasure_record, .low = 1, .high = UINT64_MAX},
    {0},
};

const struct command erasures_command = {
    .name = "erasures",
    .summary = "shows the progress of each erasure of personal data",
    .help = "zhurnalctl erasures [--school ID] [--act INDEX]\n"
            "    Lists the personal data that heads of schools have erased, or blocked from\n"
            "    processing. An erasure is complete when no member has the data in its log,\n"
            "    its backups or its homework files. The command queries all cluster members.\n"
            "    For each member that has not finished erasing, it prints the reason, what to\n"
            "    do, and the files that may still contain the data.\n"
            "\n"
            "    The command requires an operator's or an auditor's certificate. It exits\n"
            "    with code 0 even if an erasure is not complete. \"check\" warns of an\n"
            "    incomplete erasure from its 20th day.\n"
            "  --school ID  Lists only this school. An auditor who may read only some schools\n"
            "               must give this option.\n"
            "  --act INDEX  Prints the erasure record (акт об уничтожении) at this log index\n"
            "               and its extract from the log, in Russian, with a form feed\n"
            "               between the sheets. The sheets are marked as drafts until the\n"
            "               erasure is complete.\n",
    .options = options,
    .run = run,
};
