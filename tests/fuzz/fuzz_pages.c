/* The input is a file of LMDB with small pages. Its list of free pages is checked. */
#include "storage/free_list.h"
#include "tests/fuzz/input.h"

#include <assert.h>
#include <sys/mman.h>
#include <unistd.h>

enum { PAGE = 256 };

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    int fd = memfd_create("pages", MFD_CLOEXEC);
    ssize_t written = write(fd, data, size);
    assert(written == (ssize_t)size);
    const struct free_list list = {
        .file = {.fd = fd, .page_size = PAGE}, .directory = "/dev/null", .note_fd = -1};
    for (uint64_t txn = 0; txn < PAGES_META; txn++) {
        uint64_t beyond;
        (void)free_list_check(&list, txn, size / PAGE, &beyond);
    }
    (void)close(fd);
    return 0;
}
