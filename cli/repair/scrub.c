/* zhurnalctl scrub: restarts the node of this machine if its log is due for a scrub. The scrub
 * itself is a part of the node's start (node/common/store_scrub.c). */
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "base/wall_clock.h"
#include "cli/common/json_out.h"
#include "cli/repair/scrub_turn.h"
#include "cli/watch/own_node.h"
#include "cli/watch/survey.h"
#include "journal/model/night.h"
#include "rpc/cluster/health/machine_name.h"

#include <inttypes.h>
#include <spawn.h>
#include <stdio.h>
#include <sys/wait.h>
#include <unistd.h>

enum { PAUSE_MS = 250, TURN_MAX_S = 3600, WAIT_MAX_S = 86400 };

static struct {
    const char *config, *restart;
    uint64_t turn_s, wait_s;
    bool no_wait, at_night;
} given = {.config = OWN_NODE_CONFIG,
    .restart = "systemctl try-restart zhurnald.service",
    .turn_s = 60,
    .wait_s = 1800};

/* The result of the last poll of the nodes. */
struct scene {
    struct context context;
    bool answers; /* This machine's node answers. If not, a poll updates only `why`. */
    uint64_t node, erasure_record, scrubbed;
    char name[MACHINE_NAME_SIZE];
    int64_t uptime_ms;
    bool is_night;
    struct error failure; /* Why the node's last scrub failed. */
    struct error why;     /* Why the node may not be restarted now, from scrub_turn_check(). */
    int64_t next_turn_ms;
};

static void note(struct scene *scene, const struct scrub_view *view)
{
    const int64_t turn_ms = (int64_t)given.turn_s * MS_IN_S;
    const Zhurnal__V1__StatusResponse *own = view->nodes[0].status;
    scene->node = own->node;
    (void)machine_name_of_node(own->n_groups > 0 ? own->groups[0] : NULL, own->node, scene->name);
    scene->uptime_ms = own->uptime_ms;
    scene->is_night = own->is_night;
    scene->erasure_record = scrub_turn_erasure_record(view);
    scene->scrubbed = own->erasure != NULL ? own->erasure->log_index : 0;
    (void)error_set(
        &scene->failure, STATUS_OK, "%s", own->erasure != NULL ? own->erasure->scrub_failure : "");
    scene->why.status = scrub_turn_check(view, turn_ms, &scene->why);
    scene->next_turn_ms = scrub_turn_next(view, turn_ms, view->ended_ms);
}

/* Asks all nodes for their status, and fills `scene`. Prints any error; returns an exit code. */
static int poll_nodes(struct scene *scene)
{
    static struct survey survey;
    static const struct survey_patience patience;
    const int64_t began_ms = wall_clock_ms();
    int code = survey_take(&survey, &scene->context, given.config, &patience);
    if (code != EXIT_OK) {
        return code;
    }
    const struct health_node *own = &survey.nodes[0];
    scene->answers = own->status != NULL && own->status->n_groups > 0;
    if (scene->answers) {
        note(scene,
            &(struct scrub_view){.nodes = survey.nodes,
                .count = survey.context.endpoint_count,
                .health = &survey.health,
                .began_ms = began_ms,
                .ended_ms = wall_clock_ms()});
    } else {
        (void)error_set(&scene->why, STATUS_UNAVAILABLE,
            "the node of this machine does not answer: %s", own->error);
    }
    survey_end(&survey);
    return EXIT_OK;
}

/* Whether a due scrub must wait for the night. A timer runs this command every hour, so after a
 * failed scrub it waits too: the node must be restarted only once in a night. */
static bool waits_for_night(const struct scene *scene)
{
    return given.at_night && scene->erasure_record > scene->scrubbed &&
        (!scene->is_night || (scene->failure.text[0] != '\0' && scene->uptime_ms < NIGHT_MS));
}

static bool is_due(const struct scene *scene)
{
    return scene->erasure_record > scene->scrubbed && !waits_for_night(scene);
}

