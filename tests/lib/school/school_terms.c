#include "tests/lib/school/school_writing.h"

#include <assert.h>
#include <stdio.h>

/* What a school does beside its lessons: excuses, final marks, sign-offs and inspections. The
 * people plan it each school day, so that a day is the same whatever day the journal began with. */

enum {
    FINAL_DAYS = 3,    /* Final marks are given on the last days of a period. */
    SETTLED_DAYS = 12, /* After the last school day, everything has been entered and corrected. */
    PAGES_A_SIGNATURE = 100,
    INSPECTED_FROM = 20, /* The day of the month from which the deputy inspects the journal. */
    INSPECTED_PAGES = 30,
    ANSWER_DAYS = 5,
};

static int64_t at(
    const struct school *school, unsigned hour, unsigned hours, struct random_stream *stream)
{
    return school_local_ms(school, school->today, hour * 60) +
        draw_below(stream, hours * 60 * MINUTE);
}

static void plan(struct school *school, struct random_stream *stream, struct school_action action)
{
    action.day = school->today;
    action.seed = random_next(stream);
    queue_add(&school->queue, &action);
}

static uint32_t day_before(const struct school *school, uint32_t day)
{
    int32_t yesterday = calendar_ordinal(day) - 1;
    return school_day_on_or_before(calendar_day(yesterday), school->options.week_days);
}

/* ---- excuses ---- */

/* Whoever comes back after an illness brings a certificate, which the class teacher records. In a
 * school in good order she knows of the illness on its first morning. */
static void plan_excuses(struct school *school, struct random_stream *stream)
{
    int32_t today = calendar_ordinal(school->today);
    int32_t before = calendar_ordinal(day_before(school, school->today));
    for (unsigned p = 0; p < school->pupil_count; p++) {
        const struct school_pupil *pupil = &school->pupils[p];
        bool is_early = school->options.in_good_order;
        bool is_due = is_early ? pupil->ill_from == today
                               : pupil->ill_until < today && pupil->ill_until >= before;
        if (pupil->class_number != NOBODY && is_due) {
            plan(school, stream,
                (struct school_action){.kind = ACTION_EXCUSE,
                    .at_ms = is_early ? at(school, 7, 1, stream) : at(school, 14, 4, stream),
                    .page = (unsigned)pupil->class_number,
                    .pupil = p});
        }
    }
}

static void write_excuse(struct school *school, const struct school_action *action, char *label)
{
    struct school_draft *draft = &school->draft;
    struct random_stream stream = {.state = action->seed};
    const struct school_class *class = &school->classes[action->page];
    const struct school_pupil *pupil = &school->pupils[action->pupil];
    char text[64];
    char name[8];
    draft_set_actor(
        draft, school->teachers[class->teacher].id, ZHURNAL__V1__ROLE__ROLE_CLASS_TEACHER);
    Zhurnal__V1__AbsenceExcused *e = DRAFT_ADD(draft, absence_excused, ABSENCE_EXCUSED);
    e->pupil = pupil->id;
    e->from_day = calendar_day(pupil->ill_from);
    e->to_day = calendar_day(pupil->ill_until);
    e->absence_reason = ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_ILLNESS;
    (void)snprintf(text, sizeof text, "Справка № %u", draw_between(&stream, 100, 9999));
    e->document_part = draft_part(draft, pupil->id, ZHURNAL__V1__BASIS__BASIS_LAW, text);
    school_name_class(class, name);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "%s: справка о болезни", name);
}

/* ---- final marks ---- */

/* The periods in which a class gets final marks. Grade 1 has none, but its pages are signed off. */
static bool is_period_of(unsigned period, unsigned grade)
{
    bool is_half_year = period >= PERIOD_HALF_YEARS && period < PERIOD_YEAR;
    return period == PERIOD_YEAR || is_half_year == (grade >= 10);
}

uint32_t school_period_end(const struct school *school, unsigned grade)
{
    unsigned period = 0;
    while (
        !is_period_of(period, grade) || school_period_days(school, period).last < school->today) {
        period++;
    }
    return school_period_days(school, period).last;
}

