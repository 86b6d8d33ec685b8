/* zhurnalctl backup recipient: signs the setting with the public key that encrypts backups. */
#include "cli/client/settings_round.h"
#include "cli/common/json_out.h"
#include "cli/repair/backup.h"
#include "proto/codec/field_bytes.h"

#include <assert.h>
#include <unistd.h>

enum { KEY_TEXT_SIZE = 2 * SIGNED_RECIPIENT_SIZE + 1 };
static_assert((int)SIGNED_RECIPIENT_SIZE == (int)BACKUP_CIPHER_KEY_SIZE, "an order holds the key");

/* The directory's private key looks like a public one. If it were given as the recipient, it would
 * be published, and nobody could read the backups. */
static int check_against_directory(const char *directory, const uint8_t key[SIGNED_RECIPIENT_SIZE])
{
    char path[CLI_PATH_SIZE];
    uint8_t private_key[BACKUP_CIPHER_KEY_SIZE];
    struct error err;
    (void)snprintf(path, sizeof path, "%s/backup.key", directory != NULL ? directory : "");
    bool is_private = directory != NULL &&
        backup_cipher_key_read(path, private_key, &err) == STATUS_OK &&
        memcmp(private_key, key, sizeof private_key) == 0;
    sodium_memzero(private_key, sizeof private_key);
    if (is_private) {
        say("this is the private key, which must stay secret. Give its file instead: %s", path);
        return EXIT_WRONG_USE;
    }
    return EXIT_OK;
}

static int read_key(
    const struct context *context, const char *text, uint8_t key[SIGNED_RECIPIENT_SIZE])
{
    struct error err;
    if (hex_decode(text, key, SIGNED_RECIPIENT_SIZE)) {
        if (!backup_cipher_is_recipient(key)) {
            say("this recipient is not a valid public key: make one by zhurnalctl backup key FILE");
            return EXIT_WRONG_USE;
        }
        return check_against_directory(context->tls, key);
    }
    if (access(text, F_OK) != 0) {
        say("a recipient is the 64 digits that zhurnalctl backup key has printed, or the file that "
            "it has made, not '%s'",
            text);
        return EXIT_WRONG_USE;
    }
    say_if_key_is_open(text);
    return backup_cipher_key_public(text, key, &err) == STATUS_OK ? EXIT_OK : say_error(&err);
}

static bool is_key(ProtobufCBinaryData field, struct bytes key)
{
    return bytes_equal(field_bytes(field), key);
}

static void print_recipient(const struct settings_round *round)
{
    char text[KEY_TEXT_SIZE];
    const struct signed_setting *recipient = signed_settings_recipient(round->district.settings);
    const char *key =
        recipient != NULL ? hex_encode(recipient->recipient, SIGNED_RECIPIENT_SIZE, text) : NULL;
    if (round->context.json) {
        (void)json_out_print(json_pack("{ss ss?}", "order", "recipient", "key", key));
    } else if (key != NULL) {
        printf("Backups are encrypted for %s.\n", key);
    } else {
        (void)puts("The signed settings specify no recipient of backups.");
    }
    for (unsigned i = 0; recipient != NULL && i < ENDPOINTS_MAX; i++) {
        const Zhurnal__V1__StatusResponse *status = round->status[i];
        /* Warn if a node encrypts backups for a key that is not the signed one. Its answer may be
         * older than our new setting, so the signed key in that answer is accepted too. */
        if (status != NULL && status->orders != NULL && status->backup_recipient.len > 0 &&
            !is_key(
                status->backup_recipient, bytes_of(recipient->recipient, SIGNED_RECIPIENT_SIZE)) &&
            !is_key(status->backup_recipient, field_bytes(status->orders->recipient))) {
            say("the configuration of %s names another recipient, which takes precedence. Remove "
                "recipient there, and reload the node",
                round->context.endpoints[i]);
        }
    }
}

static int set_recipient(
    struct settings_round *round, const char *why, const uint8_t key[SIGNED_RECIPIENT_SIZE])
{
    struct error err;
    const struct signed_setting *present = signed_settings_recipient(round->district.settings);
    if (present != NULL && memcmp(present->recipient, key, SIGNED_RECIPIENT_SIZE) == 0 &&
        why != NULL && strcmp(why, present->why) != 0) {
        say("this is the recipient already, and that setting keeps its original --why");
    }
    if (signed_settings_set_recipient(district_settings_signer(&round->district, why), key, &err) !=
        STATUS_OK) {
        return say_error(&err);
    }
    int code = settings_round_spread(round);
    if (round->district.reached > 0) {
        print_recipient(round);
        settings_round_print(round);
    }
    return code;
}

int backup_recipient(
    const struct context *context, const struct backup_options *options, const char *text)
{
    static struct settings_round round;
    uint8_t key[SIGNED_RECIPIENT_SIZE];
    int code = text != NULL ? read_key(context, text, key) : EXIT_OK;
    if (code != EXIT_OK) {
        return code;
    }
    code = settings_round_open(&round, context, text != NULL);
    if (code == EXIT_OK && text != NULL) {
        code = set_recipient(&round, options->why, key);
    } else if (code == EXIT_OK) {
        print_recipient(&round);
    }
    settings_round_close(&round);
    return code;
}
