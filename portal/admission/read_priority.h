/* Decides which reads of a session go first under overload.
 *
 * A person needs a whole screen, and a teacher needs to see what she has saved. So a save, and the
 * first read of a screen, let the session's next few reads pass the new screens of others. The
 * portal concludes that from what it has seen, and asks no browser. A read that had priority gives
 * none to later reads, so a client that reads without end has to queue again. */
#ifndef PORTAL_ADMISSION_READ_PRIORITY_H
#define PORTAL_ADMISSION_READ_PRIORITY_H

#include "portal/admission/read_queue.h"

enum {
    READ_PRIORITY_MS = 3000, /* How long priority lasts: a slow phone's time to load a screen. */
    READ_PRIORITY_OF_SCREEN = 16,
    READ_PRIORITY_OF_SAVE = 4,
};

/* If all fields are zero, no read of the session has priority. */
struct read_priority {
    struct priority_reads {
        unsigned left;
        uint64_t until_ms;
    } after_save, of_screen;
};

void read_priority_note_save(struct read_priority *priority, uint64_t now_ms);
/* Call this when a read of the kind READ_OF_SCREEN gets its turn, or the person signs in. */
void read_priority_note_screen(struct read_priority *priority, uint64_t now_ms);
/* Returns the kind of the next read that the person waits for. */
enum read_kind read_priority_take(struct read_priority *priority, uint64_t now_ms);

#endif
