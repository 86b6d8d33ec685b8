#include "cli/client/later_state.h"

#include "base/array.h"
#include "base/directory.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "cli/client/session.h"
#include "cli/common/json_out.h"
#include "cli/common/text.h"
#include "cli/common/text_buffer.h"
#include "proto/codec/field_bytes.h"
#include "rpc/cluster/health/machine_name.h"
#include "storage/backup.h"
#include "storage/files/backup_copies.h"
#include "storage/members.h"

#include <fts.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdlib.h>
#include <strings.h>
#include <unistd.h>

enum {
    ASK_MS = 2000,
    /* The search is limited, because a backup may be in a home directory or at a disk's root. */
    SEARCH_DEPTH = 6,
    SEARCH_FILES = 50000,
    SHOWN_OF_KIND = 5,
    ANSWER_SIZE = 64,
};

struct later_sign {
    enum later_kind kind;
    /* The id of the school or node, or the setting's number. For a backup or member, its epoch. */
    uint64_t id;
    uint64_t last_index; /* The last index in the log of a backup or a member. Otherwise 0. */
    int64_t time_ms;
    char name[DIRECTORY_PATH_SIZE];
};

static struct later_sign *find(const struct later_state *later, enum later_kind kind, uint64_t id)
{
    for (size_t i = 0; i < later->count; i++) {
        if (later->signs[i].kind == kind && later->signs[i].id == id) {
            return &later->signs[i];
        }
    }
    return NULL;
}

/* Within a kind the newest comes first. For two logs, the newer one has the later epoch. */
static bool comes_before(const struct later_sign *a, const struct later_sign *b)
{
    if (a->kind != b->kind) {
        return a->kind < b->kind;
    }
    const bool is_log = a->kind == LATER_BACKUP || a->kind == LATER_MEMBER;
    return is_log ? a->id > b->id : a->time_ms > b->time_ms;
}

/* Adds a piece of evidence. Of the backups or members of one epoch, the longest log is kept. */
static void note(struct later_state *later, struct later_sign sign, const char *name)
{
    struct later_sign *known = find(later, sign.kind, sign.id);
    (void)snprintf(sign.name, sizeof sign.name, "%s", name);
    if (known != NULL) {
        *known = sign.last_index > known->last_index ? sign : *known;
        return;
    }
    struct later_sign *grown =
        array_grow(later->signs, later->count + 1, sizeof *grown, &later->room);
    if (grown == NULL) {
        say("out of memory: not all evidence of a later state is shown");
        return;
    }
    later->signs = grown;
    size_t at = later->count++;
    for (; at > 0 && comes_before(&sign, &grown[at - 1]); at--) {
        grown[at] = grown[at - 1];
    }
    grown[at] = sign;
}

void later_state_has(struct later_state *later, enum later_kind kind, uint64_t id)
{
    struct later_sign *sign = find(later, kind, id);
    if (sign != NULL) {
        later->count--;
        memmove(sign, sign + 1, (size_t)(later->signs + later->count - sign) * sizeof *sign);
    }
}

void later_state_close(struct later_state *later)
{
    free(later->signs);
    later->signs = NULL;
    later->count = later->room = 0;
}

/* ---- the signed settings ---- */

static int64_t signed_ms(const struct certificate *certificate)
{
    return (certificate->not_before_s + CERTIFICATE_EARLY_S) * MS_IN_S;
}

/* Notes the schools and machine. A short-lived node certificate is for a read-only restore. */
static void note_certificate(struct later_state *later, const struct signed_setting *item)
{
    const struct certificate *certificate = &item->certificate;
    const struct identity *identity = &certificate->identity;
    struct later_sign sign = {.kind = LATER_SCHOOL, .time_ms = signed_ms(certificate)};
    char name[ENDPOINT_SIZE];
    for (size_t i = 0; i < identity->school_count; i++) {
        sign.id = identity->schools[i];
        (void)snprintf(name, sizeof name, "%" PRIu64, sign.id);
        note(later, sign, name);
    }
    if (identity->kind == IDENTITY_NODE &&
        certificate_life_is_long(certificate->not_after_s - certificate->not_before_s) &&
        certificate_host(signed_setting_der(item), 0, name, sizeof name)) {
        sign.kind = LATER_MACHINE;
        sign.id = identity->node;
        note(later, sign, name);
    }
}

