/* Plans who teaches a page, who leads a class, and who is in a group. A file does not restore an
 * assignment that was ended or voided in the journal. */
#include "documents/import/steps.h"

/* One person's assignment: teaching a page, leading a class, or being in a group. */
struct assignment {
    const struct list_enrolment *e;
    uint32_t kind; /* The kind of the event that begins the assignment. */
    enum plan_thing thing;
    uint64_t of;              /* The page, the class or the group. */
    struct held_spans *spans; /* The journal's spans, and the planned ones. */
    bool was_held;            /* The journal has or had such an assignment. */
};

static struct planned *make_begin(
    struct lists *l, const struct assignment *assignment, uint32_t day)
{
    const struct list_enrolment *e = assignment->e;
    const uint32_t first = e->where->year->first_day;
    struct planned *item;
    if (assignment->kind == KIND(GROUP_JOINED)) {
        item = PLAN_MAKE(l, GROUPS, e->place, day, GROUP_JOINED);
        item->event->group_joined->group = assignment->of;
        item->event->group_joined->pupil = e->person->id;
    } else if (assignment->kind == KIND(TEACHING_ASSIGNED)) {
        item = PLAN_MAKE(l, PAGES, e->place, first, TEACHING_ASSIGNED);
        item->event->teaching_assigned->page = assignment->of;
        item->event->teaching_assigned->teacher = e->person->id;
        item->event->teaching_assigned->from_day = day;
    } else {
        item = PLAN_MAKE(l, CLASSES, e->place, first, CLASS_TEACHER_ASSIGNED);
        item->event->class_teacher_assigned->class_id = assignment->of;
        item->event->class_teacher_assigned->teacher = e->person->id;
        item->event->class_teacher_assigned->from_day = day;
    }
    return item;
}

static struct planned *make_end(struct lists *l, const struct assignment *assignment)
{
    const struct list_enrolment *e = assignment->e;
    const uint32_t first = e->where->year->first_day;
    struct planned *item;
    if (assignment->kind == KIND(GROUP_JOINED)) {
        item = PLAN_MAKE(l, GROUPS, e->place, e->end, GROUP_LEFT);
        item->event->group_left->group = assignment->of;
        item->event->group_left->pupil = e->person->id;
    } else if (assignment->kind == KIND(TEACHING_ASSIGNED)) {
        item = PLAN_MAKE(l, PAGES, e->place, first, TEACHING_ENDED);
        item->event->teaching_ended->page = assignment->of;
        item->event->teaching_ended->teacher = e->person->id;
        item->event->teaching_ended->last_day = e->end;
    } else {
        item = PLAN_MAKE(l, CLASSES, e->place, first, CLASS_TEACHER_ENDED);
        item->event->class_teacher_ended->class_id = assignment->of;
        item->event->class_teacher_ended->teacher = e->person->id;
        item->event->class_teacher_ended->last_day = e->end;
    }
    return item;
}

static void note(struct lists *l, enum job_section section, const struct assignment *assignment,
    const char *text)
{
    const char *what = assignment->kind == KIND(GROUP_JOINED) ? SAY(l, "in the group", "В группе")
        : assignment->kind == KIND(TEACHING_ASSIGNED)
        ? SAY(l, "teaches", "Ведёт")
        : SAY(l, "class teacher of", "Классный руководитель");
    people_note_at(l, section, assignment->e->place, assignment->e->person, "%s %s%s", what,
        assignment->e->where->name, text)
        ->pattern = text;
}

/* A pupil who leaves the school also leaves all groups. */
static void close_by_leaving(const struct list_person *pupil, struct held_span *span)
{
    for (size_t i = 0; i < pupil->enrolments.count; i++) {
        const struct held_span *enrolment = &pupil->enrolments.at[i];
        if (enrolment->has_left && enrolment->to >= span->from &&
            (span->to == 0 || enrolment->to <= span->to)) {
            span->to = enrolment->to;
            span->has_left = true;
        }
    }
}

static void end(
    struct lists *l, const struct assignment *assignment, struct held_span *span, bool is_new)
{
    const struct list_enrolment *e = assignment->e;
    if (e->end == 0 || span->to == e->end || (span->has_left && e->end > span->to)) {
        return;
    }
    if (e->end < span->from || (span->to != 0 && (e->end > span->to || !span->has_left))) {
        note(l, SECTION_KEPT, assignment,
            SAY(l, ": the journal keeps its own days", ": в журнале останутся прежние даты"));
    } else if (assignment->kind == KIND(GROUP_JOINED) && e->person->is_moved && !is_new) {
        /* Do not end the membership here: only the journal knows if the pupil's move ends it. */
        note(l, SECTION_KEPT, assignment,
            SAY(l, ": if the move does not end this, import the file again",
                ": если перевод не выведет из группы, загрузите файл ещё раз"));
    } else if (plan_add(l, make_end(l, assignment))) {
        span->to = e->end;
        span->has_left = false;
        e->person->is_touched = true;
        if (!is_new) {
            note(l, SECTION_CHANGED, assignment,
                job_format(l, SAY(l, " until %s", " по %s"), job_day(l, e->end)));
        }
    }
}

