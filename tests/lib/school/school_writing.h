/* One entry of a page while it is written. The files that write lessons, marks and corrections
 * share this. Everything that is added is also counted in the expected content of the page. */
#ifndef TESTS_LIB_SCHOOL_SCHOOL_WRITING_H
#define TESTS_LIB_SCHOOL_SCHOOL_WRITING_H

#include "tests/lib/school/school_model.h"
#include "tests/lib/school/school_texts.h"

enum { MINUTE = 60 * 1000 };

struct writing {
    struct school *school;
    struct school_draft *draft;
    const struct school_action *action;
    const struct school_page *page;
    const struct school_subject_info *subject;
    unsigned grade;
    struct random_stream stream;
    struct school_expectation *expected;
    struct school_expectation nobody_looks; /* Takes the counts if that day is no longer kept. */
    char class_name[8];
    unsigned marks; /* In this entry. */
    bool homework;
};

/* school_writing.c: shared parts. */
const struct school_pupil *writing_pupil(const struct writing *w, unsigned number);
/* Fills in the numbers of the pupils who are present, at most CLASS_PUPILS_MAX, and returns how
 * many there are. */
unsigned writing_present(const struct writing *w, unsigned *present);
/* Returns what the texts of the lesson depend on. */
struct text_lesson writing_text_lesson(const struct writing *w);
/* Plans an action that refers to the event added last. */
struct school_action writing_follow_up(struct writing *w, enum action_kind kind, int64_t delay_ms);
bool writing_may_follow(const struct writing *w);
int64_t writing_correction_delay(struct random_stream *stream);
/* Returns the right form: отметка, отметки, отметок. */
const char *writing_marks_word(unsigned n);

/* school_marks.c */
bool writing_has_marks(const struct writing *w);
/* True if the plan of the page has a written work for this lesson. A day without marks has none. */
bool writing_is_work_due(const struct writing *w, unsigned lesson);
bool writing_has_work(const struct writing *w);
/* Adds a mark for the lesson, or for the work of the action. */
Zhurnal__V1__MarkSet *writing_add_mark(
    struct writing *w, const struct school_pupil *pupil, unsigned slot);
/* Counts a mark for the pupil's next final mark, in place of an old one. 0: no number. */
void writing_tally(struct writing *w, unsigned number, unsigned old_mark, unsigned new_mark);
void writing_set_lesson_marks(struct writing *w);
void writing_announce_work(struct writing *w);
void writing_set_work(struct writing *w);
void writing_work_marks(struct writing *w, char *label);

/* school_lesson.c */
void writing_lesson(struct writing *w, char *label);
void writing_lesson_rest(struct writing *w, char *label);
/* Adds the roll call with the masks of the action. */
void writing_add_attendance(struct writing *w);
void writing_add_homework(struct writing *w, const char *text);

/* school_correction.c */
void writing_correct_mark(struct writing *w, char *label);
void writing_void_mark(struct writing *w, char *label);
void writing_correct_homework(struct writing *w, char *label);
void writing_correct_attendance(struct writing *w, char *label);

#endif
