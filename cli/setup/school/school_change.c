/* zhurnalctl school change. It reads the current state only from the cluster, so any copy of the
 * district's directory will do. */
#include "base/civil_day.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "base/zone_text.h"
#include "cli/common/json_out.h"
#include "cli/common/text.h"
#include "cli/setup/school/school.h"
#include "journal/rules/change_day.h"
#include "journal/rules/validator.h"
#include "proto/codec/draft_builder.h"
#include "proto/feature_levels.h"
#include "proto/short_names.h"
#include "proto/words/school_history.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum {
    /* How far ahead a new time zone begins: the journal refuses one that begins in the past. */
    ZONE_LEAD_MS = 5000,
    ZONES_MAX = 64,
};

struct change {
    const struct school_changing *wish;
    struct school_history history;
    uint32_t today, from_day;
    int64_t now_ms; /* The current time by the cluster's clock. */
    bool renames;
    /* The moments from which the zone is to be recorded. */
    int64_t zones_ms[ZONES_MAX];
    size_t zone_count;
};

/* ---- what differs from the wish ---- */

/* Returns whether fact i gives the school another name from a later day on. */
static bool is_other_later_name(const struct change *c, size_t i)
{
    const Zhurnal__V1__Event *event = c->history.facts[i]->event;
    return event->kind_case == KIND(SCHOOL_RENAMED) && event->day > c->from_day &&
        school_history_name(c->history, event->day) == event->school_renamed->name &&
        strcmp(event->school_renamed->name, c->wish->name) != 0;
}

static bool needs_name(const struct change *c)
{
    bool differs = strcmp(school_history_name(c->history, c->from_day), c->wish->name) != 0;
    for (size_t i = 0; !differs && i < c->history.count; i++) {
        differs = is_other_later_name(c, i);
    }
    return differs;
}

/* Returns when the day has begun in both the old and the new zone. So the change neither cuts short
 * the day before, nor brings it back. */
static int64_t zone_begins_ms(const struct change *c, int64_t day_number)
{
    const int32_t wished = c->wish->utc_offset_minutes;
    const int64_t wished_ms = day_number * MS_IN_DAY - (int64_t)wished * MS_IN_MINUTE;
    const int32_t former = school_history_offset(c->history, wished_ms);
    return wished_ms + (former < wished ? (int64_t)wished - former : 0) * MS_IN_MINUTE;
}

/* Plans a zone event for at_ms, unless none is needed. Returns false if the list is full. */
static bool need_zone_at(struct change *c, int64_t at_ms)
{
    bool is_settled = school_history_offset(c->history, at_ms) == c->wish->utc_offset_minutes;
    for (size_t i = 0; i < c->zone_count; i++) {
        is_settled = is_settled || c->zones_ms[i] == at_ms;
    }
    if (is_settled || c->zone_count == ZONES_MAX) {
        return is_settled;
    }
    c->zones_ms[c->zone_count++] = at_ms;
    return true;
}

/* Plans the new time zone, and overrides later zone changes, which would end it. A past day is
 * accepted only if nothing changes: the zone must have been in force since that day's end. */
