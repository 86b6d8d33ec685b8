/* Random edits of a log, of a chain of its backups and of an archive are each found, or change
 * nothing that the journal says. Most of them make the checksums right, as a forger would.
 *
 * ZHURNAL_EDITS=n is their number, and ZHURNAL_SEED=n chooses them. */
#include "base/hex.h"
#include "base/integer.h"
#include "cli/audit/against.h"
#include "documents/archive/archive_entry.h"
#include "journal/verifier.h"
#include "proto/codec/encode.h"
#include "storage/chain/backup_chain.h"
#include "storage/disk/crc32c.h"
#include "tests/lib/archive_fixture.h"
#include "tests/lib/environment.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <stdlib.h>

enum { RECORDS_MAX = 64, FILES_MAX = 64, NEXT_YEAR = 200, EPOCH = 1, ARENA = 64 << 20 };

static struct rules_fixture *f;
static struct random_stream chance;
static unsigned edits;     /* Of each of the three. */
static struct arena arena; /* Of one edit, or of one call. */
static struct journal validate;

static struct log_copy {
    struct record at[RECORDS_MAX];
    size_t count;
} honest;
static struct record *stored;
static struct evidence_list kept; /* A report, and the leaves of the school. */
static struct archive_fixture maker;

static void report(const char *what, unsigned found)
{
    printf("%u edits of %s: %u found, %u harmless\n", edits, what, found, edits - found);
    assert_true(found > edits / 2);
}

/* ---- a school with two years ---- */

static void teach(uint64_t lesson, uint32_t day)
{
    rules_hold_lesson(f, lesson, day, 1);
    struct school_draft *draft =
        rules_begin(f, TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER, day);
    rules_add_mark(draft, ANNA, 3)->lesson = lesson;
    rules_add_mark(draft, BORIS, 4)->lesson = lesson;
    Zhurnal__V1__CommentAdded *comment = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
    comment->pupil = ANNA;
    comment->lesson = lesson;
    comment->text_part = draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, "Молодец");
    assert_int_equal(rules_end(f), 0);
    rules_add_mark(
        rules_begin(f, OTHER_TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER, day), VERA, 5);
    assert_int_not_equal(rules_end(f), 0);
}

static void write_school(void)
{
    teach(LESSON, MONDAY);
    struct school_draft *draft = rules_begin(f, DEPUTY, ZHURNAL__V1__ROLE__ROLE_DEPUTY, MONDAY);
    Zhurnal__V1__SchoolYearOpened *year = DRAFT_ADD(draft, school_year_opened, SCHOOL_YEAR_OPENED);
    year->year = NEXT_YEAR;
    year->label = draft_text(draft, "2027/28");
    year->first_day = 20270901;
    year->last_day = 20280531;
    year->week_days = 5;
    assert_int_equal(rules_end(f), 0);
    teach(LESSON + 1, TUESDAY);
    assert_int_equal(
        log_read_from(&f->ledger.log, 1, RECORDS_MAX - 1, SIZE_MAX, &stored, &honest.count), 0);
    assert_int_equal(honest.count, f->ledger.last);
    memcpy(honest.at, stored, honest.count * sizeof *stored);
}

static int set_up(void **state)
{
    struct get_proof proof;
    struct error err;
    edits = (unsigned)(from_environment("ZHURNAL_EDITS", 3000) + 2) / 3;
    chance.state = from_environment("ZHURNAL_SEED", 1);
    arena_init(&arena, ARENA);
    assert_int_equal(rules_set_up(state), 0);
    f = *state;
    write_school();
    (void)ledger_open_journal(&f->ledger, &validate, "judge");
    archive_fixture_read_proof(f, &arena, &proof);
    struct evidence filed = {.kind = EVIDENCE_REPORT, .report.records = honest.count};
    struct evidence leaves = {.kind = EVIDENCE_LEAVES, .checkpoint = proof.checkpoint};
    memcpy(filed.report.digest, ledger_state(&f->journal).digest, SHA256_SIZE);
    assert_int_equal(
        buffer_append(&leaves.leaves, proof.reply.leaves.data, proof.reply.leaves.len), 0);
    assert_int_equal(evidence_add(&kept, &filed, &err), 0);
    assert_int_equal(evidence_add(&kept, &leaves, &err), 0);
    archive_fixture_init(&maker, f);
    return 0;
}

static int tear_down(void **state)
{
    journal_close(&validate, true);
    evidence_free(&kept);
    free(stored);
    arena_reset(&arena);
    return rules_tear_down(state);
}

