/* The record of reads without a node: its lines, its files and their indexes, searches, upkeep. */
#include "base/civil_day.h"
#include "base/time_units.h"
#include "node/access_log/folders.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { DAY = 20260302, SCHOOL = 77, PUPIL = 9, PUPILS = 50, MANY = 6000, ROUNDS = 20000 };

struct fixture {
    struct tmpdir dir;
    struct reads_folders folders;
    Zhurnal__Peer__V1__ScanReadsRequest filter;
    Zhurnal__Peer__V1__ScannedObject object, *objects[1];
    uint64_t school;
    struct found_reads found;
};

static int set_up(void **state)
{
    struct fixture *f = calloc(1, sizeof *f);
    assert_non_null(f);
    tmpdir_make(&f->dir);
    assert_int_equal(directory_join(f->folders.own, f->dir.path, "data"), STATUS_OK);
    assert_int_equal(directory_join(f->folders.copies, f->dir.path, "backups"), STATUS_OK);
    assert_int_equal(directory_join(f->folders.copy, f->folders.copies, "own"), STATUS_OK);
    zhurnal__peer__v1__scan_reads_request__init(&f->filter);
    zhurnal__peer__v1__scanned_object__init(&f->object);
    f->object.kind = READ_OBJECT_PERSON;
    f->object.id = PUPIL;
    f->objects[0] = &f->object;
    f->school = SCHOOL;
    f->filter.objects = f->objects;
    f->filter.schools = &f->school;
    f->filter.n_objects = f->filter.n_schools = 1;
    f->filter.limit = FOUND_LIMIT_MAX;
    f->filter.to_ms = READ_LINE_TIME_MAX;
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;
    found_deinit(&f->found);
    tmpdir_remove(&f->dir);
    free(f);
    return 0;
}

static uint32_t later(uint32_t day, int days)
{
    return civil_day_add(day, days);
}

static struct read_line diary(uint32_t day, int64_t ms, uint64_t reader, uint64_t pupil)
{
    return (struct read_line){.time_ms = civil_day_number(day) * MS_IN_DAY + ms,
        .certificate = "frontend/portal",
        .school = SCHOOL,
        .person = reader,
        .call = "GetDiary",
        .kind = READ_OBJECT_PERSON,
        .object = pupil};
}

static void put(const char *folder, struct read_line line)
{
    char text[READ_LINE_SIZE];
    const struct bytes bytes = bytes_of(text, read_line_format(&line, text));
    assert_int_equal(day_file_append(folder, day_file_day(line.time_ms), bytes, NULL), STATUS_OK);
}

/* Two lines share each millisecond. One of PUPILS lines is about PUPIL. */
static void put_many(const char *folder, uint32_t day)
{
    char *text = malloc((size_t)MANY * READ_LINE_SIZE);
    size_t size = 0;
    assert_non_null(text);
    for (unsigned i = 0; i < MANY; i++) {
        const struct read_line line = diary(day, i % (MANY / 2), 100 + i, 1 + i % PUPILS);
        size += read_line_format(&line, text + size);
    }
    assert_true(size > DAY_INDEX_FROM);
    assert_int_equal(day_file_append(folder, day, bytes_of(text, size), NULL), STATUS_OK);
    free(text);
}

static size_t search(struct fixture *f)
{
    found_deinit(&f->found);
    found_init(&f->found, &f->filter);
    assert_int_equal(
        reads_folders_search(&f->folders, &f->found, (struct reads_wish){0}, NULL), STATUS_OK);
    return f->found.count;
}

static void keep(struct fixture *f, uint32_t today, bool removes)
{
    const struct reads_round round = {
        .today = today, .trusted_day = removes ? today : 0, .copies = true};
    assert_int_equal(reads_folders_keep(&f->folders, &round, NULL), STATUS_OK);
}

static const char *path_of(const char *folder, uint32_t day, const char *suffix)
{
    static char path[DIRECTORY_PATH_SIZE];
    assert_true(day_file_path(path, folder, day, suffix));
    return path;
}

/* -1: there is no such file. */
static off_t size_of(const char *path)
{
    struct stat found;
    return stat(path, &found) == 0 ? found.st_size : -1;
}

