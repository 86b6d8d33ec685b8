#include "journal/reads/renamed.h"

#include "journal/model/pages.h"
#include "proto/short_names.h"

#define OF(name) ZHURNAL__V1__RENAMED__OF_##name

/* The functions that take this struct return false if there is no memory. */
struct comparison {
    struct source *now;
    struct source then;
    Zhurnal__V1__PeriodLock *lock;
};

static bool add_if_renamed(struct comparison *c, Zhurnal__V1__Renamed__OfCase of, uint64_t id,
    const char *signed_name, char *name)
{
    if (signed_name == NULL || name == NULL) {
        return false;
    }
    if (strcmp(signed_name, name) == 0) {
        return true;
    }
    Zhurnal__V1__Renamed *renamed = source_new(c->now, &zhurnal__v1__renamed__descriptor);
    if (!SOURCE_ADD(c->now, c->lock, renamed, renamed)) {
        return false;
    }
    renamed->of_case = of;
    renamed->person = id; /* All members of the oneof are ids, and share one place. */
    renamed->signed_name = source_copy(c->now, signed_name);
    renamed->name = name;
    return renamed->signed_name != NULL;
}

/* Whatever did not exist at the signing had no name then, and does not count as renamed. */
static bool add_thing(struct comparison *c, Zhurnal__V1__Renamed__OfCase of, uint64_t id,
    char *(*name_of)(struct source *source, uint64_t id))
{
    const char *signed_name = name_of(&c->then, id);
    return (signed_name != NULL && signed_name[0] == '\0') ||
        add_if_renamed(c, of, id, signed_name, name_of(c->now, id));
}

/* Whether the person's data was changed or voided since the signing. If not, no text is read. */
static bool has_card_changed(struct comparison *c, uint64_t person)
{
    const struct fact_list row = facts_with_history(&c->now->facts, ROW_PERSON, person, 0);
    FOR_EACH_FACT_WITH_HISTORY (fact, row) {
        if ((fact->kind == KIND(PERSON_REGISTERED) || fact->kind == KIND(PERSON_UPDATED)) &&
            (fact->index > c->lock->index || fact->gone_index > c->lock->index)) {
            return true;
        }
    }
    return false;
}

static bool add_person(struct comparison *c, uint64_t person)
{
    struct source_name then;
    struct source_name now;
    if (!has_card_changed(c, person)) {
        return true;
    }
    source_name_of(&c->then, person, &then);
    source_name_of(c->now, person, &now);
    if (now.lacks_part) {
        return true;
    }
    return then.lacks_part
        ? add_if_renamed(c, OF(PERSON), person, "", source_person_name(c->now, person))
        : add_thing(c, OF(PERSON), person, source_person_name);
}

static bool add_persons(struct comparison *c, const struct fact *opened)
{
    struct pupil_ids pupils = {0};
    struct page_teachers teachers = {0};
    bool ok = pages_pupils_ever(c->now, opened, &pupils) &&
        pages_teachers(c->now, opened, (struct day_span){0, READING_LAST_DAY}, &teachers) &&
        add_person(c, c->lock->author);
    for (size_t i = 0; ok && i < pupils.count; i++) {
        ok = add_person(c, pupils.at[i]);
    }
    for (size_t i = 0; ok && i < teachers.n_at; i++) {
        ok = teachers.at[i]->person == c->lock->author || add_person(c, teachers.at[i]->person);
    }
    return ok;
}

/* Compares the name of the page's class or group. A pupil's own page is left to add_persons(). */
static bool add_owner(struct comparison *c, const struct fact *opened)
{
    switch (opened->page.owner_kind) {
    case ZHURNAL__V1__PAGE_OPENED__OWNER_CLASS_ID:
        return add_thing(c, OF(CLASS_ID), opened->page.owner, source_class_name);
    case ZHURNAL__V1__PAGE_OPENED__OWNER_GROUP:
        return add_thing(c, OF(GROUP), opened->page.owner, source_group_name);
    default:
        return true;
    }
}

/* The names at the signing are read in a temporary arena, so one answer can cover all pages. */
bool renamed_since_signing(
    struct source *source, const struct fact *opened, Zhurnal__V1__PeriodLock *lock)
{
    struct arena arena;
    struct comparison c = {.now = source, .lock = lock};
    arena_init(&arena, READING_ARENA_LIMIT);
    source_init(&c.then, source->reader, source->facts.school, lock->index, &arena);
    const bool ok = add_thing(&c, OF(SUBJECT), opened->page.subject, source_subject_name) &&
        add_owner(&c, opened) && add_persons(&c, opened) && arena.status == STATUS_OK;
    arena_reset(&arena);
    return ok;
}

uint64_t renamed_last_index(struct source *source, uint64_t person)
{
    enum { PARTS = 3 };
    const char *said[PARTS] = {0};
    uint64_t said_at[PARTS] = {0};
    uint64_t index = 0;
    FOR_EACH_FACT (
        fact, &source->facts, ROW_PERSON, person, KIND(PERSON_REGISTERED), KIND(PERSON_UPDATED)) {
        const uint32_t numbers[PARTS] = {
            fact->person.surname, fact->person.given_name, fact->person.patronymic};
        for (size_t k = 0; k < PARTS; k++) {
            const char *text =
                numbers[k] != 0 ? source_open_part(source, fact, numbers[k]) : said[k];
            if (text != NULL && said[k] != NULL && said[k][0] != '\0' &&
                strcmp(said[k], text) != 0) {
                /* Facts of a merged person come first in the row, so said_at may be the newer. */
                const uint64_t end = fact->index > said_at[k] ? fact->index : said_at[k] + 1;
                index = end > index ? end : index;
            }
            said[k] = text;
            said_at[k] = numbers[k] != 0 ? fact->index : said_at[k];
        }
    }
    return index;
}
