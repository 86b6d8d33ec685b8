/* zhurnalctl school head: finds the new head among the staff, and ends the roles of the others. */
#include "base/civil_day.h"
#include "base/time/time_units.h"
#include "base/time/wall_clock.h"
#include "cli/setup/school.h"
#include "journal/entry/kind.h"
#include "proto/codec/draft_builder.h"
#include "proto/words/fold.h"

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
        Zhurnal__V1__EventRef ref;
        uint8_t entry_id[UUID_SIZE];
    } changes[HEADS_MAX + 1];
};

/* ---- reading ---- */

static int list_persons(
    const struct handover *h, Zhurnal__V1__ListPersonsRequest *request, struct rpc_answer *answer)
{
    const struct rpc_stream_options call = {.path = "/zhurnal.v1.JournalService/ListPersons",
        .response = &zhurnal__v1__list_persons_response__descriptor};
    request->school = h->school;
    request->min_index = h->min_index;
    return school_call(h->district, "auditor", &call, &request->base, GRPC_OK, answer);
}

static int get_person(const struct handover *h, uint64_t person, struct rpc_answer *answer)
{
    const struct rpc_stream_options call = {.path = "/zhurnal.v1.JournalService/GetPerson",
        .response = &zhurnal__v1__get_person_response__descriptor};
    Zhurnal__V1__GetPersonRequest request = ZHURNAL__V1__GET_PERSON_REQUEST__INIT;
    request.school = h->school;
    request.min_index = h->min_index;
    request.person = person;
    return school_call(h->district, "auditor", &call, &request.base, GRPC_OK, answer);
}

/* This machine may be in another time zone than the school. */
static int find_today(struct handover *h)
{
    const struct rpc_stream_options call = {.path = "/zhurnal.v1.JournalService/GetSchool",
        .response = &zhurnal__v1__get_school_response__descriptor};
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    struct rpc_answer answer;
    request.school = h->school;
    request.min_index = h->min_index;
    int code = school_call(h->district, "auditor", &call, &request.base, GRPC_OK, &answer);
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__GetSchoolResponse *school = (const void *)answer.message;
    const int64_t now_ms = wall_clock_ms();
    int32_t minutes = 0;
    for (size_t i = 0; i < school->n_facts; i++) {
        const Zhurnal__V1__Event *e = school->facts[i]->event;
        if (e != NULL && e->kind_case == KIND(SCHOOL_REGISTERED)) {
            minutes = e->school_registered->utc_offset_minutes;
        } else if (e != NULL && e->kind_case == KIND(UTC_OFFSET_SET) &&
            e->utc_offset_set->from_ms <= now_ms) {
            minutes = e->utc_offset_set->minutes;
        }
    }
    h->today = civil_day_of_number((now_ms + (int64_t)minutes * MS_IN_MINUTE) / MS_IN_DAY);
    rpc_answer_deinit(&answer);
    return EXIT_OK;
}

static bool is_same_word(const char *one, const char *other)
{
    return fold_begins(one, other) && fold_begins(other, one);
}

/* A deputy who becomes the head keeps her card and her pages. */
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

/* The id may be one that a merge has dropped. */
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

static struct role_change *add_grant(struct handover *h, uint64_t person)
{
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

static void add_revocation(struct handover *h, uint64_t person, uint32_t last_day)
{
    struct role_change *change = add_grant(h, person);
    zhurnal__v1__role_revoked__init(&change->revoked);
    change->event.kind_case = KIND(ROLE_REVOKED);
    change->event.role_revoked = &change->revoked;
    change->revoked.person = person;
    change->revoked.role = HEAD;
    change->revoked.last_day = last_day;
}

/* A role that began today cannot end yesterday, and the founder cannot void. So a correction ends
 * the grant before any journal was kept. An acting head keeps this one day. */
static int take_back(struct handover *h, uint64_t person)
{
    struct rpc_answer answer;
    int code = get_person(h, person, &answer);
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__GetPersonResponse *card = (const void *)answer.message;
    const Zhurnal__V1__Fact *found = NULL;
    for (size_t i = 0; i < card->n_facts; i++) {
        const Zhurnal__V1__Event *e = card->facts[i]->event;
        if (e != NULL && e->kind_case == KIND(ROLE_GRANTED) && e->role_granted->role == HEAD &&
            e->role_granted->from_day == h->today) {
            found = card->facts[i];
        }
    }
    if (found == NULL || found->ref == NULL || found->ref->entry_id.len != UUID_SIZE) {
        add_revocation(h, person, h->today);
    } else {
        struct role_change *change = add_grant(h, person);
        zhurnal__v1__event_ref__init(&change->ref);
        memcpy(change->entry_id, found->ref->entry_id.data, UUID_SIZE);
        change->ref.entry_id = (ProtobufCBinaryData){.data = change->entry_id, .len = UUID_SIZE};
        change->ref.event = found->ref->event;
        change->event.day = found->event->day;
        change->event.replaces = &change->ref;
        change->granted.to_day = LONG_AGO;
    }
    rpc_answer_deinit(&answer);
    return EXIT_OK;
}

static int end_role(struct handover *h, const Zhurnal__V1__Person *person, struct new_head *head)
{
    for (size_t i = 0; i < person->n_grants; i++) {
        const Zhurnal__V1__Grant *grant = person->grants[i];
        if (grant->role != HEAD) {
            continue;
        }
        if (person->person == head->id && grant->to_day == 0) {
            head->was_head = true;
            head->has_password = person->has_password;
        } else if (grant->from_day < h->today) {
            add_revocation(h, person->person, civil_day_of_number(civil_day_number(h->today) - 1));
        } else {
            return take_back(h, person->person);
        }
        break;
    }
    return EXIT_OK;
}

int school_replace_head(struct district_directory *district, uint64_t school, struct new_head *head)
{
    struct handover h = {.district = district,
        .school = school,
        .min_index = leader_group(&district->cluster)->committed_index};
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    struct rpc_answer answer;
    struct draft_builder builder;
    request.role = HEAD;
    int code = find_today(&h);
    code = code == EXIT_OK ? list_persons(&h, &request, &answer) : code;
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__ListPersonsResponse *heads = (const void *)answer.message;
    if (heads->n_persons > HEADS_MAX) {
        say("the school has more than %d heads. End some roles by a RoleRevoked first", HEADS_MAX);
        code = EXIT_REFUSED;
    }
    for (size_t i = 0; i < heads->n_persons && code == EXIT_OK; i++) {
        code = end_role(&h, heads->persons[i], head);
    }
    rpc_answer_deinit(&answer);
    head->has_replaced = h.count > 0;
    if (!head->was_head) {
        add_grant(&h, head->id)->granted.from_day = h.today;
    }
    draft_builder_init(&builder, school);
    uuid7(wall_clock_ms(), builder.id);
    builder.draft.events = h.events;
    builder.draft.n_events = h.count;
    return code == EXIT_OK && h.count > 0
        ? school_append(district, "founder", &builder.request, GRPC_OK)
        : code;
}
