/* Loaded into a node by LD_PRELOAD: it ends in its first write to a table of LMDB, by the signal
 * with the number ZHURNAL_CRASH. SIGSEGV is a real fault, as LMDB has in a damaged page, and 0
 * overflows the stack.
 *
 * With ZHURNAL_CRASH_KEY only a key that contains this text does that. So an entry with such an id
 * in an event crashes each node that applies it. */
#include <lmdb.h>

#include <dlfcn.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

static int overflow(size_t depth) // NOLINT(misc-no-recursion): this is the fault
{
    volatile char room[1024] = {0};
    return depth > 0 ? overflow(depth - 1) + room[0] : 0;
}

static int crash_at(const MDB_val *key)
{
    const char *text = getenv("ZHURNAL_CRASH"); // NOLINT(concurrency-mt-unsafe): nobody sets any
    const char *part = getenv("ZHURNAL_CRASH_KEY"); // NOLINT(concurrency-mt-unsafe): the same
    int number = text != NULL ? (int)strtol(text, NULL, 10) : SIGABRT;
    if (part != NULL && memmem(key->mv_data, key->mv_size, part, strlen(part)) == NULL) {
        return 0;
    }
    if (number == SIGSEGV) {
        const volatile char *page = mmap(NULL, 1, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
        return *page;
    }
    return number != 0 ? raise(number) : overflow(1 << 20);
}

int mdb_put(MDB_txn *txn, MDB_dbi dbi, MDB_val *key, MDB_val *data, unsigned flags)
{
    __typeof__(mdb_put) *real;
    *(void **)&real = dlsym(RTLD_NEXT, "mdb_put");
    return crash_at(key) != 0 ? MDB_PANIC : real(txn, dbi, key, data, flags);
}

int mdb_cursor_put(MDB_cursor *cursor, MDB_val *key, MDB_val *data, unsigned flags)
{
    __typeof__(mdb_cursor_put) *real;
    *(void **)&real = dlsym(RTLD_NEXT, "mdb_cursor_put");
    return crash_at(key) != 0 ? MDB_PANIC : real(cursor, key, data, flags);
}