bool school_gives_final_marks(const struct school *school)
{
    uint32_t day = school->today;
    for (unsigned i = 0; i < FINAL_DAYS; i++) {
        day = school_day_after(day, school->options.week_days);
    }
    for (unsigned quarter = 0; quarter < CALENDAR_QUARTERS; quarter++) {
        const struct calendar_days days = school_period_days(school, quarter);
        if (school->today <= days.last && days.last < day) {
            return true;
        }
    }
    return false;
}

/* The teacher of a page does it on one of the last days; three in a hundred on the day after. */
static void plan_final_marks(struct school *school, struct random_stream *stream, unsigned period)
{
    uint32_t day = school_period_days(school, period).last;
    for (unsigned i = 0; i < FINAL_DAYS; i++, day = day_before(school, day)) {
        for (unsigned p = i; day == school->today && p < school->page_count; p += FINAL_DAYS) {
            unsigned grade = school->classes[school->pages[p].class_number].grade;
            int64_t at_ms = at(school, 15, 6, stream);
            bool is_late = i == 0 && draw_chance(stream, 100) && !school->options.whole_day;
            if (grade > 1 && is_period_of(period, grade)) {
                school->pages[p].unmarked_until = school_period_days(school, period).last;
                plan(school, stream,
                    (struct school_action){.kind = ACTION_FINAL_MARKS,
                        .at_ms = at_ms + (is_late ? CALENDAR_DAY_MS : 0),
                        .page = p,
                        .period = period});
            }
        }
    }
}

static unsigned rounded(unsigned sum, unsigned count)
{
    return (sum * 2 + count) / (count * 2);
}

static void set_value(const struct school *school, const struct school_page *page, unsigned mean,
    struct random_stream *stream, Zhurnal__V1__Mark *mark)
{
    if (!school->options.in_good_order && draw_chance(stream, 5)) {
        mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NOT_ASSESSED;
    } else if (curriculum_subject(page->subject)->passed) {
        mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_PASSED;
    } else {
        mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
        mark->number = mean != 0 ? rounded(mean, 100) : draw_between(stream, 3, 5);
    }
}

/* A whole day does not depend on the days before it, so its final marks follow from skill alone. */
static unsigned likely_mean(const struct school *school, const struct school_page *page,
    unsigned number, struct random_stream *stream)
{
    int64_t usual = curriculum_subject(page->subject)->easy ? 440 : 395;
    int64_t mean = draw_normal(
        stream, usual + school_page_pupil(school, page, number)->skill_milli * 50 / 1000, 35);
    return mean < 200 ? 200 : mean > 500 ? 500 : (unsigned)mean;
}

/* The marks of last year agree with each other, and with what the council has decided. */
static void fit_to_decision(const struct school *school, const struct school_action *action,
    unsigned number, Zhurnal__V1__Mark *mark)
{
    const struct school_page *page = &school->pages[action->page];
    const struct school_tally *tally = &school->tallies[action->page][number];
    if (curriculum_subject(page->subject)->passed) {
        mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_PASSED;
        return;
    }
    mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
    if (page->subject == SUBJECT_RUSSIAN && school_page_pupil(school, page, number)->is_debtor) {
        mark->number = 2;
    } else if (action->period == PERIOD_YEAR && tally->year_count != 0) {
        mark->number = rounded(tally->year_sum, tally->year_count);
    } else if (mark->number < 3) {
        mark->number = 3;
    }
}

static void add_final_mark(struct school *school, const struct school_action *action,
    unsigned number, struct random_stream *stream)
{
    struct school_draft *draft = &school->draft;
    const struct school_page *page = &school->pages[action->page];
    struct school_tally *tally = &school->tallies[action->page][number];
    Zhurnal__V1__FinalMarkSet *e = DRAFT_ADD(draft, final_mark_set, FINAL_MARK_SET);
    unsigned *sum = action->period == PERIOD_YEAR ? &tally->year_sum : &tally->sum;
    unsigned *weight = action->period == PERIOD_YEAR ? &tally->year_count : &tally->weight;
    e->pupil = school_page_pupil(school, page, number)->id;
    e->page = page->id;
    e->period = school->period_ids[action->period];
    e->mark = draft_message(draft, &zhurnal__v1__mark__descriptor);
    bool knows_marks = !school->options.whole_day || school->options.in_good_order;
    if (*weight != 0 && knows_marks) {
        e->mean = rounded(*sum * 100, *weight);
    }
    set_value(school, page, knows_marks ? e->mean : likely_mean(school, page, number, stream),
        stream, e->mark);
    if (school->options.is_last_year) {
        fit_to_decision(school, action, number, e->mark);
    }
    *sum = *weight = tally->marks = 0;
    if (action->period != PERIOD_YEAR && e->mark->number != 0) {
        tally->year_sum += e->mark->number;
        tally->year_count++;
    }
}

