#include "portal/api/subscriptions.h"

#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/api/send_code.h"
#include "portal/auth/accounts.h"
#include "portal/auth/cookies.h"
#include "portal/auth/signin.h"
#include "portal/http/body.h"
#include "portal/notifications/courier.h"
#include "portal/notifications/push_address.h"
#include "proto/feature_levels.h"
#include <zhurnal/v1/notice.pb-c.h>

#include <jansson.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    CHANNEL_SIZE = 40,
    TEXT_SIZE = 400,
    DEVICES_MAX = 8, /* The limit of SubscriptionSet.device. */
};

/* ---- the list ---- */

static const ProtobufCEnumDescriptor *const channels = &zhurnal__v1__notice_channel__descriptor;

/* Lists this portal's channels. Push goes under another JSON key: old pages do not know it. */
static json_t *list_channels(const struct portal_config *config)
{
    json_t *list = json_array();
    for (int channel = COURIER_EMAIL; channel < COURIER_PUSH; channel++) {
        if (courier_has(config, (enum courier_channel)channel)) {
            (void)json_array_append_new(
                list, json_string(protobuf_c_enum_descriptor_get_value(channels, channel)->name));
        }
    }
    return list;
}

static json_t *list_topics(const Zhurnal__V1__NoticeTopic *topics, size_t count)
{
    json_t *list = json_array();
    for (size_t i = 0; i < count; i++) {
        const ProtobufCEnumValue *topic =
            protobuf_c_enum_descriptor_get_value(&zhurnal__v1__notice_topic__descriptor, topics[i]);
        (void)json_array_append_new(list, json_string(topic != NULL ? topic->name : ""));
    }
    return list;
}

static json_t *describe(const Zhurnal__V1__Subscription *subscription)
{
    const ProtobufCEnumValue *channel =
        protobuf_c_enum_descriptor_get_value(channels, subscription->channel);
    return json_pack("{s:s, s:s, s:s, s:o, s:o, s:i, s:o*, s:o*, s:o*}", "channel",
        channel != NULL ? channel->name : "", "address", subscription->address, "code",
        subscription->code, "topics", list_topics(subscription->topics, subscription->n_topics),
        "digestTopics", list_topics(subscription->digest_topics, subscription->n_digest_topics),
        "digestHour", (int)subscription->digest_hour, "beforeCode",
        subscription->before_code ? json_true() : NULL, "restsUntilDay",
        subscription->rests_until_day != 0 ? json_integer(subscription->rests_until_day) : NULL,
        "withDayTexts", subscription->with_day_texts ? json_true() : NULL);
}

struct listing {
    struct portal *portal;
    struct http_request *request;
    uint64_t person, session;
};

bool subscriptions_is_proved(
    const struct portal *portal, uint64_t person, const Zhurnal__V1__Subscription *subscription)
{
    char code[KEYS_ADDRESS_CODE_SIZE];
    const struct keys_owner owner = {.school = portal->config.school, .person = person};
    keys_address_code(
        &portal->keys, &owner, (unsigned)subscription->channel, subscription->address, code);
    return strcmp(code, subscription->code) == 0;
}

static bool has_pushes(const struct portal *portal)
{
    return courier_has(&portal->config, COURIER_PUSH) &&
        portal->shared->level >= LEVEL_OF_SECOND_YEAR;
}

