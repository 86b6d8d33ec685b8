#include "node/service/callers.h"

#include "base/config/config_keys.h"
#include "base/time_units.h"
#include "node/service/access.h"
#include "proto/codec/encode.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"
#include "rpc/certs/copy_identity.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <stdlib.h>

enum { REPORTS_ARENA = 1 << 20 };

typedef Zhurnal__V1__CallerStatus caller_status;

/* Returns a deep copy of the message, or NULL without memory. */
static ProtobufCMessage *copy_of(const ProtobufCMessage *message)
{
    uint8_t *packed = malloc(protobuf_c_message_get_packed_size(message) + 1);
    if (packed == NULL) {
        return NULL;
    }
    size_t size = protobuf_c_message_pack(message, packed);
    ProtobufCMessage *copy = protobuf_c_message_unpack(message->descriptor, NULL, size, packed);
    free(packed);
    return copy;
}

void callers_deinit(struct callers *callers)
{
    for (size_t i = 0; i < callers->count; i++) {
        zhurnal__v1__caller_status__free_unpacked(callers->list[i], NULL);
    }
    callers->count = 0;
}

void callers_describe(
    const struct certificate *certificate, caller_status *status, Zhurnal__V1__Principal *principal)
{
    zhurnal__v1__caller_status__init(status);
    *principal = access_principal(&certificate->identity);
    status->principal = principal;
    status->begins_ms = certificate->not_before_s * MS_IN_S;
    status->ends_ms = certificate->not_after_s * MS_IN_S;
    /* The cast is safe: the message is only encoded. */
    status->order = (ProtobufCBinaryData){
        .data = (uint8_t *)certificate->signed_sha256, .len = SIGNED_SETTING_ID_SIZE};
}

static bool is_hash(ProtobufCBinaryData field, const uint8_t hash[SHA256_SIZE])
{
    return bytes_equal(field_bytes(field), bytes_of(hash, SHA256_SIZE));
}

static bool is_frontend(const caller_status *caller)
{
    return (int)caller->principal->kind == IDENTITY_FRONTEND;
}

/* The position of the certificate, or callers->count. item may be NULL. */
static size_t find(
    const struct callers *callers, const struct identity *identity, const uint8_t *item)
{
    size_t at = 0;
    while (at < callers->count &&
        !is_hash(callers->list[at]->principal->certificate_sha256, identity->certificate_sha256) &&
        (item == NULL || !is_hash(callers->list[at]->order, item))) {
        at++;
    }
    return at;
}

/* Returns the position, or callers->count if there is no room or no memory. */
static size_t add(struct callers *callers, const caller_status *caller)
{
    size_t at = callers->count;
    for (size_t i = 0; callers->count == CALLERS_MAX && i < CALLERS_MAX; i++) {
        if (callers->connections[i] == 0 &&
            (at == CALLERS_MAX || callers->list[i]->last_ms < callers->list[at]->last_ms)) {
            at = i;
        }
    }
    caller_status *copy = at < CALLERS_MAX ? (void *)copy_of(&caller->base) : NULL;
    if (copy == NULL) {
        return callers->count;
    }
    if (at < callers->count) {
        zhurnal__v1__caller_status__free_unpacked(callers->list[at], NULL);
    } else {
        callers->count++;
    }
    callers->list[at] = copy;
    callers->connections[at] = 0;
    return at;
}

static size_t find_or_add(struct callers *callers, const struct certificate *certificate)
{
    caller_status caller;
    Zhurnal__V1__Principal principal;
    size_t at = find(callers, &certificate->identity, certificate->signed_sha256);
    if (at < callers->count) {
        return at;
    }
    callers_describe(certificate, &caller, &principal);
    callers->has_news = callers->has_news || is_frontend(&caller);
    return add(callers, &caller);
}

void callers_note(
    struct callers *callers, const struct certificate *certificate, bool present, int64_t now_ms)
{
    size_t at = find_or_add(callers, certificate);
    if (at == callers->count) {
        return;
    }
    caller_status *caller = callers->list[at];
    if (present) {
        callers->connections[at]++;
    } else if (callers->connections[at] > 0) {
        callers->connections[at]--;
    }
    caller->connected = callers->connections[at] > 0;
    caller->first_ms = caller->first_ms != 0 ? caller->first_ms : now_ms;
    caller->last_ms = now_ms;
}

