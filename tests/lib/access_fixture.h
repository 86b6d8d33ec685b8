/* Acts that change who may sign in and read, in the small school of rules_fixture.h. Each is one
 * entry, a second after the one before, and returns the rule that refused it; 0: none did. */
#ifndef TESTS_LIB_ACCESS_FIXTURE_H
#define TESTS_LIB_ACCESS_FIXTURE_H

#include "tests/lib/views_fixture.h"

/* Who acts. Person 0 is the founder. */
struct access_actor {
    uint64_t person;
    Zhurnal__V1__Role role;
};
#define ACCESS_AS(person, role) ((struct access_actor){(person), ZHURNAL__V1__ROLE__ROLE_##role})

/* For other acts: the draft's events are of SET_UP_DAY, as those of all acts here. */
struct school_draft *access_begin(struct rules_fixture *f, struct access_actor by);
enum rule access_end(struct rules_fixture *f, struct access_actor by);
enum rule access_void(struct rules_fixture *f, struct access_actor by, struct rules_event event);

/* The login is made from the holder's id. */
enum rule access_give_code(struct rules_fixture *f, struct access_actor by, uint64_t holder);
enum rule access_set_password(struct rules_fixture *f, struct access_actor own);
/* session may be 0. The answer lives as those of views_read_as(). */
const Zhurnal__V1__GetCredentialResponse *access_credential(
    struct rules_fixture *f, uint64_t person, uint64_t session);

/* The nonce is the index of the entry. */
enum rule access_give_card(struct rules_fixture *f, struct access_actor by, uint64_t holder);
enum rule access_switch(struct rules_fixture *f, struct access_actor by, bool on, uint32_t day);
/* HEAD gives cards to herself, DEPUTY, SECRETARY and TEACHER, and switches the protection on. */
void access_protect(struct rules_fixture *f);

enum rule access_appoint(struct rules_fixture *f, uint64_t person, uint32_t day);
enum rule access_grant(struct rules_fixture *f, struct access_actor by, uint64_t person,
    Zhurnal__V1__Role role, uint32_t from_day);
enum rule access_dismiss(struct rules_fixture *f, uint64_t person, uint32_t last_day);
/* By SECRETARY. */
enum rule access_register(struct rules_fixture *f, uint64_t person, const char *surname);
enum rule access_rename(
    struct rules_fixture *f, struct access_actor by, uint64_t person, const char *surname);
enum rule access_link(
    struct rules_fixture *f, struct access_actor by, uint64_t guardian, uint64_t pupil);
enum rule access_unlink(
    struct rules_fixture *f, struct access_actor by, uint64_t guardian, uint64_t pupil);
enum rule access_merge(
    struct rules_fixture *f, struct access_actor by, uint64_t kept, uint64_t dropped);

/* TEACHER holds LESSON on MONDAY, and gives ANNA a 3 and BORIS a 5. */
void access_give_marks(struct rules_fixture *f);

#endif
