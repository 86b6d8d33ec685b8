/* Is linked into every program of `make tsan`.
 *
 * libuv closes a socket by syscall(), which ThreadSanitizer does not see. If another thread then
 * gets the same number for a file, the sanitizer reports a race. So that call goes to close(). */
#include <dlfcn.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { ARGUMENTS = 6 };

/* It is weak, because a test may have its own. It is not instrumented, because a preloaded clock
 * calls it before the sanitizer has started. */
__attribute__((weak, no_sanitize("thread"))) long syscall(long sysno, ...)
{
    static void *_Atomic next;
    long (*real)(long, ...);
    long a[ARGUMENTS];
    va_list list;
    va_start(list, sysno);
    for (int i = 0; i < ARGUMENTS; i++) {
        a[i] = va_arg(list, long);
    }
    va_end(list);
    if (sysno == SYS_close) {
        return close((int)a[0]);
    }
    if (atomic_load(&next) == NULL) {
        atomic_store(&next, dlsym(RTLD_NEXT, "syscall"));
    }
    *(void **)&real = atomic_load(&next);
    return real(sysno, a[0], a[1], a[2], a[3], a[4], a[5]);
}
