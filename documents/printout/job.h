/* The state of a printout that is being made, which the files of this folder share.
 *
 * A printout consists of documents, each with its own hash: a class's diaries have one for each
 * pupil. Each source file requests the data of its documents by job_call(), and continues in the
 * function that takes the answer. The output of one such run is a section. */
#ifndef DOCUMENTS_PRINTOUT_JOB_H
#define DOCUMENTS_PRINTOUT_JOB_H

#include "base/arena.h"
#include "base/sha256.h"
#include "documents/printout/html.h"
#include "documents/printout/printout.h"
#include "proto/words/words.h"
#include <zhurnal/v1/journal.pb-c.h>

struct printout;

/* Handles a call's answer: makes the next call, or writes output and calls job_end_section(). */
typedef int (*job_take)(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err);

struct document {
    uint64_t of; /* The id of the page, pupil or class that the document is about. */
    uint32_t from_day, to_day;
    uint64_t period;        /* For a report card: any period of its year, or 0 if there is none. */
    const char *year_label; /* It is set for a report card, and for the council's lists. */
    uint8_t sha256[SHA256_SIZE];
    size_t page_begin; /* The offset in html.page at which the document's HTML begins. */
};

/* The sign-offs of the page, diary or list that is being written. It points into `replies`. */
struct signed_state {
    uint64_t index; /* The last signing that the section shows, or 0 if it shows none. */
    int64_t at_ms;  /* The time of the signing at `index`, or 0 if it is not known. */
    bool is_open;   /* A page of the section is not signed, or has changed. */
    Zhurnal__V1__Renamed **renamed;
    size_t renamed_count, renamed_room;
    /* If not 0: the signing's log index. The data, `school` and `period` are read as of it. */
    uint64_t drawn_at;
    const Zhurnal__V1__GetSchoolResponse *present_school;
    const Zhurnal__V1__PeriodDefined *present_period;
    int (*then)(struct printout *printout, struct error *err);
};

enum { DOCUMENTS_MAX = 1000 };

struct printout {
    struct printout_options options;
    Zhurnal__V1__Actor actor;
    struct arena lasting; /* This memory lasts until the printout is freed. */
    struct arena replies; /* This memory lasts for one page, diary or list. */

    struct document_calls calls;
    job_take take;
    /* Called if the actor may not make this call. If it is NULL, the printout fails instead. */
    int (*without)(struct printout *printout, struct error *err);

    const Zhurnal__V1__GetSchoolResponse *school; /* The school in the period's year. */
    uint32_t today;                               /* In the school's time zone. */
    uint32_t level; /* The feature level that decides the wording. 0: the node is too old to say. */
    size_t years_tried;
    const Zhurnal__V1__PeriodDefined *period; /* NULL: not known yet, or the printout has none. */
    struct signed_state signed_state;

    uint64_t ids[DOCUMENTS_MAX]; /* The pupils or pages of a class that are to be printed. */
    size_t id_count, next_id;
    /* The sign-offs of a journal's pages. They are costly to get, so `lasting` keeps them. */
    const Zhurnal__V1__GetControlResponse *controls[DOCUMENTS_MAX];
    size_t control_count;

    struct html html;  /* The bodies of all documents. */
    size_t text_begin; /* Where the current document begins in html.text. */
    size_t page_begin; /* Where the current document begins in html.page. */
    struct document documents[DOCUMENTS_MAX];
    size_t document_count;
    char title[WORDS_NAME_SIZE]; /* The title of the file. */
    char *style;                 /* The CSS. It is set after all documents are written. */
    uint64_t index;
    int64_t recorded_at_ms;
    uint64_t read_index;    /* The highest log index that any reply has reported. */
    uint64_t as_of;         /* All data is read as of this index. 0: it is not known yet. */
    const char *checkpoint; /* A signed note that covers the printout, in an arena, or NULL. */
    uint32_t revision;      /* The revision number of a summary sheet. */
    uint64_t epoch, size;   /* The epoch and the tree size of the checkpoint. */
    bool is_revision_known;
    bool awaits_level;
    bool is_again; /* The printout was registered before. */

    /* The private state of the source file that makes the current section. */
    void *work;
};

/* Makes an empty request in an arena. All requests begin with actor and school. job_call() sets
 * these two, and also as_of_index if that is still 0. */
#define JOB_NEW(printout, type) ((void *)job_new((printout), &zhurnal__v1__##type##__descriptor))
ProtobufCMessage *job_new(struct printout *printout, const ProtobufCMessageDescriptor *type);
/* Makes this request the next call. take() will get its answer. Returns a status. */
int job_call(struct printout *printout, void *request, job_take take);

