/* zhurnalctl replay: shows the log. */
#include "base/array.h"
#include "base/bytes.h"
#include "base/status.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "cli/audit/replay_show.h"
#include "cli/client/session.h"
#include "cli/common/json_out.h"
#include "cli/common/options.h"
#include "proto/codec/field_bytes.h"
#include "proto/codec/wire.h"
#include "rpc/epoch_changed.h"
#include <zhurnal/v1/log.pb-c.h>

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* ---- counting ---- */

/* Counts what a replay returns: records by kind, commands by verdict, and accepted entries, which
 * are called effects. If an entry was accepted twice, the cluster has a fault. */

enum { REPLAY_COUNT_KINDS = 5, REPLAY_COUNT_OUTCOMES = 4 };

struct replay_effect {
    uint64_t school;
    uint8_t entry_id[16];
};

struct replay_count {
    uint64_t kinds[REPLAY_COUNT_KINDS];       /* Indexed by kind. [0] counts unknown kinds. */
    uint64_t outcomes[REPLAY_COUNT_OUTCOMES]; /* Indexed by outcome. [0] counts unknown ones. */
    uint64_t hidden; /* Accepted entries whose id the caller may not see. */
    struct replay_effect *effects;
    size_t effect_count, effect_capacity;
    int status; /* The first failure. */
};

enum { ENTRY_DRAFT = 1, DRAFT_ENTRY_ID = 1, DRAFT_SCHOOL = 2 };

static bool read_effect(struct bytes entry, struct replay_effect *effect)
{
    struct bytes draft;
    struct bytes id;
    *effect = (struct replay_effect){0};
    if (wire_slice(entry, ENTRY_DRAFT, &draft) != STATUS_OK ||
        wire_slice(draft, DRAFT_ENTRY_ID, &id) != STATUS_OK || id.size != sizeof effect->entry_id) {
        return false;
    }
    effect->school = wire_scalar(draft, DRAFT_SCHOOL, 0);
    memcpy(effect->entry_id, id.data, id.size);
    return true;
}

static bool make_room(struct replay_count *count)
{
    struct replay_effect *grown =
        array_grow(count->effects, count->effect_count + 1, sizeof *grown, &count->effect_capacity);
    if (grown == NULL) {
        count->status = STATUS_NO_MEMORY;
        return false;
    }
    count->effects = grown;
    return true;
}

static void replay_count_add(struct replay_count *count, const Zhurnal__V1__ReplayResponse *record)
{
    struct replay_effect effect;
    size_t kind = (size_t)record->kind;
    size_t outcome = record->verdict != NULL ? (size_t)record->verdict->outcome : 0;
    kind = kind < REPLAY_COUNT_KINDS ? kind : 0;
    outcome = outcome < REPLAY_COUNT_OUTCOMES ? outcome : 0;
    count->kinds[kind]++;
    if (kind != ZHURNAL__V1__RECORD_KIND__RECORD_KIND_COMMAND &&
        kind != ZHURNAL__V1__RECORD_KIND__RECORD_KIND_ERASED) {
        return;
    }
    count->outcomes[outcome]++;
    if (outcome != ZHURNAL__V1__OUTCOME__OUTCOME_ACCEPTED) {
        return;
    }
    if (!read_effect(field_bytes(record->entry), &effect)) {
        count->hidden++;
    } else if (make_room(count)) {
        count->effects[count->effect_count++] = effect;
    }
}

static int compare(const void *a, const void *b)
{
    const struct replay_effect *x = a;
    const struct replay_effect *y = b;
    if (x->school != y->school) {
        return x->school < y->school ? -1 : 1;
    }
    return memcmp(x->entry_id, y->entry_id, sizeof x->entry_id);
}

static size_t count_distinct(struct replay_count *count)
{
    size_t distinct = 0;
    if (count->effect_count > 0) {
        qsort(count->effects, count->effect_count, sizeof *count->effects, compare);
    }
    for (size_t i = 0; i < count->effect_count; i++) {
        distinct += i == 0 || compare(&count->effects[i - 1], &count->effects[i]) != 0;
    }
    return distinct;
}

