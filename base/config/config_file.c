#include "base/config/config_file.h"

#include "base/control_chars.h"
#include "base/duration.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { DECIMAL = 10, MESSAGE_SIZE = 1024, NAMES_SIZE = 256, NEEDS_SIZE = 96 };

/* ---- messages ---- */

__attribute__((format(printf, 4, 0))) static void print(
    const struct config_file *file, int line, const char *label, const char *format, va_list values)
{
    char text[MESSAGE_SIZE];
    (void)vsnprintf(text, sizeof text, format, values);
    for (size_t at = 0, size = strlen(text); at < size; at++) {
        uint32_t character;
        memset(text + at, '?', control_chars_at(text + at, size - at, &character));
    }
    char place[sizeof ":-2147483648"] = "";
    if (line > 0) {
        (void)snprintf(place, sizeof place, ":%d", line);
    }
    (void)fprintf(
        file->messages, "%s: %s%s: %s%s\n", file->program, file->path, place, label, text);
}

void config_fault(struct config_file *file, int line, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    print(file, line, "", format, values);
    va_end(values);
    file->faults++;
}

void config_warn(struct config_file *file, int line, const char *format, ...)
{
    va_list values;
    va_start(values, format);
    print(file, line, "warning: ", format, values);
    va_end(values);
    file->warnings++;
}

/* ---- the table ---- */

uint64_t config_section_number(const char *section)
{
    char *end;
    const char *digits = section + strcspn(section, " \t");
    digits += strspn(digits, " \t");
    errno = 0;
    uint64_t number = strtoull(digits, &end, DECIMAL);
    return digits[0] >= '1' && digits[0] <= '9' && *end == '\0' && errno == 0 ? number : 0;
}

static bool is_section(const char *of_table, const char *section)
{
    size_t word = strcspn(of_table, " ");
    return strcmp(of_table, section) == 0 ||
        (of_table[word] == ' ' && strcspn(section, " \t") == word &&
            strncmp(of_table, section, word) == 0 && config_section_number(section) != 0);
}

/* Returns the key's row, or NULL. If name is NULL, returns the first row of the section. */
static const struct config_key *find(
    const struct config_key *keys, const char *section, const char *name)
{
    for (const struct config_key *key = keys; key->section != NULL; key++) {
        if (is_section(key->section, section) &&
            (name == NULL || key->name == NULL || strcmp(key->name, name) == 0)) {
            return key;
        }
    }
    return NULL;
}

/* Lists the keys of a section. If section is NULL, lists the sections. */
static const char *list_names(
    const struct config_key *keys, const char *section, char names[NAMES_SIZE])
{
    names[0] = '\0';
    for (const struct config_key *key = keys; key->section != NULL; key++) {
        size_t used = strlen(names);
        const char *comma = used > 0 ? ", " : "";
        if (section == NULL && key == find(keys, key->section, NULL)) {
            (void)snprintf(names + used, NAMES_SIZE - used, "%s[%s]", comma, key->section);
        } else if (section != NULL && is_section(key->section, section)) {
            (void)snprintf(names + used, NAMES_SIZE - used, "%s%s", comma, key->name);
        }
    }
    return names;
}

int config_line(const struct config_file *file, const char *section, const char *name)
{
    const struct config_key *key = find(file->keys, section, name);
    assert(key != NULL);
    return file->lines[key - file->keys];
}

/* ---- values ---- */

static bool parse_text(const char *text, char *field, size_t size)
{
    bool fits = text[0] != '\0' && strlen(text) < size;
    if (fits) {
        memcpy(field, text, strlen(text) + 1);
    }
    return fits;
}

static bool parse_number(const struct config_key *key, const char *text, uint64_t *field)
{
    char *end;
    errno = 0;
    uint64_t number = strtoull(text, &end, DECIMAL);
    bool fits = text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0 &&
        number >= key->low && number <= key->high;
    if (fits) {
        *field = number * (key->unit > 0 ? key->unit : 1);
    }
    return fits;
}

static bool parse_duration(const struct config_key *key, const char *text, int64_t *field)
{
    int64_t ms = 0;
    bool fits = (key->low == 0 && strcmp(text, "0") == 0) || duration_parse(text, &ms);
    if (fits) {
        *field = ms;
    }
    return fits;
}

static bool parse(const struct config_key *key, const struct ini_line *line, void *field)
{
    switch (key->type) {
    case CONFIG_TEXT:
    case CONFIG_PATH:
        return parse_text(line->value, field, key->size);
    case CONFIG_NUMBER:
        assert(key->size == sizeof(uint64_t));
        return parse_number(key, line->value, field);
    case CONFIG_DURATION:
        assert(key->size == sizeof(int64_t));
        return parse_duration(key, line->value, field);
    case CONFIG_PARSED:
    default:
        return key->parse(line, field);
    }
}

