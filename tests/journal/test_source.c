/* Where answers take their texts from. */
#include "journal/model/source.h"
#include "tests/lib/ledger.h"
#include "tests/lib/test.h"

enum { DAY = 20261123, ANNA = 41, BORIS = 42, VERA = 43, ARENA = 1 << 20 };

static void add_person(struct school_draft *draft, uint64_t id, const char *surname)
{
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = id;
    person->surname_part = draft_part(draft, id, ZHURNAL__V1__BASIS__BASIS_LAW, surname);
}

struct fixture {
    struct ledger ledger;
    struct journal journal;
    struct arena arena;
    struct txn views;
    struct log_reader log;
    struct journal_reader reader;
    struct source source;
};

/* ANNA and BORIS stand in one entry, VERA in another. */
static int set_up(void **state)
{
    static struct fixture f;
    f = (struct fixture){0};
    ledger_open(&f.ledger);
    (void)ledger_open_journal(&f.ledger, &f.journal, "views");
    struct school_draft *draft = ledger_begin(&f.ledger, DAY);
    add_person(draft, ANNA, "Абдулаева");
    add_person(draft, BORIS, "Борисов");
    (void)ledger_end(&f.ledger);
    add_person(ledger_begin(&f.ledger, DAY), VERA, "Волкова");
    uint64_t last = ledger_end(&f.ledger);
    int status = ledger_apply(&f.ledger, &f.journal, last, 1);
    arena_init(&f.arena, ARENA);
    txn_begin_read(&f.views, &f.journal.views.env);
    log_reader_open(&f.log, &f.ledger.log);
    f.reader = (struct journal_reader){.views = &f.views, .journal = &f.journal, .log = &f.log};
    source_init(&f.source, &f.reader, LEDGER_SCHOOL, 0, &f.arena);
    *state = &f;
    return status;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    int status = log_reader_close(&f->log);
    txn_abort(&f->views);
    arena_reset(&f->arena);
    journal_close(&f->journal, false);
    ledger_close(&f->ledger);
    return status;
}

/* One entry may hold the names of a whole school, so it must not be verified again for each name.
 */
static void an_entry_is_read_once_for_an_answer(void **state)
{
    struct source *source = &((struct fixture *)*state)->source;
    assert_string_equal(source_person_name(source, ANNA), "Абдулаева");
    const struct source_entry *first = source->entry;
    const struct bytes *parts = first->parts;
    assert_string_equal(source_person_name(source, VERA), "Волкова");
    assert_ptr_not_equal(source->entry, first);
    assert_string_equal(source_person_name(source, BORIS), "Борисов");
    assert_ptr_equal(source->entry, first);
    assert_ptr_equal(source->entry->parts, parts);
    assert_int_equal(source_status(source), STATUS_OK);
}

/* It would outlive an erasure in the log. */
static void what_is_kept_for_many_has_no_text_about_a_person(void **state)
{
    struct source *source = &((struct fixture *)*state)->source;
    struct cache_rows rows = {0};
    struct source part;
    source_begin_part(&part, source, &rows);
    assert_string_equal(source_person_name(&part, ANNA), "");
    assert_true(part.is_personal);
    assert_int_equal(rows.count, 2); /* The row of the person, and that of the merges. */
    assert_string_equal(source_person_name(source, ANNA), "Абдулаева");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(an_entry_is_read_once_for_an_answer),
        TEST_WITH_FIXTURE(what_is_kept_for_many_has_no_text_about_a_person),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
