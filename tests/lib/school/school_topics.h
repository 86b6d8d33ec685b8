/* The topics of each subject and grade, in the order of the school year. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_TOPICS_H
#define TESTS_LIB_SCHOOL_SCHOOL_TOPICS_H

#include "tests/lib/school/school_curriculum.h"

enum { SCHOOL_TOPICS = 6 };

/* `number` must be less than SCHOOL_TOPICS. Returns a static text. */
const char *school_topic(enum school_subject subject, unsigned grade, unsigned number);

#endif
