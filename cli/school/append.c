/* zhurnalctl append: records entries. It sends an entry again until it gets an answer. The entry id
 * makes sure that it is recorded once. */
#include "base/array.h"
#include "base/hex.h"
#include "base/steady_clock.h"
#include "base/time_units.h"
#include "cli/client/refusal.h"
#include "cli/client/session.h"
#include "cli/common/command.h"
#include "cli/school/append_source.h"
#include "journal/rules/verdict.h"
#include "proto/codec/guard.h"
#include "proto/codec/json.h"
#include "rpc/client.h"
#include <zhurnal/v1/journal.pb-c.h>

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* ---- the output: a line for each entry, progress, and a summary ---- */

struct append_report {
    bool json, progress, check_only;
    FILE *acknowledged; /* The file of --acknowledged, or NULL. */
    uint64_t accepted, refused, unanswered, retries;
    uint64_t listed;        /* How many accepted entries were printed. */
    uint32_t *latencies_us; /* The latencies of the accepted entries. */
    size_t latency_count, latency_capacity;
    uint64_t begun_us, last_us, longest_gap_us;
    uint64_t shown_us;
};

enum { PROGRESS_US = 200000, ID_TEXT_SIZE = 33, LINES_MAX = 20 };

static int append_report_begin(
    struct append_report *report, const char *acknowledged, bool json, struct error *err)
{
    report->json = json;
    report->begun_us = report->last_us = report->shown_us = steady_clock_us();
    if (acknowledged == NULL) {
        return STATUS_OK;
    }
    report->acknowledged = fopen(acknowledged, "ae");
    return report->acknowledged != NULL ? STATUS_OK
                                        : error_set(err, STATUS_IO, "%s cannot be written: %s",
                                              acknowledged, strerrordesc_np(errno));
}

/* Prints an error and returns false if the file of acknowledged entries is incomplete. */
static bool append_report_deinit(struct append_report *report)
{
    free(report->latencies_us);
    if (report->acknowledged == NULL) {
        return true;
    }
    bool failed = ferror(report->acknowledged);
    failed = fclose(report->acknowledged) != 0 || failed;
    if (failed) {
        say("the list of acknowledged entries is incomplete: is the disk full? The entries are "
            "recorded all the same");
    }
    return !failed;
}

/* ---- during the run ---- */

static uint64_t done(const struct append_report *report)
{
    return report->accepted + report->refused + report->unanswered;
}

static void show_progress(struct append_report *report, bool last)
{
    uint64_t now = steady_clock_us();
    bool wanted = report->progress || (done(report) > 1 && isatty(STDERR_FILENO));
    if (!wanted || (!last && now - report->shown_us < PROGRESS_US)) {
        return;
    }
    report->shown_us = now;
    double seconds = (double)(now - report->begun_us) / US_IN_S;
    (void)fprintf(stderr, "\r%" PRIu64 " entries, %.0f a second, %" PRIu64 " sent again ",
        done(report), seconds > 0 ? (double)done(report) / seconds : 0, report->retries);
    if (last) {
        (void)fputc('\n', stderr);
    }
}

static void note_latency(struct append_report *report, uint64_t latency_us)
{
    uint32_t *grown = array_grow(
        report->latencies_us, report->latency_count + 1, sizeof *grown, &report->latency_capacity);
    if (grown == NULL) {
        return;
    }
    report->latencies_us = grown;
    report->latencies_us[report->latency_count++] =
        latency_us < UINT32_MAX ? (uint32_t)latency_us : UINT32_MAX;
}

static void note_gap(struct append_report *report)
{
    uint64_t now = steady_clock_us();
    uint64_t gap = now - report->last_us;
    report->longest_gap_us = gap > report->longest_gap_us ? gap : report->longest_gap_us;
    report->last_us = now;
}

static void note_acknowledged(
    struct append_report *report, const struct append_item *item, uint64_t index)
{
    char id[ID_TEXT_SIZE];
    if (report->acknowledged != NULL && index > 0) {
        (void)fprintf(report->acknowledged, "%" PRIu64 " %s %" PRIu64 "\n", item->school,
            hex_encode(item->entry_id, sizeof item->entry_id, id), index);
        (void)fflush(report->acknowledged);
    }
}

