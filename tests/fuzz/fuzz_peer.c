/* What other members say, in any order, to one node of three. Each part of the input begins with a
 * byte: 128 and above lets time pass, otherwise a frame follows, or records that this node has
 * asked for (PULLED), from one member or the other. */
#include "node/peers/peers_private.h"
#include "proto/codec/guard.h"
#include "tests/fuzz/input.h"
#include "tests/lib/solo.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

enum { MESSAGE_MAX = 64 << 10, PARTS_MAX = 40, FRAMES_MAX = 20, MEMBERS = 3, MS = 40 };
enum { TIME = 0x80, PULLED = 0x40, SECOND = 1 };

/* As node/peers/pull.c does when the records come. */
static void take_pulled(struct driver *driver, const Zhurnal__Peer__V1__PullResponse *response)
{
    struct record *records = pull_records(response);
    bool fits = records != NULL && response->n_records > 0 && response->first_index > 0 &&
        response->first_index == driver_wants_pull(driver);
    if (fits && driver_pulled(driver, records, response->n_records) != STATUS_OK) {
        driver_pull_failed(driver);
    }
    free(records);
}

static void receive(struct solo *solo, uint8_t what, struct bytes encoded)
{
    struct arena arena;
    struct error err;
    struct driver *driver = group_driver(solo->group);
    bool pulled = (what & PULLED) != 0;
    arena_init(&arena, guard_arena_limit(MESSAGE_MAX));
    const void *message = guard_decode(pulled ? &zhurnal__peer__v1__pull_response__descriptor
                                              : &zhurnal__peer__v1__frame__descriptor,
        encoded, &arena, &err);
    if (message != NULL && !pulled) {
        (void)group_receive(solo->group, SOLO_NODE + 1 + (what & SECOND), message, &err);
    } else if (message != NULL) {
        take_pulled(driver, message);
    }
    arena_reset(&arena);
}

static void drop(void *arg, struct bytes request)
{
    (void)arg;
    expect(request.size > 0);
}

/* Lets the time pass, and sends what the node has to say. */
static void go_on(struct solo *solo, uint64_t ms)
{
    solo_run(solo, ms);
    for (unsigned i = 0; i < FRAMES_MAX && solo->fatal == STATUS_OK; i++) {
        (void)driver_next_frame(group_driver(solo->group), SOLO_NODE + 1 + i % 2, drop, NULL);
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct solo solo;
    struct input input = input_of(data, size);
    solo_open(&solo, MEMBERS);
    driver_connected(group_driver(solo.group), SOLO_NODE + 1, true);
    driver_connected(group_driver(solo.group), SOLO_NODE + 2, true);
    for (int i = 0; i < PARTS_MAX && !input_is_over(&input) && solo.fatal == STATUS_OK; i++) {
        uint8_t what = input_byte(&input);
        if (what >= TIME) {
            go_on(&solo, (uint64_t)(what - TIME) * MS);
            continue;
        }
        size_t length;
        uint8_t *message = input_piece(&input, &length);
        receive(&solo, what, bytes_of(message, length));
        free(message);
        if (solo.fatal == STATUS_OK) {
            go_on(&solo, 1);
        }
    }
    solo_close(&solo);
    return 0;
}