/* Lists devices, and a new one's number: a free one, or the oldest one's. NULL: pushes are off. */
static json_t *describe_pushes(
    const struct listing *listing, const Zhurnal__V1__ListSubscriptionsResponse *reply)
{
    char key[PUSH_PUBLIC_TEXT_SIZE];
    uint64_t indexes[DEVICES_MAX + 1] = {0};
    if (!has_pushes(listing->portal) ||
        !push_crypto_public_key(listing->portal->keys.push_key, key)) {
        return NULL;
    }
    json_t *devices = json_array();
    for (size_t i = 0; i < reply->n_subscriptions; i++) {
        const Zhurnal__V1__Subscription *push = reply->subscriptions[i];
        if (push->device != 0 && push->device <= DEVICES_MAX &&
            subscriptions_is_proved(listing->portal, listing->person, push)) {
            json_t *device = describe(push);
            (void)json_object_set_new(device, "device", json_integer(push->device));
            (void)json_object_set_new(
                device, "isOfSession", json_boolean(push->session == listing->session));
            (void)json_array_append_new(devices, device);
            indexes[push->device] = push->index;
        }
    }
    int next = 1;
    for (int device = 2; device <= DEVICES_MAX; device++) {
        next = indexes[device] < indexes[next] ? device : next;
    }
    return json_pack("{s:s, s:o, s:i}", "key", key, "devices", devices, "nextDevice", next);
}

static const char *unless_empty(const char *text)
{
    return text[0] != '\0' ? text : NULL;
}

/* NULL if the app's channel has no name. Then people subscribe only in the district's app. */
static json_t *describe_app(const struct portal_config *config)
{
    const struct app_setting *app = &config->of_app;
    if (!courier_has(config, COURIER_APP) || app->name[0] == '\0') {
        return NULL;
    }
    return json_pack("{s:s, s:s*, s:s*}", "name", app->name, "hint", unless_empty(app->hint),
        "quiet", unless_empty(app->quiet));
}

static void on_list(void *arg, const struct nodes_answer *answer)
{
    struct listing *listing = arg;
    listing->request->as_of_ms = answer->as_of_ms;
    const Zhurnal__V1__ListSubscriptionsResponse *reply = answer->message;
    if (reply == NULL) {
        answer_refusal(listing->request, answer);
    } else {
        json_t *list = json_array();
        for (size_t i = 0; i < reply->n_subscriptions; i++) {
            if (reply->subscriptions[i]->device == 0 &&
                subscriptions_is_proved(
                    listing->portal, listing->person, reply->subscriptions[i])) {
                (void)json_array_append_new(list, describe(reply->subscriptions[i]));
            }
        }
        const struct portal_config *config = &listing->portal->config;
        answer_json(listing->request,
            json_pack("{s:o, s:o, s:o*, s:s*, s:o*}", "channels", list_channels(config),
                "subscriptions", list, "push", describe_pushes(listing, reply), "smsQuiet",
                unless_empty(config->of_sms.quiet), "app", describe_app(config)));
    }
    free(listing);
}

static void list(
    struct portal *portal, struct http_request *request, const struct portal_session *session)
{
    Zhurnal__V1__ListSubscriptionsRequest asked = ZHURNAL__V1__LIST_SUBSCRIPTIONS_REQUEST__INIT;
    struct listing *listing = malloc(sizeof *listing);
    if (listing == NULL) {
        answer_code(request, GRPC_RESOURCE_EXHAUSTED, NULL);
        return;
    }
    *listing = (struct listing){
        .portal = portal, .request = request, .person = session->person, .session = session->id};
    asked.with_push = has_pushes(portal);
    asked.school = portal->config.school;
    asked.person = session->person;
    nodes_call(portal->cluster, &asked.base, on_list, listing);
}

/* ---- the code ---- */

static void on_sent(void *arg, const struct courier_answer *answer)
{
    struct http_request *request = arg;
    if (answer->outcome == COURIER_SENT) {
        answer_json(request, json_object());
    } else {
        /* A denied push is not the device's fault: it has just subscribed with our key. */
        const bool is_push_denied = answer->outcome == COURIER_DENIED && answer->service[0] != '\0';
        const bool is_away = answer->outcome == COURIER_FAILED || answer->outcome == COURIER_DOWN ||
            answer->outcome == COURIER_HELD || is_push_denied;
        answer_code(request, is_away ? GRPC_UNAVAILABLE : GRPC_INVALID_ARGUMENT, answer->russian);
    }
}

