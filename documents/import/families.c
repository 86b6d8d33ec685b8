/* Matches the parents in the files with the journal: by their child, or by the child's siblings.
 * Two children are proposed as one family if both parents match, or one parent and a telephone. A
 * matching name alone is not enough: it causes a question that shows both children. */
#include "documents/import/match.h"

#include <string.h>

/* A telephone shared by more children than this is that of a school or of an orphanage. */
enum { PARENTS_MAX = 8, CHILDREN_OF_PHONE_MAX = 12, NAMESAKES_MAX = 8 };

struct parent {
    const struct likeness *likeness;
    struct list_person *row; /* The parent's row in the files. NULL if from the journal. */
    uint64_t id;             /* The parent's id. Set only if the family is from the journal. */
};

/* A child of the files with its parents, or a child of the journal with its diary's readers. */
struct family {
    struct list_person *row; /* NULL in a family of the journal. */
    uint64_t pupil;          /* Set only in a family of the journal. */
    struct parent parents[PARENTS_MAX];
    size_t count;
    bool is_done;
};

bool families_is_parent(const struct list_person *person)
{
    return person->roles == 1U << ROLE(GUARDIAN) && person->born == 0;
}

/* ---- by the child ---- */

/* Finds the parent among the child's guardians, even former or restricted, to avoid a duplicate. */
static struct candidates linked_to(
    const struct lists *l, uint64_t child, const struct likeness *parent, bool is_near)
{
    struct candidates found = {0};
    HOLDINGS_EACH (link, l, GUARDIAN_LINKED, child, 0) {
        const uint64_t id = holdings_key(l, held_event(link->thing)).b;
        FOR_EACH (at, l, BY_ID, id, 0) {
            const struct known *known = at.item->thing;
            if (is_near
                    ? likeness_near_name(parent, &known->likeness) && match_claimant(l, id) == NULL
                    : likeness_same_name(parent, &known->likeness)) {
                match_add_candidate(&found, known);
            }
        }
    }
    return found;
}

static const char *key_of_uncertainty(struct lists *l, const struct list_person *parent)
{
    return job_key(l, "parent", NOWHERE, parent->text);
}

bool families_gains_nothing(struct lists *l, const struct list_person *parent, uint64_t pupil)
{
    return linked_to(l, pupil, &parent->likeness, false).count > 0 ||
        (parent->uncertainty != NULL && !job_answer_is(l, key_of_uncertainty(l, parent), "yes"));
}

/* Asks whether the text is a name, but only once: «Сведения отсутствуют» may fill many rows. */
static bool is_a_name(struct lists *l, const struct list_person *parent)
{
    const struct lookup_key key = LOOKUP_KEY(QUESTIONS, lookup_text(parent->text), 0);
    struct job_note *note = lookup_first(&l->school->names, key);
    if (note == NULL) {
        note = people_note_at(l, SECTION_QUESTIONS, parent->place, parent->child,
            SAY(l, "'%s' does not look like a name. Is it a parent?",
                "«%s» не похоже на фамилию и имя. Это родитель?"),
            parent->uncertainty);
        job_choice(l, note, "no", SAY(l, "no: record nobody", "Нет, никого не записывать"));
        job_choice(l, note, "yes",
            job_format(l, SAY(l, "yes: %s gains access to the diary", "Да, открыть дневник: %s"),
                parent->text));
        (void)job_ask(l, note, key_of_uncertainty(l, parent), "no");
        lookup_add(l, &l->school->names, key, note);
    }
    return !note->is_open && strcmp(note->answer, "yes") == 0;
}

static void match_by_child(struct lists *l, const struct list_link *link, bool is_near)
{
    struct list_person *parent = link->guardian;
    const struct list_person *child = people_first(link->pupil);
    if (is_near && parent->uncertainty != NULL && !parent->is_matched && !parent->is_skipped) {
        parent->is_skipped = !is_a_name(l, parent);
    }
    if (parent->is_matched || parent->is_skipped || child->held == NULL) {
        return;
    }
    const struct candidates found = linked_to(l, child->id, &parent->likeness, is_near);
    if (found.count > 0 && !is_near) {
        match_claim(l, parent, found.at[0]->id, false);
    } else if (found.count > 0) {
        match_ask_who(l, parent, &found, NULL);
    }
}

