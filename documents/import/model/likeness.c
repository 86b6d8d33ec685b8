#include "documents/import/model/likeness.h"

#include "documents/import/model/holdings.h"
#include "proto/words/fold.h"

#include <string.h>

enum { YEAR = 10000, MONTH = 100 };

struct likeness likeness_of(struct lists *l, struct person_name name, uint32_t born)
{
    const char *const names[LIKE_NAMES] = {name.surname, name.given, name.patronymic};
    struct likeness likeness = {.born = born};
    char folded[FOLD_SIZE];
    for (unsigned i = 0; i < LIKE_NAMES; i++) {
        likeness.names[i] = job_format(l, "%s", fold_name(names[i], folded));
        likeness.loose[i] = strcmp(fold_loosely(names[i], folded), likeness.names[i]) == 0
            ? likeness.names[i]
            : job_format(l, "%s", folded);
        likeness.keys[i] = lookup_text(likeness.loose[i]);
    }
    return likeness;
}

/* The journal may have a name as it was typed: all in the surname, or with "-" as patronymic. */
struct likeness likeness_of_held(struct lists *l, const Zhurnal__V1__Person *person)
{
    struct person_name name;
    if (person_name_join(&l->arena, person->surname, person->given_name, person->patronymic,
            &name) == PERSON_NAME_NONE) {
        name = (struct person_name){person->surname, person->given_name, person->patronymic};
    }
    job_check_memory(l);
    return likeness_of(l, name, holdings_born(person));
}

static size_t letter_size(const char *text)
{
    size_t size = *text != '\0' ? 1 : 0;
    while (size > 0 && ((unsigned char)text[size] & 0xc0) == 0x80) {
        size++;
    }
    return size;
}

/* Whether a and b differ by a letter added, lost, changed or swapped, or one is an initial. */
static bool is_slip(const char *a, const char *b)
{
    const char *const first = a;
    for (size_t size = letter_size(a); size > 0 && strncmp(a, b, size) == 0;
         size = letter_size(a)) {
        a += size;
        b += size;
    }
    const size_t of_a = letter_size(a);
    const size_t of_b = letter_size(b);
    const bool is_initial = (size_t)(a - first) == letter_size(first) &&
        (strcmp(a, ".") == 0 || strcmp(b, ".") == 0 || *a == '\0' || *b == '\0');
    return is_initial || strcmp(a + of_a, b + of_b) == 0 || strcmp(a + of_a, b) == 0 ||
        strcmp(a, b + of_b) == 0 ||
        (strncmp(a + of_a, b, of_b) == 0 && strncmp(b + of_b, a, of_a) == 0 &&
            strcmp(a + of_a + of_b, b + of_a + of_b) == 0);
}

/* Whether two dates differ in just one of day, month and year, or have day and month swapped. */
static bool is_near_day(uint32_t a, uint32_t b)
{
    const int differing = (a / YEAR != b / YEAR) + (a / MONTH % MONTH != b / MONTH % MONTH) +
        (a % MONTH != b % MONTH);
    return differing == 1 ||
        (a / YEAR == b / YEAR && a / MONTH % MONTH == b % MONTH && a % MONTH == b / MONTH % MONTH);
}

enum like likeness_part(const struct likeness *a, const struct likeness *b, unsigned part)
{
    if (part == LIKE_BORN) {
        return a->born == 0 || b->born == 0 ? LIKE_UNKNOWN
            : a->born == b->born            ? LIKE_SAME
            : is_near_day(a->born, b->born) ? LIKE_NEAR
                                            : LIKE_OTHER;
    }
    return a->names[part][0] == '\0' || b->names[part][0] == '\0' ? LIKE_UNKNOWN
        : strcmp(a->names[part], b->names[part]) == 0             ? LIKE_SAME
        : is_slip(a->loose[part], b->loose[part])                 ? LIKE_NEAR
                                                                  : LIKE_OTHER;
}

bool likeness_same_name(const struct likeness *a, const struct likeness *b)
{
    return strcmp(a->names[LIKE_SURNAME], b->names[LIKE_SURNAME]) == 0 &&
        strcmp(a->names[LIKE_GIVEN], b->names[LIKE_GIVEN]) == 0 &&
        likeness_part(a, b, LIKE_PATRONYMIC) <= LIKE_UNKNOWN;
}

bool likeness_near_name(const struct likeness *a, const struct likeness *b)
{
    const enum like given = likeness_part(a, b, LIKE_GIVEN);
    const enum like patronymic = likeness_part(a, b, LIKE_PATRONYMIC);
    return (likeness_part(a, b, LIKE_SURNAME) != LIKE_OTHER && given != LIKE_OTHER &&
               (patronymic != LIKE_OTHER || given == LIKE_SAME)) ||
        (given == LIKE_SAME && patronymic != LIKE_OTHER);
}

bool likeness_close_name(const struct likeness *a, const struct likeness *b)
{
    const enum like surname = likeness_part(a, b, LIKE_SURNAME);
    const enum like given = likeness_part(a, b, LIKE_GIVEN);
    const enum like patronymic = likeness_part(a, b, LIKE_PATRONYMIC);
    if (surname == LIKE_OTHER) {
        return given == LIKE_SAME && patronymic == LIKE_SAME;
    }
    return surname != LIKE_UNKNOWN && (given == LIKE_SAME || given == LIKE_NEAR) &&
        patronymic != LIKE_OTHER;
}

uint64_t likeness_key(const struct likeness *a)
{
    return a->keys[LIKE_SURNAME] + a->keys[LIKE_GIVEN]; /* The same if the two are swapped. */
}
