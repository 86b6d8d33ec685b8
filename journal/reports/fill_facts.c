/* The tables that say who was where, and which lessons were planned. They are filled from the
 * school's facts, by the code that answers the calls. */
#include "base/civil_day.h"
#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "journal/model/schedule.h"
#include "journal/reports/catalogue.h"
#include "journal/reports/fill_private.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <stdio.h>

enum { NO_END = 99991231 }; /* The last day that the tables give to a period without an end. */
enum { MONTH_AND_DAY = 10000, NEW_YEAR = 101 };

/* One table while it is filled. Functions that return bool return false where there is no memory;
 * the failures of SQLite stay in the fill. */
struct filling {
    struct fill *fill;
    sqlite3_stmt *insert;
    struct source *school; /* Reads and caches the facts that all pupils or pages need. */
    struct bells bells;
    struct source one; /* Reads and caches the facts of the current pupil or page. */
    uint32_t from_day; /* The first day to fill again; earlier rows are kept. 0: all days. */
};

/* Numbers that are 0 become NULL where the statement says nullif(). */
static void insert(struct filling *f, const uint64_t *values, int count)
{
    for (int i = 0; i < count; i++) {
        (void)sqlite3_bind_int64(f->insert, i + 1, (int64_t)values[i]);
    }
    (void)fill_check(f->fill, rows_run(f->insert));
}

#define INSERT(f, ...)                           \
    insert((f), (const uint64_t[]){__VA_ARGS__}, \
        sizeof((uint64_t[]){__VA_ARGS__}) / sizeof(uint64_t))

/* ---- pupils ---- */

static const struct day_span all_days = {0, READING_LAST_DAY};

static uint32_t day_after(struct day_span days)
{
    return days.to < READING_LAST_DAY ? fact_day_beside(days.to, 1) : NO_END;
}

static bool add_member(struct filling *f, uint64_t pupil)
{
    struct day_span enrolment;
    size_t at = 0;
    for (const struct fact *entered = pages_next_class(&f->one, pupil, &at, all_days, &enrolment);
         entered != NULL; entered = pages_next_class(&f->one, pupil, &at, all_days, &enrolment)) {
        INSERT(f, pupil, entered->move.to, enrolment.from, day_after(enrolment));
    }
    return true;
}

static bool add_on_page(struct filling *f, uint64_t pupil)
{
    struct page_list enrolments = {0};
    bool ok = pages_of_pupil(&f->one, pupil, all_days, &enrolments);
    for (size_t i = 0; ok && i < enrolments.n_at; i++) {
        const struct page_enrolment *enrolment = enrolments.at[i];
        INSERT(f, enrolment->opened->page.page, pupil, enrolment->days.from,
            day_after(enrolment->days));
    }
    return ok;
}

/* ---- teachers and lessons ---- */

static bool add_teaching(struct filling *f, uint64_t page)
{
    const struct fact_list list = facts_with_history(&f->one.facts, ROW_PAGE, page, 0);
    FOR_EACH_FACT_IN (fact, &f->one.facts, list, KIND(TEACHING_ASSIGNED)) {
        if (dismissals_allow(&f->one.facts, fact, fact->assignment.from_day)) {
            uint32_t end = people_assignment_end(&f->one.facts, list, fact);
            INSERT(f, (uint64_t)fill_row_id(fact->index, fact->event), end != 0 ? end : NO_END);
        }
    }
    return true;
}

/* Adds a row for each teacher of the page, or one row without a teacher. */
static bool add_lesson(struct filling *f, struct schedule *schedule, struct schedule_lesson *lesson)
{
    struct schedule_holders holders;
    const bool ok = schedule_find_holders(schedule, lesson, &holders);
    for (size_t i = 0; ok && i < holders.n_at; i++) {
        const struct schedule_holder *holder = holders.at[i];
        INSERT(f, lesson->day, lesson->slot, holder->page->page.page, holder->person,
            holder->substitution != NULL ? holder->teacher : 0);
    }
    if (ok && holders.n_at == 0) {
        INSERT(f, lesson->day, lesson->slot, schedule->opened->page.page, 0, 0);
    }
    return ok;
}

static bool add_day(struct filling *f, struct schedule *schedule, uint32_t day)
{
    struct schedule_day lessons;
    if (!sample_has_day(f->fill->sample, day)) {
        return true;
    }
    bool ok = schedule_read_day(schedule, day, &lessons);
    for (size_t i = 0; ok && i < lessons.n_at; i++) {
        struct schedule_lesson *lesson = lessons.at[i];
        ok = !lesson->is_planned || lesson->is_cancelled || add_lesson(f, schedule, lesson);
    }
    return ok;
}

/* The days on which a timetable may plan lessons; from is after to where there are none. */
static struct day_span days_of_timetable(struct source *source, const struct fact *opened)
{
    const struct fact *year = pages_year(source, opened);
    const struct fact_list list =
        facts_with_history(&source->facts, ROW_PAGE, opened->page.page, 0);
    if (year == NULL || !civil_day_exists(year->year.first_day) ||
        !civil_day_exists(year->year.last_day) ||
        facts_newest_in(&source->facts, list, KIND(TIMETABLE_SET)) == NULL) {
        return (struct day_span){.from = 1, .to = 0};
    }
    return (struct day_span){year->year.first_day, year->year.last_day};
}

