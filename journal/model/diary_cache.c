#include "journal/model/diary_cache.h"

#include "base/civil_day.h"
#include "base/integer.h"
#include "journal/model/lesson.h"
#include "proto/codec/encode.h"
#include "proto/codec/wire.h"
#include "proto/short_names.h"

#include <stdalign.h>

enum {
    DAYS_MAX = 7,
    /* Field numbers of zhurnal.v1.DiaryLesson and PageLesson. */
    DIARY_LESSON = 3,
    LESSON_MARKS = 8,
    LESSON_ATTENDANCE_TAKEN = 9,
    LESSON_ATTENDANCE = 10,
    LESSON_COMMENTS = 11,
    LESSON_ATTENDANCE_REF = 14,
    LESSON_ATTENDANCE_TIMELINESS = 19,
    /* The field number of AttendanceException.code, and its value for an absence. */
    EXCEPTION_CODE = 2,
    ABSENT = ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT,
};

/* The groups of a line's fields, in the order in which they are cached. Most fields are adjacent,
 * so that a diary copies them at once. */
enum piece {
    PIECE_LINE,   /* The fields of the DiaryLesson, except `lesson`. */
    PIECE_LESSON, /* The fields of the lesson that all pupils share. */
    PIECE_ROLL,   /* The roll call, for the pupils whom it covers. */
    PIECE_PUPILS, /* Marks, absences and comments: each for one pupil. */
    PIECES,
};

struct diary_record {
    uint64_t lesson;
    uint64_t roll_index; /* The log index of the roll call; 0: there was none. */
    uint32_t roll_day;
    uint32_t day;
    uint32_t sizes[PIECES]; /* The sizes of the pieces, which follow this struct. */
    uint8_t slot;
    bool has_due;
    bool is_personal; /* The line cannot be shared, and is read separately for each pupil. */
};

static size_t record_size(const struct diary_record *record)
{
    size_t align = alignof(struct diary_record);
    size_t size = sizeof *record;
    for (size_t i = 0; i < PIECES; i++) {
        size += record->sizes[i];
    }
    return (size + align - 1) / align * align;
}

static uint8_t *copy(uint8_t *at, struct bytes field)
{
    memcpy(at, field.data, field.size);
    return at + field.size;
}

/* ---- making ---- */

/* Notes the lesson's roll call. Feature level 1 allowed several, and which one counts depends on
 * when the pupil came. Such a line cannot be shared by all pupils. */
static void note_roll(struct source *shared, struct diary_record *record)
{
    FOR_EACH_FACT (fact, &shared->facts, ROW_LESSON, record->lesson, KIND(ATTENDANCE_TAKEN)) {
        if (fact->attendance.pupil == 0) {
            record->is_personal = record->is_personal || record->roll_index != 0;
            record->roll_index = fact->index;
            record->roll_day = fact->day;
        }
    }
}

static bool is_for_some(Zhurnal__V1__PageHomework *const *homework, size_t count)
{
    bool is = false;
    for (size_t i = 0; i < count && !is; i++) {
        is = homework[i]->n_pupils > 0;
    }
    return is;
}

static enum piece piece_of(uint32_t lesson_field)
{
    switch (lesson_field) {
    case LESSON_MARKS:
    case LESSON_ATTENDANCE:
    case LESSON_COMMENTS:
        return PIECE_PUPILS;
    case LESSON_ATTENDANCE_TAKEN:
    case LESSON_ATTENDANCE_REF:
    case LESSON_ATTENDANCE_TIMELINESS:
        return PIECE_ROLL;
    default:
        return PIECE_LESSON;
    }
}

/* Stores the fields of an encoded DiaryLesson after the record, grouped into pieces. */
static void put_pieces(struct diary_record *record, struct bytes encoded)
{
    uint8_t *at = (uint8_t *)(record + 1);
    struct bytes lesson = bytes_of("", 0);
    struct wire_reader reader = wire_reader_of(encoded);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        if (field.number == DIARY_LESSON) {
            lesson = field.bytes;
        } else {
            at = copy(at, field.whole);
            record->sizes[PIECE_LINE] += (uint32_t)field.whole.size;
        }
    }
    for (enum piece piece = PIECE_LESSON; piece < PIECES; piece++) {
        reader = wire_reader_of(lesson);
        while (wire_next(&reader, &field)) {
            if (piece_of(field.number) == piece) {
                at = copy(at, field.whole);
                record->sizes[piece] += (uint32_t)field.whole.size;
            }
        }
    }
}

