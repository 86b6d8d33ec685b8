/* The portal's configuration file. docs/zhurnal-portal.8 describes it. Threads: one. */
#ifndef PORTAL_COMMON_CONFIG_H
#define PORTAL_COMMON_CONFIG_H

#include "proto/base/status.h"

#include <stdbool.h>
#include <stdint.h>

enum { CONFIG_TEXT_SIZE = 200, CONFIG_NODES_MAX = 9 };

struct portal_config {
    uint64_t school;
    char host[CONFIG_TEXT_SIZE]; /* Where browsers come. */
    int port;
    char key[CONFIG_TEXT_SIZE]; /* The file of `zhurnal-portal init`. */
    /* Behind a proxy: the header in which it names the browser's address, and the one that names
     * the person whom it has signed in. Empty: there is none. */
    char address_header[CONFIG_TEXT_SIZE];
    char login_header[CONFIG_TEXT_SIZE];
    char web[CONFIG_TEXT_SIZE]; /* Files are read from this directory; empty: from the program. */
    /* The certificate that browsers see; empty: plain HTTP, on loopback only. */
    char https_certificate[CONFIG_TEXT_SIZE], https_key[CONFIG_TEXT_SIZE];

    /* Where notices go, as URLs; empty: none go there. */
    char smtp[CONFIG_TEXT_SIZE], sms[CONFIG_TEXT_SIZE], app[CONFIG_TEXT_SIZE];
    char sender[CONFIG_TEXT_SIZE]; /* The address from which e-mails come. */
    char netrc[CONFIG_TEXT_SIZE];  /* A file with names and passwords for these servers, or "". */
    char spool[CONFIG_TEXT_SIZE];  /* A directory: notices that are taken over. */
    uint64_t retry_s;              /* Before a notice that was not taken is tried again. */

    char nodes[CONFIG_NODES_MAX][CONFIG_TEXT_SIZE]; /* HOST:PORT */
    unsigned node_count;
    int64_t old_data_ms; /* So long it reads from nodes that are cut off. 0: not at all. */
    char authority[CONFIG_TEXT_SIZE], certificate[CONFIG_TEXT_SIZE],
        certificate_key[CONFIG_TEXT_SIZE];
};

/* STATUS_INVALID: err names the line, or what is missing. */
int portal_config_read(struct portal_config *config, const char *path, struct error *err);

#endif
