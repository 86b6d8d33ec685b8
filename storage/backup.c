#include "storage/backup.h"

#include "base/integer.h"
#include "storage/disk/crc32c.h"
#include <zhurnal/v1/backup.pb-c.h>

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    AT_SIZE = 0,
    AT_RECORDS = 4,
    AT_FIRST = 8,
    AT_CONTENT_CRC = 16,
    AT_CRC = 20,
    BLOCK_HEAD_SIZE = 24,
    BOUND_SIZE = SHA256_SIZE + AT_CONTENT_CRC - AT_RECORDS,
    RECORDS_MAX = 4096,   /* The maximum number of records in one block. */
    RECORD_AT_LENGTH = 4, /* The offset of the length in a record (storage/record.h). */
};

static const char NAME[] = "zhurnal backup 1";
/* Increments begin with this text, which an older release refuses. It would ignore a new field. */
static const char INCREMENT_NAME[] = "zhurnal follow 1";
enum { NAME_SIZE = sizeof NAME - 1 };
static_assert(sizeof INCREMENT_NAME == sizeof NAME, "format");

static const char *name_of(const struct backup_head *head)
{
    return backup_is_increment(head) ? INCREMENT_NAME : NAME;
}

static bool is_name(const uint8_t name[NAME_SIZE])
{
    return memcmp(name, NAME, NAME_SIZE) == 0 || memcmp(name, INCREMENT_NAME, NAME_SIZE) == 0;
}

/* Returns the associated data with which an encrypted block is authenticated. */
static struct bytes bind(const uint8_t hash[SHA256_SIZE], const uint8_t *block, uint8_t *out)
{
    memcpy(out, hash, SHA256_SIZE);
    memcpy(out + SHA256_SIZE, block + AT_RECORDS, BOUND_SIZE - SHA256_SIZE);
    return bytes_of(out, BOUND_SIZE);
}

/* ---- writing ---- */

/* Returns the reason why no increment can follow `last`, or NULL if one can. */
static const char *why_not_follow(
    const struct backup_head *head, const struct backup_head *last, const struct log *log)
{
    if (memcmp(head->cluster, last->cluster, UUID_SIZE) != 0 || head->group != last->group) {
        return "it is of another cluster";
    }
    if (head->epoch != last->epoch) {
        return "it is of another epoch, because the cluster was restored or recovered";
    }
    if (head->sealed != last->sealed ||
        (head->sealed && memcmp(head->recipient, last->recipient, sizeof head->recipient) != 0)) {
        return "it is not encrypted in the same way";
    }
    if (head->scrubbed_index != last->scrubbed_index) {
        return "it and the log are not scrubbed up to the same erasure record";
    }
    if (head->last_index < last->last_index) {
        return "it has records that this node lacks";
    }
    if (last->previous.links == UINT32_MAX) {
        return "its chain is too long";
    }
    /* In one epoch, two logs with the same term at an index are the same up to there. */
    struct log_reader reader;
    log_reader_open(&reader, log);
    uint64_t term = log_term(&reader, last->last_index);
    return log_reader_close(&reader) == STATUS_OK && term == last->last_term
        ? NULL
        : "its last record is not found in the log";
}

int backup_follow(struct backup_head *head, const struct backup_head *last, const struct log *log,
    struct error *err)
{
    const char *why = why_not_follow(head, last, log);
    if (why != NULL) {
        return error_set(
            err, STATUS_PRECONDITION, "no incremental backup can follow that backup: %s", why);
    }
    head->previous = (struct backup_previous){.links = last->previous.links + 1,
        .made_at_ms = last->made_at_ms,
        .last_index = last->last_index,
        .full_made_at_ms = backup_full_made_at_ms(last)};
    memcpy(head->previous.id, last->id, SHA256_SIZE);
    memcpy(head->previous.digest, last->digest, SHA256_SIZE);
    memcpy(head->previous.full_id, backup_full_id(last), SHA256_SIZE);
    return STATUS_OK;
}

void backup_begin(
    struct backup_writer *writer, const struct backup_head *head, const struct log *log)
{
    assert(head->previous.last_index <= head->last_index);