static void write_final_marks(
    struct school *school, const struct school_action *action, char *label)
{
    struct random_stream stream = {.state = action->seed};
    const struct school_page *page = &school->pages[action->page];
    uint64_t members = school_page_members(school, page);
    char name[8];
    draft_set_actor(&school->draft, school->teachers[page->teacher].id,
        ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER);
    for (unsigned i = 0; members >> i != 0; i++) {
        if (members >> i & 1) {
            add_final_mark(school, action, i, &stream);
        }
    }
    school->limit_day = school_period_days(school, action->period).last;
    if (action->period == CALENDAR_QUARTERS - 1 || action->period == PERIOD_YEAR - 1) {
        struct school_action next = *action; /* The year's mark follows from the others. */
        next.at_ms += 5L * MINUTE;
        next.period = PERIOD_YEAR;
        next.seed++;
        queue_add(&school->queue, &next);
    }
    school_name_class(&school->classes[page->class_number], name);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "%s, %s: итоговые отметки", name,
        curriculum_subject(page->subject)->name);
}

/* ---- sign-offs ---- */

static bool is_signed_for(const struct school *school, unsigned page, unsigned period)
{
    return is_period_of(period, school->classes[school->pages[page].class_number].grade);
}

/* All pages of the period, then a summary sheet for each class. */
static void plan_sign_offs(
    struct school *school, struct random_stream *stream, unsigned period, int64_t at_ms)
{
    struct school_action action = {.at_ms = at_ms, .period = period, .kind = ACTION_SIGN_OFF};
    for (unsigned p = 0; p < school->page_count; p++) {
        if (is_signed_for(school, p, period)) {
            action.page = p;
            plan(school, stream, action);
            action.at_ms += MINUTE;
            p += PAGES_A_SIGNATURE - 1;
        }
    }
    action.kind = ACTION_SHEETS;
    if (action.at_ms != at_ms) {
        plan(school, stream, action);
    }
}

/* On the first day of the next quarter, and after the year when all has been settled. */
static void plan_signatures(struct school *school, struct random_stream *stream)
{
    unsigned week_days = school->options.week_days;
    int64_t at_ms = school_local_ms(school, school->today, 7 * 60);
    for (unsigned quarter = 1; quarter < CALENDAR_QUARTERS; quarter++) {
        if (school->today == school_period_days(school, quarter).first) {
            plan_sign_offs(school, stream, quarter - 1, at_ms);
            if (quarter == 2) {
                plan_sign_offs(school, stream, PERIOD_HALF_YEARS, at_ms + 30L * MINUTE);
            }
        }
    }
    if (school->today == calendar_last_day(school->year, week_days)) {
        at_ms += (int64_t)SETTLED_DAYS * CALENDAR_DAY_MS;
        plan_sign_offs(school, stream, CALENDAR_QUARTERS - 1, at_ms);
        plan_sign_offs(school, stream, PERIOD_HALF_YEARS + 1, at_ms + 30L * MINUTE);
        plan_sign_offs(school, stream, PERIOD_YEAR, at_ms + 60L * MINUTE);
        plan(school, stream,
            (struct school_action){.kind = ACTION_CLOSE_YEAR, .at_ms = at_ms + 120L * MINUTE});
    }
}

