/* The export about a person, held against the contract and against whole schools. So an event that
 * is added later cannot be forgotten. */
#include "journal/entry/entry.h"
#include "journal/entry/form.h"
#include "journal/person/said.h"
#include "journal/person/wording.h"
#include "proto/short_names.h"
#include "tests/lib/person_fixture.h"
#include "tests/lib/test.h"
#include "tests/lib/year.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { FIRST_KIND = 100, NAME_SIZE = 200 };

static const ProtobufCMessageDescriptor *const EVENT = &zhurnal__v1__event__descriptor;

static int set_up(void **state)
{
    return rules_set_up(state);
}

static int tear_down(void **state)
{
    return rules_tear_down(state);
}

/* ---- the contract ---- */

static bool is_nested(const ProtobufCFieldDescriptor *field)
{
    return field->type == PROTOBUF_C_TYPE_MESSAGE &&
        field->descriptor != &zhurnal__v1__event_ref__descriptor &&
        field->descriptor != &zhurnal__v1__mark__descriptor;
}

static bool is_part(const ProtobufCFieldDescriptor *field)
{
    return strstr(field->name, "_part") != NULL;
}

/* The ids of things. Every other id is taken for that of a person, until it is listed here. */
static bool is_person(const ProtobufCFieldDescriptor *field)
{
    static const char things[] =
        " school year period class_id class_ids from_class to_class group "
        "subject subjects page pages held_page lesson due_lesson work remark node "
        "session browser nonce deliverer division carrier ";
    char word[NAME_SIZE];
    snprintf(word, sizeof word, " %s ", field->name);
    return field->type == PROTOBUF_C_TYPE_FIXED64 && strstr(things, word) == NULL;
}

static bool can_be_personal(const ProtobufCMessageDescriptor *type)
{
    bool can = false;
    for (unsigned i = 0; i < type->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        can |= is_person(field) || is_part(field) ||
            field->descriptor == &zhurnal__v1__event_ref__descriptor ||
            (is_nested(field) && can_be_personal(field->descriptor));
    }
    return can;
}

static void check_words(const ProtobufCEnumDescriptor *type)
{
    for (unsigned i = 0; i < type->n_values; i++) {
        if (type->values[i].value != 0 && wording_of_enum(type, type->values[i].value)[0] == '\0') {
            fail_msg("wording.c has no word for %s", type->values[i].name);
        }
    }
}

static void check_fields(const ProtobufCMessageDescriptor *type)
{
    for (unsigned i = 0; i < type->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        const struct wording_field *row = wording_of_field(type, field);
        if (row == NULL) {
            fail_msg("wording.c has no row for %s.%s", type->short_name, field->name);
            return;
        }
        enum wording_form form = row->form;
        bool names = form == WORDING_PERSON || form == WORDING_GUARDIAN || form == WORDING_STAFF;
        bool fits = form == WORDING_LEFT_OUT
            ? row->label[0] != '\0' && !is_person(field)
            : names == is_person(field) && is_nested(field) == (form == WORDING_NESTED) &&
                is_part(field) == (form == WORDING_PART || form == WORDING_REASON_PART) &&
                (field->type == PROTOBUF_C_TYPE_STRING) == (form == WORDING_STRING) &&
                (field->type == PROTOBUF_C_TYPE_ENUM) == (form == WORDING_ENUM) &&
                (field->descriptor == &zhurnal__v1__mark__descriptor) == (form == WORDING_MARK) &&
                field->type != PROTOBUF_C_TYPE_BYTES;
        if (!fits) {
            fail_msg("the row of %s.%s in wording.c does not fit", type->short_name, field->name);
        }
        if (form == WORDING_NESTED) {
            check_fields(field->descriptor);
        } else if (form == WORDING_ENUM) {
            check_words(field->descriptor);
        }
    }
}

static void every_kind_that_can_be_about_a_person_is_worded(void **state)
{
    (void)state;
    for (unsigned i = 0; i < EVENT->n_fields; i++) {
        const ProtobufCFieldDescriptor *kind = &EVENT->fields[i];
        bool has_section = kind->id >= FIRST_KIND && wording_section(kind->id) != 0;
        if (kind->id < FIRST_KIND || (!has_section && !can_be_personal(kind->descriptor))) {
            continue;
        }
        if (!has_section && kind->id != KIND(ENTRY_CORRECTED) && kind->id != KIND(ENTRY_VOIDED)) {
            fail_msg("wording.c has no section for %s", kind->name);
        }
        check_fields(kind->descriptor);
    }
}

