#include "journal/reads/works_to_hand_in.h"

#include "base/civil_day.h"
#include "base/time_units.h"
#include "journal/facts/handed_in.h"
#include "journal/facts/people.h"
#include "journal/files/file_quota.h"
#include "journal/model/attachments.h"
#include "journal/model/lesson.h"
#include "journal/model/pages.h"
#include "journal/model/schedule.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/locks.h"
#include "proto/short_names.h"

/* Homework of a lesson that does not take place is due at the next one within this many days. */
enum { NEXT_LESSON_DAYS = 21 };

struct search {
    struct source *source;
    const struct fact *opened;
    uint64_t pupil;     /* The pupil whose diary is read, or 0. */
    struct bells bells; /* It is opened when it is first needed. */
};

static struct fact_list row_of(const struct search *s, uint64_t lesson)
{
    return facts_with_history(&s->source->facts, ROW_LESSON, lesson, 0);
}

/* ---- the homework ---- */

static int64_t moment_ms(struct source *source, uint32_t day, uint32_t minute)
{
    const int64_t local_ms = (civil_day_number(day) * MINUTES_IN_DAY + minute) * MS_IN_MINUTE;
    return local_ms - (int64_t)deadlines_offset_minutes(&source->facts, local_ms) * MS_IN_MINUTE;
}

static bool find_first_lesson(
    struct schedule *schedule, uint32_t day, const struct schedule_lesson **first)
{
    struct schedule_day lessons;
    return schedule_read_day(schedule, day, &lessons) &&
        schedule_find_first(schedule, &lessons, first);
}

static bool put_due_time(
    struct search *s, const struct fact *homework, Zhurnal__V1__WorkToHandIn *out)
{
    struct schedule schedule = {
        .source = s->source, .bells = &s->bells, .opened = s->opened, .pupil = s->pupil};
    const uint32_t due_day = homework->text.due_day;
    const struct schedule_lesson *first = NULL;
    struct lesson_time time = {0};
    bool is_lost = false;
    if (!civil_day_exists(due_day)) {
        return true;
    }
    bool ok = (s->bells.source != NULL || bells_open(&s->bells, s->source)) &&
        find_first_lesson(&schedule, due_day, &first) &&
        (first != NULL || schedule_has_lost_lesson(&schedule, due_day, homework->index, &is_lost));
    for (int i = 1; ok && is_lost && first == NULL && i <= NEXT_LESSON_DAYS; i++) {
        ok = find_first_lesson(&schedule, civil_day_add(due_day, i), &first);
    }
    ok = ok && (first == NULL || schedule_find_time(&schedule, first->day, first->slot, &time));
    out->due_at_ms = moment_ms(s->source, first != NULL ? first->day : due_day,
        time.to_minute != 0 ? time.from_minute : MINUTES_IN_DAY);
    return ok;
}

static bool put_homework(
    struct search *s, const struct fact *homework, Zhurnal__V1__WorkToHandIn *out)
{
    const Zhurnal__V1__PageHomework *shown = reading_homework(s->source, homework);
    if (shown == NULL) {
        return false;
    }
    out->text = shown->text;
    out->due_day = shown->due_day;
    out->pupils = shown->pupils;
    out->n_pupils = s->pupil == 0 ? shown->n_pupils : 0;
    return put_due_time(s, homework, out);
}

/* Returns the homework in force that wants photos for this work, else the last one, or NULL. */
static const struct fact *find_homework(const struct search *s, uint64_t work)
{
    struct facts *facts = &s->source->facts;
    const struct fact *homework = NULL;
    FOR_EACH_FACT_WITH_HISTORY (
        fact, facts_with_history(facts, ROW_PHOTO_WORKS, s->opened->page.page, 0)) {
        if (fact->text.work == work && facts_is_recorded(facts, fact) &&
            reading_work_of(s->source, fact) != NULL &&
            (homework == NULL || !facts_in_force(facts, homework))) {
            homework = fact;
        }
    }
    return homework;
}

/* Whether this is the homework that find_homework() returns for its work. A work has at most one
 * homework in force, so for a homework in force no search is needed. */
static bool holds_for_its_work(const struct search *s, const struct fact *homework)
{
    return facts_in_force(&s->source->facts, homework)
        ? reading_work_of(s->source, homework) != NULL
        : find_homework(s, homework->text.work) == homework;
}

