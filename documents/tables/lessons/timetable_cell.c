#include "documents/tables/lessons/timetable_cell.h"

#include <ctype.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <utf8proc.h>

enum { WORDS_MAX = 60, ROOM_SIZE_MAX = 8 };

static const char WORD_ENDS[] = " ,;()/\\|[";
static const char HALLS[] = "спортзал|спзал|с/з|сп/з|зал|стадион|бассейн|мастерская|актзал";
static const char GROUPS[] = "гр|группа|подгруппа|подгр|п/г|group";
static const char ODD[] = "неч|нечет|нечетн|нечетная|нечетную|нечетной|числитель|odd";
static const char EVEN[] = "четн|четная|четную|четной|знаменатель|even";
/* Abbreviations of weeks. In a caption they may mean other words, like «четверг» or «четверть». */
static const char SHORT_ODD[] = "числ";
static const char SHORT_EVEN[] = "чет|знам";

struct words {
    const char *at[WORDS_MAX];
    bool follows_comma[WORDS_MAX];
    size_t count;
};

/* ---- words ---- */

/* Returns the size of the first character if it is a capital letter, and otherwise 0. */
static size_t capital_size(const char *text)
{
    utf8proc_int32_t character;
    utf8proc_ssize_t size = utf8proc_iterate((const utf8proc_uint8_t *)text, -1, &character);
    return size > 0 && utf8proc_category(character) == UTF8PROC_CATEGORY_LU ? (size_t)size : 0;
}

/* «ИвановаИ.И.» and «ИвановаИИ» are typed without their space. Returns the name as it is usually
 * written, and moves *text behind it. Returns NULL if the text begins with no such name. */
static const char *take_joined_name(const char **text, struct notes *notes)
{
    const char *first = *text + capital_size(*text);
    while ((unsigned char)*first > SCHAR_MAX && capital_size(first) == 0) {
        first++;
    }
    const size_t size = capital_size(first);
    const char *second = first + size + (size > 0 && first[size] == '.');
    if (capital_size(*text) == 0 || first < *text + strlen("Ким") || size == 0 ||
        capital_size(second) != size) {
        return NULL;
    }
    const char *end = second + size + (second[size] == '.');
    const char *name = notes_format(
        notes, "%.*s %.*s.%.*s.", (int)(first - *text), *text, (int)size, first, (int)size, second);
    if ((*end != '_' && strchr(WORD_ENDS, *end) == NULL) || title_has_usual_subject(name)) {
        return NULL;
    }
    *text = end + (*end == '_');
    return name;
}

/* The slash of «с/з» and «ин/яз» belongs to the word. */
static bool is_in_word(const char *start, const char *slash)
{
    size_t before = (size_t)(slash - start);
    size_t after = strcspn(slash + 1, WORD_ENDS);
    return before > 0 && after > 0 && before <= strlen("ин") && after <= strlen("яз.") &&
        slash[-1] != '.' && !isdigit((unsigned char)start[0]) && !isdigit((unsigned char)slash[1]);
}

static size_t word_size(const char *text)
{
    size_t size = strcspn(text, WORD_ENDS);
    if (text[0] == '[') {
        return strcspn(text, "]|") + (text[strcspn(text, "]|")] == ']');
    }
    if ((text[size] == '/' || text[size] == '\\') && is_in_word(text, text + size)) {
        return size + 1 + strcspn(text + size + 1, WORD_ENDS);
    }
    /* «каб.14», «Химиякаб.14» from a web page, and «И.Л.:2», «Алгебра-II» and «Химия24» have two
     * words. «Модуль2» and «А108» have one. */
    for (size_t i = 1; i < size && !isdigit((unsigned char)text[0]); i++) {
        const size_t numeral = text[i] == '-' ? strspn(text + i + 1, "I") : 0;
        const bool is_room = i > strlen("каб") && (size - i == 2 || size - i == 3) &&
            (unsigned char)text[i - 1] > SCHAR_MAX && strspn(text + i, "0123456789") == size - i;
        if (is_room || strncmp(text + i, "каб.", strlen("каб.")) == 0 ||
            (text[i] == ':' && isdigit((unsigned char)text[i + 1])) ||
            (numeral > 0 && i + 1 + numeral == size)) {
            return i;
        }
        if (text[i] == '.' &&
            (isdigit((unsigned char)text[i + 1]) || strcmp(text + i + 1, "чет") == 0 ||
                strcmp(text + i + 1, "нечет") == 0)) {
            return i + 1;
        }
    }
    return size;
}

