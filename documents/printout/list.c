/* The list of a class. Also finds the pages for a class journal, and the pupils for a class's
 * diaries. */
#include "documents/printout/job.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <stdio.h>

enum { PERSONS_MAX = 1000 };

struct work {
    const Zhurnal__V1__GetClassResponse *class; /* NULL unless a class journal is printed. */
    size_t next_page;                           /* The next page whose signature is asked for. */
    Zhurnal__V1__Person **persons;
    size_t person_count, person_room;
};

/* Whether the person has this role. A class_id or pupil of 0 matches any. */
static bool has_grant(
    const Zhurnal__V1__Person *person, Zhurnal__V1__Role role, uint64_t class_id, uint64_t pupil)
{
    for (size_t i = 0; i < person->n_grants; i++) {
        const Zhurnal__V1__Grant *grant = person->grants[i];
        if (grant->role == role && (class_id == 0 || grant->class_id == class_id) &&
            (pupil == 0 || grant->pupil == pupil)) {
            return true;
        }
    }
    return false;
}

/* Returns a name such as «Магомадов Ислам Ахмедович». It is valid as long as the printout. */
static const char *full_name(struct printout *printout, const Zhurnal__V1__Person *person)
{
    const char *const parts[] = {person->surname, person->given_name, person->patronymic};
    size_t size = 3;
    for (size_t i = 0; i < 3; i++) {
        size += strlen(parts[i]);
    }
    char *name = arena_alloc(&printout->lasting, size);
    size_t used = 0;
    for (size_t i = 0; name != NULL && i < 3; i++) {
        if (parts[i][0] != '\0') {
            used +=
                (size_t)snprintf(name + used, size - used, "%s%s", used > 0 ? " " : "", parts[i]);
        }
    }
    return name != NULL ? name : "";
}

/* ---- a pupil ---- */

static const Zhurnal__V1__Person *find_person(const struct work *w, uint64_t id)
{
    for (size_t i = 0; i < w->person_count; i++) {
        if (w->persons[i]->person == id) {
            return w->persons[i];
        }
    }
    return NULL;
}

/* Writes «2015-03-07» as 07.03.2015. A text that is not a date is written unchanged. */
static void write_birth_date(struct html *html, const char *text)
{
    enum { YEAR = 4, MONTH = 5, DAY = 8, SIZE = 10 }; /* The year's end, and the others' starts. */
    html_begin(html, "td", "date");
    if (strlen(text) == SIZE && text[YEAR] == '-' && text[DAY - 1] == '-') {
        html_format(html, "%s.%.2s.%.4s", text + DAY, text + MONTH, text);
    } else {
        html_text(html, text);
    }
    html_end(html, "td");
}

static void write_guardians(struct printout *printout, const struct work *w, uint64_t pupil)
{
    bool is_first = true;
    html_begin(&printout->html, "td", "text");
    for (size_t i = 0; i < w->person_count; i++) {
        if (has_grant(w->persons[i], ROLE(GUARDIAN), 0, pupil)) {
            html_text(&printout->html, is_first ? "" : ", ");
            html_text(&printout->html, full_name(printout, w->persons[i]));
            is_first = false;
        }
    }
    html_end(&printout->html, "td");
}

struct row {
    uint64_t person;
    const char *name;
    uint32_t from_day, to_day; /* The pupil's days in the class. 0 means no limit. */
};

static void write_row(
    struct printout *printout, const struct work *w, size_t number, struct row row)
{
    struct html *html = &printout->html;
    const Zhurnal__V1__Person *person = find_person(w, row.person);
    char day[WORDS_SIZE];
    html_begin(html, "tr", NULL);
    html_begin(html, "td", "no");
    html_format(html, "%zu", number);
    html_end(html, "td");
    html_begin(html, "td", "text");
    names_put(printout, NAMED(PERSON, row.person, row.name), NAME_WHOLE);
    html_end(html, "td");
    write_birth_date(html, person != NULL ? person->birth_date : "");
    write_guardians(printout, w, row.person);
    html_begin(html, "td", "text");
    if (row.from_day != 0) {
        html_format(html, "с %s ", words_date(row.from_day, day));
    }
    if (row.to_day != 0) {
        html_format(html, "по %s", words_date(row.to_day, day));
    }
    html_end(html, "td");
    html_end(html, "tr");
}

