#include "portal/notifications/attempts.h"

#include "base/arena.h"
#include "base/steady_clock.h"
#include "portal/notifications/courier_push.h"

#include <uv.h>

#include <assert.h>
#include <stdlib.h>
#include <string.h>

enum {
    PLACES = PACING_SERVERS * COURIER_AT_ONCE_MAX,
    FIRST_OF_PUSHES = COURIER_PUSH * COURIER_AT_ONCE_MAX,
    TEXTS = 5,
    TEXTS_LIMIT = 16 << 20, /* Bytes. Far more than any message has. */
};

struct place {
    bool is_taken;
    struct pacing_key key;
    uint64_t begun_ms;
};

/* The worker's thread owns this struct until has_ended is set. */
struct worker {
    uv_thread_t thread;
    struct courier *courier; /* Keeps its connection for the next message. */
    struct courier_push *to_wake;
    struct courier_message message;
    struct arena texts; /* What the message points to. */
    struct courier_answer answer;
    atomic_bool has_ended;
};

struct attempts {
    const struct portal_config *config;
    const atomic_bool *stop;
    struct courier_push *pushes;
    struct place places[PLACES]; /* One slot per message under way, grouped by server. */
    struct worker workers[FIRST_OF_PUSHES];
    size_t awaited; /* The slot of the last e-mail or SMS that got its server's first slot. */
};

/* For each server, how many messages of all schools are being sent to it. */
static atomic_uint taken_by_all[PACING_SERVERS];

/* ---- workers ---- */

static void work(void *arg)
{
    struct worker *worker = arg;
    courier_send(worker->courier, &worker->message, &worker->answer);
    atomic_store(&worker->has_ended, true);
    courier_push_wake(worker->to_wake);
}

static bool copy_message(struct worker *worker, const struct courier_message *message)
{
    struct courier_message *copy = &worker->message;
    const char **const texts[TEXTS] = {
        &copy->address, &copy->subject, &copy->text, &copy->sender_name, &copy->unsubscribe};
    *copy = *message;
    for (size_t i = 0; i < TEXTS; i++) {
        const char *text = *texts[i] != NULL ? *texts[i] : "";
        *texts[i] = arena_copy(&worker->texts, text, strlen(text));
    }
    return worker->texts.status == STATUS_OK;
}

static bool start_worker(struct attempts *a, size_t at, const struct courier_message *message)
{
    struct worker *worker = &a->workers[at];
    if (worker->courier == NULL) {
        worker->courier = courier_open(a->config, a->stop);
    }
    worker->to_wake = a->pushes;
    arena_init(&worker->texts, TEXTS_LIMIT);
    if (worker->courier == NULL || !copy_message(worker, message) ||
        uv_thread_create(&worker->thread, work, worker) != 0) {
        arena_reset(&worker->texts);
        return false;
    }
    a->awaited = at % COURIER_AT_ONCE_MAX == 0 ? at : a->awaited;
    return true;
}

static void join_worker(struct worker *worker)
{
    (void)uv_thread_join(&worker->thread);
    atomic_store(&worker->has_ended, false);
    arena_reset(&worker->texts);
}

/* ---- places ---- */

bool attempts_have_room(const struct attempts *a, struct pacing_key key, bool is_again)
{
    const struct place *places = &a->places[(size_t)key.server * COURIER_AT_ONCE_MAX];
    const unsigned young_max = key.server < COURIER_PUSH ? 1 : ATTEMPTS_PUSHES_MAX;
    const uint64_t now_ms = steady_clock_ms();
    unsigned taken = 0, young = 0;
    for (size_t i = 0; i < COURIER_AT_ONCE_MAX; i++) {
        young += places[i].is_taken && now_ms - places[i].begun_ms < ATTEMPTS_PATIENCE_MS;
        if (young == young_max || (places[i].is_taken && places[i].key.hash == key.hash)) {
            return false;
        }
        taken += places[i].is_taken;
    }
    if (taken_by_all[key.server] >= ATTEMPTS_OF_ALL_MAX) {
        return taken == 0;
    }
    return is_again ? taken < ATTEMPTS_AGAIN_MAX : taken < COURIER_AT_ONCE_MAX;
}

