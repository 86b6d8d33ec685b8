#include "cli/common/json_out.h"

#include "cli/common/command.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum { CHARACTER_SIZE_MAX = 4 };

int json_out_write(json_t *object, FILE *out)
{
    char *line = json_line(object);
    json_decref(object);
    if (line == NULL) {
        return STATUS_NO_MEMORY;
    }
    const int status = fprintf(out, "%s\n", line) < 0 ? STATUS_IO : STATUS_OK;
    free(line);
    return status;
}

int json_out_print(json_t *object)
{
    if (json_out_write(object, stdout) == STATUS_NO_MEMORY) {
        say("the answer cannot be shown as JSON: out of memory");
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

/* Returns the size in bytes, or 0 if the text does not begin with a valid UTF-8 character. */
static size_t first_character_size(const char *text)
{
    for (size_t size = 1; size <= CHARACTER_SIZE_MAX && text[size - 1] != '\0'; size++) {
        if (guard_is_text(bytes_of(text, size))) {
            return size;
        }
    }
    return 0;
}

json_t *json_out_text(const char *text)
{
    if (text == NULL) {
        return json_null();
    }
    char *copy = strdup(text);
    if (copy == NULL) {
        return NULL;
    }
    for (char *at = copy; *at != '\0';) {
        const size_t size = first_character_size(at);
        if (size == 0) {
            *at++ = '?';
        }
        at += size;
    }
    json_t *string = json_string(copy);
    free(copy);
    return string;
}

json_t *json_out_decimal(uint64_t number)
{
    return json_sprintf("%" PRIu64, number);
}

json_t *json_out_node(uint64_t node)
{
    return json_sprintf("%" PRIx64, node);
}
