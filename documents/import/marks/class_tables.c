/* Imports the tables of marks that a school kept for its classes. They name pupils, classes,
 * subjects and periods in words, so this file finds each of them in the journal. */
#include "documents/import/marks/class_tables.h"

#include "proto/words/fold.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { CHOICES_MAX = 60 };

/* ---- questions ---- */

/* Each question is asked once. Returns where its answer is kept, and sets *is_new the first time.
 */
static struct class_answer *answer_to(struct tables *t, const char *question, bool *is_new)
{
    const struct lookup_key key = LOOKUP_KEY(OLD_ANSWERED, lookup_name(question), 0);
    struct class_answer *answer = lookup_first(&t->m->lookup, key);
    *is_new = answer == NULL;
    if (answer == NULL) {
        answer = job_array(t->l, 1, sizeof *answer);
        lookup_add(t->l, &t->m->lookup, key, answer);
    }
    return answer;
}

static void offer(struct lists *l, struct job_note *note, uint64_t id, const char *text)
{
    shown_offer(l, &note->choices, job_format(l, "%" PRIu64, id), text);
}

/* Asks the question. `proposed` is the default id, or 0 if the question blocks the import. */
static void ask(struct lists *l, struct class_answer *answer, const char *what, const char *about,
    uint64_t proposed)
{
    struct job_note *note = answer->note;
    const char *otherwise = proposed != 0 ? job_format(l, "%" PRIu64, proposed) : NULL;
    job_choice(l, note, "skip", SAY(l, "leave these marks out", "Не загружать эти отметки"));
    answer->id =
        strtoull(job_ask(l, note, job_key(l, what, note->place, about), otherwise), NULL, 10);
}

/* ---- subjects ---- */

/* «Рус. яз.» and «Русский» abbreviate «Русский язык»; «Физ-ра» means «Физическая культура». */
static bool abbreviates(const char *text, const char *name)
{
    char part[VALUE_WORD_SIZE];
    char word[VALUE_WORD_SIZE];
    if (value_is(text, "физра|физкультура")) {
        return value_is(name, "физическая культура|физкультура");
    }
    bool has_words = false;
    while (value_next_word(&text, part)) {
        if (!value_next_word(&name, word) || !fold_begins(word, part)) {
            return false;
        }
        has_words = has_words || strlen(part) > strlen("Ру");
    }
    return has_words;
}

const struct class_answer *class_tables_subject(
    struct tables *t, const char *name, struct place place)
{
    struct lists *l = t->l;
    bool is_new;
    struct class_answer *answer = answer_to(t, job_format(l, "subject %.200s", name), &is_new);
    size_t near = 0;
    if (!is_new) {
        return answer;
    }
    HOLDINGS_EACH (at, l, SUBJECT_DEFINED, 0, 0) {
        const Zhurnal__V1__SubjectDefined *subject = held_event(at->thing)->subject_defined;
        if (lookup_name(subject->name) == lookup_name(name)) {
            answer->id = subject->subject;
            return answer;
        }
        if (abbreviates(name, subject->name)) {
            answer->id = subject->subject;
            near++;
        }
    }
    if (near == 1) {
        job_warn(l, place,
            SAY(l, "'%s' is read as the subject %s", "«%s» прочитано как предмет «%s»"),
            notes_excerpt(&l->notes, name), holdings_subject_name(l, answer->id));
        return answer;
    }
    answer->note = job_note(l, SECTION_QUESTIONS, place,
        SAY(l, "which subject of the journal is '%s'?",
            "В журнале нет предмета «%s». Какой предмет здесь назван?"),
        notes_excerpt(&l->notes, name));
    HOLDINGS_EACH (at, l, SUBJECT_DEFINED, 0, 0) {
        offer(l, answer->note, held_event(at->thing)->subject_defined->subject,
            held_event(at->thing)->subject_defined->name);
    }
    ask(l, answer, "subject", name, 0);
    return answer;
}

uint64_t class_tables_subject_of(struct tables *t, const struct listed_mark *mark)
{
    return mark->subject != NULL ? class_tables_subject(t, mark->subject, mark->place)->id
                                 : t->table_subject;
}

/* ---- classes and pupils ---- */