void callers_note_expired(
    struct callers *callers, const struct certificate *certificate, int64_t now_ms)
{
    size_t at = find_or_add(callers, certificate);
    if (at < callers->count) {
        callers->list[at]->expired_ms = now_ms;
    }
}

/* ---- reports ---- */

static bool is_short(const char *text)
{
    return strlen(text) < CALLERS_REPORT_TEXT_SIZE;
}

static bool do_texts_fit(const Zhurnal__V1__PortalReport *report)
{
    bool fit = report->n_probes <= CALLERS_REPORT_PROBES_MAX && is_short(report->address) &&
        is_short(report->sub_name) && is_short(report->alert_failure) &&
        is_short(report->push_refusal);
    for (size_t i = 0; fit && i < report->n_probes; i++) {
        const Zhurnal__V1__PortalProbe *probe = report->probes[i];
        fit = is_short(probe->sub_name) && is_short(probe->ip) && is_short(probe->failure);
    }
    return fit;
}

/* Compares the encodings, so that no field can be forgotten. It ignores the counts of requests,
 * which change all the time and are not worth a write to the disk. `a` may be NULL. */
static bool is_same_report(const Zhurnal__V1__PortalReport *a, Zhurnal__V1__PortalReport b)
{
    struct arena arena;
    struct bytes of_a, of_b;
    arena_init(&arena, REPORTS_ARENA);
    b.requests = a != NULL ? a->requests : NULL;
    const bool same = a != NULL && encode_message(&a->base, &arena, &of_a) &&
        encode_message(&b.base, &arena, &of_b) && bytes_equal(of_a, of_b);
    arena_reset(&arena);
    return same;
}

/* Copies the report without the fields that this version does not know: their size has no limit. */
static Zhurnal__V1__PortalReport *copy_report(const Zhurnal__V1__PortalReport *report)
{
    Zhurnal__V1__PortalSchool schools[CALLERS_REPORT_SCHOOLS_MAX];
    Zhurnal__V1__PortalSchool *list[CALLERS_REPORT_SCHOOLS_MAX];
    Zhurnal__V1__PortalReport known = *report;
    known.base.n_unknown_fields = 0;
    known.schools = list;
    for (size_t i = 0; i < report->n_schools; i++) {
        schools[i] = *report->schools[i];
        schools[i].base.n_unknown_fields = 0;
        list[i] = &schools[i];
    }
    Zhurnal__V1__PortalProbe probes[CALLERS_REPORT_PROBES_MAX];
    Zhurnal__V1__PortalProbe *probe_list[CALLERS_REPORT_PROBES_MAX];
    known.probes = probe_list;
    for (size_t i = 0; i < report->n_probes; i++) {
        probes[i] = *report->probes[i];
        probes[i].base.n_unknown_fields = 0;
        probe_list[i] = &probes[i];
    }
    Zhurnal__V1__MailboxReport mailbox;
    if (report->mailbox != NULL) {
        mailbox = *report->mailbox;
        mailbox.base.n_unknown_fields = 0;
        known.mailbox = &mailbox;
    }
    Zhurnal__V1__PortalRequests requests;
    if (report->requests != NULL) {
        requests = *report->requests;
        requests.base.n_unknown_fields = 0;
        known.requests = &requests;
    }
    return (void *)copy_of(&known.base);
}

int callers_note_report(struct callers *callers, const struct identity *portal,
    const Zhurnal__V1__PortalReport *report, int64_t now_ms, struct error *err)
{
    if (report->n_schools > CALLERS_REPORT_SCHOOLS_MAX ||
        strlen(report->version) > CALLERS_REPORT_VERSION_MAX) {
        return error_set(err, STATUS_INVALID,
            "a portal reports at most %d schools, and a version of at most %d bytes",
            CALLERS_REPORT_SCHOOLS_MAX, CALLERS_REPORT_VERSION_MAX);
    }
    if (!do_texts_fit(report)) {
        return error_set(err, STATUS_INVALID,
            "a portal reports at most %d probes, and texts of less than %d bytes",
            CALLERS_REPORT_PROBES_MAX, CALLERS_REPORT_TEXT_SIZE);
    }
    if (report->mailbox != NULL && report->mailbox->n_counts > CALLERS_REPORT_COUNTS_MAX) {
        return error_set(err, STATUS_INVALID, "a portal reports at most %d counts of its mailbox",
            CALLERS_REPORT_COUNTS_MAX);
    }
    size_t at = find(callers, portal, NULL);
    if (at == callers->count) {
        return STATUS_OK;
    }
    caller_status *caller = callers->list[at];
    Zhurnal__V1__PortalReport *copy = copy_report(report);
    if (copy != NULL) {
        callers->has_news = callers->has_news || !is_same_report(caller->portal, *copy);
        zhurnal__v1__portal_report__free_unpacked(caller->portal, NULL);
        caller->portal = copy;
    }
    caller->reported_ms = caller->portal != NULL ? now_ms : 0;
    return STATUS_OK;
}

