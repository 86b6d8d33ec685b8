/* The office changes a lesson: it is cancelled, moved, held in another room or taught by a
 * substitute. */
#include "journal/facts/days.h"
#include "journal/facts/derive.h"
#include "journal/facts/people.h"
#include "journal/rules/closing.h"
#include "journal/rules/known.h"
#include "journal/rules/references.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

#include <string.h>

/* ---- cancelled and moved ---- */

static bool leaves(const struct fact *fact, uint32_t day, uint32_t slot)
{
    return (fact->kind == KIND(LESSON_CANCELLED) || fact->kind == KIND(LESSON_MOVED)) &&
        fact->day == day && fact->slot == slot;
}

static bool arrives(const struct fact *fact, uint32_t day, uint32_t slot)
{
    return fact->kind == KIND(LESSON_MOVED) && fact->change.to_day == day &&
        fact->change.to_slot == slot;
}

/* Whether a later change of the same page concerns this slot. `list` has the facts of that day. */
static bool is_followed_at(const struct facts *facts, struct fact_list list,
    const struct fact *change, uint32_t day, uint32_t slot)
{
    for (size_t i = list.count; i > 0; i--) {
        const struct fact *fact = &list.at[i - 1];
        if (fact->index == change->index && fact->event == change->event) {
            break;
        }
        if (facts_in_force(facts, fact) && (leaves(fact, day, slot) || arrives(fact, day, slot))) {
            return true;
        }
    }
    return false;
}

/* Changes must be voided in reverse order. Otherwise a lesson that was moved twice would be at two
 * bells, or two lessons at one. */
static bool is_change_followed(struct validation *j, const struct fact *change)
{
    const uint64_t page = change->change.page;
    const uint32_t to_day = change->change.to_day;
    if (j->level < LEVEL_OF_SIGNATURES) {
        return references_has_end(j, change);
    }
    return is_followed_at(
               j->facts, days_on(j->facts, page, change->day), change, change->day, change->slot) ||
        (change->kind == KIND(LESSON_MOVED) &&
            is_followed_at(
                j->facts, days_on(j->facts, page, to_day), change, to_day, change->change.to_slot));
}

static bool check_coming(struct validation *j, uint64_t page, uint32_t slot)
{
    if (known_page(j, page) == NULL || !known_day(j)) {
        return false;
    }
    if (slot == 0 || slot > UINT8_MAX) {
        return validator_refuse(j, RULE_SLOT_MISSING);
    }
    return j->event->day >= j->today || validator_refuse(j, RULE_IN_PAST);
}

/* Checks that this slot of the day has no held, cancelled or moved lesson yet. From feature level
 * 12 on only the slot's last change counts, because a lesson may have been moved here since. */
static bool check_planned(struct validation *j, uint64_t page, uint32_t slot)
{
    if (!check_coming(j, page, slot)) {
        return false;
    }
    const struct fact_list list = days_on(j->facts, page, j->event->day);
    FOR_EACH_FACT_IN (
        fact, j->facts, list, KIND(LESSON_HELD), KIND(LESSON_CANCELLED), KIND(LESSON_MOVED)) {
        bool is_of_day = fact->day == j->event->day || j->level < LEVEL_OF_PLACES;
        if (is_of_day && fact->slot == slot && !validator_replaces(j, fact) &&
            (j->level < LEVEL_OF_SIGNATURES || fact->kind == KIND(LESSON_HELD) ||
                !is_followed_at(j->facts, list, fact, fact->day, slot))) {
            return validator_refuse_clash(j, fact);
        }
    }
    return true;
}

static bool rule_lesson_cancelled(struct validation *j)
{
    const Zhurnal__V1__LessonCancelled *cancelled = j->event->lesson_cancelled;
    return check_planned(j, cancelled->page, cancelled->slot);
}

static void derive_lesson_cancelled(struct derivation *d)
{
    const Zhurnal__V1__LessonCancelled *e = d->event->lesson_cancelled;
    d->fact.slot = derive_byte(e->slot);
    d->fact.change.page = e->page;
    derive_add(d);
}

static void rows_of_change(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add_days(rows, fact->day, fact->change.page);
}

static struct event_scope scope_of_change(const struct fact *fact)
{
    return (struct event_scope){.page = fact->change.page, .is_for_page = true};
}

