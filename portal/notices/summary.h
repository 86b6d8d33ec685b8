/* What one message says of its notices: of a single one, of a day's digest, or of a backlog.
 * In Russian and without a surname. Pure; any thread. */
#ifndef PORTAL_NOTICES_SUMMARY_H
#define PORTAL_NOTICES_SUMMARY_H

#include "portal/notices/notice_text.h"

enum {
    SUMMARY_TEXT_SIZE = 24000,
    /* One SMS with Cyrillic letters holds so many. It counts an emoji as two. */
    SUMMARY_SMS_LETTERS = 70,
};

/* The notices of one subscriber, in the order of the journal. There is at least one. */
struct summary {
    const Zhurnal__V1__Notice *const *notices;
    size_t count;
    uint32_t digest_day; /* 0: it is no digest. */
};

/* Each returns out. */

/* «Сводка за 12 октября. Майя и Лев: 3 отметки, 4 задания» */
const char *summary_subject(const struct summary *summary, char out[NOTICE_TEXT_SIZE]);
/* All notices, by child and by topic. What does not fit is left to the diary. */
const char *summary_text(const struct summary *summary, char out[SUMMARY_TEXT_SIZE]);
/* «Школа 38. Майя: за 1-12.10 отметок 14, пропусков 2. См. дневник» The school's name may be "". */
const char *summary_sms(
    const struct summary *summary, const char *school, char out[NOTICE_TEXT_SIZE]);

#endif