/* Whether the certificate is newer than the state. Its time is rounded, so a second is added. */
static bool is_signed_later(const struct later_state *later, const struct signed_setting *item)
{
    const bool counts_from_entry =
        later->knows_schools && item->certificate.identity.kind != IDENTITY_NODE;
    return signed_ms(&item->certificate) + MS_IN_S >
        (counts_from_entry ? later->newest_ms : later->made_ms);
}

/* Revocations are skipped: they are signed after a loss too, so they prove no later entries. */
void later_state_read_signed_settings(
    struct later_state *later, const struct signed_settings *settings, bool with_settings)
{
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        const struct later_sign setting = {
            .kind = LATER_SETTING, .id = item->number, .time_ms = (int64_t)item->number};
        if (item->kind == SIGNED_CERTIFICATE && is_signed_later(later, item)) {
            note_certificate(later, item);
        } else if (item->kind == SIGNED_VALUE && with_settings &&
            setting.time_ms > later->made_ms) {
            note(later, setting, item->key);
        }
    }
    for (size_t i = 0; i < signed_settings_count(settings); i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        const struct identity *identity = &item->certificate.identity;
        if (item->kind == SIGNED_CERTIFICATE && !is_signed_later(later, item)) {
            later_state_has(later, LATER_MACHINE, identity->node);
            for (size_t k = 0; k < identity->school_count; k++) {
                later_state_has(later, LATER_SCHOOL, identity->schools[k]);
            }
        }
    }
    const Zhurnal__V1__Lineage *lineage = signed_settings_lineage(settings);
    if (with_settings && lineage != NULL && lineage->epoch > later->epoch) {
        const int64_t began_ms = (int64_t)(lineage->epoch >> MEMBERS_EPOCH_RANDOM_BITS);
        note(later, (struct later_sign){.kind = LATER_EPOCH, .time_ms = began_ms}, "");
    }
}

/* ---- other logs ---- */

/* Notes a log that goes beyond the state. Epoch and index decide, because clocks may have been
 * wrong. The time only shows whether the newest entry is the same one: an election or a restore
 * adds a record, but no entry. */
static void note_log(struct later_state *later, struct later_sign log, const char *name)
{
    const bool is_further = log.id > later->epoch || log.last_index > later->last_index;
    if (is_further && log.time_ms != later->newest_ms) {
        note(later, log, name);
    }
}

static void inspect_file(struct later_state *later, const char *path)
{
    struct backup backup;
    struct error err;
    if (backup_open(&backup, path, &err) != STATUS_OK) {
        return;
    }
    const struct backup_head *head = &backup.head;
    if (memcmp(head->cluster, later->cluster, UUID_SIZE) == 0) {
        note_log(later,
            (struct later_sign){.kind = LATER_BACKUP,
                .id = head->epoch,
                .last_index = head->last_index,
                .time_ms = head->newest_ms},
            path);
    }
    backup_close(&backup);
}

static int files_first(const FTSENT **a, const FTSENT **b)
{
    const int item = ((*a)->fts_info == FTS_D) - ((*b)->fts_info == FTS_D);
    return item != 0 ? item : strcmp((*a)->fts_name, (*b)->fts_name);
}

void later_state_search(struct later_state *later, const char *path)
{
    char copy[DIRECTORY_PATH_SIZE];
    struct stat st;
    (void)snprintf(copy, sizeof copy, "%s", path);
    if (stat(path, &st) != 0 || !(S_ISDIR(st.st_mode) || S_ISREG(st.st_mode))) {
        return; /* A pipe has no directory to search. */
    }
    /* NOLINTNEXTLINE(concurrency-mt-unsafe): the dirname() of glibc changes only its argument. */
    char *roots[] = {S_ISDIR(st.st_mode) ? copy : dirname(copy), NULL};
    FTS *tree = fts_open(roots, FTS_LOGICAL | FTS_NOCHDIR, files_first);
    if (tree == NULL) {
        say("%s cannot be searched for newer backups", roots[0]);
        return;
    }
    unsigned files = 0;
    for (FTSENT *at; files < SEARCH_FILES && (at = fts_read(tree)) != NULL; files++) {
        if (at->fts_info == FTS_F) {
            inspect_file(later, at->fts_path);
        } else if (at->fts_info == FTS_D && at->fts_level > 0 &&
            (at->fts_level > SEARCH_DEPTH || strcmp(at->fts_name, BACKUP_COPIES_NAME) == 0 ||
                (at->fts_statp->st_size == 0 && at->fts_statp->st_dev != st.st_dev))) {
            (void)fts_set(tree, at, FTS_SKIP); /* Size 0 on another device means /proc or /sys. */
        }
    }
    if (files == SEARCH_FILES) {
        say("%s has too many files, so not all were searched for newer backups", roots[0]);
    }
    (void)fts_close(tree);
}

