/* GetRoster: all people of a school and its whole set-up, for imports and for exports. */
#include "journal/facts/days.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/facts/protection.h"
#include "journal/model/contacts.h"
#include "journal/model/pages.h"
#include "journal/model/quote.h"
#include "journal/model/spans.h"
#include "journal/reads/calls.h"
#include "journal/reads/roster_marks.h"
#include "journal/rules/import_turns.h"
#include "journal/rules/imports.h"
#include "journal/rules/records.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define COUNT(array) (sizeof(array) / sizeof *(array))

/* An answer ends after the row with which it passes ANSWER_SIZE. */
enum { ANSWER_SIZE = 1 << 20, KINDS_MAX = 12, TOKEN_SIZE = 48 };

/* The parts of the roster, in order: a kind of row, and the events that are quoted from it. A fact
 * is stored in several rows, but quoted only from this one. */
static const struct part {
    enum fact_row_kind row;
    uint16_t kinds[KINDS_MAX];
} parts[] = {
    {ROW_SCHOOL,
        {KIND(SCHOOL_REGISTERED), KIND(SCHOOL_RENAMED), KIND(UTC_OFFSET_SET),
            KIND(JOURNAL_STARTED)}},
    {ROW_MERGES, {KIND(PERSONS_MERGED)}},
    {ROW_YEARS, {KIND(SCHOOL_YEAR_OPENED), KIND(PERIOD_DEFINED), KIND(YEAR_CLOSED)}},
    {ROW_CALENDAR, {KIND(CALENDAR_DAY_SET), KIND(BELL_SCHEDULE_SET), KIND(CLASS_SHIFT_SET)}},
    {ROW_SUBJECT, {KIND(SUBJECT_DEFINED)}},
    {ROW_CLASS,
        {KIND(CLASS_FORMED), KIND(CLASS_CLOSED), KIND(CLASS_TEACHER_ASSIGNED),
            KIND(CLASS_TEACHER_ENDED)}},
    {ROW_GROUP, {KIND(GROUP_FORMED)}},
    {ROW_PAGE,
        {KIND(PAGE_OPENED), KIND(TEACHING_ASSIGNED), KIND(TEACHING_ENDED), KIND(TIMETABLE_SET),
            KIND(PAGE_SIGNED_OFF)}},
    {ROW_PERSON,
        {KIND(PERSON_REGISTERED), KIND(PERSON_UPDATED), KIND(ROLE_GRANTED), KIND(ROLE_REVOKED),
            KIND(ACTING_HEAD_APPOINTED), KIND(STAFF_DISMISSED), KIND(GUARDIAN_LINKED),
            KIND(GUARDIAN_UNLINKED), KIND(YEAR_DECIDED)}},
    {ROW_PUPIL,
        {KIND(PUPIL_ENROLLED), KIND(PUPIL_MOVED), KIND(PUPIL_LEFT), KIND(GROUP_JOINED),
            KIND(GROUP_LEFT), KIND(INDIVIDUAL_PLAN_SET)}},
    /* The next two kinds of rows are read only if the request has with_old_marks. */
    {ROW_LESSON, {0}},
    {ROW_FINALS, {0}},
    /* A continuation token has an index into this array, so new items go at the end. */
    {ROW_HALF_YEARS, {KIND(HALF_YEAR_MARKS_SET)}},
};

struct roster_answer {
    struct reading *reading;
    struct source *source;
    Zhurnal__V1__GetRosterResponse *out;
    size_t size; /* The encoded size of the answer so far. */
    bool with_old_marks, with_references;
    uint32_t kept_from;
    uint64_t only_year;
    struct fact_list of_year; /* The year's classes, groups and pages. */
    struct span_list enrolments, assignments;
};

/* ---- one year ---- */

static bool is_of_year(const struct roster_answer *a, struct fact_list list)
{
    const struct fact *class = facts_newest_in(&a->source->facts, list, KIND(CLASS_FORMED));
    const struct fact *group = facts_newest_in(&a->source->facts, list, KIND(GROUP_FORMED));
    const struct fact *page = facts_newest_in(&a->source->facts, list, KIND(PAGE_OPENED));
    return (class != NULL && class->class_formed.year == a->only_year) ||
        (group != NULL && group->group.year == a->only_year) ||
        (page != NULL && page->page.year == a->only_year);
}

