/* A leader that lacks committed entries, because two disks have lost them unnoticed. The node that
 * has them acknowledges only what it has compared, and ends at a difference with its log intact. */
#include "tests/lib/handmade.h"
#include "tests/lib/sim/sim_fixture.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

#define APPEND ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES
#define ANSWER ZHURNAL__PEER__V1__FRAME__MESSAGE_APPEND_ENTRIES_RESULT

/* Node 1 led OLD_TERM, and knows that entries 2 to COMMITTED are committed. Node 2 leads NEW_TERM.
 */
enum { OLD_TERM = 2, NEW_TERM = 9, COMMITTED = 5 };

static struct sim_node *begin(struct sim *sim)
{
    const struct sim_options options = {
        .nodes = 3, .seed = 1, .scripted = true, .snapshot_each = 2};
    sim_begin(sim, &options, NULL);
    struct sim_node *node = sim_node(sim, 1);
    sim_elect(sim, 1, 2);
    assert_true(sim_submit(node, COMMITTED - 1));
    for (int i = 0; i < 4; i++) {
        sim_flush(node);
        sim_pass(sim, 1, 2, APPEND);
        sim_flush(sim_node(sim, 2));
        sim_pass(sim, 2, 1, ANSWER);
    }
    driver_note_commit(node->driver);
    sim_flush(node);
    sim_lose_all(sim);
    assert_int_equal(status_of(sim, 1).term, OLD_TERM);
    assert_int_equal(node->bounds.committed, COMMITTED);
    return node;
}

static struct bytes members_of(const struct sim *sim)
{
    return bytes_of(sim->founding, sim->founding_size);
}

/* The highest index that node 1 has acknowledged since the last call. */
static uint64_t acknowledged(struct sim *sim)
{
    uint64_t most = 0;
    for (struct sim_message *answer; (answer = sim_take(sim, 1, 2, ANSWER)) != NULL; free(answer)) {
        Zhurnal__Peer__V1__RaftRequest *request =
            zhurnal__peer__v1__raft_request__unpack(NULL, answer->size, answer->data);
        assert_non_null(request);
        const Zhurnal__Peer__V1__AppendEntriesResult *result =
            request->frame->append_entries_result;
        if (result->rejected == 0 && result->last_log_index > most) {
            most = result->last_log_index;
        }
        zhurnal__peer__v1__raft_request__free_unpacked(request, NULL);
    }
    return most;
}

static void expect_end(struct sim_node *node, const char *where)
{
    struct sim *sim = node->sim;
    assert_false(node->up);
    assert_false(node->restarts);
    assert_int_equal(node->fatal_status, STATUS_PRECONDITION);
    assert_non_null(strstr(node->fatal, where));
    assert_int_equal(acknowledged(sim), 0);
    assert_int_equal(node->disk.last, COMMITTED);
    assert_int_equal(sim_log_at(&node->disk, COMMITTED).term, OLD_TERM);
    sim_end(sim);
}

static void another_entry_below_the_commit_index_ends_the_node(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct handmade made;
    struct sim_node *node = begin(sim);
    make_append(&made, NEW_TERM, 2, OLD_TERM);
    add_record(&made, RECORD_COMMAND, NEW_TERM, bytes_of("a", 1));
    sim_hand_frame(sim, 2, 1, &made.frame);
    expect_end(node, "another entry at index 3 ");
}

static void a_heartbeat_after_another_entry_ends_the_node(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct handmade made;
    struct sim_node *node = begin(sim);
    sim_hand_frame(sim, 2, 1, &make_append(&made, NEW_TERM, 4, NEW_TERM)->frame);
    expect_end(node, "another entry at index 4 ");

    node = begin(sim);
    sim_hand_frame(sim, 2, 1, &make_append(&made, NEW_TERM, COMMITTED, NEW_TERM)->frame);
    expect_end(node, "another entry at index 5 ");
}

static void the_answer_to_a_short_message_names_its_end(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct handmade made;
    begin(sim);
    sim_hand_frame(sim, 2, 1, &make_append(&made, NEW_TERM, 3, OLD_TERM)->frame);
    assert_int_equal(acknowledged(sim), 3);
    assert_int_equal(status_of(sim, 1).commit_index, COMMITTED);
    assert_string_equal(sim->violation, "");
    sim_end(sim);
}

static void a_flush_after_a_short_message_acknowledges_no_more(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct handmade made;
    struct sim_node *node = begin(sim);
    assert_true(sim_submit(node, 1));
    sim_hand_frame(sim, 2, 1, &make_append(&made, NEW_TERM, 3, OLD_TERM)->frame);
    assert_int_equal(acknowledged(sim), 3);
    sim_flush(node);
    assert_int_equal(acknowledged(sim), 3);
    assert_string_equal(sim->violation, "");
    sim_end(sim);
}

static void a_snapshot_of_another_entry_ends_the_node(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct handmade made;
    struct sim_node *node = begin(sim);
    sim_hand_frame(sim, 2, 1, &make_snapshot(&made, NEW_TERM, 4, NEW_TERM, members_of(sim))->frame);
    expect_end(node, "another entry at index 4 ");
}

/* Gives the node all that it asks for, of a log whose entries from index 4 on are of NEW_TERM. */
static void serve_other_log(struct sim_node *node, uint64_t last)
{
    struct record records[2 * COMMITTED];
    size_t count = 0;
    for (uint64_t index = driver_wants_pull(node->driver); index <= last; index++) {
        records[count++] = (struct record){.index = index,
            .term = index < 4 ? OLD_TERM : NEW_TERM,
            .kind = RECORD_COMMAND,
            .payload = bytes_of("a", 1)};
    }
    (void)driver_pulled(node->driver, records, count);
    sim_settle(node);
}

static void entries_that_go_on_from_another_log_are_not_fetched(void **state)
{
    struct sim *sim = &((struct fixture *)*state)->sim;
    struct handmade made;
    struct sim_node *node = begin(sim);
    sim_hand_frame(sim, 2, 1, &make_snapshot(&made, NEW_TERM, 8, NEW_TERM, members_of(sim))->frame);
    serve_other_log(node, 8);
    expect_end(node, "another entry at index 5 ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(another_entry_below_the_commit_index_ends_the_node),
        TEST_WITH_FIXTURE(a_heartbeat_after_another_entry_ends_the_node),
        TEST_WITH_FIXTURE(the_answer_to_a_short_message_names_its_end),
        TEST_WITH_FIXTURE(a_flush_after_a_short_message_acknowledges_no_more),
        TEST_WITH_FIXTURE(a_snapshot_of_another_entry_ends_the_node),
        TEST_WITH_FIXTURE(entries_that_go_on_from_another_log_are_not_fetched),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
