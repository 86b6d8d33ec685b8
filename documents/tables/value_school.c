/* Parses the names of classes, roles, periods and works. */
#include "documents/tables/values.h"
#include "proto/words/fold.h"
#include "proto/words/words.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

#define CLASS_WORDS "класс|класса|классе|классу|кл|class|grade|form"

/* ---- classes ---- */

static bool is_grade(const char *word, unsigned *grade)
{
    return strlen(word) <= 2 && value_number(word, grade) && *grade >= 1 &&
        *grade <= CLASS_GRADE_MAX;
}

static bool is_one_letter(const char *word, int32_t *letter)
{
    return !isdigit((unsigned char)word[0]) &&
        utf8proc_iterate((const uint8_t *)word, -1, letter) == (utf8proc_ssize_t)strlen(word);
}

static void set_one_letter(struct class_title *title, int32_t letter)
{
    /* A small Latin b does not look like В, and may mean Б. */
    int32_t twin = fold_twin(letter);
    twin = twin == letter && letter != 'b' ? fold_twin(utf8proc_toupper(letter))
                                           : utf8proc_toupper(twin);
    title->letter[utf8proc_encode_char(twin, (uint8_t *)title->letter)] = '\0';
}

/* "5-1" keeps its hyphen, because "51" would be another number. */
static bool set_letter(struct class_title *title, const char *first, const char *second)
{
    int32_t letter;
    if (is_one_letter(first, &letter) && (second[0] == '\0' || isdigit((unsigned char)second[0]))) {
        set_one_letter(title, letter);
    } else {
        int size = snprintf(title->letter, sizeof title->letter, "%s%s%s",
            isdigit((unsigned char)first[0]) ? "-" : "", first,
            second[0] == '\0' || isdigit((unsigned char)second[0]) ? "" : "-");
        if (size >= CLASS_LETTER_SIZE ||
            (isdigit((unsigned char)first[0]) && (size > 3 || second[0] != '\0'))) {
            return false;
        }
    }
    size_t used = strlen(title->letter);
    return (size_t)snprintf(title->letter + used, sizeof title->letter - used, "%s", second) <
        sizeof title->letter - used;
}

/* The last word of «1 класс Педагог» says what a column holds, and is no letter of the class. */
static bool names_column(const char *word, const char *rest)
{
    return rest[strspn(rest, ".) ")] == '\0' &&
        value_is(word,
            "урок|предмет|учитель|педагог|преподаватель|тьютор|кабинет|каб|комната|аудитория");
}

bool value_class(const char *text, struct class_title *title)
{
    char words[4][VALUE_WORD_SIZE] = {"", "", "", ""};
    struct class_title found = {0};
    struct value_period period;
    size_t count = 0;
    if (value_number(text, &found.grade)) {
        (void)snprintf(words[count++], VALUE_WORD_SIZE, "%u", found.grade);
    } else if (strpbrk(text, ",;:/") != NULL || value_period(text, &period)) {
        return false;
    } else {
        const char *at = text;
        while (count < 4 && value_next_word(&at, words[count])) {
            bool is_filler = value_is(words[count], CLASS_WORDS "|ый|ой|ий|го") ||
                (count == 1 && strcmp(words[1], "й") == 0) ||
                (count > 0 && names_column(words[count], at) &&
                    (count > 1 || value_has(text, CLASS_WORDS)));
            words[count][0] = (char)(is_filler ? '\0' : words[count][0]);
            count += !is_filler;
        }
    }
    if (count == 0 || count == 4 || !is_grade(words[0], &found.grade) ||
        (isdigit((unsigned char)words[1][0]) && strchr(text, '.') != NULL) ||
        !set_letter(&found, words[1], words[2])) {
        return false;
    }
    *title = found;
    return true;
}

bool value_class_cell(const char *text, struct class_title *title)
{
    if (value_is(text, "1ч|2ч|3ч|4ч|5ч|6ч")) {
        *title = (struct class_title){(unsigned)(text[strcspn(text, "123456")] - '0'), "Ч"};
        return true;
    }
    return value_class(text, title);
}

enum { TITLE_WORDS_MAX = 48 };

struct title_words {
    char at[TITLE_WORDS_MAX + 3][VALUE_WORD_SIZE]; /* Empty words follow the last. */
    char before[TITLE_WORDS_MAX + 2];              /* The byte before each word. */
    size_t count;
};

