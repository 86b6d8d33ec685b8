/* The order in which reads take their turn under overload. The clock is the test's own. */
#include "portal/admission/read_priority.h"
#include "portal/admission/read_queue.h"
#include "tests/lib/test.h"

enum {
    TURNS = 2 * READ_QUEUE_WAITING,
    OF_SCHOOL = READ_QUEUE_RUNNING / READ_QUEUE_SHARE,
    OF_PERSON = OF_SCHOOL / READ_QUEUE_SHARE,
    SCHOOL = 77,
    ANNA = 1,
    BORIS = 2,
};

static struct read_queue queue;
static struct read_turn turns[TURNS];
static size_t used;
static uint64_t now_ms;

static int set_up(void **state)
{
    (void)state;
    read_queue_init(&queue);
    used = 0;
    now_ms = 1;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    for (size_t i = 0; i < used; i++) {
        read_queue_end(&queue, &turns[i]);
    }
    return queue.all.running + queue.all.waiting == 0 && LIST_EMPTY(&queue.schools) ? 0 : -1;
}

static struct read_turn *add(enum read_kind kind, uint64_t school, uint64_t person)
{
    assert_true(used < TURNS);
    struct read_turn *turn = &turns[used++];
    turn->kind = kind;
    read_queue_add(&queue, turn, school, person, now_ms);
    return turn;
}

/* Each is of another school. */
static void add_many(enum read_kind kind, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        (void)add(kind, SCHOOL + 1 + used, ANNA);
    }
}

static struct read_turn *next(void)
{
    return read_queue_next(&queue, now_ms);
}

static void screens_go_before_the_background_and_in_their_order(void **state)
{
    (void)state;
    add_many(READ_OF_SCREEN, READ_QUEUE_RUNNING);
    const struct read_turn *poll = add(READ_IN_BACKGROUND, SCHOOL, ANNA);
    const struct read_turn *first = add(READ_OF_SCREEN, SCHOOL, ANNA);
    assert_null(next());
    read_queue_end(&queue, &turns[0]);
    const struct read_turn *second = add(READ_OF_SCREEN, SCHOOL, BORIS);
    assert_int_equal(second->state, READ_WAITS);
    assert_ptr_equal(next(), first);
    assert_null(next());
    read_queue_end(&queue, &turns[1]);
    assert_ptr_equal(next(), second);
    for (size_t i = 2; queue.all.running >= READ_QUEUE_RUNNING / 2; i++) {
        assert_null(next());
        read_queue_end(&queue, &turns[i]);
    }
    assert_ptr_equal(next(), poll);
    assert_int_equal(poll->state, READ_RUNS);
}

static void a_read_after_a_save_goes_first_and_then_a_begun_screen(void **state)
{
    (void)state;
    add_many(READ_OF_SCREEN, READ_QUEUE_RUNNING);
    const struct read_turn *of_new = add(READ_OF_SCREEN, SCHOOL, ANNA);
    const struct read_turn *of_begun = add(READ_OF_BEGUN_SCREEN, SCHOOL, ANNA);
    const struct read_turn *after_save = add(READ_AFTER_SAVE, SCHOOL, BORIS);
    const struct read_turn *const order[] = {after_save, of_begun, of_new};
    for (size_t i = 0; i < 3; i++) {
        assert_null(next());
        read_queue_end(&queue, &turns[i]);
        assert_ptr_equal(next(), order[i]);
    }
}

static void new_screens_leave_places_to_those_that_go_first(void **state)
{
    (void)state;
    add_many(READ_OF_SCREEN, READ_QUEUE_RUNNING + READ_QUEUE_WAITING);
    assert_int_equal(add(READ_OF_SCREEN, SCHOOL, ANNA)->state, READ_IS_REFUSED);
    assert_int_equal(add(READ_AFTER_SAVE, SCHOOL, ANNA)->state, READ_WAITS);
    add_many(READ_OF_BEGUN_SCREEN, READ_QUEUE_RESERVED);
    assert_int_equal(queue.all.waiting, READ_QUEUE_WAITING + READ_QUEUE_RESERVED);
    assert_int_equal(queue.screen_refusals, 2);
}

