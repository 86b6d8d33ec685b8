#include "cli/repair/restored_orders.h"

#include "base/directory.h"
#include "base/file.h"
#include "base/time/time_text.h"
#include "cli/common/fingerprint.h"
#include "cli/common/json_out.h"
#include "journal/entry/entry.h"
#include "proto/codec/wire.h"
#include "rpc/orders/orders_file.h"

#include <stdlib.h>
#include <time.h>
#include <unistd.h>

enum {
    UNCHECKED_MAX = 64 << 20,
    ENTRY_DRAFT = 1, /* Fields of zhurnal.v1.Entry and Draft. */
    DRAFT_SCHOOL = 2,
    CALLER_SIZE = IDENTITY_NAME_SIZE + 16,
};

static int no_memory(struct error *err)
{
    return error_set(err, STATUS_NO_MEMORY, "%s", status_text(STATUS_NO_MEMORY));
}

/* ---- the directory ---- */

int restored_orders_open(
    struct restored_orders *restored, const struct context *context, const struct backup_head *head)
{
    char path[CLI_PATH_SIZE];
    struct certificate authority;
    memcpy(restored->cluster, head->cluster, UUID_SIZE);
    if (context->tls == NULL || directory_join(path, context->tls, "ca.pem") != STATUS_OK ||
        certificate_describe(path, &authority, NULL) != STATUS_OK) {
        return EXIT_OK; /* It may hold only backup.key. */
    }
    if (memcmp(authority.identity.cluster, head->cluster, UUID_SIZE) != 0) {
        char id[2 * UUID_SIZE + 1];
        say("%s is of another cluster than the backup, so its orders are left out, and setup will "
            "refuse the result with it. If the backup's directory is lost, make a new one by "
            "zhurnalctl cert init --cluster %s",
            context->tls, hex_encode(head->cluster, UUID_SIZE, id));
        return EXIT_OK;
    }
    struct context of_directory = *context;
    of_directory.ca = NULL;
    restored->has_directory = true;
    restored->is_new = directory_join(path, context->tls, FINGERPRINT_FILE) == STATUS_OK &&
        access(path, F_OK) == 0;
    memcpy(restored->key_sha256, authority.key_sha256, SHA256_SIZE);
    return district_orders_open(&restored->district, &of_directory, false);
}

void restored_orders_close(struct restored_orders *restored)
{
    district_orders_close(&restored->district);
    buffer_deinit(&restored->unchecked);
}

/* ---- the backup ---- */

static int keep_unchecked(
    struct restored_orders *restored, const struct order *order, struct error *err)
{
    struct buffer pem = {0};
    if (restored->unchecked.size > UNCHECKED_MAX) {
        return error_set(err, STATUS_TOO_LARGE,
            "the backup has too many orders to take them unchecked: give --tls with the cluster's "
            "ca.pem");
    }
    int status = orders_append_text(order, &restored->unchecked);
    if (order->kind == ORDER_TAKEOVER && !restored->has_directory) {
        /* The certificate of the new authority is recorded after its statements. */
        district_orders_close(&restored->district);
    }
    if (status == STATUS_OK && restored->district.orders == NULL &&
        order->kind == ORDER_AUTHORITY &&
        memcmp(order->certificate.identity.cluster, restored->cluster, UUID_SIZE) == 0) {
        status = certificate_to_pem(order_der(order), &pem, NULL);
        status = status == STATUS_OK
            ? orders_create(&restored->district.orders, buffer_bytes(&pem), NULL)
            : status;
    }
    buffer_deinit(&pem);
    return status == STATUS_NO_MEMORY ? no_memory(err) : STATUS_OK;
}

/* The directory cannot check what its successor has signed. So that counts on the word of a member,
 * and only until the directory's own orders go on: a stolen member must not end an authority. */
static int take_checked(
    struct restored_orders *restored, const struct order *order, bool by_node, struct error *err)
{
    struct orders *orders = restored->district.orders;
    int status = orders_add(orders, &order->message, err);
    if (status == STATUS_OK && by_node) {
        restored->has_signed = true;
        restored->replaced_ms = 0;
        buffer_deinit(&restored->unchecked);
    } else if (by_node && order_replaces(order, restored->key_sha256)) {
        restored->replaced_ms = order->number > 0 ? (int64_t)order->number : 1;
    }
    if (status == STATUS_INVALID && by_node && !restored->has_signed) {
        return keep_unchecked(restored, order, err);
    }
    return status;
}

/* Forged orders are passed over. */
static int take_order(
    struct restored_orders *restored, struct bytes encoded, bool by_node, struct error *err)
{
    struct order *order;
    int status = order_decode(&order, encoded, err);
    if (order != NULL) {
        status = restored->has_directory ? take_checked(restored, order, by_node, err)
                                         : keep_unchecked(restored, order, err);
        free(order);
    }
    return status == STATUS_INVALID || status == STATUS_FULL ? STATUS_OK : status;
}

/* Only the signature counts, so the verdict of the entry is not needed. */
int restored_orders_take(
    struct restored_orders *restored, const struct record *record, struct error *err)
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
    int status = decoded == STATUS_NO_MEMORY ? no_memory(err) : STATUS_OK;
    for (size_t i = 0; decoded == STATUS_OK && status == STATUS_OK && i < entry.draft->n_events;
         i++) {
        const Zhurnal__V1__Event *event = entry.draft->events[i];
        if (event->kind_case == ZHURNAL__V1__EVENT__KIND_ORDER_RECORDED) {
            const ProtobufCBinaryData order = event->order_recorded->order;
            const bool by_node =
                entry.principal != NULL && (int)entry.principal->kind == IDENTITY_NODE;
            status = take_order(restored, bytes_of(order.data, order.len), by_node, err);
        }
    }
    arena_reset(&arena);
    return status;
}