/* ---- families ---- */

static struct family *family_of(const struct lists *l, struct list_person *row, uint64_t pupil)
{
    return lookup_first(&l->school->names,
        LOOKUP_KEY(FAMILY_OF, row != NULL ? (uintptr_t)people_first(row) : 0, pupil));
}

static void add_parent(
    struct lists *l, struct list_person *child, uint64_t pupil, struct parent parent)
{
    struct family *family = family_of(l, child, pupil);
    if (family == NULL) {
        family = job_array(l, 1, sizeof *family);
        *family = (struct family){.row = child, .pupil = pupil};
        lookup_add(l, &l->school->names, LOOKUP_KEY(FAMILY_OF, (uintptr_t)child, pupil), family);
        for (size_t i = 0; child != NULL && i < LISTED_PHONES_MAX; i++) {
            const uint64_t phone = child->listed->phones[i];
            if (phone != 0) {
                lookup_add(l, &l->school->names, LOOKUP_KEY(PHONES, phone, 0), family);
            }
        }
    }
    for (size_t i = 0; i < family->count && parent.row != NULL; i++) {
        if (likeness_same_name(parent.likeness, family->parents[i].likeness)) {
            if (!parent.row->is_matched) { /* The child is in two rows, so this parent is too. */
                parent.row->same_as = family->parents[i].row;
            }
            return;
        }
    }
    if (family->count < PARENTS_MAX) {
        family->parents[family->count++] = parent;
    }
}

/* Lists the family, so that other children can be compared with it from now on. */
static void list_family(struct lists *l, struct family *family)
{
    for (size_t i = 0; i < family->count && !family->is_done; i++) {
        lookup_add(l, &l->school->names,
            LOOKUP_KEY(FAMILIES, likeness_key(family->parents[i].likeness), 0), family);
    }
    family->is_done = true;
}

static void list_held_families(struct lists *l)
{
    const struct lookup_item *links = holdings_all(l, KIND(GUARDIAN_LINKED), 0, 0);
    LOOKUP_EACH (at, links) {
        const uint64_t id = guardians_reader_by(l, at->thing);
        const struct known *known = lookup_first(&l->school->names, LOOKUP_KEY(BY_ID, id, 0));
        if (known != NULL) {
            add_parent(l, NULL, holdings_key(l, held_event(at->thing)).a,
                (struct parent){&known->likeness, NULL, id});
        }
    }
    LOOKUP_EACH (at, links) {
        struct family *family = family_of(l, NULL, holdings_key(l, held_event(at->thing)).a);
        if (family != NULL) {
            list_family(l, family);
        }
    }
}

/* Returns a number that is equal for all rows and records that are known to be of one person. */
static uint64_t identity_of(const struct parent *parent)
{
    const struct list_person *first = parent->row != NULL ? people_first(parent->row) : NULL;
    return first == NULL ? parent->id : first->held != NULL ? first->id : (uintptr_t)first;
}

static bool is_open(const struct parent *parent)
{
    return parent->row != NULL && !parent->row->is_matched;
}

static bool has_lost_diary(const struct lists *l, uint64_t pupil, uint64_t guardian)
{
    const struct lookup_item *at = holdings_all(l, KIND(GUARDIAN_LINKED), pupil, guardian);
    const bool was_linked = at != NULL;
    while (at != NULL && guardians_reader_by(l, at->thing) == 0) {
        at = at->next;
    }
    return was_linked && at == NULL;
}

/* A parent who has lost access to one child's diary gets access to another's only by an answer. */
static bool is_barred(const struct lists *l, const struct family *family, const struct parent *p)
{
    return family->row != NULL && family->row->held != NULL &&
        has_lost_diary(l, family->row->id, identity_of(p));
}

static bool share_phone(const struct lists *l, const struct family *a, const struct family *b)
{
    for (size_t i = 0; i < LISTED_PHONES_MAX; i++) {
        size_t children = 0;
        bool is_shared = false;
        FOR_EACH (at, l, PHONES, a->row->listed->phones[i], 0) {
            children++;
            is_shared = is_shared || at.item->thing == b;
        }
        if (is_shared && children <= CHILDREN_OF_PHONE_MAX) {
            return true;
        }
    }
    return false;
}

