#include "tests/lib/sim/sim_settings.h"

#include "rpc/cluster/signed_settings/settings_sign.h"
#include "tests/lib/certificates.h"
#include "tests/lib/sim/sim_group.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

enum { PERCENT = 100, GIVEN_PERCENT = 4, THIEF_PERCENT = 40, FILE_LOST_PERCENT = 30 };

static char thief_name[] = "thief";

static bool strikes(struct sim_settings *settings, unsigned percent)
{
    return random_below(&settings->random, PERCENT) < percent;
}

static bool knows(const struct sim_settings *settings, const struct sim_node *node)
{
    return signed_settings_revocation(
               settings->of_node[node->id - 1], IDENTITY_FRONTEND, thief_name) != NULL;
}

static void empty(const struct sim_settings *settings, struct signed_settings **set)
{
    signed_settings_destroy(*set);
    int status = signed_settings_create(set, authority_certificate(settings->authority), NULL);
    assert(status == STATUS_OK);
}

void sim_settings_open(struct sim_settings *settings)
{
    *settings = (struct sim_settings){.authority = certificates_authority(1)};
    empty(settings, &settings->signed_ones);
    /* Signatures differ in size, and the same seed must give the same life. */
    enum { SIGNATURE_SIZE = 71 };
    int64_t now_ms = 0; /* The same statement would get the same signature again. */
    while (signed_settings_count(settings->signed_ones) == 0 ||
        signed_settings_at(settings->signed_ones, 0)->message.signature.len != SIGNATURE_SIZE) {
        empty(settings, &settings->signed_ones);
        const struct settings_signer signer = {.settings = settings->signed_ones,
            .authority = settings->authority,
            .now_ms = ++now_ms};
        int status = signed_settings_revoke(&signer, IDENTITY_FRONTEND, thief_name, NULL);
        assert(status == STATUS_OK);
    }
}

void sim_settings_close(struct sim_settings *settings)
{
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        signed_settings_destroy(settings->of_node[i]);
    }
    signed_settings_destroy(settings->signed_ones);
    authority_destroy(settings->authority);
}

void sim_settings_reset(struct sim_settings *settings, uint64_t seed)
{
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        empty(settings, &settings->of_node[i]);
    }
    settings->random.state = seed ^ 0x6f72646572U;
    settings->is_given = false;
    settings->revoked_at = 0;
}

bool sim_settings_is_entry(const uint8_t *entry_id)
{
    return sim_school_number(entry_id) >= SIM_CALLS_MAX;
}

struct signed_settings *sim_settings_start(
    struct sim_settings *settings, const struct sim_node *node)
{
    if (strikes(settings, FILE_LOST_PERCENT)) {
        empty(settings, &settings->of_node[node->id - 1]);
    }
    return settings->of_node[node->id - 1];
}

static void check_known(
    const struct sim_settings *settings, struct sim_node *node, uint64_t applied)
{
    if (settings->revoked_at != 0 && applied > settings->revoked_at && !knows(settings, node)) {
        sim_violation(node->sim,
            "node %" PRIu64 " shows index %" PRIu64 ", and lacks the revocation of index %" PRIu64,
            node->id, applied, settings->revoked_at);
    }
}

void sim_settings_started(struct sim_settings *settings, struct sim_node *node, struct group *group)
{
    struct identity self = {.kind = IDENTITY_NODE, .node = node->id};
    (void)hex_id(node->id, self.name);
    group_set_identity(group, &self);
    check_known(settings, node, group_status(group).applied.index);
}

static void give(struct sim_settings *settings, const struct sim_node *node)
{
    int status = signed_settings_add(settings->of_node[node->id - 1],
        &signed_settings_at(settings->signed_ones, 0)->message, NULL);
    assert(status == STATUS_OK);
    settings->is_given = true;
}

bool sim_settings_hold_up(struct sim_settings *settings, struct sim_node *node)
{
    bool waits = node->sim->quiet && settings->is_given && settings->revoked_at == 0;
    if (waits) {
        give(settings, node);
    }
    return waits;
}

const Zhurnal__V1__Principal *sim_settings_write(struct sim_settings *settings,
    const struct sim_node *node, const Zhurnal__V1__Principal *sender)
{
    static Zhurnal__V1__Principal thief;
    if (!node->sim->quiet && strikes(settings, GIVEN_PERCENT)) {
        give(settings, node);
    }
    if (node->sim->quiet || (int)sender->kind != IDENTITY_FRONTEND ||
        !strikes(settings, THIEF_PERCENT)) {
        return sender;
    }
    thief = *sender;
    thief.name = thief_name;
    return &thief;
}

void sim_settings_applied(
    struct sim_settings *settings, struct sim_node *node, const struct apply_piece *piece)
{
    for (size_t i = 0; i < piece->count && settings->revoked_at == 0; i++) {
        const struct apply_result *result = &piece->results[i];
        if (sim_settings_is_entry(result->entry_id) &&
            result->verdict.outcome == VERDICT_ACCEPTED) {
            settings->revoked_at = result->index;
        }
    }
    check_known(settings, node, piece->upto);
}

void sim_settings_check_end(
    struct sim_settings *settings, struct sim *sim, struct log_reader *reader)
{
    struct record record;
    struct arena arena;
    uint64_t recorded_at = 0;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    for (uint64_t index = 1; log_read(reader, index, &record); index++) {
        struct entry entry;
        arena_reuse(&arena);
        if (record.kind != RECORD_COMMAND ||
            entry_decode(record.payload, &arena, &entry) != STATUS_OK) {
            continue;
        }
        bool is_thief = strcmp(entry.principal->name, thief_name) == 0;
        if (is_thief && recorded_at != 0) {
            sim_violation(sim, "the thief has written at %" PRIu64 ", and is revoked at %" PRIu64,
                index, recorded_at);
        }
        settings->thief_wrote += is_thief;
        if (recorded_at == 0 && sim_settings_is_entry(entry.draft->entry_id.data)) {
            recorded_at = index;
        }
    }
    arena_reset(&arena);
    if (settings->is_given && recorded_at == 0) {
        sim_violation(sim, "the revocation has not reached the log");
    }
    settings->recorded += recorded_at != 0;
}
