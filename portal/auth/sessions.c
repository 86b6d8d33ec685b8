#include "portal/auth/sessions.h"

#include "base/base64.h"
#include "base/uuid.h"

#include <sodium/utils.h>

#include <assert.h>
#include <stdlib.h>

enum { SECRET_SIZE = 32 };

static_assert(BASE64_SIZE(SECRET_SIZE) <= SESSION_TOKEN_SIZE, "a token fits");

void sessions_init(struct sessions *sessions)
{
    sessions->count = 0;
    TAILQ_INIT(&sessions->all);
    for (size_t i = 0; i < SESSIONS_BUCKETS; i++) {
        TAILQ_INIT(&sessions->buckets[i]);
    }
    for (size_t i = 0; i < PERSON_LISTS; i++) {
        TAILQ_INIT(&sessions->by_person[i]);
    }
}

static void add_as_newest(struct sessions *sessions, struct portal_session *session)
{
    TAILQ_INSERT_TAIL(&sessions->all, session, age);
    TAILQ_INSERT_TAIL(&sessions->by_person[person_list_of(session->person)], session, of_person);
}

static void remove_from_order(struct sessions *sessions, struct portal_session *session)
{
    TAILQ_REMOVE(&sessions->all, session, age);
    TAILQ_REMOVE(&sessions->by_person[person_list_of(session->person)], session, of_person);
}

static struct session_list *bucket_of(
    struct sessions *sessions, const uint8_t token_sha256[SHA256_SIZE])
{
    return &sessions->buckets[(token_sha256[0] << 8 | token_sha256[1]) % SESSIONS_BUCKETS];
}

void sessions_end(struct sessions *sessions, struct portal_session *session)
{
    remove_from_order(sessions, session);
    TAILQ_REMOVE(bucket_of(sessions, session->token_sha256), session, bucket);
    sessions->count--;
    free(session);
}

void sessions_deinit(struct sessions *sessions)
{
    while (!TAILQ_EMPTY(&sessions->all)) {
        sessions_end(sessions, TAILQ_FIRST(&sessions->all));
    }
}

static void end_idle(struct sessions *sessions, uint64_t now_ms)
{
    struct portal_session *oldest = TAILQ_FIRST(&sessions->all);
    while (oldest != NULL && now_ms - oldest->seen_ms >= SESSION_IDLE_MS) {
        sessions_end(sessions, oldest);
        oldest = TAILQ_FIRST(&sessions->all);
    }
}

static bool is_of_same(const struct portal_session *a, const struct portal_session *b)
{
    return a->school == b->school && a->person == b->person;
}

/* Makes room for one more session, within both the person's limit and the total limit. */
static void make_room(struct sessions *sessions, const struct portal_session *from)
{
    struct portal_session *oldest = NULL;
    size_t count = 0;
    for (struct portal_session *s = NULL; (s = sessions_next(sessions, from, s)) != NULL;) {
        oldest = oldest == NULL ? s : oldest;
        count++;
    }
    if (count >= SESSIONS_OF_PERSON_MAX) {
        sessions_end(sessions, oldest);
    } else if (sessions->count == SESSIONS_MAX) {
        sessions_end(sessions, TAILQ_FIRST(&sessions->all));
    }
}

struct portal_session *sessions_adopt(struct sessions *sessions, const struct portal_session *from,
    uint64_t now_ms, const char *token)
{
    end_idle(sessions, now_ms);
    make_room(sessions, from);
    struct portal_session *session = malloc(sizeof *session);
    if (session == NULL) {
        return NULL;
    }
    *session = *from;
    session->seen_ms = now_ms;
    sha256_of(bytes_of_text(token), session->token_sha256);
    add_as_newest(sessions, session);
    TAILQ_INSERT_TAIL(bucket_of(sessions, session->token_sha256), session, bucket);
    sessions->count++;
    return session;
}

uint64_t sessions_new_id(void)
{
    static const uint64_t id_max = (UINT64_C(1) << 53) - 1; /* The journal's largest session id. */
    return random_id() % id_max + 1;
}

struct portal_session *sessions_begin(struct sessions *sessions, const struct portal_session *from,
    uint64_t now_ms, char token[SESSION_TOKEN_SIZE])
{
    uint8_t secret[SECRET_SIZE];
    struct portal_session named = *from;
    named.id = sessions_new_id();
    named.is_confirmed = true;
    random_bytes(secret, sizeof secret);
    token[base64_encode(bytes_of(secret, sizeof secret), token)] = '\0';
    return sessions_adopt(sessions, &named, now_ms, token);
}

struct portal_session *sessions_of_token(
    struct sessions *sessions, const uint8_t token_sha256[SHA256_SIZE])
{
    struct portal_session *session = TAILQ_FIRST(bucket_of(sessions, token_sha256));
    while (
        session != NULL && sodium_memcmp(session->token_sha256, token_sha256, SHA256_SIZE) != 0) {
        session = TAILQ_NEXT(session, bucket);
    }
    return session;
}

struct portal_session *sessions_peek(struct sessions *sessions, const char *token)
{
    uint8_t sha256[SHA256_SIZE];
    if (token == NULL) {
        return NULL;
    }
    sha256_of(bytes_of_text(token), sha256);
    return sessions_of_token(sessions, sha256);
}

struct portal_session *sessions_find(struct sessions *sessions, const char *token, uint64_t now_ms)
{
    uint8_t sha256[SHA256_SIZE];
    if (token == NULL) {
        return NULL;
    }
    end_idle(sessions, now_ms);
    sha256_of(bytes_of_text(token), sha256);
    struct portal_session *session = sessions_of_token(sessions, sha256);
    if (session != NULL) {
        session->seen_ms = now_ms;
        remove_from_order(sessions, session);
        add_as_newest(sessions, session);
    }
    return session;
}

struct portal_session *sessions_next(
    struct sessions *sessions, const struct portal_session *of, struct portal_session *last)
{
    struct portal_session *next = last == NULL
        ? TAILQ_FIRST(&sessions->by_person[person_list_of(of->person)])
        : TAILQ_NEXT(last, of_person);
    while (next != NULL && !is_of_same(next, of)) {
        next = TAILQ_NEXT(next, of_person);
    }
    return next;
}

struct portal_session *sessions_of_same(
    struct sessions *sessions, const struct portal_session *session, uint64_t id)
{
    struct portal_session *found = NULL;
    do {
        found = sessions_next(sessions, session, found);
    } while (found != NULL && (found->id != id || !found->is_confirmed));
    return found;
}

static void end_others(
    struct sessions *sessions, const struct portal_session *session, bool only_copies)
{
    struct portal_session *next = sessions_next(sessions, session, NULL);
    while (next != NULL) {
        struct portal_session *other = next;
        next = sessions_next(sessions, session, next);
        if (other != session && (!only_copies || other->id == session->id)) {
            sessions_end(sessions, other);
        }
    }
}

void sessions_end_others(struct sessions *sessions, const struct portal_session *session)
{
    end_others(sessions, session, false);
}

void sessions_end_copies(struct sessions *sessions, const struct portal_session *session)
{
    end_others(sessions, session, true);
}

void sessions_end_all_of(struct sessions *sessions, struct portal_session *session)
{
    sessions_end_copies(sessions, session);
    sessions_end(sessions, session);
}
