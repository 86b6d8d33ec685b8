#include "node/common/log_differs.h"

#include "base/file.h"
#include "node/common/logline.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { TEXT_SIZE = 24 };

static void log_difference(uint64_t index)
{
    log_error("the log differs from its hashes, so this node deletes no backups. See \"The log "
              "differs from its hashes\" in docs/operating/repair.md: index=%" PRIu64,
        index);
}

/* A file without a number also means a difference: the power may have failed during its write. */
void log_differs_open(struct log_differs *differs, const char *data)
{
    struct buffer file = {0};
    char text[TEXT_SIZE] = "";
    *differs = (struct log_differs){0};
    if (directory_join(differs->path, data, "log/differs") == STATUS_OK &&
        file_read_part(differs->path, 0, sizeof text - 1, &file, NULL) != STATUS_NOT_FOUND) {
        const struct bytes found = buffer_bytes(&file);
        if (found.size > 0) {
            memcpy(text, found.data, found.size);
        }
        const uint64_t index = strtoull(text, NULL, 10);
        differs->index = index > 0 ? index : 1;
        log_difference(differs->index);
    }
    buffer_deinit(&file);
}

uint64_t log_differs_index(const struct log_differs *differs)
{
    return atomic_load(&differs->index);
}

void log_differs_note(struct log_differs *differs, uint64_t index)
{
    assert(index > 0);

    uint64_t none = 0;
    if (atomic_compare_exchange_strong(&differs->index, &none, index)) {
        atomic_store(&differs->is_unsaved, true);
        log_differs_save(differs);
        log_difference(index);
    }
}

void log_differs_save(struct log_differs *differs)
{
    char text[TEXT_SIZE];
    if (atomic_exchange(&differs->is_unsaved, false)) {
        (void)snprintf(text, sizeof text, "%" PRIu64 "\n", log_differs_index(differs));
        int status = file_create(differs->path, bytes_of_text(text), FILE_PRIVATE, NULL);
        atomic_store(&differs->is_unsaved, status != STATUS_OK && status != STATUS_EXISTS);
    }
}
