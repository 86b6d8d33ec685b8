#include "journal/reads/message_persons.h"

#include "base/numbers.h"
#include "journal/facts/conversations.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/model/addressees.h"
#include "journal/model/recorded.h"
#include "proto/short_names.h"

/* ---- the field `pupils` ---- */

static bool is_child(const struct read_rights *access, const Zhurnal__V1__Grant *grant)
{
    return grant->role == (int)ROLE(GUARDIAN) &&
        (access->role == 0 || access->role == ROLE(GUARDIAN));
}

/* Finds the children whom a conversation is about, if the actor may know them. If it names none,
 * these are the guardian's children who are most closely connected with the teacher. For a closed
 * conversation, only children whose guardian link is closed are considered. */
static size_t find_children(
    struct reading *reading, const struct conversation *c, enum pupil_tie loosest, uint64_t *pupils)
{
    const struct read_rights *access = &reading->access;
    if (c->about != 0) {
        pupils[0] = c->about;
        return read_rights_to_person(access, READ_RIGHTS_ROSTER, c->about);
    }
    if (conversations_is_about_request(access->facts, c)) {
        return 0;
    }
    const bool is_closed = conversations_is_closed(access->facts, c, access->today);
    size_t count = 0;
    FOR_EACH_CHILD_EVER (link, access->facts, c->guardian, access->today) {
        if (is_closed ? !guardians_is_closed(link.state) : link.state != LINK_OPEN) {
            continue;
        }
        const enum pupil_tie tie =
            conversations_tie(access->facts, c->teacher, link.pupil, c->sent->day);
        if (tie <= loosest && read_rights_to_person(access, READ_RIGHTS_ROSTER, link.pupil)) {
            count = tie < loosest ? 0 : count;
            loosest = tie;
            pupils[count++] = link.pupil;
        }
    }
    return count;
}

bool message_persons_put_pupils(struct reading *reading, const struct fact *fact,
    const Zhurnal__V1__MessageSent *sent, Zhurnal__V1__Message *message)
{
    const struct read_rights *access = &reading->access;
    size_t count = 0;
    size_t links = facts_with_history(access->facts, ROW_PERSON, fact->author, 0).count;
    message->pupils = arena_alloc(
        reading->source.arena, (sent->n_pupils + access->count + links + 1) * sizeof(uint64_t));
    if (message->pupils == NULL) {
        return false;
    }
    for (size_t i = 0; i < sent->n_pupils; i++) {
        uint64_t pupil = sent->pupils[i];
        if (read_rights_to_person(access, READ_RIGHTS_ROSTER, pupil) &&
            !numbers_have(message->pupils, count, pupil)) {
            message->pupils[count++] = pupil;
        }
    }
    for (size_t i = 0; i < access->count && sent->class_id != 0; i++) {
        uint64_t pupil = access->grants[i]->pupil;
        if (is_child(access, access->grants[i]) && !numbers_have(message->pupils, count, pupil) &&
            messages_class_of(access->facts, fact, pupil) == sent->class_id) {
            message->pupils[count++] = pupil;
        }
    }
    if (fact->message.author_role == ROLE(PUPIL)) {
        message->pupils[count++] = fact->author;
    } else if (sent->n_staff == 1 || (sent->about != 0 && count == 0)) {
        const struct conversation c = {.guardian = fact->author,
            .teacher = sent->n_staff == 1 ? sent->staff[0] : 0,
            .about = sent->about,
            .sent = fact};
        count += find_children(reading, &c, TIE_PAGE, message->pupils + count);
    }
    message->n_pupils = count;
    return true;
}

/* ---- the other side ---- */

struct making {
    struct reading *reading;
    struct source *source;
    const struct fact *sent;
    Zhurnal__V1__Message *message;
    /* The two sides of a conversation between school and family. 0: there is no such person. */
    uint64_t teacher, guardian, pupil;
    struct pupil_ids counted; /* Pupils already counted: two named ids may be one merged pupil. */
    size_t counted_room;
};

