#include "journal/rules/attached_files.h"

#include "journal/files/file_rows.h"

/* The file's name must be a personal text (name_part), so that it can be hidden with the file. */
static bool is_well_formed(const Zhurnal__V1__Attachment *file)
{
    return file->sha256.len == SHA256_SIZE && file->name[0] == '\0' && file->name_part != 0;
}

/* Whether the actor has uploaded the file. It does not reveal whether somebody else has. */
static bool is_uploaded(struct validation *j, const Zhurnal__V1__Attachment *file)
{
    const struct file_state state = file_rows_state(j->facts, file->sha256.data);
    const uint64_t upload_index =
        file_rows_upload(j->facts, file->sha256.data, j->entry->draft->actor->person);
    return state.stored_index != 0 && upload_index > state.file.generation &&
        state.file.size == file->size;
}

bool attached_files_check(struct validation *j, Zhurnal__V1__Attachment *const *files, size_t count)
{
    bool is_good = count <= ATTACHED_FILES_MAX;
    for (size_t i = 0; is_good && i < count; i++) {
        is_good = is_well_formed(files[i]);
    }
    if (!is_good) {
        return validator_refuse(j, RULE_BAD_FILES);
    }
    for (size_t i = 0; i < count; i++) {
        if (!is_uploaded(j, files[i])) {
            return validator_refuse(j, RULE_FILE_NOT_UPLOADED);
        }
    }
    return true;
}
