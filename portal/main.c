/* zhurnal-portal: people read and write the journal in a browser. */
#include "base/config/option_rows.h"
#include "base/hex.h"
#include "base/uuid.h"
#include "base/version.h"
#include "base/wall_clock.h"
#include "portal/auth/accounts.h"
#include "portal/auth/proxy.h"
#include "portal/check.h"
#include "portal/notifications/cluster_mail.h"
#include "portal/notifications/courier.h"
#include "portal/site.h"
#include "proto/credentials/card_entry.h"
#include "rpc/cluster/signed_settings/settings.h"
#include "rpc/cluster/signed_settings/settings_file.h"

#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { EXIT_USE = 2, DECIMAL = 10 };

static const char HELP[] =
    "zhurnal-portal, the web server of the school journal\n"
    "\n"
    "  zhurnal-portal --config FILE\n"
    "      Runs the web server until it receives SIGTERM. SIGHUP reloads FILE and the\n"
    "      certificates. \"man zhurnal-portal\" describes the configuration.\n"
    "  zhurnal-portal --check --config FILE\n"
    "      Reports every error in FILE and in the files that it refers to. It changes\n"
    "      nothing.\n"
    "  zhurnal-portal init FILE\n"
    "      Creates the secret key that all portals of a school share.\n"
    "  zhurnal-portal code --config FILE [--school N] [--card] PERSON LOGIN\n"
    "      Prints a one-time code for the person with the id PERSON, who uses it to\n"
    "      sign in as LOGIN and choose a password. The old password stops working.\n"
    "      This is how the head of a new school first signs in. A portal that serves\n"
    "      all schools requires --school. With --card, a head also gets a new card of\n"
    "      sign-in codes, and the old card stops working.\n"
    "  zhurnal-portal bind --config FILE [--school N] PERSON NAME\n"
    "      Links a user name at an external identity provider to the person's\n"
    "      account. The person's password stops working. The configuration must have\n"
    "      bound_logins = yes in the section [proxy].\n"
    "  zhurnal-portal notice --config FILE ADDRESS\n"
    "      Sends a test message to an e-mail address, a phone number\n"
    "      (+79281234567) or the number of a chat in the district's messenger, and\n"
    "      prints the server's response.\n"
    "\n"
    "  --help, --version\n";

static char program[] = "zhurnal-portal";

static int fail(const struct error *err)
{
    (void)fprintf(stderr, "zhurnal-portal: %s\n", err->text);
    return err->status == STATUS_INVALID ? EXIT_USE : EXIT_FAILURE;
}

struct invocation {
    const struct portal_config *config;
    const char *config_path;
    const char *school; /* NULL: not given. */
    bool gives_card;
    char **operands;
};

/* ---- code and bind ---- */

#define WHERE_IDS_ARE ": zhurnalctl school list and import --found print the id of the head"

struct issue {
    struct portal *portal;
    struct error err;
};

static void on_issued(void *arg, const struct nodes_answer *answer)
{
    struct issue *issue = arg;
    if (answer->code != GRPC_OK) {
        (void)error_set(&issue->err, STATUS_DENIED, "%s%s", answer->sentence,
            strcmp(answer->sentence, ACCOUNTS_NO_ROLE) == 0 ? WHERE_IDS_ARE : "");
    }
    uv_stop(issue->portal->loop);
}

static int choose_school(const struct invocation *asked, uint64_t *school, struct error *err)
{
    char *end = NULL;
    uint64_t own = asked->config->school;
    *school = asked->school != NULL ? strtoull(asked->school, &end, DECIMAL) : own;
    if (*school == 0 || (end != NULL && *end != '\0')) {
        return error_set(err, STATUS_INVALID, "name the school by its number: --school 77");
    }
    return own == 0 || own == *school
        ? STATUS_OK
        : error_set(err, STATUS_INVALID, "this portal serves only school %" PRIu64, own);
}

/* Issue the card before the one-time code, so that the password remains if the card is refused. */
static bool issue_card(struct issue *issue, uint64_t head, struct card_entry *entry)
{
    card_entry_make(entry, &(struct keys_owner){issue->portal->config.school, head});
    nodes_append(issue->portal->cluster, &entry->builder.request.base, on_issued, issue);
    (void)uv_run(issue->portal->loop, UV_RUN_DEFAULT);
    return issue->err.status == STATUS_OK;
}

