/* A deputy substitutes, swaps, moves and cancels lessons, and takes that back, in a random order.
 * The school's timetable, each teacher's, each diary and the pay sheet must agree with one model.
 *
 * ZHURNAL_SEED=n ZHURNAL_SCHOOLS=1 repeats a school. */
#include "base/civil_day.h"
#include "tests/lib/environment.h"
#include "tests/lib/random.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"
#include "tests/lib/tmpdir.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define ROLE(name) ZHURNAL__V1__ROLE__ROLE_##name
#define OF(name)   ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_##name

enum { WEEKS = 5, TRIES = 60, PAGES = 6, TEACHERS = 3, PUPILS = 3, SLOTS = 4, BELLS = 2 * SLOTS };

/* A page's id is PAGE plus its place here. Anna and Boris are in 5А and in a group each. Vera is in
 * 5Б. `pupils` has a bit for each of them. Bells count from 0, through Monday and Tuesday. */
static const struct {
    unsigned teacher, pupils, slot;
} pages[PAGES] = {{TEACHER, 3, 1}, {OTHER_TEACHER, 3, 2}, {TEACHER, 4, 2}, {CLASS_TEACHER, 4, 1},
    {CLASS_TEACHER, 1, 3}, {OTHER_TEACHER, 2, 3}};
static const char *const names[TEACHERS] = {"Магомадов", "Исаева", "Попова"};

struct change {
    enum { SUBSTITUTE, MOVE, CANCEL } kind;
    unsigned page, bell;
    unsigned to_bell;
    unsigned teacher, held_page;
    bool is_whole_day;
};

/* One entry. */
struct step {
    struct change changes[2];
    unsigned count;
    struct rules_event first;
    bool is_undone;
};

struct cell {
    bool has_lesson;
    unsigned teacher, held_page;
};

struct week {
    struct rules_fixture *f;
    struct random_stream *random;
    uint32_t days[2];
    struct step steps[TRIES];
    unsigned count;
    struct cell cells[PAGES][BELLS];
};

/* ---- the model ---- */

/* False: the change needs a lesson that is not there, or a bell that the page has taken. */
static bool apply(struct week *w, const struct change *c)
{
    struct cell *cells = w->cells[c->page];
    if (c->kind == SUBSTITUTE) {
        for (unsigned bell = 0; bell < BELLS; bell++) {
            if (c->is_whole_day ? bell / SLOTS == c->bell / SLOTS : bell == c->bell) {
                cells[bell].teacher = c->teacher;
                cells[bell].held_page = c->held_page;
            }
        }
        return true;
    }
    if (!cells[c->bell].has_lesson || (c->kind == MOVE && cells[c->to_bell].has_lesson)) {
        return false;
    }
    cells[c->bell].has_lesson = false;
    if (c->kind == MOVE) {
        cells[c->to_bell].has_lesson = true;
    }
    return true;
}

static bool replay(struct week *w)
{
    bool ok = true;
    for (unsigned page = 0; page < PAGES; page++) {
        for (unsigned bell = 0; bell < BELLS; bell++) {
            w->cells[page][bell] =
                (struct cell){bell % SLOTS + 1 == pages[page].slot, pages[page].teacher, page};
        }
    }
    for (const struct step *step = w->steps; step < w->steps + w->count; step++) {
        for (unsigned i = 0; ok && !step->is_undone && i < step->count; i++) {
            ok = apply(w, &step->changes[i]);
        }
    }
    return ok;
}

/* Whether a pupil has two lessons at once. A teacher may have: he joins the groups. */
static bool has_clash(const struct week *w)
{
    bool has = false;
    for (unsigned bell = 0; bell < BELLS; bell++) {
        unsigned busy = 0;
        for (unsigned page = 0; page < PAGES; page++) {
            const unsigned pupils = w->cells[page][bell].has_lesson ? pages[page].pupils : 0;
            has = has || (busy & pupils) != 0;
            busy |= pupils;
        }
    }
    return has;
}

/* ---- the deputy ---- */

static unsigned pick_lesson(struct week *w, unsigned page)
{
    unsigned bell = random_below(w->random, BELLS);
    for (unsigned i = 0; i < BELLS && !w->cells[page][bell].has_lesson; i++) {
        bell = (bell + 1) % BELLS;
    }
    return bell;
}

