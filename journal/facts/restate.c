#include "journal/facts/restate.h"

#include "journal/entry/costs.h"
#include "proto/short_names.h"

struct restated {
    Zhurnal__V1__Event event;
    union {
        Zhurnal__V1__MarkSet mark;
        Zhurnal__V1__LessonHeld lesson;
        Zhurnal__V1__HomeworkSet homework;
        Zhurnal__V1__AttendanceTaken roll;
        Zhurnal__V1__CommentAdded comment;
    };
};

/* NULL: the transaction has failed. */
static void *allocate(struct facts *facts, size_t size, size_t cost)
{
    void *memory = arena_alloc_as(facts->arena, size, cost);
    if (memory == NULL) {
        txn_fail(facts->txn, facts->arena->status);
    }
    return memory;
}

/* The kind of event that has such a value; 0: there is no value. */
static uint16_t kind_of(const Zhurnal__V1__EntryCorrected *corrected)
{
    switch ((int)corrected->value_case) {
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_MARK:
        return KIND(MARK_SET);
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_TOPIC:
        return KIND(LESSON_HELD);
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_HOMEWORK:
        return KIND(HOMEWORK_SET);
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_ATTENDANCE:
        return KIND(ATTENDANCE_TAKEN);
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_TEXT_PART:
        return KIND(COMMENT_ADDED);
    default:
        return 0;
    }
}

void restate_mark(Zhurnal__V1__MarkSet *set, const struct fact *fact, Zhurnal__V1__Mark *mark)
{
    zhurnal__v1__mark_set__init(set);
    set->pupil = fact->mark.pupil;
    set->slot = fact->slot;
    set->mark = mark;
    if (fact->mark.work != 0) {
        set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
        set->work = fact->mark.work;
    } else {
        set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_LESSON;
        set->lesson = fact->mark.lesson;
        set->weight = fact->mark.weight;
    }
}

static void put_topic(Zhurnal__V1__LessonHeld *held, const struct fact *fact, char *topic)
{
    zhurnal__v1__lesson_held__init(held);
    held->lesson = fact->lesson.lesson;
    held->page = fact->lesson.page;
    held->slot = fact->slot;
    held->plan_number = fact->lesson.plan_number;
    held->topic = topic;
}

static void put_homework(Zhurnal__V1__HomeworkSet *set, const struct fact *fact, char *text)
{
    zhurnal__v1__homework_set__init(set);
    set->lesson = fact->text.lesson;
    set->due_day = fact->text.due_day;
    set->text = text;
    set->work = fact->text.work;
}

static void put_comment(Zhurnal__V1__CommentAdded *added, const struct fact *fact, uint32_t part)
{
    zhurnal__v1__comment_added__init(added);
    added->pupil = fact->text.pupil;
    added->lesson = fact->text.lesson;
    added->text_part = part;
}

/* Whether `fact` is an absence or lateness in this attendance record. It may come from another
 * event, because feature level 1 corrected each pupil separately. */
static bool is_exception_of(const struct fact *fact, const struct fact *roll)
{
    return fact->kind == KIND(ATTENDANCE_TAKEN) && fact->attendance.pupil != 0 &&
        fact->attendance.code != 0 && fact->gone_index == roll->gone_index &&
        fact->gone_event == roll->gone_event;
}

/* The other pupils stay as they were. The corrected pupil comes last, or is left out if present. */
static bool put_roll(struct facts *facts, Zhurnal__V1__AttendanceTaken *taken,
    const struct fact *roll, Zhurnal__V1__AttendanceException *said)
{
    const struct fact_list list = facts_with_history(facts, ROW_LESSON, roll->attendance.lesson, 0);
    size_t room = 1;
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        room += is_exception_of(fact, roll);
    }
    zhurnal__v1__attendance_taken__init(taken);
    taken->lesson = roll->attendance.lesson;
    Zhurnal__V1__AttendanceException *next =
        allocate(facts, room * sizeof *next, room * COST_RESTATED_PUPIL);
    taken->exceptions = allocate(facts, room * sizeof(Zhurnal__V1__AttendanceException *), 0);
    if (next == NULL || taken->exceptions == NULL) {
        return false;
    }
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (is_exception_of(fact, roll) && fact->attendance.pupil != said->pupil) {
            zhurnal__v1__attendance_exception__init(next);
            next->pupil = fact->attendance.pupil;
            next->code = (Zhurnal__V1__AttendanceCode)fact->attendance.code;
            next->late_minutes = fact->attendance.late_minutes;
            taken->exceptions[taken->n_exceptions++] = next++;
        }
    }
    if (said->code != ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_UNSPECIFIED) {
        taken->exceptions[taken->n_exceptions++] = said;
    }
    return true;
}

static bool put_value(struct facts *facts, struct restated *r, const struct fact *fact,
    const Zhurnal__V1__EntryCorrected *corrected)
{
    switch ((int)r->event.kind_case) {
    case KIND(MARK_SET):
        restate_mark(r->event.mark_set = &r->mark, fact, corrected->mark);
        return true;
    case KIND(LESSON_HELD):
        put_topic(r->event.lesson_held = &r->lesson, fact, corrected->topic);
        return true;
    case KIND(HOMEWORK_SET):
        put_homework(r->event.homework_set = &r->homework, fact, corrected->homework);
        return true;
    case KIND(COMMENT_ADDED):
        put_comment(r->event.comment_added = &r->comment, fact, corrected->text_part);
        return true;
    default:
        return put_roll(facts, r->event.attendance_taken = &r->roll, fact, corrected->attendance);
    }
}

Zhurnal__V1__Event *restate(
    struct facts *facts, const Zhurnal__V1__Event *said, const struct fact *fact)
{
    assert(said->kind_case == KIND(ENTRY_CORRECTED));

    static const struct fact none;
    const Zhurnal__V1__EntryCorrected *corrected = said->entry_corrected;
    uint16_t kind = kind_of(corrected);
    struct restated *r =
        corrected->ref != NULL && kind != 0 ? allocate(facts, sizeof *r, COST_RESTATED) : NULL;
    if (r == NULL) {
        return NULL;
    }
    fact = fact != NULL && fact->kind == kind ? fact : &none;
    zhurnal__v1__event__init(&r->event);
    r->event.day = fact->day;
    r->event.occurred_at_ms = said->occurred_at_ms;
    r->event.replaces = corrected->ref;
    r->event.correction_reason = corrected->reason;
    r->event.correction_reason_part = corrected->reason_part;
    r->event.kind_case = kind;
    return put_value(facts, r, fact, corrected) ? &r->event : NULL;
}
