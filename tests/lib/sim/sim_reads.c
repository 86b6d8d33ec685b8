/* Readers that were told of an entry by one node, and ask another one for it: with min_index, as
 * node/service/read.c does it. They must find the entry. */
#include "base/integer.h"
#include "tests/lib/sim/sim_group.h"

#include <inttypes.h>

static void look(struct sim_reader *reader)
{
    struct sim_member *m = reader->member;
    struct txn views;
    uint8_t entry_id[UUID_SIZE];
    uint8_t hash[SHA256_SIZE];
    uint64_t found = 0;
    put_u64_be(entry_id, reader->number);
    put_u64_be(entry_id + 8, reader->number);
    txn_begin_read(&views, &m->journal.views.env);
    bool reads = journal_find(&views, &m->journal, reader->school, entry_id, &found, hash);
    txn_abort(&views);
    if (views.status != STATUS_VIEWS_DAMAGED && (!reads || found != reader->watch.index)) {
        sim_violation(reader->sim,
            "a reader asks for %" PRIu64 ", and does not find entry %" PRIu64 " there",
            reader->watch.index, reader->number);
    }
    m->groups->count.reads++;
}

static void on_reached(struct group_watch *watch, bool stopped)
{
    struct sim_reader *reader = (struct sim_reader *)watch;
    if (!stopped) {
        look(reader);
    }
}

void sim_read_elsewhere(struct sim_group *g, struct sim *sim, uint64_t number, uint64_t index)
{
    struct sim_reader *reader = &g->readers[random_below(&g->random, SIM_READERS)];
    struct sim_member *m = &g->members[random_below(&g->random, sim->options.nodes)];
    if (g->nobody_reads || reader->watch.next != NULL || m->group == NULL) {
        return;
    }
    *reader = (struct sim_reader){.watch = {.index = index, .reached = on_reached},
        .sim = sim,
        .member = m,
        .school = number == 0 ? 0 : SIM_SCHOOL,
        .number = number};
    if (index <= group_status(m->group).applied.index) {
        look(reader);
    } else {
        group_expect_commit(m->group, index);
        group_watch(m->group, &reader->watch);
    }
}
