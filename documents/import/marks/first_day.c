/* Old marks are dated before the first day on which the school uses this journal. If the school has
 * not recorded that day yet, the import records it. */
#include "documents/import/marks/old_marks.h"

static uint32_t first_taught_day(const struct old_marks *m)
{
    uint32_t first = 0;
    LOOKUP_EACH (at, lookup_all(&m->lookup, LOOKUP_KEY(HELD_TAUGHT, 0, 0))) {
        const uint32_t day = held_event(at->thing)->day;
        first = first == 0 || day < first ? day : first;
    }
    return first;
}

/* Returns today, or tomorrow if a lesson, period or excused absence of the file begins today. */
static uint32_t usual_day(const struct old_marks *m)
{
    const uint32_t today = m->l->today;
    bool has_today = false;
    for (const struct old_lesson *lesson = m->lessons; lesson != NULL; lesson = lesson->next) {
        has_today = has_today || lesson->day == today;
    }
    for (const struct old_final *final = m->finals; final != NULL; final = final->next) {
        const Zhurnal__V1__PeriodDefined *period = holdings_period(m->l, final->period);
        has_today = has_today || (period != NULL && period->first_day == today);
    }
    for (const struct old_excuse *excuse = m->excuses; excuse != NULL; excuse = excuse->next) {
        has_today = has_today || excuse->from == today;
    }
    return holdings_day_after(today, has_today ? 1 : 0);
}

static uint32_t ask_day(struct old_marks *m, struct place place)
{
    struct lists *l = m->l;
    const uint32_t taught = first_taught_day(m);
    struct job_note *note = job_note(l, SECTION_QUESTIONS, NOWHERE, "%s",
        SAY(l,
            "from which day is the journal kept here? Marks of earlier days are copied, in no "
            "teacher's name",
            "С какого дня журнал ведётся здесь? Отметки за прежние дни перенесём, но не от имени "
            "учителей"));
    note->input = "date";
    const char *answer =
        job_ask(l, note, "kept-from", job_day(l, taught != 0 ? taught : usual_day(m)));
    const uint32_t day =
        value_date_at(answer, &(struct value_dates){.near = l->today}, NOWHERE, &l->notes);
    job_take_notes(l);
    if (taught != 0 && day > taught) {
        job_fault(l, place,
            SAY(l, "the journal cannot begin after %s: a teacher has recorded a lesson of that day",
                "Журнал не может начаться позже %s: урок этого дня уже записал учитель"),
            job_day(l, taught));
        return 0;
    }
    return day;
}

bool first_day_plan(struct old_marks *m)
{
    struct lists *l = m->l;
    const struct place place = m->lessons != NULL ? m->lessons->place
        : m->finals != NULL                       ? m->finals->place
                                                  : m->excuses->place;
    if (!plan_needs_level(l, place, SAY(l, "importing old marks", "Перенос прежних отметок"))) {
        return false;
    }
    const held_fact *started = holdings_find(l, KIND(JOURNAL_STARTED), 0, 0);
    if (started != NULL) {
        m->kept_from = held_event(started)->day;
        return true;
    }
    if (!plan_may(l, RANK_DEPUTY)) {
        (void)job_note(l, SECTION_DEPUTY, place, "%s",
            SAY(l,
                "old marks wait until the head or a deputy has said from which day the journal is "
                "kept here",
                "Прежние отметки можно перенести, когда директор или завуч укажет, с какого дня "
                "журнал ведётся здесь"));
        return false;
    }
    m->kept_from = ask_day(m, place);
    if (m->kept_from == 0) {
        return false;
    }
    (void)job_note(l, SECTION_CHANGED, NOWHERE,
        SAY(l, "the journal is kept here from %s on", "Журнал ведётся здесь с %s"),
        job_day(l, m->kept_from));
    return plan_add(l, PLAN_MAKE(l, YEAR, place, m->kept_from, JOURNAL_STARTED));
}
