/* JournalService: Append, and the calls with which a front end reads. */
#include "journal/reads/calls.h"
#include "node/service/access.h"
#include "node/service/append.h"
#include "node/service/read.h"

static void on_append(struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    (void)message;
    append_take(rpc_call_context(call), call, encoded);
}

/* No request descriptor: the bytes are stored as they came, and submission.h decodes them. */
static const struct rpc_method append_method = {.path = "/zhurnal.v1.JournalService/Append",
    .kind = RPC_UNARY,
    .request_max = SUBMISSION_REQUEST_MAX,
    .on_start = append_check_caller,
    .on_message = on_append};

/* A portal checks cosignatures while nobody is signed in, so a front end need not name a person. */
static void on_list_witnesses(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    uint64_t school = ((const Zhurnal__V1__ListWitnessesRequest *)message)->school;
    struct error err;
    if (access_read_accounts(rpc_call_identity(call), school, &err) == STATUS_OK) {
        read_answer(call, message);
    } else {
        read_take(call, message, encoded);
    }
}

/* An operator carries out erasures, so he may list them. The answers leave out all names for him.
 */
static void on_erasures(
    struct rpc_call *call, const ProtobufCMessage *message, struct bytes encoded)
{
    const struct identity *identity = rpc_call_identity(call);
    if (identity != NULL && identity->kind == IDENTITY_OPERATOR) {
        read_answer(call, message);
    } else {
        read_take(call, message, encoded);
    }
}

#define READ(call, message, function) \
    READ_METHOD("/zhurnal.v1.JournalService/" call, message, function)

static const struct read_method reads[] = {
    READ("GetAccess", get_access, reads_get_access),
    READ("GetClass", get_class, reads_get_class),
    READ("GetOverallMarks", get_overall_marks, reads_get_overall_marks),
    READ("GetReportCard", get_report_card, reads_get_report_card),
    READ("GetControl", get_control, reads_get_control),
    READ("GetDiary", get_diary, reads_get_diary),
    READ("GetHistory", get_history, reads_get_history),
    READ("GetPage", get_page, reads_get_page),
    READ("GetPerson", get_person, reads_get_person),
    READ("GetRoster", get_roster, reads_get_roster),
    READ("PreviewMerge", preview_merge, reads_preview_merge),
    READ("GetSchool", get_school, reads_get_school),
    READ("GetTimetable", get_timetable, reads_get_timetable),
    READ("ListAbsences", list_absences, reads_list_absences),
    READ("GetYearResults", get_year_results, reads_get_year_results),
    READ("ListMessages", list_messages, reads_list_messages),
    READ("ListPages", list_pages, reads_list_pages),
    READ("ListPersons", list_persons, reads_list_persons),
    READ("ListPrintouts", list_printouts, reads_list_printouts),
    READ("ListRequests", list_requests, reads_list_requests),
    READ("ListSessions", list_sessions, reads_list_sessions),
    READ_METHOD_BY(
        on_erasures, "/zhurnal.v1.JournalService/ListErasures", list_erasures, reads_list_erasures),
    READ_METHOD_BY(
        on_erasures, "/zhurnal.v1.JournalService/CountTexts", count_texts, reads_count_texts),
    READ_METHOD_BY(on_list_witnesses, "/zhurnal.v1.JournalService/ListWitnesses", list_witnesses,
        reads_list_witnesses),
};

int service_journal_register(struct service *service, struct rpc_server *server)
{
    int status = rpc_server_register(server, &append_method, 1, service);
    if (status == STATUS_OK) {
        status = service_watch_register(service, server);
    }
    return status == STATUS_OK ? read_register(service, server, reads, sizeof reads / sizeof *reads)
                               : status;
}
