#include "cli/client/refusal.h"

#include "rpc/status_details.h"

bool refusal_decode(struct bytes details, struct arena *arena, struct verdict *verdict)
{
    struct bytes encoded;
    return status_details_find(details, STATUS_DETAILS_VERDICT, arena, &encoded) &&
        verdict_decode(encoded, arena, verdict) == STATUS_OK;
}
