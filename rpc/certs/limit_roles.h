/* The roles that a limited certificate can name, for the command that issues it and for the node
 * that checks it. They are roles of people: a portal uses SYSTEM for sessions and notifications. */
#ifndef RPC_CERTS_LIMIT_ROLES_H
#define RPC_CERTS_LIMIT_ROLES_H

#include <zhurnal/v1/school.pb-c.h>

/* Returns the static word for a zhurnal.v1.Role in a certificate, or NULL if no certificate can
 * name the role. The roles that have a word are numbered from 1 on, without a gap. */
static inline const char *limit_role_word(unsigned role)
{
    static const char *const words[] = {
        [ZHURNAL__V1__ROLE__ROLE_HEAD] = "head",
        [ZHURNAL__V1__ROLE__ROLE_DEPUTY] = "deputy",
        [ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER] = "subject_teacher",
        [ZHURNAL__V1__ROLE__ROLE_CLASS_TEACHER] = "class_teacher",
        [ZHURNAL__V1__ROLE__ROLE_SUBSTITUTE] = "substitute",
        [ZHURNAL__V1__ROLE__ROLE_SECRETARY] = "secretary",
        [ZHURNAL__V1__ROLE__ROLE_TECH] = "tech",
        [ZHURNAL__V1__ROLE__ROLE_PUPIL] = "pupil",
        [ZHURNAL__V1__ROLE__ROLE_GUARDIAN] = "guardian",
    };
    return role < sizeof words / sizeof *words ? words[role] : NULL;
}

#endif
