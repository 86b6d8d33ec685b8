/* From feature level 10 on an EntryCorrected is the same correction as one by Event.replaces. Two
 * equal schools get the same random corrections, each in one form. They must judge them alike, and
 * answer every question with the same bytes. */
#include "base/civil_day.h"
#include "journal/reads/watch_changes.h"
#include "proto/codec/encode.h"
#include "proto/short_names.h"
#include "tests/lib/random.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"
#include "tests/lib/views_fixture.h"

#include <stdio.h>
#include <stdlib.h>

#define CODE(name)  ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_##name
#define TOPIC(name) ZHURNAL__V1__NOTICE_TOPIC__NOTICE_TOPIC_##name
#define VALUE(name) ZHURNAL__V1__ENTRY_CORRECTED__VALUE_##name

enum { LIVES = 6, STEPS = 250, WORK = 2000, STRANGER = 49, PUPILS = 3, RULES = 128 };
enum { FRIDAY_BEFORE = 20261120 };
enum form { WHOLE, VALUE_ALONE, FORMS };

/* What stands at the lesson, in the order of its entry. */
enum thing { HELD, ROLL, HOMEWORK, OWN_HOMEWORK, MARK, WORK_MARK, COMMENT, THINGS };

struct roll {
    Zhurnal__V1__AttendanceException at[PUPILS + 1];
    size_t count;
};

/* One correction, or the first version of the thing. */
struct saying {
    enum thing thing;
    uint32_t number;  /* The mark; it varies the texts too. */
    struct roll roll; /* The whole. */
    Zhurnal__V1__AttendanceException pupil;
    const struct rules_event *ref;
    Zhurnal__V1__CorrectionReason reason;
    bool explains;
    uint64_t person, on_behalf_of;
    Zhurnal__V1__Role role;
};

struct life {
    struct rules_fixture *schools[FORMS];
    struct random_stream random;
    struct rules_event first[THINGS], now[THINGS];
    struct roll roll;
    uint32_t today;
};

/* How often each thing was corrected, and each rule refused. */
static unsigned corrected[THINGS], refused[RULES];

/* ---- both forms ---- */

static char *text_of(struct school_draft *draft, const struct saying *s)
{
    char text[32];
    (void)snprintf(text, sizeof text, "Упражнение %u", s->number);
    return draft_text(draft, text);
}

static uint32_t part_of(struct school_draft *draft, const char *text)
{
    return draft_part(draft, ANNA, ZHURNAL__V1__BASIS__BASIS_SERVICE, text);
}

static Zhurnal__V1__AttendanceException *copy_of(
    struct school_draft *draft, const Zhurnal__V1__AttendanceException *exception)
{
    return memcpy(draft_alloc(draft, sizeof *exception), exception, sizeof *exception);
}

static void add_roll(struct school_draft *draft, const struct roll *roll)
{
    Zhurnal__V1__AttendanceTaken *taken = views_call_roll(draft, 0);
    taken->exceptions = draft_alloc(draft, roll->count * sizeof(void *));
    for (size_t i = 0; i < roll->count; i++) {
        taken->exceptions[taken->n_exceptions++] = copy_of(draft, &roll->at[i]);
    }
}

static void add_homework(struct school_draft *draft, const struct saying *s)
{
    rules_set_homework(draft, text_of(draft, s), s->thing == OWN_HOMEWORK ? ANNA : 0);
    Zhurnal__V1__HomeworkSet *set = draft->events[draft_last_event(draft) - 1]->homework_set;
    if (s->thing == OWN_HOMEWORK) {
        static uint64_t pupils[] = {ANNA, VERA};
        set->pupils = pupils;
        set->n_pupils = sizeof pupils / sizeof *pupils;
    }
    set->attachments = draft_alloc(draft, sizeof(void *));
    set->attachments[set->n_attachments++] =
        draft_message(draft, &zhurnal__v1__attachment__descriptor);
    set->attachments[0]->name = draft_text(draft, "задачи.pdf");
    set->attachments[0]->sha256 =
        (ProtobufCBinaryData){SHA256_SIZE, draft_alloc(draft, SHA256_SIZE)};
    if (s->ref == NULL && s->thing == OWN_HOMEWORK) {
        set->text_part = part_of(draft, "Только для Анны и Веры");
    }
}

