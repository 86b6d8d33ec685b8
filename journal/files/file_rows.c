#include "journal/files/file_rows.h"

#include "journal/entry/kind.h"
#include "journal/facts/row.h"

enum {
    OF_STATE = 'F',
    OF_HOMEWORK = 'H',
    OF_UPLOAD = 'P',
    OF_USE = 'U',
    OF_CHANGE = 'C',
    PREFIX_SIZE = 8 + 1 + 1,
    VALUE_SIZE = SHA256_SIZE + 7 * 8, /* No row is larger. */
};

/* ---- keys ---- */

struct key {
    uint8_t at[FILE_KEY_SIZE];
    size_t size;
};

/* sha256 may be NULL. */
static struct key key_of(uint64_t school, uint8_t letter, const uint8_t *sha256)
{
    struct key key;
    uint8_t *at = row_put_u8(row_put_u8(row_put_u64(key.at, school), ROW_FILES), letter);
    at = sha256 != NULL ? row_put(at, sha256, SHA256_SIZE) : at;
    key.size = (size_t)(at - key.at);
    return key;
}

static void key_add(struct key *key, uint64_t number)
{
    assert(key->size + sizeof number <= sizeof key->at);

    put_u64_be(key->at + key->size, number);
    key->size += sizeof number;
}

static struct bytes key_bytes(const struct key *key)
{
    return bytes_of(key->at, key->size);
}

/* An empty reader, which gives zeros, if there is no such row. */
static struct row_reader get(struct facts *facts, const struct key *key)
{
    struct bytes value;
    bool found = checked_get(facts->txn, facts->table, key_bytes(key), &value);
    return row_reader_of(found ? value : bytes_of(NULL, 0));
}

static void put(
    struct facts *facts, const struct key *key, const uint8_t *value, const uint8_t *end)
{
    checked_put(facts->txn, facts->table, key_bytes(key), bytes_of(value, (size_t)(end - value)));
}

static void put_number(struct facts *facts, const struct key *key, uint64_t number)
{
    uint8_t value[sizeof number];
    put(facts, key, value, row_put_u64(value, number));
}

/* ---- rows ---- */

static struct file_state read_state(uint64_t school, const uint8_t *sha256, struct row_reader row)
{
    struct file_state state = {.file.school = school};
    memcpy(state.file.sha256, sha256, SHA256_SIZE);
    state.file.generation = row_get_u64(&row);
    state.file.size = row_get_u64(&row);
    state.stored_index = row_get_u64(&row);
    state.head_index = row_get_u64(&row);
    state.changed_index = row_get_u64(&row);
    state.uploader = row_get_u64(&row);
    state.uploaded_at_ms = (int64_t)row_get_u64(&row);
    return state;
}

struct file_state file_rows_state(struct facts *facts, const uint8_t sha256[SHA256_SIZE])
{
    const struct key key = key_of(facts->school, OF_STATE, sha256);
    return read_state(facts->school, sha256, get(facts, &key));
}

static void put_state(struct facts *facts, const struct file_state *state)
{
    const struct key key = key_of(facts->school, OF_STATE, state->file.sha256);
    uint8_t value[VALUE_SIZE];
    uint8_t *at = row_put_u64(value, state->file.generation);
    at = row_put_u64(at, state->file.size);
    at = row_put_u64(at, state->stored_index);
    at = row_put_u64(at, state->head_index);
    at = row_put_u64(at, state->changed_index);
    at = row_put_u64(at, state->uploader);
    put(facts, &key, value, row_put_u64(at, (uint64_t)state->uploaded_at_ms));
}

uint64_t file_rows_upload(struct facts *facts, const uint8_t sha256[SHA256_SIZE], uint64_t person)
{
    struct key key = key_of(facts->school, OF_UPLOAD, sha256);
    key_add(&key, person);
    struct row_reader row = get(facts, &key);
    return row_get_u64(&row);
}

struct file_use file_rows_use(struct facts *facts)
{
    const struct key key = key_of(facts->school, OF_USE, NULL);
    struct row_reader row = get(facts, &key);
    struct file_use use = {.bytes = row_get_u64(&row)};
    use.count = row_get_u64(&row);
    return use;
}

/* ---- events ---- */