/* Adds the days outside `done` to which lessons of the page were moved: any day is possible. */
static bool add_other_days(struct filling *f, struct schedule *schedule, struct day_span done)
{
    sqlite3_stmt *moved = f->fill->find_moved;
    bool ok = true;
    (void)sqlite3_bind_int64(moved, 1, (int64_t)schedule->opened->page.page);
    (void)sqlite3_bind_int64(moved, 2, done.from);
    (void)sqlite3_bind_int64(moved, 3, done.to);
    int result = sqlite3_step(moved);
    for (; ok && result == SQLITE_ROW; result = sqlite3_step(moved)) {
        uint32_t day = (uint32_t)sqlite3_column_int64(moved, 0);
        ok = day < f->from_day || !civil_day_exists(day) || add_day(f, schedule, day);
    }
    (void)fill_check(f->fill, result);
    (void)sqlite3_reset(moved);
    return ok;
}

/* Returns the first day from `day` on for which to plan lessons, or UINT32_MAX. Older feature
 * levels accepted school years that last centuries. So after its first three calendar years, a
 * school year is planned only for calendar years in which the school has entries, and for their
 * neighbours. replan.sql adds the next year in time. */
static uint32_t skip_unused_years(struct filling *f, uint32_t first_day, uint32_t day)
{
    char sql[160];
    const uint32_t year = day / MONTH_AND_DAY;
    if (year <= first_day / MONTH_AND_DAY + 2 ||
        (day % MONTH_AND_DAY != NEW_YEAR && day != f->from_day)) {
        return day;
    }
    snprintf(sql, sizeof sql,
        "SELECT min(recorded) / 10000000000 FROM entry WHERE recorded >= %" PRIu32 " * 10000000000",
        year - 1);
    const uint32_t used = (uint32_t)fill_ask_once(f->fill, sql);
    return used == 0 ? UINT32_MAX : used - 1 > year ? (used - 1) * MONTH_AND_DAY + NEW_YEAR : day;
}

static bool add_planned(struct filling *f, uint64_t page)
{
    struct schedule schedule = {
        .source = &f->one, .bells = &f->bells, .opened = pages_find(&f->one, page)};
    if (schedule.opened == NULL) {
        return true;
    }
    const struct day_span days = days_of_timetable(&f->one, schedule.opened);
    bool ok = true;
    for (uint32_t day = days.from > f->from_day ? days.from : f->from_day; ok && day <= days.to;
         day = fact_day_beside(day, 1)) {
        day = skip_unused_years(f, days.from, day);
        ok = day > days.to || add_day(f, &schedule, day);
        if (day >= days.to || f->fill->status != STATUS_OK) {
            break;
        }
    }
    return ok && add_other_days(f, &schedule, days);
}

/* ---- all tables ---- */

struct table_row {
    const char *name;
    /* The table is refilled after an event of these kinds, or when one is retired. A correction is
     * an event of the kind that it corrects. */
    const char *kinds;
    /* The file in sql/ that finds from which day on other events change the table, or NULL. */
    const char *changed_from;
    const char *values; /* The rest of the table's INSERT statement. */
    enum fact_row_kind of;
    bool (*add)(struct filling *f, uint64_t id); /* The rows of one pupil or page. */
};

#define CLASS_MOVES \
    "'pupil_enrolled', 'pupil_moved', 'pupil_left', 'person_removed', 'persons_merged'"
#define ASSIGNMENTS "'teaching_assigned', 'teaching_ended', 'staff_dismissed'"
/* Event kinds whose voiding changes none of the tables of this file. Any other void may. */
#define DAILY                                                                                   \
    "'lesson_held', 'attendance_taken', 'homework_set', 'work_set', 'mark_set', 'note_added', " \
    "'final_mark_set', 'comment_added', 'absence_excused', 'message_sent', 'staff_away', "      \
    "'substitution_set', 'lesson_cancelled', 'lesson_moved', 'work_planned'"

static const struct table_row tables[] = {
    {.name = "member",
        .kinds = CLASS_MOVES,
        .values = "VALUES (?, ?, ?, ?)",
        .of = ROW_PUPIL,
        .add = add_member},
    {.name = "on_page",
        .kinds = CLASS_MOVES ", 'school_year_opened', 'page_opened', 'group_joined', 'group_left', "
                             "'individual_plan_set'",
        .values = "VALUES (?, ?, ?, ?)",
        .of = ROW_PUPIL,
        .add = add_on_page},
    {.name = "teaching",
        .kinds = ASSIGNMENTS,
        .values = "SELECT page, teacher, from_day, ?2, recorded FROM teaching_assigned_all "
                  "WHERE id = ?1",
        .of = ROW_PAGE,
        .add = add_teaching},
    {.name = "planned",
        .kinds = "'school_year_opened', 'page_opened', 'journal_started', 'class_formed', "
                 "'person_removed', 'persons_merged', 'school_closed', 'school_reopened'",
        .changed_from = "replan",
        .values = "VALUES (?, ?, ?, nullif(?, 0), nullif(?, 0))",
        .of = ROW_PAGE,
        .add = add_planned},
};

