/* Random entries of all kinds are recorded after pages were signed, or the year was closed. After
 * each one, the answers of GetPage say what has changed. Then this must hold:
 *
 * - GetControl says `changed` exactly where a page differs from what was signed.
 * - The entry's row allows the change by its `after_signing`, and the register has the entry.
 * - GetPage as of a signing gives what was signed.
 * - A signed paper has the text of its signing, or says that it has changed (signed_texts.h).
 *
 * ZHURNAL_SEED=n begins with that school, and ZHURNAL_SCHOOLS=n says how many there are.
 * ZHURNAL_KIND=n gives them many events of the kind with that number. */
#include "base/civil_day.h"
#include "proto/short_names.h"
#include "tests/lib/environment.h"
#include "tests/lib/photos_fixture.h"
#include "tests/lib/random_school.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/signed_texts.h"
#include "tests/lib/story.h"
#include "tests/lib/test.h"

#include <inttypes.h>
#include <sqlite3.h>

enum { WHOLE_YEAR = QUARTER + 1, FIRST_QUARTER, OVERALL, PERIODS = 4, PAGES = 5, GROUP = 140 };
enum { SCHOOLS = 12, MORE_SCHOOLS_MAX = 60, ENTRIES = 240, PRINTOUTS_AT_ONCE = 2 };
/* What is signed before the random entries come. */
enum mode { SOME_PAGES, ALL_PAGES, YEAR_SIGNED, YEAR_CLOSED, MODES };

/* A page in one period. */
struct signature {
    uint64_t index;     /* Of the last signing; 0: there was none. */
    uint64_t then, now; /* Hashes of what it says. */
    bool was_unlocked;
    /* GetControl may then count a change that GetPage does not show: see note_unshown(). */
    bool may_count_more;
    Zhurnal__V1__PeriodDefined period; /* As it was then, like the next one. */
    struct day_span year;
};

static struct random_school s;
static struct signed_texts texts;
static struct signature signatures[PAGES][PERIODS];
static Zhurnal__V1__PeriodDefined periods[PERIODS];
static struct day_span school_year;
static uint64_t owners[PAGES];                       /* 0: it is no pupil's own page. */
static const struct recorded *changing[2 * ENTRIES]; /* Those that have changed a signed page. */
static unsigned changing_count;
static unsigned changes[KINDS_MAX], closed_years;
static bool was_printed_after[KINDS_MAX];

/* As an auditor, whom no entry can lock out. NULL: there is no such thing. */
static void *ask(const struct reading_call *what, const void *request)
{
    const ProtobufCMessage *reply;
    const struct ledger_call call = {&ledger_auditor, what->reading, request, what->reply};
    arena_reset(&s.f->arena);
    const int status = ledger_read(&s.f->ledger, &s.f->journal, &call, &s.f->arena, &reply, NULL);
    assert_true(status == STATUS_OK || status == STATUS_NOT_FOUND || status == STATUS_DENIED);
    return status == STATUS_OK ? (void *)(uintptr_t)reply : NULL;
}

/* ---- what GetPage says. Hashes are added up, because the order of a list does not count ---- */

static uint64_t mix(uint64_t hash, uint64_t value)
{
    hash = (hash ^ value) * UINT64_C(0x9E3779B97F4A7C15);
    return (hash ^ hash >> 29) + 1;
}

static uint64_t mix_message(uint64_t hash, const void *message)
{
    static uint8_t packed[1 << 20];
    const size_t size = message != NULL ? protobuf_c_message_pack(message, packed) : 0;
    for (size_t i = 0; i < size; i++) {
        hash = mix(hash, packed[i]);
    }
    return hash;
}

static bool covers(Zhurnal__V1__Span *const *spans, size_t count, uint32_t day)
{
    for (size_t i = 0; i < count; i++) {
        if (spans[i]->from_day <= day && (spans[i]->to_day == 0 || day <= spans[i]->to_day)) {
            return true;
        }
    }
    return false;
}

static bool is_there(const Zhurnal__V1__PagePupil *pupil, uint32_t day)
{
    return covers(pupil->stays, pupil->n_stays, day);
}

