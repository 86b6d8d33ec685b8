/* Reads OneRoster's lineItems and results, and the three tables that an export adds to them:
 * attendance, excuses and homework. docs/operating/schools.md describes the columns. */
#include "documents/import/marks/old_marks.h"
#include "proto/words/words.h"

#include <string.h>

enum {
    WEIGHT_MAX = 255,
    MARKS_OF_WORK_MAX = 2,
    TEXT_MAX = 4000,
    POSITION_MAX = 1000,
    TOP_MARK = 5
};

/* ROW(name in C, name in the file, the tables that have it) */
#define FIELDS(ROW)                                                 \
    ROW(ID, "sourcedId", ITEMS | RESULTS)                           \
    ROW(STATUS, "status", ITEMS | RESULTS)                          \
    ROW(TITLE, "title", ITEMS)                                      \
    ROW(ASSIGNED, "assignDate", ITEMS)                              \
    ROW(DUE, "dueDate", ITEMS | HOMEWORK)                           \
    ROW(CLASS, "classSourcedId", ITEMS)                             \
    ROW(PERIOD, "gradingPeriodSourcedId", ITEMS)                    \
    ROW(SESSION, "academicSessionSourcedId", ITEMS)                 \
    ROW(TOP, "resultValueMax", ITEMS)                               \
    ROW(TYPE, "metadata.type", ITEMS)                               \
    ROW(TOPIC, "metadata.topic", ITEMS)                             \
    ROW(SLOT, "metadata.slot", ITEMS)                               \
    ROW(ROLL_CALL, "metadata.rollCall", ITEMS)                      \
    ROW(LESSON, "metadata.lessonSourcedId", ITEMS)                  \
    ROW(WORK_KIND, "metadata.workKind", ITEMS)                      \
    ROW(WEIGHT, "metadata.weight", ITEMS | RESULTS)                 \
    ROW(MARKS, "metadata.marks", ITEMS)                             \
    ROW(ITEM, "lineItemSourcedId", RESULTS | ATTENDANCE | HOMEWORK) \
    ROW(PUPIL, "studentSourcedId", RESULTS | ATTENDANCE | EXCUSES)  \
    ROW(SCORE_STATUS, "scoreStatus", RESULTS)                       \
    ROW(SCORE, "score", RESULTS)                                    \
    ROW(TEXT_SCORE, "textScore", RESULTS)                           \
    ROW(MARK_KIND, "metadata.markKind", RESULTS)                    \
    ROW(POSITION, "metadata.position", RESULTS)                     \
    ROW(CODE, "code", ATTENDANCE)                                   \
    ROW(LATE, "lateMinutes", ATTENDANCE)                            \
    ROW(FROM, "startDate", EXCUSES)                                 \
    ROW(TO, "endDate", EXCUSES)                                     \
    ROW(REASON, "reason", EXCUSES)                                  \
    ROW(TEXT, "text", HOMEWORK)                                     \
    ROW(PUPILS, "studentSourcedIds", HOMEWORK)

enum { ITEMS = 1, RESULTS = 2, ATTENDANCE = 4, EXCUSES = 8, HOMEWORK = 16 };

#define FIELD(name, key, tables) FIELD_##name,
enum field { FIELDS(FIELD) FIELD_COUNT };
#undef FIELD
#define FIELD(name, key, tables) {key, NULL, NULL, false},
static const struct table_field fields[] = {FIELDS(FIELD)};
#undef FIELD
#define FIELD(name, key, tables) tables,
static const unsigned tables_of[] = {FIELDS(FIELD)};
#undef FIELD
static const struct table_form form = {fields, FIELD_COUNT, NULL};

struct line_item {
    enum { ITEM_LEFT_OUT, ITEM_OF_LESSON, ITEM_FINAL, ITEM_BROUGHT } kind;
    uint64_t page, period;
    struct old_lesson *lesson;
    struct old_work *work;
    const char *top; /* The highest score, if that is not 5. */
};

struct row {
    struct old_marks *m;
    struct lists *l;
    struct table table;
    size_t at;
    struct value_dates dates;
};

/* ---- fields ---- */

static const char *text_of(const struct row *row, enum field field)
{
    return table_text(&row->table, row->at, (int)field);
}

