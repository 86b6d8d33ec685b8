#include "portal/auth/cookies.h"

#include "base/time_units.h"
#include "base/wall_clock.h"
#include "portal/auth/sign_out.h"
#include "portal/common/sub_names.h"
#include "proto/feature_levels.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum {
    NAME_SIZE = 32,
    AGE_SIZE = 32,
    LINE_SIZE = TICKET_TEXT_SIZE + CONFIG_NAME_SIZE + 160,
    YEAR_S = 365 * 24 * 3600,
};

static const char HOST_SIGNS[] = "abcdefghijklmnopqrstuvwxyz0123456789-.";

static_assert((int)SESSION_ISSUER_SIZE == (int)TRUST_ISSUER_SIZE, "a ticket names its issuer");
static_assert((int)KEYS_MARK_SIZE <= (int)CARD_DEVICE_TEXT_SIZE, "replace_if_sent() takes both");
static_assert(2 * COOKIE_KINDS <= HTTP_COOKIES, "each is deleted and set");
static_assert((int)SIGNER_SIGNATURE_MAX <= (int)TICKET_SIGNATURE_MAX, "a signature fits");

/* Browsers keep cookies apart by host and path, and not by port. So the name has the school too: a
 * portal of one school on the same host sets its cookie for all paths. */
static const char *name_of(const struct portal *portal, enum cookie_kind kind, char out[NAME_SIZE])
{
    static const char *const names[COOKIE_KINDS] = {"session", "mark", "own", "domain", "device"};
    const char *name = names[kind];
    (void)snprintf(out, NAME_SIZE, "%s-%" PRIu64, name, portal->config.school);
    return portal->prefix[0] != '\0' ? out : name;
}

const char *cookies_get(
    const struct portal *portal, const struct http_request *request, enum cookie_kind kind)
{
    char name[NAME_SIZE];
    return http_cookie(request, name_of(portal, kind, name));
}

struct cookie {
    enum cookie_kind kind;
    const char *value;
    int64_t age_s;
    const char *domain; /* "": the cookie is sent only to the request's host. */
};

/* Browsers send a cookie that is marked Secure only by HTTPS. */
static void put(const struct portal *portal, struct http_request *request, unsigned number,
    const struct cookie *cookie)
{
    char name[NAME_SIZE], age[AGE_SIZE] = "", line[LINE_SIZE];
    bool is_secure =
        portal->config.https_key[0] != '\0' || portal->config.address_header[0] != '\0';
    if (cookie->age_s >= 0) {
        (void)snprintf(age, sizeof age, "; Max-Age=%" PRId64, cookie->age_s);
    }
    (void)snprintf(line, sizeof line, "%s=%s; Path=%s/%s; SameSite=Strict%s%s%s%s",
        name_of(portal, cookie->kind, name), cookie->value, portal->prefix,
        cookie->kind != COOKIE_OWN ? "; HttpOnly" : "", is_secure ? "; Secure" : "", age,
        cookie->domain[0] != '\0' ? "; Domain=" : "", cookie->domain);
    http_set_cookie(request, number, line);
}

/* Only the main host name and the names below it may set a cookie with the attribute Domain. */
static bool needs_domain(const struct portal *portal, const struct http_request *request)
{
    return sub_names_kind(&portal->config, http_header(request, "Host")) != NAME_OTHER;
}

static bool has_domain(const struct portal *portal, const struct http_request *request)
{
    return cookies_get(portal, request, COOKIE_DOMAIN) != NULL;
}

/* A browser keeps a cookie with Domain beside one without, and sends the older one first. So the
 * other form is deleted, and before the new one is set: some browsers treat the two as one. */
static void replace(const struct portal *portal, struct http_request *request,
    enum cookie_kind kind, const char *value, int64_t age_s)
{
    char domain[CONFIG_NAME_SIZE] = "", former[CONFIG_NAME_SIZE] = "";
    const char *host = http_header(request, "Host");
    if (needs_domain(portal, request)) {
        (void)sub_names_main_host(&portal->config, domain);
    } else if (has_domain(portal, request) && host != NULL) {
        (void)snprintf(former, sizeof former, "%.*s", (int)strspn(host, HOST_SIGNS), host);
    }
    if (strcmp(domain, former) != 0 && cookies_get(portal, request, kind) != NULL) {
        put(portal, request, kind, &(struct cookie){kind, "", 0, former});
    }
    put(portal, request, COOKIE_KINDS + kind, &(struct cookie){kind, value, age_s, domain});
}

static void replace_if_sent(
    const struct portal *portal, struct http_request *request, enum cookie_kind kind)
{
    const char *value = cookies_get(portal, request, kind);
    if (value != NULL && strlen(value) < CARD_DEVICE_TEXT_SIZE && strpbrk(value, "; ") == NULL) {
        replace(portal, request, kind, value, YEAR_S);
    }
}

