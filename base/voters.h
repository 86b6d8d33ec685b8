/* How many voters a cluster needs. Changes of membership and the health check must use the same
 * number. */
#ifndef BASE_VOTERS_H
#define BASE_VOTERS_H

enum { MEMBERS_VOTERS_MIN = 3 }; /* A removal must leave at least this many voters. */

#endif
