/* Plans subjects and classes. If the journal has one under another id, its name is matched. */
#include "documents/import/steps.h"
#include "proto/feature_levels.h"
#include "proto/words/scales.h"
#include "proto/words/words.h"

#include <inttypes.h>
#include <string.h>

enum { SHIFTS = 3 };

/* ---- ids ---- */

bool classes_check_year(struct lists *l, struct place place, uint64_t held, uint64_t wanted)
{
    if (held != wanted) {
        job_fault(l, place, "%s",
            SAY(l, "the journal has this sourcedId in another school year: give it a new one",
                "В журнале этот код уже есть в другом учебном году. Дайте новый код"));
    }
    return held == wanted;
}

/* Pages and messages are keyed by the id of a person, class or group, so no two may share one. */
bool classes_claim_id(struct lists *l, uint32_t kind, uint64_t id, const struct place *place)
{
    static const uint32_t owners[] = {
        KIND(PERSON_REGISTERED), KIND(CLASS_FORMED), KIND(GROUP_FORMED)};
    const struct place *other =
        lookup_claim(l, &l->school->lookup, LOOKUP_KEY(MODEL_OWNER, id, 0), place);
    if (other != NULL) {
        const bool is_later = kind != KIND(PERSON_REGISTERED);
        job_fault(l, is_later ? *place : *other,
            SAY(l,
                "a person and a class have the same number as sourcedId: write one with a letter: "
                "see %s",
                "У человека и класса один и тот же код. Добавьте к одному из них букву: см. %s"),
            notes_place(&l->notes, is_later ? *other : *place));
        return false;
    }
    for (size_t i = 0; i < sizeof owners / sizeof *owners; i++) {
        if (owners[i] != kind && holdings_find(l, owners[i], id, 0) != NULL &&
            holdings_find(l, kind, id, 0) == NULL) {
            job_fault(l, *place, "%s",
                SAY(l,
                    "the journal has another person, class or group of this sourcedId: write it "
                    "with a letter",
                    "В журнале этот код уже занят человеком, классом или группой. Добавьте букву"));
            return false;
        }
    }
    return true;
}

/* ---- subjects ---- */

static const char *subject_described(struct lists *l, const Zhurnal__V1__SubjectDefined *s)
{
    const char *kind = s->subject_kind != 0
        ? job_format(l, " (%s)", words_of(WORDS_SUBJECT_KIND, s->subject_kind)->screen)
        : "";
    return job_format(l, SAY(l, "the subject %s%s%s%s", "предмет «%s»%s%s%s"), s->name, kind,
        !s->marked ? SAY(l, ", without marks", ", без отметок")
            : s->scale == ZHURNAL__V1__SCALE__SCALE_PASS ? SAY(l, ", pass or fail", ", зачёт")
                                                         : "",
        s->homework ? "" : SAY(l, ", without homework", ", без домашних заданий"));
}

/* Finds a subject of the journal by its name, unless a row refers to it by its id. */
static const held_fact *subject_by_name(struct lists *l, const char *name)
{
    MODEL_EACH (at, l, MODEL_HELD_SUBJECT, lookup_name(name), 0) {
        const uint64_t id = held_event(at->thing)->subject_defined->subject;
        if (MODEL_FIRST(l, MODEL_SUBJECT, id, 0) == NULL) {
            return at->thing;
        }
    }
    return NULL;
}

static void read_scale(
    struct lists *l, const struct roster_row *row, Zhurnal__V1__SubjectDefined *s)
{
    const char *names[SCALES_COUNT + 2] = {[SCALES_COUNT] = "none"};
    for (size_t i = 0; i < SCALES_COUNT; i++) {
        names[i] = scales[i].import_name;
    }
    const unsigned scale = field_word(l, row, COLUMN_SCALE, names);
    s->marked = scale < SCALES_COUNT;
    s->scale = s->marked ? scales[scale].value : ZHURNAL__V1__SCALE__SCALE_UNSPECIFIED;
}

