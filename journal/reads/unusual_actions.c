#include "journal/reads/unusual_actions.h"

#include "journal/facts/cards.h"
#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/facts/protection.h"
#include "journal/rules/deadlines.h"
#include "journal/rules/records.h"
#include "proto/short_names.h"

static const int64_t DAY_MS = INT64_C(24) * 3600 * 1000;

/* Reads a row as stored, ignoring merges: actions on an id that was merged away stay listed. */
static struct fact_list stored(struct source *source, enum fact_row_kind kind, uint64_t id)
{
    return facts_stored(
        &source->facts, &(struct fact_row){.school = source->facts.school, .kind = kind, .a = id});
}

static bool is_asked(const struct unusual_search *s, const struct fact *at)
{
    return (s->index == 0 || at->index == s->index) &&
        deadlines_day_at(&s->source->facts, at->recorded_at_ms) >= s->since_day;
}

static void give(const struct unusual_search *s, const struct fact *at,
    Zhurnal__V1__UnusualAct action, uint64_t person, uint64_t other)
{
    s->each(s->arg,
        &(struct unusual_action){.action = action,
            .index = at->index,
            .event = at->event,
            .recorded_at_ms = at->recorded_at_ms,
            .author = at->author,
            .person = person,
            .other = other});
}

/* Finds the EntryVoided of the fact, if the search includes that entry. */
static bool find_void(const struct unusual_search *s, const struct fact *fact, struct fact *at)
{
    return fact->gone_index != 0 && (s->index == 0 || fact->gone_index == s->index) &&
        source_find_event(s->source, fact->gone_index, fact->gone_event, at) && is_asked(s, at) &&
        source_event(s->source, at)->kind_case == KIND(ENTRY_VOIDED);
}

/* Makes the source read as of this index. Returns the previous index, to be restored later. */
static uint64_t switch_to_index(struct source *source, uint64_t index)
{
    const uint64_t before = source->facts.as_of;
    source->facts.as_of = index;
    return before;
}

/* ---- accounts and cards ---- */

static void find_codes(const struct unusual_search *s, uint64_t id)
{
    const struct fact_list list = stored(s->source, ROW_ACCOUNT, id);
    for (size_t i = 1; i < list.count; i++) {
        if (list.at[i].credential.one_time && !list.at[i - 1].credential.one_time &&
            is_asked(s, &list.at[i])) {
            give(s, &list.at[i], UNUSUAL(PASSWORD_REPLACED), id, 0);
        }
    }
}

static void find_cards(const struct unusual_search *s, uint64_t id)
{
    const struct fact_list list = stored(s->source, ROW_CARDS, id);
    for (size_t i = 1; i < list.count; i++) {
        const struct fact *card = &list.at[i];
        if (!is_asked(s, card)) {
            continue;
        }
        const uint64_t now = switch_to_index(s->source, card->index - 1);
        const bool had_one = cards_in_force(&s->source->facts, id, card->day).issued != NULL;
        (void)switch_to_index(s->source, now);
        if (had_one) {
            give(s, card, UNUSUAL(CARD_REPLACED), id, 0);
        }
    }
}

static void find_disownings(const struct unusual_search *s, uint64_t id)
{
    const struct fact_list list = stored(s->source, ROW_DISOWNED, id);
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        if (is_asked(s, fact)) {
            give(s, fact, UNUSUAL(ENTRIES_DISOWNED), id, 0);
        }
    }
}

static void find_switches(const struct unusual_search *s)
{
    const struct fact_list list = stored(s->source, ROW_SCHOOL, 0);
    FOR_EACH_FACT_WITH_HISTORY (set, list) {
        if (set->kind != KIND(PROTECTION_SET) || set->protection.on || !is_asked(s, set)) {
            continue;
        }
        const uint64_t now = switch_to_index(s->source, set->index - 1);
        const struct protection was = protection_find(&s->source->facts, set->protection.from_day);
        (void)switch_to_index(s->source, now);
        if (was.on || was.changes_day != 0) {
            give(s, set, UNUSUAL(PROTECTION_ENDED), 0, 0);
        }
    }
}

/* ---- links ---- */

static bool was_linked_long_before(struct facts *facts, uint64_t pupil, int64_t at_ms)
{
    const struct fact_list list = facts_with_history(facts, ROW_PERSON, pupil, 0);
    for (size_t i = 0; i < list.count; i++) {
        if (list.at[i].kind == KIND(GUARDIAN_LINKED) && list.at[i].guardian.pupil == pupil &&
            list.at[i].recorded_at_ms < at_ms - UNUSUAL_LINK_AFTER_DAYS * DAY_MS) {
            return true;
        }
    }
    return false;
}

/* Checks whether `at` gave access to a diary: it is a guardian link, or voids the end of one. The
 * facts are read as of that time, because this parent may since have been merged with a real
 * one. */
static void check_opening(
    const struct unusual_search *s, const struct fact *at, const struct fact *link)
{
    struct source then;
    source_init(&then, s->source->reader, s->source->facts.school, at->index - 1, s->source->arena);
    const uint64_t pupil = merges_kept(&then.facts, link->guardian.pupil);
    const uint64_t guardian = merges_kept(&then.facts, link->guardian.guardian);
    const uint32_t today = deadlines_day_at(&s->source->facts, at->recorded_at_ms);
    if (guardian == pupil ||
        guardians_is(&then.facts, guardian, pupil, link->day > today ? link->day : today)) {
        return;
    }
    if (at->author == guardian) {
        give(s, at, UNUSUAL(OWN_LINK), pupil, guardian);
    } else if (was_linked_long_before(&then.facts, pupil, at->recorded_at_ms)) {
        give(s, at, UNUSUAL(PARENT_ADDED), pupil, guardian);
    }
}