/* The file comes to the school, or goes. */
static void note_change(
    struct facts *facts, const struct file_event *noted, const struct stored_file *file, bool comes)
{
    const struct file_use use = file_rows_use(facts);
    struct key key = key_of(facts->school, OF_USE, NULL);
    uint8_t value[VALUE_SIZE];
    uint8_t *at = row_put_u64(value, comes ? use.bytes + file->size : use.bytes - file->size);
    put(facts, &key, value, row_put_u64(at, comes ? use.count + 1 : use.count - 1));

    key = key_of(0, OF_CHANGE, NULL);
    key_add(&key, noted->index);
    key_add(&key, noted->number);
    at = row_put(row_put_u64(value, file->school), file->sha256, SHA256_SIZE);
    put(facts, &key, value, row_put_u64(row_put_u64(at, file->generation), file->size));
}

static void note_stored(struct facts *facts, const struct file_event *noted)
{
    const Zhurnal__V1__FileStored *stored = noted->event->file_stored;
    if (stored->sha256.len != SHA256_SIZE) {
        return; /* An export takes its entries from the wire without judging them. */
    }
    struct file_state state = file_rows_state(facts, stored->sha256.data);
    struct key key = key_of(facts->school, OF_UPLOAD, stored->sha256.data);
    if (state.stored_index == 0) {
        state.stored_index = noted->index;
        state.file.size = stored->size;
        note_change(facts, noted, &state.file, true);
    }
    state.changed_index = noted->index;
    state.uploader = stored->uploader;
    state.uploaded_at_ms = noted->recorded_at_ms;
    put_state(facts, &state);
    key_add(&key, stored->uploader);
    put_number(facts, &key, noted->index);
}

static void note_deleted(struct facts *facts, const struct file_event *noted)
{
    const ProtobufCBinaryData sha256 = noted->event->file_deleted->sha256;
    if (sha256.len != SHA256_SIZE) {
        return;
    }
    struct file_state state = file_rows_state(facts, sha256.data);
    if (state.stored_index == 0) {
        return; /* An earlier event of this entry has deleted it. */
    }
    note_change(facts, noted, &state.file, false);
    state.stored_index = 0;
    state.file.generation = state.changed_index = noted->index;
    if (noted->by_person || noted->event->file_deleted->for_erasure) {
        state.head_index = noted->index;
    }
    put_state(facts, &state);
}

static struct key key_of_homework(
    uint64_t school, const uint8_t *sha256, uint64_t index, uint32_t offset)
{
    struct key key = key_of(school, OF_HOMEWORK, sha256);
    key_add(&key, index);
    key_add(&key, offset);
    return key;
}

static void note_homework(struct facts *facts, const struct file_event *noted)
{
    const Zhurnal__V1__HomeworkSet *set = noted->event->homework_set;
    for (size_t i = 0; i < set->n_attachments; i++) {
        const ProtobufCBinaryData sha256 = set->attachments[i]->sha256;
        if (sha256.len != SHA256_SIZE) {
            continue;
        }
        const struct key key =
            key_of_homework(facts->school, sha256.data, noted->index, noted->offset);
        put_number(facts, &key, set->lesson);
        struct file_state state = file_rows_state(facts, sha256.data);
        if (state.stored_index != 0) {
            state.changed_index = noted->index;
            put_state(facts, &state);
        }
    }
}

void file_rows_note(struct facts *facts, const struct file_event *noted)
{
    if (noted->event->kind_case == KIND(HOMEWORK_SET)) {
        note_homework(facts, noted);
    } else if (noted->event->kind_case == KIND(FILE_STORED)) {
        note_stored(facts, noted);
    } else if (noted->event->kind_case == KIND(FILE_DELETED)) {
        note_deleted(facts, noted);
    }
}

/* ---- walks ---- */

/* An EntryCorrected changes only the text, so its attachments are those of the whole event. */
static struct key key_of_fact(uint64_t school, const uint8_t *sha256, const struct fact *homework)
{
    return homework->text.whole_index != 0
        ? key_of_homework(school, sha256, homework->text.whole_index, homework->text.whole_offset)
        : key_of_homework(school, sha256, homework->index, homework->offset);
}

bool file_rows_names(
    struct facts *facts, const uint8_t sha256[SHA256_SIZE], const struct fact *homework)
{
    const struct key key = key_of_fact(facts->school, sha256, homework);
    return get(facts, &key).rest.size > 0;
}

