/* Finds the classes, subjects and teachers that a timetable names. A timetable shortens their
 * names: «Рус. яз.», «Иванова И. И.». */
#include "documents/import/model/likeness.h"
#include "documents/import/timetable/timetable.h"
#include "documents/tables/person_name.h"
#include "proto/words/fold.h"

#include <inttypes.h>
#include <string.h>

enum {
    CANDIDATES_MAX = 8,
    UNKNOWN_SUBJECTS_MAX = 300, /* Each is compared with all others, and offers them as choices. */
};

static void keep(struct timetable_import *import, uint32_t kind, uint64_t a, const void *thing)
{
    lookup_add(import->l, &import->lookup, LOOKUP_KEY(kind, a, 0), thing);
}

static const char *id_text(struct lists *l, uint64_t id)
{
    return job_format(l, "%" PRIu64, id);
}

/* Returns the one answer for all classes, or all subjects, that the journal lacks, or NULL. */
static const char *usual_answer(struct lists *l, const char *key)
{
    return job_answer_is(l, key, "new") ? "new" : job_answer_is(l, key, "skip") ? "skip" : NULL;
}

/* ---- what the journal has ---- */

static void learn_class(struct timetable_import *import, const Zhurnal__V1__ClassFormed *formed)
{
    struct timetable_class *class = job_array(import->l, 1, sizeof *class);
    const uint32_t shift = holdings_shift(import->l, formed, import->day);
    *class = (struct timetable_class){.id = formed->class_id,
        .name = holdings_class_name(import->l, formed->class_id),
        .formed = job_copy(import->l, &formed->base),
        .grade = formed->grade,
        .shift = shift > 0 ? shift : 1};
    keep(import, TIMETABLE_CLASS_BY_ID, class->id, class);
    keep(import, TIMETABLE_CLASS_BY_NAME, lookup_name(class->name), class);
    import->had_classes = true;
}

static struct timetable_subject *learn_subject(
    struct timetable_import *import, uint64_t id, const char *name)
{
    struct timetable_subject *subject = job_array(import->l, 1, sizeof *subject);
    struct timetable_subject **place =
        &import->subjects; /* Kept sorted by name, as a question offers them. */
    while (*place != NULL && strcmp((*place)->name, name) < 0) {
        place = &(*place)->next;
    }
    *subject = (struct timetable_subject){id, name, .next = *place};
    *place = subject;
    keep(import, TIMETABLE_SUBJECT_BY_NAME, lookup_name(name), subject);
    return subject;
}

static void learn_person(struct timetable_import *import, const Zhurnal__V1__Person *person)
{
    struct lists *l = import->l;
    if (holdings_kept_id(l, person->person) != person->person ||
        holdings_enrolments(l, person->person).count > 0) {
        return;
    }
    struct timetable_teacher *teacher = job_array(l, 1, sizeof *teacher);
    *teacher = (struct timetable_teacher){.id = person->person,
        .name = holdings_person_name(l, person->person),
        .is_staff = timetable_find(import, TIMETABLE_GUARDIAN, person->person) == NULL ||
            holdings_had_role(l, person->person)};
    keep(import, TIMETABLE_TEACHER_BY_ID, teacher->id, teacher);
    keep(import, TIMETABLE_TEACHER_BY_SURNAME, lookup_name(person->surname), teacher);
}

void timetable_learn_names(struct timetable_import *import)
{
    const struct holdings *holdings = import->l->holdings;
    for (size_t i = 0; i < holdings->fact_count; i++) {
        const Zhurnal__V1__Event *event = held_event(holdings->facts[i]);
        uint32_t kind = held_is_in_force(holdings->facts[i]) ? (uint32_t)event->kind_case : 0;
        if (kind == KIND(CLASS_FORMED) && event->class_formed->year == import->year->year) {
            learn_class(import, event->class_formed);
        } else if (kind == KIND(SUBJECT_DEFINED)) {
            (void)learn_subject(
                import, event->subject_defined->subject, event->subject_defined->name);
            import->had_subjects = true;
        } else if (kind == KIND(GUARDIAN_LINKED)) {
            keep(import, TIMETABLE_GUARDIAN, event->guardian_linked->guardian, event);
        }
    }
    for (size_t i = 0; i < holdings->person_count; i++) {
        learn_person(import, holdings->persons[i]);
    }
    HOLDINGS_EACH (at, import->l, TEACHING_ASSIGNED, 0, 0) {
        const Zhurnal__V1__Event *event = held_event(at->thing);
        struct timetable_teacher *teacher = event->kind_case == KIND(TEACHING_ASSIGNED)
            ? timetable_find(import, TIMETABLE_TEACHER_BY_ID, event->teaching_assigned->teacher)
            : NULL;
        if (teacher != NULL) {
            teacher->is_staff = true;
        }
    }
}