/* During a plan a pupil is only on her own page. */
static uint64_t hash_days_at_home(const Zhurnal__V1__PagePupil *pupil, struct day_span days)
{
    uint64_t hash = 0;
    for (uint32_t day = days.from; pupil->n_plans > 0 && day <= days.to;
         day = civil_day_add(day, 1)) {
        hash += covers(pupil->plans, pupil->n_plans, day) && is_there(pupil, day) ? mix(0, day) : 0;
    }
    return hash;
}

static uint64_t hash_results(
    const Zhurnal__V1__GetPageResponse *page, uint64_t pupil, const Zhurnal__V1__PeriodDefined *of)
{
    uint64_t hash = 0;
    for (size_t i = 0; i < page->n_results; i++) {
        const Zhurnal__V1__SubjectResult *r = page->results[i];
        /* The mean of an overall mark is only a proposal. */
        const uint32_t mean = of->period_kind <= PERIOD(YEAR) ? r->mean : 0;
        if (r->pupil == pupil && r->period == of->period &&
            (mean + r->marks + r->debts + r->absences != 0 || r->final_mark != NULL)) {
            hash += mix_message(
                mix(mix(mix(mix(mix(0, pupil), mean), r->marks), r->debts), r->absences),
                r->final_mark);
        }
    }
    return hash;
}

static uint64_t hash_pupil(const Zhurnal__V1__GetPageResponse *page,
    const Zhurnal__V1__PagePupil *pupil, const Zhurnal__V1__PeriodDefined *of, struct day_span days)
{
    uint64_t hash = hash_days_at_home(pupil, days);
    for (size_t i = 0; i < pupil->n_stays; i++) {
        const Zhurnal__V1__Span *enrolment = pupil->stays[i];
        const struct day_span own = day_span_common(days,
            (struct day_span){
                enrolment->from_day, enrolment->to_day != 0 ? enrolment->to_day : days.to});
        /* So two stays that follow each other have the sum of one. */
        hash += own.from > own.to
            ? 0
            : mix(mix(0, pupil->person), (uint64_t)civil_day_number(own.to) + 1) -
                mix(mix(0, pupil->person), (uint64_t)civil_day_number(own.from));
    }
    if (days.from > days.to || !is_there(pupil, days.to)) {
        return hash;
    }
    for (size_t i = 0; i < pupil->n_brought; i++) {
        const Zhurnal__V1__BroughtMark *one = pupil->brought[i];
        const bool is_of_period = one->day != 0 ? of->period_kind <= PERIOD(YEAR) &&
                one->day >= of->first_day && one->day <= of->last_day
                                                : one->period == of->period;
        hash += is_of_period
            ? mix_message(mix(mix(mix(0, pupil->person), one->day), one->weight), one->mark)
            : 0;
    }
    return hash + hash_results(page, pupil->person, of);
}

/* A text may be erased, and its correction shows in the reference. Lessons are numbered through
 * the year, and an extension changes only how late a record is shown. */
static uint64_t hash_lesson(Zhurnal__V1__PageLesson *lesson)
{
    for (size_t i = 0; i < lesson->n_marks; i++) {
        lesson->marks[i]->extended_later = false;
    }
    for (size_t i = 0; i < lesson->n_comments; i++) {
        lesson->comments[i]->text = NULL;
        lesson->comments[i]->text_state = 0;
    }
    for (size_t i = 0; i < lesson->n_homework; i++) {
        lesson->homework[i]->text = NULL;
        lesson->homework[i]->text_state = 0;
        lesson->homework[i]->n_attachments = 0;
    }
    for (size_t i = 0; i < lesson->n_notes; i++) {
        lesson->notes[i]->text = NULL;
    }
    for (size_t i = 0; i < lesson->n_works; i++) {
        lesson->works[i]->title = NULL;
    }
    lesson->topic = NULL;
    lesson->number = 0;
    lesson->n_not_called = 0;
    lesson->extended_later = lesson->attendance_extended_later = false;
    return mix_message(0, lesson);
}

static struct day_span days_of(const Zhurnal__V1__PeriodDefined *of, struct day_span year)
{
    const bool has_lessons = of->period_kind <= PERIOD(YEAR);
    const uint32_t list_day = of->last_day < year.to ? of->last_day : year.to;
    return (struct day_span){has_lessons ? of->first_day : list_day, list_day};
}

