#include "rpc/cluster/health/findings.h"

#include "base/duration.h"
#include "base/time_text.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

const struct finding_row finding_rows[FINDING_KEYS] = {
#define FINDING(key, cause, action, ru_cause, ru_action) \
    {#key, {cause, ru_cause}, {action, ru_action}},
#define PHRASE(name, english, russian) {.key = #name, .cause = {english, russian}},
#define SENT(...)
#include "rpc/cluster/health/findings.def"
#undef FINDING
#undef PHRASE
#undef SENT
};

static const struct finding_row sent_rows[] = {
#define FINDING(...)
#define PHRASE(...)
#define SENT(english, russian) {.cause = {english, russian}},
#include "rpc/cluster/health/findings.def"
    {0}};

enum { UTF8_KIND = 0xc0, UTF8_FOLLOWS = 0x80, ITEMS_SHOWN = 20, NUMBER_SIZE = 24 };

/* Separates the items of a list, which may contain commas themselves. */
static const char BETWEEN[] = "\x1f";
static const char NAME_ENDS[] = "}.?";

/* A text that is cut inside a character could not be shown as JSON. */
static void append(char *out, size_t room, const char *text, size_t size)
{
    const size_t used = strlen(out);
    assert(used < room);
    size_t kept = size < room - used ? size : room - used - 1;
    while (kept > 0 && kept < size && ((uint8_t)text[kept] & UTF8_KIND) == UTF8_FOLLOWS) {
        kept--;
    }
    memcpy(out + used, text, kept);
    out[used + kept] = '\0';
}

enum language language_of(const char *value)
{
    return strcmp(value, "ru") == 0 ? LANGUAGE_RUSSIAN : LANGUAGE_ENGLISH;
}

/* ---- the arguments of a row ---- */

/* The names of a row's arguments, in the order in which the English text first uses them. */
struct names {
    const char *at[FINDING_ARGUMENTS_MAX];
    bool is_list[FINDING_ARGUMENTS_MAX];
    unsigned count;
};

/* Returns the argument's index, or names->count if there is no such argument. */
static unsigned index_of(const struct names *names, const char *name)
{
    const size_t size = strcspn(name, NAME_ENDS);
    unsigned i = 0;
    while (i < names->count &&
        (strcspn(names->at[i], NAME_ENDS) != size || memcmp(names->at[i], name, size) != 0)) {
        i++;
    }
    return i;
}

static void add_names(struct names *names, const char *text)
{
    if (text == NULL) {
        return;
    }
    for (const char *brace = strchr(text, '{'); brace != NULL; brace = strchr(brace + 1, '{')) {
        const char *name = brace + 1;
        const unsigned i = index_of(names, name);
        assert(i < FINDING_ARGUMENTS_MAX);
        names->at[i] = name;
        names->is_list[i] |= name[strcspn(name, NAME_ENDS)] == '.';
        names->count += i == names->count;
    }
}

static struct names names_of(const struct finding_row *row)
{
    struct names names = {0};
    add_names(&names, row->cause[LANGUAGE_ENGLISH]);
    add_names(&names, row->action[LANGUAGE_ENGLISH]);
    return names;
}

/* ---- writing ---- */

static void write_detail(char *out, const struct detail *detail, enum language language)
{
    char more[2 * NUMBER_SIZE];
    for (const char *item = detail->in[language]; *item != '\0';) {
        const size_t size = strcspn(item, BETWEEN);
        append(out, FINDING_LINE_SIZE, item, size);
        append(out, FINDING_LINE_SIZE, ", ", item[size] != '\0' ? strlen(", ") : 0);
        item += size + (item[size] != '\0');
    }
    if (detail->left_out > 0) {
        (void)snprintf(more, sizeof more,
            language == LANGUAGE_RUSSIAN ? " и ещё %u" : " and %u more", detail->left_out);
        append(out, FINDING_LINE_SIZE, more, strlen(more));
    }
}

static void write_text(char *out, const char *text, const struct names *names,
    const struct detail *arguments, enum language language)
{
    for (;; text = strchr(text, '}') + 1) {
        const size_t size = strcspn(text, "{");
        append(out, FINDING_LINE_SIZE, text, size);
        if (text[size] == '\0') {
            return;
        }
        text += size + 1;
        const unsigned index = index_of(names, text);
        assert(index < names->count && index < FINDING_ARGUMENTS_MAX);
        const struct detail *detail = &arguments[index];
        const char *form = text + strcspn(text, NAME_ENDS);
        if (*form == '?') {
            form = (detail->more > 0 ? strchr(form, '|') : form) + 1;
            append(out, FINDING_LINE_SIZE, form, strcspn(form, "|}"));
        } else {
            write_detail(out, detail, language);
        }
    }
}

static bool begins_sentence(const char *text)
{
    return (text[0] >= 'A' && text[0] <= 'Z') || (strcmp(text, "А") >= 0 && strcmp(text, "а") < 0);
}

static void write_row(char line[FINDING_LINE_SIZE], const struct finding_row *row,
    const struct detail *arguments, enum language language)
{
    const struct names names = names_of(row);
    const char *action = row->action[language];
    line[0] = '\0';
    write_text(line, row->cause[language], &names, arguments, language);
    if (action != NULL) {
        const char *between = action[0] == ',' ? "" : begins_sentence(action) ? ". " : ": ";
        append(line, FINDING_LINE_SIZE, between, strlen(between));
        write_text(line, action, &names, arguments, language);
    }
}

const char *finding_text(
    const struct finding *finding, enum language language, char line[FINDING_LINE_SIZE])
{
    write_row(line, &finding_rows[finding->key], finding->arguments, language);
    return line;
}

/* ---- lists ---- */

static bool has_item(const struct detail *list, const char *item, size_t size)
{
    for (const char *at = list->in[LANGUAGE_ENGLISH]; *at != '\0';) {
        const size_t here = strcspn(at, BETWEEN);
        if (here == size && memcmp(at, item, size) == 0) {
            return true;
        }
        at += here + (at[here] != '\0');
    }
    return false;
}

/* Adds a new item to the list. It is left out in all languages if it does not fit in one. */
static void add_item(struct detail *list, const char *const item[LANGUAGES])
{
    const bool is_first = list->in[LANGUAGE_ENGLISH][0] == '\0';
    bool fits = true;
    if (has_item(list, item[LANGUAGE_ENGLISH], strcspn(item[LANGUAGE_ENGLISH], BETWEEN))) {
        return;
    }
    for (enum language each = 0; each < LANGUAGES && !is_first; each++) {
        fits = fits && list->more < ITEMS_SHOWN - 1 &&
            strlen(list->in[each]) + strcspn(item[each], BETWEEN) < DETAIL_SIZE - 1;
    }
    for (enum language each = 0; each < LANGUAGES && fits; each++) {
        append(list->in[each], DETAIL_SIZE, BETWEEN, is_first ? 0 : 1);
        append(list->in[each], DETAIL_SIZE, item[each], strcspn(item[each], BETWEEN));
    }
    list->more += !is_first;
    list->left_out += !fits;
}

void detail_add(struct detail *list, struct detail item)
{
    const char *at[LANGUAGES] = {item.in[LANGUAGE_ENGLISH], item.in[LANGUAGE_RUSSIAN]};
    while (*at[LANGUAGE_ENGLISH] != '\0') {
        add_item(list, at);
        for (enum language each = 0; each < LANGUAGES; each++) {
            at[each] += strcspn(at[each], BETWEEN);
            at[each] += *at[each] != '\0';
        }
    }
    list->more += item.left_out;
    list->left_out += item.left_out;
}

bool finding_has_list(enum finding_key key)
{
    const struct names names = names_of(&finding_rows[key]);
    bool has_list = false;
    for (unsigned i = 0; i < names.count; i++) {
        has_list = has_list || names.is_list[i];
    }
    return has_list;
}

void finding_join_lists(struct finding *into, const struct finding *other)
{
    const struct names names = names_of(&finding_rows[into->key]);
    for (unsigned i = 0; i < names.count && into->key == other->key; i++) {
        if (names.is_list[i]) {
            detail_add(&into->arguments[i], other->arguments[i]);
        }
    }
}

/* Only one list may differ: merging "host A, school 1" with "host B, school 2" would blame both
 * hosts for both schools. */
bool finding_merge(struct finding *into, const struct finding *other)
{
    const struct names names = names_of(&finding_rows[into->key]);
    unsigned differing = names.count;
    for (unsigned i = 0; i < names.count && into->key == other->key; i++) {
        if (strcmp(into->arguments[i].in[LANGUAGE_ENGLISH],
                other->arguments[i].in[LANGUAGE_ENGLISH]) == 0) {
            continue;
        }
        if (!names.is_list[i] || differing < names.count) {
            return false;
        }
        differing = i;
    }
    if (differing < names.count) {
        detail_add(&into->arguments[differing], other->arguments[differing]);
    }
    return into->key == other->key;
}

/* ---- arguments ---- */

struct detail detail_plain(const char *text)
{
    struct detail detail = {0};
    for (enum language each = 0; each < LANGUAGES; each++) {
        append(detail.in[each], DETAIL_SIZE, text, strlen(text));
    }
    return detail;
}

struct detail detail_number(uint64_t number)
{
    char text[NUMBER_SIZE];
    (void)snprintf(text, sizeof text, "%" PRIu64, number);
    return detail_plain(text);
}

static struct detail detail_of_row(const struct finding_row *row, const struct detail *arguments)
{
    char line[FINDING_LINE_SIZE];
    struct detail detail = {0};
    for (enum language each = 0; each < LANGUAGES; each++) {
        write_row(line, row, arguments, each);
        append(detail.in[each], DETAIL_SIZE, line, strlen(line));
    }
    return detail;
}

struct detail detail_of(const struct finding *phrase)
{
    return detail_of_row(&finding_rows[phrase->key], phrase->arguments);
}

static const char *russian_days(long count)
{
    const long last = count / 10 % 10 == 1 ? 0 : count % 10;
    return last == 1 ? "день" : last >= 2 && last <= 4 ? "дня" : "дней";
}

struct detail detail_duration(int64_t ms)
{
    char text[DURATION_SIZE];
    struct detail detail = detail_plain(duration_text(ms, text));
    const char *const units[][LANGUAGES] = {
        {"s", "с"}, {"min", "мин"}, {"h", "ч"}, {"d", russian_days(strtol(text, NULL, 10))}};
    const size_t unit = strcspn(text, " ") + 1;
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        if (strcmp(text + unit, units[i][LANGUAGE_ENGLISH]) == 0) {
            (void)snprintf(detail.in[LANGUAGE_RUSSIAN] + unit, DETAIL_SIZE - unit, "%s",
                units[i][LANGUAGE_RUSSIAN]);
        }
    }
    return detail;
}

