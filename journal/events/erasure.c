/* The head blocks personal texts, and erases them. facts/blocks.h says where the facts are stored,
 * and journal/erasure/coverage.h which texts they cover. */
#include "journal/facts/blocks.h"
#include "journal/facts/clock_resets.h"
#include "journal/facts/derive.h"
#include "journal/facts/merges.h"
#include "journal/rules/known.h"
#include "journal/rules/presence.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

#define CATEGORY(name) ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_##name

enum { ACT_NUMBER_MAX = 100 };

/* WatchChanges notifies everybody of a block, so that screens read the hidden texts again. */
static struct event_scope scope_of_block(const struct fact *fact)
{
    return (struct event_scope){
        .also_person = fact->block.person, .is_for_head = true, .is_heard_by_all = true};
}

/* Whether each part of the current name, and the date of birth, were recorded in an entry that the
 * block does not cover. */
static bool hides_only_former_names(struct validation *j, const struct fact *block)
{
    enum { PARTS = 4 };
    uint64_t said_at[PARTS] = {0};
    FOR_EACH_FACT (fact, j->facts, ROW_PERSON, merges_kept(j->facts, block->block.person),
        KIND(PERSON_REGISTERED), KIND(PERSON_UPDATED)) {
        const uint32_t numbers[PARTS] = {fact->person.surname, fact->person.given_name,
            fact->person.patronymic, fact->person.birth_date};
        for (size_t k = 0; k < PARTS; k++) {
            said_at[k] = numbers[k] != 0 ? fact->index : said_at[k];
        }
    }
    bool is_spared = said_at[0] != 0;
    for (size_t k = 0; k < PARTS; k++) {
        is_spared = is_spared && (said_at[k] == 0 || said_at[k] >= block->block.before_index);
    }
    return is_spared;
}

static bool check_name(struct validation *j, const struct fact *block)
{
    uint64_t person = block->block.person;
    if ((block->block.categories & 1U << CATEGORY(NAME)) == 0) {
        return true;
    }
    if (person == 0) {
        return validator_refuse(j, RULE_BLOCK_TOO_WIDE);
    }
    return !presence_in_school(j->facts, person, j->today) ||
        (j->level >= LEVEL_OF_FAMILIES && hides_only_former_names(j, block)) ||
        validator_refuse_about(j, RULE_STILL_IN_SCHOOL, person);
}

/* Adds a fact for each id that the person has now, by merges. The first fact has their count. */
static void add_for_each_id(struct derivation *d)
{
    const uint64_t person = d->fact.block.person;
    const struct merges_ids ids =
        person != 0 ? merges_ids_of(d->facts, person) : (struct merges_ids){.count = 1};
    for (size_t i = 0; i < ids.count; i++) {
        d->fact.block.person = ids.at[i];
        d->fact.block.fact_count = i == 0 ? (uint8_t)ids.count : 0;
        derive_add(d);
    }
}

/* ---- the block ---- */

static bool has_values(const Zhurnal__V1__TextsBlocked *blocked)
{
    bool is_valid = blocked->n_categories > 0 &&
        blocked->reason >= ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_WITHDRAWN &&
        blocked->reason <= ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_UNLAWFUL &&
        (blocked->entry_id.len == 0 || blocked->entry_id.len == ENTRY_ID_SIZE);
    for (size_t i = 0; i < blocked->n_categories && is_valid; i++) {
        is_valid =
            blocked->categories[i] >= CATEGORY(NAME) && blocked->categories[i] <= CATEGORY(NOTE);
    }
    return is_valid;
}

/* The person need not be registered: a person who was removed, or whose registration was refused,
 * has texts in the log too. */
static bool rule_texts_blocked(struct validation *j)
{
    const Zhurnal__V1__TextsBlocked *blocked = j->event->texts_blocked;
    struct fact block = {.index = j->index};
    if (!known_value(j, has_values(blocked))) {
        return false;
    }
    if (blocked->person == 0 && blocked->entry_id.len == 0 && blocked->before_index == 0) {
        return validator_refuse(j, RULE_BLOCK_TOO_WIDE);
    }
    if (blocked->request != NULL && (j->named == NULL || j->named->kind != KIND(DATA_REQUESTED))) {
        return validator_refuse(j, RULE_EVENT_UNKNOWN);
    }
    blocks_describe(blocked, blocked->person, &block);
    return check_name(j, &block);
}

static const Zhurnal__V1__EventRef *request_of_block(const Zhurnal__V1__Event *event)
{
    return event->replaces != NULL ? event->replaces : event->texts_blocked->request;
}