uint64_t class_tables_class_id(const struct tables *t, struct class_title title)
{
    uint64_t id = 0;
    HOLDINGS_EACH (at, t->l, CLASS_FORMED, 0, 0) {
        const Zhurnal__V1__ClassFormed *class = held_event(at->thing)->class_formed;
        if (class->year == t->year->year && class->grade == title.grade &&
            lookup_name(class->letter) == lookup_name(title.letter)) {
            id = class->class_id;
        }
    }
    return id;
}

const struct class_answer *class_tables_class(struct tables *t, struct class_title title,
    struct place place, const char *about, uint64_t proposed)
{
    struct lists *l = t->l;
    const char *name = title.grade != 0
        ? job_format(l, "%u%s", title.grade, title.letter)
        : job_format(l, "%s%s",
              notes_place(&l->notes, (struct place){place.file, place.sheet, 0, 0}), about);
    bool is_new;
    struct class_answer *answer =
        answer_to(t, job_format(l, "class %" PRIu64 " %s", t->year->year, name), &is_new);
    answer->id = is_new ? class_tables_class_id(t, title) : answer->id;
    if (!is_new || answer->id != 0) {
        return answer;
    }
    answer->note = title.grade == 0
        ? job_note(l, SECTION_QUESTIONS, place, "%s",
              SAY(l, "of which class are these marks?", "Какого класса эти отметки?"))
        : job_note(l, SECTION_QUESTIONS, place,
              SAY(l, "the journal has no class %s. Of which class are these marks?",
                  "Класса %s в журнале нет. Какого класса эти отметки?"),
              name);
    HOLDINGS_EACH (at, l, CLASS_FORMED, 0, 0) {
        const Zhurnal__V1__ClassFormed *class = held_event(at->thing)->class_formed;
        if (class->year == t->year->year) {
            offer(l, answer->note, class->class_id, holdings_class_name(l, class->class_id));
        }
    }
    ask(l, answer, "marks-class", name, proposed);
    return answer;
}

static void list_pupils(struct tables *t)
{
    const struct holdings *holdings = t->l->holdings;
    for (size_t i = 0; i < holdings->person_count; i++) {
        const Zhurnal__V1__Person *person = holdings->persons[i];
        const struct held_spans *enrolments = school_enrolments(t->m, person->person);
        for (size_t k = 0; k < enrolments->count && holdings_person(t->l, person->person) == person;
             k++) {
            if (lookup_first(&t->m->lookup,
                    LOOKUP_KEY(OLD_NAME, enrolments->at[k].of, person->person)) == NULL) {
                lookup_add(t->l, &t->m->lookup,
                    LOOKUP_KEY(OLD_NAME, enrolments->at[k].of, person->person), person);
                lookup_add(
                    t->l, &t->m->lookup, LOOKUP_KEY(OLD_NAME, enrolments->at[k].of, 0), person);
            }
        }
    }
}

/* Whether `part` of a name in the file fits the journal's. It may be empty, or an initial. */
static bool fits_part(const char *part, const char *whole)
{
    char short_one[FOLD_SIZE];
    char long_one[FOLD_SIZE];
    size_t size = strlen(fold_name(part, short_one));
    (void)fold_name(whole, long_one);
    if (size > 0 && short_one[size - 1] == '.') {
        return strncmp(short_one, long_one, size - 1) == 0;
    }
    return size <= strlen("и") ? strncmp(short_one, long_one, size) == 0
                               : strcmp(short_one, long_one) == 0;
}

static bool fits_pupil(const struct marked_pupil *row, const Zhurnal__V1__Person *person)
{
    char left[FOLD_SIZE];
    char right[FOLD_SIZE];
    return strcmp(fold_name(row->name.surname, left), fold_name(person->surname, right)) == 0 &&
        fits_part(row->name.given, person->given_name) &&
        (person->patronymic[0] == '\0' || fits_part(row->name.patronymic, person->patronymic)) &&
        (row->born == 0 || holdings_born(person) == 0 || row->born == holdings_born(person));
}

size_t class_tables_fitting(
    const struct tables *t, uint64_t class_id, const struct marked_pupil *row, uint64_t *pupil)
{
    size_t count = 0;
    LOOKUP_EACH (at, lookup_all(&t->m->lookup, LOOKUP_KEY(OLD_NAME, class_id, 0))) {
        if (fits_pupil(row, at->thing)) {
            *pupil = ((const Zhurnal__V1__Person *)at->thing)->person;
            count++;
        }
    }
    return count;
}