    *writer = (struct backup_writer){.head = *head, .log = log};
}

static void put_block_head(uint8_t *block, size_t size, uint32_t records, uint64_t first)
{
    put_u32_le(block + AT_SIZE, (uint32_t)size);
    put_u32_le(block + AT_RECORDS, records);
    put_u64_le(block + AT_FIRST, first);
}

static void put_sums(uint8_t *block)
{
    size_t size = get_u32_le(block + AT_SIZE);
    put_u32_le(block + AT_CONTENT_CRC, crc32c(0, block + BLOCK_HEAD_SIZE, size));
    put_u32_le(block + AT_CRC, crc32c(0, block, AT_CRC));
}

static ProtobufCBinaryData binary(const void *data, size_t size)
{
    return (ProtobufCBinaryData){.data = (uint8_t *)data, .len = size};
}

static Zhurnal__V1__BackupPrevious previous_message(const struct backup_previous *previous)
{
    Zhurnal__V1__BackupPrevious message = ZHURNAL__V1__BACKUP_PREVIOUS__INIT;
    message.links = previous->links;
    message.id = binary(previous->id, SHA256_SIZE);
    message.made_at_ms = previous->made_at_ms;
    message.last_index = previous->last_index;
    message.digest = binary(previous->digest, SHA256_SIZE);
    message.full_id = binary(previous->full_id, SHA256_SIZE);
    message.full_made_at_ms = previous->full_made_at_ms;
    return message;
}

static int make_head(struct backup_writer *writer, uint8_t **data, size_t *size, struct error *err)
{
    const struct backup_head *head = &writer->head;
    uint8_t sealed_key[BACKUP_CIPHER_SEALED_KEY_SIZE];
    uint8_t stream_header[BACKUP_CIPHER_HEADER_SIZE];
    Zhurnal__V1__BackupHead message = ZHURNAL__V1__BACKUP_HEAD__INIT;
    Zhurnal__V1__BackupPrevious previous = previous_message(&head->previous);
    message.previous = backup_is_increment(head) ? &previous : NULL;
    message.cluster = binary(head->cluster, UUID_SIZE);
    message.epoch = head->epoch;
    message.group = head->group;
    message.node = head->node;
    message.version = (char *)head->version;
    message.made_at_ms = head->made_at_ms;
    message.last_index = head->last_index;
    message.last_term = head->last_term;
    message.digest = binary(head->digest, SHA256_SIZE);
    message.newest_ms = head->newest_ms;
    message.scrubbed_index = head->scrubbed_index;
    message.has_list = head->has_list;
    message.number = head->number;
    message.agreed_ms = head->agreed_ms;
    if (head->sealed) {
        int status =
            backup_cipher_begin(&writer->seal, head->recipient, sealed_key, stream_header, err);
        if (status != STATUS_OK) {
            return status;
        }
        message.recipient = binary(head->recipient, BACKUP_CIPHER_KEY_SIZE);
        message.sealed_key = binary(sealed_key, sizeof sealed_key);
        message.stream_header = binary(stream_header, sizeof stream_header);
    }
    size_t content = zhurnal__v1__backup_head__get_packed_size(&message);
    uint8_t *out = malloc(NAME_SIZE + BLOCK_HEAD_SIZE + content);
    if (out == NULL) {
        return error_no_memory(err);
    }
    uint8_t *block = out + NAME_SIZE;
    memcpy(out, name_of(head), NAME_SIZE);
    (void)zhurnal__v1__backup_head__pack(&message, block + BLOCK_HEAD_SIZE);
    sha256_of(bytes_of(block + BLOCK_HEAD_SIZE, content), writer->head.id);
    put_block_head(block, content, 0, 0);
    put_sums(block);
    *data = out;
    *size = NAME_SIZE + BLOCK_HEAD_SIZE + content;
    return STATUS_OK;
}

