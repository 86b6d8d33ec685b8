#include "rpc/orders/check_result.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

const char *check_level_word(enum check_level level)
{
    static const char *const words[CHECK_LEVELS] = {
        "UNKNOWN", "OK", "WARNING", "WARNING", "CRITICAL"};
    return words[level];
}

enum check_level check_level_of(Zhurnal__V1__CheckLevel level)
{
    return (unsigned)level < CHECK_LEVELS ? (enum check_level)level : CHECK_LEVEL_CRITICAL;
}

void check_result_add(struct check_result *result, enum check_level level, const char *text)
{
    const size_t used = strlen(result->lines);
    char *line = result->lines + used;
    const size_t size = (size_t)snprintf(
        line, sizeof result->lines - used, "%s: %s\n", check_level_word(level), text);
    result->level = level > result->level ? level : result->level;
    if (size >= sizeof result->lines - used) {
        line[0] = '\0';
        return;
    }
    for (size_t i = 0; i + 1 < size; i++) {
        line[i] = (char)(iscntrl((unsigned char)line[i]) ? ' ' : line[i]);
    }
}