void later_state_ask_members(struct later_state *later, const struct context *context)
{
    const Zhurnal__V1__StatusRequest request = ZHURNAL__V1__STATUS_REQUEST__INIT;
    struct context all = *context;
    struct cli_session session;
    if (all.endpoint_count == 0 || session_open(&session, &all) != EXIT_OK) {
        return;
    }
    session.expects_silence = true;
    for (unsigned i = 0; i < all.endpoint_count; i++) {
        char name[MACHINE_NAME_SIZE];
        struct rpc_answer answer;
        const Zhurnal__V1__StatusResponse *its =
            session_call_at(&session, i, &request.base, ASK_MS, &answer) == GRPC_OK
            ? (const void *)answer.message
            : NULL;
        if (its != NULL && its->n_groups > 0 && !its->look_only &&
            bytes_equal(field_bytes(its->cluster), bytes_of(later->cluster, UUID_SIZE))) {
            session_add_members(&all, &its, 1);
            note_log(later,
                (struct later_sign){.kind = LATER_MEMBER,
                    .id = its->epoch,
                    .last_index = its->groups[0]->applied_index,
                    .time_ms = its->groups[0]->newest_ms},
                machine_name_of_node(its->groups[0], its->node, name));
        }
        rpc_answer_deinit(&answer);
    }
    session_close(&session);
}

/* ---- showing it ---- */

static const struct {
    const char *key;            /* The name of the kind in JSON. */
    const char *before, *after; /* The words of a message before and after later_sign.name. */
    const char *several;
} KINDS[LATER_KINDS] = {
    [LATER_BACKUP] = {"backup", "the backup ", " has", "backups"},
    [LATER_MEMBER] = {"member", "", " still answers, and has", "members"},
    [LATER_SCHOOL] = {"school", "school ", " was added", "schools"},
    [LATER_MACHINE] = {"machine", "the machine ", " joined", "machines"},
    [LATER_SETTING] = {"setting", "the setting ", " was changed", "settings"},
    [LATER_EPOCH] = {"epoch", "", "the cluster was restored or recovered", "epochs"},
};

static void print_sign(const struct later_state *later, const struct later_sign *sign, FILE *out)
{
    char time[TIME_TEXT_SIZE];
    struct buffer line = {0};
    text_buffer_add(
        &line, "  - %s%s%s", KINDS[sign->kind].before, sign->name, KINDS[sign->kind].after);
    if (sign->last_index == 0) {
        text_buffer_add(&line, " on ");
    } else if (sign->id == later->epoch) {
        text_buffer_add(
            &line, " %" PRIu64 " more records, up to ", sign->last_index - later->last_index);
    } else {
        text_buffer_add(&line, " %" PRIu64 " records from %s a restore or recovery, up to ",
            sign->last_index, sign->id > later->epoch ? "after" : "before");
    }
    text_buffer_add(&line, "%s", time_text(sign->time_ms, TIME_AS_SECOND_UTC, time));
    text_write((const char *)line.bytes, line.size, out);
    (void)fputc('\n', out);
    buffer_deinit(&line);
}

/* Finds a backup to suggest instead. One of an earlier epoch or with fewer records loses data. */
static const struct later_sign *find_advisable_backup(const struct later_state *later)
{
    for (size_t i = 0; i < later->count; i++) {
        const struct later_sign *sign = &later->signs[i];
        if (sign->kind == LATER_BACKUP && sign->id >= later->epoch &&
            sign->last_index > later->last_index) {
            return sign;
        }
    }
    return NULL;
}