static struct place place_of(const struct row *row, enum field field)
{
    return table_place(&row->table, row->at, (int)field);
}

static struct place whole(const struct row *row)
{
    return sheet_place(row->table.sheet, row->at, SHEET_WHOLE);
}

static void refuse(struct row *row, enum field field, const char *why)
{
    job_fault(row->l, place_of(row, field), "%s %s: %s", fields[field].key, why,
        notes_excerpt(&row->l->notes, text_of(row, field)));
}

static uint32_t day_of(struct row *row, enum field field)
{
    return value_date_at(text_of(row, field), &row->dates, place_of(row, field), &row->l->notes);
}

static unsigned number_of(struct row *row, enum field field, unsigned high, unsigned otherwise)
{
    unsigned number = otherwise;
    if (text_of(row, field)[0] != '\0' &&
        (!value_number(text_of(row, field), &number) || number > high)) {
        refuse(row, field,
            job_format(row->l, SAY(row->l, "is not a number up to %u", "— не число до %u"), high));
        return otherwise;
    }
    return number;
}

/* Parses the name of a protobuf enum value, without its prefix. Returns 0 for an empty field. */
static unsigned enum_of(struct row *row, enum field field, enum words_list list)
{
    const char *text = text_of(row, field);
    for (uint32_t value = 1; words_of(list, value)->name[0] != '\0'; value++) {
        if (value_is(text, words_of(list, value)->name)) {
            return value;
        }
    }
    if (text[0] != '\0') {
        refuse(row, field, SAY(row->l, "is not known", "— такого значения нет"));
    }
    return 0;
}

static const char *long_text_of(struct row *row, enum field field)
{
    const char *text =
        sheet_lines(row->table.sheet, row->at, table_column(&row->table, (int)field));
    if (strlen(text) > TEXT_MAX) {
        refuse(row, field, SAY(row->l, "is too long", "— слишком длинный текст"));
    }
    return text;
}

/* ---- what a row refers to ---- */

/* Returns the id in the journal. A set may have only marks, and refer to things from an earlier
 * import. Returns 0 for a thing that the import leaves out. */
static uint64_t id_of(struct row *row, enum roster_table table, const char *sourced_id)
{
    const struct roster_row *found = roster_find(row->l, table, sourced_id);
    if (found == NULL) {
        return roster_id(row->l->roster->school, table, sourced_id);
    }
    if (found->is_left_out || (table != ROSTER_SESSIONS && found->thing == NULL)) {
        return 0;
    }
    if (table == ROSTER_USERS) {
        const struct list_person *person = people_first(found->thing);
        return person->is_skipped ? 0 : person->id;
    }
    return table == ROSTER_CLASSES ? ((const struct list_class *)found->thing)->id : found->id;
}

static uint64_t pupil_named(struct row *row, const char *sourced_id)
{
    const uint64_t id = holdings_kept_id(row->l, id_of(row, ROSTER_USERS, sourced_id));
    if (id == 0 || holdings_person(row->l, id) == NULL) {
        old_leave_out(row->m, whole(row),
            SAY(row->l, "the pupil '%s' is not in the journal", "ученика «%s» нет в журнале"),
            notes_excerpt(&row->l->notes, sourced_id));
        return 0;
    }
    return id;
}

static struct line_item *item_named(struct row *row, enum field field)
{
    struct line_item *item = lookup_first(
        &row->m->lookup, LOOKUP_KEY(OLD_LINE_ITEM, lookup_text(text_of(row, field)), 0));
    if (item == NULL || item->kind == ITEM_LEFT_OUT) {
        old_leave_out(row->m, whole(row), "%s",
            SAY(row->l, "its row of lineItems is missing or left out",
                "строки в lineItems для этого нет или она пропущена"));
        return NULL;
    }
    return item;
}

/* ---- lineItems ---- */

static bool read_period(struct row *row, struct line_item *item)
{
    const enum field field = text_of(row, FIELD_PERIOD)[0] != '\0' ? FIELD_PERIOD : FIELD_SESSION;
    item->period = id_of(row, ROSTER_SESSIONS, text_of(row, field));
    if (holdings_period(row->l, item->period) == NULL) {
        old_leave_out(row->m, whole(row),
            SAY(row->l, "the period '%s' is not in the journal", "периода «%s» нет в журнале"),
            notes_excerpt(&row->l->notes, text_of(row, field)));
        return false;
    }
    return true;
}

