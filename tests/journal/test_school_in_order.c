/* The school of `make run`, through whole years. */
#include "proto/short_names.h"
#include "tests/lib/school/school.h"
#include "tests/lib/school/school_calendar.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <stdlib.h>
#include <string.h>

enum { WEEK_DAYS = 5, MINUTE_MS = 60000, SLOTS = 1 << 18, LETTERS_MAX = 256 };

/* What is known of a lesson or a work, of a pupil on a page, or of a mark. */
struct slot {
    uint64_t key, page;
    unsigned sum, weight, marks;
    unsigned finals, final_sum;
    uint32_t closed_until; /* The last day of the period of the newest final mark. */
};

struct year {
    unsigned number;
    int64_t last_ms;
    unsigned finals, failed;
    unsigned in_afternoon, clubs; /* Lessons. */
    unsigned planned, written_as_planned;
    unsigned thin; /* Final marks that come from fewer than three marks, as after an illness. */
    struct {
        uint64_t class_id;
        char *text;
    } letters[LETTERS_MAX];
    size_t letter_count;
    struct slot slots[SLOTS];
};

static struct slot *slot_of(struct year *year, uint64_t key)
{
    size_t at = (size_t)(key * 0x9e3779b97f4a7c15 >> 40) % SLOTS;
    while (year->slots[at].key != 0 && year->slots[at].key != key) {
        at = (at + 1) % SLOTS;
    }
    year->slots[at].key = key;
    return &year->slots[at];
}

static uint64_t pair(uint64_t a, uint64_t b)
{
    return a * 1000003 + b;
}

static void note_lesson(
    struct year *year, const struct school_entry *entry, const Zhurnal__V1__Event *event)
{
    const Zhurnal__V1__LessonHeld *held = event->lesson_held;
    unsigned weekday = calendar_weekday(event->day);
    assert_int_equal(
        (entry->at_ms + 180L * MINUTE_MS) / CALENDAR_DAY_MS, calendar_ordinal(event->day));
    const unsigned minute = entry->local_ms / MINUTE_MS;
    if (held->slot > CALENDAR_SLOTS) {
        year->clubs++;
    } else if (minute > calendar_bell_end(weekday, held->slot)) {
        assert_in_range(minute, 14 * 60 + 30, 19 * 60);
        year->in_afternoon++;
    } else {
        assert_in_range(minute, calendar_bell_begin(weekday, held->slot),
            calendar_bell_end(weekday, held->slot));
    }
    slot_of(year, held->lesson)->page = held->page;
}

/* A mark's slot is found by its entry and event, and names the slot of its pupil on the page. */
static struct slot *mark_of(struct year *year, const uint8_t *entry_id, size_t event)
{
    uint64_t id;
    memcpy(&id, entry_id + SCHOOL_ENTRY_ID_SIZE - sizeof id, sizeof id);
    return slot_of(year, pair(id, event));
}

static void take_back(struct year *year, const Zhurnal__V1__EventRef *ref)
{
    const struct slot *mark = mark_of(year, ref->entry_id.data, ref->event);
    struct slot *pupil = slot_of(year, mark->page);
    pupil->sum -= mark->sum;
    pupil->weight -= mark->weight;
    pupil->marks--;
}

static void note_mark(struct year *year, const Zhurnal__V1__Event *event, struct slot *mark)
{
    const Zhurnal__V1__MarkSet *set = event->mark_set;
    bool is_for_work = set->given_for_case == ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
    mark->page = pair(slot_of(year, is_for_work ? set->work : set->lesson)->page, set->pupil);
    mark->weight = set->mark->number == 0 ? 0 : 1U + is_for_work;
    mark->sum = mark->weight * set->mark->number;
    struct slot *pupil = slot_of(year, mark->page);
    assert_true(event->day > pupil->closed_until);
    pupil->sum += mark->sum;
    pupil->weight += mark->weight;
    pupil->marks++;
    if (event->replaces != NULL) {
        take_back(year, event->replaces);
    }
}

static void note_final(struct year *year, const Zhurnal__V1__Event *event)
{
    const Zhurnal__V1__FinalMarkSet *set = event->final_mark_set;
    struct slot *pupil = slot_of(year, pair(set->page, set->pupil));
    const bool is_for_year = event->day <= pupil->closed_until;
    const int sum = (int)(is_for_year ? pupil->final_sum : pupil->sum);
    const int weight = (int)(is_for_year ? pupil->finals : pupil->weight);
    assert_true(is_for_year || pupil->marks > 0);
    year->thin += !is_for_year && pupil->marks < 3;
    assert_int_equal(set->mark->number == 0, sum == 0);
    assert_true(2 * abs((int)set->mark->number * weight - sum) <= weight);
    for (unsigned quarter = 0; pupil->closed_until < event->day; quarter++) {
        pupil->closed_until = calendar_quarter(year->number, quarter, WEEK_DAYS).last;
    }
    pupil->sum = pupil->weight = pupil->marks = 0;
    pupil->final_sum += set->mark->number;
    pupil->finals++;
    year->finals++;
    year->failed += set->mark->number == 2;
}