static void list(struct append_report *report, const struct append_item *item, uint64_t index)
{
    char id[ID_TEXT_SIZE];
    if (report->listed == LINES_MAX) {
        return;
    }
    report->listed++;
    hex_encode(item->entry_id, sizeof item->entry_id, id);
    if (index > 0) {
        printf("%s  index %" PRIu64 "  recorded\n", id, index);
    } else {
        printf("%s  would be recorded\n", id);
    }
}

static void show_answer(struct append_report *report, const struct append_item *item,
    const Zhurnal__V1__AppendResponse *response)
{
    char *text;
    if (!report->json) {
        list(report, item, response->index);
    } else if (json_encode(&response->base, &text, NULL) == STATUS_OK) {
        puts(text);
        free(text);
    }
}

static void append_report_answer(struct append_report *report, const struct append_item *item,
    const Zhurnal__V1__AppendResponse *response, uint64_t latency_us)
{
    report->accepted++;
    note_latency(report, latency_us);
    note_gap(report);
    note_acknowledged(report, item, response->index);
    show_answer(report, item, response);
    show_progress(report, false);
}

/* Reports a refused entry. `verdict` is NULL if the entry has none. */
static void append_report_refusal(struct append_report *report, const struct append_item *item,
    enum grpc_code code, const char *sentence, const struct verdict *verdict)
{
    report->refused++;
    if (verdict != NULL && verdict->event != 0 && verdict->kind == 0) {
        say("entry %" PRIu64 " is refused by rule %u, event %u: %s", item->number, verdict->rule,
            verdict->event, sentence);
    } else if (verdict != NULL) { /* The node's message already names the event, if there is one. */
        say("entry %" PRIu64 " is refused by rule %u: %s", item->number, verdict->rule, sentence);
    } else {
        say("entry %" PRIu64 ": %s (%s)", item->number, sentence, grpc_code_name((int)code));
    }
    show_progress(report, false);
}

/* `code` and `sentence` describe the last failure. */
static void append_report_unanswered(struct append_report *report, const struct append_item *item,
    enum grpc_code code, const char *sentence, bool may_be_recorded)
{
    char id[ID_TEXT_SIZE];
    report->unanswered++;
    say("entry %" PRIu64 ": %s (%s)", item->number, sentence, grpc_code_name((int)code));
    if (may_be_recorded && !report->check_only) {
        say("an attempt may have recorded it: send it again with the id %s",
            hex_encode(item->entry_id, sizeof item->entry_id, id));
    }
    show_progress(report, false);
}

static void append_report_retry(struct append_report *report)
{
    report->retries++;
    show_progress(report, false);
}

/* ---- at the end ---- */

static int compare(const void *a, const void *b)
{
    uint32_t x = *(const uint32_t *)a;
    uint32_t y = *(const uint32_t *)b;
    return (x > y) - (x < y);
}

static double percentile_ms(const struct append_report *report, unsigned percent)
{
    if (report->latency_count == 0) {
        return 0;
    }
    size_t rank = (report->latency_count - 1) * percent / 100;
    return (double)report->latencies_us[rank] / US_IN_MS;
}

static void show_speed(struct append_report *report, FILE *out)
{
    double seconds = (double)(steady_clock_us() - report->begun_us) / US_IN_S;
    if (report->latency_count == 0) {
        return;
    }
    qsort(report->latencies_us, report->latency_count, sizeof *report->latencies_us, compare);
    (void)fprintf(out,
        "%.1f s, %.0f entries/s; longest pause between two answers %.0f ms\n"
        "latency p50 %.2f ms, p99 %.2f ms, max %.2f ms\n",
        seconds, seconds > 0 ? (double)report->accepted / seconds : 0,
        (double)report->longest_gap_us / US_IN_MS, percentile_ms(report, 50),
        percentile_ms(report, 99), percentile_ms(report, 100));
}