static struct old_lesson *read_lesson(struct row *row, uint64_t page)
{
    const unsigned slot = number_of(row, FIELD_SLOT, UINT8_MAX, 1);
    const enum field field = text_of(row, FIELD_DUE)[0] != '\0' ? FIELD_DUE : FIELD_ASSIGNED;
    const uint32_t day = day_of(row, field);
    if (value_is_none(text_of(row, field))) {
        old_leave_out(row->m, whole(row), "%s",
            SAY(row->l, "the row has no dueDate", "в строке нет dueDate"));
    }
    return day != 0 ? old_lesson_at(row->m, whole(row), page, day, slot > 0 ? slot : 1) : NULL;
}

static void read_work(struct row *row, struct line_item *item)
{
    const bool is_own = text_of(row, FIELD_TYPE)[0] != '\0';
    const unsigned kind = enum_of(row, FIELD_WORK_KIND, WORDS_WORK_KIND);
    struct old_work *work = old_work_of(row->m, whole(row), item->lesson, text_of(row, FIELD_ID));
    work->title = long_text_of(row, is_own ? FIELD_TOPIC : FIELD_TITLE);
    work->kind = kind != 0 || is_own ? (Zhurnal__V1__WorkKind)kind : old_work_kind(work->title);
    work->weight = number_of(row, FIELD_WEIGHT, WEIGHT_MAX, 1);
    work->marks = number_of(row, FIELD_MARKS, MARKS_OF_WORK_MAX, 1);
    item->work = work;
}

/* Without metadata.type a row is a work, unless its title is the name of a period. */
static void read_item(struct row *row, struct line_item *item)
{
    const char *type = text_of(row, FIELD_TYPE);
    struct value_period period;
    unsigned top = TOP_MARK;
    if (text_of(row, FIELD_TOP)[0] != '\0' &&
        (!value_number(text_of(row, FIELD_TOP), &top) || top > TOP_MARK)) {
        item->top = text_of(row, FIELD_TOP);
    }
    if (value_is(type, "final|brought") ||
        (type[0] == '\0' && value_period(text_of(row, FIELD_TITLE), &period) &&
            text_of(row, FIELD_PERIOD)[0] != '\0' &&
            period.kind != ZHURNAL__V1__PERIOD_KIND__PERIOD_KIND_EXAM)) {
        item->kind = !read_period(row, item) ? ITEM_LEFT_OUT
            : value_is(type, "brought")      ? ITEM_BROUGHT
                                             : ITEM_FINAL;
        return;
    }
    const struct line_item *at =
        text_of(row, FIELD_LESSON)[0] != '\0' ? item_named(row, FIELD_LESSON) : NULL;
    item->lesson = at != NULL && at->lesson != NULL && at->page == item->page
        ? at->lesson
        : read_lesson(row, item->page);
    if (item->lesson == NULL) {
        return;
    }
    item->kind = ITEM_OF_LESSON;
    if (value_is(type, "lesson")) {
        item->lesson->topic = long_text_of(row, FIELD_TOPIC);
        (void)value_yes_no(text_of(row, FIELD_ROLL_CALL), &item->lesson->has_roll_call);
    } else {
        read_work(row, item);
    }
}

static void take_item(struct row *row)
{
    const struct lookup_key key = LOOKUP_KEY(OLD_LINE_ITEM, lookup_text(text_of(row, FIELD_ID)), 0);
    if (text_of(row, FIELD_ID)[0] == '\0' || lookup_first(&row->m->lookup, key) != NULL) {
        refuse(row, FIELD_ID, SAY(row->l, "is empty, or occurs twice", "пуст или повторяется"));
        return;
    }
    struct line_item *item = job_array(row->l, 1, sizeof *item);
    lookup_add(row->l, &row->m->lookup, key, item);
    item->page = id_of(row, ROSTER_CLASSES, text_of(row, FIELD_CLASS));
    if (holdings_page(row->l, item->page) != NULL) {
        read_item(row, item);
    } else {
        old_leave_out(row->m, whole(row),
            SAY(row->l, "the class '%s' is no page of a subject in the journal",
                "«%s» — не страница предмета в журнале"),
            notes_excerpt(&row->l->notes, text_of(row, FIELD_CLASS)));
    }
}

