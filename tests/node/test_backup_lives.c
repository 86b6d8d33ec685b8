/* Random lives of the backups of one machine, with the real log, views, scrub, rounds and
 * restores. The test reads the directory before and after each round, and each restore must do what
 * that predicts. ZHURNAL_BACKUP_FIRST=n  the first seed, 1 by default ZHURNAL_BACKUP_LIVES=n  how
 * many lives */
#include "base/time_units.h"
#include "journal/erasure/scrub.h"
#include "journal/facts/blocks.h"
#include "storage/chain/backup_name.h"
#include "storage/log_scrub.h"
#include "tests/lib/backup_fixture.h"
#include "tests/lib/environment.h"
#include "tests/lib/random.h"
#include "tests/lib/test.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

enum { LIVES = 8, STEPS = 90, ENTRIES_MAX = 1024, LINKS_MAX = 512, FIRST_PERSON = 5000 };
enum { MAP_SIZE = 256 << 20, TEXT_SIZE = 32, PAYLOAD_SIZE = 1024, FULL_EVERY_DAYS = 6 };

static const int64_t DAY_MS = 24 * (int64_t)MS_IN_HOUR;
static const char NAME[] = "surname";
static const char FORGED[] = "forgery";

/* No two entries of a life have the same time, so their place in life.times stands for them. */
struct entries {
    bool has[ENTRIES_MAX];
};

static struct {
    uint64_t seed;
    struct random_stream random;
    struct tmpdir disk, keys;
    struct backup_recipient recipient;
    uint8_t key[BACKUP_CIPHER_KEY_SIZE];
    uint64_t school_end; /* The last index of the school's founding. */
    struct config_backup config;
    struct state_identity node;
    struct rules_fixture *f;
    struct log_differs differs;
    struct backup_round round;
    struct other_members others;
    int64_t now_ms, clock_error_ms;
    unsigned discord_days; /* For so long the clocks of the members do not agree. */
    unsigned clusters;
    bool is_forged;
    int64_t times[ENTRIES_MAX];
    size_t count;
    struct entries in_log, uploads; /* The size of an upload is the place of its entry. */
    unsigned person;                /* The entry of the newest name in the log. 0: none. */
    int64_t clean_ms[ENTRIES_MAX];  /* Of a name: its first backup without it. -1: that is next. */
} life;

static struct {
    unsigned rounds, deleted, for_scrubs, inherited, differences, restores, refusals, files;
} seen;

static unsigned below(size_t bound)
{
    return random_below(&life.random, (unsigned)bound);
}

static void expect(bool holds, const char *what)
{
    if (!holds) {
        fail_msg("ZHURNAL_BACKUP_FIRST=%" PRIu64 ": it does not hold that %s", life.seed, what);
    }
}

/* ---- what the directory holds ---- */

struct disk {
    struct backup_catalogue catalogue;
    struct link {
        bool is_whole, restores;
        bool is_forged, is_overdue;
    } links[LINKS_MAX];
    struct entries restorable, with_file;
};

static size_t entry_of(const struct record *record)
{
    const int64_t at_ms = record_is_entry(record->kind) ? entry_recorded_at(record->payload) : 0;
    size_t entry = life.count;
    while (entry > 0 && life.times[entry] != at_ms) {
        entry--;
    }
    return entry;
}

static bool has_text(const struct record *record, const char *text)
{
    return memmem(record->payload.data, record->payload.size, text, strlen(text)) != NULL;
}

static struct link read_link(const char *path, struct entries *entries)
{
    struct link link = {0};
    struct backup backup;
    struct record record;
    struct error err;
    assert_int_equal(backup_open(&backup, path, &err), STATUS_OK);
    assert_true(!backup.head.sealed || backup_unseal(&backup, life.key, &err) == STATUS_OK);
    while (!link.is_whole && backup_next(&backup, &err) == STATUS_OK) {
        link.is_whole = backup.count == 0;
        while (backup_record(&backup, &record, &err)) {
            const size_t entry = entry_of(&record);
            const int64_t clean_ms = life.clean_ms[entry];
            entries->has[entry] = true;
            link.is_forged |= has_text(&record, FORGED);
            link.is_overdue |= clean_ms > 0 && life.now_ms >= clean_ms + BACKUP_AFTER_SCRUB_MS &&
                has_text(&record, NAME);
        }
    }
    backup_close(&backup);
    return link;
}

