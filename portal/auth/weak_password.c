#include "portal/auth/weak_password.h"

#include <string.h>
#include <utf8proc.h>
#include <zxcvbn.h>

enum {
    /* The library's time grows faster than the length: 64 equal characters take 2 ms. A password
     * whose beginning of this length is weak counts as weak. */
    CHECKED_MAX = 64,
    WORD_MIN = 3, /* Characters. */
    WORDS_MAX = 160,
    LETTERS = 32, /* From а to я. */
};

static const char SCHOOL_WORDS[] =
    "пароль школа журнал дневник учитель учительница директор завуч секретарь ученик ученица "
    "класс классный электронный школьный оценка отметка пятерка урок математика русский "
    "литература история физика химия биология география информатика английский физкультура "
    "мама папа привет люблю любовь солнышко россия";

/* The library knows only Latin words and the Latin keyboard, so «йцукенгшщз» would look random. So
 * each Russian letter is replaced by the Latin letter on its key, or by its transliteration. */
enum spelling { BY_KEYS, BY_SOUND };
static const char KEYS[LETTERS + 1] = "f,dult;pbqrkvyjghcnea[wxio]sm'.z";
static const char *const SOUNDS[LETTERS] = {"a", "b", "v", "g", "d", "e", "zh", "z", "i", "y", "k",
    "l", "m", "n", "o", "p", "r", "s", "t", "u", "f", "h", "ts", "ch", "sh", "sch", "", "y", "",
    "e", "yu", "ya"};

struct spelled {
    char text[CHECKED_MAX + 1];
    size_t size;
};

struct dictionary {
    struct spelled words[WORDS_MAX];
    const char *list[WORDS_MAX + 1];
    size_t count;
};

/* Takes one character from the text. A byte that is not valid UTF-8 is returned as it is. */
static int32_t next_character(const char **text)
{
    int32_t character;
    const utf8proc_ssize_t size = utf8proc_iterate((const uint8_t *)*text, -1, &character);
    if (size <= 0) {
        return (uint8_t) * (*text)++;
    }
    *text += size;
    return character;
}

static void add_key(struct spelled *out, int32_t key)
{
    if (out->size < CHECKED_MAX) {
        out->text[out->size++] = (char)key;
    }
}

static void spell_character(struct spelled *out, int32_t character, enum spelling spelling)
{
    const int32_t small = utf8proc_tolower(character);
    const int32_t letter = (small == L'ё' ? L'е' : small) - L'а';
    if (character <= '~') {
        add_key(out, character);
    } else if (letter < 0 || letter >= LETTERS) { /* Map to ASCII, keeping repeats and sequences. */
        add_key(out, '!' + character % ('~' - ' '));
    } else if (spelling == BY_KEYS) {
        add_key(out, small == character ? KEYS[letter] : utf8proc_toupper(KEYS[letter]));
    } else {
        for (const char *sound = SOUNDS[letter]; *sound != '\0'; sound++) {
            add_key(out, *sound);
        }
    }
}

static bool is_of_word(int32_t character)
{
    const utf8proc_category_t category = utf8proc_category(character);
    return category == UTF8PROC_CATEGORY_LL || category == UTF8PROC_CATEGORY_LU ||
        category == UTF8PROC_CATEGORY_LO || category == UTF8PROC_CATEGORY_ND;
}

static void add_words(struct dictionary *dictionary, const char *text, enum spelling spelling)
{
    while (*text != '\0' && dictionary->count < WORDS_MAX) {
        struct spelled word = {0};
        while (*text != '\0') {
            const int32_t character = next_character(&text);
            if (!is_of_word(character)) {
                break;
            }
            spell_character(&word, utf8proc_tolower(character), spelling);
        }
        if (word.size >= WORD_MIN) {
            dictionary->words[dictionary->count] = word;
            dictionary->list[dictionary->count] = dictionary->words[dictionary->count].text;
            dictionary->count++;
        }
    }
}

static bool is_guessed(const char *password, enum spelling spelling, struct dictionary *dictionary)
{
    struct spelled spelled = {0};
    while (*password != '\0') {
        spell_character(&spelled, next_character(&password), spelling);
    }
    const bool is_weak = ZxcvbnMatch(spelled.text, dictionary->list, NULL) < WEAK_PASSWORD_BITS;
    explicit_bzero(&spelled, sizeof spelled);
    return is_weak;
}

bool password_is_weak(const char *password, const char *const *known, size_t count)
{
    struct dictionary dictionary = {0};
    for (size_t i = 0; i <= count; i++) {
        add_words(&dictionary, i < count ? known[i] : SCHOOL_WORDS, BY_KEYS);
        add_words(&dictionary, i < count ? known[i] : SCHOOL_WORDS, BY_SOUND);
    }
    return is_guessed(password, BY_KEYS, &dictionary) ||
        is_guessed(password, BY_SOUND, &dictionary);
}
