/* Every node judges alike, wherever it stands; and a log that began at level 1 goes on at level 2.
 */
#include "proto/short_names.h"
#include "tests/lib/class_fixture.h"
#include "tests/lib/test.h"

#include <locale.h>
#include <stdlib.h>
#include <time.h>

#define REASON(name) ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_##name
#define CODE(name)   ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name

struct entry_id {
    uint8_t bytes[ENTRY_ID_SIZE];
};

static struct entry_id last_id(const struct class_fixture *f)
{
    struct entry_id id;
    memcpy(id.bytes, f->ledger.draft->entry_id, sizeof id.bytes);
    return id;
}

static Zhurnal__V1__Mark *number(struct school_draft *draft, uint32_t value)
{
    Zhurnal__V1__Mark *mark = draft_message(draft, &zhurnal__v1__mark__descriptor);
    mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
    mark->number = value;
    return mark;
}

static void add_mark(struct school_draft *draft, uint64_t pupil, uint32_t value)
{
    Zhurnal__V1__MarkSet *set = DRAFT_ADD(draft, mark_set, MARK_SET);
    set->pupil = pupil;
    set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_LESSON;
    set->lesson = LESSON;
    set->mark = number(draft, value);
}

static struct school_draft *begin(struct class_fixture *f)
{
    struct school_draft *draft = class_begin(f);
    draft_set_actor(draft, TEACHER, ROLE(SUBJECT_TEACHER));
    return draft;
}

static enum rule end(struct class_fixture *f)
{
    uint64_t index = ledger_end(&f->ledger);
    assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, WHOLE), STATUS_OK);
    return (enum rule)ledger_verdict(&f->journal, index).rule;
}

static void raise_level(struct class_fixture *f)
{
    struct school_entry entry = {0};
    struct school_draft *draft = class_begin(f);
    draft->draft.school = 0;
    Zhurnal__V1__FeatureLevelRaised *raised =
        DRAFT_ADD(draft, feature_level_raised, FEATURE_LEVEL_RAISED);
    raised->level = 2;
    draft_end(draft, &entry);
    uint64_t index = ledger_append(&f->ledger, entry.request, &ledger_operator);
    assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, WHOLE), STATUS_OK);
    assert_int_equal(ledger_state(&f->journal).level, 2);
}

/* ---- at level 1 ---- */

/* A lesson at which ELKINA and EGOROV were absent. */
static struct entry_id hold_lesson(struct class_fixture *f)
{
    struct school_draft *draft = begin(f);
    Zhurnal__V1__SubjectDefined *subject = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    subject->subject = SUBJECT;
    subject->name = draft_text(draft, "Математика");
    subject->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    subject->marked = true;
    class_add_lesson(draft, LESSON, 1, "Проценты");
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    taken->lesson = LESSON;
    taken->exceptions = draft_alloc(draft, 2 * sizeof(void *));
    taken->exceptions[taken->n_exceptions++] = class_exception(draft, ELKINA, CODE(ABSENT));
    taken->exceptions[taken->n_exceptions++] = class_exception(draft, EGOROV, CODE(ABSENT));
    add_mark(draft, ZHUKOV, 3);
    class_end(f);
    return last_id(f);
}

static struct entry_id correct_roll_call(struct class_fixture *f, const struct entry_id *lesson)
{
    struct school_draft *draft = begin(f);
    Zhurnal__V1__EntryCorrected *corrected = class_add_correction(draft, lesson->bytes, 3);
    corrected->value_case = ZHURNAL__V1__ENTRY_CORRECTED__VALUE_ATTENDANCE;
    corrected->attendance = class_exception(draft, ELKINA, CODE(LATE));
    class_end(f);
    return last_id(f);
}

static struct entry_id correct_mark(struct class_fixture *f, const struct entry_id *lesson)
{
    struct school_draft *draft = begin(f);
    Zhurnal__V1__EntryCorrected *corrected = class_add_correction(draft, lesson->bytes, 4);
    corrected->value_case = ZHURNAL__V1__ENTRY_CORRECTED__VALUE_MARK;
    corrected->mark = number(draft, 4);
    class_end(f);
    return last_id(f);
}

/* ---- at level 2 ---- */

