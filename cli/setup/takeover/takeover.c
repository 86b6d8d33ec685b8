#include "cli/setup/takeover/takeover.h"

#include "cli/setup/guard/slip_guard.h"
#include "cli/setup/pairing/holdings.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/guard.h"

#include <inttypes.h>

static bool has_fingerprint(const struct newcomer *machine)
{
    return machine->offer != NULL && machine->offer->new_authority.len > 0;
}

bool takeover_has_data(const struct newcomer *machine)
{
    return has_fingerprint(machine) && machine->offer->node != 0;
}

/* ---- asking the machines ---- */

static int check_fingerprint(const struct takeover *t, const struct newcomer *machine)
{
    const Zhurnal__Pairing__V1__Offer *offer = machine->offer;
    char text[FINGERPRINT_TEXT_SIZE];
    const bool is_in_use = offer != NULL && (offer->node != 0 || offer->portal[0] != '\0');
    const bool is_wrong = has_fingerprint(machine)
        ? !bytes_equal(field_bytes(offer->new_authority),
              bytes_of(t->authority.key_sha256, FINGERPRINT_SIZE))
        : is_in_use && signed_settings_takeover(t->district->settings.settings) == NULL;
    if (is_wrong) {
        say("%s is not waiting for this CA. End join there, and run: zhurnalctl join "
            "--new-authority %s",
            machine->name, fingerprint_text(t->authority.key_sha256, text));
    }
    return is_wrong ? EXIT_REFUSED : EXIT_OK;
}

static int ask(struct takeover *t, size_t i)
{
    struct newcomer *machine = &t->machines[i];
    const Zhurnal__Pairing__V1__Receipt *receipt = NULL;
    struct holdings_asking asking;
    struct buffer answer = {0};
    struct error err;
    int status = holdings_ask(
        &asking, t->district->settings.authority, buffer_bytes(&machine->public_key), &err);
    if (status == STATUS_OK) {
        status = pairing_wire_send_message(&machine->wire, &asking.message.base, &err);
    }
    if (status == STATUS_OK) {
        status = pairing_wire_receive(&machine->wire, PAIRING_ANSWER_MS, &answer, &err);
    }
    const bool has_answered = status == STATUS_OK;
    if (has_answered) {
        receipt = (const void *)guard_decode(
            &zhurnal__pairing__v1__receipt__descriptor, buffer_bytes(&answer), &t->arena, &err);
        status = receipt == NULL ? STATUS_MALFORMED : STATUS_OK;
    }
    if (receipt != NULL) {
        const ProtobufCBinaryData sealed = receipt->sealed_holdings;
        status = receipt->failure[0] != '\0'
            ? error_set(&err, STATUS_DENIED, "%s", receipt->failure)
            : holdings_open(&asking, field_bytes(sealed), &t->arena, &t->holdings[i], &err);
    }
    holdings_asking_deinit(&asking);
    buffer_deinit(&answer);
    if (status != STATUS_OK) {
        say("%s: %s. Its code is still valid", machine->name, err.text);
        return has_answered ? EXIT_REFUSED : EXIT_UNREACHABLE;
    }
    return EXIT_OK;
}

/* ---- whether they are the cluster ---- */

static bool is_won(const struct takeover *t, uint64_t node)
{
    char name[HEX_ID_SIZE];
    for (size_t i = 0; i < t->count; i++) {
        if (takeover_has_data(&t->machines[i]) && t->machines[i].offer->node == node) {
            return true;
        }
    }
    return signed_settings_certify(
        t->district->settings.settings, IDENTITY_NODE, hex_id(node, name));
}

static int check_majority(const struct takeover *t, const Zhurnal__Pairing__V1__Holdings *holdings)
{
    unsigned voters = 0;
    unsigned won = 0;
    for (size_t i = 0; i < holdings->n_members; i++) {
        voters += holdings->members[i]->voter ? 1 : 0;
        won += holdings->members[i]->voter && is_won(t, holdings->members[i]->node) ? 1 : 0;
    }
    if (2 * won > voters) {
        return EXIT_OK;
    }
    for (size_t i = 0; i < holdings->n_members; i++) {
        const Zhurnal__Pairing__V1__HeldMember *member = holdings->members[i];
        if (member->voter && !is_won(t, member->node)) {
            say("the member at %s is missing", member->address);
        }
    }
    say("a new CA needs a majority, and these are %u of %u voters. Name more of them; the codes "
        "are still valid. If the others are permanently lost, run zhurnalctl recover on one member "
        "first",
        won, voters);
    return EXIT_REFUSED;
}

/* Checks that the machine is a member known to `witness`, and has kept its address: the members
 * need their old addresses to elect a leader, and only then can an address be changed. */
static int check_member(const struct newcomer *machine, const struct newcomer *witness,
    const Zhurnal__Pairing__V1__Holdings *holdings)
{
    if (machine->offer->epoch > witness->offer->epoch) {
        return EXIT_OK; /* `witness` has the older epoch, and is refused when its turn comes. */
    }
    for (size_t i = 0; i < holdings->n_members && machine->offer->epoch == witness->offer->epoch;
         i++) {
        const Zhurnal__Pairing__V1__HeldMember *member = holdings->members[i];
        if (member->node == machine->offer->node) {
            return slip_guard_address(machine, holdings->n_members > 1 ? member->address : NULL);
        }
    }
    say("%s holds the data of a node which %s does not know as a member. Leave out the "
        "one with the older data, and stop its node",
        machine->name, witness->name);
    return EXIT_REFUSED;
}

