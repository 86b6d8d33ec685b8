/* The texts of the two files that [https] names. Threads: any one. */
#ifndef PORTAL_HTTPS_TEXTS_H
#define PORTAL_HTTPS_TEXTS_H

#include "portal/common/config.h"

struct https_texts {
    char *certificate, *key;
};

/* Both texts stay NULL if the configuration has no [https]. Release them also after a failure. */
int https_texts_read(
    const struct portal_config *config, struct https_texts *texts, struct error *err);
void https_texts_release(struct https_texts *texts);

/* Checks that the web server accepts the certificate and the key. Opens no port. */
int https_texts_try(const struct portal_config *config, struct error *err);

#endif
