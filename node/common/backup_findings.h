/* What a node has found in the directory of its backups, for Status and for erasures. Plain data,
 * which each thread copies. */
#ifndef NODE_COMMON_BACKUP_FINDINGS_H
#define NODE_COMMON_BACKUP_FINDINGS_H

#include "base/sha256.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <limits.h>

enum { BACKUP_FINDINGS_MAX = 64 };

/* A backup chain to report. This node's intact chains and those of other members are left out. */
struct backup_finding {
    char name[NAME_MAX + 1]; /* The name of the chain's last backup, in UTF-8. */
    uint8_t full_id[SHA256_SIZE];
    uint64_t last_index;
    Zhurnal__V1__LeftReason reason; /* UNSPECIFIED if it is an intact chain of a removed member. */
};

struct backup_findings {
    uint64_t version; /* It grows with each check of the backups. */
    unsigned count;
    struct backup_finding at[BACKUP_FINDINGS_MAX];
};

#endif