static const Zhurnal__V1__GetPageResponse *read_page(
    uint64_t id, const Zhurnal__V1__PeriodDefined *of, struct day_span year, uint64_t index)
{
    Zhurnal__V1__GetPageRequest request = ZHURNAL__V1__GET_PAGE_REQUEST__INIT;
    request.school = LEDGER_SCHOOL;
    request.page = id;
    request.from_day = days_of(of, year).from;
    request.to_day = of->last_day;
    request.as_of_index = index;
    return ask(VIEWS_CALL(get_page, reads_get_page), &request);
}

static uint64_t hash_page(
    uint64_t id, const Zhurnal__V1__PeriodDefined *of, struct day_span year, uint64_t index)
{
    const bool has_lessons = of->period_kind <= PERIOD(YEAR);
    const struct day_span days = day_span_common(year, days_of(of, year));
    const Zhurnal__V1__GetPageResponse *page = read_page(id, of, year, index);
    uint64_t hash = 0;
    for (size_t i = 0; page != NULL && i < page->n_pupils; i++) {
        hash += hash_pupil(page, page->pupils[i], of, days);
    }
    for (size_t i = 0; page != NULL && has_lessons && i < page->n_lessons; i++) {
        hash += hash_lesson(page->lessons[i]);
    }
    return hash;
}

/* ---- what is signed ---- */

/* GetPage gives a pupil no result in a period of other grades. So it cannot judge such a period. */
static bool is_followed(const Zhurnal__V1__PeriodDefined *period)
{
    return period->first_grade == 0 && period->last_grade == 0;
}

static void note_signing(uint64_t page, uint64_t period, uint64_t index)
{
    if (page - PAGE < PAGES && period - QUARTER < PERIODS) {
        struct signature *one = &signatures[page - PAGE][period - QUARTER];
        one->index = index;
        one->may_count_more = false;
        one->period = periods[period - QUARTER];
        one->year = school_year;
        one->then = one->now = hash_page(page, &one->period, one->year, 0);
    }
}

static void note_closing(uint64_t index)
{
    for (unsigned i = 0; i < PAGES; i++) {
        const bool is_of_year = signatures[i][WHOLE_YEAR - QUARTER].index != 0;
        for (unsigned k = 0; is_of_year && k < PERIODS; k++) {
            if (signatures[i][k].index == 0) {
                note_signing(PAGE + i, QUARTER + k, index);
            }
        }
    }
    closed_years++;
}

static bool has_checked_day(
    const Zhurnal__V1__GetPageResponse *page, const Zhurnal__V1__WrittenWorkChecked *checked)
{
    for (size_t i = 0; i < page->n_lessons; i++) {
        for (size_t k = 0; k < page->lessons[i]->n_works; k++) {
            const Zhurnal__V1__PageWork *work = page->lessons[i]->works[k];
            if (work->work == checked->work && work->checked_day == checked->finished_day) {
                return true;
            }
        }
    }
    return false;
}

/* The plan that this one replaces may have had any of the days. */
static bool plans_day_off_page(
    const Zhurnal__V1__GetPageResponse *page, const Zhurnal__V1__Event *event, struct day_span days)
{
    const Zhurnal__V1__IndividualPlanSet *plan = event->individual_plan_set;
    if (owners[page->page - PAGE] != plan->pupil || page->subject != plan->subject) {
        return false;
    }
    if (event->replaces == NULL) {
        days = day_span_common(
            days, (struct day_span){plan->from_day, plan->to_day != 0 ? plan->to_day : days.to});
    }
    for (uint32_t day = days.from; day <= days.to; day = civil_day_add(day, 1)) {
        if (page->n_pupils == 0 || !is_there(page->pupils[0], day)) {
            return true;
        }
    }
    return false;
}

/* A WrittenWorkChecked may state the day that the signed page has already. A pupil's own page may
 * get a plan for days on which he is not there. */
static void note_unshown(const Zhurnal__V1__Event *event)
{
    for (unsigned n = 0; n < PAGES * PERIODS; n++) {
        struct signature *one = &signatures[n / PERIODS][n % PERIODS];
        const Zhurnal__V1__GetPageResponse *page = one->index != 0
            ? read_page(PAGE + n / PERIODS, &one->period, one->year, one->index)
            : NULL;
        if (page != NULL && event->kind_case == KIND(WRITTEN_WORK_CHECKED)) {
            one->may_count_more |= has_checked_day(page, event->written_work_checked);
        } else if (page != NULL) {
            one->may_count_more |= plans_day_off_page(
                page, event, day_span_common(one->year, days_of(&one->period, one->year)));
        }
    }
}

