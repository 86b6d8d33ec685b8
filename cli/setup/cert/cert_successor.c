/* zhurnalctl cert init --cluster: makes a new CA for an existing cluster. */
#include "base/directory.h"
#include "base/file.h"
#include "base/hex.h"
#include "cli/common/fingerprint.h"
#include "cli/common/json_out.h"
#include "cli/setup/cert/cert.h"

#include <stdio.h>
#include <time.h>
#include <unistd.h>

static const char *place(const char *dir, const char *name, char path[CLI_PATH_SIZE])
{
    (void)snprintf(path, CLI_PATH_SIZE, "%s/%s", dir, name);
    return path;
}

/* FINGERPRINT_FILE is written first, so that a half-made directory never looks like a usual CA. */
static int create(const char *dir, const uint8_t cluster[UUID_SIZE], struct error *err)
{
    static const char MARK[] = "This authority waits for zhurnalctl setup.\n";
    char path[CLI_PATH_SIZE];
    struct authority *authority = NULL;
    const bool is_begun = access(place(dir, FINGERPRINT_FILE, path), F_OK) == 0;
    if (access(place(dir, "ca.pem", path), F_OK) == 0 ||
        (!is_begun && access(place(dir, "ca.key", path), F_OK) == 0)) {
        return is_begun ? STATUS_OK
                        : error_set(err, STATUS_EXISTS,
                              "%s has a CA already: name a new directory by --tls", dir);
    }
    int status = directory_make_one(dir, err);
    if (status == STATUS_OK) {
        status = file_replace(
            place(dir, FINGERPRINT_FILE, path), bytes_of(MARK, sizeof MARK - 1), FILE_PRIVATE, err);
    }
    /* There is no ca.pem, so a leftover ca.key has never signed anything. */
    status = status == STATUS_OK ? file_remove(place(dir, "ca.key", path), err) : status;
    if (status == STATUS_OK) {
        status = authority_create(&authority, cluster, (int64_t)time(NULL), err);
    }
    status = status == STATUS_OK ? authority_save(authority, dir, err) : status;
    authority_destroy(authority);
    return status;
}

int cert_init_successor(const struct context *context, const char *id)
{
    uint8_t cluster[UUID_SIZE];
    char hex[2 * UUID_SIZE + 1];
    char path[CLI_PATH_SIZE];
    char fingerprint[FINGERPRINT_TEXT_SIZE];
    struct certificate made;
    struct error err;
    if (!hex_decode(id, cluster, sizeof cluster)) {
        say("--cluster is the id of the cluster, with 32 hexadecimal digits. zhurnalctl join "
            "prints it on each member");
        return EXIT_WRONG_USE;
    }
    if (create(context->tls, cluster, &err) != STATUS_OK ||
        certificate_describe(place(context->tls, "ca.pem", path), &made, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (memcmp(made.identity.cluster, cluster, sizeof cluster) != 0) {
        say("%s was made for another cluster: name a new directory by --tls", context->tls);
        return EXIT_REFUSED;
    }
    (void)hex_encode(cluster, sizeof cluster, hex);
    (void)fingerprint_text(made.key_sha256, fingerprint);
    if (context->json) {
        return json_out_print(json_pack("{ss ss}", "cluster", hex, "fingerprint", fingerprint));
    }
    printf("cluster %s: its new CA is in %s\n"
           "Run this as root on each member, and on each machine with a portal:\n"
           "    zhurnalctl join --new-authority %s\n"
           "Then give their codes to: zhurnalctl setup --tls %s HOST=CODE...\n",
        hex, context->tls, fingerprint, context->tls);
    return EXIT_OK;
}
