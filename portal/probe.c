#include "portal/probe.h"

#include "base/file.h"
#include "base/time_units.h"
#include "portal/common/sub_names.h"
#include "proto/codec/guard.h"

#include <uv.h>

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum {
    EVERY_MS = 30000,
    AGAIN_MS = 5000,  /* The pause before a retry, while failures are below FAILURES_MIN. */
    FAILURES_MIN = 3, /* Failures in a row. So a restart of a portal or proxy raises no alarm. */
    FILE_MAX = 16 << 10,
};

typedef Zhurnal__V1__ProbeResult probe_result;

static const probe_result WORKS = ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_WORKS;
static const probe_result FAILS = ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_FAILS;
static const probe_result NEVER = ZHURNAL__V1__PROBE_RESULT__PROBE_RESULT_NEVER_WORKED;

struct target {
    char sub_name[CONFIG_NAME_SIZE]; /* One machine's host name. Empty: the main host name. */
    probe_result result;
    bool has_worked;
    uint64_t probed_epoch, browser_epoch; /* The epochs of the last good probe and browser visit. */
    unsigned failures;
    char ip[PROBE_IP_SIZE], failure[PROBE_FAILURE_SIZE];
    int64_t begins_ms, ends_ms; /* The validity of its certificate, while the target works. */
};

struct targets {
    char address[CONFIG_TEXT_SIZE];
    struct target at[PROBE_TARGETS_MAX];
    unsigned count;
};

struct probe {
    struct targets targets;
    struct probe_witness own;
    uint8_t key[KEYS_KEY_SIZE];
    bool has_key;
    char path[CONFIG_TEXT_SIZE + sizeof ".reached"]; /* The file of saved results. Empty: none. */
    bool is_unsaved, has_complained;
    bool has_new_proof; /* A target's probed_epoch or browser_epoch changed since the last tick. */
    uint64_t due_ms;
    uint64_t epoch; /* The cluster's epoch when the last round began. */

    struct probe_round round; /* The thread owns this while it runs. */
    uv_thread_t thread;
    bool is_running;
    atomic_bool is_done;

    Zhurnal__V1__PortalProbe reported[PROBE_TARGETS_MAX], *list[PROBE_TARGETS_MAX];
};

static struct target *find(struct targets *targets, const char *address, const char *sub_name)
{
    for (unsigned i = 0; i < targets->count && strcmp(targets->address, address) == 0; i++) {
        if (strcmp(targets->at[i].sub_name, sub_name) == 0) {
            return &targets->at[i];
        }
    }
    return NULL;
}

/* Whether the target should lead to this portal. */
static bool is_own(const struct probe *probe, const struct target *target)
{
    return target->sub_name[0] == '\0' || strcmp(target->sub_name, probe->own.sub_name) == 0;
}

/* ---- the report, which is also the form of the file ---- */

/* An address that is not UTF-8 is left out, because a node would refuse the whole report. */
void probe_report(struct probe *probe, Zhurnal__V1__PortalReport *report)
{
    struct targets *targets = &probe->targets;
    if (!guard_is_text(bytes_of_text(targets->address))) {
        return;
    }
    report->address = targets->address;
    report->sub_name = probe->own.sub_name;
    report->probes = probe->list;
    report->n_probes = targets->count;
    for (unsigned i = 0; i < targets->count; i++) {
        Zhurnal__V1__PortalProbe *one = probe->list[i] = &probe->reported[i];
        zhurnal__v1__portal_probe__init(one);
        one->sub_name = targets->at[i].sub_name;
        one->result = targets->at[i].result;
        one->ip = targets->at[i].ip;
        one->failure = targets->at[i].failure;
        one->https_begins_ms = targets->at[i].begins_ms;
        one->https_ends_ms = targets->at[i].ends_ms;
        one->probed_epoch = targets->at[i].probed_epoch;
        one->browser_epoch = targets->at[i].browser_epoch;
    }
}

void probe_write_metric(const struct probe *probe, const char *metric, FILE *out)
{
    for (unsigned i = 0; i < probe->targets.count; i++) {
        const struct target *target = &probe->targets.at[i];
        if (target->result == WORKS || target->result == FAILS) {
            (void)fprintf(
                out, "%s{sub_name=\"%s\"} %d\n", metric, target->sub_name, target->result == WORKS);
        }
    }
}

void probe_write_browsers(const struct probe *probe, uint64_t epoch, const char *metric, FILE *out)
{
    for (unsigned i = 0; i < probe->targets.count && epoch != 0; i++) {
        const struct target *target = &probe->targets.at[i];
        if (is_own(probe, target)) {
            (void)fprintf(out, "%s{sub_name=\"%s\"} %d\n", metric, target->sub_name,
                target->browser_epoch == epoch);
        }
    }
}