static struct diary_record *make_record(struct source *shared, const struct diary_line *line)
{
    struct bytes encoded;
    shared->is_personal = false;
    const Zhurnal__V1__DiaryLesson *lesson = diary_line_read(shared, line, 0);
    if (lesson == NULL || !encode_message(&lesson->base, shared->arena, &encoded)) {
        return NULL;
    }
    struct diary_record *record =
        arena_alloc(shared->arena, sizeof *record + encoded.size + alignof(struct diary_record));
    if (record == NULL) {
        return NULL;
    }
    *record = (struct diary_record){.lesson = line->lesson,
        .day = line->day,
        .slot = line->slot,
        .has_due = line->has_due,
        .is_personal = shared->is_personal || is_for_some(lesson->due, lesson->n_due) ||
            is_for_some(lesson->lesson->homework, lesson->lesson->n_homework)};
    put_pieces(record, encoded);
    if (line->lesson != 0) {
        note_roll(shared, record);
    }
    return record;
}

static bool join(
    struct source *shared, struct diary_record *const *records, size_t count, struct bytes *part)
{
    size_t size = 0;
    for (size_t i = 0; i < count; i++) {
        size += record_size(records[i]);
    }
    uint8_t *at = arena_alloc(shared->arena, size);
    *part = bytes_of(at, size);
    for (size_t i = 0; at != NULL && i < count; i++) {
        memcpy(at, records[i], record_size(records[i]));
        at += record_size(records[i]);
    }
    return part->data != NULL;
}

static bool make_part(struct source *source, const struct cache_key *key,
    struct page_enrolment *enrolment, struct bytes *part)
{
    struct cache_rows rows = {0};
    struct source shared;
    struct diary_lines lines = {0};
    struct {
        struct diary_record **at;
        size_t n_at;
    } records = {0};
    source_begin_part(&shared, source, &rows);
    enrolment->opened = pages_find(&shared, key->id);
    bool ok = enrolment->opened != NULL && diary_line_add_all(&shared, enrolment, &lines);
    for (size_t i = 0; ok && i < lines.n_at; i++) {
        struct diary_record *record = make_record(&shared, lines.at[i]);
        ok = SOURCE_ADD(&shared, &records, at, record);
    }
    ok = ok && join(&shared, records.at, records.n_at, part);
    if (ok) {
        source_put_part(source, key, &rows, *part);
    }
    return ok;
}

/* ---- lines ---- */

static bool is_week(struct day_span days)
{
    return days.to != READING_LAST_DAY && days.from != 0 &&
        civil_day_number(days.to) - civil_day_number(days.from) < DAYS_MAX;
}

static bool add_record(struct source *source, struct page_enrolment *enrolment,
    const struct diary_record *record, struct diary_lines *lines)
{
    if (record->day < enrolment->days.from || record->day > enrolment->days.to) {
        return true;
    }
    struct diary_line *line = arena_alloc(source->arena, sizeof *line);
    if (line != NULL) {
        *line = (struct diary_line){.enrolment = enrolment,
            .lesson = record->lesson,
            .day = record->day,
            .slot = record->slot,
            .has_due = record->has_due,
            .record = record->is_personal ? NULL : record};
    }
    return SOURCE_ADD(source, lines, at, line);
}

bool diary_cache_add_lines(struct source *source, struct page_enrolment *enrolment,
    struct day_span days, struct diary_lines *lines)
{
    /* Building the lines of a whole class pays off only if they can be cached. */
    if (source->facts.as_of != 0 || !is_week(days)) {
        return diary_line_add_all(source, enrolment, lines);
    }
    struct bytes part;
    struct page_enrolment whole = {.days = days};
    const struct cache_key key = {.kind = CACHE_SHEET,
        .school = source->facts.school,
        .id = enrolment->opened->page.page,
        .from = days.from,
        .to = days.to};
    if (!source_find_part(source, &key, &part) && !make_part(source, &key, &whole, &part)) {
        return diary_line_add_all(source, enrolment, lines);
    }
    bool ok = true;
    for (size_t at = 0; ok && at < part.size;) {
        const struct diary_record *record = (const void *)(part.data + at);
        ok = add_record(source, enrolment, record, lines);
        at += record_size(record);
    }
    return ok;
}