/* Prints the counts. Returns STATUS_OK, STATUS_NO_MEMORY or STATUS_IO. */
static int replay_count_write(struct replay_count *count, bool json, FILE *out)
{
    static const char text[] = "%" PRIu64 " records: %" PRIu64 " commands, %" PRIu64
                               " barriers, %" PRIu64 " memberships, %" PRIu64 " erased\n"
                               "%" PRIu64 " accepted, %" PRIu64 " refused, %" PRIu64 " duplicates\n"
                               "%zu distinct effects, %zu recorded twice, %" PRIu64 " hidden\n";
    uint64_t records = 0;
    if (count->status != STATUS_OK) {
        return count->status;
    }
    for (size_t i = 0; i < REPLAY_COUNT_KINDS; i++) {
        records += count->kinds[i];
    }
    size_t distinct = count_distinct(count);
    if (json) {
        return json_out_write(
            json_pack("{sI sI sI sI sI sI sI sI sI sI sI}", "records", (json_int_t)records,
                "commands", (json_int_t)count->kinds[1], "barriers", (json_int_t)count->kinds[2],
                "memberships", (json_int_t)count->kinds[3], "erased", (json_int_t)count->kinds[4],
                "accepted", (json_int_t)count->outcomes[1], "refused",
                (json_int_t)count->outcomes[2], "duplicates", (json_int_t)count->outcomes[3],
                "effects", (json_int_t)distinct, "doubled",
                (json_int_t)(count->effect_count - distinct), "hidden", (json_int_t)count->hidden),
            out);
    }
    (void)fprintf(out, text, records, count->kinds[1], count->kinds[2], count->kinds[3],
        count->kinds[4], count->outcomes[1], count->outcomes[2], count->outcomes[3], distinct,
        count->effect_count - distinct, count->hidden);
    return ferror(out) ? STATUS_IO : STATUS_OK;
}

static void replay_count_deinit(struct replay_count *count)
{
    free(count->effects);
    count->effects = NULL;
}

/* ---- reading the log ---- */

enum { SCHOOLS_MAX = 64, KINDS_MAX = 8, PAUSE_MS = 200 };
/* A node refuses a call sooner than this. A call that lasted longer had reached its node. */
enum { REACHED_MS = 5000, POLL_MS = 200 };

struct replay {
    struct cli_session session;
    struct rpc_stream *stream; /* NULL: there is no call. */
    uv_timer_t poll_timer;     /* Runs while replay follows the log. */
    bool json, ids, follow, summary;
    struct replay_count count;
    const char *raw_name;
    FILE *raw;
    uint64_t from, limit, shown;
    uint64_t epoch;       /* The epoch of the records before `from`. 0: not known. */
    uint64_t given_epoch; /* The value of --epoch. */
    uint64_t schools[SCHOOLS_MAX];
    size_t school_count;
    Zhurnal__V1__RecordKind kinds[KINDS_MAX];
    size_t kind_count;
    Zhurnal__V1__Actor actor;
    /* How the last call ended. */
    enum grpc_code code;
    bool not_sent;
    char sentence[RPC_SENTENCE_MAX];
    struct epoch_changed changed; /* Its epoch is 0, unless an epoch change ended the call. */
    int failed;                   /* The exit code, if a record could not be shown. */
    bool unwritable;              /* Standard output cannot be written. main() prints why. */
};

/* Without --follow the age is left out, so that the outputs of two nodes can be compared. */
static int show_json(
    const struct replay *replay, const Zhurnal__V1__ReplayResponse *record, struct error *err)
{
    Zhurnal__V1__ReplayResponse shown = *record;
    if (!replay->follow) {
        shown.age_case = ZHURNAL__V1__REPLAY_RESPONSE__AGE__NOT_SET;
    }
    return replay_show_json(&shown, stdout, err);
}

/* Prints a record. Returns EXIT_OK, or an exit code after printing why. */
static int show(struct replay *replay, const Zhurnal__V1__ReplayResponse *record)
{
    struct error err;
    if (record->index < replay->from) {
        say("the node sends index %" PRIu64 " after %" PRIu64 ": ask another node", record->index,
            replay->from - 1);
        return EXIT_REFUSED;
    }
    if (replay->summary) {
        replay_count_add(&replay->count, record);
    } else if (replay->raw != NULL) {
        replay_show_raw(record, replay->raw);
    } else if (replay->ids) {
        replay_show_id(record, stdout);
    } else if (!replay->json) {
        replay_show_line(record, stdout);
    } else if (show_json(replay, record, &err) != STATUS_OK) {
        return say_error(&err);
    }
    return EXIT_OK;
}

