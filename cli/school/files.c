/* zhurnalctl files: lists, uploads and downloads the files of homework, works and messages. */
#include "base/base64.h"
#include "base/civil_day.h"
#include "base/file.h"
#include "base/hex.h"
#include "cli/client/method.h"
#include "cli/common/options.h"
#include "cli/common/table.h"
#include "cli/watch/own_node.h"
#include "proto/codec/json.h"
#include "storage/files/stored_file.h"
#include <zhurnal/v1/file.pb-c.h>

#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

enum { PERCENT = 100, LIST_LIMIT = 1000 };
static const double MIB = 1 << 20;

static struct {
    uint64_t school, min_index;
    Zhurnal__V1__Actor actor;
} asked = {.actor = ZHURNAL__V1__ACTOR__INIT};

static Zhurnal__V1__Actor *actor(void)
{
    return asked.actor.person != 0 ? &asked.actor : NULL;
}

/* Makes one call in a session of its own. If taker is NULL, the answer is printed as it is. */
static int call(const struct context *context, const ProtobufCMessage *request,
    const struct method_taker *taker)
{
    static struct cli_session session;
    int code = session_open(&session, context);
    if (code == EXIT_OK) {
        code = method_call(&session, request, taker);
        session_close(&session);
    }
    return code;
}

static int write_table(struct cli_table *table)
{
    int status = table_write(table, stdout);
    table_deinit(table);
    return status == STATUS_OK || reader_has_left() ? EXIT_OK : EXIT_REFUSED;
}

/* ---- the disk usage of all schools ---- */

static int print_use(void *arg, const ProtobufCMessage *message)
{
    const Zhurnal__V1__GetFileUseResponse *use = (const void *)message;
    struct cli_table table;
    (void)arg;
    if (use->n_schools == 0) {
        printf("No school has files. Each may have %.0f MiB.\n", (double)use->quota_bytes / MIB);
        return EXIT_OK;
    }
    table_init(&table, ">school\tname\t>files\t>MiB\t>of quota\t>families' MiB");
    for (size_t i = 0; i < use->n_schools; i++) {
        const Zhurnal__V1__SchoolFileUse *school = use->schools[i];
        table_add(&table, "%" PRIu64 "\t%s\t%" PRIu32 "\t%.1f\t%.0f %%\t%.1f", school->school,
            school->name, school->count, (double)school->used_bytes / MIB,
            PERCENT * (double)school->used_bytes / (double)use->quota_bytes,
            (double)school->family_bytes / MIB);
    }
    int code = write_table(&table);
    printf("Each school may have %.0f MiB.\n", (double)use->quota_bytes / MIB);
    return code;
}

static int show_use(const struct context *context)
{
    Zhurnal__V1__GetFileUseRequest request = ZHURNAL__V1__GET_FILE_USE_REQUEST__INIT;
    const struct method_taker taker = {.take = print_use};
    request.min_index = asked.min_index;
    return call(context, &request.base, context->json ? NULL : &taker);
}

/* ---- list ---- */

static int print_list(void *arg, const ProtobufCMessage *message)
{
    const Zhurnal__V1__ListFilesResponse *list = (const void *)message;
    struct cli_table table;
    (void)arg;
    table_init(&table, "sha256\t>bytes\t>homeworks\t>messages\tkept to\tuploader\tname");
    for (size_t i = 0; i < list->n_files; i++) {
        const Zhurnal__V1__ListedFile *file = list->files[i];
        const unsigned day = file->kept_to_day;
        char hex[STORED_FILE_HEX_SIZE] = "";
        char person[sizeof "person 18446744073709551615"];
        if (file->sha256.len == SHA256_SIZE) {
            (void)hex_encode(file->sha256.data, SHA256_SIZE, hex);
        }
        (void)snprintf(person, sizeof person, "person %" PRIu64, file->uploader);
        char date[CIVIL_DAY_TEXT_SIZE];
        table_add(&table, "%s\t%" PRIu64 "\t%" PRIu32 "\t%" PRIu32 "\t%s\t%s\t%s", hex, file->size,
            file->homeworks, file->messages, civil_day_text(day, date),
            file->uploader_name[0] != '\0' ? file->uploader_name : person, file->name);
    }
    int code = write_table(&table);
    printf("Files: %" PRIu32 ", with %.1f of %.0f MiB.%s\n", list->count,
        (double)list->used_bytes / MIB, (double)list->quota_bytes / MIB,
        list->count - list->family_count > list->n_files ? " Only the largest are shown." : "");
    if (list->family_count > 0) {
        printf("Files of families among them: %" PRIu32 ", with %.1f MiB. They are not listed.\n",
            list->family_count, (double)list->family_bytes / MIB);
    }
    if (list->full_for_families) {
        puts("Families have no room for more photos. Teachers can check the works that wait, the\n"
             "head can delete files, or an operator can raise quota_mib.");
    }
    return code;
}

