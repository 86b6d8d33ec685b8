#include "journal/model/event_scope.h"

#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/model/addressees.h"
#include "journal/model/lesson.h"
#include "journal/model/pages.h"
#include "journal/model/recording.h"
#include "proto/short_names.h"

/* Returns the page of a lesson, also if the lesson was voided later. */
static uint64_t page_of_lesson(struct source *source, uint64_t lesson)
{
    const struct fact_list list = facts_with_history(&source->facts, ROW_LESSON, lesson, 0);
    for (size_t i = list.count; i > 0; i--) {
        if (list.at[i - 1].kind == KIND(LESSON_HELD)) {
            return list.at[i - 1].lesson.page;
        }
    }
    return 0;
}

struct event_scope event_scope_fact(struct source *source, const struct fact *fact)
{
    const struct event_row *row = event_table_find(fact->kind);
    if (row == NULL || row->scope == NULL) {
        return (struct event_scope){.is_message = true}; /* No stored fact is of such a kind. */
    }
    struct event_scope scope = row->scope(fact);
    scope.person = merges_kept(&source->facts, scope.person);
    if (scope.lesson != 0) {
        scope.page = page_of_lesson(source, scope.lesson);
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

/* Homework that names some pupils is not for the other pupils of the page. */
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

static bool reads_as_author(struct reading *reading, const struct fact *fact)
{
    const struct message_reader actor = addressees_actor(reading);
    if (fact->author == 0 || fact->author != actor.person) {
        return false;
    }
    if (fact->kind == KIND(MESSAGE_SENT)) {
        return messages_ways_by_fact(&actor, fact) != 0;
    }
    /* These events refer to a message, and may be recorded in another role than the message. */
    if (fact->kind == KIND(MESSAGE_READ) || fact->kind == KIND(MESSAGE_WITHDRAWN) ||
        fact->kind == KIND(REMINDER_SENT) || fact->kind == KIND(CHOICE_MADE)) {
        return messages_key_knows_action(&actor, fact);
    }
    return actor.key_roles == 0 ||
        messages_key_names_role(&actor, recording_role(&reading->source, fact->index));
}

bool event_scope_may_read(
    struct reading *reading, const struct fact *fact, const struct event_scope *scope)
{
    const struct read_rights *access = &reading->access;
    const bool is_limited = reading->source.reader->caller_roles != 0;
    /* A limited certificate reads no account events. An event without a fact may be one. */
    const struct event_row *row = event_table_find(fact->kind);
    if (is_limited && (row == NULL || (row->flags & EVENT_IS_OF_ACCOUNT) != 0)) {
        return false;
    }
    if (scope->is_for_head && read_rights_to_report(access, BY_HEAD, 0)) {
        return true;
    }
    if (scope->is_for_head && is_limited) {
        return false; /* The event may be written in a role that the certificate lacks. */
    }
    if (scope->is_message || scope->is_for_head) {
        return access->reads_all || reads_as_author(reading, fact);
    }
    if (scope->page != 0 &&
        read_rights_to_page(access, pages_find(&reading->source, scope->page))) {
        return true;
    }
    if (scope->person != 0) {
        return read_rights_to_person(access, READ_RIGHTS_DIARY, scope->person) ||
            (scope->page == 0 && read_rights_to_all(access, READ_RIGHTS_ROSTER));
    }
    if (scope->also_page != 0) {
        return read_rights_to_page(access, pages_find(&reading->source, scope->also_page));
    }
    return scope->page != 0
        ? is_for_all(&reading->source, fact, scope) && has_own_pupil(reading, fact, scope)
        : read_rights_to_school(access);
}
