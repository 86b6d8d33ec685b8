/* A school's name as a table of many schools shows it. Any thread. */
#ifndef JOURNAL_REPORTS_TOTALS_SCHOOL_NAME_H
#define JOURNAL_REPORTS_TOTALS_SCHOOL_NAME_H

/* Puts the usual abbreviations, such as «МБОУ», in the place of their words. A full official name
 * would take six lines, of which the first four are the same in each row. */
void school_name_abbreviate(char *name);

#endif
