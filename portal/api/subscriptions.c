#include "portal/api/subscriptions.h"

#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/api/signin.h"
#include "portal/http/body.h"
#include "portal/notices/courier.h"
#include "proto/base/arena.h"
#include "proto/base/hex.h"
#include "proto/base/uuid.h"
#include "proto/codec/guard.h"
#include <zhurnal/v1/notice.pb-c.h>

#include <jansson.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum {
    ARENA_LIMIT = 4 << 20,
    SENDINGS_MAX = 2, /* They occupy the pool for up to a minute, and passwords need it too. */
    CHANNEL_SIZE = 40,
    TEXT_SIZE = 400,
};

static void refuse(struct http_request *request, enum grpc_code code, const char *russian)
{
    answer_error(request, &(struct answer_error){.code = code, .russian = russian});
}

/* ---- the list ---- */

static const ProtobufCEnumDescriptor *const channels = &zhurnal__v1__notice_channel__descriptor;

/* Those that this portal can send to. */
static json_t *list_channels(const struct portal_config *config)
{
    json_t *list = json_array();
    for (int channel = COURIER_EMAIL; channel < COURIER_CHANNELS; channel++) {
        if (courier_has(config, (enum courier_channel)channel)) {
            (void)json_array_append_new(
                list, json_string(protobuf_c_enum_descriptor_get_value(channels, channel)->name));
        }
    }
    return list;
}

static json_t *describe(const Zhurnal__V1__Subscription *subscription)
{
    json_t *topics = json_array();
    for (size_t i = 0; i < subscription->n_topics; i++) {
        const ProtobufCEnumValue *topic = protobuf_c_enum_descriptor_get_value(
            &zhurnal__v1__notice_topic__descriptor, subscription->topics[i]);
        (void)json_array_append_new(topics, json_string(topic != NULL ? topic->name : ""));
    }
    const ProtobufCEnumValue *channel =
        protobuf_c_enum_descriptor_get_value(channels, subscription->channel);
    return json_pack("{s:s, s:s, s:s, s:o}", "channel", channel != NULL ? channel->name : "",
        "address", subscription->address, "code", subscription->code, "topics", topics);
}

struct listing {
    struct portal *portal;
    struct http_request *request;
    uint64_t person;
};

/* Nothing is sent where the code is another one, as after a new key of the portals. */
static bool is_proved(const struct listing *listing, const Zhurnal__V1__Subscription *subscription)
{
    char code[KEYS_ADDRESS_CODE_SIZE];
    const struct keys_owner owner = {
        .school = listing->portal->config.school, .person = listing->person};
    keys_address_code(&listing->portal->keys, &owner, (unsigned)subscription->channel,
        subscription->address, code);
    return strcmp(code, subscription->code) == 0;
}

static void on_list(void *arg, const struct nodes_answer *answer)
{
    struct listing *listing = arg;
    struct arena arena;
    listing->request->as_of_ms = answer->as_of_ms;
    arena_init(&arena, ARENA_LIMIT);
    const Zhurnal__V1__ListSubscriptionsResponse *reply = answer->code == GRPC_OK
        ? (const void *)guard_decode(
              &zhurnal__v1__list_subscriptions_response__descriptor, answer->reply, &arena, NULL)
        : NULL;
    if (reply == NULL) {
        answer_refusal(listing->request, answer);
    } else {
        json_t *list = json_array();
        for (size_t i = 0; i < reply->n_subscriptions; i++) {
            if (is_proved(listing, reply->subscriptions[i])) {
                (void)json_array_append_new(list, describe(reply->subscriptions[i]));
            }
        }
        answer_json(listing->request,
            json_pack("{s:o, s:o}", "channels", list_channels(&listing->portal->config),
                "subscriptions", list),
            NULL);
    }
    arena_reset(&arena);
    free(listing);
}

static void list(
    struct portal *portal, struct http_request *request, const struct portal_session *session)
{
    Zhurnal__V1__ListSubscriptionsRequest asked = ZHURNAL__V1__LIST_SUBSCRIPTIONS_REQUEST__INIT;
    struct listing *listing = malloc(sizeof *listing);
    if (listing == NULL) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED, NULL);
        return;
    }
    *listing = (struct listing){.portal = portal, .request = request, .person = session->person};
    asked.school = portal->config.school;
    asked.person = session->person;
    nodes_call(portal->cluster, "/zhurnal.v1.NoticeService/ListSubscriptions", &asked.base, on_list,
        listing);
}

/* ---- the code ---- */

struct sending {
    uv_work_t work;
    struct portal *portal;
    struct http_request *request;
    enum courier_channel channel;
    char address[COURIER_ADDRESS_SIZE];
    char code[KEYS_ADDRESS_CODE_SIZE];
    struct courier_answer answer;
};