/* Gives the field one value, and returns where that stands. */
static void *make_room(
    struct school_draft *draft, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    char *base = (char *)message;
    if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        memcpy(base + field->quantifier_offset, &field->id, sizeof field->id);
    }
    if (field->label != PROTOBUF_C_LABEL_REPEATED) {
        return base + field->offset;
    }
    void *list = draft_alloc(draft, sizeof(uint64_t));
    memcpy(base + field->offset, (void *)&list, sizeof list);
    memcpy(base + field->quantifier_offset, &(size_t){1}, sizeof(size_t));
    return list;
}

static void find_last(void *arg, const Zhurnal__V1__ExportPersonResponse *answer)
{
    uint64_t *last = arg;
    for (size_t i = 0; i < answer->n_items; i++) {
        *last = answer->items[i]->event != 0 ? answer->items[i]->index : *last;
    }
}

/* The event has this one field, in the message `outer` if that is not NULL. Most such entries are
 * refused, and the export has refused entries too. */
static void try_field(struct rules_fixture *f, const ProtobufCFieldDescriptor *kind,
    const ProtobufCFieldDescriptor *outer, const ProtobufCFieldDescriptor *field)
{
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(TECH), MONDAY);
    ProtobufCMessage *message =
        draft_add(draft, kind->descriptor, (Zhurnal__V1__Event__KindCase)kind->id);
    if (outer != NULL) {
        ProtobufCMessage *inner = draft_message(draft, outer->descriptor);
        memcpy(make_room(draft, message, outer), (void *)&inner, sizeof(void *));
        message = inner;
    }
    memcpy(make_room(draft, message, field), &(uint64_t){VERA}, sizeof(uint64_t));
    (void)rules_end(f);
    for (uint64_t person = BORIS; person <= VERA; person++) {
        uint64_t last = 0;
        assert_int_equal(person_export(&f->ledger, &f->journal,
                             (struct person_asked){.person = person}, find_last, &last),
            STATUS_OK);
        if ((last == f->ledger.last) != (person == VERA)) {
            fail_msg("%s.%s is %s", kind->name, field->name,
                person == VERA ? "not exported" : "in the export about somebody else");
        }
    }
}

static void try_inner_fields(struct rules_fixture *f, const ProtobufCFieldDescriptor *kind,
    const ProtobufCFieldDescriptor *outer)
{
    const ProtobufCMessageDescriptor *inner = outer->descriptor;
    for (unsigned i = 0; i < inner->n_fields; i++) {
        if (is_person(&inner->fields[i])) {
            try_field(f, kind, outer, &inner->fields[i]);
        }
    }
}

static void every_field_that_names_a_person_brings_its_event_into_his_export(void **state)
{
    unsigned count = 0;
    for (unsigned i = 0; i < EVENT->n_fields; i++) {
        const ProtobufCFieldDescriptor *kind = &EVENT->fields[i];
        const ProtobufCMessageDescriptor *type = kind->descriptor;
        for (unsigned k = 0; kind->id >= FIRST_KIND && k < type->n_fields; k++) {
            const ProtobufCFieldDescriptor *field = &type->fields[k];
            if (is_person(field)) {
                try_field(*state, kind, NULL, field);
                count++;
            }
            if (is_nested(field)) {
                try_inner_fields(*state, kind, field);
            }
        }
    }
    assert_true(count >= 40);
}

/* ---- a generated school ---- */

enum { PERSONS_MAX = 400, ITEMS_MAX = 20000, EVENT_BITS = 10, BATCH = 1000 };

struct search {
    struct year year;
    struct journal journal;
    struct {
        uint64_t id, child; /* child is the pupil himself, or the guardian's. 0: of the staff. */
        char name[NAME_SIZE];
    } persons[PERSONS_MAX];
    size_t count;
    uint64_t pupil, guardian;
    uint64_t items[ITEMS_MAX];
    size_t item_count;
    char *text; /* All texts of the export. */
    size_t text_size;
    FILE *out;
    unsigned events, texts; /* So many were looked for. */
};

