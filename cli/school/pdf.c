#include "cli/school/pdf.h"

#include "base/file.h"
#include "cli/common/scratch.h"

#include <errno.h>
#include <fcntl.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

enum { ARGUMENT_SIZE = CLI_PATH_SIZE + 64 };

static bool write_document(const char *directory, struct bytes html)
{
    char path[ARGUMENT_SIZE];
    snprintf(path, sizeof path, "%s/paper.html", directory);
    return file_write_unflushed(path, html, NULL) == STATUS_OK;
}

/* ---- the browser ---- */

/* Returns its exit code; -1: there is no program of that name. What it prints is of no use here. */
static int run(const char *program, char *const arguments[])
{
    posix_spawn_file_actions_t files;
    pid_t child;
    int state = 0;
    if (posix_spawn_file_actions_init(&files) != 0) {
        return EXIT_FAILURE;
    }
    (void)posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
    (void)posix_spawn_file_actions_addopen(&files, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    int failed = posix_spawnp(&child, program, &files, NULL, arguments, environ);
    (void)posix_spawn_file_actions_destroy(&files);
    if (failed != 0) {
        return failed == ENOENT ? -1 : EXIT_FAILURE;
    }
    while (waitpid(child, &state, 0) < 0) {
        if (errno != EINTR) {
            return EXIT_FAILURE;
        }
    }
    return WIFEXITED(state) ? WEXITSTATUS(state) : EXIT_FAILURE;
}

static int print(const char *directory, const char *path)
{
    static const char *const browsers[] = {
        "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"};
    static char headless[] = "--headless";
    static char plain[] = "--no-pdf-header-footer";
    static char offline[] = "--disable-background-networking";
    static char no_gpu[] = "--disable-gpu";
    static char no_sandbox[] = "--no-sandbox"; /* Chromium has none for root. */
    char profile[ARGUMENT_SIZE];
    char output[ARGUMENT_SIZE];
    char document[ARGUMENT_SIZE];
    snprintf(profile, sizeof profile, "--user-data-dir=%s/profile", directory);
    snprintf(output, sizeof output, "--print-to-pdf=%s", path);
    snprintf(document, sizeof document, "file://%s/paper.html", directory);
    int code = -1;
    for (size_t i = 0; code < 0 && i < sizeof browsers / sizeof *browsers; i++) {
        char *arguments[] = {(char *)(uintptr_t)browsers[i], headless, plain, offline, no_gpu,
            profile, output, document, geteuid() == 0 ? no_sandbox : NULL, NULL};
        code = run(browsers[i], arguments);
    }
    return code;
}

/* The browser's exit code does not prove that the disk has taken all. */
static bool is_whole(const char *path)
{
    static const char end[] = "%%EOF";
    enum { TAIL_SIZE = 16 };
    struct buffer tail = {0};
    struct stat file;
    bool has_end = stat(path, &file) == 0 && file.st_size >= TAIL_SIZE &&
        file_read_part(path, (size_t)file.st_size - TAIL_SIZE, TAIL_SIZE, &tail, NULL) ==
            STATUS_OK &&
        tail.size > 0 && memmem(buffer_bytes(&tail).data, tail.size, end, strlen(end)) != NULL;
    buffer_deinit(&tail);
    return has_end;
}

int pdf_write(struct bytes html, const char *path, struct error *err)
{
    char directory[CLI_PATH_SIZE];
    char written[ARGUMENT_SIZE]; /* Takes the place of a former file only when it is whole. */
    if (!scratch_make(directory)) {
        return error_set(err, STATUS_IO, "there is no place for the document");
    }
    int status = STATUS_OK;
    if (!write_document(directory, html)) {
        status =
            error_set(err, STATUS_IO, "cannot write in %s: %s", directory, strerrordesc_np(errno));
    } else {
        snprintf(written, sizeof written, "%s.new", path);
        (void)unlink(written); /* A file there afterwards is this document. */
        int code = print(directory, written);
        status = code < 0 ? STATUS_NOT_FOUND
            : code == 0 && is_whole(written) && rename(written, path) == 0
            ? STATUS_OK
            : error_set(err, STATUS_IO, "the browser has not written %s: is its disk full?", path);
        (void)unlink(written);
    }
    scratch_remove(directory);
    return status;
}
