/* Loads PostgreSQL on this machine as bench_load loads zhurnald: over mutual TLS, with the same
 * entries in the same order. Each entry is one prepared INSERT in binary form, in a transaction of
 * its own. One thread serves all connections.
 *
 *     bench_insert TLS SEED SCHOOLS FIRST_DAY
 *
 * The arguments are those of bench_load. So are the commands `connect` and `load`, but PostgreSQL
 * runs one statement at a time on a connection, so each stream gets a connection of its own. These
 * stay open until a `connect` asks for another number. One more command:
 *  - ask PORT QUERY: answers with the first value of the result, or with "none" if the server takes
 *    no connection. That connection stays open too.
 *
 * Exit: 0 end of input, 1 a statement failed, 2 wrong arguments. */
#include "tests/bench/supply.h"
#include "tests/bench/tally.h"

#include <uv.h>

#include <limits.h>
#include <postgresql/libpq-fe.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <unistd.h>

enum { WRITERS_MAX = 256, SERVERS_MAX = 3, ANSWER_MS = 30000, LINE_SIZE = 512, BINARY = 1 };

struct writer {
    PGconn *connection;
    struct supply_item *item;
    uint64_t begun_ns;
};

struct inserts {
    char authority[PATH_MAX], certificate[PATH_MAX], key[PATH_MAX];
    int poller;
    struct supply supply;
    struct tally tally;
    struct writer writers[WRITERS_MAX];
    struct writer *idle[WRITERS_MAX];
    size_t connected, idle_count;
    PGconn *asked[SERVERS_MAX];
};

/* ---- connections ---- */

/* The caller looks at PQstatus(). */
static PGconn *connect_to(const struct inserts *inserts, unsigned long port)
{
    char number[32];
    (void)snprintf(number, sizeof number, "%lu", port);
    const char *const names[] = {"host", "port", "user", "dbname", "connect_timeout", "gssencmode",
        "sslmode", "sslrootcert", "sslcert", "sslkey", NULL};
    const char *const values[] = {"127.0.0.1", number, "bench", "postgres", "30", "disable",
        "verify-full", inserts->authority, inserts->certificate, inserts->key, NULL};
    return PQconnectdbParams(names, values, 0);
}

static void expect(const PGconn *connection, PGresult *result, ExecStatusType status)
{
    if (PQresultStatus(result) != status) {
        tally_fail("%s", PQerrorMessage(connection));
    }
}

static void disconnect(struct inserts *inserts)
{
    for (; inserts->connected > 0; inserts->connected--) {
        PQfinish(inserts->writers[inserts->connected - 1].connection);
    }
}

static void connect_writers(struct inserts *inserts, unsigned long port, size_t count)
{
    static const char insert[] = "INSERT INTO entries (id, request) VALUES ($1, $2)";
    for (; inserts->connected < count; inserts->connected++) {
        struct writer *writer = &inserts->writers[inserts->connected];
        writer->connection = connect_to(inserts, port);
        if (PQstatus(writer->connection) != CONNECTION_OK) {
            tally_fail("%s", PQerrorMessage(writer->connection));
        }
        PGresult *result = PQprepare(writer->connection, "insert", insert, 0, NULL);
        expect(writer->connection, result, PGRES_COMMAND_OK);
        PQclear(result);
        struct epoll_event event = {.events = EPOLLIN, .data.ptr = writer};
        if (epoll_ctl(inserts->poller, EPOLL_CTL_ADD, PQsocket(writer->connection), &event) != 0) {
            tally_fail("a connection cannot be watched");
        }
    }
}

/* ---- a load ---- */

static void send_next(struct inserts *inserts)
{
    static const int formats[] = {BINARY, BINARY};
    struct supply_item *item;
    while (inserts->idle_count > 0 && (item = supply_take(&inserts->supply)) != NULL) {
        struct writer *writer = inserts->idle[--inserts->idle_count];
        const char *const values[] = {(const char *)item->entry_id, (const char *)item->request};
        const int sizes[] = {sizeof item->entry_id, (int)item->size};
        writer->item = item;
        writer->begun_ns = uv_hrtime();
        if (!PQsendQueryPrepared(writer->connection, "insert", 2, values, sizes, formats, BINARY)) {
            tally_fail("%s", PQerrorMessage(writer->connection));
        }
    }
}

/* The entry counts when the server is ready for the next one, because then it is committed. */
static void read_answer(struct inserts *inserts, struct writer *writer)
{
    if (!PQconsumeInput(writer->connection) || writer->item == NULL) {
        tally_fail("the server ends a connection: %s", PQerrorMessage(writer->connection));
    }
    while (!PQisBusy(writer->connection)) {
        PGresult *result = PQgetResult(writer->connection);
        if (result == NULL) {
            tally_answered(&inserts->tally, writer->begun_ns);
            supply_answered(&inserts->supply, writer->item);
            writer->item = NULL;
            inserts->idle[inserts->idle_count++] = writer;
            send_next(inserts);
            return;
        }
        expect(writer->connection, result, PGRES_COMMAND_OK);
        PQclear(result);
    }
}

