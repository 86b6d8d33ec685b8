#include "tests/lib/sim/sim_erasure.h"

#include "base/integer.h"
#include "journal/erasure/scrub.h"
#include "node/threads/apply.h"
#include "storage/log_scrub.h"
#include "tests/lib/sim/sim_views.h"

#include <assert.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { MAP = 64 << 20, HEAD = 11, SECRETARY = 12, FIRST_PERSON = 100000, DAY = 20260901 };
enum { PERCENT = 100, VIEWS_LOST_PERCENT = 25, TEXT_SIZE = 16, STEP_MS = 18 * 3600 * 1000 };

/* A name or a salt is one of these, and the number of the name. */
static const char *const prefixes[] = {"surname ", "salt of "};

static bool strikes(struct sim_erasure *e, unsigned percent)
{
    return random_below(&e->random, PERCENT) < percent;
}

/* ---- clients ---- */

static uint64_t person_of(const struct sim_erasure *e, uint64_t name)
{
    const uint64_t about = e->entries[name / 2].about;
    return FIRST_PERSON + (about != 0 ? 2 * about + name % 2 : name);
}

static void put_id(uint8_t id[SCHOOL_ENTRY_ID_SIZE], uint64_t number)
{
    put_u64_be(id, number);
    put_u64_be(id + 8, number);
}

static void add_name(struct sim_erasure *e, uint64_t name)
{
    struct school_draft *draft = &e->draft;
    char text[TEXT_SIZE + 1];
    Zhurnal__V1__PersonRegistered *event = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    event->person = person_of(e, name);
    (void)snprintf(text, sizeof text, "%s%08u", prefixes[0], (unsigned)name % 100000000);
    event->surname_part = draft_part(draft, event->person, ZHURNAL__V1__BASIS__BASIS_LAW, text);
    (void)snprintf(text, sizeof text, "%s%08u", prefixes[1], (unsigned)name % 100000000);
    draft->parts[event->surname_part - 1]->salt =
        (ProtobufCBinaryData){.data = (uint8_t *)draft_text(draft, text), .len = TEXT_SIZE};
}

static struct bytes request_of(struct sim_erasure *e, uint64_t number)
{
    static Zhurnal__V1__TextCategory names[] = {ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NAME};
    const struct sim_erasure_entry *own = &e->entries[number];
    struct school_draft *draft = &e->draft;
    struct school_entry entry = {0};
    uint8_t block_id[SCHOOL_ENTRY_ID_SIZE];
    put_id(block_id, own->about);
    draft->day = DAY;
    draft_begin(draft, SIM_SCHOOL, sim_school_begun_ms, 1);
    put_id(draft->entry_id, number);
    draft_set_actor(draft, HEAD, ZHURNAL__V1__ROLE__ROLE_HEAD);
    if (own->deed == SIM_NAMES) {
        draft_set_actor(draft, SECRETARY, ZHURNAL__V1__ROLE__ROLE_SECRETARY);
        add_name(e, 2 * number);
        add_name(e, 2 * number + 1);
    } else if (own->deed == SIM_BLOCK) {
        Zhurnal__V1__TextsBlocked *block = DRAFT_ADD(draft, texts_blocked, TEXTS_BLOCKED);
        block->person = own->about;
        block->categories = names;
        block->n_categories = 1;
        block->reason = ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_EXPIRED;
    } else if (own->deed == SIM_VOID) {
        Zhurnal__V1__EntryVoided *voided = DRAFT_ADD(draft, entry_voided, ENTRY_VOIDED);
        voided->ref = draft_ref(draft, block_id, 1);
        voided->reason = ZHURNAL__V1__CORRECTION_REASON__CORRECTION_REASON_SLIP;
    } else {
        Zhurnal__V1__TextsErased *erasure_record = DRAFT_ADD(draft, texts_erased, TEXTS_ERASED);
        erasure_record->blocked = draft_ref(draft, block_id, 1);
        erasure_record->act_number = draft_text(draft, "1");
    }
    draft_end(draft, &entry);
    return entry.request;
}

