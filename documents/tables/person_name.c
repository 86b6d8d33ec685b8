#include "documents/tables/person_name.h"

#include "documents/tables/values.h"
#include "proto/words/fold.h"

#include <stdio.h>
#include <string.h>
#include <utf8proc.h>
#include <wchar.h>

enum {
    WORDS_MAX = 8,
    LETTERS_MAX = 64,
    WORD_SIZE = 4 * LETTERS_MAX + 1,
    PALOCHKA = 0x4C0,
    SMALL_PALOCHKA = 0x4CF,
    STRESS = 0x301,
};

/* These words follow the father's name, and belong to it. */
#define SUFFIXES \
    "оглы|оглу|огли|углы|угли|улы|ұлы|уулу|кызы|кизи|гызы|қызы|заде|ogly|oglu|kyzy|qizi|uulu"
/* These words belong to the word after them, if they are written with small letters. */
#define PREFIXES "де|ди|да|дю|ла|ле|фон|ван|дер|аль|эль|ибн|бен|бин|de|di|da|van|von|der|al|el|bin"

struct word {
    int32_t at[LETTERS_MAX];
    size_t count;
};

struct name_words {
    char at[WORDS_MAX][WORD_SIZE];
    size_t count;
    bool is_odd, is_too_long;
};

/* ---- one word ---- */

static bool is_among(int32_t c, const wchar_t *letters)
{
    return c != 0 && wcschr(letters, (wchar_t)c) != NULL;
}

static bool is_letter(int32_t c)
{
    utf8proc_category_t category = utf8proc_category(c);
    return category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_MC;
}

static bool is_palochka(int32_t c)
{
    return c == PALOCHKA || c == SMALL_PALOCHKA;
}

static bool is_apostrophe(int32_t c)
{
    return is_among(c, L"'’‘ʼʻ");
}

/* Ӏ follows one of seven consonants, or is next to a vowel. The Ukrainian and Kazakh І looks the
 * same, and follows a consonant, so it is Ӏ only as a capital among small letters. */
static bool means_palochka(const struct word *word, size_t i, bool has_small)
{
    static const wchar_t vowels[] = L"аеёиоуыэюя";
    int32_t c = word->at[i];
    int32_t before = i > 0 ? utf8proc_tolower(word->at[i - 1]) : 0;
    int32_t after = i + 1 < word->count ? utf8proc_tolower(word->at[i + 1]) : 0;
    bool is_first = before == 0 || before == '-';
    bool fits = is_among(before, L"гкптхцч") || (is_among(before, vowels) && is_letter(after)) ||
        (is_first && is_among(after, vowels));
    if (c == L'І') {
        return !is_first && has_small;
    }
    if (c == '1' && ((before >= '0' && before <= '9') || (after >= '0' && after <= '9'))) {
        return false;
    }
    return fits && (is_among(c, L"1Il|") || (c == 'i' && is_among(after, vowels)));
}

/* Only a word that is mostly Cyrillic is repaired: "Anna" stays Latin. */
static void repair_letters(struct word *word)
{
    size_t cyrillic = 0;
    size_t foreign = 0;
    bool has_small = false;
    for (size_t i = 0; i < word->count; i++) {
        int32_t c = word->at[i];
        cyrillic += fold_is_cyrillic(c);
        foreign += c < 0x80 && is_letter(c) && fold_twin(c) == c && !is_among(c, L"Iil");
        has_small = has_small || utf8proc_islower(c);
    }
    for (size_t i = 0; i < word->count && cyrillic > foreign; i++) {
        int32_t c = word->at[i];
        word->at[i] = means_palochka(word, i, has_small) ? PALOCHKA
            : c == 'I'                                   ? L'І'
            : c == 'i'                                   ? L'і'
                                                         : fold_twin(c);
    }
}

static void write_word(const struct word *word, char out[WORD_SIZE])
{
    size_t size = 0;
    for (size_t i = 0; i < word->count; i++) {
        size += (size_t)utf8proc_encode_char(word->at[i], (uint8_t *)out + size);
    }
    out[size] = '\0';
}

