/* A running import: its memory, and the notes of its preview. For the files of the import.
 *
 * Memory: all lives in one arena. The functions here never return NULL. If the arena is used up,
 * they jump back to the function of lists.h that was called, which then fails. So code of the
 * import must hold nothing else that needs freeing while it calls them. Threads: one at a time. */
#ifndef DOCUMENTS_IMPORT_MODEL_JOB_H
#define DOCUMENTS_IMPORT_MODEL_JOB_H

#include "documents/import/model/lists_types.h"
#include "documents/import/model/lookup.h"
#include "documents/import/model/markups.h"
#include "documents/tables/people_list.h"

#include <setjmp.h>

/* The sections of the preview, which README.md describes. ROW(name in C, name in JSON) */
#define JOB_SECTIONS(ROW)       \
    ROW(FAULTS, "faults")       \
    ROW(QUESTIONS, "questions") \
    ROW(FAMILIES, "families")   \
    ROW(NEW, "new")             \
    ROW(CHANGED, "changed")     \
    ROW(MOVED, "moved")         \
    ROW(MISSING, "missing")     \
    ROW(ACCESS, "access")       \
    ROW(KEPT, "kept")           \
    ROW(DEPUTY, "deputy")       \
    ROW(WARNINGS, "warnings")   \
    ROW(UNREAD, "unread")       \
    ROW(UNCHANGED, "unchanged")
#define JOB_SECTION(name, text) SECTION_##name,
enum job_section { JOB_SECTIONS(JOB_SECTION) SECTION_COUNT };
#undef JOB_SECTION

struct job_choice {
    const char *value, *text;
    struct job_choice *next;
};

/* A note of the preview. README.md describes its members. All but `text` may be zero. */
struct job_note {
    const char *text;
    const char *pattern; /* Notes with the same pattern are grouped: see notes_pattern(). */
    struct place place;
    const char *where; /* The place as text. job_digest() sets it. */
    const char *name, *class_name, *skip;
    uint32_t born;
    uint64_t person;
    const char *key, *answer, *input, *about;
    struct job_choice *choices;
    bool is_open, is_answered;
    bool waits_in_portal; /* The portal gets no default answer; the command line does. */
    struct job_note *next;
};

struct job_notes {
    struct job_note *first, *last;
    size_t count; /* The number of notes, including errors that were too many to keep. */
};

enum { JOB_DIGEST_SIZE = 33 };

struct lists {
    struct lists_options options;
    struct arena arena;
    struct notes notes; /* The notes of documents/tables/, until they move into the sections. */
    jmp_buf escape;
    json_t *json; /* The tables of the preview, or the past imports. lists_free() frees it. */
    struct workbook book;
    const struct lists_file *xml;        /* The file, if it is XML that is no spreadsheet. */
    const struct table_choices *choices; /* The user's choices for the columns, or NULL. */
    struct markups markups;    /* The user's markup of the sheets. It owns options.answers. */
    struct people_list people; /* The rows of plain lists. */
    struct people_options people_options;
    struct timetable_import *timetable; /* NULL unless the files are a timetable. */
    struct lists_founding founding;
    bool is_unreadable;  /* The files have errors that hide their contents. */
    uint16_t input_mark; /* 16 bits of the files' hash, to recognise an interrupted import. */
    uint32_t today;      /* In the school's time zone. */
    struct roster *roster;
    struct holdings *holdings;
    struct list_plan *plan;
    struct list_school *school; /* NULL unless lists_compare() is running: see model.h. */
    struct job_notes sections[SECTION_COUNT];
    struct shown_table *tables, *last_table; /* The list of the preview's tables (shown.h). */
    struct lookup shown;
    const struct job_note *caption_note; /* The last question about captions, and its sheet. */
    const struct sheet *caption_sheet;
    size_t open_count;
    size_t left_over;    /* Pupils who stay behind in a class of an earlier school year. */
    struct lookup asked; /* The keys of the answers that were looked for. */
    char digest[JOB_DIGEST_SIZE];
};

/* Chooses a sentence, or a format, by the language. */
#define SAY(l, english, russian) NOTES_IN(&(l)->notes, english, russian)
#define NOWHERE                  ((struct place){0})

/* ---- memory ---- */

/* Returns a zeroed array. */
void *job_array(struct lists *l, size_t count, size_t size);
/* Returns the array with room for one more item after `count` of them, like arena_grow(). */
void *job_grow(struct lists *l, void *items, size_t count, size_t size, size_t *room);
void *job_message(struct lists *l, const ProtobufCMessageDescriptor *type);
#define JOB_MESSAGE(l, name) job_message(l, &zhurnal__v1__##name##__descriptor)
/* Returns a deep copy of the message. */
void *job_copy(struct lists *l, const ProtobufCMessage *message);
char *job_format(struct lists *l, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Formats a day as "07.03.2015". */
const char *job_day(struct lists *l, uint32_t day);
/* Fails the import by longjmp() if a function outside the import has used up the arena. */
void job_check_memory(struct lists *l);

/* ---- notes ---- */

/* Adds a note, whose text has no full stop at its end. The caller may fill more of its members. */
struct job_note *job_note(struct lists *l, enum job_section section, struct place place,
    const char *format, ...) __attribute__((format(printf, 4, 5)));
#define job_fault(l, place, ...) ((void)job_note(l, SECTION_FAULTS, place, __VA_ARGS__))
#define job_warn(l, place, ...)  ((void)job_note(l, SECTION_WARNINGS, place, __VA_ARGS__))
/* Moves what documents/tables/ has noted into the sections. */
void job_take_notes(struct lists *l);
bool job_has_faults(struct lists *l);

/* ---- questions ---- */

/* Returns the user's answer with this key, or NULL. */
const char *job_answer(struct lists *l, const char *key);
bool job_answer_is(struct lists *l, const char *key, const char *value);
/* Returns a question's key, which is the same in each run: `what`, and a hash of the place and of
 * `about`. So an answer never applies to another row after the file has changed. */
const char *job_key(struct lists *l, const char *what, struct place place, const char *about);
void job_choice(struct lists *l, struct job_note *note, const char *value, const char *text);
/* Makes the note a question, after its choices and its `input` are set. Returns the answer, or else
 * `otherwise`. If that is NULL, the question is open and blocks the import, and "" is returned. */
const char *job_ask(struct lists *l, struct job_note *note, const char *key, const char *otherwise);

/* Opens a question again whose answer cannot be used. */
void job_reopen(struct lists *l, struct job_note *note);

#endif
