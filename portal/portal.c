#include "portal/portal.h"

#include "portal/api/answer.h"
#include "portal/api/calls.h"
#include "portal/api/print.h"
#include "portal/api/settings.h"
#include "portal/api/signin.h"
#include "portal/api/subscriptions.h"
#include "portal/http/files.h"
#include "portal/notices/notices.h"
#include "rpc/tls/tls.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ---- requests ---- */

static const char API[] = "/api/";

/* A page of another site can send a form, but no JSON, without being allowed to. */
static bool is_json(const struct http_request *request)
{
    static const char json[] = "application/json";
    const char *type = http_header(request, "Content-Type");
    return type != NULL && strncmp(type, json, sizeof json - 1) == 0;
}

static void take_call(struct portal *portal, struct http_request *request, const char *name)
{
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
    } else if (session->needs_password) {
        answer_error(request,
            &(struct answer_error){
                .code = GRPC_PERMISSION_DENIED, .russian = "Сначала придумайте свой пароль."});
    } else {
        calls_take(portal, request, session, name);
    }
}

static void take_api(struct portal *portal, struct http_request *request)
{
    const char *name = request->path + sizeof API - 1;
    bool is_post = strcmp(request->method, "POST") == 0;
    if (is_post && !is_json(request)) {
        answer_error(request,
            &(struct answer_error){
                .code = GRPC_INVALID_ARGUMENT, .message = "send Content-Type: application/json"});
    } else if (strcmp(name, "session") == 0) {
        signin_take(portal, request);
    } else if (is_post && strcmp(name, "session/password") == 0) {
        settings_take_password(portal, request);
    } else if (strcmp(name, "sessions") == 0 ||
        strncmp(name, "sessions/", strlen("sessions/")) == 0) {
        settings_take_sessions(portal, request);
    } else if (strcmp(name, "notices") == 0) {
        subscriptions_take(portal, request);
    } else if (is_post && strcmp(name, "codes") == 0) {
        settings_take_code(portal, request);
    } else if (is_post) {
        take_call(portal, request, name);
    } else {
        answer_error(request, &(struct answer_error){.code = GRPC_UNIMPLEMENTED});
    }
}

static void on_request(void *arg, struct http_request *request)
{
    static const char paper[] = "/paper/";
    struct portal *portal = arg;
    request->epoch = nodes_epoch(portal->cluster);
    if (strncmp(request->path, API, sizeof API - 1) == 0) {
        signin_confirm(portal, request, take_api);
    } else if (strncmp(request->path, paper, sizeof paper - 1) == 0) {
        signin_confirm(portal, request, print_take);
    } else {
        files_take(request, portal->config.web);
    }
}

/* Strangers send a name and a password, and nothing large. */
static unsigned on_large(void *arg, struct http_request *request)
{
    struct portal *portal = arg;
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL) {
        return answer_status(GRPC_UNAUTHENTICATED);
    }
    return calls_admit(portal, request, session, SHARE_OF_LARGE)
        ? 0
        : answer_status(GRPC_RESOURCE_EXHAUSTED);
}

/* ---- start and end ---- */

int portal_open(struct portal *portal, const struct portal_config *config, struct error *err)
{
    memset(portal, 0, sizeof *portal);
    portal->config = *config;
    tls_library_init();
    sessions_init(&portal->sessions);
    login_limits_init(&portal->login_limits);
    int status = keys_open(&portal->keys, config->key, err);
    if (status == STATUS_OK && uv_loop_init(&portal->loop) != 0) {
        status = error_set(err, STATUS_NO_MEMORY, "out of memory");
    }
    if (status == STATUS_OK) {
        status = nodes_open(&portal->cluster, &portal->loop, &portal->config, err);
    }
    if (status == STATUS_OK) {
        nodes_take_old_data(portal->cluster, &portal->config);
    }
    return status;
}

void portal_close(struct portal *portal)
{
    if (portal->cluster != NULL) {
        if (portal->http != NULL) {
            http_close(portal->http);
        }
        nodes_close(portal->cluster); /* Cancels its calls, so each open request gets an answer. */
        (void)uv_run(&portal->loop, UV_RUN_DEFAULT);
        http_free(portal->http);
        nodes_free(portal->cluster);
        (void)uv_loop_close(&portal->loop);
    }
    sessions_deinit(&portal->sessions);
    person_limits_deinit(&portal->person_limits);
}

/* The text of a PEM file; NULL, with err set: it cannot be read. */
static char *read_pem(const char *path, struct error *err)
{
    enum { PEM_MAX = 64 << 10 };
    char *text = calloc(1, PEM_MAX);
    FILE *file = fopen(path, "re");
    bool read = text != NULL && file != NULL && fread(text, 1, PEM_MAX - 1, file) > 0;
    if (file != NULL) {
        (void)fclose(file);
    }
    if (!read) {
        free(text);
        (void)error_set(err, STATUS_INVALID, "cannot read %s", path);
        return NULL;
    }
    return text;
}

int portal_try_https(const struct portal_config *config, struct error *err)
{
    char *certificate = read_pem(config->https_certificate, err);
    char *key = certificate != NULL ? read_pem(config->https_key, err) : NULL;
    int status = key != NULL ? STATUS_OK : STATUS_INVALID;
    if (key != NULL && !http_takes_certificate(certificate, key)) {
        status =
            error_set(err, STATUS_INVALID, "%s and %s are not a certificate and its key in PEM",
                config->https_certificate, config->https_key);
    }
    free(certificate);
    free(key);
    return status;
}

static int open_http(struct portal *portal, struct error *err)
{
    const struct portal_config *config = &portal->config;
    struct http_options options = {.host = config->listen.host,
        .port = config->listen.port,
        .connections_max = HTTP_CONNECTIONS_MAX,
        .handle = on_request,
        .admit_large = on_large,
        .arg = portal};
    if (config->https_key[0] == '\0') {
        return http_open(&portal->http, &portal->loop, &options, err);
    }
    char *certificate = read_pem(config->https_certificate, err);
    char *key = certificate != NULL ? read_pem(config->https_key, err) : NULL;
    options.certificate = certificate;
    options.key = key;
    int status = key != NULL ? http_open(&portal->http, &portal->loop, &options, err) : err->status;
    free(certificate);
    free(key);
    return status;
}

static void on_signal(uv_signal_t *handle, int number)
{
    (void)number;
    uv_stop(handle->loop);
}

int portal_serve(struct portal *portal, struct error *err)
{
    static const int numbers[PORTAL_SIGNALS] = {SIGTERM, SIGINT};
    int status = open_http(portal, err);
    if (status == STATUS_OK) {
        status = notices_start(&portal->notices, &portal->config, &portal->keys, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    (void)signal(SIGPIPE, SIG_IGN);
    for (size_t i = 0; i < PORTAL_SIGNALS; i++) {
        (void)uv_signal_init(&portal->loop, &portal->signals[i]);
        (void)uv_signal_start(&portal->signals[i], on_signal, numbers[i]);
    }
    printf("zhurnal-portal: school %llu at %s://%s:%d/\n",
        (unsigned long long)portal->config.school,
        portal->config.https_key[0] != '\0' ? "https" : "http", portal->config.listen.host,
        portal->config.listen.port);
    (void)fflush(stdout);
    (void)uv_run(&portal->loop, UV_RUN_DEFAULT);
    notices_stop(portal->notices);
    for (size_t i = 0; i < PORTAL_SIGNALS; i++) {
        uv_close((uv_handle_t *)&portal->signals[i], NULL);
    }
    return STATUS_OK;
}
