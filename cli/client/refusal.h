/* Decodes why the journal refused an entry. */
#ifndef CLI_CLIENT_REFUSAL_H
#define CLI_CLIENT_REFUSAL_H

#include "journal/rules/verdict.h"

/* `details` comes from struct rpc_result. Returns false if the refusal is not the journal's. */
bool refusal_decode(struct bytes details, struct arena *arena, struct verdict *verdict);

#endif