static struct step pick_step(struct week *w)
{
    const unsigned page = random_below(w->random, PAGES);
    const unsigned other = page ^ 1; /* It is of the same class. */
    const unsigned bell = pick_lesson(w, page);
    const unsigned way = random_below(w->random, 16);
    struct step step = {.changes = {{.kind = MOVE, .page = page, .bell = bell}}, .count = 1};
    struct change *c = step.changes;
    if (way < 6) {
        c->kind = SUBSTITUTE;
        c->teacher = TEACHER + random_below(w->random, TEACHERS);
        const bool may_bring =
            pages[other].pupils == pages[page].pupils && c->teacher != pages[page].teacher;
        c->held_page = may_bring && way >= 2 ? other : page;
        c->is_whole_day = way % 3 == 0;
    } else if (way < 12) {
        c->to_bell = pick_lesson(w, other);
        step.changes[step.count++] = (struct change){
            .kind = way == 6 ? CANCEL : MOVE, .page = other, .bell = c->to_bell, .to_bell = bell};
    } else if (way < 15) {
        c->to_bell = random_below(w->random, BELLS);
    } else {
        c->kind = CANCEL;
    }
    return step;
}

static void add_event(const struct week *w, struct school_draft *draft, const struct change *c)
{
    const uint32_t day = w->days[c->bell / SLOTS];
    const uint32_t slot = c->bell % SLOTS + 1;
    if (c->kind == SUBSTITUTE) {
        Zhurnal__V1__SubstitutionSet *set =
            rules_substitute(draft, pages[c->page].teacher, c->teacher, day);
        set->page = PAGE + c->page;
        set->slot = c->is_whole_day ? 0 : slot;
        set->held_page = c->held_page != c->page ? PAGE + c->held_page : 0;
    } else if (c->kind == MOVE) {
        Zhurnal__V1__LessonMoved *moved = DRAFT_ADD(draft, lesson_moved, LESSON_MOVED);
        moved->page = PAGE + c->page;
        moved->slot = slot;
        moved->to_day = w->days[c->to_bell / SLOTS];
        moved->to_slot = c->to_bell % SLOTS + 1;
    } else {
        Zhurnal__V1__LessonCancelled *cancelled =
            DRAFT_ADD(draft, lesson_cancelled, LESSON_CANCELLED);
        cancelled->page = PAGE + c->page;
        cancelled->slot = slot;
    }
    draft->events[draft_last_event(draft) - 1]->day = day;
}

/* The rules must accept every step that makes sense. */
static bool try_step(struct week *w)
{
    struct step *step = &w->steps[w->count++];
    *step = pick_step(w);
    if (!replay(w) || has_clash(w)) {
        w->count--;
        return false;
    }
    struct school_draft *draft = rules_begin(w->f, DEPUTY, ROLE(DEPUTY), w->days[0]);
    for (unsigned i = 0; i < step->count; i++) {
        add_event(w, draft, &step->changes[i]);
    }
    step->first = story_accepted(w->f, rules_end(w->f), __LINE__);
    return true;
}

static bool try_undo(struct week *w, struct step *step)
{
    bool is_last = true;
    for (const struct step *later = step + 1; later < w->steps + w->count; later++) {
        is_last = is_last && later->is_undone;
    }
    if (step->is_undone) {
        return false;
    }
    step->is_undone = true;
    const bool is_possible = replay(w);
    step->is_undone = false;
    if (is_possible && has_clash(w)) {
        return false;
    }
    struct school_draft *draft = rules_begin(w->f, DEPUTY, ROLE(DEPUTY), w->days[0]);
    for (struct rules_event event = step->first; event.number <= step->count; event.number++) {
        rules_void(draft, &event, ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP);
        draft->events[event.number - 1]->day =
            w->days[step->changes[event.number - 1].bell / SLOTS];
    }
    const enum rule rule = rules_end(w->f);
    step->is_undone = rule == 0;
    if (step->is_undone) {
        assert_true(is_possible);
    } else {
        assert_int_equal(rule, RULE_REFERRED_TO);
        assert_false(is_last || step->changes[0].kind == SUBSTITUTE);
    }
    return step->is_undone;
}

/* ---- what everybody reads ---- */

/* A reader's lessons that have not been found yet. */
struct expected {
    struct cell cells[PAGES][BELLS];
    unsigned count;
};

/* teacher 0: of all teachers. */
static struct expected lessons_of(const struct week *w, unsigned teacher, unsigned pupils)
{
    struct expected e = {0};
    for (unsigned page = 0; page < PAGES; page++) {
        for (unsigned bell = 0; bell < BELLS; bell++) {
            const struct cell *cell = &w->cells[page][bell];
            if (cell->has_lesson && (teacher == 0 || cell->teacher == teacher) &&
                (pages[page].pupils & pupils) != 0) {
                e.cells[page][bell] = *cell;
                e.count++;
            }
        }
    }
    return e;
}

