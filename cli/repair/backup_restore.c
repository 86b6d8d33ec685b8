/* zhurnalctl backup restore: makes a data directory from a backup.
 *
 * The backup is read twice. The first pass verifies it, and finds its signed settings and the last
 * record to restore. The second pass validates the records again and writes them. The node can
 * start only if their digest is that of the backup. */
#include "base/array.h"
#include "base/directory.h"
#include "base/duration.h"
#include "base/file.h"
#include "base/hex.h"
#include "base/numbers.h"
#include "base/time_text.h"
#include "base/wall_clock.h"
#include "cli/client/district_settings.h"
#include "cli/client/later_state.h"
#include "cli/common/fingerprint.h"
#include "cli/common/json_out.h"
#include "cli/common/moment.h"
#include "cli/common/options.h"
#include "cli/common/scratch.h"
#include "cli/repair/backup.h"
#include "cli/repair/backup_until.h"
#include "cli/repair/new_epoch.h"
#include "cli/setup/pairing/assignment.h"
#include "journal/entry/entry.h"
#include "proto/codec/encode.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/wire.h"
#include "rpc/cluster/signed_settings/settings.h"
#include "rpc/cluster/signed_settings/settings_file.h"
#include "storage/backup.h"
#include "storage/disk/lock.h"
#include "storage/founding.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

#include <jansson.h>

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

/* ---- the signed settings ---- */

/* A restored node gets the signed settings of the whole backup, also beyond --until, and those of
 * the directory of --tls. They are in its file before it first starts, so it never admits a caller
 * who was revoked after the point that is restored. */

/* The signed settings collected for the restored node. Zero this struct before use. */
struct restored_settings {
    /* Without ca.pem of this cluster, district.settings trusts the first CA found in the backup,
     * and is NULL before that. These settings are then only printed: the node gets every signed
     * item, and checks the items itself. */
    struct district_settings district;
    bool has_directory;
    struct buffer unchecked; /* The unverified items, as the lines of a file. */
    uint8_t cluster[UUID_SIZE];
    /* These fields describe the directory's CA. */
    uint8_t key_sha256[SHA256_SIZE];
    bool is_new;         /* The CA is from `cert init --cluster`, and setup has not used it yet. */
    bool has_signed;     /* The backup has an item that the CA signed. */
    bool is_stranger;    /* The backup belongs to another CA. Set after the last record. */
    int64_t replaced_ms; /* When the backup says the CA was replaced. 0: never. */
    struct later_state *later; /* Gets each setting found in the backup. */
};

enum {
    UNCHECKED_MAX = 64 << 20,
    ENTRY_DRAFT = 1, /* Fields of zhurnal.v1.Entry and Draft. */
    DRAFT_SCHOOL = 2,
    CALLER_SIZE = IDENTITY_NAME_SIZE + 16,
};

/* ---- the signed settings of --tls ---- */

/* Reads the directory of --tls, if it belongs to the backup's cluster. Returns an exit code. Call
 * restored_settings_close() in every case. */
static int restored_settings_open(struct restored_settings *restored, const struct context *context,
    const struct backup_head *head)
{
    char path[CLI_PATH_SIZE];
    struct certificate authority;
    memcpy(restored->cluster, head->cluster, UUID_SIZE);
    if (context->tls == NULL || directory_join(path, context->tls, "ca.pem") != STATUS_OK ||
        certificate_describe(path, &authority, NULL) != STATUS_OK) {
        return EXIT_OK; /* The directory may contain only backup.key. */
    }
    if (memcmp(authority.identity.cluster, head->cluster, UUID_SIZE) != 0) {
        char id[2 * UUID_SIZE + 1];
        say("%s belongs to another cluster than the backup, so its signed settings are left out, "
            "and setup will refuse the result with it. If the backup's directory is lost, make a "
            "new one by zhurnalctl cert init --cluster %s",
            context->tls, hex_encode(head->cluster, UUID_SIZE, id));
        return EXIT_OK;
    }
    struct context of_directory = *context;
    of_directory.ca = NULL;
    restored->has_directory = true;
    restored->is_new = directory_join(path, context->tls, FINGERPRINT_FILE) == STATUS_OK &&
        access(path, F_OK) == 0;
    memcpy(restored->key_sha256, authority.key_sha256, SHA256_SIZE);
    return district_settings_open(&restored->district, &of_directory, false);
}

static void restored_settings_close(struct restored_settings *restored)
{
    district_settings_close(&restored->district);
    buffer_deinit(&restored->unchecked);
}

/* ---- the signed settings of the backup ---- */

