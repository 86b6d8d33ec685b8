/* Questions to families: who answers, which answer holds, the places, and who learns what. */
#include "journal/facts/questions.h"
#include "journal/model/addressees.h"
#include "journal/model/recorded.h"
#include "journal/person/export_person.h"
#include "journal/reads/read_objects.h"
#include "journal/reads/watch_changes.h"
#include "tests/lib/every_request.h"
#include "tests/lib/random.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <string.h>

enum { FATHER = 32, BORIS_MOTHER = 33, VERA_MOTHER = 34, IDS = 64, THURSDAY = WEDNESDAY + 1 };

#define ASK(fields)  "{'message_sent': {'text_part': 1, " fields "}}"
#define BY_WEDNESDAY "'answer_by_day': 20261125"
#define YES_OR_NO    "'choices': [{'text_part': 1}, {'text_part': 1}]"
/* One place, two places, and any number. */
#define PLACES \
    "'choices': [{'text_part': 1, 'places': 1}, {'text_part': 1, 'places': 2}, {'text_part': 1}]"
#define TO_CLASS(choices) ASK("'class_id': 110, " BY_WEDNESDAY ", " choices)
#define TO_PUPILS(ids)    ASK("'pupils': [" ids "], " BY_WEDNESDAY ", " YES_OR_NO)
#define JOINS             "{'group_joined': {'group': %d, 'pupil': %d}}"
#define LEAVES            "{'pupil_left': {'pupil': %d, 'class_id': 110}}"
#define MOVES             "{'pupil_moved': {'pupil': %d, 'from_class': 110, 'to_class': 111}}"
#define REMIND            "{'reminder_sent': {'ref': %s}}"

static void add_guardian(struct rules_fixture *f, int guardian, int pupil)
{
    STORY(
        f, SECRETARY, SET_UP_DAY, STORY_PERSON "," STORY_LINK, guardian, guardian, pupil, "false");
}

static int set_up(void **state)
{
    const int status = rules_set_up(state);
    add_guardian(*state, FATHER, ANNA);
    add_guardian(*state, BORIS_MOTHER, BORIS);
    add_guardian(*state, VERA_MOTHER, VERA);
    rules_wait_until(*state, MONDAY, AT(9, 0));
    return status;
}

static enum rule answer(
    struct rules_fixture *f, uint64_t person, struct rules_event asked, int pupil, unsigned choice)
{
    return story_try(f, person, MONDAY, "{'choice_made': {'ref': %s, 'pupil': %d, 'choice': %u}}",
        story_ref(asked), pupil, choice);
}
#define ANSWER(f, ...) story_accepted((f), answer((f), __VA_ARGS__), __LINE__)

static const Zhurnal__V1__Question *question_of(struct rules_fixture *f, uint64_t person)
{
    const Zhurnal__V1__ListMessagesResponse *all = story_messages(f, person, false);
    assert_true(all->n_messages > 0);
    return all->messages[0]->question;
}

/* "41:2 42:0 | 1 0 0": each pupil's choice, and the places that are left. */
static const char *answers_for(struct rules_fixture *f, uint64_t person)
{
    static char text[200];
    const Zhurnal__V1__Question *question = question_of(f, person);
    int at = 0;
    assert_non_null(question);
    for (size_t i = 0; i < question->n_pupils; i++) {
        at += snprintf(text + at, sizeof text - (size_t)at, "%d:%u ",
            (int)question->pupils[i]->pupil, question->pupils[i]->choice);
    }
    at += snprintf(text + at, sizeof text - (size_t)at, "|");
    for (size_t i = 0; i < question->n_choices; i++) {
        at +=
            snprintf(text + at, sizeof text - (size_t)at, " %u", question->choices[i]->places_left);
    }
    return text;
}

static size_t open_for(struct rules_fixture *f, uint64_t person)
{
    return story_messages(f, person, true)->n_open_questions;
}

/* ---- who is told ---- */

static bool is_told[IDS];

/* An addressees_cb. */
static bool note_told(void *arg, uint64_t person, uint64_t pupil, bool is_of_work)
{
    (void)arg, (void)pupil, (void)is_of_work;
    is_told[person] = true;
    return true;
}

