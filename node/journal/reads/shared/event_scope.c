#include "node/journal/reads/shared/event_scope.h"

#include "node/journal/entry/kind.h"
#include "node/journal/facts/derive.h"
#include "node/journal/facts/people.h"
#include "node/journal/reads/shared/lesson.h"
#include "node/journal/reads/shared/pages.h"

/* Also of a lesson that was voided since. */
static uint64_t page_of_lesson(struct source *source, uint64_t lesson)
{
    const struct fact_list list = facts_of(&source->facts, ROW_LESSON, lesson, 0);
    for (size_t i = list.count; i > 0; i--) {
        if (list.at[i - 1].kind == KIND(LESSON_HELD)) {
            return list.at[i - 1].lesson.page;
        }
    }
    return 0;
}

/* False: the kind is not of this group. */
static bool is_of_lesson(struct source *source, const struct fact *fact, struct event_scope *scope)
{
    switch (fact->kind) {
    case KIND(LESSON_HELD):
        *scope = (struct event_scope){.page = fact->lesson.page, .is_for_page = true};
        return true;
    case KIND(LESSON_CANCELLED):
    case KIND(LESSON_MOVED):
        *scope = (struct event_scope){.page = fact->change.page, .is_for_page = true};
        return true;
    case KIND(ATTENDANCE_TAKEN):
        *scope =
            (struct event_scope){.page = fact->attendance.page, .pupil = fact->attendance.pupil};
        return true;
    case KIND(HOMEWORK_SET):
    case KIND(NOTE_ADDED):
        *scope = (struct event_scope){
            .page = page_of_lesson(source, fact->text.lesson), .is_for_page = true};
        return true;
    case KIND(COMMENT_ADDED):
        *scope = (struct event_scope){
            .page = page_of_lesson(source, fact->text.lesson), .pupil = fact->text.pupil};
        return true;
    case KIND(WORK_SET):
    case KIND(WRITTEN_WORK_CHECKED):
        *scope = (struct event_scope){.page = fact->work.page, .is_for_page = true};
        return true;
    case KIND(MARK_SET):
        *scope = (struct event_scope){.page = fact->mark.page, .pupil = fact->mark.pupil};
        return true;
    default:
        return false;
    }
}

static bool is_of_page(const struct fact *fact, struct event_scope *scope)
{
    switch (fact->kind) {
    case KIND(PAGE_OPENED):
    case KIND(PLAN_SET):
    case KIND(TIMETABLE_SET):
        *scope = (struct event_scope){.page = fact->page.page, .is_for_page = true};
        return true;
    case KIND(FINAL_MARK_SET):
    case KIND(MARKS_BROUGHT):
        *scope = (struct event_scope){.page = fact->final.page, .pupil = fact->final.pupil};
        return true;
    case KIND(INSPECTION_RECORDED):
    case KIND(REMARK_ANSWERED):
    case KIND(REMARK_CLOSED):
        *scope = (struct event_scope){.page = fact->remark.page};
        return true;
    case KIND(PAGE_SIGNED_OFF):
    case KIND(UNLOCK_GRANTED):
        *scope = (struct event_scope){.page = fact->control.page};
        return true;
    case KIND(MESSAGE_SENT):
    case KIND(MESSAGE_READ):
        *scope = (struct event_scope){.is_message = true};
        return true;
    default:
        return false;
    }
}

static uint64_t person_of(const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(PERSON_REGISTERED):
    case KIND(PERSON_UPDATED):
        return fact->person.person;
    case KIND(ROLE_GRANTED):
    case KIND(ROLE_REVOKED):
    case KIND(ACTING_HEAD_APPOINTED):
        return fact->role.person;
    case KIND(TEACHING_ASSIGNED):
    case KIND(TEACHING_ENDED):
    case KIND(CLASS_TEACHER_ASSIGNED):
    case KIND(CLASS_TEACHER_ENDED):
        return fact->post.person;
    case KIND(PUPIL_ENROLLED):
    case KIND(PUPIL_LEFT):
    case KIND(PUPIL_MOVED):
    case KIND(GROUP_JOINED):
    case KIND(GROUP_LEFT):
        return fact->move.pupil;
    case KIND(INDIVIDUAL_PLAN_SET):
    case KIND(EXEMPTION_SET):
        return fact->plan.pupil;
    case KIND(GUARDIAN_LINKED):
    case KIND(GUARDIAN_UNLINKED):
        return fact->guardian.pupil;
    case KIND(ABSENCE_EXCUSED):
        return fact->excuse.pupil;
    case KIND(SUBSTITUTION_SET):
        return fact->substitution.absent;
    case KIND(STAFF_AWAY):
        return fact->away.person;
    case KIND(DIARY_ACKNOWLEDGED):
        return fact->message.of;
    case KIND(CREDENTIAL_SET):
        return fact->credential.person;
    case KIND(SUBSCRIPTION_SET):
    case KIND(SUBSCRIPTION_ENDED):
        return fact->subscription.person;
    case KIND(PRINTOUT_REQUESTED):
    case KIND(PRINTOUT_ENDED):
    case KIND(PRINTOUT_ISSUED):
        return fact->printout.pupil;
    default:
        return 0;
    }
}