void probe_write_ends(const struct probe *probe, const char *metric, FILE *out)
{
    for (unsigned i = 0; i < probe->targets.count; i++) {
        const struct target *target = &probe->targets.at[i];
        if (target->ends_ms != 0) {
            (void)fprintf(out, "%s{use=\"address\",sub_name=\"%s\"} %" PRId64 "\n", metric,
                target->sub_name, target->ends_ms / MS_IN_S);
        }
    }
}

static void save(struct probe *probe)
{
    Zhurnal__V1__PortalReport file = ZHURNAL__V1__PORTAL_REPORT__INIT;
    uint8_t encoded[FILE_MAX];
    struct error err;
    probe_report(probe, &file);
    for (size_t i = 0; i < file.n_probes; i++) {
        file.probes[i]->result = probe->targets.at[i].has_worked ? WORKS : NEVER;
    }
    const size_t size = zhurnal__v1__portal_report__pack(&file, encoded);
    probe->is_unsaved = probe->path[0] != '\0' &&
        file_replace(probe->path, bytes_of(encoded, size), FILE_OF_DIRECTORY_OWNER, &err) !=
            STATUS_OK;
    if (probe->is_unsaved && !probe->has_complained) {
        (void)fprintf(stderr, "zhurnal-portal: %s\n", err.text);
    }
    probe->has_complained = probe->is_unsaved;
}

/* Loads the saved results. A damaged file is treated like a missing one. */
static void load(struct probe *probe)
{
    struct buffer encoded = {0};
    struct arena arena;
    arena_init(&arena, guard_arena_limit(FILE_MAX));
    const Zhurnal__V1__PortalReport *file =
        probe->path[0] != '\0' && file_read(probe->path, FILE_MAX, &encoded, NULL) == STATUS_OK
        ? (const void *)guard_decode(
              &zhurnal__v1__portal_report__descriptor, buffer_bytes(&encoded), &arena, NULL)
        : NULL;
    for (size_t i = 0; file != NULL && i < file->n_probes; i++) {
        const Zhurnal__V1__PortalProbe *kept = file->probes[i];
        struct target *target = find(&probe->targets, file->address, kept->sub_name);
        if (target != NULL && strlen(kept->ip) < sizeof target->ip) {
            target->has_worked = kept->result == WORKS;
            target->probed_epoch = kept->probed_epoch;
            target->browser_epoch = kept->browser_epoch;
            memcpy(target->ip, kept->ip, strlen(kept->ip) + 1);
        }
    }
    arena_reset(&arena);
    buffer_deinit(&encoded);
}

/* ---- proofs ---- */

/* Notes that a host name works in this epoch. After a restore it may lead to removed machines. */
static void prove(struct probe *probe, uint64_t *proven_epoch, uint64_t epoch)
{
    if (epoch != 0 && *proven_epoch != epoch) {
        *proven_epoch = epoch;
        probe->has_new_proof = true;
    }
}

void probe_note_browser(struct probe *probe, const char *host, uint64_t epoch)
{
    for (unsigned i = 0; i < probe->targets.count; i++) {
        struct target *target = &probe->targets.at[i];
        if (target->browser_epoch != epoch && is_own(probe, target) &&
            sub_names_is_host(probe->targets.address, target->sub_name, host)) {
            prove(probe, &target->browser_epoch, epoch);
        }
    }
}

/* ---- rounds ---- */

/* A revoked portal may still run at the address, but it can serve nobody. */
static const char *failure_of(
    const struct probe_attempt *attempt, const struct signed_settings *settings)
{
    if (attempt->failure[0] != '\0') {
        return attempt->failure;
    }
    if (signed_settings_revocation(settings, IDENTITY_FRONTEND, attempt->witness.name) != NULL) {
        return "a revoked portal answers";
    }
    return attempt->sub_name[0] != '\0' && strcmp(attempt->sub_name, attempt->witness.sub_name) != 0
        ? "the portal that answers has another own_sub_name"
        : "";
}

/* Stores an attempt's outcome in the target. Returns whether the target's result has changed. */
static bool take(struct probe *probe, struct target *target, const char *failure,
    const struct probe_attempt *attempt)
{
    const char *ip = attempt->ip;
    const probe_result before = target->result;
    const bool works = failure[0] == '\0';
    /* Save the IP only of a single machine's name. The main name leads to several machines. */
    if (target->sub_name[0] != '\0' && ip[0] != '\0' && strcmp(target->ip, ip) != 0) {
        (void)snprintf(target->ip, sizeof target->ip, "%s", ip);
        probe->is_unsaved = true;
    }
    probe->is_unsaved |= works && !target->has_worked;
    target->has_worked |= works;
    if (works) {
        prove(probe, &target->probed_epoch, probe->epoch);
    }
    target->failures = works ? 0 : target->failures + 1;
    if (!works && target->failures < FAILURES_MIN) {
        return false;
    }
    target->result = works ? WORKS : target->has_worked ? FAILS : NEVER;
    /* Where no portal answers, the certificate may be that of a router. */
    target->begins_ms = works ? attempt->begins_ms : 0;
    target->ends_ms = works ? attempt->ends_ms : 0;
    (void)snprintf(target->failure, sizeof target->failure, "%s", failure);
    if (target->result != before) {
        (void)fprintf(stderr, "zhurnal-portal: the address %s %s%s%s%s%s\n", probe->targets.address,
            works ? "works" : "does not work from here", target->sub_name[0] != '\0' ? " at " : "",
            target->sub_name, works ? "" : ": ", failure);
    }
    return target->result != before;
}

