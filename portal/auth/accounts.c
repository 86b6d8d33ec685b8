#include "portal/auth/accounts.h"

#include "base/mail_address.h"
#include "base/wall_clock.h"
#include "portal/api/subscriptions.h"
#include "proto/credentials/credential_entry.h"
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>

#include <sodium/utils.h>

#include <arpa/inet.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { LAG_MS = 60000 }; /* The portal does not wait for a node that lags by more than this. */

/* ---- hashing on the pool ---- */

enum {
    HASHES_MAX = 64, /* With a longer queue, a hash would wait for seconds. */
    /* Attempts from an unknown browser and address may fill only half of the queue. */
    HASHES_OF_STRANGERS = HASHES_MAX / 2,
};

struct origin {
    uint8_t bytes[SESSION_ADDRESS_SIZE];
    size_t size;
};

/* Returns false if `most` hashes are already queued, or half as many from this address. */
static bool queue_hash(
    struct portal *portal, struct heavy_job *job, const struct origin *origin, unsigned most)
{
    job->origin = bytes_of(origin->bytes, origin->size);
    if (!heavy_work_has_room(&portal->shared->heavy, HEAVY_HASH, job->origin, most)) {
        portal->shared->hash_refusals++;
        return false;
    }
    heavy_work_add(&portal->shared->heavy, HEAVY_HASH, job);
    return true;
}

/* ---- checking a password ---- */

/* A login, and the browser or the address where it is tried. */
struct place {
    uint8_t login[KEYS_LOGIN_SIZE];
    uint8_t where[SESSION_ADDRESS_SIZE];
};

struct check {
    struct heavy_job job;
    struct portal *portal;
    uint8_t login[KEYS_LOGIN_SIZE];
    char address[MAIL_ADDRESS_SIZE]; /* The login in its plain form, if it is an e-mail address. */
    struct origin origin;
    struct place place;
    char typed[KEYS_SECRET_MAX + 1];
    char secret[KEYS_SECRET_MAX + 1]; /* The secret in the form of a code or of a password. */
    bool has_secret;
    bool is_newest; /* The credential was read at the newest index, so no node has a newer one. */
    bool has_age;   /* The node that answered knew how old its data is, so no other knows better. */
    bool may_be_expired, takes_mail_code, takes_address;
    uint64_t session, device;
    bool is_known; /* Somebody has signed in by this login in this browser, or at this address. */
    char hash[KEYS_HASH_SIZE];
    bool is_right;
    struct accounts_found found;
    accounts_found_cb done;
    void *arg;
};

/* ---- limits for guessing ---- */

size_t accounts_origin(const char *address, uint8_t bytes[SESSION_ADDRESS_SIZE])
{
    struct in6_addr ipv6;
    bool is_ipv6 = inet_pton(AF_INET6, address, &ipv6) == 1;
    /* A listener on [::] sees IPv4 as mapped addresses, whose first half is always the same. */
    size_t size = !is_ipv6            ? strnlen(address, SESSION_ADDRESS_SIZE)
        : IN6_IS_ADDR_V4MAPPED(&ipv6) ? sizeof ipv6
                                      : sizeof ipv6 / 2;
    memcpy(bytes, is_ipv6 ? (const void *)&ipv6 : address, size);
    return size;
}

static struct place at_address(const struct check *check)
{
    struct place place = {0};
    memcpy(place.login, check->login, sizeof place.login);
    if (check->address[0] != '\0') { /* All spellings of an e-mail address share one limit. */
        keys_login(&check->portal->keys, check->portal->config.school, check->address, place.login);
    }
    memcpy(place.where, check->origin.bytes, check->origin.size);
    return place;
}

/* A browser with a valid `mark` (the cookie of an earlier sign-in) is counted apart from its
 * address. So a teacher can sign in while a pupil guesses passwords from the same address. */
