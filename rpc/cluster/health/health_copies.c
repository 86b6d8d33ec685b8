#include "rpc/cluster/health/health_copies.h"

#include "base/time_units.h"
#include "rpc/certs/copy_identity.h"
#include "rpc/cluster/health/health_private.h"

#include <stdio.h>
#include <stdlib.h>

static const int64_t OLD_MS = COPY_OLD_HOURS * (int64_t)MS_IN_HOUR;
/* In CopyReport.left, which names a file that a backup copy never deletes, these words give the
 * reason. All versions send them. */
static const char LOST_ENTRIES[] = " has entries that the log lacks";

/* ---- joining what the nodes know ---- */

/* Whether this backup copy is revoked. Asks all nodes, because one that was off may not know. */
static bool is_retired(const struct health_node *nodes, unsigned count, const char *name)
{
    char caller[2 * IDENTITY_NAME_SIZE];
    (void)snprintf(caller, sizeof caller, "%s " COPY_PREFIX "%.63s",
        identity_kind_text(IDENTITY_WITNESS), name);
    for (unsigned i = 0; i < count; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&nodes[i]);
        for (size_t k = 0; settings != NULL && k < settings->n_revoked; k++) {
            if (strcmp(settings->revoked[k], caller) == 0) {
                return true;
            }
        }
    }
    return false;
}

static struct health_copy *find_or_add(struct health_copies *copies, const char *name)
{
    for (unsigned i = 0; i < copies->count; i++) {
        if (strcmp(copies->at[i].name, name) == 0) {
            return &copies->at[i];
        }
    }
    if (copies->count == COPIES_MAX) {
        copies->has_more = true;
        return NULL;
    }
    copies->at[copies->count].name = name;
    return &copies->at[copies->count++];
}

/* Merges one node's data on a backup copy into *copy. A report's age is by that node's clock. */
static void take(
    struct health_copy *copy, const Zhurnal__V1__CallerStatus *seen, const node_status *status)
{
    const Zhurnal__V1__CopyReport *report = seen->copy;
    const int64_t silent_ms = llabs(status->machine_clock_ms - seen->reported_ms);
    const bool is_newest = report != NULL && (copy->report == NULL || silent_ms < copy->silent_ms);
    if (is_newest || copy->certificate == NULL) {
        copy->certificate = seen;
    }
    if (is_newest) {
        copy->report = report;
        copy->silent_ms = silent_ms;
        copy->clean_index = report->epoch == status->epoch ? report->clean_index : 0;
    }
    if (report != NULL && report->saved_ms > 0 && (is_newest || copy->saved_ms == 0)) {
        copy->saved_ms = report->saved_ms;
        copy->last_index = report->last_index;
    }
}

void health_find_copies(
    struct health_copies *copies, const struct health_node *nodes, unsigned count)
{
    *copies = (struct health_copies){0};
    for (unsigned i = 0; i < count; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&nodes[i]);
        for (size_t k = 0; settings != NULL && k < settings->n_copies; k++) {
            const Zhurnal__V1__Principal *who = settings->copies[k]->principal;
            const char *name =
                who != NULL ? copy_name_of((enum identity_kind)who->kind, who->name) : NULL;
            struct health_copy *copy =
                name != NULL && !is_retired(nodes, count, name) ? find_or_add(copies, name) : NULL;
            if (copy != NULL) {
                take(copy, settings->copies[k], nodes[i].status);
            }
        }
    }
}

/* ---- warnings and hints ---- */

static uint64_t newest_erasure(const struct health_view *view)
{
    uint64_t index = 0;
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__ErasureStatus *erasure =
            group_of(&view->nodes[i]) != NULL ? view->nodes[i].status->erasure : NULL;
        index = erasure != NULL && erasure->act_index > index ? erasure->act_index : index;
    }
    return index;
}

static void check_age(struct health *health, const struct health_copy *copy, int64_t now_ms)
{
    const int64_t since_ms = copy->saved_ms != 0 ? copy->saved_ms : copy->certificate->begins_ms;
    /* A backup from the future was made under a wrong clock, and may have any age. */
    if (llabs(now_ms - since_ms) <= OLD_MS) {
        return;
    }
    if (copy->saved_ms != 0) {
        warning(
            health, FINDING_COPY_OLD, detail_plain(copy->name), detail_duration(now_ms - since_ms));
    } else {
        warning(health, FINDING_COPY_EMPTY, detail_plain(copy->name));
    }
}

