/* zhurnalctl erasures: the blocks and acts, which members an act has not reached, and the act for
 * print. */
#include "cli/client/session.h"
#include "cli/watch/erasures_show.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { ARENA_LIMIT = 256 << 20 };

static struct {
    uint64_t school, act;
    struct context context; /* A copy, which gets the addresses of all members. */
    struct cli_session session;
    struct rpc_answer answers[ENDPOINTS_MAX];
    struct health_node nodes[ENDPOINTS_MAX];
    struct erasures found;
    size_t room;
    struct arena arena;
    bool has_draft;
} own;

static int out_of_memory(void)
{
    say("out of memory: name one school by --school ID");
    return EXIT_REFUSED;
}

static int call(const ProtobufCMessage *request, const void **reply)
{
    struct rpc_answer answer;
    enum grpc_code code = session_call(&own.session, request, &answer);
    /* The node asks a front end to name a person, and this command has no option for that. */
    const bool is_frontend =
        code == GRPC_INVALID_ARGUMENT && strstr(answer.sentence, "actor.person") != NULL;
    const char *sentence = is_frontend
        ? "this command needs the certificate of an operator or an auditor"
        : answer.sentence;
    int result = code == GRPC_OK ? EXIT_OK : say_failure(code, sentence);
    *reply = NULL;
    if (result == EXIT_OK) {
        const char *copy = arena_copy(&own.arena, answer.encoded.data, answer.encoded.size);
        *reply = copy != NULL ? guard_decode(answer.message->descriptor,
                                    bytes_of(copy, answer.encoded.size), &own.arena, NULL)
                              : NULL;
        result = *reply != NULL ? EXIT_OK : out_of_memory();
    }
    rpc_answer_deinit(&answer);
    return result;
}

/* ---- the blocks ---- */

static int by_block(const void *a, const void *b)
{
    const Zhurnal__V1__Recording *first = (*(const Zhurnal__V1__Erasure *const *)a)->blocked;
    const Zhurnal__V1__Recording *second = (*(const Zhurnal__V1__Erasure *const *)b)->blocked;
    if (first->index == second->index && first->ref != NULL && second->ref != NULL) {
        return (first->ref->event > second->ref->event) - (first->ref->event < second->ref->event);
    }
    return (first->index > second->index) - (first->index < second->index);
}

static bool keep(const Zhurnal__V1__Erasure *erasure)
{
    struct erasures *found = &own.found;
    if (erasure->block == NULL || erasure->blocked == NULL) {
        return true;
    }
    found->at = arena_grow(&own.arena, found->at, found->count, sizeof(void *), &own.room);
    if (found->at != NULL) {
        found->at[found->count++] = erasure;
    }
    return found->at != NULL;
}

static int list_blocks(void)
{
    Zhurnal__V1__ListErasuresRequest request = ZHURNAL__V1__LIST_ERASURES_REQUEST__INIT;
    request.school = own.school;
    do {
        const void *reply;
        int code = call(&request.base, &reply);
        const Zhurnal__V1__ListErasuresResponse *page = reply;
        if (page == NULL) {
            return code;
        }
        for (size_t i = 0; i < page->n_erasures; i++) {
            if (!keep(page->erasures[i])) {
                return out_of_memory();
            }
        }
        request.before_index = page->next_before_index;
    } while (request.before_index != 0);
    if (own.found.count > 0) {
        qsort(own.found.at, own.found.count, sizeof(void *), by_block);
    }
    return EXIT_OK;
}

/* ---- the members ---- */

/* Every member counts, also one that the endpoints leave out. */
static void ask_members(void)
{
    const Zhurnal__V1__StatusResponse *statuses[ENDPOINTS_MAX];
    unsigned asked = 0;
    while (asked < own.context.endpoint_count) {
        for (; asked < own.context.endpoint_count; asked++) {
            statuses[asked] = session_status(&own.session, asked, &own.answers[asked]);
            own.nodes[asked] = (struct health_node){
                .endpoint = own.context.endpoints[asked], .status = statuses[asked]};
        }
        session_add_members(&own.context, statuses, asked);
    }
    own.found.nodes = own.nodes;
    own.found.node_count = asked;
}

