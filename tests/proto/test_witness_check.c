/* A witness and its directory, against a node that shows whatever a test wants. */
#include "proto/proof/merkle.h"
#include "proto/proof/witness_check.h"
#include "proto/proof/witness_times.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { SCHOOL = 77, PAGE = 7, START = 1790000000, MINUTE = 60 };
enum { BLOCKS = 3, LONG = BLOCKS * WITNESS_BLOCK + 20, MOST = LONG + WITNESS_BLOCK + 64 };

struct fixture {
    struct tmpdir dir;
    struct note_signer log_signer, witness;
    struct note_keys log_keys;
    struct witness_check check;
    struct witness_school kept;
    struct witness_finding found;
    /* The node. */
    uint8_t leaves[MOST][SHA256_SIZE];
    size_t size;
    size_t page; /* So many leaves an answer has at most. */
    struct proof_recovery recoveries[4];
    size_t recovery_count;
    uint64_t school;
    bool signs_another_root, grows;
    struct buffer note;
    uint64_t made;       /* Leaves so far. */
    uint64_t first_sent; /* The lowest leaves_from of the last look. */
};

static void write_entries(struct fixture *f, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        assert_true(f->size < MOST);
        f->made++;
        merkle_leaf(bytes_of(&f->made, sizeof f->made), f->leaves[f->size++]);
    }
}

static void change(struct fixture *f, size_t entry)
{
    f->leaves[entry - 1][0] ^= 1;
}

static void declare_recovery(struct fixture *f, uint64_t kept)
{
    f->recoveries[f->recovery_count] =
        (struct proof_recovery){.epoch = f->recovery_count + 2, .kept = kept};
    f->recovery_count++;
}

static int ask(void *context, uint64_t from, struct witness_answer *answer, struct error *err)
{
    struct fixture *f = context;
    struct checkpoint checkpoint = {
        .school = f->school, .epoch = f->recovery_count + 1, .size = f->size};
    (void)err;
    merkle_root_of(bytes_of(f->leaves, f->size * SHA256_SIZE), checkpoint.root);
    checkpoint.root[0] ^= f->signs_another_root;
    buffer_clear(&f->note);
    assert_int_equal(checkpoint_sign(&checkpoint, &f->log_signer, &f->note), STATUS_OK);
    size_t count = from <= f->size ? f->size - from + 1 : 0;
    count = count < f->page ? count : f->page;
    *answer = (struct witness_answer){.checkpoint = buffer_bytes(&f->note),
        .history = {.leaves = bytes_of(f->leaves[count > 0 ? from - 1 : 0], count * SHA256_SIZE),
            .recoveries = f->recoveries,
            .recovery_count = f->recovery_count}};
    f->first_sent = from < f->first_sent ? from : f->first_sent;
    write_entries(f, f->grows);
    return STATUS_OK;
}

static int read_anew(struct fixture *f)
{
    witness_school_free(&f->kept);
    return witness_school_read_end(&f->kept, f->dir.path, SCHOOL, NULL);
}

/* Each look is a run of its own, a minute after the last. */
static int try_check(struct fixture *f, bool accept)
{
    assert_int_equal(read_anew(f), STATUS_OK);
    f->check.now += MINUTE;
    f->check.accept = accept;
    f->first_sent = UINT64_MAX;
    return witness_check(&f->check, &f->kept, &f->found, NULL);
}

static void check(struct fixture *f, enum witness_word word, uint64_t entry)
{
    assert_int_equal(try_check(f, false), STATUS_OK);
    assert_int_equal(f->found.comparison.word, word);
    assert_int_equal(f->found.comparison.entry, entry);
}

static bool accept_alarm(struct fixture *f)
{
    assert_int_equal(try_check(f, true), STATUS_OK);
    assert_int_equal(read_anew(f), STATUS_OK);
    assert_int_equal(witness_school_alarm(&f->kept) == NULL, f->found.accepted);
    return f->found.accepted;
}

