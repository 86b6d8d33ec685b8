/* Cuts a sheet into tables, and gives each its class, subject, period, year, month, weekday, shift
 * and person. header.h finds the headers and rows, and says what a kind of table must define.
 *
 * A table begins at each header, and below each heading that says something. It inherits from the
 * table above it, and the first one from the names of the sheet and the file. A table to the right
 * of another inherits from that. Nothing is inherited across a heading that is not understood.
 * Memory and threads: see notes.h. */
#ifndef DOCUMENTS_TABLES_FINDER_H
#define DOCUMENTS_TABLES_FINDER_H

#include "documents/tables/header.h"
#include "documents/tables/title.h"

/* One table of a sheet. Rows are indexes into sheet->rows. */
struct found_table {
    const struct sheet *sheet;
    const enum table_row_kind *kinds; /* The kind of each row of the whole sheet. */
    size_t begin, end;         /* The row of its first heading, and the row after its last data. */
    size_t header, header_end; /* Header rows; equal if none. The table above may share them. */
    const struct header *head; /* The table's header, with the columns from table_kind.read. */
    bool is_first;             /* It is the first table of its sheet. */
    const char *heading;       /* The table's own headings, joined into one text, or "". */
    struct title_facts own;    /* What its own headings say. */
    struct title_facts facts;  /* `own`, plus what is inherited from earlier tables as a guess. */
    /* Like `facts`, but inherited even across a heading that is not understood. Only a hint. */
    struct title_facts above;
    /* The heading that is not understood, or NULL. It may be that of a table above. */
    const char *unknown;
    bool is_cut_off;         /* `unknown` is one of its own headings. */
    bool is_half_understood; /* A part of `unknown`'s heading was understood, but may be misread. */
    bool is_of_absences;     /* A heading is like «Ведомость пропусков». */
    bool names_marks;        /* Its own headings speak of marks. */
};

/* A zeroed struct is an empty list. */
struct found_tables {
    struct found_table *at;
    size_t count, room;
};

/* The questions about texts of a grid that only the user can explain. See markup/README.md. */
enum question_topic {
    ASK_HEADING,   /* A heading's text does not fit its role, such as a "day" that is no date. */
    ASK_UNCERTAIN, /* A heading is read as a class or as one lesson, but may mean something else. */
    ASK_SIGN,      /* An unknown sign among marks, such as «О» or «!». */
    ASK_DIGITS,    /* Is "33" one mark or two? Asked if the table's marks have one digit. */
    ASK_LESSON,    /* How does a lesson's text divide into subject, teacher, room and group? */
};

struct text_question {
    struct place place;
    uint8_t role;
    const char *text;
    bool is_optional; /* The reader continues without an answer. */
    enum question_topic topic;
    bool may_be_left_out; /* The proposed answer leaves the heading's values out. */
};
#define ANSWER_AS_WRITTEN "as-written"
#define ANSWER_NOTHING    "nothing" /* A sign means nothing, and the rest of its cell is read. */
#define ANSWER_APART      "apart"   /* Each digit is a mark. */

struct finder_options {
    struct title_subjects subjects;
    struct class_title class_title; /* The class of tables that name none. It may be zero. */
    bool skips_file_name;
    const struct table_choices *choices; /* The user's choices of what to read. May be NULL. */
    const struct markup_edits *edits;    /* The user's corrections of the markup. May be NULL. */
    bool has_captions_below;             /* The user has said that captions are below tables. */
    /* Returns the user's answer, or NULL. For a heading that is the role of its cells, the text
     * that it means, or ANSWER_AS_WRITTEN. May be NULL: then an unknown heading is an error. */
    const char *(*ask)(void *arg, const struct text_question *question);
    /* Is called if the captions of a sheet seem to be below their tables, and returns whether they
     * are. `caption` is the first of them. If this is NULL, they are taken to be below. */
    bool (*is_caption_below)(void *arg, const struct sheet *sheet, size_t row, const char *caption);
    void *arg;
};

/* Adds the tables of a sheet that have data. Returns false if it is a grid without a header. If the
 * sheet has a markup, the kind proposes it, the edits correct it, and the tables follow it. */
bool finder_find(struct found_tables *tables, const struct sheet *sheet,
    const struct table_kind *kind, const struct finder_options *options, struct notes *notes);

/* Returns the cells of a row as one text, such as «Предмет: История; 5А». */
const char *finder_row_text(const struct sheet *sheet, size_t row, struct notes *notes);

/* Returns a sheet with only the columns from `begin` to before `end`, and the rows for which
 * `keeps` is true; all if it is NULL. Places and choices are still those of the whole sheet. It is
 * used for tables that are side by side. Returns NULL if the arena is used up. */
const struct sheet *finder_part(
    const struct sheet *sheet, const bool *keeps, size_t begin, size_t end, struct notes *notes);

#endif
