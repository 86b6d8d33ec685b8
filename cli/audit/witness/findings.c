#include "cli/audit/witness/findings.h"

#include "base/time_text.h"
#include "base/time_units.h"
#include "cli/common/json_out.h"
#include "cli/common/text.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

enum { LINE_SIZE = 2 * WITNESS_PATH_SIZE };

static const char *const WORDS[] = {[FINDING_OK] = "OK",
    [FINDING_WARNING] = "WARNING",
    [FINDING_CRITICAL] = "CRITICAL",
    [FINDING_UNKNOWN] = "UNKNOWN"};

/* The most serious level comes first. An alarm outranks the finding that no node answers. */
static const enum finding_level GRAVEST_FIRST[] = {
    FINDING_CRITICAL, FINDING_UNKNOWN, FINDING_WARNING, FINDING_OK};

void findings_init(struct findings *findings)
{
    *findings = (struct findings){.lines = json_array(), .schools = json_array()};
}

void findings_add(struct findings *findings, enum finding_level level, const char *format, ...)
{
    char text[LINE_SIZE];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    findings->counts[level]++;
    (void)json_array_append_new(
        findings->lines, json_pack("{ss so}", "level", WORDS[level], "text", json_out_text(text)));
}

/* ---- a school ---- */

static const char *when(int64_t seconds, char text[TIME_TEXT_SIZE])
{
    return seconds > 0 && seconds < INT64_MAX / MS_IN_S
        ? time_text(seconds * MS_IN_S, TIME_AS_SECOND_UTC, text)
        : "an unknown time";
}

static void add_open_case(struct findings *findings, const char *dir,
    const struct witness_school *kept, const struct witness_case *one)
{
    const struct witness_alarm *alarm = &one->alarm;
    uint64_t school = alarm->shown.school;
    char seen[TIME_TEXT_SIZE];
    char raised[TIME_TEXT_SIZE];
    char what[LINE_SIZE];
    if (alarm->word == WITNESS_CHANGED) {
        (void)snprintf(what, sizeof what,
            "entry %" PRIu64 " was changed.\n"
            "This witness has stored a different entry %" PRIu64 " since %s.\n"
            "With a copy of this directory, an auditor sees its author and its marks by\n"
            "    zhurnalctl verify --school %" PRIu64 " --against %s",
            alarm->entry, alarm->entry, when(alarm->seen, seen), school, dir);
    } else {
        (void)snprintf(what, sizeof what,
            "%" PRIu64 " of %" PRIu64 " entries are %s, from entry %" PRIu64 " on.\n"
            "This witness has stored that entry since %s.\n%s",
            alarm->differing, alarm->held, alarm->word == WITNESS_LOST ? "lost" : "missing",
            alarm->entry, when(alarm->seen, seen),
            alarm->word == WITNESS_LOST
                ? "The cluster declares a recovery or a restore. Ask whether there was one."
                : "No node has shown them for an hour, and no recovery explains that.");
    }
    findings_add(findings, FINDING_CRITICAL,
        "school %" PRIu64 ": %s\n"
        "All entries before it are unchanged. The alarm was raised on %s.\n"
        "Both histories are in %s/cases/%u.",
        school, what, when(alarm->raised, raised), kept->path, one->number);
}

static json_t *case_to_json(const struct witness_case *one)
{
    const struct witness_alarm *alarm = &one->alarm;
    return json_pack("{sI ss sI sI sI sI sI so}", "case", (json_int_t)one->number, "word",
        witness_word_text(alarm->word), "entry", (json_int_t)alarm->entry, "differing",
        (json_int_t)alarm->differing, "held", (json_int_t)alarm->held, "seen",
        (json_int_t)alarm->seen, "raised", (json_int_t)alarm->raised, "accepted",
        one->accepted != 0 ? json_integer(one->accepted) : json_null());
}

static void add_json(struct findings *findings, uint64_t school, const struct witness_school *kept,
    const struct witness_finding *check)
{
    const struct witness_case *alarm = witness_school_alarm(kept);
    json_t *cases = json_array();
    for (size_t i = 0; i < kept->case_count; i++) {
        (void)json_array_append_new(cases, case_to_json(&kept->cases[i]));
    }
    bool differs = check != NULL && check->comparison.word != WITNESS_SAME;
    (void)json_array_append_new(findings->schools,
        json_pack("{sI ss? so sI sI so so}", "school", (json_int_t)school, "word",
            check != NULL ? witness_word_text(check->comparison.word) : NULL, "entry",
            differs ? json_integer((json_int_t)check->comparison.entry) : json_null(), "held",
            (json_int_t)kept->held.checkpoint.size, "added",
            (json_int_t)(check != NULL ? check->added : 0), "alarm",
            alarm != NULL ? case_to_json(alarm) : json_null(), "cases", cases));
}