/* 0: the checkpoint on the disk has no cosignature. */
static int64_t cosigned_at(struct fixture *f)
{
    struct checkpoint checkpoint;
    int64_t time = 0;
    assert_int_equal(read_anew(f), STATUS_OK);
    (void)checkpoint_open_cosigned(
        buffer_bytes(&f->kept.held.note), &f->witness.key, &checkpoint, &time, NULL);
    return time;
}

static const struct witness_alarm *alarm_of(struct fixture *f)
{
    static const struct witness_alarm none;
    assert_int_equal(read_anew(f), STATUS_OK);
    const struct witness_case *open = witness_school_alarm(&f->kept);
    return open != NULL ? &open->alarm : &none;
}

/* The witness has seen 10 entries at its first look, and 20 at its second. */
static int set_up(void **state)
{
    char name[CHECKPOINT_KEY_NAME_SIZE];
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    *state = f;
    tmpdir_make(&f->dir);
    checkpoint_key_name(f->check.cluster, name);
    assert_int_equal(note_signer_make(&f->log_signer, name, NOTE_KEY_LOG, NULL), STATUS_OK);
    assert_int_equal(note_signer_make(&f->witness, "region", NOTE_KEY_WITNESS, NULL), STATUS_OK);
    f->log_keys = (struct note_keys){.count = 1, .keys = {f->log_signer.key}};
    f->school = SCHOOL;
    f->page = PAGE;
    f->check = (struct witness_check){.school = SCHOOL,
        .log_keys = &f->log_keys,
        .signer = &f->witness,
        .now = START,
        .ask = ask,
        .context = f};
    for (int i = 0; i < 2; i++) {
        write_entries(f, 10);
        check(f, WITNESS_SAME, 0);
    }
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    witness_school_free(&f->kept);
    buffer_deinit(&f->note);
    tmpdir_remove(&f->dir);
    free(f);
    return 0;
}

static void it_fetches_only_new_leaves_and_cosigns(void **state)
{
    struct fixture *f = *state;
    write_entries(f, 20);
    f->grows = true;
    check(f, WITNESS_SAME, 0);
    assert_true(f->first_sent == 21 && f->found.added == 20 && f->size > 40);
    assert_int_equal(cosigned_at(f), f->check.now);
    assert_int_equal(f->kept.held.checkpoint.size, 40);
    assert_true(witness_file_exists(f->kept.path, "checkpoints/2026-09-21"));
}

static void it_names_the_first_changed_entry(void **state)
{
    struct fixture *f = *state;
    int64_t before = cosigned_at(f);
    change(f, 12);
    change(f, 15);
    check(f, WITNESS_CHANGED, 12);
    const struct witness_alarm *alarm = alarm_of(f);
    assert_true(alarm->entry == 12 && alarm->differing == 2 && alarm->held == 20);
    assert_true(alarm->seen == START + 2 * MINUTE && alarm->raised == f->check.now);
    write_entries(f, 3);
    check(f, WITNESS_CHANGED, 12);
    assert_true(!f->found.raised && f->kept.case_count == 1);
    assert_int_equal(cosigned_at(f), before);

    assert_true(accept_alarm(f));
    assert_int_equal(cosigned_at(f), f->check.now);
    assert_int_equal(witness_times_seen(&f->kept, 11), START + 2 * MINUTE);
    assert_int_equal(witness_times_seen(&f->kept, 12), f->check.now);
    check(f, WITNESS_SAME, 0);
    assert_true(f->kept.case_count == 1 && f->kept.held.checkpoint.size == 23);
}

static void a_recovery_explains_only_what_is_beyond_its_limit(void **state)
{
    struct fixture *f = *state;
    declare_recovery(f, 15);
    f->size = 15;
    check(f, WITNESS_LOST, 16);
    assert_int_equal(alarm_of(f)->differing, 5);
    change(f, 15);
    check(f, WITNESS_CHANGED, 15);
    assert_int_equal(alarm_of(f)->word, WITNESS_CHANGED);
}

static void a_known_recovery_explains_nothing_until_it_is_taken_back(void **state)
{
    struct fixture *f = *state;
    declare_recovery(f, 5);
    check(f, WITNESS_SAME, 0);
    change(f, 9);
    check(f, WITNESS_CHANGED, 9);
    f->recovery_count = 0; /* The cluster from before the recovery lives on. */
    check(f, WITNESS_LOST, 9);
    assert_int_equal(alarm_of(f)->word, WITNESS_CHANGED);
}

