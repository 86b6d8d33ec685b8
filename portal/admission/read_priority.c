#include "portal/admission/read_priority.h"

void read_priority_note_save(struct read_priority *priority, uint64_t now_ms)
{
    priority->after_save =
        (struct priority_reads){READ_PRIORITY_OF_SAVE, now_ms + READ_PRIORITY_MS};
}

void read_priority_note_screen(struct read_priority *priority, uint64_t now_ms)
{
    priority->of_screen =
        (struct priority_reads){READ_PRIORITY_OF_SCREEN, now_ms + READ_PRIORITY_MS};
}

static bool take_one(struct priority_reads *reads, uint64_t now_ms)
{
    if (reads->left == 0 || now_ms >= reads->until_ms) {
        return false;
    }
    reads->left--;
    return true;
}

enum read_kind read_priority_take(struct read_priority *priority, uint64_t now_ms)
{
    if (take_one(&priority->after_save, now_ms)) {
        return READ_AFTER_SAVE;
    }
    return take_one(&priority->of_screen, now_ms) ? READ_OF_BEGUN_SCREEN : READ_OF_SCREEN;
}
