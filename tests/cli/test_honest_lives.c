/* Seeded lives of honest clusters, with recoveries and restores: no witness ever says "changed".
 *
 * The journal with its trees, GetProof, the rules of `recover` and `restore`, their membership
 * record and the witness's comparison are those of the product. Raft is a model here: logs are
 * lists in memory, and a step commits an entry, copies a log or leaves an uncommitted tail. After a
 * recovery the old cluster may live on, and witnesses may ask any node of either.
 *
 * ZHURNAL_HONEST_FIRST is the first seed, and ZHURNAL_HONEST_LIVES the number of lives. */
#include "cli/repair/new_epoch.h"
#include "journal/entry/entry.h"
#include "journal/reads/get_proof.h"
#include "proto/proof/comparison.h"
#include "storage/members.h"
#include "tests/lib/environment.h"
#include "tests/lib/ledger.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum {
    LIVES = 2000,
    LIVES_TO_FIND = 20000, /* A broken rule must show within so many. */
    STEPS = 70,
    BURST_MAX = 24, /* More than a row of the tree has. */
    RECORDS_MAX = 256,
    EPOCHS_MAX = STEPS + 1,
    SCHOOLS = 2,
    NODES = 3,
    CLUSTERS = 2,
    BACKUPS = 4,
    WITNESSES = 2,
    ARENA = 1 << 20,
};

/* Each of these is what a program would do that lacks one rule. */
enum flaw {
    NO_FLAW,
    ONE_ORIGIN,      /* The origin does not name the epoch. */
    SIGNS_TAIL,      /* A node signs what is not committed. */
    SIGNS_EARLY,     /* It signs before the first record of its epoch. */
    ALL_CERTAIN,     /* recover calls its tail certain. */
    UNTIL_FORGETS,   /* restore --until ignores the recoveries that it leaves out. */
    TRUSTS_BACKUP,   /* restore trusts a backup that lacks the first record of its epoch. */
    TRUSTS_RECOVERY, /* recover trusts a log that lacks it. */
    FLAWS,
};

/* Records are never changed, and no two have the same payload. So a log is a list of pointers. */
struct item {
    enum record_kind kind;
    struct bytes payload;
    uint64_t epoch; /* Of a membership. */
};

struct list {
    size_t count;
    const struct item *items[RECORDS_MAX];
};

struct node {
    uint64_t epoch;
    struct list log;
    size_t committed, applied;
    bool is_stuck; /* Its `recover` was interrupted. It still answers, and takes no more records. */
};

struct cluster {
    struct list committed;
    struct node nodes[NODES];
};

struct history {
    size_t size, recovery_count;
    uint8_t leaves[RECORDS_MAX][SHA256_SIZE];
    struct proof_recovery recoveries[EPOCHS_MAX];
};

/* The longest history that was signed under one origin. */
struct origin {
    uint64_t epoch;
    struct history longest[SCHOOLS];
};

static struct life {
    struct random_stream random;
    struct cluster clusters[CLUSTERS];
    size_t cluster_count, entries_used, epoch_count, backup_count, origin_count;
    struct item epochs[EPOCHS_MAX];
    struct node backups[BACKUPS]; /* Each has the epoch of its node, and what that had applied. */
    struct history witnesses[WITNESSES][SCHOOLS];
    const char *violation;
} life;

static struct world {
    enum flaw flaw;
    struct ledger ledger;
    struct journal journal;
    struct list applied; /* What the journal holds. */
    struct item founding, barrier, entries[RECORDS_MAX];
    struct arena validating, answering;
    struct origin origins[EPOCHS_MAX + 1];
    uint64_t words[WITNESS_CHANGED + 1], recoveries, restores;
} world;

static unsigned below(size_t bound)
{
    return random_below(&life.random, (unsigned)bound);
}

/* ---- records ---- */

static struct item make_entry(uint64_t number)
{
    struct school_draft *draft = ledger_begin(&world.ledger, 20260901);
    const struct entry_stamp stamp = {
        .recorded_at_ms = draft->at_ms, .principal = &ledger_front_end, .level = JOURNAL_LEVEL_MAX};
    struct school_entry entry = {0};
    struct submission submission;
    uint8_t *payload;
    size_t size;
    draft->draft.school = number % 3 == 0 ? 0 : LEDGER_SCHOOL;
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = number + 1;
    person->surname_part =
        draft_part(draft, number + 1, ZHURNAL__V1__BASIS__BASIS_LAW, number % 5 == 0 ? "Ким" : "");
    draft_end(draft, &entry);
    assert_int_equal(submission_decode(entry.request, &world.answering, &submission, NULL), 0);
    assert_int_equal(entry_encode(&submission, &stamp, &payload, &size), STATUS_OK);
    arena_reset(&world.answering);
    return (struct item){.kind = RECORD_COMMAND, .payload = bytes_of(payload, size)};
}

