#include "journal/reads/message_question.h"

#include "base/time_units.h"
#include "journal/facts/conversations.h"
#include "journal/facts/questions.h"
#include "journal/model/addressees.h"
#include "journal/model/recorded.h"
#include "journal/reads/message_readers.h"
#include "proto/short_names.h"
#include "proto/words/collate.h"

#include <stdlib.h>

enum { CHANGE_IS_NEW_DAYS = 14 };

/* The functions that take this struct return false if there is no memory. */
struct making {
    struct reading *reading;
    struct source *source;
    struct question question;
    Zhurnal__V1__Question *out;
    bool is_withdrawn, is_for_author;
};

/* Returns the pupil of grant i if the grant has this role and the actor reads in it, or else 0. */
static uint64_t pupil_of_grant(const struct read_rights *access, size_t i, uint32_t role)
{
    const bool has_role =
        (uint32_t)access->grants[i]->role == role && (access->role == 0 || access->role == role);
    return has_role ? access->grants[i]->pupil : 0;
}

static bool is_asked_about(
    const struct read_rights *access, const struct question *q, uint64_t pupil)
{
    return pupil != 0 && questions_asks(q, pupil) &&
        questions_has_guardian(q, access->person, pupil, access->today);
}

bool message_question_is_open(struct reading *reading, const struct fact *fact)
{
    const struct read_rights *access = &reading->access;
    if (fact->message.answer_by_day < access->today ||
        messages_withdrawal(access->facts, fact) != NULL) {
        return false;
    }
    const struct question q = questions_open(access->facts, fact, access->today);
    for (size_t i = 0; i < access->count; i++) {
        const uint64_t pupil = pupil_of_grant(access, i, ROLE(GUARDIAN));
        if (is_asked_about(access, &q, pupil) && questions_awaits_answer(&q, pupil) &&
            !questions_has_too_many_answers(&q, access->person, pupil)) {
            return true;
        }
    }
    return false;
}

/* Returns when somebody else last changed the answer. Returns 0 if nobody has, if this guardian has
 * answered since, or if his link was closed at that time. */
static int64_t changed_at_ms(const struct question *q, uint64_t guardian, uint64_t pupil)
{
    const struct fact *answer = questions_last_answer(q, pupil, q->answers.count);
    while (answer != NULL && answer->author != guardian) {
        if (questions_is_news(q, answer)) {
            const enum link_state then = conversations_link_then(q->facts, answer, guardian, pupil);
            return guardians_is_closed(then) ? 0 : answer->recorded_at_ms;
        }
        answer = questions_last_answer(q, pupil, (size_t)(answer - q->answers.at));
    }
    return 0;
}

bool message_question_is_changed(struct reading *reading, const struct fact *fact)
{
    const struct read_rights *access = &reading->access;
    if (fact->message.choices == 0 || messages_withdrawal(access->facts, fact) != NULL) {
        return false;
    }
    const int64_t since_ms =
        reading->source.reader->now_ms - (int64_t)CHANGE_IS_NEW_DAYS * MS_IN_DAY;
    const struct question q = questions_open(access->facts, fact, access->today);
    for (size_t i = 0; i < access->count; i++) {
        const uint64_t pupil = pupil_of_grant(access, i, ROLE(GUARDIAN));
        if (is_asked_about(access, &q, pupil) &&
            changed_at_ms(&q, access->person, pupil) > since_ms) {
            return true;
        }
    }
    return false;
}

/* ---- one pupil ---- */

/* Returns since when the answer's author is restricted. 0: he is not, or the actor may not know. */
static uint32_t restricted_since_day(const struct read_rights *access, const struct fact *answer)
{
    const struct guardian_link link =
        guardians_link(access->facts, answer->author, answer->message.of, access->today);
    return link.state == LINK_RESTRICTED && message_readers_may_write_about(access, link.pupil)
        ? link.fact->day
        : 0;
}

static bool add_made(struct making *m, const struct fact *answer, Zhurnal__V1__AskedPupil *pupil)
{
    Zhurnal__V1__MadeChoice *made = source_new(m->source, &zhurnal__v1__made_choice__descriptor);
    if (!SOURCE_ADD(m->source, pupil, made, made)) {
        return false;
    }
    made->choice = answer->message.choice;
    made->author = answer->author;
    made->author_name = source_person_name(m->source, answer->author);
    made->by_staff = messages_is_of_staff(answer->message.author_role);
    made->recorded_at_ms = answer->recorded_at_ms;
    if (m->is_for_author && !made->by_staff) {
        made->restricted_since_day = restricted_since_day(&m->reading->access, answer);
    }
    return made->author_name != NULL;
}

/* Adds the last answer, and the last one by another person, so that a disagreement is seen. */
static bool add_answers(struct making *m, Zhurnal__V1__AskedPupil *pupil)
{
    const struct question *q = &m->question;
    const struct fact *last = questions_last_answer(q, pupil->pupil, q->answers.count);
    const struct fact *other = last;
    while (other != NULL && other->author == last->author) {
        other = questions_last_answer(q, pupil->pupil, (size_t)(other - q->answers.at));
    }
    return last == NULL ||
        (add_made(m, last, pupil) && (other == NULL || add_made(m, other, pupil)));
}

