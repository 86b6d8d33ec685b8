/* Runs the cases of rights_cases.txt and message_cases.txt. The first of them explains the form.
 * Run from the project's root, as make does. */
#include "tests/lib/clock_reset.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LINE_SIZE = 1024, WORD_SIZE = 32, LINES_MAX = 1024, SAID_MAX = 9 };

/* The lines of all tables without their comments. An empty one follows the last. */
static char lines[LINES_MAX][LINE_SIZE];

struct school {
    struct rules_fixture *f;
    uint32_t today;
    struct rules_event said[SAID_MAX];
    size_t said_count;
};

static int value_of(const ProtobufCEnumDescriptor *values, const char *prefix, const char *word)
{
    char name[2 * WORD_SIZE];
    (void)snprintf(name, sizeof name, "%s%s", prefix, word);
    const ProtobufCEnumValue *value = protobuf_c_enum_descriptor_get_value_by_name(values, name);
    if (value == NULL) {
        fail_msg("there is no %s", name);
        return 0;
    }
    return value->value;
}

/* Replaces $1 to $9 and $L. The caller frees the result. */
static char *fill_in(const struct school *s, const char *text)
{
    char *filled;
    size_t size;
    FILE *out = open_memstream(&filled, &size);
    assert_non_null(out);
    for (const char *at = text; *at != '\0'; at++) {
        if (*at != '$') {
            (void)fputc(*at, out);
        } else if (*++at == 'L') {
            (void)fprintf(out, "%" PRIu64, s->f->ledger.last);
        } else {
            assert_in_range(*at - '0', 1, s->said_count);
            (void)fputs(story_ref(s->said[*at - '1']), out);
        }
    }
    assert_int_equal(fclose(out), 0);
    return filled;
}

static enum rule record(struct school *s, char *who, const char *text)
{
    const uint32_t day = strstr(text, "\"day\": 0") != NULL ? 0 : s->today;
    char *events = fill_in(s, text);
    struct school_draft *draft = ledger_begin(&s->f->ledger, day);
    const bool is_founder = strcmp(who, "FOUNDER") == 0;
    if (!is_founder) {
        char *colon = strchr(who, ':');
        assert_non_null(colon);
        *colon = '\0';
        draft_set_actor(draft, strtoull(colon + 1, NULL, 10),
            (Zhurnal__V1__Role)value_of(&zhurnal__v1__role__descriptor, "ROLE_", who));
    }
    const enum rule rule =
        story_end_as(s->f, is_founder ? &ledger_founder : &ledger_front_end, day, events);
    free(events);
    return rule;
}

static void validate_line(struct school *s, const char *line)
{
    char word[WORD_SIZE];
    char who[WORD_SIZE];
    int text;
    assert_int_equal(sscanf(line, "%31s %31s %n", word, who, &text), 2);
    const bool is_said = strcmp(word, "SAID") == 0;
    const int expected = is_said || strcmp(word, "ACCEPTED") == 0
        ? 0
        : value_of(&zhurnal__v1__rule__descriptor, "RULE_", word);
    const enum rule rule = record(s, who, line + text);
    if ((int)rule != expected) {
        fail_msg("%s\nbut: %s", line, rule == 0 ? "accepted" : s->f->sentence);
    }
    if (is_said) {
        assert_true(s->said_count < SAID_MAX);
        s->said[s->said_count++] = rules_event(s->f, 1);
    }
}

/* The number after the word, if the line begins with that word; 0: it does not. */
static uint32_t number_after(const char *word, const char *line)
{
    const size_t size = strlen(word);
    return strncmp(line, word, size) == 0 ? (uint32_t)strtoul(line + size, NULL, 10) : 0;
}

static void follow_case(void **state)
{
    char(*line)[LINE_SIZE] = *state;
    const uint32_t first_level = number_after("LEVEL ", *line);
    void *fixture;
    (void)(first_level == 0    ? rules_set_up(&fixture)
            : first_level == 1 ? rules_set_up_whole_at_level_1(&fixture)
                               : rules_set_up_at_level_4(&fixture));
    struct school s = {.f = fixture, .today = MONDAY};
    rules_wait_until(s.f, MONDAY, AT(9, 0));
    for (; **line != '\0' && **line != '='; line++) {
        const uint32_t level = number_after("LEVEL ", *line);
        const uint32_t day = number_after("DAY ", *line);
        if (level != 0) {
            rules_raise_level(s.f, level);
        } else if (day != 0) {
            (day < s.today ? reset_clock_to : rules_wait_until)(s.f, day, AT(9, 0));
            s.today = day;
        } else {
            validate_line(&s, *line);
        }
    }
    (void)rules_tear_down(&fixture);
}

static size_t read_table(const char *path, size_t count)
{
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    while (fgets(lines[count], LINE_SIZE, file) != NULL) {
        lines[count][lines[count][0] == '#' ? 0 : strcspn(lines[count], "\n")] = '\0';
        count += lines[count][0] != '\0';
        assert_true(count < LINES_MAX);
    }
    (void)fclose(file);
    return count;
}

int main(void)
{
    static struct CMUnitTest tests[LINES_MAX];
    size_t count = read_table("tests/journal/rights_cases.txt", 0);
    count = read_table("tests/journal/message_cases.txt", count);
    size_t cases = 0;
    for (size_t i = 0; i < count; i++) {
        if (lines[i][0] == '=') {
            tests[cases++] = (struct CMUnitTest){
                .name = lines[i] + 2, .test_func = follow_case, .initial_state = &lines[i + 1]};
        }
    }
    return _cmocka_run_group_tests("journal/rules/cases", tests, cases, NULL, NULL);
}
