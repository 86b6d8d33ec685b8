#include "cli/audit/compare/comparison.h"

#include "base/steady_clock.h"
#include "base/time_units.h"
#include "base/version.h"
#include "cli/common/progress.h"
#include "journal/reports/reports.h"
#include "proto/codec/values.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

enum {
    ATTEMPTS = 5,
    PAUSE_MS = 100,
    REPORT_TIMEOUT_MS = 10 * 60 * 1000, /* The node may have to fill the school's tables first. */
};

struct asking {
    struct served_comparison *comparison;
    uint64_t school, next_school;
    bool has_tables; /* The school is registered, so it has tables of reports. */
    struct sample sample;
    uint64_t school_ahead; /* The school whose tables are filled in advance. 0: none. */
    struct sample sample_ahead;
    Zhurnal__V1__RowChoice choice;
    struct row_piece rebuilt;
    struct arena arenas[2], *arena; /* They take turns: one holds `rebuilt`, one choice.from. */
    struct differences found;
    struct error tables; /* Why the rebuild has no tables of this school. */
    struct error log;    /* Set if a node has sent a wrong record. That ends the comparison. */
    const char *log_node;
    size_t named; /* How many differences of this school are listed. */
};

/* ---- the state of a node ---- */

static void keep_version(struct compared_node *node, const char *version)
{
    (void)snprintf(node->version, sizeof node->version, "%s", version);
    for (char *at = node->version; *at != '\0'; at++) {
        *at = isalnum((unsigned char)*at) || strchr(".-+~", *at) != NULL ? *at : '?';
    }
}

/* Checks a node's status. A node of another release may store different rows. */
static enum uncompared take_status(
    struct served_comparison *comparison, size_t i, const Zhurnal__V1__StatusResponse *status)
{
    struct asked_node *node = &comparison->nodes[i];
    node->applied = status->groups[0]->applied_index;
    node->why.text[0] = '\0';
    if (strcmp(status->version, zhurnal_version) != 0) {
        keep_version(&comparison->outcome.nodes[i], status->version);
        (void)error_set(&node->why, STATUS_UNIMPLEMENTED, "it has %s, and this is %s",
            comparison->outcome.nodes[i].version, zhurnal_version);
        return UNCOMPARED_RELEASE;
    }
    return status->epoch != node->source.epoch ? UNCOMPARED_EPOCH : UNCOMPARED_NOTHING;
}

/* Asks for the node's status. With is_patient, waits for a node that is behind or restarting. */
static enum uncompared poll_node(struct served_comparison *comparison, size_t i, bool is_patient)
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
        const struct error why = comparison->nodes[i].why; /* Copied: gcc suspects an overlap. */
        (void)snprintf(node->uncompared[reason].detail, COMPARED_DETAIL_SIZE, "%s", why.text);
    }
    node->uncompared[reason].holds = true;
    node->uncompared[reason].answers += answers;
}

/* ---- one piece ---- */

/* A call for one piece of rows. The code that makes the call frees the answer. */
struct piece_call {
    const struct asking *asking;
    const struct rebuild_source *node;
    bool is_list;
    uint64_t min_index;
    struct rpc_answer answer;
};

static struct piece_call call_for(const struct asking *a, size_t i, bool is_list)
{
    return (struct piece_call){.asking = a,
        .node = &a->comparison->nodes[i].source,
        .is_list = is_list,
        .min_index = rebuild_index(&a->comparison->rebuild)};
}

/* This function does not touch the rebuild, so it may run on another thread. */
static void make_call(void *arg)
{
    struct piece_call *call = arg;
    struct cli_session *session = call->node->session;
    Zhurnal__V1__RowChoice choice = call->asking->choice;
    Zhurnal__V1__HashRowsRequest hash = ZHURNAL__V1__HASH_ROWS_REQUEST__INIT;
    Zhurnal__V1__ListRowsRequest list = ZHURNAL__V1__LIST_ROWS_REQUEST__INIT;
    hash.school = list.school = call->asking->school;
    hash.min_index = list.min_index = call->min_index;
    hash.choice = list.choice = &choice;
    (void)session_call_at(session, call->node->endpoint, call->is_list ? &list.base : &hash.base,
        session->context->timeout_s * MS_IN_S + (choice.of_reports ? REPORT_TIMEOUT_MS : 0),
        &call->answer);
}

