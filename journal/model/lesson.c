#include "journal/model/lesson.h"

#include "journal/facts/handed_in.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "journal/model/planned_works.h"
#include "journal/model/work_checking.h"
#include "proto/short_names.h"

#include <assert.h>

struct viewing {
    struct source *source;
    Zhurnal__V1__PageLesson *lesson;
    struct fact_list facts;    /* The facts of the lesson. */
    const struct fact *opened; /* The PageOpened of its page. */
    uint64_t pupil;            /* 0 means all pupils. */
};

/* Returns how often a fact was corrected: the number of its earlier versions. */
static uint32_t corrections_of(struct fact_list list, const struct fact *fact)
{
    uint32_t count = 0;
    for (size_t i = (size_t)(fact - list.at); i > 0; i--) {
        const struct fact *before = &list.at[i - 1];
        if (before->gone_index == fact->index && before->gone_event == fact->event &&
            before->kind == fact->kind) {
            fact = before;
            count++;
        }
    }
    return count;
}

/* ---- homework ---- */

const struct fact *reading_work_of(struct source *source, const struct fact *homework)
{
    if (homework->text.work == 0) {
        return NULL;
    }
    FOR_EACH_FACT (work, &source->facts, ROW_LESSON, homework->text.lesson, KIND(WORK_SET)) {
        if (work->work.work == homework->text.work) {
            return work;
        }
    }
    return NULL;
}

Zhurnal__V1__PageHomework *reading_homework(struct source *source, const struct fact *fact)
{
    Zhurnal__V1__PageHomework *homework = arena_alloc(source->arena, sizeof *homework);
    if (homework == NULL) {
        return NULL;
    }
    zhurnal__v1__page_homework__init(homework);
    const Zhurnal__V1__Event *event = source_event(source, fact);
    homework->ref = source_ref(source, fact);
    homework->recorded_at_ms = fact->recorded_at_ms;
    if (event->kind_case != KIND(HOMEWORK_SET)) {
        return homework->ref != NULL ? homework : NULL;
    }
    const Zhurnal__V1__HomeworkSet *set = event->homework_set;
    homework->text_state = source_draft_state(set->text);
    homework->text = set->text_part != 0
        ? source_stated_part(source, fact, set->text_part, &homework->text_state)
        : source_copy(source, set->text);
    homework->due_day = set->due_day;
    homework->is_announcement = planned_works_announced_by(source, fact) != 0;
    homework->n_pupils = set->n_pupils;
    homework->pupils = set->pupils;
    homework->n_attachments = set->n_attachments;
    homework->attachments = set->attachments;
    homework->work = reading_work_of(source, fact) != NULL ? set->work : 0;
    return homework->text != NULL && homework->ref != NULL ? homework : NULL;
}

bool reading_homework_narrow(Zhurnal__V1__PageHomework *homework, uint64_t pupil)
{
    if (pupil == 0 || homework->n_pupils == 0) {
        return true;
    }
    for (size_t i = 0; i < homework->n_pupils; i++) {
        if (homework->pupils[i] == pupil) {
            homework->pupils += i;
            homework->n_pupils = 1;
            return true;
        }
    }
    return false;
}

static bool add_homework(struct viewing *v, const struct fact *fact)
{
    Zhurnal__V1__PageHomework *homework = reading_homework(v->source, fact);
    if (homework == NULL || !reading_homework_narrow(homework, v->pupil)) {
        return homework != NULL;
    }
    v->lesson->homework = source_grow(v->source, v->lesson->homework, v->lesson->n_homework);
    if (v->lesson->homework == NULL) {
        return false;
    }
    v->lesson->homework[v->lesson->n_homework++] = homework;
    return true;
}

/* ---- each of these adds one fact to the lesson; false: no memory ---- */

/* The row of a merged pupil is put together from the moves and merges in force now, so it cannot
 * tell where he was earlier. This reads the journal as it was, under each of his ids. */
