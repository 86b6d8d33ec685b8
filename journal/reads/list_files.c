/* ListFiles and GetFileUse: the files of a school, and how much space they use. */
#include "journal/files/file_quota.h"
#include "journal/model/file_keeping.h"
#include "journal/model/named_files.h"
#include "journal/reads/calls.h"
#include "journal/rules/deadlines.h"
#include <zhurnal/v1/cluster.pb-c.h>
#include <zhurnal/v1/file.pb-c.h>

#include <stdlib.h>

enum { LIMIT_USUAL = 100, LIMIT_MAX = 1000 };

/* ---- ListFiles ---- */

struct listing {
    uint64_t school;
    struct stored_files files;
    bool has_memory;
};

static bool collect(void *arg, const struct file_state *state)
{
    struct listing *listing = arg;
    if (state->file.school == listing->school && state->stored_index != 0 && !state->of_family) {
        listing->has_memory = stored_files_add(&listing->files, &state->file);
    }
    return state->file.school == listing->school && listing->has_memory;
}

static int largest_first(const void *left, const void *right)
{
    const struct stored_file *a = left;
    const struct stored_file *b = right;
    return a->size != b->size ? (a->size < b->size) - (a->size > b->size)
                              : stored_file_compare(a, b);
}

static bool add_file(
    struct source *source, const struct stored_file *file, Zhurnal__V1__ListFilesResponse *reply)
{
    const struct file_state state = file_rows_state(&source->facts, file->sha256);
    const struct file_need need = file_keeping_need(source, &state);
    Zhurnal__V1__ListedFile *listed = source_new(source, &zhurnal__v1__listed_file__descriptor);
    uint8_t *sha256 = arena_alloc(source->arena, SHA256_SIZE);
    if (sha256 == NULL || !SOURCE_ADD(source, reply, files, listed)) {
        return false;
    }
    memcpy(sha256, file->sha256, SHA256_SIZE);
    listed->sha256 = (ProtobufCBinaryData){.data = sha256, .len = SHA256_SIZE};
    listed->size = file->size;
    listed->uploader = state.uploader;
    listed->uploader_name = source_person_name(source, state.uploader);
    listed->uploaded_at_ms = state.uploaded_at_ms;
    listed->homeworks = need.homeworks;
    listed->messages = need.messages;
    listed->kept_to_day =
        deadlines_day_at(&source->facts, need.is_erased ? source->reader->now_ms : need.until_ms);
    if (need.newest != NULL) {
        listed->name = named_files_name(source, need.newest, file->sha256);
        listed->homework = source_ref(source, need.newest);
        listed->page = need.newest->text.page;
        listed->day = need.newest->day;
    }
    return listed->uploader_name != NULL && listed->name != NULL;
}

int reads_list_files(struct reading *reading, const void *request, void *reply)
{
    const Zhurnal__V1__ListFilesRequest *asked = request;
    Zhurnal__V1__ListFilesResponse *out = reply;
    struct source *source = &reading->source;
    if (!read_rights_to_all(&reading->access, READ_RIGHTS_PAGE)) {
        return reading_refuse(reading);
    }
    if (asked->limit > LIMIT_MAX) {
        return error_set(
            reading->err, STATUS_INVALID, "limit is at most %d: go on with skip", LIMIT_MAX);
    }
    const struct file_use use = file_rows_use(&source->facts);
    struct listing listing = {.school = asked->school, .has_memory = true};
    out->used_bytes = use.bytes;
    out->quota_bytes = source->reader->file_quota;
    out->count = (uint32_t)use.count;
    out->family_bytes = use.family_bytes;
    out->family_count = (uint32_t)use.family_count;
    out->full_for_families = file_quota_is_full(&source->facts, out->quota_bytes);
    /* Walk only if staff files are to be listed: the walk visits every photo ever uploaded. */
    if (asked->skip < use.count - use.family_count) {
        (void)file_rows_each(
            &source->facts, &(struct stored_file){.school = asked->school}, collect, &listing);
    }
    if (listing.files.count > 1) {
        qsort(listing.files.at, listing.files.count, sizeof *listing.files.at, largest_first);
    }
    size_t end = (size_t)asked->skip + (asked->limit != 0 ? asked->limit : LIMIT_USUAL);
    bool ok = listing.has_memory;
    for (size_t i = asked->skip; ok && i < end && i < listing.files.count; i++) {
        ok = add_file(source, &listing.files.at[i], out);
    }
    free(listing.files.at);
    return ok ? STATUS_OK : reading_no_memory(reading);
}

/* ---- GetFileUse ---- */

int reads_get_file_use(struct reading *reading, const void *request, void *reply)
{
    Zhurnal__V1__GetFileUseResponse *out = reply;
    Zhurnal__V1__ListSchoolsResponse all = ZHURNAL__V1__LIST_SCHOOLS_RESPONSE__INIT;
    struct source *source = &reading->source;
    out->quota_bytes = source->reader->file_quota;
    int status = reads_list_schools(reading, request, &all);
    for (size_t i = 0; status == STATUS_OK && i < all.n_schools; i++) {
        struct facts facts;
        facts_init(
            &facts, source->facts.txn, source->facts.table, source->arena, all.schools[i]->school);
        const struct file_use use = file_rows_use(&facts);
        if (use.count == 0) {
            continue;
        }
        Zhurnal__V1__SchoolFileUse *school =
            source_new(source, &zhurnal__v1__school_file_use__descriptor);
        if (!SOURCE_ADD(source, out, schools, school)) {
            return reading_no_memory(reading);
        }
        school->school = facts.school;
        school->name = all.schools[i]->name;
        school->used_bytes = use.bytes;
        school->count = (uint32_t)use.count;
        school->family_bytes = use.family_bytes;
        school->family_count = (uint32_t)use.family_count;
    }
    return status;
}