/* To void such a plan is a change that GetPage does not show either. */
static void note_void(const Zhurnal__V1__EventRef *ref)
{
    for (const struct recorded *one = s.accepted; one < s.accepted + s.count; one++) {
        if (one->event->kind_case == KIND(INDIVIDUAL_PLAN_SET) &&
            memcmp(one->ref.entry_id, ref->entry_id.data, SCHOOL_ENTRY_ID_SIZE) == 0) {
            note_unshown(one->event);
        }
    }
}

static void note_event(const Zhurnal__V1__Event *event, uint64_t index)
{
    const int kind = (int)event->kind_case;
    if (kind == KIND(PERIOD_DEFINED) && event->period_defined->period - QUARTER < PERIODS) {
        periods[event->period_defined->period - QUARTER] = *event->period_defined;
    } else if (kind == KIND(SCHOOL_YEAR_OPENED) && event->school_year_opened->year == YEAR) {
        school_year = (struct day_span){
            event->school_year_opened->first_day, event->school_year_opened->last_day};
    } else if (kind == KIND(PAGE_OPENED) && event->page_opened->page - PAGE < PAGES) {
        const Zhurnal__V1__PageOpened *opened = event->page_opened;
        owners[opened->page - PAGE] =
            opened->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL ? opened->pupil : 0;
    } else if (kind == KIND(PAGE_SIGNED_OFF)) {
        note_signing(event->page_signed_off->page, event->page_signed_off->period, index);
    } else if (kind == KIND(YEAR_CLOSED) && event->year_closed->year == YEAR) {
        note_closing(index);
    } else if (kind == KIND(WRITTEN_WORK_CHECKED) || kind == KIND(INDIVIDUAL_PLAN_SET)) {
        note_unshown(event);
    } else if (kind == KIND(ENTRY_VOIDED)) {
        note_void(event->entry_voided->ref);
    } else if (kind == KIND(UNLOCK_GRANTED) && event->unlock_granted->page - PAGE < PAGES) {
        for (unsigned k = 0; k < PERIODS; k++) {
            signatures[event->unlock_granted->page - PAGE][k].was_unlocked = true;
        }
    }
}

/* ---- the checks ---- */

static void check_shown(unsigned i, const char *kind)
{
    Zhurnal__V1__GetControlRequest request = ZHURNAL__V1__GET_CONTROL_REQUEST__INIT;
    request.school = LEDGER_SCHOOL;
    request.page = PAGE + i;
    request.with_changes = true;
    const Zhurnal__V1__GetControlResponse *control =
        ask(VIEWS_CALL(get_control, reads_get_control), &request);
    for (unsigned k = 0; k < PERIODS; k++) {
        const struct signature *one = &signatures[i][k];
        const Zhurnal__V1__PeriodLock *lock = NULL;
        for (size_t n = 0; control != NULL && n < control->pages[0]->n_locks; n++) {
            Zhurnal__V1__PeriodLock *listed = control->pages[0]->locks[n];
            lock = listed->period == QUARTER + k ? listed : lock;
        }
        /* After an unlock the page no longer counts as signed for the year. */
        if (one->index == 0 || !is_followed(&periods[k]) || (lock == NULL && one->was_unlocked)) {
            continue;
        }
        const bool differs = one->now != one->then;
        if (lock == NULL || lock->index != one->index ||
            (lock->changed != differs && (differs || !one->may_count_more))) {
            fail_msg("after %s at index %" PRIu64 ", page %u %s in period %u, and GetControl does "
                     "not say so",
                kind, s.f->ledger.last, PAGE + i,
                one->now != one->then ? "differs" : "is as signed", QUARTER + k);
        }
    }
}

static bool has_signed_row(const char *rows, const char *minute)
{
    for (const char *row = strstr(rows, minute); row != NULL; row = strstr(row + 1, minute)) {
        const char *end = strstr(row, " | да\n");
        const char *next = strstr(row, "\n");
        while (next[1] != '\0' && (next[1] < '0' || next[1] > '9')) {
            next = strstr(next + 1, "\n"); /* A text may have several lines. */
        }
        if (end != NULL && end < next) {
            return true;
        }
    }
    return false;
}

