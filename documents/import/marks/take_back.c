/* Undoes the old marks of an import. Each event is voided separately, the newest first. Voiding a
 * lesson would also remove what others have recorded at it since, so such a lesson is kept. */
#include "documents/import/marks/old_marks.h"

/* Returns the lesson or work at which the event is recorded, or 0. */
static uint64_t recorded_at(const Zhurnal__V1__Event *e)
{
    switch ((int)e->kind_case) {
    case KIND(WORK_SET):
        return e->work_set->lesson;
    case KIND(MARK_SET):
        return e->mark_set->lesson; /* `lesson` and `work` share a union, so this is either. */
    case KIND(ATTENDANCE_TAKEN):
        return e->attendance_taken->lesson;
    case KIND(HOMEWORK_SET):
        return e->homework_set->lesson;
    case KIND(COMMENT_ADDED):
        return e->comment_added->lesson;
    case KIND(NOTE_ADDED):
        return e->note_added->lesson;
    default:
        return 0;
    }
}

static uint64_t id_of(const Zhurnal__V1__Event *e)
{
    return e->kind_case == KIND(LESSON_HELD) ? e->lesson_held->lesson
        : e->kind_case == KIND(WORK_SET)     ? e->work_set->work
                                             : 0;
}

static bool is_of_period(const Zhurnal__V1__Event *e)
{
    return e->kind_case == KIND(FINAL_MARK_SET) || e->kind_case == KIND(MARKS_BROUGHT);
}

bool marks_has_kind(const Zhurnal__V1__Event *e)
{
    return recorded_at(e) != 0 || id_of(e) != 0 || is_of_period(e) ||
        e->kind_case == KIND(ABSENCE_EXCUSED);
}

static void index_facts(struct old_marks *m)
{
    struct lists *l = m->l;
    for (size_t i = 0; i < l->holdings->fact_count; i++) {
        const held_fact *fact = l->holdings->facts[i];
        const Zhurnal__V1__Event *e = held_event(fact);
        if (!school_file_old_fact(m, fact) || !held_is_in_force(fact)) {
            continue;
        }
        if (recorded_at(e) != 0) {
            lookup_add(l, &m->lookup, LOOKUP_KEY(HELD_WITHIN, recorded_at(e), 0), fact);
        }
        if (id_of(e) != 0) {
            lookup_add(l, &m->lookup, LOOKUP_KEY(HELD_BY_ID, id_of(e), 0), fact);
        }
    }
}

static uint64_t page_of(const struct old_marks *m, const Zhurnal__V1__Event *e)
{
    for (int steps = 0; steps < 2 && recorded_at(e) != 0; steps++) {
        const held_fact *at = lookup_first(&m->lookup, LOOKUP_KEY(HELD_BY_ID, recorded_at(e), 0));
        e = at != NULL ? held_event(at) : e;
    }
    return e->kind_case == KIND(LESSON_HELD)   ? e->lesson_held->page
        : e->kind_case == KIND(FINAL_MARK_SET) ? e->final_mark_set->page
                                               : 0;
}

/* Returns why the fact cannot be undone, or NULL. `former` is the fact it corrected, or NULL. */
static const char *why_it_stays(struct old_marks *m, const held_fact *fact, const held_fact *former)
{
    struct lists *l = m->l;
    const Zhurnal__V1__Event *e = held_event(fact);
    const uint64_t page = page_of(m, e);
    const Zhurnal__V1__PeriodDefined *period = e->kind_case == KIND(FINAL_MARK_SET)
        ? holdings_period(m->l, e->final_mark_set->period)
        : NULL;
    if (former != NULL && (former->veiled || id_of(e) != 0)) {
        return SAY(l, "this correction can only be corrected again",
            "это исправление можно только исправить ещё раз");
    }
    if (!fact->imported && l->options.role != ROLE(SECRETARY)) {
        return SAY(l, "only the secretary can undo these", "их может отменить только секретарь");
    }
    if (e->day >= m->kept_from ||
        (period != NULL &&
            (period->first_day >= m->kept_from ||
                school_is_taught(m, page, m->kept_from, period->last_day)))) {
        return SAY(l, "the teacher already keeps this journal for those days",
            "это время уже ведёт учитель");
    }
    if (school_is_locked(m, page, period != NULL ? period->first_day : e->day)) {
        return SAY(l, "the page is signed off", "страница подписана");
    }
    LOOKUP_EACH (at, lookup_all(&m->lookup, LOOKUP_KEY(HELD_WITHIN, id_of(e), 0))) {
        if (lookup_first(&m->lookup, LOOKUP_KEY(OLD_VOIDED, (uintptr_t)at->thing, 0)) == NULL) {
            return SAY(l, "later records depend on it", "от этого зависят более поздние записи");
        }
    }
    return NULL;
}

