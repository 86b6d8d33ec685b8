/* What the journal holds, from the answers of GetRoster. Memory and threads: see job.h.
 *
 * A fact is found by the kind of its event and up to two ids, of which the last or both may be 0:
 *
 *     persons, years, periods, subjects, classes, groups, pages    (its id)
 *     RoleGranted, RoleRevoked                                     (person, role)
 *     ClassShiftSet                                                (class)
 *     HalfYearMarksSet                                             (year, grade)
 *     CalendarDaySet                                               (day)
 *     ClassTeacherAssigned, ClassTeacherEnded                      (class, teacher)
 *     TeachingAssigned, TeachingEnded                              (page, teacher)
 *     TimetableSet                                                 (page)
 *     PageSignedOff                                                (period)
 *     PupilEnrolled, PupilMoved, PupilLeft                         (pupil)
 *     GuardianLinked, GuardianUnlinked                             (pupil, guardian)
 *     GroupJoined, GroupLeft                                       (pupil, group)
 *     IndividualPlanSet                                            (pupil, subject)
 *     YearDecided                                                  (pupil, year)
 *
 * An event that ends or changes another is listed under the kind of that one: PupilLeft under
 * PupilEnrolled, PersonUpdated under PersonRegistered. Facts that were corrected or voided are
 * listed too, so that an old file does not bring them back. Those of an undone import are not. */
#ifndef DOCUMENTS_IMPORT_MODEL_HOLDINGS_H
#define DOCUMENTS_IMPORT_MODEL_HOLDINGS_H

#include "documents/import/model/job.h"
#include "proto/short_names.h"
#include "proto/words/school_history.h"

typedef Zhurnal__V1__RosterFact held_fact;

struct holdings {
    Zhurnal__V1__GetRosterRequest request;
    Zhurnal__V1__Actor actor;
    bool is_whole;
    uint64_t index;
    uint32_t level;
    bool is_protected;
    /* The id of the latest entry of any import. It is taken from the first answer, because later
     * ones may show only a part of a newer import. */
    ProtobufCBinaryData last_load;
    const held_fact **facts; /* All facts of the answers. */
    size_t fact_count, fact_room;
    const Zhurnal__V1__Person **persons; /* All persons, also those merged into another. */
    size_t person_count, person_room;
    struct lookup lookup;
    struct lookup spans; /* The periods of enrolments, assignments and roles: holdings_given(). */
};

/* Returns false if the node is of an earlier release, which gives no enrolments or assignments. */
bool holdings_gives_spans(const Zhurnal__V1__GetRosterResponse *response);
void holdings_take(struct lists *l, const Zhurnal__V1__GetRosterResponse *response);

/* Returns a key that is unique to the event of this reference. */
struct lookup_key holdings_key_of_ref(const Zhurnal__V1__EventRef *ref);
/* Returns the key under which the fact of this event is listed. */
struct lookup_key holdings_key(const struct lists *l, const Zhurnal__V1__Event *event);
/* Returns a list of held_fact, in their recorded order. */
const struct lookup_item *holdings_all(
    const struct lists *l, uint32_t kind, uint64_t a, uint64_t b);
#define HOLDINGS_EACH(at, l, kind, a, b) LOOKUP_EACH (at, holdings_all(l, KIND(kind), a, b))
/* Like HOLDINGS_EACH, but only for the facts in force. */
#define IN_FORCE_EACH(at, l, kind, a, b)                                                         \
    for (const struct lookup_item *(at) = holdings_skip_gone(holdings_all(l, KIND(kind), a, b)); \
         (at) != NULL; (at) = holdings_skip_gone((at)->next))
