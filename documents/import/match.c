/* Finds the people of the files in the journal: by id, or by name and date of birth. A name alone
 * never decides. A near match becomes a question. */
#include "documents/import/match.h"

#include "documents/import/model/import_id.h"

#include <string.h>

/* ---- the journal's people ---- */

static void add_known(
    struct lists *l, uint64_t id, const Zhurnal__V1__Person *names, bool is_former)
{
    struct lookup *lookup = &l->school->names;
    struct known *known = job_array(l, 1, sizeof *known);
    const uint64_t kept = holdings_kept_id(l, id);
    *known = (struct known){kept, likeness_of_held(l, names), is_former || kept != id};
    const struct likeness *like = &known->likeness;
    lookup_add(l, lookup, LOOKUP_KEY(BY_ID, id, 0), known);
    lookup_add(l, lookup, LOOKUP_KEY(BY_NAME, likeness_key(like), 0), known);
    const uint64_t class_id = known->is_former ? 0 : holdings_class_of(l, id);
    if (class_id != 0) {
        lookup_add(l, lookup, LOOKUP_KEY(BY_CLASS, class_id, 0), known);
    }
    if (like->born != 0) {
        lookup_add(l, lookup, LOOKUP_KEY(BY_NAME_BORN, likeness_key(like), like->born), known);
        lookup_add(
            l, lookup, LOOKUP_KEY(BY_PART_BORN, like->keys[LIKE_SURNAME], like->born), known);
        lookup_add(l, lookup, LOOKUP_KEY(BY_PART_BORN, like->keys[LIKE_GIVEN], like->born), known);
    }
}

/* Indexes the person's former names, because an old file has the name from before a correction. */
static void add_former_names(struct lists *l, uint64_t id)
{
    Zhurnal__V1__Person names = ZHURNAL__V1__PERSON__INIT;
    for (const struct lookup_item *at = holdings_all(l, KIND(PERSON_REGISTERED), id, 0);
         at != NULL && at->next != NULL; at = at->next) {
        const Zhurnal__V1__Person *said = ((const held_fact *)at->thing)->names;
        if (said != NULL) {
            names.surname = said->surname[0] != '\0' ? said->surname : names.surname;
            names.given_name = said->given_name[0] != '\0' ? said->given_name : names.given_name;
            names.patronymic = said->patronymic[0] != '\0' ? said->patronymic : names.patronymic;
            names.birth_date = said->birth_date[0] != '\0' ? said->birth_date : names.birth_date;
            add_known(l, id, &names, true);
        }
    }
}

void match_prepare(struct lists *l)
{
    for (size_t i = 0; i < l->holdings->person_count; i++) {
        const Zhurnal__V1__Person *person = l->holdings->persons[i];
        add_known(l, person->person, person, false);
        add_former_names(l, person->person);
    }
}

static bool is_exact(const struct likeness *a, const struct likeness *b)
{
    return a->born != 0 && a->born == b->born && likeness_same_name(a, b);
}

bool match_is_known(const struct lists *l, const struct list_person *person)
{
    FOR_EACH (at, l, BY_NAME_BORN, likeness_key(&person->likeness), person->born) {
        if (is_exact(&person->likeness, &((const struct known *)at.item->thing)->likeness)) {
            return true;
        }
    }
    return false;
}

struct list_person *match_claimant(const struct lists *l, uint64_t id)
{
    return MODEL_FIRST(l, MODEL_PERSON_BY_ID, id, 0);
}

void match_claim(struct lists *l, struct list_person *person, uint64_t id, bool takes_name)
{
    person->same_as = match_claimant(l, id);
    person->id = id;
    person->held = holdings_person(l, id);
    person->is_matched = true;
    person->takes_name = takes_name;
    MODEL_ADD(l, MODEL_PERSON_BY_ID, id, 0, person);
}