static void find_place(struct check *check, const char *mark)
{
    check->place = at_address(check);
    check->is_known =
        login_limits_remember(&check->portal->login_limits, &check->place, sizeof check->place);
    if (mark != NULL && keys_is_mark(&check->portal->keys, check->login, mark)) {
        static_assert(KEYS_MARK_SIZE > sizeof check->place.where, "the mark fills it");
        memcpy(check->place.where, mark, sizeof check->place.where);
        check->is_known = true;
    }
}

/* Returns the size of the key under which failures count: the login with its browser or address if
 * it has signed in there before, or else the login alone. So guesses from elsewhere do not lock the
 * owner out. */
static size_t counted_size(const struct check *check)
{
    return check->is_known ? sizeof(struct place) : offsetof(struct place, where);
}

/* A whole school may use one address. So a person who has signed in from it before is not delayed
 * by the failures of others there, and does not add to them. Returns 0 if the attempt begins, or
 * else the seconds to wait. */
static unsigned begin_attempt(struct check *check)
{
    struct login_limits *login_limits = &check->portal->login_limits;
    const struct origin *origin = &check->origin;
    uint64_t now_ms = uv_now(check->portal->loop);
    unsigned login_s = login_limits_wait_s(
        login_limits, &check->place, counted_size(check), LOGIN_LIMITS_OF_LOGIN, now_ms);
    unsigned origin_s = check->is_known ? 0
                                        : login_limits_wait_s(login_limits, origin->bytes,
                                              origin->size, LOGIN_LIMITS_OF_ADDRESS, now_ms);
    if (login_s > 0 || origin_s > 0) {
        return login_s > origin_s ? login_s : origin_s;
    }
    login_limits_begin(
        login_limits, &check->place, counted_size(check), LOGIN_LIMITS_OF_LOGIN, now_ms);
    if (!check->is_known) {
        login_limits_begin(
            login_limits, origin->bytes, origin->size, LOGIN_LIMITS_OF_ADDRESS, now_ms);
    }
    return 0;
}

static void end_attempt(const struct check *check, enum grpc_code code)
{
    const struct place address = at_address(check);
    const struct origin *origin = &check->origin;
    struct login_limits *login_limits = &check->portal->login_limits;
    const struct bytes from = bytes_of(origin->bytes, origin->size);
    const struct bytes login = bytes_of(check->login, sizeof check->login);
    const uint64_t now_ms = uv_now(check->portal->loop);
    if (code == GRPC_OK) {
        login_limits_note_success(login_limits, from, login, now_ms);
        login_limits_forget(login_limits, &check->place, counted_size(check));
        /* Add the address to the table without a failure, so that it is known from now on. */
        login_limits_begin(login_limits, &address, sizeof address, LOGIN_LIMITS_OF_LOGIN, now_ms);
        login_limits_undo(login_limits, &address, sizeof address, LOGIN_LIMITS_OF_LOGIN);
    } else if (code != GRPC_UNAUTHENTICATED) {
        login_limits_undo(login_limits, &check->place, counted_size(check), LOGIN_LIMITS_OF_LOGIN);
    } else if (!check->is_known) {
        login_limits_note_failure(login_limits, from, login, now_ms);
    }
    if (code != GRPC_UNAUTHENTICATED && !check->is_known) {
        login_limits_undo(login_limits, origin->bytes, origin->size, LOGIN_LIMITS_OF_ADDRESS);
    }
}

/* ---- the check ---- */

static void end_check(struct check *check, enum grpc_code code)
{
    if (check->has_secret && check->found.wait_s == 0) {
        end_attempt(check, code);
    }
    check->found.code = code;
    check->done(check->arg, &check->found);
    sodium_memzero(check, sizeof *check);
    free(check);
}

static void ask_again(void *arg, uint64_t index);

/* Refuses the sign-in, unless another node may know a password that was changed a moment ago. A
 * node of an older version may lag behind without saying so. */