/* ---- classes ---- */

struct timetable_class *timetable_class_of(
    struct timetable_import *import, const struct listed_hour *hour)
{
    struct lists *l = import->l;
    const struct class_title *title = &hour->class_title;
    const char *name = job_format(l, "%u%s", title->grade, title->letter);
    struct timetable_class *class =
        timetable_find(import, TIMETABLE_CLASS_BY_NAME, lookup_name(name));
    if (class != NULL) {
        return class;
    }
    class = job_array(l, 1, sizeof *class);
    *class = (struct timetable_class){.name = name, .grade = title->grade, .shift = 1};
    keep(import, TIMETABLE_CLASS_BY_NAME, lookup_name(name), class);
    struct job_note *note = job_note(l, SECTION_QUESTIONS, hour->place, "%s",
        SAY(l, "the journal has no such class", "Такого класса в журнале нет"));
    note->name = name;
    job_choice(l, note, "new", SAY(l, "form it", "Записать новый класс"));
    job_choice(l, note, "skip", SAY(l, "leave its lessons out", "Пропустить его уроки"));
    const char *answer = job_ask(l, note, job_key(l, "class", NOWHERE, name),
        import->had_classes ? usual_answer(l, "classes") : "new");
    if (strcmp(answer, "new") == 0) {
        uint32_t day = import->year->first_day < l->today ? import->year->first_day : l->today;
        struct planned *item = PLAN_MAKE(l, CLASSES, hour->place, day, CLASS_FORMED);
        Zhurnal__V1__ClassFormed *formed = item->event->class_formed;
        formed->class_id = class->id = plan_new_id(l);
        formed->year = import->year->year;
        formed->grade = title->grade;
        formed->letter = job_format(l, "%s", title->letter);
        formed->shift = 1;
        class->formed = formed;
        (void)plan_add(l, item);
    }
    return class;
}

/* ---- subjects ---- */

/* Each row lists the names of one subject that are not abbreviations of each other. */
static const char *const SYNONYMS[] = {
    "физическая культура|физкультура|физ-ра|фзк|фк",
    "изобразительное искусство|изо|рисование",
    "основы безопасности и защиты родины|основы безопасности жизнедеятельности|обзр|обж",
    "труд (технология)|технология|труд",
    "вероятность и статистика|вис",
    "основы религиозных культур и светской этики|орксэ",
    "основы духовно-нравственной культуры народов россии|однкнр",
    "английский язык|иностранный язык|иностранный язык (английский)|ин. яз.",
};

/* Whether each word of `shortened` is the beginning of the same word of `whole`: «рус. яз.»,
 * «англ». A word with a hyphen also has the ending: «лит-ра». Both texts are folded. Within one
 * file (is_of_file), «Химия» and «Химия практика» are two subjects. */
static bool is_shortened(const char *shortened, const char *whole, bool is_of_file)
{
    const size_t length = strlen(shortened);
    if (is_of_file && strncmp(shortened, whole, length) == 0 &&
        strspn(whole + length, " -:/") > 0) {
        return value_is(whole + length, "яз|язык");
    }
    while (*shortened != '\0') {
        size_t size = strcspn(shortened, " .-/");
        size_t word = strcspn(whole, " ");
        if (size > word || strncmp(shortened, whole, size) != 0) {
            return false;
        }
        shortened += size;
        if (*shortened == '-' && whole[size] != '-') {
            size = strcspn(++shortened, " .");
            if (size > word || strncmp(shortened, whole + word - size, size) != 0) {
                return false;
            }
            shortened += size;
        }
        shortened += strspn(shortened, " .-/(");
        whole += word + strspn(whole + word, " (");
    }
    return true;
}

