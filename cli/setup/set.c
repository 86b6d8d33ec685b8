/* zhurnalctl set: lists and changes the signed settings of the cluster. */
#include "base/file.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "cli/client/sealed_settings.h"
#include "cli/client/settings_round.h"
#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "cli/setup/cert/cert.h"
#include "proto/channels/channel_setting.h"
#include "rpc/cluster/health/health.h"
#include "rpc/cluster/signed_settings/settings.h"

#include <stdio.h>

enum { MAIL_FILE_MAX = 16 << 10, SHOWN_SIZE = 400, ADDRESSES_MAX = 8 };

static struct {
    const char *from, *why;
    bool unset, confirm;
    enum setting_id id; /* SETTING_COUNT: the command only lists. */
    const char *value;
    char addresses[2 * ADDRESSES_MAX * MAIL_SETTING_VALUE_SIZE];
    uint8_t sealed[MAIL_SETTING_SEALED_SIZE];
    bool is_on_by_default[SETTING_COUNT];
    struct settings_round round;
} set;

/* ---- the command line ---- */

/* Joins the addresses. Truncation is harmless: a later check refuses a list of that length. */
static const char *join_addresses(int count, char **addresses)
{
    for (int i = 0; i < count; i++) {
        const size_t used = strlen(set.addresses);
        (void)snprintf(set.addresses + used, sizeof set.addresses - used, "%s%s", i > 0 ? " " : "",
            addresses[i]);
    }
    return set.addresses;
}

/* No message quotes an operand, because somebody may have typed a password there. */
static int read_operands(int argc, char **argv)
{
    const int ways = (argc > 1) + (set.from != NULL) + set.unset + set.confirm;
    set.id = argc > 0 ? 0 : SETTING_COUNT;
    while (set.id < SETTING_COUNT && strcmp(setting_table[set.id].key, argv[0]) != 0) {
        set.id++;
    }
    set.value = argc > 1 ? argv[1] : "";
    if (argc == 0 && ways == 0 && set.why == NULL) {
        return EXIT_OK;
    }
    if (set.id == SETTING_COUNT) {
        say("which setting? zhurnalctl set lists them, and 'zhurnalctl set --help' explains them");
    } else if (set.id == SETTING_MAIL && (ways != 1 || argc > 1)) {
        say("mail has secrets, which must not appear on a command line: give one of --from FILE, "
            "--confirm and --unset");
    } else if (set.id != SETTING_MAIL &&
        (ways != 1 || set.from != NULL || set.confirm || (argc > 2 && set.id != SETTING_ADMIN))) {
        say("use it like this: set %s VALUE, or set %s --unset", argv[0], argv[0]);
    } else if (argc > 1 && set.id == SETTING_ADMIN) {
        set.value = join_addresses(argc - 1, argv + 1);
        return sealed_settings_is_address(set.value) ? EXIT_OK : EXIT_WRONG_USE;
    } else if (argc > 1 && !setting_table[set.id].is_valid(set.value)) {
        say("%s needs %s", argv[0], setting_table[set.id].needs);
    } else {
        return EXIT_OK;
    }
    return EXIT_WRONG_USE;
}

/* Refuses a mail file that omits a channel in use: portals would drop its notifications. */
static int check_replacement(
    const struct mail_setting *mail, const uint8_t key[KEYS_KEY_SIZE], struct error *err)
{
    const struct signed_setting *item = settings_held(set.round.district.settings, SETTING_MAIL);
    struct mail_setting old = {0};
    int status = item != NULL ? mail_setting_open(&old, key, item->sealed, NULL) : STATUS_OK;
    const char *lost = channel_setting_is_on(old.smtp) && mail->smtp[0] == '\0' ? "smtp"
        : channel_setting_is_on(old.sms) && mail->sms[0] == '\0'                ? "sms"
        : channel_setting_is_on(old.app) && mail->app[0] == '\0'                ? "app"
        : channel_setting_is_on(old.push) && mail->push[0] == '\0'              ? "push"
                                                                                : NULL;
    explicit_bzero(&old, sizeof old);
    if (status == STATUS_DENIED) {
        return error_set(err, status,
            "the current mail setting is encrypted with another portal.key than this directory's. "
            "Copy the portals' key here. If they have got a new one, run set mail --unset first");
    }
    return lost == NULL
        ? STATUS_OK
        : error_set(err, STATUS_INVALID,
              "the file replaces the whole setting, and has no %s, so those notifications would be "
              "dropped. Add its lines, write %s = off, or run set mail --unset first",
              lost, lost);
}

