/* Checks what one node reports about itself, and what the leader reports about the clocks. */
#include "base/time_units.h"
#include "rpc/certs/certificate.h"
#include "rpc/cluster/health/health_private.h"
#include "rpc/tls/tls.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    SLOW_FLUSH_MS = 500,
    DISK_LEFT_MIN = 1 << 30,
    HEXADECIMAL = 16,
    FILES_UNDER_WAY = 20,
    /* Times further apart than this are reported. An answer may be --timeout (30) s old. */
    CLOCK_DIFFERENCE_MS = 60000,
    CLOCK_OFF_MS = 2000, /* A member's clock that is off by more than this counts as wrong. */
};

static const int64_t EXPIRES_SOON_MS = INT64_C(30) * 24 * 60 * 60 * 1000;

/* Reports a node that does not answer. Its address is cut from the error, to show it once. */
void health_check_silent(struct health *health, const struct health_node *node, bool is_stranger)
{
    const char *why = strstr(node->error, node->endpoint);
    why = why != NULL ? why + strlen(node->endpoint) : node->error;
    why += strspn(why, ": ");
    if (strstr(why, TLS_PEER_EXPIRED) != NULL) {
        critical(health, FINDING_SILENT_EXPIRED, detail_plain(node->endpoint));
        return;
    }
    problem(health, is_stranger ? FINDING_SILENT_STRANGER : FINDING_SILENT,
        detail_plain(node->endpoint), detail_sent(why));
}

bool health_ends_soon(int64_t begins_ms, int64_t ends_ms, int64_t now_ms)
{
    int64_t ends_s = ends_ms / MS_IN_S;
    int64_t ahead_s = certificate_warning_s(begins_ms != 0 ? begins_ms / MS_IN_S : ends_s, ends_s);
    return ends_ms != 0 && ends_ms <= now_ms + ahead_s * MS_IN_S;
}

enum health_level health_level_of_end(const struct health *health, int64_t ends_ms)
{
    return ends_ms <= health->now_ms                  ? HEALTH_CRITICAL
        : ends_ms <= health->now_ms + EXPIRES_SOON_MS ? HEALTH_PROBLEM
                                                      : HEALTH_WARNING;
}

struct detail health_detail_of_end(const struct health *health, int64_t ends_ms)
{
    return detail_phrase(
        ends_ms <= health->now_ms ? PHRASE_EXPIRED : PHRASE_EXPIRES, detail_date(ends_ms));
}

/* Advice differs before and after the expiry: only a certificate still in use can be renewed. */
void health_check_end(struct health *health, struct detail whose, int64_t ends_ms)
{
    health_add(health, health_level_of_end(health, ends_ms),
        FINDING_OF(
            ends_ms <= health->now_ms ? FINDING_CERTIFICATE_EXPIRED : FINDING_CERTIFICATE_EXPIRES,
            whose, detail_date(ends_ms)));
}

static void check_certificates(
    struct health *health, struct detail name, const node_status *status, int64_t now_ms)
{
    if (health_ends_soon(status->certificate_begins_ms, status->certificate_ends_ms, now_ms)) {
        health_check_end(health, name, status->certificate_ends_ms);
    }
    if (health_ends_soon(status->authority_begins_ms, status->authority_ends_ms, now_ms)) {
        bool is_near = status->authority_ends_ms <= now_ms + EXPIRES_SOON_MS;
        health_add(health, is_near ? HEALTH_PROBLEM : HEALTH_WARNING,
            FINDING_OF(FINDING_CA_EXPIRES, detail_date(status->authority_ends_ms)));
    }
}

/* The last backup is too old only after two intervals and an hour: one may fail, or be slow. */
static void check_backup(
    struct health *health, struct detail name, const node_status *status, int64_t now_ms)
{
    if (status->backup_failure[0] != '\0') {
        warning(health, FINDING_BACKUP_FAILS, name, detail_sent(status->backup_failure));
    }
    for (size_t i = 0; i < status->n_left_backups; i++) {
        const Zhurnal__V1__LeftBackup *left = status->left_backups[i];
        if (left->reason == ZHURNAL__V1__LEFT_REASON__LEFT_REASON_DAMAGED) {
            warning(health, FINDING_BACKUP_DAMAGED, name, detail_plain(left->name));
            break;
        }
    }
    int64_t since_ms = status->backup_ms != 0 ? status->backup_ms : now_ms - status->uptime_ms;
    if (status->backup_every_ms == 0 ||
        now_ms - since_ms <= 2 * status->backup_every_ms + MS_IN_HOUR) {
        return;
    }
    if (status->backup_ms == 0) {
        problem(health, FINDING_NO_BACKUP_YET, name);
    } else {
        problem(health, FINDING_BACKUP_OLD, name, detail_time(status->backup_ms));
    }
}

struct detail health_reason(const char *sent)
{
    return sent[0] != '\0' ? detail_phrase(PHRASE_REASON, detail_sent(sent)) : detail_plain("");
}

