/* Compares the old marks of the files with the journal, and plans what is missing or differs. The
 * checks here follow the rules in journal/events/, so that the preview can name what the
 * journal would refuse.
 *
 * No value is dropped or merged silently. Each one takes a place of its own in the journal, or
 * old_leave_out() names its cell. show_outcome() shows in the sheet which has happened. */
#include "documents/import/marks/old_marks.h"
#include "proto/feature_levels.h"
#include "proto/words/scales.h"
#include "proto/words/words.h"

/* ---- the journal's side ---- */

/* What the journal has for one item, such as a pupil's mark at a lesson. */
struct held_state {
    const held_fact *fact; /* The fact in force, or NULL. */
    bool was_there;        /* An earlier fact for this item was voided or corrected. */
};

static void note_state(struct held_state *state, const held_fact *fact)
{
    state->fact = held_is_in_force(fact) ? fact : state->fact;
    state->was_there = state->was_there || !held_is_in_force(fact);
}

static struct held_state state_at(const struct old_marks *m, uint32_t kind, uint64_t a, uint64_t b)
{
    struct held_state state = {0};
    LOOKUP_EACH (at, lookup_all(&m->lookup, LOOKUP_KEY(kind, a, b))) {
        note_state(&state, at->thing);
    }
    return state;
}

static const char *signed_off(struct lists *l, uint64_t page)
{
    return job_format(l, SAY(l, "the page %s is signed off", "страница «%s» уже подписана"),
        holdings_page_name(l, page));
}

/* Returns the reason for not restoring, from an old file, what users have deleted or corrected. */
static const char *taken_out(const struct lists *l)
{
    return SAY(
        l, "it was deleted or corrected in the journal", "это уже удалили или исправили в журнале");
}

static void add_old(struct lists *l, struct planned *item)
{
    /* The command line records these two kinds as the head. From the secretary they would count as
     * her ordinary work, not as copied old records, and the head could not undo them. */
    const bool is_secretarys = item->event->kind_case == KIND(ABSENCE_EXCUSED) ||
        item->event->kind_case == KIND(MARKS_BROUGHT);
    item->rank = is_secretarys && l->options.person == 0 ? RANK_DEPUTY : RANK_OFFICE;
    (void)plan_add(l, item);
}

static void show_outcome(struct shown_cell *shown, bool is_taken)
{
    if (shown != NULL) {
        shown->is_left_out = !is_taken;
    }
}

/* ---- marks ---- */

static Zhurnal__V1__Mark *make_mark(struct lists *l, struct old_value value)
{
    Zhurnal__V1__Mark *mark = JOB_MESSAGE(l, mark);
    mark->mark_kind = value.kind;
    mark->number = value.number;
    return mark;
}

static bool is_same_mark(const Zhurnal__V1__Mark *a, const Zhurnal__V1__Mark *b)
{
    return a->mark_kind == b->mark_kind && a->number == b->number;
}

static const char *mark_text(struct lists *l, const Zhurnal__V1__Mark *mark)
{
    char text[WORDS_SIZE];
    return job_format(l, "%s", words_mark(mark, text));
}

static bool fits_scale(struct old_value value, const struct scale *scale, bool is_final)
{
    if (value.kind == MARK_KIND(NUMBER)) {
        return scale != NULL && scales_has_number(scale, value.number);
    }
    if (value.kind == MARK_KIND(PASSED) || value.kind == MARK_KIND(FAILED)) {
        return scale != NULL && scale->has_pass;
    }
    return is_final == (value.kind != MARK_KIND(DEBT));
}

/* The place in the journal at which a mark is to be recorded. */
struct cell {
    struct place place;
    uint64_t pupil;
    const Zhurnal__V1__PageOpened *page;
    uint32_t day;
    bool is_final;
};

static bool is_on_page(struct old_marks *m, const struct cell *cell)
{
    struct lists *l = m->l;
    if (school_is_on_page(m, cell->pupil, cell->page, cell->day)) {
        return true;
    }
    old_leave_out(m, cell->place,
        SAY(l, "%s is not on the page %s on that day. Check the day of the enrolment",
            "%s в этот день не числится на странице «%s». Проверьте дату зачисления"),
        holdings_person_name(l, cell->pupil), holdings_page_name(l, cell->page->page));
    return false;
}

