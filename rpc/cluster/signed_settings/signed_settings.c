#include "rpc/cluster/signed_settings/signed_settings.h"

#include "base/numbers.h"
#include "rpc/certs/pem_file.h"

#include <assert.h>
#include <stdlib.h>

enum { SIGNED_SETTINGS_MAX = SIGNED_SETTINGS_CERTIFICATES_MAX + SIGNED_SETTINGS_STATEMENTS_MAX };

struct signed_settings {
    struct signed_setting_verifier *verifier;
    struct buffer authority;
    struct signed_setting *all[SIGNED_SETTINGS_MAX]; /* Sorted by id. */
    size_t count, certificate_count;
    /* Every write asks for its caller's revocation, so these are sorted by kind and name. */
    const struct signed_setting *revocations[SIGNED_SETTINGS_STATEMENTS_MAX];
    size_t revocation_count;
    const struct signed_setting *recipient;
    Zhurnal__V1__Lineage *lineage; /* One allocation, including the lineage's lists. */
    size_t lineage_changes;
    bool is_lineage_heard; /* `lineage` came from a node's answer, and not from a file. */
};

int signed_settings_create(
    struct signed_settings **settings, struct bytes authority, struct error *err)
{
    *settings = NULL;
    struct signed_settings *made = calloc(1, sizeof *made);
    if (made == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
    }
    int status = signed_setting_verifier_create(&made->verifier, authority, err);
    if (status == STATUS_OK &&
        buffer_append(&made->authority, authority.data, authority.size) != STATUS_OK) {
        status = error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
    }
    if (status != STATUS_OK) {
        signed_settings_destroy(made);
        return status;
    }
    *settings = made;
    return STATUS_OK;
}

int signed_settings_create_for(
    struct signed_settings **settings, const char *authority_path, struct error *err)
{
    struct buffer pem = {0};
    *settings = NULL;
    int status = pem_file_read(authority_path, &pem, err);
    if (status == STATUS_OK) {
        status = signed_settings_create(settings, buffer_bytes(&pem), err);
        status = status == STATUS_OK ? status : error_wrap(err, status, "%s", authority_path);
    }
    buffer_deinit(&pem);
    return status;
}

void signed_settings_destroy(struct signed_settings *settings)
{
    if (settings == NULL) {
        return;
    }
    for (size_t i = 0; i < settings->count; i++) {
        free(settings->all[i]);
    }
    signed_setting_verifier_destroy(settings->verifier);
    buffer_deinit(&settings->authority);
    free(settings->lineage);
    free(settings);
}

/* ---- the holder's cluster ---- */

const Zhurnal__V1__Lineage *signed_settings_lineage(const struct signed_settings *settings)
{
    return settings->lineage;
}

static bool is_same_list(const uint64_t *a, size_t a_count, const uint64_t *b, size_t b_count)
{
    return bytes_equal(bytes_of(a, a_count * sizeof *a), bytes_of(b, b_count * sizeof *b));
}

static bool is_same_lineage(const Zhurnal__V1__Lineage *a, const Zhurnal__V1__Lineage *b)
{
    return a->epoch == b->epoch && a->membership_index == b->membership_index &&
        is_same_list(a->members, a->n_members, b->members, b->n_members) &&
        is_same_list(
            a->earlier_epochs, a->n_earlier_epochs, b->earlier_epochs, b->n_earlier_epochs);
}

static uint64_t *copy_list(uint64_t *room, const uint64_t *list, size_t count)
{
    return count > 0 ? memcpy(room, list, count * sizeof *list) : room;
}

int signed_settings_set_lineage(
    struct signed_settings *settings, const Zhurnal__V1__Lineage *lineage)
{
    if (settings->lineage != NULL && is_same_lineage(settings->lineage, lineage)) {
        return STATUS_OK;
    }
    Zhurnal__V1__Lineage *copy =
        malloc(sizeof *copy + (lineage->n_members + lineage->n_earlier_epochs) * sizeof(uint64_t));
    if (copy == NULL) {
        return STATUS_NO_MEMORY;
    }
    *copy = *lineage;
    copy->base.n_unknown_fields = 0;
    copy->members = copy_list((uint64_t *)(copy + 1), lineage->members, lineage->n_members);
    copy->earlier_epochs = copy_list(
        copy->members + copy->n_members, lineage->earlier_epochs, lineage->n_earlier_epochs);
    free(settings->lineage);
    settings->lineage = copy;
    settings->lineage_changes++;
    return STATUS_OK;
}