static void add_whole(struct school_draft *draft, const struct saying *s)
{
    if (s->thing == HELD) {
        Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
        held->lesson = LESSON;
        held->page = PAGE;
        held->slot = 2;
        held->plan_number = 7;
        held->topic = text_of(draft, s);
    } else if (s->thing == ROLL) {
        add_roll(draft, &s->roll);
    } else if (s->thing == HOMEWORK || s->thing == OWN_HOMEWORK) {
        add_homework(draft, s);
    } else if (s->thing == MARK) {
        rules_add_mark(draft, ANNA, s->number)->weight = 2;
    } else if (s->thing == WORK_MARK) {
        Zhurnal__V1__MarkSet *set = rules_add_mark(draft, ANNA, s->number);
        set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
        set->work = WORK;
        set->slot = 2;
    } else {
        Zhurnal__V1__CommentAdded *added = DRAFT_ADD(draft, comment_added, COMMENT_ADDED);
        added->pupil = ANNA;
        added->lesson = LESSON;
        added->text_part = part_of(draft, text_of(draft, s));
    }
    if (s->ref != NULL) {
        draft_replace(draft, s->ref->entry_id, s->ref->number, s->reason,
            s->explains ? part_of(draft, "Пересдача") : 0);
    }
}

static void add_value_alone(struct school_draft *draft, const struct saying *s)
{
    Zhurnal__V1__EntryCorrected *e = DRAFT_ADD(draft, entry_corrected, ENTRY_CORRECTED);
    if (s->thing == HELD) {
        e->value_case = VALUE(TOPIC);
        e->topic = text_of(draft, s);
    } else if (s->thing == ROLL) {
        e->value_case = VALUE(ATTENDANCE);
        e->attendance = copy_of(draft, &s->pupil);
    } else if (s->thing == HOMEWORK || s->thing == OWN_HOMEWORK) {
        e->value_case = VALUE(HOMEWORK);
        e->homework = text_of(draft, s);
    } else if (s->thing == MARK || s->thing == WORK_MARK) {
        e->value_case = VALUE(MARK);
        e->mark = rules_number(draft, s->number);
    } else {
        e->value_case = VALUE(TEXT_PART);
        e->text_part = part_of(draft, text_of(draft, s));
    }
    e->ref = rules_ref(draft, s->ref);
    e->reason = s->reason;
    e->reason_part = s->explains ? part_of(draft, "Пересдача") : 0;
}

/* ---- what both schools record in the same form ---- */

static void hold_lesson(struct life *life, struct rules_fixture *f)
{
    static Zhurnal__V1__NoticeTopic topics[] = {TOPIC(MARK), TOPIC(ABSENCE), TOPIC(HOMEWORK)};
    rules_wait_until(f, MONDAY, AT(8, 0));
    struct school_draft *draft = rules_begin(f, GUARDIAN, ROLE(GUARDIAN), MONDAY);
    Zhurnal__V1__SubscriptionSet *set = DRAFT_ADD(draft, subscription_set, SUBSCRIPTION_SET);
    set->channel = ZHURNAL__V1__NOTICE_CHANNEL__NOTICE_CHANNEL_EMAIL;
    set->n_topics = sizeof topics / sizeof *topics;
    set->topics = topics;
    set->code = draft_text(draft, "4821");
    set->address_part = part_of(draft, "parent@example.org");
    assert_int_equal(rules_end(f), 0);
    rules_substitute(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), TEACHER, CLASS_TEACHER, MONDAY);
    assert_int_equal(rules_end(f), 0);

    draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    for (enum thing thing = 0; thing < THINGS; thing++) {
        if (thing == WORK_MARK) {
            Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
            work->work = WORK;
            work->lesson = LESSON;
            work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
            work->weight = 3;
            work->marks = 2;
        }
        add_whole(draft, &(struct saying){.thing = thing, .number = 4});
        life->first[thing] = life->now[thing] = rules_event(f, draft_last_event(draft));
    }
    assert_int_equal(rules_end(f), 0);
}

