#include "journal/reads/message_readers.h"

#include "journal/facts/conversations.h"
#include "journal/facts/people.h"
#include "journal/model/addressees.h"
#include "journal/model/recorded.h"
#include "proto/short_names.h"

/* ---- closed links ---- */

bool message_readers_may_write_about(const struct read_rights *access, uint64_t pupil)
{
    static const uint32_t writers[] = {
        ROLE(HEAD), ROLE(DEPUTY), ROLE(CLASS_TEACHER), ROLE(SUBJECT_TEACHER)};
    struct read_rights in_role = *access;
    for (size_t i = 0; i < sizeof writers / sizeof *writers; i++) {
        in_role.role = writers[i];
        if ((access->role == 0 || access->role == writers[i]) &&
            read_rights_to_pupil(&in_role, pupil)) {
            return true;
        }
    }
    return false;
}

Zhurnal__V1__ClosedLink *message_readers_closed_link(
    struct reading *reading, struct guardian_link link)
{
    Zhurnal__V1__ClosedLink *closed =
        source_new(&reading->source, &zhurnal__v1__closed_link__descriptor);
    if (closed == NULL) {
        return NULL;
    }
    closed->restricted = link.state == LINK_RESTRICTED;
    if (read_rights_to_pupil(&reading->access, link.pupil)) {
        closed->pupil = link.pupil;
        closed->pupil_name = source_person_name(&reading->source, link.pupil);
        closed->since_day = link.fact != NULL ? link.fact->day : 0;
    }
    return closed->pupil_name != NULL ? closed : NULL;
}

bool message_readers_closed_links(struct reading *reading, uint64_t guardian, bool with_voided,
    Zhurnal__V1__ClosedLink ***links, size_t *count)
{
    struct {
        Zhurnal__V1__ClosedLink **at;
        size_t n_at;
    } list = {0};
    bool ok = true;
    FOR_EACH_CHILD_EVER (link, reading->access.facts, guardian, reading->access.today) {
        const bool has_ended =
            link.state == LINK_ENDED || (with_voided && link.state == LINK_VOIDED);
        if (link.state == LINK_RESTRICTED ||
            (has_ended && read_rights_to_pupil(&reading->access, link.pupil))) {
            Zhurnal__V1__ClosedLink *closed = message_readers_closed_link(reading, link);
            ok = ok && SOURCE_ADD(&reading->source, &list, at, closed);
        }
    }
    *links = list.at;
    *count = list.n_at;
    return ok;
}

/* ---- readers ---- */

struct search {
    struct reading *reading;
    const struct fact *sent;
    Zhurnal__V1__Message *message;
    bool shows_who_has_read;
    /* How many of the message's conversations the actor is in. The next two describe the last. */
    size_t count;
    uint64_t guardian;
    bool is_closed;
};

static bool add_reader(struct search *s, uint64_t person, uint32_t role)
{
    struct source *source = &s->reading->source;
    Zhurnal__V1__Message *message = s->message;
    for (size_t i = 0; i < message->n_readers; i++) {
        if (message->readers[i]->person == person) {
            return true;
        }
    }
    if (person == message->author) {
        return true;
    }
    Zhurnal__V1__Correspondent *reader = addressees_correspondent(source, person, role);
    if (!SOURCE_ADD(source, message, readers, reader)) {
        return false;
    }
    reader->has_read =
        s->shows_who_has_read && messages_is_read_by(&source->facts, s->sent, person);
    return true;
}

/* A guardian who was restricted later stays in the list. He did get the text, and a list that
 * changed would tell the family of his restriction. */
static bool add_guardians(struct search *s, const struct fact *fact)
{
    struct facts *now = s->reading->access.facts;
    bool ok = true;
    FOR_EACH_GUARDIAN_EVER (link, now, fact->message.of, s->reading->access.today) {
        const enum link_state then = conversations_link_then(now, fact, link.guardian, link.pupil);
        if (then == LINK_OPEN || (then == LINK_NONE && link.state == LINK_OPEN)) {
            ok = ok && add_reader(s, link.guardian, ROLE(GUARDIAN));
        }
    }
    return ok;
}

static bool add_class_teachers(struct search *s, uint64_t class_id)
{
    const struct read_rights *access = &s->reading->access;
    bool ok = true;
    FOR_EACH_FACT (assignment, access->facts, ROW_CLASS, class_id, KIND(CLASS_TEACHER_ASSIGNED)) {
        const uint64_t person = assignment->assignment.person;
        if (people_class_teacher(access->facts, person, class_id, access->today) != NULL) {
            ok = ok && add_reader(s, person, ROLE(CLASS_TEACHER));
        }
    }
    return ok;
}

static void note_conversation(struct search *s, const struct fact *fact)
{
    const struct read_rights *access = &s->reading->access;
    struct conversation c;
    if (conversations_of(access->facts, fact, &c) &&
        (c.guardian == access->person || c.teacher == access->person)) {
        s->count++;
        s->guardian = c.guardian;
        s->is_closed = conversations_blocks_message(access->facts, &c, access->today);
    }
}

static bool add_by_fact(void *arg, uint32_t k, const struct fact *fact)
{
    struct search *s = arg;
    const unsigned audience = fact->message.audience;
    (void)k;
    note_conversation(s, fact);
    if ((audience & AUDIENCE_OF_CLASS) != 0) {
        return add_class_teachers(s, fact->message.of);
    }
    return ((audience & AUDIENCE_GUARDIANS) == 0 || add_guardians(s, fact)) &&
        ((audience & AUDIENCE_PERSON) == 0 ||
            messages_was_written_closed(s->reading->access.facts, fact) ||
            add_reader(s, fact->message.of, fact->message.role));
}

static bool add_readers(struct search *s, const struct message_reader *actor)
{
    /* One parent must not learn whether the other has read a message. */
    s->shows_who_has_read = s->message->author == actor->person &&
        messages_is_of_staff(s->sent->message.author_role) &&
        (messages_ways(actor, s->sent) & WAY_IN_PERSON) != 0;
    return recorded_each_of_event(&s->reading->source, s->sent, add_by_fact, s);
}

bool message_readers_put(
    struct reading *reading, const struct fact *fact, Zhurnal__V1__Message *message)
{
    struct search s = {.reading = reading, .sent = fact, .message = message};
    const struct message_reader actor = addressees_actor(reading);
    if (message->announcement || messages_ways_by_fact(&actor, fact) == 0) {
        note_conversation(&s, fact);
    } else if (!add_readers(&s, &actor)) {
        return false;
    }
    if (s.count != 1) {
        return true;
    }
    message->closed = s.is_closed;
    return s.guardian == actor.person || !read_rights_to_work_letters(&reading->access) ||
        message_readers_closed_links(
            reading, s.guardian, s.is_closed, &message->closed_links, &message->n_closed_links);
}