int callers_note_copy(struct callers *callers, const struct identity *copy,
    const Zhurnal__V1__CopyReport *report, int64_t now_ms, struct error *err)
{
    if (report == NULL || report->saved_ms < 0 || strlen(report->failure) >= COPY_TEXT_SIZE ||
        strlen(report->left) >= COPY_TEXT_SIZE) {
        return error_set(err, STATUS_INVALID,
            "give a report with a time after 1970, and with texts of less than %d bytes",
            COPY_TEXT_SIZE);
    }
    const size_t at = find(callers, copy, NULL);
    caller_status *caller = at < callers->count ? callers->list[at] : NULL;
    Zhurnal__V1__CopyReport known = *report;
    known.base.n_unknown_fields = 0;
    if (known.saved_ms == 0 && caller != NULL && caller->copy != NULL) {
        known.saved_ms = caller->copy->saved_ms;
        known.last_index = caller->copy->last_index;
    }
    Zhurnal__V1__CopyReport *kept = caller != NULL ? (void *)copy_of(&known.base) : NULL;
    if (kept == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "this node has no room for the report");
    }
    zhurnal__v1__copy_report__free_unpacked(caller->copy, NULL);
    caller->copy = kept;
    caller->reported_ms = now_ms;
    callers->has_news = true;
    return STATUS_OK;
}

/* ---- senders of notifications ---- */

/* Whether a front end of this name has shown a certificate for the school. A portal of all schools
 * reports with one certificate, and has another for each school. Without this check a portal of one
 * school could claim to send the notifications of all others, and so delay them. */
static bool is_certified(const struct callers *callers, const char *name, uint64_t school)
{
    for (size_t i = 0; i < callers->count; i++) {
        const Zhurnal__V1__Principal *principal = callers->list[i]->principal;
        for (size_t k = 0; k < principal->n_schools; k++) {
            if (principal->schools[k] == school && is_frontend(callers->list[i]) &&
                strcmp(principal->name, name) == 0) {
                return true;
            }
        }
    }
    return false;
}

/* A portal that lacks a channel cannot send that channel's notifications. A push service that
 * refuses everybody does so at all portals, so its pause does not count. */
static bool can_send(
    const Zhurnal__V1__PortalReport *report, const Zhurnal__V1__PortalSchool *wanted)
{
    const uint32_t push = 1U << ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_PUSH;
    for (size_t i = 0; i < report->n_schools; i++) {
        const Zhurnal__V1__PortalSchool *at = report->schools[i];
        if (at->school == wanted->school) {
            return at->fault == ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_UNSPECIFIED &&
                (at->paused_channels & ~push) == 0 && (wanted->channels & ~at->channels) == 0;
        }
    }
    return false;
}

bool callers_have_other_sender(const struct callers *callers, const struct identity *portal,
    const Zhurnal__V1__PortalSchool *wanted, int64_t now_ms)
{
    const size_t own = find(callers, portal, NULL);
    for (size_t i = 0; wanted->channels != 0 && i < callers->count; i++) {
        const caller_status *other = callers->list[i];
        if (i != own && other->connected && other->portal != NULL &&
            other->reported_ms > now_ms - CALLERS_REPORT_FRESH_MS &&
            can_send(other->portal, wanted) &&
            is_certified(callers, other->principal->name, wanted->school)) {
            return true;
        }
    }
    return false;
}