static void summarize(struct append_report *report)
{
    FILE *out = report->json ? stderr : stdout;
    if (!report->json && report->accepted > report->listed) {
        (void)fprintf(out, "… and %" PRIu64 " more%s\n", report->accepted - report->listed,
            report->acknowledged == NULL ? "; all: --acknowledged FILE" : "");
    }
    (void)fprintf(out,
        "%" PRIu64 " %s, %" PRIu64 " refused, %" PRIu64 " without an answer; sent again %" PRIu64
        " times\n",
        report->accepted, report->check_only ? "would be recorded" : "recorded", report->refused,
        report->unanswered, report->retries);
    show_speed(report, out);
}

/* Prints the summary, and returns the exit code. stopped: the run ended before the end of input. */
static int append_report_end(struct append_report *report, bool stopped)
{
    show_progress(report, true);
    /* A single entry needs no summary, because its own line has all the information. */
    if (done(report) > 1 || report->unanswered > 0 || (done(report) == 1) == stopped) {
        summarize(report);
    }
    if (report->unanswered > 0) {
        return EXIT_UNREACHABLE;
    }
    return report->refused > 0 ? EXIT_REFUSED : EXIT_OK;
}

/* ---- entries in flight ---- */

enum { IN_FLIGHT_MAX = 1024, RETRY_S = 60, PAUSE_MS = 50, ATTEMPT_MS = 10000 };
enum { RATE_MAX = 1000000, RETRY_MAX_S = 86400 };

struct append;

/* A request that was sent, or waits to be sent again. */
struct flight {
    struct append *append;
    struct append_item item;
    uint64_t number;   /* The entry's position in the source, from 1. */
    unsigned endpoint; /* The endpoint to which the request was sent. */
    /* The last failure that a node reported or, if no node reported one, the first failure. */
    enum grpc_code code;
    char sentence[RPC_SENTENCE_MAX];
    uint64_t begun_us;
    uv_timer_t timer; /* The pause between two attempts. */
    bool busy;
    bool repeated; /* The request was sent more than once. */
    /* Set after an attempt with unknown outcome. Only a verdict settles that, not a later error. */
    bool may_be_recorded;
};

struct append {
    struct cli_session session;
    struct append_source source;
    struct append_report report;
    struct flight *flights;
    uint64_t in_flight; /* The most entries that may await an answer at once. */
    uint64_t busy;      /* How many entries await an answer now. */
    /* How many unanswered entries were resent. New entries may refer to them, so new ones wait. */
    uint64_t repeated;
    uint64_t retry_s;
    uint64_t rate; /* Entries per second. 0: no limit. */
    uint64_t taken, begun_us;
    uv_timer_t pacer;
    const char *acknowledged; /* The file of --acknowledged, or NULL. */
    bool exhausted;           /* No more entries are taken from the source. */
    bool filling;
    int stopped; /* The exit code, if the command stopped before the end of its input. */
};

/* Set by Ctrl-C. The signal handler touches nothing else. */
static volatile sig_atomic_t interrupted;
static uv_async_t waker;

static void fill(struct append *append);
static void send_again(uv_timer_t *timer);

/* ---- one request ---- */

static struct flight *first_of(struct append *append)
{
    struct flight *first = NULL;
    for (uint64_t i = 0; i < append->in_flight; i++) {
        struct flight *flight = &append->flights[i];
        if (flight->busy && (first == NULL || flight->number < first->number)) {
            first = flight;
        }
    }
    return first;
}

/* Entries that are sent again keep their order, because one may refer to another. So each of them
 * waits until it is the first. */
static void wake_first(struct append *append)
{
    struct flight *first = append->repeated > 0 ? first_of(append) : NULL;
    if (first != NULL && uv_is_active((uv_handle_t *)&first->timer)) {
        uv_timer_start(&first->timer, send_again, 0, 0);
    }
}

static void finish(struct flight *flight)
{
    free(flight->item.request);
    flight->item.request = NULL;
    flight->append->repeated -= flight->repeated;
    flight->repeated = false;
    flight->busy = false;
    flight->append->busy--;
    wake_first(flight->append);
    fill(flight->append);
}

