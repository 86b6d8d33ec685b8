/* Registers people and corrects their names, one family at a time. At the end it reports who is
 * missing from the files, and for whom nothing changes. */
#include "base/civil_day.h"
#include "documents/import/steps.h"

#include <inttypes.h>
#include <string.h>

enum { YEAR = 10000 };

/* ---- names and telephones ---- */

static void texts_of(
    struct lists *l, const struct list_person *person, const char *texts[LIKE_PARTS])
{
    const uint32_t born = person->born;
    texts[LIKE_SURNAME] = person->name.surname;
    texts[LIKE_GIVEN] = person->name.given;
    texts[LIKE_PATRONYMIC] = person->name.patronymic;
    char date[CIVIL_DAY_TEXT_SIZE];
    texts[LIKE_BORN] = born == 0 ? "" : job_format(l, "%s", civil_day_text(born, date));
}

static const char *held_text(const Zhurnal__V1__Person *held, unsigned part)
{
    const char *const texts[LIKE_PARTS] = {
        held->surname, held->given_name, held->patronymic, held->birth_date};
    return texts[part];
}

static const char *part_name(const struct lists *l, unsigned part)
{
    static const char *const names[LIKE_PARTS][2] = {{"surname", "Фамилия"}, {"given name", "Имя"},
        {"patronymic", "Отчество"}, {"date of birth", "Дата рождения"}};
    return names[part][l->options.is_russian];
}

static const char *shown(struct lists *l, const char *text, unsigned part)
{
    uint32_t day = 0;
    return text[0] == '\0' ? "—"
        : part == LIKE_BORN && value_date(text, &(struct value_dates){0}, &day) == VALUE_DATE_OK
        ? job_day(l, day)
        : text;
}

/* An old file does not restore, without a question, a value that was corrected in the journal. */
static bool is_taken(
    struct lists *l, const struct list_person *person, unsigned part, const char *text)
{
    bool was_corrected = false;
    HOLDINGS_EACH (at, l, PERSON_REGISTERED, person->id, 0) {
        const Zhurnal__V1__Person *said = ((const held_fact *)at->thing)->names;
        was_corrected = was_corrected || (said != NULL && strcmp(held_text(said, part), text) == 0);
    }
    if (!was_corrected || job_answer(l, person->key) != NULL) {
        return true;
    }
    struct job_note *note = people_note(l, SECTION_QUESTIONS, person,
        SAY(l, "%s: the file has %s, which the journal has corrected to %s",
            "%s: в файле %s, но в журнале это уже исправили: %s"),
        part_name(l, part), shown(l, text, part), shown(l, held_text(person->held, part), part));
    job_choice(l, note, "journal", SAY(l, "as in the journal", "Оставить как в журнале"));
    job_choice(l, note, "file", SAY(l, "as in the file", "Записать как в файле"));
    return strcmp(job_ask(l, note, job_key(l, "old", person->place, text), "journal"), "file") == 0;
}

/* Returns the telephone to record, or "". An old file does not restore a changed or erased one. */
static const char *new_phone(struct lists *l, const struct list_person *person)
{
    const Zhurnal__V1__Person *held = person->held;
    if (person->phone == NULL || !holdings_is_of_level(l, 12) ||
        (held != NULL && strcmp(held->phone, person->phone) == 0)) {
        return "";
    }
    bool is_old =
        held != NULL && held->phone_state != ZHURNAL__V1__TEXT_STATE__TEXT_STATE_UNSPECIFIED;
    HOLDINGS_EACH (at, l, PERSON_REGISTERED, person->id, 0) {
        const Zhurnal__V1__Person *said = ((const held_fact *)at->thing)->names;
        is_old = is_old ||
            (said != NULL &&
                (said->phone_state != ZHURNAL__V1__TEXT_STATE__TEXT_STATE_UNSPECIFIED ||
                    strcmp(said->phone, person->phone) == 0));
    }
    if (is_old) {
        (void)people_note(l, SECTION_KEPT, person,
            SAY(l,
                "the telephone was changed or removed in the journal, so the file's is not taken",
                "Телефон в журнале уже изменили или удалили. Номер из файла не записан"));
    }
    return is_old ? "" : person->phone;
}