/* Any entry of this kind, accepted or on its way. 0: none was found. */
static uint64_t pick(struct sim_erasure *e, enum sim_deed deed)
{
    for (unsigned tries = 0; tries < 8; tries++) {
        const uint64_t number = random_next(&e->random) % e->entry_count;
        if (e->entries[number].deed == deed && (deed != SIM_NAMES || !e->entries[number].about)) {
            return number;
        }
    }
    return 0;
}

static struct sim_erasure_entry invent(struct sim_erasure *e)
{
    const unsigned dice = e->is_flushed ? 0 : random_below(&e->random, PERCENT);
    const uint64_t names = pick(e, SIM_NAMES);
    const uint64_t block = pick(e, SIM_BLOCK);
    if (dice >= 70 && block != 0) {
        return (struct sim_erasure_entry){
            .deed = dice >= 95 ? SIM_VOID : SIM_ACTION, .about = block};
    }
    if (dice >= 40 && names != 0) {
        return (struct sim_erasure_entry){
            .deed = SIM_BLOCK, .about = person_of(e, 2 * names + dice % 2)};
    }
    return (struct sim_erasure_entry){.deed = SIM_NAMES, .about = dice >= 30 ? names : 0};
}

static uint64_t accepted_of_set_up(const struct sim_erasure *e)
{
    uint64_t number = 0;
    while (number < SIM_SCHOOL_SET_UP && e->entries[number].is_accepted) {
        number++;
    }
    return number;
}

/* Time goes on with each entry, so that a block is old enough four entries later. */
static struct payload *on_submit(void *arg, struct sim_node *node)
{
    static uint64_t submissions; /* Makes each payload different. */
    struct sim_erasure *e = arg;
    uint64_t number = sim_school_next(
        &e->writer, node->id, driver_status(node->driver).term, accepted_of_set_up(e));
    struct bytes request;
    if (number < SIM_SCHOOL_SET_UP) {
        request = sim_school_request(&e->draft, SIM_SCHOOL, number, SIM_SCHOOL_MARK);
    } else {
        assert(e->entry_count < SIM_ERASURE_ENTRIES_MAX);
        e->entries[e->entry_count] = invent(e);
        number = e->entry_count++;
        request = request_of(e, number);
    }
    const struct entry_stamp stamp = {
        .recorded_at_ms = sim_school_begun_ms + (int64_t)e->entry_count * STEP_MS,
        .principal = sim_school_sender(number),
        .received_by = ++submissions,
        .leader = node->id,
        .level = JOURNAL_LEVEL_MAX};
    struct submission submission;
    struct arena arena;
    uint8_t *encoded = NULL;
    size_t size = 0;
    arena_init(&arena, SUBMISSION_ARENA_LIMIT);
    int status = submission_parse(request, &arena, &submission, NULL);
    assert(status == STATUS_OK);
    status = entry_encode(&submission, &stamp, &encoded, &size);
    assert(status == STATUS_OK);
    (void)status;
    arena_reset(&arena);
    struct payload *payload = payload_create(encoded, size);
    free(encoded);
    assert(payload != NULL);
    return payload;
}

static void on_not_taken(void *arg, struct sim_node *node)
{
    (void)node;
    ((struct sim_erasure *)arg)->writer = (struct sim_school_writer){0};
}

/* ---- what must be gone, and what must stay ---- */

