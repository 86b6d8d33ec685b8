/* The conflicts of two weeks from today on. */
#include "tests/lib/seeded/checks.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <string.h>

#define CONFLICT(name) ZHURNAL__V1__CONFLICT_KIND__CONFLICT_KIND_##name

#define PAIR           "day %u: %s twice, at %u and %u"
#define GONE           "day %u slot %u page %u: gone"
#define BACK           "teacher %u is back"
#define BELLS          "pages %x have no bells"

enum { DAYS = 2 * MODEL_WEEK };

static bool is_asked(const struct seeded *s, unsigned day)
{
    return s->draw.today <= day && day < s->draw.today + DAYS;
}

static const Zhurnal__V1__GetTimetableResponse *read_conflicts(const struct seeded *s)
{
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_CONFLICTS;
    request.from_day = seeded_date(s->draw.today);
    request.to_day = seeded_date(s->draw.today + DAYS - 1);
    return views_read_as(s->f, DEPUTY, 0, VIEWS_CALL(get_timetable, reads_get_timetable), &request);
}

static unsigned page_of(const Zhurnal__V1__PlannedLesson *l)
{
    return (unsigned)l->page->page - SEEDED_PAGE;
}

/* ---- two lessons at once, and missing bells ---- */

/* A lesson is named by one number: 305 is slot 3 of page 5. */
static unsigned place_of(unsigned slot, unsigned page)
{
    return 100 * slot + page;
}

static void add_pair(
    struct seeded_lines *lines, unsigned day, const char *what, unsigned a, unsigned b)
{
    seeded_add_line(lines, "", PAIR, day, what, a < b ? a : b, a < b ? b : a);
}

static void expect_pair(const struct model *m, struct seeded_comparison *c,
    const struct model_lesson *a, const struct model_lesson *b)
{
    const unsigned first = place_of(a->slot, a->page);
    const unsigned second = place_of(b->slot, b->page);
    if (a >= b || !model_overlap(a, b)) {
        return;
    }
    const bool is_apart = !model_are_joined(m, a, b);
    if (is_apart && (a->holders & b->holders & ~model_away(m, a->day)) != 0) {
        add_pair(&c->expected, a->day, "teacher", first, second);
    }
    if (is_apart && a->room != 0 && a->room == b->room && !a->is_remote && !b->is_remote) {
        add_pair(&c->expected, a->day, "room", first, second);
    }
    if ((a->pupils & b->pupils) != 0 && model_must_attend(m, a) && model_must_attend(m, b)) {
        add_pair(&c->expected, a->day, "pupils", first, second);
    }
}

static void show_clash(struct seeded_comparison *c, const Zhurnal__V1__Conflict *conflict)
{
    static const char *const what[] = {[CONFLICT(TEACHER_TWICE)] = "teacher",
        [CONFLICT(ROOM_TWICE)] = "room",
        [CONFLICT(PUPILS_TWICE)] = "pupils"};
    Zhurnal__V1__PlannedLesson *const *lessons = conflict->lessons;
    if (conflict->kind <= CONFLICT(PUPILS_TWICE)) {
        add_pair(&c->shown, seeded_day(conflict->from_day), what[conflict->kind],
            place_of(lessons[0]->slot, page_of(lessons[0])),
            place_of(lessons[1]->slot, page_of(lessons[1])));
    } else if (conflict->kind == CONFLICT(NO_BELLS)) {
        unsigned pages = 0;
        for (size_t i = 0; i < conflict->n_lessons; i++) {
            pages |= MODEL_BIT(page_of(lessons[i]));
        }
        SEEDED_SHOWN(c, BELLS, pages);
    }
}

void seeded_check_clashes(const struct seeded *s, struct seeded_comparison *c)
{
    const struct model *m = &s->model;
    const Zhurnal__V1__GetTimetableResponse *reply = read_conflicts(s);
    unsigned without_bells = 0;
    for (size_t i = 0; i < reply->n_conflicts; i++) {
        show_clash(c, reply->conflicts[i]);
    }
    for (unsigned day = s->draw.today; is_asked(s, day); day++) {
        MODEL_EACH_LESSON (a, m, day) {
            without_bells |= model_takes_place(a) && a->lacks_bells ? MODEL_BIT(a->page) : 0;
            MODEL_EACH_LESSON (b, m, day) {
                expect_pair(m, c, a, b);
            }
        }
    }
    if (without_bells != 0) {
        SEEDED_EXPECT(c, BELLS, without_bells);
    }
}

/* ---- changes that have lost their cause ---- */

static bool is_at(const struct model_change *c, unsigned day, unsigned page, unsigned slot)
{
    return c->day == day && c->page == page && c->slot == slot;
}

static bool has_lost_lesson(const struct seeded *s, const struct model_change *c)
{
    const struct model_lesson *l = model_find(&s->model, c->day, c->page, c->slot);
    const bool is_for_one = c->kind == MODEL_SUBSTITUTE && c->slot != 0;
    if (!is_asked(s, c->day) && (c->kind != MODEL_MOVE || !is_asked(s, c->to_day))) {
        return false;
    }
    if (c->kind == MODEL_CANCEL || c->kind == MODEL_MOVE) {
        return l->found_nothing == c && l->record.number == 0;
    }
    return (c->kind == MODEL_ROOM || is_for_one) && (l == NULL || !l->is_planned);
}

