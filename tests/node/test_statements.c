/* What a node keeps for witnesses. tests/process/test_witness.py tests the call itself. */
#include "node/service/statements.h"
#include "proto/proof/witness_files.h"
#include "rpc/cluster/signed_settings/settings_sign.h"
#include "tests/lib/certificates.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"
#include <zhurnal/v1/proof.pb-c.h>

#include <stdio.h>
#include <stdlib.h>

enum { CLUSTER = 0xc1, SCHOOL = 77, TIME = 1790000000 };

struct fixture {
    struct tmpdir dir;
    struct authority *authority;
    struct signed_settings *settings;
    uint8_t cluster[UUID_SIZE];
    struct note_signer log_signer;
    struct statements statements;
    bool saves;
    Zhurnal__V1__GetProofResponse *served;
};

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    *state = f;
    tls_library_init();
    tmpdir_make(&f->dir);
    f->authority = certificates_authority(CLUSTER);
    assert_int_equal(
        signed_settings_create(&f->settings, authority_certificate(f->authority), NULL), STATUS_OK);
    memset(f->cluster, CLUSTER, UUID_SIZE);
    assert_int_equal(note_signer_make(&f->log_signer, "log", NOTE_KEY_LOG, NULL), STATUS_OK);
    statements_open(&f->statements, f->dir.path, f->cluster);
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    zhurnal__v1__get_proof_response__free_unpacked(f->served, NULL);
    statements_close(&f->statements);
    signed_settings_destroy(f->settings);
    authority_destroy(f->authority);
    tmpdir_remove(&f->dir);
    free(f);
    return 0;
}

static struct note_signer witness_named(const char *name)
{
    struct note_signer signer;
    assert_int_equal(note_signer_make(&signer, name, NOTE_KEY_WITNESS, NULL), STATUS_OK);
    return signer;
}

static int put(struct fixture *f, const struct note_signer *witness, uint64_t school, int64_t time,
    bool is_alarm)
{
    struct witness_alarm alarm = {.word = WITNESS_CHANGED, .entry = 1, .shown.school = school};
    struct statement statement;
    struct statement_place *place = NULL;
    struct buffer note = {0};
    char key[NOTE_KEY_TEXT_SIZE];
    memcpy(alarm.shown.cluster, f->cluster, UUID_SIZE);
    if (is_alarm) {
        assert_int_equal(alarm_sign(&alarm, witness, time, &note), STATUS_OK);
    } else {
        assert_int_equal(checkpoint_sign(&alarm.shown, &f->log_signer, &note), STATUS_OK);
        assert_int_equal(signed_note_cosign(&note, witness, time), STATUS_OK);
    }
    assert_int_equal(buffer_append(&note, "", 1), STATUS_OK);
    int status = statement_read(&f->statements, note_key_text(&witness->key, key),
        (const char *)note.bytes, &statement, NULL);
    buffer_deinit(&note);
    if (status == STATUS_OK) {
        status = statement_begin(&f->statements, f->settings, &statement, &place, NULL);
    }
    if (status == STATUS_OK) {
        assert_int_equal(
            statement_begin(&f->statements, f->settings, &statement, &place, NULL), STATUS_BUSY);
        assert_true(!f->saves || statement_save(f->statements.folder, &statement, NULL) == 0);
        statement_end(place, &statement);
    }
    return status;
}

static size_t serve(struct fixture *f, uint64_t school)
{
    struct buffer encoded = {0};
    assert_int_equal(statements_encode(&f->statements, school, &encoded), STATUS_OK);
    zhurnal__v1__get_proof_response__free_unpacked(f->served, NULL);
    f->served = zhurnal__v1__get_proof_response__unpack(NULL, encoded.size, encoded.bytes);
    assert_non_null(f->served);
    buffer_deinit(&encoded);
    return f->served->n_witnesses;
}

static void restart(struct fixture *f)
{
    statements_close(&f->statements);
    statements_open(&f->statements, f->dir.path, f->cluster);
}

static void a_statement_from_the_future_holds_no_other_back(void **state)
{
    struct fixture *f = *state;
    const struct note_signer region = witness_named("region");
    assert_int_equal(put(f, &region, SCHOOL, 4 * (int64_t)TIME, false), STATUS_OK);
    assert_int_equal(put(f, &region, SCHOOL, TIME, false), STATUS_OK);
}

