#include "journal/rules/references.h"

#include "journal/rules/imports.h"
#include "proto/short_names.h"

static bool is_other_event(const struct fact *fact, const struct fact *than)
{
    return fact->index != than->index || fact->event != than->event;
}

/* WorkSet facts are ignored: a corrected work is in its page's row only for the read calls. */
bool references_in_row(
    struct validation *j, enum fact_row_kind kind, uint64_t id, const struct fact *fact)
{
    /* Ignore merges: a merge may hide an enrolment, which comes back if the merge is voided. */
    const struct fact_list list = facts_stored(
        j->facts, &(struct fact_row){.school = j->facts->school, .kind = kind, .a = id});
    FOR_EACH_FACT_IN (other, j->facts, list, ANY_KIND) {
        if (other->kind != KIND(WORK_SET) && is_other_event(fact, other)) {
            return true;
        }
    }
    return false;
}

bool references_marks_of_others(struct validation *j, uint64_t lesson, uint64_t work)
{
    uint64_t actor = j->entry->draft->actor->person;
    FOR_EACH_FACT (fact, j->facts, ROW_LESSON, lesson, KIND(MARK_SET)) {
        bool is_of_another = j->is_import
            ? !imports_made(fact)
            : fact->author != actor && fact->author != j->replaced->author;
        if (is_of_another && (work == 0 || fact->mark.work == work)) {
            return true;
        }
    }
    return false;
}

bool references_has_end(struct validation *j, const struct fact *begun)
{
    const struct fact_list list = event_table_first_row(j->facts, begun);
    bool is_later = false;
    FOR_EACH_FACT_WITH_HISTORY (fact, list) {
        const struct event_row *row = event_table_find(fact->kind);
        if (facts_in_force(j->facts, fact) && is_later && row != NULL && row->ends != NULL &&
            row->ends(fact, begun)) {
            return true;
        }
        is_later = is_later || !is_other_event(fact, begun);
    }
    return false;
}

bool references_exist(struct validation *j, const struct fact *fact)
{
    const struct event_row *row = event_table_find(fact->kind);
    return row->is_referred_to != NULL ? row->is_referred_to(j, fact) : references_has_end(j, fact);
}
