/* A disk that forgets what was not flushed, for real nodes. Loaded with LD_PRELOAD.
 *
 *   POWER_CUT_DATA=dir  the data directory of the node
 *   POWER_CUT_DISK=dir  what is on the disk, on the same file system
 *   POWER_CUT_AT=n      the process is killed before its n-th write or flush; 0: never
 *
 * The node's files hold what it has written. At each flush the ranges that were written since the
 * last one are copied to the disk: the file DISK/INODE. A flush of a directory notes its names in
 * DISK/INODE.names. Writes of a file that was opened with O_DSYNC are on disk at once. After a
 * kill, tests/process/test_power_cut.py makes the directory that the next start finds. */
#include <assert.h>
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/aio_abi.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

enum { FILES_MAX = 256, RANGES_MAX = 1024, PIECE = 1 << 16 };

struct range {
    off_t from, to;
};

struct file {
    ino_t inode;
    bool ours; /* In the data directory. */
    int disk, data;
    struct range dirty[RANGES_MAX]; /* If there are more, the last one covers the others. */
    unsigned count;
};

static struct file files[FILES_MAX];
static unsigned file_count;
static unsigned long changes, kill_at;
static const char *data_path, *disk_path;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

static ssize_t (*real_write)(int fd, const void *data, size_t size);
static ssize_t (*real_writev)(int fd, const struct iovec *parts, int count);
static ssize_t (*real_pwrite)(int fd, const void *data, size_t size, off_t offset);
static ssize_t (*real_pwritev)(int fd, const struct iovec *parts, int count, off_t offset);

__attribute__((constructor)) static void begin(void)
{
    /* NOLINTBEGIN(concurrency-mt-unsafe): there is one thread. */
    const char *at = getenv("POWER_CUT_AT");
    data_path = getenv("POWER_CUT_DATA");
    disk_path = getenv("POWER_CUT_DISK");
    /* NOLINTEND(concurrency-mt-unsafe) */
    kill_at = at != NULL ? strtoul(at, NULL, 10) : 0;
    *(void **)&real_write = dlsym(RTLD_NEXT, "write");
    *(void **)&real_writev = dlsym(RTLD_NEXT, "writev");
    *(void **)&real_pwrite = dlsym(RTLD_NEXT, "pwrite");
    *(void **)&real_pwritev = dlsym(RTLD_NEXT, "pwritev");
}

/* ---- files ---- */

static void fail(const char *what)
{
    (void)fprintf(stderr, "power_cut: %s: %s\n", what, strerrordesc_np(errno));
    abort();
}

static bool is_in_data(int fd, char path[PATH_MAX])
{
    char link[64];
    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    // NOLINTNEXTLINE(readability-suspicious-call-argument): libc calls the buffer a path, too
    ssize_t n = readlink(link, path, PATH_MAX - 1);
    if (n < 0 || data_path == NULL || disk_path == NULL) {
        return false;
    }
    path[n] = '\0';
    size_t size = strlen(data_path);
    return strncmp(path, data_path, size) == 0 && (path[size] == '/' || path[size] == '\0');
}

/* The second name keeps the file, so its inode is not used again. */
static void open_on_disk(struct file *file, int fd)
{
    char link[64];
    char path[PATH_MAX];
    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
    (void)snprintf(path, sizeof path, "%s/%lu.data", disk_path, (unsigned long)file->inode);
    if (linkat(AT_FDCWD, link, AT_FDCWD, path, AT_SYMLINK_FOLLOW) != 0 && errno != EEXIST) {
        fail(path);
    }
    file->data = open(path, O_RDONLY | O_CLOEXEC);
    (void)snprintf(path, sizeof path, "%s/%lu", disk_path, (unsigned long)file->inode);
    file->disk = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (file->data < 0 || file->disk < 0) {
        fail(path);
    }
}

/* NULL: it is no file of the data directory. */
static struct file *find(int fd)
{
    struct stat st;
    char path[PATH_MAX];
    if (fstat(fd, &st) != 0 || !S_ISREG(st.st_mode)) {
        return NULL;
    }
    for (unsigned i = 0; i < file_count; i++) {
        if (files[i].inode == st.st_ino) {
            return files[i].ours ? &files[i] : NULL;
        }
    }
    if (file_count == FILES_MAX) {
        errno = ENFILE;
        fail("too many files");
    }
    struct file *file = &files[file_count++];
    *file = (struct file){.inode = st.st_ino, .ours = is_in_data(fd, path)};
    if (!file->ours) {
        return NULL;
    }
    open_on_disk(file, fd);
    return file;
}

/* ---- writes and flushes ---- */

static void count_change(void)
{
    if (++changes == kill_at) {
        (void)kill(getpid(), SIGKILL);
    }
}

static void copy(const struct file *file, struct range range)
{
    static char piece[PIECE];
    while (range.from < range.to) {
        size_t size = range.to - range.from < PIECE ? (size_t)(range.to - range.from) : PIECE;
        ssize_t n = pread(file->data, piece, size, range.from);
        if (n == 0) {
            return; /* The file was cut. */
        }
        if (n < 0 || real_pwrite(file->disk, piece, (size_t)n, range.from) != n) {
            fail("a flush");
        }
        range.from += n;
    }
}

