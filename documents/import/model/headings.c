/* Asks the user about the headings, captions and signs of a sheet that are not understood when its
 * tables are found and read. */
#include "base/time_units.h"
#include "documents/import/model/shown.h"
#include "documents/import/model/splits.h"
#include "documents/tables/marks_list.h"
#include "proto/words/words.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

enum { QUESTIONS_MAX = 60, PROPOSED_MAX = 300, SIGNS_MAX = 8 };
enum { SLOTS_OFFERED = 12, PERIODS_OFFERED = 4, MONTHS = 12 };

/* Asks if captions are below tables. Similar sheets share the answer, unless one has its own. */
static bool is_caption_below(void *arg, const struct sheet *sheet, size_t row, const char *caption)
{
    struct lists *l = arg;
    const struct place place = sheet_place(sheet, row, SHEET_WHOLE);
    const char *key = job_key(l, "caption-of", place, caption);
    if (l->caption_note == NULL || job_answer(l, key) != NULL ||
        !like_pages_match(sheet_whole(sheet), l->caption_sheet)) {
        struct job_note *note = job_note(l, SECTION_QUESTIONS, place,
            SAY(l,
                "the headings of this sheet seem to be below their tables. Of which table is '%s' "
                "the heading?",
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
    job_choice(l, note, ANSWER_AS_WRITTEN,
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

static void offer_slots(struct lists *l, struct job_note *note)
{
    for (unsigned i = 0; i <= SLOTS_OFFERED; i++) {
        job_choice(
            l, note, job_format(l, "%u", i), job_format(l, SAY(l, "lesson %u", "%u-й урок"), i));
    }
    /* All pairs are offered, because «2 пара» and «III-IV» do not begin with a lesson's number. */
    for (unsigned i = 1; i < SLOTS_OFFERED; i++) {
        job_choice(l, note, job_format(l, "%u-%u", i, i + 1),
            job_format(l, SAY(l, "lessons %u and %u", "%u-й и %u-й уроки"), i, i + 1));
    }
}

/* Adds a heading's choices. Each value is a text that the role understands, or a role's key. */
static void offer(struct lists *l, struct job_note *note, markup_role role)
{
    for (unsigned i = 1; role == AS_WEEKDAY && i <= DAYS_IN_WEEK; i++) {
        job_choice(l, note, job_format(l, "%u", i), words_of(WORDS_WEEKDAY, i)->screen);
    }
    for (unsigned i = 1; role == AS_MONTH && i <= MONTHS; i++) {
        job_choice(l, note, words_of(WORDS_MONTH, i)->screen, words_of(WORDS_MONTH, i)->screen);
    }
    if (role == AS_WEEK) {
        job_choice(l, note, "0", SAY(l, "every week", "Каждая неделя"));
        job_choice(l, note, "1", SAY(l, "odd weeks", "Нечётная неделя"));
        job_choice(l, note, "2", SAY(l, "even weeks", "Чётная неделя"));
    } else if (role == AS_SLOT) {
        offer_slots(l, note);
    } else if (role == AS_PART) {
        offer_parts(l, note);
    } else if (role == AS_NONE || (role >= AS_MONTH && role <= AS_DAY)) {
        offer_periods(l, note);
    }
    note->input = role == AS_CLASS ? "class" : role == AS_DAY ? "date" : NULL;
    job_choice(l, note, "none", SAY(l, "do not read its cells", "Не читать эти клетки"));
}

/* Adds the choices for an unknown sign, and returns the proposed one. Each value is a text that
 * marks_cell_read() understands, or an answer of finder.h. */
static const char *offer_meanings(struct lists *l, struct job_note *note)
{
    static const char *const meanings[][3] = {
        {ANSWER_NOTHING, "nothing: read the rest of the cell", "Ничего: читать клетку без него"},
        {"оп", "late", "Опоздание"},
        {"н", "absent", "Пропуск"},
        {"б", "absent, ill", "Пропуск по болезни"},
        {"уп", "absent for a valid reason", "Пропуск по уважительной причине"},
        {"нп", "absent without a valid reason", "Пропуск без уважительной причины"},
        {"долг", "the pupil owes a mark", "Точка: ученик должен получить отметку"},
        {"зач", "passed", "Зачёт"},
        {"незач", "failed", "Незачёт"},
        {"осв", "exempt", "Освобождён"},
        {"н/а", "not assessed", "Не аттестован"},
        {"5", "the mark 5", "Отметка 5"},
        {"4", "the mark 4", "Отметка 4"},
        {"3", "the mark 3", "Отметка 3"},
        {"2", "the mark 2", "Отметка 2"},
        {"none", "do not read its cells", "Не читать эти клетки"},
    };
    const char *proposal = marks_sign_proposal(note->about);
    if (proposal != NULL && strcmp(proposal, ANSWER_APART) == 0) {
        job_choice(
            l, note, ANSWER_APART, SAY(l, "each letter is an absence", "Каждая буква – пропуск"));
    }
    for (size_t i = 0; i < sizeof meanings / sizeof *meanings; i++) {
        job_choice(l, note, meanings[i][0], SAY(l, meanings[i][1], meanings[i][2]));
    }
    return proposal != NULL ? proposal : "none";
}

static void word_uncertainty(struct lists *l, struct job_note *note, markup_role role)
{
    const char *text = note->about;
    if (role == AS_SLOT) {
        note->text = job_format(l,
            SAY(l, "'%s' is read as lesson %.*s. If it means another lesson, or two, choose them",
                "«%s» прочитано как %.*s-й урок. Если это другой урок или два урока, выберите их"),
            text, (int)strspn(text, "0123456789"), text);
        job_choice(l, note, ANSWER_AS_WRITTEN, SAY(l, "that is right", "Прочитано верно"));
        return;
    }
    note->text = job_format(l,
        SAY(l,
            "'%s' is read as one class with another heading. If it is a class of its own, name "
            "it",
            "«%s» и другой заголовок прочитаны как один класс. Если это отдельный класс, "
            "назовите его"),
        text);
    job_choice(l, note, ANSWER_AS_WRITTEN, SAY(l, "it is one class", "Это один класс"));
}

/* Gives the question its text and choices. Returns the default answer, or NULL. There is a default
 * wherever a released version imported the file, so that such files still import. */
static const char *word_question(
    struct lists *l, struct job_note *note, const struct text_question *question)
{
    const markup_role role = question->role == AS_WORK ? AS_PART : question->role;
    const char *text = note->about;
    switch (question->topic) {
    case ASK_SIGN:
        note->text = job_format(
            l, SAY(l, "what does the sign '%s' mean?", "Что значит «%s» среди отметок?"), text);
        return offer_meanings(l, note);
    case ASK_DIGITS:
        note->text = job_format(l,
            SAY(l, "what do numbers such as '%s' mean?", "Что значат такие числа, как «%s»?"),
            text);
        job_choice(l, note, ANSWER_AS_WRITTEN, SAY(l, "one mark", "Это одна отметка"));
        job_choice(l, note, ANSWER_APART, SAY(l, "each digit is a mark", "Каждая цифра – отметка"));
        return ANSWER_AS_WRITTEN;
    case ASK_UNCERTAIN:
        word_uncertainty(l, note, role);
        offer(l, note, role);
        return ANSWER_AS_WRITTEN;
    case ASK_HEADING:
    case ASK_LESSON:
    default:
        note->text = job_format(l,
            role == AS_PART
                ? SAY(l, "what do the columns '%s' hold?", "Что в столбцах «%s»?")
                : SAY(l, "what does the heading '%s' mean?", "Что значит заголовок «%s»?"),
            text);
        offer(l, note, role);
        return role == AS_NONE || question->may_be_left_out ? "none" : NULL;
    }
}

const char *shown_key(struct lists *l, const char *what, const char *text)
{
    char *key = job_array(l, strlen(what) + strlen("%2B") * strlen(text) + sizeof "-", 1);
    char *end = stpcpy(stpcpy(key, what), "-");
    for (; *text != '\0'; text++) {
        if (isascii(*text) && ispunct(*text) && *text != '.') {
            end += snprintf(end, sizeof "%2B", "%%%02X", *text);
        } else {
            *end++ = (char)(*text == ' ' ? '_' : *text);
        }
    }
    return key;
}

/* Whether another sheet has had this heading over a column that is not read. */
static bool is_repeated(struct lists *l, const struct text_question *question, const char *key)
{
    const char *sheet =
        notes_place(&l->notes, (struct place){question->place.file, question->place.sheet, 0, 0});
    const char *first =
        lookup_claim(l, &l->shown, LOOKUP_KEY(SHOWN_QUESTION, lookup_text(key), 1), sheet);
    return first != NULL && strcmp(first, sheet) != 0;
}

/* Among other unknown signs, a dot may as well mean that the pupil was present. */
static bool is_uncertain_sign(const char *sign)
{
    const char *proposal = marks_sign_proposal(sign);
    return proposal == NULL || strcmp(proposal, "долг") == 0;
}

/* Asks again if the answer is no class. Otherwise the lessons below it would be refused. */
static void check_class_answer(struct lists *l, struct job_note *note)
{
    const char *answer = note->answer;
    struct class_title title;
    if (!markup_role_find(answer, &(markup_role){0}) && strcmp(answer, ANSWER_AS_WRITTEN) != 0 &&
        !value_class_cell(answer, &title) && !value_class_within(answer, &title)) {
        note->text = job_format(l,
            SAY(l, "'%s' is not a class such as 5А: %s",
                "«%s» – не класс: нужны номер и буква, например 5А. %s"),
            notes_excerpt(&l->notes, answer), note->text);
        job_reopen(l, note);
    }
}

static const char *ask_now(struct lists *l, const struct text_question *question)
{
    const bool is_sign = question->topic == ASK_SIGN;
    const char *text = notes_excerpt(&l->notes, question->text);
    const char *key = question->topic == ASK_DIGITS
        ? "sign-digits"
        : shown_key(l, is_sign ? "sign" : "heading", text);
    const struct lookup_key known = LOOKUP_KEY(SHOWN_QUESTION, lookup_text(key), 0);
    struct job_note *note = lookup_first(&l->shown, known);
    const bool is_needed = question->topic == ASK_HEADING && !question->is_optional;
    const bool is_uncertainty = question->topic != ASK_HEADING ||
        (question->role == AS_NONE && is_repeated(l, question, key));
    const bool is_wanted = is_needed
        ? l->open_count < QUESTIONS_MAX
        : is_uncertainty && l->sections[SECTION_QUESTIONS].count < PROPOSED_MAX;
    if (note == NULL && (is_wanted || job_answer(l, key) != NULL)) {
        note = job_note(l, SECTION_QUESTIONS, question->place, "%s", text);
        note->about = text;
        (void)job_ask(l, note, key, word_question(l, note, question));
        if (question->role == AS_CLASS && note->is_answered) {
            check_class_answer(l, note);
        }
        lookup_add(l, &l->shown, known, note);
    }
    if (note != NULL && is_needed && !note->is_answered) {
        if (question->may_be_left_out) {
            return note->answer;
        }
        job_reopen(l, note); /* Values depend on this, so require the user's own answer. */
    }
    if (note != NULL && is_sign && !note->is_answered && is_uncertain_sign(text) &&
        lookup_claim(l, &l->shown,
            LOOKUP_KEY(SHOWN_SIGNS, (uintptr_t)l->last_table, (uintptr_t)note), note) == NULL) {
        lookup_add(l, &l->shown, LOOKUP_KEY(SHOWN_SIGNS, (uintptr_t)l->last_table, 0), note);
    }
    return note != NULL && note->is_answered ? note->answer : NULL;
}

static const char *ask(void *arg, const struct text_question *question)
{
    struct lists *l = arg;
    if (question->topic == ASK_LESSON) {
        return splits_answer(l, question);
    }
    if (question->role != AS_NONE) {
        return ask_now(l, question);
    }
    /* Asks later, because a markup edit may still give the heading a role and another question. */
    struct text_question *later = job_array(l, 1, sizeof *later);
    *later = *question;
    lookup_add(l, &l->shown, LOOKUP_KEY(SHOWN_UNREAD, 0, 0), later);
    return job_answer(l, shown_key(l, "heading", notes_excerpt(&l->notes, question->text)));
}

void shown_ask_about_unread(struct lists *l)
{
    LOOKUP_EACH (at, lookup_all(&l->shown, LOOKUP_KEY(SHOWN_UNREAD, 0, 0))) {
        (void)ask_now(l, at->thing);
    }
}

bool shown_wait_for_signs(struct lists *l, const struct shown_table *table)
{
    const struct lookup_item *signs =
        lookup_all(&l->shown, LOOKUP_KEY(SHOWN_SIGNS, (uintptr_t)table, 0));
    size_t count = 0;
    LOOKUP_EACH (at, signs) {
        count++;
    }
    LOOKUP_EACH (at, count <= SIGNS_MAX ? signs : NULL) {
        job_reopen(l, at->thing);
    }
    return count > 0 && count <= SIGNS_MAX;
}

struct finder_options shown_finder_options(struct lists *l)
{
    return (struct finder_options){.choices = l->choices,
        .edits = &l->markups.edits,
        .has_captions_below = job_answer_is(l, "captions", "above"),
        .ask = ask,
        .is_caption_below = is_caption_below,
        .arg = l};
}
