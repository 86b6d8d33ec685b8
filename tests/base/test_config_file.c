/* The reader of configuration, with a table of its own. */
#include "tests/lib/config_fixture.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_SIZE = 1024, ITEM_SIZE = 32, ITEMS_MAX = 4, FILE_SIZE = 16 << 10 };

struct sample {
    char text[TEXT_SIZE], other[ITEM_SIZE];
    uint64_t size;
    int64_t time_ms;
    char items[ITEMS_MAX][ITEM_SIZE];
    unsigned item_count;
};

static const struct config_key keys[] = {
    {"a", "text", CONFIG_TEXT, CONFIG_FIELD(struct sample, text)},
    {"a", "item", CONFIG_TEXT, CONFIG_LIST(struct sample, items, item_count)},
    {"a", "size", CONFIG_NUMBER, CONFIG_FIELD(struct sample, size), .low = 2, .high = 999,
        .unit = 10, .otherwise = "5"},
    {"b", "text", CONFIG_TEXT, CONFIG_FIELD(struct sample, other)},
    {"b", "time", CONFIG_DURATION, CONFIG_FIELD(struct sample, time_ms), .otherwise = "1 s"},
    {0},
};

static struct config_fixture f;
static struct sample sample;

static int set_up(void **state)
{
    (void)state;
    config_fixture_open(&f);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    config_fixture_close(&f);
    return 0;
}

/* Returns the number of faults. */
static unsigned read_file(struct config_file *file)
{
    sample = (struct sample){0};
    config_set_defaults(keys, &sample);
    config_file_read(file, keys, &sample);
    return file->faults;
}

static unsigned read_text(const char *text)
{
    return read_file(config_fixture_write(&f, text));
}

struct form {
    const char *file, *text;
};

static void expect_texts(const struct form *forms, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        (void)read_text(forms[i].file);
        assert_string_equal(config_fixture_said(&f), "");
        assert_string_equal(sample.text, forms[i].text);
    }
}

/* The releases of formats 1 and 2 read these files in this way. */
static void the_forms_of_the_releases_keep_their_meaning(void **state)
{
    (void)state;
    static const struct form forms[] = {
        {"[a]\ntext=x", "x"}, {"[a]\ntext: x\n", "x"}, {"[a]\ntext:x=y:z\n", "x=y:z"},
        {"[a]\ntext = x:y=z\n", "x:y=z"}, {"[a]\ntext\t=\tX  y \t\n", "X  y"},
        {"; one\n# two\n[a] ; three\n  ; four\ntext = x ; five\n  # six\n", "x"},
        {"[a];one\ntext = x\t;two\n", "x"}, {"[a]#one\ntext = x;y#z\n", "x;y#z"},
        {"[a]\ntext =;x\n", ";x"}, {"[a]\ntext =#x\n", "#x"}, {"[a]\ntext = x\\\n", "x\\"},
        {"  [a]\n  text = x\n", "x"}, {"[a]\n  text:x\n", "x"}, {"[a]\n[b]\n[a]\ntext = x\n", "x"},
        {"\xef\xbb\xbf[a]\r\ntext = x\r\n", "x"}, {"# one\rtwo\n[a]\ntext = x\n", "x"},
        {"# \xf8\xea\xee\xeb\xe0\n[a]\ntext = \xf8\n", "\xf8"}, /* Windows-1251 */
        {"[a]\ntext = школа Р\n", "школа Р"}, /* The last byte is that of a no-break space. */
    };
    expect_texts(forms, sizeof forms / sizeof *forms);
}

static void files_are_read_as_people_write_them(void **state)
{
    (void)state;
    static const struct form forms[] = {
        {"[a]\ntext = x # remark = 1\n", "x"},
        {"[a]\nsize = 7\n  text = x\n", "x"},
        {"[a]\nitem = i\n  text: x\n", "x"},
        {"[b]\ntext = y\n  [a] # remark\n  text = x\n", "x"},
        {"[a]\ntext =\n    x\n", "x"},
        {"[ A ]\nText = X\n", "X"},
        {"[a]\rtext = x\r", "x"},
        {"[a]\n\xc2\xa0text\xc2\xa0=\xc2\xa0x\xc2\xa0# remark\n", "x"},
        {"[b]\n\xef\xbb\xbf[a]\ntext = x\n", "x"},
    };
    expect_texts(forms, sizeof forms / sizeof *forms);
}