static bool may_have_mark(struct old_marks *m, const struct cell *cell, struct old_value value)
{
    struct lists *l = m->l;
    const Zhurnal__V1__SubjectDefined *subject = holdings_subject(l, cell->page->subject);
    const Zhurnal__V1__ClassFormed *class = school_class_on(m, cell->pupil, cell->day);
    if (subject == NULL || !subject->marked || (class != NULL && class->grade == 1)) {
        old_leave_out(m, cell->place,
            SAY(l, "no marks are given on the page %s", "на странице «%s» отметки не ставят"),
            holdings_page_name(l, cell->page->page));
        return false;
    }
    if (!fits_scale(
            value, scales_find((uint32_t)subject->scale, l->holdings->level), cell->is_final)) {
        old_leave_out(m, cell->place,
            SAY(l, "%s is not a %s in the subject %s", "«%s» не бывает %s по предмету «%s»"),
            mark_text(l, make_mark(l, value)),
            cell->is_final ? SAY(l, "final mark", "итоговой отметкой")
                           : SAY(l, "mark of a lesson", "отметкой за урок"),
            subject->name);
        return false;
    }
    return true;
}

/* Returns false if the file has this mark twice. Two that differ are an error. Equal ones are
 * reported: they may be two marks that the file does not distinguish. */
static bool is_first(
    struct old_marks *m, const struct cell *cell, uint64_t given_for, const struct old_value *value)
{
    struct seen {
        struct place place;
        const struct old_value *value;
    };
    struct lists *l = m->l;
    const struct lookup_key key = LOOKUP_KEY(OLD_SEEN, given_for, cell->pupil);
    struct seen *seen = lookup_first(&m->lookup, key);
    if (seen == NULL) {
        seen = job_array(l, 1, sizeof *seen);
        *seen = (struct seen){cell->place, value};
        lookup_add(l, &m->lookup, key, seen);
        return true;
    }
    if (seen->value->kind != value->kind || seen->value->number != value->number) {
        job_fault(l, cell->place,
            SAY(l, "%s has another mark for the same lesson, work or period in %s",
                "%s: за то же самое стоит другая отметка (%s)"),
            holdings_person_name(l, cell->pupil), notes_place(&l->notes, seen->place));
    } else {
        old_leave_out(m, cell->place, "%s",
            SAY(l, "the file has this mark more than once, and only the first one counts",
                "эта отметка стоит в файле несколько раз, считаем только первую"));
    }
    return false;
}

/* Compares the file's mark with the journal's `held`, which is NULL if the role may not read it. */
static void compare_mark(struct old_marks *m, const struct cell *cell, struct planned *item,
    const held_fact *fact, const Zhurnal__V1__Mark *held)
{
    struct lists *l = m->l;
    const Zhurnal__V1__Mark *mark =
        cell->is_final ? item->event->final_mark_set->mark : item->event->mark_set->mark;
    /* The weight 0 means 1 in the journal, and "not specified" in a file. */
    const unsigned weight = cell->is_final ? 0 : item->event->mark_set->weight;
    const unsigned held_weight = cell->is_final ? 0 : held_event(fact)->mark_set->weight;
    const bool has_other_weight = weight != 0 && weight != (held_weight != 0 ? held_weight : 1);
    if (held != NULL && is_same_mark(held, mark) && !has_other_weight) {
        plan_count_stored(l, item->thing);
    } else if (held == NULL) {
        plan_count_stored(l, item->thing);
        old_leave_out(m, cell->place, "%s",
            SAY(l,
                "the journal has a mark here already, which only the head or a deputy can compare",
                "в журнале здесь уже есть отметка, а сравнить её может только директор или завуч"));
    } else if (!fact->imported) {
        old_leave_out(m, cell->place, "%s",
            SAY(l, "the journal has another mark here, which was not imported",
                "в журнале здесь другая отметка, и она не из прежнего журнала"));
    } else {
        plan_replace(item, fact);
        add_old(l, item);
        struct job_note *note = job_note(l, SECTION_CHANGED, cell->place, "%s, %s: %s → %s%s",
            holdings_page_name(l, cell->page->page),
            cell->is_final ? SAY(l, "the final mark", "итоговая отметка") : job_day(l, cell->day),
            mark_text(l, held), mark_text(l, mark),
            has_other_weight ? job_format(l, SAY(l, ", weight %u", ", вес %u"), weight) : "");
        note->name = holdings_person_name(l, cell->pupil);
    }
}