const struct event_row event_lesson_cancelled = {
    .kind = KIND(LESSON_CANCELLED),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_OF_LESSON,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetPage GetTimetable GetDiary",
    .needs = "the page",
    .meaning = "the planned lesson of `day` does not take place",
    .russian = "Отмена урока",
    .rule = rule_lesson_cancelled,
    .derive = derive_lesson_cancelled,
    .stored_in = rows_of_change,
    .scope = scope_of_change,
    .same_key = event_key_is_row,
    .is_referred_to = is_change_followed,
};

static bool rule_lesson_moved(struct validation *j)
{
    const Zhurnal__V1__LessonMoved *moved = j->event->lesson_moved;
    if (!check_planned(j, moved->page, moved->slot)) {
        return false;
    }
    if (moved->to_slot == 0 || moved->to_slot > UINT8_MAX) {
        return validator_refuse(j, RULE_SLOT_MISSING);
    }
    if (moved->to_day < j->today) {
        return validator_refuse(j, moved->to_day == 0 ? RULE_DAY_MISSING : RULE_IN_PAST);
    }
    if (j->level >= LEVEL_OF_SIGNATURES && j->replaced != NULL &&
        !arrives(j->replaced, moved->to_day, moved->to_slot) &&
        is_change_followed(j, j->replaced)) {
        return validator_refuse(j, RULE_REFERRED_TO);
    }
    return closing_check_day(j, moved->to_day);
}

static void derive_lesson_moved(struct derivation *d)
{
    const Zhurnal__V1__LessonMoved *e = d->event->lesson_moved;
    d->fact.slot = derive_byte(e->slot);
    d->fact.change.page = e->page;
    d->fact.change.to_day = e->to_day;
    d->fact.change.to_slot = derive_byte(e->to_slot);
    derive_add(d);
}

static void rows_of_moved(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add_days(rows, fact->day, fact->change.page);
    if (fact_ten_days(fact->change.to_day) != fact_ten_days(fact->day)) {
        fact_rows_add_days(rows, fact->change.to_day, fact->change.page);
    }
}

const struct event_row event_lesson_moved = {
    .kind = KIND(LESSON_MOVED),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_OF_LESSON,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetPage GetTimetable GetDiary",
    .needs = "the page",
    .meaning = "the planned lesson of `day` takes place at another time",
    .russian = "Перенос урока",
    .rule = rule_lesson_moved,
    .derive = derive_lesson_moved,
    .stored_in = rows_of_moved,
    .scope = scope_of_change,
    .same_key = event_key_is_row,
    .is_referred_to = is_change_followed,
};

/* ---- another room ---- */

static bool rule_lesson_room_set(struct validation *j)
{
    const Zhurnal__V1__LessonRoomSet *set = j->event->lesson_room_set;
    return check_coming(j, set->page, set->slot) &&
        known_value(j, known_is_text(set->room) && strlen(set->room) <= KNOWN_LABEL_MAX);
}

/* The fact does not hold the room. Readers take it from the log. */
static void derive_lesson_room_set(struct derivation *d)
{
    const Zhurnal__V1__LessonRoomSet *e = d->event->lesson_room_set;
    d->fact.slot = derive_byte(e->slot);
    d->fact.change.page = e->page;
    derive_add(d);
}

/* A change of room on a past day cannot be voided, because it may have been printed. */
static bool may_void_room(struct validation *j)
{
    return j->replaced->day >= j->today || validator_refuse(j, RULE_IN_PAST);
}

const struct event_row event_lesson_room_set = {
    .kind = KIND(LESSON_ROOM_SET),
    .level = LEVEL_OF_FAMILIES,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_OF_LESSON | EVENT_HAS_NO_LIMIT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetTimetable GetDiary",
    .needs = "the page",
    .meaning = "the planned lesson of `day` is held in another room",
    .russian = "Другой кабинет",
    .rule = rule_lesson_room_set,
    .derive = derive_lesson_room_set,
    .stored_in = rows_of_change,
    .scope = scope_of_change,
    .same_key = event_key_is_row,
    .may_void = may_void_room,
};

/* ---- substitutes ---- */

/* The last day is required, so that nobody stays away for ever by oversight. A longer absence gets
 * another event. */
static bool rule_staff_away(struct validation *j)
{
    const Zhurnal__V1__StaffAway *away = j->event->staff_away;
    if (away->from_day == 0 || away->to_day == 0) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    return known_days(j, away->from_day, away->to_day) && known_person(j, away->person) != NULL;
}

