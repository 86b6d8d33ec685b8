#include "base/version.h"

#ifndef ZHURNAL_COMMIT /* The Makefile sets it. */
#define ZHURNAL_COMMIT ""
#endif

/* Each release has its own number: `zhurnalctl status` uses it to detect an unfinished upgrade. */
const char zhurnal_version[] = "0.5.0" ZHURNAL_COMMIT;
