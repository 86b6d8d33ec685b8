#include "node/access_log/read_line.h"

#include "base/bytes.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

enum { FIELDS = 10, DECIMAL = 10 };

/* Files are kept for years, so these words never change. Their places are the numbers of
 * zhurnal.v1.Role and of enum read_object_kind. */
static const char *const ROLES[] = {"-", "head", "deputy", "subject_teacher", "class_teacher",
    "substitute", "secretary", "tech", "pupil", "guardian", "auditor", "system"};
static const char *const KINDS[] = {"-", "person:", "page:", "class:", "school", "file:"};
enum { ROLE_COUNT = sizeof ROLES / sizeof *ROLES, KIND_COUNT = sizeof KINDS / sizeof *KINDS };

static bool has_id(enum read_object_kind kind)
{
    return kind != READ_OBJECT_NONE && kind != READ_OBJECT_SCHOOL;
}

static bool is_of_word(int c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' ||
        c == '_' || c == '-' || c == '/';
}

static const char *clean(const char *word, char out[READ_LINE_WORD_SIZE])
{
    size_t size = strnlen(word, READ_LINE_WORD_SIZE - 1);
    for (size_t i = 0; i < size; i++) {
        out[i] = (char)(is_of_word(word[i]) ? word[i] : '_');
    }
    out[size] = '\0';
    return size > 0 ? out : "-";
}

size_t read_line_format(const struct read_line *line, char text[READ_LINE_SIZE])
{
    char certificate[READ_LINE_WORD_SIZE];
    char call[READ_LINE_WORD_SIZE];
    char id[24] = "";
    assert(line->time_ms >= 0 && line->time_ms <= READ_LINE_TIME_MAX);
    assert((unsigned)line->kind < KIND_COUNT);

    if (has_id(line->kind)) {
        (void)snprintf(id, sizeof id, "%" PRIu64, line->object);
    }
    int size = snprintf(text, READ_LINE_SIZE,
        "%" PRId64 "\t%s\t%" PRIu64 "\t%" PRIu64 "\t%s\t%" PRIu64 "\t%s\t%s%s\t%" PRIu64 "\t%s\n",
        line->time_ms, clean(line->certificate, certificate), line->school, line->person,
        ROLES[line->role < ROLE_COUNT ? line->role : 0], line->session, clean(line->call, call),
        KINDS[line->kind], id, line->index, grpc_code_name((int)line->status));
    assert(size > 0 && size < READ_LINE_SIZE);
    return (size_t)size;
}

static bool split(struct bytes text, struct bytes fields[FIELDS])
{
    for (size_t i = 0; i + 1 < FIELDS; i++) {
        const uint8_t *tab = text.size > 0 ? memchr(text.data, '\t', text.size) : NULL;
        if (tab == NULL) {
            return false;
        }
        fields[i] = bytes_of(text.data, (size_t)(tab - text.data));
        text = bytes_of(tab + 1, text.size - fields[i].size - 1);
    }
    fields[FIELDS - 1] = text;
    return true;
}

static bool take_number(struct bytes field, uint64_t *number)
{
    *number = 0;
    for (size_t i = 0; i < field.size; i++) {
        unsigned digit = (unsigned)field.data[i] - '0';
        if (digit >= DECIMAL || __builtin_mul_overflow(*number, DECIMAL, number) ||
            __builtin_add_overflow(*number, digit, number)) {
            return false;
        }
    }
    return field.size == 1 || (field.size > 1 && field.data[0] != '0');
}

static bool take_word(struct bytes field, char word[READ_LINE_WORD_SIZE])
{
    if (field.size == 0 || field.size >= READ_LINE_WORD_SIZE) {
        return false;
    }
    for (size_t i = 0; i < field.size; i++) {
        if (!is_of_word(field.data[i])) {
            return false;
        }
        word[i] = (char)field.data[i];
    }
    word[field.size] = '\0';
    return true;
}

static bool take_role(struct bytes field, uint32_t *role)
{
    for (*role = 0; *role < ROLE_COUNT; ++*role) {
        if (bytes_equal_text(field, ROLES[*role])) {
            return true;
        }
    }
    return false;
}

