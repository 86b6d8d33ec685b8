/* ListWitnesses: all witnesses, audits and pages for the founder that the head has ever recorded.
 * The answer has no personal data, so the call needs no actor. */
#include "journal/reads/calls.h"
#include "proto/short_names.h"

/* Returns when this witness was ended, or 0. A key that is recorded again after its end is listed
 * again, so the first end after a record belongs to that record. */
static int64_t find_end(
    const struct facts *facts, struct fact_list list, const struct fact *recorded)
{
    FOR_EACH_FACT_IN (end, facts, facts_from(list, recorded), KIND(WITNESS_ENDED)) {
        if (memcmp(end->witness.key, recorded->witness.key, sizeof recorded->witness.key) == 0) {
            return end->recorded_at_ms;
        }
    }
    return 0;
}

static bool add_audits(struct source *source, Zhurnal__V1__ListWitnessesResponse *out)
{
    FOR_EACH_FACT (fact, &source->facts, ROW_AUDITS, 0, KIND(AUDIT_RECORDED)) {
        const Zhurnal__V1__Event *event = source_event(source, fact);
        if (event->kind_case != KIND(AUDIT_RECORDED)) {
            continue;
        }
        Zhurnal__V1__RecordedAudit *audit =
            source_new(source, &zhurnal__v1__recorded_audit__descriptor);
        if (!SOURCE_ADD(source, out, audits, audit)) {
            return false;
        }
        audit->title = event->audit_recorded->title;
        audit->agreed = event->audit_recorded->agreed;
        audit->day = event->day;
        audit->recorded_at_ms = fact->recorded_at_ms;
    }
    return true;
}

static bool add_founder_pages(struct source *source, Zhurnal__V1__ListWitnessesResponse *out)
{
    FOR_EACH_FACT (fact, &source->facts, ROW_AUDITS, 0, KIND(PRINTOUT_ISSUED)) {
        const Zhurnal__V1__Event *event = source_event(source, fact);
        if (event->kind_case != KIND(PRINTOUT_ISSUED)) {
            continue;
        }
        Zhurnal__V1__FounderPage *page = source_new(source, &zhurnal__v1__founder_page__descriptor);
        if (!SOURCE_ADD(source, out, founder_pages, page)) {
            return false;
        }
        page->from_day = event->printout_issued->from_day;
        page->to_day = event->printout_issued->to_day;
        page->recorded_at_ms = fact->recorded_at_ms;
    }
    return true;
}

int reads_list_witnesses(struct reading *reading, const void *request, void *reply)
{
    Zhurnal__V1__ListWitnessesResponse *out = reply;
    struct source *source = &reading->source;
    const struct fact_list list = facts_with_history(&source->facts, ROW_WITNESSES, 0, 0);
    (void)request;
    FOR_EACH_FACT_IN (fact, &source->facts, list, KIND(WITNESS_RECORDED)) {
        const Zhurnal__V1__Event *event = source_event(source, fact);
        if (event->kind_case != KIND(WITNESS_RECORDED)) {
            continue;
        }
        Zhurnal__V1__RecordedWitness *witness =
            source_new(source, &zhurnal__v1__recorded_witness__descriptor);
        if (!SOURCE_ADD(source, out, witnesses, witness)) {
            return reading_no_memory(reading);
        }
        witness->key = event->witness_recorded->key;
        witness->title = event->witness_recorded->title;
        witness->recorded_at_ms = fact->recorded_at_ms;
        witness->ended_at_ms = find_end(&source->facts, list, fact);
    }
    return add_audits(source, out) && add_founder_pages(source, out) ? STATUS_OK
                                                                     : reading_no_memory(reading);
}