/* A word with both cases stays as it is: «МакГрегор». */
static void repair_case(struct word *word, bool keeps_prefix)
{
    char text[WORD_SIZE];
    bool has_small = false;
    bool has_capital = false;
    for (size_t i = 0; i < word->count; i++) {
        has_small = has_small || (!is_palochka(word->at[i]) && utf8proc_islower(word->at[i]));
        has_capital = has_capital || (!is_palochka(word->at[i]) && utf8proc_isupper(word->at[i]));
    }
    if (has_small && has_capital) {
        return;
    }
    write_word(word, text);
    bool is_small =
        value_is(text, SUFFIXES) || (has_small && keeps_prefix && value_is(text, PREFIXES));
    for (size_t i = 0; i < word->count; i++) {
        int32_t c = word->at[i];
        bool begins = i == 0 || word->at[i - 1] == '-' ||
            (i == 2 && is_apostrophe(word->at[1]) && is_among(word->at[0], L"ДОDO"));
        word->at[i] = begins && !is_small ? utf8proc_toupper(c)
            : is_palochka(c)              ? c
                                          : utf8proc_tolower(c);
    }
}

static void end_word(struct name_words *words, struct word *word, bool keeps_prefix)
{
    bool has_letter = false;
    repair_letters(word);
    for (size_t i = 0; i < word->count; i++) {
        int32_t c = word->at[i];
        has_letter = has_letter || is_letter(c) || (c >= '0' && c <= '9');
        words->is_odd =
            words->is_odd || !(is_letter(c) || is_apostrophe(c) || c == '-' || c == '.');
    }
    words->is_too_long = words->is_too_long || (has_letter && words->count == WORDS_MAX);
    if (has_letter && !words->is_too_long) {
        repair_case(word, keeps_prefix);
        write_word(word, words->at[words->count++]);
    }
    word->count = 0;
}

/* ---- the words of a text ---- */

/* Skips a row's number such as "12. ", "12) " or "12 ", but not the 1 of «1иса». */
static const char *skip_number(const char *text)
{
    size_t digits = strspn(text, "0123456789");
    size_t signs = strspn(text + digits, ".) ");
    return digits > 0 && signs > 0 ? text + digits + signs : text;
}

static int32_t plain(int32_t c)
{
    utf8proc_category_t category = utf8proc_category(c);
    if (c <= ' ' || c == ',' || category == UTF8PROC_CATEGORY_ZS) {
        return ' ';
    }
    return category == UTF8PROC_CATEGORY_PD ? '-' : c == '`' || c == L'´' ? '\'' : c;
}

/* A remark in brackets is left out, and makes the name odd. */
static void read_words(const char *text, struct name_words *words)
{
    struct word word = {.count = 0};
    bool in_brackets = false;
    bool has_capital = false;
    words->count = 0;
    words->is_odd = false;
    words->is_too_long = false;
    for (const uint8_t *at = (const uint8_t *)text; *at != 0 && !words->is_too_long;) {
        int32_t c;
        utf8proc_ssize_t size = utf8proc_iterate(at, -1, &c);
        at += size > 0 ? size : 1;
        c = size > 0 ? plain(c) : '?';
        has_capital = has_capital || utf8proc_isupper(c);
        int32_t last = word.count > 0 ? word.at[word.count - 1] : 0;
        bool joins = c == ' ' && ((last == '-' && word.count > 1) || (at[0] == '-' && at[1] != 0));
        if (c == '(' || in_brackets) {
            in_brackets = c != ')';
            words->is_odd = true;
        } else if (c == ' ' && !joins) {
            end_word(words, &word, has_capital || words->count == 0);
        } else if (word.count == LETTERS_MAX) {
            words->is_too_long = true;
        } else if (!joins && !(c == STRESS && fold_is_cyrillic(last))) {
            word.at[word.count++] = c;
            if (c == '.' && *at != '-') {
                end_word(words, &word, true);
            }
        }
    }
    end_word(words, &word, false);
}

static bool is_initial(const char *word)
{
    int32_t c;
    utf8proc_ssize_t size = utf8proc_iterate((const uint8_t *)word, -1, &c);
    return size > 0 && is_letter(c) && (word[size] == '\0' || word[strlen(word) - 1] == '.');
}

static bool begins_small(const char *word)
{
    int32_t c;
    return utf8proc_iterate((const uint8_t *)word, -1, &c) > 0 && utf8proc_islower(c);
}

bool person_name_ends(const char *text, const char *const *endings, size_t stem)
{
    char folded[FOLD_SIZE];
    size_t size = strlen(fold_name(text, folded));
    for (; *endings != NULL; endings++) {
        if (size >= stem + strlen(*endings) &&
            strcmp(folded + size - strlen(*endings), *endings) == 0) {
            return true;
        }
    }
    return false;
}

bool person_name_is_patronymic(const char *text)
{
    static const char *const endings[] = {"ович", "евич", "ьич", "овна", "евна", "ична", NULL};
    return person_name_ends(text, endings, 1) || value_has(text, SUFFIXES);
}

