/* Records FileStored and FileDeleted in the name of this node, here or through the leader. */
#include "node/files/files_private.h"
#include "node/service/access.h"
#include "node/service/append.h"
#include "rpc/status_details.h"

#include <stdlib.h>

struct recording {
    struct files *files;
    files_recorded_cb recorded;
    void *arg;
    size_t size;
    uint8_t raw[]; /* An AppendRequest. */
};

static void end(struct recording *recording, uint64_t index, int status, const char *sentence)
{
    struct error err;
    error_set(&err, status, "%s", sentence);
    recording->recorded(recording->arg, index, &err);
    free(recording);
}

static int status_of(uint32_t rule)
{
    return rule == RULE_FILES_FULL || rule == RULE_TOO_MANY_FILES_TODAY ? STATUS_PRECONDITION
                                                                        : STATUS_UNAVAILABLE;
}

static void on_forwarded(
    void *arg, const struct rpc_result *result, const Zhurnal__V1__AppendResponse *response)
{
    struct arena arena;
    if (result->code == GRPC_OK) {
        end(arg, response->index, STATUS_OK, "");
        return;
    }
    arena_init(&arena, STATUS_DETAILS_ARENA);
    const Zhurnal__V1__Verdict *verdict =
        status_details_find_message(result->details, &zhurnal__v1__verdict__descriptor, &arena);
    end(arg, 0, status_of(verdict != NULL ? (uint32_t)verdict->rule : 0), result->sentence);
    arena_reset(&arena);
}

static bool forward(struct recording *recording)
{
    struct service *service = recording->files->service;
    if (service->peers == NULL) {
        return false;
    }
    Zhurnal__Peer__V1__ForwardRequest request = ZHURNAL__PEER__V1__FORWARD_REQUEST__INIT;
    Zhurnal__V1__Principal principal = access_principal(&recording->files->self);
    request.group = service->store->state.identity.group;
    request.request = (ProtobufCBinaryData){.data = recording->raw, .len = recording->size};
    request.principal = &principal;
    return peers_forward(service->peers, group_status(service->group).driver.leader, &request,
               APPEND_FORWARD_MS, on_forwarded, recording) == STATUS_OK;
}

static void on_answer(void *arg, const struct group_answer *answer)
{
    char sentence[VERDICT_SENTENCE_SIZE];
    if (answer->status == STATUS_NOT_LEADER && forward(arg)) {
        return;
    }
    if (answer->status != STATUS_OK) {
        end(arg, 0, STATUS_UNAVAILABLE, answer->sentence);
    } else if (verdict_grpc_code(answer->verdict) != GRPC_OK) {
        end(arg, 0, status_of(answer->verdict->rule),
            verdict_sentence(answer->verdict, VERDICT_ENGLISH, sentence));
    } else {
        end(arg, answer->index, STATUS_OK, "");
    }
}

void files_record(
    struct files *files, struct draft_builder *builder, files_recorded_cb recorded, void *arg)
{
    static const struct error no_memory = {.status = STATUS_NO_MEMORY, .text = "out of memory"};
    struct service *service = files->service;
    uuid7(group_status(service->group).clock_ms, builder->id);
    size_t size = zhurnal__v1__append_request__get_packed_size(&builder->request);
    struct recording *recording = malloc(sizeof *recording + size);
    if (recording == NULL) {
        recorded(arg, 0, &no_memory);
        return;
    }
    *recording = (struct recording){.files = files, .recorded = recorded, .arg = arg, .size = size};
    (void)zhurnal__v1__append_request__pack(&builder->request, recording->raw);
    const Zhurnal__V1__Principal principal = access_principal(&files->self);
    const struct group_request submitted = {.raw = bytes_of(recording->raw, size),
        .principal = &principal,
        .received_by = service->store->state.identity.node,
        .answer = on_answer,
        .arg = recording};
    group_submit(service->group, &submitted);
}