void match_add_candidate(struct candidates *found, const struct known *known)
{
    for (size_t i = 0; i < found->count; i++) {
        if (found->at[i]->id == known->id) {
            return;
        }
    }
    if (found->count < CANDIDATES_MAX) {
        found->at[found->count++] = known;
    }
}

/* Describes a person like «Ёлкина Майя Юрьевна (02.11.2015, 5А)», and an adult with a child. */
static const char *described(struct lists *l, uint64_t id)
{
    const Zhurnal__V1__Person *person = holdings_person(l, id);
    const uint32_t born = person != NULL ? holdings_born(person) : 0;
    const char *more = holdings_class_name(l, holdings_class_of(l, id));
    const uint64_t child = holdings_child_of(l, id);
    if (more[0] == '\0' && child != 0) {
        more = job_format(l, SAY(l, "a guardian of %s %s", "ребёнок — %s %s"),
            holdings_person_name(l, child), holdings_class_name(l, holdings_class_of(l, child)));
    }
    if (born != 0) {
        more = job_format(l, "%s%s%s", job_day(l, born), more[0] != '\0' ? ", " : "", more);
    }
    return more[0] != '\0' ? job_format(l, "%s (%s)", holdings_person_name(l, id), more)
                           : holdings_person_name(l, id);
}

/* ---- questions ---- */

static const char *const values[CANDIDATES_MAX][2] = {
    {"journal", "file"}, {"journal-2", "file-2"}, {"journal-3", "file-3"}};

struct job_note *match_offer(
    struct lists *l, const struct list_person *person, const struct candidates *found)
{
    const char *names = "";
    for (size_t i = 0; i < found->count; i++) {
        names = job_format(l, "%s%s%s", names, i > 0 ? "; " : "", described(l, found->at[i]->id));
    }
    struct job_note *note = people_note(l, SECTION_QUESTIONS, person,
        SAY(l, "the journal has %s. Is it the same person?",
            "В журнале уже есть %s. Это один человек?"),
        names);
    for (size_t i = 0; i < found->count; i++) {
        const uint64_t id = found->at[i]->id;
        const char *who = found->count > 1 ? job_format(l, " — %s", described(l, id)) : "";
        const uint32_t born = holdings_born(holdings_person(l, id));
        const bool differs = strcmp(holdings_person_name(l, id), person->text) != 0 ||
            (person->born != 0 && person->born != born);
        job_choice(l, note, values[i][0],
            job_format(l, "%s%s%s", SAY(l, "one person", "Один человек"),
                differs ? SAY(l, ", as in the journal", ": оставить как в журнале") : "", who));
        if (differs) {
            job_choice(l, note, values[i][1],
                job_format(l,
                    SAY(l, "one person, as in the file%s", "Один человек: исправить как в файле%s"),
                    who));
        }
    }
    return note;
}

const char *match_ask(struct lists *l, struct job_note *note, struct list_person *person,
    const struct candidates *found, const char *otherwise)
{
    job_choice(l, note, "new", SAY(l, "another person", "Это разные люди"));
    const char *answer = job_ask(l, note, note->key != NULL ? note->key : person->key, otherwise);
    for (size_t i = 0; i < found->count; i++) {
        if (strcmp(answer, values[i][0]) == 0 || strcmp(answer, values[i][1]) == 0) {
            match_claim(l, person, found->at[i]->id, answer[0] == 'f');
        }
    }
    person->is_matched = true;
    person->is_uncertain = note->is_open;
    for (size_t i = 0; note->is_open && i < found->count; i++) {
        MODEL_ADD(l, MODEL_UNCERTAIN, found->at[i]->id, 0, person);
    }
    return answer;
}

bool match_joins_namesakes(struct lists *l)
{
    return job_answer_is(l, "namesakes", "same") || job_answer_is(l, "namesakes", "likely");
}