/* It is asked at the end, so what was undone must still be there. The register names no entry, but
 * each has a minute of its own. */
static void check_register(void)
{
    static const char sql[] = "SELECT printf('%02d.%02d.%d %02d:%02d | ', recorded / 1000000 % "
                              "100, recorded / 100000000 % "
                              "100, recorded / 10000000000, recorded / 10000 % 100, recorded / 100 "
                              "% 100) FROM entry WHERE entry = ?";
    const struct report_call call = {
        .name = "corrections", .arguments = {{"from", SET_UP_DAY}, {"to", 20270831}}};
    const char *rows = report_run(s.f, &call);
    sqlite3 *db;
    sqlite3_stmt *row;
    assert_int_equal(sqlite3_open(tmpdir_path(&s.f->ledger.dir, "views/reports-77"), &db), 0);
    assert_int_equal(sqlite3_prepare_v2(db, sql, -1, &row, NULL), SQLITE_OK);
    for (unsigned i = 0; i < changing_count; i++) {
        sqlite3_reset(row);
        sqlite3_bind_int64(row, 1, (sqlite3_int64)changing[i]->index);
        assert_int_equal(sqlite3_step(row), SQLITE_ROW);
        const char *minute = (const char *)sqlite3_column_text(row, 0);
        if (!has_signed_row(rows, minute)) {
            fail_msg("%s at index %" PRIu64 " has changed a signed page, but no row begins with %s",
                event_table_name(changing[i]->event->kind_case), changing[i]->index, minute);
        }
    }
    sqlite3_finalize(row);
    sqlite3_close(db);
}

/* Two ways lead past a lock, and both are shown: the office copies the former journal into a page
 * that nobody has taught, and a lesson of a pupil's former page counts in his results. */
static bool may_pass_lock(const struct recorded *entry, const struct event_row *row, unsigned i)
{
    const bool is_import = (row->flags & EVENT_IS_IMPORTED) != 0 &&
        (row->by >> entry->by & 1) == 0 && (BY_OFFICE >> entry->by & 1) != 0;
    bool has_open_page = false;
    for (unsigned n = 0; n < PAGES * PERIODS; n++) {
        const struct signature *other = &signatures[n / PERIODS][n % PERIODS];
        has_open_page |= n / PERIODS != i && (other->index == 0 || other->was_unlocked);
    }
    return is_import || (has_open_page && (row->flags & EVENT_IS_OF_LESSON) != 0);
}

/* Whether the entry has changed what the page says in that period. */
static bool check_change(
    const struct recorded *entry, const struct event_row *row, unsigned i, unsigned k)
{
    struct signature *one = &signatures[i][k];
    const uint64_t before = one->now;
    if (one->index != 0 && is_followed(&periods[k])) {
        one->now = hash_page(PAGE + i, &periods[k], school_year, 0);
    }
    const bool is_open = s.f->ledger.level < LEVEL_OF_SIGNATURES || one->was_unlocked ||
        may_pass_lock(entry, row, i);
    const bool may =
        row->after_signing == SIGNED_SHOWN || (row->after_signing == SIGNED_REFUSED && is_open);
    if (one->now != before && !may) {
        fail_msg("%s at index %" PRIu64 " has changed page %u, signed for period %u. Refuse it, or "
                 "let its row say SIGNED_SHOWN",
            event_table_name(row->kind), entry->index, PAGE + i, QUARTER + k);
    }
    return one->now != before;
}

/* Exams and overall marks come into the papers of a year after its signing. A void does not say
 * which period it is about. */
static bool may_follow_year(const Zhurnal__V1__Event *event, uint16_t kind)
{
    const uint64_t period = event->kind_case == KIND(FINAL_MARK_SET) ? event->final_mark_set->period
        : event->kind_case == KIND(MARKS_BROUGHT)                    ? event->marks_brought->period
                                                                     : 0;
    const bool has_lessons =
        period - QUARTER < PERIODS && periods[period - QUARTER].period_kind <= PERIOD(YEAR);
    return kind == KIND(PERIOD_DEFINED) ||
        ((kind == KIND(FINAL_MARK_SET) || kind == KIND(MARKS_BROUGHT)) && !has_lessons);
}