/* Whether the fact moves a pupil into a class or group of the year, or out of such a group. */
static bool is_move_of_year(const struct roster_answer *a, const struct fact *fact)
{
    const uint64_t id = fact->kind == KIND(GROUP_LEFT) ? fact->move.from : people_entered(fact);
    for (size_t i = 0; id != 0 && i < a->of_year.count; i++) {
        const struct fact *formed = &a->of_year.at[i];
        if ((formed->kind == KIND(CLASS_FORMED) && formed->class_formed.class_id == id) ||
            (formed->kind == KIND(GROUP_FORMED) && formed->group.group == id)) {
            return true;
        }
    }
    return false;
}

static bool year_has_row(
    const struct roster_answer *a, enum fact_row_kind row, struct fact_list list)
{
    bool has = row == ROW_PERSON || is_of_year(a, list);
    for (size_t i = 0; row == ROW_PUPIL && !has && i < list.count; i++) {
        has = is_move_of_year(a, &list.at[i]);
    }
    return has;
}

/* Whether the fact belongs to the requested year. A dismissal always does: it ends assignments. */
static bool year_has_fact(
    const struct roster_answer *a, enum fact_row_kind row, const struct fact *fact)
{
    const bool is_of_group = fact_is_group_move(fact);
    return facts_in_force(&a->source->facts, fact) &&
        (row != ROW_PERSON || fact->kind == KIND(STAFF_DISMISSED)) &&
        (!is_of_group || is_move_of_year(a, fact));
}

/* ---- facts ---- */

static bool part_lists(const struct part *part, uint16_t kind)
{
    bool is_listed = false;
    for (size_t i = 0; i < KINDS_MAX; i++) {
        is_listed = is_listed || part->kinds[i] == kind;
    }
    return is_listed;
}

static bool any_part_lists(uint16_t kind)
{
    bool is_listed = false;
    for (size_t i = 0; i < COUNT(parts); i++) {
        is_listed = is_listed || part_lists(&parts[i], kind);
    }
    return is_listed;
}

static bool is_wanted(
    const struct roster_answer *a, const struct part *part, uint64_t id, const struct fact *fact)
{
    if (a->only_year != 0 && !year_has_fact(a, part->row, fact)) {
        return false;
    }
    const bool is_listed = part_lists(part, fact->kind);
    if (fact->kind == KIND(GUARDIAN_LINKED) || fact->kind == KIND(GUARDIAN_UNLINKED)) {
        return is_listed && fact->guardian.pupil == id;
    }
    if (fact->kind == KIND(HALF_YEAR_MARKS_SET)) { /* Quote only its fact without a subject. */
        return is_listed && fact->course.subject == 0;
    }
    if (fact->kind == KIND(PERSON_REGISTERED) || fact->kind == KIND(PERSON_UPDATED)) {
        const struct fact_row own = {
            .school = a->source->facts.school, .kind = ROW_PERSON, .a = id};
        return is_listed && /* After a merge, skip the names that came from other ids. */
            (!merges_name(&a->source->facts, id) ||
                facts_find(&a->source->facts, &own, fact->index, fact->event) != NULL);
    }
    return is_listed &&
        (fact->kind != KIND(PAGE_SIGNED_OFF) ||
            read_rights_to_all(&a->reading->access, READ_RIGHTS_PAGE));
}

/* A move also ends the groups of the former class. No event records that, so the answer makes up a
 * GroupLeft, with the move as its ref. */
static bool say_group_left(struct source *source, const struct fact *fact, Zhurnal__V1__Fact *quote)
{
    Zhurnal__V1__GroupLeft *left = source_new(source, &zhurnal__v1__group_left__descriptor);
    quote->event = source_new(source, &zhurnal__v1__event__descriptor);
    if (left == NULL || quote->event == NULL) {
        return false;
    }
    left->group = fact->move.from;
    left->pupil = fact->move.pupil;
    quote->event->day = fact->day;
    quote->event->kind_case = KIND(GROUP_LEFT);
    quote->event->group_left = left;
    return true;
}