static void note_side(struct making *m, uint64_t person, uint32_t role)
{
    uint64_t *side = role == ROLE(PUPIL) ? &m->pupil
        : role == ROLE(GUARDIAN)         ? &m->guardian
                                         : &m->teacher;
    *side = *side != 0 ? *side : person;
}

static Zhurnal__V1__MessagePupil *new_pupil(struct making *m, uint64_t id)
{
    Zhurnal__V1__MessagePupil *pupil =
        source_new(m->source, &zhurnal__v1__message_pupil__descriptor);
    if (pupil == NULL) {
        return NULL;
    }
    pupil->pupil = id;
    pupil->name = source_person_name(m->source, id);
    pupil->class_id = messages_class_of(&m->source->facts, m->sent, id);
    return pupil->name != NULL ? pupil : NULL;
}

static bool add_other(struct making *m, uint64_t person, uint32_t role)
{
    Zhurnal__V1__Receipts *receipts = m->message->receipts;
    Zhurnal__V1__Correspondent *other = addressees_correspondent(m->source, person, role);
    if (receipts != NULL) {
        receipts->addressees++;
        receipts->read += messages_is_read_by(&m->source->facts, m->sent, person);
    }
    return SOURCE_ADD(m->source, m->message, others, other);
}

static bool add_family(struct making *m, Zhurnal__V1__Receipts *receipts, uint64_t id)
{
    struct pupil_ids *counted = &m->counted;
    counted->at =
        arena_grow(m->source->arena, counted->at, counted->count, sizeof id, &m->counted_room);
    if (counted->at == NULL) {
        return false;
    }
    counted->at[counted->count++] = id;
    receipts->addressees++;
    const enum message_receipt receipt =
        messages_receipt(&m->source->facts, m->sent, id, m->reading->access.today);
    if (receipt == RECEIPT_READ) {
        receipts->read++;
        return true;
    }
    Zhurnal__V1__MessagePupil *pupil = new_pupil(m, id);
    if (pupil != NULL) {
        pupil->never_signed_in = receipt == RECEIPT_NEVER_SIGNED_IN;
    }
    return SOURCE_ADD(m->source, receipts, unread, pupil);
}

static bool add_addressees(void *arg, uint32_t k, const struct fact *fact)
{
    struct making *m = arg;
    Zhurnal__V1__Receipts *receipts = m->message->receipts;
    const unsigned audience = fact->message.audience;
    struct pupil_ids pupils;
    (void)k;
    if (fact->message.of == fact->author) {
        return true;
    }
    note_side(m, fact->message.of, fact->message.role);
    if (audience == AUDIENCE_PERSON ||
        ((audience & AUDIENCE_PERSON) != 0 && !m->message->announcement)) {
        return add_other(m, fact->message.of, fact->message.role);
    }
    bool ok = addressees_pupils(m->source, fact, &pupils);
    for (size_t i = 0; ok && receipts != NULL && i < pupils.count; i++) {
        ok = numbers_have(m->counted.at, m->counted.count, pupils.at[i]) ||
            add_family(m, receipts, pupils.at[i]);
    }
    return ok;
}

/* ---- the pupils whom it concerns ---- */

static bool add_about(struct making *m, uint64_t id)
{
    const struct day_span day = {m->sent->day, m->sent->day};
    struct page_list pages = {0};
    Zhurnal__V1__MessagePupil *pupil = new_pupil(m, id);
    bool ok = SOURCE_ADD(m->source, m->message, about, pupil) &&
        pages_of_teacher(m->source, m->teacher, day, &pages);
    for (size_t i = 0; ok && i < pages.n_at; i++) {
        if (people_on_page(&m->source->facts, pages.at[i]->opened, id, day.from) != NULL) {
            char *name = source_subject_name(m->source, pages.at[i]->opened->page.subject);
            ok = SOURCE_ADD(m->source, pupil, subject_names, name);
        }
    }
    return ok;
}

