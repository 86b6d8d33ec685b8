#include "cli/repair/backup_find.h"

#include "base/directory.h"
#include "base/hex.h"
#include "base/time_text.h"
#include "base/wall_clock.h"
#include "cli/common/command.h"
#include "storage/chain/backup_name.h"
#include "storage/files/blob.h"

#include <inttypes.h>
#include <sys/stat.h>

enum { NAMED_MAX = 5, DIGEST_SHOWN = 8 };

static bool is_same_cluster(const struct backup_head *a, const struct backup_head *b)
{
    return memcmp(a->cluster, b->cluster, UUID_SIZE) == 0 && a->group == b->group;
}

static bool is_same_chain(const struct backup_head *a, const struct backup_head *b)
{
    return memcmp(backup_full_id(a), backup_full_id(b), SHA256_SIZE) == 0;
}

static bool is_same_link(const struct backup_link *a, const struct backup_link *b)
{
    return memcmp(a->head.id, b->head.id, SHA256_SIZE) == 0;
}

/* Clocks may have been wrong, so times decide only between backups with the same records. */
static bool is_further(const struct backup_link *link, const struct backup_link *other)
{
    const struct backup_head *a = &link->head;
    const struct backup_head *b = &other->head;
    if (a->epoch != b->epoch) {
        return a->epoch > b->epoch;
    }
    if (a->last_index != b->last_index) {
        return a->last_index > b->last_index;
    }
    if (a->scrubbed_index != b->scrubbed_index) {
        return a->scrubbed_index > b->scrubbed_index;
    }
    if (backup_full_made_at_ms(a) != backup_full_made_at_ms(b)) {
        return backup_full_made_at_ms(a) > backup_full_made_at_ms(b);
    }
    if (a->previous.links != b->previous.links) {
        return a->previous.links > b->previous.links;
    }
    return other->is_cut && !link->is_cut;
}

static const char *newest_entry(const struct backup_head *head, char text[TIME_TEXT_SIZE])
{
    return head->newest_ms != 0 ? time_text(head->newest_ms, TIME_AS_SECOND_UTC, text)
                                : "an unknown time";
}

/* Returns why `other` is not part of the chain that ends with `last`. */
static const char *why_apart(const struct backup_head *other, const struct backup_head *last)
{
    return !is_same_cluster(other, last) ? "from another cluster"
        : other->epoch != last->epoch
        ? "from another epoch: a restore or recovery happened in between"
        : other->node != last->node  ? "from the chain of another node"
        : is_same_chain(other, last) ? "from another branch of the chain"
                                     : "from another chain";
}

static const char *name_in(const char *path)
{
    const char *slash = strrchr(path, '/');
    return slash != NULL ? slash + 1 : path;
}

/* ---- a broken chain ---- */

/* Returns the backup of `like`'s epoch that reaches furthest and has a complete chain. Backups of a
 * broken chain get is_cut set, so that no such chain is walked twice. */
static const struct backup_link *furthest_whole(
    struct backup_catalogue *catalogue, const struct backup_head *like)
{
    for (;;) {
        const struct backup_link *best = NULL;
        for (size_t i = 0; i < catalogue->count; i++) {
            const struct backup_link *link = &catalogue->links[i];
            if (!link->is_cut && is_same_cluster(&link->head, like) &&
                link->head.epoch == like->epoch && (best == NULL || is_further(link, best))) {
                best = link;
            }
        }
        if (best == NULL || backup_catalogue_break(catalogue, best) == NULL) {
            return best;
        }
        for (; best != NULL && !best->is_cut; best = backup_catalogue_previous(catalogue, best)) {
            catalogue->links[best - catalogue->links].is_cut = true;
        }
    }
}

static void say_what_is_left(struct backup_chain *chain)
{
    char time[TIME_TEXT_SIZE];
    const struct backup_head *wanted = &chain->last->head;
    const struct backup_link *left = furthest_whole(&chain->catalogue, wanted);
    if (left == NULL) {
        say("without it, nothing of this chain can be restored: use the backups of another node");
        return;
    }
    say("to continue without it, name %s: that reaches index %" PRIu64 " of %" PRIu64
        ", and its newest entry is from %s",
        left->path, left->head.last_index, wanted->last_index, newest_entry(&left->head, time));
}