/* Records a one-time code for the login. For a login linked to a proxy, nobody sees the code. */
static int set_code(const struct invocation *asked, const char *login)
{
    static struct site site;
    char code[KEYS_CODE_SIZE];
    struct card_entry card;
    struct issue issue = {0};
    uint64_t school;
    if (choose_school(asked, &school, &issue.err) != STATUS_OK) {
        return fail(&issue.err);
    }
    const uint64_t id = strtoull(asked->operands[0], NULL, DECIMAL);
    if (id == 0) {
        (void)error_set(&issue.err, STATUS_DENIED, "PERSON must be a number" WHERE_IDS_ARE);
        return fail(&issue.err);
    }
    if (site_open(&site, asked->config, &issue.err) == STATUS_OK &&
        site_open_school(&site, school, &issue.portal, &issue.err) == STATUS_OK) {
        keys_make_code(code);
        const struct accounts_change change = {
            .actor = id, .person = id, .login = login, .secret = code, .one_time = true};
        if (!asked->gives_card || issue_card(&issue, id, &card)) {
            accounts_set(issue.portal, &change, on_issued, &issue);
            (void)uv_run(&site.loop, UV_RUN_DEFAULT);
        }
        if (issue.err.status == STATUS_OK && !keys_is_bound(login)) {
            printf("%s\n", code);
        }
        if (issue.err.status == STATUS_OK && asked->gives_card) {
            card_entry_print(&issue.portal->keys, &card.card, stdout);
        }
    }
    site_close(&site);
    return issue.err.status == STATUS_OK ? EXIT_SUCCESS : fail(&issue.err);
}

static int issue_code(const struct invocation *asked)
{
    return set_code(asked, asked->operands[1]);
}

static int bind_name(const struct invocation *asked)
{
    char login[SESSION_LOGIN_SIZE];
    struct error err = {0};
    if (!asked->config->bound_logins) {
        (void)error_set(&err, STATUS_INVALID, "set bound_logins = yes under [proxy] first");
    } else if (!proxy_bound_login(asked->operands[1], login)) {
        (void)error_set(&err, STATUS_INVALID,
            "write the name as the proxy sends it: 1 to 98 characters of ASCII");
    }
    return err.status == STATUS_OK ? set_code(asked, login) : fail(&err);
}

/* ---- the command `notice` ---- */

static int hand_over(struct portal_config *config, const char *address, struct error *err)
{
    struct courier_answer answer;
    uint8_t id[UUID_SIZE];
    struct courier_message message = {.channel = strchr(address, '@') != NULL ? COURIER_EMAIL
            : address[0] == '+'                                               ? COURIER_SMS
                                                                              : COURIER_APP,
        .address = address,
        .use = MAILBOX_ALERT,
        .subject = "Проверка",
        .text = "Это проверка уведомлений школьного журнала."};
    if (!courier_address_is_valid(message.channel, address) ||
        (message.channel == COURIER_APP && !courier_has(config, COURIER_APP))) {
        const char *messenger = courier_has(config, COURIER_APP) ? config->of_app.name : "";
        return error_set(err, STATUS_INVALID,
            "%s is neither an address such as you@example.org nor a phone number such as "
            "+79281234567%s%s",
            address, messenger[0] != '\0' ? " nor the number of a chat in " : "", messenger);
    }
    if (!courier_has(config, message.channel)) {
        return error_set(err, STATUS_INVALID,
            "[notices] has no server for %s. Nor has this portal received one in the cluster's "
            "setting mail",
            courier_channel_name(message.channel));
    }
    struct mailbox *mailbox = mailbox_create();
    struct courier *courier = mailbox != NULL ? courier_open(config, NULL) : NULL;
    if (courier == NULL) {
        mailbox_destroy(mailbox);
        return error_no_memory(err);
    }
    mailbox_configure(
        mailbox, config, wall_clock_ms()); /* Loads a saved block by the mail provider. */
    random_bytes(id, sizeof id);
    (void)hex_encode(id, sizeof id, message.id);
    courier_send(courier, &message, &answer);
    courier_close(courier);
    mailbox_destroy(mailbox);
    return answer.outcome == COURIER_SENT ? STATUS_OK
                                          : error_set(err, STATUS_DENIED, "%s", answer.sentence);
}

/* Adds the cluster's setting `mail`, from the signed settings that the portal has saved. */
static int add_cluster_mail(struct portal_config *config, struct error *err)
{
    struct signed_settings *settings;
    if (config->settings[0] == '\0' || settings_overridden(config->configured, SETTING_MAIL)) {
        return STATUS_OK;
    }
    int status = signed_settings_create_for(&settings, config->authority, err);
    status =
        status == STATUS_OK ? signed_settings_load(settings, config->settings, NULL, err) : status;
    status = status == STATUS_OK ? cluster_mail_take(config, settings, 0, err) : status;
    signed_settings_destroy(settings);
    return status;
}

/* Sends a test message at once, and says what the server answers. */
static int send_notification(const struct invocation *asked)
{
    static struct portal_config config;
    struct error err = {0};
    config = *asked->config;
    tls_library_init();
    if (add_cluster_mail(&config, &err) != STATUS_OK ||
        hand_over(&config, asked->operands[0], &err) != STATUS_OK) {
        return fail(&err);
    }
    printf("the server has accepted the message\n");
    return EXIT_SUCCESS;
}