/* Printing is slow, so the papers take turns. A difference stays until its entry is voided. */
static void check_printed(const Zhurnal__V1__Event *event, uint16_t kind)
{
    if (s.f->ledger.level < LEVEL_OF_FAMILIES) {
        return;
    }
    if (event->kind_case == KIND(PAGE_SIGNED_OFF)) {
        signed_texts_take(&texts, event->page_signed_off->page, 0);
    } else if (event->kind_case == KIND(UNLOCK_GRANTED)) {
        signed_texts_take(&texts, event->unlock_granted->page, 0);
    } else if (kind == KIND(YEAR_CLOSED)) {
        signed_texts_take(&texts, 0, 0);
    } else if (may_follow_year(event, kind)) {
        signed_texts_take(&texts, 0, WHOLE_YEAR);
    }
    const unsigned compared = signed_texts_compared;
    signed_texts_check(&texts, PRINTOUTS_AT_ONCE);
    was_printed_after[event->kind_case] |= signed_texts_compared > compared;
}

static void check_entry(const struct recorded *entry)
{
    const int kind = (int)entry->event->kind_case;
    const bool is_of_other = kind == KIND(ENTRY_VOIDED) || kind == KIND(ENTRY_CORRECTED);
    const struct event_row *row = event_table_find((uint32_t)(is_of_other ? entry->named : kind));
    bool has_changed = false;
    note_event(entry->event, entry->index);
    for (unsigned i = 0; i < PAGES; i++) {
        for (unsigned k = 0; k < PERIODS; k++) {
            has_changed |= check_change(entry, row, i, k);
        }
        check_shown(i, event_table_name(row->kind));
    }
    check_printed(entry->event, row->kind);
    if (has_changed) {
        changes[row->kind]++;
        changing[changing_count++] = entry;
    }
}

static void check_signed_versions(void)
{
    for (unsigned n = 0; n < PAGES * PERIODS; n++) {
        const struct signature *one = &signatures[n / PERIODS][n % PERIODS];
        if (one->index != 0) {
            assert_int_equal(
                hash_page(PAGE + n / PERIODS, &one->period, one->year, one->index), one->then);
        }
    }
}

/* ---- a school ---- */

/* Both classes have SUBJECT, and VERA has moved from one to the other within QUARTER. */
static void set_up(struct rules_fixture *f)
{
    struct school_draft *d = rules_begin(f, DEPUTY, ROLE(DEPUTY), SET_UP_DAY);
    rules_define_period(d, WHOLE_YEAR, PERIOD(YEAR), SET_UP_DAY, 20270531);
    rules_define_period(d, FIRST_QUARTER, PERIOD(QUARTER), SET_UP_DAY, 20261024);
    rules_define_period(d, OVERALL, PERIOD(OVERALL), 20270525, 20270620);
    rules_open_page(d, PAGE + 2, OTHER_CLASS, SUBJECT);
    rules_assign(d, TEACHER, PAGE + 2, SET_UP_DAY);
    rules_form_group(d, GROUP, PAGE + 3)->subject = OTHER_SUBJECT;
    rules_assign(d, TEACHER, PAGE + 3, SET_UP_DAY);
    assert_int_equal(rules_end(f), 0);
    STORY(f, DEPUTY, SET_UP_DAY, "{'group_joined': {'group': %d, 'pupil': %d}}", GROUP, ANNA);
    STORY(f, TEACHER, MONDAY, STORY_MARK ", " STORY_MARK, ANNA, LESSON, 3, VERA, LESSON, 4);
    STORY(f, TEACHER, MONDAY, "{'homework_set': {'lesson': %d, 'due_day': %d, 'text': '§ 14'}}",
        LESSON, WEDNESDAY);
    STORY(f, TEACHER, MONDAY,
        "{'work_set': {'lesson': %d, 'work': 1100, 'work_kind': 2, 'weight': 2}}", LESSON);
    if (f->ledger.level >= LEVEL_OF_FAMILIES) {
        photos_prepare(f);
    }
    STORY(f, TEACHER, MONDAY, STORY_FINAL, ANNA, QUARTER, 3);
    STORY(f, HEAD, MONDAY, "{'journal_started': {}}");
    /* These two can be removed, or merged into another pupil. */
    for (int person = 51; person <= 52; person++) {
        STORY(f, SECRETARY, SET_UP_DAY, STORY_PERSON ", " STORY_ENROL, person, person, CLASS);
    }
    STORY(f, SECRETARY, TUESDAY, "{'pupil_moved': {'pupil': %d, 'from_class': %d, 'to_class': %d}}",
        VERA, CLASS, OTHER_CLASS);
}