/* Writes the records to out, one after the other. Returns the position after the last one. */
static uint8_t *put_records(
    const struct backup_writer *writer, const struct record *records, size_t count, uint8_t *out)
{
    for (size_t i = 0; i < count; i++) {
        record_encode_header(&records[i], writer->head.group, out);
        out += RECORD_HEADER_SIZE;
        if (records[i].payload.size > 0) {
            memcpy(out, records[i].payload.data, records[i].payload.size);
        }
        out += records[i].payload.size;
    }
    return out;
}

/* Makes a block of these records. A block without records ends the backup. */
static int make_block(struct backup_writer *writer, const struct record *records, size_t count,
    uint8_t **data, size_t *size)
{
    size_t content = count * RECORD_HEADER_SIZE;
    size_t more = writer->head.sealed ? BACKUP_CIPHER_MORE : 0;
    for (size_t i = 0; i < count; i++) {
        content += records[i].payload.size;
    }
    uint8_t *block = malloc(BLOCK_HEAD_SIZE + content + more);
    uint8_t *plain = more > 0 ? malloc(content + 1) : NULL;
    if (block == NULL || (more > 0 && plain == NULL)) {
        free(block);
        free(plain);
        return STATUS_NO_MEMORY;
    }
    assert(content + more <= BACKUP_BLOCK_MAX);
    put_block_head(block, content + more, (uint32_t)count, writer->next);
    (void)put_records(writer, records, count, plain != NULL ? plain : block + BLOCK_HEAD_SIZE);
    if (plain != NULL) {
        uint8_t bound[BOUND_SIZE];
        backup_cipher_push(&writer->seal, bytes_of(plain, content),
            bind(writer->head.id, block, bound), count == 0, block + BLOCK_HEAD_SIZE);
        free(plain);
    }
    put_sums(block);
    *data = block;
    *size = BLOCK_HEAD_SIZE + content + more;
    return STATUS_OK;
}

static int make_records(
    struct backup_writer *writer, uint8_t **data, size_t *size, struct error *err)
{
    struct record *records = NULL;
    size_t count = 0;
    int status = STATUS_OK;
    uint64_t left = writer->head.last_index + 1 - writer->next;
    if (left > 0) {
        status = log_read_from(writer->log, writer->next,
            left < RECORDS_MAX ? (size_t)left : RECORDS_MAX, BACKUP_BLOCK_BYTES, &records, &count);
        status = status == STATUS_OK && count == 0 ? STATUS_CORRUPT : status;
    }
    if (status == STATUS_CORRUPT) {
        return error_set(err, status,
            "the disk has damaged the record at index %" PRIu64
            ", so no complete backup can be made. On a node without other members, repair the "
            "record from an older backup: zhurnalctl backup mend",
            writer->next);
    }
    if (status != STATUS_OK) {
        return error_set(err, status, "the log cannot be read at index %" PRIu64 ": %s",
            writer->next, status_text(status));
    }
    /* A repaired record may bring an erased text back. A repair lowers log_scrubbed() first. */
    if (log_scrubbed(writer->log) < writer->head.scrubbed_index) {
        free(records);
        return error_set(err, STATUS_PRECONDITION,
            "a record of the log was repaired while the backup was made: make it again");
    }
    status = make_block(writer, records, count, data, size);
    free(records);
    writer->next += count;
    writer->ended = count == 0;
    return error_set(err, status, "%s", status_text(status));
}

int backup_make(struct backup_writer *writer, uint8_t **data, size_t *size, struct error *err)
{
    *data = NULL;
    *size = 0;
    if (writer->ended) {
        return STATUS_OK;
    }
    if (writer->next == 0) {
        writer->next = writer->head.previous.last_index + 1;
        return make_head(writer, data, size, err);
    }
    return make_records(writer, data, size, err);
}

uint64_t backup_block_end(struct bytes block)
{
    bool is_head = block.size < BLOCK_HEAD_SIZE || is_name(block.data);
    uint64_t first = is_head ? 0 : get_u64_le(block.data + AT_FIRST);
    return first == 0 ? 0 : first + get_u32_le(block.data + AT_RECORDS) - 1;
}

/* ---- reading ---- */

