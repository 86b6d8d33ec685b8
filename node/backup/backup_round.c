#include "node/backup/backup_round.h"

#include "base/free_space.h"
#include "node/backup/backup_lists.h"
#include "proto/codec/name_text.h"
#include "storage/chain/backup_disk.h"
#include "storage/chain/backup_name.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define LEFT(name) ZHURNAL__V1__LEFT_REASON__LEFT_REASON_##name

enum { MIB = 1 << 20, GROWTH_PARTS = 8 /* A full backup may exceed its chain by 1/8. */ };

typedef int (*journal_step)(
    struct backup_round *round, const struct journal_reader *reader, struct error *err);

/* Runs `step` in a read transaction. It must not wait for the backup disk, which may hang. */
static int with_journal(struct backup_round *round, journal_step step, struct error *err)
{
    struct txn views;
    struct log_reader log;
    txn_begin_read(&views, &round->place.journal->views.env);
    log_reader_open(&log, round->place.log);
    const struct journal_reader reader = {.views = &views,
        .journal = round->place.journal,
        .log = &log,
        .now_ms = round->moment.clock_ms};
    const int status = step(round, &reader, err);
    (void)log_reader_close(&log);
    txn_abort(&views);
    return status;
}

static int describe(
    struct backup_round *round, const struct journal_reader *reader, struct error *err)
{
    const int status = backup_describe(
        round->place.node, round->place.log, reader, &round->moment.recipient, &round->head);
    return error_set(err, status, "%s", status_text(status));
}

/* ---- what is in the directory ---- */

static int open_directory(const struct backup_round *round, struct error *err)
{
    const struct backup_disk disk = {
        .directory = round->own.directory, .data = round->place.data, .fstab = "/etc/fstab"};
    int status = backup_disk_check(&disk, err);
    if (status == STATUS_OK && access(disk.directory, F_OK) != 0) {
        status = directory_make(disk.directory, err);
    }
    if (status == STATUS_OK && (round->moment.saves || round->findings.version == 0)) {
        own_backups_remove_unfinished(&round->own);
    }
    return status;
}

static struct timespec directory_time(const struct backup_round *round)
{
    struct stat st;
    return stat(round->own.directory, &st) == 0 ? st.st_mtim : (struct timespec){0};
}

static bool does_log_differ(const struct backup_round *round)
{
    return log_differs_index(round->place.differs) != 0;
}

static bool is_log_a_measure(const struct backup_round *round)
{
    return round->moment.is_up_to_date && !does_log_differ(round);
}

static bool has_former_key(const struct backup_moment *moment, const struct backup_head *head)
{
    bool is_former = moment->own_key_count > 0 && head->sealed &&
        memcmp(head->recipient, moment->recipient.key, BACKUP_CIPHER_KEY_SIZE) != 0;
    for (unsigned i = 0; is_former && i < moment->own_key_count; i++) {
        is_former = memcmp(head->recipient, moment->own_keys[i], BACKUP_CIPHER_KEY_SIZE) != 0;
    }
    return is_former;
}

static int find_chains(struct backup_round *round, bool is_measured, struct error *err)
{
    round->stage = BACKUP_COMPARE;
    round->changed = directory_time(round);
    round->was_measured = is_measured;
    int status = own_backups_read(&round->own, err);
    if (status == STATUS_OK &&
        !own_chains_begin(&round->chains, &round->own, &round->moment.others,
            is_measured ? &round->head : NULL)) {
        return error_no_memory(err);
    }
    for (size_t i = 0; status == STATUS_OK && i < round->chains.count; i++) {
        struct own_chain *chain = &round->chains.at[i];
        chain->has_former_key = has_former_key(&round->moment, &round->own.at[chain->last].head);
    }
    return status;
}

/* Opens the backups only if something has changed, so that a disk may stay asleep. */
static int poll_directory(struct backup_round *round, struct error *err)
{
    int status = open_directory(round, err);
    const struct timespec changed = directory_time(round);
    if (status != STATUS_OK ||
        (round->is_known && (round->was_measured || !is_log_a_measure(round)) &&
            changed.tv_sec == round->changed.tv_sec && changed.tv_nsec == round->changed.tv_nsec)) {
        round->stage = BACKUP_IDLE;
        return status;
    }
    return find_chains(
        round, is_log_a_measure(round) && with_journal(round, describe, NULL) == STATUS_OK, err);
}