/* Splits the text into words. A slash, a bar or a semicolon becomes the word "/". A text in square
 * brackets is one word. Returns false if the text has too many words. */
static bool split(const char *text, struct words *words, struct notes *notes)
{
    words->count = 0;
    for (text += strspn(text, " ,()"); *text != '\0'; text += strspn(text, " ,()")) {
        const char *name = take_joined_name(&text, notes);
        if (words->count + (name != NULL) >= WORDS_MAX) {
            return false;
        }
        if (name != NULL) {
            const size_t surname = strcspn(name, " ");
            words->at[words->count++] = notes_format(notes, "%.*s", (int)surname, name);
            words->follows_comma[words->count] = false;
            words->at[words->count++] = name + surname + (name[surname] == ' ');
        } else {
            const size_t size = word_size(text);
            words->at[words->count++] =
                size > 0 ? notes_format(notes, "%.*s", (int)size, text) : "/";
            text += size > 0 ? size : 1;
        }
        words->follows_comma[words->count % WORDS_MAX] = text[strspn(text, " )")] == ',';
    }
    return true;
}

static const char *word_at(const struct words *words, size_t i)
{
    return i < words->count ? words->at[i] : "";
}

/* Skips initials: «И.», «И.И.» or «И.И». Returns the rest of the word, or NULL if it has none. */
static const char *after_initials(const char *word)
{
    const char *at = word;
    size_t size = capital_size(at);
    while (size > 0 && (at[size] == '.' || (at[size] == '\0' && at != word))) {
        at += size + strspn(at + size, "."); /* Skip all dots: a cut name ends with «...». */
        size = capital_size(at);
    }
    return at != word ? at : NULL;
}

static bool is_initials(const char *word)
{
    const char *rest = after_initials(word);
    return rest != NULL && *rest == '\0';
}

static bool is_name(const char *word)
{
    return capital_size(word) > 0 && strchr(word, '.') == NULL;
}

static bool is_patronymic(const char *word)
{
    static const char *const endings[] = {"вич", "вна", "чна", "ьич"};
    size_t size = strlen(word);
    for (size_t i = 0; is_name(word) && i < sizeof endings / sizeof *endings; i++) {
        size_t ending = strlen(endings[i]);
        if (size > ending && strcmp(word + size - ending, endings[i]) == 0) {
            return true;
        }
    }
    return false;
}

static size_t teacher_size(const struct words *words, size_t i)
{
    size_t first = i + is_name(word_at(words, i));
    size_t end = first;
    while (is_initials(word_at(words, end))) {
        end++;
    }
    if (first == i) {
        /* The initials may come first: «И. И. Иванова», or «И.И.Иванова» in one word. */
        const char *rest = after_initials(word_at(words, end));
        return is_name(rest != NULL ? rest : end > i ? word_at(words, end) : "") ? end + 1 - i : 0;
    }
    if (end > first) {
        /* In «Химия И. И. Иванова» the first word is the subject, and in «Цой И. Химия» the last.
         */
        const char *next = word_at(words, end);
        const bool may_be_surname = !title_has_usual_subject(next) &&
            (!is_initials(word_at(words, end + 1)) || words->follows_comma[(end + 1) % WORDS_MAX]);
        return i == 0 && is_name(next) && (title_has_usual_subject(words->at[0]) || may_be_surname)
            ? 0
            : end - i;
    }
    return is_name(word_at(words, i + 1)) && is_patronymic(word_at(words, i + 2)) ? 3 : 0;
}

/* ---- parts ---- */

static void push(struct timetable_cell *cell, struct cell_parts *parts, const char *text)
{
    if (parts->count < CELL_PARTS_MAX) {
        parts->at[parts->count++] = text;
    } else {
        cell->has_too_many = true;
    }
}

