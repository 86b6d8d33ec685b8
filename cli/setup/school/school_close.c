/* zhurnalctl school close and school reopen. They read the current state only from the cluster, so
 * any copy of the district's directory will do. */
#include "base/civil_day.h"
#include "base/wall_clock.h"
#include "cli/common/json_out.h"
#include "cli/common/text.h"
#include "cli/setup/school/school.h"
#include "journal/rules/validator.h"
#include "proto/codec/draft_builder.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

/* Repeating the command on a later day must not move a closing that is already in force. */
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
    printf("», %s %s. It accepts no lessons on later days.\n"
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
    const Zhurnal__V1__ListedSchool *listed;
    struct rpc_answer answer;
    int code = wish->reason != NULL ? school_need_level(district, LEVEL_OF_SECOND_YEAR, "be closed")
                                    : EXIT_OK;
    code = code == EXIT_OK ? school_list_one(district, wish->school, &answer, &listed) : code;
    if (code == EXIT_OK) {
        code = settle(district, wish, listed);
        rpc_answer_deinit(&answer);
    }
    return code;
}