/* Takes the thread's results. After a reload, targets may be gone, and the next round is due. */
static bool end_round(struct probe *probe, const struct signed_settings *settings, uint64_t now_ms)
{
    bool has_changed = false, is_uncertain = false;
    (void)uv_thread_join(&probe->thread);
    probe->is_running = false;
    for (unsigned i = 0; i < probe->round.count; i++) {
        const struct probe_attempt *attempt = &probe->round.attempts[i];
        struct target *target = find(&probe->targets, probe->round.address, attempt->sub_name);
        if (target != NULL && attempt->is_made) {
            has_changed |= take(probe, target, failure_of(attempt, settings), attempt);
            is_uncertain |= target->failures > 0 && target->failures < FAILURES_MIN;
        }
    }
    if (probe->due_ms != 0) {
        probe->due_ms = now_ms + (is_uncertain ? AGAIN_MS : EVERY_MS);
    }
    if (probe->is_unsaved && !probe->has_new_proof) {
        save(probe);
    }
    return has_changed;
}

static void run(void *arg)
{
    struct probe *probe = arg;
    probe_fetch(&probe->round);
    atomic_store(&probe->is_done, true);
}

static void begin_round(struct probe *probe, uint64_t now_ms)
{
    struct probe_round *round = &probe->round;
    memcpy(round->address, probe->targets.address, sizeof round->address);
    memcpy(round->key, probe->key, sizeof round->key);
    memset(round->attempts, 0, sizeof round->attempts);
    round->count = probe->targets.count;
    for (unsigned i = 0; i < round->count; i++) {
        memcpy(round->attempts[i].sub_name, probe->targets.at[i].sub_name, CONFIG_NAME_SIZE);
    }
    probe->due_ms = now_ms + EVERY_MS;
    atomic_store(&probe->is_done, false);
    probe->is_running = uv_thread_create(&probe->thread, run, probe) == 0;
}

bool probe_tick(
    struct probe *probe, const struct signed_settings *settings, uint64_t epoch, uint64_t now_ms)
{
    bool has_changed = false;
    if (probe->is_running) {
        has_changed = atomic_load(&probe->is_done) && end_round(probe, settings, now_ms);
    } else if (probe->has_key && probe->targets.count > 0 &&
        (now_ms >= probe->due_ms || epoch != probe->epoch)) {
        probe->epoch = epoch;
        begin_round(probe, now_ms);
    }
    if (probe->has_new_proof) {
        probe->has_new_proof = false;
        has_changed = true;
        save(probe);
    }
    return has_changed;
}

const char *probe_answer(
    const struct probe *probe, const char *challenge, char proof[PROBE_PROOF_SIZE])
{
    return probe->has_key && challenge != NULL
        ? probe_prove(probe->key, challenge, &probe->own, proof)
        : NULL;
}

/* ---- start and end ---- */

void probe_configure(struct probe *probe, const struct portal_config *config, const char *name)
{
    struct targets before = probe->targets, *targets = &probe->targets;
    const bool is_first = !probe->has_key;
    *targets =
        (struct targets){.count = config->address[0] != '\0' ? 1 + config->sub_name_count : 0};
    memcpy(targets->address, config->address, sizeof targets->address);
    for (unsigned i = 0; i < targets->count; i++) {
        const char *sub_name = i > 0 ? config->sub_names[i - 1] : "";
        const struct target *known = find(&before, config->address, sub_name);
        targets->at[i] = known != NULL ? *known : (struct target){0};
        (void)snprintf(targets->at[i].sub_name, CONFIG_NAME_SIZE, "%s", sub_name);
    }
    (void)snprintf(probe->own.name, sizeof probe->own.name, "%s", name);
    memcpy(probe->own.sub_name, config->own_sub_name, sizeof probe->own.sub_name);
    probe->has_key = keys_read(config->key, probe->key, NULL) == STATUS_OK;
    probe->due_ms = 0;
    if (is_first && config->settings[0] != '\0') {
        (void)snprintf(probe->path, sizeof probe->path, "%s.reached", config->settings);
        load(probe);
    }
}

struct probe *probe_create(void)
{
    return calloc(1, sizeof(struct probe));
}

void probe_destroy(struct probe *probe)
{
    if (probe == NULL) {
        return;
    }
    if (probe->is_running) {
        atomic_store(&probe->round.stop, true);
        (void)uv_thread_join(&probe->thread);
    }
    explicit_bzero(probe, sizeof *probe);
    free(probe);
}
