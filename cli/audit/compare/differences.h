/* Finds the rows in which a node's data differs from the auditor's own copy (the "rebuild"), within
 * one range of rows (a "piece"), and says what these rows are about.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_COMPARE_DIFFERENCES_H
#define CLI_AUDIT_COMPARE_DIFFERENCES_H

#include "journal/model/source.h"
#include "journal/row_piece.h"
#include "proto/codec/field_bytes.h"
#include "proto/words/words.h"

enum { DIFFERENCES_IN_PIECE = 10 };

/* Where people see the data of a row. */
enum shown_in {
    SHOWN_IN_CLASS,
    SHOWN_IN_SHEET,
    SHOWN_IN_PAGE,
    SHOWN_IN_DIARY,
    SHOWN_IN_CARD,
    SHOWN_IN_REPORT,
    SHOWN_IN_VIEWS, /* None of the places above, or an unknown place. */
    SHOWN_IN_KINDS
};

struct cell_value {
    enum {
        CELL_NOTHING,
        CELL_RECORD, /* A whole row or event that is missing or different on the other side. */
        CELL_PLAIN,  /* A mark or a number. */
        CELL_TEXT,   /* A text, which may contain a name. */
        CELL_HIDDEN, /* A text that is left out. */
    } kind;
    char text[WORDS_NAME_SIZE];
};

/* The location of a value. A field is 0 or empty if it is not known, or does not apply. */
struct cell_place {
    uint64_t school, class_id, subject, page, lesson, period;
    uint64_t pupil; /* This may also be an adult: see is_of_adult. */
    uint64_t entry; /* The index of the entry that the value comes from. */
    uint64_t row;   /* Identifies a row of a report table: the number in its first column. */
    uint32_t day, from_day, to_day;
    uint32_t event_kind;
    char table[WORDS_SIZE], column[WORDS_SIZE];
    char field[WORDS_SIZE]; /* What differs: "mark", "final_mark", a fact's field, or a column. */
};

struct difference {
    enum shown_in shown_in;
    uint64_t index;
    struct cell_place place;
    struct cell_value served, rebuilt;
    char row_texts[WORDS_NAME_SIZE]; /* The first texts of a row in a table of reports. */
    /* The names for the ids in `place`. A name is empty if `place` lacks that id. */
    char school_name[WORDS_NAME_SIZE], class_name[WORDS_NAME_SIZE], subject_name[WORDS_NAME_SIZE],
        pupil_name[WORDS_NAME_SIZE], period_name[WORDS_SIZE];
    bool is_of_adult;
    uint32_t nodes; /* A bit for each node with this difference. The caller sets it. */
};

/* The first differences found in one range of rows. */
struct differences {
    const struct row_piece *rebuilt;
    struct difference at[DIFFERENCES_IN_PIECE];
    size_t count;
};

/* The two pieces must begin at the same row, be read at the same index, and have different hashes.
 * So at least one difference is found, even if `served` is NULL because the node has not listed its
 * rows. `reader` reads the rebuild, and gives the names. */
void differences_find(const Zhurnal__V1__ListRowsResponse *served, const struct row_piece *rebuilt,
    const struct journal_reader *reader, struct differences *found);

/* Removes everything that may be the name of a person, or a text about a person. */
void difference_hide_texts(struct difference *difference);
/* Whether the values that differ are marks, of a lesson or of a period. */
bool difference_is_of_mark(const struct difference *difference);
bool difference_is_same(const struct difference *a, const struct difference *b);

/* ---- for fact_differences.c and table_differences.c ---- */

/* Two rows with one key. One may be NULL. Nothing in `served` can be trusted. */
struct row_pair {
    const Zhurnal__V1__StoredRow *served, *rebuilt;
    const Zhurnal__V1__StoredRow *named; /* `rebuilt`, or else `served`. Never NULL. */
};
/* Both functions take a difference of whole rows, and find more exactly what differs. */
void fact_differences_add(struct differences *found, struct row_pair pair, struct difference whole);
void table_differences_add(struct differences *found, struct row_pair pair, struct difference whole,
    struct bytes column_names);
/* Does nothing if `found` is already full. */
void differences_add(struct differences *found, const struct difference *difference);
/* Copies a text so that no control character or cut UTF-8 character gets into a report. */
void differences_set_text(char *out, size_t size, struct bytes text);

#endif
