/* The configuration of a node: a file, or only a data directory. config.c has a row for each key,
 * and docs/man/zhurnald.8 describes them. Threads: any. */
#ifndef NODE_COMMON_CONFIG_H
#define NODE_COMMON_CONFIG_H

#include "base/config/config_file.h"
#include "base/directory.h"
#include "node/common/logline.h"
#include "rpc/certs/identity.h"
#include "storage/backup_cipher.h"
#include "storage/founding.h"

enum {
    CONFIG_LISTEN_MAX = 8,
    CONFIG_HOST_SIZE = 46, /* Enough for every IPv6 address. */
    CONFIG_DEFAULT_PORT = 7400,
    CONFIG_JOIN_MAX = 8,
    CONFIG_PEERS_MAX = 16,
    CONFIG_REFUSED_MAX = 64,
};

struct config_listen {
    char host[CONFIG_HOST_SIZE]; /* Without brackets. */
    int port;                    /* 0: any free port. */
    int line;                    /* Its line in the file. 0: it is not from the file. */
};

struct config_peer {
    uint64_t node;
    char address[FOUNDING_ADDRESS_SIZE]; /* host:port */
    int line;                            /* Its line in the configuration file. */
};

/* Every certificate of this caller is refused. */
struct config_refused {
    enum identity_kind kind; /* Never a node: the log says which nodes are members. */
    char name[IDENTITY_NAME_SIZE];
};

struct config_backup {
    char directory[DIRECTORY_PATH_SIZE]; /* Empty: the node makes no backups by itself. */
    int64_t every_ms;
    int64_t full_every_ms; /* 0: every backup is a full one. */
    uint64_t keep;         /* How many full backups are kept, each with its increments. */
    bool sealed;           /* A recipient is given, so backups are encrypted. */
    uint8_t recipient[BACKUP_CIPHER_KEY_SIZE];
};

struct node_config {
    /* There is a configuration file. Such a node never creates a cluster at its start. */
    bool from_file;
    const char *path;                  /* The path of that file. Borrowed. */
    char configured[CONFIG_KEYS_SIZE]; /* The file's keys and values at the start: config_keys.h. */
    char data[DIRECTORY_PATH_SIZE];
    struct config_listen listen[CONFIG_LISTEN_MAX];
    unsigned listen_count;
    /* Members that a new node asks. Not used once the node has its data. */
    char join[CONFIG_JOIN_MAX][FOUNDING_ADDRESS_SIZE];
    unsigned join_count;
    uint64_t join_as; /* The id that the new node must have; 0: that of its certificate. */
    uint64_t prefer;  /* The member that should lead; 0: any. */
    bool slow_links;  /* Chooses the timers of base/links.h. */
    int64_t prefer_after_ms;
    struct config_peer peers[CONFIG_PEERS_MAX];
    unsigned peer_count;
    struct config_listen metrics; /* Where metrics are served. An empty host: nowhere. */
    char authority[DIRECTORY_PATH_SIZE];
    char certificate[DIRECTORY_PATH_SIZE];
    char key[DIRECTORY_PATH_SIZE];
    struct config_refused refused[CONFIG_REFUSED_MAX];
    unsigned refused_count;
    enum logline_level level;
    uint64_t connections_max;
    uint64_t log_map, views_map; /* The address space for each database, in bytes. */
    uint64_t reports_disk;       /* Bytes for the tables of reports, of all schools. */
    uint64_t copy_rate;          /* Bytes a second, for fetching entries in bulk. */
    /* Each school's quota of homework files, in bytes. A setting changes it while threads read. */
    _Atomic uint64_t file_quota;
    struct config_backup backup;
};

extern const struct config_key node_config_keys[];

void config_init(struct node_config *config);

/* Call config_init() first. A node may run with config only if file->faults stays 0. */
void node_config_read(struct node_config *config, struct config_file *file);

/* Takes a value for a key of [node], as a line of the file would give it. Returns STATUS_INVALID
 * with a sentence. */
int node_config_add(
    struct node_config *config, const char *name, const char *value, struct error *err);

/* Sets defaults for the values that are missing. Returns STATUS_INVALID if no data directory is
 * given. */
int config_complete(struct node_config *config, struct error *err);

/* True if the configuration refuses the caller with this certificate. */
bool config_refuses(const struct node_config *config, const struct identity *identity);

#endif
