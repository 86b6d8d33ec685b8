#include "documents/import/timetable/timetable.h"

#include "base/time_units.h"
#include "documents/tables/marks_list.h"
#include "proto/feature_levels.h"

#include <inttypes.h>
#include <string.h>

enum { HOURS_OF_PAGE_MAX = 200 };

/* ---- the file, and its first day ---- */

bool timetable_fits(struct lists *l)
{
    const char *kind = job_answer(l, "kind");
    bool fits = l->xml != NULL || job_answer_is(l, "kind", "timetable");
    /* A sheet of bell times counts as a timetable only if it is the only sheet of the files. */
    fits = fits || (kind == NULL && l->book.count == 1 && timetable_bells_fit(l->book.sheets));
    for (size_t i = 0; i < l->book.count && !fits && kind == NULL; i++) {
        const struct sheet *sheet = &l->book.sheets[i];
        /* Exclude tables of marks: with weekdays above their dates they look like a timetable. */
        fits = !sheet->is_hidden && timetable_list_fits(sheet, &l->notes) &&
            !marks_list_fits(sheet, &l->notes);
    }
    return fits;
}

/* Finds the timetable's first day, and the school year of that day, or else the next year. */
static void find_day(struct timetable_import *import)
{
    struct lists *l = import->l;
    const char *answer = job_answer(l, "day");
    import->day = l->today;
    if (answer != NULL &&
        (value_date(answer, &(struct value_dates){.near = l->today}, &import->day) !=
                VALUE_DATE_OK ||
            import->day < l->today)) {
        job_fault(l, NOWHERE,
            SAY(l, "a timetable cannot begin on %s: it never changes a day that is past",
                "Расписание не может начаться %s: прошедшие дни загрузка не меняет"),
            notes_excerpt(&l->notes, answer));
        return;
    }
    IN_FORCE_EACH (at, l, SCHOOL_YEAR_OPENED, 0, 0) {
        const Zhurnal__V1__SchoolYearOpened *year = held_event(at->thing)->school_year_opened;
        if (year->last_day >= import->day &&
            (import->year == NULL || year->first_day < import->year->first_day)) {
            import->year = year;
        }
    }
    if (import->year == NULL) {
        job_fault(l, NOWHERE, "%s",
            SAY(l, "the journal has no school year for the timetable: open the year first",
                "Учебный год ещё не открыт. Откройте его в разделе «Школа»"));
    } else if (import->day < import->year->first_day) {
        import->day = import->year->first_day;
    }
}

/* ---- the events ---- */

static const char *joined(struct lists *l, const char *text, const char *more)
{
    return job_format(l, "%s%s%s", text, text[0] != '\0' ? ", " : "", more);
}

/* Returns a text that lists the hours of `set` that `other` lacks. Both may be NULL. */
static const char *hours_text(
    struct lists *l, const Zhurnal__V1__TimetableSet *set, const Zhurnal__V1__TimetableSet *other)
{
    const char *text = "";
    for (size_t i = 0; set != NULL && i < set->n_hours && i < HOURS_OF_PAGE_MAX; i++) {
        const Zhurnal__V1__TimetableHour *hour = set->hours[i];
        bool is_shared = false;
        for (size_t k = 0; other != NULL && k < other->n_hours; k++) {
            const Zhurnal__V1__TimetableHour *at = other->hours[k];
            is_shared |= at->weekday == hour->weekday && at->slot == hour->slot &&
                at->week == hour->week && at->from_minute == hour->from_minute &&
                at->to_minute == hour->to_minute && strcmp(at->room, hour->room) == 0;
        }
        if (!is_shared) {
            const char *time = timetable_time_text(l, hour);
            text = joined(l, text,
                hour->room[0] == '\0'
                    ? time
                    : job_format(l, SAY(l, "%s (room %s)", "%s (каб. %s)"), time, hour->room));
        }
    }
    return text;
}

static const char *teachers_text(struct lists *l, const struct timetable_teachers *teachers)
{
    const char *text = "";
    for (size_t i = 0; i < teachers->count; i++) {
        text = joined(l, text, teachers->at[i]->name);
    }
    return text;
}