/* Other journals write the day of leaving after a name. Returns the pupil of that name, or 0. */
static uint64_t pupil_before_date(struct tables *t, const char *name)
{
    struct marked_pupil row = {0};
    uint64_t found = 0;
    (void)person_name_split(
        &t->l->arena, job_format(t->l, "%.*s", (int)strcspn(name, "0123456789"), name), &row.name);
    const bool has_date = strpbrk(name, "0123456789") != NULL;
    return has_date && class_tables_fitting(t, t->class->class_id, &row, &found) == 1 ? found : 0;
}

/* A date of birth is optional. Asks the user unless the row fits exactly one pupil of the class. */
uint64_t class_tables_pupil(struct tables *t, const struct marked_pupil *row)
{
    struct lists *l = t->l;
    const struct lookup_item *pupils =
        lookup_all(&t->m->lookup, LOOKUP_KEY(OLD_NAME, t->class->class_id, 0));
    uint64_t found = 0;
    const size_t count = class_tables_fitting(t, t->class->class_id, row, &found);
    if (count == 1) {
        return found;
    }
    /* A misspelt name is asked about once, but each row of namesakes is another child. */
    bool is_new;
    const char *name = person_name_text(&l->notes, &row->name);
    struct class_answer *answer = answer_to(t,
        job_format(l, "pupil %" PRIu64 " %s %s", t->class->class_id, name,
            count > 1 ? notes_place(&l->notes, row->place) : ""),
        &is_new);
    if (!is_new) {
        return answer->id;
    }
    const char *class_name = holdings_class_name(l, t->class->class_id);
    struct job_note *note = job_note(l, SECTION_QUESTIONS, row->place,
        count > 1 ? SAY(l, "%s has several pupils of this name. Whose marks are these?",
                        "В %s несколько учеников с таким именем. Чьи это отметки?")
                  : SAY(l, "%s has no pupil of this name. Whose marks are these?",
                        "В %s нет ученика с таким именем. Чьи это отметки?"),
        class_name);
    note->name = name;
    size_t offered = 0;
    for (const struct lookup_item *at = pupils; at != NULL && offered < CHOICES_MAX;
         at = at->next) {
        const Zhurnal__V1__Person *person = at->thing;
        if (count == 0 || fits_pupil(row, person)) {
            const uint32_t born = holdings_born(person);
            offer(l, note, person->person,
                job_format(l, "%s%s%s", holdings_person_name(l, person->person),
                    born != 0 ? ", " : "", born != 0 ? job_day(l, born) : ""));
            offered++;
        }
    }
    answer->note = note;
    ask(l, answer, "marks-of", name, pupil_before_date(t, name));
    return answer->id;
}

/* ---- pages and periods ---- */

static uint64_t page_among(struct tables *t, uint64_t owner, uint64_t subject, uint32_t day)
{
    LOOKUP_EACH (at, holdings_pages_of(t->l, owner, subject)) {
        const Zhurnal__V1__PageOpened *page = held_event(at->thing)->page_opened;
        if (page->year == t->year->year &&
            (day == 0 || school_is_on_page(t->m, t->pupil, page, day))) {
            return page->page;
        }
    }
    return 0;
}

/* If the pupil is on no page that day, the class's page is used, and record.c reports that. */
static uint64_t find_page(
    struct tables *t, const struct listed_mark *mark, uint64_t subject, uint32_t day)
{
    struct lists *l = t->l;
    uint64_t page = page_among(t, t->pupil, subject, day);
    for (const struct lookup_item *at = holdings_all(l, KIND(GROUP_JOINED), t->pupil, 0);
         page == 0 && at != NULL; at = at->next) {
        page = page_among(t, holdings_key(l, held_event(at->thing)).b, subject, day);
    }
    page = page != 0 ? page : page_among(t, t->class->class_id, subject, 0);
    if (page == 0) {
        old_leave_out(t->m, mark->place,
            SAY(l,
                "%s has no page of %s with this pupil. A deputy opens it, or imports the "
                "timetable. If the class is divided, check who is in the groups, and from which "
                "day",
                "в %s нет страницы «%s» с этим учеником. Её открывает завуч, можно загрузкой "
                "расписания. Если класс делится, проверьте состав групп и день, с которого он "
                "действует"),
            holdings_class_name(l, t->class->class_id), holdings_subject_name(l, subject));
    }
    return page;
}

