/* zhurnalctl school list, and the queries about schools that the other commands need. */
#include "base/civil_day.h"
#include "base/time_units.h"
#include "base/zone_text.h"
#include "cli/client/school_names.h"
#include "cli/common/json_out.h"
#include "cli/common/table.h"
#include "cli/setup/school/school.h"
#include "proto/short_names.h"
#include "proto/words/school_history.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

int school_need_level(const struct district_directory *district, uint32_t needed, const char *what)
{
    const uint32_t level = leader_group(&district->cluster)->level;
    if (level < needed) {
        say("a school can %s from feature level %" PRIu32 " on, and the cluster has level %" PRIu32
            ". Upgrade all nodes, and run zhurnalctl level raise",
            what, needed, level);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

int school_get(const struct district_directory *district, uint64_t id, struct rpc_answer *answer)
{
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    request.school = id;
    request.min_index = leader_group(&district->cluster)->committed_index;
    return school_call(district, "auditor", &request.base, GRPC_OK, answer);
}

int school_get_zone(const struct district_directory *district, uint64_t id, int32_t *minutes)
{
    struct rpc_answer answer;
    int code = school_get(district, id, &answer);
    if (code == EXIT_OK) {
        *minutes = school_history_offset(school_history_of((const void *)answer.message),
            leader_group(&district->cluster)->clock_ms);
        rpc_answer_deinit(&answer);
    }
    return code;
}

int school_list_one(struct district_directory *district, uint64_t school, struct rpc_answer *answer,
    const Zhurnal__V1__ListedSchool **listed)
{
    int code = school_list_all(district, answer);
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__ListSchoolsResponse *all = (const void *)answer->message;
    for (size_t i = 0; i < all->n_schools; i++) {
        if (all->schools[i]->school == school) {
            *listed = all->schools[i];
            return EXIT_OK;
        }
    }
    rpc_answer_deinit(answer);
    say("there is no school %" PRIu64 ": zhurnalctl school list shows the numbers", school);
    return EXIT_REFUSED;
}

int school_list_all(struct district_directory *district, struct rpc_answer *answer)
{
    struct leader_search *cluster = &district->cluster;
    Zhurnal__V1__ListSchoolsRequest request = ZHURNAL__V1__LIST_SCHOOLS_REQUEST__INIT;
    request.min_index = leader_group(cluster)->committed_index;
    cluster->session.current = cluster->leader;
    if (session_call(&cluster->session, &request.base, answer) != GRPC_OK) {
        int code = say_failure(answer->code, answer->sentence);
        rpc_answer_deinit(answer);
        return code;
    }
    return EXIT_OK;
}

const char *school_address(
    const struct district_directory *district, uint64_t school, char address[SCHOOL_ADDRESS_SIZE])
{
    const struct paired_machine *portal = district_portal(district, school);
    if (portal != NULL && portal->school != 0) {
        (void)snprintf(address, SCHOOL_ADDRESS_SIZE, "https://%s/", portal->site);
    } else if (portal != NULL) {
        (void)snprintf(
            address, SCHOOL_ADDRESS_SIZE, "https://%s/s/%" PRIu64 "/", portal->site, school);
    }
    return portal != NULL ? address : NULL;
}

int school_list_heads(
    const struct district_directory *district, uint64_t school, struct rpc_answer *answer)
{
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    request.school = school;
    request.min_index = leader_group(&district->cluster)->committed_index;
    request.role = ZHURNAL__V1__ROLE__ROLE_HEAD;
    return school_call(district, "auditor", &request.base, GRPC_NOT_FOUND, answer);
}

static bool is_lasting_head(const Zhurnal__V1__Person *person)
{
    for (size_t i = 0; i < person->n_grants; i++) {
        if (person->grants[i]->role == ZHURNAL__V1__ROLE__ROLE_HEAD &&
            person->grants[i]->to_day == 0) {
            return true;
        }
    }
    return false;
}

const Zhurnal__V1__Person *school_head_among(const struct rpc_answer *heads, uint64_t wanted)
{
    const Zhurnal__V1__ListPersonsResponse *list = (const void *)heads->message;
    const Zhurnal__V1__Person *best = NULL;
    for (size_t i = 0; heads->code == GRPC_OK && i < list->n_persons; i++) {
        const Zhurnal__V1__Person *person = list->persons[i];
        if (person->person == wanted) {
            return person;
        }
        best = best == NULL || (!is_lasting_head(best) && is_lasting_head(person)) ? person : best;
    }
    return best;
}

/* Today's heads and acting heads. `names` and `ids` are lists separated by commas. */
struct listed_heads {
    char names[SCHOOL_TEXT_SIZE]; /* Empty: no name is known. */
    char ids[SCHOOL_TEXT_SIZE];
    json_t *json_ids;
};

static int read_heads(
    const struct district_directory *district, uint64_t school, struct listed_heads *out)
{
    char *names = out->names;
    struct rpc_answer answer;
    int code = school_list_heads(district, school, &answer);
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__ListPersonsResponse *heads = (const void *)answer.message;
    for (size_t i = 0; answer.code == GRPC_OK && i < heads->n_persons; i++) {
        const Zhurnal__V1__Person *p = heads->persons[i];
        const char *const words[] = {p->surname, p->given_name, p->patronymic};
        const char *gap = ", ";
        const size_t end = strlen(out->ids);
        (void)snprintf(
            out->ids + end, sizeof out->ids - end, "%s%" PRIu64, i > 0 ? gap : "", p->person);
        (void)json_array_append_new(out->json_ids, json_out_decimal(p->person));
        for (size_t k = 0; k < SCHOOL_HEAD_NAMES; k++) {
            const size_t used = strlen(names);
            if (words[k][0] != '\0') {
                (void)snprintf(
                    names + used, SCHOOL_TEXT_SIZE - used, "%s%s", used > 0 ? gap : "", words[k]);
                gap = " ";
            }
        }
    }
    rpc_answer_deinit(&answer);
    return EXIT_OK;
}

/* Replaces tabs, because a tab would begin the next cell. */
static const char *as_cell(char *text)
{
    for (char *tab = strchr(text, '\t'); tab != NULL; tab = strchr(tab, '\t')) {
        *tab = ' ';
    }
    return text[0] != '\0' ? text : "-";
}

/* Today's zone, and the names and zones of later days. */
struct outlook {
    int32_t minutes;
    json_t *planned;
    char text[4 * SCHOOL_TEXT_SIZE];
};

static bool is_planned(const struct outlook *outlook, const json_t *change)
{
    for (size_t i = 0; i < json_array_size(outlook->planned); i++) {
        if (json_equal(json_array_get(outlook->planned, i), change)) {
            return true;
        }
    }
    return false;
}

/* Takes ownership of value. A change that was undone and recorded again is listed once. */
static void add_planned(
    struct outlook *out, uint32_t day, const char *text, const char *key, json_t *value)
{
    char date[CIVIL_DAY_TEXT_SIZE];
    json_t *change = json_pack("{ss so}", "from", civil_day_text(day, date), key, value);
    if (!is_planned(out, change)) {
        const size_t used = strlen(out->text);
        (void)snprintf(out->text + used, sizeof out->text - used, "%s%s: %s", used > 0 ? "; " : "",
            date, text);
        (void)json_array_append(out->planned, change);
    }
    json_decref(change);
}

static void list_planned(
    struct school_history history, uint32_t today, int64_t now_ms, struct outlook *out)
{
    char zone[ZONE_TEXT_SIZE];
    out->minutes = school_history_offset(history, now_ms);
    for (size_t i = 0; i < history.count; i++) {
        const Zhurnal__V1__Event *event = history.facts[i]->event;
        if (event->kind_case == KIND(SCHOOL_RENAMED) && event->day > today) {
            const char *name = school_history_name(history, event->day);
            if (strcmp(name, school_history_name(history, event->day - 1)) != 0) {
                add_planned(out, event->day, name, "name", json_out_text(name));
            }
        } else if (event->kind_case == KIND(UTC_OFFSET_SET) &&
            event->utc_offset_set->from_ms > now_ms) {
            const int64_t from_ms = event->utc_offset_set->from_ms;
            const int32_t minutes = school_history_offset(history, from_ms);
            if (minutes != school_history_offset(history, from_ms - 1)) {
                add_planned(out,
                    civil_day_of_number((from_ms / MS_IN_MINUTE + minutes) / MINUTES_IN_DAY),
                    zone_text(minutes, zone), "utcOffsetMinutes", json_integer(minutes));
            }
        }
    }
}

static int show(const struct district_directory *district, const Zhurnal__V1__ListedSchool *listed,
    struct cli_table *table)
{
    char place[SCHOOL_ADDRESS_SIZE], date[CIVIL_DAY_TEXT_SIZE], zone[ZONE_TEXT_SIZE];
    struct listed_heads heads = {.json_ids = json_array()};
    struct rpc_answer answer;
    int code = read_heads(district, listed->school, &heads);
    code = code == EXIT_OK ? school_get(district, listed->school, &answer) : code;
    if (code != EXIT_OK) {
        json_decref(heads.json_ids);
        return code;
    }
    struct outlook outlook = {.planned = json_array()};
    list_planned(school_history_of((const void *)answer.message), listed->today,
        leader_group(&district->cluster)->clock_ms, &outlook);
    rpc_answer_deinit(&answer);
    /* Portals serve only the schools that were added by school add. */
    const char *address = district_has_school(district, listed->school)
        ? school_address(district, listed->school, place)
        : NULL;
    const char *day = listed->closed_day != 0 ? civil_day_text(listed->closed_day, date) : NULL;
    if (district->context.json) {
        return json_out_print(json_pack("{so so ss* so* sb ss* so* so* si so so}", "school",
            json_out_decimal(listed->school), "name", json_out_text(listed->name), "address",
            address, "head", heads.names[0] != '\0' ? json_out_text(heads.names) : NULL, "closed",
            listed->closed, "closedDay", day, "closedReason",
            day != NULL ? json_out_text(listed->closed_reason) : NULL, "department",
            listed->department ? json_true() : NULL, "utcOffsetMinutes", outlook.minutes, "planned",
            outlook.planned, "headIds", heads.json_ids));
    }
    table_add(table, "%" PRIu64 "\t%s%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s", listed->school,
        as_cell(listed->name), listed->department ? " (the department)" : "",
        address != NULL ? address : "-", as_cell(heads.names), day != NULL ? day : "-",
        as_cell(listed->closed_reason), zone_text(outlook.minutes, zone), as_cell(outlook.text),
        as_cell(heads.ids));
    json_decref(heads.json_ids);
    json_decref(outlook.planned);
    return EXIT_OK;
}

int school_list(struct district_directory *district)
{
    struct rpc_answer answer;
    struct cli_table table;
    int code = school_list_all(district, &answer);
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__ListSchoolsResponse *all = (const void *)answer.message;
    table_init(&table, ">school\tname\taddress\thead\tclosed from\twhy\tzone\tplanned\thead's id");
    for (size_t i = 0; i < all->n_schools && code == EXIT_OK; i++) {
        code = show(district, all->schools[i], &table);
    }
    if (code == EXIT_OK && !district->context.json) {
        if (all->n_schools == 0) {
            printf("There is no school yet. To add one: zhurnalctl school add\n");
        } else if (table_write(&table, stdout) == STATUS_NO_MEMORY) {
            say("out of memory");
            code = EXIT_REFUSED;
        }
    }
    table_deinit(&table);
    rpc_answer_deinit(&answer);
    return code;
}

static int show_names(const struct school_names *names, bool json)
{
    struct cli_table table;
    int code = EXIT_OK;
    table_init(&table, ">school\tname");
    for (size_t i = 0; i < names->count && code == EXIT_OK; i++) {
        const Zhurnal__V1__ListedSchool *listed = names->at[i];
        if (json) {
            code =
                json_out_print(json_pack("{so so sb}", "school", json_out_decimal(listed->school),
                    "name", json_out_text(listed->name), "closed", listed->closed));
        } else {
            table_add(&table, "%" PRIu64 "\t%s", listed->school, as_cell(listed->name));
        }
    }
    if (!json && table_write(&table, stdout) == STATUS_NO_MEMORY) {
        say("out of memory");
        code = EXIT_REFUSED;
    }
    table_deinit(&table);
    return code;
}

int school_list_names(const struct context *context)
{
    struct cli_session session;
    struct school_names names;
    int code = session_open(&session, context);
    if (code != EXIT_OK) {
        return code;
    }
    code = school_names_read(&names, &session)
        ? show_names(&names, context->json)
        : say_failure(names.answer.code, names.answer.sentence);
    school_names_free(&names);
    session_close(&session);
    return code;
}
