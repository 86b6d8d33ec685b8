#include "tests/lib/sim/sim_group.h"

#include "base/integer.h"
#include "tests/lib/ledger.h"
#include "tests/lib/sim/sim_school.h"
#include "tests/lib/sim/sim_settings.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    INDEXES_MAX = 1 << 16,
    PERCENT = 100,
    AGAIN_PERCENT = 30,
    OTHER_BYTES_PERCENT = 5,
    VIEWS_LOST_PERCENT = 20,
    SKEW_MAX_MS = 1400,
    OFF_MAX_MS = 3000,
    QUIET_LAG_MS = 4,
    TURNS_MAX = 16,
    OTHER_MARK = 2,
    RESET_EACH = 64, /* Every entry of this number is a ClockReset. */
};

static bool strikes(struct sim_group *g, unsigned percent)
{
    return random_below(&g->random, PERCENT) < percent;
}

static struct sim_member *member_of(struct sim_node *node)
{
    struct sim_group *g = node->sim->app->arg;
    return &g->members[node->id - 1];
}

/* ---- the world ---- */

static struct clock_reading on_clock(void *arg)
{
    struct sim_node *node = arg;
    const struct sim_member *m = member_of(node);
    int64_t now_ms = (int64_t)node->sim->now_ms;
    return (struct clock_reading){
        .wall_ms = sim_school_begun_ms + now_ms + m->skew_ms + m->jump_ms, .boot_ms = now_ms};
}

static int64_t on_wall_clock(void *arg)
{
    return on_clock(arg).wall_ms;
}

/* They are the same minority for the whole life. A clock that was set right looks wrong to the
 * others for ten seconds, so with another wrong one it could make a majority. */
static bool may_lie(const struct sim_group *g, const struct sim_node *node)
{
    unsigned nodes = node->sim->options.nodes;
    return (node->id + g->liar) % nodes < (nodes - 1) / 2;
}

static void on_set_clock(void *arg, struct sim_node *node)
{
    static const int64_t day_ms = 86400000;
    const int64_t jumps_ms[] = {
        0, -5000, 5000, 60000, -3600000, day_ms, 400 * day_ms, -400 * day_ms, -9000 * day_ms};
    struct sim_group *g = arg;
    if (may_lie(g, node)) {
        member_of(node)->jump_ms =
            jumps_ms[random_below(&g->random, sizeof jumps_ms / sizeof *jumps_ms)];
    }
}

static void on_random(void *arg, void *out, size_t size)
{
    struct sim_group *g = member_of(arg)->groups;
    uint8_t *bytes = out;
    for (size_t i = 0; i < size; i++) {
        bytes[i] = (uint8_t)random_next(&g->random);
    }
}

static void on_wake(void *arg)
{
    member_of(arg)->woken = true;
}

static void give(struct sim_node *node, uint64_t from, uint64_t to, const struct record *early)
{
    struct sim_member *m = member_of(node);
    unsigned lag = node->sim->quiet ? QUIET_LAG_MS : m->groups->lag_max_ms;
    assert(m->apply_from == 0);
    m->apply_from = from;
    m->apply_to = to;
    m->early = early;
    m->settled = SIM_NOT_SETTLED;
    m->apply_patient = false;
    m->commit_ms = random_below(&m->groups->random, lag + 1);
    m->apply_ms = node->sim->now_ms + m->slow_apply_ms + m->commit_ms;
}

static void on_apply(void *arg, uint64_t from, uint64_t to, bool patient)
{
    struct sim_node *node = arg;
    give(node, from, to, NULL);
    member_of(node)->apply_patient = patient;
}

static void on_validate(void *arg, const struct record *records, size_t count)
{
    struct sim_node *node = arg;
    give(node, records->index, records->index + count - 1, records);
    member_of(node)->groups->count.early++;
}

