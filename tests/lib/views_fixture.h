/* Reads the small school of rules_fixture.h as one of its people. */
#ifndef TESTS_LIB_VIEWS_FIXTURE_H
#define TESTS_LIB_VIEWS_FIXTURE_H

#include "journal/reads/calls.h"
#include "tests/lib/rules_fixture.h"

/* VIEWS_CALL(get_diary, reads_get_diary) */
#define VIEWS_CALL(name, function) \
    (&(const struct reading_call){(function), &zhurnal__v1__##name##_response__descriptor})

/* person 0: the request has no actor. role 0: any that the person has. Sets the request's school
 * and actor. The reply is in f->arena, until the next entry or read. A failure fails the test. */
const void *views_read_as(struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role,
    const struct reading_call *call, void *request);
/* The status alone. */
int views_try_as(struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role,
    const struct reading_call *call, void *request);

/* A roll call of LESSON. absent 0: all were there. */
Zhurnal__V1__AttendanceTaken *views_call_roll(struct school_draft *draft, uint64_t absent);

#endif
