/* The telephones of a list go through the loader into a journal. */
#include "documents/import/lists.h"
#include "proto/codec/encode.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>

#define PARENTS "Рогова Анна Олеговна;Рогов Илья Петрович;"
#define LIST(phone) \
    "ФИО;Класс;Мать;Отец;Телефон\nРогов Лев;5А;" PARENTS "\nРогова Ада;5А;" PARENTS phone "\n"

/* NULL takes the newest load back. Returns the number of entries. */
static size_t import(struct rules_fixture *f, const char *table)
{
    struct lists *l = lists_new(&(struct lists_options){.school = LEDGER_SCHOOL,
        .person = DEPUTY,
        .role = ZHURNAL__V1__ROLE__ROLE_DEPUTY,
        .takes_back = table == NULL,
        .now_ms = f->ledger.clock_ms});
    if (table != NULL) {
        assert_int_equal(
            lists_read(l, &(struct lists_file){"a.csv", bytes_of(table, strlen(table))}, 1), 0);
    }
    for (void *request; (request = lists_next_read(l)) != NULL;) {
        const void *roster =
            views_read_as(f, 0, 0, VIEWS_CALL(get_roster, reads_get_roster), request);
        assert_int_equal(lists_take_read(l, roster), STATUS_OK);
    }
    assert_int_equal(table != NULL ? lists_compare(l) : lists_take_back(l, 0), STATUS_OK);
    assert_true(lists_is_ready(l));
    const size_t count = lists_entry_count(l);
    for (size_t i = 0; i < count; i++) {
        struct bytes encoded;
        assert_true(encode_message(&lists_entry(l, i)->request->base, &f->arena, &encoded));
        const uint64_t index = ledger_append(&f->ledger, encoded, &ledger_front_end);
        assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, 1), STATUS_OK);
        assert_int_equal(ledger_verdict(&f->journal, index).rule, 0);
    }
    lists_free(l);
    return count;
}

static const Zhurnal__V1__Person *mother(struct rules_fixture *f)
{
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    request.surname = (char[]){"Рогова Анна"};
    const Zhurnal__V1__ListPersonsResponse *found =
        views_read_as(f, DEPUTY, 0, VIEWS_CALL(list_persons, reads_list_persons), &request);
    assert_int_equal(found->n_persons, 1);
    return found->persons[0];
}

static void a_new_number_is_taken_but_no_old_or_hidden_one(void **state)
{
    struct rules_fixture *f = *state;
    import(f, LIST("89001234567"));
    assert_string_equal(mother(f)->phone, "+7 900 123-45-67");
    assert_int_equal(import(f, LIST("+7 (900) 1234567")), 0);
    assert_int_equal(import(f, LIST("")), 0);
    import(f, LIST("89007654321"));
    assert_string_equal(mother(f)->phone, "+7 900 765-43-21");
    assert_int_equal(import(f, LIST("89001234567")), 0);
    import(f, NULL);
    assert_string_equal(mother(f)->phone, "+7 900 123-45-67");
    STORY(f, HEAD, SET_UP_DAY,
        "{'texts_blocked': {'person': '%" PRIu64 "', 'categories': [2], 'reason': 2}}",
        mother(f)->person);
    assert_int_equal(import(f, LIST("89001234567")), 0);
}

static void below_level_12_the_list_loads_without_them(void **state)
{
    struct rules_fixture *f = *state;
    rules_raise_level(f, 11);
    import(f, LIST("89001234567"));
    assert_string_equal(mother(f)->phone, "");
    assert_int_equal(import(f, LIST("89001234567")), 0);
    rules_raise_level(f, 12);
    import(f, LIST("89001234567"));
    assert_string_equal(mother(f)->phone, "+7 900 123-45-67");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            a_new_number_is_taken_but_no_old_or_hidden_one, rules_set_up, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            below_level_12_the_list_loads_without_them, rules_set_up_at_level_4, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