/* ---- edits ---- */

static size_t below(size_t bound)
{
    return random_below(&chance, (unsigned)bound);
}

/* The result is in the arena. */
static struct bytes edited(struct bytes old)
{
    const size_t at = below(old.size + 1);
    const size_t how = below(8);
    const size_t span = 1 + below(how == 7 ? 200 : 4);
    size_t gone = how < 4 ? 1 : how == 4 ? 0 : how == 5 ? old.size : span;
    const size_t added = how < 4 ? 1 : how == 4 ? span : 0;
    gone = gone < old.size - at ? gone : old.size - at;
    uint8_t *new = arena_alloc(&arena, old.size + added + 1);
    assert_non_null(new);
    if (old.size > 0) {
        memcpy(new, old.data, old.size);
    }
    const uint8_t was = new[at];
    memmove(new + at + added, new + at + gone, old.size - at - gone);
    for (size_t i = 0; i < added; i++) {
        new[at + i] = (uint8_t)(how == 0 ? was + 2U : how == 1 ? was ^ 1U << below(8) : below(256));
    }
    return bytes_of(new, old.size - gone + added);
}

static void edit_log(struct log_copy *log)
{
    const size_t i = below(log->count);
    const size_t k = below(log->count);
    const struct record chosen = log->at[i];
    switch (below(10)) {
    case 0:
        memmove(&log->at[i], &log->at[i + 1], (--log->count - i) * sizeof chosen);
        break;
    case 1:
        memmove(&log->at[k + 1], &log->at[k], (log->count++ - k) * sizeof chosen);
        log->at[k] = chosen;
        break;
    case 2:
        log->at[i] = log->at[k];
        log->at[k] = chosen;
        break;
    case 3:
        log->at[i] = (struct record){.kind = RECORD_BARRIER, .payload = bytes_of("", 0)};
        break;
    case 4:
        log->count = i;
        break;
    default:
        log->at[i].payload = edited(chosen.payload);
    }
    for (size_t n = 0; n < log->count; n++) {
        log->at[n].index = n + 1;
    }
}

/* ---- a log ---- */

/* How many records are as they were. */
static size_t same_records(const struct log_copy *log)
{
    size_t n = 0;
    while (n < log->count && n < honest.count && log->at[n].kind == honest.at[n].kind &&
        bytes_equal(log->at[n].payload, honest.at[n].payload)) {
        n++;
    }
    return n;
}

/* Judges the log anew and compares it with what was kept, as `verify --against` does. False: it
 * cannot be judged. Close `against` in both cases. */
static bool compare(const struct log_copy *log, struct against *against)
{
    struct txn txn;
    struct arena of_record;
    int status = against_open(against, &kept, LEDGER_GROUP);
    arena_init(&of_record, JOURNAL_ARENA_LIMIT);
    journal_begin(&txn, &validate);
    for (size_t i = 0; i < log->count && status == STATUS_OK; i++) {
        struct verdict verdict;
        status = verifier_has_possible_time(&validate, &log->at[i])
            ? journal_apply(&txn, &validate, &log->at[i], &of_record, &verdict)
            : STATUS_CORRUPT;
        status = status == STATUS_OK ? against_take(against, &log->at[i], &verdict) : status;
        arena_reset(&of_record);
    }
    txn_abort(&txn);
    (void)against_end(against);
    return status == STATUS_OK;
}

static bool has_same_bare_payload(const struct record *a, const struct record *b)
{
    static const uint8_t verdict[SHA256_SIZE];
    uint8_t data[2][TREE_LEAF_DATA_SIZE];
    tree_leaf_data(&(struct tree_entry){.payload = a->payload, .verdict_hash = verdict}, data[0]);
    tree_leaf_data(&(struct tree_entry){.payload = b->payload, .verdict_hash = verdict}, data[1]);
    return a->kind == b->kind && memcmp(data[0], data[1], sizeof data[0]) == 0;
}

