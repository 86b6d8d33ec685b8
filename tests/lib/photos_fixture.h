/* Homework that wants photos, and uploads, in the small school of rules_fixture.h. A file is known
 * by a number from 1 to 255, which fills its hash. */
#ifndef TESTS_LIB_PHOTOS_FIXTURE_H
#define TESTS_LIB_PHOTOS_FIXTURE_H

#include "tests/lib/rules_fixture.h"

/* The example of HomeworkHandedIn in rights_events.json has this work and this file. */
enum { PHOTOS_WORK = 1150, PHOTOS_FILE = 8, PHOTOS_SIZE = 1000 };

ProtobufCBinaryData photos_hash(unsigned file);

struct photos_upload {
    unsigned file;
    uint64_t uploader;
    bool of_family;
    uint64_t size;  /* 0: PHOTOS_SIZE. */
    uint64_t quota; /* 0: there is room. */
    uint32_t day;   /* 0: MONDAY. */
};
/* A node records the FileStored. Returns the rule that refused it; 0: none. */
enum rule photos_try_upload(struct rules_fixture *f, struct photos_upload upload);

/* TEACHER gives homework at LESSON, which is due on WEDNESDAY, and wants photos for PHOTOS_WORK.
 * The entry has the WorkSet and then the HomeworkSet. only: this pupil's; 0: everybody's. */
void photos_want(struct rules_fixture *f, uint64_t only);

/* The same, and ANNA, GUARDIAN and TEACHER upload PHOTOS_FILE. */
void photos_prepare(struct rules_fixture *f);

#endif
