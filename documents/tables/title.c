#include "documents/tables/title.h"

#include "documents/tables/person_name.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WORDS_MAX = 48, NAME_WORDS = 3, FIRST_YEAR = 1990, LAST_YEAR = 2199, AUGUST = 8 };
enum { CENTURY = 2000, SHORT_YEARS_FROM = 15 }; /* «10-11» means grades, not years. */

static const char USUAL_SUBJECTS[] =
    "матем*|алгебра|алгебре|геометри*|русск*|рус|литерат*|чтение|англ*|немецк*|французск*|иностр*|"
    "родной|родная|чеченск*|истори*|обществозн*|географи*|биологи*|физика|физике|хими*|информатик*|"
    "музык*|изо|технологи*|труд|физкультур*|физическая|обж|обзр|окружающ*|астрономи*|вероятность|"
    "math*|algebra|english|history|biology|physics|chemistry";
static const char MARK_WORDS[] = "оцен*|отмет*|успеваемост*|табель|marks|grades";
static const char CLASS_WORDS[] = "класс|класса|классе|классу|классы|классов|кл|class|grade|form";
static const char PUPIL_WORDS[] = "ученик|ученица|учащийся|учащаяся|обучающийся|обучающаяся|фио|"
                                  "student|pupil";
static const char STAFF_WORDS[] =
    "учитель|учителя|преподавател*|педагог|руководител*|рук|директор*|"
    "завуч|секретарь|составил*|исполнитель|пользователь|teacher";
static const char SCHOOL_WORDS[] = "мбоу|маоу|гбоу|мкоу|моу|гаоу|чоу|сош|оош|муниципальн*|"
                                   "государственн*|общеобразоват*|учреждение|организация|"
                                   "министерство|департамент|управление";
/* These words say nothing about where the values of a table belong. */
static const char PLAIN_WORDS[] =
    "журнал*|ведомост*|сводн*|отч*|выписка|распечатка|выгрузка|экспорт|дневник*|список|таблица|"
    "лист|"
    "страница|стр|данные|копия|продолжение|электронн*|классн*|текущ*|итог*|четвертн*|годовые|"
    "годовых|"
    "учёт|учёта|учащ*|обучающ*|ученик*|учениц*|предмет*|дисциплина|период*|месяц|учебн*|уч|год|"
    "года|"
    "году|гг|за|по|на|об|от|из|до|для|го|ый|ой|ую|ое|группа|группы|подгруппа|гр|первая|вторая|"
    "мальчик*|девоч*|чел|человек*|всего|смена|кабинет|каб|дата|время|печати|сформирован*|состоянию|"
    "подпись|утверждаю|согласовано|зам|заместитель|увр|sheet|worksheet|page|export|report|journal|"
    "выгружен*|приложение|сведения|результаты|базов*|углубл*|уровень|элжур|мэш|барс|"
    "расписание|уроков|уроки|занятий|недел*|тарификация|нагрузка|subject|of|for";

enum word_use { WORD_OPEN, WORD_OF_SUBJECT, WORD_READ };

struct title_word {
    char text[VALUE_WORD_SIZE];
    const char *begin, *end;
    enum word_use use;
    bool begins_part; /* A comma or the like precedes it. */
};

struct title_reading {
    struct title_word at[WORDS_MAX + NAME_WORDS]; /* Empty words follow the last. */
    size_t count;
    const char *known; /* The longest of the school's subjects that the heading contains. */
    size_t known_words;
    bool has_shift;
    struct title title;
    struct notes *notes;
};

static bool is_number(const struct title_word *word)
{
    return isdigit((unsigned char)word->text[0]);
}

static bool is_letter(const struct title_word *word)
{
    return !is_number(word) && strlen(word->text) == (word->text[0] & 0x80 ? 2 : 1);
}

static const char *text_of(const struct title_reading *r, size_t begin, size_t end)
{
    const char *from = r->at[begin].begin;
    const char *to = r->at[end - 1].end;
    to += *to == '.' && is_letter(&r->at[end - 1]);
    to += *to == ')' && memchr(from, '(', (size_t)(to - from)) != NULL;
    return notes_format(r->notes, "%.*s", (int)(to - from), from);
}

static void mark_read(struct title_reading *r, size_t begin, size_t end)
{
    for (size_t i = begin; i < end; i++) {
        r->at[i].use = r->at[i].use == WORD_OPEN ? WORD_READ : r->at[i].use;
    }
}

/* ---- times ---- */