void match_ask_who(struct lists *l, struct list_person *person, const struct candidates *found,
    const char *otherwise)
{
    const struct likeness *first = &found->at[0]->likeness;
    const bool is_same = found->count == 1 && likeness_same_name(&person->likeness, first) &&
        likeness_part(&person->likeness, first, LIKE_BORN) <= LIKE_UNKNOWN &&
        match_joins_namesakes(l);
    (void)match_ask(
        l, match_offer(l, person, found), person, found, is_same ? "journal" : otherwise);
}

/* Asks whether two rows are one person. */
static void ask_twice(
    struct lists *l, struct list_person *person, struct list_person *other, const char *otherwise)
{
    const char *more = other->homeroom != NULL ? job_format(l, ", %s", other->homeroom->name) : "";
    struct job_note *note = people_note(l, SECTION_QUESTIONS, person,
        SAY(l, "the file also has %s%s (%s). Is it the same person?",
            "В файле уже есть %s%s (%s). Это один человек?"),
        other->text, more, notes_place(&l->notes, other->place));
    job_choice(l, note, "same", SAY(l, "one person", "Один человек"));
    job_choice(l, note, "new", SAY(l, "another person", "Это разные люди"));
    const char *answer =
        job_ask(l, note, job_format(l, "twice%s", strchr(person->key, '-')), otherwise);
    if (strcmp(answer, "new") != 0) {
        person->same_as = other;
        person->is_matched = true;
        other->roles |= person->roles;
    }
}

/* ---- duplicate rows ---- */

static size_t count_exact(const struct lists *l, const struct list_person *person)
{
    struct candidates found = {0};
    FOR_EACH (at, l, BY_NAME_BORN, likeness_key(&person->likeness), person->born) {
        match_add_candidate(&found, at.item->thing);
    }
    return found.count;
}

static bool has_id_twice(struct lists *l, struct list_person *person)
{
    struct list_person *other =
        lookup_claim(l, &l->school->names, LOOKUP_KEY(ROWS_BY_ID, person->id, 0), person);
    if (other == NULL) {
        return false;
    }
    if (person->row == NULL && /* A roster has reported the duplicate already. */
        (!likeness_same_name(&person->likeness, &other->likeness) || person->born != other->born)) {
        job_fault(l, person->place,
            SAY(l, "the id %s is taken: see %s", "Код «%s» уже занят: см. %s"), person->sourced_id,
            notes_place(&l->notes, other->place));
    }
    person->same_as = other;
    person->is_matched = true;
    return true;
}

static void find_double(struct lists *l, struct list_person *person)
{
    const bool has_id = person->sourced_id[0] != '\0';
    if ((has_id && has_id_twice(l, person)) ||
        (has_id && (person->born == 0 || l->roster->is_export))) {
        return;
    }
    const uint64_t beside = person->born != 0 ? person->born : (uintptr_t)person->homeroom;
    FOR_EACH (at, l, ROWS_BY_NAME, likeness_key(&person->likeness), beside) {
        struct list_person *other = at.item->thing;
        if (likeness_part(&person->likeness, &other->likeness, LIKE_PATRONYMIC) == LIKE_OTHER ||
            (person->born != 0 && count_exact(l, person) > 1) ||
            (has_id && holdings_person(l, person->id) != NULL &&
                holdings_person(l, other->id) != NULL)) {
            continue;
        }
        /* An exact copy of a row needs no answer. */
        const bool is_repeated = !has_id && person->born != 0 &&
            person->homeroom == other->homeroom && strcmp(person->text, other->text) == 0;
        ask_twice(l, person, other, is_repeated ? "same" : NULL);
        break;
    }
    if (person->same_as == NULL) {
        lookup_add(l, &l->school->names,
            LOOKUP_KEY(ROWS_BY_NAME, likeness_key(&person->likeness), beside), person);
    }
}

/* ---- by id ---- */

