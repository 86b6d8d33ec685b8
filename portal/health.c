#include "portal/health.h"

#include <zhurnal/v1/account.pb-c.h>

enum { SAMPLE_EVERY_MS = 60000, SAMPLE_AGAIN_MS = 5000 };

static const struct {
    const char *word, *sentence, *advice;
} TEXTS[FAULTS] = {
    [FAULT_STARTING] = {"starting", "the portal is starting", ""},
    [FAULT_NONE] = {"none", "ok", ""},
    [FAULT_SILENT] = {"no_node", "no node of the cluster answers",
        "Start the nodes, or correct node under [cluster]"},
    [FAULT_UNTRUSTED] = {"certificate_refused",
        "the portal and the nodes do not accept each other's certificates",
        "One may have expired or been revoked: see zhurnalctl cert list"},
    [FAULT_NO_MAJORITY] = {"no_majority", "no node that answers is up to date",
        "Nothing is recorded until one has contact with a majority: see zhurnalctl check"},
    [FAULT_WRONG_SCHOOL] = {"wrong_school", "the portal's certificate is not for this school",
        "Correct school under [portal], or issue a certificate for the school"},
    [FAULT_UNKNOWN_SCHOOL] = {"unknown_school", "the journal has no such school",
        "Correct school under [portal], or register it by zhurnalctl school add"},
    [FAULT_WRONG_KEY] = {"wrong_key",
        "the portal's key is not the one with which the passwords were set, so nobody can sign in",
        "Copy the right portal.key here, or name the school's own under [school N], and reload"},
    [FAULT_NOT_OPENED] = {"not_opened", "the portal cannot open this school",
        "Fix that, and reload the portal"},
};

const char *health_word(enum portal_fault fault)
{
    return TEXTS[fault].word;
}

const char *health_sentence(enum portal_fault fault)
{
    return TEXTS[fault].sentence;
}

const char *health_advice(enum portal_fault fault)
{
    return TEXTS[fault].advice;
}

enum portal_fault health_of_reach(enum nodes_reach reach)
{
    static const enum portal_fault faults[] = {[NODES_SILENT] = FAULT_SILENT,
        [NODES_UNTRUSTED] = FAULT_UNTRUSTED,
        [NODES_OLD] = FAULT_NO_MAJORITY,
        [NODES_UNKNOWN] = FAULT_STARTING,
        [NODES_FRESH] = FAULT_NONE};
    return faults[reach];
}

enum portal_fault health_after_start(
    enum portal_fault before, enum portal_fault found, uint64_t running_ms)
{
    return before == FAULT_STARTING && found == FAULT_SILENT && running_ms < HEALTH_START_MS
        ? FAULT_STARTING
        : found;
}

bool health_is_of_cluster(enum portal_fault fault)
{
    return fault == FAULT_SILENT || fault == FAULT_UNTRUSTED || fault == FAULT_NO_MAJORITY;
}

/* ---- the key ---- */

/* One credential that decrypts is enough: after a key change, only the newest use the new key. */
static bool opens_one(
    const struct portal *portal, const Zhurnal__V1__SampleCredentialsResponse *reply)
{
    bool has_any = false;
    for (size_t i = 0; i < reply->n_samples; i++) {
        char hash[KEYS_HASH_SIZE];
        const Zhurnal__V1__CredentialSample *sample = reply->samples[i];
        const struct keys_owner owner = {.school = portal->config.school, .person = sample->person};
        if (keys_unseal(&portal->keys, &owner, sample->secret, hash)) {
            return true;
        }
        has_any |= sample->secret[0] != '\0';
    }
    return !has_any;
}

static void on_sampled(void *arg, const struct nodes_answer *answer)
{
    struct school_health *health = arg;
    health->is_sampling = false;
    const void *reply = answer->message;
    if (reply != NULL) {
        health->has_key = opens_one(health->portal, reply) ? HEALTH_YES : HEALTH_NO;
    } else if (answer->code == GRPC_UNIMPLEMENTED) { /* An older node lacks the call: assume yes. */
        health->has_key = HEALTH_YES;
    }
}

static void sample_if_due(struct school_health *health, struct portal *portal)
{
    Zhurnal__V1__SampleCredentialsRequest request = ZHURNAL__V1__SAMPLE_CREDENTIALS_REQUEST__INIT;
    uint64_t now_ms = uv_now(portal->loop);
    uint64_t every_ms = health->has_key == HEALTH_YES ? SAMPLE_EVERY_MS : SAMPLE_AGAIN_MS;
    if (health->is_sampling ||
        (health->sampled_ms != 0 && now_ms - health->sampled_ms < every_ms)) {
        return;
    }
    health->portal = portal;
    health->sampled_ms = now_ms;
    health->is_sampling = true;
    request.school = portal->config.school;
    nodes_call(portal->cluster, &request.base, on_sampled, health);
}

/* ---- the school ---- */

/* The school's own fault has priority, because it remains when the cluster is back. */
enum portal_fault health_poll(
    struct school_health *health, struct portal *portal, char why[NODES_WHY_SIZE])
{
    enum portal_fault of_cluster = health_of_reach(nodes_reach(portal->cluster, why));
    if (!identity_serves(&portal->certificate.identity, portal->config.school)) {
        return FAULT_WRONG_SCHOOL;
    }
    if (of_cluster == FAULT_NONE) {
        sample_if_due(health, portal);
    }
    if (health->is_registered == HEALTH_NO || health->has_key == HEALTH_NO) {
        return health->is_registered == HEALTH_NO ? FAULT_UNKNOWN_SCHOOL : FAULT_WRONG_KEY;
    }
    if (of_cluster == FAULT_STARTING) { /* This is also the state during a reconnection. */
        return health->fault;
    }
    bool is_known = health->is_registered == HEALTH_YES && health->has_key == HEALTH_YES;
    return of_cluster != FAULT_NONE || is_known ? of_cluster : FAULT_STARTING;
}