static bool is_over(const struct replay *replay)
{
    return replay->failed != EXIT_OK || replay->unwritable ||
        (replay->limit > 0 && replay->shown == replay->limit);
}

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct replay *replay = rpc_stream_user(stream);
    const Zhurnal__V1__ReplayResponse *record = (const void *)message;
    if (is_over(replay)) {
        return; /* The call is being cancelled. */
    }
    replay->failed = show(replay, record);
    replay->from = record->index + 1;
    replay->epoch = record->epoch != 0 ? record->epoch : replay->epoch; /* Older nodes send none. */
    replay->shown++;
    if (replay->follow) {
        (void)fflush(stdout);
    }
    replay->unwritable = ferror(stdout) != 0;
    if (is_over(replay)) {
        rpc_stream_cancel(stream); /* A faulty node may ignore the limit. */
    }
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct replay *replay = rpc_stream_user(stream);
    replay->stream = NULL;
    replay->code = result->code;
    replay->not_sent = result->not_sent;
    (void)epoch_changed_decode(result->details, &replay->changed);
    snprintf(replay->sentence, sizeof replay->sentence, "%s", result->sentence);
    uv_stop(&replay->session.loop);
}

static bool start(struct replay *replay)
{
    Zhurnal__V1__ReplayRequest request = ZHURNAL__V1__REPLAY_REQUEST__INIT;
    struct rpc_channel *channel = session_channel(&replay->session, replay->session.current);
    const struct rpc_stream_options options = {
        .on_message = on_message, .on_status = on_status, .user = replay};
    request.actor = replay->actor.person != 0 || replay->actor.role != 0 ? &replay->actor : NULL;
    request.from_index = replay->from;
    request.epoch = replay->epoch;
    request.follow = replay->follow;
    request.limit = replay->limit > 0 ? replay->limit - replay->shown : 0;
    request.schools = replay->schools;
    request.n_schools = replay->school_count;
    request.kinds = replay->kinds;
    request.n_kinds = replay->kind_count;
    replay->stream = channel != NULL ? rpc_unary_start(channel, &options, &request.base) : NULL;
    if (replay->stream == NULL) {
        say("the call cannot be made");
        return false;
    }
    return true;
}

/* A reader such as `head` may exit while there is nothing to write, so no write would fail. */
static void poll_reader(uv_timer_t *timer)
{
    struct replay *replay = timer->data;
    if (reader_has_left()) {
        replay->unwritable = true;
        if (replay->stream != NULL) {
            rpc_stream_cancel(replay->stream);
        }
    }
}

/* Whether to call again. RESOURCE_EXHAUSTED may only mean a slow reader, such as `less`. */
static bool may_go_on(const struct replay *replay, bool has_shown, uint64_t lost_ms)
{
    return (replay->code == GRPC_UNAVAILABLE ||
               (replay->code == GRPC_RESOURCE_EXHAUSTED && has_shown)) &&
        lost_ms <= replay->session.context->timeout_s * MS_IN_S &&
        (replay->shown > 0 || !session_is_untrusted(&replay->session));
}

/* Handles a restore or a recovery of the cluster. Returns false if records that were already read
 * may be gone: only the program that has received them can discard them. */
static bool enter_epoch(struct replay *replay)
{
    const struct epoch_changed *changed = &replay->changed;
    if (replay->from - 1 <= changed->certain_index) {
        say("the cluster was restored or recovered, and still has all records read so far. The "
            "replay continues in epoch %" PRIu64,
            changed->epoch);
        replay->epoch = changed->epoch;
        return true;
    }
    say("the cluster was restored or recovered. What was read is right up to index %" PRIu64
        ": discard the rest, and continue with --epoch %" PRIu64 " --from %" PRIu64,
        changed->certain_index, changed->epoch, changed->certain_index + 1);
    /* Print this only with --epoch: other scripts expect a record in each line. */
    if (replay->json && replay->given_epoch != 0) {
        (void)json_out_print(
            json_pack("{s{so so}}", "epochChanged", "epoch", json_out_decimal(changed->epoch),
                "certainIndex", json_out_decimal(changed->certain_index)));
    }
    return false;
}

