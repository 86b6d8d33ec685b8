/* When the views are committed, and whether the commits are flushed.
 *
 * Flushed views survive a power cut, but a flush writes each changed page again. Under a heavy load
 * a node cannot flush a commit for every few entries. All nodes apply the same entries, so they
 * must not all stop flushing:
 *
 *     a leader     stops flushing, if it has another voter and has applied all that it found
 *     a follower   gathers entries for up to a second, and flushes each commit
 *
 * Nobody may see that a follower gathers for that long. A read waits for what was held back
 * (group_catch_up()). The follower gathers only briefly while it is watched, and while an entry
 * waits that is about the cluster, such as the revocation of a certificate.
 *
 * Each commit adds to a load, which falls by one each millisecond. Above LOAD_MAX it is heavy. So a
 * short burst is not heavy, and neither are 25 small commits a second. A commit also counts by the
 * time that it took, because a slow disk never comes to that number. The load stays heavy until it
 * was at most half of the limit for GROUP_LIGHT_AFTER_MS. */
#include "journal/entry/entry.h"
#include "node/group/group_private.h"
#include "proto/codec/field_bytes.h"

enum {
    LOAD_MAX = 500,
    LOAD_OF_COMMIT = 30,
    LOAD_OF_ENTRY = 2,
    LOAD_OF_MS = 4, /* The load per ms of a commit. So flushes may take a quarter of the time. */
    /* At most this much of a commit's time adds to the load: one slow flush may be chance. */
    SLOWEST_MS = 40,
    FLUSH_RETRY_MS = 2000,

    GATHER_ENTRIES = APPLY_PIECE_RECORDS, /* The most entries that a follower gathers. */
    GATHER_HEAVY_ENTRIES = APPLY_FLUSHED_TIMES * GATHER_ENTRIES, /* Under a heavy load. */
    GATHER_PAUSE_MS = 150, /* A follower applies its waiting entries if none comes for this long. */
    LATE_ENTRIES = 2000,   /* A follower that lacks this many entries is late. */
    LATE_HEAVY_ENTRIES = 10000 /* LATE_ENTRIES under a heavy load. */
};

/* ---- the load ---- */

/* The entries already in the log were not checked for urgency, so all count as urgent. */
void group_gather_briefly(struct group *g)
{
    g->gathering.urgent_index = driver_status(g->driver).last_index;
}

static void set_heavy(struct group *g, bool is_heavy)
{
    if (is_heavy != g->load.is_heavy) {
        g->load.is_heavy = is_heavy;
        atomic_store(&g->options.journal->views.is_under_load, is_heavy);
        group_gather_briefly(g);
    }
}

bool group_has_other_voter(const struct group *g)
{
    struct driver_member members[DRIVER_MEMBERS_MAX];
    const unsigned count = driver_members(g->driver, members);
    for (unsigned i = 0; i < count; i++) {
        if (members[i].voter && members[i].node != g->options.driver.node) {
            return true;
        }
    }
    return false;
}

static void stop_flushing(struct group *g)
{
    /* Ask the driver for the role: the group learns of a lost leadership only in its next turn. */
    g->flushing.is_off = driver_status(g->driver).role == DRIVER_LEADER && group_has_other_voter(g);
    if (g->flushing.is_off) {
        g->flushing.is_flushed = false;
        g->world.flush_views(g->world.arg, false);
    }
}

void group_note_load(struct group *g, const struct apply_piece *piece)
{
    struct load *load = &g->load;
    const uint64_t now = g->hooks.now_ms(g->world.arg);
    const uint64_t passed = now - load->at_ms;
    const uint64_t took_ms = piece->commit_ms < SLOWEST_MS ? piece->commit_ms : SLOWEST_MS;
    if (piece->count == 0) {
        return; /* The piece was cancelled or has failed, or has only Raft's own records. */
    }
    const uint64_t value = (load->value > passed ? load->value - passed : 0) + LOAD_OF_COMMIT +
        LOAD_OF_ENTRY * piece->count + LOAD_OF_MS * took_ms;
    load->value = value < LOAD_MAX ? value : LOAD_MAX;
    load->at_ms = now;
    if (value > LOAD_MAX / 2) {
        load->high_ms = now;
    }
    set_heavy(
        g, value > LOAD_MAX || (load->is_heavy && now < load->high_ms + GROUP_LIGHT_AFTER_MS));
    if (g->led_term != 0 && g->applied.index < g->found_index) {
        load->value = 0; /* So the first write does not leave the rebuilt views unflushed. */
    } else if (g->led_term != 0 && value > LOAD_MAX) {
        stop_flushing(g);
    }
}

/* ---- flushing ---- */

void group_follow_load(struct group *g, uint64_t now)
{
    struct flushing *flushing = &g->flushing;
    /* The load stays heavy while entries are held back, so that reads go on waiting for them. */
    if (g->load.is_heavy && now >= g->load.high_ms + GROUP_LIGHT_AFTER_MS &&
        driver_status(g->driver).applicable <= g->applied.index) {
        set_heavy(g, false);
    }
    flushing->is_off = flushing->is_off && g->load.is_heavy && g->led_term != 0;
    if (!flushing->is_off && !flushing->is_flushed && !flushing->is_under_way &&
        now >= flushing->retry_ms) {
        flushing->is_flushed = flushing->is_under_way = true;
        g->world.flush_views(g->world.arg, true);
    }
}

