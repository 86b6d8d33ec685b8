#include "storage/members.h"

#include "storage/founding.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#define VOTER   ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_VOTER
#define STANDBY ZHURNAL__PEER__V1__MEMBER_ROLE__MEMBER_ROLE_STANDBY

/* A membership that is being changed. It is a copy of the decoded message, which is not changed.
 * Its strings still point into that message. */
struct draft {
    Zhurnal__Peer__V1__Membership next;
    Zhurnal__Peer__V1__Member *members[MEMBERS_MAX];
    Zhurnal__Peer__V1__Member copies[MEMBERS_MAX];
    uint64_t *removed; /* The array has space for one more id. */
};

/* ---- queries ---- */

static size_t find(const Zhurnal__Peer__V1__Membership *m, uint64_t node)
{
    size_t i = 0;
    while (i < m->n_members && m->members[i]->node != node) {
        i++;
    }
    return i;
}

static unsigned count_voters(const Zhurnal__Peer__V1__Membership *m)
{
    unsigned voters = 0;
    for (size_t i = 0; i < m->n_members; i++) {
        voters += m->members[i]->role == VOTER;
    }
    return voters;
}

bool members_have(const Zhurnal__Peer__V1__Membership *membership, uint64_t node)
{
    return find(membership, node) < membership->n_members;
}

bool members_was_removed(const Zhurnal__Peer__V1__Membership *membership, uint64_t node)
{
    for (size_t i = 0; i < membership->n_removed; i++) {
        if (membership->removed[i] == node) {
            return true;
        }
    }
    return false;
}

/* Checks that the address is valid and unused. Only the node being replaced may have the same one:
 * the new node runs on its machine, or the replaced node has moved too. */
static int check_address(
    const Zhurnal__Peer__V1__Membership *m, const struct members_change *change, struct error *err)
{
    uint64_t node = change->node;
    const char *address = change->address;
    if (address == NULL || !founding_address_is_valid(address)) {
        return error_set(err, STATUS_INVALID, "%" PRIx64 ": '%s' is not HOST:PORT", node,
            address != NULL ? address : "");
    }
    for (size_t i = 0; i < m->n_members; i++) {
        uint64_t other = m->members[i]->node;
        if (other != node && other != change->replaces &&
            strcmp(m->members[i]->address, address) == 0) {
            return error_set(err, STATUS_INVALID, "%s is the address of %" PRIx64 ": give another",
                address, m->members[i]->node);
        }
    }
    return STATUS_OK;
}

/* ---- the changes ---- */

static int check_replaced(
    const Zhurnal__Peer__V1__Membership *m, const struct members_change *change, struct error *err)
{
    if (change->replaces == 0) {
        return STATUS_OK;
    }
    size_t replaced = find(m, change->replaces);
    if (replaced == m->n_members) {
        return error_set(err, STATUS_NOT_FOUND,
            "%" PRIx64 " is not a member, so %" PRIx64 " cannot replace it", change->replaces,
            change->node);
    }
    if (m->members[replaced]->role == VOTER && count_voters(m) < MEMBERS_VOTERS_MIN) {
        return error_set(err, STATUS_PRECONDITION,
            "%" PRIx64 " cannot be replaced: there are fewer than %d voters. Add nodes until there "
            "are %d, and then replace it",
            change->replaces, MEMBERS_VOTERS_MIN, MEMBERS_VOTERS_MIN);
    }
    for (size_t i = 0; i < m->n_members; i++) {
        if (m->members[i]->replaces == change->replaces && m->members[i]->role != VOTER) {
            return error_set(err, STATUS_PRECONDITION,
                "%" PRIx64 " is being replaced by %" PRIx64
                " already: remove that one first to replace it by another",
                change->replaces, m->members[i]->node);
        }
    }
    return STATUS_OK;
}

static void forget_replacement(Zhurnal__Peer__V1__Membership *m, uint64_t node)
{
    for (size_t i = 0; i < m->n_members; i++) {
        if (m->members[i]->replaces == node) {
            m->members[i]->replaces = 0;
        }
    }
}