static int keep_unchecked(
    struct restored_settings *restored, const struct signed_setting *item, struct error *err)
{
    struct buffer pem = {0};
    if (restored->unchecked.size > UNCHECKED_MAX) {
        return error_set(err, STATUS_TOO_LARGE,
            "the backup has too many signed settings to accept them unverified: give --tls with "
            "the cluster's ca.pem");
    }
    int status = signed_settings_append_text(item, &restored->unchecked);
    if (item->kind == SIGNED_TAKEOVER && !restored->has_directory) {
        /* The CA was replaced. Forget the old one: the new one's certificate follows. */
        district_settings_close(&restored->district);
    }
    if (status == STATUS_OK && restored->district.settings == NULL &&
        item->kind == SIGNED_AUTHORITY &&
        memcmp(item->certificate.identity.cluster, restored->cluster, UUID_SIZE) == 0) {
        status = certificate_to_pem(signed_setting_der(item), &pem, NULL);
        status = status == STATUS_OK
            ? signed_settings_create(&restored->district.settings, buffer_bytes(&pem), NULL)
            : status;
    }
    buffer_deinit(&pem);
    return status == STATUS_NO_MEMORY ? error_no_memory(err) : STATUS_OK;
}

/* Adds an item if the directory's CA signed it. Items of a later CA cannot be verified. They count
 * if a member recorded them, but not if items of the directory's CA follow them: a thief with a
 * member's key must not be able to replace the CA. */
static int take_checked(struct restored_settings *restored, const struct signed_setting *item,
    bool by_node, struct error *err)
{
    struct signed_settings *settings = restored->district.settings;
    int status = signed_settings_add(settings, &item->message, err);
    if (status == STATUS_OK && by_node) {
        restored->has_signed = true;
        restored->replaced_ms = 0;
        buffer_deinit(&restored->unchecked);
    } else if (by_node && signed_setting_replaces(item, restored->key_sha256)) {
        restored->replaced_ms = item->number > 0 ? (int64_t)item->number : 1;
    }
    if (status == STATUS_INVALID && by_node && !restored->has_signed) {
        return keep_unchecked(restored, item, err);
    }
    return status;
}

/* Items with a forged signature are skipped. */
static int take_signed_setting(
    struct restored_settings *restored, struct bytes encoded, bool by_node, struct error *err)
{
    struct signed_setting *item;
    int status = signed_setting_decode(&item, encoded, err);
    if (item != NULL) {
        later_state_has(restored->later, LATER_SETTING, item->number);
        status = restored->has_directory ? take_checked(restored, item, by_node, err)
                                         : keep_unchecked(restored, item, err);
        free(item);
    }
    return status == STATUS_INVALID || status == STATUS_FULL ? STATUS_OK : status;
}

/* Collects the signed settings in a record. Call it for every record, and then call
 * restored_settings_end(). Only the signature counts, so the entry's verdict is not needed. */
static int restored_settings_take(
    struct restored_settings *restored, const struct record *record, struct error *err)
{
    struct bytes draft;
    struct entry entry;
    struct arena arena;
    if (!record_is_entry(record->kind) || !wire_first(record->payload, ENTRY_DRAFT, &draft) ||
        wire_scalar(draft, DRAFT_SCHOOL, 0) != 0) {
        return STATUS_OK;
    }
    arena_init(&arena, ENTRY_ARENA_LIMIT);
    int decoded = entry_decode(record->payload, &arena, &entry);
    int status = decoded == STATUS_NO_MEMORY ? error_no_memory(err) : STATUS_OK;
    for (size_t i = 0; decoded == STATUS_OK && status == STATUS_OK && i < entry.draft->n_events;
         i++) {
        const Zhurnal__V1__Event *event = entry.draft->events[i];
        if (event->kind_case == ZHURNAL__V1__EVENT__KIND_ORDER_RECORDED) {
            const ProtobufCBinaryData item = event->order_recorded->order;
            const bool by_node =
                entry.principal != NULL && (int)entry.principal->kind == IDENTITY_NODE;
            status = take_signed_setting(restored, field_bytes(item), by_node, err);
        }
    }
    arena_reset(&arena);
    return status;
}

/* Refuses an id for the restored node if that node or its portal was revoked. A revocation that is
 * tied to an epoch would be ignored if the restored node had the revoked machine's id. */
static int check_id(const struct signed_settings *settings, uint64_t node, struct error *err)
{
    char id[HEX_ID_SIZE];
    if (signed_settings_any_revocation(settings, IDENTITY_NODE, hex_id(node, id)) != NULL) {
        return error_set(err, STATUS_DENIED,
            "node %s is revoked, and portals would refuse it: give --node a new id", id);
    }
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        if (signed_settings_at(settings, i)->epoch != 0 &&
            signed_settings_at(settings, i)->machine == node) {
            return error_set(err, STATUS_DENIED,
                "a portal of node %s is revoked, and would be admitted again: give --node a new id",
                id);
        }
    }
    return STATUS_OK;
}