/* The head signs for the year. */
static void write_sign_off(struct school *school, const struct school_action *action, char *label)
{
    struct school_draft *draft = &school->draft;
    bool is_year = action->period == PERIOD_YEAR;
    draft_set_actor(draft, is_year ? school->head : school->deputy,
        is_year ? ZHURNAL__V1__ROLE__ROLE_HEAD : ZHURNAL__V1__ROLE__ROLE_DEPUTY);
    unsigned end = action->page + PAGES_A_SIGNATURE;
    for (unsigned p = action->page; p < end && p < school->page_count; p++) {
        if (is_signed_for(school, p, action->period)) {
            Zhurnal__V1__PageSignedOff *e = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
            e->page = school->pages[p].id;
            e->period = school->period_ids[action->period];
            e->seen_index = school->options.first_index + school->written - 1;
        }
    }
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "сдано страниц: %u", draft_last_event(draft));
}

static void write_sheets(struct school *school, const struct school_action *action, char *label)
{
    struct school_draft *draft = &school->draft;
    struct random_stream stream = {.state = action->seed};
    draft_set_actor(draft, school->deputy, ZHURNAL__V1__ROLE__ROLE_DEPUTY);
    for (unsigned c = 0; c < school->class_count; c++) {
        if (!is_period_of(action->period, school->classes[c].grade)) {
            continue;
        }
        Zhurnal__V1__SummarySheetIssued *e =
            DRAFT_ADD(draft, summary_sheet_issued, SUMMARY_SHEET_ISSUED);
        e->class_id = school->classes[c].id;
        e->period = school->period_ids[action->period];
        e->revision = 1;
        e->sha256.len = 32;
        e->sha256.data = draft_alloc(draft, e->sha256.len);
        for (size_t i = 0; i < e->sha256.len; i++) {
            e->sha256.data[i] = (uint8_t)random_next(&stream);
        }
    }
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "сводные ведомости: %u", draft_last_event(draft));
}

static void write_closing(struct school *school, const struct school_action *action, char *label)
{
    (void)action;
    draft_set_actor(&school->draft, school->head, ZHURNAL__V1__ROLE__ROLE_HEAD);
    Zhurnal__V1__YearClosed *e = DRAFT_ADD(&school->draft, year_closed, YEAR_CLOSED);
    e->year = school->year_id;
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "учебный год закрыт");
}

/* ---- inspections ---- */

/* Once a month. */
static void plan_inspection(struct school *school, struct random_stream *stream)
{
    if (school->today % 100 >= INSPECTED_FROM &&
        day_before(school, school->today) % 100 < INSPECTED_FROM) {
        plan(school, stream,
            (struct school_action){.kind = ACTION_INSPECT, .at_ms = at(school, 15, 2, stream)});
    }
}

/* The teacher answers within the term, but one in ten two days after it. */
static void plan_answer(struct school *school, const struct school_action *action,
    struct random_stream *stream, const Zhurnal__V1__Remark *remark, unsigned page)
{
    struct school_action next = *action;
    bool is_late = draw_chance(stream, 100);
    unsigned hours =
        is_late ? (ANSWER_DAYS + 2) * 24 : draw_between(stream, 20, (ANSWER_DAYS - 1) * 24);
    next.kind = ACTION_ANSWER_REMARK;
    next.at_ms = school_later(school, action->at_ms, (int64_t)hours * 60 * MINUTE);
    next.seed = random_next(stream);
    next.page = page;
    next.lesson = remark->remark;
    next.due_day = remark->due_day;
    queue_add(&school->queue, &next);
}