/* A number is a grade if «класс» is beside it, or if a letter is written close to it. */
static bool class_at(const struct title_words *w, size_t i, struct class_title *title)
{
    int32_t letter = 0;
    const bool is_attached = w->before[i] != ' ' && w->before[i] != '_';
    *title = (struct class_title){0};
    bool follows_number = i > 0 && isdigit((unsigned char)w->at[i - 1][0]) && is_attached;
    if (!is_grade(w->at[i], &title->grade) || follows_number ||
        (i > 0 &&
            value_is(w->at[i - 1], "школа|школы|сош|оош|лицей|лицея|гимназия|гимназии|д|дом"))) {
        return false;
    }
    bool has_letter = is_one_letter(w->at[i + 1], &letter) && letter != L'й' && letter != L'я';
    bool is_before_word = value_is(w->at[i + 1 + has_letter], CLASS_WORDS);
    /* In «6А класс, 1 четверть» the word «класс» belongs to the number before it. */
    bool is_word_taken = i >= 2 &&
        (isdigit((unsigned char)w->at[i - 2][0]) ||
            (i >= 3 && isdigit((unsigned char)w->at[i - 3][0]) &&
                is_one_letter(w->at[i - 2], &(int32_t){0}))) &&
        w->at[i + 1][0] != '\0' && !has_letter;
    bool is_after_word = i > 0 && value_is(w->at[i - 1], CLASS_WORDS) &&
        !isdigit((unsigned char)w->at[i + 1][0]) && !is_word_taken;
    bool is_close = w->before[i + 1] != ' ' || utf8proc_isupper(letter);
    if (has_letter && (is_before_word || is_close || (is_after_word && i + 2 == w->count))) {
        /* «8М1» and «8М2» are two classes. */
        const bool has_number = w->before[i + 2] == w->at[i + 1][strlen(w->at[i + 1]) - 1] &&
            isdigit((unsigned char)w->at[i + 2][0]) && w->at[i + 2][1] == '\0' &&
            !value_is(w->at[i + 3], "четв*|пол*|трим*|гр*");
        return set_letter(title, w->at[i + 1], has_number ? w->at[i + 2] : "");
    }
    if (is_before_word && !has_letter && is_one_letter(w->at[i + 2], &letter) &&
        utf8proc_isupper(letter)) {
        set_one_letter(title, letter);
    }
    return is_before_word || is_after_word;
}

bool value_class_within(const char *text, struct class_title *title)
{
    struct title_words w = {.count = 0};
    for (const char *at = text; w.count < TITLE_WORDS_MAX && value_next_word(&at, w.at[w.count]);
         w.count++) {
        const char *begin = at - strlen(w.at[w.count]);
        w.before[w.count] = (char)(begin > text ? begin[-1] : ' ');
    }
    struct class_title found = {0};
    for (size_t i = 0; i < w.count; i++) {
        struct class_title next;
        if (!class_at(&w, i, &next)) {
            continue;
        }
        if (found.grade != 0 &&
            (found.grade != next.grade || strcmp(found.letter, next.letter) != 0)) {
            return false;
        }
        found = next;
    }
    if (found.grade != 0) {
        *title = found;
    }
    return found.grade != 0;
}

/* ---- roles ---- */

bool value_role(const char *text, Zhurnal__V1__Role *role)
{
    /* A role opens other people's data, so only a teacher's role may be followed by any words. The
     * facilities manager is a «заместитель директора» too. */
    static const struct {
        Zhurnal__V1__Role role;
        const char *words;
    } roles[] = {
        {ZHURNAL__V1__ROLE__ROLE_PUPIL,
            "student|pupil|learner|ученик|ученица|ученики|учащийся|учащаяся|обучающийся|"
            "обучающаяся|ребёнок"},
        {ZHURNAL__V1__ROLE__ROLE_GUARDIAN,
            "guardian|parent|relative|mother|father|родитель*|мать|мама|отец|папа|опекун|"
            "попечитель|"
            "законный представитель"},
        {ZHURNAL__V1__ROLE__ROLE_CLASS_TEACHER,
            "class teacher|homeroom teacher|классный руководитель*|кл. руководитель*|кл. "
            "рук*|классный рук*"},
        {ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER,
            "teacher*|subject teacher|учитель*|преподаватель*|педагог|педагог "
            "дополнительного*|педагог доп*"},
        {ZHURNAL__V1__ROLE__ROLE_HEAD,
            "head|principal|head teacher|headmaster|директор|директор школы|директор "
            "лицея|директор гимназии|и.о. директора"},
        {ZHURNAL__V1__ROLE__ROLE_DEPUTY,
            "deputy|deputy head|vice principal|завуч*|заместитель|зам. директора|заместитель "
            "директора|"
            "зам. директора по УВР|заместитель директора по УВР|зам. директора по УР|"
            "заместитель директора по УР|зам. директора по ВР|заместитель директора по ВР|зам. по "
            "УВР|"
            "зам. дир. по УВР|заместитель по УВР|зам. директора по учебн*|заместитель директора по "
            "учебн*|"
            "зам. директора по воспит*|заместитель директора по воспит*"},
        {ZHURNAL__V1__ROLE__ROLE_SECRETARY, "secretary|секретарь*|делопроизводитель"},
        {ZHURNAL__V1__ROLE__ROLE_TECH,
            "tech|technician|техник|системный администратор|технический специалист"},
    };
    for (size_t i = 0; i < sizeof roles / sizeof *roles; i++) {
        if (value_is(text, roles[i].words)) {
            *role = roles[i].role;
            return true;
        }
    }
    return false;
}

