#include "journal/reports/checked_pages.h"

#include "base/directory.h"
#include "base/integer.h"
#include "base/status.h"
#include "storage/disk/crc32c.h"
#include "storage/files/blob.h"

#include <inttypes.h>
#include <stdalign.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#define VFS_NAME "zhurnal-checked"

enum {
    SUM_SIZE = 4,
    SUM_AT = CHECKED_PAGE_SIZE - SUM_SIZE,
    HEADER_SIZE = 100,       /* SQLite reads these bytes alone, and then the whole first page. */
    HEADER_RESERVED_AT = 20, /* This byte says how many bytes of each page are reserved. */
    GROWTH_STEP = 256 << 10, /* Free disk space is checked once for this many bytes. */
};

/* Stored after the file struct of the system's VFS, which does all other work. */
struct overlay {
    sqlite3_io_methods methods; /* This field comes first, because the file points here. */
    const sqlite3_io_methods *system;
    bool is_wal;
    sqlite3_int64 room_to;               /* The file may grow up to this size. */
    char temporary[DIRECTORY_PATH_SIZE]; /* The system's VFS borrows this name. */
};

/* The directory for temporary files. SQLite does not say for which database it opens one. */
static _Thread_local char directory[DIRECTORY_PATH_SIZE];

static sqlite3_vfs *system_vfs;

static const sqlite3_io_methods *system_of(const sqlite3_file *file)
{
    return ((const struct overlay *)file->pMethods)->system;
}

/* The checksum includes the offset, so a page that the disk has misplaced is damage too. */
static uint32_t sum_of(const void *page, sqlite3_int64 offset)
{
    uint8_t place[sizeof(uint64_t)];
    put_u64_le(place, (uint64_t)offset);
    return crc32c(crc32c(0, place, sizeof place), page, SUM_AT);
}

static int read_page(sqlite3_file *file, uint8_t *page, sqlite3_int64 offset)
{
    int result = system_of(file)->xRead(file, page, CHECKED_PAGE_SIZE, offset);
    if (result == SQLITE_IOERR_SHORT_READ) {
        return offset == 0 ? result : SQLITE_CORRUPT; /* Only a new file may lack page one. */
    }
    bool is_whole = get_u32_le(page + SUM_AT) == sum_of(page, offset);
    return result != SQLITE_OK || is_whole ? result : SQLITE_CORRUPT;
}

/* SQLite may ask for a part of a page: version 3.45 and later read the pages of a long row without
 * their reserved bytes. The whole page is checked then too. */
static int on_read(sqlite3_file *file, void *bytes, int size, sqlite3_int64 offset)
{
    const sqlite3_int64 within = offset % CHECKED_PAGE_SIZE;
    if (offset + size <= HEADER_SIZE) {
        return system_of(file)->xRead(file, bytes, size, offset);
    }
    if (within + size > CHECKED_PAGE_SIZE) {
        return SQLITE_CORRUPT; /* The header names another size of pages. */
    }
    if (size == CHECKED_PAGE_SIZE) {
        return read_page(file, bytes, offset);
    }
    uint8_t page[CHECKED_PAGE_SIZE] = {0};
    int result = read_page(file, page, offset - within);
    memcpy(bytes, page + within, (size_t)size);
    return result;
}

static size_t overlay_offset(void)
{
    const size_t unit = alignof(struct overlay);
    return ((size_t)system_vfs->szOsFile + unit - 1) / unit * unit;
}

static struct overlay *overlay_of(sqlite3_file *file)
{
    return (void *)((char *)file + overlay_offset());
}

/* A WAL file also needs room for its copy into the database. Otherwise SQLite would keep the WAL
 * file, and report no failure. */
static int write_if_room(sqlite3_file *file, const void *bytes, int size, sqlite3_int64 offset)
{
    struct overlay *overlay = overlay_of(file);
    if (offset + size > overlay->room_to) {
        const sqlite3_int64 end = offset + size + GROWTH_STEP;
        const sqlite3_int64 needed = end - overlay->room_to + (overlay->is_wal ? end : 0);
        if (blob_check_room(directory, (uint64_t)needed, BLOB_LEAVES, NULL) != STATUS_OK) {
            return SQLITE_FULL;
        }
        overlay->room_to = end;
    }
    return overlay->system->xWrite(file, bytes, size, offset);
}

