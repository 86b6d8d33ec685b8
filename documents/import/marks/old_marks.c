#include "documents/import/marks/old_marks.h"

#include "base/civil_day.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { ID_BITS = 53, SLOT_BITS = 8, DAY_BITS = 9, REASON_SIZE = 1024, PLACES_LISTED = 30 };

/* ---- what the files say ---- */

/* The id is the same in each run, so a resumed import makes the same entries. The lessons of a page
 * get neighbouring ids, so that GetRoster reads them in their recorded order. */
static uint64_t lesson_id(struct lists *l, uint64_t page, uint32_t day, unsigned slot)
{
    enum { LOW_BITS = SLOT_BITS + DAY_BITS };
    const uint64_t days = (uint64_t)civil_day_number(day);
    const uint64_t hash =
        lookup_text(job_format(l, "old lesson %" PRIu64 " %" PRIu64, page, days >> DAY_BITS));
    return hash >> (64 - ID_BITS + LOW_BITS) << LOW_BITS | (days % (1U << DAY_BITS)) << SLOT_BITS |
        slot;
}

struct old_lesson *old_lesson_at(
    struct old_marks *m, struct place place, uint64_t page, uint32_t day, unsigned slot)
{
    assert(slot > 0 && slot <= UINT8_MAX);
    const struct lookup_key key =
        LOOKUP_KEY(OLD_LESSON_AT, page, (uint64_t)day << SLOT_BITS | slot);
    struct old_lesson *lesson = lookup_first(&m->lookup, key);
    if (lesson == NULL) {
        lesson = job_array(m->l, 1, sizeof *lesson);
        *lesson = (struct old_lesson){.place = place,
            .id = lesson_id(m->l, page, day, slot),
            .page = page,
            .day = day,
            .slot = slot,
            .topic = ""};
        lookup_add(m->l, &m->lookup, key, lesson);
        *(m->last_lesson != NULL ? &m->last_lesson->next : &m->lessons) = lesson;
        m->last_lesson = lesson;
    }
    return lesson;
}

struct old_work *old_work_of(
    struct old_marks *m, struct place place, struct old_lesson *lesson, const char *key)
{
    const uint64_t id =
        lookup_text(job_format(m->l, "old work %" PRIu64 " %.200s", lesson->id, key)) >>
            (64 - ID_BITS) |
        1;
    struct old_work *work = lookup_first(&m->lookup, LOOKUP_KEY(OLD_WORK_BY_ID, id, 0));
    if (work == NULL) {
        work = job_array(m->l, 1, sizeof *work);
        *work = (struct old_work){.place = place,
            .id = id,
            .kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_ANSWER,
            .title = "",
            .weight = 1,
            .marks = 1};
        lookup_add(m->l, &m->lookup, LOOKUP_KEY(OLD_WORK_BY_ID, id, 0), work);
        (void)old_add_item(
            m, lesson, (struct old_item){.kind = OLD_WORK, .place = place, .work = work});
    }
    return work;
}

struct old_item *old_add_item(struct old_marks *m, struct old_lesson *lesson, struct old_item item)
{
    struct old_item *added = job_array(m->l, 1, sizeof *added);
    *added = item;
    *(lesson->last != NULL ? &lesson->last->next : &lesson->first) = added;
    lesson->last = added;
    return added;
}

struct old_final *old_add_final(struct old_marks *m, struct old_final final)
{
    struct old_final *added = job_array(m->l, 1, sizeof *added);
    *added = final;
    *(m->last_final != NULL ? &m->last_final->next : &m->finals) = added;
    m->last_final = added;
    return added;
}

void old_add_excuse(struct old_marks *m, struct old_excuse excuse)
{
    struct old_excuse *added = job_array(m->l, 1, sizeof *added);
    *added = excuse;
    *(m->last_excuse != NULL ? &m->last_excuse->next : &m->excuses) = added;
    m->last_excuse = added;
}

Zhurnal__V1__WorkKind old_work_kind(const char *title)
{
    return value_work_kind(title, ZHURNAL__V1__WORK_KIND__WORK_KIND_ANSWER);
}

struct left_out {
    struct job_note *note;
    struct place last;
    const char *others; /* The places after the first, each after a comma. */
    size_t other_count;
};

