#include "cli/school/import/calls.h"

#include "cli/client/records.h"
#include "cli/client/refusal.h"
#include "journal/entry/entry.h"
#include "journal/entry/kind.h"
#include "journal/journal.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

enum { RETRIES = 100, PAUSE_MS = 100, HEADS_MAX = 16 };

int import_status(int status)
{
    if (status != STATUS_OK) {
        say("%s",
            status == STATUS_TOO_LARGE
                ? "the import needs more memory than it may take: divide it, or use --large"
                : status_text(status));
    }
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

/* ---- reading ---- */

/* The last ones who were appointed. */
struct heads {
    uint64_t at[HEADS_MAX];
    size_t count;
    bool wants_first; /* Most schools have had one head, whom their first entry names. */
};

static int note_heads(
    void *arg, const struct record *record, const struct verdict *said, struct error *err)
{
    struct heads *heads = arg;
    struct arena arena;
    struct entry entry;
    if (said == NULL || said->outcome != VERDICT_ACCEPTED) {
        return STATUS_OK;
    }
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    const int status = entry_decode(record->payload, &arena, &entry);
    for (size_t i = 0; status == STATUS_OK && i < entry.draft->n_events; i++) {
        const Zhurnal__V1__Event *e = entry.draft->events[i];
        if (e->kind_case == KIND(ROLE_GRANTED) &&
            e->role_granted->role == ZHURNAL__V1__ROLE__ROLE_HEAD) {
            heads->at[heads->count++ % HEADS_MAX] = e->role_granted->person;
        } else if (e->kind_case == KIND(ACTING_HEAD_APPOINTED)) {
            heads->at[heads->count++ % HEADS_MAX] = e->acting_head_appointed->person;
        }
    }
    arena_reset(&arena);
    return heads->wants_first && heads->count > 0 ? error_set(err, STATUS_CANCELLED, "enough")
                                                  : STATUS_OK;
}

static int find_heads(
    struct cli_session *session, const Zhurnal__V1__GetRosterRequest *asked, struct heads *heads)
{
    const struct records_taker taker = {.take = note_heads, .arg = heads};
    Zhurnal__V1__ReplayRequest request = ZHURNAL__V1__REPLAY_REQUEST__INIT;
    uint64_t school = asked->school;
    struct error err;
    request.actor = asked->actor;
    request.schools = &school;
    request.n_schools = 1;
    const int code = records_read(session, session->current, &request, &taker, &err);
    if (code == EXIT_REFUSED && err.status != STATUS_OK) {
        return err.status == STATUS_CANCELLED ? EXIT_OK : say_error(&err);
    }
    return code;
}

/* Sets *is_denied, and says nothing, if the request's person may not read the roster. */
static int read_page(struct cli_session *session, struct lists *lists, bool *is_denied)
{
    struct rpc_answer answer;
    const enum grpc_code code = session_call(session, &lists_next_read(lists)->base, &answer);
    int result = EXIT_REFUSED;
    if (is_denied != NULL) {
        *is_denied = code == GRPC_PERMISSION_DENIED;
    }
    if (code == GRPC_OK) {
        result = import_status(lists_take_read(lists, (const void *)answer.message));
    } else if (code == GRPC_UNIMPLEMENTED) {
        say("this import needs a newer zhurnald: upgrade the nodes first");
    } else if (is_denied == NULL || !*is_denied) {
        result = say_failure(code, answer.sentence);
    }
    rpc_answer_deinit(&answer);
    return result;
}

static int read_first_page(struct cli_session *session, struct lists *lists, uint64_t head)
{
    Zhurnal__V1__GetRosterRequest *request = lists_next_read(lists);
    bool is_denied = false;
    request->actor->person = head;
    int code = read_page(session, lists, &is_denied);
    for (unsigned round = 0; is_denied && round < 2; round++) {
        struct heads heads = {.wants_first = round == 0};
        code = find_heads(session, request, &heads);
        if (code != EXIT_OK) {
            return code;
        }
        for (size_t i = 0; is_denied && i < heads.count && i < HEADS_MAX; i++) {
            request->actor->person = heads.at[(heads.count - 1 - i) % HEADS_MAX];
            code = read_page(session, lists, &is_denied);
        }
    }
    if (is_denied) {
        say("the journal has no school %" PRIu64 " with a head. The founder records both: "
            "'zhurnalctl import --found', or 'zhurnalctl school add'",
            request->school);
    }
    return is_denied ? EXIT_REFUSED : code;
}

int import_read_journal(struct cli_session *session, struct lists *lists, uint64_t head)
{
    struct rpc_answer answer;
    session_find(session);
    const Zhurnal__V1__StatusResponse *status = session_status(session, session->current, &answer);
    if (status != NULL && status->n_groups > 0) {
        lists_next_read(lists)->min_index = status->groups[0]->committed_index;
    }
    rpc_answer_deinit(&answer);
    int code = read_first_page(session, lists, head);
    while (code == EXIT_OK && lists_next_read(lists) != NULL) {
        code = read_page(session, lists, NULL);
    }
    return code;
}

/* ---- recording ---- */

bool import_stands(struct cli_session *session, const struct lists_entry *entry)
{
    Zhurnal__V1__AppendRequest request = *entry->request;
    struct rpc_answer answer;
    request.check_only = true;
    struct outcome outcome = outcome_of(&request.base);
    const enum grpc_code code = session_call_again(session, &request.base, &outcome, &answer);
    rpc_answer_deinit(&answer);
    return code == GRPC_ALREADY_EXISTS;
}

/* The verdict names the event at fault, if it is one. */
static void say_place(const struct lists_entry *entry, bool is_unknown, struct rpc_answer *answer)
{
    struct verdict verdict = {0};
    const bool is_known = refusal_decode(answer->details, &answer->arena, &verdict) &&
        verdict.event > 0 && verdict.event <= entry->request->draft->n_events;
    const char *place = entry->places[is_known ? verdict.event - 1 : 0];
    say("%s%s%s%s:", place, is_known || place[0] == '\0' ? "" : " and what follows",
        place[0] != '\0' ? ": " : "",
        is_unknown ? "perhaps recorded. Import the same again, that adds only what is missing"
                   : "not recorded");
}

int import_record(
    struct cli_session *session, const struct lists_entry *entry, struct import_progress *progress)
{
    const Zhurnal__V1__Draft *draft = entry->request->draft;
    struct rpc_answer answer;
    struct outcome outcome = outcome_of(&entry->request->base);
    enum grpc_code code = GRPC_UNAVAILABLE;
    int result = EXIT_OK;
    for (unsigned tries = 0; code == GRPC_UNAVAILABLE && tries < RETRIES; tries++) {
        uv_sleep(tries > 0 ? PAUSE_MS : 0);
        code = session_call_again(session, &entry->request->base, &outcome, &answer);
        if (draft->actor == NULL && code == GRPC_ALREADY_EXISTS) {
            code = GRPC_OK; /* The node that import_stands() has asked was behind. */
        }
        if (code != GRPC_OK && (code != GRPC_UNAVAILABLE || tries + 1 == RETRIES)) {
            say_place(entry, outcome.is_unknown, &answer);
            result = say_failure(code, answer.sentence);
        }
        rpc_answer_deinit(&answer);
    }
    progress->entries += code == GRPC_OK ? 1 : 0;
    progress->events += code == GRPC_OK ? draft->n_events : 0;
    if (isatty(STDERR_FILENO)) {
        (void)fprintf(stderr, "\r%zu of %zu recorded%s", progress->events, progress->wanted,
            progress->events == progress->wanted || result != EXIT_OK ? "\n" : "");
    }
    return result;
}