/* What the parents of a child have in common with those of another. */
struct agreement {
    const struct family *with;
    const struct parent *same[PARENTS_MAX]; /* For each parent: the match in `with`, or NULL. */
    size_t count, open;
    bool has_initials, by_phone;
};

static struct agreement compare(
    const struct lists *l, const struct family *family, const struct family *other)
{
    struct agreement found = {.with = other};
    for (size_t i = 0; i < family->count; i++) {
        const struct parent *own = &family->parents[i];
        for (size_t k = 0; k < other->count && found.same[i] == NULL; k++) {
            const struct parent *theirs = &other->parents[k];
            if (likeness_same_name(own->likeness, theirs->likeness) &&
                (is_open(own) || identity_of(own) == identity_of(theirs)) &&
                !is_barred(l, other, theirs)) {
                found.same[i] = theirs;
                found.count++;
                found.open += is_open(own);
                found.has_initials |= strlen(own->row->name.given) <= strlen("И.");
            }
        }
    }
    found.by_phone = found.count > 0 && share_phone(l, family, other);
    return found;
}

static bool name_others(const struct agreement *a, const struct agreement *b)
{
    for (size_t i = 0; i < PARENTS_MAX; i++) {
        if (a->same[i] != NULL && b->same[i] != NULL &&
            identity_of(a->same[i]) != identity_of(b->same[i])) {
            return true;
        }
    }
    return false;
}

/* Finds a matching family. `with` is NULL if none matches, or two with different parents do. */
static struct agreement find_sibling(const struct lists *l, const struct family *family)
{
    struct agreement best = {0};
    for (size_t i = 0; i < family->count; i++) {
        FOR_EACH (at, l, FAMILIES, likeness_key(family->parents[i].likeness), 0) {
            const struct agreement found = compare(l, family, at.item->thing);
            if (found.open == 0 || (found.count < 2 && !found.by_phone) ||
                (best.by_phone && !found.by_phone)) {
                continue;
            }
            if (found.by_phone == best.by_phone && name_others(&found, &best)) {
                return (struct agreement){0};
            }
            best = found.open > best.open ||
                    (found.open == best.open && found.by_phone > best.by_phone)
                ? found
                : best;
        }
    }
    return best;
}

/* ---- questions ---- */

static const char *child_text(struct lists *l, const struct family *family)
{
    const struct list_person *row = family->row;
    const char *class = row == NULL ? holdings_class_name(l, holdings_class_of(l, family->pupil))
        : row->homeroom != NULL     ? row->homeroom->name
                                    : "";
    return job_format(l, "%s%s%s", row != NULL ? row->text : holdings_person_name(l, family->pupil),
        class[0] != '\0' ? " " : "", class);
}

static const char *twice_key(struct lists *l, const struct list_person *parent)
{
    return job_format(l, "twice%s", strchr(parent->key, '-'));
}

static void join(struct lists *l, struct list_person *parent, const struct parent *other)
{
    if (other->row != NULL) {
        parent->same_as = people_first(other->row);
    } else {
        match_claim(l, parent, other->id, false);
    }
}

/* Proposes the two children as one family, with one question for all matching parents. It asks
 * nothing if a script has already answered for a single parent, as earlier releases required. */
static void propose(struct lists *l, const struct family *family, const struct agreement *found)
{
    const char *names = "";
    for (size_t i = 0; i < family->count; i++) {
        const struct list_person *parent = family->parents[i].row;
        if (found->same[i] == NULL) {
            continue;
        }
        if (!parent->is_matched &&
            (job_answer(l, parent->key) != NULL || job_answer(l, twice_key(l, parent)) != NULL)) {
            return;
        }
        names = job_format(l, "%s%s%s", names, names[0] != '\0' ? ", " : "", parent->text);
    }
    const bool is_sure = found->by_phone || !found->has_initials;
    struct job_note *note =
        people_note(l, is_sure ? SECTION_FAMILIES : SECTION_QUESTIONS, family->row,
            SAY(l, "%s (%s) has the same %s: %s. Is it one family?",
                "%s (%s): совпадают %s — %s. Это одна семья?"),
            child_text(l, found->with),
            found->with->row != NULL ? notes_place(&l->notes, found->with->row->place)
                                     : SAY(l, "in the journal", "в журнале"),
            found->count > 1 ? SAY(l, "parents", "родители")
                             : SAY(l, "telephone and parent", "телефон и родитель"),
            names);
    job_choice(l, note, "same", SAY(l, "one family", "Одна семья"));
    job_choice(l, note, "new", SAY(l, "namesakes", "Это тёзки"));
    const char *answer = job_ask(l, note, job_format(l, "family%s", strchr(family->row->key, '-')),
        is_sure || match_joins_namesakes(l) ? "same" : "new");
    for (size_t i = 0; i < family->count; i++) {
        if (found->same[i] != NULL && is_open(&family->parents[i])) {
            family->parents[i].row->is_matched = true;
            if (strcmp(answer, "same") == 0) {
                join(l, family->parents[i].row, found->same[i]);
            }
        }
    }
}