static const Zhurnal__V1__PeriodDefined *find_period(
    struct tables *t, const struct listed_mark *mark)
{
    const Zhurnal__V1__PeriodDefined *found = NULL;
    size_t count = 0;
    HOLDINGS_EACH (at, t->l, PERIOD_DEFINED, 0, 0) {
        const Zhurnal__V1__PeriodDefined *period = held_event(at->thing)->period_defined;
        const bool is_numbered = words_is_numbered(period->period_kind);
        if (period->year == t->year->year && period->first_grade <= t->class->grade &&
            (period->last_grade == 0 || t->class->grade <= period->last_grade) &&
            (mark->period.kind == period->period_kind || (mark->period.kind == 0 && is_numbered)) &&
            (!is_numbered || period->number == mark->period.number)) {
            found = period;
            count++;
        }
    }
    if (count != 1) {
        old_leave_out(t->m, mark->place,
            SAY(t->l, "the journal has no such period for %s", "у %s в журнале нет такого периода"),
            holdings_class_name(t->l, t->class->class_id));
    }
    return count == 1 ? found : NULL;
}

/* ---- marks ---- */

/* Two lessons of one day may be on two printed pages. If both pages have the same marks on that
 * day, the second page only repeats the first. */
static void find_split_day(struct tables *t)
{
    const struct table_days before = t->days;
    struct table_days days = {t->table.found->sheet, .first = UINT32_MAX};
    for (size_t i = 0; i < t->table.count; i++) {
        const uint32_t day = t->table.at[i].day;
        days.first = day != 0 && day < days.first ? day : days.first;
        days.last = day > days.last ? day : days.last;
    }
    for (size_t i = 0; i < t->table.count; i++) {
        const struct listed_mark *mark = &t->table.at[i];
        if (mark->pupil != NULL && (mark->day == days.first || mark->day == days.last)) {
            const struct person_name *name = &mark->pupil->name;
            const uint64_t sum = lookup_text(job_format(t->l, "%s %s %d %u %d %d %u %s",
                name->surname, name->given, mark->kind, mark->number, mark->attendance,
                mark->reason, mark->weight, mark->subject != NULL ? mark->subject : ""));
            days.first_sum += mark->day == days.first ? sum : 0;
            days.last_sum += mark->day == days.last ? sum : 0;
        }
    }
    const bool is_split = days.sheet == before.sheet && days.first == before.last &&
        days.first_sum != before.last_sum && before.first != days.last;
    t->split_day = is_split ? days.first : 0;
    t->days = days;
}

/* Returns the position, from 0, of this mark among the pupil's marks of the day ("5/4" has two), or
 * of this absence among absences. A repeated table or row counts from 0 again. */
static unsigned position_of(
    struct tables *t, const struct listed_mark *mark, struct old_lesson *lesson)
{
    struct counted {
        const struct found_table *table;
        const struct marked_pupil *row;
        unsigned count;
    };
    const struct lookup_key key =
        LOOKUP_KEY(mark->attendance != 0 ? OLD_MISSED : OLD_COUNTED, (uintptr_t)lesson, t->pupil);
    struct counted *counted = lookup_first(&t->m->lookup, key);
    if (counted == NULL) {
        counted = job_array(t->l, 1, sizeof *counted);
        lookup_add(t->l, &t->m->lookup, key, counted);
    }
    const bool goes_on = counted->table == t->table.found
        ? counted->row == mark->pupil || t->table.has_days_in_rows
        : mark->day == t->split_day;
    *counted = (struct counted){t->table.found, mark->pupil, goes_on ? counted->count + 1 : 1};
    return counted->count - 1;
}

