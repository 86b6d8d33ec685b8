/* Reads and writes the founding file. */
#include "base/config/ini.h"
#include "base/file.h"
#include "base/hex.h"
#include "storage/founding.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char member_prefix[] = "member ";

struct reading {
    const char *path;
    struct founding *founding;
    struct error *err;
    int line;
    unsigned sections;
    bool has_id;
};

static int refuse(struct reading *reading, const char *reason, const char *what)
{
    return error_set(
        reading->err, STATUS_INVALID, "%s:%d: %s '%s'", reading->path, reading->line, reason, what);
}

/* Parses a number that is at least 1. `reason` is the error message for another value. */
static int read_number(
    struct reading *reading, const char *value, const char *reason, uint64_t *number)
{
    enum { DIGITS_MAX = 9 };
    size_t digits = strspn(value, "0123456789");
    if (*number != 0 || digits == 0 || digits > DIGITS_MAX || value[digits] != 0 ||
        strtoull(value, NULL, 10) == 0) {
        return refuse(reading, reason, value);
    }
    *number = strtoull(value, NULL, 10);
    return STATUS_OK;
}

static int on_cluster(struct reading *reading, const char *name, const char *value)
{
    if (strcmp(name, "id") == 0) {
        if (reading->has_id || !hex_decode(value, reading->founding->cluster, UUID_SIZE)) {
            return refuse(reading,
                "the cluster's id must be 32 hexadecimal digits, and be given only once:", value);
        }
        reading->has_id = true;
        return STATUS_OK;
    }
    if (strcmp(name, "epoch") == 0) {
        return read_number(reading, value,
            "the epoch must be a number from 1, and be given only once:",
            &reading->founding->epoch);
    }
    if (strcmp(name, "level") == 0) {
        uint64_t level = reading->founding->level;
        int status = read_number(reading, value,
            "the feature level must be a number from 1, and be given only once:", &level);
        reading->founding->level = (uint32_t)level;
        return status;
    }
    return refuse(reading, "[cluster] has no", name);
}

static int on_member(struct reading *reading, const char *id, const char *name, const char *value)
{
    uint64_t node;
    if (!hex_parse_id(id, &node)) {
        return refuse(reading, "not a node's id:", id);
    }
    if (strcmp(name, "address") != 0) {
        return refuse(reading, "[member] has no", name);
    }
    struct error why = {0};
    if (founding_add(reading->founding, node, value, &why) != STATUS_OK) {
        return refuse(reading, why.text, value);
    }
    return STATUS_OK;
}

static int on_line(struct reading *reading, const struct ini_line *line)
{
    reading->line = line->number;
    if (line->kind == INI_SECTION) {
        reading->sections++;
        return STATUS_OK;
    }
    if (line->kind == INI_NONSENSE) {
        return refuse(reading, "neither a [section] nor a name = value:", line->value);
    }
    if (strcmp(line->section, "cluster") == 0) {
        return on_cluster(reading, line->name, line->value);
    }
    if (strncmp(line->section, member_prefix, sizeof member_prefix - 1) == 0) {
        return on_member(
            reading, line->section + sizeof member_prefix - 1, line->name, line->value);
    }
    return refuse(reading, "no such section:", line->section);
}

static int check_complete(struct reading *reading)
{
    const struct founding *founding = reading->founding;
    const char *missing = !reading->has_id         ? "the cluster's id"
        : founding->epoch == 0                     ? "the epoch"
        : founding->count == 0                     ? "a member"
        : reading->sections != founding->count + 1 ? "a member's address, or one is split in two"
                                                   : NULL;
    if (missing != NULL) {
        return error_set(reading->err, STATUS_INVALID, "%s lacks %s", reading->path, missing);
    }
    return STATUS_OK;
}

int founding_read(struct founding *founding, const char *path, struct error *err)
{
    *founding = (struct founding){0};
    struct reading reading = {.path = path, .founding = founding, .err = err};
    struct ini ini;
    int status = ini_load(&ini, path, err);
    if (status != STATUS_OK) {
        (void)error_wrap(err, status, "%s", path);
    }
    for (size_t i = 0; i < ini.count && status == STATUS_OK; i++) {
        status = on_line(&reading, &ini.lines[i]);
    }
    ini_close(&ini);
    return status == STATUS_OK ? check_complete(&reading) : status;
}

static void print(const struct founding *founding, FILE *file)
{
    char cluster[2 * UUID_SIZE + 1];
    char id[HEX_ID_SIZE];
    (void)fprintf(file, "; The founding of a cluster: its id and its first members.\n");
    (void)fprintf(file, "[cluster]\nid = %s\nepoch = %" PRIu64 "\n",
        hex_encode(founding->cluster, UUID_SIZE, cluster), founding->epoch);
    if (founding->level != 0) {
        (void)fprintf(file, "level = %" PRIu32 "\n", founding->level);
    }
    for (unsigned i = 0; i < founding->count; i++) {
        const struct founding_member *member = &founding->members[i];
        (void)fprintf(file, "\n[%s%s]\naddress = %s\n", member_prefix, hex_id(member->node, id),
            member->address);
    }
}

int founding_write(const struct founding *founding, const char *path, struct error *err)
{
    FILE *file = fopen(path, "wxe");
    if (file == NULL) {
        int status = errno == EEXIST ? STATUS_EXISTS : STATUS_IO;
        return error_set(err, status, "cannot make %s: %s", path, strerrordesc_np(errno));
    }
    print(founding, file);
    bool failed =
        fflush(file) != 0 || ferror(file) != 0 || !file_flush_with_name(fileno(file), path);
    if (fclose(file) != 0 || failed) {
        (void)unlink(path);
        return error_set(err, STATUS_IO, "cannot write %s: %s", path, strerrordesc_np(errno));
    }
    return STATUS_OK;
}