static void end_unless_newer(struct check *check)
{
    if (check->is_newest || check->has_age) {
        end_check(check, GRPC_UNAUTHENTICATED);
    } else {
        nodes_newest(check->portal->cluster, ask_again, check);
    }
}

/* Runs on the pool. */
static void on_verify(void *arg)
{
    struct check *check = arg;
    check->is_right = keys_verify(check->hash, check->secret);
}

static void on_verified(void *arg)
{
    struct check *check = arg;
    if (check->is_right && check->found.person != 0) {
        end_check(check, GRPC_OK);
    } else {
        end_unless_newer(check);
    }
}

/* Returns false if nobody can sign in with this credential. */
static bool take_credential(
    struct check *check, const Zhurnal__V1__GetCredentialResponse *credential)
{
    const struct keys_owner owner = {
        .school = check->portal->config.school, .person = credential->person};
    bool is_over = credential->expires_ms != 0 && credential->expires_ms <= wall_clock_ms();
    struct accounts_found found = check->found;
    sha256_of(bytes_of_text(credential->secret), found.credential);
    found.by_mail = check->takes_mail_code &&
        keys_is_mail_code(
            &check->portal->keys, &owner, found.credential, wall_clock_ms(), check->typed);
    if ((is_over && !check->may_be_expired && !found.by_mail) ||
        (found.by_address && check->has_secret && !found.by_mail) ||
        !keys_unseal(&check->portal->keys, &owner, credential->secret, check->hash)) {
        return false;
    }
    found.person = credential->person;
    found.one_time = credential->one_time;
    found.epoch = credential->epoch;
    found.level = credential->level;
    for (size_t i = 0; i < credential->n_ended_sessions; i++) {
        found.is_ended |= credential->ended_sessions[i] == check->session ||
            credential->ended_sessions[i] == check->device;
    }
    found.card = (struct accounts_card){
        .is_protected = credential->protection != NULL && credential->protection->on,
        .is_announced = credential->protection != NULL,
        .nonce = credential->card_nonce,
        .today = credential->today,
        .drawn = credential->drawn != NULL ? credential->drawn->number : 0,
        .drawn_ms = credential->drawn != NULL ? credential->drawn->recorded_at_ms : 0};
    check->found = found;
    memcpy(check->secret, check->typed, sizeof check->secret);
    if (credential->one_time) {
        keys_clean_code(check->secret);
    }
    return true;
}

/* Returns the credential of the account that has confirmed the address. NULL: none, or several. */
static const Zhurnal__V1__GetCredentialResponse *of_sole_holder(
    const struct portal *portal, const Zhurnal__V1__GetCredentialResponse *reply)
{
    const Zhurnal__V1__GetCredentialResponse *credential = NULL;
    size_t count = 0;
    for (size_t i = 0; i < reply->n_holders; i++) {
        const Zhurnal__V1__AddressHolder *holder = reply->holders[i];
        const Zhurnal__V1__Subscription subscription = {
            .channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL,
            .address = holder->address,
            .code = holder->code};
        if (holder->credential != NULL &&
            subscriptions_is_proved(portal, holder->credential->person, &subscription)) {
            credential = holder->credential;
            count++;
        }
    }
    return count == 1 ? credential : NULL;
}

static void on_credential(void *arg, const struct nodes_answer *answer)
{
    struct check *check = arg;
    const struct accounts_found before = check->found;
    if (answer->code != GRPC_OK && answer->code != GRPC_NOT_FOUND) {
        end_check(check, answer->code);
        return;
    }
    check->found = (struct accounts_found){.as_of_ms = answer->as_of_ms};
    check->has_age = answer->has_age;
    const Zhurnal__V1__GetCredentialResponse *credential = answer->message;
    if (credential != NULL && credential->person == 0) {
        check->found.by_address = true;
        credential = of_sole_holder(check->portal, credential);
    }
    if (credential == NULL || !take_credential(check, credential)) {
        /* Verify against a dummy hash, so an unknown login takes as long as a known one. */
        memcpy(check->hash, check->portal->keys.nobodys_hash, KEYS_HASH_SIZE);
    }
    if ((!check->has_secret || check->found.by_mail) && check->found.person != 0) {
        end_check(check, GRPC_OK);
    } else if (!check->has_secret ||
        (check->is_newest &&
            memcmp(before.credential, check->found.credential, sizeof before.credential) == 0)) {
        end_unless_newer(check);
    } else if (!queue_hash(check->portal, &check->job, &check->origin,
                   check->is_known ? HASHES_MAX : HASHES_OF_STRANGERS)) {
        end_check(check, GRPC_RESOURCE_EXHAUSTED);
    }
}

