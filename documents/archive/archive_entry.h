/* One entry as an archive stores it, and what both its writer and its checker must know of it.
 *
 *     index u64 ‖ size u32 ‖ payload ‖ size u32 ‖ the verdict's hashed bytes
 *
 * verify.py has the same rules, and reads entries in the same way: field by field. Pure. */
#ifndef DOCUMENTS_ARCHIVE_ARCHIVE_ENTRY_H
#define DOCUMENTS_ARCHIVE_ARCHIVE_ENTRY_H

#include "base/buffer.h"
#include "base/sha256.h"
#include <zhurnal/v1/entry.pb-c.h>

enum { ARCHIVE_PARTS_MAX = 1 << 16 };

struct archive_entry {
    uint64_t index;
    struct bytes payload; /* In the file `omitted`: the SHA-256 of the payload, texts erased. */
    struct bytes verdict;
};

/* Removes the first entry from *rest. False: it is truncated, or its verdict has a wrong size. */
bool archive_entry_take(struct bytes *rest, struct archive_entry *entry);
/* Both append to `out`, and return STATUS_OK or STATUS_NO_MEMORY. */
int archive_entry_put(const struct archive_entry *entry, struct buffer *out);
int archive_entry_put_verdict(const Zhurnal__V1__Verdict *verdict, struct buffer *out);

/* These read fields of the entry's verdict. Events count from 0. */
uint64_t archive_entry_school_index(const struct archive_entry *entry);
bool archive_entry_is_accepted(const struct archive_entry *entry);
size_t archive_entry_event_count(const struct archive_entry *entry);
uint8_t archive_entry_timeliness(const struct archive_entry *entry, size_t i, int64_t *due_at_ms);

void archive_entry_bare_hash(const struct archive_entry *entry, uint8_t hash[SHA256_SIZE]);
void archive_entry_leaf(
    const struct archive_entry *entry, const uint8_t bare[SHA256_SIZE], uint8_t leaf[SHA256_SIZE]);

/* True if the verdict shows that the entry sets nothing up: it had no effect, or each of its events
 * had a time limit, as lessons and marks have. A later year's archive keeps only its hash. */
bool archive_entry_may_be_omitted(const struct archive_entry *entry);

/* True if the entry was accepted, and opens this school year or a page of it. No earlier entry can
 * be about the year. If the entry has the SchoolYearOpened, *opened is set to it. */
bool archive_entry_opens(const struct archive_entry *entry, uint64_t year, struct bytes *opened);

/* Sets *changes_them if the entry hides (blocks) or erases personal texts, or voids a block. Adds
 * the entry's id to `blocks` if it has a block. Returns STATUS_OK or STATUS_NO_MEMORY. */
int archive_entry_note_blocks(
    const struct archive_entry *entry, struct buffer *blocks, bool *changes_them);

/* Which of an entry's numbered personal texts an archive keeps: those with a name or a date of
 * birth. The writer of an archive also adds the texts that its tables show. */
struct archive_names {
    size_t end; /* Texts from this number on are not names, whatever is_name says. */
    bool is_name[ARCHIVE_PARTS_MAX];
};
void archive_entry_names(const struct archive_entry *entry, struct archive_names *names);
void archive_names_add(struct archive_names *names, uint64_t part);
/* Whether text number `part` is in the struct archive_names. A callback for tree_leaf_erase(). */
bool archive_entry_is_name(void *names, size_t part);

/* A name that is erased in an entry. That is allowed only if a TextsBlocked names its person. It
 * covers merged ids too, so a PersonsMerged counts for both ids. Zero the lists before use. */
struct archive_erased_name {
    uint64_t person, entry;
};
struct archive_erasures {
    struct buffer names;   /* An array of struct archive_erased_name. */
    struct buffer blocked; /* An array of uint64_t: the persons whose names may be erased. */
};
/* Adds the entry's erased names and blocks. Overwrites *room. STATUS_OK or STATUS_NO_MEMORY. */
int archive_entry_note_erased(const struct archive_entry *entry, struct archive_names *room,
    struct archive_erasures *erasures);
/* Call after the last entry. Returns the first entry with a name erased without a block, or 0. */
uint64_t archive_erasures_find_unblocked(struct archive_erasures *erasures);
void archive_erasures_deinit(struct archive_erasures *erasures);

#endif