static enum uncompared follow_answer(struct asking *a, size_t i, const struct rpc_answer *answer)
{
    struct asked_node *node = &a->comparison->nodes[i];
    struct rebuild *rebuild = &a->comparison->rebuild;
    if (answer->code != GRPC_OK) {
        (void)error_set(&node->why, STATUS_UNAVAILABLE, "%s", answer->sentence);
        return answer->code == GRPC_UNAVAILABLE || answer->code == GRPC_DEADLINE_EXCEEDED
            ? UNCOMPARED_NO_ANSWER
            : UNCOMPARED_REFUSED;
    }
    const uint64_t index = values_named(answer->message, "index");
    if (rebuild_catch_up(rebuild, &node->source, index, &node->why) == STATUS_CORRUPT) {
        a->log = node->why;
        a->log_node = a->comparison->outcome.nodes[i].name;
    }
    if (rebuild->failure.status != STATUS_OK) {
        node->why = rebuild->failure;
        return UNCOMPARED_HERE;
    }
    node->why.text[0] = '\0';
    return rebuild_index(rebuild) == index ? UNCOMPARED_NOTHING : UNCOMPARED_INDEX;
}

/* Reads the auditor's own version of the current range of rows into a->rebuilt. With is_list, also
 * lists in a->found how the node's rows (`served`, may be NULL) differ. */
static enum uncompared read_rebuilt(
    struct asking *a, size_t i, bool is_list, const Zhurnal__V1__ListRowsResponse *served)
{
    struct asked_node *node = &a->comparison->nodes[i];
    struct rebuild_view view;
    if (!rebuild_begin_view(&a->comparison->rebuild, &view)) {
        node->why = a->comparison->rebuild.failure;
        return UNCOMPARED_HERE;
    }
    arena_reset(a->arena);
    row_piece_init(&a->rebuilt, a->school, &a->choice, is_list, a->arena);
    const int status = rebuild_read_piece(
        &view, a->choice.n_months > 0 ? &a->sample : NULL, &a->rebuilt, &node->why);
    if (status == STATUS_OK && is_list) {
        differences_find(served, &a->rebuilt, &view.reader, &a->found);
    } else if (status != STATUS_OK && a->choice.of_reports) {
        a->tables = node->why;
    }
    rebuild_end_view(&view);
    return status == STATUS_OK ? UNCOMPARED_NOTHING : UNCOMPARED_HERE;
}

/* Returns whether the node's hash of the rows equals ours, and sets a->next_school. That may be a
 * school that only the node has, so that its rows get listed as differences. */
static bool take_hash(struct asking *a, const Zhurnal__V1__HashRowsResponse *served)
{
    uint8_t own[SHA256_SIZE];
    sha256_final(&a->rebuilt.sha, own);
    a->next_school = row_piece_lower_school(a->next_school, a->rebuilt.next_school);
    if (served->next_school > a->school) {
        a->next_school = row_piece_lower_school(a->next_school, served->next_school);
    }
    return bytes_equal(field_bytes(served->sha256), bytes_of(own, sizeof own)) &&
        row_piece_order(served->next, a->rebuilt.next) == 0;
}

/* Records a difference. If several nodes have the same difference, it is listed once. */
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

/* Asks the node for the rows whose hash was wrong, and lists those that differ. The wrong hash
 * counts as a difference whatever the node answers to this call. */
static enum uncompared name_differences(struct asking *a, size_t i)
{
    struct piece_call call = call_for(a, i, true);
    make_call(&call);
    const bool has_rows = follow_answer(a, i, &call.answer) == UNCOMPARED_NOTHING;
    const enum uncompared reason =
        read_rebuilt(a, i, true, has_rows ? (const void *)call.answer.message : NULL);
    rpc_answer_deinit(&call.answer);
    for (size_t k = 0; reason == UNCOMPARED_NOTHING && k < a->found.count; k++) {
        if (a->comparison->hides_texts) {
            difference_hide_texts(&a->found.at[k]);
        }
        keep_difference(a, i, &a->found.at[k]);
    }
    a->comparison->outcome.nodes[i].differing += reason == UNCOMPARED_NOTHING;
    return reason;
}

/* Hashes our range of rows while the node hashes its own. False: ours is not hashed yet. */
static bool hash_both(struct asking *a, size_t i, struct piece_call *call)
{
    uv_thread_t thread;
    if (uv_thread_create(&thread, make_call, call) != 0) {
        make_call(call);
        return false;
    }
    const bool is_made = read_rebuilt(a, i, false, NULL) == UNCOMPARED_NOTHING;
    (void)uv_thread_join(&thread);
    return is_made;
}

