#include "tests/lib/sim/sim_journal.h"

#include "tests/lib/sim/sim_school.h"
#include "tests/lib/sim/sim_views.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    MAP = 64 << 20,
    OTHER_MARK = 2,
    COMMIT_EACH = 40,
    AGAIN_PERCENT = 15,
    OTHER_BYTES_PERCENT = 5,
    STRANGE_PERCENT = 5,
    VIEWS_LOST_PERCENT = 20,
    VIEWS_LAG_PERCENT = 40,
    PERCENT = 100,
};

static bool strikes(struct sim_journal *j, unsigned percent)
{
    return random_below(&j->random, PERCENT) < percent;
}

/* ---- views ---- */

static void commit(struct sim_views *views)
{
    if (views->writing) {
        int status = journal_commit(&views->txn, &views->journal);
        assert(status == STATUS_OK);
        (void)status;
        views->writing = false;
    }
}

static void begin(struct sim_views *views)
{
    if (!views->writing) {
        journal_begin(&views->txn, &views->journal);
        views->writing = true;
    }
}

static void clear(struct sim_views *views)
{
    commit(views);
    sim_views_clear(&views->journal);
    views->index = 0;
}

static void learn_index(struct sim_views *views)
{
    struct txn txn;
    txn_begin_read(&txn, &views->journal.views.env);
    views->index = journal_progress(&txn, &views->journal).index;
    txn_abort(&txn);
}

static void on_start(void *arg, struct sim_node *node)
{
    struct sim_journal *j = arg;
    learn_index(&j->views[node->id - 1]);
}

/* As after kill -9: the open transaction is lost. Sometimes the views are gone. */
static void on_stop(void *arg, struct sim_node *node)
{
    struct sim_journal *j = arg;
    struct sim_views *views = &j->views[node->id - 1];
    if (views->writing && strikes(j, VIEWS_LAG_PERCENT)) {
        txn_abort(&views->txn);
        views->writing = false;
    }
    commit(views);
    sim_views_check(node, &views->journal);
    if (strikes(j, VIEWS_LOST_PERCENT)) {
        clear(views);
    }
}

/* ---- clients ---- */

static struct payload *stamp(
    struct sim_journal *j, const struct sim_node *node, uint64_t number, uint32_t mark)
{
    bool strange = number >= SIM_SCHOOL_SET_UP && number % PERCENT < STRANGE_PERCENT;
    struct bytes request =
        sim_school_request(&j->draft, strange ? SIM_STRANGE_SCHOOL : SIM_SCHOOL, number, mark);
    const struct entry_stamp stamp = {
        .recorded_at_ms = sim_school_begun_ms + (int64_t)node->sim->now_ms,
        .principal = sim_school_sender(number),
        .received_by = ++j->stamps,
        .leader = node->id,
        .level = JOURNAL_LEVEL_MAX};
    struct submission submission;
    struct arena arena;
    uint8_t *encoded = NULL;
    size_t size = 0;
    arena_init(&arena, SUBMISSION_ARENA_LIMIT);
    int status = submission_parse(request, &arena, &submission, NULL);
    assert(status == STATUS_OK);
    status = entry_encode(&submission, &stamp, &encoded, &size);
    assert(status == STATUS_OK);
    (void)status;
    arena_reset(&arena);
    struct payload *payload = payload_create(encoded, size);
    free(encoded);
    assert(payload != NULL);
    return payload;
}

static uint64_t accepted_of_set_up(const struct sim_journal *j)
{
    uint64_t number = 0;
    while (number < SIM_SCHOOL_SET_UP && j->accepted_at[number] != 0) {
        number++;
    }
    return number;
}

/* Then the next entry of the set-up would come without the one before. */
static void on_not_taken(void *arg, struct sim_node *node)
{
    (void)node;
    struct sim_journal *j = arg;
    j->writer = (struct sim_school_writer){0};
}

static struct payload *on_submit(void *arg, struct sim_node *node)
{
    struct sim_journal *j = arg;
    uint64_t next = sim_school_next(
        &j->writer, node->id, driver_status(node->driver).term, accepted_of_set_up(j));
    if (next < SIM_SCHOOL_SET_UP) {
        j->entries = next >= j->entries ? next + 1 : j->entries;
        return stamp(j, node, next, SIM_SCHOOL_MARK);
    }
    bool again = j->entries > 0 && strikes(j, AGAIN_PERCENT);
    bool other = again && strikes(j, OTHER_BYTES_PERCENT);
    uint64_t number = j->entries;
    if (again) {
        number = random_next(&j->random) % j->entries;
    } else {
        assert(j->entries < SIM_JOURNAL_ENTRIES_MAX);
        j->entries++;
    }
    return stamp(j, node, number, other ? OTHER_MARK : SIM_SCHOOL_MARK);
}