/* Compares one part of the name with the journal's current one. A former name counts if equal. */
static enum like change_of(const struct lists *l, const struct list_person *person, unsigned part)
{
    enum like least = LIKE_OTHER;
    FOR_EACH (at, l, BY_ID, person->id, 0) {
        const enum like like = likeness_part(
            &person->likeness, &((const struct known *)at.item->thing)->likeness, part);
        least = at.count == 0 || like == LIKE_SAME ? like : least;
    }
    return least;
}

/* Whether ids and names seem mixed up: the journal has the row's name under another id, or another
 * row of the file has the name that the journal has for this id. */
static bool is_shifted(const struct lists *l, const struct list_person *person)
{
    const struct known *own = lookup_first(&l->school->names, LOOKUP_KEY(BY_ID, person->id, 0));
    FOR_EACH (at, l, person->born != 0 ? BY_NAME_BORN : BY_NAME, likeness_key(&person->likeness),
        person->born) {
        const struct known *known = at.item->thing;
        if (known->id != own->id && !known->is_former && known->likeness.born == person->born &&
            person->name.given[0] != '\0' &&
            likeness_same_name(&person->likeness, &known->likeness)) {
            return true;
        }
    }
    FOR_EACH (at, l, ROWS_BY_NAME, likeness_key(&own->likeness), own->likeness.born) {
        const struct list_person *other = at.item->thing;
        if (other != person && is_exact(&other->likeness, &own->likeness)) {
            return true;
        }
    }
    return false;
}

static void ask_renamed(struct lists *l, struct list_person *person, uint64_t kept)
{
    struct job_note *note = people_note(l, SECTION_QUESTIONS, person,
        SAY(l,
            "the journal has %s under the id %s. If this is another person, give the row a "
            "new id",
            "В журнале %s имеет тот же код «%s». Если это другой человек, дайте строке новый "
            "код"),
        described(l, kept), person->sourced_id);
    job_choice(l, note, "journal",
        SAY(l, "one person, as in the journal", "Один человек: оставить как в журнале"));
    job_choice(l, note, "file",
        SAY(l, "one person, as in the file", "Один человек: исправить как в файле"));
    match_claim(l, person, kept, strcmp(job_ask(l, note, person->key, NULL), "file") == 0);
    person->is_uncertain = note->is_open;
}

static void match_by_id(struct lists *l, struct list_person *person)
{
    const uint64_t kept = holdings_kept_id(l, person->id);
    enum like parts[LIKE_PARTS];
    unsigned changed = 0;
    unsigned other = 0;
    for (unsigned part = 0; part < LIKE_PARTS; part++) {
        parts[part] = change_of(l, person, part);
        changed += parts[part] >= LIKE_NEAR ? 1 : 0;
        other += parts[part] == LIKE_OTHER ? 1 : 0;
    }
    /* Whether enough parts are equal to identify the person, so that another part may change. */
    const bool is_proved = parts[LIKE_GIVEN] == LIKE_SAME &&
        (parts[LIKE_BORN] == LIKE_SAME || parts[LIKE_PATRONYMIC] == LIKE_SAME ||
            (parts[LIKE_SURNAME] == LIKE_SAME && parts[LIKE_BORN] == LIKE_UNKNOWN));
    if (other >= 2 || changed >= 3 || (changed > 0 && is_shifted(l, person))) {
        job_fault(l, person->place,
            SAY(l,
                "the id %s would turn %s into %s. Give each person the id of the first import, and "
                "a newcomer a new one",
                "Код «%s» превратил бы одного человека в другого: в журнале это %s, в файле — %s. "
                "Верните людям прежние коды, а новым дайте новые"),
            person->sourced_id, described(l, kept), person->text);
        match_claim(l, person, kept, false);
        person->is_uncertain = true;
    } else if (changed >= 2 || parts[LIKE_BORN] == LIKE_OTHER || (other == 1 && !is_proved)) {
        ask_renamed(l, person, kept);
    } else {
        match_claim(l, person, kept, kept == person->id);
    }
}

/* ---- by name and date of birth ---- */