static void say_other_copies(
    const struct backup_catalogue *catalogue, const struct backup_link *broken)
{
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct backup_link *link = &catalogue->links[i];
        /* A file that is specified both by name and by its directory is in the catalogue twice. */
        if (link != broken && !link->is_cut && is_same_link(link, broken) &&
            !directory_is_same(link->path, broken->path)) {
            say("%s is another copy of it: name that file first, or leave out %s", link->path,
                broken->path);
        }
    }
}

void backup_find_advise(struct backup_chain *chain)
{
    const struct backup_link *broken = chain->broken;
    if (broken != NULL) {
        say_other_copies(&chain->catalogue, broken);
    }
    if (broken == NULL || !backup_is_increment(&chain->last->head)) {
        return;
    }
    say("this is backup %" PRIu64 " of %" PRIu64 " of the chain. Put a good copy in its place",
        (uint64_t)broken->head.previous.links + 1, (uint64_t)chain->last->head.previous.links + 1);
    for (size_t i = 0; i < chain->catalogue.count; i++) {
        chain->catalogue.links[i].is_cut |= is_same_link(&chain->catalogue.links[i], broken);
    }
    say_what_is_left(chain);
}

/* A file with the name of the missing backup is either damaged or another backup. */
static void say_about_name(const struct backup_link *after, const char *name)
{
    char path[DIRECTORY_PATH_SIZE];
    struct backup backup;
    struct error err;
    struct stat st;
    (void)snprintf(
        path, sizeof path, "%.*s%s", (int)(name_in(after->path) - after->path), after->path, name);
    if (stat(path, &st) != 0 || !S_ISREG(st.st_mode)) {
        return;
    }
    if (backup_open(&backup, path, &err) != STATUS_OK) {
        say("%s", err.text);
        return;
    }
    say("%s is not that backup: it is %s", path, why_apart(&backup.head, &after->head));
    backup_close(&backup);
}

/* Returns the nearest existing backup of the chain before the gap, or NULL if there is none. */
static const struct backup_link *before_gap(
    const struct backup_catalogue *catalogue, const struct backup_head *after)
{
    const struct backup_link *found = NULL;
    for (size_t i = 0; i < catalogue->count; i++) {
        const struct backup_head *head = &catalogue->links[i].head;
        if (is_same_chain(head, after) && head->previous.links < after->previous.links - 1 &&
            (found == NULL || head->previous.links > found->head.previous.links)) {
            found = &catalogue->links[i];
        }
    }
    return found;
}

static void say_missing(struct backup_chain *chain)
{
    char time[TIME_TEXT_SIZE];
    char name[BACKUP_NAME_SIZE] = "";
    const struct backup_link *after = chain->broken;
    const struct backup_previous *missing = &after->head.previous;
    const struct backup_link *before = before_gap(&chain->catalogue, &after->head);
    const bool is_full = missing->links == 1;
    const uint32_t more =
        missing->links - 1 - (before != NULL ? before->head.previous.links + 1 : 0);
    (void)(is_full ? backup_name_make : backup_name_make_increment)(
        after->head.node, missing->made_at_ms, name);
    say("backup %" PRIu32 " of %" PRIu64
        " of the chain is missing: the %s of %s, up to index %" PRIu64 ", which comes before %s",
        missing->links, (uint64_t)chain->last->head.previous.links + 1,
        is_full ? "full backup" : "incremental backup",
        time_text(missing->made_at_ms, TIME_AS_SECOND_UTC, time), missing->last_index, after->path);
    if (backup_name_time(after->head.node, name_in(after->path)) != 0) {
        say("its name is %s", name);
        say_about_name(after, name);
    }
    if (more > 0 && before != NULL) {
        say("missing backups before it: %" PRIu32 ", back to %s", more, before->path);
    } else if (more > 0) {
        say("missing backups before it: %" PRIu32 ", including the full backup of %s", more,
            time_text(missing->full_made_at_ms, TIME_AS_SECOND_UTC, time));
    }
    say("put it beside the others, or name it too");
    say_what_is_left(chain);
}

