/* Lost, misplaced and garbage sectors in the write-ahead file. A node reads that file only when it
 * starts, so they are put there just before. */
#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include "storage/write_ahead_private.h"
#include "tests/lib/sim/sim.h"

#include <assert.h>
#include <inttypes.h>

enum { BAD_COPIES_MAX = 12, BLOCK_LOSS_PERMILLE = 300, ALONE_ELECTIONS = 8, WRITES_MAX = 3 };

static size_t place_of(const struct sim_node *node, uint64_t number, unsigned copy)
{
    return (size_t)write_ahead_offset(&node->files.ahead, number, copy);
}

static const uint8_t *block_of(const struct sim_node *node, uint64_t number, unsigned copy)
{
    return node->ahead.written + place_of(node, number, copy);
}

static bool is_sound(const uint8_t *block)
{
    return get_u32_le(block + AT_CRC) ==
        crc32c(0, block + AT_NUMBER, WRITE_AHEAD_BLOCK_SIZE - AT_NUMBER);
}

static bool is_right(const uint8_t *block, uint64_t number)
{
    return is_sound(block) && (get_u64_le(block + AT_NUMBER) & ~WRITE_AHEAD_FIRST_MARK) == number;
}

static void spoil(struct sim_node *node, uint64_t number, unsigned copy, enum torn_fault fault)
{
    torn_disk_spoil(&node->ahead, place_of(node, number, copy), fault, node->ahead_size);
    node->sim->count.sectors++;
}

static enum torn_fault any_fault(struct sim_node *node)
{
    return (enum torn_fault)random_below(&node->sim->random, TORN_FAULTS);
}

/* The first block of the frame that ends before this number. 0: LMDB has all that is before it. */
static uint64_t frame_before(const struct sim_node *node, uint64_t number)
{
    while (number > node->files.filled) {
        number -= WRITE_AHEAD_PAGE_BLOCKS;
        for (unsigned copy = 0; copy < WRITE_AHEAD_COPIES; copy++) {
            const uint8_t *block = block_of(node, number, copy);
            if (is_right(block, number) &&
                (get_u64_le(block + AT_NUMBER) & WRITE_AHEAD_FIRST_MARK)) {
                return number;
            }
        }
    }
    return 0;
}

/* ---- each block keeps one copy ---- */

/* Before the last frame, both copies must have been flushed. In it and in the page behind it, a
 * power cut may have taken one already. */
static void spoil_single_copies(struct sim_node *node)
{
    struct random_stream *random = &node->sim->random;
    uint64_t first = node->files.filled;
    uint64_t end = node->files.ahead.next;
    uint64_t last_frame = frame_before(node, end);
    uint64_t choices = random_next(random); /* The same block never loses the other copy too. */
    unsigned pages = (unsigned)((end - first) / WRITE_AHEAD_PAGE_BLOCKS) + 1;
    for (unsigned n = random_below(random, BAD_COPIES_MAX); n > 0; n--) {
        /* Most frames are small, and only the first blocks of their page count. */
        unsigned some = 1 + random_below(random, WRITE_AHEAD_PAGE_BLOCKS);
        uint64_t number = first + (uint64_t)random_below(random, pages) * WRITE_AHEAD_PAGE_BLOCKS +
            random_below(random, some);
        unsigned copy = choices >> number % 64 & 1;
        const uint8_t *other = block_of(node, number, 1 - copy);
        if (number < last_frame || (number < end ? is_right(other, number) : is_sound(other))) {
            spoil(node, number, copy, any_fault(node));
        }
    }
}

/* ---- one block loses both ---- */

/* A stale copy in the last frame would look like a power cut, so there both become garbage. False:
 * there is no such frame. */
static bool lose_block(struct sim_node *node, enum sim_block_loss loss)
{
    uint64_t number = node->files.ahead.next;
    for (unsigned back = SIM_BEHIND_LAST_FRAME; back < loss && number > 0; back++) {
        number = frame_before(node, number);
    }
    for (unsigned copy = 0; copy < WRITE_AHEAD_COPIES && number > 0; copy++) {
        spoil(node, number, copy, loss == SIM_IN_EARLIER_FRAME ? any_fault(node) : TORN_GARBAGE);
    }
    return number > 0;
}

/* The checker goes on with what is left. */
static void note_what_is_left(struct sim_node *node)
{
    struct log_reader reader;
    struct record record;
    log_reader_open(&reader, &node->log);
    node->disk.last = 0;
    while (log_read(&reader, node->disk.last + 1, &record)) {
        sim_log_set(&node->disk, record.index, sim_entry_of(&record));
    }
    int status = log_reader_close(&reader);
    assert(status == STATUS_OK);
    node->lost = node->restored = true;
    if (node->disk.last ==
        0) { /* It was copied a moment ago. A start misses the founding record. */
        sim_lose_log(node);
    }
}

