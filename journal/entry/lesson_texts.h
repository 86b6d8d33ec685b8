/* What a teacher writes on a page: topics, homework, titles of works, notes, the plan, and names of
 * files. A text for the class is stored in the draft, and one for single pupils as an erasable
 * personal text (a "part"). Older programs put both into the draft. Any thread. */
#ifndef JOURNAL_ENTRY_LESSON_TEXTS_H
#define JOURNAL_ENTRY_LESSON_TEXTS_H

#include <zhurnal/v1/entry.pb-c.h>

#include <stdbool.h>

/* The two fields in which an event may have one text. Both pointers point into the event. */
struct lesson_text {
    char **in_draft;
    uint32_t *part; /* The number of the personal text. NULL for an EntryCorrected. */
};

/* Finds the event's text number i, from 0, which may be empty. False: the event has no more. */
bool lesson_texts_at(const Zhurnal__V1__Event *event, size_t i, struct lesson_text *text);

/* Whether an event of this kind may have lesson texts. */
bool lesson_texts_are_in(uint32_t kind);

/* How many texts are in the draft, and how many in parts. */
struct lesson_text_count {
    uint32_t in_draft, in_parts;
};
struct lesson_text_count lesson_texts_count(const Zhurnal__V1__Event *event);

/* Puts the placeholder in the place of each text in the draft. The event must be in an arena. */
void lesson_texts_hide(const Zhurnal__V1__Event *event, const char *placeholder);

#endif
