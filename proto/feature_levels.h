/* The names of the feature levels. Compare a level only with these, and never with a number. */
#ifndef PROTO_FEATURE_LEVELS_H
#define PROTO_FEATURE_LEVELS_H

enum {
#define FEATURE_LEVEL(name, number, news) name = (number),
#include "proto/feature_levels.def"
#undef FEATURE_LEVEL
    LEVEL_UNKNOWN,                         /* The first level that this software does not know. */
    JOURNAL_LEVEL_MAX = LEVEL_UNKNOWN - 1, /* The highest level that this software knows. */
};

#endif