static void every_fault_is_named_with_its_line(void **state)
{
    (void)state;
    assert_int_equal(read_text("x = 1\n[a]\ntxet = x\n  more\nsize = 1\nsize = 1000\nsize = -5\n"
                               "size = 99999999999999999999\nwords\n[c]\nx = 1\ny = 2\n[b\n"
                               "[b]\nsize = 3\ntime = 5\n= 1\ntext =\ntime = 0\n  \x1b[2J\n"),
        14);
    config_fixture_expect(&f, ":1: ", "before the first section; the sections are [a], [b]");
    config_fixture_expect(&f, ":3: ", "[a] has no key 'txet'; its keys are text, item, size");
    for (int line = 5; line <= 8; line++) {
        char place[8];
        snprintf(place, sizeof place, ":%d: ", line);
        config_fixture_expect(&f, place, "size needs a number from 2 to 999");
    }
    config_fixture_expect(&f, ":9: ", "'words' is neither");
    config_fixture_expect(&f, ":10: ", "there is no section [c]");
    config_fixture_expect(&f, ":13: ", "'[b' is neither");
    config_fixture_expect(&f, ":15: ", "size belongs under a line such as [a]");
    config_fixture_expect(&f, ":16: ", "such as 24 h");
    config_fixture_expect(&f, ":17: ", "neither");
    config_fixture_expect(&f, ":18: ", "a text of 1 to 31 bytes");
    config_fixture_expect(&f, ":20: ", "continues the key above it");
    assert_null(strchr(config_fixture_said(&f), '\x1b'));
    assert_int_equal(sample.size, 50);
}

static void what_may_be_a_mistake_is_a_warning(void **state)
{
    (void)state;
    assert_int_equal(
        read_text("[a]\ntext = x\ntext = y\n  z\n[c]\n[b] time = 2 s\ntext = \"q\"\n"), 0);
    assert_int_equal(f.file.warnings, 5);
    config_fixture_expect(&f, ":3: warning: ", "this line replaces that of line 2");
    config_fixture_expect(&f, ":4: warning: ", "this indented line replaces that of line 3");
    config_fixture_expect(&f, ":5: warning: ", "no section [c]");
    config_fixture_expect(&f, ":6: warning: ", "'time = 2 s' after the section is ignored");
    config_fixture_expect(&f, ":7: warning: ", "quotes");
    assert_string_equal(sample.text, "z");
    assert_string_equal(sample.other, "\"q\"");
}

static void what_does_not_fit_is_a_fault(void **state)
{
    (void)state;
    char text[FILE_SIZE];
    assert_int_equal(read_text("[a]\nitem = 1\n 2\n 3\nitem = 4\nitem = 5\n"), 1);
    config_fixture_expect(&f, ":6: ", "at most 4 values: leave out '5'");
    snprintf(text, sizeof text, "[a]\n#%08000d\ntext = %0*d\n", 0, TEXT_SIZE - 1, 0);
    assert_int_equal(read_text(text), 0);
    assert_int_equal(strlen(sample.text), TEXT_SIZE - 1);
    snprintf(text, sizeof text, "[a]\n#%08000d\ntext = %0*d\n", 0, TEXT_SIZE, 0);
    assert_int_equal(read_text(text), 1);
    config_fixture_expect(&f, ":3: ", "1 to 1023 bytes");
}

static void a_file_that_is_no_text_is_refused(void **state)
{
    (void)state;
    static const char nul[] = "[a]\n\0text = x\ntext = y\0z\n# \0\nsize = 3\n\0\0";
    assert_int_equal(read_file(config_fixture_write_bytes(&f, bytes_of(nul, sizeof nul))), 2);
    config_fixture_expect(&f, ":3: ", "'text = y?z' is neither");
    assert_int_equal(read_text("\xff\xfe["), 1);
    config_fixture_expect(&f, ": ", "save it as UTF-8");
    assert_int_equal(read_file(config_fixture_name(&f, "/dev/zero")), 1);
    config_fixture_expect(&f, ": ", "larger than 1 MiB");
    assert_int_equal(read_file(config_fixture_name(&f, "/")), 1);
    config_fixture_expect(&f, ": ", "Is a directory");
    assert_int_equal(read_file(config_fixture_name(&f, "no/such.conf")), 1);
    config_fixture_expect(&f, ": ", "No such file");
    assert_false(f.file.is_read);
}

static void utf16_gives_letters_of_every_size(void **state)
{
    (void)state;
    /* The last letter is a surrogate pair. */
    static const uint16_t text[] = {0xfeff, '[', 'a', ']', '\r', '\n', 't', 'e', 'x', 't', '=', 'z',
        0x44f, 0x2116, 0xd83c, 0xdfeb};
    const size_t size = sizeof text;
    assert_int_equal(read_file(config_fixture_write_bytes(&f, bytes_of(text, size))), 0);
    assert_string_equal(sample.text, "zя№\U0001f3eb");
    assert_int_equal(read_file(config_fixture_write_bytes(&f, bytes_of(text, size - 2))), 1);
    config_fixture_expect(&f, ": ", "save it as UTF-8");
}

/* ---- any way to write the same settings ---- */

struct writer {
    struct random_stream random;
    char text[FILE_SIZE];
    const char *line_end;
    int lines;
};

#define PICK(w, ...)                              \
    ((const char *[]){__VA_ARGS__})[random_below( \
        &(w)->random, sizeof((const char *[]){__VA_ARGS__}) / sizeof(const char *))]

static void add(struct writer *w, const char *text)
{
    size_t used = strlen(w->text);
    assert_true(snprintf(w->text + used, FILE_SIZE - used, "%s", text) < (int)(FILE_SIZE - used));
}