static void read_disk(struct disk *disk)
{
    static struct entries entries[LINKS_MAX];
    struct backup_catalogue *all = &disk->catalogue;
    *disk = (struct disk){0};
    assert_int_equal(backup_catalogue_add_directory(all, life.disk.path, NULL), STATUS_OK);
    assert_true(all->count <= LINKS_MAX);
    for (size_t i = 0; i < all->count; i++) {
        entries[i] = (struct entries){0};
        disk->links[i] = read_link(all->links[i].path, &entries[i]);
        all->links[i].is_cut = !disk->links[i].is_whole;
        expect(!disk->links[i].is_forged, "no backup has a changed record");
    }
    for (size_t i = 0; i < all->count; i++) {
        disk->links[i].restores = backup_catalogue_break(all, &all->links[i]) == NULL;
        for (size_t entry = 1; entry <= life.count; entry++) {
            const bool has = disk->links[i].restores && entries[i].has[entry];
            disk->restorable.has[entry] |= has;
            disk->with_file.has[entry] |= has && life.uploads.has[entry] &&
                backup_fixture_has_copy(&all->links[i], entry, NULL);
        }
    }
}

static const char *name_of(const struct backup_link *link)
{
    return strrchr(link->path, '/') + 1;
}

static bool is_ours(const struct backup_link *link)
{
    return backup_name_node(name_of(link)) != 0 && link->head.node != life.others.nodes[0];
}

/* ---- the promises ---- */

/* The running digest of the present log at each index. */
static uint8_t digests[2 * ENTRIES_MAX][SHA256_SIZE];

static bool is_of_chain(const struct backup_link *link, const uint8_t *full_id)
{
    return memcmp(backup_full_id(&link->head), full_id, SHA256_SIZE) == 0;
}

static bool is_continued(const struct disk *disk, const struct backup_link *link)
{
    for (size_t i = 0; i < disk->catalogue.count; i++) {
        const struct backup_head *head = &disk->catalogue.links[i].head;
        if (is_of_chain(link, backup_full_id(head)) &&
            (head->cluster[0] != life.node.cluster[0] || head->last_index > life.f->ledger.last ||
                memcmp(head->digest, digests[head->last_index], SHA256_SIZE) != 0)) {
            return false;
        }
    }
    return true;
}

static bool is_named(const struct backup_link *link)
{
    const struct backup_findings *findings = &life.round.findings;
    bool is_found = false;
    for (unsigned i = 0; i < findings->count; i++) {
        is_found |= is_of_chain(link, findings->at[i].full_id) &&
            findings->at[i].reason == ZHURNAL__V1__LEFT_REASON__LEFT_REASON_OTHER_HISTORY;
    }
    return is_found;
}

/* How many of our chains are whole, and were begun after this link was made. The node need not
 * count one of which somebody has renamed a link. */
static uint64_t whole_after(
    const struct disk *disk, const struct backup_link *link, bool with_renamed)
{
    uint64_t count = 0;
    for (size_t i = 0; i < disk->catalogue.count; i++) {
        const struct backup_link *full = &disk->catalogue.links[i];
        bool counts = !backup_is_increment(&full->head) && is_ours(full) &&
            full->head.last_index >= link->head.last_index &&
            (full->head.last_index > link->head.last_index ||
                full->head.number > link->head.number) &&
            is_continued(disk, full);
        for (size_t k = 0; counts && k < disk->catalogue.count; k++) {
            const struct backup_link *other = &disk->catalogue.links[k];
            counts = !is_of_chain(other, full->head.id) ||
                (is_ours(other) ? disk->links[k].restores && !backup_fixture_lose_list(other, false)
                                : with_renamed);
        }
        count += counts;
    }
    return count;
}

static bool has_clean_week(const struct disk *disk, const struct backup_link *link)
{
    const uint64_t scrubbed = link->head.epoch == life.node.epoch ? link->head.scrubbed_index : 0;
    bool has = false;
    for (size_t i = 0; i < disk->catalogue.count; i++) {
        const struct backup_head *head = &disk->catalogue.links[i].head;
        has |= head->scrubbed_index > scrubbed && head->agreed_ms != 0 &&
            head->agreed_ms + BACKUP_AFTER_SCRUB_MS <= life.now_ms;
    }
    return has;
}