static Zhurnal__V1__Person *names_said(struct source *source, const struct fact *fact)
{
    Zhurnal__V1__Person *said = source_new(source, &zhurnal__v1__person__descriptor);
    if (said == NULL) {
        return NULL;
    }
    said->surname = source_open_part(source, fact, fact->person.surname);
    said->given_name = source_open_part(source, fact, fact->person.given_name);
    said->patronymic = source_open_part(source, fact, fact->person.patronymic);
    said->birth_date = source_open_part(source, fact, fact->person.birth_date);
    said->phone = source_open_part(source, fact, fact->person.phone);
    said->phone_state = source_part_state(source, fact, fact->person.phone);
    return source->arena->status == STATUS_OK ? said : NULL;
}

static bool add_fact(struct roster_answer *a, const struct fact *fact)
{
    struct source *source = a->source;
    Zhurnal__V1__RosterFact *told = source_new(source, &zhurnal__v1__roster_fact__descriptor);
    Zhurnal__V1__Fact *quote = quote_fact(source, fact,
        fact->kind == KIND(PUPIL_LEFT) &&
            read_rights_to_private(&a->reading->access, fact->move.pupil));
    if (told == NULL || quote == NULL) {
        return false;
    }
    told->fact = quote;
    told->index = fact->index;
    told->author = fact->author;
    told->follows = fact->kind == KIND(GROUP_LEFT) &&
        (quote->event->kind_case == KIND(PUPIL_MOVED) ||
            quote->event->kind_case == KIND(PERSONS_MERGED));
    if (told->follows && !say_group_left(source, fact, quote)) {
        return false;
    }
    if (fact->gone_index != 0) {
        const struct fact by = {.index = fact->gone_index, .event = fact->gone_event};
        told->gone_by = source_ref(source, &by);
    } else if (fact->kind == KIND(PERSON_REGISTERED) || fact->kind == KIND(PERSON_UPDATED)) {
        told->names = names_said(source, fact);
    }
    if (source->arena->status != STATUS_OK) {
        return false;
    }
    a->size += protobuf_c_message_get_packed_size(&told->base);
    return SOURCE_ADD(source, a->out, facts, told);
}

static bool add_span(struct roster_answer *a, struct fact_list row, const struct fact *fact)
{
    const bool is_assignment = dismissals_holder(fact) != 0;
    struct span_list *list = is_assignment ? &a->assignments : &a->enrolments;
    const size_t count = list->n_at;
    const bool ok = is_assignment ? spans_add_assignment(a->source, row, fact, list)
                                  : spans_add_enrolment(a->source, row, fact, list);
    if (ok && list->n_at > count) {
        a->size += protobuf_c_message_get_packed_size(&list->at[count]->base);
    }
    return ok;
}

static bool add_person(struct roster_answer *a, uint64_t id)
{
    struct source_name name;
    Zhurnal__V1__Person *person = source_new(a->source, &zhurnal__v1__person__descriptor);
    if (person == NULL) {
        return false;
    }
    source_name_of(a->source, id, &name);
    person->person = id;
    person->name_state = name.state;
    person->surname = source_text(a->source, name.surname);
    person->given_name = source_text(a->source, name.given_name);
    person->patronymic = source_text(a->source, name.patronymic);
    person->birth_date = source_text(a->source, name.birth_date);
    if (!contacts_read_phone(a->source, person) || a->source->arena->status != STATUS_OK) {
        return false;
    }
    a->size += protobuf_c_message_get_packed_size(&person->base);
    return SOURCE_ADD(a->source, a->out, persons, person);
}

static bool add_id(struct source *source, uint64_t **ids, size_t *count, uint64_t id)
{
    static_assert(sizeof(uint64_t) == sizeof(void *), "source_grow() makes room for a pointer");
    *ids = source_grow(source, *ids, *count);
    if (*ids != NULL) {
        (*ids)[(*count)++] = id;
    }
    return *ids != NULL;
}

/* A page or class cannot be voided while a fact refers to it, and the roster lists only some such
 * facts. This adds one unlisted fact, so that undoing an import knows what it cannot void. */