/* Compares one range of rows with node i. On UNCOMPARED_NOTHING, a->rebuilt is that range. */
static enum uncompared compare_piece(struct asking *a, size_t i)
{
    struct piece_call call = call_for(a, i, false);
    const bool is_made = hash_both(a, i, &call);
    enum uncompared reason = follow_answer(a, i, &call.answer);
    if (reason == UNCOMPARED_NOTHING &&
        (!is_made || rebuild_index(&a->comparison->rebuild) != call.min_index)) {
        reason = read_rebuilt(a, i, false, NULL);
    }
    const bool differs =
        reason == UNCOMPARED_NOTHING && !take_hash(a, (const void *)call.answer.message);
    rpc_answer_deinit(&call.answer);
    /* Ask for the status again: an honest node may differ after an upgrade or a restore. */
    reason = differs ? poll_node(a->comparison, i, false) : reason;
    return differs && reason == UNCOMPARED_NOTHING ? name_differences(a, i) : reason;
}

static enum uncompared try_piece(struct asking *a, size_t i)
{
    struct asked_node *node = &a->comparison->nodes[i];
    for (unsigned attempt = 1;; attempt++) {
        const uint64_t began_ms = steady_clock_ms();
        const enum uncompared reason = compare_piece(a, i);
        /* A refusal for report tables is not retried: the node would fill them and fail again. */
        if (reason == UNCOMPARED_NOTHING || reason == UNCOMPARED_HERE || attempt == ATTEMPTS ||
            (reason == UNCOMPARED_REFUSED && a->choice.of_reports) ||
            steady_clock_ms() - began_ms >= REPORT_TIMEOUT_MS) {
            return reason;
        }
        uv_sleep(attempt * PAUSE_MS);
        const enum uncompared off = poll_node(a->comparison, i, true);
        if (off != UNCOMPARED_NOTHING) {
            return node->off = off;
        }
    }
}

/* ---- one school ---- */

/* Compares all rows of the school with node i, range by range. Our own copy decides where the next
 * range begins, so a node cannot hide a row between two ranges. */
static void compare_pieces(struct asking *a, size_t i, bool of_reports)
{
    struct served_comparison *comparison = a->comparison;
    struct asked_node *node = &comparison->nodes[i];
    const struct error *failure = comparison->rebuild.failure.status != STATUS_OK || !of_reports
        ? &comparison->rebuild.failure
        : &a->tables;
    enum uncompared reason = node->off;
    if (reason == UNCOMPARED_NOTHING && failure->status != STATUS_OK) {
        node->why = *failure;
        reason = UNCOMPARED_HERE;
    }
    zhurnal__v1__row_choice__init(&a->choice);
    a->choice.of_reports = of_reports;
    a->choice.months = a->sample.months;
    a->choice.n_months =
        of_reports && comparison->outcome.scope == COMPARE_SAMPLE ? SAMPLE_MONTHS : 0;
    while (reason == UNCOMPARED_NOTHING && (reason = try_piece(a, i)) == UNCOMPARED_NOTHING) {
        comparison->outcome.nodes[i].compared++;
        comparison->outcome.nodes[i].rows += a->rebuilt.count;
        if (a->rebuilt.next == NULL) {
            return;
        }
        a->choice.from = a->rebuilt.next;
        a->arena = &a->arenas[a->arena == a->arenas];
    }
    note_uncompared(comparison, i, reason, 1);
}

static uint64_t count_rows(struct source *source, enum fact_row_kind kind)
{
    struct facts_walk walk;
    struct fact_row row = {.school = source->facts.school, .kind = kind};
    uint64_t count = 0;
    facts_walk_open(&walk, &source->facts, kind, 0, 0);
    for (bool has_more = true; has_more && facts_walk_seek(&walk, &row); count++) {
        has_more = ++row.a != 0;
    }
    facts_walk_close(&walk);
    return count;
}

/* Filling a school's tables takes about as long as comparing the school. So the next school's
 * tables are filled meanwhile. Returns false if there is nothing to fill. */
static bool choose_school_ahead(struct asking *a, const struct journal_reader *reader)
{
    struct source source;
    /* Drop the tables of school_ahead if another school, which only a node has, came first. */
    if (a->school_ahead > a->school) {
        rebuild_drop_tables(&a->comparison->rebuild, a->school_ahead);
    }
    source_init(&source, reader, a->next_school, 0, a->arena);
    a->school_ahead = a->next_school != 0 && reports_has_school(&source.facts) ? a->next_school : 0;
    if (a->school_ahead != 0) {
        a->sample_ahead = sample_choose(reader, a->school_ahead, a->comparison->outcome.seed);
    }
    return a->school_ahead != 0;
}

