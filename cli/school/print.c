/* zhurnalctl print: makes printouts, for archives and for families without a computer. */
#include "base/bytes.h"
#include "base/file.h"
#include "base/status.h"
#include "base/text_match.h"
#include "base/wall_clock.h"
#include "cli/client/document_fetch.h"
#include "cli/client/names.h"
#include "cli/common/options.h"
#include "cli/common/scratch.h"
#include "cli/common/text.h"
#include "documents/printout/printout.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <spawn.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

/* ---- HTML to PDF, by the browser of this machine ---- */

enum { ARGUMENT_SIZE = CLI_PATH_SIZE + 64 };

static bool write_document(const char *directory, struct bytes html)
{
    char path[ARGUMENT_SIZE];
    snprintf(path, sizeof path, "%s/paper.html", directory);
    return file_write_unflushed(path, html, NULL) == STATUS_OK;
}

/* Returns the program's exit code, or -1 if there is no such program. Its output is not needed. */
static int run_program(const char *program, char *const arguments[])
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

static int run_browser(const char *directory, const char *path)
{
    static const char *const browsers[] = {
        "chromium", "chromium-browser", "google-chrome", "google-chrome-stable"};
    static char headless[] = "--headless";
    static char plain[] = "--no-pdf-header-footer";
    static char offline[] = "--disable-background-networking";
    static char no_gpu[] = "--disable-gpu";
    static char no_sandbox[] = "--no-sandbox"; /* Chromium cannot use its sandbox as root. */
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
        code = run_program(browsers[i], arguments);
    }
    return code;
}

/* The browser's exit code does not prove that the whole file was written. */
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

/* Converts the HTML to a PDF file. Returns STATUS_NOT_FOUND if there is no browser. */
static int pdf_write(struct bytes html, const char *path, struct error *err)
{
    char directory[CLI_PATH_SIZE];
    char written[ARGUMENT_SIZE]; /* Replaces a former file only when it is complete. */
    if (!scratch_make(directory)) {
        return error_set(err, STATUS_IO, "cannot create a temporary directory for the document");
    }
    int status = STATUS_OK;
    if (!write_document(directory, html)) {
        status =
            error_set(err, STATUS_IO, "cannot write in %s: %s", directory, strerrordesc_np(errno));
    } else {
        snprintf(written, sizeof written, "%s.new", path);
        (void)unlink(written); /* An old file must not be mistaken for the result. */
        int code = run_browser(directory, written);
        status = code < 0 ? STATUS_NOT_FOUND
            : code == 0 && is_whole(written) && rename(written, path) == 0
            ? STATUS_OK
            : error_set(err, STATUS_IO, "the browser has not written %s: is its disk full?", path);
        (void)unlink(written);
    }
    scratch_remove(directory);
    return status;
}

/* ---- the options ---- */

enum { DECIMAL = 10 };

static struct {
    struct printout_options options;
    const char *output, *code;
} asked;

/* ---- the file ---- */

static int write_file(const char *path, struct bytes text)
{
    struct error err;
    return file_write_unflushed(path, text, &err) == STATUS_OK ? EXIT_OK : say_error(&err);
}

/* Without a browser, writes an HTML file of the same name, which any browser can print. */
static int write_pdf(const char *path, struct bytes html)
{
    char other[CLI_PATH_SIZE];
    struct error err;
    int status = pdf_write(html, path, &err);
    if (status != STATUS_NOT_FOUND) {
        return status == STATUS_OK ? EXIT_OK : say_error(&err);
    }
    size_t size = strlen(path) - (text_ends_with(path, ".pdf") ? strlen(".pdf") : 0);
    snprintf(other, sizeof other, "%.*s.html", (int)size, path);
    int code = write_file(other, html);
    if (code == EXIT_OK) {
        say("there is no browser here to make a PDF: open %s in one, and print it", other);
    }
    return code;
}

static int write_printout(const struct printout *printout)
{
    char *html = printout_html(printout, NULL);
    int code = EXIT_REFUSED;
    if (html == NULL) {
        say("out of memory");
    } else if (text_ends_with(asked.output, ".txt")) {
        code = write_file(asked.output, printout_text(printout));
    } else if (text_ends_with(asked.output, ".html")) {
        code = write_file(asked.output, bytes_of_text(html));
    } else {
        code = write_pdf(asked.output, bytes_of_text(html));
    }
    free(html);
    if (code == EXIT_OK && printout_index(printout) != 0) {
        printf("registered at index %" PRIu64 "\n", printout_index(printout));
    }
    if (code == EXIT_OK && asked.code != NULL) {
        struct printout_description about;
        printout_describe(printout, &about);
        char line[3 * WORDS_NAME_SIZE];
        snprintf(line, sizeof line, "%s; %s; as of %s, index %" PRIu64, printout_title(printout),
            about.period, about.moment, about.index);
        text_write(line, strlen(line), stdout);
        putchar('\n');
    }
    if (code == EXIT_OK && printout_awaits_level(printout)) {
        say("the file is a working copy: raise the feature level to register such a printout");
        return EXIT_REFUSED;
    }
    return code;
}

/* ---- the command ---- */