/* ---- apply ---- */

/* All nodes must find the same verdict and digest as the first that applied this index. */
static void compare(struct sim_journal *j, struct sim_node *node, uint64_t index)
{
    struct sim_views *views = &j->views[node->id - 1];
    const struct journal_progress state = views->journal.now;
    if (index < j->validated_count) {
        if (memcmp(j->validated[index].digest, state.digest, SHA256_SIZE) != 0) {
            sim_violation(node->sim,
                "node %" PRIu64 " judges differently, at index %" PRIu64 " or before it", node->id,
                index);
        }
        return;
    }
    assert(index == j->validated_count);
    if (j->validated_count == j->validated_capacity) {
        j->validated_capacity = j->validated_capacity == 0 ? 1024 : 2 * j->validated_capacity;
        j->validated = realloc(j->validated, j->validated_capacity * sizeof *j->validated);
        assert(j->validated != NULL);
    }
    memcpy(j->validated[j->validated_count++].digest, state.digest, SHA256_SIZE);
}

static void check_once(
    struct sim_journal *j, struct sim_node *node, const struct record *record, struct arena *arena)
{
    struct entry entry;
    arena_reset(arena);
    int status = entry_decode(record->payload, arena, &entry);
    assert(status == STATUS_OK);
    (void)status;
    uint64_t number = sim_school_number(entry.draft->entry_id.data);
    assert(number < j->entries);
    if (j->accepted_at[number] != 0 && j->accepted_at[number] != record->index) {
        sim_violation(node->sim,
            "entry %" PRIu64 " has its effect at index %" PRIu64 " and again at %" PRIu64, number,
            j->accepted_at[number], record->index);
    }
    j->accepted_at[number] = record->index;
}

static void count(struct sim_journal *j, const struct verdict *verdict)
{
    j->count.accepted += verdict->outcome == VERDICT_ACCEPTED;
    j->count.refused += verdict->outcome == VERDICT_REFUSED;
    j->count.duplicates += verdict->outcome == VERDICT_DUPLICATE;
}

static void on_applied(void *arg, struct sim_node *node, const struct record *record)
{
    struct sim_journal *j = arg;
    struct sim_views *views = &j->views[node->id - 1];
    struct verdict verdict;
    struct arena arena;
    if (record->index <= views->index) {
        return; /* The views contain it since before the restart. */
    }
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    begin(views);
    int status = journal_apply(&views->txn, &views->journal, record, &arena, &verdict);
    if (status != STATUS_OK) {
        sim_violation(
            node->sim, "index %" PRIu64 " does not apply: %s", record->index, status_text(status));
    } else {
        views->index = record->index;
        j->count.applied++;
        if (record->index >= j->validated_count) {
            count(j, &verdict);
        }
        compare(j, node, record->index);
        if (verdict.outcome == VERDICT_ACCEPTED) {
            check_once(j, node, record, &arena);
        }
    }
    arena_reset(&arena);
    if (record->index % COMMIT_EACH == 0) {
        commit(views);
    }
}

/* ---- lives ---- */

void sim_journal_open(struct sim_journal *j, const char *directory)
{
    *j = (struct sim_journal){.app = {.start = on_start,
                                  .stop = on_stop,
                                  .submit = on_submit,
                                  .not_taken = on_not_taken,
                                  .applied = on_applied}};
    j->app.arg = j;
    j->accepted_at = calloc(SIM_JOURNAL_ENTRIES_MAX, sizeof *j->accepted_at);
    assert(j->accepted_at != NULL);
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        char path[512];
        uint64_t index;
        struct error err;
        const struct journal_options options = {.map_size = MAP};
        snprintf(path, sizeof path, "%s/views%u", directory, i + 1);
        int status = journal_open(&j->views[i].journal, path, SIM_GROUP, &options, &index, &err);
        assert(status == STATUS_OK);
        (void)status;
    }
}

void sim_journal_close(struct sim_journal *j)
{
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        commit(&j->views[i]);
        journal_close(&j->views[i].journal, true);
    }
    free(j->validated);
    free(j->accepted_at);
}

void sim_journal_reset(struct sim_journal *j, uint64_t seed)
{
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        clear(&j->views[i]);
    }
    j->random.state = seed ^ 0x6a6f75726e616cU;
    memset(j->accepted_at, 0, (size_t)j->entries * sizeof *j->accepted_at);
    j->entries = 0;
    j->writer = (struct sim_school_writer){0};
    /* Index 0 is before the first entry. */
    j->validated_count = 0;
    if (j->validated_capacity == 0) {
        j->validated_capacity = 1024;
        j->validated = calloc(j->validated_capacity, sizeof *j->validated);
        assert(j->validated != NULL);
    }
    j->validated_count = 1;
}