/* ---- lines ---- */

static void random_word(struct random_stream *random, char word[READ_LINE_WORD_SIZE])
{
    const unsigned size = random_below(random, READ_LINE_WORD_SIZE);
    for (unsigned i = 0; i < size; i++) {
        word[i] = (char)(1 + random_below(random, 255));
    }
    word[size] = '\0';
}

static struct read_line random_line(struct random_stream *random)
{
    struct read_line line = {.time_ms = (int64_t)(random_next(random) % READ_LINE_TIME_MAX)};
    uint64_t *const numbers[] = {
        &line.school, &line.person, &line.session, &line.object, &line.index};
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        const unsigned shift = random_below(random, 64);
        *numbers[i] = random_next(random) >> shift;
    }
    line.role = random_below(random, ZHURNAL__V1__ROLE__ROLE_SYSTEM + 1);
    line.kind = (enum read_object_kind)random_below(random, READ_OBJECT_FILE + 1);
    line.object =
        line.kind == READ_OBJECT_NONE || line.kind == READ_OBJECT_SCHOOL ? 0 : line.object;
    line.status = (enum grpc_code)random_below(random, GRPC_UNAUTHENTICATED + 1);
    random_word(random, line.certificate);
    random_word(random, line.call);
    return line;
}

static void any_words_give_one_line_with_the_same_numbers(void **state)
{
    struct random_stream random = {1};
    (void)state;
    for (unsigned i = 0; i < ROUNDS; i++) {
        struct read_line line = random_line(&random);
        struct read_line back;
        char text[READ_LINE_SIZE];
        const size_t size = read_line_format(&line, text);
        assert_ptr_equal(strchr(text, '\n'), text + size - 1);
        assert_true(read_line_parse(bytes_of(text, size - 1), &back));
        memcpy(line.certificate, back.certificate, sizeof line.certificate);
        memcpy(line.call, back.call, sizeof line.call);
        assert_int_equal(read_line_hash(&back), read_line_hash(&line));
    }
}

static void a_cut_line_is_refused_and_a_changed_one_has_one_form(void **state)
{
    struct random_stream random = {2};
    (void)state;
    for (unsigned i = 0; i < ROUNDS; i++) {
        struct read_line line = random_line(&random);
        char text[READ_LINE_SIZE];
        char again[READ_LINE_SIZE];
        const unsigned size = (unsigned)read_line_format(&line, text) - 1;
        const struct bytes cut = bytes_of(text, random_below(&random, size));
        assert_true(!read_line_parse(cut, &line) && read_line_is_torn(cut));
        const unsigned place = random_below(&random, size);
        text[place] = (char)random_below(&random, 256);
        if (read_line_parse(bytes_of(text, size), &line)) {
            assert_int_equal(read_line_format(&line, again), size + 1);
            assert_memory_equal(again, text, size);
        }
    }
}

/* Files stay for three years, so a later release must read this line. */
static void the_line_of_the_manual_is_understood(void **state)
{
    static const char text[] =
        "1798310000000\tfrontend/portal\t77\t30\tguardian\t0\tGetDiary\tperson:9\t4711\tOK";
    struct read_line line;
    (void)state;
    assert_true(read_line_parse(bytes_of(text, sizeof text - 1), &line));
    assert_true(line.school == 77 && line.person == 30 && line.object == 9 && line.index == 4711);
    assert_int_equal(line.role, ZHURNAL__V1__ROLE__ROLE_GUARDIAN);
    assert_int_equal(line.kind, READ_OBJECT_PERSON);
}

/* A role that the format lacks would be recorded as none. */
static void each_role_has_a_word(void **state)
{
    (void)state;
    for (uint32_t role = 0; role < zhurnal__v1__role__descriptor.n_values; role++) {
        struct read_line line = diary(DAY, 0, 1, PUPIL);
        char text[READ_LINE_SIZE];
        line.role = role;
        assert_true(read_line_parse(bytes_of(text, read_line_format(&line, text) - 1), &line));
        assert_int_equal(line.role, role);
    }
}

/* ---- files ---- */