/* Fails if this node's id is revoked, or the directory's CA was replaced. */
static int restored_settings_end(
    struct restored_settings *restored, uint64_t node, struct error *err)
{
    struct signed_settings *settings = restored->district.settings;
    if (settings == NULL) {
        return STATUS_OK;
    }
    if (restored->replaced_ms != 0) {
        char day[TIME_TEXT_SIZE];
        return error_set(err, STATUS_DENIED,
            "the backup records that the CA of --tls was replaced on %s. Give the directory of the "
            "new one. If that is lost too, make another by zhurnalctl cert init --cluster",
            time_text(restored->replaced_ms, TIME_AS_DAY, day));
    }
    /* A CA that has replaced another one may restore backups from before that, too. */
    restored->is_stranger = restored->has_directory && !restored->has_signed &&
        signed_settings_takeover(settings) == NULL &&
        (restored->unchecked.size > 0 || restored->is_new);
    if (signed_settings_read_text(settings, buffer_bytes(&restored->unchecked), NULL, err) ==
        STATUS_NO_MEMORY) {
        return STATUS_NO_MEMORY;
    }
    return check_id(settings, node, err);
}

static int restored_settings_write(
    const struct restored_settings *restored, const char *data, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    if (directory_join(path, data, SIGNED_SETTINGS_FILE) != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", data);
    }
    if (restored->has_directory && !restored->is_stranger) {
        return signed_settings_save(restored->district.settings, path, err);
    }
    return restored->unchecked.size > 0
        ? file_replace(path, buffer_bytes(&restored->unchecked), FILE_OF_DIRECTORY_OWNER, err)
        : STATUS_OK;
}

/* ---- printing the signed settings ---- */

static bool is_listed(
    const struct signed_settings *settings, const struct signed_setting *item, bool revoked)
{
    const struct identity *identity = &item->certificate.identity;
    if (revoked) {
        return item == signed_settings_any_revocation(settings, identity->kind, identity->name);
    }
    return item->kind == SIGNED_CERTIFICATE && identity->kind != IDENTITY_NODE &&
        item->certificate.not_after_s > (int64_t)time(NULL) &&
        signed_settings_any_revocation(settings, identity->kind, identity->name) == NULL;
}

static bool find_next(
    const struct signed_settings *settings, bool revoked, const char *after, char next[CALLER_SIZE])
{
    next[0] = '\0';
    for (size_t i = 0; settings != NULL && i < signed_settings_count(settings); i++) {
        char caller[CALLER_SIZE];
        const struct identity *identity = &signed_settings_at(settings, i)->certificate.identity;
        if (!is_listed(settings, signed_settings_at(settings, i), revoked)) {
            continue;
        }
        (void)snprintf(
            caller, sizeof caller, "%s %s", identity_kind_text(identity->kind), identity->name);
        if (strcmp(caller, after) > 0 && (next[0] == '\0' || strcmp(caller, next) < 0)) {
            memcpy(next, caller, sizeof caller);
        }
    }
    return next[0] != '\0';
}

/* Returns the admitted or the revoked callers, as a list that the caller frees. NULL: no memory. */
static json_t *restored_settings_json(const struct restored_settings *restored, bool revoked)
{
    char last[CALLER_SIZE] = "";
    char next[CALLER_SIZE];
    json_t *names = json_array();
    while (find_next(restored->district.settings, revoked, last, next)) {
        if (json_array_append_new(names, json_out_text(next)) != 0) {
            json_decref(names);
            return NULL;
        }
        memcpy(last, next, sizeof last);
    }
    return names;
}

/* Prints the names, with `head` before the first one. Returns their number. */
static unsigned print_names(const struct signed_settings *settings, bool revoked, const char *head)
{
    char last[CALLER_SIZE] = "";
    char next[CALLER_SIZE];
    unsigned count = 0;
    for (; find_next(settings, revoked, last, next); count++) {
        printf("%s    %s\n", count == 0 ? head : "", next);
        memcpy(last, next, sizeof last);
    }
    return count;
}

