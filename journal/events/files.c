/* A school's files are stored and deleted. The events write rows of files/file_rows.h, and no
 * facts. No rule checks when a file expires: the leader decides that (model/file_keeping.h). */
#include "journal/files/file_quota.h"
#include "journal/rules/validator.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"

static bool rule_file_stored(struct validation *j)
{
    const Zhurnal__V1__FileStored *stored = j->event->file_stored;
    if (stored->sha256.len != SHA256_SIZE || stored->size == 0 || stored->size > STORED_FILE_MAX) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    /* A FileStored must be alone in its entry, because the quota would not count the others. */
    if (j->entry->draft->n_events != 1) {
        return validator_refuse(j, RULE_STANDS_ALONE);
    }
    const struct file_state state = file_rows_state(j->facts, stored->sha256.data);
    if (state.file.generation != stored->generation) {
        return validator_refuse(j, RULE_FILE_CHANGED);
    }
    const uint32_t refusal = file_quota_refusal(j->facts, stored, &state, j->event->day);
    return refusal == 0 || validator_refuse(j, (enum rule)refusal);
}

const struct event_row event_file_stored = {
    .kind = KIND(FILE_STORED),
    .level = LEVEL_OF_PROMISES,
    .by = BY_NODE,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "",
    .needs = "free space in the school's quota",
    .meaning = "a majority of the nodes has stored a file (файл) that was uploaded with PutFile; "
               "must be the only event of its entry",
    .russian = "Загрузка файла",
    .rule = rule_file_stored,
};

static bool rule_file_deleted(struct validation *j)
{
    const Zhurnal__V1__FileDeleted *deleted = j->event->file_deleted;
    if (deleted->sha256.len != SHA256_SIZE) {
        return validator_refuse(j, RULE_VALUE_MISSING);
    }
    const struct file_state state = file_rows_state(j->facts, deleted->sha256.data);
    bool is_as_seen = deleted->seen_index == 0 || state.changed_index <= deleted->seen_index;
    return (state.stored_index != 0 && is_as_seen) || validator_refuse(j, RULE_FILE_CHANGED);
}

const struct event_row event_file_deleted = {
    .kind = KIND(FILE_DELETED),
    .level = LEVEL_OF_PROMISES,
    .by = BY_HEAD | BY_NODE,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the file",
    .meaning = "the nodes remove a file (удаление файла); a node records it when the file expires",
    .russian = "Удаление файла",
    .rule = rule_file_deleted,
};
