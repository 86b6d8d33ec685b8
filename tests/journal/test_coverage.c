/* Which texts a block or an act covers. In all stories part 1 has the subject ANNA, whomever its
 * event is about. */
#include "base/base64.h"
#include "journal/erasure/coverage.h"
#include "proto/short_names.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>

#define COMMENT "{'comment_added': {'pupil': %d, 'lesson': 1000, 'text_part': 1}}"
#define NAME    "1"
#define CONTACT "2"
#define NOTE    "3"

enum { OPEN = COVERAGE_OPEN, BLOCKED = COVERAGE_BLOCKED, ERASED = COVERAGE_ERASED };
enum { SISTER = 44, OTHER_SISTER = 45, WAIT_MS = 72 * 60 * 60 * 1000 };

static int set_up(void **state)
{
    int status = rules_set_up(state);
    rules_hold_lesson(*state, LESSON, MONDAY, 1);
    return status;
}

/* The index of an entry, whatever its verdict is. */
#define SAY(f, ...) ((void)story_try((f), __VA_ARGS__), (f)->ledger.last)
/* The same of one that is accepted. */
#define SAID(f, ...) ((void)STORY((f), __VA_ARGS__), (f)->ledger.last)

static struct rules_event block(struct rules_fixture *f, uint64_t person, const char *categories)
{
    return STORY(f, HEAD, MONDAY,
        "{'texts_blocked': {'person': %" PRIu64 ", 'categories': [%s], 'reason': 1}}", person,
        categories);
}

static uint64_t erase(struct rules_fixture *f, struct rules_event blocked)
{
    f->ledger.clock_ms += WAIT_MS;
    return SAID(f, HEAD, MONDAY, "{'texts_erased': {'blocked': %s, 'act_number': '1'}}",
        story_ref(blocked));
}

