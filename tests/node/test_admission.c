/* The binding of a node's id to its data directory. */
#include "node/members/admission.h"
#include "node/threads/writer.h"
#include "tests/lib/ledger.h"
#include "tests/lib/solo.h"
#include "tests/lib/test.h"

#include <string.h>

enum { STRANGER = 0xee };

static const struct identity self = {
    .kind = IDENTITY_NODE, .node = SOLO_NODE, .name = "00000000000000a1"};
static const uint8_t other_directory[UUID_SIZE] = {9, 9, 9};

static int begin(void **state, unsigned voters)
{
    static struct solo solo;
    solo_open(&solo, voters);
    solo_run(&solo, 10);
    *state = &solo;
    return 0;
}

static int set_up(void **state)
{
    return begin(state, 1);
}

static int set_up_without_a_leader(void **state)
{
    return begin(state, 3);
}

static int tear_down(void **state)
{
    solo_close(*state);
    return 0;
}

static uint64_t denied_node;

static void deny(void *arg, uint64_t node, const char *why)
{
    (void)arg;
    assert_non_null(strstr(why, "its data directory was replaced"));
    denied_node = node;
}

static void start(struct admission *admission, struct solo *solo)
{
    denied_node = 0;
    admission_init(admission, &solo->state.identity, &self, deny, NULL);
    admission->group = solo->group;
}

static uint64_t last_index(struct solo *solo)
{
    return group_status(solo->group).driver.last_index;
}

static int check_own(struct solo *solo)
{
    const struct state_identity *own = &solo->state.identity;
    return admission_check(&solo->journal, own->epoch, SOLO_NODE, own->directory, NULL);
}

static void turn(struct admission *admission, struct solo *solo)
{
    admission_turn(admission, solo->now_ms);
    solo_run(solo, 20);
}

static void a_leader_records_its_own_directory_once(void **state)
{
    struct solo *solo = *state;
    static struct admission admission;
    start(&admission, solo);
    assert_int_equal(check_own(solo), STATUS_NOT_FOUND);
    uint64_t before = last_index(solo);
    turn(&admission, solo);
    assert_int_equal(last_index(solo), before + 1);
    assert_int_equal(check_own(solo), STATUS_OK);
    turn(&admission, solo);
    assert_int_equal(last_index(solo), before + 1);
}

static void what_is_recorded_is_not_recorded_again_after_a_restart(void **state)
{
    struct solo *solo = *state;
    static struct admission admission;
    start(&admission, solo);
    turn(&admission, solo);
    solo_restart(solo);
    solo_run(solo, 10);
    uint64_t before = last_index(solo);
    start(&admission, solo);
    turn(&admission, solo);
    assert_int_equal(last_index(solo), before);
}

/* The log is written, but apply does nothing yet. */
static void write_without_applying(struct solo *solo)
{
    for (int i = 0; i < 10; i++) {
        struct driver_write *write = solo->writes;
        struct driver_write *rest = NULL;
        if (write != NULL) {
            assert_int_equal(writer_execute(&solo->log, write, &rest), STATUS_OK);
            solo->writes = rest;
        }
        while (write != rest) {
            struct driver_write *next = write->next;
            driver_written(group_driver(solo->group), write);
            write = next;
        }
        solo_turn(solo);
    }
}

static void nothing_is_recorded_twice_while_apply_is_behind(void **state)
{
    struct solo *solo = *state;
    static struct admission admission;
    start(&admission, solo);
    admission_turn(&admission, solo->now_ms);
    write_without_applying(solo);
    uint64_t before = last_index(solo);
    solo_restart(solo);
    start(&admission, solo);
    write_without_applying(solo);
    assert_true(driver_status(group_driver(solo->group)).accepts);
    assert_true(group_status(solo->group).applied.index < before);
    admission_turn(&admission, solo->now_ms);
    assert_false(admission.seen[0].asked);
    solo_run(solo, 20);
    turn(&admission, solo);
    assert_true(admission.seen[0].settled);
    assert_int_equal(last_index(solo), before);
}

