/* Which rows a correction or a void takes out of force. */
#include "journal/reports/fill_private.h"
#include "journal/rules/event_table.h"
#include "proto/short_names.h"

#include <stdio.h>

enum { CORRECTIONS_MAX = 1000 }; /* The most corrections of one event. More are a fault. */

/* ---- references ---- */

int64_t fill_find_row(void *arg, const void *ref)
{
    struct fill *fill = arg;
    const Zhurnal__V1__EventRef *to = ref;
    (void)sqlite3_bind_blob(
        fill->find_entry, 1, to->entry_id.data, (int)to->entry_id.len, SQLITE_STATIC);
    int64_t index = to->entry_id.len > 0 ? fill_ask(fill, fill->find_entry) : 0;
    return index != 0 ? fill_row_id((uint64_t)index, to->event) : 0;
}

/* Returns a row's table, and in *gone the event that retired it. NULL: there is no such row. */
static struct schema_table *table_of(struct fill *fill, int64_t id, int64_t *gone)
{
    static const char sql[] = "SELECT kind, gone FROM event WHERE id = ?";
    struct schema_table *table = NULL;
    if (!fill_check(fill, rows_prepare(fill->db, sql, &fill->find_kind))) {
        return NULL;
    }
    (void)sqlite3_bind_int64(fill->find_kind, 1, id);
    int result = sqlite3_step(fill->find_kind);
    if (result == SQLITE_ROW) {
        table =
            schema_find_name(&fill->schema, (const char *)sqlite3_column_text(fill->find_kind, 0));
        *gone = sqlite3_column_int64(fill->find_kind, 1);
    }
    (void)fill_check(fill, result);
    (void)sqlite3_reset(fill->find_kind);
    return table;
}

/* ---- voids ---- */

static void run_with(struct fill *fill, const char *sql, const int64_t *values, int count)
{
    sqlite3_stmt *statement = NULL;
    if (fill_check(fill, sqlite3_prepare_v2(fill->db, sql, -1, &statement, NULL))) {
        for (int i = 0; i < count; i++) {
            (void)sqlite3_bind_int64(statement, i + 1, values[i]);
        }
        (void)fill_check(fill, rows_run(statement));
    }
    (void)sqlite3_finalize(statement);
}

/* Retires the rows of this table whose field names what was voided. */
static void retire_by(struct fill *fill, const struct schema_table *table, const char *condition,
    int64_t voided, int64_t gone)
{
    char sql[512];
    snprintf(sql, sizeof sql, "UPDATE %s_all SET gone = ?2 WHERE gone IS NULL AND %s", table->name,
        condition);
    run_with(fill, sql, (const int64_t[]){voided, gone}, 2);
}

/* Voiding a lesson or a work retires all that was recorded for it, including a lesson's works. */
static void retire_along(
    struct fill *fill, const struct schema_table *voided, int64_t id, int64_t gone)
{
    static const char of_work[] = "work = (SELECT work FROM work_set_all WHERE id = ?1)";
    static const char of_lesson[] = "lesson = (SELECT lesson FROM lesson_held_all WHERE id = ?1)";
    static const char of_works[] =
        "work IN (SELECT w.work FROM work_set_all w JOIN lesson_held_all "
        "l USING (lesson) WHERE l.id = ?1)";
    bool is_lesson = voided->kind == KIND(LESSON_HELD);
    if (!is_lesson && voided->kind != KIND(WORK_SET)) {
        return;
    }
    for (unsigned i = 0; i < fill->schema.kind_count; i++) {
        const struct schema_table *table = fill->schema.kinds[i];
        /* Homework only names the work for its photos, and stays without it. */
        if (schema_has(table, "work") && table->kind != KIND(HOMEWORK_SET)) {
            retire_by(fill, table, is_lesson ? of_works : of_work, id, gone);
        }
        if (is_lesson && schema_has(table, "lesson")) {
            retire_by(fill, table, of_lesson, id, gone);
        }
    }
}

