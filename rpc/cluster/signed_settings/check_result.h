/* The result of `zhurnalctl check`, as a node sends it to portals: one level, and its lines.
 * Pure. */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_CHECK_RESULT_H
#define RPC_CLUSTER_SIGNED_SETTINGS_CHECK_RESULT_H

#include <zhurnal/v1/order.pb-c.h>

#include <stdbool.h>

/* The values are those of zhurnal.v1.CheckLevel. */
enum check_level {
    CHECK_LEVEL_UNKNOWN,
    CHECK_LEVEL_OK,
    CHECK_LEVEL_WARNING,
    CHECK_LEVEL_PROBLEM,
    CHECK_LEVEL_CRITICAL,
    CHECK_LEVELS
};

enum { CHECK_LINES_SIZE = 24576 };

struct check_result {
    enum check_level level;
    bool has_leader;
    /* The lines that fit, the worst first. Each begins with the word for its level, and ends with a
     * line break. Before the break it may have a tab, a key, a tab and its text in Russian. Lines
     * with the same key may be merged into one; the key of the other lines is empty. There is no
     * other control character. */
    char lines[CHECK_LINES_SIZE];
};

/* Appends a line, and raises the result's level to `level`. `russian` may be NULL. */
void check_result_add(struct check_result *result, enum check_level level, const char *text,
    const char *key, const char *russian);

/* Copies the lines without their keys and translations, as an older portal expects them. */
void check_result_copy_english(const struct check_result *result, char out[CHECK_LINES_SIZE]);

/* Returns "OK", "WARNING", "CRITICAL" or "UNKNOWN". */
const char *check_level_word(enum check_level level);

/* A level that a later version has added counts as the worst one. */
enum check_level check_level_of(Zhurnal__V1__CheckLevel level);

#endif