size_t callers_list_mailboxes(const struct callers *callers,
    const Zhurnal__V1__MailboxReport *wanted,
    Zhurnal__V1__MailboxReport *out[CALLERS_MAILBOXES_MAX])
{
    size_t count = 0;
    for (size_t i = callers->count; i-- > 0 && count < CALLERS_MAILBOXES_MAX;) {
        const Zhurnal__V1__PortalReport *report = callers->list[i]->portal;
        if (report != NULL && report->mailbox != NULL &&
            report->mailbox->mailbox == wanted->mailbox &&
            report->mailbox->portal != wanted->portal) {
            out[count++] = report->mailbox;
        }
    }
    return count;
}

int callers_note_configured(struct callers *callers, const struct identity *identity,
    const Zhurnal__V1__Configured *configured, int64_t now_ms, struct error *err)
{
    Zhurnal__V1__Configured known = ZHURNAL__V1__CONFIGURED__INIT;
    if (configured != NULL && strlen(configured->keys) >= CONFIG_KEYS_SIZE) {
        return error_set(err, STATUS_INVALID,
            "the keys of a configuration must be shorter than %d bytes", CONFIG_KEYS_SIZE);
    }
    if (identity->kind == IDENTITY_NODE) { /* Nodes are not noted on connecting, so note now. */
        struct certificate shown = {.identity = *identity};
        memcpy(shown.signed_sha256, identity->certificate_sha256, SHA256_SIZE);
        callers_note(callers, &shown, false, now_ms);
    }
    size_t at = find(callers, identity, NULL);
    Zhurnal__V1__Configured **kept = at < callers->count ? &callers->list[at]->configured : NULL;
    if (kept == NULL ||
        (*kept != NULL && configured != NULL ? strcmp((*kept)->keys, configured->keys) == 0
                                             : *kept == configured)) {
        return STATUS_OK;
    }
    zhurnal__v1__configured__free_unpacked(*kept, NULL);
    known.keys = configured != NULL ? configured->keys : known.keys;
    *kept = configured != NULL ? (void *)copy_of(&known.base) : NULL;
    callers->has_news = true;
    return STATUS_OK;
}

void callers_refresh(struct callers *callers, int64_t now_ms)
{
    for (size_t i = 0; i < callers->count; i++) {
        caller_status *caller = callers->list[i];
        /* Times in the future are cut back. Otherwise a dead portal would seem alive until then. */
        caller->reported_ms = caller->reported_ms < now_ms ? caller->reported_ms : now_ms;
        caller->expired_ms = caller->expired_ms <= now_ms ? caller->expired_ms : 0;
        if (callers->connections[i] > 0 || caller->last_ms > now_ms) {
            caller->last_ms = now_ms;
        }
    }
}

/* ---- the file: a StatusResponse that has only its callers ---- */

static bool is_kept(const caller_status *caller)
{
    return is_frontend(caller) || caller->configured != NULL || caller->copy != NULL;
}

int callers_encode(const struct callers *callers, struct buffer *out)
{
    caller_status *kept[CALLERS_MAX];
    Zhurnal__V1__StatusResponse file = ZHURNAL__V1__STATUS_RESPONSE__INIT;
    file.callers = kept;
    for (size_t i = 0; i < callers->count; i++) {
        if (is_kept(callers->list[i])) {
            kept[file.n_callers++] = callers->list[i];
        }
    }
    uint8_t *room = buffer_reserve(out, zhurnal__v1__status_response__get_packed_size(&file) + 1);
    if (room == NULL) {
        return STATUS_NO_MEMORY;
    }
    buffer_commit(out, zhurnal__v1__status_response__pack(&file, room));
    return STATUS_OK;
}

void callers_decode(struct callers *callers, struct bytes encoded)
{
    struct arena arena;
    arena_init(&arena, guard_arena_limit(encoded.size) * 2);
    const Zhurnal__V1__StatusResponse *file = (const void *)guard_decode(
        &zhurnal__v1__status_response__descriptor, encoded, &arena, NULL);
    for (size_t i = 0; file != NULL && i < file->n_callers; i++) {
        caller_status caller = *file->callers[i];
        caller.connected = false;
        if (caller.principal != NULL && is_kept(&caller) &&
            identity_name_is_valid(caller.principal->name) &&
            caller.order.len == SIGNED_SETTING_ID_SIZE) {
            (void)add(callers, &caller);
        }
    }
    arena_reset(&arena);
}
