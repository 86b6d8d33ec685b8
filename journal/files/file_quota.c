#include "journal/files/file_quota.h"

enum { PHOTO_SIZE = 512 << 10 };

uint32_t file_quota_refusal(struct facts *facts, const Zhurnal__V1__FileStored *upload,
    const struct file_state *state, uint32_t day)
{
    if (upload->of_family &&
        file_rows_sent_on(facts, upload->uploader, day) +
                file_rows_family_cost(facts, upload, state) >
            FILE_QUOTA_FAMILY_DAY) {
        return RULE_TOO_MANY_FILES_TODAY;
    }
    if (state->stored_index != 0 && (upload->of_family || !state->of_family)) {
        return 0; /* The file is counted already. */
    }
    const struct file_use use = file_rows_use(facts);
    const uint64_t used = upload->of_family ? use.bytes : use.bytes - use.family_bytes;
    return used + upload->size <= upload->quota_bytes ? 0 : RULE_FILES_FULL;
}

bool file_quota_is_full(struct facts *facts, uint64_t quota)
{
    return file_rows_use(facts).bytes + PHOTO_SIZE > quota;
}
