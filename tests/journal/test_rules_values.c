/* Which values rules take and which they refuse, what a correction keeps and what a void takes
 * away, as refusals.txt, corrections.txt and voids.txt have them. Run from the project's root, as
 * make does. */
#include "proto/codec/json.h"
#include "proto/short_names.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LINE_SIZE = 1024, WORD_SIZE = 32 };

static const char *name_of(enum rule rule)
{
    const ProtobufCEnumValue *value =
        protobuf_c_enum_descriptor_get_value(&zhurnal__v1__rule__descriptor, (int)rule);
    return rule == 0 ? "ACCEPTED" : value->name + strlen("RULE_");
}

static struct school_draft *begin_as(struct rules_fixture *f, const char *role)
{
    static const struct {
        const char *name;
        uint64_t person;
        Zhurnal__V1__Role role;
    } people[] = {{"HEAD", HEAD, ROLE(HEAD)}, {"DEPUTY", DEPUTY, ROLE(DEPUTY)},
        {"SECRETARY", SECRETARY, ROLE(SECRETARY)}, {"TEACHER", TEACHER, ROLE(SUBJECT_TEACHER)},
        {"GUARDIAN", GUARDIAN, ROLE(GUARDIAN)}};
    for (size_t i = 0; i < sizeof people / sizeof *people; i++) {
        if (strcmp(people[i].name, role) == 0) {
            return rules_begin(f, people[i].person, people[i].role, MONDAY);
        }
    }
    fail_msg("nobody is %s", role);
    return NULL;
}

/* text: an event in JSON, with ' for ". replaced: what it corrects, or NULL. */
static enum rule correct(
    struct rules_fixture *f, const char *role, const char *text, const struct rules_event *replaced)
{
    char json[LINE_SIZE];
    struct arena arena;
    struct error err;
    ProtobufCMessage *message;
    snprintf(json, sizeof json, "%s", text);
    for (char *quote = json; (quote = strchr(quote, '\'')) != NULL;) {
        *quote = '"';
    }
    arena_init(&arena, 1 << 20);
    if (json_decode(&zhurnal__v1__event__descriptor, json, strlen(json), &arena, &message, &err) !=
        STATUS_OK) {
        fail_msg("%s: %s", text, err.text);
    }
    Zhurnal__V1__Event *event = (Zhurnal__V1__Event *)message;
    struct school_draft *draft = begin_as(f, role);
    (void)draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Текст");
    event->day = event->day != 0 ? event->day : MONDAY;
    draft->events[draft->draft.n_events++] = event;
    if (replaced != NULL) {
        rules_replace(
            draft, replaced, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_UNSPECIFIED);
    }
    enum rule rule = rules_end(f);
    arena_reset(&arena);
    return rule;
}

static enum rule record(struct rules_fixture *f, const char *role, const char *text)
{
    return correct(f, role, text, NULL);
}

static void each_value_is_validated_as_the_table_says(void **state)
{
    struct rules_fixture *f = *state;
    char line[LINE_SIZE];
    char expected[WORD_SIZE];
    char role[WORD_SIZE];
    int text;
    unsigned wrong = 0;
    FILE *file = fopen("tests/journal/refusals.txt", "r");
    assert_non_null(file);
    rules_wait_until(f, MONDAY, AT(9, 0));
    while (fgets(line, sizeof line, file) != NULL) {
        if (line[0] == '#' || line[0] == '\n') {
            continue;
        }
        assert_int_equal(sscanf(line, "%31s %31s %n", expected, role, &text), 2);
        const char *rule = name_of(record(f, role, line + text));
        if (strcmp(rule, expected) != 0) {
            print_error("%s, not %s: %s", rule, expected, line + text);
            wrong++;
        }
    }
    (void)fclose(file);
    assert_int_equal(wrong, 0);
}

/* ---- what has an end ---- */

