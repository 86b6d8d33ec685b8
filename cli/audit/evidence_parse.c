/* Finds reports, checkpoints and receipts in a text. Mail programs and scanners of QR codes break
 * and join lines, so this file reads words and not lines. */
#include "base/buffer.h"
#include "base/hex.h"
#include "base/status.h"
#include "cli/audit/evidence.h"

#include <jansson.h>

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

/* ---- undoing what has happened to a text ---- */

/* People may save a text on Windows, mail and quote it, or copy it from a terminal. Everything that
 * a report, a checkpoint or a receipt proves is written in ASCII. So the other letters are dropped,
 * and it does not matter in which encoding they came, or whether a shell has garbled them. */

enum { PROBED_BYTES = 512 };

static bool begins_with(struct bytes file, const char *start)
{
    return file.size >= strlen(start) && memcmp(file.data, start, strlen(start)) == 0;
}

/* Describes the format of a file that is not plain text. Returns NULL if it may be plain text. */
static const char *other_format(struct bytes file)
{
    static const char *const formats[][2] = {
        {"%PDF", "a PDF: copy its text into a text file, or read its QR code with zbarimg"},
        {"PK\3\4", "a zip or a document of an office program: unpack it, or save it as plain text"},
        {"\xD0\xCF\x11\xE0", "a document of an office program: save it as plain text"},
        {"{\\rtf", "a document in RTF: save it as plain text"},
        {"\x89PNG", "a picture: read its QR code with zbarimg, and give that text"},
        {"\xFF\xD8\xFF", "a picture: read its QR code with zbarimg, and give that text"},
        {"\x1F\x8B", "packed by gzip: unpack it"},
        {"zhurnal backup", "a backup: to compare it with the nodes, name it by --backup"},
        {"zhurnal follow", "a backup: to compare it with the nodes, name it by --backup"},
    };
    for (size_t i = 0; i < sizeof formats / sizeof *formats; i++) {
        if (begins_with(file, formats[i][0])) {
            return formats[i][1];
        }
    }
    return NULL;
}

/* For a file in UTF-16, returns which byte of each pair is the low one: 0 or 1. Otherwise -1. */
static int low_byte_of(struct bytes file)
{
    size_t zeros[2] = {0};
    if (begins_with(file, "\xFF\xFE") || begins_with(file, "\xFE\xFF")) {
        return file.data[0] == 0xFE;
    }
    for (size_t i = 0; i < file.size && i < PROBED_BYTES; i++) {
        zeros[i % 2] += file.data[i] == 0;
    }
    return zeros[0] + zeros[1] == 0 ? -1 : zeros[0] > zeros[1];
}

static char plain_of(unsigned character)
{
    const bool stays =
        character == '\r' || character == '\n' || (character >= ' ' && character <= '~');
    return (char)(stays ? character : ' ');
}

/* Converts the file to one byte per character. `out` must have room for the file and a NUL. */
static void narrow(struct bytes file, char *out)
{
    const int low = low_byte_of(file);
    const size_t step = low < 0 ? 1 : 2;
    char before = '\0';
    for (size_t i = 0; i + step <= file.size; i += step) {
        const uint8_t *at = file.data + i;
        const char c = plain_of(low < 0 ? at[0] : at[low] | (unsigned)at[1 - low] << 8);
        if (c != '\n' || before != '\r') {
            *out++ = (char)(c == '\r' ? '\n' : c);
        }
        before = c;
    }
    *out = '\0';
}

/* Mail programs send Russian text as quoted-printable (RFC 2045 section 6.7). Each Russian letter,
 * and each dash, then begins with one of the two byte sequences below. */
static void undo_quoted_printable(char *text)
{
    const bool is_quoted = strcasestr(text, "Encoding: quoted-printable") != NULL ||
        strstr(text, "=D0=") != NULL || strstr(text, "=E2=80=94") != NULL;
    char *out = text;
    for (const char *at = text; is_quoted && *at != '\0'; at++) {
        uint8_t byte;
        const bool is_code = at[0] == '=' && at[1] != '\0' &&
            hex_decode((const char[]){at[1], at[2], '\0'}, &byte, 1);
        if (is_code) {
            *out++ = plain_of(byte);
            at += 2;
        } else if (at[0] == '=' && at[1] == '\n') {
            at++;
        } else {
            *out++ = *at;
        }
    }
    if (is_quoted) {
        *out = '\0';
    }
}

