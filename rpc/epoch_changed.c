#include "rpc/epoch_changed.h"

#include "base/status.h"
#include "rpc/status_details.h"
#include <zhurnal/v1/log.pb-c.h>

int epoch_changed_encode(
    const struct epoch_changed *changed, const char *sentence, struct buffer *out)
{
    Zhurnal__V1__EpochChanged message = ZHURNAL__V1__EPOCH_CHANGED__INIT;
    message.epoch = changed->epoch;
    message.certain_index = changed->certain_index;
    int status = status_details_begin(out, GRPC_FAILED_PRECONDITION, sentence);
    return status == STATUS_OK ? status_details_add_message(out, &message.base) : status;
}

bool epoch_changed_decode(struct bytes details, struct epoch_changed *changed)
{
    struct arena_start start;
    struct arena arena;
    arena_init_in(&arena, STATUS_DETAILS_ARENA, &start);
    const Zhurnal__V1__EpochChanged *message =
        status_details_find_message(details, &zhurnal__v1__epoch_changed__descriptor, &arena);
    *changed = (struct epoch_changed){0};
    if (message != NULL) {
        changed->epoch = message->epoch;
        changed->certain_index = message->certain_index;
    }
    arena_reset(&arena);
    return changed->epoch != 0;
}
