/* Files in homework, as the log knows them: who uploads and reads, the quota, and how long a file
 * is needed. Seeded histories are compared with a model that keeps plain lists. */
#include "base/civil_day.h"
#include "journal/model/attachments.h"
#include "journal/model/file_keeping.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"
#include "tests/lib/random.h"
#include "tests/lib/rules_fixture.h"
#include "tests/lib/test.h"
#include <zhurnal/v1/file.pb-c.h>

#include <limits.h>

#define SLIP   ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP
#define DAY_MS (24 * AT(1, 0))

/* A file is known by a number from 1 on, which fills its hash and is its size. */
enum { FILES = 3, QUOTA = 100, OTHER_LESSON = LESSON + 1, NEWCOMER = 44, YEAR_END = 20270531 };

static ProtobufCBinaryData hash_of(unsigned file)
{
    static uint8_t hashes[UINT8_MAX][SHA256_SIZE];
    return (ProtobufCBinaryData){
        .data = memset(hashes[file], (int)file, SHA256_SIZE), .len = SHA256_SIZE};
}

/* ---- asking ---- */

static struct {
    unsigned file;
    int upload, open;
    struct error err; /* Of open. */
    struct file_state state;
    struct file_use use;
    int64_t until_ms;
} seen;

static int look(struct reading *reading, const void *request, void *reply)
{
    struct stored_file file;
    const char *name;
    (void)request, (void)reply;
    seen.upload = attachments_check_upload(reading);
    seen.err = *reading->err = (struct error){0};
    seen.open = attachments_open(reading, hash_of(seen.file).data, &file, &name);
    seen.err = *reading->err;
    seen.state = file_rows_state(&reading->source.facts, hash_of(seen.file).data);
    seen.use = file_rows_use(&reading->source.facts);
    seen.until_ms = file_keeping_need(&reading->source, &seen.state).until_ms;
    return STATUS_OK;
}

static int call(struct rules_fixture *f, reading_cb reading, uint64_t person, uint32_t skip,
    const Zhurnal__V1__ListFilesResponse **reply)
{
    Zhurnal__V1__ListFilesRequest request = ZHURNAL__V1__LIST_FILES_REQUEST__INIT;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    struct error err;
    actor.person = person;
    request.actor = &actor;
    request.school = LEDGER_SCHOOL;
    request.skip = skip;
    const struct ledger_call asked = {.caller = &ledger_front_end,
        .reading = reading,
        .request = &request.base,
        .reply = &zhurnal__v1__list_files_response__descriptor};
    arena_reset(&f->arena);
    return ledger_read(
        &f->ledger, &f->journal, &asked, &f->arena, (const ProtobufCMessage **)reply, &err);
}

/* Fills `seen`, and returns what GetFile would. */
static int open_as(struct rules_fixture *f, uint64_t person, unsigned file)
{
    const Zhurnal__V1__ListFilesResponse *reply;
    seen.file = file;
    assert_int_equal(call(f, look, person, 0, &reply), STATUS_OK);
    return seen.open;
}

/* ---- recording ---- */

static enum rule store(
    struct rules_fixture *f, unsigned file, uint64_t uploader, uint64_t generation)
{
    struct school_draft *draft = ledger_begin(&f->ledger, MONDAY);
    Zhurnal__V1__FileStored *stored = DRAFT_ADD(draft, file_stored, FILE_STORED);
    stored->sha256 = hash_of(file);
    stored->size = file;
    stored->uploader = uploader;
    stored->generation = generation;
    stored->quota_bytes = QUOTA;
    return rules_end_as(f, &ledger_node);
}

static void upload(struct rules_fixture *f, unsigned file, uint64_t uploader)
{
    (void)open_as(f, uploader, file);
    assert_int_equal(store(f, file, uploader, seen.state.file.generation), 0);
}