static void drop_quotation_marks(char *text)
{
    char *out = text;
    for (const char *line = text; *line != '\0';) {
        line += strspn(line, "> |");
        size_t size = strcspn(line, "\n");
        size += line[size] == '\n';
        memmove(out, line, size);
        out += size;
        line += size;
    }
    *out = '\0';
}

/* Appends the text to `plain` in printable ASCII, with a NUL at the end. Lines end in LF, and lose
 * the marks of a mail quotation at their start. Any other character becomes a space. If the file is
 * not a text, returns STATUS_INVALID and names its format in err. */
static int kept_text_read(struct bytes file, struct buffer *plain, struct error *err)
{
    const char *format = other_format(file);
    if (format != NULL) {
        return error_set(err, STATUS_INVALID, "it is %s", format);
    }
    char *text = (char *)buffer_reserve(plain, file.size + 1);
    if (text == NULL) {
        return error_no_memory(err);
    }
    narrow(file, text);
    undo_quoted_printable(text);
    drop_quotation_marks(text);
    buffer_commit(plain, strlen(text) + 1);
    return STATUS_OK;
}

/* ---- finding the evidence ---- */

#define DIGITS     "0123456789"
#define HEX_DIGITS DIGITS "abcdefABCDEF"
#define BASE64     DIGITS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz+/="
#define BETWEEN    " \n<>" /* The brackets separate words in HTML. */

enum {
    WORD_SIZE = 256,
    DECIMAL = 10,
    NUMBER_DIGITS_MAX = 18,
    DIGEST_DIGITS = 2 * SHA256_SIZE,
    SIGNATURE_DIGITS_MIN = 92, /* A key's id and a signature by Ed25519, in base64. */
};

struct parser {
    struct evidence_list *list;
    const char *name;
    struct error *err;
};

/* ---- words ---- */

/* Takes the next word, and cuts it if it is too long. Returns false at the end of the text. */
static bool take_word(const char **at, char word[WORD_SIZE])
{
    *at += strspn(*at, BETWEEN);
    const size_t size = strcspn(*at, BETWEEN);
    (void)snprintf(word, WORD_SIZE, "%.*s", (int)(size < WORD_SIZE ? size : WORD_SIZE), *at);
    *at += size;
    return size > 0;
}

static bool is_made_of(const char *word, const char *characters)
{
    return word[strspn(word, characters)] == '\0';
}

/* A terminal breaks a long word at the end of a line. Joins the two parts if they give a word of
 * `size` characters from `characters`. A word as short as a number is never joined. */
static void join_broken(const char **at, char word[WORD_SIZE], const char *characters, size_t size)
{
    char rest[WORD_SIZE];
    const char *after = *at;
    const size_t begun = strlen(word);
    if (begun > NUMBER_DIGITS_MAX && **at == '\n' && is_made_of(word, characters) &&
        take_word(&after, rest) && is_made_of(rest, characters) && begun + strlen(rest) == size) {
        (void)snprintf(word + begun, WORD_SIZE - begun, "%s", rest);
        *at = after;
    }
}

/* Parses a number. In a report, a comma or a bracket may follow it. */
static bool number_of(const char *word, uint64_t *number)
{
    const size_t digits = strspn(word, DIGITS);
    *number = strtoull(word, NULL, DECIMAL);
    return digits > 0 && digits <= NUMBER_DIGITS_MAX && is_made_of(word + digits, ",)");
}

static bool add_line(struct buffer *text, const char *before, const char *word)
{
    return buffer_append(text, before, strlen(before)) == STATUS_OK &&
        buffer_append(text, word, strlen(word)) == STATUS_OK &&
        buffer_append(text, "\n", 1) == STATUS_OK;
}

/* ---- checkpoints and receipts ---- */

/* Finds a checkpoint's origin in the word, or returns NULL. A scanner or label may add a prefix. */
static const char *origin_in(const char *word)
{
    const char *origin = strstr(word, "zhurnal/");
    const char *cluster = origin != NULL ? origin + strlen("zhurnal/") : "";
    const size_t digits = strspn(cluster, HEX_DIGITS);
    return digits > UUID_SIZE && cluster[digits] == '/' ? origin : NULL;
}

