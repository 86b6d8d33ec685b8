/* Collects and checks the files' people, enrolments and links, before they are matched. */
#include "documents/import/steps.h"

#include <stdlib.h>
#include <string.h>

enum { YEAR = 10000, PUPIL_AGE_MIN = 4, PUPIL_AGE_MAX = 25, ADULT_AGE_MIN = 14, AGE_MAX = 100 };

struct list_person *people_add(struct lists *l, struct place place, struct person_name name)
{
    struct list_school *school = l->school;
    struct list_person *person = job_array(l, 1, sizeof *person);
    person->place = place;
    person->name = name;
    person->sourced_id = "";
    person->text = person_name_text(&l->notes, &name);
    person->key = job_key(l, "who", place, person->text);
    person->skip = job_format(l, "skip%s", strchr(person->key, '-'));
    person->is_skipped = job_answer_is(l, person->skip, "yes");
    *(school->last_person != NULL ? &school->last_person->next : &school->persons) = person;
    school->last_person = person;
    return person;
}

struct list_enrolment *people_enrol(
    struct lists *l, struct place place, struct list_person *person, struct list_class *where)
{
    struct list_school *s = l->school;
    struct list_enrolment *enrolment = job_array(l, 1, sizeof *enrolment);
    *enrolment = (struct list_enrolment){
        .place = place, .person = person, .where = where, .number = s->enrolment_count};
    s->enrolments =
        job_grow(l, s->enrolments, s->enrolment_count, sizeof *s->enrolments, &s->enrolment_room);
    s->enrolments[s->enrolment_count++] = enrolment;
    return enrolment;
}

struct list_link *people_link(
    struct lists *l, struct place place, struct list_person *guardian, struct list_person *pupil)
{
    struct list_school *s = l->school;
    struct list_link *link = job_array(l, 1, sizeof *link);
    *link = (struct list_link){.place = place, .guardian = guardian, .pupil = pupil};
    s->links = job_grow(l, s->links, s->link_count, sizeof *s->links, &s->link_room);
    s->links[s->link_count++] = link;
    return link;
}

struct job_note *people_name_in(struct job_note *note, const struct list_person *person)
{
    note->name = person->text;
    note->born = person->born;
    note->class_name = person->homeroom != NULL ? person->homeroom->name : NULL;
    note->person = person->held != NULL ? person->id : 0;
    note->skip = person->skip;
    return note;
}

struct class_title people_usual_class(struct lists *l)
{
    struct class_title title = {0};
    const char *answer = job_answer(l, "class");
    if (answer != NULL && !value_class(answer, &title)) {
        job_fault(l, NOWHERE, SAY(l, "%s is not a class such as 5А", "«%s» — не класс вида 5А"),
            notes_excerpt(&l->notes, answer));
    }
    return title;
}

uint32_t people_typed_day(struct lists *l, struct job_note *note)
{
    uint32_t day = 0;
    if (note->is_open ||
        value_date(note->answer, &(struct value_dates){.near = l->today}, &day) != VALUE_DATE_OK) {
        job_reopen(l, note);
        return 0;
    }
    return day;
}

uint32_t people_first_day(const struct list_enrolment *enrolment)
{
    return enrolment->begin != 0 ? enrolment->begin : enrolment->where->year->first_day;
}

/* ---- dates of birth ---- */

static const char *question_about(struct lists *l, const struct list_person *person, uint32_t born)
{
    const uint32_t day = person->homeroom != NULL ? person->homeroom->year->first_day : l->today;
    const uint32_t age = day > born ? (day - born) / YEAR : 0;
    if (born > l->today) {
        return SAY(l, "this date of birth has not come yet", "Эта дата рождения ещё не наступила");
    }
    const bool is_odd = age > AGE_MAX ||
        (person->homeroom != NULL ? age < PUPIL_AGE_MIN || age > PUPIL_AGE_MAX
                                  : !person->is_pupil && age < ADULT_AGE_MIN);
    return is_odd ? job_format(l,
                        SAY(l, "by this date of birth the person is %u years old",
                            "По этой дате рождения выходит возраст %u. Дата верна?"),
                        (unsigned)age)
                  : NULL;
}

static void check_birth(struct lists *l, struct list_person *person)
{
    const char *uncertainty = person->born != 0 ? question_about(l, person, person->born) : NULL;
    if (uncertainty == NULL || person->is_skipped || l->roster->is_export ||
        match_is_known(l, person)) {
        return;
    }
    struct job_note *note = people_note(l, SECTION_QUESTIONS, person, "%s", uncertainty);
    const char *for_all = job_answer(l, "dates");
    note->input = "date";
    if (person->born <= l->today) {
        job_choice(l, note, "keep", SAY(l, "the date is right", "Дата верна"));
    }
    job_choice(l, note, "none", SAY(l, "leave the date out", "Записать без даты рождения"));
    const char *answer = job_ask(l, note, job_key(l, "born", person->place, person->text), for_all);
    if (strcmp(answer, "none") == 0) {
        person->born = 0;
    } else if (strcmp(answer, "keep") != 0 || person->born > l->today) {
        const uint32_t typed = people_typed_day(l, note);
        if (typed > l->today) {
            job_reopen(l, note);
        }
        person->born = note->is_open ? person->born : typed;
    }
    person->likeness.born = person->born;
}

