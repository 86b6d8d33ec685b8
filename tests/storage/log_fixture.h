/* A log in a directory of its own, for the tests of storage/log.h. */
#ifndef TESTS_STORAGE_LOG_FIXTURE_H
#define TESTS_STORAGE_LOG_FIXTURE_H

#include "storage/log.h"
#include "tests/lib/fault.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <stdio.h>

enum { GROUP = 3, MAP_SIZE = 32 << 20, SMALL_AHEAD = 512 << 10 };

struct fixture {
    struct tmpdir dir;
    struct fault fault;
    struct log_files files;
    struct log log;
};

static inline void open_files(struct fixture *f)
{
    const struct log_options options = {.map_size = MAP_SIZE,
        .ahead_size = SMALL_AHEAD,
        .no_flush = true,
        .fault = fault_on_env_op,
        .fault_arg = &f->fault};
    assert_int_equal(log_files_open(&f->files, f->dir.path, &options, NULL), STATUS_OK);
}

static inline int set_up(void **state)
{
    static struct fixture f;
    f = (struct fixture){0};
    tmpdir_make(&f.dir);
    open_files(&f);
    assert_int_equal(log_open(&f.log, &f.files, GROUP, NULL), STATUS_OK);
    *state = &f;
    return 0;
}

static inline int tear_down(void **state)
{
    struct fixture *f = *state;
    log_files_close(&f->files);
    tmpdir_remove(&f->dir);
    return 0;
}

static inline int reopen(struct fixture *f, struct error *err)
{
    log_files_close(&f->files);
    open_files(f);
    return log_open(&f->log, &f->files, GROUP, err);
}

static inline int write_log(struct fixture *f, const struct log_write *write)
{
    return log_write(&f->log, write);
}

static inline struct log_bounds bounds_of(struct fixture *f)
{
    struct log_bounds bounds;
    assert_int_equal(log_flushed(&f->log, &bounds), STATUS_OK);
    return bounds;
}

/* A record whose payload says its index and term. */
struct filler {
    struct record record;
    char text[32];
};

static inline struct record *fill(struct filler *filler, uint64_t index, uint64_t term)
{
    int n =
        snprintf(filler->text, sizeof filler->text, "%u of %u", (unsigned)index, (unsigned)term);
    filler->record = (struct record){
        .index = index,
        .term = term,
        .kind = RECORD_COMMAND,
        .payload = bytes_of(filler->text, (size_t)n),
    };
    return &filler->record;
}

/* Appends the indexes first … last, each in its own batch. */
static inline void append_range(struct fixture *f, uint64_t first, uint64_t last, uint64_t term)
{
    for (uint64_t i = first; i <= last; i++) {
        struct filler filler;
        struct log_write write = {.records = fill(&filler, i, term), .count = 1};
        assert_int_equal(write_log(f, &write), STATUS_OK);
    }
}

static inline bool holds(struct fixture *f, uint64_t index, uint64_t term)
{
    struct log_reader reader;
    struct record record;
    struct filler expected;
    fill(&expected, index, term);
    log_reader_open(&reader, &f->log);
    bool same = log_read(&reader, index, &record) && record.term == term && record.index == index &&
        bytes_equal(record.payload, expected.record.payload);
    (void)log_reader_close(&reader);
    return same;
}

#endif