static int explain(struct backup_chain *chain, const struct error *err)
{
    if (chain->broken != NULL && err->status == STATUS_NOT_FOUND) {
        say_missing(chain);
        return EXIT_REFUSED;
    }
    (void)say_error(err);
    backup_find_advise(chain);
    return EXIT_REFUSED;
}

/* ---- the backups that are left out ---- */

static bool is_taken(const struct backup_chain *chain, const struct backup_link *link)
{
    const size_t place = link->head.previous.links;
    return place < chain->count && is_same_link(link, chain->links[place]);
}

/* Returns a specified backup whose header alone shows that it has records that the chain lacks. */
static const struct backup_link *find_apart(const struct backup_chain *chain)
{
    for (size_t i = 0; i < chain->chosen_from; i++) {
        const struct backup_head *head = &chain->catalogue.links[i].head;
        bool is_apart = head->last_index > chain->last->head.last_index;
        for (size_t k = 0; k < chain->count; k++) {
            const struct backup_head *taken = &chain->links[k]->head;
            is_apart |= taken->last_index == head->last_index &&
                memcmp(taken->digest, head->digest, SHA256_SIZE) != 0;
        }
        if (is_apart) {
            return &chain->catalogue.links[i];
        }
    }
    return NULL;
}

static bool is_end(const struct backup_chain *chain, const struct backup_link *link)
{
    for (size_t i = 0; i < chain->chosen_from; i++) {
        const struct backup_link *other = &chain->catalogue.links[i];
        if (memcmp(other->head.previous.id, link->head.id, SHA256_SIZE) == 0 ||
            (other < link && is_same_link(other, link))) {
            return false;
        }
    }
    return true;
}

/* Prints the last backup of each chain that may have a different history. The chains that end
 * before `index` are left out, because they are known to be a part of the chosen one. */
static int show_ends(const struct backup_chain *chain, const struct backup_link *apart,
    uint64_t index, struct error *err)
{
    char newest[TIME_TEXT_SIZE], made[TIME_TEXT_SIZE], digest[2 * DIGEST_SHOWN + 1];
    say("these backups hold more than one history: up to index %" PRIu64
        ", %s has records that %s lacks. The chains end with:",
        apart->head.last_index, name_in(apart->path), name_in(chain->last->path));
    for (size_t i = 0; i < chain->chosen_from; i++) {
        const struct backup_link *link = &chain->catalogue.links[i];
        const struct backup_head *head = &link->head;
        if (head->last_index >= index && is_end(chain, link)) {
            say("  %s: epoch %" PRIu64 ", up to index %" PRIu64
                ", the newest entry is from %s, digest %s, saved %s",
                link->path, head->epoch, head->last_index, newest_entry(head, newest),
                hex_encode(head->digest, DIGEST_SHOWN, digest),
                time_text(head->made_at_ms, TIME_AS_SECOND_UTC, made));
        }
    }
    if (apart->head.epoch == chain->last->head.epoch) {
        say("no restore happened between those two, so one may have been changed. Ask an auditor "
            "to compare them with a witness");
    }
    return error_set(err, STATUS_PRECONDITION,
        "nothing was restored. Name only the file of the history that you mean");
}

int backup_find_compare(
    const struct backup_chain *chain, uint64_t *next, const uint8_t *digest, struct error *err)
{
    const uint64_t index = *next;
    const struct backup_link *apart = digest == NULL ? find_apart(chain) : NULL;
    uint64_t nearest = 0;
    for (size_t i = 0; i < chain->chosen_from && apart == NULL; i++) {
        const struct backup_link *link = &chain->catalogue.links[i];
        const uint64_t last = link->head.last_index;
        if (is_taken(chain, link)) {
            continue;
        }
        if (last == index && digest != NULL &&
            memcmp(digest, link->head.digest, SHA256_SIZE) != 0) {
            apart = link;
        }
        nearest = last > index && (nearest == 0 || last < nearest) ? last : nearest;
    }
    *next = apart == NULL ? nearest : 0;
    return apart == NULL ? STATUS_OK : show_ends(chain, apart, index, err);
}