/* The page is signed off, opened again, or handed to another teacher. */
static void act_as_office(struct life *life, struct rules_fixture *f, unsigned step)
{
    struct school_draft *draft = rules_begin(f, DEPUTY, ROLE(DEPUTY), life->today);
    if (step == STEPS * 4 / 10) {
        Zhurnal__V1__TeachingEnded *ended = DRAFT_ADD(draft, teaching_ended, TEACHING_ENDED);
        ended->teacher = TEACHER;
        ended->page = PAGE;
        ended->last_day = life->today;
        rules_assign(draft, OTHER_TEACHER, PAGE, civil_day_add(life->today, 1));
    } else if (step == STEPS * 7 / 10) {
        Zhurnal__V1__PageSignedOff *signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
        signed_off->page = PAGE;
        signed_off->period = QUARTER;
        signed_off->seen_index = f->ledger.last;
    } else {
        Zhurnal__V1__UnlockGranted *unlock = DRAFT_ADD(draft, unlock_granted, UNLOCK_GRANTED);
        unlock->page = PAGE;
        unlock->period = QUARTER;
        unlock->to_day = life->today;
        unlock->reason_part = part_of(draft, "Пересдача");
    }
    if (rules_end(f) != 0) {
        fail_msg("step %u: %s", step, f->sentence);
    }
}

/* The secretary records that Vera left before the lesson. */
static void let_vera_leave(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), FRIDAY_BEFORE);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = VERA;
    left->class_id = CLASS;
    assert_int_equal(rules_end(f), 0);
}

static void go_on(struct life *life, unsigned step)
{
    bool is_new_day = step % (STEPS / 10) == STEPS / 20;
    if (is_new_day) {
        life->today = civil_day_add(life->today, 1);
    }
    for (enum form form = 0; form < FORMS; form++) {
        if (is_new_day) {
            rules_wait_until(life->schools[form], life->today, AT(13, 0));
        } else if (step == STEPS * 4 / 10 || step == STEPS * 7 / 10 || step == STEPS * 8 / 10) {
            act_as_office(life, life->schools[form], step);
        } else if (step == STEPS * 5 / 10) {
            let_vera_leave(life->schools[form]);
        }
    }
}

/* ---- a random correction ---- */

static unsigned draw(struct life *life, unsigned bound)
{
    return random_below(&life->random, bound);
}

static void draw_roll(struct life *life, struct saying *s)
{
    static const uint64_t pupils[] = {ANNA, BORIS, VERA, ANNA, BORIS, VERA, STRANGER};
    zhurnal__v1__attendance_exception__init(&s->pupil);
    s->pupil.pupil = pupils[draw(life, sizeof pupils / sizeof *pupils)];
    s->pupil.code = draw(life, 10) == 0 ? 9 : draw(life, 3);
    s->pupil.late_minutes = s->pupil.code == CODE(LATE) ? 1 + draw(life, 30) : 0;
    for (size_t i = 0; i < life->roll.count; i++) {
        if (life->roll.at[i].pupil != s->pupil.pupil) {
            s->roll.at[s->roll.count++] = life->roll.at[i];
        }
    }
    if (s->pupil.code != CODE(UNSPECIFIED)) {
        s->roll.at[s->roll.count++] = s->pupil;
    }
}