/* seen_index 0: the head deletes it. */
static enum rule delete_file(struct rules_fixture *f, unsigned file, uint64_t seen_index)
{
    struct school_draft *draft = seen_index != 0 ? ledger_begin(&f->ledger, MONDAY)
                                                 : rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__FileDeleted *deleted = DRAFT_ADD(draft, file_deleted, FILE_DELETED);
    deleted->sha256 = hash_of(file);
    deleted->seen_index = seen_index;
    return seen_index != 0 ? rules_end_as(f, &ledger_node) : rules_end(f);
}

struct saying {
    uint64_t teacher, lesson, only;
    unsigned files; /* A bit for each: 1 << file. */
    const struct rules_event *replaces;
};

static enum rule try_to_set(struct rules_fixture *f, struct saying s)
{
    struct school_draft *draft = rules_begin(f, s.teacher, ROLE(SUBJECT_TEACHER), MONDAY);
    rules_set_homework(draft, s.only != 0 ? "" : "§ 13", s.only);
    Zhurnal__V1__HomeworkSet *set = draft->events[0]->homework_set;
    set->lesson = s.lesson;
    set->attachments = draft_alloc(draft, FILES * sizeof(void *));
    for (unsigned file = 1; file <= FILES; file++) {
        if ((s.files >> file & 1) != 0) {
            Zhurnal__V1__Attachment *named =
                draft_message(draft, &zhurnal__v1__attachment__descriptor);
            named->name = draft_text(draft, "задачи.pdf");
            named->sha256 = hash_of(file);
            set->attachments[set->n_attachments++] = named;
        }
    }
    if (s.replaces != NULL) {
        rules_replace(draft, s.replaces, SLIP);
    }
    return rules_end(f);
}

static struct rules_event set(struct rules_fixture *f, struct saying s)
{
    assert_int_equal(try_to_set(f, s), 0);
    return rules_event(f, 1);
}

static enum rule take_back(
    struct rules_fixture *f, uint64_t teacher, const struct rules_event *event)
{
    rules_void(rules_begin(f, teacher, ROLE(SUBJECT_TEACHER), MONDAY), event, SLIP);
    return rules_end(f);
}