static int read_other(
    const struct backup_chain *chain, const struct backup_link *link, struct error *err)
{
    struct backup backup;
    if (backup_is_increment(&link->head) &&
        backup_catalogue_previous(&chain->catalogue, link) == NULL) {
        return error_set(err, STATUS_CORRUPT, "the backup before %s is missing", link->path);
    }
    int status = backup_open(&backup, link->path, err);
    if (status == STATUS_OK) {
        do {
            status = backup_next(&backup, err);
        } while (status == STATUS_OK && backup.count > 0);
        backup_close(&backup);
    }
    return status;
}

void backup_find_read_others(const struct backup_chain *chain, struct backup_others *others)
{
    others->count = others->damaged = chain->unreadable;
    for (size_t i = 0; i < chain->chosen_from; i++) {
        const struct backup_link *link = &chain->catalogue.links[i];
        struct error err;
        if (is_taken(chain, link) &&
            directory_is_same(link->path, chain->links[link->head.previous.links]->path)) {
            continue;
        }
        const int status = read_other(chain, link, &err);
        others->count++;
        if (status != STATUS_OK && status != STATUS_NOT_FOUND) { /* A node may have deleted it. */
            others->damaged++;
            say("%s", err.text);
        }
    }
}

/* ---- one file ---- */

static void hint_at_later(const struct backup_chain *chain)
{
    const struct backup_link *newest = chain->last;
    for (size_t i = 0; i < chain->catalogue.count; i++) {
        const struct backup_link *link = &chain->catalogue.links[i];
        if (is_same_chain(&link->head, &newest->head) && is_further(link, newest)) {
            newest = link;
        }
    }
    if (newest->head.last_index > chain->last->head.last_index) {
        say("there are later incremental backups beside %s, up to index %" PRIu64
            ". They are left out: %s %s",
            chain->last->path, newest->head.last_index,
            backup_catalogue_break(&chain->catalogue, newest) == NULL
                ? "to include them, name"
                : "to see what they lack, verify",
            newest->path);
    }
}

static int find_up_to(struct backup_chain *chain, struct backup_paths paths)
{
    struct error err;
    return backup_chain_open(chain, paths.at[0], &err) == STATUS_OK ? EXIT_OK
                                                                    : explain(chain, &err);
}

/* ---- directories and several files ---- */

/* A file that cannot be read is skipped here. say_unreadable() reports it later. */
static int add_named(struct backup_catalogue *catalogue, const char *path, struct error *err)
{
    if (directory_exists(path)) {
        return backup_catalogue_add_directory(catalogue, path, err);
    }
    int status = backup_catalogue_add_file(catalogue, path, err);
    return status == STATUS_CORRUPT ? STATUS_OK : status;
}

struct unreadable {
    const struct backup_link *last; /* NULL: no backup could be read. */
    const char *directory;
    size_t count;
    bool may_be_newer;
};

/* Reports the file if it cannot be read, and guesses from the date in its name whether it may be
 * newer than the last backup. If that backup is dated in the future, names prove nothing. */
static void say_unreadable(struct unreadable *search, const char *path)
{
    struct backup backup;
    struct error err;
    if (backup_open(&backup, path, &err) == STATUS_OK) {
        backup_close(&backup);
        return;
    }
    const int64_t made_ms = backup_name_time(backup_name_node(name_in(path)), name_in(path));
    if (err.status != STATUS_NOT_FOUND) { /* The node may have deleted an old one just now. */
        say("%s", err.text);
        search->count++;
        search->may_be_newer |= made_ms == 0 || search->last == NULL ||
            made_ms >= search->last->head.made_at_ms ||
            search->last->head.made_at_ms > wall_clock_ms();
    }
}

static bool check_entry(void *arg, const char *name)
{
    struct unreadable *search = arg;
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    const char *dot = strrchr(name, '.');
    if (dot != NULL && strcmp(dot, ".backup") == 0 &&
        directory_join(path, search->directory, name) == STATUS_OK && stat(path, &st) == 0 &&
        S_ISREG(st.st_mode)) {
        say_unreadable(search, path);
    }
    return true;
}

