/* Records that the disk does not give back as they were written. A bit of the file has flipped, or
 * a page is lost, misplaced, has a sector of garbage, or cannot be read. The page of LMDB's map is
 * then replaced: in the last case by one that the kernel answers with a real SIGBUS.
 *
 * Only old records are damaged, and each on one node at a time. So the cluster still has all of
 * them, and nobody may give up his log. */
#include "tests/lib/page_fault.h"
#include "tests/lib/sim/sim.h"

#include <assert.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

enum { PAGE = SIM_PAGE, LOOK_MAX_MS = 500 };

/* ---- LMDB's pages ---- */

static uint8_t *page_of(const void *data)
{
    return (uint8_t *)((uintptr_t)data & ~(uintptr_t)(PAGE - 1));
}

/* Each page begins with its number. */
static uint64_t number_of(const uint8_t *page)
{
    uint64_t number;
    memcpy(&number, page, sizeof number);
    return number;
}

/* Where LMDB has the end of the record's header: an empty payload may point to the next page.
 * NULL: it is still in memory, or cannot be read. */
static const uint8_t *place_of(struct log_reader *reader, uint64_t index)
{
    struct record record;
    return index < reader->view.first && log_read(reader, index, &record) ? record.payload.data - 1
                                                                          : NULL;
}

static void make_hole(uint8_t *page, const struct sim_damage *damage)
{
    int fd = memfd_create("hole", MFD_CLOEXEC);
    bool is_made = fd >= 0 && (!damage->is_read || write(fd, damage->content, PAGE) == PAGE);
    void *hole = mmap(page, PAGE, PROT_READ, MAP_SHARED | MAP_FIXED, fd, 0);
    assert(is_made && hole == page);
    (void)hole;
    (void)close(fd);
}

/* Where LMDB has its file in memory. */
static uint8_t *find_map(struct sim_node *node)
{
    struct log_reader reader;
    log_reader_open(&reader, &node->log);
    const uint8_t *first = place_of(&reader, 1);
    assert(first != NULL);
    uint8_t *map = page_of(first) - number_of(page_of(first)) * PAGE;
    (void)log_reader_close(&reader);
    return map;
}

void sim_damage_remains(struct sim_node *node)
{
    for (size_t i = 0; i < node->damage_count; i++) {
        if (node->damages[i].hole != 0) {
            make_hole(find_map(node) + node->damages[i].hole * PAGE, &node->damages[i]);
        }
    }
}

void sim_damage_written_over(struct sim_node *node)
{
    size_t left = 0;
    for (size_t i = 0; i < node->damage_count; i++) {
        if (node->damages[i].hole == 0) {
            node->damages[left++] = node->damages[i];
        }
    }
    node->damage_count = left;
}

/* ---- which records ---- */

bool sim_is_damaged(const struct sim_node *node, uint64_t first, uint64_t last)
{
    for (size_t i = 0; i < node->damage_count; i++) {
        if (node->damages[i].first <= last && node->damages[i].last >= first) {
            return true;
        }
    }
    return false;
}

static bool is_damaged_somewhere(const struct sim *sim, uint64_t first, uint64_t last)
{
    for (unsigned i = 0; i < sim->options.nodes; i++) {
        if (sim_is_damaged(&sim->nodes[i], first, last)) {
            return true;
        }
    }
    return false;
}

/* Sets *first and *last to the records on the page of this one. Damaged ones count as if they were
 * there. */
static void find_range(const struct sim_node *node, struct log_reader *reader, uint64_t index,
    struct sim_damage *found)
{
    const uint8_t *page = page_of(place_of(reader, index));
    found->first = found->last = index;
    while (sim_is_damaged(node, found->first - 1, found->first - 1) ||
        (found->first > 1 && page_of(place_of(reader, found->first - 1)) == page)) {
        found->first--;
    }
    while (sim_is_damaged(node, found->last + 1, found->last + 1) ||
        page_of(place_of(reader, found->last + 1)) == page) {
        found->last++;
    }
}

static void flip(struct sim_node *node, const uint8_t *page, const uint8_t *at)
{
    uint8_t byte = *at ^ (uint8_t)(1U << random_below(&node->sim->random, 8));
    off_t offset = (off_t)(number_of(page) * PAGE) + (at - page);
    ssize_t written = pwrite(node->files.log_env.reserve.fd, &byte, 1, offset);
    assert(written == 1);
    (void)written;
}

/* If a truncation leaves less than a quarter of a page, LMDB moves records from the page before. A
 * node gives up its log if that one is damaged. A page fills from its end. */
