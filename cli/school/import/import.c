/* zhurnalctl import: imports a school's lists with documents/import/, or undoes an import. */
#include "cli/school/import/import.h"

#include "base/arena.h"
#include "base/buffer.h"
#include "base/file.h"
#include "base/wall_clock.h"
#include "cli/client/records.h"
#include "cli/client/refusal.h"
#include "cli/client/session.h"
#include "cli/common/command.h"
#include "cli/common/json_out.h"
#include "cli/school/import/show.h"
#include "cli/school/import/texts.h"
#include "documents/import/lists.h"
#include "documents/tables/workbook.h"
#include "journal/entry/entry.h"
#include "journal/journal.h"
#include "proto/short_names.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

/* ---- reading a file, or the files of a directory ---- */

/* The files to import. A zeroed struct is an empty list. */
struct import_files {
    struct lists_file *at;
    struct buffer *buffers; /* The contents of each file. */
    size_t count;
    struct arena arena;
};

enum { FILES_MAX = 1000, NAMES_SIZE_MAX = 16 << 20 };

static int say_unreadable(const char *path)
{
    say("%s cannot be read: %s", path, strerrordesc_np(errno));
    return EXIT_REFUSED;
}

/* Reads one byte more than `most`, so that the parser can see that the file is too large. The file
 * may be a pipe, so its size is not queried. */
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

/* Skips files such as .DS_Store and ~$list.xlsx, which editors and file managers leave behind. */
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

/* Reads a file, or the files of a directory. `path` is borrowed. Returns an exit code, after
 * printing any error. Call import_files_free() in every case. */
static int import_files_read(struct import_files *files, const char *path, bool is_large)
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

static void import_files_free(struct import_files *files)
{
    for (size_t i = 0; i < files->count; i++) {
        buffer_deinit(&files->buffers[i]);
    }
    arena_reset(&files->arena);
    files->count = 0;
}

/* ---- the calls ---- */

struct import_progress {
    size_t entries, events; /* How many were recorded so far. */
    size_t wanted;          /* The number of events to record. */
};

enum { RETRIES = 100, PAUSE_MS = 100, HEADS_MAX = 16 };

