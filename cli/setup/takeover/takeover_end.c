/* The last steps of a takeover, when the cluster runs under its new CA. */
#include "cli/common/json_out.h"
#include "cli/common/text.h"
#include "cli/common/text_buffer.h"
#include "cli/setup/cert/cert_limits.h"
#include "cli/setup/school/school.h"
#include "cli/setup/takeover/takeover.h"
#include "rpc/certs/copy_identity.h"
#include "rpc/cluster/signed_settings/settings.h"

#include <inttypes.h>
#include <stdio.h>
#include <time.h>

static const char LOGIN[] = "director";

static FILE *out_of(const struct takeover *t)
{
    return t->district->context.json ? stderr : stdout;
}

/* Filters the line's characters, because a thief of the former CA may have written its texts. */
static void print_line(const struct takeover *t, struct buffer *line)
{
    text_write((const char *)line->bytes, line->size, out_of(t));
    (void)fputc('\n', out_of(t));
    buffer_deinit(line);
}

/* ---- the other members ---- */

bool takeover_is_absent(const struct takeover *t, const Zhurnal__V1__MemberStatus *member)
{
    char name[HEX_ID_SIZE];
    const struct signed_settings *settings = t->district->settings.settings;
    return signed_settings_takeover(settings) != NULL &&
        !signed_settings_certify(settings, IDENTITY_NODE, hex_id(member->node, name));
}

/* Warns of members still under the former CA. They are not removed, as they can still be moved. */
static int advise_on_absent(const struct takeover *t)
{
    struct district_directory *district = t->district;
    char fingerprint[FINGERPRINT_TEXT_SIZE];
    int code = district_await_leader(district);
    const Zhurnal__V1__GroupStatus *group = leader_group(&district->cluster);
    for (size_t i = 0; code == EXIT_OK && i < group->n_members; i++) {
        if (takeover_is_absent(t, group->members[i])) {
            say("the member at %s is locked out, so one more loss may stop the cluster. It still "
                "trusts the "
                "former CA: stop its node and portal. Then run zhurnalctl join --new-authority %s "
                "there and setup again, or use zhurnalctl member replace or member remove",
                group->members[i]->address, fingerprint_text(t->authority.key_sha256, fingerprint));
        }
    }
    return code;
}

/* ---- the schools ---- */

/* Prints a head's one-time code (may be NULL) and name: a thief may have appointed that head. */
static void show_code(
    struct takeover *t, uint64_t id, const Zhurnal__V1__Person *head, const char *given)
{
    struct buffer line = {0};
    text_buffer_add(&line, "School %" PRIu64 ", %s %s %s: ", id, head->surname, head->given_name,
        head->patronymic);
    if (given != NULL) {
        text_buffer_add(&line, "login %s, code %s", LOGIN, given);
        t->heads = t->heads != NULL ? t->heads : json_array();
        (void)json_array_append_new(t->heads,
            json_pack("{so ss ss}", "school", json_out_decimal(id), "login", LOGIN, "code", given));
    } else {
        text_buffer_add(
            &line, "for another code, zhurnalctl school head --school %" PRIu64 " --new-code", id);
    }
    if (t->district->context.json) {
        buffer_deinit(&line);
    } else {
        print_line(t, &line);
    }
}

/* Gives the head a code. The first code under a new key also tells portals the key is right. */
static int give_code(struct takeover *t, uint64_t id)
{
    struct rpc_answer answer;
    enum key_fit key = KEY_FIT_UNUSED;
    const char *given = NULL;
    int code = school_check_key(t->district, id, &key);
    code = code == EXIT_OK ? school_list_heads(t->district, id, &answer) : code;
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__Person *head = school_head_among(&answer, 0);
    if (head == NULL) {
        say("school %" PRIu64 " has no head. Name one by zhurnalctl school head", id);
    } else {
        const struct headed_school school = {.id = id, .head = head->person};
        code = key == KEY_FIT_OPENS ? school_check_code(t->district, &school, LOGIN, &given)
                                    : school_set_code(t->district, &school, LOGIN, &given);
        show_code(t, id, head, code == EXIT_OK ? given : NULL);
    }
    rpc_answer_deinit(&answer);
    return code;
}

/* A key that was copied into the directory may be old. Only the running cluster can check that. */
static int check_keys(struct district_directory *district)
{
    bool all_fit = true;
    const int code = old_copy_name_wrong_keys(district, &all_fit);
    if (code == EXIT_OK && !all_fit) {
        say("copy the right portal.key into %s, and over that of each portal. Restart the portals, "
            "and repeat this command. If that key is gone, begin again with zhurnalctl cert init "
            "--cluster ID and another directory, and give --new-portal-key",
            district->context.tls);
        return EXIT_REFUSED;
    }
    return code;
}

/* ---- what is not taken over ---- */