/* ---- a lesson ---- */

/* Adds the event unless the journal has it, or had it. Returns whether it will be in force. */
static bool add_once(struct old_marks *m, struct planned *item, struct held_state state)
{
    if (state.fact != NULL) {
        plan_count_stored(m->l, item->thing);
    } else if (state.was_there) {
        old_leave_out(m, item->place, "%s", taken_out(m->l));
        return false;
    } else {
        add_old(m->l, item);
    }
    return true;
}

/* On a pupil's own page, stores the text beside the event as a personal text, which can be erased,
 * and returns "". Otherwise returns `text`, to be stored in the event itself. */
static char *put_text(struct lists *l, struct planned *item, const Zhurnal__V1__PageOpened *page,
    const char *text, uint32_t *part)
{
    if (page->owner_case == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL &&
        (l->options.founds || l->holdings->level >= LEVEL_OF_SECOND_YEAR)) {
        *part = plan_part(l, item, page->pupil, text);
    }
    return plan_text(*part != 0 ? "" : text);
}

static void record_work(struct old_marks *m, const struct old_lesson *lesson,
    const Zhurnal__V1__PageOpened *page, struct old_work *work)
{
    struct planned *item = PLAN_MAKE(m->l, LESSONS, work->place, lesson->day, WORK_SET);
    Zhurnal__V1__WorkSet *set = item->event->work_set;
    const struct held_state state = state_at(m, HELD_AT_LESSON, work->id, KIND(WORK_SET));
    set->work = work->id;
    set->lesson = lesson->id;
    set->work_kind = work->kind;
    set->weight = work->weight;
    set->title = put_text(m->l, item, page, work->title, &set->title_part);
    set->marks = work->marks;
    const Zhurnal__V1__WorkSet *held = state.fact != NULL ? held_event(state.fact)->work_set : NULL;
    if (held != NULL &&
        (held->weight != set->weight || held->work_kind != set->work_kind ||
            held->marks < set->marks)) {
        plan_replace(item, state.fact);
        set->marks = held->marks > set->marks ? held->marks : set->marks;
        add_old(m->l, item);
        (void)job_note(m->l, SECTION_CHANGED, work->place,
            SAY(m->l, "%s, %s: the kind or the weight of a work", "%s, %s: вид или вес работы"),
            holdings_page_name(m->l, lesson->page), job_day(m->l, lesson->day));
    } else {
        work->is_refused = !add_once(m, item, state);
    }
}

static void record_mark(struct old_marks *m, const struct old_lesson *lesson,
    const struct old_item *old, struct cell cell)
{
    const uint64_t given_for = old->work != NULL ? old->work->id : lesson->id;
    if (!is_first(m, &cell, given_for << 2 | old->slot, &old->value) || !is_on_page(m, &cell) ||
        !may_have_mark(m, &cell, old->value)) {
        return;
    }
    struct held_state state = {.was_there = old->work != NULL && old->work->is_refused};
    LOOKUP_EACH (at, lookup_all(&m->lookup, LOOKUP_KEY(HELD_MARK, given_for, old->pupil))) {
        if (held_event(at->thing)->mark_set->slot == old->slot) {
            note_state(&state, at->thing);
        }
    }
    struct planned *item = PLAN_MAKE(m->l, LESSONS, old->place, lesson->day, MARK_SET);
    Zhurnal__V1__MarkSet *set = item->event->mark_set;
    set->pupil = old->pupil;
    set->given_for_case = old->work != NULL ? ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK
                                            : ZHURNAL__V1__MARK_SET__GIVEN_FOR_LESSON;
    set->lesson = given_for; /* `lesson` and `work` share a union, so this sets either. */
    set->slot = old->slot;
    set->weight = old->work != NULL ? 0 : old->weight;
    set->mark = make_mark(m->l, old->value);
    if (state.fact != NULL) {
        compare_mark(m, &cell, item, state.fact, held_event(state.fact)->mark_set->mark);
    } else if (add_once(m, item, state)) {
        old_count_new(m, old->place, old->pupil, lesson->page, NEW_MARK);
    }
}

