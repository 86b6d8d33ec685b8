/* The checkpoint of a printout is found in whatever scanners and mail programs make of it. */
#include "portal/witness/printout.h"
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
        struct printout printout;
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
        assert_true(printout_read(bytes_of(text, (size_t)(at - text)), &printout));
        assert_string_equal(printout.note, NOTE);
        assert_int_equal(printout.checkpoint.size, 58412);
    }
}

static void a_text_without_a_whole_checkpoint_is_refused(void **state)
{
    static char long_word[4 * PRINTOUT_NOTE_SIZE];
    struct printout printout;
    (void)state;
    size_t signature = (size_t)(strrchr(NOTE, ' ') - NOTE);
    for (size_t size = 0; size <= signature; size++) {
        assert_false(printout_read(bytes_of(NOTE, size), &printout));
    }
    memset(long_word, 'A', sizeof long_word);
    memcpy(long_word, NOTE, signature + 1);
    assert_false(printout_read(bytes_of(long_word, sizeof long_word), &printout));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(other_spaces_and_dashes_give_the_same_note),
        cmocka_unit_test(a_text_without_a_whole_checkpoint_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
