#include "portal/admission/person_limits.h"

#include "base/time_units.h"
#include "portal/auth/sessions.h"

#include <assert.h>
#include <stdlib.h>

static void regain(struct share *share, uint64_t now_ms)
{
    uint64_t regained = (now_ms - share->sent_ms) * SHARE_BYTES_PER_S / MS_IN_S;
    share->bytes -= regained < share->bytes ? regained : share->bytes;
    share->sent_ms = now_ms;
}

/* Finds the usage record of the session's person. The search also frees unused records. */
static struct share *find(
    struct shares *shares, const struct portal_session *session, uint64_t now_ms)
{
    struct share *found = NULL;
    struct share *next;
    for (struct share *share = LIST_FIRST(shares); share != NULL; share = next) {
        next = LIST_NEXT(share, link);
        regain(share, now_ms);
        if (share->person == session->person && share->school == session->school &&
            share->lacks_code == session->lacks_code) {
            found = share;
        } else if (share->places == 0 && share->bytes == 0) {
            LIST_REMOVE(share, link);
            free(share);
        }
    }
    return found;
}

static struct share *add(
    struct shares *shares, const struct portal_session *session, uint64_t now_ms)
{
    struct share *share = calloc(1, sizeof *share);
    if (share != NULL) {
        share->school = session->school;
        share->person = session->person;
        share->lacks_code = session->lacks_code;
        share->sent_ms = now_ms;
        LIST_INSERT_HEAD(shares, share, link);
    }
    return share;
}

struct places *person_limits_take(struct person_limits *person_limits,
    const struct portal_session *session, unsigned count, size_t bytes, uint64_t now_ms)
{
    struct shares *shares = &person_limits->lists[person_list_of(session->person)];
    struct share *share = find(shares, session, now_ms);
    unsigned most = count > 1 ? SHARE_PLACES / 2 : SHARE_PLACES;
    if (share == NULL) {
        share = add(shares, session, now_ms);
    }
    if (share == NULL || share->places + count > most || share->bytes + bytes > SHARE_BYTES) {
        return NULL;
    }
    struct places *places = malloc(sizeof *places);
    if (places != NULL) {
        *places = (struct places){.share = share, .count = count};
        share->places += count;
        share->bytes += bytes;
    }
    return places;
}

void places_give_back(struct places *places)
{
    assert(places->share->places >= places->count);
    places->share->places -= places->count;
    free(places);
}

void places_on_over(void *places)
{
    places_give_back(places);
}

void person_limits_deinit(struct person_limits *person_limits)
{
    for (size_t i = 0; i < PERSON_LISTS; i++) {
        struct share *share;
        while ((share = LIST_FIRST(&person_limits->lists[i])) != NULL) {
            LIST_REMOVE(share, link);
            free(share);
        }
    }
}