static unsigned kept_in(const struct sim_erasure *e, struct bytes bytes, uint64_t erasure_record)
{
    unsigned kept = 0;
    const uint8_t *end = bytes.data + bytes.size;
    for (size_t i = 0; i < sizeof prefixes / sizeof *prefixes; i++) {
        const size_t size = strlen(prefixes[i]);
        for (const uint8_t *at = bytes.data;
             (at = memmem(at, (size_t)(end - at), prefixes[i], size)) != NULL &&
             end - at >= TEXT_SIZE;
             at += size) {
            char digits[TEXT_SIZE] = {0};
            char *rest;
            memcpy(digits, at + size, TEXT_SIZE - size);
            const uint64_t name = strtoull(digits, &rest, 10);
            /* A block of the write-ahead file may end within the number. */
            kept += rest == digits + TEXT_SIZE - size && name < 2 * e->entry_count &&
                e->erased_at[name] != 0 && e->erased_at[name] <= erasure_record;
        }
    }
    return kept;
}

/* Returns the number of bytes that were read. */
static size_t read_file(const struct sim_node *node, const char *name, uint8_t *out, size_t room)
{
    char path[DIRECTORY_PATH_SIZE];
    int fd =
        directory_join(path, node->path, name) == STATUS_OK ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    const ssize_t size = read(fd, out, room);
    assert(size > 0);
    (void)close(fd);
    return (size_t)size;
}

unsigned sim_erasure_kept(
    const struct sim_erasure *e, struct sim_node *node, uint64_t erasure_record)
{
    static uint8_t database[16 << 20];
    const size_t size = read_file(node, "data.mdb", database, sizeof database);
    assert(size < sizeof database);
    return kept_in(e, bytes_of(database, size), erasure_record) +
        kept_in(e, bytes_of(node->ahead.written, node->ahead_size), erasure_record);
}

static void check_scrubbed_index(const struct sim_erasure *e, struct sim_node *node)
{
    const uint64_t scrubbed = log_scrubbed(&node->log);
    if (scrubbed > 0 && sim_erasure_kept(e, node, scrubbed) > 0) {
        sim_violation(node->sim,
            "node %" PRIu64 " has the mark %" PRIu64 ", and keeps an erased text", node->id,
            scrubbed);
    }
}

static uint64_t number_of(const struct record *record, struct arena *arena)
{
    struct entry entry;
    int status = entry_decode(record->payload, arena, &entry);
    assert(status == STATUS_OK);
    (void)status;
    return sim_school_number(entry.draft->entry_id.data);
}

static void check_names(const struct sim_erasure *e, struct sim_node *node,
    const struct record *record, struct arena *arena)
{
    size_t count;
    const struct bytes *parts = entry_parts(record->payload, arena, &count);
    for (size_t i = 0; i < count; i++) {
        if (parts[i].size == 0 && e->erased_at[2 * number_of(record, arena) + i] == 0) {
            sim_violation(node->sim, "node %" PRIu64 " lacks a name at %" PRIu64 " without an act",
                node->id, record->index);
        }
    }
}

/* This is the test's own idea of what an act covers: the person's names before the block. */
static void note_erasure(struct sim_erasure *e, const struct sim_erasure_entry *erasure_record)
{
    const struct sim_erasure_entry *block = &e->entries[erasure_record->about];
    for (uint64_t name = 0; name < 2 * e->entry_count; name++) {
        const struct sim_erasure_entry *entry = &e->entries[name / 2];
        if (entry->deed == SIM_NAMES && entry->index != 0 && entry->index < block->index &&
            person_of(e, name) == block->about && e->erased_at[name] == 0) {
            e->erased_at[name] = erasure_record->index;
        }
    }
    e->newest_erasure = erasure_record->index;
    e->count.erasure_records++;
}

static void note_verdict(struct sim_erasure *e, const struct apply_result *result)
{
    struct sim_erasure_entry *entry = &e->entries[sim_school_number(result->entry_id)];
    if (result->verdict.outcome == VERDICT_DUPLICATE) {
        return; /* Of the set-up. */
    }
    entry->index = result->index;
    entry->is_accepted = result->verdict.outcome == VERDICT_ACCEPTED;
    if (entry->deed == SIM_ACTION && entry->is_accepted) {
        note_erasure(e, entry);
    }
    e->count.refused_erasures += entry->deed == SIM_ACTION && !entry->is_accepted;
}