static void behind_is_an_alarm_after_an_hour(void **state)
{
    struct fixture *f = *state;
    f->size = 18;
    check(f, WITNESS_BEHIND, 19);
    f->size = 20;
    f->check.now += WITNESS_BEHIND_SECONDS;
    check(f, WITNESS_SAME, 0);
    f->size = 19;
    check(f, WITNESS_BEHIND, 20);
    f->check.now += WITNESS_BEHIND_SECONDS - 2 * MINUTE;
    assert_int_equal(try_check(f, true), STATUS_OK);
    assert_true(f->kept.case_count == 0 && f->kept.held.checkpoint.size == 20);
    check(f, WITNESS_BEHIND, 20);
    assert_true(alarm_of(f)->word == WITNESS_BEHIND && alarm_of(f)->entry == 20);
    write_entries(f, 1);
    check(f, WITNESS_CHANGED, 20);
    assert_int_equal(alarm_of(f)->word, WITNESS_CHANGED);
}

static void only_a_person_ends_an_alarm(void **state)
{
    struct fixture *f = *state;
    change(f, 3);
    check(f, WITNESS_CHANGED, 3);
    change(f, 3);
    check(f, WITNESS_SAME, 0);
    assert_true(alarm_of(f)->entry == 3 && cosigned_at(f) < alarm_of(f)->raised);
    assert_true(accept_alarm(f));
    assert_int_equal(cosigned_at(f), f->check.now);
}

static void nobody_accepts_what_he_has_not_seen(void **state)
{
    struct fixture *f = *state;
    change(f, 8);
    assert_false(accept_alarm(f));
    write_entries(f, 5);
    check(f, WITNESS_CHANGED, 8);
    change(f, 23); /* The witness saw this entry only during the alarm. */
    assert_false(accept_alarm(f));
    f->size--;
    check(f, WITNESS_CHANGED, 8);
    assert_int_equal(f->kept.case_count, 2);
    assert_false(accept_alarm(f));
    assert_true(accept_alarm(f));
}

static void a_bad_answer_teaches_nothing(void **state)
{
    struct fixture *f = *state;
    int64_t before = cosigned_at(f);
    write_entries(f, 1);
    f->signs_another_root = true;
    assert_int_equal(try_check(f, false), STATUS_CORRUPT);
    f->signs_another_root = false;
    f->school++;
    assert_int_equal(try_check(f, false), STATUS_INVALID);
    f->school--;
    f->log_keys.count = 0;
    assert_int_equal(try_check(f, false), STATUS_NOT_FOUND);
    f->log_keys.count = 1;
    f->check.cluster[0]++;
    assert_int_equal(try_check(f, false), STATUS_INVALID);
    assert_true(cosigned_at(f) == before && f->kept.case_count == 0);
}

static void it_cosigns_nothing_that_is_not_on_the_disk(void **state)
{
    struct fixture *f = *state;
    int64_t before = cosigned_at(f);
    write_entries(f, 5);
    /* The leaves are written, and then the next file fails, as in a crash. */
    assert_int_equal(mkdir(tmpdir_path(&f->dir, "77/.new"), 0700), 0);
    assert_int_equal(try_check(f, false), STATUS_IO);
    assert_true(cosigned_at(f) == before && f->kept.held.checkpoint.size == 20);
    assert_int_equal(rmdir(tmpdir_path(&f->dir, "77/.new")), 0);
    f->size = 20;
    write_entries(f, 2);
    check(f, WITNESS_SAME, 0);
    assert_true(cosigned_at(f) == f->check.now && f->kept.held.checkpoint.size == 22);
}

static void a_crash_while_accepting_keeps_the_old_history(void **state)
{
    struct fixture *f = *state;
    change(f, 4);
    check(f, WITNESS_CHANGED, 4);
    assert_int_equal(mkdir(tmpdir_path(&f->dir, "77/.new"), 0700), 0);
    assert_int_equal(try_check(f, true), STATUS_IO);
    assert_int_equal(rmdir(tmpdir_path(&f->dir, "77/.new")), 0);
    check(f, WITNESS_CHANGED, 4);
    assert_true(accept_alarm(f));
    check(f, WITNESS_SAME, 0);
}

