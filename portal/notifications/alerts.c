#include "portal/notifications/alerts.h"

#include "base/file.h"
#include "base/hex.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "base/uuid.h"
#include "portal/notifications/alert_text.h"
#include "proto/codec/guard.h"
#include "rpc/cluster/signed_settings/settings.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { FILE_MAX = 1024, OPEN_AGAIN_MS = 10000, FAILURE_SIZE = 300, WHOSE_SIZE = 160 };

/* One alert that is being sent. The thread pool owns it while step is not ALERT_NONE. */
struct handing {
    uv_work_t work;
    enum alert_step step;
    struct portal_config config; /* A copy, because a reload may change the original. */
    char address[MAIL_SETTING_VALUE_SIZE];
    struct alert_text text;
    struct courier_answer answer; /* The first answer that is a failure, if there is one. */
    char whose[WHOSE_SIZE]; /* Names the recipient who got `answer`. Empty: it concerns all. */
    bool is_accepted;       /* The server accepted the e-mail for at least one recipient. */
};

struct alerts {
    uv_loop_t *loop;
    const struct portal_config *config;
    struct trust *trust;
    const struct certificate *own;
    atomic_bool is_closed;
    struct alert_plan plan;
    bool has_news;

    const struct signed_setting *setting;  /* The setting `admin` that was last decrypted. */
    int64_t opened_ms;                     /* When `setting` was decrypted. */
    char address[MAIL_SETTING_VALUE_SIZE]; /* All addresses, separated by spaces, or "". */

    char path[CONFIG_TEXT_SIZE + sizeof ".alerts"];
    struct alert_record saved;
    int64_t saved_ms;
    const char *logged_reason;  /* The reason of failure last logged. A sent e-mail clears it. */
    char failure[FAILURE_SIZE]; /* The last failure. */
    bool has_missed_one;        /* The last e-mail has reached only some of the addresses. */

    struct handing handing;
    Zhurnal__V1__AlertReport report;
    struct alert_record_message reported;
};

/* ---- the file ---- */

static void save(struct alerts *alerts, int64_t now_ms)
{
    uint8_t packed[FILE_MAX];
    struct alert_record_message room;
    struct error err;
    Zhurnal__V1__AlertRecord *message = alert_record_write(&alerts->plan.record, now_ms, &room);
    alerts->saved = alerts->plan.record;
    alerts->saved_ms = now_ms;
    if (file_replace(alerts->path,
            bytes_of(packed, protobuf_c_message_pack(&message->base, packed)),
            FILE_OF_DIRECTORY_OWNER, &err) != STATUS_OK) {
        (void)fprintf(stderr, "zhurnal-portal: the last alert is not saved: %s\n", err.text);
    }
}

/* Loads the record of the last alert. Its ages omit the time since the save, as the clock may have
 * jumped; the nodes correct them. A lost or damaged file causes at most one more e-mail. */
static void load(struct alerts *alerts, int64_t now_ms)
{
    struct buffer file = {0};
    struct arena arena;
    arena_init(&arena, guard_arena_limit(FILE_MAX));
    const Zhurnal__V1__AlertRecord *message =
        file_read(alerts->path, FILE_MAX, &file, NULL) == STATUS_OK
        ? (const void *)guard_decode(
              &zhurnal__v1__alert_record__descriptor, buffer_bytes(&file), &arena, NULL)
        : NULL;
    alerts->saved = alert_record_read(message, now_ms);
    alerts->saved_ms = now_ms;
    arena_reset(&arena);
    buffer_deinit(&file);
}

/* ---- the address ---- */

/* After a failure, the setting is decrypted again later, because somebody may repair the key. */
static void follow_setting(struct alerts *alerts, int64_t now_ms)
{
    uint8_t key[KEYS_KEY_SIZE];
    struct error err;
    const struct signed_setting *setting =
        settings_held(trust_settings(alerts->trust), SETTING_ADMIN);
    const bool is_new = setting != alerts->setting;
    if (!is_new && (alerts->address[0] != '\0' || now_ms - alerts->opened_ms < OPEN_AGAIN_MS)) {
        return;
    }
    alerts->setting = setting;
    alerts->has_missed_one = false;
    alerts->opened_ms = now_ms;
    alerts->address[0] = '\0';
    int status = setting != NULL ? keys_read(alerts->config->key, key, &err) : STATUS_OK;
    if (setting != NULL && status == STATUS_OK) {
        status = mail_setting_open_admin(alerts->address, key, setting->sealed, &err);
    }
    explicit_bzero(key, sizeof key);
    if (status != STATUS_OK && is_new) {
        (void)fprintf(stderr,
            "zhurnal-portal: the cluster's setting admin cannot be used, so this portal sends no "
            "alerts: %s\n",
            err.text);
    }
}

