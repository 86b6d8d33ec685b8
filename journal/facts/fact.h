/* A fact: what one accepted event says, as far as rules and searches need it. The event itself,
 * with all its texts, stays in the log, and `index` and `offset` lead to it.
 *
 * A fact is never changed. What is corrected or voided gets `gone_index`, and the correction is a
 * fact of its own. So reading the journal as of any index only compares two numbers
 * (fact_stood_at()).
 *
 * Facts are stored in rows (facts/facts.h). A row holds all that one question asks for: everything
 * recorded at a lesson, everybody who was ever in a class. One fact may be in several rows.
 *
 * Rows are packed by their words in memory (packed.h). They never leave the machine, and are made
 * again from the log where JOURNAL_SCHEMA changes. */
#ifndef JOURNAL_FACTS_FACT_H
#define JOURNAL_FACTS_FACT_H

#include <assert.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

/* What a row is about: its ids are in brackets. A new kind goes at the end, and may need a place in
 * fact_row_has_two_ids(), fact_row_is_single() or merges_concern(). */
enum fact_row_kind {
    ROW_SCHOOL = 1,   /* (): registration, UTC offsets, policies, dismissals, extended limits. */
    ROW_YEARS = 2,    /* (): school years and their periods. */
    ROW_CALENDAR = 3, /* (): days without lessons, bells, changes of shift. */
    ROW_SUBJECT = 4,  /* (subject) */
    ROW_CLASS = 5,    /* (class): its pupils, class teachers and summary sheets. */
    ROW_GROUP = 6,    /* (group): its pupils. */
    ROW_PAGE = 7,     /* (page): teachers, plan, timetable, sign-offs, unlocks, corrected works. */
    ROW_PAGES_OF = 8, /* (class, group or pupil): the pages opened for it. */
    ROW_PERSON = 9,   /* (person): names, roles, assignments, children, exemptions, excuses. */
    ROW_PUPIL = 10,   /* (pupil): his classes, groups and plans. Each mark asks for them. */
    ROW_DAYS =
        11, /* (ten days, page): lessons, what was cancelled or moved, homework due (days.h). */
    ROW_LESSON = 12,   /* (lesson): all that was recorded at it. */
    ROW_WORK = 13,     /* (work) */
    ROW_FINALS = 14,   /* (pupil, subject): final marks, and marks brought from elsewhere. */
    ROW_REMARK = 15,   /* (remark): an inspector's remark, and the answers to it. */
    ROW_MESSAGES = 16, /* (class or person, month): messages received, sent or read. */
    ROW_NODE = 17,     /* (node): its data directory. Stored under school id 0. */
    ROW_NAMED_BY = 18, /* (year or subject): the classes, groups and pages that name it. */
    ROW_ACCOUNT = 19,  /* (person): its passwords and codes. */
    ROW_LOGIN = 20,    /* (credential.login): who has or had this login. */
    /* Rows of the next three kinds keep only their newest fact. */
    ROW_SUBSCRIPTION =
        21,            /* (person, channel and device): a subscription, or an address's pause. */
    ROW_PRINTOUT = 22, /* (pupil, 0): who asks for a printed diary; (pupil, 1): printed. */
    ROW_NOTIFICATIONS = 23,    /* (): how far notifications are sent (NoticeProgress). */
    ROW_HOMEWORK_PUPILS = 24,  /* No facts, but whom a homework is for (homework.h). */
    ROW_ENDED_SESSIONS = 25,   /* (person, period of 30 days): the ended sessions. */
    ROW_MERGES = 26,           /* (): which ids are one person (merges.h). */
    ROW_WITNESSES = 27,        /* (): all that were ever recorded, and their ends. */
    ROW_CALENDAR_ADDRESS = 28, /* (person, pupil): only the newest CalendarAddressSet. */
    ROW_FILES = 29,            /* No facts, but the uploaded files (files/file_rows.h). */
    ROW_BLOCKS = 30,           /* (person or entry, type of that id): blocks of texts. */
    ROW_NEWEST_BLOCK = 31,     /* (event kind): only the newest TextsBlocked or TextsErased. */
    ROW_REQUESTS = 32,         /* (person): requests about this person's data, and the answers. */
    ROW_COURSES = 33,          /* (grade): which courses share an overall mark. */
    ROW_LAST_IMPORT = 34,      /* (): `ids` has the id of the last import entry (import_turns.h). */
    ROW_DIGESTS = 35,          /* (hour): its newest DigestProgress alone. */
    ROW_AUDITS = 36,           /* (): each AuditRecorded, and each printout for the founder. */
    ROW_CARDS = 37,            /* (person): its cards of codes. */
    ROW_DRAWS = 38,      /* (person, card's index): sessions that were asked for a card's code. */
    ROW_SESSIONS = 39,   /* (person, accounts_day()): SessionBegun and SessionConfirmed. */
    ROW_DISOWNED = 40,   /* (person): EntriesDisowned. */
    ROW_DISOWNINGS = 41, /* (period of 30 days): the whole school's EntriesDisowned. */
    ROW_AUTHORED = 42,   /* No facts, but each staff member's entries (authored.h). */
    ROW_RESETS = 43,     /* No facts, but each ClockReset's time (clock_resets.h). */
    ROW_PLANNED = 44,    /* (page): the works, such as tests, that are planned on it. */
    ROW_MESSAGE_ACTIONS = 45, /* (index of an entry): withdrawals and reminders of its messages. */
    ROW_HALF_YEARS = 46,      /* (year): which subjects are marked by half-years. */
    ROW_DAYS_TOLD = 47,       /* (): the newest DaysProgress. */
    ROW_ANSWERS = 48, /* (index of an entry, number of its event): the answers to that question. */
    ROW_PLACES = 49,  /* No facts, but the places of a question's choices (questions.h). */
    ROW_UNREACHED = 50,   /* (day, through_index): FamiliesUnreached. The newest one counts. */
    ROW_PHOTO_WORKS = 51, /* (page): its homework that wants photos. */
    ROW_KINDS,
};