static bool is_in_class(struct lists *l, const struct list_person *person, uint64_t id)
{
    return person->homeroom != NULL && holdings_class_of(l, id) == person->homeroom->id;
}

/* Whether the file spells the name differently from the journal: Е for Ё, for example. */
static bool is_spelt_otherwise(const struct list_person *person, const Zhurnal__V1__Person *held)
{
    return strcmp(person->name.surname, held->surname) != 0 ||
        strcmp(person->name.given, held->given_name) != 0 ||
        (person->name.patronymic[0] != '\0' && held->patronymic[0] != '\0' &&
            strcmp(person->name.patronymic, held->patronymic) != 0);
}

static void match_exactly(struct lists *l, struct list_person *person)
{
    struct candidates found = {0};
    struct candidates in_class = {0};
    FOR_EACH (at, l, BY_NAME_BORN, likeness_key(&person->likeness), person->born) {
        const struct known *known = at.item->thing;
        if (is_exact(&person->likeness, &known->likeness) && match_claimant(l, known->id) == NULL) {
            match_add_candidate(&found, known);
            if (is_in_class(l, person, known->id)) {
                match_add_candidate(&in_class, known);
            }
        }
    }
    found = in_class.count == 1 ? in_class : found;
    if (found.count > 1) {
        match_ask_who(l, person, &found, NULL);
    } else if (found.count == 1 &&
        (person->sourced_id[0] != '\0' || found.at[0]->is_former ||
            is_spelt_otherwise(person, holdings_person(l, found.at[0]->id)))) {
        match_ask_who(l, person, &found, "journal");
    } else if (found.count == 1) {
        match_claim(l, person, found.at[0]->id, true);
    }
}

/* ---- near matches ---- */

static bool is_pupil(const struct lists *l, uint64_t id)
{
    return holdings_all(l, KIND(PUPIL_ENROLLED), id, 0) != NULL;
}

static bool may_be(
    const struct lists *l, const struct list_person *person, const struct known *known)
{
    const bool is_adult = holdings_child_of(l, known->id) != 0 || holdings_had_role(l, known->id);
    return match_claimant(l, known->id) == NULL &&
        (person->is_pupil ? is_pupil(l, known->id) || !is_adult : !is_pupil(l, known->id));
}

/* Where a date of birth is missing, two similar names can match only within one class. */
static void add_classmates(
    const struct lists *l, const struct list_person *person, struct candidates *found)
{
    const struct likeness *own = &person->likeness;
    FOR_EACH (at, l, BY_CLASS, person->homeroom->id, 0) {
        const struct known *known = at.item->thing;
        const struct likeness *other = &known->likeness;
        if ((own->born == 0 || other->born == 0) && likeness_close_name(own, other) &&
            may_be(l, person, known) &&
            lookup_first(&l->school->names,
                LOOKUP_KEY(ROWS_BY_NAME, likeness_key(other), (uintptr_t)person->homeroom)) ==
                NULL) {
            match_add_candidate(found, known);
        }
    }
}

static struct candidates find_near(const struct lists *l, const struct list_person *person)
{
    const struct likeness *own = &person->likeness;
    struct candidates found = {0};
    for (unsigned part = LIKE_SURNAME; part <= LIKE_GIVEN && own->born != 0; part++) {
        FOR_EACH (at, l, BY_PART_BORN, own->keys[part], own->born) {
            const struct known *known = at.item->thing;
            const bool is_near = likeness_near_name(own, &known->likeness) ||
                likeness_key(own) == likeness_key(&known->likeness) ||
                (likeness_part(own, &known->likeness, LIKE_SURNAME) == LIKE_SAME &&
                    likeness_part(own, &known->likeness, LIKE_PATRONYMIC) != LIKE_OTHER);
            if (is_near && may_be(l, person, known)) {
                match_add_candidate(&found, known);
            }
        }
    }
    FOR_EACH (at, l, BY_NAME, likeness_key(own), 0) {
        const struct known *known = at.item->thing;
        if (likeness_part(own, &known->likeness, LIKE_PATRONYMIC) != LIKE_OTHER &&
            may_be(l, person, known)) {
            match_add_candidate(&found, known);
        }
    }
    if (found.count == 0 && person->homeroom != NULL && person->is_pupil &&
        person->sourced_id[0] == '\0') {
        add_classmates(l, person, &found);
    }
    return found;
}

