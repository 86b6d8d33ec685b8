/* A question is a MessageSent with choices. This file says who is asked, which answer is in force,
 * and how many places are left. The rules, ListMessages and the reminders all ask here.
 *
 * The last ChoiceMade for a pupil is in force while the pupil is asked. One who comes back does
 * not get a place that another family has taken meanwhile.
 *
 * Table `facts`, key: school u64 ‖ ROW_PLACES u8 ‖ index u64 ‖ event u64, of the MessageSent;
 * value: the places of each choice, u8 each. They do not fit into a fact.
 *
 * `sent` is any fact of the message. Threads: those of the facts' transaction. */
#ifndef JOURNAL_FACTS_QUESTIONS_H
#define JOURNAL_FACTS_QUESTIONS_H

#include "journal/facts/facts.h"
#include <zhurnal/v1/entry.pb-c.h>

enum {
    QUESTIONS_CHOICES_MAX = 40,
    /* All answers to a question are in one row. These two limits keep a family from filling it. */
    QUESTIONS_PUPILS_MAX = 200,
    QUESTIONS_ANSWERS_MAX = 10, /* The most answers of one guardian for one pupil. */
};

struct question {
    struct facts *facts;
    const struct fact *sent;
    struct fact_list answers; /* Each ChoiceMade, the oldest first. */
    uint8_t places[QUESTIONS_CHOICES_MAX];
    uint32_t day; /* Today, or the last day for answers if that is earlier. */
    bool is_late; /* The last day for answers is over. */
};

/* Stores how many pupils each choice of an accepted question can take. It writes at once. */
void questions_put_places(
    struct facts *facts, uint64_t index, uint32_t event, const Zhurnal__V1__MessageSent *sent);

/* Loads a question, which must be in an earlier entry. Other messages get no choices or answers. */
struct question questions_open(struct facts *facts, const struct fact *sent, uint32_t today);

/* Whether the message went to this pupil's family, and the pupil is still in the school. */
bool questions_asks(const struct question *q, uint64_t pupil);
/* Whether the guardian's link to the pupil is open today, and was not closed at the sending. */
bool questions_has_guardian(
    const struct question *q, uint64_t guardian, uint64_t pupil, uint32_t today);

/* The newest ChoiceMade for the pupil among the first `count` of them. NULL: there is none. */
const struct fact *questions_last_answer(const struct question *q, uint64_t pupil, size_t count);
/* Whether the pupil's other guardians are notified of this item of `answers`. They are if it
 * changes the choice, or is a first answer by the staff. All answers would double the SMS count. */
bool questions_is_news(const struct question *q, const struct fact *answer);
/* Returns the pupil's choice in force, from 1, or 0 if there is none. */
uint32_t questions_choice_of(const struct question *q, uint64_t pupil);
/* Whether the pupil is asked and has no answer, and some choice still has room. */
bool questions_awaits_answer(const struct question *q, uint64_t pupil);
/* Returns how many places are still free. Call it only for a choice with limited places. */
uint32_t questions_places_left(const struct question *q, uint32_t choice);
/* A new answer may take a limited place from a pupil who has left, and so end that pupil's answer
 * for ever. Returns the ended answer's position in `answers`, from 1, or 0 for none. */
uint16_t questions_answer_to_end(const struct question *q, uint64_t pupil, uint32_t choice);
/* Whether the guardian has used up QUESTIONS_ANSWERS_MAX for this pupil. */
bool questions_has_too_many_answers(const struct question *q, uint64_t guardian, uint64_t pupil);

#endif