static void derive_staff_away(struct derivation *d)
{
    const Zhurnal__V1__StaffAway *e = d->event->staff_away;
    d->fact.away.person = e->person;
    d->fact.away.from_day = e->from_day;
    d->fact.away.to_day = e->to_day;
    derive_add(d);
}

static void rows_of_away(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->away.person, 0);
}

static struct event_scope scope_of_away(const struct fact *fact)
{
    return (struct event_scope){.person = fact->away.person, .is_private = true};
}

const struct event_row event_staff_away = {
    .kind = KIND(STAFF_AWAY),
    .level = 9,
    .by = BY_OFFICE,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_OF_LESSON,
    .persons = {PERSONS_ASSIGNMENT},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetTimetable GetDiary",
    .needs = "the person",
    .meaning = "a teacher is away for some days (отсутствие учителя), and needs substitutes",
    .russian = "Отсутствие учителя",
    .rule = rule_staff_away,
    .derive = derive_staff_away,
    .stored_in = rows_of_away,
    .scope = scope_of_away,
    .same_key = event_key_is_row,
};

/* A substitute who is away for only some of the days can have a substitute of his own. A correction
 * keeps the substitute, who may have fallen ill since. */
static bool check_there(struct validation *j, const Zhurnal__V1__SubstitutionSet *set)
{
    return j->replaced != NULL ||
        !people_away(j->facts, set->substitute, set->from_day, set->to_day) ||
        validator_refuse_about(j, RULE_SUBSTITUTE_AWAY, set->substitute);
}

/* A substitution may be backdated: a substitute is called at 8:25, and is recorded later. */
static bool rule_substitution_set(struct validation *j)
{
    const Zhurnal__V1__SubstitutionSet *set = j->event->substitution_set;
    if (set->from_day == 0) {
        return validator_refuse(j, RULE_DAY_MISSING);
    }
    if (set->slot > UINT8_MAX) {
        return validator_refuse(j, RULE_SLOT_MISSING);
    }
    return known_days(j, set->from_day, set->to_day) && known_person(j, set->absent) != NULL &&
        known_person(j, set->substitute) != NULL &&
        (set->page == 0 || known_page(j, set->page) != NULL) &&
        (set->held_page == 0 || known_page(j, set->held_page) != NULL) && check_there(j, set) &&
        known_as_employed(j, set->substitute, set->from_day, set->to_day);
}

static void derive_substitution_set(struct derivation *d)
{
    const Zhurnal__V1__SubstitutionSet *e = d->event->substitution_set;
    d->fact.slot = derive_byte(e->slot);
    d->fact.substitution.absent = e->absent;
    d->fact.substitution.substitute = e->substitute;
    d->fact.substitution.page = e->page;
    d->fact.substitution.held_page = e->held_page;
    d->fact.substitution.from_day = e->from_day;
    d->fact.substitution.to_day = e->to_day;
    derive_add(d);
}

static void rows_of_substitution(struct fact_rows *rows, const struct fact *fact)
{
    fact_rows_add(rows, ROW_PERSON, fact->substitution.substitute, 0);
    fact_rows_add(rows, ROW_PERSON, fact->substitution.absent, 0);
}

static struct event_scope scope_of_substitution(const struct fact *fact)
{
    return (struct event_scope){
        .person = fact->substitution.absent, .also_page = fact->substitution.page};
}

static bool is_same_substitution(const struct fact *a, const struct fact *b)
{
    return a->substitution.absent == b->substitution.absent &&
        a->substitution.page == b->substitution.page &&
        a->substitution.held_page == b->substitution.held_page;
}

const struct event_row event_substitution_set = {
    .kind = KIND(SUBSTITUTION_SET),
    .level = 2,
    .by = BY_HEADS,
    .flags = EVENT_ANY_WRITER_CORRECTS | EVENT_IS_OF_LESSON,
    .persons = {PERSONS_ROLE},
    .texts = TEXTS_OF_PAGE,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "GetTimetable GetDiary GetPerson GetControl",
    .needs = "both persons",
    .meaning = "a substitution (замена); gives the role SUBSTITUTE for those lessons",
    .russian = "Замена",
    .rule = rule_substitution_set,
    .derive = derive_substitution_set,
    .stored_in = rows_of_substitution,
    .scope = scope_of_substitution,
    .same_key = is_same_substitution,
};
