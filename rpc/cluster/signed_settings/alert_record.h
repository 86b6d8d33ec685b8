/* The record of the alerts that the administrator got: zhurnal.v1.AlertRecord, with times in place
 * of its ages. It travels between the portals with their exchanges of signed settings.
 *
 * Times are milliseconds of the holder's steady clock, and may be negative. Pure. */
#ifndef RPC_CLUSTER_SIGNED_SETTINGS_ALERT_RECORD_H
#define RPC_CLUSTER_SIGNED_SETTINGS_ALERT_RECORD_H

#include "rpc/cluster/signed_settings/check_result.h"

enum { ALERT_FAULTS_MAX = 48 };

struct alert_faults {
    uint32_t hashes[ALERT_FAULTS_MAX];
    unsigned count;
};

/* A zeroed record means that nothing was sent. */
struct alert_record {
    uint64_t number, sender, address_order;
    enum check_level level;
    struct alert_faults faults, earlier_faults;
    int64_t sent_ms;
    uint32_t relapses, additions;
    uint64_t signs;
    int64_t sign_ms;
};

/* An alert record as a protobuf message, together with the memory that the message points to. */
struct alert_record_message {
    Zhurnal__V1__AlertRecord message;
    struct alert_faults faults, earlier_faults;
};

/* Converts a protobuf message, which may be NULL, to a record, and back. */
struct alert_record alert_record_read(const Zhurnal__V1__AlertRecord *message, int64_t now_ms);
Zhurnal__V1__AlertRecord *alert_record_write(
    const struct alert_record *record, int64_t now_ms, struct alert_record_message *out);

bool alert_record_is_newer(const struct alert_record *record, const struct alert_record *other);
/* If both are copies of one record, `record` gets the earlier times. Times are sent as ages, and an
 * age can be too low (if a machine was switched off for a while), but never too high. */
void alert_record_repair_ages(struct alert_record *record, const struct alert_record *other);

#endif