/* A work may be listed above its lesson, so the lessons are read first. */
static void take_lesson_item(struct row *row)
{
    if (text_of(row, FIELD_LESSON)[0] == '\0') {
        take_item(row);
    }
}

static void take_work_item(struct row *row)
{
    if (text_of(row, FIELD_LESSON)[0] != '\0') {
        take_item(row);
    }
}

/* ---- results ---- */

static bool read_value(struct row *row, const struct line_item *item, struct old_value *value)
{
    struct lists *l = row->l;
    const char *score =
        text_of(row, text_of(row, FIELD_SCORE)[0] != '\0' ? FIELD_SCORE : FIELD_TEXT_SCORE);
    const char *status = text_of(row, FIELD_SCORE_STATUS);
    *value = (struct old_value){
        (Zhurnal__V1__MarkKind)enum_of(row, FIELD_MARK_KIND, WORDS_MARK_KIND), 0};
    if (value->kind > MARK_KIND(NUMBER)) {
        return true;
    }
    if (value->kind == MARK_KIND(UNSPECIFIED) && status[0] != '\0' &&
        !value_is(status, "fully graded|graded|late")) {
        old_leave_out(row->m, whole(row), SAY(l, "scoreStatus is '%s'", "scoreStatus — «%s»"),
            notes_excerpt(&l->notes, status));
    } else if (item->top != NULL) {
        old_leave_out(row->m, whole(row),
            SAY(l, "scores up to %s are not marks of the journal",
                "баллы до %s — не отметки журнала"),
            notes_excerpt(&l->notes, item->top));
    } else if (value_is(score, "зач|зачёт|pass|passed|незач|незачёт|fail|failed")) {
        value->kind = value_is(score, "зач*|pass*") ? MARK_KIND(PASSED) : MARK_KIND(FAILED);
        return true;
    } else if (value_number(score, &value->number)) {
        value->kind = MARK_KIND(NUMBER);
        return true;
    } else {
        old_leave_out(
            row->m, whole(row), "%s", SAY(l, "the score is not a mark", "score — не отметка"));
    }
    return false;
}

/* Collects a mark brought from another school. Position 0 means that school's final mark. */
static void take_brought(struct row *row, const struct line_item *item, struct old_final said)
{
    const struct lookup_key key = LOOKUP_KEY(OLD_BROUGHT, (uintptr_t)item, said.pupil);
    const struct old_value value = said.value;
    struct old_final *brought = lookup_first(&row->m->lookup, key);
    if (brought == NULL) {
        said.value = (struct old_value){0};
        said.is_brought = true;
        brought = old_add_final(row->m, said);
        lookup_add(row->l, &row->m->lookup, key, brought);
    }
    if (number_of(row, FIELD_POSITION, POSITION_MAX, 1) == 0) {
        brought->value = value;
    } else {
        brought->marks = job_grow(row->l, brought->marks, brought->mark_count,
            sizeof *brought->marks, &brought->mark_room);
        brought->marks[brought->mark_count++] = value;
    }
}

/* Returns another page of this subject that the pupil is on that day in place of `page`, or 0. */
static uint64_t other_page(struct old_marks *m, uint64_t pupil, uint64_t page, uint32_t day)
{
    const Zhurnal__V1__PageOpened *named = holdings_page(m->l, page);
    if (school_is_on_page(m, pupil, named, day)) {
        return 0;
    }
    HOLDINGS_EACH (at, m->l, PAGE_OPENED, 0, 0) {
        const Zhurnal__V1__PageOpened *other = held_event(at->thing)->page_opened;
        if (other->subject == named->subject && other->year == named->year &&
            school_is_on_page(m, pupil, other, day)) {
            return other->page;
        }
    }
    return 0;
}

/* A move that was recorded late leaves marks on the page of the former class. They count in the
 * pupil's mean, so each becomes a work on the page that the pupil is on. */
