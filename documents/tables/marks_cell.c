/* Parses one cell of a table of marks. */
#include "documents/tables/marks_private.h"
#include "documents/tables/people_private.h"
#include "proto/short_names.h"

#include <ctype.h>
#include <string.h>
#include <utf8proc.h>

#define CODE(name)   ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name
#define REASON(name) ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_##name

static const char DIGITS[] = "0123456789";
static const char SEPARATORS[] = " ,;/\\";

static bool read_word(const char *text, struct listed_mark *mark)
{
    static const struct {
        const char *words;
        Zhurnal__V1__MarkKind kind;
        Zhurnal__V1__AttendanceCode attendance;
        Zhurnal__V1__AbsenceReason reason;
    } words[] = {
        {"зач|зачёт|зачтено|з|зч|pass|passed", MARK_KIND(PASSED), 0, 0},
        {"незач|незачёт|не зачтено|нез|н/з|нзч|fail|failed", MARK_KIND(FAILED), 0, 0},
        {"н/а|не аттестован|не аттестована|неатт", MARK_KIND(NOT_ASSESSED), 0, 0},
        {"осв|освоб|освобождён|освобождена|exempt", MARK_KIND(EXEMPT), 0, 0},
        {"долг|точка", MARK_KIND(DEBT), 0, 0},
        {"н|н/б|не был|не была|отс|absent", 0, CODE(ABSENT), 0},
        {"б|бол|болел|болела|болеет", 0, CODE(ABSENT), REASON(ILLNESS)},
        {"уп|у|ув", 0, CODE(ABSENT), REASON(VALID)},
        {"нп", 0, CODE(ABSENT), REASON(NOT_VALID)},
        {"оп|опоздал|опоздала|late", 0, CODE(LATE), 0},
    };
    /* value_is() compares only letters, but «Н Б» and «Н·Б» are two absences. */
    if (value_is(text, "нб") && strlen(text) > strlen("нб") && strpbrk(text, "./\\-") == NULL) {
        return false;
    }
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (value_is(text, words[i].words)) {
            *mark = (struct listed_mark){.kind = words[i].kind,
                .attendance = words[i].attendance,
                .reason = words[i].reason};
            return true;
        }
    }
    *mark = (struct listed_mark){.kind = MARK_KIND(DEBT)};
    return strcmp(text, ".") == 0 || strcmp(text, "•") == 0;
}

/* Returns the weight after a mark, as other journals print it ("4×2", "4₂"), or 0. */
static unsigned weight_behind(const char *text)
{
    static const char *const small[] = {"₁", "₂", "₃", "₄", "₅"};
    unsigned weight = 0;
    for (unsigned i = 0; i < sizeof small / sizeof *small; i++) {
        weight = strcmp(text, small[i]) == 0 ? i + 1 : weight;
    }
    const size_t sign = strncmp(text, "×", strlen("×")) == 0 ? strlen("×")
        : strncmp(text, "✕", strlen("✕")) == 0               ? strlen("✕")
                                                             : 0;
    return sign == 0 || (value_number(text + sign, &weight) && weight <= MARKS_WEIGHT_MAX) ? weight
                                                                                           : 0;
}

static bool read_one(const char *text, struct cell_marks *marks)
{
    unsigned number;
    if (marks->count == CELL_MARKS_MAX) {
        return false;
    }
    struct listed_mark *mark = &marks->at[marks->count];
    if (isdigit((unsigned char)text[0]) &&
        (strcmp(text + 1, "+") == 0 || strcmp(text + 1, "-") == 0)) {
        *mark =
            (struct listed_mark){.kind = MARK_KIND(NUMBER), .number = (unsigned)(text[0] - '0')};
        marks->has_sign = true;
    } else if (isdigit((unsigned char)text[0]) && text[1] != '\0' && weight_behind(text + 1) != 0) {
        *mark = (struct listed_mark){.kind = MARK_KIND(NUMBER),
            .number = (unsigned)(text[0] - '0'),
            .weight = weight_behind(text + 1)};
    } else if (value_number(text, &number) && number > 0) {
        *mark = (struct listed_mark){.kind = MARK_KIND(NUMBER), .number = number};
    } else if (!read_word(text, mark)) {
        return false;
    }
    marks->count++;
    return true;
}

/* Copies the next mark of a cell. A slash separates marks, except within a word like «н/з». */
static const char *next_piece(const char *text, char piece[PIECE_SIZE])
{
    const char *rest = people_next_piece(text, " ,;", piece);
    struct listed_mark mark;
    return read_word(piece, &mark) ? rest : people_next_piece(text, SEPARATORS, piece);
}

bool marks_cell_read(const char *text, struct cell_marks *marks)
{
    char piece[PIECE_SIZE];
    marks->count = 0;
    marks->has_sign = false;
    if (read_one(text, marks)) {
        return true;
    }
    if (strlen(text) == 3 && text[1] == ',') {
        return false;
    }
    while (text != NULL) {
        text = next_piece(text, piece);
        if (piece[0] != '\0' && !read_one(piece, marks)) {
            return false;
        }
    }
    return marks->count > 0;
}

bool marks_cell_is_empty(const char *text)
{
    /* "." is a debt, and "n/a" may mean «н/а». */
    return value_is_none(text) && strcmp(text, ".") != 0 && strchr(text, '/') == NULL;
}

/* ---- signs ---- */

/* Longer words are probably a topic or a name, in a column that was mistaken for marks. */
enum { SIGN_LETTERS_MAX = 3, SIGNED_SIZE_MAX = 24 };

static bool is_letter(utf8proc_int32_t character)
{
    return utf8proc_islower(character) || utf8proc_isupper(character);
}