static void add_check(struct findings *findings, const char *dir, uint64_t school,
    const struct witness_school *kept, const struct witness_finding *check)
{
    char since[TIME_TEXT_SIZE];
    uint64_t held = kept->held.checkpoint.size;
    if (witness_school_alarm(kept) != NULL) {
        findings_add(findings, FINDING_CRITICAL,
            "school %" PRIu64 ": %stell the head. When the cause is known, close the alarm:\n"
            "    zhurnalctl witness %s --school %" PRIu64 " --accept",
            school,
            check != NULL && check->comparison.word == WITNESS_SAME
                ? "the old history is shown again, but the alarm stays. So "
                : "",
            dir, school);
    } else if (check != NULL && check->accepted) {
        findings_add(findings, FINDING_OK,
            "school %" PRIu64 ": the alarm is closed. The witness continues from %" PRIu64
            " entries",
            school, held);
    } else if (check != NULL && check->comparison.word == WITNESS_BEHIND) {
        findings_add(findings, FINDING_WARNING,
            "school %" PRIu64 ": the nodes are behind: entry %" PRIu64 " of %" PRIu64
            " is missing.\nIt has been missing since %s. After an hour this becomes an alarm.",
            school, check->comparison.entry, held, when(check->behind_since, since));
    } else if (check != NULL && check->added == held && held > 0) {
        findings_add(findings, FINDING_OK, "school %" PRIu64 ": first check, at %" PRIu64 " %s",
            school, held, held == 1 ? "entry" : "entries");
    } else if (check != NULL) {
        findings_add(findings, FINDING_OK,
            "school %" PRIu64 ": %" PRIu64 " entries are unchanged, %" PRIu64 " new", school,
            held - check->added, check->added);
    }
}

void findings_add_school(struct findings *findings, const char *dir, uint64_t school,
    const struct witness_school *kept, const struct witness_finding *check)
{
    for (size_t i = 0; i < kept->case_count; i++) {
        if (kept->cases[i].accepted == 0) {
            add_open_case(findings, dir, kept, &kept->cases[i]);
        }
    }
    add_check(findings, dir, school, kept, check);
    for (size_t i = 0; i < kept->case_count; i++) {
        const struct witness_case *one = &kept->cases[i];
        char accepted[TIME_TEXT_SIZE];
        if (one->accepted != 0) {
            findings_add(findings, FINDING_OK,
                "school %" PRIu64 ": alarm %u (%s, entry %" PRIu64 ") was accepted on %s", school,
                one->number, witness_word_text(one->alarm.word), one->alarm.entry,
                when(one->accepted, accepted));
        }
    }
    add_json(findings, school, kept, check);
}

/* ---- printing ---- */

static void print_line(const char *word, const char *text)
{
    printf("%s: ", word);
    for (;;) {
        size_t size = strcspn(text, "\n");
        text_write(text, size, stdout);
        (void)fputc('\n', stdout);
        if (text[size] == '\0') {
            return;
        }
        text += size + 1;
        (void)fputs("  ", stdout);
    }
}

int findings_end(struct findings *findings, bool json, const char *key)
{
    enum finding_level worst = FINDING_OK;
    json_t *sorted = json_array();
    for (size_t rank = 0; rank < sizeof GRAVEST_FIRST / sizeof *GRAVEST_FIRST; rank++) {
        enum finding_level level = GRAVEST_FIRST[rank];
        worst = worst == FINDING_OK && findings->counts[level] > 0 ? level : worst;
        for (size_t i = 0; i < json_array_size(findings->lines); i++) {
            json_t *line = json_array_get(findings->lines, i);
            const char *word = json_string_value(json_object_get(line, "level"));
            if (strcmp(word, WORDS[level]) != 0) {
                continue;
            }
            (void)json_array_append(sorted, line);
            if (!json) {
                print_line(word, json_string_value(json_object_get(line, "text")));
            }
        }
    }
    json_t *whole = json_pack("{ss ss* so so}", "level", WORDS[worst], "key", key, "schools",
        findings->schools, "messages", sorted);
    if (json) {
        (void)json_out_print(json_incref(whole));
    }
    json_decref(whole);
    json_decref(findings->lines);
    return (int)worst;
}
