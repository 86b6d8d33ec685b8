#include "cli/audit/compare/comparison.h"

#include "base/node_name.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "base/version.h"
#include "base/wall_clock.h"
#include "cli/common/progress.h"
#include "journal/rules/deadlines.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum {
    ATTEMPTS = 5,
    PAUSE_MS = 100,
    REPORT_TIMEOUT_MS = 10 * 60 * 1000, /* The node may have to fill the school's tables first. */
};

/* One question at work. */
struct asking {
    struct served_comparison *comparison;
    struct question question;
    struct question_call call;
    struct question_answer served, rebuilt;
    /* `rebuilt` serves the next node too, if that answers at the same index on the same day. */
    uint64_t rebuilt_index;
    uint32_t rebuilt_day;
    struct differences found, before;
    struct error tables; /* Why the rebuild has no tables of this school. */
    struct error log;    /* A node has sent a wrong record. That ends all. */
    uint64_t log_node;
    size_t named; /* Differences of this school. */
};

static bool is_report(const struct question *question)
{
    return question->report[0] != '\0';
}

/* ---- the state of a node ---- */

static void keep_version(struct compared_node *node, const char *version)
{
    (void)snprintf(node->version, sizeof node->version, "%s", version);
    for (char *at = node->version; *at != '\0'; at++) {
        *at = isalnum((unsigned char)*at) || strchr(".-+~", *at) != NULL ? *at : '?';
    }
}

/* Another release may add a field, or correct a result. */
static enum uncompared take_status(
    struct served_comparison *comparison, size_t i, const Zhurnal__V1__StatusResponse *status)
{
    static const int64_t year_9000_ms = INT64_C(221845392000000);
    struct asked_node *node = &comparison->nodes[i];
    const Zhurnal__V1__GroupStatus *group = status->groups[0];
    const bool has_day = group->clock_ms >= 0 && group->clock_ms < year_9000_ms;
    node->applied = group->applied_index;
    node->clock_ms = has_day ? group->clock_ms : node->clock_ms;
    node->why.text[0] = '\0';
    if (strcmp(status->version, zhurnal_version) != 0) {
        keep_version(&comparison->outcome.nodes[i], status->version);
        (void)error_set(&node->why, STATUS_UNIMPLEMENTED, "it has %s, and this is %s",
            comparison->outcome.nodes[i].version, zhurnal_version);
        return UNCOMPARED_RELEASE;
    }
    return status->epoch != node->source.epoch ? UNCOMPARED_EPOCH
        : has_day                              ? UNCOMPARED_NOTHING
                                               : UNCOMPARED_DAY;
}

/* Asks for the node's status. A node that is behind, or that starts again, may get some time. */
static enum uncompared look_at_node(struct served_comparison *comparison, size_t i, bool is_patient)
{
    struct asked_node *node = &comparison->nodes[i];
    struct cli_session *session = node->source.session;
    const uint64_t end_ms = steady_clock_ms() + session->context->timeout_s * MS_IN_S;
    for (;; uv_sleep(PAUSE_MS)) {
        struct rpc_answer answer;
        const Zhurnal__V1__StatusResponse *status =
            session_status(session, node->source.endpoint, &answer);
        enum uncompared reason = UNCOMPARED_NO_ANSWER;
        (void)error_set(&node->why, STATUS_UNAVAILABLE, "%s", answer.sentence);
        if (status != NULL && status->n_groups > 0) {
            reason = take_status(comparison, i, status);
            is_patient =
                is_patient && reason == UNCOMPARED_NOTHING && status->groups[0]->parked[0] == '\0';
        }
        rpc_answer_deinit(&answer);
        if (reason == UNCOMPARED_NOTHING && node->applied < rebuild_index(&comparison->rebuild)) {
            reason = UNCOMPARED_BEHIND;
        }
        if (reason == UNCOMPARED_NOTHING || !is_patient || steady_clock_ms() >= end_ms) {
            return reason;
        }
    }
}

