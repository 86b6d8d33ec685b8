#include "cli/setup/cert/cert_limits.h"

#include "cli/common/options.h"
#include "cli/common/text.h"
#include "journal/rules/event_table.h"
#include "rpc/certs/limit_roles.h"

#include <stdio.h>
#include <string.h>

static const char *const CALLS[] = {
#define LIMITED(service, Method) #Method,
#include "journal/reads/calls.def"
};

enum {
    CALL_COUNT = sizeof CALLS / sizeof *CALLS,
    KINDS_END = 1024, /* Greater than all field numbers of zhurnal.v1.Event. */
};

/* What --role, --call and --event allow. These are sets, so the options' order does not matter. */
static struct {
    uint32_t roles; /* Each role has the bit 1 << role. */
    bool calls[CALL_COUNT];
    bool events[KINDS_END];
    bool has_calls, has_events;
} named;

/* ---- options ---- */

bool cert_limits_take_role(void *arg, const char *text)
{
    (void)arg;
    for (unsigned role = 1; limit_role_word(role) != NULL; role++) {
        if (strcmp(text, limit_role_word(role)) == 0) {
            named.roles |= 1U << role;
            return true;
        }
    }
    say("a limited certificate needs the role of a person, not '%s'. Give --role once for each of "
        "these:",
        text);
    for (unsigned role = 1; limit_role_word(role) != NULL; role++) {
        (void)fprintf(stderr, "  %s\n", limit_role_word(role));
    }
    return false;
}

bool cert_limits_take_call(void *arg, const char *text)
{
    (void)arg;
    for (size_t i = 0; i < CALL_COUNT; i++) {
        if (strcmp(text, CALLS[i]) == 0) {
            named.calls[i] = named.has_calls = true;
            return true;
        }
    }
    say("a limited certificate cannot name the call '%s'. Give --call once for each of these:",
        text);
    for (size_t i = 0; i < CALL_COUNT; i++) {
        (void)fprintf(stderr, "  %s\n", CALLS[i]);
    }
    return false;
}

bool cert_limits_take_event(void *arg, const char *text)
{
    (void)arg;
    for (size_t i = 0; i < events_count; i++) {
        const struct event_row *row = events_table[i];
        if (strcmp(text, event_table_name(row->kind)) != 0) {
            continue;
        }
        if ((row->flags & EVENT_IS_OF_ACCOUNT) != 0) {
            say("%s is about accounts, and no limited certificate records it: leave it out", text);
            return false;
        }
        named.events[row->kind] = named.has_events = true;
        return true;
    }
    say("there is no event '%s': zhurnalctl events lists them. Give --event once for each", text);
    return false;
}

/* ---- the lists ---- */

static bool add(struct identity_limits *limits, enum identity_limit limit, const char *word)
{
    char *list = limits->lists[limit];
    const size_t size = strlen(list);
    const int added =
        snprintf(list + size, IDENTITY_LIST_SIZE - size, "%s%s", size > 0 ? "," : "", word);
    if (size + (size_t)added < IDENTITY_LIST_SIZE) {
        return true;
    }
    say("the names of the %s take more than %d characters: name fewer, or name only the roles",
        identity_limit_text(limit), IDENTITY_LIST_SIZE - 1);
    return false;
}

static bool can_be_recorded(const struct event_row *row)
{
    const uint32_t by = row->by | ((row->flags & EVENT_IS_IMPORTED) != 0 ? BY_OFFICE : 0);
    for (unsigned role = 1; limit_role_word(role) != NULL; role++) {
        if ((by >> role & 1) != 0 && (named.roles == 0 || (named.roles >> role & 1) != 0)) {
            return true;
        }
    }
    say("no role of this certificate records %s: zhurnalctl events says who does",
        event_table_name(row->kind));
    return false;
}

