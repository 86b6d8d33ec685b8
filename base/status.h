/* Status codes of the program. Functions return STATUS_OK (0) or a negative code. The daemon logs
 * its text; clients get its gRPC code. */
#ifndef BASE_STATUS_H
#define BASE_STATUS_H

/* Columns: name, value, gRPC code (https://grpc.github.io/grpc/core/md_doc_statuscodes.html), text.
 * Never reuse a value that was released. */
#define STATUS_TABLE(X)                                                             \
    X(OK, 0, 0, "ok")                                                               \
    X(NO_MEMORY, -1, 8, "out of memory")                                            \
    X(NOT_LEADER, -2, 14, "this node is not the leader, and knows none: try again") \
    X(OUTCOME_UNKNOWN, -3, 14, "outcome unknown, send again with the same id")      \
    X(NOT_FOUND, -4, 5, "not found")                                                \
    X(CORRUPT, -5, 15, "stored data does not match its checksum")                   \
    X(FULL, -6, 8, "no room left: free some disk space")                            \
    X(IO, -7, 13, "input/output error")                                             \
    X(MALFORMED, -8, 3, "the message cannot be decoded")                            \
    X(TOO_LARGE, -9, 8, "larger than the limit")                                    \
    X(ENTRY_ID_TAKEN, -10, 6, "the entry id was used before, with other bytes")     \
    X(UNAUTHENTICATED, -11, 16, "the caller is not authenticated")                  \
    X(DENIED, -12, 7, "the caller may not do this")                                 \
    X(PRECONDITION, -13, 9, "a precondition is not met")                            \
    X(UNIMPLEMENTED, -14, 12, "this needs a newer zhurnald: install it")            \
    X(DEADLINE, -15, 4, "the deadline passed; the outcome is unknown")              \
    X(CANCELLED, -16, 1, "cancelled")                                               \
    X(UNAVAILABLE, -17, 14, "not available now: try again")                         \
    X(BUSY, -18, 8, "too much is waiting: try again; nothing was recorded")         \
    X(OUT_OF_RANGE, -19, 11, "out of range")                                        \
    X(INVALID, -20, 3, "the request is not valid")                                  \
    X(EXISTS, -21, 6, "it already exists")                                          \
    X(LOCKED, -22, 9, "another process has locked it")                              \
    X(INTERNAL, -23, 13, "internal error")                                          \
    X(MAP_FULL, -24, 8,                                                             \
        "a database is as large as it may be: raise log_gib or views_gib of "       \
        "[limits] and restart")                                                     \
    X(VIEWS_DAMAGED, -25, 14,                                                       \
        "this node found damage in its views, and restarts to rebuild them from "   \
        "its log: ask another node, or try again")

enum status {
#define X(name, value, grpc, text) STATUS_##name = (value),
    STATUS_TABLE(X)
#undef X
};

/* A status with a message for people. A function whose failures are shown to a person takes it as
 * its last parameter. */
struct error {
    int status;
    char text[512];
};

/* Returns the static text of a status, and never NULL. */
const char *status_text(int status);

int status_to_grpc(int status);

/* Sets the status and the sentence, and returns status. err may be NULL. */
int error_set(struct error *err, int status, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Puts a prefix and ": " before the sentence, sets the status and returns it. err may be NULL. */
int error_wrap(struct error *err, int status, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Sets STATUS_NO_MEMORY with its usual text, and returns that status. err may be NULL. */
int error_no_memory(struct error *err);

#endif
