#include "cli/repair/copy_chains.h"

#include "base/hex.h"
#include "base/time/time_text.h"
#include "storage/files/backup_copies.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The id makes the name unique, whatever the clocks do. */
void copy_chains_name(const struct backup_head *head, char name[NAME_MAX + 1])
{
    enum { ID_BYTES = 4 };
    char time[TIME_TEXT_SIZE];
    char id[2 * ID_BYTES + 1];
    (void)snprintf(name, NAME_MAX + 1, "copy-%s-%s%s.backup",
        time_text(head->made_at_ms, TIME_AS_ISO_BASIC, time), hex_encode(head->id, ID_BYTES, id),
        backup_is_increment(head) ? ".increment" : "");
}

struct listing {
    struct copy_chains *chains;
    const char *directory;
};

static bool add_file(void *arg, const char *name)
{
    const struct listing *listing = arg;
    char path[DIRECTORY_PATH_SIZE];
    struct stat st;
    struct error err;
    if (strcmp(name, BACKUP_COPIES_NAME) == 0 || strcmp(name, "lost+found") == 0 ||
        strcmp(name, ".") == 0 || strcmp(name, "..") == 0) {
        return true;
    }
    /* To open a pipe would wait for ever. */
    if (directory_join(path, listing->directory, name) != STATUS_OK || lstat(path, &st) != 0 ||
        !S_ISREG(st.st_mode) ||
        backup_catalogue_add_file(&listing->chains->catalogue, path, &err) != STATUS_OK) {
        (void)snprintf(listing->chains->unknown, sizeof listing->chains->unknown, "%s", name);
    }
    return true;
}

/* The date decides only between chains that have the same records. */
static int newest_first(const void *left, const void *right)
{
    const struct backup_head *a = &((const struct backup_link *)left)->head;
    const struct backup_head *b = &((const struct backup_link *)right)->head;
    if (a->last_index != b->last_index) {
        return a->last_index > b->last_index ? -1 : 1;
    }
    if (a->scrubbed_index != b->scrubbed_index) {
        return a->scrubbed_index > b->scrubbed_index ? -1 : 1;
    }
    if (backup_full_made_at_ms(a) != backup_full_made_at_ms(b)) {
        return backup_full_made_at_ms(a) > backup_full_made_at_ms(b) ? -1 : 1;
    }
    return (a->previous.links < b->previous.links) - (a->previous.links > b->previous.links);
}

static void add_link(struct copy_chains *chains, size_t place, const struct state_identity *cluster)
{
    char name[NAME_MAX + 1];
    const struct backup_link *links = chains->catalogue.links;
    const struct backup_head *head = &links[place].head;
    size_t i = 0;
    while (i < chains->count &&
        memcmp(backup_full_id(&links[chains->at[i].last].head), backup_full_id(head),
            SHA256_SIZE) != 0) {
        i++;
    }
    struct own_chain *chain = &chains->at[i];
    if (i == chains->count) {
        chains->count++;
        *chain = (struct own_chain){.last = place,
            .is_ours = true,
            .history = HISTORY_UNKNOWN,
            .is_damaged = backup_catalogue_break(&chains->catalogue, &links[place]) != NULL,
            .scrubbed = backup_is_of_epoch(head, cluster) ? head->scrubbed_index : 0};
    }
    chains->of_link[place] = i;
    copy_chains_name(head, name);
    chain->is_ours &= strcmp(strrchr(links[place].path, '/') + 1, name) == 0;
    /* The members had agreed on the time of the newest entry. */
    const int64_t made_ms = head->made_at_ms > head->newest_ms ? head->made_at_ms : head->newest_ms;
    if (chain->agreed_ms == 0 || made_ms < chain->agreed_ms) {
        chain->agreed_ms = made_ms;
    }
}

int copy_chains_read(struct copy_chains *chains, const char *directory,
    const struct state_identity *cluster, struct error *err)
{
    struct listing listing = {.chains = chains, .directory = directory};
    struct backup_catalogue *catalogue = &chains->catalogue;
    copy_chains_free(chains);
    if (access(directory, R_OK) != 0 || !blob_each(directory, add_file, &listing)) {
        return error_set(
            err, STATUS_IO, "cannot look into %s: %s", directory, strerrordesc_np(errno));
    }
    chains->at = calloc(catalogue->count + 1, sizeof *chains->at);
    chains->of_link = calloc(catalogue->count + 1, sizeof *chains->of_link);
    if (chains->at == NULL || chains->of_link == NULL) {
        return error_set(err, STATUS_NO_MEMORY, "%s", status_text(STATUS_NO_MEMORY));
    }
    if (catalogue->count > 1) {
        qsort(catalogue->links, catalogue->count, sizeof *catalogue->links, newest_first);
    }
    for (size_t i = 0; i < catalogue->count; i++) {
        add_link(chains, i, cluster);
    }
    return STATUS_OK;
}

void copy_chains_free(struct copy_chains *chains)
{
    backup_catalogue_free(&chains->catalogue);
    free(chains->at);
    free(chains->of_link);
    *chains = (struct copy_chains){0};
}

bool copy_chains_is_end(const struct copy_chains *chains, size_t link)
{
    const struct backup_link *links = chains->catalogue.links;
    for (size_t i = 0; i < chains->catalogue.count; i++) {
        if (memcmp(links[i].head.previous.id, links[link].head.id, SHA256_SIZE) == 0) {
            return false;
        }
    }
    return true;
}
