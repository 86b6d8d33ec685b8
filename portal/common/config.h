/* The portal's configuration file. docs/man/zhurnal-portal.8 describes it. Threads: one. */
#ifndef PORTAL_COMMON_CONFIG_H
#define PORTAL_COMMON_CONFIG_H

#include "base/config/config_file.h"
#include "proto/channels/mail_setting.h"

#include <stdbool.h>
#include <stdint.h>

enum {
    CONFIG_NAME_SIZE = 264,    /* For a host with its port, a header or an e-mail address. */
    CONFIG_TEXT_SIZE = 4096,   /* For a path or a URL. */
    CONFIG_WATCHES_MAX = 2500, /* Limits watches, to leave connections for reads and saves. */
    CONFIG_NODES_MAX = 9,
    CONFIG_SCHOOLS_MAX = 200, /* The most schools that one portal serves. */
    CONFIG_KEY_PATH_SIZE = 512,
};

struct portal_address {
    char host[CONFIG_NAME_SIZE];
    int port;
};

/* One section [school N] of the file. */
struct school_key {
    uint64_t school;
    char path[CONFIG_KEY_PATH_SIZE];
};

struct contacts;
struct mailbox;

/* Each school has a copy, with its own school, address, spool and contacts. */
struct portal_config {
    uint64_t school;              /* 0: the portal serves all schools, each under its prefix. */
    struct contacts *contacts;    /* Current node addresses and certificate. Not from the file. */
    struct portal_address listen; /* The address to which browsers connect. */
    /* The portal's public address, such as "https://journal.example/". In a school's copy it is
     * that school's address, with a slash at its end. Empty: it is not known. */
    char address[CONFIG_TEXT_SIZE];
    /* If several machines serve the host of `address`, each has its own host name below it, perhaps
     * with a port: "a.journal.example". The list is empty if there is only one. */
    char sub_names[CONFIG_NODES_MAX][CONFIG_NAME_SIZE];
    unsigned sub_name_count;
    char own_sub_name[CONFIG_NAME_SIZE]; /* This machine's name among sub_names, or "". */
    char key[CONFIG_TEXT_SIZE]; /* The path of the key file that `zhurnal-portal init` makes. */
    /* The keys of schools that had a portal of their own before. */
    struct school_key school_keys[CONFIG_SCHOOLS_MAX];
    unsigned school_key_count;
    struct portal_address metrics; /* Port 0: no metrics are served. */
    /* The headers in which a proxy names the browser's address, and the person whom it has signed
     * in. Empty: there is no such header. */
    char address_header[CONFIG_NAME_SIZE];
    char login_header[CONFIG_NAME_SIZE];
    bool bound_logins; /* The name in login_header must be linked to an account: auth/proxy.h. */
    char sign_out[CONFIG_TEXT_SIZE]; /* The address that ends the proxy's session, or "". */
    char web[CONFIG_TEXT_SIZE]; /* Files are read from this directory; empty: from the program. */
    /* The certificate that browsers see; empty: plain HTTP, on loopback only. */
    char https_certificate[CONFIG_TEXT_SIZE], https_key[CONFIG_TEXT_SIZE];

    /* The URLs of the servers for notifications. Empty: the channel has no server. */
    char smtp[CONFIG_TEXT_SIZE], sms[CONFIG_TEXT_SIZE], app[CONFIG_TEXT_SIZE];
    char push[CONFIG_NAME_SIZE]; /* The "mailto:…" contact for push services. Empty: no pushes. */
    char push_hosts[CONFIG_TEXT_SIZE]; /* The allowed push services: see push_address.h. */
    char sender[CONFIG_NAME_SIZE];     /* The address from which e-mails come. */
    char netrc[CONFIG_TEXT_SIZE]; /* A file with names and passwords for these servers, or "". */
    char spool[CONFIG_TEXT_SIZE]; /* The directory of claimed notifications. */
    uint64_t retry_s;             /* The pause before a refused notification is retried. */
    uint64_t daily_limit;         /* E-mails a day from the sender. 0: no limit. */
    struct sms_setting of_sms;
    struct app_setting of_app;
    struct mailbox *mailbox; /* Tracks the daily limit of e-mails. Not read from the file. */
    /* These fields come from the cluster's signed settings (cluster_mail.h), not from the file. */
    char login[MAIL_SETTING_VALUE_SIZE], password[MAIL_SETTING_VALUE_SIZE]; /* For smtp, or "". */
    bool needs_confirmation;  /* Notifications are sent only in the epoch confirmed_epoch. */
    uint64_t confirmed_epoch; /* The epoch for which sending was confirmed. 0: none. */

    uint64_t watches_max;  /* Open pages that may hold a connection, of all schools together. */
    int64_t alert_wait_ms; /* All delays of alert e-mails are multiples of this time. */

    char nodes[CONFIG_NODES_MAX][CONFIG_NAME_SIZE]; /* HOST:PORT */
    unsigned node_count;
    int64_t old_data_ms; /* How long the portal reads from nodes that are cut off. 0: never. */
    char authority[CONFIG_TEXT_SIZE], certificate[CONFIG_TEXT_SIZE],
        certificate_key[CONFIG_TEXT_SIZE];
    /* The file of signed settings. The portal keeps its other files beside it. Empty: no files. */
    char settings[CONFIG_TEXT_SIZE];
    char configured[CONFIG_KEYS_SIZE]; /* The keys that the file sets: see config_keys.h. */
};

extern const struct config_key portal_config_keys[];

/* Reads the file into config. The result may be used only if file->faults stays 0. */
void portal_config_read(struct portal_config *config, struct config_file *file);

/* The file with the key that the configuration names for this school. NULL: its key is derived from
 * that of the portal. */
const char *portal_config_key_of(const struct portal_config *config, uint64_t school);

#endif