/* Returns whether resending may help. RESOURCE_EXHAUSTED means either that the queue or the disk is
 * full, which may pass, or that the request is too large, which is permanent. */
static bool may_help(const struct append_item *item, enum grpc_code code)
{
    return outcome_is_left_open(code) || (code == GRPC_RESOURCE_EXHAUSTED && !item->too_large);
}

static void keep_failure(struct flight *flight, const struct rpc_result *result)
{
    flight->may_be_recorded |= !result->not_sent && outcome_is_left_open(result->code);
    if (!result->not_sent || flight->code == GRPC_OK) {
        flight->code = result->code;
        snprintf(flight->sentence, sizeof flight->sentence, "%s", result->sentence);
    }
}

static void give_up(struct flight *flight, struct bytes details)
{
    struct append_report *report = &flight->append->report;
    struct verdict verdict = {0};
    struct arena arena;
    arena_init(&arena, guard_arena_limit(details.size));
    bool validated = refusal_decode(details, &arena, &verdict);
    if (!validated && (flight->may_be_recorded || outcome_is_left_open(flight->code))) {
        append_report_unanswered(
            report, &flight->item, flight->code, flight->sentence, flight->may_be_recorded);
    } else {
        append_report_refusal(
            report, &flight->item, flight->code, flight->sentence, validated ? &verdict : NULL);
    }
    arena_reset(&arena);
    finish(flight);
}

static bool has_time(const struct flight *flight)
{
    return !interrupted && steady_clock_us() - flight->begun_us < flight->append->retry_s * US_IN_S;
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct flight *flight = rpc_stream_user(stream);
    struct append *append = flight->append;
    if (result->code == GRPC_OK) {
        finish(flight);
        return;
    }
    keep_failure(flight, result);
    bool untrusted = session_is_untrusted(&append->session);
    bool again = !untrusted && has_time(flight);
    if (untrusted) { /* Certificates were refused, so later entries would fail too. */
        append->exhausted = true;
        append->stopped = EXIT_UNREACHABLE;
    }
    bool helps = may_help(&flight->item, result->code);
    if (again && helps) {
        if (flight->endpoint == append->session.current) {
            session_next(&append->session);
        }
        append_report_retry(&append->report);
        append->repeated += !flight->repeated;
        flight->repeated = true;
        uv_timer_start(&flight->timer, send_again, PAUSE_MS, 0);
        return;
    }
    /* No node has answered this entry in time. The next entries would wait just as long, so the
     * command takes no more of them. */
    if (helps && !append->exhausted) {
        append->exhausted = true;
        append->stopped = EXIT_UNREACHABLE;
    }
    give_up(flight, result->details);
}

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)encoded;
    struct flight *flight = rpc_stream_user(stream);
    append_report_answer(&flight->append->report, &flight->item, (const void *)message,
        steady_clock_us() - flight->begun_us);
}

static void send_one(struct flight *flight)
{
    struct append *append = flight->append;
    const struct rpc_stream_options options = {.path = "/zhurnal.v1.JournalService/Append",
        .response = &zhurnal__v1__append_response__descriptor,
        .timeout_ms = ATTEMPT_MS,
        .on_message = on_message,
        .on_status = on_status,
        .user = flight};
    flight->endpoint = append->session.current;
    struct rpc_channel *channel = session_channel(&append->session, flight->endpoint);
    const struct bytes request = bytes_of(flight->item.request, flight->item.size);
    if (channel == NULL || rpc_unary_start_encoded(channel, &options, request) == NULL) {
        append_report_unanswered(&append->report, &flight->item, GRPC_UNAVAILABLE,
            "the call cannot be made: out of memory, or no such address", flight->may_be_recorded);
        finish(flight);
    }
}

static void send_again(uv_timer_t *timer)
{
    struct flight *flight = timer->data;
    if (flight == first_of(flight->append)) {
        send_one(flight);
    } else if (has_time(flight)) {
        uv_timer_start(timer, send_again, PAUSE_MS, 0);
    } else {
        give_up(flight, bytes_of("", 0));
    }
}