static void check_nothing_is_lost(const struct disk *before, const struct disk *after)
{
    for (size_t entry = 1; entry <= life.count; entry++) {
        expect(after->restorable.has[entry] || !before->restorable.has[entry],
            "each entry that could be restored still can");
        expect(after->with_file.has[entry] || !before->with_file.has[entry], "and so can its file");
    }
    for (size_t i = 0; i < before->catalogue.count; i++) {
        const struct backup_link *link = &before->catalogue.links[i];
        if (access(link->path, F_OK) != 0) {
            expect(is_ours(link) && is_continued(before, link), "only our history is deleted");
            expect(life.discord_days == 0, "one clock deletes nothing");
            expect(
                whole_after(after, link, true) >= life.config.keep || has_clean_week(before, link),
                "only whole chains count for keep");
        }
    }
}

/* After a round in which nothing has held the node back. */
static void check_nothing_lingers(const struct disk *disk)
{
    for (size_t entry = 1; entry <= life.count; entry++) {
        expect(disk->restorable.has[entry] || !life.in_log.has[entry], "all entries are saved");
        expect(disk->with_file.has[entry] || !life.in_log.has[entry] || !life.uploads.has[entry],
            "and all files");
        life.clean_ms[entry] = life.clean_ms[entry] < 0 ? life.now_ms : life.clean_ms[entry];
    }
    for (size_t i = 0; i < disk->catalogue.count; i++) {
        const struct backup_link *link = &disk->catalogue.links[i];
        const bool goes = is_ours(link) && is_continued(disk, link);
        expect(!is_ours(link) || goes != is_named(link), "what is left is named");
        expect(
            !goes || whole_after(disk, link, false) < life.config.keep, "the disk use is bounded");
        expect(!goes || life.config.full_every_ms == 0 || !disk->links[i].is_overdue,
            "erased texts leave in time");
    }
}

/* ---- the node ---- */

static void start(void)
{
    const struct backup_place place = {.config = &life.config,
        .node = &life.node,
        .data = life.f->ledger.dir.path,
        .journal = &life.f->journal,
        .log = &life.f->ledger.log,
        .differs = &life.differs};
    log_differs_open(&life.differs, place.data);
    backup_round_init(&life.round, &place);
}

static void restart(void)
{
    backup_round_close(&life.round);
    start();
}

/* False: it has failed, or the node was stopped after so many steps. */
static bool run_round(unsigned steps)
{
    struct backup_round *round = &life.round;
    const struct backup_moment moment = {.saves = true,
        .is_up_to_date = true,
        .clock_ms = life.now_ms + life.clock_error_ms,
        .agreed_ms = life.discord_days == 0 ? life.now_ms : 0,
        .recipient = life.recipient,
        .others = life.others};
    const bool did_differ = log_differs_index(&life.differs) != 0;
    struct error err;
    int status = STATUS_OK;
    seen.rounds++;
    for (backup_round_begin(round, &moment); round->stage != BACKUP_IDLE && steps > 0; steps--) {
        status = backup_round_step(round, &err);
        if (round->deleted != NULL) {
            expect(!did_differ, "a log that differs deletes nothing");
            seen.deleted++;
            seen.for_scrubs += strstr(round->why_deleted, "erased") != NULL;
            seen.inherited += round->deleted->maker != life.node.node;
        }
    }
    if (round->stage != BACKUP_IDLE) {
        restart();
        return false;
    }
    const bool differs = log_differs_index(&life.differs) != 0;
    expect(status == STATUS_OK || differs, err.text);
    expect(life.is_forged || !differs, "an honest log does not differ");
    seen.differences += differs && !did_differ;
    if (status == STATUS_OK) {
        backup_fixture_copy_files(round);
    }
    return status == STATUS_OK;
}

static void note_digest(void)
{
    const struct journal_progress state = ledger_state(&life.f->journal);
    memcpy(digests[state.index], state.digest, SHA256_SIZE);
}

static struct school_draft *begin_entry(uint64_t person, Zhurnal__V1__Role role, int64_t wait_ms)
{
    life.f->ledger.clock_ms = life.times[life.count] + wait_ms;
    return rules_begin(life.f, person, role, SET_UP_DAY);
}

static void end_entry(void)
{
    const bool is_upload = life.uploads.has[life.count + 1];
    expect((is_upload ? rules_end_as(life.f, &ledger_node) : rules_end(life.f)) == 0,
        life.f->sentence);
    life.times[++life.count] = life.f->ledger.clock_ms;
    life.in_log.has[life.count] = true;
    note_digest();
}