typedef void (*event_cb)(struct search *s, uint64_t index, const struct entry *entry, size_t k);

static void each_event(struct search *s, event_cb each)
{
    struct log_reader log;
    struct record record;
    struct entry entry;
    struct arena arena;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    log_reader_open(&log, &s->year.ledger.log);
    for (uint64_t index = 1; index <= s->year.ledger.last; index++) {
        assert_true(log_read(&log, index, &record));
        bool is_entry = record_is_entry(record.kind) &&
            entry_decode(record.payload, &arena, &entry) == STATUS_OK;
        for (size_t k = 0; is_entry && k < entry.draft->n_events; k++) {
            each(s, index, &entry, k);
        }
        arena_reuse(&arena);
    }
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    arena_reset(&arena);
}

static void set_child(struct search *s, uint64_t person, uint64_t child)
{
    for (size_t i = 0; i < s->count; i++) {
        s->persons[i].child = s->persons[i].id == person ? child : s->persons[i].child;
    }
}

static void note_person(struct search *s, uint64_t index, const struct entry *entry, size_t k)
{
    const Zhurnal__V1__Event *event = entry->draft->events[k];
    (void)index;
    if (event->kind_case == KIND(PERSON_REGISTERED)) {
        const Zhurnal__V1__PersonRegistered *person = event->person_registered;
        struct arena arena;
        size_t count;
        arena_init(&arena, JOURNAL_ARENA_LIMIT);
        const struct bytes *parts = entry_parts(entry->payload, &arena, &count);
        assert_true(parts != NULL && s->count < PERSONS_MAX);
        const struct bytes surname = parts[person->surname_part - 1];
        const struct bytes given = parts[person->given_name_part - 1];
        s->persons[s->count].id = person->person;
        snprintf(s->persons[s->count++].name, NAME_SIZE, "%.*s %.*s", (int)surname.size,
            (const char *)surname.data, (int)given.size, (const char *)given.data);
        arena_reset(&arena);
    } else if (event->kind_case == KIND(PUPIL_ENROLLED)) {
        set_child(s, event->pupil_enrolled->pupil, event->pupil_enrolled->pupil);
    } else if (event->kind_case == KIND(GUARDIAN_LINKED)) {
        set_child(s, event->guardian_linked->guardian, event->guardian_linked->pupil);
    }
}

static bool is_other_family(const struct search *s, uint64_t id)
{
    bool found = false;
    for (size_t i = 0; i < s->count && !found; i++) {
        found = s->persons[i].id == id && s->persons[i].child != 0;
    }
    return found && id != s->pupil && id != s->guardian;
}

static void take_items(void *arg, const Zhurnal__V1__ExportPersonResponse *answer)
{
    struct search *s = arg;
    for (size_t i = 0; i < answer->n_items; i++) {
        const Zhurnal__V1__PersonItem *item = answer->items[i];
        assert_true(s->item_count < ITEMS_MAX);
        s->items[s->item_count++] = item->index << EVENT_BITS | item->event;
        (void)fprintf(s->out, "%s\n%s\n", item->author, item->subject_name);
        for (size_t k = 0; k < item->n_details; k++) {
            (void)fprintf(s->out, "<%" PRIu64 ">%s\n", item->index, item->details[k]->text);
        }
    }
}

static bool has_item(const struct search *s, uint64_t index, size_t k)
{
    bool found = false;
    for (size_t i = 0; i < s->item_count && !found; i++) {
        found = s->items[i] == (index << EVENT_BITS | (k + 1));
    }
    return found;
}

struct naming {
    bool pupil, others;
};

static void find_names(const struct search *s, const ProtobufCMessage *message, struct naming *n)
{
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        const struct values values = values_of(message, field);
        for (size_t k = 0; k < values.count; k++) {
            if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
                find_names(s, values_pointer(values, k), n);
            } else if (field->type == PROTOBUF_C_TYPE_FIXED64 && form_names_a_person(field)) {
                n->pupil |= values_number(values, k) == s->pupil;
                n->others |= is_other_family(s, values_number(values, k));
            }
        }
    }
}

