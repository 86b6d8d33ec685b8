/* Messages between nodes, built by hand, valid and invalid ones. They borrow their payloads. */
#ifndef TESTS_LIB_HANDMADE_H
#define TESTS_LIB_HANDMADE_H

#include "storage/record.h"
#include <zhurnal/peer/v1/peer.pb-c.h>

enum { HANDMADE_RECORDS_MAX = 8 };

struct handmade {
    Zhurnal__Peer__V1__Frame frame;
    Zhurnal__Peer__V1__AppendEntries append;
    Zhurnal__Peer__V1__AppendEntriesResult result;
    Zhurnal__Peer__V1__InstallSnapshot install;
    Zhurnal__Peer__V1__Record records[HANDMADE_RECORDS_MAX];
    Zhurnal__Peer__V1__Record *pointers[HANDMADE_RECORDS_MAX];
};

struct handmade *make_append(
    struct handmade *made, uint64_t term, uint64_t prev_index, uint64_t prev_term);
void add_record(struct handmade *made, enum record_kind kind, uint64_t term, struct bytes payload);

struct handmade *make_answer(
    struct handmade *made, uint64_t term, uint64_t rejected, uint64_t last_index);

/* members is the payload of the membership at index 1. */
struct handmade *make_snapshot(struct handmade *made, uint64_t term, uint64_t last_index,
    uint64_t last_term, struct bytes members);

/* Encodes a Membership with the nodes 1 to count, all of them voters. The caller frees *payload. */
size_t encode_members(unsigned count, uint8_t **payload);

#endif