static int write_page(sqlite3_file *file, const void *bytes, int size, sqlite3_int64 offset)
{
    uint8_t page[CHECKED_PAGE_SIZE];
    if (size != CHECKED_PAGE_SIZE ||
        (offset == 0 && ((const uint8_t *)bytes)[HEADER_RESERVED_AT] != SUM_SIZE)) {
        return SQLITE_CORRUPT; /* Another program has made the file. */
    }
    memcpy(page, bytes, SUM_AT);
    put_u32_le(page + SUM_AT, sum_of(page, offset));
    return write_if_room(file, page, size, offset);
}

static int on_open(sqlite3_vfs *vfs, const char *name, sqlite3_file *file, int flags, int *opened)
{
    struct overlay *overlay = overlay_of(file);
    (void)vfs;
    *overlay = (struct overlay){.is_wal = (flags & SQLITE_OPEN_WAL) != 0};
    if (name == NULL) { /* The system's VFS removes the name as soon as the file is open. */
        char own[sizeof "sort-0123456789abcdef"];
        uint64_t number;
        sqlite3_randomness(sizeof number, &number);
        snprintf(own, sizeof own, "sort-%016" PRIx64, number);
        name = directory_join(overlay->temporary, directory, own) == STATUS_OK ? overlay->temporary
                                                                               : NULL;
    }
    int result = system_vfs->xOpen(system_vfs, name, file, flags, opened);
    if (result != SQLITE_OK) {
        return result;
    }
    overlay->system = file->pMethods;
    overlay->methods = *file->pMethods;
    overlay->methods.iVersion = 2; /* Version 3 could map pages, and so use them unchecked. */
    overlay->methods.xWrite = write_if_room;
    if ((flags & SQLITE_OPEN_MAIN_DB) != 0) {
        overlay->methods.xRead = on_read;
        overlay->methods.xWrite = write_page;
    }
    (void)overlay->system->xFileSize(file, &overlay->room_to);
    file->pMethods = &overlay->methods;
    return SQLITE_OK;
}

/* Nobody reads SQLite's count of its memory, and all threads would take one lock for it. SQLite
 * takes this setting only before its first use, and from one thread. So it runs before main(). */
__attribute__((constructor)) static void configure_sqlite(void)
{
    (void)sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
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
    char parent[DIRECTORY_PATH_SIZE];
    snprintf(directory, sizeof directory, "%s", directory_parent(path, parent));
    *db = NULL;
    int result = register_once();
    result = result == SQLITE_OK ? sqlite3_open_v2(path, db, flags, VFS_NAME) : result;
    if (result != SQLITE_OK || (flags & SQLITE_OPEN_CREATE) == 0) {
        return result;
    }
    /* Both settings take effect only for a file that is still empty. */
    _Static_assert(CHECKED_PAGE_SIZE == 4096, "the next line has this number");
    result = sqlite3_exec(*db, "PRAGMA page_size = 4096", NULL, NULL, NULL);
    return result == SQLITE_OK
        ? sqlite3_file_control(*db, "main", SQLITE_FCNTL_RESERVE_BYTES, &reserved)
        : result;
}

int checked_pages_status(sqlite3 *db, int result)
{
    switch (result & 0xff) {
    case SQLITE_OK:
        return STATUS_OK;
    case SQLITE_NOMEM:
        return STATUS_NO_MEMORY;
    case SQLITE_FULL:
        return STATUS_FULL;
    case SQLITE_BUSY:
        return STATUS_BUSY;
    case SQLITE_INTERRUPT:
        return STATUS_CANCELLED;
    case SQLITE_CORRUPT:
    case SQLITE_NOTADB:
        return STATUS_CORRUPT;
    default:
        return sqlite3_extended_errcode(db) == SQLITE_IOERR_READ ? STATUS_CORRUPT : STATUS_IO;
    }
}