static int seal(const char *directory, const struct mail_setting *mail)
{
    uint8_t key[KEYS_KEY_SIZE];
    struct error err;
    const int code = sealed_settings_key(directory, key);
    if (code != EXIT_OK) {
        return code;
    }
    int status = check_replacement(mail, key, &err);
    status = status == STATUS_OK ? mail_setting_seal(mail, key, set.sealed, &err) : status;
    explicit_bzero(key, sizeof key);
    return status == STATUS_OK ? EXIT_OK : say_error(&err);
}

static int read_mail(const char *directory)
{
    const bool is_input = strcmp(set.from, "-") == 0;
    struct buffer text = {0};
    struct mail_setting mail;
    struct error err;
    int code = EXIT_WRONG_USE;
    if (file_read(is_input ? "/dev/stdin" : set.from, MAIL_FILE_MAX, &text, &err) != STATUS_OK) {
        say("%s", err.text);
    } else if (mail_setting_parse(&mail, buffer_bytes(&text), &err) != STATUS_OK) {
        say("%s: %s", is_input ? "standard input" : set.from, err.text);
    } else {
        code = seal(directory, &mail);
    }
    buffer_wipe(&text);
    explicit_bzero(&mail, sizeof mail);
    return code;
}

/* ---- what the nodes say ---- */

/* Returns the status of the newest epoch, because a node of an older one may still run. Read-only
 * restores are skipped. NULL: no other node has answered. */
static const Zhurnal__V1__StatusResponse *newest_status(void)
{
    const Zhurnal__V1__StatusResponse *newest = NULL;
    for (unsigned i = 0; i < set.round.context.endpoint_count; i++) {
        const Zhurnal__V1__StatusResponse *status = set.round.status[i];
        if (status != NULL && !status->look_only && set.round.district.has_all[i] &&
            (newest == NULL || status->epoch > newest->epoch)) {
            newest = status;
        }
    }
    return newest;
}

static void say_where_they_do_not_hold(void)
{
    static struct health health;
    struct health_node nodes[ENDPOINTS_MAX];
    const struct context *context = &set.round.context;
    settings_round_ask_again(&set.round);
    for (unsigned i = 0; i < context->endpoint_count; i++) {
        nodes[i] =
            (struct health_node){.endpoint = context->endpoints[i], .status = set.round.status[i]};
    }
    health.now_ms = wall_clock_ms();
    health_hint(&health, nodes, context->endpoint_count);
    (void)fflush(stdout);
    for (unsigned i = 0; i < health.hint_count; i++) {
        if (health.hints[i].is_of_settings) {
            say("%s", health.hints[i].text);
        }
    }
}

/* ---- listing ---- */

static bool waits(enum setting_id id, uint64_t epoch)
{
    const struct signed_settings *settings = set.round.district.settings;
    return id == SETTING_MAIL && settings_held(settings, id) != NULL &&
        !settings_confirmed(settings, SETTINGS_PREFIX_MAIL, epoch);
}

/* Returns the keys of `mail` that name a server. NULL: this directory cannot decrypt them. */
static json_t *channels_of(enum setting_id id)
{
    struct mail_setting mail;
    if (id != SETTING_MAIL ||
        !sealed_settings_mail(set.round.district.settings, set.round.context.tls, &mail)) {
        return NULL;
    }
    json_t *channels = json_pack("[s* s* s* s*]", channel_setting_is_on(mail.smtp) ? "smtp" : NULL,
        channel_setting_is_on(mail.sms) ? "sms" : NULL,
        channel_setting_is_on(mail.app) ? "app" : NULL,
        channel_setting_is_on(mail.push) ? "push" : NULL);
    explicit_bzero(&mail, sizeof mail);
    return channels;
}

/* Lists the admin addresses, which any holder of portal.key can read. NULL: cannot decrypt. */
static json_t *addresses_of(enum setting_id id)
{
    char addresses[MAIL_SETTING_VALUE_SIZE];
    char *rest = NULL;
    if (id != SETTING_ADMIN ||
        !sealed_settings_admin(set.round.district.settings, set.round.context.tls, addresses)) {
        return NULL;
    }
    json_t *list = json_array();
    for (const char *one = strtok_r(addresses, " ", &rest); one != NULL;
         one = strtok_r(NULL, " ", &rest)) {
        (void)json_array_append_new(list, json_out_text(one));
    }
    return list;
}