static void accept(struct rules_fixture *f, const char *role, const char *text)
{
    if (record(f, role, text) != 0) {
        fail_msg("%s: %s", text, f->sentence);
    }
}

static enum rule take_back(
    struct rules_fixture *f, const char *role, const struct rules_event *event)
{
    rules_void(
        begin_as(f, role), event, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_UNSPECIFIED);
    return rules_end(f);
}

/* Its beginning is voided after its end, and whatever has ended beside it. */
static void what_has_ended_is_not_voided(void **state)
{
    static const struct {
        const char *role, *begun, *other_end, *end;
    } cases[] = {
        {"DEPUTY", "{'teaching_assigned': {'teacher': 23, 'page': 130, 'from_day': 20261123}}",
            "{'teaching_ended': {'teacher': 21, 'page': 130, 'last_day': 20261123}}",
            "{'teaching_ended': {'teacher': 23, 'page': 130, 'last_day': 20261123}}"},
        {"DEPUTY",
            "{'class_teacher_assigned': {'teacher': 22, 'class_id': 110, 'from_day': 20261123}}",
            "{'class_teacher_ended': {'teacher': 23, 'class_id': 110, 'last_day': 20261123}}",
            "{'class_teacher_ended': {'teacher': 22, 'class_id': 110, 'last_day': 20261123}}"},
        {"HEAD", "{'role_granted': {'person': 12, 'role': 'ROLE_TECH'}}",
            "{'role_revoked': {'person': 12, 'role': 'ROLE_DEPUTY', 'last_day': 20261123}}",
            "{'role_revoked': {'person': 12, 'role': 'ROLE_TECH', 'last_day': 20261123}}"},
        {"SECRETARY", "{'guardian_linked': {'guardian': 23, 'pupil': 41, 'guardian_kind': 1}}",
            "{'guardian_unlinked': {'guardian': 31, 'pupil': 41}}",
            "{'guardian_unlinked': {'guardian': 23, 'pupil': 41}}"},
        {"DEPUTY", "{'group_joined': {'group': 5000, 'pupil': 41}}",
            "{'group_left': {'group': 5001, 'pupil': 41}}",
            "{'group_left': {'group': 5000, 'pupil': 41}}"},
        {"SECRETARY", "{'pupil_enrolled': {'pupil': 31, 'class_id': 110}}",
            "{'pupil_left': {'pupil': 42, 'class_id': 110}}",
            "{'pupil_left': {'pupil': 31, 'class_id': 110}}"},
        {"SECRETARY", "{'pupil_enrolled': {'pupil': 23, 'class_id': 110}}",
            "{'pupil_left': {'pupil': 43, 'class_id': 110}}",
            "{'pupil_moved': {'pupil': 23, 'from_class': 110, 'to_class': 111}}"},
    };
    struct rules_fixture *f = *state;
    rules_wait_until(f, MONDAY, AT(9, 0));
    accept(f, "DEPUTY", "{'group_formed': {'group': 5000, 'year': 100}}");
    accept(f, "DEPUTY", "{'group_formed': {'group': 5001, 'year': 100}}");
    accept(f, "DEPUTY", "{'group_joined': {'group': 5001, 'pupil': 41}}");
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const char *role = cases[i].role;
        accept(f, role, cases[i].begun);
        struct rules_event begun = rules_event(f, 1);
        accept(f, role, cases[i].other_end);
        assert_int_equal(take_back(f, role, &begun), 0);
        accept(f, role, cases[i].begun);
        begun = rules_event(f, 1);
        accept(f, role, cases[i].end);
        struct rules_event end = rules_event(f, 1);
        assert_int_equal(take_back(f, role, &begun), RULE_REFERRED_TO);
        assert_int_equal(take_back(f, role, &end), 0);
        assert_int_equal(take_back(f, role, &begun), 0);
    }
}

/* ---- corrections and voids ---- */