static void plan_page(struct timetable_import *import, const struct timetable_page *page)
{
    struct lists *l = import->l;
    (void)plan_open_page(l,
        &(struct new_page){page->place, page->id, import->year->year, page->subject,
            page->class->id, page->group, page->division, page->group_name, page->division_name,
            page->two_week_hours});
    import->new_groups += page->group != 0;
}

/* An assignment that has not begun before the timetable's day cannot end on the day before. It is
 * voided instead. Returns such an assignment, unless a TeachingEnded refers to it. */
static const held_fact *assignment_to_void(
    const struct timetable_import *import, uint64_t page, uint64_t teacher)
{
    const held_fact *last = NULL;
    IN_FORCE_EACH (at, import->l, TEACHING_ASSIGNED, page, teacher) {
        last = at->thing;
    }
    const bool is_assignment =
        last != NULL && held_event(last)->kind_case == KIND(TEACHING_ASSIGNED);
    return is_assignment && held_event(last)->teaching_assigned->from_day >= import->day ? last
                                                                                         : NULL;
}

static bool can_end_assignments(
    const struct timetable_import *import, const struct timetable_page *page)
{
    bool can = true;
    for (size_t i = 0; i < page->teachers.count; i++) {
        const struct held_spans spans =
            holdings_spans(import->l, KIND(TEACHING_ASSIGNED), page->id, page->teachers.at[i]->id);
        can = can && spans.count > 0 &&
            (spans.at[spans.count - 1].from < import->day ||
                assignment_to_void(import, page->id, page->teachers.at[i]->id) != NULL);
    }
    return can;
}

static const char *ask_about_teachers(
    const struct timetable_import *import, const struct timetable_page *page)
{
    struct lists *l = import->l;
    const char *named = teachers_text(l, &page->named);
    struct job_note *note = job_note(l, SECTION_QUESTIONS, page->place,
        SAY(l, "the file has the teacher %s, and the journal %s",
            "В файле учитель – %s, в журнале – %s"),
        named, teachers_text(l, &page->teachers));
    note->name = page->name;
    job_choice(l, note, "journal", SAY(l, "as in the journal", "Оставить как в журнале"));
    const bool can_change = can_end_assignments(import, page);
    if (can_change) {
        job_choice(l, note, "file", SAY(l, "as in the file", "Сменить учителя"));
    }
    job_choice(l, note, "both", SAY(l, "both teach", "Ведут оба"));
    const char *about = job_format(l, "%" PRIu64 "|%s", page->id, named);
    return job_ask(l, note, job_key(l, "teaches", NOWHERE, about),
        can_change && job_answer_is(l, "teachers", "file") ? "file" : NULL);
}

static void end_assignments(const struct timetable_import *import, struct timetable_page *page)
{
    struct lists *l = import->l;
    size_t kept = 0;
    for (size_t i = 0; i < page->teachers.count; i++) {
        const struct timetable_teacher *teacher = page->teachers.at[i];
        if (timetable_has_teacher(&page->named, teacher)) {
            page->teachers.at[kept++] = teacher;
            continue;
        }
        const held_fact *assignment = assignment_to_void(import, page->id, teacher->id);
        struct planned *item;
        if (assignment != NULL) {
            item = plan_void(l, THING_PAGES, page->place, assignment);
            item->event->entry_voided->reason =
                ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_OTHER;
        } else {
            item = PLAN_MAKE(l, PAGES, page->place, l->today, TEACHING_ENDED);
            item->event->teaching_ended->teacher = teacher->id;
            item->event->teaching_ended->page = page->id;
            item->event->teaching_ended->last_day = holdings_day_after(import->day, -1);
        }
        (void)plan_add(l, item);
    }
    page->teachers.count = kept;
}

static void drop_dismissed(const struct timetable_import *import, struct timetable_page *page)
{
    struct lists *l = import->l;
    size_t kept = 0;
    for (size_t i = 0; i < page->named.count; i++) {
        const struct timetable_teacher *teacher = page->named.at[i];
        if (holdings_is_dismissed(l, teacher->id, import->day)) {
            job_note(l, SECTION_WARNINGS, page->place,
                SAY(l, "%s is dismissed, and does not get the page",
                    "%s: сотрудник уволен. Назначьте учителя в разделе «Сотрудники»"),
                teacher->name)
                ->name = page->name;
        } else {
            page->named.at[kept++] = teacher;
        }
    }
    page->named.count = kept;
}

