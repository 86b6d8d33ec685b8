/* Prints one record of the log. */
#ifndef CLI_AUDIT_REPLAY_SHOW_H
#define CLI_AUDIT_REPLAY_SHOW_H

#include "base/bytes.h"
#include "base/status.h"
#include <zhurnal/v1/log.pb-c.h>

#include <stdio.h>

/* Prints one line for people: index, time, school, caller, verdict and events. */
void replay_show_line(const Zhurnal__V1__ReplayResponse *record, FILE *out);
/* Prints a command without its index and line end, but with its actor and its first marks. */
void replay_show_entry(const Zhurnal__V1__ReplayResponse *record, FILE *out);
/* Prints the line "school entry-id index outcome". Only commands have such a line. */
void replay_show_id(const Zhurnal__V1__ReplayResponse *record, FILE *out);
/* Prints one line of JSON: the record as it came, and its decoded entry or membership. */
int replay_show_json(const Zhurnal__V1__ReplayResponse *record, FILE *out, struct error *err);
/* Writes the index (u64), kind (u8) and length (u32) in big-endian, then the stored bytes. The
 * output is the same for all nodes. */
void replay_show_raw(const Zhurnal__V1__ReplayResponse *record, FILE *out);

#endif