/* Makes the answer's item for a homework, which may be corrected or voided. NULL: no memory. */
static Zhurnal__V1__WorkToHandIn *new_work(struct search *s, const struct fact *homework)
{
    struct source *source = s->source;
    Zhurnal__V1__WorkToHandIn *out = source_new(source, &zhurnal__v1__work_to_hand_in__descriptor);
    if (out == NULL) {
        return NULL;
    }
    const bool is_wanted = facts_in_force(&source->facts, homework);
    out->work = homework->text.work;
    out->page = homework->text.page;
    out->subject_name = source_subject_name(source, s->opened->page.subject);
    out->lesson = homework->text.lesson;
    out->day = homework->day;
    out->closed = !is_wanted || locks_is_day_signed(&source->facts, out->page, out->day);
    out->files_full = file_quota_is_full(&source->facts, source->reader->file_quota);
    return out->subject_name != NULL && (!is_wanted || put_homework(s, homework, out)) ? out : NULL;
}

/* ---- what a pupil has handed in ---- */

static bool put_answer(
    struct source *source, const struct fact *comment, Zhurnal__V1__HandedInWork *out)
{
    const Zhurnal__V1__Event *event = source_event(source, comment);
    Zhurnal__V1__WorkAnswer *answer = source_new(source, &zhurnal__v1__work_answer__descriptor);
    if (answer == NULL) {
        return false;
    }
    out->answer = answer;
    answer->ref = source_ref(source, comment);
    answer->recorded_at_ms = comment->recorded_at_ms;
    answer->author_name = source_person_name(source, comment->author);
    answer->text = source_part(source, comment,
        event->kind_case == KIND(COMMENT_ADDED) ? event->comment_added->text_part : 0);
    return answer->ref != NULL && answer->author_name != NULL && answer->text != NULL;
}

static bool put_mark(struct source *source, const struct fact *mark, Zhurnal__V1__HandedInWork *out)
{
    out->mark = source_new(source, &zhurnal__v1__mark__descriptor);
    if (out->mark != NULL) {
        out->mark->mark_kind = (Zhurnal__V1__MarkKind)mark->mark.mark_kind;
        out->mark->number = mark->mark.number;
    }
    return out->mark != NULL;
}

static bool add_handed_in(struct source *source, struct fact_list lesson,
    const struct handed_in *found, Zhurnal__V1__WorkToHandIn *work)
{
    Zhurnal__V1__HandedInWork *out = source_new(source, &zhurnal__v1__handed_in_work__descriptor);
    struct attached_files files = {0};
    if (!SOURCE_ADD(source, work, handed_in, out) ||
        !attachments_list(source, lesson, found->fact, &files)) {
        return false;
    }
    const struct fact *answer = found->answer != NULL ? found->answer : found->returned;
    out->pupil = found->fact->handed_in.pupil;
    out->ref = source_ref(source, found->fact);
    out->recorded_at_ms = found->fact->recorded_at_ms;
    out->by_guardian = found->fact->handed_in.by_guardian;
    out->again = found->returned != NULL;
    out->late = !out->again && work->due_at_ms != 0 && out->recorded_at_ms > work->due_at_ms;
    out->state = found->state;
    out->files = files.at;
    out->n_files = files.n_at;
    return out->ref != NULL && (found->mark == NULL || put_mark(source, found->mark, out)) &&
        (answer == NULL || put_answer(source, answer, out));
}

static uint32_t count_waiting(struct handed_in_list all)
{
    uint32_t count = 0;
    for (size_t i = 0; i < all.count; i++) {
        count += all.at[i].state == HANDED_IN_STATE(WAITING);
    }
    return count;
}

/* ---- a page ---- */

bool works_to_hand_in_of_page(struct source *source, const struct fact *opened, uint64_t work,
    Zhurnal__V1__GetPageResponse *reply)
{
    struct search s = {.source = source, .opened = opened};
    const struct fact *homework = find_homework(&s, work);
    if (homework == NULL) {
        return true;
    }
    Zhurnal__V1__WorkToHandIn *out = reply->work_to_hand_in = new_work(&s, homework);
    if (out == NULL) {
        return false;
    }
    const struct fact_list lesson = row_of(&s, homework->text.lesson);
    struct handed_in_list all = {0};
    bool ok = handed_in_find_all(&source->facts, lesson, work, &all);
    for (size_t i = 0; ok && i < all.count; i++) {
        ok = add_handed_in(source, lesson, &all.at[i], out);
    }
    out->waiting = count_waiting(all);
    return ok;
}

/* ---- a teacher's week ---- */