static struct item make_founding(void)
{
    static char address[] = "127.0.0.1:1";
    Zhurnal__Peer__V1__Member member = ZHURNAL__PEER__V1__MEMBER__INIT;
    Zhurnal__Peer__V1__Member *members = &member;
    Zhurnal__Peer__V1__Membership membership = ZHURNAL__PEER__V1__MEMBERSHIP__INIT;
    member.node = 1;
    member.address = address;
    member.role = ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_VOTER;
    membership.members = &members;
    membership.n_members = 1;
    membership.epoch = 1;
    membership.level = JOURNAL_LEVEL_MAX;
    uint8_t *payload = malloc(zhurnal__peer__v1__membership__get_packed_size(&membership));
    assert_non_null(payload);
    size_t size = zhurnal__peer__v1__membership__pack(&membership, payload);
    return (struct item){.kind = RECORD_MEMBERSHIP, .payload = bytes_of(payload, size), .epoch = 1};
}

static void free_item(const struct item *item)
{
    free((void *)(uintptr_t)item->payload.data);
}

/* The first records of epochs keep their room. */
static void add_entry(struct list *list)
{
    if (life.entries_used < RECORDS_MAX - EPOCHS_MAX - 1) {
        size_t number = life.entries_used++;
        list->items[list->count++] = below(8) == 0 ? &world.barrier : &world.entries[number];
    }
}

static struct record record_at(const struct list *list, size_t index)
{
    const struct item *item = list->items[index - 1];
    return (struct record){.index = index, .term = 1, .kind = item->kind, .payload = item->payload};
}

/* The index of the newest membership up to this one. 0: there is none. */
static size_t membership_at(const struct list *list, size_t index)
{
    while (index > 0 && list->items[index - 1]->kind != RECORD_MEMBERSHIP) {
        index--;
    }
    return index;
}

static bool begins_with(const struct list *list, const struct list *first, size_t count)
{
    return count <= list->count && count <= first->count &&
        memcmp(list->items, first->items, count * sizeof(const struct item *)) == 0;
}

/* ---- the one journal, which stands in for the views of each node in turn ---- */

static void clear_journal(void)
{
    struct journal *journal = &world.journal;
    struct txn txn;
    txn_begin_write(&txn, &journal->views.env);
    for (size_t i = 0; i < JOURNAL_SUMMED; i++) {
        txn_clear(&txn, journal->sums[i].rows.table);
    }
    txn_clear(&txn, journal->state.table);
    txn_clear(&txn, journal->views.stamp);
    assert_int_equal(txn_commit(&txn), STATUS_OK);
    atomic_store(&journal->views.env.progress, 0);
    world.applied.count = 0;
}

static void apply(const struct list *log, size_t to)
{
    struct txn txn;
    if (to < world.applied.count || !begins_with(log, &world.applied, world.applied.count)) {
        clear_journal();
    }
    journal_begin(&txn, &world.journal);
    for (size_t index = world.applied.count + 1; index <= to; index++) {
        const struct record record = record_at(log, index);
        struct verdict verdict;
        assert_int_equal(
            journal_apply(&txn, &world.journal, &record, &world.validating, &verdict), 0);
        arena_reuse(&world.validating);
        world.applied.items[world.applied.count++] = log->items[index - 1];
    }
    assert_int_equal(journal_commit(&txn, &world.journal), STATUS_OK);
}

/* False: the node signs nothing. */
static bool get_history(uint64_t epoch, size_t school, struct history *history)
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    struct get_proof answer = {.checkpoint.epoch = epoch, .arena = &world.answering};
    uint8_t root[SHA256_SIZE];
    struct txn txn;
    request.school = school == 0 ? 0 : LEDGER_SCHOOL;
    request.leaves_from = 1;
    arena_reuse(&world.answering);
    txn_begin_read(&txn, &world.journal.views.env);
    int status = get_proof_answer(&txn, &world.journal, &request, &answer);
    txn_abort(&txn);
    if (status == STATUS_UNAVAILABLE) {
        return false;
    }
    assert_int_equal(status, STATUS_OK);
    const struct bytes leaves = bytes_of(answer.reply.leaves.data, answer.reply.leaves.len);
    merkle_root_of(leaves, root);
    assert_memory_equal(root, answer.checkpoint.root, SHA256_SIZE);
    history->size = answer.checkpoint.size;
    (void)row_put(history->leaves[0], leaves.data, leaves.size);
    history->recovery_count = answer.reply.n_recoveries;
    for (size_t i = 0; i < history->recovery_count; i++) {
        const Zhurnal__V1__Recovery *recovery = answer.reply.recoveries[i];
        history->recoveries[i] = (struct proof_recovery){recovery->epoch, recovery->kept};
    }
    return true;
}