struct detail detail_time(int64_t ms)
{
    char text[TIME_TEXT_SIZE];
    return detail_plain(time_text(ms, TIME_AS_MINUTE_UTC, text));
}

struct detail detail_date(int64_t ms)
{
    char text[TIME_TEXT_SIZE];
    (void)time_text(ms, TIME_AS_MINUTE_UTC, text);
    text[strlen("2027-01-31")] = '\0';
    return detail_plain(text);
}

/* ---- texts that were sent ---- */

/* Each argument takes the text up to the first occurrence of the pattern's next words. */
static bool match(const char *pattern, const char *text, struct detail *arguments)
{
    size_t size = strcspn(pattern, "{");
    if (strncmp(pattern, text, size) != 0) {
        return false;
    }
    while (pattern[size] != '\0') {
        text += size;
        pattern = strchr(pattern, '}') + 1;
        size = strcspn(pattern, "{");
        const char *end = size > 0 ? memmem(text, strlen(text), pattern, size) : strchr(text, '\0');
        if (end == NULL) {
            return false;
        }
        *arguments = (struct detail){0};
        append(arguments++->in[LANGUAGE_ENGLISH], DETAIL_SIZE, text, (size_t)(end - text));
        text = end;
    }
    return text[size] == '\0';
}

/* NOLINTNEXTLINE(misc-no-recursion): each argument is shorter than the text. */
struct detail detail_sent(const char *text)
{
    struct detail arguments[FINDING_ARGUMENTS_MAX + 1] = {0};
    for (const struct finding_row *row = sent_rows; row->cause[0] != NULL; row++) {
        if (match(row->cause[LANGUAGE_ENGLISH], text, arguments)) {
            for (unsigned i = 0; i < names_of(row).count; i++) {
                arguments[i] = detail_sent(arguments[i].in[LANGUAGE_ENGLISH]);
            }
            return detail_of_row(row, arguments);
        }
    }
    return detail_plain(text);
}