/* Waits for this node's turn. Returns EXIT_OK if it may be restarted now, or needs no scrub. */
static int await_turn(struct scene *scene)
{
    const int64_t end_ms = (int64_t)steady_clock_ms() + (int64_t)given.wait_s * MS_IN_S;
    struct error said = {0};
    for (;;) {
        int code = poll_nodes(scene);
        if (code != EXIT_OK) {
            return code;
        }
        if (!scene->answers) {
            say("%s. A node scrubs its log when it starts", scene->why.text);
            return EXIT_UNREACHABLE;
        }
        if (!is_due(scene) || scene->why.status == STATUS_OK) {
            return EXIT_OK;
        }
        const int64_t now_ms = wall_clock_ms();
        const int64_t pause_ms = scene->next_turn_ms > now_ms ? scene->next_turn_ms - now_ms : 0;
        if ((int64_t)steady_clock_ms() + pause_ms > end_ms) {
            say("the node is due for a scrub, but is not restarted: %s. %s", scene->why.text,
                scene->why.status == STATUS_BUSY ? "Give it more time with --wait"
                                                 : "See zhurnalctl status");
            return EXIT_REFUSED;
        }
        if (strcmp(said.text, scene->why.text) != 0) {
            said = scene->why;
            say("the node is due for a scrub, but %s. The next check is in %" PRId64 " s",
                said.text, (pause_ms + MS_IN_S - 1) / MS_IN_S);
        }
        uv_sleep((unsigned)pause_ms + 1);
    }
}

/* The restart command prints to standard error, so that standard output has only the result. */
static bool run_restart(void)
{
    const char *argv[] = {"sh", "-c", given.restart, NULL};
    posix_spawn_file_actions_t actions;
    pid_t child;
    int result = 0;
    if (posix_spawn_file_actions_init(&actions) != 0) {
        return false;
    }
    const bool has_run =
        posix_spawn_file_actions_adddup2(&actions, STDERR_FILENO, STDOUT_FILENO) == 0 &&
        posix_spawn(&child, "/bin/sh", &actions, NULL, (char *const *)argv, environ) == 0 &&
        waitpid(child, &result, 0) == child;
    (void)posix_spawn_file_actions_destroy(&actions);
    return has_run && WIFEXITED(result) && WEXITSTATUS(result) == 0;
}

/* Waits until the node is back and scrubbed. The restart command may return before the node has
 * even stopped, so a reported failure counts only if the uptime shows a restart. */
static int await_return(struct scene *scene, int64_t restarted_ms)
{
    const int64_t end_ms = (int64_t)steady_clock_ms() + (int64_t)given.wait_s * MS_IN_S;
    const uint64_t erasure_record = scene->erasure_record;
    do {
        int code = poll_nodes(scene);
        if (code != EXIT_OK || (scene->answers && scene->scrubbed >= erasure_record)) {
            return code;
        }
        if (scene->answers && scene->failure.text[0] != '\0' &&
            scene->uptime_ms < (int64_t)steady_clock_ms() - restarted_ms) {
            say("the node runs again, but its log is not scrubbed: %s", scene->failure.text);
            return EXIT_REFUSED;
        }
        uv_sleep(PAUSE_MS);
    } while ((int64_t)steady_clock_ms() < end_ms);
    say("the node has not come back with a scrubbed log: see journalctl -u zhurnald");
    return scene->answers ? EXIT_REFUSED : EXIT_UNREACHABLE;
}

static int restart(struct scene *scene)
{
    const int64_t restarted_ms = (int64_t)steady_clock_ms();
    say("the node is restarted, and scrubs its log. journalctl -fu zhurnald shows how far it is");
    if (!run_restart()) {
        say("the node cannot be restarted: '%s' has failed. Run this as root, or name another "
            "command with --restart",
            given.restart);
        return EXIT_REFUSED;
    }
    return given.no_wait ? EXIT_OK : await_return(scene, restarted_ms);
}