static const char *needs_of(const struct config_key *key, char text[NEEDS_SIZE])
{
    switch (key->type) {
    case CONFIG_TEXT:
    case CONFIG_PATH:
        (void)snprintf(text, NEEDS_SIZE, "a %s of 1 to %zu bytes",
            key->type == CONFIG_PATH ? "path" : "text", key->size - 1);
        return text;
    case CONFIG_NUMBER:
        (void)snprintf(
            text, NEEDS_SIZE, "a number from %" PRIu64 " to %" PRIu64, key->low, key->high);
        return text;
    case CONFIG_DURATION:
        return key->low == 0 ? "0 or a time such as 24 h, 30 min or 7 d"
                             : "a time such as 24 h, 30 min or 7 d";
    case CONFIG_PARSED:
    default:
        return key->needs;
    }
}

static int set(
    const struct config_key *key, const struct ini_line *line, void *config, struct error *err)
{
    char needs[NEEDS_SIZE];
    unsigned none = 0;
    unsigned *count = key->most > 0 ? (void *)((char *)config + key->count_offset) : &none;
    if (key->most > 0 && *count == key->most) {
        return error_set(err, STATUS_INVALID, "%s takes at most %u values: leave out '%.100s'",
            key->name != NULL ? key->name : key->section, key->most, line->value);
    }
    if (parse(key, line, (char *)config + key->offset + *count * key->size)) {
        ++*count;
        return STATUS_OK;
    }
    return key->name != NULL ? error_set(err, STATUS_INVALID, "%s needs %s, not '%.100s'",
                                   key->name, needs_of(key, needs), line->value)
                             : error_set(err, STATUS_INVALID, "[%s] needs %s, not '%.40s = %.100s'",
                                   key->section, key->needs, line->name, line->value);
}

int config_set(
    const struct config_key *keys, const struct ini_line *line, void *config, struct error *err)
{
    const struct config_key *key = find(keys, line->section, line->name);
    assert(key != NULL);
    return set(key, line, config, err);
}

void config_set_defaults(const struct config_key *keys, void *config)
{
    for (const struct config_key *key = keys; key->section != NULL; key++) {
        assert(key - keys < CONFIG_KEYS_MAX);
        if (key->otherwise != NULL) {
            const struct ini_line line = {.name = key->name, .value = key->otherwise};
            int status = set(key, &line, config, NULL);
            assert(status == STATUS_OK && key->most == 0);
        }
    }
}

/* ---- lines ---- */

/* Returns advice if the name is not ASCII: a Cyrillic letter may look exactly like a Latin one. */
static const char *letter_advice(const char *name)
{
    for (; *name != '\0'; name++) {
        if ((unsigned char)*name > SCHAR_MAX) {
            return " (it has a Cyrillic or other letter that is not Latin: type it again)";
        }
    }
    return "";
}

/* Lists the sections that have a key with this name. */
static const char *list_homes(
    const struct config_key *keys, const char *name, char homes[NAMES_SIZE])
{
    homes[0] = '\0';
    for (const struct config_key *key = keys; key->section != NULL; key++) {
        size_t used = strlen(homes);
        if (key->name != NULL && strcmp(key->name, name) == 0) {
            (void)snprintf(
                homes + used, NAMES_SIZE - used, "%s[%s]", used > 0 ? " or " : "", key->section);
        }
    }
    return homes;
}

/* Reports an unknown or misplaced key. advice is appended if no section has a key of this name. */
static void refuse_name(struct config_file *file, const struct ini_line *line, const char *advice)
{
    char names[NAMES_SIZE];
    char homes[NAMES_SIZE];
    if (list_homes(file->keys, line->name, homes)[0] != '\0') {
        size_t used = strlen(list_names(file->keys, line->section, names));
        config_fault(file, line->number, "%s belongs under a line such as %s%s%s", line->name,
            homes, used > 0 ? "; the keys of this section are " : "", names);
    } else if (line->section[0] == '\0') {
        config_fault(file, line->number,
            "'%.80s' comes before the first section; the sections are %s", line->name,
            list_names(file->keys, NULL, names));
    } else {
        config_fault(file, line->number, "[%s] has no key '%.80s'%s; its keys are %s%s",
            line->section, line->name, letter_advice(line->name),
            list_names(file->keys, line->section, names), advice);
    }
}

/* Returns advice to append to the message about a refused value, or "". */
static const char *value_advice(const struct config_key *key, const char *value)
{
    if (strchr(value, '#') != NULL) {
        return ": put a space before # to begin a comment";
    }
    return key->most > 0 && strchr(value, ',') != NULL ? ": write one value per line" : "";
}

/* Whether the last value of a list of addresses or names equals an earlier one. */
static bool is_repeated(const struct config_key *key, const void *config)
{
    if (key->most == 0 || key->name == NULL || key->type != CONFIG_PARSED) {
        return false;
    }
    const char *values = (const char *)config + key->offset;
    const unsigned *count = (const void *)((const char *)config + key->count_offset);
    for (unsigned i = 0; i + 1 < *count; i++) {
        if (memcmp(values + i * key->size, values + (*count - 1) * key->size, key->size) == 0) {
            return true;
        }
    }
    return false;
}

