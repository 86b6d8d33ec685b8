#include "cli/audit/verify_report.h"

#include "cli/common/text.h"
#include "proto/base/hex.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>
#include <time.h>

enum { MS_IN_S = 1000, TIME_SIZE = 32, NODES_SIZE = 512 };

static const char *time_text(int64_t s, char text[TIME_SIZE])
{
    struct tm tm;
    time_t time = (time_t)s;
    return gmtime_r(&time, &tm) != NULL &&
            strftime(text, TIME_SIZE, "%d.%m.%Y %H:%M:%S UTC", &tm) > 0
        ? text
        : "";
}

/* "a1 до 1500, a2 до 1498, резервная копия узла a1 до 900" */
static void name_nodes(const struct verify_report *report, char text[NODES_SIZE])
{
    char name[NODE_NAME_SIZE];
    size_t used = 0;
    text[0] = '\0';
    for (size_t i = 0; i < report->copy_count && used < NODES_SIZE; i++) {
        const struct verify_copy *copy = &report->copies[i];
        used += (size_t)snprintf(text + used, NODES_SIZE - used, "%s%s%s до %" PRIu64,
            i > 0 ? ", " : "", copy->backup != NULL ? "резервная копия узла " : "",
            node_name(copy->node, name), copy->last);
    }
}

static void put(FILE *out, const char *label, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
static void put(FILE *out, const char *label, const char *format, ...)
{
    enum { LABEL_WIDTH = 20 };
    va_list arguments;
    (void)fprintf(out, "%s%*s", label, LABEL_WIDTH - (int)text_width(label, strlen(label)), "");
    va_start(arguments, format);
    (void)vfprintf(out, format, arguments);
    va_end(arguments);
    (void)fputc('\n', out);
}

static int write_text(const struct verify_report *report, FILE *out)
{
    const struct verifier_counts *counts = &report->verifier->counts;
    char now[TIME_SIZE];
    char first[TIME_SIZE];
    char last[TIME_SIZE];
    char nodes[NODES_SIZE];
    char cluster[2 * UUID_SIZE + 1];
    char digest[2 * SHA256_SIZE + 1];
    name_nodes(report, nodes);
    hex_encode(report->verifier->digest, SHA256_SIZE, digest);
    (void)fputs("Проверка электронного журнала\n\n", out);
    put(out, "Проверено", "%s", time_text(report->now_s, now));
    put(out, "Кем", "%s", report->by != NULL ? report->by : "не указано");
    put(out, "Кластер", "%s", hex_encode(report->cluster, UUID_SIZE, cluster));
    put(out, "Узлы, запись", "%s", nodes);
    put(out, "Записей", "%" PRIu64 ", пропусков нет", counts->records);
    put(out, "Внесены", "с %s по %s", time_text(counts->first_ms / MS_IN_S, first),
        time_text(counts->last_ms / MS_IN_S, last));
    put(out, "Принято", "%" PRIu64 " (событий %" PRIu64 ")", counts->accepted, counts->events);
    put(out, "Отклонено", "%" PRIu64, counts->refused);
    put(out, "Повторов", "%" PRIu64, counts->duplicates);
    put(out, "Служебных", "%" PRIu64,
        counts->records - counts->accepted - counts->refused - counts->duplicates);
    put(out, "Восстановлений", "%" PRIu64, counts->recoveries);
    put(out, "Сбросов времени", "%" PRIu64, counts->clock_resets);
    put(out, "Исправлений", "%" PRIu64, counts->corrections);
    put(out, "Аннулировано", "%" PRIu64, counts->voids);
    put(out, "С опозданием", "%" PRIu64, counts->late);
    put(out, "С продлением срока", "%" PRIu64, counts->extended);
    put(out, "Контрольная сумма", "%s", digest);
    put(out, "Расхождений", "нет");
    return ferror(out) ? STATUS_IO : STATUS_OK;
}

static int write_json(const struct verify_report *report, FILE *out)
{
    const struct verifier_counts *counts = &report->verifier->counts;
    char cluster[2 * UUID_SIZE + 1];
    char digest[2 * SHA256_SIZE + 1];
    hex_encode(report->verifier->digest, SHA256_SIZE, digest);
    json_t *nodes = json_array();
    for (size_t i = 0; i < report->copy_count; i++) {
        char name[HEX_ID_SIZE];
        (void)snprintf(name, sizeof name, "%" PRIx64, report->copies[i].node);
        (void)json_array_append_new(
            nodes, json_pack("{ss sI}", "node", name, "last", (json_int_t)report->copies[i].last));
    }
    json_t *object = json_pack("{ss ss? sI so sI sI sI sI sI sI sI sI sI sI sI ss}", "cluster",
        hex_encode(report->cluster, UUID_SIZE, cluster), "by", report->by, "verified_at_s",
        (json_int_t)report->now_s, "nodes", nodes, "records", (json_int_t)counts->records,
        "accepted", (json_int_t)counts->accepted, "refused", (json_int_t)counts->refused,
        "duplicates", (json_int_t)counts->duplicates, "events", (json_int_t)counts->events,
        "corrections", (json_int_t)counts->corrections, "voids", (json_int_t)counts->voids, "late",
        (json_int_t)counts->late, "extended", (json_int_t)counts->extended, "recoveries",
        (json_int_t)counts->recoveries, "clock_resets", (json_int_t)counts->clock_resets, "digest",
        digest);
    int status = object == NULL                      ? STATUS_NO_MEMORY
        : json_dumpf(object, out, JSON_COMPACT) != 0 ? STATUS_IO
        : fputc('\n', out) == EOF                    ? STATUS_IO
                                                     : STATUS_OK;
    json_decref(object);
    return status;
}

int verify_report_write(const struct verify_report *report, bool json, FILE *out)
{
    return json ? write_json(report, out) : write_text(report, out);
}
