/* The advice at the end of messages about damaged or lost data. */
#ifndef STORAGE_DISK_DAMAGE_H
#define STORAGE_DISK_DAMAGE_H

#define DAMAGE_ADVICE                                                                             \
    "This node stays stopped. Other nodes continue. Keep its data directory, or a copy, so that " \
    "the damage can be examined"

/* The advice for a damaged log, which node/common/store_resync.c sets aside. */
#define DAMAGED_LOG_ADVICE                                                                 \
    "A node that has other members copies its log from them again. Without them it stays " \
    "stopped. Keep its data directory, or a copy, so that the damage can be examined"

/* The advice for a damaged record, which can also be repaired from an older backup. */
#define DAMAGED_RECORD_ADVICE                                                               \
    "A node that has other members copies its log from them again. Without them it stays "  \
    "stopped until zhurnalctl backup mend puts the record back from an older backup. Keep " \
    "its data directory, or a copy"

#endif
