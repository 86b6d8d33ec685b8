#include "documents/printout/printout_name.h"

#include "base/civil_day.h"

#include <inttypes.h>
#include <string.h>

enum { NAME_SIZE = 128, NUMBERS = 5, DECIMAL = 10 };

static const char KEY[] = "paper=";

static const char *const kind_names[PRINTOUT_KINDS] = {[PRINTOUT_PAGE] = "page",
    [PRINTOUT_DIARY] = "diary",
    [PRINTOUT_DIARIES] = "diaries",
    [PRINTOUT_ASKED] = "asked",
    [PRINTOUT_LIST] = "list",
    [PRINTOUT_SHEET] = "sheet",
    [PRINTOUT_JOURNAL] = "journal",
    [PRINTOUT_CARD] = "card",
    [PRINTOUT_CARDS] = "cards",
    [PRINTOUT_LEAVER] = "leaver",
    [PRINTOUT_COUNCIL] = "council",
    [PRINTOUT_FOUNDER] = "founder"};

bool printout_find_kind(const char *name, enum printout_kind *kind)
{
    for (unsigned i = 0; i < PRINTOUT_KINDS; i++) {
        if (strcmp(name, kind_names[i]) == 0) {
            *kind = (enum printout_kind)i;
            return true;
        }
    }
    return false;
}

const char *printout_kind_name(enum printout_kind kind)
{
    return kind_names[kind];
}

bool printout_name_has_day(enum printout_kind kind)
{
    return kind == PRINTOUT_DIARY || kind == PRINTOUT_LIST;
}

void printout_name_write(FILE *out, const char *address, const struct printout_name *name)
{
    (void)fprintf(out, "%s%s%s%s.%" PRIu64 ".%" PRIu64 ".%" PRIu64 ".%" PRIu64 ".%" PRIu64, address,
        address[0] != '\0' ? "#/check?" : "", KEY, kind_names[name->kind], name->id, name->when,
        name->index, name->epoch, name->size);
    if (name->printed_day != 0) {
        (void)fprintf(out, ".%" PRIu32, name->printed_day);
    }
}

/* Parses a dot and a decimal number, and moves *at past them. */
static bool take_number(const char **at, uint64_t *number)
{
    if (**at != '.') {
        return false;
    }
    const char *first = ++*at;
    for (*number = 0; **at >= '0' && **at <= '9'; ++*at) {
        if (__builtin_mul_overflow(*number, DECIMAL, number) ||
            __builtin_add_overflow(*number, **at - '0', number)) {
            return false;
        }
    }
    return *at > first;
}

static bool is_day(uint64_t number)
{
    return number <= UINT32_MAX && civil_day_exists((uint32_t)number);
}

bool printout_name_find(struct bytes text, struct printout_name *name)
{
    char line[NAME_SIZE] = {0};
    char kind[NAME_SIZE] = {0};
    const uint8_t *key = text.size > 0 ? memmem(text.data, text.size, KEY, strlen(KEY)) : NULL;
    if (key == NULL) {
        return false;
    }
    const size_t rest = text.size - (size_t)(key - text.data) - strlen(KEY);
    memcpy(line, key + strlen(KEY), rest < NAME_SIZE ? rest : NAME_SIZE - 1);
    const char *at = line + strcspn(line, ".");
    memcpy(kind, line, (size_t)(at - line));
    uint64_t *const numbers[NUMBERS] = {
        &name->id, &name->when, &name->index, &name->epoch, &name->size};
    bool ok = printout_find_kind(kind, &name->kind) && name->kind != PRINTOUT_DIARIES &&
        name->kind != PRINTOUT_ASKED && name->kind != PRINTOUT_CARDS &&
        name->kind != PRINTOUT_FOUNDER;
    for (size_t i = 0; ok && i < NUMBERS; i++) {
        ok = take_number(&at, numbers[i]);
    }
    uint64_t day = 0;
    name->printed_day = take_number(&at, &day) && is_day(day) ? (uint32_t)day : 0;
    return ok && name->id != 0 && name->index != 0 && name->size != 0 &&
        (!printout_name_has_day(name->kind) || is_day(name->when));
}
