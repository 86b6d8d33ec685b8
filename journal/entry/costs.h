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
    /* For each event its verdict and offset, and for each row with its facts a verdicts_place. */
    COST_EVENT_VERDICT = 24,
    COST_EVENT_OFFSET = 4,
    COST_PLACE = 40,
    /* A fact, a row of facts and a bucket of a hash table, while they are in memory. */
    COST_FACT = 88,
    COST_ROW = 96,
    COST_BUCKET = 8,
    /* The buffers in which facts and verdicts are encoded before they are written. */
    COST_STORED_ROW = 2,
    COST_STORED_FACT = 99,
    COST_STORED_PLACE = 41,
    COST_STORED_VERDICT = 113,
    COST_STORED_EVENT_VERDICT = 31,
    /* The structs that are allocated to compute the means for final marks. */
    COST_TALLY = 32,
    COST_MEANS_SUMS = 40,
    COST_MEANS_PUPIL = 48,
    COST_MEANS_PAGE = 24,
    COST_MEANS_OWNER = 8,
    /* From level 10: an EntryCorrected expanded to a full event; each pupil of its attendance. */
    COST_RESTATED = 256,
    COST_RESTATED_PUPIL = 48,
    COST_HOMEWORK_PUPIL = 8, /* For each pupil whom a corrected homework names. */
    /* A protobuf message, and each list item, copied to replace the id of a merged person. */
    COST_RENAMED = 128,
    COST_RENAMED_ITEM = 8,
};

#endif