static void record_homework(struct old_marks *m, const struct old_lesson *lesson,
    const struct old_item *old, struct cell cell)
{
    struct planned *item = PLAN_MAKE(m->l, LESSONS, old->place, lesson->day, HOMEWORK_SET);
    Zhurnal__V1__HomeworkSet *set = item->event->homework_set;
    for (size_t i = 0; i < old->pupil_count; i++) {
        cell.pupil = old->pupils[i];
        if (!is_on_page(m, &cell)) {
            return;
        }
    }
    set->lesson = lesson->id;
    set->due_day = old->due_day;
    set->pupils = old->pupils;
    set->n_pupils = old->pupil_count;
    if (old->pupil_count > 0) {
        set->text_part = plan_part(m->l, item, old->pupils[0], old->text);
    } else {
        set->text = put_text(m->l, item, cell.page, old->text, &set->text_part);
    }
    /* A lesson may have several homeworks. They are in one entry, so all are recorded or none. */
    (void)add_once(m, item, state_at(m, HELD_AT_LESSON, lesson->id, KIND(HOMEWORK_SET)));
}

/* Adds an absence or lateness, unless the pupil has one already. Returns the pupil's only one. */
static const Zhurnal__V1__AttendanceException *add_exception(struct lists *l,
    Zhurnal__V1__AttendanceTaken *taken, size_t *room, Zhurnal__V1__AttendanceException *exception)
{
    for (size_t i = 0; i < taken->n_exceptions; i++) {
        if (taken->exceptions[i]->pupil == exception->pupil) {
            return taken->exceptions[i];
        }
    }
    taken->exceptions =
        job_grow(l, taken->exceptions, taken->n_exceptions, sizeof *taken->exceptions, room);
    taken->exceptions[taken->n_exceptions++] = exception;
    return exception;
}

/* Collects the reason of an absence once: it applies to the whole day, and tables repeat it. */
static void take_reason(struct old_marks *m, const struct old_item *old, uint32_t day)
{
    const struct old_item *first =
        lookup_claim(m->l, &m->lookup, LOOKUP_KEY(OLD_EXCUSED, old->pupil, day), old);
    if (first == NULL) {
        old_add_excuse(
            m, (struct old_excuse){old->place, old->pupil, day, day, .reason = old->reason});
    } else if (first->reason != old->reason) {
        old->shown->text = words_of(WORDS_ATTENDANCE_CODE, old->code)->screen_short;
        old_leave_out(m, old->place, "%s",
            SAY(m->l,
                "the reason of this absence, because the file has another reason for that day",
                "причину этого пропуска: на тот же день в файле есть другая"));
    }
}

static void take_absence(struct old_marks *m, const struct old_item *old, uint32_t day,
    Zhurnal__V1__AttendanceTaken *taken, size_t *room)
{
    Zhurnal__V1__AttendanceException *exception = JOB_MESSAGE(m->l, attendance_exception);
    exception->pupil = old->pupil;
    exception->code = old->code;
    exception->late_minutes = old->late_minutes;
    const bool has_place = add_exception(m->l, taken, room, exception) == exception;
    show_outcome(old->shown, has_place);
    if (!has_place) {
        old_leave_out(m, old->place, "%s",
            SAY(m->l, "a second absence or lateness at one lesson",
                "второй пропуск или опоздание на одном уроке"));
    } else if (old->reason != ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_UNSPECIFIED) {
        take_reason(m, old, day);
    }
}

/* Reports each cell of a lesson as left out, or only its absences. A lesson that comes from no
 * table is reported by its own row. */
static void leave_lesson_out(
    struct old_marks *m, const struct old_lesson *lesson, bool is_whole, const char *reason)
{
    const size_t left_out = m->left_out;
    for (const struct old_item *old = lesson->first; old != NULL; old = old->next) {
        if (is_whole ? old->shown != NULL : old->kind == OLD_ABSENCE) {
            old_leave_out(m, old->place, "%s", reason);
        }
    }
    if (m->left_out == left_out && (is_whole || lesson->has_roll_call)) {
        old_leave_out(m, lesson->place, "%s", reason);
    }
}