/* Lists today's pupils, or for a journal all who were in the class in its period. Returns how
 * many. */
static size_t write_rows(struct printout *printout, const struct work *w)
{
    size_t count = 0;
    for (size_t i = 0; w->class != NULL && i < w->class->n_pupils; i++) {
        const Zhurnal__V1__PagePupil *pupil = w->class->pupils[i];
        write_row(printout, w, ++count,
            (struct row){pupil->person, pupil->name, pupil->from_day, pupil->to_day});
    }
    for (size_t i = 0; w->class == NULL && i < w->person_count; i++) {
        const Zhurnal__V1__Person *person = w->persons[i];
        if (has_grant(person, ROLE(PUPIL), printout->options.id, 0)) {
            write_row(printout, w, ++count,
                (struct row){.person = person->person, .name = full_name(printout, person)});
        }
    }
    return count;
}

/* Counts the pupils of a journal who are not in the class on the day of the list. */
static size_t count_gone(const struct printout *printout, const struct work *w)
{
    size_t count = 0;
    for (size_t i = 0; w->class != NULL && i < w->class->n_pupils; i++) {
        const Zhurnal__V1__Person *person = find_person(w, w->class->pupils[i]->person);
        count += person == NULL || !has_grant(person, ROLE(PUPIL), printout->options.id, 0);
    }
    return count;
}

/* ---- the list ---- */

static void write_head(struct printout *printout)
{
    struct html *html = &printout->html;
    char day[WORDS_SIZE];
    static const char *const heads[] = {
        "№", "Фамилия, имя, отчество", "Дата рождения", "Родители", "Примечание"};
    enum { HEADS = sizeof heads / sizeof *heads };
    html_begin(html, "thead", NULL);
    html_begin(html, "tr", NULL);
    html_begin_wide(html, "th", "caption", (struct html_span){.columns = HEADS});
    html_text(html, "Список класса ");
    names_put_class(printout);
    html_format(html, " на %s", words_date(printout_school_class_day(printout), day));
    html_end(html, "th");
    html_end(html, "tr");
    html_begin(html, "tr", NULL);
    for (size_t i = 0; i < HEADS; i++) {
        html_put(html, "th", NULL, heads[i]);
    }
    html_end(html, "tr");
    html_end(html, "thead");
}

static const Zhurnal__V1__Person *find_teacher(const struct work *w, uint64_t class_id)
{
    for (size_t i = 0; i < w->person_count; i++) {
        if (has_grant(w->persons[i], ROLE(CLASS_TEACHER), class_id, 0)) {
            return w->persons[i];
        }
    }
    return NULL;
}

static void write_list(struct printout *printout, const struct work *w)
{
    struct html *html = &printout->html;
    char text[WORDS_NAME_SIZE];
    const char *class_name = printout_school_class_name(printout, printout->options.id);
    const Zhurnal__V1__Person *teacher = find_teacher(w, printout->options.id);
    const uint32_t last_day = printout->options.kind == PRINTOUT_JOURNAL
        ? printout->period->last_day
        : printout_school_class_day(printout);
    job_set_title(printout, "Список класса", class_name);
    html_begin(html, "section", "list");
    html_put(html, "h1", "school", printout_school_name(printout, last_day));
    html_begin(html, "table", "persons");
    write_head(printout);
    html_begin(html, "tbody", NULL);
    size_t count = write_rows(printout, w);
    html_end(html, "tbody");
    html_end(html, "table");
    html_begin(html, "p", "key");
    const size_t gone = printout->level >= LEVEL_OF_SIGNATURES ? count_gone(printout, w) : 0;
    html_format(html, "Всего: %zu", count - gone);
    if (gone > 0) {
        html_format(html, ", не считая тех, кто в этот день в классе не учится: %zu", gone);
    }
    html_end(html, "p");
    html_begin(html, "div", "signs");
    job_sign(printout, "Классный руководитель",
        teacher != NULL ? words_initials(full_name(printout, teacher), text) : NULL);
    job_sign(printout, "Директор", NULL);
    html_end(html, "div");
    html_end(html, "section");
}

