/* The functions of the calls that read: reads_get_diary() answers GetDiary, and so on for each READ
 * of calls.def. All have the form that model/reading.h describes. docs/api/reading.md says what
 * they answer. */
#ifndef JOURNAL_READS_CALLS_H
#define JOURNAL_READS_CALLS_H

#include "journal/model/reading.h"

#define READ(service, Method, method, ...) \
    int reads_##method(struct reading *reading, const void *request, void *reply);
#include "journal/reads/calls.def"

#endif