/* On the pool. */
static void on_send(uv_work_t *work)
{
    struct sending *sending = work->data;
    char text[TEXT_SIZE];
    uint8_t id[UUID_SIZE];
    struct courier *courier = courier_open(&sending->portal->config, NULL);
    struct courier_message message = {.channel = sending->channel,
        .address = sending->address,
        .subject = "Код для подписки",
        .text = text};
    sending->answer.outcome = COURIER_DOWN;
    if (courier == NULL) {
        return;
    }
    random_bytes(id, sizeof id);
    (void)hex_encode(id, sizeof id, message.id);
    snprintf(text, sizeof text,
        "Код %s. Введите его в дневнике, чтобы получать сюда уведомления из школы. Если вы этого "
        "не просили, ничего делать не нужно.",
        sending->code);
    courier_send(courier, &message, &sending->answer);
    courier_close(courier);
}

static void on_sent(uv_work_t *work, int status)
{
    struct sending *sending = work->data;
    sending->portal->sendings--;
    if (status == 0 && sending->answer.outcome == COURIER_SENT) {
        answer_json(sending->request, json_object(), NULL);
    } else {
        refuse(sending->request,
            sending->answer.outcome == COURIER_DOWN ? GRPC_UNAVAILABLE : GRPC_INVALID_ARGUMENT,
            sending->answer.russian);
    }
    explicit_bzero(sending, sizeof *sending);
    free(sending);
}

static void send_code(
    struct portal *portal, struct http_request *request, const struct sending *from)
{
    struct sending *sending = portal->sendings < SENDINGS_MAX ? malloc(sizeof *sending) : NULL;
    if (sending == NULL) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED,
            "Сейчас отправляется много кодов. Попробуйте через минуту.");
        return;
    }
    *sending = *from;
    sending->work.data = sending;
    if (uv_queue_work(&portal->loop, &sending->work, on_send, on_sent) != 0) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED, NULL);
        free(sending);
        return;
    }
    portal->sendings++;
}

/* Codes are guessed and sent at most so often: otherwise anybody's address could be flooded. A
 * right code does not count, but forgives nothing either: who knows that of his own address could
 * guess that of another one without end. 0: go on. */
static unsigned count_attempt(struct portal *portal, uint64_t person, bool is_right)
{
    const struct {
        char what[8];
        uint64_t person;
    } key = {"notices", person};
    uint64_t now = uv_now(&portal->loop);
    unsigned wait_s =
        login_limits_wait_s(&portal->login_limits, &key, sizeof key, LOGIN_LIMITS_OF_LOGIN, now);
    if (wait_s == 0 && !is_right) {
        login_limits_begin(&portal->login_limits, &key, sizeof key, LOGIN_LIMITS_OF_LOGIN, now);
    }
    return wait_s;
}

static void prove(struct portal *portal, struct http_request *request,
    const struct portal_session *session, const json_t *body)
{
    const char *name = body_text(body, "channel", CHANNEL_SIZE);
    const char *address = body_text(body, "address", COURIER_ADDRESS_SIZE - 1);
    const char *code = body_text(body, "code", KEYS_ADDRESS_CODE_SIZE - 1);
    const ProtobufCEnumValue *channel =
        name != NULL ? protobuf_c_enum_descriptor_get_value_by_name(channels, name) : NULL;
    struct sending sending = {.portal = portal, .request = request};
    const struct keys_owner owner = {.school = portal->config.school, .person = session->person};
    sending.channel = channel != NULL ? (enum courier_channel)channel->value : 0;
    if (address == NULL || !courier_has(&portal->config, sending.channel) ||
        !courier_address_is_valid(sending.channel, address)) {
        refuse(request, GRPC_INVALID_ARGUMENT, "Проверьте адрес. Номер телефона начинается с +7.");
        return;
    }
    snprintf(sending.address, sizeof sending.address, "%s", address);
    keys_address_code(&portal->keys, &owner, sending.channel, address, sending.code);
    bool is_right = code != NULL && strcmp(code, sending.code) == 0;
    unsigned wait_s = count_attempt(portal, session->person, is_right);
    if (wait_s > 0) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED,
                .russian = "Слишком много попыток. Подождите немного.",
                .retry_after_s = wait_s});
    } else if (is_right) {
        answer_json(request, json_object(), NULL);
    } else if (code != NULL) {
        refuse(request, GRPC_INVALID_ARGUMENT, "Код не подошёл.");
    } else {
        send_code(portal, request, &sending);
    }
}

void subscriptions_take(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL || session->needs_password) {
        refuse(request, GRPC_UNAUTHENTICATED, NULL);
    } else if (!calls_admit(portal, request, session, 1)) {
        refuse(request, GRPC_RESOURCE_EXHAUSTED, NULL);
    } else if (strcmp(request->method, "POST") == 0) {
        json_t *body = body_read(request);
        prove(portal, request, session, body);
        json_decref(body);
    } else {
        list(portal, request, session);
    }
}