/* Adds the pupil only once: two pupils whom the message names may have been merged. */
static bool add_pupil(struct making *m, uint64_t id, bool may_answer)
{
    const struct read_rights *access = &m->reading->access;
    for (size_t i = 0; i < m->out->n_pupils; i++) {
        if (m->out->pupils[i]->pupil == id) {
            m->out->pupils[i]->may_answer |= may_answer;
            return true;
        }
    }
    Zhurnal__V1__AskedPupil *pupil = source_new(m->source, &zhurnal__v1__asked_pupil__descriptor);
    if (!SOURCE_ADD(m->source, m->out, pupils, pupil)) {
        return false;
    }
    pupil->pupil = id;
    pupil->name = source_person_name(m->source, id);
    pupil->choice = questions_choice_of(&m->question, id);
    pupil->may_answer = may_answer;
    if (!m->is_for_author && is_asked_about(access, &m->question, id)) {
        pupil->changed_at_ms = changed_at_ms(&m->question, access->person, id);
    }
    /* A child is not shown that his parents disagree. */
    const bool is_self = id == access->person && !may_answer;
    return pupil->name != NULL && (is_self || add_answers(m, pupil));
}

/* ---- whose answers the actor sees ---- */

static bool add_addressees(void *arg, uint32_t k, const struct fact *fact)
{
    struct making *m = arg;
    struct pupil_ids pupils;
    bool ok = addressees_pupils(m->source, fact, &pupils);
    (void)k;
    for (size_t i = 0; ok && i < pupils.count; i++) {
        ok = !questions_asks(&m->question, pupils.at[i]) ||
            add_pupil(m, pupils.at[i], !m->is_withdrawn);
    }
    return ok;
}

static bool add_own_pupils(struct making *m, bool is_for_pupils)
{
    const struct read_rights *access = &m->reading->access;
    const struct question *q = &m->question;
    bool ok = true;
    for (size_t i = 0; ok && i < access->count; i++) {
        const uint64_t child = pupil_of_grant(access, i, ROLE(GUARDIAN));
        const uint64_t self = pupil_of_grant(access, i, ROLE(PUPIL));
        if (is_asked_about(access, q, child)) {
            ok = add_pupil(m, child,
                !m->out->closed && !questions_has_too_many_answers(q, access->person, child));
        } else if (is_for_pupils && self != 0 && questions_asks(q, self)) {
            ok = add_pupil(m, self, false);
        }
    }
    return ok;
}

static int by_name(const void *left, const void *right)
{
    const Zhurnal__V1__AskedPupil *a = *(Zhurnal__V1__AskedPupil *const *)left;
    const Zhurnal__V1__AskedPupil *b = *(Zhurnal__V1__AskedPupil *const *)right;
    const int order = collate(a->name, b->name);
    return order != 0 ? order : (a->pupil > b->pupil) - (a->pupil < b->pupil);
}

/* ---- the question ---- */

static bool add_choice(struct making *m, const Zhurnal__V1__Choice *said)
{
    Zhurnal__V1__QuestionChoice *choice =
        source_new(m->source, &zhurnal__v1__question_choice__descriptor);
    if (!SOURCE_ADD(m->source, m->out, choices, choice)) {
        return false;
    }
    choice->text = source_part(m->source, m->question.sent, said->text_part);
    choice->places = said->places;
    choice->places_left = questions_places_left(&m->question, (uint32_t)m->out->n_choices);
    return choice->text != NULL;
}

bool message_question_put(struct reading *reading, const struct fact *fact,
    const Zhurnal__V1__MessageSent *sent, Zhurnal__V1__Message *message)
{
    const struct read_rights *access = &reading->access;
    if (fact->message.choices == 0 || message->text_withheld) {
        return true;
    }
    struct making m = {.reading = reading,
        .source = &reading->source,
        .question = questions_open(access->facts, fact, access->today),
        .out = source_new(&reading->source, &zhurnal__v1__question__descriptor),
        .is_withdrawn = message->withdrawn_at_ms != 0,
        .is_for_author = message->receipts != NULL};
    if (m.out == NULL) {
        return false;
    }
    message->question = m.out;
    m.out->answer_by_day = fact->message.answer_by_day;
    m.out->closed = m.question.is_late || m.is_withdrawn;
    bool ok = m.is_for_author ? recorded_each_of_event(m.source, fact, add_addressees, &m)
                              : add_own_pupils(&m, sent->for_pupils);
    for (size_t i = 0; ok && i < sent->n_choices; i++) {
        ok = add_choice(&m, sent->choices[i]);
    }
    if (ok && m.out->n_pupils > 1) {
        qsort((void *)m.out->pupils, m.out->n_pupils, sizeof(void *), by_name);
    }
    return ok;
}
