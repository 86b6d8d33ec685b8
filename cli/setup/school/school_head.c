/* zhurnalctl school head: finds the new head among the staff, and ends the roles of the others. */
#include "base/civil_day.h"
#include "base/wall_clock.h"
#include "cli/setup/school/school.h"
#include "documents/import/model/holdings.h"
#include "proto/codec/draft_builder.h"
#include "proto/short_names.h"
#include "proto/words/fold.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>

#define HEAD ZHURNAL__V1__ROLE__ROLE_HEAD

enum { HEADS_MAX = 32, LONG_AGO = 20000101 };

struct handover {
    struct district_directory *district;
    uint64_t school, min_index;
    uint32_t today;
    Zhurnal__V1__Event *events[HEADS_MAX + 1];
    size_t count;
    struct role_change {
        Zhurnal__V1__Event event;
        Zhurnal__V1__RoleGranted granted;
        Zhurnal__V1__RoleRevoked revoked;
        Zhurnal__V1__ActingHeadAppointed appointed;
        Zhurnal__V1__EventRef ref;
        uint8_t entry_id[UUID_SIZE];
    } changes[HEADS_MAX + 1];
};

/* ---- reading ---- */

static int list_persons(
    const struct handover *h, Zhurnal__V1__ListPersonsRequest *request, struct rpc_answer *answer)
{
    request->school = h->school;
    request->min_index = h->min_index;
    return school_call(h->district, "auditor", &request->base, GRPC_OK, answer);
}

static int get_person(const struct handover *h, uint64_t person, struct rpc_answer *answer)
{
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.school = h->school;
    request.min_index = h->min_index;
    request.person = person;
    return school_call(h->district, "auditor", &request.base, GRPC_OK, answer);
}

static bool is_same_word(const char *one, const char *other)
{
    return fold_begins(one, other) && fold_begins(other, one);
}

/* Finds the name among the staff, so a deputy who becomes head keeps her sign-in card and pages. */
static int find_by_name(const struct handover *h, const struct school_facts *facts, uint64_t *id)
{
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    struct rpc_answer answer;
    request.staff = true;
    request.surname = (char *)facts->head[0];
    int code = list_persons(h, &request, &answer);
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__ListPersonsResponse *list = (const void *)answer.message;
    for (size_t i = 0; i < list->n_persons && code == EXIT_OK; i++) {
        const Zhurnal__V1__Person *p = list->persons[i];
        if (!is_same_word(p->surname, facts->head[0]) ||
            !is_same_word(p->given_name, facts->head[1]) ||
            !is_same_word(p->patronymic, facts->head[2])) {
            continue;
        }
        if (*id != 0) {
            say("two of the staff have this name. Give --head %" PRIu64 " or --head %" PRIu64
                ": zhurnalctl call GetPerson shows who is who",
                *id, p->person);
            code = EXIT_REFUSED;
        }
        *id = p->person;
    }
    rpc_answer_deinit(&answer);
    return code;
}

/* If the id was merged into another person, it is replaced by the id of that person. */
static int find_by_id(const struct handover *h, uint64_t *id)
{
    struct rpc_answer answer;
    int code = get_person(h, *id, &answer);
    if (code == EXIT_OK) {
        const Zhurnal__V1__GetPersonResponse *found = (const void *)answer.message;
        *id = found->person != NULL ? found->person->person : *id;
        rpc_answer_deinit(&answer);
    }
    return code;
}

int school_find_head(struct district_directory *district, uint64_t school,
    const struct school_facts *facts, struct new_head *head)
{
    const struct handover h = {.district = district,
        .school = school,
        .min_index = leader_group(&district->cluster)->committed_index};
    int code = head->id != 0 ? find_by_id(&h, &head->id) : find_by_name(&h, facts, &head->id);
    head->is_new = head->id == 0;
    return code == EXIT_OK && head->is_new ? school_head_id(district, school, facts, &head->id)
                                           : code;
}

/* ---- the entry ---- */

static bool has_room(const struct handover *h)
{
    if (h->count == HEADS_MAX) {
        say("the school has more than %d heads. End some roles by a RoleRevoked first", HEADS_MAX);
    }
    return h->count < HEADS_MAX;
}

static struct role_change *add_grant(struct handover *h, uint64_t person)
{
    assert(h->count <= HEADS_MAX);
    struct role_change *change = &h->changes[h->count];
    h->events[h->count++] = &change->event;
    zhurnal__v1__event__init(&change->event);
    zhurnal__v1__role_granted__init(&change->granted);
    change->event.day = h->today;
    change->event.kind_case = KIND(ROLE_GRANTED);
    change->event.role_granted = &change->granted;
    change->granted.person = person;
    change->granted.role = HEAD;
    return change;
}

static void add_revocation(struct handover *h, uint64_t person)
{
    struct role_change *change = add_grant(h, person);
    zhurnal__v1__role_revoked__init(&change->revoked);
    change->event.kind_case = KIND(ROLE_REVOKED);
    change->event.role_revoked = &change->revoked;
    change->revoked.person = person;
    change->revoked.role = HEAD;
    change->revoked.last_day = civil_day_add(h->today, -1);
}

/* A role that begins today or later cannot end yesterday, and the founder may not void events. So
 * this corrects the role's last day to LONG_AGO, before any journal was kept. */
