/* The time limits of the law on personal data (FZ-152, articles 20 and 21). No verdict depends on
 * them, so they may follow a change of the law. Pure; any thread. */
#ifndef JOURNAL_RULES_LEGAL_DAYS_H
#define JOURNAL_RULES_LEGAL_DAYS_H

#include <zhurnal/v1/erasure.pb-c.h>

enum {
    LEGAL_WORKING_DAYS = 10,  /* Working days to show data, or to erase unlawfully recorded data. */
    LEGAL_ERASURE_DAYS = 30,  /* The limit to erase after the consent or the purpose has ended. */
    LEGAL_CLEANING_DAYS = 18, /* Days that nodes and backups normally need after an erasure. */
};

struct legal_days {
    uint32_t due;         /* The last day for the answer, or for the end of the erasure. */
    uint32_t erasure_due; /* The last day on which to order the erasure. 0: none was requested. */
};

/* The limits of a request that came on this day, which must exist.
 *
 * Working days are Monday to Friday, without the federal holidays, and the Saturdays that the
 * government may make working days. It moves further days off each year, and regions have their
 * own. They are not known here, so a limit may be earlier than the law's. */
struct legal_days legal_days_of(
    uint32_t received_day, Zhurnal__V1__RequestKind kind, Zhurnal__V1__ErasureReason reason);

#endif