const struct lookup_item *holdings_skip_gone(const struct lookup_item *at);
/* Returns the newest fact of exactly this kind that is in force, or NULL. */
const held_fact *holdings_find(const struct lists *l, uint32_t kind, uint64_t a, uint64_t b);
/* Returns the history of the school's names and time zones. It is empty before registration. */
struct school_history holdings_history(struct lists *l);
/* Returns the PageOpened facts in force of a class, group or pupil. Subject 0 means any. */
const struct lookup_item *holdings_pages_of(
    const struct lists *l, uint64_t owner, uint64_t subject);

static inline const Zhurnal__V1__Event *held_event(const held_fact *fact)
{
    return fact->fact->event;
}

static inline bool held_is_in_force(const held_fact *fact)
{
    return fact->gone_by == NULL;
}

static inline bool held_is_after(const held_fact *a, const held_fact *b)
{
    return a->index > b->index ||
        (a->index == b->index && a->fact->ref->event > b->fact->ref->event);
}

/* Whether the person's dismissal forbids an assignment that begins on this day and has no end. */
bool holdings_is_dismissed(const struct lists *l, uint64_t person, uint32_t from_day);

/* Returns NULL if nobody is registered with this id. */
const Zhurnal__V1__Person *holdings_person(const struct lists *l, uint64_t id);
/* Returns the id that has this person's records: another one if a merge has dropped this id. */
uint64_t holdings_kept_id(const struct lists *l, uint64_t id);
/* Whether the person has the role today, or will get it. */
bool holdings_has_role(const struct lists *l, uint64_t person, Zhurnal__V1__Role role);
/* Whether the person is the head today, and not only an acting one. */
bool holdings_is_head(const struct lists *l, uint64_t person);
/* Whether two-factor sign-in lets only the head, and no acting head, record or void this event. */
bool holdings_is_left_to_head(const struct lists *l, const Zhurnal__V1__Event *e);
/* Notes that the person is or will be head, deputy or secretary, for holdings_is_left_to_head(). */
void holdings_note_office(struct lists *l, uint64_t person);
/* Whether a role was ever granted to the person, also by an import that was undone. */
bool holdings_had_role(const struct lists *l, uint64_t person);
/* Returns a person who has the role today, `wanted` if possible. Returns 0 if nobody has it. */
uint64_t holdings_holder(const struct lists *l, Zhurnal__V1__Role role, uint64_t wanted);
bool holdings_is_taught(const struct lists *l, uint64_t page);
/* Whether a lesson was held on a page of this class, group or pupil. */
bool holdings_has_lessons(const struct lists *l, uint64_t owner);
/* The index of the last mark, absence or comment about the person, or 0. Needs takes_back. */
uint64_t holdings_last_record(const struct lists *l, uint64_t person);

/* Whether the person has a password, a message or the like, or wrote an entry. Needs takes_back. */
bool holdings_has_acted(const struct lists *l, uint64_t person);
/* Returns the facts of each GuardianLinked that the person has or had. */
const struct lookup_item *holdings_links_of(const struct lists *l, uint64_t guardian);
/* Returns one of the pupils to whom the person is or was linked, or 0. */
uint64_t holdings_child_of(const struct lists *l, uint64_t guardian);
/* Whether the last entry of this import was recorded, even if the import was undone since. */
bool holdings_was_finished(const struct lists *l, uint64_t import);
/* Whether the cluster has this feature level. Level 10 adds removing a person, bells of a shift and
 * days of a grade; 11 the council's decisions and why a pupil leaves; and 12 telephones. */
bool holdings_is_of_level(const struct lists *l, uint32_t level);

/* A pupil's time in a class or group, or the time of a teacher's assignment. */
struct held_span {
    uint64_t of;       /* The class, group or page. */
    uint32_t from, to; /* Both inclusive. `to` is 0 if it is open. */
    bool has_left;     /* The pupil left the school at its end, and did not move. */
};

struct held_spans {
    struct held_span *at;
    size_t count, room;
};

