#include "journal/person/whom.h"

#include "base/numbers.h"
#include "journal/facts/guardians.h"
#include "proto/short_names.h"

bool whom_is_person(const struct whom *whom, uint64_t id)
{
    return numbers_have(whom->person.at, whom->person.count, id);
}

bool whom_is_guardian(const struct whom *whom, uint64_t id)
{
    return numbers_have(whom->guardian.at, whom->guardian.count, id);
}

bool whom_is_either(const struct whom *whom, uint64_t id)
{
    return whom_is_person(whom, id) || whom_is_guardian(whom, id);
}

bool whom_lists(const struct whom_ids *ids, uint64_t id)
{
    return numbers_have(ids->at, ids->count, id);
}

/* A refused message has no facts that say which child it is about. So this checks whether any of
 * the receiver's guardian links is closed today, or was closed when the message was recorded. */
static bool has_closed_link(const struct message_reader *receiver, uint64_t index)
{
    struct facts *now = receiver->facts;
    FOR_EACH_CHILD_EVER (link, now, receiver->person, receiver->today) {
        if (guardians_is_closed(link.state) ||
            guardians_is_closed(
                guardians_state_then(now, link.guardian, link.pupil, receiver->today, index))) {
            return true;
        }
    }
    return false;
}

/* The head may print the export for a guardian, so texts closed to that guardian are hidden. */
const char *whom_withheld(const struct whom *whom, const struct said *message)
{
    const struct message_reader receiver = {.facts = whom->reader.facts,
        .person = whom->guardian.count > 0 ? whom->guardian.at[0] : whom->person.at[0],
        .today = whom->reader.today};
    if (message->fact == NULL) {
        return !whom_is_either(whom, message->author) && has_closed_link(&receiver, message->index)
            ? MESSAGES_CLOSED_TEXT
            : NULL;
    }
    if (messages_is_closed(&receiver, message->fact)) {
        return MESSAGES_CLOSED_TEXT;
    }
    return messages_is_withheld(&whom->reader, message->fact) ? MESSAGES_WITHDRAWN_TEXT : NULL;
}

static bool add(struct source *source, struct whom_ids *ids, uint64_t id)
{
    if (whom_lists(ids, id)) {
        return true;
    }
    uint64_t *grown = arena_grow(source->arena, ids->at, ids->count, sizeof id, &ids->room);
    if (grown != NULL) {
        ids->at = grown;
        ids->at[ids->count++] = id;
    }
    return grown != NULL;
}

/* Events name a merged person by any of his ids. */
static bool add_person(struct source *source, struct whom_ids *ids, uint64_t person)
{
    const struct merges_ids all =
        merges_ids_of(&source->facts, merges_kept(&source->facts, person));
    bool ok = true;
    for (size_t i = 0; ok && i < all.count; i++) {
        ok = add(source, ids, all.at[i]);
    }
    return ok;
}

/* Lists the guardians whose names are hidden. Former ones count too: hiding harms nobody. */
static bool add_guardians_of(struct whom *whom, struct source *source, uint64_t pupil)
{
    bool ok = true;
    FOR_EACH_GUARDIAN_EVER (link, &source->facts, pupil, 0) {
        ok = ok &&
            (whom_is_either(whom, link.guardian) ||
                add_person(source, &whom->other_guardians, link.guardian));
    }
    return ok;
}

static bool add_children(struct whom *whom, struct source *source, uint32_t today)
{
    bool ok = true;
    FOR_EACH_CHILD_EVER (link, &source->facts, whom->person.at[0], today) {
        ok = ok && add_guardians_of(whom, source, link.pupil) &&
            (link.state != LINK_OPEN || add_person(source, &whom->children, link.pupil));
    }
    return ok;
}

static bool add_siblings(struct whom *whom, struct source *source, uint64_t guardian)
{
    bool ok = true;
    FOR_EACH_CHILD_EVER (link, &source->facts, guardian, 0) {
        ok = ok && (whom_is_person(whom, link.pupil) || add(source, &whom->siblings, link.pupil));
    }
    return ok;
}

/* The export also shows the contents of a page that was voided since. */
static bool add_own_pages(struct whom *whom, struct source *source)
{
    const struct fact_list list =
        facts_with_history(&source->facts, ROW_PAGES_OF, whom->person.at[0], 0);
    bool ok = true;
    for (size_t i = 0; ok && i < list.count; i++) {
        const struct fact *opened = &list.at[i];
        ok = opened->kind != KIND(PAGE_OPENED) ||
            opened->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL ||
            add(source, &whom->own_pages, opened->page.page);
    }
    return ok;
}

bool whom_init(
    struct whom *whom, struct source *source, uint64_t person, uint64_t guardian, uint32_t today)
{
    *whom = (struct whom){.person = merges_ids_of(&source->facts, person)};
    if (guardian != 0) {
        whom->guardian = merges_ids_of(&source->facts, guardian);
    }
    return add_guardians_of(whom, source, person) && add_children(whom, source, today) &&
        (guardian == 0 || add_siblings(whom, source, guardian)) && add_own_pages(whom, source);
}
