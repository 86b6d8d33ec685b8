/* What one cell of a table of marks says. */
#include "documents/tables/marks_private.h"
#include "documents/tables/people_private.h"

#include <ctype.h>
#include <string.h>

#define MARK_KIND(name) ZHURNAL__V1__MARK_KIND__MARK_KIND_##name
#define CODE(name)      ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name
#define REASON(name)    ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_##name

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

/* The weight behind a mark, as other journals print it: "4×2", "4₂". Otherwise 0. */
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
        text = people_next_piece(text, " ,;/\\", piece);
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