static void a_torn_line_or_a_run_of_zeros_harms_no_other_line(void **state)
{
    struct fixture *f = *state;
    const char *own = f->folders.own;
    put(own, diary(DAY, 1, 1, PUPIL));
    put(own, diary(DAY, 2, 2, PUPIL));
    assert_int_equal(truncate(path_of(own, DAY, ""), size_of(path_of(own, DAY, "")) - 9), 0);
    assert_int_equal(search(f), 1);
    put(own, diary(DAY, 3, 3, PUPIL));
    assert_true(search(f) == 2 && f->found.damaged_days == 0);
    assert_int_equal(truncate(path_of(own, DAY, ""), 200000), 0);
    assert_int_equal(search(f), 2);
    put(own, diary(DAY, 4, 4, PUPIL));
    assert_int_equal(search(f), 3);
    assert_true(f->found.at[0].line.person == 4 && f->found.at[1].line.person == 3);
}

static void count_line(void *arg, const struct read_line *line, uint64_t offset)
{
    (void)line, (void)offset;
    ++*(unsigned *)arg;
}

static void an_index_gives_only_its_lines_and_those_behind_it(void **state)
{
    struct fixture *f = *state;
    const uint32_t key = day_key_of_object(SCHOOL, READ_OBJECT_PERSON, PUPIL);
    unsigned count = 0;
    const struct day_search asked = {&key, 1, count_line, &count};
    put_many(f->folders.own, DAY);
    keep(f, later(DAY, 1), true);
    put(f->folders.own, diary(DAY, 0, 1, PUPIL));
    assert_int_equal(day_file_search(f->folders.own, DAY, &asked, NULL), STATUS_OK);
    assert_int_equal(count, MANY / PUPILS + 1);
    assert_int_equal(search(f), MANY / PUPILS + 1);

    uint64_t reader = 100;
    f->filter.n_objects = 0;
    f->filter.readers = &reader;
    f->filter.n_readers = 1;
    assert_int_equal(search(f), 1);
    f->filter.n_readers = 0;
    f->filter.certificate = (char *)"portal";
    assert_int_equal(search(f), FOUND_LIMIT_MAX);
    f->filter.certificate = (char *)"auditor/portal";
    assert_int_equal(search(f), 0);
}

static void a_damaged_or_foreign_index_hides_no_line(void **state)
{
    static const uint8_t zeros[2048];
    struct fixture *f = *state;
    const char *own = f->folders.own;
    put_many(own, DAY);
    keep(f, later(DAY, 1), true);
    const int index = open(path_of(own, DAY, DAY_INDEX_SUFFIX), O_RDWR);
    uint8_t kept[sizeof zeros];
    ssize_t got;
    assert_true(index >= 0);
    for (off_t at = 0; (got = pread(index, kept, sizeof kept, at)) > 0; at += got) {
        assert_int_equal(pwrite(index, zeros, (size_t)got, at), got);
        assert_int_equal(search(f), MANY / PUPILS);
        assert_int_equal(pwrite(index, kept, (size_t)got, at), got);
    }
    assert_int_equal(close(index), 0);
    assert_int_equal(unlink(path_of(own, DAY, "")), 0);
    put(own, diary(DAY, 0, 1, PUPIL));
    put_many(own, DAY);
    assert_int_equal(search(f), MANY / PUPILS + 1);
}

/* ---- searches ---- */

static void pages_give_each_line_once_also_from_a_copy(void **state)
{
    struct fixture *f = *state;
    char other[DIRECTORY_PATH_SIZE];
    size_t all = 0;
    assert_int_equal(directory_join(other, f->folders.copies, "earlier"), STATUS_OK);
    put_many(f->folders.own, DAY);
    put_many(f->folders.own, later(DAY, 1));
    put_many(other, later(DAY, 1));
    put_many(other, later(DAY, 2));
    keep(f, later(DAY, 3), true);
    f->filter.limit = 7;
    while (search(f) > 0) {
        const struct found_read *last = &f->found.at[f->found.count - 1];
        assert_true(f->filter.before_ms == 0 || f->found.at[0].line.time_ms <= f->filter.before_ms);
        all += f->found.count;
        f->filter.before_ms = last->line.time_ms;
        f->filter.before_hash = last->hash;
    }
    assert_int_equal(all, 3 * MANY / PUPILS);
}

