/* ListChanges tells each listener exactly what his own WatchChanges does, in random schools
 * (random_school.h). Links end there, teachers go and stand in, texts are blocked, and days pass.
 *
 * ZHURNAL_SEED=n ZHURNAL_SCHOOLS=1 repeats a school. */
#include "journal/reads/calls.h"
#include "journal/reads/watch_changes.h"
#include "proto/codec/encode.h"
#include "tests/lib/environment.h"
#include "tests/lib/random_school.h"
#include "tests/lib/test.h"

#include <inttypes.h>

enum { SCHOOLS = 3, STEPS = 10, LISTENERS = 12, CROWD = 3000 };

struct asked {
    Zhurnal__V1__Listener listener;
    Zhurnal__V1__Actor actor;
    uint64_t page, pupil;
};

static uint64_t watched_index;
static unsigned heard_count, unheard_count;

static int watch_entry(struct reading *reading, const void *request, void *reply)
{
    return reads_watch_changes(reading, request, watched_index, reply);
}

static const void *read_call(
    struct random_school *s, const struct ledger_call *call, struct arena *arena)
{
    const ProtobufCMessage *reply = NULL;
    random_school_begin_step(call->request->descriptor->short_name, NULL);
    assert_int_equal(
        ledger_read(&s->f->ledger, &s->f->journal, call, arena, &reply, NULL), STATUS_OK);
    return reply;
}

static const Zhurnal__V1__ListChangesResponse *list_changes(
    struct random_school *s, const Zhurnal__V1__ListChangesRequest *request, struct arena *arena)
{
    const struct ledger_call call = {&ledger_front_end, reads_list_changes, &request->base,
        &zhurnal__v1__list_changes_response__descriptor};
    return read_call(s, &call, arena);
}

static Zhurnal__V1__Listener *make_listener(struct random_school *s, struct asked *asked)
{
    struct random_fields *r = &s->fields;
    *asked = (struct asked){.listener = ZHURNAL__V1__LISTENER__INIT,
        .actor = ZHURNAL__V1__ACTOR__INIT,
        .page = random_fields_id(r, "page")};
    asked->pupil = random_fields_id(r, "pupil");
    asked->actor.person = random_fields_id(r, "");
    if (random_fields_once_in(r, 3)) {
        asked->actor.role = (Zhurnal__V1__Role)random_below(&r->random, READ_RIGHTS_ROLES);
    }
    asked->listener.actor = &asked->actor;
    asked->listener.pages = &asked->page;
    asked->listener.n_pages = random_fields_once_in(r, 4);
    asked->listener.pupils = &asked->pupil;
    asked->listener.n_pupils = random_fields_once_in(r, 4);
    return &asked->listener;
}

/* heard: what ListChanges has told him of the entry at watched_index. NULL: nothing. */
static void expect_as_watched(struct random_school *s, const Zhurnal__V1__Listener *listener,
    const Zhurnal__V1__HeardChanges *heard)
{
    Zhurnal__V1__WatchChangesRequest request = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    Zhurnal__V1__WatchChangesResponse told = ZHURNAL__V1__WATCH_CHANGES_RESPONSE__INIT;
    const struct ledger_call call = {&ledger_front_end, watch_entry, &request.base,
        &zhurnal__v1__watch_changes_response__descriptor};
    struct arena arena;
    struct bytes own, shared;
    request.school = LEDGER_SCHOOL;
    request.actor = listener->actor;
    request.pages = listener->pages;
    request.n_pages = listener->n_pages;
    request.pupils = listener->pupils;
    request.n_pupils = listener->n_pupils;
    told.index = watched_index;
    told.changes = heard != NULL ? heard->changes : NULL;
    told.n_changes = heard != NULL ? heard->n_changes : 0;
    arena_init(&arena, READING_ARENA_LIMIT);
    assert_true(encode_message(read_call(s, &call, &arena), &arena, &own));
    assert_true(encode_message(&told.base, &arena, &shared));
    if (!bytes_equal(own, shared) || (heard != NULL && heard->n_changes == 0)) {
        fail_msg("person %" PRIu64 " hears otherwise of entry %" PRIu64 " than by his own watch",
            listener->actor->person, watched_index);
    }
    arena_reset(&arena);
    *(heard != NULL ? &heard_count : &unheard_count) += 1;
}