static bool take_object(struct bytes field, struct read_line *line)
{
    for (unsigned kind = 0; kind < KIND_COUNT; kind++) {
        size_t size = strlen(KINDS[kind]);
        if (field.size >= size && memcmp(field.data, KINDS[kind], size) == 0) {
            line->kind = (enum read_object_kind)kind;
            line->object = 0;
            return has_id(line->kind)
                ? take_number(bytes_of(field.data + size, field.size - size), &line->object)
                : field.size == size;
        }
    }
    return false;
}

static bool take_status(struct bytes field, enum grpc_code *status)
{
    for (int code = GRPC_OK; code <= GRPC_UNAUTHENTICATED; code++) {
        if (bytes_equal_text(field, grpc_code_name(code))) {
            *status = (enum grpc_code)code;
            return true;
        }
    }
    return false;
}

bool read_line_parse(struct bytes text, struct read_line *line)
{
    struct bytes fields[FIELDS];
    uint64_t time_ms;
    if (!split(text, fields) || !take_number(fields[0], &time_ms) ||
        time_ms > (uint64_t)READ_LINE_TIME_MAX) {
        return false;
    }
    line->time_ms = (int64_t)time_ms;
    return take_word(fields[1], line->certificate) && take_number(fields[2], &line->school) &&
        take_number(fields[3], &line->person) && take_role(fields[4], &line->role) &&
        take_number(fields[5], &line->session) && take_word(fields[6], line->call) &&
        take_object(fields[7], line) && take_number(fields[8], &line->index) &&
        take_status(fields[9], &line->status);
}

uint64_t read_line_mix(uint64_t hash, uint64_t number)
{
    const uint64_t odd = UINT64_C(0x9E3779B97F4A7C15);
    hash = ((hash + odd) ^ number) * odd;
    hash = (hash ^ hash >> 32) * odd;
    return hash ^ hash >> 29;
}

uint64_t read_line_mix_word(uint64_t hash, const char *word)
{
    uint64_t piece = 0;
    for (size_t i = 1; *word != '\0'; word++, i++) {
        piece = piece << 8 | (uint8_t)*word;
        if (i % sizeof piece == 0) {
            hash = read_line_mix(hash, piece);
            piece = 0;
        }
    }
    return read_line_mix(hash, piece);
}

uint64_t read_line_hash(const struct read_line *line)
{
    const uint64_t numbers[] = {(uint64_t)line->time_ms, line->school, line->person, line->role,
        line->session, line->kind, line->object, line->index, line->status};
    uint64_t hash = read_line_mix_word(read_line_mix_word(0, line->certificate), line->call);
    for (size_t i = 0; i < sizeof numbers / sizeof *numbers; i++) {
        hash = read_line_mix(hash, numbers[i]);
    }
    return hash;
}

const char *read_line_name(const char *certificate)
{
    const char *slash = strchr(certificate, '/');
    return slash != NULL ? slash + 1 : certificate;
}

bool read_line_is_gap(const struct read_line *line)
{
    return strcmp(line->call, READ_LINE_GAP) == 0;
}

bool read_line_is_torn(struct bytes text)
{
    enum { TABS = 9 };
    size_t tabs = 0;
    size_t last = 0; /* Where the last field begins. */
    bool is_so = text.size < READ_LINE_SIZE;
    for (size_t i = 0; is_so && i < text.size; i++) {
        const uint8_t c = text.data[i];
        tabs += c == '\t';
        last = c == '\t' ? i + 1 : last;
        is_so = c == '\t' || (tabs == 0 ? c >= '0' && c <= '9' : c >= ' ' && c <= '~');
    }
    if (!is_so || tabs != TABS) {
        return is_so && tabs < TABS;
    }
    const size_t size = text.size - last;
    for (int code = GRPC_OK; code <= GRPC_UNAUTHENTICATED; code++) {
        const char *name = grpc_code_name(code);
        if (size < strlen(name) && memcmp(name, text.data + last, size) == 0) {
            return true;
        }
    }
    return false;
}