/* Takes a key's name and its signature. The dash before them is a space by now, or a hyphen. */
static bool take_signature(const char **at, char name[WORD_SIZE], char signature[WORD_SIZE])
{
    enum { OF_LOG = SIGNATURE_DIGITS_MIN, OF_WITNESS = 104 };
    const char *after = *at;
    if (take_word(&after, name) && is_made_of(name, "-?")) {
        (void)take_word(&after, name);
    }
    (void)take_word(&after, signature);
    join_broken(&after, signature, BASE64, OF_LOG);
    join_broken(&after, signature, BASE64, OF_WITNESS);
    const bool found = strlen(signature) >= SIGNATURE_DIGITS_MIN && is_made_of(signature, BASE64);
    *at = found ? after : *at;
    return found;
}

/* Rebuilds the text of the checkpoint as it was signed. `at` points behind its origin. */
static int take_note(
    const struct parser *p, const char **at, const char *origin, struct evidence *to)
{
    char word[WORD_SIZE];
    char name[WORD_SIZE];
    char start[2 * WORD_SIZE];
    bool ok = add_line(&to->note, "", origin);
    for (int line = 0; line < 2; line++) {
        (void)take_word(at, word);
        ok = ok && add_line(&to->note, "", word);
    }
    if (ok && !checkpoint_parse_text(buffer_bytes(&to->note), &to->checkpoint)) {
        return error_set(p->err, STATUS_INVALID,
            "a checkpoint in it is truncated or damaged: %s must be followed by a number, and by a "
            "hash of 44 characters",
            origin);
    }
    ok = ok && add_line(&to->note, "", "");
    while (ok && take_signature(at, name, word)) {
        (void)snprintf(start, sizeof start, "— %s ", name);
        ok = add_line(&to->note, start, word);
    }
    return ok ? STATUS_OK : error_no_memory(p->err);
}

static int take_checkpoint(const struct parser *p, const char **at, const char *origin)
{
    struct evidence piece = {.kind = EVIDENCE_CHECKPOINT, .file = p->name};
    int status = take_note(p, at, origin, &piece);
    if (status != STATUS_OK) {
        buffer_deinit(&piece.note);
        return status;
    }
    return evidence_add(p->list, &piece, p->err);
}

/* Rebuilds the lines of a receipt up to the origin of its checkpoint, which is left in `word`. */
static bool take_receipt_head(const char **at, char word[WORD_SIZE], struct buffer *text)
{
    enum { EXTRA_DIGITS = 104 };
    bool ok = add_line(text, "", RECEIPT_FIRST_LINE);
    while (ok && take_word(at, word) && origin_in(word) == NULL) {
        const char *label = strcmp(word, "extra") == 0 ? "extra "
            : strcmp(word, "index") == 0               ? "index "
                                                       : "";
        if (*label != '\0') {
            (void)take_word(at, word);
            join_broken(at, word, BASE64, EXTRA_DIGITS);
        }
        ok = add_line(text, label, word);
    }
    return ok && add_line(text, "", "");
}

/* `at` points behind the first line of the receipt. */
static int take_receipt(const struct parser *p, const char **at)
{
    char word[WORD_SIZE];
    struct buffer text = {0};
    struct receipt receipt = {0};
    struct evidence piece = {.kind = EVIDENCE_RECEIPT, .file = p->name};
    int status = !take_receipt_head(at, word, &text) ? error_no_memory(p->err)
        : *word == '\0' ? error_set(p->err, STATUS_INVALID, "a receipt in it is truncated")
                        : STATUS_OK;
    const char *checkpoint_at = *at;
    status = status == STATUS_OK ? take_note(p, at, word, &piece) : status;
    if (status == STATUS_OK) {
        status = buffer_append(&text, piece.note.bytes, piece.note.size) == STATUS_OK
            ? receipt_parse(buffer_bytes(&text), &receipt, p->err)
            : error_no_memory(p->err);
    }
    buffer_deinit(&text);
    if (status != STATUS_OK) {
        buffer_deinit(&piece.note);
        return status;
    }
    piece.school_index = receipt.school_index;
    memcpy(piece.leaf_data, receipt.leaf_data, sizeof piece.leaf_data);
    status = evidence_add(p->list, &piece, p->err);
    return status == STATUS_OK ? take_checkpoint(p, &checkpoint_at, word) : status;
}

