#include "journal/reports/checked_pages.h"

#include "base/integer.h"
#include "storage/disk/crc32c.h"

#include <stdalign.h>
#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#define VFS_NAME "zhurnal-checked"

enum {
    SUM_SIZE = 4,
    SUM_AT = CHECKED_PAGE_SIZE - SUM_SIZE,
    HEADER_SIZE = 100,       /* SQLite reads these bytes alone, and then the whole first page. */
    HEADER_RESERVED_AT = 20, /* This byte says how many bytes of each page are reserved. */
};

/* It stands behind the file of the system's VFS, which does all other work. */
struct overlay {
    sqlite3_io_methods methods; /* First: the file points here. */
    const sqlite3_io_methods *system;
};

static sqlite3_vfs *system_vfs;

static const sqlite3_io_methods *system_of(const sqlite3_file *file)
{
    return ((const struct overlay *)file->pMethods)->system;
}

/* With the offset, a page that the disk has put in a wrong place is damage too. */
static uint32_t sum_of(const void *page, sqlite3_int64 offset)
{
    uint8_t place[sizeof(uint64_t)];
    put_u64_le(place, (uint64_t)offset);
    return crc32c(crc32c(0, place, sizeof place), page, SUM_AT);
}

static int on_read(sqlite3_file *file, void *bytes, int size, sqlite3_int64 offset)
{
    int result = system_of(file)->xRead(file, bytes, size, offset);
    if (offset + size <= HEADER_SIZE) {
        return result;
    }
    if (result == SQLITE_IOERR_SHORT_READ) {
        return offset == 0 ? result : SQLITE_CORRUPT; /* A new file has no first page yet. */
    }
    bool is_whole = size == CHECKED_PAGE_SIZE &&
        get_u32_le((const uint8_t *)bytes + SUM_AT) == sum_of(bytes, offset);
    return result != SQLITE_OK || is_whole ? result : SQLITE_CORRUPT;
}

static int on_write(sqlite3_file *file, const void *bytes, int size, sqlite3_int64 offset)
{
    uint8_t page[CHECKED_PAGE_SIZE];
    if (size != CHECKED_PAGE_SIZE ||
        (offset == 0 && ((const uint8_t *)bytes)[HEADER_RESERVED_AT] != SUM_SIZE)) {
        return SQLITE_CORRUPT; /* Another program has made the file. */
    }
    memcpy(page, bytes, SUM_AT);
    put_u32_le(page + SUM_AT, sum_of(page, offset));
    return system_of(file)->xWrite(file, page, size, offset);
}

static size_t overlay_offset(void)
{
    const size_t unit = alignof(struct overlay);
    return ((size_t)system_vfs->szOsFile + unit - 1) / unit * unit;
}

static int on_open(sqlite3_vfs *vfs, const char *name, sqlite3_file *file, int flags, int *opened)
{
    (void)vfs;
    int result = system_vfs->xOpen(system_vfs, name, file, flags, opened);
    if (result == SQLITE_OK && (flags & SQLITE_OPEN_MAIN_DB) != 0) {
        struct overlay *overlay = (void *)((char *)file + overlay_offset());
        *overlay = (struct overlay){.methods = *file->pMethods, .system = file->pMethods};
        overlay->methods.iVersion = 2; /* Version 3 could map pages, and so read them unchecked. */
        overlay->methods.xRead = on_read;
        overlay->methods.xWrite = on_write;
        file->pMethods = &overlay->methods;
    }
    return result;
}

static int register_once(void)
{
    static sqlite3_vfs vfs;
    int result = sqlite3_initialize();
    if (result != SQLITE_OK) {
        return result;
    }
    sqlite3_mutex *mutex = sqlite3_mutex_alloc(SQLITE_MUTEX_STATIC_APP1);
    sqlite3_mutex_enter(mutex);
    if (system_vfs == NULL) {
        system_vfs = sqlite3_vfs_find(NULL);
        vfs = *system_vfs;
        vfs.zName = VFS_NAME;
        vfs.szOsFile = (int)(overlay_offset() + sizeof(struct overlay));
        vfs.xOpen = on_open;
        result = sqlite3_vfs_register(&vfs, 0);
    }
    sqlite3_mutex_leave(mutex);
    return result;
}

int checked_pages_open(const char *path, int flags, sqlite3 **db)
{
    int reserved = SUM_SIZE;
    *db = NULL;
    int result = register_once();
    result = result == SQLITE_OK ? sqlite3_open_v2(path, db, flags, VFS_NAME) : result;
    if (result != SQLITE_OK || (flags & SQLITE_OPEN_CREATE) == 0) {
        return result;
    }
    /* Both count only for a file that is still empty. */
    _Static_assert(CHECKED_PAGE_SIZE == 4096, "the next line has this number");
    result = sqlite3_exec(*db, "PRAGMA page_size = 4096", NULL, NULL, NULL);
    return result == SQLITE_OK
        ? sqlite3_file_control(*db, "main", SQLITE_FCNTL_RESERVE_BYTES, &reserved)
        : result;
}