/* A directory such as "/srv/disk #2" must not be read as "/srv/disk" and a comment. */
static const char *path_of(struct config_file *file, const struct ini_line *line)
{
    if (line->with_remark == NULL || access(line->with_remark, F_OK) != 0) {
        return line->value;
    }
    config_warn(file, line->number,
        "'%s' exists, so its # does not begin a comment. To be safe, give it a name without ' #'",
        line->with_remark);
    return line->with_remark;
}

static void take_setting(
    struct config_file *file, struct ini_line line, const char *advice, void *config)
{
    struct error err;
    const struct config_key *key = find(file->keys, line.section, line.name);
    if (key == NULL) {
        if (!line.continues) {
            refuse_name(file, &line, advice);
        }
        return;
    }
    int *before = &file->lines[key - file->keys];
    if (key->type == CONFIG_PATH) {
        line.value = path_of(file, &line);
    }
    if (set(key, &line, config, &err) != STATUS_OK) {
        config_fault(file, line.number, "%s%s%s",
            line.continues ? "this indented line continues the key above it: " : "", err.text,
            value_advice(key, line.value));
    } else if (is_repeated(key, config)) {
        config_warn(file, line.number, "%s has the value '%.100s' already: did you mean another?",
            key->name, line.value);
    } else if (*before != 0 && key->most == 0) {
        config_warn(file, line.number, "%s has one value, and %s replaces that of line %d",
            key->name, line.continues ? "this indented line" : "this line", *before);
    } else if (line.value[0] == '"' || line.value[0] == '\'') {
        config_warn(
            file, line.number, "quotes are a part of the value: write %s without them", line.name);
    }
    *before = line.number;
}

/* Returns false if the program has no such section. An unknown section is harmless if empty. */
static bool take_section(
    struct config_file *file, const struct ini_line *line, bool is_empty, const char *advice)
{
    char names[NAMES_SIZE];
    if (line->value[0] != '\0') {
        config_warn(file, line->number,
            "'%.80s' after the section is ignored: give it its own line", line->value);
    }
    if (find(file->keys, line->section, NULL) != NULL) {
        return true;
    }
    (is_empty ? config_warn : config_fault)(file, line->number,
        "there is no section [%.80s]%s; the sections are %s%s", line->section,
        letter_advice(line->section), list_names(file->keys, NULL, names), advice);
    return false;
}

static void take_lines(struct config_file *file, const struct ini *ini, void *config)
{
    bool is_known = true; /* An unknown section is reported once, not for each of its keys. */
    const struct config_key *above = NULL; /* The last key of this section. */
    for (size_t i = 0; i < ini->count; i++) {
        const struct ini_line *line = &ini->lines[i];
        char advice[NAMES_SIZE] = "";
        if (line->lacks_indent && above != NULL && above->most > 0 && above->name != NULL) {
            (void)snprintf(advice, sizeof advice,
                ". For another value of %s, indent this line, or write %s = before it", above->name,
                above->name);
        }
        if (line->kind == INI_SECTION) {
            is_known = take_section(
                file, line, i + 1 == ini->count || line[1].kind == INI_SECTION, advice);
            above = NULL;
        } else if (line->kind == INI_NONSENSE) {
            config_fault(file, line->number,
                "'%.80s' is neither a [section] nor a name = value; a comment begins with #%s",
                line->value, advice);
        } else if (is_known) {
            const struct config_key *key = find(file->keys, line->section, line->name);
            above = key != NULL ? key : above;
            take_setting(file, *line, advice, config);
        }
    }
}

/* Fills file->configured. If a key occurs twice, its last line counts. */
static void list_keys(struct config_file *file, const struct ini *ini)
{
    file->configured[0] = '\0';
    for (size_t i = 0; file->is_read && i < ini->count; i++) {
        const struct ini_line *line = &ini->lines[i];
        const struct config_key *key =
            line->kind == INI_SETTING ? find(file->keys, line->section, line->name) : NULL;
        if (key != NULL && file->lines[key - file->keys] == line->number) {
            config_keys_add(file->configured, key->section, key->name != NULL ? key->name : "ID",
                key->is_secret || key->most > 0 ? NULL : line->value);
        }
    }
}

void config_file_read(struct config_file *file, const struct config_key *keys, void *config)
{
    struct ini ini;
    struct error err;
    file->keys = keys;
    file->is_read = ini_load(&ini, file->path, &err) == STATUS_OK;
    if (file->is_read) {
        take_lines(file, &ini, config);
    } else {
        config_fault(file, 0, "%s", err.text);
    }
    list_keys(file, &ini);
    ini_close(&ini);
    for (const struct config_key *key = keys; file->is_read && key->section != NULL; key++) {
        if (key->is_required && file->lines[key - keys] == 0) {
            config_fault(file, 0, "set %s under [%s]", key->name, key->section);
        }
    }
}