static void note_uncompared(
    struct served_comparison *comparison, size_t i, enum uncompared reason, uint64_t answers)
{
    struct compared_node *node = &comparison->outcome.nodes[i];
    if (!node->uncompared[reason].holds) {
        const struct error why = comparison->nodes[i].why; /* A copy: gcc suspects an overlap. */
        (void)snprintf(node->uncompared[reason].detail, COMPARED_DETAIL_SIZE, "%s", why.text);
    }
    node->uncompared[reason].holds = true;
    node->uncompared[reason].answers += answers;
}

/* ---- the node's answer ---- */

struct fetch {
    struct asking *asking;
    struct asked_node *node;
};

static bool take_served(void *arg, const ProtobufCMessage *message, struct bytes encoded)
{
    struct fetch *fetch = arg;
    struct asking *a = fetch->asking;
    (void)message;
    return question_answer_add(&a->served, &a->call, encoded, &fetch->node->why) == STATUS_OK;
}

static enum grpc_code fetch_answer(struct asking *a, struct asked_node *node)
{
    struct cli_session *session = node->source.session;
    const uint64_t timeout_ms = session->context->timeout_s * MS_IN_S;
    struct fetch fetch = {.asking = a, .node = node};
    struct session_stream stream = {.take = take_served,
        .arg = &fetch,
        .stays_encoded = true,
        .timeout_ms = timeout_ms + (is_report(&a->question) ? REPORT_TIMEOUT_MS : 0)};
    question_answer_clear(&a->served);
    question_make_call(&a->question, rebuild_index(&a->comparison->rebuild), &a->call);
    (void)session_stream(session, node->source.endpoint, &a->call.request.base, &stream);
    if (!stream.is_cancelled) {
        (void)error_set(&node->why, STATUS_UNAVAILABLE, "%s", stream.sentence);
    }
    const enum grpc_code code = stream.is_cancelled ? GRPC_INTERNAL : stream.code;
    if (code != GRPC_OK) {
        question_answer_clear(&a->served);
    }
    return code == GRPC_OK && a->served.message == NULL ? GRPC_INTERNAL : code;
}

/* Gets the node's answer, and brings the rebuild to its index. */
static enum uncompared ask_node(struct asking *a, size_t i)
{
    struct asked_node *node = &a->comparison->nodes[i];
    struct rebuild *rebuild = &a->comparison->rebuild;
    const enum grpc_code code = fetch_answer(a, node);
    if (code == GRPC_UNAVAILABLE || code == GRPC_DEADLINE_EXCEEDED) {
        return UNCOMPARED_NO_ANSWER;
    }
    /* The node has filled the school's tables anew in vain, and would do so for each report. */
    if (code == GRPC_INTERNAL && is_report(&a->question)) {
        node->off[true] = UNCOMPARED_REFUSED;
    }
    if (code != GRPC_OK && code != GRPC_NOT_FOUND) {
        return UNCOMPARED_REFUSED;
    }
    /* "There is no such page" names no index. It was at most the one that the node has now. */
    const enum uncompared reason =
        code == GRPC_NOT_FOUND ? look_at_node(a->comparison, i, false) : UNCOMPARED_NOTHING;
    if (reason != UNCOMPARED_NOTHING) {
        return reason;
    }
    const uint64_t index = code == GRPC_OK ? question_answer_index(&a->served) : node->applied;
    if (rebuild_catch_up(rebuild, &node->source, index, &node->why) == STATUS_CORRUPT) {
        a->log = node->why;
        a->log_node = a->comparison->outcome.nodes[i].node;
    }
    if (rebuild->failure.status != STATUS_OK) {
        return UNCOMPARED_HERE;
    }
    node->why.text[0] = '\0';
    return rebuild_index(rebuild) == index ? UNCOMPARED_NOTHING : UNCOMPARED_INDEX;
}

/* ---- the rebuild's answer ---- */

static uint32_t day_of_school(const struct rebuild_view *view, uint64_t school, int64_t at_ms)
{
    struct source source;
    struct arena arena;
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&source, &view->reader, school, 0, &arena);
    const uint32_t day = deadlines_day_at(&source.facts, at_ms);
    arena_reset(&arena);
    return day;
}