/* Returns the size of the number, word or other character that the text begins with. Returns 0 if
 * it cannot be a sign: a long word, or a number that continues as a mean or a date. */
static size_t sign_size(const char *text)
{
    size_t size = strspn(text, DIGITS);
    if (size > 0) {
        const bool goes_on = text[size] != '\0' && isdigit((unsigned char)text[size + 1]);
        return goes_on && strchr(".:-", text[size]) != NULL ? 0 : size;
    }
    for (unsigned letters = 0; letters <= SIGN_LETTERS_MAX; letters++) {
        utf8proc_int32_t character;
        const utf8proc_ssize_t next =
            utf8proc_iterate((const uint8_t *)text + size, -1, &character);
        if (next < 0) {
            return 0;
        }
        if (!is_letter(character)) {
            return letters == 0 ? (size_t)next : size + (character == '.');
        }
        size += (size_t)next;
    }
    return 0;
}

static bool is_readable(const char *text)
{
    return marks_cell_read(text, &(struct cell_marks){0});
}

/* Whether the cell may have unknown signs, like «О 4» or «2!3», and unlike «не был» or "3.61". */
static bool may_have_signs(const char *text)
{
    const bool is_number = text[strspn(text, DIGITS)] == '\0';
    bool may = strlen(text) <= SIGNED_SIZE_MAX &&
        (is_number ? strlen(text) > 1 : strstr(text, "•") != NULL || !is_readable(text));
    for (size_t size; may && *text != '\0'; text += size) {
        size = sign_size(text);
        may = size > 0;
    }
    return may;
}

static const char *apart(const char *sign, struct notes *notes)
{
    const char *text = "";
    for (int size; *sign != '\0'; sign += size) {
        size = (int)utf8proc_iterate((const uint8_t *)sign, -1, &(utf8proc_int32_t){0});
        size = size > 0 ? size : 1;
        text = notes_format(notes, "%s %.*s", text, size, sign);
    }
    return text;
}

const char *marks_sign_proposal(const char *sign)
{
    if (strcmp(sign, "•") == 0) {
        return "долг";
    }
    if (strcmp(sign, "·") == 0) {
        return ANSWER_NOTHING;
    }
    /* A Latin H looks like «Н». «б» and «у» beside a digit may mean «балл» and «устно». */
    if (value_is(sign, "н|h|нб")) {
        return "н";
    }
    return value_is(sign, "нн|ннн|бб|ббб|уу|ууу") && strchr(sign, '.') == NULL ? ANSWER_APART
                                                                               : NULL;
}

/* Returns the text that replaces a number or a symbol among marks. "" means ignore it, and "none"
 * means do not read the cell. NULL: the user has yet to answer. */
static const char *explain_sign(
    const struct walk *walk, struct text_question question, bool has_digits, bool is_alone)
{
    const char *sign = question.text;
    const bool is_number = isdigit((unsigned char)sign[0]);
    if (is_number && (!has_digits || sign[1] == '\0' || sign[strspn(sign, "12345")] != '\0')) {
        return sign;
    }
    question.topic = is_number ? ASK_DIGITS : ASK_SIGN;
    const char *answer = walk_answer(walk, &question);
    if (answer == NULL && !is_alone && strcmp(sign, "•") == 0) {
        return NULL; /* «••» probably means two attended lessons, so the user must answer. */
    }
    answer = answer != NULL ? answer : marks_sign_proposal(sign);
    if (answer != NULL && strcmp(answer, ANSWER_APART) == 0) {
        return apart(sign, walk->notes);
    }
    if (is_number) {
        return sign;
    }
    return answer != NULL && strcmp(answer, ANSWER_NOTHING) == 0 ? "" : answer;
}

/* Whether a known word is not next to a digit: «Н» in «2·Н». The «б» of «5б» may mean «балл». */
static bool is_word_apart(const char *piece, size_t at, const char *sign)
{
    struct listed_mark mark;
    return read_word(sign, &mark) && mark.kind != MARK_KIND(DEBT) &&
        (at == 0 || !isdigit((unsigned char)piece[at - 1])) &&
        !isdigit((unsigned char)piece[at + strlen(sign)]);
}

const char *marks_cell_explain(const struct walk *walk, size_t column, bool has_digits)
{
    const char *text = sheet_text(walk->sheet, walk->row, column);
    struct text_question question = {
        sheet_place(walk->sheet, walk->row, column), AS_VALUE, .is_optional = true};
    const char *explained = "";
    bool is_known = true;
    bool is_changed = false;
    char piece[PIECE_SIZE];
    if (!may_have_signs(text)) {
        return text;
    }
    for (const char *rest = text; rest != NULL;) {
        rest = next_piece(rest, piece);
        const bool is_plain =
            strcmp(piece, "•") != 0 && piece[strspn(piece, DIGITS)] != '\0' && is_readable(piece);
        for (size_t at = 0, size; piece[at] != '\0'; at += size) {
            size =
                is_plain || sign_size(piece + at) == 0 ? strlen(piece + at) : sign_size(piece + at);
            question.text = notes_format(walk->notes, "%.*s", (int)size, piece + at);
            const char *meaning = is_plain || is_word_apart(piece, at, question.text)
                ? question.text
                : explain_sign(walk, question, has_digits, size == strlen(piece));
            if (meaning != NULL && strcmp(meaning, "none") == 0) {
                return NULL;
            }
            is_known &= meaning != NULL;
            meaning = meaning != NULL ? meaning : question.text;
            is_changed |= meaning != question.text;
            explained = notes_format(walk->notes, "%s %s", explained, meaning);
        }
    }
    return is_known && is_changed ? explained + strspn(explained, " ") : text;
}
