/* Columns and sections of the education department's table of all schools. Any thread. */
#ifndef JOURNAL_REPORTS_TOTALS_COLUMNS_H
#define JOURNAL_REPORTS_TOTALS_COLUMNS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Answers have the columns in this order, and programs find them by name. */
enum totals_column_id {
    TOTALS_PUPILS,
    TOTALS_AT_START,
    TOTALS_CAME,
    TOTALS_LEFT,
    TOTALS_MOVEMENT_NOTE,
    TOTALS_CLASSES,
    TOTALS_CLASSES_SILENT,
    TOTALS_CALLED,
    TOTALS_ABSENT,
    TOTALS_ABSENT_PERCENT,
    TOTALS_ILL,
    TOTALS_ILL_PERCENT,
    TOTALS_BEFORE_CALLED,
    TOTALS_BEFORE_ILL,
    TOTALS_BEFORE_ILL_PERCENT,
    TOTALS_ABSENCE_NOTE,
    TOTALS_ASSESSED,
    TOTALS_EXCELLENT,
    TOTALS_GOOD,
    TOTALS_WITH_THREES,
    TOTALS_FAILING,
    TOTALS_NOT_ASSESSED,
    TOTALS_SUCCESSFUL,
    TOTALS_WITHOUT_THREES,
    TOTALS_SUCCESS_PERCENT,
    TOTALS_QUALITY_PERCENT,
    TOTALS_ESTIMATED,
    TOTALS_PERIODS,
    TOTALS_ENTRIES,
    TOTALS_ON_TIME,
    TOTALS_NEXT_DAY,
    TOTALS_EXTENDED,
    TOTALS_LATE,
    TOTALS_LATE_PERCENT,
    TOTALS_LESSONS_MISSING,
    TOTALS_JOURNAL_NOTE,
    TOTALS_SCHOOLS_READY,
    TOTALS_READY_ON_TIME,
    TOTALS_READY_LATE,
    TOTALS_NOT_READY,
    TOTALS_READINESS_NOTE,
    TOTALS_COLUMNS,
};

enum totals_kind {
    TOTALS_OF_PUPILS, /* A count that is hidden if it is based on few pupils. */
    TOTALS_OF_SCHOOL, /* A count that says nothing about any pupil. */
    TOTALS_PERCENT,   /* A ratio of two counts. No query returns it. */
    TOTALS_NOTE,      /* A text that the program writes, never a text by people. */
};

struct totals_column {
    const char *name, *group, *heading;
    enum totals_kind kind;
    /* A percent column is `part` divided by `whole`. A note column explains the count `whole`. */
    enum totals_column_id part, whole;
    int64_t alarming_from; /* A count or percent from here up is flagged as alarming. 0: never. */
};

extern const struct totals_column totals_columns[TOTALS_COLUMNS];

struct totals_section {
    const char *name, *title, *explanation;
    const uint32_t *columns;
    size_t count;
};

enum { TOTALS_SECTIONS = 5 };
extern const struct totals_section totals_sections[TOTALS_SECTIONS];

#endif