/* If the directory's CA is not that of the backup, prints how to make it the cluster's CA. */
static void restored_settings_advise(const struct restored_settings *restored, FILE *out)
{
    char id[2 * UUID_SIZE + 1];
    char fingerprint[FINGERPRINT_TEXT_SIZE];
    const struct signed_setting *takeover =
        restored->has_directory ? signed_settings_takeover(restored->district.settings) : NULL;
    /* The backup's passwords are of the former portal.key, so the heads need new codes again. */
    const bool needs_codes =
        takeover != NULL && takeover->has_new_portal_key && !restored->has_signed;
    if ((restored->is_stranger && restored->is_new) || needs_codes) {
        (void)fprintf(out,
            "The directory of --tls is a new CA. So on the machine with this data, run:\n"
            "    zhurnalctl join --new-authority %s\n",
            fingerprint_text(restored->key_sha256, fingerprint));
    } else if (restored->is_stranger || !restored->has_directory) {
        (void)fprintf(out,
            "setup needs the directory of this backup's CA%s. If that is lost:\n"
            "    zhurnalctl cert init --tls NEW --cluster %s\n",
            restored->is_stranger ? ", and --tls names another" : "",
            hex_encode(restored->cluster, UUID_SIZE, id));
    }
}

static void restored_settings_print(const struct restored_settings *restored)
{
    const struct signed_settings *settings = restored->district.settings;
    unsigned admitted = print_names(settings, false, "It will admit these callers:\n");
    if (print_names(settings, true, "These are revoked:\n") == 0) {
        (void)puts("Nobody is revoked.");
    }
    printf("It %s certificate of the CA. If one is stolen: zhurnalctl cert revoke\n",
        admitted > 0 ? "also admits any other" : "will admit any");
    if (!restored->has_directory) {
        (void)puts(
            "Revocations after this backup are missing. To add them, give --tls with the CA's\n"
            "directory, or run zhurnalctl cert list with it as soon as the node has started.");
    }
}

/* ---- one restore ---- */

static struct {
    const struct context *context;
    const struct backup_options *options;
    struct backup_paths paths;
    struct backup_chain chain;
    struct later_state later;
    uint64_t until; /* The last record to restore. */
    uint64_t compare_at;
    bool is_by_time;
    struct backup_until by_time;
    struct restored_settings settings;
    struct backup_files files;
    char views[CLI_PATH_SIZE];
    struct founding_site site;
    Zhurnal__Pairing__V1__Restored content;
    size_t schools_room;
    struct log_bounds bounds; /* The bounds of the log written so far. */
    struct new_epoch alone;
    struct new_epoch_restore certainty;
} restore;

/* ---- what the restore loses ---- */

static void print_age(const struct backup_head *head)
{
    char made[TIME_TEXT_SIZE];
    char age[DURATION_SIZE];
    const int64_t age_ms = wall_clock_ms() - head->made_at_ms;
    FILE *out = restore.context->json ? stderr : stdout;
    (void)fprintf(out, "The backup is from %s, and is %s %s. It has %" PRIu64 " records.\n",
        time_text(head->made_at_ms, TIME_AS_SECOND_UTC, made), duration_text(age_ms, age),
        age_ms >= 0 ? "old" : "ahead of this computer's clock", head->last_index);
    (void)fflush(out);
}

/* Collects evidence of data newer than the backup. Call it before the backup is read, because the
 * backup's records may disprove some of the evidence. */
static void begin_evidence(const struct backup_head *head)
{
    restore.later = (struct later_state){.what = "this backup",
        .epoch = head->epoch,
        .last_index = head->last_index,
        .newest_ms = head->newest_ms,
        .made_ms = head->made_at_ms};
    memcpy(restore.later.cluster, head->cluster, UUID_SIZE);
    restore.settings.later = &restore.later;
    if (restore.settings.has_directory) {
        later_state_read_signed_settings(&restore.later, restore.settings.district.settings, true);
        later_state_has(&restore.later, LATER_MACHINE, restore.options->node);
    }
}

static void disprove_by(const struct record *record)
{
    struct bytes draft;
    if (record_is_entry(record->kind) && wire_first(record->payload, ENTRY_DRAFT, &draft)) {
        later_state_has(&restore.later, LATER_SCHOOL, wire_scalar(draft, DRAFT_SCHOOL, 0));
    } else if (record->kind == RECORD_MEMBERSHIP) {
        Zhurnal__Peer__V1__Membership *membership =
            zhurnal__peer__v1__membership__unpack(NULL, record->payload.size, record->payload.data);
        for (size_t i = 0; membership != NULL && i < membership->n_members; i++) {
            later_state_has(&restore.later, LATER_MACHINE, membership->members[i]->node);
        }
        zhurnal__peer__v1__membership__free_unpacked(membership, NULL);
    }
}

/* Whether the user means to lose newer entries: with a read-only restore, or an --until that the
 * backup reaches. A backup dated in the future does not show which times it reaches. */
