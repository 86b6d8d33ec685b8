#include "journal/reports/refresh.h"

#include "base/version.h"
#include "journal/model/reading.h"
#include "journal/reports/catalogue.h"
#include "journal/reports/sample_fill.h"
#include "journal/reports/table_files.h"
#include "journal/school_entries.h"
#include "storage/crash_note.h"

#include <inttypes.h>
#include <link.h>
#include <stdlib.h>

enum { SCHOOLS = 2 }; /* The school, and school 0, which has registered it. */

static void open_entries(struct school_entries entries[SCHOOLS], struct txn *views,
    struct journal *journal, uint64_t school, uint64_t after)
{
    school_entries_open(&entries[0], views, journal, school, after);
    school_entries_open(&entries[1], views, journal, 0, after);
}

/* ---- the origin ---- */

/* Hashes the ELF notes, which hold the build id: a hash of all code and SQL. It stops after the
 * first loaded object, which is the program itself. */
static int hash_notes(struct dl_phdr_info *program, size_t size, void *sha)
{
    (void)size;
    for (size_t i = 0; i < program->dlpi_phnum; i++) {
        const ElfW(Phdr) *segment = &program->dlpi_phdr[i];
        if (segment->p_type == PT_NOTE) {
            /* The dynamic loader gives a number. NOLINTNEXTLINE(performance-no-int-to-ptr) */
            sha256_update(
                sha, (const void *)(program->dlpi_addr + segment->p_vaddr), segment->p_memsz);
        }
    }
    return 1;
}

