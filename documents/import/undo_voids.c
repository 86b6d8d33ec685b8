#include "documents/import/undo_voids.h"

#include "documents/import/model/load_id.h"

static const uint32_t kinds[] = {EVENT_KIND(PUPIL_ENROLLED), EVENT_KIND(GROUP_JOINED)};
enum { KINDS = sizeof kinds / sizeof *kinds };

/* No load corrects a fact of these kinds, so one that is gone by a load was voided. */
static uint64_t voided_by(const held_fact *fact)
{
    return held_is_in_force(fact) || fact->follows ? 0 : load_id_read(fact->gone_by).load;
}

static bool has_its_place(struct lists *l, const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case EVENT_KIND(PUPIL_ENROLLED):
        return holdings_class(l, e->pupil_enrolled->class_id) != NULL;
    case EVENT_KIND(PUPIL_MOVED):
        return holdings_class(l, e->pupil_moved->to_class) != NULL;
    case EVENT_KIND(PUPIL_LEFT):
        return true;
    default:
        return holdings_find(l, EVENT_KIND(GROUP_FORMED), holdings_key(l, e).b, 0) != NULL;
    }
}

bool undo_voids_can(struct lists *l, uint64_t load, uint64_t pupil)
{
    LOOKUP_EACH (at, holdings_all(l, kinds[0], pupil, 0)) {
        if (voided_by(at->thing) == load && !has_its_place(l, held_event(at->thing))) {
            return false;
        }
    }
    return true;
}

static void plan_anew(struct lists *l, const held_fact *fact, uint64_t pupil)
{
    const Zhurnal__V1__Event *e = held_event(fact);
    const ProtobufCMessage *said = &e->mark_set->base; /* Whatever kind it is: a union. */
    const bool is_group = holdings_key(l, e).kind == EVENT_KIND(GROUP_JOINED);
    struct planned *item = plan_make(l, is_group ? THING_GROUPS : THING_PUPILS, NOWHERE, e->day,
        said->descriptor, (uint32_t)e->kind_case);
    const char *text = is_group
        ? SAY(l, "the group holds again", "Возвращается в свою группу")
        : SAY(l, "the former enrolment holds again", "Возвращается прежнее зачисление");
    item->event->mark_set = job_copy(l, said);
    if (e->kind_case == EVENT_KIND(PUPIL_LEFT)) {
        item->event->pupil_left->destination_part =
            plan_part(l, item, e->pupil_left->pupil, holdings_destination(fact));
        text = SAY(l, "the former leaving holds again", "Возвращается прежнее выбытие");
    } else if (e->kind_case == EVENT_KIND(PUPIL_MOVED)) {
        text = job_format(l, SAY(l, "the move to %s holds again", "Возвращается перевод в %s"),
            holdings_class_name(l, e->pupil_moved->to_class));
    }
    if (plan_add(l, item) && e->kind_case != EVENT_KIND(GROUP_LEFT)) {
        struct job_note *note = job_note(l, SECTION_CHANGED, NOWHERE, "%s", text);
        note->person = pupil;
        note->name = holdings_person_name(l, pupil);
    }
}

void undo_voids_plan(struct lists *l, uint64_t load, uint64_t pupil)
{
    for (size_t i = 0; i < KINDS; i++) {
        LOOKUP_EACH (at, holdings_all(l, kinds[i], pupil, 0)) {
            if (voided_by(at->thing) == load && has_its_place(l, held_event(at->thing))) {
                plan_anew(l, at->thing, pupil);
            }
        }
    }
}

/* The text of a leaving has another number in each entry. */
static bool is_same(struct lists *l, const Zhurnal__V1__Event *a, const Zhurnal__V1__Event *b)
{
    return a->day == b->day && a->kind_case == b->kind_case &&
        (a->kind_case == EVENT_KIND(PUPIL_LEFT)
                ? a->pupil_left->leaving_reason == b->pupil_left->leaving_reason
                : plan_says_same(l, a, b));
}

const held_fact *undo_voids_origin(struct lists *l, const held_fact *fact)
{
    const held_fact *origin = fact;
    if (!load_id_read(fact->fact->ref).takes_back) {
        return fact;
    }
    const struct lookup_key key = holdings_key(l, held_event(fact));
    for (const struct lookup_item *at = holdings_all(l, key.kind, key.a, key.b);
         (key.kind == kinds[0] || key.kind == kinds[1] ||
             key.kind == EVENT_KIND(TEACHING_ASSIGNED)) &&
         at != NULL;
         at = at->next) {
        const held_fact *other = at->thing;
        if (voided_by(other) != 0 && held_is_after(fact, other) &&
            !load_id_read(other->fact->ref).takes_back &&
            is_same(l, held_event(other), held_event(fact))) {
            origin = other;
        }
    }
    return origin;
}
