/* zhurnal-portal: people read and write the journal in a browser. */
#include "portal/api/accounts.h"
#include "portal/notices/courier.h"
#include "portal/portal.h"
#include "proto/base/hex.h"
#include "proto/base/uuid.h"
#include "proto/base/version.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { EXIT_USE = 2, DECIMAL = 10 };

static const char HELP[] =
    "zhurnal-portal --config FILE\n"
    "    Serves browsers until SIGTERM.\n"
    "zhurnal-portal init FILE\n"
    "    Makes the key that all portals of a school share.\n"
    "zhurnal-portal code --config FILE PERSON LOGIN\n"
    "    Prints a one-time code with which the person signs in under this login and chooses a\n"
    "    password. It replaces the person's password. A new school's head begins so.\n"
    "zhurnal-portal notice --config FILE ADDRESS\n"
    "    Sends a test message to an e-mail address or a number (+79281234567), and says what the\n"
    "    server answers.\n";

static int fail(const struct error *err)
{
    (void)fprintf(stderr, "zhurnal-portal: %s\n", err->text);
    return err->status == STATUS_INVALID ? EXIT_USE : EXIT_FAILURE;
}

/* ---- code ---- */

struct issue {
    struct portal *portal;
    struct error err;
};

static void on_issued(void *arg, const struct nodes_answer *answer)
{
    struct issue *issue = arg;
    if (answer->code != GRPC_OK) {
        (void)error_set(&issue->err, STATUS_DENIED, "%s", answer->sentence);
    }
    uv_stop(&issue->portal->loop);
}

static int issue_code(const char *config, const char *person, const char *login)
{
    static struct portal portal;
    char code[KEYS_CODE_SIZE];
    struct issue issue = {.portal = &portal};
    int status = portal_open(&portal, config, &issue.err);
    if (status == STATUS_OK) {
        keys_make_code(code);
        uint64_t id = strtoull(person, NULL, DECIMAL);
        const struct accounts_change change = {
            .actor = id, .person = id, .login = login, .secret = code, .one_time = true};
        accounts_set(&portal, &change, on_issued, &issue);
        (void)uv_run(&portal.loop, UV_RUN_DEFAULT);
    }
    portal_close(&portal);
    if (issue.err.status != STATUS_OK) {
        return fail(&issue.err);
    }
    printf("%s\n", code);
    return EXIT_SUCCESS;
}

/* ---- notice ---- */

static int hand_over(const struct portal_config *config, const char *address, struct error *err)
{
    struct courier_answer answer;
    uint8_t id[UUID_SIZE];
    struct courier_message message = {.channel = strchr(address, '@') != NULL ? COURIER_EMAIL
            : address[0] == '+'                                               ? COURIER_SMS
                                                                              : COURIER_APP,
        .address = address,
        .subject = "Проверка",
        .text = "Это проверка уведомлений школьного журнала."};
    if (!courier_has(config, message.channel) ||
        !courier_address_is_valid(message.channel, address)) {
        return error_set(err, STATUS_INVALID,
            "%s is no address, or [notices] has no server for such addresses", address);
    }
    struct courier *courier = courier_open(config, NULL);
    if (courier == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "out of memory");
    }
    random_bytes(id, sizeof id);
    (void)hex_encode(id, sizeof id, message.id);
    courier_send(courier, &message, &answer);
    courier_close(courier);
    return answer.outcome == COURIER_SENT ? STATUS_OK
                                          : error_set(err, STATUS_DENIED, "%s", answer.sentence);
}

/* Sends a test message at once, and says what the server answers. */
static int send_notice(const char *path, const char *address)
{
    static struct portal_config config;
    struct error err = {0};
    courier_library_init();
    int status = portal_config_read(&config, path, &err);
    if (status == STATUS_OK) {
        status = courier_check(&config, &err);
    }
    if (status == STATUS_OK) {
        status = hand_over(&config, address, &err);
    }
    if (status != STATUS_OK) {
        return fail(&err);
    }
    printf("the server has taken the message\n");
    return EXIT_SUCCESS;
}

/* ---- the other commands ---- */

static int init(const char *path)
{
    struct error err = {0};
    return keys_create(path, &err) == STATUS_OK ? EXIT_SUCCESS : fail(&err);
}

static int serve(const char *config)
{
    static struct portal portal;
    struct error err = {0};
    int status = portal_open(&portal, config, &err);
    if (status == STATUS_OK) {
        status = portal_serve(&portal, &err);
    }
    portal_close(&portal);
    return status == STATUS_OK ? EXIT_SUCCESS : fail(&err);
}

int main(int argc, char **argv)
{
    if (argc == 2 && strcmp(argv[1], "--help") == 0) {
        (void)fputs(HELP, stdout);
        return EXIT_SUCCESS;
    }
    if (argc == 3 && strcmp(argv[1], "--config") == 0) {
        return serve(argv[2]);
    }
    if (argc == 3 && strcmp(argv[1], "init") == 0) {
        return init(argv[2]);
    }
    if (argc == 5 && strcmp(argv[1], "notice") == 0 && strcmp(argv[2], "--config") == 0) {
        return send_notice(argv[3], argv[4]);
    }
    if (argc == 6 && strcmp(argv[1], "code") == 0 && strcmp(argv[2], "--config") == 0) {
        return issue_code(argv[3], argv[4], argv[5]);
    }
    (void)fputs(HELP, stderr);
    return EXIT_USE;
}