/* A portal that knows that it is revoked sends nothing: it was removed on purpose. */
static bool can_send(const struct alerts *alerts)
{
    return alerts->address[0] != '\0' && courier_has(alerts->config, COURIER_EMAIL) &&
        !signed_settings_revoked(trust_settings(alerts->trust), &alerts->own->identity);
}

const char *alerts_failure(const struct alerts *alerts)
{
    if (alerts->setting == NULL) {
        return "";
    }
    if (alerts->address[0] == '\0') {
        return "its portal.key cannot decrypt the setting admin";
    }
    if (!courier_has(alerts->config, COURIER_EMAIL)) {
        return "it has no mail server";
    }
    return alerts->plan.is_failing || alerts->has_missed_one ? alerts->failure : "";
}

static bool has_tried_server(const struct alerts *alerts)
{
    const struct portal_config *now = alerts->config, *tried = &alerts->handing.config;
    return strcmp(now->smtp, tried->smtp) == 0 && strcmp(now->sender, tried->sender) == 0 &&
        strcmp(now->login, tried->login) == 0 && strcmp(now->password, tried->password) == 0;
}

/* ---- handing over ---- */

/* Names a failed recipient by number and domain only: nodes and logs must not learn the address. */
static void name_address(struct handing *handing, unsigned number, const char *address)
{
    const enum courier_outcome outcome = handing->answer.outcome;
    if (handing->step != ALERT_TRY_SERVER && outcome != COURIER_SENT && outcome != COURIER_DOWN &&
        outcome != COURIER_HELD) {
        (void)snprintf(handing->whose, sizeof handing->whose,
            ", for address %u of the setting admin (…%.100s)", number, strrchr(address, '@'));
    }
}

/* On the pool. Each address gets its own e-mail, so that a wrong one does not stop the others. */
static void on_hand_over(uv_work_t *work)
{
    struct alerts *alerts = work->data;
    struct handing *handing = &alerts->handing;
    uint8_t id[UUID_SIZE];
    struct courier_message message = {.channel = COURIER_EMAIL,
        .subject = handing->text.subject,
        .text = handing->text.body,
        .use = MAILBOX_ALERT,
        .only_connects = handing->step == ALERT_TRY_SERVER};
    char *rest = NULL;
    handing->is_accepted = false;
    handing->whose[0] = '\0';
    handing->answer = (struct courier_answer){.outcome = COURIER_DOWN, .reason = "out of memory"};
    struct courier *courier = courier_open(&handing->config, &alerts->is_closed);
    if (courier == NULL) {
        return;
    }
    handing->answer.outcome = COURIER_SENT;
    message.address = strtok_r(handing->address, " ", &rest);
    for (unsigned number = 1; message.address != NULL;
         number++, message.address = message.only_connects ? NULL : strtok_r(NULL, " ", &rest)) {
        struct courier_answer answer = {0};
        random_bytes(id, sizeof id);
        (void)hex_encode(id, sizeof id, message.id);
        courier_send(courier, &message, &answer);
        handing->is_accepted = handing->is_accepted || answer.outcome == COURIER_SENT;
        if (handing->answer.outcome == COURIER_SENT) {
            handing->answer = answer;
            name_address(handing, number, message.address);
        }
    }
    courier_close(courier);
}

static void on_handed_over(uv_work_t *work, int status)
{
    struct alerts *alerts = work->data;
    struct handing *handing = &alerts->handing;
    const struct courier_answer *answer = &handing->answer;
    const int64_t now_ms = (int64_t)steady_clock_ms();
    (void)status; /* Nobody cancels the work. */
    alert_plan_done(&alerts->plan, handing->step, handing->is_accepted, now_ms);
    if (answer->outcome != COURIER_SENT) {
        char code[COURIER_CODE_SIZE];
        (void)snprintf(alerts->failure, sizeof alerts->failure, "%s%s%s", answer->reason,
            courier_code_text(answer, code), handing->whose);
    }
    if (handing->is_accepted && handing->step != ALERT_TRY_SERVER) {
        alerts->has_missed_one = answer->outcome != COURIER_SENT;
        save(alerts, now_ms);
        (void)fprintf(stderr, "zhurnal-portal: an alert was sent to the administrator: %s\n",
            handing->text.subject);
        alerts->logged_reason = NULL;
        alerts->has_news = true;
    }
    if (answer->outcome != COURIER_SENT && answer->reason != alerts->logged_reason) {
        (void)fprintf(stderr, "zhurnal-portal: an alert cannot be sent to the administrator: %s\n",
            alerts->failure);
        alerts->logged_reason = answer->reason;
    }
    handing->step = ALERT_NONE;
}