static enum rule replace_mark(struct class_fixture *f, const struct entry_id *id, uint32_t event)
{
    struct school_draft *draft = begin(f);
    add_mark(draft, ZHUKOV, 5);
    draft->events[0]->replaces = class_ref(draft, id->bytes, event);
    draft->events[0]->correction_reason = REASON(REASSESSED);
    return end(f);
}

static enum rule void_first(struct class_fixture *f, const struct entry_id *id)
{
    struct school_draft *draft = begin(f);
    Zhurnal__V1__EntryVoided *voided = DRAFT_ADD(draft, entry_voided, ENTRY_VOIDED);
    voided->ref = class_ref(draft, id->bytes, 1);
    voided->reason = REASON(SLIP);
    return end(f);
}

/* A pupil who was absent has a warning with the mark. */
static uint32_t warnings_of_mark(struct class_fixture *f, uint64_t pupil)
{
    struct txn txn;
    struct verdict verdict;
    add_mark(begin(f), pupil, 4);
    assert_int_equal(end(f), 0);
    arena_reset(&f->arena);
    txn_begin_read(&txn, &f->journal.views.env);
    assert_true(journal_verdict(&txn, &f->journal, f->ledger.last, &f->arena, &verdict));
    txn_abort(&txn);
    return verdict.events[0].warnings;
}

static void level_2_corrects_what_level_1_corrected(void **state)
{
    struct class_fixture *f = *state;
    struct entry_id lesson = hold_lesson(f);
    struct entry_id roll_call = correct_roll_call(f, &lesson);
    struct entry_id mark = correct_mark(f, &lesson);
    raise_level(f);
    assert_int_equal(replace_mark(f, &lesson, 4), RULE_STALE);
    assert_int_equal(replace_mark(f, &mark, 1), 0);
    assert_int_equal(replace_mark(f, &mark, 1), RULE_STALE);
    assert_int_equal(warnings_of_mark(f, EGOROV), 4);
    struct entry_id though_absent = last_id(f);
    assert_int_equal(void_first(f, &though_absent), 0);
    assert_int_equal(void_first(f, &roll_call), 0);
    assert_int_equal(warnings_of_mark(f, EGOROV), 0);
}

/* ---- elsewhere ---- */

static void assert_same_verdicts(struct class_fixture *f, struct journal *other)
{
    for (uint64_t index = 1; index <= f->ledger.last; index++) {
        struct verdict here = ledger_verdict(&f->journal, index);
        struct verdict there = ledger_verdict(other, index);
        assert_int_equal(here.outcome, there.outcome);
        assert_int_equal(here.rule, there.rule);
    }
    assert_memory_equal(ledger_state(&f->journal).digest, ledger_state(other).digest, SHA256_SIZE);
}

/* R06. The digest has a hash of every verdict, with each event's timeliness and limit. */
static void another_time_zone_gives_the_same_verdicts(void **state)
{
    struct class_fixture *f = *state;
    struct journal other;
    struct entry_id lesson = hold_lesson(f);
    struct entry_id mark = correct_mark(f, &lesson);
    raise_level(f);
    assert_int_equal(replace_mark(f, &mark, 1), 0);
    f->ledger.clock_ms += (int64_t)24 * 60 * 60 * 1000;
    (void)warnings_of_mark(f, ELKINA);
    assert_int_equal(replace_mark(f, &mark, 1), RULE_STALE);

    /* NOLINTBEGIN(concurrency-mt-unsafe): there is one thread. */
    assert_int_equal(setenv("TZ", "Pacific/Kiritimati", 1), 0);
    tzset();
    (void)setlocale(LC_ALL, "tr_TR.UTF-8"); /* Where it is installed, i is no small I. */
    assert_int_equal(ledger_open_journal(&f->ledger, &other, "elsewhere"), 0);
    assert_int_equal(ledger_apply(&f->ledger, &other, f->ledger.last, 1), STATUS_OK);
    assert_same_verdicts(f, &other);
    journal_close(&other, false);
    (void)setlocale(LC_ALL, "C");
    assert_int_equal(unsetenv("TZ"), 0);
    tzset();
    /* NOLINTEND(concurrency-mt-unsafe) */
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, class_set_up, class_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(level_2_corrects_what_level_1_corrected),
        TEST(another_time_zone_gives_the_same_verdicts),
    };
    return cmocka_run_group_tests_name("journal/rules/replay", tests, NULL, NULL);
}