/* A recorded_cb. */
static bool tell_of_fact(void *arg, uint32_t k, const struct fact *fact)
{
    (void)k;
    return addressees_each(arg, fact, note_told, NULL);
}

/* A reading_cb, for the last entry. */
static int read_news(struct reading *reading, const void *request, void *reply)
{
    const uint64_t index = source_index(&reading->source);
    memset(is_told, 0, sizeof is_told);
    assert_true(recorded_each(&reading->source, index, tell_of_fact, reading));
    return reads_watch_changes(reading, request, index, reply);
}

static bool hears(struct rules_fixture *f, uint64_t person)
{
    Zhurnal__V1__WatchChangesRequest request = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    const Zhurnal__V1__WatchChangesResponse *heard =
        views_read_as(f, person, 0, VIEWS_CALL(watch_changes, read_news), &request);
    assert_true(heard->n_changes == 0 || heard->changes[0]->pupil == 0);
    return heard->n_changes > 0;
}

/* Who gets a notification of the last entry. */
static const char *told(struct rules_fixture *f)
{
    static char text[100];
    int at = 0;
    (void)hears(f, TEACHER);
    text[0] = '\0';
    for (int person = 0; person < IDS; person++) {
        at += is_told[person] ? snprintf(text + at, sizeof text - (size_t)at, "%d ", person) : 0;
    }
    return text;
}

/* ---- cases ---- */

static void a_question_needs_choices_a_day_and_only_families(void **state)
{
    struct rules_fixture *f = *state;
    static const char *const wrong[] = {
        ASK("'class_id': 110, " YES_OR_NO),
        ASK("'class_id': 110, " BY_WEDNESDAY),
        ASK("'class_id': 110, 'answer_by_day': 20261122, " YES_OR_NO),
        ASK("'class_id': 110, 'answer_by_day': 20271125, " YES_OR_NO),
        TO_CLASS("'choices': [{'text_part': 1}, {'places': 1}]"),
        TO_CLASS("'staff': [11], " YES_OR_NO),
        TO_CLASS("'guardians': [31], " YES_OR_NO),
        TO_CLASS("'pupils': [41], " YES_OR_NO),
        ASK(BY_WEDNESDAY ", " YES_OR_NO),
    };
    for (size_t i = 0; i < sizeof wrong / sizeof *wrong; i++) {
        assert_int_equal(story_try(f, TEACHER, MONDAY, "%s", wrong[i]), RULE_BAD_QUESTION);
    }
    char choices[1000] = "{'text_part':1}";
    for (int count = 2, at = (int)strlen(choices); count <= QUESTIONS_CHOICES_MAX; count++) {
        at += snprintf(choices + at, sizeof choices - (size_t)at, ",{'text_part':1}");
    }
    assert_int_equal(
        story_try(f, TEACHER, MONDAY, TO_CLASS("'choices': [%s,{'text_part':1}]"), choices),
        RULE_BAD_QUESTION);
    const struct rules_event asked =
        STORY(f, TEACHER, MONDAY, TO_CLASS("'choices': [%s]"), choices);
    assert_int_equal(
        answer(f, GUARDIAN, asked, ANNA, QUESTIONS_CHOICES_MAX + 1), RULE_NO_SUCH_CHOICE);
    ANSWER(f, GUARDIAN, asked, ANNA, QUESTIONS_CHOICES_MAX);
    assert_int_equal(story_try(f, GUARDIAN, MONDAY, TO_CLASS(YES_OR_NO)), RULE_NO_RECIPIENT);
}

