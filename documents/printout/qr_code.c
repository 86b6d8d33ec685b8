#include "documents/printout/qr_code.h"

#include <qrencode.h>
#include <string.h>

enum { ECI_UTF_8 = 26 };

/* Without the ECI header a scanner guesses the encoding, and often spoils a signature's dash. The
 * lowest error correction gives the largest squares, which matters more on office paper. */
static QRcode *encode(const char *text)
{
    QRinput *input = QRinput_new2(0, QR_ECLEVEL_L);
    QRcode *code = NULL;
    if (input != NULL && QRinput_appendECIheader(input, ECI_UTF_8) == 0 &&
        QRinput_append(input, QR_MODE_8, (int)strlen(text), (const unsigned char *)text) == 0) {
        code = QRcode_encodeInput(input);
    }
    QRinput_free(input);
    return code;
}

/* The whole code is one SVG path, so that no thin line shows between two rows. */
bool qr_code_write(FILE *out, const char *id, const char *text)
{
    QRcode *code = encode(text);
    if (code == NULL) {
        return false;
    }
    const int width = code->width;
    (void)fprintf(out, "<symbol id=\"%s\" viewBox=\"0 0 %d %d\"><path d=\"", id, width, width);
    for (int y = 0; y < width; y++) {
        const unsigned char *row = code->data + (size_t)y * (size_t)width;
        for (int x = 0, run = 0; x <= width; x++) {
            if (x < width && (row[x] & 1) != 0) {
                run++;
            } else if (run > 0) {
                (void)fprintf(out, "M%d %dv1h-%dv-1z", x, y, run);
                run = 0;
            }
        }
    }
    (void)fputs("\"/></symbol>", out);
    QRcode_free(code);
    return true;
}
