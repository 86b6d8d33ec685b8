#include "portal/api/genuine.h"

#include "base/hex.h"
#include "base/time_units.h"
#include "portal/api/calls.h"
#include "portal/auth/signin.h"
#include "portal/http/body.h"
#include "portal/witness/proof_reply.h"
#include "portal/witness/school_check.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <jansson.h>

#include <assert.h>
#include <ftw.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

enum {
    CHECK_EVERY_MINUTES = 10,
    FIRST_CHECK_MS = 5000,
    /* A check occupies a thread of the pool, which also hashes passwords. So a second check runs at
     * the same time only if a person waits for it. */
    CHECKS_MAX = 2,
    OUTCOME_MAX = 2000,
    WORD_SIZE = 16,
    OPEN_FOLDERS = 8,
    DIRECTORY_SIZE = CONFIG_TEXT_SIZE + 64,
};

/* A browser that waits for the report. */
struct reader {
    struct genuine *genuine;
    struct http_request *request;
    uint64_t person;
    char outcome[OUTCOME_MAX + 1]; /* Empty: the browser only reads the report. */
    STAILQ_ENTRY(reader) link;
};

struct genuine {
    struct portal *portal;
    char directory[DIRECTORY_SIZE];
    bool is_lasting; /* False: `directory` is temporary, and is "" until it has been made. */
    bool is_closed, has_failed;
    char word[WORD_SIZE];
    uint64_t due_ms;
    struct note_keys log_keys;
    STAILQ_HEAD(readers, reader) waiting;

    /* These fields belong to the running check. The pool owns them until the check ends. */
    bool is_checking;
    struct readers served;
    uv_work_t work;
    struct nodes_blocking caller;
    struct school_check_options options;
    struct note_keys read_keys;
    json_t *report;
};

/* ---- witness checks ---- */

static void answer_all(struct readers *readers, json_t *report)
{
    while (!STAILQ_EMPTY(readers)) {
        struct reader *reader = STAILQ_FIRST(readers);
        STAILQ_REMOVE_HEAD(readers, link);
        if (report != NULL) {
            answer_json(reader->request, json_incref(report));
        } else {
            answer_error(reader->request, &(struct answer_error){.code = GRPC_UNAVAILABLE});
        }
        free(reader);
    }
}

/* If the directory cannot be made, the check fails to write there, and reports the error. */
static void make_temporary(struct genuine *genuine)
{
    const char *temporary = secure_getenv("TMPDIR");
    (void)snprintf(genuine->directory, DIRECTORY_SIZE, "%s/zhurnal-portal-XXXXXX",
        temporary != NULL && temporary[0] == '/' ? temporary : "/tmp");
    if (mkdtemp(genuine->directory) == NULL) {
        genuine->directory[0] = '\0';
    }
}

static void check_on_pool(uv_work_t *work)
{
    struct genuine *genuine = work->data;
    if (genuine->directory[0] == '\0') {
        make_temporary(genuine);
    }
    proof_reply_own_keys(genuine->portal->config.authority, &genuine->read_keys);
    genuine->report = genuine->directory[0] != '\0' ? school_check_run(&genuine->options) : NULL;
}

static bool is_alarm(const char *word)
{
    return strcmp(word, "changed") == 0 || strcmp(word, "lost") == 0 || strcmp(word, "behind") == 0;
}

static void take_report(struct genuine *genuine, json_t *report)
{
    const char *word = json_string_value(json_object_get(report, "word"));
    const char *failure = json_string_value(json_object_get(report, "failure"));
    uint64_t school = genuine->portal->config.school;
    if (is_alarm(word) && strcmp(word, genuine->word) != 0) {
        (void)fprintf(stderr,
            "zhurnal-portal: school %" PRIu64 ": ALARM (%s): the journal is not the one that was "
            "seen before. The head finds the details in the portal\n",
            school, word);
    }
    if (failure != NULL && !genuine->has_failed) {
        (void)fprintf(stderr,
            "zhurnal-portal: school %" PRIu64 ": the journal's history cannot be checked: %s\n",
            school, failure);
    }
    genuine->has_failed = failure != NULL;
    genuine->log_keys = genuine->read_keys;
    (void)snprintf(genuine->word, WORD_SIZE, "%s", word);
    (void)json_object_set_new(report, "lasting", json_boolean(genuine->is_lasting));
    if (strcmp(word, "unreachable") == 0) {
        genuine->due_ms = uv_now(genuine->portal->loop) + MS_IN_MINUTE;
    }
}

