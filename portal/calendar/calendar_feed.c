#include "portal/calendar/calendar_feed.h"

#include "base/civil_day.h"
#include "base/hex.h"
#include "base/integer.h"
#include "base/time_units.h"
#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/auth/signin.h"
#include "portal/calendar/ical.h"
#include "portal/http/body.h"

#include <jansson.h>
#include <sodium.h>

#include <errno.h>
#include <stdlib.h>
#include <string.h>

enum {
    DAYS_BACK = 14,
    DAYS_AHEAD = 42,
    NUMBER_DIGITS = 20,
    DECIMAL = 10,
    /* A secret has the person, the pupil and the time, and then their HMAC. */
    AT_PUPIL = 8,
    AT_TIME = 16,
    AT_MAC = 24,
    SECRET_SIZE = AT_MAC + KEYS_CALENDAR_SIZE,
    SECRET_DIGITS = 2 * SECRET_SIZE,
};

static const char ENDING[] = ".ics";

struct feed {
    struct portal *portal;
    struct http_request *request;
    uint64_t person, pupil;
    int64_t made_at_ms;
};

static void refuse(struct http_request *request, enum grpc_code code)
{
    answer_error(request,
        &(struct answer_error){.code = code,
            .russian = code == GRPC_NOT_FOUND
                ? "Этот адрес календаря не действует. Новый можно получить в дневнике."
                : NULL});
}

/* ---- the address ---- */

static void make_secret(const struct feed *feed, uint8_t secret[SECRET_SIZE])
{
    const struct keys_owner owner = {.school = feed->portal->config.school, .person = feed->person};
    put_u64_be(secret, feed->person);
    put_u64_be(secret + AT_PUPIL, feed->pupil);
    put_u64_be(secret + AT_TIME, (uint64_t)feed->made_at_ms);
    keys_calendar(&feed->portal->keys, &owner, feed->pupil, feed->made_at_ms, secret + AT_MAC);
}

/* Parses the secret in a calendar's URL, and checks its HMAC. So a forged URL reaches no node. */
static bool read_secret(struct feed *feed, const char *name)
{
    char digits[SECRET_DIGITS + 1] = "";
    uint8_t given[SECRET_SIZE];
    uint8_t right[SECRET_SIZE];
    if (strlen(name) != SECRET_DIGITS + strlen(ENDING) ||
        strcmp(name + SECRET_DIGITS, ENDING) != 0) {
        return false;
    }
    memcpy(digits, name, SECRET_DIGITS);
    if (!hex_decode(digits, given, sizeof given)) {
        return false;
    }
    feed->person = get_u64_be(given);
    feed->pupil = get_u64_be(given + AT_PUPIL);
    feed->made_at_ms = (int64_t)get_u64_be(given + AT_TIME);
    make_secret(feed, right);
    return sodium_memcmp(given, right, sizeof right) == 0;
}

/* ---- the diary ---- */

struct asking {
    int days_back, days_ahead;
    uint64_t min_index;
    nodes_cb done; /* Gets the diary. It must free its argument, which is a copy of the feed. */
};

static void ask_diary(const struct feed *wanted, const struct asking *asking)
{
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    const int64_t today = signin_now_ms() / MS_IN_DAY;
    struct feed *feed = malloc(sizeof *feed);
    if (feed == NULL) {
        refuse(wanted->request, GRPC_RESOURCE_EXHAUSTED);
        return;
    }
    *feed = *wanted;
    actor.person = feed->person;
    actor.role = feed->person == feed->pupil ? ZHURNAL__V1__ROLE__ROLE_PUPIL
                                             : ZHURNAL__V1__ROLE__ROLE_GUARDIAN;
    request.actor = &actor;
    request.school = feed->portal->config.school;
    request.pupil = feed->pupil;
    request.from_day = civil_day_of_number(today - asking->days_back);
    request.to_day = civil_day_of_number(today + asking->days_ahead);
    request.min_index = asking->min_index;
    request.with_hours = true;
    nodes_call(feed->portal->cluster, &request.base, asking->done, feed);
}

/* ---- the calendar ---- */

