#include "portal/api/print.h"

#include "base/base64.h"
#include "base/civil_day.h"
#include "base/hex.h"
#include "base/sha256.h"
#include "documents/printout/printout.h"
#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/api/document_job.h"
#include "portal/auth/family.h"
#include "portal/auth/signin.h"
#include "portal/common/sub_names.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { PATH_SIZE = 256, DECIMAL = 10, MARKUP_SIZE = 1024, POLICY_SIZE = 256, SEGMENTS = 5 };

static const char PREFIX[] = "/paper/";

struct print {
    struct document_job job;
    struct printout_options options;
    struct printout *printout;
    char path[PATH_SIZE];            /* The printout's URL path, without the entry's id. */
    char address[CONFIG_TEXT_SIZE];  /* A copy, because a reload may change the original. */
    char policy[POLICY_SIZE], *html; /* These belong to the finished printout. */
};

/* ---- the request ---- */

static size_t split(char *text, const char *segments[SEGMENTS])
{
    size_t count = 0;
    char *rest = text;
    while (rest != NULL && count < SEGMENTS) {
        segments[count++] = strsep(&rest, "/");
    }
    return rest == NULL ? count : 0;
}

static bool read_number(const char *text, uint64_t *number)
{
    char *end;
    *number = strtoull(text, &end, DECIMAL);
    return *end == '\0' && end != text;
}

/* Parses the path: KIND/ID/WHEN/ROLE, and for a POST the entry's id. */
static bool read_path(struct print *print, const char *rest)
{
    char text[PATH_SIZE];
    const char *segments[SEGMENTS];
    uint64_t when;
    struct printout_options *options = &print->options;
    options->is_registered = strcmp(print->job.request->method, "POST") == 0;
    if (snprintf(text, sizeof text, "%s", rest) >= PATH_SIZE ||
        split(text, segments) != (options->is_registered ? SEGMENTS : SEGMENTS - 1) ||
        !printout_find_kind(segments[0], &options->kind) ||
        !read_number(segments[1], &options->id) || !read_number(segments[2], &when)) {
        return false;
    }
    const ProtobufCEnumValue *role =
        protobuf_c_enum_descriptor_get_value_by_name(&zhurnal__v1__role__descriptor, segments[3]);
    if (options->kind == PRINTOUT_DIARY || options->kind == PRINTOUT_DIARIES ||
        options->kind == PRINTOUT_ASKED) {
        options->day = (uint32_t)when;
    } else {
        options->period = when;
    }
    options->role = role != NULL ? (Zhurnal__V1__Role)role->value : 0;
    snprintf(print->path, sizeof print->path, "%s%s%s/%" PRIu64 "/%" PRIu64 "/%s",
        print->job.portal->prefix, PREFIX, printout_kind_name(options->kind), options->id, when,
        role != NULL ? role->name : "");
    return role != NULL && (options->day == 0 || civil_day_exists(options->day)) &&
        (!options->is_registered || hex_decode(segments[4], options->entry_id, UUID_SIZE));
}

/* ---- the answer ---- */

/* Writes a Content-Security-Policy that allows only the document's own style, by its hash. */
static void write_policy(const char *style, char policy[POLICY_SIZE])
{
    uint8_t hash[SHA256_SIZE];
    char text[BASE64_SIZE(SHA256_SIZE) + 1];
    sha256_of(bytes_of_text(style), hash);
    text[base64_encode(bytes_of(hash, sizeof hash), text)] = '\0';
    snprintf(policy, POLICY_SIZE,
        "default-src 'none'; style-src 'sha256-%s='; script-src 'self'; img-src 'self'; "
        "base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
        text);
}

