#include "journal/files/file_rows.h"

#include "journal/facts/merges.h"
#include "journal/facts/row.h"
#include "proto/short_names.h"

enum {
    OF_STATE = 'F',
    OF_NAMING = 'H',
    OF_UPLOAD = 'P',
    OF_USE = 'U',
    OF_DAY = 'D',
    OF_CHANGE = 'C',
    PREFIX_SIZE = 8 + 1 + 1,
    VALUE_SIZE = SHA256_SIZE + 8 * 8, /* The size of the largest value. */
};

/* ---- keys ---- */

struct key {
    uint8_t at[FILE_KEY_SIZE];
    size_t size;
};

/* Builds the key of a row from its letter (see file_rows.h), and sha256 unless that is NULL. */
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

/* Returns an empty reader, which gives zeros, if there is no such row. */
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
    state.of_family = row_get_u8(&row) != 0;
    state.was_of_staff = row_get_u8(&row) != 0;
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
    at = row_put_u64(at, (uint64_t)state->uploaded_at_ms);
    put(facts, &key, value, row_put_u8(row_put_u8(at, state->of_family), state->was_of_staff));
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
    use.family_bytes = row_get_u64(&row);
    use.family_count = row_get_u64(&row);
    return use;
}

uint64_t file_rows_family_cost(
    struct facts *facts, const Zhurnal__V1__FileStored *upload, const struct file_state *state)
{
    const bool is_repeated =
        file_rows_upload(facts, state->file.sha256, upload->uploader) > state->file.generation;
    return file_upload_cost(is_repeated ? 0 : upload->size);
}

uint64_t file_rows_sent_on(struct facts *facts, uint64_t person, uint32_t day)
{
    struct key key = key_of(facts->school, OF_DAY, NULL);
    key_add(&key, person);
    struct row_reader row = get(facts, &key);
    return row_get_u64(&row) == day ? row_get_u64(&row) : 0;
}

/* ---- events ---- */

static uint64_t changed(uint64_t sum, uint64_t by, bool comes)
{
    return comes ? sum + by : sum - by;
}

static void count_file(struct facts *facts, const struct file_state *state, bool comes)
{
    const struct file_use use = file_rows_use(facts);
    const struct key key = key_of(facts->school, OF_USE, NULL);
    uint8_t value[VALUE_SIZE];
    uint8_t *at = row_put_u64(value, changed(use.bytes, state->file.size, comes));
    at = row_put_u64(at, changed(use.count, 1, comes));
    at = row_put_u64(at, changed(use.family_bytes, state->of_family ? state->file.size : 0, comes));
    put(facts, &key, value, row_put_u64(at, changed(use.family_count, state->of_family, comes)));
}

/* Notes that the file is added to the school, or removed. */
static void note_change(
    struct facts *facts, const struct file_event *noted, const struct file_state *state, bool comes)
{
    const struct stored_file *file = &state->file;
    struct key key = key_of(0, OF_CHANGE, NULL);
    uint8_t value[VALUE_SIZE];
    count_file(facts, state, comes);
    key_add(&key, noted->index);
    key_add(&key, noted->number);
    uint8_t *at = row_put(row_put_u64(value, file->school), file->sha256, SHA256_SIZE);
    put(facts, &key, value, row_put_u64(row_put_u64(at, file->generation), file->size));
}

static void note_sent(struct facts *facts, uint64_t person, uint32_t day, uint64_t cost)
{
    struct key key = key_of(facts->school, OF_DAY, NULL);
    uint8_t value[VALUE_SIZE];
    const uint64_t sent = file_rows_sent_on(facts, person, day);
    key_add(&key, person);
    put(facts, &key, value, row_put_u64(row_put_u64(value, day), sent + cost));
}

static void note_stored(struct facts *facts, const struct file_event *noted)
{
    const Zhurnal__V1__FileStored *stored = noted->event->file_stored;
    if (stored->sha256.len != SHA256_SIZE) {
        return; /* An export takes its entries from the wire without validating them. */
    }
    struct file_state state = file_rows_state(facts, stored->sha256.data);
    struct key key = key_of(facts->school, OF_UPLOAD, stored->sha256.data);
    if (stored->of_family) {
        note_sent(facts, stored->uploader, noted->event->day,
            file_rows_family_cost(facts, stored, &state));
    }
    /* Backups omit families' files. If the staff uploads the same file, it is added again. */
    if (state.stored_index != 0 && state.of_family && !stored->of_family) {
        count_file(facts, &state, false);
        state.stored_index = 0;
    }
    if (state.stored_index == 0) {
        state.stored_index = noted->index;
        state.file.size = stored->size;
        state.of_family = stored->of_family;
        note_change(facts, noted, &state, true);
    }
    state.changed_index = noted->index;
    state.was_of_staff = state.was_of_staff || !stored->of_family;
    /* ListFiles shows who uploaded a staff file, so a family's upload must not replace that. */
    if (state.of_family == (bool)stored->of_family) {
        state.uploader = stored->uploader;
        state.uploaded_at_ms = noted->recorded_at_ms;
    }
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
    note_change(facts, noted, &state, false);
    state.stored_index = 0;
    state.file.generation = state.changed_index = noted->index;
    if (noted->by_person || noted->event->file_deleted->for_erasure) {
        state.head_index = noted->index;
    }
    put_state(facts, &state);
}