static void a_damaged_directory_is_not_taken_for_a_new_one(void **state)
{
    static const char *const names[] = {"checkpoint", "leaves", "recoveries"};
    struct fixture *f = *state;
    char folder[WITNESS_PATH_SIZE];
    memcpy(folder, f->kept.path, sizeof folder);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        struct buffer good = {0};
        assert_int_equal(witness_file_read(folder, names[i], NOTE_SIZE_MAX, &good, NULL), 0);
        assert_int_equal(witness_file_remove(folder, names[i], NULL), STATUS_OK);
        assert_int_equal(read_anew(f), STATUS_CORRUPT);
        assert_int_equal(witness_file_replace(folder, names[i], bytes_of("x\n", 2), NULL), 0);
        assert_int_equal(read_anew(f), STATUS_CORRUPT);
        assert_int_equal(witness_file_replace(folder, names[i], buffer_bytes(&good), NULL), 0);
        assert_int_equal(read_anew(f), STATUS_OK);
        buffer_deinit(&good);
    }
}

/* ---- a long history ---- */

static void make_long(struct fixture *f)
{
    f->page = WITNESS_BLOCK - 1;
    write_entries(f, LONG - f->size);
    check(f, WITNESS_SAME, 0);
}

static void flip_byte(const struct fixture *f, const char *name, size_t at)
{
    struct buffer file = {0};
    assert_int_equal(witness_file_read(f->kept.path, name, SIZE_MAX, &file, NULL), STATUS_OK);
    assert_true(at < file.size);
    ((uint8_t *)(uintptr_t)buffer_bytes(&file).data)[at] ^= 1;
    assert_int_equal(witness_file_replace(f->kept.path, name, buffer_bytes(&file), NULL), 0);
    buffer_deinit(&file);
}

static void assert_whole(struct fixture *f)
{
    struct witness_school all;
    assert_int_equal(witness_school_read(&all, f->dir.path, SCHOOL, NULL), STATUS_OK);
    assert_int_equal(all.held.leaves.size, f->size * SHA256_SIZE);
    assert_memory_equal(buffer_bytes(&all.held.leaves).data, f->leaves, all.held.leaves.size);
    witness_school_free(&all);
}

static void a_look_reads_only_the_end_of_a_long_history(void **state)
{
    /* These pass the end of a block, and stop at it. */
    static const size_t news[] = {0, 5, WITNESS_BLOCK - 26, 1, 0, 1, 30};
    struct fixture *f = *state;
    make_long(f);
    for (size_t i = 0; i < sizeof news / sizeof *news; i++) {
        size_t held = f->size;
        write_entries(f, news[i]);
        check(f, WITNESS_SAME, 0);
        assert_true(f->first_sent == held + 1 && f->found.added == news[i]);
        assert_in_range(f->kept.held.leaves.size / SHA256_SIZE, 1, WITNESS_BLOCK + news[i]);
        assert_whole(f);
    }
    assert_int_equal(witness_times_seen(&f->kept, f->size), f->check.now);
}

static void it_names_a_changed_entry_of_an_old_block(void **state)
{
    struct fixture *f = *state;
    make_long(f);
    change(f, WITNESS_BLOCK + 3);
    check(f, WITNESS_CHANGED, WITNESS_BLOCK + 3);
    assert_true(accept_alarm(f));
    check(f, WITNESS_SAME, 0);
    assert_int_equal(witness_copy_skipped(&f->kept.held), BLOCKS * WITNESS_BLOCK);
    change(f, LONG);
    check(f, WITNESS_CHANGED, LONG);
    assert_true(accept_alarm(f));
    assert_whole(f);
}

static void it_names_where_a_long_history_was_cut(void **state)
{
    struct fixture *f = *state;
    make_long(f);
    f->size = LONG - 1;
    check(f, WITNESS_BEHIND, LONG);
    f->size = 100;
    check(f, WITNESS_BEHIND, 101);
}