static int add(struct draft *draft, const struct members_change *change, struct error *err)
{
    Zhurnal__Peer__V1__Membership *m = &draft->next;
    if (members_have(m, change->node)) {
        return error_set(err, STATUS_EXISTS, "%" PRIx64 " is a member already", change->node);
    }
    if (change->node == 0) {
        return error_set(err, STATUS_INVALID, "a node's id cannot be 0");
    }
    if (members_was_removed(m, change->node)) {
        return error_set(err, STATUS_INVALID,
            "%" PRIx64 " cannot be added: this id was removed from the cluster, and is not used "
            "again. Give the new node another",
            change->node);
    }
    int status = check_address(m, change, err);
    if (status == STATUS_OK) {
        status = check_replaced(m, change, err);
    }
    if (status != STATUS_OK) {
        return status;
    }
    if (m->n_members >= MEMBERS_MAX) {
        return error_set(err, STATUS_PRECONDITION,
            "there are %d members, and no more are possible: remove one first", MEMBERS_MAX);
    }
    /* The new node replaces change->replaces, so no other member does so any more. */
    forget_replacement(m, change->replaces);
    Zhurnal__Peer__V1__Member *added = &draft->copies[m->n_members];
    zhurnal__peer__v1__member__init(added);
    added->node = change->node;
    added->address = (char *)change->address;
    added->role = STANDBY;
    added->joins = true;
    added->replaces = change->replaces;
    m->members[m->n_members++] = added;
    return STATUS_OK;
}

static int promote(Zhurnal__Peer__V1__Member *member, struct error *err)
{
    if (member->role == VOTER) {
        return error_set(err, STATUS_EXISTS, "%" PRIx64 " votes already", member->node);
    }
    member->role = VOTER;
    member->joins = false;
    return STATUS_OK;
}

static int move(
    struct draft *draft, size_t i, const struct members_change *change, struct error *err)
{
    int status = check_address(&draft->next, change, err);
    if (status != STATUS_OK) {
        return status;
    }
    if (strcmp(draft->next.members[i]->address, change->address) == 0) {
        return error_set(err, STATUS_EXISTS, "%s is the address of %" PRIx64 " already",
            change->address, change->node);
    }
    draft->next.members[i]->address = (char *)change->address;
    return STATUS_OK;
}

static bool may_drop(
    const Zhurnal__Peer__V1__Membership *m, const Zhurnal__Peer__V1__Member *member)
{
    return member->role != VOTER || count_voters(m) > MEMBERS_VOTERS_MIN;
}

/* Removes member i. Its id is barred from reuse, unless it was still joining and never voted. */
static int drop(struct draft *draft, size_t i, struct error *err)
{
    Zhurnal__Peer__V1__Membership *m = &draft->next;
    const Zhurnal__Peer__V1__Member *member = m->members[i];
    if (!may_drop(m, member)) {
        return error_set(err, STATUS_PRECONDITION,
            "%" PRIx64
            " cannot be removed: fewer than %d voters would remain. Add the node that takes its "
            "place, and the old one is removed when the new one votes",
            member->node, MEMBERS_VOTERS_MIN);
    }
    if (!member->joins) {
        draft->removed[m->n_removed++] = member->node;
    }
    m->n_members--;
    memmove((void *)&m->members[i], (void *)&m->members[i + 1],
        (m->n_members - i) * sizeof m->members[i]);
    forget_replacement(m, member->node);
    return STATUS_OK;
}

static int carry_out(struct draft *draft, const struct members_change *change, struct error *err)
{
    size_t i = find(&draft->next, change->node);
    if (change->kind == MEMBERS_ADD) {
        return add(draft, change, err);
    }
    if (i == draft->next.n_members) {
        return error_set(err, STATUS_NOT_FOUND, "%" PRIx64 " is not a member", change->node);
    }
    if (change->kind == MEMBERS_PROMOTE) {
        return promote(draft->next.members[i], err);
    }
    return change->kind == MEMBERS_MOVE ? move(draft, i, change, err) : drop(draft, i, err);
}

/* ---- payloads ---- */

static int begin(
    struct draft *draft, const Zhurnal__Peer__V1__Membership *present, struct error *err)
{
    if (present == NULL || present->n_members > MEMBERS_MAX) {
        return error_set(err, STATUS_CORRUPT, "the present membership cannot be read");
    }
    draft->next = *present;
    draft->next.level = 0;         /* Only the log's first record has a feature level. */
    draft->next.certain_index = 0; /* Only the first record of an epoch has this field. */
    draft->next.members = draft->members;
    for (size_t i = 0; i < MEMBERS_MAX; i++) {
        draft->members[i] = &draft->copies[i];
        if (i < present->n_members) {
            draft->copies[i] = *present->members[i];
        }
    }
    draft->removed = malloc((present->n_removed + 1) * sizeof *draft->removed);
    if (draft->removed == NULL) {
        return error_no_memory(err);
    }
    if (present->n_removed > 0) {
        memcpy(draft->removed, present->removed, present->n_removed * sizeof *draft->removed);
    }
    draft->next.removed = draft->removed;
    return STATUS_OK;
}