static void add_place(struct lists *l, struct left_out *out, struct place place)
{
    const bool is_same_sheet = place.file == out->last.file && place.sheet == out->last.sheet;
    if (is_same_sheet && place.row == out->last.row && place.column == out->last.column) {
        return;
    }
    const bool is_same_file = place.file == out->last.file;
    out->last = place;
    place.file = is_same_file ? NULL : place.file;
    if (out->other_count++ < PLACES_LISTED) {
        out->others = job_format(l, "%s, %s", out->others,
            is_same_sheet ? notes_reference(&l->notes, place.row, place.column)
                          : notes_place(&l->notes, place));
    }
}

void old_leave_out(struct old_marks *m, struct place place, const char *format, ...)
{
    char reason[REASON_SIZE];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(reason, sizeof reason, format, arguments);
    va_end(arguments);
    const struct lookup_key key = LOOKUP_KEY(OLD_LEFT_OUT, lookup_text(reason), 0);
    struct left_out *known = lookup_first(&m->lookup, key);
    if (known == NULL) {
        known = job_array(m->l, 1, sizeof *known);
        *known = (struct left_out){.last = place, .others = ""};
        known->note = job_note(
            m->l, SECTION_KEPT, place, SAY(m->l, "left out: %s", "Не запишем: %s"), reason);
        known->note->pattern = format;
        lookup_add(m->l, &m->lookup, key, known);
        lookup_add(m->l, &m->lookup, LOOKUP_KEY(OLD_LEFT_OUT, 0, 0), known);
    }
    add_place(m->l, known, place);
    m->left_out++;
}

static void count_left_out(struct old_marks *m)
{
    LOOKUP_EACH (at, lookup_all(&m->lookup, LOOKUP_KEY(OLD_LEFT_OUT, 0, 0))) {
        const struct left_out *out = at->thing;
        if (out->other_count > 0) {
            out->note->text = job_format(m->l,
                SAY(m->l, "%s (here and in %zu more places: %s%s)",
                    "%s (здесь и в других местах, ещё %zu: %s%s)"),
                out->note->text, out->other_count, out->others + strlen(", "),
                out->other_count > PLACES_LISTED ? "…" : "");
        }
    }
}

struct news {
    struct place place;
    uint64_t pupil, page;
    size_t counts[OLD_NEWS];
};

void old_count_new(
    struct old_marks *m, struct place place, uint64_t pupil, uint64_t page, enum old_news what)
{
    struct news *news = lookup_first(&m->lookup, LOOKUP_KEY(OLD_NEW, pupil, page));
    if (news == NULL) {
        news = job_array(m->l, 1, sizeof *news);
        *news = (struct news){.place = place, .pupil = pupil, .page = page};
        lookup_add(m->l, &m->lookup, LOOKUP_KEY(OLD_NEW, pupil, page), news);
        lookup_add(m->l, &m->lookup, LOOKUP_KEY(OLD_NEW, 0, 0), news);
    }
    news->counts[what]++;
}

static void name_news(struct old_marks *m)
{
    struct lists *l = m->l;
    LOOKUP_EACH (at, lookup_all(&m->lookup, LOOKUP_KEY(OLD_NEW, 0, 0))) {
        const struct news *news = at->thing;
        struct job_note *note = job_note(l, SECTION_NEW, news->place,
            SAY(l, "%s: marks %zu, absences %zu, final marks %zu",
                "%s: отметок %zu, пропусков %zu, итоговых %zu"),
            holdings_page_name(l, news->page), news->counts[NEW_MARK], news->counts[NEW_ABSENCE],
            news->counts[NEW_FINAL]);
        note->name = holdings_person_name(l, news->pupil);
    }
}

/* ---- for documents/import/ ---- */

bool marks_claims(struct lists *l, const struct sheet *sheet)
{
    return results_claims(l, sheet) || class_tables_claim(l, sheet);
}

bool marks_are_in_files(struct lists *l)
{
    bool found = l->roster->categories != NULL || l->roster->line_items != NULL ||
        l->roster->results != NULL;
    for (size_t i = 0; i < l->book.count && !found; i++) {
        found = marks_claims(l, &l->book.sheets[i]);
    }
    return found;
}

void marks_plan(struct lists *l)
{
    if (l->options.founds || !l->holdings->request.with_old_marks || job_has_faults(l)) {
        return;
    }
    struct old_marks m = {.l = l};
    struct holdings *before = l->holdings;
    l->holdings = school_after_import(&m);
    results_collect(&m);
    class_tables_collect(&m);
    job_take_notes(l);
    if ((m.lessons != NULL || m.finals != NULL || m.excuses != NULL) && first_day_plan(&m)) {
        record_old_marks(&m);
    }
    table_cells_draw(&m);
    count_left_out(&m);
    name_news(&m);
    l->holdings = before;
}
