/* The journal on paper: pages, diaries, class lists, summary sheets, report cards and the like, as
 * HTML for A4.
 *
 * It does no I/O: see documents/document_calls.h.
 *
 * What is to be registered is recorded after all is read. So the number in the footer is that of
 * the entry. The last call asks for the checkpoint of the QR code; if it is refused, the paper has
 * none. Any thread, one at a time. */
#ifndef DOCUMENTS_PRINTOUT_PRINTOUT_H
#define DOCUMENTS_PRINTOUT_PRINTOUT_H

#include "base/uuid.h"
#include "documents/document_calls.h"
#include "documents/printout/printout_name.h"
#include "proto/words/words.h"
#include <zhurnal/v1/entry.pb-c.h>

/* From LEVEL_OF_SIGNATURES on, papers show signatures and days away. A paper as of an earlier level
 * keeps its form, because the journal holds its hash. */

struct printout_options {
    enum printout_kind kind;
    uint64_t id;     /* The page, pupil, class or year; of PRINTOUT_ASKED the school. */
    uint64_t period; /* 0: the one that `day` is in. */
    bool is_of_year; /* With period 0: the whole school year. */
    uint32_t day;    /* Any day of the diary's week, or of the period. 0: today. */
    int64_t now_ms;  /* Since 1970 UTC. */
    uint64_t school, person;
    uint64_t session; /* For AppendRequest. */
    Zhurnal__V1__Role role;
    uint64_t as_of;     /* The journal as it stood at this index. 0: at that of the first answer. */
    uint64_t min_index; /* No answer is older. */
    uint32_t level;     /* The paper has the form of this feature level. 0: of that at its index. */
    const char *address; /* Of the school's portal, for the QR code. Borrowed. NULL: unknown. */
    struct printout_name named; /* See printout_options_of_name(). */
    bool is_registered;
    /* Of what is registered. The same id is recorded once: if it was before, pages and diaries are
     * made as they stood then. */
    uint8_t entry_id[UUID_SIZE];
};

/* Orders the paper that a QR code names, as it stood then. It has no QR code itself. With
 * named.index set to 0 afterwards, it is the same paper of today.
 *
 * It fails with STATUS_CORRUPT if a restore has lost entries that it may show, with
 * STATUS_NOT_FOUND if there is no such paper or moment, and with STATUS_PRECONDITION at a node that
 * is too old. */
void printout_options_of_name(struct printout_options *options, const struct printout_name *name);
/* Whether its id is that of a class. */
bool printout_is_of_class(enum printout_kind kind);
/* Whether the role may register it. The journal judges that, too. */
bool printout_may_register(enum printout_kind kind, Zhurnal__V1__Role role);

/* Whether classes of this grade have the period. grade 0: any. */
bool printout_school_has_period(const Zhurnal__V1__PeriodDefined *period, uint32_t grade);

struct printout;

/* NULL: out of memory. */
struct printout *printout_create(const struct printout_options *options);
void printout_free(struct printout *printout);
struct document_calls *printout_calls(struct printout *printout);

/* ---- a finished paper ---- */

/* The whole document. before stands at the beginning of its body, and is the caller's own markup;
 * NULL: nothing. The caller frees the text. NULL: out of memory. */
char *printout_html(const struct printout *printout, const char *before);
/* Its documents alone, without style and QR codes. */
const char *printout_markup(const struct printout *printout);
/* The text inside <style>, for a Content-Security-Policy that names its hash. */
const char *printout_style(const struct printout *printout);
/* What it is, in words for people. */
const char *printout_title(const struct printout *printout);
/* What the hash is taken of. */
struct bytes printout_text(const struct printout *printout);
/* 0: it is not registered. */
uint64_t printout_index(const struct printout *printout);
/* It could not be registered, because the feature level knows no such paper. */
bool printout_awaits_level(const struct printout *printout);

/* ---- a finished paper that was ordered by its name ---- */

struct printout_description {
    char period[WORDS_NAME_SIZE]; /* «II четверть, 2026/27», or its days. */
    uint64_t index;
    char moment[WORDS_SIZE]; /* Of that index, by the journal and not by the code. */
    bool has_hidden;         /* A block or an erasure has taken a name or a text from it. */
};
void printout_describe(const struct printout *printout, struct printout_description *out);

struct printout_changes {
    bool differs;         /* In anything. */
    size_t changed_marks; /* They were corrected or removed. */
    size_t added_marks;
};
struct printout_changes printout_compare(const struct printout *then, const struct printout *now);

#endif