static void send_calendar(const struct feed *feed, const Zhurnal__V1__GetDiaryResponse *diary)
{
    const struct ical_of of = {
        .school = feed->portal->config.school, .pupil = feed->pupil, .now_ms = signin_now_ms()};
    char *text = ical_write(diary, &of);
    if (text != NULL) {
        answer_calendar(feed->request, text);
    } else {
        refuse(feed->request, GRPC_RESOURCE_EXHAUSTED);
    }
    free(text);
}

/* A node that is cut off may not know that the address has ended, and a calendar cannot say how
 * old it is. So old data is refused, and the calendar program keeps what it has. */
static void on_calendar(void *arg, const struct nodes_answer *answer)
{
    struct feed *feed = arg;
    const Zhurnal__V1__GetDiaryResponse *diary = answer->message;
    bool is_refused = answer->code == GRPC_PERMISSION_DENIED || answer->code == GRPC_NOT_FOUND;
    if (answer->as_of_ms != 0 || (diary == NULL && !is_refused) ||
        (diary != NULL && diary->level == 0)) { /* An older node does not fill in `hours`. */
        refuse(feed->request, GRPC_UNAVAILABLE);
    } else if (diary == NULL || diary->calendar_made_at_ms != feed->made_at_ms) {
        refuse(feed->request, GRPC_NOT_FOUND);
    } else {
        send_calendar(feed, diary);
    }
    free(feed);
}

/* The node must have every entry that was acknowledged: the one that made the address, or ended
 * it. */
static void on_newest(void *arg, uint64_t index)
{
    ask_diary(arg, &(struct asking){DAYS_BACK, DAYS_AHEAD, index, on_calendar});
    free(arg);
}

void calendar_feed_take(struct portal *portal, struct http_request *request)
{
    struct feed wanted = {.portal = portal, .request = request};
    if (!read_secret(&wanted, request->path + strlen(CALENDAR_FEED_PATH))) {
        refuse(request, GRPC_NOT_FOUND);
        return;
    }
    /* Count the request as its owner's, but let it use only half of his limit of open calls. */
    const struct portal_session owner = {.school = portal->config.school, .person = wanted.person};
    struct feed *feed =
        calls_admit(portal, request, &owner, SHARE_OF_WATCH) ? malloc(sizeof *feed) : NULL;
    if (feed == NULL) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED);
        return;
    }
    *feed = wanted;
    nodes_newest(portal->cluster, on_newest, feed);
}

/* ---- the person's own address ---- */

static void on_address(void *arg, const struct nodes_answer *answer)
{
    struct feed *feed = arg;
    uint8_t secret[SECRET_SIZE];
    char digits[SECRET_DIGITS + 1];
    const Zhurnal__V1__GetDiaryResponse *diary = answer->message;
    feed->request->as_of_ms = answer->as_of_ms;
    if (diary == NULL) {
        answer_refusal(feed->request, answer);
    } else if (diary->calendar_made_at_ms == 0) {
        answer_json(feed->request, json_object());
    } else {
        feed->made_at_ms = diary->calendar_made_at_ms;
        make_secret(feed, secret);
        answer_json(feed->request,
            json_pack("{s:s++, s:I}", "path", &CALENDAR_FEED_PATH[1],
                hex_encode(secret, sizeof secret, digits), ENDING, "madeAtMs",
                (json_int_t)feed->made_at_ms));
    }
    free(feed);
}

static uint64_t number_of(const char *text)
{
    char *end = NULL;
    errno = 0;
    uint64_t number =
        text != NULL && *text >= '0' && *text <= '9' ? strtoull(text, &end, DECIMAL) : 0;
    return errno == 0 && end != NULL && *end == '\0' ? number : 0;
}

void calendar_feed_take_address(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    json_t *body = body_read(request);
    uint64_t pupil = number_of(body_text(body, "pupil", NUMBER_DIGITS));
    uint64_t min_index = number_of(body_text(body, "minIndex", NUMBER_DIGITS));
    json_decref(body);
    if (session == NULL || session->needs_password) {
        refuse(request, GRPC_UNAUTHENTICATED);
    } else if (pupil == 0) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_INVALID_ARGUMENT,
                .message = "name the pupil's id as a string: {\"pupil\": \"41\"}"});
    } else if (!calls_admit(portal, request, session, 1)) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED);
    } else {
        const struct feed wanted = {
            .portal = portal, .request = request, .person = session->person, .pupil = pupil};
        ask_diary(&wanted, &(struct asking){.min_index = min_index, .done = on_address});
    }
}
