#include "storage/crash_note.h"

#include "base/directory.h"
#include "base/file.h"
#include "base/integer.h"
#include "base/version.h"
#include "base/wall_clock.h"
#include "storage/disk/crc32c.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdatomic.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define APPLYING "applying an entry"

enum {
    TERM_AT = 8,
    SCHOOL_AT = 16,
    LAST_AT = 24,
    CRASHES_AT = 32,
    FATE_AT = 36,
    BUILD_AT = 40,
    KIND_AT = 44,
    FIRST_AT = KIND_AT + CRASH_KIND_SIZE,
    CRC_AT = FIRST_AT + 8,
    NOTE_SIZE = CRC_AT + 4,
    FILE_SIZE_MAX = 2 * CRASH_NOTES_MAX * NOTE_SIZE,
};

static char path[DIRECTORY_PATH_SIZE];
static uint32_t build;
/* Only crash_note_open() writes the notes, so they need no lock. Later changes are atomic. */
static struct crash_note notes[CRASH_NOTES_MAX];
static _Atomic size_t count;
static _Atomic enum crash_fate entry_fate;
static atomic_bool is_node_alone;

static _Thread_local const char *volatile named;
static _Thread_local const struct crash_work *volatile working;
static _Thread_local volatile uint64_t applying_first, applying_index, applying_term;

/* ---- the notes in memory ---- */

static struct crash_note *find(const char *kind, uint64_t school)
{
    for (size_t i = 0, end = count; i < end; i++) {
        if (notes[i].school == school && strncmp(notes[i].kind, kind, CRASH_KIND_SIZE - 1) == 0) {
            return &notes[i];
        }
    }
    return NULL;
}

static enum crash_fate fate_of(const struct crash_note *note)
{
    return note == NULL ? CRASH_NOTED : note->index != 0 ? entry_fate : note->fate;
}

/* Whether the note is still in force. A time far in the future comes from a wrong clock. */
static bool is_in_force(const struct crash_note *note)
{
    const int64_t now_ms = wall_clock_ms();
    return fate_of(note) != CRASH_NOTED ||
        (note->last_ms > now_ms - CRASH_NOTE_KEPT_MS &&
            note->last_ms < now_ms + CRASH_NOTE_KEPT_MS);
}

static void forget_if_deleted(void)
{
    if (count > 0 && access(path, F_OK) != 0 && errno == ENOENT) {
        count = 0;
    }
}

bool crash_note_next(size_t *at, struct crash_note *note)
{
    if (*at == 0) {
        forget_if_deleted();
    }
    while (*at < count) {
        *note = notes[(*at)++];
        note->fate = fate_of(note);
        if (is_in_force(note)) {
            return true;
        }
    }
    return false;
}

/* ---- the file ---- */

static void encode(const struct crash_note *note, uint8_t out[NOTE_SIZE])
{
    put_u64_le(out, note->index);
    put_u64_le(out + TERM_AT, note->term);
    put_u64_le(out + SCHOOL_AT, note->school);
    put_u64_le(out + LAST_AT, (uint64_t)note->last_ms);
    put_u32_le(out + CRASHES_AT, note->crashes);
    put_u32_le(out + FATE_AT, note->fate);
    put_u32_le(out + BUILD_AT, build);
    memcpy(out + KIND_AT, note->kind, CRASH_KIND_SIZE);
    put_u64_le(out + FIRST_AT, note->first);
    put_u32_le(out + CRC_AT, crc32c(0, out, CRC_AT));
}

static bool decode(const uint8_t in[NOTE_SIZE], struct crash_note *note, uint32_t *its_build)
{
    if (get_u32_le(in + FATE_AT) >= CRASH_FATES || in[FIRST_AT - 1] != 0 ||
        get_u32_le(in + CRC_AT) != crc32c(0, in, CRC_AT)) {
        return false;
    }
    *note = (struct crash_note){.index = get_u64_le(in),
        .term = get_u64_le(in + TERM_AT),
        .first = get_u64_le(in + FIRST_AT),
        .school = get_u64_le(in + SCHOOL_AT),
        .last_ms = (int64_t)get_u64_le(in + LAST_AT),
        .crashes = get_u32_le(in + CRASHES_AT),
        .fate = (enum crash_fate)get_u32_le(in + FATE_AT)};
    memcpy(note->kind, in + KIND_AT, CRASH_KIND_SIZE);
    *its_build = get_u32_le(in + BUILD_AT);
    return true;
}