static bool is_loss_meant(const struct backup_head *head)
{
    const bool ends_before_time =
        restore.until == head->last_index && restore.by_time.time_ms > head->made_at_ms;
    const bool may_miss_time =
        restore.is_by_time && (ends_before_time || head->made_at_ms > wall_clock_ms());
    return restore.options->read_only || (restore.options->until != NULL && !may_miss_time);
}

static int confirm_loss(const struct backup_head *head, struct error *err)
{
    const struct context *context = restore.context;
    if (is_loss_meant(head)) {
        later_state_close(&restore.later);
        return STATUS_OK;
    }
    for (size_t i = 0; i < restore.paths.count; i++) {
        later_state_search(&restore.later, restore.paths.at[i]);
    }
    if (restore.settings.has_directory || context->cert != NULL) {
        later_state_ask_members(&restore.later, context);
    }
    return later_state_confirm(&restore.later, context)
        ? STATUS_OK
        : error_set(err, STATUS_PRECONDITION, "nothing was restored");
}

/* ---- the last record to restore ---- */

static int inspect_records(void *arg, const struct record *records, size_t count, struct error *err)
{
    int status = STATUS_OK;
    (void)arg;
    for (size_t i = 0; i < count && status == STATUS_OK; i++) {
        if (restore.is_by_time) {
            backup_until_inspect(&restore.by_time, &records[i]);
        }
        if (restore.later.count > 0) {
            disprove_by(&records[i]);
        }
        status = restored_settings_take(&restore.settings, &records[i], err);
    }
    return status;
}

static int choose_place(struct error *err)
{
    const struct backup_until *found = &restore.by_time;
    char time[TIME_TEXT_SIZE];
    if (found->count == 0) {
        return error_set(err, STATUS_NOT_FOUND, "%s has no entry from %s or before",
            restore.chain.last->path, restore.options->until);
    }
    if (found->count == 1) {
        restore.until = found->places[0].index;
        return STATUS_OK;
    }
    say("the clock was set back in this journal, so it reached %s more than once:",
        restore.options->until);
    for (unsigned i = 0; i < found->count; i++) {
        say("  --until %-10" PRIu64 "  the newest entry is from %s", found->places[i].index,
            time_text(found->places[i].time_ms, TIME_AS_SECOND_UTC, time));
    }
    return error_set(err, STATUS_INVALID, "choose one of these indexes");
}

static bool is_index(const char *text)
{
    return text[strspn(text, "0123456789")] == '\0';
}

/* Verifies the whole backup and sets restore.until. */
static int find_end(const struct backup_head *head, struct error *err)
{
    const char *until = restore.options->until;
    struct backup_pass pass = {.take = inspect_records};
    restore.until = head->last_index;
    bool by_time = until != NULL && !is_index(until);
    if (by_time && !moment_parse(until, &restore.by_time.time_ms)) {
        return error_set(err, STATUS_INVALID,
            "--until is an index or a time such as 2026-12-17T14:03, not '%s'", until);
    }
    if (until != NULL && !by_time &&
        !options_number("until", until, 1, head->last_index, &restore.until)) {
        return error_set(err, STATUS_INVALID, "--until must be an index that the backup contains");
    }
    if (restored_settings_open(&restore.settings, restore.context, head) != EXIT_OK) {
        return error_set(err, STATUS_PRECONDITION,
            "nothing was restored. To restore without the signed settings of that directory, leave "
            "out --tls and give --backup-key FILE");
    }
    restore.is_by_time = by_time;
    begin_evidence(head);
    progress_begin(&pass.progress, "verifying", head->last_index);
    int status = backup_pass(&restore.chain, &pass, err);
    if (status == STATUS_OK && by_time) {
        backup_until_end(&restore.by_time);
        status = choose_place(err);
    }
    return status == STATUS_OK
        ? restored_settings_end(&restore.settings, restore.options->node, err)
        : status;
}

/* ---- the log ---- */

static int check_terms(const struct record *records, size_t count, struct error *err)
{
    uint64_t term = restore.bounds.last_term;
    for (size_t i = 0; i < count; i++) {
        if (records[i].term < term || records[i].term == 0) {
            return error_set(err, STATUS_CORRUPT, "%s, index %" PRIu64 ": the term is wrong",
                restore.chain.file.path, records[i].index);
        }
        term = records[i].term;
    }
    return STATUS_OK;
}

