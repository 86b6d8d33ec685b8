#include "cli/setup/department_naming.h"

#include "base/time/wall_clock.h"
#include "cli/common/json_out.h"
#include "journal/entry/kind.h"
#include "proto/codec/draft_builder.h"
#include "proto/credentials/credential_entry.h"

#include <inttypes.h>
#include <stdio.h>

/* Lower numbers are left to the schools that have them in their names. */
enum { USUAL_NUMBER = 1000, LEVEL_OF_DEPARTMENT = 11 };

/* What the journal has before the command. */
struct found {
    uint64_t department; /* 0: there is none. */
    uint64_t named;      /* The school with the wanted number or, without one, name. 0: none. */
    uint64_t free_number;
};

static int look(
    struct district_directory *district, const struct school_wish *wish, struct found *found)
{
    struct rpc_answer answer;
    int code = district_complete(district);
    code = code == EXIT_OK ? district_connect(district) : code;
    code = code == EXIT_OK ? school_list_all(district, &answer) : code;
    if (code != EXIT_OK) {
        return code;
    }
    const Zhurnal__V1__ListSchoolsResponse *all = (const void *)answer.message;
    *found = (struct found){.free_number = USUAL_NUMBER};
    for (size_t i = 0; i < all->n_schools; i++) {
        const Zhurnal__V1__ListedSchool *listed = all->schools[i];
        const bool is_named = wish->school != 0
            ? listed->school == wish->school
            : wish->name != NULL && school_has_name(listed, wish->name);
        found->named = is_named ? listed->school : found->named;
        if (listed->department && (found->department == 0 || is_named)) {
            found->department = listed->school;
        }
        found->free_number += listed->school == found->free_number; /* The list ascends. */
    }
    rpc_answer_deinit(&answer);
    return EXIT_OK;
}

static int record(const struct district_directory *district, uint64_t school, bool is_named)
{
    Zhurnal__V1__DepartmentNamed named = ZHURNAL__V1__DEPARTMENT_NAMED__INIT;
    Zhurnal__V1__DepartmentWithdrawn withdrawn = ZHURNAL__V1__DEPARTMENT_WITHDRAWN__INIT;
    struct draft_builder builder;
    draft_builder_init(&builder, school);
    uuid7(wall_clock_ms(), builder.id);
    builder.event.day = credential_entry_day();
    if (is_named) {
        builder.event.kind_case = KIND(DEPARTMENT_NAMED);
        builder.event.department_named = &named;
    } else {
        builder.event.kind_case = KIND(DEPARTMENT_WITHDRAWN);
        builder.event.department_withdrawn = &withdrawn;
    }
    return school_append(district, "founder", &builder.request, GRPC_OK);
}

static int record_naming(const struct district_directory *district, uint64_t school)
{
    return record(district, school, true);
}

/* Sets wish->school. */
static int choose_school(
    const struct district_directory *district, const struct found *found, struct school_wish *wish)
{
    const uint32_t level = leader_group(&district->cluster)->level;
    const bool names_one = wish->school != 0 || wish->name != NULL;
    if (level < LEVEL_OF_DEPARTMENT) {
        say("a department needs feature level %d, and the cluster has level %" PRIu32
            ". Upgrade all nodes, and run zhurnalctl level raise",
            LEVEL_OF_DEPARTMENT, level);
        return EXIT_REFUSED;
    }
    if (found->department != 0 && names_one && found->named != found->department) {
        say("the district has a department already, under the number %" PRIu64
            ". To replace it, run zhurnalctl department withdraw first",
            found->department);
        return EXIT_REFUSED;
    }
    const uint64_t known = found->department != 0 ? found->department : found->named;
    if (known == 0 && (wish->name == NULL || wish->zone == NULL || wish->head == NULL)) {
        say("a new department needs --name, --zone and --head: see 'zhurnalctl department --help'");
        return EXIT_WRONG_USE;
    }
    wish->school = known != 0 ? known : wish->school != 0 ? wish->school : found->free_number;
    return EXIT_OK;
}

int department_add(const struct context *context, const struct school_wish *given)
{
    static struct district_directory district;
    struct school_wish wish = *given;
    struct found found = {0};
    int code = district_enter(&district, context, false);
    code = code == EXIT_OK ? look(&district, &wish, &found) : code;
    code = code == EXIT_OK ? choose_school(&district, &found, &wish) : code;
    district_leave(&district);
    wish.when_registered = found.department == 0 ? record_naming : NULL;
    code = code == EXIT_OK ? school_add(context, &wish) : code;
    if (code == EXIT_OK && !context->json) {
        printf("%s\n"
               "Give its head the address, the login and the code: no public list has them.\n"
               "She sees the table of all schools, and adds her colleagues under «Сотрудники».\n",
            found.department != 0 ? "This was the department already." : "This is the department.");
    }
    return code;
}

int department_withdraw(const struct context *context, uint64_t school)
{
    static struct district_directory district;
    struct found found = {0};
    int code = district_enter(&district, context, false);
    code =
        code == EXIT_OK ? look(&district, &(struct school_wish){.school = school}, &found) : code;
    const uint64_t id = school == 0 || school == found.department ? found.department : 0;
    code = code == EXIT_OK && id != 0 ? record(&district, id, false) : code;
    district_leave(&district);
    if (code != EXIT_OK) {
        return code;
    }
    if (context->json) {
        return json_out_print(json_pack(
            "{so* sb}", "school", id != 0 ? json_out_decimal(id) : NULL, "changed", id != 0));
    }
    if (id == 0) {
        printf("There is no %sdepartment, so nothing has changed.\n", school != 0 ? "such " : "");
    } else {
        printf("School %" PRIu64 " is the department no more, and stands in the public list.\n"
               "To close it: zhurnalctl school close --school %" PRIu64 " --why TEXT\n"
               "To undo this: zhurnalctl department add --school %" PRIu64 "\n",
            id, id, id);
    }
    return EXIT_OK;
}