static const char *plan_teachers(const struct timetable_import *import, struct timetable_page *page)
{
    struct lists *l = import->l;
    const char *text = "";
    bool differs = false;
    drop_dismissed(import, page);
    for (size_t i = 0; i < page->named.count; i++) {
        differs |= page->named.at[i]->id != 0 &&
            !timetable_has_teacher(&page->teachers, page->named.at[i]);
    }
    if (page->teachers.count > 0) {
        const char *answer = differs ? ask_about_teachers(import, page) : "";
        page->is_asked = differs && answer[0] == '\0';
        if (strcmp(answer, "file") == 0) {
            end_assignments(import, page);
        } else if (strcmp(answer, "both") != 0) {
            return text;
        }
    }
    for (size_t i = 0; i < page->named.count; i++) {
        const struct timetable_teacher *teacher = page->named.at[i];
        if (teacher->id != 0 && !timetable_has_teacher(&page->teachers, teacher)) {
            struct planned *item = PLAN_MAKE(l, PAGES, page->place, l->today, TEACHING_ASSIGNED);
            item->event->teaching_assigned->teacher = teacher->id;
            item->event->teaching_assigned->page = page->id;
            item->event->teaching_assigned->from_day = import->day;
            (void)plan_add(l, item);
            text = joined(l, text, teacher->name);
        }
        /* List even a teacher whom the journal lacks, so that her clashes are found too. */
        timetable_add_teacher(l, &page->teachers, teacher);
    }
    return text;
}

static const char *change_text(struct lists *l, const char *gone, const char *come)
{
    return gone[0] == '\0' ? come
        : come[0] == '\0' ? job_format(l, SAY(l, "no longer on %s", "Больше не будет: %s"), gone)
                          : job_format(l, "%s → %s", gone, come);
}

/* Whether the import sets the page's timetable. A teaching load alone does not change it. */
static bool gets_hours(const struct timetable_page *page)
{
    return page->listed != NULL ||
        (page->class != NULL && page->class->has_hours && !page->is_shared);
}

/* Adds a note about the page. A roster's new pages are only counted; its changes get a note. */
static void name_page(
    struct lists *l, const struct timetable_page *page, const char *text, const char *skip)
{
    if (page->of_roster != NULL && (page->held == NULL || text[0] == '\0')) {
        return;
    }
    struct job_note *note = job_note(l,
        text[0] == '\0'          ? SECTION_UNCHANGED
            : page->held == NULL ? SECTION_NEW
                                 : SECTION_CHANGED,
        page->place, "%s", text);
    note->name = page->name;
    note->skip = text[0] != '\0' ? skip : NULL;
    if (page->day != 0) {
        note->text = job_format(l, SAY(l, "the timetable changes on %s: %s", "Расписание с %s: %s"),
            job_day(l, page->day), text);
    }
}

static void plan_hours(struct timetable_import *import, struct timetable_page *page)
{
    struct lists *l = import->l;
    const char *gone = gets_hours(page) ? hours_text(l, page->held, page->listed) : "";
    const char *text = change_text(l, gone, hours_text(l, page->listed, page->held));
    const char *skip = job_key(l, "skip", NOWHERE, page->name);
    const bool is_skipped = job_answer_is(l, skip, "yes");
    page->is_skipped = is_skipped;
    const bool has_other_hours = text[0] != '\0' || (page->listed != NULL && page->held == NULL);
    plan_join(l, true);
    if (page->is_new && !is_skipped) {
        plan_page(import, page);
    }
    if (has_other_hours && !is_skipped) {
        struct planned *item = PLAN_MAKE(
            l, TIMETABLE, page->place, page->day != 0 ? page->day : import->day, TIMETABLE_SET);
        item->event->timetable_set->page = page->id;
        page->result = item->event->timetable_set =
            page->listed != NULL ? page->listed : item->event->timetable_set;
        text = plan_add(l, item) ? text : "";
    }
    const char *teachers = is_skipped ? "" : plan_teachers(import, page);
    const char *hours = is_skipped ? "" : timetable_plan_load_hours(l, page);
    plan_join(l, false);
    text = hours[0] != '\0' ? joined(l, text, hours) : text;
    if (teachers[0] != '\0') {
        text = job_format(l, SAY(l, "%s%steacher: %s", "%s%sУчитель: %s"), text,
            text[0] != '\0' ? ". " : "", teachers);
    }
    text = text[0] == '\0' && page->is_new ? SAY(l, "a new page", "Новая страница") : text;
    if (text[0] != '\0' || page->listed != NULL || page->is_in_load) {
        name_page(l, page, text, skip);
        if (text[0] == '\0' && !has_other_hours) {
            plan_count_stored(l, page->listed != NULL ? THING_TIMETABLE : THING_PAGES);
        }
    }
    if (page->later_day != 0 && gets_hours(page)) {
        job_note(l, SECTION_KEPT, page->place,
            SAY(l,
                "from %s on the journal has another timetable, which is kept. To replace it too, "
                "import the file again with that first day",
                "С %s в журнале другое расписание, оно останется. Чтобы заменить и его, загрузите "
                "файл ещё раз с этого дня"),
            job_day(l, page->later_day))
            ->name = page->name;
    }
}

