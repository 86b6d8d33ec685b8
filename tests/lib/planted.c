#include "tests/lib/planted.h"

#include "journal/entry/form.h"
#include "proto/short_names.h"
#include "tests/lib/report_fixture.h"
#include "tests/lib/test.h"

#include <stdarg.h>
#include <stdio.h>

#define SLIP ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP

enum { FAR_CLASS = 112, OWN_SUBJECT = 122, FAR_PAGE = 133, OWN_LESSON = 1001 };
enum { OWN_WORK = 1101, OWN_REMARK = 1201, FAULT_SIZE = 512, PRINTED_MAX = 40 };

unsigned planted_faults;
static unsigned printed;

void planted_fault(const struct planted *p, const char *format, ...)
{
    static const char *const variants[] = {"", ", for one pupil", ", for several pages"};
    static char last[FAULT_SIZE];
    char text[FAULT_SIZE];
    va_list values;
    const int used =
        snprintf(text, sizeof text, "%s%s: ", event_table_name(p->row->kind), variants[p->variant]);
    va_start(values, format);
    (void)vsnprintf(text + used, sizeof text - (size_t)used, format, values);
    va_end(values);
    if (strcmp(text, last) != 0 && printed++ < PRINTED_MAX) {
        print_error("%s\n", text);
    }
    memcpy(last, text, sizeof last);
    planted_faults++;
}

/* ---- the school ---- */

static void must(struct rules_fixture *f)
{
    if (rules_end(f) != 0) {
        fail_msg("the school was refused at event %u: %s", (unsigned)f->verdict.event, f->sentence);
    }
}

static void add_strangers(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__PersonRegistered *person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = FAR_TEACHER;
    person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = NEAR_TEACHER;
    person = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    person->person = VERAS_MOTHER;
    Zhurnal__V1__GuardianLinked *linked = DRAFT_ADD(draft, guardian_linked, GUARDIAN_LINKED);
    linked->guardian = VERAS_MOTHER;
    linked->pupil = VERA;
    linked->guardian_kind = ZHURNAL__V1__GUARDIAN_KIND__GUARDIAN_KIND_PARENT;
    Zhurnal__V1__ClassFormed *formed = DRAFT_ADD(draft, class_formed, CLASS_FORMED);
    formed->class_id = FAR_CLASS;
    formed->year = YEAR;
    formed->grade = 7;
    formed->letter = draft_text(draft, "А");
    rules_open_page(draft, FAR_PAGE, FAR_CLASS, SUBJECT);
    rules_assign(draft, FAR_TEACHER, FAR_PAGE, SET_UP_DAY);
    rules_assign(draft, NEAR_TEACHER, PAGE, SET_UP_DAY);
    must(f);
}

static void add_own_page(struct rules_fixture *f, uint64_t pupil)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), SET_UP_DAY);
    Zhurnal__V1__SubjectDefined *subject = DRAFT_ADD(draft, subject_defined, SUBJECT_DEFINED);
    subject->subject = OWN_SUBJECT;
    subject->name = draft_text(draft, "Физика");
    subject->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    subject->marked = subject->homework = true;
    Zhurnal__V1__IndividualPlanSet *plan =
        DRAFT_ADD(draft, individual_plan_set, INDIVIDUAL_PLAN_SET);
    plan->pupil = pupil;
    plan->subject = OWN_SUBJECT;
    plan->from_day = SET_UP_DAY;
    Zhurnal__V1__PageOpened *opened = rules_open_page(draft, OWN_PAGE, 0, OWN_SUBJECT);
    opened->owner_case = ZHURNAL__V1__PAGE_OPENED__OWNER_PUPIL;
    opened->pupil = pupil;
    rules_assign(draft, TEACHER, OWN_PAGE, SET_UP_DAY);
    must(f);
    report_set_timetable(f, OWN_PAGE, SET_UP_DAY, 3);
    report_set_timetable(f, PAGE, SET_UP_DAY, 3);
}