static enum rule correct_text(
    struct rules_fixture *f, uint64_t teacher, const struct rules_event *event)
{
    struct school_draft *draft = rules_begin(f, teacher, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__EntryCorrected *corrected = DRAFT_ADD(draft, entry_corrected, ENTRY_CORRECTED);
    corrected->ref = rules_ref(draft, event);
    corrected->reason = SLIP;
    corrected->value_case = ZHURNAL__V1__ENTRY_CORRECTED__VALUE_HOMEWORK;
    corrected->homework = draft_text(draft, "§ 14");
    return rules_end(f);
}

/* Each teacher has a lesson on the own page. */
static void hold_lessons(struct rules_fixture *f)
{
    rules_hold_lesson(f, LESSON, MONDAY, 1);
    struct school_draft *draft = rules_begin(f, OTHER_TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = OTHER_LESSON;
    held->page = OTHER_PAGE;
    held->slot = 2;
    assert_int_equal(rules_end(f), 0);
}

static void share_page(struct rules_fixture *f)
{
    (void)rules_assign(rules_begin(f, DEPUTY, ROLE(DEPUTY), MONDAY), OTHER_TEACHER, PAGE, MONDAY);
    assert_int_equal(rules_end(f), 0);
}

static int set_up(void **state)
{
    int status = rules_set_up(state);
    hold_lessons(*state);
    return status;
}

static int tear_down(void **state)
{
    return rules_tear_down(state);
}

/* ---- cases ---- */

static void who_reads_the_homework_reads_the_file(void **state)
{
    static const uint64_t readers[] = {HEAD, DEPUTY, TEACHER, CLASS_TEACHER, GUARDIAN, ANNA, BORIS};
    static const uint64_t others[] = {SECRETARY, OTHER_TEACHER, NEWCOMER};
    struct rules_fixture *f = *state;
    upload(f, 1, TEACHER);
    assert_int_equal(open_as(f, TEACHER, 1), STATUS_NOT_FOUND);
    assert_int_equal(open_as(f, HEAD, 1), STATUS_NOT_FOUND);
    (void)set(f, (struct saying){TEACHER, LESSON, .files = 1 << 1});
    for (size_t i = 0; i < sizeof readers / sizeof *readers; i++) {
        assert_int_equal(open_as(f, readers[i], 1), STATUS_OK);
        /* A family uploads only if it names its role. */
        assert_int_equal(seen.upload, readers[i] < GUARDIAN ? STATUS_OK : STATUS_DENIED);
    }
    for (size_t i = 0; i < sizeof others / sizeof *others; i++) {
        assert_int_equal(open_as(f, others[i], 2), STATUS_NOT_FOUND);
        const struct error unknown = seen.err;
        assert_int_equal(open_as(f, others[i], 1), STATUS_NOT_FOUND);
        assert_string_equal(seen.err.text, unknown.text);
        assert_int_equal(seen.upload, others[i] == OTHER_TEACHER ? STATUS_OK : STATUS_DENIED);
    }
}

static void a_file_for_one_pupil_is_not_for_the_class(void **state)
{
    struct rules_fixture *f = *state;
    upload(f, 1, TEACHER);
    (void)set(f, (struct saying){TEACHER, LESSON, .only = BORIS, .files = 1 << 1});
    assert_int_equal(open_as(f, BORIS, 1), STATUS_OK);
    assert_int_equal(open_as(f, ANNA, 1), STATUS_NOT_FOUND);
    assert_int_equal(open_as(f, GUARDIAN, 1), STATUS_NOT_FOUND);
}

static void a_hash_without_the_bytes_opens_nothing_and_tells_nothing(void **state)
{
    struct rules_fixture *f = *state;
    upload(f, 1, TEACHER);
    (void)set(f, (struct saying){OTHER_TEACHER, OTHER_LESSON, .files = 1 << 1 | 1 << 2});
    assert_int_equal(open_as(f, OTHER_TEACHER, 2), STATUS_PRECONDITION);
    const struct error unknown = seen.err;
    assert_int_equal(open_as(f, OTHER_TEACHER, 1), STATUS_PRECONDITION);
    assert_string_equal(seen.err.text, unknown.text);
    assert_int_equal(delete_file(f, 1, 0), 0);
    assert_int_equal(open_as(f, OTHER_TEACHER, 1), STATUS_PRECONDITION);
    assert_string_equal(seen.err.text, unknown.text);
    upload(f, 2, OTHER_TEACHER);
    assert_int_equal(open_as(f, ANNA, 2), STATUS_OK);
}

static void a_correction_by_a_colleague_keeps_the_file(void **state)
{
    struct rules_fixture *f = *state;
    share_page(f);
    upload(f, 1, TEACHER);
    upload(f, 2, TEACHER);
    struct rules_event homework =
        set(f, (struct saying){TEACHER, LESSON, .files = 1 << 1 | 1 << 2});
    homework =
        set(f, (struct saying){OTHER_TEACHER, LESSON, .files = 1 << 1, .replaces = &homework});
    assert_int_equal(correct_text(f, OTHER_TEACHER, &homework), 0);
    homework = rules_event(f, 1);
    assert_int_equal(open_as(f, GUARDIAN, 1), STATUS_OK);
    assert_int_equal(open_as(f, GUARDIAN, 2), STATUS_NOT_FOUND);
    /* What was left out once does not come back by its hash. */
    homework =
        set(f, (struct saying){OTHER_TEACHER, LESSON, .files = 1 << 2, .replaces = &homework});
    assert_int_equal(open_as(f, OTHER_TEACHER, 2), STATUS_PRECONDITION);
}

static void a_family_reads_what_its_diary_shows(void **state)
{
    struct rules_fixture *f = *state;
    upload(f, 1, TEACHER);
    upload(f, 2, TEACHER);
    (void)set(f, (struct saying){TEACHER, LESSON, .files = 1 << 1});
    struct school_draft *draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), TUESDAY);
    Zhurnal__V1__PupilLeft *left = DRAFT_ADD(draft, pupil_left, PUPIL_LEFT);
    left->pupil = ANNA;
    left->class_id = CLASS;
    assert_int_equal(rules_end_at(f, TUESDAY, AT(8, 0)), 0);
    draft = rules_begin(f, SECRETARY, ROLE(SECRETARY), WEDNESDAY);
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = NEWCOMER;
    Zhurnal__V1__PupilEnrolled *enrolled = DRAFT_ADD(draft, pupil_enrolled, PUPIL_ENROLLED);
    enrolled->pupil = NEWCOMER;
    enrolled->class_id = CLASS;
    assert_int_equal(rules_end_at(f, WEDNESDAY, AT(8, 0)), 0);
    rules_hold_lesson(f, LESSON + 2, WEDNESDAY, 1);
    draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), WEDNESDAY);
    Zhurnal__V1__HomeworkSet *later = DRAFT_ADD(draft, homework_set, HOMEWORK_SET);
    Zhurnal__V1__Attachment *named = draft_message(draft, &zhurnal__v1__attachment__descriptor);
    named->sha256 = hash_of(2);
    later->lesson = LESSON + 2;
    later->n_attachments = 1;
    later->attachments = &named;
    assert_int_equal(rules_end(f), 0);
    assert_int_equal(open_as(f, GUARDIAN, 1), STATUS_OK);
    assert_int_equal(open_as(f, GUARDIAN, 2), STATUS_NOT_FOUND);
    assert_int_equal(open_as(f, ANNA, 2), STATUS_NOT_FOUND);
    assert_int_equal(open_as(f, NEWCOMER, 1), STATUS_OK); /* It is due on his first day. */
}