static bool read_operands(char **argv)
{
    struct printout_options *options = &asked.options;
    char *end;
    options->now_ms = wall_clock_ms();
    uuid7(options->now_ms, options->entry_id);
    if (!printout_find_kind(argv[0], &options->kind)) {
        say("there is no printout '%s': see zhurnalctl print --help", argv[0]);
        return false;
    }
    options->id = strtoull(argv[1], &end, DECIMAL);
    if (!printout_is_of_class(options->kind) && (*end != '\0' || options->id == 0)) {
        say("'%s' is not an id", argv[1]);
        return false;
    }
    if (options->is_registered && options->person == 0) {
        say("who registers it? give --person and --role");
        return false;
    }
    return true;
}

static bool read_code(void)
{
    struct printout_options *options = &asked.options;
    struct printout_name name;
    if (options->period != 0 || options->day != 0 || options->is_of_year || options->as_of != 0 ||
        options->is_registered) {
        say("the code says which printout it is: give only --school and -o with it");
        return false;
    }
    if (!printout_name_find(bytes_of_text(asked.code), &name)) {
        say("this code does not specify a printout: it must have paper=KIND.ID… For an older "
            "printout give its kind and id, and the number of its entry by --as-of");
        return false;
    }
    printout_options_of_name(options, &name);
    return true;
}

static int find_class(struct cli_session *session, const char *name)
{
    Zhurnal__V1__GetSchoolRequest school = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    actor.person = asked.options.person;
    actor.role = asked.options.role;
    school.actor = actor.person != 0 ? &actor : NULL;
    school.school = asked.options.school;
    return names_find(session, &school, NAMES_OF_CLASSES, name, &asked.options.id);
}

static int print(struct cli_session *session)
{
    struct printout *printout = printout_create(&asked.options);
    int code = printout != NULL ? document_fetch(session, printout_calls(printout), NULL, NULL)
                                : EXIT_REFUSED;
    code = code == EXIT_OK ? write_printout(printout) : code;
    printout_free(printout);
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct cli_session session;
    if (argc != (asked.code != NULL ? 0 : 2) || asked.options.school == 0 || asked.output == NULL) {
        say("print what, and where to? give a kind, an id, --school ID and -o FILE");
        return EXIT_WRONG_USE;
    }
    if (asked.code != NULL ? !read_code() : !read_operands(argv)) {
        return EXIT_WRONG_USE;
    }
    int code = session_open(&session, context);
    if (code == EXIT_OK) {
        code = argc > 0 && printout_is_of_class(asked.options.kind) ? find_class(&session, argv[1])
                                                                    : EXIT_OK;
        code = code == EXIT_OK ? print(&session) : code;
        session_close(&session);
    }
    return code;
}

static const struct option_row options[] = {
    {"school", .number = &asked.options.school, .low = 1},
    {"period", .number = &asked.options.period, .low = 1},
    {"year", .flag = &asked.options.is_of_year},
    {"day", .day = &asked.options.day},
    {"as-of", .number = &asked.options.as_of, .low = 1},
    {"code", .text = &asked.code},
    {"register", .flag = &asked.options.is_registered},
    {"output", .text = &asked.output},
    {"o", .text = &asked.output},
    OPTIONS_ACTOR(asked.options),
    {0},
};

const struct command print_command = {
    .name = "print",
    .summary = "prints journal pages, diaries and report cards to PDF",
    .help = "zhurnalctl print KIND ID --school ID -o FILE [--year] [--day YYYYMMDD]\n"
            "                 [--period ID] [--as-of INDEX] [--register]\n"
            "                 [--person ID --role ROLE]\n"
            "    Writes a printout to FILE. KIND and ID are one of the following. For a class\n"
            "    you may give its name, such as 7Б, instead of its id.\n"
            "  page PAGE       The marks, topics and homework of a grading period.\n"
            "  sheet CLASS     The final marks of the class for a period.\n"
            "  journal CLASS   The class list and all journal pages, for binding.\n"
            "  list CLASS      The current pupils of the class, with their parents.\n"
            "  diary PUPIL     One week of the pupil's diary.\n"
            "  diaries CLASS   One week of the diaries of all pupils of the class.\n"
            "  asked SCHOOL    One week of the diaries that families want on paper.\n"
            "  card PUPIL      The pupil's report card for a year.\n"
            "  cards CLASS     The report cards of all pupils of the class.\n"
            "  leaver PUPIL    The report card with current marks, for a pupil who moves to\n"
            "                  another school.\n"
            "  council YEAR    The pupils grouped by end-of-year decision, for the minutes of\n"
            "                  the teachers' council.\n"
            "  founder SCHOOL  The school's signed checkpoint, without names or marks, for\n"
            "                  the founder to keep. An audit takes it as .html or .txt.\n"
            "\n"
            "    FILE is a PDF if chromium is installed, and HTML otherwise. A file name that\n"
            "    ends with .html or .txt always selects that format. The footer shows the\n"
            "    SHA-256 hash of the printout's text.\n"
            "  --day YYYYMMDD  Prints the grading period or week that contains this day\n"
            "                  (default: today).\n"
            "  --year          Prints the whole school year.\n"
            "  --period ID     Prints this grading period, such as a quarter.\n"
            "  --register      Adds the printout to the school's register of documents, on\n"
            "                  behalf of --person.\n"
            "  --as-of INDEX   Prints the data as it was at this log index. This reproduces\n"
            "                  an earlier printout, with the same hash.\n"
            "\n"
            "zhurnalctl print --code TEXT --school ID -o FILE\n"
            "    Reproduces an earlier printout from the text of its QR code, and reports\n"
            "    whose printout it is.\n",
    .options = options,
    .operands_max = 2,
    .usual_caller = "auditor",
    .run = run,
};