static void a_priority_gives_nobody_a_larger_share(void **state)
{
    (void)state;
    for (unsigned i = 0; i < READ_QUEUE_WAITING; i++) {
        (void)add(READ_AFTER_SAVE, SCHOOL, BORIS);
    }
    assert_int_equal(queue.all.running, OF_PERSON);
    assert_int_equal(add(READ_OF_SCREEN, SCHOOL, ANNA)->state, READ_RUNS);
}

static void a_priority_ends_after_some_reads_or_some_time(void **state)
{
    struct read_priority priority = {0};
    (void)state;
    assert_int_equal(read_priority_take(&priority, now_ms), READ_OF_SCREEN);
    read_priority_note_save(&priority, now_ms);
    read_priority_note_screen(&priority, now_ms);
    for (unsigned i = 0; i < READ_PRIORITY_OF_SAVE + READ_PRIORITY_OF_SCREEN; i++) {
        assert_int_equal(read_priority_take(&priority, now_ms + READ_PRIORITY_MS - 1),
            i < READ_PRIORITY_OF_SAVE ? READ_AFTER_SAVE : READ_OF_BEGUN_SCREEN);
    }
    assert_int_equal(read_priority_take(&priority, now_ms), READ_OF_SCREEN);
    read_priority_note_save(&priority, now_ms);
    read_priority_note_screen(&priority, now_ms);
    assert_int_equal(read_priority_take(&priority, now_ms + READ_PRIORITY_MS), READ_OF_SCREEN);
}

static void the_background_leaves_room_to_screens(void **state)
{
    (void)state;
    add_many(READ_IN_BACKGROUND, READ_QUEUE_WAITING);
    assert_int_equal(queue.all.running, READ_QUEUE_RUNNING / 2);
    assert_int_equal(queue.all.waiting, READ_QUEUE_WAITING / 2);
    assert_int_equal(add(READ_OF_SCREEN, SCHOOL, ANNA)->state, READ_RUNS);
    add_many(READ_OF_SCREEN, (READ_QUEUE_RUNNING + READ_QUEUE_WAITING) / 2 - 1);
    assert_int_equal(queue.screen_refusals, 0);
    assert_int_equal(add(READ_OF_SCREEN, SCHOOL, ANNA)->state, READ_IS_REFUSED);
}

/* No read ends, so only the places of slow ones become free. */
static void the_background_is_refused_first(void **state)
{
    (void)state;
    add_many(READ_IN_BACKGROUND, READ_QUEUE_RUNNING);
    add_many(READ_OF_SCREEN, READ_QUEUE_WAITING / 2);
    for (uint64_t waited_ms = 0; waited_ms <= READ_QUEUE_SCREEN_MS; waited_ms++, now_ms++) {
        while (next() != NULL) {
        }
        assert_int_equal(queue.background_refusals,
            waited_ms < READ_QUEUE_BACKGROUND_MS ? 0 : READ_QUEUE_RUNNING / 2);
        assert_int_equal(queue.screen_refusals > 0, waited_ms == READ_QUEUE_SCREEN_MS);
    }
    assert_int_equal(queue.all.waiting, 0);
}

static void a_greedy_person_waits_behind_himself(void **state)
{
    (void)state;
    for (unsigned i = 0; i < READ_QUEUE_WAITING; i++) {
        (void)add(READ_OF_SCREEN, SCHOOL, BORIS);
    }
    assert_int_equal(queue.all.running, OF_PERSON);
    assert_int_equal(queue.all.waiting, READ_QUEUE_WAITING / READ_QUEUE_SHARE / READ_QUEUE_SHARE);
    assert_int_equal(add(READ_IN_BACKGROUND, SCHOOL, ANNA)->state, READ_RUNS);
    assert_int_equal(add(READ_OF_SCREEN, SCHOOL, ANNA)->state, READ_RUNS);
    assert_int_equal(add(READ_OF_SCREEN, SCHOOL + 1, BORIS)->state, READ_RUNS);
}