static int compare(
    struct backup_round *round, const struct journal_reader *reader, struct error *err)
{
    (void)err;
    round->stage = own_chains_compare(&round->chains, reader) ? BACKUP_COMPARE : BACKUP_READ_BACK;
    const struct own_backup *changed = round->chains.changed;
    if (changed != NULL && !does_log_differ(round)) {
        log_differs_note(round->place.differs, changed->head.last_index);
        (void)error_set(&round->trouble, STATUS_CORRUPT,
            "the records of the log differ from those in a backup: file=%s/%s",
            round->own.directory, changed->name);
    }
    return STATUS_OK;
}

static struct backup_retention retention_of(
    const struct backup_round *round, const struct own_backup *last)
{
    const struct config_backup *config = round->place.config;
    return (struct backup_retention){.keep = config->keep,
        .makes_chains = config->full_every_ms != 0,
        .every_ms = config->full_every_ms != 0 ? config->full_every_ms : config->every_ms,
        .chains = round->chains.at,
        .count = round->chains.count,
        .present = &round->chains.at[round->chains.of_link[last - round->own.at]],
        .agreed_ms = round->moment.agreed_ms};
}

static void note_chain(struct backup_round *round, const struct own_chain *chain)
{
    const struct own_backup *last = &round->own.at[chain->last];
    const Zhurnal__V1__LeftReason reason = last->maker == 0 ? LEFT(BY_HAND)
        : !chain->is_ours                                   ? LEFT(UNSPECIFIED)
        : !last->has_head                                   ? LEFT(UNREADABLE)
        : chain->history == HISTORY_OTHER                   ? LEFT(OTHER_HISTORY)
        : chain->has_former_key                             ? LEFT(FORMER_KEY)
        : chain->is_damaged                                 ? LEFT(DAMAGED)
                                                            : LEFT(UNSPECIFIED);
    const bool is_inherited =
        chain->history == HISTORY_CONTINUED && last->maker != round->place.node->node;
    if ((reason != LEFT(UNSPECIFIED) || is_inherited) &&
        round->findings.count < BACKUP_FINDINGS_MAX) {
        struct backup_finding *found = &round->findings.at[round->findings.count++];
        *found = (struct backup_finding){.last_index = last->head.last_index, .reason = reason};
        name_text(found->name, sizeof found->name, last->name);
        memcpy(found->full_id, backup_full_id(&last->head), SHA256_SIZE);
    }
}

static void conclude(struct backup_round *round)
{
    const struct own_backups *own = &round->own;
    const struct own_backup *last = own_backups_last(own, round->moment.clock_ms);
    round->stage = BACKUP_IDLE;
    round->is_known = !round->chains.is_early;
    round->findings.version++;
    round->findings.count = round->clear_count = 0;
    for (size_t i = 0; i < round->chains.count; i++) {
        note_chain(round, &round->chains.at[i]);
    }
    for (size_t i = 0; i < own->count; i++) {
        const struct own_backup *link = &own->at[i];
        round->clear_count +=
            link->maker == own->node->node && link->has_head && !link->head.sealed;
    }
    round->last = (struct own_backup){0};
    if (last != NULL) {
        const struct backup_retention retention = retention_of(round, last);
        round->last = *last;
        round->is_broken = own_backups_break(last) != NULL;
        round->goes_ms = backup_retention_next_ms(&retention);
    }
}

/* ---- deleting ---- */

/* Returns the backup that was just saved if older ones may now be deleted, and otherwise NULL. */
static const struct own_backup *find_made(const struct backup_round *round)
{
    const struct own_backup *last = own_backups_last(&round->own, round->moment.clock_ms);
    return round->deletes && !does_log_differ(round) && last != NULL &&
            memcmp(last->head.id, round->writer.head.id, SHA256_SIZE) == 0
        ? last
        : NULL;
}