struct fact_row {
    uint64_t school;
    enum fact_row_kind kind;
    uint64_t a, b; /* The ids that enum fact_row_kind lists in parentheses. An unused id is 0. */
};

enum { FACT_ROWS_MAX = 4 };
enum { FACT_EARLIER_MAX = 5 }; /* The marks of four quarters and of the year. */

/* The rows in which one fact is stored. A reference to its event leads to the first of them. */
struct fact_rows {
    uint64_t school;
    size_t count;
    struct fact_row at[FACT_ROWS_MAX];
};

struct fact {
    uint64_t index;      /* The index of the entry. */
    uint64_t gone_index; /* The entry that replaced or voided the fact. 0: it is in force. */
    int64_t recorded_at_ms;
    uint64_t author; /* The person who acted; 0: none. */
    uint32_t offset; /* The offset of the event's bytes in the entry's payload. */
    uint32_t day;    /* Event.day. */
    /* Each 8-byte word begins with the field that differs most between facts (packed.h). */
    uint16_t event; /* The event's number in the entry, from 1. */
    uint16_t kind;  /* The kind of the event: its field number in zhurnal.v1.Event. */
    uint8_t
        slot; /* The lesson's number in its day. In a mark: 1st or 2nd mark for a work. 0: none. */
    uint8_t timeliness;  /* A zhurnal.v1.Timeliness. */
    uint16_t gone_event; /* The event of gone_index that replaced or voided it. */
    union {
        uint64_t ids[2]; /* The first two ids of the struct in use. Mostly the row's a and b. */
        struct {
            uint64_t school;
            int32_t utc_offset_minutes;
        } school;
        struct {
            int64_t from_ms;
            int32_t minutes;
            bool is_from_level_12;
        } utc_offset;
        struct {
            uint32_t day_end_minutes, next_day_minutes;
            uint32_t checking_days, composition_days, refuse_after_days, marks_minimum;
            bool next_school_day;
        } policy;
        struct {
            uint64_t year;
            uint32_t first_day, last_day;
            uint8_t week_days;
        } year;
        struct {
            uint64_t period, year;
            uint32_t first_day, last_day;
            uint8_t period_kind, number, first_grade, last_grade;
        } period;
        struct {
            bool whole_school, no_lessons;
            uint8_t as_weekday;
            bool remote;
            /* From feature level 13 on, the day also affects shared groups and moved lessons. */
            bool is_from_level_13;
        } calendar;
        /* ClassFormed, ClassShiftSet, ClassClosed. */
        struct {
            uint64_t class_id, year;
            uint8_t grade, shift;
        } class_formed;
        struct {
            uint64_t subject;
            uint8_t scale;
            bool marked;
            uint8_t subject_kind; /* A zhurnal.v1.SubjectKind. */
        } subject;
        struct {
            uint64_t group, year;
            bool is_across; /* The group names several classes. */
        } group;
        /* PupilEnrolled, PupilLeft, PupilMoved, GroupJoined, GroupLeft. */
        struct {
            uint64_t pupil;
            uint64_t from, to; /* Classes or groups; 0: none. */
            /* Set in a PupilLeft from feature level 9 on: it cancels the pupil's later moves. */
            bool for_good;
            /* Set in a GroupJoined of feature level 13 or later: his class's calendar counts from
             * this day. */
            bool is_from_level_13;
        } move;
        struct {
            uint64_t page, owner, subject, year;
            uint8_t owner_kind; /* A Zhurnal__V1__PageOpened__OwnerCase. */
        } page;
        /* TeachingAssigned and ClassTeacherAssigned, and their ends. */
        struct {
            uint64_t person;
            uint64_t of; /* The page or the class. */
            uint32_t from_day, to_day;
        } assignment;
        /* RoleGranted, RoleRevoked, ActingHeadAppointed. */
        struct {
            uint64_t person, class_id;
            uint32_t from_day, to_day;
            uint8_t role;
        } role;
        /* PersonRegistered, PersonUpdated: the numbers of parts; 0 for an omitted field. */
        struct {
            uint64_t person;
            uint32_t surname, given_name, patronymic, birth_date, phone;
        } person;
        struct {
            uint64_t person, dropped;
            /* A class or group of the id that was merged away. Only merges.h's copies have it. */
            uint64_t owner;
        } merge;
        /* IndividualPlanSet, ExemptionSet. */
        struct {
            uint64_t pupil, subject;
            uint32_t from_day, to_day;
        } plan;
        struct {
            uint64_t pupil, year;
            uint8_t decision; /* A zhurnal.v1.YearDecision. */
        } decided;
        struct {
            uint64_t guardian, pupil;
            uint8_t guardian_kind;
            bool restricted;
        } guardian;
        struct {
            uint64_t lesson, page;
            uint32_t plan_number;
            uint32_t number; /* Its number as feature level 1 recorded it. 0: found by counting. */
        } lesson;
        /* LessonCancelled, LessonMoved, LessonRoomSet. */
        struct {
            uint64_t page;
            uint32_t to_day;
            uint8_t to_slot;
        } change;
        struct {
            uint64_t absent, substitute;
            /* If `page` is 0, all the absent teacher's pages are meant. The substitute records on
             * held_page, or on `page` if that is 0. */
            uint64_t page, held_page;
            uint32_t from_day, to_day;
        } substitution;
        struct {
            uint64_t person;
            uint32_t from_day, to_day;
        } away;
        struct {
            uint64_t person;
            uint32_t last_day, back_day;
        } dismissal;
        /* The attendance record itself has no pupil; each pupil who was absent or late has a fact
         * beside it. */
        struct {
            uint64_t lesson, page, pupil;
            uint16_t late_minutes;
            uint8_t code;   /* A zhurnal.v1.AttendanceCode. */
            bool other_day; /* The day differs from the lesson's. Only level 1 accepts it. */
        } attendance;
        struct {
            uint64_t pupil;
            uint32_t from_day, to_day;
            uint8_t reason;
        } excuse;
        /* HomeworkSet, NoteAdded, CommentAdded. */
        struct {
            uint64_t lesson, page;
            union {
                uint64_t pupil; /* The pupil of a comment. */
                uint64_t work;  /* For homework that asks for photos: the id of its work. */
            };
            uint32_t due_day; /* Only homework has a due day. */
            union {
                struct {
                    /* Only homework from before feature level 12 may announce a planned work. */
                    bool is_before_level_12 : 1;
                    uint32_t whole_offset : 31;
                };
                struct {
                    uint16_t answered_event;
                    bool again;
                    bool is_silent; /* The answer has no text. */
                };
            };
            union {
                /* For homework whose text comes from an EntryCorrected: the index of the entry
                 * whose HomeworkSet, at whole_offset, has the other fields. */
                uint64_t whole_index;
                /* For a comment: the entry of the HomeworkHandedIn that it answers, or 0. */
                uint64_t answered_index;
            };
        } text;
        struct {
            uint64_t lesson, page, pupil, work;
            uint8_t photos; /* 0: the family withdraws the work. */
            bool by_guardian;
        } handed_in;
        /* WorkSet, WrittenWorkChecked. */
        struct {
            uint64_t lesson, page, work;
            uint32_t finished_day;
            uint8_t work_kind, weight, marks;
            bool reweighed; /* It corrects a WorkSet, so marks may have the old weight. */
        } work;
        struct {
            uint64_t page;
            uint32_t due_day;
            uint8_t work_kind, weight;
        } planned;
        struct {
            uint64_t lesson, page, pupil, work; /* The lesson is the work's, where there is one. */
            uint8_t number, mark_kind, weight;
            bool other_day; /* The day is not the lesson's. Only feature level 1 accepts that. */
        } mark;
        /* FinalMarkSet, MarksBrought. */
        struct {
            uint64_t pupil, subject, period, page;
            uint8_t number, mark_kind; /* 0 where another school's sheet has no final mark. */
            bool of_lessons;           /* Another school's mark for a lesson, not a final one. */
        } final;
        /* A CoursesSet or a HalfYearMarksSet has one fact without a subject, and then one for each
         * subject. */
        struct {
            uint64_t year, subject;
            uint64_t carrier; /* The course on whose page the shared overall mark is set. */
            uint8_t grade;
            bool exam_for_all;
        } course;
        /* EarlierMarksCopied: final marks of an earlier grade. The last one is the year's mark. */
        struct {
            uint64_t pupil, subject, page;
            uint8_t grade, count;
            uint8_t mark_kinds[FACT_EARLIER_MAX], numbers[FACT_EARLIER_MAX];
        } earlier;
        /* One for each remark of an InspectionRecorded, and its answers. */
        struct {
            uint64_t remark, page;
            uint32_t due_day;
        } remark;
        /* PageSignedOff, UnlockGranted. */
        struct {
            uint64_t page, period;
            uint32_t to_day;
        } control;
        struct {
            uint64_t page, teacher;
            uint32_t from_day, to_day, due_day;
        } extension;
        /* SummarySheetIssued, YearClosed. */
        struct {
            uint64_t of; /* The class of the sheet, or the year that is closed. */
            uint64_t period;
            uint32_t revision;
        } closing;
        /* MessageSent, with a fact for each addressee and one for its author; MessageRead;
         * MessageWithdrawn; ReminderSent; DiaryAcknowledged; ChoiceMade, with the pupil in `of`. */
        struct {
            uint64_t of;            /* The class or person in whose row this fact is stored. */
            uint64_t message;       /* The index of the message that this fact refers to. */
            uint16_t message_event; /* The number of that message's event. */
            union {
                struct {
                    uint8_t audience; /* Who may read it: bits of enum message_audience. */
                    uint8_t role;     /* The zhurnal.v1.Role of the person `of`, or 0. */
                };
                uint16_t ends_answer; /* ChoiceMade: the position of the answer it ends, or 0. */
            };
            uint8_t author_role;
            bool is_of_work; /* `of` has written or got the message as a member of the staff. */
            bool is_for_families; /* The message names a class or pupils. */
            union {
                uint8_t choices; /* The number of choices in a MessageSent. 0: not a question. */
                uint8_t choice;  /* The choice of a ChoiceMade. */
            };
            union {
                uint32_t answer_by_day; /* The last day for answers to a MessageSent. */
                uint32_t message_day;   /* Not MessageSent: the day of the message referred to. */
            };
            union {
                uint64_t message_author;
                /* The child that a MessageSent is about (conversations.h), or 0. Call merges_kept()
                 * on it. It is not replaced after a merge, because copying the row for that would
                 * use memory that released feature levels have not counted. */
                uint64_t about;
            };
        } message;
        struct {
            uint64_t node;
            uint8_t directory[16];
        } node;
        struct {
            uint64_t person;
            uint64_t login[2]; /* The first 16 bytes of the login's HMAC. */
            int64_t expires_ms;
            bool one_time;
        } credential;
        /* SessionBegun, SessionConfirmed, SessionEnded, EntriesDisowned. */
        struct {
            uint64_t person, id;
            uint64_t from_index, to_index; /* The entries that the person denies. 0: no bound. */
            uint64_t card_index; /* The sign-in card whose code the session asks for, or 0. */
        } session;
        struct {
            uint64_t person, nonce;
            bool by_acting_head;
        } card;
        struct {
            uint32_t from_day;
            bool on;
        } protection;
        struct {
            uint64_t person;
            uint64_t since_index; /* Subscribed without a break since this entry. */
            uint8_t channel;
            uint8_t topics; /* Bits: 1 << zhurnal.v1.NoticeTopic. */
            uint8_t digest_topics, digest_hour;
            uint8_t device; /* Only push subscriptions use device, with_day_texts and session. */
            bool with_day_texts;
            uint64_t digest_index; /* The first daily digest begins after this entry. */
            uint64_t session;
        } subscription;
        struct {
            uint64_t person, subscription_index;
            uint32_t code;
            uint8_t channel;
        } address_rested;
        struct {
            uint64_t person, pupil;
            bool ended;
        } calendar_address;
        /* NoticeProgress, DigestProgress, DaysProgress, FamiliesUnreached. */
        struct {
            uint64_t through_index;
            uint8_t hour;
            uint32_t changed_day;
            uint64_t first_index; /* The through_index of the school's first DaysProgress. */
        } notifications;
        /* PrintoutRequested, PrintoutEnded, and the PrintoutIssued of a diary that was asked for.
         * The PrintoutIssued of a printout for the school's founder has pupil 0. */
        struct {
            uint64_t pupil;
            uint32_t to_day; /* The last day that a PrintoutIssued shows. */
            bool weekly;
        } printout;
        /* WitnessRecorded, WitnessEnded. */
        struct {
            uint8_t key[32]; /* Ed25519. */
        } witness;
        /* TextsBlocked, which hides personal texts. A TextsErased copies these facts. */
        struct {
            uint64_t person;       /* Whose texts are hidden. 0: anybody's. */
            uint64_t before_index; /* Hides only earlier entries. At most the block's index. */
            uint8_t entry_id[16];
            uint32_t number;    /* Counts the school's blocks, from 1. */
            uint8_t categories; /* Bits: 1 << zhurnal.v1.TextCategory. */
            uint8_t fact_count; /* In the event's first fact: how many it has. Else 0. */
            bool has_entry_id;
            /* Recorded at level 12 or later, so it hides more texts (erasure/text_uses.h). */
            bool is_of_level_12;
        } block;
        /* DataRequested, RequestAnswered. */
        struct {
            uint64_t requester; /* Who asks; 0: unknown. At the same offset as message.of. */
            uint64_t person;
            uint64_t index; /* In a RequestAnswered: the index of the request's entry. */
            uint16_t event; /* In a RequestAnswered: the request's number in that entry. */
            uint8_t request_kind, reason;
            uint32_t received_day;
        } request;
    };
};

