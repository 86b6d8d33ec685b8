/* ViewsService. A call reads one piece in the lane of reports, which has threads of its own and a
 * low priority. So an auditor who hashes everything holds up no diary and no write. */
#include "journal/reports/reports.h"
#include "journal/reports/sample.h"
#include "journal/reports/table_rows.h"
#include "node/service/read.h"
#include "proto/codec/encode.h"

struct rows_read {
    struct read read;
    struct row_piece piece;
    struct query query;
    bool is_complete;   /* False: the tables of reports must be filled further. */
    struct bytes reply; /* Encoded; in the arena. */
};

static int read_tables(void *arg, const char *path, struct reading *reading, struct query *query)
{
    struct rows_read *own = arg;
    (void)query;
    own->piece.index = source_index(&reading->source);
    const int status = table_rows_read(&own->piece, path, true, reading->err);
    own->is_complete = status == STATUS_OK;
    return status;
}

static int read_reports(struct rows_read *own, const struct journal_reader *reader)
{
    struct read *read = &own->read;
    struct reading reading;
    reading_begin(&reading, reader, read->request, &read->arena, &read->err);
    int status = reports_check_school(&reading);
    if (status == STATUS_OK) {
        status = reports_use_tables(&reading, &own->query, read_tables, own);
    }
    const int failed = source_status(&reading.source);
    return failed != STATUS_OK ? failed : status;
}

static bool encode_reply(struct rows_read *own)
{
    struct row_piece *piece = &own->piece;
    Zhurnal__V1__HashRowsResponse hash = ZHURNAL__V1__HASH_ROWS_RESPONSE__INIT;
    Zhurnal__V1__ListRowsResponse list = ZHURNAL__V1__LIST_ROWS_RESPONSE__INIT;
    uint8_t sha256[SHA256_SIZE];
    sha256_final(&piece->sha, sha256);
    hash.index = list.index = piece->index;
    hash.next = list.next = piece->next;
    hash.sha256 = (ProtobufCBinaryData){.len = sizeof sha256, .data = sha256};
    hash.next_school = piece->next_school;
    list.rows = piece->rows;
    list.n_rows = piece->count;
    return encode_message(piece->is_list ? &list.base : &hash.base, piece->arena, &own->reply);
}

static int read_piece(struct read *read, const struct journal_reader *reader)
{
    struct rows_read *own = (struct rows_read *)read;
    arena_reset(&read->arena);
    row_piece_init(&own->piece, values_named(read->request, "school"),
        values_message(read->request, "choice"),
        read->request->descriptor == &zhurnal__v1__list_rows_request__descriptor, &read->arena);
    own->is_complete = !own->piece.choice->of_reports;
    const int status = own->is_complete
        ? row_piece_read_views(&own->piece, reader->views, reader->journal)
        : read_reports(own, reader);
    return status == STATUS_OK && own->is_complete && !encode_reply(own) ? STATUS_NO_MEMORY
                                                                         : status;
}

static void send_piece(struct read *read)
{
    const struct rows_read *own = (const struct rows_read *)read;
    if (!own->is_complete) {
        read_at(read, 0);
    } else if (rpc_call_send_encoded(read->call, own->reply) == STATUS_OK) {
        rpc_call_finish(read->call, GRPC_OK, NULL, bytes_of(NULL, 0));
    }
}

static const struct read_hooks hooks = {.run = read_piece, .done = send_piece};

static int check_request(struct rpc_call *call, const ProtobufCMessage *request, struct error *err)
{
    enum { KEY_MAX = 511 }; /* The longest key that LMDB allows. */
    const Zhurnal__V1__RowChoice *choice = values_message(request, "choice");
    const struct identity *caller = rpc_call_identity(call);
    if (caller == NULL || caller->kind != IDENTITY_AUDITOR || caller->school_count > 0) {
        return error_set(err, STATUS_DENIED,
            "only an auditor of all schools may read a node's rows: use such a certificate");
    }
    if (choice != NULL && choice->n_months > SAMPLE_MONTHS) {
        return error_set(err, STATUS_INVALID, "give at most %d months", (int)SAMPLE_MONTHS);
    }
    if (choice != NULL && choice->from != NULL && choice->from->key.len > KEY_MAX) {
        return error_set(
            err, STATUS_INVALID, "the key in `from` is too long: use `next` of an earlier answer");
    }
    return read_check_views(rpc_call_context(call), err);
}

static void on_call(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    struct error err;
    (void)encoded;
    if (check_request(call, message, &err) != STATUS_OK) {
        read_fail(call, message, &err);
        return;
    }
    struct rows_read *own = read_begin(call, message, &hooks, sizeof *own);
    if (own != NULL) {
        own->query.disk_budget = own->read.service->config->reports_disk;
        read_count_as(&own->read, &pool_reports);
        read_start(&own->read, read_at_min_index);
    }
}

/* These calls have no time limit, like RunReport: the tables may have to be filled first. */
static const struct rpc_method methods[] = {
    {.path = "/zhurnal.v1.ViewsService/HashRows",
        .kind = RPC_UNARY,
        .request_max = SERVICE_QUERY_MAX,
        .request = &zhurnal__v1__hash_rows_request__descriptor,
        .on_message = on_call,
        .on_done = read_on_done},
    {.path = "/zhurnal.v1.ViewsService/ListRows",
        .kind = RPC_UNARY,
        .request_max = SERVICE_QUERY_MAX,
        .request = &zhurnal__v1__list_rows_request__descriptor,
        .on_message = on_call,
        .on_done = read_on_done},
};

int service_views_register(struct service *service, struct rpc_server *server)
{
    return rpc_server_register(server, methods, sizeof methods / sizeof *methods, service);
}
