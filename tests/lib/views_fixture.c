#include "tests/lib/views_fixture.h"

#include "tests/lib/test.h"

static void *field_of(void *message, const char *name)
{
    const ProtobufCFieldDescriptor *field = protobuf_c_message_descriptor_get_field_by_name(
        ((ProtobufCMessage *)message)->descriptor, name);
    assert_non_null(field);
    return (char *)message + field->offset;
}

static int read_as(struct rules_fixture *f, const Zhurnal__V1__Actor *actor,
    const struct reading_call *call, void *request, const ProtobufCMessage **reply)
{
    const struct ledger_call asked = {.caller = &ledger_front_end,
        .reading = call->reading,
        .request = request,
        .reply = call->reply};
    if (actor->person != 0) {
        *(const Zhurnal__V1__Actor **)field_of(request, "actor") = actor;
    }
    *(uint64_t *)field_of(request, "school") = LEDGER_SCHOOL;
    arena_reset(&f->arena);
    return ledger_read(&f->ledger, &f->journal, &asked, &f->arena, reply, NULL);
}

int views_try_as(struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role,
    const struct reading_call *call, void *request)
{
    const ProtobufCMessage *reply;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    actor.person = person;
    actor.role = role;
    return read_as(f, &actor, call, request, &reply);
}

const void *views_read_as(struct rules_fixture *f, uint64_t person, Zhurnal__V1__Role role,
    const struct reading_call *call, void *request)
{
    const ProtobufCMessage *reply = NULL;
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    actor.person = person;
    actor.role = role;
    assert_int_equal(read_as(f, &actor, call, request, &reply), STATUS_OK);
    return reply;
}

Zhurnal__V1__AttendanceTaken *views_call_roll(struct school_draft *draft, uint64_t absent)
{
    Zhurnal__V1__AttendanceTaken *taken = DRAFT_ADD(draft, attendance_taken, ATTENDANCE_TAKEN);
    taken->lesson = LESSON;
    if (absent != 0) {
        taken->n_exceptions = 1;
        taken->exceptions = draft_alloc(draft, sizeof *taken->exceptions);
        taken->exceptions[0] = draft_message(draft, &zhurnal__v1__attendance_exception__descriptor);
        taken->exceptions[0]->pupil = absent;
        taken->exceptions[0]->code = ZHURNAL__V1__ATTENDANCE_CODE__ATTENDANCE_CODE_ABSENT;
    }
    return taken;
}
