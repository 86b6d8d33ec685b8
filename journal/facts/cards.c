#include "journal/facts/cards.h"

#include "journal/facts/accounts.h"
#include "journal/facts/people.h"
#include "proto/short_names.h"
#include <zhurnal/v1/entry.pb-c.h>

/* A last day that is before all other days. It means that the card has ended. */
enum { LONG_AGO = 1 };

static uint32_t earlier_end(uint32_t day, uint32_t other)
{
    return day == 0 || (other != 0 && other < day) ? other : day;
}

/* Returns the last day of a card of sign-in codes that an acting head issued; 0: no end; LONG_AGO:
 * it has ended. It ends with his term, and a later term does not revive it. It also ends if its
 * holder becomes the head, because the giver may have kept a copy. */
static uint32_t end_by_giver(struct facts *facts, const struct fact *card, uint32_t day)
{
    const uint32_t role = ZHURNAL__V1__ROLE__ROLE_HEAD;
    if (!card->card.by_acting_head) {
        return 0;
    }
    const struct fact *assignment = people_role(facts, card->author, role, card->day);
    if (assignment == NULL || people_role(facts, card->author, role, day) == NULL ||
        people_rank_from(facts, card->card.person, day) == RANK_OF_HEAD) {
        return LONG_AGO;
    }
    return dismissals_cut(facts, assignment, assignment->role.to_day);
}

/* A person who is hired again, or is made the head by the founder, needs a new card. */
static uint32_t end_by_dismissal(struct facts *facts, const struct fact *card)
{
    const uint64_t person = card->card.person;
    uint32_t last_day = 0;
    for (const struct fact *at = dismissals_next(facts, person, NULL); at != NULL;
         at = dismissals_next(facts, person, at)) {
        const uint32_t back_day = at->dismissal.back_day;
        const bool is_for_return = card->day > at->dismissal.last_day &&
            (card->index > at->index || (back_day != 0 && card->day >= back_day));
        if (!is_for_return) {
            last_day = earlier_end(last_day, at->dismissal.last_day);
        }
    }
    return last_day;
}

struct card cards_in_force(struct facts *facts, uint64_t person, uint32_t day)
{
    const struct fact *newest = facts_newest(facts, ROW_CARDS, person, KIND(CARD_ISSUED));
    if (newest == NULL) {
        return (struct card){0};
    }
    const uint32_t last_day =
        earlier_end(end_by_giver(facts, newest, day), end_by_dismissal(facts, newest));
    return last_day == 0 || day <= last_day ? (struct card){newest, last_day} : (struct card){0};
}

struct fact_list cards_draws(struct facts *facts, const struct fact *issued)
{
    return facts_with_history(facts, ROW_DRAWS, issued->card.person, issued->index);
}

uint32_t cards_draws_left(struct facts *facts, const struct fact *issued, uint32_t day)
{
    const struct fact *credential = accounts_of_person(facts, issued->card.person);
    uint32_t left = CARDS_DRAWS_A_DAY;
    FOR_EACH_FACT_IN (draw, facts, cards_draws(facts, issued), ANY_KIND) {
        left -=
            left > 0 && draw->day == day && (credential == NULL || draw->index > credential->index);
    }
    return left;
}