static struct key key_of_naming(
    uint64_t school, const uint8_t *sha256, uint64_t index, uint32_t offset)
{
    struct key key = key_of(school, OF_NAMING, sha256);
    key_add(&key, index);
    key_add(&key, offset);
    return key;
}

struct file_names file_rows_names_of(const Zhurnal__V1__Event *event)
{
    switch ((int)event->kind_case) {
    case KIND(HOMEWORK_SET):
        return (struct file_names){
            event->homework_set->attachments, event->homework_set->n_attachments};
    case KIND(HOMEWORK_HANDED_IN):
        return (struct file_names){
            event->homework_handed_in->attachments, event->homework_handed_in->n_attachments};
    case KIND(MESSAGE_SENT):
        return (struct file_names){
            event->message_sent->attachments, event->message_sent->n_attachments};
    default:
        return (struct file_names){0};
    }
}

/* Returns the row in which read_row() will find the fact of the event. */
static struct fact_row row_of_event(const struct file_event *noted)
{
    const Zhurnal__V1__Event *event = noted->event;
    if (event->kind_case == KIND(MESSAGE_SENT)) {
        return (struct fact_row){
            .kind = ROW_MESSAGES, .a = noted->author, .b = fact_month(event->day)};
    }
    return event->kind_case == KIND(HOMEWORK_SET)
        ? (struct fact_row){.kind = ROW_LESSON, .a = event->homework_set->lesson}
        : (struct fact_row){.kind = ROW_WORK, .a = event->homework_handed_in->work};
}

static void note_naming(
    struct facts *facts, const struct file_event *noted, const uint8_t sha256[SHA256_SIZE])
{
    const struct key key = key_of_naming(facts->school, sha256, noted->index, noted->offset);
    const struct fact_row row = row_of_event(noted);
    uint8_t value[VALUE_SIZE];
    put(facts, &key, value, row_put_u64(row_put_u64(row_put_u64(value, row.kind), row.a), row.b));
    struct file_state state = file_rows_state(facts, sha256);
    if (state.stored_index != 0) {
        state.changed_index = noted->index;
        put_state(facts, &state);
    }
}

void file_rows_note(struct facts *facts, const struct file_event *noted)
{
    const struct file_names names = file_rows_names_of(noted->event);
    for (size_t i = 0; i < names.count; i++) {
        if (names.at[i]->sha256.len == SHA256_SIZE) {
            note_naming(facts, noted, names.at[i]->sha256.data);
        }
    }
    if (noted->event->kind_case == KIND(FILE_STORED)) {
        note_stored(facts, noted);
    } else if (noted->event->kind_case == KIND(FILE_DELETED)) {
        note_deleted(facts, noted);
    }
}

/* ---- walks ---- */

/* An EntryCorrected changes only a homework's text, so the key is that of the HomeworkSet. */
static struct key key_of_fact(uint64_t school, const uint8_t *sha256, const struct fact *fact)
{
    return fact->kind == KIND(HOMEWORK_SET) && fact->text.whole_index != 0
        ? key_of_naming(school, sha256, fact->text.whole_index, fact->text.whole_offset)
        : key_of_naming(school, sha256, fact->index, fact->offset);
}

bool file_rows_names(
    struct facts *facts, const uint8_t sha256[SHA256_SIZE], const struct fact *fact)
{
    const struct key key = key_of_fact(facts->school, sha256, fact);
    return get(facts, &key).rest.size > 0;
}

/* Returns the work's lesson as of `index`. A voided work's id may be reused at another lesson. */
static uint64_t lesson_of_work(struct facts *facts, uint64_t work, uint64_t index)
{
    uint64_t lesson = 0;
    FOR_EACH_FACT_WITH_HISTORY (fact, facts_with_history(facts, ROW_WORK, work, 0)) {
        if (fact->kind == KIND(WORK_SET) && fact_stood_at(fact, index)) {
            lesson = fact->work.lesson;
        }
    }
    return lesson;
}

/* `index` is that of the entry that names the file. */
static struct fact_list read_row(struct facts *facts, struct bytes value, uint64_t index)
{
    struct row_reader row = row_reader_of(value);
    const uint64_t kind = row_get_u64(&row);
    const uint64_t id = row_get_u64(&row);
    if (kind == ROW_MESSAGES) {
        return facts_with_history(facts, ROW_MESSAGES, merges_kept(facts, id), row_get_u64(&row));
    }
    return facts_with_history(
        facts, ROW_LESSON, kind == ROW_WORK ? lesson_of_work(facts, id, index) : id, 0);
}

bool file_rows_each_naming(
    struct facts *facts, const uint8_t sha256[SHA256_SIZE], file_naming_cb each, void *arg)
{
    const struct key from = key_of(facts->school, OF_NAMING, sha256);
    struct checked_walk walk;
    struct bytes key, value;
    bool goes_on = true;
    checked_walk_open(&walk, facts->txn, facts->table, key_bytes(&from), from.size);
    while (goes_on && checked_walk_next(&walk, &key, &value)) {
        const struct fact_list row = read_row(facts, value, get_u64_be(key.data + from.size));
        for (size_t i = 0; goes_on && i < row.count; i++) {
            const struct key its = key_of_fact(facts->school, sha256, &row.at[i]);
            goes_on = !bytes_equal(key_bytes(&its), key) || each(arg, row, &row.at[i]);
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
    if (file_is_for_backup(state, lists->index)) {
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
