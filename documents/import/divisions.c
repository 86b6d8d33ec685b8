#include "documents/import/divisions.h"

#include "base/numbers.h"
#include "proto/words/fold.h"

#include <string.h>

enum { WORDS_MAX = 32 };

/* ---- what the journal has ---- */

/* Groups from OneRoster or before feature level 11 list no class: then name or pupils decide. */
static bool is_for_class(struct lists *l, const Zhurnal__V1__GroupFormed *group, uint64_t class_id)
{
    if (numbers_have(group->class_ids, group->n_class_ids, class_id)) {
        return true;
    }
    if (group->n_class_ids > 0) {
        return false;
    }
    const char *first = job_format(l, "%.*s", (int)strcspn(group->name, " ,-"), group->name);
    return lookup_name(first) == lookup_name(holdings_class_name(l, class_id)) ||
        MODEL_FIRST(l, MODEL_GROUP_HAS, group->group, class_id) != NULL;
}

static void learn_members(struct lists *l)
{
    if (lookup_claim(l, &l->school->lookup, LOOKUP_KEY(MODEL_GROUP_HAS, 0, 0), l) != NULL) {
        return;
    }
    HOLDINGS_EACH (at, l, GROUP_JOINED, 0, 0) {
        const struct lookup_key key = holdings_key(l, held_event(at->thing));
        const Zhurnal__V1__GroupFormed *group = holdings_group(l, key.b);
        if (group != NULL && group->n_class_ids == 0 &&
            held_open_span(holdings_spans(l, key.kind, key.a, key.b)).of != 0) {
            MODEL_ADD(l, MODEL_GROUP_HAS, key.b, holdings_class_of(l, key.a), at->thing);
        }
    }
}

static struct division *add_division(
    struct lists *l, struct division **first, uint64_t id, const char *name)
{
    while (*first != NULL && (*first)->id != id) {
        first = &(*first)->next;
    }
    if (*first == NULL) {
        *first = job_array(l, 1, sizeof **first);
        **first = (struct division){.id = id, .name = name, .words = name};
    }
    return *first;
}

void divisions_add_group(struct lists *l, struct division *division, struct study_group group)
{
    struct study_group **end = &division->groups;
    const char *comma = strrchr(group.name, ',');
    const char *label = comma != NULL                  ? comma + 1
        : group.name[0] >= '1' && group.name[0] <= '9' ? group.name + strcspn(group.name, " -")
                                                       : group.name;
    while (*end != NULL) {
        end = &(*end)->next;
    }
    group.label = label[0] != '\0' ? label + strspn(label, " -") : group.name;
    *end = job_array(l, 1, sizeof **end);
    **end = group;
}

/* Groups without a division form one division if they have the same first subject. */
static void learn_group(
    struct lists *l, struct division **first, const Zhurnal__V1__GroupFormed *group, uint64_t class)
{
    const struct lookup_item *pages = holdings_pages_of(l, group->group, 0);
    const uint64_t subject = pages != NULL ? held_event(pages->thing)->page_opened->subject : 0;
    struct division *division = group->division != 0
        ? add_division(l, first, group->division, group->division_name)
        : subject != 0 ? add_division(l, first, subject, holdings_subject_name(l, subject))
                       : add_division(l, first, group->group, group->name);
    divisions_add_group(l, division,
        (struct study_group){
            .id = group->group, .name = group->name, .is_optional = group->is_optional});
    for (; pages != NULL; pages = pages->next) {
        const uint64_t taught = held_event(pages->thing)->page_opened->subject;
        MODEL_ADD(l, MODEL_DIVISIONS, class, taught, division);
        if (strstr(division->words, holdings_subject_name(l, taught)) == NULL) {
            division->words =
                job_format(l, "%s %s", division->words, holdings_subject_name(l, taught));
        }
    }
}