static bool is_from_same_files(const struct lists *l, uint64_t id)
{
    const held_fact *fact = holdings_find(l, KIND(PERSON_REGISTERED), id, 0);
    const struct import_id import =
        fact != NULL ? import_id_read(fact->fact->ref) : (struct import_id){0};
    return import.import != 0 && import.input == l->input_mark;
}

/* Whether a row without a date of birth can be taken for the pupil `id` of the same name. It can if
 * the class is the same too, and nobody gains access to a diary. */
static bool changes_nothing(struct lists *l, const struct list_person *person, uint64_t id)
{
    bool is_same = is_in_class(l, person, id);
    for (const struct list_person *parent = person->next; parent != NULL && parent->child == person;
         parent = parent->next) {
        is_same = is_same && (parent->is_skipped || families_gains_nothing(l, parent, id));
    }
    return is_same;
}

static void match_nearly(struct lists *l, struct list_person *person)
{
    const struct candidates found = find_near(l, person);
    const bool has_id = person->sourced_id[0] != '\0';
    for (size_t i = 0; i < found.count && !has_id && person->born == 0; i++) {
        const uint64_t id = found.at[i]->id;
        if (likeness_same_name(&person->likeness, &found.at[i]->likeness) &&
            (changes_nothing(l, person, id) ||
                (is_from_same_files(l, id) &&
                    (person->homeroom == NULL || is_in_class(l, person, id))))) {
            match_claim(l, person, id, false);
            return;
        }
    }
    /* Namesakes with other dates of birth in other classes are common in a large school. */
    bool is_likely = false;
    for (size_t i = 0; i < found.count; i++) {
        is_likely = is_likely || is_in_class(l, person, found.at[i]->id) ||
            likeness_part(&person->likeness, &found.at[i]->likeness, LIKE_BORN) != LIKE_OTHER;
    }
    if (found.count > 0) {
        match_ask_who(
            l, person, &found, !is_likely || (has_id && person->born == 0) ? "new" : NULL);
    }
}

/* ---- matching all people ---- */

void match_people(struct lists *l)
{
    struct list_person *const first = l->school->persons;
    for (struct list_person *p = first; p != NULL; p = p->next) {
        if (p->child == NULL && !p->is_skipped) {
            find_double(l, p);
        }
    }
    for (struct list_person *p = first; p != NULL; p = p->next) {
        if (!p->is_matched && p->sourced_id[0] != '\0' && holdings_person(l, p->id) != NULL) {
            p->is_skipped ? match_claim(l, p, holdings_kept_id(l, p->id), false)
                          : match_by_id(l, p);
        }
    }
    for (struct list_person *p = first; p != NULL; p = p->next) {
        if (!p->is_matched && p->born != 0) {
            match_exactly(l, p);
        }
    }
    for (struct list_person *p = first; p != NULL; p = p->next) {
        if (!p->is_matched && !p->is_skipped && !families_is_parent(p)) {
            match_nearly(l, p);
        }
    }
    families_match(l);
    for (struct list_person *p = first; p != NULL; p = p->next) {
        if (p->held == NULL && p->sourced_id[0] == '\0') {
            p->id = plan_new_id(l); /* An id derived from a name would reveal that name for ever. */
        }
        if (p->same_as == NULL && p->sourced_id[0] != '\0') {
            (void)classes_claim_id(l, KIND(PERSON_REGISTERED), p->id, &p->place);
        }
    }
}
