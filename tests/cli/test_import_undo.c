/* The undo of an import keeps whatever the rules would refuse to void or remove. The school of the
 * fixture is recorded as an import, then the example of one event, and then the undo. Nothing here
 * names a kind of event, so a new kind is tried by itself. */
#include "documents/import/lists.h"
#include "documents/import/model/import_id.h"
#include "proto/codec/encode.h"
#include "proto/short_names.h"
#include "tests/lib/event_examples.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <string.h>

enum { IMPORT = 1000, OWN_PAGE = 134 };

/* An undo that keeps a thing for one reason would hide that it misses another. So each example is
 * tried in the school that has least. A period keeps its year, and the school of the examples has a
 * lesson, an inspection and much else. */
enum variant { WITHOUT_PERIOD, WITH_PERIOD, OF_EXAMPLES, VARIANTS };

/* ---- the school ---- */

/* A ledger_rewrite. Roles are never taken back, so they are no part of the import. */
static struct bytes as_import(struct bytes encoded)
{
    static uint8_t packed[DRAFT_REQUEST_SIZE];
    static uint32_t number;
    Zhurnal__V1__AppendRequest *request =
        zhurnal__v1__append_request__unpack(NULL, encoded.size, encoded.data);
    assert_non_null(request);
    const Zhurnal__V1__Event *first = request->draft->events[0];
    if (request->draft->actor != NULL && first->day == SET_UP_DAY &&
        first->kind_case != KIND(ROLE_GRANTED)) {
        import_id_write(&(struct import_id){.import = IMPORT, .number = ++number},
            request->draft->entry_id.data);
    }
    const size_t size = zhurnal__v1__append_request__pack(request, packed);
    zhurnal__v1__append_request__free_unpacked(request, NULL);
    return bytes_of(packed, size);
}

static void open_school(struct example_school *s, enum variant variant, int kind)
{
    void *state;
    ledger_rewrite = as_import;
    if (variant == OF_EXAMPLES) {
        examples_open_school(s, kind);
    } else {
        assert_int_equal(
            rules_set_up_at(&state, variant == WITHOUT_PERIOD ? 1 : JOURNAL_LEVEL_MAX), 0);
        *s = (struct example_school){.f = state};
        rules_raise_level(s->f, JOURNAL_LEVEL_MAX);
        STORY(s->f, DEPUTY, SET_UP_DAY,
            STORY_PERSON ", {'group_formed': {'group': %d, 'year': %d}}", STRANGER, GROUP, YEAR);
        STORY(
            s->f, DEPUTY, SET_UP_DAY, "{'group_joined': {'group': %d, 'pupil': %d}}", GROUP, ANNA);
        rules_wait_until(s->f, MONDAY, AT(9, 0));
    }
    ledger_rewrite = NULL;
}