static void run(struct inserts *inserts, size_t writers)
{
    struct epoll_event events[WRITERS_MAX];
    for (inserts->idle_count = 0; inserts->idle_count < writers; inserts->idle_count++) {
        inserts->idle[inserts->idle_count] = &inserts->writers[inserts->idle_count];
    }
    tally_begin(&inserts->tally, inserts->supply.count);
    send_next(inserts);
    while (inserts->idle_count < writers) {
        int count = epoll_wait(inserts->poller, events, WRITERS_MAX, ANSWER_MS);
        if (count == 0) {
            tally_fail("no answer within %d ms", ANSWER_MS);
        }
        for (int i = 0; i < count; i++) {
            read_answer(inserts, events[i].data.ptr);
        }
    }
    tally_end(&inserts->tally);
}

/* ---- commands ---- */

static void ask(struct inserts *inserts, unsigned long port, const char *query)
{
    PGconn **connection = inserts->asked;
    while (*connection != NULL && strtoul(PQport(*connection), NULL, 10) != port) {
        if (++connection == inserts->asked + SERVERS_MAX) {
            tally_fail("more than %d servers are asked", SERVERS_MAX);
        }
    }
    if (PQstatus(*connection) != CONNECTION_OK) {
        PQfinish(*connection);
        *connection = connect_to(inserts, port);
    }
    if (PQstatus(*connection) != CONNECTION_OK) {
        (void)puts("none");
        return;
    }
    PGresult *result = PQexec(*connection, query);
    expect(*connection, result, PGRES_TUPLES_OK);
    (void)puts(PQntuples(result) > 0 ? PQgetvalue(result, 0, 0) : "none");
    PQclear(result);
}

/* Returns false if there is no such command. */
static bool obey(struct inserts *inserts, char *line)
{
    char *at = line + strcspn(line, " ");
    unsigned long port = strtoul(at, &at, 10);
    if (strncmp(line, "ask ", 4) == 0) {
        ask(inserts, port, at);
        return true;
    }
    size_t writers = strtoul(at, &at, 10);
    writers *= strtoul(at, &at, 10);
    if (writers < 1 || writers > WRITERS_MAX) {
        return false;
    }
    if (strncmp(line, "connect ", 8) == 0) {
        if (writers != inserts->connected) {
            disconnect(inserts);
        }
        connect_writers(inserts, port, writers);
        (void)puts("ready");
        return true;
    }
    if (strncmp(line, "load ", 5) != 0) {
        return false;
    }
    size_t count = strtoul(at, &at, 10);
    supply_load(&inserts->supply, count, (unsigned)strtoul(at, &at, 10));
    connect_writers(inserts, port, writers);
    run(inserts, writers);
    return true;
}

int main(int argc, char **argv)
{
    enum { TLS = 1, SEED, SCHOOLS, FIRST_DAY, ARGUMENTS };
    static struct inserts inserts;
    char line[LINE_SIZE];
    if (argc != ARGUMENTS) {
        (void)fputs("usage: bench_insert TLS SEED SCHOOLS FIRST_DAY\n", stderr);
        return 2;
    }
    /* PGHOSTADDR or PGSERVICE would lead libpq to another server. */
    (void)clearenv(); /* NOLINT(concurrency-mt-unsafe): there is one thread. */
    const struct supply_options options = {.seed = strtoul(argv[SEED], NULL, 10),
        .schools = strtoul(argv[SCHOOLS], NULL, 10),
        .first_day = (uint32_t)strtoul(argv[FIRST_DAY], NULL, 10)};
    (void)snprintf(inserts.authority, PATH_MAX, "%s/ca.pem", argv[TLS]);
    (void)snprintf(inserts.certificate, PATH_MAX, "%s/frontend.pem", argv[TLS]);
    (void)snprintf(inserts.key, PATH_MAX, "%s/frontend.key", argv[TLS]);
    inserts.poller = epoll_create1(EPOLL_CLOEXEC);
    (void)setvbuf(stdout, NULL, _IOLBF, 0);
    supply_open(&inserts.supply, &options);
    supply_set_up(&inserts.supply);
    bool known = true;
    while (known && fgets(line, sizeof line, stdin) != NULL) {
        known = obey(&inserts, line);
    }
    disconnect(&inserts);
    for (size_t i = 0; i < SERVERS_MAX; i++) {
        PQfinish(inserts.asked[i]);
    }
    supply_close(&inserts.supply);
    (void)close(inserts.poller);
    return known ? EXIT_SUCCESS : 2;
}