/* Reads the subject's kind. An empty field keeps the journal's. Only lessons have marks. */
static void read_kind(struct lists *l, const struct roster_row *row,
    const Zhurnal__V1__SubjectDefined *old, Zhurnal__V1__SubjectDefined *s)
{
    static const char *const names[] = {"lessons|уроки", "extracurricular|внеурочная деятельность",
        "club|кружок", "afterSchool|гпд", NULL};
    if (row->fields[COLUMN_SUBJECT_KIND][0] == '\0') {
        s->subject_kind = old != NULL ? old->subject_kind : s->subject_kind;
        return;
    }
    s->subject_kind = (Zhurnal__V1__SubjectKind)field_word(l, row, COLUMN_SUBJECT_KIND, names);
    if (s->subject_kind != 0 && s->marked) {
        job_fault(l, row->place,
            SAY(l, "only lessons have marks, so %s needs the scale none",
                "Отметки ставят только на уроках. Предмету «%s» нужна шкала none"),
            s->name);
    } else if (s->subject_kind != 0 &&
        !plan_can_keep(
            l, LEVEL_OF_FAMILIES, row->place, SAY(l, "the kind of the subject", "Вид занятий"))) {
        s->subject_kind = ZHURNAL__V1__SUBJECT_KIND__SUBJECT_KIND_UNSPECIFIED;
    }
}

void subjects_plan_row(struct lists *l, struct roster_row *row)
{
    struct planned *item =
        PLAN_MAKE(l, SUBJECTS, row->place, years_usual(l)->first_day, SUBJECT_DEFINED);
    Zhurnal__V1__SubjectDefined *s = item->event->subject_defined;
    const char *title = field_text(l, row, COLUMN_TITLE);
    const held_fact *held = holdings_find(l, KIND(SUBJECT_DEFINED), row->id, 0);
    if (held == NULL && (held = subject_by_name(l, title)) != NULL) {
        row->id = held_event(held)->subject_defined->subject;
        MODEL_ADD(l, MODEL_SUBJECT, row->id, 0, row);
    }
    const Zhurnal__V1__SubjectDefined *old =
        held != NULL ? held_event(held)->subject_defined : NULL;
    s->subject = row->id;
    s->name = plan_text(title);
    s->homework = field_yes(l, row, COLUMN_HOMEWORK, old == NULL || old->homework);
    read_scale(l, row, s);
    if (old != NULL && row->fields[COLUMN_SCALE][0] != '\0' && s->scale != old->scale) {
        (void)job_note(l, SECTION_KEPT, row->place,
            SAY(l, "%s keeps its scale: a subject with another scale needs a new sourcedId",
                "У предмета «%s» шкала не меняется. Для другой шкалы заведите новый предмет"),
            old->name);
    }
    if (old != NULL) {
        s->scale = old->scale;
        s->marked = old->marked;
    }
    read_kind(l, row, old, s);
    /* Refuse to rename a subject to another one's name: the file's ids were probably renumbered. */
    const held_fact *named = MODEL_FIRST(l, MODEL_HELD_SUBJECT, lookup_name(title), 0);
    if (old != NULL && named != NULL && lookup_name(old->name) != lookup_name(title)) {
        job_fault(l, row->place,
            SAY(l, "this sourcedId would turn the subject %s into %s, which the journal has too",
                "Этот код превратил бы предмет «%s» в «%s», который в журнале тоже есть"),
            old->name, title);
    }
    (void)plan_define(
        l, item, held, subject_described(l, s), old != NULL ? subject_described(l, old) : "");
}

/* OneRoster requires a course for a homeroom too. A course of homerooms only is not a subject. */
static void leave_out_homeroom_courses(struct lists *l)
{
    struct lookup taught = {0};
    for (unsigned homerooms = 0; homerooms < 2 && l->roster->is_foreign; homerooms++) {
        ROSTER_EACH (row, l, ROSTER_CLASSES) {
            const char *const *f = row->fields;
            struct roster_row *course = roster_find(l, ROSTER_COURSES, f[COLUMN_COURSE]);
            const struct lookup_key key = LOOKUP_KEY(0, (uintptr_t)course, 0);
            if (course == NULL || value_is(f[COLUMN_CLASS_TYPE], "homeroom") != (homerooms == 1)) {
                continue;
            }
            if (homerooms == 0) {
                lookup_add(l, &taught, key, course);
            } else if (lookup_first(&taught, key) == NULL) {
                course->is_left_out = true;
            }
        }
    }
}