static int finish(struct draft *draft, const char *who, const char *why, uint8_t **payload,
    size_t *size, struct error *err)
{
    draft->next.who = (char *)who;
    draft->next.why = (char *)why;
    *size = zhurnal__peer__v1__membership__get_packed_size(&draft->next);
    *payload = malloc(*size);
    if (*payload == NULL) {
        return error_no_memory(err);
    }
    zhurnal__peer__v1__membership__pack(&draft->next, *payload);
    return STATUS_OK;
}

int members_next(struct bytes present, const struct members_change *change, uint8_t **payload,
    size_t *size, struct error *err)
{
    assert(change->who != NULL && change->why != NULL);

    struct draft draft = {0};
    Zhurnal__Peer__V1__Membership *decoded =
        zhurnal__peer__v1__membership__unpack(NULL, present.size, present.data);
    int status = begin(&draft, decoded, err);
    if (status == STATUS_OK) {
        status = carry_out(&draft, change, err);
    }
    if (status == STATUS_OK) {
        status = finish(&draft, change->who, change->why, payload, size, err);
    }
    free(draft.removed);
    zhurnal__peer__v1__membership__free_unpacked(decoded, NULL);
    return status;
}

int members_alone(struct bytes present, const struct members_alone *alone, uint8_t **payload,
    size_t *size, struct error *err)
{
    struct draft draft = {0};
    Zhurnal__Peer__V1__Membership *decoded =
        zhurnal__peer__v1__membership__unpack(NULL, present.size, present.data);
    int status = begin(&draft, decoded, err);
    if (status == STATUS_OK && !founding_address_is_valid(alone->address)) {
        status = error_set(err, STATUS_INVALID, "'%s' is not HOST:PORT", alone->address);
    }
    if (status == STATUS_OK) {
        zhurnal__peer__v1__member__init(&draft.copies[0]);
        draft.copies[0].node = alone->node;
        draft.copies[0].address = (char *)alone->address;
        draft.copies[0].role = VOTER;
        draft.next.n_members = 1;
        draft.next.n_removed = 0;
        draft.next.epoch = alone->epoch;
        draft.next.certain_index = alone->certain_index;
        status = finish(&draft, alone->who, alone->why, payload, size, err);
    }
    free(draft.removed);
    zhurnal__peer__v1__membership__free_unpacked(decoded, NULL);
    return status;
}

/* ---- what the leader does by itself ---- */

static bool is_being_replaced(const Zhurnal__Peer__V1__Membership *m, uint64_t node)
{
    for (size_t i = 0; i < m->n_members; i++) {
        if (m->members[i]->replaces == node) {
            return true;
        }
    }
    return false;
}

/* Finds a member whose successor votes; if there are several, one that does not keep up, because it
 * may be dead. Returns 0 if there is none, or too few voters would remain. */
static uint64_t find_replaced(
    const Zhurnal__Peer__V1__Membership *m, bool (*keeps_up)(void *arg, uint64_t node), void *arg)
{
    uint64_t found = 0;
    for (size_t i = 0; i < m->n_members; i++) {
        size_t old = find(m, m->members[i]->replaces);
        bool due =
            m->members[i]->role == VOTER && old < m->n_members && may_drop(m, m->members[old]);
        if (due && (found == 0 || !keeps_up(arg, m->members[old]->node))) {
            found = m->members[old]->node;
        }
    }
    return found;
}

bool members_due(const Zhurnal__Peer__V1__Membership *membership,
    bool (*keeps_up)(void *arg, uint64_t node), void *arg, struct members_change *change)
{
    uint64_t replaced = find_replaced(membership, keeps_up, arg);
    if (replaced != 0) {
        *change = (struct members_change){.kind = MEMBERS_REMOVE, .node = replaced};
        return true;
    }
    for (size_t i = 0; i < membership->n_members; i++) {
        const Zhurnal__Peer__V1__Member *member = membership->members[i];
        if (member->role == STANDBY && member->joins &&
            !is_being_replaced(membership, member->node) && keeps_up(arg, member->node)) {
            *change = (struct members_change){.kind = MEMBERS_PROMOTE, .node = member->node};
            return true;
        }
    }
    return false;
}