/* True if it is found. Leaves must also name the first entry of the school that differs. */
static bool check_log(const struct log_copy *log)
{
    struct against against;
    const size_t same = same_records(log);
    const bool is_validated = compare(log, &against);
    const struct against_result *by_leaves = &against.results[1];
    const bool found = !is_validated || against.results[0].word != WITNESS_SAME;
    assert_true(found == (same < honest.count));
    assert_true(against.results[0].word != WITNESS_LOST || against.recoveries.size > 0);
    if (is_validated && found && honest.at[same].kind == RECORD_COMMAND &&
        (same == log->count || !has_same_bare_payload(&log->at[same], &honest.at[same]))) {
        const struct verdict was = ledger_verdict(&f->journal, same + 1);
        const uint64_t named = by_leaves->differs ? by_leaves->school_index : by_leaves->size + 1;
        assert_true(was.school != LEDGER_SCHOOL ||
            (by_leaves->word != WITNESS_SAME && named == was.school_index));
    }
    against_close(&against);
    return found;
}

static void edits_of_a_log(void **state)
{
    unsigned found = 0;
    (void)state;
    assert_false(check_log(&honest));
    for (unsigned i = 0; i < edits; i++) {
        struct log_copy log = honest;
        edit_log(&log);
        found += check_log(&log);
        arena_reuse(&arena);
    }
    assert_false(check_log(&honest));
    report("a log", found);
}

/* ---- a backup ---- */

/* last NULL: a full backup. Returns its head. */
static struct backup_head make_link(struct buffer *file, const struct backup_head *last, size_t end)
{
    struct backup_writer writer;
    struct error err;
    struct backup_head head = {.epoch = EPOCH,
        .group = LEDGER_GROUP,
        .node = 1,
        .version = "test",
        .last_index = end,
        .last_term = honest.at[end - 1].term};
    assert_int_equal(last != NULL ? backup_follow(&head, last, &f->ledger.log, &err) : 0, 0);
    file->size = 0;
    backup_begin(&writer, &head, &f->ledger.log);
    for (size_t size = 1; size > 0;) {
        uint8_t *data = NULL;
        assert_int_equal(backup_make(&writer, &data, &size, &err), 0);
        assert_int_equal(size > 0 ? buffer_append(file, data, size) : 0, 0);
        free(data);
    }
    return writer.head;
}

/* docs/internals/formats.md has the layout of blocks and records. */
static void make_checksums_right(uint8_t *file, size_t size)
{
    enum { NAME = 16, AT_FIRST = 8, AT_SUM = 16, AT_HEAD_SUM = 20, BLOCK = 24 };
    for (size_t at = NAME; at + BLOCK <= size && get_u32_le(file + at) <= size - at - BLOCK;) {
        uint8_t *block = file + at;
        const size_t content = get_u32_le(block);
        uint64_t index = get_u64_le(block + AT_FIRST);
        for (size_t in = 0; index != 0 && in + RECORD_HEADER_SIZE <= content; index++) {
            uint8_t *header = block + BLOCK + in;
            const struct record record = {index, get_u64_le(header + 8), header[1],
                bytes_of(header + RECORD_HEADER_SIZE, get_u32_le(header + 4))};
            in += RECORD_HEADER_SIZE + record.payload.size;
            if (in <= content && record_kind_is_known(record.kind) && record.term != 0) {
                record_encode_header(&record, LEDGER_GROUP, header);
            }
        }
        put_u32_le(block + AT_SUM, crc32c(0, block + BLOCK, content));
        put_u32_le(block + AT_HEAD_SUM, crc32c(0, block, AT_HEAD_SUM));
        at += BLOCK + content;
    }
}

/* False: the files themselves are refused. The digests in their heads are not asked: a forger can
 * set them. */
static bool read_backup(const char *path, struct log_copy *log)
{
    struct backup_chain chain = {0};
    struct record record;
    struct error err;
    int status = backup_chain_open(&chain, path, &err);
    status = status != STATUS_OK || backup_chain_is_readable(&chain) ? status : STATUS_DENIED;
    while (status == STATUS_OK && (status = backup_chain_next(&chain, &err)) == STATUS_OK &&
        chain.file.count > 0) {
        while (backup_record(&chain.file, &record, &err) && log->count < RECORDS_MAX) {
            record.payload.data =
                (uint8_t *)arena_copy(&arena, record.payload.data, record.payload.size);
            log->at[log->count++] = record;
        }
        status = err.status;
    }
    backup_chain_close(&chain);
    return status == STATUS_OK;
}