static void read_period(struct title_reading *r, size_t i)
{
    struct value_period *found = &r->title.facts.period;
    struct value_period period;
    char pair[2 * VALUE_WORD_SIZE + 1];
    const size_t next = i + 1 + value_is(r->at[i + 1].text, "я|й|е|ю|ую|ое|ый");
    (void)snprintf(pair, sizeof pair, "%s %s", r->at[i].text, r->at[next].text);
    if (r->at[i].use == WORD_READ) {
        return;
    }
    if (value_period(pair, &period) && period.kind != 0 && period.number != 0 &&
        found->number == 0) {
        /* In «Класс 5, четверть 1» the period's number is the one after the word. */
        if (!r->at[next].begins_part || !is_number(&r->at[next + 1])) {
            *found = period;
            mark_read(r, i, next + 1);
        }
    } else if (!value_has_period(*found) &&
        (value_is(r->at[i].text, "годовые|годовых") || value_is(pair, "за год"))) {
        found->kind = ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR;
    }
}

static bool is_in_date(const struct title_reading *r, size_t i)
{
    return i >= 2 && is_number(&r->at[i - 2]) && is_number(&r->at[i - 1]) &&
        *r->at[i - 1].end == '.';
}

/* Reads the year of «2025-2026», «2025/26», «сентябрь 2025», «с 01.09.2025 по 26.10.2025» or «2025
 * года». A single date is more probably the day of printing. */
static void read_year(struct title_reading *r, size_t i)
{
    struct title_facts *facts = &r->title.facts;
    const struct title_word *word = &r->at[i];
    const unsigned year = strlen(word->text) == 4 ? (unsigned)strtoul(word->text, NULL, 10) : 0;
    const unsigned next = (unsigned)strtoul(word[1].text, NULL, 10);
    /* A short form such as «25-26» counts only if it is alone, or before «уч. год». */
    if (strlen(word->text) == 2 && next == strtoul(word->text, NULL, 10) + 1 &&
        next > SHORT_YEARS_FROM && facts->year == 0 &&
        (r->count == 2 || value_is(word[2].text, "уч|учебн*|год|года|г|гг"))) {
        facts->year = CENTURY + next - 1;
    }
    if (year < FIRST_YEAR || year > LAST_YEAR || facts->year != 0) {
        return;
    }
    unsigned month = i > 0 && facts->month != 0 ? value_month(word[-1].text) : 0;
    if (is_in_date(r, i)) {
        const size_t last = i + 3 + value_is(word[1].text, "по|до");
        month =
            last < r->count && is_in_date(r, last) ? (unsigned)strtoul(word[-1].text, NULL, 10) : 0;
    } else if (next == year + 1 || (next == (year + 1) % 100 && *word[1].end != '-')) {
        facts->year = year;
    } else if (month == 0 && value_is(word[1].text, "г|год|года") &&
        (i == 0 || value_month(word[-1].text) == 0)) {
        facts->year = year;
        facts->is_calendar_year = true;
    }
    facts->year = facts->year == 0 && month != 0 ? year - (month < AUGUST) : facts->year;
}

/* Reads the shift. A heading such as «1 и 2 смены» or «1 смена; 2 смена» gives none. */
static void read_shift(struct title_reading *r, size_t i)
{
    const size_t at = i - 1 - (i > 1 && value_is(r->at[i - 1].text, "я|ая"));
    const unsigned shift = value_is(r->at[at].text, "1|i|первая|первой") ? 1
        : value_is(r->at[at].text, "2|ii|вторая|второй")                 ? 2
                                                                         : 0;
    const bool has_other = r->has_shift || (at > 0 && value_is(r->at[at - 1].text, "и|1|i"));
    r->title.facts.shift = has_other ? 0 : shift;
    r->has_shift = true;
    mark_read(r, shift != 0 ? at : i, i + 1);
}

