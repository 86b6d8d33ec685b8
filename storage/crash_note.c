#include "storage/crash_note.h"

#include "base/directory.h"
#include "base/file.h"
#include "base/integer.h"
#include "base/version.h"
#include "storage/disk/crc32c.h"

#include <errno.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { CRASHES_AT = 8, BUILD_AT = 12, CRC_AT = 16, NOTE_SIZE = 20 };

static char path[DIRECTORY_PATH_SIZE];
static uint32_t build;
static bool was_second;
static _Atomic uint64_t noted;
static _Thread_local volatile uint64_t applying;

/* A mended program may have the same version, so its file counts too. */
static uint32_t identify_build(void)
{
    struct stat program = {0};
    (void)stat("/proc/self/exe", &program);
    const int64_t file[] = {program.st_size, program.st_mtim.tv_sec};
    return crc32c(crc32c(0, zhurnal_version, strlen(zhurnal_version)), file, sizeof file);
}

void crash_note_open(const char *data)
{
    struct buffer file = {0};
    build = identify_build();
    noted = 0;
    if (directory_join(path, data, CRASH_NOTE_FILE) != STATUS_OK) {
        path[0] = '\0';
    } else if (file_read_part(path, 0, NOTE_SIZE, &file, NULL) == STATUS_OK) {
        const struct bytes note = buffer_bytes(&file);
        if (note.size == NOTE_SIZE && get_u32_le(note.data + BUILD_AT) == build &&
            get_u32_le(note.data + CRC_AT) == crc32c(0, note.data, CRC_AT)) {
            noted = get_u64_le(note.data);
            was_second = get_u32_le(note.data + CRASHES_AT) > 1;
        } else {
            (void)unlink(path);
        }
    }
    buffer_deinit(&file);
}

uint64_t crash_note_index(void)
{
    return noted;
}

uint64_t crash_note_stop(void)
{
    return was_second ? noted : 0;
}

void crash_note_review(uint64_t applied)
{
    if (noted != 0 && (noted <= applied || (access(path, F_OK) != 0 && errno == ENOENT))) {
        (void)file_remove(path, NULL);
        noted = 0;
    }
}

void crash_note_applying(uint64_t index)
{
    applying = index;
}

bool crash_note_is_second(void)
{
    return applying != 0 && applying == noted;
}

/* If the note is lost, the node crashes once more. */
void crash_note_write(void)
{
    uint8_t note[NOTE_SIZE];
    const int fd = applying != 0 ? open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600) : -1;
    if (fd >= 0) {
        put_u64_le(note, applying);
        put_u32_le(note + CRASHES_AT, crash_note_is_second() ? 2 : 1);
        put_u32_le(note + BUILD_AT, build);
        put_u32_le(note + CRC_AT, crc32c(0, note, CRC_AT));
        (void)file_write_and_flush(fd, bytes_of(note, sizeof note));
        (void)close(fd);
    }
}
