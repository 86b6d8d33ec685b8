#include "rpc/epoch_changed.h"

#include "proto/base/status.h"
#include "proto/codec/wire.h"
#include "rpc/status_details.h"

static const char type[] = "type.googleapis.com/zhurnal.v1.EpochChanged";

enum { EPOCH = 1, CERTAIN_INDEX = 2, FIELD_MAX = 1 + 10 }; /* proto/zhurnal/v1/log.proto */

static uint8_t *put_number(uint8_t *at, unsigned field, uint64_t value)
{
    return wire_put_varint(wire_put_varint(at, field << 3 | WIRE_VARINT), value);
}

int epoch_changed_encode(
    const struct epoch_changed *changed, const char *sentence, struct buffer *out)
{
    uint8_t message[2 * FIELD_MAX];
    const uint8_t *end = put_number(
        put_number(message, EPOCH, changed->epoch), CERTAIN_INDEX, changed->certain_index);
    int status = status_details_begin(out, GRPC_FAILED_PRECONDITION, sentence);
    return status == STATUS_OK
        ? status_details_add(out, type, bytes_of(message, (size_t)(end - message)))
        : status;
}

bool epoch_changed_decode(struct bytes details, struct epoch_changed *changed)
{
    struct bytes message;
    *changed = (struct epoch_changed){0};
    if (status_details_find(details, type, &message) == STATUS_OK) {
        changed->epoch = wire_scalar(message, EPOCH, 0);
        changed->certain_index = wire_scalar(message, CERTAIN_INDEX, 0);
    }
    return changed->epoch != 0;
}