static void another_directory_under_the_same_id_is_refused(void **state)
{
    struct solo *solo = *state;
    static struct admission admission;
    struct error err = {0};
    start(&admission, solo);
    turn(&admission, solo);
    assert_int_equal(admission_hello(&admission, SOLO_NODE, other_directory, &err), STATUS_DENIED);
    assert_non_null(strstr(err.text, "its data directory was replaced"));
    assert_int_equal(
        admission_hello(&admission, SOLO_NODE, solo->state.identity.directory, &err), STATUS_OK);
}

static void a_wrong_directory_accepted_during_a_rebuild_is_refused_after_it(void **state)
{
    struct solo *solo = *state;
    static struct admission admission;
    start(&admission, solo);
    admission_turn(&admission, solo->now_ms);
    write_without_applying(solo);
    start(&admission, solo);
    assert_int_equal(admission_hello(&admission, SOLO_NODE, other_directory, NULL), STATUS_OK);
    admission_turn(&admission, solo->now_ms);
    assert_int_equal(denied_node, 0);
    solo_run(solo, 20);
    admission_turn(&admission, solo->now_ms);
    assert_int_equal(denied_node, SOLO_NODE);
}

static void a_node_that_is_no_member_is_not_recorded(void **state)
{
    struct solo *solo = *state;
    static struct admission admission;
    struct error err = {0};
    start(&admission, solo);
    turn(&admission, solo);
    uint64_t before = last_index(solo);
    assert_int_equal(admission_hello(&admission, STRANGER, other_directory, &err), STATUS_OK);
    turn(&admission, solo);
    assert_int_equal(last_index(solo), before);
}

/* A cluster may replace its nodes for years. */
static void nodes_that_have_gone_make_room_for_new_ones(void **state)
{
    struct solo *solo = *state;
    static struct admission admission;
    start(&admission, solo);
    for (uint64_t node = STRANGER; node < STRANGER + 2 * (uint64_t)DRIVER_MEMBERS_MAX; node++) {
        assert_int_equal(admission_hello(&admission, node, other_directory, NULL), STATUS_OK);
        bool seen = false;
        for (size_t i = 0; i < DRIVER_MEMBERS_MAX; i++) {
            seen = seen || admission.seen[i].node == node;
        }
        assert_true(seen);
    }
    assert_int_equal(admission.seen[0].node, SOLO_NODE);
}

static void only_a_leader_records(void **state)
{
    struct solo *solo = *state;
    static struct admission admission;
    start(&admission, solo);
    uint64_t before = last_index(solo);
    turn(&admission, solo);
    assert_int_equal(last_index(solo), before);
    assert_false(admission.seen[0].asked);
}

static void a_journal_is_new_until_it_has_a_school(void **state)
{
    struct solo *solo = *state;
    static struct admission admission;
    struct school_entry entry = {0};
    start(&admission, solo);
    turn(&admission, solo);
    assert_int_equal(check_own(solo), STATUS_OK);
    assert_int_equal(solo_append(solo, solo_mark(solo, 1, 5)).status, STATUS_OK);
    assert_true(admission_is_journal_new(&admission));

    draft_begin(solo->draft, 0, solo->clock.wall_ms, 1);
    Zhurnal__V1__SchoolRegistered *school =
        DRAFT_ADD(solo->draft, school_registered, SCHOOL_REGISTERED);
    school->school = SOLO_SCHOOL + 1;
    school->name = draft_text(solo->draft, "Школа № 2");
    draft_end(solo->draft, &entry);
    solo->caller = &ledger_founder;
    assert_int_equal(solo_append(solo, entry.request).verdict.outcome, VERDICT_ACCEPTED);
    assert_false(admission_is_journal_new(&admission));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_leader_records_its_own_directory_once),
        TEST_WITH_FIXTURE(what_is_recorded_is_not_recorded_again_after_a_restart),
        TEST_WITH_FIXTURE(nothing_is_recorded_twice_while_apply_is_behind),
        TEST_WITH_FIXTURE(another_directory_under_the_same_id_is_refused),
        TEST_WITH_FIXTURE(a_wrong_directory_accepted_during_a_rebuild_is_refused_after_it),
        TEST_WITH_FIXTURE(a_node_that_is_no_member_is_not_recorded),
        TEST_WITH_FIXTURE(nodes_that_have_gone_make_room_for_new_ones),
        TEST_WITH_FIXTURE(a_journal_is_new_until_it_has_a_school),
        cmocka_unit_test_setup_teardown(only_a_leader_records, set_up_without_a_leader, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
