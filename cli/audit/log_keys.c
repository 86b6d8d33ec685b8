#include "cli/audit/log_keys.h"

#include "base/file.h"

#include <inttypes.h>
#include <unistd.h>

int log_keys_load(const struct context *context, const char *file, struct note_keys *keys)
{
    char path[CLI_PATH_SIZE];
    struct buffer text = {0};
    struct error err;
    keys->count = 0;
    if (file == NULL) {
        (void)snprintf(path, sizeof path, "%s/log.pub", context->tls != NULL ? context->tls : "");
        if (context->tls == NULL || access(path, F_OK) != 0) {
            return EXIT_OK;
        }
        file = path;
    }
    int status = file_read(file, NOTE_SIZE_MAX, &text, &err);
    if (status == STATUS_OK && note_keys_parse(buffer_bytes(&text), keys, &err) != STATUS_OK) {
        status = error_wrap(&err, STATUS_INVALID, "%s", file);
    }
    buffer_deinit(&text);
    if (status != STATUS_OK) {
        say("%s", err.text);
    }
    return status == STATUS_OK ? EXIT_OK : EXIT_WRONG_USE;
}

int log_keys_open(struct note_keys *keys, const Zhurnal__V1__GetProofResponse *answer,
    uint64_t school, struct checkpoint *checkpoint)
{
    struct error err;
    for (size_t i = 0, own = keys->count; own == 0 && i < answer->n_keys && i < NOTE_KEYS_MAX;
         i++) {
        const struct bytes line = bytes_of_text(answer->keys[i]);
        keys->count += note_key_parse(line, &keys->keys[keys->count], &err) == STATUS_OK;
    }
    const struct bytes note = bytes_of_text(answer->checkpoint);
    if (checkpoint_open(note, keys, checkpoint, &err) != STATUS_OK) {
        say("the node's checkpoint is not signed with a key of your log.pub: %s", err.text);
        say("if the cluster has got a new key, ask the administrator for the new log.pub");
        return EXIT_REFUSED;
    }
    if (checkpoint->school != school) {
        say("the node was asked about school %" PRIu64 ", and answers about school %" PRIu64,
            school, checkpoint->school);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}
