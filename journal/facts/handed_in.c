#include "journal/facts/handed_in.h"

#include "journal/facts/homework.h"
#include "journal/facts/merges.h"
#include "proto/short_names.h"

#include <string.h>

/* Compares log positions. The row's order is no help: a correction follows what it corrects. */
static bool is_newer(const struct fact *fact, const struct fact *than)
{
    return than == NULL || fact->index > than->index ||
        (fact->index == than->index && fact->event > than->event);
}

static void note_answer(struct handed_in *found, struct fact_list lesson, const struct fact *answer)
{
    const uint64_t index = answer->text.answered_index;
    const uint32_t event = answer->text.answered_event;
    if (index == found->fact->index && event == found->fact->event) {
        found->answer = answer;
        return;
    }
    const struct fact *earlier = answer->text.again ? facts_find_in(lesson, index, event) : NULL;
    if (earlier != NULL && earlier->handed_in.work == found->fact->handed_in.work) {
        found->returned = answer;
    }
}

/* In this function and the next ones, `fact` is a CommentAdded or a MarkSet. */
static uint64_t pupil_of(const struct fact *fact)
{
    return fact->kind == KIND(COMMENT_ADDED) ? fact->text.pupil : fact->mark.pupil;
}

static void note_checking(struct handed_in *found, struct fact_list lesson, const struct fact *fact)
{
    if (fact->kind == KIND(COMMENT_ADDED)) {
        note_answer(found, lesson, fact);
    } else if (fact->mark.work == found->fact->handed_in.work && is_newer(fact, found->mark)) {
        found->mark = fact;
    }
}

static void put_state(struct handed_in *found)
{
    const struct fact *mark = found->mark;
    const bool is_marked = mark != NULL &&
        mark->mark.mark_kind != ZHURNAL__V1__MARK_KIND__MARK_KIND_DEBT &&
        is_newer(mark, found->fact) && is_newer(mark, found->answer);
    found->checked = is_marked ? mark : found->answer;
    if (is_marked) {
        found->state = HANDED_IN_STATE(MARKED);
    } else if (found->answer == NULL) {
        found->state = HANDED_IN_STATE(WAITING);
    } else {
        found->state =
            found->answer->text.again ? HANDED_IN_STATE(RETURNED) : HANDED_IN_STATE(ACCEPTED);
    }
}

struct handed_in handed_in_find(
    const struct facts *facts, struct fact_list lesson, uint64_t work, uint64_t pupil)
{
    struct handed_in found = {0};
    FOR_EACH_FACT_IN (fact, facts, lesson, KIND(HOMEWORK_HANDED_IN)) {
        if (fact->handed_in.work == work && fact->handed_in.pupil == pupil) {
            found.fact = fact;
            found.times++;
        }
    }
    if (found.fact == NULL || found.fact->handed_in.photos == 0) {
        return (struct handed_in){.times = found.times};
    }
    FOR_EACH_FACT_IN (fact, facts, lesson, KIND(COMMENT_ADDED), KIND(MARK_SET)) {
        if (pupil_of(fact) == pupil) {
            note_checking(&found, lesson, fact);
        }
    }
    put_state(&found);
    return found;
}

/* Whether the list has the pupil. *place is his position, or where he would be inserted. */
static bool find_place(const struct handed_in_list *all, uint64_t pupil, size_t *place)
{
    size_t end = all->count;
    for (*place = 0; *place < end;) {
        const size_t middle = (*place + end) / 2;
        if (all->at[middle].fact->handed_in.pupil < pupil) {
            *place = middle + 1;
        } else {
            end = middle;
        }
    }
    return end < all->count && all->at[end].fact->handed_in.pupil == pupil;
}

static bool list_last_ones(
    struct facts *facts, struct fact_list lesson, uint64_t work, struct handed_in_list *all)
{
    size_t room = 0, place;
    FOR_EACH_FACT_IN (fact, facts, lesson, KIND(HOMEWORK_HANDED_IN)) {
        if (fact->handed_in.work != work) {
            continue;
        }
        if (!find_place(all, fact->handed_in.pupil, &place)) {
            struct handed_in *at = arena_grow(facts->arena, all->at, all->count, sizeof *at, &room);
            if (at == NULL) {
                return false;
            }
            memmove(at + place + 1, at + place, (all->count - place) * sizeof *at);
            at[place] = (struct handed_in){0};
            *all = (struct handed_in_list){at, all->count + 1};
        }
        all->at[place].fact = fact;
        all->at[place].times++;
    }
    return true;
}

bool handed_in_find_all(
    struct facts *facts, struct fact_list lesson, uint64_t work, struct handed_in_list *all)
{
    struct handed_in_list last = {0};
    size_t place;
    if (!list_last_ones(facts, lesson, work, &last)) {
        return false;
    }
    FOR_EACH_FACT_IN (fact, facts, lesson, KIND(COMMENT_ADDED), KIND(MARK_SET)) {
        if (find_place(&last, pupil_of(fact), &place)) {
            note_checking(&last.at[place], lesson, fact);
        }
    }
    *all = (struct handed_in_list){.at = last.at};
    for (size_t i = 0; i < last.count; i++) {
        if (last.at[i].fact->handed_in.photos != 0) {
            put_state(&last.at[i]);
            all->at[all->count++] = last.at[i];
        }
    }
    return true;
}

const struct fact *handed_in_homework(
    const struct facts *facts, struct fact_list lesson, uint64_t work)
{
    FOR_EACH_FACT_IN (fact, facts, lesson, KIND(HOMEWORK_SET)) {
        if (fact->text.work == work) {
            return fact;
        }
    }
    return NULL;
}

bool handed_in_is_given_to(struct facts *facts, const struct fact *homework, uint64_t pupil)
{
    Zhurnal__V1__HomeworkSet set = ZHURNAL__V1__HOMEWORK_SET__INIT;
    homework_get_pupils(facts, homework, &set);
    bool is_given = set.n_pupils == 0;
    for (size_t i = 0; i < set.n_pupils && !is_given; i++) {
        is_given = merges_kept(facts, set.pupils[i]) == pupil;
    }
    return is_given;
}

bool handed_in_is_silent_answer(const struct fact *fact)
{
    return fact->kind == KIND(COMMENT_ADDED) && fact->text.is_silent;
}