/* Returns a text that lists the absences and latenesses which `taken` has and `held` lacks. */
static const char *roll_call_news(struct lists *l, const Zhurnal__V1__AttendanceTaken *taken,
    const Zhurnal__V1__AttendanceTaken *held)
{
    const char *news = "";
    for (size_t i = 0; i < taken->n_exceptions; i++) {
        const Zhurnal__V1__AttendanceException *now = taken->exceptions[i];
        bool is_held = false;
        for (size_t k = 0; k < held->n_exceptions; k++) {
            is_held |=
                held->exceptions[k]->pupil == now->pupil && held->exceptions[k]->code == now->code;
        }
        if (!is_held) {
            news = job_format(l, "%s%s%s (%s)", news, news[0] != '\0' ? ", " : "",
                holdings_person_name(l, now->pupil),
                now->code == ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_LATE
                    ? SAY(l, "late", "опоздание")
                    : SAY(l, "absent", "пропуск"));
        }
    }
    return news;
}

/* Plans the attendance. It keeps the journal's absences, as the file may have only some pupils. */
static void record_roll_call(struct old_marks *m, const struct old_lesson *lesson, struct cell cell)
{
    struct lists *l = m->l;
    const struct held_state state = state_at(m, HELD_AT_LESSON, lesson->id, KIND(ATTENDANCE_TAKEN));
    if (state.fact == NULL && state.was_there) {
        leave_lesson_out(m, lesson, false, taken_out(l));
        return;
    }
    if (state.fact != NULL && state.fact->veiled) {
        leave_lesson_out(m, lesson, false,
            SAY(l,
                "the journal has absences here already, which only the head or a deputy can "
                "compare",
                "в журнале здесь уже есть пропуски, а сравнить их может только директор или "
                "завуч"));
        return;
    }
    struct planned *item = PLAN_MAKE(l, LESSONS, lesson->place, lesson->day, ATTENDANCE_TAKEN);
    Zhurnal__V1__AttendanceTaken *taken = item->event->attendance_taken;
    size_t room = 0;
    taken->lesson = lesson->id;
    for (const struct old_item *old = lesson->first; old != NULL; old = old->next) {
        cell.place = old->place;
        cell.pupil = old->pupil;
        if (old->kind == OLD_ABSENCE && is_on_page(m, &cell)) {
            take_absence(m, old, lesson->day, taken, &room);
        }
    }
    if (taken->n_exceptions == 0 && !lesson->has_roll_call) {
        return;
    }
    const Zhurnal__V1__AttendanceTaken *held =
        state.fact != NULL ? held_event(state.fact)->attendance_taken : NULL;
    bool differs = false;
    for (size_t i = 0; held != NULL && i < held->n_exceptions; i++) {
        differs |=
            add_exception(l, taken, &room, held->exceptions[i])->code != held->exceptions[i]->code;
    }
    if (held != NULL && (differs || taken->n_exceptions != held->n_exceptions)) {
        plan_replace(item, state.fact);
        add_old(l, item);
        (void)job_note(l, SECTION_CHANGED, lesson->place,
            SAY(l, "%s, %s: the roll call gets %s", "%s, %s: в перекличку вносится %s"),
            holdings_page_name(l, lesson->page), job_day(l, lesson->day),
            roll_call_news(l, taken, held));
        return;
    }
    const bool is_new = add_once(m, item, state) && state.fact == NULL;
    for (size_t i = 0; is_new && i < taken->n_exceptions; i++) {
        old_count_new(m, lesson->place, taken->exceptions[i]->pupil, lesson->page, NEW_ABSENCE);
    }
}

