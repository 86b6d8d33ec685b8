/* ListRequests: requests about personal data, with their deadlines and answers. */
#include "journal/facts/blocks.h"
#include "journal/facts/gather.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/facts/requests.h"
#include "journal/model/recording.h"
#include "journal/reads/calls.h"
#include "journal/rules/event_table.h"
#include "journal/rules/legal_days.h"
#include "proto/codec/field_bytes.h"
#include "proto/short_names.h"

/* An answer ends after this many requests, but never within an entry. */
enum { PAGE_REQUESTS = 100 };

struct response {
    struct reading *reading;
    struct source *source;
    bool reads_all;
    Zhurnal__V1__ListRequestsResponse *out;
};

static char *class_name_of(struct response *r, uint64_t person)
{
    const struct fact *enrolled = people_enrolment(&r->source->facts, person, r->out->today);
    return enrolled != NULL ? source_class_name(r->source, enrolled->move.to)
                            : source_copy(r->source, "");
}

/* ---- a guardian ---- */

static bool add_children(struct response *r)
{
    const struct read_rights *access = &r->reading->access;
    const uint32_t guardian = ZHURNAL__V1__ROLE__ROLE_GUARDIAN;
    for (size_t i = 0; i < access->count && (access->role == 0 || access->role == guardian); i++) {
        if (access->grants[i]->role != guardian) {
            continue;
        }
        Zhurnal__V1__RequestChild *child =
            source_new(r->source, &zhurnal__v1__request_child__descriptor);
        if (!SOURCE_ADD(r->source, r->out, children, child)) {
            return false;
        }
        child->person = access->grants[i]->pupil;
        child->name = recording_name(r->source, child->person);
        child->class_name = class_name_of(r, child->person);
        if (child->name == NULL || child->class_name == NULL) {
            return false;
        }
    }
    return true;
}

/* Whether the guardian made the request, and may still see it: he is not restricted now. */
static bool is_own(struct response *r, const struct fact *request)
{
    const uint64_t reader = r->reading->access.person;
    const uint64_t person = merges_kept(&r->source->facts, request->request.person);
    bool may = person == reader;
    for (size_t i = 0; i < r->out->n_children; i++) {
        may = may || r->out->children[i]->person == person;
    }
    return may && merges_kept(&r->source->facts, request->request.requester) == reader;
}

/* ---- one request ---- */

static char *text_of(struct response *r, const struct fact *fact, uint32_t part)
{
    const char *text = source_part(r->source, fact, part);
    return text != NULL ? recording_beginning(r->source, bytes_of_text(text)) : NULL;
}

static bool put_answer(
    struct response *r, const struct fact *answer, Zhurnal__V1__DataRequest *request)
{
    const Zhurnal__V1__Event *event = source_event(r->source, answer);
    if (event->kind_case != KIND(REQUEST_ANSWERED)) {
        return false;
    }
    const Zhurnal__V1__RequestAnswered *answered = event->request_answered;
    request->answered = recording_of(r->source, answer);
    request->outcome = answered->outcome;
    request->answer_text = text_of(r, answer, answered->text_part);
    return request->answered != NULL && request->answer_text != NULL &&
        (answered->blocked == NULL || SOURCE_ADD(r->source, request, blocks, answered->blocked));
}

static bool add_request(struct response *r, const struct fact *fact, const struct fact *answer)
{
    struct source *source = r->source;
    const Zhurnal__V1__Event *event = source_event(source, fact);
    Zhurnal__V1__DataRequest *request = source_new(source, &zhurnal__v1__data_request__descriptor);
    if (event->kind_case != KIND(DATA_REQUESTED) ||
        !SOURCE_ADD(source, r->out, requests, request)) {
        return false;
    }
    request->asked = recording_of(source, fact);
    request->request_kind = fact->request.request_kind;
    request->reason = fact->request.reason;
    request->person = merges_kept(&source->facts, fact->request.person);
    request->person_name = recording_name(source, request->person);
    request->class_name = class_name_of(r, request->person);
    request->requester = merges_kept(&source->facts, fact->request.requester);
    request->requester_name = recording_name(source, request->requester);
    request->text = text_of(r, fact, event->data_requested->text_part);
    request->received_day = fact->request.received_day;
    const struct legal_days days =
        legal_days_of(request->received_day, request->request_kind, request->reason);
    request->due_day = days.due;
    request->act_due_day = days.erasure_due;
    return request->asked != NULL && request->person_name != NULL && request->class_name != NULL &&
        request->requester_name != NULL && request->text != NULL &&
        (answer == NULL || put_answer(r, answer, request));
}

/* ---- the blocks of the requests ---- */

static bool is_same_ref(const Zhurnal__V1__EventRef *a, const Zhurnal__V1__EventRef *b)
{
    return a != NULL && a->event == b->event &&
        bytes_equal(field_bytes(a->entry_id), field_bytes(b->entry_id));
}

static bool add_block(struct response *r, const struct fact *block)
{
    const Zhurnal__V1__Event *event = source_event(r->source, block);
    Zhurnal__V1__EventRef *ref = source_ref(r->source, block);
    bool ok = ref != NULL && event->kind_case == KIND(TEXTS_BLOCKED);
    for (size_t i = 0; ok && i < r->out->n_requests; i++) {
        Zhurnal__V1__DataRequest *request = r->out->requests[i];
        if (is_same_ref(event->texts_blocked->request, request->asked->ref) &&
            (request->n_blocks == 0 || !is_same_ref(request->blocks[0], ref))) {
            ok = SOURCE_ADD(r->source, request, blocks, ref);
        }
    }
    return ok;
}

/* A block of texts is newer than its request, so those before the oldest request are skipped. */
static bool add_blocks(struct response *r)
{
    if (r->out->n_requests == 0) {
        return true;
    }
    const uint64_t oldest = r->out->requests[r->out->n_requests - 1]->asked->index;
    struct facts *facts = &r->source->facts;
    bool ok = true;
    FOR_EACH_FACT_IN (block, facts, blocks_list(facts, KIND(TEXTS_BLOCKED)), ANY_KIND) {
        ok = ok && (block->index < oldest || add_block(r, block));
    }
    return ok;
}

int reads_list_requests(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListRequestsRequest *asked = request;
    struct response r = {.reading = reading,
        .source = &reading->source,
        .reads_all = read_rights_to_report(&reading->access, BY_HEAD, 0),
        .out = reply};
    r.out->today = reading->access.today;
    bool ok = add_children(&r);
    if (ok && !r.reads_all && r.out->n_children == 0) {
        return reading_refuse(reading);
    }
    const struct fact_list list =
        facts_gather(&r.source->facts, ROW_REQUESTS, KIND(DATA_REQUESTED), NULL);
    uint64_t last_index = 0;
    FOR_EACH_FACT_BACKWARDS_IN (fact, &r.source->facts, list, ANY_KIND) {
        if (!ok || (asked->before_index != 0 && fact->index >= asked->before_index) ||
            (!r.reads_all && !is_own(&r, fact))) {
            continue;
        }
        const struct fact *answer = requests_answer(&r.source->facts, fact);
        if (answer != NULL && asked->only_open) {
            continue;
        }
        if (r.out->n_requests >= PAGE_REQUESTS && fact->index != last_index) {
            r.out->next_before_index = last_index;
            break;
        }
        ok = add_request(&r, fact, answer);
        last_index = fact->index;
    }
    return ok && add_blocks(&r) ? STATUS_OK : reading_no_memory(reading);
}