/* When the session cookie gains or loses the attribute Domain, all other cookies do so too. */
void cookies_set(const struct portal *portal, struct http_request *request, enum cookie_kind kind,
    const char *value, int64_t age_s)
{
    const bool is_needed = needs_domain(portal, request);
    replace(portal, request, kind, value, age_s);
    if (kind == COOKIE_SESSION && is_needed != has_domain(portal, request)) {
        replace_if_sent(portal, request, COOKIE_MARK);
        replace_if_sent(portal, request, COOKIE_OWN);
        replace_if_sent(portal, request, COOKIE_DEVICE);
    }
    if (kind == COOKIE_SESSION && (is_needed || has_domain(portal, request))) {
        replace(portal, request, COOKIE_DOMAIN, is_needed ? "1" : "", is_needed ? YEAR_S : 0);
    }
}

/* ---- tickets ---- */

static bool stays(const struct portal_session *session)
{
    return session->stays && !session->needs_password;
}

bool cookies_say_own(const struct portal *portal, const struct http_request *request,
    const struct portal_session *session)
{
    char id[NAME_SIZE];
    const char *own = cookies_get(portal, request, COOKIE_OWN);
    (void)snprintf(id, sizeof id, "%" PRIu64, session->id);
    return own != NULL && strcmp(own, id) == 0;
}

/* On a shared computer the cookie ends when the browser closes. On a personal device it lasts as
 * long as its ticket, so that unsent changes can still be sent after the browser was closed. */
static int64_t age_of(const struct portal *portal, const struct http_request *request,
    const struct portal_session *session, int64_t life_ms)
{
    bool is_own = cookies_say_own(portal, request, session) && !session->needs_password;
    return stays(session) || is_own ? life_ms / MS_IN_S : -1;
}

void cookies_repeat(
    const struct portal *portal, struct http_request *request, const struct portal_session *session)
{
    const char *text = cookies_get(portal, request, COOKIE_SESSION);
    int64_t life_ms = session->ends_ms - wall_clock_ms();
    if (text != NULL && life_ms > 0) {
        cookies_set(
            portal, request, COOKIE_SESSION, text, age_of(portal, request, session, life_ms));
    }
}

void cookies_move(
    const struct portal *portal, struct http_request *request, const struct portal_session *session)
{
    if (needs_domain(portal, request) != has_domain(portal, request)) {
        cookies_repeat(portal, request, session);
    }
}

/* Signs `said`, a copy of the session that lists the portals which signed it before. */
static bool sign(struct portal *portal, struct http_request *request,
    struct portal_session *session, struct portal_session *said, char text[TICKET_TEXT_SIZE])
{
    uint8_t hash[SHA256_SIZE];
    struct ticket_signature signature;
    int64_t life_ms = stays(session) ? (int64_t)SESSION_FAMILY_MS : SESSION_IDLE_MS;
    said->ends_ms = wall_clock_ms() + life_ms;
    memcpy(said->issuer, trust_own_issuer(portal->shared->trust), sizeof said->issuer);
    ticket_hash(said, hash);
    signature.size = trust_sign(portal->shared->trust, hash, signature.bytes);
    if (signature.size == 0) {
        return false;
    }
    *session = *said;
    ticket_write(session, &signature, text);
    cookies_set(portal, request, COOKIE_SESSION, text, age_of(portal, request, session, life_ms));
    return true;
}

bool cookies_issue(struct portal *portal, struct http_request *request,
    struct portal_session *session, char text[TICKET_TEXT_SIZE])
{
    struct portal_session said = *session;
    said.former_count = 0;
    return sign(portal, request, session, &said, text);
}

/* Adds the ticket's issuer to the former issuers, and removes this portal. False: no room. */
static bool list_issuer(struct portal_session *session, const uint8_t own[SESSION_ISSUER_SIZE])
{
    size_t at = 0;
    while (at < session->former_count &&
        memcmp(session->former_issuers[at], own, SESSION_ISSUER_SIZE) != 0) {
        at++;
    }
    if (at == SESSION_FORMER_ISSUERS_MAX) {
        return false;
    }
    memcpy(session->former_issuers[at], session->issuer, SESSION_ISSUER_SIZE);
    if (at == session->former_count) {
        session->former_count++;
    }
    return true;
}

/* The new cookie lists its former signers, or one from a stolen portal could outlive revocation. */
void cookies_renew(
    struct portal *portal, struct http_request *request, struct portal_session *session)
{
    char text[TICKET_TEXT_SIZE];
    const uint8_t *own = trust_own_issuer(portal->shared->trust);
    struct portal_session said = *session;
    /* Below this feature level a portal of 0.2.0 may run, which cannot read a list of signers. */
    if (session->ends_ms == 0 || memcmp(session->issuer, own, SESSION_ISSUER_SIZE) == 0 ||
        (portal->shared->level >= LEVEL_OF_SECOND_YEAR && list_issuer(&said, own))) {
        (void)sign(portal, request, session, &said, text);
    }
}