static int damaged(const struct backup *backup, const char *what, struct error *err)
{
    return error_set(err, STATUS_CORRUPT, "%s is damaged at byte %" PRIu64 ": %s", backup->path,
        backup->at, what);
}

static int read_bytes(
    const struct backup *backup, uint8_t *out, size_t size, const char *what, struct error *err)
{
    if (fread(out, 1, size, backup->file) == size) {
        return STATUS_OK;
    }
    return ferror(backup->file)
        ? error_set(err, STATUS_IO, "cannot read %s: %s", backup->path, strerrordesc_np(errno))
        : error_set(err, STATUS_CORRUPT, "%s is cut short after %" PRIu64 " bytes, in %s",
              backup->path, backup->size, what);
}

static int read_block(struct backup *backup, uint8_t block[BLOCK_HEAD_SIZE], struct error *err)
{
    int status = read_bytes(backup, block, BLOCK_HEAD_SIZE, "the header of a block", err);
    if (status != STATUS_OK) {
        return status;
    }
    size_t size = get_u32_le(block + AT_SIZE);
    if (get_u32_le(block + AT_CRC) != crc32c(0, block, AT_CRC) || size > BACKUP_BLOCK_MAX) {
        return damaged(backup, "the header of a block does not verify", err);
    }
    status = read_bytes(backup, backup->content, size, "a block", err);
    if (status != STATUS_OK) {
        return status;
    }
    if (get_u32_le(block + AT_CONTENT_CRC) != crc32c(0, backup->content, size)) {
        char what[128];
        uint64_t first = get_u64_le(block + AT_FIRST);
        (void)snprintf(what, sizeof what,
            first == 0 ? "its header does not verify"
                       : "the block of %" PRIu32 " records from index %" PRIu64 " does not verify",
            get_u32_le(block + AT_RECORDS), first);
        return damaged(backup, what, err);
    }
    return STATUS_OK;
}

static bool take_binary(const ProtobufCBinaryData *from, void *to, size_t size)
{
    if (from->len != size) {
        return false;
    }
    memcpy(to, from->data, size);
    return true;
}

static bool take_previous(struct backup_head *head, const Zhurnal__V1__BackupPrevious *message)
{
    struct backup_previous *previous = &head->previous;
    previous->links = message->links;
    previous->made_at_ms = message->made_at_ms;
    previous->last_index = message->last_index;
    previous->full_made_at_ms = message->full_made_at_ms;
    return previous->links > 0 && previous->last_index <= head->last_index &&
        head->last_index < UINT64_MAX && take_binary(&message->id, previous->id, SHA256_SIZE) &&
        take_binary(&message->digest, previous->digest, SHA256_SIZE) &&
        take_binary(&message->full_id, previous->full_id, SHA256_SIZE);
}

static bool take_head(struct backup *backup, const Zhurnal__V1__BackupHead *message)
{
    struct backup_head *head = &backup->head;
    head->epoch = message->epoch;
    head->group = message->group;
    head->node = message->node;
    (void)snprintf(head->version, sizeof head->version, "%s", message->version);
    head->made_at_ms = message->made_at_ms;
    head->last_index = message->last_index;
    head->last_term = message->last_term;
    head->newest_ms = message->newest_ms;
    head->scrubbed_index = message->scrubbed_index;
    head->has_list = message->has_list;
    head->number = message->number;
    head->agreed_ms = message->agreed_ms;
    head->sealed = message->recipient.len > 0;
    return take_binary(&message->cluster, head->cluster, UUID_SIZE) &&
        take_binary(&message->digest, head->digest, SHA256_SIZE) &&
        (message->previous == NULL || take_previous(head, message->previous)) &&
        (!head->sealed ||
            (take_binary(&message->recipient, head->recipient, BACKUP_CIPHER_KEY_SIZE) &&
                take_binary(
                    &message->sealed_key, backup->sealed_key, BACKUP_CIPHER_SEALED_KEY_SIZE) &&
                take_binary(
                    &message->stream_header, backup->stream_header, BACKUP_CIPHER_HEADER_SIZE)));
}