static void ask(struct check *check, uint64_t min_index)
{
    Zhurnal__V1__GetCredentialRequest request = ZHURNAL__V1__GET_CREDENTIAL_REQUEST__INIT;
    request.school = check->portal->config.school;
    request.login_hmac.data = check->login;
    request.login_hmac.len = sizeof check->login;
    request.min_index = min_index;
    request.session = check->session;
    if (check->takes_address) {
        request.address = check->address;
    }
    nodes_call(check->portal->cluster, &request.base, on_credential, check);
}

static void ask_again(void *arg, uint64_t index)
{
    struct check *check = arg;
    check->is_newest = true;
    ask(check, index);
}

void accounts_check(struct portal *portal, const struct accounts_attempt *attempt,
    accounts_found_cb done, void *arg)
{
    struct check *check = calloc(1, sizeof *check);
    if (check == NULL) {
        done(arg, &(struct accounts_found){.code = GRPC_RESOURCE_EXHAUSTED});
        return;
    }
    check->job = (struct heavy_job){.run = on_verify, .done = on_verified, .arg = check};
    check->portal = portal;
    check->done = done;
    check->arg = arg;
    /* An expired login of an external provider is never accepted. It expires when its holder gets a
     * role for which the person who bound it to the account could not have done so. */
    check->may_be_expired = attempt->may_be_expired && !keys_is_bound(attempt->login);
    check->takes_mail_code = attempt->takes_mail_code;
    check->takes_address =
        mail_address_to_plain(attempt->login, check->address) && attempt->takes_address;
    check->session = attempt->session;
    check->device = attempt->device;
    keys_login(&portal->keys, portal->config.school, attempt->login, check->login);
    if (attempt->secret != NULL) {
        check->has_secret = true;
        check->origin.size = accounts_origin(attempt->address, check->origin.bytes);
        snprintf(check->typed, sizeof check->typed, "%s", attempt->secret);
        memcpy(check->secret, check->typed, sizeof check->secret);
        find_place(check, attempt->mark);
        check->found.wait_s = begin_attempt(check);
    }
    if (check->found.wait_s > 0) {
        end_check(check, GRPC_RESOURCE_EXHAUSTED);
        return;
    }
    bool is_recent = uv_now(portal->loop) - portal->changed_ms < LAG_MS;
    ask(check, is_recent && attempt->min_index == 0 ? portal->changed_index : attempt->min_index);
}

/* ---- a new password or code ---- */

struct change {
    struct heavy_job job;
    struct origin origin;
    struct portal *portal;
    struct keys keys; /* A copy, because a reload may change the school's keys meanwhile. */
    struct new_credential credential;
    char login[KEYS_SECRET_MAX + 1];
    char secret[KEYS_SECRET_MAX + 1];
    struct credential_entry entry;
    uint64_t session;
    uint8_t *hash_out;
    bool is_hashed;
    nodes_cb done;
    void *arg;
};

static void end_change(struct change *change, const struct nodes_answer *answer)
{
    change->done(change->arg, answer);
    sodium_memzero(change, sizeof *change);
    free(change);
}

static void fail_change(struct change *change, enum grpc_code code, const char *sentence)
{
    end_change(change, &(struct nodes_answer){.code = code, .sentence = sentence});
}