static void send_code(struct portal *portal, struct http_request *request,
    enum courier_channel channel, const char *address, const char *code)
{
    char text[TEXT_SIZE];
    const struct courier_message message = {
        .channel = channel, .address = address, .subject = "Код для подписки", .text = text};
    if (portal->shared->sendings >= SEND_CODE_MAX) {
        answer_code(request, GRPC_RESOURCE_EXHAUSTED,
            "Сейчас отправляется много кодов. Попробуйте через минуту.");
        return;
    }
    snprintf(text, sizeof text, "Код %s. Введите его в журнале, чтобы получать %s", code,
        channel == COURIER_SMS
            ? "SMS из школы."
            : "сюда уведомления из школы. Если вы этого не просили, ничего делать не нужно.");
    send_code_begin(portal, &message, on_sent, request);
}

/* Limits how often codes are sent and guessed, so that nobody can flood an address. A right code
 * does not count, but it resets nothing: otherwise a person could use his own address's code to
 * guess another's without end. Returns 0 if the attempt may proceed. */
static unsigned count_attempt(struct portal *portal, uint64_t person, bool is_right)
{
    const struct {
        char what[8];
        uint64_t person;
    } key = {"notices", person};
    uint64_t now = uv_now(portal->loop);
    unsigned wait_s =
        login_limits_wait_s(&portal->login_limits, &key, sizeof key, LOGIN_LIMITS_OF_LOGIN, now);
    if (wait_s == 0 && !is_right) {
        login_limits_begin(&portal->login_limits, &key, sizeof key, LOGIN_LIMITS_OF_LOGIN, now);
    }
    return wait_s;
}

/* ---- the password. An e-mail address can get a code for signing in, so a person who finds an open
 * long session must not be able to confirm his own address. ---- */

struct guarded {
    struct portal *portal;
    struct http_request *request;
    uint64_t person;
    char address[COURIER_ADDRESS_SIZE];
    char code[KEYS_ADDRESS_CODE_SIZE];
};

static void on_password(void *arg, const struct accounts_found *found)
{
    struct guarded *guarded = arg;
    if (found->code == GRPC_OK && found->person == guarded->person) {
        send_code(
            guarded->portal, guarded->request, COURIER_EMAIL, guarded->address, guarded->code);
    } else if (found->code == GRPC_OK || found->code == GRPC_UNAUTHENTICATED) {
        answer_code(guarded->request, GRPC_PERMISSION_DENIED, "Пароль не подходит.");
    } else {
        signin_keep_out(guarded->request, found);
    }
    free(guarded);
}

static void send_after_password(
    const struct guarded *wanted, const struct portal_session *session, const char *password)
{
    struct portal *portal = wanted->portal;
    if (password == NULL) {
        answer_code(
            wanted->request, GRPC_INVALID_ARGUMENT, "Чтобы указать новый адрес, введите пароль.");
        return;
    }
    struct guarded *guarded = calls_admit(portal, wanted->request, session, SHARE_OF_SECRET)
        ? malloc(sizeof *guarded)
        : NULL;
    if (guarded == NULL) {
        answer_code(wanted->request, GRPC_RESOURCE_EXHAUSTED, NULL);
        return;
    }
    *guarded = *wanted;
    const struct accounts_attempt attempt = {.login = session->login,
        .secret = password,
        .address = session->address,
        .mark = cookies_get(portal, wanted->request, COOKIE_MARK)};
    accounts_check(portal, &attempt, on_password, guarded);
}

/* ---- the request ---- */