/* Returns the only subject of the journal that the text may mean, or NULL. */
static const struct timetable_subject *likely_subject(
    const struct timetable_import *import, const char *text)
{
    char folded[FOLD_SIZE];
    char name[FOLD_SIZE];
    const struct timetable_subject *found = NULL;
    size_t count = 0;
    (void)fold_name(text, folded);
    for (const struct timetable_subject *at = import->subjects; at != NULL; at = at->next) {
        bool fits = is_shortened(folded, fold_name(at->name, name), at->is_new) ||
            value_equals(text, at->name);
        for (size_t i = 0; i < sizeof SYNONYMS / sizeof *SYNONYMS; i++) {
            fits = fits || (value_is(text, SYNONYMS[i]) && value_is(at->name, SYNONYMS[i]));
        }
        found = fits ? at : found;
        count += fits;
    }
    return count == 1 ? found : NULL;
}

/* In «Физкультура Алиев» only the list of the staff shows that the last word is a surname. */
static void take_surname(const struct timetable_import *import, struct listed_hour *hour)
{
    const char *space = strrchr(hour->subject, ' ');
    if (space != NULL && hour->teacher[0] == '\0' &&
        timetable_find(import, TIMETABLE_SUBJECT_BY_NAME, lookup_name(hour->subject)) == NULL &&
        timetable_find(import, TIMETABLE_TEACHER_BY_SURNAME, lookup_name(space + 1)) != NULL) {
        hour->teacher = space + 1;
        hour->subject = job_format(import->l, "%.*s", (int)(space - hour->subject), hour->subject);
    }
}

static const struct timetable_subject *define_subject(
    struct timetable_import *import, const struct listed_hour *hour)
{
    struct lists *l = import->l;
    struct planned *item = PLAN_MAKE(l, SUBJECTS, hour->place, l->today, SUBJECT_DEFINED);
    Zhurnal__V1__SubjectDefined *defined = item->event->subject_defined;
    defined->subject = plan_new_id(l);
    defined->name = plan_text(hour->subject);
    defined->scale = ZHURNAL__V1__SCALE__SCALE_FIVE;
    defined->marked = defined->homework = true;
    (void)plan_add(l, item);
    struct timetable_subject *subject = learn_subject(import, defined->subject, hour->subject);
    subject->is_new = true;
    return subject;
}

const struct timetable_subject *timetable_subject_of(
    struct timetable_import *import, struct listed_hour *hour)
{
    static const struct timetable_subject none = {.name = ""};
    struct lists *l = import->l;
    take_surname(import, hour);
    const uint64_t key = lookup_name(hour->subject);
    const struct timetable_subject *subject =
        timetable_find(import, TIMETABLE_SUBJECT_BY_NAME, key);
    if (subject != NULL) {
        return subject;
    }
    if (++import->unknown_subjects > UNKNOWN_SUBJECTS_MAX) {
        if (import->unknown_subjects == UNKNOWN_SUBJECTS_MAX + 1) {
            job_fault(l, hour->place, "%s",
                SAY(l, "hundreds of subjects are unknown: check that the cells hold lessons",
                    "Сотен таких предметов нет в журнале. Проверьте, уроки ли стоят в клетках"));
        }
        return &none;
    }
    const struct timetable_subject *likely = likely_subject(import, hour->subject);
    struct job_note *note = job_note(l, SECTION_QUESTIONS, hour->place, "%s",
        SAY(l, "the journal has no subject of this name",
            "Предмета с таким названием в журнале нет. Какой это предмет?"));
    note->name = hour->subject;
    job_choice(l, note, "new", SAY(l, "a new subject", "Новый предмет"));
    job_choice(l, note, "skip", SAY(l, "leave its lessons out", "Пропустить его уроки"));
    /* A new subject has another id in each run, so an answer names a subject by its name. */
    for (const struct timetable_subject *at = import->subjects; at != NULL; at = at->next) {
        if (l->options.is_russian || at == likely) {
            job_choice(l, note, at->name, at->name);
        }
    }
    const char *otherwise = likely != NULL ? likely->name
        : import->had_subjects             ? usual_answer(l, "subjects")
                                           : "new";
    note->input = l->options.is_russian ? NULL : "text";
    const char *answer = job_ask(l, note, job_key(l, "subject", NOWHERE, hour->subject), otherwise);
    if (strcmp(answer, "new") == 0) {
        return define_subject(import, hour);
    }
    subject = timetable_find(import, TIMETABLE_SUBJECT_BY_NAME, lookup_name(answer));
    if (subject == NULL && !note->is_open && strcmp(answer, "skip") != 0) {
        job_fault(l, hour->place,
            SAY(l, "the journal has no subject %s", "Предмета «%s» в журнале нет"), answer);
    }
    keep(import, TIMETABLE_SUBJECT_BY_NAME, key, subject != NULL ? subject : &none);
    return subject != NULL ? subject : &none;
}