static const char *refusal_of(struct old_marks *m, const struct old_lesson *lesson,
    const Zhurnal__V1__PageOpened *page, struct held_state state)
{
    struct lists *l = m->l;
    const Zhurnal__V1__SchoolYearOpened *year = holdings_year(l, page->year);
    if (year == NULL || lesson->day < year->first_day || lesson->day > year->last_day) {
        return job_format(l, SAY(l, "%s is not in the school year", "%s не входит в учебный год"),
            job_day(l, lesson->day));
    }
    if (lesson->day > l->today) {
        return SAY(l, "the day has not come yet", "этот день ещё не наступил");
    }
    if (lesson->day >= m->kept_from) {
        return job_format(l,
            SAY(l, "from %s on the journal is kept here, by the teachers",
                "с %s журнал ведут здесь сами учителя"),
            job_day(l, m->kept_from));
    }
    if (school_is_locked(m, lesson->page, lesson->day)) {
        return signed_off(l, lesson->page);
    }
    if (state.fact != NULL && !state.fact->imported) {
        return job_format(l,
            SAY(l, "a teacher has recorded this lesson of %s",
                "этот урок на странице «%s» записал учитель"),
            holdings_page_name(l, lesson->page));
    }
    return state.fact == NULL && state.was_there ? taken_out(l) : NULL;
}

/* Reports the marks of earlier imports that the file now lacks. They are not deleted. */
static void name_missing_marks(
    struct old_marks *m, const struct old_lesson *lesson, uint64_t given_for)
{
    struct lists *l = m->l;
    LOOKUP_EACH (
        at, lookup_all(&m->lookup, LOOKUP_KEY(HELD_AT_LESSON, given_for, KIND(MARK_SET)))) {
        const Zhurnal__V1__MarkSet *set = held_event(at->thing)->mark_set;
        if (held_is_in_force(at->thing) && ((const held_fact *)at->thing)->imported &&
            set->mark != NULL &&
            lookup_first(
                &m->lookup, LOOKUP_KEY(OLD_SEEN, given_for << 2 | set->slot, set->pupil)) == NULL) {
            struct job_note *note = job_note(l, SECTION_KEPT, lesson->place,
                SAY(l, "%s, %s: the file does not have the mark %s. It stays",
                    "%s, %s: отметки %s в файле нет. Она останется в журнале"),
                holdings_page_name(l, lesson->page), job_day(l, lesson->day),
                mark_text(l, set->mark));
            note->name = holdings_person_name(l, set->pupil);
        }
    }
}

static void record_items(
    struct old_marks *m, const struct old_lesson *lesson, const Zhurnal__V1__PageOpened *page)
{
    for (const struct old_item *old = lesson->first; old != NULL; old = old->next) {
        const struct cell cell = {old->place, old->pupil, page, lesson->day, false};
        if (old->kind == OLD_WORK) {
            record_work(m, lesson, page, old->work);
        } else if (old->kind == OLD_MARK) {
            const size_t left_out = m->left_out;
            record_mark(m, lesson, old, cell);
            show_outcome(old->shown, m->left_out == left_out);
        } else if (old->kind == OLD_HOMEWORK) {
            record_homework(m, lesson, old, cell);
        }
    }
    record_roll_call(m, lesson, (struct cell){.page = page, .day = lesson->day});
    name_missing_marks(m, lesson, lesson->id);
    for (const struct old_item *old = lesson->first; old != NULL; old = old->next) {
        if (old->kind == OLD_WORK) {
            name_missing_marks(m, lesson, old->work->id);
        }
    }
}

static void record_lesson(struct old_marks *m, struct old_lesson *lesson)
{
    struct lists *l = m->l;
    const Zhurnal__V1__PageOpened *page = holdings_page(m->l, lesson->page);
    const struct held_state state =
        state_at(m, HELD_AT_SLOT, lesson->page, (uint64_t)lesson->day << 8 | lesson->slot);
    if (page == NULL) {
        return;
    }
    const char *refusal = refusal_of(m, lesson, page, state);
    if (refusal != NULL) {
        leave_lesson_out(m, lesson, true, refusal);
        return;
    }
    lesson->id = state.fact != NULL ? held_event(state.fact)->lesson_held->lesson : lesson->id;
    struct planned *item = PLAN_MAKE(l, LESSONS, lesson->place, lesson->day, LESSON_HELD);
    item->event->lesson_held->lesson = lesson->id;
    item->event->lesson_held->page = lesson->page;
    item->event->lesson_held->slot = lesson->slot;
    item->event->lesson_held->topic =
        put_text(l, item, page, lesson->topic, &item->event->lesson_held->topic_part);
    plan_join(l, true);
    (void)add_once(m, item, state);
    record_items(m, lesson, page);
    plan_join(l, false);
}