/* Notes the record's school in restore.content. Returns false if memory runs out. */
static bool note_school(const struct record *record)
{
    Zhurnal__Pairing__V1__Restored *content = &restore.content;
    struct bytes draft;
    if (!record_is_entry(record->kind) || !wire_first(record->payload, ENTRY_DRAFT, &draft)) {
        return true;
    }
    const uint64_t school = wire_scalar(draft, DRAFT_SCHOOL, 0);
    if (numbers_have(content->schools, content->n_schools, school)) {
        return true;
    }
    uint64_t *grown =
        array_grow(content->schools, content->n_schools + 1, sizeof *grown, &restore.schools_room);
    if (grown != NULL) {
        content->schools = grown;
        grown[content->n_schools++] = school;
    }
    return grown != NULL;
}

static int write_records(void *arg, const struct record *records, size_t count, struct error *err)
{
    struct log_bounds *bounds = &restore.bounds;
    (void)arg;
    for (size_t i = 0; i < count; i++) {
        new_epoch_restore_see(&restore.certainty, &records[i]);
    }
    while (count > 0 && records[count - 1].index > restore.until) {
        count--;
    }
    int status = check_terms(records, count, err);
    if (status != STATUS_OK || count == 0) {
        return status;
    }
    for (size_t i = 0; i < count; i++) {
        int64_t stamp_ms =
            record_is_entry(records[i].kind) ? entry_recorded_at(records[i].payload) : 0;
        bounds->last_stamp_ms = stamp_ms > bounds->last_stamp_ms ? stamp_ms : bounds->last_stamp_ms;
        if (records[i].kind == RECORD_MEMBERSHIP) {
            bounds->membership_index = records[i].index;
        }
        if (!note_school(&records[i])) {
            return error_no_memory(err);
        }
    }
    bounds->last_index = records[count - 1].index;
    bounds->last_term = records[count - 1].term;
    const struct log_write write = {.records = records,
        .count = count,
        .committed = bounds->last_index,
        .membership_index = bounds->membership_index,
        .last_stamp_ms = bounds->last_stamp_ms,
        .write_term = bounds->last_term};
    status = log_write(&restore.site.log, &write);
    return error_set(
        err, status, "%s cannot be written: %s", restore.options->data, status_text(status));
}

/* ---- the views ---- */

/* The views made by validation cover the whole backup. This removes them if they are of no use. */
static void remove_views(void)
{
    char views[CLI_PATH_SIZE];
    scratch_remove(restore.views);
    if (directory_join(views, restore.options->data, "views") == STATUS_OK) {
        (void)rmdir(views);
    }
}

static int validate_and_write(const struct backup_head *head, struct error *err)
{
    const struct backup_pass pass = {
        .take = write_records, .files = &restore.files, .compare_at = restore.compare_at};
    restore.files.until = restore.until;
    int status = directory_make(restore.views, err);
    if (status == STATUS_OK) {
        status = backup_validate(&restore.chain, &pass, restore.views, err);
    }
    restore.alone.certain_index = new_epoch_certain_of_backup(&restore.certainty, head->epoch);
    if (status == STATUS_OK) {
        status = new_epoch_append(&restore.site.log, &restore.alone, err);
    }
    if (status != STATUS_OK || restore.until < head->last_index) {
        remove_views();
    }
    return status;
}

/* ---- the directory ---- */

/* Writes the read-only marker file, or else removes one that a killed restore may have left. */
static int mark_as_copy(bool is_copy, struct error *err)
{
    static const char TEXT[] =
        "This is a copy for looking into an old state. It takes no writes.\n";
    char path[DIRECTORY_PATH_SIZE];
    if (directory_join(path, restore.options->data, FOUNDING_READ_ONLY_FILE) != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", restore.options->data);
    }
    if (is_copy) {
        return file_replace(path, bytes_of(TEXT, sizeof TEXT - 1), FILE_OF_DIRECTORY_OWNER, err);
    }
    return unlink(path) == 0 || errno == ENOENT
        ? STATUS_OK
        : error_set(err, STATUS_IO, "cannot remove %s: %s", path, strerrordesc_np(errno));
}

/* Writes a summary of the restored data. With it, setup can tell which schools are missing before
 * it starts the node. setup may have a newer copy of the district's directory than we do. */
static int write_content(struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    struct arena arena;
    struct bytes encoded;
    restore.content.epoch = restore.alone.epoch;
    restore.content.newest_ms = restore.bounds.last_stamp_ms;
    arena_init(&arena, UNCHECKED_MAX);
    (void)directory_join(path, restore.options->data, ASSIGNMENT_RESTORED_FILE);
    const int status = encode_message(&restore.content.base, &arena, &encoded)
        ? file_replace(path, encoded, FILE_OF_DIRECTORY_OWNER, err)
        : error_no_memory(err);
    arena_reset(&arena);
    return status;
}