/* ---- teachers ---- */

/* `part` is a whole name, an initial with or without its dot, or "". */
static bool part_fits(const char *part, const char *name)
{
    char a[FOLD_SIZE];
    char b[FOLD_SIZE];
    (void)fold_name(part, a);
    (void)fold_name(name, b);
    size_t size = strcspn(a, ".");
    return size == 0 || b[0] == '\0' ||
        (strchr(part, '.') != NULL || size <= strlen("И") ? strncmp(a, b, size) == 0
                                                          : strcmp(a, b) == 0);
}

/* Finds the staff with this name, or the guardians if no staff has it. Returns their number. */
static size_t find_teachers(const struct timetable_import *import, const struct person_name *name,
    const struct timetable_teacher *found[CANDIDATES_MAX])
{
    const struct lookup_key key =
        LOOKUP_KEY(TIMETABLE_TEACHER_BY_SURNAME, lookup_name(name->surname), 0);
    size_t count = 0;
    for (int is_staff = 1; is_staff >= 0 && count == 0; is_staff--) {
        for (const struct lookup_item *at = lookup_all(&import->lookup, key);
             at != NULL && count < CANDIDATES_MAX; at = at->next) {
            const struct timetable_teacher *teacher = at->thing;
            const Zhurnal__V1__Person *person = holdings_person(import->l, teacher->id);
            if (teacher->is_staff == is_staff && part_fits(name->given, person->given_name) &&
                part_fits(name->patronymic, person->patronymic)) {
                found[count++] = teacher;
            }
        }
    }
    return count;
}

static uint64_t register_teacher(
    struct lists *l, struct place place, const struct person_name *name)
{
    struct planned *item = PLAN_MAKE(l, PERSONS, place, l->today, PERSON_REGISTERED);
    Zhurnal__V1__PersonRegistered *registered = item->event->person_registered;
    registered->person = plan_new_id(l);
    registered->surname_part = plan_part(l, item, registered->person, name->surname);
    registered->given_name_part = plan_part(l, item, registered->person, name->given);
    registered->patronymic_part = plan_part(l, item, registered->person, name->patronymic);
    (void)plan_add(l, item);
    return registered->person;
}

struct uncertainty {
    struct place place;
    struct person_name name;
    /* The teacher's name in the file, and the subject, which is "" unless several teachers fit. */
    const char *text, *subject;
    bool is_whole; /* The file has the given name, and not only an initial. */
    const struct timetable_teacher *found[CANDIDATES_MAX];
    size_t count;
    bool is_unknown; /* Nobody has this name, so `found` has similar names. */
};

struct staff_name {
    const struct timetable_teacher *teacher;
    struct likeness name;
};

static void learn_staff_names(struct timetable_import *import)
{
    const struct holdings *holdings = import->l->holdings;
    for (size_t i = 0; i < holdings->person_count; i++) {
        const struct timetable_teacher *teacher =
            timetable_find(import, TIMETABLE_TEACHER_BY_ID, holdings->persons[i]->person);
        if (teacher != NULL && teacher->is_staff) {
            struct staff_name *staff = job_array(import->l, 1, sizeof *staff);
            *staff =
                (struct staff_name){teacher, likeness_of_held(import->l, holdings->persons[i])};
            keep(import, TIMETABLE_STAFF, 0, staff);
        }
    }
}

static void find_similar_teachers(struct timetable_import *import, struct uncertainty *uncertainty)
{
    if (timetable_find(import, TIMETABLE_STAFF, 0) == NULL) {
        learn_staff_names(import);
    }
    const struct likeness name = likeness_of(import->l, uncertainty->name, 0);
    LOOKUP_EACH (at, lookup_all(&import->lookup, LOOKUP_KEY(TIMETABLE_STAFF, 0, 0))) {
        const struct staff_name *staff = at->thing;
        if (uncertainty->count < CANDIDATES_MAX && likeness_near_name(&name, &staff->name)) {
            uncertainty->found[uncertainty->count++] = staff->teacher;
        }
    }
}