static struct cell take(
    const struct week *w, struct expected *e, uint64_t page, uint32_t day, uint32_t slot)
{
    struct cell *cell = &e->cells[page - PAGE][(day == w->days[0] ? 0U : SLOTS) + slot - 1];
    assert_true(cell->has_lesson);
    cell->has_lesson = false;
    e->count--;
    return *cell;
}

static void check_timetable(const struct week *w, unsigned teacher, bool is_held)
{
    struct expected e = lessons_of(w, teacher, ~0U);
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    request.of_case = teacher == 0 ? OF(WHOLE_SCHOOL) : OF(_NOT_SET);
    request.from_day = w->days[0];
    request.to_day = w->days[1];
    const Zhurnal__V1__GetTimetableResponse *reply =
        views_read_as(w->f, teacher != 0 ? teacher : DEPUTY, 0,
            VIEWS_CALL(get_timetable, reads_get_timetable), &request);
    for (size_t i = 0; i < reply->n_lessons; i++) {
        const Zhurnal__V1__PlannedLesson *l = reply->lessons[i];
        assert_int_equal(l->n_holders, !l->cancelled);
        assert_int_equal(l->lesson != 0, is_held && !l->cancelled);
        if (l->cancelled || (teacher != 0 && l->holders[0]->person != teacher)) {
            continue;
        }
        const uint64_t page = (l->replaced_page != NULL ? l->replaced_page : l->page)->page;
        const struct cell cell = take(w, &e, page, l->day, l->slot);
        assert_int_equal(l->holders[0]->person, cell.teacher);
        assert_int_equal(
            (l->held_page != NULL ? l->held_page : l->page)->page, PAGE + cell.held_page);
        assert_int_equal(l->replaced_teacher != NULL ? l->replaced_teacher->person : cell.teacher,
            pages[page - PAGE].teacher);
        assert_int_equal(l->room[0] - '0', page - PAGE);
    }
    assert_int_equal(e.count, 0);
}

static void check_diary(const struct week *w, unsigned pupil, bool is_held)
{
    struct expected e = lessons_of(w, 0, 1U << (pupil - ANNA));
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    request.pupil = pupil;
    request.from_day = w->days[0];
    request.to_day = w->days[1];
    request.with_hours = true;
    const Zhurnal__V1__GetDiaryResponse *reply =
        views_read_as(w->f, pupil, 0, VIEWS_CALL(get_diary, reads_get_diary), &request);
    for (size_t i = 0; i < reply->n_hours; i++) {
        const Zhurnal__V1__DiaryHour *hour = reply->hours[i];
        assert_int_equal(hour->line != 0, is_held && !hour->cancelled);
        if (hour->cancelled) {
            continue;
        }
        const uint64_t page = hour->replaced_page != 0 ? hour->replaced_page : hour->page;
        const struct cell cell = take(w, &e, page, hour->day, hour->slot);
        assert_int_equal(hour->page, PAGE + cell.held_page);
        assert_string_equal(hour->substitute_name,
            cell.teacher != pages[page - PAGE].teacher ? names[cell.teacher - TEACHER] : "");
        assert_int_equal(hour->room[0] - '0', page - PAGE);
    }
    assert_int_equal(e.count, 0);
}

static void check_readers(const struct week *w, bool is_held)
{
    check_timetable(w, 0, is_held);
    for (unsigned i = 0; i < TEACHERS; i++) {
        check_timetable(w, TEACHER + i, is_held);
    }
    for (unsigned i = 0; i < PUPILS; i++) {
        check_diary(w, ANNA + i, is_held);
    }
}

/* ---- the pay sheet ---- */

static void hold_lessons(const struct week *w, unsigned bell)
{
    const uint32_t day = w->days[bell / SLOTS];
    rules_wait_until(w->f, day, AT(9 + bell, 0));
    for (unsigned page = 0; page < PAGES; page++) {
        const struct cell *cell = &w->cells[page][bell];
        if (cell->has_lesson) {
            const bool is_own = cell->teacher == pages[page].teacher;
            struct school_draft *draft = rules_begin(
                w->f, cell->teacher, is_own ? ROLE(SUBJECT_TEACHER) : ROLE(SUBSTITUTE), day);
            Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
            held->lesson = LESSON + w->f->ledger.last;
            held->page = PAGE + cell->held_page;
            held->slot = bell % SLOTS + 1;
            assert_int_equal(rules_end(w->f), 0);
        }
    }
}