static bool was_any_id_called(
    struct source *source, uint64_t page, const struct fact *roll, uint64_t pupil)
{
    const struct merges_ids ids = merges_ids_of(&source->facts, pupil);
    struct arena arena;
    struct source then;
    bool was = false;
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&then, source->reader, source->facts.school, roll->index, &arena);
    const struct fact *opened = pages_find(&then, page);
    for (size_t i = 0; opened != NULL && !was && i < ids.count; i++) {
        const uint64_t id = merges_kept(&then.facts, ids.at[i]);
        was = people_on_page(&then.facts, opened, id, roll->day) != NULL;
    }
    source->arena->status = arena.status != STATUS_OK ? arena.status : source->arena->status;
    arena_reset(&arena);
    return was;
}

bool reading_was_called(
    struct source *source, const struct fact *opened, const struct fact *roll, uint64_t pupil)
{
    struct facts *facts = &source->facts;
    if (merges_ever_name(facts, pupil)) {
        return was_any_id_called(source, opened->page.page, roll, pupil);
    }
    /* Any other pupil has the stored row, so the rows that are already read give the answer. */
    uint64_t as_of = facts->as_of;
    facts->as_of = roll->index;
    bool was = people_on_page(facts, opened, pupil, roll->day) != NULL;
    facts->as_of = as_of;
    return was;
}

bool reading_has_moved(
    struct source *source, const struct fact *opened, const struct fact *absent, uint32_t day)
{
    uint64_t pupil = absent->attendance.pupil;
    return people_on_page(&source->facts, opened, pupil, day) == NULL &&
        reading_was_called(source, opened, absent, pupil);
}

static bool add_attendance(struct viewing *v, const struct fact *fact)
{
    Zhurnal__V1__PageLesson *lesson = v->lesson;
    if (fact->attendance.pupil == 0) {
        if (v->pupil != 0 && !reading_was_called(v->source, v->opened, fact, v->pupil)) {
            return true;
        }
        lesson->attendance_taken = true;
        lesson->attendance_timeliness = (Zhurnal__V1__Timeliness)fact->timeliness;
        lesson->attendance_ref = source_ref(v->source, fact);
        return lesson->attendance_ref != NULL;
    }
    if (fact->attendance.code == 0 || (v->pupil != 0 && v->pupil != fact->attendance.pupil)) {
        return true; /* The absence was corrected to "present", or is another pupil's. */
    }
    if (reading_has_moved(v->source, v->opened, fact, lesson->day)) {
        return true;
    }
    Zhurnal__V1__AttendanceException *exception = arena_alloc(v->source->arena, sizeof *exception);
    lesson->attendance = source_grow(v->source, lesson->attendance, lesson->n_attendance);
    if (exception == NULL || lesson->attendance == NULL) {
        return false;
    }
    zhurnal__v1__attendance_exception__init(exception);
    exception->pupil = fact->attendance.pupil;
    exception->code = (Zhurnal__V1__AttendanceCode)fact->attendance.code;
    exception->late_minutes = fact->attendance.late_minutes;
    lesson->attendance[lesson->n_attendance++] = exception;
    return true;
}

static bool add_work(struct viewing *v, const struct fact *fact)
{
    Zhurnal__V1__PageWork *work = arena_alloc(v->source->arena, sizeof *work);
    v->lesson->works = source_grow(v->source, v->lesson->works, v->lesson->n_works);
    if (work == NULL || v->lesson->works == NULL) {
        return false;
    }
    const Zhurnal__V1__Event *event = source_event(v->source, fact);
    zhurnal__v1__page_work__init(work);
    work->work = fact->work.work;
    work->work_kind = (Zhurnal__V1__WorkKind)fact->work.work_kind;
    work->weight = fact->work.weight;
    work->marks = fact->work.marks;
    work->checked_day = work_checking_stated_day(v->source, v->facts, fact->work.work);
    work->title =
        source_copy(v->source, event->kind_case == KIND(WORK_SET) ? event->work_set->title : "");
    work->ref = source_ref(v->source, fact);
    v->lesson->works[v->lesson->n_works++] = work;
    return work->title != NULL && work->ref != NULL;
}

/* Returns all versions of the page's works that were corrected. Most pages have none, and diaries
 * need the list for each mark, so it is cached. */