static void read_times(struct title_reading *r)
{
    struct title_facts *facts = &r->title.facts;
    for (size_t i = 0; i < r->count; i++) {
        read_period(r, i);
    }
    for (size_t i = 0; i < r->count; i++) {
        struct title_word *word = &r->at[i];
        const unsigned month = value_month(word->text);
        const bool follows_day = i > 0 && is_number(word - 1) && strlen(word[-1].text) <= 2 &&
            !word->begins_part && !value_has(word->text, "сентябрь|октябрь|ноябрь|декабрь");
        if (is_number(word)) {
            read_year(r, i);
        } else if (month != 0 && (follows_day || strcmp(word->text, "Марта") != 0)) {
            facts->month = facts->month != 0 || follows_day ? facts->month : month;
            mark_read(r, i, i + 1);
        } else if (value_is(word->text, "прошл*|прошедш*") &&
            value_is(word[1].text, "уч|учебн*|год*")) {
            facts->year = facts->year != 0 ? facts->year : TITLE_LAST_YEAR;
            word->use = WORD_READ;
        } else if (i > 0 && value_is(word->text, "смена|смены")) {
            read_shift(r, i);
        } else if (word->use == WORD_OPEN && value_weekday(word->text, &facts->weekday)) {
            word->use = WORD_READ;
        }
    }
}

/* ---- people, and the school ---- */

static bool is_of_name(const struct title_word *word)
{
    return word->use == WORD_OPEN && person_name_words(word->text) == 1 &&
        !value_is(word->text, PLAIN_WORDS) && !value_is(word->text, CLASS_WORDS);
}

static size_t end_of_name(const struct title_reading *r, size_t begin)
{
    size_t end = begin;
    while (end < r->count && end < begin + NAME_WORDS && is_of_name(&r->at[end]) &&
        (end == begin || !r->at[end].begins_part)) {
        end++;
    }
    return end;
}

/* «Школа № 3» is a school, and «Школа волонтёра» may be a subject. */
static bool begins_school(const struct title_word *word)
{
    return value_is(word->text, SCHOOL_WORDS) ||
        (value_is(word->text, "школа|школы|лицей|лицея|гимназия|гимназии") &&
            (is_number(word + 1) || *word->end == ':' || strncmp(word->end, " «", 3) == 0));
}

static void read_names(struct title_reading *r, size_t i)
{
    const struct title_word *word = &r->at[i];
    size_t end = i + 1;
    if (begins_school(word)) {
        while (end < r->count && r->at[end].use != WORD_OF_SUBJECT &&
            (end == i + 1 || *r->at[end - 1].end != ';') &&
            !value_is(r->at[end].text, USUAL_SUBJECTS) &&
            !value_is(r->at[end].text, "журнал*|ведомост*|отч*|предмет*|класс*")) {
            end++;
        }
        mark_read(r, i - (i > 0 && value_is(word[-1].text, "средняя|основная|начальная")), end);
    } else if (value_is(word->text, STAFF_WORDS)) {
        /* The job title may have a second word, as in «учитель математики» or «директор школы». */
        end += !is_of_name(word + 1) &&
            (value_is(word[1].text, USUAL_SUBJECTS) ||
                value_is(word[1].text, "школы|лицея|гимназии"));
        mark_read(r, i, end_of_name(r, end));
    } else if (value_is(word->text, PUPIL_WORDS)) {
        end = end_of_name(r, i + 1);
        r->title.facts.person = end > i + 1 ? text_of(r, i + 1, end) : r->title.facts.person;
        mark_read(r, i, end);
    } else if (!is_letter(word) && end_of_name(r, i) == i + NAME_WORDS &&
        ((is_letter(word + 1) && is_letter(word + 2)) || person_name_is_patronymic(word[2].text))) {
        r->title.facts.person = text_of(r, i, i + NAME_WORDS);
        mark_read(r, i, i + NAME_WORDS);
    }
}

/* ---- the subject ---- */

/* Returns the number of words in the name, if they all follow from `begin` on. Otherwise 0. */
static size_t match_name(const struct title_reading *r, size_t begin, const char *name)
{
    char word[VALUE_WORD_SIZE];
    size_t end = begin;
    while (value_next_word(&name, word)) {
        if (end == r->count || !value_is(r->at[end++].text, word)) {
            return 0;
        }
    }
    return end - begin;
}

static void mark_known_subject(struct title_reading *r, struct title_subjects subjects)
{
    size_t begin = 0;
    for (size_t i = 0; i < r->count; i++) {
        for (size_t k = 0; k < subjects.count && !is_number(&r->at[i]); k++) {
            const size_t words = match_name(r, i, subjects.at[k]);
            if (words > r->known_words) {
                begin = i;
                r->known = subjects.at[k];
                r->known_words = words;
            }
        }
    }
    for (size_t i = begin; i < begin + r->known_words; i++) {
        r->at[i].use = WORD_OF_SUBJECT;
        r->at[i].begins_part = r->at[i].begins_part && i == begin;
    }
}

