/* The subjects of the realistic school and their hours a week, within the legal limits for each
 * grade. Static tables. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_CURRICULUM_H
#define TESTS_LIB_SCHOOL_SCHOOL_CURRICULUM_H

#include <stdbool.h>

enum school_subject {
    SUBJECT_RUSSIAN,
    SUBJECT_READING,
    SUBJECT_LITERATURE,
    SUBJECT_NATIVE,
    SUBJECT_NATIVE_READING,
    SUBJECT_NATIVE_LITERATURE,
    SUBJECT_ENGLISH,
    SUBJECT_MATHEMATICS,
    SUBJECT_ALGEBRA,
    SUBJECT_GEOMETRY,
    SUBJECT_STATISTICS,
    SUBJECT_INFORMATICS,
    SUBJECT_WORLD,
    SUBJECT_HISTORY,
    SUBJECT_SOCIETY,
    SUBJECT_GEOGRAPHY,
    SUBJECT_BIOLOGY,
    SUBJECT_PHYSICS,
    SUBJECT_CHEMISTRY,
    SUBJECT_RELIGIONS,
    SUBJECT_CULTURES,
    SUBJECT_ART,
    SUBJECT_MUSIC,
    SUBJECT_CRAFT,
    SUBJECT_SPORT,
    SUBJECT_SAFETY,
    SUBJECT_PROJECT,
    SUBJECT_ELECTIVE,
    SUBJECT_COUNT,
};

/* Groups of subjects that one teacher can teach. */
enum school_department {
    DEPARTMENT_RUSSIAN,
    DEPARTMENT_NATIVE,
    DEPARTMENT_ENGLISH,
    DEPARTMENT_MATHEMATICS,
    DEPARTMENT_SOCIETY,
    DEPARTMENT_NATURE,
    DEPARTMENT_PHYSICS,
    DEPARTMENT_ARTS,
    DEPARTMENT_CRAFT,
    DEPARTMENT_SPORT,
    DEPARTMENT_PRIMARY, /* The class's own teacher in grades 1 to 4. */
};

struct school_subject_info {
    const char *name;
    enum school_department department;
    bool easy; /* Pupils get better marks in this subject. */
    bool homework;
    bool written; /* This subject has written works. */
    bool passed;  /* This subject has no numeric marks, only зачёт and незачёт. */
};

const struct school_subject_info *curriculum_subject(enum school_subject subject);

/* Returns the hours a week. 0: not taught in this grade. */
unsigned curriculum_hours(unsigned grade, enum school_subject subject);

/* Returns the department that teaches the subject in this grade. */
enum school_department curriculum_department(unsigned grade, enum school_subject subject);

#endif