/* ---- a report as text ----
 *
 * Without its Russian words a report is: the time; who; the cluster; nodes and their last indexes;
 * the number of records; two times; the counts; the digest. */

enum count { ACCEPTED, EVENTS, REFUSED, DUPLICATES, OTHERS, RECOVERIES, COUNTS };

struct report_reader {
    struct evidence piece;
    bool has_cluster;
    unsigned numbers; /* How many numbers were read between the cluster id and the first time. */
    unsigned times;   /* How many times came after the cluster. */
    uint64_t counts[COUNTS];
    unsigned count_count;
    int64_t last_time_s;
};

/* Reads a time such as "26.12.2026 15:04:05 UTC". `word` is its first word. */
static bool take_time(const char **at, const char *word, int64_t *time_s)
{
    char clock[WORD_SIZE];
    char zone[WORD_SIZE];
    struct tm tm = {0};
    const char *after = *at;
    const char *day_end = strptime(word, "%d.%m.%Y", &tm);
    if (day_end == NULL || *day_end != '\0' || !take_word(&after, clock) ||
        strptime(clock, "%H:%M:%S", &tm) == NULL || !take_word(&after, zone) ||
        strcmp(zone, "UTC") != 0) {
        return false;
    }
    *at = after;
    *time_s = timegm(&tm);
    return true;
}

static int damaged_report(const struct parser *p, const char *why)
{
    return error_set(p->err, STATUS_INVALID, "a report in it is truncated or damaged: %s", why);
}

/* Adds the report that was read. It may be only a cluster id, a record count and a digest, typed by
 * hand. Otherwise its counts must add up, so that a typing error does not look like a forgery. */
static int end_report(const struct parser *p, struct report_reader *r)
{
    const uint64_t *n = r->counts;
    struct evidence piece = r->piece;
    const bool is_short = r->numbers == 1 && r->count_count == 0;
    const bool is_whole = r->count_count == COUNTS &&
        n[ACCEPTED] + n[REFUSED] + n[DUPLICATES] + n[OTHERS] == piece.report.records;
    piece.report.recoveries = n[RECOVERIES];
    piece.report.made_s = is_whole ? piece.report.made_s : 0;
    *r = (struct report_reader){0};
    return (is_short || is_whole) && piece.report.records > 0
        ? evidence_add(p->list, &piece, p->err)
        : damaged_report(p, "«Записей» is not the sum of the lines below it");
}

static int check_report_ended(const struct parser *p, const struct report_reader *r)
{
    return r->count_count == 0 ? STATUS_OK
        : r->has_cluster ? damaged_report(p, "«Контрольная сумма» must have 64 digits and letters")
                         : damaged_report(p, "«Кластер» must have 32 digits and letters");
}

static int take_report_word(
    const struct parser *p, struct report_reader *r, const char **at, char word[WORD_SIZE])
{
    uint8_t cluster[UUID_SIZE];
    uint64_t number;
    join_broken(at, word, HEX_DIGITS, DIGEST_DIGITS);
    if (hex_decode(word, cluster, UUID_SIZE)) {
        int status = check_report_ended(p, r);
        *r = (struct report_reader){
            .has_cluster = true, .piece = {.file = p->name, .report.made_s = r->last_time_s}};
        memcpy(r->piece.checkpoint.cluster, cluster, UUID_SIZE);
        return status;
    }
    if (r->numbers > 0 && hex_decode(word, r->piece.report.digest, SHA256_SIZE)) {
        return end_report(p, r);
    }
    if (take_time(at, word, &r->last_time_s)) {
        r->times++;
    } else if (!number_of(word, &number)) {
        /* Other words of a report are labels or names, and are ignored. */
    } else if (r->has_cluster && r->times == 0) {
        r->piece.report.records = number;
        r->numbers++;
    } else if (r->times == (r->has_cluster ? 2 : 3) && r->count_count < COUNTS) {
        r->counts[r->count_count++] = number;
    }
    return STATUS_OK;
}

static int add_to_report(const struct parser *p, const struct checkpoint *checkpoint)
{
    struct evidence *last = &p->list->pieces[p->list->count - 1];
    return buffer_append(&last->report.checkpoints, checkpoint, sizeof *checkpoint) == STATUS_OK
        ? STATUS_OK
        : error_no_memory(p->err);
}