/* ---- the other commands ---- */

static int init(const struct invocation *asked)
{
    struct error err = {0};
    return keys_create(asked->operands[0], &err) == STATUS_OK ? EXIT_SUCCESS : fail(&err);
}

static int serve(const struct invocation *asked)
{
    static struct site site;
    struct error err = {0};
    int status = site_open(&site, asked->config, &err);
    if (status == STATUS_OK) {
        status = site_serve(&site, asked->config_path, &err);
    }
    site_close(&site);
    return status == STATUS_OK ? EXIT_SUCCESS : fail(&err);
}

/* ---- the command line ---- */

static const struct portal_command {
    const char *name, *usage;
    int operands;
    bool has_config;
    int (*run)(const struct invocation *asked);
} commands[] = {
    {"", "[--check] --config FILE", 0, true, serve},
    {"init", "init FILE", 1, false, init},
    {"code", "code --config FILE [--school N] [--card] PERSON LOGIN", 2, true, issue_code},
    {"bind", "bind --config FILE [--school N] PERSON NAME", 2, true, bind_name},
    {"notice", "notice --config FILE ADDRESS", 1, true, send_notification},
};

static const struct portal_command *find(const char *name)
{
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        if (strcmp(commands[i].name, name) == 0) {
            return &commands[i];
        }
    }
    return NULL;
}

/* A login or the address of an app may begin with a dash, and is then no option. For `COMMAND
 * --config FILE OPERAND…`, returns how many last arguments are not searched for options. */
static int literal_operands(int argc, char **argv)
{
    enum { BEFORE = 4 };
    const struct portal_command *command = argc > BEFORE ? find(argv[1]) : NULL;
    int before = argc > BEFORE + 2 && strcmp(argv[BEFORE], "--school") == 0 ? BEFORE + 2 : BEFORE;
    if (command != NULL && argc > before + command->operands &&
        strcmp(argv[before], "--card") == 0) {
        before++;
    }
    bool is_plain = command != NULL && argc == before + command->operands &&
        strcmp(argv[2], "--config") == 0 && strcmp(argv[argc - 1], "--help") != 0;
    return is_plain ? command->operands : 0;
}

static int run(const struct portal_command *command, struct invocation *asked, bool check)
{
    static struct portal_config config;
    struct config_file file = {.program = program, .path = asked->config_path, .messages = stderr};
    if (command->has_config) {
        courier_library_init();
        portal_config_read(&config, &file);
        courier_check(&config, &file);
    }
    if (check && file.is_read) {
        portal_check(&config, &file);
        return config_check_end(&file) ? EXIT_SUCCESS : EXIT_USE;
    }
    asked->config = &config;
    return file.faults == 0 ? command->run(asked) : EXIT_USE;
}

int main(int argc, char **argv)
{
    const char *path = NULL;
    const char *school = NULL;
    bool check = false;
    bool card = false;
    bool help = false;
    bool version = false;
    const struct option_row options[] = {
        {"config", .text = &path},
        {"school", .text = &school},
        {"card", .flag = &card},
        {"check", .flag = &check},
        {"help", .flag = &help, .ends = true},
        {"h", .flag = &help, .ends = true},
        {"version", .flag = &version, .ends = true},
        {0},
    };
    const struct option_rows rows = {.own = options, .command = program};
    struct error err;
    int first;
    (void)signal(SIGPIPE, SIG_IGN); /* A node or a browser may close its connection. */
    argv[0] = program;              /* getopt_long() begins its messages with argv[0]. */
    if (option_rows_read(&rows, argc - literal_operands(argc, argv), argv, &first, &err) !=
        STATUS_OK) {
        return fail(&err);
    }
    if (version) {
        return printf("%s %s\n", program, zhurnal_version) < 0;
    }
    if (help || argc == 1) {
        (void)fputs(HELP, help ? stdout : stderr);
        return help ? EXIT_SUCCESS : EXIT_USE;
    }
    const char *name = first < argc ? argv[first++] : "";
    const struct portal_command *command = find(name);
    if (command == NULL && check && path == NULL) {
        (void)error_set(&err, STATUS_INVALID, "to check this file, write --config %.200s", name);
        return fail(&err);
    }
    if (command == NULL) {
        (void)error_set(&err, STATUS_INVALID, "there is no command '%.80s': see --help", name);
        return fail(&err);
    }
    if (argc - first != command->operands || (path != NULL) != command->has_config ||
        (check && command->run != serve) || (card && command->run != issue_code) ||
        (school != NULL && command->run != issue_code && command->run != bind_name)) {
        (void)error_set(&err, STATUS_INVALID, "the usage is: %s %s", program, command->usage);
        return fail(&err);
    }
    struct invocation asked = {
        .config_path = path, .school = school, .gives_card = card, .operands = argv + first};
    return run(command, &asked, check);
}