static_assert(sizeof(struct fact) <= 96, "a lesson's row holds dozens of them");

/* Facts are compared and stored by their bytes, so the padding is cleared too. */
static inline void fact_clear(struct fact *fact)
{
    memset(fact, 0, sizeof *fact);
}

/* A row holds up to ten days of a page: 2026112 is from the 20th to the 29th. */
static inline uint32_t fact_ten_days(uint32_t day)
{
    return day / 10;
}

/* A row holds the messages of a month, such as 202611, because a person receives thousands. */
static inline uint32_t fact_month(uint32_t day)
{
    return day / 100;
}

/* Whether the fact was in force when the entry at index had been applied. Index 0: whether it is in
 * force now. */
static inline bool fact_stood_at(const struct fact *fact, uint64_t index)
{
    return index == 0 ? fact->gone_index == 0
                      : fact->index <= index && (fact->gone_index == 0 || fact->gone_index > index);
}

/* Like fact_stood_at(), but a reader of the past gets blocks and subscriptions as they are now. */
bool fact_counts_as_of(const struct fact *fact, uint64_t index);

/* Undoes the changes of entries after last_index in a row, and returns how many facts are left.
 * Blocks of texts are not changed, nor is a row that keeps only its newest fact. */
size_t fact_cut_row(enum fact_row_kind kind, struct fact *list, size_t count, uint64_t last_index);

