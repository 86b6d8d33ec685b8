/* Changes of membership: what the next record says, and what is refused. */
#include "storage/founding.h"
#include "storage/members.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>

enum { UNKNOWN_FIELD = 900 };

/* The payload of the newest record, as a cluster of so many founders has it. */
struct history {
    uint8_t *payload;
    size_t size;
    struct error err; /* Of the last change. */
};

static struct history founded_by(unsigned count)
{
    struct history history = {0};
    struct founding founding = {.cluster = {0xC1}, .epoch = 7, .level = 3};
    for (unsigned i = 1; i <= count; i++) {
        char address[32];
        (void)snprintf(address, sizeof address, "school%u.example:7400", i);
        assert_int_equal(founding_add(&founding, 0xA0 + i, address, NULL), STATUS_OK);
    }
    assert_int_equal(founding_membership(&founding, &history.payload, &history.size), STATUS_OK);
    return history;
}

static int apply(struct history *history, struct members_change change)
{
    uint8_t *payload;
    size_t size;
    change.who = "admin";
    change.why = "a test";
    int status = members_next(
        bytes_of(history->payload, history->size), &change, &payload, &size, &history->err);
    if (status == STATUS_OK) {
        free(history->payload);
        history->payload = payload;
        history->size = size;
    }
    return status;
}

static int add(struct history *history, uint64_t node, const char *address, uint64_t replaces)
{
    return apply(history,
        (struct members_change){
            .kind = MEMBERS_ADD, .node = node, .address = address, .replaces = replaces});
}

static int promote(struct history *history, uint64_t node)
{
    return apply(history, (struct members_change){.kind = MEMBERS_PROMOTE, .node = node});
}

static int drop(struct history *history, uint64_t node)
{
    return apply(history, (struct members_change){.kind = MEMBERS_REMOVE, .node = node});
}

static int move(struct history *history, uint64_t node, const char *address)
{
    return apply(
        history, (struct members_change){.kind = MEMBERS_MOVE, .node = node, .address = address});
}

static Zhurnal__Peer__V1__Membership *decode(const struct history *history)
{
    Zhurnal__Peer__V1__Membership *membership =
        zhurnal__peer__v1__membership__unpack(NULL, history->size, history->payload);
    assert_non_null(membership);
    return membership;
}

static bool is_ready(void *arg, uint64_t node)
{
    return *(const uint64_t *)arg == node;
}

/* Carries out what the leader does by itself when this node has caught up. Returns how many steps
 * there were. */
static unsigned go_on(struct history *history, uint64_t caught_up)
{
    enum { STEPS_MAX = 10 };
    unsigned steps = 0;
    bool due = true;
    while (due && steps < STEPS_MAX) {
        struct members_change change;
        Zhurnal__Peer__V1__Membership *membership = decode(history);
        due = members_due(membership, is_ready, &caught_up, &change);
        zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
        if (due) {
            assert_int_equal(apply(history, change), STATUS_OK);
            steps++;
        }
    }
    return steps;
}

static void a_node_joins_votes_and_then_replaces_the_dead_one(void **state)
{
    (void)state;
    struct history history = founded_by(3);
    assert_int_equal(add(&history, 0xA4, "school4.example:7400", 0xA3), STATUS_OK);
    assert_int_equal(go_on(&history, 0), 0); /* It has not caught up. */
    assert_int_equal(go_on(&history, 0xA4), 2);

    Zhurnal__Peer__V1__Membership *membership = decode(&history);
    assert_int_equal(membership->n_members, 3);
    assert_int_equal(membership->members[0]->node, 0xA1);
    assert_int_equal(membership->members[1]->node, 0xA2);
    assert_int_equal(membership->members[2]->node, 0xA4);
    assert_int_equal(
        membership->members[2]->role, ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_VOTER);
    assert_int_equal(membership->members[2]->replaces, 0);
    assert_int_equal(membership->epoch, 7);
    assert_int_equal(membership->cluster.data[0], 0xC1);
    assert_string_equal(membership->who, "admin");
    assert_string_equal(membership->why, "a test");
    assert_true(members_was_removed(membership, 0xA3));
    assert_false(members_was_removed(membership, 0xA4));
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    free(history.payload);
}

static void a_removed_voter_does_not_come_back_under_its_id(void **state)
{
    (void)state;
    struct history history = founded_by(4);
    assert_int_equal(drop(&history, 0xA2), STATUS_OK);
    assert_int_equal(add(&history, 0xA2, "school2.example:7400", 0), STATUS_INVALID);
    assert_non_null(strstr(history.err.text, "is not used again"));
    /* A node that never voted has promised nothing. */
    assert_int_equal(add(&history, 0xA5, "school5.example:7400", 0xA3), STATUS_OK);
    assert_int_equal(drop(&history, 0xA5), STATUS_OK);
    assert_int_equal(add(&history, 0xA5, "school5.example:7400", 0), STATUS_OK);
    assert_int_equal(go_on(&history, 0xA5), 1); /* It replaces nobody now. */
    free(history.payload);
}

