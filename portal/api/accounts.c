#include "portal/api/accounts.h"

#include "proto/base/arena.h"
#include "proto/base/uuid.h"
#include "proto/base/wall_clock.h"
#include "proto/codec/guard.h"
#include <zhurnal/v1/account.pb-c.h>
#include <zhurnal/v1/journal.pb-c.h>

#include <sodium/utils.h>

#include <arpa/inet.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

enum {
    ARENA_LIMIT = 16 << 20,
    MS_IN_S = 1000,
    LAG_MS = 60000, /* No node is waited for that lags for longer. */
};

static const char UNREADABLE[] = "the answer of the cluster cannot be read";

/* ---- hashing on the pool ---- */

enum {
    HASHES_MAX = 64, /* More would wait for seconds, and so would all other work of the pool. */
    /* Whoever tries many logins leaves room to those who have signed in there before. */
    HASHES_OF_STRANGERS = HASHES_MAX / 2,
};

/* False: so many wait already. */
static bool queue_hash(
    struct portal *portal, unsigned most, uv_work_t *work, uv_work_cb run, uv_after_work_cb done)
{
    if (portal->hashes >= most || uv_queue_work(&portal->loop, work, run, done) != 0) {
        return false;
    }
    portal->hashes++;
    return true;
}

/* ---- checking a password ---- */

/* An address as guesses count it. Of IPv6 the first half: a single customer has all of the other.
 */
struct origin {
    uint8_t bytes[SESSION_ADDRESS_SIZE];
    size_t size;
};

/* A login, and the browser or the address where it is tried. */
struct place {
    uint8_t login[KEYS_LOGIN_SIZE];
    uint8_t where[SESSION_ADDRESS_SIZE];
};

struct check {
    uv_work_t work;
    struct portal *portal;
    uint8_t login[KEYS_LOGIN_SIZE];
    struct origin origin;
    struct place place;
    char typed[KEYS_SECRET_MAX + 1];
    char secret[KEYS_SECRET_MAX + 1]; /* The same as a code or password, whichever it must be. */
    bool has_secret;
    bool is_newest; /* No node knows a newer credential. */
    bool has_age;   /* The node that answered knew how old its data is, so no other knows better. */
    bool by_proxy;
    bool is_known; /* Somebody has signed in by this login in this browser, or at this address. */
    char hash[KEYS_HASH_SIZE];
    bool is_right;
    struct accounts_found found;
    accounts_found_cb done;
    void *arg;
};

/* ---- limits for guessing ---- */

static struct origin origin_of(const char *address)
{
    struct origin origin = {.size = sizeof(struct in6_addr) / 2};
    struct in6_addr ipv6;
    if (inet_pton(AF_INET6, address, &ipv6) == 1) {
        memcpy(origin.bytes, &ipv6, origin.size);
    } else {
        origin.size = strnlen(address, sizeof origin.bytes);
        memcpy(origin.bytes, address, origin.size);
    }
    return origin;
}

static struct place at_address(const struct check *check)
{
    struct place place = {0};
    memcpy(place.login, check->login, sizeof place.login);
    memcpy(place.where, check->origin.bytes, check->origin.size);
    return place;
}

/* A browser that proves itself counts alone: a pupil at the school's address may guess, and the
 * teacher signs in beside him. */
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

/* What failures with this login count for: the login at a known place, or else the login at all
 * others. So nobody who guesses elsewhere locks its owner out. */
static size_t counted_size(const struct check *check)
{
    return check->is_known ? sizeof(struct place) : offsetof(struct place, where);
}

/* Who has signed in at this address before does not wait for others who guess there, and does not
 * count for them: a whole school may come from one. 0: the attempt begins. Otherwise it must wait
 * so many seconds. */