static void on_checked(uv_work_t *work, int status)
{
    struct genuine *genuine = work->data;
    json_t *report = genuine->report;
    assert(status == 0); /* Nobody cancels the work. */
    nodes_blocking_close(&genuine->caller);
    genuine->is_checking = false;
    genuine->portal->shared->school_checks--;
    if (report != NULL && !genuine->is_closed) {
        take_report(genuine, report);
    }
    answer_all(&genuine->served, genuine->is_closed ? NULL : report);
    json_decref(report);
    genuine_tick(genuine);
}

/* Chooses the waiting browsers that the next check serves. A check begins after their requests, so
 * its report shows what was just recorded. Each request with an `outcome` gets a separate check. */
static void choose_readers(struct genuine *genuine)
{
    struct reader *reader;
    while ((reader = STAILQ_FIRST(&genuine->waiting)) != NULL && genuine->options.outcome == NULL) {
        STAILQ_REMOVE_HEAD(&genuine->waiting, link);
        STAILQ_INSERT_TAIL(&genuine->served, reader, link);
        genuine->options.person = reader->person;
        genuine->options.outcome = reader->outcome[0] != '\0' ? reader->outcome : NULL;
    }
}

/* Each check opens its own connections, so a school costs nothing between two checks. */
static void begin_check(struct genuine *genuine)
{
    struct portal *portal = genuine->portal;
    struct error err;
    genuine->due_ms = uv_now(portal->loop) + (uint64_t)CHECK_EVERY_MINUTES * MS_IN_MINUTE;
    genuine->options = (struct school_check_options){.caller = &genuine->caller,
        .directory = genuine->directory,
        .log_keys = &genuine->read_keys,
        .school = portal->config.school,
        .now = signin_now_ms() / MS_IN_S};
    memcpy(genuine->options.cluster, portal->certificate.identity.cluster, UUID_SIZE);
    choose_readers(genuine);
    genuine->work.data = genuine;
    if (nodes_blocking_open(&genuine->caller, &portal->config, &err) != STATUS_OK ||
        uv_queue_work(portal->loop, &genuine->work, check_on_pool, on_checked) != 0) {
        nodes_blocking_close(&genuine->caller);
        answer_all(&genuine->served, NULL);
        return;
    }
    genuine->is_checking = true;
    portal->shared->school_checks++;
}

void genuine_tick(struct genuine *genuine)
{
    if (genuine == NULL || genuine->is_closed || genuine->is_checking) {
        return;
    }
    unsigned school_checks = genuine->portal->shared->school_checks;
    if (STAILQ_EMPTY(&genuine->waiting)
            ? school_checks == 0 && uv_now(genuine->portal->loop) >= genuine->due_ms
            : school_checks < CHECKS_MAX) {
        begin_check(genuine);
    }
}

const char *genuine_word(const struct genuine *genuine)
{
    return genuine->word;
}

const struct note_keys *genuine_log_keys(const struct genuine *genuine)
{
    return &genuine->log_keys;
}

/* ---- requests ---- */

static bool may_ask(const struct reader *reader, const Zhurnal__V1__GetAccessResponse *access)
{
    bool may = false;
    for (size_t i = 0; i < access->n_grants; i++) {
        Zhurnal__V1__Role role = access->grants[i]->role;
        may |= role == ZHURNAL__V1__ROLE__ROLE_HEAD ||
            (role == ZHURNAL__V1__ROLE__ROLE_DEPUTY && reader->outcome[0] == '\0');
    }
    return may;
}