static struct saying draw_saying(struct life *life)
{
    static const struct rules_event unknown = {.number = 1};
    static const struct {
        uint64_t person;
        Zhurnal__V1__Role role;
    } actors[] = {{TEACHER, ROLE(SUBJECT_TEACHER)}, {TEACHER, ROLE(SUBJECT_TEACHER)},
        {OTHER_TEACHER, ROLE(SUBJECT_TEACHER)}, {OTHER_TEACHER, ROLE(SUBJECT_TEACHER)},
        {CLASS_TEACHER, ROLE(SUBSTITUTE)}, {CLASS_TEACHER, ROLE(SUBJECT_TEACHER)},
        {DEPUTY, ROLE(DEPUTY)}, {GUARDIAN, ROLE(GUARDIAN)}};
    static const uint64_t authors[] = {0, 0, 0, TEACHER, HEAD};
    struct saying s = {.thing = draw(life, THINGS)};
    s.number = 1 + draw(life, 5);
    s.reason = draw(life, 4);
    s.explains = draw(life, 3) == 0;
    unsigned actor = draw(life, sizeof actors / sizeof *actors);
    s.person = actors[actor].person;
    s.role = actors[actor].role;
    s.on_behalf_of = authors[draw(life, sizeof authors / sizeof *authors)];
    unsigned names = draw(life, 15);
    s.ref = names == 0 ? &unknown
        : names == 1   ? &life->first[s.thing]
        : names == 2   ? &life->now[s.thing == HELD ? MARK : HELD]
                       : &life->now[s.thing];
    draw_roll(life, &s);
    return s;
}

static bool correct(struct life *life, const struct saying *s)
{
    for (enum form form = 0; form < FORMS; form++) {
        struct school_draft *draft = rules_begin(life->schools[form], s->person, s->role, MONDAY);
        draft->actor.on_behalf_of = s->on_behalf_of;
        (form == WHOLE ? add_whole : add_value_alone)(draft, s);
        (void)rules_end(life->schools[form]);
    }
    const struct verdict *a = &life->schools[WHOLE]->verdict;
    const struct verdict *b = &life->schools[VALUE_ALONE]->verdict;
    assert_int_equal(a->rule, b->rule);
    assert_int_equal(a->event, b->event);
    assert_int_equal(a->about, b->about);
    refused[a->rule]++;
    if (a->rule != 0) {
        return false;
    }
    assert_int_equal(a->events[0].timeliness, b->events[0].timeliness);
    assert_int_equal(a->events[0].due_at_ms, b->events[0].due_at_ms);
    assert_int_equal(a->events[0].warnings, b->events[0].warnings);
    corrected[s->thing]++;
    life->now[s->thing] = rules_event(life->schools[WHOLE], 1);
    life->roll = s->thing == ROLL ? s->roll : life->roll;
    return true;
}

/* ---- answers ---- */

static int newest_changes(struct reading *reading, const void *request, void *reply)
{
    return reads_watch_changes(reading, request, source_index(&reading->source), reply);
}

static void compare(
    struct life *life, uint64_t person, const struct reading_call *call, void *request)
{
    struct bytes answers[FORMS];
    for (enum form form = 0; form < FORMS; form++) {
        struct rules_fixture *f = life->schools[form];
        assert_true(
            encode_message(views_read_as(f, person, 0, call, request), &f->arena, &answers[form]));
    }
    if (!bytes_equal(answers[WHOLE], answers[VALUE_ALONE])) {
        fail_msg("%s differs", call->reply->short_name);
    }
}

static void compare_history(struct life *life, uint64_t person, struct rules_event *event)
{
    Zhurnal__V1__GetHistoryRequest request = ZHURNAL__V1__GET_HISTORY_REQUEST__INIT;
    Zhurnal__V1__EventRef ref = ZHURNAL__V1__EVENT_REF__INIT;
    ref.entry_id = (ProtobufCBinaryData){sizeof event->entry_id, event->entry_id};
    ref.event = event->number;
    request.ref = &ref;
    compare(life, person, VIEWS_CALL(get_history, reads_get_history), &request);
}