static int list(const struct context *context)
{
    Zhurnal__V1__ListFilesRequest request = ZHURNAL__V1__LIST_FILES_REQUEST__INIT;
    const struct method_taker taker = {.take = print_list};
    request.actor = actor();
    request.school = asked.school;
    request.min_index = asked.min_index;
    request.limit = LIST_LIMIT;
    return call(context, &request.base, context->json ? NULL : &taker);
}

/* ---- put ---- */

static int print_attachment(void *arg, const ProtobufCMessage *message)
{
    const Zhurnal__V1__PutFileResponse *stored = (const void *)message;
    Zhurnal__V1__Attachment attachment = ZHURNAL__V1__ATTACHMENT__INIT;
    struct error err;
    char *line;
    attachment.name = arg;
    attachment.sha256 = stored->sha256;
    attachment.size = stored->size;
    if (json_encode(&attachment.base, &line, &err) != STATUS_OK) {
        return say_error(&err);
    }
    puts(line);
    free(line);
    return EXIT_OK;
}

static int put(const struct context *context, char *path)
{
    Zhurnal__V1__PutFileRequest request = ZHURNAL__V1__PUT_FILE_REQUEST__INIT;
    char *slash = strrchr(path, '/');
    const struct method_taker taker = {
        .take = print_attachment, .arg = slash != NULL ? slash + 1 : path};
    struct buffer contents = {0};
    struct error err;
    uint8_t sha256[SHA256_SIZE];
    if (actor() == NULL) {
        say("for whom? give --person ID");
        return EXIT_WRONG_USE;
    }
    int status = file_read(path, STORED_FILE_MAX, &contents, &err);
    if (status == STATUS_TOO_LARGE) {
        error_set(&err, status, "%s is larger than %d MiB", path, STORED_FILE_MAX >> 20);
    }
    sha256_of(buffer_bytes(&contents), sha256);
    request.actor = actor();
    request.school = asked.school;
    request.min_index = asked.min_index;
    request.size = contents.size;
    request.sha256 = (ProtobufCBinaryData){.data = sha256, .len = sizeof sha256};
    request.data = (ProtobufCBinaryData){.data = contents.bytes, .len = contents.size};
    int code = status == STATUS_OK ? call(context, &request.base, &taker) : say_error(&err);
    buffer_deinit(&contents);
    return code;
}

/* ---- get ---- */

/* Accepts hexadecimal, as sha256sum prints it, or base64, as JSON has it. */
static bool parse_hash(const char *text, uint8_t sha256[SHA256_SIZE])
{
    uint8_t decoded[BASE64_SIZE((size_t)SHA256_SIZE)];
    size_t size = 0;
    if (strlen(text) != BASE64_SIZE((size_t)SHA256_SIZE)) {
        return hex_decode(text, sha256, SHA256_SIZE);
    }
    bool is_hash = base64_decode(bytes_of_text(text), decoded, &size) && size == SHA256_SIZE;
    if (is_hash) {
        memcpy(sha256, decoded, SHA256_SIZE);
    }
    return is_hash;
}

