/* ListReaders: who would read a message about one pupil today. */
#include "journal/facts/accounts.h"
#include "journal/facts/guardians.h"
#include "journal/facts/merges.h"
#include "journal/reads/calls.h"
#include "journal/reads/message_readers.h"
#include "proto/short_names.h"

static Zhurnal__V1__Reader *new_reader(struct reading *reading, uint64_t person, uint32_t role)
{
    Zhurnal__V1__Reader *reader = source_new(&reading->source, &zhurnal__v1__reader__descriptor);
    if (reader == NULL) {
        return NULL;
    }
    reader->person = person;
    reader->role = (Zhurnal__V1__Role)role;
    reader->name = source_person_name(&reading->source, person);
    return reader->name != NULL ? reader : NULL;
}

static bool add_guardian(struct reading *reading, struct guardian_link link, bool is_staff,
    Zhurnal__V1__ListReadersResponse *out)
{
    struct source *source = &reading->source;
    Zhurnal__V1__Reader *reader = new_reader(reading, link.guardian, ROLE(GUARDIAN));
    if (reader == NULL) {
        return false;
    }
    reader->guardian_kind = (Zhurnal__V1__GuardianKind)guardians_kind(link);
    if (link.state != LINK_OPEN) {
        Zhurnal__V1__ClosedLink *closed = message_readers_closed_link(reading, link);
        return SOURCE_ADD(source, reader, closed_links, closed) &&
            SOURCE_ADD(source, out, restricted, reader);
    }
    reader->never_signed_in = is_staff && !accounts_has_signed_in(&source->facts, link.guardian);
    return SOURCE_ADD(source, out, readers, reader) &&
        (!is_staff ||
            message_readers_closed_links(
                reading, link.guardian, false, &reader->closed_links, &reader->n_closed_links));
}

int reads_list_readers(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListReadersRequest *asked = request;
    Zhurnal__V1__ListReadersResponse *out = reply;
    const struct read_rights *access = &reading->access;
    const uint64_t pupil = merges_kept(access->facts, asked->pupil);
    if (pupil == 0) {
        return error_set(reading->err, STATUS_INVALID, "name the pupil whom the letter is about");
    }
    const bool is_staff = message_readers_may_write_about(access, pupil);
    if (!is_staff && !(pupil == access->person && read_rights_as_family(access, pupil))) {
        return reading_refuse(reading);
    }
    if (facts_with_history(access->facts, ROW_PUPIL, pupil, 0).count == 0) {
        return error_set(reading->err, STATUS_NOT_FOUND,
            "the school has no such pupil: ListPersons has the ids");
    }
    bool ok = true;
    FOR_EACH_GUARDIAN_EVER (link, access->facts, pupil, access->today) {
        if (link.state == LINK_OPEN || (is_staff && link.state == LINK_RESTRICTED)) {
            ok = ok && add_guardian(reading, link, is_staff, out);
        }
    }
    if (ok && !guardians_is(access->facts, pupil, pupil, access->today)) {
        Zhurnal__V1__Reader *reader = new_reader(reading, pupil, ROLE(PUPIL));
        ok = SOURCE_ADD(&reading->source, out, readers, reader);
        if (ok) {
            reader->never_signed_in = is_staff && !accounts_has_signed_in(access->facts, pupil);
        }
    }
    return ok ? STATUS_OK : reading_no_memory(reading);
}