static bool add_reference(
    struct roster_answer *a, const struct fact_row *row, struct fact_list list)
{
    const struct fact *opened = facts_newest_in(&a->source->facts, list, KIND(PAGE_OPENED));
    const bool is_kept_by_plan = opened != NULL &&
        (a->out->level < LEVEL_OF_SECOND_YEAR ||
            opened->page.owner_kind == ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL);
    FOR_EACH_FACT_IN (fact, &a->source->facts, list, ANY_KIND) {
        if (!any_part_lists(fact->kind) && fact->kind != KIND(WORK_SET) &&
            (fact->kind != KIND(PLAN_SET) || is_kept_by_plan)) {
            return roster_marks_add_reference(a->reading, row, fact, a->out, &a->size);
        }
    }
    return true;
}

/* Adds a fact, such as a lesson's cancellation, that prevents voiding a page without lessons. */
static bool add_reference_of_days(struct roster_answer *a, uint64_t page)
{
    const struct fact *found = NULL;
    struct days days;
    struct fact_list list;
    uint32_t day;
    days_open(&days, &a->source->facts, page, 0, UINT32_MAX);
    while (found == NULL && days_next(&days, &day, &list)) {
        FOR_EACH_FACT_IN (fact, &a->source->facts, list, ANY_KIND) {
            found = days_is_result(fact) ? found : fact;
        }
    }
    const struct fact_row row = {.kind = ROW_PAGE, .a = page};
    const bool ok =
        found == NULL || roster_marks_add_reference(a->reading, &row, found, a->out, &a->size);
    days_close(&days);
    return ok;
}

static bool add_if_taught(struct roster_answer *a, const struct fact *opened)
{
    struct day_span days;
    days_of_year(&a->source->facts, opened->page.year, &days.from, &days.to);
    if (pages_has_lesson(a->source, opened, days)) {
        return add_id(a->source, &a->out->taught_pages, &a->out->n_taught_pages, opened->page.page);
    }
    return !a->with_references || add_reference_of_days(a, opened->page.page);
}

/* Adds the row's wanted facts. Corrected or voided ones may be among them, with `gone_by` set. */
static bool add_row(
    struct roster_answer *a, const struct part *part, uint64_t id, struct fact_list list)
{
    if (a->only_year != 0 && !year_has_row(a, part->row, list)) {
        return true;
    }
    bool ok = a->only_year == 0 ||
        facts_newest_in(&a->source->facts, list, KIND(PLAN_SET)) == NULL ||
        add_id(a->source, &a->out->planned_pages, &a->out->n_planned_pages, id);
    for (size_t i = 0; ok && i < list.count; i++) {
        ok = !is_wanted(a, part, id, &list.at[i]) ||
            (add_fact(a, &list.at[i]) && add_span(a, list, &list.at[i]));
    }
    if (ok && part->row == ROW_PERSON && a->only_year == 0 &&
        facts_newest_in(&a->source->facts, list, KIND(PERSON_REGISTERED)) != NULL) {
        return add_person(a, id);
    }
    if (ok && a->with_references && (part->row == ROW_PAGE || part->row == ROW_CLASS)) {
        ok = add_reference(a, &(struct fact_row){.kind = part->row, .a = id}, list);
    }
    const struct fact *opened =
        part->row == ROW_PAGE ? facts_newest_in(&a->source->facts, list, KIND(PAGE_OPENED)) : NULL;
    return ok && (opened == NULL || add_if_taught(a, opened));
}

/* Adds the rows of parts[number] from id `from` on. A full answer gets a continuation token. */
static bool add_part(struct roster_answer *a, size_t number, uint64_t from)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    facts_walk_open(&walk, &a->source->facts, parts[number].row, 0, 0);
    row =
        (struct fact_row){.school = a->source->facts.school, .kind = parts[number].row, .a = from};
    bool has_row = from != 0 ? facts_walk_seek(&walk, &row) && facts_walk_read(&walk, &list)
                             : facts_walk_next(&walk, &row, &list);
    /* A continuation token has only row.a, so all rows with one `a` must go into one answer. */
    struct arena_mark mark = arena_mark(a->source->arena);
    for (uint64_t last = 0; ok && has_row && (a->size < ANSWER_SIZE || row.a == last);) {
        const size_t size = a->size;
        last = row.a;
        ok = add_row(a, &parts[number], row.a, list) &&
            (!a->with_old_marks ||
                roster_marks_add(a->reading, a->kept_from, &row, list, a->out, &a->size));
        /* The lessons of many years would fill the arena, so rows that add nothing are freed. */
        if (ok && row.kind == ROW_LESSON && a->size == size) {
            arena_return(a->source->arena, &mark);
        }
        mark = arena_mark(a->source->arena);
        has_row = facts_walk_next(&walk, &row, &list);
    }
    facts_walk_close(&walk);
    if (ok && has_row) {
        char token[TOKEN_SIZE];
        (void)snprintf(token, sizeof token, "%zu-%" PRIu64, number, row.a);
        a->out->next_token = source_copy(a->source, token);
        ok = a->out->next_token != NULL;
    }
    return ok;
}

