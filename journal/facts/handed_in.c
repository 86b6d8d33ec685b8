#include "journal/facts/handed_in.h"

#include "journal/entry/kind.h"
#include "journal/facts/homework.h"
#include "journal/facts/merges.h"

/* A correction stands behind what it corrects, so the order of the row does not say this. */
static bool is_newer(const struct fact *fact, const struct fact *than)
{
    return than == NULL || fact->index > than->index ||
        (fact->index == than->index && fact->event > than->event);
}

static void note_answer(
    struct handed_in *found, struct fact_list lesson, uint64_t work, const struct fact *answer)
{
    const struct fact *answered =
        facts_find_in(lesson, answer->text.answered_index, answer->text.answered_event);
    if (answered == NULL || answered->handed_in.work != work) {
        return;
    }
    if (answered == found->fact) {
        found->answer = answer;
    } else if (answer->text.again) {
        found->returned = answer;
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
        if (fact->kind == KIND(COMMENT_ADDED) && fact->text.pupil == pupil) {
            note_answer(&found, lesson, work, fact);
        } else if (fact->kind == KIND(MARK_SET) && fact->mark.pupil == pupil &&
            fact->mark.work == work && is_newer(fact, found.mark)) {
            found.mark = fact;
        }
    }
    put_state(&found);
    return found;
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