static void read_back(struct backup_round *round)
{
    const struct own_backup *made = find_made(round);
    if (made == NULL) {
        conclude(round);
        return;
    }
    if (round->chain.link == NULL) {
        const struct backup_retention retention = retention_of(round, made);
        retention.present->is_read |= !backup_is_increment(&made->head);
        round->reading = backup_retention_to_read(&retention);
        if (round->reading == NULL) {
            round->stage = BACKUP_DELETE;
            round->next_link = 0;
            return;
        }
        struct own_backup *last = &round->own.at[round->reading->last];
        chain_check_begin(&round->chain, &round->own, last, &last->head, UINT64_MAX);
    }
    if (chain_check_step(&round->chain, NULL, NULL, &round->trouble) != STATUS_OK) {
        (void)error_wrap(
            &round->trouble, STATUS_CORRUPT, "a chain of backups is incomplete or damaged");
        chain_check_end(&round->chain);
        round->reading->is_damaged = true;
    } else {
        round->reading->is_read = round->chain.link == NULL;
    }
}

/* Deletes one old backup. The newest of a chain go first, so after a crash the rest is usable. */
static int delete_link(struct backup_round *round, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    const struct own_backup *made = find_made(round);
    while (made != NULL && round->next_link < round->own.count) {
        const struct backup_retention retention = retention_of(round, made);
        const struct own_chain *chain = &round->chains.at[round->chains.of_link[round->next_link]];
        const struct own_backup *link = &round->own.at[round->next_link++];
        const char *why = backup_retention_goes(&retention, chain);
        if (why == NULL || link->maker != round->own.at[chain->last].maker ||
            own_backups_path(&round->own, link->name, path, NULL) != STATUS_OK) {
            continue;
        }
        round->why_deleted = why;
        if (unlink(path) == 0) {
            round->deleted = link;
        } else if (errno != ENOENT) {
            (void)error_set(&round->trouble, STATUS_IO, "cannot delete the old backup %s: %s", path,
                strerrordesc_np(errno));
        }
        return STATUS_OK;
    }
    round->deletes = false;
    round->stage = BACKUP_READ_BACK;
    return round->why_deleted != NULL ? find_chains(round, round->was_measured, err) : STATUS_OK;
}

/* ---- a full backup or an increment ---- */

/* Returns how much more free space the disk needs before `bytes` can be written. */
static uint64_t room_lacking(const struct backup_round *round, uint64_t bytes)
{
    const uint64_t free_bytes = free_space_at_path(round->own.directory);
    return free_bytes < bytes + BACKUP_LEAVES ? bytes + BACKUP_LEAVES - free_bytes : 0;
}

static int path_of(const struct backup_round *round, int64_t at_ms, bool is_increment,
    char path[DIRECTORY_PATH_SIZE], struct error *err)
{
    char name[BACKUP_NAME_SIZE];
    const uint64_t node = round->place.node->node;
    return (is_increment ? backup_name_make_increment : backup_name_make)(node, at_ms, name)
        ? own_backups_path(&round->own, name, path, err)
        : error_set(err, STATUS_INVALID, "the clock of this machine shows no valid date: set it");
}

static int create_file(struct backup_round *round, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    const struct backup_head *head = &round->head;
    round->stage = BACKUP_WRITE;
    backup_begin(&round->writer, head, round->place.log);
    int status = path_of(round, head->made_at_ms, backup_is_increment(head), path, err);
    return status == STATUS_OK ? backup_file_create(&round->file, path, err) : status;
}

static int refuse_full(struct error *err)
{
    return error_set(err, STATUS_CORRUPT,
        "the log differs from its hashes. Until it is repaired, the node keeps its backups and "
        "adds no full one");
}

static int create_full(struct backup_round *round, struct error *err)
{
    round->head.previous = (struct backup_previous){0};
    round->follows = NULL;
    round->put_off = (struct error){0};
    return does_log_differ(round) ? refuse_full(err) : create_file(round, err);
}

static int64_t distance(int64_t a_ms, int64_t b_ms)
{
    return a_ms > b_ms ? a_ms - b_ms : b_ms - a_ms;
}

/* Returns when the backup was made: by the agreed time, or else by its maker's own clock. */
static int64_t made_ms(const struct backup_head *head)
{
    return head->agreed_ms != 0 ? head->agreed_ms : head->made_at_ms;
}