static const struct timetable_teacher *ask_teacher(
    struct lists *l, const struct uncertainty *uncertainty)
{
    struct job_note *note = !uncertainty->is_unknown
        ? job_note(l, SECTION_QUESTIONS, uncertainty->place,
              SAY(l, "who teaches %s?", "Кто ведёт предмет «%s»?"), uncertainty->subject)
        : job_note(l, SECTION_QUESTIONS, uncertainty->place, "%s",
              uncertainty->is_whole || uncertainty->count > 0
                  ? SAY(l, "the journal has no such teacher", "Такого учителя в журнале нет")
                  : SAY(l, "the journal has no such teacher: import the list of the staff first",
                        "Такого учителя в журнале нет, а по инициалам его не записать. "
                        "Сначала загрузите список сотрудников"));
    note->name = uncertainty->text;
    for (size_t i = 0; i < uncertainty->count; i++) {
        const struct timetable_teacher *at = uncertainty->found[i];
        job_choice(l, note, id_text(l, at->id),
            job_format(
                l, "%s%s", at->name, at->is_staff ? "" : SAY(l, ", a guardian", ", родитель")));
    }
    if (uncertainty->is_whole) {
        job_choice(l, note, "new", SAY(l, "a new teacher", "Записать нового учителя"));
    }
    job_choice(l, note, "none", SAY(l, "assign nobody", "Учителя пока не назначать"));
    const char *about = job_format(l, "%s|%s", uncertainty->text, uncertainty->subject);
    const char *answer = job_ask(l, note, job_key(l, "teacher", NOWHERE, about),
        !uncertainty->is_unknown                                          ? NULL
            : uncertainty->is_whole && !job_answer_is(l, "staff", "none") ? "new"
                                                                          : "none");
    for (size_t i = 0; i < uncertainty->count; i++) {
        if (strcmp(answer, id_text(l, uncertainty->found[i]->id)) == 0) {
            return uncertainty->found[i];
        }
    }
    struct timetable_teacher *teacher = job_array(l, 1, sizeof *teacher);
    teacher->name = uncertainty->text;
    teacher->is_asked = !note->is_answered && uncertainty->count > 0 && strcmp(answer, "new") != 0;
    teacher->id = strcmp(answer, "new") == 0
        ? register_teacher(l, uncertainty->place, &uncertainty->name)
        : 0;
    return teacher;
}

const struct timetable_teacher *timetable_teacher_of(struct timetable_import *import,
    const struct listed_hour *hour, const struct timetable_subject *subject)
{
    struct lists *l = import->l;
    struct uncertainty uncertainty = {.place = hour->place, .subject = ""};
    enum person_name_result result = person_name_split(&l->arena, hour->teacher, &uncertainty.name);
    job_check_memory(l);
    if (result == PERSON_NAME_NONE) {
        return NULL;
    }
    uncertainty.text = person_name_text(&l->notes, &uncertainty.name);
    uncertainty.is_whole = result == PERSON_NAME_OK;
    const uint64_t text = lookup_name(uncertainty.text);
    const struct timetable_teacher *teacher =
        timetable_find(import, TIMETABLE_TEACHER_BY_TEXT, text);
    teacher = teacher != NULL
        ? teacher
        : lookup_first(&import->lookup, LOOKUP_KEY(TIMETABLE_TEACHER_BY_TEXT, text, subject->id));
    if (teacher != NULL) {
        return teacher;
    }
    uncertainty.count = find_teachers(import, &uncertainty.name, uncertainty.found);
    const bool has_namesakes = uncertainty.count > 1;
    if (uncertainty.count == 0) {
        uncertainty.is_unknown = true;
        find_similar_teachers(import, &uncertainty);
        teacher = ask_teacher(l, &uncertainty);
    } else if (uncertainty.count == 1 && uncertainty.found[0]->is_staff) {
        teacher = uncertainty.found[0];
    } else {
        uncertainty.subject = subject->name;
        teacher = ask_teacher(l, &uncertainty);
    }
    /* Cache the result. If several teachers have this name, the subject is part of the key. */
    lookup_add(l, &import->lookup,
        LOOKUP_KEY(TIMETABLE_TEACHER_BY_TEXT, text, has_namesakes ? subject->id : 0), teacher);
    return teacher;
}