/* A lesson has room for one mark of a pupil. Each further one is for a work of that lesson. */
static struct old_work *work_of(
    struct tables *t, const struct listed_mark *mark, struct old_lesson *lesson)
{
    const unsigned position = position_of(t, mark, lesson);
    if (position == 0 && mark->work[0] == '\0') {
        return NULL;
    }
    const char *key = job_format(t->l, "%u %.200s", position, mark->work);
    const unsigned weight = mark->weight != 0 ? mark->weight : 1;
    struct old_work *work = old_work_of(t->m, mark->place, lesson, key);
    const bool is_new = lesson->last->kind == OLD_WORK;
    /* All marks of a work have its weight. */
    if (!is_new && work->weight != weight) {
        work = old_work_of(t->m, mark->place, lesson, job_format(t->l, "%s|%u", key, weight));
    }
    work->weight = weight;
    work->kind = old_work_kind(mark->work);
    work->title = notes_excerpt(&t->l->notes, mark->work);
    return work;
}

/* Collects a mark or an absence. A table does not number the lessons of a day, so all marks go to
 * the first lesson, and a pupil's second absence to the second. Earlier releases recorded the first
 * absence at the first lesson, whatever its column was, so using the column would record it again.
 * Where a table may mean another lesson, the preview names the lesson that each value gets. */
static void collect_of_lesson(struct tables *t, const struct listed_mark *mark, uint64_t page)
{
    struct old_lesson *lesson = old_lesson_at(t->m, mark->place, page, mark->day, 1);
    const bool is_absence = mark->kind == MARK_KIND(UNSPECIFIED);
    const unsigned slot = is_absence ? position_of(t, mark, lesson) + 1 : 1;
    const struct lookup_key other_kind =
        LOOKUP_KEY(is_absence ? OLD_COUNTED : OLD_MISSED, (uintptr_t)lesson, t->pupil);
    lesson->may_be_double |= slot > 1 || mark->place.column != lesson->place.column ||
        lookup_first(&t->m->lookup, other_kind) != NULL;
    if (slot > 1 && slot <= MODEL_SLOT_MAX) {
        lesson = old_lesson_at(t->m, mark->place, page, mark->day, slot);
        lesson->may_be_double = true;
    }
    (void)old_add_item(t->m, lesson,
        (struct old_item){.kind = is_absence ? OLD_ABSENCE : OLD_MARK,
            .place = mark->place,
            .pupil = t->pupil,
            .shown = t->cell,
            .work = is_absence ? NULL : work_of(t, mark, lesson),
            .value = {mark->kind, mark->number},
            .slot = 1,
            .weight = mark->weight,
            .code = mark->attendance,
            .reason = mark->reason});
}

static void collect_mark(struct tables *t, const struct listed_mark *mark, uint64_t subject)
{
    const Zhurnal__V1__PeriodDefined *period = mark->day == 0 ? find_period(t, mark) : NULL;
    const uint32_t day = period == NULL  ? mark->day
        : period->last_day < t->l->today ? period->last_day
                                         : t->l->today;
    const uint64_t page = day != 0 ? find_page(t, mark, subject, day) : 0;
    if (page != 0 && period != NULL) {
        (void)old_add_final(t->m,
            (struct old_final){.place = mark->place,
                .pupil = t->pupil,
                .shown = t->cell,
                .page = page,
                .period = period->period,
                .value = {mark->kind, mark->number}});
    } else if (page != 0) {
        collect_of_lesson(t, mark, page);
    }
}

static void find_row(struct tables *t, const struct marked_pupil *row)
{
    t->row = row;
    t->class = t->table_class;
    if (row != NULL && row->class_title.grade != 0 && t->year != NULL) {
        const uint64_t id = class_tables_class(t, row->class_title, row->place, "", 0)->id;
        t->class = id != 0 ? holdings_class(t->l, id) : NULL;
    }
    t->pupil = t->class == NULL ? 0 : row != NULL ? class_tables_pupil(t, row) : t->table_pupil;
}

