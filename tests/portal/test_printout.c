/* The checkpoint of a printout is found in whatever scanners and mail programs make of it. */
#include "documents/printout/printout_name.h"
#include "portal/witness/printed_proof.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const char NOTE[] =
    "zhurnal/00112233445566778899aabbccddeeff/77/1\n58412\n"
    "CsUYapGGPo4dkMgIAUqom/Xajj7h2fB2MPA3j2jxq2I=\n\n"
    "— zhurnal/00112233445566778899aabbccddeeff "
    "Az3grlgtzPICa5OS8npVmf1Myq/5IZniMp+ZJurmRDeOoRDe4URYN7u5/Zhcyv2q1gGzGku9n"
    "To+zyWE+xeMcTOAYQ8=\n";

#define PICK(list) (list)[(size_t)rand_r(&seed) % (sizeof(list) / sizeof *(list))]

static void other_spaces_and_dashes_give_the_same_note(void **state)
{
    static const char *const spaces[] = {"\n", "\r\n", " ", "\t", "\r\n> > ", "\xc2\xa0", "\n\n\n"};
    static const char *const dashes[] = {"—", "-", "--", "", "вЂ”", "\x97", "???"};
    static const char *const around[] = {
        "", "\"", "Отметка 5.\r\n-- \r\nSee zhurnal/ 1 2 3\n", "\xef\xbb\xbf", "QR-Code:", " )."};
    (void)state;
    for (unsigned round = 1; round <= 2000; round++) {
        char text[1024], *at = text;
        struct printed_proof printed;
        unsigned seed = round;
        at = stpcpy(at, PICK(around));
        for (const char *c = NOTE; *c != '\0'; c++) {
            if (strncmp(c, "—", strlen("—")) == 0) {
                at = stpcpy(at, PICK(dashes));
                c += strlen("—") - 1;
            } else if (*c == '\n' || *c == ' ') {
                at = stpcpy(at, PICK(spaces));
            } else {
                *at++ = *c;
            }
        }
        at = stpcpy(at, PICK(around));
        assert_true(printed_proof_read(bytes_of(text, (size_t)(at - text)), &printed));
        assert_string_equal(printed.note, NOTE);
        assert_int_equal(printed.checkpoint.size, 58412);
    }
}

static void a_text_without_a_whole_checkpoint_is_refused(void **state)
{
    static char long_word[4 * PRINTOUT_NOTE_SIZE];
    struct printed_proof printed;
    (void)state;
    size_t signature = (size_t)(strrchr(NOTE, ' ') - NOTE);
    for (size_t size = 0; size <= signature; size++) {
        assert_false(printed_proof_read(bytes_of(NOTE, size), &printed));
    }
    memset(long_word, 'A', sizeof long_word);
    memcpy(long_word, NOTE, signature + 1);
    assert_false(printed_proof_read(bytes_of(long_word, sizeof long_word), &printed));
}

static void a_code_gives_its_name_and_its_checkpoint(void **state)
{
    static const enum printout_kind kinds[] = {PRINTOUT_PAGE, PRINTOUT_DIARY, PRINTOUT_LIST,
        PRINTOUT_SHEET, PRINTOUT_JOURNAL, PRINTOUT_CARD, PRINTOUT_LEAVER, PRINTOUT_COUNCIL};
    static const char *const addresses[] = {"", "https://zhurnal.example/77/"};
    static const uint64_t numbers[] = {1, 41, 9007199254740991, UINT64_MAX};
    unsigned seed = 1;
    (void)state;
    for (unsigned round = 0; round < 300; round++) {
        char code[1024] = {0};
        struct printout_name found, name = {.kind = PICK(kinds), .when = 20261123};
        struct printed_proof printed;
        name.id = PICK(numbers);
        name.index = PICK(numbers);
        name.epoch = PICK(numbers);
        name.size = PICK(numbers);
        FILE *out = fmemopen(code, sizeof code, "w");
        printout_name_write(out, PICK(addresses), &name);
        (void)fprintf(out, "\n%s", NOTE);
        assert_int_equal(fclose(out), 0);
        assert_true(printout_name_find(bytes_of(code, strlen(code)), &found));
        assert_true(found.kind == name.kind && found.id == name.id && found.when == name.when &&
            found.index == name.index && found.epoch == name.epoch && found.size == name.size);
        assert_true(printed_proof_read(bytes_of(code, strlen(code)), &printed));
        assert_string_equal(printed.note, NOTE);
    }
}

static void a_damaged_name_is_none(void **state)
{
    static const char *const texts[] = {"", NOTE, "paper=", "paper=card", "paper=card.41.0.9.1",
        "paper=card.41.0.9.1.", "paper=cards.41.0.9.1.9", "paper=poem.41.0.9.1.9",
        "paper=card.0.0.9.1.9", "paper=card.41.0.0.1.9", "paper=card.-1.0.9.1.9",
        "paper=card.18446744073709551657.0.9.1.9", "paper=diary.41.20261399.9.1.9",
        "paper=diary.41.4315228419.9.1.9"};
    struct printout_name name;
    (void)state;
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++) {
        if (printout_name_find(bytes_of(texts[i], strlen(texts[i])), &name)) {
            fail_msg("%s is taken", texts[i]);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(other_spaces_and_dashes_give_the_same_note),
        cmocka_unit_test(a_text_without_a_whole_checkpoint_is_refused),
        cmocka_unit_test(a_code_gives_its_name_and_its_checkpoint),
        cmocka_unit_test(a_damaged_name_is_none),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
