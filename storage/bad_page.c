#include "storage/bad_page.h"

#include "base/text_match.h"
#include "storage/crash_note.h"
#include "storage/disk/damage.h"

#include <assert.h>
#include <execinfo.h>
#include <fcntl.h>
#include <limits.h>
#include <setjmp.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static const char *program_name = "zhurnal";
static bool heals;
static _Thread_local const char *blamed;
static _Thread_local sigjmp_buf *way_out; /* NULL: this thread is not inside bad_page_try(). */

bool bad_page_try(void (*work)(void *arg), void *arg)
{
    sigjmp_buf here;
    assert(way_out == NULL);
    if (sigsetjmp(here, 0) != 0) {
        way_out = NULL;
        return false;
    }
    way_out = &here;
    work(arg);
    way_out = NULL;
    return true;
}

const char *bad_page_blame(const char *directory)
{
    const char *before = blamed;
    blamed = directory;
    return before;
}

/* Everything below may run in a signal handler. It may call only what POSIX allows there, so it
 * reads /proc/self/maps by hand. */

enum { CHUNK = 1024 };

struct maps {
    int fd;
    char chunk[CHUNK];
    ssize_t size, at;
};

/* Returns the next character of the file, or 0 at its end. */
static int next(struct maps *maps)
{
    if (maps->at == maps->size) {
        maps->size = read(maps->fd, maps->chunk, sizeof maps->chunk);
        maps->at = 0;
    }
    return maps->size > 0 ? maps->chunk[maps->at++] : 0;
}