void planted_begin_remark(struct rules_fixture *f, const char *text)
{
    static uint64_t pages[] = {OWN_PAGE};
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    Zhurnal__V1__InspectionRecorded *inspection =
        DRAFT_ADD(draft, inspection_recorded, INSPECTION_RECORDED);
    Zhurnal__V1__Remark *remark = draft_message(draft, &zhurnal__v1__remark__descriptor);
    inspection->n_pages = inspection->n_remarks = 1;
    inspection->pages = pages;
    inspection->remarks = draft_alloc(draft, sizeof(Zhurnal__V1__Remark *));
    inspection->remarks[0] = remark;
    remark->remark = OWN_REMARK;
    remark->page = OWN_PAGE;
    remark->due_day = TUESDAY;
    remark->text_part = draft_part(draft, HEAD, ZHURNAL__V1__BASIS__BASIS_SERVICE, text);
}

static void teach_on_own_page(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, TEACHER, ROLE(SUBJECT_TEACHER), MONDAY);
    Zhurnal__V1__LessonHeld *held = DRAFT_ADD(draft, lesson_held, LESSON_HELD);
    held->lesson = OWN_LESSON;
    held->page = OWN_PAGE;
    held->slot = 1;
    held->topic = draft_text(draft, "Сила");
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
    work->work = OWN_WORK;
    work->lesson = OWN_LESSON;
    work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_TEST;
    must(f);
    planted_begin_remark(f, "Нет темы");
    must(f);
}

/* Where the example's school has signed its pages off for the year, the new ones are signed too. */
static void sign_new_pages(struct rules_fixture *f)
{
    struct school_draft *draft = rules_begin(f, HEAD, ROLE(HEAD), MONDAY);
    for (uint64_t page = FAR_PAGE; page <= OWN_PAGE; page++) {
        Zhurnal__V1__PageSignedOff *signed_off = DRAFT_ADD(draft, page_signed_off, PAGE_SIGNED_OFF);
        signed_off->page = page;
        signed_off->period = WHOLE_YEAR;
        signed_off->seen_index = f->ledger.last;
    }
    (void)rules_end(f);
}

/* ---- the event ---- */

struct visit {
    struct planted *p;
    struct school_draft *draft;
    uint64_t subject;
    unsigned personal_texts;
    bool is_found, plants_all, is_personal;
    bool is_one_of_many; /* The pupil stands in a list of lines, as in a roll call. */
};

static void find_boris(
    void *arg, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    (void)message;
    *(bool *)arg |= field->type == PROTOBUF_C_TYPE_FIXED64 && *(uint64_t *)place == BORIS;
}

static const uint64_t own_ids[][2] = {{PAGE, OWN_PAGE}, {LESSON, OWN_LESSON}, {WORK, OWN_WORK},
    {REMARK, OWN_REMARK}, {SUBJECT, OWN_SUBJECT}};
enum { OWN_IDS = sizeof own_ids / sizeof *own_ids };

static void move_to_own_page(
    void *arg, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    (void)message;
    if (strcmp(field->name, "page") == 0 && *(uint64_t *)place == 0) { /* It was for all pages. */
        *(uint64_t *)place = PAGE;
    }
    for (size_t i = 0; i < OWN_IDS && field->type == PROTOBUF_C_TYPE_FIXED64; i++) {
        if (*(uint64_t *)place == own_ids[i][0]) {
            *(uint64_t *)place = own_ids[i][1];
            *(bool *)arg |= own_ids[i][0] != SUBJECT;
        }
    }
}

static void find_personal(
    void *arg, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    struct visit *v = arg;
    const uint64_t id = field->type == PROTOBUF_C_TYPE_FIXED64 ? *(uint64_t *)place : 0;
    v->is_one_of_many |= id == v->p->pupil && v->p->variant == PLANTED_AS_IT_IS &&
        message != &v->draft->events[0]->lesson_held->base;
    for (size_t i = 0; i < OWN_IDS; i++) {
        v->is_personal |= id == v->p->pupil || (id == own_ids[i][1] && id != OWN_SUBJECT);
    }
}

static const ProtobufCFieldDescriptor *field_of(const ProtobufCMessage *message, const char *name)
{
    return protobuf_c_message_descriptor_get_field_by_name(message->descriptor, name);
}

/* An event for a list of pupils becomes one for the pupil alone. False: it has no such list. */
static bool address_to_pupil(struct planted *p, ProtobufCMessage *body)
{
    const ProtobufCFieldDescriptor *pupils = field_of(body, "pupils");
    const ProtobufCFieldDescriptor *class_id = field_of(body, "class_id");
    if (pupils != NULL) {
        *(uint64_t **)(void *)((char *)body + pupils->offset) = &p->pupil;
        *(size_t *)(void *)((char *)body + pupils->quantifier_offset) = 1;
    }
    if (pupils != NULL && class_id != NULL) {
        *(uint64_t *)(void *)((char *)body + class_id->offset) = 0;
    }
    return pupils != NULL;
}

