#include "journal/facts/questions.h"

#include "journal/facts/conversations.h"
#include "journal/facts/messages.h"
#include "journal/facts/people.h"
#include "journal/facts/row.h"

/* ---- the places ---- */

static struct bytes encode_key(
    uint64_t school, uint64_t index, uint32_t event, uint8_t key[FACTS_KEY_SIZE])
{
    uint8_t *at = row_put_u8(row_put_u64(key, school), ROW_PLACES);
    at = row_put_u64(row_put_u64(at, index), event);
    return bytes_of(key, (size_t)(at - key));
}

void questions_put_places(
    struct facts *facts, uint64_t index, uint32_t event, const Zhurnal__V1__MessageSent *sent)
{
    uint8_t key[FACTS_KEY_SIZE];
    uint8_t places[QUESTIONS_CHOICES_MAX];
    size_t count = 0;
    /* The rules refuse a longer list, but an export does not validate the entries it receives. */
    for (; count < sent->n_choices && count < sizeof places; count++) {
        places[count] = (uint8_t)sent->choices[count]->places;
    }
    checked_put(facts->txn, facts->table, encode_key(facts->school, index, event, key),
        bytes_of(places, count));
}

struct question questions_open(struct facts *facts, const struct fact *sent, uint32_t today)
{
    const uint32_t last_day = sent->message.answer_by_day;
    struct question q = {.facts = facts, .sent = sent, .day = today};
    uint8_t key[FACTS_KEY_SIZE];
    struct bytes places;
    if (sent->message.choices == 0) {
        return q;
    }
    q.is_late = today > last_day;
    q.day = q.is_late ? last_day : today;
    q.answers = facts_with_history(facts, ROW_ANSWERS, sent->index, sent->event);
    if (checked_get(facts->txn, facts->table,
            encode_key(facts->school, sent->index, sent->event, key), &places)) {
        memcpy(
            q.places, places.data, places.size < sizeof q.places ? places.size : sizeof q.places);
    }
    return q;
}

/* ---- who is asked ---- */

static bool went_to_families_of(const struct question *q, uint64_t of)
{
    const struct fact *fact =
        facts_find_in(facts_with_history(q->facts, ROW_MESSAGES, of, fact_month(q->sent->day)),
            q->sent->index, q->sent->event);
    return fact != NULL && (fact->message.audience & AUDIENCE_GUARDIANS) != 0;
}

bool questions_asks(const struct question *q, uint64_t pupil)
{
    return q->sent->message.choices > 0 && people_enrolment(q->facts, pupil, q->day) != NULL &&
        (went_to_families_of(q, pupil) ||
            went_to_families_of(q, messages_class_of(q->facts, q->sent, pupil)));
}

bool questions_has_guardian(
    const struct question *q, uint64_t guardian, uint64_t pupil, uint32_t today)
{
    return guardians_is(q->facts, guardian, pupil, today) &&
        !guardians_is_closed(conversations_link_then(q->facts, q->sent, guardian, pupil));
}

/* ---- the answers ---- */

const struct fact *questions_last_answer(const struct question *q, uint64_t pupil, size_t count)
{
    for (size_t i = count; i > 0; i--) {
        if (q->answers.at[i - 1].message.of == pupil) {
            return &q->answers.at[i - 1];
        }
    }
    return NULL;
}

bool questions_is_news(const struct question *q, const struct fact *answer)
{
    const struct fact *before =
        questions_last_answer(q, answer->message.of, (size_t)(answer - q->answers.at));
    return before != NULL ? before->message.choice != answer->message.choice
                          : messages_is_of_staff(answer->message.author_role);
}

/* Whether no later answer has replaced or ended answer number i. */
static bool is_in_force(const struct question *q, size_t i)
{
    for (size_t later = i + 1; later < q->answers.count; later++) {
        if (q->answers.at[later].message.of == q->answers.at[i].message.of ||
            q->answers.at[later].message.ends_answer == i + 1) {
            return false;
        }
    }
    return true;
}

uint32_t questions_choice_of(const struct question *q, uint64_t pupil)
{
    const struct fact *last = questions_last_answer(q, pupil, q->answers.count);
    return last != NULL && is_in_force(q, (size_t)(last - q->answers.at)) &&
            questions_asks(q, pupil)
        ? last->message.choice
        : 0;
}

uint32_t questions_places_left(const struct question *q, uint32_t choice)
{
    uint32_t left = q->places[choice - 1];
    for (size_t i = 0; i < q->answers.count && left > 0; i++) {
        const struct fact *answer = &q->answers.at[i];
        left -= answer->message.choice == choice && is_in_force(q, i) &&
            questions_asks(q, answer->message.of);
    }
    return left;
}

bool questions_awaits_answer(const struct question *q, uint64_t pupil)
{
    if (!questions_asks(q, pupil) || questions_choice_of(q, pupil) != 0) {
        return false;
    }
    for (uint32_t choice = 1; choice <= q->sent->message.choices; choice++) {
        if (q->places[choice - 1] == 0 || questions_places_left(q, choice) > 0) {
            return true;
        }
    }
    return false;
}

uint16_t questions_answer_to_end(const struct question *q, uint64_t pupil, uint32_t choice)
{
    static_assert(FACTS_ROW_MAX <= UINT16_MAX, "a position fits");
    const uint32_t places = choice - 1 < QUESTIONS_CHOICES_MAX ? q->places[choice - 1] : 0;
    uint32_t others = 0;
    size_t gone = 0;
    for (size_t i = 0; places != 0 && i < q->answers.count; i++) {
        const struct fact *answer = &q->answers.at[i];
        if (answer->message.choice == choice && answer->message.of != pupil && is_in_force(q, i)) {
            others++;
            gone = questions_asks(q, answer->message.of) ? gone : i + 1;
        }
    }
    return others >= places ? (uint16_t)gone : 0;
}

bool questions_has_too_many_answers(const struct question *q, uint64_t guardian, uint64_t pupil)
{
    uint32_t count = 0;
    FOR_EACH_FACT_WITH_HISTORY (answer, q->answers) {
        count += answer->message.of == pupil && answer->author == guardian;
    }
    return count >= QUESTIONS_ANSWERS_MAX;
}
