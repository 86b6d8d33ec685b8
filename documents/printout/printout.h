/* Makes printouts: pages, diaries, class lists, summary sheets, report cards and the like, as HTML
 * for A4.
 *
 * It does no I/O: see documents/document_calls.h.
 *
 * A printout is registered after all its data is read, and its footer has the index of that entry.
 * The last call asks for the checkpoint of the QR code; if it is refused, the printout has none.
 * Any thread, one at a time. */
#ifndef DOCUMENTS_PRINTOUT_PRINTOUT_H
#define DOCUMENTS_PRINTOUT_PRINTOUT_H

#include "base/uuid.h"
#include "documents/document_calls.h"
#include "documents/printout/printout_name.h"
#include "proto/words/words.h"
#include <zhurnal/v1/entry.pb-c.h>

/* From feature level LEVEL_OF_SIGNATURES on, printouts show signatures and the days when a pupil
 * was not enrolled. Older printouts keep their form, because the journal records their hash. */

struct printout_options {
    enum printout_kind kind;
    uint64_t id;     /* The page, pupil, class or year. For PRINTOUT_ASKED it is the school. */
    uint64_t period; /* 0 means the period that contains `day`. */
    bool is_of_year; /* If `period` is 0, print the whole school year. */
    uint32_t day;    /* Any day of the diary's week, or of the period. 0: today. */
    int64_t now_ms;  /* Since 1970 UTC. */
    uint64_t school, person;
    uint64_t session; /* The session that the registering AppendRequest names. */
    Zhurnal__V1__Role role;
    uint64_t as_of;     /* The log index to show. 0: that of the first answer. */
    uint64_t min_index; /* No answer may be older than this log index. */
    uint32_t level; /* Print as at this feature level. 0: the level at the index that is shown. */
    const char *address;        /* The school's portal, for the QR code. Borrowed. NULL: unknown. */
    struct printout_name named; /* What a QR code names. Set by printout_options_of_name(). */
    bool is_registered;
    /* The id of the entry that records this printout. If an entry with this id exists already, no
     * second one is recorded, and pages and diaries show the journal as of that entry. */
    uint8_t entry_id[UUID_SIZE];
};

/* Sets the options for the printout that a QR code names, as it was then, but without a QR code.
 * Set named.index to 0 afterwards to get the same printout with today's data.
 *
 * The printout fails with STATUS_CORRUPT if a restore has lost entries that it may show, with
 * STATUS_NOT_FOUND if there is no such printout or moment, and with STATUS_PRECONDITION at a node
 * that is too old. */
void printout_options_of_name(struct printout_options *options, const struct printout_name *name);
bool printout_is_of_class(enum printout_kind kind);
/* Whether the role may register this kind of printout. The validator checks that too. */
bool printout_may_register(enum printout_kind kind, Zhurnal__V1__Role role);

/* Whether classes of this grade have the period. Grade 0 matches any period. */
bool printout_school_has_period(const Zhurnal__V1__PeriodDefined *period, uint32_t grade);

struct printout;

/* Returns NULL if memory ran out. */
struct printout *printout_create(const struct printout_options *options);
void printout_free(struct printout *printout);
struct document_calls *printout_calls(struct printout *printout);

/* ---- a finished printout ---- */

/* Returns the whole HTML. `before` is the caller's own markup for the beginning of the body, or
 * NULL. The caller frees the text. NULL: out of memory. */
char *printout_html(const struct printout *printout, const char *before);
/* Returns the HTML of the documents alone, without style and QR codes. */
const char *printout_markup(const struct printout *printout);
/* Returns the text inside <style>, so that a Content-Security-Policy can name its hash. */
const char *printout_style(const struct printout *printout);
const char *printout_title(const struct printout *printout);
/* Returns the plain text from which the hash is computed. */
struct bytes printout_text(const struct printout *printout);
/* Returns the index of the registering entry, or 0 if the printout is not registered. */
uint64_t printout_index(const struct printout *printout);
/* Whether the printout could not be registered because the feature level lacks its kind. */
bool printout_awaits_level(const struct printout *printout);

/* ---- a finished printout that was requested by its name ---- */

struct printout_description {
    char period[WORDS_NAME_SIZE]; /* For example «II четверть, 2026/27», or the days. */
    uint64_t index;
    char moment[WORDS_SIZE]; /* The time of that index, from the log and not the QR code. */
    bool has_hidden;         /* A name or a text in the printout is blocked or erased. */
};
void printout_describe(const struct printout *printout, struct printout_description *out);

struct printout_changes {
    bool differs;         /* The two printouts differ in any way. */
    size_t changed_marks; /* Marks that were corrected or removed. */
    size_t added_marks;
};
struct printout_changes printout_compare(const struct printout *then, const struct printout *now);

#endif