/* ---- the fields about one pupil ---- */

/* Whether an encoded mark, absence or comment is about the pupil. Each begins with his id. */
static bool is_of(const struct wire_field *field, uint64_t pupil)
{
    uint8_t begin[1 + sizeof pupil] = {1 << 3 | WIRE_FIXED64};
    put_u64_le(begin + 1, pupil);
    return field->bytes.size >= sizeof begin && memcmp(field->bytes.data, begin, sizeof begin) == 0;
}

static bool was_called(struct source *source, const struct diary_line *line, uint64_t pupil)
{
    const struct fact roll = {.index = line->record->roll_index, .day = line->record->roll_day};
    return roll.index != 0 && reading_was_called(source, line->enrolment->opened, &roll, pupil);
}

static bool says_absent(struct bytes exception)
{
    struct wire_reader reader = wire_reader_of(exception);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        if (field.number == EXCEPTION_CODE) {
            return field.value == ABSENT;
        }
    }
    return false;
}

/* Copies the pupil's fields. Returns false if he has a comment, because the cache has no texts. */
static bool take_own(struct bytes fields, uint64_t pupil, uint8_t **at, bool *is_missed)
{
    struct wire_reader reader = wire_reader_of(fields);
    struct wire_field field;
    while (wire_next(&reader, &field)) {
        if (!is_of(&field, pupil)) {
            continue;
        }
        if (field.number == LESSON_COMMENTS) {
            return false;
        }
        *is_missed = *is_missed || (field.number == LESSON_ATTENDANCE && says_absent(field.bytes));
        *at = copy(*at, field.whole);
    }
    return true;
}

/* Encodes this pupil's DiaryLesson into `room`, which has record_size() + WIRE_HEAD_MAX bytes. */
static bool take(
    struct source *source, struct diary_line *line, uint64_t pupil, uint8_t *room, size_t *size)
{
    const uint32_t *sizes = line->record->sizes;
    const uint8_t *pieces = (const uint8_t *)(line->record + 1);
    uint8_t *head = copy(room, bytes_of(pieces, sizes[PIECE_LINE]));
    pieces += sizes[PIECE_LINE];
    uint8_t *lesson = head + WIRE_HEAD_MAX; /* Leave room for its length. */
    uint8_t *at = copy(lesson, bytes_of(pieces, sizes[PIECE_LESSON]));
    pieces += sizes[PIECE_LESSON];
    if (was_called(source, line, pupil)) {
        at = copy(at, bytes_of(pieces, sizes[PIECE_ROLL]));
    }
    pieces += sizes[PIECE_ROLL];
    if (!take_own(bytes_of(pieces, sizes[PIECE_PUPILS]), pupil, &at, &line->is_missed)) {
        return false;
    }
    size_t lesson_size = (size_t)(at - lesson);
    uint8_t *begin = wire_put_head(head, DIARY_LESSON, lesson_size);
    memmove(begin, lesson, lesson_size);
    *size = (size_t)(begin - room) + lesson_size;
    return true;
}

static Zhurnal__V1__DiaryLesson *read_alone(
    struct source *source, struct diary_line *line, uint64_t pupil)
{
    Zhurnal__V1__DiaryLesson *read = diary_line_read(source, line, pupil);
    for (size_t i = 0; read != NULL && i < read->lesson->n_attendance; i++) {
        line->is_missed = line->is_missed || (int)read->lesson->attendance[i]->code == ABSENT;
    }
    return read;
}

Zhurnal__V1__DiaryLesson *diary_cache_read_line(
    struct source *source, struct diary_line *line, uint64_t pupil)
{
    if (line->record == NULL) {
        return read_alone(source, line, pupil);
    }
    size_t size;
    uint8_t *room = arena_alloc(source->arena, record_size(line->record) + WIRE_HEAD_MAX);
    if (room == NULL) {
        return NULL;
    }
    if (!take(source, line, pupil, room, &size)) {
        return read_alone(source, line, pupil);
    }
    Zhurnal__V1__DiaryLesson *lesson = source_new(source, &zhurnal__v1__diary_lesson__descriptor);
    return lesson != NULL && source_put_fields(source, &lesson->base, bytes_of(room, size)) ? lesson
                                                                                            : NULL;
}