/* ---- witnesses ---- */

static void check_origin(uint64_t epoch, size_t school, const struct history *shown)
{
    size_t at = 0;
    while (at < life.origin_count && world.origins[at].epoch != epoch) {
        at++;
    }
    struct origin *origin = &world.origins[at];
    if (at == life.origin_count) {
        life.origin_count++;
        origin->epoch = epoch;
        origin->longest[0].size = origin->longest[1].size = 0;
    }
    struct history *longest = &origin->longest[school];
    size_t common = longest->size < shown->size ? longest->size : shown->size;
    if (memcmp(longest->leaves, shown->leaves, common * SHA256_SIZE) != 0) {
        life.violation = "two trees of one origin contradict each other";
    } else if (shown->size > longest->size) {
        *longest = *shown;
    }
}

static struct proof_history view_of(const struct history *history)
{
    return (struct proof_history){.leaves = bytes_of(history->leaves, history->size * SHA256_SIZE),
        .recoveries = history->recoveries,
        .recovery_count = history->recovery_count};
}

/* A person accepts a loss only now and then, so a witness may miss several recoveries. */
static void look(struct history *held, const struct history *shown)
{
    const struct proof_history mine = view_of(held);
    const struct proof_history theirs = view_of(shown);
    enum witness_word word = comparison_of(&mine, &theirs).word;
    world.words[word]++;
    if (word == WITNESS_CHANGED) {
        life.violation = "a witness says \"changed\"";
    } else if (word == WITNESS_SAME || (word == WITNESS_LOST && below(2) == 0)) {
        *held = *shown;
    }
}

static void ask(struct cluster *cluster, struct node *node)
{
    static struct history shown;
    size_t to = world.flaw == SIGNS_TAIL ? node->log.count : node->applied;
    uint64_t epoch = node->epoch;
    (void)cluster;
    if (world.flaw == SIGNS_EARLY && to > 0) {
        epoch = node->log.items[membership_at(&node->log, to) - 1]->epoch;
    }
    apply(&node->log, to);
    for (size_t school = 0; school < SCHOOLS && get_history(epoch, school, &shown); school++) {
        check_origin(world.flaw == ONE_ORIGIN ? 1 : epoch, school, &shown);
        for (size_t i = 0; i < WITNESSES; i++) {
            if (i == 0 || below(3) == 0) {
                look(&life.witnesses[i][school], &shown);
            }
        }
    }
}

/* ---- Raft ---- */

static size_t lag(void)
{
    return below(2) == 0 ? 0 : below(2) == 0 ? 1 : below(9);
}

static size_t at_least(size_t least, size_t top, size_t less)
{
    return top > least + less ? top - less : least;
}

static void take_all(const struct cluster *cluster, struct node *node, size_t marker_lag)
{
    if (!node->is_stuck) {
        node->log = cluster->committed;
        node->committed = at_least(node->committed, node->log.count, marker_lag);
    }
}

static void commit(struct cluster *cluster, struct node *left_out)
{
    for (size_t count = below(6) == 0 ? 1 + below(BURST_MAX) : 1; count > 0; count--) {
        add_entry(&cluster->committed);
    }
    for (struct node *node = cluster->nodes; node < cluster->nodes + NODES; node++) {
        if (node != left_out) {
            take_all(cluster, node, below(2));
        }
    }
}

/* The node is a leader that is cut off. */
static void add_tail(struct cluster *cluster, struct node *node)
{
    if (!node->is_stuck && begins_with(&node->log, &cluster->committed, cluster->committed.count)) {
        add_entry(&node->log);
    }
}

static void copy(struct cluster *cluster, struct node *node)
{
    size_t to = at_least(node->committed, cluster->committed.count, lag());
    if (node->is_stuck) {
        return;
    }
    if (!begins_with(&node->log, &cluster->committed, to)) {
        node->log = cluster->committed;
        node->log.count = to;
    }
    node->committed = to;
}

