/* The text that a person pastes as the checkpoint of a printout. What is found in it is found
 * again, and is the same. */
#include "documents/paper/paper_name.h"
#include "portal/witness/printout.h"
#include "tests/fuzz/input.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct printout printout, again;
    if (printout_read(bytes_of(data, size), &printout)) {
        expect(printout_read(bytes_of(printout.note, strlen(printout.note)), &again));
        expect(strcmp(printout.note, again.note) == 0);
    }
    struct paper_name name;
    if (paper_name_find(bytes_of(data, size), &name)) {
        expect(name.kind < PAPER_KINDS && name.id != 0 && name.index != 0);
    }
    return 0;
}
