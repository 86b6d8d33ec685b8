/* The set-up of the realistic school, in these files: school_set_up.c for persons, classes and
 * pages, and the others for what a school year needs beside them. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_SET_UP_H
#define TESTS_LIB_SCHOOL_SCHOOL_SET_UP_H

#include "tests/lib/school/school_model.h"

/* Each writes one entry of a step: the head, the deputy and the secretary act by these roles. */
void act_as_head(struct school *school);
void act_as_deputy(struct school *school);
void act_as_secretary(struct school *school);

/* school_set_up_year.c. `number` is that of the class, group or page. */
void set_up_periods(struct school *school, unsigned number, char *label);
void set_up_calendar(struct school *school, unsigned number, char *label);
void set_up_bells(struct school *school, unsigned number, char *label);
unsigned set_up_group_count(const struct school *school);
void set_up_groups(struct school *school, unsigned number, char *label);
void set_up_timetable(struct school *school, unsigned number, char *label);
void set_up_plan(struct school *school, unsigned number, char *label);

/* school_shifts.c and school_clubs.c. */
Zhurnal__V1__BellScheduleSet *set_up_add_bells(
    struct school *school, unsigned grade, unsigned from, unsigned to, unsigned slots);
void set_up_shifts(struct school *school, unsigned number, char *label);
void set_up_club(struct school *school, unsigned number, char *label);

#endif