static const char *with_phone(struct lists *l, const char *text, const char *old, const char *phone)
{
    if (phone[0] == '\0') {
        return text;
    }
    return job_format(l, SAY(l, "%s%stelephone: %s%s%s", "%s%sТелефон: %s%s%s"), text,
        text[0] != '\0' ? "; " : "", old, old[0] != '\0' ? " → " : "", phone);
}

static void update(struct lists *l, struct list_person *person)
{
    struct planned *item = PLAN_MAKE(l, PERSONS, person->place, l->today, PERSON_UPDATED);
    Zhurnal__V1__PersonUpdated *updated = item->event->person_updated;
    uint32_t *const fields[LIKE_PARTS] = {&updated->surname_part, &updated->given_name_part,
        &updated->patronymic_part, &updated->birth_date_part};
    const char *texts[LIKE_PARTS];
    const char *changes = "";
    texts_of(l, person, texts);
    updated->person = person->id;
    for (unsigned part = 0; part < LIKE_PARTS; part++) {
        const char *old = held_text(person->held, part);
        const bool fills =
            old[0] == '\0' && part >= LIKE_PATRONYMIC && person->id == person->held->person;
        if (texts[part][0] != '\0' && strcmp(texts[part], old) != 0 &&
            (person->takes_name || fills) && is_taken(l, person, part, texts[part])) {
            *fields[part] = plan_part(l, item, person->id, texts[part]);
            changes = job_format(l, "%s%s%s: %s → %s", changes, changes[0] != '\0' ? "; " : "",
                part_name(l, part), shown(l, old, part), shown(l, texts[part], part));
        } else if (texts[part][0] == '\0' && old[0] != '\0' && person->takes_name &&
            (l->school->parts_in_file >> part & 1) != 0) {
            (void)people_note(l, SECTION_KEPT, person,
                SAY(l, "the file has no %s. The journal keeps %s: clear it in the portal",
                    "%s: в файле пусто. В журнале останется %s. Убрать можно в карточке"),
                part_name(l, part), shown(l, old, part));
        }
    }
    const char *phone = new_phone(l, person);
    updated->phone_part = plan_part(l, item, person->id, phone);
    changes = with_phone(l, changes, person->held->phone, phone);
    if (item->part_count == 0) {
        plan_count_stored(l, THING_PERSONS);
    } else if (plan_add(l, item)) {
        person->is_touched = true;
        (void)people_note(l, SECTION_CHANGED, person, "%s", changes);
    } else {
        (void)people_note(l, SECTION_DEPUTY, person,
            SAY(l, "%s. With two-factor sign-in, only the head can rename a pupil who has marks",
                "%s. При защите входа имя ученика с отметками меняет только директор"),
            changes);
    }
}

static const char *role_text(struct lists *l, const struct list_person *person)
{
    return person->is_pupil ? SAY(l, "a pupil", "Ученик")
        : person->child != NULL
        ? job_format(l, SAY(l, "a guardian of %s", "Родитель. Ребёнок — %s"), person->child->text)
        : person->roles == 1U << ROLE(GUARDIAN) ? SAY(l, "a guardian", "Родитель")
                                                : SAY(l, "a member of the staff", "Сотрудник");
}