/* Texts come from templates, so a text counts only where it stands with its own entry. */
static bool has_text(const struct search *s, uint64_t index, struct bytes text)
{
    char wanted[4096];
    snprintf(wanted, sizeof wanted, "<%" PRIu64 ">%.*s\n", index, (int)text.size,
        (const char *)text.data);
    const char *born = (const char *)text.data;
    if (text.size == strlen("YYYY-MM-DD") && born[4] == '-' && born[7] == '-') {
        snprintf(wanted, sizeof wanted, "<%" PRIu64 ">%.2s.%.2s.%.4s\n", index, born + 8, born + 5,
            born);
    }
    return strstr(s->text, wanted) != NULL;
}

static void check_texts(struct search *s, uint64_t index, const struct entry *entry)
{
    struct arena arena;
    size_t count;
    const struct said said = {.payload = entry->payload};
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    const struct bytes *parts = entry_parts(entry->payload, &arena, &count);
    assert_non_null(parts);
    for (uint32_t i = 0; i < count; i++) {
        uint64_t subject = said_subject(&said, i + 1);
        bool is_also_his = false;
        for (uint32_t k = 0; k < count && !is_also_his; k++) {
            is_also_his = bytes_equal(parts[k], parts[i]) && said_subject(&said, k + 1) == s->pupil;
        }
        if (subject == s->pupil || (is_other_family(s, subject) && !is_also_his)) {
            assert_int_equal(has_text(s, index, parts[i]), subject == s->pupil);
            s->texts += subject == s->pupil;
        }
    }
    arena_reset(&arena);
}

static void check_event(struct search *s, uint64_t index, const struct entry *entry, size_t k)
{
    const Zhurnal__V1__Event *event = entry->draft->events[k];
    struct naming naming = {0};
    find_names(s, &event->base, &naming);
    bool is_foreign =
        (entry->draft->actor != NULL && is_other_family(s, entry->draft->actor->person)) ||
        (event->kind_case == KIND(GUARDIAN_LINKED) && naming.others);
    /* A corrected roll call has an item only if it changes his part: see test_person.c. */
    bool may_be_either = event->kind_case == KIND(ATTENDANCE_TAKEN) && event->replaces != NULL;
    if (!may_be_either && (naming.pupil || naming.others || is_foreign) &&
        has_item(s, index, k) != (naming.pupil && !is_foreign)) {
        fail_msg("event %zu of entry %" PRIu64 ", of kind %d", k + 1, index, (int)event->kind_case);
    }
    s->events += naming.pupil;
    if (k == 0 && entry_has_parts(entry->payload)) {
        check_texts(s, index, entry);
    }
}

/* A namesake of a teacher, of the pupil or of his guardian proves nothing. */
static void check_names(const struct search *s)
{
    for (size_t i = 0; i < s->count; i++) {
        char id[NAME_SIZE];
        bool has_namesake = false;
        for (size_t k = 0; k < s->count; k++) {
            has_namesake |= !is_other_family(s, s->persons[k].id) &&
                strstr(s->persons[k].name, s->persons[i].name) != NULL;
        }
        snprintf(id, sizeof id, "%" PRIu64, s->persons[i].id);
        assert_null(strstr(s->text, id));
        assert_true(has_namesake || strstr(s->text, s->persons[i].name) == NULL);
    }
}

static void search_export(struct search *s, uint64_t pupil, uint64_t guardian)
{
    s->pupil = pupil;
    s->guardian = guardian;
    s->item_count = s->events = s->texts = 0;
    s->out = open_memstream(&s->text, &s->text_size);
    assert_non_null(s->out);
    assert_int_equal(
        person_export(&s->year.ledger, &s->journal,
            (struct person_asked){0, pupil, guardian, school_id(s->year.school)}, take_items, s),
        STATUS_OK);
    assert_int_equal(fclose(s->out), 0);
    each_event(s, check_event);
    check_names(s);
    assert_true(s->events > 100 && s->texts >= 3);
    free(s->text);
}