/* Writes a chain of one to three links, and edits one. Returns the path of the last. */
static const char *write_edited_chain(struct tmpdir *dir, bool makes_checksums_right)
{
    static const char *const names[] = {"full", "first", "second"};
    struct buffer whole = {0};
    struct backup_head head = {0};
    const size_t links = 1 + below(sizeof names / sizeof *names);
    const size_t chosen = below(links);
    for (size_t i = 0, end = 1; i < links; i++) {
        end = i + 1 == links ? honest.count : end + below(honest.count - end + 1);
        head = make_link(&whole, i > 0 ? &head : NULL, end);
        const struct bytes bytes =
            i == chosen ? edited(buffer_bytes(&whole)) : buffer_bytes(&whole);
        if (makes_checksums_right) {
            make_checksums_right((uint8_t *)bytes.data, bytes.size);
        }
        (void)remove(tmpdir_path(dir, names[i])); /* To overwrite a file makes ext4 flush it. */
        FILE *file = fopen(tmpdir_path(dir, names[i]), "wxe");
        assert_non_null(file);
        assert_int_equal(fwrite(bytes.data, 1, bytes.size, file), bytes.size);
        assert_int_equal(fclose(file), 0);
    }
    buffer_deinit(&whole);
    return tmpdir_path(dir, names[links - 1]);
}

static void edits_of_a_backup(void **state)
{
    struct tmpdir dir;
    unsigned found = 0;
    unsigned past_checksums = 0;
    (void)state;
    tmpdir_make(&dir);
    for (unsigned i = 0; i < edits; i++) {
        struct log_copy log = {0};
        const bool is_read = read_backup(write_edited_chain(&dir, i % 8 != 0), &log);
        found += !is_read || check_log(&log);
        past_checksums += is_read;
        arena_reuse(&arena);
    }
    tmpdir_remove(&dir);
    assert_true(past_checksums > edits / 4);
    report("a backup", found);
}

/* ---- edits of an archive ---- */

struct archive_copy {
    struct archive_file at[FILES_MAX];
    size_t count;
};

static struct bytes *file_named(struct archive_copy *copy, const char *name)
{
    size_t i = 0;
    while (strcmp(copy->at[i].name, name) != 0) {
        i++;
    }
    return &copy->at[i].bytes;
}

static struct bytes in_arena(struct buffer *buffer)
{
    const struct bytes bytes = buffer_bytes(buffer);
    const char *copy = bytes.size > 0 ? arena_copy(&arena, bytes.data, bytes.size) : "";
    buffer_deinit(buffer);
    return bytes_of(copy, bytes.size);
}

static bool keeps_all(void *context, size_t part)
{
    (void)context, (void)part;
    return true;
}

enum entry_edit { NONE, PAYLOAD, DROP, OMIT, ERASE, ENTRY_EDITS };

/* Writes `entries`, `omitted` and `leaves` anew, with one entry edited. Field 12 says nothing, and
 * is dropped from the others. */
static void rewrite_entries(struct archive_copy *copy, enum entry_edit how, uint64_t chosen)
{
    struct bytes *files[] = {file_named(copy, "entries"), file_named(copy, "omitted")};
    struct bytes rest[] = {*files[0], *files[1]};
    struct buffer out[3] = {{0}};
    for (uint64_t n = 1; rest[0].size + rest[1].size > 0; n++) {
        struct archive_entry entry;
        struct buffer payload = {0};
        uint8_t bare[SHA256_SIZE];
        uint8_t leaf[SHA256_SIZE];
        struct bytes ahead = rest[1];
        bool is_omitted =
            archive_entry_take(&ahead, &entry) && archive_entry_school_index(&entry) == n;
        assert_true(archive_entry_take(&rest[is_omitted], &entry));
        const enum entry_edit edit = n == chosen ? how : NONE;
        if (is_omitted) {
            memcpy(bare, entry.payload.data, SHA256_SIZE);
        } else {
            assert_int_equal(
                tree_leaf_erase(entry.payload, edit == ERASE ? NULL : keeps_all, NULL, &payload),
                0);
            entry.payload = edit == PAYLOAD ? edited(in_arena(&payload)) : in_arena(&payload);
            archive_entry_bare_hash(&entry, bare);
        }
        is_omitted |= edit == OMIT;
        entry.payload = is_omitted ? bytes_of(bare, SHA256_SIZE) : entry.payload;
        archive_entry_leaf(&entry, bare, leaf);
        assert_int_equal(edit == DROP ? 0 : archive_entry_put(&entry, &out[is_omitted]), 0);
        assert_int_equal(edit == DROP ? 0 : buffer_append(&out[2], leaf, sizeof leaf), 0);
    }
    *files[0] = in_arena(&out[0]);
    *files[1] = in_arena(&out[1]);
    *file_named(copy, "leaves") = in_arena(&out[2]);
}