static bool has_had(const Zhurnal__V1__Lineage *lineage, uint64_t epoch)
{
    enum { FIRST_EPOCH = 1 };
    return epoch == FIRST_EPOCH || epoch == lineage->epoch ||
        numbers_have(lineage->earlier_epochs, lineage->n_earlier_epochs, epoch);
}

/* Whether `heard` is older than the known lineage (the cluster's epochs and members). The known one
 * is unsigned and may come from a stolen node, so it wins only if it has all epochs of `heard`. One
 * from a file may be of a test restore, so any other epoch replaces it. */
static bool is_behind(const struct signed_settings *settings, const Zhurnal__V1__Lineage *heard)
{
    const Zhurnal__V1__Lineage *known = settings->lineage;
    bool has_all = known != NULL && has_had(known, heard->epoch);
    for (size_t i = 0; has_all && i < heard->n_earlier_epochs; i++) {
        has_all = has_had(known, heard->earlier_epochs[i]);
    }
    if (!has_all) {
        return false;
    }
    if (heard->epoch != known->epoch) {
        return settings->is_lineage_heard;
    }
    return heard->membership_index < known->membership_index ||
        heard->n_earlier_epochs < known->n_earlier_epochs;
}

int signed_settings_hear_lineage(
    struct signed_settings *settings, const Zhurnal__V1__Lineage *lineage)
{
    if (lineage == NULL || lineage->n_members == 0 || is_behind(settings, lineage)) {
        return STATUS_OK;
    }
    settings->is_lineage_heard = true;
    return signed_settings_set_lineage(settings, lineage);
}

/* Without a list of the cluster's epochs, ignore revocations that are tied to an epoch. They could
 * make us refuse the very nodes that can send that list. */
bool signed_settings_ignore(
    const struct signed_settings *settings, const struct signed_setting *item)
{
    const Zhurnal__V1__Lineage *lineage = settings->lineage;
    if (item->epoch == 0 || lineage == NULL) {
        return item->epoch != 0;
    }
    return !has_had(lineage, item->epoch) &&
        numbers_have(lineage->members, lineage->n_members, item->machine);
}

/* ---- searching ---- */