static void on_access(void *arg, const struct nodes_answer *answer)
{
    struct reader *reader = arg;
    struct genuine *genuine = reader->genuine;
    if (answer->code != GRPC_OK) {
        answer_refusal(reader->request, answer);
    } else if (genuine->is_closed || !may_ask(reader, answer->message)) {
        answer_error(reader->request,
            &(struct answer_error){
                .code = genuine->is_closed ? GRPC_UNAVAILABLE : GRPC_PERMISSION_DENIED});
    } else {
        STAILQ_INSERT_TAIL(&genuine->waiting, reader, link);
        genuine_tick(genuine);
        return;
    }
    free(reader);
}

static bool read_outcome(struct reader *reader)
{
    json_t *body = body_read(reader->request);
    const char *text = body_text(body, "text", OUTCOME_MAX);
    (void)snprintf(reader->outcome, sizeof reader->outcome, "%s", text != NULL ? text : "");
    json_decref(body);
    return reader->outcome[0] != '\0';
}

void genuine_take(struct portal *portal, struct http_request *request)
{
    const struct portal_session *session = signin_session(portal, request);
    if (session == NULL || session->needs_password) {
        answer_error(request, &(struct answer_error){.code = GRPC_UNAUTHENTICATED});
        return;
    }
    struct reader *reader =
        calls_admit(portal, request, session, 1) ? calloc(1, sizeof *reader) : NULL;
    if (reader == NULL) {
        answer_error(request, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
        return;
    }
    reader->genuine = portal->genuine;
    reader->request = request;
    reader->person = session->person;
    if (strcmp(request->method, "POST") == 0 && !read_outcome(reader)) {
        answer_error(request,
            &(struct answer_error){.code = GRPC_INVALID_ARGUMENT,
                .message = "text is missing, or has more than 2000 bytes",
                .russian = "Напишите, чем кончился разбор: не больше тысячи знаков."});
        free(reader);
        return;
    }
    Zhurnal__V1__GetAccessRequest asked = ZHURNAL__V1__GET_ACCESS_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    actor.person = session->person;
    asked.actor = &actor;
    asked.school = session->school;
    nodes_call(portal->cluster, &asked.base, on_access, reader);
}

/* ---- start and end ---- */

/* The directory's name has the cluster's id: another cluster may use the same school numbers. */
struct genuine *genuine_open(struct portal *portal)
{
    char cluster[2 * UUID_SIZE + 1];
    struct genuine *genuine = calloc(1, sizeof *genuine);
    if (genuine == NULL) {
        return NULL;
    }
    genuine->portal = portal;
    genuine->due_ms = uv_now(portal->loop) + FIRST_CHECK_MS;
    genuine->is_lasting = portal->config.settings[0] != '\0';
    STAILQ_INIT(&genuine->waiting);
    STAILQ_INIT(&genuine->served);
    if (genuine->is_lasting) {
        (void)snprintf(genuine->directory, DIRECTORY_SIZE, "%s.seen/%s", portal->config.settings,
            hex_encode(portal->certificate.identity.cluster, UUID_SIZE, cluster));
    }
    return genuine;
}

void genuine_close(struct genuine *genuine)
{
    if (genuine == NULL) {
        return;
    }
    genuine->is_closed = true;
    answer_all(&genuine->waiting, NULL);
    if (genuine->is_checking) {
        nodes_blocking_stop(&genuine->caller);
    }
}

static int remove_file(const char *path, const struct stat *about, int kind, struct FTW *place)
{
    (void)about;
    (void)kind;
    (void)place;
    return remove(path);
}

void genuine_free(struct genuine *genuine)
{
    if (genuine != NULL && !genuine->is_lasting && genuine->directory[0] != '\0') {
        /* NOLINTNEXTLINE(concurrency-mt-unsafe): without FTW_CHDIR it is safe. */
        (void)nftw(genuine->directory, remove_file, OPEN_FOLDERS, FTW_DEPTH | FTW_PHYS);
    }
    free(genuine);
}
