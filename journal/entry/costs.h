/* What the validator counts against JOURNAL_ARENA_LIMIT, in bytes. An entry that
 * reaches the limit is refused, so these numbers decide verdicts. They were the sizes of the
 * structs once, and stay as they are when a struct or the format of a row changes. Messages are
 * listed in messages.def.
 *
 * So a rule allocates by arena_alloc_as() and its like, with a number from here and never with
 * sizeof alone. A new rule adds its own numbers. */
#ifndef JOURNAL_ENTRY_COSTS_H
#define JOURNAL_ENTRY_COSTS_H

#if __SIZEOF_POINTER__ != 8
#error "zhurnal needs a machine with 64 bits, such as x86-64 or aarch64"
#endif

enum {
    /* The data of one entry: the verdicts and offsets of its events, and their places. */
    COST_EVENT_VERDICT = 24,
    COST_EVENT_OFFSET = 4,
    COST_PLACE = 40,
    /* Rows in memory. */
    COST_FACT = 88,
    COST_ROW = 96,
    COST_BUCKET = 8,
    /* The buffers for rows that are written. */
    COST_STORED_ROW = 2,
    COST_STORED_FACT = 99,
    COST_STORED_PLACE = 41,
    COST_STORED_VERDICT = 113,
    COST_STORED_EVENT_VERDICT = 31,
    /* The calculation of means for final marks. */
    COST_TALLY = 32,
    COST_MEANS_SUMS = 40,
    COST_MEANS_PUPIL = 48,
    COST_MEANS_PAGE = 24,
    COST_MEANS_OWNER = 8,
    /* From level 10 on: an EntryCorrected as a whole event, and each pupil of its attendance. */
    COST_RESTATED = 256,
    COST_RESTATED_PUPIL = 48,
    COST_HOMEWORK_PUPIL = 8, /* For each pupil whom that correction's homework names. */
    /* The copy of a message that names an id which a merge has dropped, and each item of a list. */
    COST_RENAMED = 128,
    COST_RENAMED_ITEM = 8,
};

#endif
