#include "journal/reads/roster_marks.h"

#include "journal/facts/days.h"
#include "journal/facts/restate.h"
#include "journal/rules/imports.h"
#include "proto/codec/values.h"
#include "proto/short_names.h"

/* These facts are many small messages, and a client decodes at most GUARD_MESSAGES_MAX in one
 * answer. So their bytes count several times. */
enum { SIZE_FACTOR = 3 };

struct telling {
    struct reading *reading;
    struct source *source;
    Zhurnal__V1__GetRosterResponse *out;
    size_t size;
    uint32_t kept_from;
};

/* ---- events ---- */

static Zhurnal__V1__Mark *new_mark(struct source *source, uint8_t kind, uint8_t number)
{
    Zhurnal__V1__Mark *mark = source_new(source, &zhurnal__v1__mark__descriptor);
    if (mark != NULL) {
        mark->mark_kind = (Zhurnal__V1__MarkKind)kind;
        mark->number = number;
    }
    return mark;
}

/* The facts of absent or late pupils directly follow the fact of the roll call. */
static void say_exceptions(struct source *source, const struct fact *fact, const struct fact *end,
    Zhurnal__V1__AttendanceTaken *taken)
{
    for (const struct fact *at = fact + 1;
         at < end && at->index == fact->index && at->event == fact->event; at++) {
        Zhurnal__V1__AttendanceException *exception =
            source_new(source, &zhurnal__v1__attendance_exception__descriptor);
        if (exception == NULL || !SOURCE_ADD(source, taken, exceptions, exception)) {
            return;
        }
        exception->pupil = at->attendance.pupil;
        exception->code = (Zhurnal__V1__AttendanceCode)at->attendance.code;
        exception->late_minutes = at->attendance.late_minutes;
    }
}

static void say_of_lesson(struct source *source, const struct fact *fact, const struct fact *end,
    Zhurnal__V1__RosterFact *told)
{
    Zhurnal__V1__Event *e = told->fact->event;
    if (fact->kind == KIND(LESSON_HELD)) {
        e->lesson_held->lesson = fact->lesson.lesson;
        e->lesson_held->page = fact->lesson.page;
        e->lesson_held->slot = fact->slot;
    } else if (fact->kind == KIND(WORK_SET)) {
        e->work_set->work = fact->work.work;
        e->work_set->lesson = fact->work.lesson;
        e->work_set->work_kind = (Zhurnal__V1__WorkKind)fact->work.work_kind;
        e->work_set->weight = fact->work.weight;
        e->work_set->marks = fact->work.marks;
    } else if (fact->kind == KIND(MARK_SET)) {
        restate_mark(e->mark_set, fact,
            told->veiled ? NULL : new_mark(source, fact->mark.mark_kind, fact->mark.number));
    } else if (fact->kind == KIND(ATTENDANCE_TAKEN)) {
        e->attendance_taken->lesson = fact->attendance.lesson;
        say_exceptions(source, fact, told->veiled ? fact : end, e->attendance_taken);
    } else if (fact->kind == KIND(HOMEWORK_SET)) {
        e->homework_set->lesson = fact->text.lesson;
    } else if (fact->kind == KIND(COMMENT_ADDED)) {
        e->comment_added->lesson = fact->text.lesson;
    } else if (fact->kind == KIND(NOTE_ADDED)) {
        e->note_added->lesson = fact->text.lesson;
    }
}

static void say_of_pupil(
    struct source *source, const struct fact *fact, Zhurnal__V1__RosterFact *told)
{
    Zhurnal__V1__Event *e = told->fact->event;
    if (fact->kind == KIND(FINAL_MARK_SET)) {
        e->final_mark_set->pupil = fact->final.pupil;
        e->final_mark_set->page = fact->final.page;
        e->final_mark_set->period = fact->final.period;
        e->final_mark_set->mark =
            told->veiled ? NULL : new_mark(source, fact->final.mark_kind, fact->final.number);
    } else if (fact->kind == KIND(MARKS_BROUGHT)) {
        e->marks_brought->pupil = fact->final.pupil;
        e->marks_brought->subject = fact->final.subject;
        e->marks_brought->period = fact->final.period;
        /* A mark that the actor may not see is sent empty, to show that there is a final mark. */
        e->marks_brought->final_mark = fact->final.mark_kind == 0 ? NULL
            : told->veiled                                        ? new_mark(source, 0, 0)
                           : new_mark(source, fact->final.mark_kind, fact->final.number);
    } else if (fact->kind == KIND(ABSENCE_EXCUSED)) {
        e->absence_excused->pupil = fact->excuse.pupil;
        e->absence_excused->from_day = fact->excuse.from_day;
        e->absence_excused->to_day = fact->excuse.to_day;
        e->absence_excused->absence_reason = (Zhurnal__V1__AbsenceReason)fact->excuse.reason;
    }
}