static void compare_entries(struct random_school *s, uint64_t after, uint64_t to, size_t count)
{
    Zhurnal__V1__ListChangesRequest request = ZHURNAL__V1__LIST_CHANGES_REQUEST__INIT;
    Zhurnal__V1__Listener *listeners[LISTENERS];
    struct asked asked[LISTENERS];
    struct arena arena;
    for (size_t i = 0; i < count; i++) {
        listeners[i] = make_listener(s, &asked[i]);
    }
    request.school = LEDGER_SCHOOL;
    request.to_index = to;
    request.listeners = listeners;
    request.n_listeners = count;
    for (request.after_index = after; request.after_index < to;) {
        arena_init(&arena, READING_ARENA_LIMIT);
        const Zhurnal__V1__ListChangesResponse *reply = list_changes(s, &request, &arena);
        size_t at = 0;
        assert_in_range(reply->index, request.after_index + 1, to);
        assert_int_equal(reply->listener_count, count);
        for (size_t i = 0; i < count; i++) {
            for (watched_index = request.after_index + 1; watched_index <= reply->index;
                 watched_index++) {
                const bool is_heard = at < reply->n_heard && reply->heard[at]->listener == i &&
                    reply->heard[at]->index == watched_index;
                expect_as_watched(s, listeners[i], is_heard ? reply->heard[at++] : NULL);
            }
        }
        assert_int_equal(at, reply->n_heard);
        request.after_index = reply->index;
        arena_reset(&arena);
    }
}

static void expect_crowd_cut(struct random_school *s)
{
    static Zhurnal__V1__Listener *listeners[CROWD];
    Zhurnal__V1__ListChangesRequest request = ZHURNAL__V1__LIST_CHANGES_REQUEST__INIT;
    struct asked head;
    struct arena arena;
    (void)make_listener(s, &head);
    head.actor = (Zhurnal__V1__Actor)ZHURNAL__V1__ACTOR__INIT;
    head.actor.person = HEAD;
    for (size_t i = 0; i < CROWD; i++) {
        listeners[i] = &head.listener;
    }
    request.school = LEDGER_SCHOOL;
    request.after_index = 1;
    request.listeners = listeners;
    request.n_listeners = CROWD;
    arena_init(&arena, READING_ARENA_LIMIT);
    const Zhurnal__V1__ListChangesResponse *reply = list_changes(s, &request, &arena);
    assert_in_range(reply->listener_count, 1, CROWD - 1);
    assert_in_range(reply->index, 2, s->f->ledger.last - 1);
    assert_in_range(protobuf_c_message_get_packed_size(&reply->base), 1, READING_REPLY_MAX);
    arena_reset(&arena);
}

static void each_listener_hears_what_his_own_watch_would(void **state)
{
    static struct random_school s;
    (void)state;
    for (uint64_t i = 0; i < from_environment("ZHURNAL_SCHOOLS", SCHOOLS); i++) {
        random_school_open(&s, from_environment("ZHURNAL_SEED", 1) + i);
        uint64_t after = s.f->ledger.last;
        while (s.round < ROUNDS) {
            for (unsigned step = 0; step < STEPS; step++) {
                random_school_record(&s, ENTRIES_IN_ROUND / STEPS);
                /* The newest entry waits for the next step, which may be on another day. */
                compare_entries(&s, after, s.f->ledger.last - 1, LISTENERS);
                after = s.f->ledger.last - 1;
            }
            random_school_end_round(&s);
        }
        compare_entries(&s, 0, s.f->ledger.last, LISTENERS / 2); /* They have come late. */
        expect_crowd_cut(&s);
        random_school_close(&s);
    }
    assert_true(heard_count > 0 && unheard_count > 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_listener_hears_what_his_own_watch_would)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