static const char *joined(const struct words *words, size_t from, size_t count, struct notes *notes)
{
    const char *text = word_at(words, from);
    for (size_t i = 1; i < count; i++) {
        text = notes_format(notes, "%s %s", text, word_at(words, from + i));
    }
    return text;
}

unsigned timetable_weeks_in(const char *text, bool may_be_short)
{
    const bool is_odd = value_has(text, ODD) || (may_be_short && value_has(text, SHORT_ODD));
    const bool is_even =
        value_has(text, EVEN) || ((may_be_short || is_odd) && value_has(text, SHORT_EVEN));
    return (is_odd ? ODD_WEEK : 0) | (is_even ? EVEN_WEEK : 0);
}

bool timetable_cell_week(const char *text, unsigned *week)
{
    const unsigned weeks = strcmp(text, "1") == 0 ? ODD_WEEK
        : strcmp(text, "2") == 0                  ? EVEN_WEEK
                                                  : timetable_weeks_in(text, true);
    *week = weeks == (ODD_WEEK | EVEN_WEEK) ? 0 : weeks;
    return weeks != 0 || value_is_none(text) || value_is(text, "0|каждая|все|обе|all");
}

static bool is_week(const char *text)
{
    return value_is(text, ODD) || value_is(text, EVEN) || value_is(text, SHORT_ODD) ||
        value_is(text, SHORT_EVEN);
}

/* Whether the word is like «8:00» or «8:00-8:40». The lesson's number already gives its time. */
static bool is_time(const char *word)
{
    const size_t digits = strspn(word, "0123456789");
    return digits > 0 && word[digits] == ':' && strspn(word + digits + 1, "0123456789") == 2;
}

/* Takes the group or the room that begins at word `i`. Returns how many words it has. */
static size_t take_detail(
    struct timetable_cell *cell, const struct words *words, size_t i, struct notes *notes)
{
    static const char room[] = "каб|кабинет|к|ауд|room";
    const char *piece = word_at(words, i);
    const char *next = word_at(words, i + 1);
    int digits = (int)strspn(piece, "0123456789");
    if (piece[0] == '[' &&
        (piece[1] == ']' || value_has(piece, HALLS) || strpbrk(piece, "0123456789") != NULL) &&
        !value_has(piece, GROUPS)) {
        push(cell, &cell->rooms,
            notes_format(notes, "%.*s", (int)strcspn(piece + 1, "]"), piece + 1));
        return 1;
    }
    if (digits == 1 && (value_is(next, GROUPS) || value_is(piece + digits, GROUPS))) {
        push(cell, &cell->groups, notes_format(notes, "%.*s", digits, piece));
        return value_is(next, GROUPS) ? 2 : 1;
    }
    const size_t numeral = piece[0] == '-' ? strspn(piece + 1, "I") : 0;
    if ((piece[0] == ':' && isdigit((unsigned char)piece[1])) || numeral > 0) {
        push(cell, &cell->groups, numeral > 0 ? notes_format(notes, "%zu", numeral) : piece + 1);
        return 1;
    }
    bool is_group = value_is(piece, GROUPS);
    if ((is_group || value_is(piece, room)) && isdigit((unsigned char)next[0])) {
        push(cell, is_group ? &cell->groups : &cell->rooms, next);
        return 2;
    }
    if (value_is(piece, "мальчики|девочки|юноши|девушки")) {
        push(cell, &cell->groups, piece);
        return 1;
    }
    if ((value_is(piece, "спортивный|актовый|спорт|малый|большой") && value_is(next, "зал")) ||
        (value_is(piece, HALLS) && strlen(next) == 1 && isdigit((unsigned char)next[0]) &&
            !value_is(word_at(words, i + 2), GROUPS))) {
        push(cell, &cell->rooms, joined(words, i, 2, notes));
        return 2;
    }
    /* «Мастерская слова» and «3D моделирование» are subjects. */
    bool is_last = next[0] == '\0' || strcmp(next, "/") == 0;
    const size_t letter = capital_size(piece); /* «А108» is a room; «Английский B1» is not. */
    const bool has_wing = letter > 0 && strspn(piece + letter, "0123456789-") >= strlen("108");
    if (((digits > 0 || has_wing) && strlen(piece) <= ROOM_SIZE_MAX && !value_is(piece, "2d|3d")) ||
        (is_last && value_is(piece, HALLS))) {
        push(cell, &cell->rooms, piece);
        return 1;
    }
    return value_is(piece, room) && i > 0 && (strcmp(piece, "к") != 0 || is_last) ? 1 : 0;
}