/* A page may have hundreds of such homework, so each list is freed after use. */
static bool find_waiting(const struct search *s, const struct fact *homework, uint32_t *waiting)
{
    struct facts *facts = &s->source->facts;
    const struct fact_list lesson = row_of(s, homework->text.lesson);
    const struct arena_mark mark = arena_mark(facts->arena);
    struct handed_in_list all;
    if (!handed_in_find_all(facts, lesson, homework->text.work, &all)) {
        return false;
    }
    *waiting = count_waiting(all);
    arena_return(facts->arena, &mark);
    return true;
}

bool works_to_hand_in_waiting(
    struct source *source, const struct fact *opened, Zhurnal__V1__GetTimetableResponse *reply)
{
    struct search s = {.source = source, .opened = opened};
    for (size_t i = 0; i < reply->n_works_to_check; i++) {
        if (reply->works_to_check[i]->page == opened->page.page) {
            return true;
        }
    }
    FOR_EACH_FACT (homework, &source->facts, ROW_PHOTO_WORKS, opened->page.page, ANY_KIND) {
        uint32_t waiting = 0;
        if (!locks_is_day_signed(&source->facts, opened->page.page, homework->day) &&
            !find_waiting(&s, homework, &waiting)) {
            return false;
        }
        if (waiting == 0) {
            continue;
        }
        Zhurnal__V1__WorkToHandIn *out = new_work(&s, homework);
        if (!SOURCE_ADD(source, reply, works_to_check, out)) {
            return false;
        }
        out->waiting = waiting;
    }
    return true;
}

/* ---- a diary ---- */

static bool is_shown(
    const Zhurnal__V1__GetDiaryResponse *reply, struct day_span days, const struct fact *homework)
{
    bool is = day_span_has(days, homework->day) || day_span_has(days, homework->text.due_day);
    for (size_t i = 0; i < reply->n_hours && !is; i++) {
        for (size_t k = 0; k < reply->hours[i]->n_carried && !is; k++) {
            is = reply->hours[i]->carried[k]->work == homework->text.work;
        }
    }
    return is;
}

/* If is_in_days is false, the homework is added only if the work was returned. One that no longer
 * wants photos is added only if the pupil handed in, so the family sees what the school stores. */
static bool add_to_diary(struct search *s, const struct fact *homework, bool is_in_days,
    Zhurnal__V1__GetDiaryResponse *reply)
{
    struct facts *facts = &s->source->facts;
    const struct fact_list lesson = row_of(s, homework->text.lesson);
    const struct handed_in found = handed_in_find(facts, lesson, homework->text.work, s->pupil);
    const bool is_wanted = facts_in_force(facts, homework);
    const bool is_returned = is_wanted && found.state == HANDED_IN_STATE(RETURNED) &&
        !locks_is_day_signed(facts, homework->text.page, homework->day);
    if (!(is_in_days || is_returned) || !(is_wanted || found.fact != NULL) ||
        !holds_for_its_work(s, homework) ||
        people_on_page(facts, s->opened, s->pupil, homework->day) == NULL ||
        !handed_in_is_given_to(facts, homework, s->pupil)) {
        return true;
    }
    Zhurnal__V1__WorkToHandIn *out = new_work(s, homework);
    return SOURCE_ADD(s->source, reply, works_to_hand_in, out) &&
        (found.fact == NULL || add_handed_in(s->source, lesson, &found, out));
}

bool works_to_hand_in_of_diary(struct reading *reading, uint64_t pupil, struct day_span days,
    Zhurnal__V1__GetDiaryResponse *reply)
{
    struct search s = {.source = &reading->source, .pupil = pupil};
    const uint32_t today = s.source->facts.as_of == 0
        ? reading->access.today
        : deadlines_day_at(&s.source->facts, source_index_ms(s.source));
    const struct day_span lately = {civil_day_add(today, -WORKS_TO_HAND_IN_RETURNED_DAYS), today};
    struct page_list pages = {0};
    days.to = reply->next_day != 0 ? reply->next_day - 1 : days.to;
    const struct day_span both = {days.from < lately.from ? days.from : lately.from,
        days.to > lately.to ? days.to : lately.to};
    bool ok = pages_of_pupil(s.source, pupil, both, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        s.opened = pages.at[i]->opened;
        if (pages_is_again(&pages, i)) {
            continue;
        }
        FOR_EACH_FACT_WITH_HISTORY (homework,
            facts_with_history(&s.source->facts, ROW_PHOTO_WORKS, s.opened->page.page, 0)) {
            const bool is_in_days = is_shown(reply, days, homework);
            if (ok && (is_in_days || day_span_has(lately, homework->day))) {
                ok = add_to_diary(&s, homework, is_in_days, reply);
            }
        }
    }
    return ok;
}