/* Reads the next checkpoint of a report, skipping other text such as a page heading. A checkpoint
 * that has a signature, or comes after the next report begins, is not this report's. */
static int take_report_checkpoint(const struct parser *p, const char **at)
{
    char word[WORD_SIZE];
    uint8_t cluster[UUID_SIZE];
    struct evidence piece = {0};
    const char *origin = NULL;
    while (origin == NULL && take_word(at, word) && !hex_decode(word, cluster, UUID_SIZE)) {
        origin = origin_in(word);
    }
    int status = origin != NULL ? take_note(p, at, origin, &piece) : STATUS_OK;
    if (status == STATUS_OK) {
        const struct bytes note = buffer_bytes(&piece.note);
        status = note.size > 0 && memmem(note.data, note.size, "—", strlen("—")) == NULL
            ? add_to_report(p, &piece.checkpoint)
            : damaged_report(p, "it has fewer checkpoints than «Контрольные точки школ» says");
    }
    buffer_deinit(&piece.note);
    return status;
}

/* `at` points before the count of the checkpoints. */
static int take_report_checkpoints(const struct parser *p, const char **at)
{
    char word[WORD_SIZE];
    uint64_t left = 0;
    const struct evidence *last = p->list->count > 0 ? &p->list->pieces[p->list->count - 1] : NULL;
    if (last == NULL || last->kind != EVIDENCE_REPORT || last->file != p->name ||
        last->report.checkpoints.size > 0) {
        return STATUS_OK;
    }
    int status = take_word(at, word) && number_of(word, &left)
        ? STATUS_OK
        : damaged_report(p, "the number of its checkpoints is missing");
    for (; status == STATUS_OK && left > 0; left--) {
        status = take_report_checkpoint(p, at);
    }
    return status;
}

static int parse_words(const struct parser *p, const char *text)
{
    char word[WORD_SIZE];
    struct report_reader report = {0};
    int status = STATUS_OK;
    for (const char *at = text; status == STATUS_OK && take_word(&at, word);) {
        const char *origin = origin_in(word);
        if (strstr(word, RECEIPT_FIRST_LINE) != NULL) {
            status = take_receipt(p, &at);
        } else if (strcmp(word, EVIDENCE_CHECKPOINTS_WORD) == 0) {
            status = check_report_ended(p, &report);
            status = status == STATUS_OK ? take_report_checkpoints(p, &at) : status;
        } else if (origin != NULL) {
            report = (struct report_reader){0}; /* A one-school report ends at its checkpoint. */
            status = take_checkpoint(p, &at, origin);
        } else {
            status = take_report_word(p, &report, &at, word);
        }
    }
    return status == STATUS_OK ? check_report_ended(p, &report) : status;
}

/* ---- JSON ---- */

static int take_json_report(const struct parser *p, json_t *object)
{
    struct evidence piece = {.kind = EVIDENCE_REPORT, .file = p->name};
    const char *cluster = "";
    const char *digest = "";
    json_int_t records = 0;
    json_int_t recoveries = 0;
    json_int_t made_s = 0;
    if (json_unpack(object, "{ss ss sI s?I s?I}", "cluster", &cluster, "digest", &digest, "records",
            &records, "recoveries", &recoveries, "verified_at_s", &made_s) != 0 ||
        !hex_decode(cluster, piece.checkpoint.cluster, UUID_SIZE) ||
        !hex_decode(digest, piece.report.digest, SHA256_SIZE) || records <= 0 || recoveries < 0) {
        return damaged_report(p, "it needs \"cluster\", \"records\" and \"digest\"");
    }
    piece.report.records = (uint64_t)records;
    piece.report.recoveries = (uint64_t)recoveries;
    piece.report.made_s = made_s;
    int status = evidence_add(p->list, &piece, p->err);
    const json_t *checkpoints = json_object_get(object, "checkpoints");
    for (size_t i = 0; status == STATUS_OK && i < json_array_size(checkpoints); i++) {
        const char *text = json_string_value(json_array_get(checkpoints, i));
        struct checkpoint checkpoint;
        status = text != NULL && checkpoint_parse_text(bytes_of_text(text), &checkpoint)
            ? add_to_report(p, &checkpoint)
            : damaged_report(p, "one of its \"checkpoints\" is not a valid checkpoint");
    }
    return status;
}