static void show_settings(const struct takeover *t)
{
    const char *head =
        "These settings are not copied. Run zhurnalctl set for each that you had set:\n";
    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        const struct signed_setting *former = settings_held(t->former, id);
        struct buffer line = {0};
        if (former != NULL &&
            signed_settings_value(t->district->settings.settings, setting_table[id].key) == NULL) {
            (void)fputs(head, out_of(t));
            head = "";
            text_buffer_add(&line, "    %s %s", former->key,
                former->sealed.size > 0 ? "(sealed)" : former->value);
            print_line(t, &line);
        }
    }
}

/* Whether a valid certificate of the former CA has no successor. Nodes are reported elsewhere. */
static bool is_shut_out(const struct takeover *t, const struct signed_setting *item)
{
    const struct identity *identity = &item->certificate.identity;
    for (size_t i = 0; i < t->district->inventory.machine_count; i++) {
        if (identity->kind == IDENTITY_FRONTEND &&
            strcmp(t->district->inventory.machines[i].old_portal, identity->name) == 0) {
            return false;
        }
    }
    return item->kind == SIGNED_CERTIFICATE && identity->kind != IDENTITY_NODE &&
        item->certificate.not_after_s > (int64_t)time(NULL) &&
        signed_settings_any_revocation(t->former, identity->kind, identity->name) == NULL &&
        !signed_settings_certify(t->district->settings.settings, identity->kind, identity->name);
}

static bool is_shown_before(const struct takeover *t, size_t position)
{
    const struct identity *identity =
        &signed_settings_at(t->former, position)->certificate.identity;
    for (size_t i = 0; i < position; i++) {
        const struct signed_setting *other = signed_settings_at(t->former, i);
        if (other->certificate.identity.kind == identity->kind &&
            strcmp(other->certificate.identity.name, identity->name) == 0 &&
            is_shut_out(t, other)) {
            return true;
        }
    }
    return false;
}

static void show_callers(const struct takeover *t)
{
    const char *head =
        "These callers are locked out. Give those that are yours a new certificate, by\n"
        "zhurnalctl cert issue, or a portal by join --new-authority and setup:\n";
    for (size_t i = 0; i < signed_settings_count(t->former); i++) {
        const struct identity *identity = &signed_settings_at(t->former, i)->certificate.identity;
        if (is_shut_out(t, signed_settings_at(t->former, i)) && !is_shown_before(t, i)) {
            const char *copy = copy_name_of(identity->kind, identity->name);
            if (copy != NULL) {
                (void)fprintf(out_of(t), "%s    the copy %s: use zhurnalctl copy add %s instead\n",
                    head, copy, copy);
            } else if (identity_is_limited(identity)) {
                (void)fprintf(out_of(t), "%s    give --role, --call and --event again: ", head);
                cert_limits_print(out_of(t), identity->name, &identity->limits);
            } else {
                (void)fprintf(out_of(t), "%s    %s %s\n", head, identity_kind_text(identity->kind),
                    identity->name);
            }
            head = "";
        }
    }
}

/* Whether the school may have existed under the former CA. A school added since must keep its
 * passwords. Data that was restored with this CA's directory does not name the former CA. */
static bool is_former_school(const struct takeover *t, uint64_t id)
{
    for (size_t i = 0; t->former != NULL && i < signed_settings_count(t->former); i++) {
        if (identity_serves(&signed_settings_at(t->former, i)->certificate.identity, id)) {
            return true;
        }
    }
    return t->former == NULL;
}

int takeover_end(struct takeover *t)
{
    struct district_directory *district = t->district;
    const struct signed_setting *takeover = signed_settings_takeover(district->settings.settings);
    if (takeover == NULL || !district_has(district, TAKEOVER_FORMER)) {
        return EXIT_OK;
    }
    int code = advise_on_absent(t);
    if (code == EXIT_OK && takeover->has_new_portal_key) {
        (void)fputs(
            "All passwords and subscriptions are now invalid. Give each head the code below. The\n"
            "heads give codes to everybody else, and families subscribe again. If a head is\n"
            "not the right person, use zhurnalctl school head.\n",
            out_of(t));
    }
    for (uint64_t id = district_next_school(district, 0); id != 0 && code == EXIT_OK;
         id = district_next_school(district, id)) {
        code = takeover->has_new_portal_key && is_former_school(t, id) ? give_code(t, id) : EXIT_OK;
    }
    code = code == EXIT_OK && !takeover->has_new_portal_key ? check_keys(district) : code;
    if (code != EXIT_OK) {
        return code;
    }
    if (t->former != NULL) {
        show_settings(t);
        show_callers(t);
    }
    (void)fprintf(out_of(t),
        "The cluster has a new CA, and its backups have a new key. Older backups are\n"
        "unusable without the former backup.key. They stay until you delete them, and\n"
        "zhurnalctl status lists them. When all is done, delete %s/" TAKEOVER_FORMER ".\n",
        district->context.tls);
    return EXIT_OK;
}
