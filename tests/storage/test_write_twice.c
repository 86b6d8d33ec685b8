/* Two writes in one call, on a kernel that refuses, interrupts or shortens it. */
#include "base/status.h"
#include "storage/disk/write_twice.h"
#include "tests/lib/test.h"

#include <errno.h>
#include <stdarg.h>
#include <stdbool.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { SIZE = 4096, FILE_SIZE = 4 * SIZE };

static const uint64_t offsets[2] = {SIZE, FILE_SIZE - SIZE};

/* The file, and a kernel that writes only when it is awaited: one write for each call. */
static struct kernel {
    uint8_t file[FILE_SIZE];
    long refused;    /* This call fails, */
    int error;       /* with this errno. */
    long takes;      /* So many writes of one call. */
    int64_t result;  /* Of the write at the second place. 0: it is written. */
    bool interrupts; /* Each second wait. */
    struct iocb under_way[2];
    long count, submits, waits, in_turn, contexts;
} kernel;

static long take(struct iocb *const *list, long count)
{
    assert_int_equal(kernel.count, 0);
    for (; kernel.count < count && kernel.count < kernel.takes; kernel.count++) {
        kernel.under_way[kernel.count] = *list[kernel.count];
    }
    return kernel.count;
}

static long finish(struct io_event *event)
{
    if (kernel.count == 0) {
        return 0;
    }
    if (kernel.interrupts && kernel.waits++ % 2 == 0) {
        errno = EINTR;
        return -1;
    }
    const struct iocb *write = &kernel.under_way[--kernel.count];
    bool fails = kernel.result != 0 && (uint64_t)write->aio_offset == offsets[1];
    *event = (struct io_event){
        .data = write->aio_data, .res = fails ? kernel.result : (int64_t)write->aio_nbytes};
    if (event->res > 0) {
        // NOLINTNEXTLINE(performance-no-int-to-ptr): as the kernel does
        memcpy(kernel.file + write->aio_offset, (void *)write->aio_buf, (size_t)event->res);
    }
    return 1;
}

// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): libc's names are reserved
long syscall(long number, ...)
{
    void *a[4];
    va_list list;
    va_start(list, number);
    for (size_t i = 0; i < sizeof a / sizeof *a; i++) {
        a[i] = va_arg(list, void *);
    }
    va_end(list);
    kernel.submits += number == SYS_io_submit;
    errno = number == kernel.refused ? kernel.error : ENOSYS;
    switch (number == kernel.refused ? -1 : number) {
    case SYS_io_setup:
        *(aio_context_t *)a[1] = (aio_context_t)++kernel.contexts;
        return 0;
    case SYS_io_destroy:
        kernel.contexts--;
        return 0;
    case SYS_io_submit:
        return take(a[2], (long)a[1]);
    case SYS_io_getevents:
        return finish(a[3]);
    default:
        return -1;
    }
}

static int write_in_turn(void *arg, uint64_t offset, const void *data, size_t size)
{
    (void)arg;
    kernel.in_turn++;
    memcpy(kernel.file + offset, data, size);
    return kernel.result == -ENOSPC ? STATUS_FULL : STATUS_OK;
}

/* Writes two times on such a kernel. Returns the second status. */
static int write_on(struct kernel such)
{
    static uint8_t data[SIZE];
    const struct file_io io = {.write = write_in_turn};
    struct write_twice twice;
    int status = STATUS_OK;
    kernel = such;
    kernel.refused = such.error != 0 ? such.refused : -1;
    write_twice_open(&twice, 0);
    for (int round = 1; round <= 2; round++) {
        memset(data, round, sizeof data);
        status = write_twice(&twice, &io, offsets, data, sizeof data);
        assert_int_equal(kernel.count, 0); /* The kernel does not read the data any more. */
        for (size_t i = 0; i < 2 && status == STATUS_OK; i++) {
            assert_memory_equal(kernel.file + offsets[i], data, sizeof data);
        }
    }
    write_twice_close(&twice);
    assert_int_equal(kernel.contexts, 0);
    return status;
}

static void both_places_are_written_by_one_call(void **state)
{
    (void)state;
    assert_int_equal(write_on((struct kernel){.takes = 2, .interrupts = true}), STATUS_OK);
    assert_true(kernel.submits == 2 && kernel.in_turn == 0);
}

static void what_the_system_refuses_is_written_in_turn(void **state)
{
    (void)state;
    static const struct {
        long call;
        int error;
        long submits;
    } cases[] = {
        {SYS_io_setup, EAGAIN, 0}, {SYS_io_getevents, EPERM, 0}, {SYS_io_submit, EPERM, 1},
        {SYS_io_submit, EAGAIN, 2}, /* This passes, so it is tried again. */
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const struct kernel such = {.takes = 2, .refused = cases[i].call, .error = cases[i].error};
        assert_int_equal(write_on(such), STATUS_OK);
        assert_int_equal(kernel.submits, cases[i].submits);
        assert_int_equal(kernel.in_turn, 4);
    }
}

static void what_the_kernel_leaves_undone_is_written_in_turn(void **state)
{
    (void)state;
    assert_int_equal(write_on((struct kernel){.takes = 1}), STATUS_OK);
    assert_int_equal(kernel.in_turn, 2);
    assert_int_equal(write_on((struct kernel){.takes = 2, .result = SIZE / 2}), STATUS_OK);
    assert_int_equal(kernel.in_turn, 2);
}

static void a_failure_of_one_copy_is_reported(void **state)
{
    (void)state;
    assert_int_equal(write_on((struct kernel){.takes = 2, .result = -EIO}), STATUS_IO);
    assert_int_equal(write_on((struct kernel){.takes = 2, .result = -ENOSPC}), STATUS_FULL);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(both_places_are_written_by_one_call),
        cmocka_unit_test(what_the_system_refuses_is_written_in_turn),
        cmocka_unit_test(what_the_kernel_leaves_undone_is_written_in_turn),
        cmocka_unit_test(a_failure_of_one_copy_is_reported),
    };
    return cmocka_run_group_tests_name("storage/disk/write_twice", tests, NULL, NULL);
}
