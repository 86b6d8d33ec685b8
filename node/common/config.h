/* The configuration of a node: an INI file, or only a data directory.
 *
 *     [node]
 *     data = /var/lib/zhurnal        ; required
 *     listen = 0.0.0.0:7400          ; may be repeated
 *     log = info                     ; debug, info, warn, error
 *     join = host:port               ; a member, for the first start of a new node; may be repeated
 *     [peers]
 *     a2 = host:port                 ; instead of the address of a2 in the log
 *     [tls]
 *     authority = …  certificate = …  key = …    ; default: files in <data>/tls
 *     refuse = operator duty         ; a caller whose key was stolen; may be repeated
 *     [metrics]
 *     listen = 127.0.0.1:7401        ; for Prometheus; without it there are none
 *     [limits]
 *     connections = 1024
 *     log_gib = 256                  ; address space, not disk space
 *     copy_mib = 20                  ; a second, when it copies the log from others; default: 16
 *     views_gib = 64
 *     [backup]
 *     directory = …                  ; the node saves its backups there; default: it makes none
 *     every = 24 h                   ; or min, d
 *     keep = 7                       ; so many backups stay
 *     recipient = 0123…              ; the public key of zhurnalctl backup key
 *
 * Relative paths start at the current directory. The options --data and --listen override the file.
 *
 * Threads: any. Errors: STATUS_INVALID or STATUS_NOT_FOUND. The sentence names the file, the line
 * and what is expected. */
#ifndef NODE_COMMON_CONFIG_H
#define NODE_COMMON_CONFIG_H

#include "node/common/logline.h"
#include "proto/base/status.h"
#include "rpc/certs/identity.h"
#include "storage/backup_cipher.h"
#include "storage/disk/directory.h"
#include "storage/founding.h"

enum {
    CONFIG_LISTEN_MAX = 8,
    CONFIG_HOST_SIZE = 46, /* Enough for every IPv6 address. */
    CONFIG_DEFAULT_PORT = 7400,
    CONFIG_COPY_RATE = 16 << 20, /* At full speed writes would wait too long beside it. */
    CONFIG_JOIN_MAX = 8,
    CONFIG_PEERS_MAX = 16,
    CONFIG_REFUSED_MAX = 64,
    CONFIG_BACKUPS_KEPT = 7,
};

struct config_listen {
    char host[CONFIG_HOST_SIZE]; /* Without brackets. */
    int port;                    /* 0: any free port. */
};

struct config_peer {
    uint64_t node;
    char address[FOUNDING_ADDRESS_SIZE]; /* host:port */
};

/* Every certificate of this caller is refused. */
struct config_refused {
    enum identity_kind kind; /* Never a node: the log says which nodes are members. */
    char name[IDENTITY_NAME_SIZE];
};

struct config_backup {
    char directory[DIRECTORY_PATH_SIZE]; /* Empty: the node makes no backups by itself. */
    int64_t every_ms;
    unsigned keep;
    bool sealed; /* A recipient is given. */
    uint8_t recipient[BACKUP_CIPHER_KEY_SIZE];
};

struct node_config {
    /* There is a configuration file. Such a node never founds a cluster at its start. */
    bool from_file;
    char data[DIRECTORY_PATH_SIZE];
    struct config_listen listen[CONFIG_LISTEN_MAX];
    unsigned listen_count;
    /* Members that a new node asks. Not used once the node has its data. */
    char join[CONFIG_JOIN_MAX][FOUNDING_ADDRESS_SIZE];
    unsigned join_count;
    uint64_t join_as; /* The id that the new node must have; 0: that of its certificate. */
    struct config_peer peers[CONFIG_PEERS_MAX];
    unsigned peer_count;
    struct config_listen metrics; /* An empty host: no metrics. */
    char authority[DIRECTORY_PATH_SIZE];
    char certificate[DIRECTORY_PATH_SIZE];
    char key[DIRECTORY_PATH_SIZE];
    struct config_refused refused[CONFIG_REFUSED_MAX];
    unsigned refused_count;
    enum logline_level level;
    unsigned connections_max;  /* 0: the default of the server. */
    size_t log_map, views_map; /* 0: the defaults of storage/. */
    uint64_t copy_rate;        /* Bytes a second, for fetching entries in bulk. */
    struct config_backup backup;
};

/* Sets the defaults. */
void config_init(struct node_config *config);

int node_config_read(struct node_config *config, const char *path, struct error *err);

/* Adds an address such as 127.0.0.1:7400 or [::1]:7400. Returns STATUS_INVALID or STATUS_FULL on
 * failure. */
int config_add_listen(struct node_config *config, const char *text, struct error *err);

/* Adds a member to ask, as host:port. Returns STATUS_INVALID or STATUS_FULL on failure. */
int config_add_join(struct node_config *config, const char *text, struct error *err);

/* Sets all values that are still missing. Returns STATUS_INVALID if the data directory is
 * missing. */
int config_complete(struct node_config *config, struct error *err);

/* True if the configuration refuses the caller with this certificate. */
bool config_refuses(const struct node_config *config, const struct identity *identity);

#endif
