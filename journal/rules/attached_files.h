/* The files that a HomeworkHandedIn or a MessageSent names. Unlike those of homework they are
 * personal, and each must be on the nodes before its entry is accepted. */
#ifndef JOURNAL_RULES_ATTACHED_FILES_H
#define JOURNAL_RULES_ATTACHED_FILES_H

#include "journal/rules/validator.h"

enum { ATTACHED_FILES_MAX = 4 };

/* Refuses the entry and returns false if there are too many files, a file's name is not stored as a
 * personal text, or the actor has not uploaded one of the files. */
bool attached_files_check(
    struct validation *j, Zhurnal__V1__Attachment *const *files, size_t count);

#endif
