/* Loaded into a node by LD_PRELOAD: who takes which mutex. The file NOTE_LOCKS gets a line with the
 * thread, its nice value and the address of the mutex. Most repetitions are left out. */
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <unistd.h>

enum { NOTED_MAX = 251, LINE_SIZE = 64 };

static int notes = -1;

__attribute__((constructor)) static void open_notes(void)
{
    const char *path = getenv("NOTE_LOCKS"); // NOLINT(concurrency-mt-unsafe): nothing sets it
    if (path != NULL) {
        notes = open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    }
}

int pthread_mutex_lock(pthread_mutex_t *mutex) // NOLINT(readability-inconsistent-declaration-*)
{
    static _Thread_local int (*lock)(pthread_mutex_t *);
    static _Thread_local const void *noted[NOTED_MAX];
    const void **place = &noted[(uintptr_t)mutex % NOTED_MAX];
    if (lock == NULL) {
        *(void **)&lock = dlsym(RTLD_NEXT, "pthread_mutex_lock");
    }
    if (notes >= 0 && *place != mutex) {
        char line[LINE_SIZE];
        const int size = snprintf(
            line, sizeof line, "%d %d %p\n", gettid(), getpriority(PRIO_PROCESS, 0), (void *)mutex);
        *place = write(notes, line, (size_t)size) == size ? mutex : NULL;
    }
    return lock(mutex);
}