/* Returns the end of a phrase of unread words, which continues across words like «и» and «о». */
static size_t end_of_phrase(const struct title_reading *r, size_t begin)
{
    size_t end = begin + 1;
    for (size_t i = end; i < r->count && !r->at[i].begins_part; i++) {
        if (r->at[i].use != WORD_READ) {
            end = i + 1;
        } else if (!is_letter(&r->at[i]) && !value_is(r->at[i].text, "по|на|для|об")) {
            break;
        }
    }
    return end;
}

static void read_phrase(struct title_reading *r, size_t begin, size_t end)
{
    struct title *title = &r->title;
    const char *text = text_of(r, begin, end);
    bool has_known = false;
    for (size_t i = begin; i < end; i++) {
        has_known = has_known || r->at[i].use == WORD_OF_SUBJECT;
    }
    const bool is_subject = has_known || title_has_usual_subject(text) ||
        (begin > 0 && value_is(r->at[begin - 1].text, "предмет|предмету|дисциплина|subject"));
    if (is_subject && title->facts.subject == NULL) {
        title->facts.subject =
            has_known && end - begin == r->known_words ? r->known : notes_excerpt(r->notes, text);
    } else if (is_subject && value_equals(title->facts.subject, text)) {
        return; /* «История 5А группа, История» names the subject twice. */
    } else if (is_subject) {
        title->facts.subject =
            notes_excerpt(r->notes, notes_format(r->notes, "%s, %s", title->facts.subject, text));
    } else if (title->unknown == NULL) {
        title->unknown = text;
    }
}

/* ---- a heading ---- */

/* A bare number is no class: sheets are often called "1". */
static bool is_class(const char *text, struct class_title *title)
{
    struct class_title found;
    const bool is_found = value_class(text, &found) && found.letter[0] != '\0' &&
        found.letter[0] != '-' && strlen(found.letter) <= strlen("ИТ") &&
        !value_is(found.letter, "гр");
    *title = is_found ? found : *title;
    return is_found;
}

static void split_words(struct title_reading *r, const char *text)
{
    const char *at = text;
    for (size_t i = 0; i < WORDS_MAX + NAME_WORDS; i++) {
        struct title_word *word = &r->at[i];
        const char *gap = at;
        r->count += i < WORDS_MAX && value_next_word(&at, word->text);
        word->end = at;
        word->begin = at - strlen(word->text);
        word->begins_part = gap + strcspn(gap, ",;:_") < word->begin;
    }
    if (r->count == WORDS_MAX) {
        r->title.unknown = notes_excerpt(r->notes, text);
    }
}

struct title title_read(const char *text, struct title_subjects subjects, struct notes *notes)
{
    struct title_reading r = {.notes = notes};
    struct title *title = &r.title;
    const bool has_class = value_class_within(text, &title->facts.class_title);
    if ((!has_class && is_class(text, &title->facts.class_title)) ||
        value_period(text, &title->facts.period)) {
        return *title;
    }
    split_words(&r, text);
    mark_known_subject(&r, subjects);
    read_times(&r);
    for (size_t i = 0; i < r.count; i++) {
        read_names(&r, i);
    }
    for (size_t i = 0; i < r.count; i++) {
        const struct title_word *word = &r.at[i];
        const bool names_marks = value_is(word->text, MARK_WORDS);
        const bool names_absences = value_is(word->text, "пропуск*|пропущ*|посещаемост*");
        /* «5А и 5Б классы» names no single class. */
        const bool is_of_class =
            value_is(word->text, CLASS_WORDS) && (has_class || strpbrk(text, "0123456789") == NULL);
        title->names_marks |= names_marks;
        title->names_absences |= names_absences;
        if (is_number(word) || is_letter(word) || names_marks || names_absences || is_of_class ||
            value_is(word->text, PLAIN_WORDS)) {
            mark_read(&r, i, i + 1);
        }
    }
    for (size_t i = 0, end; i < r.count; i = end) {
        end = r.at[i].use == WORD_READ ? i + 1 : end_of_phrase(&r, i);
        if (r.at[i].use != WORD_READ) {
            read_phrase(&r, i, end);
        }
    }
    return *title;
}

bool title_has_facts(const struct title_facts *facts)
{
    return facts->class_title.grade != 0 || facts->subject != NULL || facts->person != NULL ||
        value_has_period(facts->period) || facts->year != 0 || facts->month != 0 ||
        facts->weekday != 0 || facts->shift != 0;
}

bool title_has_usual_subject(const char *text)
{
    return value_has(text, USUAL_SUBJECTS);
}
