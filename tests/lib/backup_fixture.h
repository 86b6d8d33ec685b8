/* Files of homework beside a ledger's backups, and the real `zhurnalctl backup restore`. */
#ifndef TESTS_LIB_BACKUP_FIXTURE_H
#define TESTS_LIB_BACKUP_FIXTURE_H

#include "node/backup/backup_round.h"
#include "storage/chain/backup_catalogue.h"
#include "tests/lib/rules_fixture.h"

enum { BACKUP_FIXTURE_FILES = 1024 };

/* A file is known by its size, which is below BACKUP_FIXTURE_FILES. This begins the entry that
 * stores it, for ledger_node. */
void backup_fixture_draft_file(struct rules_fixture *f, size_t size);
/* As a node does after a backup: removes the copies that no list names, and adds those that lack.
 */
void backup_fixture_copy_files(const struct backup_round *round);
bool backup_fixture_has_copy(const struct backup_link *link, size_t size, const uint8_t *key);
bool backup_fixture_has_file(const char *data, size_t size);

/* Without `deletes` it only says whether the link's list of files is lost. */
bool backup_fixture_lose_list(const struct backup_link *link, bool deletes);

/* `from` is a file or a directory. until 0: all of it. Gives a school on the restored directory,
 * which has applied nothing, and the new epoch. NULL: the command has refused. */
struct rules_fixture *backup_fixture_restore(
    const char *from, uint64_t until, const char *key, struct state_identity *node);

#endif