static bool is_dash(const char *word)
{
    return value_is_none(word) || word[strspn(word, "-=_")] == '\0';
}

/* In «--- / Химия» only the second group has a lesson. Returns the number of that group, or 0. */
static unsigned group_beside_dash(const struct words *words)
{
    const size_t count = words->count;
    if (count > 2 && is_dash(words->at[0]) && strcmp(words->at[1], "/") == 0) {
        return 2;
    }
    return count > 2 && is_dash(words->at[count - 1]) && strcmp(words->at[count - 2], "/") == 0;
}

/* «Россия - мои горизонты» and «Россия - моя история» are names of federal courses. */
static bool is_dividing_dash(const struct words *words, size_t i)
{
    return is_dash(words->at[i]) && !value_is(word_at(words, i + 1), "мои|моя");
}

void timetable_cell_read(struct timetable_cell *cell, const char *text, struct notes *notes)
{
    struct words words;
    struct cell_parts *subjects = &cell->subjects;
    const bool is_first = subjects->count == 0;
    bool is_in_subject = false;
    if (value_is_none(text) || value_is(text, "нет урока")) {
        return;
    }
    cell->has_too_many |= !split(text, &words, notes);
    size_t teachers = 0;
    for (size_t i = 1; i < words.count; i++) {
        teachers += is_initials(words.at[i]) && !is_initials(words.at[i - 1]);
    }
    for (size_t i = 0; i < words.count;) {
        const char *piece = words.at[i];
        /* «Физика, Химия Ким А. А., Цой И. Л.» has two groups. Its lists may differ in order. */
        if (is_in_subject && teachers > 1 && words.follows_comma[i] && capital_size(piece) > 0 &&
            teacher_size(&words, i) == 0) {
            is_in_subject = false;
            cell->is_unpaired = true;
        }
        size_t size = teacher_size(&words, i);
        if (size > 0) {
            push(cell, &cell->teachers, joined(&words, i, size, notes));
        } else {
            size = is_time(piece) ? 1 : take_detail(cell, &words, i, notes);
        }
        if (size > 0 || strcmp(piece, "/") == 0 || is_dividing_dash(&words, i) ||
            value_is(piece, "неделя|неделю|неделе|нед")) {
            is_in_subject = false;
        } else if (subjects->count > 0 && is_week(piece)) {
            (void)timetable_cell_week(piece, &cell->weeks[subjects->count - 1]);
            is_in_subject = false;
        } else if (is_in_subject) {
            const char **last = &subjects->at[subjects->count - 1];
            *last = notes_format(notes, "%s %s", *last, piece);
        } else {
            push(cell, subjects, piece);
            is_in_subject = true;
        }
        i += size > 0 ? size : 1;
    }
    if (is_first && subjects->count == 1) {
        cell->piece_of[0] = group_beside_dash(&words);
        cell->has_empty_group = cell->piece_of[0] != 0;
    }
}

