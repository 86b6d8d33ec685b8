#include "journal/rules/corrections.h"

#include "journal/rules/validator.h"
#include "proto/short_names.h"

/* ---- what is corrected ---- */

static void keep_first(void *arg, const struct fact *fact)
{
    struct fact *first = arg;
    if (first->kind == 0) {
        *first = *fact;
    }
}

/* A correction must have the same key: another pupil's mark is not a correction of this one. */
static bool keeps_key(struct validation *j, const struct fact *named)
{
    const struct fact head = {.kind = (uint16_t)j->event->kind_case, .day = j->event->day};
    struct fact said = {0};
    event_table_derive(j->facts, &head, j->event, (struct derive_target){0}, keep_first, &said);
    return event_table_same_key(j->facts->school, &said, named);
}

static bool check_correction(struct validation *j, const struct fact *named)
{
    if ((j->row->flags & EVENT_IS_ACTION) != 0) {
        return validator_refuse(j, RULE_NOT_REPLACED);
    }
    return keeps_key(j, named) || validator_refuse(j, RULE_OTHER_KEY);
}

/* Only the founder, whose entries have no actor, appoints and dismisses heads. So a dismissed head
 * cannot undo his dismissal. */
static bool is_the_founders(const struct fact *named)
{
    bool is_role = named->kind == KIND(ROLE_GRANTED) || named->kind == KIND(ROLE_REVOKED) ||
        named->kind == KIND(ACTING_HEAD_APPOINTED);
    return is_role && named->role.role == ZHURNAL__V1__ROLE__ROLE_HEAD && named->author == 0;
}

bool corrections_check(struct validation *j, const struct fact *named)
{
    bool is_void = j->event->kind_case == KIND(ENTRY_VOIDED);
    j->replaced = NULL;
    if (!is_void && j->event->replaces == NULL) {
        return true;
    }
    if (named == NULL) {
        return validator_refuse(j, RULE_EVENT_UNKNOWN);
    }
    if (!facts_in_force(j->facts, named)) {
        return validator_refuse(j, RULE_STALE);
    }
    if (is_the_founders(named) && j->entry->draft->actor != NULL) {
        return validator_refuse(j, RULE_FOUNDER_ONLY);
    }
    j->replaced = named;
    return is_void || check_correction(j, named);
}

/* ---- who may ---- */

static bool has_reason(const Zhurnal__V1__Event *event)
{
    return event->kind_case == KIND(ENTRY_VOIDED) ? event->entry_voided->reason != 0
                                                  : event->correction_reason != 0;
}

/* Whether on_behalf_of names the author. Few front ends know him, so from level 8 on 0 will do. */
static bool speaks_for_author(const struct validation *j)
{
    uint64_t person = j->entry->draft->actor->on_behalf_of;
    return person == j->replaced->author || (person == 0 && j->level >= LEVEL_OF_LEAVERS);
}

bool corrections_may_change(struct validation *j, bool holds_page, bool is_late)
{
    bool is_author = j->entry->draft->actor->person == j->replaced->author;
    if (!is_author && (!holds_page || !speaks_for_author(j))) {
        return validator_refuse(j, RULE_NOT_AUTHOR);
    }
    if ((is_late || !is_author) && !has_reason(j->event)) {
        return validator_refuse(j, RULE_REASON_MISSING);
    }
    j->result->timeliness = ZHURNAL__V1__TIMELINESS__TIMELINESS_NA;
    j->result->due_at_ms = 0;
    return true;
}
