/* Which passwords are easy to guess for somebody who knows the person and the school. */
#include "portal/auth/weak_password.h"
#include "tests/lib/test.h"

#include <stdlib.h>
#include <string.h>

static const char *const KNOWN[] = {
    "p.khizrieva", "Хизриева", "Патимат", "Гаджиевна", "МКОУ «Чиркейская СОШ № 2»"};

static bool is_weak(const char *password)
{
    return password_is_weak(password, KNOWN, sizeof KNOWN / sizeof *KNOWN);
}

static void the_portal_notices_what_a_pupil_would_try(void **state)
{
    static const char *const weak[] = {"1111111111", "1234567890", "qwertyuiop", "йцукенгшщз",
        "ЙЦУКЕНГШЩЗХЪ", "фывапролджэ", "password123", "учитель2026", "Учитель2026!", "exbntkm2026",
        "uchitel2026", "парольпароль", "Хизриева1985", "ПатиматГаджиевна", "patimat1985",
        "khizrieva123", "чиркейская2", "ӀӀӀӀӀӀӀӀӀӀӀӀ", "школа12345", "Natasha1985", "наташа1985",
        "Екатерина1980", "Александр2012", "владимирович"};
    (void)state;
    for (size_t i = 0; i < sizeof weak / sizeof *weak; i++) {
        if (!is_weak(weak[i])) {
            fail_msg("%s passes", weak[i]);
        }
    }
}

static void some_ordinary_words_are_enough(void **state)
{
    static const char *const good[] = {"ключ от сарая", "длинный пароль", "синий чайник летит",
        "correct horse battery staple", "k7Rm2xQp9w"};
    (void)state;
    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        if (is_weak(good[i])) {
            fail_msg("%s is called weak", good[i]);
        }
    }
    assert_false(password_is_weak("ПатиматГаджиевна", NULL, 0));
}

static void any_bytes_of_any_length_are_validated(void **state)
{
    char text[2000] = {0};
    const char *const known[] = {text, text};
    unsigned seed = 1;
    (void)state;
    memset(text, 'a', sizeof text - 1);
    assert_true(is_weak(text));
    for (unsigned round = 0; round < 100; round++) {
        for (size_t i = 0; i + 1 < sizeof text; i++) {
            text[i] = (char)(1 + rand_r(&seed) % 255);
        }
        assert_false(password_is_weak(text, known, 2));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_portal_notices_what_a_pupil_would_try),
        cmocka_unit_test(some_ordinary_words_are_enough),
        cmocka_unit_test(any_bytes_of_any_length_are_validated),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