/* Returns the last span if it is open. Otherwise the result's `of` is 0. */
static inline struct held_span held_open_span(struct held_spans spans)
{
    return spans.count > 0 && spans.at[spans.count - 1].to == 0 ? spans.at[spans.count - 1]
                                                                : (struct held_span){0};
}

void holdings_add_span(struct lists *l, struct held_spans *spans, struct held_span span);
/* The class to which a PupilEnrolled or PupilMoved leads, or which a PupilLeft leaves. */
uint64_t holdings_class_in(const Zhurnal__V1__Event *e);
/* Updates `enrolments` by a planned PupilEnrolled, PupilMoved or PupilLeft. Archives of the first
 * format are computed with this function too, so a change affects them. */
void holdings_add_move(struct lists *l, struct held_spans *enrolments, const Zhurnal__V1__Event *e);
/* Returns the node's periods (Span), by the key of the fact that begins them. For roles, a = 0. */
const struct lookup_item *holdings_given(
    const struct lists *l, uint32_t kind, uint64_t a, uint64_t b);
/* Returns the enrolment periods of a pupil, sorted by day. */
struct held_spans holdings_enrolments(struct lists *l, uint64_t pupil);
/* Returns the spans of a TeachingAssigned, ClassTeacherAssigned or GroupJoined, by both ids. */
struct held_spans holdings_spans(struct lists *l, uint32_t kind, uint64_t a, uint64_t b);
/* Returns the pupil's last class, present or future; 0 after leaving, and for other people. */
uint64_t holdings_class_of(struct lists *l, uint64_t pupil);
/* Returns the event that has created the thing with this id, or NULL. Use the macros below. */
const void *holdings_thing(const struct lists *l, uint32_t kind, uint64_t id);
#define HOLDINGS_THING(l, Message, NAME, id) \
    ((const Zhurnal__V1__##Message *)holdings_thing(l, KIND(NAME), id))
#define holdings_year(l, id)    HOLDINGS_THING(l, SchoolYearOpened, SCHOOL_YEAR_OPENED, id)
#define holdings_period(l, id)  HOLDINGS_THING(l, PeriodDefined, PERIOD_DEFINED, id)
#define holdings_subject(l, id) HOLDINGS_THING(l, SubjectDefined, SUBJECT_DEFINED, id)
#define holdings_class(l, id)   HOLDINGS_THING(l, ClassFormed, CLASS_FORMED, id)
#define holdings_group(l, id)   HOLDINGS_THING(l, GroupFormed, GROUP_FORMED, id)
#define holdings_page(l, id)    HOLDINGS_THING(l, PageOpened, PAGE_OPENED, id)
/* Returns the destination of a PupilLeft; "" if it has none, or if the text is hidden. */
const char *holdings_destination(const held_fact *left);
/* Returns the YearDecided in force about admission to exams, or else about the year, or NULL. */
const Zhurnal__V1__Event *holdings_decision(
    const struct lists *l, uint64_t pupil, uint64_t year, bool is_admission);
/* The ClassShiftSet that applies to the class on this day, or NULL. */
const held_fact *holdings_shift_change(const struct lists *l, uint64_t class_id, uint32_t day);
/* Returns the class's shift on this day. As in ClassFormed, both 0 and 1 mean the first shift. */
uint32_t holdings_shift(const struct lists *l, const Zhurnal__V1__ClassFormed *class, uint32_t day);
/* Returns the first day of the class's school year, or 0 if there is no such class. */
uint32_t holdings_year_begins(const struct lists *l, uint64_t class_id);

/* These return names for notes, or "" if the journal has no such thing. */
const char *holdings_person_name(struct lists *l, uint64_t id);
const char *holdings_class_name(struct lists *l, uint64_t class_id);
const char *holdings_subject_name(const struct lists *l, uint64_t subject);
const char *holdings_page_name(struct lists *l, uint64_t page);
uint32_t holdings_born(const Zhurnal__V1__Person *person);

uint32_t holdings_day_after(uint32_t day, int days);

#endif