static void the_validator_counts_the_quota(void **state)
{
    struct rules_fixture *f = *state;
    const Zhurnal__V1__ListFilesResponse *list;
    assert_int_equal(store(f, 60, TEACHER, 0), 0);
    assert_int_equal(store(f, 41, TEACHER, 0), RULE_FILES_FULL);
    assert_int_equal(store(f, 40, TEACHER, 0), 0);
    assert_int_equal(store(f, 60, OTHER_TEACHER, 0), 0);
    assert_int_equal(call(f, reads_list_files, DEPUTY, 1, &list), STATUS_OK);
    assert_true(list->used_bytes == QUOTA && list->count == 2 && list->n_files == 1);
    assert_int_equal(list->files[0]->size, 40);
    assert_int_equal(call(f, reads_list_files, TEACHER, 0, &list), STATUS_DENIED);
    assert_int_equal(delete_file(f, 60, 0), 0);
    assert_int_equal(delete_file(f, 60, 0), RULE_FILE_CHANGED);
    assert_int_equal(store(f, 60, TEACHER, 0), RULE_FILE_CHANGED); /* It began before that. */
    assert_int_equal(store(f, 41, TEACHER, 0), 0);
}

/* Its rows were written at level 4, where they cost nothing (test_limit.c). */
static void homework_of_an_old_level_gets_its_file_later(void **state)
{
    struct rules_fixture *f = *state;
    hold_lessons(f);
    (void)set(f, (struct saying){TEACHER, LESSON, .files = 1 << 1});
    assert_int_equal(open_as(f, TEACHER, 1), STATUS_PRECONDITION);
    assert_int_equal(seen.upload, STATUS_PRECONDITION);
    assert_int_equal(store(f, 1, TEACHER, 0), RULE_MAY_NOT_WRITE);
    assert_int_equal(f->verdict.event, 0);
    rules_raise_level(f, LEVEL_OF_PROMISES);
    upload(f, 1, TEACHER);
    assert_int_equal(open_as(f, GUARDIAN, 1), STATUS_OK);
}