/* ---- before a start ---- */

static enum sim_block_loss any_loss(struct sim *sim)
{
    return (enum sim_block_loss)(1 + random_below(&sim->random, SIM_IN_EARLIER_FRAME));
}

/* One node in a life may lose both copies, when it has more than the founding record. */
static enum sim_block_loss choose_loss(struct sim_node *node)
{
    struct sim *sim = node->sim;
    enum sim_block_loss loss = node->block_loss;
    node->block_loss = SIM_NO_BLOCK;
    if (loss == SIM_NO_BLOCK && node->id == sim->options.bad_disk && node->disk.last > 1 &&
        sim_strikes(sim, BLOCK_LOSS_PERMILLE)) {
        loss = any_loss(sim);
    }
    return loss;
}

void sim_spoil_sectors(struct sim_node *node)
{
    struct sim *sim = node->sim;
    if (!sim->options.sectors || !write_ahead_is_open(&node->files.ahead)) {
        return;
    }
    bool uncertain = log_is_uncertain(&node->log);
    spoil_single_copies(node);
    enum sim_block_loss loss = choose_loss(node);
    bool both = loss != SIM_NO_BLOCK && lose_block(node, loss);
    if (sim_disk_reopen(node) != STATUS_OK) {
        /* The first block of a torn frame also shows that the one before had been flushed. */
        if (!both || loss == SIM_BEHIND_LAST_FRAME) {
            sim_violation(sim, "node %" PRIu64 " gives up a log that lacks nothing", node->id);
        }
        torn_disk_wipe(&node->ahead, node->ahead_size); /* It must open to be emptied. */
        int status = sim_disk_reopen(node);
        assert(status == STATUS_OK);
        sim_lose_log(node);
        sim->count.losses++;
        return;
    }
    if (both && loss != SIM_BEHIND_LAST_FRAME) {
        note_what_is_left(node);
    }
    if (log_is_uncertain(&node->log) && !uncertain && !both) {
        sim_violation(sim, "node %" PRIu64 " is in doubt, and each block has a copy", node->id);
    }
    sim->count.uncertainties += log_is_uncertain(&node->log);
}

/* ---- a power cut that makes the most of it ---- */

void sim_cut_power_of_all(struct sim *sim)
{
    struct sim_node *leader = sim_leader(sim);
    struct sim_node *node = &sim->nodes[random_below(&sim->random, sim->options.nodes)];
    node = sim->options.bad_disk > 0 ? sim_node(sim, sim->options.bad_disk) : node;
    if (leader == NULL || leader == node) {
        return;
    }
    /* Just so many get the entries that they are committed. */
    unsigned lagging = sim->options.nodes / 2;
    sim_net_repair(sim);
    for (unsigned i = 0; i < sim->options.nodes && lagging > 0; i++) {
        if (&sim->nodes[i] != leader && &sim->nodes[i] != node) {
            sim_net_part(sim, leader, &sim->nodes[i], true);
            lagging--;
        }
    }
    for (unsigned n = 1 + random_below(&sim->random, WRITES_MAX); n > 0 && leader->up; n--) {
        (void)sim_submit(leader, 1);
        sim_rest(sim, sim->options.heartbeat_ms);
    }
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        sim_net_part(sim, leader, &sim->nodes[i], true);
        if (sim->nodes[i].up) {
            sim_crash(&sim->nodes[i]);
        }
    }
    if (sim->options.bad_disk > 0 && node->disk.last > 1) {
        node->block_loss = any_loss(sim);
    }
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        if (&sim->nodes[i] != leader) {
            sim_start(&sim->nodes[i]);
        }
    }
    sim_rest(sim, ALONE_ELECTIONS * (uint64_t)sim->options.election_ms);
    struct sim_node *next = sim_leader(sim);
    if (next != NULL) {
        (void)sim_submit(next, 1);
        sim_rest(sim, sim->options.heartbeat_ms);
    }
}

/* ---- after the faults ---- */

bool sim_needs_operator(const struct sim *sim)
{
    unsigned lost = 0;
    unsigned uncertain = 0;
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        const struct state *state = &sim->nodes[i].state;
        lost += state->loss != STATE_WHOLE;
        uncertain += state->loss == STATE_WHOLE && state->is_uncertain;
    }
    return lost > 0 && uncertain > 0 && lost + uncertain > (sim->options.nodes - 1) / 2;
}

void sim_check_no_uncertainty(struct sim *sim)
{
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        if (sim_has_all(sim, i) && sim->nodes[i].state.is_uncertain) {
            sim_violation(sim, "node %u stays in doubt", i + 1);
        }
    }
}
