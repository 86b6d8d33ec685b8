/* zhurnalctl inspect: prints the contents of the files of a log. */
#include "base/directory.h"
#include "cli/common/command.h"
#include "storage/disk/lock.h"
#include "storage/founding.h"
#include "storage/log.h"

#include <inttypes.h>
#include <stdio.h>

static void print_found(void *arg, const struct log_found *found)
{
    (void)arg;
    if (found->frame == 0) {
        printf("database             ");
    } else {
        printf("frame %-14" PRIu64 " ", found->frame);
    }
    printf("log %" PRIu32 "  ", found->group);
    if (found->truncate_from > 0) {
        printf("removes from %" PRIu64 "  ", found->truncate_from);
    }
    if (found->first <= found->last) {
        printf("records %" PRIu64 " to %" PRIu64 "  ", found->first, found->last);
    }
    printf("committed %" PRIu64 "\n", found->committed);
}

static int validate(const struct log *log, struct error *err)
{
    struct log_bounds bounds;
    int status = log_flushed(log, &bounds);
    uint64_t damaged = status == STATUS_OK ? log_find_damaged(log) : 0;
    if (status != STATUS_OK || damaged > 0) {
        return log_explain(log, damaged, damaged > 0 ? STATUS_CORRUPT : status, err);
    }
    if (log_bad_copies(log) > 0) {
        printf("%" PRIu64 " blocks of the write-ahead file have one bad copy: check the disk\n",
            log_bad_copies(log));
    }
    status = log_check_end(log, err);
    if (status != STATUS_OK) {
        return status;
    }
    printf("log %" PRIu32 " is whole: it ends at index %" PRIu64 " of term %" PRIu64
           ", committed to %" PRIu64 "\n",
        log->group, bounds.last_index, bounds.last_term, bounds.committed);
    return STATUS_OK;
}

static int inspect(const char *path, struct error *err)
{
    const struct log_options options = {.must_exist = true, .found = print_found};
    struct log_files files;
    struct log log;
    int status = log_files_open(&files, path, &options, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = log_open(&log, &files, FOUNDING_GROUP, err);
    if (status == STATUS_OK) {
        status = validate(&log, err);
    }
    log_files_close(&files);
    return status;
}

static int run(const struct context *context, int argc, char **argv)
{
    char path[DIRECTORY_PATH_SIZE];
    struct file_lock lock;
    struct error err;
    (void)context;
    if (argc != 1) {
        say("inspect needs the data directory of a stopped node");
        return EXIT_WRONG_USE;
    }
    if (directory_join(path, argv[0], "log") != STATUS_OK || !founding_stands(argv[0])) {
        say("%s has no log", argv[0]);
        return EXIT_REFUSED;
    }
    if (lock_take(&lock, argv[0], &err) != STATUS_OK) {
        return say_error(&err);
    }
    int status = inspect(path, &err);
    lock_release(&lock);
    return status == STATUS_OK ? EXIT_OK : say_error(&err);
}

const struct command inspect_command = {
    .name = "inspect",
    .summary = "examines the log files of a stopped node",
    .help = "zhurnalctl inspect DIR\n"
            "    Reads the log in the data directory DIR of a stopped node, and changes\n"
            "    nothing. The first line of the output describes the log's database. Each\n"
            "    further line describes a frame of the write-ahead file, which contains the\n"
            "    newest records.\n"
            "\n"
            "    The command reads all records, and reports the first damaged one. It also\n"
            "    reports blocks of the write-ahead file in which one of the two copies is\n"
            "    bad. If neither copy of the end of the log is readable, it reports that the\n"
            "    end is uncertain, and exits with code 1.\n",
    .operands_max = 1,
    .run = run,
};