/* False: the event has no list of pages. */
static bool name_two_pages(ProtobufCMessage *body)
{
    static uint64_t both[] = {FAR_PAGE, OWN_PAGE};
    const ProtobufCFieldDescriptor *pages = field_of(body, "pages");
    if (pages != NULL) {
        *(uint64_t **)(void *)((char *)body + pages->offset) = both;
        *(size_t *)(void *)((char *)body + pages->quantifier_offset) = 2;
    }
    return pages != NULL;
}

/* The part takes the place of the open text of the same name. */
static void plant(
    void *arg, ProtobufCMessage *message, const ProtobufCFieldDescriptor *field, void *place)
{
    struct visit *v = arg;
    char name[FAULT_SIZE];
    const bool is_of_event = message->descriptor == &zhurnal__v1__event__descriptor;
    if (field->type == PROTOBUF_C_TYPE_STRING && v->p->text != NULL && v->plants_all &&
        **(char **)place != '\0') {
        (void)snprintf(name, sizeof name, "%s %s", *(char **)place, v->p->text);
        *(char **)place = draft_text(v->draft, name);
    }
    if (!form_names_a_part(field) ||
        !(is_of_event ? ((Zhurnal__V1__Event *)message)->replaces != NULL
                      : v->plants_all || *(uint32_t *)place != 0)) {
        return;
    }
    /* The reason for correcting an event of several pages is about none of them. */
    const bool is_personal =
        v->is_personal && !(is_of_event && v->p->variant == PLANTED_AMONG_PAGES);
    v->personal_texts += is_personal;
    *(uint32_t *)place = draft_part(v->draft, v->subject, ZHURNAL__V1__BASIS__BASIS_SERVICE,
        v->p->text != NULL                          ? v->p->text
            : is_personal                           ? PLANTED_PERSONAL
            : strstr(field->name, "reason") != NULL ? PLANTED_REASON
                                                    : PLANTED_OTHER);
    (void)snprintf(name, sizeof name, "%.*s", (int)(strlen(field->name) - 5), field->name);
    const ProtobufCFieldDescriptor *open = field_of(message, name);
    if (open != NULL && open->type == PROTOBUF_C_TYPE_STRING) {
        *(const char **)(void *)((char *)message + open->offset) = protobuf_c_empty_string;
    }
}

static void make_draft(struct visit *v, enum planted_step step)
{
    struct planted *p = v->p;
    Zhurnal__V1__Event *event = (void *)(uintptr_t)ledger_as_received(&p->example->base, &p->arena);
    ProtobufCMessage *body = &event->lesson_held->base; /* All kinds share this place. */
    v->draft = examples_draft(&p->school, event, p->column, example_authors[p->column].person);
    v->draft->request.n_personal = 0;
    if (p->variant != PLANTED_AS_IT_IS) {
        every_value(body, move_to_own_page, &v->is_found);
    }
    if (p->variant == PLANTED_AMONG_PAGES) {
        (void)name_two_pages(body);
    }
    /* What was for the whole class is corrected into something personal. */
    if (p->variant != PLANTED_AS_IT_IS ? !v->is_found : step == PLANTED_CORRECT) {
        (void)address_to_pupil(p, body);
    }
    if (step == PLANTED_CORRECT) {
        rules_replace(v->draft, &p->refs[p->ref_count - 1], SLIP);
    } else if (step == PLANTED_VOID) {
        v->draft->draft.n_events = 0;
        rules_void(v->draft, &p->refs[p->ref_count - 1], SLIP);
    }
    v->is_personal =
        example_authors[p->column].person == p->pupil || (step == PLANTED_VOID && p->was_personal);
    every_value(&v->draft->events[0]->base, find_personal, v);
    v->is_personal &= !v->is_one_of_many;
    every_value(&v->draft->events[0]->base, plant, v);
}

static bool has_form(struct planted *p, struct school_draft *draft)
{
    struct school_entry entry = {0};
    struct submission submission;
    struct error err;
    draft_end(draft, &entry);
    return submission_parse(entry.request, &p->arena, &submission, &err) == STATUS_OK;
}

