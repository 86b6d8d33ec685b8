#include "portal/notifications/weekly.h"

#include "base/time_units.h"
#include "base/wall_clock.h"
#include "proto/proof/checkpoint.h"
#include <zhurnal/v1/proof.pb-c.h>

#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    WEEK_MS = DAYS_IN_WEEK * MS_IN_DAY,
    ARENA_LIMIT = 8 << 20,
    RECORDS_AT_ONCE = 256,
    NOTE_MAX = 512
};

/* When a reader last got a checkpoint. Not flushed: if it is lost, he just gets one more. */
struct sent {
    uint64_t person;
    int64_t at_ms;
};

/* Returns the offset of the person's record, and sets *at_ms. Without a record, it returns the
 * file's end and leaves *at_ms as it is. */
static off_t find(int file, uint64_t person, int64_t *at_ms)
{
    struct sent records[RECORDS_AT_ONCE];
    off_t offset = 0;
    ssize_t size;
    while ((size = pread(file, records, sizeof records, offset)) >= (ssize_t)sizeof *records) {
        for (size_t i = 0; i < (size_t)size / sizeof *records; i++) {
            if (records[i].person == person) {
                *at_ms = records[i].at_ms;
                return offset;
            }
            offset += (off_t)sizeof *records;
        }
    }
    return offset;
}

static bool is_due(int file, uint64_t person)
{
    int64_t at_ms = 0, now_ms = wall_clock_ms();
    (void)find(file, person, &at_ms);
    return at_ms <= now_ms - WEEK_MS || at_ms > now_ms; /* Later: the clock was set back. */
}

bool weekly_text(int file, struct unsent *unsent, const Zhurnal__V1__NoticeRef *notification,
    char out[WEEKLY_TEXT_SIZE])
{
    Zhurnal__V1__GetProofRequest request = ZHURNAL__V1__GET_PROOF_REQUEST__INIT;
    const void *reply = NULL;
    struct arena arena;
    out[0] = '\0';
    if (file < 0 || !is_due(file, notification->person)) {
        return false;
    }
    request.school = unsent->config->school;
    request.min_index = notification->index;
    arena_init(&arena, ARENA_LIMIT);
    const char *note =
        nodes_blocking_call(&unsent->caller, &request.base, &arena, &reply) == GRPC_OK
        ? ((const Zhurnal__V1__GetProofResponse *)reply)->checkpoint
        : "";
    struct checkpoint checkpoint;
    struct error err;
    if (strlen(note) <= NOTE_MAX &&
        checkpoint_parse(bytes_of_text(note), &checkpoint, &err) == STATUS_OK) {
        (void)snprintf(out, WEEKLY_TEXT_SIZE,
            "\r\nНиже отпечаток журнала на сегодня. Сохраните письмо: потом отпечаток можно "
            "сверить с журналом (в меню: «Проверить распечатку»).\r\n\r\n%s",
            note);
    }
    arena_reset(&arena);
    return out[0] != '\0';
}

void weekly_note_sent(int file, uint64_t person)
{
    const struct sent sent = {.person = person, .at_ms = wall_clock_ms()};
    int64_t before_ms = 0;
    if (pwrite(file, &sent, sizeof sent, find(file, person, &before_ms)) != (ssize_t)sizeof sent) {
        (void)fputs("zhurnal-portal: cannot record that a checkpoint was sent\n", stderr);
    }
}

int weekly_open(const struct portal_config *config)
{
    char path[PATH_MAX];
    if (config->settings[0] == '\0') {
        return memfd_create("mailed", MFD_CLOEXEC);
    }
    (void)snprintf(path, sizeof path, "%s.mailed-%" PRIu64, config->settings, config->school);
    return open(path, O_RDWR | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
}