/* Returns the certificate of the ticket's last signer. Empty: one of its issuers has none. */
static struct bytes issuer_of(const struct portal *portal, const struct portal_session *session)
{
    const struct trust *trust = portal->shared->trust;
    for (size_t i = 0; i < session->former_count; i++) {
        if (trust_issuer(trust, session->former_issuers[i], portal->config.school).size == 0) {
            return bytes_of(NULL, 0);
        }
    }
    return trust_issuer(trust, session->issuer, portal->config.school);
}

bool cookies_trust_issuers(const struct portal *portal, const struct portal_session *session)
{
    return issuer_of(portal, session).size > 0;
}

static enum grpc_code read_ticket(
    const struct portal *portal, const char *text, struct portal_session *session)
{
    uint8_t hash[SHA256_SIZE];
    struct ticket_signature signature;
    if (!ticket_read(text, session, &signature) || session->school != portal->config.school ||
        session->ends_ms <= wall_clock_ms() || sign_out_has_session(portal->sign_outs, session)) {
        return GRPC_UNAUTHENTICATED;
    }
    const struct bytes issuer = issuer_of(portal, session);
    if (issuer.size == 0) {
        return portal->shared->has_settings ? GRPC_UNAUTHENTICATED : GRPC_UNAVAILABLE;
    }
    ticket_hash(session, hash);
    return signer_verify(issuer, hash, bytes_of(signature.bytes, signature.size))
        ? GRPC_OK
        : GRPC_UNAUTHENTICATED;
}

struct portal_session *cookies_session(
    struct portal *portal, const struct http_request *request, enum grpc_code *why)
{
    const char *text = cookies_get(portal, request, COOKIE_SESSION);
    struct portal_session *session = sessions_find(&portal->sessions, text, uv_now(portal->loop));
    struct portal_session said;
    if (session != NULL) {
        return session;
    }
    enum grpc_code code = text != NULL ? read_ticket(portal, text, &said) : GRPC_UNAUTHENTICATED;
    if (code == GRPC_OK) {
        cookies_describe_browser(portal, request, &said);
        session = sessions_adopt(&portal->sessions, &said, uv_now(portal->loop), text);
        code = GRPC_RESOURCE_EXHAUSTED;
    }
    if (why != NULL) {
        *why = code;
    }
    return session;
}

/* ---- personal devices ---- */

bool cookies_read_device(const struct portal *portal, const struct http_request *request,
    const struct portal_session *session, struct card_device *device)
{
    const char *text = cookies_get(portal, request, COOKIE_DEVICE);
    return card_proof_is_device(&portal->keys, session, text, wall_clock_ms()) &&
        card_proof_read_device(text, device);
}

void cookies_set_device(const struct portal *portal, struct http_request *request,
    const struct portal_session *session, const struct card_device *device)
{
    char text[CARD_DEVICE_TEXT_SIZE];
    card_proof_write_device(&portal->keys, session, device, text);
    cookies_set(
        portal, request, COOKIE_DEVICE, text, (device->ends_ms - wall_clock_ms()) / MS_IN_S);
}

void cookies_keep_device(const struct portal *portal, struct http_request *request,
    const struct portal_session *session, const uint8_t credential[SHA256_SIZE])
{
    struct card_device device;
    if (cookies_read_device(portal, request, session, &device) &&
        device.id == session->card.device) {
        struct portal_session changed = *session;
        memcpy(changed.credential, credential, sizeof changed.credential);
        cookies_set_device(portal, request, &changed, &device);
    }
}

void cookies_forget_device(
    const struct portal *portal, struct http_request *request, const struct portal_session *session)
{
    struct card_device device;
    if (cookies_read_device(portal, request, session, &device)) {
        cookies_set(portal, request, COOKIE_DEVICE, "", 0);
    }
}

/* ---- the browser ---- */

/* Replaces unprintable and non-ASCII bytes: a header may have any bytes, but JSON needs text. */
static void copy_plain(char *out, size_t size, const char *text)
{
    size_t i = 0;
    for (; text != NULL && text[i] != '\0' && i < size - 1; i++) {
        out[i] = '?';
        if (text[i] >= ' ' && text[i] <= '~') {
            out[i] = text[i];
        }
    }
    out[i] = '\0';
}

/* A proxy puts the address that it saw itself last: at the end of the line, or in a line of its
 * own. All before that is what the browser has sent. */
void cookies_describe_browser(
    const struct portal *portal, const struct http_request *request, struct portal_session *session)
{
    const char *header = portal->config.address_header;
    const char *said = header[0] != '\0' ? http_last_header(request, header) : NULL;
    copy_plain(session->agent, SESSION_AGENT_SIZE, http_header(request, "User-Agent"));
    if (said == NULL) {
        http_address(request, session->address, SESSION_ADDRESS_SIZE);
        return;
    }
    const char *comma = strrchr(said, ',');
    said = comma != NULL ? comma + 1 : said;
    copy_plain(session->address, SESSION_ADDRESS_SIZE, said + strspn(said, " "));
}