static void check_link(const struct unusual_search *s, const struct fact *link)
{
    struct fact at;
    if (guardians_state_of(link) == LINK_OPEN && is_asked(s, link)) {
        check_opening(s, link, link);
    }
    if (!find_void(s, link, &at)) {
        return;
    }
    if (link->kind == KIND(GUARDIAN_LINKED)) {
        give(s, &at, UNUSUAL(LINK_VOIDED), link->guardian.pupil, link->guardian.guardian);
    } else {
        check_opening(s, &at, link);
    }
}

/* ---- names ---- */

static char *stated_name_at(
    struct source *source, uint64_t person, uint64_t index, Zhurnal__V1__TextState *state)
{
    const uint64_t now = switch_to_index(source, index);
    char *name = source_stated_name(source, person, state);
    (void)switch_to_index(source, now);
    return name;
}

char *unusual_actions_name_at(struct source *source, uint64_t person, uint64_t index)
{
    Zhurnal__V1__TextState state;
    char *name = stated_name_at(source, person, index, &state);
    return name != NULL && name[0] == '\0' ? source_person_name(source, person) : name;
}

/* Reports the renaming of a pupil who has marks. A hidden former name counts as different, so that
 * an erasure does not remove the renaming from the list. */
static void check_renaming(
    const struct unusual_search *s, const struct fact *at, const struct fact *said, uint64_t person)
{
    Zhurnal__V1__TextState state;
    if ((said->person.surname | said->person.given_name | said->person.patronymic) == 0) {
        return;
    }
    const char *before = stated_name_at(s->source, said->person.person, at->index - 1, &state);
    const char *after = unusual_actions_name_at(s->source, said->person.person, at->index);
    if (before != NULL && after != NULL && (state != 0 || strcmp(before, after) != 0) &&
        records_has_marks(&s->source->facts, person, at->index - 1)) {
        give(s, at, UNUSUAL(PUPIL_RENAMED), said->person.person, 0);
    }
}

/* A correction without a name cancels the previous name, as a void does. */
static void check_name(
    const struct unusual_search *s, struct fact_list list, const struct fact *fact, uint64_t person)
{
    struct fact at;
    const struct fact *next = facts_find_in(list, fact->gone_index, fact->gone_event);
    if (is_asked(s, fact)) {
        check_renaming(s, fact, fact, person);
    }
    if (find_void(s, fact, &at)) {
        check_renaming(s, &at, fact, person);
    } else if (next != NULL && next->kind == fact->kind && is_asked(s, next) &&
        (next->person.surname | next->person.given_name | next->person.patronymic) == 0) {
        check_renaming(s, next, fact, person);
    }
}

static void find_links_and_names(const struct unusual_search *s, uint64_t person, uint64_t id)
{
    const struct fact_list list = stored(s->source, ROW_PERSON, id);
    for (size_t i = 0; i < list.count; i++) {
        const struct fact *fact = &list.at[i];
        if (fact->kind == KIND(PERSON_REGISTERED) || fact->kind == KIND(PERSON_UPDATED)) {
            check_name(s, list, fact, person);
        } else if ((fact->kind == KIND(GUARDIAN_LINKED) || fact->kind == KIND(GUARDIAN_UNLINKED)) &&
            fact->guardian.pupil == id) {
            check_link(s, fact);
        }
    }
}

/* ---- merges ---- */

static bool had_records(struct source *source, uint64_t id, uint64_t index)
{
    const struct fact_list list = stored(source, ROW_ACCOUNT, id);
    for (size_t i = 0; i < list.count && list.at[i].index < index; i++) {
        if (!list.at[i].credential.one_time) {
            return true;
        }
    }
    return records_has_marks(&source->facts, merges_kept(&source->facts, id), index - 1);
}

void unusual_actions_find_merges(const struct unusual_search *search, uint64_t person)
{
    struct source *source = search->source;
    const struct fact_list list = stored(source, ROW_MERGES, 0);
    FOR_EACH_FACT_WITH_HISTORY (at, list) {
        const uint64_t kept = at->merge.person;
        const uint64_t dropped = at->merge.dropped;
        if (!is_asked(search, at) ||
            (merges_kept(&source->facts, kept) != person &&
                merges_kept(&source->facts, dropped) != person)) {
            continue;
        }
        if (at->author == kept) {
            give(search, at, UNUSUAL(OWN_MERGE), kept, dropped);
        } else if (had_records(source, kept, at->index) ||
            had_records(source, dropped, at->index)) {
            give(search, at, UNUSUAL(RECORDS_MERGED), kept, dropped);
        }
    }
}

void unusual_actions_find(const struct unusual_search *search, uint64_t person)
{
    if (person == 0) {
        find_switches(search);
        return;
    }
    person = merges_kept(&search->source->facts, person);
    const struct merges_ids ids = merges_ids_of(&search->source->facts, person);
    for (size_t i = 0; i < ids.count; i++) {
        find_codes(search, ids.at[i]);
        find_cards(search, ids.at[i]);
        find_disownings(search, ids.at[i]);
        find_links_and_names(search, person, ids.at[i]);
    }
    unusual_actions_find_merges(search, person);
}
