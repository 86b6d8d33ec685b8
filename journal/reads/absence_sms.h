/* An SMS costs money, so all absences of a pupil on one day share one SMS. The first recorded
 * absence triggers it, and it is retracted when the last one is removed. This follows from the log
 * alone, so all front ends agree, also after a restart. Threads: the source's. */
#ifndef JOURNAL_READS_ABSENCE_SMS_H
#define JOURNAL_READS_ABSENCE_SMS_H

#include "journal/model/source.h"

/* Whether the fact says that a pupil was absent. Being late does not count. */
bool absence_sms_covers(const struct fact *fact);

/* Sets *page to the page of the lesson that the SMS names, or to 0 if this absence triggers no SMS.
 * With is_gone, the question is about the absence's removal. Absences from before the subscription
 * were never sent, and do not count. After a change of the subscription, the next absence triggers
 * a new SMS: the old version may have lacked the topic, or had another number. False: no memory. */
bool absence_sms_find(struct source *source, const struct fact *absence, bool is_gone,
    const struct fact *subscription, uint64_t *page);

#endif