void timetable_plan_pages(struct timetable_import *import)
{
    for (struct timetable_page *page = import->pages; page != NULL; page = page->next) {
        if (gets_hours(page) || page->is_in_load) {
            plan_hours(import, page);
        }
    }
    /* One warning for all new groups, so they bury no others. The notes on pages name them. */
    if (import->new_groups > 0) {
        job_warn(import->l, NOWHERE,
            SAY(import->l, "new groups, which have no pupils yet: %zu",
                "Новых групп: %zu. Отметьте их учеников: «Расписание», «Учебные группы». До этого "
                "их уроков не будет в расписании класса"),
            import->new_groups);
    }
    timetable_warn_of_clashes(import);
}

/* Changes the shift from the timetable's first day, so earlier lessons keep their times and pay. */
static void plan_shift_change(const struct timetable_import *import, struct timetable_class *class,
    unsigned shift, struct place place)
{
    struct lists *l = import->l;
    struct planned *item = PLAN_MAKE(l, CLASSES, place, import->day, CLASS_SHIFT_SET);
    item->event->class_shift_set->class_id = class->id;
    item->event->class_shift_set->shift = shift;
    if (plan_add(l, item)) {
        class->shift = shift;
        (void)job_note(l, SECTION_CHANGED, place,
            SAY(l, "the class %s moves to shift %u with this timetable",
                "Класс %s переходит в %u-ю смену вместе с этим расписанием"),
            class->name, shift);
    }
}

/* Asks for the class's shift. A shift in a heading is read for the whole table or not at all,
 * though it may be meant for one class. So the user can correct the result for each class. */
static unsigned ask_shift(const struct timetable_import *import, struct timetable_class *class,
    unsigned proposed, struct place place)
{
    struct lists *l = import->l;
    struct job_note *note = job_note(l, SECTION_QUESTIONS, place, "%s",
        SAY(l,
            "the file speaks of shifts, which may not be read for the right classes. In which "
            "shift is this class?",
            "В файле указаны смены, но мы могли не понять, у каких классов. В какой смене этот "
            "класс?"));
    note->name = class->name;
    job_choice(l, note, "1", SAY(l, "the first shift", "В первой"));
    job_choice(l, note, "2", SAY(l, "the second shift", "Во второй"));
    if (proposed > TIMETABLE_SHIFTS) {
        job_choice(l, note, "3", SAY(l, "the third shift", "В третьей"));
    }
    const char *answer =
        job_ask(l, note, job_format(l, "shift-%s", class->name), job_format(l, "%u", proposed));
    class->chosen_shift = note->is_answered ? (unsigned)(answer[0] - '0') : 0;
    return note->is_answered ? class->chosen_shift : proposed;
}