/* ---- the first sheet of a class journal ---- */

/* Lessons come first, and then each other kind. Pages of one kind keep their order. */
static void sort_by_kind(
    const struct printout *printout, Zhurnal__V1__PageSummary **pages, size_t count)
{
    for (size_t i = 1; i < count; i++) {
        Zhurnal__V1__PageSummary *page = pages[i];
        const Zhurnal__V1__SubjectKind kind = printout_school_subject_kind(printout, page->subject);
        size_t k = i;
        for (; k > 0 && printout_school_subject_kind(printout, pages[k - 1]->subject) > kind; k--) {
            pages[k] = pages[k - 1];
        }
        pages[k] = page;
    }
}

static void write_kind(struct html *html, Zhurnal__V1__SubjectKind kind)
{
    html_begin(html, "tr", NULL);
    html_begin_wide(html, "th", NULL, (struct html_span){.columns = 3});
    html_text(html, words_of(WORDS_SUBJECT_KIND, kind)->printout);
    html_end(html, "th");
    html_end(html, "tr");
}

static void write_contents(struct printout *printout, const struct work *w)
{
    Zhurnal__V1__SubjectKind last_kind = ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_UNSPECIFIED;
    struct html *html = &printout->html;
    char text[WORDS_NAME_SIZE];
    job_set_title(
        printout, "Классный журнал", printout_school_class_name(printout, printout->options.id));
    html_begin(html, "section", "cover");
    html_put(html, "p", NULL, printout_school_name(printout, printout->period->last_day));
    html_put(html, "h1", NULL, "Классный журнал");
    html_begin(html, "p", "class");
    names_put_class(printout);
    html_end(html, "p");
    html_begin(html, "p", NULL);
    html_text(html, printout_school_year_label(printout));
    html_format(html, ", %s", words_period(printout->period, text));
    html_end(html, "p");
    html_begin(html, "table", "persons");
    html_begin(html, "tbody", NULL);
    for (size_t i = 0; i < w->class->n_pages; i++) {
        const Zhurnal__V1__PageSummary *page = w->class->pages[i];
        const Zhurnal__V1__SubjectKind kind = printout_school_subject_kind(printout, page->subject);
        if (kind != last_kind) {
            write_kind(html, kind);
            last_kind = kind;
        }
        html_begin(html, "tr", NULL);
        html_begin(html, "td", "text");
        names_put_owner(printout, page, page->class_name);
        html_end(html, "td");
        html_begin(html, "td", "text");
        names_put(printout, NAMED(SUBJECT, page->subject, page->subject_name), NAME_WHOLE);
        html_end(html, "td");
        html_begin(html, "td", "text");
        for (size_t k = 0; k < page->n_teachers; k++) {
            const Zhurnal__V1__PageTeacher *teacher = page->teachers[k];
            html_text(html, k > 0 ? ", " : "");
            names_put(printout, NAMED(PERSON, teacher->person, teacher->name), NAME_INITIALS);
        }
        html_end(html, "td");
        html_end(html, "tr");
    }
    html_end(html, "tbody");
    html_end(html, "table");
    html_end(html, "section");
}

/* ---- calls ---- */

static int ask_persons(struct printout *printout, char *token);