static void apply_some(struct cluster *cluster, struct node *node)
{
    (void)cluster;
    node->applied = at_least(node->applied, node->committed, lag());
}

static void rebuild(struct cluster *cluster, struct node *node)
{
    (void)cluster;
    node->applied = 0;
}

/* ---- recoveries and restores ---- */

/* An epoch is a random number in the product too. */
static uint64_t draw_epoch(void)
{
    return random_next(&life.random) | 2;
}

/* The other two nodes of the new cluster are empty, and copy its log later. */
static void go_alone(const struct list *log, uint64_t certain_index)
{
    const struct members_alone alone = {.node = 1,
        .address = "127.0.0.1:1",
        .epoch = draw_epoch(),
        .certain_index = certain_index,
        .who = "",
        .why = ""};
    struct item *first = &life.epochs[life.epoch_count++];
    struct list all = *log;
    uint8_t *payload;
    size_t size;
    const struct bytes present = record_at(log, membership_at(log, log->count)).payload;
    assert_int_equal(members_alone(present, &alone, &payload, &size, NULL), STATUS_OK);
    *first = (struct item){RECORD_MEMBERSHIP, bytes_of(payload, size), alone.epoch};
    all.items[all.count++] = first;
    life.clusters[1] = life.clusters[0];
    life.cluster_count = 1 + below(CLUSTERS);
    life.clusters[0] = (struct cluster){.committed = all,
        .nodes = {{alone.epoch, all, all.count}, {.epoch = alone.epoch}, {.epoch = alone.epoch}}};
}

static void recover(struct cluster *cluster, struct node *node)
{
    size_t at = membership_at(&node->log, node->committed);
    (void)cluster;
    if (at == 0) {
        return; /* The command refuses a node without a membership. */
    }
    const struct record membership = record_at(&node->log, at);
    uint64_t epoch = world.flaw == TRUSTS_RECOVERY ? node->log.items[at - 1]->epoch : node->epoch;
    size_t marker = world.flaw == ALL_CERTAIN ? node->log.count : node->committed;
    world.recoveries++;
    go_alone(&node->log, new_epoch_certain_of_log(&membership, marker, epoch));
}

/* `recover` has written the new epoch into `state`, and nothing into the log. */
static void interrupt_recovery(struct cluster *cluster, struct node *node)
{
    (void)cluster;
    node->epoch = draw_epoch();
    node->is_stuck = true;
}

static void save_backup(struct cluster *cluster, struct node *node)
{
    (void)cluster;
    if (node->applied > 0) {
        struct node *backup = &life.backups[life.backup_count++ % BACKUPS];
        *backup = *node;
        backup->log.count = node->applied;
    }
}

static void restore(struct cluster *cluster, struct node *node)
{
    size_t kept = life.backup_count < BACKUPS ? life.backup_count : BACKUPS;
    (void)cluster, (void)node;
    if (kept == 0) {
        return;
    }
    size_t chosen = below(2) == 0 ? (life.backup_count - 1) % BACKUPS : below(kept);
    struct list log = life.backups[chosen].log;
    size_t until = at_least(1, log.count, below(4) == 0 ? below(log.count) : below(3));
    struct new_epoch_restore restore = new_epoch_restore_until(until);
    for (size_t index = 1; index <= log.count; index++) {
        const struct record record = record_at(&log, index);
        new_epoch_restore_see(&restore, &record);
    }
    restore.certain = world.flaw == UNTIL_FORGETS ? until : restore.certain;
    uint64_t epoch = world.flaw == TRUSTS_BACKUP ? restore.epoch : life.backups[chosen].epoch;
    log.count = until;
    world.restores++;
    go_alone(&log, new_epoch_certain_of_backup(&restore, epoch));
}

/* A leader is cut off with a tail. The others go on and are asked. Then the first is recovered. */
static void split(struct cluster *cluster, struct node *node)
{
    struct node *other = &cluster->nodes[(size_t)(node - cluster->nodes + 1) % NODES];
    take_all(cluster, node, 0);
    add_tail(cluster, node);
    commit(cluster, node);
    take_all(cluster, other, 0);
    other->applied = other->committed;
    ask(cluster, other);
    recover(cluster, node);
}

/* ---- lives ---- */

static const struct {
    void (*take)(struct cluster *cluster, struct node *node);
    unsigned weight;
    bool is_in_every_life;
} steps[] = {{commit, 12, true}, {apply_some, 14, true}, {ask, 16, true}, {add_tail, 8, false},
    {copy, 10, false}, {rebuild, 1, false}, {save_backup, 7, false}, {recover, 2, false},
    {interrupt_recovery, 1, false}, {restore, 4, false}, {split, 2, false}};