static void three_voters_remain(void **state)
{
    (void)state;
    struct history history = founded_by(3);
    assert_int_equal(drop(&history, 0xA3), STATUS_PRECONDITION);
    assert_string_equal(history.err.text,
        "a3 cannot be removed: fewer than 3 voters would remain. Add the node that takes its "
        "place, and the old one is removed when the new one votes");
    free(history.payload);

    history = founded_by(1);
    assert_int_equal(add(&history, 0xA2, "school2.example:7400", 0xA1), STATUS_PRECONDITION);
    assert_int_equal(add(&history, 0xA2, "school2.example:7400", 0), STATUS_OK);
    assert_int_equal(go_on(&history, 0xA2), 1);
    assert_int_equal(drop(&history, 0xA1), STATUS_PRECONDITION);
    free(history.payload);
}

/* The administrator removes a third node while a replacement is under way. */
static void a_replacement_waits_while_too_few_voters_would_remain(void **state)
{
    (void)state;
    struct history history = founded_by(3);
    assert_int_equal(add(&history, 0xA4, "school4.example:7400", 0xA3), STATUS_OK);
    assert_int_equal(promote(&history, 0xA4), STATUS_OK);
    assert_int_equal(drop(&history, 0xA2), STATUS_OK);
    assert_int_equal(go_on(&history, 0), 0);
    assert_int_equal(add(&history, 0xA5, "school5.example:7400", 0), STATUS_OK);
    assert_int_equal(go_on(&history, 0xA5), 2);
    free(history.payload);
}

/* The second successor comes because the first replacement could not end. */
static void a_dead_node_may_get_another_successor(void **state)
{
    (void)state;
    struct history history = founded_by(3);
    assert_int_equal(add(&history, 0xA4, "school4.example:7400", 0xA3), STATUS_OK);
    assert_int_equal(add(&history, 0xA5, "school5.example:7400", 0xA3), STATUS_PRECONDITION);
    assert_int_equal(promote(&history, 0xA4), STATUS_OK);
    assert_int_equal(drop(&history, 0xA2), STATUS_OK);
    assert_int_equal(add(&history, 0xA5, "school5.example:7400", 0xA3), STATUS_OK);
    assert_int_equal(go_on(&history, 0xA5), 2);
    Zhurnal__Peer__V1__Membership *membership = decode(&history);
    assert_true(members_was_removed(membership, 0xA3));
    assert_int_equal(membership->n_members, 3);
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    free(history.payload);
}

/* It would vote, and could then not be removed: three voters remain. */
static void a_standby_that_is_being_replaced_never_votes(void **state)
{
    (void)state;
    struct history history = founded_by(2);
    uint64_t first = 0xA3;
    struct members_change change;
    assert_int_equal(add(&history, 0xA3, "school3.example:7400", 0), STATUS_OK);
    assert_int_equal(add(&history, 0xA4, "school4.example:7400", 0xA3), STATUS_OK);
    Zhurnal__Peer__V1__Membership *membership = decode(&history);
    assert_false(members_due(membership, is_ready, &first, &change));
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    assert_int_equal(go_on(&history, 0xA4), 2);
    free(history.payload);
}

/* Of two that wait, the one that does not answer goes first: the next may have to wait for long. */
static void the_dead_node_is_removed_first(void **state)
{
    (void)state;
    struct history history = founded_by(3);
    uint64_t alive = 0xA1;
    struct members_change change;
    assert_int_equal(add(&history, 0xA4, "school4.example:7400", 0xA1), STATUS_OK);
    assert_int_equal(add(&history, 0xA5, "school5.example:7400", 0xA2), STATUS_OK);
    assert_int_equal(promote(&history, 0xA4), STATUS_OK);
    assert_int_equal(promote(&history, 0xA5), STATUS_OK);
    Zhurnal__Peer__V1__Membership *membership = decode(&history);
    assert_true(members_due(membership, is_ready, &alive, &change));
    assert_int_equal(change.kind, MEMBERS_REMOVE);
    assert_int_equal(change.node, 0xA2);
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    free(history.payload);
}

