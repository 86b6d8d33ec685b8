/* Short names for generated constants of the contract: KIND(MARK_SET) is the number of that field
 * in zhurnal.v1.Event, and ROLE(HEAD) is the role of a head. */
#ifndef PROTO_SHORT_NAMES_H
#define PROTO_SHORT_NAMES_H

#include <zhurnal/v1/entry.pb-c.h>

#define KIND(name)      ZHURNAL__V1__EVENT__KIND_##name
#define ROLE(name)      ZHURNAL__V1__ROLE__ROLE_##name
#define PERIOD(name)    ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_##name
#define MARK_KIND(name) ZHURNAL__V1__MARK_KIND__MARK_KIND_##name

#endif
