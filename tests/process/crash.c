/* Loaded into a node by LD_PRELOAD: it ends in its first write to a table of LMDB, by the signal
 * with the number ZHURNAL_CRASH. SIGSEGV is a real fault, as LMDB has in a damaged page. */
#include <lmdb.h>

#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>

int mdb_put(MDB_txn *txn, MDB_dbi dbi, MDB_val *key, MDB_val *data, unsigned flags)
{
    (void)txn, (void)dbi, (void)key, (void)data, (void)flags;
    const char *text = getenv("ZHURNAL_CRASH"); // NOLINT(concurrency-mt-unsafe): nobody sets any
    int number = text != NULL ? (int)strtol(text, NULL, 10) : SIGABRT;
    if (number == SIGSEGV) {
        const volatile char *page = mmap(NULL, 1, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
        return *page;
    }
    return raise(number);
}
