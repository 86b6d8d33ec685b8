/* zhurnalctl cert log-key: makes the key that signs checkpoints, and gives it to all nodes. This
 * file also has the part of `cert issue` that copies the files of that key. */
#include "base/directory.h"
#include "base/node_name.h"
#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "cli/setup/cert/cert.h"
#include "rpc/certs/log_key.h"

#include <jansson.h>

#include <stdio.h>
#include <sys/stat.h>

/* ---- cert issue ---- */

/* Copies log.key, unless `to` has another kind of log.key, made by `cert issue --name log`. */
static int hand_on_private(
    const char *from, const char *to, const uint8_t cluster[UUID_SIZE], struct error *err)
{
    struct log_keys key;
    int status = log_key_read(to, cluster, &key, err);
    if (status == STATUS_OK || status == STATUS_NOT_FOUND) {
        status = log_key_read(from, cluster, &key, err);
    }
    status = status == STATUS_OK ? log_key_save(to, &key, err) : status;
    log_key_wipe(&key);
    return status;
}

void cert_hand_on_log_key(
    const char *from, const char *to, const uint8_t cluster[UUID_SIZE], bool is_node)
{
    struct note_keys keys;
    struct error err;
    if (directory_is_same(from, to)) {
        return;
    }
    int status = is_node ? hand_on_private(from, to, cluster, &err) : STATUS_NOT_FOUND;
    if (status == STATUS_NOT_FOUND) {
        status = log_key_read_public(from, &keys, &err);
        status = status == STATUS_OK ? log_key_save_public(to, &keys, &err) : status;
    }
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        say("the certificate is issued, but the key for checkpoints is not copied: %s", err.text);
    }
}

/* ---- the key of the directory ---- */

/* The state of giving the checkpoint key to all nodes. Do not move this struct in memory. */
struct giving {
    struct settings_round round;
    const char *dir;
    uint8_t cluster[UUID_SIZE];
    struct log_keys key;
    bool is_made;
    struct cli_table table;
    unsigned reached, refused;
};

/* Gets the key with which this endpoint signs. False: it has none, or has not answered. */
static bool key_at(const struct giving *giving, unsigned endpoint, struct note_key *key)
{
    const Zhurnal__V1__StatusResponse *status = giving->round.status[endpoint];
    return status != NULL && status->log_key[0] != '\0' &&
        note_key_parse(bytes_of_text(status->log_key), key, NULL) == STATUS_OK;
}

/* Adds the keys that the nodes sign with to log.pub, so that old checkpoints stay verifiable. */
static int list_keys_in_use(const struct giving *giving, struct error *err)
{
    struct note_keys keys;
    struct note_key key;
    int status = log_key_read_public(giving->dir, &keys, err);
    size_t before = keys.count;
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        return status;
    }
    for (unsigned i = 0; i < giving->round.context.endpoint_count; i++) {
        if (key_at(giving, i, &key) &&
            log_key_list(&keys, &key, giving->cluster, err) != STATUS_OK) {
            return STATUS_INVALID;
        }
    }
    return keys.count > before ? log_key_save_public(giving->dir, &keys, err) : STATUS_OK;
}

/* Whether log.pub exists or a node has a key. This copy of the directory may be out of date. */
static bool has_had_key(const struct giving *giving)
{
    struct note_keys keys;
    struct note_key key;
    bool has_had = log_key_read_public(giving->dir, &keys, NULL) != STATUS_NOT_FOUND;
    for (unsigned i = 0; i < giving->round.context.endpoint_count; i++) {
        has_had = has_had || key_at(giving, i, &key);
    }
    return has_had;
}

static int make_key(struct giving *giving, bool is_new)
{
    struct error err;
    if (giving->round.district.authority == NULL) {
        say("%s has no ca.key. The key for checkpoints is made in the CA's directory, so that it "
            "is kept with the other keys: give that directory with --tls",
            giving->dir);
        return EXIT_REFUSED;
    }
    if (!is_new && has_had_key(giving)) {
        say("the cluster has a key for checkpoints, but %s has no " LOG_KEY_FILE
            ". Copy that file from a node, or from a copy of the directory. If it is lost, make "
            "another key with --new",
            giving->dir);
        return EXIT_REFUSED;
    }
    giving->is_made = true;
    return list_keys_in_use(giving, &err) == STATUS_OK &&
            log_key_create(giving->dir, giving->cluster, &err) == STATUS_OK &&
            log_key_read(giving->dir, giving->cluster, &giving->key, &err) == STATUS_OK
        ? EXIT_OK
        : say_error(&err);
}

