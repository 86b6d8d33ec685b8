#include "cli/school/import/files.h"

#include "base/file.h"
#include "cli/common/command.h"
#include "documents/tables/workbook.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

enum { FILES_MAX = 1000, NAMES_SIZE_MAX = 16 << 20 };

static int say_unreadable(const char *path)
{
    say("%s cannot be read: %s", path, strerrordesc_np(errno));
    return EXIT_REFUSED;
}

/* Reads a little more than `most` bytes, by which the reader knows that the file is too large. It
 * may be a pipe, so its size is not asked. */
static int read_bytes(struct lists_file *file, struct buffer *buffer, size_t most)
{
    const int code = file_read_part(file->name, 0, most + 1, buffer, NULL) == STATUS_OK
        ? EXIT_OK
        : say_unreadable(file->name);
    file->content = buffer_bytes(buffer);
    return code;
}

static bool is_table(const char *path)
{
    static const char *const endings[] = {".csv", ".tsv", ".xlsx", ".xls", ".ods"};
    const char *ending = strrchr(path, '.');
    struct stat st;
    for (size_t i = 0; ending != NULL && i < sizeof endings / sizeof *endings; i++) {
        if (strcasecmp(ending, endings[i]) == 0) {
            return stat(path, &st) != 0 || S_ISREG(st.st_mode);
        }
    }
    return false;
}

/* Editors and file managers leave files such as .DS_Store and ~$list.xlsx. */
static int is_shown(const struct dirent *entry)
{
    return entry->d_name[0] != '.' && entry->d_name[0] != '~';
}

static int add_file(struct import_files *files, const char *directory, const char *name,
    size_t factor, size_t *total)
{
    char path[CLI_PATH_SIZE + NAME_MAX + 2];
    const bool has_slash = directory[strlen(directory) - 1] == '/';
    (void)snprintf(path, sizeof path, "%s%s%s", directory, has_slash ? "" : "/", name);
    struct buffer *buffer = &files->buffers[files->count];
    struct lists_file *file = &files->at[files->count++];
    file->name = arena_copy(&files->arena, path, strlen(path));
    if (file->name == NULL) {
        return say_unreadable(path);
    }
    const int code =
        is_table(path) ? read_bytes(file, buffer, WORKBOOK_FILE_MAX * factor) : EXIT_OK;
    *total += file->content.size;
    if (code == EXIT_OK && *total > WORKBOOK_UNPACKED_MAX * factor) {
        say("the files of %s have more than %zu MB: import fewer at a time, or use --large",
            directory, (WORKBOOK_UNPACKED_MAX >> 20) * factor);
        return EXIT_REFUSED;
    }
    return code;
}

static int read_directory(struct import_files *files, const char *path, size_t factor)
{
    struct dirent **entries = NULL;
    const int count = scandir(path, &entries, is_shown, alphasort);
    if (count < 0) {
        return say_unreadable(path);
    }
    int code = EXIT_OK;
    size_t total = 0;
    if (count > FILES_MAX) {
        say("%s has more than %d files", path, (int)FILES_MAX);
        code = EXIT_REFUSED;
    }
    for (int i = 0; i < count; i++) {
        code = code == EXIT_OK ? add_file(files, path, entries[i]->d_name, factor, &total) : code;
        free(entries[i]);
    }
    free(entries);
    if (code == EXIT_OK && total == 0) {
        say("%s has no orgs.csv, users.csv, classes.csv …, and no other table", path);
        code = EXIT_REFUSED;
    }
    return code;
}

int import_files_read(struct import_files *files, const char *path, bool is_large)
{
    const size_t factor = is_large ? WORKBOOK_LARGE_FACTOR : 1;
    struct stat st;
    arena_init(&files->arena, NAMES_SIZE_MAX);
    files->at = arena_alloc(&files->arena, FILES_MAX * sizeof *files->at);
    files->buffers = arena_alloc(&files->arena, FILES_MAX * sizeof *files->buffers);
    if (files->at == NULL || files->buffers == NULL || stat(path, &st) != 0) {
        return say_unreadable(path);
    }
    if (S_ISDIR(st.st_mode)) {
        return read_directory(files, path, factor);
    }
    files->at[files->count++].name = path;
    return read_bytes(files->at, files->buffers, WORKBOOK_FILE_MAX * factor);
}

void import_files_free(struct import_files *files)
{
    for (size_t i = 0; i < files->count; i++) {
        buffer_deinit(&files->buffers[i]);
    }
    arena_reset(&files->arena);
    files->count = 0;
}
