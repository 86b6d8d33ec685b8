/* Reads xls with FreeXL. That library can crash, loop or take much memory on a damaged file, so it
 * runs in a child process with limits, and sends the cells through a pipe. It reads only by a path,
 * so it gets the path of a file in memory. */
#include "documents/tables/xls_records.h"

#include <errno.h>
#include <fcntl.h>
#include <freexl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

enum { CHILD_SECONDS = 10, CHILD_MEMORY = 256 << 20, SILENCE_MS = 120000, PIECE = 64 << 10 };

enum message_kind { MESSAGE_SHEET, MESSAGE_CELL, MESSAGE_END };

/* A message of the child. It is followed by a text of `size` bytes, of which the last is a NUL. */
struct message {
    uint32_t kind, row, column, size;
};

/* ---- the child ---- */

static void send_text(FILE *out, struct message message, const char *text)
{
    message.size = (uint32_t)strlen(text) + 1;
    if (fwrite(&message, sizeof message, 1, out) != 1 || fwrite(text, message.size, 1, out) != 1) {
        _exit(EXIT_FAILURE);
    }
}

static const char *text_of(const FreeXL_CellValue *value, char out[CELL_NUMBER_SIZE])
{
    char iso[CELL_NUMBER_SIZE];
    switch (value->type) {
    case FREEXL_CELL_INT:
        return cell_number_text(value->value.int_value, NUMBER_PLAIN, false, out);
    case FREEXL_CELL_DOUBLE:
        return cell_number_text(value->value.double_value, NUMBER_PLAIN, false, out);
    case FREEXL_CELL_DATETIME:
        (void)snprintf(iso, sizeof iso, "%s", value->value.text_value);
        iso[sizeof "2015-03-07" - 1] = 'T';
        return cell_number_of_iso(iso, out);
    case FREEXL_CELL_TIME:
        (void)snprintf(out, CELL_NUMBER_SIZE, "%.5s", value->value.text_value);
        return out;
    case FREEXL_CELL_DATE:
    case FREEXL_CELL_TEXT:
    case FREEXL_CELL_SST_TEXT:
        return value->value.text_value != NULL ? value->value.text_value : "";
    default:
        return "";
    }
}

static bool send_sheet(FILE *out, const void *book, unsigned short index)
{
    const char *name = NULL;
    unsigned rows = 0;
    unsigned short columns = 0;
    if (freexl_get_worksheet_name(book, index, &name) != FREEXL_OK ||
        freexl_select_active_worksheet(book, index) != FREEXL_OK ||
        freexl_worksheet_dimensions(book, &rows, &columns) != FREEXL_OK) {
        return false;
    }
    send_text(out, (struct message){.kind = MESSAGE_SHEET}, name != NULL ? name : "");
    for (unsigned row = 0; row < rows && row < XLS_ROWS; row++) {
        for (unsigned short column = 0; column < columns; column++) {
            FreeXL_CellValue value;
            char written[CELL_NUMBER_SIZE];
            if (freexl_get_cell_value(book, row, column, &value) != FREEXL_OK) {
                return false;
            }
            const char *text = text_of(&value, written);
            if (text[0] != '\0') {
                send_text(out, (struct message){MESSAGE_CELL, row, column, 0}, text);
            }
        }
    }
    return true;
}

static void set_limit(int resource, rlim_t value)
{
    const struct rlimit limit = {value, value};
    (void)setrlimit((__rlimit_resource_t)resource, &limit);
}

