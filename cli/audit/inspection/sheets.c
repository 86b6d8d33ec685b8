#include "cli/audit/inspection/sheets.h"

#include "base/array.h"
#include "base/civil_day.h"
#include "base/file.h"
#include "base/hex.h"
#include "base/time_units.h"
#include "cli/audit/log_keys.h"
#include "cli/audit/verify.h"
#include "cli/common/moment.h"
#include "cli/common/text_buffer.h"
#include "proto/proof/proof_text.h"
#include "rpc/tls/tls.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

#define SHEETS "sheets"
#define LOST   ".lost"

enum { GIVEN_MAX = 64, ROOT_BYTES_IN_NAME = 4 };

static struct {
    const char *sources[GIVEN_MAX];
    uint32_t days[GIVEN_MAX];
    size_t source_count, day_count;
} given;

static struct inspected_sheet *find_sheet(const struct inspection *inspection, const char *name)
{
    for (size_t i = 0; i < inspection->sheet_count; i++) {
        if (strcmp(inspection->sheets[i].name, name) == 0) {
            return &inspection->sheets[i];
        }
    }
    return NULL;
}

/* Finds or adds the printout. A new one takes the note out of the piece. NULL: out of memory. */
static struct inspected_sheet *sheet_of(struct inspection *inspection, struct evidence *piece)
{
    char root[2 * ROOT_BYTES_IN_NAME + 1];
    struct inspected_sheet sheet = {.checkpoint = piece->checkpoint, .note = piece->note};
    (void)snprintf(sheet.name, sizeof sheet.name, SHEETS "/%" PRIu64 "-%" PRIu64 "-%s",
        piece->checkpoint.school, piece->checkpoint.size,
        hex_encode(piece->checkpoint.root, ROOT_BYTES_IN_NAME, root));
    struct inspected_sheet *known = find_sheet(inspection, sheet.name);
    if (known != NULL) {
        return known;
    }
    struct inspected_sheet *grown = array_grow(
        inspection->sheets, inspection->sheet_count + 1, sizeof *grown, &inspection->sheet_room);
    if (grown == NULL) {
        return NULL;
    }
    piece->note = (struct buffer){0};
    inspection->sheets = grown;
    grown[inspection->sheet_count] = sheet;
    return &grown[inspection->sheet_count++];
}

void sheets_free(struct inspection *inspection)
{
    for (size_t i = 0; i < inspection->sheet_count; i++) {
        buffer_deinit(&inspection->sheets[i].note);
    }
    free(inspection->sheets);
}

/* ---- the command line. An inspector types it, so errors are also printed in Russian ---- */

bool sheets_take_source(void *arg, const char *text)
{
    (void)arg;
    if (given.source_count == GIVEN_MAX) {
        say("--sheet can be given at most %d times", GIVEN_MAX);
        return false;
    }
    given.sources[given.source_count++] = text;
    return true;
}

bool sheets_take_day(void *arg, const char *text)
{
    (void)arg;
    if (given.day_count == GIVEN_MAX) {
        say("--received can be given at most %d times", GIVEN_MAX);
        return false;
    }
    if (!moment_parse_day(text, &given.days[given.day_count++])) {
        say("--received is a day such as 30.10.2026 or 2026-10-30, not '%s'", text);
        say("После --received напишите день полностью, например 30.10.2026.");
        return false;
    }
    return true;
}

static int refuse(const char *english, const char *russian)
{
    say("%s", english);
    say("%s", russian);
    return EXIT_WRONG_USE;
}

static bool is_inside(const char *path, const char *dir)
{
    char *file = realpath(path, NULL);
    char *folder = dir != NULL ? realpath(dir, NULL) : NULL;
    const bool found = file != NULL && folder != NULL &&
        strncmp(file, folder, strlen(folder)) == 0 && file[strlen(folder)] == '/';
    free(file);
    free(folder);
    return found;
}

static int read_source(const char *source, struct evidence_list *list)
{
    struct error err;
    const bool is_file = strcmp(source, "-") == 0 || access(source, F_OK) == 0;
    if (!is_file && strstr(source, "zhurnal/") == NULL && strstr(source, "paper=") == NULL) {
        say("there is no file %s", source);
        say("Файла «%s» нет. Проверьте его имя.", source);
        return EXIT_WRONG_USE;
    }
    const int status = is_file ? evidence_read(list, source, &err)
                               : evidence_parse(list, "--sheet", bytes_of_text(source), &err);
    return status == STATUS_OK
        ? EXIT_OK
        : refuse(err.text,
              "Код ведомости не прочитан. Нужен её файл HTML или весь текст её QR-кода. Код с "
              "бумаги, PDF или фотографии прочитайте телефоном и сохраните в текстовый файл.");
}

/* Checks a printout's code. A signing key that log.pub lacks is no reason to refuse it, because
 * that file comes from the administrator, who is being audited. */
