/* An SMS costs money, so all absences of a pupil on one day are one. It goes out with the absence
 * that is recorded first, and is taken back with the last one that goes. This follows from the log
 * alone, so all front ends agree on it, also after a restart. Threads: the source's. */
#ifndef JOURNAL_READS_ABSENCE_SMS_H
#define JOURNAL_READS_ABSENCE_SMS_H

#include "journal/model/source.h"

/* Whether the fact says that a pupil was absent. Being late does not count. */
bool absence_sms_covers(const struct fact *fact);

/* Sets *page to that of the lesson which the SMS names, or to 0 if this absence brings no SMS.
 * is_gone: the question is about its end. Absences before the subscription were never told, and do
 * not count. With its newest version the day begins anew: the older one may have lacked the topic,
 * or had another number. False: no memory. */
bool absence_sms_find(struct source *source, const struct fact *absence, bool is_gone,
    const struct fact *subscription, uint64_t *page);

#endif