void fill_remove(struct fill *fill, uint64_t person, int64_t gone)
{
    fill_unmerge(fill); /* Undo merges first: rows may still have the id of a voided merge. */
    for (unsigned i = 0; i < fill->schema.kind_count; i++) {
        const struct schema_table *table = fill->schema.kinds[i];
        if (event_table_find(table->kind)->persons.tie == PERSONS_ORDER ||
            table->kind == KIND(CREDENTIAL_SET)) {
            const char *condition = schema_has(table, "guardian") ? "(pupil = ?1 OR guardian = ?1)"
                : schema_has(table, "pupil")                      ? "pupil = ?1"
                                                                  : "person = ?1";
            retire_by(fill, table, condition, (int64_t)person, gone);
        }
    }
}

/* ---- feature level 1, and EntryCorrected ---- */

/* Returns the table of the newest version of the event that `ref` names, and its row in *id. That
 * is what a reference means at feature level 1. NULL: it was voided, or there is no such row. */
static struct schema_table *find_latest(
    struct fill *fill, const Zhurnal__V1__EventRef *ref, int64_t *id)
{
    int64_t gone = 0;
    *id = ref != NULL ? fill_find_row(fill, ref) : 0;
    struct schema_table *table = table_of(fill, *id, &gone);
    for (unsigned i = 0; table != NULL && gone != 0; i++) {
        const struct schema_table *before = table;
        *id = gone;
        gone = 0;
        table = table_of(fill, *id, &gone);
        table = table == before && i < CORRECTIONS_MAX ? table : NULL;
    }
    return table;
}

void fill_void(struct fill *fill, const Zhurnal__V1__EventRef *ref, int64_t gone)
{
    int64_t id;
    struct schema_table *table = find_latest(fill, ref, &id);
    if (table != NULL) {
        retire_along(fill, table, id, gone);
        (void)fill_check(fill, rows_retire(&fill->rows, table, id, gone));
    }
}

/* The key that only one row in force may have, as in fact_clashes(). NULL: there is no such key. */
static const char *natural_key(uint32_t kind)
{
    switch (kind) {
    case KIND(SUBJECT_DEFINED):
        return "subject";
    case KIND(CLASS_FORMED):
    case KIND(CLASS_CLOSED):
        return "class_id";
    case KIND(GROUP_FORMED):
        return "\"group\"";
    case KIND(PAGE_OPENED):
        return "page";
    case KIND(PERSON_REGISTERED):
        return "person";
    case KIND(SCHOOL_YEAR_OPENED):
        return "year";
    case KIND(PERIOD_DEFINED):
        return "period";
    case KIND(LESSON_HELD):
    case KIND(ATTENDANCE_TAKEN):
        return "lesson";
    case KIND(WORK_SET):
    case KIND(WRITTEN_WORK_CHECKED):
        return "work";
    case KIND(MARK_SET):
        return "+pupil, +lesson, +work, max(1, ifnull(slot, 1))"; /* +: use no index. */
    case KIND(FINAL_MARK_SET):
        return "pupil, page, period";
    default:
        return NULL;
    }
}

void fill_retire_clashing(struct fill *fill, struct schema_table *table, int64_t id)
{
    char sql[768];
    const char *key = natural_key(table->kind);
    if (key == NULL) {
        return;
    }
    /* Copy the old attendance of each pupil whom the new attendance record does not name. */
    if (table->kind == KIND(ATTENDANCE_TAKEN)) {
        run_with(fill,
            "INSERT INTO attendance_taken_exceptions SELECT ?1, x.n + ifnull((SELECT max(n) "
            "FROM attendance_taken_exceptions WHERE id = ?1), 0), x.pupil, x.code, x.late_minutes "
            "FROM attendance_taken t JOIN attendance_taken_exceptions x USING (id) "
            "WHERE t.id <> ?1 AND t.lesson = (SELECT lesson FROM attendance_taken_all WHERE id = "
            "?1) AND x.pupil NOT IN (SELECT pupil FROM attendance_taken_exceptions WHERE id = ?1)",
            &id, 1);
    }
    /* A mark is for a lesson or for a work. SQLite would take the index of the column that is
     * empty, and read a year of marks for each one. */
    const char *near = table->kind == KIND(MARK_SET)
        ? "(lesson = (SELECT lesson FROM mark_set_all WHERE id = ?1) OR "
          "work = (SELECT work FROM mark_set_all WHERE id = ?1)) AND "
        : "";
    snprintf(sql, sizeof sql,
        "UPDATE %s_all SET gone = ?1 WHERE %sgone IS NULL AND id <> ?1 AND (%s, 0) IS "
        "(SELECT %s, 0 FROM %s_all WHERE id = ?1)",
        table->name, near, key, key, table->name);
    if (fill_check(fill, rows_prepare(fill->db, sql, &table->retire_clashing))) {
        (void)sqlite3_bind_int64(table->retire_clashing, 1, id);
        (void)fill_check(fill, rows_run(table->retire_clashing));
    }
}

