#include "node/backup/chain_check.h"

#include <string.h>

void chain_check_begin(struct chain_check *check, const struct own_backups *own,
    struct own_backup *last, const struct backup_head *head, uint64_t bytes_max)
{
    check->link = last;
    check->own = own;
    check->head = head;
    check->digest = backup_digest_of(&last->head);
    check->bytes_max = bytes_max;
    check->bytes = 0;
}

void chain_check_end(struct chain_check *check)
{
    backup_close(&check->file);
    check->is_open = false;
    check->link = NULL;
}

static int extend_digest(
    struct chain_check *check, struct journal *journal, const struct log *log, struct error *err)
{
    struct txn views;
    struct log_reader records;
    txn_begin_read(&views, &journal->views.env);
    log_reader_open(&records, log);
    const struct journal_reader reader = {.views = &views, .journal = journal, .log = &records};
    int status = backup_digest_extend(&check->digest, check->head, &reader, err);
    (void)log_reader_close(&records);
    txn_abort(&views);
    return status;
}

static bool is_full(const struct own_backup *link)
{
    return !backup_is_increment(&link->head);
}

static int open_link(struct chain_check *check, struct error *err)
{
    int status = own_backups_path(check->own, check->link->name, check->path, err);
    status = status == STATUS_OK ? backup_open(&check->file, check->path, err) : status;
    check->is_open = status == STATUS_OK;
    if (!check->is_open || !is_full(check->link)) {
        return status;
    }
    check->bytes = 0;
    bool goes_on = check->bytes_max != UINT64_MAX &&
        memcmp(check->stop.id, check->file.head.id, SHA256_SIZE) == 0;
    return goes_on ? backup_seek(&check->file, check->stop.at, check->stop.first, err) : STATUS_OK;
}

static void leave_link(struct chain_check *check)
{
    const struct backup *file = &check->file;
    if (is_full(check->link)) {
        memset(&check->stop, 0, sizeof check->stop);
    }
    if (is_full(check->link) && file->count > 0) {
        memcpy(check->stop.id, file->head.id, SHA256_SIZE);
        check->stop.at = file->at;
        check->stop.first = file->first + file->count;
    }
    backup_close(&check->file);
    check->is_open = false;
    do {
        check->link = check->link->previous;
    } while (check->link != NULL && !is_full(check->link) && check->bytes >= check->bytes_max);
}

static int read_block(struct chain_check *check, struct error *err)
{
    int status = check->is_open ? STATUS_OK : open_link(check, err);
    const uint64_t from = check->file.at;
    status = status == STATUS_OK ? backup_next(&check->file, err) : status;
    if (status != STATUS_OK) {
        check->link->is_damaged = status != STATUS_NO_MEMORY;
        return status;
    }
    check->bytes += check->file.at - from;
    if (check->file.count == 0 || check->bytes >= check->bytes_max) {
        leave_link(check);
    }
    return STATUS_OK;
}

int chain_check_step(
    struct chain_check *check, struct journal *journal, const struct log *log, struct error *err)
{
    if (check->digest.index < check->head->last_index) {
        return extend_digest(check, journal, log, err);
    }
    int status = backup_digest_compare(&check->digest, check->head, err);
    return status == STATUS_OK ? read_block(check, err) : status;
}