/* ---- apply ---- */

static void validate(struct sim_erasure *e, struct sim_node *node, const struct record *record)
{
    struct apply_validated validated;
    struct apply_piece piece;
    struct arena arena;
    apply_validate(&validated, &e->journals[node->id - 1], record, 1, &piece);
    assert(record->index <= e->validated + 1 && record->index / 2 < SIM_ERASURE_ENTRIES_MAX);
    if (apply_settle(&validated, true) != STATUS_OK) {
        sim_violation(node->sim, "index %" PRIu64 " does not apply", record->index);
    } else if (record->index > e->validated) {
        memcpy(e->digests[++e->validated], piece.progress.digest, SHA256_SIZE);
        if (piece.count > 0) {
            note_verdict(e, &piece.results[0]);
        }
    } else if (memcmp(e->digests[record->index], piece.progress.digest, SHA256_SIZE) != 0) {
        sim_violation(node->sim, "node %" PRIu64 " judges differently at index %" PRIu64, node->id,
            record->index);
    }
    e->applied[node->id - 1] = piece.upto;
    apply_piece_deinit(&piece);
    if (record->kind == RECORD_ERASED) {
        e->count.erased_applied++;
        arena_init(&arena, JOURNAL_ARENA_LIMIT);
        check_names(e, node, record, &arena);
        arena_reset(&arena);
    }
}

static void on_applied(void *arg, struct sim_node *node, const struct record *record)
{
    struct sim_erasure *e = arg;
    if (record->index == e->applied[node->id - 1] + 1) {
        validate(e, node, record);
    }
}

/* ---- starts and stops ---- */

static void catch_up(struct sim_erasure *e, struct sim_node *node)
{
    struct log_reader reader;
    struct record record;
    log_reader_open(&reader, &node->log);
    for (uint64_t index = e->applied[node->id - 1] + 1; node->sim->violation[0] == '\0' &&
         index <= log_bounds(&reader).committed && log_read(&reader, index, &record);
         index++) {
        validate(e, node, &record);
    }
    (void)log_reader_close(&reader);
    e->count.caught_up++;
}

/* The write-ahead file of a simulated node is in memory, so the new one is moved there. */
static void install(struct sim_node *node)
{
    char path[DIRECTORY_PATH_SIZE];
    struct torn_disk *disk = &node->ahead;
    log_files_close(&node->files);
    bool works = log_scrub_install(node->path, NULL) == STATUS_OK;
    torn_disk_forget(disk);
    works = works &&
        read_file(node, "ahead", disk->written, node->ahead_size) == node->ahead_size &&
        directory_join(path, node->path, "ahead") == STATUS_OK && unlink(path) == 0;
    memcpy(disk->flushed, disk->written, node->ahead_size);
    memcpy(disk->replaced, disk->written, node->ahead_size);
    node->damage_count = 0;
    works = works && sim_disk_reopen(node) == STATUS_OK && log_renew(&node->log) == STATUS_OK;
    assert(works);
    (void)works;
}

/* As node/common/store_scrub.c does it. */
static void scrub(struct sim_erasure *e, struct sim_node *node)
{
    struct scrub scrub = {.log = &node->log, .journal = &e->journals[node->id - 1]};
    if (scrub_may_become_due(&node->log, e->applied[node->id - 1])) {
        catch_up(e, node);
    }
    if (scrub_due(scrub.log, scrub.journal, &scrub.erasure_record) != STATUS_OK ||
        scrub.erasure_record == 0) {
        return;
    }
    if (scrub_copy(&scrub, NULL) != STATUS_OK) {
        e->count.failed++;
        return;
    }
    install(node);
    e->count.scrubs++;
    e->count.parts += scrub.parts;
    if (log_scrubbed(&node->log) != scrub.erasure_record) {
        sim_violation(node->sim, "node %" PRIu64 " has scrubbed, and has another mark", node->id);
    }
}