static void a_year_of_a_school_gives_all_about_the_child_and_nothing_about_others(void **state)
{
    static const unsigned class_sizes[] = {12, 6};
    const struct school_options options = {.seed = 5,
        .grade_from = 5,
        .grade_to = 6,
        .class_sizes = class_sizes,
        .day = 20260901,
        .utc_offset_minutes = 180};
    struct search *s = calloc(1, sizeof *s);
    (void)state;
    assert_non_null(s);
    year_write(&s->year, &options, JOURNAL_LEVEL_MAX);
    (void)ledger_open_journal(&s->year.ledger, &s->journal, "views");
    assert_int_equal(
        ledger_apply(&s->year.ledger, &s->journal, s->year.ledger.last, BATCH), STATUS_OK);
    each_event(s, note_person);
    unsigned searched = 0;
    for (size_t i = 0; i < s->count && searched < 4; i++) {
        if (s->persons[i].child != 0 && s->persons[i].child != s->persons[i].id) {
            search_export(s, s->persons[i].child, searched++ < 3 ? s->persons[i].id : 0);
        }
    }
    assert_int_equal(searched, 4);
    journal_close(&s->journal, false);
    year_close(&s->year);
    free(s);
}

/* ---- ten years ---- */

enum { YEARS = 10, DAYS = 20, LESSONS = 6, MONTHS = 8 };

static void open_year(struct rules_fixture *f, int n, uint32_t first)
{
    int year = 5000 + 10 * n;
    rules_wait_until(f, first, AT(7, 0));
    STORY(f, DEPUTY, first,
        "{'school_year_opened': {'year': %d, 'first_day': %u, 'last_day': %u, 'week_days': 6}},"
        "{'class_formed': {'class_id': %d, 'year': %d, 'grade': %d, 'letter': 'А'}},"
        "{'page_opened': {'page': %d, 'class_id': %d, 'subject': 120, 'year': %d}},"
        "{'teaching_assigned': {'teacher': 21, 'page': %d, 'from_day': %u}}",
        year, first, first + 9630, year + 1, year, n + 1, year + 2, year + 1, year, year + 2,
        first);
    rules_move_pupil(f, ANNA, n == 1 ? CLASS : (uint64_t)year - 9, (uint64_t)year + 1, first);
}

/* Each lesson has a mark: several times as many as a real pupil gets. */
static void teach_month(struct rules_fixture *f, uint64_t page, uint32_t month)
{
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), month + 1);
    for (uint32_t i = 0; i < DAYS * LESSONS; i++) {
        draft->day = month + 1 + i / LESSONS;
        Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
        held->lesson = (uint64_t)draft->day * LESSONS + i % LESSONS;
        held->page = page;
        held->slot = 1 + i % LESSONS;
        rules_add_mark(draft, ANNA, 5)->lesson = held->lesson;
    }
    if (rules_end_at(f, month + DAYS, AT(15, 0)) != 0) {
        fail_msg("%s", f->sentence);
    }
}

struct counted {
    unsigned answers, marks;
    uint64_t last;
};

static void count_marks(void *arg, const Zhurnal__V1__ExportPersonResponse *answer)
{
    struct counted *counted = arg;
    counted->answers++;
    for (size_t i = 0; i < answer->n_items; i++) {
        const Zhurnal__V1__PersonItem *item = answer->items[i];
        uint64_t place = item->index << EVENT_BITS | item->event;
        assert_true(place > counted->last);
        counted->last = place;
        counted->marks += strcmp(item->kind, "MarkSet") == 0;
    }
}

static void ten_years_come_in_several_answers_and_each_mark_once(void **state)
{
    static const uint32_t months[MONTHS] = {900, 1000, 1100, 1200, 10100, 10200, 10300, 10400};
    struct rules_fixture *f = *state;
    struct counted counted = {0};
    for (int n = 1; n <= YEARS; n++) {
        uint32_t year = (2026 + (uint32_t)n) * 10000;
        open_year(f, n, year + 901);
        for (size_t i = 0; i < MONTHS; i++) {
            teach_month(f, 5002 + 10 * (uint64_t)n, year + months[i]);
        }
    }
    assert_int_equal(person_export(&f->ledger, &f->journal,
                         (struct person_asked){HEAD, ANNA, GUARDIAN, 0}, count_marks, &counted),
        STATUS_OK);
    assert_int_equal(counted.marks, YEARS * MONTHS * DAYS * LESSONS);
    assert_true(counted.answers > 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_kind_that_can_be_about_a_person_is_worded),
        TEST_WITH_FIXTURE(every_field_that_names_a_person_brings_its_event_into_his_export),
        cmocka_unit_test(a_year_of_a_school_gives_all_about_the_child_and_nothing_about_others),
        TEST_WITH_FIXTURE(ten_years_come_in_several_answers_and_each_mark_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
