/* The questions that the finder and the reader of a markup ask about headings and captions. */
#include "documents/import/model/shown.h"
#include "proto/words/words.h"

#include <ctype.h>
#include <string.h>

enum { QUESTIONS_MAX = 60, SLOTS_OFFERED = 12, PERIODS_OFFERED = 4, MONTHS = 12, WEEKDAYS = 7 };

/* Like sheets share the answer, unless one has its own. */
static bool stands_below(void *arg, const struct sheet *sheet, size_t row, const char *caption)
{
    struct lists *l = arg;
    const struct place place = sheet_place(sheet, row, SHEET_WHOLE);
    const char *key = job_key(l, "caption-of", place, caption);
    if (l->caption_note == NULL || job_answer(l, key) != NULL ||
        !gestures_is_like(sheet_whole(sheet), l->caption_sheet)) {
        struct job_note *note = job_note(l, SECTION_QUESTIONS, place,
            SAY(l, "the headings of this sheet seem to stand below their tables. Of which is '%s'?",
                "Похоже, подписи на этом листе стоят под таблицами. К какой относится «%s»?"),
            notes_excerpt(&l->notes, caption));
        job_choice(l, note, "above", SAY(l, "of the table above it", "К таблице над ней"));
        job_choice(l, note, "below", SAY(l, "of the table below it", "К таблице под ней"));
        (void)job_ask(l, note, key, NULL);
        l->caption_note = note;
        l->caption_sheet = sheet_whole(sheet);
    }
    return l->caption_note->answer == NULL || strcmp(l->caption_note->answer, "below") != 0;
}

static void offer_parts(struct lists *l, struct job_note *note)
{
    if (l->timetable != NULL) {
        job_choice(l, note, "value", SAY(l, "lessons", "Уроки"));
        job_choice(l, note, "teacher", SAY(l, "teachers", "Учителя"));
        job_choice(l, note, "room", SAY(l, "rooms", "Кабинеты"));
        job_choice(l, note, "group", SAY(l, "groups", "Группы"));
        return;
    }
    job_choice(l, note, "value", SAY(l, "marks", "Отметки"));
    job_choice(
        l, note, "weight", SAY(l, "the weight of the mark to the left", "Вес отметки слева"));
    job_choice(l, note, "work", SAY(l, "the kind of its work", "Вид работы"));
    job_choice(l, note, HEADING_AS_WRITTEN,
        SAY(l, "marks for a work of this name", "Отметки за работу с таким названием"));
}

static void offer_periods(struct lists *l, struct job_note *note)
{
    for (unsigned number = 1; number <= PERIODS_OFFERED; number++) {
        job_choice(l, note, job_format(l, "%u-период", number),
            job_format(l, SAY(l, "the final mark of period %u", "Итог за %u-й период"), number));
    }
    job_choice(l, note, "год", SAY(l, "the mark of the year", "Годовая отметка"));
    job_choice(l, note, "экзамен", SAY(l, "the mark of the exam", "Отметка за экзамен"));
    job_choice(l, note, "итог", SAY(l, "the overall mark", "Итоговая отметка"));
}

/* Each value is a text that the role understands, or the key of a role. */
static void offer(struct lists *l, struct job_note *note, markup_role role)
{
    for (unsigned i = 1; role == AS_WEEKDAY && i <= WEEKDAYS; i++) {
        job_choice(l, note, job_format(l, "%u", i), words_of(WORDS_WEEKDAY, i)->screen);
    }
    for (unsigned i = 0; role == AS_SLOT && i <= SLOTS_OFFERED; i++) {
        job_choice(
            l, note, job_format(l, "%u", i), job_format(l, SAY(l, "lesson %u", "%u-й урок"), i));
    }
    for (unsigned i = 1; role == AS_MONTH && i <= MONTHS; i++) {
        job_choice(l, note, words_of(WORDS_MONTH, i)->screen, words_of(WORDS_MONTH, i)->screen);
    }
    if (role == AS_WEEK) {
        job_choice(l, note, "0", SAY(l, "every week", "Каждая неделя"));
        job_choice(l, note, "1", SAY(l, "odd weeks", "Нечётная неделя"));
        job_choice(l, note, "2", SAY(l, "even weeks", "Чётная неделя"));
    } else if (role == AS_PART) {
        offer_parts(l, note);
    } else if (role >= AS_MONTH && role <= AS_DAY) {
        offer_periods(l, note);
    }
    note->input = role == AS_CLASS ? "class" : role == AS_DAY ? "date" : NULL;
    job_choice(l, note, "none", SAY(l, "do not read its cells", "Не читать эти клетки"));
}

/* The key has the text itself, so that a saved markup can be read, and holds for any file. */
static const char *ask(void *arg, const struct heading_question *question)
{
    struct lists *l = arg;
    const char *text = notes_excerpt(&l->notes, question->text);
    const char *key = "heading-";
    for (const char *at = text; *at != '\0'; at++) {
        const bool is_sign = isascii(*at) && ispunct(*at) && *at != '.';
        key = job_format(l, is_sign ? "%s%%%02X" : "%s%c", key, *at == ' ' ? '_' : *at);
    }
    const struct lookup_key known = LOOKUP_KEY(SHOWN_QUESTION, lookup_text(key), 0);
    struct job_note *note = lookup_first(&l->shown, known);
    if (note == NULL &&
        (job_answer(l, key) != NULL || (!question->is_optional && l->open_count < QUESTIONS_MAX))) {
        const markup_role role = question->role == AS_WORK ? AS_PART : question->role;
        note = job_note(l, SECTION_QUESTIONS, question->place,
            role == AS_PART
                ? SAY(l, "what do the columns '%s' hold?", "Что в столбцах «%s»?")
                : SAY(l, "what does the heading '%s' mean?", "Что значит заголовок «%s»?"),
            text);
        note->about = text;
        offer(l, note, role);
        (void)job_ask(l, note, key, NULL);
        lookup_add(l, &l->shown, known, note);
    }
    return note != NULL ? note->answer : NULL;
}

struct finder_options shown_finder_options(struct lists *l)
{
    return (struct finder_options){.choices = l->choices,
        .gestures = &l->markups.gestures,
        .has_captions_below = job_answer_is(l, "captions", "above"),
        .ask = ask,
        .stands_below = stands_below,
        .arg = l};
}