/* Entries before this may have dismissed the head, so a refusal is no failure. */
static void end_if_accepted(struct rules_fixture *f)
{
    if (rules_end(f) == 0) {
        note_event(f->ledger.draft->events[0], f->ledger.last);
        check_printed(f->ledger.draft->events[0], (uint16_t)f->ledger.draft->events[0]->kind_case);
    }
}

static void sign(struct rules_fixture *f, enum mode mode)
{
    static const uint32_t days[MODES] = {20261230, 20270111, 20270531, 20270610};
    s.fields.today = days[mode];
    rules_wait_until(f, s.fields.today, AT(8, 0));
    for (uint64_t page = PAGE; page < PAGE + PAGES; page++) {
        if (mode != SOME_PAGES || random_fields_once_in(&s.fields, 2)) {
            struct school_draft *d = rules_begin(f, HEAD, ROLE(HEAD), s.fields.today);
            Zhurnal__V1__PageSignedOff *off = DRAFT_ADD(d, page_signed_off, PAGE_SIGNED_OFF);
            off->page = page;
            off->period = mode >= YEAR_SIGNED ? WHOLE_YEAR : QUARTER;
            off->seen_index = f->ledger.last;
            end_if_accepted(f);
        }
    }
    if (mode == YEAR_CLOSED) {
        struct school_draft *d = rules_begin(f, HEAD, ROLE(HEAD), s.fields.today);
        Zhurnal__V1__YearClosed *closed = DRAFT_ADD(d, year_closed, YEAR_CLOSED);
        closed->year = YEAR;
        end_if_accepted(f);
    }
}

