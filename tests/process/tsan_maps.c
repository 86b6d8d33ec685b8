/* Is linked into every program of `make tsan`.
 *
 * LMDB shows a page to readers only after its commit, and writes to it again only after its last
 * reader has ended. ThreadSanitizer cannot see that order, because LMDB is not built with it. So it
 * is told to ignore the mapped data files. All other memory is still checked. */
#include <lmdb.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void AnnotateBenignRaceSized(
    const char *file, int line, unsigned long at, long size, const char *why);
int __real_mdb_env_open(MDB_env *env, const char *path, unsigned flags, mdb_mode_t mode);
int __wrap_mdb_env_open(MDB_env *env, const char *path, unsigned flags, mdb_mode_t mode);

/* LMDB does not say where it has mapped the file, so the kernel is asked. */
int __wrap_mdb_env_open(MDB_env *env, const char *path, unsigned flags, mdb_mode_t mode)
{
    int result = __real_mdb_env_open(env, path, flags, mode);
    FILE *maps = (flags & MDB_WRITEMAP) != 0 ? fopen("/proc/self/maps", "re") : NULL;
    if (maps == NULL) {
        return result;
    }
    char line[1024];
    while (fgets(line, sizeof line, maps) != NULL) {
        if (strstr(line, "/data.mdb") != NULL) {
            char *dash;
            unsigned long from = strtoul(line, &dash, 16);
            unsigned long to = strtoul(dash + 1, NULL, 16);
            AnnotateBenignRaceSized(__FILE__, __LINE__, from, (long)(to - from), "pages of LMDB");
        }
    }
    (void)fclose(maps);
    return result;
}
