/* The fingerprint by which a machine's root user identifies a new certificate authority (CA): the
 * start of the SHA-256 of the CA's public key. Pure. */
#ifndef CLI_COMMON_FINGERPRINT_H
#define CLI_COMMON_FINGERPRINT_H

#include <stdbool.h>
#include <stdint.h>

/* Marks the directory of a new CA that the cluster has not accepted yet. `cert init --cluster`
 * makes this file, and `setup` removes it when the machines have handed their keys back. */
#define FINGERPRINT_FILE "new-authority"

enum { FINGERPRINT_SIZE = 20, FINGERPRINT_TEXT_SIZE = FINGERPRINT_SIZE / 2 * 5 };

/* Writes the fingerprint as ten groups of four hexadecimal digits. Returns text. */
const char *fingerprint_text(
    const uint8_t fingerprint[FINGERPRINT_SIZE], char text[FINGERPRINT_TEXT_SIZE]);

/* Parses a fingerprint. Letter case, hyphens, colons and spaces are ignored. */
bool fingerprint_parse(const char *text, uint8_t fingerprint[FINGERPRINT_SIZE]);

#endif