static int print_json(enum setting_id id, uint64_t epoch)
{
    const struct signed_setting *item = settings_held(set.round.district.settings, id);
    return json_out_print(
        json_pack("{ss sb so sb sI so so? so*}", "key", setting_table[id].key, "set", item != NULL,
            "value", json_out_text(item != NULL && !settings_is_sealed(id) ? item->value : NULL),
            "waits", waits(id, epoch), "number", (json_int_t)(item != NULL ? item->number : 0),
            "why", json_out_text(item != NULL ? item->why : ""), "channels", channels_of(id),
            "addresses", addresses_of(id)));
}

static const char *sealed_text(enum setting_id id, uint64_t epoch, char text[SHOWN_SIZE])
{
    json_t *shown = id == SETTING_ADMIN ? addresses_of(id) : channels_of(id);
    size_t size = 0;
    for (size_t i = 0; i < json_array_size(shown); i++) {
        size += (size_t)snprintf(
            text + size, SHOWN_SIZE - size, "%s ", json_string_value(json_array_get(shown, i)));
    }
    (void)snprintf(text + size, SHOWN_SIZE - size, "(sealed%s)",
        waits(id, epoch) ? "; notifications wait for --confirm" : "");
    json_decref(shown);
    return text;
}

static void add_row(struct cli_table *table, enum setting_id id, uint64_t epoch)
{
    const struct signed_setting *item = settings_held(set.round.district.settings, id);
    char date[CERT_DATE_SIZE];
    char sealed[SHOWN_SIZE];
    if (item == NULL) {
        table_add(table, "%s\t%s", setting_table[id].key,
            set.is_on_by_default[id] ? "on (by default)" : "(not set)");
        return;
    }
    table_add(table, "%s\t%s\t%s\t%s", item->key,
        settings_is_sealed(id) ? sealed_text(id, epoch, sealed) : item->value,
        cert_date((int64_t)(item->number / MS_IN_S), date), item->why);
}

static int show(uint64_t epoch)
{
    struct cli_table table;
    int code = EXIT_OK;
    table_init(&table, "key\tvalue\tsince\twhy");
    for (enum setting_id id = 0; id < SETTING_COUNT && code == EXIT_OK; id++) {
        if (set.id != SETTING_COUNT && set.id != id) {
            continue;
        }
        if (set.round.context.json) {
            code = print_json(id, epoch);
        } else {
            add_row(&table, id, epoch);
        }
    }
    if (!set.round.context.json && table_write(&table, stdout) != STATUS_OK) {
        code = EXIT_REFUSED;
    }
    table_deinit(&table);
    return code;
}

/* ---- changing ---- */

/* Whether the value is set already. False if a node has not answered: it may have a later one. */
static bool holds_already(void)
{
    const struct signed_setting *item = settings_held(set.round.district.settings, set.id);
    return set.from == NULL &&
        set.round.district.reached == settings_round_count_nodes(&set.round) &&
        (item == NULL ? set.unset : !set.unset && strcmp(item->value, set.value) == 0);
}

static int change(uint64_t epoch)
{
    struct error err;
    const struct settings_signer *signer = district_settings_signer(&set.round.district, set.why);
    uint64_t node;
    if (set.id == SETTING_PREFER && !set.unset &&
        !(hex_parse_id(set.value, &node) && settings_round_has_member(&set.round, node))) {
        say("%s is not a member: zhurnalctl member list shows their ids", set.value);
        return EXIT_REFUSED;
    }
    if (set.confirm && settings_held(signer->settings, SETTING_MAIL) == NULL) {
        say("mail is not set, so there is nothing to confirm: zhurnalctl set mail --from FILE");
        return EXIT_REFUSED;
    }
    if (set.id == SETTING_ADMIN && !set.unset) {
        int code = sealed_settings_set_admin(signer, set.round.context.tls, set.value, true);
        return code == EXIT_OK ? settings_round_spread(&set.round) : code;
    }
    int status = set.confirm || holds_already()
        ? STATUS_OK
        : signed_settings_set(signer, setting_table[set.id].key, set.value,
              bytes_of(set.sealed, set.from != NULL ? sizeof set.sealed : 0), &err);
    if (status == STATUS_OK && set.id == SETTING_MAIL && !set.unset) {
        status = signed_settings_confirm(signer, SETTINGS_PREFIX_MAIL, epoch, &err);
    }
    return status == STATUS_OK ? settings_round_spread(&set.round) : say_error(&err);
}