static void what_cannot_be_is_refused_with_the_reason(void **state)
{
    (void)state;
    struct history history = founded_by(3);
    assert_int_equal(add(&history, 0xA1, "new.example:7400", 0), STATUS_EXISTS);
    assert_int_equal(add(&history, 0, "new.example:7400", 0), STATUS_INVALID);
    assert_int_equal(add(&history, 0xA4, "school1.example:7400", 0), STATUS_INVALID);
    assert_string_equal(
        history.err.text, "school1.example:7400 is the address of a1: give another");
    assert_int_equal(add(&history, 0xA4, "new.example", 0), STATUS_INVALID);
    assert_int_equal(add(&history, 0xA4, "new.example:7400", 0xA9), STATUS_NOT_FOUND);
    assert_int_equal(promote(&history, 0xA1), STATUS_EXISTS);
    assert_int_equal(promote(&history, 0xA9), STATUS_NOT_FOUND);
    assert_int_equal(drop(&history, 0xA9), STATUS_NOT_FOUND);
    assert_int_equal(move(&history, 0xA9, "new.example:7400"), STATUS_NOT_FOUND);
    assert_int_equal(move(&history, 0xA1, "school2.example:7400"), STATUS_INVALID);
    assert_int_equal(move(&history, 0xA1, "school1.example:7400"), STATUS_EXISTS);
    assert_int_equal(add(&history, 0xA4, "school2.example:7400", 0xA3), STATUS_INVALID);
    /* The machine of a3 gets the new node. */
    assert_int_equal(add(&history, 0xA4, "school3.example:7400", 0xA3), STATUS_OK);
    assert_int_equal(add(&history, 0xA5, "school5.example:7400", 0xA3), STATUS_PRECONDITION);
    history.size--;
    assert_int_equal(drop(&history, 0xA4), STATUS_CORRUPT);
    free(history.payload);
}

static void no_more_members_than_a_cluster_may_have(void **state)
{
    (void)state;
    struct history history = founded_by(MEMBERS_MAX);
    assert_int_equal(add(&history, 0xB1, "new.example:7400", 0), STATUS_PRECONDITION);
    assert_int_equal(drop(&history, 0xA1), STATUS_OK);
    assert_int_equal(add(&history, 0xB1, "new.example:7400", 0), STATUS_OK);
    free(history.payload);
}

/* A newer version may have added fields to the membership and to its members. */
static void fields_of_a_newer_version_are_kept(void **state)
{
    (void)state;
    struct history history = founded_by(3);
    uint8_t number[] = {1};
    ProtobufCMessageUnknownField unknown = {.tag = UNKNOWN_FIELD,
        .wire_type = PROTOBUF_C_WIRE_TYPE_VARINT,
        .len = sizeof number,
        .data = number};
    Zhurnal__Peer__V1__Membership *membership = decode(&history);
    membership->base.n_unknown_fields = 1;
    membership->base.unknown_fields = &unknown;
    membership->members[0]->base.n_unknown_fields = 1;
    membership->members[0]->base.unknown_fields = &unknown;
    free(history.payload);
    history.size = zhurnal__peer__v1__membership__get_packed_size(membership);
    history.payload = malloc(history.size);
    assert_non_null(history.payload);
    zhurnal__peer__v1__membership__pack(membership, history.payload);
    membership->base.n_unknown_fields = membership->members[0]->base.n_unknown_fields = 0;
    membership->base.unknown_fields = membership->members[0]->base.unknown_fields = NULL;
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);

    assert_int_equal(move(&history, 0xA1, "new.example:7400"), STATUS_OK);
    assert_int_equal(add(&history, 0xA4, "school4.example:7400", 0), STATUS_OK);
    membership = decode(&history);
    assert_string_equal(membership->members[0]->address, "new.example:7400");
    assert_int_equal(membership->base.n_unknown_fields, 1);
    assert_int_equal(membership->members[0]->base.n_unknown_fields, 1);
    assert_int_equal(membership->members[3]->base.n_unknown_fields, 0);
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    free(history.payload);
}

static void one_node_goes_on_alone_in_another_epoch(void **state)
{
    (void)state;
    struct history history = founded_by(4);
    struct history next = {0};
    assert_int_equal(drop(&history, 0xA4), STATUS_OK);
    const struct members_alone alone = {.node = 0xA2,
        .address = "rescue.example:7400",
        .epoch = 99,
        .who = "admin",
        .why = "two of three machines are lost"};
    const struct bytes present = bytes_of(history.payload, history.size);
    assert_int_equal(members_alone(present, &alone, &next.payload, &next.size, NULL), STATUS_OK);
    Zhurnal__Peer__V1__Membership *membership = decode(&next);
    assert_int_equal(membership->n_members, 1);
    assert_int_equal(membership->members[0]->node, 0xA2);
    assert_int_equal(membership->epoch, 99);
    assert_int_equal(membership->cluster.data[0], 0xC1);
    zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    assert_int_equal(add(&next, 0xA4, "school4.example:7400", 0), STATUS_OK);
    free(history.payload);
    free(next.payload);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_node_joins_votes_and_then_replaces_the_dead_one),
        cmocka_unit_test(a_removed_voter_does_not_come_back_under_its_id),
        cmocka_unit_test(three_voters_remain),
        cmocka_unit_test(a_replacement_waits_while_too_few_voters_would_remain),
        cmocka_unit_test(a_dead_node_may_get_another_successor),
        cmocka_unit_test(a_standby_that_is_being_replaced_never_votes),
        cmocka_unit_test(the_dead_node_is_removed_first),
        cmocka_unit_test(what_cannot_be_is_refused_with_the_reason),
        cmocka_unit_test(no_more_members_than_a_cluster_may_have),
        cmocka_unit_test(fields_of_a_newer_version_are_kept),
        cmocka_unit_test(one_node_goes_on_alone_in_another_epoch),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