static void take_back(struct old_marks *m, const held_fact *fact, const held_fact *former)
{
    struct lists *l = m->l;
    struct planned *item = plan_opposite(
        l, is_of_period(held_event(fact)) ? THING_FINALS : THING_LESSONS, fact, former);
    if (former == NULL) {
        lookup_add(l, &m->lookup, LOOKUP_KEY(OLD_VOIDED, (uintptr_t)fact, 0), fact);
    }
    item->rank = RANK_OFFICE;
    (void)plan_add(l, item);
}

static const struct {
    uint32_t kind;
    const char *english, *russian;
} counted[] = {
    {KIND(LESSON_HELD), "lessons", "уроков"},
    {KIND(MARK_SET), "marks", "отметок"},
    {KIND(ATTENDANCE_TAKEN), "roll calls", "перекличек"},
    {KIND(FINAL_MARK_SET), "final marks", "итоговых отметок"},
    {KIND(ABSENCE_EXCUSED), "reasons of absences", "причин пропусков"},
    {0, "other records", "других записей"},
};
enum { COUNTED = sizeof counted / sizeof *counted };

/* Counts one page's records that are voided, get their former values, or are kept for a reason. */
struct outcome {
    uint64_t page;
    const char *why;
    bool restores;
    size_t counts[COUNTED];
};

static void count_outcome(
    struct old_marks *m, const Zhurnal__V1__Event *e, const char *why, bool restores)
{
    const uint64_t page = page_of(m, e);
    const struct lookup_key key = LOOKUP_KEY(OLD_LEFT_OUT, page,
        why != NULL    ? lookup_text(why)
            : restores ? 2
                       : 1);
    struct outcome *outcome = lookup_first(&m->lookup, key);
    if (outcome == NULL) {
        outcome = job_array(m->l, 1, sizeof *outcome);
        *outcome = (struct outcome){.page = page, .why = why, .restores = restores};
        lookup_add(m->l, &m->lookup, key, outcome);
        lookup_add(m->l, &m->lookup, LOOKUP_KEY(OLD_LEFT_OUT, 0, 0), outcome);
    }
    size_t i = 0;
    while (counted[i].kind != 0 && counted[i].kind != (uint32_t)e->kind_case) {
        i++;
    }
    outcome->counts[i]++;
}

static void say(struct lists *l, const struct outcome *outcome)
{
    const char *what = outcome->page != 0
        ? job_format(l, SAY(l, " on the page %s:", " на странице «%s»:"),
              holdings_page_name(l, outcome->page))
        : ":";
    const char *comma = "";
    for (size_t i = 0; i < COUNTED; i++) {
        if (outcome->counts[i] > 0) {
            what = job_format(l, "%s%s %s %zu", what, comma,
                SAY(l, counted[i].english, counted[i].russian), outcome->counts[i]);
            comma = ",";
        }
    }
    if (outcome->why != NULL) {
        (void)job_note(l, SECTION_KEPT, NOWHERE,
            SAY(l, "records of this import stay%s (%s)", "Останутся записи этой загрузки%s (%s)"),
            what, outcome->why);
    } else if (outcome->restores) {
        (void)job_note(l, SECTION_CHANGED, NOWHERE,
            SAY(l, "corrections of this import%s (the former values come back)",
                "Исправления этой загрузки%s (прежние значения возвращаются)"),
            what);
    } else {
        (void)job_note(l, SECTION_CHANGED, NOWHERE,
            SAY(l, "records of this import%s", "Записи этой загрузки%s"), what);
    }
}

void marks_take_back(struct lists *l, const held_fact *const *facts, size_t count)
{
    struct old_marks m = {.l = l};
    struct lookup corrected = {0};
    const held_fact *started = holdings_find(l, KIND(JOURNAL_STARTED), 0, 0);
    m.kept_from = started != NULL ? held_event(started)->day : 0;
    for (size_t i = 0; i < l->holdings->fact_count; i++) {
        const held_fact *fact = l->holdings->facts[i];
        if (!held_is_in_force(fact) && marks_has_kind(held_event(fact))) {
            lookup_add(l, &corrected, holdings_key_of_ref(fact->gone_by), fact);
        }
    }
    index_facts(&m);
    for (size_t i = 0; i < count; i++) {
        if (!marks_has_kind(held_event(facts[i]))) {
            continue;
        }
        const held_fact *former =
            lookup_first(&corrected, holdings_key_of_ref(facts[i]->fact->ref));
        const char *why = why_it_stays(&m, facts[i], former);
        if (why == NULL) {
            take_back(&m, facts[i], former);
        }
        count_outcome(&m, held_event(facts[i]), why, former != NULL);
    }
    LOOKUP_EACH (at, lookup_all(&m.lookup, LOOKUP_KEY(OLD_LEFT_OUT, 0, 0))) {
        say(l, at->thing);
    }
}