static void print_loss(const struct later_state *later, FILE *out)
{
    char time[TIME_TEXT_SIZE];
    const int64_t end_ms = later->newest_ms != 0 ? later->newest_ms : later->made_ms;
    if (end_ms > wall_clock_ms()) {
        (void)fprintf(out,
            "With %s, the schools lose all that was recorded later. Its date is in the future.\n",
            later->what);
    } else {
        (void)fprintf(out, "With %s, the schools lose all entries after %s.\n", later->what,
            time_text(end_ms, TIME_AS_SECOND_UTC, time));
    }
}

static void print_advice(
    const struct later_state *later, const size_t counts[LATER_KINDS], FILE *out)
{
    const struct later_sign *backup = find_advisable_backup(later);
    if (counts[LATER_MEMBER] > 0) {
        (void)fputs("Unless this is a rehearsal, go on with the node that answers: see zhurnalctl "
                    "status.\n",
            out);
    } else if (backup != NULL) {
        (void)fputs("To keep them, restore ", out);
        text_write(backup->name, strlen(backup->name), out);
        (void)fputs(" with a new --data directory, and start only that data.\n", out);
    } else if (counts[LATER_BACKUP] > 0) {
        (void)fputs("Each of these backups may have entries that the others lack. Read them by "
                    "restore --look, and restore the right one with a new --data directory.\n",
            out);
    } else {
        (void)fputs(
            "To keep them, look for a newer backup: on the off-site copy, and on each server.\n",
            out);
    }
}

void later_state_print(const struct later_state *later, const struct context *context)
{
    FILE *out = context->json ? stderr : stdout;
    size_t counts[LATER_KINDS] = {0};
    if (later->count == 0) {
        return;
    }
    (void)fprintf(out, "Warning: the journal has gone on after %s:\n", later->what);
    for (enum later_kind kind = 0; kind < LATER_KINDS; kind++) {
        for (size_t i = 0; i < later->count; i++) {
            if (later->signs[i].kind == kind && counts[kind]++ < SHOWN_OF_KIND) {
                print_sign(later, &later->signs[i], out);
            }
        }
        if (counts[kind] > SHOWN_OF_KIND) {
            (void)fprintf(
                out, "  - more %s: %zu\n", KINDS[kind].several, counts[kind] - SHOWN_OF_KIND);
        }
    }
    print_loss(later, out);
    print_advice(later, counts, out);
    (void)fflush(out);
}

const char *later_state_newest(const struct later_state *later)
{
    return later->count > 0 ? later->signs[0].name : NULL;
}

static bool is_yes(const char *typed)
{
    return strcasecmp(typed, "yes") == 0 || strcmp(typed, "да") == 0 || strcmp(typed, "Да") == 0 ||
        strcmp(typed, "ДА") == 0;
}

bool later_state_confirm(const struct later_state *later, const struct context *context)
{
    char typed[ANSWER_SIZE] = "";
    later_state_print(later, context);
    if (later->count == 0 || context->json || !isatty(STDIN_FILENO) || !isatty(STDERR_FILENO)) {
        return true;
    }
    (void)fprintf(stderr, "To go on with %s all the same, type yes: ", later->what);
    if (fgets(typed, sizeof typed, stdin) == NULL) {
        return false;
    }
    typed[strcspn(typed, "\n")] = '\0';
    if (typed[0] != '\0' && !is_yes(typed)) {
        say("to go on, the answer must be the whole word yes");
    }
    return is_yes(typed);
}

json_t *later_state_json(const struct later_state *later)
{
    json_t *list = json_array();
    for (size_t i = 0; i < later->count; i++) {
        const struct later_sign *sign = &later->signs[i];
        (void)json_array_append_new(list,
            json_pack("{ss so sI so*}", "kind", KINDS[sign->kind].key, "name",
                json_out_text(sign->name), "time_ms", (json_int_t)sign->time_ms, "records",
                sign->last_index != 0 ? json_integer((json_int_t)sign->last_index) : NULL));
    }
    return list;
}