bool attempts_begin(
    struct attempts *a, struct pacing_key key, const struct courier_message *message)
{
    struct push_address address;
    size_t at = (size_t)key.server * COURIER_AT_ONCE_MAX;
    while (a->places[at].is_taken) {
        at++;
        assert(at % COURIER_AT_ONCE_MAX != 0);
    }
    const bool has_begun = at < FIRST_OF_PUSHES
        ? start_worker(a, at, message)
        : push_address_read(&address, message->address, a->config->push_hosts) &&
            courier_push_begin(a->pushes, at - FIRST_OF_PUSHES, &address, message->text);
    a->places[at] =
        (struct place){.is_taken = has_begun, .key = key, .begun_ms = steady_clock_ms()};
    taken_by_all[key.server] += has_begun;
    return has_begun;
}

static void free_place(struct place *place)
{
    taken_by_all[place->key.server] -= place->is_taken;
    place->is_taken = false;
}

static struct place *find_ended(struct attempts *a, struct courier_answer *answer)
{
    size_t at;
    for (at = 0; at < FIRST_OF_PUSHES; at++) {
        if (atomic_load(&a->workers[at].has_ended)) {
            join_worker(&a->workers[at]);
            *answer = a->workers[at].answer;
            return &a->places[at];
        }
    }
    return courier_push_step(a->pushes, &at, answer) ? &a->places[FIRST_OF_PUSHES + at] : NULL;
}

bool attempts_wait(
    struct attempts *a, unsigned ms, struct pacing_key *key, struct courier_answer *answer)
{
    const uint64_t until_ms = steady_clock_ms() + ms;
    struct place *place;
    while ((place = find_ended(a, answer)) == NULL) {
        const uint64_t now_ms = steady_clock_ms();
        if (now_ms >= until_ms) {
            return false;
        }
        courier_push_sleep(a->pushes, (unsigned)(until_ms - now_ms));
    }
    free_place(place);
    *key = place->key;
    return true;
}

bool attempts_are_under_way(const struct attempts *a, bool with_pushes)
{
    const size_t count = with_pushes ? PLACES : FIRST_OF_PUSHES;
    for (size_t at = 0; at < count; at++) {
        if (a->places[at].is_taken) {
            return true;
        }
    }
    return false;
}

unsigned attempts_patience_ms(const struct attempts *a)
{
    const uint64_t passed_ms = steady_clock_ms() - a->places[a->awaited].begun_ms;
    return a->places[a->awaited].is_taken && passed_ms < ATTEMPTS_PATIENCE_MS
        ? (unsigned)(ATTEMPTS_PATIENCE_MS - passed_ms)
        : 0;
}

/* ---- start and end ---- */

struct attempts *attempts_open(const struct portal_config *config,
    const uint8_t push_key[PUSH_SECRET_SIZE], const atomic_bool *stop)
{
    struct attempts *a = calloc(1, sizeof *a);
    struct courier_push *pushes = a != NULL ? courier_push_open(config, push_key) : NULL;
    if (pushes == NULL) {
        free(a);
        return NULL;
    }
    a->config = config;
    a->stop = stop;
    a->pushes = pushes;
    return a;
}

void attempts_close(struct attempts *a)
{
    if (a == NULL) {
        return;
    }
    for (size_t at = 0; at < FIRST_OF_PUSHES; at++) {
        if (a->places[at].is_taken) {
            join_worker(&a->workers[at]);
        }
        courier_close(a->workers[at].courier);
    }
    for (size_t at = 0; at < PLACES; at++) {
        free_place(&a->places[at]);
    }
    courier_push_close(a->pushes);
    free(a);
}
