#include "journal/reads/list_reads.h"

#include "base/time_units.h"
#include "journal/facts/merges.h"
#include "journal/facts/people.h"
#include "journal/model/pages.h"
#include "journal/model/recording.h"
#include "journal/reads/calls.h"
#include "journal/reads/read_objects.h"
#include "journal/rules/deadlines.h"
#include "proto/short_names.h"
#include <zhurnal/v1/cluster.pb-c.h>

#include <inttypes.h>
#include <stdio.h>

typedef Zhurnal__Peer__V1__ScanReadsRequest scan_filter;

static struct fact_list stored(struct source *source, enum fact_row_kind kind, uint64_t id)
{
    const struct fact_row row = {.school = source->facts.school, .kind = kind, .a = id};
    return facts_stored(&source->facts, &row);
}

static uint64_t *copy_ids(struct arena *arena, const uint64_t *ids, size_t count)
{
    uint64_t *copy = arena_alloc(arena, (count + 1) * sizeof *copy);
    if (copy != NULL && count > 0) {
        memcpy(copy, ids, count * sizeof *copy);
    }
    return copy;
}

/* ---- the school ---- */

/* If the request names no school, finds the only school of the caller that knows the pupil. */
static int find_school(struct reading *reading, uint64_t pupil, uint64_t *school)
{
    Zhurnal__V1__ListSchoolsResponse all = ZHURNAL__V1__LIST_SCHOOLS_RESPONSE__INIT;
    int status = reads_list_schools(reading, NULL, &all);
    for (size_t i = 0; status == STATUS_OK && i < all.n_schools; i++) {
        const uint64_t id = all.schools[i]->school;
        struct source source;
        source_init(&source, reading->source.reader, id, 0, reading->source.arena);
        if (stored(&source, ROW_PERSON, pupil).count == 0) {
            continue;
        }
        if (*school != 0) {
            return error_set(reading->err, STATUS_INVALID,
                "the schools %" PRIu64 " and %" PRIu64 " both have a person %" PRIu64
                ": name the school",
                *school, id, pupil);
        }
        *school = id;
    }
    /* Without a pupil, take the only school if there is just one, for its time zone. */
    *school = pupil == 0 && all.n_schools == 1 ? all.schools[0]->school : *school;
    return status;
}

/* ---- the objects that cover a pupil ---- */

/* Adds an access log object that covers the pupil while `since` is in force (NULL: always). */
static Zhurnal__Peer__V1__ScannedObject *add_object(struct source *source, scan_filter *filter,
    enum read_object_kind kind, uint64_t id, const struct fact *since)
{
    Zhurnal__Peer__V1__ScannedObject *object =
        source_new(source, &zhurnal__peer__v1__scanned_object__descriptor);
    if (!SOURCE_ADD(source, filter, objects, object)) {
        return NULL;
    }
    object->kind = kind;
    object->id = id;
    object->from_index = since != NULL ? since->index : 0;
    object->gone_index = since != NULL ? since->gone_index : 0;
    return object;
}

/* Voided pages are added too, because somebody may have read them before they were voided. */
static bool add_pages(
    struct source *source, scan_filter *filter, uint64_t owner, const struct fact *since)
{
    const struct fact_list list = stored(source, ROW_PAGES_OF, owner);
    bool ok = true;
    for (size_t i = 0; ok && i < list.count; i++) {
        ok = list.at[i].kind != KIND(PAGE_OPENED) ||
            add_object(source, filter, READ_OBJECT_PAGE, list.at[i].page.page, since) != NULL;
    }
    return ok;
}

/* Adds the access log's objects that cover the pupil. His pages still show him after he leaves, so
 * only a void ends that. A read of the whole school is logged per hour, so it counts from the hour
 * of his registration. */
static bool add_id(struct source *source, scan_filter *filter, uint64_t id)
{
    const struct fact_list person = stored(source, ROW_PERSON, id);
    Zhurnal__Peer__V1__ScannedObject *school =
        add_object(source, filter, READ_OBJECT_SCHOOL, 0, NULL);
    if (school == NULL || add_object(source, filter, READ_OBJECT_PERSON, id, NULL) == NULL ||
        !add_pages(source, filter, id, NULL)) {
        return false;
    }
    school->from_ms = person.count > 0 ? person.at[0].recorded_at_ms / MS_IN_HOUR * MS_IN_HOUR : 0;
    const struct fact_list moves = stored(source, ROW_PUPIL, id);
    bool ok = true;
    for (size_t i = 0; ok && i < moves.count; i++) {
        const struct fact *move = &moves.at[i];
        const uint64_t owner = people_entered(move);
        const bool is_group = move->kind == KIND(GROUP_JOINED);
        ok = owner == 0 ||
            (add_pages(source, filter, owner, move) &&
                (is_group || add_object(source, filter, READ_OBJECT_CLASS, owner, move) != NULL));
    }
    return ok;
}

static struct merges_ids ids_of(struct source *source, uint64_t person)
{
    return merges_ids_of(&source->facts, merges_kept(&source->facts, person));
}