/* The position of the first item whose id is not below this one. */
static size_t position_of_id(
    const struct signed_settings *settings, const uint8_t id[SIGNED_SETTING_ID_SIZE])
{
    size_t low = 0;
    for (size_t high = settings->count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (memcmp(settings->all[middle]->id, id, SIGNED_SETTING_ID_SIZE) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static int compare_name(
    const struct signed_setting *item, enum identity_kind kind, const char *name)
{
    const struct identity *named = &item->certificate.identity;
    return named->kind != kind ? (int)named->kind - (int)kind : strcmp(named->name, name);
}

static size_t position_of_name(
    const struct signed_settings *settings, enum identity_kind kind, const char *name)
{
    size_t low = 0;
    for (size_t high = settings->revocation_count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (compare_name(settings->revocations[middle], kind, name) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

const struct signed_setting *signed_settings_find(
    const struct signed_settings *settings, struct bytes id)
{
    if (id.size != SIGNED_SETTING_ID_SIZE) {
        return NULL;
    }
    size_t at = position_of_id(settings, id.data);
    bool found =
        at < settings->count && memcmp(settings->all[at]->id, id.data, SIGNED_SETTING_ID_SIZE) == 0;
    return found ? settings->all[at] : NULL;
}

const struct signed_setting *signed_settings_revocation(
    const struct signed_settings *settings, enum identity_kind kind, const char *name)
{
    for (size_t at = position_of_name(settings, kind, name); at < settings->revocation_count &&
         compare_name(settings->revocations[at], kind, name) == 0;
         at++) {
        if (!signed_settings_ignore(settings, settings->revocations[at])) {
            return settings->revocations[at];
        }
    }
    return NULL;
}

const struct signed_setting *signed_settings_any_revocation(
    const struct signed_settings *settings, enum identity_kind kind, const char *name)
{
    size_t at = position_of_name(settings, kind, name);
    bool found =
        at < settings->revocation_count && compare_name(settings->revocations[at], kind, name) == 0;
    return found ? settings->revocations[at] : NULL;
}

const struct signed_setting *signed_settings_removal(
    const struct signed_settings *settings, const char *name)
{
    for (size_t i = 0; i < settings->count; i++) {
        if (settings->all[i]->is_removal &&
            compare_name(settings->all[i], IDENTITY_FRONTEND, name) == 0) {
            return settings->all[i];
        }
    }
    return NULL;
}

/* ---- adding ---- */

/* Two copies of the CA's directory may give two items the same number. Then the higher id wins, so
 * that all programs agree. */
static bool is_later(const struct signed_setting *a, const struct signed_setting *b)
{
    return a->number != b->number ? a->number > b->number
                                  : memcmp(a->id, b->id, SIGNED_SETTING_ID_SIZE) > 0;
}

/* Sorts by name. For one name, revocations for all epochs come first, and then the earliest. */
static bool comes_after(const struct signed_setting *a, const struct signed_setting *b)
{
    const int by_name = compare_name(a, b->certificate.identity.kind, b->certificate.identity.name);
    if (by_name != 0) {
        return by_name > 0;
    }
    return (a->epoch == 0) != (b->epoch == 0) ? a->epoch != 0 : is_later(a, b);
}

static void note_revocation(struct signed_settings *settings, const struct signed_setting *item)
{
    size_t at = settings->revocation_count++;
    for (; at > 0 && comes_after(settings->revocations[at - 1], item); at--) {
        settings->revocations[at] = settings->revocations[at - 1];
    }
    settings->revocations[at] = item;
}

static void insert(struct signed_settings *settings, struct signed_setting *item)
{
    assert(settings->count < SIGNED_SETTINGS_MAX);
    size_t at = position_of_id(settings, item->id);
    for (size_t i = settings->count++; i > at; i--) {
        settings->all[i] = settings->all[i - 1];
    }
    settings->all[at] = item;
    settings->certificate_count += signed_setting_der(item).size > 0;
    if (item->kind == SIGNED_REVOCATION) {
        note_revocation(settings, item);
    } else if (item->kind == SIGNED_RECIPIENT &&
        (settings->recipient == NULL || is_later(item, settings->recipient))) {
        settings->recipient = item;
    }
}

static int check_room(
    const struct signed_settings *settings, const struct signed_setting *item, struct error *err)
{
    if (signed_setting_der(item).size > 0 &&
        settings->certificate_count == SIGNED_SETTINGS_CERTIFICATES_MAX) {
        return error_set(err, STATUS_FULL, "the signed settings can hold at most %d certificates",
            SIGNED_SETTINGS_CERTIFICATES_MAX);
    }
    if (signed_setting_der(item).size == 0 &&
        settings->count - settings->certificate_count == SIGNED_SETTINGS_STATEMENTS_MAX) {
        return error_set(err, STATUS_FULL,
            "the signed settings can hold at most %d revocations, recipients and settings",
            SIGNED_SETTINGS_STATEMENTS_MAX);
    }
    return STATUS_OK;
}

int signed_settings_take(
    struct signed_settings *settings, struct signed_setting *item, struct error *err)
{
    bool is_new =
        signed_settings_find(settings, bytes_of(item->id, SIGNED_SETTING_ID_SIZE)) == NULL;
    int status = is_new ? check_room(settings, item, err) : STATUS_OK;
    if (is_new && status == STATUS_OK) {
        status = signed_setting_verify(settings->verifier, item, err);
    }
    if (is_new && status == STATUS_OK) {
        insert(settings, item);
    } else {
        free(item);
    }
    return status;
}

int signed_settings_add(
    struct signed_settings *settings, const Zhurnal__V1__Order *message, struct error *err)
{
    struct signed_setting *item;
    int status = signed_setting_parse(&item, message, err);
    return item != NULL ? signed_settings_take(settings, item, err) : status;
}

int signed_settings_add_der(struct signed_settings *settings, struct bytes der, struct error *err)
{
    Zhurnal__V1__Order message = ZHURNAL__V1__ORDER__INIT;
    /* The cast is safe: the message is only copied. */
    message.certificate = (ProtobufCBinaryData){.data = (uint8_t *)der.data, .len = der.size};
    return signed_settings_add(settings, &message, err);
}

int signed_settings_add_pem(struct signed_settings *settings, struct bytes pem, struct error *err)
{
    struct buffer der = {0};
    int status = certificate_to_der(pem, &der, err);
    if (status == STATUS_OK) {
        status = signed_settings_add_der(settings, buffer_bytes(&der), err);
    }
    buffer_deinit(&der);
    return status;
}

/* ---- reading ---- */

size_t signed_settings_count(const struct signed_settings *settings)
{
    return settings->count;
}

size_t signed_settings_version(const struct signed_settings *settings)
{
    return settings->count + settings->lineage_changes;
}

const struct signed_setting *signed_settings_at(
    const struct signed_settings *settings, size_t position)
{
    assert(position < settings->count);
    return settings->all[position];
}

bool signed_settings_includes(const struct signed_setting *item, bool with_limited)
{
    return with_limited || !identity_is_limited(&item->certificate.identity);
}

void signed_settings_digest(
    const struct signed_settings *settings, bool with_limited, uint8_t digest[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    for (size_t i = 0; i < settings->count; i++) {
        if (signed_settings_includes(settings->all[i], with_limited)) {
            sha256_update(&sha, settings->all[i]->id, SIGNED_SETTING_ID_SIZE);
        }
    }
    sha256_final(&sha, digest);
}

struct bytes signed_settings_authority_pem(const struct signed_settings *settings)
{
    return buffer_bytes(&settings->authority);
}

struct signed_setting_verifier *signed_settings_verifier(struct signed_settings *settings)
{
    return settings->verifier;
}

const struct signed_setting *signed_settings_recipient(const struct signed_settings *settings)
{
    return settings->recipient;
}

const struct signed_setting *signed_settings_value(
    const struct signed_settings *settings, const char *key)
{
    const struct signed_setting *last = NULL;
    for (size_t i = 0; i < settings->count; i++) {
        const struct signed_setting *item = settings->all[i];
        if (item->kind == SIGNED_VALUE && strcmp(item->key, key) == 0 &&
            (last == NULL || is_later(item, last))) {
            last = item;
        }
    }
    return last;
}

const struct signed_setting *signed_settings_takeover(const struct signed_settings *settings)
{
    const struct signed_setting *last = NULL;
    for (size_t i = 0; i < settings->count; i++) {
        const struct signed_setting *item = settings->all[i];
        if (item->kind == SIGNED_TAKEOVER && (last == NULL || is_later(item, last))) {
            last = item;
        }
    }
    return last;
}

const struct signed_setting *signed_settings_longest(
    const struct signed_settings *settings, const struct certificate *own, int64_t now_s)
{
    const struct signed_setting *longest = NULL;
    const struct certificate *best = own;
    for (size_t i = 0; i < settings->count; i++) {
        const struct certificate *other = &settings->all[i]->certificate;
        const bool is_better = other->not_after_s > best->not_after_s ||
            (other->not_after_s == best->not_after_s && other->host_count > best->host_count);
        if (signed_setting_der(settings->all[i]).size > 0 && is_better &&
            other->not_before_s <= now_s && certificate_can_replace(other, own)) {
            longest = settings->all[i];
            best = other;
        }
    }
    return longest;
}

bool signed_settings_certify(
    const struct signed_settings *settings, enum identity_kind kind, const char *name)
{
    for (size_t i = 0; i < settings->count; i++) {
        if (settings->all[i]->kind == SIGNED_CERTIFICATE &&
            compare_name(settings->all[i], kind, name) == 0) {
            return true;
        }
    }
    return false;
}
