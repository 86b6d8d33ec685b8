/* The part of «Загрузить список» that takes time: reading the files, and comparing them with the
 * journal. Threads: one at a time, mostly one of libuv's pool. */
#ifndef PORTAL_API_IMPORT_WORK_H
#define PORTAL_API_IMPORT_WORK_H

#include "base/buffer.h"
#include "documents/import/lists.h"

enum import_task { IMPORT_PREVIEW, IMPORT_RECORD, IMPORT_LIST, IMPORT_TOPICS, IMPORT_TASKS };
enum { IMPORT_FILES_MAX = 200 };

struct import_work {
    enum import_task task;
    struct lists_options options; /* The caller sets school, person and now_ms. */
    json_t *asked;                /* The first line of the body. */
    struct buffer content;        /* The rest of the body. */
    struct lists_file files[IMPORT_FILES_MAX];
    size_t file_count;
    uint64_t taken_back; /* The number of the import to undo, or 0. */
    struct lists *lists;
    struct buffer roster; /* An answer of GetRoster, for the next step. */
    /* The result of a step. At most one of these three is set. If none is, the step has failed. */
    Zhurnal__V1__GetRosterRequest *next_read;
    char *answer;   /* JSON for the browser. */
    bool is_agreed; /* The person has confirmed exactly this preview, so it may be recorded. */
    int status;
};

/* Copies what it needs of the body. STATUS_INVALID or STATUS_TOO_LARGE: err says what is wrong. */
int import_work_read_body(struct import_work *work, struct bytes body, struct error *err);
/* Continues the work until it is finished, or needs another answer from the journal. */
void import_work_step(struct import_work *work);
void import_work_deinit(struct import_work *work);

#endif
