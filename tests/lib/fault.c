#include "tests/lib/fault.h"

#include "base/integer.h"
#include "storage/log_private.h"

#include <assert.h>
#include <fcntl.h>
#include <unistd.h>

bool fault_next(struct fault *fault)
{
    if (fault->delay > 0) {
        fault->delay--;
        return false;
    }
    if (fault->repeat > 0) {
        fault->repeat--;
        fault->hits++;
        return true;
    }
    return false;
}

int fault_on_env_op(void *arg, enum env_op op)
{
    (void)op;
    return fault_next(arg) ? STATUS_IO : STATUS_OK;
}

void fault_settle(const struct log *log)
{
    log->files->fills_due = 1;
    int status = log_settle(log->files);
    assert(status == STATUS_OK);
    (void)status;
}

void fault_in_log(const struct log *log, uint64_t index, struct bytes value)
{
    uint8_t key[sizeof index];
    struct txn txn;
    fault_settle(log);
    put_u64_be(key, index);
    txn_begin_write(&txn, &log->files->log_env);
    txn_put(&txn, log->records, bytes_of(key, sizeof key), value);
    int status = txn_commit(&txn);
    assert(status == STATUS_OK);
    (void)status;
}

/* Where LMDB keeps the number of the transaction that wrote a meta page. */
enum { META_PAGES = 2, META_TRANSACTION = 16 + 128 };

/* Of the two meta pages the one with the greater number is in force. Their numbers must follow on
 * each other, so 15 may become 13, which leaves 14 in force; 14 may not become 12. */
bool fault_undo(const char *path, size_t page_size)
{
    enum { BIT = 2 };
    uint64_t numbers[META_PAGES];
    int fd = open(path, O_RDWR | O_CLOEXEC);
    assert(fd >= 0);
    for (size_t i = 0; i < META_PAGES; i++) {
        ssize_t n =
            pread(fd, &numbers[i], sizeof numbers[i], (off_t)(i * page_size + META_TRANSACTION));
        assert(n == sizeof numbers[i]);
    }
    size_t newest = numbers[1] > numbers[0];
    bool may = (numbers[newest] & 1) != 0 && (numbers[newest] & BIT) != 0;
    if (may) {
        numbers[newest] ^= BIT;
        ssize_t n = pwrite(fd, &numbers[newest], sizeof numbers[newest],
            (off_t)(newest * page_size + META_TRANSACTION));
        assert(n == sizeof numbers[newest]);
    }
    (void)close(fd);
    return may;
}