static int take_persons(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    const Zhurnal__V1__ListPersonsResponse *some = (const void *)reply;
    for (size_t i = 0; i < some->n_persons; i++) {
        w->persons = arena_grow(
            &printout->replies, w->persons, w->person_count, sizeof(void *), &w->person_room);
        if (w->persons == NULL) {
            return STATUS_NO_MEMORY;
        }
        w->persons[w->person_count++] = some->persons[i];
    }
    if (some->next_token[0] != '\0' && some->n_persons > 0 && w->person_count < PERSONS_MAX) {
        return ask_persons(printout, some->next_token);
    }
    if (printout->options.kind == PRINTOUT_DIARIES) {
        for (size_t i = 0; i < w->person_count; i++) {
            if (has_grant(w->persons[i], ROLE(PUPIL), printout->options.id, 0)) {
                job_add_id(printout, w->persons[i]->person);
            }
        }
        return job_end_section(printout, (struct document){0}, err);
    }
    if (w->class != NULL) {
        sort_by_kind(printout, w->class->pages, w->class->n_pages);
        for (size_t i = 0; i < w->class->n_pages; i++) {
            job_add_id(printout, w->class->pages[i]->page);
        }
        write_contents(printout, w);
    }
    write_list(printout, w);
    const uint32_t day = printout_school_class_day(printout);
    return job_end_section(printout,
        (struct document){.of = printout->options.id, .from_day = day, .to_day = day}, err);
}

/* Asks for the next portion of the class's persons, or for the first one if token is NULL. */
static int ask_persons(struct printout *printout, char *token)
{
    Zhurnal__V1__ListPersonsRequest *request = JOB_NEW(printout, list_persons_request);
    if (request != NULL) {
        request->class_id = printout->options.id;
        request->limit = PERSONS_MAX;
        request->token = token != NULL ? token : request->token;
        const uint32_t day = printout_school_class_day(printout);
        request->day = day != printout->today || printout->options.named.id != 0 ? day : 0;
    }
    return job_call(printout, request, take_persons);
}

static int ask_class(struct printout *printout, job_take take)
{
    Zhurnal__V1__GetClassRequest *request = JOB_NEW(printout, get_class_request);
    if (request != NULL) {
        request->class_id = printout->options.id;
        request->period = printout->period->period;
        request->as_of_index = printout->signed_state.drawn_at;
    }
    return job_call(printout, request, take);
}

static int take_signed_class(
    struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    (void)err;
    w->class = signed_state_class(printout, (const void *)reply, w->class);
    return w->class != NULL ? ask_persons(printout, NULL) : STATUS_NO_MEMORY;
}

/* Parents and dates of birth are read as of the list's day, even for a signed journal. No signature
 * covers them, and the former parents of an adopted child must not be printed. */
static int ask_as_signed(struct printout *printout, struct error *err)
{
    (void)err;
    return printout->signed_state.drawn_at != 0 ? ask_class(printout, take_signed_class)
                                                : ask_persons(printout, NULL);
}

static int ask_control(struct printout *printout, struct work *w, struct error *err);

static int take_control(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    if (printout->control_count < DOCUMENTS_MAX) {
        printout->controls[printout->control_count++] = (const void *)reply;
    }
    return signature_note(printout, (const void *)reply)
        ? ask_control(printout, printout->work, err)
        : STATUS_NO_MEMORY;
}

/* Asks for each page's signatures: the journal's first sheets are signed only if all pages are. */
static int ask_control(struct printout *printout, struct work *w, struct error *err)
{
    return printout->level >= LEVEL_OF_FAMILIES && w->next_page < w->class->n_pages
        ? signature_ask(printout, w->class->pages[w->next_page++]->page, 0, take_control)
        : signed_state_enter(printout, printout->period->year, ask_as_signed, err);
}

static int take_class(struct printout *printout, const ProtobufCMessage *reply, struct error *err)
{
    struct work *w = printout->work;
    w->class = (const void *)reply;
    return ask_control(printout, w, err);
}

int list_ask(struct printout *printout, struct error *err)
{
    const Zhurnal__V1__ClassFormed *formed = printout_school_class(printout, printout->options.id);
    printout->work = arena_alloc(&printout->replies, sizeof(struct work));
    if (printout->work == NULL) {
        return STATUS_NO_MEMORY;
    }
    if (formed == NULL) {
        return error_set(err, STATUS_NOT_FOUND, "there is no class %" PRIu64 " in that school year",
            printout->options.id);
    }
    if (printout->options.kind != PRINTOUT_JOURNAL) {
        return ask_persons(printout, NULL);
    }
    int status = printout_school_choose_period(printout, formed->grade, err);
    return status == STATUS_OK ? ask_class(printout, take_class) : status;
}
