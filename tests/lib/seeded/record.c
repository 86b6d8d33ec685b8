#include "tests/lib/seeded/record.h"

#include "proto/short_names.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>

enum { TOPICS = 48 }; /* More than a page can have lessons. */

/* Events in the JSON of story.h. */
struct events {
    FILE *out;
    char *text;
    size_t size;
};

#define PUT(events, ...) (void)fprintf((events)->out, __VA_ARGS__)

static void begin(struct events *e)
{
    e->out = open_memstream(&e->text, &e->size);
    assert_non_null(e->out);
}

/* The comma before any item of a list but its first. */
static void separate(struct events *e)
{
    assert_int_equal(fflush(e->out), 0);
    PUT(e, "%s", e->size == 0 || e->text[e->size - 1] == '[' ? "" : ", ");
}

static void end_as(
    struct seeded *s, struct events *e, uint64_t person, Zhurnal__V1__Role role, uint32_t date)
{
    assert_int_equal(fclose(e->out), 0);
    (void)rules_begin(s->f, person, role, date);
    if (story_end_as(s->f, &ledger_front_end, date, e->text) != 0) {
        fail_msg("ZHURNAL_SEED=%llu: %s %s", (unsigned long long)s->seed, s->f->sentence, e->text);
    }
    free(e->text);
}

static void end(struct seeded *s, struct events *e, uint32_t date)
{
    end_as(s, e, DEPUTY, ROLE(DEPUTY), date);
}

static void put_set(struct events *e, const char *name, unsigned set, unsigned first_id)
{
    PUT(e, "'%s': [", name);
    for (; set != 0; set &= set - 1) {
        separate(e);
        PUT(e, "%u", first_id + model_first(set));
    }
    PUT(e, "]");
}

/* ---- the school ---- */

static void register_person(struct school_draft *draft, uint64_t id, const char *surname)
{
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = id;
    person->surname_part = draft_part(draft, id, ZHURNAL__V1__BASIS__BASIS_LAW, surname);
}

static void record_people(struct seeded *s)
{
    const unsigned pupils = s->model.n_classes * MODEL_CLASS_SIZE;
    struct school_draft *draft = rules_begin(s->f, SECRETARY, ROLE(SECRETARY), SET_UP_DAY);
    for (unsigned i = 0; i < s->model.n_teachers; i++) {
        register_person(draft, SEEDED_TEACHER + i, seeded_teachers[i]);
    }
    for (unsigned i = 0; i < pupils; i++) {
        register_person(draft, SEEDED_PUPIL + i, seeded_pupils[i]);
        register_person(draft, SEEDED_GUARDIAN + i, seeded_pupils[i]);
    }
    assert_int_equal(rules_end(s->f), 0);
    for (unsigned i = 0; i < pupils; i++) {
        const int pupil = SEEDED_PUPIL + (int)i;
        STORY(s->f, SECRETARY, SET_UP_DAY, STORY_ENROL "," STORY_LINK, pupil,
            SEEDED_CLASS + (int)i / MODEL_CLASS_SIZE, SEEDED_GUARDIAN + (int)i, pupil, "false");
        STORY(s->f, SEEDED_GUARDIAN + i, SET_UP_DAY,
            "{'subscription_set': {'channel': 1, 'address_part': 1, 'digest_hour': %d,"
            "'digest_topics': [1, 2, 3, 4, 5]}}",
            SEEDED_DIGEST_HOUR);
    }
}

/* Level 12 takes the kind without looking at it. */
static void put_subject(struct events *e, const struct model *m, unsigned page)
{
    PUT(e,
        "'subject_defined': {'subject': %u, 'name': '%s', 'scale': 1, 'marked': %s,"
        "'subject_kind': %u}",
        SEEDED_SUBJECT + page, seeded_subjects[page],
        m->pages[page].kind == MODEL_LESSON ? "true" : "false", m->pages[page].kind);
}

static void put_owner(struct events *e, const struct model_page *p, unsigned page)
{
    if (p->is_group) {
        PUT(e, ", {'group_formed': {'group': %u, 'year': %d, 'name': '%u', 'is_optional': %s}}",
            SEEDED_GROUP + page, YEAR, page, p->is_optional ? "true" : "false");
    }
    PUT(e, ", {'page_opened': {'page': %u, '%s': %u, 'subject': %u, 'year': %d}}",
        SEEDED_PAGE + page, p->is_group ? "group" : "class_id",
        p->is_group ? SEEDED_GROUP + page : SEEDED_CLASS + model_first(model_classes_of(p->pupils)),
        SEEDED_SUBJECT + page, YEAR);
    for (unsigned set = p->is_group ? p->pupils : 0; set != 0; set &= set - 1) {
        PUT(e, ", {'group_joined': {'group': %u, 'pupil': %u}}", SEEDED_GROUP + page,
            SEEDED_PUPIL + model_first(set));
    }
}