static void add_mark(struct row *row, const struct line_item *item, struct old_item mark)
{
    struct old_lesson *lesson = item->lesson;
    const uint64_t page =
        row->l->roster->is_export ? other_page(row->m, mark.pupil, lesson->page, lesson->day) : 0;
    if (page != 0) {
        lesson = old_lesson_at(row->m, mark.place, page, lesson->day, lesson->slot);
        mark.work = old_work_of(row->m, mark.place, lesson, text_of(row, FIELD_ID));
        mark.work->weight = item->work != NULL ? item->work->weight : mark.weight;
        mark.work->kind = item->work != NULL ? item->work->kind : mark.work->kind;
        mark.work->title = item->work != NULL ? item->work->title : "";
        mark.slot = 1;
    }
    (void)old_add_item(row->m, lesson, mark);
}

static void take_result(struct row *row)
{
    struct old_value value;
    const struct line_item *item = item_named(row, FIELD_ITEM);
    const uint64_t pupil = item != NULL ? pupil_named(row, text_of(row, FIELD_PUPIL)) : 0;
    if (pupil == 0 || !read_value(row, item, &value)) {
        return;
    }
    const struct old_final final = {.place = whole(row),
        .pupil = pupil,
        .page = item->page,
        .period = item->period,
        .value = value};
    if (item->kind == ITEM_BROUGHT) {
        take_brought(row, item, final);
    } else if (item->kind == ITEM_FINAL) {
        (void)old_add_final(row->m, final);
    } else {
        const unsigned slot =
            number_of(row, FIELD_POSITION, item->work != NULL ? MARKS_OF_WORK_MAX : 1, 1);
        if (item->work != NULL && slot > item->work->marks) {
            item->work->marks = slot;
        }
        add_mark(row, item,
            (struct old_item){.kind = OLD_MARK,
                .place = whole(row),
                .pupil = pupil,
                .work = item->work,
                .value = value,
                .slot = slot > 0 ? slot : 1,
                .weight = number_of(row, FIELD_WEIGHT, WEIGHT_MAX, 0)});
    }
}

/* ---- attendance, excuses and homework ---- */

static struct old_lesson *lesson_named(struct row *row)
{
    const struct line_item *item = item_named(row, FIELD_ITEM);
    if (item != NULL && item->lesson == NULL) {
        refuse(row, FIELD_ITEM, SAY(row->l, "names no lesson", "— не урок"));
    }
    return item != NULL ? item->lesson : NULL;
}

static void take_absence(struct row *row)
{
    struct old_lesson *lesson = lesson_named(row);
    const uint64_t pupil = lesson != NULL ? pupil_named(row, text_of(row, FIELD_PUPIL)) : 0;
    const unsigned code = enum_of(row, FIELD_CODE, WORDS_ATTENDANCE_CODE);
    if (pupil != 0) {
        (void)old_add_item(row->m, lesson,
            (struct old_item){.kind = OLD_ABSENCE,
                .place = whole(row),
                .pupil = pupil,
                .code = code != 0 ? (Zhurnal__V1__AttendanceCode)code
                                  : ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT,
                .late_minutes = number_of(row, FIELD_LATE, UINT16_MAX, 0)});
    }
}

static void take_excuse(struct row *row)
{
    struct old_excuse excuse = {.place = whole(row),
        .pupil = pupil_named(row, text_of(row, FIELD_PUPIL)),
        .from = day_of(row, FIELD_FROM),
        .to = holdings_day_after(day_of(row, FIELD_TO), row->l->roster->is_oneroster ? -1 : 0),
        .reason = (Zhurnal__V1__AbsenceReason)enum_of(row, FIELD_REASON, WORDS_ABSENCE_REASON)};
    if (excuse.from == 0 ||
        excuse.reason == ZHURNAL__V1__ABSENCE_REASON__ABSENCE_REASON_UNSPECIFIED) {
        job_fault(row->l, whole(row), "%s",
            SAY(row->l, "an excuse needs a startDate and a reason",
                "Для причины пропуска нужны startDate и reason"));
    } else if (excuse.to != 0 && excuse.to < excuse.from) {
        refuse(row, FIELD_TO, SAY(row->l, "is before startDate", "раньше, чем startDate"));
    } else if (excuse.pupil != 0) {
        old_add_excuse(row->m, excuse);
    }
}

