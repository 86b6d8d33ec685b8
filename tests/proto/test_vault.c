/* The portals' key: logins, codes, and hashes that nobody else can use. */
#include "proto/credentials/keys.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <string.h>
#include <sys/stat.h>

static const struct keys_owner anna = {.school = 77, .person = 41};

struct fixture {
    struct tmpdir dir;
    const char *path;
    struct keys keys;
};

static int set_up(void **state)
{
    static struct fixture f;
    struct error err;
    tmpdir_make(&f.dir);
    f.path = tmpdir_path(&f.dir, "key");
    assert_int_equal(keys_create(f.path, &err), STATUS_OK);
    assert_int_equal(keys_open(&f.keys, f.path, &err), STATUS_OK);
    *state = &f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    tmpdir_remove(&f->dir);
    return 0;
}

static void a_key_is_its_owners_alone_and_never_replaced(void **state)
{
    struct fixture *f = *state;
    struct error err = {0};
    struct stat stat_;
    assert_int_equal(stat(f->path, &stat_), 0);
    assert_int_equal(stat_.st_mode & 0777, 0600);
    assert_int_equal(keys_create(f->path, &err), STATUS_EXISTS);
    assert_int_equal(chmod(f->path, 0640), 0);
    assert_int_equal(keys_open(&f->keys, f->path, &err), STATUS_INVALID);
}

static void a_hash_opens_only_for_its_person_and_under_its_key(void **state)
{
    struct fixture *f = *state;
    struct keys other = f->keys;
    char hash[KEYS_HASH_SIZE], sealed[KEYS_SEALED_SIZE], opened[KEYS_HASH_SIZE];
    const struct keys_owner boris = {.school = 77, .person = 42};
    const struct keys_owner elsewhere = {.school = 78, .person = 41};
    assert_true(keys_hash("тайна", hash));
    assert_ptr_equal(strstr(hash, "$argon2id$v=19$m=32768,t=3,p=1$"), hash);
    keys_seal(&f->keys, &anna, hash, sealed);
    assert_null(strstr(sealed, "argon"));
    assert_true(keys_unseal(&f->keys, &anna, sealed, opened));
    assert_true(keys_verify(opened, "тайна"));
    assert_false(keys_verify(opened, "тайнa"));
    assert_false(keys_unseal(&f->keys, &boris, sealed, opened));
    assert_false(keys_unseal(&f->keys, &elsewhere, sealed, opened));
    other.seal_key[0] ^= 1;
    assert_false(keys_unseal(&other, &anna, sealed, opened));
    assert_false(keys_unseal(&f->keys, &anna, "", opened));
}

static bool same_login(const struct fixture *f, const char *a, const char *b)
{
    uint8_t x[KEYS_LOGIN_SIZE], y[KEYS_LOGIN_SIZE];
    keys_login(&f->keys, 77, a, x);
    keys_login(&f->keys, 77, b, y);
    return memcmp(x, y, sizeof x) == 0;
}

static void a_login_is_known_however_it_is_typed(void **state)
{
    const struct fixture *f = *state;
    assert_true(same_login(f, "Ёлкина  Рая ", " елкина рая"));
    assert_true(same_login(f, "ПЯТНИЦА Петр", "пятница пётр"));
    assert_true(same_login(f, "Head", "head"));
    assert_false(same_login(f, "иванова анна", "ивановаанна"));
    assert_false(same_login(f, "иванова анна", "иванова яна"));
    assert_false(same_login(f, "\xd0", "")); /* Half a letter ends the text, and no more. */
}

static void a_login_of_another_school_is_another(void **state)
{
    const struct fixture *f = *state;
    uint8_t x[KEYS_LOGIN_SIZE], y[KEYS_LOGIN_SIZE];
    keys_login(&f->keys, 77, "head", x);
    keys_login(&f->keys, 78, "head", y);
    assert_memory_not_equal(x, y, sizeof x);
}

static void a_code_is_typed_with_or_without_hyphens(void **state)
{
    char code[KEYS_CODE_SIZE], other[KEYS_CODE_SIZE];
    char typed[] = "4821 9930-1754";
    (void)state;
    keys_make_code(code);
    keys_make_code(other);
    assert_int_equal(strlen(code), KEYS_CODE_SIZE - 1);
    assert_true(code[4] == '-' && code[9] == '-');
    assert_string_not_equal(code, other);
    keys_clean_code(typed);
    assert_string_equal(typed, "482199301754");
}

static void a_mark_is_of_one_login_and_key(void **state)
{
    struct fixture *f = *state;
    struct keys other = f->keys;
    uint8_t anna_login[KEYS_LOGIN_SIZE], boris_login[KEYS_LOGIN_SIZE];
    char mark[KEYS_MARK_SIZE];
    keys_login(&f->keys, 77, "анна", anna_login);
    keys_login(&f->keys, 77, "борис", boris_login);
    keys_mark(&f->keys, anna_login, UINT64_MAX - 5, mark);
    assert_int_equal(strlen(mark), KEYS_MARK_SIZE - 1);
    assert_true(keys_is_mark(&f->keys, anna_login, mark));
    assert_false(keys_is_mark(&f->keys, boris_login, mark));
    other.browser_key[0] ^= 1;
    assert_false(keys_is_mark(&other, anna_login, mark));
    mark[0] = mark[0] == '1' ? '2' : '1';
    assert_false(keys_is_mark(&f->keys, anna_login, mark));
    assert_false(keys_is_mark(&f->keys, anna_login, ""));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_key_is_its_owners_alone_and_never_replaced),
        TEST(a_hash_opens_only_for_its_person_and_under_its_key),
        TEST(a_login_is_known_however_it_is_typed),
        TEST(a_login_of_another_school_is_another),
        TEST(a_code_is_typed_with_or_without_hyphens),
        TEST(a_mark_is_of_one_login_and_key),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
