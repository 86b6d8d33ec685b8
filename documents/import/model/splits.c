#include "documents/import/model/splits.h"

#include "documents/import/model/holdings.h"
#include "documents/tables/lessons/timetable_cell.h"

#include <ctype.h>
#include <string.h>

enum { ANSWER_SIZE_MAX = 4000 };

static struct timetable_cell guess_of(struct lists *l, const char *text, markup_role role)
{
    struct timetable_cell cell = {0};
    if (role == AS_SUBJECT) {
        return (struct timetable_cell){.subjects = {{text}, 1}};
    }
    if (role == AS_VALUE || role == AS_DETAILS) {
        timetable_cell_read(&cell, text, &l->notes);
    }
    if (role != AS_VALUE && cell.teachers.count == 0) {
        cell = (struct timetable_cell){0};
        timetable_cell_take(
            &cell, role == AS_TEACHER ? &cell.teachers : &cell.rooms, text, &l->notes);
    }
    return cell;
}

static bool is_usable(const char *answer)
{
    size_t bars = 0;
    bool is = strlen(answer) <= ANSWER_SIZE_MAX;
    for (; *answer != '\0'; answer++) {
        bars += *answer == '|';
        is &= !iscntrl((unsigned char)*answer);
    }
    return is && bars <= strlen("|||");
}

/* Adds the question how a text is split. This is done only if the user has answered it, so that the
 * answer can be seen and withdrawn. A text has one question, whatever its cells' roles are. */
static const struct job_note *ask(struct lists *l, const struct split *split, struct place place)
{
    const struct lookup_key known = LOOKUP_KEY(SHOWN_QUESTION, lookup_text(split->key), 0);
    struct job_note *note = lookup_first(&l->shown, known);
    if (note != NULL) {
        return note;
    }
    const char *text = notes_excerpt(&l->notes, split->text);
    note = job_note(l, SECTION_QUESTIONS, place,
        SAY(l, "what in '%s' is the subject, the teacher and the room?",
            "Что в «%s» предмет, что учитель и что кабинет?"),
        text);
    note->about = text;
    note->input = "lesson";
    job_choice(l, note, split->parts, SAY(l, "as the import has guessed", "Как понял журнал"));
    (void)job_ask(l, note, split->key, split->parts);
    if (note->is_answered && !is_usable(note->answer)) {
        job_reopen(l, note);
    }
    lookup_add(l, &l->shown, known, note);
    return note;
}

/* Whether the text needed no guessing: all of it is one subject of the journal, or its cell is
 * marked as a teacher or a room. */
static bool is_plain(struct lists *l, const struct split *split, markup_role role)
{
    const char *part = split->parts + strspn(split->parts, "|");
    const size_t size = strlen(split->text);
    if (strncmp(part, split->text, size) != 0 || part[size + strspn(part + size, "|")] != '\0') {
        return false;
    }
    bool is = role == AS_TEACHER || role == AS_ROOM;
    IN_FORCE_EACH (at, l, SUBJECT_DEFINED, 0, 0) {
        is = is || strcmp(held_event(at->thing)->subject_defined->name, split->text) == 0;
    }
    return is;
}

static struct split *split_of(struct lists *l, const struct text_question *question)
{
    const struct lookup_key known =
        LOOKUP_KEY(SHOWN_SPLIT, lookup_text(question->text), question->role);
    struct split *split = lookup_first(&l->shown, known);
    if (split != NULL) {
        return split;
    }
    const struct timetable_cell guess = guess_of(l, question->text, question->role);
    split = job_array(l, 1, sizeof *split);
    *split = (struct split){.key = shown_key(l, "split", question->text),
        .text = question->text,
        .parts = timetable_cell_split(&guess, &l->notes)};
    if (job_answer(l, split->key) != NULL) {
        const struct job_note *note = ask(l, split, question->place);
        split->is_answered = note->is_answered;
        split->parts = note->is_answered ? note->answer : split->parts;
    }
    split->is_plain = !split->is_answered && is_plain(l, split, question->role);
    /* A text usually has the same parts in cells of different roles. Then it is listed once. */
    struct split *same = lookup_claim(l, &l->shown,
        LOOKUP_KEY(SHOWN_PARTS, lookup_text(split->text), lookup_text(split->parts)), split);
    split = same != NULL ? same : split;
    lookup_add(l, &l->shown, known, split);
    return split;
}

const char *splits_answer(struct lists *l, const struct text_question *question)
{
    struct shown_table *table = l->last_table;
    struct shown_text *text = job_array(l, 1, sizeof *text);
    *text = (struct shown_text){question->place, .split = split_of(l, question)};
    *(table->last_text != NULL ? &table->last_text->next : &table->texts) = text;
    table->last_text = text;
    return text->split->is_answered ? text->split->parts : NULL;
}

void splits_describe(struct lists *l)
{
    (void)json_object_set_new(l->json, "texts", json_array());
    for (const struct shown_table *table = l->tables; table != NULL; table = table->next) {
        for (const struct shown_text *at = table->texts; at != NULL && !table->is_left_out;
             at = at->next) {
            struct split *split = at->split;
            if (split->count++ == 0) {
                split->listed = shown_append(l, json_object_get(l->json, "texts"),
                    json_pack("{s:s, s:s, s:i, s:s, s:b, s:b}", "key", split->key, "text",
                        split->text, "count", 0, "parts", split->parts, "plain", split->is_plain,
                        "answered", split->is_answered));
            }
            (void)json_integer_set(json_object_get(split->listed, "count"), split->count);
        }
    }
}
