#include "rpc/orders/orders.h"

#include "rpc/certs/pem_file.h"

#include <assert.h>
#include <stdlib.h>

enum { ORDERS_MAX = ORDERS_CERTIFICATES_MAX + ORDERS_STATEMENTS_MAX };

struct orders {
    struct order_verifier *verifier;
    struct buffer authority;
    struct order *all[ORDERS_MAX]; /* Sorted by id. */
    size_t count, certificate_count;
    /* Every write asks for its caller's revocation, so these are sorted by kind and name. */
    const struct order *revocations[ORDERS_STATEMENTS_MAX];
    size_t revocation_count;
    const struct order *recipient;
    Zhurnal__V1__Lineage *lineage; /* One block, with its lists. */
    size_t lineage_changes;
    bool is_lineage_heard; /* From a node, and not from a file. */
};

int orders_create(struct orders **orders, struct bytes authority, struct error *err)
{
    *orders = NULL;
    struct orders *made = calloc(1, sizeof *made);
    if (made == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
    }
    int status = order_verifier_create(&made->verifier, authority, err);
    if (status == STATUS_OK &&
        buffer_append(&made->authority, authority.data, authority.size) != STATUS_OK) {
        status = error_set(err, STATUS_NO_MEMORY, "signed settings: out of memory");
    }
    if (status != STATUS_OK) {
        orders_destroy(made);
        return status;
    }
    *orders = made;
    return STATUS_OK;
}

int orders_create_for(struct orders **orders, const char *authority_path, struct error *err)
{
    struct buffer pem = {0};
    *orders = NULL;
    int status = pem_file_read(authority_path, &pem, err);
    if (status == STATUS_OK) {
        status = orders_create(orders, buffer_bytes(&pem), err);
        status = status == STATUS_OK ? status : error_wrap(err, status, "%s", authority_path);
    }
    buffer_deinit(&pem);
    return status;
}

void orders_destroy(struct orders *orders)
{
    if (orders == NULL) {
        return;
    }
    for (size_t i = 0; i < orders->count; i++) {
        free(orders->all[i]);
    }
    order_verifier_destroy(orders->verifier);
    buffer_deinit(&orders->authority);
    free(orders->lineage);
    free(orders);
}

/* ---- the holder's cluster ---- */

