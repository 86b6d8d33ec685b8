#include "documents/import/model/job.h"

#include <inttypes.h>

enum { FAULTS_KEPT_MAX = 1000, YEAR = 10000, MONTH = 100, KEY_BITS = 40 };

/* ---- memory ---- */

static void *or_escape(struct lists *l, void *memory)
{
    if (memory == NULL) {
        longjmp(l->escape, 1);
    }
    return memory;
}

void job_check_memory(struct lists *l)
{
    if (l->arena.status != STATUS_OK) {
        longjmp(l->escape, 1);
    }
}

void *job_array(struct lists *l, size_t count, size_t size)
{
    return or_escape(l, arena_alloc(&l->arena, count > 0 ? count * size : 1));
}

void *job_grow(struct lists *l, void *items, size_t count, size_t size, size_t *room)
{
    return or_escape(l, arena_grow(&l->arena, items, count, size, room));
}

void *job_message(struct lists *l, const ProtobufCMessageDescriptor *type)
{
    ProtobufCMessage *message = job_array(l, 1, type->sizeof_message);
    protobuf_c_message_init(type, message);
    return message;
}

void *job_copy(struct lists *l, const ProtobufCMessage *message)
{
    const size_t size = protobuf_c_message_get_packed_size(message);
    uint8_t *packed = job_array(l, size, 1);
    (void)protobuf_c_message_pack(message, packed);
    return or_escape(
        l, protobuf_c_message_unpack(message->descriptor, &l->arena.allocator, size, packed));
}

char *job_format(struct lists *l, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *text = notes_format_list(&l->notes, format, arguments);
    va_end(arguments);
    return or_escape(l, text);
}

const char *job_day(struct lists *l, uint32_t day)
{
    return job_format(
        l, "%02" PRIu32 ".%02" PRIu32 ".%04" PRIu32, day % MONTH, day / MONTH % MONTH, day / YEAR);
}

/* ---- notes ---- */

static struct job_note *add_note(struct lists *l, enum job_section section, struct place place,
    const char *text, const char *pattern)
{
    struct job_notes *notes = &l->sections[section];
    struct job_note *note = job_array(l, 1, sizeof *note);
    note->text = text;
    note->pattern = pattern;
    note->place = place;
    if (section != SECTION_FAULTS || notes->count < FAULTS_KEPT_MAX) {
        *(notes->last != NULL ? &notes->last->next : &notes->first) = note;
        notes->last = note;
    }
    notes->count++;
    return note;
}

struct job_note *job_note(
    struct lists *l, enum job_section section, struct place place, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *text = notes_format_list(&l->notes, format, arguments);
    va_end(arguments);
    return add_note(l, section, place, text, notes_pattern(&l->notes, format, or_escape(l, text)));
}

void job_take_notes(struct lists *l)
{
    static const enum job_section sections[NOTE_KINDS] = {[NOTE_NOT_READ] = SECTION_UNREAD,
        [NOTE_WARNING] = SECTION_WARNINGS,
        [NOTE_FAULT] = SECTION_FAULTS};
    job_check_memory(l);
    for (size_t i = 0; i < l->notes.count; i++) {
        const struct note *note = &l->notes.at[i];
        (void)add_note(l, sections[note->kind], note->place, note->text, note->pattern);
        l->notes.counts[note->kind]--;
    }
    for (unsigned kind = 0; kind < NOTE_KINDS; kind++) {
        if (kind == NOTE_FAULT) {
            l->sections[SECTION_FAULTS].count += l->notes.counts[kind];
        } else if (l->notes.counts[kind] > 0) {
            (void)job_note(l, sections[kind], NOWHERE,
                SAY(l, "%zu more notes of this kind are not shown",
                    "Не показано ещё таких замечаний: %zu"),
                l->notes.counts[kind]);
        }
        l->notes.counts[kind] = 0;
    }
    l->notes.count = 0;
}

bool job_has_faults(struct lists *l)
{
    job_take_notes(l);
    return l->sections[SECTION_FAULTS].count > 0;
}

/* ---- questions ---- */

const char *job_answer(struct lists *l, const char *key)
{
    const char *answer = json_string_value(json_object_get(l->options.answers, key));
    if (answer == NULL || answer[0] == '\0') {
        return NULL;
    }
    (void)lookup_claim(l, &l->asked, LOOKUP_KEY(0, lookup_text(key), 0), answer);
    return answer;
}

bool job_answer_is(struct lists *l, const char *key, const char *value)
{
    const char *answer = job_answer(l, key);
    return answer != NULL && strcmp(answer, value) == 0;
}

const char *job_key(struct lists *l, const char *what, struct place place, const char *about)
{
    const uint64_t hash = lookup_text(job_format(l, "%s|%" PRIu32 "|%" PRIu32 "|%s",
        place.sheet != NULL ? place.sheet : "", place.row, place.column, about));
    return job_format(l, "%s-%010" PRIx64, what, hash >> (64 - KEY_BITS));
}

void job_choice(struct lists *l, struct job_note *note, const char *value, const char *text)
{
    struct job_choice **end = &note->choices;
    while (*end != NULL) {
        end = &(*end)->next;
    }
    *end = job_array(l, 1, sizeof **end);
    (*end)->value = value;
    (*end)->text = text;
}

const char *job_ask(struct lists *l, struct job_note *note, const char *key, const char *otherwise)
{
    const char *answer = job_answer(l, key);
    bool fits = answer != NULL && note->input != NULL;
    for (const struct job_choice *at = note->choices; answer != NULL && at != NULL; at = at->next) {
        fits = fits || strcmp(at->value, answer) == 0;
    }
    note->key = key;
    otherwise = note->waits_in_portal && l->options.person != 0 ? NULL : otherwise;
    /* An answer that fits no choice is a typo, which the default must not hide. */
    note->answer = fits ? answer : answer == NULL ? otherwise : NULL;
    note->is_open = note->answer == NULL;
    note->is_answered = fits;
    l->open_count += note->is_open ? 1 : 0;
    return note->is_open ? "" : note->answer;
}

void job_reopen(struct lists *l, struct job_note *note)
{
    l->open_count += note->is_open ? 0 : 1;
    note->is_open = true;
    note->is_answered = false;
    note->answer = NULL;
}
