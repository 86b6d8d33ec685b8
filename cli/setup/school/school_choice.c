/* Decides which school `school add` refers to. If the command is repeated with other facts, it must
 * neither ignore them nor make a second school. */
#include "base/zone_text.h"
#include "cli/setup/school/school.h"
#include "proto/words/collate.h"
#include "proto/words/school_history.h"

#include <inttypes.h>
#include <stdlib.h>

#define BY_CHANGE "zhurnalctl school change --school %" PRIu64

/* Finds a school by `id` or, if that is 0, by today's name. Returns NULL if there is none. */
static const Zhurnal__V1__ListedSchool *find_listed(
    const Zhurnal__V1__ListSchoolsResponse *all, uint64_t id, const char *name)
{
    for (size_t i = 0; i < all->n_schools; i++) {
        const Zhurnal__V1__ListedSchool *listed = all->schools[i];
        if (id != 0 ? listed->school == id : strcmp(listed->name, name) == 0) {
            return listed;
        }
    }
    return NULL;
}

/* Returns the first number in a name such as «Школа № 12», or 0 if there is none. */
static uint64_t number_in(const char *name)
{
    enum { DECIMAL = 10, DIGITS_MAX = 6 };
    const char *digits = name + strcspn(name, "0123456789");
    return strspn(digits, "0123456789") <= DIGITS_MAX ? strtoull(digits, NULL, DECIMAL) : 0;
}

/* ---- the same school under another name ---- */

static int bears_name(
    const struct district_directory *district, uint64_t id, const char *name, bool *does)
{
    struct rpc_answer answer;
    int code = school_get(district, id, &answer);
    if (code != EXIT_OK) {
        return code;
    }
    const struct school_history history = school_history_of((const void *)answer.message);
    *does = collate_is_alike(school_history_name(history, 0), name);
    for (size_t i = 0; i < history.count && !*does; i++) {
        const Zhurnal__V1__Event *event = history.facts[i]->event;
        *does = event != NULL && event->kind_case == ZHURNAL__V1__EVENT__KIND_SCHOOL_RENAMED &&
            collate_is_alike(event->school_renamed->name, name);
    }
    rpc_answer_deinit(&answer);
    return EXIT_OK;
}

static int has_head(
    struct district_directory *district, uint64_t id, const struct school_facts *facts, bool *does)
{
    struct new_head named = {0};
    struct rpc_answer answer;
    int code = school_find_head(district, id, facts, &named);
    code = code == EXIT_OK ? school_list_heads(district, id, &answer) : code;
    if (code == EXIT_OK) {
        const Zhurnal__V1__Person *head = school_head_among(&answer, named.id);
        *does = head != NULL && head->person == named.id;
        rpc_answer_deinit(&answer);
    }
    return code;
}

/* Sets *is if school `id` has the given name on some day, or if `id` is the number in that name and
 * the school has the given head. */
static int is_meant(
    struct district_directory *district, uint64_t id, const struct school_facts *facts, bool *is)
{
    int code = bears_name(district, id, facts->name, is);
    return code == EXIT_OK && !*is && number_in(facts->name) == id && facts->head[0][0] != '\0'
        ? has_head(district, id, facts, is)
        : code;
}

/* ---- what the journal has already ---- */

static int compare(const struct district_directory *district,
    const Zhurnal__V1__ListedSchool *listed, const struct school_facts *facts)
{
    const uint64_t id = listed->school;
    char zone[ZONE_TEXT_SIZE];
    int32_t minutes = 0;
    if (facts->name[0] != '\0' && strcmp(listed->name, facts->name) != 0) {
        say("school %" PRIu64 " is «%s» already, not «%s». Give a new school another number by "
            "--school. To rename this one: " BY_CHANGE " --name NAME",
            id, listed->name, facts->name, id);
        return EXIT_REFUSED;
    }
    int code = facts->has_zone ? school_get_zone(district, id, &minutes) : EXIT_OK;
    if (code == EXIT_OK && facts->has_zone && minutes != facts->utc_offset_minutes) {
        say("school %" PRIu64 " has the zone %s already, and this command does not change it. To "
            "correct it: " BY_CHANGE " --zone ZONE",
            id, zone_text(minutes, zone), id);
        return EXIT_REFUSED;
    }
    return code;
}

/* Returns the number in the school's name or, if that is taken, the lowest free one. */
static uint64_t free_number(const Zhurnal__V1__ListSchoolsResponse *all, const char *name)
{
    uint64_t id = number_in(name);
    for (uint64_t next = 1; id == 0 || find_listed(all, id, "") != NULL; next++) {
        id = next;
    }
    return id;
}

int school_choose(struct district_directory *district, const struct school_facts *facts,
    uint64_t *id, bool *is_registered)
{
    struct rpc_answer answer;
    int code = school_list_all(district, &answer);
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__ListSchoolsResponse *all = (const void *)answer.message;
    const Zhurnal__V1__ListedSchool *listed = find_listed(all, *id, facts->name);
    for (size_t i = 0; *id == 0 && listed == NULL && i < all->n_schools && code == EXIT_OK; i++) {
        bool is = false;
        code = is_meant(district, all->schools[i]->school, facts, &is);
        listed = is ? all->schools[i] : NULL;
    }
    code = code == EXIT_OK && listed != NULL ? compare(district, listed, facts) : code;
    *is_registered = listed != NULL;
    *id = listed != NULL ? listed->school : *id != 0 ? *id : free_number(all, facts->name);
    rpc_answer_deinit(&answer);
    return code;
}
