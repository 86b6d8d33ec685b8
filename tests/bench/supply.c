#include "tests/bench/supply.h"

#include "tests/lib/school/school_draft.h"
#include "tests/lib/school/school_random.h"

#include <assert.h>
#include <stdlib.h>

enum {
    PARALLELS = 6,
    FILL = 30,
    MOSCOW_MINUTES = 180,
    WEEK_DAYS = 5,
    MARKS_OF_PUPIL = 2, /* For a dictation. */
    SET_UP_MAX = 3000,  /* Entries of a school. */
    PUT_OVERHEAD = 32,  /* More than encode_put() adds. */
};

/* ---- items ---- */

static void forget(struct supply *supply)
{
    for (size_t i = 1; i <= supply->count; i++) {
        free(supply->items[i].request);
    }
    free(supply->items);
    free(supply->ready);
    supply->items = NULL;
    supply->ready = NULL;
}

static void begin(struct supply *supply, size_t capacity)
{
    forget(supply);
    supply->items = calloc(capacity + 1, sizeof *supply->items);
    supply->ready = calloc(capacity + 1, sizeof *supply->ready);
    assert(supply->items != NULL && supply->ready != NULL);
    supply->capacity = capacity;
    supply->count = supply->ready_begin = supply->ready_end = 0;
    supply->next = 1;
    for (size_t i = 0; i < supply->options.schools; i++) {
        memset(supply->last[i], 0, (school_page_count(supply->schools[i]) + 1) * sizeof(size_t));
    }
}

/* etcdserverpb.PutRequest: the entry id is the key, the whole request the value. */
static size_t encode_put(const struct school_entry *entry, uint8_t *out)
{
    enum { KEY = 1 << 3 | 2, VALUE = 2 << 3 | 2, BITS = 7, MORE = 1 << BITS };
    size_t at = 0;
    out[at++] = KEY;
    out[at++] = sizeof entry->entry_id;
    memcpy(out + at, entry->entry_id, sizeof entry->entry_id);
    at += sizeof entry->entry_id;
    out[at++] = VALUE;
    size_t left = entry->request.size;
    for (; left >= MORE; left >>= BITS) {
        out[at++] = (uint8_t)(left | MORE);
    }
    out[at++] = (uint8_t)left;
    memcpy(out + at, entry->request.data, entry->request.size);
    return at + entry->request.size;
}

/* after: where the number of the entry stands that goes before this one. NULL: none does. */
static void add(struct supply *supply, const struct school_entry *entry, size_t *after)
{
    assert(supply->count < supply->capacity);
    size_t number = ++supply->count;
    struct supply_item *item = &supply->items[number];
    item->request = malloc(entry->request.size + PUT_OVERHEAD);
    assert(item->request != NULL);
    memcpy(item->entry_id, entry->entry_id, sizeof item->entry_id);
    if (supply->options.for_etcd) {
        item->size = encode_put(entry, item->request);
    } else {
        item->size = entry->request.size;
        memcpy(item->request, entry->request.data, item->size);
    }
    if (after == NULL) {
        return;
    }
    if (*after != 0) {
        supply->items[*after].follower = number;
        item->waits = true;
    }
    *after = number;
}

struct supply_item *supply_take(struct supply *supply)
{
    if (supply->ready_begin < supply->ready_end) {
        return &supply->items[supply->ready[supply->ready_begin++]];
    }
    while (supply->next <= supply->count) {
        struct supply_item *item = &supply->items[supply->next++];
        if (!item->waits) {
            return item;
        }
        item->passed = true;
    }
    return NULL;
}

void supply_answered(struct supply *supply, const struct supply_item *item)
{
    struct supply_item *follower = &supply->items[item->follower];
    follower->waits = false;
    if (follower->passed) {
        supply->ready[supply->ready_end++] = item->follower;
    }
}

/* ---- the schools ---- */

void supply_open(struct supply *supply, const struct supply_options *options)
{
    assert(options->schools <= SUPPLY_SCHOOLS_MAX);
    *supply = (struct supply){.options = *options};
    for (size_t i = 0; i < supply->options.schools; i++) {
        const struct school_options school = {.seed = options->seed + i,
            .parallels = PARALLELS,
            .fill = FILL,
            .day = options->first_day,
            .utc_offset_minutes = MOSCOW_MINUTES,
            .whole_day = true};
        supply->schools[i] = school_create(&school);
        assert(supply->schools[i] != NULL);
        supply->last[i] = calloc(school_page_count(supply->schools[i]) + 1, sizeof(size_t));
        assert(supply->last[i] != NULL);
    }
}

void supply_close(struct supply *supply)
{
    forget(supply);
    for (size_t i = 0; i < supply->options.schools; i++) {
        school_destroy(supply->schools[i]);
        free(supply->last[i]);
    }
}