static struct fact_list read_works(struct source *source, uint64_t page)
{
    const struct cache_key key = {.kind = CACHE_WORKS, .school = source->facts.school, .id = page};
    struct bytes part;
    if (source_find_part(source, &key, &part)) {
        return (struct fact_list){(const void *)part.data, part.size / sizeof(struct fact)};
    }
    struct cache_rows rows = {0};
    struct source own;
    source_begin_part(&own, source, &rows);
    const struct fact_list list = facts_with_history(&own.facts, ROW_PAGE, page, 0);
    struct fact *works = arena_alloc(source->arena, (list.count + 1) * sizeof *works);
    size_t count = 0;
    for (size_t i = 0; works != NULL && i < list.count; i++) {
        if (list.at[i].kind == KIND(WORK_SET)) {
            works[count++] = list.at[i];
        }
    }
    if (works != NULL) {
        source_put_part(source, &key, &rows, bytes_of(works, count * sizeof *works));
    }
    return (struct fact_list){works, count};
}

uint32_t reading_weight(struct source *source, uint64_t page, const struct fact *mark)
{
    if (mark->mark.work == 0) {
        return mark->mark.weight;
    }
    if (source->works_of != page) {
        source->works = read_works(source, page);
        source->works_of = page;
    }
    const struct fact_list list = source->works;
    FOR_EACH_FACT_BACKWARDS_IN (fact, &source->facts, list, ANY_KIND) {
        if (fact->work.work == mark->mark.work) {
            return fact->work.weight;
        }
    }
    return mark->mark.weight;
}

static Zhurnal__V1__PageMark *read_mark(
    struct source *source, uint64_t page, struct fact_list row, const struct fact *fact)
{
    Zhurnal__V1__PageMark *mark = arena_alloc(source->arena, sizeof *mark);
    Zhurnal__V1__Mark *value = arena_alloc(source->arena, sizeof *value);
    if (mark == NULL || value == NULL) {
        return NULL;
    }
    zhurnal__v1__mark__init(value);
    value->mark_kind = (Zhurnal__V1__MarkKind)fact->mark.mark_kind;
    value->number = fact->mark.number;
    zhurnal__v1__page_mark__init(mark);
    mark->pupil = fact->mark.pupil;
    mark->work = fact->mark.work;
    mark->slot = fact->slot;
    mark->mark = value;
    mark->weight = reading_weight(source, page, fact);
    mark->ref = source_ref(source, fact);
    mark->corrections = corrections_of(row, fact);
    mark->author = fact->author;
    mark->recorded_at_ms = fact->recorded_at_ms;
    mark->timeliness = (Zhurnal__V1__Timeliness)fact->timeliness;
    return mark->ref != NULL ? mark : NULL;
}

static bool add_mark(struct viewing *v, const struct fact *fact)
{
    if (v->pupil != 0 && v->pupil != fact->mark.pupil) {
        return true;
    }
    Zhurnal__V1__PageMark *mark = read_mark(v->source, v->opened->page.page, v->facts, fact);
    return SOURCE_ADD(v->source, v->lesson, marks, mark);
}

static bool add_comment(struct viewing *v, const struct fact *fact)
{
    if ((v->pupil != 0 && v->pupil != fact->text.pupil) || handed_in_is_silent_answer(fact)) {
        return true;
    }
    Zhurnal__V1__PageComment *comment = arena_alloc(v->source->arena, sizeof *comment);
    v->lesson->comments = source_grow(v->source, v->lesson->comments, v->lesson->n_comments);
    if (comment == NULL || v->lesson->comments == NULL) {
        return false;
    }
    const Zhurnal__V1__Event *event = source_event(v->source, fact);
    uint32_t part = event->kind_case == KIND(COMMENT_ADDED) ? event->comment_added->text_part : 0;
    zhurnal__v1__page_comment__init(comment);
    comment->pupil = fact->text.pupil;
    /* A lesson that is cached for all readers has no comment texts. A reader who needs them reads
     * the lesson again. */
    comment->text =
        source_stated_part(v->source, fact, v->source->is_shared ? 0 : part, &comment->text_state);
    comment->ref = source_ref(v->source, fact);
    comment->recorded_at_ms = fact->recorded_at_ms;
    comment->is_answer = fact->text.answered_index != 0;
    v->lesson->comments[v->lesson->n_comments++] = comment;
    return comment->text != NULL && comment->ref != NULL;
}