/* Returns how many lessons he has held as a substitute. */
static unsigned check_pay_of(const struct week *w, unsigned teacher, const char *rows)
{
    const struct expected e = lessons_of(w, teacher, ~0U);
    unsigned own_hours = 0;
    unsigned hours = 0;
    unsigned substituted = 0;
    for (unsigned bell = 0; bell < BELLS; bell++) {
        unsigned all = 0;
        unsigned own = 0;
        for (unsigned page = 0; page < PAGES; page++) {
            all += e.cells[page][bell].has_lesson;
            own += e.cells[page][bell].has_lesson && pages[page].teacher == teacher;
        }
        hours += all > 0;
        own_hours += own > 0;
        substituted += all - own;
    }
    char row[80];
    snprintf(row, sizeof row, "%s | %u | %u | %u |", names[teacher - TEACHER], own_hours,
        hours - own_hours, e.count - hours);
    if (report_count(rows, e.count > 0 ? row : names[teacher - TEACHER]) != (e.count > 0)) {
        fail_msg("expected %s in %s", row, rows);
    }
    return substituted;
}

static void check_pay(const struct week *w)
{
    struct report_call call = {
        .name = "workload", .arguments = {{"from", w->days[0]}, {"to", w->days[1]}}};
    const char *rows = report_run(w->f, &call);
    unsigned substituted = 0;
    for (unsigned i = 0; i < TEACHERS; i++) {
        substituted += check_pay_of(w, TEACHER + i, rows);
    }
    call.name = "substitutions";
    assert_int_equal(report_count(report_run(w->f, &call), " | "), substituted);
}

/* ---- the school ---- */

static void form_school(struct rules_fixture *f)
{
    rules_move_pupil(f, VERA, CLASS, OTHER_CLASS, SET_UP_DAY + 1);
    STORY(f, DEPUTY, SET_UP_DAY + 1,
        "{'subject_defined': {'subject': 122, 'name': 'Английский', 'scale': 1}},"
        "{'group_formed': {'group': 140, 'year': 100, 'name': '1'}},"
        "{'group_formed': {'group': 141, 'year': 100, 'name': '2'}},"
        "{'page_opened': {'page': 132, 'class_id': 111, 'subject': 120, 'year': 100}},"
        "{'page_opened': {'page': 133, 'class_id': 111, 'subject': 121, 'year': 100}},"
        "{'page_opened': {'page': 134, 'group': 140, 'subject': 122, 'year': 100}},"
        "{'page_opened': {'page': 135, 'group': 141, 'subject': 122, 'year': 100}},"
        "{'group_joined': {'group': 140, 'pupil': 41}},"
        "{'group_joined': {'group': 141, 'pupil': 42}}");
    for (unsigned i = 0; i < PAGES; i++) {
        if (PAGE + i > OTHER_PAGE) {
            rules_assign(
                rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), pages[i].teacher, PAGE + i, MONDAY);
            assert_int_equal(rules_end(f), 0);
        }
        STORY(f, DEPUTY, MONDAY,
            "{'timetable_set': {'page': %u, 'hours': [{'weekday': 1, 'slot': %u, 'room': '%u'},"
            "{'weekday': 2, 'slot': %u, 'room': '%u'}]}}",
            PAGE + i, pages[i].slot, i, pages[i].slot, i);
    }
}

static void live_week(struct week *w)
{
    rules_wait_until(w->f, w->days[0], AT(7, 0));
    assert_true(replay(w));
    for (unsigned i = 0; i < TRIES; i++) {
        const bool has_changed = w->count > 0 && random_below(w->random, 3) == 0
            ? try_undo(w, &w->steps[random_below(w->random, w->count)])
            : try_step(w);
        assert_true(replay(w));
        if (has_changed) {
            check_readers(w, false);
        }
    }
    for (unsigned bell = 0; bell < BELLS; bell++) {
        hold_lessons(w, bell);
    }
    check_readers(w, true);
    check_pay(w);
}

static void all_readers_agree_after_any_changes(void **state)
{
    for (uint64_t i = 0; i < from_environment("ZHURNAL_SCHOOLS", 1); i++) {
        struct random_stream random = {from_environment("ZHURNAL_SEED", 1) + i};
        print_message("ZHURNAL_SEED=%" PRIu64 "\n", random.state);
        if (i > 0) {
            (void)rules_tear_down(state);
            (void)rules_set_up(state);
        }
        form_school(*state);
        for (int64_t week = 0; week < WEEKS; week++) {
            const int64_t monday = civil_day_number(MONDAY) + 7 * week;
            live_week(&(struct week){.f = *state,
                .random = &random,
                .days = {civil_day_of_number(monday), civil_day_of_number(monday + 1)}});
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(
            all_readers_agree_after_any_changes, rules_set_up, rules_tear_down),
    };
    tmpdir_use_memory();
    return cmocka_run_group_tests(tests, NULL, NULL);
}