/* ---- the run ---- */

static bool take_next(struct append *append, struct flight *flight)
{
    struct error err;
    int status = append_source_next(&append->source, &flight->item, &err);
    if (status == STATUS_OK) {
        return true;
    }
    append->exhausted = true;
    if (status != STATUS_NOT_FOUND && !interrupted) { /* Ctrl-C makes a read fail. */
        append->stopped = say_error(&err);
    }
    return false;
}

static void on_pacer(uv_timer_t *timer)
{
    fill(timer->data);
}

/* Returns false if --rate does not allow the next entry yet. The pacer then calls fill() again. */
static bool is_due(struct append *append)
{
    if (append->rate == 0) {
        return true;
    }
    uint64_t due_us = append->begun_us + append->taken * US_IN_S / append->rate;
    uint64_t now = steady_clock_us();
    if (now >= due_us) {
        return true;
    }
    uv_timer_start(&append->pacer, on_pacer, (due_us - now) / US_IN_MS + 1, 0);
    return false;
}

static bool may_take(struct append *append, const struct flight *flight)
{
    return !flight->busy && append->repeated == 0 && !append->exhausted && !interrupted &&
        is_due(append);
}

/* Sends entries until enough are in flight. finish() calls this too. A nested call returns at once,
 * and the outer loop continues, so the stack does not grow. */
static void fill(struct append *append)
{
    if (append->filling) {
        return;
    }
    append->filling = true;
    for (uint64_t i = 0; i < append->in_flight; i++) {
        struct flight *flight = &append->flights[i];
        while (may_take(append, flight) && take_next(append, flight)) {
            flight->number = ++append->taken;
            flight->busy = true;
            append->busy++;
            flight->begun_us = steady_clock_us();
            flight->code = GRPC_OK;
            flight->may_be_recorded = false;
            send_one(flight);
        }
    }
    append->filling = false;
}

static void on_interrupt(int signal)
{
    (void)signal;
    interrupted = 1;
    (void)uv_async_send(&waker);
}

/* Without SA_RESTART, Ctrl-C also ends a read. The second Ctrl-C ends the process. */
static void catch_interrupt(struct append *append)
{
    const struct sigaction action = {.sa_handler = on_interrupt, .sa_flags = (int)SA_RESETHAND};
    (void)uv_async_init(&append->session.loop, &waker, NULL);
    (void)sigaction(SIGINT, &action, NULL);
}

static int finish_all(struct append *append)
{
    int stopped = interrupted ? EXIT_REFUSED : append->stopped;
    int code = append_report_end(&append->report, stopped != EXIT_OK);
    if (stopped != EXIT_OK && append->taken == 0) {
        say("stopped: no entry of %s was sent", append->source.name);
    } else if (stopped != EXIT_OK) {
        say("stopped after entry %" PRIu64 " of %s: the rest was not sent", append->taken,
            append->source.name);
    }
    return code != EXIT_OK ? code : stopped;
}

static int append_all(struct append *append)
{
    append->flights = calloc(append->in_flight, sizeof *append->flights);
    if (append->flights == NULL) {
        say("out of memory");
        return EXIT_REFUSED;
    }
    for (uint64_t i = 0; i < append->in_flight; i++) {
        append->flights[i].append = append;
        uv_timer_init(&append->session.loop, &append->flights[i].timer);
        append->flights[i].timer.data = &append->flights[i];
    }
    uv_timer_init(&append->session.loop, &append->pacer);
    append->pacer.data = append;
    catch_interrupt(append);
    append->begun_us = steady_clock_us();
    fill(append);
    while (append->busy > 0 || !(append->exhausted || interrupted)) {
        uv_run(&append->session.loop, UV_RUN_ONCE);
    }
    uv_close((uv_handle_t *)&append->pacer, NULL);
    uv_close((uv_handle_t *)&waker, NULL);
    for (uint64_t i = 0; i < append->in_flight; i++) {
        uv_close((uv_handle_t *)&append->flights[i].timer, NULL);
    }
    return finish_all(append);
}