int cert_limits_of_options(struct certificate_request *request)
{
    static struct identity_limits limits;
    if (named.roles == 0 && !named.has_calls && !named.has_events) {
        return EXIT_OK;
    }
    if (request->kind != IDENTITY_FRONTEND) {
        say("--role, --call and --event are only for --frontend");
        return EXIT_WRONG_USE;
    }
    /* If both calls and events are limited, Append is allowed too, because it records events. */
    bool ok = !named.has_calls || !named.has_events || cert_limits_take_call(NULL, "Append");
    for (unsigned role = 1; ok && limit_role_word(role) != NULL; role++) {
        ok = (named.roles >> role & 1) == 0 || add(&limits, IDENTITY_ROLES, limit_role_word(role));
    }
    for (size_t i = 0; ok && i < CALL_COUNT; i++) {
        ok = !named.calls[i] || add(&limits, IDENTITY_CALLS, CALLS[i]);
    }
    for (uint32_t kind = 0; ok && kind < KINDS_END; kind++) {
        ok = !named.events[kind] ||
            (can_be_recorded(event_table_find(kind)) &&
                add(&limits, IDENTITY_EVENTS, event_table_name(kind)));
    }
    request->limits = &limits;
    return ok ? EXIT_OK : EXIT_WRONG_USE;
}

/* A request with a repeated school needs no special care here, because the CA refuses it. */
static bool has_same_schools(
    const struct certificate_request *request, const struct identity *known)
{
    bool is_same = request->school_count == known->school_count;
    for (size_t i = 0; i < request->school_count; i++) {
        is_same = is_same && identity_names_school(known, request->schools[i]);
    }
    return is_same;
}

int cert_limits_keep(struct certificate_request *request, const struct signed_settings *settings)
{
    for (size_t i = 0; request->kind == IDENTITY_FRONTEND && i < signed_settings_count(settings);
         i++) {
        const struct signed_setting *item = signed_settings_at(settings, i);
        const struct identity *known = &item->certificate.identity;
        if (item->kind != SIGNED_CERTIFICATE || known->kind != IDENTITY_FRONTEND ||
            strcmp(known->name, request->name) != 0) {
            continue;
        }
        if (request->limits == NULL) {
            request->limits = identity_is_limited(known) ? &known->limits : NULL;
        } else if (!identity_limits_equal(request->limits, &known->limits)) {
            say("frontend %s has a certificate with other rights, which would stay valid. Choose "
                "another name, and then run: zhurnalctl cert revoke frontend %s",
                known->name, known->name);
            return EXIT_REFUSED;
        }
        if (identity_is_limited(known) && !has_same_schools(request, known)) {
            char schools[TEXT_SCHOOLS_SIZE];
            say("frontend %s has a limited certificate for the schools %s, and a name keeps its "
                "schools. Give the same ones, or choose another name",
                known->name, text_schools(known->schools, known->school_count, schools));
            return EXIT_REFUSED;
        }
    }
    return EXIT_OK;
}

/* ---- printing ---- */

void cert_limits_print(FILE *out, const char *name, const struct identity_limits *limits)
{
    const char *before = "";
    (void)fprintf(out, "frontend %s is limited to", name);
    for (enum identity_limit limit = 0; limit < IDENTITY_LIMITS; limit++) {
        if (limits->lists[limit][0] != '\0') {
            (void)fprintf(
                out, "%s the %s %s", before, identity_limit_text(limit), limits->lists[limit]);
            before = ";";
        }
    }
    (void)fputc('\n', out);
}

json_t *cert_limits_to_json(const struct identity *identity)
{
    json_t *object = identity_is_limited(identity) ? json_object() : json_null();
    for (enum identity_limit limit = 0; limit < IDENTITY_LIMITS; limit++) {
        const char *at = identity->limits.lists[limit];
        if (*at == '\0') {
            continue;
        }
        json_t *words = json_array();
        while (*at != '\0') {
            const size_t size = strcspn(at, ",");
            (void)json_array_append_new(words, json_stringn(at, size));
            at += size + (at[size] == ',');
        }
        (void)json_object_set_new(object, identity_limit_text(limit), words);
    }
    return object;
}