struct division *divisions_of(struct lists *l, uint64_t class_id, uint64_t year)
{
    const struct lookup_item *known = MODEL_ALL(l, MODEL_DIVISIONS, class_id, 0);
    struct division *first = NULL;
    if (known != NULL) {
        return known->thing;
    }
    learn_members(l);
    IN_FORCE_EACH (at, l, GROUP_FORMED, 0, 0) {
        const Zhurnal__V1__GroupFormed *group = held_event(at->thing)->group_formed;
        if (group->year == year && is_for_class(l, group, class_id)) {
            learn_group(l, &first, group, class_id);
        }
    }
    IN_FORCE_EACH (at, l, SUBJECT_DEFINED, 0, 0) {
        const Zhurnal__V1__SubjectDefined *e = held_event(at->thing)->subject_defined;
        if (MODEL_FIRST(l, MODEL_DIVISIONS, class_id, e->subject) == NULL) {
            struct division *division = add_division(l, &first, e->subject, e->name);
            division->subject = division->groups == NULL ? e->subject : 0;
        }
    }
    MODEL_ADD(l, MODEL_DIVISIONS, class_id, 0, first);
    return first;
}

/* ---- words ---- */

/* For example, «англ» and «английскому» fit «Английский», but «физике» not «Физическая». */
static bool is_form_of(const char *word, const char *whole)
{
    char left[FOLD_SIZE];
    char right[FOLD_SIZE];
    const size_t size = strlen(fold_name(word, left));
    const size_t whole_size = strlen(fold_name(whole, right));
    size_t common = 0;
    while (common < size && left[common] == right[common]) {
        common++;
    }
    if (left[0] <= '9' && left[0] >= '0') {
        return strcmp(left, right) == 0;
    }
    return common == size ||
        (common >= strlen("тру") && common + strlen("ий") >= whole_size &&
            common + strlen("ому") >= size);
}

#define LANGUAGE_WORDS "язык*|яз"

static bool is_empty_word(const char *word)
{
    return value_is(
        word, PEOPLE_GROUP_WORDS "|" LANGUAGE_WORDS "|по|и|для|на|номер|учебная|study|for|of");
}

/* Whether `word` names a language, as «Английский» does even without «язык». `rest` follows it. */
static bool is_language(const char *word, const char *rest)
{
    char next[VALUE_WORD_SIZE];
    char folded[FOLD_SIZE];
    const char *ending = strstr(fold_name(word, folded), "кий");
    return (value_next_word(&rest, next) && value_is(next, LANGUAGE_WORDS)) ||
        (ending != NULL && strcmp(ending, "кий") == 0);
}

/* Returns a bit for each meaningful word of the text. With `name`, only for words in the name. */
static uint32_t words_in(const char *text, const char *name)
{
    char word[VALUE_WORD_SIZE];
    char other[VALUE_WORD_SIZE];
    uint32_t found = 0;
    for (unsigned i = 0; i < WORDS_MAX && value_next_word(&text, word); i++) {
        bool is_found = name == NULL;
        /* If «язык» follows, the name must be a language too: «Ин. язык» is not «Информатика». */
        const bool needs_language = is_language("", text);
        for (const char *at = name; !is_found && value_next_word(&at, other);) {
            is_found = !is_empty_word(other) && is_form_of(word, other) &&
                (!needs_language || is_language(other, at) || value_equals(word, other));
        }
        found |= is_found && !is_empty_word(word) ? 1U << i : 0;
    }
    return found;
}

bool divisions_has_name(const char *heading)
{
    return words_in(heading, NULL) != 0;
}

/* Whether `a` is a better match than `b`: it has more of the words, or it alone has groups. */
static bool outweighs(const struct division *a, const struct division *b)
{
    return (a->named & b->named) == b->named &&
        (a->named != b->named || (a->subject == 0 && b->subject != 0));
}

struct divisions divisions_named(struct division *first, const char *heading)
{
    struct divisions found = {0};
    uint32_t named = 0;
    for (struct division *d = first; d != NULL; d = d->next) {
        if (strcmp(d->name, heading) == 0) {
            return (struct divisions){{d}, 1};
        }
        d->named = words_in(heading, d->words);
    }
    for (struct division *d = first; d != NULL; d = d->next) {
        const struct division *other = first;
        while (d->named != 0 && other != NULL && !outweighs(other, d)) {
            other = other->next;
        }
        if (other == NULL) {
            if ((named & d->named) != 0 || found.count == DIVISIONS_NAMED_MAX) {
                return (struct divisions){0};
            }
            named |= d->named;
            found.at[found.count++] = d;
        }
    }
    return named == words_in(heading, NULL) ? found : (struct divisions){0};
}