/* ---- who has records ---- */

static int by_person(const void *key, const void *item)
{
    const uint64_t person = *(const uint64_t *)key;
    const uint64_t other = (*(Zhurnal__V1__PersonRecords *const *)item)->person;
    return (person > other) - (person < other);
}

static Zhurnal__V1__PersonRecords *records_of(const struct roster_answer *a, uint64_t person)
{
    Zhurnal__V1__PersonRecords **found =
        bsearch(&person, a->out->records, a->out->n_records, sizeof *a->out->records, by_person);
    return found != NULL ? *found : NULL;
}

static uint64_t pupil_of_record(const struct fact *fact)
{
    switch (fact->kind) {
    case KIND(MARK_SET):
        return fact->mark.pupil;
    case KIND(ATTENDANCE_TAKEN):
        return fact->attendance.pupil;
    case KIND(COMMENT_ADDED):
        return fact->text.pupil;
    case KIND(HOMEWORK_HANDED_IN):
        return fact->handed_in.pupil;
    case KIND(FINAL_MARK_SET):
    case KIND(MARKS_BROUGHT):
        return fact->final.pupil;
    default:
        return 0;
    }
}

/* Notes who has records, and who has written any, even a voided one. Each row is freed after use,
 * because the lessons of many years would fill the arena. */
static void note_records(struct roster_answer *a, enum fact_row_kind kind)
{
    struct facts *facts = &a->source->facts;
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    facts_walk_open(&walk, facts, kind, 0, 0);
    walk.as_stored = true; /* Applying merges would cache rows in memory that is freed below. */
    (void)merges_exist(facts);
    const struct arena_mark mark = arena_mark(a->source->arena);
    while (facts_walk_next(&walk, &row, &list)) {
        FOR_EACH_FACT_WITH_HISTORY (fact, list) {
            Zhurnal__V1__PersonRecords *about = facts_in_force(facts, fact)
                ? records_of(a, merges_kept(facts, pupil_of_record(fact)))
                : NULL;
            Zhurnal__V1__PersonRecords *by =
                records_of(a, merges_kept(facts, kind == ROW_MESSAGES ? row.a : fact->author));
            if (about != NULL && about->last_index < fact->index) {
                about->last_index = fact->index;
            }
            if (by != NULL) {
                by->has_acted = true;
            }
        }
        arena_return(a->source->arena, &mark);
    }
    facts_walk_close(&walk);
}

/* Whether the person has an assignment that the roster does not list, such as a substitution. The
 * client knows the listed ones, and may void them. */
static bool has_unlisted_assignment(struct facts *facts, struct fact_list person)
{
    FOR_EACH_FACT_WITH_HISTORY (fact, person) {
        const enum event_tie tie = event_table_tie(fact);
        if ((tie == PERSONS_ROLE || (tie == PERSONS_ASSIGNMENT && facts_in_force(facts, fact))) &&
            !any_part_lists(fact->kind)) {
            return true;
        }
    }
    return false;
}

static bool add_records(struct roster_answer *a)
{
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    bool ok = true;
    facts_walk_open(&walk, &a->source->facts, ROW_PERSON, 0, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) { /* The rows come sorted by id. */
        Zhurnal__V1__PersonRecords *records =
            source_new(a->source, &zhurnal__v1__person_records__descriptor);
        ok = SOURCE_ADD(a->source, a->out, records, records);
        if (ok) {
            records->person = row.a;
            records->has_acted = records_keep_person(&a->source->facts, row.a) ||
                has_unlisted_assignment(&a->source->facts, list);
        }
    }
    facts_walk_close(&walk);
    if (ok && a->out->n_records > 0) {
        note_records(a, ROW_PAGE);
        note_records(a, ROW_LESSON);
        note_records(a, ROW_FINALS);
        note_records(a, ROW_MESSAGES);
    }
    return ok;
}