static void on_settle(void *arg, bool committed)
{
    struct sim_node *node = arg;
    struct sim_member *m = member_of(node);
    assert(m->early != NULL && m->settled == SIM_NOT_SETTLED);
    m->settled = committed ? SIM_COMMITTED : SIM_CALLED_OFF;
    m->groups->count.called_off += !committed;
}

static void on_flush_views(void *arg, bool flushes)
{
    struct sim_node *node = arg;
    struct sim_member *m = member_of(node);
    if (flushes) {
        sim_views_begin_flush(&m->disk, node, m->groups->lag_max_ms);
    } else {
        sim_views_stop_flushing(&m->disk, node);
    }
}

/* ---- entries ---- */

/* An operator resets the clock now and then, though nothing is wrong. */
static bool is_reset(uint64_t number)
{
    return number >= SIM_SCHOOL_SET_UP && number < SIM_CALLS_MAX && number % RESET_EACH == 0;
}

static struct bytes request_of(struct sim_group *g, uint64_t number, uint32_t mark)
{
    struct school_entry entry = {0};
    if (!is_reset(number)) {
        return sim_school_request(&g->draft, SIM_SCHOOL, number, mark);
    }
    g->draft.day = 20260901;
    draft_begin(&g->draft, 0, sim_school_begun_ms, 1);
    put_u64_be(g->draft.entry_id, number);
    put_u64_be(g->draft.entry_id + 8, number);
    Zhurnal__V1__ClockReset *reset = DRAFT_ADD(&g->draft, clock_reset, CLOCK_RESET);
    reset->time_ms = mark;
    draft_end(&g->draft, &entry);
    return entry.request;
}

static uint32_t mark_of(const Zhurnal__V1__Draft *draft)
{
    const Zhurnal__V1__Event *first = draft->events[0];
    return first->kind_case == ZHURNAL__V1__EVENT__KIND_CLOCK_RESET
        ? (uint32_t)first->clock_reset->time_ms
        : sim_school_mark(draft);
}

/* ---- apply ---- */

static void check_effect(struct sim_node *node, const struct apply_result *result)
{
    struct sim_group *g = member_of(node)->groups;
    uint64_t number = sim_school_number(result->entry_id);
    assert(number < g->entry_count);
    struct sim_client_entry *entry = &g->entries[number];
    if (entry->calls == 0 && !entry->maybe) {
        sim_violation(node->sim,
            "entry %" PRIu64 " is recorded at %" PRIu64 ", and its clients were told it is not",
            number, result->index);
    }
    if (result->verdict.outcome != VERDICT_ACCEPTED) {
        return;
    }
    if (entry->effect_at != 0 && entry->effect_at != result->index) {
        sim_violation(node->sim,
            "entry %" PRIu64 " has its effect at %" PRIu64 " and again at %" PRIu64, number,
            entry->effect_at, result->index);
    }
    entry->effect_at = result->index;
}

static void check_stamp(struct sim_node *node, const struct apply_result *result)
{
    struct sim_member *m = member_of(node);
    bool may_fall = is_reset(sim_school_number(result->entry_id));
    if (result->index > m->stamp_index && result->recorded_at_ms < m->stamp_ms && !may_fall) {
        sim_violation(node->sim, "the stamp falls at index %" PRIu64, result->index);
    }
    int64_t at_ms = result->recorded_at_ms - sim_school_begun_ms;
    if (at_ms > (int64_t)node->sim->now_ms + OFF_MAX_MS) {
        sim_violation(node->sim,
            "entry %" PRIu64 " is stamped with %" PRId64 " ms, now is %" PRIu64, result->index,
            at_ms, node->sim->now_ms);
    }
    m->stamp_index = result->index;
    m->stamp_ms = result->recorded_at_ms;
}