/* Stores a note in memory. In a full list it replaces the oldest note not about an entry. */
static void keep(const struct crash_note *note)
{
    struct crash_note *place = find(note->kind, note->school);
    if (place == NULL && count < CRASH_NOTES_MAX) {
        place = &notes[count++];
    } else if (place == NULL) {
        place = &notes[notes[0].index != 0];
        for (size_t i = 0; i < CRASH_NOTES_MAX; i++) {
            place = notes[i].index == 0 && notes[i].last_ms < place->last_ms ? &notes[i] : place;
        }
    }
    *place = *note;
    entry_fate = note->index != 0 ? note->fate : entry_fate;
}

/* Parses the file, and returns the number of notes of other builds. A full disk may have cut a note
 * short, so the next one may begin at any byte. */
static size_t parse(struct bytes file)
{
    size_t others = 0;
    for (size_t at = 0; at < file.size;) {
        struct crash_note note;
        uint32_t its_build;
        const bool is_note =
            file.size - at >= NOTE_SIZE && decode(file.data + at, &note, &its_build);
        if (is_note && its_build == build) {
            keep(&note);
        }
        others += is_note && its_build != build;
        at += is_note ? NOTE_SIZE : 1;
    }
    return others;
}

/* Rewrites the file without expired notes. If valid notes get lost, a crash merely repeats. */
static void shorten_file(struct bytes old)
{
    static uint8_t file[CRASH_NOTES_MAX * NOTE_SIZE];
    struct crash_note note;
    size_t size = 0;
    for (size_t at = 0; crash_note_next(&at, &note); size += NOTE_SIZE) {
        encode(&note, file + size);
    }
    if (size == 0) {
        (void)file_remove(path, NULL);
    } else if (!bytes_equal(old, bytes_of(file, size))) {
        (void)file_replace_tail(path, 0, bytes_of(file, size), NULL);
    }
}

static void append(const struct crash_note *note, int flags)
{
    uint8_t bytes[NOTE_SIZE];
    const int fd = open(path, O_WRONLY | O_APPEND | O_CLOEXEC | flags, 0600);
    if (fd >= 0) {
        encode(note, bytes);
        (void)file_write_and_flush(fd, bytes_of(bytes, sizeof bytes));
        (void)close(fd);
    }
}

/* Identifies this build. A bug fix may keep the version, so the file's size and time count too. */
static uint32_t identify_build(void)
{
    struct stat program = {0};
    (void)stat("/proc/self/exe", &program);
    const int64_t file[] = {program.st_size, program.st_mtim.tv_sec};
    return crc32c(crc32c(0, zhurnal_version, strlen(zhurnal_version)), file, sizeof file);
}

size_t crash_note_open(const char *data)
{
    struct buffer file = {0};
    size_t others = 0;
    build = identify_build();
    count = 0;
    entry_fate = CRASH_NOTED;
    if (directory_join(path, data, CRASH_NOTE_FILE) != STATUS_OK) {
        path[0] = '\0';
    } else if (file_read_part(path, 0, FILE_SIZE_MAX, &file, NULL) == STATUS_OK) {
        others = parse(buffer_bytes(&file));
        shorten_file(buffer_bytes(&file));
    }
    buffer_deinit(&file);
    return others;
}

/* ---- work ---- */

void crash_note_name(const char *kind)
{
    named = kind;
}

/* Deleting the crash file ends a refusal. For speed, the disk is checked only before refusing. */
bool crash_note_refuses(const char *kind, uint64_t school)
{
    if (fate_of(find(kind, school)) != CRASH_REFUSED) {
        return false;
    }
    forget_if_deleted();
    return count > 0;
}