int restored_orders_end(struct restored_orders *restored, uint64_t node, struct error *err)
{
    struct orders *orders = restored->district.orders;
    char id[HEX_ID_SIZE];
    if (orders == NULL) {
        return STATUS_OK;
    }
    if (restored->replaced_ms != 0) {
        char day[TIME_TEXT_SIZE];
        return error_set(err, STATUS_DENIED,
            "the backup records that the authority of --tls was replaced on %s. Give the directory "
            "of the new one. If that is lost too, make another by zhurnalctl cert init --cluster",
            time_text(restored->replaced_ms, TIME_AS_DAY, day));
    }
    /* A successor may restore a backup from before its time. */
    restored->is_stranger = restored->has_directory && !restored->has_signed &&
        orders_takeover(orders) == NULL && (restored->unchecked.size > 0 || restored->is_new);
    if (orders_read_text(orders, buffer_bytes(&restored->unchecked), NULL, err) ==
        STATUS_NO_MEMORY) {
        return STATUS_NO_MEMORY;
    }
    return orders_revocation(orders, IDENTITY_NODE, hex_id(node, id)) == NULL
        ? STATUS_OK
        : error_set(err, STATUS_DENIED,
              "node %s is revoked, and portals would refuse it: give --node a new id", id);
}

int restored_orders_write(
    const struct restored_orders *restored, const char *data, struct error *err)
{
    char path[DIRECTORY_PATH_SIZE];
    if (directory_join(path, data, ORDERS_FILE) != STATUS_OK) {
        return error_set(err, STATUS_TOO_LARGE, "the path is too long: %s", data);
    }
    if (restored->has_directory && !restored->is_stranger) {
        return orders_save(restored->district.orders, path, err);
    }
    return restored->unchecked.size > 0
        ? file_replace(path, buffer_bytes(&restored->unchecked), FILE_OF_DIRECTORY_OWNER, err)
        : STATUS_OK;
}

/* ---- printing ---- */

static bool is_listed(const struct orders *orders, const struct order *order, bool revoked)
{
    const struct identity *identity = &order->certificate.identity;
    if (revoked) {
        return order == orders_revocation(orders, identity->kind, identity->name);
    }
    return order->kind == ORDER_CERTIFICATE && identity->kind != IDENTITY_NODE &&
        order->certificate.not_after_s > (int64_t)time(NULL) && !orders_revoked(orders, identity);
}

/* Sets next to the name that sorts first behind `after`. Returns false if there is none. */
static bool find_next(
    const struct orders *orders, bool revoked, const char *after, char next[CALLER_SIZE])
{
    next[0] = '\0';
    for (size_t i = 0; orders != NULL && i < orders_count(orders); i++) {
        char caller[CALLER_SIZE];
        const struct identity *identity = &orders_at(orders, i)->certificate.identity;
        if (!is_listed(orders, orders_at(orders, i), revoked)) {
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

json_t *restored_orders_json(const struct restored_orders *restored, bool revoked)
{
    char last[CALLER_SIZE] = "";
    char next[CALLER_SIZE];
    json_t *names = json_array();
    while (find_next(restored->district.orders, revoked, last, next)) {
        if (json_array_append_new(names, json_out_text(next)) != 0) {
            json_decref(names);
            return NULL;
        }
        memcpy(last, next, sizeof last);
    }
    return names;
}

/* head is printed before the first name. Returns how many there are. */
static unsigned print_names(const struct orders *orders, bool revoked, const char *head)
{
    char last[CALLER_SIZE] = "";
    char next[CALLER_SIZE];
    unsigned count = 0;
    for (; find_next(orders, revoked, last, next); count++) {
        printf("%s    %s\n", count == 0 ? head : "", next);
        memcpy(last, next, sizeof last);
    }
    return count;
}

void restored_orders_advise(const struct restored_orders *restored, FILE *out)
{
    char id[2 * UUID_SIZE + 1];
    char fingerprint[FINGERPRINT_TEXT_SIZE];
    if (restored->is_stranger && restored->is_new) {
        (void)fprintf(out,
            "The directory of --tls is a new authority. So on the machine with this data, run:\n"
            "    zhurnalctl join --new-authority %s\n",
            fingerprint_text(restored->key_sha256, fingerprint));
    } else if (restored->is_stranger || !restored->has_directory) {
        (void)fprintf(out,
            "setup needs the directory of this backup's authority%s. If that is lost:\n"
            "    zhurnalctl cert init --tls NEW --cluster %s\n",
            restored->is_stranger ? ", and --tls names another" : "",
            hex_encode(restored->cluster, UUID_SIZE, id));
    }
}

void restored_orders_print(const struct restored_orders *restored)
{
    const struct orders *orders = restored->district.orders;
    unsigned admitted = print_names(orders, false, "It will admit these callers:\n");
    if (print_names(orders, true, "These are revoked:\n") == 0) {
        (void)puts("Nobody is revoked.");
    }
    printf("It %s certificate of the authority. If one is stolen: zhurnalctl cert revoke\n",
        admitted > 0 ? "also admits any other" : "will admit any");
    if (!restored->has_directory) {
        (void)puts(
            "Revocations after this backup are missing. To add them, give --tls with the "
            "authority's\ndirectory, or run zhurnalctl cert list with it as soon as the node "
            "has started.");
    }
}
