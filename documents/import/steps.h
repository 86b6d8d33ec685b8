/* The steps by which lists_compare() plans a school, and the functions that they share. Memory and
 * threads: see model/job.h. */
#ifndef DOCUMENTS_IMPORT_STEPS_H
#define DOCUMENTS_IMPORT_STEPS_H

#include "documents/import/lists.h"
#include "documents/import/model/model.h"

/* The steps, in their order. */
void years_plan(struct lists *l);
void periods_plan(struct lists *l);
void subjects_plan(struct lists *l);
void classes_plan(struct lists *l);
void half_years_plan(struct lists *l);
void people_read_roster(struct lists *l);
void people_read_lists(struct lists *l);
void calendar_plan(struct lists *l);
void bells_plan(struct lists *l);
void match_prepare(struct lists *l);
void people_check(struct lists *l);
void match_people(struct lists *l);
void people_sort(struct lists *l);
void school_plan(struct lists *l);
void persons_plan(struct lists *l);
void pages_plan(struct lists *l);
void assignments_plan(struct lists *l);
void members_plan(struct lists *l);
void roster_plan_timetable(struct lists *l);
void persons_sum_up(struct lists *l);
/* Plans the school and its head. It runs after all steps, and only with lists_options.founds. */
void school_found(struct lists *l);
/* Runs instead of all steps if the answer is kind=groups. It changes no person and no class. */
void members_plan_alone(struct lists *l);

/* ---- people_read.c ---- */

/* Fills l->people. */
void people_read_sheets(struct lists *l);

/* ---- roster_sheets.c ---- */

/* Returns false, and reads nothing, if the sheets of l->book are not the tables of a roster. */
bool roster_read_sheets(struct lists *l);

/* ---- years.c ---- */

/* The values of `type` in academicSessions that mean a school year, for value_is(). */
#define YEARS_TYPE "schoolYear|учебный год"

/* Returns the file's year that includes this day, or NULL. */
struct list_year *years_find(const struct lists *l, uint32_t day);
/* Returns the year for rows that name none: the file's, else the journal's, else a new one. */
struct list_year *years_usual(struct lists *l);

/* ---- calendar.c ---- */

/* Returns the file's bell for a lesson of a class, or NULL. `class` is NULL for a group. */
const Zhurnal__V1__Bell *bells_in_file(
    const struct lists *l, const struct list_class *class, unsigned weekday, unsigned slot);

/* ---- classes.c ---- */

void subjects_plan_row(struct lists *l, struct roster_row *row);
/* Returns the class of this name in the file or the journal, or else plans a new one. */
struct list_class *classes_get(
    struct lists *l, struct list_year *year, const struct class_title *title, struct place place);
/* Reserves the id for a person, class or group of the file, which an event of this `kind` creates.
 * If another one has the id, reports an error and returns false. */
bool classes_claim_id(struct lists *l, uint32_t kind, uint64_t id, const struct place *place);
/* Returns false after an error, if the journal has the row's sourcedId in another school year. */
bool classes_check_year(struct lists *l, struct place place, uint64_t held, uint64_t wanted);
/* Returns the first grade that a field such as "09,10" names, or 0 if it has none from 1 to 12. */
unsigned classes_grade_of(struct lists *l, const char *text);

/* ---- half_years.c ---- */

/* If this is true, half_years_plan() needs the final marks of the journal. */
bool half_years_are_in_files(const struct lists *l);

/* ---- people.c ---- */

struct list_person *people_add(struct lists *l, struct place place, struct person_name name);
struct list_enrolment *people_enrol(
    struct lists *l, struct place place, struct list_person *person, struct list_class *where);
struct list_link *people_link(
    struct lists *l, struct place place, struct list_person *guardian, struct list_person *pupil);
/* Adds a note that has the person's name, class and date of birth. */
#define people_note(l, section, person, ...) \
    people_note_at(l, section, (person)->place, person, __VA_ARGS__)
#define people_note_at(l, section, place, person, ...) \
    people_name_in(job_note(l, section, place, __VA_ARGS__), person)
struct job_note *people_name_in(struct job_note *note, const struct list_person *person);
/* Returns the class that the user has given under the key `class`. Its grade is 0 if none. */
struct class_title people_usual_class(struct lists *l);
/* Returns the day that the user typed as the note's answer, or 0: then the question stays open. */
uint32_t people_typed_day(struct lists *l, struct job_note *note);
/* The first day of an enrolment, as far as the file specifies it. */
uint32_t people_first_day(const struct list_enrolment *enrolment);

/* ---- people_tables.c ---- */

/* Reads the sheets that are not tables of marks into l->people, using l->people_options. */
void people_tables_read(struct lists *l);
/* Shows in the preview that nothing is recorded for this person of l->people. */
void people_tables_leave_out(struct lists *l, const struct listed_person *person);

/* ---- match.c ---- */

/* Whether the journal has somebody of this name and date of birth. */
bool match_is_known(const struct lists *l, const struct list_person *person);

/* ---- pages.c ---- */

/* Whether the pupil is or was in a class, as a group or a page requires. If not, it adds a note. */
bool pages_has_class(struct lists *l, const struct list_person *pupil, struct place place);

/* ---- enrolments.c ---- */

void enrolments_leave(
    struct lists *l, struct place place, uint64_t pupil, uint64_t class_id, uint32_t day);
/* Returns false, after a note, if the enrolment's class is closed before this day. */
bool enrolments_is_open(struct lists *l, const struct list_enrolment *e, uint32_t day);
void enrolments_plan(struct lists *l, struct list_person *pupil);
/* Returns the day on which something takes effect if the file gives none: the year's first day, or
 * today if `has_begun`, so that lessons that were held are not changed. */
uint32_t enrolments_usual_day(const struct lists *l, const struct list_year *year, bool has_begun);

/* ---- guardians.c ---- */

/* Asks about a parent whose row says that a parent lost the rights. Returns whether to import. */
bool guardians_ask_barred(struct lists *l, struct list_link *link);
void guardians_plan(struct lists *l, struct list_person *pupil);
/* Returns the guardian whom this fact about a guardian link lets read the diary, or 0. */
uint64_t guardians_reader_by(const struct lists *l, const held_fact *fact);
/* Returns the text about guardians for the note on a pupil who is not in the files, or "". */
const char *guardians_of_missing(struct lists *l, uint64_t pupil);

/* ---- persons.c ---- */

/* Whether events may be planned for the row: it is not a duplicate, skipped or uncertain. */
bool persons_counts(const struct list_person *person);
/* Registers the person, or corrects the name. A second call does nothing. */
void persons_register(struct lists *l, struct list_person *person);

/* ---- preview.c ---- */

void job_digest(struct lists *l);

#endif