/* A class that has lessons in both shifts keeps its present shift. */
static void plan_shift(
    const struct timetable_import *import, struct timetable_class *class, struct place place)
{
    struct lists *l = import->l;
    const unsigned listed = class->listed_shifts == 1U << 2 ? 2 : class->listed_shifts == 1U << 1;
    unsigned shift = listed != 0 && import->has_second_shift ? listed : class->shift;
    const held_fact *held = holdings_find(l, KIND(CLASS_FORMED), class->id, 0);
    if (import->speaks_of_shifts && class->has_hours) {
        shift = ask_shift(import, class, shift, place);
    }
    if (shift == class->shift) {
        return;
    }
    if (held == NULL) {
        class->shift = class->formed->shift = shift;
        return;
    }
    if (holdings_is_of_level(l, LEVEL_OF_FAMILIES) &&
        (holdings_has_lessons(l, class->id) ||
            holdings_shift_change(l, class->id, import->day) != NULL)) {
        plan_shift_change(import, class, shift, place);
        return;
    }
    struct planned *item = PLAN_MAKE(l, CLASSES, place, held_event(held)->day, CLASS_FORMED);
    item->event->class_formed = job_copy(l, &class->formed->base);
    item->event->class_formed->shift = shift;
    if (plan_define(l, item, held,
            job_format(
                l, SAY(l, "the class %s, shift %u", "класс %s, смена %u"), class->name, shift),
            job_format(l, SAY(l, "the class %s, shift %u", "класс %s, смена %u"), class->name,
                class->shift))) {
        class->shift = shift;
    }
}

static void plan_shifts(struct timetable_import *import)
{
    bool has_chosen_second = false;
    for (size_t i = 0; i < import->list.count; i++) {
        struct listed_hour *hour = &import->list.at[i];
        struct timetable_class *class = timetable_class_of(import, hour);
        if (!class->is_shift_planned && class->formed != NULL) {
            class->is_shift_planned = true;
            plan_shift(import, class, hour->place);
        }
        hour->shift = class->chosen_shift != 0 ? class->chosen_shift : hour->shift;
        has_chosen_second |= class->chosen_shift == 2;
    }
    import->has_second_shift |= has_chosen_second;
}

static const struct listed_bell *bells_on(
    const struct timetable_import *import, unsigned shift, unsigned weekday)
{
    static const struct listed_bell none[TIMETABLE_SLOTS_MAX + 1];
    const struct listed_bell *own = import->list.bells[shift - 1][weekday];
    return memcmp(own, none, sizeof none) != 0 ? own : import->list.bells[shift - 1][0];
}

/* Makes one event for all weekdays with the bells of `first`. NULL if an earlier day has them. */
static struct planned *make_bells(
    const struct timetable_import *import, unsigned shift, unsigned first)
{
    struct lists *l = import->l;
    const struct listed_bell *bells = bells_on(import, shift, first);
    struct planned *item = PLAN_MAKE(l, YEAR, NOWHERE, import->day, BELL_SCHEDULE_SET);
    Zhurnal__V1__BellScheduleSet *set = item->event->bell_schedule_set;
    set->shift = shift > 1 ? shift : 0;
    set->bells = job_array(l, TIMETABLE_SLOTS_MAX, sizeof *set->bells);
    set->weekdays = job_array(l, DAYS_IN_WEEK, sizeof *set->weekdays);
    for (unsigned slot = 1; slot <= TIMETABLE_SLOTS_MAX; slot++) {
        if (bells[slot].to_minute != 0) {
            Zhurnal__V1__Bell *bell = set->bells[set->n_bells++] = JOB_MESSAGE(l, bell);
            bell->slot = slot;
            bell->from_minute = bells[slot].from_minute;
            bell->to_minute = bells[slot].to_minute;
        }
    }
    for (unsigned day = 1; day <= import->year->week_days && day <= DAYS_IN_WEEK; day++) {
        if (memcmp(bells_on(import, shift, day), bells, sizeof import->list.bells[0][0]) == 0) {
            set->weekdays[set->n_weekdays++] = day;
        }
    }
    return set->n_bells > 0 && set->weekdays[0] == first ? item : NULL;
}

/* Plans the file's bells if the journal has none for this shift. The first shift's bells apply to
 * the whole school. Returns the last slot that has a bell. */