static void note(struct file *file, off_t from, off_t to)
{
    struct range *last = file->count > 0 ? &file->dirty[file->count - 1] : NULL;
    if (last != NULL && (file->count == RANGES_MAX || last->to == from)) {
        last->from = from < last->from ? from : last->from;
        last->to = to > last->to ? to : last->to;
    } else {
        file->dirty[file->count++] = (struct range){from, to};
    }
}

static void flush(struct file *file)
{
    struct stat st;
    for (unsigned i = 0; i < file->count; i++) {
        copy(file, file->dirty[i]);
    }
    file->count = 0;
    if (fstat(file->data, &st) != 0 || ftruncate(file->disk, st.st_size) != 0) {
        fail("the size of a file");
    }
}

static void note_names(int fd, const char *path)
{
    struct stat st;
    char name[PATH_MAX];
    char fresh[PATH_MAX + 8];
    DIR *stream = fstat(fd, &st) == 0 ? opendir(path) : NULL;
    (void)snprintf(name, sizeof name, "%s/%lu.names", disk_path, (unsigned long)st.st_ino);
    (void)snprintf(fresh, sizeof fresh, "%s.new", name);
    FILE *names = fopen(fresh, "we");
    if (stream == NULL || names == NULL) {
        fail(path);
    }
    struct dirent *entry;
    while ((entry = readdir(stream)) != NULL) { // NOLINT(concurrency-mt-unsafe): it is ours alone
        if (entry->d_type == DT_REG) {
            (void)fprintf(names, "%lu %s\n", (unsigned long)entry->d_ino, entry->d_name);
        }
    }
    (void)closedir(stream);
    if (fclose(names) != 0 || rename(fresh, name) != 0) {
        fail(name);
    }
}

static void wrote(int fd, off_t offset, ssize_t size)
{
    int before = errno;
    (void)pthread_mutex_lock(&lock);
    struct file *file = size > 0 ? find(fd) : NULL;
    if (file != NULL) {
        off_t from = offset >= 0 ? offset : lseek(fd, 0, SEEK_CUR) - size;
        note(file, from, from + size);
        if (fcntl(fd, F_GETFL) & O_DSYNC) {
            copy(file, (struct range){from, from + size});
        }
    }
    (void)pthread_mutex_unlock(&lock);
    errno = before;
}

/* Before the change, as the power may fail at any moment. */
static void changes_file(int fd)
{
    int before = errno;
    (void)pthread_mutex_lock(&lock);
    if (find(fd) != NULL) {
        count_change();
    }
    (void)pthread_mutex_unlock(&lock);
    errno = before;
}

/* ---- what the node calls ---- */

// NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): libc's names are reserved

ssize_t write(int fd, const void *data, size_t size)
{
    changes_file(fd);
    ssize_t n = real_write(fd, data, size);
    wrote(fd, -1, n);
    return n;
}

ssize_t writev(int fd, const struct iovec *parts, int count)
{
    changes_file(fd);
    ssize_t n = real_writev(fd, parts, count);
    wrote(fd, -1, n);
    return n;
}

ssize_t pwrite(int fd, const void *data, size_t size, off_t offset)
{
    changes_file(fd);
    ssize_t n = real_pwrite(fd, data, size, offset);
    wrote(fd, offset, n);
    return n;
}

ssize_t pwritev(int fd, const struct iovec *parts, int count, off_t offset)
{
    changes_file(fd);
    ssize_t n = real_pwritev(fd, parts, count, offset);
    wrote(fd, offset, n);
    return n;
}

ssize_t pwrite64(int fd, const void *data, size_t size, off_t offset)
{
    return pwrite(fd, data, size, offset);
}

ssize_t pwritev64(int fd, const struct iovec *parts, int count, off_t offset)
{
    return pwritev(fd, parts, count, offset);
}

/* libc has no function for io_submit(2). Its writes are noted as soon as the kernel takes them. */
long syscall(long number, ...)
{
    static long (*real_syscall)(long number, ...);
    va_list list;
    va_start(list, number);
    long a[6];
    for (size_t i = 0; i < sizeof a / sizeof *a; i++) {
        a[i] = va_arg(list, long);
    }
    va_end(list);
    if (real_syscall == NULL) {
        *(void **)&real_syscall = dlsym(RTLD_NEXT, "syscall");
    }
    struct iocb **writes = (struct iocb **)a[2];
    if (number == SYS_io_submit) {
        changes_file((int)writes[0]->aio_fildes);
    }
    long result = real_syscall(number, a[0], a[1], a[2], a[3], a[4], a[5]);
    for (long i = 0; number == SYS_io_submit && i < result; i++) {
        wrote((int)writes[i]->aio_fildes, writes[i]->aio_offset, (ssize_t)writes[i]->aio_nbytes);
    }
    return result;
}

int fdatasync(int fd)
{
    char path[PATH_MAX];
    struct stat st;
    (void)pthread_mutex_lock(&lock);
    struct file *file = find(fd);
    if (file != NULL) {
        count_change();
        flush(file);
    } else if (fstat(fd, &st) == 0 && S_ISDIR(st.st_mode) && is_in_data(fd, path)) {
        count_change();
        note_names(fd, path);
    }
    (void)pthread_mutex_unlock(&lock);
    return 0;
}

int fsync(int fd)
{
    return fdatasync(fd);
}

// NOLINTEND(readability-inconsistent-declaration-parameter-name)