/* The child begins with all the memory of its parent, so the limit is counted from there. */
static void confine(void)
{
    static const int fatal[] = {SIGSEGV, SIGBUS, SIGFPE, SIGABRT, SIGILL, SIGTERM, SIGINT, SIGHUP};
    char pages[64] = "";
    int statm = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
    if (statm >= 0 && read(statm, pages, sizeof pages - 1) > 0) {
        set_limit(RLIMIT_AS, strtoul(pages, NULL, 10) * (rlim_t)getpagesize() + CHILD_MEMORY);
    }
    if (statm >= 0) {
        (void)close(statm);
    }
    set_limit(RLIMIT_CPU, CHILD_SECONDS);
    set_limit(RLIMIT_CORE, 0);
    for (size_t i = 0; i < sizeof fatal / sizeof *fatal; i++) {
        (void)signal(fatal[i], SIG_DFL);
    }
}

static _Noreturn void run_child(struct bytes content, int pipe_end)
{
    /* The child must keep no connection of its parent open. FreeXL's messages are discarded. */
    if (pipe_end > 0) {
        (void)close_range(0, (unsigned)pipe_end - 1, 0);
    }
    (void)close_range((unsigned)pipe_end + 1, ~0U, 0);
    confine();
    char path[64];
    const void *book = NULL;
    unsigned count = 0;
    FILE *out = fdopen(pipe_end, "w");
    int file = memfd_create("xls", 0);
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", file);
    bool is_read = out != NULL && file >= 0 &&
        write(file, content.data, content.size) == (ssize_t)content.size &&
        freexl_open(path, &book) == FREEXL_OK &&
        freexl_get_info(book, FREEXL_BIFF_SHEET_COUNT, &count) == FREEXL_OK;
    for (unsigned i = 0; is_read && i < count; i++) {
        is_read = send_sheet(out, book, (unsigned short)i);
    }
    if (is_read) {
        send_text(out, (struct message){.kind = MESSAGE_END}, "");
        (void)fflush(out);
    }
    _exit(is_read ? EXIT_SUCCESS : EXIT_FAILURE);
}

/* ---- the parent ---- */

struct receiver {
    struct reader *reader;
    const struct xls_records *records;
    const struct xls_sheet *sheet; /* The sheet that is being read, or NULL. */
    size_t sheet_count, next_formula;
    bool has_ended;
};

/* Our own reader found the records intact, so FreeXL failed on a variant that it does not know. */
static int refuse_variant(const struct receiver *r)
{
    return !r->records->is_biff8
        ? reader_fail(r->reader,
              "this workbook of Excel 95 or 5.0 cannot be read here. Open it and save it as xlsx",
              "Эту книгу Excel 95 или 5.0 прочитать не можем. Откройте её и сохраните как xlsx")
        : reader_fail(r->reader,
              "this kind of xls file cannot be read here. Open it and save it as xlsx",
              "Эту разновидность xls прочитать не можем. Откройте файл и сохраните как xlsx");
}

static int put_cell(struct receiver *r, uint32_t row, uint32_t column, const char *text)
{
    int status = STATUS_OK;
    if (row + 1 != r->reader->row) {
        status =
            reader_row(r->reader, row + 1, (r->sheet->hidden_rows[row / 8] >> row % 8 & 1) != 0);
    }
    return status != STATUS_OK ? status : reader_text(r->reader, column, bytes_of_text(text));
}

static int put_formulas(struct receiver *r, uint32_t row)
{
    int status = STATUS_OK;
    for (; status == STATUS_OK && r->sheet != NULL && r->next_formula < r->sheet->formula_count &&
         r->sheet->formulas[r->next_formula].row < row;
         r->next_formula++) {
        const struct xls_formula *formula = &r->sheet->formulas[r->next_formula];
        status = put_cell(r, formula->row, formula->column, formula->text);
    }
    return status;
}