static void the_newest_of_each_kind_stays_over_a_restart(void **state)
{
    struct fixture *f = *state;
    const struct note_signer region = witness_named("..");
    f->saves = true;
    assert_int_equal(put(f, &region, SCHOOL, TIME, false), STATUS_OK);
    assert_int_equal(put(f, &region, SCHOOL, TIME + 2, true), STATUS_OK);
    assert_int_equal(put(f, &region, SCHOOL, TIME + 4, false), STATUS_OK);
    restart(f);
    assert_int_equal(put(f, &region, SCHOOL, TIME + 3, false), STATUS_PRECONDITION);
    assert_int_equal(put(f, &region, SCHOOL, TIME + 1, true), STATUS_PRECONDITION);
    assert_true(serve(f, SCHOOL + 1) == 0 && serve(f, SCHOOL) == 1);
    assert_non_null(strstr(f->served->witnesses[0]->alarm, "word changed"));
    assert_non_null(strstr(f->served->witnesses[0]->cosigned, "— .. "));

    assert_int_equal(
        witness_file_extend(f->statements.folder, "77-...statement", 90, bytes_of("x", 1), NULL),
        STATUS_OK);
    restart(f);
    assert_int_equal(serve(f, SCHOOL), 0);
}

static void a_new_key_must_be_later_than_all_of_the_old_one(void **state)
{
    struct fixture *f = *state;
    const struct note_signer old = witness_named("region");
    const struct note_signer new = witness_named("region");
    assert_int_equal(put(f, &old, SCHOOL, TIME, true), STATUS_OK);
    assert_int_equal(put(f, &new, SCHOOL, TIME, false), STATUS_PRECONDITION);
    assert_int_equal(put(f, &new, SCHOOL, TIME + 1, false), STATUS_OK);
    assert_int_equal(put(f, &old, SCHOOL, TIME, true), STATUS_PRECONDITION);
    assert_int_equal(serve(f, SCHOOL), 1);
    assert_string_equal(f->served->witnesses[0]->alarm, "");
}

static void a_witness_fills_only_its_own_places(void **state)
{
    struct fixture *f = *state;
    const struct note_signer region = witness_named("region");
    const struct note_signer greedy = witness_named("greedy");
    assert_int_equal(put(f, &region, SCHOOL, TIME, true), STATUS_OK);
    for (uint64_t school = 0; school < STATEMENTS_OF_WITNESS_MAX; school++) {
        assert_int_equal(put(f, &greedy, school, TIME, false), STATUS_OK);
    }
    assert_int_equal(put(f, &greedy, STATEMENTS_OF_WITNESS_MAX, TIME, false), STATUS_FULL);
    assert_int_equal(put(f, &greedy, SCHOOL, TIME + 1, false), STATUS_OK);
    assert_int_equal(put(f, &region, SCHOOL + 1, TIME, false), STATUS_OK);
    assert_int_equal(serve(f, SCHOOL), 2);
    f->cluster[0]++;
    assert_int_equal(put(f, &region, SCHOOL, TIME + 1, false), STATUS_INVALID);
}

static void a_school_has_only_so_many_witnesses(void **state)
{
    struct fixture *f = *state;
    for (int i = 0; i <= STATEMENTS_OF_SCHOOL_MAX; i++) {
        char name[NOTE_NAME_SIZE];
        (void)snprintf(name, sizeof name, "w%d", i);
        const struct note_signer witness = witness_named(name);
        assert_int_equal(put(f, &witness, SCHOOL, TIME, false),
            i < STATEMENTS_OF_SCHOOL_MAX ? STATUS_OK : STATUS_FULL);
    }
    assert_int_equal(serve(f, SCHOOL), STATEMENTS_OF_SCHOOL_MAX);
    const struct settings_signer signer = {
        .settings = f->settings, .authority = f->authority, .now_ms = (int64_t)TIME * 1000};
    assert_int_equal(signed_settings_revoke(&signer, IDENTITY_WITNESS, "w0", NULL), STATUS_OK);
    const struct note_signer next = witness_named("next");
    assert_int_equal(put(f, &next, SCHOOL, TIME, false), STATUS_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(a_statement_from_the_future_holds_no_other_back),
        TEST_WITH_FIXTURE(the_newest_of_each_kind_stays_over_a_restart),
        TEST_WITH_FIXTURE(a_new_key_must_be_later_than_all_of_the_old_one),
        TEST_WITH_FIXTURE(a_witness_fills_only_its_own_places),
        TEST_WITH_FIXTURE(a_school_has_only_so_many_witnesses),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