/* event 0: the part as a whole. */
static int cover_for(struct rules_fixture *f, uint64_t index, uint32_t part, uint32_t event)
{
    struct txn txn;
    struct log_reader log;
    struct record record;
    struct arena arena;
    struct coverage_parts parts;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    txn_begin_read(&txn, &f->journal.views.env);
    log_reader_open(&log, &f->ledger.log);
    assert_true(log_read(&log, index, &record));
    assert_int_equal(coverage_of_record(&txn, &f->journal, &record, &arena, &parts), STATUS_OK);
    enum coverage coverage = coverage_of_part(&parts, part);
    if (event != 0) {
        const struct journal_reader reader = {.views = &txn, .journal = &f->journal, .log = &log};
        struct source source;
        struct fact fact;
        size_t count;
        source_init(&source, &reader, LEDGER_SCHOOL, 0, &arena);
        assert_true(source_find_event(&source, index, event, &fact));
        const struct coverage_text text = {index, record.payload, fact.offset, part,
            entry_sealed(record.payload, &arena, &count)[part - 1]};
        coverage = coverage_of_text(&f->journal, &source.facts, &text);
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    assert_int_equal(txn.status, STATUS_OK);
    txn_abort(&txn);
    arena_reset(&arena);
    return (int)coverage;
}

/* Of part 1 of an entry with one event. Readers and the scrub must get the same answer. */
static int cover(struct rules_fixture *f, uint64_t index)
{
    int coverage = cover_for(f, index, 1, 0);
    assert_int_equal(cover_for(f, index, 1, 1), coverage);
    return coverage;
}

static const Zhurnal__V1__CountTextsResponse *count(
    struct rules_fixture *f, struct rules_event blocked)
{
    Zhurnal__V1__CountTextsRequest request = ZHURNAL__V1__COUNT_TEXTS_REQUEST__INIT;
    Zhurnal__V1__EventRef ref = ZHURNAL__V1__EVENT_REF__INIT;
    ref.entry_id = (ProtobufCBinaryData){.data = blocked.entry_id, .len = sizeof blocked.entry_id};
    ref.event = blocked.number;
    request.blocked = &ref;
    return views_read_as(f, HEAD, 0, VIEWS_CALL(count_texts, reads_count_texts), &request);
}

static void a_block_covers_what_was_before_it(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t before = SAID(f, TEACHER, MONDAY, COMMENT, ANNA);
    assert_int_equal(cover(f, before), OPEN);
    (void)block(f, ANNA, CONTACT);
    (void)block(f, BORIS, NOTE);
    assert_int_equal(cover(f, before), OPEN);
    const struct rules_event lifted = block(f, ANNA, NOTE);
    assert_int_equal(cover(f, before), BLOCKED);
    assert_int_equal(story_void(f, HEAD, MONDAY, lifted), 0);
    assert_int_equal(cover(f, before), OPEN);

    const struct rules_event blocked = block(f, ANNA, NOTE);
    const uint64_t after = SAY(f, TEACHER, MONDAY, COMMENT, ANNA);
    assert_int_equal(
        story_try(f, HEAD, MONDAY, "{'texts_erased': {'blocked': %s, 'act_number': '1'}}",
            story_ref(blocked)),
        RULE_BLOCK_TOO_YOUNG);
    assert_int_equal(cover(f, before), BLOCKED);
    (void)erase(f, blocked);
    assert_int_equal(cover(f, before), ERASED);
    assert_int_equal(cover(f, after), OPEN);
}

static void a_note_is_found_by_its_event_and_by_its_subject(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event comment = STORY(f, TEACHER, MONDAY, COMMENT, BORIS);
    uint64_t about_boris[8] = {f->ledger.last};
    size_t n = 1;
    about_boris[n++] = SAID(
        f, TEACHER, MONDAY, "{'entry_corrected': {'ref': %s, 'text_part': 1}}", story_ref(comment));
    const struct rules_event mark = STORY(f, TEACHER, MONDAY, STORY_MARK, BORIS, LESSON, 3);
    about_boris[n++] = SAID(f, TEACHER, MONDAY,
        "{'entry_voided': {'ref': %s, 'reason': 4, 'reason_part': 1}}", story_ref(mark));
    about_boris[n++] = SAY(f, OTHER_TEACHER, MONDAY, COMMENT, BORIS);
    assert_int_equal(f->verdict.outcome, VERDICT_REFUSED);
    about_boris[n++] = SAID(f, HEAD, MONDAY, "{'message_sent': {'pupils': [42], 'text_part': 1}}");
    about_boris[n++] = SAID(f, TEACHER, MONDAY,
        "{'homework_set': {'lesson': 1000, 'due_day': 20261125, 'pupils': [42], 'text_part': 1}}");
    const uint64_t to_class = SAID(
        f, HEAD, MONDAY, "{'message_sent': {'class_id': 110, 'pupils': [42], 'text_part': 1}}");
    const uint64_t to_two =
        SAID(f, HEAD, MONDAY, "{'message_sent': {'pupils': [42, 43], 'text_part': 1}}");

    const struct rules_event blocked = block(f, BORIS, NOTE);
    for (size_t i = 0; i < n; i++) {
        assert_int_equal(cover(f, about_boris[i]), BLOCKED);
    }
    assert_int_equal(cover(f, to_two), OPEN);
    const Zhurnal__V1__CountTextsResponse *counted = count(f, blocked);
    assert_int_equal(counted->texts, n);
    assert_int_equal(counted->shared, 1);
    assert_string_equal(counted->counts[0]->kind, "CommentAdded");
    assert_int_equal(counted->counts[0]->texts, 2);

    (void)block(f, VERA, NOTE);
    assert_int_equal(cover(f, to_two), BLOCKED);
    assert_int_equal(cover(f, to_class), OPEN);
    (void)block(f, ANNA, NOTE);
    assert_int_equal(cover(f, to_class), BLOCKED);
}

/* The homework names nobody, so a front end makes the teacher the subject of its part. */
static void homework_on_a_pupils_own_page_is_about_him(void **state)
{
#define HOMEWORK "{'homework_set': {'lesson': %d, 'due_day': 20261125, 'text_part': 1}}"
    enum { OWN_PAGE = 132, OWN_LESSON = 1001 };
    struct rules_fixture *f = *state;
    STORY(f, DEPUTY, MONDAY,
        "{'subject_defined': {'subject': 122, 'name': 'ОРКСЭ', 'scale': 1, 'homework': true}},"
        "{'individual_plan_set': {'pupil': 42, 'subject': 122, 'from_day': 20260901}},"
        "{'page_opened': {'page': 132, 'pupil': 42, 'subject': 122, 'year': 100}},"
        "{'teaching_assigned': {'teacher': 21, 'page': 132, 'from_day': 20260901}}");
    const struct rules_event lesson =
        STORY(f, TEACHER, MONDAY, STORY_LESSON, OWN_LESSON, OWN_PAGE, 2);
    const struct rules_event set = STORY(f, TEACHER, MONDAY, HOMEWORK, OWN_LESSON);
    const uint64_t own = f->ledger.last;
    const uint64_t voided = SAID(f, TEACHER, MONDAY,
        "{'entry_voided': {'ref': %s, 'reason': 4, 'reason_part': 1}}", story_ref(set));
    const uint64_t common = SAID(f, TEACHER, MONDAY, HOMEWORK, LESSON);
    const struct rules_event blocked = block(f, BORIS, NOTE);
    assert_int_equal(cover(f, own), BLOCKED);
    assert_int_equal(cover(f, voided), BLOCKED);
    assert_int_equal(cover(f, common), OPEN);

    /* The lesson's id goes to the page of the class. That must uncover nothing. */
    assert_int_equal(story_void(f, TEACHER, MONDAY, lesson), 0);
    STORY(f, TEACHER, MONDAY, STORY_LESSON, OWN_LESSON, 130, 3);
    const uint64_t later = SAID(f, TEACHER, MONDAY, HOMEWORK, OWN_LESSON);
    (void)block(f, BORIS, NOTE);
    (void)erase(f, blocked);
    assert_int_equal(cover(f, own), ERASED);
    assert_int_equal(cover(f, later), OPEN);
}

static void a_name_is_found_in_all_its_entries_and_only_by_its_event(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t registered = SAID(f, SECRETARY, MONDAY, STORY_PERSON, SISTER);
    const uint64_t again = SAY(f, SECRETARY, MONDAY, STORY_PERSON, SISTER);
    const uint64_t updated =
        SAID(f, SECRETARY, MONDAY, "{'person_updated': {'person': 44, 'birth_date_part': 1}}");
    STORY(f, SECRETARY, MONDAY, STORY_REMOVE, SISTER);
    STORY(f, SECRETARY, MONDAY, "{'pupil_left': {'pupil': 41, 'class_id': 110}}");
    rules_wait_until(f, TUESDAY, AT(9, 0));
    (void)block(f, ANNA, NAME "," CONTACT "," NOTE);
    assert_int_equal(cover(f, registered), OPEN);
    (void)erase(f, block(f, SISTER, NAME));
    assert_int_equal(cover(f, registered), ERASED);
    assert_int_equal(cover(f, again), ERASED);
    assert_int_equal(cover(f, updated), ERASED);
}

static void a_shared_part_goes_with_its_last_person(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t both =
        SAID(f, SECRETARY, MONDAY, STORY_PERSON "," STORY_PERSON, SISTER, OTHER_SISTER);
    const struct rules_event first = block(f, SISTER, NAME);
    (void)erase(f, first);
    assert_int_equal(cover_for(f, both, 1, 1), ERASED);
    assert_int_equal(cover_for(f, both, 1, 2), OPEN);
    assert_int_equal(cover_for(f, both, 1, 0), OPEN);
    const struct rules_event second = block(f, OTHER_SISTER, NAME);
    assert_int_equal(cover_for(f, both, 1, 0), BLOCKED);
    (void)erase(f, second);
    assert_int_equal(cover_for(f, both, 1, 0), ERASED);
    assert_int_equal(count(f, first)->texts, 0);
    assert_int_equal(count(f, first)->shared, 1);
    assert_int_equal(count(f, second)->texts, 1);
}

static void a_voided_merge_uncovers_nothing(void **state)
{
    struct rules_fixture *f = *state;
    const uint64_t kept = SAID(f, SECRETARY, MONDAY, STORY_PERSON, SISTER);
    const uint64_t dropped = SAID(f, SECRETARY, MONDAY, STORY_PERSON, OTHER_SISTER);
    const struct rules_event merge = STORY(f, HEAD, MONDAY, STORY_MERGE, SISTER, OTHER_SISTER);
    const struct rules_event lifted = block(f, SISTER, NAME);
    assert_int_equal(cover(f, dropped), BLOCKED);
    assert_int_equal(story_void(f, HEAD, MONDAY, lifted), 0);
    assert_int_equal(cover(f, dropped), OPEN);
    const struct rules_event blocked = block(f, SISTER, NAME);
    (void)erase(f, blocked);
    assert_int_equal(story_void(f, HEAD, MONDAY, merge), 0);
    assert_int_equal(cover(f, kept), ERASED);
    assert_int_equal(cover(f, dropped), ERASED);
    assert_int_equal(count(f, blocked)->texts, 2);
}

static void an_entry_and_an_index_narrow_a_block(void **state)
{
    struct rules_fixture *f = *state;
    char id[BASE64_SIZE(ENTRY_ID_SIZE) + 1] = "";
    story_give_code(f, GUARDIAN, 1);
    const uint64_t password = f->ledger.last;
    const uint64_t old = SAID(f, TEACHER, MONDAY, COMMENT, ANNA);
    const struct rules_event comment = STORY(f, TEACHER, MONDAY, COMMENT, BORIS);
    const uint64_t named = f->ledger.last;
    const uint64_t other = SAID(f, TEACHER, MONDAY, COMMENT, VERA);
    (void)base64_encode(bytes_of(comment.entry_id, sizeof comment.entry_id), id);

    STORY(f, HEAD, MONDAY,
        "{'texts_blocked': {'before_index': %" PRIu64 ", 'categories': [2, 3], 'reason': 2}}",
        named);
    assert_int_equal(cover(f, old), BLOCKED);
    assert_int_equal(cover(f, password), OPEN);
    STORY(f, HEAD, MONDAY,
        "{'texts_blocked': {'entry_id': '%s', 'person': 43, 'categories': [3], 'reason': 3}}", id);
    assert_int_equal(cover(f, named), OPEN);
    STORY(f, HEAD, MONDAY, "{'texts_blocked': {'entry_id': '%s', 'categories': [3], 'reason': 3}}",
        id);
    assert_int_equal(cover(f, named), BLOCKED);
    assert_int_equal(cover(f, other), OPEN);
    (void)block(f, GUARDIAN, CONTACT);
    assert_int_equal(cover(f, password), BLOCKED);
}

static uint64_t comment_in(struct rules_fixture *f, uint64_t school)
{
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__CommentAdded *added = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
    draft->draft.school = school;
    added->pupil = BORIS;
    added->text_part = draft_part(draft, BORIS, ZHURNAL__V1__BASIS__BASIS_LAW, "Опоздал");
    assert_int_not_equal(rules_end(f), 0);
    return f->ledger.last;
}

static void a_block_reaches_school_0_and_no_other_school(void **state)
{
    struct rules_fixture *f = *state;
    struct txn txn;
    const uint64_t astray = comment_in(f, 0);
    const uint64_t foreign = comment_in(f, LEDGER_SCHOOL + 1);
    const struct rules_event blocked = block(f, BORIS, NOTE);
    const uint64_t first = erase(f, blocked);
    assert_int_equal(cover_for(f, astray, 1, 0), ERASED);
    assert_int_equal(cover_for(f, foreign, 1, 0), OPEN);
    assert_int_equal(count(f, blocked)->texts, 1);

    const struct rules_event again = block(f, BORIS, NOTE);
    const uint64_t second = erase(f, again);
    assert_int_equal(count(f, again)->counts[0]->erased_before, 1);
    assert_int_equal(count(f, blocked)->counts[0]->erased_before, 0);
    txn_begin_read(&txn, &f->journal.views.env);
    assert_int_equal(coverage_newest_erasure(&txn, &f->journal), second);
    assert_int_equal(coverage_erasure_after(&txn, &f->journal, 0).index, first);
    assert_int_equal(coverage_erasure_after(&txn, &f->journal, first).index, second);
    assert_int_equal(coverage_erasure_after(&txn, &f->journal, second).index, 0);
    txn_abort(&txn);
}

static void a_preview_shows_the_head_no_secret(void **state)
{
    struct rules_fixture *f = *state;
    static Zhurnal__V1__TextCategory categories[] = {
        ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_CONTACT,
        ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE};
    Zhurnal__V1__CountTextsRequest request = ZHURNAL__V1__COUNT_TEXTS_REQUEST__INIT;
    Zhurnal__V1__TextsBlocked proposed = ZHURNAL__V1__TEXTS_BLOCKED__INIT;
    proposed.person = BORIS;
    proposed.categories = categories;
    proposed.n_categories = 2;
    request.proposed = &proposed;
    STORY(f, TEACHER, MONDAY, COMMENT, BORIS);
    (void)block(f, BORIS, NOTE);
    story_give_code(f, BORIS, 1);
    STORY(f, CLASS_TEACHER, MONDAY, "{'message_sent': {'pupils': [42], 'text_part': 1}}");
    (void)comment_in(f, LEDGER_SCHOOL);
    STORY(f, SECRETARY, MONDAY,
        "{'absence_excused': {'pupil': 42, 'from_day': 20261123, 'absence_reason': 2, "
        "'document_part': 1}}");
    const Zhurnal__V1__CountTextsResponse *reply =
        views_read_as(f, HEAD, 0, VIEWS_CALL(count_texts, reads_count_texts), &request);
    assert_int_equal(reply->n_newest, 5);
    assert_string_equal(reply->newest[0]->text, "Текст");
    assert_string_equal(reply->newest[0]->author_name, "Иванова");
    for (size_t i = 1; i < reply->n_newest; i++) {
        assert_string_equal(reply->newest[i]->text, "");
    }
}

/* The node remembers which entries have texts, for stretches of 2,048 entries. */
static void a_count_is_the_same_again_and_sees_later_texts(void **state)
{
    enum { ENTRIES = 2100, AROUND = 2048, NEAR = 3 };
    struct rules_fixture *f = *state;
    unsigned texts = 2; /* The first comment, and the part that the story gives the early block. */
    (void)SAID(f, TEACHER, MONDAY, COMMENT, ANNA);
    const struct rules_event early = block(f, ANNA, NOTE);
    assert_int_equal(count(f, early)->texts, 1);
    while (f->ledger.last < ENTRIES) {
        if (f->verdict.school_index + NEAR > AROUND && f->verdict.school_index < AROUND + NEAR) {
            (void)SAID(f, TEACHER, MONDAY, COMMENT, ANNA);
            texts++;
        } else {
            (void)DRAFT_ADD(ledger_begin(&f->ledger, MONDAY), lesson_held, LESSON_HELD);
            (void)rules_end(f);
        }
    }
    const struct rules_event late = block(f, ANNA, NOTE);
    for (int i = 0; i < 2; i++) {
        assert_int_equal(count(f, late)->texts, texts);
        assert_int_equal(count(f, early)->texts, 1);
    }
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_block_covers_what_was_before_it),
        TEST(a_note_is_found_by_its_event_and_by_its_subject),
        TEST(homework_on_a_pupils_own_page_is_about_him),
        TEST(a_name_is_found_in_all_its_entries_and_only_by_its_event),
        TEST(a_shared_part_goes_with_its_last_person),
        TEST(a_voided_merge_uncovers_nothing),
        TEST(an_entry_and_an_index_narrow_a_block),
        TEST(a_block_reaches_school_0_and_no_other_school),
        TEST(a_preview_shows_the_head_no_secret),
        TEST(a_count_is_the_same_again_and_sees_later_texts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