static int take(struct receiver *r, struct message message, const char *text)
{
    int status = put_formulas(r, message.kind == MESSAGE_CELL ? message.row : XLS_ROWS);
    if (status != STATUS_OK) {
        return status;
    }
    if (message.kind == MESSAGE_CELL && r->sheet != NULL && message.row < XLS_ROWS) {
        return put_cell(r, message.row, message.column, text);
    }
    if (message.kind == MESSAGE_END && r->sheet_count == r->records->sheet_count) {
        r->has_ended = true;
        return STATUS_OK;
    }
    if (message.kind != MESSAGE_SHEET || r->sheet_count == r->records->sheet_count) {
        return refuse_variant(r);
    }
    r->sheet = r->records->sheets[r->sheet_count++];
    r->next_formula = 0;
    status = reader_sheet(r->reader, text, r->sheet->is_hidden);
    for (size_t i = 0; i < r->sheet->merge_count && status == STATUS_OK; i++) {
        status = reader_merge(r->reader, r->sheet->merges[i]);
    }
    return status;
}

static int take_messages(struct receiver *r, struct buffer *received)
{
    struct message message;
    int status = STATUS_OK;
    while (status == STATUS_OK && received->size >= sizeof message) {
        const char *at = (const char *)buffer_bytes(received).data;
        memcpy(&message, at, sizeof message);
        if (message.size == 0 || message.size > READER_TEXT_MAX) {
            return reader_damaged(r->reader);
        }
        if (received->size < sizeof message + message.size) {
            break;
        }
        status = at[sizeof message + message.size - 1] == '\0'
            ? take(r, message, at + sizeof message)
            : reader_damaged(r->reader);
        buffer_consume(received, sizeof message + message.size);
    }
    return status;
}

static int receive(struct receiver *r, int pipe_end)
{
    struct buffer received = {0};
    int status = STATUS_OK;
    while (status == STATUS_OK && !r->has_ended) {
        struct pollfd wanted = {.fd = pipe_end, .events = POLLIN};
        uint8_t *piece = buffer_reserve(&received, PIECE);
        int ready = piece != NULL ? poll(&wanted, 1, SILENCE_MS) : 0;
        ssize_t size = ready > 0 ? read(pipe_end, piece, PIECE) : ready;
        if (size > 0) {
            buffer_commit(&received, (size_t)size);
            status = take_messages(r, &received);
        } else if (size == 0 || errno != EINTR) {
            status = piece != NULL ? refuse_variant(r) : STATUS_NO_MEMORY;
        }
    }
    buffer_deinit(&received);
    return status;
}

static int read_by_child(
    struct reader *reader, struct bytes content, const struct xls_records *records)
{
    int ends[2];
    if (pipe2(ends, O_CLOEXEC) != 0) {
        return STATUS_NO_MEMORY;
    }
    pid_t child = fork();
    if (child == 0) {
        run_child(content, ends[1]);
    }
    (void)close(ends[1]);
    struct receiver receiver = {.reader = reader, .records = records};
    int status = child > 0 ? receive(&receiver, ends[0]) : STATUS_NO_MEMORY;
    (void)close(ends[0]);
    if (child > 0) {
        (void)kill(child, SIGKILL);
        (void)TEMP_FAILURE_RETRY(waitpid(child, NULL, 0));
    }
    return status;
}

int xls_read(struct reader *reader, struct bytes content)
{
    struct arena arena;
    struct xls_records records;
    int status;
    arena_init(&arena, reader_limit(reader, WORKBOOK_UNPACKED_MAX));
    if (!xls_records_read(content, &arena, &records)) {
        status = reader_damaged(reader);
    } else if (records.is_encrypted) {
        status = reader_encrypted(reader);
    } else if (!records.is_workbook && records.is_word) {
        status = reader_fail(reader,
            "the file is an old document of Word. Save it as docx, or copy the table into Excel",
            "Это старый документ Word. Сохраните его как docx или скопируйте таблицу и вставьте "
            "её");
    } else if (!records.is_workbook) {
        status = reader_fail(reader,
            "the file belongs to another program than Excel. Copy the table into Excel",
            "Это файл не Excel, а другой программы. Скопируйте таблицу и вставьте её");
    } else {
        status = read_by_child(reader, content, &records);
    }
    arena_reset(&arena);
    return status;
}