static void hand_over(struct alerts *alerts, enum alert_step step)
{
    struct handing *handing = &alerts->handing;
    const struct portal_config *config = alerts->config;
    char host[HOST_NAME_MAX + 1] = "";
    (void)gethostname(host, sizeof host - 1);
    const struct signed_setting *language =
        settings_held(trust_settings(alerts->trust), SETTING_LANGUAGE);
    const struct alert_origin origin = {.address = config->address,
        .certificate = alerts->own->identity.name,
        .machine = config->own_sub_name[0] != '\0' ? config->own_sub_name : host,
        .language = language_of(language != NULL ? language->value : "")};
    handing->work.data = alerts;
    handing->step = step;
    handing->config = *config;
    memcpy(handing->address, alerts->address, sizeof handing->address);
    alert_text_write(&handing->text, &alerts->plan, step, &origin);
    /* This call fails only if the work function is NULL. */
    (void)uv_queue_work(alerts->loop, &handing->work, on_hand_over, on_handed_over);
}

/* ---- each turn ---- */

bool alerts_turn(struct alerts *alerts, const struct alert_heard *heard)
{
    struct alert_plan *plan = &alerts->plan;
    const int64_t now_ms = (int64_t)steady_clock_ms();
    if (alerts->config->school != 0) {
        return false;
    }
    follow_setting(alerts, now_ms);
    const uint64_t address_order = can_send(alerts) ? alerts->setting->number : 0;
    const bool has_news = alerts->has_news || address_order != plan->address_order;
    alerts->has_news = false;
    plan->address_order = address_order;
    plan->wait_ms = alerts->config->alert_wait_ms;
    plan->has_new_server = !has_tried_server(alerts);
    alert_plan_see(plan, heard, now_ms);
    if (alert_record_is_newer(&plan->record, &alerts->saved)) {
        save(alerts, now_ms);
        (void)fprintf(stderr, "zhurnal-portal: another portal has alerted the administrator: %s\n",
            check_level_word(plan->record.level));
    } else if (plan->record.number != 0 && now_ms - alerts->saved_ms >= MS_IN_HOUR) {
        save(alerts, now_ms); /* Updates the ages in the file. */
    }
    const enum alert_step step =
        alerts->handing.step == ALERT_NONE ? alert_plan_next(plan, now_ms) : ALERT_NONE;
    if (step != ALERT_NONE) {
        hand_over(alerts, step);
    }
    return has_news;
}

Zhurnal__V1__AlertReport *alerts_report(struct alerts *alerts)
{
    zhurnal__v1__alert_report__init(&alerts->report);
    alerts->report.sender = alerts->plan.sender;
    alerts->report.can_send = alerts->plan.address_order != 0;
    alerts->report.record =
        alert_record_write(&alerts->plan.record, (int64_t)steady_clock_ms(), &alerts->reported);
    return alerts->config->school == 0 ? &alerts->report : NULL;
}

/* ---- start and end ---- */

struct alerts *alerts_create(uv_loop_t *loop, const struct portal_config *config,
    struct trust *trust, const struct certificate *own)
{
    const int64_t now_ms = (int64_t)steady_clock_ms();
    struct alerts *alerts = calloc(1, sizeof *alerts);
    if (alerts == NULL) {
        return NULL;
    }
    alerts->loop = loop;
    alerts->config = config;
    alerts->trust = trust;
    alerts->own = own;
    (void)snprintf(alerts->path, sizeof alerts->path, "%s.alerts", config->settings);
    load(alerts, now_ms);
    memcpy(&alerts->plan.sender, trust_own_issuer(trust), sizeof alerts->plan.sender);
    alert_plan_start(&alerts->plan, &alerts->saved, now_ms);
    return alerts;
}

void alerts_close(struct alerts *alerts)
{
    if (alerts != NULL) {
        atomic_store(&alerts->is_closed, true);
    }
}

void alerts_free(struct alerts *alerts)
{
    if (alerts != NULL) {
        explicit_bzero(alerts, sizeof *alerts);
        free(alerts);
    }
}