/* After a lost connection the replay continues after the last record. The time-out starts again
 * after each call that had reached its node. */
static int replay_all(struct replay *replay)
{
    uint64_t reached_at_ms = steady_clock_ms();
    for (;;) {
        uint64_t shown = replay->shown;
        uint64_t begun_ms = steady_clock_ms();
        if (!start(replay)) {
            return EXIT_REFUSED;
        }
        (void)uv_run(&replay->session.loop, UV_RUN_DEFAULT); /* on_status() stops the loop. */
        if (replay->code == GRPC_OK || is_over(replay)) {
            return replay->failed;
        }
        uint64_t now = steady_clock_ms();
        bool reached = !replay->not_sent && now - begun_ms > REACHED_MS;
        reached_at_ms = reached || replay->shown > shown ? now : reached_at_ms;
        if (replay->changed.epoch != 0 && replay->changed.epoch != replay->epoch) {
            if (!enter_epoch(replay)) {
                return EXIT_REFUSED;
            }
        } else if (!may_go_on(replay, replay->shown > shown, now - reached_at_ms)) {
            return say_failure(replay->code, replay->sentence);
        } else {
            session_next(&replay->session);
        }
        uv_sleep(PAUSE_MS);
    }
}

/* ---- forms of output ---- */

static int summarize(struct replay *replay)
{
    int status = replay_count_write(&replay->count, replay->json, stdout);
    if (status == STATUS_NO_MEMORY) {
        say("out of memory: count less at a time, by --from and --limit");
    }
    return status == STATUS_OK ? EXIT_OK : EXIT_REFUSED;
}

static bool close_raw(struct replay *replay)
{
    if (replay->raw == NULL) {
        return true;
    }
    bool failed = ferror(replay->raw);
    failed = fclose(replay->raw) != 0 || failed;
    if (failed) {
        say("%s is incomplete: is the disk full?", replay->raw_name);
    }
    return !failed;
}

static bool check_form(const struct replay *replay)
{
    if (replay->ids + replay->summary + (replay->raw_name != NULL) > 1) {
        say("give only one of --ids, --raw and --summary");
        return false;
    }
    if (replay->json && (replay->ids || replay->raw_name != NULL)) {
        say("--ids and --raw are not JSON: leave out -o json");
        return false;
    }
    if (replay->summary && replay->follow && replay->limit == 0) {
        say("--follow never ends, so --summary would print nothing: give --limit");
        return false;
    }
    return true;
}

/* Only the owner may read the file, because records hold personal data. Devices keep their mode. */
static FILE *open_private(const char *name)
{
    struct stat st;
    int fd = open(name, O_WRONLY | O_CREAT | O_CLOEXEC, S_IRUSR | S_IWUSR);
    if (fd < 0) {
        return NULL;
    }
    bool ready = fstat(fd, &st) == 0 &&
        (!S_ISREG(st.st_mode) || (fchmod(fd, S_IRUSR | S_IWUSR) == 0 && ftruncate(fd, 0) == 0));
    FILE *file = ready ? fdopen(fd, "wb") : NULL;
    if (file == NULL) {
        (void)close(fd);
    }
    return file;
}

static int replay_with(struct replay *replay, const struct context *context)
{
    if (replay->raw_name != NULL) {
        replay->raw = open_private(replay->raw_name);
        if (replay->raw == NULL) {
            say("%s cannot be written: %s", replay->raw_name, strerrordesc_np(errno));
            return EXIT_REFUSED;
        }
    }
    int code = session_open(&replay->session, context);
    if (code == EXIT_OK) {
        (void)uv_timer_init(&replay->session.loop, &replay->poll_timer);
        replay->poll_timer.data = replay;
        if (replay->follow && replay->raw == NULL) {
            (void)uv_timer_start(&replay->poll_timer, poll_reader, POLL_MS, POLL_MS);
        }
        code = replay_all(replay);
        uv_close((uv_handle_t *)&replay->poll_timer, NULL);
        if (code == EXIT_OK && !is_over(replay)) {
            session_warn_of_crash(&replay->session, replay->session.current);
        }
        session_close(&replay->session);
    }
    if (code == EXIT_OK && replay->summary) {
        code = summarize(replay);
    }
    replay_count_deinit(&replay->count);
    return close_raw(replay) || code != EXIT_OK ? code : EXIT_REFUSED;
}