static unsigned begin_attempt(struct check *check)
{
    struct login_limits *login_limits = &check->portal->login_limits;
    const struct origin *origin = &check->origin;
    uint64_t now_ms = uv_now(&check->portal->loop);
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
    if (code == GRPC_OK) {
        login_limits_forget(login_limits, &check->place, counted_size(check));
        /* From now on the address is known. */
        login_limits_begin(login_limits, &address, sizeof address, LOGIN_LIMITS_OF_LOGIN,
            uv_now(&check->portal->loop));
        login_limits_undo(login_limits, &address, sizeof address, LOGIN_LIMITS_OF_LOGIN);
    } else if (code != GRPC_UNAUTHENTICATED) {
        login_limits_undo(login_limits, &check->place, counted_size(check), LOGIN_LIMITS_OF_LOGIN);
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

/* The password may have been changed a moment ago. A node of an older version may lag behind
 * without saying so. */
static void end_unless_newer(struct check *check)
{
    if (check->is_newest || check->has_age) {
        end_check(check, GRPC_UNAUTHENTICATED);
    } else {
        nodes_newest(check->portal->cluster, ask_again, check);
    }
}

/* On the pool. */
static void on_verify(uv_work_t *work)
{
    struct check *check = work->data;
    check->is_right = keys_verify(check->hash, check->secret);
}

static void on_verified(uv_work_t *work, int status)
{
    struct check *check = work->data;
    check->portal->hashes--;
    if (status == 0 && check->is_right && check->found.person != 0) {
        end_check(check, GRPC_OK);
    } else {
        end_unless_newer(check);
    }
}

/* False: nobody can sign in by it. */
static bool take_credential(
    struct check *check, const Zhurnal__V1__GetCredentialResponse *credential)
{
    const struct keys_owner owner = {
        .school = check->portal->config.school, .person = credential->person};
    bool is_over = credential->expires_ms != 0 && credential->expires_ms <= wall_clock_ms();
    if ((is_over && !check->by_proxy) ||
        !keys_unseal(&check->portal->keys, &owner, credential->secret, check->hash)) {
        return false;
    }
    sha256_of(bytes_of(credential->secret, strlen(credential->secret)), check->found.credential);
    check->found.person = credential->person;
    check->found.one_time = credential->one_time;
    memcpy(check->secret, check->typed, sizeof check->secret);
    if (credential->one_time) {
        keys_clean_code(check->secret);
    }
    return true;
}

static void on_credential(void *arg, const struct nodes_answer *answer)
{
    struct check *check = arg;
    const struct accounts_found before = check->found;
    struct arena arena;
    if (answer->code != GRPC_OK && answer->code != GRPC_NOT_FOUND) {
        end_check(check, answer->code);
        return;
    }
    check->found = (struct accounts_found){.as_of_ms = answer->as_of_ms};
    check->has_age = answer->has_age;
    arena_init(&arena, ARENA_LIMIT);
    const void *credential = answer->code == GRPC_OK
        ? guard_decode(
              &zhurnal__v1__get_credential_response__descriptor, answer->reply, &arena, NULL)
        : NULL;
    if (credential == NULL || !take_credential(check, credential)) {
        /* An unknown login takes as long as a known one. */
        memcpy(check->hash, check->portal->keys.nobodys_hash, KEYS_HASH_SIZE);
    }
    arena_reset(&arena);
    if (!check->has_secret && check->found.person != 0) {
        end_check(check, GRPC_OK);
    } else if (!check->has_secret ||
        (check->is_newest &&
            memcmp(before.credential, check->found.credential, sizeof before.credential) == 0)) {
        end_unless_newer(check);
    } else if (!queue_hash(check->portal, check->is_known ? HASHES_MAX : HASHES_OF_STRANGERS,
                   &check->work, on_verify, on_verified)) {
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
    nodes_call(check->portal->cluster, NODES_GET_CREDENTIAL, &request.base, on_credential, check);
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
    check->work.data = check;
    check->portal = portal;
    check->done = done;
    check->arg = arg;
    check->by_proxy = attempt->by_proxy;
    keys_login(&portal->keys, portal->config.school, attempt->login, check->login);
    if (attempt->secret != NULL) {
        check->has_secret = true;
        check->origin = origin_of(attempt->address);
        snprintf(check->typed, sizeof check->typed, "%s", attempt->secret);
        memcpy(check->secret, check->typed, sizeof check->secret);
        find_place(check, attempt->mark);
        check->found.wait_s = begin_attempt(check);
    }
    if (check->found.wait_s > 0) {
        end_check(check, GRPC_RESOURCE_EXHAUSTED);
        return;
    }
    bool is_recent = uv_now(&portal->loop) - portal->changed_ms < LAG_MS;
    ask(check, is_recent ? portal->changed_index : 0);
}

/* ---- a new password or code ---- */

struct change {
    uv_work_t work;
    struct portal *portal;
    struct accounts_change said; /* Without its texts. */
    Zhurnal__V1__Role role;
    uint8_t login[KEYS_LOGIN_SIZE];
    char secret[KEYS_SECRET_MAX + 1];
    char sealed[KEYS_SEALED_SIZE];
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

static void on_recorded(void *arg, const struct nodes_answer *answer)
{
    const struct change *change = arg;
    struct arena arena;
    arena_init(&arena, ARENA_LIMIT);
    const Zhurnal__V1__AppendResponse *recorded = answer->code == GRPC_OK
        ? (const void *)guard_decode(
              &zhurnal__v1__append_response__descriptor, answer->reply, &arena, NULL)
        : NULL;
    if (recorded != NULL) {
        change->portal->changed_index = recorded->index;
        change->portal->changed_ms = uv_now(&change->portal->loop);
    }
    arena_reset(&arena);
    end_change(arg, answer);
}

/* By the time zone of this machine. Nothing is judged by the day of a CredentialSet. */
static uint32_t today(void)
{
    enum { CENTURY = 1900, YEAR = 10000, MONTH = 100 };
    const time_t now = (time_t)(wall_clock_ms() / MS_IN_S);
    struct tm day;
    (void)localtime_r(&now, &day);
    return (uint32_t)((day.tm_year + CENTURY) * YEAR + (day.tm_mon + 1) * MONTH + day.tm_mday);
}

static void record(struct change *change)
{
    uint8_t id[UUID_SIZE];
    Zhurnal__V1__AppendRequest request = ZHURNAL__V1__APPEND_REQUEST__INIT;
    Zhurnal__V1__Draft draft = ZHURNAL__V1__DRAFT__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__Event event = ZHURNAL__V1__EVENT__INIT;
    Zhurnal__V1__CredentialSet set = ZHURNAL__V1__CREDENTIAL_SET__INIT;
    Zhurnal__V1__Personal sealed = ZHURNAL__V1__PERSONAL__INIT;
    Zhurnal__V1__Event *events[] = {&event};
    Zhurnal__V1__Personal *parts[] = {&sealed};
    uuid7(wall_clock_ms(), id);
    request.draft = &draft;
    request.n_personal = 1;
    request.personal = parts;
    draft.entry_id.data = id;
    draft.entry_id.len = sizeof id;
    draft.school = change->portal->config.school;
    draft.actor = &actor;
    draft.n_events = 1;
    draft.events = events;
    actor.person = change->said.actor;
    actor.role = change->role;
    event.kind_case = ZHURNAL__V1__EVENT__KIND_CREDENTIAL_SET;
    event.credential_set = &set;
    event.day = today();
    set.person = change->said.person;
    set.login_hmac.data = change->login;
    set.login_hmac.len = sizeof change->login;
    set.secret_part = 1;
    set.one_time = change->said.one_time;
    set.expires_ms = change->said.expires_ms;
    sealed.subject = change->said.person;
    sealed.basis = ZHURNAL__V1__BASIS__BASIS_SERVICE;
    sealed.text = change->sealed;
    nodes_append(change->portal->cluster, &request.base, on_recorded, change);
}

/* On the pool. */
static void on_hash(uv_work_t *work)
{
    struct change *change = work->data;
    char hash[KEYS_HASH_SIZE];
    const struct keys_owner owner = {
        .school = change->portal->config.school, .person = change->said.person};
    change->is_hashed = keys_hash(change->secret, hash);
    if (change->is_hashed) {
        keys_seal(&change->portal->keys, &owner, hash, change->sealed);
        if (change->said.credential != NULL) {
            sha256_of(bytes_of(change->sealed, strlen(change->sealed)), change->said.credential);
        }
    }
}

static void on_hashed(uv_work_t *work, int status)
{
    struct change *change = work->data;
    change->portal->hashes--;
    if (status == 0 && change->is_hashed) {
        record(change);
    } else {
        fail_change(change, GRPC_RESOURCE_EXHAUSTED, "out of memory");
    }
}

/* The role that may set most accounts; 0: the person has none in this school. */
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
    struct arena arena;
    if (answer->code != GRPC_OK) {
        end_change(change, answer);
        return;
    }
    arena_init(&arena, ARENA_LIMIT);
    const Zhurnal__V1__GetAccessResponse *access = (const void *)guard_decode(
        &zhurnal__v1__get_access_response__descriptor, answer->reply, &arena, NULL);
    change->role = access != NULL ? choose_role(access) : 0;
    arena_reset(&arena);
    if (access == NULL) {
        fail_change(change, GRPC_INTERNAL, UNREADABLE);
    } else if (change->role == 0) {
        fail_change(change, GRPC_PERMISSION_DENIED, ACCOUNTS_NO_ROLE);
    } else if (!queue_hash(change->portal, HASHES_MAX, &change->work, on_hash, on_hashed)) {
        fail_change(change, GRPC_RESOURCE_EXHAUSTED, "too many passwords are being set: try again");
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
    own->work.data = own;
    own->portal = portal;
    own->said = *change;
    own->done = done;
    own->arg = arg;
    snprintf(own->secret, sizeof own->secret, "%s", change->secret);
    if (change->one_time) {
        keys_clean_code(own->secret);
    }
    keys_login(&portal->keys, portal->config.school, change->login, own->login);
    actor.person = change->actor;
    request.actor = &actor;
    request.school = portal->config.school;
    nodes_call(
        portal->cluster, "/zhurnal.v1.JournalService/GetAccess", &request.base, on_access, own);
}