uint64_t accounts_note_change(struct portal *portal, const struct nodes_answer *appended)
{
    const Zhurnal__V1__AppendResponse *recorded = appended->message;
    const uint64_t index = recorded != NULL ? recorded->index : 0;
    if (index != 0) {
        portal->changed_index = index;
        portal->changed_ms = uv_now(portal->loop);
    }
    return index;
}

static void on_recorded(void *arg, const struct nodes_answer *answer)
{
    const struct change *change = arg;
    (void)accounts_note_change(change->portal, answer);
    end_change(arg, answer);
}

/* Runs on the pool. */
static void on_hash(void *arg)
{
    struct change *change = arg;
    change->is_hashed = credential_entry_make(&change->entry, &change->keys, &change->credential);
}

static void on_hashed(void *arg)
{
    struct change *change = arg;
    if (change->is_hashed) {
        const char *sealed = change->entry.sealed;
        if (change->hash_out != NULL) {
            sha256_of(bytes_of_text(sealed), change->hash_out);
        }
        change->entry.builder.request.session = change->session;
        nodes_append(
            change->portal->cluster, &change->entry.builder.request.base, on_recorded, change);
    } else {
        fail_change(change, GRPC_RESOURCE_EXHAUSTED, "out of memory");
    }
}

/* Returns the person's role that may manage the most accounts, or 0 if there is no role. */
static Zhurnal__V1__Role choose_role(const Zhurnal__V1__GetAccessResponse *access)
{
    Zhurnal__V1__Role chosen = ZHURNAL__V1__ROLE__ROLE_UNSPECIFIED;
    for (size_t i = 0; i < access->n_grants; i++) {
        Zhurnal__V1__Role role = access->grants[i]->role;
        if (role == ZHURNAL__V1__ROLE__ROLE_HEAD) {
            return role;
        }
        if (role == ZHURNAL__V1__ROLE__ROLE_SECRETARY || chosen == 0) {
            chosen = role;
        }
    }
    return chosen;
}

static void on_access(void *arg, const struct nodes_answer *answer)
{
    struct change *change = arg;
    if (answer->code != GRPC_OK) {
        end_change(change, answer);
        return;
    }
    change->credential.role = choose_role(answer->message);
    if (change->credential.role == 0) {
        fail_change(change, GRPC_PERMISSION_DENIED, ACCOUNTS_NO_ROLE);
    } else if (!queue_hash(change->portal, &change->job, &change->origin, HASHES_MAX)) {
        end_change(change,
            &(struct nodes_answer){.code = GRPC_RESOURCE_EXHAUSTED,
                .sentence = "too many passwords are being set: try again",
                .is_overload = true});
    }
}

void accounts_set(
    struct portal *portal, const struct accounts_change *change, nodes_cb done, void *arg)
{
    Zhurnal__V1__GetAccessRequest request = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    struct change *own = calloc(1, sizeof *own);
    if (own == NULL) {
        done(arg,
            &(struct nodes_answer){.code = GRPC_RESOURCE_EXHAUSTED, .sentence = "out of memory"});
        return;
    }
    own->job = (struct heavy_job){.run = on_hash, .done = on_hashed, .arg = own};
    if (change->address != NULL) {
        own->origin.size = accounts_origin(change->address, own->origin.bytes);
    }
    own->portal = portal;
    own->keys = portal->keys;
    own->credential = (struct new_credential){.school = portal->config.school,
        .actor = change->actor,
        .person = change->person,
        .login = own->login,
        .secret = own->secret,
        .one_time = change->one_time,
        .expires_ms = change->expires_ms};
    own->session = change->session;
    own->hash_out = change->credential;
    own->done = done;
    own->arg = arg;
    snprintf(own->secret, sizeof own->secret, "%s", change->secret);
    snprintf(own->login, sizeof own->login, "%s", change->login);
    actor.person = change->actor;
    request.actor = &actor;
    request.school = portal->config.school;
    nodes_call(portal->cluster, &request.base, on_access, own);
}