static int plan_zone(struct change *c)
{
    const bool is_past = c->from_day < c->today;
    int64_t from_ms = zone_begins_ms(c, civil_day_number(c->from_day) + (is_past ? 1 : 0));
    if (!is_past && from_ms < c->now_ms + ZONE_LEAD_MS) {
        from_ms = c->now_ms + ZONE_LEAD_MS;
    }
    bool fits = need_zone_at(c, from_ms);
    for (size_t i = 0; fits && i < c->history.count; i++) {
        const Zhurnal__V1__Event *event = c->history.facts[i]->event;
        if (event->kind_case == KIND(UTC_OFFSET_SET) && event->utc_offset_set->from_ms > from_ms) {
            fits = need_zone_at(c, event->utc_offset_set->from_ms);
        }
    }
    if (is_past && c->zone_count > 0) {
        say("a zone cannot change for past days, whose entries were validated with the former "
            "zone. Nothing is changed. Give --zone in a command without --from");
        return EXIT_REFUSED;
    }
    if (!fits) {
        say("too many changes of the zone are recorded for later days: begin with a later --from");
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

/* ---- the entry ---- */

static int record(const struct district_directory *district, const struct change *c)
{
    Zhurnal__V1__SchoolRenamed renamed = ZHURNAL__V1__SCHOOL_RENAMED__INIT;
    Zhurnal__V1__UtcOffsetSet zones[ZONES_MAX];
    Zhurnal__V1__Event events[ZONES_MAX];
    Zhurnal__V1__Event *list[ZONES_MAX + 1];
    struct draft_builder builder;
    size_t count = 0;
    draft_builder_init(&builder, c->wish->school);
    uuid7(wall_clock_ms(), builder.id);
    if (c->renames) {
        renamed.name = (char *)c->wish->name;
        builder.event.day = c->from_day;
        builder.event.kind_case = KIND(SCHOOL_RENAMED);
        builder.event.school_renamed = &renamed;
        list[count++] = &builder.event;
    }
    for (size_t i = 0; i < c->zone_count; i++) {
        zhurnal__v1__utc_offset_set__init(&zones[i]);
        zones[i].from_ms = c->zones_ms[i];
        zones[i].minutes = c->wish->utc_offset_minutes;
        zhurnal__v1__event__init(&events[i]);
        events[i].day = c->from_day;
        events[i].kind_case = KIND(UTC_OFFSET_SET);
        events[i].utc_offset_set = &zones[i];
        list[count++] = &events[i];
    }
    builder.draft.events = list;
    builder.draft.n_events = count;
    int code = school_append(district, "founder", &builder.request, GRPC_OK);
    if (code == EXIT_OK && c->zone_count > 0 && c->zones_ms[0] == c->now_ms + ZONE_LEAD_MS) {
        uv_sleep(ZONE_LEAD_MS); /* Wait, so that the next command finds the zone in force. */
    }
    return code;
}

/* ---- the answer ---- */

static void print_name(const char *name, uint32_t day)
{
    char date[CIVIL_DAY_TEXT_SIZE];
    printf("«");
    text_write(name, strlen(name), stdout);
    printf("» from %s on.\n", civil_day_text(day, date));
}

static void print_names(const struct change *c)
{
    printf("School %" PRIu64 " is %snamed ", c->wish->school, c->renames ? "" : "already ");
    print_name(c->wish->name, c->from_day);
    const char *former = school_history_name(c->history, c->from_day);
    if (strcmp(former, c->wish->name) != 0) {
        printf("This replaces the name ");
        print_name(former, c->from_day);
    }
    for (size_t i = 0; i < c->history.count; i++) {
        const Zhurnal__V1__Event *event = c->history.facts[i]->event;
        if (is_other_later_name(c, i)) {
            printf("This cancels the name ");
            print_name(event->school_renamed->name, event->day);
        }
    }
    printf("Printouts of earlier days keep the name that the school had then.\n");
}

static void print_zone(const struct change *c)
{
    char date[CIVIL_DAY_TEXT_SIZE], zone[ZONE_TEXT_SIZE];
    printf("School %" PRIu64 " %shas the zone %s from %s on.\n", c->wish->school,
        c->zone_count > 0 ? "" : "already ", zone_text(c->wish->utc_offset_minutes, zone),
        civil_day_text(c->from_day, date));
    printf("Earlier entries keep their verdicts, and missed time limits stay missed.\n");
}

static int settle(const struct district_directory *district, struct change *c)
{
    char date[CIVIL_DAY_TEXT_SIZE];
    const struct school_changing *wish = c->wish;
    if (!change_day_is_near(c->from_day, c->today)) {
        say("--from is more than %d years from today: check its year. Nothing is changed",
            CHANGE_DAY_YEARS_MAX);
        return EXIT_REFUSED;
    }
    c->renames = wish->name != NULL && needs_name(c);
    int code = wish->has_zone ? plan_zone(c) : EXIT_OK;
    const bool is_changed = c->renames || c->zone_count > 0;
    code = code == EXIT_OK && is_changed ? record(district, c) : code;
    if (code != EXIT_OK) {
        return code;
    }
    if (district->context.json) {
        return json_out_print(json_pack("{so ss so* so* sb}", "school",
            json_out_decimal(wish->school), "from", civil_day_text(c->from_day, date), "name",
            wish->name != NULL ? json_out_text(wish->name) : NULL, "utcOffsetMinutes",
            wish->has_zone ? json_integer(wish->utc_offset_minutes) : NULL, "changed", is_changed));
    }
    if (wish->name != NULL) {
        print_names(c);
    }
    if (wish->has_zone) {
        print_zone(c);
    }
    return EXIT_OK;
}

/* Only prints a remark, because schools in two villages may have the same name. */
static void remark_on_namesakes(
    const Zhurnal__V1__ListSchoolsResponse *all, const struct school_changing *wish)
{
    for (size_t i = 0; wish->name != NULL && i < all->n_schools; i++) {
        if (all->schools[i]->school != wish->school &&
            school_has_name(all->schools[i], wish->name)) {
            say("school %" PRIu64 " has this name too, so families cannot tell them apart. To "
                "correct that, repeat the command with another name",
                all->schools[i]->school);
        }
    }
}

int school_change(struct district_directory *district, const struct school_changing *wish)
{
    const Zhurnal__V1__ListedSchool *listed;
    struct rpc_answer answer;
    int code = school_need_level(district, LEVEL_OF_SIGNATURES, "change its name or zone");
    code = code == EXIT_OK ? school_list_one(district, wish->school, &answer, &listed) : code;
    if (code != EXIT_OK) {
        return code;
    }
    struct change change = {.wish = wish,
        .today = listed->today,
        .from_day = wish->from_day != 0 ? wish->from_day : listed->today,
        .now_ms = leader_group(&district->cluster)->clock_ms};
    remark_on_namesakes((const void *)answer.message, wish);
    rpc_answer_deinit(&answer);
    code = school_get(district, wish->school, &answer);
    if (code == EXIT_OK) {
        change.history = school_history_of((const void *)answer.message);
        code = settle(district, &change);
        rpc_answer_deinit(&answer);
    }
    return code;
}