/* The scrubbed indexes say nothing about the acts of an older epoch, so the list must be of the
 * newest one. */
static void choose_endpoint(void)
{
    const Zhurnal__V1__StatusResponse *best = NULL;
    for (unsigned i = 0; i < own.found.node_count; i++) {
        const Zhurnal__V1__StatusResponse *status = own.nodes[i].status;
        if (status != NULL && status->n_groups > 0 && !status->look_only &&
            (best == NULL || status->epoch > best->epoch ||
                (status->epoch == best->epoch &&
                    status->groups[0]->applied_index > best->groups[0]->applied_index))) {
            best = status;
            own.session.current = i;
        }
    }
}

/* ---- the act ---- */

static int print_act(const Zhurnal__V1__Erasure *erasure)
{
    Zhurnal__V1__GetActRequest request = ZHURNAL__V1__GET_ACT_REQUEST__INIT;
    const void *reply;
    request.school = erasure->school;
    request.act = erasure->erased->ref;
    request.min_index = erasure->erased->index;
    int code = call(&request.base, &reply);
    const Zhurnal__V1__GetActResponse *act = reply;
    if (act == NULL) {
        return code;
    }
    own.has_draft |= !act->complete;
    if (!own.context.json) {
        return erasures_show_act(act);
    }
    char *text;
    if (json_encode(&act->base, &text, NULL) != STATUS_OK) {
        return out_of_memory();
    }
    (void)puts(text);
    free(text);
    return EXIT_OK;
}

/* One entry may hold several acts. */
static int print_acts(void)
{
    unsigned printed = 0;
    int code = EXIT_OK;
    for (size_t i = 0; i < own.found.count && code == EXIT_OK; i++) {
        const Zhurnal__V1__Erasure *erasure = own.found.at[i];
        if (erasure->erased != NULL && erasure->erased->index == own.act) {
            if (printed++ > 0 && !own.context.json) {
                puts("\f");
            }
            code = print_act(erasure);
        }
    }
    if (printed == 0) {
        say("there is no act at index %" PRIu64
            ": zhurnalctl erasures lists them in the column act",
            own.act);
        return EXIT_REFUSED;
    }
    if (own.has_draft) {
        (void)fflush(stdout); /* The warning must not land inside a sheet. */
        say("this is a draft, because the act is not complete: zhurnalctl erasures says who is "
            "missing");
    }
    return code;
}

/* ---- the command ---- */

static int run(const struct context *context, int argc, char **argv)
{
    (void)argc, (void)argv;
    own.context = *context;
    int code = session_open(&own.session, &own.context);
    if (code != EXIT_OK) {
        return code;
    }
    arena_init(&own.arena, ARENA_LIMIT);
    ask_members();
    choose_endpoint();
    code = list_blocks();
    if (code == EXIT_OK && own.act != 0) {
        code = print_acts();
    } else if (code == EXIT_OK) {
        code = context->json ? erasures_show_json(&own.found) : erasures_show(&own.found);
    }
    for (unsigned i = 0; i < own.found.node_count; i++) {
        rpc_answer_deinit(&own.answers[i]);
    }
    arena_reset(&own.arena);
    session_close(&own.session);
    return code;
}

static const struct option_row options[] = {
    {"school", .number = &own.school, .low = 1, .high = UINT64_MAX},
    {"act", .number = &own.act, .low = 1, .high = UINT64_MAX},
    {0},
};

const struct command erasures_command = {
    .name = "erasures",
    .summary = "shows how far each erasure is, and prints its act",
    .help = "zhurnalctl erasures [--school ID] [--act INDEX]\n"
            "    Lists the texts that heads have blocked or erased. An act of erasure is\n"
            "    complete when no member has the texts in its log, its backups or its files.\n"
            "    For each member that is missing, it names the reason and says what to do.\n"
            "    For operators and auditors. Exit 0 also if an act is not complete.\n"
            "  --school ID            only this school\n"
            "  --act INDEX            prints this act and its extract from the log, in\n"
            "                         Russian. Until it is complete, it is marked as a draft\n"
            "  -o json                a line for each block: erasure, the message as it came;\n"
            "                         complete; and missing, the members with their reasons\n",
    .options = options,
    .run = run,
};