static void take_homework(struct row *row)
{
    struct old_lesson *lesson = lesson_named(row);
    struct old_item item = {.kind = OLD_HOMEWORK,
        .place = whole(row),
        .text = long_text_of(row, FIELD_TEXT),
        .due_day = day_of(row, FIELD_DUE)};
    const char *pupils = text_of(row, FIELD_PUPILS);
    size_t room = 0;
    for (const char *id; lesson != NULL && (id = field_next_id(row->l, &pupils)) != NULL;) {
        item.pupils = job_grow(row->l, item.pupils, item.pupil_count, sizeof *item.pupils, &room);
        item.pupils[item.pupil_count] = pupil_named(row, id);
        lesson = item.pupils[item.pupil_count++] != 0 ? lesson : NULL;
    }
    if (lesson != NULL) {
        (void)old_add_item(row->m, lesson, item);
    }
}

/* ---- sheets ---- */

static bool open_table(struct row *row, const struct sheet *sheet, unsigned which)
{
    struct lists *l = row->l;
    if (sheet == NULL || !table_wants(NULL, sheet, &l->notes)) {
        return false;
    }
    (void)table_find(&row->table, sheet, &form, NULL, &l->notes);
    job_check_memory(l);
    if (!row->table.has_header) {
        job_fault(l, sheet_place(sheet, SHEET_WHOLE, SHEET_WHOLE), "%s",
            SAY(l, "no line names the columns", "Нет строки с названиями столбцов"));
        return false;
    }
    row->dates = (struct value_dates){.near = l->today};
    for (size_t column = 0; column < sheet->width; column++) {
        int *field = &row->table.fields[column];
        *field =
            *field != TABLE_NOT_READ && (tables_of[*field] & which) != 0 ? *field : TABLE_NOT_READ;
        const bool has_dates = *field == FIELD_DUE || *field == FIELD_ASSIGNED ||
            *field == FIELD_FROM || *field == FIELD_TO;
        for (size_t at = 0; has_dates && at < sheet->row_count; at++) {
            value_dates_learn(&row->dates, sheet_text(sheet, at, column));
        }
    }
    table_report(&row->table, &l->notes);
    return true;
}

static void each_row(struct row *row, void (*take)(struct row *))
{
    for (row->at = 0; row->at < row->table.sheet->row_count; row->at++) {
        if (row->table.kinds[row->at] != TABLE_DATA) {
            continue;
        }
        if (!value_is(text_of(row, FIELD_STATUS), "tobedeleted|inactive")) {
            take(row);
        } else if (take != take_work_item) {
            old_leave_out(row->m, whole(row), "%s",
                SAY(row->l, "its status is tobedeleted", "status — tobedeleted"));
        }
    }
}

bool results_claims(const struct lists *l, const struct sheet *sheet)
{
    return l->roster->is_set && value_is(sheet->title, "attendance|excuses|homework");
}

void results_collect(struct old_marks *m)
{
    struct lists *l = m->l;
    struct row row = {.m = m, .l = l};
    if (l->roster->categories != NULL) {
        (void)job_note(l, SECTION_UNREAD,
            sheet_place(l->roster->categories, SHEET_WHOLE, SHEET_WHOLE), "%s",
            SAY(l, "not read: the title of a work tells its kind",
                "Не прочитано: вид работы узнаём по её названию"));
    }
    if (open_table(&row, l->roster->line_items, ITEMS)) {
        each_row(&row, take_lesson_item);
        each_row(&row, take_work_item);
    }
    if (open_table(&row, l->roster->results, RESULTS)) {
        each_row(&row, take_result);
    }
    for (size_t i = 0; i < l->book.count; i++) {
        const struct sheet *sheet = &l->book.sheets[i];
        const unsigned which = value_is(sheet->title, "attendance") ? ATTENDANCE
            : value_is(sheet->title, "excuses")                     ? EXCUSES
                                                                    : HOMEWORK;
        if (results_claims(l, sheet) && open_table(&row, sheet, which)) {
            each_row(&row,
                which == ATTENDANCE    ? take_absence
                    : which == EXCUSES ? take_excuse
                                       : take_homework);
        }
    }
}