static void write_inspection(struct school *school, const struct school_action *action, char *label)
{
    struct school_draft *draft = &school->draft;
    struct random_stream stream = {.state = action->seed};
    unsigned first = draw_below(&stream, school->page_count);
    draft_set_actor(draft, school->deputy, ZHURNAL__V1__ROLE__ROLE_DEPUTY);
    Zhurnal__V1__InspectionRecorded *e = DRAFT_ADD(draft, inspection_recorded, INSPECTION_RECORDED);
    e->pages = draft_alloc(draft, INSPECTED_PAGES * sizeof *e->pages);
    e->remarks = draft_alloc(draft, INSPECTED_PAGES * sizeof *e->remarks);
    for (unsigned i = 0; i < INSPECTED_PAGES && i < school->page_count; i++) {
        unsigned page = (first + i) % school->page_count;
        e->pages[e->n_pages++] = school->pages[page].id;
        if (!draw_chance(&stream, 150)) {
            continue;
        }
        Zhurnal__V1__Remark *remark = draft_message(draft, &zhurnal__v1__remark__descriptor);
        remark->remark = draw_id(&stream);
        remark->page = school->pages[page].id;
        remark->due_day = calendar_day(calendar_ordinal(action->day) + ANSWER_DAYS);
        remark->text_part = draft_part(draft, school->teachers[school->pages[page].teacher].id,
            ZHURNAL__V1__BASIS__BASIS_SERVICE, "Мало отметок: опросите всех учеников");
        e->remarks[e->n_remarks++] = remark;
        plan_answer(school, action, &stream, remark, page);
    }
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "проверка журнала: страниц %zu, замечаний %zu",
        e->n_pages, e->n_remarks);
}

static void write_answer(struct school *school, const struct school_action *action, char *label)
{
    uint64_t teacher = school->teachers[school->pages[action->page].teacher].id;
    draft_set_actor(&school->draft, teacher, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER);
    Zhurnal__V1__RemarkAnswered *e = DRAFT_ADD(&school->draft, remark_answered, REMARK_ANSWERED);
    school->limit_day = action->due_day;
    e->remark = action->lesson;
    e->text_part = draft_part(
        &school->draft, teacher, ZHURNAL__V1__BASIS__BASIS_SERVICE, "Исправлено, опрошены все");
    struct school_action next = *action;
    next.kind = ACTION_CLOSE_REMARK;
    next.at_ms = school_later(school, action->at_ms, 60L * MINUTE);
    next.seed++;
    queue_add(&school->queue, &next);
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "ответ на замечание");
}

static void write_closed_remark(
    struct school *school, const struct school_action *action, char *label)
{
    draft_set_actor(&school->draft, school->deputy, ZHURNAL__V1__ROLE__ROLE_DEPUTY);
    Zhurnal__V1__RemarkClosed *e = DRAFT_ADD(&school->draft, remark_closed, REMARK_CLOSED);
    e->remark = action->lesson;
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "замечание снято");
}

/* ---- substitutes ---- */

static void write_substitution(
    struct school *school, const struct school_action *action, char *label)
{
    const struct school_page *page = &school->pages[action->page];
    draft_set_actor(&school->draft, school->deputy, ZHURNAL__V1__ROLE__ROLE_DEPUTY);
    Zhurnal__V1__SubstitutionSet *e = DRAFT_ADD(&school->draft, substitution_set, SUBSTITUTION_SET);
    e->absent = school->teachers[page->teacher].id;
    e->substitute = school->teachers[action->substitute - 1].id;
    e->from_day = e->to_day = action->day;
    e->page = page->id;
    e->slot = action->slot;
    (void)snprintf(label, SCHOOL_LABEL_SIZE, "замена на уроке %u", action->slot);
}

/* ---- all ---- */

void school_plan_terms(struct school *school, struct random_stream *stream)
{
    plan_excuses(school, stream);
    for (unsigned period = 0; period < PERIOD_YEAR; period++) {
        plan_final_marks(school, stream, period);
    }
    if (school->options.first_index != 0) {
        plan_signatures(school, stream);
    }
    plan_inspection(school, stream);
}

void school_write_term(struct school *school, const struct school_action *action, char *label)
{
    static void (*const writers[])(struct school *, const struct school_action *, char *) = {
        [ACTION_SUBSTITUTE] = write_substitution,
        [ACTION_EXCUSE] = write_excuse,
        [ACTION_FINAL_MARKS] = write_final_marks,
        [ACTION_SIGN_OFF] = write_sign_off,
        [ACTION_SHEETS] = write_sheets,
        [ACTION_CLOSE_YEAR] = write_closing,
        [ACTION_INSPECT] = write_inspection,
        [ACTION_ANSWER_REMARK] = write_answer,
        [ACTION_CLOSE_REMARK] = write_closed_remark,
    };
    school->draft.day = school_day_at(school, action->at_ms);
    writers[action->kind](school, action, label);
}