static void compare_answers(struct life *life, enum thing thing)
{
    Zhurnal__V1__GetPageRequest page = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    Zhurnal__V1__GetDiaryRequest diary = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    Zhurnal__V1__ListNoticesRequest notifications = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    Zhurnal__V1__WatchChangesRequest changes = ZHURNAL__V1__WATCH_CHANGES_REQUEST__INIT;
    page.page = PAGE;
    compare(life, DEPUTY, VIEWS_CALL(get_page, reads_get_page), &page);
    page.as_of_index = life->schools[WHOLE]->ledger.last - 1;
    compare(life, DEPUTY, VIEWS_CALL(get_page, reads_get_page), &page);
    diary.from_day = MONDAY;
    diary.to_day = WEDNESDAY;
    for (diary.pupil = ANNA; diary.pupil <= BORIS; diary.pupil++) {
        compare(life, diary.pupil, VIEWS_CALL(get_diary, reads_get_diary), &diary);
        compare(life, diary.pupil, VIEWS_CALL(watch_changes, newest_changes), &changes);
    }
    compare(life, DEPUTY, VIEWS_CALL(watch_changes, newest_changes), &changes);
    notifications.after_index = page.as_of_index;
    compare(life, 0, VIEWS_CALL(list_notices, reads_list_notices), &notifications);
    compare_history(life, DEPUTY, &life->first[thing]);
    bool is_for_staff = thing == ROLL || thing == OWN_HOMEWORK;
    compare_history(life, is_for_staff ? DEPUTY : GUARDIAN, &life->now[thing]);
}

static void compare_reports(struct life *life)
{
    static const char *const names[] = {
        "corrections", "timeliness", "marks", "hours", "gaps", "absences"};
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        struct report_call call = {
            .name = names[i], .arguments = {{"from", MONDAY}, {"to", life->today}}};
        if (strcmp(names[i], "absences") == 0) {
            call.arguments[2].name = "class";
            call.arguments[2].value = CLASS;
        }
        char *whole = strdup(report_run(life->schools[WHOLE], &call));
        assert_string_equal(whole, report_run(life->schools[VALUE_ALONE], &call));
        free(whole);
    }
}

static void live(uint64_t seed)
{
    struct life life = {.random = {seed}, .today = MONDAY};
    for (enum form form = 0; form < FORMS; form++) {
        (void)rules_set_up((void **)&life.schools[form]);
        hold_lesson(&life, life.schools[form]);
    }
    for (unsigned step = 0; step < STEPS; step++) {
        go_on(&life, step);
        const struct saying s = draw_saying(&life);
        if (correct(&life, &s)) {
            compare_answers(&life, s.thing);
        }
    }
    compare_reports(&life);
    for (enum form form = 0; form < FORMS; form++) {
        (void)rules_tear_down((void **)&life.schools[form]);
    }
}

static void both_forms_are_validated_and_shown_alike(void **state)
{
    (void)state;
    static const enum rule expected[] = {RULE_ROLE_MAY_NOT, RULE_ROLE_NOT_HELD, RULE_NOT_OWN_PAGE,
        RULE_NOT_AUTHOR, RULE_RIGHT_ENDED, RULE_PAGE_LOCKED, RULE_REASON_MISSING, RULE_NOT_ON_SCALE,
        RULE_VALUE_MISSING, RULE_PUPIL_NOT_ON_PAGE, RULE_EVENT_UNKNOWN, RULE_STALE, RULE_OTHER_KEY};
    for (uint64_t seed = 1; seed <= LIVES; seed++) {
        live(seed);
    }
    for (enum thing thing = 0; thing < THINGS; thing++) {
        assert_true(corrected[thing] > LIVES);
    }
    for (size_t i = 0; i < sizeof expected / sizeof *expected; i++) {
        if (refused[expected[i]] == 0) {
            fail_msg("no correction met rule %d", expected[i]);
        }
    }
}

