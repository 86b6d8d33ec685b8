/* The text that a person pastes as the checkpoint of a printout. What is found in it is found
 * again, and is the same. */
#include "documents/printout/printout_name.h"
#include "portal/witness/printed_proof.h"
#include "tests/fuzz/input.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct printed_proof printed, again;
    if (printed_proof_read(bytes_of(data, size), &printed)) {
        expect(printed_proof_read(bytes_of(printed.note, strlen(printed.note)), &again));
        expect(strcmp(printed.note, again.note) == 0);
    }
    struct printout_name name;
    if (printout_name_find(bytes_of(data, size), &name)) {
        expect(name.kind < PRINTOUT_KINDS && name.id != 0 && name.index != 0);
    }
    return 0;
}
