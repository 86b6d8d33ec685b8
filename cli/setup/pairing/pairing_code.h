/* The code that `zhurnalctl join` prints, and that the administrator types on another computer.
 *
 * It has 80 secret bits, and then the pin: the first 120 bits of the SHA-256 of the machine's
 * public key. It is written in Crockford's base 32, in eight groups of five. Pure. */
#ifndef CLI_SETUP_PAIRING_PAIRING_CODE_H
#define CLI_SETUP_PAIRING_PAIRING_CODE_H

#include "base/bytes.h"
#include "base/status.h"

enum {
    PAIRING_SECRET_SIZE = 10,
    PAIRING_PIN_SIZE = 15,
    PAIRING_CODE_DIGITS = (PAIRING_SECRET_SIZE + PAIRING_PIN_SIZE) * 8 / 5,
    PAIRING_CODE_TEXT_SIZE = PAIRING_CODE_DIGITS / 5 * 6, /* With the hyphens and the NUL. */
};

struct pairing_code {
    uint8_t secret[PAIRING_SECRET_SIZE];
    uint8_t pin[PAIRING_PIN_SIZE];
};

/* public_key is a SubjectPublicKeyInfo in DER. */
void pairing_pin_of(struct bytes public_key, uint8_t pin[PAIRING_PIN_SIZE]);

const char *pairing_code_text(const struct pairing_code *code, char out[PAIRING_CODE_TEXT_SIZE]);

/* Reads a code as people retype it: in any case, with any spaces and dashes, with O for 0, with I
 * or L for 1, and with Russian letters that look the same. STATUS_INVALID: err says what is wrong,
 * without repeating the code. */
int pairing_code_parse(struct bytes text, struct pairing_code *code, struct error *err);

#endif