static void looks_find_damage_in_each_old_block(void **state)
{
    struct fixture *f = *state;
    make_long(f);
    for (size_t block = 0; block < BLOCKS; block++) {
        size_t at = (block * WITNESS_BLOCK + 9) * SHA256_SIZE;
        flip_byte(f, "leaves", at);
        for (int checks = 1; read_anew(f) == STATUS_OK; checks++) {
            assert_true(checks < BLOCKS);
            check(f, WITNESS_SAME, 0);
        }
        assert_int_equal(read_anew(f), STATUS_CORRUPT);
        flip_byte(f, "leaves", at);
    }
}

static void the_file_of_blocks_is_made_anew(void **state)
{
    struct fixture *f = *state;
    make_long(f);
    for (int is_missing = 0; is_missing < 2; is_missing++) {
        if (is_missing) {
            assert_int_equal(witness_file_remove(f->kept.path, "blocks", NULL), STATUS_OK);
        } else {
            flip_byte(f, "blocks", 50);
        }
        check(f, WITNESS_SAME, 0);
        assert_int_equal(witness_copy_skipped(&f->kept.held), 0);
        check(f, WITNESS_SAME, 0);
        assert_int_equal(witness_copy_skipped(&f->kept.held), BLOCKS * WITNESS_BLOCK);
    }
}

static void it_knows_when_it_saw_each_entry_after_many_looks(void **state)
{
    enum { LOOKS = 600 }; /* Their lines are more than a look reads. */
    struct fixture *f = *state;
    struct buffer lines = {0};
    make_long(f);
    for (int i = 1; i <= LOOKS; i++) {
        char line[32];
        int size = snprintf(line, sizeof line, "%d %d\n", START - LOOKS + i, i);
        assert_int_equal(buffer_append(&lines, line, (size_t)size), STATUS_OK);
    }
    assert_int_equal(buffer_append(&lines, "179", 3), STATUS_OK); /* As after a crash. */
    assert_int_equal(witness_file_replace(f->kept.path, "seen", buffer_bytes(&lines), NULL), 0);
    write_entries(f, 1);
    check(f, WITNESS_SAME, 0);
    for (int i = 1; i <= LOOKS; i++) {
        assert_int_equal(witness_times_seen(&f->kept, (uint64_t)i), START - LOOKS + i);
    }
    assert_int_equal(witness_times_seen(&f->kept, f->size), f->check.now);
    assert_int_equal(witness_times_seen(&f->kept, f->size + 1), 0);
    buffer_deinit(&lines);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(it_fetches_only_new_leaves_and_cosigns),
        TEST_WITH_FIXTURE(it_names_the_first_changed_entry),
        TEST_WITH_FIXTURE(a_recovery_explains_only_what_is_beyond_its_limit),
        TEST_WITH_FIXTURE(a_known_recovery_explains_nothing_until_it_is_taken_back),
        TEST_WITH_FIXTURE(behind_is_an_alarm_after_an_hour),
        TEST_WITH_FIXTURE(only_a_person_ends_an_alarm),
        TEST_WITH_FIXTURE(nobody_accepts_what_he_has_not_seen),
        TEST_WITH_FIXTURE(a_bad_answer_teaches_nothing),
        TEST_WITH_FIXTURE(it_cosigns_nothing_that_is_not_on_the_disk),
        TEST_WITH_FIXTURE(a_crash_while_accepting_keeps_the_old_history),
        TEST_WITH_FIXTURE(a_damaged_directory_is_not_taken_for_a_new_one),
        TEST_WITH_FIXTURE(a_look_reads_only_the_end_of_a_long_history),
        TEST_WITH_FIXTURE(it_names_a_changed_entry_of_an_old_block),
        TEST_WITH_FIXTURE(it_names_where_a_long_history_was_cut),
        TEST_WITH_FIXTURE(looks_find_damage_in_each_old_block),
        TEST_WITH_FIXTURE(the_file_of_blocks_is_made_anew),
        TEST_WITH_FIXTURE(it_knows_when_it_saw_each_entry_after_many_looks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
