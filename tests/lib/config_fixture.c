#include "tests/lib/config_fixture.h"

#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_MAX = 32 << 10, WORDS_SIZE = 128 };

void config_fixture_open(struct config_fixture *f)
{
    *f = (struct config_fixture){0};
    tmpdir_make(&f->dir);
    snprintf(f->path, sizeof f->path, "%s", tmpdir_path(&f->dir, "test.conf"));
}

static void forget(struct config_fixture *f)
{
    if (f->file.messages != NULL) {
        (void)fclose(f->file.messages);
        free(f->said);
    }
}

void config_fixture_close(struct config_fixture *f)
{
    forget(f);
    tmpdir_remove(&f->dir);
}

struct config_file *config_fixture_name(struct config_fixture *f, const char *path)
{
    forget(f);
    f->file = (struct config_file){
        .program = "test", .path = path, .messages = open_memstream(&f->said, &f->said_size)};
    assert_non_null(f->file.messages);
    return &f->file;
}

struct config_file *config_fixture_write_bytes(struct config_fixture *f, struct bytes content)
{
    FILE *file = fopen(f->path, "we");
    assert_non_null(file);
    assert_int_equal(fwrite(content.data, 1, content.size, file), content.size);
    assert_int_equal(fclose(file), 0);
    return config_fixture_name(f, f->path);
}

struct config_file *config_fixture_write(struct config_fixture *f, const char *text)
{
    return config_fixture_write_bytes(f, bytes_of(text, strlen(text)));
}

const char *config_fixture_said(struct config_fixture *f)
{
    assert_int_equal(fflush(f->file.messages), 0);
    return f->said;
}

void config_fixture_expect(struct config_fixture *f, const char *place, const char *words)
{
    char start[sizeof f->path + WORDS_SIZE];
    snprintf(start, sizeof start, "test: %s%s", f->file.path, place);
    const char *said = config_fixture_said(f);
    for (const char *at = strstr(said, start); at != NULL; at = strstr(at + 1, start)) {
        if (memmem(at, strcspn(at, "\n"), words, strlen(words)) != NULL) {
            return;
        }
    }
    fail_msg("no message has '%s' and '%s':\n%s", place, words, said);
}

/* ---- the documents ---- */

static void load(const char *path, char text[TEXT_MAX])
{
    FILE *file = fopen(path, "re");
    assert_non_null(file); /* Tests run in the project's root. */
    size_t size = fread(text, 1, TEXT_MAX, file);
    assert_in_range(size, 1, TEXT_MAX - 1);
    text[size] = '\0';
    (void)fclose(file);
}

/* Whether the line is a setting or a section behind a #, and no sentence. */
static bool is_switched_off(const char *line)
{
    const char *name = line + strspn(line, "# ");
    const char *after = name + strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_");
    return line[0] == '#' && (name[0] == '[' || strncmp(after, " = ", 3) == 0);
}

static bool has_placeholder(const char *setting)
{
    const char *value = setting + strcspn(setting, "=\n");
    return *value == '=' && value[strspn(value, "= :-ABCDEFGHIJKLMNOPQRSTUVWXYZ")] == '\n';
}

static void expect_switched_on(struct config_fixture *f, int number, const char *const *companions)
{
    bool is_on = false;
    for (size_t i = 0; i < CONFIG_KEYS_MAX; i++) {
        is_on |= f->file.lines[i] == number;
    }
    unsigned allowed = 0;
    for (; *companions != NULL; companions++) {
        allowed += strstr(config_fixture_said(f), *companions) != NULL;
    }
    if (!is_on || f->file.faults + f->file.warnings != allowed) {
        fail_msg("line %d does not work without its #:\n%s", number, config_fixture_said(f));
    }
}