static int check_cluster(const struct takeover *t)
{
    int code = EXIT_OK;
    bool has_data = false;
    for (size_t i = 0; i < t->count * t->count && code == EXIT_OK; i++) {
        const struct newcomer *witness = &t->machines[i / t->count];
        const struct newcomer *machine = &t->machines[i % t->count];
        if (takeover_has_data(witness) && takeover_has_data(machine)) {
            code = check_member(machine, witness, t->holdings[i / t->count]);
        }
    }
    for (size_t i = 0; i < t->count && code == EXIT_OK; i++) {
        has_data = has_data || takeover_has_data(&t->machines[i]);
        code = takeover_has_data(&t->machines[i]) ? check_majority(t, t->holdings[i]) : EXIT_OK;
    }
    if (code == EXIT_OK && !has_data &&
        signed_settings_takeover(t->district->settings.settings) == NULL) {
        char text[FINGERPRINT_TEXT_SIZE];
        say("none of the given machines holds the journal. On the members, or where the restored "
            "data is, run: zhurnalctl join --new-authority %s",
            fingerprint_text(t->authority.key_sha256, text));
        return EXIT_REFUSED;
    }
    return code;
}

/* ---- the steps ---- */

static int check_options(const struct takeover *t, bool is_new, bool is_asked)
{
    const struct signed_settings *settings = t->district->settings.settings;
    const struct signed_setting *signed_before =
        settings != NULL ? signed_settings_takeover(settings) : NULL;
    if (!is_new && signed_before == NULL && (is_asked || t->has_new_portal_key)) {
        say("%s is not a new CA. --new-authority, --stolen and --new-portal-key need the directory "
            "of zhurnalctl cert init --cluster ID",
            t->district->context.tls);
        return EXIT_WRONG_USE;
    }
    if (signed_before != NULL &&
        ((t->is_stolen && !signed_before->is_stolen) ||
            (t->has_new_portal_key && !signed_before->has_new_portal_key))) {
        say("this CA has taken over without that option. To use it, begin again with zhurnalctl "
            "cert init --cluster ID and another directory");
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

int takeover_begin(struct takeover *t, struct district_directory *district,
    struct newcomer *machines, size_t count)
{
    struct error err;
    const bool is_new =
        district->settings.settings != NULL && district_has(district, FINGERPRINT_FILE);
    bool is_asked = false;
    t->district = district;
    t->machines = machines;
    t->count = count;
    t->has_new_portal_key = t->has_new_portal_key || t->is_stolen;
    arena_init(&t->arena, NEWCOMERS_MAX * guard_arena_limit(PAIRING_MESSAGE_MAX));
    for (size_t i = 0; i < count; i++) {
        is_asked = is_asked || has_fingerprint(&machines[i]);
    }
    int code = check_options(t, is_new, is_asked);
    if (code != EXIT_OK || district->settings.settings == NULL) {
        return code;
    }
    if (certificate_parse(authority_certificate(district->settings.authority), &t->authority,
            &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (!is_new && !is_asked) {
        return takeover_read_former(t);
    }
    for (size_t i = 0; i < count && code == EXIT_OK; i++) {
        code = check_fingerprint(t, &machines[i]);
    }
    for (size_t i = 0; i < count && code == EXIT_OK; i++) {
        code = has_fingerprint(&machines[i]) ? ask(t, i) : EXIT_OK;
    }
    code = code == EXIT_OK ? check_cluster(t) : code;
    t->has_begun = true;
    return code == EXIT_OK ? takeover_keep_former(t) : code;
}

int takeover_sign(struct takeover *t)
{
    struct newcomer *machines = t->machines;
    int code = t->has_begun ? takeover_fill_directory(t) : EXIT_OK;
    /* Reconnect to the machines that sent their keys: join takes one message per connection. */
    for (size_t i = 0; i < t->count && code == EXIT_OK; i++) {
        const Zhurnal__Pairing__V1__Holdings *holdings = t->holdings[i];
        if (holdings != NULL) {
            machines[i].has_only_portal =
                holdings->portal != NULL && !holdings->was_node && machines[i].offer->node == 0;
            newcomer_close(&machines[i]);
            code = newcomers_reach(t->district, &machines[i], 1);
        }
    }
    return code;
}

void takeover_plan(
    const struct takeover *t, const struct newcomer *machine, struct newcomer_plan *plan)
{
    const Zhurnal__Pairing__V1__Holdings *holdings = t->holdings[machine - t->machines];
    if (holdings != NULL && holdings->portal != NULL) {
        plan->has_node = !machine->has_only_portal;
        plan->site = holdings->portal->name;
        plan->school = holdings->school;
    } else if (machine->offer == NULL &&
        signed_settings_takeover(t->district->settings.settings) != NULL) {
        plan->has_node = machine->record->node != 0;
    }
}

void takeover_close(struct takeover *t)
{
    for (size_t i = 0; i < t->count; i++) {
        const Zhurnal__Pairing__V1__PortalAssignment *portal =
            t->holdings[i] != NULL ? t->holdings[i]->portal : NULL;
        for (size_t k = 0; portal != NULL && k < portal->n_school_keys; k++) {
            explicit_bzero(portal->school_keys[k]->key.data, portal->school_keys[k]->key.len);
        }
        if (portal != NULL && portal->key.len > 0) {
            explicit_bzero(portal->key.data, portal->key.len);
        }
    }
    signed_settings_destroy(t->former);
    json_decref(t->heads);
    arena_reset(&t->arena);
}