void subjects_plan(struct lists *l)
{
    IN_FORCE_EACH (at, l, SUBJECT_DEFINED, 0, 0) {
        const char *name = held_event(at->thing)->subject_defined->name;
        MODEL_ADD(l, MODEL_HELD_SUBJECT, lookup_name(name), 0, at->thing);
    }
    ROSTER_EACH (row, l, ROSTER_COURSES) {
        MODEL_ADD(l, MODEL_SUBJECT, row->id, 0, row);
    }
    leave_out_homeroom_courses(l);
    ROSTER_EACH_TAKEN (row, l, ROSTER_COURSES) {
        (void)field_text(l, row, COLUMN_SOURCED_ID);
        subjects_plan_row(l, row);
    }
}

/* ---- classes ---- */

/* Returns a lookup key for a class's name. It also finds a class recorded as typed, like «5 б». */
static uint64_t name_key(struct lists *l, unsigned grade, const char *letter)
{
    struct class_title title;
    const char *name = job_format(l, "%u%s", grade, letter);
    return lookup_name(
        value_class(name, &title) ? job_format(l, "%u%s", title.grade, title.letter) : name);
}

static struct list_class *add_class(struct lists *l, struct list_year *year, struct place place)
{
    struct list_school *school = l->school;
    struct list_class *class = job_array(l, 1, sizeof *class);
    class->year = year;
    class->place = place;
    *(school->last_class != NULL ? &school->last_class->next : &school->classes) = class;
    school->last_class = class;
    return class;
}

static const char *class_described(struct lists *l, const Zhurnal__V1__ClassFormed *c)
{
    return job_format(l, SAY(l, "the class %" PRIu32 "%s%s", "класс %" PRIu32 "%s%s"), c->grade,
        c->letter,
        c->shift > 1 ? job_format(l, SAY(l, ", shift %" PRIu32, ", смена %" PRIu32), c->shift)
                     : "");
}

/* Plans the ClassFormed of the class. class->shift is 0 if the file gives no shift. */
static void form(
    struct lists *l, struct list_class *class, const char *letter, const held_fact *held)
{
    const Zhurnal__V1__ClassFormed *old = held != NULL ? held_event(held)->class_formed : NULL;
    struct planned *item =
        PLAN_MAKE(l, CLASSES, class->place, class->year->first_day, CLASS_FORMED);
    Zhurnal__V1__ClassFormed *formed = item->event->class_formed;
    /* If the file has today's shift, the shift with which the class was formed is kept. */
    const uint32_t present = old != NULL ? holdings_shift(l, old, l->today) : 0;
    const bool keeps_shift = old != NULL &&
        (class->shift == 0 || class->shift == present || (class->shift == 1 && old->shift == 0));
    formed->class_id = class->id = old != NULL ? old->class_id : class->id;
    formed->year = class->year->id;
    formed->grade = class->grade;
    formed->letter = job_format(l, "%s", letter);
    formed->shift = keeps_shift ? old->shift : class->shift != 0 ? class->shift : 1;
    class->is_homeroom = true;
    const uint32_t shift = holdings_shift(l, formed, l->today);
    class->shift = shift != 0 ? shift : 1;
    class->name = job_format(l, "%u%s", class->grade, letter);
    MODEL_ADD(l, MODEL_CLASS_BY_NAME, class->year->id, name_key(l, class->grade, letter), class);
    MODEL_ADD(l, MODEL_CLASS_BY_ID, class->id, 0, class);
    (void)classes_claim_id(l, KIND(CLASS_FORMED), class->id, &class->place);
    const bool holds = plan_define(
        l, item, held, class_described(l, formed), old != NULL ? class_described(l, old) : "");
    class->is_missing = !holds && old == NULL;
    if (holds && old == NULL) {
        job_note(l, SECTION_NEW, class->place, "%s", class_described(l, formed))->class_name =
            class->name;
    }
}

