#include "cli/client/refusal.h"

#include "rpc/status_details.h"

bool refusal_decode(struct bytes details, struct arena *arena, struct verdict *verdict)
{
    struct bytes encoded;
    return details.size > 0 &&
        status_details_find(details, STATUS_DETAILS_VERDICT, &encoded) == STATUS_OK &&
        verdict_decode(encoded, arena, verdict) == STATUS_OK;
}