/* ---- periods ---- */

static unsigned period_number(const char *word)
{
    static const char *const numbers[] = {"1|i|і|первая|первый|первое|first",
        "2|ii|іі|вторая|второй|второе|second", "3|iii|ііі|третья|третий|третью|third",
        "4|iv|четвёртая|четвёртый|четвёртую|fourth", "5|v", "6|vi"};
    for (unsigned i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        if (value_is(word, numbers[i])) {
            return i + 1;
        }
    }
    return value_is(word, "первую") ? 1 : value_is(word, "вторую") ? 2 : 0;
}

static Zhurnal__V1__PeriodKind period_kind(const char *word)
{
    static const struct {
        Zhurnal__V1__PeriodKind kind;
        const char *words;
    } kinds[] = {
        {ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER,
            "четверть|четверти|четв|чет|чтв|ч|quarter|q"},
        {ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_TRIMESTER, "триместр|триместра|трим|тр|trimester"},
        {ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_HALF_YEAR,
            "полугодие|полугодия|полуг|пол|пг|семестр|semester|half"},
        {ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_YEAR, "год|годовая|годовые|year|annual"},
        {ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_EXAM, "экзамен|экзаменационная|экз|exam"},
        {ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL, "итог|итоговая|итоговые|overall|final"},
    };
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        if (value_is(word, kinds[i].words)) {
            return kinds[i].kind;
        }
    }
    return ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_UNSPECIFIED;
}

bool value_period(const char *text, struct value_period *period)
{
    char word[VALUE_WORD_SIZE];
    struct value_period found = {0};
    bool is_named = false; /* A bare "2" is no period, but "II" and "2 период" are. */
    while (value_next_word(&text, word)) {
        unsigned number = period_number(word);
        Zhurnal__V1__PeriodKind kind = period_kind(word);
        bool is_overall = kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_OVERALL;
        if (number != 0 && found.number == 0) {
            found.number = number;
            is_named = is_named || !isdigit((unsigned char)word[0]);
        } else if (kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_UNSPECIFIED) {
            /* «Итог за 1 четверть» is the mark of the quarter, and "half-year" is no year. */
            bool is_weaker =
                is_overall || found.kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_HALF_YEAR;
            found.kind = is_weaker && found.kind != 0 ? found.kind : kind;
        } else if (value_is(word, "период|term|period")) {
            is_named = true;
        } else if (!value_is(word,
                       "за|я|й|е|ая|ый|ое|ой|ья|st|nd|rd|th|оценка|отметка|оценки|отметки|mark")) {
            return false;
        }
    }
    bool is_numbered = found.kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_QUARTER ||
        found.kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_TRIMESTER ||
        found.kind == ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_HALF_YEAR ||
        (found.kind == 0 && is_named);
    if (is_numbered ? found.number == 0 : (found.kind == 0 || found.number != 0)) {
        return false;
    }
    *period = found;
    return true;
}

/* ---- works ---- */

Zhurnal__V1__WorkKind value_work_kind(const char *title, Zhurnal__V1__WorkKind otherwise)
{
    const ProtobufCEnumDescriptor *kinds = &zhurnal__v1__work_kind__descriptor;
    for (unsigned i = 0; i < kinds->n_values; i++) {
        const struct words_row *row = words_of(WORDS_WORK_KIND, (uint32_t)kinds->values[i].value);
        /* In another journal's table, «д/з» is the heading of the homework itself. */
        if (row->screen[0] != '\0' && row->value != ZHURNAL__V1__WORK_KIND__WORK_KIND_HOMEWORK &&
            (value_is(title, row->name) || value_is(title, row->screen_short) ||
                value_has(title, row->report))) {
            return (Zhurnal__V1__WorkKind)row->value;
        }
    }
    return otherwise;
}