/* Prepares the comparison of a->school. Returns false if our own copy of the data has failed. */
static bool begin_school(struct asking *a)
{
    uint64_t *covered = a->comparison->outcome.covered;
    struct rebuild_view view;
    struct source source;
    rebuild_wait(&a->comparison->rebuild);
    if (!rebuild_begin_view(&a->comparison->rebuild, &view)) {
        return false;
    }
    arena_reset(a->arena);
    source_init(&source, &view.reader, a->school, 0, a->arena);
    a->has_tables = a->school != 0 && reports_has_school(&source.facts);
    if (a->has_tables) {
        a->sample = a->school == a->school_ahead
            ? a->sample_ahead
            : sample_choose(&view.reader, a->school, a->comparison->outcome.seed);
        covered[SHOWN_IN_REPORT]++;
        covered[SHOWN_IN_SHEET] = covered[SHOWN_IN_CLASS] += count_rows(&source, ROW_CLASS);
        covered[SHOWN_IN_CARD] = covered[SHOWN_IN_DIARY] += count_rows(&source, ROW_PUPIL);
        covered[SHOWN_IN_PAGE] += count_rows(&source, ROW_PAGE);
    }
    a->next_school = a->school;
    if (!journal_next_school(&view.views, view.reader.journal, &a->next_school)) {
        a->next_school = 0;
    }
    const bool has_next = choose_school_ahead(a, &view.reader);
    rebuild_end_view(&view);
    if (has_next) {
        rebuild_fill_ahead(&a->comparison->rebuild, a->school_ahead,
            a->comparison->outcome.scope == COMPARE_SAMPLE ? &a->sample_ahead : NULL);
    }
    a->named = 0;
    a->tables.status = STATUS_OK;
    return true;
}

static void compare_school(struct asking *a)
{
    struct served_comparison *comparison = a->comparison;
    struct progress progress;
    char what[WORDS_SIZE];
    (void)snprintf(what, sizeof what, "comparing school %" PRIu64, a->school);
    progress_begin(&progress, what, comparison->outcome.node_count);
    progress.unit = "nodes";
    for (size_t i = 0; i < comparison->outcome.node_count && a->log.status == STATUS_OK; i++) {
        struct asked_node *node = &comparison->nodes[i];
        progress_at(&progress, i);
        node->off = poll_node(comparison, i, node->off == UNCOMPARED_NOTHING);
        compare_pieces(a, i, false);
        if (a->has_tables) {
            compare_pieces(a, i, true);
        }
    }
    progress_end(&progress);
    if (a->has_tables && comparison->use_tables != NULL) {
        comparison->use_tables((struct rebuilt_tables){&comparison->rebuild, a->school,
            comparison->outcome.scope == COMPARE_SAMPLE ? &a->sample : NULL});
    }
    rebuild_drop_tables(&comparison->rebuild, a->school);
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
    (void)session_name_node(session, endpoint, status->node, comparison->outcome.nodes[i].name);
    heard_nodes_add(&comparison->outcome.heard, status->node, status->groups[0]->n_members);
    keep_version(&comparison->outcome.nodes[i], status->version);
    node->off = take_status(comparison, i, status);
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
        has_any = has_any || comparison->nodes[i].off == UNCOMPARED_NOTHING;
    }
    if (has_any) {
        rebuild_open(&comparison->rebuild, verifier, directory);
    }
}

int comparison_run(struct served_comparison *comparison)
{
    static struct asking a; /* This struct is too large for the stack. */
    const struct rebuild *rebuild = &comparison->rebuild;
    a = (struct asking){.comparison = comparison};
    a.arena = a.arenas;
    arena_init(&a.arenas[0], READING_ARENA_LIMIT);
    arena_init(&a.arenas[1], READING_ARENA_LIMIT);
    while (rebuild->verifier != NULL && begin_school(&a)) {
        compare_school(&a);
        a.school = a.next_school;
        if (a.school == 0) {
            break;
        }
    }
    for (size_t i = 0; i < comparison->outcome.node_count; i++) {
        if (rebuild->verifier == NULL) {
            note_uncompared(comparison, i, comparison->nodes[i].off, 0);
        } else if (rebuild->failure.status != STATUS_OK) {
            comparison->nodes[i].why = rebuild->failure;
            note_uncompared(comparison, i, UNCOMPARED_HERE, 0);
        }
    }
    arena_reset(&a.arenas[0]);
    arena_reset(&a.arenas[1]);
    if (a.log.status != STATUS_OK) {
        say("node %s: %s", a.log_node, a.log.text);
    }
    return a.log.status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

void comparison_close(struct served_comparison *comparison)
{
    rebuild_close(&comparison->rebuild);
    buffer_deinit(&comparison->outcome.differences);
}