bool person_name_is_surname(const char *text)
{
    static const char *const endings[] = {"ов", "ев", "ова", "ева", "ская", "цкая", "енко", NULL};
    return person_name_ends(text, endings, strlen("Орл")); /* Three letters exclude Яков, Лев. */
}

size_t person_name_words(const char *text)
{
    struct name_words words;
    text = skip_number(text);
    read_words(text, &words);
    for (const char *at = text; at != NULL && !words.is_odd; at = strchr(at + 1, ' ')) {
        const char *word = at + (*at == ' ');
        if (begins_small(word) && !value_begins(word, SUFFIXES "|" PREFIXES)) {
            return 0;
        }
    }
    return words.is_odd || words.is_too_long ? 0 : words.count;
}

/* ---- the parts of a name ---- */

static const char *join_words(
    struct arena *arena, const struct name_words *words, size_t begin, size_t end)
{
    char text[WORDS_MAX * WORD_SIZE];
    size_t size = 0;
    for (size_t i = begin; i < end; i++) {
        size += (size_t)snprintf(
            text + size, sizeof text - size, "%s%s", i > begin ? " " : "", words->at[i]);
    }
    const char *copy = size > 0 ? arena_copy(arena, text, size) : NULL;
    return copy != NULL ? copy : "";
}

/* Joins each particle with its word. begins[] gets the first word of each group, and the end. */
static size_t group_words(const struct name_words *words, size_t begins[WORDS_MAX + 1])
{
    size_t count = 0;
    for (size_t i = 0; i < words->count; i++) {
        bool continues = i > 0 &&
            (value_is(words->at[i], SUFFIXES) ||
                (begins_small(words->at[i - 1]) && value_is(words->at[i - 1], PREFIXES)));
        if (!continues) {
            begins[count++] = i;
        }
    }
    begins[count] = words->count;
    return count;
}

static enum person_name_result validate(
    const struct person_name *name, bool is_odd, bool is_uncertain)
{
    if (name->surname[0] == '\0') {
        return PERSON_NAME_NONE;
    }
    if (name->given[0] == '\0') {
        return PERSON_NAME_ONE_WORD;
    }
    return is_odd                 ? PERSON_NAME_ODD
        : is_initial(name->given) ? PERSON_NAME_INITIALS
        : is_uncertain            ? PERSON_NAME_UNCERTAIN
                                  : PERSON_NAME_OK;
}

/* «Сомов ВИ» has two initials. «Ким ЯН» has a given name, and «СОМОВ ВИ» may have one. */
static void split_initials(const char *text, struct name_words *words)
{
    enum { LETTER = sizeof "В" - 1 };
    const char *last = strrchr(text, ' ');
    size_t capitals = 0;
    bool has_small = false;
    if (words->count != 2 || last == NULL || strcspn(last + 1, ".") != 2 * (size_t)LETTER) {
        return;
    }
    for (const char *at = text; *at != '\0'; at++) {
        int32_t c;
        const utf8proc_ssize_t size = utf8proc_iterate((const uint8_t *)at, -1, &c);
        capitals += at > last && size == LETTER && utf8proc_isupper(c);
        has_small = has_small || begins_small(at);
    }
    if (capitals == 2 && has_small && !person_name_is_given(words->at[1])) {
        (void)snprintf(words->at[1], WORD_SIZE, "%.*s.", LETTER, last + 1);
        (void)snprintf(words->at[words->count++], WORD_SIZE, "%.*s.", LETTER, last + 1 + LETTER);
    }
}

enum person_name_result person_name_split(
    struct arena *arena, const char *text, struct person_name *name)
{
    struct name_words words;
    size_t begins[WORDS_MAX + 1];
    *name = (struct person_name){"", "", ""};
    read_words(skip_number(text), &words);
    split_initials(text, &words);
    size_t count = words.is_too_long || value_is_none(text) ? 0 : group_words(&words, begins);
    if (count == 0) {
        return PERSON_NAME_NONE;
    }
    const char *first = join_words(arena, &words, 0, begins[1]);
    const char *last = count > 1 ? join_words(arena, &words, begins[count - 1], words.count) : "";
    const char *middle = count > 2 ? join_words(arena, &words, begins[1], begins[count - 1]) : "";
    bool is_patronymic_second = count == 3 && person_name_is_patronymic(middle);
    if (count > 1 && is_initial(first) && !is_initial(last)) {
        *name = (struct person_name){last, first, middle};
    } else if (count == 2 && value_has(last, "уулу|uulu")) {
        *name = (struct person_name){last, first, ""};
    } else if (count <= 2) {
        *name = (struct person_name){first, last, ""};
    } else if (is_patronymic_second && !person_name_is_patronymic(last)) {
        *name = (struct person_name){last, first, middle};
        is_patronymic_second = false;
    } else {
        *name = (struct person_name){first, middle, last};
    }
    return validate(name, words.is_odd, count > 3 || is_patronymic_second);
}