static void record_page(struct seeded *s, unsigned page)
{
    const struct model_page *p = &s->model.pages[page];
    struct events e;
    begin(&e);
    PUT(&e, "{");
    put_subject(&e, &s->model, page);
    PUT(&e, "}");
    put_owner(&e, p, page);
    for (unsigned set = p->teachers; set != 0; set &= set - 1) {
        PUT(&e, ", {'teaching_assigned': {'teacher': %u, 'page': %u, 'from_day': %d}}",
            SEEDED_TEACHER + model_first(set), SEEDED_PAGE + page, SET_UP_DAY);
    }
    end(s, &e, SET_UP_DAY);
    s->subjects[page] = rules_event(s->f, 1);
    begin(&e);
    PUT(&e, "{'plan_set': {'page': %u, 'topics': [", SEEDED_PAGE + page);
    for (unsigned number = 1; number <= TOPICS; number++) {
        separate(&e);
        PUT(&e, "{'number': %u, 'topic': '%u.%u', 'hours': 1}", number, page, number);
    }
    PUT(&e, "]}}");
    end_as(s, &e, SEEDED_TEACHER + model_first(p->teachers), ROLE(SUBJECT_TEACHER), SET_UP_DAY);
}

void seeded_record_school(struct seeded *s)
{
    STORY(s->f, DEPUTY, SET_UP_DAY,
        "{'period_defined': {'period': %d, 'year': %d, 'period_kind': 1, 'number': 1,"
        "'first_day': %d, 'last_day': %u}}",
        SEEDED_PERIOD, YEAR, SET_UP_DAY, seeded_date(MODEL_WEEK - 1));
    for (unsigned i = 0; i < s->model.n_classes; i++) {
        STORY(s->f, DEPUTY, SET_UP_DAY,
            "{'class_formed': {'class_id': %u, 'year': %d, 'grade': %u, 'letter': 'В', 'shift': "
            "%u}}",
            SEEDED_CLASS + i, YEAR, 1 + 2 * i, s->model.shifts[i]);
    }
    record_people(s);
    for (unsigned page = 0; page < s->model.n_pages; page++) {
        record_page(s, page);
    }
}

void seeded_record_kinds(struct seeded *s)
{
    for (unsigned page = 0; page < s->model.n_pages; page++) {
        if (s->model.pages[page].kind != MODEL_LESSON) {
            struct events e;
            begin(&e);
            PUT(&e, "{");
            put_subject(&e, &s->model, page);
            PUT(&e, ", 'replaces': %s, 'correction_reason': 1}", story_ref(s->subjects[page]));
            end(s, &e, SET_UP_DAY);
        }
    }
}

/* ---- changes ---- */

static void put_bells(struct events *e, const struct model_change *c)
{
    PUT(e, "'bell_schedule_set': {'shift': %u, ", c->shift);
    put_set(e, "class_ids", c->classes, SEEDED_CLASS);
    PUT(e, ", ");
    put_set(e, "weekdays", c->bells.weekdays, 0);
    PUT(e, ", 'bells': [");
    for (unsigned slot = c->bells.first_slot; slot <= c->bells.last_slot; slot++) {
        const struct model_time time = model_bell(&c->bells, slot);
        separate(e);
        PUT(e, "{'slot': %u, 'from_minute': %u, 'to_minute': %u}", slot, time.from, time.to);
    }
    PUT(e, "]}");
}

static void put_timetable(struct events *e, const struct model_change *c)
{
    PUT(e, "'timetable_set': {'page': %u, 'hours': [", SEEDED_PAGE + c->page);
    for (const struct model_hour *hour = c->hours; hour < c->hours + c->n_hours; hour++) {
        separate(e);
        /* With this precision the room 0 is an empty text. */
        PUT(e,
            "{'weekday': %u, 'week': %u, 'slot': %u, 'room': '%.0u', 'from_minute': %u,"
            "'to_minute': %u}",
            hour->weekday, hour->week, hour->slot, hour->room, hour->own_time.from,
            hour->own_time.to);
    }
    PUT(e, "]}");
}

static void put_day(struct events *e, const struct model_change *c)
{
    PUT(e, "'calendar_day_set': {");
    put_set(e, "class_ids", c->classes, SEEDED_CLASS);
    if (c->kind == MODEL_DAY_OFF) {
        PUT(e, ", 'no_lessons': true}");
    } else {
        PUT(e, ", 'as_weekday': %u, 'remote': true, 'reason': 'мороз'}", c->day % MODEL_WEEK + 1);
    }
}