static void write_name(void)
{
    struct school_draft *draft = begin_entry(SECRETARY, ZHURNAL__V1__ROLE__ROLE_SECRETARY, 0);
    Zhurnal__V1__PersonRegistered *event = DRAFT_ADD(draft, person_registered, PERSON_REGISTERED);
    life.person = (unsigned)life.count + 1;
    event->person = FIRST_PERSON + life.person;
    event->surname_part = draft_part(draft, event->person, ZHURNAL__V1__BASIS__BASIS_LAW, NAME);
    end_entry();
}

/* ---- the steps of a life ---- */

static void upload(void)
{
    life.f->ledger.clock_ms = life.times[life.count];
    life.uploads.has[life.count + 1] = true;
    backup_fixture_draft_file(life.f, life.count + 1);
    end_entry();
}

static void switch_encryption(void)
{
    life.recipient.is_set = !life.recipient.is_set;
}

static void pass_day(void)
{
    static struct disk before, after;
    const struct backup_head last = life.round.last.head;
    life.now_ms += DAY_MS + MS_IN_S; /* So no wrong clock gives a name twice. */
    for (unsigned i = below(3); i > 0; i--) {
        (below(10) == 0 ? upload : write_name)();
    }
    read_disk(&before);
    const bool is_done = run_round(below(12) == 0 ? below(32) : UINT_MAX);
    read_disk(&after);
    check_nothing_is_lost(&before, &after);
    const bool is_steady = life.config.full_every_ms != 0 ||
        (last.agreed_ms != 0 && last.made_at_ms - last.agreed_ms == life.clock_error_ms);
    if (is_done && is_steady && life.discord_days == 0 && !life.is_forged) {
        check_nothing_lingers(&after);
    }
    life.discord_days -= life.discord_days > 0;
    backup_catalogue_free(&before.catalogue);
    backup_catalogue_free(&after.catalogue);
}

static void set_clock(void)
{
    static const int days[] = {0, 0, 8, -8, 40, -40, 1500, -1500};
    life.clock_error_ms = days[below(sizeof days / sizeof *days)] * DAY_MS;
    life.discord_days = below(3) == 0 ? below(4) : 0;
}

/* A bit flips, or a file is cut short, deleted or renamed, or loses its list. */
static void damage(void)
{
    struct backup_catalogue all = {0};
    char name[TEXT_SIZE];
    uint8_t byte;
    assert_int_equal(backup_catalogue_add_directory(&all, life.disk.path, NULL), STATUS_OK);
    if (all.count == 0) {
        backup_catalogue_free(&all);
        return;
    }
    const struct backup_link *link = &all.links[below(all.count)];
    const off_t at = below(link->size);
    const unsigned how = below(7);
    const int fd = open(link->path, O_RDWR | O_CLOEXEC);
    assert_int_equal(pread(fd, &byte, 1, at), 1);
    byte++;
    (void)snprintf(name, sizeof name, "kept-%" PRIu64, random_next(&life.random));
    assert_true(how == 0 ? ftruncate(fd, at) == 0
            : how == 1   ? unlink(link->path) == 0
            : how == 2   ? rename(link->path, tmpdir_path(&life.disk, name)) == 0
            : how == 3 && link->head.has_list ? backup_fixture_lose_list(link, true)
                                              : pwrite(fd, &byte, 1, at) == 1);
    assert_int_equal(close(fd), 0);
    /* That file may have been the one that told when the week began, or how the clock stood. */
    for (size_t entry = 1; entry <= life.count; entry++) {
        life.clean_ms[entry] = life.clean_ms[entry] != 0 ? -1 : 0;
    }
    life.round.last.head.agreed_ms = 0;
    backup_catalogue_free(&all);
}

static void install_copy_of_log(void)
{
    struct ledger *ledger = &life.f->ledger;
    const struct log_options options = {
        .map_size = MAP_SIZE, .ahead_size = ledger->files.ahead_size, .no_flush = true};
    const char *path = tmpdir_path(&ledger->dir, "log");
    struct error err;
    log_files_close(&ledger->files);
    assert_int_equal(log_scrub_install(path, &err), STATUS_OK);
    assert_int_equal(log_files_open(&ledger->files, path, &options, &err), STATUS_OK);
    assert_int_equal(log_open(&ledger->log, &ledger->files, LEDGER_GROUP, &err), STATUS_OK);
    restart();
}

