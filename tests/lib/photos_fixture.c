#include "tests/lib/photos_fixture.h"

#include "journal/files/file_rows.h"
#include "tests/lib/test.h"

#include <string.h>

ProtobufCBinaryData photos_hash(unsigned file)
{
    static uint8_t hashes[UINT8_MAX + 1][SHA256_SIZE];
    return (ProtobufCBinaryData){
        .data = memset(hashes[file], (int)file, SHA256_SIZE), .len = SHA256_SIZE};
}

static uint64_t generation_of(struct rules_fixture *f, unsigned file)
{
    struct txn txn;
    struct facts facts;
    txn_begin_read(&txn, &f->journal.views.env);
    facts_init(&facts, &txn, f->journal.facts, &f->arena, LEDGER_SCHOOL);
    const uint64_t generation = file_rows_state(&facts, photos_hash(file).data).file.generation;
    txn_abort(&txn);
    return generation;
}

enum rule photos_try_upload(struct rules_fixture *f, struct photos_upload upload)
{
    struct school_draft *draft = ledger_begin(&f->ledger, upload.day != 0 ? upload.day : MONDAY);
    Zhurnal__V1__FileStored *stored = DRAFT_ADD(draft, file_stored, FILE_STORED);
    stored->sha256 = photos_hash(upload.file);
    stored->size = upload.size != 0 ? upload.size : PHOTOS_SIZE;
    stored->uploader = upload.uploader;
    stored->generation = generation_of(f, upload.file);
    stored->quota_bytes = upload.quota != 0 ? upload.quota : INT64_MAX;
    stored->of_family = upload.of_family;
    return rules_end_as(f, &ledger_node);
}

void photos_want(struct rules_fixture *f, uint64_t only)
{
    struct school_draft *draft =
        rules_begin(f, TEACHER, ZHURNAL__V1__ROLE__ROLE_SUBJECT_TEACHER, MONDAY);
    Zhurnal__V1__WorkSet *work = DRAFT_ADD(draft, work_set, WORK_SET);
    work->work = PHOTOS_WORK;
    work->lesson = LESSON;
    work->work_kind = ZHURNAL__V1__WORK_KIND__WORK_KIND_HOMEWORK;
    rules_set_homework(draft, only != 0 ? "" : "№ 412", only);
    draft->events[1]->homework_set->work = PHOTOS_WORK;
    assert_int_equal(rules_end(f), 0);
}

void photos_prepare(struct rules_fixture *f)
{
    static const uint64_t uploaders[] = {ANNA, GUARDIAN, TEACHER};
    photos_want(f, 0);
    for (size_t i = 0; i < sizeof uploaders / sizeof *uploaders; i++) {
        const struct photos_upload upload = {
            .file = PHOTOS_FILE, .uploader = uploaders[i], .of_family = uploaders[i] != TEACHER};
        assert_int_equal(photos_try_upload(f, upload), 0);
    }
}