static void a_summary_counts_the_days_of_the_school_once_for_all_members(void **state)
{
    struct fixture *f = *state;
    Zhurnal__Peer__V1__ScanReadsResponse answer;
    struct found_reads joined;
    struct arena arena;
    size_t count;
    arena_init(&arena, 1 << 20);
    f->filter.summary = true;
    f->filter.utc_offset_minutes = 180;
    put(f->folders.own, diary(later(DAY, -1000), 0, 1, PUPIL));
    put(f->folders.own, diary(DAY, INT64_C(22) * MS_IN_HOUR, 1, PUPIL));
    put(f->folders.own, diary(later(DAY, 1), 0, 1, PUPIL));
    assert_int_equal(search(f), 1);
    assert_true(found_to_answer(&f->found, &arena, &answer));
    found_init(&joined, &f->filter);
    const struct read_line elsewhere = diary(later(DAY, 5), 0, 1, PUPIL);
    found_add(&joined, &elsewhere);
    found_add_answer(&joined, &answer);
    found_add_answer(&joined, &answer);
    assert_int_equal(joined.count, 1);
    assert_int_equal(joined.at[0].line.time_ms, elsewhere.time_ms);
    const uint32_t *days = found_days(&joined.at[0], &arena, &count);
    const uint32_t expected[] = {later(DAY, -1000), later(DAY, 1), later(DAY, 5)};
    assert_int_equal(count, 3);
    assert_memory_equal(days, expected, sizeof expected);
    found_deinit(&joined);
    arena_reset(&arena);
}

static void a_summary_of_too_many_readers_is_refused(void **state)
{
    struct fixture *f = *state;
    put_many(f->folders.own, DAY);
    f->filter.summary = true;
    f->filter.n_objects = 0;
    f->filter.certificate = (char *)"portal";
    found_init(&f->found, &f->filter);
    assert_int_equal(reads_folders_search(&f->folders, &f->found, (struct reads_wish){0}, NULL),
        STATUS_TOO_LARGE);
}

static void a_gap_counts_in_each_period_that_it_touches(void **state)
{
    struct fixture *f = *state;
    struct read_line gap = diary(DAY, 1000, 0, 0);
    memcpy(gap.call, READ_LINE_GAP, sizeof READ_LINE_GAP);
    gap.session = 17;
    gap.index = (uint64_t)gap.time_ms + 5000;
    put(f->folders.own, gap);
    put_many(f->folders.own, DAY);
    keep(f, later(DAY, 1), true);
    f->filter.from_ms = gap.time_ms + 5000;
    assert_int_equal(search(f), 0);
    assert_int_equal(f->found.lost, 17);
    f->filter.from_ms++;
    assert_int_equal(search(f), 0);
    assert_int_equal(f->found.lost, 0);
}

enum harm { ZEROED, EMPTIED, REMOVED, CUT, BAD_SECTOR, HARMS };

static void do_harm(const char *folder, enum harm harm)
{
    static const uint8_t zeros[4096];
    const char *path = path_of(folder, DAY, "");
    const off_t size = size_of(path);
    const int fd = open(path, O_WRONLY);
    assert_true(fd >= 0);
    if (harm == BAD_SECTOR) {
        assert_int_equal(pwrite(fd, zeros, sizeof zeros, sizeof zeros), sizeof zeros);
    } else {
        assert_int_equal(
            harm == REMOVED ? unlink(path) : ftruncate(fd, harm == CUT ? size / 2 : 0), 0);
        assert_true(harm != ZEROED || ftruncate(fd, size) == 0);
    }
    assert_int_equal(close(fd), 0);
}

