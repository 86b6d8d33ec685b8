#include "node/service/signing.h"

#include "node/service/read.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <stdio.h>

/* ---- the files ---- */

static const char *directory_of(const char *path, char out[DIRECTORY_PATH_SIZE])
{
    const char *slash = strrchr(path, '/');
    (void)snprintf(out, DIRECTORY_PATH_SIZE, "%.*s", slash != NULL ? (int)(slash - path) : 1,
        slash != NULL ? path : ".");
    return out;
}

static bool is_newer(const struct log_keys *key, const struct log_keys *other)
{
    return log_key_place(&key->keys, &key->signer.key) >
        log_key_place(&key->keys, &other->signer.key);
}

static void explain(struct error *failure, int status, const struct error *why)
{
    error_set(failure, STATUS_PRECONDITION,
        "the node %s%s. Give it the key, with the CA's directory: zhurnalctl cert log-key",
        status == STATUS_NOT_FOUND ? "has no " LOG_KEY_FILE " to sign checkpoints with"
                                   : "cannot use its key for checkpoints: ",
        status == STATUS_NOT_FOUND ? "" : why->text);
}

/* If the key from SetLogKey is damaged, the key beside the certificate may be a stolen one that was
 * replaced. So the node then signs nothing. */
int signing_read(
    struct signing *signing, const struct node_config *config, const uint8_t cluster[UUID_SIZE])
{
    char beside[DIRECTORY_PATH_SIZE];
    struct log_keys given;
    struct error why;
    struct error why_given;
    int status = log_key_read(directory_of(config->key, beside), cluster, &signing->key, &why);
    int of_given = log_key_read(config->data, cluster, &given, &why_given);
    if (of_given == STATUS_OK && (status != STATUS_OK || !is_newer(&signing->key, &given))) {
        signing->key = given;
        status = STATUS_OK;
    } else if (of_given != STATUS_OK && of_given != STATUS_NOT_FOUND) {
        status = of_given;
        why = why_given;
    }
    log_key_wipe(&given);
    signing->has_key = status == STATUS_OK;
    signing->failure = (struct error){0};
    signing->verifier[0] = '\0';
    if (signing->has_key) {
        (void)note_key_text(&signing->key.signer.key, signing->verifier);
    } else {
        log_key_wipe(&signing->key);
        explain(&signing->failure, status, &why);
    }
    return status;
}

void signing_load(struct service *service)
{
    struct signing *signing = &service->signing;
    char before[NOTE_KEY_TEXT_SIZE];
    memcpy(before, signing->verifier, sizeof before);
    (void)signing_read(signing, service->config, service->store->state.identity.cluster);
    if (!signing->has_key) {
        log_info("%s", signing->failure.text);
    } else if (strcmp(before, signing->verifier) != 0) {
        log_info("the node signs checkpoints: key=%s", signing->verifier);
    }
}

/* ---- SetLogKey ---- */

struct key_read {
    struct read read;
    struct log_keys key;
    bool is_saving;
};

static bool has_already(const struct signing *signing, const struct log_keys *key)
{
    bool has = signing->has_key && note_key_equal(&signing->key.signer.key, &key->signer.key) &&
        signing->key.keys.count == key->keys.count;
    for (size_t i = 0; has && i < key->keys.count; i++) {
        has = note_key_equal(&signing->key.keys.keys[i], &key->keys.keys[i]);
    }
    return has;
}

/* Refuses a key from an old copy of the CA's directory, which does not list the present key. That
 * could bring back a stolen key, or make the node forget the key of its checkpoints so far. */
static int check_key(const struct signing *signing, const struct log_keys *key, struct error *err)
{
    if (signing->is_saving) {
        return error_set(err, STATUS_BUSY, "the node saves another key just now: try again");
    }
    const struct note_key *present = &signing->key.signer.key;
    return signing->has_key &&
            (log_key_place(&key->keys, present) == key->keys.count || is_newer(&signing->key, key))
        ? error_set(err, STATUS_PRECONDITION,
              "the node has a newer key than this one. Use the copy of the directory that has that "
              "key, or make another: zhurnalctl cert log-key --new")
        : STATUS_OK;
}

static void answer(struct rpc_call *call, bool changed)
{
    Zhurnal__V1__SetLogKeyResponse response = ZHURNAL__V1__SET_LOG_KEY_RESPONSE__INIT;
    response.changed = changed;
    if (rpc_call_send(call, &response.base) == STATUS_OK) {
        rpc_call_finish(call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
}

/* Saves the key. This runs on the pool, because it flushes files. */
static int save(struct read *read, const struct journal_reader *reader)
{
    const struct key_read *own = (const struct key_read *)read;
    (void)reader;
    return log_key_save(read->service->config->data, &own->key, &read->err);
}

static void finish_saving(struct key_read *own)
{
    if (own->is_saving) {
        own->is_saving = own->read.service->signing.is_saving = false;
        signing_load(own->read.service);
    }
}

static void on_saved(struct read *read)
{
    finish_saving((struct key_read *)read);
    answer(read->call, true);
}

/* The key's files may have been written even if the call has ended early. */
static void on_end(struct read *read)
{
    struct key_read *own = (struct key_read *)read;
    finish_saving(own);
    log_key_wipe(&own->key);
}

static const struct read_hooks hooks = {.run = save, .done = on_saved, .end = on_end};

static int take_key(struct key_read *own, const Zhurnal__V1__SetLogKeyRequest *request)
{
    struct read *read = &own->read;
    if (read->caller.kind != IDENTITY_OPERATOR) {
        return error_set(&read->err, STATUS_DENIED, "only an operator gives a node its key");
    }
    int status =
        log_key_parse(bytes_of_text(request->private_key), bytes_of_text(request->public_keys),
            read->service->store->state.identity.cluster, &own->key, &read->err);
    return status == STATUS_OK ? check_key(&read->service->signing, &own->key, &read->err) : status;
}

static void on_set(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct key_read *own = read_begin(call, message, &hooks, sizeof *own);
    if (own == NULL) {
        return;
    }
    struct signing *signing = &own->read.service->signing;
    if (take_key(own, (const void *)message) != STATUS_OK) {
        const struct error err = own->read.err; /* The read is freed when the call ends. */
        rpc_call_fail(call, &err);
    } else if (has_already(signing, &own->key)) {
        answer(call, false);
    } else {
        log_info(
            "an operator gives the node a key for checkpoints: name=%s", own->read.caller.name);
        own->is_saving = signing->is_saving = true;
        read_at(&own->read, 0);
    }
}

static const struct rpc_method method = {.path = "/zhurnal.v1.ClusterService/SetLogKey",
    .kind = RPC_UNARY,
    .request_max = SERVICE_QUERY_MAX,
    .request = &zhurnal__v1__set_log_key_request__descriptor,
    .on_message = on_set,
    .on_done = read_on_done};

int service_signing_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, &method, 1, service);
}