static int make_site(const struct backup_head *head, struct error *err)
{
    static char why[2 * TIME_TEXT_SIZE + 64];
    char made[TIME_TEXT_SIZE];
    const struct backup_options *options = restore.options;
    struct state_identity identity = {.epoch = new_epoch_number(head->epoch, wall_clock_ms()),
        .node = options->node,
        .group = head->group};
    (void)snprintf(why, sizeof why, NEW_EPOCH_WHY_RESTORED("%s", "%" PRIu64),
        time_text(head->made_at_ms, TIME_AS_SECOND_UTC, made), restore.until);
    restore.alone = (struct new_epoch){.node = identity.node,
        .epoch = identity.epoch,
        .term = head->last_term + 1,
        .address = options->address,
        .who = options->by,
        .why = options->why != NULL ? options->why : why};
    restore.certainty = new_epoch_restore_until(restore.until);
    memcpy(identity.cluster, head->cluster, UUID_SIZE);
    int status =
        founding_begin(&restore.site, options->data, &identity, restore.alone.term, 0, err);
    if (status != STATUS_OK) {
        return status;
    }
    status = validate_and_write(head, err);
    if (status == STATUS_OK) {
        status = restored_settings_write(&restore.settings, options->data, err);
    }
    if (status == STATUS_OK) {
        status = mark_as_copy(options->read_only, err);
    }
    if (status != STATUS_OK) {
        founding_abandon(&restore.site);
        return status;
    }
    backup_files_restore(&restore.files, &restore.chain, options->data);
    status = founding_end(&restore.site, err);
    if (status == STATUS_OK && write_content(err) != STATUS_OK) {
        say("warning: %s. setup will name missing schools only at its end", err->text);
    }
    return status;
}

