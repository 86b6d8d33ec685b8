#include "cli/client/revoked_nodes.h"

#include "cli/common/options.h"

/* A command opens many sessions, but asks the nodes only once. */
static struct {
    uint64_t asked_epoch;
    bool is_open, is_explained;
    enum way_back_use use;
} way_back;

void revoked_nodes_allow(enum way_back_use use)
{
    way_back.use = use;
}

bool revoked_nodes_only_read(void)
{
    return way_back.is_open && way_back.use != WAY_BACK_TO_STAY;
}

static bool has_revoked_in_epoch(const struct signed_settings *settings)
{
    for (size_t i = 0; settings != NULL && i < signed_settings_count(settings); i++) {
        if (signed_settings_at(settings, i)->epoch != 0 &&
            !signed_settings_ignore(settings, signed_settings_at(settings, i))) {
            return true;
        }
    }
    return false;
}

static void check_way_back(const struct context *context, uint64_t epoch)
{
    struct context of_directory = *context;
    of_directory.endpoint_count = 0;
    way_back.asked_epoch = epoch; /* Keeps the sessions below from calling this function again. */
    way_back.is_open = false;
    way_back.is_explained = true; /* Keeps those sessions from printing the warning. */
    way_back.is_open = options_from_directory(&of_directory) && of_directory.endpoint_count > 0 &&
        session_find_living(context, epoch).epoch == 0 &&
        session_find_living(&of_directory, epoch).epoch == 0;
    way_back.is_explained = false;
}

void revoked_nodes_prepare(const struct cli_session *session)
{
    if (way_back.use != WAY_BACK_NONE && session->context->own_endpoints &&
        has_revoked_in_epoch(session->settings) &&
        way_back.asked_epoch != signed_settings_lineage(session->settings)->epoch) {
        check_way_back(session->context, signed_settings_lineage(session->settings)->epoch);
    }
}

bool revoked_nodes_refuse(const struct cli_session *session, const struct identity *server)
{
    const struct signed_setting *item = session->settings != NULL
        ? signed_settings_revocation(session->settings, server->kind, server->name)
        : NULL;
    if (item == NULL || item->epoch == 0) {
        return item != NULL;
    }
    const bool is_admitted = way_back.is_open &&
        way_back.asked_epoch == signed_settings_lineage(session->settings)->epoch;
    if (!way_back.is_explained) {
        way_back.is_explained = true;
        say("setup has marked node %s as lost after a restore or a recovery. %s", server->name,
            is_admitted
                ? "No node of that cluster answers, so this command assumes that it was a rehearsal"
                : "If that was a rehearsal, stop its nodes, and name the real ones: zhurnalctl "
                  "setup --endpoint HOST:PORT");
    }
    return !is_admitted;
}
