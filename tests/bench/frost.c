/* What a frost day costs the node in a school of about 1,000 pupils, whose guardians all have
 * subscribed to e-mail and SMS: all that a portal asks from the entry until it has the notices.
 *
 *     bench_frost */
#include "journal/facts/guardians.h"
#include "journal/reads/calls.h"
#include "journal/reads/day_differences.h"
#include "tests/bench/count_rows.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { BATCH = 1000, ROUNDS = 20, LINKS_MAX = 4000, FIRST_DAY = 20260901 };
enum { EVE = 20260930, FROST_DAY = 20261001 };

static struct year year;
static struct journal journal;
static struct arena arena;

static void apply(void)
{
    const int status = ledger_apply(&year.ledger, &journal, year.ledger.last, BATCH);
    assert(status == STATUS_OK);
    (void)status;
}

static const void *read_with(reading_cb reading, Zhurnal__V1__ListNoticesRequest *request)
{
    const struct ledger_call call = {.caller = &year.portal,
        .reading = reading,
        .request = &request->base,
        .reply = &zhurnal__v1__list_notices_response__descriptor};
    const ProtobufCMessage *reply = NULL;
    request->school = year.schools[0];
    arena_reset(&arena);
    const int status = ledger_read(&year.ledger, &journal, &call, &arena, &reply, NULL);
    assert(status == STATUS_OK);
    (void)status;
    return reply;
}

static uint64_t guardians[LINKS_MAX];
static size_t n_guardians, n_pupils;

/* Of reading_cb. */
static int find_guardians(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ChangedDaysQuery query = {
        .from_index = year.ledger.last, .through_index = year.ledger.last, .day = EVE};
    struct day_differences all;
    struct class_pupils pupils;
    (void)request, (void)reply;
    if (!day_differences_open(&all, &reading->source, &query) ||
        !day_differences_list_pupils(&all, &pupils)) {
        return STATUS_NO_MEMORY;
    }
    for (n_pupils = 0; n_pupils < pupils.n_at; n_pupils++) {
        FOR_EACH_GUARDIAN (link, &reading->source.facts, pupils.at[n_pupils]->pupil, EVE) {
            assert(n_guardians < LINKS_MAX);
            guardians[n_guardians++] = link.guardian;
        }
    }
    return STATUS_OK;
}

static void subscribe_all(void)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    (void)read_with(find_guardians, &request);
    for (size_t i = 0; i < 2 * n_guardians; i++) {
        year_append(&year, guardians[i / 2], "ROLE_GUARDIAN",
            "[{\"day\": %d, \"subscriptionSet\": {\"channel\": %zu, \"addressPart\": 1, "
            "\"topics\": "
            "[3, 5]}}]}, \"personal\": [{\"subject\": \"%" PRIu64
            "\", \"basis\": \"BASIS_CONSENT\", \"text\": \"parent@example.org\"}]",
            EVE, 1 + i % 2, guardians[i / 2]);
    }
    apply();
}

static size_t notifications;

static double list_ms(Zhurnal__V1__ChangedDaysQuery query, bool only_hashes)
{
    Zhurnal__V1__ListNoticesRequest request = ZHURNAL__V1__LIST_NOTICES_REQUEST__INIT;
    static uint8_t packed[READING_MESSAGE_MAX];
    double least = 0;
    request.changed_days = &query;
    request.asks_pending_days = only_hashes;
    for (int round = 0; round < ROUNDS; round++) { /* Other work only adds time. */
        const double begun = cpu_ms();
        notifications = 0;
        do {
            const Zhurnal__V1__ListNoticesResponse *reply = read_with(reads_list_notices, &request);
            (void)protobuf_c_message_pack(&reply->base, packed);
            notifications += reply->n_notices;
            query.position = reply->next_position;
        } while (query.position != 0);
        const double used = cpu_ms() - begun;
        least = round == 0 || used < least ? used : least;
    }
    return least;
}

static void measure(const char *name, const char *event)
{
    Zhurnal__V1__ChangedDaysQuery query = ZHURNAL__V1__CHANGED_DAYS_QUERY__INIT;
    query.from_index = year.ledger.last;
    year_append(
        &year, school_head(year.school), "ROLE_HEAD", "[{\"day\": %d, %s}]}", FROST_DAY, event);
    apply();
    query.through_index = year.ledger.last;
    query.day = EVE;
    const double hashes_ms = list_ms(query, true);
    const double notices_ms = list_ms(query, false);
    (void)printf("| %s | %zu | %.1f | %.1f |\n", name, notifications, hashes_ms, notices_ms);
}

int main(void)
{
    const struct school_options options = {
        .seed = 1, .grade_to = 11, .parallels = 4, .day = FIRST_DAY, .utc_offset_minutes = 180};
    arena_init(&arena, READING_ARENA_LIMIT);
    year_write_until(&year, &options, JOURNAL_LEVEL_MAX, EVE);
    (void)ledger_open_journal(&year.ledger, &journal, "views");
    apply();
    subscribe_all();
    (void)printf("| %zu pupils | Notices | The hashes, ms | The notices, ms |\n|---|---|---|---|\n",
        n_pupils);
    measure("No difference", "\"calendarDaySet\": {\"asWeekday\": 4}");
    measure("Frost", "\"calendarDaySet\": {\"noLessons\": true}");
    measure("Then a distance day", "\"calendarDaySet\": {\"asWeekday\": 4, \"remote\": true}");
    arena_reset(&arena);
    journal_close(&journal, false);
    year_close(&year);
    return EXIT_SUCCESS;
}