const Zhurnal__V1__Lineage *orders_lineage(const struct orders *orders)
{
    return orders->lineage;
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

int orders_set_lineage(struct orders *orders, const Zhurnal__V1__Lineage *lineage)
{
    if (orders->lineage != NULL && is_same_lineage(orders->lineage, lineage)) {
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
    free(orders->lineage);
    orders->lineage = copy;
    orders->lineage_changes++;
    return STATUS_OK;
}

static bool is_in(const uint64_t *list, size_t count, uint64_t wanted)
{
    for (size_t i = 0; i < count; i++) {
        if (list[i] == wanted) {
            return true;
        }
    }
    return false;
}

static bool has_had(const Zhurnal__V1__Lineage *lineage, uint64_t epoch)
{
    enum { FIRST_EPOCH = 1 };
    return epoch == FIRST_EPOCH || epoch == lineage->epoch ||
        is_in(lineage->earlier_epochs, lineage->n_earlier_epochs, epoch);
}

/* A lineage is not signed, and a stolen node may have told the known one. So it outranks another
 * only if it has all epochs of that one, and with them their revocations. A file may have the epoch
 * of a rehearsal, so any other epoch takes the place of that one. */
static bool is_behind(const struct orders *orders, const Zhurnal__V1__Lineage *heard)
{
    const Zhurnal__V1__Lineage *known = orders->lineage;
    bool has_all = known != NULL && has_had(known, heard->epoch);
    for (size_t i = 0; has_all && i < heard->n_earlier_epochs; i++) {
        has_all = has_had(known, heard->earlier_epochs[i]);
    }
    if (!has_all) {
        return false;
    }
    if (heard->epoch != known->epoch) {
        return orders->is_lineage_heard;
    }
    return heard->membership_index < known->membership_index ||
        heard->n_earlier_epochs < known->n_earlier_epochs;
}

int orders_hear_lineage(struct orders *orders, const Zhurnal__V1__Lineage *lineage)
{
    if (lineage == NULL || lineage->n_members == 0 || is_behind(orders, lineage)) {
        return STATUS_OK;
    }
    orders->is_lineage_heard = true;
    return orders_set_lineage(orders, lineage);
}

/* A holder without a lineage must not refuse the nodes that could tell it one. */
bool orders_ignore(const struct orders *orders, const struct order *order)
{
    const Zhurnal__V1__Lineage *lineage = orders->lineage;
    if (order->epoch == 0 || lineage == NULL) {
        return order->epoch != 0;
    }
    return !has_had(lineage, order->epoch) &&
        is_in(lineage->members, lineage->n_members, order->machine);
}

/* ---- searching ---- */

/* The position of the first order whose id is not below this one. */
static size_t position_of_id(const struct orders *orders, const uint8_t id[ORDER_ID_SIZE])
{
    size_t low = 0;
    for (size_t high = orders->count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (memcmp(orders->all[middle]->id, id, ORDER_ID_SIZE) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static int compare_name(const struct order *order, enum identity_kind kind, const char *name)
{
    const struct identity *named = &order->certificate.identity;
    return named->kind != kind ? (int)named->kind - (int)kind : strcmp(named->name, name);
}

static size_t position_of_name(
    const struct orders *orders, enum identity_kind kind, const char *name)
{
    size_t low = 0;
    for (size_t high = orders->revocation_count; low < high;) {
        size_t middle = low + (high - low) / 2;
        if (compare_name(orders->revocations[middle], kind, name) < 0) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

const struct order *orders_find(const struct orders *orders, struct bytes id)
{
    if (id.size != ORDER_ID_SIZE) {
        return NULL;
    }
    size_t at = position_of_id(orders, id.data);
    bool found = at < orders->count && memcmp(orders->all[at]->id, id.data, ORDER_ID_SIZE) == 0;
    return found ? orders->all[at] : NULL;
}

const struct order *orders_revocation(
    const struct orders *orders, enum identity_kind kind, const char *name)
{
    for (size_t at = position_of_name(orders, kind, name);
         at < orders->revocation_count && compare_name(orders->revocations[at], kind, name) == 0;
         at++) {
        if (!orders_ignore(orders, orders->revocations[at])) {
            return orders->revocations[at];
        }
    }
    return NULL;
}

const struct order *orders_any_revocation(
    const struct orders *orders, enum identity_kind kind, const char *name)
{
    size_t at = position_of_name(orders, kind, name);
    bool found =
        at < orders->revocation_count && compare_name(orders->revocations[at], kind, name) == 0;
    return found ? orders->revocations[at] : NULL;
}

const struct order *orders_removal(const struct orders *orders, const char *name)
{
    for (size_t i = 0; i < orders->count; i++) {
        if (orders->all[i]->is_removal &&
            compare_name(orders->all[i], IDENTITY_FRONTEND, name) == 0) {
            return orders->all[i];
        }
    }
    return NULL;
}

/* ---- adding ---- */

/* Two copies of the authority's directory may choose the same number. Then the id decides, so that
 * all holders agree. */
static bool is_later(const struct order *a, const struct order *b)
{
    return a->number != b->number ? a->number > b->number : memcmp(a->id, b->id, ORDER_ID_SIZE) > 0;
}

/* Of the revocations of one name, those that hold everywhere come first, and then the earliest. */
static bool comes_after(const struct order *a, const struct order *b)
{
    const int by_name = compare_name(a, b->certificate.identity.kind, b->certificate.identity.name);
    if (by_name != 0) {
        return by_name > 0;
    }
    return (a->epoch == 0) != (b->epoch == 0) ? a->epoch != 0 : is_later(a, b);
}

static void note_revocation(struct orders *orders, const struct order *order)
{
    size_t at = orders->revocation_count++;
    for (; at > 0 && comes_after(orders->revocations[at - 1], order); at--) {
        orders->revocations[at] = orders->revocations[at - 1];
    }
    orders->revocations[at] = order;
}

static void insert(struct orders *orders, struct order *order)
{
    assert(orders->count < ORDERS_MAX);
    size_t at = position_of_id(orders, order->id);
    for (size_t i = orders->count++; i > at; i--) {
        orders->all[i] = orders->all[i - 1];
    }
    orders->all[at] = order;
    orders->certificate_count += order_der(order).size > 0;
    if (order->kind == ORDER_REVOCATION) {
        note_revocation(orders, order);
    } else if (order->kind == ORDER_RECIPIENT &&
        (orders->recipient == NULL || is_later(order, orders->recipient))) {
        orders->recipient = order;
    }
}

static int check_room(const struct orders *orders, const struct order *order, struct error *err)
{
    if (order_der(order).size > 0 && orders->certificate_count == ORDERS_CERTIFICATES_MAX) {
        return error_set(err, STATUS_FULL, "the signed settings can hold at most %d certificates",
            ORDERS_CERTIFICATES_MAX);
    }
    if (order_der(order).size == 0 &&
        orders->count - orders->certificate_count == ORDERS_STATEMENTS_MAX) {
        return error_set(err, STATUS_FULL,
            "the signed settings can hold at most %d revocations, recipients and settings",
            ORDERS_STATEMENTS_MAX);
    }
    return STATUS_OK;
}

int orders_take(struct orders *orders, struct order *order, struct error *err)
{
    bool is_new = orders_find(orders, bytes_of(order->id, ORDER_ID_SIZE)) == NULL;
    int status = is_new ? check_room(orders, order, err) : STATUS_OK;
    if (is_new && status == STATUS_OK) {
        status = order_verify(orders->verifier, order, err);
    }
    if (is_new && status == STATUS_OK) {
        insert(orders, order);
    } else {
        free(order);
    }
    return status;
}

int orders_add(struct orders *orders, const Zhurnal__V1__Order *message, struct error *err)
{
    struct order *order;
    int status = order_parse(&order, message, err);
    return order != NULL ? orders_take(orders, order, err) : status;
}

int orders_add_der(struct orders *orders, struct bytes der, struct error *err)
{
    Zhurnal__V1__Order message = ZHURNAL__V1__ORDER__INIT;
    /* The cast is safe: the message is only copied. */
    message.certificate = (ProtobufCBinaryData){.data = (uint8_t *)der.data, .len = der.size};
    return orders_add(orders, &message, err);
}

int orders_add_pem(struct orders *orders, struct bytes pem, struct error *err)
{
    struct buffer der = {0};
    int status = certificate_to_der(pem, &der, err);
    if (status == STATUS_OK) {
        status = orders_add_der(orders, buffer_bytes(&der), err);
    }
    buffer_deinit(&der);
    return status;
}

/* ---- reading ---- */

size_t orders_count(const struct orders *orders)
{
    return orders->count;
}

size_t orders_version(const struct orders *orders)
{
    return orders->count + orders->lineage_changes;
}

const struct order *orders_at(const struct orders *orders, size_t position)
{
    assert(position < orders->count);
    return orders->all[position];
}

bool orders_includes(const struct order *order, bool with_limited)
{
    return with_limited || !identity_is_limited(&order->certificate.identity);
}

void orders_digest(const struct orders *orders, bool with_limited, uint8_t digest[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    for (size_t i = 0; i < orders->count; i++) {
        if (orders_includes(orders->all[i], with_limited)) {
            sha256_update(&sha, orders->all[i]->id, ORDER_ID_SIZE);
        }
    }
    sha256_final(&sha, digest);
}

struct bytes orders_authority_pem(const struct orders *orders)
{
    return buffer_bytes(&orders->authority);
}

struct order_verifier *orders_verifier(struct orders *orders)
{
    return orders->verifier;
}

const struct order *orders_recipient(const struct orders *orders)
{
    return orders->recipient;
}

const struct order *orders_setting(const struct orders *orders, const char *key)
{
    const struct order *last = NULL;
    for (size_t i = 0; i < orders->count; i++) {
        const struct order *order = orders->all[i];
        if (order->kind == ORDER_SETTING && strcmp(order->key, key) == 0 &&
            (last == NULL || is_later(order, last))) {
            last = order;
        }
    }
    return last;
}

const struct order *orders_takeover(const struct orders *orders)
{
    const struct order *last = NULL;
    for (size_t i = 0; i < orders->count; i++) {
        const struct order *order = orders->all[i];
        if (order->kind == ORDER_TAKEOVER && (last == NULL || is_later(order, last))) {
            last = order;
        }
    }
    return last;
}

const struct order *orders_longest(
    const struct orders *orders, const struct certificate *own, int64_t now_s)
{
    const struct order *longest = NULL;
    const struct certificate *best = own;
    for (size_t i = 0; i < orders->count; i++) {
        const struct certificate *other = &orders->all[i]->certificate;
        const bool is_better = other->not_after_s > best->not_after_s ||
            (other->not_after_s == best->not_after_s && other->host_count > best->host_count);
        if (order_der(orders->all[i]).size > 0 && is_better && other->not_before_s <= now_s &&
            certificate_can_replace(other, own)) {
            longest = orders->all[i];
            best = other;
        }
    }
    return longest;
}

bool orders_certify(const struct orders *orders, enum identity_kind kind, const char *name)
{
    for (size_t i = 0; i < orders->count; i++) {
        if (orders->all[i]->kind == ORDER_CERTIFICATE &&
            compare_name(orders->all[i], kind, name) == 0) {
            return true;
        }
    }
    return false;
}
