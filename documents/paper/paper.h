/* The journal on paper: pages, diaries, class lists, summary sheets, report cards and the like, as
 * HTML for A4.
 *
 * It does no I/O: see documents/document_calls.h.
 *
 * What is to be registered is recorded after all is read. So the number in the footer is that of
 * the entry. The last call asks for the checkpoint of the QR code; if it is refused, the paper has
 * none. Any thread, one at a time. */
#ifndef PAPER_PAPER_H
#define PAPER_PAPER_H

#include "base/uuid.h"
#include "documents/document_calls.h"
#include <zhurnal/v1/entry.pb-c.h>

enum paper_kind {
    PAPER_PAGE,    /* A page of the journal in a period. */
    PAPER_DIARY,   /* A pupil's week. */
    PAPER_DIARIES, /* The same week of a whole class. */
    PAPER_ASKED,   /* The same week of all whose families wait for it on paper. */
    PAPER_LIST,    /* A class, today or on the nearest day of its year. */
    PAPER_SHEET,   /* Its final marks of a period; of a year with all periods in it. */
    PAPER_JOURNAL, /* Its list and all its pages in a period. */
    PAPER_CARD,    /* A pupil's report card, of the period's year or else of his last one. */
    PAPER_CARDS,   /* Those of a whole class. */
    PAPER_LEAVER,  /* A report card with the current marks, for the next school. */
    PAPER_COUNCIL, /* The pupils of a year by the council's decisions. */
    PAPER_KINDS,
};

struct paper_options {
    enum paper_kind kind;
    uint64_t id;     /* The page, pupil, class or year; of PAPER_ASKED the school. */
    uint64_t period; /* 0: the one that `day` is in. */
    bool is_of_year; /* With period 0: the whole school year. */
    uint32_t day;    /* Any day of the diary's week, or of the period. 0: today. */
    int64_t now_ms;  /* Since 1970 UTC. */
    uint64_t school, person;
    uint64_t session; /* For AppendRequest. */
    Zhurnal__V1__Role role;
    uint64_t as_of; /* Pages and diaries as they stood when this index had been applied. 0: now. */
    bool is_registered;
    /* Of what is registered. The same id is recorded once: if it was before, pages and diaries are
     * made as they stood then. */
    uint8_t entry_id[UUID_SIZE];
};

/* "page", "diary" … False: there is no such kind. */
bool paper_find_kind(const char *name, enum paper_kind *kind);
const char *paper_kind_name(enum paper_kind kind);
/* Whether its id is that of a class. */
bool paper_is_of_class(enum paper_kind kind);
/* Whether the role may register it. The journal judges that, too. */
bool paper_may_register(enum paper_kind kind, Zhurnal__V1__Role role);

/* Whether classes of this grade have the period. grade 0: any. */
bool paper_school_has_period(const Zhurnal__V1__PeriodDefined *period, uint32_t grade);

struct paper;

/* NULL: out of memory. */
struct paper *paper_create(const struct paper_options *options);
void paper_free(struct paper *paper);
struct document_calls *paper_calls(struct paper *paper);

/* ---- a finished paper ---- */

/* The whole document. before stands at the beginning of its body, and is the caller's own markup;
 * NULL: nothing. The caller frees the text. NULL: out of memory. */
char *paper_html(const struct paper *paper, const char *before);
/* The text inside <style>, for a Content-Security-Policy that names its hash. */
const char *paper_style(const struct paper *paper);
/* What it is, in words for people. */
const char *paper_title(const struct paper *paper);
/* What the hash is taken of. */
struct bytes paper_text(const struct paper *paper);
/* 0: it is not registered. */
uint64_t paper_index(const struct paper *paper);
/* It could not be registered, because the feature level knows no such paper. */
bool paper_awaits_level(const struct paper *paper);

#endif