static bool record_example(struct example_school *s, Zhurnal__V1__Event *event)
{
    const struct event_row *row = event_table_find((uint32_t)event->kind_case);
    for (size_t column = 0; column < EXAMPLE_AUTHORS; column++) {
        if ((row->by & 1U << (column + 1)) != 0) {
            (void)examples_draft(s, event, column, example_authors[column].person);
            if (rules_end_as(s->f, example_authors[column].certificate) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* ---- the undo ---- */

struct undone {
    size_t kept;       /* Notes of the preview. */
    enum rule refused; /* The rule that has refused an entry; 0: none. */
};

static struct undone undo(struct rules_fixture *f)
{
    struct lists *l = lists_new(&(struct lists_options){.school = LEDGER_SCHOOL,
        .person = HEAD,
        .role = ZHURNAL__V1__ROLE__ROLE_HEAD,
        .takes_back = true,
        .now_ms = f->ledger.clock_ms});
    for (void *request; (request = lists_next_read(l)) != NULL;) {
        const void *roster =
            views_read_as(f, 0, 0, VIEWS_CALL(get_roster, reads_get_roster), request);
        assert_int_equal(lists_take_read(l, roster), STATUS_OK);
    }
    assert_int_equal(lists_take_back(l, IMPORT), STATUS_OK);
    assert_true(lists_entry_count(l) > 0);
    json_t *preview = lists_preview(l);
    struct undone undone = {.kept = json_array_size(json_object_get(preview, "kept"))};
    json_decref(preview);
    for (size_t i = 0; i < lists_entry_count(l) && undone.refused == 0; i++) {
        struct bytes encoded;
        assert_true(encode_message(&lists_entry(l, i)->request->base, &f->arena, &encoded));
        const uint64_t index = ledger_append(&f->ledger, encoded, &ledger_front_end);
        assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, 1), STATUS_OK);
        undone.refused = (enum rule)ledger_verdict(&f->journal, index).rule;
    }
    lists_free(l);
    return undone;
}

/* ---- tests ---- */

/* Otherwise an undo that keeps everything would pass. */
static void without_later_events_only_the_office_stays(void **state)
{
    enum { OFFICE = 3 };
    struct example_school s;
    (void)state;
    open_school(&s, WITHOUT_PERIOD, 0);
    const struct undone undone = undo(s.f);
    assert_int_equal(undone.refused, 0);
    assert_int_equal(undone.kept, OFFICE);
    examples_close_school(&s);
}

static void the_rules_accept_the_undo_after_every_kind_of_event(void **state)
{
    unsigned faults = 0;
    (void)state;
    assert_true(example_count >= events_count);
    for (size_t i = 0; i < example_count; i++) {
        const uint32_t kind = (uint32_t)examples[i]->kind_case;
        /* An event of the cluster is recorded outside all schools. */
        bool is_tried = (event_table_find(kind)->flags & EVENT_IS_OF_CLUSTER) != 0;
        for (unsigned variant = 0; variant < VARIANTS && !is_tried; variant++) {
            struct example_school s;
            open_school(&s, (enum variant)variant, (int)kind);
            is_tried = record_example(&s, examples[i]);
            const enum rule rule = is_tried ? undo(s.f).refused : 0;
            if (rule != 0) {
                print_error(
                    "after %s, rule %d refuses the undo: see `needed` in documents/import/undo.c, "
                    "and add_reference() in journal/reads/get_roster.c\n",
                    event_table_name(kind), (int)rule);
                faults++;
            }
            examples_close_school(&s);
        }
        if (!is_tried) {
            print_error("no school accepts the example of %s\n", event_table_name(kind));
            faults++;
        }
    }
    assert_int_equal(faults, 0);
}

static void a_plan_keeps_only_the_page_of_one_pupil(void **state)
{
    size_t kept[2];
    (void)state;
    for (int is_own = 0; is_own < 2; is_own++) {
        struct example_school s;
        open_school(&s, WITHOUT_PERIOD, 0);
        ledger_rewrite = as_import;
        STORY(s.f, DEPUTY, SET_UP_DAY,
            "{'page_opened': {'page': %d, 'pupil': %d, 'subject': %d, 'year': %d}}, "
            "{'teaching_assigned': {'page': %d, 'teacher': %d, 'from_day': %d}}",
            OWN_PAGE, ANNA, SUBJECT, YEAR, OWN_PAGE, TEACHER, SET_UP_DAY);
        ledger_rewrite = NULL;
        STORY(s.f, TEACHER, MONDAY,
            "{'plan_set': {'page': %d, 'topics': [{'number': 1, 'topic_part': 1}]}}",
            is_own ? OWN_PAGE : PAGE);
        const struct undone undone = undo(s.f);
        assert_int_equal(undone.refused, 0);
        kept[is_own] = undone.kept;
        examples_close_school(&s);
    }
    assert_true(kept[0] < kept[1]);
}

static void a_taught_page_keeps_its_teacher_after_its_hours_were_corrected(void **state)
{
    struct example_school s;
    struct rules_event opened = {0};
    Zhurnal__V1__GetRosterRequest request = ZHURNAL__V1__GET_ROSTER_REQUEST__INIT;
    (void)state;
    open_school(&s, WITH_PERIOD, 0);
    const Zhurnal__V1__GetRosterResponse *roster =
        views_read_as(s.f, HEAD, 0, VIEWS_CALL(get_roster, reads_get_roster), &request);
    for (size_t i = 0; i < roster->n_facts; i++) {
        const Zhurnal__V1__Fact *fact = roster->facts[i]->fact;
        if (fact->event->kind_case == KIND(PAGE_OPENED) && fact->event->page_opened->page == PAGE) {
            memcpy(opened.entry_id, fact->ref->entry_id.data, sizeof opened.entry_id);
            opened.number = fact->ref->event;
        }
    }
    STORY(s.f, DEPUTY, SET_UP_DAY,
        "{'replaces': %s, 'page_opened': {'page': %d, 'class_id': %d, 'subject': %d, 'year': %d, "
        "'two_week_hours': 4}}",
        story_ref(opened), PAGE, CLASS, SUBJECT, YEAR);
    rules_hold_lesson(s.f, LESSON, MONDAY, 1);
    assert_int_equal(undo(s.f).refused, 0);
    assert_int_equal(story_try(s.f, TEACHER, MONDAY, STORY_LESSON, LESSON + 1, PAGE, 2), 0);
    examples_close_school(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(without_later_events_only_the_office_stays),
        cmocka_unit_test(the_rules_accept_the_undo_after_every_kind_of_event),
        cmocka_unit_test(a_plan_keeps_only_the_page_of_one_pupil),
        cmocka_unit_test(a_taught_page_keeps_its_teacher_after_its_hours_were_corrected),
    };
    return cmocka_run_group_tests(tests, examples_read, examples_forget);
}