/* Each harm comes once before the day has an index, and once after. */
static void a_damaged_day_is_read_from_its_copy_or_is_named(void **state)
{
    for (int i = 0; i < 2 * HARMS; i++) {
        (void)tear_down(state);
        (void)set_up(state);
        struct fixture *f = *state;
        put_many(f->folders.own, DAY);
        keep(f, later(DAY, i % 2), true);
        do_harm(f->folders.own, (enum harm)(i / 2));
        assert_true(search(f) == MANY / PUPILS && f->found.damaged_days == 0);
        do_harm(f->folders.copy, (enum harm)(i / 2));
        for (int round = 0; round < 2; round++) {
            assert_true(search(f) < MANY / PUPILS);
            assert_true(f->found.damaged_days == 1 && f->found.damaged_day == DAY);
            keep(f, later(DAY, 1), true);
        }
        keep(f, later(DAY, READS_KEPT_DAYS + 1), true);
        assert_true(search(f) == 0 && f->found.damaged_days == 0);
    }
}

/* ---- upkeep ---- */

static void a_copy_grows_with_its_day_and_never_shrinks(void **state)
{
    struct fixture *f = *state;
    put(f->folders.own, diary(DAY, 1, 1, PUPIL));
    keep(f, DAY, true);
    put(f->folders.own, diary(DAY, 2, 2, PUPIL));
    keep(f, DAY, true);
    assert_int_equal(truncate(path_of(f->folders.own, DAY, ""), 0), 0);
    keep(f, DAY, true);
    assert_int_equal(search(f), 2);
    f->folders.copy[0] = '\0'; /* As for a node with a new data directory. */
    assert_int_equal(search(f), 2);
}

static void nothing_is_copied_where_the_disk_of_the_backups_is_gone(void **state)
{
    struct fixture *f = *state;
    assert_int_equal(directory_join(f->folders.copies, f->dir.path, "disk/reads"), STATUS_OK);
    assert_int_equal(directory_join(f->folders.copy, f->folders.copies, "own"), STATUS_OK);
    put(f->folders.own, diary(DAY, 1, 1, PUPIL));
    keep(f, DAY, true);
    assert_int_equal(mkdir(tmpdir_path(&f->dir, "disk"), S_IRWXU), 0);
    keep(f, DAY, true);
    assert_int_equal(size_of(f->folders.copies), -1);
}

static void days_go_after_three_years_and_only_a_few_at_a_time(void **state)
{
    struct fixture *f = *state;
    for (int i = 0; i < 6; i++) {
        put(f->folders.own, diary(later(DAY, i), 0, 1, PUPIL));
    }
    keep(f, 20290302, true);
    assert_int_equal(search(f), 6);
    keep(f, 20290303, true);
    assert_int_equal(search(f), 5);
    assert_int_equal(size_of(path_of(f->folders.copy, DAY, "")), -1);
    assert_true(size_of(path_of(f->folders.copy, later(DAY, 1), "")) > 0);
    keep(f, 20990101, false);
    assert_int_equal(search(f), 5);
    keep(f, 20990101, true);
    assert_int_equal(search(f), 5 - READS_REMOVED_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(any_words_give_one_line_with_the_same_numbers),
        cmocka_unit_test(a_cut_line_is_refused_and_a_changed_one_has_one_form),
        cmocka_unit_test(the_line_of_the_manual_is_understood),
        cmocka_unit_test(each_role_has_a_word),
        TEST_WITH_FIXTURE(a_torn_line_or_a_run_of_zeros_harms_no_other_line),
        TEST_WITH_FIXTURE(an_index_gives_only_its_lines_and_those_behind_it),
        TEST_WITH_FIXTURE(a_damaged_or_foreign_index_hides_no_line),
        TEST_WITH_FIXTURE(pages_give_each_line_once_also_from_a_copy),
        TEST_WITH_FIXTURE(a_summary_counts_the_days_of_the_school_once_for_all_members),
        TEST_WITH_FIXTURE(a_summary_of_too_many_readers_is_refused),
        TEST_WITH_FIXTURE(a_gap_counts_in_each_period_that_it_touches),
        TEST_WITH_FIXTURE(a_damaged_day_is_read_from_its_copy_or_is_named),
        TEST_WITH_FIXTURE(a_copy_grows_with_its_day_and_never_shrinks),
        TEST_WITH_FIXTURE(nothing_is_copied_where_the_disk_of_the_backups_is_gone),
        TEST_WITH_FIXTURE(days_go_after_three_years_and_only_a_few_at_a_time),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
