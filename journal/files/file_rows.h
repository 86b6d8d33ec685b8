/* What the log says about the files of a school. All rows are in the table `facts`, under
 * school u64 ‖ ROW_FILES u8 ‖ a letter:
 *
 *     letter and key                  value
 *     F sha256                        struct file_state
 *     H sha256 ‖ index ‖ offset       the lesson, work or author of an event that names the file
 *     P sha256 ‖ person               the index of this person's last upload
 *     U                               struct file_use
 *     D person                        a day, and what this pupil or guardian has uploaded on it
 *     C index ‖ event, in school 0    a file that was stored or deleted there
 *
 * They are not facts, because facts count against the limits of an entry: homework of levels 1 to 9
 * may have attachments, and its counted memory must not change. So nothing here takes memory from
 * the arena, and the events of one entry do not see each other's rows.
 *
 * Threads: those of the facts' transaction. Failures are the transaction's. */
#ifndef JOURNAL_FILES_FILE_ROWS_H
#define JOURNAL_FILES_FILE_ROWS_H

#include "journal/facts/facts.h"
#include "storage/files/stored_file.h"
#include <zhurnal/v1/entry.pb-c.h>

enum { FILE_KEY_SIZE = 8 + 1 + 1 + SHA256_SIZE + 8 + 8 };

struct file_state {
    struct stored_file file; /* If the file is deleted, `generation` is for its next upload. */
    uint64_t stored_index;   /* The nodes have the file since this entry. 0: they do not. */
    uint64_t head_index;    /* The entry of the last deletion by the head or by an erasure, or 0. */
    uint64_t changed_index; /* The last entry that uploaded, named or deleted it. */
    uint64_t uploader;      /* Who made the last upload. uploaded_at_ms says when. */
    int64_t uploaded_at_ms;
    bool of_family;    /* Only pupils and guardians have uploaded it since its last deletion. */
    bool was_of_staff; /* The staff has uploaded it at any time, so a backup may have it. */
};

static inline bool file_is_deleted_by_head(const struct file_state *state)
{
    return state->stored_index == 0 && state->head_index != 0 &&
        state->head_index == state->file.generation;
}

/* The files of families are never copied beside a backup. */
static inline bool file_is_for_backup(const struct file_state *state, uint64_t last_index)
{
    return state->stored_index != 0 && state->stored_index <= last_index && !state->of_family;
}

/* If the file was never uploaded, the state has only its school and hash, and otherwise zeros. */
struct file_state file_rows_state(struct facts *facts, const uint8_t sha256[SHA256_SIZE]);

/* The index of the person's last upload of the file; 0: there was none. */
uint64_t file_rows_upload(struct facts *facts, const uint8_t sha256[SHA256_SIZE], uint64_t person);

/* The size and the number of the files that the school has now. */
struct file_use {
    uint64_t bytes, count;
    uint64_t family_bytes, family_count; /* The families' share of `bytes` and `count`. */
};
struct file_use file_rows_use(struct facts *facts);

/* The least that an upload counts against a limit: each one leaves an entry in the log. */
enum { FILE_UPLOAD_COST_MIN = 64 << 10 };
static inline uint64_t file_upload_cost(uint64_t size)
{
    return size > FILE_UPLOAD_COST_MIN ? size : FILE_UPLOAD_COST_MIN;
}
/* Returns what an upload counts against a family's daily limit. A repeated upload needs no room, so
 * it costs the minimum. `state` is that of the file before the upload. */
uint64_t file_rows_family_cost(
    struct facts *facts, const Zhurnal__V1__FileStored *upload, const struct file_state *state);
/* The cost of what the person has uploaded on that day as a pupil or guardian. */
uint64_t file_rows_sent_on(struct facts *facts, uint64_t person, uint32_t day);

/* An accepted event, and its place in the log. */
struct file_event {
    const Zhurnal__V1__Event *event;
    uint64_t index;
    uint32_t number, offset;
    int64_t recorded_at_ms;
    bool by_person;
    uint64_t author;
};
/* Writes the rows that the event changes, at once. Most kinds of events change nothing. */
void file_rows_note(struct facts *facts, const struct file_event *noted);

/* ---- walks; each function returns false if each() has returned false ---- */

/* The files that a HomeworkSet, a HomeworkHandedIn or a MessageSent names. Others name none. */
struct file_names {
    Zhurnal__V1__Attachment **at;
    size_t count;
};
struct file_names file_rows_names_of(const Zhurnal__V1__Event *event);

/* Whether the event behind this fact names the file. */
bool file_rows_names(
    struct facts *facts, const uint8_t sha256[SHA256_SIZE], const struct fact *fact);
/* Calls each() with a fact of each event that names the file, oldest first, even if it is no longer
 * in force. `row` is the row that holds the fact. */
typedef bool (*file_naming_cb)(void *arg, struct fact_list row, const struct fact *fact);
bool file_rows_each_naming(
    struct facts *facts, const uint8_t sha256[SHA256_SIZE], file_naming_cb each, void *arg);

/* Calls each() for every file that was ever uploaded, by school and hash, from `from` on. It
 * continues into the next schools, whatever facts->school is. */
typedef bool (*file_state_cb)(void *arg, const struct file_state *state);
bool file_rows_each(
    struct facts *facts, const struct stored_file *from, file_state_cb each, void *arg);

/* Calls each() for every file of any school stored or deleted after this index, as stored. */
typedef bool (*file_change_cb)(void *arg, uint64_t index, const struct stored_file *file);
bool file_rows_each_change(struct facts *facts, uint64_t after, file_change_cb each, void *arg);

/* Lists the files that belong beside a backup that ends at this index, and those that must not be
 * there. `deleted` may be NULL. */
void file_rows_for_backup(
    struct facts *facts, uint64_t index, struct stored_files *kept, struct stored_files *deleted);

#endif