/* Whether to warn that `copy` keeps a backup with entries that the log lacks. An upgrade must not
 * change the monitoring, so a cluster of an earlier release gets only a hint, until `setup` has
 * followed a restore. `copy` must have a report. */
static bool warns_of_lost_entries(const struct health_view *view, const struct health_copy *copy)
{
    bool is_required = health_requires(view, SETTING_REQUIRE_COPY);
    for (unsigned i = 0; i < view->count; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        is_required |= settings != NULL &&
            (settings->created_with_requirements || settings->restored_with_requirements);
    }
    return is_required && strstr(copy->report->left, LOST_ENTRIES) != NULL;
}

static void warn_of_lost_entries(struct health *health, const struct health_copy *copy)
{
    char file[HEALTH_LINE_SIZE];
    const char *left = copy->report->left;
    (void)snprintf(file, sizeof file, "%.*s", (int)(strstr(left, LOST_ENTRIES) - left), left);
    warning(health, FINDING_COPY_HAS_MORE, detail_plain(copy->name), detail_plain(file));
}

void health_check_copies(struct health *health, const struct health_view *view)
{
    struct health_copies copies;
    health_find_copies(&copies, view->nodes, view->count);
    for (unsigned i = 0; i < copies.count; i++) {
        const struct health_copy *copy = &copies.at[i];
        const Zhurnal__V1__CopyReport *report = copy->report;
        check_age(health, copy, view->now_ms);
        if (report != NULL && report->failure[0] != '\0') {
            warning(
                health, FINDING_COPY_FAILS, detail_plain(copy->name), detail_sent(report->failure));
        } else if (report != NULL && warns_of_lost_entries(view, copy)) {
            warn_of_lost_entries(health, copy);
        } else if (report != NULL && report->left[0] != '\0' &&
            copy->clean_index < newest_erasure(view)) {
            warning(health, FINDING_COPY_DELAYS_ERASURE, detail_plain(copy->name),
                detail_sent(report->left));
        }
        if (health_ends_soon(
                copy->certificate->begins_ms, copy->certificate->ends_ms, view->now_ms)) {
            const int64_t ends_ms = copy->certificate->ends_ms;
            health_add(health, health_level_of_end(health, ends_ms),
                FINDING_OF(FINDING_COPY_CERTIFICATE, detail_plain(copy->name),
                    health_detail_of_end(health, ends_ms)));
        }
    }
}

/* Warns if an off-site backup copy is required, but none has saved a backup yet. */
void health_require_copy(struct health *health, const struct health_view *view)
{
    struct health_copies copies;
    struct detail names = {0};
    if (!health_requires(view, SETTING_REQUIRE_COPY)) {
        return;
    }
    health_find_copies(&copies, view->nodes, view->count);
    for (unsigned i = 0; i < copies.count; i++) {
        /* If a copy has saved nothing although it is older than OLD_MS, check_age() reports it. */
        if (copies.at[i].saved_ms != 0 ||
            llabs(view->now_ms - copies.at[i].certificate->begins_ms) > OLD_MS) {
            return;
        }
        detail_add(&names, detail_plain(copies.at[i].name));
    }
    if (copies.count == 0) {
        warning(health, FINDING_COPY_REQUIRED);
    } else {
        warning(health, FINDING_FIRST_BACKUP_REQUIRED, names);
    }
}

/* Advises an off-site backup copy, but only if backups are encrypted: it gets no others. */
void health_hint_no_copy(struct health_hint *hint, const struct health_view *view)
{
    struct health_copies copies;
    if (health_requires(view, SETTING_REQUIRE_COPY)) {
        return;
    }
    health_find_copies(&copies, view->nodes, view->count);
    for (unsigned i = 0; i < view->count && copies.count == 0; i++) {
        const Zhurnal__V1__OrdersStatus *settings = signed_settings_of(&view->nodes[i]);
        if (settings != NULL && view->nodes[i].status->backup_encrypted &&
            !view->nodes[i].status->look_only) {
            hint_add(hint, FINDING_NO_COPY);
        }
    }
}

void health_hint_left_in_copies(struct health_hint *hint, const struct health_view *view)
{
    struct health_copies copies;
    health_find_copies(&copies, view->nodes, view->count);
    for (unsigned i = 0; i < copies.count; i++) {
        if (copies.at[i].report != NULL && copies.at[i].report->left[0] != '\0' &&
            !warns_of_lost_entries(view, &copies.at[i])) {
            hint_add(hint, FINDING_LEFT_IN_COPY,
                detail_phrase(PHRASE_PAIR, detail_plain(copies.at[i].name),
                    detail_sent(copies.at[i].report->left)));
        }
    }
}