/* ---- what only the head may change under two-factor sign-in ---- */

static bool add_left_to_head(struct roster_answer *a)
{
    struct facts *facts = &a->source->facts;
    struct facts_walk walk;
    struct fact_row row;
    struct fact_list list;
    if (a->only_year != 0 || !protection_holds(facts, a->out->today)) {
        return true;
    }
    Zhurnal__V1__LeftToHead *left = source_new(a->source, &zhurnal__v1__left_to_head__descriptor);
    bool ok = left != NULL;
    a->out->left_to_head = left;
    facts_walk_open(&walk, facts, ROW_PERSON, 0, 0);
    while (ok && facts_walk_next(&walk, &row, &list)) {
        ok = (people_rank_from(facts, row.a, a->out->today) == RANK_OF_OTHERS ||
                 add_id(a->source, &left->office, &left->n_office, row.a)) &&
            (!records_has_marks(facts, row.a, 0) ||
                add_id(a->source, &left->pupils_with_marks, &left->n_pupils_with_marks, row.a));
    }
    facts_walk_close(&walk);
    return ok;
}

/* ---- the call ---- */

/* The token is the number of the part, a hyphen, and the id of the next row. */
static bool read_token(const char *token, size_t *number, uint64_t *from)
{
    char *end;
    *number = strtoul(token, &end, 10);
    *from = *end == '-' ? strtoull(end + 1, &end, 10) : 0;
    return *end == '\0' && *number < COUNT(parts);
}

static bool add_last_import(struct roster_answer *a)
{
    uint8_t *id = arena_alloc(a->source->arena, ENTRY_ID_SIZE);
    if (id != NULL && a->out->level >= LEVEL_OF_SECOND_YEAR) {
        import_turns_last_entry(&a->source->facts, id);
        a->out->last_load = (ProtobufCBinaryData){.data = id, .len = ENTRY_ID_SIZE};
    }
    return id != NULL;
}

int reads_get_roster(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__GetRosterRequest *asked = request;
    struct roster_answer a = {.reading = reading, .source = &reading->source, .out = reply};
    size_t number;
    uint64_t from;
    if (!read_rights_to_all(&reading->access, READ_RIGHTS_ROSTER)) {
        return reading_refuse(reading);
    }
    if (!read_token(asked->token, &number, &from)) {
        return error_set(
            reading->err, STATUS_INVALID, "this is not a token of GetRoster: begin without one");
    }
    a.out->level = journal_progress(a.source->reader->views, a.source->reader->journal).level;
    a.out->known_level = JOURNAL_LEVEL_MAX;
    a.out->today = reading->access.today;
    a.with_old_marks = asked->with_old_marks;
    a.with_references =
        asked->with_records && read_rights_to_all(&reading->access, READ_RIGHTS_PAGE);
    a.only_year = asked->only_year;
    if (a.only_year != 0) {
        a.of_year = facts_with_history(&a.source->facts, ROW_NAMED_BY, a.only_year, 0);
    }
    a.kept_from = imports_kept_from(&a.source->facts);
    bool ok = add_last_import(&a) &&
        (asked->token[0] != '\0' ||
            (add_left_to_head(&a) && (!asked->with_records || add_records(&a))));
    for (; ok && number < COUNT(parts) && a.out->next_token[0] == '\0'; number++, from = 0) {
        const bool is_of_marks = parts[number].row == ROW_LESSON || parts[number].row == ROW_FINALS;
        ok = (is_of_marks && !a.with_old_marks) || add_part(&a, number, from);
    }
    a.out->stays = a.enrolments.at;
    a.out->n_stays = a.enrolments.n_at;
    a.out->posts = a.assignments.at;
    a.out->n_posts = a.assignments.n_at;
    return ok ? STATUS_OK : reading_no_memory(reading);
}