static int take_json(const struct parser *p, json_t *object)
{
    const char *text = json_string_value(json_object_get(object, "receipt"));
    text = text != NULL ? text : json_string_value(json_object_get(object, "checkpoint"));
    if (text == NULL) {
        return json_object_get(object, "digest") != NULL ? take_json_report(p, object) : STATUS_OK;
    }
    struct buffer plain = {0};
    int status = kept_text_read(bytes_of_text(text), &plain, p->err);
    status = status == STATUS_OK ? parse_words(p, (const char *)plain.bytes) : status;
    buffer_deinit(&plain);
    return status;
}

static char *end_of_object(char *open)
{
    enum { DEPTH_MAX = 8, OBJECT_MAX = 1 << 20 };
    unsigned depth = 0;
    bool in_string = false;
    for (char *at = open; *at != '\0' && at - open < OBJECT_MAX && depth < DEPTH_MAX; at++) {
        if (in_string && at[0] == '\\' && at[1] != '\0') {
            at++;
        } else if (*at == '"') {
            in_string = !in_string;
        } else if (!in_string && *at == '{') {
            depth++;
        } else if (!in_string && *at == '}' && --depth == 0) {
            return at + 1;
        }
    }
    return NULL;
}

/* Parses a JSON object, and replaces it with spaces in the text. JSON is printed as one long line,
 * so a line break may have been inserted anywhere in it. */
static int cut_object(const struct parser *p, char *open, const char *end)
{
    size_t size = 0;
    for (const char *at = open; at < end; at++) {
        open[size] = *at;
        size += *at != '\n';
    }
    json_t *object = json_loadb(open, size, 0, NULL);
    memset(open, ' ', (size_t)(end - open));
    int status = object != NULL ? take_json(p, object) : damaged_report(p, "it is not valid JSON");
    json_decref(object);
    return status;
}

static int parse_objects(const struct parser *p, char *text)
{
    int status = STATUS_OK;
    for (char *at = strchr(text, '{'); at != NULL && status == STATUS_OK;
         at = strchr(at + 1, '{')) {
        if (at[1 + strspn(at + 1, " \n")] == '"') {
            const char *end = end_of_object(at);
            status =
                end != NULL ? cut_object(p, at, end) : damaged_report(p, "its JSON is truncated");
        }
    }
    return status;
}

/* ---- a file ---- */

/* To be read as evidence, a text needs one of the characters "{=:" (JSON, quoted-printable, a
 * time), or a word that is longer than any number (a hash, an id). */
bool evidence_may_quote(const char *text)
{
    size_t word = 0;
    for (const char *at = text; *at != '\0' && word <= NUMBER_DIGITS_MAX; at++) {
        word = plain_of((unsigned char)*at) > ' ' ? word + 1 : 0;
    }
    return word <= NUMBER_DIGITS_MAX && strpbrk(text, "{=:") == NULL;
}

static int found_nothing(const struct parser *p, const char *text)
{
    const char *why = text[strspn(text, " \n")] == '\0'
        ? "it is empty. A verification that fails prints no report"
        : strcasestr(text, "Encoding: base64") != NULL
        ? "it is an e-mail whose text is in base64: open it, and save its text or its attachment"
        : "it holds no report of zhurnalctl verify, no checkpoint and no receipt. A report needs "
          "its lines «Кластер», «Записей» and «Контрольная сумма»";
    return error_set(p->err, STATUS_INVALID, "%s", why);
}

int evidence_parse(
    struct evidence_list *list, const char *name, struct bytes file, struct error *err)
{
    const struct parser p = {.list = list, .name = name, .err = err};
    const size_t before = list->count;
    struct buffer plain = {0};
    int status = kept_text_read(file, &plain, err);
    char *text = (char *)plain.bytes;
    assert(status != STATUS_OK || text != NULL);
    const bool has_json = status == STATUS_OK && strchr(text, '{') != NULL;
    status = has_json ? parse_objects(&p, text) : status;
    status = status == STATUS_OK ? parse_words(&p, text) : status;
    if (status == STATUS_OK && list->count == before) {
        status = found_nothing(&p, has_json ? "{" : text);
    }
    buffer_deinit(&plain);
    return status;
}
