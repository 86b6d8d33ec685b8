#include "rpc/cluster/signed_settings/check_result.h"

#include <ctype.h>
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

/* Appends a column at `end`, and returns the new end. The caller ensures that there is room. */
static char *add_column(char *end, const char *before, const char *text)
{
    for (end = stpcpy(end, before); *text != '\0'; text++) {
        *end++ = (char)(iscntrl((unsigned char)*text) ? ' ' : *text);
    }
    return end;
}

void check_result_add(struct check_result *result, enum check_level level, const char *text,
    const char *key, const char *russian)
{
    const size_t used = strlen(result->lines);
    const size_t size = strlen(check_level_word(level)) + strlen(text) + sizeof ": \t\t\n" +
        (russian != NULL ? strlen(key) + strlen(russian) : 0);
    result->level = level > result->level ? level : result->level;
    if (size > sizeof result->lines - used) {
        return;
    }
    char *end = add_column(stpcpy(result->lines + used, check_level_word(level)), ": ", text);
    if (russian != NULL) {
        end = add_column(add_column(end, "\t", key), "\t", russian);
    }
    (void)stpcpy(end, "\n");
}

void check_result_copy_english(const struct check_result *result, char out[CHECK_LINES_SIZE])
{
    bool is_english = true;
    for (const char *at = result->lines; *at != '\0'; at++) {
        is_english = *at == '\n' || (is_english && *at != '\t');
        if (is_english) {
            *out++ = *at;
        }
    }
    *out = '\0';
}