/* ---- seeded histories ---- */

enum { STEPS = 160, SEEDS = 25 };

struct model_homework {
    struct rules_event event;
    uint64_t lesson;
    unsigned names;
    /* For each file, the teachers whose uploads count for it: 1 TEACHER, 2 OTHER_TEACHER. */
    unsigned backers[FILES + 1];
    int64_t gone_ms; /* 0: it is in force. */
};

struct model {
    struct rules_fixture *f;
    struct random_stream random;
    struct model_homework homework[STEPS];
    size_t count;
    struct {
        bool is_stored;
        unsigned uploaders; /* Since the head last deleted it. */
        int64_t uploaded_ms;
        uint64_t changed_index;
    } files[FILES + 1];
    unsigned expired;
};

static bool model_has(const struct model *m, const struct model_homework *h, unsigned file)
{
    return (h->backers[file] & m->files[file].uploaders) != 0;
}

static int64_t model_until_ms(const struct model *m, unsigned file)
{
    const int64_t year_ms = (civil_day_number(YEAR_END) + 367) * DAY_MS;
    int64_t until_ms = m->files[file].uploaded_ms + 30 * DAY_MS;
    for (size_t i = 0; i < m->count; i++) {
        const struct model_homework *h = &m->homework[i];
        int64_t its_ms = h->gone_ms != 0 && h->gone_ms + 30 * DAY_MS < year_ms
            ? h->gone_ms + 30 * DAY_MS
            : year_ms;
        until_ms = model_has(m, h, file) && its_ms > until_ms ? its_ms : until_ms;
    }
    return until_ms;
}

/* TEACHER reads only the own page, and the others read both. */
static int model_open(const struct model *m, uint64_t person, unsigned file)
{
    int status = STATUS_NOT_FOUND;
    for (size_t i = 0; i < m->count && status != STATUS_OK; i++) {
        const struct model_homework *h = &m->homework[i];
        if (h->gone_ms == 0 && (h->names >> file & 1) != 0 &&
            (person != TEACHER || h->lesson == LESSON)) {
            status =
                model_has(m, h, file) && m->files[file].is_stored ? STATUS_OK : STATUS_PRECONDITION;
        }
    }
    return status;
}

static void compare(struct model *m)
{
    uint64_t bytes = 0;
    for (unsigned file = 1; file <= FILES; file++) {
        assert_int_equal(open_as(m->f, TEACHER, file), model_open(m, TEACHER, file));
        assert_int_equal(open_as(m->f, GUARDIAN, file), model_open(m, GUARDIAN, file));
        assert_int_equal(seen.state.stored_index != 0, m->files[file].is_stored);
        if (m->files[file].is_stored) {
            assert_int_equal(seen.until_ms, model_until_ms(m, file));
            bytes += file;
        }
    }
    assert_int_equal(seen.use.bytes, bytes);
}

/* The judge may refuse, because the lesson is too long ago. Then nothing changes. */
static void step_homework(struct model *m, unsigned who)
{
    uint64_t teacher = who == 1 ? TEACHER : OTHER_TEACHER;
    struct model_homework *old = m->count > 0
        ? &m->homework[m->count - 1 - random_below(&m->random, m->count < 4 ? 1 : 4)]
        : NULL;
    unsigned how = old != NULL && old->gone_ms == 0 ? random_below(&m->random, 5) : 0;
    struct model_homework new = {.names = random_below(&m->random, 1 << FILES) << 1,
        .lesson = how > 0 ? old->lesson : LESSON + random_below(&m->random, 2)};
    const struct saying saying = {
        teacher, new.lesson, .files = new.names, .replaces = how == 1 ? &old->event : NULL};
    if ((how <= 1          ? try_to_set(m->f, saying)
                : how == 2 ? correct_text(m->f, teacher, &old->event)
                           : take_back(m->f, teacher, &old->event)) != 0) {
        return;
    }
    for (unsigned file = 1; file <= FILES && how <= 1; file++) {
        if ((new.names >> file & 1) != 0) {
            new.backers[file] = who | (how == 1 ? old->backers[file] : 0);
            m->files[file].changed_index = m->f->ledger.last;
        }
    }
    if (how <= 2) {
        m->homework[m->count] = how == 2 ? *old : new;
        m->homework[m->count++].event = rules_event(m->f, 1);
    }
    if (how > 0) {
        old->gone_ms = m->f->ledger.clock_ms;
    }
}