static void either_guardian_answers_for_the_child_and_the_author_sees_both(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(YES_OR_NO));
    STORY(f, FATHER, MONDAY, "{'message_read': {'ref': %s}}", story_ref(asked));
    assert_int_equal(open_for(f, FATHER), 1);
    ANSWER(f, GUARDIAN, asked, ANNA, 1);
    assert_string_equal(told(f), "");
    assert_true(hears(f, FATHER) && hears(f, TEACHER) && !hears(f, BORIS_MOTHER));
    assert_int_equal(open_for(f, FATHER), 0);
    ANSWER(f, FATHER, asked, ANNA, 2);
    assert_string_equal(told(f), "31 ");
    ANSWER(f, FATHER, asked, ANNA, 2);
    assert_string_equal(told(f), "");
    assert_string_equal(answers_for(f, GUARDIAN), "41:2 | 0 0");
    assert_string_equal(answers_for(f, BORIS_MOTHER), "42:0 | 0 0");
    assert_string_equal(answers_for(f, TEACHER), "41:2 42:0 43:0 | 0 0");
    const Zhurnal__V1__AskedPupil *anna = question_of(f, TEACHER)->pupils[0];
    assert_int_equal(anna->n_made, 2);
    assert_true(anna->made[0]->author == FATHER && !anna->made[0]->by_staff);
    assert_true(anna->made[1]->author == GUARDIAN && anna->made[1]->choice == 1);
    ANSWER(f, GUARDIAN, asked, ANNA, 0);
    assert_int_equal(open_for(f, FATHER), 1);
}

static void nobody_else_answers_or_sees_the_answers(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event plain = STORY(f, TEACHER, MONDAY, ASK("'class_id': 110"));
    assert_null(question_of(f, GUARDIAN));
    assert_int_equal(answer(f, GUARDIAN, plain, ANNA, 0), RULE_PUPIL_NOT_ASKED);
    const struct rules_event asked = STORY(f, TEACHER, MONDAY,
        ASK("'pupils': [41, 42], 'for_pupils': true, 'for_class_teacher': true, " BY_WEDNESDAY
            ", " YES_OR_NO));
    assert_int_equal(answer(f, GUARDIAN, asked, BORIS, 1), RULE_NOT_OWN_PUPIL);
    assert_int_equal(answer(f, VERA_MOTHER, asked, VERA, 1), RULE_PUPIL_NOT_ASKED);
    assert_int_equal(answer(f, TEACHER, asked, VERA, 1), RULE_PUPIL_NOT_ASKED);
    assert_int_equal(answer(f, ANNA, asked, ANNA, 1), RULE_ROLE_MAY_NOT);
    assert_int_equal(answer(f, HEAD, asked, ANNA, 1), RULE_NOT_OWN_MESSAGE);
    const struct rules_event answered = ANSWER(f, GUARDIAN, asked, ANNA, 1);
    assert_false(hears(f, CLASS_TEACHER));
    assert_int_equal(answer(f, GUARDIAN, answered, ANNA, 1), RULE_EVENT_UNKNOWN);
    assert_string_equal(answers_for(f, CLASS_TEACHER), "| 0 0");
    assert_string_equal(answers_for(f, ANNA), "41:1 | 0 0");
    assert_false(question_of(f, ANNA)->pupils[0]->may_answer);
    assert_int_equal(question_of(f, ANNA)->pupils[0]->n_made, 0);
    assert_int_equal(open_for(f, ANNA) + open_for(f, TEACHER), 0);
}

static void a_restricted_guardian_neither_answers_nor_is_told(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event before = STORY(f, TEACHER, MONDAY, TO_CLASS(YES_OR_NO));
    ANSWER(f, FATHER, before, ANNA, 1);
    STORY(f, HEAD, MONDAY, STORY_LINK, FATHER, ANNA, "true");
    assert_int_equal(answer(f, FATHER, before, ANNA, 2), RULE_NOT_OWN_PUPIL);
    ANSWER(f, GUARDIAN, before, ANNA, 2);
    assert_string_equal(told(f), "");
    assert_false(hears(f, FATHER));
    const struct rules_event during = STORY(f, TEACHER, MONDAY, TO_CLASS(YES_OR_NO));
    STORY(f, HEAD, MONDAY, STORY_LINK, FATHER, ANNA, "false");
    assert_int_equal(answer(f, FATHER, during, ANNA, 2), RULE_NOT_OWN_PUPIL);
    assert_int_equal(open_for(f, FATHER), 0);
    ANSWER(f, FATHER, before, ANNA, 1);
}

static uint32_t restricted_since(struct rules_fixture *f, uint64_t reader)
{
    return question_of(f, reader)->pupils[0]->made[0]->restricted_since_day;
}