/* A few missing homework files are no problem: new uploads are still being copied to the node. */
static void check_files(
    struct health *health, struct detail name, const Zhurnal__V1__FilesStatus *files)
{
    if (files->unfetched > 0) {
        problem(health, FINDING_FILES_UNFETCHED, name, detail_number(files->unfetched),
            health_reason(files->failure));
    } else if (files->missing > FILES_UNDER_WAY) {
        problem(health, FINDING_FILES_MISSING, name, detail_number(files->missing));
    }
    if (files->backup_missing > 0) {
        warning(health, FINDING_BACKUP_LACKS_FILES, name, detail_number(files->backup_missing),
            health_reason(files->backup_failure));
    }
}

static void check_failures(struct health *health, struct detail name, const node_status *status)
{
    if (status->reports_failure[0] != '\0') {
        warning(health, FINDING_REPORTS_FAIL, name, detail_sent(status->reports_failure));
    }
    if (status->lacks_inodes) {
        warning(health, FINDING_NO_INODES, name);
    } else if (status->uploads_failure[0] != '\0') {
        warning(health, FINDING_UPLOADS_FAIL, name, detail_sent(status->uploads_failure));
    }
}

bool health_has_slow_disk(const node_status *status)
{
    return status->slowest_flush_ms > SLOW_FLUSH_MS;
}

void health_check_machine(
    struct health *health, struct detail name, const node_status *status, int64_t now_ms)
{
    if (status->disk_full) {
        critical(health, FINDING_DISK_FULL, name);
    } else if (status->disk_size_bytes != 0 && status->disk_left_bytes < DISK_LEFT_MIN) {
        problem(
            health, FINDING_DISK_NEARLY_FULL, name, detail_number(status->disk_left_bytes >> 20));
    }
    if (health_has_slow_disk(status)) {
        warning(health, FINDING_SLOW_DISK, name, detail_number(status->slowest_flush_ms));
    }
    if (status->stuck_job_ms > 0) {
        warning(health, FINDING_STUCK_JOB, detail_sent(status->stuck_job), name,
            detail_duration(status->stuck_job_ms));
    }
    check_failures(health, name, status);
    check_certificates(health, name, status, now_ms);
    check_backup(health, name, status, now_ms);
    if (strncmp(status->reads_failure, HEALTH_LOST_READS, strlen(HEALTH_LOST_READS)) == 0) {
        warning(health, FINDING_LOST_READS, name, detail_sent(status->reads_failure));
    }
    health_check_erasure(health, name, status, now_ms);
    if (status->files != NULL) {
        check_files(health, name, status->files);
    }
}

/* Translates a node's state text. In "waits for ID, ID", the ids are replaced by host names. */
static struct detail state_of(const struct health_view *view, const char *sent)
{
    static const char BEFORE[] = "waits for ";
    char text[DETAIL_SIZE];
    const char *id = strstr(sent, BEFORE);
    if (id == NULL ||
        id[strlen(BEFORE) + strspn(id + strlen(BEFORE), "0123456789abcdef, ")] != '\0') {
        return detail_sent(sent);
    }
    struct detail hosts = {0};
    char *end = NULL;
    id += strlen(BEFORE);
    (void)snprintf(text, sizeof text, "%.*s", (int)(id - sent - 1), sent);
    for (; *id != '\0'; id = end + strspn(end, ", ")) {
        detail_add(&hosts, health_host(view, strtoull(id, &end, HEXADECIMAL)));
    }
    return detail_phrase(PHRASE_WAITS_FOR, detail_sent(text), hosts);
}

static void validate_log(struct health *health, const struct health_view *view, struct detail name,
    const group_status *group)
{
    if (group->damaged_index != 0 && group->n_members > 1) {
        problem(health, FINDING_LOG_DAMAGED, name, detail_number(group->damaged_index));
    } else if (group->damaged_index != 0) {
        problem(health, FINDING_ONLY_LOG_DAMAGED, name, detail_number(group->damaged_index));
    }
    if (group->differs_index != 0) {
        critical(health, FINDING_LOG_DIFFERS, name, detail_number(group->differs_index));
    }
    if (is_uncertain(group)) {
        problem(health, FINDING_UNCERTAIN, name, state_of(view, group->doubt));
    }
    if (group->mended_records > 0) {
        warning(health, FINDING_DISK_DAMAGES, name, detail_number(group->mended_records));
    }
}

static bool has_stopped(const group_status *group)
{
    return group->crashed_index != 0 || (group->parked != NULL && group->parked[0] != '\0');
}

const char *health_fault_of_member(
    const Zhurnal__V1__MemberStatus *member, const node_status *status)
{
    const group_status *group = group_of(&(struct health_node){.status = status});
    if (group == NULL || status->node != member->node) {
        return "does not answer";
    }
    if (status->disk_full) {
        return "has no disk space";
    }
    if (has_stopped(group)) {
        return "has stopped applying entries";
    }
    if (group->damaged_index != 0 || group->differs_index != 0) {
        return "has a damaged log";
    }
    return member->unreachable[0] != '\0' && group->leader == 0 ? "is cut off from the leader"
                                                                : NULL;
}