static const char *clean_part(
    struct arena *arena, const char *text, bool *is_odd, bool *is_too_long)
{
    struct name_words words;
    read_words(value_is_none(text) ? "" : text, &words);
    *is_odd = *is_odd || words.is_odd;
    *is_too_long = *is_too_long || words.is_too_long;
    return join_words(arena, &words, 0, words.count);
}

enum person_name_result person_name_join(struct arena *arena, const char *surname,
    const char *given, const char *patronymic, struct person_name *name)
{
    bool is_odd = false;
    bool is_too_long = false;
    const char *third = clean_part(arena, patronymic, &is_odd, &is_too_long);
    if (value_is_none(given)) {
        enum person_name_result result = person_name_split(arena, surname, name);
        if (third[0] != '\0' && name->patronymic[0] != '\0' &&
            strcmp(third, name->patronymic) != 0) {
            result = result == PERSON_NAME_OK ? PERSON_NAME_UNCERTAIN : result;
        }
        name->patronymic = third[0] != '\0' ? third : name->patronymic;
        return result;
    }
    *name = (struct person_name){clean_part(arena, skip_number(surname), &is_odd, &is_too_long),
        clean_part(arena, given, &is_odd, &is_too_long), third};
    const char *space = strchr(name->given, ' ');
    if (third[0] == '\0' && space != NULL && !value_is(space, SUFFIXES) &&
        (person_name_is_patronymic(space + 1) || is_initial(space + 1))) {
        const char *first = arena_copy(arena, name->given, (size_t)(space - name->given));
        name->patronymic = space + 1;
        name->given = first != NULL ? first : "";
    }
    return is_too_long ? PERSON_NAME_NONE : validate(name, is_odd, false);
}

const char *person_name_text(struct notes *notes, const struct person_name *name)
{
    return notes_format(notes, "%s%s%s%s%s", name->surname, name->given[0] != '\0' ? " " : "",
        name->given, name->patronymic[0] != '\0' ? " " : "", name->patronymic);
}

bool person_name_note(enum person_name_result result, const char *text,
    const struct person_name *name, struct place place, struct notes *notes)
{
    text = result != PERSON_NAME_OK ? notes_excerpt(notes, text) : text;
    switch (result) {
    case PERSON_NAME_OK:
        return true;
    case PERSON_NAME_UNCERTAIN:
        notes_add(notes, NOTE_WARNING, place,
            NOTES_IN(notes,
                "'%s' is read as the surname '%s', the given name '%s' and the patronymic '%s'. If "
                "that is wrong, use three columns",
                "«%s» прочитано как фамилия «%s», имя «%s», отчество «%s». Если это не так, "
                "разнесите их по трём столбцам"),
            text, name->surname, name->given, name->patronymic);
        return true;
    case PERSON_NAME_ODD:
        notes_add(notes, NOTE_WARNING, place,
            NOTES_IN(notes, "the name '%s' has digits or signs. It is read as '%s'",
                "В имени «%s» есть цифры или знаки. Оно прочитано как «%s»"),
            text, person_name_text(notes, name));
        return true;
    case PERSON_NAME_INITIALS:
        notes_add(notes, NOTE_WARNING, place,
            NOTES_IN(notes, "'%s' has initials in place of a given name",
                "В «%s» вместо имени инициалы"),
            text);
        return true;
    case PERSON_NAME_ONE_WORD:
        notes_add(notes, NOTE_FAULT, place,
            NOTES_IN(notes, "'%s' does not have the surname or the given name",
                "«%s»: нужны и фамилия, и имя"),
            text);
        return false;
    case PERSON_NAME_NONE:
        break;
    }
    if (value_is_none(text)) {
        notes_add(notes, NOTE_FAULT, place, "%s",
            NOTES_IN(notes, "the surname is missing", "Нет фамилии"));
    } else {
        notes_add(notes, NOTE_FAULT, place,
            NOTES_IN(notes, "'%s' is not the name of a person", "«%s» не похоже на фамилию и имя"),
            text);
    }
    return false;
}