static void check_validated(struct sim_node *node, const struct apply_piece *piece)
{
    static const uint8_t not_yet[SHA256_SIZE];
    struct sim_group *g = member_of(node)->groups;
    assert(piece->upto < INDEXES_MAX);
    uint8_t *validated = g->validated[piece->upto];
    if (memcmp(validated, not_yet, SHA256_SIZE) != 0 &&
        memcmp(validated, piece->progress.digest, SHA256_SIZE) != 0) {
        sim_violation(node->sim, "node %" PRIu64 " judges differently, at %" PRIu64 " or before",
            node->id, piece->upto);
    }
    memcpy(validated, piece->progress.digest, SHA256_SIZE);
}

static void report(struct sim_node *node, struct apply_piece *piece)
{
    piece->commit_ms = member_of(node)->commit_ms; /* The real time would make lives differ. */
    sim_views_applied(&member_of(node)->disk, node);
    if (piece->status == STATUS_OK && piece->upto >= member_of(node)->apply_from) {
        for (size_t i = 0; i < piece->count; i++) {
            if (!sim_settings_is_entry(piece->results[i].entry_id)) {
                check_effect(node, &piece->results[i]);
            }
            check_stamp(node, &piece->results[i]);
        }
        check_validated(node, piece);
        if (member_of(node)->groups->settings != NULL) {
            sim_settings_applied(member_of(node)->groups->settings, node, piece);
        }
    }
    member_of(node)->apply_from = 0;
    if (!sim_views_end_node(&member_of(node)->disk, node)) {
        group_applied(member_of(node)->group, piece, piece->status);
    }
    apply_piece_deinit(piece);
}

static void apply(struct sim_node *node)
{
    struct sim_member *m = member_of(node);
    struct apply_piece piece;
    if (m->log_fails) {
        piece = (struct apply_piece){
            .upto = m->apply_from - 1, .status = STATUS_CORRUPT, .log_failed = true};
    } else {
        (void)apply_run(&m->journal, &node->log, m->apply_from, m->apply_to, &piece);
    }
    report(node, &piece);
}

/* The transaction stays open until the records are settled. Meanwhile others read the views. */
static void apply_early(struct sim_node *node)
{
    struct sim_member *m = member_of(node);
    if (!m->is_validated) {
        size_t count = m->apply_to - m->apply_from + 1;
        apply_validate(&m->validated, &m->journal, m->early, count, &m->piece);
        m->is_validated = true;
    }
    if (m->settled != SIM_NOT_SETTLED) {
        (void)apply_settle(&m->validated, m->settled == SIM_COMMITTED);
        m->is_validated = false;
        m->early = NULL;
        report(node, &m->piece);
    }
}

/* The node ends while its records are judged. */
static void drop_early(struct sim_member *m)
{
    if (m->is_validated) {
        (void)apply_settle(&m->validated, false);
        apply_piece_deinit(&m->piece);
        m->is_validated = false;
    }
    m->early = NULL;
}

/* ---- a node ---- */

static int on_create(void *arg, struct sim_node *node, const struct driver_options *options,
    const struct driver_world *world, struct error *err)
{
    struct sim_group *g = arg;
    struct sim_member *m = member_of(node);
    const struct group_options group = {.driver = *options,
        .log = world->log,
        .journal = &m->journal,
        .are_views_flushed = true,
        .term = world->term,
        .vote = world->vote,
        .loss = world->loss,
        .is_uncertain = world->is_uncertain,
        .members = world->members,
        .behind_max = g->behind_max,
        .settings = g->settings != NULL ? sim_settings_start(g->settings, node) : NULL};
    struct driver_hooks hooks = *world->hooks;
    hooks.wall_clock_ms = on_wall_clock;
    const struct group_world group_world = {.hooks = &hooks,
        .clock = on_clock,
        .random = on_random,
        .wake = on_wake,
        .apply = on_apply,
        .validate = on_validate,
        .settle = on_settle,
        .flush_views = on_flush_views,
        .arg = node};
    m->apply_from = 0;
    m->woken = true;
    m->skew_ms = (int64_t)random_below(&g->random, SKEW_MAX_MS) - SKEW_MAX_MS / 2;
    m->stamp_index = 0;
    m->stamp_ms = 0;
    sim_views_start(&m->disk, node);
    int status = group_create(&m->group, &group, &group_world, err);
    node->driver = status == STATUS_OK ? group_driver(m->group) : NULL;
    node->pending_count = 0;
    if (status == STATUS_OK && g->settings != NULL) {
        sim_settings_started(g->settings, node, m->group);
    }
    if (status == STATUS_OK && node->full && !node->hung) {
        group_set_full(m->group, STATUS_FULL);
    }
    return status;
}