/* A full backup is put off if it does not fit: the disk may have room for years of increments. */
static bool is_full_due(struct backup_round *round, const struct own_backup *last)
{
    const struct own_backup *full = last;
    while (full->previous != NULL) {
        full = full->previous;
    }
    if (round->moment.agreed_ms == 0 || does_log_differ(round) ||
        distance(round->moment.agreed_ms, made_ms(&full->head)) <
            round->place.config->full_every_ms) {
        return false;
    }
    const uint64_t bytes = own_backups_bytes(last);
    if (!round->had_no_room && room_lacking(round, bytes + bytes / GROWTH_PARTS) == 0) {
        return true;
    }
    (void)error_set(&round->put_off, STATUS_FULL,
        "the disk of %s has no room for the next full backup, so only incremental ones are saved: "
        "it needs %" PRIu64 " MiB free",
        round->own.directory, (bytes + bytes / GROWTH_PARTS + BACKUP_LEAVES) / MIB + 1);
    return false;
}

static int name_broken_link(
    const struct backup_round *round, const struct own_backup *broken, struct error *why)
{
    char path[DIRECTORY_PATH_SIZE] = "";
    const struct backup_previous *missing = &broken->head.previous;
    (void)(broken->has_end && !broken->is_damaged
            ? path_of(round, missing->made_at_ms, missing->links > 1, path, NULL)
            : own_backups_path(&round->own, broken->name, path, NULL));
    return error_set(
        why, STATUS_CORRUPT, "a backup of the last chain is missing or damaged: %s", path);
}

/* Makes the new backup an incremental one, or sets why_full to the reason for a full one. */
static int follow(struct backup_round *round, const struct own_backup *last)
{
    struct error *why = &round->why_full;
    const struct own_backup *broken = own_backups_break(last);
    int status = broken != NULL ? name_broken_link(round, broken, why)
                                : backup_lists_check(&round->own, last, why);
    if (status == STATUS_OK) {
        status = backup_follow(&round->head, &last->head, round->place.log, why);
    }
    return status == STATUS_OK && is_full_due(round, last)
        ? error_set(why, STATUS_PRECONDITION, "the last chain is older than full_every")
        : status;
}

static int begin(struct backup_round *round, struct error *err)
{
    int status = own_backups_read(&round->own, err);
    status = status == STATUS_OK ? with_journal(round, describe, err) : status;
    if (status != STATUS_OK) {
        return status;
    }
    struct own_backup *last = own_backups_last(&round->own, round->moment.clock_ms);
    const bool makes_chains = round->place.config->full_every_ms != 0;
    round->head.number = own_backups_next_number(&round->own);
    round->head.agreed_ms = round->moment.agreed_ms;
    round->deletes = round->moment.agreed_ms != 0;
    if (!makes_chains || last == NULL || follow(round, last) != STATUS_OK) {
        return create_full(round, err);
    }
    round->stage = BACKUP_CHECK;
    round->follows = last;
    chain_check_begin(&round->chain, &round->own, last, &round->head, CHAIN_CHECK_BYTES);
    return STATUS_OK;
}

static int check_chain(struct backup_round *round, struct error *err)
{
    if (chain_check_step(&round->chain, round->place.journal, round->place.log, &round->why_full) !=
        STATUS_OK) {
        chain_check_end(&round->chain);
        return create_full(round, err);
    }
    return round->chain.link == NULL ? create_file(round, err) : STATUS_OK;
}

/* ---- writing ---- */

static int hash_written(
    struct backup_round *round, const struct journal_reader *reader, struct error *err)
{
    return backup_compare_hashes(&round->hashes, &round->writer, reader, round->place.differs, err);
}

/* Writes the next piece of the backup. After the last one it reopens the file to verify it. */
static int write_block(struct backup_round *round, struct error *err)
{
    uint8_t *data = NULL;
    size_t size = 0;
    if (room_lacking(round, 0) > 0) {
        return error_set(err, STATUS_FULL, "less than 1 GiB of the disk of %s would be left",
            round->own.directory);
    }
    int status = backup_make(&round->writer, &data, &size, err);
    if (status == STATUS_OK && size > 0) {
        status = with_journal(round, hash_written, err);
        status =
            status == STATUS_OK ? backup_file_add(&round->file, bytes_of(data, size), err) : status;
    } else if (status == STATUS_OK) {
        round->stage = BACKUP_VERIFY;
        status = backup_file_flush(&round->file, err);
        status = status == STATUS_OK ? backup_open(&round->check, round->file.fresh, err) : status;
    }
    free(data);
    return status;
}

