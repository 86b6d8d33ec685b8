/* Reads diaries at a node of this machine, 32 at a time.
 *
 *     bench_diaries TLS PORT SCHOOL FROM_DAY CALLS FIRST_READER READERS REPORTS
 *
 * TLS is a directory with ca.pem, auditor.pem and auditor.key. Each call asks for one week of the
 * next pupil of the school. After each round through the pupils it names the next of READERS
 * persons, from FIRST_READER on. So the caller chooses how many reads are the first of their hour.
 * Meanwhile REPORTS reports are open all the time.
 *
 * Prints the microseconds that all calls took, the bytes of an answer on average, and how many
 * reports have ended. */
#include "base/civil_day.h"
#include "rpc/client.h"
#include "rpc/tls/tls.h"
#include <zhurnal/v1/journal.pb-c.h>
#include <zhurnal/v1/report.pb-c.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <stdnoreturn.h>
#include <unistd.h>

enum { PATH_SIZE = 4096, ANSWER_MS = 60000, NS_IN_US = 1000, AT_ONCE = 32, PUPILS_MAX = 1000 };

struct load {
    struct rpc_channel *channel;
    const Zhurnal__V1__ListPersonsResponse *pupils;
    Zhurnal__V1__GetDiaryRequest request;
    uint64_t calls, first_reader, readers;
    uint64_t sent, answered, bytes, reports;
};

static noreturn void give_up(const char *why)
{
    (void)fprintf(stderr, "bench_diaries: %s\n", why);
    _exit(EXIT_FAILURE);
}

static struct rpc_channel *open_channel(uv_loop_t *loop, const char *directory, int port)
{
    char authority[PATH_SIZE], certificate[PATH_SIZE], key[PATH_SIZE];
    struct rpc_channel_options options = {.host = "127.0.0.1", .port = port};
    struct rpc_channel *channel;
    struct error err;
    (void)snprintf(authority, sizeof authority, "%s/ca.pem", directory);
    (void)snprintf(certificate, sizeof certificate, "%s/auditor.pem", directory);
    (void)snprintf(key, sizeof key, "%s/auditor.key", directory);
    const struct tls_files files = {authority, certificate, key};
    tls_library_init();
    if (tls_context_load(&options.tls, TLS_CLIENT, &files, &err) != STATUS_OK ||
        rpc_channel_open(&channel, loop, &options, &err) != STATUS_OK) {
        give_up(err.text);
    }
    return channel;
}

static void list_pupils(struct load *load, struct rpc_answer *answer)
{
    static const struct rpc_stream_options call = {.path = "/zhurnal.v1.JournalService/ListPersons",
        .response = &zhurnal__v1__list_persons_response__descriptor,
        .timeout_ms = ANSWER_MS,
        .wait_for_ready = true};
    Zhurnal__V1__ListPersonsRequest request = ZHURNAL__V1__LIST_PERSONS_REQUEST__INIT;
    request.school = load->request.school;
    request.role = ZHURNAL__V1__ROLE__ROLE_PUPIL;
    request.limit = PUPILS_MAX;
    if (rpc_unary_sync(load->channel, &call, &request.base, answer) != GRPC_OK) {
        give_up(answer->sentence);
    }
    load->pupils = (const void *)answer->message;
    if (load->pupils->n_persons == 0) {
        give_up("the school has no pupils");
    }
}

static void send_next(struct load *load);

static void on_message(
    struct rpc_stream *stream, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)message;
    ((struct load *)rpc_stream_user(stream))->bytes += encoded.size;
}

static void on_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct load *load = rpc_stream_user(stream);
    if (result->code != GRPC_OK) {
        give_up(result->sentence);
    }
    load->answered++;
    send_next(load);
}

static void send_next(struct load *load)
{
    const struct rpc_stream_options call = {.path = "/zhurnal.v1.JournalService/GetDiary",
        .timeout_ms = ANSWER_MS,
        .on_message = on_message,
        .on_status = on_status,
        .user = load};
    const size_t count = load->pupils->n_persons;
    if (load->sent == load->calls) {
        return;
    }
    load->request.pupil = load->pupils->persons[load->sent % count]->person;
    load->request.actor->person = load->first_reader + load->sent++ / count % load->readers;
    if (rpc_unary_start(load->channel, &call, &load->request.base) == NULL) {
        give_up("out of memory");
    }
}

static void ask_report(struct load *load);

static void on_report_status(struct rpc_stream *stream, const struct rpc_result *result)
{
    struct load *load = rpc_stream_user(stream);
    if (result->code != GRPC_OK) {
        give_up(result->sentence);
    }
    load->reports++;
    ask_report(load);
}

static void ask_report(struct load *load)
{
    const struct rpc_stream_options call = {
        .timeout_ms = ANSWER_MS, .on_status = on_report_status, .user = load};
    char name[] = "absent", parameter[] = "day";
    Zhurnal__V1__RunReportRequest request = ZHURNAL__V1__RUN_REPORT_REQUEST__INIT;
    Zhurnal__V1__Argument day = ZHURNAL__V1__ARGUMENT__INIT;
    Zhurnal__V1__Argument *arguments[] = {&day};
    day.name = parameter;
    day.value = civil_day_add(load->request.from_day, 4);
    request.school = load->request.school;
    request.name = name;
    request.arguments = arguments;
    request.n_arguments = 1;
    if (rpc_unary_start(load->channel, &call, &request.base) == NULL) {
        give_up("out of memory");
    }
}

int main(int argc, char **argv)
{
    enum { TLS = 1, PORT, SCHOOL, FROM_DAY, CALLS, FIRST_READER, READERS, REPORTS, ARGUMENTS };
    static uv_loop_t loop;
    static struct rpc_answer pupils;
    static Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    static struct load load = {.request = ZHURNAL__V1__GET_DIARY_REQUEST__INIT};
    uint64_t numbers[ARGUMENTS] = {0};
    for (int i = PORT; argc == ARGUMENTS && i < ARGUMENTS; i++) {
        numbers[i] = strtoull(argv[i], NULL, 10);
    }
    if (numbers[CALLS] == 0 || numbers[READERS] == 0 ||
        !civil_day_exists((uint32_t)numbers[FROM_DAY])) {
        (void)fputs(
            "usage: bench_diaries TLS PORT SCHOOL FROM_DAY CALLS FIRST_READER READERS REPORTS\n",
            stderr);
        return 2;
    }
    (void)uv_loop_init(&loop);
    load.channel = open_channel(&loop, argv[TLS], (int)numbers[PORT]);
    load.calls = numbers[CALLS];
    load.first_reader = numbers[FIRST_READER];
    load.readers = numbers[READERS];
    load.request.actor = &actor;
    load.request.school = numbers[SCHOOL];
    load.request.from_day = (uint32_t)numbers[FROM_DAY];
    load.request.to_day = civil_day_add(load.request.from_day, 6);
    list_pupils(&load, &pupils);
    for (uint64_t i = 0; i < numbers[REPORTS]; i++) {
        ask_report(&load);
    }
    const uint64_t begun_ns = uv_hrtime();
    for (int i = 0; i < AT_ONCE; i++) {
        send_next(&load);
    }
    while (load.answered < load.calls) {
        (void)uv_run(&loop, UV_RUN_ONCE);
    }
    printf("%" PRIu64 " %" PRIu64 " %" PRIu64 "\n", (uv_hrtime() - begun_ns) / NS_IN_US,
        load.bytes / load.calls, load.reports);
    return EXIT_SUCCESS;
}
