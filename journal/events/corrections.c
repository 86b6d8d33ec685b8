/* EntryCorrected and EntryVoided, which change another event. They store no fact of their own kind:
 * evolve.c applies them to the facts of that other event. */
#include "journal/rules/imports.h"
#include "journal/rules/references.h"
#include "journal/rules/validator.h"
#include "proto/short_names.h"

/* Always refuses. A complete EntryCorrected is validated as the event that it corrects, so only one
 * without a reference or a value gets here. */
static bool rule_entry_corrected(struct validation *j)
{
    return validator_refuse(j, RULE_VALUE_MISSING);
}

static const Zhurnal__V1__EventRef *corrected_event(const Zhurnal__V1__Event *event)
{
    return event->entry_corrected->ref;
}

const struct event_row event_entry_corrected = {
    .kind = KIND(ENTRY_CORRECTED),
    .level = 1,
    .gap_until = 9,
    .by = BY_TEACHER,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_IS_OF_LESSON | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_RECORD},
    .texts = TEXTS_OF_TARGET,
    .after_signing = SIGNED_REFUSED,
    .shown_by = "*",
    .needs = "the event, still in effect",
    .meaning = "a correction (исправление) that gives only the new value; it is validated like the "
               "same correction made with Event.replaces",
    .russian = "Исправление",
    .rule = rule_entry_corrected,
    .refers_to = corrected_event,
};

static bool rule_entry_voided(struct validation *j)
{
    const struct event_row *row = event_table_find(j->replaced->kind);
    uint32_t role = (uint32_t)j->entry->draft->actor->role;
    if ((row->flags & EVENT_IS_KEPT) != 0) {
        return validator_refuse(j, RULE_NOT_VOIDED);
    }
    const bool is_by_heads = (row->flags & EVENT_HEADS_MAY_VOID) != 0 &&
        j->level >= LEVEL_OF_SIGNATURES && (BY_HEADS & 1U << role) != 0 &&
        !imports_made(j->replaced);
    j->is_import = !is_by_heads && imports_are_open(j, row);
    if ((event_table_by(row, j->level) & 1U << role) == 0 && !j->is_import && !is_by_heads) {
        return validator_refuse(j, RULE_ROLE_MAY_NOT);
    }
    if (is_by_heads && j->event->entry_voided->reason == 0) {
        return validator_refuse(j, RULE_REASON_MISSING);
    }
    if (j->event->day != j->replaced->day) {
        return validator_refuse(j, RULE_OTHER_DAY);
    }
    if (j->is_import && !imports_check(j)) {
        return false;
    }
    if (references_exist(j, j->replaced)) {
        return validator_refuse(j, RULE_REFERRED_TO);
    }
    return row->may_void == NULL || row->may_void(j);
}

static const Zhurnal__V1__EventRef *voided_event(const Zhurnal__V1__Event *event)
{
    return event->entry_voided->ref;
}

const struct event_row event_entry_voided = {
    .kind = KIND(ENTRY_VOIDED),
    .level = 1,
    .by = BY_ALL_WHO_RECORD,
    .flags = EVENT_IS_ACTION | EVENT_IS_KEPT | EVENT_LEAVES_NO_FACT,
    .persons = {PERSONS_NONE},
    .texts = TEXTS_OF_TARGET,
    .after_signing = SIGNED_SHOWN,
    .shown_by = "*",
    .needs = "the event, still in effect and no longer referred to",
    .meaning = "an event is cancelled (аннулирование); to undo that, record the event again",
    .russian = "Отмена записи",
    .rule = rule_entry_voided,
    .refers_to = voided_event,
};