void sim_group_lose_views(struct sim_group *g, const struct sim_node *node)
{
    sim_views_clear(&g->members[node->id - 1].journal);
}

static void on_destroy(void *arg, struct sim_node *node)
{
    struct sim_group *g = arg;
    struct sim_member *m = member_of(node);
    drop_early(m);
    group_destroy(m->group);
    m->group = NULL;
    sim_views_stop(&m->disk, node);
    const bool is_lost = strikes(g, g->views_lost_percent) || !m->disk.is_flushed;
    if (is_lost && !m->disk.is_spoiled) {
        sim_views_clear(&m->journal);
    }
}

static void on_settled(void *arg, struct sim_node *node)
{
    (void)arg;
    struct sim_member *m = member_of(node);
    bool busy = true;
    for (unsigned i = 0; i < TURNS_MAX && busy && node->fatal[0] == '\0'; i++) {
        if (sim_views_end_flush(&m->disk, node)) {
            group_views_flushed(m->group, m->disk.is_flushed ? STATUS_OK : STATUS_BUSY);
        }
        m->woken = false;
        group_turn(m->group);
        sim_views_check_flushed(&m->disk, node);
        if (m->apply_from > 0 && !m->apply_hangs && node->sim->now_ms >= m->apply_ms) {
            (m->early != NULL ? apply_early : apply)(node);
        }
        busy = m->woken;
    }
    if (!sim_views_end_node(&m->disk, node) && group_differs(m->group) > 0) {
        sim_violation(node->sim, "node %" PRIu64 " finds that most others differ", node->id);
    }
}

static int on_receive(void *arg, struct sim_node *node, uint64_t from,
    const Zhurnal__Peer__V1__Frame *frame, struct error *err)
{
    (void)arg;
    return group_receive(member_of(node)->group, from, frame, err);
}

static void on_tick(void *arg, struct sim_node *node)
{
    (void)arg;
    group_tick(member_of(node)->group);
}

static void on_full(void *arg, struct sim_node *node, bool full)
{
    (void)arg;
    group_set_full(member_of(node)->group, full ? STATUS_FULL : STATUS_OK);
}

/* ---- clients ---- */

/* All answers must name the same index and time as the first. */
static void check_recorded(const struct sim_call *call, const struct group_answer *answer)
{
    struct sim *sim = call->node->sim;
    struct sim_client_entry *entry = &call->groups->entries[call->number];
    bool taken =
        answer->verdict->outcome == VERDICT_REFUSED && answer->verdict->rule == RULE_ENTRY_ID_TAKEN;
    entry->maybe = true;
    sim_acknowledge(call->node, answer->index);
    if (answer->verdict->outcome == VERDICT_DUPLICATE) {
        sim_violation(sim, "a client is told of a duplicate at %" PRIu64, answer->index);
    }
    if (taken) {
        return; /* Other bytes with the same id. They are recorded, and refused by the verdict. */
    }
    if (answer->verdict->outcome == VERDICT_REFUSED &&
        answer->recorded_at_ms < sim_school_begun_ms) {
        return; /* A leader that heard too few clocks has stamped a wrong time, and marked it. */
    }
    if (entry->effect_at != answer->index) {
        sim_violation(sim,
            "entry %" PRIu64 " is said to be recorded at %" PRIu64 ", its effect is at %" PRIu64,
            call->number, answer->index, entry->effect_at);
    }
    bool again = entry->index != 0;
    if (again &&
        (entry->index != answer->index || entry->mark != call->mark ||
            entry->recorded_at_ms != answer->recorded_at_ms)) {
        sim_violation(sim,
            "entry %" PRIu64 " was recorded at %" PRIu64 " with mark %u, and now at %" PRIu64
            " with mark %u",
            call->number, entry->index, entry->mark, answer->index, call->mark);
    }
    call->groups->count.again += again;
    entry->index = answer->index;
    entry->mark = call->mark;
    entry->recorded_at_ms = answer->recorded_at_ms;
    if (!is_reset(call->number)) {
        sim_read_elsewhere(call->groups, sim, call->number, answer->index);
    }
}