static void add_correction(struct handover *h, uint64_t person, const Zhurnal__V1__Fact *fact)
{
    struct role_change *change = add_grant(h, person);
    zhurnal__v1__event_ref__init(&change->ref);
    memcpy(change->entry_id, fact->ref->entry_id.data, UUID_SIZE);
    change->ref.entry_id = (ProtobufCBinaryData){.data = change->entry_id, .len = UUID_SIZE};
    change->ref.event = fact->ref->event;
    change->event.day = fact->event->day;
    change->event.replaces = &change->ref;
    change->granted.to_day = LONG_AGO;
    if (fact->event->kind_case == KIND(ACTING_HEAD_APPOINTED)) {
        zhurnal__v1__acting_head_appointed__init(&change->appointed);
        change->event.kind_case = KIND(ACTING_HEAD_APPOINTED);
        change->event.acting_head_appointed = &change->appointed;
        change->appointed.person = person;
        change->appointed.from_day = change->appointed.to_day = LONG_AGO;
    }
}

static const Zhurnal__V1__Fact *find_fact(
    const Zhurnal__V1__GetRosterResponse *roster, const Zhurnal__V1__EventRef *ref)
{
    for (size_t i = 0; ref != NULL && ref->entry_id.len == UUID_SIZE && i < roster->n_facts; i++) {
        const Zhurnal__V1__Fact *fact = roster->facts[i]->fact;
        if (fact != NULL && fact->event != NULL && fact->ref != NULL &&
            fact->ref->event == ref->event && fact->ref->entry_id.len == UUID_SIZE &&
            memcmp(fact->ref->entry_id.data, ref->entry_id.data, UUID_SIZE) == 0) {
            return fact;
        }
    }
    return NULL;
}

/* Cancels future roles: the former head may have appointed an acting head for next month. This also
 * finds the school's date, because this machine may be in another time zone. */
static int take_back_coming_roles(struct handover *h, struct new_head *head)
{
    Zhurnal__V1__GetRosterRequest request = ZHURNAL__V1__GET_ROSTER_REQUEST__INIT;
    char token[SCHOOL_TEXT_SIZE] = "";
    int code = EXIT_OK;
    request.school = h->school;
    request.min_index = h->min_index;
    request.token = token;
    do {
        struct rpc_answer answer;
        code = school_call(h->district, "auditor", &request.base, GRPC_OK, &answer);
        if (code != EXIT_OK) {
            return code;
        }
        const Zhurnal__V1__GetRosterResponse *roster = (const void *)answer.message;
        h->today = roster->today;
        if (!holdings_gives_spans(roster)) {
            say("this command needs a newer zhurnald: upgrade all nodes first");
            code = EXIT_REFUSED;
        }
        for (size_t i = 0; i < roster->n_posts && code == EXIT_OK; i++) {
            const Zhurnal__V1__Span *assignment = roster->posts[i];
            const bool is_coming = assignment->of_case == ZHURNAL__V1__SPAN__OF_ROLE &&
                assignment->role == HEAD && assignment->from_day >= h->today;
            const bool is_wanted = assignment->person == head->id &&
                assignment->from_day == h->today && assignment->to_day == 0;
            const Zhurnal__V1__Fact *fact =
                is_coming && !is_wanted ? find_fact(roster, assignment->begun_by) : NULL;
            if (fact == NULL) {
                continue;
            }
            code = has_room(h) ? EXIT_OK : EXIT_REFUSED;
            add_correction(h, assignment->person, fact);
            head->has_replaced = head->has_replaced || assignment->from_day == h->today;
            head->later_roles += assignment->from_day > h->today;
        }
        (void)snprintf(token, sizeof token, "%s", roster->next_token);
        rpc_answer_deinit(&answer);
    } while (code == EXIT_OK && token[0] != '\0');
    return code;
}

static int end_running_roles(struct handover *h, struct new_head *head)
{
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    struct rpc_answer answer;
    request.role = HEAD;
    int code = list_persons(h, &request, &answer);
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__ListPersonsResponse *heads = (const void *)answer.message;
    for (size_t i = 0; i < heads->n_persons && code == EXIT_OK; i++) {
        const Zhurnal__V1__Person *person = heads->persons[i];
        const Zhurnal__V1__Grant *grant = NULL;
        for (size_t k = 0; k < person->n_grants && grant == NULL; k++) {
            grant = person->grants[k]->role == HEAD ? person->grants[k] : NULL;
        }
        if (grant != NULL && person->person == head->id && grant->to_day == 0) {
            head->was_head = true;
            head->has_password = person->has_password;
        } else if (grant != NULL && grant->from_day < h->today) {
            code = has_room(h) ? EXIT_OK : EXIT_REFUSED;
            add_revocation(h, person->person);
            head->has_replaced = true;
        }
    }
    rpc_answer_deinit(&answer);
    return code;
}

int school_replace_head(struct district_directory *district, uint64_t school, struct new_head *head)
{
    struct handover h = {.district = district,
        .school = school,
        .min_index = leader_group(&district->cluster)->committed_index};
    struct draft_builder builder;
    int code = take_back_coming_roles(&h, head);
    code = code == EXIT_OK ? end_running_roles(&h, head) : code;
    if (code != EXIT_OK) {
        return code;
    }
    if (!head->was_head) {
        add_grant(&h, head->id)->granted.from_day = h.today;
    }
    draft_builder_init(&builder, school);
    uuid7(wall_clock_ms(), builder.id);
    builder.draft.events = h.events;
    builder.draft.n_events = h.count;
    return h.count > 0 ? school_append(district, "founder", &builder.request, GRPC_OK) : EXIT_OK;
}