/* What the first word of a line does with the event that was SAID last. */
static enum rule follow(struct rules_fixture *f, const char *word, const char *role,
    const char *text, const struct rules_event *said)
{
    if (strcmp(word, "VOID") == 0) {
        return take_back(f, role, said);
    }
    bool corrects = strcmp(word, "OTHER") == 0 || strcmp(word, "ANEW") == 0;
    return correct(f, role, text, corrects ? said : NULL);
}

static const char *expected_of(const char *word, const char *text)
{
    return strcmp(word, "SAID") == 0 || strcmp(word, "ANEW") == 0 ? "ACCEPTED"
        : strcmp(word, "OTHER") == 0                              ? "OTHER_KEY"
        : strcmp(word, "VOID") == 0                               ? text
                                                                  : word;
}

static void follow_file(struct rules_fixture *f, const char *path)
{
    struct rules_event said = {0};
    char line[LINE_SIZE];
    char word[WORD_SIZE];
    char role[WORD_SIZE];
    int text;
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    rules_wait_until(f, MONDAY, AT(9, 0));
    while (fgets(line, sizeof line, file) != NULL) {
        if (line[0] == '#' || line[0] == '\n') {
            continue;
        }
        line[strcspn(line, "\n")] = '\0';
        assert_int_equal(sscanf(line, "%31s %31s %n", word, role, &text), 2);
        const char *rule = name_of(follow(f, word, role, line + text, &said));
        if (strcmp(rule, expected_of(word, line + text)) != 0) {
            fail_msg("%s: %s", rule, line);
        }
        said = strcmp(word, "SAID") == 0 ? rules_event(f, 1) : said;
    }
    (void)fclose(file);
}

/* To speak of another pupil, page or bell is no correction. */
static void a_correction_keeps_what_it_speaks_of(void **state)
{
    follow_file(*state, "tests/journal/corrections.txt");
}

static void what_is_voided_is_there_no_more(void **state)
{
    follow_file(*state, "tests/journal/voids.txt");
}

static void an_inspection_has_a_thousand_pages_at_most(void **state)
{
    enum { PAGES = 1001 };
    static uint64_t pages[PAGES];
    struct rules_fixture *f = *state;
    for (size_t i = 0; i < PAGES; i++) {
        pages[i] = PAGE;
    }
    for (size_t count = PAGES - 1; count <= PAGES; count++) {
        Zhurnal__V1__InspectionRecorded *inspection =
            DRAFT_ADD(begin_as(f, "DEPUTY"), inspection_recorded, INSPECTION_RECORDED);
        inspection->n_pages = count;
        inspection->pages = pages;
        assert_int_equal(rules_end(f), count < PAGES ? 0 : RULE_VALUE_MISSING);
    }
}

static void a_message_names_a_thousand_recipients_at_most(void **state)
{
    enum { NAMED = 1001 };
    static uint64_t staff[NAMED];
    struct rules_fixture *f = *state;
    for (size_t i = 0; i < NAMED; i++) {
        staff[i] = OTHER_TEACHER;
    }
    for (size_t count = NAMED - 1; count <= NAMED; count++) {
        struct school_draft *draft = begin_as(f, "DEPUTY");
        Zhurnal__V1__MessageSent *sent = DRAFT_ADD(draft, message_sent, MESSAGE_SENT);
        sent->text_part = draft_part(draft, DEPUTY, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Текст");
        sent->n_staff = count;
        sent->staff = staff;
        assert_int_equal(rules_end(f), count < NAMED ? 0 : RULE_NO_RECIPIENT);
    }
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, rules_set_up, rules_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(each_value_is_validated_as_the_table_says),
        TEST(what_has_ended_is_not_voided),
        TEST(a_correction_keeps_what_it_speaks_of),
        TEST(what_is_voided_is_there_no_more),
        TEST(an_inspection_has_a_thousand_pages_at_most),
        TEST(a_message_names_a_thousand_recipients_at_most),
    };
    return cmocka_run_group_tests_name("journal/rules/values", tests, NULL, NULL);
}
