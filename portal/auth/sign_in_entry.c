#include "portal/auth/sign_in_entry.h"

#include "base/wall_clock.h"
#include "proto/codec/draft_builder.h"
#include "proto/credentials/credential_entry.h"
#include "rpc/status_details.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- the device ---- */

struct device_word {
    const char *sign, *name;
};

/* A User-Agent also names the products that it is derived from, so the first matching row wins. */
static const struct device_word SYSTEMS[] = {{"Android", "Android"}, {"iPhone", "iPhone"},
    {"iPad", "iPad"}, {"Windows", "Windows"}, {"Mac OS", "Mac"}, {"Linux", "Linux"}, {NULL, ""}};
static const struct device_word BROWSERS[] = {{"YaBrowser", "Яндекс Браузер"}, {"Edg", "Edge"},
    {"OPR", "Opera"}, {"SamsungBrowser", "Samsung Internet"}, {"Firefox", "Firefox"},
    {"FxiOS", "Firefox"}, {"Chrome", "Chrome"}, {"CriOS", "Chrome"}, {"Safari", "Safari"},
    {NULL, ""}};

static const char *find_word(const struct device_word *word, const char *agent)
{
    while (word->sign != NULL && strstr(agent, word->sign) == NULL) {
        word++;
    }
    return word->name;
}

void sign_in_entry_device(const char *agent, char device[SIGN_IN_DEVICE_SIZE])
{
    const char *system = find_word(SYSTEMS, agent);
    const char *browser = find_word(BROWSERS, agent);
    (void)snprintf(device, SIGN_IN_DEVICE_SIZE, "%s%s%s", system,
        system[0] != '\0' && browser[0] != '\0' ? ", " : "", browser);
}

/* ---- the entries ---- */

static void begin_draft(struct draft_builder *builder, const struct portal_session *session)
{
    draft_builder_init(builder, session->school);
    draft_builder_set_actor(builder, 0, ZHURNAL__V1__ROLE__ROLE_SYSTEM);
    uuid7(wall_clock_ms(), builder->id);
    builder->event.day = credential_entry_day();
}

static void append_begun(struct nodes *cluster, const struct portal_session *session,
    bool draws_code, nodes_cb done, void *arg)
{
    struct draft_builder builder;
    char device[SIGN_IN_DEVICE_SIZE];
    Zhurnal__V1__SessionBegun begun = ZHURNAL__V1__SESSION_BEGUN__INIT;
    sign_in_entry_device(session->agent, device);
    begun.person = session->person;
    begun.session = session->id;
    begun.device = device;
    begun.browser = session->browser;
    begun.one_time = session->needs_password;
    begun.draws_code = draws_code;
    begin_draft(&builder, session);
    builder.event.kind_case = ZHURNAL__V1__EVENT__KIND_SESSION_BEGUN;
    builder.event.session_begun = &begun;
    nodes_append(cluster, &builder.request.base, done, arg);
}

void sign_in_entry_draw(
    struct nodes *cluster, const struct portal_session *session, nodes_cb done, void *arg)
{
    append_begun(cluster, session, true, done, arg);
}

static void ignore_answer(void *arg, const struct nodes_answer *answer)
{
    (void)arg, (void)answer;
}

void sign_in_entry_confirm(struct nodes *cluster, const struct portal_session *session)
{
    struct draft_builder builder;
    Zhurnal__V1__SessionConfirmed confirmed = ZHURNAL__V1__SESSION_CONFIRMED__INIT;
    confirmed.person = session->person;
    confirmed.session = session->id;
    begin_draft(&builder, session);
    builder.event.kind_case = ZHURNAL__V1__EVENT__KIND_SESSION_CONFIRMED;
    builder.event.session_confirmed = &confirmed;
    nodes_append(cluster, &builder.request.base, ignore_answer, NULL);
}

/* ---- a sign-in for which nobody waits ---- */

/* The session may end meanwhile, so it is found again by its id. */
struct sign_in_attempt {
    struct sessions *sessions;
    struct portal_session of;
};

static void note_unrecorded(struct sign_in_attempt *attempt, bool is_unrecorded)
{
    struct sessions *sessions = attempt->sessions;
    for (struct portal_session *s = NULL; (s = sessions_next(sessions, &attempt->of, s)) != NULL;) {
        if (s->id == attempt->of.id) {
            s->is_unrecorded = is_unrecorded;
        }
    }
}

/* If the outcome is unknown, the SessionBegun is tried again later. A duplicate does no harm. */
static void end_attempt(void *arg, const struct nodes_answer *answer)
{
    if (answer->code != GRPC_OK && answer->code != GRPC_CANCELLED &&
        !status_details_has(answer->details, STATUS_DETAILS_VERDICT)) {
        note_unrecorded(arg, true);
    }
    free(arg);
}

void sign_in_entry_begin(
    struct nodes *cluster, struct sessions *sessions, const struct portal_session *session)
{
    struct sign_in_attempt *attempt = session->is_unrecorded ? malloc(sizeof *attempt) : NULL;
    if (attempt != NULL) {
        *attempt = (struct sign_in_attempt){.sessions = sessions, .of = *session};
        note_unrecorded(attempt, false);
        append_begun(cluster, &attempt->of, false, end_attempt, attempt);
    }
}
