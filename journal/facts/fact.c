#include "journal/facts/fact.h"

#include "base/civil_day.h"
#include "proto/short_names.h"

static void append(struct fact_rows *rows, enum fact_row_kind kind, uint64_t a, uint64_t b)
{
    assert(rows->count < FACT_ROWS_MAX);

    rows->at[rows->count++] =
        (struct fact_row){.school = rows->school, .kind = kind, .a = a, .b = b};
}

void fact_rows_add(struct fact_rows *rows, enum fact_row_kind kind, uint64_t a, uint64_t b)
{
    bool is_new = a != 0;
    for (size_t i = 0; i < rows->count && is_new; i++) {
        is_new = rows->at[i].kind != kind || rows->at[i].a != a || rows->at[i].b != b;
    }
    if (is_new) {
        append(rows, kind, a, b);
    }
}

void fact_rows_add_one(struct fact_rows *rows, enum fact_row_kind kind)
{
    append(rows, kind, 0, 0);
}

/* The page may be 0, because feature level 1 accepts lessons of unknown pages. */
void fact_rows_add_days(struct fact_rows *rows, uint32_t day, uint64_t page)
{
    if (page != 0) {
        append(rows, ROW_DAYS, fact_ten_days(day), page);
    }
}

bool fact_clashes(const struct fact *a, const struct fact *b)
{
    if (a->kind != b->kind) {
        return false;
    }
    switch (a->kind) {
    /* A row may have only one fact of each of these kinds, so any two clash. */
    case KIND(SCHOOL_REGISTERED):
    case KIND(SUBJECT_DEFINED):
    case KIND(CLASS_FORMED):
    case KIND(CLASS_CLOSED):
    case KIND(PAGE_OPENED):
    case KIND(PERSON_REGISTERED):
    case KIND(NODE_ADDED):
        return true;
    /* Two lessons without ids clash only if they are on the same day. */
    case KIND(LESSON_HELD):
        return b->lesson.lesson != 0 || a->day == b->day;
    case KIND(SCHOOL_YEAR_OPENED):
        return a->year.year == b->year.year;
    case KIND(ATTENDANCE_TAKEN):
        return a->attendance.pupil == b->attendance.pupil;
    case KIND(WORK_SET):
        return a->work.work == b->work.work;
    case KIND(MARK_SET):
        return a->mark.pupil == b->mark.pupil && a->mark.work == b->mark.work && a->slot == b->slot;
    default:
        return false; /* No clash: any number may be in force, or the latest one wins. */
    }
}

bool fact_counts_as_of(const struct fact *fact, uint64_t index)
{
    const bool is_always_of_now = fact->kind == KIND(TEXTS_BLOCKED) ||
        fact->kind == KIND(TEXTS_ERASED) || fact->kind == KIND(SUBSCRIPTION_SET) ||
        fact->kind == KIND(SUBSCRIPTION_ENDED) || fact->kind == KIND(PUSH_ENDED);
    return fact_stood_at(fact, is_always_of_now ? 0 : index);
}

size_t fact_cut_row(enum fact_row_kind kind, struct fact *list, size_t count, uint64_t last_index)
{
    if (kind == ROW_BLOCKS || fact_row_is_single(kind)) {
        return count;
    }
    size_t left = 0;
    for (size_t i = 0; i < count; i++) {
        if (list[i].gone_index > last_index) {
            list[i].gone_index = list[i].gone_event = 0;
        }
        if (list[i].index <= last_index) {
            memmove(&list[left++], &list[i], sizeof *list);
        }
    }
    return left;
}

bool fact_is_class_move(const struct fact *fact)
{
    return fact->kind == KIND(PUPIL_ENROLLED) || fact->kind == KIND(PUPIL_LEFT) ||
        fact->kind == KIND(PUPIL_MOVED);
}

bool fact_is_group_move(const struct fact *fact)
{
    return fact->kind == KIND(GROUP_JOINED) || fact->kind == KIND(GROUP_LEFT);
}

bool fact_is_move(const struct fact *fact)
{
    return fact_is_class_move(fact) || fact_is_group_move(fact);
}

bool fact_is_final_mark(const struct fact *fact)
{
    return fact->final.mark_kind != 0 && !fact->final.of_lessons;
}

uint32_t fact_day_beside(uint32_t day, int step)
{
    return civil_day_exists(day) ? civil_day_add(day, step) : day + (uint32_t)step;
}