/* Reads hexadecimal digits, and the character behind them. */
static uintptr_t read_address(struct maps *maps)
{
    uintptr_t address = 0;
    for (int c = next(maps); (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f'); c = next(maps)) {
        address = address * 16 + (uintptr_t)(c <= '9' ? c - '0' : c - 'a' + 10);
    }
    return address;
}

/* Reads the rest of the line, and copies its path, which begins with a slash, if it has one.
 * Returns false at the end of the file. */
static bool read_path(struct maps *maps, char path[PATH_MAX])
{
    size_t size = 0;
    int c = next(maps);
    for (; c != '\n' && c != 0; c = next(maps)) {
        if ((size > 0 || c == '/') && size < PATH_MAX - 1) {
            path[size++] = (char)c;
        }
    }
    path[size] = 0;
    return c != 0;
}

/* Finds the file that is mapped at the address. path is empty if there is none. */
static void find_file(uintptr_t address, char path[PATH_MAX])
{
    static struct maps maps;
    bool found = false;
    path[0] = 0;
    maps.fd = open("/proc/self/maps", O_RDONLY | O_CLOEXEC);
    for (bool more = maps.fd >= 0; more && !found;) {
        uintptr_t from = read_address(&maps);
        uintptr_t to = read_address(&maps);
        more = read_path(&maps, path);
        found = more && from <= address && address < to;
    }
    if (!found) {
        path[0] = 0;
    }
}

static void say(const char *text)
{
    ssize_t written = write(STDERR_FILENO, text, strlen(text));
    (void)written; /* A failed write is ignored: the process ends in any case. */
}

static void mark_log(char path[PATH_MAX])
{
    size_t at = strlen(path) - strlen("data.mdb");
    if (at + sizeof BAD_PAGE_FILE <= PATH_MAX) {
        memcpy(path + at, BAD_PAGE_FILE, sizeof BAD_PAGE_FILE);
        int fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
        (void)fsync(fd); /* Without this file, the next start only hits the bad page again. */
    }
}

/* LMDB writes its lock file through a memory map. On btrfs and ZFS each such write needs free
 * space. The file holds no data, so nothing is damaged, and a node tries again. */
static _Noreturn void end_in_lock_file(const char *path)
{
    say(program_name);
    say(": cannot write ");
    say(path);
    say(": the disk is full, or it fails. No data is damaged. Make room on the disk");
    say(heals ? ", and the next start goes on\n" : ", and try again\n");
    _exit(heals ? BAD_PAGE_AGAIN : BAD_PAGE_REFUSED);
}

/* Prints `before`, the path, `after`, and what happens next. Returns the exit code. */
static int prepare_end(const char *before, char path[PATH_MAX], const char *after)
{
    bool is_log = text_ends_with(path, "/log/data.mdb");
    bool is_views = !is_log && text_ends_with(path, "/data.mdb") && strstr(path, "/views/") != NULL;
    say(program_name);
    say(before);
    say(path[0] != 0 ? path : "a file in memory");
    say(after);
    if (heals && is_log) {
        say("The next start checks whether the log can be used\n");
        mark_log(path);
        return BAD_PAGE_AGAIN;
    }
    if (heals && is_views) {
        say("The next start rebuilds the views from the log\n");
        (void)unlink(path);
        return BAD_PAGE_AGAIN;
    }
    say(is_views ? "Check the disk, delete the directory views/ and start again: it is rebuilt "
                   "from the log\n"
                 : DAMAGE_ADVICE "\n");
    return BAD_PAGE_REFUSED;
}

static _Noreturn void end_unread(char path[PATH_MAX])
{
    _exit(prepare_end(": cannot read ", path, ": the disk fails or the file is damaged. "));
}

_Noreturn void bad_page_found(const char *path)
{
    static char copy[PATH_MAX];
    if (way_out != NULL) {
        siglongjmp(*way_out, 1);
    }
    snprintf(copy, sizeof copy, "%s", path);
    end_unread(copy);
}

/* ---- signals ---- */

enum { FRAMES_MAX = 32 };

static const int caught[] = {SIGBUS, SIGSEGV, SIGABRT, SIGFPE, SIGILL};
static struct sigaction earlier[NSIG]; /* The handlers that were installed before ours. */

static _Thread_local bool is_first; /* This thread is ending the process. */

/* Two threads may fault at once. Only the first returns from here, and may use static memory. */
static void be_the_first(void)
{
    static atomic_flag taken = ATOMIC_FLAG_INIT;
    while (!is_first && atomic_flag_test_and_set(&taken)) {
        (void)pause();
    }
    is_first = true;
}

/* Ends the process after a SIGBUS at this address. It returns only in a node, if no file is mapped
 * there and bad_page_blame() names a database. The cause is then a wild pointer, not the disk. */
static void end_at(const void *address)
{
    static char path[PATH_MAX];
    be_the_first();
    find_file((uintptr_t)address, path);
    if (text_ends_with(path, "/lock.mdb")) {
        end_in_lock_file(path);
    }
    if (path[0] != 0 || !heals || blamed == NULL) {
        end_unread(path);
    }
}

/* Prints a backtrace for a bug report, because the cause may be a bug in this program. */
static void name_calls(void)
{
    void *frames[FRAMES_MAX];
    backtrace_symbols_fd(frames, backtrace(frames, FRAMES_MAX), STDERR_FILENO);
}

/* A backtrace of a damaged stack may crash too, so the crash note is written first, and once. */
static void note_crash(void)
{
    static bool is_noted;
    be_the_first();
    if (!is_noted) {
        is_noted = true;
        if (crash_note_write()) {
            name_calls();
        }
    }
}

/* Exits after a crash while applying an entry. The views are intact: LMDB commits are atomic. */
static _Noreturn void end_at_entry(void)
{
    note_crash();
    say(program_name);
    say(": crashed at an entry. The next start keeps the views, and stops before that entry\n");
    _exit(BAD_PAGE_AGAIN);
}

static _Noreturn void end_blaming(int number, const char *directory)
{
    static char path[PATH_MAX];
    be_the_first();
    blamed = NULL;
    size_t size = strnlen(directory, PATH_MAX - sizeof "/data.mdb");
    memcpy(path, directory, size);
    memcpy(path + size, "/data.mdb", sizeof "/data.mdb");
    const int code = prepare_end(number == SIGABRT ? ": a check has failed while it worked on "
                                                   : ": crashed while it worked on ",
        path, ": the file may be damaged. ");
    note_crash();
    _exit(code);
}

static void on_signal(int number, siginfo_t *info, void *context)
{
    const ucontext_t *interrupted = context;
    bool is_fault = info->si_code > 0; /* If false, a process has sent the signal. */
    bool is_own = is_fault || (info->si_code == SI_TKILL && info->si_pid == getpid());
    if (is_fault && way_out != NULL) {
        /* The thread sanitizer blocks all signals in a handler. A jump would not undo that. */
        (void)pthread_sigmask(SIG_SETMASK, &interrupted->uc_sigmask, NULL);
        siglongjmp(*way_out, 1);
    }
    /* A SIGBUS without an address comes from a wild pointer, not from an unreadable page. */
    if (is_fault && number == SIGBUS && info->si_addr != NULL && !is_first) {
        end_at(info->si_addr);
    }
    if (is_own && heals) {
        if (crash_note_keeps_views()) {
            end_at_entry();
        }
        if (blamed != NULL) {
            end_blaming(number, blamed);
        }
        note_crash();
    } else if (heals) {
        crash_note_blame_sender();
        note_crash();
    }
    (void)sigaction(number, &earlier[number], NULL);
    if (!is_fault) { /* A real fault recurs by itself, with its address. */
        (void)raise(number);
    }
}

/* If a sanitizer has already given the thread a signal stack, that stack is kept. */
void bad_page_use_stack(void)
{
    static _Thread_local char bytes[64 << 10];
    static _Thread_local bool is_given;
    const stack_t ours = {.ss_sp = bytes, .ss_size = sizeof bytes};
    stack_t before;
    if (!is_given && sigaltstack(NULL, &before) == 0 && (before.ss_flags & SS_DISABLE) != 0) {
        (void)sigaltstack(&ours, NULL);
    }
    is_given = true;
}

/* The handler may end by siglongjmp(), so the signal is not blocked while it runs. */
void bad_page_catch(const char *program, bool is_node)
{
    const struct sigaction action = {
        .sa_sigaction = on_signal, .sa_flags = (int)(SA_SIGINFO | SA_NODEFER | SA_ONSTACK)};
    void *frame;
    program_name = program;
    heals = is_node;
    if (is_node) {
        (void)backtrace(&frame, 1); /* The first call loads a library, which a handler may not. */
        bad_page_use_stack();
    }
    for (size_t i = 0; i < sizeof caught / sizeof *caught; i++) {
        struct sigaction before;
        if (sigaction(caught[i], &action, &before) == 0 && before.sa_sigaction != on_signal) {
            earlier[caught[i]] = before;
        }
    }
}