unsigned divisions_number(const char *text)
{
    static const char *const names[] = {
        "i|первая", "ii|вторая", "iii|третья", "iv|четвёртая", "v|пятая"};
    char word[VALUE_WORD_SIZE];
    unsigned number = 0;
    while (value_next_word(&text, word)) {
        unsigned said = 0;
        for (unsigned i = 0; i < sizeof names / sizeof *names; i++) {
            said = value_is(word, names[i]) ? i + 1 : said;
        }
        if (said != 0 || value_number(word, &said)
                ? number != 0
                : !is_empty_word(word) && !value_is(word, "я|ая")) {
            return 0;
        }
        number = said != 0 ? said : number;
    }
    return number;
}

/* Whether the text names a subject of the group, or somebody who teaches it. */
static bool names_lessons(struct lists *l, const struct study_group *group, const char *text)
{
    const uint32_t all = words_in(text, NULL);
    LOOKUP_EACH (at, holdings_pages_of(l, group->id, 0)) {
        const Zhurnal__V1__PageOpened *page = held_event(at->thing)->page_opened;
        bool is_named = words_in(text, holdings_subject_name(l, page->subject)) == all;
        for (const struct lookup_item *assignment =
                 holdings_all(l, KIND(TEACHING_ASSIGNED), page->page, 0);
             assignment != NULL && !is_named; assignment = assignment->next) {
            const struct lookup_key key = holdings_key(l, held_event(assignment->thing));
            const Zhurnal__V1__Person *teacher = holdings_person(l, key.b);
            char surname[VALUE_WORD_SIZE];
            const char *rest = teacher != NULL ? teacher->surname : "";
            is_named = held_open_span(holdings_spans(l, key.kind, key.a, key.b)).of != 0 &&
                value_next_word(&rest, surname) && value_has(text, surname) &&
                words_in(text, holdings_person_name(l, key.b)) == all;
        }
        if (is_named) {
            return true;
        }
    }
    return false;
}

/* Whether the group has pages, but the heading names only subjects or teachers of other groups. */
static bool is_beside(struct lists *l, const struct division *division,
    const struct study_group *group, const char *heading)
{
    if (holdings_pages_of(l, group->id, 0) == NULL || names_lessons(l, group, heading)) {
        return false;
    }
    const struct study_group *other = division->groups;
    while (other != NULL && !names_lessons(l, other, heading)) {
        other = other->next;
    }
    return other != NULL;
}

const struct study_group *divisions_find_group(
    struct lists *l, const struct division *division, const char *heading, const char *text)
{
    enum { BY_LABEL, BY_WORDS, BY_LESSONS, WAYS };
    const unsigned number = divisions_number(text);
    const char *words = number != 0 ? job_format(l, "%u", number) : text;
    const uint32_t all = words_in(words, NULL);
    bool yes = false;
    if (division->subject == 0 && value_yes_no(text, &yes) && yes) {
        const struct study_group *only = NULL;
        size_t count = 0;
        for (const struct study_group *g = division->groups; g != NULL; g = g->next) {
            if (!is_beside(l, division, g, heading)) {
                only = g;
                count++;
            }
        }
        if (count == 1 && (number == 0 || division->groups->next == NULL)) {
            return only;
        }
    }
    for (unsigned way = BY_LABEL; way < WAYS && all != 0; way++) {
        const struct study_group *found = NULL;
        size_t count = 0;
        for (const struct study_group *g = division->groups; g != NULL; g = g->next) {
            if (way == BY_LABEL ? lookup_name(g->label) == lookup_name(text) ||
                        (number != 0 && divisions_number(g->label) == number)
                    : way == BY_WORDS ? words_in(words, g->label) == all
                                      : number == 0 && names_lessons(l, g, text)) {
                found = g;
                count++;
            }
        }
        if (count > 0) {
            return count == 1 && !is_beside(l, division, found, heading) ? found : NULL;
        }
    }
    return NULL;
}