static void show(const struct scene *scene, bool is_restarted)
{
    if (scene->context.json) {
        /* "node" stays decimal for existing scripts. Other commands print it in hexadecimal. */
        (void)json_out_print(json_pack("{so so so sb so}", "node", json_out_decimal(scene->node),
            "actIndex", json_out_decimal(scene->erasure_record), "logIndex",
            json_out_decimal(scene->scrubbed), "restarted", is_restarted, "nodeHex",
            json_out_node(scene->node)));
    } else if (waits_for_night(scene)) {
        printf("A scrub is due, and waits for the schools' next night.\n");
    } else if (scene->erasure_record == 0) {
        printf("Nothing is due: the journal has no erasure record.\n");
    } else if (!is_restarted || !given.no_wait) {
        printf("%she log of %s is scrubbed up to the erasure record at index %" PRIu64 ".\n",
            is_restarted ? "T" : "Nothing is due: t", scene->name, scene->scrubbed);
    }
}

static int run(const struct context *context, int argc, char **argv)
{
    static struct scene scene;
    (void)argc, (void)argv;
    if (context->own_endpoints) {
        say("scrub restarts the node of this machine, and asks no other endpoint. Run it on the "
            "node's machine");
        return EXIT_WRONG_USE;
    }
    scene.context = (struct context){.json = context->json, .timeout_s = context->timeout_s};
    int code = await_turn(&scene);
    const bool restarts = code == EXIT_OK && is_due(&scene);
    if (restarts) {
        code = restart(&scene);
    }
    if (code == EXIT_OK) {
        show(&scene, restarts);
    }
    return code;
}

static const struct option_row options[] = {{"config", .text = &given.config},
    {"restart", .text = &given.restart}, {"no-wait", .flag = &given.no_wait},
    {"at-night", .flag = &given.at_night}, {"wait", .number = &given.wait_s, .high = WAIT_MAX_S},
    {"turn", .number = &given.turn_s, .low = 1, .high = TURN_MAX_S}, {0}};

const struct command scrub_command = {
    .name = "scrub",
    .summary = "restarts this machine's node to remove erased data from its log",
    .help = "zhurnalctl scrub [--config FILE] [--restart COMMAND] [--at-night] [--no-wait]\n"
            "                 [--wait SECONDS] [--turn SECONDS]\n"
            "    When a node starts, it removes erased personal data from its log. This\n"
            "    removal is called a scrub. This command restarts the local node if its log\n"
            "    has not been cleaned since the last erasure. Run it as root, because it uses\n"
            "    the node's certificate. zhurnal-scrub.timer runs the command every night.\n"
            "\n"
            "    The cluster's members take turns to restart, by the clock, in the order of\n"
            "    their ids. A node restarts only at the start of its turn, and only if all\n"
            "    members answer, have the complete log and agree on the time. So two nodes\n"
            "    are never down at once. A cluster with fewer than three voting members\n"
            "    accepts no writes during the restart.\n"
            "\n"
            "    Exits with code 0 if removing the erased data succeeded or was not needed, 1\n"
            "    if the node was not restarted or the removal failed, and 3 if the node does\n"
            "    not answer.\n"
            "  --config FILE      The node's configuration file\n"
            "                     (default: " OWN_NODE_CONFIG ").\n"
            "  --restart COMMAND  The shell command that restarts the node\n"
            "                     (default: systemctl try-restart zhurnald.service).\n"
            "  --at-night         Does nothing, and exits with code 0, unless the local time\n"
            "                     of most schools is between 01:00 and 06:00. If removing the\n"
            "                     erased data fails, the next attempt waits for the next\n"
            "                     night.\n"
            "  --no-wait          Does not wait for the node after the restart command.\n"
            "  --wait SECONDS     How long to wait for the node's turn to restart, and then\n"
            "                     again for the node to start (default: 1800).\n"
            "  --turn SECONDS     The length of each member's turn to restart (default: 60).\n"
            "                     It must be the same on all machines.\n",
    .options = options,
    .run = run,
};