/* ---- periods ---- */

/* Finds the final mark, or the marks brought from another school, for this pupil and subject. */
static struct held_state final_state(
    const struct old_marks *m, const struct old_final *final, uint64_t subject)
{
    struct held_state state = {0};
    LOOKUP_EACH (at, lookup_all(&m->lookup, LOOKUP_KEY(HELD_FINAL, final->pupil, final->period))) {
        const Zhurnal__V1__Event *e = held_event(at->thing);
        const bool is_brought = e->kind_case == KIND(MARKS_BROUGHT);
        const Zhurnal__V1__PageOpened *page =
            is_brought ? NULL : holdings_page(m->l, e->final_mark_set->page);
        const bool closes = !is_brought || e->marks_brought->final_mark != NULL;
        if ((is_brought            ? e->marks_brought->subject
                    : page != NULL ? page->subject
                                   : 0) == subject &&
            ((closes && final->value.kind != MARK_KIND(UNSPECIFIED)) ||
                (is_brought && final->is_brought))) {
            note_state(&state, at->thing);
        }
    }
    return state;
}

static uint32_t earlier(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

static void record_brought(
    struct old_marks *m, const struct old_final *final, struct cell cell, uint32_t day)
{
    struct planned *item = PLAN_MAKE(m->l, FINALS, final->place, day, MARKS_BROUGHT);
    Zhurnal__V1__MarksBrought *brought = item->event->marks_brought;
    cell.day = m->l->today;
    brought->pupil = final->pupil;
    brought->subject = cell.page->subject;
    brought->period = final->period;
    if (final->value.kind != MARK_KIND(UNSPECIFIED) && may_have_mark(m, &cell, final->value)) {
        brought->final_mark = make_mark(m->l, final->value);
    }
    cell.is_final = false;
    brought->marks = job_array(m->l, final->mark_count, sizeof *brought->marks);
    for (size_t i = 0; i < final->mark_count; i++) {
        if (may_have_mark(m, &cell, final->marks[i])) {
            brought->marks[brought->n_marks++] = make_mark(m->l, final->marks[i]);
        }
    }
    if (school_enrolments(m, final->pupil)->count > 0 &&
        (brought->n_marks > 0 || brought->final_mark != NULL)) {
        (void)add_once(m, item, final_state(m, final, cell.page->subject));
    }
}

static bool may_have_final(
    struct old_marks *m, const struct cell *cell, const Zhurnal__V1__PeriodDefined *period)
{
    struct lists *l = m->l;
    char name[WORDS_SIZE];
    const uint64_t page = cell->page->page;
    if (period->first_day > l->today) {
        old_leave_out(m, cell->place, SAY(l, "%s has not begun", "период «%s» ещё не начался"),
            words_period(period, name));
        return false;
    }
    if (period->first_day >= m->kept_from ||
        school_is_taught(m, page, m->kept_from, period->last_day)) {
        old_leave_out(m, cell->place,
            SAY(l, "%s is kept in this journal, so the teacher sets its final marks",
                "период «%s» ведётся здесь, и итоговые отметки ставит учитель"),
            words_period(period, name));
        return false;
    }
    if (school_is_locked(m, page, period->first_day)) {
        old_leave_out(m, cell->place, "%s", signed_off(l, page));
        return false;
    }
    if (!is_on_page(m, cell)) {
        return false;
    }
    const Zhurnal__V1__ClassFormed *class = school_class_on(m, cell->pupil, cell->day);
    const uint32_t grade = class != NULL ? class->grade : 0;
    if (period->year != cell->page->year || grade < period->first_grade ||
        (period->last_grade != 0 && grade > period->last_grade)) {
        old_leave_out(m, cell->place,
            SAY(l, "%s is not a period of the page %s", "«%s» — не период страницы «%s»"),
            words_period(period, name), holdings_page_name(l, page));
        return false;
    }
    return true;
}

static void record_final(struct old_marks *m, const struct old_final *final)
{
    struct lists *l = m->l;
    const Zhurnal__V1__PeriodDefined *period = holdings_period(m->l, final->period);
    const Zhurnal__V1__PageOpened *page = holdings_page(m->l, final->page);
    if (period == NULL || page == NULL) {
        return;
    }
    const struct cell cell = {
        final->place, final->pupil, page, earlier(period->last_day, l->today), true};
    const uint32_t day = earlier(cell.day, holdings_day_after(m->kept_from, -1));
    /* A key by subject, as its pages share one final mark. The top bit keeps it from lesson ids. */
    const uint64_t given_for =
        (page->subject * 0x9E3779B97F4A7C15U + final->period) | UINT64_C(1) << 63;
    if (final->value.kind != MARK_KIND(UNSPECIFIED) &&
        !is_first(m, &cell, given_for, &final->value)) {
        return;
    }
    if (final->is_brought) {
        record_brought(m, final, cell, day);
        return;
    }
    const struct held_state state = final_state(m, final, page->subject);
    const Zhurnal__V1__Event *e = state.fact != NULL ? held_event(state.fact) : NULL;
    const bool is_brought = e != NULL && e->kind_case == KIND(MARKS_BROUGHT);
    const Zhurnal__V1__Mark *held = e == NULL || state.fact->veiled ? NULL
        : is_brought                                                ? e->marks_brought->final_mark
                                                                    : e->final_mark_set->mark;
    struct planned *item = PLAN_MAKE(l, FINALS, final->place, day, FINAL_MARK_SET);
    Zhurnal__V1__FinalMarkSet *set = item->event->final_mark_set;
    set->pupil = final->pupil;
    set->page = final->page;
    set->period = final->period;
    set->mark = make_mark(l, final->value);
    if (held != NULL && is_same_mark(held, set->mark)) {
        plan_count_stored(l, THING_FINALS);
    } else if (is_brought || (e != NULL && e->final_mark_set->page != final->page)) {
        old_leave_out(m, final->place, "%s",
            SAY(l, "the journal has this final mark from another page or school",
                "эта итоговая отметка уже есть: с другой страницы или из другой школы"));
    } else if (may_have_final(m, &cell, period) && may_have_mark(m, &cell, final->value)) {
        if (e != NULL) {
            compare_mark(m, &cell, item, state.fact, held);
        } else if (add_once(m, item, state)) {
            old_count_new(m, final->place, final->pupil, final->page, NEW_FINAL);
        }
    }
}

/* ---- reasons of absences ---- */

static void record_excuse(struct old_marks *m, const struct old_excuse *excuse)
{
    struct held_state state = {0};
    LOOKUP_EACH (at, lookup_all(&m->lookup, LOOKUP_KEY(HELD_EXCUSE, excuse->pupil, 0))) {
        const Zhurnal__V1__AbsenceExcused *e = held_event(at->thing)->absence_excused;
        if (e->from_day == excuse->from && e->to_day == excuse->to &&
            e->absence_reason == excuse->reason) {
            note_state(&state, at->thing);
        }
    }
    if (school_enrolments(m, excuse->pupil)->count == 0) {
        old_leave_out(m, excuse->place,
            SAY(m->l, "%s is in no class", "%s не числится ни в одном классе"),
            holdings_person_name(m->l, excuse->pupil));
        return;
    }
    const uint32_t day =
        earlier(earlier(excuse->from, m->l->today), holdings_day_after(m->kept_from, -1));
    struct planned *item = PLAN_MAKE(m->l, LESSONS, excuse->place, day, ABSENCE_EXCUSED);
    item->event->absence_excused->pupil = excuse->pupil;
    item->event->absence_excused->from_day = excuse->from;
    item->event->absence_excused->to_day = excuse->to;
    item->event->absence_excused->absence_reason = excuse->reason;
    (void)add_once(m, item, state);
}

void record_old_marks(struct old_marks *m)
{
    for (struct old_lesson *lesson = m->lessons; lesson != NULL; lesson = lesson->next) {
        record_lesson(m, lesson);
    }
    for (const struct old_excuse *excuse = m->excuses; excuse != NULL; excuse = excuse->next) {
        record_excuse(m, excuse);
    }
    for (const struct old_final *final = m->finals; final != NULL; final = final->next) {
        const size_t left_out = m->left_out;
        record_final(m, final);
        show_outcome(final->shown, m->left_out == left_out);
    }
}