static bool put_about(struct making *m, unsigned ways)
{
    struct pupil_ids ids = {m->message->pupils, m->message->n_pupils};
    bool ok = true;
    if (m->message->announcement) {
        ids.count = (ways & (WAY_AS_GUARDIAN | WAY_WITH_CHILD)) != 0 ? ids.count : 0;
    } else if (m->pupil != 0) {
        ids = (struct pupil_ids){&m->pupil, 1};
    } else if (ways != WAY_AS_CLASS_TEACHER) {
        const struct conversation c = {.guardian = m->guardian,
            .teacher = m->teacher,
            .about = m->guardian != 0 ? merges_kept(&m->source->facts, m->sent->message.about) : 0,
            .sent = m->sent};
        size_t links = facts_with_history(&m->source->facts, ROW_PERSON, m->guardian, 0).count;
        ids.at = arena_alloc(m->source->arena, (links + 1) * sizeof *ids.at);
        ok = ids.at != NULL;
        ids.count = ok ? find_children(m->reading, &c, TIE_SCHOOL, ids.at) : 0;
    }
    for (size_t i = 0; ok && i < ids.count; i++) {
        ok = add_about(m, ids.at[i]);
    }
    return ok;
}

/* ---- the group of an announcement ---- */

/* Whether the page had exactly the message's pupils when it was sent. */
static bool has_these_pupils(struct making *m, const struct fact *page, struct pupil_ids ever)
{
    size_t count = 0;
    for (size_t i = 0; i < ever.count; i++) {
        const struct fact *joined =
            people_on_page(&m->source->facts, page, ever.at[i], m->sent->day);
        if (numbers_have(m->message->pupils, m->message->n_pupils, ever.at[i])) {
            count += joined != NULL;
        } else if (joined != NULL && joined->index < m->sent->index) {
            return false;
        }
    }
    return count == m->message->n_pupils;
}

/* Finds the group by its pupils, because a MessageSent lists them and does not name the group. */
static bool put_group_name(struct making *m)
{
    const struct day_span day = {m->sent->day, m->sent->day};
    struct page_list pages = {0};
    char *found = NULL;
    if (!m->message->announcement || m->message->class_id != 0 || m->message->n_pupils == 0) {
        return true;
    }
    if (!pages_of_teacher(m->source, m->sent->author, day, &pages)) {
        return false;
    }
    for (size_t i = 0; i < pages.n_at; i++) {
        const struct fact *page = pages.at[i]->opened;
        struct pupil_ids ever = {0};
        if (page->page.owner_kind != ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP) {
            continue;
        }
        char *name = pages_owner_name(m->source, page);
        if (name == NULL || !pages_pupils_ever(m->source, page, &ever)) {
            return false;
        }
        if (!has_these_pupils(m, page, ever)) {
            continue;
        }
        if (found != NULL && strcmp(found, name) != 0) {
            return true;
        }
        found = name;
    }
    m->message->group_name = found != NULL ? found : m->message->group_name;
    return true;
}

bool message_persons_put(
    struct reading *reading, const struct fact *fact, unsigned ways, Zhurnal__V1__Message *message)
{
    struct making m = {
        .reading = reading, .source = &reading->source, .sent = fact, .message = message};
    const uint32_t role = fact->message.author_role;
    note_side(&m, fact->author, role);
    /* An author who reads only as a parent gets no receipts of the other families. */
    if (fact->author == reading->access.person && (ways & WAY_IN_PERSON) != 0) {
        message->receipts = source_new(m.source, &zhurnal__v1__receipts__descriptor);
        if (message->receipts == NULL || !put_group_name(&m)) {
            return false;
        }
    }
    if (message->receipts != NULL || (role == ROLE(PUPIL) && message->looks_on)) {
        return recorded_each_of_event(m.source, fact, add_addressees, &m) && put_about(&m, ways);
    }
    if ((fact->message.audience & AUDIENCE_OF_CLASS) == 0) {
        note_side(&m, fact->message.of, fact->message.role);
    }
    return add_other(&m, fact->author, role) && put_about(&m, ways);
}
