/* A copy of the district's directory may be years old. The cluster updates it, except for its
 * private keys. These functions refuse a copy that would hand out a key that is no longer used. */
#include "base/wall_clock.h"
#include "cli/setup/school/school.h"
#include "rpc/cluster/health/served.h"

#include <inttypes.h>

/* ---- the key for checkpoints ---- */

static bool is_unknown(const struct note_keys *known, const Zhurnal__V1__StatusResponse *status)
{
    struct note_key key;
    return status != NULL && status->log_key[0] != '\0' &&
        note_key_parse(bytes_of_text(status->log_key), &key, NULL) == STATUS_OK &&
        log_key_place(known, &key) == known->count;
}

/* Refuses a directory that lacks a node's key for checkpoints. It asks all members: nodes do not
 * pass this key on, so the leader may lack the newest one. */
static int check_log_key(struct district_directory *district)
{
    const Zhurnal__V1__GroupStatus *group = leader_group(&district->cluster);
    struct note_keys known = {0};
    struct error err;
    int status = log_key_read_public(district->context.tls, &known, &err);
    if (status != STATUS_OK && status != STATUS_NOT_FOUND) {
        return say_error(&err);
    }
    bool is_old = is_unknown(&known, district->cluster.status);
    for (size_t i = 0; group != NULL && i < group->n_members && !is_old; i++) {
        const Zhurnal__V1__MemberStatus *member = group->members[i];
        struct rpc_answer answer;
        if (member->node != group->leader && member->unreachable[0] == '\0') {
            is_old = is_unknown(&known, leader_ask(&district->cluster, member->address, &answer));
            rpc_answer_deinit(&answer);
        }
    }
    if (is_old) {
        say("%s is an old copy: the nodes sign checkpoints with a newer key. Take " LOG_KEY_FILE
            " and " LOG_KEY_PUBLIC_FILE " from the newest copy, or make another key by zhurnalctl "
            "cert log-key --new. The codes are still valid",
            district->context.tls);
    }
    return is_old ? EXIT_REFUSED : EXIT_OK;
}

/* ---- the keys of the passwords ---- */

static bool reports_wrong_key(const Zhurnal__V1__PortalReport *report, uint64_t school)
{
    for (size_t i = 0; report != NULL && i < report->n_schools; i++) {
        if (report->schools[i]->school == school) {
            return report->schools[i]->fault == ZHURNAL__V1__PORTAL_FAULT__PORTAL_FAULT_WRONG_KEY;
        }
    }
    return false;
}

/* If no portal has the school's key either, that key is lost, and a new one is needed. A portal is
 * assumed to have the key until it reports otherwise: its report may be older than the school, or
 * may never have reached this leader. */
static bool may_portal_have_key(const struct district_directory *district, uint64_t school)
{
    static struct served served;
    struct health_node leader = {.status = district->cluster.status};
    served_find(&served, &leader, 1, wall_clock_ms());
    for (size_t i = 0; i < served.count; i++) {
        const struct served_portal *portal = &served.portals[i];
        if (served_next_school(portal, school - 1) == school &&
            signed_settings_revocation(
                district->settings.settings, IDENTITY_FRONTEND, portal->name) == NULL &&
            !district_portal_is_stranger(district, portal->name) &&
            !reports_wrong_key(portal->report, school)) {
            return true;
        }
    }
    return false;
}

int old_copy_check_school(struct district_directory *district, uint64_t school)
{
    char name[DISTRICT_FILE_NAME_SIZE];
    enum key_fit key = KEY_FIT_UNUSED;
    int code = school_check_key(district, school, &key);
    /* Skip this during a move to a new CA, which may reset all passwords: takeover_end() checks. */
    if (key == KEY_FIT_FAILS && may_portal_have_key(district, school) &&
        !district_has(district, TAKEOVER_FORMER)) {
        say("%s is an old copy: its key matches no password of school %" PRIu64
            ". Take %s or portal.key from the newest copy, or from /etc/zhurnal/portal on a portal "
            "for all schools. If the key is lost, and its portals too, first end these by "
            "zhurnalctl portal remove. " OLD_COPY_AFTER_RESTORE,
            district->context.tls, school, district_older_key(school, name));
        return EXIT_REFUSED;
    }
    return code;
}

int old_copy_name_wrong_keys(struct district_directory *district, bool *all_fit)
{
    int code = EXIT_OK;
    for (uint64_t id = 0; code == EXIT_OK && (id = district_next_school(district, id)) != 0;) {
        enum key_fit key = KEY_FIT_UNUSED;
        code = school_check_key(district, id, &key);
        if (key == KEY_FIT_FAILS) {
            say("the key in %s matches no password of school %" PRIu64
                ", so nobody can sign in there",
                district->context.tls, id);
            *all_fit = false;
        }
    }
    return code;
}

int old_copy_check_plan(struct district_directory *district, bool has_portal, uint64_t school)
{
    int code = district_await_leader(district);
    code = code == EXIT_OK ? check_log_key(district) : code;
    for (uint64_t id = 0;
         code == EXIT_OK && has_portal && (id = district_next_school(district, id)) != 0;) {
        code = school == 0 || school == id ? old_copy_check_school(district, id) : EXIT_OK;
    }
    return code;
}

int old_copy_catch_up(struct district_directory *district)
{
    int code = EXIT_OK;
    for (uint64_t id = 0; code == EXIT_OK && (id = district_next_school(district, id)) != 0;) {
        code = school_make_caller(district, id);
    }
    return code;
}
