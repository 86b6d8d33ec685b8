#include "cli/audit/verify_report.h"

#include "base/hex.h"
#include "base/time_text.h"
#include "base/time_units.h"
#include "cli/audit/against_show.h"
#include "cli/common/json_out.h"
#include "cli/common/text.h"

#include <jansson.h>

#include <inttypes.h>
#include <stdarg.h>
#include <string.h>
#include <time.h>

enum { NODES_SIZE = 2048 };

/* Lists the copies, for example "a1 до 1500, a2 до 1498, резервная копия узла a1 до 900". */
static void name_nodes(const struct verify_report *report, char text[NODES_SIZE])
{
    char name[NODE_NAME_SIZE];
    size_t used = 0;
    text[0] = '\0';
    for (size_t i = 0; i < report->copy_count && used < NODES_SIZE; i++) {
        const struct verify_copy *copy = &report->copies[i];
        used += (size_t)snprintf(text + used, NODES_SIZE - used, "%s%s%s до %" PRIu64,
            i > 0 ? ", " : "", copy->backup != NULL ? "резервная копия узла " : "",
            copy->host[0] != '\0' ? copy->host : node_name(copy->node, name), copy->last);
    }
    for (size_t i = 0; report->trees != NULL && i < report->trees->count && used < NODES_SIZE;
         i++) {
        const struct evidence *tree = &report->trees->pieces[i];
        used += (size_t)snprintf(text + used, NODES_SIZE - used, "%s%s до %" PRIu64,
            i > 0 ? ", " : "", tree->file, tree->checkpoint.size);
    }
}

static void put_label(FILE *out, const char *label)
{
    enum { LABEL_WIDTH = 20 };
    const int width = (int)text_width(label, strlen(label));
    (void)fprintf(out, "%s%*s", label, width < LABEL_WIDTH ? LABEL_WIDTH - width : 1, "");
}