/* Returns the SQL that copies a correction's value (row ?2) into the new row ?1. Returns NULL if
 * the value does not fit the event's kind: level 1 accepts and ignores such a correction. */
static const char *sql_for_value(
    const struct schema_table *table, const Zhurnal__V1__EntryCorrected *corrected)
{
#define FROM_CORRECTION(kind, columns)                         \
    "UPDATE " kind "_all SET (" columns ") = (SELECT " columns \
    " FROM entry_corrected_all WHERE id = ?2) WHERE id = ?1"
    switch ((int)corrected->value_case) {
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_MARK:
        return table->kind == KIND(MARK_SET) ? FROM_CORRECTION("mark_set", "mark_kind, number")
                                             : NULL;
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_TOPIC:
        return table->kind == KIND(LESSON_HELD)
            ? "UPDATE lesson_held_all SET topic_part = 0, topic = (SELECT topic FROM "
              "entry_corrected_all WHERE id = ?2) WHERE id = ?1"
            : NULL;
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_HOMEWORK:
        return table->kind == KIND(HOMEWORK_SET)
            ? "UPDATE homework_set_all SET text_part = 0, text = (SELECT homework FROM "
              "entry_corrected_all WHERE id = ?2) WHERE id = ?1"
            : NULL;
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_TEXT_PART:
        return table->kind == KIND(COMMENT_ADDED) ? FROM_CORRECTION("comment_added", "text_part")
                                                  : NULL;
    case ZHURNAL__V1__ENTRY_CORRECTED__VALUE_ATTENDANCE:
        return table->kind == KIND(ATTENDANCE_TAKEN)
            ? "INSERT INTO attendance_taken_exceptions SELECT ?1, ifnull((SELECT max(n) FROM "
              "attendance_taken_exceptions WHERE id = ?1), 0) + 1, pupil, code, late_minutes FROM "
              "entry_corrected_all WHERE id = ?2 AND code <> 'UNSPECIFIED'"
            : NULL;
    default:
        return NULL;
    }
#undef FROM_CORRECTION
}

void fill_correct(
    struct fill *fill, const Zhurnal__V1__EntryCorrected *corrected, const struct row_head *head)
{
    int64_t id;
    struct schema_table *table = find_latest(fill, corrected->ref, &id);
    const char *sql = table != NULL ? sql_for_value(table, corrected) : NULL;
    struct row_head copy = *head;
    copy.correction_reason = corrected->reason != 0
        ? schema_enum_name(&zhurnal__v1__correction_reason__descriptor, (int)corrected->reason)
        : NULL;
    copy.correction_reason_part = corrected->reason_part;
    if (sql == NULL || !fill_check(fill, rows_copy(&fill->rows, table, id, &copy))) {
        return;
    }
    if (table->kind == KIND(ATTENDANCE_TAKEN)) { /* Only one pupil's attendance is replaced. */
        const int64_t pupil[] = {head->id, (int64_t)corrected->attendance->pupil};
        run_with(
            fill, "DELETE FROM attendance_taken_exceptions WHERE id = ?1 AND pupil = ?2", pupil, 2);
    }
    run_with(fill, sql, (const int64_t[]){head->id, head->id}, 2);
    (void)fill_check(fill, rows_retire(&fill->rows, table, id, head->id));
    if (!fill->is_of_level_1) { /* Above level 1 only the copy stays, as with Event.replaces. */
        run_with(fill, "DELETE FROM entry_corrected_all WHERE id = ?1", &head->id, 1);
    }
}
