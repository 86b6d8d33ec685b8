/* The kinds of events by the generated names of their fields in zhurnal.v1.Event: KIND(MARK_SET) is
 * 132. */
#ifndef JOURNAL_ENTRY_KIND_H
#define JOURNAL_ENTRY_KIND_H

#include <zhurnal/v1/entry.pb-c.h>

#define KIND(name) ZHURNAL__V1__EVENT__KIND_##name

#endif