static int on_create(void *arg, struct sim_node *node, const struct driver_options *options,
    const struct driver_world *world, struct error *err)
{
    if (world->loss == STATE_WHOLE) {
        scrub(arg, node);
    }
    check_scrubbed_index(arg, node);
    return driver_create(&node->driver, options, world, err);
}

void sim_erasure_lose_views(struct sim_erasure *e, const struct sim_node *node)
{
    sim_views_clear(&e->journals[node->id - 1]);
    e->applied[node->id - 1] = 0;
}

static void on_stop(void *arg, struct sim_node *node)
{
    struct sim_erasure *e = arg;
    check_scrubbed_index(e, node);
    if (strikes(e, VIEWS_LOST_PERCENT)) {
        sim_erasure_lose_views(e, node);
    }
}

/* ---- at the end ---- */

static void check_log(const struct sim_erasure *e, struct sim_node *node)
{
    struct log_reader reader;
    struct record record;
    struct arena arena;
    arena_init(&arena, JOURNAL_ARENA_LIMIT);
    log_reader_open(&reader, &node->log);
    for (uint64_t index = 1; log_read(&reader, index, &record); index++) {
        if (record_is_entry(record.kind)) {
            check_names(e, node, &record, &arena);
        }
    }
    (void)log_reader_close(&reader);
    arena_reset(&arena);
}

/* As the timers do it: one member after the other stops in order, and starts again. */
static void on_check(void *arg, struct sim *sim)
{
    struct sim_erasure *e = arg;
    e->is_flushed = true;
    sim_await_progress(sim);
    for (unsigned i = 0; i < sim->options.nodes && sim->violation[0] == '\0'; i++) {
        struct sim_node *node = &sim->nodes[i];
        if (!sim_has_all(sim, i)) {
            continue;
        }
        /* LMDB may go back by one transaction. If that was a mend, the scrub waits for another. */
        do {
            sim_await_repaired(sim);
            driver_note_commit(node->driver);
            sim_crash_keeping(node, sim_disk_queued(node));
            sim_start(node);
        } while (sim_find_damage(node) > 0 && sim->violation[0] == '\0');
        if (log_scrubbed(&node->log) != e->newest_erasure) {
            sim_violation(sim,
                "node %u has the mark %" PRIu64 " at the end, and the act is at %" PRIu64, i + 1,
                log_scrubbed(&node->log), e->newest_erasure);
        }
        check_log(e, node);
        sim_await_progress(sim);
    }
}

/* ---- lives ---- */

void sim_erasure_open(struct sim_erasure *e, const char *directory)
{
    memset(e, 0, sizeof *e);
    e->app = (struct sim_app){.arg = e,
        .create = on_create,
        .stop = on_stop,
        .submit = on_submit,
        .not_taken = on_not_taken,
        .applied = on_applied,
        .check = on_check};
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        char path[512];
        const struct journal_options options = {.map_size = MAP};
        (void)snprintf(path, sizeof path, "%s/erasure%u", directory, i + 1);
        int status = journal_open(&e->journals[i], path, SIM_GROUP, &options, &e->applied[i], NULL);
        assert(status == STATUS_OK);
        (void)status;
    }
}

void sim_erasure_close(struct sim_erasure *e)
{
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        journal_close(&e->journals[i], true);
    }
}

void sim_erasure_reset(struct sim_erasure *e, uint64_t seed)
{
    for (unsigned i = 0; i < SIM_NODES_MAX; i++) {
        sim_views_clear(&e->journals[i]);
        e->applied[i] = 0;
    }
    memset(e->entries, 0, sizeof e->entries);
    memset(e->erased_at, 0, sizeof e->erased_at);
    e->random.state = seed ^ 0x6572617365U;
    e->entry_count = SIM_SCHOOL_SET_UP;
    e->newest_erasure = e->validated = 0;
    e->is_flushed = false;
    e->writer = (struct sim_school_writer){0};
}