enum { KINDS = sizeof steps / sizeof *steps };

static void found_cluster(void)
{
    struct cluster *cluster = &life.clusters[0];
    life.cluster_count = 1;
    cluster->committed = (struct list){.count = 1, .items = {&world.founding}};
    for (size_t i = 0; i < NODES; i++) {
        cluster->nodes[i] = (struct node){.epoch = 1, .log = cluster->committed, .committed = 1};
    }
}

/* Each life has its own mix of steps, because some faults need many of one kind. Returns what has
 * gone wrong, or NULL. */
static const char *live(uint64_t seed)
{
    unsigned ends[KINDS];
    unsigned sum = 0;
    memset(&life, 0, sizeof life);
    life.random.state = seed;
    found_cluster();
    for (size_t i = 0; i < KINDS; i++) {
        sum += steps[i].weight * (steps[i].is_in_every_life ? 1 + below(2) : below(4));
        ends[i] = sum;
    }
    for (unsigned step = 0; step < STEPS && life.violation == NULL; step++) {
        struct cluster *cluster = &life.clusters[below(life.cluster_count)];
        struct node *node = &cluster->nodes[below(NODES)];
        size_t kind = 0;
        for (unsigned drawn = below(sum); kind + 1 < KINDS && drawn >= ends[kind];) {
            kind++;
        }
        steps[kind].take(cluster, node);
    }
    clear_journal(); /* It points to the memberships of this life. */
    for (size_t i = 0; i < life.epoch_count; i++) {
        free_item(&life.epochs[i]);
    }
    return life.violation;
}

static void no_witness_accuses_an_honest_cluster(void **state)
{
    uint64_t first = from_environment("ZHURNAL_HONEST_FIRST", 1);
    uint64_t lives = from_environment("ZHURNAL_HONEST_LIVES", LIVES);
    (void)state;
    for (uint64_t seed = first; seed < first + lives; seed++) {
        if (live(seed) != NULL) {
            fail_msg("ZHURNAL_HONEST_FIRST=%" PRIu64 ": %s", seed, life.violation);
        }
    }
    print_message("%" PRIu64 " lives with %" PRIu64 " recoveries and %" PRIu64
                  " restores: same %" PRIu64 ", behind %" PRIu64 ", lost %" PRIu64
                  ", changed %" PRIu64 "\n",
        lives, world.recoveries, world.restores, world.words[WITNESS_SAME],
        world.words[WITNESS_BEHIND], world.words[WITNESS_LOST], world.words[WITNESS_CHANGED]);
    assert_true(lives < LIVES ||
        (world.words[WITNESS_BEHIND] > lives / 2 && world.words[WITNESS_LOST] > lives &&
            world.recoveries > lives && world.restores > lives / 2));
}

static void the_lives_fail_without_any_one_rule(void **state)
{
    (void)state;
    for (world.flaw = ONE_ORIGIN; world.flaw < FLAWS; world.flaw++) {
        uint64_t seed = 1;
        while (seed <= LIVES_TO_FIND && live(seed) == NULL) {
            seed++;
        }
        assert_non_null(life.violation);
        print_message("flaw %d, life %" PRIu64 ": %s\n", world.flaw, seed, life.violation);
    }
    world.flaw = NO_FLAW;
}

static int set_up(void **state)
{
    (void)state;
    tmpdir_use_memory();
    ledger_ahead_size = 1 << 20;
    ledger_open(&world.ledger);
    (void)ledger_open_journal(&world.ledger, &world.journal, "views");
    arena_init(&world.validating, JOURNAL_ARENA_LIMIT);
    arena_init(&world.answering, ARENA);
    world.founding = make_founding();
    world.barrier = (struct item){.kind = RECORD_BARRIER, .payload = bytes_of("", 0)};
    for (size_t i = 0; i < RECORDS_MAX; i++) {
        world.entries[i] = make_entry(i);
    }
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    free_item(&world.founding);
    for (size_t i = 0; i < RECORDS_MAX; i++) {
        free_item(&world.entries[i]);
    }
    arena_reset(&world.validating);
    arena_reset(&world.answering);
    journal_close(&world.journal, true);
    ledger_close(&world.ledger);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_witness_accuses_an_honest_cluster),
        cmocka_unit_test(the_lives_fail_without_any_one_rule),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