/* Each pupil or page has an arena of its own, so that many school years need no more memory than
 * one. */
static bool add_all(struct filling *f, const struct table_row *table)
{
    struct facts_walk walk;
    struct fact_row row = {.school = f->fill->school, .kind = table->of};
    bool ok = true;
    facts_walk_open(&walk, &f->school->facts, table->of, 0, 0);
    while (ok && f->fill->status == STATUS_OK && facts_walk_seek(&walk, &row)) {
        source_init(&f->one, f->school->reader, f->fill->school, 0, &f->fill->arena);
        ok = table->add(f, row.a) && f->fill->arena.status == STATUS_OK;
        arena_reset(&f->fill->arena);
        if (++row.a == 0) {
            break;
        }
    }
    facts_walk_close(&walk);
    return ok;
}

static bool are_all_stale(struct fill *fill)
{
    char sql[1024];
    snprintf(sql, sizeof sql,
        "SELECT EXISTS (SELECT 1 FROM touched_event WHERE kind NOT IN (" DAILY ") AND id IN "
        "(SELECT ref FROM entry_voided_all WHERE id >= %" PRId64 "))",
        fill_row_id(fill->derived + 1, 0));
    return fill->derived == 0 || fill->distrusts_facts || fill_ask_once(fill, sql) != 0;
}

static bool is_stale(struct fill *fill, const struct table_row *table)
{
    char sql[1024];
    snprintf(sql, sizeof sql,
        "SELECT EXISTS (SELECT 1 FROM touched_event WHERE kind IN (%s) AND "
        "max(id, ifnull(gone, 0)) >= %" PRId64 ")",
        table->kinds, fill_row_id(fill->derived + 1, 0));
    return fill_ask_once(fill, sql) != 0;
}

/* Returns false if the table is up to date, and otherwise sets f->from_day. Substitutions and
 * cancelled lessons come every day, and must not cause a refill of all former years. */
static bool find_change(struct filling *f, const struct table_row *table)
{
    struct fill *fill = f->fill;
    sqlite3_stmt *ask = NULL;
    f->from_day = 0;
    bool has_changed = is_stale(fill, table);
    if (!has_changed && table->changed_from != NULL &&
        fill_check(fill,
            sqlite3_prepare_v2(fill->db, catalogue_sql(table->changed_from), -1, &ask, NULL))) {
        (void)sqlite3_bind_int64(ask, 1, fill_row_id(fill->derived + 1, 0));
        has_changed =
            fill_check(fill, sqlite3_step(ask)) && sqlite3_column_type(ask, 0) != SQLITE_NULL;
        uint32_t day = has_changed ? (uint32_t)sqlite3_column_int64(ask, 0) : 0;
        f->from_day = civil_day_exists(day) ? day : 0;
    }
    (void)sqlite3_finalize(ask);
    return has_changed;
}

static bool fill_anew(struct filling *f, const struct table_row *table)
{
    char sql[256];
    if (f->from_day == 0) {
        snprintf(sql, sizeof sql, "DELETE FROM %s", table->name);
    } else {
        snprintf(sql, sizeof sql, "DELETE FROM %s WHERE day >= %" PRIu32, table->name, f->from_day);
    }
    (void)fill_run(f->fill, sql);
    snprintf(sql, sizeof sql, "INSERT INTO %s %s", table->name, table->values);
    bool ok = !fill_check(f->fill, sqlite3_prepare_v2(f->fill->db, sql, -1, &f->insert, NULL)) ||
        add_all(f, table);
    (void)sqlite3_finalize(f->insert);
    snprintf(sql, sizeof sql, "ANALYZE %s", table->name);
    (void)fill_run(f->fill, sql);
    return ok;
}

void fill_from_facts(struct fill *fill, const struct journal_reader *reader)
{
    struct arena arena;
    struct source school;
    struct filling f = {.fill = fill, .school = &school};
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    source_init(&school, reader, fill->school, 0, &arena);
    bool ok = bells_open(&f.bells, &school);
    const bool fills_all = fill->status == STATUS_OK && are_all_stale(fill);
    for (size_t i = 0; ok && fill->status == STATUS_OK && i < sizeof tables / sizeof *tables; i++) {
        if (fills_all || find_change(&f, &tables[i])) {
            ok = fill_anew(&f, &tables[i]);
        }
    }
    int status = source_status(&school);
    status = status == STATUS_OK && (!ok || arena.status != STATUS_OK) ? STATUS_NO_MEMORY : status;
    if (status != STATUS_OK && fill->status == STATUS_OK) {
        fill->status = status;
        snprintf(fill->reason, sizeof fill->reason, "%s", status_text(status));
    }
    arena_reset(&arena);
}