static void begin(struct lists *l, const struct assignment *assignment)
{
    const struct list_enrolment *e = assignment->e;
    const bool is_class = assignment->kind == KIND(CLASS_TEACHER_ASSIGNED);
    const bool has_begun = (e->end == 0 || e->end >= l->today) &&
        (is_class ? holdings_has_lessons(l, assignment->of) : holdings_is_taught(l, e->where->id));
    const uint32_t day =
        e->begin != 0 ? e->begin : enrolments_usual_day(l, e->where->year, has_begun);
    if (is_class && !enrolments_is_open(l, e, day)) {
        return;
    }
    if (e->teaches && holdings_is_dismissed(l, e->person->id, day)) {
        note(l, SECTION_KEPT, assignment,
            SAY(l, ": the person is dismissed, and an import does not undo a dismissal",
                ": сотрудник уволен, принять его снова можно в разделе «Сотрудники»"));
        return;
    }
    if (!plan_add(l, make_begin(l, assignment, day))) {
        if (is_class) {
            note(l, SECTION_DEPUTY, assignment, "");
        }
        return;
    }
    const char *from = job_format(l, SAY(l, " from %s", " с %s"), job_day(l, day));
    if (is_class) {
        note(l, SECTION_ACCESS, assignment,
            job_format(l, SAY(l, "%s, and reads its diaries", "%s. Увидит дневники класса"), from));
    } else if (e->person->held != NULL) {
        note(l, SECTION_CHANGED, assignment, from);
    }
    e->person->is_touched = true;
    holdings_add_span(l, assignment->spans, (struct held_span){.of = assignment->of, .from = day});
    struct held_span *span = &assignment->spans->at[assignment->spans->count - 1];
    if (!e->teaches) {
        close_by_leaving(e->person, span);
    }
    end(l, assignment, span, true);
}

static void plan_assignment(struct lists *l, const struct assignment *assignment)
{
    const struct list_enrolment *e = assignment->e;
    struct held_span *found = NULL;
    for (size_t i = 0; i < assignment->spans->count; i++) {
        struct held_span *span = &assignment->spans->at[i];
        if ((span->to == 0 || e->begin <= span->to) &&
            (found == NULL || span->from == e->begin ||
                (found->to != 0 && found->to < found->from))) {
            found = span;
        }
    }
    if (found == NULL && (assignment->spans->count > 0 || !assignment->was_held)) {
        begin(l, assignment);
        return;
    }
    plan_count_stored(l, assignment->thing);
    if (found == NULL ||
        (e->end == 0 && assignment->spans->at[assignment->spans->count - 1].to != 0 &&
            !assignment->spans->at[assignment->spans->count - 1].has_left &&
            assignment->spans->at[assignment->spans->count - 1].to < e->where->year->last_day)) {
        note(l, SECTION_KEPT, assignment,
            SAY(l, ": this was ended in the journal, and an import does not restore it",
                ": в журнале это уже завершено, и список этого не возвращает"));
    } else {
        end(l, assignment, found, false);
    }
}

/* If the pupil is planned to leave, this also ends memberships that begin on later days. */
static void close_held(const struct list_person *pupil, struct held_spans *spans)
{
    for (size_t i = 0; i < spans->count; i++) {
        struct held_span *span = &spans->at[i];
        if (pupil->leaves_on != 0 && pupil->leaves_on < span->from &&
            (span->to == 0 || pupil->leaves_on < span->to)) {
            span->to = pupil->leaves_on; /* The next import will get this end from the node. */
        }
        close_by_leaving(pupil, span);
    }
}

void assignments_plan(struct lists *l)
{
    MODEL_EACH (at, l, MODEL_ENROLMENTS, 0, 0) {
        const struct list_enrolment *e = at->thing;
        if (!persons_counts(e->person) || e->person->is_disabled || e->where->is_missing ||
            (!e->teaches && (e->where->group == 0 || !pages_has_class(l, e->person, e->place)))) {
            continue;
        }
        struct assignment assignment = {
            e, KIND(GROUP_JOINED), THING_GROUPS, e->where->group, NULL, false};
        if (e->teaches) {
            assignment.kind =
                e->where->is_homeroom ? KIND(CLASS_TEACHER_ASSIGNED) : KIND(TEACHING_ASSIGNED);
            assignment.thing = e->where->is_homeroom ? THING_CLASSES : THING_PAGES;
            assignment.of = e->where->id;
        }
        const uint64_t a = e->teaches ? assignment.of : e->person->id;
        const uint64_t b = e->teaches ? e->person->id : assignment.of;
        const struct lookup_key key = LOOKUP_KEY(MODEL_ASSIGNMENTS + assignment.kind, a, b);
        assignment.was_held =
            e->person->held != NULL && holdings_all(l, assignment.kind, a, b) != NULL;
        assignment.spans = lookup_first(&l->school->lookup, key);
        if (assignment.spans == NULL) {
            assignment.spans = job_array(l, 1, sizeof *assignment.spans);
            *assignment.spans = holdings_spans(l, assignment.kind, a, b);
            if (!e->teaches) {
                close_held(e->person, assignment.spans);
            }
            lookup_add(l, &l->school->lookup, key, assignment.spans);
        }
        plan_assignment(l, &assignment);
    }
}