/* ---- options ---- */

static struct replay replay = {.from = 1, .actor = ZHURNAL__V1__ACTOR__INIT};

static bool take_kind(void *arg, const char *text)
{
    static const char *const names[] = {"command", "barrier", "membership", "erased"};
    bool all = strcmp(text, "all") == 0;
    bool known = all;
    (void)arg;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        if ((all || strcmp(text, names[i]) == 0) && replay.kind_count < KINDS_MAX) {
            replay.kinds[replay.kind_count++] = (Zhurnal__V1__RecordKind)(i + 1);
            known = true;
        }
    }
    if (!known) {
        say("--kind is command, barrier, membership, erased or all, not '%s'", text);
    }
    return known;
}

static bool take_school(void *arg, const char *text)
{
    (void)arg;
    if (replay.school_count == SCHOOLS_MAX) {
        say("--school can be given at most %d times", SCHOOLS_MAX);
        return false;
    }
    return options_number("school", text, 0, 0, &replay.schools[replay.school_count++]);
}

static int run(const struct context *context, int argc, char **argv)
{
    (void)argc, (void)argv;
    replay.json = context->json;
    replay.epoch = replay.given_epoch;
    return check_form(&replay) ? replay_with(&replay, context) : EXIT_WRONG_USE;
}

static const struct option_row options[] = {
    {"from", .number = &replay.from, .low = 1},
    {"epoch", .number = &replay.given_epoch, .low = 1},
    {"follow", .flag = &replay.follow},
    {"limit", .number = &replay.limit, .low = 1},
    {"school", .take = take_school},
    {"kind", .take = take_kind},
    {"ids", .flag = &replay.ids},
    {"raw", .text = &replay.raw_name},
    {"summary", .flag = &replay.summary},
    OPTIONS_ACTOR(replay.actor),
    {0},
};

const struct command replay_command = {
    .name = "replay",
    .summary = "prints the records of the log",
    .help = "zhurnalctl replay [--from INDEX] [--epoch N] [--follow] [--limit N]\n"
            "                  [--school ID...]\n"
            "                  [--kind command|barrier|membership|erased|all]\n"
            "                  [--ids | --raw FILE | --summary] [--person ID --role ROLE]\n"
            "    Prints the journal's log, without personal texts that a school's head has\n"
            "    blocked from processing. Auditors, operators and front ends (client\n"
            "    applications) may use the command. A front end specifies the person on whose\n"
            "    behalf it reads, but always gets the entries of the whole school.\n"
            "\n"
            "    If a node fails, the command continues at the next node. If a restore or a\n"
            "    recovery may have lost records that you have already read, it prints the\n"
            "    last reliable index and how to continue, and exits with code 1.\n"
            "  --from INDEX  Begins at this log index.\n"
            "  --epoch N     For a script that resumes reading: the epoch in which it read\n"
            "                the records before --from. Each restore or recovery starts a new\n"
            "                epoch. Take N from record.epoch in the JSON output, or before\n"
            "                reading from status.epoch in \"status -o json\".\n"
            "  --follow      Waits for new records until you press Ctrl-C.\n"
            "  --limit N     Stops after N records.\n"
            "  --kind KIND   Prints records of this kind (default: command). May be repeated.\n"
            "                An entry with erased texts counts as the kind \"command\", unless\n"
            "                you select erased or all.\n"
            "  -o json       Prints one line of JSON for each record, with both the raw and\n"
            "                the decoded record.\n"
            "  --ids         Prints one line for each entry: school, entry id, index and\n"
            "                outcome. School 0 is the cluster itself.\n"
            "  --raw FILE    Writes each record's index (u64), kind (u8), length (u32) and\n"
            "                stored bytes. Numbers are big-endian. The file's content is\n"
            "                identical on all nodes. Only the owner can read FILE, because it\n"
            "                contains personal data.\n"
            "  --summary     Only counts the records by kind and by whether they were\n"
            "                accepted or refused. It also counts entries that were accepted\n"
            "                twice, which would be a bug.\n",
    .options = options,
    .usual_caller = "auditor",
    .run = run,
};