static int check_piece(
    const struct evidence *piece, const struct cli_session *session, const struct note_keys *keys)
{
    struct checkpoint checkpoint;
    struct error err;
    const struct bytes note = buffer_bytes(&piece->note);
    if (piece->kind != EVIDENCE_CHECKPOINT) {
        return refuse("--sheet takes a printout. Give other evidence with --against",
            "Это не ведомость. Отчёт, квитанцию или архив назовите после --against.");
    }
    if (checkpoint_parse(note, &checkpoint, &err) != STATUS_OK ||
        checkpoint_open(note, keys, &checkpoint, &err) == STATUS_CORRUPT) {
        return refuse("the code of the sheet is truncated or mistyped: its signature does not fit",
            "Код ведомости скопирован не полностью или с ошибкой. Прочитайте его ещё раз.");
    }
    const uint8_t *cluster = tls_context_identity(session->tls)->cluster;
    return memcmp(piece->checkpoint.cluster, cluster, UUID_SIZE) == 0
        ? EXIT_OK
        : refuse("the sheet is from another cluster",
              "Эта ведомость напечатана из другого журнала. Если она из проверяемой школы, журнал "
              "заменили целиком: сообщите учредителю.");
}

static int read_given(const char *source, uint32_t day, const struct cli_session *session,
    const struct note_keys *keys, struct inspection *inspection)
{
    struct evidence_list list = {0};
    int code = read_source(source, &list);
    for (size_t i = 0; i < list.count && code == EXIT_OK; i++) {
        code = check_piece(&list.pieces[i], session, keys);
        struct inspected_sheet *sheet =
            code == EXIT_OK ? sheet_of(inspection, &list.pieces[i]) : NULL;
        if (sheet != NULL) {
            sheet->received_day = day;
            sheet->is_new = true;
            sheet->added_s = inspection->now_s;
        } else if (code == EXIT_OK) {
            say("out of memory");
            code = EXIT_REFUSED;
        }
    }
    evidence_free(&list);
    return code;
}

int sheets_read_given(struct cli_session *session, const char *dir, struct inspection *inspection)
{
    static struct note_keys keys;
    const struct context *context = session->context;
    if (given.source_count != given.day_count) {
        return refuse("give one --received DAY for each --sheet",
            "Для каждой ведомости назовите день, когда её получили из школы: --sheet ФАЙЛ "
            "--received 30.10.2026");
    }
    int code = given.source_count > 0 ? log_keys_load(context, verify_keys_file(), &keys) : EXIT_OK;
    for (size_t i = 0; i < given.source_count && code == EXIT_OK; i++) {
        if (is_inside(given.sources[i], dir) || is_inside(given.sources[i], context->tls)) {
            code = refuse("a sheet in the directory from the administrator proves nothing",
                "Ведомость из папки администратора ничего не доказывает. Возьмите ту, которая "
                "хранилась у учредителя или у вас, и положите её вне этой папки.");
        } else if (civil_day_number(given.days[i]) > inspection->now_s / S_IN_DAY + 1) {
            code = refuse("--received names a day in the future",
                "День после --received ещё не наступил. Проверьте его и дату на своём компьютере.");
        } else {
            code = read_given(given.sources[i], given.days[i], session, &keys, inspection);
        }
    }
    return code;
}

/* ---- the folder ---- */

static int read_kept(
    const char *folder, const char *name, struct inspection *inspection, struct error *err)
{
    struct buffer text = {0};
    struct evidence_list list = {0};
    uint64_t day = 0;
    uint64_t added_s = 0;
    uint64_t epoch = 0;
    int status = witness_file_read(folder, name, NOTE_SIZE_MAX, &text, err);
    struct bytes rest = buffer_bytes(&text);
    if (status == STATUS_OK &&
        (!proof_take_number(&rest, ' ', &day) || !proof_take_number(&rest, ' ', &added_s) ||
            !proof_take_number(&rest, '\n', &epoch) || day > UINT32_MAX ||
            !civil_day_exists((uint32_t)day) || added_s > UINT32_MAX ||
            evidence_parse(&list, name, rest, err) != STATUS_OK ||
            list.pieces[0].kind != EVIDENCE_CHECKPOINT)) {
        status = error_set(err, STATUS_CORRUPT,
            "%s/%s is damaged. Delete it, and give the sheet again with --sheet", folder, name);
    }
    struct inspected_sheet *sheet =
        status == STATUS_OK && list.count > 0 ? sheet_of(inspection, list.pieces) : NULL;
    if (sheet != NULL) {
        sheet->received_day = sheet->is_new ? sheet->received_day : (uint32_t)day;
        sheet->added_s = (int64_t)added_s;
        /* Compare a lost printout if it is given again in a new epoch: its entries may be back. */
        const bool is_tried_again =
            sheet->is_new && inspection->epoch != 0 && epoch != inspection->epoch;
        sheet->was_cut |= strstr(name, LOST) != NULL && !is_tried_again;
    } else if (status == STATUS_OK) {
        status = error_no_memory(err);
    }
    evidence_free(&list);
    buffer_deinit(&text);
    return status;
}

static int by_school_and_size(const void *left, const void *right)
{
    const struct checkpoint *a = &((const struct inspected_sheet *)left)->checkpoint;
    const struct checkpoint *b = &((const struct inspected_sheet *)right)->checkpoint;
    return a->school != b->school ? (a->school > b->school) - (a->school < b->school)
                                  : (a->size > b->size) - (a->size < b->size);
}