static int find_key(struct giving *giving, bool is_new)
{
    struct certificate authority;
    struct error err;
    if (certificate_parse(signed_settings_authority_pem(giving->round.district.settings),
            &authority, &err) != STATUS_OK) {
        return say_error(&err);
    }
    memcpy(giving->cluster, authority.identity.cluster, UUID_SIZE);
    int status =
        is_new ? STATUS_NOT_FOUND : log_key_read(giving->dir, giving->cluster, &giving->key, &err);
    if (status == STATUS_NOT_FOUND) {
        return make_key(giving, is_new);
    }
    if (status != STATUS_OK) {
        say("%s. Copy the file back from a node or from a copy of the directory, or make another "
            "key with --new",
            err.text);
    }
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

/* ---- the nodes ---- */

static void give(
    struct giving *giving, unsigned endpoint, const Zhurnal__V1__SetLogKeyRequest *request)
{
    struct settings_round *round = &giving->round;
    const Zhurnal__V1__StatusResponse *status = round->status[endpoint];
    const char *address = round->context.endpoints[endpoint];
    const char *result = "not reached";
    char name[NODE_NAME_SIZE];
    struct rpc_answer answer;
    enum grpc_code code = session_call_at(&round->session, endpoint, &request->base, 0, &answer);
    if (code == GRPC_OK) {
        const Zhurnal__V1__SetLogKeyResponse *response = (const void *)answer.message;
        result = response->changed ? "has the key now" : "had the key already";
        giving->reached++;
    } else if (code == GRPC_UNIMPLEMENTED) {
        result = "too old";
        say("the node at %s is too old for checkpoints: upgrade it, and run this again", address);
    } else {
        result = status != NULL ? "refused" : result;
        say("the node at %s does not have the key: %s", address, answer.sentence);
    }
    giving->refused += code != GRPC_OK && status != NULL;
    table_add(&giving->table, "%s\t%s\t%s", address,
        status != NULL ? node_name(status->node, name) : "-", result);
    rpc_answer_deinit(&answer);
}

static int give_to_all(struct giving *giving)
{
    char private_text[NOTE_KEY_TEXT_SIZE];
    struct buffer public_text = {0};
    Zhurnal__V1__SetLogKeyRequest request = ZHURNAL__V1__SET_LOG_KEY_REQUEST__INIT;
    if (log_key_public_text(&giving->key.keys, &public_text) != STATUS_OK ||
        buffer_append(&public_text, "", 1) != STATUS_OK) {
        buffer_deinit(&public_text);
        say("out of memory");
        return EXIT_REFUSED;
    }
    request.private_key = note_signer_text(&giving->key.signer, private_text);
    request.public_keys = (char *)public_text.bytes + public_text.begin;
    for (unsigned i = 0; giving->round.is_online && i < giving->round.context.endpoint_count; i++) {
        give(giving, i, &request);
    }
    explicit_bzero(private_text, sizeof private_text);
    buffer_deinit(&public_text);
    return EXIT_OK;
}

static void print(struct giving *giving, unsigned nodes)
{
    char key[NOTE_KEY_TEXT_SIZE];
    (void)note_key_text(&giving->key.signer.key, key);
    if (giving->round.context.json) {
        json_t *line = json_pack("{sssbsisi}", "key", key, "made", giving->is_made, "nodes",
            (int)nodes, "reached", (int)giving->reached);
        (void)json_out_print(line);
        return;
    }
    printf("The %skey for checkpoints is %s\n", giving->is_made ? "new " : "", key);
    if (giving->round.is_online) {
        (void)table_write(&giving->table, stdout);
        printf("%u of %u nodes have it.\n", giving->reached, nodes);
    }
    if (giving->is_made) {
        printf("Give %s/" LOG_KEY_PUBLIC_FILE " to each auditor, and put it and " LOG_KEY_FILE
               " into each other copy of %s.\n",
            giving->dir, giving->dir);
    }
}

static int finish(struct giving *giving)
{
    unsigned nodes = settings_round_count_nodes(&giving->round);
    print(giving, nodes);
    if (giving->reached == 0 && giving->refused == 0) {
        say("no node has the key from this run. Run zhurnalctl cert log-key again, without --new, "
            "with --endpoint and an operator's certificate. Or copy " LOG_KEY_FILE
            " and " LOG_KEY_PUBLIC_FILE " into an operator's directory, and run it there");
        return EXIT_UNREACHABLE;
    }
    if (giving->refused > 0 || giving->reached < nodes) {
        say("nodes do not pass the key on: run zhurnalctl cert log-key again, without --new, when "
            "the others can receive it");
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

int cert_log_key(const struct context *context, bool is_new)
{
    static struct giving giving;
    table_init(&giving.table, "endpoint\tnode\tresult");
    int code = settings_round_open(&giving.round, context, false);
    if (code == EXIT_OK) {
        giving.dir = context->tls;
        code = find_key(&giving, is_new);
    }
    code = code == EXIT_OK ? give_to_all(&giving) : code;
    code = code == EXIT_OK ? finish(&giving) : code;
    log_key_wipe(&giving.key);
    table_deinit(&giving.table);
    settings_round_close(&giving.round);
    return code;
}