/* ---- homework for named pupils ---- */

static struct rules_event set_homework(struct rules_fixture *f, enum thing thing)
{
    add_whole(
        rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY), &(struct saying){.thing = thing});
    assert_int_equal(rules_end(f), 0);
    return rules_event(f, 1);
}

/* If the correction is accepted, *ref names it from then on. */
static enum rule correct_homework(
    struct rules_fixture *f, enum form form, enum thing thing, struct rules_event *ref)
{
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    (form == WHOLE ? add_whole : add_value_alone)(
        draft, &(struct saying){.thing = thing, .ref = ref});
    enum rule rule = rules_end(f);
    *ref = rule == 0 ? rules_event(f, 1) : *ref;
    return rule;
}

/* The homework may be older than level 10, and may have been corrected before. */
static void homework_for_a_pupil_who_has_left_is_refused_in_both_forms(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct rules_event for_all = set_homework(f, HOMEWORK);
    struct rules_event named[] = {set_homework(f, OWN_HOMEWORK), set_homework(f, OWN_HOMEWORK),
        set_homework(f, OWN_HOMEWORK)};
    rules_raise_level(f, JOURNAL_LEVEL_MAX);
    assert_int_equal(correct_homework(f, WHOLE, OWN_HOMEWORK, &named[1]), 0);
    assert_int_equal(correct_homework(f, VALUE_ALONE, OWN_HOMEWORK, &named[2]), 0);
    let_vera_leave(f);
    for (enum form form = 0; form < FORMS; form++) {
        for (size_t i = 0; i < sizeof named / sizeof *named; i++) {
            assert_int_equal(
                correct_homework(f, form, OWN_HOMEWORK, &named[i]), RULE_PUPIL_NOT_ON_PAGE);
            assert_int_equal(f->verdict.about, VERA);
        }
        assert_int_equal(correct_homework(f, form, HOMEWORK, &for_all), 0);
    }
}

/* The time limit begins when the pupil's enrolment is recorded. Until it ends, a correction needs
 * no reason. The first two corrections stand in the same entry as the homework. */
static void a_late_enrolment_moves_the_limit_in_both_forms(void **state)
{
    struct rules_fixture *f = *state;
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    let_vera_leave(f);
    struct rules_event for_all = set_homework(f, HOMEWORK);
    rules_wait_until(f, WEDNESDAY, AT(15, 0));
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), MONDAY);
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = VERA;
    enrolled->class_id = CLASS;
    assert_int_equal(rules_end(f), 0);
    for (enum form form = 0; form < FORMS; form++) {
        draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
        add_whole(draft, &(struct saying){.thing = OWN_HOMEWORK});
        struct rules_event own = {0};
        memcpy(own.entry_id, draft->draft.entry_id.data, sizeof own.entry_id);
        for (own.number = 1; own.number <= 2; own.number++) {
            (form == WHOLE ? add_whole : add_value_alone)(
                draft, &(struct saying){.thing = OWN_HOMEWORK, .ref = &own});
        }
        assert_int_equal(rules_end(f), 0);
        assert_int_equal(correct_homework(f, form, OWN_HOMEWORK, &own), 0);
        assert_int_equal(correct_homework(f, form, HOMEWORK, &for_all), RULE_REASON_MISSING);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(both_forms_are_validated_and_shown_alike),
        cmocka_unit_test_setup_teardown(homework_for_a_pupil_who_has_left_is_refused_in_both_forms,
            rules_set_up_whole_at_level_1, rules_tear_down),
        cmocka_unit_test_setup_teardown(homework_for_a_pupil_who_has_left_is_refused_in_both_forms,
            rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test_setup_teardown(
            a_late_enrolment_moves_the_limit_in_both_forms, rules_set_up, rules_tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