static unsigned plan_bells(const struct timetable_import *import, unsigned shift)
{
    struct lists *l = import->l;
    unsigned last = 0;
    IN_FORCE_EACH (at, l, BELL_SCHEDULE_SET, 0, 0) {
        const Zhurnal__V1__BellScheduleSet *held = held_event(at->thing)->bell_schedule_set;
        if (held->n_bells > 0 && (shift == 1 || held->shift == shift)) {
            const unsigned slot = held->bells[held->n_bells - 1]->slot;
            last = slot > last ? slot : last;
        }
    }
    const bool is_read = last == 0 && !import->list.bells_differ;
    bool has_bells = false;
    for (unsigned day = 1; day <= DAYS_IN_WEEK; day++) {
        struct planned *item = make_bells(import, shift, day);
        has_bells |= item != NULL;
        if (item != NULL && is_read && plan_add(l, item)) {
            const Zhurnal__V1__BellScheduleSet *set = item->event->bell_schedule_set;
            const unsigned slot = set->bells[set->n_bells - 1]->slot;
            last = slot > last ? slot : last;
            job_note(l, SECTION_NEW, NOWHERE, "%s", timetable_bells_text(l, set))->name = shift == 1
                ? SAY(l, "bells", "Звонки")
                : SAY(l, "bells of the second shift", "Звонки второй смены");
        }
    }
    if (has_bells && !is_read) {
        (void)job_note(l, SECTION_UNREAD, NOWHERE, "%s",
            last > 0 ? SAY(l, "the times of the lessons: the journal has its bells",
                           "Время уроков: звонки в журнале уже заданы")
                     : SAY(l, "the times of the lessons: one lesson has several",
                           "Время уроков: у одного урока оно разное. Задайте звонки в расписании"));
    }
    return last;
}

void timetable_check_hour(struct timetable_import *import, const struct listed_hour *hour,
    unsigned week_days, bool has_bell)
{
    struct lists *l = import->l;
    if (hour->weekday > week_days && (import->odd_weekdays >> hour->weekday & 1) == 0) {
        import->odd_weekdays |= 1U << hour->weekday;
        job_warn(l, hour->place,
            SAY(l, "the weekday %u is not a school day: the week has %u days",
                "Есть уроки в выходной, %u-й день недели: учебных дней в ней %u"),
            hour->weekday, week_days);
    } else if (hour->weekday <= week_days && !has_bell &&
        (import->odd_slots >> hour->slot & 1) == 0) {
        import->odd_slots |= 1U << hour->slot;
        job_warn(l, hour->place, SAY(l, "the slot %u has no bell", "У %u-го урока нет звонка"),
            hour->slot);
    }
}

static void plan_lessons(struct timetable_import *import)
{
    struct lists *l = import->l;
    if (l->options.founds) {
        return; /* The journal is not read, so only the file can be checked. */
    }
    if (!job_has_faults(l)) {
        find_day(import);
    }
    if (job_has_faults(l) || (import->list.count == 0 && !import->list.has_bells)) {
        return;
    }
    if (!plan_may(l, RANK_DEPUTY)) {
        (void)job_note(l, SECTION_DEPUTY, NOWHERE, "%s",
            SAY(l, "a timetable is recorded by the head or a deputy",
                "Это расписание. Его записывает завуч или директор"));
        return;
    }
    timetable_learn_names(import);
    for (size_t i = 0; i < import->list.count; i++) {
        const struct listed_hour *hour = &import->list.at[i];
        struct timetable_class *class = timetable_class_of(import, hour);
        class->is_in_file = true;
        class->has_hours |= !hour->is_of_load;
        class->listed_shifts |= 1U << hour->shift & ~1U;
        import->has_second_shift |= hour->shift == 2 && l->holdings->level >= LEVEL_OF_PROMISES;
    }
    if (l->holdings->level >= LEVEL_OF_PROMISES) {
        plan_shifts(import);
    }
    timetable_learn_pages(import);
    timetable_place_lessons(import);
    const unsigned last_bell = plan_bells(import, 1);
    const unsigned last_late_bell = import->has_second_shift ||
            (import->list.has_bells && l->holdings->level >= LEVEL_OF_PROMISES)
        ? plan_bells(import, 2)
        : 0;
    const unsigned last = last_bell > last_late_bell ? last_bell : last_late_bell;
    for (size_t i = 0; i < import->list.count; i++) {
        const struct listed_hour *hour = &import->list.at[i];
        timetable_check_hour(
            import, hour, import->year->week_days, last == 0 || hour->slot <= last);
    }
    timetable_plan_pages(import);
}

void timetable_plan(struct lists *l)
{
    struct timetable_import *import = job_array(l, 1, sizeof *import);
    import->l = l;
    l->timetable = import;
    timetable_read_files(import);
    plan_lessons(import);
    timetable_show_lessons(import);
}