static void scrub_if_due(void)
{
    struct scrub scrub = {.log = &life.f->ledger.log, .journal = &life.f->journal};
    struct error err;
    assert_int_equal(scrub_due(scrub.log, scrub.journal, &scrub.erasure_record), STATUS_OK);
    if (scrub.erasure_record != 0) {
        assert_int_equal(scrub_copy(&scrub, &err), STATUS_OK);
        install_copy_of_log();
    }
}

static void erase(void)
{
    static Zhurnal__V1__TextCategory names[] = {ZHURNAL__V1__TEXT_CATEGORY__TEXT_CATEGORY_NAME};
    if (life.person == 0 || life.is_forged) {
        return;
    }
    struct school_draft *draft = begin_entry(HEAD, ZHURNAL__V1__ROLE__ROLE_HEAD, 0);
    Zhurnal__V1__TextsBlocked *block = DRAFT_ADD(draft, texts_blocked, TEXTS_BLOCKED);
    block->person = FIRST_PERSON + life.person;
    block->categories = names;
    block->n_categories = 1;
    block->reason = ZHURNAL__V1__ERASURE_REASON__ERASURE_REASON_EXPIRED;
    end_entry();
    const struct rules_event blocked = rules_event(life.f, 1);
    draft = begin_entry(HEAD, ZHURNAL__V1__ROLE__ROLE_HEAD, BLOCKS_WAIT_MS);
    Zhurnal__V1__TextsErased *erasure_record = DRAFT_ADD(draft, texts_erased, TEXTS_ERASED);
    erasure_record->blocked = rules_ref(draft, &blocked);
    erasure_record->act_number = draft_text(draft, "1");
    end_entry();
    scrub_if_due();
    life.clean_ms[life.person] = -1;
    life.person = 0;
}

static int change_name(void *arg, struct record *record, struct error *err)
{
    static uint8_t payload[PAYLOAD_SIZE];
    (void)arg, (void)err;
    if (life.person != 0 && entry_of(record) == life.person && has_text(record, NAME)) {
        memcpy(payload, record->payload.data, record->payload.size);
        void *name = memmem(payload, record->payload.size, NAME, sizeof NAME - 1);
        assert_non_null(name);
        memcpy(name, FORGED, sizeof FORGED - 1);
        record->payload.data = payload;
        life.is_forged = true;
    }
    return STATUS_OK;
}

/* A record is changed under the old hashes, with a right checksum. */
static void forge(void)
{
    struct log *log = &life.f->ledger.log;
    const struct log_scrub copy = {.scrubbed = log_scrubbed(log), .change = change_name};
    struct error err;
    if (copy.scrubbed != 0) {
        assert_int_equal(log_scrub_copy(log, &copy, &err), STATUS_OK);
        install_copy_of_log();
    }
}

/* The former node is removed, or it stays a member that shares the directory. */
static void take_new_id(void)
{
    life.others.nodes[0] = below(4) == 0 ? life.node.node : 0;
    life.node.node++;
    for (size_t entry = 1; entry <= life.count && life.others.nodes[0] != 0; entry++) {
        life.clean_ms[entry] = life.clean_ms[entry] != 0 ? -1 : 0;
    }
    restart();
}

static void lose_data(void)
{
    void *state = life.f;
    backup_round_close(&life.round);
    assert_int_equal(rules_tear_down(&state), 0);
    memset(life.clean_ms, 0, sizeof life.clean_ms);
    life.in_log = (struct entries){0};
    life.others = (struct other_members){0};
    life.person = 0;
    life.is_forged = false;
}

static void found_cluster(void)
{
    void *state = NULL;
    assert_int_equal(rules_set_up(&state), 0);
    life.f = state;
    life.times[0] = life.f->ledger.clock_ms;
    life.school_end = life.f->ledger.last;
    life.node.cluster[0] = (uint8_t)++life.clusters;
    note_digest();
    start();
}

static void found_another_cluster(void)
{
    lose_data();
    found_cluster();
}

/* `link` is the one that was named. NULL: the directory was. */
static void go_on_with(struct rules_fixture *f, const struct backup_link *link)
{
    life.f = f;
    for (uint64_t index = life.school_end; index <= f->ledger.last; index++) {
        struct log_reader reader;
        struct record record;
        assert_int_equal(ledger_apply(&f->ledger, &f->journal, index, index), STATUS_OK);
        note_digest();
        log_reader_open(&reader, &f->ledger.log);
        assert_true(log_read(&reader, index, &record));
        const size_t entry = entry_of(&record);
        assert_int_equal(log_reader_close(&reader), STATUS_OK);
        life.in_log.has[entry] = true;
        if (link != NULL && life.uploads.has[entry] &&
            backup_fixture_has_copy(link, entry, life.key)) {
            expect(backup_fixture_has_file(f->ledger.dir.path, entry), "files are restored");
            seen.files++;
        }
    }
    seen.restores++;
    start();
    scrub_if_due();
}

