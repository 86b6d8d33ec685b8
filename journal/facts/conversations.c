#include "journal/facts/conversations.h"

#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/facts/requests.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"

bool conversations_of(struct facts *facts, const struct fact *fact, struct conversation *found)
{
    const bool is_to_guardian = fact->message.role == ROLE(GUARDIAN);
    if (fact->message.of == fact->author ||
        (!is_to_guardian && fact->message.author_role != ROLE(GUARDIAN))) {
        return false;
    }
    *found = (struct conversation){.guardian = is_to_guardian ? fact->message.of : fact->author,
        .teacher = is_to_guardian ? fact->author : fact->message.of,
        .about = merges_kept(facts, fact->message.about),
        .sent = fact};
    return true;
}

/* The author chooses Event.day, so only the time of recording can be trusted. */
static uint32_t day_of(struct facts *facts, const struct fact *sent)
{
    return deadlines_day_at(facts, sent->recorded_at_ms);
}

enum link_state conversations_link_then(
    struct facts *facts, const struct fact *sent, uint64_t person, uint64_t pupil)
{
    return guardians_state_then(facts, person, pupil, day_of(facts, sent), sent->index);
}

enum pupil_tie conversations_tie(
    struct facts *facts, uint64_t teacher, uint64_t pupil, uint32_t day)
{
    const struct fact *enrolled = people_enrolment(facts, pupil, day);
    if (enrolled == NULL) {
        return TIE_NONE;
    }
    if (people_class_teacher(facts, teacher, enrolled->move.to, day) != NULL) {
        return TIE_CLASS;
    }
    return people_teaches_pupil(facts, teacher, pupil, day) ? TIE_PAGE : TIE_SCHOOL;
}

/* ---- a message that names no child ---- */

/* A voided link between a guardian and a child was a mistake. It ranks after all other links,
 * unless it was in force when the message was written. */
enum { TIE_OF_MISTAKE = TIE_NONE + 1, TIE_OF_NO_CHILD };

/* Ranks how close the teacher is to the pupil; lower is closer. A class teacher ranks as a subject
 * teacher does, because both know when the child leaves. */
static unsigned closeness(
    struct facts *facts, const struct conversation *c, uint64_t pupil, uint32_t day)
{
    const enum link_state state = conversations_link_then(facts, c->sent, c->guardian, pupil);
    if ((state == LINK_VOIDED || state == LINK_NONE) &&
        guardians_link(facts, c->guardian, pupil, UINT32_MAX).state == LINK_VOIDED) {
        return TIE_OF_MISTAKE;
    }
    const unsigned then = conversations_tie(facts, c->teacher, pupil, day_of(facts, c->sent));
    const unsigned now = conversations_tie(facts, c->teacher, pupil, day);
    const unsigned tie = then < now ? then : now;
    return tie == TIE_CLASS ? TIE_PAGE : tie;
}

/* Returns the state of the guardian's link as known at log index `index`, or now if that is 0. */
static enum link_state state_at(
    struct facts *facts, const struct conversation *c, uint64_t pupil, uint32_t day, uint64_t index)
{
    return index == 0 ? guardians_link(facts, c->guardian, pupil, day).state
                      : guardians_state_then(facts, c->guardian, pupil, day, index);
}

static unsigned closest_child(
    struct facts *facts, const struct conversation *c, uint32_t day, uint64_t index, bool is_closed)
{
    unsigned closest = TIE_OF_NO_CHILD;
    FOR_EACH_CHILD_EVER (ever, facts, c->guardian, day) {
        const enum link_state state = state_at(facts, c, ever.pupil, day, index);
        if (is_closed ? guardians_is_closed(state) : state == LINK_OPEN) {
            const unsigned tie = closeness(facts, c, ever.pupil, day);
            closest = tie < closest ? tie : closest;
        }
    }
    return closest;
}

static bool is_closed_at(
    struct facts *facts, const struct conversation *c, uint32_t day, uint64_t index)
{
    if (c->about != 0) {
        return guardians_is_closed(state_at(facts, c, c->about, day, index));
    }
    const unsigned closed = closest_child(facts, c, day, index, true);
    return closed != TIE_OF_NO_CHILD && closed <= closest_child(facts, c, day, index, false);
}

bool conversations_is_closed(struct facts *facts, const struct conversation *c, uint32_t today)
{
    return is_closed_at(facts, c, today, 0);
}

bool conversations_blocks_message(struct facts *facts, const struct conversation *c, uint32_t today)
{
    return is_closed_at(facts, c, today, 0) && !conversations_is_about_request(facts, c);
}

bool conversations_blocked_message(struct facts *facts, const struct conversation *c)
{
    return is_closed_at(facts, c, day_of(facts, c->sent), c->sent->index) &&
        !conversations_is_about_request(facts, c);
}

bool conversations_fits_teacher(struct facts *facts, const struct conversation *c, uint32_t today)
{
    const unsigned tie = closeness(facts, c, c->about, today);
    return tie <= closest_child(facts, c, today, 0, false) &&
        tie <= closest_child(facts, c, today, 0, true);
}

/* The portal sends the head's letter just after his answer to a request. */
enum { AFTER_ANSWER_MS = 24 * 60 * 60 * 1000 };

bool conversations_is_about_request(struct facts *facts, const struct conversation *c)
{
    const struct fact *sent = c->sent;
    if (c->about != 0 || sent->message.author_role != ROLE(HEAD) || sent->message.message != 0 ||
        sent->message.is_for_families) {
        return false;
    }
    const struct merges_ids ids = merges_ids_of(facts, c->guardian);
    for (size_t i = 0; i < ids.count; i++) {
        FOR_EACH_FACT (asked, facts, ROW_REQUESTS, ids.at[i], KIND(DATA_REQUESTED)) {
            const struct fact *answer = requests_answer(facts, asked);
            if (asked->index <= sent->index &&
                (answer == NULL ||
                    sent->recorded_at_ms - answer->recorded_at_ms < AFTER_ANSWER_MS)) {
                return true;
            }
        }
    }
    return false;
}
