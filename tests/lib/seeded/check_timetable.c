/* GetTimetable of the whole school, of each class and of each teacher. */
#include "tests/lib/seeded/checks.h"
#include "tests/lib/views_fixture.h"

#include <stdio.h>
#include <stdlib.h>

#define OF(name) ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_##name

#define PLACE    "day %u slot %u page %u"
#define TAKES_PLACE                                                                             \
    PLACE ": page %u, kind %u, shift %u, %u-%u, room %u for %u, remote %d, by %x, from %u/%u, " \
          "held %d"
#define REPLACES     PLACE ": in place of teacher %u"
#define IS_CANCELLED PLACE ": cancelled, to %u/%u"

typedef Zhurnal__V1__PlannedLesson Lesson;
typedef Zhurnal__V1__GetTimetableResponse Reply;

static unsigned first_day(const struct seeded *s)
{
    return s->draw.today > 0 ? s->draw.today - 1 : 0;
}

#define EACH_SHOWN_LESSON(lesson, s)                                          \
    for (unsigned day = first_day(s); day < first_day(s) + MODEL_WEEK; day++) \
        MODEL_EACH_LESSON (lesson, &(s)->model, day)

/* ---- reading ---- */

static const Reply *read_as(
    const struct seeded *s, uint64_t person, Zhurnal__V1__GetTimetableRequest *request)
{
    request->from_day = seeded_date(first_day(s));
    request->to_day = seeded_date(first_day(s) + MODEL_WEEK - 1);
    return views_read_as(s->f, person, 0, VIEWS_CALL(get_timetable, reads_get_timetable), request);
}

static const Reply *read_school(const struct seeded *s)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = OF(WHOLE_SCHOOL);
    return read_as(s, DEPUTY, &request);
}

static const Reply *read_teacher(const struct seeded *s, unsigned teacher)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    return read_as(s, SEEDED_TEACHER + teacher, &request);
}

static unsigned page_of(const Lesson *l)
{
    return (unsigned)(l->replaced_page != NULL ? l->replaced_page : l->page)->page - SEEDED_PAGE;
}

static unsigned holders_of(const Lesson *l)
{
    unsigned holders = 0;
    for (size_t i = 0; i < l->n_holders; i++) {
        holders |= MODEL_BIT(l->holders[i]->person - SEEDED_TEACHER);
    }
    return holders;
}

/* ---- the lessons ---- */

/* Of two teachers, each reader may be shown another one as replaced. */
static bool has_one_teacher(const struct model *m, unsigned page)
{
    return __builtin_popcount(m->pages[page].teachers) == 1;
}

static void show(struct seeded_comparison *c, const struct model *m, const Lesson *l)
{
    const Zhurnal__V1__PageSummary *taught = l->held_page != NULL ? l->held_page : l->page;
    if (l->cancelled) {
        SEEDED_SHOWN(c, IS_CANCELLED, seeded_day(l->day), l->slot, page_of(l), l->moved_to_day,
            l->moved_to_slot);
        return;
    }
    if (l->replaced_teacher != NULL && has_one_teacher(m, page_of(l))) {
        SEEDED_SHOWN(c, REPLACES, seeded_day(l->day), l->slot, page_of(l),
            (unsigned)l->replaced_teacher->person - SEEDED_TEACHER);
    }
    SEEDED_SHOWN(c, TAKES_PLACE, seeded_day(l->day), l->slot, page_of(l),
        (unsigned)taught->page - SEEDED_PAGE, taught->subject_kind, l->shift, l->from_minute,
        l->to_minute, (unsigned)strtoul(l->room, NULL, 10),
        (unsigned)strtoul(l->room_change != NULL ? l->usual_room : l->room, NULL, 10),
        l->remote != NULL, holders_of(l), l->moved_from_day, l->moved_from_slot, l->lesson != 0);
}

static void expect(struct seeded_comparison *c, const struct model *m, const struct model_lesson *l)
{
    const struct model_change *from = l->moved_from;
    const struct model_change *to = l->moved_to;
    if (l->is_cancelled) {
        SEEDED_EXPECT(c, IS_CANCELLED, l->day, l->slot, l->page,
            to != NULL ? seeded_date(to->to_day) : 0, to != NULL ? to->to_slot : 0);
        return;
    }
    if (l->substitute != 0 && has_one_teacher(m, l->page)) {
        SEEDED_EXPECT(
            c, REPLACES, l->day, l->slot, l->page, model_first(m->pages[l->page].teachers));
    }
    SEEDED_EXPECT(c, TAKES_PLACE, l->day, l->slot, l->page, l->taught_page,
        model_kind_of(m, l->taught_page), l->shift, l->time.from, l->time.to, l->room,
        l->usual_room, l->is_remote, l->holders, from != NULL ? seeded_date(from->day) : 0,
        from != NULL ? from->slot : 0, l->record.number != 0);
}

