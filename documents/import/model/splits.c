#include "documents/import/model/splits.h"

#include "documents/tables/lessons/timetable_cell.h"

#include <ctype.h>
#include <string.h>

/* A part is odd if at most one text in ODD_SHARE gives it. */
enum { ODD_SHARE = 4, ANSWER_SIZE_MAX = 4000 };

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

/* A dash, a number or a slash in brackets may divide two groups, or stand within one name. */
static bool has_guessed_groups(const struct timetable_cell *cell, const char *text)
{
    const size_t count = cell->subjects.count;
    size_t pieces = 1;
    for (bool is_in_brackets = false; *text != '\0'; text++) {
        is_in_brackets = *text == '(' || (is_in_brackets && *text != ')');
        pieces += !is_in_brackets && strchr("/\\|;", *text) != NULL;
    }
    return count > pieces && count != cell->teachers.count && count != cell->rooms.count &&
        count != cell->groups.count && cell->weeks[0] == 0;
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

/* The text as it is read in a cell of this role. */
static void offer_as(struct lists *l, struct job_note *note, const struct split *split,
    markup_role role, const char *label)
{
    const struct timetable_cell cell = guess_of(l, split->text, role);
    const char *parts = timetable_cell_split(&cell, &l->notes);
    if (strcmp(parts, split->parts) != 0 && is_usable(parts)) {
        job_choice(l, note, parts, label);
    }
}

/* Each text has one question, whatever the roles of its cells. */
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
    const char *guess = split->subject != NULL
        ? job_format(l, SAY(l, "the subject %s", "Предмет «%s»"), split->subject)
        : "";
    if (split->has_guessed_groups) {
        guess = job_format(l, SAY(l, "groups with the subjects %.*s", "Группы с предметами «%.*s»"),
            (int)strcspn(split->parts, "|"), split->parts);
    }
    if (split->room != NULL) {
        guess = job_format(l, SAY(l, "%s%sthe room %s", "%s%sкабинет «%s»"), guess,
            guess[0] != '\0' ? ", " : "", split->room);
    }
    job_choice(l, note, split->parts, guess[0] != '\0' ? guess : split->parts);
    offer_as(l, note, split, AS_SUBJECT, SAY(l, "all of it is the subject", "Всё это – предмет"));
    offer_as(l, note, split, AS_TEACHER, SAY(l, "all of it is the teacher", "Всё это – учитель"));
    offer_as(l, note, split, AS_ROOM, SAY(l, "all of it is the room", "Всё это – кабинет"));
    (void)job_ask(l, note, split->key, split->parts);
    if (note->is_answered && !is_usable(note->answer)) {
        job_reopen(l, note);
    }
    lookup_add(l, &l->shown, known, note);
    return note;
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
    *split = (struct split){shown_key(l, "split", question->text), question->text,
        timetable_cell_split(&guess, &l->notes), guess.subjects.at[0], guess.rooms.at[0],
        .is_of_value = question->role == AS_VALUE,
        .has_guessed_groups = has_guessed_groups(&guess, question->text)};
    if (job_answer(l, split->key) != NULL) {
        const struct job_note *note = ask(l, split, question->place);
        split->is_answered = note->is_answered;
        split->parts = note->is_answered ? note->answer : split->parts;
    }
    lookup_add(l, &l->shown, known, split);
    return split;
}

const char *splits_answer(struct lists *l, const struct text_question *question)
{
    struct shown_table *table = l->last_table;
    struct shown_text *text = job_array(l, 1, sizeof *text);
    *text = (struct shown_text){question->place, question->within, .split = split_of(l, question)};
    *(table->last_text != NULL ? &table->last_text->next : &table->texts) = text;
    table->last_text = text;
    return text->split->is_answered ? text->split->parts : NULL;
}

/* The texts of one sheet that have the same place within their lessons. */
struct peers {
    size_t all, subjects, rooms;
};

static struct peers *peers_of(
    struct lists *l, const struct shown_table *table, const struct shown_text *text)
{
    const struct lookup_key key =
        LOOKUP_KEY(SHOWN_PEERS, (uintptr_t)sheet_whole(table->found->sheet), text->within);
    struct peers *peers = lookup_first(&l->shown, key);
    if (peers == NULL) {
        peers = job_array(l, 1, sizeof *peers);
        lookup_add(l, &l->shown, key, peers);
    }
    return peers;
}

/* A usual subject is no guess, and neither is a room behind «каб.». */
static bool is_odd(const struct split *split, const struct peers *peers)
{
    return split->subject != NULL &&
        (split->has_guessed_groups ||
            (ODD_SHARE * peers->subjects <= peers->all &&
                !title_has_usual_subject(split->subject)) ||
            (ODD_SHARE * peers->rooms <= peers->all && split->room != NULL &&
                !value_has(split->text, "каб|кабинет|ауд|room")));
}

/* Whether the first word of a remark is in one of the text's subjects. */
static bool is_in_subject(struct lists *l, const struct split *split, const char *remark)
{
    char word[VALUE_WORD_SIZE];
    return value_next_word(&remark, word) &&
        value_has(job_format(l, "%.*s", (int)strcspn(split->parts, "|"), split->parts), word);
}

/* Brackets may hold a group, a teacher or a week in any words. «Труд (технология)» is one name. */
static void warn_of_brackets(struct lists *l, const struct split *split, struct place place)
{
    for (const char *at = strchr(split->text, '('); at != NULL; at = strchr(at, '(')) {
        at += strspn(at, "( ");
        const char *remark = job_format(l, "%.*s", (int)strcspn(at, "()"), at);
        const struct lookup_key key = LOOKUP_KEY(SHOWN_REMARK, lookup_name(remark), 0);
        if (lookup_first(&l->shown, key) != NULL || !is_in_subject(l, split, remark) ||
            title_has_usual_subject(remark)) {
            continue;
        }
        lookup_add(l, &l->shown, key, remark);
        job_warn(l, place,
            SAY(l,
                "'%s' in brackets is read as part of the subject's name. If it is a group, a "
                "teacher or a room, say so with the answer split-TEXT",
                "«%s» в скобках прочитано как часть названия предмета. Если это группа, учитель "
                "или кабинет, выберите клетку на шаге «Лист» и нажмите «Поправить предмет, учителя "
                "или кабинет»"),
            notes_excerpt(&l->notes, remark));
    }
}

void splits_ask_about_odd(struct lists *l)
{
    for (const struct shown_table *table = l->tables; table != NULL; table = table->next) {
        for (const struct shown_text *at = table->texts; at != NULL; at = at->next) {
            struct peers *peers = peers_of(l, table, at);
            peers->all += at->split->is_of_value;
            peers->subjects += at->split->is_of_value && at->split->subject != NULL;
            peers->rooms += at->split->is_of_value && at->split->room != NULL;
        }
    }
    for (const struct shown_table *table = l->tables; table != NULL; table = table->next) {
        for (const struct shown_text *at = table->texts; at != NULL && !table->is_left_out;
             at = at->next) {
            if (at->split->is_of_value && is_odd(at->split, peers_of(l, table, at))) {
                (void)ask(l, at->split, at->place);
            }
            const struct lookup_key known = LOOKUP_KEY(SHOWN_REMARK, 0, (uintptr_t)at->split);
            if (!at->split->is_answered && lookup_claim(l, &l->shown, known, at) == NULL) {
                warn_of_brackets(l, at->split, at->place);
            }
        }
    }
}
