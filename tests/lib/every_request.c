#include "tests/lib/every_request.h"

#include "journal/reads/watch_changes.h"
#include "journal/reports/reports.h"
#include "proto/codec/values.h"
#include "tests/lib/test.h"

void every_value(const ProtobufCMessage *message, every_value_cb each, void *arg)
{
    for (unsigned i = 0; i < message->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
        const struct values values = values_of(message, field);
        for (size_t k = 0; k < values.count; k++) {
            if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
                every_value(values_pointer(values, k), each, arg);
            } else {
                each(arg, (void *)(uintptr_t)message, field,
                    (void *)(uintptr_t)(values.at + k * values.size));
            }
        }
    }
}

static bool is_named(const ProtobufCFieldDescriptor *field, const char *name)
{
    return strcmp(field->name, name) == 0;
}

static void *place_of(ProtobufCMessage *message, const ProtobufCFieldDescriptor *field)
{
    return (char *)message + field->offset;
}

/* What all requests of a call have. 0: the field has no such value. */
static uint64_t usual_value(const ProtobufCFieldDescriptor *field)
{
    static const struct {
        const char *name;
        uint64_t value;
    } usual[] = {{"school", LEDGER_SCHOOL}, {"period", QUARTER}, {"year", YEAR}, {"dropped", VERA},
        {"from_day", MONDAY}, {"to_day", MONDAY + 6}, {"after_index", 1}, {"changes_after", 1}};
    for (size_t i = 0; i < sizeof usual / sizeof *usual; i++) {
        if (is_named(field, usual[i].name)) {
            return usual[i].value;
        }
    }
    return 0;
}

static ProtobufCMessage *make(const struct every_request *every, struct school_draft *memory,
    const ProtobufCMessageDescriptor *type, bool with_flags)
{
    ProtobufCMessage *request = draft_message(memory, type);
    for (unsigned i = 0; i < type->n_fields; i++) {
        const ProtobufCFieldDescriptor *field = &type->fields[i];
        void *place = place_of(request, field);
        if (is_named(field, "actor") && every->actor != 0) {
            draft_set_actor(memory, every->actor, 0);
            *(void **)place = &memory->actor;
        } else if (is_named(field, "listeners") && every->actor != 0) {
            ProtobufCMessage **list = *(ProtobufCMessage ***)place =
                draft_alloc(memory, sizeof place);
            list[0] = make(every, memory, field->descriptor, with_flags);
            *(size_t *)(void *)((char *)request + field->quantifier_offset) = 1;
        } else if (field->descriptor == &zhurnal__v1__texts_blocked__descriptor) {
            static Zhurnal__V1__TextCategory notes = ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NOTE;
            Zhurnal__V1__TextsBlocked *block = *(void **)place =
                draft_message(memory, field->descriptor);
            block->person = every->persons[0];
            block->categories = &notes;
            block->n_categories = 1;
        } else if (is_named(field, "login_hmac")) { /* That of the head in event_examples.h. */
            static uint8_t login[] = "\0oginloginloginloginloginloginlo";
            *(ProtobufCBinaryData *)place = (ProtobufCBinaryData){sizeof login - 1, login};
        } else if (is_named(field, "as_of_index")) {
            *(uint64_t *)place = every->as_of;
        } else if (field->type == PROTOBUF_C_TYPE_BOOL) {
            *(protobuf_c_boolean *)place = with_flags;
        } else if (usual_value(field) != 0 && field->type == PROTOBUF_C_TYPE_UINT32) {
            *(uint32_t *)place = (uint32_t)usual_value(field);
        } else if (usual_value(field) != 0) {
            *(uint64_t *)place = usual_value(field);
        }
    }
    return request;
}

static void ask(const struct every_request *every, struct answered answered)
{
    const struct reading_call call = {answered.call->reading, answered.call->reply};
    struct error err;
    if (reading_answer(answered.reader, &call, answered.request, answered.arena, &answered.reply,
            &err) == STATUS_OK) {
        every->check(every->arg, &answered);
    }
    arena_reuse(answered.arena);
}

/* Sets the field to the n-th thing that it can name. False: there are not so many. */
static bool name_thing(const struct every_request *every, struct school_draft *memory,
    ProtobufCMessage *request, const ProtobufCFieldDescriptor *field, size_t n)
{
    const uint64_t *ids = is_named(field, "page") ? every->pages
        : is_named(field, "class_id")             ? every->classes
                                                  : every->persons;
    if (field->type == PROTOBUF_C_TYPE_ENUM) {
        const ProtobufCEnumDescriptor *type = field->descriptor;
        *(int *)place_of(request, field) = n < type->n_values ? type->values[n].value : 0;
        return n < type->n_values;
    }
    if (n == EVERY_IDS_MAX) {
        return false;
    }
    if (field->descriptor == &zhurnal__v1__event_ref__descriptor && every->refs[n].number != 0) {
        *(void **)place_of(request, field) = rules_ref(memory, &every->refs[n]);
    } else if (field->type == PROTOBUF_C_TYPE_FIXED64 && usual_value(field) == 0 && ids[n] != 0) {
        *(uint64_t *)place_of(request, field) = ids[n];
    } else {
        return false;
    }
    if ((field->flags & PROTOBUF_C_FIELD_FLAG_ONEOF) != 0) {
        *(uint32_t *)(void *)((char *)request + field->quantifier_offset) = field->id;
    }
    return true;
}

