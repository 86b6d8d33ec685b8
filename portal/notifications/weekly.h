/* Ends an e-mail with the school's checkpoint, at most once a week for each reader. So families
 * keep checkpoints where the district cannot reach them. Threads: that of the notifications. */
#ifndef PORTAL_NOTIFICATIONS_WEEKLY_H
#define PORTAL_NOTIFICATIONS_WEEKLY_H

#include "portal/notifications/unsent.h"

enum { WEEKLY_TEXT_SIZE = 900 };

/* Opens the file that says who got a checkpoint when. It is beside the file of signed settings, or
 * in memory if there is none. The caller closes it. -1: no e-mail gets a checkpoint. */
int weekly_open(const struct portal_config *config);

/* Writes the school's checkpoint as text for the end of this notification's e-mail. False, with out
 * empty: the reader got one in the last seven days, or the nodes sign none. */
bool weekly_text(int file, struct unsent *unsent, const Zhurnal__V1__NoticeRef *notification,
    char out[WEEKLY_TEXT_SIZE]);
/* Call this when the mail server has accepted an e-mail with a checkpoint. */
void weekly_note_sent(int file, uint64_t person);

#endif