int crash_note_begin(struct crash_work *work, const char *kind, uint64_t school, struct error *err)
{
    char whose[sizeof " for school 18446744073709551615"] = "";
    *work = (struct crash_work){.kind = kind, .school = school, .outer = working};
    atomic_signal_fence(memory_order_release);
    working = work;
    if (!crash_note_refuses(kind, school)) {
        return STATUS_OK;
    }
    if (school != 0) {
        (void)snprintf(whose, sizeof whose, " for school %" PRIu64, school);
    }
    return error_set(err, CRASH_NOTE_REFUSAL,
        "this node refuses %s%s, because it has crashed twice in that work. Report the bug. Then "
        "install another build, or run zhurnalctl retry on the node's machine",
        kind, whose);
}

void crash_note_end(const struct crash_work *work)
{
    working = work->outer;
}

/* ---- entries ---- */

void crash_note_applying(uint64_t index, uint64_t term)
{
    applying_term = term;
    applying_first = index;
    applying_index = index;
}

void crash_note_committing(uint64_t first)
{
    applying_first = first;
}

uint64_t crash_note_index(void)
{
    const struct crash_note *entry = find(APPLYING, 0);
    return fate_of(entry) != CRASH_NOTED ? entry->index : 0;
}

uint64_t crash_note_first(void)
{
    const struct crash_note *entry = find(APPLYING, 0);
    return fate_of(entry) != CRASH_NOTED ? entry->first : 0;
}

uint64_t crash_note_stop(void)
{
    return entry_fate != CRASH_REBUILDS ? crash_note_index() : 0;
}

bool crash_note_stops_at(uint64_t index, uint64_t term)
{
    const struct crash_note *entry = find(APPLYING, 0);
    return entry != NULL && index == crash_note_stop() && entry->term == term;
}

/* Changes what happens with the entry that crashed the node. It does not create the crash file,
 * which `zhurnalctl retry` may just have deleted. */
static void change_fate(enum crash_fate from, enum crash_fate to)
{
    const struct crash_note *entry = find(APPLYING, 0);
    if (entry != NULL && atomic_compare_exchange_strong(&entry_fate, &from, to)) {
        struct crash_note changed = *entry;
        changed.fate = to;
        append(&changed, 0);
    }
}

void crash_note_review(uint64_t applied)
{
    const uint64_t index = crash_note_index();
    if (index > applied) {
        forget_if_deleted();
    } else if (index != 0) {
        change_fate(entry_fate, CRASH_NOTED);
    }
}

bool crash_note_awaits_others(void)
{
    return entry_fate == CRASH_AWAITS_OTHERS && count > 0;
}

void crash_note_decide(enum crash_fate fate)
{
    change_fate(CRASH_AWAITS_OTHERS, fate);
}

void crash_note_set_alone(bool is_alone)
{
    is_node_alone = is_alone;
}

/* ---- for the signal handler: no locks, no memory, no stdio ---- */

static bool is_second_at_entry(void)
{
    forget_if_deleted();
    return entry_fate == CRASH_REBUILDS && applying_index == crash_note_index();
}

bool crash_note_keeps_views(void)
{
    return path[0] != '\0' && applying_index != 0 && (!is_node_alone || is_second_at_entry());
}

void crash_note_blame_sender(void)
{
    working = NULL;
    applying_index = applying_term = applying_first = 0;
    named = "a signal of another process";
}

/* A failed write is ignored: without the note, the node only crashes once more. */
bool crash_note_write(void)
{
    const struct crash_work *work = working;
    const char *kind = applying_index != 0 ? APPLYING : work != NULL ? work->kind : named;
    struct crash_note note = {.school = work != NULL ? work->school : 0,
        .index = applying_index,
        .term = applying_term,
        .first = applying_first,
        .last_ms = wall_clock_ms()};
    if (kind != NULL) {
        memcpy(note.kind, kind, strnlen(kind, CRASH_KIND_SIZE - 1));
    }
    forget_if_deleted();
    const struct crash_note *before = find(note.kind, note.school);
    note.crashes = before != NULL && is_in_force(before) ? before->crashes + 1 : 1;
    if (note.index != 0) {
        note.fate = is_second_at_entry() ? CRASH_REFUSED : CRASH_AWAITS_OTHERS;
    } else if (work != NULL && note.crashes > 1) {
        note.fate = CRASH_REFUSED;
    }
    append(&note, O_CREAT);
    return path[0] != '\0';
}