static void check_taken(const struct sim_call *call, const struct group_answer *answer)
{
    const struct sim_client_entry *entry = &call->groups->entries[call->number];
    bool known = entry->index != 0;
    if (known && (answer->taken_index != entry->index || call->mark == entry->mark)) {
        sim_violation(call->node->sim,
            "entry %" PRIu64 " is said to be taken at %" PRIu64 ", it stands at %" PRIu64,
            call->number, answer->taken_index, entry->index);
    }
}

static void on_answer(void *arg, const struct group_answer *answer)
{
    struct sim_call *call = arg;
    struct sim_group *g = call->groups;
    struct sim_client_entry *entry = &g->entries[call->number];
    if (++call->answers > 1) {
        sim_violation(call->node->sim, "a call is answered twice");
        return;
    }
    entry->calls--;
    call->status = answer->status;
    call->node->pending_count--;
    switch (answer->status) {
    case STATUS_OK:
        call->index = answer->index;
        g->count.recorded++;
        check_recorded(call, answer);
        break;
    case STATUS_ENTRY_ID_TAKEN:
        call->index = answer->taken_index;
        g->count.taken++;
        check_taken(call, answer);
        break;
    case STATUS_OUTCOME_UNKNOWN:
        g->count.unknown++;
        entry->maybe = true;
        break;
    case STATUS_NOT_LEADER:
    case STATUS_UNAVAILABLE:
    case STATUS_FULL:
    case STATUS_BUSY:
    case STATUS_VIEWS_DAMAGED:
        g->count.not_recorded++;
        break;
    case STATUS_UNAUTHENTICATED:
        assert(g->settings != NULL);
        g->settings->thief_refused++;
        break;
    case STATUS_PRECONDITION: /* No majority of the clocks agrees. */
        if (is_reset(call->number)) {
            g->count.not_recorded++;
            break;
        }
        /* fall through */
    default:
        sim_violation(call->node->sim, "a call is answered: %s", answer->sentence);
        break;
    }
}

/* Returns SIM_SCHOOL_SET_UP if no entry of the set-up is due. */
static uint64_t next_of_set_up(struct sim_group *g, const struct sim_node *node)
{
    uint64_t accepted = 0;
    while (accepted < SIM_SCHOOL_SET_UP && g->entries[accepted].effect_at != 0) {
        accepted++;
    }
    uint64_t next =
        sim_school_next(&g->writer, node->id, driver_status(node->driver).term, accepted);
    g->entry_count = next >= g->entry_count && next < SIM_SCHOOL_SET_UP ? next + 1 : g->entry_count;
    return next;
}

/* Apply gives a repetition no effect, so no answer shows that it has taken a place in the log. */
static void check_not_queued_again(const struct sim_call *call)
{
    uint64_t effect_at = call->groups->entries[call->number].effect_at;
    if (call->answers == 0 && effect_at != 0 &&
        effect_at <= group_status(member_of(call->node)->group).applied.index) {
        sim_violation(call->node->sim,
            "entry %" PRIu64 " is applied at %" PRIu64 ", and queued again", call->number,
            effect_at);
    }
}