bool file_rows_each_homework(
    struct facts *facts, const uint8_t sha256[SHA256_SIZE], file_homework_cb each, void *arg)
{
    const struct key from = key_of(facts->school, OF_HOMEWORK, sha256);
    struct checked_walk walk;
    struct bytes key, value;
    bool goes_on = true;
    checked_walk_open(&walk, facts->txn, facts->table, key_bytes(&from), from.size);
    while (goes_on && checked_walk_next(&walk, &key, &value)) {
        struct row_reader row = row_reader_of(value);
        const struct fact_list lesson = facts_with_history(facts, ROW_LESSON, row_get_u64(&row), 0);
        for (size_t i = 0; goes_on && i < lesson.count; i++) {
            if (lesson.at[i].kind == KIND(HOMEWORK_SET)) {
                const struct key its = key_of_fact(facts->school, sha256, &lesson.at[i]);
                goes_on = !bytes_equal(key_bytes(&its), key) || each(arg, lesson, &lesson.at[i]);
            }
        }
    }
    checked_walk_close(&walk);
    return goes_on;
}

bool file_rows_each(
    struct facts *facts, const struct stored_file *from, file_state_cb each, void *arg)
{
    struct key first = key_of(from->school, OF_STATE, from->sha256);
    struct checked_walk walk;
    struct bytes key, value;
    bool goes_on = true;
    checked_walk_begin(&walk, facts->txn, facts->table, bytes_of(first.at, 0));
    checked_walk_seek(&walk, key_bytes(&first));
    while (goes_on && checked_walk_next(&walk, &key, &value) && key.size >= sizeof(uint64_t)) {
        uint64_t school = get_u64_be(key.data);
        first = key_of(school, OF_STATE, NULL);
        int order = memcmp(key.data, first.at, key.size < PREFIX_SIZE ? key.size : PREFIX_SIZE);
        if (order == 0 && key.size == PREFIX_SIZE + SHA256_SIZE) {
            const struct file_state state =
                read_state(school, key.data + PREFIX_SIZE, row_reader_of(value));
            goes_on = each(arg, &state);
        } else if (order < 0 || (order > 0 && school < UINT64_MAX)) {
            first = key_of(order < 0 ? school : school + 1, OF_STATE, NULL);
            checked_walk_seek(&walk, key_bytes(&first));
        }
    }
    checked_walk_close(&walk);
    return goes_on;
}

bool file_rows_each_change(struct facts *facts, uint64_t after, file_change_cb each, void *arg)
{
    struct key from = key_of(0, OF_CHANGE, NULL);
    struct checked_walk walk;
    struct bytes key, value;
    bool goes_on = true;
    key_add(&from, after + 1);
    checked_walk_open(&walk, facts->txn, facts->table, key_bytes(&from), PREFIX_SIZE);
    while (goes_on && checked_walk_next(&walk, &key, &value)) {
        struct row_reader row = row_reader_of(value);
        struct stored_file file = {.school = row_get_u64(&row)};
        row_get_bytes(&row, file.sha256, SHA256_SIZE);
        file.generation = row_get_u64(&row);
        file.size = row_get_u64(&row);
        goes_on = each(arg, get_u64_be(key.data + PREFIX_SIZE), &file);
    }
    checked_walk_close(&walk);
    return goes_on;
}

struct backup_lists {
    uint64_t index;
    struct stored_files *kept, *deleted;
};

static bool add_for_backup(void *arg, const struct file_state *state)
{
    const struct backup_lists *lists = arg;
    if (state->stored_index != 0 && state->stored_index <= lists->index) {
        return stored_files_add(lists->kept, &state->file);
    }
    return lists->deleted == NULL || !file_is_deleted_by_head(state) ||
        stored_files_add(lists->deleted, &state->file);
}

void file_rows_for_backup(
    struct facts *facts, uint64_t index, struct stored_files *kept, struct stored_files *deleted)
{
    struct backup_lists lists = {.index = index, .kept = kept, .deleted = deleted};
    if (!file_rows_each(facts, &(struct stored_file){0}, add_for_backup, &lists)) {
        txn_fail(facts->txn, STATUS_NO_MEMORY);
    }
}