/* A substitution for somebody else than the page's teacher may mean nothing any more, because
 * his own call was taken back. Then it does not matter whether it is listed. */
static bool may_mean_nothing(const struct model *m, const struct model_change *c)
{
    return c->kind == MODEL_SUBSTITUTE && !MODEL_HAS(m->pages[c->page].teachers, c->person);
}

/* NULL: the lesson is not gone. */
static const struct model_change *first_lost_at(
    const struct seeded *s, unsigned day, unsigned page, unsigned slot)
{
    const struct model_change *found = NULL;
    MODEL_EACH_CHANGE (c, &s->model) {
        if (is_at(c, day, page, slot) && has_lost_lesson(s, c) &&
            (found == NULL || may_mean_nothing(&s->model, found))) {
            found = c;
        }
    }
    return found;
}

static unsigned teachers_who_are_back(const struct seeded *s)
{
    unsigned back = 0;
    for (unsigned day = s->draw.today; is_asked(s, day); day++) {
        MODEL_EACH_LESSON (l, &s->model, day) {
            back |= model_takes_place(l) ? l->replaced_in_vain : 0;
        }
    }
    return back;
}

void seeded_check_stale_changes(const struct seeded *s, struct seeded_comparison *c)
{
    const Zhurnal__V1__GetTimetableResponse *reply = read_conflicts(s);
    unsigned back = 0;
    for (size_t i = 0; i < reply->n_conflicts; i++) {
        const Zhurnal__V1__Conflict *conflict = reply->conflicts[i];
        if (conflict->kind == CONFLICT(TEACHER_IS_BACK)) {
            back |= MODEL_BIT(conflict->teacher->person - SEEDED_TEACHER);
        } else if (conflict->kind == CONFLICT(LESSON_IS_GONE)) {
            const Zhurnal__V1__PlannedLesson *l = conflict->lessons[0];
            const struct model_change *lost =
                first_lost_at(s, seeded_day(l->day), page_of(l), l->slot);
            if (lost == NULL || !may_mean_nothing(&s->model, lost)) {
                SEEDED_SHOWN(c, GONE, seeded_day(l->day), l->slot, page_of(l));
            }
        }
    }
    SEEDED_SHOWN(c, "teachers %x are back", back);
    SEEDED_EXPECT(c, "teachers %x are back", teachers_who_are_back(s));
    MODEL_EACH_CHANGE (change, &s->model) {
        if (first_lost_at(s, change->day, change->page, change->slot) == change &&
            !may_mean_nothing(&s->model, change)) {
            SEEDED_EXPECT(c, GONE, change->day, change->slot, change->page);
        }
    }
}

/* ---- one press ---- */

static unsigned change_of(const struct seeded *s, const Zhurnal__V1__EventRef *ref)
{
    unsigned i = 0;
    while (s->events[i].number != ref->event ||
        memcmp(s->events[i].entry_id, ref->entry_id.data, ref->entry_id.len) != 0) {
        assert_true(++i < s->model.n_changes);
    }
    return i;
}

void seeded_end_conflict(struct seeded *s, struct seeded_comparison *c)
{
    const Zhurnal__V1__GetTimetableResponse *reply = read_conflicts(s);
    const Zhurnal__V1__Conflict *chosen = NULL;
    unsigned changes[MODEL_CHANGES];
    unsigned count = 0;
    for (size_t i = 0; i < reply->n_conflicts; i++) {
        if (reply->conflicts[i]->n_changes > 0 && draw_one_in(&s->draw, ++count)) {
            chosen = reply->conflicts[i];
        }
    }
    if (chosen == NULL) {
        return;
    }
    for (count = 0; count < chosen->n_changes; count++) {
        changes[count] = change_of(s, chosen->changes[count]->ref);
    }
    /* The next entry frees the answer. */
    const unsigned teacher =
        chosen->teacher != NULL ? (unsigned)chosen->teacher->person - SEEDED_TEACHER : ~0U;
    const unsigned from = seeded_day(chosen->from_day);
    const unsigned to = seeded_day(chosen->to_day);
    const struct model_change lesson = {.day = seeded_day(chosen->lessons[0]->day),
        .page = page_of(chosen->lessons[0]),
        .slot = chosen->lessons[0]->slot};
    for (unsigned i = 0; i < count; i++) {
        if (!seeded_take_back(s, changes[i])) {
            return;
        }
    }
    if (teacher == ~0U && first_lost_at(s, lesson.day, lesson.page, lesson.slot) != NULL) {
        SEEDED_SHOWN(c, GONE " still", lesson.day, lesson.slot, lesson.page);
    }
    for (unsigned day = from; teacher != ~0U && day <= to; day++) {
        MODEL_EACH_LESSON (l, &s->model, day) {
            if (MODEL_HAS(l->replaced_in_vain, teacher)) {
                SEEDED_SHOWN(c, BACK ", and still replaced on day %u", teacher, day);
            }
        }
    }
}
