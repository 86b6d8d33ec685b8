#include "journal/model/addressees.h"

#include "journal/facts/conversations.h"
#include "journal/facts/questions.h"
#include "journal/model/recorded.h"
#include "proto/short_names.h"

struct message_reader addressees_actor(const struct reading *reading)
{
    const struct read_rights *access = &reading->access;
    return (struct message_reader){.facts = access->facts,
        .person = access->person,
        .role = access->role,
        .barred_roles = access->barred_roles,
        .key_roles = reading->source.reader->caller_roles,
        .today = access->today,
        .reads_all = access->reads_all};
}

Zhurnal__V1__Correspondent *addressees_correspondent(
    struct source *source, uint64_t person, uint32_t role)
{
    Zhurnal__V1__Correspondent *made = source_new(source, &zhurnal__v1__correspondent__descriptor);
    if (made == NULL) {
        return NULL;
    }
    made->person = person;
    made->role = (Zhurnal__V1__Role)role;
    made->name = source_person_name(source, person);
    return made->name != NULL ? made : NULL;
}

bool addressees_pupils(struct source *source, const struct fact *fact, struct pupil_ids *pupils)
{
    const uint64_t of = fact->message.of;
    struct pupil_ids ever = {0};
    *pupils = ever;
    if ((fact->message.audience & AUDIENCE_GUARDIANS) == 0) {
        return true;
    }
    if ((fact->message.audience & AUDIENCE_OF_CLASS) == 0) {
        pupils->at = arena_alloc(source->arena, sizeof of);
        if (pupils->at != NULL) {
            pupils->at[pupils->count++] = of;
        }
        return pupils->at != NULL;
    }
    bool ok =
        pages_pupils_of_row(source, facts_with_history(&source->facts, ROW_CLASS, of, 0), &ever);
    pupils->at = ever.at;
    for (size_t i = 0; ok && i < ever.count; i++) {
        if (messages_class_of(&source->facts, fact, ever.at[i]) == of) {
            pupils->at[pupils->count++] = ever.at[i];
        }
    }
    return ok;
}

struct search {
    struct source *source;
    struct message_reader reader; /* It is set to each candidate in turn. */
    uint64_t actor;               /* The event's author, who is not notified. */
    addressees_cb each;
    void *arg;
};

static bool try_person(struct search *s, const struct fact *fact, uint64_t person, unsigned way)
{
    s->reader.person = person;
    return person == fact->author || (messages_ways_by_fact(&s->reader, fact) & way) == 0 ||
        s->each(s->arg, person, 0, fact->message.is_of_work || way == WAY_AS_CLASS_TEACHER);
}

static bool try_guardians(struct search *s, const struct fact *fact, uint64_t pupil)
{
    bool ok = true;
    FOR_EACH_GUARDIAN (link, s->reader.facts, pupil, s->reader.today) {
        if (link.guardian != fact->author && link.guardian != s->actor &&
            !guardians_is_closed(
                conversations_link_then(s->reader.facts, fact, link.guardian, pupil))) {
            ok = ok && s->each(s->arg, link.guardian, pupil, false);
        }
    }
    return ok;
}

static bool try_all(struct search *s, const struct fact *fact)
{
    struct pupil_ids pupils;
    bool ok = addressees_pupils(s->source, fact, &pupils) &&
        (pupils.count > 0 || try_person(s, fact, fact->message.of, WAY_IN_PERSON));
    for (size_t i = 0; ok && i < pupils.count; i++) {
        ok = try_guardians(s, fact, pupils.at[i]) &&
            try_person(s, fact, pupils.at[i], WAY_IN_PERSON);
    }
    FOR_EACH_FACT (
        assignment, s->reader.facts, ROW_CLASS, fact->message.of, KIND(CLASS_TEACHER_ASSIGNED)) {
        ok = ok && try_person(s, fact, assignment->assignment.person, WAY_AS_CLASS_TEACHER);
    }
    return ok;
}

static bool needs_reminder(const struct search *s, const struct question *q, uint64_t pupil)
{
    return q->sent->message.choices > 0
        ? questions_awaits_answer(q, pupil)
        : messages_receipt(s->reader.facts, q->sent, pupil, s->reader.today) != RECEIPT_READ;
}

static bool try_reminded(void *arg, uint32_t k, const struct fact *fact)
{
    struct search *s = arg;
    const struct question q = questions_open(s->reader.facts, fact, s->reader.today);
    struct pupil_ids pupils;
    bool ok = addressees_pupils(s->source, fact, &pupils);
    (void)k;
    for (size_t i = 0; ok && i < pupils.count; i++) {
        ok = !needs_reminder(s, &q, pupils.at[i]) || try_guardians(s, fact, pupils.at[i]);
    }
    return ok;
}

static bool try_family(struct search *s, const struct fact *sent, const struct fact *answer)
{
    const struct question q = questions_open(s->reader.facts, sent, s->reader.today);
    const struct fact *own = facts_find_in(q.answers, answer->index, answer->event);
    if (own == NULL) {
        return true;
    }
    s->actor = own->author;
    return !questions_is_news(&q, own) || try_guardians(s, sent, own->message.of);
}

bool addressees_each(
    struct reading *reading, const struct fact *fact, addressees_cb each, void *arg)
{
    struct facts *now = reading->access.facts;
    struct search s = {.source = &reading->source,
        .reader = {.facts = now, .today = reading->access.today},
        .each = each,
        .arg = arg};
    const struct fact *sent =
        fact->kind != KIND(MESSAGE_SENT) ? messages_of_action(now, fact) : fact;
    if (sent == NULL || messages_withdrawal(now, sent) != NULL) {
        return true;
    }
    if (fact->kind == KIND(CHOICE_MADE)) {
        return try_family(&s, sent, fact);
    }
    return sent == fact ? try_all(&s, fact)
                        : recorded_each_of_event(s.source, sent, try_reminded, &s);
}
