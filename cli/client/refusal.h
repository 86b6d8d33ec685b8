/* Why the journal refused an entry. */
#ifndef CLI_CLIENT_REFUSAL_H
#define CLI_CLIENT_REFUSAL_H

#include "journal/rules/verdict.h"

/* details: of struct rpc_result. False: it was not the journal that refused. */
bool refusal_decode(struct bytes details, struct arena *arena, struct verdict *verdict);

#endif