static bool on_write(void *arg, struct sim_node *node)
{
    struct sim_group *g = arg;
    if (g->call_count == SIM_CALLS_MAX ||
        (g->settings != NULL && sim_settings_hold_up(g->settings, node))) {
        return false;
    }
    uint64_t number = next_of_set_up(g, node);
    bool again = number == SIM_SCHOOL_SET_UP && !node->sim->quiet &&
        g->entry_count > SIM_SCHOOL_SET_UP && strikes(g, AGAIN_PERCENT);
    if (number == SIM_SCHOOL_SET_UP) {
        number = again ? random_next(&g->random) % g->entry_count : g->entry_count++;
    }
    if (node->sim->quiet && is_reset(number)) {
        number = g->entry_count++; /* Without a majority of clocks a reset would be refused. */
    }
    struct sim_call *call = &g->calls[g->call_count++];
    *call = (struct sim_call){.groups = g,
        .node = node,
        .number = number,
        .mark = again && number >= SIM_SCHOOL_SET_UP && strikes(g, OTHER_BYTES_PERCENT)
            ? OTHER_MARK
            : SIM_SCHOOL_MARK,
        .status = STATUS_OK};
    const Zhurnal__V1__Principal *sender =
        is_reset(number) ? &ledger_operator : sim_school_sender(number);
    const struct group_request request = {.raw = request_of(g, number, call->mark),
        .principal = g->settings != NULL && number >= SIM_SCHOOL_SET_UP
            ? sim_settings_write(g->settings, node, sender)
            : sender,
        .received_by = node->id,
        .answer = on_answer,
        .arg = call};
    g->count.calls++;
    g->entries[number].calls++;
    if (g->entries[number].called_ms == 0) {
        g->entries[number].called_ms = node->sim->now_ms;
    }
    node->pending_count++;
    group_submit(member_of(node)->group, &request);
    check_not_queued_again(call);
    if (call->answers > 0 && call->status != STATUS_OK) {
        g->writer = (struct sim_school_writer){0}; /* The next one would come without this one. */
    }
    return call->answers == 0 || call->status == STATUS_OK;
}

/* ---- at the end ---- */

/* Without a majority of clocks an entry may be stamped too early, and says so. */
static void check_clock(
    struct sim *sim, const struct sim_client_entry *known, const struct record *record)
{
    Zhurnal__V1__Entry *entry =
        zhurnal__v1__entry__unpack(NULL, record->payload.size, record->payload.data);
    assert(entry != NULL);
    int64_t at_ms = entry->recorded_at_ms - sim_school_begun_ms;
    if (!entry->clock_untrusted && at_ms < (int64_t)known->called_ms - OFF_MAX_MS) {
        sim_violation(sim,
            "entry %" PRIu64 " was sent at %" PRIu64 " ms, and is stamped with %" PRId64 " ms",
            record->index, known->called_ms, at_ms);
    }
    zhurnal__v1__entry__free_unpacked(entry, NULL);
}

/* The entry must be where it was reported, with these bytes. */
static void check_told(struct sim *sim, const struct sim_call *call, struct log_reader *reader)
{
    struct arena arena;
    struct record record;
    struct entry entry;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    bool reads = log_read(reader, call->index, &record) && record.kind == RECORD_COMMAND &&
        entry_decode(record.payload, &arena, &entry) == STATUS_OK;
    if (!reads || sim_school_number(entry.draft->entry_id.data) != call->number ||
        (mark_of(entry.draft) == call->mark) != (call->status == STATUS_OK)) {
        sim_violation(sim, "entry %" PRIu64 " does not stand at %" PRIu64 ", as a client was told",
            call->number, call->index);
    } else {
        check_clock(sim, &call->groups->entries[call->number], &record);
    }
    arena_reset(&arena);
}