static void derive_texts_blocked(struct derivation *d)
{
    const struct fact *newest = blocks_newest(d->facts, KIND(TEXTS_BLOCKED));
    blocks_describe(d->event->texts_blocked, d->event->texts_blocked->person, &d->fact);
    d->fact.block.is_of_level_12 = !d->facts->until_level_11;
    d->fact.block.number = newest != NULL ? newest->block.number + 1 : 1;
    add_for_each_id(d);
}

static bool check_not_erased(struct validation *j, const struct fact *block)
{
    return blocks_erasure_of(j->facts, block) == NULL || validator_refuse(j, RULE_ERASED_ALREADY);
}

static bool may_void_block(struct validation *j)
{
    return check_not_erased(j, j->replaced);
}

const struct event_row event_texts_blocked = {
    .kind = KIND(TEXTS_BLOCKED),
    .level = 10,
    .by = BY_HEAD,
    .flags = EVENT_IS_ACTION,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_PERSON,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "to block the present name: the person has no class and no role",
    .meaning = "a processing block (блокирование): personal texts of earlier entries are hidden "
               "from everybody; voiding it shows them again",
    .russian = "Блокирование данных",
    .rule = rule_texts_blocked,
    .refers_to = request_of_block,
    .derive = derive_texts_blocked,
    .stored_in = blocks_rows,
    .scope = scope_of_block,
    .may_void = may_void_block,
};

/* ---- the erasure record ---- */

/* Whether the person still has the same ids as in the block. After the void of a merge the block
 * would erase somebody else's texts, and after a new merge only some of the person's. */
static bool has_same_ids(struct validation *j, const struct fact *block)
{
    const uint64_t person = block->block.person;
    if (person == 0) {
        return true;
    }
    const struct merges_ids ids = merges_ids_of(j->facts, merges_kept(j->facts, person));
    bool is_same = ids.at[0] == person && ids.count == block->block.fact_count;
    for (size_t i = 1; i < ids.count && is_same; i++) {
        is_same = facts_find_in(
                      blocks_of_person(j->facts, ids.at[i]), block->index, block->event) != NULL;
    }
    return is_same;
}

/* The name is checked again, because the person may have come back since the block. */
static bool rule_texts_erased(struct validation *j)
{
    const char *number = j->event->texts_erased->act_number;
    const struct fact *block = j->named;
    if (block == NULL || block->kind != KIND(TEXTS_BLOCKED)) {
        return validator_refuse(j, RULE_EVENT_UNKNOWN);
    }
    if (!facts_in_force(j->facts, block)) {
        return validator_refuse(j, RULE_BLOCK_LIFTED);
    }
    if (!known_value(j, known_is_text(number) && strlen(number) <= ACT_NUMBER_MAX) ||
        !check_not_erased(j, block)) {
        return false;
    }
    const int64_t blocked_ms = j->level >= LEVEL_OF_SIGNATURES
        ? clock_resets_time_of(j->facts, block)
        : block->recorded_at_ms;
    if (j->entry->recorded_at_ms < blocked_ms ||
        (uint64_t)j->entry->recorded_at_ms - (uint64_t)blocked_ms < BLOCKS_WAIT_MS) {
        return validator_refuse(j, RULE_BLOCK_TOO_YOUNG);
    }
    return (has_same_ids(j, block) || validator_refuse(j, RULE_BLOCK_OUTDATED)) &&
        check_name(j, block);
}

static const Zhurnal__V1__EventRef *block_of_erasure(const Zhurnal__V1__Event *event)
{
    return event->texts_erased->blocked;
}

/* Copies the TextsBlocked for each id of its person. The rule checked that the ids are the same. */
static void derive_texts_erased(struct derivation *d)
{
    if (d->target.fact != NULL) {
        memcpy(&d->fact.block, &d->target.fact->block, sizeof d->fact.block);
    }
    add_for_each_id(d);
}

const struct event_row event_texts_erased = {
    .kind = KIND(TEXTS_ERASED),
    .level = 10,
    .by = BY_HEAD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT,
    .persons = {PERSONS_UNMERGED},
    .texts = TEXTS_OF_NOBODY,
    .after_signing = SIGNED_HARMLESS,
    .shown_by = "*",
    .needs = "the processing block, still in effect and at least 72 hours old",
    .meaning = "the erasure record (акт об уничтожении): each node erases the blocked texts",
    .russian = "Уничтожение данных",
    .rule = rule_texts_erased,
    .refers_to = block_of_erasure,
    .derive = derive_texts_erased,
    .stored_in = blocks_rows,
    .scope = scope_of_block,
};