void config_fixture_try_example(struct config_fixture *f, const char *path,
    void (*read)(struct config_file *file), const char *const *companions)
{
    static char example[TEXT_MAX];
    static char one[TEXT_MAX];
    static char all[TEXT_MAX];
    load(path, example);
    all[0] = '\0';
    int number = 1;
    unsigned placeholders = 0;
    for (const char *line = example; *line != '\0'; line += strcspn(line, "\n") + 1, number++) {
        assert_non_null(strchr(line, '\n'));
        const char *kept = line + is_switched_off(line);
        snprintf(
            all + strlen(all), TEXT_MAX - strlen(all), "%.*s\n", (int)strcspn(kept, "\n"), kept);
        if (kept > line) {
            snprintf(one, sizeof one, "%.*s%s", (int)(line - example), example, kept);
            read(config_fixture_write(f, one));
            if (has_placeholder(kept)) {
                assert_int_equal(f->file.faults, 1);
                placeholders++;
            } else {
                expect_switched_on(f, number, companions);
            }
        }
    }
    read(config_fixture_write(f, all));
    assert_int_equal(f->file.faults + f->file.warnings, placeholders);
    for (const struct config_key *key = f->file.keys; key->section != NULL; key++) {
        if (f->file.lines[key - f->file.keys] == 0) {
            fail_msg("%s lacks %s under [%s]", path, key->name, key->section);
        }
    }
}

/* The text after `start`, up to the next `end`. */
static struct bytes part_of(struct bytes text, const char *start, const char *end)
{
    const uint8_t *from = memmem(text.data, text.size, start, strlen(start));
    if (from == NULL) {
        fail_msg("the man page lacks %s", start);
        return text;
    }
    from += strlen(start);
    size_t left = text.size - (size_t)(from - text.data);
    const uint8_t *to = memmem(from, left, end, strlen(end));
    return bytes_of(from, to != NULL ? (size_t)(to - from) : left);
}

static void expect_words(
    const struct config_key *key, struct bytes item, bool is_wanted, const char *words)
{
    if ((memmem(item.data, item.size, words, strlen(words)) != NULL) != is_wanted) {
        fail_msg("the man page must %ssay '%s' of %s under [%s]", is_wanted ? "" : "not ", words,
            key->name != NULL ? key->name : "the keys", key->section);
    }
}

static void check_item(const struct config_key *key, struct bytes item)
{
    char words[WORDS_SIZE];
    expect_words(key, item, key->is_required, "It is required.");
    expect_words(key, item, key->otherwise != NULL, "The default is ");
    if (key->otherwise != NULL) {
        snprintf(words, sizeof words, "The default is %s.", key->otherwise);
        expect_words(key, item, true, words);
    }
    snprintf(words, sizeof words, "at most %u.", key->most);
    expect_words(key, item, key->most > 0, words);
    snprintf(words, sizeof words, "from %" PRIu64 " to %" PRIu64 ".", key->low, key->high);
    expect_words(key, item, key->type == CONFIG_NUMBER && key->high < UINT64_MAX, words);
}

void config_fixture_check_man_page(const struct config_key *keys, const char *path)
{
    static char text[TEXT_MAX];
    char start[WORDS_SIZE];
    load(path, text);
    struct bytes all = part_of(bytes_of(text, strlen(text)), ".Sh CONFIGURATION\n", "\n.Sh ");
    size_t count = 0;
    for (const struct config_key *key = keys; key->section != NULL; key++, count++) {
        snprintf(start, sizeof start, ".Ss [%s]\n", key->section);
        struct bytes section = part_of(all, start, "\n.Ss ");
        snprintf(start, sizeof start, ".It Cm %s\n", key->name != NULL ? key->name : "");
        check_item(key, part_of(section, key->name != NULL ? start : ".It Ar ", "\n.It "));
    }
    size_t items = 0;
    for (size_t at = 0; at < all.size; at++) {
        items += strncmp((const char *)all.data + at, "\n.It ", strlen("\n.It ")) == 0;
    }
    assert_int_equal(items, count);
}