static bool add_note(struct viewing *v, const struct fact *fact)
{
    Zhurnal__V1__PageNote *note = arena_alloc(v->source->arena, sizeof *note);
    v->lesson->notes = source_grow(v->source, v->lesson->notes, v->lesson->n_notes);
    if (note == NULL || v->lesson->notes == NULL) {
        return false;
    }
    const Zhurnal__V1__Event *event = source_event(v->source, fact);
    zhurnal__v1__page_note__init(note);
    note->text =
        source_copy(v->source, event->kind_case == KIND(NOTE_ADDED) ? event->note_added->text : "");
    note->ref = source_ref(v->source, fact);
    v->lesson->notes[v->lesson->n_notes++] = note;
    return note->text != NULL && note->ref != NULL;
}

static bool add_fact(struct viewing *v, const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(ATTENDANCE_TAKEN):
        return add_attendance(v, fact);
    case KIND(HOMEWORK_SET):
        return add_homework(v, fact);
    case KIND(WORK_SET):
        return add_work(v, fact);
    case KIND(MARK_SET):
        return add_mark(v, fact);
    case KIND(COMMENT_ADDED):
        return add_comment(v, fact);
    case KIND(NOTE_ADDED):
        return add_note(v, fact);
    default:
        return true; /* The lesson itself, handed-in work and the checking of a work add nothing. */
    }
}

/* ---- the lesson ---- */

static bool fill_lesson(struct viewing *v, const struct fact *held)
{
    Zhurnal__V1__PageLesson *lesson = v->lesson;
    const Zhurnal__V1__Event *event = source_event(v->source, held);
    const char *topic = "";
    if (event->kind_case == KIND(LESSON_HELD)) {
        topic = event->lesson_held->topic;
        lesson->plan_number = event->lesson_held->plan_number;
    }
    lesson->lesson = held->lesson.lesson;
    lesson->day = held->day;
    lesson->slot = held->slot;
    lesson->number = held->lesson.number;
    lesson->index = held->index;
    lesson->author = held->author;
    lesson->recorded_at_ms = held->recorded_at_ms;
    lesson->timeliness = (Zhurnal__V1__Timeliness)held->timeliness;
    lesson->topic = source_copy(v->source, topic);
    lesson->ref = source_ref(v->source, held);
    return lesson->topic != NULL && lesson->ref != NULL;
}

Zhurnal__V1__PageLesson *reading_lesson(
    struct source *source, const struct fact *held, const struct fact *opened, uint64_t pupil)
{
    assert(held->kind == KIND(LESSON_HELD));

    struct viewing v = {.source = source,
        .lesson = arena_alloc(source->arena, sizeof *v.lesson),
        .facts = facts_with_history(&source->facts, ROW_LESSON, held->lesson.lesson, 0),
        .opened = opened,
        .pupil = pupil};
    if (v.lesson == NULL) {
        return NULL;
    }
    zhurnal__v1__page_lesson__init(v.lesson);
    bool ok = fill_lesson(&v, held);
    FOR_EACH_FACT_IN (fact, &source->facts, v.facts, ANY_KIND) {
        ok = ok && add_fact(&v, fact);
    }
    return ok ? v.lesson : NULL;
}

/* ---- voided marks ---- */

static bool find_void(struct source *source, const struct fact *fact, struct fact *found)
{
    return fact->gone_index != 0 && fact->gone_index <= source_index(source) &&
        source_find_event(source, fact->gone_index, fact->gone_event, found) &&
        source_event(source, found)->kind_case == KIND(ENTRY_VOIDED);
}

bool reading_voided_marks(struct source *source, uint64_t page, uint64_t lesson, uint64_t pupil,
    struct voided_marks *list)
{
    const struct fact_list row = facts_with_history(&source->facts, ROW_LESSON, lesson, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, row) {
        struct fact by;
        if (fact->kind != KIND(MARK_SET) || (pupil != 0 && pupil != fact->mark.pupil) ||
            !find_void(source, fact, &by)) {
            continue;
        }
        Zhurnal__V1__PageMark *mark = read_mark(source, page, row, fact);
        Zhurnal__V1__VoidedMark *voided = source_new(source, &zhurnal__v1__voided_mark__descriptor);
        if (mark == NULL || !SOURCE_ADD(source, list, at, voided)) {
            return false;
        }
        voided->lesson = lesson;
        voided->mark = mark;
        voided->voided_at_ms = by.recorded_at_ms;
    }
    return true;
}
