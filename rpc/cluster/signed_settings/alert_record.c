#include "rpc/cluster/signed_settings/alert_record.h"

/* Several centuries. The limit keeps sums of ages from overflowing. */
static const uint64_t AGE_MAX_MS = UINT64_C(1) << 44;

static int64_t time_of(uint64_t age_ms, int64_t now_ms)
{
    return now_ms - (int64_t)(age_ms < AGE_MAX_MS ? age_ms : AGE_MAX_MS);
}

static struct alert_faults faults_of(const uint32_t *hashes, size_t count)
{
    struct alert_faults faults = {0};
    for (; faults.count < count && faults.count < ALERT_FAULTS_MAX; faults.count++) {
        faults.hashes[faults.count] = hashes[faults.count];
    }
    return faults;
}

struct alert_record alert_record_read(const Zhurnal__V1__AlertRecord *message, int64_t now_ms)
{
    if (message == NULL || message->number == 0) {
        return (struct alert_record){0};
    }
    return (struct alert_record){.number = message->number,
        .sender = message->sender,
        .address_order = message->address_order,
        .level = check_level_of(message->level),
        .faults = faults_of(message->faults, message->n_faults),
        .earlier_faults = faults_of(message->earlier_faults, message->n_earlier_faults),
        .sent_ms = time_of(message->age_ms, now_ms),
        .relapses = message->relapses,
        .additions = message->additions,
        .signs = message->signs,
        .sign_ms = time_of(message->sign_age_ms, now_ms)};
}

Zhurnal__V1__AlertRecord *alert_record_write(
    const struct alert_record *record, int64_t now_ms, struct alert_record_message *out)
{
    Zhurnal__V1__AlertRecord *message = &out->message;
    zhurnal__v1__alert_record__init(message);
    out->faults = record->faults;
    out->earlier_faults = record->earlier_faults;
    message->number = record->number;
    message->sender = record->sender;
    message->address_order = record->address_order;
    message->level = (Zhurnal__V1__CheckLevel)record->level;
    message->faults = out->faults.hashes;
    message->n_faults = out->faults.count;
    message->earlier_faults = out->earlier_faults.hashes;
    message->n_earlier_faults = out->earlier_faults.count;
    message->age_ms = (uint64_t)(now_ms - record->sent_ms);
    message->relapses = record->relapses;
    message->additions = record->additions;
    message->signs = record->signs;
    message->sign_age_ms = (uint64_t)(now_ms - record->sign_ms);
    return message;
}

bool alert_record_is_newer(const struct alert_record *record, const struct alert_record *other)
{
    return record->number != other->number ? record->number > other->number
                                           : record->sender > other->sender;
}

void alert_record_repair_ages(struct alert_record *record, const struct alert_record *other)
{
    if (record->number == other->number && record->sender == other->sender) {
        record->sent_ms = other->sent_ms < record->sent_ms ? other->sent_ms : record->sent_ms;
        record->sign_ms = other->sign_ms < record->sign_ms ? other->sign_ms : record->sign_ms;
    }
}
