#include "cli/audit/inspection/dates.h"

#include "base/array.h"
#include "cli/audit/inspection/entry_lines.h"
#include "cli/audit/inspection/lines.h"
#include "cli/audit/inspection/past.h"
#include "cli/common/text.h"
#include "cli/common/text_buffer.h"
#include "cli/repair/new_epoch.h"
#include "proto/proof/proof_text.h"

#include <inttypes.h>
#include <stdlib.h>

#define BACKDATED "backdated"

/* ---- what was reported ---- */

/* A recovery may reuse an index for another entry, so index and time together identify an entry. */
struct reported {
    uint64_t index, time_s, is_confirmed;
};

static int compare_reported(const void *left, const void *right)
{
    return memcmp(left, right, sizeof(struct reported));
}

int dates_read(const char *folder, struct inspection *inspection, struct error *err)
{
    struct buffer text = {0};
    struct buffer *all = &inspection->reported;
    struct reported one;
    int status = witness_file_read(folder, BACKDATED, SIZE_MAX, &text, err);
    for (struct bytes rest = buffer_bytes(&text); status == STATUS_OK &&
         proof_take_number(&rest, ' ', &one.index) && proof_take_number(&rest, ' ', &one.time_s) &&
         proof_take_number(&rest, '\n', &one.is_confirmed);) {
        if (buffer_append(all, &one, sizeof one) != STATUS_OK) {
            status = error_no_memory(err);
        }
    }
    if (all->size > 0) {
        qsort(all->bytes, all->size / sizeof one, sizeof one, compare_reported);
    }
    buffer_deinit(&text);
    return status == STATUS_NOT_FOUND ? STATUS_OK : status;
}

static bool has_line(
    const struct inspection *in, const struct backdated_entry *entry, bool is_confirmed)
{
    const struct reported key = {entry->index, (uint64_t)entry->time_s, is_confirmed};
    return in->reported.size > 0 &&
        bsearch(&key, in->reported.bytes, in->reported.size / sizeof key, sizeof key,
            compare_reported) != NULL;
}

/* An earlier unconfirmed warning does not suppress a confirmed finding about the same entry. */
static bool is_reported(const struct inspection *in, const struct backdated_entry *entry)
{
    return has_line(in, entry, true) || has_line(in, entry, entry->bound.seen.is_confirmed);
}

int dates_keep(const char *folder, const struct inspection *inspection, struct error *err)
{
    struct buffer text = {0};
    const struct reported *earlier = (const void *)inspection->reported.bytes;
    if (inspection->backdated.count == 0) {
        return STATUS_OK;
    }
    for (size_t i = 0; i < inspection->reported.size / sizeof *earlier; i++) {
        text_buffer_add(&text, "%" PRIu64 " %" PRIu64 " %" PRIu64 "\n", earlier[i].index,
            earlier[i].time_s, earlier[i].is_confirmed);
    }
    for (size_t i = 0; i < inspection->backdated.count; i++) {
        const struct backdated_entry *entry = &inspection->backdated.entries[i];
        text_buffer_add(&text, "%" PRIu64 " %" PRIu64 " %d\n", entry->index,
            (uint64_t)entry->time_s, entry->bound.seen.is_confirmed);
    }
    const int status = witness_file_replace(folder, BACKDATED, buffer_bytes(&text), err);
    buffer_deinit(&text);
    return status;
}

/* ---- what is new ---- */

/* When schools are verified one by one, each shows the same recoveries. Report each only once. */
static bool is_new_recovery(const struct inspection *in, uint64_t epoch)
{
    uint64_t held = 0;
    for (size_t i = 0; i < in->school_count; i++) {
        held = in->schools[i].held_epoch > held ? in->schools[i].held_epoch : held;
    }
    for (size_t i = 0; i < in->backdated.step_count; i++) {
        if (in->backdated.steps[i].epoch == epoch) {
            return false;
        }
    }
    return epoch > held || (epoch == in->epoch && epoch != held);
}

static bool is_since_last_run(
    const struct inspection *in, const struct against *against, const struct clock_step *step)
{
    const struct inspected_school *school = past_find_school(in, step->school);
    return step->epoch != 0
        ? is_new_recovery(in, step->epoch)
        : step->index > against_index_of(against, step->school, school != NULL ? school->held : 0);
}

int dates_note(struct against *against, bool is_confirmed, struct inspection *inspection)
{
    struct backdated *from = &against->backdated;
    struct backdated *to = &inspection->backdated;
    struct backdated_entry *entries =
        array_grow(to->entries, to->count + from->count + 1, sizeof *entries, &to->room);
    to->entries = entries != NULL ? entries : to->entries;
    struct clock_step *steps =
        array_grow(to->steps, to->step_count + from->step_count + 1, sizeof *steps, &to->step_room);
    to->steps = steps != NULL ? steps : to->steps;
    if (entries == NULL || steps == NULL) {
        return STATUS_NO_MEMORY;
    }
    for (size_t i = 0; is_confirmed && i < from->count; i++) {
        if (!is_reported(inspection, &from->entries[i])) {
            entries[to->count++] = from->entries[i];
            from->entries[i].payload = (struct buffer){0};
        }
    }
    for (size_t i = 0; i < from->step_count; i++) {
        if (is_since_last_run(inspection, against, &from->steps[i])) {
            steps[to->step_count++] = from->steps[i];
            from->steps[i].payload = (struct buffer){0};
        }
    }
    to->future = from->future.file != NULL ? from->future : to->future;
    return STATUS_OK;
}