static void only_the_author_learns_that_an_answer_is_of_a_restricted_guardian(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(YES_OR_NO));
    ANSWER(f, FATHER, asked, ANNA, 1);
    assert_int_equal(restricted_since(f, TEACHER), 0);
    STORY(f, HEAD, MONDAY, STORY_LINK, FATHER, ANNA, "true");
    assert_int_equal(restricted_since(f, TEACHER), MONDAY);
    assert_int_equal(restricted_since(f, GUARDIAN), 0);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    STORY(f, SECRETARY, TUESDAY, MOVES, ANNA);
    assert_int_equal(restricted_since(f, TEACHER), 0);
}

/* Whether the person's first screen is told of a changed answer. */
static bool sees_change(struct rules_fixture *f, uint64_t person)
{
    const Zhurnal__V1__ListMessagesResponse *unread = story_messages(f, person, true);
    for (size_t i = 0; i < unread->n_changed_questions; i++) {
        assert_int_not_equal(unread->changed_questions[i]->question->pupils[0]->changed_at_ms, 0);
    }
    return unread->n_changed_questions > 0;
}

static void a_changed_answer_is_news_for_the_other_guardian_alone(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked =
        STORY(f, TEACHER, MONDAY, TO_CLASS("'for_pupils': true, " PLACES));
    ANSWER(f, GUARDIAN, asked, ANNA, 1);
    assert_false(sees_change(f, FATHER));
    ANSWER(f, FATHER, asked, ANNA, 2);
    ANSWER(f, FATHER, asked, ANNA, 2);
    assert_true(sees_change(f, GUARDIAN));
    assert_false(sees_change(f, FATHER) || sees_change(f, ANNA) || sees_change(f, BORIS_MOTHER) ||
        sees_change(f, TEACHER));
    assert_int_equal(question_of(f, ANNA)->pupils[0]->changed_at_ms, 0);
    ANSWER(f, GUARDIAN, asked, ANNA, 0);
    assert_true(sees_change(f, FATHER) && !sees_change(f, GUARDIAN));
    ANSWER(f, TEACHER, asked, BORIS, 3);
    rules_wait_until(f, 20261206, AT(9, 0));
    assert_true(sees_change(f, BORIS_MOTHER));
    rules_wait_until(f, 20261208, AT(9, 0));
    assert_false(sees_change(f, BORIS_MOTHER));
}

static void a_change_is_no_news_during_a_restriction_or_after_a_withdrawal(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(YES_OR_NO));
    ANSWER(f, FATHER, asked, ANNA, 1);
    ANSWER(f, GUARDIAN, asked, ANNA, 2);
    assert_true(sees_change(f, FATHER));
    STORY(f, HEAD, MONDAY, STORY_LINK, FATHER, ANNA, "true");
    assert_false(sees_change(f, FATHER));
    ANSWER(f, GUARDIAN, asked, ANNA, 1);
    STORY(f, HEAD, MONDAY, STORY_LINK, FATHER, ANNA, "false");
    assert_false(sees_change(f, FATHER));
    ANSWER(f, GUARDIAN, asked, ANNA, 2);
    assert_true(sees_change(f, FATHER));
    STORY(f, TEACHER, MONDAY, "{'message_withdrawn': {'ref': %s}}", story_ref(asked));
    assert_false(sees_change(f, FATHER));
}

static void after_the_last_day_only_the_author_records_answers(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(PLACES));
    rules_wait_until(f, WEDNESDAY, AT(23, 50));
    ANSWER(f, GUARDIAN, asked, ANNA, 1);
    rules_wait_until(f, THURSDAY, AT(0, 10));
    assert_int_equal(answer(f, BORIS_MOTHER, asked, BORIS, 2), RULE_QUESTION_CLOSED);
    assert_int_equal(
        story_try(f, TEACHER, THURSDAY, REMIND, story_ref(asked)), RULE_QUESTION_CLOSED);
    assert_int_equal(open_for(f, BORIS_MOTHER), 0);
    assert_true(question_of(f, GUARDIAN)->closed);
    assert_false(question_of(f, GUARDIAN)->pupils[0]->may_answer);
    assert_int_equal(answer(f, TEACHER, asked, BORIS, 1), RULE_CHOICE_FULL);
    ANSWER(f, TEACHER, asked, BORIS, 2);
    assert_string_equal(told(f), "33 ");
    assert_true(question_of(f, BORIS_MOTHER)->pupils[0]->made[0]->by_staff);
    STORY(f, SECRETARY, THURSDAY, LEAVES, ANNA);
    rules_wait_until(f, THURSDAY + 1, AT(9, 0));
    assert_string_equal(answers_for(f, TEACHER), "41:1 42:2 43:0 | 0 1 0");
}