static void put(FILE *out, const char *label, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
static void put(FILE *out, const char *label, const char *format, ...)
{
    va_list arguments;
    put_label(out, label);
    va_start(arguments, format);
    (void)vfprintf(out, format, arguments);
    va_end(arguments);
    (void)fputc('\n', out);
}

static void write_head(const struct verify_report *report, FILE *out)
{
    const struct verifier_counts *counts = report->counts;
    char now[TIME_TEXT_SIZE];
    char first[TIME_TEXT_SIZE];
    char last[TIME_TEXT_SIZE];
    char nodes[NODES_SIZE];
    char cluster[2 * UUID_SIZE + 1];
    name_nodes(report, nodes);
    put(out, "Проверено", "%s", time_text_of_s(report->now_s, TIME_AS_RUSSIAN, now));
    put(out, "Кем", "%s", report->by != NULL ? report->by : "не указано");
    put(out, "Кластер", "%s", hex_encode(report->cluster, UUID_SIZE, cluster));
    put(out, "Узлы, запись", "%s", nodes);
    put(out, "Записей", "%" PRIu64 ", пропусков нет", counts->records);
    put(out, "Внесены", "с %s по %s",
        time_text_of_s(counts->first_ms / MS_IN_S, TIME_AS_RUSSIAN, first),
        time_text_of_s(counts->last_ms / MS_IN_S, TIME_AS_RUSSIAN, last));
}

/* Writes the school names and the local time. The report's other times stay in UTC, because they
 * are parsed as evidence later. A name that would confuse that parser is left out. */
static void write_schools(const struct verify_report *report, FILE *out)
{
    static const struct school_names unnamed;
    const struct school_names *schools = report->schools;
    char now[LOCAL_TIME_SIZE];
    const char *label = "Школа";
    for (size_t i = 0; i < schools->count; i++) {
        if (report->tree == NULL || report->tree->checkpoint.school == schools->at[i]->school) {
            put_label(out, label);
            school_names_write(evidence_may_quote(schools->at[i]->name) ? schools : &unnamed,
                schools->at[i]->school, out);
            (void)fputc('\n', out);
            label = "";
        }
    }
    put(out, "Местное время", "%s", school_names_time(schools, report->now_s, now));
}

static void write_conclusion(const struct verify_report *report, FILE *out)
{
    const struct comparison_outcome *comparison = report->comparison;
    if (comparison_count_differing(comparison) > 0) {
        put(out, "Вывод", "Серверы хранят не то, что следует из записей.");
        return;
    }
    if (backdated_count(&report->against->backdated, true) > 0) {
        put(out, "Вывод", "Есть записи, помеченные временем, когда их ещё не было.");
        return;
    }
    put(out, "Вывод", "Записи согласованы%s%s.",
        report->against->count > 0 ? ", и сверенное прошлое не изменилось"
                                   : ", но не доказано, что журнал не переписали целиком",
        comparison_is_complete(comparison) ? "" : "; сверено не всё");
}

static void write_against(const struct verify_report *report, FILE *out)
{
    if (report->against->count == 0) {
        (void)fputs("С прошлым не сверялось\n", out);
    }
    for (size_t next = 0; next < report->against->count;) {
        put_label(out, next == 0 ? "Совпадает с" : "");
        against_show_file(report->against, &next, out);
        (void)fputc('\n', out);
    }
}

static void write_erased(const struct verify_report *report, FILE *out)
{
    if (report->erased.parts > 0) {
        put(out, "Уничтожено текстов", "%" PRIu64 " (записей %" PRIu64 ")", report->erased.parts,
            report->erased.records);
    }
    if (report->erased.uncovered > 0) {
        put(out, "Внимание", "в резервной копии есть тексты, уничтоженные без акта (%" PRIu64 ")",
            report->erased.uncovered);
    }
}

static char *text_of_checkpoint(
    const struct verify_report *report, size_t i, char text[CHECKPOINT_TEXT_SIZE])
{
    struct checkpoint checkpoint = evidence_checkpoints(&report->checkpoints).at[i];
    memcpy(checkpoint.cluster, report->cluster, UUID_SIZE);
    return checkpoint_text(&checkpoint, text);
}

static void write_checkpoints(const struct verify_report *report, FILE *out)
{
    char text[CHECKPOINT_TEXT_SIZE];
    const size_t count = evidence_checkpoints(&report->checkpoints).count;
    (void)fprintf(out, "\nКонтрольные точки школ " EVIDENCE_CHECKPOINTS_WORD " %zu)\n\n", count);
    for (size_t i = 0; i < count; i++) {
        (void)fputs(text_of_checkpoint(report, i, text), out);
    }
}

static void write_findings(const struct verify_report *report, FILE *out)
{
    write_schools(report, out);
    write_conclusion(report, out);
    write_erased(report, out);
    write_against(report, out);
    comparison_write_report(report->comparison, put_label, out);
}

static void write_log_text(const struct verify_report *report, FILE *out)
{
    const struct verifier_counts *counts = report->counts;
    char digest[2 * SHA256_SIZE + 1];
    (void)fputs("Проверка электронного журнала\n\n", out);
    write_head(report, out);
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
    put(out, "Контрольная сумма", "%s", hex_encode(report->digest, SHA256_SIZE, digest));
    write_findings(report, out);
    write_checkpoints(report, out);
}

static void write_school_text(const struct verify_report *report, FILE *out)
{
    const struct bytes note = buffer_bytes(&report->tree->note);
    (void)fprintf(out, "Проверка записей школы %" PRIu64 "\n\n", report->tree->checkpoint.school);
    write_head(report, out);
    put(out, "Принято", "%" PRIu64, report->counts->accepted);
    put(out, "Отклонено", "%" PRIu64, report->counts->refused);
    put(out, "Повторов", "%" PRIu64, report->counts->duplicates);
    put(out, "Восстановлений", "%" PRIu64, report->counts->recoveries);
    write_findings(report, out);
    (void)fputs("\nЗаписи совпадают с подписанной контрольной точкой:\n\n", out);
    (void)fwrite(note.data, 1, note.size, out);
    (void)fputc('\n', out);
}

/* ---- JSON ---- */

static json_t *checkpoints_json(const struct verify_report *report)
{
    char text[CHECKPOINT_TEXT_SIZE];
    json_t *all = json_array();
    for (size_t i = 0; i < evidence_checkpoints(&report->checkpoints).count; i++) {
        if (json_array_append_new(all, json_string(text_of_checkpoint(report, i, text))) != 0) {
            json_decref(all);
            return NULL;
        }
    }
    return all;
}

static json_t *log_json(const struct verify_report *report)
{
    const struct verifier_counts *counts = report->counts;
    char cluster[2 * UUID_SIZE + 1];
    char digest[2 * SHA256_SIZE + 1];
    hex_encode(report->digest, SHA256_SIZE, digest);
    json_t *nodes = json_array();
    for (size_t i = 0; i < report->copy_count; i++) {
        (void)json_array_append_new(nodes,
            json_pack("{so sI}", "node", json_out_node(report->copies[i].node), "last",
                (json_int_t)report->copies[i].last));
    }
    return json_pack("{ss so sI so sI sI sI sI sI sI sI sI sI sI sI ss so}", "cluster",
        hex_encode(report->cluster, UUID_SIZE, cluster), "by", json_out_text(report->by),
        "verified_at_s", (json_int_t)report->now_s, "nodes", nodes, "records",
        (json_int_t)counts->records, "accepted", (json_int_t)counts->accepted, "refused",
        (json_int_t)counts->refused, "duplicates", (json_int_t)counts->duplicates, "events",
        (json_int_t)counts->events, "corrections", (json_int_t)counts->corrections, "voids",
        (json_int_t)counts->voids, "late", (json_int_t)counts->late, "extended",
        (json_int_t)counts->extended, "recoveries", (json_int_t)counts->recoveries, "clock_resets",
        (json_int_t)counts->clock_resets, "digest", digest, "checkpoints",
        checkpoints_json(report));
}

static json_t *school_json(const struct verify_report *report)
{
    const struct verifier_counts *counts = report->counts;
    const struct bytes note = buffer_bytes(&report->tree->note);
    char cluster[2 * UUID_SIZE + 1];
    json_t *nodes = json_array();
    for (size_t i = 0; i < report->trees->count; i++) {
        const struct evidence *tree = &report->trees->pieces[i];
        (void)json_array_append_new(nodes,
            json_pack("{so sI}", "endpoint", json_out_text(tree->file), "last",
                (json_int_t)tree->checkpoint.size));
    }
    return json_pack("{ss sI so sI so sI sI sI sI sI ss%}", "cluster",
        hex_encode(report->cluster, UUID_SIZE, cluster), "school",
        (json_int_t)report->tree->checkpoint.school, "by", json_out_text(report->by),
        "verified_at_s", (json_int_t)report->now_s, "nodes", nodes, "entries",
        (json_int_t)counts->records, "accepted", (json_int_t)counts->accepted, "refused",
        (json_int_t)counts->refused, "duplicates", (json_int_t)counts->duplicates, "recoveries",
        (json_int_t)counts->recoveries, "checkpoint", note.data, note.size);
}

static bool add_erased_json(const struct erased_findings *erased, json_t *object)
{
    return erased->parts == 0 ||
        json_object_set_new(object, "erased",
            json_pack("{sI sI sI}", "entries", (json_int_t)erased->records, "texts",
                (json_int_t)erased->parts, "without_act", (json_int_t)erased->uncovered)) == 0;
}

/* Frees the object, which may be NULL. */
static int write_json(const struct verify_report *report, json_t *object, FILE *out)
{
    const struct backdated *backdated = &report->against->backdated;
    const bool is_whole = object != NULL && add_erased_json(&report->erased, object) &&
        (backdated->count == 0 ||
            json_object_set_new(object, "backdated", against_show_backdated_json(backdated)) ==
                0) &&
        (report->against->count == 0 ||
            json_object_set_new(object, "against", against_show_json(report->against)) == 0);
    if (!is_whole) {
        json_decref(object);
        return STATUS_NO_MEMORY;
    }
    return json_out_write(object, out);
}

int verify_report_write(const struct verify_report *report, bool json, FILE *out)
{
    const bool is_of_school = report->tree != NULL;
    if (json) {
        json_t *object = is_of_school ? school_json(report) : log_json(report);
        if (json_object_set_new(object, "comparison", comparison_json(report->comparison)) != 0) {
            json_decref(object);
            return STATUS_NO_MEMORY;
        }
        return write_json(report, object, out);
    }
    if (is_of_school) {
        write_school_text(report, out);
    } else {
        write_log_text(report, out);
    }
    return ferror(out) ? STATUS_IO : STATUS_OK;
}

bool verify_report_deliver(const struct verify_report *report, bool is_confirmed, bool json,
    const struct verify_observer *observer)
{
    int status = STATUS_OK;
    if (!observer->prints_nothing && is_confirmed) {
        status = verify_report_write(report, json, stdout);
    } else if (!observer->prints_nothing && json) {
        /* Evidence differs. Print only its results, so the output is not taken for a report. */
        status = write_json(report, json_object(), stdout);
    }
    if (observer->take != NULL) {
        observer->take(observer->arg, report, is_confirmed);
    } else if (is_confirmed && !against_show_backdated(report->against)) {
        return false;
    }
    return status == STATUS_OK;
}

void verify_report_say_uncovered(
    const char *name, const struct erased_findings *found, bool is_backup)
{
    say("%s%s: index %" PRIu64 ": part %" PRIu32 " is erased, and no erasure record covers it",
        is_backup ? "warning: " : "", name, found->index, found->part);
    if (found->uncovered > 1) {
        say("%" PRIu64 " erased parts in total have no erasure record", found->uncovered);
    }
    if (is_backup) {
        say("the erasure record may be newer than this backup: verify it together with the running "
            "nodes");
        return;
    }
    say("this is a forgery, unless the node has yet to receive the erasure record, or a recovery "
        "has lost it. Then verify again later, or have the head record the processing block and "
        "the erasure again");
}