/* As a leader does, which may have looked some entries ago. */
static void step_expiry(struct model *m, unsigned file)
{
    uint64_t seen_index = m->f->ledger.last - random_below(&m->random, 6);
    if (m->files[file].is_stored && m->files[file].changed_index > seen_index) {
        assert_int_equal(delete_file(m->f, file, seen_index), RULE_FILE_CHANGED);
    } else if (m->files[file].is_stored && model_until_ms(m, file) <= m->f->ledger.clock_ms) {
        assert_int_equal(delete_file(m->f, file, seen_index), 0);
        m->files[file].is_stored = false;
        m->expired++;
    }
}

static void step(struct model *m, unsigned number)
{
    unsigned file = 1 + random_below(&m->random, FILES);
    unsigned who = 1 + random_below(&m->random, 2);
    unsigned what = random_below(&m->random, 20);
    if (what < 3) {
        upload(m->f, file, who == 1 ? TEACHER : OTHER_TEACHER);
        m->files[file].is_stored = true;
        m->files[file].uploaders |= who;
        m->files[file].uploaded_ms = m->f->ledger.clock_ms;
        m->files[file].changed_index = m->f->ledger.last;
    } else if (what < 12) {
        step_homework(m, who);
    } else if (what < 17) {
        step_expiry(m, file);
    } else if (what < 19) {
        int64_t unit_ms = number < STEPS / 2 ? AT(0, 3) : DAY_MS; /* Old lessons are locked. */
        m->f->ledger.clock_ms += random_below(&m->random, 250) * unit_ms;
    } else if (number % 3 == 0 && delete_file(m->f, file, 0) == 0) {
        assert_true(m->files[file].is_stored);
        m->files[file].is_stored = false;
        m->files[file].uploaders = 0;
        for (size_t i = 0; i < m->count; i++) {
            m->homework[i].backers[file] = 0;
        }
    }
}

static void seeded_histories_agree_with_the_model(void **state)
{
    unsigned expired = 0;
    size_t homework = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        assert_int_equal(set_up(state), 0);
        struct model m = {.f = *state, .random.state = seed};
        share_page(m.f);
        for (unsigned i = 0; i < STEPS; i++) {
            step(&m, i);
            compare(&m);
        }
        expired += m.expired;
        homework += m.count;
        (void)tear_down(state);
    }
    assert_in_range(expired, SEEDS, UINT_MAX);
    assert_in_range(homework, 10 * SEEDS, UINT_MAX);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST_WITH_FIXTURE(who_reads_the_homework_reads_the_file),
        TEST_WITH_FIXTURE(a_file_for_one_pupil_is_not_for_the_class),
        TEST_WITH_FIXTURE(a_hash_without_the_bytes_opens_nothing_and_tells_nothing),
        TEST_WITH_FIXTURE(a_correction_by_a_colleague_keeps_the_file),
        TEST_WITH_FIXTURE(a_family_reads_what_its_diary_shows),
        TEST_WITH_FIXTURE(the_validator_counts_the_quota),
        cmocka_unit_test_setup_teardown(
            homework_of_an_old_level_gets_its_file_later, rules_set_up_at_level_4, rules_tear_down),
        cmocka_unit_test(seeded_histories_agree_with_the_model),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