static void a_withdrawn_question_takes_no_answers(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(YES_OR_NO));
    STORY(f, TEACHER, MONDAY, "{'message_withdrawn': {'ref': %s}}", story_ref(asked));
    assert_int_equal(answer(f, GUARDIAN, asked, ANNA, 1), RULE_MESSAGE_WITHDRAWN);
    assert_int_equal(answer(f, TEACHER, asked, ANNA, 1), RULE_MESSAGE_WITHDRAWN);
    assert_null(question_of(f, GUARDIAN));
    assert_int_equal(open_for(f, GUARDIAN), 0);
}

static void the_reminder_goes_to_those_who_have_not_answered(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(YES_OR_NO));
    ANSWER(f, GUARDIAN, asked, ANNA, 1);
    STORY(f, BORIS_MOTHER, MONDAY, "{'message_read': {'ref': %s}}", story_ref(asked));
    STORY(f, TEACHER, MONDAY, REMIND, story_ref(asked));
    assert_string_equal(told(f), "33 34 ");
    assert_int_not_equal(story_messages(f, BORIS_MOTHER, false)->messages[0]->reminded_at_ms, 0);
}

static void a_pupil_who_leaves_frees_his_place_and_does_not_take_it_back(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(PLACES));
    ANSWER(f, BORIS_MOTHER, asked, BORIS, 1);
    assert_true(hears(f, GUARDIAN));
    ANSWER(f, GUARDIAN, asked, ANNA, 2);
    assert_int_equal(answer(f, GUARDIAN, asked, ANNA, 1), RULE_CHOICE_FULL);
    assert_string_equal(answers_for(f, GUARDIAN), "41:2 | 0 1 0");
    const struct rules_event left = STORY(f, SECRETARY, MONDAY, LEAVES, BORIS);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    assert_int_equal(answer(f, BORIS_MOTHER, asked, BORIS, 3), RULE_PUPIL_NOT_ASKED);
    ANSWER(f, GUARDIAN, asked, ANNA, 1);
    assert_string_equal(answers_for(f, TEACHER), "41:1 43:0 | 0 2 0");
    assert_int_equal(story_void(f, SECRETARY, MONDAY, left), 0);
    assert_string_equal(answers_for(f, TEACHER), "41:1 42:0 43:0 | 0 2 0");
    assert_int_equal(answer(f, BORIS_MOTHER, asked, BORIS, 1), RULE_CHOICE_FULL);
    assert_int_equal(open_for(f, BORIS_MOTHER), 1);
}

static void a_pupil_who_changes_class_has_his_place_only_while_he_is_asked(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(PLACES));
    ANSWER(f, BORIS_MOTHER, asked, BORIS, 1);
    rules_wait_until(f, TUESDAY, AT(9, 0));
    const struct rules_event later = STORY(f, SECRETARY, TUESDAY, MOVES, BORIS);
    assert_string_equal(answers_for(f, TEACHER), "41:0 42:1 43:0 | 0 2 0");
    assert_int_equal(answer(f, GUARDIAN, asked, ANNA, 1), RULE_CHOICE_FULL);
    assert_int_equal(story_void(f, SECRETARY, TUESDAY, later), 0);

    /* By this order he was in the other class when the question was sent. */
    const struct rules_event earlier = STORY(f, SECRETARY, MONDAY, MOVES, BORIS);
    assert_string_equal(answers_for(f, TEACHER), "41:0 43:0 | 1 2 0");
    ANSWER(f, GUARDIAN, asked, ANNA, 1);
    assert_int_equal(story_void(f, SECRETARY, MONDAY, earlier), 0);
    assert_string_equal(answers_for(f, TEACHER), "41:1 42:0 43:0 | 0 2 0");
}

