/* Lets `make test CASE=pattern` choose among the cases of any test program. A pattern with a star
 * must match the whole name of a case. One without may stand anywhere in it. */
#include "tests/lib/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

__attribute__((constructor)) static void choose_case(void)
{
    static char filter[256];
    const char *pattern = getenv("ZHURNAL_CASE"); // NOLINT(concurrency-mt-unsafe): before main()
    if (pattern != NULL && pattern[0] != '\0') {
        const char *around = strchr(pattern, '*') == NULL ? "*" : "";
        (void)snprintf(filter, sizeof filter, "%s%s%s", around, pattern, around);
        cmocka_set_test_filter(filter);
    }
}
