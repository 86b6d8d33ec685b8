#include "journal/reports/refresh.h"

#include "base/version.h"
#include "journal/reads/shared/reading.h"
#include "journal/reports/fill.h"
#include "journal/school_entries.h"

#include <inttypes.h>
#include <link.h>

enum { SCHOOLS = 2 }; /* The school, and school 0, which has registered it. */

static void open_entries(struct school_entries entries[SCHOOLS], struct txn *views,
    struct journal *journal, uint64_t school, uint64_t after)
{
    school_entries_open(&entries[0], views, journal, school, after);
    school_entries_open(&entries[1], views, journal, 0, after);
}

/* ---- the origin ---- */

/* The linker's notes hold the build id, a hash of all code and SQL. So nobody has to remember to
 * raise a version when he changes what the tables hold. The first object is the program itself. */
static int hash_notes(struct dl_phdr_info *program, size_t size, void *sha)
{
    (void)size;
    for (size_t i = 0; i < program->dlpi_phnum; i++) {
        const ElfW(Phdr) *segment = &program->dlpi_phdr[i];
        if (segment->p_type == PT_NOTE) {
            /* The loader gives a number. NOLINTNEXTLINE(performance-no-int-to-ptr) */
            sha256_update(
                sha, (const void *)(program->dlpi_addr + segment->p_vaddr), segment->p_memsz);
        }
    }
    return 1;
}

static void origin_of(struct school_entries entries[SCHOOLS], uint8_t origin[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    (void)dl_iterate_phdr(hash_notes, &sha);
    sha256_update(&sha, zhurnal_version, strlen(zhurnal_version));
    for (size_t i = 0; i < SCHOOLS; i++) {
        uint8_t root[SHA256_SIZE] = {0};
        school_entries_root(&entries[i], root);
        sha256_update_u64(&sha, entries[i].row.school);
        sha256_update(&sha, root, sizeof root);
    }
    sha256_final(&sha, origin);
}

/* Another call may have filled the tables beyond the caller's transaction, so this begins its own.
 */
static int check_origin(struct journal *journal, const struct fill *fill, bool *is_ours)
{
    struct school_entries entries[SCHOOLS];
    uint8_t origin[SHA256_SIZE];
    struct txn views;
    txn_begin_read(&views, &journal->views.env);
    open_entries(entries, &views, journal, fill->school, fill->upto);
    origin_of(entries, origin);
    *is_ours = memcmp(origin, fill->origin, sizeof origin) == 0;
    int status = views.status;
    txn_abort(&views);
    return status;
}

/* ---- a piece ---- */

/* Moves *upto to the last entry that it adds. *has_all: the reader has no further one. */
static int add_entries(const struct journal_reader *reader, struct fill *fill, uint64_t *upto,
    bool *has_all, struct error *err)
{
    struct school_entries entries[SCHOOLS];
    struct arena arena;
    struct record record;
    struct verdict verdict;
    bool is_read = true;
    open_entries(entries, reader->views, reader->journal, fill->school, *upto);
    arena_init(&arena, READING_ARENA_LIMIT);
    for (unsigned i = 0; i < REFRESH_PIECE_ENTRIES && is_read && fill->status == STATUS_OK &&
         school_entries_next(entries, SCHOOLS) != SCHOOL_ENTRIES_END;
         i++) {
        *upto = school_entries_next(entries, SCHOOLS);
        is_read = log_read(reader->log, *upto, &record) &&
            journal_verdict(reader->views, reader->journal, *upto, &arena, &verdict);
        if (is_read) {
            fill_add(fill, &record, &verdict);
        }
        arena_reset(&arena);
        school_entries_pass(entries, SCHOOLS);
    }
    *has_all = school_entries_next(entries, SCHOOLS) == SCHOOL_ENTRIES_END;
    origin_of(entries, fill->origin);
    int status =
        reader->views->status != STATUS_OK ? reader->views->status : log_reader_status(reader->log);
    status = status == STATUS_OK && !is_read ? STATUS_CORRUPT : status;
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "index %" PRIu64 ": %s", *upto, status_text(status));
}

int refresh_piece(const struct journal_reader *reader, const char *path, uint64_t school,
    enum refresh_result *result, struct error *err)
{
    struct fill fill;
    const struct fill_options options = {.school = school};
    bool is_ours = true;
    bool has_all = false;
    int status = fill_open(&fill, path, &options, err);
    uint64_t upto = fill.upto;
    if (status == STATUS_OK && upto > 0) {
        status = check_origin(reader->journal, &fill, &is_ours);
    }
    if (status == STATUS_OK && !is_ours) {
        *result = REFRESH_UNUSABLE;
        (void)fill_close(&fill, upto, NULL, NULL);
        return error_set(err, STATUS_IO, "the tables of reports are not those of this journal");
    }
    /* If the call that is ahead has not completed the tables, this caller's next piece does. */
    bool is_ahead = upto > journal_progress(reader->views, reader->journal).index;
    if (status == STATUS_OK && !is_ahead) {
        status = add_entries(reader, &fill, &upto, &has_all, err);
    }
    fill.status = fill.status == STATUS_OK ? status : fill.status;
    int closed = fill_close(&fill, upto, has_all ? reader : NULL, status == STATUS_OK ? err : NULL);
    bool is_complete = closed == STATUS_OK && (has_all || (is_ahead && fill.derived == upto));
    *result = fill.is_damaged ? REFRESH_UNUSABLE : is_complete ? REFRESH_COMPLETE : REFRESH_PARTIAL;
    return closed == STATUS_BUSY ? STATUS_OK : status != STATUS_OK ? status : closed;
}