/* Skips a person whose name is erased: an old file must not restore the name, a class or a role. */
static void skip_if_hidden(struct lists *l, struct list_person *person)
{
    const Zhurnal__V1__Person *held =
        person->sourced_id[0] != '\0' ? holdings_person(l, holdings_kept_id(l, person->id)) : NULL;
    if (person->child != NULL && person->child->is_skipped) {
        person->is_skipped = true;
    } else if (held != NULL && held->name_state != 0 && !person->is_skipped) {
        person->is_skipped = true;
        people_note(l, SECTION_UNREAD, person,
            SAY(l, "left out: the head has blocked or erased the name that belongs to this id",
                "Строка пропущена: директор скрыл или удалил данные человека с этим кодом"))
            ->skip = NULL;
    }
}

void people_check(struct lists *l)
{
    for (struct list_person *person = l->school->persons; person != NULL; person = person->next) {
        skip_if_hidden(l, person);
        person->likeness = likeness_of(l, person->name, person->born);
        check_birth(l, person);
        l->school->parts_in_file |=
            (person->name.patronymic[0] != '\0' ? 1U << LIKE_PATRONYMIC : 0) |
            (person->born != 0 ? 1U << LIKE_BORN : 0);
    }
}

/* ---- duplicates ---- */

static int by_first_day(const void *left, const void *right)
{
    const struct list_enrolment *a = *(struct list_enrolment *const *)left;
    const struct list_enrolment *b = *(struct list_enrolment *const *)right;
    if (a->is_hint != b->is_hint) {
        return a->is_hint ? 1 : -1;
    }
    if (people_first_day(a) != people_first_day(b)) {
        return people_first_day(a) < people_first_day(b) ? -1 : 1;
    }
    return (a->number > b->number) - (a->number < b->number);
}

static const struct list_enrolment *clash_of(const struct lists *l, const struct list_enrolment *e)
{
    MODEL_EACH (at, l, MODEL_ENROLMENTS, (uintptr_t)e->person, 0) {
        const struct list_enrolment *other = at->thing;
        const bool are_classes = !e->teaches && e->where->is_homeroom &&
            other->where->is_homeroom && other->where->year == e->where->year;
        if (other->teaches == e->teaches && (other->where == e->where || are_classes) &&
            (e->is_hint || other->end == 0 || other->end >= people_first_day(e))) {
            return other;
        }
    }
    return NULL;
}

static void list_enrolment(struct lists *l, struct list_enrolment *e)
{
    const struct list_enrolment *other = clash_of(l, e);
    if (other == NULL) {
        MODEL_ADD(l, MODEL_ENROLMENTS, (uintptr_t)e->person, 0, e);
        MODEL_ADD(l, MODEL_ENROLMENTS, 0, 0, e);
        if (e->teaches) {
            MODEL_ADD(l, MODEL_TEACHERS, (uintptr_t)e->where, 0, e);
        }
        return;
    }
    const bool is_mild = e->is_hint || l->roster->is_foreign;
    if (is_mild && other->where == e->where) {
        return;
    }
    job_note(l, is_mild ? SECTION_UNREAD : SECTION_FAULTS, e->place,
        SAY(l, "%s%s: see %s", "%s%s: см. %s"),
        is_mild ? SAY(l, "not read: ", "Строка не прочитана. ") : "",
        other->where == e->where ? SAY(l, "the file has this twice", "Это сказано дважды")
                                 : SAY(l, "the pupil is in another class too",
                                       "В эти дни ученик числится и в другом классе"),
        notes_place(&l->notes, other->place))
        ->name = is_mild ? e->person->text : NULL;
}

void people_sort(struct lists *l)
{
    struct list_school *s = l->school;
    for (size_t i = 0; i < s->enrolment_count; i++) {
        struct list_enrolment *e = s->enrolments[i];
        e->is_hint = e->is_hint || e->person->same_as != NULL;
        e->person = e->person->is_skipped ? e->person : people_first(e->person);
    }
    if (s->enrolment_count > 1) {
        qsort(s->enrolments, s->enrolment_count, sizeof *s->enrolments, by_first_day);
    }
    for (size_t i = 0; i < s->enrolment_count; i++) {
        list_enrolment(l, s->enrolments[i]);
    }
    for (size_t i = 0; i < s->link_count; i++) {
        struct list_link *link = s->links[i];
        if (link->guardian->is_skipped || link->pupil->is_skipped) {
            continue;
        }
        link->guardian = people_first(link->guardian);
        link->pupil = people_first(link->pupil);
        struct list_link *other = lookup_claim(l, &l->school->lookup,
            LOOKUP_KEY(MODEL_LINKS, (uintptr_t)link->pupil, (uintptr_t)link->guardian), link);
        if (other != NULL) {
            other->is_restricted = other->is_restricted || link->is_restricted;
            other->is_refused = other->is_refused || link->is_refused;
            other->is_trustee = other->is_trustee || link->is_trustee;
            other->remark = other->remark != NULL ? other->remark : link->remark;
        } else {
            MODEL_ADD(l, MODEL_LINKS, (uintptr_t)link->pupil, 0, link);
        }
    }
}