static int take_piece(void *arg, const ProtobufCMessage *message)
{
    struct buffer *contents = arg;
    const ProtobufCBinaryData data = ((const Zhurnal__V1__GetFileResponse *)message)->data;
    if (data.len > STORED_FILE_MAX - contents->size ||
        buffer_append(contents, data.data, data.len) != STATUS_OK) {
        say("the node sends more than a file may have");
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

static int write_out(const struct stored_file *file, struct bytes contents, const char *path)
{
    struct error err;
    if (!stored_file_is(file, contents)) {
        say("the node has sent bytes with another hash: ask another node");
        return EXIT_REFUSED;
    }
    if (path == NULL) {
        return fwrite(contents.data, 1, contents.size, stdout) == contents.size ? EXIT_OK
                                                                                : EXIT_REFUSED;
    }
    return file_replace_if_changed(path, contents, FILE_PRIVATE, &err) == STATUS_OK
        ? EXIT_OK
        : say_error(&err);
}

static int get(const struct context *context, const char *hash, const char *path)
{
    Zhurnal__V1__GetFileRequest request = ZHURNAL__V1__GET_FILE_REQUEST__INIT;
    struct stored_file file = {0};
    struct buffer contents = {0};
    const struct method_taker taker = {.take = take_piece, .arg = &contents};
    if (!parse_hash(hash, file.sha256)) {
        say("'%s' is not a SHA-256 hash: give 64 hexadecimal digits, or the base64 of an "
            "attachment",
            hash);
        return EXIT_WRONG_USE;
    }
    if (path == NULL && isatty(STDOUT_FILENO)) {
        say("where to? give FILE, or send the standard output to one");
        return EXIT_WRONG_USE;
    }
    request.actor = actor();
    request.school = asked.school;
    request.min_index = asked.min_index;
    request.sha256 = (ProtobufCBinaryData){.data = file.sha256, .len = SHA256_SIZE};
    int code = call(context, &request.base, &taker);
    file.size = contents.size;
    code = code == EXIT_OK ? write_out(&file, buffer_bytes(&contents), path) : code;
    buffer_deinit(&contents);
    return code;
}

/* ---- the command ---- */

static int run(const struct context *context, int argc, char **argv)
{
    struct context as = *context;
    const char *what = argc > 0 ? argv[0] : "";
    if (argc == 0 && asked.school == 0) {
        return own_node_take(&as) ? show_use(&as) : EXIT_REFUSED;
    }
    bool lists = argc == 0 || (argc == 1 && strcmp(what, "list") == 0);
    bool puts = argc == 2 && strcmp(what, "put") == 0;
    if (!lists && !puts && (argc < 2 || strcmp(what, "get") != 0)) {
        say("files, files list, files put FILE or files get HASH? see 'zhurnalctl files --help'");
        return EXIT_WRONG_USE;
    }
    if (asked.school == 0) {
        say("of which school? give --school ID");
        return EXIT_WRONG_USE;
    }
    as.usual = actor() != NULL ? "frontend" : "auditor";
    return lists ? list(&as)
        : puts   ? put(&as, argv[1])
                 : get(&as, argv[1], argc > 2 ? argv[2] : NULL);
}

static const struct option_row options[] = {
    {"school", .number = &asked.school, .low = 1},
    {"min-index", .number = &asked.min_index, .low = 1},
    OPTIONS_ACTOR(asked.actor),
    {0},
};

const struct command files_command = {
    .name = "files",
    .summary = "lists, uploads and downloads the files of homework and messages",
    .help = "zhurnalctl files\n"
            "    Shows how much disk space the files of each school use, and how much of it\n"
            "    is from families. Their files do not count against uploads of the staff, so\n"
            "    a school may be above its quota for a while. This overview requires an\n"
            "    operator's or an auditor's certificate. On a server it needs no options.\n"
            "\n"
            "zhurnalctl files list --school ID [--person ID --role ROLE]\n"
            "    Lists the school's largest files, and the date until which each is kept.\n"
            "    A file that only messages have is listed without its name. The files of\n"
            "    families are only counted.\n"
            "\n"
            "zhurnalctl files put FILE --school ID --person ID\n"
            "    Uploads a file on behalf of a teacher, with the certificate of a front end\n"
            "    (a client application). It prints a JSON description of the uploaded file,\n"
            "    with which the same teacher can attach the file to homework. On a slow\n"
            "    connection, increase --timeout.\n"
            "\n"
            "zhurnalctl files get HASH [FILE] --school ID [--person ID --role ROLE]\n"
            "    Downloads a file, checks its hash, and writes it to FILE or to standard\n"
            "    output. HASH is hexadecimal, or base64 as \"files put\" prints it. An auditor\n"
            "    gets no file of a family.\n"
            "  --min-index INDEX  Waits until the node has applied the log up to INDEX.\n",
    .options = options,
    .operands_max = 3,
    .run = run,
};