static int answer_here(struct asking *a, const struct rebuild_view *view, struct error *err)
{
    const uint64_t index = rebuild_index(&a->comparison->rebuild);
    const uint32_t day = day_of_school(view, a->question.school, view->reader.now_ms);
    if (a->rebuilt_index == index && a->rebuilt_day == day) {
        return STATUS_OK;
    }
    question_answer_clear(&a->rebuilt);
    int status = rebuild_answer(view, &a->call, &a->rebuilt, err);
    status = status == STATUS_NOT_FOUND ? STATUS_OK : status;
    a->rebuilt_index = status == STATUS_OK ? index : 0;
    a->rebuilt_day = day;
    if (status == STATUS_UNAVAILABLE) {
        (void)error_set(&a->tables, status, "the tables of reports must leave 1 GiB free");
        *err = a->tables;
    }
    return status;
}

/* ---- differences ---- */

static void keep_repeated(struct differences *found, const struct differences *before)
{
    size_t kept = 0;
    for (size_t i = 0; i < found->count; i++) {
        size_t k = 0;
        while (k < before->count && !difference_is_same(&found->at[i], &before->at[k])) {
            k++;
        }
        if (k < before->count) {
            found->at[kept++] = found->at[i];
        }
    }
    found->count = kept;
}

/* An answer that differs is asked for again, between two looks at the node. Only then it is certain
 * that release, epoch and day are those of the rebuild. Other callers may also have filled the
 * tables of reports beyond the answer's index. The next answer has a later index, so that cause
 * does not give the same difference twice. */
static enum uncompared confirm_differences(
    struct asking *a, size_t i, struct rebuild_view *view, bool has_looked)
{
    const struct differences before = a->before;
    a->before = a->found;
    keep_repeated(&a->found, &before);
    if (!has_looked || a->found.count == 0) {
        a->comparison->nodes[i].why.text[0] = '\0';
        return UNCOMPARED_INDEX;
    }
    const enum uncompared reason = look_at_node(a->comparison, i, false);
    if (reason != UNCOMPARED_NOTHING) {
        return reason;
    }
    if (day_of_school(view, a->question.school, a->comparison->nodes[i].clock_ms) !=
        a->rebuilt_day) {
        return UNCOMPARED_DAY;
    }
    return rebuild_lacks_open_text(&a->comparison->rebuild, view) ? UNCOMPARED_WITHHELD
                                                                  : UNCOMPARED_NOTHING;
}

/* What several nodes serve alike is named once. */
static void keep_difference(struct asking *a, size_t i, struct difference *found)
{
    struct buffer *list = &a->comparison->outcome.differences;
    struct difference *all = (void *)list->bytes;
    const size_t count = list->size / sizeof *all;
    for (size_t k = count - a->named; k < count; k++) {
        if (difference_is_same(&all[k], found)) {
            all[k].nodes |= 1U << i;
            return;
        }
    }
    found->nodes = 1U << i;
    a->named +=
        a->named < DIFFERENCES_IN_SCHOOL && buffer_append(list, found, sizeof *found) == STATUS_OK;
}

static enum uncompared compare_answers(struct asking *a, size_t i, int64_t now_ms, bool has_looked)
{
    struct asked_node *node = &a->comparison->nodes[i];
    struct rebuild_view view;
    if (!rebuild_begin_view(&a->comparison->rebuild, now_ms, &view)) {
        node->why = a->comparison->rebuild.failure;
        return UNCOMPARED_HERE;
    }
    int status = answer_here(a, &view, &node->why);
    if (status == STATUS_OK) {
        status = differences_find(&a->question, &a->served, &a->rebuilt, &a->found);
    }
    const enum uncompared reason = status != STATUS_OK ? UNCOMPARED_HERE
        : a->found.count > 0 ? confirm_differences(a, i, &view, has_looked)
                             : UNCOMPARED_NOTHING;
    for (size_t k = 0; reason == UNCOMPARED_NOTHING && k < a->found.count; k++) {
        difference_name(&a->found.at[k], &view.reader);
        if (a->comparison->hides_texts) {
            difference_hide_texts(&a->found.at[k]);
        }
        keep_difference(a, i, &a->found.at[k]);
    }
    rebuild_end_view(&view);
    return reason;
}