/* Writes the bar that is shown above the printout on the screen, and is not printed. */
static void write_bar(const struct print *print, char markup[MARKUP_SIZE])
{
    static const char start[] = "<header class=\"bar\"><form method=\"post\" action=\"";
    char end[PATH_SIZE];
    uint8_t id[UUID_SIZE];
    char hex[2 * UUID_SIZE + 1];
    snprintf(end, sizeof end,
        "</form></header>\n<script type=\"module\" src=\"%s/print.js\"></script>\n",
        print->job.portal->prefix);
    uuid7(print->options.now_ms, id);
    (void)hex_encode(id, sizeof id, hex);
    if (printout_index(print->printout) != 0) {
        snprintf(markup, MARKUP_SIZE,
            "%s%s\"><button type=\"button\" autofocus>Напечатать</button>"
            "<span>В реестре документов: запись %" PRIu64 "</span>%s",
            start, print->path, printout_index(print->printout), end);
    } else if (printout_awaits_level(print->printout)) {
        snprintf(markup, MARKUP_SIZE,
            "%s%s\"><button type=\"button\">Напечатать</button><span>В реестр не записано. "
            "Попросите администратора завершить обновление журнала.</span>%s",
            start, print->path, end);
    } else {
        bool may = printout_may_register(print->options.kind, print->options.role);
        snprintf(markup, MARKUP_SIZE, "%s%s/%s\"><button type=\"button\">Напечатать</button>%s%s",
            start, print->path, hex,
            may ? "<button>Записать в реестр</button><span>Номер записи встанет внизу листа.</span>"
                : "",
            end);
    }
}

static void end(struct print *print)
{
    printout_free(print->printout);
    free(print->html);
    free(print);
}

static void refuse(struct print *print, const struct nodes_answer *refusal)
{
    answer_sentence(print->job.request, refusal);
    end(print);
}

/* Runs on the pool. */
static int write_html(void *arg, struct error *err)
{
    struct print *print = arg;
    char bar[MARKUP_SIZE];
    write_policy(printout_style(print->printout), print->policy);
    write_bar(print, bar);
    print->html = printout_html(print->printout, bar);
    return print->html != NULL ? STATUS_OK : error_no_memory(err);
}

static void on_done(void *arg, const struct nodes_answer *refusal)
{
    struct print *print = arg;
    if (refusal != NULL) {
        refuse(print, refusal);
    } else if (print->job.status != STATUS_OK) {
        refuse(print,
            &(struct nodes_answer){.code = (enum grpc_code)status_to_grpc(print->job.status),
                .sentence = print->job.err.text});
    } else {
        answer_document(print->job.request, print->html, print->policy);
        end(print);
    }
}

/* Refuses a POST from another site. Browsers name that site, and send no cookie from it. The
 * portal's main origin is allowed: a page that has switched to another of the portal's machines
 * posts to that machine's own host name. */
static bool is_of_other_site(const struct portal *portal, const struct http_request *request)
{
    const char *site = http_header(request, "Sec-Fetch-Site");
    return strcmp(request->method, "POST") == 0 && site != NULL &&
        strcmp(site, "same-origin") != 0 &&
        !sub_names_is_main_origin(&portal->config, http_header(request, "Origin"));
}

void print_take(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    struct print *print = calloc(1, sizeof *print);
    struct nodes_answer refusal = {.code = GRPC_OK};
    if (print == NULL) {
        answer_sentence(request, &(struct nodes_answer){.code = GRPC_RESOURCE_EXHAUSTED});
        return;
    }
    print->job = (struct document_job){.portal = portal,
        .request = request,
        .kind = HEAVY_PRINTOUT,
        .write_file = write_html,
        .done = on_done,
        .arg = print};
    if (session == NULL || session->needs_password) {
        refusal.code = GRPC_UNAUTHENTICATED;
    } else if (!calls_admit(portal, request, session, SHARE_OF_PRINT)) {
        refusal.code = GRPC_RESOURCE_EXHAUSTED;
    } else if (is_of_other_site(portal, request)) {
        refusal.code = GRPC_PERMISSION_DENIED;
    } else if (!read_path(print, request->path + strlen(PREFIX))) {
        refusal.code = GRPC_NOT_FOUND;
    } else if ((session->family_role != 0 ||
                   (session->only_reads && strcmp(request->method, "POST") == 0)) &&
        !family_has_role((int)print->options.role)) {
        refusal.code = GRPC_UNAUTHENTICATED;
    } else {
        print->options.now_ms = signin_now_ms();
        print->options.school = session->school;
        print->options.person = session->person;
        print->options.session = session->id;
        print->options.address =
            memcpy(print->address, portal->config.address, sizeof print->address);
        print->printout = printout_create(&print->options);
        refusal.code = print->printout != NULL ? GRPC_OK : GRPC_RESOURCE_EXHAUSTED;
    }
    if (refusal.code != GRPC_OK) {
        refuse(print, &refusal);
    } else {
        print->job.records = print->options.is_registered;
        print->job.calls = printout_calls(print->printout);
        document_job_run(&print->job);
    }
}