/* As the administrator can, who has the cluster's key. The witness's line stays or goes. */
static void sign_again(struct archive_copy *copy, struct checkpoint checkpoint)
{
    struct bytes *file = file_named(copy, "checkpoint");
    const struct bytes leaves = *file_named(copy, "leaves");
    struct buffer note = {0};
    checkpoint.size = leaves.size / SHA256_SIZE;
    merkle_root_of(leaves, checkpoint.root);
    assert_int_equal(checkpoint_sign(&checkpoint, &maker.log_key, &note), 0);
    const uint8_t *line = (const uint8_t *)memrchr(file->data, '\n', file->size - 1) + 1;
    if (below(2) == 0) {
        assert_int_equal(buffer_append(&note, line, (size_t)(file->data + file->size - line)), 0);
    }
    *file = in_arena(&note);
}

static void make_sums_right(struct archive_copy *copy)
{
    struct buffer sums = {0};
    for (size_t i = 0; i + 1 < copy->count; i++) {
        char line[256];
        char digits[2 * SHA256_SIZE + 1];
        uint8_t hash[SHA256_SIZE];
        sha256_of(copy->at[i].bytes, hash);
        const int size = snprintf(
            line, sizeof line, "%s  %s\n", hex_encode(hash, sizeof hash, digits), copy->at[i].name);
        assert_int_equal(buffer_append(&sums, line, (size_t)size), 0);
    }
    copy->at[copy->count - 1].bytes = in_arena(&sums);
}

/* False: only the fingerprint vouches for the file that it has edited. */
static bool edit_archive(struct archive_copy *copy, const struct checkpoint *checkpoint)
{
    static const char *const proved[] = {
        "entries", "entries", "entries", "omitted", "leaves", "checkpoint", "keys", "year"};
    const size_t how = below(8);
    if (how < 3) {
        rewrite_entries(
            copy, (enum entry_edit)(1 + below(ENTRY_EDITS - 1)), 1 + below(checkpoint->size));
        if (how == 0) {
            sign_again(copy, *checkpoint);
        }
    } else {
        struct bytes *file = how == 3
            ? &copy->at[below(copy->count)].bytes
            : file_named(copy, proved[below(sizeof proved / sizeof *proved)]);
        *file = edited(*file);
    }
    if (below(8) != 0) {
        make_sums_right(copy);
    }
    return how != 3;
}

static void expect_harmless(struct archive_copy *copy, struct archive_copy *whole, bool is_proved)
{
    static const char *const names[] = {"entries", "omitted", "leaves", "year"};
    rewrite_entries(copy, NONE, 0);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        assert_true(bytes_equal(*file_named(copy, names[i]), *file_named(whole, names[i])));
    }
    for (size_t i = 0; !is_proved && i + 1 < copy->count; i++) {
        assert_true(bytes_equal(copy->at[i].bytes, whole->at[i].bytes));
    }
}

static void edits_of_an_archive(void **state)
{
    struct year_archive *a = archive_fixture_make(&maker, NEXT_YEAR);
    assert_true(a != NULL && year_archive_findings(a)->omitted > 0);
    const struct archive_findings *made = year_archive_findings(a);
    const struct note_keys keys = {.count = 2, .keys = {maker.log_key.key, maker.witness_key.key}};
    struct archive_copy whole = {.count = year_archive_files(a).count};
    unsigned found = 0;
    (void)state;
    assert_true(whole.count <= FILES_MAX);
    memcpy(whole.at, year_archive_files(a).at, whole.count * sizeof *whole.at);
    for (unsigned i = 0; i < edits; i++) {
        struct archive_copy copy = whole;
        struct archive_findings findings;
        struct error err;
        const bool is_proved = edit_archive(&copy, &made->checkpoint);
        const struct archive_trust trust = {&keys, is_proved ? NULL : made->sums_sha256};
        const int status =
            archive_check((struct archive_files){copy.at, copy.count}, &trust, &findings, &err);
        if (status == STATUS_OK) {
            assert_memory_equal(&findings.checkpoint, &made->checkpoint, sizeof made->checkpoint);
            expect_harmless(&copy, &whole, is_proved);
        }
        found += status != STATUS_OK;
        arena_reuse(&arena);
    }
    year_archive_free(a);
    report("an archive", found);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(edits_of_a_log),
        cmocka_unit_test(edits_of_a_backup),
        cmocka_unit_test(edits_of_an_archive),
    };
    return cmocka_run_group_tests(tests, set_up, tear_down);
}