/* Every entry names the clock epoch that a replay finds. */
static void check_epochs(struct sim *sim, const struct sim_group *g, struct log_reader *reader)
{
    struct record record;
    uint32_t epoch = 0;
    for (uint64_t index = 1; log_read(reader, index, &record); index++) {
        if (record.kind != RECORD_COMMAND) {
            continue;
        }
        Zhurnal__V1__Entry *entry =
            zhurnal__v1__entry__unpack(NULL, record.payload.size, record.payload.data);
        Zhurnal__V1__Draft *draft =
            zhurnal__v1__draft__unpack(NULL, entry->draft.len, entry->draft.data);
        uint64_t number = sim_school_number(draft->entry_id.data);
        epoch += is_reset(number) && g->entries[number].effect_at == index;
        if (entry->clock_epoch != epoch) {
            sim_violation(sim, "entry %" PRIu64 " names clock epoch %u, and a replay finds %u",
                index, entry->clock_epoch, epoch);
        }
        zhurnal__v1__draft__free_unpacked(draft, NULL);
        zhurnal__v1__entry__free_unpacked(entry, NULL);
    }
}

/* A deposed leader must have answered all its clients, even if it keeps running. */
static void on_check(void *arg, struct sim *sim)
{
    struct sim_group *g = arg;
    struct log_reader reader;
    log_reader_open(&reader, &sim->nodes[0].log);
    for (size_t i = 0; i < g->call_count; i++) {
        const struct sim_call *call = &g->calls[i];
        if (call->answers == 0) {
            sim_violation(sim, "node %" PRIu64 " does not answer a call", call->node->id);
        } else if (call->index != 0) {
            check_told(sim, call, &reader);
        }
    }
    check_epochs(sim, g, &reader);
    if (g->settings != NULL) {
        sim_settings_check_end(g->settings, sim, &reader);
    }
    (void)log_reader_close(&reader);
}

/* ---- lives ---- */

void sim_group_open(struct sim_group *g, const char *directory)
{
    *g = (struct sim_group){.app = {.create = on_create,
                                .destroy = on_destroy,
                                .write = on_write,
                                .settled = on_settled,
                                .receive = on_receive,
                                .tick = on_tick,
                                .full = on_full,
                                .set_clock = on_set_clock,
                                .check = on_check}};
    g->app.arg = g;
    g->calls = calloc(SIM_CALLS_MAX, sizeof *g->calls);
    g->entries = calloc(SIM_CALLS_MAX, sizeof *g->entries);
    g->validated = calloc(INDEXES_MAX, sizeof *g->validated);
    assert(g->calls != NULL && g->entries != NULL && g->validated != NULL);
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        char path[512];
        snprintf(path, sizeof path, "%s/group%u", directory, i + 1);
        g->members[i].groups = g;
        sim_views_open(&g->members[i].disk, &g->members[i].journal, path, &g->random);
    }
}

void sim_group_close(struct sim_group *g)
{
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        sim_views_close(&g->members[i].disk);
    }
    free(g->calls);
    free(g->entries);
    free(g->validated);
}

void sim_group_reset(struct sim_group *g, uint64_t seed)
{
    static const unsigned lags[] = {0, 5, 100, 1000};
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        sim_views_reset(&g->members[i].disk);
        g->members[i].jump_ms = 0;
    }
    g->random.state = seed ^ 0x67726f7570U;
    g->lag_max_ms = lags[random_below(&g->random, sizeof lags / sizeof *lags)];
    g->liar = random_below(&g->random, SIM_NODES_MAX);
    g->views_lost_percent = VIEWS_LOST_PERCENT;
    g->call_count = 0;
    g->entry_count = 0;
    g->writer = (struct sim_school_writer){0};
    memset(g->entries, 0, SIM_CALLS_MAX * sizeof *g->entries);
    memset(g->validated, 0, INDEXES_MAX * sizeof *g->validated);
}