void timetable_cell_read_as(
    struct timetable_cell *cell, const char *text, const char *split, struct notes *notes)
{
    struct cell_parts *const fields[] = {
        &cell->subjects, &cell->teachers, &cell->rooms, &cell->groups};
    struct timetable_cell guess = {0};
    timetable_cell_read(split == NULL ? cell : &guess, text, notes);
    if (split == NULL) {
        return;
    }
    const size_t subjects = cell->subjects.count;
    const size_t groups = cell->groups.count;
    for (size_t i = subjects; i < CELL_PARTS_MAX; i++) {
        cell->weeks[i] = guess.weeks[i - subjects];
    }
    for (size_t field = 0; field < sizeof fields / sizeof *fields && *split != '\0';) {
        const char *slash = strstr(split, " / ");
        const size_t size = strcspn(split, "|");
        const bool is_last = slash == NULL || slash > split + size;
        const char *end = is_last ? split + size : slash;
        const char *next = is_last ? end + (*end == '|') : slash + strlen(" / ");
        split += strspn(split, " ");
        while (end > split && end[-1] == ' ') {
            end--;
        }
        if (end > split) {
            push(cell, fields[field], notes_format(notes, "%.*s", (int)(end - split), split));
        }
        field += is_last;
        split = next;
    }
    cell->has_own_groups |= cell->groups.count > groups;
    /* The names of groups apply even if another cell of the lesson names no group. */
    const size_t added = cell->subjects.count - subjects;
    for (size_t i = 0; added == cell->groups.count - groups && i < added; i++) {
        cell->own_groups[subjects + i] = cell->groups.at[groups + i];
    }
}

static const char *parts_text(const struct cell_parts *parts, struct notes *notes)
{
    const char *text = parts->count > 0 ? parts->at[0] : "";
    for (size_t i = 1; i < parts->count; i++) {
        text = notes_format(notes, "%s / %s", text, parts->at[i]);
    }
    return text;
}

const char *timetable_cell_split(const struct timetable_cell *cell, struct notes *notes)
{
    const bool has_counted_group = cell->has_empty_group && cell->groups.count == 0 &&
        cell->weeks[0] == 0 && cell->teachers.count <= 1;
    const char *groups = has_counted_group ? notes_format(notes, "%u", cell->piece_of[0])
                                           : parts_text(&cell->groups, notes);
    return notes_format(notes, "%s|%s|%s|%s", parts_text(&cell->subjects, notes),
        parts_text(&cell->teachers, notes), parts_text(&cell->rooms, notes), groups);
}

/* Joins the rooms from index `from` on into one text, such as «12/14». */
static void join_rooms(struct cell_parts *rooms, size_t from, struct notes *notes)
{
    for (; rooms->count > from + 1; rooms->count--) {
        const char **last = &rooms->at[rooms->count - 2];
        *last = notes_format(notes, "%s/%s", last[0], last[1]);
    }
}

void timetable_cell_read_next(
    struct timetable_cell *cell, const char *text, const char *split, struct notes *notes)
{
    const size_t before = cell->subjects.count;
    const size_t rooms = cell->rooms.count;
    struct timetable_cell alone = {0};
    if (before > 0) {
        timetable_cell_read_as(&alone, text, split, notes);
    }
    if (alone.subjects.count == 1 && cell->teachers.count + rooms == 0 && before == 1 &&
        capital_size(cell->subjects.at[0]) > 0 && capital_size(text) == 0 &&
        !title_has_usual_subject(text) && !title_has_usual_subject(cell->subjects.at[0]) &&
        strcmp(alone.subjects.at[0], text) == 0) {
        /* A long name continues in the next cell: «Проектная», «деятельность». */
        cell->subjects.at[0] = notes_format(notes, "%s %s", cell->subjects.at[0], text);
        return;
    }
    if (alone.subjects.count > 0) {
        cell->piece_begins = before;
        join_rooms(&cell->rooms, before - 1, notes);
    }
    timetable_cell_read_as(cell, text, split, notes);
    cell->pieces++;
    if (cell->subjects.count == before + 1 && cell->pieces > before + 1 &&
        cell->pieces <= CELL_PARTS_MAX) {
        cell->piece_of[before] = cell->pieces;
    }
    /* The next room does not belong to an earlier group that has none. */
    while (cell->subjects.count > before && rooms > 0 && cell->rooms.count < before) {
        push(cell, &cell->rooms, "");
    }
}