void group_views_flushed(struct group *g, int status)
{
    g->flushing.is_under_way = false;
    if (status != STATUS_OK) {
        g->flushing.is_flushed = false;
    }
    if (status != STATUS_OK && status != STATUS_BUSY) {
        g->flushing.retry_ms = g->hooks.now_ms(g->world.arg) + FLUSH_RETRY_MS;
    }
    g->world.wake(g->world.arg);
}

/* ---- gathering ---- */

void group_note_urgent(struct group *g, const Zhurnal__Peer__V1__Frame *frame)
{
    if (!g->load.is_heavy ||
        frame->message_case != ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES) {
        return;
    }
    const Zhurnal__Peer__V1__AppendEntries *entries = frame->append_entries;
    for (size_t i = 0; i < entries->n_records; i++) {
        const Zhurnal__Peer__V1__Record *record = entries->records[i];
        if (record->kind != RECORD_COMMAND || entry_school(field_bytes(record->payload)) == 0) {
            group_gather_briefly(g);
        }
    }
}

/* Whether somebody waits for an entry that can be applied. */
static bool is_hurried(const struct group *g, uint64_t applicable)
{
    return g->watches.next->index <= applicable || g->gathering.wanted_index > g->applied.index;
}

/* Whether applying may be slow or delayed. Nobody waits for a follower's verdicts, unless it is far
 * behind. Entries that it is still fetching count as lacking. */
bool group_has_time(const struct group *g, const struct driver_status *status)
{
    const uint64_t applicable = status->applicable;
    const uint64_t known = status->install_to > applicable ? status->install_to : applicable;
    const bool may_lack_more = g->load.is_heavy && status->install_to == 0;
    return g->led_term == 0 &&
        known - g->applied.index < (may_lack_more ? LATE_HEAVY_ENTRIES : LATE_ENTRIES) &&
        !is_hurried(g, applicable);
}

/* Whether this follower may delay applying entries for long. Not if it could soon be the leader:
 * it knows no leader, or it is the preferred member, which gets the lead only if it keeps up. */
static bool may_gather_long(const struct group *g, const struct driver_status *status)
{
    return g->load.is_heavy && !g->gathering.is_watched &&
        g->gathering.urgent_index <= g->applied.index && status->leader != 0 &&
        g->options.driver.prefer != g->options.driver.node;
}

/* Waiting for more entries saves work: one transaction changes a page of the views only once. */
uint64_t group_gathers_until_ms(const struct group *g, const struct driver_status *status)
{
    const struct gathering *gathering = &g->gathering;
    const uint64_t most = g->load.is_heavy ? GATHER_HEAVY_ENTRIES : GATHER_ENTRIES;
    if (status->applicable - g->applied.index >= most || !group_has_time(g, status)) {
        return 0;
    }
    if (!may_gather_long(g, status)) {
        return gathering->began_ms + GROUP_GATHER_MS;
    }
    const uint64_t latest_ms = gathering->began_ms + GROUP_GATHER_HEAVY_MS;
    const uint64_t paused_ms = gathering->newest_ms + GATHER_PAUSE_MS;
    return paused_ms < latest_ms ? paused_ms : latest_ms;
}

void group_note_applicable(struct group *g, const struct driver_status *status, uint64_t now)
{
    struct gathering *gathering = &g->gathering;
    if (gathering->newest_index != status->applicable) {
        gathering->newest_index = status->applicable;
        gathering->newest_ms = now;
    }
    if (status->install_to > gathering->urgent_index) {
        gathering->urgent_index = status->install_to; /* Fetched entries all count as urgent. */
    }
}

/* Reads within GROUP_GATHER_MS share one commit of the views. No read waits at a node that is far
 * behind or whose disk hangs: that node answers from its old data, and says how old it is. */
uint64_t group_catch_up(struct group *g)
{
    struct gathering *gathering = &g->gathering;
    const bool has_gathered = g->led_term == 0 || g->applied.index < g->found_index;
    if (!g->load.is_heavy || !has_gathered || g->parked != STATUS_OK) {
        return 0;
    }
    const uint64_t passed = g->hooks.now_ms(g->world.arg) - gathering->began_ms;
    const uint64_t index =
        passed < GROUP_GATHER_MS ? gathering->began_index : driver_status(g->driver).applicable;
    if (index <= g->applied.index || index - g->applied.index >= LATE_HEAVY_ENTRIES ||
        (g->applying && passed >= GROUP_CATCH_UP_MS)) {
        return 0;
    }
    gathering->wanted_index = index;
    g->world.wake(g->world.arg);
    return index;
}

void group_set_watched(struct group *g, bool is_watched)
{
    g->gathering.is_watched = is_watched;
}