void seeded_check_school(const struct seeded *s, struct seeded_comparison *c)
{
    const Reply *reply = read_school(s);
    for (size_t i = 0; i < reply->n_lessons; i++) {
        show(c, &s->model, reply->lessons[i]);
    }
    EACH_SHOWN_LESSON (l, s) {
        expect(c, &s->model, l);
    }
}

void seeded_check_classes(const struct seeded *s, struct seeded_comparison *c)
{
    for (unsigned number = 0; number < s->model.n_classes; number++) {
        Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
        request.of_case = OF(CLASS_ID);
        request.class_id = SEEDED_CLASS + number;
        const Reply *reply = read_as(s, DEPUTY, &request);
        seeded_set_whose(c, "class", number);
        for (size_t i = 0; i < reply->n_lessons; i++) {
            show(c, &s->model, reply->lessons[i]);
        }
        EACH_SHOWN_LESSON (l, s) {
            if (MODEL_HAS(model_classes_of(l->pupils), number)) {
                expect(c, &s->model, l);
            }
        }
    }
}

/* Only what he is to hold is compared. He also sees what has become of his other lessons. */
void seeded_check_teachers(const struct seeded *s, struct seeded_comparison *c)
{
    for (unsigned teacher = 0; teacher < s->model.n_teachers; teacher++) {
        const Reply *reply = read_teacher(s, teacher);
        seeded_set_whose(c, "teacher", teacher);
        for (size_t i = 0; i < reply->n_lessons; i++) {
            if (MODEL_HAS(holders_of(reply->lessons[i]), teacher)) {
                show(c, &s->model, reply->lessons[i]);
            }
        }
        EACH_SHOWN_LESSON (l, s) {
            if (model_takes_place(l) && MODEL_HAS(l->holders, teacher)) {
                expect(c, &s->model, l);
            }
        }
    }
}

void seeded_check_topics(const struct seeded *s, struct seeded_comparison *c)
{
    for (unsigned teacher = 0; teacher < s->model.n_teachers; teacher++) {
        const Reply *reply = read_teacher(s, teacher);
        seeded_set_whose(c, "teacher", teacher);
        for (size_t i = 0; i < reply->n_lessons; i++) {
            const Lesson *l = reply->lessons[i];
            const struct model_lesson *known =
                model_find(&s->model, seeded_day(l->day), page_of(l), l->slot);
            if (MODEL_HAS(holders_of(l), teacher) && l->plan_number != 0 &&
                (known == NULL || known->has_sure_topic)) {
                SEEDED_SHOWN(c, PLACE ": topic %u, %s", seeded_day(l->day), l->slot, page_of(l),
                    l->plan_number, l->plan_topic);
            }
        }
        EACH_SHOWN_LESSON (l, s) {
            if (MODEL_HAS(l->holders, teacher) && l->topic != 0 && l->has_sure_topic) {
                SEEDED_EXPECT(c, PLACE ": topic %u, %u.%u", l->day, l->slot, l->page, l->topic,
                    l->taught_page, l->topic);
            }
        }
    }
}

/* ---- lessons at one time ---- */

void seeded_check_joined(const struct seeded *s, struct seeded_comparison *c)
{
    const Reply *reply = read_school(s);
    for (size_t i = 0; i < reply->n_lessons; i++) {
        const Lesson *l = reply->lessons[i];
        unsigned pages = 0;
        for (size_t k = 0; k < l->n_joined_pages; k++) {
            pages |= MODEL_BIT(l->joined_pages[k] - SEEDED_PAGE);
        }
        SEEDED_SHOWN(c, PLACE ": with %x", seeded_day(l->day), l->slot, page_of(l), pages);
    }
    EACH_SHOWN_LESSON (l, s) {
        unsigned pages = 0;
        MODEL_EACH_LESSON (other, &s->model, day) {
            pages |= model_are_joined(&s->model, l, other) ? MODEL_BIT(other->page) : 0;
        }
        SEEDED_EXPECT(c, PLACE ": with %x", l->day, l->slot, l->page, pages);
    }
}