/* The backup is saved even if its list of files cannot be. Its chain is then incomplete. */
static void write_list(struct backup_round *round)
{
    const struct own_backup link = {.head = round->writer.head, .previous = round->follows};
    struct chain_files files = {0};
    if (backup_lists_complete(&round->own, &link, round->place.journal, &files, &round->trouble) !=
        STATUS_OK) {
        (void)error_wrap(&round->trouble, STATUS_IO, "a backup lacks its list of files");
    }
    free(files.listed.at);
    free(files.deleted.at);
}

static int verify_block(struct backup_round *round, struct error *err)
{
    int status = backup_next(&round->check, err);
    if (status != STATUS_OK || round->check.count > 0) {
        return status;
    }
    if (does_log_differ(round) && !backup_is_increment(&round->head)) {
        return refuse_full(err);
    }
    write_list(round);
    status = backup_file_install(&round->file, err);
    return status == STATUS_OK ? find_chains(round, is_log_a_measure(round), err) : status;
}

/* ---- the round ---- */

void backup_round_init(struct backup_round *round, const struct backup_place *place)
{
    *round = (struct backup_round){.place = *place,
        .own = {.directory = place->config->directory, .node = place->node},
        .file.fd = -1};
}

static void end(struct backup_round *round)
{
    backup_close(&round->check);
    backup_file_abandon(&round->file);
    chain_check_end(&round->chain);
    own_chains_free(&round->chains);
    round->stage = BACKUP_IDLE;
}

void backup_round_close(struct backup_round *round)
{
    end(round);
    own_backups_free(&round->own);
}

void backup_round_begin(struct backup_round *round, const struct backup_moment *moment)
{
    assert(round->stage == BACKUP_IDLE && (moment->is_up_to_date || !moment->saves));

    round->is_known &= memcmp(&moment->others, &round->moment.others, sizeof moment->others) == 0;
    round->moment = *moment;
    round->stage = BACKUP_POLL;
    round->waits_to_save = moment->saves;
    round->deletes = false;
    round->why_deleted = NULL;
    round->hashes = (struct hash_check){0};
    round->why_full = round->put_off = (struct error){0};
}

static int do_step(struct backup_round *round, struct error *err)
{
    switch (round->stage) {
    case BACKUP_POLL:
        return poll_directory(round, err);
    case BACKUP_BEGIN:
        return begin(round, err);
    case BACKUP_CHECK:
        return check_chain(round, err);
    case BACKUP_WRITE:
        return write_block(round, err);
    case BACKUP_VERIFY:
        return verify_block(round, err);
    case BACKUP_COMPARE:
        return with_journal(round, compare, err);
    case BACKUP_READ_BACK:
        read_back(round);
        break;
    case BACKUP_DELETE:
        return delete_link(round, err);
    case BACKUP_IDLE:
        break;
    }
    return STATUS_OK;
}

int backup_round_step(struct backup_round *round, struct error *err)
{
    round->deleted = NULL;
    round->trouble.status = STATUS_OK;
    const int status = do_step(round, err);
    if (round->stage == BACKUP_IDLE && round->waits_to_save) {
        round->waits_to_save = false;
        round->stage = BACKUP_BEGIN;
    }
    if (status == STATUS_OK && round->stage != BACKUP_IDLE) {
        return STATUS_OK;
    }
    if (round->moment.saves) {
        round->had_no_room = status == STATUS_FULL && !backup_is_increment(&round->head);
    }
    round->is_known &= status == STATUS_OK;
    end(round);
    return status;
}

/* An old chain is deleted only after a backup, so must_go asks for an early one. It does so only
 * once: if the deletion fails, the regular backups try it again. */
bool backup_round_is_outdated(const struct backup_round *round, const struct backup_moment *moment)
{
    const struct backup_head *last = &round->last.head;
    const struct backup_recipient *wanted = &moment->recipient;
    const bool must_go = last->agreed_ms < round->goes_ms && round->goes_ms <= moment->agreed_ms;
    if (!round->last.has_head) {
        return false;
    }
    return !backup_is_of_epoch(last, round->place.node) ||
        round->last.scrubbed < log_scrubbed(round->place.log) ||
        (round->place.config->full_every_ms != 0 && (round->is_broken || must_go)) ||
        (wanted->is_set &&
            (!last->sealed || memcmp(last->recipient, wanted->key, sizeof wanted->key) != 0));
}