void health_check_progress(struct health *health, const struct health_view *view,
    struct detail name, const group_status *group, uint64_t committed, bool has_slow_disk)
{
    validate_log(health, view, name, group);
    if (group->refill != NULL && group->refill[0] != '\0') {
        problem(health, FINDING_LOST_DATA, name, state_of(view, group->refill));
    } else if (group->crashed_index != 0) {
        critical(health, FINDING_STOPPED_AT, name, detail_number(group->crashed_index),
            detail_sent(group->parked));
    } else if (has_stopped(group)) {
        critical(health, FINDING_STOPPED, name, detail_sent(group->parked));
    } else if (group->pulling_to_index > 0) {
        problem(health, FINDING_CATCHING_UP, name, detail_number(group->pulling_to_index));
    } else if (group->rebuilding) {
        problem(health, FINDING_REBUILDING, name);
    } else if (group->applied_index < committed) {
        problem(health, has_slow_disk ? FINDING_BEHIND_WITH_SLOW_DISK : FINDING_BEHIND, name,
            detail_number(group->applied_index), detail_number(committed));
        health->behind++;
    }
}

static bool is_off(const Zhurnal__V1__MemberStatus *member)
{
    return member->clock_heard && llabs(member->clock_ahead_ms) > CLOCK_OFF_MS;
}

/* The other members may all be equally wrong, so this machine's clock is one more opinion. */
static bool agrees_with_us(
    const group_status *group, const Zhurnal__V1__MemberStatus *member, int64_t now_ms)
{
    return group->clock_ms != 0 && llabs(group->clock_ms - now_ms) > CLOCK_DIFFERENCE_MS &&
        llabs(group->clock_ms + member->clock_ahead_ms - now_ms) <= CLOCK_DIFFERENCE_MS;
}

static struct detail offset_of(int64_t ahead_ms)
{
    return detail_phrase(ahead_ms > 0 ? PHRASE_AHEAD : PHRASE_BEHIND, detail_duration(ahead_ms));
}

static void check_member_clocks(
    struct health *health, const struct health_view *view, const group_status *group)
{
    for (size_t i = 0; i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        if (is_off(member) && agrees_with_us(group, member, view->now_ms)) {
            problem(health, FINDING_OTHER_CLOCKS_OFF, health_host(view, member->node),
                offset_of(-member->clock_ahead_ms));
        } else if (is_off(member)) {
            problem(health, FINDING_CLOCK_OFF, health_host(view, member->node),
                offset_of(member->clock_ahead_ms));
        }
    }
}

/* Reports every member's time, because the clocks disagree and nobody can tell which is right. */
static void name_all_clocks(
    struct health *health, const struct health_view *view, const group_status *group)
{
    struct detail shown = {0};
    for (size_t i = 0; i < group->n_members; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        if (member->clock_heard) {
            detail_add(&shown,
                detail_phrase(PHRASE_SHOWS, health_host(view, member->node),
                    detail_time(group->clock_ms + member->clock_ahead_ms)));
        }
    }
    problem(health, FINDING_CLOCKS_DISAGREE, shown);
}

/* Reports clocks that disagree. The leader then counts time on from when a majority last agreed. */
static void check_agreement(
    struct health *health, const struct health_view *view, const group_status *group)
{
    if (group->clock_untrusted && group->clock_agreed_ms == 0) {
        name_all_clocks(health, view, group);
        return;
    }
    check_member_clocks(health, view, group);
    if (group->clock_untrusted && group->n_members == 1) {
        problem(health, FINDING_CLOCK_JUMPED, detail_time(group->clock_agreed_ms));
    } else if (group->clock_untrusted) {
        problem(health, FINDING_CLOCKS_PARTED, detail_time(group->clock_agreed_ms));
    }
}

/* Checks the members' clocks, as the leader reports them. clock_ms is 0 if the leader's software is
 * older than this field. */
void health_check_clocks(
    struct health *health, const struct health_view *view, const group_status *group)
{
    const int64_t now_ms = view->now_ms;
    int64_t ahead_ms = group->clock_ms != 0 ? group->clock_ms - now_ms : 0;
    check_agreement(health, view, group);
    if (llabs(ahead_ms) > CLOCK_DIFFERENCE_MS) {
        problem(
            health, FINDING_OWN_CLOCK_DIFFERS, detail_time(group->clock_ms), detail_time(now_ms));
    }
    if (group->clock_ms != 0 && group->newest_ms - group->clock_ms > CLOCK_DIFFERENCE_MS) {
        critical(health, FINDING_ENTRY_AHEAD, detail_duration(group->newest_ms - group->clock_ms));
    }
}
