/* Reads the requests that append sends, from a file or standard input. They are either proto3 JSON
 * objects, or protobuf messages that are each preceded by their length as a varint. */
#ifndef CLI_SCHOOL_APPEND_SOURCE_H
#define CLI_SCHOOL_APPEND_SOURCE_H

#include "base/bytes.h"
#include "base/status.h"
#include "proto/codec/json.h"

struct append_source {
    struct json_source json; /* json.file is the input, for JSON and for protobuf alike. */
    const char *name;
    bool delimited;
    bool check_only; /* If true, every request gets its check_only field set. */
    uint64_t count;
};

struct append_item {
    uint8_t *request; /* The caller frees it. */
    size_t size;
    bool too_large;  /* No node will ever accept this request. */
    uint64_t number; /* The request's position in the source, from 1. */
    uint64_t school;
    uint8_t entry_id[16];
};

/* The name "-" means standard input. */
int append_source_open(struct append_source *source, const char *name, struct error *err);
void append_source_close(struct append_source *source);

/* Reads the next request. Makes an entry id if JSON has none. STATUS_NOT_FOUND: the source has
 * ended. STATUS_IO: it cannot be read. Other errors name the request. */
int append_source_next(struct append_source *source, struct append_item *item, struct error *err);

#endif