struct list_class *classes_get(
    struct lists *l, struct list_year *year, const struct class_title *title, struct place place)
{
    const uint64_t name = name_key(l, title->grade, title->letter);
    struct list_class *class = MODEL_FIRST(l, MODEL_CLASS_BY_NAME, year->id, name);
    if (class != NULL) {
        return class;
    }
    const held_fact *held = MODEL_FIRST(l, MODEL_HELD_CLASS, year->id, name);
    class = add_class(l, year, place);
    class->id = plan_new_id(l);
    class->grade = title->grade;
    form(l, class, held != NULL ? held_event(held)->class_formed->letter : title->letter, held);
    return class;
}

unsigned classes_grade_of(struct lists *l, const char *text)
{
    for (const char *word; (word = field_next_id(l, &text)) != NULL;) {
        unsigned grade = 0;
        word += strcspn(word, "0123456789"); /* The grade may be written as "G9" or "9th". */
        if (value_number(job_format(l, "%.*s", (int)strspn(word, "0123456789"), word), &grade) &&
            grade >= 1 && grade <= CLASS_GRADE_MAX) {
            return grade;
        }
    }
    return 0;
}

/* Returns the class's letter. Another system's "Homeroom Smith" becomes «9-Homeroom Smith». */
static const char *read_title(struct lists *l, const struct roster_row *row, unsigned *grade)
{
    struct class_title title = {0};
    const char *text = field_text(l, row, COLUMN_TITLE);
    if (value_class(text, &title)) {
        *grade = title.grade;
        return job_format(l, "%s", title.letter);
    }
    const size_t digits = strspn(text, "0123456789");
    *grade = classes_grade_of(l, job_format(l, "%.*s", (int)digits, text));
    if (*grade != 0) {
        return text + digits;
    }
    *grade = classes_grade_of(l, row->fields[COLUMN_GRADES]);
    if (*grade == 0) {
        (void)job_note(l, l->roster->is_foreign ? SECTION_UNREAD : SECTION_FAULTS, row->place,
            SAY(l, "%stitle does not begin with a grade from 1 to 12: %s",
                "%sНазвание класса не начинается с числа от 1 до 12: «%s»"),
            l->roster->is_foreign ? SAY(l, "not read: ", "Строка не прочитана. ") : "",
            notes_excerpt(&l->notes, text));
    }
    return job_format(l, "-%s", text);
}

static void plan_homeroom(struct lists *l, struct roster_row *row, struct list_year *year)
{
    unsigned grade = 0;
    const char *letter = read_title(l, row, &grade);
    const uint64_t name = name_key(l, grade, letter);
    const struct list_class *other = MODEL_FIRST(l, MODEL_CLASS_BY_NAME, year->id, name);
    const held_fact *named = MODEL_FIRST(l, MODEL_HELD_CLASS, year->id, name);
    const held_fact *held = holdings_find(l, KIND(CLASS_FORMED), row->id, 0);
    row->is_left_out = true;
    if (grade == 0 ||
        (held != NULL &&
            !classes_check_year(l, row->place, held_event(held)->class_formed->year, year->id))) {
        return;
    }
    if (other != NULL) {
        job_fault(l, row->place,
            SAY(l, "two classes have the name %s: see %s", "Два класса называются %s: см. %s"),
            other->name, notes_place(&l->notes, other->place));
        return;
    }
    if (held != NULL && named != NULL && held != named) {
        job_fault(l, row->place,
            SAY(l, "this sourcedId would turn the class %s into %u%s, which the journal has too",
                "Этот код превратил бы класс %s в %u%s, который в журнале тоже есть"),
            holdings_class_name(l, row->id), grade, letter);
        return;
    }
    struct list_class *class = add_class(l, year, row->place);
    class->id = row->id;
    class->row = row;
    class->grade = grade;
    class->shift = field_number(l, row, COLUMN_SHIFT, SHIFTS, 0);
    form(l, class, letter, held != NULL ? held : named);
    row->thing = class;
    row->id = class->id;
    row->is_left_out = false;
}

