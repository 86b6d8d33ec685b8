/* A pupil or his guardian hands in homework as photos. facts/handed_in.h says which of these events
 * is in force. The teacher answers by a CommentAdded or a MarkSet. */
#include "journal/facts/derive.h"
#include "journal/facts/guardians.h"
#include "journal/facts/handed_in.h"
#include "journal/facts/people.h"
#include "journal/rules/attached_files.h"
#include "journal/rules/known.h"
#include "journal/rules/locks.h"
#include "proto/short_names.h"

static bool check_family(struct validation *j, uint64_t pupil)
{
    const Zhurnal__V1__Actor *actor = j->entry->draft->actor;
    const bool is_own = actor->role == ZHURNAL__V1__ROLE__ROLE_PUPIL
        ? actor->person == pupil
        : guardians_is(j->facts, actor->person, pupil, j->today);
    return is_own || validator_refuse_about(j, RULE_NOT_OWN_PUPIL, pupil);
}

/* All failures get the same refusal, so a family learns nothing about other pupils' works. */
static bool check_wanted(struct validation *j, const struct fact *work, uint64_t pupil)
{
    if (work == NULL) {
        return validator_refuse(j, RULE_PHOTOS_NOT_WANTED);
    }
    const struct fact *page = facts_newest(j->facts, ROW_PAGE, work->work.page, KIND(PAGE_OPENED));
    const struct fact *homework = handed_in_homework(
        j->facts, facts_with_history(j->facts, ROW_LESSON, work->work.lesson, 0), work->work.work);
    return (page != NULL && homework != NULL &&
               people_on_page(j->facts, page, pupil, work->day) != NULL &&
               handed_in_is_given_to(j->facts, homework, pupil)) ||
        validator_refuse(j, RULE_PHOTOS_NOT_WANTED);
}

static bool check_state(struct validation *j, const struct fact *work, uint64_t pupil)
{
    const struct fact_list lesson = facts_with_history(j->facts, ROW_LESSON, work->work.lesson, 0);
    const struct handed_in last = handed_in_find(j->facts, lesson, work->work.work, pupil);
    if (last.state == HANDED_IN_STATE(ACCEPTED) || last.state == HANDED_IN_STATE(MARKED)) {
        return validator_refuse(j, RULE_WORK_CHECKED);
    }
    return (last.times < HANDED_IN_TIMES_MAX && lesson.count < HANDED_IN_ROW_MAX) ||
        validator_refuse(j, RULE_HANDED_IN_TOO_OFTEN);
}

static bool rule_homework_handed_in(struct validation *j)
{
    const Zhurnal__V1__HomeworkHandedIn *e = j->event->homework_handed_in;
    const struct fact *work = derive_work(j->facts, e->work);
    if (!check_family(j, e->pupil) || !check_wanted(j, work, e->pupil)) {
        return false;
    }
    if (j->event->day != work->day) {
        return validator_refuse(j, RULE_OTHER_DAY);
    }
    if (locks_is_day_signed(j->facts, work->work.page, work->day)) {
        return validator_refuse(j, RULE_HANDING_IN_CLOSED);
    }
    return check_state(j, work, e->pupil) &&
        attached_files_check(j, e->attachments, e->n_attachments);
}

static void derive_homework_handed_in(struct derivation *d)
{
    const Zhurnal__V1__HomeworkHandedIn *e = d->event->homework_handed_in;
    const struct fact *work = derive_work(d->facts, e->work);
    d->fact.handed_in.lesson = work != NULL ? work->work.lesson : 0;
    d->fact.handed_in.page = work != NULL ? work->work.page : 0;
    d->fact.handed_in.pupil = e->pupil;
    d->fact.handed_in.work = e->work;
    d->fact.handed_in.photos = derive_byte((uint32_t)e->n_attachments);
    d->fact.handed_in.by_guardian = d->target.role == ZHURNAL__V1__ROLE__ROLE_GUARDIAN;
    derive_add(d);
}

static void rows_of_handed_in(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_LESSON, fact->handed_in.lesson, 0);
}

static struct event_scope scope_of_handed_in(const struct fact *fact)
{
    return (struct event_scope){.page = fact->handed_in.page, .person = fact->handed_in.pupil};
}

const struct event_row event_homework_handed_in = {
    .kind = KIND(HOMEWORK_HANDED_IN),
    .level = LEVEL_OF_FAMILIES,
    .by = BY_FAMILY,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_LESSON | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_RECORD, PERSON_AT(handed_in.pupil), PERSON_AT(author)},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetPage GetTimetable GetDiary",
    .needs = "homework that wants photos, and the uploads",
    .meaning = "a pupil or his guardian hands in (сдаёт) homework as photos; the last one holds, "
               "and one without photos takes the work back",
    .russian = "Сдача работы",
    .rule = rule_homework_handed_in,
    .derive = derive_homework_handed_in,
    .stored_in = rows_of_handed_in,
    .scope = scope_of_handed_in,
};
