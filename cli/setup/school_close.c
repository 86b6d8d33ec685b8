/* zhurnalctl school close and school reopen. They ask the cluster alone what holds, so any copy of
 * the district's directory will do. */
#include "base/civil_day.h"
#include "base/wall_clock.h"
#include "cli/common/json_out.h"
#include "cli/common/text.h"
#include "cli/setup/school.h"
#include "journal/entry/kind.h"
#include "proto/codec/draft_builder.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { LEVEL_OF_CLOSING = 11 };

/* A repetition on a later day must not move a closing whose day has come. */
static uint32_t choose_day(const Zhurnal__V1__ListedSchool *listed, uint32_t given)
{
    return given != 0 ? given : listed->closed ? listed->closed_day : listed->today;
}

static int record(
    const struct district_directory *district, const struct school_closing *wish, uint32_t day)
{
    Zhurnal__V1__SchoolClosed closed = ZHURNAL__V1__SCHOOL_CLOSED__INIT;
    Zhurnal__V1__SchoolReopened reopened = ZHURNAL__V1__SCHOOL_REOPENED__INIT;
    struct draft_builder builder;
    draft_builder_init(&builder, wish->school);
    uuid7(wall_clock_ms(), builder.id);
    builder.event.day = day;
    if (wish->reason != NULL) {
        closed.reason = (char *)wish->reason;
        builder.event.kind_case = KIND(SCHOOL_CLOSED);
        builder.event.school_closed = &closed;
    } else {
        builder.event.kind_case = KIND(SCHOOL_REOPENED);
        builder.event.school_reopened = &reopened;
    }
    return school_append(district, "founder", &builder.request, GRPC_OK);
}

static int report(const struct district_directory *district,
    const Zhurnal__V1__ListedSchool *listed, uint32_t day, bool is_changed)
{
    char date[CIVIL_DAY_TEXT_SIZE];
    const bool is_closed = day != 0 && day <= listed->today;
    if (district->context.json) {
        return json_out_print(json_pack("{so sb ss* sb}", "school",
            json_out_decimal(listed->school), "closed", is_closed, "closedDay",
            day != 0 ? civil_day_text(day, date) : NULL, "changed", is_changed));
    }
    printf("School %" PRIu64 ", «", listed->school);
    text_write(listed->name, strlen(listed->name), stdout);
    if (day == 0) {
        printf("», is open%s.\n", is_changed ? " again" : " already");
        return EXIT_OK;
    }
    printf("», %s %s. It takes no lessons of later days.\n"
           "Its address still works. To undo this: zhurnalctl school reopen --school %" PRIu64 "\n",
        is_closed ? "is closed since" : "closes on", civil_day_text(day, date), listed->school);
    return EXIT_OK;
}

static int settle(const struct district_directory *district, const struct school_closing *wish,
    const Zhurnal__V1__ListedSchool *listed)
{
    const bool closes = wish->reason != NULL;
    const uint32_t day = closes ? choose_day(listed, wish->day) : 0;
    const bool is_changed =
        day != listed->closed_day || (closes && strcmp(wish->reason, listed->closed_reason) != 0);
    int code = is_changed ? record(district, wish, closes ? day : listed->today) : EXIT_OK;
    return code == EXIT_OK ? report(district, listed, day, is_changed) : code;
}

int school_close(struct district_directory *district, const struct school_closing *wish)
{
    const uint32_t level = leader_group(&district->cluster)->level;
    if (wish->reason != NULL && level < LEVEL_OF_CLOSING) {
        say("a school can be closed from feature level %d on, and the cluster has level %" PRIu32
            ". Upgrade all nodes, and run zhurnalctl level raise",
            LEVEL_OF_CLOSING, level);
        return EXIT_REFUSED;
    }
    struct rpc_answer answer;
    int code = school_list_all(district, &answer);
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__ListSchoolsResponse *all = (const void *)answer.message;
    const Zhurnal__V1__ListedSchool *listed = NULL;
    for (size_t i = 0; i < all->n_schools; i++) {
        listed = all->schools[i]->school == wish->school ? all->schools[i] : listed;
    }
    if (listed == NULL) {
        say("there is no school %" PRIu64 ": zhurnalctl school list shows the numbers",
            wish->school);
    }
    code = listed != NULL ? settle(district, wish, listed) : EXIT_REFUSED;
    rpc_answer_deinit(&answer);
    return code;
}