static void end_line(struct writer *w)
{
    add(w, PICK(w, "", "", " ", " # a = b", "\t; [b]", " #", " # я ; x"));
    add(w, w->line_end);
    w->lines++;
    while (random_below(&w->random, 4) == 0) {
        add(w, PICK(w, "", "  ", "#text = no", "  ; [b]", "# школа"));
        add(w, w->line_end);
        w->lines++;
    }
}

static void add_setting(struct writer *w, const char *name, const char *value)
{
    add(w, PICK(w, "", "", " ", "\t", "    "));
    add(w, name);
    add(w, PICK(w, "=", " = ", "\t=\t", ": ", " : "));
    add(w, value);
    end_line(w);
}

static void write_sample(struct writer *w, struct sample *wanted)
{
    char number[ITEM_SIZE];
    add(w, PICK(w, "[a]", " [a]", "[A]", "[ a ]"));
    end_line(w);
    wanted->item_count = random_below(&w->random, ITEMS_MAX + 1);
    for (unsigned i = 0; i < wanted->item_count; i++) {
        snprintf(
            wanted->items[i], ITEM_SIZE, "%s", PICK(w, "h:1", "[::1]:2", "text:3", "a b", "x#y"));
        if (i > 0 && random_below(&w->random, 2) == 0) {
            add(w, PICK(w, " ", "\t"));
            add(w, wanted->items[i]);
            end_line(w);
        } else {
            add_setting(w, PICK(w, "item", "ITEM"), wanted->items[i]);
        }
    }
    for (unsigned left = 1 + random_below(&w->random, 300), used = 0; left > 0; left--) {
        const char *piece = used == 0 ? "t" : PICK(w, "x", " y", "#", ";", "=", ":", "[", "]", "ж");
        used += (unsigned)snprintf(wanted->text + used, TEXT_SIZE - used, "%s", piece);
    }
    add_setting(w, PICK(w, "text", "Text"), wanted->text);
    wanted->size = 2 + random_below(&w->random, 998);
    snprintf(number, sizeof number, "%s%" PRIu64, PICK(w, "", "00"), wanted->size);
    add_setting(w, "size", number);
    add(w, PICK(w, "[b]", "\t[b]"));
    end_line(w);
    add_setting(w, "time", PICK(w, "2 min", "120s"));
}

/* The text has only letters of one and two bytes. */
static size_t encode(struct writer *w, uint8_t out[2 * FILE_SIZE])
{
    enum { UTF8, UTF16_LE, UTF16_BE, ENCODINGS };
    unsigned encoding = random_below(&w->random, ENCODINGS);
    bool has_mark = random_below(&w->random, 2) == 0;
    if (encoding == UTF8) {
        return (size_t)snprintf(
            (char *)out, FILE_SIZE, "%s%s", has_mark ? "\xef\xbb\xbf" : "", w->text);
    }
    size_t size = 0;
    for (const uint8_t *at = (const uint8_t *)w->text; *at != 0; has_mark = false, size += 2) {
        unsigned letter = has_mark ? 0xfeff : *at++;
        if (!has_mark && letter >= 0x80) {
            letter = (letter & 0x1f) << 6 | (*at++ & 0x3fU);
        }
        out[size + (encoding == UTF16_BE)] = (uint8_t)letter;
        out[size + (encoding == UTF16_LE)] = (uint8_t)(letter >> 8);
    }
    return size;
}

static void every_way_to_write_the_settings_gives_the_same_values(void **state)
{
    (void)state;
    enum { SEEDS = 2000 };
    static uint8_t content[2 * FILE_SIZE];
    for (uint64_t seed = 0; seed < SEEDS; seed++) {
        struct writer w = {.random = {seed}};
        struct sample wanted = {.time_ms = 120000};
        char place[ITEM_SIZE];
        w.line_end = PICK(&w, "\n", "\r\n", "\r");
        write_sample(&w, &wanted);
        wanted.size *= 10;
        snprintf(place, sizeof place, ":%d: ", w.lines + 1);
        add_setting(&w, "colour", "red");
        (void)read_file(config_fixture_write_bytes(&f, bytes_of(content, encode(&w, content))));
        bool is_equal = strcmp(sample.text, wanted.text) == 0 && sample.size == wanted.size &&
            sample.time_ms == wanted.time_ms && sample.item_count == wanted.item_count &&
            memcmp(sample.items, wanted.items, sizeof wanted.items) == 0;
        if (!is_equal || f.file.faults != 1 || f.file.warnings != 0) {
            fail_msg("seed %" PRIu64 ":\n%s\n%s", seed, w.text, config_fixture_said(&f));
        }
        config_fixture_expect(&f, place, "no key 'colour'");
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(the_forms_of_the_releases_keep_their_meaning),
        TEST_WITH_FIXTURE(files_are_read_as_people_write_them),
        TEST_WITH_FIXTURE(every_fault_is_named_with_its_line),
        TEST_WITH_FIXTURE(what_may_be_a_mistake_is_a_warning),
        TEST_WITH_FIXTURE(what_does_not_fit_is_a_fault),
        TEST_WITH_FIXTURE(a_file_that_is_no_text_is_refused),
        TEST_WITH_FIXTURE(utf16_gives_letters_of_every_size),
        TEST_WITH_FIXTURE(every_way_to_write_the_settings_gives_the_same_values),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