static void hash_build(uint8_t hash[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    (void)dl_iterate_phdr(hash_notes, &sha);
    sha256_update(&sha, zhurnal_version, strlen(zhurnal_version));
    sha256_final(&sha, hash);
}

static int hash_format(const struct schema *schema, uint8_t hash[SHA256_SIZE])
{
    struct sha256 sha;
    const char *sources = catalogue_sql("fill_sources");
    char *sql = schema_sql(schema);
    if (sql == NULL) {
        return STATUS_NO_MEMORY;
    }
    sha256_init(&sha);
    sha256_update(&sha, sources, strlen(sources));
    sha256_update(&sha, sql, strlen(sql));
    sha256_final(&sha, hash);
    free(sql);
    return STATUS_OK;
}

static void hash_entries(struct school_entries entries[SCHOOLS], uint8_t hash[SHA256_SIZE])
{
    struct sha256 sha;
    sha256_init(&sha);
    for (size_t i = 0; i < SCHOOLS; i++) {
        uint8_t root[SHA256_SIZE] = {0};
        school_entries_root(&entries[i], root);
        sha256_update_u64(&sha, entries[i].row.school);
        sha256_update(&sha, root, sizeof root);
    }
    sha256_final(&sha, hash);
}

static int check_origin(const struct journal_reader *reader, struct fill *fill, struct error *err)
{
    struct school_entries entries[SCHOOLS];
    struct fill_origin own = fill->origin; /* If the build is the same, `format` is kept. */
    open_entries(entries, reader->views, reader->journal, fill->school, fill->upto);
    hash_entries(entries, own.entries);
    hash_build(own.build);
    int status = reader->views->status;
    if (status == STATUS_OK && memcmp(own.build, fill->origin.build, SHA256_SIZE) != 0) {
        status = hash_format(&fill->schema, own.format);
    }
    if (status != STATUS_OK) {
        return error_set(err, status, "%s", status_text(status));
    }
    if (fill->upto == 0) {
        fill->origin = own;
    }
    fill->distrusts_facts = memcmp(own.build, fill->origin.build, SHA256_SIZE) != 0;
    fill->is_damaged = memcmp(own.entries, fill->origin.entries, SHA256_SIZE) != 0 ||
        memcmp(own.format, fill->origin.format, SHA256_SIZE) != 0;
    return fill->is_damaged
        ? error_set(err, STATUS_IO, "the tables of reports are not those of this journal")
        : STATUS_OK;
}

/* Whether the views have reached this index, but only after the reader's transaction began. A new
 * transaction takes a lock that reads of diaries need too, so cheaper checks come first. */
static bool is_ahead(const struct journal_reader *reader, uint64_t index)
{
    struct journal *journal = reader->journal;
    struct txn views;
    if (index <= journal_progress(reader->views, journal).index ||
        reader->views->status != STATUS_OK) {
        return false;
    }
    if (index <= atomic_load(&journal->views.env.progress)) {
        return true;
    }
    txn_begin_read(&views, &journal->views.env);
    const bool is_reached = index <= journal_progress(&views, journal).index;
    txn_abort(&views);
    return is_reached;
}

/* ---- a piece ---- */

/* Returns false if the entry's verdict cannot be read. */
static bool add_entry(
    struct sample_fill *sampling, const struct record *record, struct arena *arena)
{
    const struct journal_reader *reader = sampling->reader;
    struct verdict verdict;
    if (!journal_verdict(reader->views, reader->journal, record->index, arena, &verdict)) {
        return false;
    }
    sample_fill_add(sampling, record, &verdict);
    return true;
}

/* Sets *upto to the last entry that it adds, and *has_all if the reader has no further entry. */
static int add_entries(const struct journal_reader *reader, struct fill *fill, uint64_t *upto,
    bool *has_all, struct error *err)
{
    struct school_entries entries[SCHOOLS];
    struct arena arena;
    struct record record;
    struct sample_fill sampling;
    bool is_read = true;
    sample_fill_open(&sampling, fill, reader);
    open_entries(entries, reader->views, reader->journal, fill->school, *upto);
    arena_init(&arena, READING_ARENA_LIMIT);
    for (unsigned added = 0; added < REFRESH_PIECE_ENTRIES && is_read &&
         fill->status == STATUS_OK &&
         school_entries_next(entries, SCHOOLS) != SCHOOL_ENTRIES_END;) {
        *upto = school_entries_next(entries, SCHOOLS);
        is_read = log_read(reader->log, *upto, &record);
        if (is_read && sample_fill_needs(&sampling, &record)) {
            is_read = add_entry(&sampling, &record, &arena);
            added++;
        }
        arena_reset(&arena);
        school_entries_pass(entries, SCHOOLS);
    }
    sample_fill_close(&sampling);
    *has_all = school_entries_next(entries, SCHOOLS) == SCHOOL_ENTRIES_END;
    hash_entries(entries, fill->origin.entries);
    int status =
        reader->views->status != STATUS_OK ? reader->views->status : log_reader_status(reader->log);
    status = status == STATUS_OK && !is_read ? STATUS_CORRUPT : status;
    return status == STATUS_OK
        ? STATUS_OK
        : error_set(err, status, "index %" PRIu64 ": %s", *upto, status_text(status));
}

static int fill_piece(const struct journal_reader *reader, const char *path, uint64_t school,
    const struct sample *sample, enum refresh_result *result, struct error *err)
{
    struct fill fill;
    const struct fill_options options = {.school = school, .sample = sample};
    bool has_all = false;
    int status = fill_open(&fill, path, &options, err);
    uint64_t upto = fill.upto;
    if (status == STATUS_OK && !is_ahead(reader, upto)) {
        status = check_origin(reader, &fill, err);
        status = status == STATUS_OK ? add_entries(reader, &fill, &upto, &has_all, err) : status;
    }
    if (has_all && fill.distrusts_facts) {
        table_file_forget_made(reader->journal->views.path, school);
        hash_build(fill.origin.build);
    }
    fill.status = fill.status == STATUS_OK ? status : fill.status;
    int closed = fill_close(&fill, upto, has_all ? reader : NULL, status == STATUS_OK ? err : NULL);
    bool is_complete = closed == STATUS_OK && has_all;
    *result = fill.is_damaged ? REFRESH_UNUSABLE : is_complete ? REFRESH_COMPLETE : REFRESH_PARTIAL;
    return closed == STATUS_BUSY ? STATUS_OK : status != STATUS_OK ? status : closed;
}

int refresh_piece(const struct journal_reader *reader, const char *path, uint64_t school,
    const struct sample *sample, enum refresh_result *result, struct error *err)
{
    struct crash_work work;
    int status = crash_note_begin(&work, REFRESH_WORK, school, err);
    *result = REFRESH_PARTIAL;
    if (status == STATUS_OK) {
        status = fill_piece(reader, path, school, sample, result, err);
    }
    crash_note_end(&work);
    return status;
}
