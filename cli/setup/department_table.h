/* department table. Threads: one. */
#ifndef CLI_SETUP_DEPARTMENT_TABLE_H
#define CLI_SETUP_DEPARTMENT_TABLE_H

#include "cli/common/command.h"
#include <zhurnal/v1/report.pb-c.h>

/* Asks until all schools are counted, and prints the table. Returns the exit code, which is
 * EXIT_REFUSED if the table lacks a school. */
int department_table_print(
    const struct context *context, Zhurnal__V1__GetTotalsRequest *request, bool is_book);

#endif
