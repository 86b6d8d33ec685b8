/* Describes an entry, with its persons and marks, in the line format of lines.h. */
#ifndef CLI_AUDIT_INSPECTION_ENTRY_LINES_H
#define CLI_AUDIT_INSPECTION_ENTRY_LINES_H

#include "cli/audit/inspection/inspection.h"

/* Set `inspection`, and zero the rest. The names come from a node, unless they are hidden. */
struct entry_lines {
    const struct inspection *inspection;
    bool has_tried, is_open;
    struct cli_session session;
};

/* Writes an indented item for each event, or nothing if the payload is not an entry. */
void entry_lines_write(struct entry_lines *lines, struct bytes payload, FILE *out);
void entry_lines_close(struct entry_lines *lines);

/* If the entry is a ClockReset, adds a sentence with its reason to the current line. */
void entry_lines_write_reset_reason(struct bytes payload, FILE *out);

/* Writes the person's name, or the person's number if the name is empty. */
void entry_lines_write_person(const char *before, const char *name, uint64_t person, FILE *out);
const char *entry_lines_event_name(uint32_t kind);

#endif