int job_begin(struct printout *printout);
/* Queues one more page or diary, to be printed after this section. */
void job_add_id(struct printout *printout, uint64_t id);
/* Ends a page, diary, list or sheet, and goes on to the next one or to the end. Do not use the
 * section's answers afterwards. */
int job_end_section(struct printout *printout, struct document document, struct error *err);
/* Sets the title of the file. Only the first call has an effect. */
void job_set_title(struct printout *printout, const char *about, const char *more);
/* Writes the name of pupil i of a list, with the days on which the pupil joined and left it. */
void job_put_name(
    struct printout *printout, Zhurnal__V1__PagePupil *const *pupils, size_t count, size_t i);
/* Whether the enrolment period includes any of these days. */
bool job_enrolment_meets(const Zhurnal__V1__Span *enrolment, uint32_t from_day, uint32_t to_day);
/* Writes lines for a handwritten signature. name may be NULL. */
void job_sign(struct printout *printout, const char *position, const char *name);
/* Like job_sign(), for a person who may have been renamed since a signing. */
void job_sign_person(
    struct printout *printout, const char *position, uint64_t person, const char *name);

/* ---- school.c: what GetSchool says ---- */

/* Finds the year of the period or day, and then calls then(). */
int printout_school_ask(
    struct printout *printout, int (*then)(struct printout *printout, struct error *err));
/* Returns the school's name for a document that ends on this day. */
const char *printout_school_name(const struct printout *printout, uint32_t last_day);
/* Whether the school has got a new name, recorded in advance, since the last entry shown. */
bool printout_school_has_new_name(const struct printout *printout);
int32_t printout_school_offset(const struct printout *printout, int64_t at_ms);
/* Returns the class, or NULL if the printout's year has no such class. */
const Zhurnal__V1__ClassFormed *printout_school_class(
    const struct printout *printout, uint64_t class_id);
/* Sets printout->period if it is not known yet. Grade 0 means any grade. */
int printout_school_choose_period(struct printout *printout, uint32_t grade, struct error *err);
const Zhurnal__V1__PeriodDefined *printout_school_find_period(
    const struct printout *printout, uint64_t period);
/* Returns the school year, or an empty one if it is unknown. id 0: that of the printout's day. */
const Zhurnal__V1__SchoolYearOpened *printout_school_year(
    const struct printout *printout, uint64_t id);
/* Returns the day as of which the class list shows its pupils. */
uint32_t printout_school_class_day(const struct printout *printout);
/* Whether the subject is marked by half-years in that grade, and the period is quarter I or III. */
bool printout_school_skips_mark(const struct printout *printout,
    const Zhurnal__V1__PeriodDefined *period, uint32_t grade, uint64_t subject);
/* Writes which subjects of the grade are marked by half-years, if any. subject 0: all subjects. */
void printout_school_write_half_years(struct printout *printout, uint32_t grade, uint64_t subject);
/* Returns the subject's definition, or NULL if there is no such subject. */
const Zhurnal__V1__SubjectDefined *printout_school_subject(
    const struct printout *printout, uint64_t subject);
bool printout_school_is_marked(const struct printout *printout, uint64_t subject);
/* Below feature level 13, every subject has the kind of ordinary lessons. */
Zhurnal__V1__SubjectKind printout_school_subject_kind(
    const struct printout *printout, uint64_t subject);
uint32_t printout_school_week_days(const struct printout *printout);
/* These return texts such as «7Б» and «2026/27». */
const char *printout_school_class_name(struct printout *printout, uint64_t class_id);
const char *printout_school_year_label(const struct printout *printout);

/* ---- redraw.c ---- */

/* Writes the figure with the QR code of document i. Returns false if memory ran out. */
bool redraw_write_code(const struct printout *printout, size_t i, FILE *out);
/* Finds the index of the printout that a QR code names, and then calls job_begin(). */
int redraw_begin(struct printout *printout);
/* Sets the error that the node is too old, and returns its status. */
int redraw_refuse_old_node(struct error *err);

/* ---- signature.c: what GetControl says ---- */

/* Calls GetControl for the signatures of the page in this period. Period 0 means all periods. */
int signature_ask(struct printout *printout, uint64_t page, uint64_t period, job_take take);
/* Returns the page's signature for this period, or NULL if the page is not signed for it. */
const Zhurnal__V1__PeriodLock *signature_find(const struct printout *printout,
    const Zhurnal__V1__GetControlResponse *control, const Zhurnal__V1__PeriodDefined *period);
/* Gives the signatures that the page shows to signed_state_note(). False: out of memory. */
bool signature_note(struct printout *printout, const Zhurnal__V1__GetControlResponse *control);
/* Writes who has signed the page and when, and whether it has changed since. */
void signature_write(struct printout *printout, const Zhurnal__V1__GetControlResponse *control);