static void prove(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const json_t *body)
{
    const char *name = body_text(body, "channel", CHANNEL_SIZE);
    const char *address = body_text(body, "address", COURIER_ADDRESS_SIZE - 1);
    const char *code = body_text(body, "code", KEYS_ADDRESS_CODE_SIZE - 1);
    const ProtobufCEnumValue *channel =
        name != NULL ? protobuf_c_enum_descriptor_get_value_by_name(channels, name) : NULL;
    char right[KEYS_ADDRESS_CODE_SIZE];
    const struct keys_owner owner = {.school = portal->config.school, .person = session->person};
    const enum courier_channel chosen = channel != NULL ? (enum courier_channel)channel->value : 0;
    if (address == NULL || chosen == COURIER_PUSH || !courier_has(&portal->config, chosen) ||
        !courier_address_is_valid(chosen, address)) {
        answer_code(request, GRPC_INVALID_ARGUMENT,
            chosen == COURIER_EMAIL ? "Проверьте адрес почты. Он выглядит так: mama@example.org."
                : chosen == COURIER_APP
                ? "Проверьте номер чата. В нём не бывает пробелов, русских букв и знака @."
                : "Проверьте адрес. В номере телефона 11 цифр, как в +7 900 000-12-34.");
        return;
    }
    keys_address_code(&portal->keys, &owner, chosen, address, right);
    bool is_right = code != NULL && strcmp(code, right) == 0;
    unsigned wait_s = count_attempt(portal, session->person, is_right);
    if (wait_s > 0) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED,
                .russian = "Слишком много попыток. Подождите немного.",
                .retry_after_s = wait_s});
    } else if (is_right) {
        answer_json(request, json_object());
    } else if (code != NULL) {
        answer_code(request, GRPC_INVALID_ARGUMENT, "Код не подошёл.");
    } else if (chosen == COURIER_EMAIL && session->stays) {
        struct guarded wanted = {.portal = portal, .request = request, .person = session->person};
        (void)snprintf(wanted.address, sizeof wanted.address, "%s", address);
        memcpy(wanted.code, right, sizeof wanted.code);
        send_after_password(&wanted, session, body_text(body, "password", KEYS_SECRET_MAX));
    } else {
        send_code(portal, request, chosen, address, right);
    }
}

/* A push subscription needs no proof of ownership. Its code only shows that the portal has checked
 * the address. */
static void take_push(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const json_t *body)
{
    struct push_address read;
    char code[KEYS_ADDRESS_CODE_SIZE];
    const struct keys_owner owner = {.school = portal->config.school, .person = session->person};
    const struct courier_message trial = {.channel = COURIER_PUSH,
        .address = body_text(body, "address", PUSH_ADDRESS_SIZE - 1),
        .text = "Уведомления из дневника работают"};
    if (!has_pushes(portal) || trial.address == NULL ||
        !push_address_read(&read, trial.address, portal->config.push_hosts)) {
        answer_code(request, GRPC_INVALID_ARGUMENT,
            "В этот браузер школа не шлёт уведомлений. Попробуйте другой браузер.");
    } else if (!json_is_true(json_object_get(body, "trial"))) {
        keys_address_code(&portal->keys, &owner, COURIER_PUSH, trial.address, code);
        answer_json(request, json_pack("{s:s}", "code", code));
    } else if (portal->shared->sendings >= SEND_CODE_MAX ||
        count_attempt(portal, session->person, false) > 0) {
        answer_code(request, GRPC_RESOURCE_EXHAUSTED, "Слишком много попыток. Подождите немного.");
    } else {
        send_code_begin(portal, &trial, on_sent, request);
    }
}

void subscriptions_take(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL || session->needs_password) {
        answer_code(request, GRPC_UNAUTHENTICATED, NULL);
    } else if (!calls_admit(portal, request, session, 1)) {
        answer_code(request, GRPC_RESOURCE_EXHAUSTED, NULL);
    } else if (strcmp(request->method, "POST") == 0) {
        json_t *body = body_read(request);
        (strcmp(request->path, SUBSCRIPTIONS_PUSH_PATH) == 0 ? take_push : prove)(
            portal, request, session, body);
        json_decref(body);
    } else {
        list(portal, request, session);
    }
}
