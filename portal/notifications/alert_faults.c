#include "portal/notifications/alert_faults.h"

#include "base/bytes.h"

#include <stdio.h>
#include <string.h>

static const uint32_t FNV_OFFSET = 2166136261U;
static const uint32_t FNV_PRIME = 16777619U;

/* Whether the word is a number, a date, a time, or a unit of duration_text(). An IP address has
 * several dots, and does not count as a number. */
static bool varies(const char *word, size_t size)
{
    size -= size > 0 && word[size - 1] == ',';
    const bool is_number = strspn(word, "0123456789-:+TZ.") >= size &&
        memchr(word, '.', size) == memrchr(word, '.', size);
    const struct bytes unit = bytes_of(word, size);
    return is_number || bytes_equal_text(unit, "s") || bytes_equal_text(unit, "min") ||
        bytes_equal_text(unit, "h") || bytes_equal_text(unit, "d");
}

/* Identifies a problem by the FNV-1a hash of its line, from after the level to the next colon.
 * Portals compare these hashes, so changing this function causes one extra alert e-mail. */
static uint32_t fault_of(const char *line)
{
    uint32_t hash = FNV_OFFSET;
    bool is_name = true; /* The first word and a school's number are hashed even if numeric. */
    for (const char *word = line + strcspn(line, " \t\n"); *word == ' ';) {
        const size_t whole = strcspn(++word, " \t\n");
        const size_t size = whole - (whole > 0 && word[whole - 1] == ':');
        const size_t hashed = is_name || !varies(word, size) ? size : 0;
        for (size_t i = 0; i < hashed; i++) {
            hash = (hash ^ (uint8_t)word[i]) * FNV_PRIME;
        }
        is_name = bytes_equal_text(bytes_of(word, size), "school");
        word += size;
    }
    return hash;
}

static const char *next_line(const char *line)
{
    const char *end = line + strcspn(line, "\n");
    return end + (*end == '\n');
}

static bool has(const struct alert_faults *faults, uint32_t hash)
{
    for (unsigned i = 0; i < faults->count; i++) {
        if (faults->hashes[i] == hash) {
            return true;
        }
    }
    return false;
}

struct alert_faults alert_faults_of(const char *lines)
{
    struct alert_faults faults = {0};
    for (; *lines != '\0' && faults.count < ALERT_FAULTS_MAX; lines = next_line(lines)) {
        faults.hashes[faults.count++] = fault_of(lines);
    }
    return faults;
}

bool alert_faults_are_in(const struct alert_faults *faults, const struct alert_faults *known)
{
    for (unsigned i = 0; i < faults->count; i++) {
        if (!has(known, faults->hashes[i])) {
            return false;
        }
    }
    return true;
}

struct alert_faults alert_faults_join(
    const struct alert_faults *first, const struct alert_faults *second)
{
    struct alert_faults both = *first;
    for (unsigned i = 0; i < second->count && both.count < ALERT_FAULTS_MAX; i++) {
        if (!has(&both, second->hashes[i])) {
            both.hashes[both.count++] = second->hashes[i];
        }
    }
    return both;
}

void alert_faults_copy_new(
    char *to, size_t size, const char *lines, const struct alert_faults *known)
{
    const struct alert_faults copied = alert_faults_of(to);
    for (; *lines != '\0'; lines = next_line(lines)) {
        const size_t used = strlen(to);
        const size_t length = strcspn(lines, "\n");
        const uint32_t fault = fault_of(lines);
        if (!has(known, fault) && !has(&copied, fault) && used + length + 1 < size) {
            (void)snprintf(to + used, size - used, "%.*s\n", (int)length, lines);
        }
    }
}