static inline bool fact_row_equals(const struct fact_row *a, const struct fact_row *b)
{
    return a->a == b->a && a->b == b->b && a->kind == b->kind && a->school == b->school;
}

/* Returns a hash for tables in memory. Use its upper bits, which are mixed best. */
static inline uint64_t fact_row_hash(const struct fact_row *row)
{
    enum { HALF = 32 };
    const uint64_t odd = UINT64_C(0x9E3779B97F4A7C15);
    uint64_t hash = (row->school ^ row->kind) * odd;
    hash = (hash ^ hash >> HALF ^ row->a) * odd;
    return (hash ^ hash >> HALF ^ row->b) * odd;
}

/* Whether a row of this kind holds only its newest fact. */
static inline bool fact_row_is_single(enum fact_row_kind kind)
{
    return kind == ROW_SUBSCRIPTION || kind == ROW_PRINTOUT || kind == ROW_NOTIFICATIONS ||
        kind == ROW_CALENDAR_ADDRESS || kind == ROW_NEWEST_BLOCK || kind == ROW_LAST_IMPORT ||
        kind == ROW_DIGESTS || kind == ROW_DAYS_TOLD;
}

/* Whether rows of this kind are identified by both a and b, and not only by a. */
static inline bool fact_row_has_two_ids(enum fact_row_kind kind)
{
    return kind == ROW_DAYS || kind == ROW_FINALS || kind == ROW_MESSAGES || kind == ROW_LOGIN ||
        kind == ROW_ENDED_SESSIONS || kind == ROW_SUBSCRIPTION || kind == ROW_PRINTOUT ||
        kind == ROW_CALENDAR_ADDRESS || kind == ROW_BLOCKS || kind == ROW_DRAWS ||
        kind == ROW_SESSIONS || kind == ROW_ANSWERS || kind == ROW_UNREACHED;
}

