#include "journal/reads/card_answers.h"

#include "journal/facts/cards.h"
#include "journal/facts/epochs.h"
#include "journal/facts/protection.h"

bool card_answers_protection(struct reading *reading, Zhurnal__V1__Protection **out)
{
    const struct protection found = protection_find(&reading->source.facts, reading->access.today);
    if (!found.on && found.changes_day == 0) {
        return true;
    }
    *out = source_new(&reading->source, &zhurnal__v1__protection__descriptor);
    if (*out == NULL) {
        return false;
    }
    (*out)->on = found.on;
    (*out)->since_day = found.since_day;
    (*out)->changes_day = found.changes_day;
    return true;
}

/* Finds which numbered code of a sign-in card to ask for. Each request (draw) takes the next. */
struct numbering {
    struct fact_list draws;
    size_t skipped;       /* Numbers skipped by restores and recoveries since the card's issue. */
    uint64_t epoch_index; /* The index of the last restore or recovery, or 0. */
};

static bool find_numbering(struct source *source, const struct fact *issued, struct numbering *out)
{
    size_t count;
    const struct epochs_recovery *list = epochs_list(
        source->reader->views, source->reader->journal->state, 0, source->arena, &count);
    *out = (struct numbering){.draws = cards_draws(&source->facts, issued)};
    for (size_t i = 0; list != NULL && i < count; i++) {
        if (list[i].index > issued->index && list[i].index <= source_index(source)) {
            out->skipped += CARDS_SKIPPED;
            out->epoch_index = list[i].index;
        }
    }
    return list != NULL;
}

static Zhurnal__V1__Card *make_card(
    struct source *source, struct card card, struct numbering *numbers)
{
    Zhurnal__V1__Card *made = source_new(source, &zhurnal__v1__card__descriptor);
    if (made == NULL || !find_numbering(source, card.issued, numbers)) {
        return NULL;
    }
    const size_t used = numbers->draws.count + numbers->skipped;
    made->issued_at_ms = card.issued->recorded_at_ms;
    made->giver = card.issued->author;
    made->last_day = card.last_day;
    made->codes_left = used < CARDS_CODES ? (uint32_t)(CARDS_CODES - used) : 0;
    return made;
}

bool card_answers_person(struct reading *reading, Zhurnal__V1__Person *person)
{
    struct source *source = &reading->source;
    struct numbering numbers;
    if (person->person != reading->access.person &&
        !read_rights_to_report(&reading->access, 1U << ZHURNAL__V1__ROLE__ROLE_HEAD, 0)) {
        return true;
    }
    const struct card card = cards_in_force(&source->facts, person->person, reading->access.today);
    if (card.issued == NULL) {
        return true;
    }
    person->card = make_card(source, card, &numbers);
    if (person->card == NULL) {
        return false;
    }
    person->card->giver_name = source_person_name(source, card.issued->author);
    return person->card->giver_name != NULL;
}

/* Sets which code the session was asked for. A request older than the password, or than the last
 * restore, is ignored, because its session has ended. */
static bool add_drawn(struct source *source, const struct numbering *numbers, uint64_t since_index,
    uint64_t session, Zhurnal__V1__GetCredentialResponse *out)
{
    for (size_t i = numbers->draws.count; i > 0; i--) {
        const struct fact *draw = &numbers->draws.at[i - 1];
        if (draw->session.id != session) {
            continue;
        }
        if (draw->index < since_index || draw->index < numbers->epoch_index ||
            i + numbers->skipped > CARDS_CODES) {
            return true;
        }
        out->drawn = source_new(source, &zhurnal__v1__draw__descriptor);
        if (out->drawn == NULL) {
            return false;
        }
        out->drawn->number = (uint32_t)(i + numbers->skipped);
        out->drawn->recorded_at_ms = draw->recorded_at_ms;
        return true;
    }
    return true;
}

bool card_answers_credential(struct reading *reading, const struct fact *credential,
    uint64_t session, Zhurnal__V1__GetCredentialResponse *out)
{
    struct source *source = &reading->source;
    struct numbering numbers;
    out->today = reading->access.today;
    if (!card_answers_protection(reading, &out->protection)) {
        return false;
    }
    const struct card card =
        cards_in_force(&source->facts, credential->credential.person, out->today);
    if (card.issued == NULL) {
        return true;
    }
    out->card = make_card(source, card, &numbers);
    if (out->card == NULL) {
        return false;
    }
    const uint32_t left = cards_draws_left(&source->facts, card.issued, out->today);
    out->card_nonce = card.issued->card.nonce;
    out->draws_left = left < out->card->codes_left ? left : out->card->codes_left;
    return add_drawn(source, &numbers, credential->index, session, out);
}