static void put_substitution(struct events *e, const struct model *m, const struct model_change *c)
{
    PUT(e,
        "'substitution_set': {'absent': %u, 'substitute': %u, 'from_day': %u, 'to_day': %u,"
        "'page': %u, 'slot': %u, 'held_page': %u}",
        SEEDED_TEACHER + c->person, SEEDED_TEACHER + c->substitute, seeded_date(c->day),
        seeded_date(c->last_day), c->page != MODEL_ALL_PAGES ? SEEDED_PAGE + c->page : 0, c->slot,
        c->brings_subject ? SEEDED_PAGE + m->pages[c->page].sister : 0);
}

/* It leaves the event open for more fields. */
static void put_change(struct events *e, const struct model *m, const struct model_change *c)
{
    const unsigned page = SEEDED_PAGE + c->page;
    separate(e);
    PUT(e, "{'day': %u, ", seeded_date(c->day));
    switch (c->kind) {
    case MODEL_BELLS:
        put_bells(e, c);
        break;
    case MODEL_SHIFT:
        PUT(e, "'class_shift_set': {'class_id': %u, 'shift': %u}",
            SEEDED_CLASS + model_first(c->classes), c->shift);
        break;
    case MODEL_TIMETABLE:
        put_timetable(e, c);
        break;
    case MODEL_JOIN:
        PUT(e, "'group_joined': {'group': %u, 'pupil': %u}", SEEDED_GROUP + c->page,
            SEEDED_PUPIL + c->person);
        break;
    case MODEL_DISTANCE:
    case MODEL_DAY_OFF:
        put_day(e, c);
        break;
    case MODEL_CANCEL:
        PUT(e, "'lesson_cancelled': {'page': %u, 'slot': %u}", page, c->slot);
        break;
    case MODEL_MOVE:
        PUT(e, "'lesson_moved': {'page': %u, 'slot': %u, 'to_day': %u, 'to_slot': %u}", page,
            c->slot, seeded_date(c->to_day), c->to_slot);
        break;
    case MODEL_ROOM:
        PUT(e, "'lesson_room_set': {'page': %u, 'slot': %u, 'room': '%u'}", page, c->slot, c->room);
        break;
    case MODEL_AWAY:
        PUT(e, "'staff_away': {'person': %u, 'from_day': %u, 'to_day': %u}",
            SEEDED_TEACHER + c->person, seeded_date(c->day), seeded_date(c->last_day));
        break;
    case MODEL_SUBSTITUTE:
        put_substitution(e, m, c);
        break;
    }
}

void seeded_record_changes(struct seeded *s, unsigned first, unsigned count)
{
    struct events e;
    begin(&e);
    for (unsigned i = first; i < first + count; i++) {
        put_change(&e, &s->model, &s->model.changes[i]);
        PUT(&e, "}");
    }
    end(s, &e, seeded_date(s->draw.today));
    for (unsigned i = 0; i < count; i++) {
        s->events[first + i] = rules_event(s->f, i + 1);
    }
}

void seeded_record_correction(struct seeded *s, unsigned change)
{
    struct events e;
    begin(&e);
    put_change(&e, &s->model, &s->model.changes[change]);
    PUT(&e, ", 'replaces': %s, 'correction_reason': 1}", story_ref(s->events[change]));
    end(s, &e, seeded_date(s->draw.today));
    s->events[change] = rules_event(s->f, 1);
}

/* ---- lessons ---- */

void seeded_record_lesson(struct seeded *s, const struct model_record *record)
{
    struct events e;
    begin(&e);
    PUT(&e,
        "{'lesson_held': {'lesson': %u, 'page': %u, 'slot': %u, 'topic': 'Тема',"
        "'plan_number': %u}}, {'attendance_taken': {'lesson': %u, 'exceptions': [",
        LESSON + record->number, SEEDED_PAGE + record->taught_page, record->slot, record->topic,
        LESSON + record->number);
    for (unsigned set = record->absent; set != 0; set &= set - 1) {
        separate(&e);
        PUT(&e, "{'pupil': %u, 'code': 1}", SEEDED_PUPIL + model_first(set));
    }
    PUT(&e, "]}}");
    end_as(s, &e, SEEDED_TEACHER + record->teacher,
        record->is_substitute ? ROLE(SUBSTITUTE) : ROLE(SUBJECT_TEACHER), seeded_date(record->day));
}