/* Adds a row that has ids. It adds nothing if a is 0, or if the row is listed already: a teacher
 * who is his own substitute has one row, not two. */
void fact_rows_add(struct fact_rows *rows, enum fact_row_kind kind, uint64_t a, uint64_t b);
/* Adds a row of which a school has only one, such as ROW_SCHOOL. */
void fact_rows_add_one(struct fact_rows *rows, enum fact_row_kind kind);
/* Adds the ROW_DAYS row of the page that holds this day. It adds nothing if the page is 0. */
void fact_rows_add_days(struct fact_rows *rows, uint32_t day, uint64_t page);

/* For feature level 1 only: whether two facts of the same first row have the same key, such as one
 * pupil's mark for one work. The later fact then retires the earlier one. From level 2 on the rule
 * of each event refuses the later one instead. */
bool fact_clashes(const struct fact *a, const struct fact *b);

/* Whether the fact puts a pupil into, or takes him out of: a class; a group; one of the two. */
bool fact_is_class_move(const struct fact *fact);
bool fact_is_group_move(const struct fact *fact);
bool fact_is_move(const struct fact *fact);
/* Whether a fact of ROW_FINALS holds a final mark, and not only lesson marks of another school. */
bool fact_is_final_mark(const struct fact *fact);

/* Returns the day after (step 1) or before (-1). At feature level 1 an event may name an invalid
 * date. Then the neighbouring number is returned, which is good enough as a limit. */
uint32_t fact_day_beside(uint32_t day, int step);

#endif