/* A client may give a part any subject that the form allows. The portal gives a remark the teacher
 * of its page. The pupil is tried last. */
static bool record(struct planted *p, enum planted_step step, bool plants_all)
{
    const uint64_t usual =
        p->variant == PLANTED_AMONG_PAGES ? TEACHER : example_authors[p->column].person;
    const uint64_t subjects[] = {usual, GUARDIAN, STRANGER, p->pupil};
    struct visit v = {0};
    for (size_t i = 0; i < sizeof subjects / sizeof *subjects; i++) {
        v = (struct visit){.p = p, .subject = subjects[i], .plants_all = plants_all};
        make_draft(&v, step);
        if (has_form(p, v.draft)) {
            break;
        }
    }
    const bool is_accepted = rules_end_as(p->school.f, example_authors[p->column].certificate) == 0;
    p->entries[p->count++] = p->school.f->ledger.last;
    if (is_accepted) {
        p->refs[p->ref_count++] = rules_event(p->school.f, 1);
        p->was_personal = v.is_personal;
        p->personal_texts = v.personal_texts;
    }
    return is_accepted;
}

bool planted_take_step(struct planted *p, enum planted_step step)
{
    const unsigned forbidding = step == PLANTED_CORRECT ? EVENT_IS_ACTION : EVENT_IS_KEPT;
    if (step != PLANTED_RECORD && (p->ref_count == 0 || (p->row->flags & forbidding) != 0)) {
        return false;
    }
    /* Some parts are allowed only on a pupil's own page. */
    const bool is_accepted = record(p, step, true) || record(p, step, false);
    if (!is_accepted && step == PLANTED_RECORD) {
        planted_fault(p, "its example is refused: %s", p->school.f->sentence);
    }
    return is_accepted;
}

/* False: the example cannot have this variant. */
static bool prepare(struct planted *p)
{
    Zhurnal__V1__Event *event = (void *)(uintptr_t)ledger_as_received(&p->example->base, &p->arena);
    bool has_boris = false, has_page = false;
    every_value(&event->base, find_boris, &has_boris);
    every_value(&event->base, move_to_own_page, &has_page);
    p->is_on_own_page = has_page && p->variant != PLANTED_AS_IT_IS;
    p->pupil = has_boris ? BORIS : ANNA;
    /* The texts of a subscription are its author's, so the pupil herself records it. */
    const unsigned by = (p->row->flags & EVENT_WAS_OF_FAMILIES) != 0 ? BY_FAMILY : p->row->by;
    while ((by >> (p->column + 1) & 1) == 0) {
        p->column++;
    }
    if (p->variant == PLANTED_AMONG_PAGES) {
        return name_two_pages(&event->lesson_held->base);
    }
    return p->variant == PLANTED_AS_IT_IS || has_page ||
        address_to_pupil(p, &event->lesson_held->base);
}

unsigned planted_each(void (*each)(struct planted *p))
{
    unsigned count = 0;
    planted_faults = printed = 0;
    for (size_t i = 0; i < PLANTED_VARIANTS * example_count; i++) {
        struct planted p = {.example = examples[i / PLANTED_VARIANTS],
            .variant = (enum planted_variant)(i % PLANTED_VARIANTS)};
        p.row = event_table_find((uint32_t)p.example->kind_case);
        arena_init(&p.arena, READING_ARENA_LIMIT);
        if ((p.row->flags & EVENT_IS_OF_CLUSTER) == 0 && prepare(&p)) {
            examples_open_school(&p.school, p.row->kind);
            add_strangers(p.school.f);
            add_own_page(p.school.f, p.pupil);
            teach_on_own_page(p.school.f);
            sign_new_pages(p.school.f);
            each(&p);
            examples_close_school(&p.school);
            count++;
        }
        arena_reset(&p.arena);
    }
    return count;
}

struct every_request planted_requests(struct planted *p, uint64_t actor)
{
    struct every_request every = {.f = p->school.f,
        .actor = actor,
        .persons = {p->pupil,
            actor != 0 && actor != FAR_TEACHER && actor != NEAR_TEACHER ? actor : VERA, TEACHER,
            GUARDIAN},
        .pages = {p->variant == PLANTED_AMONG_PAGES ? FAR_PAGE : PAGE, OWN_PAGE},
        .classes = {CLASS},
        .arg = p};
    memcpy(every.refs, p->refs, p->ref_count * sizeof *p->refs);
    return every;
}