static bool is_far_from_the_end(
    const struct sim_node *node, struct log_reader *reader, const struct sim_damage *found)
{
    struct sim_damage next;
    find_range(node, reader, found->last + 1, &next);
    uint64_t committed = log_bounds(reader).committed;
    const uint8_t *enrolments = place_of(reader, next.last < committed ? next.last : committed);
    return enrolments != NULL && PAGE - (enrolments - page_of(enrolments)) > PAGE / 4;
}

/* The log is appended, so the place of a lost write mostly has zeros. Returns what has happened. */
static const char *spoil(
    struct sim_node *node, struct log_reader *reader, const uint8_t *page, struct sim_damage *found)
{
    struct random_stream *random = &node->sim->random;
    uint64_t other = 1 + random_below(random, (unsigned)reader->view.first - 1);
    found->is_read = true;
    switch (random_below(random, 5)) {
    case 0:
        return "has lost a write of its log";
    case 1:
        memcpy(found->content,
            page_of(place_of(reader, sim_is_damaged(node, other, other) ? 1 : other)), PAGE);
        return "has misplaced a write of its log";
    case 2:
        memcpy(found->content, page, PAGE);
        page_fault_garble(found->content, PAGE, random);
        return "has garbage in its log";
    default:
        found->is_read = false;
        return "has a sector that is not read";
    }
}

static void damage(struct sim_node *node, uint64_t index, struct log_reader *reader)
{
    const uint8_t *data = place_of(reader, index);
    uint8_t *page = page_of(data);
    struct sim_damage found = {0};
    find_range(node, reader, index, &found);
    /* The next record is written to the last page. */
    bool old = found.first > 1 && found.last < log_bounds(reader).committed &&
        found.last + 1 < reader->view.first;
    if (!old || is_damaged_somewhere(node->sim, found.first, found.last)) {
        return;
    }
    const char *what = "has a flipped bit";
    if (random_below(&node->sim->random, 4) > 0 && is_far_from_the_end(node, reader, &found)) {
        found.hole = number_of(page);
        what = spoil(node, reader, page, &found);
        make_hole(page, &found);
        node->sim->count.sectors++;
    } else {
        found = (struct sim_damage){.first = index, .last = index};
        flip(node, page, data - 1); /* In the checksum: a payload may be empty. */
    }
    node->damages[node->damage_count++] = found;
    node->sim->count.damaged += found.last + 1 - found.first;
    sim_trace_node(node, what);
    sim_schedule_look(node);
}

void sim_damage_some(struct sim *sim)
{
    struct sim_node *node = &sim->nodes[random_below(&sim->random, sim->options.nodes)];
    struct log_reader reader;
    log_reader_open(&reader, &node->log);
    uint64_t index = 2 + random_below(&sim->random, (unsigned)log_bounds(&reader).committed + 1);
    if (index < log_bounds(&reader).committed && index < reader.view.first &&
        node->damage_count < SIM_DAMAGES_MAX && node->state.loss == STATE_WHOLE &&
        !sim_is_damaged(node, index, index)) {
        damage(node, index, &reader);
    }
    (void)log_reader_close(&reader);
}

void sim_damage_record(struct sim_node *node, uint64_t index)
{
    assert(node->damage_count < SIM_DAMAGES_MAX);

    fault_in_log(&node->log, index, bytes_of("", 1));
    node->damages[node->damage_count++] = (struct sim_damage){.first = index, .last = index};
    sim_schedule_look(node);
}

/* ---- finding it, as node/upkeep/log_check.c does ---- */

void sim_schedule_look(struct sim_node *node)
{
    const struct sim_event event = {.type = SIM_EVENT_LOOK,
        .at_ms = node->sim->now_ms + random_below(&node->sim->random, LOOK_MAX_MS),
        .to = (unsigned)(node->id - 1),
        .stamp = node->life};
    sim_schedule(node->sim, &event);
}

void sim_found_damage(struct sim_node *node, uint64_t index)
{
    (void)driver_repair(node->driver, index);
}

/* The first record that cannot be read; 0: there is none. */
uint64_t sim_find_damage(const struct sim_node *node)
{
    for (size_t i = 0; i < node->damage_count; i++) {
        for (uint64_t at = node->damages[i].first; at <= node->damages[i].last; at++) {
            struct record *record;
            size_t found;
            int status = log_read_from(&node->log, at, 1, 1, &record, &found);
            free(record);
            if (status != STATUS_OK) {
                return at;
            }
        }
    }
    return 0;
}

void sim_look(struct sim_node *node)
{
    uint64_t index = sim_find_damage(node);
    if (index > 0) {
        sim_found_damage(node, index);
        sim_settle(node);
    }
    if (index > 0 && node->up) {
        sim_schedule_look(node);
    }
}