static void two_merged_pupils_have_one_answer_and_one_place(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked =
        STORY(f, TEACHER, MONDAY, ASK("'pupils': [41, 42, 43], " BY_WEDNESDAY ", " PLACES));
    ANSWER(f, VERA_MOTHER, asked, VERA, 1);
    ANSWER(f, BORIS_MOTHER, asked, BORIS, 2);
    STORY(f, HEAD, MONDAY, STORY_MERGE, VERA, BORIS);
    assert_string_equal(answers_for(f, TEACHER), "41:0 43:2 | 1 1 0");
    ANSWER(f, GUARDIAN, asked, ANNA, 1);
    ANSWER(f, BORIS_MOTHER, asked, BORIS, 3);
    assert_string_equal(answers_for(f, VERA_MOTHER), "43:3 | 0 2 0");
}

static void a_pupil_who_comes_back_takes_the_place_of_nobody(void **state)
{
    struct rules_fixture *f = *state;
    for (int is_taken = 0; is_taken < 2; is_taken++) {
        const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(PLACES));
        ANSWER(f, GUARDIAN, asked, ANNA, 2);
        ANSWER(f, BORIS_MOTHER, asked, BORIS, 2);
        const struct rules_event left = STORY(f, SECRETARY, MONDAY - 1, LEAVES, BORIS);
        ANSWER(f, GUARDIAN, asked, ANNA, 2);
        ANSWER(f, VERA_MOTHER, asked, VERA, is_taken ? 2 : 1);
        assert_int_equal(story_void(f, SECRETARY, MONDAY - 1, left), 0);
        assert_string_equal(answers_for(f, TEACHER),
            is_taken ? "41:2 42:0 43:2 | 1 0 0" : "41:2 42:2 43:1 | 0 0 0");
    }
}

static void a_guardian_can_neither_fill_the_row_of_answers_nor_lock_the_other_out(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(YES_OR_NO));
    for (unsigned i = 0; i < QUESTIONS_ANSWERS_MAX; i++) {
        ANSWER(f, FATHER, asked, ANNA, 0);
    }
    assert_int_equal(answer(f, FATHER, asked, ANNA, 2), RULE_TOO_MANY_ANSWERS);
    assert_false(question_of(f, FATHER)->pupils[0]->may_answer);
    assert_int_equal(open_for(f, FATHER), 0);
    ANSWER(f, GUARDIAN, asked, ANNA, 1);
    ANSWER(f, TEACHER, asked, ANNA, 2);
}

static void open_questions_come_once_and_by_their_last_day(void **state)
{
    struct rules_fixture *f = *state;
    STORY(f, HEAD, MONDAY, STORY_LINK, GUARDIAN, BORIS, "false");
    STORY(f, TEACHER, MONDAY, ASK("'pupils': [41, 42], 'answer_by_day': 20261124, " YES_OR_NO));
    const struct rules_event later = STORY(f, TEACHER, MONDAY, TO_CLASS(YES_OR_NO));
    const struct rules_event full =
        STORY(f, TEACHER, MONDAY, TO_CLASS("'choices': [{'text_part': 1, 'places': 1}]"));
    ANSWER(f, VERA_MOTHER, full, VERA, 1);
    STORY(f, TEACHER, MONDAY, REMIND, story_ref(full));
    assert_string_equal(told(f), "");
    ANSWER(f, GUARDIAN, later, ANNA, 1);
    const Zhurnal__V1__ListMessagesResponse *unread = story_messages(f, GUARDIAN, true);
    assert_int_equal(unread->n_open_questions, 2);
    assert_int_equal(unread->open_questions[0]->question->answer_by_day, TUESDAY);
    assert_int_equal(unread->open_questions[1]->question->n_pupils, 2);
}