static void collect_table(struct tables *t)
{
    size_t counts[OLD_NEWS] = {0};
    find_split_day(t);
    table_numbers_check(t);
    for (size_t i = 0; i < t->table.count; i++) {
        struct listed_mark *mark = &t->table.at[i];
        if (i == 0 || mark->pupil != t->row) {
            find_row(t, mark->pupil);
        }
        const uint64_t subject = class_tables_subject_of(t, mark);
        mark->period = mark->day != 0 || value_has_period(mark->period) ? mark->period : t->period;
        counts[mark->day == 0 ? NEW_FINAL : mark->attendance != 0 ? NEW_ABSENCE : NEW_MARK]++;
        t->cell = table_cells_show(t, mark, subject);
        t->cell->is_left_out = !t->is_waiting; /* record.c resets it if it records the value. */
        if (!t->is_waiting && t->pupil != 0 && subject != 0 && !table_numbers_hold_back(t, mark)) {
            collect_mark(t, mark, subject);
        }
    }
    t->shown->counts[0] = (struct shown_count){"marks", counts[NEW_MARK]};
    t->shown->counts[1] = (struct shown_count){"absences", counts[NEW_ABSENCE]};
    t->shown->counts[2] = (struct shown_count){"finals", counts[NEW_FINAL]};
    t->shown->summary = job_format(t->l,
        SAY(t->l, "marks %zu, absences %zu, final marks %zu",
            "Отметок %zu, пропусков %zu, итоговых %zu"),
        counts[NEW_MARK], counts[NEW_ABSENCE], counts[NEW_FINAL]);
}

/* ---- sheets ---- */

bool class_tables_claim(struct lists *l, const struct sheet *sheet)
{
    /* Use nothing from the journal here: this also runs before it is read, and must agree. */
    if (l->roster->is_set || job_answer_is(l, "kind", "people") ||
        job_answer_is(l, "kind", "groups")) {
        return false;
    }
    return job_answer_is(l, "kind", "marks") || marks_list_fits(sheet, &l->notes);
}

/* Returns the current school year, or else the last one that has begun. */
static const Zhurnal__V1__SchoolYearOpened *find_year(struct lists *l)
{
    const Zhurnal__V1__SchoolYearOpened *found = NULL;
    HOLDINGS_EACH (at, l, SCHOOL_YEAR_OPENED, 0, 0) {
        const Zhurnal__V1__SchoolYearOpened *year = held_event(at->thing)->school_year_opened;
        found = year->first_day <= l->today && (found == NULL || year->first_day > found->first_day)
            ? year
            : found;
    }
    return found;
}

static void learn_names(struct tables *t)
{
    struct lists *l = t->l;
    struct finder_options *options = &t->options;
    const char **names = NULL;
    size_t room = 0;
    const char *class_answer = job_answer(l, "class");
    HOLDINGS_EACH (at, l, SUBJECT_DEFINED, 0, 0) {
        const char *name = held_event(at->thing)->subject_defined->name;
        names = job_grow(l, names, options->subjects.count, sizeof *names, &room);
        names[options->subjects.count++] = name;
        shown_offer(l, &t->subjects, name, name);
    }
    options->subjects.at = names;
    (void)value_class(class_answer != NULL ? class_answer : "", &options->class_title);
}

void class_tables_collect(struct old_marks *m)
{
    struct lists *l = m->l;
    struct tables t = {.m = m,
        .l = l,
        .usual_year = find_year(l),
        .options = shown_finder_options(l),
        .walk = {&t.options, .notes = &l->notes}};
    struct found_tables found = {0};
    learn_names(&t);
    for (size_t i = 0; i < l->book.count; i++) {
        const struct sheet *sheet = &l->book.sheets[i];
        if (!class_tables_claim(l, sheet)) {
            continue;
        }
        if (t.usual_year == NULL) {
            job_fault(l, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
                SAY(l, "these are marks, but no school year has begun in the journal",
                    "Это отметки, но в журнале нет начавшегося учебного года"));
            return;
        }
        marks_list_find(&found, sheet, &t.options, &l->notes);
        job_check_memory(l);
    }
    if (found.count > 0) {
        list_pupils(&t);
    }
    for (size_t i = 0; i < found.count; i++) {
        if (table_facts_read(&t, &found.at[i])) {
            collect_table(&t);
        }
    }
    shown_ask_about_unread(l);
    for (size_t i = 0; i < l->book.count; i++) {
        markup_name_unread(&l->book.sheets[i], &l->notes);
    }
    if (found.count == 0 && job_answer_is(l, "kind", "marks") && !l->roster->is_set) {
        job_fault(l, NOWHERE, "%s",
            SAY(l,
                "no table of marks was found: mark the cells of marks, pupils, and days or periods",
                "Таблицу отметок не нашли. На шаге «Лист» выделите отметки, учеников и дни или "
                "периоды"));
    }
}