void persons_register(struct lists *l, struct list_person *person)
{
    if (person->is_planned) {
        return;
    }
    person->is_planned = true;
    if (person->held != NULL) {
        update(l, person);
        return;
    }
    const uint32_t day = l->school->years != NULL ? l->school->years->first_day : l->today;
    struct planned *item = PLAN_MAKE(l, PERSONS, person->place, day, PERSON_REGISTERED);
    Zhurnal__V1__PersonRegistered *registered = item->event->person_registered;
    const char *texts[LIKE_PARTS];
    texts_of(l, person, texts);
    registered->person = person->id;
    registered->surname_part = plan_part(l, item, person->id, texts[LIKE_SURNAME]);
    registered->given_name_part = plan_part(l, item, person->id, texts[LIKE_GIVEN]);
    registered->patronymic_part = plan_part(l, item, person->id, texts[LIKE_PATRONYMIC]);
    registered->birth_date_part = plan_part(l, item, person->id, texts[LIKE_BORN]);
    const char *phone = new_phone(l, person);
    registered->phone_part = plan_part(l, item, person->id, phone);
    (void)plan_add(l, item);
    person->is_touched = true;
    person->news =
        people_note(l, SECTION_NEW, person, "%s", with_phone(l, role_text(l, person), "", phone));
}

/* ---- pupils for whom the files name no class ---- */

/* Derives a class for a pupil without one: other systems often give only a grade and courses. */
static void imply_class(struct lists *l, struct list_person *pupil)
{
    struct list_year *year = NULL;
    struct class_title title = {.grade = classes_grade_of(l, pupil->row->fields[COLUMN_GRADES])};
    const struct lookup_key key = LOOKUP_KEY(MODEL_ENROLMENTS, (uintptr_t)pupil, 0);
    LOOKUP_EACH (at, lookup_all(&l->school->lookup, key)) {
        const struct list_class *page = ((const struct list_enrolment *)at->thing)->where;
        const struct roster_row *row = page->row;
        const struct roster_row *course =
            row != NULL ? roster_find(l, ROSTER_COURSES, row->fields[COLUMN_COURSE]) : NULL;
        year = page->year;
        if (title.grade == 0 && course != NULL && pupil->row->fields[COLUMN_GRADES][0] == '\0') {
            title.grade = classes_grade_of(l,
                job_format(l, "%s,%s", row->fields[COLUMN_GRADES], course->fields[COLUMN_GRADES]));
        }
    }
    title = title.grade != 0 && l->roster->is_foreign ? title : people_usual_class(l);
    if (title.grade == 0) {
        return;
    }
    year = year != NULL ? year : years_usual(l);
    if (holdings_year_begins(l, holdings_class_of(l, pupil->id)) < year->first_day) {
        pupil->homeroom = classes_get(l, year, &title, pupil->place);
        lookup_add(
            l, &l->school->lookup, key, people_enrol(l, pupil->place, pupil, pupil->homeroom));
    }
}

/* ---- all people ---- */

bool persons_counts(const struct list_person *person)
{
    return person->same_as == NULL && !person->is_skipped && !person->is_uncertain;
}

static void plan_family(struct lists *l, struct list_person *pupil)
{
    if (pupil->held == NULL && pupil->homeroom != NULL && pupil->homeroom->is_missing) {
        pupil->is_skipped = true;
        (void)people_note(l, SECTION_DEPUTY, pupil,
            SAY(l, "waits for the class %s. Import the list again when a deputy has formed it",
                "Ждёт класса %s. Когда завуч его создаст, загрузите список ещё раз"),
            pupil->homeroom->name);
        return;
    }
    plan_join(l, true);
    persons_register(l, pupil);
    enrolments_plan(l, pupil);
    guardians_plan(l, pupil);
    plan_join(l, false);
    if (pupil->enrolments.count == 0 && pupil->homeroom == NULL && pupil->is_pupil) {
        (void)people_note(l, SECTION_WARNINGS, pupil,
            SAY(l, "this pupil is in no class: name one in the file, or by --answer class=5А",
                "Ученик не попадёт ни в один класс"));
    }
}

void persons_plan(struct lists *l)
{
    for (struct list_person *p = l->school->persons; p != NULL; p = p->next) {
        if (p->is_pupil && p->homeroom == NULL && p->row != NULL && persons_counts(p)) {
            imply_class(l, p);
        }
        /* A mother's number may be only in the row of her second child. */
        if (!p->is_skipped && people_first(p)->phone == NULL) {
            people_first(p)->phone = p->phone;
        }
    }
    for (struct list_person *p = l->school->persons; p != NULL; p = p->next) {
        if ((p->is_pupil || p->roles == 0) && persons_counts(p)) {
            plan_family(l, p);
        }
    }
    for (struct list_person *p = l->school->persons; p != NULL; p = p->next) {
        if (p->child == NULL && persons_counts(p)) {
            persons_register(l, p);
        }
    }
}