static bool fill(
    struct source *source, const Zhurnal__V1__ListReadsRequest *request, scan_filter *filter)
{
    bool ok = true;
    if (request->pupil != 0) {
        const struct merges_ids ids = ids_of(source, request->pupil);
        for (size_t i = 0; ok && i < ids.count; i++) {
            ok = add_id(source, filter, ids.at[i]);
        }
    }
    if (request->reader != 0) {
        const struct merges_ids ids = ids_of(source, request->reader);
        filter->readers = copy_ids(source->arena, ids.at, ids.count);
        filter->n_readers = ids.count;
        ok = ok && filter->readers != NULL;
    }
    return ok;
}

int list_reads_filter(const struct journal_reader *reader,
    const Zhurnal__V1__ListReadsRequest *request, struct arena *arena, scan_filter *filter,
    struct error *err)
{
    struct reading reading;
    struct source source;
    uint64_t school = request->school;
    reading_begin(&reading, reader, &request->base, arena, err);
    if (!recording_is_for_operator(reader) &&
        !read_rights_to_report(&reading.access, 1U << ZHURNAL__V1__ROLE__ROLE_HEAD, 0)) {
        return error_set(err, STATUS_DENIED, "only the head of the school may see the access log");
    }
    int status = school == 0 ? find_school(&reading, request->pupil, &school) : STATUS_OK;
    if (status != STATUS_OK) {
        return status;
    }
    source_init(&source, reader, school, 0, arena);
    if (request->pupil != 0 && stored(&source, ROW_PERSON, request->pupil).count == 0) {
        return error_set(err, STATUS_NOT_FOUND,
            "there is no person %" PRIu64 " in %s: check the id", request->pupil,
            request->school != 0 ? "this school" : "any school that you may read");
    }
    const bool is_one = request->school != 0 || request->pupil != 0;
    filter->n_schools = is_one ? 1 : reader->caller->n_schools;
    filter->schools =
        copy_ids(arena, is_one ? &school : reader->caller->schools, filter->n_schools);
    filter->utc_offset_minutes =
        school != 0 ? deadlines_offset_minutes(&source.facts, reader->now_ms) : 0;
    return filter->schools != NULL && fill(&source, request, filter) ? source_status(&source)
                                                                     : reading_no_memory(&reading);
}

/* ---- names ---- */

/* Returns a name such as «7А Алгебра». */
static char *page_name(struct source *source, uint64_t page)
{
    const struct fact *opened = pages_find(source, page);
    if (opened == NULL) {
        return source_copy(source, "");
    }
    const char *owner = pages_owner_name(source, opened);
    const char *subject = source_subject_name(source, opened->page.subject);
    size_t size = owner != NULL && subject != NULL ? strlen(owner) + strlen(subject) + 2 : 0;
    char *name = size > 0 ? arena_alloc(source->arena, size) : NULL;
    if (name != NULL) {
        (void)snprintf(name, size, "%s %s", owner, subject);
    }
    return name;
}

static char *object_name(struct source *source, const Zhurnal__V1__RecordedRead *read)
{
    const int kind = (int)read->object_kind;
    return kind == READ_OBJECT_PERSON ? source_person_name(source, read->object)
        : kind == READ_OBJECT_PAGE    ? page_name(source, read->object)
        : kind == READ_OBJECT_CLASS   ? source_class_name(source, read->object)
                                      : source_copy(source, "");
}

static bool name_read(struct source *source, Zhurnal__V1__RecordedRead *read)
{
    Zhurnal__V1__Actor actor = ZHURNAL__V1__ACTOR__INIT;
    struct read_rights rights;
    if (read->reader != 0) {
        actor.person = merges_kept(&source->facts, read->reader);
        read_rights_init(&rights, &source->facts, &actor, false,
            deadlines_day_at(&source->facts, source->reader->now_ms));
        read->reader_role =
            rights.count > 0 ? rights.grants[0]->role : ZHURNAL__V1__ROLE__ROLE_UNSPECIFIED;
        read->reader_name = source_person_name(source, actor.person);
    }
    read->object_name = object_name(source, read);
    return read->reader_name != NULL && read->object_name != NULL;
}

struct naming {
    uint64_t pupil;
    struct arena *arena;
    Zhurnal__V1__ListReadsResponse *reply;
};

static int name_reads(const struct journal_reader *reader, void *arg, size_t *size)
{
    const struct naming *naming = arg;
    Zhurnal__V1__ListReadsResponse *reply = naming->reply;
    struct arena *arena = naming->arena;
    struct source source;
    source_init(&source, reader, reply->school, 0, arena);
    reply->index = source_index(&source);
    if (recording_is_for_operator(reader)) {
        return source_status(&source);
    }
    if (naming->pupil != 0) {
        reply->pupil_name = source_person_name(&source, merges_kept(&source.facts, naming->pupil));
    }
    bool ok = reply->pupil_name != NULL;
    for (size_t i = 0; ok && i < reply->n_reads; i++) {
        if (reply->reads[i]->school != source.facts.school) {
            source_init(&source, reader, reply->reads[i]->school, 0, arena);
        }
        ok = name_read(&source, reply->reads[i]);
    }
    *size = ok ? protobuf_c_message_get_packed_size(&reply->base) : 0;
    return ok ? source_status(&source) : STATUS_NO_MEMORY;
}

int list_reads_name(const struct journal_reader *reader,
    const Zhurnal__V1__ListReadsRequest *request, struct arena *arena,
    Zhurnal__V1__ListReadsResponse *reply)
{
    return reading_fit(
        reader, arena, name_reads, &(struct naming){request->pupil, arena, reply}, NULL);
}