void supply_set_up(struct supply *supply)
{
    struct school_entry entry;
    begin(supply, SET_UP_MAX * supply->options.schools);
    for (size_t i = 0; i < supply->options.schools; i++) {
        while (school_set_up_next(supply->schools[i], &entry)) {
            if (entry.sender == SCHOOL_SENDER_FRONTEND) {
                add(supply, &entry, &supply->last[i][0]);
            }
        }
        school_day_begin(supply->schools[i], supply->options.first_day);
    }
}

static void supply_lessons(struct supply *supply, size_t count)
{
    struct school_entry entry;
    begin(supply, count);
    while (supply->count < count) {
        struct school *school = supply->schools[supply->school];
        if (school_day_next(school, &entry)) {
            add(supply, &entry,
                entry.is_unordered ? NULL : &supply->last[supply->school][entry.page]);
            continue;
        }
        school_day_begin(school, school_day_after(school_today(school), WEEK_DAYS));
        supply->school = (supply->school + 1) % supply->options.schools;
    }
}

void supply_persons(struct supply *supply, size_t count)
{
    struct school *school = supply->schools[0];
    struct school_draft *draft = malloc(sizeof *draft);
    struct school_entry entry = {0};
    assert(draft != NULL);
    begin(supply, count);
    while (supply->count < count) {
        draft_begin(draft, school_id(school), 0, supply->id);
        draft->day = supply->options.first_day;
        draft_set_actor(
            draft, school_people(school, 0).secretary, ZHURNAL__V1__ROLE__ROLE_SECRETARY);
        Zhurnal__V1__PersonRegistered *registered =
            DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
        registered->person = ++supply->id;
        registered->surname_part =
            draft_part(draft, registered->person, ZHURNAL__V1__BASIS__BASIS_LAW, "Абдулхамидова");
        draft_end(draft, &entry);
        add(supply, &entry, NULL);
    }
    free(draft);
}

/* Adds a lesson with a dictation, and its marks. */
static void add_dictation(struct supply *supply, struct school_draft *draft, uint64_t page,
    const uint64_t *pupils, unsigned marks)
{
    enum { FIRST_SLOT = 20, LOWEST_MARK = 2, KINDS_OF_MARK = 4 }; /* No timetable has this slot. */
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = draw_id_of_day(&supply->ids, draft->day);
    held->page = page;
    held->slot = FIRST_SLOT + supply->round;
    held->topic = draft_text(draft, "Диктант");
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
    work->work = draw_id_of_day(&supply->ids, draft->day);
    work->lesson = held->lesson;
    work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_DICTATION;
    work->weight = 2;
    work->title = held->topic;
    work->marks = MARKS_OF_PUPIL;
    for (unsigned i = 0; i < marks; i++) {
        Zhurnal__V1__MarkSet *set = DRAFT_ADD(draft, mark_set, MARK_SET);
        set->pupil = pupils[i / MARKS_OF_PUPIL];
        set->given_for_case = ZHURNAL__V1__MARK_SET__GIVEN_FOR_WORK;
        set->work = work->work;
        set->slot = 1 + i % MARKS_OF_PUPIL;
        set->mark = draft_message(draft, &zhurnal__v1__mark__descriptor);
        set->mark->mark_kind = ZHURNAL__V1__MARK_KIND__MARK_KIND_NUMBER;
        set->mark->number = LOWEST_MARK + draw_below(&supply->ids, KINDS_OF_MARK);
    }
}

/* The schools take turns, and each goes through its pages that have enough pupils. */
static void supply_marks(struct supply *supply, size_t count, unsigned marks)
{
    const size_t schools = supply->options.schools, needed = (marks + 1) / MARKS_OF_PUPIL;
    struct school_draft *draft = malloc(sizeof *draft);
    struct school_entry entry = {0};
    uint64_t pupils[FILL];
    assert(draft != NULL && needed <= FILL);
    begin(supply, count);
    while (supply->count < count) {
        const struct school *school = supply->schools[supply->turn % schools];
        const size_t number = supply->turn++ / schools;
        if (number >= school_page_count(school)) {
            supply->turn = 0;
            supply->round++;
        } else if (school_marked_pupils(school, number, pupils, needed) == needed) {
            const struct school_page_info page = school_page(school, number);
            draft_begin(draft, school_id(school), 0, supply->id++);
            draft->day = school_today(school);
            draft_set_actor(draft, page.teacher, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER);
            add_dictation(supply, draft, page.page, pupils, marks);
            draft_end(draft, &entry);
            add(supply, &entry, NULL);
        }
    }
    free(draft);
}

void supply_load(struct supply *supply, size_t count, unsigned events)
{
    if (events == 0) {
        supply_lessons(supply, count);
    } else if (events == 1) {
        supply_persons(supply, count);
    } else {
        supply_marks(supply, count, events);
    }
}
