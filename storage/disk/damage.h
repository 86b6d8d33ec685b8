/* The advice at the end of messages about damaged or lost data. */
#ifndef STORAGE_DISK_DAMAGE_H
#define STORAGE_DISK_DAMAGE_H

#define DAMAGE_ADVICE                                                                             \
    "This node stays stopped. Other nodes continue. Keep its data directory, or a copy, so that " \
    "the damage can be examined"

/* For a damaged log: node/common/store_resync.c sets it aside. */
#define DAMAGED_LOG_ADVICE                                                                 \
    "A node that has other members copies its log from them again. Without them it stays " \
    "stopped. Keep its data directory, or a copy, so that the damage can be examined"

/* For a damaged record. An older backup has it too. */
#define DAMAGED_RECORD_ADVICE                                                               \
    "A node that has other members copies its log from them again. Without them it stays "  \
    "stopped until zhurnalctl backup mend puts the record back from an older backup. Keep " \
    "its data directory, or a copy"

#endif