/* ---- questions ---- */

static enum uncompared try_node(struct asking *a, size_t i)
{
    struct asked_node *node = &a->comparison->nodes[i];
    enum uncompared reason = UNCOMPARED_INDEX;
    a->before.count = 0;
    for (unsigned attempt = 0; attempt < ATTEMPTS; attempt++) {
        const uint64_t began_ms = steady_clock_ms();
        const enum uncompared off =
            attempt > 0 ? look_at_node(a->comparison, i, true) : UNCOMPARED_NOTHING;
        if (off != UNCOMPARED_NOTHING) {
            return node->off[false] = node->off[true] = off;
        }
        const int64_t now_ms = node->clock_ms;
        reason = ask_node(a, i);
        if (reason == UNCOMPARED_NOTHING) {
            reason = compare_answers(a, i, now_ms, attempt > 0);
        }
        const bool is_failure = reason == UNCOMPARED_NO_ANSWER || reason == UNCOMPARED_REFUSED;
        if (reason == UNCOMPARED_NOTHING || reason == UNCOMPARED_HERE ||
            reason == UNCOMPARED_WITHHELD ||
            node->off[is_report(&a->question)] != UNCOMPARED_NOTHING ||
            (is_failure && steady_clock_ms() - began_ms >= REPORT_TIMEOUT_MS)) {
            break;
        }
        uv_sleep(is_failure ? attempt * PAUSE_MS : 0);
    }
    if (reason == UNCOMPARED_NO_ANSWER) {
        node->off[is_report(&a->question)] = reason;
    }
    return reason;
}

static void compare_question(struct asking *a)
{
    struct served_comparison *comparison = a->comparison;
    question_answer_clear(&a->rebuilt);
    a->rebuilt_index = 0;
    comparison->outcome.questions[a->question.kind]++;
    for (size_t i = 0; i < comparison->outcome.node_count; i++) {
        struct asked_node *node = &comparison->nodes[i];
        const struct error *failure =
            comparison->rebuild.failure.status != STATUS_OK || !is_report(&a->question)
            ? &comparison->rebuild.failure
            : &a->tables;
        enum uncompared reason = node->off[is_report(&a->question)];
        if (reason == UNCOMPARED_NOTHING && failure->status != STATUS_OK) {
            node->why = *failure;
            reason = UNCOMPARED_HERE;
        }
        reason = reason == UNCOMPARED_NOTHING ? try_node(a, i) : reason;
        if (reason != UNCOMPARED_NOTHING) {
            note_uncompared(comparison, i, reason, 1);
        } else {
            comparison->outcome.nodes[i].compared++;
            comparison->outcome.nodes[i].differing += a->found.count > 0;
        }
    }
}

static void compare_school(struct asking *a, struct bytes list, uint64_t school)
{
    struct served_comparison *comparison = a->comparison;
    const size_t count = list.size / sizeof a->question;
    struct progress progress;
    char what[WORDS_SIZE];
    (void)snprintf(what, sizeof what, "comparing school %" PRIu64, school);
    progress_begin(&progress, what, count);
    progress.unit = "answers";
    a->named = 0;
    a->tables.status = STATUS_OK;
    for (size_t i = 0; i < comparison->outcome.node_count && count > 0; i++) {
        struct asked_node *node = &comparison->nodes[i];
        node->off[false] = node->off[true] =
            look_at_node(comparison, i, node->off[false] == UNCOMPARED_NOTHING);
    }
    for (size_t k = 0; k < count && a->log.status == STATUS_OK; k++) {
        memcpy(&a->question, list.data + k * sizeof a->question, sizeof a->question);
        progress_at(&progress, k);
        do {
            compare_question(a);
            a->question.days.from = question_answer_next_day(&a->rebuilt);
        } while (a->question.days.from != 0);
    }
    progress_end(&progress);
    rebuild_drop_tables(&comparison->rebuild);
}

