/* What `verify` asks the nodes and its own rebuild. The questions come from the rebuild, so a node
 * cannot hide a page by leaving it out of a list.
 *
 * Threads: one. */
#ifndef CLI_AUDIT_COMPARE_QUESTIONS_H
#define CLI_AUDIT_COMPARE_QUESTIONS_H

#include "base/buffer.h"
#include "journal/reads/shared/reading.h"
#include "journal/reports/catalogue.h"
#include <zhurnal/v1/overall.pb-c.h>

/* They are asked in this order. */
enum question_kind {
    QUESTION_CLASS, /* The final marks of a class, as the views serve them. */
    QUESTION_SHEET, /* The same as the tables of reports serve them: the report `sheet`. */
    QUESTION_PAGE,
    QUESTION_DIARY,
    QUESTION_CARD,
    QUESTION_REPORT,
    QUESTION_KINDS
};

/* What a kind does not need is 0. */
struct question {
    enum question_kind kind;
    const char *report; /* Its name, which is part of the program. */
    uint64_t school, year, class_id, period, page, pupil;
    struct day_span days;
    bool is_of_present_year;
    uint64_t rank; /* The sample takes the lowest. */
};

struct question_choice {
    bool is_all;
    /* The same seed ranks the same questions first, also when the log has grown. */
    uint64_t seed;
};

/* Appends the school's struct question to an empty list. The reader's time says which year is the
 * present one. Returns a status. */
int questions_list(const struct journal_reader *reader, uint64_t school,
    struct question_choice choice, struct buffer *list);

/* A question as a call. It points into itself, so it may not move. */
struct question_call {
    struct reading_call local; /* A report has no function here. */
    union {
        ProtobufCMessage base;
        Zhurnal__V1__GetClassRequest of_class;
        Zhurnal__V1__GetPageRequest page;
        Zhurnal__V1__GetDiaryRequest diary;
        Zhurnal__V1__GetReportCardRequest card;
        Zhurnal__V1__RunReportRequest report;
    } request;
    struct report report;
    Zhurnal__V1__Argument arguments[REPORT_PARAMETERS_MAX], *argument_list[REPORT_PARAMETERS_MAX];
};
void question_make_call(
    const struct question *question, uint64_t min_index, struct question_call *call);

/* The answer to a question. Initialise it with question_answer_init(). */
struct question_answer {
    ProtobufCMessage *message; /* NULL: there is none. A report has the rows of all its parts. */
    struct bytes encoded;      /* Of a report: its first part. */
    struct arena arena;
    size_t row_room;
};
void question_answer_init(struct question_answer *answer);
/* Frees the message. The answer can be used again. */
void question_answer_clear(struct question_answer *answer);
/* Takes the answer, or the next part of a report. Returns a status. */
int question_answer_add(struct question_answer *answer, const struct question_call *call,
    struct bytes encoded, struct error *err);
/* The index that it is of. It must have a message. */
uint64_t question_answer_index(const struct question_answer *answer);
/* From which day on a page or a diary must be asked for again. 0: all is there. */
uint32_t question_answer_next_day(const struct question_answer *answer);

#endif
