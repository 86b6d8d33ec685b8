/* Writes the preview as JSON, which README.md describes. */
#include "base/sha256.h"
#include "documents/import/steps.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NUMBER_SIZE = 24, YEAR = 10000, MONTH = 100 };

#define NAME(name, text) text,
static const char *const section_names[] = {JOB_SECTIONS(NAME)};
#undef NAME

static void digest_text(struct sha256 *sha, const char *text)
{
    sha256_update(sha, text != NULL ? text : "", text != NULL ? strlen(text) + 1 : 1);
}

/* New people get other random ids in each run, so the digest covers only what the user has seen. */
void job_digest(struct lists *l)
{
    struct sha256 sha;
    uint8_t digest[SHA256_SIZE];
    sha256_init(&sha);
    for (unsigned section = 0; section < SECTION_COUNT; section++) {
        sha256_update_u64(&sha, l->sections[section].count);
        for (struct job_note *note = l->sections[section].first; note != NULL; note = note->next) {
            note->where = notes_place(&l->notes, note->place);
            digest_text(&sha, note->text);
            digest_text(&sha, note->name);
            digest_text(&sha, note->answer);
            sha256_update_u64(&sha, note->person);
        }
    }
    for (unsigned thing = 0; thing < THING_COUNT; thing++) {
        sha256_update_u64(&sha, l->plan->added[thing]);
    }
    sha256_final(&sha, digest);
    for (size_t i = 0; i < JOB_DIGEST_SIZE / 2; i++) {
        (void)snprintf(l->digest + 2 * i, 3, "%02x", digest[i]);
    }
}

/* Returns false without memory. Bytes that are not UTF-8, as in a file's name, become "?". */
static bool put_text(json_t *object, const char *key, const char *text)
{
    if (text == NULL || text[0] == '\0') {
        return true;
    }
    json_t *value = json_string(text);
    char *plain = value == NULL ? strdup(text) : NULL;
    for (char *at = plain; at != NULL && *at != '\0'; at++) {
        if ((unsigned char)*at >= 0x80) {
            *at = '?';
        }
    }
    value = plain != NULL ? json_string(plain) : value;
    free(plain);
    return json_object_set_new(object, key, value) == 0;
}

/* Writes the number as text, because JavaScript has no 64-bit integers. It omits 0. */
static bool put_number(json_t *object, const char *key, uint64_t number)
{
    char text[NUMBER_SIZE];
    (void)snprintf(text, sizeof text, "%" PRIu64, number);
    return number == 0 || put_text(object, key, text);
}

static bool put_question(json_t *object, const struct job_note *note)
{
    json_t *choices = json_array();
    bool ok = json_object_set_new(object, "choices", choices) == 0 &&
        json_object_set_new(object, "open", json_boolean(note->is_open)) == 0 &&
        put_text(object, "key", note->key) && put_text(object, "input", note->input) &&
        put_text(object, "about", note->about) &&
        json_object_set_new(object, "answered", json_boolean(note->is_answered)) == 0;
    for (const struct job_choice *at = note->choices; ok && at != NULL; at = at->next) {
        json_t *choice = json_object();
        ok = json_array_append_new(choices, choice) == 0 && put_text(choice, "value", at->value) &&
            put_text(choice, "text", at->text);
    }
    return ok;
}

/* The sections whose notes are grouped by kind. The others list each record and each person. */
static const bool has_kinds[SECTION_COUNT] = {[SECTION_FAULTS] = true,
    [SECTION_QUESTIONS] = true,
    [SECTION_KEPT] = true,
    [SECTION_WARNINGS] = true,
    [SECTION_UNREAD] = true};

static bool add_note(json_t *array, unsigned section, const struct job_note *note)
{
    /* Group notes about columns by their whole text, so that different columns stay apart. */
    const bool is_of_column = note->place.row == 0 && note->place.column != 0;
    const char *pattern = !has_kinds[section] ? "" : is_of_column ? note->text : note->pattern;
    char born[NUMBER_SIZE];
    json_t *object = json_object();
    (void)snprintf(born, sizeof born, "%02" PRIu32 ".%02" PRIu32 ".%04" PRIu32, note->born % MONTH,
        note->born / MONTH % MONTH, note->born / YEAR);
    return json_array_append_new(array, object) == 0 && put_text(object, "text", note->text) &&
        put_text(object, "where", note->where) && put_text(object, "name", note->name) &&
        put_text(object, "class", note->class_name) &&
        (note->born == 0 || put_text(object, "born", born)) &&
        put_number(object, "person", note->person) && put_text(object, "skip", note->skip) &&
        put_text(object, "answer", note->answer) &&
        (pattern[0] == '\0' || put_number(object, "kind", lookup_text(pattern))) &&
        (note->key == NULL || put_question(object, note));
}

static bool put_counts(json_t *preview, const struct lists *l)
{
    const struct list_plan *plan = l->plan;
    json_t *counts = json_array();
    bool ok = json_object_set_new(preview, "counts", counts) == 0;
    for (unsigned i = 0; ok && i < THING_COUNT; i++) {
        const size_t all = plan->stored[i] + plan->added[i] + plan->withheld[i];
        ok = all == 0 ||
            json_array_append_new(counts,
                json_pack("{s:s, s:I, s:I, s:I}", "what", plan_thing_name(l, (enum plan_thing)i),
                    "file", (json_int_t)all, "journal", (json_int_t)plan->stored[i], "record",
                    (json_int_t)plan->added[i])) == 0;
    }
    return ok;
}

json_t *lists_preview(const struct lists *l)
{
    json_t *preview = json_pack("{s:b, s:s, s:I, s:I, s:I, s:I}", "ready", lists_is_ready(l),
        "digest", l->digest, "events", (json_int_t)l->plan->count, "entries",
        (json_int_t)l->plan->entry_count, "fault_count",
        (json_int_t)l->sections[SECTION_FAULTS].count, "left_over", (json_int_t)l->left_over);
    bool ok = preview != NULL && put_number(preview, "load", l->plan->import) &&
        put_number(preview, "index", l->holdings->index) && put_counts(preview, l) &&
        json_object_update(preview, l->json) == 0;
    for (unsigned section = 0; ok && section < SECTION_COUNT; section++) {
        json_t *notes = json_array();
        ok = json_object_set_new(preview, section_names[section], notes) == 0;
        for (const struct job_note *note = l->sections[section].first; ok && note != NULL;
             note = note->next) {
            ok = add_note(notes, section, note);
        }
    }
    if (!ok) {
        json_decref(preview);
    }
    return ok ? preview : NULL;
}