/* What is more than a name, a role, or who belongs to a class and a page. */
static bool is_private(const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(EXEMPTION_SET):
    case KIND(GUARDIAN_LINKED):
    case KIND(GUARDIAN_UNLINKED):
    case KIND(ABSENCE_EXCUSED):
    case KIND(STAFF_AWAY):
    case KIND(DIARY_ACKNOWLEDGED):
    case KIND(CREDENTIAL_SET):
    case KIND(SUBSCRIPTION_SET):
    case KIND(SUBSCRIPTION_ENDED):
    case KIND(PRINTOUT_REQUESTED):
    case KIND(PRINTOUT_ENDED):
    case KIND(PRINTOUT_ISSUED):
        return true;
    default:
        return false;
    }
}

struct event_scope event_scope_fact(struct source *source, const struct fact *fact)
{
    struct event_scope scope = {0};
    if (!is_of_lesson(source, fact, &scope) && !is_of_page(fact, &scope)) {
        scope.pupil = person_of(fact);
        scope.is_private = is_private(fact);
    }
    return scope;
}

static bool is_given_to(struct source *source, const struct fact *fact, uint64_t pupil)
{
    if (fact->kind != KIND(HOMEWORK_SET)) {
        return true;
    }
    Zhurnal__V1__PageHomework *homework = reading_homework(source, fact);
    return homework != NULL && reading_homework_narrow(homework, pupil);
}

bool event_scope_has_pupil(
    struct source *source, const struct fact *fact, const struct event_scope *scope, uint64_t pupil)
{
    const struct fact *opened = scope->page != 0 ? pages_find(source, scope->page) : NULL;
    return opened != NULL && people_on_page(&source->facts, opened, pupil, fact->day) != NULL &&
        is_given_to(source, fact, pupil);
}

/* Homework for some pupils by name is not for the others. */
static bool is_for_all(
    struct source *source, const struct fact *fact, const struct event_scope *scope)
{
    if (!scope->is_for_page || fact->kind != KIND(HOMEWORK_SET)) {
        return scope->is_for_page;
    }
    const Zhurnal__V1__Event *event = source_event(source, fact);
    return event->kind_case == KIND(HOMEWORK_SET) && event->homework_set->n_pupils == 0;
}

static bool has_own_pupil(
    struct reading *reading, const struct fact *fact, const struct event_scope *scope)
{
    bool found = false;
    for (size_t i = 0; i < reading->access.count && !found; i++) {
        uint64_t pupil = reading->access.grants[i]->pupil;
        found = pupil != 0 && read_rights_to_person(&reading->access, READ_RIGHTS_DIARY, pupil) &&
            event_scope_has_pupil(&reading->source, fact, scope, pupil);
    }
    return found;
}

bool event_scope_may_read(
    struct reading *reading, const struct fact *fact, const struct event_scope *scope)
{
    const struct read_rights *access = &reading->access;
    if (scope->is_message) {
        return access->reads_all || (fact->author != 0 && fact->author == access->person);
    }
    if (scope->page != 0 &&
        read_rights_to_page(access, pages_find(&reading->source, scope->page))) {
        return true;
    }
    if (scope->pupil != 0) {
        return read_rights_to_person(access, READ_RIGHTS_DIARY, scope->pupil) ||
            (scope->page == 0 && read_rights_to_all(access, READ_RIGHTS_ROSTER));
    }
    return scope->page != 0
        ? is_for_all(&reading->source, fact, scope) && has_own_pupil(reading, fact, scope)
        : read_rights_to_school(access);
}