static int import_status(int status)
{
    if (status != STATUS_OK) {
        say("%s",
            status == STATUS_TOO_LARGE
                ? "the import needs more memory than it may take: divide it, or use --large"
                : status_text(status));
    }
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

/* ---- reading ---- */

/* Only the HEADS_MAX most recently appointed heads are kept. */
struct heads {
    uint64_t at[HEADS_MAX];
    size_t count;
    bool wants_first; /* Stop at the first head found: most schools have had only one. */
};

static int note_heads(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    struct heads *heads = arg;
    struct arena arena;
    struct entry entry;
    if (said == NULL || said->outcome != VERDICT_ACCEPTED) {
        return STATUS_OK;
    }
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    const int status = entry_decode(record->payload, &arena, &entry);
    for (size_t i = 0; status == STATUS_OK && i < entry.draft->n_events; i++) {
        const Zhurnal__V1__Event *e = entry.draft->events[i];
        if (e->kind_case == KIND(ROLE_GRANTED) &&
            e->role_granted->role == ZHURNAL__V1__ROLE__ROLE_HEAD) {
            heads->at[heads->count++ % HEADS_MAX] = e->role_granted->person;
        } else if (e->kind_case == KIND(ACTING_HEAD_APPOINTED)) {
            heads->at[heads->count++ % HEADS_MAX] = e->acting_head_appointed->person;
        }
    }
    arena_reset(&arena);
    return heads->wants_first && heads->count > 0 ? error_set(err, STATUS_CANCELLED, "enough")
                                                  : STATUS_OK;
}

static int find_heads(
    struct cli_session *session, const Zhurnal__V1__GetRosterRequest *asked, struct heads *heads)
{
    const struct records_taker taker = {.take = note_heads, .arg = heads};
    Zhurnal__V1__ReplayRequest request = ZHURNAL__V1__REPLAY_REQUEST__INIT;
    uint64_t school = asked->school;
    struct error err;
    request.actor = asked->actor;
    request.schools = &school;
    request.n_schools = 1;
    const int code = records_read(session, session->current, &request, &taker, &err);
    if (code == EXIT_REFUSED && err.status != STATUS_OK) {
        return err.status == STATUS_CANCELLED ? EXIT_OK : say_error(&err);
    }
    return code;
}

/* Sets *is_denied, and prints nothing, if the request's person may not read the roster. */
static int read_page(struct cli_session *session, struct lists *lists, bool *is_denied)
{
    struct rpc_answer answer;
    const enum grpc_code code = session_call(session, &lists_next_read(lists)->base, &answer);
    int result = EXIT_REFUSED;
    if (is_denied != NULL) {
        *is_denied = code == GRPC_PERMISSION_DENIED;
    }
    if (code == GRPC_OK) {
        result = import_status(lists_take_read(lists, (const void *)answer.message));
    } else if (code == GRPC_UNIMPLEMENTED) {
        say("this import needs a newer zhurnald: upgrade the nodes first");
    } else if (is_denied == NULL || !*is_denied) {
        result = say_failure(code, answer.sentence);
    }
    rpc_answer_deinit(&answer);
    return result;
}

static int read_first_page(struct cli_session *session, struct lists *lists, uint64_t head)
{
    Zhurnal__V1__GetRosterRequest *request = lists_next_read(lists);
    bool is_denied = false;
    request->actor->person = head;
    int code = read_page(session, lists, &is_denied);
    for (unsigned round = 0; is_denied && round < 2; round++) {
        struct heads heads = {.wants_first = round == 0};
        code = find_heads(session, request, &heads);
        if (code != EXIT_OK) {
            return code;
        }
        for (size_t i = 0; is_denied && i < heads.count && i < HEADS_MAX; i++) {
            request->actor->person = heads.at[(heads.count - 1 - i) % HEADS_MAX];
            code = read_page(session, lists, &is_denied);
        }
    }
    if (is_denied) {
        say("the journal has no school %" PRIu64
            " with a head. Create both with the founder's certificate: 'zhurnalctl import "
            "--found', or 'zhurnalctl school add'",
            request->school);
    }
    return is_denied ? EXIT_REFUSED : code;
}

/* Reads the school's current data from the journal, with `head` as the actor. If that person is not
 * the school's head, the real head is searched for in the log. */
static int import_read_journal(struct cli_session *session, struct lists *lists, uint64_t head)
{
    struct rpc_answer answer;
    session_find(session);
    const Zhurnal__V1__StatusResponse *status = session_status(session, session->current, &answer);
    if (status != NULL && status->n_groups > 0) {
        lists_next_read(lists)->min_index = status->groups[0]->committed_index;
    }
    rpc_answer_deinit(&answer);
    int code = read_first_page(session, lists, head);
    while (code == EXIT_OK && lists_next_read(lists) != NULL) {
        code = read_page(session, lists, NULL);
    }
    return code;
}

/* ---- recording ---- */

/* Whether the entry is recorded. The founder may not read, so a check-only write finds out. */
static bool import_is_recorded(struct cli_session *session, const struct lists_entry *entry)
{
    Zhurnal__V1__AppendRequest request = *entry->request;
    struct rpc_answer answer;
    request.check_only = true;
    struct outcome outcome = outcome_of(&request.base);
    const enum grpc_code code = session_call_again(session, &request.base, &outcome, &answer);
    rpc_answer_deinit(&answer);
    return code == GRPC_ALREADY_EXISTS;
}

/* Prints where in the file a failed entry comes from, or its faulty event if that is known. */
static void say_place(const struct lists_entry *entry, bool is_unknown, struct rpc_answer *answer)
{
    struct verdict verdict = {0};
    const bool is_known = refusal_decode(answer->details, &answer->arena, &verdict) &&
        verdict.event > 0 && verdict.event <= entry->request->draft->n_events;
    const char *place = entry->places[is_known ? verdict.event - 1 : 0];
    say("%s%s%s%s:", place, is_known || place[0] == '\0' ? "" : " and what follows",
        place[0] != '\0' ? ": " : "",
        is_unknown ? "perhaps recorded. Import the same again, that adds only what is missing"
                   : "not recorded");
}

/* Records one entry. It resends the same bytes until a node answers. */
static int import_record(
    struct cli_session *session, const struct lists_entry *entry, struct import_progress *progress)
{
    const Zhurnal__V1__Draft *draft = entry->request->draft;
    struct rpc_answer answer;
    struct outcome outcome = outcome_of(&entry->request->base);
    enum grpc_code code = GRPC_UNAVAILABLE;
    int result = EXIT_OK;
    for (unsigned tries = 0; code == GRPC_UNAVAILABLE && tries < RETRIES; tries++) {
        uv_sleep(tries > 0 ? PAUSE_MS : 0);
        code = session_call_again(session, &entry->request->base, &outcome, &answer);
        if (draft->actor == NULL && code == GRPC_ALREADY_EXISTS) {
            code = GRPC_OK; /* Already recorded: import_is_recorded() had asked a lagging node. */
        }
        if (code != GRPC_OK && (code != GRPC_UNAVAILABLE || tries + 1 == RETRIES)) {
            say_place(entry, outcome.is_unknown, &answer);
            result = say_failure(code, answer.sentence);
        }
        rpc_answer_deinit(&answer);
    }
    progress->entries += code == GRPC_OK ? 1 : 0;
    progress->events += code == GRPC_OK ? draft->n_events : 0;
    if (isatty(STDERR_FILENO)) {
        (void)fprintf(stderr, "\r%zu of %zu recorded%s", progress->events, progress->wanted,
            progress->events == progress->wanted || result != EXIT_OK ? "\n" : "");
    }
    return result;
}

/* ---- the options ---- */

enum { ANSWERS_MAX = 4096, MARKUPS_SIZE_MAX = 1 << 20 };

struct import {
    struct import_request request;
    struct context context;
    char caller[ENDPOINT_SIZE];
    struct cli_session session;
    struct import_files files;
    json_t *answers, *markups;
    struct lists *lists;
    uint64_t head;
};

/* ---- the plan ---- */

/* The file need not exist before its first markup is saved. */
static int take_markups(struct import *import)
{
    const char *path = import->request.markups;
    struct buffer text = {0};
    const bool is_new = import->request.save_markup != NULL && access(path, F_OK) != 0;
    if (!is_new && file_read_part(path, 0, MARKUPS_SIZE_MAX, &text, NULL) != STATUS_OK) {
        buffer_deinit(&text);
        return say_unreadable(path);
    }
    const struct bytes content = text.size > 0 ? buffer_bytes(&text) : bytes_of("[]", 2);
    import->markups = json_loadb((const char *)content.data, content.size, 0, NULL);
    char *compact = json_is_array(import->markups) ? json_dumps(import->markups, 0) : NULL;
    const bool is_taken =
        json_object_set_new(import->answers, "markups", json_string(compact)) == 0;
    if (!is_taken) {
        say("%s is not a file of saved markups, as --save-markup writes it", path);
    }
    free(compact);
    buffer_deinit(&text);
    return is_taken ? EXIT_OK : EXIT_REFUSED;
}

/* Replaces a saved markup of the same name, if there is one. */
static int save_markup(struct import *import, const json_t *preview)
{
    const char *name = import->request.save_markup;
    json_t *markup = json_pack("{s:s, s:s}", "key", name, "name", name);
    struct error err;
    if (json_object_update(
            markup, json_object_get(json_object_get(preview, "markup"), "to_save")) != 0) {
        json_decref(markup);
        say("the markup is not saved: only marks, timetables and teaching loads have one");
        return EXIT_REFUSED;
    }
    for (size_t i = json_array_size(import->markups); i-- > 0;) {
        if (json_equal(json_object_get(json_array_get(import->markups, i), "key"),
                json_object_get(markup, "key"))) {
            (void)json_array_remove(import->markups, i);
        }
    }
    char *text = json_array_append_new(import->markups, markup) == 0
        ? json_dumps(import->markups, JSON_INDENT(2))
        : NULL;
    const int code = text == NULL ? import_status(STATUS_NO_MEMORY)
        : file_replace(import->request.markups, bytes_of_text(text), FILE_BY_UMASK, &err) ==
            STATUS_OK
        ? EXIT_OK
        : say_error(&err);
    if (code == EXIT_OK) {
        say("the markup '%s' is saved in %s", name, import->request.markups);
    }
    free(text);
    return code;
}

static int take_answers(struct import *import)
{
    import->answers = json_object();
    for (size_t i = 0; i < import->request.answer_count; i++) {
        const char *text = import->request.answers[i];
        const char *value = strchr(text, '=');
        if (value != NULL) { /* The last value of a key wins, and moves the key to the end. */
            (void)json_object_deln(import->answers, text, (size_t)(value - text));
        }
        if (value == NULL ||
            json_object_setn_new(
                import->answers, text, (size_t)(value - text), json_string(value + 1)) != 0) {
            say("--answer takes KEY=VALUE, as a question shows it: %s", text);
            return EXIT_WRONG_USE;
        }
    }
    return import->request.markups != NULL ? take_markups(import) : EXIT_OK;
}

/* Starts the import from scratch. `founds`: it creates the school, so it reads no journal. */
static int begin(struct import *import, bool founds)
{
    const struct import_request *request = &import->request;
    lists_free(import->lists);
    import->lists = lists_new(&(struct lists_options){.school = request->school,
        .founds = founds,
        .is_large = request->large,
        .takes_back = request->undo || request->lists_imports,
        .now_ms = wall_clock_ms(),
        .answers = import->answers});
    if (import->lists == NULL) {
        return import_status(STATUS_NO_MEMORY);
    }
    return import->files.count == 0
        ? EXIT_OK
        : import_status(lists_read(import->lists, import->files.at, import->files.count));
}

static void show_tables(const struct import *import, const json_t *preview)
{
    if (import->request.dry_run && !import->request.quiet && !import->context.json) {
        import_show_tables(preview);
    }
    if (!import->request.quiet && !import->context.json) {
        import_show_texts(preview);
    }
}

static int refuse(const struct import *import, const json_t *preview)
{
    import_show_refusal(preview, import->request.path);
    if (import->context.json && !import->request.quiet) {
        (void)import_show_json(preview);
    }
    return EXIT_REFUSED;
}

static int check(struct import *import)
{
    int code = import_files_read(&import->files, import->request.path, import->request.large);
    code = code == EXIT_OK ? begin(import, true) : code;
    code = code == EXIT_OK ? import_status(lists_compare(import->lists)) : code;
    if (code != EXIT_OK) {
        return code;
    }
    import->request.school = lists_school(import->lists);
    import->head = lists_founding(import->lists)->head;
    if (lists_is_ready(import->lists)) {
        return EXIT_OK;
    }
    json_t *preview = lists_preview(import->lists);
    show_tables(import, preview);
    import_show_questions(preview, false, !import->request.all_notes);
    code = refuse(import, preview);
    json_decref(preview);
    return code;
}

/* ---- the founder's part ---- */

static void say_founded(const struct import *import, bool is_new)
{
    const struct lists_founding *founding = lists_founding(import->lists);
    const char *verb = import->request.dry_run ? "would be" : "are";
    if (is_new && founding->name == NULL) {
        say("warning: the file does not name the school, so it is «Школа № %" PRIu64
            "». --answer name=… gives another name",
            import->request.school);
    }
    if (is_new && !founding->names_head) {
        say("warning: the file names no head, so the head is a new person, whose name is to be "
            "corrected in the portal. --answer head=SOURCEDID appoints one of its users");
    }
    if (import->request.quiet) {
        return;
    }
    if (import->context.json) {
        json_t *founded = json_pack("{so so}", "school", json_out_decimal(import->request.school),
            "head", json_out_decimal(import->head));
        (void)json_dumpf(founded, stdout, 0); /* Scripts expect this line with its spaces. */
        (void)putchar('\n');
        json_decref(founded);
    } else if (import->head == 0) {
        printf("the school %" PRIu64 " is in the journal already\n", import->request.school);
    } else {
        printf("the school %" PRIu64 " and its head, person %" PRIu64 ", %s in the journal\n",
            import->request.school, import->head, verb);
    }
}

static int found(struct import *import)
{
    const size_t count = lists_entry_count(import->lists);
    struct import_progress progress = {0};
    bool is_new = false;
    int code = EXIT_OK;
    for (size_t i = 0; i < count && code == EXIT_OK; i++) {
        const struct lists_entry *entry = lists_entry(import->lists, i);
        const bool is_recorded = import_is_recorded(&import->session, entry);
        if (i == 0) { /* The first entry registers the school. The others appoint heads. */
            is_new = !is_recorded;
        } else if (!is_new && !lists_founding(import->lists)->names_head) {
            import->head = is_recorded ? import->head : 0; /* A class list adds no second head. */
            break;
        }
        progress.wanted = progress.events + 1;
        code = is_recorded || import->request.dry_run
            ? EXIT_OK
            : import_record(&import->session, entry, &progress);
    }
    if (code == EXIT_OK) {
        say_founded(import, is_new);
    }
    return code;
}

/* ---- the school's part ---- */

static int record(struct import *import, json_t *preview)
{
    struct import_progress progress = {
        .wanted = (size_t)json_integer_value(json_object_get(preview, "events"))};
    int code = EXIT_OK;
    for (size_t i = 0; i < lists_entry_count(import->lists) && code == EXIT_OK; i++) {
        code = import_record(&import->session, lists_entry(import->lists, i), &progress);
    }
    (void)json_object_set_new(preview, "recorded", json_integer((json_int_t)progress.events));
    if (!import->request.quiet && !import->context.json) {
        printf("%zu events recorded in %zu entries\n", progress.events, progress.entries);
    }
    return code;
}

static int show_and_record(struct import *import, json_t *preview)
{
    const struct import_request *request = &import->request;
    const bool has_faults = json_integer_value(json_object_get(preview, "fault_count")) > 0;
    show_tables(import, preview);
    int code = request->quiet || import->context.json || has_faults
        ? EXIT_OK
        : import_show_plan(preview, request->undo);
    import_show_questions(preview, request->undo, !request->all_notes);
    if (code == EXIT_OK && request->save_markup != NULL && !has_faults) {
        code = save_markup(import, preview);
    }
    if (!lists_is_ready(import->lists)) {
        return refuse(import, preview);
    }
    code = code == EXIT_OK && !request->dry_run ? record(import, preview) : code;
    if (import->context.json && !request->quiet) {
        const int shown = import_show_json(preview);
        code = code == EXIT_OK ? shown : code;
    }
    return code;
}

static int former(struct import *import)
{
    const struct import_request *request = &import->request;
    int code = begin(import, false);
    /* If the head is not known yet, start with a dummy id. The real one is found in the log. */
    code = code == EXIT_OK ? import_read_journal(&import->session, import->lists,
                                 import->head != 0 ? import->head : UINT64_MAX)
                           : code;
    if (code == EXIT_OK && !request->lists_imports) {
        code = import_status(request->undo ? lists_take_back(import->lists, request->former)
                                           : lists_compare(import->lists));
    }
    if (code != EXIT_OK) {
        return code;
    }
    json_t *value =
        request->lists_imports ? lists_imports(import->lists) : lists_preview(import->lists);
    code = value == NULL          ? import_status(STATUS_NO_MEMORY)
        : !request->lists_imports ? show_and_record(import, value)
        : import->context.json    ? import_show_json(value)
                                  : import_show_former(value);
    json_decref(value);
    return code;
}

/* ---- the command ---- */

static int with_session(struct import *import)
{
    struct import_request *request = &import->request;
    int code = session_open(&import->session, &import->context);
    if (code != EXIT_OK) {
        return code;
    }
    const struct identity *identity = tls_context_identity(import->session.tls);
    if (request->school == 0 && identity->school_count == 1) {
        request->school = identity->schools[0];
    }
    if (request->school == 0) {
        say("name the school by --school ID");
        code = EXIT_WRONG_USE;
    } else {
        code = request->found ? found(import) : former(import);
    }
    session_close(&import->session);
    return code;
}

static void import_free(struct import *import)
{
    lists_free(import->lists);
    import_files_free(&import->files);
    json_decref(import->answers);
    json_decref(import->markups);
}

int import_peek(const struct import_request *request, struct import_school *school)
{
    struct import import = {.request = *request};
    int code = take_answers(&import);
    code = code == EXIT_OK ? check(&import) : code;
    if (code == EXIT_OK) {
        const char *named = lists_founding(import.lists)->name;
        school->id = import.request.school;
        school->has_zone = lists_zone(import.lists, &school->utc_offset_minutes);
        (void)snprintf(school->name, sizeof school->name, "%s", named != NULL ? named : "");
    }
    import_free(&import);
    return code;
}

int import_run(const struct context *context, const struct import_request *request)
{
    struct import import = {.request = *request, .context = *context};
    int code = take_answers(&import);
    code = code == EXIT_OK && import.request.path != NULL ? check(&import) : code;
    (void)snprintf(import.caller, sizeof import.caller, "school-%" PRIu64, import.request.school);
    import.context.usual = request->found ? "founder"
        : import.request.school != 0      ? import.caller
                                          : NULL;
    code = code == EXIT_OK ? with_session(&import) : code;
    if (request->head_out != NULL) {
        *request->head_out = import.head;
    }
    import_free(&import);
    return code;
}

static struct import_request given;
static const char *answers[ANSWERS_MAX];

static bool take_answer(void *arg, const char *text)
{
    (void)arg;
    if (given.answer_count == ANSWERS_MAX) {
        say("at most %d answers can be given: fix the file instead", (int)ANSWERS_MAX);
        return false;
    }
    answers[given.answer_count++] = text;
    given.answers = answers;
    return true;
}

static int run(const struct context *context, int argc, char **argv)
{
    struct error err;
    if (given.found + given.undo + given.lists_imports > 1 || (given.lists_imports && argc > 0)) {
        say("--found, --undo and --loads exclude each other, and --loads takes no file");
        return EXIT_WRONG_USE;
    }
    if (given.save_markup != NULL && given.markups == NULL) {
        say("--save-markup needs --markups FILE, in which the markup is kept");
        return EXIT_WRONG_USE;
    }
    if (given.undo && argc > 0 &&
        option_rows_number("undo", argv[0], 1, 0, &given.former, &err) != STATUS_OK) {
        say("--undo takes the number of an import, which 'zhurnalctl import --loads' shows");
        return EXIT_WRONG_USE;
    }
    if (!given.undo && !given.lists_imports && argc == 0) {
        say("name a JSON file, a table, a zip, or a directory of CSV files: see 'zhurnalctl import "
            "--help'");
        return EXIT_WRONG_USE;
    }
    given.path = given.undo || given.lists_imports ? NULL : argv[0];
    return import_run(context, &given);
}

static const struct option_row options[] = {
    {"found", .flag = &given.found},
    {"dry-run", .flag = &given.dry_run},
    {"all-notes", .flag = &given.all_notes},
    {"school", .number = &given.school, .low = 1},
    {"answer", .take = take_answer},
    {"markups", .text = &given.markups},
    {"save-markup", .text = &given.save_markup},
    {"large", .flag = &given.large},
    {"loads", .flag = &given.lists_imports},
    {"undo", .flag = &given.undo},
    {0},
};

const struct command import_command = {
    .name = "import",
    .summary = "imports a school, or one of its lists, from files",
    .help = "zhurnalctl import FILE | DIRECTORY [--found] [--dry-run] [--school ID]\n"
            "                  [--answer KEY=VALUE]... [--large] [--all-notes]\n"
            "                  [--markups FILE [--save-markup NAME]]\n"
            "    Imports a list of people, a timetable or tables of marks (xlsx, xls, CSV),\n"
            "    or a whole school. A whole school is one JSON file, or a directory or zip\n"
            "    with orgs.csv, users.csv, classes.csv and so on, which may be OneRoster 1.1\n"
            "    or 1.2. See docs/operating/schools.md.\n"
            "\n"
            "    The command first checks all input, and reports each wrong line. It matches\n"
            "    people by name and date of birth. Its preview lists what is new, changed,\n"
            "    moved, missing or uncertain, and who gains access to a pupil's diary. If\n"
            "    there is an error or an unanswered question, it records nothing and exits\n"
            "    with code 1. With no errors or open questions, the import records what the\n"
            "    journal does not have yet, so you can repeat it after an interruption or\n"
            "    after fixing the file.\n"
            "  --found         Records only the school itself and its head, or later a new\n"
            "                  head. This requires the founder's certificate. Other imports\n"
            "                  require the certificate of the school's front end (a client\n"
            "                  application).\n"
            "      zhurnalctl --as founder import school.json --found\n"
            "      zhurnalctl --as frontend import school.json\n"
            "  --dry-run       Records nothing. Shows how each spreadsheet cell is\n"
            "                  interpreted, and each table as it would be recorded, with the\n"
            "                  choices that you can change.\n"
            "  --all-notes     Prints each note, such as each person who is left out.\n"
            "                  Without it, one line stands for many notes of one kind.\n"
            "  --school ID     The school's number (default: the sourcedId in orgs.csv).\n"
            "  --answer KEY=VALUE\n"
            "                  Answers a question of the import's preview, such as moves=yes.\n"
            "                  In addition, class=5А sets the class for a list without\n"
            "                  classes, day=DATE sets the first day for new and moved pupils,\n"
            "                  and org selects one of several schools.\n"
            "  --answer mark-SHEET-CELLS=ROLE\n"
            "                  Specifies what these spreadsheet cells contain, for example\n"
            "                  mark-1-C2:T2=day or mark-1-B:B=pupil. Use it with the answer\n"
            "                  kind=marks or kind=timetable. ROLE is value, pupil, class,\n"
            "                  subject, month, day, period, weight, work, weekday, lesson,\n"
            "                  time, teacher, room, group, week, caption or none. CELLS-like\n"
            "                  also applies ROLE to similar sheets and printed pages. B1-each\n"
            "                  means that cell of each lesson. mark-1-all=none clears the\n"
            "                  ROLE of every cell on sheet 1.\n"
            "  --answer 'split-TEXT=SUBJECT|TEACHER|ROOM|GROUP'\n"
            "                  Splits each timetable cell that reads TEXT into the given\n"
            "                  subject, teacher, room and group. In TEXT, write a space as _,\n"
            "                  and percent-encode other signs: / is %2F. The preview lists\n"
            "                  each TEXT with its key and its parts.\n"
            "  --markups FILE  Offers the markups (which cells contain pupils, days, marks\n"
            "                  and so on) that were saved in FILE for a spreadsheet with a\n"
            "                  similar layout.\n"
            "  --save-markup NAME\n"
            "                  Saves under NAME, in the file of --markups, your answers about\n"
            "                  what the cells of the spreadsheet contain and what their texts\n"
            "                  mean.\n"
            "  --large         Raises the limit on file size a hundred times, for example to\n"
            "                  import the export of a school.\n"
            "\n"
            "zhurnalctl import --loads [--school ID]\n"
            "    Lists the imports that can be undone.\n"
            "\n"
            "zhurnalctl import --undo [IMPORT] [--dry-run] [--school ID]\n"
            "    Undoes an import (default: the newest), and lists the changes that are not\n"
            "    undone.\n",
    .options = options,
    .operands_max = 1,
    .run = run,
};