static struct slot *plan_of(struct year *year, uint64_t page, uint32_t day, unsigned kind)
{
    return slot_of(year, pair(pair(page, day), kind));
}

static void note_work(struct year *year, const Zhurnal__V1__Event *event)
{
    const Zhurnal__V1__WorkSet *set = event->work_set;
    const uint64_t page = slot_of(year, set->lesson)->page;
    slot_of(year, set->work)->page = page;
    year->written_as_planned += plan_of(year, page, event->day, set->work_kind)->page == page;
}

static void note_letter(struct year *year, const Zhurnal__V1__AppendRequest *request)
{
    uint64_t class_id = request->draft->events[0]->message_sent->class_id;
    const char *text = request->personal[0]->text;
    for (size_t i = 0; i < year->letter_count; i++) {
        assert_false(
            year->letters[i].class_id == class_id && strcmp(year->letters[i].text, text) == 0);
    }
    assert_true(year->letter_count < LETTERS_MAX);
    year->letters[year->letter_count].class_id = class_id;
    year->letters[year->letter_count++].text = strdup(text);
}

static void note_entry(struct year *year, const struct school_entry *entry)
{
    Zhurnal__V1__AppendRequest *request =
        zhurnal__v1__append_request__unpack(NULL, entry->request.size, entry->request.data);
    assert_non_null(request);
    /* So whatever hour ends the history, each entry has all that it refers to. */
    assert_true(entry->at_ms >= year->last_ms);
    year->last_ms = entry->at_ms;
    for (size_t i = 0; i < request->draft->n_events; i++) {
        const Zhurnal__V1__Event *event = request->draft->events[i];
        if (event->kind_case == KIND(LESSON_HELD)) {
            note_lesson(year, entry, event);
        } else if (event->kind_case == KIND(WORK_SET)) {
            note_work(year, event);
        } else if (event->kind_case == KIND(WORK_PLANNED)) {
            const Zhurnal__V1__WorkPlanned *work = event->work_planned;
            plan_of(year, work->page, work->due_day, work->work_kind)->page = work->page;
            year->planned++;
        } else if (event->kind_case == KIND(MARK_SET)) {
            note_mark(year, event, mark_of(year, entry->entry_id, i + 1));
        } else if (event->kind_case == KIND(ENTRY_VOIDED)) {
            take_back(year, event->entry_voided->ref);
        } else if (event->kind_case == KIND(FINAL_MARK_SET)) {
            note_final(year, event);
        } else if (event->kind_case == KIND(MESSAGE_SENT)) {
            note_letter(year, request);
        }
    }
    zhurnal__v1__append_request__free_unpacked(request, NULL);
}

/* Seed and size are those of tests/demo/run.sh. */
static void live_through(unsigned number, bool is_last_year)
{
    const struct school_options options = {.seed = 7,
        .fill = 18,
        .day = calendar_first_day(number, WEEK_DAYS),
        .utc_offset_minutes = 180,
        .whole_day = true,
        .without_clashes = true,
        .is_last_year = is_last_year,
        .in_good_order = true};
    struct school *school = school_create(&options);
    struct year *year = calloc(1, sizeof *year);
    struct school_entry entry;
    assert_non_null(school);
    assert_non_null(year);
    year->number = number;
    while (school_set_up_next(school, &entry)) {
        year->last_ms = entry.at_ms;
    }
    for (uint32_t day = options.day; calendar_school_year(day) == number;
         day = school_day_after(day, WEEK_DAYS)) {
        school_day_begin(school, day);
        while (school_day_next(school, &entry)) {
            note_entry(year, &entry);
        }
    }
    assert_true(year->finals > 5000 && year->letter_count > 20);
    assert_true(year->planned > 100 && year->in_afternoon > 1000);
    assert_int_equal(year->clubs > 150, !is_last_year);
    assert_int_equal(year->written_as_planned, year->planned);
    assert_in_range(year->thin, 0, year->finals / 100);
    assert_int_equal(year->failed > 0, is_last_year);
    while (year->letter_count > 0) {
        free(year->letters[--year->letter_count].text);
    }
    free(year);
    school_destroy(school);
}

static void lessons_have_their_times_and_final_marks_follow_from_marks(void **state)
{
    (void)state;
    static const unsigned years[] = {2026, 2029}; /* 1 September 2029 is a Saturday. */
    for (size_t i = 0; i < sizeof years / sizeof *years; i++) {
        live_through(years[i], false);
        live_through(years[i], true);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lessons_have_their_times_and_final_marks_follow_from_marks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
