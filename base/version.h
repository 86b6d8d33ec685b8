/* The version of the software: for --version, Status and the first message between nodes. */
#ifndef BASE_VERSION_H
#define BASE_VERSION_H

/* The version, such as "0.5.0". A release that was built from a git repository adds the commit:
 * "0.5.0-g1a2b3c4". */
extern const char zhurnal_version[];

#endif