void timetable_cell_take(
    struct timetable_cell *cell, struct cell_parts *parts, const char *text, struct notes *notes)
{
    struct words words;
    if (value_is_none(text)) {
        return;
    }
    /* In a list of teachers, a comma separates the groups too. */
    char *copy = arena_copy(notes->arena, text, strlen(text));
    for (char *at = copy; at != NULL && parts == &cell->teachers && *at != '\0'; at++) {
        *at = (char)(*at == ',' ? '/' : *at);
    }
    cell->has_too_many |= !split(copy != NULL ? copy : "", &words, notes);
    for (size_t from = 0, to = 0; from < words.count; from = ++to) {
        from += value_is(words.at[from], "каб|кабинет|ауд");
        to = from;
        while (to < words.count && strcmp(words.at[to], "/") != 0) {
            to++;
        }
        if (to > from) {
            push(cell, parts, joined(&words, from, to - from, notes));
        }
    }
}

void timetable_cell_take_group(struct timetable_cell *cell, const char *text, struct notes *notes)
{
    struct timetable_cell alone = {0};
    timetable_cell_read(&alone, text, notes);
    if (alone.teachers.count + alone.groups.count > 0) {
        timetable_cell_read(cell, text, notes);
    } else {
        timetable_cell_take(cell, &cell->groups, text, notes);
    }
    /* «Английский язык | 1 | / | 2»: the second group has the subject of the first. */
    if (cell->subjects.count == 1 && cell->groups.count == 2) {
        push(cell, &cell->subjects, cell->subjects.at[0]);
    }
}

/* ---- what a cell begins with ---- */

const char *timetable_cell_slot(const char *text, unsigned *slot)
{
    size_t digits = strspn(text, "0123456789");
    if (digits != 1 || (text[1] != '.' && text[1] != ')') || isdigit((unsigned char)text[2])) {
        return text;
    }
    *slot = text[0] != '0' ? (unsigned)(text[0] - '0') : TIMETABLE_SLOT_ZERO;
    return text + 2;
}

const char *timetable_cell_class(const char *text, struct class_title *title)
{
    char words[2][VALUE_WORD_SIZE];
    char name[2 * VALUE_WORD_SIZE];
    const char *rest = text;
    if (!isdigit((unsigned char)text[0]) || !value_next_word(&rest, words[0]) ||
        !value_next_word(&rest, words[1]) || strlen(words[1]) > strlen("А") ||
        isdigit((unsigned char)words[1][0]) || rest - text > (ptrdiff_t)strlen("10 «А»")) {
        return NULL;
    }
    (void)snprintf(name, sizeof name, "%s%s", words[0], words[1]);
    return value_class_cell(name, title) ? rest + strspn(rest, " -:") : NULL;
}

const char *timetable_cell_lesson(const char **lines, struct notes *notes)
{
    char *text = arena_copy(notes->arena, *lines, strlen(*lines));
    const bool is_numbered = timetable_cell_slot(*lines, &(unsigned){0}) != *lines;
    char *end = text != NULL ? strchr(text, '\n') : NULL;
    while (
        end != NULL && (!is_numbered || timetable_cell_slot(end + 1, &(unsigned){0}) == end + 1)) {
        *end = ' ';
        end = strchr(end, '\n');
    }
    *lines = end != NULL ? *lines + (end + 1 - text) : NULL;
    if (end != NULL) {
        *end = '\0';
    }
    return text != NULL ? text : "";
}

/* ---- hours ---- */

/* Returns the part for group `i`. A single part applies to all groups. */
static const char *part_of(const struct cell_parts *parts, size_t i)
{
    return parts->count == 1 ? parts->at[0] : i < parts->count ? parts->at[i] : "";
}

/* Whether the whole class is together: each group's column has the same subject and room. */
static bool is_together(const struct timetable_cell *cell)
{
    const size_t count = cell->subjects.count;
    bool is_same = cell->is_side_by_side && count > 1 && count == cell->pieces &&
        count == cell->rooms.count && cell->teachers.count + cell->groups.count == 0;
    for (size_t i = 1; is_same && i < count; i++) {
        is_same = value_equals(cell->subjects.at[i], cell->subjects.at[0]) &&
            cell->weeks[i] == cell->weeks[0] && strcmp(cell->rooms.at[i], cell->rooms.at[0]) == 0;
    }
    return is_same;
}

