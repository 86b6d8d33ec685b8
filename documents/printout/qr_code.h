/* A QR code as SVG, by libqrencode. Any thread. */
#ifndef DOCUMENTS_PRINTOUT_QR_CODE_H
#define DOCUMENTS_PRINTOUT_QR_CODE_H

#include <stdbool.h>
#include <stdio.h>

/* Writes a <symbol> with this id, which is the program's own. text is UTF-8. False: out of memory,
 * or the text is too long for a QR code. */
bool qr_code_write(FILE *out, const char *id, const char *text);

#endif