/* Lists the person's relatives in this family: «ребёнок — Рогов Лев 5Б; Рогов Илья». */
static const char *kin_text(
    struct lists *l, const struct family *family, const struct likeness *own)
{
    const char *text =
        job_format(l, SAY(l, "a guardian of %s", "ребёнок — %s"), child_text(l, family));
    for (size_t i = 0; i < family->count; i++) {
        if (!likeness_same_name(own, family->parents[i].likeness)) {
            text = job_format(l, SAY(l, "%s, with %s", "%s, другой родитель — %s"), text,
                family->parents[i].row->text);
        }
    }
    return text;
}

/* Whether the children have second parents who differ. The answer `namesakes=same` turns this check
 * off: a mother may have married again, and that answer has always treated her as one person. */
static bool contradict(struct lists *l, const struct family *a, const struct family *b)
{
    return !job_answer_is(l, "namesakes", "same") && b != NULL && a->count > 1 && b->count > 1 &&
        compare(l, a, b).count < 2;
}

static struct candidates held_namesakes(const struct lists *l, const struct list_person *parent)
{
    struct candidates found = {0};
    FOR_EACH (at, l, BY_NAME, likeness_key(&parent->likeness), 0) {
        const struct known *known = at.item->thing;
        if (likeness_same_name(&parent->likeness, &known->likeness) &&
            holdings_all(l, KIND(PUPIL_ENROLLED), known->id, 0) == NULL &&
            (parent->child != NULL || match_claimant(l, known->id) == NULL)) {
            match_add_candidate(&found, known);
        }
    }
    return found;
}

static const char *same_value(struct lists *l, size_t number)
{
    return number == 0 ? "same" : job_format(l, "same-%zu", number + 1);
}

/* A restricted parent who is registered as a new person would get the diary, and a code that the
 * child carries home. So the question names the restriction, and is never grouped with others. */
static bool warn_of_lost_diary(
    struct lists *l, struct job_note *note, const struct candidates *held)
{
    for (size_t i = 0; i < held->count; i++) {
        LOOKUP_EACH (link, holdings_links_of(l, held->at[i]->id)) {
            const uint64_t pupil = holdings_key(l, held_event(link->thing)).a;
            if (has_lost_diary(l, pupil, held->at[i]->id)) {
                note->pattern = "";
                note->text = job_format(l,
                    SAY(l, "%s The person in the journal has lost the diary of %s",
                        "%s Внимание: человеку из журнала закрыт дневник ученика %s"),
                    note->text, holdings_person_name(l, pupil));
                return true;
            }
        }
    }
    return false;
}