static int read_head(struct backup *backup, struct error *err)
{
    uint8_t name[NAME_SIZE];
    uint8_t block[BLOCK_HEAD_SIZE];
    int status = read_bytes(backup, name, sizeof name, "its first line", err);
    if (status != STATUS_OK) {
        return status;
    }
    if (!is_name(name)) {
        return error_set(err, STATUS_CORRUPT,
            "%s does not begin with \"%s\": it is not a backup, is damaged, or is of a newer "
            "version",
            backup->path, NAME);
    }
    backup->at = NAME_SIZE;
    status = read_block(backup, block, err);
    if (status != STATUS_OK) {
        return status;
    }
    size_t size = get_u32_le(block + AT_SIZE);
    Zhurnal__V1__BackupHead *message =
        zhurnal__v1__backup_head__unpack(NULL, size, backup->content);
    /* A restored cluster continues after the last term, so that term must be far from overflow. */
    bool good = get_u64_le(block + AT_FIRST) == 0 && message != NULL &&
        take_head(backup, message) && backup->head.last_term <= INT64_MAX / 2 &&
        memcmp(name, name_of(&backup->head), NAME_SIZE) == 0;
    if (message != NULL) {
        zhurnal__v1__backup_head__free_unpacked(message, NULL);
    }
    sha256_of(bytes_of(backup->content, size), backup->head.id);
    backup->readable = !backup->head.sealed;
    backup->expected = backup->head.previous.last_index + 1;
    backup->at += BLOCK_HEAD_SIZE + size;
    return good ? STATUS_OK : damaged(backup, "its header does not decode", err);
}

/* Allocates the buffers and reads the head. Closes the file if that fails. */
static int begin_reading(struct backup *backup, struct error *err)
{
    backup->content = malloc(BACKUP_BLOCK_MAX);
    backup->plain = malloc(BACKUP_BLOCK_MAX);
    int status = backup->file != NULL && backup->content != NULL && backup->plain != NULL
        ? read_head(backup, err)
        : error_no_memory(err);
    if (status != STATUS_OK) {
        backup_close(backup);
    }
    return status;
}

int backup_open(struct backup *backup, const char *path, struct error *err)
{
    struct stat st;
    *backup = (struct backup){.path = path, .file = fopen(path, "re")};
    if (backup->file == NULL || fstat(fileno(backup->file), &st) != 0) {
        int status = errno == ENOENT ? STATUS_NOT_FOUND : STATUS_IO;
        error_set(err, status, "cannot open %s: %s", path, strerrordesc_np(errno));
        backup_close(backup);
        return status;
    }
    backup->size = (uint64_t)st.st_size;
    return begin_reading(backup, err);
}

int backup_decode_head(struct bytes beginning, struct backup_head *head, struct error *err)
{
    struct backup backup = {.path = "the header of the backup",
        .size = beginning.size,
        .file = fmemopen((void *)beginning.data, beginning.size, "r")};
    int status = begin_reading(&backup, err);
    *head = backup.head;
    backup_close(&backup);
    return status;
}

bool backup_has_end(const struct backup *backup)
{
    uint8_t block[BLOCK_HEAD_SIZE];
    uint64_t size = BLOCK_HEAD_SIZE + (backup->head.sealed ? BACKUP_CIPHER_MORE : 0);
    return backup->size >= size &&
        pread(fileno(backup->file), block, sizeof block, (off_t)(backup->size - size)) ==
        (ssize_t)sizeof block &&
        get_u32_le(block + AT_CRC) == crc32c(0, block, AT_CRC) &&
        get_u32_le(block + AT_RECORDS) == 0 &&
        get_u64_le(block + AT_FIRST) == backup->head.last_index + 1;
}

void backup_close(struct backup *backup)
{
    if (backup->file != NULL) {
        (void)fclose(backup->file);
    }
    free(backup->content);
    free(backup->plain);
    backup->file = NULL;
    backup->content = backup->plain = NULL;
}

int backup_unseal(
    struct backup *backup, const uint8_t private_key[BACKUP_CIPHER_KEY_SIZE], struct error *err)
{
    assert(backup->head.sealed && backup->first == 0);