/* From the directory or from any link, with or without --until. */
static void restore(void)
{
    static struct disk disk;
    read_disk(&disk);
    const size_t count = disk.catalogue.count;
    const size_t place = count > 0 && below(2) == 0 ? below(count) : count - below(2);
    const struct backup_link *link = place < count ? &disk.catalogue.links[place] : NULL;
    const uint64_t end = link != NULL ? link->head.last_index : 0;
    const uint64_t until = end > life.school_end + 6 && below(2) == 0 ? end - below(6) : 0;
    struct state_identity node = {.node = life.node.node + below(2)};
    struct rules_fixture *f = backup_fixture_restore(
        link != NULL ? link->path : life.disk.path, until, tmpdir_path(&life.keys, "key"), &node);
    expect(link == NULL || disk.links[place].restores == (f != NULL), "just whole chains restore");
    seen.refusals += f == NULL;
    if (f != NULL) {
        expect(
            link == NULL || f->ledger.last == (until != 0 ? until : end) + 1, "it ends as asked");
        lose_data();
        life.node = node;
        go_on_with(f, link);
    }
    for (size_t entry = 1; f != NULL && link == NULL && entry <= life.count; entry++) {
        expect(life.in_log.has[entry] || !disk.restorable.has[entry],
            "a restore of the directory leaves nothing out");
    }
    backup_catalogue_free(&disk.catalogue);
}

static void live(uint64_t seed)
{
    static void (*const events[])(void) = {set_clock, set_clock, set_clock, damage, damage, damage,
        erase, erase, erase, erase, restore, restore, restore, restart, take_new_id, forge,
        found_another_cluster, switch_encryption};
    memset(&life, 0, sizeof life);
    life.random.state = life.seed = seed;
    life.now_ms = INT64_C(1797465600000);
    life.node = (struct state_identity){.node = 0xa1, .group = LEDGER_GROUP};
    life.config.keep = 1 + below(3);
    life.config.every_ms = DAY_MS;
    life.config.full_every_ms = DAY_MS * FULL_EVERY_DAYS * below(4);
    life.recipient.is_set = below(2) == 0;
    tmpdir_make(&life.keys);
    const char *key = tmpdir_path(&life.keys, "key");
    assert_int_equal(backup_cipher_key_create(key, life.recipient.key, NULL), STATUS_OK);
    assert_int_equal(backup_cipher_key_read(key, life.key, NULL), STATUS_OK);
    tmpdir_make(&life.disk);
    (void)snprintf(life.config.directory, sizeof life.config.directory, "%s", life.disk.path);
    found_cluster();
    for (unsigned step = 0; step < STEPS; step++) {
        (below(4) == 0 ? events[below(sizeof events / sizeof *events)] : pass_day)();
    }
    lose_data();
    tmpdir_remove(&life.disk);
    tmpdir_remove(&life.keys);
}

static void what_could_be_restored_still_can_and_the_rest_goes(void **state)
{
    const uint64_t first = from_environment("ZHURNAL_BACKUP_FIRST", 1);
    const uint64_t count = from_environment("ZHURNAL_BACKUP_LIVES", LIVES);
    (void)state;
    ledger_ahead_size = 512 << 10;
    for (uint64_t seed = first; seed < first + count; seed++) {
        live(seed);
    }
    print_message("%u rounds, %u restores with %u files, %u refused, %u changed logs; %u backups "
                  "deleted: %u for a scrub, %u "
                  "of a former node\n",
        seen.rounds, seen.restores, seen.files, seen.refusals, seen.differences, seen.deleted,
        seen.for_scrubs, seen.inherited);
    assert_true(count < LIVES || first != 1 ||
        (seen.for_scrubs > 0 && seen.inherited > 0 && seen.differences > 0 && seen.files > 0));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_could_be_restored_still_can_and_the_rest_goes),
    };
    return cmocka_run_group_tests_name("node/backup/backup_round", tests, NULL, NULL);
}
