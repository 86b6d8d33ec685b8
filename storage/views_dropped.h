/* What the loss of the views says about the other files in their directory. views.c implements it.
 *
 * Threads: any, after views_open(). */
#ifndef STORAGE_VIEWS_DROPPED_H
#define STORAGE_VIEWS_DROPPED_H

#include "storage/views.h"

/* True if views_open() has dropped them for an upgrade, or for a power cut while they were busy.
 * Every other cause may be damage, or somebody who has deleted or copied files. */
bool views_dropped_harmlessly(const struct views *views);

#endif