static void unlock(struct rules_fixture *f)
{
    struct school_draft *d = rules_begin(f, HEAD, ROLE(HEAD), s.fields.today);
    Zhurnal__V1__UnlockGranted *granted = DRAFT_ADD(d, unlock_granted, UNLOCK_GRANTED);
    granted->page = PAGE;
    granted->period = QUARTER;
    granted->to_day = s.fields.today;
    granted->reason_part = draft_part(d, HEAD, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Пересдача");
    end_if_accepted(f);
}

/* Chance alone seldom does these two while PAGE is open and another page is signed. */
static void hand_in_and_delete_photo(struct rules_fixture *f)
{
    struct school_draft *d = rules_begin(f, ANNA, ROLE(PUPIL), MONDAY);
    Zhurnal__V1__HomeworkHandedIn *handed = DRAFT_ADD(d, homework_handed_in, HOMEWORK_HANDED_IN);
    Zhurnal__V1__Attachment photo = ZHURNAL__V1__ATTACHMENT__INIT;
    Zhurnal__V1__Attachment *photos[] = {&photo};
    photo.sha256 = photos_hash(PHOTOS_FILE);
    photo.size = PHOTOS_SIZE;
    photo.name_part = draft_part(d, ANNA, ZHURNAL__V1__BASIS__BASIS_LAW, "Фото 1.jpg");
    handed->pupil = ANNA;
    handed->work = PHOTOS_WORK;
    handed->attachments = photos;
    handed->n_attachments = 1;
    end_if_accepted(f);

    d = rules_begin(f, HEAD, ROLE(HEAD), s.fields.today);
    Zhurnal__V1__FileDeleted *deleted = DRAFT_ADD(d, file_deleted, FILE_DELETED);
    deleted->sha256 = photos_hash(PHOTOS_FILE);
    end_if_accepted(f);
}

static void record(unsigned entries)
{
    for (unsigned i = 0; i < entries; i++) {
        const unsigned count = s.count;
        s.f->ledger.clock_ms += AT(0, 1);
        random_school_record(&s, 1);
        if (s.count > count) {
            check_entry(&s.accepted[count]);
        }
    }
}

static void follow_printouts(void)
{
    signed_texts_init(&texts, s.f);
    for (uint64_t period = QUARTER; period <= WHOLE_YEAR; period++) {
        for (uint64_t page = PAGE; page < PAGE + PAGES; page++) {
            signed_texts_follow(&texts, PRINTOUT_PAGE, page, period);
        }
        signed_texts_follow(&texts, PRINTOUT_SHEET, CLASS, period);
        signed_texts_follow(&texts, PRINTOUT_SHEET, OTHER_CLASS, period);
        signed_texts_follow(&texts, PRINTOUT_JOURNAL, CLASS, period);
    }
}

/* Every second school has random entries before its signing too, and every third an old log. */
static void run_school(uint64_t number, int wanted_kind)
{
    random_school_open(&s, 4 * number + 1);
    const bool is_old = number % 3 == 2 && wanted_kind == 0;
    rules_raise_level(s.f, is_old ? LEVEL_OF_SECOND_YEAR : JOURNAL_LEVEL_MAX);
    set_up(s.f);
    if (wanted_kind == KIND(TEXTS_ERASED)) { /* It needs a block that is three days old. */
        STORY(s.f, HEAD, MONDAY,
            "{'texts_blocked': {'person': %d, 'categories': [3], 'reason': 1}}", ANNA);
    }
    random_school_note_set_up(&s);
    memset(signatures, 0, sizeof signatures);
    memset(owners, 0, sizeof owners);
    changing_count = 0;
    for (unsigned i = 0; i < s.count; i++) {
        note_event(s.accepted[i].event, s.accepted[i].index);
    }
    follow_printouts();
    s.looks_back = true;
    s.wanted_kind = wanted_kind;
    record(number / MODES % 2 != 0 ? ENTRIES / 2 : 0);
    sign(s.f, wanted_kind == KIND(HOMEWORK_HANDED_IN) ? SOME_PAGES : (enum mode)(number % MODES));
    if (s.f->ledger.level >= LEVEL_OF_FAMILIES) {
        hand_in_and_delete_photo(s.f);
    }
    s.round = ROUNDS;
    record(ENTRIES * 2 / 3);
    unlock(s.f);
    record(ENTRIES / 3);
    signed_texts_check(&texts, SIGNED_TEXTS_MAX);
    signed_texts_deinit(&texts);
    check_signed_versions();
    check_register();
    random_school_close(&s);
}

/* A kind that can change a signed result, and that no school has accepted yet. Or one that calls
 * itself harmless although pages show it, and after which no paper was compared. 0: there is none.
 */
static uint16_t find_untried_kind(void)
{
    for (size_t i = 0; i < events_count; i++) {
        const struct event_row *row = events_table[i];
        const bool is_shown = (row->by & (BY_ALL_WHO_RECORD | BY_FAMILY)) != 0 &&
            (strchr(row->shown_by, '*') != NULL || strstr(row->shown_by, "GetPage") != NULL);
        if (row->after_signing != SIGNED_HARMLESS ? random_school_accepted[row->kind] == 0
                                                  : is_shown && !was_printed_after[row->kind]) {
            return row->kind;
        }
    }
    return 0;
}

/* A change of the contract changes all random schools. So more of them follow, each with many
 * events of a kind that is still untried. */
static void each_change_of_a_signed_page_is_refused_or_shown(void **state)
{
    (void)state;
    const uint64_t first = from_environment("ZHURNAL_SEED", 0);
    const uint64_t schools = from_environment("ZHURNAL_SCHOOLS", SCHOOLS);
    unsigned kinds = 0;
    for (uint64_t i = 0; i < schools || (schools >= SCHOOLS && find_untried_kind() != 0); i++) {
        if (i == schools + MORE_SCHOOLS_MAX) {
            fail_msg("no school has tried a %s", event_table_name(find_untried_kind()));
        }
        const int wanted_kind =
            i >= schools ? find_untried_kind() : (int)from_environment("ZHURNAL_KIND", 0);
        print_message("ZHURNAL_SEED=%" PRIu64 " ZHURNAL_KIND=%d: ", first + i, wanted_kind);
        run_school(first + i, wanted_kind);
    }
    for (size_t i = 0; i < events_count; i++) {
        const uint16_t kind = events_table[i]->kind;
        if (changes[kind] != 0) {
            print_message(
                "%s changed a signed page %u times\n", event_table_name(kind), changes[kind]);
            kinds++;
        }
    }
    print_message("%u printed texts were compared, and %u had a new name\n", signed_texts_compared,
        signed_texts_renamed);
    assert_true(schools < SCHOOLS || (kinds >= 8 && closed_years > 0 && signed_texts_renamed > 0));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_change_of_a_signed_page_is_refused_or_shown)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