/* Moves *school to the next one, and lists its questions. False: there is none, or the rebuild has
 * failed. */
static bool list_next_school(
    struct served_comparison *comparison, uint64_t *school, struct buffer *list)
{
    struct rebuild *rebuild = &comparison->rebuild;
    const struct question_choice choice = {
        .is_all = comparison->outcome.scope == COMPARE_ALL, .seed = comparison->outcome.seed};
    /* No clock of a node decides which year is compared. */
    const int64_t newest_ms = rebuild->verifier->counts.last_ms;
    const int64_t now_ms = wall_clock_ms();
    struct rebuild_view view;
    buffer_clear(list);
    if (!rebuild_begin_view(rebuild, now_ms > newest_ms ? now_ms : newest_ms, &view)) {
        return false;
    }
    const bool has_next = journal_next_school(&view.views, view.reader.journal, school);
    const int status =
        has_next ? questions_list(&view.reader, *school, choice, list) : view.views.status;
    rebuild_end_view(&view);
    return error_set(&rebuild->failure, status, "%s", status_text(status)) == STATUS_OK && has_next;
}

/* ---- the whole ---- */

void comparison_add_node(struct served_comparison *comparison, struct cli_session *session,
    unsigned endpoint, const Zhurnal__V1__StatusResponse *status)
{
    if (comparison->outcome.scope == COMPARE_NONE) {
        return;
    }
    const size_t i = comparison->outcome.node_count++;
    struct asked_node *node = &comparison->nodes[i];
    node->source = (struct rebuild_source){session, endpoint, status->epoch};
    comparison->outcome.nodes[i].node = status->node;
    if (status->groups[0]->n_members > comparison->outcome.member_count) {
        comparison->outcome.member_count = status->groups[0]->n_members;
    }
    keep_version(&comparison->outcome.nodes[i], status->version);
    node->off[false] = take_status(comparison, i, status);
}

void comparison_begin(
    struct served_comparison *comparison, struct verifier *verifier, const char *directory)
{
    struct comparison_outcome *outcome = &comparison->outcome;
    bool has_any = false;
    outcome->choice = outcome->scope == COMPARE_NONE ? UNCOMPARED_NOT_ASKED
        : outcome->node_count == 0                   ? UNCOMPARED_NO_NODES
                                                     : UNCOMPARED_NOTHING;
    for (size_t i = 0; i < outcome->node_count; i++) {
        has_any = has_any || comparison->nodes[i].off[false] == UNCOMPARED_NOTHING;
    }
    if (has_any) {
        rebuild_open(&comparison->rebuild, verifier, directory);
    }
}

int comparison_run(struct served_comparison *comparison)
{
    static struct asking a; /* It is too large for a stack. */
    const struct rebuild *rebuild = &comparison->rebuild;
    struct buffer list = {0};
    char name[NODE_NAME_SIZE];
    a = (struct asking){.comparison = comparison};
    question_answer_init(&a.served);
    question_answer_init(&a.rebuilt);
    for (uint64_t school = 0;
         rebuild->verifier != NULL && list_next_school(comparison, &school, &list);) {
        compare_school(&a, buffer_bytes(&list), school);
    }
    for (size_t i = 0; i < comparison->outcome.node_count; i++) {
        if (rebuild->verifier == NULL) {
            note_uncompared(comparison, i, comparison->nodes[i].off[false], 0);
        } else if (rebuild->failure.status != STATUS_OK) {
            comparison->nodes[i].why = rebuild->failure;
            note_uncompared(comparison, i, UNCOMPARED_HERE, 0);
        }
    }
    buffer_deinit(&list);
    question_answer_clear(&a.served);
    question_answer_clear(&a.rebuilt);
    if (a.log.status != STATUS_OK) {
        say("node %s: %s", node_name(a.log_node, name), a.log.text);
    }
    return a.log.status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

void comparison_close(struct served_comparison *comparison)
{
    rebuild_close(&comparison->rebuild);
    buffer_deinit(&comparison->outcome.differences);
}