/* Whether an unreadable file may be newer than `last`, which must then not pass for the newest. */
static bool may_hide_newer(
    struct backup_paths paths, const struct backup_link *last, size_t *unreadable)
{
    struct unreadable search = {.last = last};
    for (size_t i = 0; i < paths.count; i++) {
        search.directory = paths.at[i];
        if (directory_exists(paths.at[i])) {
            (void)blob_each(paths.at[i], check_entry, &search);
        } else {
            say_unreadable(&search, paths.at[i]);
        }
    }
    *unreadable = search.count;
    return search.may_be_newer;
}

/* The first `named` backups of the catalogue are those that the paths specify. */
static int choose_last(struct backup_chain *chain, size_t named, struct backup_paths paths,
    const struct backup_link **last)
{
    *last = NULL;
    for (size_t i = 0; i < named; i++) {
        const struct backup_link *link = &chain->catalogue.links[i];
        if (*last != NULL && !is_same_cluster(&link->head, &(*last)->head)) {
            say("%s and %s are from different clusters: name only the last backup of the chain "
                "that you mean",
                (*last)->path, link->path);
            return EXIT_REFUSED;
        }
        *last = *last == NULL || is_further(link, *last) ? link : *last;
    }
    const bool is_unsure = may_hide_newer(paths, *last, &chain->unreadable);
    if (*last == NULL) {
        say("no backup is found in %s%s", paths.at[0], paths.count > 1 ? " and the others" : "");
        return EXIT_REFUSED;
    }
    if (is_unsure) {
        say("a file that cannot be read may be the newest backup. Put a good copy in its place. To "
            "continue without it, name %s: that reaches index %" PRIu64,
            (*last)->path, (*last)->head.last_index);
        return EXIT_REFUSED;
    }
    return EXIT_OK;
}

/* Prints only one line for each chain, because a node keeps dozens of backups. */
static void say_left_out(const struct backup_chain *chain, size_t named)
{
    const struct backup_link *links = chain->catalogue.links;
    for (size_t i = 0, lines = 0; i < named; i++) {
        bool is_said = is_taken(chain, &links[i]);
        for (size_t k = 0; k < i && !is_said; k++) {
            is_said = is_same_chain(&links[k].head, &links[i].head) && !is_taken(chain, &links[k]);
        }
        if (is_said) {
            continue;
        }
        if (lines == 0) {
            say(find_apart(chain) == NULL ? "the backup that reaches furthest is %s"
                                          : "the last backup of the newest epoch is %s",
                chain->last->path);
        }
        if (lines++ == NAMED_MAX) {
            say("and more are left out");
            return;
        }
        say("%s is left out, with any incremental backups: it is %s", links[i].path,
            why_apart(&links[i].head, &chain->last->head));
    }
}

static int find_furthest(struct backup_chain *chain, struct backup_paths paths)
{
    const struct backup_link *last;
    struct error err;
    int status = STATUS_OK;
    for (size_t i = 0; i < paths.count && status == STATUS_OK; i++) {
        status = add_named(&chain->catalogue, paths.at[i], &err);
    }
    const size_t named = chain->catalogue.count;
    for (size_t i = 0; i < paths.count && status == STATUS_OK; i++) {
        if (!directory_exists(paths.at[i])) {
            status = backup_catalogue_add_beside(&chain->catalogue, paths.at[i], &err);
        }
    }
    int code = status == STATUS_OK ? choose_last(chain, named, paths, &last) : say_error(&err);
    if (status != STATUS_OK || code != EXIT_OK) {
        return code;
    }
    if (backup_chain_take(chain, last, &err) != STATUS_OK) {
        return explain(chain, &err);
    }
    chain->chosen_from = named;
    return EXIT_OK;
}

void backup_find_say_left_out(const struct backup_chain *chain)
{
    if (chain->chosen_from > 0) {
        say_left_out(chain, chain->chosen_from);
    } else {
        hint_at_later(chain);
    }
}

int backup_find(struct backup_chain *chain, struct backup_paths paths)
{
    const int code = paths.count == 1 && !directory_exists(paths.at[0])
        ? find_up_to(chain, paths)
        : find_furthest(chain, paths);
    if (code == EXIT_OK && !paths.is_quiet) {
        backup_find_say_left_out(chain);
    }
    return code;
}
