#include "journal/reads/access_notes.h"

#include "base/civil_day.h"
#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/reads/unusual_actions.h"
#include "proto/feature_levels.h"

#include <stdlib.h>

struct found_actions {
    struct source *source;
    struct unusual_action **at;
    size_t n_at;
};

/* Whether the former name is hidden, as after an adoption. The renaming is then a secret too. */
static bool is_from_hidden_name(struct source *source, const struct unusual_action *action)
{
    struct source then;
    struct source_name name;
    if (action->action != UNUSUAL(PUPIL_RENAMED)) {
        return false;
    }
    source_init(&then, source->reader, source->facts.school, action->index - 1, source->arena);
    source_name_of(&then, action->person, &name);
    return name.lacks_part;
}

/* A callback for unusual_search.each. It skips repeats, because a merge is found through each child
 * of the parent. If memory runs out, the arena's status says so. */
static void keep_action(void *arg, const struct unusual_action *action)
{
    struct found_actions *found = arg;
    if (is_from_hidden_name(found->source, action)) {
        return;
    }
    for (size_t i = 0; found->at != NULL && i < found->n_at; i++) {
        if (found->at[i]->index == action->index && found->at[i]->event == action->event) {
            return;
        }
    }
    struct unusual_action *copy = arena_alloc(found->source->arena, sizeof *copy);
    if (SOURCE_ADD(found->source, found, at, copy)) {
        *copy = *action;
    }
}

/* Shows the other parent's merges, which give access to the diary, but not his sign-in codes. */
static void find_of_child(const struct unusual_search *search, uint64_t pupil)
{
    unusual_actions_find(search, pupil);
    FOR_EACH_GUARDIAN_EVER (link, &search->source->facts, pupil, READING_LAST_DAY) {
        if (link.state != LINK_VOIDED) {
            unusual_actions_find_merges(search, link.guardian);
        }
    }
}

static int by_newest(const void *left, const void *right)
{
    const struct unusual_action *a = *(struct unusual_action *const *)left;
    const struct unusual_action *b = *(struct unusual_action *const *)right;
    return a->index != b->index ? (a->index < b->index) - (a->index > b->index)
                                : (a->event < b->event) - (a->event > b->event);
}

/* A note of a merge has the names of its time, because today's would not show who was meant. A note
 * of a new name has only today's name, because a family is never shown a child's former name. */
static bool add_note(
    struct source *source, const struct unusual_action *action, Zhurnal__V1__GetPersonResponse *out)
{
    const bool is_renamed = action->action == UNUSUAL(PUPIL_RENAMED);
    Zhurnal__V1__AccessNote *note = source_new(source, &zhurnal__v1__access_note__descriptor);
    if (!SOURCE_ADD(source, out, access_notes, note)) {
        return false;
    }
    note->act = action->action;
    note->recorded_at_ms = action->recorded_at_ms;
    note->person = action->person;
    const bool is_merge =
        action->action == UNUSUAL(OWN_MERGE) || action->action == UNUSUAL(RECORDS_MERGED);
    const bool is_of_today = is_renamed || (!is_merge && source_level(source) >= LEVEL_OF_FAMILIES);
    note->person_name = unusual_actions_name_at(
        source, action->person, is_of_today ? source_index(source) : action->index);
    note->other_name = unusual_actions_name_at(source, action->other, action->index);
    note->author_name = unusual_actions_name_at(source, action->author, action->index);
    return source->arena->status == STATUS_OK;
}

bool access_notes_add(struct reading *reading, Zhurnal__V1__GetPersonResponse *out)
{
    const struct read_rights *access = &reading->access;
    struct found_actions found = {.source = &reading->source};
    if (out->person->person != access->person ||
        !reading_may_read_private(reading, access->person)) {
        return true;
    }
    const struct unusual_search search = {.source = found.source,
        .since_day = civil_day_add(access->today, -ACCESS_NOTES_DAYS),
        .each = keep_action,
        .arg = &found};
    unusual_actions_find(&search, access->person);
    for (size_t i = 0; i < access->count; i++) {
        const uint64_t pupil = access->grants[i]->pupil;
        /* Check the right to each id: in the past the pupil may be merged with another child. */
        if (read_rights_as_family(access, pupil) &&
            reading_may_read_private(reading, merges_kept(&found.source->facts, pupil))) {
            find_of_child(&search, pupil);
        }
    }
    bool ok = found.source->arena->status == STATUS_OK;
    if (ok && found.n_at > 1) {
        qsort(found.at, found.n_at, sizeof *found.at, by_newest);
    }
    for (size_t i = 0; ok && i < found.n_at; i++) {
        ok = add_note(found.source, found.at[i], out);
    }
    return ok;
}
