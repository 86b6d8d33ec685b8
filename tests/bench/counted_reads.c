/* Makes the reads whose instructions read_instructions.py counts, in a school of 20 classes after
 * its first month. Each is in a function whose name begins with counted_.
 *
 *     counted_reads
 *
 * The file is also compiled in the tree of an earlier commit, so it uses nothing new. */
#include "journal/reads/calls.h"
#include "tests/bench/count_rows.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#define COUNTED __attribute__((noinline)) static

enum { BATCH = 1000, GRADES = 10, PARALLELS = 2, EVERY_PAGE = 4 };
enum { FIRST_DAY = 20260901, LAST_DAY = 20260930, MONDAY = 20260928, SUNDAY = 20261004 };

struct bench {
    struct year year;
    struct journal journal;
    struct arena arena;
};

/* The reply is valid until the next call. */
static const void *ask(struct bench *b, struct ledger_call call)
{
    const ProtobufCMessage *reply = NULL;
    call.caller = &b->year.portal;
    arena_reset(&b->arena);
    int status = ledger_read(&b->year.ledger, &b->journal, &call, &b->arena, &reply, NULL);
    assert(status == STATUS_OK);
    (void)status;
    return reply;
}

static size_t read_pay(struct bench *b)
{
    struct report report;
    return catalogue_find("workload", &report)
        ? count_rows(&b->year, &b->journal, &report, (const int64_t[]){FIRST_DAY, LAST_DAY})
        : 0;
}

COUNTED size_t counted_pay(struct bench *b)
{
    return read_pay(b);
}

COUNTED size_t counted_day(struct bench *b)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__GetTimetableRequest request = ZHURNAL__V1__GET_TIMETABLE_REQUEST__INIT;
    actor.person = school_head(b->year.school);
    request.actor = &actor;
    request.school = b->year.schools[0];
    request.of_case = ZHURNAL__V1__GET_TIMETABLE_REQUEST__OF_WHOLE_SCHOOL;
    request.whole_school = true;
    request.from_day = request.to_day = LAST_DAY;
    const Zhurnal__V1__GetTimetableResponse *day = ask(b,
        (struct ledger_call){.reading = reads_get_timetable,
            .request = &request.base,
            .reply = &zhurnal__v1__get_timetable_response__descriptor});
    return day->n_lessons;
}

COUNTED size_t counted_diary(struct bench *b, struct school_people people)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    Zhurnal__V1__GetDiaryRequest request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT;
    actor.person = people.guardian;
    request.actor = &actor;
    request.school = b->year.schools[0];
    request.pupil = people.pupil;
    request.from_day = MONDAY;
    request.to_day = SUNDAY;
    request.with_hours = true;
    const Zhurnal__V1__GetDiaryResponse *diary = ask(b,
        (struct ledger_call){.reading = reads_get_diary,
            .request = &request.base,
            .reply = &zhurnal__v1__get_diary_response__descriptor});
    return diary->n_hours;
}

int main(void)
{
    static struct bench b;
    const struct school_options options = {.seed = 1,
        .grade_to = GRADES,
        .parallels = PARALLELS,
        .day = FIRST_DAY,
        .utc_offset_minutes = 180};
    size_t hours = 0;
    arena_init(&b.arena, READING_ARENA_LIMIT);
    year_write_until(&b.year, &options, JOURNAL_LEVEL_MAX, LAST_DAY);
    (void)ledger_open_journal(&b.year.ledger, &b.journal, "views");
    /* The first report fills the tables. */
    if (ledger_apply(&b.year.ledger, &b.journal, b.year.ledger.last, BATCH) != STATUS_OK ||
        read_pay(&b) == 0) {
        return EXIT_FAILURE;
    }
    const size_t teachers = counted_pay(&b);
    const size_t lessons = counted_day(&b);
    for (size_t i = 0; i < school_page_count(b.year.school); i += EVERY_PAGE) {
        hours += counted_diary(&b, school_people(b.year.school, i));
    }
    (void)printf("%" PRIu64 " events, %zu teachers, %zu lessons in the day, %zu in the diaries\n",
        b.year.events, teachers, lessons, hours);
    arena_reset(&b.arena);
    journal_close(&b.journal, false);
    year_close(&b.year);
    return EXIT_SUCCESS;
}