static struct list_year *year_of_row(struct lists *l, const struct roster_row *row)
{
    const char *at = row->fields[COLUMN_TERMS];
    for (const char *id; (id = field_next_id(l, &at)) != NULL;) {
        const struct roster_row *term = roster_find(l, ROSTER_SESSIONS, id);
        if (term != NULL && term->thing != NULL) {
            return term->thing;
        }
    }
    struct list_year *usual = years_usual(l);
    if (l->school->years->next != NULL && !l->roster->is_foreign) {
        job_fault(l, row->place, "%s",
            SAY(l, "the file has several school years: name that of this class in termSourcedIds",
                "В файле несколько учебных лет. Укажите год класса в столбце termSourcedIds"));
    }
    return usual;
}

/* Only reads the page's row. pages_plan() plans the page later, when the people are known. */
static void read_page(struct lists *l, struct roster_row *row)
{
    const struct roster_row *owner = row->fields[COLUMN_CLASS][0] != '\0'
        ? field_row(l, row, COLUMN_CLASS, ROSTER_CLASSES)
        : NULL;
    struct list_class *homeroom = owner != NULL ? owner->thing : NULL;
    if (owner != NULL && (homeroom == NULL || !homeroom->is_homeroom)) {
        job_fault(l, row->place, "%s",
            SAY(l, "classSourcedId names no homeroom class",
                "В столбце «Класс» должен стоять код класса, а не страницы"));
        homeroom = NULL;
    }
    if (homeroom == NULL && row->fields[COLUMN_CLASS][0] != '\0') {
        row->is_left_out = true;
        return;
    }
    struct list_class *page =
        add_class(l, homeroom != NULL ? homeroom->year : year_of_row(l, row), row->place);
    page->id = row->id;
    page->row = row;
    page->homeroom = homeroom;
    page->name =
        row->fields[row->fields[COLUMN_TITLE][0] != '\0' ? COLUMN_TITLE : COLUMN_SOURCED_ID];
    row->thing = page;
}

void classes_plan(struct lists *l)
{
    static const char *const types[] = {"homeroom|класс", "scheduled|страница|группа", NULL};
    IN_FORCE_EACH (at, l, CLASS_FORMED, 0, 0) {
        const Zhurnal__V1__ClassFormed *e = held_event(at->thing)->class_formed;
        MODEL_ADD(l, MODEL_HELD_CLASS, e->year, name_key(l, e->grade, e->letter), at->thing);
    }
    ROSTER_EACH_TAKEN (row, l, ROSTER_CLASSES) {
        /* A roster from another system may omit the type of a class. */
        const bool is_page = l->roster->is_foreign && row->fields[COLUMN_CLASS_TYPE][0] == '\0' &&
            !value_class(row->fields[COLUMN_TITLE], &(struct class_title){0});
        if (field_text(l, row, COLUMN_SOURCED_ID)[0] != '\0' && !is_page &&
            field_word(l, row, COLUMN_CLASS_TYPE, types) == 0) {
            plan_homeroom(l, row, year_of_row(l, row));
        }
    }
    ROSTER_EACH_TAKEN (row, l, ROSTER_CLASSES) {
        if (row->thing == NULL) {
            read_page(l, row);
        }
    }
    for (const struct list_class *class = l->school->classes; class != NULL; class = class->next) {
        if (class->is_homeroom && (class->year->grades_with_periods >> class->grade & 1) == 0) {
            job_warn(l, class->place,
                SAY(l, "%s has no quarters, trimesters or half-years: no period is for grade %u",
                    "У класса %s нет четвертей, триместров или полугодий: ни один период не "
                    "задан для параллели %u"),
                class->name, class->grade);
        }
    }
}
