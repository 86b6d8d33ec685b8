/* A QR code as SVG, by libqrencode. Any thread. */
#ifndef DOCUMENTS_PRINTOUT_QR_CODE_H
#define DOCUMENTS_PRINTOUT_QR_CODE_H

#include <stdbool.h>
#include <stdio.h>

/* Writes the code as an SVG <symbol>. `id` must be safe in HTML, and `text` is UTF-8. Returns false
 * if memory ran out, or if the text is too long for a QR code. */
bool qr_code_write(FILE *out, const char *id, const char *text);

#endif