static struct append append = {.in_flight = 1, .retry_s = RETRY_S};

static int append_from(const struct context *context, const char *name)
{
    struct error err;
    if (append_source_open(&append.source, name, &err) != STATUS_OK) {
        return say_error(&err);
    }
    if (append_report_begin(&append.report, append.acknowledged, context->json, &err) !=
        STATUS_OK) {
        append_source_close(&append.source);
        return say_error(&err);
    }
    int code = session_open(&append.session, context);
    if (code == EXIT_OK) {
        code = append_all(&append);
        session_close(&append.session);
        free(append.flights);
    }
    append_source_close(&append.source);
    return append_report_deinit(&append.report) || code != EXIT_OK ? code : EXIT_REFUSED;
}

static int run(const struct context *context, int argc, char **argv)
{
    append.source.check_only = append.report.check_only;
    return append_from(context, argc > 0 ? argv[0] : "-");
}

static const struct option_row options[] = {
    {"delimited", .flag = &append.source.delimited},
    {"in-flight", .number = &append.in_flight, .low = 1, .high = IN_FLIGHT_MAX},
    {"rate", .number = &append.rate, .low = 1, .high = RATE_MAX},
    {"check-only", .flag = &append.report.check_only},
    {"acknowledged", .text = &append.acknowledged},
    {"progress", .flag = &append.report.progress},
    {"retry", .number = &append.retry_s, .low = 1, .high = RETRY_MAX_S},
    {0},
};

const struct command append_command = {
    .name = "append",
    .summary = "writes entries to the journal",
    .help = "zhurnalctl append [FILE] [--delimited] [--in-flight N] [--rate N] [--check-only]\n"
            "                  [--acknowledged FILE] [--progress] [--retry SECONDS]\n"
            "    Reads AppendRequest messages (new journal entries) from FILE, and sends them\n"
            "    to the cluster. Without FILE, or with -, it reads standard input. The\n"
            "    messages are proto3 JSON objects, one after another:\n"
            "      {\"draft\": {\"school\": \"77\",\n"
            "       \"actor\": {\"person\": \"7\", \"role\": \"ROLE_SUBJECT_TEACHER\"},\n"
            "       \"events\": [{\"day\": 20261123, \"markSet\": {\"pupil\": \"9\",\n"
            "        \"lesson\": \"4\", \"slot\": 1,\n"
            "        \"mark\": {\"markKind\": \"MARK_KIND_NUMBER\", \"number\": 5}}}]}}\n"
            "\n"
            "    An entry id is base64, 32 hexadecimal digits or a UUID. Missing ids are\n"
            "    generated. If a node does not answer, the same entry is sent to the next\n"
            "    node. An entry is never recorded twice: a repeated entry gets the cluster's\n"
            "    first answer again, and counts as recorded.\n"
            "\n"
            "    At the end the command prints a summary, which also shows where it stopped\n"
            "    if it stopped early. It exits with code 1 if an entry was refused, and 3 if\n"
            "    an entry got no answer. After Ctrl-C it waits for the answers to the entries\n"
            "    already sent. A second Ctrl-C stops it at once.\n"
            "  --delimited      Reads binary protobuf instead of JSON. Each message is\n"
            "                   preceded by its length as a varint.\n"
            "  --in-flight N    Sends N entries at a time. With 1, the default, entries are\n"
            "                   recorded in the order of the input. If an entry must be sent\n"
            "                   again, later entries wait for it.\n"
            "  --rate N         Sends at most N entries per second.\n"
            "  --check-only     Only asks whether the entries would be accepted. Nothing is\n"
            "                   recorded.\n"
            "  --acknowledged FILE\n"
            "                   Appends a line to FILE for each recorded entry, with its\n"
            "                   school, entry id and log index.\n"
            "  --progress       Shows progress even if standard error is not a terminal.\n"
            "  --retry SECONDS  Stops if an entry gets no answer within this time\n"
            "                   (default: 60). This limit is used instead of --timeout.\n",
    .options = options,
    .operands_max = 1,
    .run = run,
};