static int carry_out(void)
{
    const bool changes = set.id != SETTING_COUNT;
    const Zhurnal__V1__StatusResponse *status = newest_status();
    if (status == NULL) {
        say("no node of the cluster reports its settings, and the directory may have old ones. "
            "Nothing is changed: see zhurnalctl status");
        return EXIT_UNREACHABLE;
    }
    const uint64_t epoch = status->epoch; /* A copy, because change() frees `status`. */
    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        set.is_on_by_default[id] = health_requires_by_default(status->orders, id);
    }
    int code = changes ? change(epoch) : EXIT_OK;
    code = code == EXIT_OK ? show(epoch) : code;
    if (code == EXIT_OK && changes) {
        settings_round_print(&set.round);
    }
    if (code == EXIT_OK) {
        say_where_they_do_not_hold();
    }
    return code;
}

static int run(const struct context *context, int argc, char **argv)
{
    int code = read_operands(argc, argv);
    if (code != EXIT_OK) {
        return code;
    }
    code = settings_round_open(&set.round, context, set.id != SETTING_COUNT);
    if (code == EXIT_OK && set.from != NULL) {
        code = read_mail(context->tls);
    }
    code = code == EXIT_OK ? carry_out() : code;
    settings_round_close(&set.round);
    return code;
}

static const struct option_row options[] = {
    {"from", .text = &set.from},
    {"unset", .flag = &set.unset},
    {"confirm", .flag = &set.confirm},
    {"why", .text = &set.why},
    {0},
};

const struct command set_command = {
    .name = "set",
    .summary = "lists and changes the settings that apply to all machines",
    .help = "zhurnalctl set\n"
            "    Lists the cluster's settings. New machines receive them automatically, and\n"
            "    backups include them. A value in a machine's configuration file overrides\n"
            "    the cluster's setting; the command lists such files.\n"
            "\n"
            "zhurnalctl set KEY VALUE --tls DIR\n"
            "    Changes a setting, and lists the programs that need a restart or an upgrade\n"
            "    to use it. DIR must contain ca.key. If no node answers, it changes nothing\n"
            "    and exits with code 3. KEY is one of:\n"
            "  links        The speed of the network between the nodes: fast or slow. After a\n"
            "               change, restart the nodes one at a time.\n"
            "  prefer       The id of the node that should be the leader.\n"
            "  quota_mib    The disk quota for each school's files, in MiB.\n"
            "  language     The language of \"status\", \"check\" and the alerts: en or ru.\n"
            "  require_address, require_copy, require_alerts\n"
            "               on or off. While one is on, \"check\" warns of a public address\n"
            "               that nobody has reached, of a missing off-site copy, or of\n"
            "               missing alerts. They are on in a cluster that \"setup\" of 0.5.0\n"
            "               or later has created. The first is also on after a restore,\n"
            "               unless you have set it to off.\n"
            "\n"
            "    These options apply to every setting:\n"
            "  --unset      Restores the default. Give it instead of a value.\n"
            "  --why TEXT   The reason. Everyone who has a certificate can read it.\n"
            "\n"
            "zhurnalctl set admin ADDRESS... --tls DIR\n"
            "    Sets the administrators' e-mail addresses, at most 8. Each gets an e-mail\n"
            "    soon after this command, whenever the result of \"check\" changes, and once a\n"
            "    week to show that alerts work. They are encrypted like the mail setting, and\n"
            "    \"set\" shows them only if DIR contains portal.key.\n"
            "\n"
            "zhurnalctl set mail --from FILE --tls DIR\n"
            "    Sets the servers that send notifications and one-time codes, and replaces\n"
            "    the whole previous mail setting. The setting is encrypted with\n"
            "    DIR/portal.key, so only portals that serve all schools can read it.\n"
            "  --from FILE  A file with lines KEY = VALUE, or - for standard input. For\n"
            "               e-mail, set smtp, sender, login and password. For other\n"
            "               providers, set sms or app, with the password in the URL or\n"
            "               template. A comment must be on a line of its own.\n"
            "               \"man zhurnal-portal\" explains push, daily_limit, sms_* and\n"
            "               app_*.\n"
            "\n"
            "zhurnalctl set mail --confirm --tls DIR\n"
            "    Resumes notifications to families. After a restore or a recovery of the\n"
            "    cluster, notifications are paused until you confirm the mail setting or set\n"
            "    a new one. Requested one-time codes and the administrator's alerts are not\n"
            "    paused.\n",
    .options = options,
    .operands_max = 1 + ADDRESSES_MAX,
    .run = run,
};