static void add_group(struct rules_fixture *f, int group, const char *name)
{
    STORY(f, DEPUTY, MONDAY,
        "{'group_formed': {'group': %d, 'year': 100, 'name': '%s'}},"
        "{'page_opened': {'page': %d, 'group': %d, 'subject': 121, 'year': 100}},"
        "{'teaching_assigned': {'page': %d, 'teacher': 21, 'from_day': 20261123}}," JOINS "," JOINS,
        group, name, group + 1, group, group + 1, group, ANNA, group, BORIS);
}

static const char *group_for(struct rules_fixture *f, uint64_t person)
{
    return story_messages(f, person, false)->messages[0]->group_name;
}

static void the_author_gets_the_name_of_the_group_with_exactly_these_pupils(void **state)
{
    struct rules_fixture *f = *state;
    add_group(f, 200, "Хор");
    STORY(f, TEACHER, MONDAY, TO_PUPILS("41, 42, 43"));
    assert_string_equal(group_for(f, TEACHER), "");
    STORY(f, TEACHER, MONDAY, TO_PUPILS("41, 42"));
    STORY(f, DEPUTY, MONDAY, JOINS, 200, VERA);
    assert_string_equal(group_for(f, TEACHER), "Хор");
    assert_string_equal(group_for(f, GUARDIAN), "");
    STORY(f, TEACHER, MONDAY, TO_PUPILS("41, 42"));
    assert_string_equal(group_for(f, TEACHER), "");
    add_group(f, 210, "Театр");
    assert_string_equal(group_for(f, TEACHER), "Театр");
    add_group(f, 220, "Шахматы");
    assert_string_equal(group_for(f, TEACHER), "");
}

/* An every_value_cb. */
static void count_text(
    void *arg, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    (void)message;
    *(int *)arg += field->type == PROTOBUF_C_TYPE_STRING && strcmp(*(char **)place, "Поход") == 0;
}

static int texts_in_export(struct rules_fixture *f)
{
    int count = 0;
    Zhurnal__V1__ExportPersonRequest request = ZHURNAL__V1__EXPORT_PERSON_REQUEST__INIT;
    request.person = ANNA;
    every_value(views_read_as(f, HEAD, 0, VIEWS_CALL(export_person, reads_export_person), &request),
        count_text, &count);
    return count;
}

static void export_and_erasure_cover_the_choices(void **state)
{
    static const char *const recipients[] = {"'class_id': 110", "'pupils': [41]"};
    struct rules_fixture *f = *state;
    for (size_t i = 0; i < 2; i++) {
        char event[200];
        struct school_draft *draft =
            rules_begin(f, TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER, MONDAY);
        (void)draft_part(draft, TEACHER, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Поход");
        (void)snprintf(event, sizeof event, ASK("%s, " BY_WEDNESDAY ", " YES_OR_NO), recipients[i]);
        assert_int_equal(story_end_as(f, &ledger_front_end, MONDAY, event), 0);
    }
    assert_int_equal(texts_in_export(f), 6);
    ANSWER(f, GUARDIAN, rules_event(f, 1), ANNA, 2);
    STORY(f, HEAD, MONDAY,
        "{'texts_blocked': {'person': 41, 'categories': ['TEXT_CATEGORY_NOTE'], 'reason': 1}}");
    assert_int_equal(texts_in_export(f), 3);
    assert_string_not_equal(question_of(f, GUARDIAN)->choices[1]->text, "Поход");
    assert_string_equal(answers_for(f, GUARDIAN), "41:2 | 0 0");
}

/* ---- places, at random ---- */

enum { PUPILS = 3, SEEDS = 20, STEPS = 40 };

static unsigned holders_of(const unsigned held[PUPILS], unsigned choice)
{
    return (unsigned)((held[0] == choice) + (held[1] == choice) + (held[2] == choice));
}

static void an_answer_is_accepted_exactly_while_its_choice_has_room(void **state)
{
    static const uint64_t mothers[PUPILS] = {GUARDIAN, BORIS_MOTHER, VERA_MOTHER};
    static const unsigned places[] = {PUPILS, 1, 2, PUPILS};
    struct rules_fixture *f = *state;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct random_stream random = {seed};
        const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(PLACES));
        unsigned held[PUPILS] = {0}, given[PUPILS] = {0};
        for (unsigned step = 0; step < STEPS; step++) {
            char wanted[100];
            const unsigned who = random_below(&random, PUPILS), choice = random_below(&random, 4);
            const bool by_author =
                given[who] == QUESTIONS_ANSWERS_MAX || random_below(&random, 4) == 0;
            const bool fits = held[who] == choice || holders_of(held, choice) < places[choice];
            assert_int_equal(
                answer(f, by_author ? TEACHER : mothers[who], asked, ANNA + (int)who, choice),
                fits ? 0 : RULE_CHOICE_FULL);
            held[who] = fits ? choice : held[who];
            given[who] += fits && !by_author;
            (void)snprintf(wanted, sizeof wanted, "41:%u 42:%u 43:%u | %u %u 0", held[0], held[1],
                held[2], 1 - holders_of(held, 1), 2 - holders_of(held, 2));
            assert_string_equal(answers_for(f, TEACHER), wanted);
        }
    }
}