/* ---- signed_state.c: a section as it was signed ---- */

/* Notes a sign-off that the section shows, or whose marks it shows. False: out of memory. */
bool signed_state_note(struct printout *printout, const Zhurnal__V1__PeriodLock *lock);
/* Whether one of the page's signatures by a person is no later than `lock`, which may be NULL. */
bool signed_state_was_signed(
    const Zhurnal__V1__GetControlResponse *control, const Zhurnal__V1__PeriodLock *lock);
/* Counts the section as unsigned unless this page is signed. lock: for its period, or NULL. */
void signed_state_require(struct printout *printout, const Zhurnal__V1__GetControlResponse *control,
    const Zhurnal__V1__PeriodLock *lock);
/* If the current section is signed and unchanged since, sets drawn_at to the signing's index; the
 * caller must then read its data again, as of that index. In both cases it calls then(). */
int signed_state_enter(struct printout *printout, uint64_t year,
    int (*then)(struct printout *printout, struct error *err), struct error *err);
void signed_state_leave(struct printout *printout);
/* Whether the result is of a period after the year, like exams, and so uses current data. */
bool signed_state_is_later(
    const struct printout *printout, const Zhurnal__V1__SubjectResult *result);
/* Returns the class as it was signed, with the current exams and overall marks. NULL: no memory. */
const Zhurnal__V1__GetClassResponse *signed_state_class(struct printout *printout,
    const Zhurnal__V1__GetClassResponse *then, const Zhurnal__V1__GetClassResponse *now);

/* ---- names.c: names that may have changed since a signing ---- */

#define NAME_CHANGED " (имя изменено)"

struct named {
    Zhurnal__V1__Renamed__OfCase of;
    uint64_t id;
    const char *name; /* The name as the node has returned it. */
};
#define NAMED(of, id, name) ((struct named){ZHURNAL__V1__RENAMED__OF_##of, (id), (name)})
/* A fixed text to print instead of a pupil whom the page does not name. It is never renamed. */
#define NAMED_NOBODY(words) ((struct named){.name = (words)})
/* Returns the name of the pupil in a row. If the row's name is NULL, it is «Вне списка». */
struct named names_of_row(const Zhurnal__V1__PagePupil *row);

enum name_form { NAME_WHOLE, NAME_SHORT /* Without the patronymic. */, NAME_INITIALS };

void names_put(struct printout *printout, struct named named, enum name_form form);
void names_put_signer(struct printout *printout, const Zhurnal__V1__PeriodLock *lock);
void names_put_owner(
    struct printout *printout, const Zhurnal__V1__PageSummary *page, const char *name);
void names_put_class(struct printout *printout);
/* Gives pupils whose name at signing is now hidden their present name, and sorts the list again. */
void names_place_hidden(
    const struct printout *printout, Zhurnal__V1__PagePupil **pupils, size_t count);

/* ---- decision.c: what GetYearResults says ---- */

/* Calls GetYearResults. class_id and pupil may be 0. */
int decision_ask(
    struct printout *printout, uint64_t year, uint64_t class_id, uint64_t pupil, job_take take);
/* Returns the decision about the year, or else about the exams, or NULL if there is none. */
const Zhurnal__V1__YearDecided *decision_last(const Zhurnal__V1__PupilYear *pupil);
/* Writes, for example, «перевести в 8 класс условно». grade: the pupil's current one; 0: any. */
void decision_write(struct html *html, Zhurnal__V1__YearDecision decision, uint32_t grade);
/* Both cover the open debts, and settled ones too if they were the ground of the decision `of`. */
bool decision_has_debts(const Zhurnal__V1__PupilYear *pupil, const Zhurnal__V1__YearDecided *of);
void decision_write_debts(
    struct html *html, const Zhurnal__V1__PupilYear *pupil, const Zhurnal__V1__YearDecided *of);

/* ---- the kinds of printouts: each has its own file ---- */

int page_ask(struct printout *printout, uint64_t page, struct error *err);
int diary_ask(struct printout *printout, uint64_t pupil, struct error *err);
/* Asks which pupils' families are waiting for a printed diary of the week. */
int diary_ask_whose(struct printout *printout);
int list_ask(struct printout *printout, struct error *err);
int sheet_ask(struct printout *printout, struct error *err);
int card_ask(struct printout *printout, uint64_t pupil);
/* Asks which pupils are in the class at the end of its year. */
int card_ask_whose(struct printout *printout, struct error *err);
int council_ask(struct printout *printout);
int founder_ask(struct printout *printout);
extern const char founder_css[];

#endif