/* ---- the page ---- */

static void write_source(const struct inspection *in, struct time_bound bound, FILE *out)
{
    if (bound.file == in->past) {
        (void)fputs("по прежней проверке", out);
    } else {
        lines_text("по данным из «", bound.file, out);
        (void)fputs("»", out);
    }
}

static bool write_entries(const struct inspection *in, bool is_confirmed, size_t most, FILE *out)
{
    char bears[LOCAL_TIME_SIZE];
    char absent[LOCAL_TIME_SIZE];
    struct entry_lines lines = {.inspection = in};
    size_t count = 0;
    for (size_t i = 0; i < in->backdated.count; i++) {
        const struct backdated_entry *entry = &in->backdated.entries[i];
        if (entry->bound.seen.is_confirmed != is_confirmed || count++ >= most) {
            continue;
        }
        lines_begin_school(in, entry->school, out);
        (void)fprintf(out, ": запись журнала № %" PRIu64 " помечена %s, но %s её ещё не %s (",
            entry->index, lines_time(in, entry->time_s, bears),
            lines_time(in, entry->bound.seen.time, absent), is_confirmed ? "было" : "видели");
        write_source(in, entry->bound, out);
        (void)fputs(").\n", out);
        entry_lines_write(&lines, buffer_bytes(&entry->payload), out);
    }
    entry_lines_close(&lines);
    return lines_more(in, count, most, out);
}

bool dates_write_found(const struct inspection *inspection, size_t most, FILE *out)
{
    return write_entries(inspection, true, most, out);
}

static void write_recovery(const struct inspection *in, const struct clock_step *step, FILE *out)
{
    char time[LOCAL_TIME_SIZE];
    const struct bytes why = new_epoch_typed_why_in(buffer_bytes(&step->payload));
    (void)fputs(DASH "Журнал восстанавливали после сбоя.", out);
    if (step->from_s != 0) {
        (void)fprintf(
            out, " Последняя уцелевшая запись помечена %s.", lines_time(in, step->from_s, time));
    }
    if (step->to_s != 0) {
        (void)fprintf(out, " Следующая помечена %s.", lines_time(in, step->to_s, time));
    }
    if (why.size > 0) {
        (void)fputs(" Названная причина: «", out);
        text_write((const char *)why.data, why.size, out);
        (void)fputs("».", out);
    }
    (void)fputs(" Что записали после уцелевшей записи и до сбоя, журнал не показывает. Узнайте у "
                "директора, был ли сбой и когда.\n",
        out);
}

static void write_reset(const struct inspection *in, const struct clock_step *step, FILE *out)
{
    char from[LOCAL_TIME_SIZE];
    char to[LOCAL_TIME_SIZE];
    (void)fprintf(out,
        DASH "Администратор перевёл время журнала назад: с %s на %s (запись журнала № %" PRIu64
             ").",
        lines_time(in, step->from_s, from), lines_time(in, step->to_s, to), step->index);
    entry_lines_write_reset_reason(buffer_bytes(&step->payload), out);
    (void)fputs(" Так исправляют спешившие часы, но так же ставят и прошлую дату. Спросите, что "
                "случилось.\n",
        out);
}

static bool write_steps(const struct inspection *in, size_t most, FILE *out)
{
    for (size_t i = 0; i < in->backdated.step_count && i < most; i++) {
        const struct clock_step *step = &in->backdated.steps[i];
        (step->epoch != 0 ? write_recovery : write_reset)(in, step, out);
    }
    return lines_more(in, in->backdated.step_count, most, out);
}

static void write_own_clock(const struct inspection *in, FILE *out)
{
    char own[LOCAL_TIME_SIZE];
    char other[LOCAL_TIME_SIZE];
    if (llabs(in->current.own_s - in->current.cluster_s) > BACKDATED_TOLERANCE_S) {
        lines_item(out,
            "Часы расходятся: на вашем компьютере %s, на серверах %s. Проверьте на своём "
            "компьютере дату, время и часовой пояс. Если они верны, новые записи получают неверную "
            "дату: сообщите директору и учредителю.",
            lines_time(in, in->current.own_s, own), lines_time(in, in->current.cluster_s, other));
    }
    if (in->backdated.future.file != NULL) {
        (void)fputs(DASH "Проверьте дату на своём компьютере: ", out);
        write_source(in, in->backdated.future, out);
        (void)fprintf(out,
            " журнал видели %s, а это время ещё не наступило. Часы спешили тогда или отстают "
            "сейчас. Это время при сверке дат не учитывалось.\n",
            lines_time(in, in->backdated.future.seen.time, other));
    }
}

bool dates_write_uncertainties(const struct inspection *inspection, size_t most, FILE *out)
{
    write_own_clock(inspection, out);
    const bool has_more_steps = write_steps(inspection, most, out);
    if (backdated_count(&inspection->backdated, false) > 0) {
        lines_item(out,
            "Следующие записи, возможно, внесены задним числом, но это не доказано. Так бывает и "
            "после восстановления журнала, и если при той проверке спешили часы компьютера или "
            "отвечал отставший сервер. Проверьте часы того компьютера. Спросите у авторов записей, "
            "когда они их сделали.");
    }
    return write_entries(inspection, false, most, out) || has_more_steps;
}