/* ---- the record of reads ---- */

static struct read_objects recorded;

/* A reading_cb. */
static int list_and_record(struct reading *reading, const void *request, void *reply)
{
    const int status = reads_list_messages(reading, request, reply);
    recorded =
        *read_objects_of_answer(reading->source.reader, request, reply, reading->source.arena);
    return status;
}

static bool records(struct rules_fixture *f, uint64_t reader, uint64_t id)
{
    Zhurnal__V1__ListMessagesRequest request = ZHURNAL__V1__LIST_MESSAGES_REQUEST__INIT;
    request.with_persons = true;
    (void)views_read_as(f, reader, 0, VIEWS_CALL(list_messages, list_and_record), &request);
    bool has = false;
    for (size_t i = 0; i < recorded.count; i++) {
        has = has || recorded.at[i].id == id;
    }
    return has;
}

static void the_record_of_reads_has_the_class_and_who_has_answered(void **state)
{
    struct rules_fixture *f = *state;
    const struct rules_event asked = STORY(f, TEACHER, MONDAY, TO_CLASS(YES_OR_NO));
    ANSWER(f, FATHER, asked, ANNA, 1);
    assert_true(records(f, TEACHER, CLASS) && records(f, TEACHER, FATHER));
    assert_false(records(f, TEACHER, BORIS));
    assert_true(records(f, GUARDIAN, ANNA) && records(f, GUARDIAN, FATHER));
    assert_false(records(f, GUARDIAN, CLASS) || records(f, BORIS_MOTHER, FATHER));
}

#define CASE(name) cmocka_unit_test_setup_teardown(name, set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        CASE(a_question_needs_choices_a_day_and_only_families),
        CASE(either_guardian_answers_for_the_child_and_the_author_sees_both),
        CASE(nobody_else_answers_or_sees_the_answers),
        CASE(a_restricted_guardian_neither_answers_nor_is_told),
        CASE(only_the_author_learns_that_an_answer_is_of_a_restricted_guardian),
        CASE(a_changed_answer_is_news_for_the_other_guardian_alone),
        CASE(a_change_is_no_news_during_a_restriction_or_after_a_withdrawal),
        CASE(after_the_last_day_only_the_author_records_answers),
        CASE(a_withdrawn_question_takes_no_answers),
        CASE(the_reminder_goes_to_those_who_have_not_answered),
        CASE(a_pupil_who_leaves_frees_his_place_and_does_not_take_it_back),
        CASE(a_pupil_who_changes_class_has_his_place_only_while_he_is_asked),
        CASE(two_merged_pupils_have_one_answer_and_one_place),
        CASE(a_pupil_who_comes_back_takes_the_place_of_nobody),
        CASE(a_guardian_can_neither_fill_the_row_of_answers_nor_lock_the_other_out),
        CASE(the_author_gets_the_name_of_the_group_with_exactly_these_pupils),
        CASE(export_and_erasure_cover_the_choices),
        CASE(open_questions_come_once_and_by_their_last_day),
        CASE(an_answer_is_accepted_exactly_while_its_choice_has_room),
        CASE(the_record_of_reads_has_the_class_and_who_has_answered),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
