/* Records in the journal what the model of a seeded school says. A refusal fails the test. */
#ifndef TESTS_LIB_SEEDED_RECORD_H
#define TESTS_LIB_SEEDED_RECORD_H

#include "tests/lib/seeded/seeded.h"

/* Its people, classes and pages. */
void seeded_record_school(struct seeded *s);
/* Corrects the subjects that are not lessons. */
void seeded_record_kinds(struct seeded *s);
/* So many changes of the model from this one on, in one entry. */
void seeded_record_changes(struct seeded *s, unsigned first, unsigned count);
/* The change as it is now, in place of what was recorded of it. */
void seeded_record_correction(struct seeded *s, unsigned change);
void seeded_record_lesson(struct seeded *s, const struct model_record *record);

#endif