/* Checks the directory before locking it: the lock is a file, and a refusal must change nothing. */
static int make_directory(const struct backup_head *head, struct error *err)
{
    struct file_lock lock;
    const char *data = restore.options->data;
    (void)snprintf(restore.views, sizeof restore.views, "%s/views/%" PRIu32, data, head->group);
    int status = founding_check(data, "views", err); /* Allow a killed restore's views. */
    status = status == STATUS_OK ? confirm_loss(head, err) : status;
    if (status == STATUS_OK) {
        status = directory_make(data, err);
    }
    if (status == STATUS_OK) {
        status = lock_take(&lock, data, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    remove_views();
    status = make_site(head, err);
    lock_release(&lock);
    return status;
}

/* ---- the command ---- */

/* A backup cannot know of later erasures, but the header of a later one beside it may show them. */
static void warn_of_erasures(const struct backup_head *head)
{
    const struct backup_catalogue *catalogue = &restore.chain.catalogue;
    char time[TIME_TEXT_SIZE];
    uint64_t erasure_record = 0;
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct backup_head *other = &catalogue->links[i].head;
        if (memcmp(other->cluster, head->cluster, UUID_SIZE) == 0 &&
            other->scrubbed_index > erasure_record) {
            erasure_record = other->scrubbed_index;
        }
    }
    FILE *out = restore.context->json ? stderr : stdout;
    (void)fprintf(out,
        "This undoes all processing blocks and erasures after %s.\n"
        "Names, texts and passwords that they had hidden or erased may be back. Ask the\n"
        "heads to repeat them, using their printed erasure records.\n",
        time_text(restore.bounds.last_stamp_ms, TIME_AS_SECOND_UTC, time));
    if (erasure_record > restore.until) {
        (void)fprintf(
            out, "There was such an erasure record, at index %" PRIu64 ".\n", erasure_record);
    }
}

/* The warning is general: a backup has no portal.conf to show which portals send notifications. */
static void warn_of_notifications(void)
{
    const struct signed_settings *settings = restore.settings.district.settings;
    FILE *out = restore.context->json ? stderr : stdout;
    if (restore.options->read_only) {
        return;
    }
    if (settings != NULL && settings_held(settings, SETTING_MAIL) != NULL) {
        (void)fputs(
            "Notifications that use the mail setting wait for zhurnalctl set mail --confirm.\n",
            out);
    }
    (void)fputs("If you have added a section [notices] to a portal.conf, that portal notifies\n"
                "real families at once. For a rehearsal, remove that section first.\n",
        out);
}

/* Warns if the id has an old key, which cannot be revoked without revoking the new key too. */
static void warn_of_used_id(void)
{
    const struct signed_settings *settings = restore.settings.district.settings;
    char id[HEX_ID_SIZE];
    if (!restore.options->read_only && settings != NULL &&
        signed_settings_certify(settings, IDENTITY_NODE, hex_id(restore.options->node, id))) {
        (void)fprintf(restore.context->json ? stderr : stdout,
            "Warning: node %" PRIx64
            " has a certificate already, and that key stays valid. If it is on\n"
            "a lost machine, restore again, and give --node a new id.\n",
            restore.options->node);
    }
}

static int report(const struct backup_head *head)
{
    char id[HEX_ID_SIZE];
    const char *data = restore.options->data;
    uint64_t left_out = head->last_index - restore.until;
    (void)snprintf(id, sizeof id, "%" PRIx64, restore.options->node);
    if (restore.context->json) {
        warn_of_erasures(head);
        warn_of_notifications();
        warn_of_used_id();
        restored_settings_advise(&restore.settings, stderr);
        return json_out_print(json_pack("{ss sI sI so sI sb sI so so so sI sI so}", "node", id,
            "records", (json_int_t)restore.until, "left_out", (json_int_t)left_out, "epoch",
            json_out_decimal(restore.alone.epoch), "certain_index",
            (json_int_t)restore.alone.certain_index, "look_only", restore.options->read_only,
            "links", (json_int_t)restore.chain.count, "files", backup_files_json(&restore.files),
            "admits", restored_settings_json(&restore.settings, false), "revoked",
            restored_settings_json(&restore.settings, true), "made_at_ms",
            (json_int_t)head->made_at_ms, "newest_ms", (json_int_t)head->newest_ms, "later",
            later_state_json(&restore.later)));
    }
    printf("%s: node %s has %" PRIu64 " records, and is the only member of its cluster.\n", data,
        id, restore.until);
    backup_print_links(&restore.chain);
    if (left_out > 0) {
        printf("%" PRIu64 " later records of the backup are left out.\n", left_out);
    }
    backup_files_print(&restore.files);
    restored_settings_print(&restore.settings);
    warn_of_erasures(head);
    warn_of_notifications();
    warn_of_used_id();
    if (restore.options->read_only) {
        printf("It is a read-only restore, and accepts no writes. Start it on a port of its own:\n"
               "    zhurnalctl --tls DIR cert issue --node %s --address 127.0.0.1 --days 30 --out "
               "%s/tls\n"
               "    zhurnald --data %s --listen 127.0.0.1:PORT\n"
               "DIR has ca.key. When you are done, stop the node and delete its directory.\n",
            id, data, data);
        return EXIT_OK;
    }
    new_epoch_explain(&restore.alone);
    puts("Copy the directory to a new machine, as /var/lib/zhurnal. Run zhurnalctl join\n"
         "there and on two empty machines, and give their codes to zhurnalctl setup.\n"
         "Name the lost machines by --lost, which revokes them. In a rehearsal use\n"
         "a copy of the district's directory, which you delete afterwards.\n"
         "Only if you configure the machines manually, without join and setup: start this\n"
         "node, and add the others with zhurnalctl member add.");
    restored_settings_advise(&restore.settings, stdout);
    return EXIT_OK;
}

static int restore_chain(void)
{
    struct error err;
    const struct backup_head *head = &restore.chain.last->head;
    print_age(head);
    backup_find_say_left_out(&restore.chain);
    int status = backup_make_readable(&restore.chain, restore.context, restore.options->key, &err);
    if (status == STATUS_OK) {
        status = backup_find_compare(&restore.chain, &restore.compare_at, NULL, &err);
    }
    status = status == STATUS_OK ? find_end(head, &err) : status;
    status = status == STATUS_OK ? make_directory(head, &err) : status;
    int code = status == STATUS_OK ? report(head) : backup_say_failure(&restore.chain, &err);
    /* Update the --tls directory. A failure is harmless: the node supplies the items later. */
    if (status == STATUS_OK && restore.settings.has_directory) {
        (void)district_settings_save(&restore.settings.district);
    }
    if (status == STATUS_OK) {
        later_state_print(&restore.later, restore.context);
    }
    later_state_close(&restore.later);
    restored_settings_close(&restore.settings);
    free(restore.files.list.at);
    free(restore.content.schools);
    return code;
}

int backup_restore(
    const struct context *context, const struct backup_options *options, struct backup_paths paths)
{
    restore.context = context;
    restore.options = options;
    zhurnal__pairing__v1__restored__init(&restore.content);
    if (options->data == NULL || options->node == 0) {
        say("where to, and as which node? give --data DIR and --node ID");
        return EXIT_WRONG_USE;
    }
    restore.paths = paths;
    restore.paths.is_quiet = true; /* Skipped backups are listed later, after the backup's date. */
    int code = backup_find(&restore.chain, restore.paths);
    code = code == EXIT_OK ? restore_chain() : code;
    backup_chain_close(&restore.chain);
    return code;
}