    int status = backup_cipher_open(
        &backup->seal, private_key, backup->sealed_key, backup->stream_header, err);
    backup->readable = status == STATUS_OK;
    return status == STATUS_OK ? STATUS_OK : error_wrap(err, status, "%s", backup->path);
}

bool backup_is_readable(const struct backup *backup)
{
    return backup->readable;
}

/* Sets backup->rest to the block's records, decrypted. */
static int open_content(
    struct backup *backup, const uint8_t block[BLOCK_HEAD_SIZE], struct error *err)
{
    uint8_t bound[BOUND_SIZE];
    size_t size = get_u32_le(block + AT_SIZE);
    backup->rest = bytes_of(backup->content, size);
    if (!backup->head.sealed || !backup->readable) {
        return STATUS_OK;
    }
    if (!backup_cipher_pull(&backup->seal, backup->rest, bind(backup->head.id, block, bound),
            backup->count == 0, backup->plain)) {
        return damaged(backup, "the block was changed after it was encrypted", err);
    }
    backup->rest = bytes_of(backup->plain, size - BACKUP_CIPHER_MORE);
    return STATUS_OK;
}

static int check_end(struct backup *backup, struct error *err)
{
    if (backup->expected != backup->head.last_index + 1) {
        return damaged(backup, "it ends before its last record", err);
    }
    if (fgetc(backup->file) != EOF) {
        return damaged(backup, "there is extra data after its end", err);
    }
    backup->ended = true;
    return STATUS_OK;
}

int backup_next(struct backup *backup, struct error *err)
{
    uint8_t block[BLOCK_HEAD_SIZE];
    assert(!backup->ended);

    int status = read_block(backup, block, err);
    if (status != STATUS_OK) {
        return status;
    }
    backup->count = get_u32_le(block + AT_RECORDS);
    if (backup->count > get_u32_le(block + AT_SIZE) / RECORD_HEADER_SIZE) {
        return damaged(backup, "a block has more records than its bytes can hold", err);
    }
    backup->first = backup->next = get_u64_le(block + AT_FIRST);
    if (backup->first != backup->expected) {
        return damaged(backup, "a block is missing, or in the wrong place", err);
    }
    status = open_content(backup, block, err);
    if (status != STATUS_OK) {
        return status;
    }
    backup->at += BLOCK_HEAD_SIZE + get_u32_le(block + AT_SIZE);
    backup->expected += backup->count;
    return backup->count > 0 ? STATUS_OK : check_end(backup, err);
}

int backup_seek(struct backup *backup, uint64_t at, uint64_t first, struct error *err)
{
    assert(!backup->ended && !(backup->head.sealed && backup->readable));

    backup->at = at;
    backup->expected = first;
    return fseeko(backup->file, (off_t)at, SEEK_SET) == 0
        ? STATUS_OK
        : error_set(err, STATUS_IO, "cannot read %s: %s", backup->path, strerrordesc_np(errno));
}

bool backup_record(struct backup *backup, struct record *record, struct error *err)
{
    assert(backup->readable);

    err->status = STATUS_OK;
    if (backup->next == backup->first + backup->count) {
        return false;
    }
    struct bytes *rest = &backup->rest;
    size_t size = rest->size < RECORD_HEADER_SIZE
        ? SIZE_MAX
        : RECORD_HEADER_SIZE + (size_t)get_u32_le(rest->data + RECORD_AT_LENGTH);
    int status = size > rest->size
        ? STATUS_CORRUPT
        : record_decode(bytes_of(rest->data, size), backup->head.group, backup->next, record);
    if (status == STATUS_OK && backup->next == backup->head.last_index &&
        record->term != backup->head.last_term) {
        status = STATUS_CORRUPT;
    }
    if (status != STATUS_OK) {
        (void)error_set(err, status, "%s, index %" PRIu64 ": %s", backup->path, backup->next,
            status_text(status));
        return false;
    }
    *rest = bytes_of(rest->data + size, rest->size - size);
    backup->next++;
    return true;
}