/* Splits a text such as «303, 103» into one room for each group, if the numbers are equal. */
static void divide_rooms(struct cell_parts *rooms, size_t groups, struct notes *notes)
{
    struct words words;
    bool is_list = rooms->count == 1 && groups > 1 && split(rooms->at[0], &words, notes) &&
        words.count == groups;
    for (size_t i = 0; is_list && i < groups; i++) {
        is_list = strpbrk(words.at[i], "0123456789") != NULL;
    }
    for (size_t i = 0; is_list && i < groups; i++) {
        rooms->at[i] = words.at[i];
        rooms->count = groups;
    }
}

bool timetable_cell_add(const struct timetable_cell *cell, const struct listed_hour *at,
    struct timetable_list *list, struct notes *notes)
{
    const size_t subjects = is_together(cell) ? 1 : cell->subjects.count;
    const size_t teachers = cell->is_unpaired ? 0 : cell->teachers.count;
    /* In the user's answer «Физика||310 / 313|1 / 2», only the groups show two lessons. */
    const bool is_by_groups = cell->has_own_groups && cell->subjects.count == 1 && teachers == 0;
    const size_t named = subjects > teachers ? subjects : teachers;
    const size_t count = is_by_groups ? cell->groups.count : named;
    const bool has_too_many = cell->has_too_many ||
        (subjects > 0 && cell->has_guessed_room && cell->room_columns > count &&
            cell->room_columns > cell->subjects.count);
    if (has_too_many || subjects == 0 || (subjects > 1 && teachers > 0 && teachers != subjects)) {
        if (count == 0 && !has_too_many && cell->rooms.count > 0) {
            notes_add(notes, NOTE_WARNING, at->place,
                NOTES_IN(notes, "the room %s has no lesson, and is not read",
                    "у кабинета «%s» нет урока, он не прочитан"),
                notes_excerpt(notes, cell->rooms.at[0]));
        } else if (count > 0 || has_too_many) {
            list->has_unclear = true;
            notes_add(notes, NOTE_NOT_READ, at->place, "%s",
                NOTES_IN(notes,
                    "it is not clear which subject, teacher and room belong together: mark the "
                    "cells of this lesson, or put a slash between its groups",
                    "непонятно, где здесь предмет, учитель и кабинет: отметьте клетки этого урока "
                    "на шаге «Лист» или разделите группы косой чертой"));
        }
        return count == 0 && !has_too_many && cell->rooms.count == 0;
    }
    struct cell_parts rooms = cell->rooms;
    divide_rooms(&rooms, count, notes);
    if (subjects < cell->subjects.count) {
        rooms.count = 1;
    } else if (rooms.count > count) {
        /* It is unknown which group has which room, so all rooms are joined. If the last group has
         * its own cell, only its rooms are. */
        join_rooms(&rooms, cell->piece_begins + 1 == count ? count - 1 : 0, notes);
    }
    for (size_t i = 0; i < count; i++) {
        struct listed_hour hour = *at;
        unsigned week = cell->weeks[subjects > 1 ? i : 0];
        hour.week = week != 0 ? week : at->week;
        hour.place = i > 0 && cell->places[i].row != 0 ? cell->places[i] : at->place;
        hour.subject = part_of(&cell->subjects, i);
        hour.teacher = teachers > 0 ? part_of(&cell->teachers, i) : at->teacher;
        hour.room = rooms.count > 0 ? part_of(&rooms, i) : at->room;
        hour.group = cell->groups.count == count ? cell->groups.at[i] : count == 1 ? at->group : "";
        if (count == cell->subjects.count && cell->own_groups[i] != NULL) {
            hour.group = cell->own_groups[i];
        }
        const size_t piece = count == subjects && week == 0 ? cell->piece_of[i] : 0;
        if (hour.group[0] == '\0' && (piece > 0 || (count > 1 && (week == 0 || subjects == 1)))) {
            hour.group = notes_format(notes, "%zu", piece > 0 ? piece : i + 1);
            hour.is_group_counted = true;
        }
        hour.has_own_group = cell->has_own_groups && !value_has(hour.group, GROUPS);
        timetable_list_add(list, &hour, notes);
    }
    return true;
}