static void ask_call(const struct every_request *every, struct answered answered, bool with_flags)
{
    const ProtobufCMessageDescriptor *type = answered.call->request;
    struct school_draft *memory = every->f->ledger.draft;
    draft_begin(memory, LEDGER_SCHOOL, 0, 0);
    answered.request = make(every, memory, type, with_flags);
    ask(every, answered);
    for (unsigned i = 0; i < type->n_fields; i++) {
        for (size_t n = 0; type->fields[i].label != PROTOBUF_C_LABEL_REPEATED; n++) {
            ProtobufCMessage *request = make(every, memory, type, with_flags);
            if (!name_thing(every, memory, request, &type->fields[i], n)) {
                break;
            }
            answered.request = request;
            ask(every, answered);
        }
    }
}

static bool has_flags(const ProtobufCMessageDescriptor *type)
{
    bool has = false;
    for (unsigned i = 0; i < type->n_fields; i++) {
        has |= type->fields[i].type == PROTOBUF_C_TYPE_BOOL;
    }
    return has;
}

/* ---- the streams whose answers depend on the kinds of events ---- */

/* A reading_cb. It joins the messages about the newest entries. */
static int watch_newest(struct reading *reading, const void *request, void *reply)
{
    enum { NEWEST = 4 };
    const uint64_t last = source_index(&reading->source);
    int status = STATUS_OK;
    for (uint64_t index = last - NEWEST + 1; status == STATUS_OK && index <= last; index++) {
        status = reads_watch_changes(reading, request, index, reply);
    }
    return status;
}

static const struct read_call watch_changes = {watch_newest,
    &zhurnal__v1__watch_changes_request__descriptor,
    &zhurnal__v1__watch_changes_response__descriptor, "WatchChanges", "persons"};

static const struct read_call run_report = {NULL, &zhurnal__v1__run_report_request__descriptor,
    &zhurnal__v1__run_report_response__descriptor, "RunReport", "persons"};

static void ask_report(
    const struct every_request *every, struct answered answered, const struct report *report)
{
    /* By ParameterKind. */
    const uint64_t values[] = {0, MONDAY, every->classes[0], QUARTER, every->persons[0]};
    struct school_draft *memory = every->f->ledger.draft;
    Zhurnal__V1__Argument *arguments[REPORT_PARAMETERS_MAX];
    struct query query = {0};
    struct query_answer answer = {0};
    struct error err;
    draft_begin(memory, LEDGER_SCHOOL, 0, 0);
    Zhurnal__V1__RunReportRequest *request = (void *)make(every, memory, run_report.request, false);
    request->name = draft_text(memory, report->name);
    request->arguments = arguments;
    request->n_arguments = report->parameter_count;
    for (size_t i = 0; i < report->parameter_count; i++) {
        const struct report_parameter *parameter = &report->parameters[i];
        arguments[i] = draft_message(memory, &zhurnal__v1__argument__descriptor);
        arguments[i]->name = draft_text(memory, parameter->name);
        arguments[i]->value =
            strcmp(parameter->name, "to") == 0 ? MONDAY + 6 : (int64_t)values[parameter->kind];
    }
    int status = STATUS_OK;
    while (status == STATUS_OK && answer.count == 0) {
        status = reports_run(answered.reader, request, &query, answered.arena, &answer, &err);
    }
    /* If nobody got a report, the walk would pass without looking at it. */
    if (status != STATUS_OK && (status != STATUS_DENIED || every->actor == 0)) {
        fail_msg("report %s: %s", report->name, err.text);
    }
    answered.request = &request->base;
    for (size_t i = 0; status == STATUS_OK && i < answer.count; i++) {
        answered.reply = &answer.parts[i].base;
        every->check(every->arg, &answered);
    }
    arena_reuse(answered.arena);
}

/* ---- all calls ---- */

static void ask_if_wanted(
    const struct every_request *every, struct answered answered, const struct read_call *call)
{
    struct report report;
    answered.call = call;
    const bool has_past =
        protobuf_c_message_descriptor_get_field_by_name(call->request, "as_of_index") != NULL;
    if ((every->is_asked != NULL && !every->is_asked(call)) || (every->as_of != 0 && !has_past)) {
        return;
    }
    if (call != &run_report) {
        ask_call(every, answered, false);
        if (has_flags(call->request)) {
            ask_call(every, answered, true);
        }
        return;
    }
    for (const char *at = NULL; every->with_reports && catalogue_next(&at, &report);) {
        if (report.roles != 0) {
            ask_report(every, answered, &report);
        }
    }
}

void every_request_ask(const struct every_request *every)
{
    struct txn views;
    struct log_reader log;
    struct arena arena;
    txn_begin_read(&views, &every->f->journal.views.env);
    log_reader_open(&log, &every->f->ledger.log);
    arena_init(&arena, READING_ARENA_LIMIT);
    const struct journal_reader reader = {.views = &views,
        .journal = &every->f->journal,
        .log = &log,
        .caller = every->actor != 0 ? &ledger_front_end : &ledger_auditor,
        .caller_roles = every->caller_roles,
        .now_ms = every->f->ledger.clock_ms};
    const struct answered answered = {.reader = &reader, .arena = &arena};
    for (size_t i = 0; i < READ_CALLS; i++) {
        ask_if_wanted(every, answered, &read_calls[i]);
    }
    ask_if_wanted(every, answered, &watch_changes);
    ask_if_wanted(every, answered, &run_report);
    arena_reset(&arena);
    assert_int_equal(log_reader_close(&log), STATUS_OK);
    txn_abort(&views);
}