/* ---- who is missing ---- */

static void ask_missing(struct lists *l, uint64_t id, struct held_span enrolment, const char *text)
{
    struct job_note *note =
        job_note(l, SECTION_MISSING, NOWHERE, "%s%s", text, guardians_of_missing(l, id));
    note->name = holdings_person_name(l, id);
    note->class_name = holdings_class_name(l, enrolment.of);
    note->born = holdings_born(holdings_person(l, id));
    note->person = id;
    note->input = "date";
    job_choice(l, note, "stay", SAY(l, "stays in the class", "Оставить в классе"));
    if (strcmp(job_ask(l, note, job_format(l, "left-%" PRIu64, id), "stay"), "stay") == 0) {
        return;
    }
    const uint32_t day = people_typed_day(l, note);
    if (day < enrolment.from) {
        job_reopen(l, note);
        note->text = job_format(l,
            SAY(l, "the last day in the class is a date from %s on",
                "Последний день в классе — дата не раньше %s"),
            job_day(l, enrolment.from));
        return;
    }
    note->text = job_format(
        l, SAY(l, "leaves the school on %s", "Выбывает, последний день — %s"), job_day(l, day));
    enrolments_leave(l, NOWHERE, id, enrolment.of, day);
}

static void find_missing(struct lists *l, uint64_t id, uint32_t newest_year)
{
    const struct list_person *row = MODEL_FIRST(l, MODEL_PERSON_BY_ID, id, 0);
    if ((row != NULL && (row->homeroom != NULL || !persons_counts(row))) ||
        MODEL_FIRST(l, MODEL_UNCERTAIN, id, 0) != NULL) {
        return;
    }
    const struct held_span enrolment = held_open_span(holdings_enrolments(l, id));
    if (enrolment.of == 0) {
        return;
    }
    const struct list_class *class = MODEL_FIRST(l, MODEL_CLASS_BY_ID, enrolment.of, 0);
    if (class != NULL &&
        (class->has_pupils ||
            (class->row != NULL && l->roster->tables[ROSTER_ENROLLMENTS].count > 0))) {
        ask_missing(l, id, enrolment,
            SAY(l, "is not in the file, and stays in the class",
                "Нет в файле. Останется в классе"));
    } else if (holdings_year_begins(l, enrolment.of) / YEAR < newest_year / YEAR) {
        l->left_over++;
        ask_missing(l, id, enrolment,
            SAY(l, "is in no class of the new school year", "Нет ни в одном классе нового года"));
    }
}

void persons_sum_up(struct lists *l)
{
    uint32_t newest_year = 0;
    for (const struct list_year *year = l->school->years; year != NULL; year = year->next) {
        if (year->place.row != 0 && year->first_day > newest_year) {
            newest_year = year->first_day;
        }
    }
    for (size_t i = 0; i < l->holdings->person_count; i++) {
        find_missing(l, l->holdings->persons[i]->person, newest_year);
    }
    for (const struct list_person *p = l->school->persons; p != NULL; p = p->next) {
        if (p->is_skipped && p->listed != NULL) {
            people_tables_leave_out(l, p->listed);
        }
        if (p->child == NULL && p->held != NULL && !p->is_touched && persons_counts(p)) {
            people_note(l, SECTION_UNCHANGED, p, "%s", "")->skip = NULL;
        } else if (p->is_skipped && job_answer_is(l, p->skip, "yes")) {
            people_note(l, SECTION_UNREAD, p,
                SAY(l, "left out, as you have chosen", "Пропущен по вашему выбору"))
                ->answer = "yes";
        }
    }
}
