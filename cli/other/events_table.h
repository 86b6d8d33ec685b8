/* Prints all kinds of events, from the table that the validator reads. */
#ifndef CLI_OTHER_EVENTS_TABLE_H
#define CLI_OTHER_EVENTS_TABLE_H

#include "base/status.h"

#include <stdio.h>

/* Each returns STATUS_OK, STATUS_NO_MEMORY or STATUS_IO. */

/* Writes a table for a terminal, which shows who may record which event. */
int events_table_write(FILE *out);
int events_table_write_json(FILE *out);
/* Writes the exact contents of docs/api/events.md. */
int events_table_write_markdown(FILE *out);

#endif