static void a_refusal_says_whether_its_person_has_sent_too_much(void **state)
{
    (void)state;
    for (unsigned i = 0; i < OF_PERSON; i++) {
        (void)add(READ_OF_SCREEN, SCHOOL, BORIS);
    }
    while (add(READ_OF_SCREEN, SCHOOL, BORIS)->state != READ_IS_REFUSED) {
        assert_false(turns[used - 1].is_over_own_share);
    }
    assert_true(turns[used - 1].is_over_own_share);
    add_many(READ_OF_SCREEN, READ_QUEUE_WAITING);
    const struct read_turn *of_anna = add(READ_OF_SCREEN, SCHOOL, ANNA);
    assert_true(of_anna->state == READ_IS_REFUSED && !of_anna->is_over_own_share);
}

static void her_own_screen_has_no_prefetch_refused(void **state)
{
    (void)state;
    for (unsigned i = 1; i < OF_PERSON; i++) {
        (void)add(READ_OF_SCREEN, SCHOOL, ANNA);
    }
    assert_int_equal(add(READ_IN_BACKGROUND, SCHOOL, ANNA)->state, READ_RUNS);
}

static void a_greedy_school_waits_behind_itself(void **state)
{
    (void)state;
    for (unsigned i = 0; i < READ_QUEUE_WAITING; i++) {
        (void)add(READ_OF_SCREEN, SCHOOL, i);
    }
    assert_int_equal(queue.all.running, OF_SCHOOL);
    assert_int_equal(queue.all.waiting, READ_QUEUE_WAITING / READ_QUEUE_SHARE);
    assert_int_equal(add(READ_IN_BACKGROUND, SCHOOL + 1, ANNA)->state, READ_RUNS);
    assert_int_equal(add(READ_OF_SCREEN, SCHOOL + 1, ANNA)->state, READ_RUNS);
}

static void reads_that_hang_keep_no_place(void **state)
{
    (void)state;
    add_many(READ_OF_SCREEN, READ_QUEUE_RUNNING);
    const struct read_turn *later = add(READ_OF_SCREEN, SCHOOL, ANNA);
    now_ms += READ_QUEUE_SLOW_MS - 1;
    assert_null(next());
    now_ms++;
    assert_ptr_equal(next(), later);
    assert_int_equal(queue.all.running, 1);
}

static void far_nodes_get_more_reads_at_once(void **state)
{
    (void)state;
    queue.round_trip_ms = 4 * (uint64_t)READ_QUEUE_TRIP_MS;
    add_many(READ_OF_SCREEN, READ_QUEUE_WAITING);
    assert_int_equal(queue.all.running, 5 * READ_QUEUE_RUNNING);
}

int main(void)
{
#define CASE(function) cmocka_unit_test_setup_teardown(function, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        CASE(screens_go_before_the_background_and_in_their_order),
        CASE(a_read_after_a_save_goes_first_and_then_a_begun_screen),
        CASE(new_screens_leave_places_to_those_that_go_first),
        CASE(a_priority_gives_nobody_a_larger_share),
        CASE(a_priority_ends_after_some_reads_or_some_time),
        CASE(the_background_leaves_room_to_screens),
        CASE(the_background_is_refused_first),
        CASE(a_greedy_person_waits_behind_himself),
        CASE(a_refusal_says_whether_its_person_has_sent_too_much),
        CASE(her_own_screen_has_no_prefetch_refused),
        CASE(a_greedy_school_waits_behind_itself),
        CASE(reads_that_hang_keep_no_place),
        CASE(far_nodes_get_more_reads_at_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