/* An actor who may not read pages learns only that a mark exists, unless he imported it. */
static bool tell(struct telling *t, const struct fact *fact, const struct fact *end)
{
    struct source *source = t->source;
    const struct read_rights *access = &t->reading->access;
    const ProtobufCFieldDescriptor *field =
        protobuf_c_message_descriptor_get_field(&zhurnal__v1__event__descriptor, fact->kind);
    Zhurnal__V1__RosterFact *told = source_new(source, &zhurnal__v1__roster_fact__descriptor);
    Zhurnal__V1__Fact *quote = source_new(source, &zhurnal__v1__fact__descriptor);
    Zhurnal__V1__Event *event = source_new(source, &zhurnal__v1__event__descriptor);
    void *message = field != NULL ? source_new(source, field->descriptor) : NULL;
    if (told == NULL || quote == NULL || event == NULL || message == NULL) {
        return false;
    }
    event->day = fact->day;
    event->kind_case = (Zhurnal__V1__Event__KindCase)fact->kind;
    event->mark_set = message; /* All members of the union are pointers to messages. */
    quote->event = event;
    quote->ref = source_ref(source, fact);
    told->fact = quote;
    told->index = fact->index;
    told->author = fact->author;
    told->imported = imports_made(fact);
    told->veiled = fact->author != access->person && !read_rights_to_all(access, READ_RIGHTS_PAGE);
    if (fact->gone_index != 0) {
        told->gone_by = source_ref(
            source, &(struct fact){.index = fact->gone_index, .event = fact->gone_event});
    }
    say_of_lesson(source, fact, end, told);
    say_of_pupil(source, fact, told);
    if (source->arena->status != STATUS_OK) {
        return false;
    }
    t->size += SIZE_FACTOR * protobuf_c_message_get_packed_size(&told->base);
    return SOURCE_ADD(source, t->out, facts, told);
}

/* ---- rows ---- */

static bool is_of_lesson(const struct fact *fact)
{
    return fact->kind == KIND(LESSON_HELD) || fact->kind == KIND(WORK_SET) ||
        fact->kind == KIND(MARK_SET) || fact->kind == KIND(HOMEWORK_SET) ||
        fact->kind == KIND(COMMENT_ADDED) || fact->kind == KIND(NOTE_ADDED) ||
        (fact->kind == KIND(ATTENDANCE_TAKEN) && fact->attendance.pupil == 0);
}

/* Adds all facts of an imported lesson to the answer. Of a teacher's lesson before the school began
 * to use this journal (kept_from), it adds only the LessonHeld. */
static bool tell_lesson(struct telling *t, struct fact_list list)
{
    bool is_copy = false;
    bool ok = true;
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        is_copy = is_copy || (fact->kind == KIND(LESSON_HELD) && imports_made(fact));
    }
    for (size_t i = 0; ok && i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        const bool is_wanted = is_copy ? is_of_lesson(fact)
                                       : fact->kind == KIND(LESSON_HELD) &&
                facts_in_force(&t->source->facts, fact) && fact->day < t->kept_from;
        ok = !is_wanted || tell(t, fact, list.at + list.count);
    }
    return ok;
}

/* Reports the page's first lesson that was recorded in this journal, and not imported. */
static bool tell_first_lesson(struct telling *t, const struct fact *opened)
{
    struct facts *facts = &t->source->facts;
    const struct fact *found = NULL;
    struct days days;
    struct fact_list list;
    uint32_t first;
    uint32_t last;
    uint32_t day;
    days_of_year(facts, opened->page.year, &first, &last);
    first = first > t->kept_from ? first : t->kept_from;
    if (first > last) {
        return true;
    }
    days_open(&days, facts, opened->page.page, first, last);
    while (found == NULL && days_next(&days, &day, &list)) {
        FOR_EACH_FACT_IN (held, facts, list, KIND(LESSON_HELD)) {
            found = imports_made(held) ? found : held;
        }
    }
    const bool ok = found == NULL || tell(t, found, found + 1);
    days_close(&days);
    return ok;
}

bool roster_marks_add(struct reading *reading, uint32_t kept_from, const struct fact_row *row,
    struct fact_list list, Zhurnal__V1__GetRosterResponse *out, size_t *size)
{
    struct telling t = {
        .reading = reading, .source = &reading->source, .out = out, .kept_from = kept_from};
    bool ok = row->kind != ROW_LESSON || tell_lesson(&t, list);
    for (size_t i = 0; ok && i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (row->kind == ROW_PAGE && fact->kind == KIND(PAGE_OPENED) &&
            facts_in_force(&t.source->facts, fact)) {
            ok = tell_first_lesson(&t, fact);
        } else if ((row->kind == ROW_FINALS && !fact->final.of_lessons) ||
            (row->kind == ROW_PERSON && fact->kind == KIND(ABSENCE_EXCUSED) &&
                read_rights_to_private(&reading->access, row->a))) {
            ok = tell(&t, fact, fact + 1);
        }
    }
    *size += t.size;
    return ok;
}

bool roster_marks_add_reference(struct reading *reading, const struct fact_row *row,
    const struct fact *fact, Zhurnal__V1__GetRosterResponse *out, size_t *size)
{
    struct telling t = {.reading = reading, .source = &reading->source, .out = out};
    if (!tell(&t, fact, fact + 1)) {
        return false;
    }
    Zhurnal__V1__Event *e = out->facts[out->n_facts - 1]->fact->event;
    uint64_t *id = values_place(&e->mark_set->base, row->kind == ROW_CLASS ? "class_id" : "page");
    if (fact->kind == KIND(INSPECTION_RECORDED)) {
        id = e->inspection_recorded->pages = arena_alloc(t.source->arena, sizeof *id);
        e->inspection_recorded->n_pages = id != NULL;
    }
    if (id != NULL) {
        *id = row->a;
    }
    *size += t.size;
    return t.source->arena->status == STATUS_OK;
}
