/* A text as people keep it: saved by Windows, mailed and quoted, or copied from a terminal.
 *
 * All that a report, a checkpoint or a receipt proves is written in ASCII. So the other letters are
 * dropped, and it does not matter in which encoding they came, or whether a shell has garbled them.
 * Pure. */
#ifndef CLI_AUDIT_KEPT_TEXT_H
#define CLI_AUDIT_KEPT_TEXT_H

#include "base/buffer.h"
#include "base/status.h"

/* Appends the text to `plain` in printable ASCII, with lines that end in \n and begin without the
 * marks of a quotation, and with a NUL at the end. Any other character becomes a space. Returns
 * STATUS_INVALID, and says what the file is, if it is no text. */
int kept_text_read(struct bytes file, struct buffer *plain, struct error *err);

#endif