/* Asks if the parent is a namesake from the journal or the file. If not, she is a new person. */
static void offer_namesakes(
    struct lists *l, const struct family *family, struct list_person *parent)
{
    const struct candidates held = held_namesakes(l, parent);
    struct job_note *note = held.count > 0 ? match_offer(l, parent, &held) : NULL;
    struct list_person *rows[NAMESAKES_MAX];
    size_t count = 0;
    const char *said = "";
    const char *likely = held.count == 1 &&
            !contradict(l, family, family_of(l, NULL, holdings_child_of(l, held.at[0]->id)))
        ? "journal"
        : NULL;
    FOR_EACH (at, l, ADULTS_BY_NAME, likeness_key(&parent->likeness), 0) {
        struct list_person *other = at.item->thing;
        if (count == NAMESAKES_MAX || !likeness_same_name(&parent->likeness, &other->likeness)) {
            continue;
        }
        const struct family *theirs = other->child != NULL ? family_of(l, other->child, 0) : NULL;
        if (note == NULL) {
            note = people_note(l, SECTION_QUESTIONS, parent,
                SAY(l, "Is it the same person?", "Это один человек?"));
            note->key = twice_key(l, parent);
        }
        said = job_format(l,
            SAY(l, "%sthe file also has %s (%s; %s). ", "%sВ файле уже есть %s (%s; %s). "), said,
            other->text,
            theirs != NULL ? kin_text(l, theirs, &other->likeness) : SAY(l, "staff", "сотрудник"),
            notes_place(&l->notes, other->place));
        job_choice(l, note, same_value(l, count),
            job_format(l, SAY(l, "one person: %s", "Один человек — %s"),
                theirs != NULL ? job_format(l, SAY(l, "the guardian of %s", "родитель ученика %s"),
                                     child_text(l, theirs))
                               : SAY(l, "of the staff", "сотрудник")));
        if (likely == NULL && held.count < 2 && !contradict(l, family, theirs)) {
            likely = same_value(l, count);
        }
        rows[count++] = other;
    }
    if (note == NULL) {
        return;
    }
    note->text = job_format(l, SAY(l, "%s; %s%s", "%s. %s%s"),
        kin_text(l, family, &parent->likeness), said, note->text);
    const char *otherwise = likely != NULL && match_joins_namesakes(l) ? likely : "new";
    /* Only the portal requires this answer: existing scripts rely on the import going on. */
    note->waits_in_portal = warn_of_lost_diary(l, note, &held);
    const char *answer = match_ask(l, note, parent, &held, otherwise);
    for (size_t i = 0; i < count; i++) {
        if (strcmp(answer, same_value(l, i)) == 0) {
            parent->same_as = rows[i];
            rows[i]->roles |= parent->roles;
        }
    }
}

/* ---- matching all parents ---- */

static void note_new_adult(struct lists *l, const struct list_person *person)
{
    if (!person->is_pupil && person->held == NULL && person->same_as == NULL &&
        !person->is_skipped) {
        lookup_add(l, &l->school->names,
            LOOKUP_KEY(ADULTS_BY_NAME, likeness_key(&person->likeness), 0), person);
    }
}

static void match_family(struct lists *l, struct family *family)
{
    const struct agreement found = find_sibling(l, family);
    if (found.with != NULL) {
        propose(l, family, &found);
    }
    for (size_t i = 0; i < family->count; i++) {
        if (is_open(&family->parents[i])) {
            offer_namesakes(l, family, family->parents[i].row);
        }
        note_new_adult(l, family->parents[i].row);
    }
    list_family(l, family);
}

void families_match(struct lists *l)
{
    for (unsigned is_near = 0; is_near < 2; is_near++) {
        for (size_t i = 0; i < l->school->link_count; i++) {
            match_by_child(l, l->school->links[i], is_near == 1);
        }
    }
    for (struct list_person *p = l->school->persons; p != NULL; p = p->next) {
        if (!families_is_parent(p)) {
            note_new_adult(l, p);
        } else if (p->child != NULL && !p->is_skipped && !p->is_uncertain &&
            !people_first(p->child)->is_uncertain) {
            add_parent(l, people_first(p->child), 0, (struct parent){&p->likeness, p, 0});
        } else if (p->child == NULL && !p->is_matched && !p->is_skipped) {
            const struct candidates held = held_namesakes(l, p);
            if (held.count > 0) {
                match_ask_who(l, p, &held, "new");
            }
            note_new_adult(l, p);
        }
    }
    if (l->people.has_parents) {
        list_held_families(l);
    }
    /* A new pupil may be listed above a sibling, so families with known parents come first. */
    for (unsigned is_rest = 0; is_rest < 2; is_rest++) {
        for (struct list_person *p = l->school->persons; p != NULL; p = p->next) {
            struct family *family = p->child != NULL ? family_of(l, p->child, 0) : NULL;
            if (family != NULL && !family->is_done && (is_rest == 1 || p->held != NULL)) {
                match_family(l, family);
            }
        }
    }
}