static int add_to_evidence(
    const struct inspected_sheet *sheet, struct evidence_list *evidence, struct error *err)
{
    struct evidence piece = {.kind = EVIDENCE_CHECKPOINT,
        .file = sheet->name,
        .checkpoint = sheet->checkpoint,
        .received_day = sheet->received_day};
    return buffer_append(&piece.note, sheet->note.bytes, sheet->note.size) == STATUS_OK
        ? evidence_add(evidence, &piece, err)
        : error_no_memory(err);
}

int sheets_read_kept(const char *folder, struct evidence_list *evidence,
    struct inspection *inspection, struct error *err)
{
    char path[WITNESS_PATH_SIZE];
    struct dirent **names = NULL;
    int status = witness_file_path(path, folder, SHEETS, err);
    const int count =
        status == STATUS_OK && access(path, F_OK) == 0 ? scandir(path, &names, NULL, NULL) : 0;
    status = count < 0 ? file_error(err, "read", path) : status;
    for (int i = 0; i < count; i++) {
        if (status == STATUS_OK && names[i]->d_name[0] != '.') {
            status = read_kept(path, names[i]->d_name, inspection, err);
        }
        free(names[i]);
    }
    free((void *)names);
    if (inspection->sheet_count > 1) {
        qsort(inspection->sheets, inspection->sheet_count, sizeof *inspection->sheets,
            by_school_and_size);
    }
    for (size_t i = 0; i < inspection->sheet_count && status == STATUS_OK; i++) {
        if (!inspection->sheets[i].was_cut) {
            status = add_to_evidence(&inspection->sheets[i], evidence, err);
        }
    }
    return status;
}

static int keep_sheet(
    const char *path, const struct inspected_sheet *sheet, uint64_t epoch, struct error *err)
{
    char lost[sizeof sheet->name + sizeof LOST];
    struct buffer text = {0};
    const bool is_cut = sheet->word == WITNESS_LOST;
    const char *usual = sheet->name + strlen(SHEETS "/");
    (void)snprintf(lost, sizeof lost, "%s" LOST, usual);
    text_buffer_add(&text, "%" PRIu32 " %" PRId64 " %" PRIu64 "\n%.*s", sheet->received_day,
        sheet->added_s, epoch, (int)sheet->note.size, (const char *)sheet->note.bytes);
    const int status = witness_file_replace(path, is_cut ? lost : usual, buffer_bytes(&text), err);
    buffer_deinit(&text);
    return status == STATUS_OK ? witness_file_remove(path, is_cut ? usual : lost, err) : status;
}

int sheets_keep(const char *folder, const struct inspection *inspection, struct error *err)
{
    char path[WITNESS_PATH_SIZE];
    int status = witness_file_path(path, folder, SHEETS, err);
    for (size_t i = 0; i < inspection->sheet_count && status == STATUS_OK; i++) {
        const struct inspected_sheet *sheet = &inspection->sheets[i];
        if (sheet->is_compared && (sheet->is_new || sheet->word == WITNESS_LOST)) {
            status = keep_sheet(path, sheet, inspection->epoch, err);
        }
    }
    return status;
}

/* ---- results ---- */

void sheets_note(const struct against_result *result, struct inspection *inspection)
{
    struct inspected_sheet *sheet = find_sheet(inspection, result->evidence->file);
    if (sheet == NULL) {
        return;
    }
    sheet->is_compared = true;
    sheet->word = result->word;
    sheet->shown_size = result->size;
    sheet->last_s = result->last_s;
}

bool sheets_is_same(const struct inspected_sheet *sheet)
{
    return sheet->is_compared && sheet->word == WITNESS_SAME;
}

bool sheets_match(const struct inspection *inspection, uint64_t school)
{
    bool found = false;
    for (size_t i = 0; i < inspection->sheet_count && !found; i++) {
        const struct inspected_sheet *sheet = &inspection->sheets[i];
        found = sheets_is_same(sheet) && sheet->checkpoint.school == school;
    }
    return found;
}

enum witness_word sheets_word(const struct inspection *inspection)
{
    enum witness_word word = WITNESS_SAME;
    for (size_t i = 0; i < inspection->sheet_count; i++) {
        word = inspection->sheets[i].word > word ? inspection->sheets[i].word : word;
    }
    return word;
}

json_t *sheets_json(const struct inspection *inspection)
{
    json_t *all = json_array();
    for (size_t i = 0; i < inspection->sheet_count; i++) {
        const struct inspected_sheet *sheet = &inspection->sheets[i];
        (void)json_array_append_new(all,
            json_pack("{sI sI sI ss*}", "school", (json_int_t)sheet->checkpoint.school, "size",
                (json_int_t)sheet->checkpoint.size, "received", (json_int_t)sheet->received_day,
                "result",
                sheet->was_cut           ? "lost_earlier"
                    : sheet->is_compared ? witness_word_text(sheet->word)
                                         : NULL));
    }
    return all;
}
